// The model is told each SLO's service, and an outage that it puts on a service counts on that service's SLOs.

import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { finds } from '../../support/readings.ts'
import { openWatchingTeam } from './team.ts'

test.each([
  ['orders', ['availability'], /#1 on orders-availability/],
  ['orders', ['availability', 'latency'], /#1 on orders\b(?!-)/],
  ['?', ['availability', 'latency'], /#1 on orders\b(?!-)/],
])('the model says "%s" for a service with the SLOs %j', async (slo, objectives, incident) => {
  const team = await openWatchingTeam()
  for (const each of objectives) await team.send(`/slo set orders-${each} 99.9 service=orders`)
  const requests: string[] = []
  team.model.reads((request) => {
    requests.push(request)
    return finds({ outages: [{ slo, phases: '09:00-10:30 100%' }] })(request)
  })
  await team.say('05-03 11:00', 'orders was down 09:00-10:30')
  await team.tickAt('05-03 11:20')

  expect(requests).toEqual([expect.stringContaining('orders-availability is an SLO of the service orders.')])
  expect(plainReply(await team.send('/slo review 1'))).toMatch(incident)
  expect(plainReply(await team.send('/slo deploy orders-availability'))).not.toMatch(/^Yes/)
})
