// The plain forms that go on from an outage which was only tried on a saved SLO.

import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, sloCall, withArguments } from '../../core/call.ts'
import { questionCandidate } from '../../core/grammar/candidate.ts'
import { valuesIn } from '../../values/values.ts'
import type { Scene } from '../message.ts'
import { type PlainForm, SAVED } from './form.ts'

const TRIED = `${SAVED} || /slo what-if another=47m`

/** Undefined in a review, where these words are about its incident, and for downtime that is still ahead. */
function triedOutage({ review, thread: { about, answered } }: Scene): Call | undefined {
  const isFresh = !review && answered === 'error-budget' && about?.form === 'what-if'
  return isFresh && about.raw.another && !about.raw.on && !about.raw.period ? about : undefined
}

export const AFTER_WHAT_IF_FORMS: readonly PlainForm[] = [
  {
    does: 'Corrects the length in a what-if',
    templates: ['<sorry> [it was|that was|make (it|that)] ({length}|{number})'],
    examples: ['no, it was 57'],
    after: TRIED,
    read({ length, number }, _, scene) {
      const tried = triedOutage(scene)
      const [before, other] = valuesIn(tried?.raw.another ?? '')
      if (!tried || before?.kind !== 'length' || other) return undefined
      // A bare number only has a clear unit after a length in minutes.
      if (!length && (before.value < 60 || before.value >= 3600)) return undefined
      return withArguments(tried, { another: length ?? `${number}m` })
    },
  },
  {
    does: "Logs a what-if's outage, after a Yes",
    templates: ['(log|record|count) (it|that)'],
    examples: ['record that'],
    after: TRIED,
    read(_, __, scene) {
      const { name, another: when } = triedOutage(scene)?.raw ?? {}
      const question = `Should I log an outage of ${when}${name ? ` on ${name}` : ''}?`
      return when === undefined ? undefined : questionCandidate(askToConfirm(question, sloCall('log', { name, when })))
    },
  },
]
