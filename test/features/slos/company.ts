// A company whose team has checkout, with a budget of 43.2 minutes, and whose leads have a channel of their own.

import { mention } from '../../../src/lib/format/mentions.ts'
import { CHECKOUT_TEAM, openCompany } from '../../support/company.ts'
import type { Team, Who } from '../../support/team.ts'

export const HELEN: Who = { place: 'leads', person: 'helen', name: 'Helen' }
export const BEN: Who = { person: 'ben', name: 'Ben' }
export const SECRET: Who = { place: 'x-secret' }
export const NAME_HELEN = `/slo policy approvers=${mention('helen')} teams=all`

const NAMES = new Map(['Ada', 'Helen', 'Ben', 'Mia'].map((name) => [name.toLowerCase(), name]))

/** The admin has typed the policy's lines an hour ago. Replies call people by their names. */
export async function openWithPolicy(
  policy: readonly string[] = [],
  withGuests: readonly string[] = [],
): Promise<Team> {
  const team = await openCompany({ ...CHECKOUT_TEAM, policy, withGuests })
  const named = (who: Who = {}): Who => ({ names: async () => NAMES, ...who })
  await team.wait(61)
  return {
    ...team,
    say: (line, who) => team.say(line, named(who)),
    press: (on, label, who) => team.press(on, label, named(who)),
  }
}

/** What has been posted there since the last look, without the cards of reviews. */
export function heardIn({ posts }: Team, place: string) {
  const heard = posts.filter((post) => post.place === place && post.reply.look !== 'card')
  for (const post of heard) posts.splice(posts.indexOf(post), 1)
  return heard.map((post) => ({ ...post, text: post.text.trim() }))
}

/** Says it, and presses a Yes if there is one. */
export async function insist(team: Team, line: string, who?: Who) {
  const reply = await team.say(line, who)
  return reply.buttons.some(({ label }) => label === 'Yes') ? team.press(reply, 'Yes', who) : reply
}
