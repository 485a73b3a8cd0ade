// Waiving, publishing and keeping a postmortem through Bolt and discord.js, whose fake servers check the platforms' limits.

import { describe, expect, test } from 'vitest'
import { labelsOf, textOf } from './calendar.ts'
import type { Seen } from './contract.ts'
import { officeOnDiscord } from './discord/office.ts'
import { pressLabel, type Shown, type Spot } from './office.ts'
import { officeOnSlack } from './slack/office.ts'
import { PLATFORMS } from './team.ts'
import { startModel } from './whole-bot.ts'

const DAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 1 })
const OFFICE_DAY = Temporal.PlainDate.from('2027-05-05')
const SET_UP = ['/nines zone UTC', '/slo set checkout 99.9 30d']
const OWED = '/slo incidents missing=postmortem'
const HERE: Spot = { place: 'team', thread: 'T', who: 'ada' }
const ELSEWHERE: Spot = { place: 'other', thread: 'U', who: 'ada' }

const having = (all: readonly Seen[], label: string) => all.findLast((each) => labelsOf([each]).includes(label))
const wordsOf = (shown: readonly Shown[]): string => shown.map(({ text }) => text).join('\n')

describe.each([
  ['Slack', officeOnSlack],
  ['Discord', officeOnDiscord],
] as const)('in an office on %s', (_, open) => {
  test('the list of what is owed has a form that waives one', async () => {
    const office = await open()
    for (const line of [...SET_UP, `/slo log checkout ${OFFICE_DAY} 14:00-14:30`]) await office.say(HERE, line)
    const [form] = await pressLabel(office, await office.say(HERE, OWED), 'Waive…')
    const waived = await office.fill(form as Shown, { reason: 'it was a drill' })

    expect(wordsOf(waived)).toContain('is waived. Reason: it was a drill.')
    expect(wordsOf(await office.say(HERE, OWED))).toContain('No postmortem is owed')
  })

  test('a long list of them fits', async () => {
    const office = await open()
    for (const line of SET_UP) await office.say(HERE, line)
    for (let days = 0; days < 22; days++)
      await office.say(
        { ...HERE, thread: `T${days}` },
        `/slo log checkout ${OFFICE_DAY.subtract({ days })} 14:00-14:30`,
      )

    expect(wordsOf(await office.say(HERE, OWED))).toMatch(/22 postmortems are owed.*And 2 more/s)
  })

  test('a postmortem is published from another channel, and read from its buttons', {
    tags: 'guessing',
  }, async () => {
    const office = await open()
    for (const line of SET_UP) await office.say(HERE, line)
    await office.say(ELSEWHERE, `checkout was down for all users on ${OFFICE_DAY} from 14:00 to 14:30`)
    const published = await pressLabel(office, await office.say(ELSEWHERE, '/slo publish 1'), 'Yes')
    const told = [...published, ...(await office.tick('05-06T17:05'))]
    const read = await pressLabel(office, await office.say(HERE, '/slo postmortem 1'), 'The published one')

    expect(wordsOf(await pressLabel(office, told, 'Read it'))).toContain('Summary')
    expect(wordsOf(read)).toContain('Summary')
    expect(wordsOf(await pressLabel(office, published, 'Undo the logging'))).toContain('unconfirmed')
  })

  test('what publishing leaves unconfirmed can be logged, and the text removed', { tags: 'guessing' }, async () => {
    const office = await open()
    for (const line of SET_UP) await office.say(HERE, line)
    await office.say(HERE, `checkout was down on ${OFFICE_DAY} from 14:00 to 14:30`)
    const published = await pressLabel(office, await office.say(HERE, '/slo publish 1'), 'Yes')
    const logged = await pressLabel(office, published, 'Log it')

    expect(wordsOf(logged)).toMatch(/Logged.*#1/s)
    await pressLabel(office, await pressLabel(office, published, 'Remove'), 'Yes')
    expect(wordsOf(await office.say(HERE, OWED))).toContain('1 postmortem is owed')
  })
})

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('a report leads to the owed postmortems', async () => {
    await using team = await open({})
    for (const line of [...SET_UP, `/slo log checkout ${DAY} 14:00-14:30`]) await team.say(line)
    const report = await team.say(`/slo report ${DAY.year}`)

    expect(textOf(await team.press(having(report, 'Owed postmortems'), 'Owed postmortems'))).toContain('69%')
  })

  test('a draft without an incident is kept by its button', async () => {
    const model = await startModel()
    await using team = await open(model.env)
    model.says({ commands: ['/slo write for=postmortem'] }, { text: '# Quokkas\n\nThe queue jammed.' })
    const draft = await team.say('write a postmortem on the jammed queue')
    await team.press(having(draft, 'Keep it'), 'Keep it')

    expect(textOf(await team.say('/slo postmortems'))).toContain('Quokkas')
  })

  test('a postmortem and a text for customers come in one answer', async () => {
    const model = await startModel()
    await using team = await open(model.env)
    for (const line of [...SET_UP, `/slo log checkout ${DAY} 14:00-14:30`]) await team.say(line)
    const commands = ['/slo write for=postmortem', '/slo write for=customers']
    model.says({ commands }, { text: '# Quokkas\n\nThe queue jammed.' }, { text: 'You could not pay.' })

    expect(textOf(await team.say('the postmortem and a customer update, please'))).toContain('You could not pay.')
    expect(await team.file()).toContain('Quokkas')
  })
})
