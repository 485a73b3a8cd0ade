// The typed lines of each earlier release get the JSON that they got there, on a store that the release wrote.

import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { copyOf, linesOf, memberIn, openBotOn, STORED } from '../support/stored.ts'

interface Turn {
  readonly say?: string
  readonly workspace?: string
  readonly place?: string
  readonly thread?: string
  readonly now: string
  readonly answer: { readonly type: string }
}

const RELEASES = globSync('*.db', { cwd: `${STORED}/releases` }).map((name) => name.replace('.db', ''))

/** By an answer's type, the fields that may differ: wording, rankings, and what follows the library or the quiz's questions. */
const MAY_DIFFER: Readonly<Record<string, readonly string[]>> = {
  documents: ['documents', 'incidents'],
  postmortem: ['markdown', 'missing'],
  'quiz-question': ['question', 'topic', 'concept', 'difficulty', 'options'],
  refusal: ['message', 'example'],
  review: ['missing'],
  'similar-incidents': ['incidents', 'documents'],
  'slo-export': ['text'],
  'slo-policy': ['text'],
  'slo-report': ['markdown'],
  terms: ['ids'],
  topics: ['ids'],
}

/** Since 2.0, a store's unconfirmed outage has a number and counts in a review's balance, so later incidents have other figures. */
const WITH_UNCONFIRMED = /^1\.(?:[5-9]|1[0-4])\./
const ABOUT_INCIDENTS =
  /^\/slo (?:log|deploy|incidents|report|edit|review|postmortem|audit|graph|write|remove|note|forget)\b/

/** A summary's lines and a list's SLOs have another order, and a month before the record began is no longer met. */
const CHANGED = ['/slo review summary', '/slo', '/slo report last month']

const isCompared = (release: string, say: string): boolean =>
  !CHANGED.includes(say) && !(WITH_UNCONFIRMED.test(release) && ABOUT_INCIDENTS.test(say))

test.each(RELEASES)('the typed lines of %s get the same answers', async (release) => {
  const { bot } = await openBotOn(copyOf(`releases/${release}.db`))
  const turns = linesOf<Turn>(`releases/${release}.jsonl`).filter(({ say }) => say)
  expect(turns.length).toBeGreaterThan(10)

  for (const { say = '', workspace = 'W1', place = 'C1', now, thread = now, answer } of turns) {
    const asker = { ...memberIn(workspace, place, thread, now), name: 'Ada', zone: async () => 'Europe/Berlin' }
    const { reply } = await bot.answer({ say }, asker)
    const fields = Object.entries(answer).filter(([field]) => !MAY_DIFFER[answer.type]?.includes(field))

    if (isCompared(release, say)) expect.soft(reply.answer, say).toMatchObject(Object.fromEntries(fields))
  }
})
