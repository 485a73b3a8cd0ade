// What people type finds what they mean: names, slips, comparisons, symptoms, and an honest "no entry".

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { BLIND, FIELD, ids, QUERIES, type Query, score } from '../../../scripts/queries.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { readContentFiles } from '../../../src/features/concepts/content/files.ts'
import { loadContent } from '../../../src/features/concepts/content/load.ts'
import { makeSnapshot } from '../../../src/features/concepts/library.ts'
import { learn, openLearned } from '../../../src/features/concepts/search/learned-weights.ts'
import { distance } from '../../../src/lib/format/distance.ts'
import { tokens } from '../../../src/lib/search/words.ts'
import { effort } from '../../support/effort.ts'
import { CONTENT, library } from '../../support/library.ts'
import { asker, openBot } from '../../support/world.ts'

const first = (text: string): string[] => ids(library.look(text)).first

describe('a name', () => {
  test.each([
    ['cap', 'cap'],
    ['CAP', 'cap'],
    ['the CAP theorem?', 'cap'],
    ['What is a "split-brain"?', 'split-brain'],
    ['explain quorums', 'quorum'],
    ['define error budgets', 'error-budget'],
    ['what does MTTR stand for', 'mttr'],
    ['pacelc', 'pacelc'],
    ['security', 'security'],
  ])('%s is found at once', (text, id) => {
    expect(library.look(text)).toMatchObject({
      type: 'entry',
      entry: { id },
      matched: expect.stringMatching(/^(?:title|alias)$/),
    })
  })

  test.each([
    ['qourum', 'quorum'],
    ['cicruit braker', 'circuit-breaker'],
    ['spilt brain', 'split-brain'],
    ['eventual consistancy', 'eventual-consistency'],
    ['idempotancy', 'idempotency'],
    ['linearisability', 'linearizability'],
    ['TLLS', 'tls'],
  ])('%s with a slip is found', (text, id) => {
    expect(first(text)).toEqual([id])
  })

  test.each([
    ["what's MTTD", 'mttd'],
    ['What does MTTD refer to?', 'mttd'],
    ['mean time to detect?', 'mttd'],
    ['what do you mean by mean time to acknowledge', 'mttd'],
    ["wait what's a burn rate again, I always forget", 'burn-rate'],
    ['People keep saying burn rate. What is that?', 'burn-rate'],
    ['what does it mean, burn rate?', 'burn-rate'],
    ['And a definition of SLI.', 'sli'],
    ['And SLA?', 'sla'],
    ["sorry, new here, what's an error budget", 'error-budget'],
    ['I work in billing. What’s an SLO?', 'slo'],
    ['can someone remind me what RPO is', 'rpo'],
  ])('is found among the asking words of %s', (text, id) => {
    expect(library.isName(text)).toBe(true)
    expect(library.look(text)).toMatchObject({ type: 'entry', entry: { id } })
  })

  test.each([
    "what's our burn rate",
    'and the burn rate?',
    'and availability?',
    'ok so what is availability then?',
    "wait, what's the burn rate again",
    'what burn rate is that?',
    "what's that in nines?",
    'what does that mean for the SLA?',
    'sorry, I mean SLA',
    'I know what a quorum is',
    'people keep saying burn rate',
    "what's an error budget, and how much is left?",
    "what's an SLO, compared to an SLA",
  ])('is not all that %s is about', (text) => {
    expect(library.isName(text)).toBe(false)
  })

  test('of a topic and a concept means the concept, and the topic when it is asked for', () => {
    expect(library.look('pacelc')).toMatchObject({ entry: { type: 'concept' } })
    expect(library.look('topic pacelc')).toMatchObject({ entry: { type: 'topic' } })
  })
})

describe('an entry', () => {
  /** Entries, each with a slip in its name and with what people ask of it in words of their own. */
  const TERMS: readonly { term: string; typo: string; asked: readonly string[] }[] = readFileSync(
    join(import.meta.dirname, 'terms.jsonl'),
    'utf8',
  )
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))

  test.each(TERMS)('$term is found by its name, a slip in it, and what people ask', ({ term, typo, asked }) => {
    const title = library.concepts.find(({ id }) => id === term)?.title ?? ''

    expect(library.look(title)).toMatchObject({ type: 'entry', entry: { id: term }, matched: 'title' })
    expect(first(typo)).toEqual([term])
    for (const text of asked)
      expect([text, ids(library.look(text)).three]).toEqual([text, expect.arrayContaining([term])])
  })

  test('comes first for what people ask of it, nine times out of ten', () => {
    const all = TERMS.flatMap(({ term, asked }) => asked.map((text) => ({ term, text })))
    const missed = all.filter(({ term, text }) => !first(text).includes(term))

    expect(missed.length, JSON.stringify(missed)).toBeLessThanOrEqual(all.length / 10)
  })
})

describe('a comparison', () => {
  test.each([
    'cap vs pacelc',
    'CAP versus PACELC?',
    'difference between cap and pacelc',
    "what's the difference between CAP and PACELC?",
    'whats the diff between cap and pacelc',
    'compare cap with pacelc',
    'cap or pacelc?',
  ])('%s finds both', (text) => {
    expect(first(text)).toEqual(['cap', 'pacelc'])
  })

  test.each([
    ['optimistic vs pessimistic locking', ['optimistic-locking', 'pessimistic-locking']],
    ['strong vs eventual consistency', ['strong-consistency', 'eventual-consistency']],
    ['rto and rpo', ['rto', 'rpo']],
    ['rpo/rto', ['rpo', 'rto']],
    ['is that a split brain or a partition?', ['split-brain', 'network-partition']],
    ['cap vs pacelc vs quorum', ['cap', 'pacelc', 'quorum']],
    ['quorum vs quorum', ['quorum']],
  ])('%s finds what it names', (text, expected) => {
    expect(first(text)).toEqual(expected)
  })

  test.each([
    ['I have an outbox, do I still need a saga', ['saga', 'outbox']],
    ['is a replica the same as a backup', ['replication', 'backups']],
    ['what does PACELC add that CAP lacks', ['cap', 'pacelc']],
  ])('%s is answered by what was written on the two', (text, expected) => {
    expect(library.look(text)).toMatchObject({ type: 'pair', pair: expected.map((id) => ({ id })) })
  })

  test('with one side unknown names the gap', () => {
    expect(library.look('cap vs kafka streams')).toMatchObject({
      type: 'half',
      known: { id: 'cap' },
      unknown: 'kafka streams',
    })
  })

  test('with a slip on either side still finds both', () => {
    expect(first('qourum vs split brian')).toEqual(['quorum', 'split-brain'])
  })
})

describe('a story', () => {
  test.each([
    ['two nodes both think they are the leader after a network blip', 'split-brain'],
    ['everybody retried at once and the service never came back although the trigger was gone', 'metastable-failure'],
    ['the customer was charged twice because the client sent the payment again', 'idempotency'],
  ])('%s is found by what it tells', (text, id) => {
    expect(ids(library.look(text)).three).toContain(id)
  })

  test('about something else has no entry', () => {
    for (const text of [
      'what is the capital of France',
      'best pizza dough recipe',
      'asdf qwer zxcv',
      'terraform',
      'lol',
      '12345 67 8',
      'what is the',
    ])
      expect([text, library.look(text).type]).toEqual([text, 'unknown'])
  })
})

describe('the search', () => {
  type Counted = 'asked' | 'first' | 'three' | 'refused' | 'choices'
  const scored = new Map<readonly Query[], ReturnType<typeof score>>()
  /** The share of questions, by their styles or of all that are ours, with what is counted. */
  function share(queries: readonly Query[], key: Counted, styles?: readonly string[]): number {
    const rows = scored.get(queries) ?? score(library, queries)
    scored.set(queries, rows)
    const counted = styles ?? [...rows.keys()].filter((style) => style !== STRANGERS)
    const sum = (of: Counted): number => counted.reduce((all, style) => all + (rows.get(style)?.[of] ?? 0), 0)
    return sum(key) / sum('asked')
  }
  const STRANGERS = 'out of scope'
  const STORIES = ['symptom', 'postmortem']

  test('finds what was meant as often as it did', () => {
    expect(share(QUERIES, 'first')).toBeGreaterThanOrEqual(0.92)
    expect(share(QUERIES, 'three')).toBeGreaterThanOrEqual(0.98)
    expect(share(QUERIES, 'first', ['typo', 'acronym'])).toBeGreaterThanOrEqual(0.98)
    expect(share(QUERIES, 'first', STORIES)).toBeGreaterThanOrEqual(0.85)
    expect(share(QUERIES, 'three', STORIES)).toBeGreaterThanOrEqual(0.95)
  })

  test.each([
    ['those who had not seen the content', BLIND, 0.89, 0.96],
    ['people who asked in public', FIELD, 0.87, 0.95],
  ])('finds what was meant by %s', (_, queries, first, three) => {
    expect(share(queries, 'first')).toBeGreaterThanOrEqual(first)
    expect(share(queries, 'three')).toBeGreaterThanOrEqual(three)
    expect(share(queries, 'first', STORIES)).toBeGreaterThanOrEqual(0.75)
    expect(share(queries, 'three', STORIES)).toBeGreaterThanOrEqual(0.9)
  })

  test.each([
    ['kept', QUERIES],
    ['written blind', BLIND],
    ['asked in public', FIELD],
  ])('of the questions %s tells most strangers from ours, and asks back and refuses seldom', (_, queries) => {
    expect(share(queries, 'first', [STRANGERS])).toBeGreaterThanOrEqual(15 / 18)
    expect(share(queries, 'choices')).toBeLessThan(0.05)
    expect(share(queries, 'refused')).toBeLessThanOrEqual(0.03)
  })

  test('answers the broader of two entries that fit about as well, and names the narrower one next', () => {
    for (const [text, broader, narrower] of [
      ['the import ran twice after a restart and every total is doubled', 'idempotency', 'exactly-once'],
      ['the third party app can read my mail although I only signed in', 'oauth', 'oidc'],
    ] as const)
      expect(library.look(text)).toMatchObject({ entry: { id: broader }, others: [{ id: narrower }, {}, {}, {}, {}] })
    for (const [text, narrower] of [
      ['what is a deadlock in postgres and who is the victim', 'deadlock'],
      ['how do I add randomness to the retry delay', 'jitter'],
    ] as const)
      expect(library.look(text)).toMatchObject({ entry: { id: narrower } })
  })

  test('finds nothing for a comparison of two things that it does not know', () => {
    for (const text of ['gouache or acrylic, which is better', 'indicative vs conditional mood difference'])
      expect(library.look(text).type).toBe('unknown')
  })

  test('takes no known word for a slip of a name', () => {
    expect(library.look('hashing').type).toBe('unknown')
    expect(library.look('hashing vs replication')).toMatchObject({ type: 'half', known: { id: 'replication' } })
    expect(library.look('leader')).toMatchObject({
      type: 'unknown',
      suggestions: [{ id: 'leader-election' }, {}, {}, {}, {}],
    })
  })

  test('finds a name that is made of everyday words, and asks between no entry and itself', () => {
    expect(first('can I get exactly once')).toEqual(['exactly-once'])
    expect(library.look('pacelc summary')).toMatchObject({ type: 'entry', entry: { id: 'pacelc' } })
  })

  test('names what is near to a stranger of our field, and nothing for one of another', () => {
    const near = (text: string) => {
      const found = library.look(text)
      return found.type === 'unknown' ? found.suggestions.map(({ id }) => id) : [found.type]
    }

    expect(near('hashing')).toContain('consistent-hashing')
    expect(near('best pizza dough recipe')).toEqual([])
    expect(near('knee surgery recovery time')).toEqual([])
  })

  test('knows what it does not explain by its name, also where the name looks like a slip', () => {
    for (const text of [
      'ESB',
      'what is ESB?',
      'explain viewstamped replication',
      'hotstuff',
      'ESB vs hexagonal architecture',
    ])
      expect([text, library.look(text).type]).toEqual([text, 'unknown'])
    expect(library.look('ESB vs outbox')).toMatchObject({ type: 'half', known: { id: 'outbox' }, unknown: 'ESB' })
  })

  test('keeps every field elsewhere, even if an entry of ours has one of its names', () => {
    const content = loadContent(readContentFiles([CONTENT]).filter(({ folder }) => folder.endsWith('elsewhere')))
    const elsewhere = content.elsewhere.slice(0, 1).map((field) => ({ ...field, aliases: ['quorum'] }))
    const concepts = library.concepts.filter(({ id }) => id === 'quorum')

    expect(makeSnapshot({ ...content, concepts, elsewhere }).saved.keys).toContain(`elsewhere:${elsewhere[0]?.id}`)
  })

  test('learns the same from the same content', () => {
    const lessons = [
      { key: 0, line: 'two nodes both think they are the primary', weight: 1 },
      { key: 0, line: 'split in two after the link broke', weight: 1 },
      { key: 1, line: 'the customer was charged twice', weight: 1 },
      { key: 1, line: 'sent again after a timeout', weight: 0.5 },
    ]
    const judge = openLearned(learn(lessons, 2), 2)

    expect(learn(lessons, 2)).toEqual(learn(lessons, 2))
    for (const { key, line } of lessons) {
      const [one = 0, other = 0] = judge.of(tokens(line))
      expect([line, one > other ? 0 : 1]).toEqual([line, key])
    }
    expect([...judge.of(tokens('words that nobody said'))]).toEqual([0, 0])
  })
})

describe('the distance of two words', () => {
  test('counts a swap of neighbours as one', () => {
    expect(distance('qourum', 'quorum', 3)).toBe(1)
    expect(distance('abc', 'abc', 3)).toBe(0)
    expect(distance('', 'abc', 3)).toBe(3)
    expect(distance('kitten', 'sitting', 3)).toBe(3)
    expect(distance('kitten', 'sitting', 2)).toBe(3)
  })

  test('is symmetric, and zero for the same word alone', async () => {
    await fc.assert(
      fc.property(fc.string({ maxLength: 12 }), fc.string({ maxLength: 12 }), (a, b) => {
        expect(distance(a, b, 12)).toBe(distance(b, a, 12))
        expect(distance(a, b, 12) === 0).toBe(a === b)
      }),
    )
  })
})

describe('the terms of a message', () => {
  const PROSE = readFileSync(join(import.meta.dirname, 'prose.txt'), 'utf8')
    .split('\n')
    .filter(Boolean)

  test('are none in ordinary engineering prose, but for one sentence in fifty', () => {
    const alarms = PROSE.filter((line) => library.mentioned(line).length > 0)

    expect(PROSE.length).toBeGreaterThanOrEqual(50)
    expect(alarms.length, alarms.join('\n')).toBeLessThanOrEqual(PROSE.length / 50)
  })

  test('are found in a message of nothing but everyday names and unknown words with no more work than in each name alone', {
    tags: 'timed',
  }, async () => {
    const names = library.concepts.flatMap(({ everyday }) => everyday)
    const unknown = Array.from(
      { length: 90 },
      (_, at) => `q${'wxzkv'[at % 5]}${at.toString(36)}jq${'vbnmk'[at % 5]}x`,
    )
    const all = await effort(() => library.mentioned(`${names.join(' ')} ${unknown.join(' ')}`))
    const alone = await effort(() => names.map((name) => library.mentioned(name)))

    // About half as much; a search in the whole message for each name would be twenty times that.
    expect(all).toBeLessThan(4 * alone)
  })

  test('are seldom found where its words mean something else', () => {
    const lines = readFileSync(join(import.meta.dirname, 'prose-everyday.txt'), 'utf8')
      .split('\n')
      .filter(Boolean)
    const alarms = lines.filter((line) => library.mentioned(line).length > 0)

    expect(lines.length).toBe(150)
    expect(alarms.length, alarms.join('\n')).toBeLessThanOrEqual(lines.length / 10)
  })

  test.each([
    ['after the failover we had a split brain and lost quorum', ['failover', 'split-brain', 'quorum-loss']],
    ['We restored the backup from last night and lost six hours of orders', ['backups']],
    [
      'p99 tripled while the error budget was spent, so the circuit breaker stayed open',
      ['p99', 'error-budget', 'circuit-breaker'],
    ],
    ['the lease expired and the old leader still wrote: no fencing', ['lease', 'fencing']],
    ['retries made it worse', ['retry']],
    ['the orders id hit an integer overflow', ['integer-overflow']],
    ['a regex with catastrophic backtracking in the WAF', ['catastrophic-backtracking', 'waf']],
    ['we need MVCC, i.e. snapshot isolation, against write skew', ['mvcc', 'snapshot-isolation', 'write-skew']],
  ])('in "%s" are found in order', (message, expected) => {
    expect(library.mentioned(message)).toEqual(expected)
  })
})

describe('completion', () => {
  test('offers topics first, then what begins with, holds or resembles what was typed', async () => {
    const bot = await openBot()
    const offered = (typed: string): string[] =>
      bot.suggest({ command: 'concept', form: 'show' }, 'term', typed, asker()).map(({ value }) => value)

    expect(offered('')).toHaveLength(library.topics.length)
    expect(offered('quo')[0]).toBe('quorum')
    expect(offered('breaker')).toContain('circuit-breaker')
    expect(offered('qourum')).toContain('quorum')
    for (const typed of ['', 'a', 'con', 'zzzzzz', '@everyone']) expect(offered(typed).length).toBeLessThanOrEqual(25)
  })

  test('offers zones', async () => {
    const bot = await openBot()

    expect(bot.suggest({ command: 'nines', form: 'zone' }, 'zone', 'berl', asker())[0]).toEqual({
      label: 'Europe/Berlin',
      value: 'Europe/Berlin',
    })
  })
})

test('a neighbouring term alone finds the passage that "what is" finds', { tags: 'guessing' }, async () => {
  const bot = await openBot()
  const reply = async (say: string) =>
    plainReply((await bot.answer({ say }, asker({ conversation: { id: say } }))).reply)
  let explained = 0
  for (const term of library.concepts
    .flatMap(({ neighbours, isShort }) => (isShort ? [] : neighbours))
    .slice(0, 40)) {
    const asked = await reply(`what is ${term}?`)
    if (!asked.includes(', on "')) continue
    expect(await reply(`/concept ${term}`)).toBe(asked)
    explained++
  }
  expect(explained).toBeGreaterThan(10)
})

describe('in a thread', async () => {
  const bot = await openBot()

  test.each([
    ['what is a data race?', /^Race condition, on "Is a data race the same as/],
    ['2PL', /^Two-phase locking/],
    ['checkpoints', /^Checkpoint/],
    ['retry amplification', /^Retry storm/],
    ['/concept slow burn', /but it comes up here.\nBurn rate/],
    ['/concept clock drfit', /^Clock skew, on .* and clock drift/],
    ['/concept PKCE', /^OAuth 2.0, on "What is PKCE/],
    ['/concept liveness probe', /^Health check, on .* liveness and readiness/],
    ['/concept SCXML', /^I have no entry for SCXML. Here's a related term/],
    ['/concept pgpool', /^Sorry, I don.t know that one/],
    ['race conditon', /^Race condition/],
    ['/quiz practice incidents', /^Quiz: Incidents and releases/],
    ['/concept at-most-once', /^At-most-once/],
    ['/concept deadlock more', /prevents most deadlocks, but all code/],
    ['rollback or roll forward?', /^A rollback puts/],
    ['rate limiting or load shedding?', /^Rate limiting rejects/],
    ['canary or blue-green?', /^A canary gives/],
    ['2PC or saga?', /^Two-phase commit changes/],
    ['SLA credit or error budget?', /^The error budget is/],
  ])('%s', { tags: 'guessing' }, async (say, expected) => {
    const { reply } = await bot.answer({ say }, asker({ conversation: { id: say } }))
    expect(plainReply(reply)).toMatch(expected)
  })
})
