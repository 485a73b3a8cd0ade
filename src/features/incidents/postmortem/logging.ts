// Works out which of a review's unconfirmed incidents **Publish** logs, and why the others stay as they are.

import { mayRead } from '../../../core/access/rules.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { parseRow } from '../../../core/run/lookups.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import type { Edit, Incident, Postmortem } from '../../../store/record.ts'
import { THREAD_RETENTION_MS } from '../../../store/threads.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Draft } from '../../record/change.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { badNewsFor, incidentsOn, type SeenReview } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { EVERYTHING, hasKnownLength, isRunning, lacksImpact, mayOverlap } from '../../record/size.ts'
import { awaitsLogging, isLoggable } from '../../slos/unconfirmed.ts'
import { ASSUMED } from '../interview/ask.ts'
import { assumable } from '../interview/phases.ts'
import { loggingDraft } from '../log/confirm.ts'
import { basisOf } from './changes.ts'

export interface Logging {
  /** Undefined if there's nothing to log. */
  readonly draft: Draft | undefined
  /** The review as it is afterwards. */
  readonly seen: SeenReview
  /** Such as "#3 on checkout (30 minutes, today 14:00)". Empty without a draft. */
  readonly logged: string
  /** A sentence for each reason why some stay unconfirmed. */
  readonly left: readonly string[]
}

/** The values that Nines has filled in and asked about, such as "its day". Only the thread where it was reported knows those. */
async function loadAssumed(
  incident: Incident,
  { store, workspace, clock, now }: Turn,
  zone: string,
): Promise<string[]> {
  const { toldIn: place, thread } = incident
  const row = thread === null ? undefined : await store.threads.find({ workspace, place, thread }, now)
  const assumed = parseRow(row)?.interview?.assumed ?? {}
  const values = assumable(incident, { ...clock, zone })
  return (['day', 'half', 'share'] as const).flatMap((what) => (assumed[what] === values[what] && ASSUMED[what]) || [])
}

/** A review's thread often tells of an outage again that its team has logged. */
async function findOtherAccount(incident: Incident, turn: Turn): Promise<Incident | undefined> {
  const { slo, review, startsAt, endsAt } = incident
  const slos = turn.slos.filter(({ id }) => id === slo)
  const near = await incidentsOn(turn, slos, startsAt - DAY_MS, (endsAt ?? turn.now) + DAY_MS)
  return near.find((each) => each.isLogged && each.review !== review && mayOverlap(each, incident))
}

/** Why it stays unconfirmed, to follow "because". Undefined if it can be logged. */
async function obstacleTo(incident: Incident, { review }: SeenReview, turn: Turn): Promise<string | undefined> {
  if (incident.slo === null) return "it isn't on a saved SLO"
  if (isRunning(incident, turn.now)) return "it hasn't ended"
  if (!hasKnownLength(incident, turn.now) || lacksImpact(incident)) return "its figures aren't exact"
  if ((await badNewsFor(turn, [incident])).length > 0) return 'somebody reports that it was worse'
  const other = await findOtherAccount(incident, turn)
  if (other) return `it may be the same outage as #${other.number}`
  const assumed = await loadAssumed(incident, turn, review.zone)
  if (assumed.length > 0) return `nobody has confirmed ${listText(assumed, 'or')}`
  const isThreadForgotten = incident.thread !== null && turn.now - incident.toldAt > THREAD_RETENTION_MS
  if (isThreadForgotten) return 'I no longer know which of its figures I had assumed'
  return isLoggable(incident, turn) ? undefined : 'only its team can log it'
}

/** A report that names no impact stands for everybody, which the member has to see before their Yes. */
function loggedText(incident: Incident, turn: Turn): string {
  const isTotal = incident.failed === null && incident.phases.every(({ share }) => share?.value === EVERYTHING)
  return `${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}${isTotal ? ', all users' : ''})`
}

/** Logging alone doesn't outdate a text that knew these figures. */
function upToDate(text: Postmortem | undefined, before: SeenReview, after: SeenReview, turn: Turn): Edit[] {
  if (!text || !mayRead(turn.viewer, text)) return []
  const [old, fresh] = [basisOf(before, turn), basisOf(after, turn)]
  const known = Object.entries(fresh).filter(([id]) => text.basis[id]?.[1] === old[id]?.[1])
  return [changed('postmortem', text, { basis: { ...text.basis, ...Object.fromEntries(known) } })]
}

/** @param text the kept one that is published with it */
export async function planLogging(seen: SeenReview, text: Postmortem | undefined, turn: Turn): Promise<Logging> {
  const unconfirmed = seen.incidents.filter(awaitsLogging)
  const obstacles = await Promise.all(unconfirmed.map((each) => obstacleTo(each, seen, turn)))
  const exact = unconfirmed.filter((_, at) => !obstacles[at])
  const draft = exact.length > 0 ? await loggingDraft(exact, {}, turn).catch(unlessBug) : undefined
  const logged = draft ? editsOf('incident', draft).flatMap(({ after }) => after ?? []) : []
  const asLogged = (incident: Incident): Incident => logged.find(({ id }) => id === incident.id) ?? incident
  const after = { ...seen, incidents: seen.incidents.map(asLogged) }
  const left = after.incidents.filter(awaitsLogging).map((each) => {
    const why = obstacles[unconfirmed.indexOf(each)] ?? "I can't log it as it stands"
    return `${capitalized(incidentName(each, turn))} stays unconfirmed, because ${why}.`
  })
  return {
    draft: draft && { ...draft, edits: [...draft.edits, ...upToDate(text, seen, after, turn)] },
    seen: after,
    logged: listText(logged.map((each) => loggedText(each, turn))),
    left,
  }
}
