// The one check on every change: whether it gives budget back, which channel hears of that, and whether it waits for an approver.
//
// For example, excluding a logged outage gives its minutes back, so the policy's channel hears of it. text.ts words that.

import { viewerOf } from '../../../core/access/viewer.ts'
import { nobodyIn } from '../../../core/asker.ts'
import type { Context, Weight } from '../../../core/context.ts'
import type { AuditEntry, Edit, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { HOUR_MS } from '../../../values/time.ts'
import { isApprover, loadOversight } from '../../record/approvers.ts'
import { isNoCheaper } from '../../record/bad-news.ts'
import { keyOf } from '../../record/queries.ts'
import { openReader, type Reader, sloOf } from '../../record/reader.ts'
import { isOpen } from '../../record/size.ts'
import { endedEarliest, findGains, loosens, mayLower } from '../../slos/gains.ts'
import { requestText } from './text.ts'

const SETTINGS: readonly AuditEntry['kind'][] = ['slo', 'policy', 'sharing']

const mayGiveBack = (edit: Edit, now: Ms): boolean =>
  mayLower(edit, now) || SETTINGS.includes(edit.kind) || edit.kind === 'override'

const opensGate = ({ kind, after }: Edit, reader: Reader): boolean =>
  kind === 'override' && after !== null && after.until > reader.now && sloOf({ slo: after.id }, reader) !== undefined

/** Whether it only ends an outage, at a time within the last hour. */
function endsLately(before: Incident, after: Incident, now: Ms): boolean {
  const staysOnSlo = !after.isRemoved && after.isLogged && after.slo === before.slo
  return before.phases.some(isOpen) && staysOnSlo && isNoCheaper(endedEarliest(before, now), after, now)
}

/**
 * What is left of an edit once the part that never waits is done: ending an outage, and logging or dismissing an unconfirmed one.
 * A dismissed one may still take errors out of a measured budget.
 */
function withoutExemptPart(edit: Edit, now: Ms): Edit {
  if (edit.kind === 'news') return { ...edit, before: edit.after }
  if (edit.kind !== 'incident' || !edit.before || !edit.after) return edit
  const { before, after } = edit
  if (before.isLogged) return endsLately(before, after, now) ? { ...edit, before: after } : edit
  return { ...edit, before: after.counts === 'yes' ? after : { ...after, counts: 'yes', isRemoved: true } }
}

const rowKey = ({ kind, before, after }: Edit): string =>
  JSON.stringify([kind, keyOf(kind, (before ?? after) as object)])

/**
 * The edits as if their author had made them together with their other changes of the last hour, whose rows follow. So correcting or
 * undoing one's own change gives nothing back. Somebody else's change, or an approved one, is as far as a row goes back.
 */
async function withLastHour(entries: readonly AuditEntry[], { queries, workspace, now }: Reader): Promise<Edit[]> {
  const saved = await queries.savedSince(workspace, now - HOUR_MS, ['incident', ...SETTINGS])
  const isOnSameBudget = (outage: AuditEntry): boolean =>
    entries.some(({ kind, slo, place }) => (kind === 'policy' ? place === outage.place : slo === outage.slo))
  const joined = new Map(entries.map((entry) => [rowKey(entry as Edit), entry as Edit]))
  const settled = new Set<string>()
  for (const entry of saved.filter(({ before, after }) => before ?? after)) {
    const key = rowKey(entry as Edit)
    const isOwnAndUnapproved = entry.person === entries[0]?.person && entry.approver === null
    if (!isOwnAndUnapproved) settled.add(key)
    const later = joined.get(key) ?? (entry.kind === 'incident' && isOnSameBudget(entry) ? entry : undefined)
    if (later && !settled.has(key))
      joined.set(key, { kind: entry.kind, before: entry.before, after: later.after } as Edit)
  }
  return [...joined.values()]
}

/** Whether a change needs an approver: it loosens a rule, or gains budget both by itself and together with its author's changes of the last hour. */
async function mustWait(entries: readonly AuditEntry[], reader: Reader): Promise<boolean> {
  const remaining = (edits: readonly Edit[]): Edit[] => edits.map((edit) => withoutExemptPart(edit, reader.now))
  const edits = entries as readonly Edit[]
  const joined = await withLastHour(entries, reader)
  const editedRows = new Set(edits.map(rowKey))
  const isOfThisChange = (edit: Edit): boolean => Boolean(edit.before ?? edit.after) && editedRows.has(rowKey(edit))
  if (joined.some((edit) => isOfThisChange(edit) && loosens(edit, reader))) return true
  const isExempt = (await findGains(remaining(edits), reader)).length === 0
  return !isExempt && (await findGains(remaining(joined), reader)).length > 0
}

/** Decides which channel hears of a change that gives budget back, and whether it waits for an approver. Undefined for any other change. */
export async function weigh(entries: readonly AuditEntry[], context: Context): Promise<Weight | undefined> {
  const { workspace, now, person } = context.asker
  const edits = entries as readonly Edit[]
  if (!edits.some((edit) => mayGiveBack(edit, now.epochMilliseconds))) return undefined
  // The result mustn't depend on who asks, or on what only their thread knows.
  const asker = nobodyIn({ workspace, place: viewerOf(context.asker).place }, now)
  const reader = await openReader({ ...context, asker, thread: {}, channels: undefined })
  const gains = await findGains(edits, reader)
  const bearsOn = (seen: Reader): boolean =>
    gains.some(({ slo }) => seen.slos.includes(slo)) ||
    edits.some((edit) => loosens(edit, seen) || opensGate(edit, seen))
  if (!bearsOn(reader)) return undefined
  const oversight = await loadOversight(reader)
  const overseen = {
    ...reader,
    slos: reader.slos.filter(({ shared, place }) => shared > 0 || place === oversight.place),
  }
  if (!bearsOn(overseen)) return {}
  const mayWait = oversight.approvers.length > 0 && !isApprover(person, oversight)
  const waits = mayWait && (await mustWait(entries, overseen))
  return {
    heardIn: oversight.place,
    request: waits ? await requestText(entries, await openReader(context)) : undefined,
  }
}
