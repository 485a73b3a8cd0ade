// Holds up deploys for a day if a thread couldn't be read, and lifts that once it has been.

import { hash } from 'node:crypto'
import { OPEN } from '../../core/access/rules.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/receipt.ts'
import { added, deleted } from '../../record/rows.ts'
import { ifAnswered } from '../../runtime/timeout.ts'
import { usualSlos } from '../../slos/choose.ts'
import type { Hold } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'

const prefixOf = ({ viewer }: Turn): string =>
  `thread-${hash('sha256', `${viewer.place} ${viewer.thread}`, 'base64url').slice(0, 10)}-`

async function loadOwnHolds(turn: Turn): Promise<Hold[]> {
  return (await turn.queries.holds(turn.workspace, 0)).filter(({ id }) => id.startsWith(prefixOf(turn)))
}

type Reach = Pick<Hold, 'place' | 'onlyIn' | 'slo'>

/** A channel without SLOs of its own holds those of other teams, but only in the thread. */
function holdsHere(isOfChannel: boolean, turn: Turn): Reach[] {
  const { viewer, slos } = turn
  const teams = [...new Set(usualSlos(slos, viewer.place).map(({ place }) => place))]
  if (isOfChannel && !viewer.isPrivate && teams.includes(viewer.place))
    return [{ place: viewer.place, onlyIn: null, slo: null }]
  const onlyIn = viewer.thread
  return onlyIn === undefined ? [] : teams.map((place) => ({ place, onlyIn, slo: null }))
}

/** Trouble with another team's open SLO holds that team too, if a report from here would. */
async function holdsElsewhere(troubled: readonly SloRow[], { viewer, context }: Turn): Promise<Reach[]> {
  const others = troubled.filter(({ place, shared }) => place !== viewer.place && shared === OPEN)
  if (others.length === 0 || viewer.isPrivate) return []
  const channel = await context.asker.channelReader?.describe()
  return channel?.isPrivate === false ? others.map(({ id, place }) => ({ place, onlyIn: null, slo: id })) : []
}

export interface Unread {
  /** The time of its last message. */
  readonly until: Ms
  /** It tells of trouble, so it holds in the whole channel. */
  readonly hasTrouble: boolean
  /** The SLOs that its trouble is about. */
  readonly troubled?: readonly SloRow[]
}

/** The same talk only holds once, so it stays answered if a member says that it was nothing. */
export async function holdForUnread({ until, hasTrouble, troubled = [] }: Unread, turn: Turn): Promise<void> {
  const { workspace, now, store, context } = turn
  const prefix = prefixOf(turn)
  const key = `unread/${prefix}${until}`
  const places = [...holdsHere(hasTrouble, turn), ...(await holdsElsewhere(troubled, turn))]
  if (places.length === 0 || (await store.claims.has(workspace, key))) return
  const earlier = await loadOwnHolds(turn)
  const isOpen = !context.asker.direct && !turn.viewer.isPrivate
  const link = (isOpen && (await ifAnswered(context.asker.link?.()))) || null
  const common = { workspace, reason: 'unread', link, since: now, until: now + DAY_MS } as const
  const holds = places.map((where, nth) => added('hold', { ...common, ...where, id: `${prefix}${now}-${nth}` }))
  const replaced = earlier.filter(
    ({ onlyIn, slo }) => onlyIn !== null || places.some((it) => it.onlyIn === null && it.slo === slo),
  )
  await saveChange({ edits: [...holds, ...replaced.map((hold) => deleted('hold', hold))], summary: '' }, turn)
  await store.claims.claim(workspace, key, now)
}

export async function liftUnread(turn: Turn): Promise<void> {
  const edits = (await loadOwnHolds(turn)).map((hold) => deleted('hold', hold))
  if (edits.length > 0) await saveChange({ edits, summary: '', purpose: 'reading' }, turn)
}
