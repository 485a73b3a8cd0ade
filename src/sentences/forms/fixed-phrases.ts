// The few fixed words for a review's actions and for catching up. A language model knows the others.

import { type Call, sloCall } from '../../core/call.ts'

const wholeMessagePattern = (words: string): RegExp =>
  new RegExp(String.raw`^(?:(?:please|can you|could you) )?(?:${words})(?:,? please)?\W*$`, 'i')

/** "Catch me up" asks for the summary. */
const CATCH_UP = wholeMessagePattern(
  '(?:/\\S*slo catch-up|catch[ -]up)(?: on (?:this|the)(?: thread| transcript| chat)?)?|read th(?:is|e) (?:thread|transcript)',
)

const PHRASES: readonly (readonly [RegExp, (captured: string) => Call])[] = [
  [CATCH_UP, () => sloCall('catch-up')],
  [wholeMessagePattern('who owns what|who owns which actions?'), () => sloCall('actions')],
  [
    wholeMessagePattern('export (?:the )?action(?: item)?s(?: as (?:a )?(csv|checklist))?'),
    (as) => sloCall('actions', { as: as || 'csv' }),
  ],
  [
    wholeMessagePattern('turn (?:the )?reminders (on|off)|turn (on|off) (?:the )?reminders'),
    (turn) => sloCall('reminders', { turn }),
  ],
]

/** The call for a message that is nothing but one of these phrases, such as "export the actions as csv". */
export function readFixedPhrase(text: string): Call | undefined {
  for (const [pattern, callFor] of PHRASES) {
    const match = pattern.exec(text)
    if (match) return callFor(match.slice(1).join(''))
  }
  return undefined
}
