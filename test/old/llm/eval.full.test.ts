// `eval` and `doctor` with a model that is right, wrong or broken. The right one also shows that the guards stop no right call.

import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { evaluate, readCases } from '../../../src/old/cli/eval.ts'
import { checkAnswers, checkModel } from '../../../src/old/cli/model-doctor.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'

const model = await serveModel()
afterAll(model.close)
const config = readEnvironment(model.env)
const cases = readCases()

async function printed(...flags: string[]): Promise<string> {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  await evaluate(config, flags)
  return write.mock.calls.map(([text]) => text).join('')
}

/** Replies with what a case `means`. */
function rightReply([, request = '']: readonly string[]): string {
  const isAbout = (say: string): boolean =>
    new RegExp(`Message(?: from @1)?:\\s${RegExp.escape(say)}$`, 'm').test(request)
  const [means = '', passage = ''] =
    cases
      .flatMap((each) => [each, ...each.thread])
      .find(({ say }) => isAbout(say))
      ?.means.split(' => ') ?? []
  if (request.includes('THE NEW MESSAGE')) return wrote(passage)
  return calls(means)
}

/** Finds the `outage` of the case whose talk it gets. */
function rightReading(turns: readonly string[]): string {
  const { outage } = cases.find(({ overheard: [first] }) => first && turns[1]?.includes(first.text)) ?? {}
  return finds({ outages: outage ? [outage] : [] })(turns)
}

test('a model that is right gets every case right, without a repair', async () => {
  model.says(rightReply)
  model.reads(rightReading)
  const size = cases.length
  const text = await printed('--misses')

  const repairs = [...model.requests, ...model.readings].flatMap((turns) => turns.slice(3))

  expect(repairs).toEqual([])
  expect(text).toMatch(new RegExp(`^${size} cases.*\nWith the model +${size} \\(100%\\)`))
  expect(text).toContain('does better than none')
})

test('an interrupted run prints its totals', async () => {
  model.says((turns) => {
    if (!turns[1]?.includes(cases[2]?.say ?? '')) return rightReply(turns)
    process.emit('SIGINT')
    return new Promise(() => {})
  })
  expect(await printed()).toMatch(/^Stopped after 2 of \d+ cases.\n2 cases.*\nWith the model +2 \(100%\)/)
})

test('a model that misreads is said to do worse than none', async () => {
  model.says(calls('calc list'))
  expect(await printed('10')).toContain('does worse than none')
})

test("a model that is down isn't given the built-in reader's score in silence", async () => {
  model.says(500)
  expect(await printed('5')).toMatch(/3 error, 2 paused.*never answered/s)
})

test.each([
  [calls('budget left target=99.5 outages=12m'), 6000, true, 'read a test message right'],
  [calls('budget left target=99.5 outages=12m'), 4096, false, 'OLLAMA_CONTEXT_LENGTH'],
  [calls(''), 6000, false, 'misread'],
  ['Certainly!', 6000, false, "didn't reply in the format"],
  [401, 6000, false, 'NINES_MODEL_KEY'],
  [404, 6000, false, 'ends in /v1'],
  [{ cutOff: '{"calls":[{"ca' }, 6000, false, 'still reasoning'],
  [{ cutOff: '' }, 6000, false, 'still reasoning'],
  [{ status: 400, message: "'max_tokens' is not supported. Use 'max_completion_tokens'." }, 0, false, 'with openai/'],
  [{ status: 400, message: 'request exceeds the available context size' }, 0, false, 'OLLAMA_CONTEXT_LENGTH'],
  [{ status: 400, message: 'This response_format type is unavailable' }, 0, false, 'take a JSON schema'],
  [{ status: 400, message: 'the model has been retired' }, 0, false, 'HTTP 400, “the model has been retired” Check'],
])('doctor, after %j with %i tokens', async (reply, tokens, ok, says) => {
  model.says(reply)
  model.countsTokens(tokens)
  const [finding, other] = await checkModel(config.model as ModelConfig, false)

  expect([finding?.ok, other, model.requests.length]).toEqual([ok, undefined, 1])
  expect(`${finding?.says} ${finding?.fix}`).toContain(says)
})

test.each([
  [wrote('It was {= 37 - 18 as minutes} longer.'), true, 'answered a test question right'],
  [wrote('It was 37 minutes longer.'), false, 'got a test question wrong'],
  ['Certainly!', false, "didn't answer"],
])('doctor asks a question, and gets %j', async (reply, ok, says) => {
  model.says(reply)
  model.countsTokens(undefined)

  expect(await checkAnswers(config.core, config.model as ModelConfig)).toMatchObject({
    ok,
    says: expect.stringContaining(says),
  })
})
