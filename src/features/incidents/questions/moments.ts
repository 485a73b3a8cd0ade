// Finds the moment of an outage that a phrase names, such as "detected", "14:10" or "the rollback".

import { quoted } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockText } from '../../../values/time-text.ts'
import type { LineRole } from '../../../values/timeline/roles.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import type { SeenReview } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { detectionOf, type TimedEntry, timedEntriesOf } from '../detection.ts'
import { readInstant } from '../options.ts'
import { searchWords } from '../views/entry-match.ts'
import { bestMatches } from './best-matches.ts'
import { namedEventIn } from './named-event.ts'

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

export const storyOf = (seen: SeenReview, incidents: readonly Incident[], clock: Clock): Story => ({
  ...seen,
  incidents,
  all: seen.incidents,
  clock: { ...clock, zone: seen.review.zone },
})

function momentOf({ kind, text, happenedAt: at }: TimedEntry, { clock }: Story): Moment {
  return { at, text, label: `${kind === 'detected' ? 'the detection' : quoted(text)} at ${clockText(at, clock.zone)}` }
}

/** Undefined unless people have stated one exact time for it. */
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

export function milestoneOf(role: LineRole, story: Story): Moment | undefined {
  if (role === 'start' || role === 'end') return edgeOf(role, story)
  const entry = role === 'detected' ? detectionOf(story) : timedEntriesOf(story).find((each) => each.role === role)
  return entry && momentOf(entry, story)
}

/** The steps whose words fit best, the earliest first. */
export const stepsFor = (phrase: string, story: Story): readonly Moment[] =>
  bestMatches(
    timedEntriesOf(story)
      .filter(({ kind }) => ['timeline', 'tried', 'fix'].includes(kind))
      .map((entry) => momentOf(entry, story)),
    phrase,
  )

/** The moment, or a sentence on why there's none. A time of day is read on the asker's clock. */
export function momentFor(phrase: string, story: Story, askerClock: Clock): Moment | string {
  if (valuesIn(phrase).some(({ kind }) => kind === 'time')) {
    const [first] = story.incidents
    const at = readInstant(phrase, 'to', first && startOf(first), askerClock)
    return { at, label: clockText(at, story.clock.zone), text: '' }
  }
  const { role, clause, rest } = namedEventIn(phrase)
  // "The start of the rollback" isn't the start of the outage.
  if (role && searchWords(rest, []).length === 0)
    return milestoneOf(role, story) ?? `I don't know exactly when ${clause}.`
  const steps = stepsFor(role ? rest : phrase, story)
  return (role === 'end' ? steps.at(-1) : steps[0]) ?? `The timeline has no entry on ${quoted(phrase)}.`
}
