// The buttons for a value that the small reader didn't use, and **Assign to …**, pressed through Bolt.

import { expect, test } from 'vitest'
import { openWorkspace } from './channels.ts'
import type { Seen } from './contract.ts'
import { withButton } from './sharing-team.ts'
import type { run } from './slack/run-bot.ts'
import { textOf } from './watched-team.ts'

async function openCheckout() {
  const team = await openWorkspace('Slack', { env: { NINES_READ_THREADS: '0' } })
  await team.command('/nines zone UTC')
  await team.command('/slo set name:checkout target:99.9 window:30d')
  const thread = await team.write('team', Date.now(), 'hello')
  const readGate = await team.openGate()
  return {
    ...team,
    readGate,
    tell: (text: string) => team.ask('team', text, thread),
    pressOn: async (seen: readonly Seen[], label: string) => team.press(withButton(seen, label), label),
  }
}

const TWO_SHARES = 'checkout failed yesterday 10:00-11:00, 30% or maybe 60%'

test("a first report's button corrects its own outage, although the thread has a later one", {
  tags: 'guessing',
}, async () => {
  await using team = await openCheckout()
  const first = await team.tell(TWO_SHARES)
  await team.tell('checkout was down yesterday 14:00-15:20')
  expect(textOf(await team.pressOn(first, 'Impact unknown → 30%'))).toMatch(/Updated #1.*10:00.*30%/)
  expect(await team.readGate()).not.toBe(200)
})

test('of two outages in a thread, a time is offered for the one that it lies beside', {
  tags: 'guessing',
}, async () => {
  await using team = await openCheckout()
  await team.tell('checkout was down yesterday 10:00-10:10')
  await team.tell('checkout was down yesterday 14:00-14:10')
  const asked = await team.tell("and the pod wasn't deleted until 10:50 so extend to then")
  expect(textOf(await team.pressOn(asked, 'End 10:10 → 10:50'))).toMatch(/Corrected #1.*50 minutes/)
})

test('a button for a phase says which times get the share', { tags: 'guessing' }, async () => {
  await using team = await openCheckout()
  await team.tell('checkout yesterday: fully down 06:00 to 06:10, then 25% errors until 06:50')
  const asked = await team.tell('Final number is 23%, that shard is a bit busier than the rest.')
  expect(textOf(await team.pressOn(asked, 'Phase 06:10–06:50 at 23%'))).toContain('100%, then 23%')
})

test("a guest's press that shortens an outage waits for a member", { tags: 'guessing' }, async () => {
  await using team = await openCheckout()
  await team.tell('checkout was down yesterday 10:00-11:00')
  const asked = await team.tell('Make it nine minutes.')
  const program = team.standIn as Awaited<ReturnType<typeof run>>
  const { api } = program.slack
  api.next('users.info', { body: { ok: true, user: { name: 'bob', tz: 'UTC', is_restricted: true } } })
  const label = 'End 11:00 → 10:09'
  const waiting = await program.press(withButton(asked, label) as Seen, label, api.people.bob)
  expect(textOf(waiting)).toContain("needs a member's Yes")
  expect(await team.readGate()).not.toBe(200)

  await team.pressOn(waiting, 'Yes')
  expect(await team.readGate()).toBe(200)
})

test("in another team's channel, the buttons change that thread's outage and action", {
  tags: 'guessing',
}, async () => {
  await using team = await openCheckout()
  await team.ask('team', '/slo set checkout 99.9 30d open')
  await team.tell('checkout was down yesterday 14:00-14:05')
  await team.tell('action: add a canary')
  const thread = await team.write('incident', Date.now(), 'hello')
  const first = await team.ask('incident', TWO_SHARES, thread)
  expect(textOf(await team.pressOn(first, 'Impact unknown → 60%'))).toMatch(/Updated #2.*10:00.*60%/)

  const added = await team.ask('incident', 'action: the load test is with Zainab', thread)
  await team.ask('incident', 'action: the runbook is with Noor', thread)
  expect(textOf(await team.pressOn(added, 'Assign to Zainab'))).toMatch(/#2.*action 1.*load test.*\(Zainab\)/)
})
