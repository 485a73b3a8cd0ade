// Takes the answers to Nines's questions about trouble: "Is checkout failing right now?", a Hold's buttons, and **It's back**.
// A member's yes logs the outage, if it has the times for that.

import { isDeepStrictEqual } from 'node:util'
import { type Args, needed, optional } from '../../core/option.ts'
import { caveat, type Reply, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit, Figures, Hold, Incident, Phase } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { readImpact } from '../../values/outage/options.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { DAY_MS } from '../../values/time.ts'
import { shortTimeText } from '../../values/time-text.ts'
import { saveChange, untilSaved } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { loadUnreadHolds, passedKey } from '../record/holds.ts'
import { mayAnswerHold } from '../record/permissions.ts'
import { afterAllClear, checkTimes, impactOf, inSequence } from '../record/phases.ts'
import { badNewsFor, findIncidents, openReader, type SeenReview, sloOf, threadReview } from '../record/reader.ts'
import { hasShownFigures, idIn } from '../record/refs.ts'
import { added, changed, deleted, naming, newId, newIncident, originOf } from '../record/rows.ts'
import { hasTimes, isOpen, lacksImpact } from '../record/size.ts'
import { failingNow } from '../slos/asked-trouble.ts'
import { checkDecider, mayLog, ownSlos, sloMeant } from '../slos/choose.ts'
import { incidentNumber, sloName, words } from '../slos/options.ts'
import { incidentConfirmation } from './confirmation.ts'
import { exactPhases, NEW_VALUES } from './corrected-phases.ts'
import { INCIDENT_OPTIONS, serviceName } from './fields.ts'
import { findingsConfirmation } from './findings/confirmation.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { answeredPhases } from './interview/phases.ts'
import { type Affected, reviewFor, takesReport } from './log/affected.ts'
import { findSame, knownReply } from './log/known.ts'
import { readInstant } from './options.ts'
import { parseFigures } from './other-figures.ts'
import { plainConfirmation } from './revision-confirmation.ts'

const OPTIONS = {
  failing: needed(yesOrNo, "Whether it's an outage"),
  slos: optional(words('slos', 'the ids of SLOs'), 'The SLOs that were asked about'),
  service: optional(serviceName, 'Or the service'),
  name: optional(sloName, 'The SLO that somebody has picked'),
  figures: optional(
    words('figures', "an outage's figures"),
    "What was told of it; by default, that it's failing now",
  ),
  start: NEW_VALUES.start,
  end: NEW_VALUES.end,
  share: NEW_VALUES.share,
  severity: INCIDENT_OPTIONS.severity,
}
type Answer = Partial<Args<typeof OPTIONS>>

const ASSUMED_IMPACT = "I'm counting it at 100%. If it hits fewer requests, tell me how many, such as “it was 30%”."

/** Moves an open phase's last sign to now, since a yes says that it goes on. Throws a Refusal if that sign is a day old. */
function extendedToNow(phase: Phase, now: number): Phase {
  if (phase.kind !== 'timed' || !isOpen(phase)) return phase
  if (now - phase.end < DAY_MS) return { ...phase, end: Math.max(phase.end, now) }
  const message = "I asked that over a day ago, so I've changed nothing. If something's failing, log it."
  throw new Refusal('not-running', message, '/slo log checkout since 14:02')
}

/** The figures that the question was about, by default "failing since now", with any start, end or impact that the answer gives. */
function answeredFigures({ figures: json, start, end, share }: Answer, { clock, now }: Turn): Figures {
  const asked = json === undefined ? failingNow(now) : parseFigures(json)
  const stated = {
    start: start === undefined ? undefined : readInstant(start, 'start', now, clock),
    end: end === undefined ? undefined : readInstant(end, 'end', now, clock),
    share: share === undefined ? undefined : impactOf(readImpact(share, clock)),
  }
  const phases = answeredPhases({ phases: asked.phases.map((phase) => extendedToNow(phase, now)) }, stated, clock)
  const figures = { ...asked, phases: inSequence(phases) }
  checkTimes(figures, now)
  return figures
}

/** The SLOs that the trouble is on, or else its service. Throws a Refusal that asks which, if it may be on several of the team's. */
function affectedOf({ slos = '', service, name, figures }: Answer, turn: Turn): Affected[] {
  const asked = turn.slos.filter(({ id }) => slos.split(',').includes(id))
  const namesNothing = asked.length === 0 && service === undefined
  // A report with figures that wasn't put on the channel's only SLO may be about something else.
  const isOfTeam = ownSlos(turn).length > (figures === undefined ? 0 : 1)
  const needsSlo = name !== undefined || (namesNothing && isOfTeam)
  const meant = needsSlo ? [sloMeant(name, turn)] : asked
  if (meant.length === 0) return [{ slo: null, service: service || null, objective: null }]
  return meant.map(({ id }) => ({ slo: id, service: null, objective: null }))
}

/**
 * Marks an incident as logged if a member may log it and it has the figures. Closing the gate can't wait for an impact, so a running
 * outage is logged as a full one, as `/slo log` does it.
 */
function loggedIfPossible(incident: Incident, turn: Turn): Incident {
  const slo = sloOf(incident, turn)
  const mayBeLogged = slo && turn.viewer.role === 'member' && mayLog(slo, turn.context.asker)
  const hasFigures = hasTimes(incident, turn.now) && (!lacksImpact(incident) || incident.phases.some(isOpen))
  if (!mayBeLogged || !hasFigures) return incident
  const phases = incident.phases.map((phase) => ({ ...phase, share: phase.share ?? impactOf({}) }))
  return {
    ...incident,
    phases: exactPhases({ ...incident, phases }, turn.now),
    isLogged: true,
  }
}

/** Deletes the bad news with these very times. It was held against the thread's outage, and has turned out to be a second one. */
async function dropMatchingNews({ phases }: Figures, thread: SeenReview | undefined, turn: Turn): Promise<Edit[]> {
  const badNews = turn.viewer.role === 'member' ? await badNewsFor(turn, thread?.incidents ?? []) : []
  return badNews.filter((news) => isDeepStrictEqual(news.phases, phases)).map((news) => deleted('news', news))
}

/** Saves the trouble as an outage on each SLO that doesn't have it yet. `extraEdits` are only saved with a new outage. */
async function saveTrouble(answer: Answer, turn: Turn, extraEdits: readonly Edit[] = []): Promise<Reply> {
  const figures = answeredFigures(answer, turn)
  const affected = affectedOf(answer, turn)
  const thread = await threadReview(turn)
  const known = await Promise.all(affected.map((on) => findSame(figures, on, turn)))
  const unrecorded = affected.filter((_, at) => !known[at])
  if (unrecorded.length === 0) return knownReply(known[0] as Incident, figures, thread, turn)

  const review = await reviewFor(thread && takesReport(thread, figures) ? thread : undefined, turn)
  const values = {
    ...figures,
    review: review.id,
    severity: answer.severity ?? null,
  }
  const stated = unrecorded.map((on) => newIncident({ ...values, ...on, ...originOf(sloOf(on, turn), turn) }, turn))
  // "It's back" says that there was an outage, but agrees to none of its figures.
  const incidents = answer.end === undefined ? stated.map((incident) => loggedIfPossible(incident, turn)) : stated
  const edits = [
    ...incidents.map((incident) => added('incident', incident)),
    ...review.edits,
    ...extraEdits,
    ...(await dropMatchingNews(figures, thread, turn)),
  ]
  const summary = `add this outage: ${figuresText(figures, turn.clock)}`
  const change = await saveChange({ edits, summary }, turn)
  if (!incidents.some(({ isLogged }) => isLogged)) return findingsConfirmation(change, turn)
  return withParts(await incidentConfirmation(change, turn), caveat(lacksImpact(figures) && ASSUMED_IMPACT))
}

const FORGOTTEN: Reply = {
  public: true,
  blocks: [text("OK, I've dropped that question.")],
  answer: NOTHING_SAVED,
}

export const answerTrouble = subcommand({
  about: 'Say whether some trouble is an outage',
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async run(answer, context): Promise<Reply> {
    const reply =
      answer.failing === 'no'
        ? FORGOTTEN
        : await untilSaved(await openReader(context), (turn) => saveTrouble(answer, turn))
    return { ...reply, thread: { hasUnsavedReport: undefined, ...reply.thread, askedTrouble: undefined } }
  },
})

/** Says that a hold, which blocks deploys until somebody answers a question about trouble, has begun or was lifted. */
export function holdConfirmation(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('hold', change) as [Edit<'hold'>]
  const subject = sloOf((after ?? before) as Hold, turn)?.name ?? 'this channel'
  const words = after
    ? `Deploys for ${subject} wait for an answer on that, until ${shortTimeText(after.until, turn.clock)}.`
    : `OK, that no longer blocks deploys for ${subject}.`
  return plainConfirmation(change, [words], turn)
}

/** Deletes a hold. If it's on this whole channel, the holds that the same messages have put on other teams' SLOs go too. */
async function liftingEdits(hold: Hold, { queries, workspace, viewer, now }: Turn): Promise<Edit[]> {
  const isForChannel = hold.slo === null && hold.place === viewer.place
  const allHolds = isForChannel ? await queries.holds(workspace, now) : []
  const related = allHolds.filter(({ toldIn, slo, since }) => toldIn === viewer.place && slo && since === hold.since)
  return [hold, ...related].map((each) => deleted('hold', each))
}

export const answerHold = subcommand({
  about: "Say whether messages that weren't read or saved told of an outage",
  hidden: 'plumbing',
  changes: true,
  isForMembers: ({ until }) => until !== undefined,
  options: {
    failing: needed(yesOrNo, "Whether it's an outage"),
    hold: optional(words('hold', 'the id of a hold'), 'Which messages'),
    until: optional(words('time', 'a time'), 'Or the watched messages that were unread at this time'),
    name: optional(sloName, 'Which SLO'),
  },
  async run({ failing, hold: id = '', until, name }, context): Promise<Reply> {
    const turn = await openReader(context)
    if (until !== undefined) return passUnread(Number(until), turn)
    const [hold] = await turn.queries.find('hold', { workspace: turn.workspace, id })
    if (!hold || !mayAnswerHold(hold, turn.viewer.place)) {
      const message = "That has been answered, or it has lapsed. If something's failing, log it."
      throw new Refusal('not-running', message, '/slo log checkout since 14:02')
    }
    if (failing === 'no') {
      const edits = await liftingEdits(hold, turn)
      return holdConfirmation(await saveChange({ edits, summary: 'dismiss a possible outage' }, turn), turn)
    }
    // A guest lifts none, and neither does an outage that may only count in a private thread.
    const isLifted = turn.viewer.role === 'member' && (hold.onlyIn !== null || !turn.viewer.isPrivate)
    const answer = { slos: hold.slo ?? undefined, name }
    return saveTrouble(answer, turn, isLifted ? [deleted('hold', hold)] : [])
  },
})

/** **Don't count it** lets a team's deploys pass over the unread messages up to `until`. Later ones hold them again. */
async function passUnread(until: Ms, turn: Turn): Promise<Reply> {
  await checkDecider(turn)
  const { workspace, viewer, store } = turn
  const unread = (await loadUnreadHolds(turn)).find(({ place }) => place === viewer.place)
  if (!unread) throw new Refusal('changed-since', 'Unread messages no longer block deploys.', '/slo deploy')
  const outdated = "People have written more since, so I've changed nothing. Ask again."
  if (unread.since > until) throw new Refusal('changed-since', outdated, '/slo deploy')
  // A stored Hold takes its place, so that lifting it is in the audit log and can be undone.
  const hold = { ...unread, id: newId(), slo: null }
  const summary = 'let deploys pass despite unread messages'
  await saveChange({ edits: [added('hold', hold)], summary }, turn)
  await store.claims.release(workspace, passedKey(viewer.place))
  await store.claims.claim(workspace, passedKey(viewer.place), unread.since)
  const change = await saveChange({ edits: [deleted('hold', hold)], summary }, turn)
  const message =
    "The messages that I haven't read so far no longer block this team's deploys. Later ones will again."
  return confirmation(change, [text(message)], { type: 'watch', watching: [] } as Reply['answer'], turn)
}

export const settle = subcommand({
  about: 'Say that an unconfirmed outage is over',
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: { incident: needed(incidentNumber, 'Which outage') },
  async run({ incident: ref }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [incident] = await findIncidents(turn, { id: idIn(ref), isLogged: false })
    const last = incident?.phases.at(-1)
    if (!incident || !hasShownFigures(incident, context) || last?.kind !== 'timed' || !isOpen(last)) {
      throw new Refusal('changed-since', 'That outage has changed since. Ask again.', '/slo deploy')
    }
    // It stays a reading's, since the press says nothing of its other figures.
    const edit = changed('incident', incident, { phases: incident.phases.with(-1, afterAllClear(last, turn.now)) })
    const summary = `say that ${incidentName(incident, turn)} is over`
    return incidentConfirmation(await saveChange({ edits: [naming(['end'], edit)], summary }, turn), turn)
  },
})
