// Answers a Hold: **It was nothing** lifts it, and any other answer puts an unconfirmed outage or a correction in its place.

import { isGuest } from '../../core/access/viewer.ts'
import { sloCall } from '../../core/call.ts'
import { type Args, needed, optional } from '../../core/option.ts'
import { type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Edit, Hold, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { yesOrNo } from '../../values/choice.ts'
import { readImpact } from '../../values/outage/options.ts'
import { findName } from '../../values/slo-names.ts'
import { shortTimeText } from '../../values/time-text.ts'
import { type Change, saveChange } from '../record/change.ts'
import { figuresText } from '../record/describe.ts'
import { mayAnswerHold } from '../record/permissions.ts'
import {
  allTimed,
  checkTimes,
  endOf,
  exactly,
  failingPhase,
  inSequence,
  phasesBetween,
  shareOf,
} from '../record/phases.ts'
import { openReader, sloOf, threadReview } from '../record/reader.ts'
import { editsOf, receipt, type Turn } from '../record/receipt.ts'
import { added, deleted, newIncident, originOf } from '../record/rows.ts'
import { isForOtherService, markOf } from '../record/service-hold.ts'
import { ownSlos } from '../slos/choose.ts'
import { sloMeant } from '../slos/meant.ts'
import { incidentNumber, sloName, words } from '../slos/options.ts'
import { correctedPhases, NEW_VALUES, type NewValues, readPhaseList } from './corrected-phases.ts'
import { revisionReceipt } from './edit.ts'
import { INCIDENT_OPTIONS, serviceName } from './fields.ts'
import { revise, saveRevision } from './figure-edits.ts'
import { incidentsNamed } from './find.ts'
import { findingsReceipt } from './findings/receipt.ts'
import { isPassedOn } from './hold-question.ts'
import { readInstant } from './instants.ts'
import type { Affected } from './log/affected.ts'
import { reviewFor, takesTold } from './log/review-for.ts'
import { passUnread } from './pass-unread.ts'

export function holdReceipt(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('hold', change) as [Edit<'hold'>]
  const hold = (after ?? before) as Hold
  const service = markOf(hold) && turn.slos.find((slo) => !isForOtherService(hold, slo))?.service
  const what = sloOf(hold, turn)?.name ?? (service || 'this channel')
  const words = after
    ? `Deploys for ${what} wait for an answer on that, until ${shortTimeText(after.until, turn.clock)}.`
    : `OK, that no longer blocks deploys for ${what}.`
  return receipt(change, [text(words)], { type: 'review-lines', change: 'none', lines: [] }, turn)
}

const OPTIONS = {
  failing: needed(yesOrNo, "Whether it's an outage"),
  hold: optional(words('hold', 'the ids of holds'), 'Which signs of trouble'),
  until: optional(words('time', 'a time'), 'Or the messages that were unread at this time'),
  name: optional(sloName, 'Which SLO'),
  service: optional(serviceName, 'Or a service without one'),
  start: NEW_VALUES.start,
  end: NEW_VALUES.end,
  share: NEW_VALUES.share,
  phases: NEW_VALUES.phases,
  severity: INCIDENT_OPTIONS.severity,
  incident: optional(incidentNumber, 'The incident that it corrects'),
}
type Answer = Args<typeof OPTIONS>

/** The Holds, and the other signs of the same trouble that haven't lapsed and may be answered here. */
async function withSameTrouble(holds: readonly Hold[], { queries, workspace, viewer, now }: Turn): Promise<Hold[]> {
  const isSame = (other: Hold): boolean =>
    holds.some((hold) => {
      const { reason, slo, onlyIn, place } = hold
      const areSigns = reason === 'trouble' && other.reason === 'trouble'
      const areOnSame = slo === other.slo && markOf(hold) === markOf(other)
      return areSigns && areOnSame && onlyIn === other.onlyIn && place === other.place
    })
  const open = (await queries.holds(workspace, now)).filter((each) => mayAnswerHold(each, viewer.place))
  return [...holds, ...open.filter((each) => isSame(each) && holds.every(({ id }) => id !== each.id))]
}

/** Whatever the answer doesn't state stays open. */
export function answeredPhases({ start, end, share, phases }: NewValues, firstSign: Ms, { clock, now }: Turn): Phase[] {
  const to = end === undefined ? undefined : readInstant(end, 'end', now, clock)
  if (phases)
    return inSequence(phasesBetween(allTimed(readPhaseList(phases, undefined, clock)), -Infinity, to ?? Infinity))
  const phase = {
    ...failingPhase(Math.min(firstSign, to ?? now), clock),
    ...(start && { start: exactly(readInstant(start, 'start', now, clock)) }),
    ...(to !== undefined && { end: exactly(to), isRunning: false }),
    ...(share && { share: shareOf(readImpact(share, clock)) }),
  }
  return inSequence([phase])
}

/** A relapse began no earlier than the outage before it ended. */
function afterEarlier(phase: Phase, earlier: readonly Incident[]): Phase {
  if (phase.kind !== 'timed') return phase
  const counted = earlier.filter(({ counts }) => counts === 'yes').flatMap(({ phases }) => phases)
  const ends = counted.flatMap((each) => (each.kind === 'timed' ? endOf(each) : []))
  const low = Math.max(phase.start.low, ...ends.filter((end) => end < phase.start.high))
  return { ...phase, start: { ...phase.start, low } }
}

/** Throws a Refusal that asks which of the channel's SLOs, unless the trouble was told of something that has none. */
function affectedOf(hold: Hold, { name, service }: Answer, turn: Turn): Affected {
  const isOfTeam = name !== undefined || (service === undefined && ownSlos(turn).length > 0)
  const slo = sloOf(hold, turn) ?? (isOfTeam ? sloMeant(name, turn) : undefined)
  return { slo: slo?.id ?? null, service: slo ? null : service || null, objective: null }
}

async function saveOutage(holds: readonly Hold[], answer: Answer, turn: Turn): Promise<Reply> {
  // An outage that is over says nothing of the other signs.
  const signs = answer.end === undefined ? await withSameTrouble(holds, turn) : holds
  const thread = await threadReview(turn)
  const earlier = (thread?.incidents ?? []).filter(({ slo }) => holds.every((hold) => hold.slo === slo))
  const told = answeredPhases(answer, Math.min(...signs.map(({ since }) => since), turn.now), turn)
  const phases = told.map((phase) => afterEarlier(phase, earlier))
  const figures = { phases, failed: null, counts: 'yes' } as const
  checkTimes(figures, turn.now)
  const review = await reviewFor(thread && takesTold(thread, figures) ? thread : undefined, turn)
  const values = { ...figures, review: review.id, severity: answer.severity ?? null }
  const incidents: Incident[] = []
  for (const on of holds.map((hold) => affectedOf(hold, answer, turn)))
    incidents.push(newIncident({ ...values, ...on, ...originOf(sloOf(on, turn), turn) }, turn))
  // An outage that only counts in one thread can't stand in for a whole channel's Hold, and a guest lifts none.
  const isCovered = ({ onlyIn }: Hold): boolean => onlyIn !== null || incidents[0]?.audience !== 'thread'
  const lifted = (await isGuest(turn.context.asker)) ? [] : signs.filter(isCovered)
  const replaced = [...lifted, ...(await raisedAlong(lifted, turn)).filter(isPassedOn)]
  const edits = [...incidents.map((each) => added('incident', each)), ...review.edits, ...lifting(replaced)]
  const summary = `add this outage: ${figuresText(figures, turn.clock)}`
  return findingsReceipt(await saveChange({ edits, summary }, turn), turn)
}

/** The Holds that the same message has put on other teams. */
async function raisedAlong(holds: readonly Hold[], { queries, workspace, viewer, now }: Turn): Promise<Hold[]> {
  const told = holds.filter(({ slo, place }) => slo === null && place === viewer.place)
  const isWith = (other: Hold, { id, since }: Hold): boolean =>
    isPassedOn(other) ? other.id.startsWith(id) : since === other.since
  const isAlong = (other: Hold): boolean =>
    other.toldIn === viewer.place && other.slo !== null && told.some((hold) => isWith(other, hold))
  const all = told.length > 0 ? await queries.holds(workspace, now) : []
  return all.filter((each) => isAlong(each) && holds.every(({ id }) => id !== each.id))
}

const lifting = (holds: readonly Hold[]): Edit[] => holds.map((each) => deleted('hold', each))

async function saveCorrection(holds: readonly Hold[], answer: Answer, turn: Turn): Promise<Reply> {
  const { incident: ref = '', start, end, share } = answer
  const [incident] = (await incidentsNamed(ref, undefined, turn)) as [Incident]
  const call = sloCall('edit', { incident: ref, start, end, share })
  const phases = correctedPhases(incident.phases, { start, end, share }, call, turn.clock)
  const named = (['start', 'end', 'share'] as const).filter((value) => answer[value] !== undefined)
  const edits = [...(await revise(incident, { phases }, turn, named)), ...lifting(holds)]
  return revisionReceipt(await saveRevision(edits, turn), turn)
}

async function dismiss(holds: readonly Hold[], turn: Turn): Promise<Reply> {
  const latest = Math.max(...holds.map(({ since }) => since))
  // Whoever answers may not have seen the later ones.
  const signs = (await withSameTrouble(holds, turn)).filter(({ since }) => since <= latest)
  const edits = lifting([...signs, ...(await raisedAlong(signs, turn))])
  return holdReceipt(await saveChange({ edits, summary: 'dismiss a sign of trouble' }, turn), turn)
}

/** After "orders and mail are down", an outage on an SLO of orders says nothing of mail. */
function answeredBy({ name }: Answer, holds: readonly Hold[], { slos }: Turn): readonly Hold[] {
  const slo = name === undefined ? undefined : findName(name, slos)
  const answered = holds.filter((hold) => (slo ? !isForOtherService(hold, slo) : markOf(hold) === ''))
  return answered.length > 0 ? answered : holds
}

export const answerHold = subcommand({
  about: 'Say whether a sign of trouble is an outage, or let deploys go ahead despite unread messages',
  hidden: 'plumbing',
  changes: true,
  isForMembers: ({ until }) => until !== undefined,
  options: OPTIONS,
  async run(answer, context): Promise<Reply> {
    const turn = await openReader(context)
    if (answer.until !== undefined) return passUnread(Number(answer.until), turn)
    const named = await turn.queries.find('hold', { workspace: turn.workspace, id: (answer.hold ?? '').split(',') })
    const holds = named.filter((each) => mayAnswerHold(each, turn.viewer.place))
    if (holds.length === 0) {
      const message = "That has been answered, or it has lapsed. If something's failing, log it."
      throw new Refusal('not-running', message, '/slo log checkout since 14:02')
    }
    if (answer.failing === 'no') return dismiss(holds, turn)
    const answered = answeredBy(answer, holds, turn)
    return answer.incident ? saveCorrection(answered, answer, turn) : saveOutage(answered, answer, turn)
  },
})
