// What earlier releases have posted outlives the upgrade: their cards are kept up to date, and their buttons work or say that they've expired.

import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { nowAfter } from '../support/every-kind.ts'
import {
  copyOf,
  isBeforeRecord,
  linesOf,
  memberIn,
  openBotOn,
  query,
  RELEASES,
  STORED,
  said,
} from '../support/stored.ts'

interface Turn {
  readonly press?: string
  readonly workspace?: string
  readonly place?: string
  readonly thread?: string
  readonly now: string
}

function turnsOf(release: string): Turn[] {
  const threads = globSync(`releases/${release}-threads.jsonl`, { cwd: STORED }).flatMap(linesOf<{ turns: Turn[] }>)
  return [...linesOf<Turn>(`releases/${release}.jsonl`), ...threads.flatMap(({ turns }) => turns)]
}

test.each(RELEASES.filter(isBeforeRecord))(
  'no button of %s is taken for a typo, and its Undo has expired',
  { timeout: 120_000 },
  async (release) => {
    const { bot } = await openBotOn(copyOf(`releases/${release}.db`))
    for (const { press, workspace = 'W1', place = 'C1', now, thread = now } of turnsOf(release)) {
      if (!press) continue
      const { reply } = await bot.answer({ press, on: 'public' }, memberIn(workspace, place, thread, now))
      const { code } = reply.answer as { code?: string }

      expect.soft(['unknown-command', 'unknown-option', 'bad-button', 'no-line'], press).not.toContain(code)
      if (/^1.slo\.undo|review=/.test(press))
        expect.soft(said(reply).text, press).toContain('This button has expired')
    }
  },
)

const NOW = `${nowAfter(0)}`

test("a button that would have checked for newer figures doesn't overwrite them", async () => {
  const { bot } = await openBotOn(copyOf('every-kind.db'))
  const press = '1!slo.edit?incident=1&name=wallet&share=1%25&PUWZjE'
  const { reply } = await bot.answer({ press, on: 'public' }, memberIn('W1', 'wallet', 'it', NOW))

  expect(said(reply).text).toContain('That has changed since I showed this button')
})

test('a thread goes on with its review, whose card is edited and not posted again', async () => {
  const store = copyOf('every-kind.db')
  const [card] = await query(store, "select * from review_cards where workspace = 'W1' and place = 'cart'")
  const { bot, parts, sent } = await openBotOn(store)
  await bot.answer({ command: '/slo note renew it kind=action' }, memberIn('W1', 'cart', String(card?.thread), NOW))
  for (let tick = 0; tick < 3; tick++) await parts.tick(nowAfter(0))

  expect(sent.filter(({ text }) => text.includes('renew it'))).toEqual([
    { ref: card?.ref, text: expect.stringContaining('certificate expired') },
  ])
})
