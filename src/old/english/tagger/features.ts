// What the learned weights look at to find the parts of a message. After a change, run `npm run learn -- said`.

import { MENTION } from '../../../format/mentions.ts'
import { cacheRecent } from '../../../runtime/recent.ts'
import { LINK } from '../../../sentences/analyse.ts'
import { EDGE, hashOf, kindOf, mix } from '../../../sentences/models/tokens.ts'
import { matchesOf } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'

export interface Token {
  readonly from: number
  readonly to: number
  readonly word: number
  readonly stem: number
  readonly ending: number
  /** Its capitals, or the kind of value that it belongs to. */
  readonly shape: number
  readonly clause: number
  readonly sentence: number
  /** It's punctuation. */
  readonly isMark: boolean
}

/** A link is one word, and the dot of "*.conf" or "./run" ends no sentence. */
const TOKEN = new RegExp(
  String.raw`${MENTION.source}|${LINK.source}|@?(?:(?<![\p{L}\d.])\*?\.\/?)?[\p{L}\d_]+(?:[.:/-][\p{L}\d]+)*%?|['’]\p{L}+|\n|\S`,
  'gu',
)
export const QUESTION_MARK = hashOf('?')

export const tokensOf = cacheRecent((text): readonly Token[] => {
  const values = scan(text)
  let [clause, sentence] = [0, 0]
  return matchesOf(text, TOKEN).map(({ 0: typed, index: from }) => {
    const low = typed.replace(MENTION, '@').replace(/^@.+/, '@').toLowerCase().replace('’', "'").replace(/\d+/g, '0')
    const value = values.find((each) => each.from <= from && from < each.to)
    const capitals = typed
      .replace(MENTION, '@Xx')
      .replace(/\p{Lu}+/gu, 'X')
      .replace(/\p{Ll}+/gu, 'x')
      .replace(/\d+/g, '0')
    const [word, stem, ending] = [hashOf(low), hashOf(low.slice(0, 5)), hashOf(low.slice(-2))]
    const isMark = '.?!\n,;:-–—('.includes(typed)
    const shape = value ? kindOf(value) : hashOf(capitals)
    const token = { from, to: from + typed.length, word, stem, ending, shape, clause, sentence, isMark }
    if ('.?!\n'.includes(typed)) sentence++
    if (isMark) clause++
    return token
  })
})

/** The feature of a word by itself. One that has no weights is rare, as names are. */
export const wordFeature = ({ word }: Token): number => mix(1, word)

/** So many words on either side count. */
const REACH = 12
const logBucket = (count: number): number => Math.ceil(Math.log2(count + 1) * 1.5)

/** For each token, what tells whether a part begins or goes on there. */
export function edgeFeatures(tokens: readonly Token[], isKnown: (token: Token) => boolean): number[][] {
  const words = tokens.map((token) => (isKnown(token) ? token.word : mix(0, token.shape)))
  const sentences = Map.groupBy(tokens.keys(), (at) => tokens[at]?.sentence)
  const clauses = Map.groupBy(tokens.keys(), (at) => tokens[at]?.clause)
  return tokens.map((token, at) => {
    const word = (by: number): number => words[at + by] ?? EDGE
    const shape = (by: number): number => tokens[at + by]?.shape ?? EDGE
    const ending = (by: number): number => tokens[at + by]?.ending ?? EDGE
    const [sentence = [], clause = []] = [sentences.get(token.sentence), clauses.get(token.clause)]
    const [first = 0, last = 0, opens = 0, closes = 0] = [sentence[0], sentence.at(-1), clause[0], clause.at(-1)]
    const isFirst = Number(at === opens)
    const stems = (from: number, to: number, template: number): number[] =>
      tokens.slice(Math.max(from, at - REACH, 0), Math.min(to, at + REACH)).map(({ stem }) => mix(template, stem))
    return [
      ...new Set([
        wordFeature(token),
        ...[-3, -2, -1, 0, 1, 2, 3].map((by) => mix(2, by, word(by))),
        ...[-2, -1, 0, 1].map((by) => mix(3, by, word(by), word(by + 1))),
        ...[-3, -2, -1, 0].map((by) => mix(10 + by, word(by), word(by + 1), word(by + 2))),
        ...[-1, 0, 1].flatMap((by) => [mix(11, by, shape(by)), mix(12, by, ending(by))]),
        mix(13, shape(-1), shape(0), shape(1)),
        mix(14, word(-1), shape(0)),
        mix(15, word(-1), ending(0)),
        mix(16, word(0), shape(1)),
        mix(17, word(0), ending(1)),
        mix(18, word(-1), word(1)),
        mix(19, logBucket(at - opens), logBucket(closes - at)),
        mix(20, logBucket(at - first), logBucket(last - at), Number(token.sentence === 0)),
        mix(21, Number(token.clause === 0), Number(closes === tokens.length - 1), logBucket(clause.length)),
        mix(22, words[first] ?? 0, Number(tokens[last]?.word === QUESTION_MARK)),
        mix(23, words[opens] ?? 0, words[opens + 1] ?? 0),
        mix(24, words[closes] ?? 0, logBucket(clause.length), isFirst),
        mix(25, word(0), logBucket(at - opens)),
        mix(26, words[closes + 1] ?? 0, words[closes + 2] ?? 0),
        ...clause.slice(0, REACH).map((each) => mix(27, tokens[each]?.shape ?? 0, Math.sign(each - at))),
        ...stems(opens, at, 28),
        ...stems(at + 1, closes + 1, 29),
        ...(isFirst ? [...stems(at, closes + 1, 30), ...stems(first - 6, at, 31)] : []),
      ]),
    ]
  })
}

/** Indexes of tokens: where the words begin that lead to a part, where it begins and ends, and where those end that follow it. */
export type TokenSpan = readonly [before: number, from: number, to: number, after: number]

/** What tells the kind of a part. */
export function kindFeatures(tokens: readonly Token[], [before, from, to, after]: TokenSpan): number[] {
  const word = (at: number): number => tokens[at]?.word ?? EDGE
  const bag = (start: number, end: number, template: number): number[] =>
    tokens
      .slice(start, end)
      .flatMap(({ stem }, at) => [mix(template, stem), mix(template + 1, word(start + at - 1), word(start + at))])
  const partTokens = tokens.slice(from, to)
  const lead = Math.max(before, from - REACH)
  const closing = tokens.findLast(({ sentence }) => sentence === partTokens.at(-1)?.sentence)
  return [
    ...new Set([
      mix(50, logBucket(partTokens.length), Number(closing?.word === QUESTION_MARK)),
      mix(51, word(from)),
      mix(52, word(from), word(from + 1)),
      mix(53, partTokens[0]?.ending ?? 0, partTokens[0]?.shape ?? 0),
      mix(54, word(from - 1)),
      mix(55, word(from - 2), word(from - 1)),
      mix(56, word(from - 1), partTokens[0]?.ending ?? 0),
      mix(57, word(to), word(to + 1)),
      ...partTokens.flatMap(({ word: each, shape }, at) => [
        mix(58, each),
        mix(59, shape),
        mix(60, word(from + at - 1), shape),
      ]),
      // "Did we really miss it" is "did we miss it" with a word in between.
      ...partTokens.flatMap(({ stem }, at) =>
        partTokens.slice(at + 2, at + 4).map((later) => mix(74, stem, later.stem)),
      ),
      mix(75, word(to - 1)),
      ...bag(from, to, 61),
      ...bag(lead, from, 63),
      ...bag(to, Math.min(after, to + REACH), 65),
      // A cue says the same whichever side of the part's edge it has fallen on.
      ...bag(lead, Math.min(to, from + 6), 67),
      // The heading of a list stands before its first item only.
      ...tokens.slice(0, Math.min(lead, 6)).map(({ stem }) => mix(69, stem, word(from - 1))),
    ]),
  ]
}
