// An entry that was merged into another one is still reached by its id, wherever that id was kept.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { THREAD_VERSION } from '../../../../src/core/run/lookups.ts'
import { readContentFiles } from '../../../../src/features/concepts/content/files.ts'
import { loadContent } from '../../../../src/features/concepts/content/load.ts'
import { loadQuestions } from '../../../../src/features/quiz/load-questions.ts'
import { CONTENT, library } from '../../../support/library.ts'
import { asker, openBot, remembering } from '../../../support/world.ts'

const parts = remembering()
const bot = await openBot(parts)

const quizOn = (concept: string): string => `topic: availability
questions:
  - id: ours
    concept: ${concept}
    difficulty: 1
    ask: Which of these four colours does our dashboard use for an outage?
    right: {text: Red, why: Red is the colour that the dashboard uses for an outage.}
    wrong:
      - {text: Green, why: Green is the colour of a service that is healthy.}
      - {text: Blue, why: Blue is the colour of planned maintenance work.}
      - {text: Grey, why: Grey is the colour of a service without any data.}
    source: {who: Example, year: 2026, title: A page, url: "https://example.org/"}
`

describe.each([
  ['deployment-stamps', 'Cell-based architecture'],
  ['prober', 'Black-box monitoring'],
  ['detection-time', 'MTTD and MTTA'],
  ['data-skew', 'Hot partition'],
])('%s leads to %s', (id, title) => {
  test('typed', async () => {
    const { reply } = await bot.answer({ command: `/concept ${id}` }, asker())
    expect(plainReply(reply)).toMatch(new RegExp(`^${title}\n`))
  })

  test('on an old button', async () => {
    const { reply } = await bot.answer({ press: `1:concept.show?term=${id}&part=more`, on: 'private' }, asker())
    expect(plainReply(reply)).toMatch(new RegExp(`^${title}`))
  })

  test('in a stored thread', { tags: 'guessing' }, async () => {
    const who = asker({ conversation: { id } })
    const { threads } = await parts.store()
    const key = { workspace: who.workspace, place: who.place, thread: id }
    await threads.keep(
      key,
      JSON.stringify({ version: THREAD_VERSION, answered: 'concept', term: { ids: [id], shown: [] } }),
      who.now.epochMilliseconds,
    )

    expect(plainReply((await bot.answer({ say: 'why does it matter?' }, who)).reply)).toContain(title)
  })

  test("in a team's quiz question", () => {
    const file = { folder: 'quiz' as const, id: 'ours', path: 'quiz/ours.yaml', source: quizOn(id), isTeams: true }
    const { questions, faults } = loadQuestions([file], library)

    expect(faults).toEqual([])
    expect(library.entry(questions[0]?.concept ?? '')?.title).toBe(title)
  })
})

// Parsing all entries takes seconds.
test("a team's link to a former id holds, also if the team replaces the merged entry", () => {
  const own = (id: string, definition: string) => ({
    folder: 'concepts' as const,
    id,
    path: `${id}.md`,
    source: `---\ntitle: ${id}\n---\n\n## Definition\n\n${definition}\n`,
    isTeams: true,
  })
  const { concepts, faults } = loadContent([
    ...readContentFiles([CONTENT]),
    own('pinger', 'Our [prober](prober), which also finds [skew](data-skew).'),
    own('black-box-monitoring', 'What the pinger does.'),
  ])

  expect(faults).toEqual([])
  expect(concepts.find(({ standsFor }) => standsFor?.includes('prober'))?.isTeams).toBe(true)
})
