// Commands as Discord's menus write them, each value after the name of its option: they mean the same in every door.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { createNotation } from '../../src/core/run/examples.ts'
import { commands } from '../../src/features/index.ts'
import { asker, openBot } from '../support/world.ts'

const typed = createNotation(commands, '')
const examples = commands.flatMap(({ examples: lines, subcommands }) => [
  ...lines,
  ...Object.values(subcommands).flatMap(({ example, hidden }) => (example === undefined || hidden ? [] : example)),
])
const bot = await openBot()
const answer = async (command: string, workspace = 'W1') =>
  (await bot.answer({ command }, asker({ workspace }))).reply

test.each([...new Set(examples)])('%s is answered alike with named options', async (line) => {
  const named = typed(line, 'named')

  expect(named).toMatch(/^\/[a-z]+( [a-z-]+)?( [a-z]+:\S.*)?$/)
  expect([named, (await answer(named)).answer]).toEqual([named, (await answer(line, 'W2')).answer])
})

describe('a named option', () => {
  test.each([
    ['/budget left target:99.9 window:30d outages:47m', '/budget 99.9 30d 47m'],
    ['/budget target:99.9 for 30 days 47m', '/budget 99.9 30d 47m'],
    ['/budget target: 99.9, window: 30d, outages: 47m', '/budget 99.9 30d 47m'],
    ['/budget left target:"99.9" window:30d outages:12m 20m, 3m', '/budget 99.9 30d 12m;20m;3m'],
    ['budget left target:99.9 window:this month outages:12m and 20m', '/budget 99.9 this month 12m;20m'],
    ['/nines budget left target:99.9 outages:14:02 to 14:49', '/budget 99.9 14:02-14:49'],
    ['/calc what:littles-law values:250 rps 40ms', '/calc littles-law 250 rps 40ms'],
    ['/concept term:topics', '/concept'],
  ])('%s means %s', async (line, same) => {
    expect(plainReply(await answer(line))).toBe(plainReply(await answer(same)))
  })

  test('that does not exist is refused, with its value', async () => {
    expect((await answer('/budget left windw:28d target:99.9 outages:47m')).answer).toMatchObject({
      type: 'refusal',
      code: 'unknown-option',
    })
  })
})
