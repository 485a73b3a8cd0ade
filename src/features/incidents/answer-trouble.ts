// Takes the answer to "Is checkout failing right now?". A member's yes logs the outage, if it has the times for that.

import { isDeepStrictEqual } from 'node:util'
import { type Args, needed, optional } from '../../core/option.ts'
import { caveat, type Reply, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Edit, Figures, Incident, Phase } from '../../store/record.ts'
import { yesOrNo } from '../../values/choice.ts'
import { readImpact } from '../../values/outage/options.ts'
import { DAY_MS } from '../../values/time.ts'
import { saveChange, untilSaved } from '../record/change.ts'
import type { Turn } from '../record/confirmation.ts'
import { figuresText } from '../record/describe.ts'
import { checkTimes, impactOf, inSequence } from '../record/phases.ts'
import { badNewsFor, openReader, type SeenReview, sloOf, threadReview } from '../record/reader.ts'
import { added, deleted, newIncident, originOf } from '../record/rows.ts'
import { hasTimes, isOpen, lacksImpact } from '../record/size.ts'
import { failingNow } from '../slos/asked-trouble.ts'
import { mayLog, ownSlos } from '../slos/choose.ts'
import { sloMeant } from '../slos/meant.ts'
import { sloName, words } from '../slos/options.ts'
import { incidentConfirmation } from './confirmation.ts'
import { exactPhases, NEW_VALUES } from './corrected-phases.ts'
import { INCIDENT_OPTIONS, serviceName } from './fields.ts'
import { findingsConfirmation } from './findings/confirmation.ts'
import { readInstant } from './instants.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { answeredPhases } from './interview/phases.ts'
import type { Affected } from './log/affected.ts'
import { findSame, knownReply } from './log/known.ts'
import { reviewFor, takesReport } from './log/review-for.ts'
import { parseFigures } from './other-figures.ts'

const OPTIONS = {
  failing: needed(yesOrNo, "Whether it's an outage"),
  slos: optional(words('slos', 'the ids of SLOs'), 'The SLOs that were asked about'),
  service: optional(serviceName, 'Or the service'),
  name: optional(sloName, 'The SLO that somebody has picked'),
  figures: optional(words('figures', "an outage's figures"), "What was told of it; by default, that it's failing now"),
  start: NEW_VALUES.start,
  end: NEW_VALUES.end,
  share: NEW_VALUES.share,
  severity: INCIDENT_OPTIONS.severity,
}
type Answer = Partial<Args<typeof OPTIONS>>

const ASSUMED_IMPACT = "I'm counting it at 100%. If it hits fewer requests, tell me how many, such as “it was 30%”."

/** A yes to trouble that is going on is a sign of it too. */
function stillGoing(phase: Phase, now: number): Phase {
  if (phase.kind !== 'timed' || !isOpen(phase)) return phase
  if (now - phase.end < DAY_MS) return { ...phase, end: Math.max(phase.end, now) }
  const message = "I asked that over a day ago, so I've changed nothing. If something's failing, log it."
  throw new Refusal('not-running', message, '/slo log checkout since 14:02')
}

function figuresOf({ figures: json, start, end, share }: Answer, { clock, now }: Turn): Figures {
  const asked = json === undefined ? failingNow(now) : parseFigures(json)
  const stated = {
    start: start === undefined ? undefined : readInstant(start, 'start', now, clock),
    end: end === undefined ? undefined : readInstant(end, 'end', now, clock),
    share: share === undefined ? undefined : impactOf(readImpact(share, clock)),
  }
  const phases = answeredPhases({ phases: asked.phases.map((phase) => stillGoing(phase, now)) }, stated, clock)
  const figures = { ...asked, phases: inSequence(phases) }
  checkTimes(figures, now)
  return figures
}

/** Throws a Refusal that asks which of several SLOs. Trouble that wasn't put on the channel's only one may be of something else. */
function affectedOf({ slos = '', service, name, figures }: Answer, turn: Turn): Affected[] {
  const asked = turn.slos.filter(({ id }) => slos.split(',').includes(id))
  const isOfTeam = ownSlos(turn).length > (figures === undefined ? 0 : 1)
  const needsSlo = name !== undefined || (asked.length === 0 && service === undefined && isOfTeam)
  const meant = needsSlo ? [sloMeant(name, turn)] : asked
  if (meant.length === 0) return [{ slo: null, service: service || null, objective: null }]
  return meant.map(({ id }) => ({ slo: id, service: null, objective: null }))
}

/** Closing the gate can't wait for an impact, so a running outage is logged as a full one, as `/slo log` does it. */
function loggedIfPossible(incident: Incident, turn: Turn): Incident {
  const slo = sloOf(incident, turn)
  const mayBeLogged = slo && turn.viewer.role === 'member' && mayLog(slo, turn.context.asker)
  const hasFigures = hasTimes(incident, turn.now) && (!lacksImpact(incident) || incident.phases.some(isOpen))
  if (!mayBeLogged || !hasFigures) return incident
  const phases = incident.phases.map((phase) => ({ ...phase, share: phase.share ?? impactOf({}) }))
  return { ...incident, phases: exactPhases({ ...incident, phases }, turn.now), isLogged: true }
}

/** Times that turn out to be a second outage's were bad news about the first until then. */
async function newsOf({ phases }: Figures, thread: SeenReview | undefined, turn: Turn): Promise<Edit[]> {
  const all = turn.viewer.role === 'member' ? await badNewsFor(turn, thread?.incidents ?? []) : []
  return all.filter((news) => isDeepStrictEqual(news.phases, phases)).map((news) => deleted('news', news))
}

/** @param along the edits that only go with a new outage */
export async function saveTrouble(answer: Answer, turn: Turn, along: readonly Edit[] = []): Promise<Reply> {
  const figures = figuresOf(answer, turn)
  const affected = affectedOf(answer, turn)
  const thread = await threadReview(turn)
  const known = await Promise.all(affected.map((on) => findSame(figures, on, turn)))
  const fresh = affected.filter((_, at) => !known[at])
  if (fresh.length === 0) return knownReply(known[0] as Incident, figures, thread, turn)

  const review = await reviewFor(thread && takesReport(thread, figures) ? thread : undefined, turn)
  const values = { ...figures, review: review.id, severity: answer.severity ?? null }
  const stated = fresh.map((on) => newIncident({ ...values, ...on, ...originOf(sloOf(on, turn), turn) }, turn))
  // "It's back" says that there was an outage, but agrees to none of its figures.
  const incidents = answer.end === undefined ? stated.map((each) => loggedIfPossible(each, turn)) : stated
  const edits = [
    ...incidents.map((each) => added('incident', each)),
    ...review.edits,
    ...along,
    ...(await newsOf(figures, thread, turn)),
  ]
  const summary = `add this outage: ${figuresText(figures, turn.clock)}`
  const change = await saveChange({ edits, summary }, turn)
  if (!incidents.some(({ isLogged }) => isLogged)) return findingsConfirmation(change, turn)
  return withParts(await incidentConfirmation(change, turn), caveat(lacksImpact(figures) && ASSUMED_IMPACT))
}

const FORGOTTEN: Reply = { public: true, blocks: [text("OK, I've dropped that question.")], answer: NOTHING_SAVED }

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
