// Questions and pasted errors that the team's documents answer, without a language model.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { FILES, openArchive, pathsIn } from './archive.ts'

const CHECKOUT = 'postmortems/2025-03-12-checkout.md'
const REVIEW = '/slo set checkout 99.9 || /slo tell when=14:02-14:49'

describe.each([
  ['outside a review', ''],
  ['in a review', `${REVIEW} || `],
])('%s', (_, before) => {
  test.each([
    ['seen "too many open cursors" before?', CHECKOUT],
    ['MaxVolumeCount ring a bell?', 'postmortems/volumes.md'],
    ['how do I restore a namespace?', 'runbooks/restore.md'],
    ['/nines search level=error msg="max volume count" node=7', 'postmortems/volumes.md'],
  ])('“%s” finds its document', { tags: 'guessing' }, async (said, path) => {
    const { chat } = await openArchive()

    expect(pathsIn(await chat.say(before + said))[0]).toBe(path)
  })

  test.each([
    'split brain',
    'what is a split brain?',
    'we were down 47 minutes, our SLO is 99.9%',
    'thanks',
    'cause: too many open cursors',
    '/concept failover',
  ])('“%s” is answered as without documents', async (said) => {
    const { chat } = await openArchive()

    expect((await chat.say(before + said)).text).toBe((await openChat().say(before + said)).text)
  })
})

test('only a literal match is claimed, and a word that no document has is named', { tags: 'guessing' }, async () => {
  const { chat } = await openArchive()

  expect((await chat.say('seen "too many open cursors" before?')).text).toMatch(
    /^Checkout fails at peak \(12 Mar 2025\) has “too many open cursors”/,
  )
  expect((await chat.say('/nines search kafka cursors')).text).toMatch(
    /^No document has “kafka”. This is the closest:\s+- Checkout/,
  )
})

test('a follow-up is about the document that was quoted', { tags: 'guessing' }, async () => {
  const { chat } = await openArchive()

  expect((await chat.say('seen "too many open cursors" before? || how did we fix it last time?')).text).toContain(
    'Restarting the report job',
  )
  expect((await chat.say('what was the cause?')).text).toContain('leaked handles')
})

test('a long log is searched by its lines that report trouble', async () => {
  const { chat } = await openArchive()
  const noise = Array.from(
    { length: 150 },
    (_, at) => `INFO ${at} scheduler: backup of namespace, primary node holds volumes`,
  )
  const words = noise.toSpliced(70, 0, 'ERROR ORA-01000: too many open cursors').join('\n')

  expect(pathsIn(await chat.send({ call: { command: 'nines', form: 'search', raw: { words } } }))[0]).toBe(CHECKOUT)
})

test('a search finds documents and incidents', async () => {
  const { chat } = await openArchive()
  await chat.say(
    '/slo set api 99.9 || ^/slo log api 2026-11-02 10m note="ledger cursors leaked" || ^/slo log api 2026-11-10 5m note="cursors leaked after a long and unrelated deploy"',
  )
  const found = await chat.say('^/nines search ledger cursors leaked')

  expect(found.answer).toMatchObject({
    incidents: expect.arrayContaining([expect.objectContaining({ id: 1 })]),
    documents: [{ path: CHECKOUT }],
  })
  expect(found.text).toContain('#1 on api, 2 November 2026')
  expect((await chat.say('/nines search ORA-01000 cursors')).text).toMatch(/^From Checkout/)
})

const LOOKALIKES = {
  ...FILES,
  '2024-02-01-logs.md':
    '# Incident with lost logs\n\nThat morning the team declared the incident. We restarted Prometheus, and it was working. Good. To prevent it, check the Grafana dashboard.',
  'waf.md': '# Updating the firewall\n\nIt uses a rate limit.',
}

test.each([
  'good morning team',
  'is it working now?',
  'any updates?',
  'how do I log an incident?',
  'when should I use a rate limit?',
  `${REVIEW} || who declared the incident?`,
  `${REVIEW} || did we restart prometheus?`,
  `${REVIEW} || can someone check the grafana dashboard?`,
  `${REVIEW} || cause: ingress ran out of memory || what should we do to prevent this?`,
  `${REVIEW} || /nines search cursors || is the incident resolved?`,
])('a document that shares the words of “%s” leaves its answer standing', async (said) => {
  const { chat } = await openArchive(LOOKALIKES)
  const [firstLine] = (await openChat().say(said)).text.split('\n')

  expect((await chat.say(said)).text).toContain(firstLine)
})

test.each([
  'Nov 12 03:11:02 db-7 app[991]: java.sql.SQLException: too many failed login attempts',
  '/slo set checkout 99.9 || ^seen "too many failed login attempts" before?',
  `${REVIEW} || seeing write EPIPE again, what was that`,
])('an error that a document has is found in “%s”', { tags: 'guessing' }, async (said) => {
  const { chat } = await openArchive({
    'a.md': 'It said: too many failed login attempts. Then: No SSH tunnels currently open. Then: write EPIPE.',
  })

  expect(pathsIn(await chat.say(said))).toEqual(['a.md'])
})

test.each([`${REVIEW} || cause: nodes had too few volumes`])(
  "after “%s”, a follow-up isn't about the document that was quoted before",
  { tags: 'guessing' },
  async (between) => {
    const { chat } = await openArchive()
    const reply = await chat.say(`/nines search cursors || ${between} || how did we fix it last time?`)

    expect(reply.answer.type).toBe('similar-incidents')
    expect(pathsIn(reply)).not.toContain(CHECKOUT)
  },
)

test('the parts of a postmortem may have labels in place of headings', { tags: 'guessing' }, async () => {
  const { chat } = await openArchive({
    '2024-02-01.md': `- Resolved 15:51\n\n- **Time to resolve**: 1h\n\n- **Impact**: Llamas escaped.\n\nSee below:\n\n# More\n\n${'We looked. '.repeat(200)}\n\n- **Resolution**: We shut the gate.`,
  })

  expect((await chat.say('/nines search llamas')).text).toContain('Impact: Llamas escaped.')
  expect((await chat.say('how did we fix it?')).text).toMatch(
    /^From [^\n]+\n\nMore\n• Resolution: We shut the gate.$/,
  )
})

test("a runbook leads for a short question that its title doesn't have", { tags: 'guessing' }, async () => {
  const { chat } = await openArchive({ 'disasters.md': '# Disasters\n\nTo restore a namespace, run velero.' })

  expect((await chat.say('how do I restore a namespace?')).text).toContain('run velero')
})

test("a title that the question repeats isn't said twice", async () => {
  const { chat } = await openArchive({ 'a.md': '# Drain the orders queue\n\nStop its workers first.' })

  expect((await chat.say('/nines search drain the orders queue')).text).toMatch(/^From Drain the orders queue:/)
})
