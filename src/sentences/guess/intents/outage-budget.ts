// The plainest question: one outage, one SLO, what's left? It's read by the same rules as a logged incident, so both give the same number.

import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { asksForMore, budgetOf, isSloWindow } from '../../../features/budgets/typed/outage-words.ts'
import { periodIn } from '../../../values/period.ts'
import { scan } from '../../../values/scan/scan.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import { typedTarget } from '../../../values/values.ts'
import { questionOf } from '../../sum-facts/recall.ts'
import { unstatedIn } from '../numbers/unstated.ts'

const ASKS_LEFT = /\bbudget\b[^.,]*\b(?:left|used|remain\w*)\b|\bwhat'?s left\b/i

/** Undefined unless the SLO has a clause of its own, and rules place every other value. */
export function budgetOfSentence(message: Message, { clock }: ReaderContext): Candidate | undefined {
  const { text, unquotedText, mood, clauses } = message
  if (text !== unquotedText || !ASKS_LEFT.test(text) || asksForMore(text, message.report) || mood === 'hypothetical')
    return undefined
  const [target, other] = message.targets
  const promise = clauses.find(({ values }) => values.some(({ from }) => from === target?.from))
  if (!target || other || !promise || !/\b(?:sl[oa]|target)\b/i.test(promise.text)) return undefined
  const rest = text.replace(promise.text, '')
  const [window, ...more] = scan(promise.text).filter((each) => each.text !== target.text)
  if (more[0] || (window && !isSloWindow(window)) || /calendar/i.test(text) || periodIn(rest)) return undefined
  // Whether planned work counts, and what was spent before, is for the learned reader.
  if (/\b(?:counts?|already|before|had .{1,20} left)\b/i.test(rest)) return undefined
  if (clauses.flatMap(({ values }) => values).length < message.values.length) return undefined
  const { report } = message
  const candidate = budgetOf(report, typedTarget(target).replace('%', ''), window && lengthAsTyped(window.value))
  const question = candidate && questionOf(candidate.call, clock)
  if (!question || unstatedIn(text, question.facts)) return undefined
  // The question's own outages already lack their time in planned work.
  if (candidate.call.raw.excluded?.includes(':')) return { ...candidate, isCertain: true, next: { question } }
  const outages = report.outages.filter(({ planned }) => !planned)
  return { ...candidate, isCertain: true, next: { question: { ...question, facts: { ...question.facts, outages } } } }
}
