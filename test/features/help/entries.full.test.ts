// What the help entries tell people to type works, and no visible command lacks an entry.

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { homeCall } from '../../../src/core/call.ts'
import { listedSubcommands } from '../../../src/core/command.ts'
import { readExample } from '../../../src/core/grammar/command-line.ts'
import { findHelp } from '../../../src/features/help/answers.ts'
import { ENTRIES, type HelpEntry } from '../../../src/features/help/entries.ts'
import { commands } from '../../../src/features/index.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'

const codeIn = ({ answer }: HelpEntry): string[] => answer.split('`').filter((_, at) => at % 2 === 1)
const isSetting = (code: string): boolean => /^[A-Z_]+$/.test(code)
const isShellLine = (code: string): boolean => code.startsWith('nines ')
const chatLinesOf = (entry: HelpEntry): string[] =>
  codeIn(entry).filter((code) => !isSetting(code) && !isShellLine(code))

const TEAM =
  '/quiz daily 09:00 || /slo set checkout 99.9 30d || /slo log checkout 2026-11-17 14:02-14:22 || action: add a probe'
/** These need what an operator sets up, and say so. */
const NEEDS_SETUP: Readonly<Record<string, RegExp>> = {
  prometheus: /Prometheus|Which series|isn't connected/,
  'catch-up': /need a language model/,
  watch: /NINES_READ_THREADS=watch/,
  share: /can't tell yet who can read this channel/,
}

test.each(ENTRIES.filter((entry) => chatLinesOf(entry).length > 0))(
  'every line of $id works',
  { tags: 'guessing' },
  async (entry) => {
    const chat = openChat({ manager: true })
    await chat.say(TEAM)
    if (entry.id === 'examples') await chat.say('^/slo list')
    if (['join', 'similar'].includes(entry.id)) await chat.say('/slo log checkout 2026-11-17 15:02-15:12')
    if (entry.id === 'own-terms') await chat.agree('FOO means our order service')
    if (entry.id === 'finish') await chat.say('^checkout was down yesterday from 03:00 to 03:10')
    for (const [seconds, line] of chatLinesOf(entry).entries()) {
      const { answer, text } = await chat.say(line, { now: FRIDAY.now.add({ seconds }) })
      const setup = NEEDS_SETUP[/^\/slo (watch|share)/.exec(line)?.[1] ?? entry.id]
      if (setup) expect(text, line).toMatch(setup)
      else if (answer.code !== 'confirm')
        expect(answer.type, `${line}: ${text}`).not.toMatch(/^(refusal|quiet|cannot|unknown|bug)$/)
      if (!line.startsWith('/nines help')) expect(answer.type, line).not.toBe('help')
      expect(text, line).not.toContain('I ignored')
    }
  },
)

test.each(ENTRIES.filter(({ buttons }) => buttons.length > 0))(
  'every button of $id works',
  async ({ id, buttons }) => {
    const chat = openChat()
    await chat.say(`${TEAM} || ^help`)
    const { labels, tokenOf } = await chat.send({ call: homeCall('help-entry', { ids: id }) })

    expect(labels).toHaveLength(buttons.length)
    for (const label of labels) expect((await chat.press(tokenOf(label))).answer.type, label).not.toBe('refusal')
  },
)

test('every setting, subcommand and flag that an entry names exists', () => {
  const named = ENTRIES.flatMap(codeIn)
  const settings = readFileSync('docs/reference/settings.md', 'utf8')
  const usage = execFileSync(process.execPath, ['src/main.ts', '--help'], { encoding: 'utf8' })

  for (const setting of named.filter(isSetting)) expect(settings).toContain(`| \`${setting}\` |`)
  for (const [, name, ...rest] of named.filter(isShellLine).map((line) => line.split(' ')))
    expect(usage).toMatch(
      new RegExp(`^  ${name}\\b.*${rest.filter((word) => word.startsWith('--')).join('.*')}`, 'm'),
    )
})

test('every command in a menu is in an entry', () => {
  const lines = ENTRIES.flatMap(codeIn).filter((code) => code.startsWith('/'))
  const shown = lines
    .flatMap((line) => readExample(line, commands) ?? [])
    .map(({ command, form }) => `${command} ${form}`)
  const visible = commands.flatMap((command) => {
    // The calculators are one item of the menu, which lists them.
    const forms = command.picks ? [[command.usual]] : listedSubcommands(command)
    return forms.map(([form]) => `${command.name} ${form}`)
  })

  expect(
    visible.filter((form) => !shown.includes(form)),
    'Name each of these in an entry of content/help/',
  ).toEqual([])
})

test('an answer has two sentences at most, and no yes or no that could be false of what was asked', () => {
  for (const { id, answer } of ENTRIES) {
    expect(answer.replace(/`.+?`/g, 'X').split(/[.?] [A-Z*]/).length, id).toBeLessThan(3)
    expect(answer, id).not.toMatch(/^(Yes|No)\b/)
  }
})

test('each id is used once, and each "no-" form has its entry', () => {
  const ids = ENTRIES.map(({ id }) => id)
  const limits = commands
    .flatMap(({ subcommands }) => Object.keys(subcommands))
    .filter((name) => name.startsWith('no-'))

  expect(ids).toEqual([...new Set(ids)])
  expect(ids).toEqual(expect.arrayContaining(limits))
})

test('no question belongs to two entries', async () => {
  for (const { id, asked } of ENTRIES)
    for (const question of asked) expect.soft((await findHelp(question))[0]?.entry.id, question).toBe(id)
})
