// The words for talk that a watch hasn't read: where it is, and why.

import { listText } from '../../../format/text.ts'
import type { WatchRow } from '../../../store/schema.ts'

const MOST_NAMED = 3

/** Such as "#incidents and #inc-7". A deleted channel has no name. */
export function channelsText(watches: readonly Pick<WatchRow, 'name'>[]): string {
  if (watches.length === 0) return 'the watched channels'
  if (watches.length > MOST_NAMED) return `${watches.length} watched channels`
  return listText(watches.map(({ name }) => (name ? `#${name}` : 'a watched channel')))
}
