// Our own calls get their types from the declarations. `npm run types` fails if a line below that is marked as an error compiles.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import {
  availabilityCall,
  budgetCall,
  calcCall,
  conceptCall,
  homeCall,
  quizCall,
  sloCall,
  withArguments,
} from '../../src/core/call.ts'
import { findSubcommand } from '../../src/core/command.ts'
import type { Answer } from '../../src/core/reply.ts'
import { commands } from '../../src/features/index.ts'

test("a subcommand that isn't declared doesn't compile", () => {
  const calls = [
    // @ts-expect-error
    sloCall('logg'),
    // @ts-expect-error
    calcCall('sla'),
    // @ts-expect-error
    homeCall('no-such-limit'),
    // @ts-expect-error
    budgetCall('table'),
    // @ts-expect-error
    availabilityCall('left'),
    // @ts-expect-error
    quizCall('stop'),
    // @ts-expect-error
    conceptCall('find'),
  ]

  expect(calls.filter((call) => findSubcommand(commands, call))).toEqual([])
})

test("an option that isn't declared doesn't compile, wherever it's written", () => {
  const misspelt = { name: 'api', shares: '50%' }
  const calls = [
    // @ts-expect-error
    sloCall('log', { name: 'api', shares: '50%' }),
    // @ts-expect-error
    sloCall('log', misspelt),
    // @ts-expect-error
    sloCall('log', { ...misspelt, when: '20m' }),
    // @ts-expect-error
    calcCall('rto', { tiers: '99.9:10' }),
    // @ts-expect-error
    homeCall('help', { about: 'slo' }),
    // @ts-expect-error
    withArguments(sloCall('log'), { shares: '50%' }),
  ]

  for (const call of calls)
    expect(Object.keys(findSubcommand(commands, call)?.options ?? call.raw)).not.toEqual(
      expect.arrayContaining(Object.keys(call.raw)),
    )
})

test('empty arguments are left out', () => {
  expect(sloCall('log', { name: 'api', when: '', share: undefined }).raw).toEqual({ name: 'api' })
})

test('no call is written as a literal, which the compiler would let through', () => {
  const literals = globSync(join(import.meta.dirname, '../../{src,adapters}/**/*.ts')).filter((file) =>
    /command: [^,\n]+,\s+form: '[^']+',\s+raw\b|\.\.\.\w+, form: '/.test(readFileSync(file, 'utf8')),
  )

  expect(literals).toEqual([])
})

test("a comparison with a misspelt name doesn't compile", () => {
  const call = sloCall('log')
  const answer = { type: 'help' } as Answer

  expect([
    // @ts-expect-error
    call.form === 'logg',
    // @ts-expect-error
    call.command === 'slos',
    // @ts-expect-error
    answer.type === 'error-buget',
  ]).not.toContain(true)
})

test("an asker without its privacy fields doesn't compile", () => {
  const known = { workspace: 'W', person: 'U', name: '', place: 'C', direct: false, manager: false }
  const now = Temporal.Instant.fromEpochMilliseconds(0)
  const { hasOutsiders, ...others } = INSIDER
  // @ts-expect-error
  const asker: Asker = { ...known, ...others, now }

  expect(asker).not.toHaveProperty('hasOutsiders')
})
