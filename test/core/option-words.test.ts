// A question to people calls each value what they would, and never by its option's name.

import { expect, test } from 'vitest'
import { type Call, sloCall } from '../../src/core/call.ts'
import { findSubcommand, type Subcommand } from '../../src/core/command.ts'
import { planText } from '../../src/core/replies/plan-text.ts'
import { commands } from '../../src/features/index.ts'
import { FIELD_NAMES } from '../../src/store/incident-fields.ts'

const VALUE = 'zebra'
const HINT = "Say what people call these, under `nouns` in their subcommand's `wording`"

const declared = commands.flatMap((command) =>
  Object.entries<Subcommand>(command.subcommands).flatMap(([form, subcommand]) =>
    Object.keys(subcommand.options).map((option) => {
      const call = { command: command.name, form, raw: { [option]: VALUE } } as Call
      return { option, call, subcommand, where: `${command.name} ${form} ${option}` }
    }),
  ),
)

/** The options' names that are also what a colleague would call the value. */
const NOUNS =
  `afr alphabet aspect availability address backlog bandwidth bill cap channel choice day days delay downtime end factor
  failures figure format headroom holidays hours id incident kind length letter level lifetime load maintenance month name
  note owner page part period phase phases post query question reason request samples scaling service size slice span
  split start step system table target term terms text threshold ticket tiers time title topic topics traffic utilisation window words
  alpha beta gamma answer seed path count need outages rate`.split(/\s+/)

test("no question has an option's name in place of a noun", () => {
  const showing = declared.filter(({ option, call, subcommand }) => {
    const asName = new RegExp(`the ${option}(?: “| to “|\\?)|a new ${option}$`)
    return (
      subcommand.hidden !== 'plumbing' &&
      ![...NOUNS, ...FIELD_NAMES, ...Object.values(subcommand.wording?.nouns ?? {})].includes(option) &&
      asName.test(planText(call, subcommand))
    )
  })

  expect(
    showing.map(({ where }) => where),
    HINT,
  ).toEqual([])
})

test('a question shows each value that a person or a model can give', () => {
  const given = declared.filter(({ subcommand }) => subcommand.hidden !== 'plumbing' || subcommand.assistant)
  // These have sentences of their own.
  const planned = given.filter(({ subcommand }) => !subcommand.wording?.plan)
  const hiding = planned.filter(({ call, subcommand }) => !planText(call, subcommand).includes(VALUE))

  expect(
    hiding.map(({ where }) => where),
    HINT,
  ).toEqual([])
})

test('a yes or a no reads as a phrase', () => {
  const call = sloCall('log', { when: '47m', failed: '300', planned: 'no' })

  expect(planText(call, findSubcommand(commands, call) as Subcommand)).toBe(
    'log the incident with the time “47m” and the count of failures “300”, not as planned work',
  )
})
