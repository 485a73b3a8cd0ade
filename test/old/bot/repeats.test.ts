// Nothing stands twice in the reply to a message that made several calls, and no change is left out.

import { expect, test } from 'vitest'
import { allOf, type Call, sloCall } from '../../../src/core/call.ts'
import { openChat } from '../../support/channel.ts'

const tell = sloCall('tell', { when: '14:02-14:49' })
const log = (when?: string): Call => sloCall('log', { when })
const [share, severity] = [sloCall('edit', { share: '30%' }), sloCall('edit', { severity: 'SEV1' })]

test.each([
  ['telling and logging', [tell, log()], /^Logged #1 on checkout: 47 minutes.*Over budget by 4 minutes/],
  ['two incidents', [log('10:00-10:10'), log('11:00-11:05')], /^Logged #1 and #2 .*10:00; .*11:00\. 28 minutes left/],
  ['logging and correcting', [log('14:02-14:49'), share], /^Logged #1 [^\n]*30% affected\. 29 minutes left[^\n]*$/],
  ['a severity between two changes', [tell, severity, share], /30% affected\. 29 minutes left.*\nSeverity: SEV1\.$/],
  ['a change that is made twice', [tell, share, share], /^(?!.*nothing changed).*30% affected/s],
  ['an overlap', [log('10:00-10:10'), log('10:05-10:20'), log('12:00-12:01')], /22 minutes left.* #2 overlaps #1/],
])('%s', async (_, calls, expected) => {
  const chat = openChat()
  await chat.say('/slo set checkout 99.9')
  const { text } = await chat.send({ call: allOf(calls) })
  expect(text).toMatch(expected)
  expect(text.match(/99\.9%/g)).toHaveLength(1)
})

test('without an SLO, it is asked for once', async () => {
  const { text } = await openChat().send({ call: allOf([tell, share, sloCall('tell', { when: '15:10-15:20' })]) })
  expect(text.match(/What's its SLO/g)).toHaveLength(1)
})
