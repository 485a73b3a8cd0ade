// Tells the language model who has said an entry, and where people can read that.

import { mayRead } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import type { Reader } from '../../features/record/reader.ts'
import { mention, personOf } from '../../lib/format/mentions.ts'
import { listText } from '../../lib/format/text.ts'
import { sourcesOf } from '../../store/entry-sources.ts'
import type { Entry, Review } from '../../store/record.ts'
import { stamp } from './outage.ts'

/** A transcript's author is a name, which the model doesn't get. Whoever asked while messages were read didn't write the entry. */
function whoText(entry: Entry, { viewer }: Reader): string {
  const { author, reading, setBy, place, privateTo } = entry
  if (author) return personOf(author) ? `said by ${author}` : ''
  const speakers = new Set(sourcesOf(entry).flatMap(({ by }) => (personOf(by) ? by : [])))
  if (speakers.size > 1) return `from an exchange of ${listText([...speakers])}, so it's unclear whose it is`
  return !reading && setBy && mayRead(viewer, { place, privateTo }) ? `written down by ${mention(setBy)}` : ''
}

/** Such as " (said by @2, Thu 2027-05-06 14:04)". */
export function authorText(entry: Entry, reader: Reader): string {
  const at = sourcesOf(entry).at(-1)?.at ?? entry.addedAt
  return ` (${compact([whoText(entry, reader), stamp(at, reader.clock.zone)]).join(', ')})`
}

/** A row with the address of the last of these entries that has one, or else of the review's thread. Empty without any. */
export function linkRow(entries: readonly Entry[], review: Review | undefined, { viewer }: Reader): string {
  const isOpen = review && mayRead(viewer, { place: review.place, privateTo: review.isPrivate ? review.thread : null })
  const link = entries.findLast((entry) => entry.link)?.link ?? (isOpen && review.link)
  return link ? `  Its thread, to link in an answer that rests on it: ${link}` : ''
}
