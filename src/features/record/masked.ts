// Masks the secrets in the free text that a change writes.

import { maskSecrets } from '../../lib/format/secrets.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Edit, RowKind, Rows } from '../../store/record.ts'

/** A title is an entry. A tracker's address is left out, because it has to work as a link. */
export const FREE_TEXT: { readonly [Kind in RowKind]?: readonly (keyof Rows[Kind])[] } = {
  incident: ['note', 'service', ...FIELD_NAMES],
  line: ['text', 'owner', 'ticket'],
  postmortem: ['text'],
  override: ['reason'],
  freeze: ['reason'],
  policy: ['text'],
}

/** It only touches the fields that the edit changes. */
export function withMaskedSecrets(edit: Edit): Edit {
  if (!edit.after) return edit
  const before: Record<string, unknown> = { ...edit.before }
  const after: Record<string, unknown> = { ...edit.after }
  for (const name of FREE_TEXT[edit.kind] ?? []) {
    const value = after[name]
    if (value && value !== before[name]) after[name] = maskSecrets(String(value))
  }
  return { ...edit, after: after as unknown } as Edit
}
