// A team with one logged outage, for the tests of its postmortem.

import { formOf } from '../../../../src/core/reply.ts'
import { CHECKOUT_TEAM, openCompany } from '../../../support/company.ts'
import { beginReview } from '../../../support/review.ts'
import type { Team, Who } from '../../../support/team.ts'

export const THREAD: Who = { thread: 'T' }
export const DAYS = 24 * 60

export async function withWalrusOutage(env: NodeJS.ProcessEnv = {}) {
  const team = await openCompany({ ...CHECKOUT_TEAM, env })
  const cause = '/slo note cause: the walrus queue jammed after a migration'
  await beginReview(team, ['/slo log checkout 14:02-14:49', cause], THREAD)
  return {
    ...team,
    paste: (text: string, who = THREAD) => team.send({ say: `use this as the postmortem:\n${text}` }, who),
    current: async (who: Who = {}): Promise<string> => (await team.say('/slo postmortem 1', who)).answer.markdown,
    /** Opens the form, and returns its texts with a function that sends it. */
    async edit(who = THREAD) {
      const form = formOf((await team.say('/slo write postmortem edit', who)).reply)
      const send = (values: Record<string, string>): ReturnType<Team['send']> =>
        team.send({ fill: form?.submit ?? '', values }, who)
      return { boxes: form?.fields.map(({ value = '' }) => value) ?? [], send }
    },
  }
}
