// Words that decide a result, though no number stands for them. If the reading has nothing that accounts for one, it's offered instead
// of answered. Follow-ups have guards of their own, in `numbers/doubts.ts`.

import { type Candidate, WHICH_ONE } from '../../../core/grammar/candidate.ts'
import type { Facts } from '../../../core/question.ts'
import { LEAVES_OUT } from '../../../features/budgets/typed/line.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { windowSeconds } from '../../../values/calendar-names.ts'
import type { Rule } from '../intent.ts'
import { hitEverybody } from '../sums/left-out.ts'
import { inWords } from '../sums/paraphrase.ts'

interface DecidingWords extends Pick<Rule, 'name' | 'catches' | 'leaves'> {
  readonly said: RegExp
  /** Whether they could change this reading, and haven't. A calculator has no facts. */
  areUnused(facts: Facts, candidate: Candidate): boolean
}

const leavesNothingOut = ({ unread = [] }: Candidate): boolean => unread.length === 0

const DECIDING_WORDS: readonly DecidingWords[] = [
  {
    name: 'only a part of the service',
    catches: 'down 1 hour but only in the EU region, slo 99.9',
    leaves: 'down 1 hour but only in the EU region, which is 30% of traffic, slo 99.9',
    said: /\bonly (?:(?:in|for|on|hit|affected) )?(?:the |our |one )?(?:\w+ )?(?:regions?|zones?|shards?|tenants?|customers?|clusters?|eu|europe|apac|asia|mobile|ios|android)\b|\b(?:customers|users) (?:were )?(?:unaffected|not affected)\b/i,
    areUnused: (facts, candidate) => hitEverybody(facts) && leavesNothingOut(candidate),
  },
  {
    name: 'a share that changed during the outage',
    catches: 'errors ramped up to 50% over 20 minutes, slo 99.9, how much budget?',
    leaves: 'errors were at 50% for 20 minutes, slo 99.9, how much budget?',
    said: /\b(?:ramp\w*|peak(?:ed|ing)|gradual\w*|on and off|off and on)\b/i,
    areUnused: ({ outages }, candidate) => outages?.length === 1 && leavesNothingOut(candidate),
  },
  {
    name: 'an outage that came again',
    catches: 'we were down 12 min yesterday, same again today. slo 99.95, what is left?',
    leaves: 'we were down 12 min yesterday, and again 12 min today. slo 99.95, what is left?',
    said: /\b(?:same again|(?:the )?same (?:thing |outage )?(?:today|yesterday|on \w+day)|happened (?:again|twice)|as long the)\b/i,
    areUnused: ({ outages = [] }) => outages.length === 1 && outages[0]?.times === undefined,
  },
  {
    name: 'an incident to leave out',
    catches: 'mttr of 10m, 20m, and one outlier of 6 hours which we exclude',
    leaves: 'mttr of 10m, 20m and 6 hours',
    said: LEAVES_OUT,
    areUnused: (_, candidate) => candidate.call.form === 'incidents' && leavesNothingOut(candidate),
  },
  {
    name: 'credits that add up',
    catches: 'credit 10% below 99.9 and an extra 15% below 99, we got 98. total credit?',
    leaves: 'credit 10% below 99.9 and 15% below 99, we got 98. total credit?',
    said: /\b(?:extra|additional|further|another|on top|cumulative|stack\w*)\b/i,
    areUnused: ({ tiers = [] }) => tiers.length > 1,
  },
  {
    name: 'a credit for each length of downtime',
    catches: 'SLA 99.95, 5% credit per full hour of downtime. down 2h50m. credit?',
    leaves: 'SLA 99.95, 5% credit. down 2h50m. credit?',
    said: /\b(?:per|every|each) (?:(?:full|started|additional|\d+) )*(?:hour|minute|min|day)s?\b/i,
    areUnused: ({ tiers }) => tiers !== undefined,
  },
  {
    name: 'a yearly bill for a monthly credit',
    catches: '10% credit below 99.9, annual bill $120,000, we had 99.5 in March. how much credit?',
    leaves: '10% credit below 99.9, monthly bill $10,000, we had 99.5 in March. how much credit?',
    said: /\b(?:annual\w*|yearly|arr|(?:a|per) year)\b|\/ ?y(?:ea)?r\b/i,
    areUnused: ({ bill, window = '30d' }) => bill !== undefined && windowSeconds(window) < 300 * 86_400,
  },
  {
    name: 'an average of availabilities',
    catches: 'service a 99.9, service b 99.95, service c 99.99. what is the average availability?',
    leaves: 'service a 99.9, service b 99.95, service c 99.99. what is the total availability?',
    said: /\b(?:(?<!on )average|mean of|weighted|of (?:the )?(?:requests|traffic|calls))\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1,
  },
  {
    name: 'copies of what is repaired',
    catches: 'MTBF 2000h, MTTR 4h, two of them in parallel. availability?',
    leaves: 'MTBF 2000h, MTTR 4h. availability?',
    said: /\bin (?:parallel|series)\b|\bredundant\b/i,
    areUnused: ({ mtbf }) => mtbf !== undefined,
  },
  {
    name: 'a failover that may fail',
    catches: 'two providers at 99.5, but failover only works 90% of the time. availability?',
    leaves: 'two providers at 99.5 with failover. availability?',
    said: /\b(?:fail-?over|switch(?:-?over)?) (?:\w+ )?(?:works|succeeds|fails)(?: only| in)? \d+ ?%/i,
    areUnused: ({ parts }) => parts !== undefined,
  },
  {
    name: 'copies that were not counted',
    catches: 'a primary and a standby db, each 99.9, plus an app tier 99.95. overall?',
    leaves: 'two dbs in parallel, each 99.9, plus an app tier 99.95. overall?',
    said: /\b(?:each|both)(?: (?:at|is|are|has|have|with))? (?=9\d)|(?<=9\d[\d.]* ?%? )each\b/i,
    areUnused: ({ parts = [] }) => parts.length > 1 && parts.every(({ copies = 1 }) => copies === 1),
  },
]

export const DECIDING_WORD_RULES: readonly Rule[] = DECIDING_WORDS.map(({ said, areUnused, ...rule }) => ({
  ...rule,
  after: ['guess'],
  apply(candidate, { unquotedText }, readerContext) {
    const { call, ask, next: { question } = {} } = candidate
    // A choice between two readings says nothing of words that both leave out.
    const isSilent = !ask || ask.message === WHICH_ONE
    const [words] = (isSilent && !readerContext.thread.question && said.exec(unquotedText)) || []
    if (words === undefined || !areUnused(question?.facts ?? {}, candidate)) return undefined
    const message = `I can't tell what ${quoted(words)} changes. Which numbers should I use?`
    const label = question ? inWords(question) : 'All of them'
    const understood = { call, ...(question && { question: { ...question, unsure: true as const } }) }
    throw new Refusal('which', message, ITS_LINE).offering([{ label, call }], understood)
  },
}))
