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

interface DecidingWords extends Pick<Rule, 'name' | 'catches' | 'leaves'> {
  readonly pattern: RegExp
  /** Whether they could change this reading, and haven't. A calculator has no facts. */
  areUnused(facts: Facts, candidate: Candidate): boolean
}

const leavesNothingOut = ({ unread = [] }: Candidate): boolean => unread.length === 0

const DECIDING_WORDS: readonly DecidingWords[] = [
  {
    name: 'only a part of the service',
    catches: 'down 1 hour but only in the EU region, slo 99.9',
    leaves: 'down 1 hour but only in the EU region, which is 30% of traffic, slo 99.9',
    pattern:
      /\bonly (?:(?:in|for|on|hit|affected) )?(?:the |our |one )?(?:\w+ )?(?:regions?|zones?|shards?|tenants?|customers?|clusters?|eu|europe|apac|asia|mobile|ios|android)\b|\b(?:customers|users) (?:were )?(?:unaffected|not affected)\b/i,
    areUnused: (facts, candidate) => hitEverybody(facts) && leavesNothingOut(candidate),
  },
  {
    name: 'a share that changed during the outage',
    catches: 'errors ramped up to 50% over 20 minutes, slo 99.9, how much budget?',
    leaves: 'errors were at 50% for 20 minutes, slo 99.9, how much budget?',
    pattern: /\b(?:ramp\w*|peak(?:ed|ing)|gradual\w*|on and off|off and on)\b/i,
    areUnused: ({ outages }, candidate) => outages?.length === 1 && leavesNothingOut(candidate),
  },
  {
    name: 'an outage that came again',
    catches: 'we were down 12 min yesterday, same again today. slo 99.95, what is left?',
    leaves: 'we were down 12 min yesterday, and again 12 min today. slo 99.95, what is left?',
    pattern:
      /\b(?:same again|(?:the )?same (?:thing |outage )?(?:today|yesterday|on \w+day)|happened (?:again|twice)|as long the)\b/i,
    areUnused: ({ outages = [] }) => outages.length === 1 && outages[0]?.times === undefined,
  },
  {
    name: 'an incident to leave out',
    catches: 'mttr of 10m, 20m, and one outlier of 6 hours which we exclude',
    leaves: 'mttr of 10m, 20m and 6 hours',
    pattern: LEAVES_OUT,
    areUnused: (_, candidate) => candidate.call.form === 'incidents' && leavesNothingOut(candidate),
  },
  {
    name: 'credits that add up',
    catches: 'credit 10% below 99.9 and an extra 15% below 99, we got 98. total credit?',
    leaves: 'credit 10% below 99.9 and 15% below 99, we got 98. total credit?',
    pattern: /\b(?:extra|additional|further|another|on top|cumulative|stack\w*)\b/i,
    areUnused: ({ tiers = [] }) => tiers.length > 1,
  },
  {
    name: 'a credit for each length of downtime',
    catches: 'SLA 99.95, 5% credit per full hour of downtime. down 2h50m. credit?',
    leaves: 'SLA 99.95, 5% credit. down 2h50m. credit?',
    pattern: /\b(?:per|every|each) (?:(?:full|started|additional|\d+) )*(?:hour|minute|min|day)s?\b/i,
    areUnused: ({ tiers }) => tiers !== undefined,
  },
  {
    name: 'a yearly bill for a monthly credit',
    catches: '10% credit below 99.9, annual bill $120,000, we had 99.5 in March. how much credit?',
    leaves: '10% credit below 99.9, monthly bill $10,000, we had 99.5 in March. how much credit?',
    pattern: /\b(?:annual\w*|yearly|arr|(?:a|per) year)\b|\/ ?y(?:ea)?r\b/i,
    areUnused: ({ bill, window = '30d' }) => bill !== undefined && windowSeconds(window) < 300 * 86_400,
  },
  {
    name: 'an average of availabilities',
    catches: 'service a 99.9, service b 99.95, service c 99.99. what is the average availability?',
    leaves: 'service a 99.9, service b 99.95, service c 99.99. what is the total availability?',
    pattern: /\b(?:(?<!on )average|mean of|weighted|of (?:the )?(?:requests|traffic|calls))\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1,
  },
  {
    name: 'copies of what is repaired',
    catches: 'MTBF 2000h, MTTR 4h, two of them in parallel. availability?',
    leaves: 'MTBF 2000h, MTTR 4h. availability?',
    pattern: /\bin (?:parallel|series)\b|\bredundant\b/i,
    areUnused: ({ mtbf }) => mtbf !== undefined,
  },
  {
    name: 'a failover that may fail',
    catches: 'two providers at 99.5, but failover only works 90% of the time. availability?',
    leaves: 'two providers at 99.5 with failover. availability?',
    pattern: /\b(?:fail-?over|switch(?:-?over)?) (?:\w+ )?(?:works|succeeds|fails)(?: only| in)? \d+ ?%/i,
    areUnused: ({ parts }) => parts !== undefined,
  },
  {
    name: 'copies that were not counted',
    catches: 'a primary and a standby db, each 99.9, plus an app tier 99.95. overall?',
    leaves: 'two dbs in parallel, each 99.9, plus an app tier 99.95. overall?',
    pattern: /\b(?:each|both)(?: (?:at|is|are|has|have|with))? (?=9\d)|(?<=9\d[\d.]* ?%? )each\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1 && parts.every(({ copies = 1 }) => copies === 1),
  },
]

export const DECIDING_WORD_RULES: readonly Rule[] = DECIDING_WORDS.map(({ pattern, areUnused, ...rule }) => ({
  ...rule,
  after: ['guess'],
  apply(candidate, { unquotedText }, readerContext) {
    const { call, ask, next: { question } = {} } = candidate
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

/** "Outages under 5 minutes don't count" is a rule, but "it was down for under 5 minutes without an alert" reports one. */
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
    name: "a length that isn't downtime is asked about",
    after: ['guess'],
    catches: 'slo 99.9, we blew the budget by 20 min, what is left?',
    leaves: 'slo 99.9, we got burned by 20 min of downtime, what is left?',
    apply({ call, ask, next: { question } = {} }, { report, text }, { thread }) {
      // A follow-up's "by 5 minutes" changes the outage before it.
      if (!question || ask || thread.question?.facts.outages?.[0]) return undefined
      const doubted = report.roles.find(({ rule, value }) => {
        const isCounted = question.facts.outages?.some(({ seconds }) => seconds === value.value)
        const isCalledOutage = TROUBLE.test(words(text.slice(value.to)).slice(0, 2).join(' '))
        return isCounted && !isCalledOutage && (rule === UNKNOWN_DIFFERENCE || rule === AMOUNT_LOST)
      })
      if (!doubted) return undefined
      const message = `I can't tell how ${quoted(doubted.value.text)} fits in. How long was it down in all?`
      throw new Refusal('which', message, ITS_LINE, [], 'outages').offering([{ label: inWords(question), call }], {
        call,
        question: { ...question, unsure: true },
      })
    },
  },
  {
    name: "short outages can't be left out",
    after: ['label', 'ledger', 'guess'],
    catches: 'slo 99.9, outages under 5 minutes do not count. we were down 3 minutes and 40 minutes',
    leaves: 'slo 99.9, we were down for just under 5 minutes',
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

/** A question about an RTO or an RPO tells of an outage too, and the reader of budgets would count the objective as more downtime. */
export const OTHER_OBJECTIVE: Rule = {
  name: 'an RTO or an RPO gets its calculator, and not a budget',
  after: ['write', 'ledger', 'guess'],
  catches: 'the db was down for 3 hours, did we meet our 2 hour RTO?',
  leaves: 'the db was down for 3 hours, past our RTO. how much budget is left?',
  apply({ call: read, ask }, { unquotedText, asks, values, targets }, readerContext) {
    const wordList = words(unquotedText)
    const [objective, form] = OBJECTIVES.find(([name]) => wordList.includes(name)) ?? []
    if (!objective || !form || !values[0] || targets[0] || OF_BUDGET.some((word) => wordList.includes(word)))
      return undefined
    const isOfLedger = read.command === 'slo' && asks && ask
    if (!isOfLedger && !isBudgetCall(read) && ask?.code !== 'not-understood') return undefined
    const [best] = routesIn(unquotedText, readerContext)
    if (best?.call.form === form && best.probability >= CERTAIN && !best.over[0]) return { call: best.call }
    const { options = {}, example = '/calc' } =
      findSubcommand(readerContext.context.commands, { command: 'calc', form }) ?? {}
    const given = takeSpots(options, unquotedText, 'sentence').raw[objective] ?? UNSAID
    const call = calcCall(form, given === UNSAID ? {} : { [objective]: given })
    const message = `I can check that against your ${objective.toUpperCase()}. Which numbers should I use?`
    const kept = withoutText(call, readerContext.context)
    return {
      ...questionCandidate(new Refusal('missing', message, example).offering([], { call })),
      next: { calculation: kept && { call: kept } },
    }
  },
}
