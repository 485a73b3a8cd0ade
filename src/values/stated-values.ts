// Lists each date, time, share, count, severity and known name of a text, whatever was read from it.
//
// A reader can't report what it never saw, so this looks at the text again without knowing its layout. `unused.ts` then says which of
// these a result lacks.

import { overlap } from './kind.ts'
import { type Placement, placeValues } from './outage/place.ts'
import { AUDIENCE, type OutageRole, TROUBLE } from './outage/roles.ts'
import { exact } from './scan/numbers.ts'
import { matchesOf } from './scan/patterns.ts'
import { severitiesIn } from './severity.ts'
import type { SloName } from './slo-names.ts'
import { sloNamesIn } from './slo-names-in.ts'
import type { ScannedKind, ScannedValue, TextRange } from './types.ts'

type MentionKind = 'date' | 'period' | 'time' | 'length' | 'share' | 'count' | 'severity' | 'name'

export interface Mention extends TextRange {
  readonly kind: MentionKind
  readonly text: string
  /** The part of its sentence that it stands in, and the whole sentence. */
  readonly phrase: string
  readonly sentence: string
  /** Where it begins in that sentence. */
  readonly offset: number
  /** What it would be in the report of an outage. A severity and a name have neither. */
  readonly role?: OutageRole
  readonly value?: ScannedValue
}

const KINDS: Partial<Record<ScannedKind, MentionKind>> = {
  day: 'date',
  period: 'period',
  time: 'time',
  range: 'time',
  length: 'length',
  percent: 'share',
  part: 'share',
  number: 'count',
  times: 'count',
}

/** A sentence, or 400 characters of an endless one. Each is read by itself, so the time grows no faster than the text. */
const SENTENCE = /\S.{0,400}?(?:(?<!\b[ap]\.m)[.!?](?=\s)|$)|\S.{0,400}(?=\s)|\S{1,400}/gm

export const sentencesIn = (text: string): string[] => matchesOf(text, SENTENCE).map(([sentence]) => sentence)

function mentionsInSentence(sentence: string, names: readonly SloName[]): Mention[] {
  const named = (kind: MentionKind, { from, to }: TextRange): Mention => ({
    kind,
    from,
    to,
    text: sentence.slice(from, to),
    phrase: sentence,
    sentence,
    offset: from,
  })
  const words = [
    ...severitiesIn(sentence).map((range) => named('severity', range)),
    ...(names.length > 0 ? sloNamesIn(sentence, names) : []).map((range) => named('name', range)),
  ]
  const valued = ({ value, role, phrase }: Placement): Mention[] => {
    const kind = KINDS[value.kind]
    const isInWord = words.some((word) => overlap(word, value))
    return kind && !isInWord
      ? [{ ...named(kind, value), phrase: phrase.replace(/^[\s(–—-]+|[\s,.;)]+$/g, ''), role, value }]
      : []
  }
  return [...words, ...placeValues(sentence).flatMap(valued)].sort((a, b) => a.from - b.from)
}

/** In order. @param names the names that are known, such as those of saved SLOs */
export const findMentions = (text: string, names: readonly SloName[] = []): Mention[] =>
  matchesOf(text, SENTENCE).flatMap(({ 0: sentence, index }) =>
    mentionsInSentence(sentence, names).map((each) => ({ ...each, from: each.from + index, to: each.to + index })),
  )

/** The words around it say that something was down or failed. */
export const isOfTrouble = ({ phrase }: Mention): boolean => TROUBLE.test(phrase)

/** A share or a length of the error budget follows from the outage, and doesn't change it. */
export const isOfBudget = (words: string): boolean => words.toLowerCase().includes('budget')

/** It says outright which part of users or requests was hit, or which was spared. */
export const isStatedImpact = ({ role, phrase }: Mention): boolean =>
  (role === 'hit' || role === 'spared') && AUDIENCE.test(phrase)

/** The percent that a share would give an outage. Undefined if it can't be one: a metric, a target, a budget, or 0%, or over 100%. */
export function percentHit({ kind, role, value, phrase }: Mention): number | undefined {
  if (kind !== 'share' || role === 'aside' || !value || isOfBudget(phrase)) return undefined
  // "A 503 in 2026" isn't one in four.
  if (/ in 20\d\d$/.test(value.text) && !value.text.endsWith('000')) return undefined
  const percent = exact(role === 'spared' ? 100 - 100 * value.value : 100 * value.value)
  const isTarget = role !== 'spared' && percent >= 99 && percent < 100
  return percent > 0 && percent <= 100 && !isTarget ? percent : undefined
}
