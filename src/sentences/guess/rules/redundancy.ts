// Keeps the reader from assuming redundancy. Four parts at 99.9% give 99.6% in series and twelve nines in parallel, so several things are
// only copies if the message says so.

import { availabilityCall, type Call } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { type Facts, type Question, without } from '../../../core/question.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { ITS_LINE, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { areInterchangeable, joinsIn, usualJoin } from '../../sum-facts/joins.ts'
import { isPercent, percentOf } from '../../sum-facts/parts.ts'
import { inSeries, systemText } from '../../sum-facts/system.ts'
import { knownIn } from '../../sum-facts/thread.ts'
import type { Rule } from '../intent.ts'

/** Whether the call counts on a copy to stand in, although no number says how many are needed. */
function countsOnCopies({ form }: Call, { parts = [], copies = 1, need, joined }: Facts): boolean {
  if (need !== undefined) return false
  if (form === 'redundancy') return true
  return parts.some((part) => (part.copies ?? 1) > 1 && part.need === undefined) || (copies > 1 && joined !== 'all')
}

function firstPercentIn(option = ''): number | undefined {
  const figure = scan(option).find((value) => isPercent(value) || value.kind === 'number')
  return figure && percentOf(figure)
}

/** Rebuilds the facts of a call on redundancy from its options, since the router makes that call without any. */
function questionFromCall({ form, raw }: Call): Question | undefined {
  if (form !== 'redundancy' || raw.need) return undefined
  const percent = firstPercentIn(raw.part)
  const target = firstPercentIn(raw.target)
  const copies = scan(raw.count ?? '')[0]?.value
  return percent ? { wanted: 'copies', facts: omitUndefined({ parts: [{ percent }], copies, target }) } : undefined
}

/** Asks "Do you need both, or is one enough?", with a button for each. */
function askHowJoined(question: Question, call: Call): Refusal {
  const { facts } = question
  const { parts = [], copies } = facts
  const groups = parts.filter((part) => (part.copies ?? 1) > 1)
  const count = copies ?? groups[0]?.copies ?? parts.length
  const counted = count === 2 ? 'both' : `all ${count}`
  const all = groups[1] || count < 2 ? 'all of them' : counted
  const isFlat = call.form === 'compose' && !groups[0]
  const choices = [
    { label: `I need ${all}`, call: inSeries(facts).call },
    {
      label: 'One is enough',
      call: isFlat ? availabilityCall('compose', { system: systemText({ ...facts, joined: 'any' }) }) : call,
    },
  ]
  const understood = { call, question: { ...question, facts: without(facts, ['joined']) } }
  return new Refusal('missing', `Do you need ${all}, or is one enough?`, ITS_LINE).offering(choices, understood)
}

/** Whether the words leave open if a system's parts are all needed or stand in for each other, as "4 servers behind a balancer" does. */
function isJoinUnclear({ form }: Call, { parts = [], copies = 1, need, joined }: Facts, text: string): boolean {
  if (form !== 'compose' || need || (parts.length < 2 && copies < 2)) return false
  // Services usually stand in series, and "backup" may only be the name of one.
  const restsOnName = joinsIn(text).any && !joinsIn(text.toLowerCase().replaceAll('backup', '')).any
  if (joined === 'any' && restsOnName && usualJoin(text) === 'all') return true
  const mayBeCopies = areInterchangeable(text) || (words(text).includes('behind') && usualJoin(text) !== 'all')
  // Copies that were only assumed to be all needed are in doubt if they sound interchangeable or stand "behind" something.
  return !joined || (joined === 'all' && copies > 1 && mayBeCopies && !joinsIn(text).isStated)
}

const STANDS_IN = words('failover fallback redundancy redundant')

/** Whether the copies of a single part are said to have "no failover". Among several parts, it may be another that has none. */
function deniesFailover(text: string, { parts = [] }: Facts): boolean {
  if (parts.length !== 1) return false
  const wordList = words(text)
  const isDeniedAt = (at: number): boolean =>
    ['no', 'not', 'without', 'broken'].includes(wordList[at - 1] ?? '') ||
    wordList.slice(at + 1, at + 3).some((next) => ['doesn', 'isn', 'not', 'never', 'broken'].includes(next))
  return wordList.some((word, at) => STANDS_IN.includes(word) && isDeniedAt(at))
}

/** Whether the message says that its parts stand in for each other, or goes on with such parts, as "and with three?" does. */
function saysCopies({ carried, ask }: Candidate, text: string, before: Question | undefined): boolean {
  const { any, all } = joinsIn(text)
  if (any || areInterchangeable(text)) return true
  const hasSettledParts = before !== undefined && !before.open && knownIn(before).parts !== undefined
  const goesOn = Boolean(carried?.length || ask)
  return hasSettledParts && goesOn && !all
}

const NO_LENGTH_OF_CHAIN = "I can't work out how long a chain may be, only what each of its parts needs."

/**
 * Asks "Do you need all 4, or is one enough?" for "4 servers at 99.5", but not for "4 redundant servers at 99.5". Parts that usually
 * form a chain are put in series without asking.
 */
export const NO_ASSUMED_COPIES: Rule = {
  after: ['guess'],
  apply(candidate, { unquotedText: text }, { thread }) {
    const { call, ask, next } = candidate
    const question = next?.question ?? questionFromCall(call)
    // Among several parts, a question on what each number is goes first.
    if (!question?.facts.parts || (ask && (ask.code !== 'which' || question.facts.parts[1]))) return undefined
    const { facts } = question
    if (!ask && isJoinUnclear(call, facts, text)) throw askHowJoined(question, call)
    if (!countsOnCopies(call, facts)) return undefined
    if (saysCopies(candidate, text, thread.question) && !deniesFailover(text, facts)) return undefined

    const { all: needsAll } = joinsIn(text)
    const isChain = usualJoin(text) === 'all' || (needsAll && usualJoin(text) === undefined)
    const asksHowMany = call.form === 'redundancy' && !call.raw.count && (!needsAll || words(text).includes('many'))
    if (asksHowMany && isChain && needsAll)
      throw new Refusal('not-understood', NO_LENGTH_OF_CHAIN, '/availability 99.9 with 5 dependencies')
    if (asksHowMany) return undefined
    if (isChain && !ask) return { ...candidate, ...inSeries(facts) }
    throw askHowJoined(question, call)
  },
}
