// A typed line with its options in any order, quoted or not, makes the call that has those options, or is refused with the cause.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { asCall, type Call } from '../../../src/core/call.ts'
import { isAskable, type Subcommand } from '../../../src/core/command.ts'
import type { Context } from '../../../src/core/context.ts'
import type { Input } from '../../../src/core/input.ts'
import { canUseRecord } from '../../../src/features/budgets/missing-values.ts'
import { commands } from '../../../src/features/index.ts'
import { unlessRefused } from '../../../src/lib/refusal.ts'
import type { ValueKind } from '../../../src/values/kind.ts'
import { FRIDAY } from '../../support/channel.ts'
import { library } from '../../support/library.ts'
import { runsOf } from '../../support/sweeps.ts'
import { asker, openBot } from '../../support/world.ts'

/** Each kind gets those that it can read. */
const VALUES = [
  ...['3', '12', '0.05', '99.9', '99.95%', 'three nines', '30%', '14.4x', '2 of 3', '8300 of 12M', '60% used'],
  ...['47m', '40 ms', '5 minutes', '1h 30m', '30d', '4 weeks', 'this month', '12m;20m', '30% 20m', '100ms 400ms'],
  ...['250 rps', '10/s', '6000 km', '64 KB', '1 Gbit/s', '$4000', '10% below 99.9', '10% per 30m', '3 into 2'],
  ...['99.9 > 99.5', '99% x2', 'new > paid; paid > sent', 'uuid4', 'hex', '3/2', 'quorum', 'split brain', 'orders'],
  ...['09:00', '9 am', 'Europe/Berlin', 'New York', 'weekdays', 'mon 09:00', '2027-01-07', 'next Monday', 'all time'],
  ...['on', 'off', 'easy', 'A', 'OPS-412', 'availability'],
]
/** For the kinds that read any text, by the name of their option. */
const TEXTS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(?:name|move|service|from)$/, ['api', 'order service']],
  [/^(?:when|length|phase|another|on)$/, ['14:00-15:00', 'yesterday 47m', 'since 14:02']],
  [/^phases$/, ['14:00-14:30; 14:30-15:00 50%']],
  [/^(?:start|end|detected|time|at)$/, ['14:22', '2026-11-19 14:02']],
  [/^share$/, ['30%', '30', 'half', '20% of requests', '2 of 3']],
  [/^severity$/, ['SEV1', 'sev 2', 'major', 'very high']],
  [/^(?:lead|owner)$/, ['me', 'Ada Lovelace', 'the database team']],
  [/^(?:incident|nth)$/, ['3', 'last']],
  [/^(?:period|window)$/, ['this month', '90d']],
  [/^due$/, ['Friday', '27 Nov']],
  [/^(?:errors|good|total|up|query)$/, ['http_requests_total{code=~"5..", name="a b"}', 'slo:errors:rate5m']],
  [/./, ['failover', 'disk 95% full', 'cause: a bad push', 'back at 14:30', 'lost 30%']],
]

const context = { library, asker: asker({ now: FRIDAY.now }), commands } as Context
function valuesFor(name: string, kind: ValueKind<unknown>): readonly string[] {
  if (kind.choices) return kind.choices.map(({ value }) => value)
  const reads = (text: string): boolean => unlessRefused(() => kind.read(text, context)) !== undefined
  if (kind.name === 'window' && kind.pin) return ['30d', '4 weeks', 'this month', '1h 30m']
  const texts = TEXTS.find(([option]) => option.test(name))?.[1] ?? []
  const own = reads('zebra crossing') ? texts : VALUES.filter(reads)
  return own.length > 0 ? own : ['failover']
}

/** The form that is being tried only says which call reached it. */
let tried: Subcommand | undefined
const bot = await openBot({
  commands: commands.map((command) => {
    const forms = Object.entries(command.subcommands).map(([name, subcommand]) => {
      const call: Subcommand['call'] = async (raw, given) =>
        subcommand === tried ? { blocks: [], answer: { type: 'reached', raw } as never } : subcommand.call(raw, given)
      return [name, { ...subcommand, timeless: undefined, call }]
    })
    return { ...command, subcommands: Object.fromEntries(forms) }
  }),
})
async function answerTo(input: Input): Promise<Record<string, unknown>> {
  return { ...(await bot.answer(input, asker({ now: FRIDAY.now, zone: async () => FRIDAY.zone }))).reply.answer }
}
for (const name of ['api', 'order service']) await answerTo({ command: `/slo set ${name} 99.9` })

const FORMS = commands.flatMap(({ name: command, subcommands }) =>
  Object.entries(subcommands).flatMap(([name, subcommand]) =>
    Object.keys(subcommand.options)[0] ? { command, name, subcommand } : [],
  ),
)

test.each(FORMS)('/$command $name', async ({ command, name, subcommand }) => {
  const written = Object.entries(subcommand.options).map(([option, { kind, needed }]) => {
    const one = fc.record({
      option: fc.constant(option),
      value: fc.constantFrom(...valuesFor(option, kind)),
      sign: fc.constantFrom('=', ':'),
      quote: fc.constantFrom('', '"'),
    })
    return needed ? one : fc.option(one, { freq: 2 })
  })
  const lines = fc
    .tuple(...written)
    .map((all) => all.filter((each) => each !== null))
    .filter((given) => given.length > 0)
    .chain((given) => fc.shuffledSubarray(given, { minLength: given.length }))
  tried = subcommand

  const property = fc.property(lines, async (given) => {
    const values = given.map(({ option, sign, quote, value }) => `${option}${sign}${quote}${value}${quote}`)
    const line = `/${command} ${name} ${values.join(' ')}`
    const call: Call = asCall({
      command,
      form: name,
      raw: Object.fromEntries(given.map((each) => [each.option, each.value])),
    })
    const [typed, meant] = [await answerTo({ command: line }), await answerTo({ call })]
    const isPlain = given.every(({ quote, value }) => quote !== '' || !value.includes(' '))
    // A typed calculation takes what it lacks from a saved SLO, and there are two.
    const mayRefuse = !isPlain || meant.type === 'refusal' || (canUseRecord(call) && typed.code === 'which')
    // Some forms are only for buttons, and their names may be words of a sentence.
    if (!isAskable(subcommand) && typed.type !== 'reached') return

    if (typed.type === 'refusal' && mayRefuse) expect(typed.message, line).toMatch(/\w/)
    else expect(typed, line).toEqual(meant)
  })
  await fc.assert(property, { numRuns: runsOf(100) })
})
