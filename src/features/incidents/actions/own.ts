// Loads a person's own actions, from the workspace's record and from the closed places that they're in.

import { seesWorkspace } from '../../../core/access/checks.ts'
import { mayRead } from '../../../core/access/rules.ts'
import type { Asker } from '../../../core/asker.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import { placeStates } from '../../../store/place-states.ts'
import type { Entry } from '../../../store/record.ts'
import type { Reader } from '../../record/reader.ts'
import { loadIncidentsOf } from '../entries/names.ts'
import { type Actions, ownedBy } from './load.ts'
import { homeOf } from './reminders.ts'

export interface OwnActions extends Actions {
  /** The platform hasn't said whether they're in a place that has one. A list mustn't show that, since it hints at the action. */
  readonly isUnchecked: boolean
}

/** `failed` may pass. With `unknown`, the platform has no way to tell, as for direct messages. */
type Access = 'yes' | 'no' | 'unknown' | 'failed'

async function accessTo(home: string, { isIn, canOpen = isIn }: Asker): Promise<Access> {
  const answer = await ifAnswered(
    canOpen?.(home).then((isOpen) => ({ isOpen })) ?? Promise.resolve({ isOpen: undefined }),
  )
  if (!answer) return 'failed'
  if (answer.isOpen === undefined) return 'unknown'
  return answer.isOpen ? 'yes' : 'no'
}

/** Whether the platform can't say who's in a channel at all, whatever actions there are. */
export async function cannotCheckChannels({ viewer, context: { asker } }: Reader): Promise<boolean> {
  if (!asker.isIn || asker.direct) return false
  return ['failed', 'unknown'].includes(await accessTo(viewer.place, asker))
}

async function loadAccess(homes: readonly string[], asker: Asker): Promise<ReadonlyMap<string, Access>> {
  const joined = homes.length > 1 ? await ifAnswered(asker.ownChannels?.()) : undefined
  const answers = homes.map(async (home) => [home, joined?.has(home) ? 'yes' : await accessTo(home, asker)] as const)
  return new Map(await Promise.all(answers))
}

/** Only a private reply may show them. If the platform can't tell who's in a place, only whoever wrote an action sees it. */
export async function loadOwnActions(
  reader: Reader,
  filter: { readonly id: string } | { readonly isDone: false },
): Promise<OwnActions> {
  const { workspace, queries, viewer, store } = reader
  const { asker } = reader.context
  const them = mention(asker.person)
  const owned = await ownedBy(them, await queries.actionsMaybeOf(them, { workspace, ...filter }), reader)
  const elsewhere = seesWorkspace(asker) ? owned.filter((action) => !mayRead(viewer, action)) : []
  const access = await loadAccess([...new Set(elsewhere.map(homeOf))], asker)
  const accessOf = (action: Entry): Access | undefined => access.get(homeOf(action))
  const mayShow = (action: Entry): boolean =>
    accessOf(action) === 'yes' || (accessOf(action) === 'unknown' && action.setBy === asker.person)
  const actions = owned.filter((action) => mayRead(viewer, action) || mayShow(action))
  // Somebody else's direct messages have no state, and are none of the asker's business.
  const unsure = elsewhere.filter((action) => accessOf(action) === 'unknown' && !mayShow(action))
  const isUnchecked =
    elsewhere.some((action) => accessOf(action) === 'failed') ||
    (await store.use(placeStates).hasAny(workspace, [...new Set(unsure.map(({ place }) => place))]))
  return { actions, incidents: await loadIncidentsOf(actions, reader), isUnchecked }
}
