// Parses values that are written in words ("hourly", "no data loss") or followed by words that belong to them ("2% a year").

import type { Ratio } from '../lib/math/rational.ts'
import { type Spot, spotOfMatch, spotsOfKind, UNSAID, type ValueKind } from './kind.ts'
import { unlabelledIf } from './labelled-values.ts'
import { compile } from './scan/patterns.ts'

/** Extends a kind so that it also takes words that follow its value and add nothing, such as "a year" in "2% a year". */
export const withTrailingWords = <T>(kind: ValueKind<T>, tail: RegExp): ValueKind<T> => ({
  ...kind,
  spot: (passage): readonly Spot[] =>
    spotsOfKind(kind, passage).map((spot) => {
      const more = tail.exec(passage.text.slice(spot.to))
      return more?.index === 0 ? { ...spot, to: spot.to + more[0].length } : spot
    }),
})

/** Extends a kind so that it takes "1 billion" from "two of 1 billion". */
export const ofWhole = <T>(kind: ValueKind<T>): ValueKind<T> => ({
  ...kind,
  spot(passage): readonly Spot[] {
    const found = passage.quantities.find((each) => each.kind === 'of' && each.part.n <= 2n)
    const [, whole] = (found && /\sof\s(?:(?:the|all|our|my|these)\s)*(.+)$/iu.exec(found.text)) ?? []
    return found && whole !== undefined ? [{ ...found, text: whole }] : spotsOfKind(kind, passage)
  },
})

const isInDigits = ({ text }: Spot): boolean => /\d|hundred|thousand|million|billion/i.test(text)

/** The same kind, for numbers that are written in digits or as large ones: "until two are the same" counts nothing. */
export const inDigits = <T>(kind: ValueKind<T>): ValueKind<T> => ({
  ...kind,
  spot: (passage): readonly Spot[] =>
    spotsOfKind(kind, { ...passage, quantities: passage.quantities.filter(isInDigits) }),
})

const LARGE: Readonly<Record<string, number>> = { trillion: 12, quadrillion: 15 }
const LARGE_NUMBER = new RegExp(
  String.raw`(?<![\p{L}\p{N}.,])(\d{1,6}(?:\.\d{1,6})?|an?|one) (${Object.keys(LARGE).join('|')})s?(?!\p{L})`,
  'iu',
)

/** The same kind, for "1 trillion" and "a quadrillion" too. */
export const inTrillions = <T>(kind: ValueKind<T>): ValueKind<T> => ({
  ...kind,
  spot(passage): readonly Spot[] {
    const match = LARGE_NUMBER.exec(passage.text)
    if (!match) return spotsOfKind(kind, passage)
    const [, count = '', scale = ''] = match
    return spotOfMatch(match, `${/\d/.test(count) ? count : '1'}e${LARGE[scale.toLowerCase()]}`)
  },
})

/** Extends a kind with words for its values. With `[/hourly/, '1h']`, it spots "hourly" and reads it as "1h". */
export const withSynonyms = <T>(kind: ValueKind<T>, words: readonly (readonly [RegExp, string])[]): ValueKind<T> => ({
  ...kind,
  ...unlabelledIf(kind, (text) => words.some(([pattern]) => pattern.test(text))),
  read: (text, context) =>
    kind.read(words.find(([pattern]) => anchorPattern(pattern).test(text))?.[1] ?? text, context),
  spot(passage): readonly Spot[] {
    const [first] = words
      .flatMap(([pattern, text]) => spotOfMatch(pattern.exec(passage.text), text))
      .sort((a, b) => a.from - b.from)
    return first ? [first] : spotsOfKind(kind, passage)
  },
})

const anchorPattern = (pattern: RegExp): RegExp => compile(`^\\s*(?:${pattern.source})\\s*$`, pattern.flags)

const NO_LOSS =
  /(?<![\p{L}\d])(?:(?:rpo|recovery point(?: objective)?)\s*(?:=|:|of|is|must be)?\s*(?:0|zero|none)(?![\p{L}\d]|[.,]\d)|(?:no|zero|without(?: any)?) (?:(?:data ?)?loss|lost (?:data|writes|orders))|lossless|never lose (?:any )?(?:data|writes?|orders?)|0(?= data loss))/iu

/** Extends a kind of duration so that "no data loss" and "none" are 0s. */
export const orNothing = (kind: ValueKind<Ratio>): ValueKind<Ratio> =>
  withSynonyms(kind, [
    [NO_LOSS, '0s'],
    [/^\s*(?:0|zero|none|nothing)\s*$/i, '0s'],
  ])

/** The same kind, found in a sentence only if it has one of these words. "A second" and "an hour" are passed over there. */
export const onlyIfMentioned = <T>(kind: ValueKind<T>, words: RegExp): ValueKind<T> => ({
  ...kind,
  spot(passage) {
    if (passage.origin === 'line') return spotsOfKind(kind, passage)
    if (!words.test(passage.whole)) return []
    return spotsOfKind(kind, passage).filter(({ text }) => !/^(?:an?|one)\s+\p{L}+$/iu.test(text))
  },
})

/** The same kind, asked for if a sentence speaks of it without a value: "every service retries" isn't the default of one layer. */
export const askIfImplied = <T>(kind: ValueKind<T>, words: RegExp, question: string): ValueKind<T> => ({
  ...kind,
  spot(passage) {
    const found = spotsOfKind(kind, passage)
    const isUnsaid = found.length === 0 && passage.origin === 'sentence' && !passage.sure && words.test(passage.whole)
    return isUnsaid ? [{ from: 0, to: 0, text: UNSAID }] : found
  },
  question,
})

/** The same kind, only taken by its option's name, so that it takes no value from another option. */
export const byName = <T>({ spot, wants, words, known, ...kind }: ValueKind<T>): ValueKind<T> => kind
