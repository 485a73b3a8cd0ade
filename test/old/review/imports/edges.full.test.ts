// The start, the detection and the end of a timeline are right, asked about, or one pick away.

import { describe, expect, test } from 'vitest'
import { played } from '../../../support/channel.ts'

const TIMELINE = '14:02 errors start\n14:10 paged\n14:30 rollback started\n14:49 recovered'

describe('a timeline', () => {
  test('is asked about if another line is much likelier to be its end', async () => {
    const { reply, press } = await played(
      "9:35 bad config reaches the proxies, customer sites start returning 404\n9:40 Raj: got paged, looking\n9:50 Raj: it's the config pipeline, rolling back to last known good\n10:08 rollback done, 404s gone, traffic is normal\n11:28 incident closed",
    )
    expect(reply.text).toContain('At which line did the impact end?')
    expect((await press(reply.labels[0] ?? '')).text).toContain('(33 minutes)')
  })

  test('has the lines that came next in a menu', async () => {
    const { reply, press } = await played(
      '14:02 errors start\n14:05 support sees a few tickets about it\n14:10 on-call paged\n14:40 error rate is dropping\n14:49 recovered',
    )
    const label = reply.labels.find((each) => each.startsWith('Detected 14:')) ?? ''
    expect((await press(label)).text).toMatch(/Detected 14:\d\d → 14:\d\d/)
  })

  test('in a story starts with the errors, not with an earlier page', async () => {
    const { record } = await played(
      "Messaging started throwing errors at 9:57am and we weren't usable again until 12:15pm. We'd already been paged at 9:50 about elevated error rates.",
    )
    expect((await record()).incidents).toMatchObject([{ seconds: 138 * 60, detected: '2026-11-20T08:50:00Z' }])
  })

  test('of several days takes a remark on the first, in its own words', async () => {
    const { press, lines } = await played(
      '/slo set mail 99.9 || /slo log 2026-11-15 22:30 to 2026-11-17 17:09 || #1 || on-call got paged at 22:45 on the first night, on job queue depth',
    )
    expect(await lines('timeline')).toEqual([])
    await press('Yes')
    expect(await lines('timeline')).toMatchObject([
      { at: '2026-11-15T21:45:00Z', text: expect.stringContaining('queue depth') },
    ])
  })

  test.each([
    ['We got the page at 04:20. Withdrawals had been stuck since 04:05, and were moving again at 05:00.', 55],
    ['Withdrawals were stuck for 3 hours 10 minutes, and the pending count alert fired at 04:20.', 190],
  ])('in the story %j has its outage before its detection', async (story, minutes) => {
    const { chat, reply, record } = await played(story)
    if (reply.answer.type === 'review-offer') await chat.press(reply.tokenOf(reply.labels[0] ?? ''))
    expect((await record()).incidents).toMatchObject([{ seconds: minutes * 60 }])
  })

  test.each([
    [
      'tuesday last week the queue backed up from 21:20, no builds ran. back to normal wednesday 15:10',
      '10 Nov, 21:20 to 11 Nov 15:10 (17 hours 50 minutes)',
    ],
    [
      'We had a total outage this Tuesday from 6:40 AM to 7:48 AM. Nobody could send us events.',
      '06:40 to 07:48 (68 minutes), 100%',
    ],
    [
      '14:51 change applied\n15:13 alerts fire\n15:16 customer impact begins\n19:38 all recovered\nyesterday || show the review',
      '15:13 detected',
    ],
    [`${TIMELINE} || Our handover went badly, because nobody was there.`, 'badly: Our handover went'],
    [
      'We had a total outage this Tuesday from 6:40 AM to 7:48 AM. Nobody could send us events or run queries during that time, and I would like to review it here.',
      '17 Nov, 06:40 to 07:48',
    ],
    [`${TIMELINE} || frontend person here, what's leader election`, 'Leader election'],
    [`${TIMELINE} || todo: add fencing || action 1 ETA should be 12 January, not 29 December`, 'due Tue 12 Jan'],
    [
      'On Tuesday, November 10, at 11:47 AM, sellers started failing to take payments. We were paged at 11:52 AM. It went on through the night, and payments were not fully restored until 2:19 AM on Wednesday.',
      '14 hours 32 minutes',
    ],
    [
      'This was on 9 November. At 17:10 the primary stopped accepting writes. We failed over to bigger hardware at 18:30. At 23:40 we truncated it and five minutes later we were fully back.',
      '23:45',
    ],
    [
      `${TIMELINE} || Our target for payments is 99.99% per quarter. How badly did we blow through it? || log it || 100%`,
      '99.99% over 90 days',
    ],
    [`${TIMELINE} || fix: a restart || change the fix to a rollback`, 'Fix: a rollback'],
    [`${TIMELINE} || /slo edit detected=11:55`, '127 minutes before the start'],
    ['10 Nov\n06:00 errors start\n18:00 rollback\n05:00 recovered || what if it had ended at 14:00?', '8 hours'],
  ])('%j says %j', async (said, expected) => {
    expect(await (await played(said)).reply.withLines()).toContain(expected)
  })

  test('in a story of two days ends on the second', async () => {
    const { reply } = await played(
      'On November 9 at 1:00 AM, an update began rolling out. At 1:03 AM customers could no longer load the web app. The web app came back at 4:13 AM, but we did not have all services working again until 3:58 AM on November 10.',
    )
    expect(reply.text).toContain('10 Nov 03:58')
  })

  test('of "last Friday" is a week ago on a Friday', async () => {
    expect((await played(`This was last Friday.\n${TIMELINE}`)).reply.text).toContain('on 13 Nov')
  })

  test('in prose keeps the time that its sentence ends on', async () => {
    const { lines } = await played(
      'The gateway fell over yesterday. The cert to the auth service expired at 13:47 and every request failed from then on, for all of our customers. Nobody got paged til 14:09. We were back by 14:52.',
    )
    expect((await lines('timeline')).map(({ text }) => text).join()).toContain('paged til 14:09')
  })
})
