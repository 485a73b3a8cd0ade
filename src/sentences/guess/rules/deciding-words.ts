// rules/ checks the call that a message was read as. "Down 1 hour but only in the EU" reads as a full outage, so a rule asks back.
//
// These rules are for words that decide a result, though the reading doesn't account for them: "only in the EU", a length that is no
// outage's, an RTO. Follow-ups have guards of their own, in `numbers/doubts.ts`.

import { calcCall } from '../../../core/call.ts'
import { findSubcommand } from '../../../core/command.ts'
import { type Candidate, questionCandidate, WHICH_ONE } from '../../../core/grammar/candidate.ts'
import { takeSpots } from '../../../core/grammar/spotted-values.ts'
import type { Facts } from '../../../core/question.ts'
import { LEAVES_OUT } from '../../../features/budgets/typed/line.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { UNSAID } from '../../../values/kind.ts'
import { AMOUNT_LOST, TROUBLE, UNKNOWN_DIFFERENCE } from '../../../values/outage/roles.ts'
import { valuesIn } from '../../../values/values.ts'
import { withoutText } from '../../sum-facts/remember.ts'
import type { Rule } from '../intent.ts'
import { isBudgetCall } from '../intents/budget-question.ts'
import { CERTAIN } from '../intents/guesses.ts'
import { routesIn } from '../intents/subcommands.ts'
import { hitEverybody } from '../sums/left-out.ts'
import { inWords } from '../sums/paraphrase.ts'

interface DecidingWords {
  readonly pattern: RegExp
  /** Whether they could change this reading, and haven't. A calculator has no facts. */
  areUnused(facts: Facts, candidate: Candidate): boolean
}

/** Whether the reply would name no unused number, so that nothing warns the asker. */
const leavesNothingOut = ({ unread = [] }: Candidate): boolean => unread.length === 0

const DECIDING_WORDS: readonly DecidingWords[] = [
  {
    // Only a part of the service: "down 1 hour but only in the EU region", without its share of the traffic.
    pattern:
      /\bonly (?:(?:in|for|on|hit|affected) )?(?:the |our |one )?(?:\w+ )?(?:regions?|zones?|shards?|tenants?|customers?|clusters?|eu|europe|apac|asia|mobile|ios|android)\b|\b(?:customers|users) (?:were )?(?:unaffected|not affected)\b/i,
    areUnused: (facts, candidate) => hitEverybody(facts) && leavesNothingOut(candidate),
  },
  {
    // An impact that changed during the outage: "errors ramped up to 50% over 20 minutes".
    pattern: /\b(?:ramp\w*|peak(?:ed|ing)|gradual\w*|on and off|off and on)\b/i,
    areUnused: ({ outages }, candidate) => outages?.length === 1 && leavesNothingOut(candidate),
  },
  {
    // An outage that came again: "down 12 min yesterday, same again today".
    pattern:
      /\b(?:same again|(?:the )?same (?:thing |outage )?(?:today|yesterday|on \w+day)|happened (?:again|twice)|as long the)\b/i,
    areUnused: ({ outages = [] }) => outages.length === 1 && outages[0]?.times === undefined,
  },
  {
    // An incident to leave out: "mttr of 10m, 20m, and one outlier of 6 hours which we exclude".
    pattern: LEAVES_OUT,
    areUnused: (_, candidate) => candidate.call.form === 'incidents' && leavesNothingOut(candidate),
  },
  {
    // Credits that add up: "10% below 99.9 and an extra 15% below 99".
    pattern: /\b(?:extra|additional|further|another|on top|cumulative|stack\w*)\b/i,
    areUnused: ({ tiers = [] }) => tiers.length > 1,
  },
  {
    // A credit for each length of downtime: "5% credit per full hour of downtime".
    pattern: /\b(?:per|every|each) (?:(?:full|started|additional|\d+) )*(?:hour|minute|min|day)s?\b/i,
    areUnused: ({ tiers }) => tiers !== undefined,
  },
  {
    // A yearly bill for a monthly credit: "annual bill $120,000, we had 99.5 in March".
    pattern: /\b(?:annual\w*|yearly|arr|(?:a|per) year)\b|\/ ?y(?:ea)?r\b/i,
    areUnused: ({ bill, window = '30d' }) => bill !== undefined && windowSeconds(window) < 300 * 86_400,
  },
  {
    // An average, where the reading multiplies: "service a 99.9, service b 99.95. what is the average availability?".
    pattern: /\b(?:(?<!on )average|mean of|weighted|of (?:the )?(?:requests|traffic|calls))\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1,
  },
  {
    // Copies of what is repaired: "MTBF 2000h, MTTR 4h, two of them in parallel".
    pattern: /\bin (?:parallel|series)\b|\bredundant\b/i,
    areUnused: ({ mtbf }) => mtbf !== undefined,
  },
  {
    // A failover that may fail: "two providers at 99.5, but failover only works 90% of the time".
    pattern: /\b(?:fail-?over|switch(?:-?over)?) (?:\w+ )?(?:works|succeeds|fails)(?: only| in)? \d+ ?%/i,
    areUnused: ({ parts }) => parts !== undefined,
  },
  {
    // Copies that weren't counted: "a primary and a standby db, each 99.9, plus an app tier 99.95".
    pattern: /\b(?:each|both)(?: (?:at|is|are|has|have|with))? (?=9\d)|(?<=9\d[\d.]* ?%? )each\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1 && parts.every(({ copies = 1 }) => copies === 1),
  },
]

/** Asks back if a thread's first sum has words that would change the result, and its reading has ignored them. */
export const DECIDING_WORD_RULES: readonly Rule[] = DECIDING_WORDS.map(({ pattern, areUnused }) => ({
  after: ['guess'],
  apply(candidate, { unquotedText }, readerContext) {
    const { call, ask } = candidate
    const question = candidate.next?.question
    // A choice between two readings says nothing of words that both leave out.
    const isSilent = !ask || ask.message === WHICH_ONE
    if (!isSilent || readerContext.thread.question) return undefined
    const words = pattern.exec(unquotedText)?.[0]
    if (words === undefined || !areUnused(question?.facts ?? {}, candidate)) return undefined
    const message = `I can't tell what ${quoted(words)} changes. Which numbers should I use?`
    const label = question ? inWords(question) : 'All of them'
    const understood = { call, ...(question && { question: { ...question, unsure: true as const } }) }
    throw new Refusal('which', message, ITS_LINE).offering([{ label, call }], understood)
  },
}))

const BELOW = ['under', 'below', 'less than', 'shorter than']

/** Whether a clause is a rule such as "outages under 5 minutes don't count", and no report such as "down for under 5 minutes". */
function leavesOutShort(clause: string): boolean {
  const lengths = valuesIn(clause).filter(({ kind }) => kind === 'length')
  const before = lengths
    .map(({ from }) => clause.slice(0, from))
    .find((each) => BELOW.some((below) => each.endsWith(`${below} `)))
  if (before === undefined || !TROUBLE.test(before) || words(before).includes('down')) return false
  const [verb = ''] = LEAVES_OUT.exec(clause.slice(before.length)) ?? []
  return LEAVES_OUT.test(before) || ['count', 'excluded', 'ignored'].some((word) => verb.includes(word))
}

export const OTHER_LENGTH_RULES: readonly Rule[] = [
  {
    // Asks about a length that may not be downtime, as in "we blew the budget by 20 min, what is left?".
    after: ['guess'],
    apply({ call, ask, next }, { report, text }, { thread }) {
      const question = next?.question
      // A follow-up's "by 5 minutes" changes the outage before it.
      if (!question || ask || thread.question?.facts.outages?.[0]) return undefined
      const doubted = report.roles.find(({ rule, value }) => {
        const isCounted = question.facts.outages?.some(({ seconds }) => seconds === value.value)
        const isCalledOutage = TROUBLE.test(words(text.slice(value.to)).slice(0, 2).join(' '))
        return isCounted && !isCalledOutage && (rule === UNKNOWN_DIFFERENCE || rule === AMOUNT_LOST)
      })
      if (!doubted) return undefined
      const message = `I can't tell how ${quoted(doubted.value.text)} fits in. How long was it down in all?`
      const refusal = new Refusal('which', message, ITS_LINE, [], 'outages')
      throw refusal.offering([{ label: inWords(question), call }], { call, question: { ...question, unsure: true } })
    },
  },
  {
    // Refuses "outages under 5 minutes do not count", since no calculation can apply such a rule.
    after: ['label', 'ledger', 'guess'],
    apply({ call }, { unquotedText, asks }) {
      // A review's lesson may well be such a rule.
      if ((call.command === 'concept' && asks) || call.form === 'note') return undefined
      if (!unquotedText.split(/[,.;?] /).some(leavesOutShort)) return undefined
      const message = "I can't leave out short outages by a rule. Give me only the outages that count."
      throw new Refusal('left-over', message, '/budget 99.9 30d 40m')
    },
  },
]

/** The objectives that aren't an SLO, each with its calculator. There it's the option of the same name. */
const OBJECTIVES = [
  ['rto', 'rto'],
  ['rpo', 'data-loss'],
] as const
const OF_BUDGET = ['budget', 'slo', 'sla', 'left', 'availability', 'uptime', 'credit']

/**
 * Sends "the db was down for 3 hours, did we meet our 2 hour RTO?" to the calculator for an RTO or an RPO. As a budget question, the
 * objective would count as more downtime.
 */
export const OTHER_OBJECTIVE: Rule = {
  after: ['write', 'ledger', 'guess'],
  apply({ call: guessed, ask }, { unquotedText, asks, values, targets }, readerContext) {
    const wordList = words(unquotedText)
    const [objective, form] = OBJECTIVES.find(([name]) => wordList.includes(name)) ?? []
    const asksOfBudget = targets[0] || OF_BUDGET.some((word) => wordList.includes(word))
    if (!objective || !form || !values[0] || asksOfBudget) return undefined
    const isOfLedger = guessed.command === 'slo' && asks && ask
    if (!isOfLedger && !isBudgetCall(guessed) && ask?.code !== 'not-understood') return undefined
    const [best] = routesIn(unquotedText, readerContext)
    if (best?.call.form === form && best.probability >= CERTAIN && !best.over[0]) return { call: best.call }
    const { options = {}, example = '/calc' } =
      findSubcommand(readerContext.context.commands, { command: 'calc', form }) ?? {}
    const stated = takeSpots(options, unquotedText, 'sentence').raw[objective] ?? UNSAID
    const call = calcCall(form, stated === UNSAID ? {} : { [objective]: stated })
    const message = `I can check that against your ${objective.toUpperCase()}. Which numbers should I use?`
    const kept = withoutText(call, readerContext.context)
    return {
      ...questionCandidate(new Refusal('missing', message, example).offering([], { call })),
      next: { calculation: kept && { call: kept } },
    }
  },
}
