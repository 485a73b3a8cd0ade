// A model's sums and passing words put nothing wrong into the record, and nothing that was spent drops out in silence.

import { describe, expect, test } from 'vitest'
import { FRIDAY } from '../../support/channel.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { reviewsWithModel } from '../support/model-review.ts'

const { model, openReview } = await reviewsWithModel()
const IN_EVENTS = '/slo set mail 99.9 traffic="4M a month"'

async function afterOutage(...typed: string[]) {
  const chat = await openReview(...typed)
  await chat.tell(
    'so mail fell over, 10:00-10:20, a sev3 on our 99.9',
    'slo tell when=10:00-10:20<10:00-10:20> service=mail severity=SEV3<sev3> target=99.9<99.9>',
  )
  return chat
}
const EARLIER = [
  'bear in mind that it dropped 9 min a while ago',
  'budget left target=99.9 outages="20m; 9m"<9 min>',
] as const

describe("a model's calculation", () => {
  test.each([
    [...EARLIER],
    ['the contract has 99.5 in it', 'budget left target=99.5<99.5> outages=20m'],
    ['sum it up for me', 'budget left target=99.9 outages=20m'],
  ])("leaves the review's record alone: %s", async (message, translated) => {
    const chat = await afterOutage()
    const before = await chat.say('/slo review')
    await chat.tell(message, translated)

    expect((await chat.say('/slo review')).answer).toEqual(before.answer)
  })
})

describe('budget that was spent earlier', () => {
  test('is offered for the log if it comes with a new SLO, and then counts in other threads', async () => {
    const chat = await openReview()
    const { text } = await chat.tell(
      'mail promises 99.9, sends 4M in 30d, and 700 have bounced already',
      'slo set name=mail target=99.9<99.9> traffic="4M per 30d"<4M in 30d>; budget left target=99.9<99.9> outages="700 of 4M"<700 | 4M>',
    )
    expect(text).toContain("I haven't logged “700”")
    await chat.tell('yesterday 10m', 'slo log name=mail when="2026-11-19 10m"<yesterday 10m> failed=700')

    expect((await chat.say('^/slo mail')).answer.remainingEvents).toBe(3300)
  })

  test.each([[[]], [['/slo set mail 99.9']]])('is named as not counted until it has a day: %j', async (typed) => {
    const chat = await afterOutage(...typed)
    expect((await chat.tell(...EARLIER)).text).toContain("I haven't logged “9 min”")
    const logged = await chat.tell('12 Nov, 9m', 'slo log name=mail when="2026-11-12 9m"<12 Nov, 9m>')

    expect(logged.text).toContain("without this thread's outage")
    expect((await chat.say('/slo review card')).text).toMatch(/10:00 started[\s\S]*14\.2 minutes left/)
  })

  test("stays on the card after the review's own outage is corrected", async () => {
    const chat = await afterOutage()
    await chat.tell(...EARLIER)
    await chat.tell('graphs have it from 09:58', 'slo edit start=09:58<09:58>')

    expect((await chat.say('/slo review card')).text).toContain('Not counted: an outage')
  })

  test.each([
    ['suppose it had dropped 9 min more', 'outages="20m; 9m"<9 min>'],
    ['so that makes 20 min of pain', 'outages=20m<20 min>'],
  ])("isn't read into %s", async (message, outages) => {
    const chat = await afterOutage('/slo set mail 99.9')

    const { text } = await chat.tell(message, `budget left target=99.9 ${outages}`)
    expect(text).toMatch(/^\d+ minutes left: 2[09] down/)
    expect(text).not.toContain("haven't logged")
  })

  test.each([
    ['4M per 30d', '4,000,000 events a month'],
    ['4M requests in 28 days', '1,000,000 events a week'],
    ['1M per 90d', "I can't read"],
  ])('takes the traffic %s only if it can be stored exactly', async (traffic, expected) => {
    expect((await (await openReview()).say(`/slo set mail 99.9 traffic="${traffic}"`)).text).toContain(expected)
  })
})

describe('a running outage', () => {
  const TOLD = 'slo tell when="since 16:50"<16:50> name=mail'

  test.each([
    ['', false],
    [' time=17:30<17:30>', false],
    [' time=16:55<16:55>', true],
  ])("isn't detected by an alarm after people have begun to work on it:%s", async (time, isDetection) => {
    const chat = await openReview(IN_EVENTS)
    await chat.tell('mail stuck since 16:50, queue is full', `${TOLD}; slo note kind=timeline text="queue is full"`)
    model.says(calls(`slo note kind=timeline text="the broker showed a disk alarm"${time}`))
    const now = FRIDAY.now.add({ minutes: 30 })
    const { text } = await chat.say(`hm, the broker showed a disk alarm ${time.slice(6, 11)}`, { now })

    expect([text.includes('the broker showed a disk alarm'), text.includes('Detected')]).toEqual([true, isDetection])
  })

  test.each([IN_EVENTS, '/slo set mail 99.9'])('gets no balance under an answer without a share: %s', async (slo) => {
    const chat = await openReview(slo)
    model.says(calls(`${TOLD}; slo ask`), wrote('Check the queue.'))

    expect((await chat.say('mail failing since 16:50. ideas?')).text).toMatch(/share unknown\.\s+A language model/)
  })

  test('says what a balance in events assumes, in the receipt and on the card', async () => {
    const chat = await openReview(IN_EVENTS)

    expect((await chat.tell('ugh, mail keeps failing since 16:50', TOLD)).text).toContain('if all requests failed')
    await chat.tell('phew, fine again as of 16:58', 'slo edit end=16:58<16:58>')
    expect((await chat.say('/slo review card')).text).toContain('if all requests failed')
  })
})

describe('an answer', () => {
  test('gets no second verdict from a change in the same message', async () => {
    const chat = await afterOutage()
    model.says(
      calls('slo edit end=10:25<10:25>; budget left target=99.9 outages="25m; 30m"<30 min>; slo ask'),
      wrote('No.'),
    )

    const { text } = await chat.say('it ran to 10:25, and 30 min were gone before. are we ok?')
    expect(text).toMatch(/^No\.\n+Corrected: 25 minutes/)
    expect(text).not.toMatch(/^Yes\./m)
  })

  test.each(['undo', 'undo the note'])('names a kept observation only on its button: %s', async (typed) => {
    const chat = await afterOutage()
    model.says(calls('slo note kind=note text="the queue is long"; slo ask'), wrote('Wait.'))
    const { text, labels } = await chat.say('the queue is long. what now?')

    expect([text, labels]).toEqual([
      'Wait.\n\nA language model wrote this answer.',
      ['Log 10:00–10:20, 100% (99.9%)', 'Change', 'Undo the note'],
    ])
    expect((await chat.say('/slo review')).answer.lines).toHaveLength(1)
    model.says(calls('slo note kind=note text="the disk is slow"; slo ask'), wrote('Wait.'))
    await chat.say('the disk is slow. what now?')
    await chat.say(typed)
    expect((await chat.say('/slo review')).answer.lines).toHaveLength(1)
  })

  test.each([
    'slo edit when=10:02-10:25<10:02-10:25> share=40%<40%>',
    'slo facts start=10:02<10:02> end=10:25<10:25> share=40%<40%>',
  ])('has a correction under it as one sentence, with a plain Undo: %s', async (call) => {
    const chat = await afterOutage()
    model.says(calls(`${call}; slo note kind=impact text="mail was slow"; slo ask`), wrote('No.'))
    const { text, labels } = await chat.say('it was really 10:02-10:25 for 40%, and mail was slow. seen this before?')

    expect(text).toMatch(/^No\.\s+Corrected: 23 minutes, today 10:02 to 10:25, 40%[^.]*\.\s+A language model[^.]*\.$/)
    expect(labels.slice(-2)).toEqual(['Undo', 'Show lines'])
  })

  test.each([
    ['', 'slo facts share=40%<40%>; '],
    ['; slo ask', 'slo facts share=40%<40%>; '],
    ['; slo ask', ''],
  ])('says that a line on an alarm has set the time of detection: %s, %s', async (ask, facts) => {
    const chat = await afterOutage()
    model.says(calls(`${facts}slo note kind=timeline text="the alarm fired" time=10:04<10:04>${ask}`), wrote('No.'))
    const { text } = await chat.say(`the alarm fired 10:04${facts && ', it hit 40%'}${ask && '. seen this before?'}`)

    expect(text).toContain('Detected at 10:04')
  })

  test.each([
    ['mail went down, according to Pingdom', false],
    ['pingdom has it down', false],
    ['Pingdom paged us as mail went down', true],
  ])('takes no detection from a monitor that only dates the start: %s', async (line, isDetection) => {
    const chat = await afterOutage()
    const note = `slo note kind=timeline text="${line}" time=09:52<09:52>`
    const { text } = await chat.tell(`correction, 09:52: ${line}`, `slo facts start=09:52<09:52>; ${note}`)

    expect([text.includes('09:52'), text.includes('Detected')]).toEqual([true, isDetection])
  })

  test('has no arrows under it if the message corrects one outage and adds another', async () => {
    const chat = await afterOutage()
    model.says(
      calls('slo edit when=10:02-10:25<10:02-10:25>; slo tell when=13:00-13:10<13:00-13:10>; slo ask'),
      wrote('No.'),
    )
    const { text } = await chat.say('it was really 10:02-10:25, and down again 13:00-13:10. seen this before?')

    expect(text).toMatch(/^No\.[^→]*10:02 to 10:25[^→]*13:00[^→]*$/)
  })

  test.each([
    ['cloud.google.com/gke-nodepool=blue', true],
    ['topology.kubernetes.io/zone=a,app.kubernetes.io/name=mail', true],
    ['kubernetes.io.example.com/pool=blue', false],
    ['kubernetes.io/os=linux,example.com/pool=blue', false],
    ['https://cloud.google.com/pool=blue', false],
  ])('may only have %s if that is a well-known label', async (label, isShown) => {
    const chat = await afterOutage()
    model.says(calls('slo ask'), wrote(`Run \`kubectl get nodes -l ${label}\`.`))

    expect((await chat.say('which nodes are those?')).text.includes(label)).toBe(isShown)
  })

  test.each([
    ['10:00-10:20', 2],
    ['10:00-10:20 30%', 3],
  ])('may only say 100 percent of a full outage: %s', async (when, requests) => {
    const chat = await openReview()
    await chat.tell(`so mail fell over, ${when}`, `slo tell when="${when}"<${when}> service=mail`)
    model.says(calls('slo ask'), wrote('It was 20 minutes at 100%.'))
    await chat.say('why does that matter?')

    expect(model.requests).toHaveLength(requests)
  })
})
