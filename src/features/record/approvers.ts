// Who decides for the whole workspace: its admins, its approvers, and the channel that has set its policy.

import { isOfCompany } from '../../core/access/checks.ts'
import { type Choice, sloCall } from '../../core/call.ts'
import { isAdmin } from '../../core/people.ts'
import { mention, SOMEBODY } from '../../lib/format/mentions.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Edit } from '../../store/record.ts'
import type { PolicyRow } from '../../store/schema.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Reader } from './reader.ts'

export interface Oversight {
  /** The channel that hears of decisions. Undefined if the workspace has no policy. */
  readonly place: string | undefined
  /** Their mentions. One who has deleted their data stays as "somebody", so that changes still wait for an admin. */
  readonly approvers: readonly string[]
}

export const approversOf = ({ approvers }: Pick<PolicyRow, 'approvers'>): string[] => approvers?.split(' ') ?? []

/** Such as "@Helen, @Raj or an admin". */
export const approversText = (approvers: readonly string[]): string =>
  listText([...approvers.filter((each) => each !== SOMEBODY), 'an admin'], 'or')

/** Whoever names approvers expects nothing to pass without them, so this stands wherever they're named. */
export const NEVER_WAITS =
  'Any member can still override the gate or dismiss an unconfirmed outage at once, since no approver may be awake.'

export async function loadOversight({ queries, workspace }: Reader): Promise<Oversight> {
  const [policy] = await queries.policies(workspace, [WORKSPACE])
  if (!policy || (policy.text ?? policy.minimum ?? policy.approvers ?? null) === null)
    return { place: undefined, approvers: [] }
  return { place: policy.setIn ?? undefined, approvers: approversOf(policy) }
}

export const isApprover = (person: string, { approvers }: Oversight): boolean =>
  person !== '' && approvers.includes(mention(person))

/** Whether the asker is an approver or an admin. */
export async function mayApprove(reader: Reader): Promise<boolean> {
  const { asker } = reader.context
  if (!(await isOfCompany(asker))) return false
  return isApprover(asker.person, await loadOversight(reader)) || isAdmin(asker)
}

export const FOR_ALL_TEAMS = 'set or end a freeze for all teams'

/** @param what follows "can" */
export async function checkApprover(what: string, reader: Reader): Promise<void> {
  if (!(await mayApprove(reader))) throw new Refusal('not-yours', `Only an approver or an admin can ${what}.`)
}

/** Throws a Refusal if a freeze that an Undo or a late Yes would bring is over, or if the asker may not pass one for that long. */
export async function checkFreezes(edits: readonly Edit[], reader: Reader): Promise<void> {
  const { queries, workspace, now } = reader
  for (const { kind, after } of edits) {
    if (kind === 'freeze' && (after?.until ?? Infinity) <= now)
      throw new Refusal('changed-since', "That freeze would be over already, so I've changed nothing.")
    if (kind !== 'override' || !after?.passes) continue
    const freezes = await queries.freezes(workspace, now)
    if (freezes.some(({ id, slo }) => slo === null && (after.passes?.[id] ?? 0) > now + HOUR_MS))
      await checkApprover('override a freeze for all teams for over an hour', reader)
  }
}

export const approvalChoices = (change: string): Choice[] => [
  { label: 'Approve', call: sloCall('approve', { change }) },
  { label: 'Decline', call: sloCall('approve', { change, answer: 'no' }) },
]
