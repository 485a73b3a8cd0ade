// What all parts of watching share: the team that they work for, and the kinds of its watches.

import type { Context } from '../../core/context.ts'
import type { Poster } from '../../core/platform/adapter.ts'
import type { ChannelSource } from '../../core/platform/watching.ts'
import { type Span, text } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import type { storedPastReadings } from '../../store/past-readings.ts'
import type { CursorRow, InPlace, Ms, SloRow, WatchRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { ACTIVE_STATES, type gapQueries, type WatchGap, type watchQueries } from '../../store/watches.ts'
import type { Said } from '../talk/reading/items.ts'

/** The queries that watching needs. Whatever a gap has missed holds up the team's deploys for a day. */
export interface WatchStore extends Pick<Store, 'leases' | 'claims'> {
  readonly watches: ReturnType<typeof watchQueries> & {
    put(row: WatchRow): Promise<unknown>
    /** Resolves to the watch's unread threads, or to undefined if its state had changed already. Without `next`, its row is removed. */
    end(
      watch: WatchRow,
      next: WatchRow['state'] | undefined,
      gapOf?: (unread: readonly CursorRow[]) => WatchGap,
    ): Promise<CursorRow[] | undefined>
  }
  readonly watchGaps: ReturnType<typeof gapQueries> & { add(gap: WatchGap, watch: WatchRow): Promise<void> }
  readonly pastReadings: ReturnType<typeof storedPastReadings>
}

/** What watching works with in a team's channel. */
export interface Team extends InPlace {
  readonly context: Pick<Context, 'asker' | 'thread' | 'typed' | 'button'> & {
    readonly zones: Pick<Context['zones'], 'get'>
    readonly model?: Pick<Model, 'name' | 'mayWrite' | 'contextTokens' | 'failure'> | undefined
  }
  readonly store: WatchStore
  readonly watcher: { readonly poster: Poster; readonly pastDays: number; refresh(): Promise<void> }
  readonly channels: ChannelSource
  readonly now: Ms
  /** The SLOs that the team's channel may see. */
  slos(): Promise<readonly SloRow[]>
}

export const READ_AFTER_MS = 15 * 60_000
export const QUIET_DAYS = 14
export const MOST_CHANNELS = 100

export const keyOf = ({ workspace, place }: InPlace): string => `${workspace} ${place}`

export const ownSlos = async ({ slos, place }: Team): Promise<SloRow[]> =>
  (await slos()).filter((slo) => slo.place === place)

export const isPattern = ({ source }: Pick<WatchRow, 'source'>): boolean => source.endsWith('*')
export const isReading = (row: WatchRow): boolean => row.state === 'on' && !isPattern(row)
export const isActive = ({ state }: WatchRow): boolean => ACTIVE_STATES.includes(state)
export const fitsPattern = (name: string, pattern: string): boolean =>
  name.toLowerCase().startsWith(pattern.slice(0, -1))

/** A team's row from now on, without a name or anybody who has ordered it. */
export function bareWatch(source: string, state: WatchRow['state'], { workspace, place, now }: Team): WatchRow {
  return { workspace, place, source, state, name: '', pattern: null, setBy: '', zone: 'UTC', since: now, sweptAt: now }
}

export function sourceText(row: WatchRow): string {
  if (row.source === row.place) return 'this channel'
  if (isPattern(row)) return row.source
  return row.name ? `#${row.name}` : 'a deleted channel'
}

export const tell = (poster: Poster, { workspace, place }: InPlace, key: string, ...words: (string | Span)[]) =>
  poster.post(workspace, place, { blocks: [text(...words)], answer: { type: 'watch-notice' } }, key)

/** A watched message, with where it stands. */
export type Heard = Said & Required<Pick<Said, 'in'>>

/** The team of a member who gives an order in its channel. */
export type OrderingTeam = Team & { readonly context: Context }
