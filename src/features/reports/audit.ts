// /slo audit: who did what to outages, actions, SLOs and policies, when and why. A channel's log can be read wherever its entries can.

import { z } from 'zod'
import { mayRead, seesSlo, sharingOf } from '../../core/access/rules.ts'
import { type Call, sloCall } from '../../core/call.ts'
import { takeWord } from '../../core/grammar/saved-names.ts'
import { optional } from '../../core/option.ts'
import { buttons, caveat, compact, list, note, type Reply, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { AuditEntry, BadNews, Edit, Incident } from '../../store/record.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { scan } from '../../values/scan/scan.ts'
import { count } from '../../values/simple-kinds.ts'
import { findName } from '../../values/slo-names.ts'
import { findIncident, numberIn, whichIncident, withNumber } from '../incidents/find.ts'
import { nameAndIncident } from '../incidents/typed.ts'
import type { Turn } from '../record/confirmation.ts'
import {
  asSeenBy,
  findIncidents,
  hereOf,
  openReader,
  type Reader,
  seesNews,
  withReadableAuthor,
} from '../record/reader.ts'
import { BY_ID, idIn } from '../record/refs.ts'
import { actOf } from '../record/saving/writes.ts'
import { MOST_LISTED } from '../slos/budget-json.ts'
import { sloMeant } from '../slos/choose.ts'
import { exclusiveEnd } from '../slos/objective.ts'
import { incidentNumber, oneOf, sloName } from '../slos/options.ts'
import { type AuditQuery, type AuditRow, actionAuditRows, logQueries } from './audit-log.ts'
import { changeText } from './audit-text.ts'
import { namesText } from './scope.ts'

const auditEntryFields = z.strictObject({
  /** The same for all entries of one change. */
  id: z.number(),
  at: z.string(),
  person: z.string().nullable(),
  /** Who has approved it, if it had to wait for that. */
  approver: z.string().optional(),
  act: z.string(),
  slo: z.string().nullable(),
  incident: z.number().nullable(),
  reason: z.string(),
})
const auditAnswer = z.strictObject({ type: z.literal('audit'), entries: z.array(auditEntryFields) })

const EXAMPLE = '/slo audit'
const PAGE = 12
const OWN_CHANNEL = "the SLO's own channel"

/** Adds the removed SLOs that the viewer may see, since who removed one may be just the question. */
function withForgottenSlos(turn: Turn): Turn {
  const { viewer, storedSlos } = turn
  const forgotten = storedSlos.filter((slo) => slo.removed && seesSlo(viewer, slo))
  return {
    ...turn,
    slos: [...turn.slos, ...forgotten.map((slo) => ({ ...slo, shared: sharingOf(slo, viewer.open) }))],
  }
}

function checkReadable(place: string, { viewer }: Reader): void {
  if (mayRead(viewer, { place })) return
  const refusal = new Refusal('not-here', `Who decided what stays in ${OWN_CHANNEL}, so ask me there.`, EXAMPLE)
  throw refusal.sendingTo(place, OWN_CHANNEL)
}

const readablePlaces = ({ viewer }: Reader): string[] =>
  [...new Set([viewer.place, ...viewer.open])].filter((place) => mayRead(viewer, { place }))

/** Finds the incident that `which` names. A number works even if its incident has been removed. */
async function incidentMeant(
  which: string,
  name: string | undefined,
  turn: Turn,
): Promise<NonNullable<AuditQuery['incident']>> {
  const call = sloCall('audit', { name })
  const id = which.startsWith(BY_ID) ? idIn(which) : undefined
  const [picked] = id ? await findIncidents(turn, { id, isRemoved: [true, false] }) : []
  if (picked) return picked
  const number = numberIn(which)
  if (number === undefined) return findIncident({ incident: which, name }, call, turn)
  const numbered = await withNumber(number, name, turn)
  if (numbered.length > 1) throw whichIncident(numbered, call, turn)
  return numbered[0] ?? { place: turn.viewer.place, number }
}

/** Works out which changes to show. A team gets its own log, and a channel without SLOs all that it can read. */
async function queryFor(name: string | undefined, which: string | undefined, turn: Turn): Promise<AuditQuery> {
  const { viewer, context, clock } = turn
  const withForgotten = withForgottenSlos(turn)
  const slo =
    name === undefined
      ? undefined
      : // A forgotten SLO still has a log, but a saved one with the same name comes first.
        (findName(name, turn.slos) ?? findName(name, withForgotten.slos) ?? sloMeant(name, turn))
  const query = { slos: slo ? [slo] : withForgotten.slos, isNamed: slo !== undefined }
  // A day names its incident, but "December" is the time in which the changes were made.
  const isPeriod = which !== undefined && numberIn(which) === undefined && scan(which)[0]?.kind === 'period'
  if (which !== undefined && !isPeriod) {
    const incident = await incidentMeant(which, name, withForgotten)
    checkReadable(incident.place, turn)
    return { ...query, places: readablePlaces(turn), incident }
  }
  const sloChannel = slo?.place ?? withForgotten.slos.find(({ place }) => place === viewer.place)?.place
  if (sloChannel !== undefined) checkReadable(sloChannel, turn)
  const period = isPeriod ? await readPeriod(which, context, clock.zone) : undefined
  const during = period && { from: period.from, to: exclusiveEnd(period) }
  return { ...query, places: sloChannel === undefined ? readablePlaces(turn) : [sloChannel], during }
}

/** At least a page of changes and one more, the latest first. */
async function loadAuditEntries(query: AuditQuery, turn: Turn): Promise<AuditRow[]> {
  const latest = turn.store.use(logQueries).latest(turn.workspace, query, PAGE + 1)
  const all = await Promise.all([latest, query.isOnlyDecisions ? [] : actionAuditRows(query, turn)])
  return all.flat().sort((a, b) => b.sequence - a.sequence || a.nth - b.nth)
}

function seesRow({ kind, before, after }: Edit, disputed: readonly Incident[], reader: Reader): boolean {
  if (kind === 'hold') return [null, reader.viewer.thread].includes((after ?? before)?.onlyIn ?? null)
  if (kind !== 'news') return true
  const news = (after ?? before) as BadNews
  return disputed.some((each) => each.id === news.incident && seesNews(news, each, reader))
}

/** Whether the reader may see an entry whose rows are gone. Only the place where a report was made tells that. */
const seesEmptied = ({ kind, madeIn }: AuditEntry, { viewer }: Reader): boolean =>
  (kind !== 'news' && kind !== 'hold') || madeIn === hereOf(viewer) || mayRead(viewer, { place: madeIn })

/** An entry with no more of its rows than the viewer could see of them. Undefined if that's nothing. */
function asSeenAuditEntry(entry: AuditRow, disputed: readonly Incident[], reader: Reader): AuditRow | undefined {
  const edit = entry as Edit
  const shown = withReadableAuthor(entry, reader)
  if (!edit.before && !edit.after) return seesEmptied(entry, reader) ? shown : undefined
  if (edit.kind !== 'incident') return seesRow(edit, disputed, reader) ? shown : undefined
  const seen = asSeenBy(edit, reader)
  const looksLikeSameAct =
    Boolean(seen?.before) === Boolean(edit.before) && seen?.after.isRemoved === edit.after?.isRemoved
  return seen && { ...shown, ...seen, act: looksLikeSameAct ? entry.act : actOf(seen) }
}

/** The entries of each change that the viewer may see. A setting from another channel gets that one's name. */
export async function seenChanges(changes: readonly (readonly AuditRow[])[], reader: Reader): Promise<AuditRow[][]> {
  const all = changes.flat()
  const disputedIds = compact(all.map(({ kind, incident }) => kind === 'news' && incident))
  const otherPlaces = all.flatMap(({ place, slo, number }) =>
    place !== reader.viewer.place && !slo && !number ? place : [],
  )
  const [disputed, names] = await Promise.all([
    disputedIds.length > 0 ? findIncidents(reader, { id: disputedIds, isRemoved: [true, false] }) : [],
    reader.store.use(logQueries).channelNames(reader.workspace, otherPlaces),
  ])
  const channelOf = ({ place }: AuditEntry): string | undefined =>
    place === reader.viewer.place ? undefined : (names.get(place) ?? 'another channel')
  const seen = changes.map((entries) =>
    entries.flatMap((entry) => asSeenAuditEntry({ ...entry, channel: channelOf(entry) }, disputed, reader) ?? []),
  )
  return seen.filter(({ length }) => length > 0)
}

const auditEntryJson = (entry: AuditEntry): z.infer<typeof auditEntryFields> => ({
  id: entry.sequence,
  at: new Date(entry.at).toISOString(),
  person: entry.person || null,
  ...(entry.approver && { approver: entry.approver }),
  act: entry.act,
  slo: entry.slo,
  incident: entry.number,
  reason: entry.reason,
})

/** Names the SLOs whose changes can't be read here, so that those don't pass for none. Empty if the log has all. */
function closedText({ places, incident, isNamed }: AuditQuery, { slos, viewer }: Reader): string {
  const isOfOneTeam = incident !== undefined || isNamed || slos.some(({ place }) => place === viewer.place)
  const closed = isOfOneTeam ? [] : slos.filter(({ place }) => !places.includes(place)).map(({ name }) => name)
  return closed.length > 0 ? `Who changed ${namesText(closed)} stays in ${OWN_CHANNEL}, so ask me there.` : ''
}

export const audit = subcommand({
  about: 'Who changed what, and why',
  assistant: { kind: 'read', usage: '[name=] [only=decisions]' },
  takesLong: true,
  hidden: 'askable',
  options: {
    name: optional(sloName, 'Which SLO'),
    incident: optional(incidentNumber, 'Such as 3 or December'),
    only: optional(
      oneOf('filter', ['decisions']),
      'Only freezes, overrides, policies, waivers and what gave budget back',
    ),
    before: optional(count('entry', 1, 1e9, EXAMPLE), 'For older entries'),
  },
  example: EXAMPLE,
  job: 'Decide',
  unnamed: (words): Call => sloCall('audit', nameAndIncident(takeWord(words, ['log'])[1])),
  answers: [auditAnswer],
  async run({ name, incident, only, before }, context, raw): Promise<Reply<z.infer<typeof auditAnswer>>> {
    const turn = await openReader(context)
    const query = { ...(await queryFor(name, incident, turn)), before, isOnlyDecisions: only !== undefined }
    const rows = await loadAuditEntries(query, turn)
    const changes = [...Map.groupBy(rows, ({ sequence }) => sequence).values()]
    const page = changes.slice(0, PAGE)
    const reader = withForgottenSlos(turn)
    const shown = await seenChanges(page, reader)
    const closed = closedText(query, turn)
    const hasOlder = changes.length > PAGE
    const olderButton =
      hasOlder && context.button('Older', sloCall('audit', { ...raw, before: `${page.at(-1)?.[0]?.sequence}` }))
    const emptyText = hasOlder
      ? "I can't show the latest changes here, but there are older ones."
      : closed || 'I have no change on record for that.'
    const lines = shown.map((entries) => spans(changeText(entries, reader)))
    return {
      blocks: [lines.length > 0 ? list(lines) : text(emptyText), ...buttons([olderButton])],
      parts: compact([
        caveat(lines.length > 0 && closed),
        note(hasOlder && lines.length > 0 && 'There are older changes.'),
      ]),
      answer: {
        type: 'audit',
        entries: shown.flatMap((entries) => entries.slice(0, MOST_LISTED)).map(auditEntryJson),
      },
    }
  },
})
