// Completes the first report of an outage with all else that its message answers, and leaves open whatever it has left unclear.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../../core/access/viewer.ts'
import type { Context } from '../../../core/context.ts'
import type { Finding, FoundEntry, NewOutage } from '../../../features/incidents/findings/finding.ts'
import { draftsIn } from '../../../features/incidents/interview/answer.ts'
import { leadsReviews } from '../../../features/incidents/interview/ask.ts'
import { answeredPhases, hasEnd, hasStart, phaseOnDay } from '../../../features/incidents/interview/phases.ts'
import type { Topic } from '../../../features/incidents/interview/questions.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { checkTimes, impactOf, inSequence } from '../../../features/record/phases.ts'
import { openReader } from '../../../features/record/reader.ts'
import { isOpen, lacksImpact, startOf } from '../../../features/record/size.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Figures, Phase } from '../../../store/record.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { dateOf } from '../../../values/time.ts'
import { isShare, namesDay, valuesIn } from '../../../values/values.ts'
import { partOfDayIn } from '../../interview/assumed.ts'
import type { Setting } from '../../interview/lead.ts'
import { surelyMeans } from '../../meanings/review.ts'
import { lengthWithinRange } from '../../trouble/edges.ts'
import { unplacedValues } from '../../trouble/unplaced.ts'
import type { Statements } from '../reader/read.ts'
import { hasTimeOfDay } from './clauses.ts'
import { type Sorted, sortMessage } from './sort.ts'
import { hoursInPart } from './times.ts'

/** Moves times without a day to the day that the thread has named, until somebody says which it was. A running outage stays as it is. */
function onNamedDay(figures: Figures, text: string, { context, clock }: Turn): Figures {
  const values = valuesIn(text)
  const { day: named, part } = values.some(namesDay) ? {} : (context.thread.namedDay ?? {})
  const { time, fromTime = time ?? '' } = values.find(({ kind }) => kind === 'time' || kind === 'range')?.parts ?? {}
  const day = named === undefined ? undefined : Temporal.PlainDate.from(named)
  const half = hoursInPart(fromTime, part) === 12 ? 'pm' : undefined
  return figures.phases.some(isOpen) ? figures : { ...figures, phases: answeredPhases(figures, { day, half }, clock) }
}

/** Marks a phase's times as unknown, so that Nines asks for them again. */
const withOpenTimes = (phase: Phase): Phase =>
  phase.kind === 'untimed' ? { ...phase, length: null } : { ...phase, lacksStart: true, ending: 'unknown' }

/** Forgets the outage's times or its impact if the message has another such value that nothing has used, so that Nines asks for them. */
function withoutUnclear(figures: Figures, { rest }: Sorted, { clock, now }: Turn): Figures {
  const doubted = rest
    .split('. ')
    .filter((each) => !each.includes('?') && surelyMeans(each, 'outage', 'start', 'end', 'share'))
  const unused = doubted.flatMap((each) => unplacedValues(each, [figures], clock))
  const [phase, other] = figures.phases
  if (!phase || other || figures.phases.some(isOpen)) return figures
  const hasUnusedTime = unused.some(({ kind }) => kind === 'time' || kind === 'range' || kind === 'length')
  const timed = hasUnusedTime && hasStart(figures) === hasEnd(figures, now) ? withOpenTimes(phase) : phase
  return { ...figures, phases: [unused.some(isShare) ? { ...timed, share: null } : timed] }
}

/** What the sorting of a first report has to know: no question is open, and only the figures that the outage doesn't have are lacking. */
function settingFor(outage: Figures, text: string, turn: Turn): Setting {
  const has: Partial<Record<Topic, boolean>> = {
    day: true,
    half: true,
    times: hasStart(outage) || hasEnd(outage, turn.now),
    start: hasStart(outage),
    end: hasEnd(outage, turn.now),
    share: !lacksImpact(outage),
  }
  const part = partOfDayIn(text) ?? turn.context.thread.namedDay?.part
  const lacks = (...topics: Topic[]): boolean => topics.some((topic) => !has[topic])
  return { turn, asked: undefined, answered: undefined, outage, part, lacks }
}

/** Drops an outage's length if the text has times of day too, since it may be anything's: "it broke five minutes after the push at 4:10". */
function withoutLoneLength(figures: Figures, text: string, { clock }: Turn): Figures {
  const [phase] = figures.phases
  const saysHowLong = valuesIn(text).some(
    ({ kind, from }) => kind === 'length' && text.slice(0, from).endsWith(' for '),
  )
  if (phase?.kind !== 'untimed' || !hasTimeOfDay(text) || saysHowLong) return figures
  return { ...figures, phases: [{ ...phaseOnDay(dateOf(phase.day, clock.zone), clock), share: phase.share }] }
}

/** The entries of a first report: those sorted out of it, the `known` ones of other kinds, and its detection if that's new. */
function entriesOf({ lines, figures }: Sorted, known: readonly FoundEntry[], turn: Turn): FoundEntry[] {
  const drafts = unlessRefused(() => draftsIn(lines, turn)) ?? []
  const sorted = drafts.map((values): FoundEntry => ({ kind: 'line', values }))
  const kept = known.filter(({ values }) => !drafts.some(({ kind }) => kind === values.kind))
  const happenedAt = figures.detected
  if (happenedAt === undefined || kept.some(({ values }) => values.role === 'detected')) return [...kept, ...sorted]
  return [...kept, ...sorted, { kind: 'line', values: { kind: 'detected', text: '', happenedAt } }]
}

/** Drops a doubtful length from trouble that Nines is about to ask about, since a Yes would store its figures. */
async function withoutLoneLengths(stated: Statements, text: string, context: Context): Promise<Statements> {
  if (!stated.findings.some(({ kind }) => kind === 'trouble') || lengthWithinRange(text)) return stated
  const turn = await openReader(context)
  const findings = stated.findings.map((each) =>
    each.kind === 'trouble' && !each.incident
      ? { ...each, figures: withoutLoneLength(each.figures, text, turn) }
      : each,
  )
  return { ...stated, findings }
}

/** Fills in the day, the times and the impact that the message states. Throws a Refusal if they don't fit together. */
function withAnswers(outage: Figures, { figures }: Sorted, { clock, now }: Turn): Figures {
  const { share, day, start, end, length } = figures
  const impact = share === undefined ? undefined : impactOf(readImpact(share, clock))
  const phases = answeredPhases(outage, { day, start, end, length, share: impact }, clock)
  const filled = { ...outage, phases: inSequence(phases) }
  checkTimes(filled, now)
  return filled
}

/** Adds what else the message says to the one outage that the small reader has found. Any other statements stay as they are. */
export async function completeReport(stated: Statements, text: string, context: Context): Promise<Statements> {
  const outages = stated.findings.filter((each): each is NewOutage => each.kind === 'outage')
  const [first] = outages
  if (!first) return withoutLoneLengths(stated, text, context)
  if (!leadsReviews(context) || outages.some(({ figures }) => figures !== first.figures)) return stated
  // Its values are then of the planned part too, which the small reader has taken off.
  if (PLANNED.test(text)) return stated
  // The ends of that range aren't the outage's.
  if (first.figures.phases[0]?.kind === 'untimed' && lengthWithinRange(text)) return stated
  const turn = await openReader(context)
  const reported = withoutLoneLength(first.figures, text, turn)
  const placed = onNamedDay(reported, text, turn)
  const sorted = sortMessage(text, settingFor(placed, text, turn))
  const filled = unlessRefused(() => withAnswers(placed, sorted, turn))
  const figures = withoutUnclear(filled ?? reported, sorted, turn)
  const dayOf = (outage: Figures): Temporal.PlainDate => dateOf(startOf(outage), turn.clock.zone)
  const known = stated.findings.filter((each): each is FoundEntry => each.kind === 'line')
  // An entry's time is wrong once the outage has moved.
  const isUnmoved = dayOf(figures).equals(dayOf(first.figures)) && startOf(placed) === startOf(first.figures)
  const kept = known.filter(({ values }) => isUnmoved || !values.happenedAt)
  const entries = (await isGuest(context.asker)) ? [] : entriesOf(sorted, kept, turn)
  // Its other readings are of the figures that it was found with.
  const isAsFound = isDeepStrictEqual(figures, first.figures)
  const findings: Finding[] = [
    ...outages.map((each) => ({ ...each, figures, ...(!isAsFound && { readings: [] }) })),
    ...entries,
    ...stated.findings.filter(({ kind }) => kind === 'trouble'),
  ]
  return { ...stated, findings, askBack: [] }
}
