// /slo audit: who did what to this channel's outages, actions, SLOs and policy, when and why.

import { z } from 'zod'
import { isFromHere } from '../core/access/rules.ts'
import { sloCall } from '../core/call.ts'
import { optional } from '../core/option.ts'
import { Refusal } from '../core/refusal.ts'
import { buttons, list, type Reply, spans, text } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import { findIncident } from '../incidents/find.ts'
import { openReader, type Reader } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import { MOST_LISTED } from '../slos/budget-json.ts'
import { sloMeant } from '../slos/meant.ts'
import { exclusiveEnd } from '../slos/objective.ts'
import { incidentNumber, sloName } from '../slos/options.ts'
import type { Edit, Entry } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'
import { readPeriod } from '../values/asked-period.ts'
import { count } from '../values/literals.ts'
import { scan } from '../values/scan/scan.ts'
import { findName, isCalled } from '../values/slo-names.ts'
import { type AuditEntry, actionEntries } from './audit-actions.ts'
import { changeText } from './audit-text.ts'
import { type AuditQuery, logQueries } from './log-queries.ts'

const entryFields = z.strictObject({
  /** The same for all entries of one change. */
  id: z.number(),
  at: z.string(),
  person: z.string().nullable(),
  act: z.string(),
  slo: z.string().nullable(),
  incident: z.number().nullable(),
  reason: z.string(),
})
export const auditAnswer = z.strictObject({ type: z.literal('audit'), entries: z.array(entryFields) })

const EXAMPLE = '/slo audit'
const PAGE = 12
const OWN_CHANNEL = "the SLO's own channel"

/** A forgotten SLO is found too, since who removed it may be just the question. */
function sloNamed(name: string, reader: Reader): SloRow {
  const forgotten = reader.storedSlos.find((slo) => slo.place === reader.viewer.place && isCalled(slo, name))
  return findName(name, reader.slos) ?? forgotten ?? sloMeant(name, reader)
}

/** Throws a Refusal outside the channel whose log it is. */
async function queryFor(name: string | undefined, which: string | undefined, turn: Turn): Promise<AuditQuery> {
  const { workspace, viewer, context, clock } = turn
  const slo = name === undefined ? undefined : sloNamed(name, turn)
  const { place } = slo ?? viewer
  if (!isFromHere(viewer, { place })) {
    const refusal = new Refusal('not-here', `Who decided what stays in ${OWN_CHANNEL}, so ask me there.`, EXAMPLE)
    throw refusal.sendingTo(place, OWN_CHANNEL)
  }
  const columns = { workspace, place: viewer.place, ...(slo && { slo: slo.id }) }
  if (which === undefined) return { columns }
  // A number works even if its incident has been removed.
  if (/^#?\d{1,9}$/.test(which)) return { columns: { ...columns, number: Number(which.replace('#', '')) } }
  // A day names its incident, but "December" is the time in which the changes were made.
  if (scan(which)[0]?.kind === 'period') {
    const period = await readPeriod(which, context, clock.zone)
    return { columns, during: { from: period.from, to: exclusiveEnd(period) } }
  }
  const incident = await findIncident({ incident: which, name }, sloCall('audit', { name }), turn)
  return { columns: { ...columns, place: viewer.place, number: incident.place === viewer.place ? incident.number : 0 } }
}

/** At least a page of changes and one more, the latest first. */
async function loadEntries(query: AuditQuery, turn: Turn): Promise<AuditEntry[]> {
  const all = await Promise.all([turn.store.use(logQueries).latest(query, PAGE + 1), actionEntries(query, turn)])
  return all.flat().sort((a, b) => b.sequence - a.sequence || a.nth - b.nth)
}

/** The log shows no more of something unconfirmed than the viewer could see of it. */
function isSeen(entry: Entry, { viewer }: Reader): boolean {
  const { kind, before, after } = entry as Edit
  if (kind === 'hold') return [null, viewer.thread].includes((after ?? before)?.onlyIn ?? null)
  if (kind !== 'incident' && kind !== 'suggestion') return true
  const row = after ?? before
  if (!row || row.audience === 'public' || ('isLogged' in row && row.isLogged)) return true
  return row.toldIn === viewer.place && (row.audience === 'place' || row.thread === viewer.thread)
}

const entryJson = ({ sequence, at, person, act, slo, number, reason }: Entry): z.infer<typeof entryFields> => ({
  id: sequence,
  at: new Date(at).toISOString(),
  person: person || null,
  act,
  slo,
  incident: number,
  reason,
})

/** A channel without SLOs has an empty log whatever the teams have changed, and that mustn't pass for no changes. */
function emptyText({ slos, viewer }: Reader): string {
  const hasOnlyOthers = slos.length > 0 && slos.every(({ place }) => place !== viewer.place)
  if (!hasOnlyOthers) return 'I have no change on record for that.'
  return "This channel has no SLO of its own. Who decided what stays in each SLO's own channel, so ask me there."
}

export const audit = subcommand({
  about: 'Who changed what, and why',
  assistant: { kind: 'show' },
  takesLong: true,
  hidden: 'askable',
  options: {
    name: optional(sloName, 'Which SLO'),
    incident: optional(incidentNumber, 'Such as 3 or December'),
    before: optional(count('entry', 1, 1e9, EXAMPLE), 'For older entries'),
  },
  example: EXAMPLE,
  async run({ name, incident, before }, context, raw): Promise<Reply<z.infer<typeof auditAnswer>>> {
    const turn = await openReader(context)
    const query = { ...(await queryFor(name, incident, turn)), before }
    const found = await loadEntries(query, turn)
    const changes = [...Map.groupBy(found, ({ sequence }) => sequence)]
    const page = changes.slice(0, PAGE)
    const shown = page.map(([, all]) => all.filter((entry) => isSeen(entry, turn))).filter(({ length }) => length > 0)
    const hasOlder = changes.length > PAGE
    const older = hasOlder && context.button('Older', sloCall('audit', { ...raw, before: `${page.at(-1)?.[0]}` }))
    const empty = hasOlder ? "I can't show the latest changes here, but there are older ones." : emptyText(turn)
    const lines = shown.map((entries) => spans(changeText(entries, turn)))
    return {
      blocks: [lines.length > 0 ? list(lines) : text(empty), ...buttons([older])],
      answer: { type: 'audit', entries: shown.flatMap((entries) => entries.slice(0, MOST_LISTED)).map(entryJson) },
    }
  },
})
