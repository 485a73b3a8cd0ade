// A thread whose people talk to each other about an outage, for the tests that ask Nines about it.

import type { Recent, ThreadMessage } from '../../../src/core/platform/history.ts'
import { mention } from '../../../src/format/mentions.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { openBot } from '../../support/world.ts'

export const at = (time: string) => Date.parse(`2026-11-20T${time}:00+01:00`)
export const when = (time: string) => ({ now: Temporal.Instant.fromEpochMilliseconds(at(time)) })

export const said = (lines: string): ThreadMessage[] =>
  lines.split('\n').map((line) => {
    const [time = '', author = '', ...words] = line.trim().split(' ')
    // As in a transcript, an app has APP behind its name.
    const isApp = words[0] === 'APP'
    const text = words.slice(Number(isApp)).join(' ').replaceAll('⏎', '\n')
    return {
      at: at(time),
      author: isApp ? author : mention(author),
      text,
      link: `https://chat.example/${time}`,
      ...(isApp && { isApp }),
    }
  })

export const OUTAGE = `14:02 Ana config push for payments is out
  14:09 Raj anyone else seeing card declines?
  14:11 Ana graphs say since 14:05, about a third of charges
  14:15 Raj restarted the workers, no change
  14:24 Mia found it, the push set the bank timeout to 300ms
  14:36 Ana reverted
  14:41 Raj charges are going through again
  14:45 Raj I'll add an alert on declines by Monday`

export const PLANNING = `10:00 Pia can we move planning from 14:00 to 15:30 today
  10:02 Jon fine by me
  10:04 Pia moved, I'll send the agenda`

/** A message that begins its thread has nothing to read. */
export const FIRST = { recent: undefined, parent: undefined } as object
export const ELSEWHERE: Partial<Asker> = { ...FIRST, conversation: { id: 'other' } }
export const bot = await openBot({ readsThreads: true, overhears: true })
export const unreading = await openBot()

/** A thread on checkout's SLO. Its messages can be changed between questions, and only those up to the question are there. */
export async function openThread(lines = OUTAGE, inBot = bot) {
  const thread: { messages: ThreadMessage[]; missing?: Recent['missing']; reads: number } = {
    messages: said(lines),
    reads: 0,
  }
  const readers = (now: number): Partial<Asker> => ({
    parent: async () => thread.messages[0],
    history: async () => ({ messages: thread.messages }),
    async recent() {
      thread.reads++
      return {
        messages: thread.messages.filter((each) => each.at <= now),
        ...(thread.missing && { missing: thread.missing }),
      }
    },
  })
  const chat = openChat(
    {
      ...readers(FRIDAY.now.epochMilliseconds),
      link: async () => 'https://chat.example/t',
      names: async (ids) => new Map(ids.map((id) => [id, id])),
    },
    inBot,
  )
  await chat.send({ command: '/slo set checkout 99.9 30d' }, { ...ELSEWHERE, ...when('09:00') })
  return {
    ...chat,
    thread,
    edit(nth: number, change: Partial<ThreadMessage>): void {
      Object.assign(thread.messages[nth] ?? {}, change)
    },
    askAt: (time: string, words: string) => chat.say(words, { ...when(time), ...readers(at(time)) }),
    pressAt: (time: string, token: string) => chat.press(token, { ...when(time), ...readers(at(time)) }),
    record: async () => (await chat.send({ command: '/slo review' })).answer,
    async change(reply: { labels: string[]; tokenOf(label: string): string }, values: Record<string, string>) {
      const { fields = [], submit = '' } =
        (await chat.press(reply.tokenOf(reply.labels.find((label) => label.endsWith('…')) ?? 'Change'))).form ?? {}
      const usualValues = Object.fromEntries(fields.map(({ name, value = '' }) => [name, value]))
      return chat.send({ fill: submit, values: { ...usualValues, ...values } })
    },
  }
}
