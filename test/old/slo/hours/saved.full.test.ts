// An SLO with service hours, maintenance and holidays: setting them, and every figure that goes by them. All times are in UTC.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { openChat } from '../../../support/channel.ts'
import { calls } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { GUEST, labelsOf, openTeam, textOf } from '../../watching/team.ts'

const OFFICE = 'hours="Mon-Fri 08:00-18:00"'
const SUNDAY = 'maintenance="Sun 02:00-04:00"'

/** checkout was saved on Saturday 1 May, and it's now noon on Thursday 20 May. May has 21 weekdays. */
async function open(options = OFFICE, slo = '99.5 calendar month') {
  const team = await openTeam({ orders: [`/slo set checkout ${slo} shared=open ${options}`, '/slo watch'] })
  team.setClock('05-20 12:00')
  const json = async (line: string, place = 'team') =>
    (await team.send(line, { place })).answer as unknown as Record<string, number>
  /** The budget and what's spent, in minutes. */
  async function minutes(period = '') {
    const { budgetSeconds = Number.NaN, spentSeconds = Number.NaN } = await json(`/slo checkout ${period}`)
    return [Number((budgetSeconds / 60).toFixed(3)), spentSeconds / 60]
  }
  /** Has the watch find an outage, and resolves to its cards. */
  async function watchFinds(day: string, phases: string, talk = 'checkout had errors') {
    await team.say(`${day} 20:00`, talk, { thread: day })
    team.model.reads(finds({ outages: [phases] }), '{}')
    return (await team.tickAt(`${day} 20:16`, `${day} 20:31`)).filter(
      ({ reply }) => reply.answer.type !== 'watch-notice',
    )
  }
  return { ...team, json, minutes, watchFinds }
}

const firstLine = (reply: Reply): string => plainReply(reply).split('\n')[0] ?? ''

describe('setting a schedule', () => {
  test('names the holidays that a new list removes', async () => {
    const team = await open(`${OFFICE} holidays="2027-05-06, 2027-05-31"`)

    const receipt = await team.send('/slo set checkout holidays=2027-12-24')

    expect(plainReply(receipt)).toContain('That removes the holiday on 31 May.')
  })

  test('names the zone, the budget and the costs that change, and From today spares those', async () => {
    const team = await open('')
    await team.send('/slo log checkout 2027-05-04 17:45-19:00')
    const receipt = await team.send(`/slo set checkout ${OFFICE}`)

    expect(plainReply(receipt)).toMatch(/Mon-Fri 08:00-18:00 \(UTC\).*63 minutes.*#1 \(75 minutes → 15 minutes\)/s)
    expect(await team.minutes()).toEqual([63, 15])
    const dated = await team.press(receipt, 'From today')
    // 19 whole days, and 8 weekdays of 10 hours.
    expect(await team.minutes()).toEqual([160.8, 75])
    expect((await team.press(receipt, 'From today')).answer.type).toBe('refusal')
    await team.press(dated, 'Undo')
    expect(await team.minutes()).toEqual([63, 15])
    expect(await team.ask('/slo audit')).toContain('had checkout count all hours, and from 20 May Mon-Fri 08:00-18:00')
  })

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

  test("a guest's change doesn't open the gate", async () => {
    const team = await open('')
    await team.send('/slo log checkout 2027-05-08 10:00-15:00')
    await team.send(`/slo set checkout ${OFFICE}`, { by: GUEST })
    expect((await team.gate()).allowed).toBe(false)
  })

  test('the form changes only what was edited, and an emptied field removes its list', async () => {
    const team = await open(`${OFFICE} ${SUNDAY} holidays="2027-05-06, 2027-05-27"`)
    const form = await team.send('/slo hours')
    const { answer } = await team.fill(form, { maintenance: '', holidays: '' })

    expect(answer).toMatchObject({ hours: 'Mon-Fri 08:00-18:00', holidays: ['2027-05-06'] })
    expect(answer).not.toHaveProperty('maintenance')
    expect(plainReply(await team.fill(form, { hours: 'Mon 9-10' }))).toContain('has changed since')
  })

  test.each([
    ['api has a maintenance window every Sunday 02:00-04:00', { maintenance: 'Sun 02:00-04:00' }],
    ['api is down for maintenance on Sundays from 2am to 4am', { maintenance: 'Sun 02:00-04:00' }],
    ['our service hours are Mon-Fri 8-18', { hours: 'Mon-Fri 08:00-18:00' }],
    ['our maintenance window is Sunday 02:00-04:00', { maintenance: 'Sun 02:00-04:00' }],
    ['api is down for maintenance every Saturday from 10pm to Sunday 2am', { maintenance: 'Sat 22:00-02:00' }],
    ['api is down for maintenance every Sunday at 2am for two hours', {}],
    ['api service hours are Mon-Fri 8-12 and 14-18', { hours: 'Mon-Fri 08:00-12:00, Mon-Fri 14:00-18:00' }],
    ['api service hours are Mon-Fri 9am-5pm New York time', { hours: 'Mon-Fri 09:00-17:00', zone: 'America/New_York' }],
    ['api is closed from 24 to 25 December', { holidays: '2026-12-24, 2026-12-25' }],
    ['remove 25 Dec from the holidays of api', {}],
    ['we do maintenance every night 23:30-00:30', {}],
    ['set api hours to 9-5 weekdays', { hours: 'Mon-Fri 09:00-17:00' }],
    ["exclude Sundays 2-4am from api's SLO", { maintenance: 'Sun 02:00-04:00' }],
    ["what are api's service hours?", {}],
    ['api only counts business hours', {}],
    ['api only counts 08:00-14:00', { hours: 'daily 08:00-14:00' }],
    ['api only counts from 22:00 to 06:00', { hours: 'daily 22:00-06:00' }],
    ['api service hours are 08:00-14:00', { hours: 'daily 08:00-14:00' }],
    ['api never counts 08:00-14:00', {}],
    ['25 Dec is a holiday for api', { holidays: '2026-12-25' }],
  ])('without a model, “%s” gets the form and tells of no outage', async (sentence, filled) => {
    const chat = openChat()
    const { form } = await chat.say(`/slo set api 99.9 || ^${sentence}`)
    const values = Object.fromEntries(form?.fields.flatMap(({ name, value }) => (value ? [[name, value]] : [])) ?? [])

    expect(values).toEqual({ zone: 'Europe/Berlin', ...filled })
    expect((await chat.say('^/slo deploy')).text).toMatch(/^Yes/)
  })

  test.each([
    ['api has maintenance every first Sunday 02:00-04:00', "can't do “every first Sunday”"],
    ['api service hours are Mon-Fri 9-17 except Wed', "can't do “except Wed”"],
    ['api has maintenance every Sunday 2-4 except in December', "can't do “except in December”"],
    ['api is closed on the afternoon of 24 December', "can't use “afternoon”"],
    ['api is closed on 24 December from 12:00', "can't use “12:00”"],
    ['add Good Friday as a holiday for api', 'no calendar of holidays'],
  ])('“%s” is refused by name, and tells of no outage', async (sentence, words) => {
    const chat = openChat()
    expect((await chat.say(`/slo set api 99.9 || ^${sentence}`)).text).toContain(words)
    expect((await chat.say('^/slo deploy')).text).toMatch(/^Yes/)
  })

  test('a holiday in a sentence is added to those to come', async () => {
    const team = await open(`${OFFICE} holidays="2027-05-06, 2027-05-27"`)
    const form = await team.send('/slo hours holidays="24 May"')
    expect((await team.fill(form, {})).answer).toMatchObject({ holidays: ['2027-05-06', '2027-05-24', '2027-05-27'] })
  })

  test("a day that has just passed doesn't take its outage out of the budget unasked", async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-17 10:00-12:00')
    const asked = await team.send('/slo set checkout holidays="17 May, 25 Dec"')
    expect(await team.minutes()).toEqual([63, 120])
    await team.press(asked, '17 May 2027, 25 Dec 2027')
    expect(await team.minutes()).toEqual([60, 0])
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

  test("a model's call sets them, and it's told what they are", async () => {
    const team = await open()
    team.model.says(calls('slo set name=checkout maintenance="Wed 12:00-13:00"<Wednesday from noon to 1pm>'))
    const asked = await team.send('we patch checkout each Wednesday from noon to 1pm, leave that out', { thread: 't' })
    await team.press(asked, 'Yes', { thread: 't' })

    expect(await team.minutes()).toEqual([61.8, 0])
    expect(team.sent()).toContain('hours="Mon-Fri 08:00-18:00"')
  })

  test.each([
    ['we only promise checkout on weekdays from 8 to 6', 'hours="Mon-Sat 08:00-20:00"<weekdays from 8 to 6>'],
    ['we patch checkout on the first Monday of each month 09:00-11:00', 'maintenance="Mon 09:00-11:00"'],
    ['checkout is only open Saturdays 9-13', 'hours="Sat 09:00-13:00"<Saturdays 9-13>'],
    ['we ship checkout on 2027-05-27', 'holidays=2027-05-27'],
    ['our checkout team is in Asia/Tokyo', 'zone=Asia/Tokyo'],
  ])("a model's reading of “%s” waits for a yes", async (message, options) => {
    const team = await open()
    team.model.says(calls(`slo set name=checkout ${options}`))
    const asked = await team.send(message, { thread: 't' })

    expect(labelsOf(asked)).toContain('Yes')
    expect(plainReply(asked)).not.toMatch(/I took|I'm not sure/)
    expect(await team.minutes()).toEqual([63, 0])
  })

  test.each(['weekdays 7 to 19', 'business hours only'])('a model that drops “%s” saves nothing', async (limit) => {
    const team = await open()
    team.model.says(calls('slo set name=wiki target=99 window=30d'))

    expect(await team.ask(`wiki is 99% over 30 days, ${limit}`, { thread: 't' })).toContain(`“${limit}” fits in`)
    expect(await team.ask('/slo')).not.toContain('wiki')
  })

  test.each([
    ['it was down 07:00-07:30, log that', 'slo log name=wiki when=07:00-07:30'],
    ['log from 7:00 to 7:30', 'slo log name=wiki when=07:00-07:30<7:00 to 7:30>'],
    ['and post the quiz at 09:00 on weekdays', 'quiz daily time=09:00 days=weekdays'],
  ])("“%s” is another call's, and isn't taken for dropped hours", async (rest, other) => {
    const team = await open()
    team.model.says(calls(`slo set name=wiki target=99 window=30d; ${other}`))

    expect(await team.ask(`wiki is 99% over 30 days, ${rest}`, { thread: 't' })).toMatch(/^(?!.*fits in).*wiki is 99%/s)
  })

  test('dropped hours are noticed beside an outage', async () => {
    const team = await open()
    team.model.says(calls('slo set name=wiki target=99 window=30d; slo log name=wiki when=07:00-07:30'))
    const answer = await team.ask('wiki is 99% over 30 days, office hours only. log 07:00-07:30', { thread: 't' })

    expect(answer).toContain('“office hours only” fits in')
  })
})

describe('an outage', () => {
  test('has its whole length and its counted part in every reply', async () => {
    const team = await open()
    const receipt = await team.ask('/slo log checkout 2027-05-04 17:45-19:00')
    for (const text of [receipt, await team.ask('/slo review 1'), await team.ask('/slo incidents')])
      expect(text).toContain('75 minutes, 15 of them in service hours')
    expect(await team.json('/slo incidents')).toMatchObject({
      totalSeconds: 4500,
      meanSeconds: 4500,
      incidents: [{ seconds: 4500, spentSeconds: 900, spentRatio: 15 / 63 }],
    })
  })

  test('is still listed if no time of its window counts', async () => {
    const team = await open(`${OFFICE} holidays="10 May to 14 May"`, '99.5 calendar week')
    await team.send('/slo log checkout 2027-05-11 10:00-11:00')
    expect(await team.json('/slo incidents period=30d')).toMatchObject({ incidents: [{ seconds: 3600 }] })
  })

  test('counts in full without a time of day, and says so', async () => {
    const team = await open()
    expect(await team.ask('/slo log checkout 2027-05-07 20m')).toContain('counted in full')
    expect(await team.minutes()).toEqual([63, 20])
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
    ['api was down for 3 hours', 3 * 3600],
    ['what if api is down for 3 hours?', 3 * 3600],
  ])('on a Saturday, “%s” costs %i seconds', async (sentence, spentSeconds) => {
    const chat = openChat({ now: Temporal.Instant.from('2026-11-21T16:00:00Z') })
    expect((await chat.say(`/slo set api 99.5 ${OFFICE} || ^${sentence}`)).answer).toMatchObject({ spentSeconds })
  })

  test.each([
    ['17:00..17:50-18:10..19:00 100%', 53, 3],
    ['18:30..19:00-19:10..19:30 100%', 63, 63],
    // 40 minutes at some time of that range, or of that day.
    ['06:00..09:00-40m 100%', 63, 23],
    ['-40m 100%', 63, 23],
  ])('that is vague (%s) leaves between its least and its most in the hours', async (phases, best, worst) => {
    const team = await open()
    await team.watchFinds('05-20', phases)
    expect((await team.gate()).unconfirmed).toMatchObject({
      bestRemainingSeconds: 60 * best,
      worstRemainingSeconds: 60 * worst,
    })
  })

  test('that may or may not have been in the hours gets a question, and no yes or no', async () => {
    const team = await open()
    await team.watchFinds('05-20', '04:00..09:00-90m 100%')
    expect(await team.ask('/slo deploy')).toMatch(/^That depends.*From when to when/s)
  })

  test('that is still in its window holds nothing and has no card, until it overruns', async () => {
    const team = await open('maintenance="Thu 19:00-21:00"')
    expect(await team.watchFinds('05-20', '19:30-running 100%', 'checkout is down since 19:30')).toEqual([])
    expect((await team.gate()).allowed).toBe(true)
    expect(textOf((await team.tickAt('05-20 20:50', '05-20 21:05', '05-20 21:06'))[0])).toContain('checkout')
    expect((await team.gate()).allowed).toBe(false)
  })

  test('that seemed to end in its window gets its card once chat says that it overran', async () => {
    const team = await open('maintenance="Thu 19:00-20:00"')
    expect(await team.watchFinds('05-20', '19:10-19:50 100%', 'checkout was down from 19:10 to 19:50')).toEqual([])
    await team.say('05-20 21:00', 'no, checkout was down from 19:10 to 20:40', { thread: '05-20' })
    team.model.reads(finds({ outages: ['19:10-20:40 100%'] }), '{}')
    expect(textOf((await team.tickAt('05-20 21:16', '05-20 21:31'))[0])).toContain('40 of them outside maintenance')
  })

  test('that is excluded gives back only its counted part, and planned work stays in the total', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 17:00-21:00')
    await team.send('/slo log checkout 2027-05-05 10:00-12:00 planned')
    await team.send("/slo exclude 1 the vendor's fault")
    expect(await team.minutes()).toEqual([63, 0])
    // Its 60 minutes in the hours would have fitted, though its four hours wouldn't.
    expect(firstLine(await team.send('/slo report'))).not.toContain('But')
    await team.send('/slo log checkout 2027-05-06 10:00-10:05')
    expect(firstLine(await team.send('/slo report'))).toContain('only made it without #1')
  })
})

describe('other figures go by counted time', () => {
  test('the uptime and the pace', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 10:00-10:30')
    // 13 weekdays and 4 hours have passed.
    expect((await team.json('/slo checkout')).uptime).toBeCloseTo(1 - 0.5 / 134, 9)
    expect(await team.ask('/slo forecast checkout')).toContain('at this pace it uses 47 minutes')
  })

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
    expect(await team.ask('/slo checkout')).toMatch(/runs out at about 24 May 08:33/)
  })

  test('when a rolling budget is met again, which can be because it grows', async () => {
    const team = await open(`${OFFICE} holidays="2027-05-04 to 2027-05-07"`, '99.5 28d')
    await team.send('/slo log checkout 2027-05-19 10:00-10:50')
    expect(await team.minutes()).toEqual([48, 50])
    // The first holiday leaves the window on 1 June, long before the outage does.
    expect(plainReply(await team.read({ command: 'slo', form: 'would', raw: { recovery: 'yes' } }))).toMatch(
      /back within the SLO on 1 Jun/,
    )
  })

  test('a what-if that lies ahead', async () => {
    const team = await open()
    const call = { command: 'slo', form: 'would', raw: { outages: '2027-05-21 17:40-19:00', imagined: 'yes' } } as const
    expect((await team.read(call)).answer).toMatchObject({ spentSeconds: 1200 })
  })

  test('a credit and a burn rate', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 10:00-13:00')
    expect(await team.json('/calc sla-credit checkout')).toMatchObject({ windowSeconds: 210 * 3600, creditRatio: 0.25 })
    expect(await team.ask('/budget burn checkout 2%')).toContain('210 hours')
  })

  test.each(['/slo export openslo', '/slo export prometheus checkout sum(rate(e[5m])) / sum(rate(t[5m]))'])(
    "and %s says that it doesn't",
    async (line) => expect(await (await open()).ask(line)).toContain('every hour, without the service hours'),
  )
})

describe('a report', () => {
  test('only states the hours if they came before the outage, also for another team', async () => {
    const team = await open('')
    await team.send(`/slo set checkout ${OFFICE} from=today`)
    await team.send('/slo log checkout 2027-05-20 01:00-07:00')
    await team.send('/slo log checkout 2027-05-20 07:45-08:15')
    for (const place of ['team', 'random']) {
      const reply = await team.send('/slo report checkout', { place })
      expect(plainReply(reply)).toMatch(/^So far in May 2027, checkout is within budget\.\n.*service hours/s)
      expect(reply.answer).toMatchObject({
        slos: [{ spentSeconds: 900 }],
        markdown: expect.stringContaining('from 20 May Mon-Fri 08:00-18:00 (UTC)'),
      })
    }
  })

  test('says first if a change after the outage made the result, and tells another team no name', async () => {
    const team = await open('')
    await team.send('/slo log checkout 2027-05-08 10:00-15:00')
    team.setClock('05-21 12:00')
    await team.send(`/slo set checkout ${OFFICE}`)
    team.setClock('06-02 12:00')

    expect(firstLine(await team.send('/slo report May'))).toMatch(
      /only made it because @\S+ changed its hours on 21 May/,
    )
    expect(firstLine(await team.send('/slo report checkout May', { place: 'random' }))).toContain('because somebody')
  })

  test.each(['From today', 'Undo'])('blames nobody for longer hours that %s has taken back', async (label) => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-04 17:45-20:00')
    team.setClock('05-21 12:00')
    await team.press(await team.send('/slo set checkout hours="Mon-Fri 08:00-20:00"'), label)
    team.setClock('06-02 12:00')

    expect(firstLine(await team.send('/slo report May'))).toBe('checkout met its target in May 2027.')
  })

  test('says so if the hours that an outage was logged under were changed back', async () => {
    const team = await open()
    await team.send('/slo log checkout 2027-05-03 10:00-10:01')
    await team.send('/slo set checkout hours="Mon-Fri 08:00-20:00"')
    await team.send('/slo log checkout 2027-05-04 17:45-20:00')
    team.setClock('05-21 12:00')
    await team.send(`/slo set checkout ${OFFICE}`)

    expect(firstLine(await team.send('/slo report May'))).toContain('changed its hours on 21 May')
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
