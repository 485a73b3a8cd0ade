// Each release's typed lines, and from 2.0 on its buttons, get the JSON that they got there but for the changelog, on a store that it wrote.

import { describe, expect, test } from 'vitest'
import { buttonsIn } from '../../src/core/reply.ts'
import { copyOf, isBeforeRecord, linesOf, memberIn, openBotOn, RELEASES } from '../support/stored.ts'

interface Turn {
  readonly say?: string
  readonly press?: string
  readonly workspace?: string
  readonly place?: string
  readonly thread?: string
  readonly now: string
  readonly answer: Answer
}

interface Answer {
  readonly type: string
  readonly verdict?: string
  readonly remainingSeconds?: number
  readonly incidents?: readonly { readonly running?: true; readonly unconfirmed?: true }[]
  readonly unconfirmed?: object
  readonly budget?: object
}

/** The JSON of an unconfirmed outage's best case, its estimate and its doubts went in 4.0. */
const GONE = ['bestRemainingSeconds', 'estimatedRemainingSeconds', 'doubts']

/** A recorded answer as the changelog of 4.0 has it, where an unconfirmed outage gives "that depends" at most. */
function withOneDoubt(recorded: Answer): Answer {
  const answer: Answer = JSON.parse(
    JSON.stringify(recorded, (name, value) => (GONE.includes(name) ? undefined : value)),
  )
  const { verdict, unconfirmed, remainingSeconds = 0, incidents = [] } = answer
  const isNoByFacts = remainingSeconds <= 0 || incidents.some(({ running }) => running)
  return verdict === 'no' && unconfirmed && !isNoByFacts ? { ...answer, verdict: 'depends' } : answer
}

/** What's left of the budget with the outages that it counts, and with all of them. */
type Left = readonly [remainingSeconds: number, worstRemainingSeconds: number | null]

/** An unconfirmed outage counts up to its last sign now, and a budget only counts one that has a length and an impact. */
const RECOUNTED: Readonly<Record<string, Left>> = {
  '2.0.0 open-running: left alone': [1437, 1437],
  '2.0.0 open-running: Change': [1437, 1437],
  '2.0.0 open-no-end: left alone': [2592, null],
  '2.0.0 open-no-end: Log…': [2592, null],
  '2.0.0 open-unused: left alone': [2592, 1392],
  '2.0.0 open-unused: Log…': [2592, 1392],
  '2.0.0 open-sum: left alone': [2592, 1872],
  '2.0.0 open-sum: Log…': [2592, 1872],
  '3.0.0 open-no-end: Still down': [-8511, -8511],
}

function recounted(answer: Answer, [remainingSeconds, worstRemainingSeconds]: Left): Answer {
  const left = { remainingSeconds, worstRemainingSeconds }
  if (answer.budget) return { ...answer, budget: { remainingSeconds, unconfirmed: left } }
  return answer.unconfirmed ? { ...answer, unconfirmed: { ...answer.unconfirmed, ...left } } : answer
}

/** A review without the figures that went up to the present while its unconfirmed outage was running. */
function withoutRunningTime(answer: Answer & { readonly costs?: unknown }): Answer {
  const { costs: _, incidents = [], ...review } = answer
  if (answer.type !== 'review' || !incidents.some(({ running, unconfirmed }) => running && unconfirmed)) return answer
  return { ...review, incidents: incidents.map((each) => ({ ...each, seconds: expect.any(Number) })) }
}

/** These opened forms that the review's one form has replaced. */
const OLD_FORM = /slo\.(?:add\?|lines-form\?|interview\?form)/

/** The upgrade ends signs of trouble, and makes a suggestion bad news, whose card has other buttons. A Yes to publishing expires too. */
const ENDED_BUTTON = /slo\.answer-(?:hold|suggestion)\?|slo\.publish\?.*&confirmed=/
const WITH_SIGN_OF_TROUBLE = /^open-(?:hold|trouble): left alone/

/** A thread's turns with the answers that the changelog of 4.0 gives them. */
function turnsAfterUpgrade(release: string, name: string, turns: readonly Turn[]): Turn[] {
  const [first] = turns
  if (first?.press && ENDED_BUTTON.test(first.press)) {
    const answer = { type: 'refusal', code: expect.stringMatching(/^(?:unknown-button|not-running)$/) }
    return [{ ...first, answer }]
  }
  const left = RECOUNTED[`${release} ${name}`]
  return turns.map((turn) => {
    const answer = withoutRunningTime(withOneDoubt(turn.answer))
    if (WITH_SIGN_OF_TROUBLE.test(name) && answer.verdict) return { ...turn, answer: { ...answer, verdict: 'yes' } }
    return { ...turn, answer: left ? recounted(answer, left) : answer }
  })
}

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

function isCompared(release: string, say: string): boolean {
  if (!isBeforeRecord(release)) return true
  return !CHANGED.includes(say) && !(WITH_UNCONFIRMED.test(release) && ABOUT_INCIDENTS.test(say))
}

/** Plays the turns in their order on a fresh copy of the release's store. */
async function expectSameAnswers(release: string, turns: readonly Turn[]): Promise<void> {
  const { bot } = await openBotOn(copyOf(`releases/${release}.db`))

  for (const { say = '', press, workspace = 'W1', place = 'C1', now, thread = now, answer } of turns) {
    const asker = { ...memberIn(workspace, place, thread, now), name: 'Ada', zone: async () => 'Europe/Berlin' }
    let { reply } = await bot.answer(press ? { press, on: 'public' } : { say }, asker)
    if (OLD_FORM.test(press ?? '')) {
      expect.soft(reply.answer, press).toMatchObject({ code: 'unknown-button' })
      continue
    }
    // If **Don't count it** lifts a freeze, it needs a reason now.
    const form = answer.type === 'decision' && reply.blocks.find((block) => block.kind === 'form')
    if (form) ({ reply } = await bot.answer({ fill: form.submit, values: { reason: 'a false alarm' } }, asker))
    // These buttons have no digest of their figures, or one of another shape, so they ask again.
    const yes =
      /slo\.(?:exclude|publish)/.test(press ?? '') &&
      reply.blocks.flatMap(buttonsIn).find(({ label }) => label === 'Yes')
    if (yes && answer.type !== 'refusal') ({ reply } = await bot.answer({ press: yes.token, on: 'public' }, asker))
    // 2.0.0 said that a target was met while an unconfirmed outage could miss it.
    const wasTooSure = /^[0-2]\./.test(release) && 'unconfirmed' in answer
    const mayDiffer = [...(MAY_DIFFER[answer.type] ?? []), ...(wasTooSure ? ['met'] : [])]
    const fields = Object.entries(answer).filter(([field]) => !mayDiffer.includes(field))

    if (isCompared(release, say)) expect.soft(reply.answer, press ?? say).toMatchObject(Object.fromEntries(fields))
  }
}

test.each(RELEASES)('the typed lines of %s get the same answers', async (release) => {
  const turns = linesOf<Turn>(`releases/${release}.jsonl`).filter(({ say }) => say)
  expect(turns.length).toBeGreaterThan(10)

  await expectSameAnswers(release, turns)
})

// old-messages.full.test.ts presses the buttons of the releases before the record.
describe.each(RELEASES.filter((release) => !isBeforeRecord(release)))('%s', (release) => {
  test('has buttons that get the same answers', async () => {
    const turns = linesOf<Turn>(`releases/${release}.jsonl`).filter(({ press }) => press)
    expect(turns.length).toBeGreaterThan(10)

    await expectSameAnswers(release, turns)
  })

  test.each(linesOf<{ name: string; turns: Turn[] }>(`releases/${release}-threads.jsonl`))(
    'goes on in $name',
    ({ name, turns }) => expectSameAnswers(release, turnsAfterUpgrade(release, name, turns)),
  )
})
