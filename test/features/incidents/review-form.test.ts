// One form edits all that a review's record shows.

import { describe, expect, test } from 'vitest'
import { formOf, type Reply } from '../../../src/core/reply.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { chatOnDiscord } from '../../adapters/discord/chat.ts'
import { chatOnSlack } from '../../adapters/slack/chat.ts'
import { only } from '../../support/chat.ts'
import { GUEST, openTeam, type Who } from '../../support/team.ts'

const THREAD: Who = { thread: 'T' }
const ENTRIES = [
  'cause: dns',
  'fix: a restart',
  'lesson: test more',
  '14:10 paged',
  'action: add a probe, Tom, by Friday',
]

const shownIn = ({ reply }: { reply: Reply }): Record<string, string> =>
  Object.fromEntries(formOf(reply)?.fields.map(({ name, value = '' }) => [name, value]) ?? [])

async function openForm(entries = ENTRIES, who: Who = {}, outage = '/slo log checkout yesterday 14:00-14:30 50%') {
  const team = await openTeam()
  const say = (line: string) => team.say(line, THREAD)
  for (const line of ['/slo set checkout 99.9 30d', outage, ...entries.map((each) => `/slo note ${each}`)])
    await say(line)
  const opened = await team.press(await say('/slo review'), 'Change', who)
  const shown = shownIn(opened)
  const input = (values: Record<string, string>) => ({
    fill: formOf(opened.reply)?.submit ?? '',
    values: { ...shown, ...values },
  })
  const record = async () => (await say('/slo review')).answer
  const lines = async () =>
    (await record()).lines.map(({ kind, text }: { kind: string; text: string }) => `${kind}: ${text}`).sort()
  const send = (values: Record<string, string>) => team.send(input(values), { ...THREAD, ...who })
  const wrongField = async (values: Record<string, string>) =>
    (await team.bot.answer(input(values), team.askerOf({ ...THREAD, ...who }))).wrong?.field
  return { team, say, shown, send, record, lines, wrongField }
}

test('it changes every value at once, and one Undo takes all of that back', async () => {
  const { team, shown, send, record, lines } = await openForm()
  const before = await lines()

  const sent = await send({
    when: '14:00-14:40',
    share: '60%',
    detected: '14:05',
    title: 'The lost record',
    severity: 'sev2',
    lead: 'Noor',
    cause: 'an expired record',
    fix: '',
    entries: shown.entries?.replace('14:10', '14:12').replace('Lesson', 'Went badly') ?? '',
    actions: '1. add a probe | Omar | 2027-05-21 | OPS-4\nwrite a runbook (Ana) by Monday',
  })

  expect(sent.text).toMatch(
    /40 minutes, yesterday 14:00 UTC, 60%.*SEV2.*Noor.*yesterday 14:12.*Detected yesterday 14:05.*The lost record/s,
  )
  expect(await lines()).toEqual([
    'action: add a probe',
    'action: write a runbook',
    'badly: test more',
    'cause: an expired record',
    'timeline: paged',
  ])
  expect((await record()).lines.filter(({ kind }: { kind: string }) => kind === 'action')).toMatchObject([
    { owner: 'Omar', due: '2027-05-21', ticket: 'OPS-4' },
    { owner: 'Ana', due: '2027-05-10' },
  ])
  await team.press(sent, 'Undo')
  expect(await lines()).toEqual(before)
  expect((await record()).incidents).toMatchObject([{ seconds: 1800, share: 0.5 }])
})

test.each([[{}], [{ mostFields: 5 }]])('sent as it was shown, it changes nothing (%o)', async (who) => {
  const odd = [
    'cause: Reason: a | b',
    `action: ask ${mention('nameless')} about a | b owner=${mention('unknown')}`,
    'the db was slow',
  ]
  const { send } = await openForm([...ENTRIES, ...odd], who)

  expect((await send({})).text).toBe("You've changed nothing.")
})

test('it leaves alone what somebody else has changed meanwhile, and never overwrites that', async () => {
  const { say, send, lines } = await openForm(['cause: dns', 'fix: a restart'])
  await say('/slo line line="cause 1" text="an expired record"')
  await say('/slo note lesson: test more')

  await send({ fix: 'a rollback' })

  expect(await lines()).toEqual(['cause: an expired record', 'fix: a rollback', 'lesson: test more'])
  expect((await send({ cause: 'bgp' })).text).toContain('Somebody has just changed')
})

test("an action that takes a deleted one's line doesn't get its owner", async () => {
  const { send, record } = await openForm(['action: add a probe, Tom, by Friday'])

  await send({ actions: 'write a runbook' })

  expect((await record()).lines).toEqual([{ kind: 'action', number: 2, text: 'write a runbook', done: false }])
})

test("entries that don't fit are counted, and stay", async () => {
  const long = ['a', 'b', 'c', 'd'].map((letter) => `lesson: ${`${letter}word `.repeat(150)}`)
  const { shown, send, lines } = await openForm(long)

  await send({ entries: '' })

  expect(shown.entries?.length).toBeLessThan(3000)
  expect(await lines()).toHaveLength(2)
})

test.each([
  ['detected', { detected: 'soon' }, {}],
  ['actions', { actions: '1. add a probe | Tom | whenever' }, {}],
  ['outage', { outage: 'Colour: red' }, { mostFields: 5 }],
])('an error stands beside %s, and nothing is saved', async (field, values, who) => {
  const { wrongField, lines } = await openForm(ENTRIES, who)

  expect(await wrongField({ ...values, cause: 'bgp' })).toBe(field)
  expect(await lines()).toContain('cause: dns')
})

test('times for an outage with an unknown impact leave that unknown, and the outage unconfirmed', async () => {
  const { send } = await openForm([], {}, '/slo tell name=checkout when=yesterday')

  expect((await send({ when: '14:00-14:30' })).text).toContain(
    'Updated #1 on checkout: 30 minutes, yesterday 14:00 UTC, impact unknown',
  )
})

test("a guest's lower figures and words wait for a member", async () => {
  const { send, record, lines } = await openForm([], GUEST)

  const asked = await send({ share: '10%', cause: 'dns' })

  expect(asked.text).toMatch(/Gus wants to .*10%.*a member's Yes/)
  expect(await lines()).toEqual([])
  expect((await record()).incidents).toMatchObject([{ share: 0.5 }])
})

describe.each([
  ['Slack', chatOnSlack, { name: 'checkout', when: '25m', title: 'Okapi' }],
  ['Discord', chatOnDiscord, { outage: 'When: 25m\nTitle: Okapi' }],
])('on %s', (_, open, outage) => {
  test('it fits, and saves the outage with its entries', async () => {
    const chat = await open()
    await chat.mention('/slo set checkout 99.9 30d')
    const [receipt] = await chat.mention('/slo log checkout 20m')
    await chat.mention('/slo note action: add a probe, Tom')

    const form = only(await chat.press(receipt ?? only([]), 'Change'))
    const seen = await chat.fill(form, { ...outage, cause: 'dns', actions: '1. add a probe | Omar |' })

    expect(seen.at(-1)?.text).toMatch(/Okapi.*25 minutes.*Cause: dns.*add a probe \(Omar\)/s)
  })
})
