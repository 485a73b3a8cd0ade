// What the bot says or shows holds on each platform, through the real SDKs: commands can be sent, and reminders can arrive.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { findSubcommand } from '../../src/core/command.ts'
import { LIMITS, withRateLimits } from '../../src/core/platform/rate-limits.ts'
import { createNotation } from '../../src/core/run/examples.ts'
import { commands } from '../../src/features/index.ts'
import { openBot } from '../support/world.ts'
import type { Seen } from './contract.ts'
import * as people from './discord/people.ts'
import { ADA, PRIVATE_THREAD } from './discord/world.ts'
import { run } from './slack/run-bot.ts'
import { onDiscord, onSlack, type Team } from './team.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, _DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]
const MONTH = YESTERDAY.toPlainYearMonth()
const textOf = (all: readonly Seen[]): string => all.map(({ text }) => text).join('\n')

async function prepared<T extends Team>(team: T): Promise<T> {
  await team.command('/nines zone UTC')
  await team.command('/slo set name:checkout target:99.9')
  return team
}

describe('on Discord', () => {
  test('every command that the manual shows is in a menu', () => {
    const docs = join(import.meta.dirname, '../../docs')
    const pages = readdirSync(docs).filter((name) => name.endsWith('.md'))
    const manual = pages.map((name) => readFileSync(join(docs, name), 'utf8')).join('\n')
    const named = createNotation(commands, '')
    const lines = [...manual.matchAll(/`\/(slo|quiz|budget|availability|nines) ([a-z-]+)[` ]/g)].flatMap(
      ([, command = '', form = '']) => {
        const { example = '' } = findSubcommand(commands, { command, form }) ?? {}
        return example.startsWith(`/${command} ${form}`) ? named(example, 'named') : []
      },
    )

    expect(lines.filter((line) => line.startsWith('/slo-more ')).length).toBeGreaterThan(2)
    for (const line of new Set(lines)) expect(() => people.typed(line)).not.toThrow()
  })

  test("the forms that /slo's menu has no room for work under /slo-more", async () => {
    await using team = await prepared(await onDiscord())
    await team.command(`/slo log when:${YESTERDAY} 10:00-10:10`)

    expect(textOf(await team.command('/slo-more reminders turn:off'))).toContain('Reminders are off')
    expect(textOf(await team.command('/slo-more write for:managers'))).toContain('10 minutes')
    expect(textOf(await team.command('/slo-more join'))).toContain('Which incidents should I join?')
  })

  test("a channel's report doesn't miss a review that a private thread has", async () => {
    await using team = await prepared(await onDiscord())
    for (const text of [`/slo log checkout ${YESTERDAY} 10:00-10:10`, 'cause: a leaked key'])
      await team.send('MESSAGE_CREATE', people.mention(text, ADA, PRIVATE_THREAD))
    await team.command(`/slo log when:${YESTERDAY} 12:00-12:10`)
    const report = textOf(await team.command(`/slo report period:${MONTH}`))

    expect(report).toContain('1 incident has no review')
    expect(`${report}${await team.file()}`).not.toContain('leaked')
  })
})

describe('on Slack', () => {
  test('a report is its file and its summary, and no line about the upload', async () => {
    await using team = await prepared(await onSlack())
    await team.command(`/slo log ${YESTERDAY} 10:00-10:10`)

    expect(textOf(await team.command(`/slo report ${MONTH}`))).not.toMatch(/uploaded|^$/)
    expect(await team.file()).toContain('checkout')
  })

  test('a slow answer in direct messages shows that it is on its way', { tags: 'guessing' }, async () => {
    const bot = await openBot()
    const slack = await run('socket', async () => ({
      ...bot,
      async answer(input, asker) {
        const stop = asker.showWorking?.()
        while (slack.slack.calls('chat.postEphemeral').length === 0) await setTimeout(50)
        return bot.answer(input, asker).finally(stop)
      },
    }))
    await using _ = { [Symbol.asyncDispose]: slack.stop }
    const seen = await slack.event('message-im', { text: 'what is a quorum?', channel: slack.slack.api.direct })

    expect(textOf(seen)).toMatch(/^Working on it…\n.*Quorum/s)
  })

  test('at the rate limit the home tab stays as it is', async () => {
    const limits = { ...LIMITS, person: { burst: 4, perMinute: 1 } }
    const slack = await run('socket', async () => withRateLimits(await openBot(), { onEvent() {}, limits }))
    await using _ = { [Symbol.asyncDispose]: slack.stop }
    const open = () => slack.event('app-home-opened', { tab: 'home', channel: slack.slack.api.direct, view: {} })

    expect(textOf(await open())).toContain('What I do')
    expect(await open()).toEqual([])
  })
})
