// Who has to agree to a change: an approver or an admin if it decides for the whole workspace, and a member if it's a guest's.

import { isOfCompany } from '../../core/access/viewer.ts'
import { isAdmin } from '../../core/people.ts'
import { mention, SOMEBODY } from '../../lib/format/mentions.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, PolicyRow, SloRow } from '../../store/schema.ts'
import { findName } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import { isNoCheaper } from './bad-news.ts'
import { changesWaiver } from './coverage.ts'
import { OF_OUTAGE } from './permissions.ts'
import type { Reader } from './reader.ts'
import { changesOnly } from './rows.ts'

interface Oversight {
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

/** Loads the workspace's approvers, and the channel that has set its policy. */
export async function loadOversight({ queries, workspace }: Reader): Promise<Oversight> {
  const [policy] = await queries.policies(workspace, [WORKSPACE])
  const isSet = policy && (policy.text ?? policy.minimum ?? policy.approvers ?? null) !== null
  if (!isSet) return { place: undefined, approvers: [] }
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

/** Throws a Refusal unless the asker is an approver or an admin. `what` follows "can", as in "approve that". */
export async function checkApprover(what: string, reader: Reader): Promise<void> {
  if (!(await mayApprove(reader))) throw new Refusal('not-yours', `Only an approver or an admin can ${what}.`)
}

/**
 * Throws a Refusal if an edit would set a freeze that is over already, as an Undo or a late Yes may. So it does if an override passes a
 * freeze for all teams for over an hour, and the asker is no approver.
 */
export async function checkFreezes(edits: readonly Edit[], reader: Reader): Promise<void> {
  const { queries, workspace, now } = reader
  for (const { kind, after } of edits) {
    if (kind === 'freeze' && (after?.until ?? Infinity) <= now)
      throw new Refusal('changed-since', "That freeze would be over already, so I've changed nothing.")
    if (kind !== 'override' || !after?.passes) continue
    const freezes = await queries.freezes(workspace, now)
    const forAllTeams = freezes.filter(({ slo }) => slo === null)
    if (forAllTeams.some(({ id }) => (after.passes?.[id] ?? 0) > now + HOUR_MS))
      await checkApprover('override a freeze for all teams for over an hour', reader)
  }
}

/** Whether an edit only adds an outage that counts, or makes one cost more. */
export function onlyEnlarges({ before, after }: Edit<'incident'>, now: Ms): boolean {
  if (!after) return false
  if (!before || before.isRemoved) return after.counts === 'yes'
  const isKept = !after.isRemoved && after.slo === before.slo && after.service === before.service
  // An outage that is no longer logged, or that gets another audience, may stop counting for somebody.
  const isAsWidelySeen = after.isLogged || (!before.isLogged && after.audience === before.audience)
  if (!isKept || !isAsWidelySeen) return false
  if (before.counts === 'yes') return isNoCheaper(before, after, now)
  // Planned and excluded time is left out of a measured budget, so all of it is a decision.
  return after.counts === before.counts && changesOnly(before, after, [...OF_OUTAGE, 'note', 'expiresAt'])
}

/** Whether an edit only raises an SLO's target, or adds a private SLO in a direct chat. */
function onlyTightens({ before: stored, after }: Edit<'slo'>, { slos, now, context }: Reader): boolean {
  if (!after || after.removed) return false
  // Pipelines may still ask for a forgotten, a shared or a renamed SLO, whose name a new one would take.
  if (stored?.removed) return false
  // In a channel, a new one could take the reports on another team's, of which a guest mustn't learn.
  if (!stored) {
    const hasFreeName = findName(after.name, slos) === undefined
    return context.asker.direct && hasFreeName && after.shared === 0
  }
  const before = withDueTarget(stored, now)
  const harmless: (keyof SloRow)[] = ['target', 'setBy', 'since', 'revision', 'history']
  const isRollingWindow = !Number.isNaN(Number.parseInt(before.window, 10))
  if (isRollingWindow && !before.schedule) harmless.push('zone')
  return Number(after.target) >= Number(before.target) && changesOnly(before, after, harmless)
}

function onlyRaisesMinimum({ before, after }: Edit<'policy'>): boolean {
  if (!before || !after || before.minimum === null || after.minimum === null) return false
  return after.minimum >= before.minimum && changesOnly(before, after, ['minimum', 'setBy', 'setIn'])
}

/** Whether an edit shares an incident's note or an entry beyond its channel. */
function sharesWords({ kind, before, after }: Edit): boolean {
  if (!before || !after) return false
  if (kind === 'incident') return before.notedIn !== WORKSPACE && after.notedIn === WORKSPACE
  return kind === 'line' && !!after.sharedWith && after.sharedWith !== before.sharedWith
}

/**
 * Whether a guest's edit waits for a member. That goes by its kind, and never by today's budget. Adding or enlarging a counted outage,
 * or raising a target or an existing minimum, doesn't wait, and nor do people's words.
 */
export function needsMember(edit: Edit, reader: Reader): boolean {
  if (sharesWords(edit)) return true
  switch (edit.kind) {
    case 'incident':
      return changesWaiver(edit) || !onlyEnlarges(edit, reader.now)
    case 'slo':
      return !onlyTightens(edit, reader)
    case 'policy':
      return !onlyRaisesMinimum(edit)
    case 'news':
    case 'hold':
      // Adding one can only hold up deploys, but changing or clearing one may let them go on.
      return edit.before !== null
    case 'line':
      return edit.after !== null && edit.after.place !== reader.viewer.place
    case 'review':
    case 'muted':
      return false
    case 'postmortem':
    case 'override':
    case 'freeze':
    case 'tracker':
    case 'sharing':
      return true
  }
}
