// Watching channels, and reading their past.

import { describe, expect, test } from 'vitest'
import { GUEST } from '../support/team.ts'
import { finding, messagesWith, openTalkingTeam, phase } from './talking.ts'

const TOLD = 'checkout and search were down 14:00-16:00. I will renew the quokka certificate by 13 May'
const PHASES = [phase('14:00', '16:00')]
const ACTION = { kind: 'action', text: 'renew the quokka certificate', due: '2027-05-13' }
const LONG = finding('quokka', { phases: PHASES }, ACTION)
const FIND = { place: 'find' }

async function watching() {
  const team = await openTalkingTeam('watch')
  await team.say('/slo watch on')
  await team.wait(2)
  team.model.reads(LONG)
  return team
}

describe('a watch', () => {
  test('reads unread talk before the gate answers, and only once', async () => {
    const team = await watching()
    await team.talk(TOLD)
    expect(await team.isOpen()).toBe(false)
    await team.wait(16)
    await team.askThere('how bad was that?')
    expect(team.model.readings).toHaveLength(1)
    expect(await team.incidents()).toHaveLength(1)
  })

  test('gives two teams one review, and each its own budget', async () => {
    const team = await openTalkingTeam('watch')
    await team.say('/slo set search 99.9 30d open', FIND)
    await team.say('/slo watch #incidents', FIND)
    await team.say('/slo watch #incidents')
    team.model.reads((request) => {
      const from = messagesWith('quokka', request)
      const outages = ['checkout', 'search'].map((slo, nth) => ({ id: `o${nth + 1}`, with: nth ? 'o1' : '', slo }))
      return {
        outages: outages.map((each) => ({ ...each, phases: PHASES, from })),
        lines: [{ id: 'l1', outage: 'o1', from, ...ACTION }],
      }
    })
    await team.talk(TOLD, { place: 'incidents' })
    await team.wait(16)
    expect(team.model.readings).toHaveLength(1)

    const card = await team.say('/slo review part=card incident=2', FIND)
    expect((await team.press(card, 'Log it')).text).toMatch(/^Logged .*#2 on search/)

    const leads = { place: 'leads' }
    await team.say('/slo line line=quokka owner=Sam', leads)
    expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ owner: 'Sam' }])
    await team.press(await team.say('/slo exclude 1 not ours'), 'Yes')
    expect([await team.isOpen('checkout'), await team.isOpen('search', FIND)]).toEqual([true, false])
  })

  test("holds deploys for a day over talk that it can't read", async () => {
    const team = await watching()
    team.model.reads(() => 400)
    await team.talk('hello')
    await team.press(await team.say('/slo deploy'), "Don't count it")
    expect(await team.isOpen()).toBe(true)

    await team.talk('hello again')
    expect(await team.isOpen()).toBe(false)
    await team.wait(24 * 60 + 1)
    expect(await team.isOpen()).toBe(true)
  })

  test('skips a message that the model keeps failing on, and reads those after it', async () => {
    const team = await watching()
    team.model.reads((request) => (request.includes('poison') ? 400 : LONG(request)))
    await team.talk('poison')
    await team.talk(TOLD)
    for (let tries = 0; tries < 7; tries++) await team.wait(16)
    expect(await team.incidents()).toHaveLength(1)
    expect(team.posts.filter(({ text }) => text.includes("I've skipped"))).toHaveLength(1)
  })

  test('holds deploys without an all-clear, and then for its size, until a member settles each', async () => {
    const team = await watching()
    team.model.reads(finding('quokka', { phases: [{ start: '2027-05-06 15:00', end: 'running', share: '?' }] }))
    await team.talk('the quokka has broken checkout since 15:00')
    await team.press(await team.say('/slo deploy'), "It's back")
    expect(await team.isOpen()).toBe(false)
    await team.press(await team.say('/slo deploy'), "Don't count it")
    expect(await team.isOpen()).toBe(true)
  })

  test("counts trouble that goes on after Don't count it", async () => {
    const team = await watching()
    const since = (end: string) => ({ phases: [{ start: '2027-05-06 16:50', end, share: '100%' }] })
    team.model.reads(finding('quokka', since('running')))
    await team.talk('the quokka has had checkout down since 16:50')
    await team.wait(16)
    await team.say('/slo exclude 1 a drill')
    expect(await team.isOpen()).toBe(true)

    await team.wait(120)
    team.model.reads(finding('quokka', since('2027-05-06 19:00')))
    await team.talk('that quokka was real, and lasted until 19:00')
    expect(await team.isOpen()).toBe(false)
  })

  test('only postpones an action after a Yes', async () => {
    const team = await watching()
    await team.talk(TOLD)
    await team.wait(16)
    team.model.reads((request) => ({
      lines: [{ ...ACTION, id: 'l1', outage: 'o1', due: '2027-05-28', from: messagesWith('later', request) }],
    }))
    await team.talk('yeah, later')
    await team.wait(16)
    expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ due: '2027-05-13' }])
    await team.press(
      team.posts.findLast(({ text }) => text.includes('Should I move')) ?? { buttons: [], text: '' },
      'Yes',
    )
    expect((await team.say('/slo actions')).answer.actions).toMatchObject([{ due: '2027-05-28' }])
  })

  test("never sends a guest's words, or what was written during a stop", async () => {
    const team = await watching()
    await team.talk('wombat', { person: GUEST.person })
    await team.say('/slo watch off')
    await team.talk('numbat')
    await team.say('/slo watch on')
    await team.talk(TOLD)
    await team.wait(16)
    expect(team.model.readings.join()).toContain('quokka')
    expect(team.model.readings.join()).not.toMatch(/wombat|numbat/)
    expect((await team.say('/slo audit')).text).toContain('stopped the watch')
  })

  test("erases a deleted message's lines, and keeps its figures", async () => {
    const team = await watching()
    const message = await team.talk(TOLD)
    await team.wait(16)
    expect((await team.say('/slo actions')).text).toContain('quokka')
    await team.remove(message)
    expect((await team.say('/slo actions')).text).not.toContain('quokka')
    expect(await team.isOpen()).toBe(false)
  })
})

test('totals only have what people saw of a vague outage, and call its cost rough', async () => {
  const team = await openTalkingTeam('watch')
  for (const line of ['/slo set checkout 99 30d', '/slo watch on', '/slo weekly fri 09:00']) await team.say(line)
  team.model.reads(finding('saw', { phases: [phase('..14:00', '14:40', '50%')] }))
  await team.talk('we saw 50% of checkout fail at 14:00, and it was over at 14:40')
  await team.wait(20)
  const { text } = await team.say('/slo incidents')
  expect(text).toContain('at least 40 minutes down')
  expect((await team.say('/slo incidents figure=repair')).text).toContain("can't tell the time to repair")
  expect((await team.say('/slo report')).answer.markdown).toContain('about 20 min')
  await team.wait(16 * 60)
  expect(team.posts.map((post) => post.text).join()).toMatch(/about 20/)
})

test('the past is only read after a press, and leaves logged figures alone', async () => {
  const team = await openTalkingTeam('watch', { NINES_READ_PAST_DAYS: '90' })
  await team.say('/slo log checkout 14:00-14:10')
  await team.talk(TOLD)
  team.model.reads(LONG)
  const offer = await team.say('/slo watch on')
  await team.wait(16)
  expect(team.model.readings).toEqual([])

  await team.press(offer, 'Read the last 90 days')
  await team.wait(1)
  expect((await team.say('/slo actions')).text).toContain('quokka')
  expect(await team.isOpen()).toBe(true)
})

describe('a reply below a card', () => {
  async function withCard() {
    const team = await watching()
    team.model.reads(finding('errors', { phases: [phase('..15:00', '16:00', '?')] }))
    await team.talk('checkout had errors for some users at 15:00, over at 16:00', { thread: '' })
    for (const minutes of [16, 1]) await team.wait(minutes)
    const thread = `below-${team.posts.findLastIndex(({ answer }) => answer.type === 'review') + 1}`
    async function reply(words: string, reading: (request: string) => object, person = 'ben') {
      const before = team.posts.length
      team.model.reads(reading)
      await team.talk(words, { thread, person })
      await team.wait(1)
      return team.posts.slice(before)
    }
    return { ...team, reply }
  }
  const from = (start: string) => finding(start, { phases: [phase(start, '16:00')] })

  test("sets the figures, and another member's shorter ones don't open the gate", async () => {
    const team = await withCard()
    const [first] = await team.reply('from 14:50 to 16:00, 100% failed', from('14:50'))
    expect(first?.text).toMatch(/updated #1 on checkout \(70 minutes/)
    const [second] = await team.reply('from 15:20 to 16:00, 100% failed', from('15:20'), 'lea')
    expect(second?.text).toContain('Should I change #1')
    expect(await team.isOpen()).toBe(false)
    await team.press(second as NonNullable<typeof second>, 'Yes')
    expect((await team.say('/slo checkout')).answer.spentSeconds).toBe(2400)
  })

  test('only excludes the outage after a Yes', async () => {
    const team = await withCard()
    const [asked] = await team.reply('that was our CDN', (request) => ({
      replies: [{ from: messagesWith('CDN', request), says: 'not-us' }],
    }))
    expect(await team.isOpen()).toBe(false)
    await team.press(asked as NonNullable<typeof asked>, 'Yes')
    expect(await team.isOpen()).toBe(true)
  })

  test('gets one answer if it changes nothing, and none if a guest wrote it', async () => {
    const team = await withCard()
    expect(await team.reply('no idea', () => ({}), GUEST.person)).toEqual([])
    const [answer] = await team.reply('no idea', () => ({}))
    expect(answer?.buttons.map(({ label }) => label)).toEqual(['Log it…', "Don't count it"])
    expect(await team.reply('really no idea', () => ({}))).toEqual([])
  })
})

test('an outage on no known SLO grows for each team that watches', async () => {
  const team = await openTalkingTeam('watch')
  await team.say('/slo set checkout 99.9 30d open')
  await team.say('/slo set search 99.9 30d open', FIND)
  for (const who of [{}, FIND]) await team.say('/slo watch #incidents', who)
  const gates = async () => [await team.isOpen('checkout'), await team.isOpen('search', FIND)]
  async function tell(end: string): Promise<void> {
    team.model.reads(finding(end, { slo: '?', phases: [phase('14:00', end)] }))
    await team.talk(`something was down 14:00-${end}`, { place: 'incidents' })
    await team.wait(16)
  }
  await tell('14:10')
  expect(await gates()).toEqual([true, true])
  await tell('16:00')
  expect(await gates()).toEqual([false, false])
})

test('two channels that are read at once and tell of one outage add one incident', async () => {
  const team = await watching()
  await team.say('/slo watch #incidents')
  team.model.reads(finding('quokka', { phases: [phase('13:30..2027-05-06 14:00', '16:00', '?')] }))
  for (const place of ['team', 'incidents']) await team.talk('the quokka broke checkout until 16:00', { place })
  expect(await team.incidents()).toHaveLength(1)
})
