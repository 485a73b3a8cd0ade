// Plays the dialogues of dialogues.txt, whose first lines explain the format. They're model-labelled.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { asker, openBot } from '../../support/world.ts'

const ZONE = 'Europe/Berlin'
const now = Temporal.Instant.from('2026-11-20T16:00:00Z')
const CHANGES = /^(?:new|changed|removed)$/
const linesOf = (file: string): string[] => readFileSync(file, 'utf8').trim().split(/\r?\n/)

let opening: string[] = []
const dialogues = linesOf(join(import.meta.dirname, 'dialogues.txt')).flatMap((line, at) => {
  if (line.startsWith('>')) opening = line.slice(2).split(' || ').filter(Boolean)
  return /^(?:[>#] |>?$)/.test(line) ? [] : [[line, opening, `W${at}`] as const]
})

function fieldOf(answer: Record<string, unknown>, name: string): string {
  const seconds = answer[name === 'min' ? 'seconds' : `${name}Seconds`]
  if (typeof seconds === 'number') return String(Number((seconds / (name === 'window' ? 86_400 : 60)).toFixed(2)))
  const value = name in answer ? answer[name] : (answer.incident as Record<string, unknown> | undefined)?.[name]
  if ((name === 'from' || name === 'to') && typeof value === 'string')
    return Temporal.Instant.from(value).toZonedDateTimeISO(ZONE).toString().slice(8, 16)
  return String(typeof value === 'number' ? Number(value.toFixed(5)) : value).replaceAll(' ', '_')
}

const bot = await openBot()

test.each(dialogues)('%s', async (line, before, workspace) => {
  let thread = 0
  for (const turn of [...before, ...line.split(' || ')]) {
    const [said = '', expected] = turn.split(' => ')
    if (said.startsWith('^')) thread++
    const say = said.replace(/^\^/, '')
    const conversation = say.startsWith('/') ? {} : { conversation: { id: `T${thread}` } }
    const { reply } = await bot.answer({ say }, asker({ workspace, now, zone: async () => ZONE, ...conversation }))
    if (expected === undefined) continue
    const answer: Record<string, unknown> = { ...reply.answer }
    const [wanted, ...fields] = expected.split(' ')
    const kind = String(answer.logged ?? answer.saved ?? answer.type).replace(/^(?:error|incident|slo)-/, '')
    const isHarmless = !CHANGES.test(kind) && kind !== 'bug'
    const got = fields.map((field) => field.replace(/(\w+)=.*/, (_, name) => `${name}=${fieldOf(answer, name)}`))
    expect(
      [wanted === 'unchanged' && isHarmless ? wanted : kind, ...got].join(' '),
      `${say}: ${plainReply(reply).split('\n', 1)[0]}`,
    ).toBe(expected)
  }
})
