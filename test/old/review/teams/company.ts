// A workspace with several teams. A channel's id is its name, and each SLO allows 44.6 minutes in May.

import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Prometheus } from '../../../../src/core/services/prometheus.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import type { PrometheusConfig } from '../../../../src/prometheus/config.ts'
import type { StoreConfig } from '../../../../src/store/config.ts'
import { openTeam } from '../../watching/team.ts'

export const HOMES = { checkout: 'red', search: 'green', login: 'blue' }
const CHANNELS = ['red', 'green', 'blue', 'amber', 'third', 'review', 'leads']

interface Options {
  /** Each is an SLO's name and its channel. */
  readonly slos?: readonly (readonly [string, string])[]
  readonly store?: StoreConfig
  readonly measures?: Prometheus
  readonly prometheus?: PrometheusConfig
  readonly env?: Record<string, string>
}

/** It's 17:00 on 6 May. A place is "channel", "channel/thread" or "dm", and without a thread each message begins one. */
export async function openCompany({ slos = Object.entries(HOMES), ...options }: Options = {}) {
  const team = await openTeam({ orders: [], ...options })
  for (const channel of CHANNELS) team.facts[channel] = {}
  const origins = new WeakMap<Reply, string>()
  let threads = 0
  async function send(given: string, input: Parameters<typeof team.main.bot.answer>[0], by = 'U1'): Promise<Reply> {
    const [place = '', thread = `X${threads++}`] = given.split('/')
    const { channelReader, ...asker } = team.askerIn({ place, thread, by })
    const hasOutsiders = async (other = place) => team.facts[other]?.isShared === true
    const who =
      place === 'dm' ? { ...asker, direct: true } : { ...asker, ...(channelReader && { channelReader }), hasOutsiders }
    team.state.now += 5000
    const { reply, updateCards } = await team.main.bot.answer(input, { ...who, isIn: async () => true })
    await updateCards?.()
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
    async share(...places: string[]): Promise<void> {
      for (const place of places) await company.press(await company.say(place, '/slo share reviews'), /^Yes/)
    },
    /** The channels in which a deploy of their own SLOs gets a yes. */
    async mayDeploy(...places: string[]): Promise<string[]> {
      const verdicts = []
      for (const place of places) if (/^Yes/.test(await company.ask(place, '/slo deploy'))) verdicts.push(place)
      return verdicts
    },
  }
  for (const [slo, place] of slos) await company.save(place, slo)
  team.setClock('05-06 17:00')
  return company
}

export type Company = Awaited<ReturnType<typeof openCompany>>
