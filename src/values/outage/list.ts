// Reads the outages that a calculation is given: "12m, 30% 14:02-14:49". They're put together by the builder that reads reports, but
// their lengths and shares stay exact, and no word may be left over.

import { quoted, Refusal } from '../../declarations/refusal.ts'
import type { Clock, Quantity, Scanned, TextRange } from '../../declarations/values.ts'
import { durationText } from '../../format/numbers.ts'
import { compare, complement, ONE, type Ratio, ratio, toNumber } from '../../math/rational.ts'
import { cacheRecent } from '../../runtime/recent.ts'
import { refuseLeftOver } from '../left-over.ts'
import { colonReadings, onlyQuantity, partOf, quantitiesIn } from '../quantity.ts'
import { overlap, replaced } from '../spots.ts'
import { readZone } from '../time-zones.ts'
import { valuesIn } from '../values.ts'
import { between, buildOutages, isDayOfAny, type PlacedOutage, type Share } from './build.ts'
import { placeValues } from './place.ts'
import { badWhen } from './report.ts'

export const EXAMPLE = '/budget 99.9 30d 47m'

export interface ListedShare extends Share {
  /** The share that was hit. */
  readonly impact: Ratio
  readonly isGood: boolean
  /** In words that read back the same wherever they stand. */
  readonly text: string
}

/** Of so many at least, a part is counted in requests and not in regions or hosts. */
const MANY = ratio(1000)
const SEPARATOR = /;|,(?!\d)|\n|\s(?:and|then|plus|&)\s/i

/** Where the shares stand that an outage didn't hit: "92% good". */
export const sparedIn = cacheRecent((text): readonly TextRange[] =>
  placeValues(text).flatMap(({ role, value }) => (role === 'spared' ? value : [])),
)

/** The shares among the quantities. "12m; 8300 of 12M" has none, because a count that stands apart says nothing of the outage. */
export const sharesIn = (text: string, quantities: readonly Quantity[], times: readonly TextRange[]): ListedShare[] =>
  quantities.flatMap((each) => {
    const share = partOf(each)
    const isCount = each.kind === 'of' && compare(each.whole, MANY) >= 0
    if (!share || (isCount && times.every((time) => SEPARATOR.test(between(text, time, each))))) return []
    const isGood = sparedIn(text).some((place) => overlap(place, each))
    const impact = isGood ? complement(share) : share
    const { n, d } = each.kind === 'of' ? { n: each.part.n, d: each.whole.n } : share
    const words = `${each.kind === 'percent' ? each.text : `${n} of ${d}`}${isGood ? ' good' : ''}`
    return { from: each.from, to: each.to, percent: 100 * toNumber(impact), impact, isGood, text: words }
  })

/** A length as the builder takes it. What has no unit ("1:30") has no value. */
export const asLength = (each: Quantity): Scanned =>
  each.kind === 'duration'
    ? { ...each, kind: 'length', amount: each.seconds, value: toNumber(each.seconds) }
    : { ...each, kind: 'length', value: Number.NaN }

/** "30% 47m". Without its "for", "5% 500s" would be answers with that status. */
export const withShare = (share: ListedShare | undefined, time: string): string =>
  share ? `${share.text}${share.isGood || /^[45]\d\ds/.test(time) ? ' for ' : ' '}${time}` : time

const ONE_OR_OTHER = /^\s*(?:(?:out )?of(?:\s+(?:the|an?))?|to|or|up to|[–~/-])\s*$/i
const IN_BRACKETS = /^\s*(?:\p{L}+\s*)?\(\s*(?:~|about |for )?$/iu

/** Whether they're two lengths for one outage: "1h of 2h", "10m to 20m", "14:02-14:49 (57 min)". */
export function areRivals(text: string, one: PlacedOutage, next: PlacedOutage): boolean {
  const gap = between(text, one, next)
  return ONE_OR_OTHER.test(gap) || (!one.length && next.length !== undefined && IN_BRACKETS.test(gap))
}

/** The place of both, with the bracket that closes the second. */
export const bothOf = (text: string, one: TextRange, next: TextRange): TextRange => ({
  from: one.from,
  to: next.to + Number(text[next.to] === ')'),
})

function whichLength(text: string, one: PlacedOutage, next: PlacedOutage): Refusal {
  const both = bothOf(text, one, next)
  const first = one.length?.text ?? durationText(exactSeconds(one))
  const second = text.slice(next.from, next.to)
  return new Refusal(
    'mixed',
    one.length
      ? `${quoted(text.slice(both.from, both.to))} has two durations. How long was the outage?`
      : `From start to end it's ${first}, but you also say ${second}. Which one is right?`,
    EXAMPLE,
    [first, second].map((each) => replaced(text, both, each)),
  )
}

export const exactSeconds = ({ length, outage }: PlacedOutage): Ratio =>
  length?.amount ?? ratio(Math.round(outage.seconds * 1000), 1000)

/** The refusal for a value that belongs to none of the outages beside it. */
export function strayIn(text: string): Refusal {
  if (onlyQuantity(text)?.kind === 'number') return new Refusal('no-unit', `What unit is ${quoted(text)} in?`, EXAMPLE)
  const why = `I can't tell which outage ${quoted(text)} belongs to.`
  return quantitiesIn(text).length > 0
    ? new Refusal('mixed', `${why} Give me one share for each outage, or only a request count.`, EXAMPLE)
    : new Refusal('left-over', why, EXAMPLE)
}

/** What may stand between the values. */
const WORDS = `for at with from on in plus then also again another each down downtime outage outages offline degraded full fully total
  impact affected users customers requests traffic regions zones nodes errors error rate failed failing maintenance window work
  between until till since starting started began ending ended`
const GOOD_WORDS = 'good fine healthy success succeeded successful available availability uptime'

/** The outages of a text without ";". None if it has no length and no clock range. Throws a Refusal for anything that it can't use. */
export function listIn(text: string, clock: Clock): readonly PlacedOutage<ListedShare>[] {
  const refusal = (code: string, why: string, likely?: readonly string[]): Refusal =>
    new Refusal(code, why, EXAMPLE, likely)
  const [days = [], moments = [], ranges = []] = ['day', 'time', 'range'].map((kind) =>
    valuesIn(text).filter((each) => each.kind === kind),
  )
  const quantities = quantitiesIn(text)
  const free = quantities.filter((each) => ![...days, ...moments, ...ranges].some((other) => overlap(each, other)))
  const lengths = free.filter(({ kind }) => kind === 'duration').map(asLength)
  // A time of day only says when a length began or ended.
  const areAnchors = moments.length <= lengths.length
  const colon = quantities.find(({ kind }) => kind === 'colon')
  if (colon && !areAnchors && !/\bsince\b/i.test(text)) {
    const likely = colonReadings(colon.text).map((each) => replaced(text, colon, each))
    throw refusal('no-unit', `Is ${quoted(colon.text)} in hours or in minutes?`, likely)
  }
  const [, zone] = /\d ([A-Z][a-z]+\/[A-Z][\w/+-]+)/.exec(text) ?? []
  // The scanner leaves out a zone that doesn't exist, and this refuses it by name.
  readZone(zone)
  const times = [...lengths, ...ranges, ...(areAnchors ? moments : [])].sort((a, b) => a.from - b.from)
  if (times.length === 0) return []
  const shares = sharesIn(text, free, times)
  const { placed, loose } = buildOutages({ text, times, shares, days, isList: true }, clock)

  for (const [at, each] of placed.entries()) {
    const { problem, outage, share } = each
    const next = placed[at + 1]
    if (problem) throw each.length ? badWhen(problem.message) : problem.suggesting((time) => replaced(text, each, time))
    if (next && areRivals(text, each, next)) throw whichLength(text, each, next)
    if (share && (share.impact.n <= 0n || compare(share.impact, ONE) > 0))
      throw refusal('bad-share', `The share in ${quoted(text)} has to be above 0% and at most 100%.`)
    if (outage.seconds < 0) throw refusal('negative', `An outage can't be negative, and ${quoted(text)} is.`)
  }
  const unused = free.filter((each) => ![...times, ...shares].some((used) => overlap(each, used)))
  const stray =
    loose[0] ?? unused.find((each) => each.kind === 'of' || (each.kind === 'number' && !/x/.test(each.text)))
  if (stray) throw strayIn(text.slice(stray.from, stray.to))
  const isGood = shares.length > 0 && shares.every((each) => each.isGood)
  const dated = days.filter((day) => isDayOfAny(day, placed, clock))
  refuseLeftOver(text, [...times, ...shares, ...dated], isGood ? `${WORDS} ${GOOD_WORDS}` : WORDS)
  return placed
}
