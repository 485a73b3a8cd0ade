// In a team's thread, a language model's words don't replace the SLOs that Prometheus offers.

import { afterAll, expect, test } from 'vitest'
import type { Prometheus } from '../../../src/core/services/prometheus.ts'
import { calls, openModelBot, serveModel, wrote } from '../../support/model-server.ts'
import { remembering } from '../../support/world.ts'
import { OUTAGE, openThread } from '../thread-answers/thread.ts'

const model = await serveModel()
afterAll(model.close)

test('the offer of /slo discover stands, and the model is not asked to word it', async () => {
  const prometheus = { discover: async () => ({ slos: [], incomplete: [] }) } as unknown as Prometheus
  const parts = { ...remembering(), overhears: true, prometheus: () => prometheus }
  const { bot } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' }, {}, parts)
  const chat = await openThread(OUTAGE, bot)
  model.says(calls('slo discover'), wrote('There are none.'))
  const { text } = await chat.say('which of ours does prometheus know of?')

  expect(text).toContain('I found no SLOs of Sloth or Pyrra')
  expect(model.requests).toHaveLength(1)
})
