// The documentation says what the declarations say, and its examples work.

import { randomUUID } from 'node:crypto'
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { derivedPages } from '../../scripts/docs.ts'
import { beginDemo } from '../../src/cli/demo.ts'
import { demoConfig } from '../../src/cli/demo-team.ts'
import { open } from '../../src/cli/open.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { commands } from '../../src/features/index.ts'
import { questionMessage } from '../../src/features/quiz/messages.ts'
import { SCHEMA_VERSION } from '../../src/store/migrations/migrations.ts'
import { startDiscord } from '../adapters/discord/server.ts'
import { APPLICATION, TOKEN } from '../adapters/discord/world.ts'
import { run } from '../cli/running/command-line.ts'
import { openChat } from '../support/channel.ts'
import { serveModel } from '../support/model-server.ts'
import { asker, openBot } from '../support/world.ts'

const ROOT = join(import.meta.dirname, '../..')

const PAGES = await derivedPages()
const TEXTS = new Map(
  globSync(['*.md', 'content/README.md', 'docs/**/*.md'], { cwd: ROOT }).map((page) => [
    page,
    readFileSync(join(ROOT, page), 'utf8'),
  ]),
)
const ALL = [...TEXTS.values()].join('\n')
/** What the /slo examples assume. */
const LEDGER = ['/slo set checkout 99.9 30d', '/slo log checkout 20m yesterday', '/slo note action: add fencing']
const WITH_PHASES = '/slo log checkout phases: 14:02-14:20; 14:20-14:49 50%'
const bot = await openBot()

describe('the documentation', () => {
  test.each([...PAGES])('%s is what `npm run docs` makes', { tags: 'guessing' }, (path, expected) => {
    expect(readFileSync(join(ROOT, path), 'utf8')).toBe(expected)
  })

  test.each([...TEXTS])('%s shows chat commands that are answered', { tags: 'guessing' }, async (_, text) => {
    const examples = text.replaceAll('\\|', '|')
    const lines = [...examples.matchAll(/(?:`|^ {4}(?:> )?)(\/(\w+)[^`\n]*)/gm)]
      .filter(([, line = '', name]) => commands.some((each) => each.name === name) && !/<\w+>/.test(line))
      .map(([, line = '']) => line)
    const refused: string[] = []
    for (const line of new Set(lines)) {
      const who = asker({
        manager: true,
        workspace: randomUUID(),
        zone: async () => 'UTC',
        now: Temporal.Instant.from('2026-11-22T16:00Z'),
      })
      if (line.startsWith('/slo') || line.includes('checkout'))
        for (const command of LEDGER) await bot.answer({ command }, who)
      if (/phase=|join|end=running/.test(line)) await bot.answer({ command: WITH_PHASES }, who)
      if (line.startsWith('/slo join')) await bot.answer({ command: '/slo edit 1 yesterday 10:00-10:20' }, who)
      if (line.startsWith('/slo end')) await bot.answer({ command: '/slo log checkout since 14:02' }, who)
      for (const day of /^\/slo \w+ 3\b/.test(line) ? [16, 17] : [])
        await bot.answer({ command: `/slo tell when="2026-11-${day} 10:00-10:05"` }, who)
      for (let hour = 10; line.includes('12 repeats=7') && hour < 21; hour++)
        await bot.answer({ command: `/slo log checkout 2026-11-16 ${hour}:00-${hour}:01` }, who)
      if (line === '/slo include 3') await bot.answer({ command: '/slo exclude 3' }, who)
      if (line === '/slo override off') await bot.answer({ command: '/slo override the fix' }, who)
      if (line === '/slo freeze off') await bot.answer({ command: '/slo freeze for 2h' }, who)
      if (line.startsWith('/slo rename')) await bot.answer({ command: '/slo set search 99' }, who)
      const { answer } = (await bot.answer({ command: line }, who)).reply
      // These were read, and only lack a server. test/features/prometheus runs them against one.
      if ('code' in answer && (answer.code === 'no-prometheus' || answer.code === 'not-connected')) continue
      // This one only lacks a model.
      if ('code' in answer && answer.code === 'no-history') continue
      // These need a platform.
      if ('code' in answer && answer.code === 'not-here' && /^\/slo (watch|share)/.test(line)) continue
      if ('code' in answer && answer.code === 'unchecked' && line === '/slo share reviews') continue
      // These need a store from 2.0, or a channel with guests.
      if ('code' in answer && answer.code === 'changed-since' && /^\/slo share (all|no-guests)$/.test(line)) continue
      if ('code' in answer && answer.code === 'confirm' && /^\/slo (forget|publish)/.test(line)) continue
      if (answer.type === 'refusal' || answer.type === 'bug') refused.push(`${line}: ${JSON.stringify(answer)}`)
    }
    expect(refused).toEqual([])
  })

  test('shows shell commands that work', { tags: 'guessing' }, async () => {
    const typed = /(?:npm start (?:--silent )?--|node src\/main\.ts|(?:`|^ {4,})nines) ([a-z][^`\n>#]*)/gm
    // The page of calls has "nines help", which is no shell command.
    const lines = new Set(
      [...ALL.replace(TEXTS.get('docs/reference/calls.md') ?? '', '').matchAll(typed)].map(([, line = '']) =>
        line.trim(),
      ),
    )
    using folder = mkdtempDisposableSync(join(tmpdir(), 'nines-docs-'))
    const discord = await startDiscord()
    onTestFinished(() => discord.stop())
    const model = await serveModel()
    onTestFinished(model.close)
    const env = {
      DATA_DIR: folder.path,
      PORT: '0',
      DISCORD_API_URL: discord.url,
      DISCORD_TOKEN: TOKEN,
      DISCORD_APPLICATION_ID: APPLICATION,
    }

    expect(lines.size).toBeGreaterThan(8)
    writeFileSync(
      join(folder.path, 'outages.csv'),
      `service,start,minutes\ncheckout,${new Date(Date.now() - 86_400_000).toISOString()},5\n`,
    )
    // The first lines leave an SLO to import into, a database to back up, and commands for the doctor to find.
    for (const line of ['ask "/slo set checkout 99.9"', 'reports', 'register', ...lines]) {
      const args = (line.match(/"[^"]*"|\S+/g) ?? []).map((word) =>
        word.endsWith('.db')
          ? join(folder.path, 'copy.db')
          : /^(?:outages\.csv|exports)$/.test(word)
            ? join(folder.path, word)
            : word.replaceAll('"', ''),
      )
      expect({ line, ...(await run(args, args[0] === 'eval' ? { ...env, ...model.env } : env)) }).toMatchObject({
        line,
        status: 0,
      })
    }
  })

  test('names npm scripts that exist', () => {
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
    expect(ALL.match(/(?<=npm run )[\w:-]+/g)?.filter((name) => !(name in scripts))).toEqual([])
  })

  test("quotes the demo's real replies in the README", async () => {
    const examples = [...(TEXTS.get('README.md') ?? '').matchAll(/ \| `([^`]+)` \| (.*) \|$/gm)]
    const { parts, ...empty } = await open(demoConfig(), {})
    onTestFinished(parts.close)
    await parts.store()
    const visitor = asker({ manager: true, zone: async () => 'UTC' })
    const demo = await beginDemo(empty.bot, visitor)
    const { questions } = (await parts.quiz()).bank
    const posts = questions.map((question) =>
      questionMessage({ post: { id: 'post', key: '2026-11-24' }, question, answered: 0 }),
    )

    expect(examples).toHaveLength(4)
    for (const [, say = '', quote = ''] of examples) {
      const replies = say.startsWith('/quiz') ? posts : [(await demo.bot.answer({ say }, visitor)).reply]
      const pieces = quote.replaceAll('**', '').split(/ … ?/)
      expect(
        replies.some((reply) => pieces.every((piece) => plainReply(reply).includes(piece))),
        say,
      ).toBe(true)
    }
  })

  test('shows a real conversation on the page on reviews', async () => {
    const turns = [...(TEXTS.get('docs/incident-reviews.md') ?? '').matchAll(/^ {4}> (.*)\n((?: {4}[^>].*\n)+)/gm)]
    const inOneLine = (text: string): string => text.trim().replace(/\s+/g, ' ')
    const chat = openChat({ zone: async () => 'UTC' })
    await chat.say('/slo set checkout 99.9 30d')

    expect(turns).toHaveLength(4)
    for (const [, said = '', reply = ''] of turns)
      expect.soft(inOneLine((await chat.say(said)).text)).toBe(inOneLine(reply))
  })

  test('begins with a short README that links to every page of the manual', () => {
    const readme = TEXTS.get('README.md') ?? ''
    expect(readme.split('\n').length).toBeLessThan(75)
    expect(globSync('docs/*.md', { cwd: ROOT }).filter((page) => !readme.includes(page))).toEqual([])
  })

  test('has only figures in the README that the page on accuracy has too', () => {
    const figures = (page: string): string[] =>
      TEXTS.get(page)
        ?.match(/^[|-] [^`\n]*$/gm)
        ?.flatMap((row) => row.match(/\d+ of \d+|\d+%/g) ?? []) ?? []

    expect(figures('README.md').length).toBeGreaterThan(3)
    expect(figures('docs/accuracy.md')).toEqual(expect.arrayContaining(figures('README.md')))
  })

  test("names today's schema in the steps to upgrade", () => {
    expect(TEXTS.get('CHANGELOG.md')?.match(/to schema (\d+)/)?.[1]).toBe(String(SCHEMA_VERSION))
  })
})
