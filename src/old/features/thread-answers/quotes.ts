// Words what an answer from the thread rests on: the times and the share as a question, and who said so.

import { saidAt } from '../../../assistant/talk/reading/message-items.ts'
import { percentText } from '../../../assistant/talk/reading/phases.ts'
import { compact, link, spans, type Text } from '../../../core/reply.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { oneLine, shortened } from '../../../format/text.ts'
import { timeBeside } from '../../../incidents/instants.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { clockText } from '../../../values/time-text.ts'
import type { HeardTime } from '../../declarations/domain/heard.ts'
import { basisText } from '../review/facts/facts-text.ts'
import { toldOutageOf } from '../review/facts/told-outage.ts'
import type { Item } from '../review/imports/message-quotes.ts'
import { placeSpells } from '../review/record/facts.ts'
import type { Review } from '../review/record/review.ts'
import { isSameMinute } from '../review/timeline/events.ts'
import type { Copy } from './copy.ts'

const LONGEST_QUOTE = 160

export const quotedWords = ({ text }: Item, most = LONGEST_QUOTE): string => shortened(oneLine(maskSecrets(text)), most)

/** Such as: Ana, 14:11: “graphs say since 14:05”. */
function quote(item: Item, { clock }: Review): Text {
  const time = clockText(saidAt(item), clock.zone)
  return spans(item.author && `${item.author}, `, item.link ? link(time, item.link) : time, `: “${quotedWords(item)}”`)
}

export const quoteLines = (items: readonly Item[], review: Review): Text =>
  [...new Set(items)].sort((a, b) => a.at - b.at).flatMap((item) => spans('\n', ...quote(item, review)))

/** The message behind a time. A language model's time may be none of the picker's, and is then most likely a message's own. */
function sourceOf(at: Ms | undefined, picked: readonly HeardTime[], items: readonly Item[]) {
  if (at === undefined) return undefined
  const written = items.find((item) => isSameMinute(saidAt(item), at))
  return picked.find((each) => isSameMinute(each.at, at)) ?? (written && { source: written, isTyped: false })
}

function sourcesOf({ review, heard, items, filled }: Copy) {
  const { facts } = toldOutageOf(review)
  const spells = placeSpells(facts)
  const [from, to] = [spells[0].from, spells.at(-1)?.to]
  const percent = facts.share && (facts.share.percent ?? 100)
  const share = heard.shares.find((each) => Math.abs(each.percent - (percent ?? 0)) < 0.5)
  return {
    from,
    to,
    percent,
    start: filled.includes('start') ? sourceOf(from, heard.starts, items) : undefined,
    end: filled.includes('end') ? sourceOf(to, heard.ends, items) : undefined,
    share: filled.includes('share') ? share : undefined,
  }
}

/** The rest of the copy's share, if that may be what failed. */
export const reverseShare = ({ heard, filled }: Copy): number | undefined =>
  heard.mayBeReversed && filled.includes('share') ? heard.shares[1]?.percent : undefined

/** The messages that the copy's times and share come from. */
export function sourceItems(copy: Copy): Item[] {
  const { start, end, share } = sourcesOf(copy)
  return compact([start?.source, end?.source, share?.source])
}

/** A time with its day, unless that's today. */
export const timeText = (at: Ms, { clock }: Review): string => timeBeside(at, clock.now.epochMilliseconds, clock.zone)

/** "14:05", or "23:38 on 2 Nov" if that isn't the day of `beside`. */
function whenText(at: Ms, beside: Ms, { clock: { zone } }: Review): string {
  const day = dateText(at, zone)
  return `${clockText(at, zone)}${day === dateText(beside, zone) ? '' : ` on ${day}`}`
}

/** A message's own time is only near the time of what it reports. */
const about = (time: { readonly isTyped: boolean } | undefined): string => (time?.isTyped === false ? 'about ' : '')

/** When an outage without an end began, as a question if that's a guess. Empty if there's no start either. */
export function beginningText(copy: Copy): string {
  const { review } = copy
  const { from, start } = sourcesOf(copy)
  if (!from) return ''
  const time = `${about(start)}${whenText(from, review.clock.now.epochMilliseconds, review)}`
  return copy.filled.includes('start') ? `Did it start at ${time}?` : `It began at ${time}.`
}

/** The reading of the thread, such as "Was it down from 14:05 to 14:41, for 30% of requests?" Empty without an outage. */
export function readingText(copy: Copy): string {
  const { review } = copy
  const { from, to, percent, start, end } = sourcesOf(copy)
  const [incident] = review.incidents
  if (!incident) return ''
  // A share that nobody has told gets a sentence of its own.
  if (incident.phases || from === undefined)
    return `Was it down on ${basisText(incident, review.clock).replaceAll(' at up to 100%', '')}?`
  const began = `${about(start)}${whenText(from, review.clock.now.epochMilliseconds, review)}`
  const [all, part] = [
    percent === 100 ? ' for everybody' : '',
    percent && percent < 100 ? `, for ${percentText(percent)} of requests` : '',
  ]
  if (to === undefined) return `Has it been down${all} since ${began}${part}?`
  return `Was it down${all} from ${began} to ${about(end)}${whenText(to, from, review)}${part}?`
}

/** What else to know about the share, for an answer that depends on it. */
export function shareDoubtText(copy: Copy): string {
  const reverse = reverseShare(copy)
  if (reverse) return `I may have that share the wrong way round, so it could be ${percentText(reverse)}.`
  return sourcesOf(copy).percent === undefined ? "I can't find how many it hit, so that's if it hit everybody." : ''
}
