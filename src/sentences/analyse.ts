// Takes a message apart, once: its values, names, clauses and mood. The costly parts are only worked out when they're asked for.

import type { ReaderContext } from '../core/context.ts'
import type { Clause, Message } from '../core/message.ts'
import { compact } from '../core/reply.ts'
import { otherServiceIn } from '../features/incidents/log/extent.ts'
import { hasAnyOf } from '../lib/format/phrases.ts'
import { addressesIn, withoutAddresses } from '../lib/format/text.ts'
import { overlap, replaceRange } from '../values/kind.ts'
import { CAUSE, clausesIn, indexOfNoteColon } from '../values/outage/clauses.ts'
import { readReport } from '../values/outage/report.ts'
import { isCommonWord } from '../values/outage/vocabulary.ts'
import { periodIn } from '../values/periods/period.ts'
import { NAME, nameKey, type SloName } from '../values/slo-names.ts'
import { sloNamesIn } from '../values/slo-names-in.ts'
import type { TextRange } from '../values/types.ts'
import { blankOut, targetsIn, valuesIn, withoutDenied } from '../values/values.ts'
import { asksOfOldFix, asksOfPast } from './alerts/questions.ts'

const QUOTATIONS = [/```[\s\S]*?```/g, /`[^`\n]*`/g, /^[^\S\n]*>.*$/gm, /<?https?:\/\/[^\s>]+>?/g]

/** "SLO `99.9%`" is formatting, not a quote. */
const VALUE_IN_CODE = /(?<![`\w])`(\d[\d.,:]* ?[%a-z]{0,7})`(?!`)/g

/** Removes the marks of code and quotes, so that the quoted words count as the author's own. */
export const stripCodeAndBlockquoteMarks = (text: string): string => text.replace(/[`>]/g, ' ').trim()

/** The part of a message that its author says to us. */
function withoutQuotations(text: string): string {
  const unquotedText = QUOTATIONS.reduce(
    (line, pattern) => line.replace(pattern, ' '),
    text.replace(VALUE_IN_CODE, '$1'),
  ).trim()
  return unquotedText === '' ? stripCodeAndBlockquoteMarks(text) : unquotedText
}

/** Something that hasn't happened, or may not have. */
const IMAGINED =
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

/** The word of a text that only begins an SLO's name, such as "db" where there are db-east and db-west. */
function partOfName(text: string, slos: readonly SloName[]): string | undefined {
  const starts = new Set(slos.map(({ key }) => key.split(/[ _-]/, 1)[0]))
  return text.match(/\p{L}+/gu)?.find((word) => starts.has(nameKey(word)) && !isCommonWord(word))
}

function moodOf(head: string, asks: boolean): Message['mood'] {
  if (IMAGINED.test(head)) return 'hypothetical'
  if (asks) return 'question'
  return ORDER.test(head) ? 'order' : 'statement'
}

function once<T>(make: () => T): () => T {
  let cached: { value: T } | undefined
  return () => {
    cached ??= { value: make() }
    return cached.value
  }
}

/** The part of a text in this range, with the names and values that lie inside it. */
function clauseAt(range: TextRange, text: string, sloNames: readonly TextRange[], values: Clause['values']): Clause {
  const { from, to } = range
  const isInside = (inner: TextRange): boolean => from <= inner.from && inner.to <= to
  const names = sloNames.filter(isInside)
  const masked = names.reduceRight((line, name) => replaceRange(line, name, NAME), text.slice(0, to)).slice(from)
  return {
    text: text.slice(from, to).trim(),
    masked: masked.replace(/^ [-–—]+ /, '').trim(),
    names: [...new Set(names.map((name) => text.slice(name.from, name.to)))],
    values: values.filter(isInside),
  }
}

/** "Could you log it?" has a question mark, but is a polite order. */
const isQuestion = ({ masked }: Clause, isPolite: boolean): boolean =>
  QUESTION.test(isPolite ? masked.replace(POLITE, '').replaceAll('?', '') : withoutAddresses(masked))

/** For "checkout was down 10m, what's left?", that's the name, the length, a stated clause and the mood 'question'. */
export function analyse(
  text: string,
  { slos, clock, thread }: Omit<ReaderContext, 'context'>,
  { hasGaps = false, isCommand = false } = {},
): Message {
  const unquotedText = withoutQuotations(text)
  const sloNames = slos.length > 0 ? sloNamesIn(text.slice(0, LONGEST_SENTENCE), slos) : []
  const links = addressesIn(text)
  const values = valuesIn(text).filter((value) => !links.some((link) => overlap(link, value)))
  const head = text.slice(0, indexOfNoteColon(text))
  const isPolite = POLITE.test(head)
  const parts = clausesIn(head).map((range) => {
    const clause = clauseAt(range, text, sloNames, values)
    return { range, clause, asks: isQuestion(clause, isPolite) }
  })
  const asks = parts.some((part) => part.asks)

  // A value in a name, or in the reason for an outage, isn't a target or a period.
  const stated = once(() => {
    const causes = parts.filter(({ clause }) => CAUSE.test(clause.text)).map(({ range }) => range)
    const linksInReach = links.filter(({ to }) => asks || to <= head.length)
    return withoutDenied(blankOut(asks ? text : head, [...sloNames, ...linksInReach, ...causes]))
  })
  const targets = once(() => targetsIn(stated()))
  const period = once(() => periodIn(stated()))
  const name = once(() => {
    const { names, masked } = clauseAt(
      { from: 0, to: Math.min(head.length, LONGEST_SENTENCE) },
      text,
      sloNames,
      values,
    )
    return names[0] ?? partOfName(masked, slos) ?? otherServiceIn(masked, slos)
  })
  const report = once(() => {
    const mayNameOther = sloNames.length === 0 && (slos.length > 0 || /\blog\b/i.test(head))
    const otherName = mayNameOther ? rangeOf(name(), text) : []
    // A question without values, such as "what's left?", says nothing about the outage, unless it imagines one.
    const questions = parts
      .filter(({ clause, asks }) => asks && clause.values.length === 0 && !IMAGINED.test(clause.text))
      .map(({ range }) => range)
    const skipped = [...sloNames, ...otherName, ...questions, ...links, ...targets(), ...compact([period()])]
    return readReport(text, clock, skipped)
  })

  return {
    ...clauseAt({ from: 0, to: text.length }, text, sloNames, values),
    unquotedText,
    hasGaps,
    isCommand,
    followsSum: thread.question !== undefined,
    asks,
    mood: moodOf(head, asks),
    asksOfPast: asksOfPast(unquotedText) || asksOfOldFix(unquotedText),
    handsOutTask: handsOutTask(unquotedText),
    clauses: parts.filter((part) => !part.asks).map(({ clause }) => clause),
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

/** Where a name first stands in the text, or nothing if it isn't there. */
function rangeOf(name: string | undefined, text: string): TextRange[] {
  if (name === undefined || !text.includes(name)) return []
  const from = text.indexOf(name)
  return [{ from, to: from + name.length }]
}

export const CORRECTS =
  /\b(?:no|nope|nah|sorry|soz|oops|actually|in (?:fact|truth|reality)|wait|hang on|scratch|correct(?:ion)?|wrong|typo|my (?:bad|mistake)|to be exact|meant?|make (?:that|it)|change|edit|update|amend|adjust|fix|set|mark|should (?:be|have)|not|instead|turns out|more like|closer to)\b/i
export const ANOTHER =
  /\b(?:another|again|plus|also|add|more(?! like)|extra|additional|further|on top|second (?:one|outage|incident)|and then)\b/i

/** Without one of these a message doesn't ask for the budget, however little else fits. */
export const OF_BUDGET =
  /\b(?:budgets?|sl[oa]s?|targets?|left|leaves? us|remain\w*|(?:head)?room|runway|spare|margin|allowance|breach\w*|bl[eo]wn?|burn\w*|spen[dt]|downtime|minutes|uptime|availability|cost|damage|afford|red|green|stand|doing|looking|status|numbers|(?:we|still) (?:over|under|within|inside|ok|good|fine|safe)|how bad|theservice)\b/i

export const ASKS_WHEN = /\b(?:when|how (?:long|many days) (?:until|till|before)|how soon)\b(?! (?:did|was|were)\b)/i

export const RECOVERS =
  /\b(?:recover|reset|refill|replenish|renew)\w*|\b(?:(?:com|get)\w* )?back(?: (?:with)?in| inside| under)?\b|\b(?:roll|drop|fall|age)s? (?:off|out)\b|\b(?:deploy|ship|release|green|met|ok|slo|budget) again\b/i
