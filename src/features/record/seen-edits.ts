// Cuts an edit or an entry of the log down to what a viewer may see of it, for confirmations, notices and the audit log. It's all pure.

import { mayRead, reachBeyond } from '../../core/access/rules.ts'
import type { AuditEntry, Edit, Incident } from '../../store/record.ts'
import { hereOf, type Reader, seesIncident, withReadableWords } from './reader.ts'

/** Without the words that its reader couldn't have asked for. */
export function withReadableEdit(edit: Edit, reader: Reader): Edit {
  if (edit.kind !== 'incident') return edit
  const { before, after } = edit
  return {
    ...edit,
    before: before && withReadableWords(before, reader),
    after: after && withReadableWords(after, reader),
  }
}

export type IncidentEdit = Edit<'incident'> & { readonly after: Incident }

/** An incident that comes into sight is new there, and one that leaves it is removed. Undefined if they see neither version. */
export function asSeenBy(edit: Edit<'incident'>, reader: Reader): IncidentEdit | undefined {
  const seen = (version: Incident | null): Incident | null =>
    version && seesIncident(version, reader) ? withReadableWords(version, reader) : null
  const before = seen(edit.before)
  const after = seen(edit.after) ?? (before && { ...before, isRemoved: true })
  return after ? { kind: 'incident', before, after } : undefined
}

/**
 * Its reason stays where the change was made. Its author is also known wherever its row's channel is read, since that was told. But
 * only members learn who has made it in a closed place.
 */
export function withReadableAuthor<E extends Pick<AuditEntry, 'place' | 'madeIn' | 'person' | 'reason'>>(
  entry: E,
  { viewer }: Reader,
): E {
  if (entry.madeIn === hereOf(viewer) || mayRead(viewer, { place: entry.madeIn })) return entry
  const isNamed =
    mayRead(viewer, { place: entry.place }) &&
    (viewer.open.has(entry.madeIn) || (viewer.readsWorkspace && reachBeyond(viewer)))
  return { ...entry, reason: '', person: isNamed ? entry.person : '' }
}
