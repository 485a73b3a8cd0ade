// Commands, buttons and forms on the runner, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import type { Seen } from '../adapters/contract.ts'
import { chatOnDiscord } from '../adapters/discord/chat.ts'
import { chatOnSlack } from '../adapters/slack/chat.ts'
import { only, tokenOf, withRunbook } from '../support/chat.ts'

/** A press may also change or remove its own message. */
const posted = (seen: readonly Seen[]): Seen => only(seen.filter(({ how }) => how === 'posted'))

const VERDICT = /^(?:Right: A|Wrong: you chose A)/

describe.each([
  ['Slack', chatOnSlack],
  ['Discord', chatOnDiscord],
])('on %s', (_, open) => {
  test('a term is explained to its asker, or to everybody after a mention', async () => {
    const chat = await open()
    const text = expect.stringContaining('CAP theorem')

    expect(await chat.command('/concept', 'cap')).toMatchObject([{ to: 'asker', text }])
    expect(await chat.mention('/concept cap')).toMatchObject([{ to: 'place', text }])
    expect(only(await chat.menu('Explain terms', 'we had a split brain')).text).toContain('Split brain:')
  })

  test('a budget shows its working, and only whoever shared it can take it back', async () => {
    const chat = await open()
    const answer = only(await chat.command('/budget left', '99.9', '30d', '47m'))
    const working = only(await chat.press(answer, 'Show the working'))
    const shared = posted(await chat.press(working, 'Share'))

    expect(answer.text).toContain('Over budget by 4 minutes')
    expect(working).toMatchObject({ to: 'asker', how: 'replaced', text: expect.stringContaining('×') })
    expect(shared).toMatchObject({ to: 'place', text: expect.stringMatching(/Over budget.*Shared by ada/is) })
    expect(only(await chat.press(shared, 'Take back', 'bob')).text).toContain('Only the person who shared')
    expect(await chat.press(shared, 'Take back')).toMatchObject([{ to: 'place', how: 'removed' }])
  })

  test('a call that is too long for its button is stored', async () => {
    const chat = await open()
    const system = 'checkout-frontend 99.9, payment-gateway 99.95, inventory 99.99, orders 99.95, message-broker 99.9'
    const answer = only(await chat.command('/availability compose', system))
    const working = only(await chat.press(answer, 'Show the working'))

    expect(tokenOf(answer, 'Show the working')).not.toContain('checkout')
    expect(working.text).toMatch(/^99\.69% available with checkout-frontend.*Assumptions/s)
  })

  test('a calculator takes its missing numbers from a form', async () => {
    const chat = await open()
    const form = only(await chat.press(only(await chat.command('/calc', 'fan-out')), 'Fill it in'))

    expect(form).toMatchObject({ how: 'form', fields: ['slow', 'calls'] })
    expect(only(await chat.fill(form, { slow: '1%', calls: '50' })).text).toContain('39% of requests are slow')
  })

  test('a form says what is wrong with a value, and saves the right one', async () => {
    const chat = await open()
    const form = only(await chat.command('/nines zone'))
    const refused = only(await chat.fill(form, { zone: 'Mars/Olympus' }))
    // Discord can't show an error in a form.
    const again = refused.how === 'form' ? refused : only(await chat.press(refused, 'Back to the form'))

    expect(refused.text).toContain("I don't know the time zone “Mars/Olympus”")
    expect(again).toMatchObject({ how: 'form', fields: ['zone'] })
    expect(only(await chat.fill(form, { zone: 'europe/berlin' })).text).toContain('is now Europe/Berlin')
    expect(posted(await chat.command('/quiz daily', '09:00')).text).toContain('09:00 Berlin time')
  })

  test('Undo takes a schedule back, with the buttons that built on it', async () => {
    const chat = await open()
    const receipt = only(await chat.command('/quiz daily', '09:00', 'UTC'))
    const undone = await chat.press(receipt, 'Undo')

    expect(receipt).toMatchObject({ to: 'place', text: expect.stringContaining('One question at 09:00 UTC') })
    expect(posted(undone).text).toContain('Undone.')
    expect(undone.find(({ how }) => how === 'replaced')?.buttons).toEqual([])
    expect(only(await chat.command('/quiz show')).text).toContain("There's no daily question")
  })

  test('a guessed write waits for a Yes', async () => {
    const chat = await open()
    const question = only(await chat.mention('/quiz 10:00 UTC'))

    expect(question.text).toContain('Should I go ahead?')
    expect(only(await chat.mention('/quiz show')).text).toContain("There's no daily question")
    expect(posted(await chat.press(question, 'Yes')).text).toContain('Set. One question at 10:00 UTC')
  })

  test('a button asks again if what it would overwrite has changed', async () => {
    const chat = await open()
    await chat.mention('/quiz daily 09:00 UTC')
    const question = only(await chat.mention('/quiz 10:00 UTC'))
    await chat.mention('/quiz daily 11:00 UTC')
    const again = only(await chat.press(question, 'Yes'))

    expect(again.text).toContain('That has changed since I showed this button')
    expect(only(await chat.mention('/quiz show')).text).toContain('at 11:00 UTC')
    expect(posted(await chat.press(again, 'Yes')).text).toContain('Set. One question at 10:00 UTC')
  })

  test('a practice question is judged in private', async () => {
    const chat = await open()
    const question = only(await chat.command('/quiz practice'))

    expect(await chat.press(question, 'A')).toMatchObject([{ to: 'asker', text: expect.stringMatching(VERDICT) }])
  })

  test('the daily question is posted once when it is due, and can be answered', async () => {
    const chat = await open()
    const due = Temporal.Now.zonedDateTimeISO('UTC').add({ hours: 2 }).round('hour')
    await chat.command('/quiz daily', due.toPlainTime().toString({ smallestUnit: 'minute' }), 'UTC')

    expect(await chat.tick(due.toInstant().subtract({ minutes: 5 }))).toEqual([])
    const question = only(await chat.tick(due.toInstant()))
    expect(question).toMatchObject({ to: 'place', text: expect.stringContaining('Quiz') })
    expect(await chat.tick(due.toInstant().add({ minutes: 1 }))).toEqual([])
    expect(posted(await chat.press(question, 'A', 'bob'))).toMatchObject({
      to: 'asker',
      text: expect.stringMatching(VERDICT),
    })
  })

  test('a search quotes a document of the folder, and reads on', async () => {
    const chat = await open(withRunbook())
    const first = only(await chat.command('/nines search', 'disk almost full'))

    expect(first.text).toContain('volume 1,')
    expect(first.text).not.toContain('volume 40,')
    expect(only(await chat.press(first, 'Read on')).text).toContain('volume 40,')
  })

  test("an alert's runbook is shown to everybody", async () => {
    const chat = await open(withRunbook())

    expect(await chat.menu('Find the runbook', '[FIRING:1] DiskAlmostFull')).toMatchObject([
      { to: 'place', text: expect.stringContaining('From Disk almost full') },
    ])
  })

  test("Log as incident opens the outage's form", async () => {
    const chat = await open()
    await chat.mention('/slo set checkout 99.9 30d')

    expect(only(await chat.menu('Log as incident', 'down 47 minutes')).how).toBe('form')
  })
})

test('Discord completes terms and calculators', async () => {
  const chat = await chatOnDiscord()

  expect(await chat.complete('/concept', 'quor')).toContainEqual(expect.stringMatching(/^Quorum/))
  expect(await chat.complete('/calc', 'fan')).toEqual([expect.stringMatching(/^fan-out/)])
})
