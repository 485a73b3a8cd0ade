// Holds deploys for a sign of trouble, and asks about it. The first button is what Nines takes it for.

import { defined, type Raw, sloCall } from '../core/call.ts'
import { question, ranked, withParts } from '../core/parts.ts'
import type { Reply } from '../core/reply.ts'
import { cut } from '../format/text.ts'
import { toNumber } from '../math/rational.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { endOf } from '../record/phases.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import { added, newId, originOf } from '../record/rows.ts'
import { isRunning, shareRatio } from '../record/size.ts'
import type { Edit, Figures, Hold, Share, TimedPhase } from '../store/record.ts'
import { printImpact } from '../values/outage/print.ts'
import { DAY_MS } from '../values/time.ts'
import { refOf } from './find.ts'
import type { Reading, Trouble } from './findings/finding.ts'
import { utcText } from './instants.ts'

/** A channel that the platform calls public holds the SLO's own channel, as a report from there would. */
export async function holdEdits({ slo: id, link = null }: Trouble, turn: Reader): Promise<Edit[]> {
  const { workspace, viewer, now } = turn
  const slo = sloOf({ slo: id }, turn)
  const { audience } = originOf(slo, turn)
  const onlyIn = audience === 'thread' ? (viewer.thread ?? null) : null
  if (audience === 'thread' && onlyIn === null) return []
  const place = audience === 'public' && slo ? slo.place : viewer.place
  const hold = {
    workspace,
    place,
    id: newId(),
    toldIn: place === viewer.place ? null : viewer.place,
    slo: id,
    reason: 'trouble',
    onlyIn,
    link,
  } as const
  return [added('hold', { ...hold, since: now, until: now + DAY_MS })]
}

const shareText = ({ low, isStated, of }: Share): string | undefined =>
  isStated ? printImpact({ percent: 100 * toNumber(shareRatio(low)), ...(of && { of }) }) : undefined

function phaseValue(phase: TimedPhase): string {
  const start = utcText(phase.start.high)
  const times = phase.isRunning ? `since ${start}` : `${start} to ${utcText(endOf(phase))}`
  return `${times} ${shareText(phase.share)}`
}

/** What people have stated of it, as values of /slo answer-hold. */
export function statedValues(figures: Figures): Raw {
  const phases = figures.phases.filter((phase) => phase.kind === 'timed')
  const [first] = phases
  const last = phases.at(-1)
  if (!first || !last) return {}
  if (first !== last && phases.every(({ start, share }) => start.isStated && share.isStated))
    return { phases: phases.map(phaseValue).join('; ') }
  return defined({
    start: first.start.isStated ? utcText(first.start.high) : undefined,
    end: last.isRunning ? undefined : utcText(endOf(last)),
    share: first === last ? shareText(first.share) : undefined,
  })
}

interface Answer {
  readonly label: string
  readonly values: Raw
}

interface Question {
  readonly words: string
  readonly answers: readonly Answer[]
}

const LONGEST_LABEL = 75
const NOTHING: Answer = { label: 'It was nothing', values: { failing: 'no' } }

function asOutage({ figures, on, details }: Reading, { clock }: Turn): Answer {
  const stated = statedValues(figures)
  const share = stated.share && stated.share !== '100%' ? `, ${stated.share}` : ''
  const told = figuresText(figures, clock).replace(', an unknown share affected', '')
  const label = (stated.start ?? stated.phases) ? `Yes, ${told}` : `It's failing now${share}`
  const values = defined({
    failing: 'yes',
    service: on.slo === null ? (on.service ?? 'none') : undefined,
    severity: details?.severity ?? undefined,
  })
  return { label, values: { ...values, ...stated } }
}

function questionOn(name: string, reading: Reading | undefined, turn: Turn): Question {
  const outage = reading ? asOutage(reading, turn) : { label: "It's failing now", values: { failing: 'yes' } }
  if (!reading || isRunning(reading.figures))
    return { words: `Is ${name} failing right now?`, answers: [outage, NOTHING] }
  if (!reading.rival) return { words: `Did ${name} have an outage?`, answers: [outage, NOTHING] }
  const { incident, isLikelier } = reading.rival
  // A share that was only carried over mustn't undo a later correction of it.
  const share = outage.values.share === statedValues(incident).share ? undefined : outage.values.share
  const values = defined({ ...outage.values, share, incident: refOf(incident) })
  if (!isLikelier) {
    const correction = { label: `No, it corrects #${incident.number}`, values }
    return { words: `Was that another outage of ${name}?`, answers: [outage, correction, NOTHING] }
  }
  const change = `from ${figuresText(incident, turn.clock)} to ${figuresText(reading.figures, turn.clock)}`
  const answers = [
    { label: 'Yes', values },
    { ...outage, label: "No, it's another outage" },
    { ...NOTHING, label: 'Keep it' },
  ]
  return { words: `Should I change ${incidentName(incident, turn)} ${change}?`, answers }
}

/** One question for all the Holds of a message. */
export function askAboutHolds(holds: readonly Hold[], reading: Reading | undefined, turn: Turn): Reply {
  const names = new Set(holds.flatMap((each) => sloOf(each, turn)?.name ?? reading?.on.service ?? []))
  const { words, answers } = questionOn([...names].join(' or ') || 'something', reading, turn)
  const wait = turn.slos.length > 0 ? ' Deploys wait for an answer, for a day at most.' : ''
  const hold = holds.map(({ id }) => id).join()
  const calls = answers.map(({ label, values }) => ({ label, call: sloCall('answer-hold', { hold, ...values }) }))
  const answer = { type: 'review-lines', change: 'none', lines: [] } as const
  return withParts<Reply>(
    {
      blocks: [],
      answer,
      thread: { openTrouble: calls[0]?.call },
    },
    question(`${words}${wait}`),
    ranked('answer', ...calls.map(({ label, call }) => turn.context.button(cut(label, LONGEST_LABEL), call))),
  )
}
