// A channel of its own with a bot in it, on Friday 20 November 2026 at 17:00 in Berlin.

import type { Asker } from '../../src/core/asker.ts'
import type { Input } from '../../src/core/input.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { formOf } from '../../src/core/reply.ts'
import { sendToBot } from './exchange.ts'
import { asker, openBot } from './world.ts'

export const FRIDAY = { now: Temporal.Instant.from('2026-11-20T16:00:00Z'), zone: 'Europe/Berlin' }
const shared = await openBot()
let channels = 0

export function openChat(usual: Partial<Asker> = {}, bot = shared) {
  const workspace = `chat-${channels++}`
  let thread = 0
  const who = (more: Partial<Asker> = {}) =>
    asker({
      workspace,
      now: FRIDAY.now,
      zone: async () => FRIDAY.zone,
      conversation: { id: `T${thread}` },
      ...usual,
      ...more,
    })
  /** A "^" in front starts a new thread. */
  function textOf(said: string) {
    if (said.startsWith('^')) thread++
    return said.replace(/^\^/, '')
  }
  async function send(input: Input, more?: Partial<Asker>) {
    const { to, reply, wrong, buttons } = await sendToBot(bot, input, who(more))
    const answer: Record<string, unknown> = { ...reply.answer }
    const tokenOf = (label: string) => buttons.find((each) => each.label === label)?.token ?? `no button ${label}`
    return {
      to,
      wrong,
      answer,
      text: plainReply(reply),
      smallPrint: plainReply({ answer: reply.answer, blocks: reply.blocks.filter((block) => 'small' in block) }),
      form: formOf(reply),
      labels: buttons.map(({ label }) => label),
      /** Without those of menus. */
      row: reply.blocks.flatMap((block) =>
        block.kind === 'buttons' && !block.menu ? block.buttons.map(({ label }) => label) : [],
      ),
      tokenOf,
      /** Its text, followed by what Show lines shows. */
      async withLines(): Promise<string> {
        if (!buttons.some(({ label }) => label === 'Show lines')) return plainReply(reply)
        const shown = await sendToBot(bot, { press: tokenOf('Show lines'), on: 'public' }, who(more))
        return `${plainReply(reply)}\n${plainReply(shown.reply)}`
      },
    }
  }
  return {
    send,
    /** Says messages that stand apart by " || ", and gives the last reply. */
    async say(messages: string, more?: Partial<Asker>) {
      const all = messages.split(' || ')
      for (const each of all.slice(0, -1)) await send({ say: textOf(each) }, more)
      return send({ say: textOf(all.at(-1) ?? '') }, more)
    },
    /** The same, and it agrees to each write or outage that is only proposed. */
    async agree(messages: string, more?: Partial<Asker>) {
      const say = async (said: string) => {
        const reply = await send({ say: textOf(said) }, more)
        const label = reply.row.find((each) => each === 'Yes' || each === 'Count it')
        return label ? send({ press: reply.tokenOf(label), on: 'public' }, more) : reply
      }
      const all = messages.split(' || ')
      for (const each of all.slice(0, -1)) await say(each)
      return say(all.at(-1) ?? '')
    },
    press: (token: string, more?: Partial<Asker>) => send({ press: token, on: 'public' }, more),
    /** The minutes that the ledger has spent, asked outside the thread. */
    spent: async (name: string) =>
      Number((await send({ command: `/slo ${name}` }, { conversation: { id: 'aside' } })).answer.spentSeconds) / 60,
  }
}

/** In a channel of its own: the reply to the last message, or to a press on its button. */
export async function played(messages: string, label?: string, how: 'say' | 'agree' = 'say') {
  const chat = openChat()
  const said = await chat[how](messages)
  const press = (button: string) => chat.press(said.tokenOf(button))
  const record = async () => (await chat.send({ command: '/slo review' })).answer
  const lines = async (kind: string) =>
    ((await record()).lines as { kind: string; text: string; at?: string }[]).filter((line) => line.kind === kind)
  return { chat, reply: label ? await press(label) : said, press, record, lines }
}
