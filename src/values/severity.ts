// Reads an incident's severity. It's the team's own word, and only the numbered ones are spelled one way.

import { oneLine } from '../lib/format/text.ts'
import { Refusal } from '../lib/refusal.ts'
import { rangeOfMatch } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'
import type { TextRange } from './types.ts'

const LONGEST = 30

/** "sev 1", "Sev-1" and a bare 1 are SEV1, and "p2" is P2. Throws a Refusal for more than a few words. */
export function readSeverity(given: string): string {
  const word = oneLine(given)
  const [, scale = 'sev', level] = /^(?:(sev|p|s)(?:erity)?[ -]?)?(\d)$/i.exec(word) ?? []
  if (level !== undefined) return `${scale.toUpperCase()}${level}`
  if (word.length <= LONGEST) return word
  throw new Refusal('too-long', 'A severity is a word or two, such as SEV1 or major.', '/slo edit severity=SEV1', [
    'SEV1',
    'SEV2',
    'SEV3',
  ])
}

/** SEV1 and P2 are grades, and not the team's own words. */
export const isNumberedSeverity = (severity: string): boolean => /^(?:SEV|P|S)\d$/.test(severity)

/** Where a text names numbered severities: "sev 3", "SEV1s". */
export const severitiesIn = (text: string): readonly TextRange[] =>
  matchesOf(text, /\bsev(?:erity)?[ -]?\d(?=s?\b)/gi).map(rangeOfMatch)

/** The numbered severity of a text that names only one. */
export function severityIn(text: string): string | undefined {
  const [only, other] = new Set(severitiesIn(text).map(({ from, to }) => readSeverity(text.slice(from, to))))
  return other ? undefined : only
}

/** Where a typed line names a priority. In small letters it has to end its clause, since "p2 pods" may be a note. */
export const prioritiesIn = (text: string): readonly TextRange[] =>
  matchesOf(text, /\b(?:P[0-5]\b|p[0-5](?=$|[,:]))/g).map(rangeOfMatch)

export const SEVERITY_LABELS = ['severity', 'sev', 'priority']
const WORDS = ['critical', 'major', 'minor', 'high', 'medium', 'low']

/** The severity of a text that says nothing else: "major", "S2", "high priority". */
export function bareSeverity(text: string): string | undefined {
  const word = text
    .split(/:? /)
    .filter((each) => ![...SEVERITY_LABELS, 'to', 'as', 'is', 'a'].includes(each.toLowerCase()))
    .join(' ')
  return WORDS.includes(word.toLowerCase()) || /^[ps]\d$/i.test(word) ? readSeverity(word) : undefined
}
