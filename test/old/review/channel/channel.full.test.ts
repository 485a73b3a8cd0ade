// A channel remembers its reviews, logged or not, and shows them to nobody else.

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { Poster } from '../../../../src/core/platform/adapter.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { authorOf } from '../../../../src/core/schedule/author.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { weeklySlos } from '../../../../src/old/features/slo/weekly.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { openModelBot, serveModel, wrote } from '../../../support/model-server.ts'
import { AS_OF_1_8, direct, ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

const SLO = '/slo set shop 99.9 30d'
const told = (when: string) => `/slo tell name=shop when="${when}" share=100%`
const REVIEW = `${told('yesterday 09:02-09:52')} || cause: the zebra disk filled up || note: DiskSpaceLow fired`
const BUDGET = "^what's left for shop?"
const VIEWS = [
  'can we deploy?',
  '/slo',
  '/slo incidents all',
  '/slo similar disk',
  '/nines search disk',
  '[FIRING:1] DiskSpaceLow (shop critical) what do I do?',
  '/slo report',
  '/slo postmortem yesterday',
]
const TRACE = /zebra|\b50 min|unconfirmed outage|unlogged/
const OWN = { conversation: { id: 'T0' } }
const GUEST = { isRestricted: async () => true }
const later = (days: number) => ({ now: FRIDAY.now.add({ hours: 24 * days }) })
const model = await serveModel()
afterAll(model.close)

type Chat = ReturnType<typeof openChat>

async function reviewed(messages = `${SLO} || ${REVIEW}`, chat = openChat()): Promise<Chat> {
  await chat.say(messages)
  return chat
}

async function allViews(chat: Chat, who?: Partial<Asker>): Promise<string> {
  const replies = []
  for (const view of VIEWS) replies.push(await chat.say(`^${view}`, who))
  expect(replies.filter(({ text }) => text !== '')).toHaveLength(VIEWS.length)
  return JSON.stringify(replies)
}

describe('a budget', () => {
  test.each(['can we deploy?', 'are we within budget?'])(
    '“%s” gets a no, with the figure without it in the working',
    async (question) => {
      const chat = await reviewed()
      const { text, answer, tokenOf } = await chat.say(`^${question}`)
      expect(text).toMatch(/^No\..*\b7 minutes(?!.*Without)/s)
      // Under a deploy's No, Override… takes the working's place in the row.
      if (question.includes('deploy')) expect(tokenOf('Override…')).toContain('override-form')
      else expect((await chat.press(tokenOf('Show the working'))).text).toContain('without it shop has 43 minutes left')
      expect(answer).toMatchObject({ spentSeconds: 3000, without: { spentSeconds: 0 } })
    },
  )

  test.each(['can we afford 20 minutes of maintenance?', 'are we within budget?', 'did we meet the SLO?'])(
    '“%s” gets a no, whether or not the outage has an end',
    async (question) => {
      for (const review of [REVIEW, told('since 16:00')]) {
        const chat = await reviewed(`${SLO} || ${review}`)
        expect((await chat.say(`^${question}`, later(2))).text).toMatch(/^No\b/)
      }
    },
  )

  test('on a card counts the earlier ones, and names none', async () => {
    const chat = await reviewed()
    expect((await chat.say('/slo review card')).text).not.toContain('earlier unconfirmed')
    const { text } = await chat.say(`^${told('10:00-10:05')} || /slo review card`)
    expect(text).toContain('earlier unconfirmed')
    expect(text).not.toMatch(/zebra|50 min/)
  })

  test.each([
    ['yesterday 09:02-09:52', 'yesterday 50m'],
    ['yesterday 50m', 'yesterday 09:02-09:52'],
  ])('counts %s once in its own thread if somebody logs %s, and keeps the times', async (when, logged) => {
    const chat = await reviewed(`${SLO} || ${told(when)} || cause: a zebra || ^/slo log shop ${logged}`)
    expect((await chat.say("what's left?", OWN)).answer.spentSeconds).toBe(3000)
    expect((await chat.say('lesson: page sooner || /slo postmortem', OWN)).text).toMatch(/#1.*09:02 to 09:52.*zebra/s)
  })

  test("doesn't warn of an outage that was removed from its review", async () => {
    const chat = await reviewed()
    await chat.say('/slo remove || lesson: it was a false alarm')
    expect((await chat.say('^/slo incidents')).text).toContain('U1 on shop: yesterday · not counted')
    expect((await chat.say('^can we deploy?')).text).not.toMatch(TRACE)
  })

  test('a yes that holds both ways is plain', async () => {
    const chat = await reviewed(`${SLO} || ${told('09:00-09:05')}`)
    expect((await chat.say('^can we deploy?')).text).toMatch(/^Yes.*38 of 43 minutes left/)
  })

  test.each(['/slo', '/slo show shop', '/slo deploy', '/slo report'])(
    '%s keeps its JSON, and leads with the likely figure',
    async (line) => {
      const [{ text, answer }, plain] = [
        await (await reviewed()).say(`^${line}`),
        await openChat().say(`${SLO} || ^${line}`),
      ]
      expect({ ...answer, markdown: '' }).toMatchObject({ ...plain.answer, markdown: '' })
      expect(JSON.stringify(answer)).toContain(
        '"unconfirmed":{"count":1,"bestRemainingSeconds":-408,"remainingSeconds":-408,',
      )
      const isReport = line === '/slo report'
      expect(text).toMatch(isReport ? /^.*has missed its target/ : /^.*over budget/i)
      expect(text).toMatch(isReport ? /50 of 43\.2 minutes/ : /\b(?:7|6\.8) minutes/)
      expect(text).toMatch(/unconfirmed|going by chat/)
      expect(text).not.toMatch(/^Yes/)
    },
  )

  test('an export leaves it out', async () => {
    expect((await (await reviewed()).say('^/slo export csv')).text).toBe(
      (await openChat().say(`${SLO} || /slo export csv`)).text,
    )
  })

  test.each([
    ['/slo log shop yesterday 09:02-09:52 50%', 25],
    ['/slo log shop yesterday 09:42-10:02 50%', 50],
    [told('yesterday 09:02-09:47'), 45],
    [told('yesterday 09:42-10:02'), 60],
  ])('nothing counts twice beside %s', async (other, minutes) => {
    const chat = await reviewed()
    await chat.say(`^${other}`, later(0.125))
    expect((await chat.say(BUDGET, later(1))).answer.spentSeconds).toBe(60 * minutes)
  })

  test.each([
    [sloCall('facts', { name: 'shop', day: 'yesterday' }), "I don't know its length"],
    [sloCall('tell', { when: '09:00-09:50' }), "I don't know its SLO"],
  ])('%j is only named', async (call, why) => {
    const chat = await reviewed(`${SLO} || /slo set api 99.9`)
    await chat.send({ call }, { conversation: { id: 'review' } })
    const { text, answer } = await chat.say(BUDGET, later(2))
    expect(text).toContain(why)
    expect(answer.spentSeconds).toBe(0)
  })

  test("Don't count it holds for the channel, through later changes, until it's undone", async () => {
    const chat = await reviewed()
    const settled = await chat.press((await chat.say(BUDGET)).tokenOf("Don't count it"))
    await chat.say('lesson: it was a drill', OWN)
    expect((await chat.say('^can we deploy?')).text).toMatch(/^Yes/)
    expect((await chat.say('^/slo incidents')).text).toContain('not counted')
    await chat.press(settled.tokenOf('Undo'))
    expect((await chat.say(BUDGET)).answer.spentSeconds).toBe(3000)
  })

  test("only names a calculation that a line has made a review, since it may be a guest's", async () => {
    const chat = await reviewed(SLO)
    await chat.say('/budget 99.9 30d down 50m', GUEST)
    const { text, answer } = await chat.say(`cause: a zebra || ${BUDGET}`)
    expect(answer.spentSeconds).toBe(0)
    expect(text).toContain("I don't know who reported it")
  })

  test('leaves out a length that was dismissed before it had a line', async () => {
    const chat = await reviewed(`${SLO} || ${told('50m')}`)
    expect((await chat.say("don't count it")).text).toContain("I won't count U1")
    expect((await chat.say(`cause: a zebra || ${BUDGET}`)).answer.spentSeconds).toBe(0)
  })

  test("a guest's change makes a review only named", async () => {
    const chat = await reviewed()
    await chat.say('lesson: page sooner', GUEST)
    expect((await chat.say(BUDGET)).answer.spentSeconds).toBe(3000)
    await chat.say('/slo edit end=11:00', { ...OWN, ...GUEST })
    expect((await chat.say(BUDGET)).text).toContain('a guest has changed it')
  })
})

describe('another thread', () => {
  test.each([
    ['what happened yesterday?', /U1 on shop: 50 minutes.*zebra/],
    ['/slo similar disk', /^Yes.*zebra/],
    ['/nines search disk', /U1, unconfirmed.*zebra/],
    [
      '[FIRING:1] DiskSpaceLow (shop critical) what do I do?',
      /Seen before in an unconfirmed outage \(U1\) on shop yesterday/,
    ],
    ['/slo similar alertname: DiskSpaceLow', /^The last one was yesterday: 50 minutes/],
    ['/slo incidents about=disk', /zebra/],
    ['/slo incidents || what was the root cause?', /zebra/],
    ['/slo actions incident=yesterday', /Mia/],
    ['/slo write for=managers incident=yesterday', /50 minutes.*zebra/s],
    ["write a summary of yesterday's outage for managers", /50 minutes.*zebra/s],
    ['write the postmortem', /50 minutes.*zebra.*Mia/s],
    ['/slo what-if incident=yesterday length=40m', /3 minutes left/],
  ])('may ask “%s”, which changes nothing', async (question, expected) => {
    const chat = await reviewed(`${SLO} || ${REVIEW} || action: alert on space, Mia`)
    const before = (await chat.say('/slo review summary')).answer
    expect((await chat.say(`^${question}`)).text).toMatch(expected)
    await chat.say('cause: an okapi || /slo edit share=10%')
    expect((await chat.say('/slo review summary', OWN)).answer).toMatchObject(before)
  })

  test.each(['/slo postmortem', '/slo review summary', '/slo write managers'])(
    "isn't needed for %s",
    async (command) => {
      const { text } = await (await reviewed()).send({ command }, { conversation: undefined as never })
      expect(text).toContain('zebra')
    },
  )

  test('is asked which, and the latest is the one that happened last', async () => {
    const chat = await reviewed(`${SLO} || ${REVIEW} || ^/slo log shop Monday 10:00-10:05`)
    const which = await chat.say('^write the postmortem')
    expect(which.labels).toEqual([expect.stringMatching(/^Unconfirmed/), expect.stringMatching(/^#1/)])
    expect((await chat.say('^write the postmortem for the last incident')).text).toContain('zebra')
  })

  test('never gets an unsorted note', async () => {
    const chat = await reviewed()
    expect(
      (await chat.send({ call: sloCall('keep-unsorted', { text: 'the okapi disk is odd', kinds: 'note' }) })).text,
    ).toContain('okapi')
    expect(await allViews(chat)).not.toContain('okapi')
  })

  test('logs one that has no SLO or name yet', async () => {
    const chat = await reviewed('/slo tell when=09:02-09:52 share=100% || cause: a zebra')
    await chat.press((await chat.say('^/slo incidents')).tokenOf('Log it'))
    await chat.say('shop || 99.9')
    expect(await chat.spent('shop')).toBe(50)
    await chat.say('undo')
    expect((await chat.say('^/slo incidents')).text).toMatch(/^U1: 50 minutes.*zebra$/)
  })

  test.each(['', `${told('10:00-10:05')} || `])('can undo Log it, also after “%s”', async (own) => {
    const chat = await reviewed()
    const before = (await chat.say('/slo review summary')).answer
    const found = await chat.say(`^${own}/slo similar disk`)
    const logged = await chat.press(found.tokenOf(own ? 'Log that one' : 'Log it'))
    await chat.press(logged.tokenOf('Undo'))
    expect(await chat.spent('shop')).toBe(0)
    expect((await chat.say(BUDGET)).answer.spentSeconds).toBe(own ? 3300 : 3000)
    expect((await chat.say('/slo review summary', OWN)).answer).toMatchObject(before)
    await chat.say('/slo log', OWN)
    expect(await chat.spent('shop')).toBe(50)
  })
})

test('a direct chat counts the reviews that it has moved on from, and no other conversation does', async () => {
  const chat = await reviewed(`${SLO} || ${REVIEW} || new conversation`, openChat({ direct: true }))
  expect((await chat.say('can we deploy?')).text).toMatch(/^No.*7 minutes over budget/)
  expect((await chat.say('/slo incidents')).text).toContain('zebra')
  for (const direct of [true, false]) expect(await allViews(chat, { direct })).not.toMatch(TRACE)
})

describe('nothing shows', () => {
  const PLACES: [string, Partial<Asker>][] = [
    ['a direct chat', { place: 'D1', direct: true }],
    ['a private thread', { place: 'P1', channel: 'C1', isPrivateThread: true }],
    ['another channel', { place: 'C2' }],
  ]
  test.each([...PLACES, ['a guest', GUEST], ['another company', { isOutsider: true }]])('from %s', async (_, who) => {
    const chat = await reviewed(`${SLO} open`)
    expect((await chat.say(`^${REVIEW}`, who)).text).toContain('DiskSpaceLow')
    expect(await allViews(chat)).not.toMatch(TRACE)
  })

  test.each(PLACES)('in %s, not even by a button', async (_, who) => {
    const chat = await reviewed(`${SLO} open || ${REVIEW}`)
    const list = await chat.say('^/slo incidents')
    expect(await allViews(chat, who)).not.toMatch(TRACE)
    for (const label of ['Its summary', 'Log it', "Don't count it"])
      expect((await chat.press(list.tokenOf(label), who)).answer.code).toBe('changed-since')
  })

  test("to another company if it's on another channel's SLO", async () => {
    const chat = openChat()
    await chat.say(`${SLO} open`, { place: 'C2' })
    await chat.say(REVIEW)
    expect(await allViews(chat)).toMatch(TRACE)
    expect(await allViews(chat, { isOutsider: true })).not.toMatch(TRACE)
  })

  test.each([
    'what if shop were down for 50 minutes?',
    'we were down 50 minutes, SLO 99.9',
    `${REVIEW} || start over || yes`,
  ])('after “%s”', async (messages) => {
    expect(await allViews(await reviewed(`${SLO} || ${messages}`))).not.toMatch(TRACE)
  })

  test("of a guest's length, even after a member's line", async () => {
    const chat = await reviewed(SLO)
    await chat.say(told('yesterday 50m'), GUEST)
    await chat.say('cause: a zebra')
    expect(await allViews(chat)).not.toMatch(TRACE)
  })

  test('of a command outside any thread', async () => {
    const chat = await reviewed(SLO)
    await chat.send(
      { command: '/slo note 09:02 shop zebra disk is down\n09:52 recovered' },
      { conversation: undefined as never },
    )
    expect(await allViews(chat)).not.toMatch(TRACE)
  })
})

test('a model gets it days later, but not for a draft for outsiders, even if it asks', async () => {
  const chat = await reviewed(undefined, openChat({}, (await openModelBot(model.env)).bot))
  await chat.say(`^${told('10:00-10:05')} || /slo incidents`, { messageId: 'M1' })
  async function sentFor(reader: string): Promise<string> {
    model.says(wrote('', { also: 'slo incidents; slo show; slo review incident=last' }), wrote('It was down.'))
    await chat.say(`/slo write ${reader}`, later(5))
    expect(model.requests.length).toBeGreaterThan(1)
    return model.requests.flatMap((turns) => turns.slice(1)).join('\n')
  }
  expect(await sentFor('customers')).not.toMatch(TRACE)
  expect(await sentFor('managers')).toContain('zebra')
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function open(messages?: string) {
    const config = await fresh()
    const posts: string[] = []
    const posted = { outcome: 'posted', reference: 'C1/1' } as const
    const poster: Poster = {
      edit: async () => posted,
      async post(_, __, reply) {
        posts.push(plainReply(reply))
        return posted
      },
    }
    async function start() {
      const parts = remembering({ store: config, poster })
      onTestFinished(parts.close)
      await parts.store()
      return { parts, chat: openChat({ workspace: 'W1' }, await openBot(parts)) }
    }
    const { parts, chat } = await start()
    return { config, posts, parts, start, chat: await reviewed(messages, chat) }
  }

  test('Log it logs once, and its own thread goes on with the logged incident', async () => {
    const { chat } = await open()
    const token = (await chat.say(BUDGET)).tokenOf('Log it')
    await Promise.all([chat.press(token), chat.press(token)])
    expect(await chat.spent('shop')).toBe(50)
    await chat.say('lesson: feed the okapi', OWN)
    expect((await chat.say('^/slo postmortem 1')).text).toMatch(/zebra.*okapi/s)
    expect((await chat.say(BUDGET)).text).not.toContain('unconfirmed outage')
  })

  test('the weekly post counts it', async () => {
    const { parts } = await open()
    const channel = { workspace: 'W1', place: 'C1', zone: 'UTC', setBy: 'U1' }
    const author = authorOf(channel as never, {} as never, FRIDAY.now)
    const post = await weeklySlos.write(
      channel as never,
      { store: await parts.store(), now: FRIDAY.now, poster: {}, author } as never,
    )
    expect(JSON.stringify(post)).toMatch(
      /over budget by 7 minutes.*50 minutes on Thursday \(unconfirmed\).*43 minutes left/,
    )
  })

  test('one of 1.8 without lines is warned of while it counts, and is then gone', async () => {
    const { chat, parts, posts, config } = await open(`/slo set shop 99.9 90d || ${told('09:02-09:52')}`)
    await direct(config, AS_OF_1_8)
    for (const days of [28, 29]) await parts.tick(later(days).now)
    expect(posts).toEqual([expect.stringContaining('still counts against shop')])
    expect(await allViews(chat, later(31))).not.toMatch(TRACE)
    await parts.tick(later(31).now)
    expect(await direct(config, 'select review from outages')).toEqual([])
  })

  test.each([
    ['90d', 1],
    ['7d', 0],
  ])('with reminders off and a window of %s, one of 1.8 gets %i warnings', async (window, count) => {
    const { parts, posts, config } = await open(`/slo set shop 99.9 ${window} || /slo reminders off || ${REVIEW}`)
    await direct(config, AS_OF_1_8)
    for (const days of [28, 29]) await parts.tick(later(days).now)
    expect(posts).toHaveLength(count)
  })

  test.each([
    ['an earlier release', 0],
    ['a member', 3000],
  ])('a line on the sum of %s makes it spend %i seconds', async (_, seconds) => {
    const { chat, config } = await open(`${SLO} || ${told('yesterday 50m')}`)
    if (seconds === 0) await direct(config, 'delete from outages')
    const before = await chat.say(BUDGET)
    await chat.say('cause: a zebra', OWN)
    const after = await chat.say(BUDGET)

    expect([before.answer.spentSeconds, before.text.includes('nobody has confirmed it')]).toEqual([0, seconds > 0])
    expect([after.answer.spentSeconds, after.text.includes('nobody has confirmed it')]).toEqual([seconds, false])
  })

  test("an earlier release's review is named if it has public lines, and only counts once it's logged", async () => {
    const old = await open(`${SLO} || ${REVIEW} || ^${told('11:00-11:07')}`)
    await old.chat.say(`^${told('12:00-12:09')} || cause: an okapi`, {
      place: 'P1',
      channel: 'C1',
      isPrivateThread: true,
    })
    for (const table of ['outages', 'outage_numbers', 'decisions', 'tokens', 'trackers'])
      await direct(old.config, `drop table ${table}`)
    await direct(old.config, 'alter table incidents drop column lines_from')
    for (const name of [
      'breakdowns',
      'sharing',
      'watches',
      'watch_cursors',
      'watch_stops',
      'missed_talk',
      'past_readings',
      'forgotten_people',
    ])
      await direct(old.config, `drop table ${name}`)
    await direct(old.config, 'alter table review_lines drop column reading')
    await direct(old.config, 'alter table unlogged_incidents drop column changed_at')
    await direct(old.config, 'alter table unlogged_incidents drop column slo_id')
    await direct(old.config, 'update incidents set slo = (select key from slos where slos.id = incidents.slo)')
    const withoutId = (column: string) =>
      `${column} = replace(${column}, ',"sloId":"' || (select id from slos) || '"', '')`
    await direct(old.config, `update threads set ${withoutId('question')}`)
    await direct(old.config, `update review_lines set ${withoutId('text')}`)
    await direct(old.config, `update unlogged_incidents set ${withoutId('outages')}, ${withoutId('history')}`)
    await direct(old.config, 'drop index slos_by_id')
    for (const column of ['former_keys', 'scheduled', 'schedule', 'id'])
      await direct(old.config, `alter table slos drop column ${column}`)
    await direct(old.config, 'alter table policies drop column minimum')
    await direct(old.config, 'alter table schedules drop column reveal_time')
    await direct(old.config, 'update nines_schema set version = 17')
    const { chat } = await old.start()
    const aside = { conversation: { id: 'aside' } }
    expect((await chat.say('/slo incidents', aside)).text.match(/(Unconfirmed|U\d).*/g)).toEqual([
      expect.stringContaining('zebra'),
    ])
    expect((await chat.say('can we deploy?', aside)).text).toMatch(/^That depends.*who reported it/s)
    await chat.say('lesson: page sooner || /slo edit severity=SEV2', OWN)
    expect((await chat.say(BUDGET, aside)).answer.spentSeconds).toBe(0)
    await chat.say('/slo log', OWN)
    expect((await chat.say(BUDGET, aside)).answer.spentSeconds).toBe(3000)
  })
})

test("a report that nobody has confirmed doesn't hide the review", async () => {
  const { text } = await (await reviewed()).say('^shop was down for 50 minutes yesterday, what does that cost?')

  expect(text).toMatch(/an unconfirmed outage/)
})

test("an outage that was logged elsewhere and removed doesn't count again", async () => {
  const chat = await reviewed(`${SLO} || ${REVIEW} || ^/slo log shop yesterday 09:02-09:52`)
  await chat.say('/slo review', OWN)

  expect((await chat.say(`/slo remove shop 1 || ${BUDGET}`)).answer).toMatchObject({ spentSeconds: 0 })
  expect(await allViews(chat)).not.toMatch(TRACE)
})

test.each([
  ['api was down 14:00 to 14:30 today', 1800],
  ["api was down 14:00 to 14:30 today || that was a drill, don't count it", 0],
  ['api was down for 30 minutes', 0],
  ['what if api was down 14:00 to 14:30 today?', 0],
  ['if api is down from 22:00 to 22:30 tonight, how much is left?', 0],
  ['/budget 99.9 30d 14:00-14:30', 0],
  ['/slo api 14:00-14:30', 0],
])('after %j, another thread has spent %i seconds', async (said, spentSeconds) => {
  const { answer } = await openChat().say(`/slo set api 99.9 || ${said} || ^how much budget is left on api?`)

  expect(answer).toMatchObject({ spentSeconds })
})
