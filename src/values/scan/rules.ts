// The ways in which quantities are written, each a pattern and what a match of it is worth. The first that fits at a place is taken.
//
// Letters are spelled out as a range, since V8 takes far more time and memory to compile `\p{L}` without regard to case.

import { decimal, div, mul, ONE, type Ratio, ratio, sum } from '../../lib/math/rational.ts'
import type { ScannedKind } from '../types.ts'
import {
  ADVERBS,
  CALENDAR_UNIT,
  HALF,
  HOUR,
  MINUTE,
  NO_UNIT,
  PIECE,
  readLength,
  secondsOf,
  TARGET_BESIDE,
  UNIT,
  unitOf,
} from './lengths.ts'
import { MILLIONS, NUMBER, numberOf, readFraction, readNumber, readPercent, sizeOf, WORDS } from './numbers.ts'
import { PART_OF_DAY, PERIODIC, TWO_TO_NINE } from './patterns.ts'
import { DAY, MONTH, PINNED, RANGE, TIME, WEEKDAY, YEAR_IN_WORDS, ZONE } from './times.ts'

export interface Rule {
  readonly kind: ScannedKind
  readonly pattern: RegExp
  /** The value, and how much of the match it takes if not all; undefined where it is no such quantity, so that the next rule is tried. */
  parse(match: RegExpExecArray, before: string): Ratio | number | [value: Ratio, length: number] | undefined
}

const rule = (kind: ScannedKind, source: string, parse: Rule['parse']): Rule => ({
  kind,
  pattern: new RegExp(source, 'iy'),
  parse,
})
const unknown = (): number => Number.NaN
/** So many of a unit. */
function times(count = '', unit: Ratio = ONE): Ratio | undefined {
  const number = readNumber(count)
  return number && mul(number, unit)
}

const PERCENT = '(?:%|percent(?:age|s)?(?![a-zà-ž])|per cent(?![a-zà-ž])|pct(?![a-zà-ž])|pro[zc]ent(?![a-zà-ž]))'

/** The minutes of "2 hours 10". In "2 hours 10 replicas" the number counts something else. */
const MINUTES = String.raw` ?[0-5]?\d(?![\d:%]|[.,/]\d|[a-zà-ž]| (?!across|this|plus|whats)[a-zà-ž]{3,}s\b|\s*(?:(?:${UNIT}|of|x|out)(?![a-zà-ž])|%))`
const LASTS =
  /\b(?:for|down|lasted|lasting|took|over|after|every|each|within|outages?|about|another|window|mtbf|mttr)\s*$/i

/** The "last" of "last December". It stays outside the value, as the learned weights know it. */
const LAST = String.raw`(?<=(?<last>\blast )?)`
const YEAR = String.raw`(?:19|20)\d\d`
const YEARS_OWN = "(?:(?<year>(?:last|this) year)['’]s )?"
const OF_YEAR = String.raw` (?:of )?(?<year2>${YEAR}(?![.,]?\d|%)|${YEAR_IN_WORDS})`

export const RULES: readonly Rule[] = [
  rule(
    'period',
    String.raw`${WEEKDAY}\s?(?:-|–|to|until|till)\s?${WEEKDAY}(?:,? (?:from )?\d{1,2}(?::\d\d)?(?: ?[ap]\.?m\.?)?\s?(?:-|–|to|until)\s?\d{1,2}(?::\d\d)?(?: ?[ap]\.?m\.?)?)?(?!\d)`,
    unknown,
  ),
  rule('range', PINNED, unknown),
  ...RANGE.map((source) =>
    rule('range', source, ({ 0: whole, groups = {} }, before) => {
      // "alerts at 14:02 and 14:06" are two moments, "between 14:02 and 14:06" is a range.
      if (groups.between !== undefined && !/(?:between|from|began|started)(?: about| at)? $|^$/i.test(before))
        return undefined
      // In "began 02:12, alert 02:19, recovered 02:44" the outage doesn't start with the alert.
      if (
        groups.ends !== undefined &&
        /\d\W+(?:alert|page|detect|ack|notice|declare)\w*(?: fired)?(?: at)? $/i.test(before)
      )
        return undefined
      // "2/3" is no range, and neither are the parts of a date.
      return /^[\d\s/.-]*$/.test(whole) && !/from |between /i.test(before) && !/\d:\d/.test(whole)
        ? undefined
        : Number.NaN
    }),
  ),
  rule(
    'period',
    String.raw`(?:(?<first>\d{1,2}(?:st|nd|rd|th)?)|(?<from>${DAY}))(?: to | until | till | ?[-–] ?| and (?=\d))(?<to>\d{1,2}(?:st|nd|rd|th)? ${MONTH}(?: 20\d\d)?|${MONTH} \d{1,2}(?!\d|:|%|[.,]\d))`,
    unknown,
  ),
  // "k8s" holds no seconds.
  rule('number', String.raw`(?<=\bk)\d(?=s\b)`, unknown),
  rule(
    'length',
    String.raw`(?<=(?:duration|downtime|lasted|took|down for)[:= ]{1,2})(\d{1,2}):(\d\d):(\d\d)`,
    ([, h, m, s]) => Number(h) * HOUR + Number(m) * MINUTE + Number(s),
  ),
  // Versions, addresses and dates in figures.
  rule('day', String.raw`\d{4}-\d{2}-\d{2}(?!\d|[T ]\d{1,2}:\d\d)`, unknown),
  rule('period', String.raw`(?<period>\d{4}-(?:0[1-9]|1[0-2]|q[1-4]|h[12]|w\d{1,2}))(?![\d-])`, unknown),
  rule('number', String.raw`\d{4}-(?:\d\d|q\d)(?![\w-])`, unknown),
  rule('number', String.raw`\d+(?:\.\d+){3,}(?!\d)|\d{1,2}\.\d{1,2}\.\d{1,2}(?![\d.])`, unknown),
  rule(
    'length',
    String.raw`(\d{1,3}):(\d{2})(?::(\d{2}))?\s?(?:h|hrs?|hours?)(?![a-zà-ž])`,
    ([, h, m, s = '0']) => Number(h) * HOUR + Number(m) * MINUTE + Number(s),
  ),
  // Without a word for how long, "14:02 minutes later" may be a time of day.
  rule('length', String.raw`(\d{1,3}):([0-5]\d)\s?min(?:ute)?s?(?![a-zà-ž])`, ([, m, s], before) =>
    LASTS.test(before) ? Number(m) * MINUTE + Number(s) : undefined,
  ),
  rule(
    'time',
    `(?:(?<day>${DAY})(?:T|,? (?:at |around )?))?(?<time>${TIME})(?<zone>${ZONE})?(?: on (?<onDay>${DAY}))?`,
    unknown,
  ),
  rule(
    'length',
    String.raw`P(?=T?\d)(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?(?![a-zà-ž\d])`,
    (match) => sum([...'wdhms'].flatMap((unit, at) => times(match[at + 1], unitOf(unit)) ?? [])),
  ),
  rule(
    'nines',
    String.raw`(?<count>\d+(?:\.\d+)?|${WORDS})(?:(?<five>N5)(?![a-zà-ž\d])|(?<half> and a half|½)?(?:[\s-]*nines?|[\s-]+9['’]?s)(?![a-zà-ž])(?<five> (?:five|5)(?![a-zà-ž\d.%]| (?:min|h|s)))?)`,
    ({ groups }) => {
      const { count = '', half, five } = groups ?? {}
      const nines = numberOf(count)
      if (!(nines > 0 && nines <= 20)) return undefined
      // Three and a half nines are meant as 99.95%, as people write them.
      const last = half || five || nines % 1 === 0.5 ? '5' : ''
      return nines % 0.5 === 0 ? decimal(`0.${'9'.repeat(nines)}${last}`) : 1 - 10 ** -nines
    },
  ),
  // "How many 9s" holds no seconds.
  rule('number', String.raw`(?<=(?:many|more|few|the|of|extra|some|those) )9['’]?s\b`, unknown),
  rule(
    'percent',
    String.raw`((?:${WORDS}) point (?:(?:${WORDS})\s?)+|(?:(?<![a-zà-ž\d%])[-−])?(?:${NUMBER}))\s{0,3}${PERCENT}`,
    ([, text = '']) => readPercent(text),
  ),
  // As Turkish writes it.
  rule('percent', String.raw`(?<=^|\s)%(\d{1,3}(?:[.,]\d{1,6})?)\b`, ([, text = '']) => readPercent(text)),
  rule('percent', 'half (?:a|of a|of one) per ?cent', () => 0.005),
  rule('percent', String.raw`ninety[- ](?:[a-zà-ž]+) point (?:(?:${WORDS})\s?)+(?<!\s)`, ([text]) =>
    readPercent(text),
  ),
  rule(
    'bandwidth',
    String.raw`(${NUMBER})\s?([kmgt]i?|kilo|mega|giga)?(bits?|bytes?|b)(?:\/s(?:ec)?|ps| per second)\b`,
    ([, count, prefix, unit = '']) => times(count, mul(sizeOf(prefix), ratio(/^B$|[yY]/.test(unit) ? 8 : 1))),
  ),
  // "2B" is billions, "1500B" a packet, and "5 Mb" may be bits.
  rule(
    'bytes',
    String.raw`(?!(?:\d(?:\.\d+)?|[1-5]0)B\b)(${NUMBER})\s?([kmgtp]i?|kilo|mega|giga|tera|peta)?(b(?! (?:req|call|event|ids))|bytes?)\b`,
    ([, count, prefix, unit]) => (unit === 'b' ? undefined : times(count, sizeOf(prefix))),
  ),
  rule('distance', String.raw`(${NUMBER})\s?(?:km|kilomet(?:er|re)s?|((?<= )mi|miles?))\b`, ([, count, miles]) =>
    times(count, miles ? decimal('1.609344') : ONE),
  ),
  rule('money', String.raw`(?:[$€£¥]|(?:USD|EUR|GBP|CHF)(?= ?\d))\s?(${NUMBER})`, ([, text]) => times(text)),
  rule(
    'money',
    String.raw`(${NUMBER})\s?(?:[$€£]|(?:EUR|USD|GBP|CHF|euros?|dollars?|pounds|bucks|francs)(?![a-zà-ž]))`,
    ([, text]) => times(text),
  ),
  rule(
    'money',
    String.raw`(?<=\b(?:pays?|paying|fee|bill|mrr|plan)(?: is| us| of|:)? )${NUMBER}(?= ?\/ ?mo)`,
    ([text]) => times(text),
  ),
  rule('rate', String.raw`(${NUMBER})\s?(rps|qps|tps|iops|rpm|hz)(?![a-zà-ž])`, ([, count = '', unit]) =>
    times(count, ratio(1, /rpm/i.test(unit ?? '') ? 60 : 1)),
  ),
  rule(
    'rate',
    String.raw`(${NUMBER})(?<things> ?[a-zà-ž]{2,})?\s?\/\s?(${UNIT})`,
    ({ 1: count = '', 3: unit = '', groups }) => {
      const value = numberOf(count)
      const per = secondsOf(unit)
      // "99.9/month" is a target and its window.
      return (groups?.things === undefined || value % 1 > 0) && per >= 86_400 && value >= 50 && value <= 100
        ? undefined
        : times(count, div(ONE, unitOf(unit) ?? ONE))
    },
  ),
  // "we saw 503s" holds a code, "down 500s" a length.
  rule(
    'number',
    String.raw`(?:40[0134589]|429|499|50[0234])(?=s(?![a-zà-ž])(\s+(?!(?:down|outages?|long|later|window|each|every)\b)[a-zà-ž]{3})?)`,
    ([text, word], before) =>
      !LASTS.test(before) && (word !== undefined || /(?:[a-zà-ž]{2}|%)[,:]?\s+$/i.test(before))
        ? Number(text)
        : undefined,
  ),
  rule(
    'times',
    String.raw`(?:(\d+(?:[.,]\d+)?)\s?[x×](?![a-zà-ž]| ?\d)|(?<![\d%])[x×](\d+(?:\.\d+)?)(?![\d%a-zà-ž]|\.\d)|(${NUMBER})(?: more)? times(?![a-zà-ž]| \d+(?:$| and|[,?]))|(?<word>once|twice|thrice)(?![a-zà-ž]))`,
    ({ 1: a, 2: b, 3: c, groups }) =>
      groups?.word
        ? { o: 1, t: groups.word.length === 5 ? 2 : 3 }[groups.word.charAt(0).toLowerCase()]
        : times(a ?? b ?? c),
  ),
  rule(
    'part',
    String.raw`every (?:second|third|fourth|fifth|tenth|\d{1,6}th)(?= [a-zà-ž])(?! (?:${UNIT}))`,
    ([text]) => readFraction(text),
  ),
  rule(
    'part',
    String.raw`(?:(?:(?:an? |one )(?:half|third|fifth|sixth|eighth|tenth)|(?:${TWO_TO_NINE}|\d) (?:thirds|quarters|fifths|tenths)|half|½)(?! (?:past|an?|of an?|of hour|${UNIT})(?![a-zà-ž])|-|[a-zà-ž])|(?:(?:an? |one )?quarter|third|fifth|tenth)(?= (?:of (?!an? |hour)|the |our |all |free|spare|headroom)))(?: (?:of|the|our|all|my|their|its|these|those)(?![a-zà-ž]))*(?: (?!(?:for|was|were|is|are|had|have|has|could|got|in|on|from|saw|and|used|gone|left|spent|down|out|at|to|a|an|weekly|monthly|quarterly|yearly|annual|months?|weeks?|budget)(?![a-zà-ž]))[a-zà-ž]+)?`,
    ([text]) => readFraction(text),
  ),
  rule('length', '(?<=(?:every|each|per) )(?<word>night|morning|evening)(?![a-zà-ž])', () => 86_400),
  rule('length', '(?<=another |an extra |a further |the next )(?<word>hour|minute|day)(?![a-zà-ž])', ([text]) =>
    secondsOf(text),
  ),
  rule('number', '(?:a )?pair(?= of)', () => 2),
  rule('length', '(?:a )?fortnight(?:ly)?', () => 14 * 86_400),
  // "Checking, one sec"
  rule('number', String.raw`(?<=^|[,.] |me |gimme |wait |on |just )(?:one|a) (?:sec|mo)\b`, unknown),
  rule('length', HALF, ([text]) => secondsOf(/([a-zà-ž]+)$/i.exec(text)?.[1] ?? '') / 2),
  rule('length', `(?:a )?(?:couple of|few) (?:${UNIT})`, unknown),
  rule(
    'length',
    String.raw`(?!\d[\d.,]*${MILLIONS}|a second (?!(?:of|for|and|at|on|in|with|over|is|are)\b|fail)[a-zà-ž])${PIECE}(?:(?:\s*|\s+and\s+|\s*\+\s*|, )${PIECE}){0,5}(?:(?<=-days?| days?) month(?![a-zà-ž])|(?<=\dh)\d{2}(?![\d:%]|[.,]\d|[a-zà-ž])|(?<=\dhr?|\d h|\d hr|\d hrs|hours?)(?:${MINUTES}|(?: and)? (?:ten|twenty|thirty|forty|fifty)(?= *(?:$|[,.?!]))))?`,
    ([text], before) => (NO_UNIT.test(text) || TARGET_BESIDE.test(text) ? undefined : readLength(text, before)),
  ),
  rule(
    'day',
    String.raw`(?:the )?(?<!per |a |\/)day \d{1,2}(?![\w%]|[.,]\d)|(?:the )?night(?= )|${DAY}(?:['’]s)?(?: (?:${PART_OF_DAY}))?|overnight|(?:the |last |this )?weekend|tomorrow|tonight`,
    ([text]) => (/^night/i.test(text) ? undefined : Number.NaN),
  ),
  rule(
    'period',
    String.raw`(?:calendar )?(?<!per |a |\/)week (?<week>\d{1,2})(?![\w%]|[.,]\d)(?:${OF_YEAR})?`,
    unknown,
  ),
  rule(
    'period',
    String.raw`${LAST}(?:(?<year>${YEAR})[ -]?|${YEARS_OWN})(?:Q(?<quarter>[1-4])|H(?<half>[12]))(?:${OF_YEAR}|[/-]?(?<year2>20\d\d))?(?![a-zà-ž\d])`,
    unknown,
  ),
  rule('period', `(?<nth>first|second|third|fourth) quarter(?:${OF_YEAR})?`, unknown),
  rule(
    'period',
    `${LAST}${YEARS_OWN}(?:month (?:of )?)?(?<month>${MONTH})(?:['’]s)?(?:${OF_YEAR})?`,
    ({ 0: text, index, input }, before) =>
      // "may" is a verb, "mar" and "sun" hardly words at all.
      text === 'may' && /(?:[,:]|\band)\s*$/.test(before) && /^ [a-z]/i.test(input.slice(index + 3))
        ? undefined
        : /^may$|^mar$|^dec$|^jan$/i.test(text) &&
            !/(?:^|[^a-zà-ž])(?:in|for|during|of|since|over|all|through|until|last|this|and|to|=|:|,|window|late|early|mid)\s*$/i.test(
              before,
            ) &&
            text !== 'May'
          ? undefined
          : Number.NaN,
  ),
  rule(
    'period',
    "(?<which>this|current|last|previous|past|next|that)(?: (?:calendar|financial|billing|whole))? (?<unit>week|wk|month|quarter|qtr|year|hour|day)(?:['’]s)?(?![a-zà-ž])",
    unknown,
  ),
  rule('period', '(?<todate>week|month|quarter|year)[ -]to[ -]date|(?<td>[mqy]td)(?![a-zà-ž])', unknown),
  rule(
    'length',
    `(?<word>${PERIODIC}|nightly)(?![a-zà-ž])`,
    ({ groups }) => ADVERBS[groups?.word?.toLowerCase() ?? ''],
  ),
  rule(
    'length',
    String.raw`(?:calendar )?(?!minutes|seconds|(?<=\bthe )second|(?<=\ba )second [a-zà-ž]|second (?:one|outage|incident|time|was))(?<word>${CALENDAR_UNIT})(?:['’]s)?(?![a-zà-ž])`,
    ({ 0: text }, before) =>
      /(?:^|[^a-zà-ž])(?:per|an?|the|each|every|whole|full|entire|all|rolling|calendar|in|one|over|for|by|month|billing|any|financial|average)\s*$|[/,@=:]\s*$/i.test(
        before,
      ) || /^(?:month|quarter|year|qtr|yr)$/i.test(text)
        ? secondsOf(/([a-zà-ž]+?)(?:['’]s)?$/i.exec(text)?.[1] ?? '')
        : undefined,
  ),
  rule('number', String.raw`(\d{1,4}) and a half\b`, ([, whole]) => decimal(`${whole}.5`)),
  rule('number', NUMBER, ([text]) => times(text)),
]
