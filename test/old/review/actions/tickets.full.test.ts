// Links that open a tracker's form for an action.

import fc from 'fast-check'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { expect, test } from 'vitest'
import { render as renderDiscord } from '../../../../adapters/discord/render.ts'
import { decode } from '../../../../adapters/slack/markup.ts'
import { sloCall } from '../../../../src/core/call.ts'
import { unnamedReply } from '../../../../src/core/replies/plain-text.ts'
import { ticketLink } from '../../../../src/values/tracker.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { asker, openBot } from '../../../support/world.ts'

const REVIEWED = '/slo set checkout 99.9 || /slo log checkout 14:02-14:49'
const ACTION = '/slo note action: add a disk alert & page on it owner=Mia due=2026-11-27'
const GITHUB = 'https://github.com/acme/shop/issues/new'
const JIRA = 'https://acme.atlassian.net/secure/CreateIssueDetails!init.jspa?pid=10000&issuetype=3'

const linksIn = (text: string): URL[] =>
  [...text.matchAll(/Create ticket \((\S+)\)/g)].map(([, url]) => new URL(url ?? ''))

test.each([
  ['https://github.com/acme/shop', GITHUB, 'title', 'body'],
  ['https://github.com/acme/shop/issues?q=is%3Aopen', GITHUB, 'title', 'body'],
  ['http://gitea.internal/acme/shop/issues', 'http://gitea.internal/acme/shop/issues/new', 'title', 'body'],
  [
    'https://gitlab.com/acme/ops/shop',
    'https://gitlab.com/acme/ops/shop/-/issues/new',
    'issue[title]',
    'issue[description]',
  ],
  [
    'https://git.acme.dev/ops/shop/-/boards',
    'https://git.acme.dev/ops/shop/-/issues/new',
    'issue[title]',
    'issue[description]',
  ],
  ['https://linear.app/acme/team/OPS/active', 'https://linear.app/team/OPS/new', 'title', 'description'],
  ['https://github.com/acme/shop.git', GITHUB, 'title', 'body'],
  [`${GITHUB}?title=Bug&labels=ops&body=Steps`, `${GITHUB}?labels=ops&`, 'title', 'body'],
  ['<https://github.com/acme/shop|our shop>', GITHUB, 'title', 'body'],
  [decode('<https://github.com/acme/shop|our shop>', true), GITHUB, 'title', 'body'],
  [decode('<https://github.com/acme/shop|github.com/acme/shop>', true), GITHUB, 'title', 'body'],
  ['[our shop](https://github.com/acme/shop)', GITHUB, 'title', 'body'],
  ...['.git', '/issues', '/issues/new', '/boards/3'].map((end): [string, string, string, string] => [
    `https://gitlab.com/acme/shop${end}`,
    'https://gitlab.com/acme/shop/-/issues/new',
    'issue[title]',
    'issue[description]',
  ]),
  [`${JIRA}&summary=Bug`, JIRA, 'summary', 'description'],
  [JIRA, JIRA, 'summary', 'description'],
  ['https://todo.example/add?list=7&name={title}&notes={text}', 'https://todo.example/add?list=7', 'name', 'notes'],
])('after /slo tracker %s, an action has a link to its form', async (given, form, title, text) => {
  const chat = openChat({ link: async () => 'https://chat.example/p1' })
  const [link] = linksIn((await chat.say(`${REVIEWED} || /slo tracker ${given} || ${ACTION} || /slo actions`)).text)

  expect(link?.href.startsWith(form)).toBe(true)
  expect(link?.searchParams.get(title)).toBe('add a disk alert & page on it')
  expect(link?.searchParams.get(text)).toMatch(
    /Action: add a disk alert & page on it\nOwner: Mia\nDue: 2026-11-27\nIncident: 1\n.*Review: https:\/\/chat.example\/p1$/s,
  )
})

test("an action that came with no message links to its review's first one", async () => {
  const chat = openChat()
  const from = (id: string) => ({ link: async () => `https://chat.example/${id}` })
  await chat.say(`/slo set checkout 99.9 || /slo tracker ${GITHUB}`)
  await chat.say('/slo log checkout 09:00-09:10 || cause: an expired certificate', from('other'))
  await chat.say('^/slo log checkout 14:02-14:49 || cause: the disk filled up', from('p1'))
  const [link] = linksIn((await chat.say(`${ACTION} || /slo actions`)).text)

  expect(link?.searchParams.get('body')).toMatch(/Review: https:\/\/chat.example\/p1$/)
})

test.each([
  'javascript:alert(1)//{title}',
  'file:///etc/passwd',
  'jira',
  'https://mia:secret@github.com/acme/shop',
  'https://{title}.example/new',
  'https://acme.atlassian.net/browse/OPS',
  'https://acme.atlassian.net/secure/CreateIssueDetails!init.jspa?pid=OPS&issuetype=Task',
  'https://linear.app/acme/team',
  'https://github.com/orgs/acme/projects/4',
  'https://github.com/users/mia/projects/1/views/2',
  'https://gitlab.com/groups/acme/-/boards',
  'https://gitea.internal/acme/-/projects/2',
  'https://acme.atlassian.net/projects/OPS/issues',
  'https://jira.acme.dev/projects/OPS/issues',
  '<javascript:alert(1)//{title}|shop>',
  `https://github.com/acme/${'x'.repeat(300)}`,
])('the address %s is refused, and changes nothing', async (given) => {
  const chat = openChat()

  expect((await chat.say(`/slo tracker ${GITHUB} || /slo tracker ${given}`)).answer.type).toBe('refusal')
  expect((await chat.say('/slo tracker')).answer).toEqual({ type: 'tracker', address: GITHUB })
})

test('a request for tickets asks for the tracker, and then links the actions that have none', async () => {
  const chat = openChat()
  const request = 'Create Jira tickets for the action items'
  const before = await chat.say(
    `${REVIEWED} || ${ACTION} || action: add fencing || link action 1 to OPS-412 || ${request}`,
  )
  const saved = await chat.send({ command: `/slo tracker ${JIRA}` })
  const after = await chat.say(request)

  expect(before).toMatchObject({ text: expect.stringContaining('/slo tracker'), labels: ['CSV'] })
  expect(saved.to).toBe('place')
  expect(linksIn(after.text).map(({ searchParams }) => searchParams.get('summary'))).toEqual(['add fencing'])
  for (const said of ['/slo actions tickets', 'make tickets for these', 'please file a ticket for action 2'])
    expect((await chat.say(said)).text, said).toBe(after.text)
  expect((await chat.press((await chat.say('/slo review actions')).tokenOf('Create tickets'))).text).toBe(after.text)
  expect((await chat.say('/slo tracker', { place: 'C2' })).answer.address).toBeNull()
  await chat.press(saved.tokenOf('Undo'))
  expect(linksIn((await chat.say('/slo actions')).text)).toEqual([])
})

test("an action's words stay text in the link and in the form", () => {
  const piece = fc.constantFrom(
    '\n',
    '/close',
    '```',
    '@all',
    '{noformat}',
    '{text}',
    '&body=',
    '#',
    ')',
    '>',
    '|',
    '$&',
    '😀',
    '\ud83d',
    ' ',
    'é'.repeat(90),
  )
  fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      const ticket = { action: `do ${pieces.join('')}`, details: [`Owner: ${pieces[0]}`], link: undefined }
      const linkTo = (tracker: string) => ticketLink(tracker, ticket) ?? ''
      const [github, jira] = [new URL(linkTo(GITHUB)).searchParams, new URL(linkTo(JIRA)).searchParams]

      expect(linkTo(GITHUB)).toMatch(/^[\w%.:/?&=-]{1,1500}$/)
      expect(linkTo('https://todo.example/{title}?q={text}')).toMatch(/^https:\/\/todo.example\/[\w%.-]+\?q=[\w%.-]+$/)
      expect([...github.keys()]).toEqual(['title', 'body'])
      expect(github.get('title')).not.toMatch(/@\w/)
      expect(github.get('body')).not.toMatch(/^\s*\//m)
      expect(fromMarkdown(github.get('body') ?? '').children.map(({ type }) => type)).toEqual(['code'])
      expect(jira.get('description')?.split('{noformat}')).toEqual(['', expect.any(String), ''])
    }),
  )
})

test("a page of links reaches Discord whole, and a language model gets none, since they have people's names", async () => {
  const bot = await openBot()
  const actions = Array.from({ length: 30 }, (_, at) => `action: check the alert on pool ${at + 100} and its runbook`)
  await openChat({ workspace: 'W1' }, bot).say([REVIEWED, `/slo tracker ${GITHUB}`, ...actions].join(' || '))
  const { reply } = await bot.answer({ call: sloCall('actions', { as: 'tickets' }) }, asker({ now: FRIDAY.now }))

  expect(JSON.stringify(renderDiscord(reply)).match(/\[Create ticket\]\([^)]+%60%60%60\)/g)).toHaveLength(8)
  expect(unnamedReply(reply)).not.toContain('github.com')
})
