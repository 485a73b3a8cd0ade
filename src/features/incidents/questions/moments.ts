// Finds the moment of an outage that a phrase names, such as "detected", "14:10" or "the rollback".

import { quoted } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockText } from '../../../values/time-text.ts'
import type { LineRole } from '../../../values/timeline/roles.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import { loadReview, type Reader, type SeenReview } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { detectionOf, type TimedEntry, timedEntriesOf } from '../detection.ts'
import { readInstant } from '../options.ts'
import { searchWords } from '../views/entry-match.ts'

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

/**
 * Finds the moment that a phrase names. "The start of the rollback" has the role `start`, and "rollback" among the `rest`
 * of its words. The `clause` completes "I don't know exactly when ...".
 */
function namedEventIn(phrase: string) {
  const [role, pattern, clause] = EVENT_WORDS.find(([, words]) => phrase.search(words) >= 0) ?? []
  const rest = pattern ? phrase.replace(pattern, ' ') : phrase
  return { role, clause, rest: rest.replace(FILLERS, ' ') }
}

const FILLERS = /\b(?:full\w*|service|someone|somebody|anyone|fir(?:ed|ing)|going|went)\b/gi

/** Returns the items that share the most keywords with a phrase, or none if no item shares any. */
export function bestMatches<T>(items: readonly T[], phrase: string, textOf: (item: T) => string): T[] {
  const wanted = new Set(keywords(phrase))
  const counts = items.map((item) => wanted.intersection(new Set(keywords(textOf(item)))).size)
  const most = Math.max(1, ...counts)
  return items.filter((_, at) => counts[at] === most)
}

/** A review, narrowed to the incidents that were asked about. */
export interface Story extends SeenReview {
  /** It shows times in the review's zone. */
  readonly clock: Clock
  /** All the review's incidents, since an entry belongs to the nearest. */
  readonly all: readonly Incident[]
}

export interface Moment {
  readonly at: Ms
  /** Such as "the detection at 14:08". */
  readonly label: string
  readonly text: string
}

/** Loads the review of these incidents. */
export async function loadStory(incidents: readonly Incident[], reader: Reader): Promise<Story> {
  const seen = (await loadReview(reader, (incidents[0] as Incident).review)) as SeenReview
  return { ...seen, incidents, all: seen.incidents, clock: { ...reader.clock, zone: seen.review.zone } }
}

function momentOf({ kind, text, happenedAt: at }: TimedEntry, { clock }: Story): Moment {
  return {
    at,
    text,
    label: `${kind === 'detected' ? 'the detection' : quoted(text)} at ${clockText(at, clock.zone)}`,
  }
}

/** The outage's start or end. Undefined unless people have stated an exact time for it in each incident. */
function edgeOf(edge: 'start' | 'end', { incidents, clock }: Story): Moment | undefined {
  const times = incidents.flatMap(({ phases }) => {
    const phase = phases.at(edge === 'start' ? 0 : -1)
    const isStated = phase?.kind === 'timed' && (edge === 'start' ? !phase.lacksStart : phase.ending === 'known')
    return isStated ? phase[edge] : []
  })
  if (times.length === 0 || times.length < incidents.length) return undefined
  const at = edge === 'start' ? Math.min(...times) : Math.max(...times)
  return { at, label: `the ${edge} at ${clockText(at, clock.zone)}`, text: '' }
}

/** The moment at which the outage started, was detected, ended or the like. Undefined if the review doesn't say. */
export function milestoneOf(role: LineRole, story: Story): Moment | undefined {
  if (role === 'start' || role === 'end') return edgeOf(role, story)
  const entry = role === 'detected' ? detectionOf(story) : timedEntriesOf(story).find((each) => each.role === role)
  return entry && momentOf(entry, story)
}

/** The steps whose words fit best, the earliest first. */
export function stepsFor(phrase: string, story: Story): Moment[] {
  const steps = timedEntriesOf(story).filter(({ kind }) => ['timeline', 'tried', 'fix'].includes(kind))
  return bestMatches(steps, phrase, ({ text }) => text).map((entry) => momentOf(entry, story))
}

/**
 * Finds the moment that a phrase means: a time ("14:10", on the asker's clock), a milestone ("detected") or a step of the
 * timeline ("the rollback"). Otherwise it returns a sentence on why there's none.
 */
export function momentFor(phrase: string, story: Story, askerClock: Clock): Moment | string {
  if (valuesIn(phrase).some(({ kind }) => kind === 'time')) {
    const [first] = story.incidents
    const at = readInstant(phrase, 'to', first && startOf(first), askerClock)
    return { at, label: clockText(at, story.clock.zone), text: '' }
  }
  const { role, clause, rest } = namedEventIn(phrase)
  // "The start of the rollback" isn't the start of the outage.
  const namesOnlyMilestone = role && searchWords(rest, []).length === 0
  if (namesOnlyMilestone) return milestoneOf(role, story) ?? `I don't know exactly when ${clause}.`
  const steps = stepsFor(role ? rest : phrase, story)
  const step = role === 'end' ? steps.at(-1) : steps[0]
  return step ?? `The timeline has no entry on ${quoted(phrase)}.`
}
