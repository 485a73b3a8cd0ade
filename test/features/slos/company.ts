// A company whose team has checkout, with a budget of 43.2 minutes, and whose leads have a channel of their own.

import { mention } from '../../../src/lib/format/mentions.ts'
import { openTeam, type Team, type Who } from '../../support/team.ts'

export const ADMIN: Who = { place: 'leads', person: 'ada', name: 'Ada', manager: true }
export const HELEN: Who = { place: 'leads', person: 'helen', name: 'Helen' }
export const BEN: Who = { person: 'ben', name: 'Ben' }
export const SECRET: Who = { place: 'x-secret' }
export const NAME_HELEN = `/slo policy approvers=${mention('helen')} teams=all`

const NAMES = new Map(['Ada', 'Helen', 'Ben', 'Mia'].map((name) => [name.toLowerCase(), name]))

/** A channel is private if its name begins with "x-". An admin types the lines. */
export async function openCompany(lines: readonly string[] = [], readers = {}): Promise<Team> {
  const describe = async (_: string, id: string) => ({ id, name: id, isPrivate: id.startsWith('x-') })
  const team = await openTeam({}, { channels: { describe } as never, readers })
  const named = (who: Who = {}): Who => ({ names: async () => NAMES, ...who })
  await team.say('/slo set checkout 99.9 30d')
  for (const line of lines) await team.say(line, ADMIN)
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
