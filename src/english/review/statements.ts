// The calls for what a message states in a review: the facts of each service's outage, and the lines to keep.

import type { Call, Raw } from '../../declarations/call.ts'
import { defined, printJson, sloCall, withArguments } from '../../declarations/call.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import type { Clock } from '../../declarations/values.ts'
import { isUnderReview, otherService, toldOutageOf } from '../../features/review/facts/plan.ts'
import { parseMoment, RUNNING } from '../../features/review/facts/slots.ts'
import type { Facts } from '../../features/review/record/facts.ts'
import { placeFacts, placeMoment } from '../../features/review/record/facts.ts'
import { NEW } from '../../features/review/record/find.ts'
import { utcText } from '../../features/review/record/instants.ts'
import type { Review } from '../../features/review/record/review.ts'
import { affectedService, linesOfKind } from '../../features/review/record/review.ts'
import { sharedWords } from '../../features/review/timeline/events.ts'
import { inDays } from '../../features/slo/set.ts'
import type { ReviewLine } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { findMentions } from '../../values/mentions.ts'
import { saysAllFailed } from '../../values/outage/extent.ts'
import { strangerIn } from '../../values/outage/vocabulary.ts'
import { keywords } from '../../values/review/keywords.ts'
import type { LineKind } from '../../values/review/kinds.ts'
import { typedTarget } from '../../values/values.ts'
import { analyse } from '../analyse.ts'
import { gistOf } from '../tagger/gist.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, SURE } from '../tagger/parts.ts'
import type { ValueRole } from '../tagger/roles.ts'
import { changedAction, newAction } from './actions.ts'
import { pointedAt } from './asked.ts'
import { isLive, OPENS, tellsOfOutage } from './begin.ts'
import type { Claim } from './claims.ts'
import { claimsOf } from './claims.ts'
import type { Filling } from './fill.ts'
import { fillSlots, movedSlot } from './fill.ts'
import { roledValues } from './roled-values.ts'
import { instantOption, slotTime } from './slot-options.ts'
import type { AssignedPart, Tagged } from './tagged.ts'
import { isAsked, servicesIn } from './tagged.ts'

/** The kinds of parts that are kept as lines. */
const LINES: Partial<Record<PartKind, LineKind>> = {
  cause: 'cause',
  guess: 'guess',
  ruledout: 'ruled-out',
  factor: 'factor',
  fix: 'fix',
  impact: 'impact',
  lesson: 'lesson',
  well: 'well',
  badly: 'badly',
  lucky: 'lucky',
  note: 'note',
  action: 'action',
}
/** These are worth keeping if they fill no slot, such as "only the EU was hit". */
const WITHOUT_SLOT: Partial<Record<PartKind, LineKind>> = {
  share: 'impact',
  sharenow: 'impact',
  second: 'impact',
  detected: 'note',
  event: 'note',
  planned: 'note',
}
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

function objectiveIn({ parts, ...tagged }: Tagged): Raw {
  const part = parts.find(({ kind, chance }) => kind === 'slo' && chance >= LIKELY)
  const { targets = [], period = undefined } = part ? analyse(`SLO ${part.text}`, tagged) : {}
  return targets[0] && !targets[1] ? defined({ target: typedTarget(targets[0]), window: period && inDays(period) }) : {}
}

const listOption = (all: readonly Raw[]): string | undefined => (all[0] ? printJson(all) : undefined)

interface FactCalls {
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
  const raw = { ...argumentsOf(first), ...objectiveIn(tagged), ...(parts[0] && movedSlot(parts[0], known)) }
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

/** The cause that a part rules out, if it has most of that cause's words. */
function causeRuledOut({ text }: MessagePart, review: Review): ReviewLine | undefined {
  return linesOfKind(review, 'cause').find((line) => 2 * sharedWords(line.text, text) > keywords(line.text).length)
}

function timeOfPart(part: MessagePart, { claims, facts }: FactCalls, clock: Clock): string | undefined {
  const claim = claims.find(
    (each) => each.part === part && !['day', 'share', 'shift', 'length'].includes(each.role) && each.text !== RUNNING,
  )
  const moment = claim && unlessRefused(() => parseMoment(claim.text, undefined, clock))
  const at = moment
    ? placeMoment(moment, facts)
    : facts.isRunning && part.kind === 'event' && clock.now.epochMilliseconds
  return at && at <= clock.now.epochMilliseconds ? utcText(at) : undefined
}

/** The likeliest kinds of line, if a part is a statement worth keeping but of no sure kind. */
function unsortedCall({ text, ranked }: MessagePart): Call[] {
  const kinds = ranked.flatMap(({ kind }) => LINES[kind] ?? []).slice(0, 2)
  return keywords(text).length < 3 ? [] : [sloCall('keep-unsorted', { text, kinds: kinds.join(' ') })]
}

/** The calls that keep a part as a line, or change a line or a field by it. */
export function lineCalls(part: AssignedPart, told: FactCalls, tagged: Tagged): Call[] {
  const { kind, text, chance, detail } = part
  const { review, message } = tagged
  // Without this, a line that begins a review would go to a recent logged incident.
  const incident = review.subject.review === tagged.thread.subject?.review ? undefined : NEW
  const isQuestion = isAsked(part, message.text) && kind !== 'guess' && !part.who
  if (isQuestion || isOf('request', part)) return []
  if (kind === 'task' || kind === 'done') return chance < LIKELY ? [] : compact([changedAction(part, tagged)])
  if (kind === 'title' && chance >= SURE)
    return [sloCall('note', { text: `title: ${text.replaceAll('"', '')}`, incident })]
  if (kind === 'severity') return severityCalls(part, told, tagged)
  const time = timeOfPart(part, told, review.clock)
  const isStep =
    kind === 'event' ||
    (kind === 'detected' &&
      keywords(text).length > 2 &&
      slotTime('detected', told.facts) !== undefined &&
      detail !== 'corr')
  if (time && isStep) return [sloCall('note', { text, kind: 'timeline', time, incident })]
  const isUsed = told.claims.some(
    (claim) => claim.part === part && claim.text && claim.role !== 'day' && claim.role !== 'step',
  )
  const line = LINES[kind] ?? (isUsed || detail === 'corr' ? undefined : WITHOUT_SLOT[kind])
  if (!line) return []
  if (chance < LIKELY) return unsortedCall(part)
  if (line === 'action') return [withArguments(newAction(part, tagged), { incident })]
  if (line === 'note' && keywords(text).length < 2) return []
  const old =
    kind === 'ruledout'
      ? causeRuledOut(part, review)
      : detail === 'corr' && kind === 'cause' && linesOfKind(review, 'cause').at(-1)
  return compact([
    old && sloCall('line', { line: `id${old.id}`, to: 'drop' }),
    sloCall('note', { text, kind: line, time, incident }),
  ])
}

/** Only an incident has a severity, so until there's one it's a note. */
function severityCalls({ text, chance }: MessagePart, { facts }: FactCalls, { review }: Tagged): Call[] {
  const severity = findMentions(text).find(({ kind }) => kind === 'severity')?.text
  if (chance < LIKELY || !severity) return []
  const hasIncident = review.incidents[0] ?? unlessRefused(() => placeFacts(facts))
  return [
    hasIncident
      ? sloCall('edit', { severity })
      : sloCall('note', { text: `Severity: ${severity}`, kind: 'note', incident: NEW }),
  ]
}
