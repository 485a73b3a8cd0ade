// What the reader makes of a loose sentence is shown, and one press leads on from what it can't read.

import { PassThrough, Readable } from 'node:stream'
import { describe, expect, test } from 'vitest'
import { answerJsonLines } from '../../../../adapters/console/json-lines.ts'
import { createOutbox } from '../../../../adapters/console/send.ts'
import { openChat } from '../../../support/channel.ts'
import { openBot } from '../../../support/world.ts'

const SET = '/slo set checkout 99.9 30d'
const REVIEW = `${SET} || log yesterday 14:02-14:49 || todo: add fencing`

async function played(messages: string) {
  const chat = openChat()
  const reply = await chat.say(messages)
  const postmortem = async () => String((await chat.say('/slo postmortem')).answer.markdown)
  return { chat, reply, postmortem, press: (label: string) => chat.press(reply.tokenOf(label)) }
}

describe('a story in prose', () => {
  test("isn't logged from a guessed start", async () => {
    const { chat, reply, press } = await played(
      `${SET} || Right, a story for the log. The Postgres upgrade finished on time at 10:00 UTC on 16 November. We let traffic back in, and from 10:15 until 13:05 roughly one checkout request in five timed out. Record that, would you?`,
    )
    expect(reply.text).toContain('None of these has a share yet')
    expect(await chat.spent('checkout')).toBe(0)
    expect((await press('10:15 to 13:05 (170 minutes)')).text).toContain('Disrupted 10:15 to 13:05 UTC')
    expect(await chat.spent('checkout')).toBe(0)
  })

  test('counts a length from the step before it', async () => {
    const { reply } = await played(
      'So yesterday afternoon our primary database host lost its OS disk and pretty much the whole site went down at 16:24 UTC. We got alerted straight away, but the automatic failover never kicked in, so Lee started a manual failover at 16:41 and we were back two minutes later.',
    )
    expect(reply.text).toContain('(19 minutes)')
  })

  test("isn't logged as a full outage if it has a share", async () => {
    const { chat, reply } = await played(
      `${SET} || Yesterday the errors started at 14:02 UTC, and soon 30% of requests were failing. The on-call engineer was paged at 14:10 and began to look at the database. After a rollback the service recovered at 14:49. Log it`,
    )
    expect(await chat.spent('checkout')).toBe(0)
    await chat.press(reply.tokenOf('14:02 to 14:49 (47 minutes, 30% of requests)'))
    await chat.say('log it')
    expect(await chat.spent('checkout')).toBeCloseTo(14.1)
  })

  test('keeps no polite question as its cause', async () => {
    const { postmortem } = await played(`${SET} || checkout was down yesterday 14:02-14:49 || Record that, would you?`)
    const text = await postmortem()
    expect(text).toMatch(/Not recorded yet:.* the root cause/)
    expect(text).not.toContain('would you')
  })
})

describe('a postmortem', () => {
  test('says of a line that it no longer is the end', async () => {
    const { postmortem } = await played('14:02 errors start\n14:10 paged\n14:49 recovered || it ended at 14:55')
    expect(await postmortem()).toContain('14:49: recovered **(not the end of the impact)**')
  })

  test('of two phases has neither share in its title, and rounds its budget once', async () => {
    const { postmortem } = await played(
      '/slo set api 99.95 30d || The API was degraded twice yesterday: first from 16:35 to 17:02 UTC with about 60% of requests failing, then again from 21:14 to 22:47 with around 30% failing. || log them || cause: a latent bug in the failover kept the shard from electing a primary',
    )
    const markdown = await postmortem()
    expect(markdown).toContain('# Postmortem: api was partly down for 120 minutes')
    expect(markdown).toContain('(44.1 of 21.6 minutes)')
    expect(markdown).not.toContain('http')
  })

  test.each([
    ['', undefined],
    ['99.5', 'measured against: 99.5% over 30 days'],
  ])('calls an unsaved target no SLO, and Edit sets it to %j', async (target, expected) => {
    const { chat, postmortem } = await played(
      '14:02 errors start\n14:10 paged\n14:49 recovered || how bad would this be against three nines a month?',
    )
    expect(await postmortem()).toContain('Target that this review was measured against: 99.9%')
    const { form } = await chat.press((await chat.say('show the review')).tokenOf('Edit'))
    expect(form?.fields.find(({ name }) => name === 'target')?.value).toBe('99.9')
    const saved = await chat.send({ fill: form?.submit ?? '', values: { target } })
    const markdown = await postmortem()
    expect(markdown).toContain(expected ?? '47 minutes')
    expect(markdown.includes('budget')).toBe(expected !== undefined)
    await chat.press(saved.tokenOf('Undo'))
    expect(await postmortem()).toContain('measured against: 99.9%')
  })
})

test.each([
  ['times are in PT', 'Show it in Pacific time', 'Pacific time'],
  ['todo: test the failover', 'Set owner and due day', 'Owner of action 1,Due day of action 1,Owner of action 2'],
])('%j goes on with %s', async (said, label, expected) => {
  const { reply, press } = await played(`${REVIEW} || ${said}`)
  expect(reply.labels, reply.text).toContain(label)
  expect(reply.row.length).toBeLessThanOrEqual(3)
  const { withLines, form } = await press(label)
  expect(`${await withLines()} ${form?.fields.map((field) => field.label)}`).toContain(expected)
})

test.each([
  ['Actions:\n- Omar to get the election bug fixed by December 4', '(Omar, due Fri 4 Dec)'],
  ['todo: One more. I will update the runbook. Deadline is 30 November', 'update the runbook (@'],
  ['change the due date of action 1 to friday', 'add fencing (due Fri 27 Nov)'],
  ['change the owner of action 1 to Mia', 'add fencing (Mia)'],
  ['action items -> mia: slot alert by friday, raj: envoy spike by dec 15', 'envoy spike (raj, due Tue 15 Dec)'],
  ['new todo for me, write the runbook by the end of Q1', 'Action 2: write the runbook (@'],
  ['AI: stagger the rollout - raj - fri', 'stagger the rollout (Raj, due Fri 27 Nov)'],
  ['todo for me: add validation until 26.11. And Piotr makes an alert until 1 december', '(Piotr, due Tue 1 Dec)'],
  ['biggest takeaway for me: recovery tools need their own login', 'need their own login'],
])('%j is kept with %j', async (said, expected) => {
  expect(await (await played(`${REVIEW} || ${said}`)).reply.withLines()).toContain(expected)
})

test('a count is no time', async () => {
  expect((await played(`${REVIEW} || we lost 1420 orders`)).reply.text).toBe('Impact: we lost 1420 orders')
})

test('an action that begins with a word for one stays whole', async () => {
  const { reply } = await played(`${REVIEW} || /slo note kind=action text="Create a task, assign it to support"`)
  expect(await reply.withLines()).toContain('Create a task, assign it to support')
})

test('a note keeps the heading of its list', async () => {
  const { postmortem } = await played(`${REVIEW} || /slo note Regions down:\n- Dublin\n- Oregon`)
  expect(await postmortem()).toContain('Regions down')
})

describe('a request that is not understood', () => {
  test.each(['what is an error budget? || it is already arrived before, this problem?', 'seen before?'])(
    '%j only reads, and is answered',
    async (said) => {
      expect((await played(`${REVIEW} || ${said}`)).reply.text).toMatch(/^No earlier incident|^Nothing similar/)
    },
  )

  test.each(['know', 'place', 'steps', 'guess', 'do'])(
    'has at most three buttons, and each works: %s',
    async (what) => {
      const { chat } = await played(REVIEW)
      const reply = await chat.send({ call: { command: 'slo', form: 'cannot', raw: { what, text: 'open a ticket' } } })
      const press = (label: string) => chat.press(reply.tokenOf(label))
      expect(reply.text).not.toContain('Maybe this helps')
      expect(reply.labels.length).toBeLessThanOrEqual(3)
      for (const label of reply.labels) expect((await press(label)).answer.type, label).not.toMatch(/bug|refusal/)
    },
  )
})

describe('prevention', () => {
  test('says that it guesses the failure that a cause describes, and has the next ones on buttons', async () => {
    const { reply, press } = await played(
      `${REVIEW} || cause: a migration locked the orders table || How we can avoid this in the future?`,
    )
    expect(reply.answer).toMatchObject({ type: 'concept', id: 'failed-migration' })
    expect(reply.text).toContain("I'm guessing")
    expect((await press('Lock contention')).answer).toMatchObject({ id: 'lock-contention' })
  })

  test("says that it can't tell if the cause is vague, and asks for the cause if there is none", async () => {
    expect((await played(`${REVIEW} || how do we prevent that?`)).reply.text).toContain('That depends on the cause')
    const { reply } = await played(`${REVIEW} || cause: something odd in the new service || how do we prevent that?`)
    expect(reply.text).toContain("I can't tell how to prevent this one.")
    expect(reply.row).toHaveLength(3)
  })

  test('takes no part that the cause only mentions for what went wrong', async () => {
    const cause = 'an engineer deleted the data directory on the wrong host, and the backups had been failing silently'
    const { reply } = await played(`${REVIEW} || cause: ${cause} || how do we prevent that?`)
    expect(reply.labels, reply.text).toContain('Accidental deletion')
    expect(reply.answer.id).not.toBe('backups')
  })

  test.each(['how we can avoid this in the future?', 'how to prevent this incident?', 'how do we prevent that?'])(
    '%j is about the incident after a term that is no failure',
    async (said) => {
      const { reply } = await played(`${REVIEW} || cause: split brain || what means exactly error budget? || ${said}`)
      expect(reply.answer).toMatchObject({ id: 'split-brain' })
    },
  )

  test('answers for a cause that names one', async () => {
    const { chat } = await played(`${REVIEW} || cause: split brain || what is a quorum?`)
    expect((await chat.send({ call: { command: 'slo', form: 'prevent', raw: {} } })).answer).toMatchObject({
      type: 'concept',
      id: 'split-brain',
    })
  })
})

test.each([
  'Hello, we want make review of incident from yesterday evening',
  `${SET} || let's do the retro for last night's outage`,
])('%j can begin with a form', async (said) => {
  const { chat, press } = await played(`${said} || what did that cost us?`)
  const { form } = await press('Fill in the times')
  const values = { start: '2026-11-19 19:12', end: '2026-11-19 20:00' }
  expect((await chat.send({ fill: form?.submit ?? '', values })).text).toContain('48 minutes')
})

test('an order to log that is not understood gets the button', async () => {
  const { chat, press } = await played(
    `${SET} || 14:02 errors start\n14:10 paged\n14:49 recovered || great, go ahead and log this one against it`,
  )
  await press('Yes')
  expect(await chat.spent('checkout')).toBe(47)
})

test('a detection may come before the impact, but not by hours', async () => {
  const { chat, postmortem } = await played(`${REVIEW} || /slo edit detected=13:55`)
  expect(await postmortem()).toContain('Detected at 13:55, 7 minutes before it started. From then it took 54 minutes')
  expect((await chat.say('/slo edit detected="2026-11-18 11:55"')).text).toContain('more than a day before it starts')
})

test('an apology is no label', async () => {
  const { reply } = await played(`${REVIEW} || sorry I was wrong, it ended at 14:55 || yes`)
  expect(reply.text).toContain('End 14:49 → 14:55')
})

test('the time at which it broke is never left out', async () => {
  const { reply } = await played('we had a rough night. db fell over at 2am, got paged 2:07, back by 3:15')
  expect(reply.text).toContain('02:00 to 03:15 (75 minutes)')
})

test('a time with an h is read also if no SLO is saved', async () => {
  const { reply } = await played(
    'down 9:20-10:20 || todo: add fencing || sorry, 10h20 is only the first services. The real end is 10h57',
  )
  expect(reply.text).toContain('10:20 → 10:57')
})

describe('the note of a logged incident', () => {
  test("isn't the order to log it", async () => {
    const { postmortem } = await played(
      `${SET} || 14:02 errors start\n14:10 paged\n14:49 recovered || Thank you. Please record this incident against that SLO. || yes`,
    )
    expect(await postmortem()).toContain('#1 on checkout')
    expect(await postmortem()).not.toContain('Please record')
  })

  test('can be emptied with Edit, and its words in quotes remove no incident', async () => {
    const { chat, reply, press, postmortem } = await played(
      `${SET} || log yesterday 14:02-14:49: that incident was junk || Please remove the note "that incident was junk".`,
    )
    expect(reply.text).not.toContain('Should I remove')
    const { form } = await press('Edit the review')
    const saved = await chat.send({ fill: form?.submit ?? '', values: { note: '' } })
    expect(saved.text).toContain('Dropped the note')
    expect(await postmortem()).not.toContain('junk')
  })
})

test('an outage over midnight names both days', async () => {
  const { reply } = await played('17 Nov 23:27 site goes down\n17 Nov 23:30 paged\n18 Nov 01:14 service fully restored')
  expect(reply.text).toContain('Down 17 Nov 23:27 to 18 Nov 01:14 Berlin time (107 minutes)')
})

test('the last of two times may be the end', async () => {
  const { chat } = await played('Yesterday we had outage of login, it was starting at 18:35')
  const { text } = await chat.say('alert came to us 18:40, and after rollback all was again ok at 19:10')
  expect(text).toContain('18:35 to 19:10 (35 minutes), detected at 18:40')
})

test('an order to save an SLO with a long name is obeyed', async () => {
  const said = 'Please save an SLO for the service devops-brazil: 99.9% availability over a rolling 30 days.'
  expect((await played(`down yesterday 14:02-14:49 || ${said}`)).reply.text).toContain('devops-brazil')
})

test('a past start without an end gets a question', async () => {
  const { reply } = await played('Yesterday we had outage of login, it was starting at 19:12')
  expect(reply.text).toMatch(/19:12.*When did it end/s)
})

test('JSON lines write an owner in a form as they read it', async () => {
  const said = [{ say: 'down 14:02-14:49' }, { say: 'todo: <@lee> to add fencing' }, { press: '1:slo.record' }]
  const lines = said.map(
    (each) => `${JSON.stringify({ ...each, thread: 't', zone: 'UTC', now: '2026-11-20T16:00:00Z' })}\n`,
  )
  const output = new PassThrough({ highWaterMark: 1e6 })
  await answerJsonLines(await openBot(), Readable.from(lines), output, { outbox: createOutbox(), tick: async () => {} })
  expect((await output.end().toArray()).join('')).toContain('"value":"<@lee>","picks":"person"')
})
