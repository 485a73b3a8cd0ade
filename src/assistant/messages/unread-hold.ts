// Holds up deploys for a day if a thread couldn't be read, and lifts that once it has been.

import { hash } from 'node:crypto'
import { saveChange } from '../../features/record/change.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { othersHeld, placedHold } from '../../features/record/other-teams.ts'
import { added, deleted } from '../../features/record/rows.ts'
import { ownSlos, usualSlos } from '../../features/slos/choose.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import type { Hold } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'

/** How the ids of all holds for the asker's thread begin. */
const holdIdPrefix = ({ viewer }: Turn): string =>
  `thread-${hash('sha256', `${viewer.place} ${viewer.thread}`, 'base64url').slice(0, 10)}-`

async function loadOwnHolds(turn: Turn): Promise<Hold[]> {
  return (await turn.queries.holds(turn.workspace, 0)).filter(({ id }) => id.startsWith(holdIdPrefix(turn)))
}

type HoldPlace = Pick<Hold, 'place' | 'onlyIn' | 'slo' | 'toldIn' | 'audience'>

/** Where unread messages hold up deploys: in the whole channel if they concern it and it has SLOs of its own, and otherwise only in the thread. */
function holdsHere(isOfChannel: boolean, turn: Turn): HoldPlace[] {
  const { viewer, slos } = turn
  if (isOfChannel && !viewer.isPrivate && ownSlos(turn).length > 0)
    return [{ place: viewer.place, onlyIn: null, slo: null }]
  const teams = [...new Set(usualSlos(slos, viewer.place).map(({ place }) => place))]
  const onlyIn = viewer.thread
  return onlyIn === undefined ? [] : teams.map((place) => ({ place, onlyIn, slo: null }))
}

/** The holds on other teams' SLOs, for unread trouble that would count on those if it were reported here. */
function holdsElsewhere({ hasTrouble, troubled = [] }: Unread, turn: Turn): HoldPlace[] {
  const { viewer } = turn
  const unplaced = hasTrouble && troubled.length === 0 ? othersHeld(turn) : []
  const holds = [...troubled, ...unplaced].map((slo) => ({ ...placedHold(slo, turn), onlyIn: null }))
  return viewer.isPrivate ? [] : holds.filter(({ toldIn }) => toldIn !== null)
}

interface Unread {
  /** The time of its last message. */
  readonly until: Ms
  /** It tells of trouble, so it holds in the whole channel. */
  readonly hasTrouble: boolean
  /** So it does if the question is about deploying, or the gate would say yes after the chat has said that it depends. */
  readonly isOnDeploy?: boolean
  /** The SLOs that its trouble is about. */
  readonly troubled?: readonly SloRow[]
}

/** Holds up deploys for a day because of unread messages. The same ones only hold once, so a member's "it was nothing" lasts. */
export async function holdForUnread(unread: Unread, turn: Turn): Promise<void> {
  const { until, hasTrouble, isOnDeploy = false } = unread
  const { workspace, now, store, context } = turn
  const prefix = holdIdPrefix(turn)
  const key = `unread/${prefix}${until}`
  const places = [...holdsHere(hasTrouble || isOnDeploy, turn), ...holdsElsewhere(unread, turn)]
  if (places.length === 0 || (await store.claims.has(workspace, key))) return
  const earlier = await loadOwnHolds(turn)
  const isOpen = !context.asker.direct && !turn.viewer.isPrivate
  const link = (isOpen && (await ifAnswered(context.asker.link?.()))) || null
  const common = { workspace, reason: 'unread', link, since: now, until: now + DAY_MS } as const
  const holds = places.map((where, nth) => added('hold', { ...common, ...where, id: `${prefix}${now}-${nth}` }))
  const replaced = earlier.filter(
    ({ onlyIn, slo }) => onlyIn !== null || places.some((place) => place.onlyIn === null && place.slo === slo),
  )
  await saveChange({ edits: [...holds, ...replaced.map((hold) => deleted('hold', hold))], summary: '' }, turn)
  await store.claims.claim(workspace, key, now)
}

/** Deletes the holds for the asker's thread, now that it has been read. */
export async function liftUnread(turn: Turn): Promise<void> {
  const edits = (await loadOwnHolds(turn)).map((hold) => deleted('hold', hold))
  if (edits.length > 0) await saveChange({ edits, summary: '', purpose: 'reading' }, turn)
}
