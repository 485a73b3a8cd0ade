// The buttons and typed lines of each earlier release get the answers that they got there, on a store that the release wrote.

import { copyFileSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { createPoster } from '../../../src/core/platform/adapter.ts'
import type { ChannelSource } from '../../../src/core/platform/watching.ts'
import type { BlockOf } from '../../../src/core/reply.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { openChat } from '../../support/channel.ts'
import { recordingWatching } from '../support/watching.ts'
import { openBot, remembering } from '../../support/world.ts'

type Answer = { type: string; code?: string; doubts?: object[] }
type Where = { workspace?: string; place?: string; placeName?: string; thread?: string }
/** `fill` sends the form of the turn before as it's filled in, but for these values. */
type Act = { say: string } | { press: string } | { fill: Record<string, string> }
type Turn = Where & Act & { now: string; answer: Answer; isYes?: boolean }

const FOLDER = join(import.meta.dirname, '../../stored/releases')
const RELEASES = globSync('*.db', { cwd: FOLDER }).map((file) => basename(file, '.db'))
const WITH_THREADS = globSync('*-threads.jsonl', { cwd: FOLDER }).map((file) => basename(file, '-threads.jsonl'))

/** By an answer's type, the fields that only have to exist: wording, rankings, and what follows the library or the quiz's questions. */
const MAY_DIFFER: Readonly<Record<string, readonly string[]>> = {
  documents: ['documents', 'incidents'],
  postmortem: ['markdown', 'missing'],
  'quiz-question': ['question', 'topic', 'concept', 'difficulty', 'options'],
  refusal: ['message', 'example'],
  review: ['missing'],
  'similar-incidents': ['incidents', 'documents'],
  'slo-export': ['text'],
  'slo-report': ['markdown'],
  terms: ['ids'],
  topics: ['ids'],
}

function expectedAnswer({ answer }: Turn): object {
  const fields = (MAY_DIFFER[answer.type] ?? []).filter((field) => field in answer)
  // A doubt's text is wording too.
  const doubts = answer.doubts?.map((doubt) => ({ ...doubt, text: expect.any(String) }))
  return {
    ...answer,
    ...(doubts && { doubts }),
    ...Object.fromEntries(fields.map((field) => [field, expect.anything()])),
  }
}

const readRecording = <Line>(name: string): Line[] =>
  readFileSync(join(FOLDER, `${name}.jsonl`), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

/** Reviews are only shared while the platform says that their channel is public. */
const PUBLIC_CHANNELS: ChannelSource = {
  describe: async (_, place) => ({ name: place, isPrivate: false }),
  lookUp: async () => undefined,
  find: async () => [],
  read: async () => ({ messages: [] }),
  activity: async () => [],
  isGuest: async () => false,
  conversationOf: (_, thread) => thread,
}

/** The release's channel, in a fresh copy of its store. */
async function openRelease(release: string) {
  const folder = mkdtempSync(join(tmpdir(), 'nines-release-'))
  const file = join(folder, 'nines.db')
  copyFileSync(join(FOLDER, `${release}.db`), file)
  const parts = remembering({ store: { engine: 'sqlite', file } })
  await parts.store()
  onTestFinished(async () => {
    await parts.close()
    rmSync(folder, { recursive: true })
  })
  const poster = { ...createPoster({}), channels: () => PUBLIC_CHANNELS }
  const watcher = { ...recordingWatching(), isOn: false, poster }
  return openChat({ manager: true }, await openBot({ ...parts, watcher }))
}

function inIncidentChannel(name: string): Partial<Asker> {
  const incidentChannel = { name, isPrivate: false }
  const read = async () => ({ messages: [] })
  return { incidentChannel, channelReader: { isTopLevel: true, describe: async () => incidentChannel, read } }
}

async function replay(chat: ReturnType<typeof openChat>, turn: Turn, form: BlockOf<'form'> | undefined) {
  const { workspace = 'W1', place = 'C1', placeName, thread = turn.now } = turn
  const who = {
    workspace,
    place,
    now: Temporal.Instant.from(turn.now),
    conversation: { id: thread },
    ...(placeName && inIncidentChannel(placeName)),
  }
  if ('fill' in turn) {
    const filledIn = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
    return chat.send({ fill: form?.submit ?? '', values: { ...filledIn, ...turn.fill } }, who)
  }
  const reply = await ('say' in turn ? chat.send({ say: turn.say }, who) : chat.press(turn.press, who))
  // A released button that deletes or replaces something may ask once more than it did.
  if ('press' in turn && reply.answer.code === 'confirm' && turn.answer.code !== 'confirm')
    return chat.press(reply.tokenOf('Yes'), who)
  // Version 0.1.0 wrote the postmortem of the latest incident without asking, which is the first choice.
  if (turn.answer.type === 'postmortem' && reply.answer.code === 'which')
    return chat.press(reply.tokenOf(reply.labels[0] ?? ''), who)
  return reply
}

/** Up to 1.11, the reply to a press that settled a doubt still had that doubt in its worst case. */
function withoutSettledDoubt(turn: Turn): Turn {
  if (!('press' in turn) || !turn.press.startsWith('1!slo.facts?') || !('unconfirmed' in turn.answer)) return turn
  const { unconfirmed, ...answer } = turn.answer
  return { ...turn, answer }
}

async function expectSameAnswers(release: string, turns: readonly Turn[]): Promise<void> {
  const chat = await openRelease(release)
  let form: BlockOf<'form'> | undefined
  for (const turn of turns) {
    const { answer, text, ...reply } = await replay(chat, turn, form)
    form = reply.form
    expect
      .soft(answer, 'say' in turn ? turn.say : 'press' in turn ? turn.press : 'the form')
      .toMatchObject(expectedAnswer(withoutSettledDoubt(turn)))
    // A typed verdict's fields only have the logged figures, so they wouldn't show that an unconfirmed outage was lost.
    if (turn.isYes !== undefined) expect.soft(text.startsWith('Yes'), text).toBe(turn.isYes)
  }
}

/** Up to 1.13, a thread had no review left once its incident was joined to another elsewhere. */
function withJoinedIncident(turn: Turn, at: number, turns: readonly Turn[]): Turn {
  const isJoined = turns.slice(0, at).some((each) => 'say' in each && each.say === '/slo join 1, 2')
  if (!isJoined || turn.thread !== 'review' || !('incidents' in turn.answer && 'lines' in turn.answer)) return turn
  const { lines, ...answer } = turn.answer
  return { ...turn, answer: { ...answer, incidents: [{ id: 1 }] } as Answer }
}

describe.each(RELEASES)('version %s', (release) => {
  const recorded = readRecording<Turn>(release)

  test.each([
    ['buttons', 'press'],
    ['typed lines', 'say'],
  ])('its %s get the same answers', async (_, key) => {
    const turns = recorded.filter((turn) => key in turn)

    expect(turns.length).toBeGreaterThan(10)
    await expectSameAnswers(release, turns.map(withJoinedIncident))
  })
})

/** That release counted nothing of an outage that had no end after a day. It now counts to its last sign, and a day more at most. */
const LONG_QUIET = 'open-reminder-running: left alone'

function withRange(turn: Turn): Turn {
  if (!('unconfirmed' in turn.answer)) return turn
  const answer = {
    type: turn.answer.type,
    unconfirmed: { count: 1, remainingSeconds: 1989, worstRemainingSeconds: 1989 - 86_400 },
  }
  return { ...turn, answer }
}

/** Up to 1.11, a review still spent budget on its own outage after **Don't count it**, although no verdict did. */
function withoutExcludedCost(turn: Turn, at: number, turns: readonly Turn[]): Turn {
  const isExcluded = turns.slice(0, at).some((each) => 'press' in each && /count-listed.*counts=no/.test(each.press))
  if (!isExcluded || turn.answer.type !== 'review' || !('budget' in turn.answer && 'costs' in turn.answer)) return turn
  const { budget, costs, ...answer } = turn.answer
  return { ...turn, answer }
}

/** In 1.12, a typed end left the outage's range open if it was the very time that stood in for that range. */
const TYPED_END = ['open-vague: press Change', 'open-vague-two: press Change']

/** Corrects the figures of unconfirmed outages, in an answer or in its budget. */
const withCorrected = (turn: Turn, correct: (unconfirmed: Record<string, unknown>) => object): Turn => {
  const inAnswer = (answer: object): object =>
    'unconfirmed' in answer
      ? { ...answer, unconfirmed: correct(answer.unconfirmed as Record<string, unknown>) }
      : answer
  const budget = 'budget' in turn.answer && { budget: inAnswer(turn.answer.budget as object) }
  return { ...turn, answer: { ...inAnswer(turn.answer), ...budget } as Answer }
}

const withoutRange = (unconfirmed: Record<string, unknown>): object => ({
  ...unconfirmed,
  bestRemainingSeconds: unconfirmed.worstRemainingSeconds,
  estimatedRemainingSeconds: unconfirmed.worstRemainingSeconds,
})

/** 1.12 estimated a vague outage from the middle of its start to that of its end. Its least and its most still have to hold. */
function withoutMidpoints(unconfirmed: Record<string, unknown>): object {
  const { bestRemainingSeconds: best, estimatedRemainingSeconds: estimate, worstRemainingSeconds: worst } = unconfirmed
  if (typeof estimate !== 'number' || best === worst) return unconfirmed
  return { ...unconfirmed, estimatedRemainingSeconds: expect.toBeOneOf([expect.any(Number), null]) }
}

/** Up to 1.13, a review's cost also had the hour that a logged incident had spent, so the rows of a list didn't add up. */
function withoutLoggedHour(turn: Turn): Turn {
  if (turn.answer.type !== 'review') return turn
  return {
    ...turn,
    answer: { ...turn.answer, costs: [{ spentSeconds: 3600, remainingAtEndSeconds: -4608 }] } as Answer,
  }
}

/** This answer was recorded from a passage on MongoDB in "CP systems". A system's own entry goes first. */
const fromOwnEntry = (turn: Turn): Turn =>
  'id' in turn.answer && turn.answer.id === 'cp-systems'
    ? { ...turn, answer: { ...turn.answer, id: 'mongodb', topic: 'consistency-models' } as Answer }
    : turn

function corrected(release: string, name: string, turns: readonly Turn[]): Turn[] {
  if (name === 'open-system-question: say what about Mongo?') return turns.map(fromOwnEntry)
  if (release === '1.11.0' && name === 'open-counted: press Log it under a verdict') return turns.map(withoutLoggedHour)
  if (name === LONG_QUIET) return turns.map(withRange)
  if (release !== '1.12.0') return turns.map(withoutExcludedCost)
  return turns.map((turn) => withCorrected(turn, TYPED_END.includes(name) ? withoutRange : withoutMidpoints))
}

describe.each(WITH_THREADS)('a thread that %s left open keeps its meaning', (release) => {
  const cases = readRecording<{ name: string; turns: Turn[] }>(`${release}-threads`)

  test.each(cases.map(({ name, turns }) => [name, turns] as const))('%s', (name, turns) =>
    expectSameAnswers(release, corrected(release, name, turns)),
  )
})

test("a button of 1.4.0 with a document's text goes with that document", async () => {
  const chat = await openRelease('1.4.0')
  const asked = await chat.press((await chat.say('/nines documents')).tokenOf('Remove 2. The order queue jams'))
  await chat.press(asked.tokenOf('Yes'))

  const year = await chat.press('1!~iQkVS--Fbv0YCmF8bdyVn4', { conversation: { id: 'yearless' } })
  expect(year.answer.code).toBe('unknown-button')
})
