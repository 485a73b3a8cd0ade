// Holds deploys for a sign of trouble, and asks about it. The first button is what Nines takes it for.

import { defined, type Raw, sloCall } from '../../core/call.ts'
import { question, ranked, withParts } from '../../core/parts.ts'
import type { Reply } from '../../core/reply.ts'
import { cut } from '../../lib/format/text.ts'
import { toNumber } from '../../lib/math/rational.ts'
import type { Edit, Figures, Hold, Share, TimedPhase } from '../../store/record.ts'
import { PASSED_ON } from '../../store/settle-reports.ts'
import { printImpact } from '../../values/outage/print.ts'
import { isOfService, rivalsFor } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { countsOn } from '../record/counts-on.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { othersCalled, othersHeld, placedHold } from '../record/other-teams.ts'
import { endOf } from '../record/phases.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import { added, newId, originOf } from '../record/rows.ts'
import { serviceMark } from '../record/service-hold.ts'
import { isRunning, shareRatio } from '../record/size.ts'
import { rivalsText } from '../slos/choose.ts'
import { refOf } from './find.ts'
import type { Reading, Trouble } from './findings/finding.ts'
import { utcText } from './instants.ts'
import { anotherRivalLabel, MOST_RIVALS } from './rivals.ts'

/** Unplaced trouble also gets a Hold for the team whose service it names, or from an incident channel for each, which that team can answer for itself. */
function passedOn(own: Hold, service: string | null, turn: Reader): Hold[] {
  const named = othersCalled(service ? [service] : [], turn)
  return (named.length > 0 ? named : othersHeld(turn, service)).map((slo) => ({
    ...own,
    ...placedHold(slo, turn),
    id: `${own.id}${PASSED_ON}${slo.id}`,
  }))
}

export const isPassedOn = ({ id }: Hold): boolean => id.includes(PASSED_ON)

function holdId(service: string | null, { slos }: Reader): string {
  const rivals = rivalsFor(service, slos)
  const isOfSeveral = service && rivals.length > 0 && rivals.every((slo) => isOfService(slo, service))
  return isOfSeveral ? newId() + serviceMark(service) : newId()
}

export function holdEdits({ slo: id, link = null, reading }: Trouble, turn: Reader): Edit[] {
  const { workspace, viewer, now } = turn
  const slo = sloOf({ slo: id }, turn)
  const isOfThread = originOf(slo, turn).audience === 'thread'
  const onlyIn = isOfThread ? viewer.thread : null
  if (onlyIn === undefined) return []
  const where = slo && !isOfThread ? placedHold(slo, turn) : { slo: id, place: viewer.place }
  const service = reading?.on.service ?? null
  const hold: Hold = {
    workspace,
    id: holdId(service, turn),
    ...where,
    reason: 'trouble',
    onlyIn,
    link,
    since: now,
    until: now + DAY_MS,
  }
  const others = id === null && !isOfThread ? passedOn(hold, service, turn) : []
  return [hold, ...others].map((each) => added('hold', each))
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
  const told = figuresText(figures, clock).replace(', impact unknown', '')
  const label = (stated.start ?? stated.phases) ? `Yes, ${told}` : `It's failing now${share}`
  const values = defined({
    failing: 'yes',
    service: on.slo === null ? (on.service ?? 'none') : undefined,
    severity: details?.severity ?? undefined,
  })
  return { label, values: { ...values, ...stated } }
}

/** The Holds are only answered once it's clear whose outage it is. */
function rivalAnswers({ values: { service, ...values } }: Answer, { slos }: Turn): Answer[] {
  const rivals = rivalsFor(service, slos)
  const each = rivals.slice(0, MOST_RIVALS).map(({ name }) => ({ label: name, values: { ...values, name } }))
  const another = { label: anotherRivalLabel(rivals), values: { ...values, name: service ?? '' } }
  return rivals.length > MOST_RIVALS ? [...each.slice(0, -1), another] : each
}

function questionOn(name: string, reading: Reading | undefined, turn: Turn): Question {
  const outage = reading ? asOutage(reading, turn) : { label: "It's failing now", values: { failing: 'yes' } }
  const rivals = rivalAnswers(outage, turn)
  if (rivals.length > 0) {
    const why = rivalsText(name, rivalsFor(outage.values.service, turn.slos))
    return { words: `${why} Which one is failing?`, answers: [...rivals, NOTHING] }
  }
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
export function askAboutHolds(all: readonly Hold[], reading: Reading | undefined, turn: Turn): Reply {
  const holds = all.filter((each) => !isPassedOn(each))
  const names = new Set(holds.flatMap((each) => sloOf(each, turn)?.name ?? reading?.on.service ?? []))
  const { words, answers } = questionOn([...names].join(' or ') || 'something', reading, turn)
  const isHolding = turn.slos.some((slo) => all.some((each) => countsOn(each, slo, turn)))
  const wait = isHolding ? ' Deploys wait for an answer, for a day at most.' : ''
  const hold = holds.map(({ id }) => id).join()
  const calls = answers.map(({ label, values }) => ({ label, call: sloCall('answer-hold', { hold, ...values }) }))
  const answer = { type: 'review-lines', change: 'none', lines: [] } as const
  return withParts<Reply>(
    {
      blocks: [],
      answer,
      thread: { openTrouble: calls[0]?.call.raw.name ? undefined : calls[0]?.call },
    },
    question(`${words}${wait}`),
    ranked('answer', ...calls.map(({ label, call }) => turn.context.button(cut(label, LONGEST_LABEL), call))),
  )
}
