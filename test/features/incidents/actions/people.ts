// A company whose platform can look people up by name, and whose channels a test can archive.

import { goesBy, type Person, personWith, type Readers } from '../../../../src/core/platform/people.ts'
import { replaceMentions } from '../../../../src/lib/format/mentions.ts'
import { createChannels } from '../../../support/company.ts'
import { beginReview } from '../../../support/review.ts'
import { openTeamWithModel } from '../../../support/scripted-model.ts'
import { openTeam, type Team } from '../../../support/team.ts'

/** Only Mia and Ben Li are in the private channel `secret`. */
export const SECRET = { place: 'secret' }
export const LEADS = { place: 'leads' }

function createPlatform() {
  const people: Person[] = [
    personWith('mia', ['Mia Wong']),
    personWith('okafor', ['Ben Okafor', 'benno', 'b.okafor']),
    personWith('li', ['Ben Li']),
    personWith('zoe', ['Zoë Sørensen', 'zs']),
    personWith('kai', ['Kai Berg']),
  ]
  const state = { isListing: true }
  const isIn = (place: string, person: string): boolean => place !== SECRET.place || ['mia', 'li'].includes(person)
  const source = {
    async peopleNamed(_: string, name: string, { place, isOpen }: Readers) {
      if (!state.isListing) throw new Error('no answer')
      return people.filter((person) => goesBy(person, name) && (isOpen || isIn(place, person.id)))
    },
  }
  const readers = {
    isIn: async (_: string, place: string, person: string) => isIn(place, person),
    roleOf: async () => 'member' as const,
  }
  return { state, options: createChannels({ visibility: { [SECRET.place]: 'private' }, source, readers }) }
}

/** Replies call people by their ids. */
function withIds<T extends Team>(team: T): T {
  const names = async (people: readonly string[]) => new Map(people.map((id) => [id, id]))
  return { ...team, say: (line, who) => team.say(line, { names, name: '', ...who }) }
}

const OUTAGE = ['/slo set checkout 99.9', '/slo log checkout 14:02-14:49'] as const

/** #team has logged #1 on checkout. */
export async function openWithPeople(env: NodeJS.ProcessEnv = {}) {
  const platform = createPlatform()
  const team = withIds(await openTeam(env, platform.options))
  await beginReview(team, OUTAGE)
  return { ...team, ...platform }
}

export async function openWithPeopleAndModel() {
  const team = withIds(await openTeamWithModel({}, createPlatform().options))
  await beginReview(team, OUTAGE)
  return team
}

/** The reminders that have gone out since the last call, each with whom it pings. */
export function takeReminders({ posts }: Pick<Team, 'posts'>) {
  const reminders = posts.splice(0).filter(({ answer }) => answer.type === 'reminder')
  return reminders.map(({ place, text, reply }) => ({
    place,
    text: replaceMentions(text, (id) => `@${id}`),
    pings: [...JSON.stringify(reply).matchAll(/"pings":"(\w+)"/g)].map(([, person]) => person),
  }))
}

/** Makes the platform give this outcome for posts to a place, until the function that it returns is called. */
export function failPosts({ poster }: Pick<Team, 'poster'>, to: string, outcome: 'refused' | 'later'): () => void {
  const { post } = poster
  poster.post = async (workspace, place, ...rest) =>
    place === to ? { outcome, reason: 'no', seconds: 1 } : post(workspace, place, ...rest)
  return () => Object.assign(poster, { post })
}
