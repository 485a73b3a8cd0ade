// What a new subcommand needs in order to work. Each message says what to add to its declaration.

import { expect, test } from 'vitest'
import { listedSubcommands } from '../../src/core/command.ts'
import { readExample, readLine } from '../../src/core/grammar/command-line.ts'
import { commands } from '../../src/features/index.ts'
import { slo } from '../../src/features/slo-command/command.ts'
import { unlessRefused } from '../../src/lib/refusal.ts'
import { openTeam } from '../support/team.ts'

const withExample = commands.flatMap((command) =>
  listedSubcommands(command).flatMap(([form, { example }]) =>
    example ? { command: command.name, form, example } : [],
  ),
)

test.each(withExample)('the example of /$command $form is read as that subcommand', ({ command, form, example }) => {
  const call = unlessRefused(() => readExample(example, commands))

  expect(call, `To read “${example}”, list the options of its values under \`unnamed\``).toMatchObject({
    command,
    form,
  })
})

test('a named value of several words is read or refused, whatever its option', () => {
  const lines = commands.flatMap(({ name, subcommands }) =>
    Object.entries(subcommands).flatMap(([form, { options }]) =>
      Object.keys(options).flatMap((option) =>
        ['zebra crossing', '3 4'].map((text) => `/${name} ${form} ${option}=${text}`),
      ),
    ),
  )

  for (const line of lines)
    expect(
      () => unlessRefused(() => readLine(line, commands, '')),
      `In “${line}”, the kind's \`read\` only gets the clock`,
    ).not.toThrow()
})

/** Any other refusal means that this team lacks what the example is about, such as Prometheus. */
const UNREADABLE = /^(?:bad-|unknown-|left-over|missing|not-understood)/

const ofSlo = listedSubcommands(slo).filter(([form]) => form !== slo.usual)

test('every subcommand of /slo is in its help, and has help of its own', async () => {
  const team = await openTeam()
  const { text } = await team.say('/slo help')

  for (const [form, { example = '' }] of ofSlo) {
    expect(text, `Give ${form} a \`job\`, such as 'Look back'`).toMatch(new RegExp(`[:,] ${form}[,.]`))
    expect(example, `Give ${form} an \`example\``).not.toBe('')
    expect((await team.say(`/slo ${form} help`)).text, `The help of ${form} lacks its \`example\``).toContain(example)
  }
  expect(text).toMatch(/Set up: set.*Decide: deploy, freeze, override.*Review: review.*Look back/s)
})

test('the example of every subcommand of /slo runs, and its answer has a declared shape', async () => {
  const team = await openTeam()

  for (const [form, { example = '' }] of ofSlo) {
    const who = { workspace: form }
    await team.say('/slo set checkout 99.9 30d', who)
    await team.say('/slo log checkout yesterday 09:00-09:20', who)
    const { answer } = await team.say(example, who)

    if (answer.type === 'refusal') expect(answer.code, `“${example}” gets: ${answer.message}`).not.toMatch(UNREADABLE)
    else expect(slo.answer.safeParse(answer).success, `Add “${answer.type}” to the \`answers\` of ${form}`).toBe(true)
  }
})
