// Finds the quiz's schedule that waits for an answer.

import type { Raw } from '../../core/call.ts'
import { isScheduleChange } from '../../sentences/quiz/requests.ts'
import type { Context } from '../declarations/context.ts'
import { answersTo, openQuestion } from '../declarations/question-back.ts'

/** The values of the schedule that waits for an answer. Those that its buttons differ in are still open. */
export function offeredSchedule(context: Context): Raw | undefined {
  const asked = openQuestion(context)
  const [first, ...others] = (asked ? answersTo(asked) : []).filter(isScheduleChange)
  return (
    first &&
    Object.fromEntries(
      Object.entries(first.raw).filter(([name, value]) => others.every(({ raw }) => raw[name] === value)),
    )
  )
}
