// The spellings that the scanner's rules don't know, and what it reads in their place: "10:30" for "half ten".
//
// The learned weights depend on the rules, so a new spelling goes here.

import { inFigures, MERIDIEM, SPOKEN_TIME, WITHOUT_COLON } from '../clock-time.ts'
import { overlap, replaceRange } from '../kind.ts'
import type { Respelling } from './full-scan.ts'
import { UNIT } from './lengths.ts'
import { DAY_PART, hasSpokenWord, looseTimesIn, OPAQUE, withDaysMasked } from './loose-times.ts'
import { NUMBER, numberOf, WORDS } from './numbers.ts'
import { matchesOf } from './patterns.ts'
import { MONTH, WEEKDAY } from './times.ts'
import { endsNumber, wordsAfter } from './words-beside.ts'

export type Rewrite = readonly [pattern: RegExp, spell: (...match: string[]) => string]
export const rule = (source: string, spell: Rewrite[1]): Rewrite => [new RegExp(source, 'gi'), spell]

/** Clock times that the scanner doesn't know, and that can't be anything else. */
export const CLOCK_SPELLINGS: readonly Rewrite[] = [
  // Clock times without a colon: "from 9h10 to 9h45", "13.10 till 14.40", "0410-0455". "From 1h10 to 1h45" may be lengths, and is asked about.
  rule(
    String.raw`(?<![\w.:/$€£-]|\b(?:for|takes?|took|last\w*|of|about|around|is|was|ticket|phone) (?:from )?)(0\d[h.]?|(?:[6-9]|1\d|2[0-3])(?:h|\.(?=\d\d (?:till|until))))([0-5]\d)( ?[-–] ?| (?:to|till|until) )([01]?\d|2[0-3])[h.]?([0-5]\d)(?![\w%-]|\.\d)`,
    (_, hour = '', minute, joins, toHour, toMinute) =>
      `${hour.replace(/\D/, '')}:${minute}${joins}${toHour}:${toMinute}`,
  ),
  // "Ended 14h30", "until 14h", "ended at 14h". Without its "at", a whole hour may be a length: "it ended 2h into the call".
  rule(
    String.raw`(?<=\b(?:started|began|finished|ended|until|till)(?: at)? )([01]?\d|2[0-3])h([0-5]\d|(?<=(?:at|l) \w+)(?! \d(?![\d.]*%)))\b(?! (?:ago|earlier|later|after|before|of\b))`,
    (_, hour, minute) => `${hour}:${minute || '00'}`,
  ),
  rule(String.raw`(?<![\d.])(1?\d)\.([0-5]\d)(?=${MERIDIEM})`, (_, hour, minute) => `${hour}:${minute}`),
  rule(String.raw`(?<=\d:[0-5]\d)[ap]\b`, (half) => `${half}m`),
  rule(SPOKEN_TIME, inFigures),
]

const withColon = (time: string): string => time.replace(/[.h]/i, ':')

/** The same where an outage is reported. Elsewhere "at 14" may be a burn rate. */
const SPELLINGS: readonly Rewrite[] = [
  ...CLOCK_SPELLINGS,
  rule(String.raw`(?<=:\d\d:\d\d)(?:\.\d+)? ?([+-]\d\d):?(\d\d)(?![:\d])(?: UTC)?`, (_, h, m) => ` UTC${h}:${m}`),
  rule(String.raw`(?<=:\d\d:\d\d)\.\d+`, () => ''),
  rule(String.raw`(?<=\b(?:at|since|from|until|till|to) )${WITHOUT_COLON}\b(?! ?[hmx])`, withColon),
  rule(
    String.raw`\b([012]\d)([0-5]\d) ?- ?([012]\d)([0-5]\d)(?= ?(?:utc|z)\b)`,
    (_, a, b, c, d) => `${a}:${b}-${c}:${d}`,
  ),
  rule(
    String.raw`(?<=\b(?:at|since|until|till) )([01]?\d|2[0-3])(?: o'?clock|(?=$|[,;!]\B| (?:this|today|yesterday|last|on|for|and|utc)\b))`,
    (_, hour) => `${hour}:00`,
  ),
  // "At 13h". An hour under 6 is more often a length, as in "the lag peaked at 2h".
  rule(String.raw`(?<=\bat )(0?[6-9]|1\d|2[0-3])h\b(?! ?\d(?![\d.]*%)| of\b)`, (_, hour) => `${hour}:00`),
  // The scanner would take "rolled back at 14:20, recovered at 14:30" for a range.
  rule(String.raw`(?<=\b(?:roll\w* ?back|restart\w*|deploy\w*|failed over|fix) (?:at )?\d\d?:\d\d),`, () => '.'),
  rule(String.raw`\bevery other(?= (?:request|call|user|customer|login|order|attempt)\b)`, () => '50% of'),
  // "30pc of users" is a share, but "2PC" and "3PC" are commit protocols, and a "24pc bundle" has pieces.
  rule(String.raw`％|(?<=[\d.]\d|[4-9])pc(?=$|[,;]| of )`, () => '%'),
  // "20m 429s" holds a status code, and no seconds.
  rule(String.raw`(?<=(?:\dm|mins?|minutes) )[45]\d\ds\b`, () => 'errors'),
  // "09:00 UTC (10:00 CET)" is one moment.
  rule(String.raw`(?<=\d(?: ?[ap]m)? [a-z]{2,4}) \(\d\d?:\d\d(?: ?[ap]m)? (?:utc|[a-z]{1,3}t)\)`, () => ''),
]

const ROUGHLY = String.raw`(?<=\d|ty|teen|ten|five|half|hour|min|mins)[ -]?(?:ish|odd)\b|(?<=\d)(?:\+(?= )| or so\b)`

const HOURS_IN_WORDS: readonly Rewrite[] = [
  rule(`(?:${ROUGHLY})(?= hour)`, () => ''),
  rule(String.raw`(?<!(?:\ban|one|\d) )\bhour(?= and a half)`, () => '1 hour'),
  rule(String.raw`(?<=hours? )and quarter\b`, () => 'and a quarter'),
  rule(String.raw`\b3(?= quarters of an hour)`, () => 'three'),
  // The 3 of "2 hours 3 Nov" isn't minutes. "May" could be a verb.
  rule(String.raw`(?<=\bh(?:ou)?rs? )(?!\d+ may)\d\d?(?= ${MONTH}(?! \d\d?\b))`, (day) => `on ${day}`),
]

const NEW_CLAUSE = String.raw`(?:and|but|or|so|then|not|instead|because|out|of|percent)\b`

const HOLIDAYS = {
  'christmas eve': '24 dec',
  'christmas day': '25 dec',
  'boxing day': '26 dec',
  "new year['’]?s eve": '31 dec',
  "new year['’]?s day": '1 jan',
}

/** What these most likely mean in messages. In a command or a sum they may be something else, and are asked about. */
const IN_MESSAGES: readonly Rewrite[] = [
  rule(OPAQUE, () => '·'),
  rule(ROUGHLY, () => ''),
  rule(String.raw`(?<=:\d\dZ?)\.\.(?=\d)`, () => ' to '),
  rule(String.raw`(?<=\b(?:last|past) )hour\b`, () => '1 hour'),
  rule(String.raw`(?<=\b(?:last|past) )quarter hour\b`, () => '15 min'),
  rule(String.raw`(?<=\d\d ?)pc\b|％`, () => '%'),
  rule(String.raw`\bevery (other|2nd|3rd)\b`, (_, nth) => (nth === '3rd' ? 'every third' : 'every second')),
  rule(String.raw`(?<=[a-z])-(?=(?:third|quarter|fifth|tenth)s?\b)`, () => ' '),
  rule(String.raw`(?<!and )\b(?:a|one)[ -]quarter\b(?![ -](?:of an? h|of h|hour))`, () => '25%'),
  rule(String.raw`(?<!and )\b(?:three|3)[ -]quarters\b(?! of an? h)`, () => '75%'),
  // "One send in five", but not "one error in five regions".
  rule(String.raw`\b(?:one|1) [a-z]+(?= (?:in|of) (?:\d+|${WORDS})\b(?! [a-z]{3,}s\b))`, () => '1'),
  // "2,700 builds out of 9,000"
  rule(
    String.raw`(?<![\w.,:])(${NUMBER})(?: (?!${UNIT}|${NEW_CLAUSE})[a-z]+){1,3}?(?= (?:out )?of (?:the |our )?${NUMBER})`,
    (_, count = '') => count,
  ),
  // Clock ranges have their colons by now, so "from 3 to 6" is two numbers.
  rule(String.raw`\b(?:from|between)(?= \d\d? [a-z]+ \d\d?(?![\d:]))`, () => 'at'),
  ...Object.entries(HOLIDAYS).map(([name, date]) => rule(String.raw`\b${name}\b`, () => date)),
  rule(String.raw`\b(yesterday|today|tonight|tomorrow)s\b`, (_, day = '') => day),
  rule(String.raw`\b(this|last) (?:${DAY_PART}|noon)(?:['’]?s)?\b`, (_, which = '') =>
    which.toLowerCase() === 'last' ? 'yesterday' : 'today',
  ),
  rule(String.raw`(?<=\w (?:day|week)s? )back\b`, () => 'ago'),
  rule(String.raw`\blast week,? (?:on )?(${WEEKDAY})`, (_, weekday) => `${weekday} last week`),
  // The scanner would take these for periods: "Friday to Saturday 23:00-01:00", "day 19 of November".
  rule(`(?<=${WEEKDAY}) ?(?:-|–|to|until|till) ?(?=${WEEKDAY})`, () => ' and '),
  rule(String.raw`\bday (?=\d\d? of ${MONTH})`, () => ''),
]

const respellingsIn = (text: string, rewrites: readonly Rewrite[]): Respelling[] =>
  rewrites.flatMap(([pattern, spell]) =>
    matchesOf(text, pattern).map((match) => ({
      from: match.index,
      to: match.index + match[0].length,
      spelled: spell(match[0], ...match.slice(1)),
    })),
  )

const HOURS = String.raw`(?:\d ?|\b(?:an|${WORDS}) )h(?:ou)?rs? `
const AFTER_HOURS = new RegExp(
  String.raw`(?<=${HOURS}and )\d\d?(?![\w%]|[.,:]\d)|(?<=${HOURS}(?:and )?)${WORDS}`,
  'gi',
)

/** "An hour and forty-six" */
function minutesAfterHours(typed: string): Respelling[] {
  const text = withDaysMasked(typed)
  return matchesOf(text, AFTER_HOURS).flatMap(({ 0: written, index: from }) => {
    const minutes = numberOf(written)
    const to = from + written.length
    const isMinutes = minutes >= 5 && minutes < 60 && endsNumber(wordsAfter(text, to)[0])
    return isMinutes ? { from, to, spelled: `${minutes} minutes` } : []
  })
}

export const spokenTimesIn = (text: string): Respelling[] =>
  hasSpokenWord(text) ? looseTimesIn(text).filter(({ isSpoken }) => isSpoken) : []

/** In order. A time goes before whatever overlaps it. */
const besideTimes = (times: readonly Respelling[], others: readonly Respelling[]): Respelling[] =>
  [...times, ...others.filter((other) => !times.some((time) => overlap(time, other)))].sort((a, b) => a.from - b.from)

const spokenLengthsIn = (text: string): Respelling[] =>
  /h(?:ou)?r/i.test(text) ? [...respellingsIn(text, HOURS_IN_WORDS), ...minutesAfterHours(text)] : []

const spokenValuesIn = (text: string): Respelling[] => besideTimes(spokenTimesIn(text), spokenLengthsIn(text))

/** A text with its spoken times and lengths in figures: "at 10:30" for "at half ten". */
export const withSpokenInFigures = (text: string): string =>
  spokenValuesIn(text).reduceRight((rest, each) => replaceRange(rest, each, each.spelled), text)

/** What can't mean anything else where an outage is reported. */
export const sureSpellingsIn = (text: string): Respelling[] => [
  ...(/\d|every other/i.test(text) ? respellingsIn(text, SPELLINGS) : []),
  ...spokenValuesIn(text),
]

/** What's likely in people's messages. */
export const likelySpellingsIn = (text: string): Respelling[] =>
  besideTimes(looseTimesIn(text), [...respellingsIn(text, IN_MESSAGES), ...spokenLengthsIn(text)])
