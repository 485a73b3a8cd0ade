// Takes a message apart, once: its values, names, clauses and mood. Each part is worked out when an intent first asks for it.

import type { ReaderContext } from '../core/context.ts'
import type { Clause, Message } from '../core/message.ts'
import { otherServiceIn } from '../features/incidents/log/extent.ts'
import { hasAnyOf } from '../lib/format/phrases.ts'
import { addressesIn, withoutAddresses } from '../lib/format/text.ts'
import { CAUSE, clausesIn, indexOfNoteColon } from '../values/outage/clauses.ts'
import { readReport } from '../values/outage/report.ts'
import { isCommonWord } from '../values/outage/vocabulary.ts'
import { periodIn } from '../values/period.ts'
import { NAME, nameKey, type SloName } from '../values/slo-names.ts'
import { sloNamesIn } from '../values/slo-names-in.ts'
import { overlap } from '../values/spots.ts'
import type { TextRange } from '../values/types.ts'
import { blankOut, targetsIn, valuesIn, withoutDenied } from '../values/values.ts'
import { asksOfOldFix, asksOfPast } from './alerts/questions.ts'

const PLAIN_YES = 'y|yes|yep|yeah|yup|sure|ok|okay|please'

const NOT_THEIRS = [/```[\s\S]*?```/g, /`[^`\n]*`/g, /^[^\S\n]*>.*$/gm, /<?https?:\/\/[^\s>]+>?/g]

/** "SLO `99.9%`" is formatting, not a quote. */
const VALUE_IN_CODE = /(?<![`\w])`(\d[\d.,:]* ?[%a-z]{0,7})`(?!`)/g

/** With what is quoted as if its author said it. */
export const stripCodeAndBlockquoteMarks = (text: string): string => text.replace(/[`>]/g, ' ').trim()

/** The part of a message that its author says to us. */
function withoutQuotations(text: string): string {
  const unquotedText = NOT_THEIRS.reduce(
    (left, pattern) => left.replace(pattern, ' '),
    text.replace(VALUE_IN_CODE, '$1'),
  ).trim()
  return unquotedText === '' ? stripCodeAndBlockquoteMarks(text) : unquotedText
}

const YES = new RegExp(
  String.raw`^(?=.*\b(?:${PLAIN_YES}|right|correct|exactly|do|go|confirm\w*|save|remember|one|first|good)\b)(?:[\s,]*\b(?:${PLAIN_YES}|(?:that's )?(?:right|correct)|exactly|do(?: it)?|go (?:ahead|for it)|sounds good|confirm(?:ed)?|(?:save|remember|(?<=(?:yes|yep|yeah|sure|ok),? )log)(?: it| that)?|that one|(?:the )?first(?: one)?|(?<=(?:yes|yep|yeah|sure),? )thanks)\b){1,5}[\s.!]*$`,
  'i',
)
const NO =
  /^(?:[\s,]*\b(?:no|nope|nah|neither|cancel|never ?mind|don't|leave it|not that|(?<=no,? )thanks)\b){1,4}[\s.!]*$/i

/** Something that hasn't happened, or may not have. */
export const IMAGINED =
  /\b(?:(?:what)?if|scenario|counterfactual|thought experiment|suppose|supposing|imagine|assume|assuming|hypothe\w+|argument's sake|sake of argument|pretend|in (?:that )?case|(?:let'?s|^) ?say|would(?! you| like)|afford|maybe|might|perhaps)\b/i
const QUESTION =
  /\?|\b(?:but|so|and) how (?:much|many|long)\b|^\W*(?:(?:and|so|but|ok) )?(?:remind (?:me|us),? (?:what|how|why)|what(?! an? )|whats|how|hows|why|who|which(?! (?:is|was) (?:how|why|when|what|where)\b)|when|where|(?:is|are|was|were|did|do|does|has|have|can|could|should|shall|will) (?:we|i|you|it|that|this|there|the|any\w+|some\w+|theservice))\b/i
const POLITE = /(?<!how )\b(?:can|could|would|will) (?:you|u)\b|\b(?:please|pls)\b/i
/** A verb with its object. "Drop the table" is an order, and "drop in throughput" a symptom. */
const ORDER =
  /(?:^\W*(?:(?:ok|now|also|and|then),? )?|\b(?:please|pls|kindly|(?:can|could|would|will) (?:you|u))(?: also| please)? )(?:add|ask|assign|call|change|check|close|create|delete|draft|drop|edit|email|fetch|file|fix|generate|import|invite|keep|log|look|mark|move|notify|open|page|pause|ping|post|pull|put|record|remind|remove|rename|restart|run|save|schedule|send|set|share|skip|stop|summari[sz]e|update|write)(?: up)? (?:the|that|this|these|it|an?|me|us|my|our|to|yesterday's|\d)/i

const handsOutTask = hasAnyOf('can someone, can somebody, could someone, could somebody, who can take, who wants to')

/** Longer messages are stories or pastes, in which no SLO's name is looked for. */
export const LONGEST_SENTENCE = 600

export const namesIn = (text: string, slos: readonly SloName[]): readonly TextRange[] =>
  sloNamesIn(text.slice(0, LONGEST_SENTENCE), slos)

/** "db", where there are db-east and db-west. */
function partOfName(text: string, slos: readonly SloName[]): string | undefined {
  const starts = new Set(slos.map(({ key }) => key.split(/[ _-]/, 1)[0]))
  return text.match(/\p{L}+/gu)?.find((word) => starts.has(nameKey(word)) && !isCommonWord(word))
}

function moodOf(head: string, asks: boolean): Message['mood'] {
  if (IMAGINED.test(head)) return 'hypothetical'
  if (asks) return 'question'
  return ORDER.test(head) ? 'order' : 'statement'
}

function agreementIn(text: string): boolean | undefined {
  if (YES.test(text)) return true
  return NO.test(text) ? false : undefined
}

function once<T>(make: () => T): () => T {
  let made: { value: T } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}

export function analyse(
  text: string,
  { slos, clock, thread }: Omit<ReaderContext, 'context'>,
  { hasGaps = false, isCommand = false } = {},
): Message {
  const unquotedText = withoutQuotations(text)
  const mentions = slos.length > 0 ? namesIn(text, slos) : []
  const links = addressesIn(text)
  const values = valuesIn(text).filter((value) => !links.some((link) => overlap(link, value)))
  function clauseAt({ from, to }: TextRange): Clause {
    const isInside = (each: TextRange): boolean => from <= each.from && each.to <= to
    const named = mentions.filter(isInside)
    const masked = named.reduceRight(
      (rest, each) => rest.slice(0, each.from) + NAME + rest.slice(each.to),
      text.slice(0, to),
    )
    return {
      text: text.slice(from, to).trim(),
      masked: masked
        .slice(from)
        .replace(/^ [-–—]+ /, '')
        .trim(),
      names: [...new Set(named.map((each) => text.slice(each.from, each.to)))],
      values: values.filter(isInside),
    }
  }
  const head = text.slice(0, indexOfNoteColon(text))
  const isPolite = POLITE.test(head)
  const parts = clausesIn(head).map((range) => {
    const clause = clauseAt(range)
    return {
      range,
      clause,
      asks: QUESTION.test(
        isPolite ? clause.masked.replace(POLITE, '').replaceAll('?', '') : withoutAddresses(clause.masked),
      ),
    }
  })
  const asks = parts.some((each) => each.asks)
  // A value in a name, or in the reason for an outage, isn't a target or a period.
  const stated = once(() =>
    withoutDenied(
      blankOut(asks ? text : head, [
        ...mentions,
        ...links.filter(({ to }) => asks || to <= head.length),
        ...parts.flatMap(({ range, clause }) => (CAUSE.test(clause.text) ? range : [])),
      ]),
    ),
  )
  const targets = once(() => targetsIn(stated()))
  const period = once(() => periodIn(stated()))
  const name = once(() => {
    const { names, masked } = clauseAt({ from: 0, to: Math.min(head.length, LONGEST_SENTENCE) })
    return names[0] ?? partOfName(masked, slos) ?? otherServiceIn(masked, slos)
  })
  const report = once(() => {
    const stranger = mentions.length === 0 && (slos.length > 0 || /\blog\b/i.test(head)) ? name() : undefined
    const unknown =
      stranger === undefined ? [] : [{ from: text.indexOf(stranger), to: text.indexOf(stranger) + stranger.length }]
    const questions = parts.flatMap(({ range, clause, asks }) =>
      asks && clause.values.length === 0 && !IMAGINED.test(clause.text) ? range : [],
    )
    return readReport(text, clock, [
      ...mentions,
      ...unknown.filter(({ from }) => from >= 0),
      ...questions,
      ...links,
      ...targets(),
      ...[period() ?? []].flat(),
    ])
  })
  return {
    ...clauseAt({ from: 0, to: text.length }),
    unquotedText,
    hasGaps,
    isCommand,
    followsSum: thread.question !== undefined,
    asks,
    mood: moodOf(head, asks),
    agrees: agreementIn(text),
    asksOfPast: asksOfPast(unquotedText) || asksOfOldFix(unquotedText),
    handsOutTask: handsOutTask(unquotedText),
    clauses: parts.flatMap((each) => (each.asks ? [] : each.clause)),
    get targets() {
      return targets()
    },
    get period() {
      return period()?.period
    },
    get name() {
      return name()
    },
    get report() {
      return report()
    },
  }
}
