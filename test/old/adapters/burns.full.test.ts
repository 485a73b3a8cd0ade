// The buttons that say which burn an outage was, pressed through the real SDKs.

import { afterAll, describe, expect, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import type { Prometheus, Step } from '../../../src/core/services/prometheus.ts'
import { commands } from '../../../src/features.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import { NoData } from '../../../src/prometheus/client.ts'
import { STEP_MS } from '../../../src/prometheus/indicator.ts'
import type { Seen } from '../../adapters/contract.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { remembering } from '../../support/world.ts'
import { PLATFORMS, type Team } from '../../adapters/team.ts'

const model = await serveModel()
afterAll(model.close)

/** Every day, one request in five fails during the hours from 03:00 and from 09:00. */
const prometheus: Prometheus = {
  discover: async () => ({ slos: [], incomplete: [] }),
  bucketProblem: async () => undefined,
  recordedFigure: async () => undefined,
  lookups: {} as Prometheus['lookups'],
  checkClaims: async () => undefined,
  check: async () => true,
  sliceSteps: async () => [],
  breakdown: () => Promise.reject(new NoData('It has no series.')),
  async steps(_indicator, _objective, { from, to }): Promise<Step[]> {
    const first = Math.floor(from / STEP_MS)
    return Array.from({ length: Math.ceil(to / STEP_MS) - first }, (_, nth) => {
      const start = (first + nth) * STEP_MS
      const bad = [3, 9].includes(new Date(start).getUTCHours()) ? 200 : 0
      return { from: start, to: Math.min(to, start + STEP_MS), bad, total: 1000 }
    })
  },
}

/** A reading that finds this outage on the day before. */
const yesterdays =
  (outage: string): Parameters<typeof model.reads>[0] =>
  (turns) => {
    const today = Temporal.PlainDate.from(/Now: \w+ (\S+)/.exec(turns[1] ?? '')?.[1] ?? '')
    return finds({ day: `${today.subtract({ days: 1 })}`, outages: [outage] })(turns)
  }

const showing = (all: readonly Seen[], words: string): Seen | undefined => all.find(({ text }) => text.includes(words))

async function withModel() {
  const { store } = remembering()
  await store()
  const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
  return openModel({ config, commands, store })
}

/** Resolves to what is seen after a question about that outage. */
async function askAbout(outage: string, team: Team): Promise<Seen[]> {
  await team.say('/nines zone UTC')
  await team.say('/slo set checkout 99.9 3d')
  await team.say('/slo connect name:checkout errors:failed_total total:requests_total')
  await team.talk([['colleague', 'checkout was flaky for 10 minutes yesterday']])
  model.reads(yesterdays(outage))
  model.says((turns) => (turns[1]?.startsWith('TASK') ? wrote('Nobody knows yet.') : calls('slo ask')))
  return team.say('how bad was that?')
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('a member picks a burn, and takes that back', async () => {
    await using team = await open(true, await withModel(), undefined, prometheus)
    const asked = showing(await askAbout('02:00..10:00-10m ?', team), 'Which burn was it?')

    const picked = showing(await team.press(asked, 'yesterday 09:00 UTC'), 'says that')
    expect(picked?.text).toContain('U1 was the burn of yesterday 09:00 UTC')
    expect(showing(await team.press(picked, 'Undo'), 'U1 has no burn again')).toBeDefined()
  })

  test('Not this burn gives an outage the figures from chat, until Undo', async () => {
    await using team = await open(true, await withModel(), undefined, prometheus)
    await askAbout('08:30..09:30-10m ?', team)
    const card = showing(await team.say('/slo review card'), 'going by Prometheus')

    const declined = showing(await team.press(card, 'Not this burn'), 'says that')
    expect(declined?.text).toContain("Prometheus doesn't show U1, so it has chat's figures")
    expect(showing(await team.press(declined, 'Undo'), 'I take U1 for the burn of yesterday 09:00')).toBeDefined()
  })
})
