// Takes a former owner's name out of an action's words. "Jon to add a timeout" would go on naming Jon after a handover.

import { ownersOf } from '../../../lib/format/owners.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { resolveOwners } from '../../record/named-owners.ts'
import type { Reader } from '../../record/reader.ts'

const LEAD = /^(.{1,80}?) (?:to|will) /

/** The edit as it is, unless it gives an action to others than its first words name. */
export async function withoutFormerOwner(edit: Edit, reader: Reader): Promise<Edit> {
  if (edit.kind !== 'line' || !edit.before?.owner || !edit.after) return edit
  const { before, after } = edit
  const [lead, typed = ''] = LEAD.exec(after.text) ?? []
  if (!lead || before.text !== after.text || before.owner === after.owner) return edit
  const peopleOf = async (entry: Entry): Promise<readonly string[]> =>
    ownersOf({ owner: await resolveOwners(entry, reader) })
  const [named, old, current] = await Promise.all([
    peopleOf({ ...after, owner: typed }),
    peopleOf(before),
    peopleOf(after),
  ])
  const hasLeft = named.every((each) => old.includes(each)) && named.some((each) => !current.includes(each))
  return hasLeft ? { ...edit, after: { ...after, text: after.text.slice(lead.length) } } : edit
}
