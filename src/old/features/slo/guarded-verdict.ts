// Words a verdict for a message that may tell of trouble which nobody has understood. Such a message gets no plain yes.

import { spans } from '../../../core/reply.ts'
import { ONLY_BUDGET } from '../../../sentences/only-budget.ts'
import type { Policy } from '../../../slos/policy-words.ts'
import type { Context } from '../../declarations/context.ts'
import type { BudgetStatus } from '../../declarations/domain/budget.ts'
import { leftText } from './amounts.ts'
import { withFigures } from './pending/text.ts'
import { answerOf, type Verdict } from './pending/verdict.ts'
import { leadingVerdict, runningBurnsText, type VerdictStyle, type WordedVerdict, wordVerdict } from './verdict-text.ts'

const ONLY_KNOWN = 'Hold off if something new is failing.'

/** Whether one figure says it all, because no policy, unconfirmed outage or other service needs a word. */
function needsOnlyBalance({ state, minimum, assessment }: Verdict, policy: Policy, context: Context): boolean {
  const mayMeanOthers = context.mayMeanOtherService || (context.namedSlos?.length ?? 0) > 1
  return state === 'fits' && !minimum && policy.text === null && assessment.counted.length === 0 && !mayMeanOthers
}

/** Like `wordVerdict`, but a yes says what it didn't check if the context has `mayTellMore`. */
export function wordGuardedVerdict(
  all: readonly BudgetStatus[],
  policy: Policy,
  style: VerdictStyle,
  context: Context,
): WordedVerdict {
  const verdict = context.mayTellMore && withFigures(all).length === all.length && leadingVerdict(all, policy)
  if (!verdict || answerOf(verdict) !== 'yes') return wordVerdict(all, policy, style, context)
  if (all.length === 1 && !style.precedesBalance && needsOnlyBalance(verdict, policy, context)) {
    const left = leftText(verdict.assessment.likely).toLowerCase()
    return {
      words: spans(`There's budget: ${left}.${runningBurnsText(all, verdict)} ${ONLY_BUDGET}`),
      hasBalance: true,
    }
  }
  const { words, hasBalance } = wordVerdict(all, policy, { ...style, omitsYesOrNo: true }, context)
  return { words: spans(...words, ` ${verdict.state === 'fits' ? ONLY_BUDGET : ONLY_KNOWN}`), hasBalance }
}
