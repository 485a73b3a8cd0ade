// The calls for what a message states of each service's outage.

import type { Call, Raw } from '../../declarations/call.ts'
import { defined, printJson, sloCall } from '../../declarations/call.ts'
import { compact } from '../../declarations/reply.ts'
import { isUnderReview, otherService, toldOutageOf } from '../../features/review/facts/plan.ts'
import { RUNNING } from '../../features/review/facts/slots.ts'
import type { Facts } from '../../features/review/record/facts.ts'
import { affectedService } from '../../features/review/record/review.ts'
import { inDays } from '../../features/slo/set.ts'
import { todayOf } from '../../values/day.ts'
import { otherServiceIn, saysAllFailed } from '../../values/outage/extent.ts'
import { strangerIn } from '../../values/outage/vocabulary.ts'
import { typedTarget } from '../../values/values.ts'
import { analyse } from '../analyse.ts'
import { gistOf } from '../tagger/gist.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { LIKELY } from '../tagger/parts.ts'
import type { ValueRole } from '../tagger/roles.ts'
import { pointedAt } from './asked.ts'
import { isLive, OPENS, tellsOfOutage } from './begin.ts'
import type { Claim } from './claims.ts'
import { claimsOf } from './claims.ts'
import type { Filling } from './fill.ts'
import { fillSlots, movedSlot } from './fill.ts'
import { roledValues } from './roled-values.ts'
import { instantOption } from './slot-options.ts'
import type { Tagged } from './tagged.ts'
import { servicesIn } from './tagged.ts'

const OF_THE_OUTAGE: readonly PartKind[] = [
  'open',
  'start',
  'outage',
  'end',
  'share',
  'sharenow',
  'relapse',
  'second',
  'day',
]

/** The service that each part is about: the one that it names, or else the one named before it. */
function serviceOf(part: { readonly from: number }, tagged: Tagged): readonly (string | undefined)[] {
  const { parts, message, review, slos } = tagged
  const before = parts.filter((each) => OF_THE_OUTAGE.includes(each.kind) && each.from <= part.from)
  const named = before.map((each) => servicesIn(each.text, tagged)).findLast((names) => names[0])
  const last = before.at(-1)
  if (last?.kind === 'second' && last.chance >= OPENS && !servicesIn(last.text, tagged)[0])
    return [strangerIn(last.text) ?? '']
  const isUnnamed = affectedService(review).name === ''
  const outside = servicesIn(isUnnamed ? message.text : '', tagged)[0]
  return named ?? [outside ?? (isUnnamed && !slos[0] && !review.facts ? strangerIn(before[0]?.text ?? '') : undefined)]
}

/** The service that a first report names, if that has no SLO and the outage is about to count on the channel's only one. */
function unsavedService({ parts, message, review, slos }: Tagged): string | undefined {
  if (!review.slo || (review.subject.slo && review.facts) || review.incidents[0] || message.names[0]) return undefined
  const report = parts.find(({ kind }) => ['open', 'start', 'outage'].includes(kind))
  return report && otherServiceIn(report.text, slos)
}

/** "It's down" says how many were hit and that it's running, and the time of a fix is a guess at the end. These only fill an empty slot. */
function weakClaims(claims: readonly Claim[], { parts, message, review }: Tagged, facts: Facts): Claim[] {
  const now = instantOption(review.clock.now.epochMilliseconds)
  const reports = parts.filter(({ kind }) => ['open', 'start', 'outage', 'second'].includes(kind))
  const isWhole =
    !facts.share && !claims.some(({ role }) => role === 'share') && saysAllFailed(reports.map(({ text }) => text))
  const isOver = parts.some(({ kind }) => kind === 'end')
  const fix = claims.findLast(
    ({ role, part, standing }) =>
      role === 'step' && !standing && (isOver || (part?.kind === 'fix' && !facts.isRunning)),
  )
  const trigger =
    parts.some(({ kind }) => kind === 'start') &&
    claims.find(({ role, standing }) => (role === 'step' || role === 'detected') && !standing)
  const lacks = (role: ValueRole): boolean => !claims.some((each) => each.role === role && !each.standing)
  const isPast = facts.day !== undefined && facts.day < `${todayOf(review.clock)}`
  const hasEnd =
    (facts.end ?? facts.seconds ?? claims.find(({ role }) => role === 'end' || role === 'length')) !== undefined
  const begins =
    !facts.isRunning && !hasEnd && !isPast && !isOver && tellsOfOutage(parts, message) && isLive(parts, message.text)
  const mayBeOver =
    facts.isRunning &&
    !hasEnd &&
    parts.some(({ kind, chance }) => (kind === 'fix' || kind === 'end') && chance >= LIKELY / 2)
  return compact<Claim>([
    isWhole && { role: 'share', text: '100%', from: 0, standing: 'derived' },
    trigger && lacks('start') && { ...trigger, part: undefined, role: 'start', standing: 'assumed' },
    fix && fix !== trigger && lacks('end') && { ...fix, role: 'end', standing: isOver ? 'derived' : 'assumed' },
    begins && lacks('start') && { role: 'start', text: now, from: 0, standing: 'assumed' },
    begins && { role: 'end', text: RUNNING, from: 0 },
    mayBeOver && !fix && { role: 'end', text: now, from: 0, standing: 'unsure' },
  ])
}

function objectiveIn({ parts, ...tagged }: Tagged, claims: readonly Claim[]): Raw {
  // A bare percentage has answered the question for the share.
  if (!parts[1] && claims.some(({ role, part, standing }) => role === 'share' && !part && !standing)) return {}
  const part = parts.find(({ kind, chance }) => kind === 'slo' && chance >= LIKELY)
  const { targets = [], period = undefined } = part ? analyse(`SLO ${part.text}`, tagged) : {}
  return targets[0] && !targets[1] ? defined({ target: typedTarget(targets[0]), window: period && inDays(period) }) : {}
}

const listOption = (all: readonly Raw[]): string | undefined => (all[0] ? printJson(all) : undefined)

export interface FactCalls {
  readonly calls: Call[]
  readonly claims: readonly Claim[]
  /** The first service's facts after the calls. */
  readonly facts: Facts
}

/** One `slo facts` for each service that the message tells of. */
export function factCalls(tagged: Tagged, isCorrection: boolean): FactCalls {
  const { review, parts, slos, message } = tagged
  const pointed = (review.incidents[1] && pointedAt(message.masked, review)) || undefined
  const known = toldOutageOf(review, pointed?.service, pointed).facts
  const values = roledValues(tagged, known)
  const claims = claimsOf(values, tagged, known)
  const corrects =
    isCorrection ||
    gistOf(message.text).corrects >= LIKELY ||
    values.some(({ sense, chance }) => sense === 'old' && chance >= LIKELY)
  const opening = parts.filter(({ kind, chance }) => ['open', 'second'].includes(kind) && chance >= LIKELY)
  const names = [
    ...new Set(
      [...opening, ...claims, ...(review.facts ? [] : [{ from: 0 }])].flatMap((each) => serviceOf(each, tagged)),
    ),
  ]
  const [main] = names.filter((name) => name !== '' && !otherService(name, review, slos)).toSorted()
  const others = names.filter((name) => name && name !== main)
  const isOfMain = (name: string | undefined): boolean => name !== '' && !others.includes(name)
  const fill = (isMeant: (name: string | undefined) => boolean, facts: Facts): Filling => {
    const own = claims.filter((claim) => serviceOf(claim, tagged).some(isMeant))
    const weak = own[0] || !others[0] ? weakClaims(own, tagged, facts) : []
    const kept = own.filter((claim) => !(claim.standing && weak.some(({ role }) => role === claim.role)))
    return fillSlots([...kept, ...weak], facts, corrects, review.clock)
  }
  const argumentsOf = ({ slots, phases, doubts }: Filling): Raw =>
    defined({ ...slots, phases: listOption(phases), doubts: listOption(doubts) })
  const first = fill(isOfMain, known)
  if (names.includes('')) first.doubts.push({ unplaced: 'second' })
  if (parts.some(({ kind, chance }) => kind === 'planned' && chance >= LIKELY))
    first.doubts.push({ unplaced: 'planned' })
  const stranger = main === undefined && unsavedService(tagged)
  if (stranger) first.doubts.push({ service: stranger })
  const raw = { ...argumentsOf(first), ...objectiveIn(tagged, claims), ...(parts[0] && movedSlot(parts[0], known)) }
  const begins = !isUnderReview(review, tagged.thread) && !review.incidents[0]
  const isNews = Object.keys(raw).length > 0 || begins || (main !== undefined && affectedService(review).name === '')
  const nth = pointed && `${review.incidents.indexOf(pointed) + 1}`
  const ofOthers = others.map((name = '') => {
    const service = otherService(name, review, slos) ?? { name }
    const { facts } = toldOutageOf(review, service)
    return sloCall('facts', {
      ...argumentsOf(fill((each) => each === name, { ...facts, day: facts.day ?? first.facts.day })),
      name,
    })
  })
  return {
    calls: [...(isNews ? [sloCall('facts', { ...raw, name: main, nth })] : []), ...ofOthers],
    claims,
    facts: first.facts,
  }
}
