// A fix or an attempt that names its time is a step of the timeline.

import { expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const OUTAGE = "/slo set checkout 99.9 30d || let's review checkout, it was down from 10:05 to 10:45 yesterday"
const TIMELINE = 'show the timeline'

test.each([
  ['we fixed it by renewing the certificate at 10:42', /- 10:42: Fix: renewing the certificate\n- 10:45/],
  ['Noor fixed it by clearing the spool at 10:42', /- 10:42: Fix: Noor fixed it by clearing the spool\n- 10:45/],
  ["we restarted the pods at 10:20 but it didn't help", /- 10:20: \S+: we restarted the pods but it didn't help\n/],
])('%j shows there with its time once', async (words, step) => {
  const { chat, reply } = await played(`${OUTAGE} || ${words} || ${TIMELINE}`)

  expect(reply.text).toMatch(step)
  expect((await chat.say('write the postmortem')).text).toMatch(step)
})

test('a fix that the timeline already has shows once', async () => {
  const { reply } = await played(
    `${OUTAGE} || timeline: 10:42 renewed the certificate || we fixed it by renewing the certificate at 10:42 || ${TIMELINE}`,
  )

  expect(reply.text.match(/certificate/g)).toHaveLength(1)
})

test.each([
  ['we fixed it by renewing the certificate at 10:42', 'renew the certificate'],
  ['we rolled back from v42 to v41 at 10:42', 'roll back from v42 to v41'],
  ['we failed over from the primary at 10:42', 'fail over from the primary'],
])('after %j, it took 37 minutes to %s', async (words, step) => {
  const { reply } = await played(`${OUTAGE} || ${words} || how long did it take to ${step}?`)

  expect(reply.text).toContain('37 minutes')
})

test.each(['we fixed it by rolling back to the snapshot from 10:07', 'we fixed it by rolling back the 09:55 deploy'])(
  'the time in %j is not that of the fix',
  async (words) => {
    const { chat, reply, lines } = await played(`${OUTAGE} || ${words} || ${TIMELINE}`)

    expect(reply.text).toMatch(/- 10:05: [^\n]+\n- 10:45: [^\n]+$/)
    expect(reply.text).not.toContain('rolling back')
    expect((await lines('fix')).map(({ at }) => at)).toEqual([undefined])
    expect((await chat.say('how long did it take to roll back?')).text).toContain("The timeline doesn't say when")
  },
)

test('a rough time stays in its line', async () => {
  const { reply } = await played(`${OUTAGE} || we called the DBA at about 10:12 || ${TIMELINE}`)

  expect(reply.text).toContain('we called the DBA at about 10:12')
})
