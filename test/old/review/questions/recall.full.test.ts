// A review's questions are answered from what was said.

import { describe, expect, test } from 'vitest'
import { openArchive } from '../../documents/archive.ts'
import { openChat, played } from '../../../support/channel.ts'

const SAVED = '/slo set payments 99.95 30d'
const pasted = (...steps: string[]): string =>
  `${SAVED} || ${['09:58 bad config pushed to prod', '10:02 payments down', '10:09 alert fires, Priya acks', ...steps, '10:38 recovered'].join('\n')}`
const REVIEW = pasted('10:24 Jon finds the cause: migration locked the charges table', '10:31 rolled back the release')
const TOLD = `${SAVED} || /slo log payments 14:02-14:12`

const textAfter = async (messages: string): Promise<string> => (await openChat().say(messages)).text

test.each([
  ['what was the root cause?', /migration locked the charges table/],
  ['what fixed it?', /10:31: “rolled back the release”/],
  ['who acked the page?', /10:09: “alert fires, Priya acks”/],
  ['when did we roll back?', /^10:31: “rolled back the release”$/],
  ['when did Jon figure it out?', /10:24/],
  ["why didn't the canary catch it?", /doesn't mention that.*migration locked/s],
  ['how long between the config push and the rollback?', /^33 minutes/],
  ['timeline: 10:11 Mia gets paged || /slo measure what=between to="the status page"', /doesn't say when/],
  ['/slo edit severity=SEV2 || is this a sev1 || what severity is it?', /^Severity: SEV2/],
  ['what is our target?', /99\.95%/],
  ['Have we breached the objective, and if so by how much?', /breached|Over budget/],
  ['they say it could take an hour. where would that put us', /^(?!.*36 spent)/s],
  ['help me write postmortem', /# Summary/],
  ['when was that?', /20 Nov/],
  ['how long before anybody noticed?', /^7 minutes/],
  ['how long from the page to the rollback?', /^22 minutes/],
  ['timeline: 10:30 standby takeover || how long from the page to the standby takeover?', /^21 minutes/],
  ['how long did it take to roll back?', /^29 minutes.*rolled back the release/],
  [
    'timeline: 10:20 support sees payments errors || how long did it take to sort out payments?',
    /^(?!.*minutes).*payments down/s,
  ],
  ['timeline: 10:20 support sees payments errors || how long did it take to fix payments?', /^29 minutes.*rolled back/],
  ['how long did it take to roll back after the alert?', /^22 minutes.*rolled back/],
  ['how long did it take to roll back once the alert fired?', /^22 minutes.*rolled back/],
  ['after the alert, how long did it take to roll back?', /^22 minutes.*rolled back/],
  ['how long did it take to roll back after it started?', /^29 minutes.*rolled back/],
  ['timeline: 10:15 Bob suggested we scale up || how long did it take to scale up?', /^10:15: “Bob suggested/],
  ['how long did it take to fail over?', /^(?!.*minutes).*\w/s],
  ['timeline: 10:15 we failed over || how long did it take to fail over?', /^13 minutes.*failed over/],
  ['timeline: 10:15 restarted the cache || how long did it take to restart the database?', /^(?!.*minutes).*\w/s],
  ['how long did it take Lena to roll back?', /^29 minutes/],
  ['timeline: 10:20 support sees payments errors || how long did it take?', /^36 minutes/],
  ['how long did it take to recover?', /^36 minutes/],
  [
    'timeline: 10:20 took the node out || how long did it take us to take the node out?',
    /^11 minutes.*took the node out/,
  ],
  ['ruled out: the CDN || was it the CDN?', /^Ruled out: “the CDN”.*migration locked/s],
  ['ruled out: the CDN || was it the migration?', /^Cause: [^\n]*migration locked/],
  ['how long did the failover take?', /“the failover”/],
  ['how long was it down after the rollback?', /^7 minutes/],
  ['how long until we told customers?', /doesn't say when “we told customers”/],
  ["what's the MTTD and MTTR?", /^7 minutes to detect, 36 minutes to recover/],
  ['would a circuit breaker have helped?', /^Circuit breaker/],
  ['did we breach the SLO?', /^Yes, you breached/],
  ['what is a quorum? || can we deploy? || why?', /36 minutes, today 10:02.*21\.6 allowed/s],
  ['action: Mia to add a timeout || action: Tom to write the runbook || who has the runbook?', /^Action: “Tom[^\n]*$/],
])('%s', async (asked, expected) => {
  expect(await textAfter(`${REVIEW} || ${asked}`)).toMatch(expected)
})

describe('a paste', () => {
  test('names the cause that it keeps, gives it to the postmortem, and takes it back with Undo', async () => {
    const { chat, reply, press } = await played(REVIEW)

    expect(reply.text).toContain('“migration locked the charges table” as the cause')
    expect((await chat.say('/slo postmortem')).text).toMatch(/# Causes.*locked the charges table.*# Timeline/s)
    await press('Undo')
    expect((await chat.say('/slo review cause')).text).not.toContain('migration')
  })

  test.each([
    [['10:15 Jon restarts the pods']],
    [['10:15 Ana suspects the root cause is DNS']],
    [['10:15 found a possible cause: a full disk']],
    [['10:15 root cause might be the cache']],
    [['10:15 root cause is not the database']],
    [['10:15 Jon finds the cause: the cache was cold', '10:20 ruled out the cache']],
  ])('has no cause or action in %j', async (steps) => {
    const { lines } = await played(pasted(...steps))

    expect([...(await lines('cause')), ...(await lines('action'))]).toEqual([])
  })

  test.each(['TODO Jon: add a lock timeout by Jan 8', 'Jon will add a lock timeout by Jan 8'])(
    'keeps its day beside %j',
    async (action) => {
      const { reply, lines } = await played(
        `${SAVED} || Outage, 19 Nov\n10:02 payments down\n10:38 recovered\n${action}`,
      )

      expect(reply.text).toMatch(/^Down.*36 minutes/)
      expect(await lines('action')).toMatchObject([{ owner: 'Jon', due: '2027-01-08' }])
    },
  )
})

test('a running outage has a state, and a guess is never its cause', async () => {
  const chat = openChat()
  const state = await chat.say(`${SAVED} || /slo log since 16:40 || guess: the new cache || where are we?`)

  expect(state.text).toMatch(/since 16:40.*Guess.*the new cache/s)
  expect(state.text).not.toContain('budget')
  expect((await chat.say('/slo review cause')).text).toContain('only a guess')
})

test.each([
  ['what if we had been paged right away?', 29],
  ['what if it happens again?', 72],
  ['what if it had hit 50%? || can we afford 10 minutes of maintenance tonight?', 46],
  ['if we fix it by 11 are we still inside the slo', 58],
  ['what if it happens twice more?', 108],
  ['what if the rollback had taken 2 minutes instead of 7?', 31],
  ['what if we had rolled back at 10:21 instead of 10:31?', 26],
  ["what if we'd fixed it 5 minutes sooner? || and over 7 days?", 31],
  ['can we afford 10 minutes of maintenance tonight?', 46],
  ['^can we afford 10 minutes of maintenance tonight?', 46],
  ['/slo set search 99.5 || can we afford 10 minutes of maintenance on search tonight?', 10],
])('%s spends %i minutes', async (asked, minutes) => {
  const { answer, text } = await openChat().say(`${REVIEW} || ${asked}`)

  expect(answer, text).toMatchObject({ spentSeconds: 60 * minutes, hypothetical: true })
  expect(text).not.toMatch(/\bconfirmed/)
})

test.each(['is there a name for that?', 'how do we prevent it?'])('%j leads with a guess', async (asked) => {
  const { text, labels } = await openChat().say(
    `${TOLD} || cause: a retry loop hammered the db, no backoff || ${asked}`,
  )

  expect(text).toContain('Retry storm')
  expect(text).toContain('guess')
  expect(labels).toHaveLength(3)
})

test('a follow-up is about the postmortem that was shown, and a how-to finds its runbook', async () => {
  const { chat } = await openArchive({
    'undo.md':
      '# Roll back a release\n\nDo this if errors rise.\n\n```\nkubectl rollout undo deployment/payments\n```\n',
    '2025-03-12-peak.md':
      '# Fails at peak\n\n## Cause\nPostgres said "too many clients already".\n\n## Fix\nStopping the export.\n',
  })
  await chat.say(`${TOLD} || fix: a restart || have we seen "too many clients already" before?`)

  expect((await chat.say('how did we fix it?')).text).toContain('Stopping the export')
  expect((await chat.say('how do I roll back payments?')).text).toContain('rollout undo')
})

test('a postmortem names an earlier occurrence in its summary, and ends with its loose ends', async () => {
  const earlier = `${SAVED} || /slo log 2026-11-02 5m || cause: the certificate expired || action: automate the renewal`
  const text = await textAfter(
    `${earlier} || ^/slo log 14:02-14:12 || cause: an expired certificate || guess: the CDN || action: add an alert || /slo postmortem`,
  )

  expect(text).toMatch(/repeat of #1 on payments \(2 November 2026\), and 1 action from then is still open.*# Impact/s)
  expect(text).toMatch(/# Loose ends[^#]*Action 1 has no owner[^#]*$/)
})

test('the latest outage is the one that happened last', async () => {
  const logged = `${SAVED} || /slo log 2026-11-18 5m full disk || ^/slo log 2026-11-02 5m DNS change`

  expect(await textAfter(`${logged} || ^what was the root cause of our latest payments outage?`)).toContain('full disk')
})

describe('an action', () => {
  const ACTIONS = `${TOLD} || action: Mia to add a statement timeout || action: Tom to write the runbook`

  test('is closed by its words and its owner', async () => {
    expect(await textAfter(`${ACTIONS} || Mia finished the timeout one`)).toMatch(/^Action 1 is done/)
  })

  test.each(['Mia finished the runbook one', 'Mia finished the dashboard'])('stays open after %j', async (said) => {
    expect(await textAfter(`${ACTIONS} || ${said}`)).toContain('Which action is done?')
  })

  test.each(['Sam has finished 2', 'Priya has completed action 2', 'Mia finished 2'])(
    'keeps its owner after %j',
    async (said) => {
      const { lines } = await played(`${ACTIONS} || ${said}`)

      expect(await lines('action')).toMatchObject([{ owner: 'Mia' }, { owner: 'Tom' }])
    },
  )

  test('of another incident is offered', async () => {
    const { reply, press } = await played(
      `${ACTIONS} || ^/slo log 5m yesterday || action: add a limit || Mia finished the statement timeout`,
    )

    expect((await press(reply.labels[0] ?? '')).text).toMatch(/is done.*statement timeout/)
  })

  test("loses its old owner's name", async () => {
    expect(await textAfter(`${ACTIONS} || give action 1 to Priya || /slo actions`)).toContain(
      '1: add a statement timeout (Priya)',
    )
  })
})

test("an earlier review's card writes that review's postmortem", async () => {
  const chat = openChat({ direct: true })
  const card = await chat.say('/slo tell when=10:00-10:20 || cause: a full disk || /slo review card')
  await chat.say('new conversation || /slo tell when=14:00-14:30 || cause: DNS')

  expect((await chat.press(card.tokenOf('Postmortem'))).text).toContain('a full disk')
})
