// The model reaches freezes and approvers by the commands, and so gets no further than its asker.

import { expect, test } from 'vitest'
import { BEN, HELEN, NAME_HELEN } from '../features/slos/company.ts'
import { ADMIN } from '../support/company.ts'
import { openTeamWithModel, running } from '../support/scripted-model.ts'

const IN_THREAD = { ...BEN, thread: 'T' }

test('a freeze waits for a Yes, and the model then knows of it', async () => {
  const team = await openTeamWithModel()
  const order = running('/slo freeze checkout until="Monday 09:00" reason="the launch"')
  const asked = await team.ask('nothing ships before Monday 09:00 because of the launch', order)
  expect(await team.gate()).toMatchObject({ allowed: true })

  await team.press(asked, 'Yes')
  await team.say('/slo freeze from="20 May" until="22 May" reason="the move"')
  const { sent } = await team.ask('anything that I should know about checkout?', [{ text: 'It is frozen.' }])
  expect(await team.gate()).toMatchObject({ reason: 'freeze' })
  expect(sent).toContain('frozen for checkout until Mon 10 May 09:00')
  expect(sent).toContain('will be frozen for checkout from Thu 20 May')
})

test("an admin's approvers wait for a Yes", async () => {
  const team = await openTeamWithModel()
  const asked = await team.ask('from now on I sign off exclusions', running('/slo policy approvers=me teams=all'), {
    ...ADMIN,
    thread: 'T',
  })

  expect((await team.press(asked, 'Yes', ADMIN)).answer).toMatchObject({ approvers: ['ada'] })
})

test('a Yes to several changes makes the harmless one, and passes the other on to the approvers', async () => {
  const team = await openTeamWithModel()
  await team.say(NAME_HELEN, ADMIN)
  await team.say('/slo log checkout 09:00-11:00')
  const commands = running('/slo exclude 1 reason="the CDN"', '/slo set search 99.5')
  const made = await team.press(
    await team.ask('exclude #1, the CDN, and add search at 99.5', commands, IN_THREAD),
    'Yes',
    BEN,
  )

  expect(made.text).toMatch(/needs approval.*Saved: search/s)
  expect(await team.gate('checkout')).toMatchObject({ verdict: 'no' })
  const request = team.posts.findLast(({ place }) => place === 'leads')
  await team.press({ buttons: request?.buttons ?? [], text: '' }, 'Approve', HELEN)
  expect(await team.gate('checkout')).toMatchObject({ allowed: true })
})
