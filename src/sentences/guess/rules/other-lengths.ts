// Lengths that aren't an outage's, though a sum would take them for one: a difference, an amount of data, or a minimum for outages.

import { LEAVES_OUT } from '../../../features/budgets/typed/line.ts'
import { ITS_LINE, quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { AMOUNT_LOST, TROUBLE, UNKNOWN_DIFFERENCE } from '../../../values/outage/roles.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Rule } from '../intent.ts'
import { inWords } from '../sums/paraphrase.ts'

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
