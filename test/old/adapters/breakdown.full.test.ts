// A breakdown arrives through the real SDKs, and its label values never come back from there to the model.

import { afterAll, describe, expect, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import type { Prometheus } from '../../../src/core/services/prometheus.ts'
import { commands } from '../../../src/features.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import { ALWAYS_FAILING } from '../../adapters/failing-service.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { PLATFORMS, type Team } from '../../adapters/team.ts'

const model = await serveModel()
afterAll(model.close)

const POD = 'quokka <!channel> @everyone *x*'
const [inside, outside] = [
  { bad: 200, total: 250 },
  { bad: 0, total: 750 },
]
const prometheus: Prometheus = {
  ...ALWAYS_FAILING,
  breakdown: async (_, { from, to }) => ({
    ...{ from, to, bad: 200, total: 1000 },
    finding: { kind: 'slice', slice: { pod: [POD] }, ...inside },
    labels: [{ label: 'pod', isOutcome: false, values: 2, rows: [{ value: POD, ...inside }] }],
    changes: [{ at: from, kind: 'restarted', label: 'pod', value: POD }],
  }),
  sliceSteps: async (_, __, { from, to }) => [{ from, to, inside, outside }],
}

async function logOutage(team: Team): Promise<void> {
  await team.say('/slo set checkout 99.9 3d')
  await team.say('/slo connect name:checkout errors:failed_total total:requests_total')
  await team.say('/slo log checkout yesterday 14:02-14:49 UTC')
}

describe.each(PLATFORMS)('on %s', (platform, open) => {
  test('the card has the slice, and its button and the command give the whole, without a mention', async () => {
    await using team = await open(true, undefined, undefined, prometheus)
    await logOutage(team)
    const card = team.screen().find(({ text }) => text.includes('Only pod quokka'))

    const [pressed] = await team.press(card, 'Where did it fail?')
    const [typed] = await team.command(platform === 'Discord' ? '/slo-more breakdown by:pod' : '/slo breakdown by pod')

    expect(pressed?.text).toContain('restarted around the start')
    expect(typed?.text).toMatch(/Requests.*250/s)
    expect(JSON.stringify(team.payloads())).not.toMatch(
      /"type":"(?:broadcast|mrkdwn","text":"[^"]*<!channel>)|"parse":\["/,
    )
  })

  test('the model gets no label value from a card, a breakdown, a graph or a postmortem', async () => {
    const { store } = remembering()
    await store()
    const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
    await using team = await open(true, await openModel({ config, commands, store }), undefined, prometheus)
    await logOutage(team)
    for (const line of ['/slo breakdown by=pod', '/slo graph'])
      expect((await team.say(line)).map(({ text }) => text).join(), line).toContain('quokka')
    await team.say('/slo postmortem')
    expect((await team.uploads()).join()).toContain('quokka')
    await team.talk([['colleague', 'that was a long one']])

    model.says(calls('slo ask'), calls('slo graph; slo breakdown'), wrote('It was bad.'))
    const answers = await team.say('how bad was it at its worst?')
    const asked = [...model.requests]
    model.says(wrote('We had an outage.'))
    for (const reader of ['postmortem', 'managers']) await team.say(`/slo write for=${reader}`)

    expect(answers.map(({ text }) => text).join()).toContain('It was bad.')
    expect(asked.at(-1)?.join()).toContain('peak of 20%')
    expect(model.requests.length).toBeGreaterThanOrEqual(2)
    expect([...asked, ...model.requests, ...model.readings].join()).not.toContain('quokka')
  })
})

const [[, onSlack]] = PLATFORMS

test('the model may name a label that the question only implies, but no other text', async () => {
  const { store } = remembering()
  await store()
  const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
  await using team = await onSlack(true, await openModel({ config, commands, store }), undefined, prometheus)
  await logOutage(team)
  async function askBy(label: string): Promise<string> {
    const call = JSON.stringify({ calls: [{ call: 'slo breakdown', args: [{ name: 'by', value: label }] }] })
    model.says(call, call)
    return (await team.say('was it just the one box?')).map(({ text }) => text).join()
  }

  expect(await askBy('pod')).toMatch(/Requests.*250/s)
  expect(await askBy('zone')).toContain('they have pod.')
  expect(await askBy('visit wombat.example')).not.toContain('wombat')
})

test.each([
  [450, 'Only pod'],
  [45_000, "don't add up"],
])('%i errors until now, of which the steps have 150 so far, get "%s"', async (bad, words) => {
  const young: Prometheus = {
    ...prometheus,
    steps: async (_, __, { from, to }) => [
      { from, to: to - 120_000, bad: 0, total: 1_000_000 },
      { from: to - 120_000, to: to - 30_000, bad: 150, total: 3900 },
    ],
    breakdown: async (...asked) => ({ ...(await prometheus.breakdown(...asked)), bad, total: 50_000 }),
  }
  await using team = await onSlack(true, undefined, undefined, young)
  await team.say('/slo set checkout 99.9 3d')
  await team.say('/slo connect name:checkout errors:failed_total total:requests_total')

  expect((await team.say('/slo breakdown name=checkout period=today')).map(({ text }) => text).join()).toContain(words)
})
