// Parses special kinds of outages: downtime for an SLA, planned maintenance, and failed requests without a total.

import { optional } from '../../core/option.ts'
import type { Ratio } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { replaceRange, type Spot, type ValueKind, type ValueSource } from '../../values/kind.ts'
import { wordsAround } from '../../values/labelled-values.ts'
import { listIn } from '../../values/outage/list.ts'
import { outageQuantitiesIn } from '../../values/outage/quantities.ts'
import { TROUBLE } from '../../values/outage/roles.ts'
import { withoutValues } from '../../values/outage/vocabulary.ts'
import { type Outages, outages, type ParsedOutage } from '../../values/outages.ts'
import { quantitiesIn } from '../../values/quantity.ts'
import type { Quantity } from '../../values/types.ts'
import { strayWord } from '../../values/unused.ts'

/** A day by date or by name. Without one a range is worth its length only: "February, 9:37-13:54" is on some day of it. */
const DATE =
  /\d{4}-?\d{2}-?\d{2}|today|yesterday|(?<!\p{L})(?:mon|tue|wed|thu|fri|sat|sun|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)/iu

/** Reads outages that have a length, and refuses a count of requests. */
function timedOutagesKind(expects: string, example: string): ValueKind<readonly ParsedOutage[]> {
  return {
    ...outages,
    expects,
    example,
    read(text, context) {
      const parsed = outages.read(text, context)
      if (parsed.basis === 'time') return parsed.list
      throw new Refusal('bad-outages', `${quoted(text)} isn't a length of time. I need ${expects}.`, example)
    },
  }
}

const isTime = ({ kind }: Quantity): boolean => kind === 'duration' || kind === 'clock'

/** These only join lengths, or belong to the bill or the window that follows. */
const NEUTRAL_WORDS = 'for on in at we had another bill over window'

/** Whether a length in an SLA's text is downtime: it's bare, or its words say so ("down 50m"). "Max 10h" and "30m grace" aren't. */
function isDowntime(passage: ValueSource, length: Quantity): boolean {
  const { before, after } = wordsAround(passage, length)
  const firstWord = (text: string): string | undefined => strayWord(withoutValues(text), [], NEUTRAL_WORDS)
  if (firstWord(before) !== undefined) return TROUBLE.test(before)
  const next = firstWord(after)
  return next === undefined || TROUBLE.test(next)
}

export const downtimes: ValueKind<readonly ParsedOutage[]> = {
  ...timedOutagesKind('how long it was down, such as 50m or 9:37-13:54', '/calc sla-credit 99.9:10 99:25 down 50m'),
  name: 'downtime',
  likely: ['50m', '4h', '8h', '2d'],
  spot(passage): readonly Spot[] {
    // A sentence may tell its outages in any words, so its reader has to ask.
    const takesAll = passage.origin === 'sentence'
    const quantities = passage.quantities
      .filter(isTime)
      .filter((each) => takesAll || each.kind === 'clock' || isDowntime(passage, each))
    const hasOnlyLengths = quantities.every(({ kind }) => kind === 'duration')
    if (quantities.length === 0 || (takesAll && hasOnlyLengths)) return quantities
    return outages.spot?.({ ...passage, quantities }) ?? []
  },
  // A clock range without a day may be on any day of the month, so it's kept as its length: "9:00-10:00" becomes "3600s".
  async pin(text, context) {
    const clock = await clockOf(context)
    const undated = outageQuantitiesIn(text).filter((each) => each.kind === 'clock' && !DATE.test(each.text))
    const asLengths = undated.reduceRight((out, range) => {
      const [only] = listIn(range.text, clock)
      return only && !only.length ? replaceRange(out, range, `${only.outage.seconds}s`) : out
    }, text)
    return outages.pin?.(asLengths, context) ?? asLengths
  },
}

const BEFORE =
  /(?<!\p{L})(?:exclud(?:ing|ed?)|without|not counting|except(?: for)?|(?:planned|scheduled|announced)(?: maintenance| downtime| work)?|maintenance)(?:\s+(?:of|for|was|the|took|lasted))*\W*$/iu
const AFTER =
  /^\s*(?:of )?(?:(?:planned|scheduled|announced)(?!\p{L})|maintenance(?!\p{L})|excluded(?!\p{L})|not counted|that do(?:es)?(?:n['’]t| not) count)/iu
/** Maintenance alone may count like any other outage. */
const LEFT_OUT =
  /(?<!\p{L})(?:planned|scheduled|announced|exclud\p{L}*|without|not count\p{L}*|n['’]t count|not count)/iu

/** Whether the words around a length or a clock range call it planned work: "excluding 4h", "2h of maintenance". */
const isPlanned = (passage: ValueSource, quantity: Quantity): boolean => {
  const { before, after } = wordsAround(passage, quantity)
  return isTime(quantity) && (BEFORE.test(before) || AFTER.test(after))
}

const plannedWork: ValueKind<readonly ParsedOutage[]> = {
  ...timedOutagesKind(
    'planned work that does not count, such as 45m or 02:00-04:00',
    '/budget 99.9 30d 25m excluding 4h',
  ),
  name: 'planned work',
  early: true,
  words: 'planned|scheduled|announced|maintenance|excluding|excluded|exclude|without|counted|counting|except',
  likely: ['30m', '1h', '2h'],
  spot: (passage): Spot[] =>
    LEFT_OUT.test(passage.whole) ? passage.quantities.filter((each) => isPlanned(passage, each)) : [],
}

export const excludedOption = optional(
  plannedWork,
  "Planned work besides the outages (2h), or its times, in which they don't count (02:00-04:00)",
)

/** `refusal` asks for the total, for where it isn't said. */
export type FailedRequests = { readonly basis: 'failed'; readonly bad: Ratio; readonly refusal: Refusal }

export const outagesOrFailed: ValueKind<Outages | FailedRequests> = {
  ...outages,
  read(text, context) {
    try {
      return outages.read(text, context)
    } catch (error) {
      const [parsed] = quantitiesIn(text)
      if (!(error instanceof Refusal) || error.code !== 'no-total' || parsed?.kind !== 'number') throw error
      return { basis: 'failed', bad: parsed.value, refusal: error }
    }
  },
}
