// Real systems in the library: their cards and tables, questions that name one, and the messages that only mention one.

import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { library } from '../../support/library.ts'
import { asker, openBot } from '../../support/world.ts'

const bot = await openBot()
let threads = 0

/** The last reply of a new thread in a new workspace. */
async function lastReply(...messages: string[]) {
  const id = `systems-${++threads}`
  const who = asker({ workspace: id, conversation: { id } })
  const replies = []
  for (const say of messages) replies.push((await bot.answer({ say }, who)).reply)
  const reply = replies.at(-1) ?? expect.unreachable()
  return { answer: reply.answer, text: plainReply(reply) }
}

const page = async (term: string) => (await bot.answer({ command: `/concept ${term}` }, asker())).reply

test("each system's card has its three points and its version", async () => {
  expect(library.systems).toHaveLength(20)
  for (const { id, title, behaviour } of library.systems) {
    const reply = await page(id)
    const { blocks } = reply
    const labels = blocks.flatMap((block) => (block.kind === 'facts' ? block.facts.map(({ label }) => label) : []))

    expect(blocks[0], id).toEqual({ kind: 'heading', text: title })
    expect(labels, id).toEqual([
      'In a network partition',
      'What an acknowledged write survives',
      'What a read may see',
    ])
    expect(plainReply(reply), id).toContain(`This is for ${behaviour.version}.`)
  }
})

test.each([
  ['postgres vs cassandra', ['PostgreSQL', 'Cassandra']],
  ['etcd vs zk vs consul', ['etcd', 'ZooKeeper', 'Consul']],
])('/concept %s is a table with a column for each', async (term, titles) => {
  const table = (await page(term)).blocks.find((block) => block.kind === 'table')

  expect(table?.head).toEqual(['', ...titles])
  expect(table?.rows.map((row) => row.filter((cell) => cell.length > 0).length)).toEqual(
    Array(6).fill(titles.length + 1),
  )
})

test.each([
  [['what is Kafka?'], /^Kafka: A distributed log/],
  [['is Postgres CP or AP?'], /^PostgreSQL, in a network partition: Neither.*This is for PostgreSQL/s],
  [['does kafka fsync before acking'], /^Kafka, on acknowledged writes: .*doesn't fsync by default/],
  [['are consul dns answers stale'], /^Consul, on reads: /],
  [['is aurora mysql CP?'], /^Amazon Aurora, in a network partition: [^\n]*\n\nThis is for Aurora[^\n]*$/],
  [['is casandra AP?'], /Is Cassandra AP or CP/],
  [['does a write with kubectl survive a crash?'], /^Kubernetes, on acknowledged writes: /],
  [
    ['redis or postgres, which is more durable?'],
    /^Redis, on acknowledged writes: .*\nPostgreSQL, on acknowledged writes: /,
  ],
  [['can a failover lose commits in rds postgres?'], /^I have nothing on rds, which may differ/],
  [['what does synchronous_commit = off risk in Postgres?'], /synchronous_commit=off can lose/],
  [['is ordering in kafka per topic or only per partition'], /^Kafka, on reads: /],
  [['can postgres lose committed rows with synchronous_commit=off?'], /^(?!.*On reads).*corrupts nothing/s],
  [['with mysql semi sync, can a failover still lose commits'], /^MySQL, on "Can semisynchronous/],
  [['in sqlite WAL mode does an open read transaction see rows another connection commits'], /^SQLite, on reads: /],
  [['postgres replica is lagging and users see stale data'], /^My best guess is Stale read/],
  [['is s3 still eventually consistent on overwrites or did they fix that'], /strongly consistent/],
  [['is mysql replication async by default'], /^MySQL, .*asynchronous/],
  [['can postgres lose commits?', 'even with synchronous_commit on?'], /^PostgreSQL, on acknowledged writes: /],
  [['eli5 consul'], /^Consul: HashiCorp's tool/],
  [['what is zookeeper for, I only know that kafka had it'], /^ZooKeeper: A coordination service/],
  [['mysql vs cassandra for a new service, which is nicer'], /^MySQL: .*\nCassandra: .*only compare how/s],
  [['what is etcd', 'how is it different from consul'], /^etcd: .*\nConsul: /],
  [['is Postgres CP or AP?', 'what about Mongo?'], /^MongoDB, in a network partition: /],
  [['can ES still get split brain'], /^Elasticsearch, .*split brain/s],
  [
    ['can I get back writes that mongo rolled back?'],
    /Can I get back writes that MongoDB rolled back|rollback files?/,
  ],
  [['can kafka get split brain?'], /I have nothing on/],
  [['is kafka more durable than pulsar?'], /^I have nothing on pulsar/],
  [['what is NAT?'], /^NAT /],
  [['what are slos'], /^SLO /],
  [['can redis lose writes?', 'and etcd?', 'same question for dynamo'], /^DynamoDB, on acknowledged writes: /],
  [['what is kafka', 'what about rabbitmq'], /^RabbitMQ: An open-source message broker/],
  [['what is cassandra', 'what happens in a network partition?'], /^Cassandra, in a network partition: /],
  [['what is redis', 'can it lose data?'], /Redis/],
  [['what is redis', 'what is a network partition?'], /^Network partition: /],
  [['what are isolation levels?', 'what about mysql?'], /MySQL.*repeatable read/i],
  [['is s3 encrypted at rest by default?', 'what about sqlite?'], /I have nothing on SQLite for that/],
  [['/concept define Aurora: our billing service', 'yes', 'what is aurora?'], /^Aurora: our billing service/],
])('%j', { tags: 'guessing' }, async (messages, expected) => {
  expect((await lastReply(...messages)).text).toMatch(expected)
})

test('a written question on one system never answers the same question on another', async () => {
  const written = library.concepts.flatMap(({ questions }) => questions.map(({ question }) => question))
  const onRedis = written.filter(
    (question) =>
      library
        .systemsIn(question)
        .map(({ id }) => id)
        .join() === 'redis',
  )

  expect(onRedis.length).toBeGreaterThan(10)
  for (const question of onRedis) {
    const asked = question.replace('Redis', 'SQLite')
    expect(plainReply(await page(asked)), asked).not.toContain('Redis')
  }
})

test.each([
  ['is zookeeper safe for distributed locks', /Redlock/],
  ['is sql server CP or AP', /Is \w+ (?:CP or AP|AP or CP)/],
])("%s doesn't get the answer on another product", async (asked, other) => {
  expect((await lastReply(asked)).text).not.toMatch(other)
})

test("a question that's repeated for another system is answered from that one's own entry", {
  tags: 'guessing',
}, async () => {
  for (const { id, title } of library.systems.filter(({ id }) => id !== 'postgresql')) {
    expect((await lastReply('is Postgres CP or AP?', `what about ${title}?`)).answer, id).toMatchObject({ id })
  }
})

test.each([
  [['can nats lose messages?']],
  [['what is NATS?']],
  [['is nats durable?']],
  [['can opensearch get split brain?']],
  [['can foobardb return stale reads']],
  [['how does couchbase handle a network partition']],
  [['can redis lose writes?', 'what about nats?']],
  [['can kafka lose messages?', 'can nats lose them?']],
  [['what is cassandra', 'what happens to hazelcast in a network partition?']],
])("%j is about a product that the library doesn't know, and is told so", async (messages) => {
  const { text } = await lastReply(...messages)

  expect(text).toMatch(/^Sorry, I don't know that one|^I have nothing on/)
  expect(text).not.toMatch(/address translation|Kafka|Redis|Cassandra/)
})

test.each(['has Jepsen tested sqlite?', 'what did Jepsen find in SQS?', 'did tidb pass jepsen?'])(
  "%s is for the library, and gets no other system's analysis",
  { tags: 'guessing' },
  async (asked) => {
    expect((await lastReply(asked)).text).toMatch(/I have nothing on (?:sqlite|SQS|tidb) for that/)
  },
)

test.each([
  [['is postgres down?']],
  [['how is redis?']],
  [['is the postgres replica stale?']],
  [['did we lose data in mongo?']],
  [['did the redis failover lose writes?']],
  [['did our jepsen run on mongo pass?']],
  [['how do I flush redis?']],
  [['Cassandra, can you read the logs?']],
  [['down 20 minutes, slo 99.9', 'what about postgres?']],
  [['checkout was down 14:00 to 14:20 yesterday', 'redis']],
  [['checkout was down 14:00 to 14:20 yesterday', 'redis can lose writes in a failover']],
  [['checkout was down 14:00 to 14:20 yesterday', 'the redis primary crashed and lost writes']],
])("%j doesn't get a system's entry", async (messages) => {
  const { answer } = await lastReply(...messages)

  expect(library.systems.map(({ id }) => id)).not.toContain('id' in answer && answer.id)
})

test("a cluster's numbers still go to the calculator", { tags: 'guessing' }, async () => {
  const { answer } = await lastReply(
    'cassandra with RF 3 on 9 nodes, how many can be down for quorum reads and writes?',
  )

  expect(answer.type).toBe('quorum')
})

test("a system in an incident's cause is no term", () => {
  expect(library.namesIn('postgres and redis')).toEqual([])
})
