// Reads the option that names a moment of an incident: "detected", "the page", "the start of the rollback".

import type { LineRole } from '../../../values/timeline/roles.ts'

/** The words for the moments that every incident has. */
const EVENT_WORDS: readonly (readonly [LineRole, RegExp, string])[] = [
  ['responded', /\b(?:ack\w*|respon\w+|react\w*|pick\w* (?:it )?up)\b/gi, 'somebody responded'],
  [
    'cause',
    /\b(?:(?:kn[eo]w|underst)\w* (?:what|why)[^?]*|(?:f[io]u?nd\w* )?(?:the )?(?:root )?cause|diagnos\w+|identif\w+|figur\w+)\b/gi,
    'the cause was found',
  ],
  [
    'detected',
    /\b(?:detect\w*|notic\w+|(?<!status )pag(?:e[dr]?|ing)|alert\w*|alarm\w*|f[io]u?nd\w* out|kn[eo]w\w*|spot\w*|reali[sz]\w+|catch|aware)\b/gi,
    'it was detected',
  ],
  [
    'end',
    /\b(?:end\w*|recover\w*|resol\w+|(?<!roll\w* )back|fix\w*|mitigat\w+|restored|repair\w*|(?<!fail\w* )over|normal|all clear)\b/gi,
    'it ended',
  ],
  ['start', /\b(?:start\w*|beg[aiu]n\w*|onset|impact|outage|incident|down|break\w*|broke)\b/gi, 'it started'],
]

export interface NamedEvent {
  readonly role: LineRole | undefined
  /** Completes "The timeline doesn't say when ...". */
  readonly clause: string | undefined
  /** Its other words, which may stand in an entry. */
  readonly rest: string
}

export function namedEventIn(phrase: string): NamedEvent {
  const [role, pattern, clause] = EVENT_WORDS.find(([, words]) => phrase.search(words) >= 0) ?? []
  const rest = pattern ? phrase.replace(pattern, ' ') : phrase
  return {
    role,
    clause,
    rest: rest.replace(/\b(?:full\w*|service|someone|somebody|anyone|fir(?:ed|ing)|going|went)\b/gi, ' '),
  }
}

/** In the entry with which a step is over. */
export const STEP_ENDS = /finish|complet|done|\bend|fail/i
