// A workspace with several teams. A channel's id is its name, and each SLO allows 44.6 minutes in May.

import type { Asker } from '../../../../src/core/asker.ts'
import type { Input } from '../../../../src/core/input.ts'
import type { ChannelFacts } from '../../../../src/core/platform/history.ts'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { openCompany } from '../../../support/company.ts'
import { GUEST } from '../../../support/team.ts'

export const HOMES = { checkout: 'red', search: 'green', login: 'blue' }

/** It's 17:00 on 6 May. A place is "channel", "channel/thread" or "dm", and without a thread each message begins one. */
export async function openThreadedCompany({
  slos = Object.entries(HOMES) as readonly (readonly [string, string])[],
} = {}) {
  const team = await openCompany()
  const origins = new WeakMap<Reply, string>()
  let threads = 0
  async function send(given: string, input: Input, person = 'U1'): Promise<Reply> {
    const [place = '', thread = `X${threads++}`] = given.split('/')
    const channelReader = {
      isTopLevel: false,
      describe: (other = place) => team.channels.describe('acme', other),
    } as Asker['channelReader']
    const hasOutsiders = async (other = place) => team.shared.has(other)
    const where = place === 'dm' ? { direct: true } : { hasOutsiders, ...(channelReader && { channelReader }) }
    const who = { place, thread, person, isGuest: person === GUEST.person, isIn: async () => true, ...where }
    const { reply } = await team.send(input, who)
    origins.set(reply, `${place}/${thread}`)
    return reply
  }
  const company = {
    team,
    send,
    say: (place: string, say: string, by?: string) => send(place, { say }, by),
    ask: async (place: string, say: string, by?: string) => plainReply(await company.say(place, say, by)),
    save: (place: string, slo: string, shared = 'open') =>
      company.say(place, `/slo set ${slo} 99.9 calendar month shared=${shared}`),
    press(reply: Reply, label: RegExp, by?: string, place = origins.get(reply) ?? ''): Promise<Reply> {
      const button = buttonsOf(reply).find((each) => label.test(each.label))
      if (!button) throw new Error(`there is no button ${label} under: ${plainReply(reply)}`)
      return send(place, { press: button.token, on: 'public' }, by)
    },
    async close(...places: string[]): Promise<void> {
      for (const place of places) await company.say(place, '/slo share off')
    },
    /** Changes what the platform says of a channel, and waits for the sweep. */
    async alter(place: string, facts: Partial<ChannelFacts> | undefined): Promise<void> {
      const visibility = facts?.isPrivate ? 'private' : 'public'
      team.states.set(place, facts ? visibility : 'missing')
      if (facts?.isShared) team.shared.add(place)
      else team.shared.delete(place)
      await team.wait(5)
    },
    /** The channels in which a deploy of their own SLOs gets a yes. */
    async mayDeploy(...places: string[]): Promise<string[]> {
      const verdicts = []
      for (const place of places) if (/^Yes/.test(await company.ask(place, '/slo deploy'))) verdicts.push(place)
      return verdicts
    },
  }
  for (const [slo, place] of slos) await company.save(place, slo)
  return company
}

export type Company = Awaited<ReturnType<typeof openThreadedCompany>>
