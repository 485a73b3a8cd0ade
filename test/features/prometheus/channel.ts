// A new channel in which somebody talks to a bot and presses its buttons.

import type { Asker } from '../../../src/core/asker.ts'
import type { Bot } from '../../../src/core/bot.ts'
import type { Input } from '../../../src/core/input.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Button } from '../../../src/core/reply.ts'
import { sendToBot } from '../../support/exchange.ts'
import { asker } from '../../support/world.ts'

let channels = 0

export function openChannel(bot: Bot, given: Partial<Asker> = {}) {
  const who = asker({ place: `C${++channels}`, zone: async () => 'UTC', ...given })
  let offered: readonly Button[] = []
  async function send(input: Input, more: Partial<Asker> = {}) {
    const { reply, to, buttons } = await sendToBot(bot, input, { ...who, ...more })
    offered = buttons
    return {
      answer: reply.answer as unknown as Record<string, unknown>,
      text: plainReply(reply),
      blocks: reply.blocks,
      to,
    }
  }
  return {
    who,
    say: (line: string, more?: Partial<Asker>) =>
      send(line.startsWith('/') ? { command: line } : { say: line }, more),
    press(label: string) {
      const button = offered.find((each) => each.label === label)
      if (!button) throw new Error(`no button "${label}" among ${offered.map((each) => each.label)}`)
      return send({ press: button.token, on: 'public' })
    },
  }
}
