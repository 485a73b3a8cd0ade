// An SLO with service hours, maintenance and holidays: setting them, and every figure that goes by them. All times are in UTC.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { openChat } from '../../../support/channel.ts'
import { asker, openBot } from '../../../support/world.ts'

const OFFICE = 'hours="Mon-Fri 08:00-18:00"'
const SUNDAY = 'maintenance="Sun 02:00-04:00"'

/** checkout was saved on Saturday 1 May, and it's now noon on Thursday 20 May. May has 21 weekdays. */
async function open(options = OFFICE, slo = '99.5 calendar month') {
  const bot = await openBot()
  let now = Temporal.Instant.from('2027-05-01T08:00Z')
  let threads = 0
  const team = {
    setClock(time: string): void {
      now = Temporal.Instant.from(`2027-${time.replace(' ', 'T')}Z`)
    },
    async send(say: string, { place = 'team' } = {}): Promise<Reply> {
      return (
        await bot.answer(
          { say },
          asker({ place, now, zone: async () => 'UTC', conversation: { id: `T${threads++}` } }),
        )
      ).reply
    },
  }
  await team.send(`/slo set checkout ${slo} shared=open ${options}`)
  team.setClock('05-20 12:00')
  const json = async (line: string, place = 'team') =>
    (await team.send(line, { place })).answer as unknown as Record<string, number>
  /** The budget and what's spent, in minutes. */
  async function minutes(period = '') {
    const { budgetSeconds = Number.NaN, spentSeconds = Number.NaN } = await json(`/slo checkout ${period}`)
    return [Number((budgetSeconds / 60).toFixed(3)), spentSeconds / 60]
  }
  const ask = async (line: string) => plainReply(await team.send(line))
  return { ...team, ask, json, minutes }
}

const firstLine = (reply: Reply): string => plainReply(reply).split('\n')[0] ?? ''

describe('setting a schedule', () => {
  test('a later target and later hours each keep their own day', async () => {
    const team = await open()
    await team.send('/slo set checkout 99 from=2027-06-01')
    await team.send('/slo set checkout hours="Mon-Sat 08:00-18:00" from=2027-06-14')
    await team.send('/slo set checkout maintenance="Wed 08:00-09:00"')
    expect(await team.minutes()).toEqual([0.005 * 60 * (210 - 4), 0].map((each) => Number(each.toFixed(3))))

    team.setClock('07-05 12:00')
    // June has 22 weekdays and 5 Wednesdays, and two Saturdays from the 14th.
    expect(await team.minutes('last month')).toEqual([141, 0])
    expect(await team.minutes('May')).toEqual([61.8, 0])
  })

  test("a rolling window's change covers the outages that still count, and no month that is over", async () => {
    const team = await open('', '99.5 28d')
    await team.send('/slo log checkout 2027-05-18 17:45-19:00')
    team.setClock('06-03 12:00')
    await team.send(`/slo set checkout ${OFFICE}`)

    expect(await team.minutes()).toEqual([60, 15])
    expect(await team.json('/slo incidents May')).toMatchObject({ incidents: [{ spentRatio: 0.25 }] })
    expect(await team.minutes('May')).toEqual([223.2, 75])
  })

  test('a new list of holidays keeps the past ones', async () => {
    const team = await open(`${OFFICE} holidays="2027-05-06, 2027-05-27"`)
    expect((await team.send('/slo set checkout holidays="24 May"')).answer).toMatchObject({
      holidays: ['2027-05-06', '2027-05-24'],
    })
  })

  test('the zone stays whoever edits it, and is asked for if nobody has one', async () => {
    const chat = openChat()
    const unknown = { zone: async () => undefined }
    expect((await chat.say(`/slo set api 99.9 ${OFFICE}`, unknown)).text).toContain('Which time zone')
    await chat.say(`/slo set api 99.9 ${OFFICE}`)
    const inTokyo = { zone: async () => 'Asia/Tokyo', person: 'U2' }
    expect((await chat.say(`/slo set api 99.5 ${SUNDAY}`, inTokyo)).answer.zone).toBe('Europe/Berlin')
    expect((await chat.say('/slo set api zone=Asia/Tokyo')).text).toContain('(Tokyo time)')
  })

  test.each([
    ['maintenance="first Sunday 02:00-04:00"', 'first Sunday'],
    ['maintenance="Mon-Fri 07:00-19:00"', 'leave no budget'],
    ['traffic="2M a day"', "can't have both"],
    ['hours="Mon-Fri 9-17" from=2027-05-01', 'today or on a later day'],
    [`hours="${'Mon 1-2, '.repeat(21)}"`, 'up to 20'],
  ])('refuses %.50s, and changes nothing', async (options, words) => {
    const team = await open()
    expect(await team.ask(`/slo set checkout ${options}`)).toContain(words)
    expect(await team.minutes()).toEqual([63, 0])
  })

  test('a calendar file is refused', async () => {
    const files = [{ name: 'off.ics', text: 'BEGIN:VCALENDAR\r\nBEGIN:VEVENT\r\nDTSTART;VALUE=DATE:20270326\r\n' }]
    const { text } = await openChat().send({ say: 'import these holidays', files })
    expect(text).toMatch(/can't read calendar files.*holidays=/)
  })

  test.each([
    'api is down daily from 14:00 to 15:00',
    'api was down for maintenance on Sunday 02:00-04:00',
    'api is down since 14:00, the nightly maintenance broke it',
    'api handles 1000-2000 requests in business hours',
  ])('but “%s” gets none', async (sentence) =>
    expect((await openChat().say(`/slo set api 99.9 || ^${sentence}`)).form).toBeUndefined(),
  )
})

describe('an outage', () => {
  test('is still listed if no time of its window counts', async () => {
    const team = await open(`${OFFICE} holidays="10 May to 14 May"`, '99.5 calendar week')
    await team.send('/slo log checkout 2027-05-11 10:00-11:00')
    expect(await team.json('/slo incidents period=30d')).toMatchObject({ incidents: [{ seconds: 3600 }] })
  })

  test.each([
    ['2027-05-08 3h', 0],
    ['2027-05-06 3h', 0],
    // It can't have been over before Monday's hours.
    ['2027-05-09 40h', 2400],
  ])('of %s, on a weekend or a holiday, costs %i minutes', async (when, spent) => {
    const team = await open(`${OFFICE} holidays=2027-05-06`)
    await team.send(`/slo log checkout ${when}`)
    expect(await team.minutes()).toEqual([60, spent])
  })

  test("counts if its day is off in the hours' zone, but not all of it is for whoever logged it", async () => {
    const chat = openChat()
    await chat.say(`/slo set api 99.5 ${OFFICE} zone=UTC`)
    await chat.say('/slo log api 2026-11-16 3h', { zone: async () => 'Pacific/Auckland' })
    expect(await chat.spent('api')).toBe(180)
  })

  test.each([
    ['api was down for 3 hours on Sunday', 0],
    ['what if api is down for 3 hours?', 3 * 3600],
  ])('on a Saturday, “%s” costs %i seconds', async (sentence, spentSeconds) => {
    const chat = openChat({ now: Temporal.Instant.from('2026-11-21T16:00:00Z') })
    expect((await chat.say(`/slo set api 99.5 ${OFFICE} || ^${sentence}`)).answer).toMatchObject({ spentSeconds })
  })

  test('that is excluded gives back only its counted part, and planned work stays in the total', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 17:00-21:00')
    await team.send('/slo log checkout 2027-05-05 10:00-12:00 planned')
    await team.send("/slo exclude 1 the vendor's fault")
    expect(await team.minutes()).toEqual([63, 0])
    // Its 60 minutes in the hours would have fitted, though its four hours wouldn't.
    expect(firstLine(await team.send('/slo report'))).not.toContain('Without')
    await team.send('/slo log checkout 2027-05-06 10:00-10:05')
    expect(firstLine(await team.send('/slo report'))).toContain('exclusion of #1, checkout would have missed')
  })
})

describe('other figures go by counted time', () => {
  test("a month is the one in the hours' zone, whoever asks", async () => {
    const team = await open(`${OFFICE} zone=America/Los_Angeles`, '99.5 30d')
    team.setClock('06-02 12:00')
    await team.send('/slo log checkout 2027-06-01 00:10-00:40 UTC')

    expect(await team.minutes('May')).toEqual([63, 30])
    expect(await team.json('/slo incidents period=May')).toMatchObject({ totalSeconds: 1800 })
    expect(await team.ask('/slo export csv period=May')).toContain('2027-06-01T00:10')
  })

  test('when a running outage uses up the budget', async () => {
    const team = await open()
    team.setClock('05-21 17:40')
    await team.send('/slo log checkout since 17:30')
    expect(await team.ask('/slo checkout')).toMatch(/runs out at about 08:33 on 24 May/)
  })

  test('a credit and a burn rate', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 10:00-13:00')
    expect(await team.json('/calc sla-credit checkout')).toMatchObject({
      windowSeconds: 210 * 3600,
      creditRatio: 0.25,
    })
    expect(await team.ask('/budget burn checkout 2%')).toContain('210 hours')
  })

  test.each(['/slo export openslo', '/slo export prometheus checkout sum(rate(e[5m])) / sum(rate(t[5m]))'])(
    "and %s says that it doesn't",
    async (line) => expect(await (await open()).ask(line)).toContain('every hour, without the service hours'),
  )
})

describe('a report', () => {
  test('says first if a change after the outage made the result, and tells another team no name', async () => {
    const team = await open('')
    await team.send('/slo log checkout 2027-05-08 10:00-15:00')
    team.setClock('05-21 12:00')
    await team.send(`/slo set checkout ${OFFICE}`)
    team.setClock('06-02 12:00')

    expect(firstLine(await team.send('/slo report May'))).toMatch(
      /Without @\S+ change of its hours, checkout would have missed/,
    )
    expect(firstLine(await team.send('/slo report checkout May', { place: 'random' }))).toContain(
      'Without the change of its hours',
    )
  })

  test('says so if the hours that an outage was logged under were changed back', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-03 10:00-10:01')
    await team.send('/slo set checkout hours="Mon-Fri 08:00-20:00"')
    await team.send('/slo log checkout 2027-05-04 17:45-20:00')
    team.setClock('05-21 12:00')
    await team.send(`/slo set checkout ${OFFICE}`)

    expect(firstLine(await team.send('/slo report May'))).toContain('change of its hours')
  })

  test("ends a rolling SLO's month in the zone of its hours", async () => {
    const team = await open(`${OFFICE} zone=America/Los_Angeles`, '99.5 30d')
    team.setClock('06-02 12:00')
    // That's the last hour of 31 May's service hours.
    await team.send('/slo log checkout 2027-06-01 00:00-01:00 UTC')

    expect((await team.send('/slo report May')).answer).toMatchObject({ slos: [{ spentSeconds: 3600 }] })
  })

  test('blames nobody if the old hours would have given the same result', async () => {
    const team = await open('')
    await team.send('/slo log checkout 2027-05-08 10:00-13:30')
    await team.send(`/slo set checkout ${OFFICE}`)
    expect(firstLine(await team.send('/slo report'))).not.toContain('But')
  })
})
