// The calls that keep a statement as a line of the review.

import type { Call } from '../../declarations/call.ts'
import { sloCall, withArguments } from '../../declarations/call.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import { toldOutageOf } from '../../features/review/facts/plan.ts'
import { parseMoment, RUNNING } from '../../features/review/facts/slots.ts'
import type { Facts } from '../../features/review/record/facts.ts'
import { placeFacts, placeMoment } from '../../features/review/record/facts.ts'
import { NEW } from '../../features/review/record/find.ts'
import { utcText } from '../../features/review/record/instants.ts'
import type { Review } from '../../features/review/record/review.ts'
import { linesOfKind } from '../../features/review/record/review.ts'
import { sharedWords } from '../../features/review/timeline/events.ts'
import type { ReviewLine } from '../../store/schema.ts'
import { findMentions } from '../../values/mentions.ts'
import { keywords } from '../../values/review/keywords.ts'
import type { LineKind } from '../../values/review/kinds.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import { words } from '../../values/scan/words.ts'
import { AWAITS_TIME } from '../../values/timeline/layout.ts'
import type { PartKind } from '../tagger/kinds.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, SURE } from '../tagger/parts.ts'
import { changedAction, newAction } from './actions.ts'
import { strangeIn } from './asked.ts'
import { OPENS } from './begin.ts'
import { timesChangeOnly } from './claims.ts'
import { slotTime } from './slot-options.ts'
import type { FactCalls } from './statements.ts'
import type { AssignedPart, Tagged } from './tagged.ts'
import { isAsked } from './tagged.ts'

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

/** The cause that a part rules out, if it has most of that cause's words. */
function causeRuledOut({ text }: MessagePart, review: Review): ReviewLine | undefined {
  return linesOfKind(review, 'cause').find((line) => 2 * sharedWords(line.text, text) > keywords(line.text).length)
}

function timeOfPart(
  part: MessagePart,
  { claims, facts }: FactCalls,
  { clock, subject, incidents }: Review,
): string | undefined {
  const claim = claims.find(
    (each) => each.part === part && !['day', 'share', 'shift', 'length'].includes(each.role) && each.text !== RUNNING,
  )
  const moment = claim && unlessRefused(() => parseMoment(claim.text, undefined, clock))
  // The call finds out whether it's on the review's clock or the writer's.
  if (subject.zone && incidents[0] && moment && 'minutes' in moment && !moment.zone && !moment.mayBePm)
    return claim.text
  const at = moment
    ? placeMoment(moment, facts)
    : facts.isRunning && part.kind === 'event' && clock.now.epochMilliseconds
  return at && at <= clock.now.epochMilliseconds ? utcText(at) : undefined
}

/** The line that "the merge was at 10:11, not 10:16" moves. */
function lineAtOldTime(text: string, facts: Facts, review: Review): ReviewLine | undefined {
  const old = chatValuesIn(text).find(({ from }) => text.slice(0, from).endsWith('not '))
  const at = old?.kind === 'time' && placeMoment(old, facts)
  return linesOfKind(review, 'timeline').find((line) => line.happenedAt === at && sharedWords(line.text, text) > 0)
}

/** The alert's line, if the part has moved the detection away from it. */
function lineOfOldDetection({ kind, text }: MessagePart, facts: Facts, review: Review): ReviewLine | undefined {
  const old = slotTime('detected', toldOutageOf(review).facts)
  if (kind !== 'detected' || old === slotTime('detected', facts)) return undefined
  return linesOfKind(review, 'timeline').find((line) => line.happenedAt === old && sharedWords(line.text, text) > 0)
}

/** The chance from which a part is kept as its kind. Praise and a further cause are false facts if they're misread. */
const leastChance = (kind: PartKind, review: Review): number =>
  kind === 'well' || kind === 'lucky' ? OPENS : kind === 'cause' && linesOfKind(review, 'cause')[0] ? 0.8 : LIKELY

/** "No it wasn't" is about the cause or the guess that was just named, unlike "no it wasn't that bad". */
function denialCalls(text: string, { review: { lines }, thread }: Tagged): Call[] {
  const denial = text.split(',').find((clause) => words(clause).includes('it')) ?? ''
  const isBare = ["n't", 'n’t', 'snt', ' not'].some((ending) => denial.endsWith(ending))
  if (!isBare || thread.answered !== 'review-lines') return []
  const last = lines.toSorted((a, b) => a.id - b.id).at(-1)
  return last?.kind === 'cause' || last?.kind === 'guess'
    ? [sloCall('line', { line: `id${last.id}`, kind: 'ruled-out' })]
    : []
}

/** A timeline shows each line's time already, so "deploy went out 14:02" does without it. */
function withoutLastTime(text: string): string {
  const [time, other] = chatValuesIn(text)
  if (time?.kind !== 'time' || other || time.to < text.length) return text
  const before = text.slice(0, time.from)
  if (before.endsWith(' at ')) return before.slice(0, -' at '.length)
  return AWAITS_TIME.test(before) || !before.endsWith(' ') ? text : before.trim()
}

/** The likeliest kinds of line, if a part is a statement worth keeping but of no sure kind. */
function unsortedCall({ text, ranked }: MessagePart): Call[] {
  const kinds = ranked.flatMap(({ kind }) => LINES[kind] ?? []).slice(0, 2)
  return keywords(text).length < 3 ? [] : [sloCall('keep-unsorted', { text, kinds: kinds.join(' ') })]
}

/** The calls that keep a part as a line, or change a line or a field by it. */
export function lineCalls(part: AssignedPart, told: FactCalls, tagged: Tagged): Call[] {
  const { kind, text, chance } = part
  const { review, message } = tagged
  // Without this, a line that begins a review would go to a recent logged incident.
  const incident = review.subject.review === tagged.thread.subject?.review ? undefined : NEW
  const isQuestion = isAsked(part, message.text) && kind !== 'guess' && !part.who
  if (isQuestion || isOf('request', part)) return []
  if (kind === 'task' || kind === 'done') return chance < LIKELY ? [] : compact([changedAction(part, tagged)])
  if (kind === 'title' && chance >= SURE)
    return [sloCall('note', { text: `title: ${text.replaceAll('"', '')}`, incident })]
  if (
    kind === 'ruledout' &&
    chance >= LIKELY &&
    !strangeIn(text)[0] &&
    words(text)[0] === 'no' &&
    words(text).includes('it')
  )
    return denialCalls(text, tagged)
  if (kind === 'severity') return message.asks && !tagged.parts[1] ? [] : severityCalls(part, told, tagged)
  return newLineCalls(part, incident, told, tagged)
}

function newLineCalls(part: AssignedPart, incident: string | undefined, told: FactCalls, tagged: Tagged): Call[] {
  const { kind, text, chance, detail } = part
  const { review } = tagged
  const time = timeOfPart(part, told, review)
  // In the timeline, it would count as the detection.
  if ((kind === 'event' || kind === 'detected') && timesChangeOnly(text))
    return [sloCall('note', { text, kind: 'note', incident })]
  const isStep =
    kind === 'event' ||
    (kind === 'detected' &&
      keywords(text).length > 2 &&
      slotTime('detected', told.facts) !== undefined &&
      detail !== 'corr')
  const moved =
    kind === 'event' ? lineAtOldTime(text, told.facts, review) : lineOfOldDetection(part, told.facts, review)
  if (time && moved) return [sloCall('line', { line: `id${moved.id}`, time })]
  if (time && isStep) return [sloCall('note', { text: withoutLastTime(text), kind: 'timeline', time, incident })]
  const isUsed = told.claims.some(
    (claim) => claim.part === part && claim.text && claim.role !== 'day' && claim.role !== 'step',
  )
  const line = LINES[kind] ?? (isUsed || detail === 'corr' ? undefined : WITHOUT_SLOT[kind])
  if (!line) return []
  if (chance < leastChance(kind, review)) return unsortedCall(part)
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
