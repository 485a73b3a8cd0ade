// A question about a term gets the sentences that answer it, follow-ups go on from there, and gaps are admitted.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { findAnswer } from '../../../src/features/concepts/answers/answer.ts'
import { passageByKey } from '../../../src/features/concepts/answers/pairs.ts'
import { passageKey, passagesOf } from '../../../src/features/concepts/answers/passages.ts'
import { parseQuestion } from '../../../src/features/concepts/answers/question.ts'
import { unmarkedText } from '../../../src/features/concepts/content/entry.ts'
import { loadContent } from '../../../src/features/concepts/content/load.ts'
import { makeSnapshot, openLibrary } from '../../../src/features/concepts/library.ts'
import { openChat } from '../../support/channel.ts'
import { library } from '../../support/library.ts'
import { asker, openBot } from '../../support/world.ts'

const ours = await openBot()
let threads = 0

/** The replies in a new thread. */
async function talk(turns: readonly string[], bot = ours): Promise<string[]> {
  const who = asker({ conversation: { id: `T${threads++}` } })
  const replies: string[] = []
  for (const say of turns) replies.push(plainReply((await bot.answer({ say }, who)).reply))
  return replies
}
const last = async (turns: string, bot = ours) => (await talk(turns.split(' > '), bot)).at(-1)

test.each([
  ['source', 'where can I read more?', 'is the log the source of truth?'],
  ['simpler', "I don't get it", 'is Raft simpler than Paxos?'],
  ['example', 'an example would help', 'does it help?'],
  ['more', 'tell me more', 'do more replicas help?'],
  ['difference', "how's that different from RPO?", 'why do I get different values?'],
  ['would-help', 'would a breaker have helped?', 'how could we have prevented it?'],
  ['is-this', 'is that a split brain?', 'why is that a problem?'],
  ['when-not', 'when should I not use it?', 'when should I use it?'],
  ['downside', "what's the catch?", 'does it catch bugs?'],
  ['trap', 'any gotchas?', 'is the value wrong?'],
  ['prevent', 'how do we prevent that?', 'does a quorum prevent stale reads?'],
  ['fix', "ok so what's the fix", 'is a fixed window enough?'],
  ['do-now', 'what do we do now?', 'what does it do?'],
  ['check', 'what should we check?', 'what is a health check?'],
  ['signs', 'what does it look like?', 'where should we look?'],
  ['formula', 'how is it calculated?', 'how does it work?'],
  ['how-much', 'how big should it be?', 'how should it work?'],
  ['cause', 'why does that happen?', 'why does that matter?'],
  ['when', 'at what point should we shard?', 'what happens when it opens?'],
  ['purpose', "what's the point?", 'what is a recovery point?'],
  ['who', 'who writes it?', 'who uses it?'],
  ['what-if', 'what happens when it opens?', 'what has happened?'],
  ['why', 'why is that?', 'why do we need that?'],
  ['how', 'how does it work?', 'how about Redis?'],
  ['definition', 'what does it stand for?', 'what about Redis?'],
])('the aspect %s is asked for by "%s", and not by "%s"', (name, catches, leaves) => {
  expect(parseQuestion(catches).aspect).toBe(name)
  expect(parseQuestion(leaves).aspect).not.toBe(name)
})

describe('a question', () => {
  test.each([
    ['what does SLO stand for?', /^SLO \(service level objective\): [^\n]+$/],
    ['is Kafka CP or AP?', /acks=all/],
    ['will more bandwidth lower our latency?', /^Bandwidth: More bandwidth/],
    ['which incidents deserve a postmortem?', /Write a postmortem if/],
    ['is that a split brain?', /^Split brain: Suspect it if .+\nLook elsewhere if /],
    [
      'down 38 minutes, SLO 99.9 > would a breaker have helped?',
      /^Circuit breaker: It helps if .+\nIt's a poor fit if /,
    ],
    ['when is a saga a bad idea?', /^Saga: It's a poor fit if /],
    ['what are tombstones in cassandra?', /^(?:I have nothing on cassandra.*\n)?Tombstone/],
    ['how do MTTR, MTTD and MTBF differ?', /^MTTR.*\nMTTD.*\nMTBF/],
    ['what is an incident?', /Production incident/],
    ['which fallacies of distributed computing are there?', /Fallacies of distributed computing/],
    ['what is L4 / L7?', /^An L4 load balancer/],
    ['how does leader election work?', /^Leader election: Followers expect heartbeats/],
    ['what is the retry pattern?', /^Retry: /],
    ["what's a tombstone in a database?", /^Tombstone: /],
    ['raft vs paxos', /^Raft and Multi-Paxos both/],
    ['SEV1 vs SEV2', /SEV-1 is .* SEV-2 keeps/],
    ['throttling vs rate limiting', /^I have one entry for both/],
    ['when is a saga better than 2PC?', /Use two-phase commit if .* Use a saga if/],
    ['is zookeeper linearizable?', /^Linearizability.*ZooKeeper's writes/],
    ['how do I avoid deadlocks in postgres?', /Deadlock, to prevent trouble/],
    ['how do I reduce replica lag?', /^Replication lag, to prevent trouble/],
    ['when should I not use a circuit breaker?', /It's a poor fit if .*, or if /],
    ['what does a bulkhead protect against?', /^Bulkhead: When one dependency hangs/],
    ['can a system be highly available but not reliable?', /^Availability means .* Reliability means/],
    ['does high throughput mean low latency?', /^Latency is .* Throughput is/],
    ['how do I design for high availability?', /^Availability: .+\nWhere to start: .+$/],
    ['why does adding more dependencies lower my availability?', /their downtimes add up/],
    ['how many nines do we need?', /^Nines: Pick the fewest/],
    ['who should write the postmortem?', /One named person/],
    ['when should we write a postmortem?', /Write one whenever/],
    ['how should I choose a timeout for a downstream call?', /Timeout/],
    ['we run in two datacenters, why did both go down at once?', /Correlated failure.*share a cause/s],
    ['would more replicas have helped? all the disks filled up at the same rate', /don't help if .*the same reason/],
  ])('%s is answered', { tags: 'guessing' }, async (turns, expected) => {
    expect(await last(turns)).toMatch(expected)
  })

  test.each([
    ['is ZebraDB linearizable?', /^I have nothing on ZebraDB|^Sorry|I have nothing on your exact question/],
    ['/concept does Pulsar support exactly-once?', /^I have nothing on Pulsar(?!.*Kafka)/s],
    ['what is a quorum queue?', /^Sorry, I don.t know that one/],
    ['/concept write stall', /^I have no entry for write stall/],
    ["what is a quorum? > what's for lunch?", /^Sorry/],
    ['what is a queue?', /^Message queue, on .* a queue and a topic/],
    ['/concept observer', /^I have no entry|^Sorry/],
    ['how do I get out of my apartment lease?', /^Sorry/],
    ['how do I get a bulkhead for my van?', /^Sorry/],
    ['does caching improve availability?', /^(?!Vertical scaling)/],
    ['is p99 the same as the minimum?', /^(?!P99, compared with)/],
    ['how many nines do we have?', /^How long was it down/],
    ['why does my circuit breaker trip when the kettle and the toaster are on?', /^Sorry/],
  ])('%s is not answered with something else', { tags: 'guessing' }, async (turns, expected) => {
    expect(await last(turns)).toMatch(expected)
  })

  test('that is written down gets its answer after its entry was shown', () => {
    const written = library.concepts.flatMap((entry) =>
      entry.questions.slice(0, 1).map((each) => ({ entry, ...each })),
    )
    const missed = written.filter(({ entry, question, answer }) => {
      const found = findAnswer(
        { question: parseQuestion(question), lastShown: { entries: [entry], shown: [] } },
        library,
      )
      return ![found.best?.passage, found.second].some(
        (passage) => passage && unmarkedText(passage.text) === unmarkedText(answer),
      )
    })

    expect(missed.length, missed.map(({ question }) => question).join('\n')).toBeLessThan(written.length / 10)
  })

  test('gets a "Yes" only if it is the written one', async () => {
    const source = `---\ntitle: Drainer\n---\n\n## Definition\n\nIt empties a region.\n\n## Questions\n\n- **Is the drainer safe at night?** Yes, it's safe at any hour.\n`
    const own = openLibrary(
      makeSnapshot(loadContent([{ folder: 'concepts', id: 'drainer', path: 'drainer.md', source, isTeams: true }])),
    )
    const bot = await openBot({ library: () => own })

    expect(await last('/concept is the drainer safe at night?', bot)).toBe("Drainer: Yes, it's safe at any hour.")
    expect(await last('/concept is the drainer not safe at night?', bot)).toBe("Drainer: It's safe at any hour.")
  })
})

describe('no card is better than a wrong one', () => {
  test.each([
    ['how do I pick a timeout for a downstream call', /^Timeout, on "How long should a timeout be/],
    ['etcd keeps electing a new leader every few minutes, what causes that?', /heartbeats arrive late/],
    [
      'postgres says could not serialize access due to concurrent update, what do I do',
      /retry the whole transaction/,
    ],
    ["we get a burst of 502s on every rolling deploy, what's going on?", /^My best guess is Connection draining/],
    [
      'one redis node is at 100% cpu and the others are idle',
      /^My best guess is Hot partition: .+\nWhat to do now: .+(?:\nThe runner-up is .+)?$/,
    ],
    [
      'when one slow dependency hangs all our threads get used up',
      /^My best guess is (?:Thread pool|Bulkhead|Cascading)/,
    ],
    ['/concept kafka consumers keep rebalancing', /^My best guess is Consumer group/],
    ['what is a bulkhead > how big should each pool be?', /^Bulkhead.*Multiply the peak calls/s],
    ['what is a cache stampede > is it same as thundering herd?', /one entry for both/],
    ['what is a memory leak > how do I find one?', /^Memory leak, what to check/],
    ['what is a strangler fig > what is the downside?', /small enough to rewrite/],
    ['what is a saga timeout?', /^I have no entry for saga timeout.*(?:Saga.*Timeout|comes up here)/s],
    ['when does our TLS cert for api.acme.com expire?', /^I can't see that/],
    ['does our orders db have a read replica?', /^I can't see that/],
    ['which font is best for a runbook?', /^Sorry[^\n]*$/],
    ['my kitchen circuit breaker keeps tripping, what should I do?', /^Sorry[^\n]*$/],
    ['/concept 2 hours down in a 744 hour month, what uptime is that', /^Sorry[^\n]*$/],
  ])('%s', { tags: 'guessing' }, async (turns, expected) => {
    expect(await last(turns)).toMatch(expected)
  })

  test.each([
    '2 hours down in a 744 hour month, what uptime is that',
    'breaker on payments just closed',
    'status page updated, customers notified',
  ])('"%s" gets no card', async (say) => {
    const { reply } = await ours.answer({ say }, asker({ conversation: { id: `T${threads++}` } }))

    expect(reply.answer.type).toBeOneOf(['refusal', 'unknown', 'quiet'])
  })
})

test('a term that gets no answer is offered as a button', { tags: 'guessing' }, async () => {
  const { text, labels } = await openChat().say('at what point is sharding worth the pain?')
  expect([text, ...labels].join()).toContain('Sharding')
})

test.each([
  ['/concept is a nightly copy enough for an accounting database?', /Backups|RPO/],
  [
    '/concept how do I use ZooKeeper recipes to guard a shared file between JVMs on different hosts',
    /Distributed lock/,
  ],
  [
    'all our agents call home at exactly :00 and the server falls over, how to spread it out',
    /Jitter|Thundering herd/,
  ],
])("a refusal offers the search's first hits: %s", { tags: 'guessing' }, async (say, expected) => {
  const { text, labels } = await openChat().say(say)
  expect([text, labels.join()]).toEqual([expect.stringMatching(/^Sorry/), expect.stringMatching(expected)])
})

test('so does the refusal after a model has picked no passage', async () => {
  const raw = { question: 'is a nightly copy enough for an accounting database?' }
  const { labels } = await openChat().send({ call: { command: 'concept', form: 'passages', raw } })
  expect(labels.join()).toMatch(/Backups|RPO/)
})

test('a question from another field gets no entries', async () => {
  expect((await openChat().say('is Lisbon nice in February?')).labels).toEqual(['What can I ask?'])
})

test('a diagnosis names its guess first, and a close runner-up last', async () => {
  const { text, labels } = await openChat().say(
    '/concept after the restart every client reconnected at once and knocked it over again',
  )
  expect(text).toMatch(/^My best guess is Thundering herd.*\nThe runner-up is Reconnect storm\.$/s)
  expect(text.split('\n').length).toBeLessThanOrEqual(3)
  expect(labels.slice(0, 2)).toEqual(['Thundering herd', 'Reconnect storm'])
})

test('a runner-up that is far behind is not named', async () => {
  const { text } = await openChat().say('/concept TLS handshakes all started failing at midnight')
  expect(text).toMatch(/^My best guess is Certificate expiry/)
  expect(text).not.toContain('runner-up')
})

test.each([
  ['ids went negative and inserts started failing', 'ID exhaustion'],
  ['the nightly job ran twice and people got billed double', 'Duplicate processing'],
])('a symptom that is only told gets entries, in a channel too: %s', { tags: 'guessing' }, async (symptom, title) => {
  expect((await openChat({ direct: true }).say(symptom)).labels).toContain(title)
  const { text, labels } = await openChat().say(symptom)
  expect(text).toMatch(new RegExp(`this helps:|^My best guess is ${title}`))
  expect(labels).toContain(title)
})

test.each([true, false])(
  'a passage that answers another question is only a button (direct: %s)',
  { tags: 'guessing' },
  async (direct) => {
    const { answer, labels } = await openChat({ direct }).say('how do I restore a namespace?')
    expect(answer.type).toBe('refusal')
    expect(labels).toContain('Backups')
  },
)

test('a comparison that the library lacks gets a reply in a channel', async () => {
  expect((await openChat().say('kinesis vs pulsar')).text).toMatch(/^Sorry, I don't/)
})

test.each([
  'deploy went out without problems',
  'dashboards look green again',
  'we added retries with backoff last week',
])('a remark gets no entries: %s', async (remark) => {
  const { labels } = await openChat().say(remark)
  expect(labels.filter((label) => label !== 'What can I ask?')).toEqual([])
})

test('a question after a statement needs no question mark', { tags: 'guessing' }, async () => {
  expect((await openChat().say('we have raid so do we still need backups')).answer).toMatchObject({ id: 'backups' })
})

test('a symptom that passes for a sum gets entries beside the question back', { tags: 'guessing' }, async () => {
  const sum = await openChat().say('query was 5ms yesterday and 20s today, no deploy')
  expect(sum.text).toContain("If you're after an explanation")
  expect(sum.labels[0]).toBe('Fill it in')
  expect((await openChat().say('we were down 47 minutes')).text).not.toContain('may help')
})

test('status codes are no cluster sizes', { tags: 'guessing' }, async () => {
  expect((await openChat().say('502 vs 503 vs 504')).text).toMatch(/Bad Gateway.*Unavailable.*Gateway Timeout/s)
  expect((await openChat().say('301 vs 302 vs 307')).answer.type).not.toBe('majority')
})

describe('in a direct message', () => {
  test.each([
    ['the reviewer scribbled "write skew" in the margin and went home. what is it', 'concept'],
    ['saga versus two-phase commit on a postcard', 'comparison'],
    ['we see a handful of 502s each time we release', 'concept'],
    ['one redis node is at 100% cpu and the other 5 are idle', 'concept'],
    ['how long should a lease be for a horse?', undefined],
    ['how many retries does the invoice worker have', undefined],
    ['ok, raising the connection pool to 60', undefined],
  ])('"%s" gets the card %s', { tags: 'guessing' }, async (say, type) => {
    const { reply } = await ours.answer({ say }, asker({ direct: true, conversation: { id: `T${threads++}` } }))

    expect(/concept|comparison/.exec(reply.answer.type)?.[0]).toBe(type)
  })

  test.each([
    ['guide me through two phase commit', /^Two-phase commit: A protocol/],
    ['explain write skew, my train leaves soon', /^Write skew: Two concurrent/],
    ['a single shard is maxed and the rest are quiet', /^My best guess is Hot partition/],
    ['I forever muddle RTO and RPO', /^RTO is /],
    ['when would you use a saga', /^Saga.*Use a saga if/],
    ['the ram of our workers creeps up for 4 days until they get killed', /^My best guess is Memory leak/],
    ['a buyer was billed twice after a timeout. What are we getting wrong?', /idempotency key/],
  ])('"%s" is answered, whatever else it says', { tags: 'guessing' }, async (say, expected) => {
    const { reply } = await ours.answer({ say }, asker({ direct: true, conversation: { id: `T${threads++}` } }))

    expect(plainReply(reply)).toMatch(expected)
  })
})

test.each([
  ['workers keep growing until they get killed', /^My best guess is Memory leak/],
  ['what is a memory leak?', /^Memory leak/],
])('a passage that a model picked is a guess only for a symptom: %s', async (question, expected) => {
  const call = { command: 'concept', form: 'passages', raw: { first: 'memory-leak/definition/0', question } }

  expect(plainReply((await ours.answer({ call }, asker())).reply)).toMatch(expected)
})

describe('a call with named values', () => {
  test.each([
    [{ term: 'split brain' }, /^Split brain: Two parts/],
    [{ term: 'split brain', aspect: 'prevent' }, /^Split brain, to prevent trouble/],
    [{ term: 'memory leak', aspect: 'do-now' }, /^Memory leak, what to do now/],
    [{ term: 'saga', aspect: 'example' }, /^Saga, for example/],
    [{ term: 'circuit braker', aspect: 'would-help' }, /^Circuit breaker: It helps if/],
    [{ term: 'bulkhead', query: 'how big should each pool be' }, /^Bulkhead.*Multiply the peak calls/s],
    [{ term: 'rto', other: 'rpo' }, /^RTO is /],
    [{ term: 'saga', other: '2pc', aspect: 'when' }, /Use a saga if/],
    [{ query: 'leader keeps changing', aspect: 'cause' }, /heartbeats arrive late/],
    [{ term: 'zorblax', aspect: 'example' }, /^(?:Sorry|I have no entry)/],
    [{ aspect: 'example' }, /^Which term/],
  ])('%j', { tags: 'guessing' }, async (raw, expected) => {
    const { reply } = await ours.answer({ call: { command: 'concept', form: 'answer', raw } }, asker())

    expect(plainReply(reply)).toMatch(expected)
  })
})

describe('a follow-up', () => {
  test.each([
    ["what's a split brain? > how do we prevent that?", /majority.*fencing/],
    ['/concept cap > source?', /Gilbert/],
    ["what is RTO? > how's that different from RPO?", /^RTO is .* RPO is /],
    ['what is a warm standby? > and a hot one?', /^Hot standby/],
    ['what is a canary release? > vs blue green?', /^A canary gives/],
    ['what are isolation levels? > which one does postgres use?', /read committed/i],
    ['what is a deadlock? > down 47m, slo 99.9 > how do we prevent that?', /^Deadlock/],
    ['what is a deadlock? > what is a saga? > example?', /^Saga, for example/],
    ["what is MTTR? > and MTBF? > what's the difference?", /^MTBF .* MTTR /],
    ['what is a bloom filter? > example?', /^Bloom filter: I don't have more on that/],
    ['what is a bloom filter? > example? > example?', /^Bloom filter: That's all I have/],
    ['what is a bulkhead? > how big should each one be?', /^Bulkhead.*Multiply the peak calls/],
    ['what is MTTR? > how do we bring it down?', /To lower MTTR/],
    ['explain cache-aside > what happens on a write?', /^Cache-aside.*deletes the cached key/],
    ["down 47m, slo 99.9 > what is a saga? > what's left?", /^Over budget/],
  ])('%s', { tags: 'guessing' }, async (turns, expected) => {
    expect(await last(turns)).toMatch(expected)
  })

  test('never repeats an earlier reply, and stays with its entry', { tags: 'guessing' }, async () => {
    const asked = [
      'why?',
      'example?',
      'simpler please',
      'source?',
      "what's the downside?",
      'tell me more',
      'tell me more',
    ]
    for (const { id, title } of library.concepts.filter(({ isShort }) => !isShort)) {
      const replies = await talk([`/concept ${id}`, ...asked])

      expect(replies.filter((reply) => !reply.startsWith(title) || reply.includes("don't have more"))).toEqual([])
      expect(new Set(replies).size, id).toBe(replies.length)
    }
  })
})

describe('a topic', () => {
  test.each(library.topics)('$title stays the subject of its thread', { tags: 'guessing' }, async ({ title }) => {
    const [, example, why] = await talk([`explain ${title}`, 'give me an example', 'why does it matter?'])

    expect(example).toMatch(new RegExp(`^${title}, for example: `))
    expect(why).toMatch(new RegExp(`^${title}[:,] `))
  })

  test.each([
    ['how do I make a service fault tolerant?', /^Fault tolerance.*spare instances/],
    ['how can we scale our database?', /^Scalability.*Shard last/],
    ['explain availability > how do we improve it?', /^Availability.*Fail less often/],
    ['teach me reliability > how do we improve it?', /^Reliability.*small steps/],
    ['durability vs availability', /^Durability means that the data isn't lost/],
    ['explain durability > sources?', /^Durability, main sources/],
    ['explain security > where should I start?', /^Security, where to start/],
    ['what are NFRs? > how do you test them?', /load test/],
    ['is security a functional or a non-functional requirement?', /Security counts as/],
  ])('answers %s', { tags: 'guessing' }, async (turns, expected) => {
    expect(await last(turns)).toMatch(expected)
  })

  test("has passages that are found again by their keys, also if it has a concept's id", () => {
    const passages = library.topics.flatMap((topic) => passagesOf(topic).filter(({ question }) => question))

    expect(passages.map((each) => passageByKey(passageKey(each), library))).toEqual(passages)
  })
})

test.each([
  ['two nodes both think they are the primary', 'Split brain'],
  ['one redis node is at 100% cpu and the others are idle', 'Hot partition'],
  ['users save their profile, refresh, and see the old data for a few seconds', 'Stale read'],
])(
  'after a diagnosis of "%s", asking how to prevent it gets the steps, once',
  { tags: 'guessing' },
  async (symptom, title) => {
    const [, steps, again] = await talk([`/concept ${symptom}`, 'how do we prevent that?', 'how do we prevent that?'])

    expect(steps).toMatch(new RegExp(`^${title}, to prevent trouble`))
    expect(again).not.toBe(steps)
  },
)

test('an entry that the reader never trained on is found by a symptom', async () => {
  const symptom = 'the requirements doc only has features and says nothing about load or uptime'

  expect(await last(`/concept ${symptom}`)).toMatch(/^My best guess is Non-functional requirements/)
})

test.each([
  ['MTBF is a million hours, so it lasts 114 years?', /^MTBF.*isn't a lifespan/],
  ['MTBF is 1000 hours and MTTR is 1 hour, what availability is that?', /99\.9/],
  ['are we owed an SLA credit?', /^How long was it down/],
])(
  "the library only answers for a calculator that can't use the question: %s",
  { tags: 'guessing' },
  async (question, expected) => {
    expect(await last(question)).toMatch(expected)
  },
)
