// A store with every kind of outage gives each viewer the answers that 1.14.1 gave, on its last day and later.

import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createOutbox } from '../../../adapters/console/send.ts'
import type { Poster } from '../../../src/core/platform/adapter.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { createWatcher } from '../../../src/old/features/slo-command/posts.ts'
import { askAgain, type Door, nowAfter, SHARED_CHANNEL, type View } from '../../support/every-kind.ts'
import { direct } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'

const STORED = join(import.meta.dirname, '../../stored/every-kind')
const VIEWS: View[] = readFileSync(`${STORED}.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

function copyOf(file: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'nines-every-kind-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const copy = join(folder, 'nines.db')
  copyFileSync(file, copy)
  return copy
}

/** The console's, where every channel is public, but with one that another company reads. */
function createPoster(): Poster {
  const { poster, overheard } = createOutbox()
  return {
    ...poster,
    hasOutsiders: async (_, place) => place === SHARED_CHANNEL,
    channels: () => ({
      ...overheard.channels,
      describe: async (_, place) => ({ name: place, isPrivate: false, isShared: place === SHARED_CHANNEL }),
    }),
  }
}

const said = (reply: Reply) => ({ answer: reply.answer, text: plainReply(reply) })

async function openStore(file: string) {
  const poster = createPoster()
  const parts = remembering({ store: { engine: 'sqlite', file }, poster })
  await parts.store()
  const watcher = createWatcher({
    store: parts.store,
    poster,
    isOn: false,
    pastDays: 0,
    run: (asker, work) => bot.runUnasked(asker, work),
  })
  const bot = await openBot({ ...parts, watcher })
  const door: Door = {
    say: async (say, asker) => said((await bot.answer({ say }, asker)).reply),
    gate: async (slo, asker) => said(await bot.read({ command: 'slo', form: 'gate', raw: { slo } }, asker)),
  }
  return { parts, door }
}

test('the store has all 12 kinds, and all three audiences', async () => {
  const file = copyOf(`${STORED}.db`)
  const rows = await direct({ engine: 'sqlite', file }, "select kind, audience from outages where state = 'open'")
  const valuesOf = (column: string): string => [...new Set(rows.map((row) => row[column]))].sort().join(' ')

  expect(valuesOf('kind')).toBe(
    'correction counted doubt guess held-cost larger-share report review sum talk unread update',
  )
  expect(valuesOf('audience')).toBe('channel direct thread')
})

test.each([0, 2, 31])('after %i days, each viewer gets the same answers', async (days) => {
  const file = copyOf(`${STORED}.db`)
  const ticking = await openStore(file)
  await ticking.parts.tick(nowAfter(days))
  await ticking.parts.close()
  const views = VIEWS.filter((view) => view.days === days)

  expect(views.length).toBeGreaterThan(50)
  for (const view of views) {
    const { parts, door } = await openStore(copyOf(file))
    expect.soft(await askAgain(view, door).finally(parts.close), view.viewer).toEqual(view)
  }
})
