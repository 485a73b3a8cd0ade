// A team with an SLO, whose people talk in its channels and threads, and ask Nines there.

import { createOverheard } from '../../../adapters/console/history.ts'
import { sloCall } from '../../../src/core/call.ts'
import type { Input } from '../../../src/core/input.ts'
import { mention } from '../../../src/format/mentions.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { openChat } from '../../support/channel.ts'
import { asker, openBot, remembering } from '../../support/world.ts'

export const parts = remembering()
export const bots = {
  channels: await openBot({ ...parts, readsThreads: true, overhears: true, readsChannels: true }),
  questions: await openBot({ readsThreads: true, overhears: true }),
}

export const OUTAGE = `14:10 checkout 5xx since 14:03, about 40% of requests failing
  14:22 found it, v412 dropped the db pool size from 50 to 5
  14:25 rolling back
  14:33 error rate back to normal as of 14:31`

/** "14:10" is on 28 December, and "29/10:00" a day later. */
export const instant = (time: string): Temporal.Instant =>
  Temporal.Instant.from(`2026-12-${time.includes('/') ? time.replace('/', 'T') : `28T${time}`}:00Z`)

let teams = 0

/** A place is a channel's name, with "/" and a thread's. */
export async function openTeam(setting: keyof typeof bots = 'channels', slo = 'checkout 99.9 30d') {
  const workspace = `following-${teams++}`
  const [overheard, chat] = [createOverheard(), openChat({ workspace }, bots[setting])]
  function who(where: string, time: string): Asker {
    const [place = '', thread] = where.split('/')
    const { conversation, ...usual } = asker({
      workspace,
      place,
      direct: false,
      now: instant(time),
      zone: async () => 'UTC',
    })
    overheard.name(usual, place)
    return { ...usual, ...(thread && { thread, conversation: { id: thread } }) }
  }
  function send(where: string, time: string, input: Input, more: Partial<Asker> = {}) {
    const sender = who(where, time)
    return chat.send(input, {
      conversation: undefined as never,
      ...sender,
      ...overheard.readers(sender, setting === 'channels'),
      ...more,
    })
  }
  const team = {
    workspace,
    talk(where: string, lines: string): void {
      for (const line of lines.split('\n')) {
        const [time = '', ...words] = line.trim().split(' ')
        const isApp = words[0] === 'APP'
        overheard.add(who(where, time), {
          ...(isApp ? { author: 'PagerDuty', isApp } : { author: mention('Raj') }),
          text: words.slice(Number(isApp)).join(' '),
          at: instant(time).epochMilliseconds,
        })
      }
    },
    async ask(where: string, time: string, say: string, more?: Partial<Asker>) {
      const reply = await send(where, time, { say }, more)
      const press = (label: string) => send(where, time, { press: reply.tokenOf(label), on: 'public' }, more)
      return { ...reply, press, keep: () => send(where, time, { say: 'keep this review' }, more) }
    },
    fill: (where: string, time: string, token = '', values: Record<string, string>) =>
      send(where, time, { fill: token, values }),
    async keep(where: string, lines = OUTAGE, time = '14:40', more?: Partial<Asker>) {
      team.talk(where, lines)
      const answer = await team.ask(where, time, 'what did this cost?', more)
      await answer.keep()
      return answer
    },
    gate: async (time = '30/12:00') => (await bots[setting].read(sloCall('gate'), who('team', time))).answer,
    verdict: (time = '30/12:00') => team.ask(`team/verdict-${teams++}`, time, 'can we deploy?'),
  }
  await team.ask('team/setup', '01/09:00', `/slo set ${slo}`)
  return team
}
