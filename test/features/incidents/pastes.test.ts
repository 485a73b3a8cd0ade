// Pasted timelines, tables and postmortems, and the items of a message's menu.

import { expect, test } from 'vitest'
import type { Input } from '../../../src/core/input.ts'
import { logAsIncident } from '../../../src/core/platform/message-menu.ts'
import { formOf } from '../../../src/core/reply.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const THREAD = { thread: 'outage' }

async function teamWithSlo(): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  return team
}

function paste(team: Team, text: string, who: Who = THREAD, files: { name: string; text: string }[] = []) {
  return team.send({ say: text, files }, who)
}

/** Sends a form with what it shows, and these changes. */
function submit({ reply }: Awaited<ReturnType<Team['send']>>, changes = {}): Input {
  const form = formOf(reply)
  const values = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
  return { fill: form?.submit ?? '', values: { ...values, ...changes } }
}

const CLEAR =
  '14:00 deploy went out\n14:05 checkout is down\n14:11 pager fired\n14:38 rolled back\n14:41 fully recovered'

test("a clear timeline becomes an unconfirmed outage with its lines, and pasting it again adds only what's new", async () => {
  const team = await teamWithSlo()

  await paste(team, `${CLEAR}\ncause: the retry loop`)
  await paste(team, `${CLEAR}\n15:30 wrote the summary`)

  const { answer } = await team.say('/slo review', THREAD)
  expect(answer.incidents).toMatchObject([{ seconds: 36 * 60, share: 1, unconfirmed: true }])
  expect(answer.lines).toHaveLength(7)
})

test('a timeline without a clear end counts until its last sign, and asks for the rest', async () => {
  const team = await teamWithSlo()

  const pasted = await paste(
    team,
    '10:05 errors started\n10:11 pager fired\n10:20 Ben looks at the logs\n10:30 rolled back',
  )
  const first = await team.press(pasted, 'Today')

  expect(first.text).toContain('When was it over?')
  expect((await team.gate()).unconfirmed).toMatchObject({
    remainingSeconds: 2592,
    worstRemainingSeconds: 2592 - 25 * 60,
  })
  const second = await team.press(first, '10:30 rolled back')
  await team.press(second, 'All failed')
  expect(await team.gate()).toMatchObject({ verdict: 'yes', unconfirmed: { remainingSeconds: 2592 - 25 * 60 } })
})

test('deploys wait while a timeline has two readings', async () => {
  const team = await teamWithSlo()

  const asked = await paste(
    team,
    'Timeline, all times IST\n09:05 checkout is down\n09:07 pager fired\n09:10 fully recovered',
  )

  expect((await team.gate()).verdict).not.toBe('yes')
  await team.press(asked, asked.buttons[0]?.label ?? '')
  expect((await team.gate()).verdict).toBe('yes')
})

test("a timeline doesn't change a logged incident, but is bad news about it", async () => {
  const team = await teamWithSlo()
  await team.say('/slo log checkout 14:05-14:10', THREAD)

  await paste(team, CLEAR.replace('14:41', '15:41'))

  expect(await team.gate()).toMatchObject({ verdict: 'depends', spentSeconds: 300 })
})

test('a pasted table is only saved after its preview', async () => {
  const team = await teamWithSlo()

  const preview = await paste(team, 'service,start,minutes\ncheckout,2027-05-03 14:02 UTC,7')

  expect((await team.gate()).spentSeconds).toBe(0)
  await team.press(preview, 'Import')
  expect((await team.gate()).spentSeconds).toBe(420)
})

const postmortem = (timeline: string) => ({
  name: 'postmortem.md',
  text: `# Postmortem: checkout failed\n\n## Summary\n\nCheckout was down on 2027-05-03.\n\n## Root cause\n\nThe disk filled up.\n\n## Timeline\n\n${timeline}\n`,
})

test('an uploaded postmortem is one Yes away if it states its times, and else takes a form', async () => {
  const [team, other] = [await teamWithSlo(), await teamWithSlo()]
  const vague = postmortem('- 14:05 deploy went out\n- 14:11 pager fired\n- 14:20 resolved')

  await team.press(await paste(team, 'import this', THREAD, [postmortem(CLEAR)]), 'Yes', THREAD)
  const kept = await paste(other, 'import this', THREAD, [vague])

  expect((await team.gate()).spentSeconds).toBe(36 * 60)
  expect((await team.say('/slo review cause incident=1')).text).toContain('The disk filled up')
  expect((await other.gate()).spentSeconds).toBe(0)
  await other.send(submit(await other.press(kept, 'Log as incident'), { when: '2027-05-03 14:05-14:20 UTC' }), THREAD)
  expect((await other.gate()).spentSeconds).toBe(15 * 60)
})

test('a firing alert is logged from its menu, and its resolved one ends that incident', async () => {
  const team = await teamWithSlo()
  const at = (time: string): number => Date.parse(`2027-05-06T${time}Z`)

  await team.send(submit(await team.send(logAsIncident('[FIRING:1] checkout 5xx', at('16:30')))))
  await team.send(submit(await team.send(logAsIncident('[RESOLVED] checkout 5xx', at('16:40')))))

  expect(await team.gate()).toMatchObject({ verdict: 'yes', spentSeconds: 600 })
})

test('a message that is added from its menu keeps its time and its author', async () => {
  const team = await teamWithSlo()
  await team.say('/slo log checkout 14:05-14:40', THREAD)
  const raw = { text: 'rolling back', sent: String(Date.parse('2027-05-06T14:22Z')), author: 'Ben' }

  await team.send(submit(await team.send({ call: { command: 'slo', form: 'add', raw } }, THREAD)), THREAD)

  expect((await team.say('/slo review timeline', THREAD)).text).toContain('14:22 rolling back')
  expect((await team.say('/slo postmortem', THREAD)).answer.markdown).toContain('Ben')
})

test("another channel only finds a closed one's postmortem after a member's Yes to publishing it", async () => {
  const team = await teamWithSlo()
  const search = async () => (await team.say('/nines search zookeeper quorum', { place: 'other' })).text
  await team.say('/slo share off')
  await team.say('/slo log checkout 14:05-14:40', THREAD)
  await team.say('/slo note cause: zookeeper lost its quorum overnight', THREAD)
  const asked = await team.press(await team.say('/slo postmortem', THREAD), 'Publish')

  await team.press(asked, 'Yes', GUEST)
  expect(await search()).not.toContain('overnight')
  await team.press(asked, 'Yes')
  expect(await search()).toContain('overnight')
})

test('a verdict counts trouble that a timeline has outside its outages', async () => {
  const verdictAfter = async (text: string) => {
    const team = await teamWithSlo()
    await paste(team, text)
    return (await team.gate()).verdict
  }

  expect(
    await verdictAfter(
      '10:00 checkout is down\n10:05 fully recovered\n11:00 the pool runs dry\n12:00 alerts fire for errors\n12:05 recovered',
    ),
  ).not.toBe('yes')
  expect(await verdictAfter('10:00 checkout is down\n10:05 fully recovered\n11:00 checkout is down again')).not.toBe(
    'yes',
  )
})

test('a pasted postmortem keeps its title and its cause', async () => {
  const team = await teamWithSlo()

  await paste(team, postmortem(CLEAR).text)

  const { answer, text } = await team.say('/slo review', THREAD)
  expect(answer).toMatchObject({
    title: 'checkout failed',
    incidents: [{ from: '2027-05-03T14:05:00Z', seconds: 2160 }],
  })
  expect(text).toContain('The disk filled up')
})

test("a thread's times are in the zone that its timeline names, until somebody starts over", async () => {
  const team = await teamWithSlo()
  const inBerlin = { ...THREAD, zone: async () => 'Europe/Berlin' }
  const review = async () => (await team.say('/slo review', inBerlin)).text

  const pasted = await paste(team, '2027-05-05 UTC\n04:02 checkout is down\n04:49 fully recovered', inBerlin)
  await team.send({ say: 'we got paged at 04:10' }, inBerlin)
  await team.say('/budget 99.9 30d 5m', inBerlin)
  await team.say('/slo edit 04:02-04:55', inBerlin)

  expect(pasted.text).toContain('Times in this thread are now in UTC.')
  expect(await review()).toContain('from 04:02 to 04:55 UTC')
  expect(await review()).toContain('detected at 04:10, 8 minutes after it began')

  await team.press(await team.send({ say: 'start over' }, inBerlin), 'Yes', inBerlin)
  await team.say('/slo log checkout 18:00-18:10', inBerlin)
  expect(await review()).toContain('from 18:00 to 18:10 Berlin time')
})
