// /calc: calculators for reliability and capacity, each a subcommand that shows its formula, assumptions and sources.
// For example, `/calc fan-out 1% slow 50 calls` answers that about 39% of requests are slow.
//
// A calculator's file has its arithmetic, its options and its reply. CONTRIBUTING.md says how to add one.

import { z } from 'zod'
import { type Alias, alias, type Guess, type Known, slot } from '../../core/alias.ts'
import { command } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { code, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { scan } from '../../values/scan/scan.ts'
import { readCalculation } from '../budgets/typed/read.ts'
import { amdahl } from './amdahl.ts'
import { backoff } from './backoff.ts'
import { breaker } from './breaker.ts'
import { capacity } from './capacity.ts'
import { collisions, ids } from './collisions.ts'
import { connectionDrain } from './connection-drain.ts'
import { durability } from './durability.ts'
import { fanOut } from './fan-out.ts'
import { latencySlo, percentiles } from './latency.ts'
import { majority } from './majority.ts'
import { incidents } from './mttr/metrics.ts'
import { coordination, transfer } from './network.ts'
import { drain, littlesLaw } from './queues.ts'
import { quorum } from './quorum.ts'
import { dataLoss, rto } from './recovery.ts'
import { nfrs } from './requirements.ts'
import { retries } from './retries.ts'
import { entropy, token } from './secrets.ts'
import { slaCredit } from './sla-credit.ts'
import { states } from './state-machine.ts'
import { usl } from './usl.ts'

// Nines asks back about a line that looks like arithmetic, since its numbers would fit some calculator by chance.

const AVAILABILITY = slot((text) => /^9\d(?:\.\d+)?%?$/.test(text))
/** A larger number may be a second availability, as in "95 x 80". */
const COUNT = slot((text) => /^\d+$/.test(text) && Number(text) > 1 && Number(text) < 50)
const TIMES = ['x', '×', '*']

const askHowManyAreNeeded = (part: string, count: string): Guess => ({
  question: `Do all ${count} have to be up, or is one enough?`,
  choices: {
    [`All ${count} are needed`]: `/availability compose ${part} x${count} need ${count}`,
    'One is enough': `/availability compose ${part} x${count}`,
  },
})

/** "99.9 x3" is the notation for redundant copies, but "99.9 x 3" may as well be three in series. */
const COPIES: readonly Alias[] = [
  alias([['compose', ''], AVAILABILITY, TIMES, COUNT], askHowManyAreNeeded),
  alias(
    [AVAILABILITY, slot((text) => /^x\d\d?$/.test(text))],
    (part, copies) => `/availability compose ${part} ${copies}`,
  ),
  alias([['compose', ''], COUNT, TIMES, AVAILABILITY], (count, part) => askHowManyAreNeeded(part, count)),
]

const isOperand = (text: string): boolean =>
  /^\d[\d.,]*[%m]?$/.test(text) || scan(text).some((value) => value.kind === 'length' && value.text === text)

/** True for "12 * 30", but not for "99.9 * 99.5": a product with an availability in it is a system. */
function isArithmetic(text: string, known: Known): boolean {
  const operands = text
    .replace(/[()=?]/g, '')
    .split(/[-+*/x×÷^]/)
    .map((operand) => operand.trim())
  const isSystem = !/[-/÷]/.test(text) && operands.some((operand) => AVAILABILITY.fits(operand, known))
  return operands.length > 1 && !isSystem && operands.every(isOperand)
}

const ARITHMETIC = alias([slot(isArithmetic)], () => ({
  question: "I don't do plain arithmetic. What do you want to work out?",
  choices: { 'An error budget': '/budget', 'A system': '/availability compose', 'Something else': '/calc' },
}))

/** In the order that scripts get them. A new one goes last. */
const ALL = [
  littlesLaw,
  amdahl,
  backoff,
  breaker,
  capacity,
  connectionDrain,
  drain,
  fanOut,
  latencySlo,
  percentiles,
  retries,
  slaCredit,
  transfer,
  usl,
  collisions,
  coordination,
  dataLoss,
  durability,
  entropy,
  ids,
  incidents,
  majority,
  nfrs,
  quorum,
  rto,
  states,
  token,
]
/** What an incident review needs comes first in menus. */
const calculators = [...new Set([slaCredit, retries, incidents, capacity, dataLoss, drain, rto, ...ALL])]

type SubcommandsByName = { readonly [C in (typeof ALL)[number] as C['name']]: C['subcommand'] }

/** A menu that runs each calculator's worked example from the library. */
function listCalculators(context: Context): Reply {
  const buttons = calculators.flatMap(({ name, subcommand: { about, explains = '' } }) => {
    const example = context.worked(explains).find(({ call }) => call.command === 'calc' && call.form === name)
    const button = example && context.button(example.name, example.call)
    return button ? [{ ...button, about }] : []
  })
  return {
    blocks: [
      text(
        'Choose a calculator to see an example, or type your own numbers: ',
        code(context.typed(retries.examples[0])),
      ),
      { kind: 'buttons', menu: 'Choose a calculator', buttons },
    ],
    answer: { type: 'calculators', names: ALL.map(({ name }) => name) } as { type: 'calculators' },
  }
}

export const calc = command({
  name: 'calc',
  about: 'Calculators for SLA credits, retries, MTTR, capacity and more',
  usual: 'list',
  picks: 'what',
  calculates: true,
  readTyped: readCalculation,
  brief: { calculators: 'whole' },
  aliases: [...COPIES, ARITHMETIC],
  subcommands: {
    list: subcommand({
      about: 'All calculators, each with an example',
      options: {},
      timeless: true,
      run: (_, context) => listCalculators(context),
    }),
    ...(Object.fromEntries(calculators.map(({ name, subcommand }) => [name, subcommand])) as SubcommandsByName),
  },
  asked: {
    list: ['calculators', 'which calculators are there', 'list of calculators', 'what can you calculate'],
    ...Object.fromEntries(calculators.map(({ name, asked }) => [name, asked])),
  },
  examples: ['/calc', ...calculators.flatMap(({ examples }) => examples)],
  answer: z.union([
    z.strictObject({ type: z.literal('calculators'), names: z.array(z.string()) }),
    ...calculators.flatMap(({ subcommand }) => subcommand.answers),
  ]),
})
