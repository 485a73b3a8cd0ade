// Numbers as people write them in a question: "1,500", "99,9 %", "12M", "4.995.120", "three", "a dozen", "ninety-nine point nine".

import { decimal, fromNumber, mul, neg, type Ratio, ratio, toNumber } from '../../lib/math/rational.ts'
import { TWO_TO_NINE } from './patterns.ts'

const SMALL: Readonly<Record<string, number>> = {
  ...Object.fromEntries(
    'zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen'
      .split(' ')
      .map((word, value) => [word, value]),
  ),
  ...Object.fromEntries(
    'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ').map((word, at) => [word, 20 + 10 * at]),
  ),
  dozen: 12,
}
const SCALES: Readonly<Record<string, number>> = {
  hundred: 1e2,
  k: 1e3,
  thousand: 1e3,
  lakh: 1e5,
  m: 1e6,
  mio: 1e6,
  mln: 1e6,
  mil: 1e6,
  million: 1e6,
  b: 1e9,
  bn: 1e9,
  billion: 1e9,
  trillion: 1e12,
}

export const TWO_TO_TEN = `${TWO_TO_NINE}|ten`
export const ONE_TO_TWELVE = `one|${TWO_TO_TEN}|eleven|twelve`
const UNDER_TWENTY = `zero|${ONE_TO_TWELVE}|thirteen|fourteen|fifteen|sixteen|seventeen|eighteen|nineteen`
const TENS = 'twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety'
const ONE_WORD = `(?:(?:${TENS})(?:[- ](?:one|${TWO_TO_NINE})(?![a-zà-ž]))?|${UNDER_TWENTY}|(?:a |half a )?dozen)`
/** "twenty-five", "one hundred and ten", "a thousand", "three million" */
export const WORDS = `(?:(?:(?:${ONE_WORD}|(?:half )?an?) )?(?:hundred(?: thousand| million)?|thousand|million|billion|trillion)(?: and ${ONE_WORD})?|${ONE_WORD})(?![a-zà-ž])`

/** Groups of three may be parted by a comma, an apostrophe, a narrow space, or points where there are two of them. */
const GROUPED = String.raw`\d{1,3}(?:(?:,\d{3})+|(?:['’\u00a0\u202f]\d{3})+|(?:\.\d{3}){2,}|(?<!\d \d{1,3})(?: \d{3})+(?= (?:req|call|error|fail|order|payment|user|event|message|transaction|total|bad|good|were|of\b|out of|EUR|USD|GBP|CHF))|(?: \d{3})* 000)(?!\d)(?:\.\d+(?!\d))?`
/** A comma parts a list too: "3,2", "120,95,80". After one digit it's only a decimal point if a unit follows. */
const COMMA = String.raw`(?<!\d,)(?:(?:\d{2,}|0),\d{1,5}(?!\d|[.,]\d)|\d,\d{1,2}(?=\s?(?:[%€]|[xkhmsdwy]\b|[kmgt]b|ms|sec|mi[nol]|hour|hr|stund|day|week|month|year|percent|times|eur)))`
const DIGITS = String.raw`(?:\d{1,3}(?:\.\d{3})+,\d{1,2}(?!\d)|${GROUPED}|\d+(?:\.\d+)?e[+-]?\d{1,2}(?![a-zà-ž\d])|\d+\.\d+|${COMMA}|\d+|(?<![.a-z])\.\d+)`
/** "12m requests": of things, `m` is millions. */
export const MILLIONS = String.raw`m(?= (?:(?:total|http|api|good|valid|failed|bad|monthly|daily) ){0,2}(?:req|requests?|queries|(?:req|call|event|message|msg|hit|order|visit|page ?view|payment|transaction|job|row|record|write|read|user|item)s)\b)`
const SCALE = String.raw`(?:(?-i:[kKMB])(?![a-zà-ž0-9])| (?-i:M)(?![a-zà-ž0-9])|${MILLIONS}|(?<=\.\d{1,3})b\b|\s?(?:hundred|thousand|lakhs?|millions?|mio|mln|mil|billions?|bn|trillion)(?![a-zà-ž]))`
export const NUMBER = `(?:${DIGITS}${SCALE}?|${WORDS})`

const WRITTEN = /^([\d.,'’\s]*\d(?:e[+-]?\d{1,2})?)\s?([a-zà-ž]*)$/i
const BY_POINTS = /^\d{1,3}(?:(?:\.\d{3})+,\d+|(?:\.\d{3}){2,})$/
const BY_COMMAS = /^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/

/**
 * The value of a text that `NUMBER` matches; undefined for anything else.
 * @param isShare a comma before three digits is a decimal point too: "99,995"
 */
export function readNumber(text: string, isShare = false): Ratio | undefined {
  const [, written, scale = ''] = WRITTEN.exec(text.trim()) ?? []
  if (written === undefined) {
    const value = inWords(text.toLowerCase())
    return Number.isFinite(value) ? fromNumber(value) : undefined
  }
  const otherMarks = BY_COMMAS.test(written) && !isShare ? /,/g : /['’\s]/g
  const marks = BY_POINTS.test(written) ? /\./g : otherMarks
  const digits = written.replace(marks, '').replace(',', '.')
  const factor = scale === '' ? 1 : SCALES[scale.toLowerCase().replace(/(?<=\w{4})s$/, '')]
  return typeof factor === 'number' && /^(?:\d*\.)?\d+(?:e.+)?$/i.test(digits)
    ? mul(decimal(digits), ratio(factor))
    : undefined
}

/** In a sentence, "120.000" and "5.000" are thousands as much of Europe writes them. */
export const isThousands = (text: string): boolean => /^\D*(?:\d{3}\.\d{3}|(?!9\d)\d{1,2}\.000)(?![\d.,])/.test(text)

/** What a number most likely means in a sentence; NaN if it's none. */
export function numberOf(text: string): number {
  const amount = readNumber(text)
  return amount ? exact(toNumber(amount) * (isThousands(text) ? 1000 : 1)) : Number.NaN
}

// biome-ignore lint/complexity/noExcessiveCognitiveComplexity: a small state machine with one line for each kind of word.
function inWords(text: string): number {
  let sum = 0
  // `last` is the group that is being read, such as "two hundred". It's NaN until the first number.
  let last = Number.NaN
  for (const word of text.trim().split(/[- ]+/)) {
    if (word === 'and') continue
    const scale = SCALES[word]
    const small = SMALL[word]
    if (scale !== undefined) last = (Number.isNaN(last) ? 1 : last) * scale
    else if (word === 'a' || word === 'an') last = Number.isNaN(last) ? 1 : last
    else if (word === 'half') last = 0.5
    else if (word === 'dozen') last = (Number.isNaN(last) ? 1 : last) * 12
    else if (small !== undefined) {
      // A small number starts a new group. A 1 before it is taken for the article, and isn't added.
      sum += Number.isNaN(last) || last === 1 ? 0 : last
      last = small
    } else return Number.NaN
  }
  return sum + last
}

/** Without the noise of binary fractions: 2.3 million is 2300000. */
export const exact = (value: number): number => Number(value.toPrecision(13))

/** The share that so many percent are: "99,95", "-5", "ninety-nine point nine five". */
export function readPercent(text: string): Ratio | undefined {
  const [whole = '', digits] = text.toLowerCase().replace(/^[-−]/, '').split(' point ')
  const written =
    digits === undefined
      ? whole
      : `${inWords(whole)}.${digits
          .trim()
          .split(/[\s-]+/)
          .map(inWords)
          .join('')}`
  const percent = readNumber(written, true)
  return percent && mul(/^[-−]/.test(text) ? neg(percent) : percent, ratio(1, 100))
}

const PARTS = ['half', 'third', 'quarter', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth']

/** "A third", "two fifths of users", "every 20th" */
export function readFraction(text: string): Ratio {
  const [, count = '', name = ''] = FRACTION.exec(text.toLowerCase()) ?? []
  const parts = Number.parseInt(name, 10) || Math.max(PARTS.indexOf(name.replace('fourth', 'quarter')), 0) + 2
  return ratio(readNumber(count)?.n ?? 1, parts)
}
const FRACTION = new RegExp(String.raw`^(?:(\w+) )?(${PARTS.join('|')}|fourth|\d+th)`)

/** What a prefix of bits or bytes multiplies by: 1000 for "k", 1024 for "Ki". */
export const sizeOf = (prefix = ''): Ratio =>
  ratio((prefix.length === 2 ? 1024n : 1000n) ** BigInt(' kmgtp'.indexOf(prefix.charAt(0).toLowerCase())))
