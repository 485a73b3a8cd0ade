// Links that open a tracker's form for an action.

import * as fc from 'fast-check'
import { fromMarkdown } from 'mdast-util-from-markdown'
import { expect, test } from 'vitest'
import { decode } from '../../../../adapters/slack/markup.ts'
import { ticketLink } from '../../../../src/features/incidents/actions/tracker.ts'
import { openChat } from '../../../support/channel.ts'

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

test("an action's words stay text in the link and in the form", async () => {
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
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      const ticket = { action: `do ${pieces.join('')}`, details: [`Owner: ${pieces[0]}`], link: undefined }
      const linkTo = (tracker: string) => ticketLink(tracker, ticket) ?? ''
      const [github, jira] = [new URL(linkTo(GITHUB)).searchParams, new URL(linkTo(JIRA)).searchParams]

      expect(linkTo(GITHUB)).toMatch(/^[\w%.:/?&=-]{1,1500}$/)
      expect(linkTo('https://todo.example/{title}?q={text}')).toMatch(
        /^https:\/\/todo.example\/[\w%.-]+\?q=[\w%.-]+$/,
      )
      expect([...github.keys()]).toEqual(['title', 'body'])
      expect(github.get('title')).not.toMatch(/@\w/)
      expect(github.get('body')).not.toMatch(/^\s*\//m)
      expect(fromMarkdown(github.get('body') ?? '').children.map(({ type }) => type)).toEqual(['code'])
      expect(jira.get('description')?.split('{noformat}')).toEqual(['', expect.any(String), ''])
    }),
  )
})
