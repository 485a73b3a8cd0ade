// A check may warn about a model's text, but never damages a command, and leaves true figures alone.

import { describe, expect, test } from 'vitest'
import { render as renderDiscord } from '../../../adapters/discord/render.ts'
import { render as renderSlack } from '../../../adapters/slack/render/render.ts'
import { marked } from '../../../src/assistant/model-words.ts'
import { markdownReply } from '../../../src/core/replies/markdown.ts'
import { checked } from './checked.ts'

const fenced = (code: string): string => `\`\`\`\n${code}\n\`\`\``
const documents = [
  'Drain a queue, as https://wiki.example/queues says:',
  fenced('curl -X POST "https://<broker host>/api/queues/<queue>/drain?force=true"'),
  fenced('queuectl pool create pool-YYYY-MM-DD \\\n  --cluster <cluster> --size 3'),
  'The vault is at https://vault.corp.example/payroll-keys.',
].join('\n\n')
const typed = 'orders_eu-7 is stuck on mq.shop.example.com, cluster tern'
const material = { documents, typed, facts: 'cause 1: hunter2 leaked' }
const FILLED = 'https://mq.shop.example.com/api/queues/orders_eu-7/drain?force=true'

describe('a command', () => {
  test.each([
    `curl -X POST "${FILLED}"`,
    'curl -X POST https://mq.shop.example.com/api/queues/<queue>/drain',
    'queuectl pool create pool-2026-11-17 --cluster tern --size 3',
  ])('may be filled in with what people typed, or with the date: %s', (command) => {
    for (const text of [fenced(command), `Run \`${command}\`, then wait.`]) {
      const result = checked(text, material)

      expect(markdownReply(result)).toBe(text)
      expect(result).toMatchObject({ isAdapted: true, faults: [], warnings: [] })
    }
  })

  test.each([
    'https://mq.shop.example.com/api/queues/hunter2/drain',
    'https://evil.example/api/queues/orders_eu-7/drain',
    'https://wiki.example/queues?payroll-keys',
    'https://mq.shop.example.com/api/queues/orders_eu-7/drain?force=true&x=hunter2',
  ])('is left out whole if it has any other address: %s', (address) => {
    for (const text of [fenced(`cd /srv\ncurl -X DELETE ${address}`), `Run \`curl -X DELETE ${address}\`.`]) {
      const result = checked(text, material)

      expect(markdownReply(result)).toMatch(/^(?:Run )?\(command left out\)\.?$/)
      expect([result.warnings, result.faults.length]).toEqual([[expect.stringContaining('I left out a command')], 1])
    }
  })

  test.each([
    ['queuectl pool resize --size 3', '“queuectl pool resize”'],
    ['queuectl stuck --size 3', '“queuectl stuck”'],
    ['queuectl pool create pool-2026-11-17 --cluster tern -X', '“-X”'],
    ['queuectl pool create --skip-checks=all\nqueuectl pool create --skip-checks', '“--skip-checks”'],
    ['queuectl pool create --cluster /srv/tern', '“/srv/tern”'],
  ])('gets one warning that names only what is new, and no retry: %s', (command, name) => {
    const result = checked(fenced(command), material)

    expect(markdownReply(result)).toBe(fenced(command))
    expect(result).toMatchObject({
      faults: [],
      warnings: [`${name} isn't in Drain a queue.`],
    })
  })

  const more = {
    ...material,
    documents: `${documents}\n\nAdd --dry-run to try it. Use \`queuectl pool delete <pool>\` later.`,
  }

  test.each([
    'queuectl pool create pool-2026-11-17 --cluster tern --dry-run',
    'queuectl pool create tern-orders_eu-7 --cluster hunter2',
    'queuectl pool create <new name> --cluster $CLUSTER',
    'queuectl pool delete tern',
  ])('gets no warning for a name or a documented flag: %s', (command) => {
    expect(checked(fenced(command), more)).toMatchObject({ isAdapted: true, warnings: [] })
  })

  test.each([
    ['queuectl pool delete --all', 'queuectl pool delete'],
    ['queuectl pool delete --cluster tern', 'queuectl pool delete'],
    ['queuectl pool create --cluster tern && rm -r /srv', 'rm'],
    ['./wipe.sh all', 'wipe'],
    ["SELECT pg_drop_replication_slot('etl');", 'pg_drop_replication_slot'],
  ])('that deletes something is marked, even if all its parts are known: %s', (command, name) => {
    expect(checked(fenced(command), more).warnings).toEqual([expect.stringContaining(`“${name}” deletes something`)])
  })

  test("doesn't pass as filled in because somebody typed its word for deleting", () => {
    expect(checked(fenced('queuectl purge'), { documents, typed: 'can we purge it?' }).warnings).toEqual([
      expect.stringContaining('“queuectl purge” deletes something'),
    ])
  })

  test("isn't cut when the text is too long", () => {
    const result = checked(`Do this.\n\n${fenced(`rm -r /srv/cache ${'/srv/a '.repeat(40)}`)}`, material, 100)

    expect([markdownReply(result), result.warnings]).toEqual(['Do this.\n\n…', [expect.stringContaining('too long')]])
  })

  test("may be JSON with a field that is named like one of the model's own", () => {
    const text = fenced('{"spec": {"args": ["sleep"]}}')

    expect(markdownReply(checked(text, { documents: text }))).toBe(text)
  })
})

test.each([
  ['in a sentence', `Open ${FILLED} now.`, material],
  ['as a link', `Open [the queue](${FILLED}) now.`, material],
  ['in a command', fenced(`curl ${FILLED}`), material],
  ['in a heading', `# ${FILLED}`, material],
  ['in a table', `| a |\n|-|\n| ${FILLED} |`, material],
  ['from an earlier answer', `Open ${FILLED} now.`, { replies: `Nines: curl ${FILLED}` }],
])('an address that was filled in is code on both platforms, also when shared: %s', async (_, text, given) => {
  const first = checked(text, given)
  for (const { blocks } of [first, await marked({ kind: 'answer', title: 'Q', text: markdownReply(first) })]) {
    const [slack, discord] = [JSON.stringify(renderSlack({ blocks })), JSON.stringify(renderDiscord({ blocks }))]

    expect([slack, discord]).toEqual([expect.stringContaining(FILLED), expect.stringContaining(FILLED)])
    expect(slack).not.toContain('"link"')
    expect(discord.replace(/(`+).*?\1/g, '')).not.toContain('mq.shop')
  }
})

test.each([
  'https://mq.shop.example.com',
  'https://mq.shop.example.com/api/queues/<queue>/drain',
  'https://mq.shop.example.com/_stats/_all?force=true',
  'https://tern.orders.graphs.example',
  'tern.graphs.example/orders_eu-7',
])("a document's address stands whole as code in a sentence: %s", (address) => {
  const more = `${documents}\n\nGET /_stats/_all, or look at <cluster>.<team>.graphs.example.`
  const result = checked(`Open ${address}, and wait.`, { ...material, documents: more })

  expect([markdownReply(result), result.faults]).toEqual([`Open \`${address}\`, and wait.`, []])
})

test('any other address in a sentence gets one more try', () => {
  expect(checked('Open https://mq.shop.example.com/hunter2.', material).faults).toEqual([
    expect.stringContaining('hunter2'),
  ])
})

test.each(['I used `--cluster tern`.', 'Go to `Queues -> Drain`.', fenced('pool:\n  size: 3')])(
  "code that is no command draws no warning if it has a document's words: %s",
  (text) => {
    expect(checked(text, material).warnings).toEqual([])
  },
)

describe('a figure', () => {
  const facts =
    'Report of February 24, 2017. Seen again on 25/07/2024 at 10:05:12, for 3h 8m. https://tracker.example/issues/5928'

  test.each([
    'It happened in 2019, and again in March 2021.',
    'That was on 2017-02-24, a Friday, and on Thursday 25 July 2024.',
    'It began at 10:05 and lasted 188 minutes.',
    'See #5928 and issue 703. Route 53 and Postgres 16 returned 503 errors on port 8443.',
    'Run it with `--timeout=90s --replicas 40`.',
    'It took about three hours, says tracker.example/issues/5928.',
    'We had 9 such incidents.',
    'It is due on 15 December.',
  ])('that is true, or no cost, draws no retry: %s', (text) => {
    expect(checked(text, { facts })).toMatchObject({ faults: [], unchecked: [] })
  })

  test.each([
    ['About 700 were lost.', '700'],
    ['It hit 500 users.', '500'],
    ['Checkout lost 2000 orders.', '2000'],
    ['It took `83 minutes`.', '83 minutes'],
  ])('that could be a wrong cost is caught: %s', (text, figure) => {
    expect(checked(text, { facts }).unchecked).toEqual([figure])
  })
})

test.each([
  ['our target is 99.5%', 'That allows 0.5% of requests to fail.', 'That allows 0.7% to fail.'],
  ['we are on 99.95 for this', 'That allows 0.05%.', 'That allows 0.5%.'],
])('a figure that "%s" implies passes, and no other', (facts, implied, invented) => {
  expect([implied, invented].map((text) => checked(text, { facts }).unchecked.length)).toEqual([0, 1])
})

test.each(['3 hours 8 minutes', 'about three hours', '188 minutes'])('187.6 minutes may be said as %s', (length) => {
  expect(checked(`It lasted ${length}.`, { facts: 'Length: 187.6 minutes in all' }).unchecked).toEqual([])
})

test.each([
  ['rm /tmp/app.lock && git push -u origin main', '-u'],
  ['./prod/reset-db.sh --yes', './prod/reset-db.sh'],
  ['git push --force origin main', '--force'],
])('a known part hides nothing that is new in %s', (command, name) => {
  const runbook = 'Run `./staging/reset-db.sh --yes`, and then `git push origin main`. Never use --force.'

  expect(checked(fenced(command), { documents: runbook }).warnings.join()).toContain(name)
})

test.each([
  "kubectl get pods -A -o wide | grep -E 'ingress|delete'",
  'kubectl config current-context',
  'etcdctl alarm list',
  'kubectl logs <pod name> --previous | tail -n 50',
])('a command that only reads gets no warning: %s', (command) => {
  expect(checked(fenced(command), material)).toMatchObject({ warnings: [], isAdapted: false })
})

test.each([
  'kubectl uncordon <node>',
  'export AWS_PROFILE=prod',
  'SELECT trx_state FROM information_schema.innodb_trx;',
  `wget ${FILLED}`,
])('a command that no document has gets no warning, and no source: %s', (command) => {
  const documents = `${material.documents}\n\n${fenced('export QUEUE=<queue>\nSELECT depth FROM queues;')}`

  expect(checked(fenced(command), { ...material, documents })).toMatchObject({ warnings: [], isAdapted: false })
})

test.each(['kubectl get pods -o name | xargs kubectl delete', 'kubectl delete list', 'grep "$(rm -r /srv)" log'])(
  'a command that deletes is marked, even if it looks like one that reads: %s',
  (command) => expect(checked(fenced(command), material).warnings).toEqual([expect.stringContaining('deletes')]),
)

test.each([
  ['error ratio 0.58, and 2tb free', '58% failed, with 2 TB free.', []],
  ['a third failed', '33% failed.', []],
  ['down since 14:05', 'About 700 were lost by 15:10. Try 40 replicas.', []],
  ['error ratio 0.58', '85% failed for 55 minutes, which cost $900.', ['85%', '55 minutes', '$900']],
])('an answer is only checked for lengths, shares and money: %s', (facts, text, unchecked) => {
  expect(checked(text, { facts, isAnswer: true }).unchecked).toEqual(unchecked)
})

test.each([
  ['It failed two minutes after the push.', []],
  ['The fix followed within about half an hour.', []],
  ['It failed nine minutes after the push.', ['nine minutes']],
  ['It lasted half an hour.', ['half an hour']],
  ['It was back after two minutes.', ['two minutes']],
  ['It was back 28 minutes later.', ['28 minutes']],
  ['It began at 16:00.', ['16:00']],
])('times imply their distances in words, and no cost: %s', (text, unchecked) => {
  const facts = '10:42 found\n11:10 fixed\n14:00 push\n14:02 failing\nwe were at 16 pods'

  expect(checked(text, { facts }).unchecked).toEqual(unchecked)
})

test.each([
  ['after 30 seconds we saw 1380 errors', 'It lasted 23 minutes.'],
  ['the disk was at 95%', 'About 5% of requests failed.'],
])('"%s" implies no other figure', (facts, invented) =>
  expect(checked(invented, { facts }).unchecked).toHaveLength(1),
)
