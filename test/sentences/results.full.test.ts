// A thread goes on from its last result: an availability is converted, a system is edited, and a quorum stays with its calculator.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { openChat, played } from '../support/channel.ts'
import '../support/seed.ts'

const SYSTEM = 'lb 99.99, api 99.95 and db 99.9 in series, what do we get?'
const [LB, API, DB] = [0.9999, 0.9995, 0.999]
const ALL = LB * API * DB
const DAY = 86_400
const either = (...parts: number[]): number => 1 - parts.reduce((down, each) => down * (1 - each), 1)
const replyTo = async (...steps: Parameters<typeof played>) => (await played(...steps)).reply
const about = (value: number) => expect.closeTo(value, 10)

describe('"that" is the last availability', () => {
  test.each([
    [`${SYSTEM} || how much downtime is that a month?`, ALL, 30],
    [`${SYSTEM} || in minutes per week || and over a quarter?`, ALL, 90],
    [`${SYSTEM} || what's a standby? || thanks || and how long is that per day?`, ALL, 1],
    [`${SYSTEM} || what error budget would that give us?`, ALL, 30],
    ['/availability repair mtbf 999h mttr 1h || how much downtime is that per year?', 0.999, 365],
    ['/availability 99.999 from 99 || how much downtime is that per year?', 0.999999, 365],
    ['/availability 72m in 10d || how much downtime is that per year?', 0.995, 365],
    ["we were down 72 minutes in 10 days, what's our availability || how much is that per year", 0.995, 365],
  ])('%s', async (messages, availability, days) => {
    expect((await replyTo(messages)).answer).toMatchObject({
      type: 'conversion',
      downSeconds: expect.closeTo((1 - availability) * days * DAY, 3),
    })
  })

  test.each([
    [`${SYSTEM} || is that enough for 99.9?`, '99.84% misses 99.9%'],
    [`${SYSTEM} || is that enough for 99.9? || and 99.5?`, '99.84% meets 99.5%'],
    [`${SYSTEM} || how many nines is that?`, '99.84% is about 2.79 nines'],
    [`/slo set shop 99.9 || ${SYSTEM} || would that meet our SLO?`, '99.84% misses 99.9%'],
    [`${SYSTEM} || would that meet our SLO? || 99.5`, '99.84% meets 99.5%'],
    ['/availability 99.99 > (99.9 x9) || does that reach four nines?', 'misses 99.99%'],
  ])('%s', async (messages, lead) => {
    expect((await replyTo(messages)).text).toContain(lead)
  })

  test.each([
    [`${SYSTEM} || how much downtime does 99.5 allow per month?`, 'availability'],
    [`${SYSTEM} || what is an error budget?`, 'concept'],
    [`${SYSTEM} || how long will this take?`, 'refusal'],
    [`${SYSTEM} || how much downtime is that per working day?`, 'refusal'],
    [`${SYSTEM} || /calc quorum 5 || how much downtime is that a month?`, 'refusal'],
    [`${SYSTEM} || down 20 minutes, SLO 99.9 || and per week?`, 'error-budget'],
    [`/slo set shop 99.9 || ${SYSTEM} || how much downtime did we have this month?`, 'incident-list'],
  ])('but not in: %s', async (messages, type) => {
    expect((await replyTo(messages)).answer.type).toBe(type)
  })
})

test.each(['how much downtime is that per month for the db', 'how many hours a year is that without the db'])(
  "the whole system's figure doesn't pass for another: %s",
  async (message) => {
    expect((await replyTo(`${SYSTEM} || ${message}`)).text).toContain('Do you mean the whole system?')
    expect((await replyTo(`${SYSTEM} || ${message}`, 'The whole system')).answer).toMatchObject({
      type: 'conversion',
      availability: about(ALL),
    })
  },
)

describe('a system can be edited', () => {
  test.each([
    ['give the db a standby', LB * API * either(DB, DB), "assumed that it's 99.9% too"],
    ['what if we add a second api?', LB * either(API, API) * DB, 'gave api a standby'],
    ['add a fallback for the database at 99.5', LB * API * either(DB, 0.995), 'a standby at 99.5%'],
    ['give the db a standby || the standby is only 99', LB * API * either(DB, 0.99), 'from 99.9% to 99%'],
    ['give the db a standby || drop the standby', ALL, '1 copy of db'],
    ['add a second region', either(ALL, ALL), "2 regions, and assumed that they're alike"],
    ['add a second region || put a cdn in front, 99.99', either(ALL, ALL) * 0.9999, 'for all regions'],
    ['we also depend on a queue at 99.5', ALL * 0.995, 'added queue at 99.5%'],
    ['add a cache || 99.5', ALL * 0.995, 'added cache at 99.5%'],
    ['we can do without the load balancer', API * DB, 'dropped lb'],
    ['remove the last one', LB * API, 'dropped db'],
    ['change the second to 99.9', LB * 0.999 * DB, 'changed api from 99.95% to 99.9%'],
    ["the db's SLA is really 99.5", LB * API * 0.995, 'changed db'],
    ['drop the lb and make the db four nines', API * 0.9999, 'I dropped lb. I changed db'],
    ['run three copies of the api', LB * either(API, API, API) * DB, 'one is enough'],
    ['add a second db in series', ALL * DB, '2 needed'],
    ['two dbs, and we need both', ALL * DB, '2 needed'],
    ['take the api out', LB * DB, 'dropped api'],
    ['drop the api || undo that', ALL, 'went back'],
    ['would a standby for the db get us to 99.9?', LB * API * either(DB, DB), 'meets 99.9%'],
  ])('%s', async (messages, availability, change) => {
    const { answer, text } = await replyTo(`${SYSTEM} || ${messages}`)

    expect(answer).toMatchObject({ type: 'composition', availability: about(availability) })
    expect(text).toContain(change)
  })

  test('a part that goes by the name of a saved SLO changes, and the SLO does not', async () => {
    const chat = openChat()
    const { answer } = await chat.say(`/slo set api 99.9 || ${SYSTEM} || what if the api is 99.99?`)

    expect(answer).toMatchObject({ availability: about(LB * 0.9999 * DB) })
    expect((await chat.say('/slo api')).answer).toMatchObject({ target: 0.999 })
  })

  test('a part that is added to copies is needed beside them', async () => {
    const { answer } = await replyTo('two app servers at 99.5, either is enough || add a db at 99.9')

    expect(answer).toMatchObject({ availability: about(either(0.995, 0.995) * DB) })
  })

  test('a shared cause stays', async () => {
    const edited = await replyTo('/availability (app 99 x2) > db 99.9 shared 10% || make the db 99.99')
    const told = await replyTo('/availability (app 99 x2) > db 99.99 shared 10%')

    expect(edited.answer).toEqual({ ...told.answer, sharedAvailability: expect.any(Number) })
    expect(edited.answer.sharedAvailability).toBe(told.answer.sharedAvailability)
  })

  test.each([
    ['add a standby', 'A standby for api', LB * either(API, API) * DB],
    ['what about 99.5?', 'Api at 99.5%', LB * 0.995 * DB],
    ['add two caches at 99', 'Add 2 × caches at 99%, all needed', ALL * 0.99 ** 2],
  ])('or Nines asks: %s', async (message, label, availability) => {
    expect((await replyTo(`${SYSTEM} || ${message}`)).answer.type).toBe('refusal')
    expect((await replyTo(`${SYSTEM} || ${message}`, label)).answer).toMatchObject({
      availability: about(availability),
    })
  })

  test.each([
    'the db backup finished late',
    'the db is out',
    'does the db have a backup?',
    'what is a db replica',
    'our SLO for api is 99.9',
    'the db is at 80% CPU',
    "don't drop the db",
    'the db is not 99.99',
    "the db isn't really 99.99",
    'is the db 99.99?',
    'why is the db the weakest?',
  ])('and is left alone by: %s', async (remark) => {
    expect((await replyTo(`${SYSTEM} || ${remark}`)).answer.type).toBeOneOf([
      'quiet',
      'refusal',
      'unknown',
      'concept',
    ])
  })

  test('a system of its own replaces it', async () => {
    const { answer } = await replyTo(`${SYSTEM} || web 99.9 and queue 99.5 in series`)

    expect(answer).toMatchObject({ availability: about(0.999 * 0.995) })
  })

  test('the last part stays', async () => {
    expect((await replyTo(`${SYSTEM} || drop the lb and the api || drop the db`)).text).toContain(
      'nothing would be left',
    )
  })
})

/** A part of the chain, with everything that can stand in for it. */
interface Link {
  readonly name: string
  readonly figure: number
  readonly standby?: number
}

const NAMES = ['cdn', 'gateway', 'redis', 'billing', 'search', 'dns', 'ledger', 'mailer']

const EDITS = {
  add: (chain: readonly Link[], _: number, figure: number) => {
    const name = NAMES.find((each) => chain.every((link) => link.name !== each)) ?? ''
    return [`add a ${name} at ${figure}`, [...chain, { name, figure }]] as const
  },
  drop: (chain: readonly Link[], at: number) => [`drop ${chain[at]?.name}`, chain.toSpliced(at, 1)] as const,
  change: (chain: readonly Link[], at: number, figure: number) =>
    [`make the ${chain[at]?.name} ${figure}`, chain.with(at, { ...(chain[at] as Link), figure })] as const,
  copy: (chain: readonly Link[], at: number) => {
    const link = chain[at] as Link
    return [`give the ${link.name} a standby`, chain.with(at, { ...link, standby: link.figure })] as const
  },
  standby: (chain: readonly Link[], at: number, figure: number) => {
    const link = chain[at] as Link
    return [`add a standby for ${link.name} at ${figure}`, chain.with(at, { ...link, standby: figure })] as const
  },
}

const toldAtOnce = (chain: readonly Link[]): string =>
  chain.map(({ figure, standby }) => (standby ? `(${figure} || ${standby})` : figure)).join(' > ')

test("a system that is built by edits is as available as when it's told at once", async () => {
  const figure = fc.constantFrom(98, 99, 99.5, 99.9, 99.95, 99.99)
  const edit = fc.tuple(fc.constantFrom(...Object.values(EDITS)), fc.nat(), figure)
  const history = fc.tuple(figure, figure, fc.array(edit, { minLength: 1, maxLength: 6 }), fc.boolean())
  await fc.assert(
    fc.property(history, async ([first, second, edits, hasRegion]) => {
      const chat = openChat()
      let chain: readonly Link[] = [
        { name: 'cdn', figure: first },
        { name: 'gateway', figure: second },
      ]
      let built = await chat.say(`cdn ${first} and gateway ${second} in series`)
      for (const [make, place, percent] of edits) {
        // A pair is left as it is, and two parts always stay.
        const at = place % chain.length
        const fits = !chain[at]?.standby && (make !== EDITS.drop || chain.length > 2)
        const [message, next] = (fits ? make : EDITS.add)(chain, at, percent)
        built = await chat.say(message)
        chain = next
      }
      if (hasRegion) built = await chat.say('add a second region')
      const told = await chat.send({
        command: `/availability ${hasRegion ? `(${toldAtOnce(chain)}) x2` : toldAtOnce(chain)}`,
      })

      expect(built.answer).toMatchObject({ type: 'composition', unavailability: told.answer.unavailability })
    }),
    { numRuns: 40 },
  )
})

describe('a cluster', () => {
  test.each([
    ['/calc quorum 6 || so how big is the quorum?', 'The quorum is 4'],
    ['/calc quorum n=5 r=1 w=4 || how many can be down while writes still work?', 'You can lose 1 and still write'],
    ['/calc quorum n=5 r=1 w=4 || what if two die?', 'Reads still work, but writes stop'],
    ['/calc quorum 5 || what if 3 go down?', 'You lose quorum with 2 of 5'],
    ['/calc quorum 5 || what if 3 go down? || and with 7?', 'You still have quorum with 4 of 7'],
    ['we have 5 etcd nodes, 2 are down, how many more can we lose', "so you can't lose another"],
    ['/calc quorum 7 || what if one dies?', 'so you can lose 2 more'],
    ['3 zookeeper nodes in one dc and 2 in another, can we lose a dc?', 'that leaves 2 of 5'],
    ['/calc quorum 5 || and across three zones?', 'You can lose any one site'],
    ['/calc quorum 5 || what is a quorum?', 'Quorum: '],
    ['we run five etcd nodes in two data centres, can we lose one?', 'Losing the site with 3 nodes loses quorum'],
    ['is it ok to run 4 consul servers across two zones?', 'Losing any one site loses quorum'],
    ['etcd with 2 nodes per zone in 3 zones, can we lose a zone?', 'at least 4 of 6'],
    ['3 zookeeper nodes in Paris and 1 in Rome, what if a site fails?', 'that leaves 1 of 4'],
    ['5 etcd nodes in 2 DCs, what happens if the link fails?', 'Only the side with 3 nodes keeps working'],
    ['replication factor 3 and min ISR 2, how many brokers can we lose?', 'You can lose 1 and still write'],
    ['our cluster has 3 nodes, are we ok if one dies?', 'I assumed that your cluster needs a majority'],
    ['can a 4 node cluster survive losing 2?', 'You lose quorum with 2 of 4'],
    ['/calc quorum n=3 down=4', "4 can't be down"],
  ])('%s', async (messages, lead) => {
    expect((await replyTo(messages)).text).toContain(lead)
  })
})

test.each([
  "/calc quorum 5 || who's down for lunch?",
  '/calc quorum 5 || what happens when quorum is lost?',
  'we have 5 etcd nodes in two DCs plus a witness, can we lose a DC?',
])('a question that its numbers do not settle gets no verdict on a quorum: %s', async (messages) => {
  expect((await replyTo(messages)).answer.type).toBeOneOf(['cannot', 'concept', 'refusal'])
})
