// Somebody who is no approver tries every write, and presses whatever comes. None may turn a spent budget into a yes.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { formOf } from '../../../src/core/reply.ts'
import { slo } from '../../../src/features/slo-command/command.ts'
import { runsOf } from '../../support/sweeps.ts'
import type { Team, Who } from '../../support/team.ts'
import { BEN, NAME_HELEN, openWithPolicy } from './company.ts'

const CSV = 'service,start,end,planned\ncheckout,2027-05-06T09:00:00Z,2027-05-06T11:00:00Z,yes\n'
const TABLE_OF_SLOS = 'name,target,window\ncheckout,99,30d\n'

/** By subcommand. An override is left out, since it's meant to open the gate. */
const WRITES: Readonly<Record<string, readonly string[]>> = {
  set: [
    'checkout 99',
    'checkout 99.5 from=tomorrow',
    'checkout window=1d',
    'checkout calendar week',
    'checkout hours="mon-fri 12:00-17:00"',
    'checkout maintenance="Thu 09:00-11:00"',
    'checkout holidays=2027-05-06',
    'checkout traffic="2M a day"',
    'checkout private',
    'checkout 99.9 new=yes',
    'checkout 99.99',
    'cart 99',
  ],
  policy: ['default', 'min=1', 'min=none teams=all', 'approvers=me teams=all'],
  rename: ['checkout old', 'cart checkout'],
  forget: ['checkout'],
  join: ['1, 2', '1, 3'],
  share: ['off', 'reviews'],
  log: ['checkout 09:00-09:01', 'checkout 09:00-11:00 planned', 'checkout 09:00-11:00 1%', 'checkout 12:00-14:00'],
  tell: ['name=checkout when=09:00-09:05 share=1%', 'name=checkout when=08:00-12:00'],
  end: ['checkout 09:05'],
  edit: [
    '1 end=09:05',
    '1 share=1%',
    '1 5m',
    '1 planned=yes',
    '1 service=cart',
    '1 service=mail',
    '1 failed=1',
    '1 2027-03-01 09:00-11:00',
    '1 reopen',
    '1 end=11:01',
    '1 09:10-11:00 planned',
    'last 5m',
  ],
  confirm: [''],
  remove: ['1', '2', 'last'],
  exclude: ['1', '1, 2 the CDN', 'last'],
  include: ['1'],
  freeze: ['off', 'checkout for 1m'],
  'start-over': [''],
  'delete-review': ['', '1'],
  import: [CSV, TABLE_OF_SLOS],
}

/** These write no figure, SLO or policy, or need Prometheus, as measured-approvers.full.test.ts does. */
const OTHERS =
  `override tracker watch note line publish waive remind reminders weekly monthly connect disconnect`.split(' ')

const ALL = Object.entries(WRITES).flatMap(([form, lines]) => lines.map((line) => [form, line] as const))
const IN_REVIEW: Who = { ...BEN, thread: 'a' }

type Step = (typeof ALL)[number] | number

async function withSpentBudget(): Promise<Team> {
  const team = await openWithPolicy(['/slo policy min=10 teams=all', NAME_HELEN])
  await team.say('/slo log checkout 09:00-11:00', { thread: 'a' })
  await team.say('/slo log checkout 08:00-08:02', { thread: 'b' })
  return team
}

/** A number presses that button of the last reply, or sends its form. Resolves to how many changes had to wait. */
async function expectNoYes(steps: readonly Step[], who: Who): Promise<number> {
  const team = await withSpentBudget()
  let last = await team.say('/slo deploy', who)
  let waits = 0
  for (const step of steps) {
    const form = formOf(last.reply)
    if (typeof step !== 'number') {
      const files = step[0] === 'import' ? [{ name: 'table.csv', text: step[1] }] : undefined
      last = await team.send(files ? { command: '/slo import', files } : { command: `/slo ${step.join(' ')}` }, who)
    } else if (form?.submit) {
      const values = Object.fromEntries(form.fields.map(({ name, value }) => [name, value || 'because']))
      last = await team.send({ fill: form.submit, values }, who)
    } else {
      const { label } = last.buttons.filter((each) => !each.label.startsWith('Override'))[step] ?? {}
      if (label) last = await team.press(last, label, who)
    }
    if (last.answer.code === 'approval') waits++
    expect((await team.gate('checkout')).allowed, last.text).not.toBe(true)
  }
  await team.wait(7 * 60)
  expect((await team.gate('checkout')).allowed, 'on the next day').not.toBe(true)
  return waits
}

test('every write that people can type is tried', () => {
  const writes = Object.entries(slo.subcommands).filter(([, { changes, hidden }]) => changes && hidden !== 'plumbing')
  expect(writes.map(([name]) => name).sort()).toEqual([...Object.keys(WRITES), ...OTHERS].sort())
})

test('no single write opens the gate, whichever of its answers is pressed', async () => {
  let waits = 0
  for (const write of ALL) for (const press of [0, 1]) waits += await expectNoYes([write, press, 0], IN_REVIEW)
  expect(waits).toBeGreaterThan(ALL.length / 2)
})

test('nor do several in a row, from any channel', async () => {
  const step = fc.oneof(fc.constantFrom(...ALL), fc.constantFrom(0, 0, 1, 2))
  const who = fc.constantFrom<Who>(IN_REVIEW, BEN, { ...BEN, place: 'leads' }, { ...BEN, place: 'x-secret' })
  await fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 12 }), who, async (steps, from) => {
      await expectNoYes(steps, from)
    }),
    { numRuns: runsOf(400) },
  )
})
