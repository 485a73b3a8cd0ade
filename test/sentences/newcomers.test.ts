// What newcomers ask about their SLOs, incidents and documents leads to the call that answers it.

import { expect, test } from 'vitest'
import { played } from '../support/channel.ts'

const TEAM =
  '/slo set api 99.9 || /slo set web 99 || /slo log web 2026-10-03 10:00-10:20 expired certificate || ^/slo log api 14:00-14:30 disk full'
const ACTIONS = '/slo note add an alert owner=Mia || /slo note rotate logs owner=Tom || /slo note buy disks owner=Mia'

test.each([
  ['^what runbooks do we have?', /no documents here yet/],
  ['^can we deploy? || why?', /api.*13 minutes/s],
  ['^which service is closest to breaching?', /api.*13 minutes.*web/s],
  ['^did we have any certificate incidents?', /^1 incident logged with “certificate”/],
  ['^did we have any api incidents?', /^1 incident logged for api/],
  ['^was November worse than October?', /30 minutes down.*against 1 \(20 minutes down\) in October/],
  ['^app 99.95, db 99.99, cdn 99.9, what is the total? || what if we add a second cdn?', /99\.9(4|39)/],
  ['new conversation', /I've moved on/],
  [`${ACTIONS} || reassign all of Mia's actions to Ana || /slo actions`, /alert · Ana.*logs · Tom.*disks · Ana/s],
  [
    '^TypeError: x is undefined\nState: New  First Seen: 5 minutes ago\nProject: shop  Alert: Send a notification  Short ID: SHOP-3F',
    /runbook|document/,
  ],
])('%s', async (said, answer) => expect((await played(`${TEAM} || ${said}`)).reply.text).toMatch(answer))
