// Calculators of durability, recovery, agreement, identity, state machines and requirements, through the doors that people use.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { BlockOf, Reply } from '../../../src/core/reply.ts'
import { calc } from '../../../src/features/calculators/command.ts'
import { withinEffort } from '../../support/effort.ts'
import { asker, openBot, withWorking } from '../../support/world.ts'

const NAMES = [
  'durability',
  'data-loss',
  'incidents',
  'rto',
  'collisions',
  'ids',
  'quorum',
  'majority',
  'coordination',
  'entropy',
  'token',
  'states',
  'nfrs',
] as const
type Name = (typeof NAMES)[number]
type Fields = Readonly<Record<string, unknown>>

const bot = await openBot()
const replyTo = async (line: string): Promise<Reply> =>
  withWorking(bot, (await bot.answer({ command: line }, asker())).reply)
const answerTo = async (line: string): Promise<Fields> => (await replyTo(line)).answer as unknown as Fields
const answerToWords = async (say: string): Promise<Fields> =>
  (await bot.answer({ say }, asker())).reply.answer as unknown as Fields

const near = (value: number, digits = 4): unknown => expect.closeTo(value, digits)

/** Lines with numbers that are published or worked by hand. */
const WORKED: Readonly<Record<Name, readonly (readonly [string, Fields])[]>> = {
  durability: [
    // (3λ + μ) / 2λ² with λ = −ln 0.96 and μ = 365 a year.
    ['2 replicas 4% afr 24h repair', { replicas: 2, meanYears: near(109_551.95, 1), nines: near(5.04, 2) }],
    ['1 copy 2% a year 6h rebuild', { yearlyLoss: near(0.02, 12), repairSeconds: 21_600 }],
  ],
  'data-loss': [
    [
      'every 6h takes 30m lag 5m rpo 4h',
      { worstSeconds: 23_700, rpoSeconds: 14_400, met: false, spareSeconds: -9300, longestIntervalSeconds: 12_300 },
    ],
    ['hourly rpo 1h', { worstSeconds: 3600, met: true, spareSeconds: 0 }],
    ['rpo 4h takes 30m', { worstSeconds: null, met: null, longestIntervalSeconds: 12_600 }],
    ['15m rpo 0', { met: false, longestIntervalSeconds: 0 }],
  ],
  incidents: [
    [
      'MTTR of 12m 30m 2h',
      {
        incidents: 3,
        metrics: [
          { metric: 'MTTR', n: 3, meanSeconds: 3240, medianSeconds: 1800, p90Seconds: 7200, maxSeconds: 7200 },
        ],
      },
    ],
    // One case of four hours among three of ten minutes makes a mean of 67.5 minutes.
    [
      'MTTD 10m 10m 10m 4h',
      {
        metrics: [
          { metric: 'MTTD', n: 4, meanSeconds: 4050, medianSeconds: 600, p90Seconds: 14_400, maxSeconds: 14_400 },
        ],
      },
    ],
    ['12, 30 and 120 min', { metrics: [expect.objectContaining({ n: 3, meanSeconds: 3240 })] }],
  ],
  rto: [
    [
      'detect 5m decide 10m switch 2m verify 10m rto 15m',
      { totalSeconds: 1620, met: false, spareSeconds: -720, largest: 'decide', missing: ['restore'] },
    ],
    ['5m to detect 10m to decide rto 15m', { totalSeconds: 900, met: true, spareSeconds: 0 }],
    ['5m 10m 2m restore 1h', { totalSeconds: 4620, rtoSeconds: null, largest: 'restore' }],
  ],
  collisions: [
    ['20 writes/s 50ms', { collision: near(1 - Math.exp(-1), 12), attempts: near(Math.E, 12) }],
    ['time=2m rate=30/h', { perSecond: near(1 / 120, 12), attempts: near(Math.E, 12) }],
    ['1000/s 10s', { collision: 1, attempts: null }],
  ],
  ids: [
    // Even odds: 5.06 × 10^9 of 64 bits, 77,163 of 32, 2.71 × 10^18 of a UUIDv4.
    ['64 bits', { bits: 64, count: null, half: near(5_056_937_541, 0) }],
    ['77163 ids 32 bits', { collision: near(0.5, 4) }],
    ['1 billion uuid', { bits: 122, count: 1e9, half: near(2.7149e18, -15) }],
    ['1000/s 10 years nanoid', { bits: 126, count: 315_360_000_000 }],
    ['2 trillion ulids', { bits: 80, count: 2e12 }],
  ],
  quorum: [
    ['n=3 r=2 w=2', { overlaps: true, writesOverlap: true, shared: 1, survivesRead: 1, survivesWrite: 1 }],
    ['3 1 1', { overlaps: false, writesOverlap: false, shared: 0, survivesWrite: 2 }],
    ['N=5 W=4 R=2', { n: 5, r: 2, w: 4, overlaps: true }],
    ['5 w 3 r 3', { n: 5, r: 3, w: 3 }],
    ['write to 2 of 3, read from 1 of 3', { n: 3, r: 1, w: 2, overlaps: false }],
    ['5 nodes', { n: 5, r: 3, w: 3, survivesWrite: 2 }],
  ],
  majority: [
    ['5 into 3 2', { total: 5, majority: 3, tolerates: 2, winner: 0, missing: 0 }],
    ['2 2', { total: 4, majority: 3, winner: null }],
    ['7 nodes: 3 3', { total: 7, winner: null, missing: 1 }],
    ['2-3', { total: 5, winner: 1 }],
  ],
  coordination: [
    [
      'regions at 20ms 80ms',
      { copies: 3, majority: 2, byMajoritySeconds: 0.02, byAllSeconds: 0.08, writesPerKey: 50 },
    ],
    ['6000 km', { copies: 2, byMajoritySeconds: 0.06, writesPerKey: near(16.667, 3) }],
    ['3 regions 80ms', { copies: 3, byMajoritySeconds: 0.08 }],
  ],
  entropy: [
    ['12 characters alphanumeric at 1e10 guesses/s', { bits: near(71.4504, 4), log2Seconds: near(37.2311, 4) }],
    ['32 hex characters', { bits: 128, alphabet: 16 }],
    ['6 diceware words', { bits: near(77.549, 3) }],
    ['64 bits 1e12 guesses/s', { bits: 64, length: null, log2Seconds: near(63 - 12 * Math.log2(10), 9) }],
  ],
  token: [
    // D − D² / 2L = 15 − 225 / 120 = 13.125 minutes.
    ['lifetime 1h detect 10m revoke 5m', { worstSeconds: 900, expectedSeconds: 787.5, endedBy: 'revocation' }],
    ['15m', { worstSeconds: 900, expectedSeconds: 450, endedBy: 'expiry' }],
    ['lifetime=15m detect=2h', { worstSeconds: 900, endedBy: 'expiry' }],
  ],
  states: [
    [
      'pending > paid > shipped; paid > refunded',
      {
        states: ['pending', 'paid', 'shipped', 'refunded'],
        moves: 3,
        terminals: ['shipped', 'refunded'],
        unreachable: [],
        withoutTimeout: ['pending', 'paid'],
      },
    ],
    [
      'draft > review > published; archived > draft; review > stuck; final: published',
      { unreachable: ['archived'], deadEnds: ['stuck'] },
    ],
    [
      '[*] --> new\nnew --> open: assign\nopen --> closed: timeout\nclosed --> [*]',
      { initial: 'new', terminals: ['closed'], withoutTimeout: ['new'] },
    ],
    ['a -x-> b; a -x-> c', { ambiguous: [{ from: 'a', event: 'x', to: ['b', 'c'] }] }],
    ['a > b > a', { trapped: ['a', 'b'] }],
    ['a, b > cancelled; a > b', { moves: 3, terminals: ['cancelled'] }],
  ],
  nfrs: [
    [
      '99.99 % availability, RTO 4h, RPO 0, p99 200ms, regions 6000 km apart',
      {
        contradictions: 1,
        tensions: 2,
        conflicts: [
          { kind: 'outage-over-budget', between: ['rto', 'availability'], severity: 'contradicts' },
          { kind: 'sync-cost', between: ['rpo', 'regionsKm'], severity: 'tension' },
          { kind: 'partition', between: ['rpo', 'regionsKm', 'availability'], severity: 'tension' },
        ],
      },
    ],
    ['99.9 % RTO 40m', { contradictions: 0, tensions: 1 }],
    ['rpo=0 p99=20ms km=6000km', { contradictions: 1 }],
    ['MTBF 1000h MTTR 2h 99.9 %', { given: ['availability', 'mttr', 'mttf'], contradictions: 2 }],
  ],
}

/** Plain words that reach it. */
const SAID: Readonly<Record<Name, readonly (readonly [string, Fields])[]>> = {
  durability: [
    [
      '3 replicas, 2% annual failure rate, 4h to rebuild: how durable is that',
      { replicas: 3, repairSeconds: 14_400 },
    ],
    [
      'what is the chance of losing data with 2 copies when disks fail 5% per year and it takes a day to replace one',
      { replicas: 2, annualFailure: 0.05, repairSeconds: 86_400 },
    ],
    ['how many nines of durability with three copies at 1% afr and one hour repair', { nines: near(13.4, 1) }],
    [
      'durability of 5 replicas, 4% afr, rebuild takes 6h',
      { replicas: 5, annualFailure: 0.04, repairSeconds: 21_600 },
    ],
  ],
  'data-loss': [
    ['do hourly backups meet our rpo of 30m', { worstSeconds: 3600, rpoSeconds: 1800, met: false }],
    [
      'we back up every 6 hours, a backup takes 40 minutes and it is copied off-site 20 minutes later, rpo is 4 hours',
      { worstSeconds: 25_200, rpoSeconds: 14_400 },
    ],
    ['worst case data loss with a backup every 12h', { worstSeconds: 43_200, met: null }],
    ['how often should we back up if the rpo is 1h', { longestIntervalSeconds: 3600 }],
  ],
  incidents: [
    ['our last outages took 20 min, 45 min and 3 hours, what is our MTTR?', { incidents: 3 }],
    ['mttr of 10m 20m 4h', { metrics: [expect.objectContaining({ metric: 'MTTR', medianSeconds: 1200 })] }],
    [
      'mean time to acknowledge 2m 4m 12m',
      { metrics: [expect.objectContaining({ metric: 'MTTA', meanSeconds: 360 })] },
    ],
    ['what was the mean and median of 5m, 10m, 95m incidents', { incidents: 3 }],
  ],
  rto: [
    [
      'how long is the failover: 3 minutes to notice, 10 minutes to decide, 90 seconds to promote; RTO 15 minutes',
      { totalSeconds: 870, rtoSeconds: 900, met: true },
    ],
    ['failover takes 2m, detection 1m, rto is 5 minutes, ok?', { totalSeconds: 180, rtoSeconds: 300 }],
    ['if we need 30m to notice, 20m to decide and 2h to restore, do we make a 4h RTO', { totalSeconds: 10_200 }],
    ['can we make an rto of 10m if detection takes 5m and failover 8m', { totalSeconds: 780, met: false }],
  ],
  collisions: [
    ['how often do optimistic writes collide at 50 writes/s and 10ms', { collision: near(1 - Math.exp(-0.5), 9) }],
    ['optimistic locking conflict rate with 4 updates/s and 250ms', { attempts: near(Math.E, 9) }],
    [
      'a hot row gets 100 updates per second and my transaction takes 20ms, will optimistic locking work',
      { perSecond: 100, seconds: 0.02 },
    ],
    ['chance of a version conflict at 5 updates/s with 100ms between read and write', { seconds: 0.1 }],
  ],
  ids: [
    ['chance of a collision with 10 billion uuids', { bits: 122, count: 1e10 }],
    ['are 64 bits enough for 20 million idempotency keys', { bits: 64, count: 2e7 }],
    [
      'I make 500 ids per second with nanoid, how likely is a duplicate in 5 years',
      { bits: 126, count: 78_840_000_000 },
    ],
    ['how likely are duplicate ids with 48 random bits', { bits: 48, count: null }],
  ],
  quorum: [
    ['is n=5 w=3 r=2 strongly consistent', { n: 5, w: 3, r: 2, overlaps: false }],
    ['how many nodes are a quorum of 7', { n: 7, w: 4 }],
    ['if I have three replicas and write to two and read from two do I see the last write', { n: 3, r: 2, w: 2 }],
    ['can we lose 2 of 5 nodes and still write', { n: 5, survivesWrite: 2 }],
  ],
  majority: [
    ['5 nodes split 3 and 2, which side may write', { total: 5, winner: 0 }],
    ['our 4 node cluster splits in half 2 and 2, who serves', { total: 4, winner: null }],
    ['3 nodes in one room and 2 in the other lose contact, who goes on', { total: 5, winner: 0 }],
    ['which partition keeps quorum with 3 vs 4 nodes', { total: 7, winner: 1 }],
  ],
  coordination: [
    ['how slow is a write over regions at 30ms 90ms', { byMajoritySeconds: 0.03, byAllSeconds: 0.09 }],
    ['latency floor of a synchronous write across 9000 km', { byMajoritySeconds: 0.09 }],
    ['how much latency does sync replication over 1200 km add', { byMajoritySeconds: 0.012 }],
    ['write latency floor for regions 70 ms and 120 ms away', { copies: 3, byMajoritySeconds: 0.07 }],
  ],
  entropy: [
    ['how strong is a 4 digit pin', { length: 4, alphabet: 10 }],
    ['entropy of a 20 character base64 token', { bits: 120 }],
    [
      'how long would it take to crack 10 random lowercase letters at 1 billion guesses per second',
      { length: 10, alphabet: 26, guessesPerSecond: 1e9 },
    ],
    ['how long does brute force take for 64 bits at 1e12 guesses/s', { bits: 64, guessesPerSecond: 1e12 }],
  ],
  token: [
    [
      'a token valid for 1 hour leaked, we notice after 20 minutes and revocation takes 5 minutes',
      { lifetimeSeconds: 3600, worstSeconds: 1500 },
    ],
    ['how long is a leaked 24h jwt usable', { worstSeconds: 86_400, endedBy: 'expiry' }],
    ['exposure of a stolen token with lifetime 2h', { worstSeconds: 7200 }],
    ['token lifetime 24h, leak noticed after 10m, revoked in 5m', { worstSeconds: 900 }],
  ],
  states: [
    ['check this state machine: pending > paid > shipped; paid > refunded', { moves: 3 }],
    ['which states are unreachable in draft > review > published; archived > draft', { unreachable: ['archived'] }],
    ['state machine pending -> paid -> shipped, paid -> refunded: any dead ends?', { moves: 3 }],
    ['review my state machine: new > open > closed', { terminals: ['closed'] }],
  ],
  nfrs: [
    ['do 99.99% and an RTO of 1h contradict', { contradictions: 1 }],
    [
      'requirements: 99.95 %, RPO 0, p99 50ms, 8000 km between regions. Any contradiction?',
      { given: ['availability', 'rpo', 'p99', 'regionsKm'], contradictions: 1 },
    ],
    ['we want no data loss, p99 under 30ms and two regions 5000 km apart, possible?', { contradictions: 1 }],
    ['mttr 4h, rto 1h and 99.9 %: do these requirements fit', { contradictions: 3 }],
  ],
}

/** Lines that can't be answered. */
const REFUSED: Readonly<Record<Name, readonly string[]>> = {
  durability: ['11 replicas 2% 6h', '3 replicas 100% afr 6h repair', '3 replicas 2% afr 0s repair'],
  'data-loss': ['', '6h 4h 3h 2h 1h'],
  incidents: [
    '',
    '12 30 120',
    'detected 14:30 resolved 14:02',
    '14:02 14:20 14:49',
    'detected 25:00 resolved 26:00',
    '12m 99%',
  ],
  rto: ['', 'rto 5m', 'detect 5'],
  collisions: ['', '5/s', '1e99/s 5s'],
  ids: ['', '5', '1000/s uuid', '64 bits uuid', '1e61 uuid'],
  quorum: ['', 'n=5 w=9', '1001 nodes'],
  majority: ['', '5 into 3 3', '1001 1', '5m 3m'],
  coordination: ['', '3 regions 20ms 50ms 90ms', '1e9 km'],
  entropy: ['', '12 characters 64 bits', '12 characters at 0/s', 'length=0'],
  token: ['', '0s'],
  states: ['', 'pending', 'a >', 'table=drop;table a > b', `${'a > b; '.repeat(41)}`],
  nfrs: ['', '99.9', 'RPO 5 RTO 4h'],
}

describe.each(NAMES)('%s', (name) => {
  test('works published and hand-worked numbers', async () => {
    for (const [line, fields] of WORKED[name])
      expect([line, await answerTo(`/calc ${name} ${line}`)]).toEqual([
        line,
        expect.objectContaining({ type: name, ...fields }),
      ])
  })

  test('is reached in plain words, with the right numbers', { tags: 'guessing' }, async () => {
    for (const [say, fields] of SAID[name])
      expect([say, await answerToWords(say)]).toEqual([say, expect.objectContaining({ type: name, ...fields })])
  })

  test('is reached by each of its own sentences', { tags: 'guessing' }, async () => {
    for (const say of calc.asked[name] ?? []) {
      const { type, example } = (await answerToWords(say)) as { type: string; example?: string }
      // Without its values it asks for them, by a line of its own.
      expect([say, type === name || (type === 'refusal' && example?.startsWith(`/calc ${name}`))]).toEqual([
        say,
        true,
      ])
    }
  })

  test('refuses with an example that works when it is pasted back', async () => {
    for (const line of REFUSED[name]) {
      const { type, example } = (await answerTo(`/calc ${name} ${line}`)) as { type: string; example: string }
      expect([line, type]).toEqual([line, 'refusal'])
      expect([line, (await answerTo(example)).type]).toEqual([line, name])
    }
  })

  test('answers each example with its declared type, within a screen', async () => {
    const examples = calc.examples.filter((line) => line.startsWith(`/calc ${name} `))
    expect(examples.length).toBeGreaterThanOrEqual(2)
    for (const line of examples) {
      const reply = await replyTo(line)
      expect(calc.answer.parse(reply.answer).type).toBe(name)
      expect(reply.blocks[0]?.kind).toBe('text')
      // Addresses of sources are not shown.
      expect([line, plainReply(reply).replace(/\(https?:[^\s]+\)/g, '').length < 1100]).toEqual([line, true])
    }
  })
})

test('times of incidents give the four meanings of MTTR apart', async () => {
  const { metrics } = (await answerTo(
    '/calc incidents id,started,detected,acknowledged,mitigated,resolved\n1,2026-11-01 14:00,2026-11-01 14:02,2026-11-01 14:05,2026-11-01 14:30,2026-11-01 14:49\n2,2026-11-08T23:50Z,2026-11-08T23:58Z,2026-11-09T00:03Z,,2026-11-09T01:20Z',
  )) as { metrics: { metric: string; meanSeconds: number }[] }

  expect(Object.fromEntries(metrics.map(({ metric, meanSeconds }) => [metric, meanSeconds / 60]))).toEqual({
    MTTD: (2 + 8) / 2,
    MTTA: (3 + 5) / 2,
    'MTTR, recovery': (30 + 90) / 2,
    'MTTR, respond': (28 + 82) / 2,
    'MTTR, repair': (25 + 77) / 2,
    'MTTR, resolve': (49 + 90) / 2,
  })
})

test.each([
  '14:02-14:49, 16:00-16:10 and 23:50-00:20',
  '2026-11-02 14:02 to 14:49\n2026-11-05 16:00–16:10\n2026-11-06 23:50 - 2026-11-07 00:20',
])('a list of ranges is a list of incidents: %s', async (list) => {
  expect(await answerTo(`/calc incidents ${list}`)).toMatchObject({ metrics: [{ meanSeconds: 29 * 60 }, {}] })
})

test('times of day go past midnight', async () => {
  expect(await answerTo('/calc incidents detected 23:50 resolved 00:20')).toMatchObject({
    metrics: [{ metric: 'MTTR, respond', meanSeconds: 1800 }, { metric: 'MTTR, resolve' }],
  })
})

test('states are guarded by SQL that names the state it expects, whatever is in the name', async () => {
  const { blocks } = await replyTo("/calc states table=shop.orders open > O'Brien; O'Brien > done")
  const sql = blocks.find((block): block is BlockOf<'code'> => block.kind === 'code')?.text

  expect(sql).toBe(
    "UPDATE shop.orders SET state = 'O''Brien' WHERE id = $1 AND state = 'open';\n" +
      "UPDATE shop.orders SET state = 'done' WHERE id = $1 AND state = 'O''Brien';",
  )
})

test('many moves are guarded by a table of them', async () => {
  const { blocks } = await replyTo('/calc states a > b > c > d > e > f > g')
  const sql = blocks.find((block): block is BlockOf<'code'> => block.kind === 'code')?.text ?? ''

  expect(sql).toContain('CREATE TABLE orders_transitions')
  expect(sql).toContain('FROM orders_transitions WHERE from_state = $2 AND to_state = $3')
})

test('pasted nonsense of full length is answered or refused, not chewed on', {
  tags: 'timed',
  skip: false,
}, async () => {
  const pieces = ['a > ', '5m ', '3 ', '- ', '(', 'a, ', 'detected 14:02 ', 'x', '99.9% ', '9', 'uuid ', 'a>b\n']
  await replyTo('/calc quorum 3')
  for (const name of NAMES) {
    for (const piece of pieces) {
      // The limit is ten times what it takes.
      await withinEffort(
        1000,
        async () => {
          const { type } = await answerTo(`/calc ${name} ${piece.repeat(Math.floor(3900 / piece.length))}`)
          expect([name, piece, type]).not.toContain('bug')
        },
        `${name} ${piece}`,
      )
    }
  }
})
