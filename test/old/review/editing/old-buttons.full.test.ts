// An old button deletes no newer work, and what a button does delete comes back.

import fc from 'fast-check'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Input } from '../../../../src/core/input.ts'
import type { Outcome } from '../../../../src/core/outcome.ts'
import type { Poster } from '../../../../src/core/platform/adapter.ts'
import { buttonsIn } from '../../../../src/core/reply.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { ENGINES } from '../../../support/stores.ts'
import { openBot, remembering } from '../../../support/world.ts'

type Chat = ReturnType<typeof openChat>
const daysLater = (days: number) => ({ person: 'U2', now: FRIDAY.now.add({ hours: 24 * days }) })
const TOLD = '/slo tell when=14:02-14:49 || cause: a guess'
const LOGGED = '/slo set api 99.9 || /slo log api 14:02-14:49'

async function linesOf(chat: Chat, command = '/slo review', more = {}): Promise<string[]> {
  const { lines = [] } = (await chat.send({ command }, more)).answer as { lines?: { text: string }[] }
  return lines.map(({ text }) => text)
}

describe('starting over', () => {
  test('asks again after new lines, says what went, and has an Undo', async () => {
    const chat = openChat()
    const asked = await chat.say(`${TOLD} || start over`)
    await chat.say('fix: a bigger disk || lesson: watch the disk || action: add an alert')
    const before = (await chat.say('/slo review')).answer

    const again = await chat.press(asked.tokenOf('Yes'), daysLater(5))
    expect(again.text).toMatch(/That has changed since .* 1 outage and 4 lines would be gone/)
    const done = await chat.press(again.tokenOf('Yes'), daysLater(5))
    expect(done.text).toContain("I removed this review's 1 outage and 4 lines.")
    expect(await linesOf(chat)).toEqual([])
    expect((await chat.say('/slo actions')).text).not.toContain('add an alert')

    await chat.press(done.tokenOf('Undo'), daysLater(6))
    expect((await chat.say('/slo review')).answer).toEqual(before)
    expect((await chat.press(done.tokenOf('Undo'))).text).toContain('back already')
  })

  test("asks again for a released button, which can't tell what it was shown for", async () => {
    const chat = openChat()
    await chat.say(TOLD)

    expect((await chat.press('1!slo.start-over')).text).toContain('may have changed')
    expect(await linesOf(chat)).toEqual(['a guess'])
  })

  test('its Undo asks before it replaces the next review, which then has an Undo too', async () => {
    const chat = openChat()
    const done = await chat.agree(`${TOLD} || start over`)
    await chat.say('/slo tell when=10:00-10:20 || cause: a bad deploy')

    const asked = await chat.press(done.tokenOf('Undo'))
    const swapped = await chat.press(asked.tokenOf('Yes'))
    expect(await linesOf(chat)).toEqual(['a guess'])
    await chat.press(swapped.tokenOf('Undo'))
    expect(await linesOf(chat)).toEqual(['a bad deploy'])
  })
})

describe.each([
  [`${TOLD} || action: add an alert || drop action 1`, 'Yes', '/slo line action 1 text="buy a disk"'],
  [`${TOLD} || remove the outage`, 'Yes', '/slo edit end=15:00'],
  [`${TOLD} || it ended at 16:30`, 'Yes', '/slo edit end=15:00'],
  [`${TOLD} || /slo edit length=57m`, 'Move the start instead', '/slo edit start=13:30'],
  [`${LOGGED} || remove #1`, 'Yes', 'cause: the disk was full'],
  [`${LOGGED} || forget api`, 'Yes', 'cause: the disk was full'],
  ['/slo set api 99.9 a month', 'Calendar month', '/slo set api 99.95'],
  ['/concept term-save name=FOO meaning=orders', 'Remove', '/concept term-save name=FOO meaning=billing'],
  ['/quiz daily 09:00 UTC || could we maybe have the quiz at 10:00 instead', 'Yes', '/quiz daily 11:00 UTC'],
])('after “%s”, %s', (messages, label, change) => {
  test('acts days later if its subject is the same', async () => {
    const chat = openChat({ manager: true })
    const token = (await chat.say(messages)).tokenOf(label)

    expect((await chat.press(token, { ...daysLater(5), zone: async () => 'Asia/Tokyo' })).answer.code).toBeUndefined()
  })

  test(`asks once more after “${change}”`, async () => {
    const chat = openChat({ manager: true })
    const token = (await chat.say(messages)).tokenOf(label)
    await chat.say(change)

    const again = await chat.press(token, daysLater(5))
    expect(again.text).toContain('That has changed since I showed this button.')
    expect((await chat.press(again.tokenOf('Yes'), daysLater(5))).answer.code).toBeUndefined()
  })
})

const SLO_FILE = `version: prometheus/v1
service: api
slos:
  - name: availability
    objective: 99.5`
const TIMELINE = '14:02 api is down\n14:30 rolled back\n14:49 api recovered'

describe.each([
  ['policy?text=freeze', '/slo policy slow down', '/slo policy call the CTO'],
  ['weekly?when=off', '/slo set api 99.9 || /slo weekly mon 09:00', '/slo weekly fri 10:00'],
  ['connect?name=api&up=probe_success', '/slo set api 99.9', '/slo set api 99.95'],
  ['join?incident=1,2', `${LOGGED} || /slo log api 14:49-15:10 50%`, '/slo edit 2 end=15:20'],
  ['tell?when=14:02-15:30', TOLD, '/slo edit end=15:00'],
  ['note?kind=title&text=Disk', `${TOLD} || title: Deploy`, 'title: Network'],
  ['end?name=api', '/slo set api 99.9 || /slo log api since 15:00', '/slo end api 15:20 || /slo log api since 16:30'],
  [`paste?text=${TIMELINE}`, '/slo tell when=20m', '/slo edit length=35m'],
])('the button for %j', (call, messages, change) => {
  test('asks if it has no digest, again after a change, and then no more', async () => {
    const chat = openChat({ manager: true })
    await chat.say(messages)
    const asked = await chat.press(`1!slo.${call}`)
    expect(asked.text).toContain('That may have changed since')
    await chat.say(change)

    const again = await chat.press(asked.tokenOf('Yes'))
    expect(again.text).toContain('That has changed since')
    expect((await chat.press(again.tokenOf('Yes'))).text).not.toContain('changed since')
  })
})

test("an old menu of a timeline's lines asks before it replaces a time", async () => {
  const chat = openChat()
  const menu = await chat.say('10:00 looked at graphs\n10:10 called the db team\n10:30 had coffee')
  await chat.press(menu.tokenOf('10:30 had coffee'))

  expect((await chat.press(menu.tokenOf('10:10 called the db team'))).text).toContain('Should I change 10:30 to 10:10?')
})

test('an old Import asks before it replaces a newer target', async () => {
  const chat = openChat()
  const old = await chat.send({ say: 'import this', files: [{ name: 'slos.yaml', text: SLO_FILE }] })
  await chat.say('/slo set api-availability 99.99 || /slo set api 99.99')

  expect((await chat.press(old.tokenOf('Import'))).text).toMatch(/changed since .*99\.99%/)
})

test("a change to another line doesn't make a button ask again", async () => {
  const chat = openChat()
  const asked = await chat.say(`${TOLD} || action: add an alert || drop action 1`)
  await chat.say('fix: a bigger disk')
  await chat.press(asked.tokenOf('Yes'))

  expect(await linesOf(chat)).toEqual(['a guess', 'a bigger disk'])
})

test.each([
  [LOGGED, ''],
  ['/slo set api 99.9', '/slo log api 14:02-14:49 || '],
  ['/slo set api 99.9 || /slo import\nstart,end\n2026-11-18T14:02Z,2026-11-18T14:49Z', ''],
])('the yes to a late Undo of “%s” asks again after a new line, and can be taken back', async (messages, more) => {
  const chat = openChat()
  const said = await chat.say(messages)
  const made = said.labels.includes('Import') ? await chat.press(said.tokenOf('Import')) : said
  const asked = await chat.press(made.tokenOf('Undo'), daysLater(2))
  await chat.say(`${more}cause: the disk was full`)

  const again = await chat.press(asked.tokenOf('Yes'), daysLater(3))
  expect(again.text).toContain('changed since I showed this button')
  const done = await chat.press(again.tokenOf('Yes'), daysLater(3))
  expect(await linesOf(chat, '/slo review incident=1')).toEqual([])
  await chat.press(done.tokenOf('Bring it back'), daysLater(3))
  expect(await linesOf(chat, '/slo review incident=1')).toEqual(['the disk was full'])
})

test('a button that was shown to somebody who may not press it still acts for whoever may', async () => {
  const chat = openChat()
  await chat.say('/concept term-save name=FOO meaning=orders')
  const card = await chat.say('what is FOO?', { person: 'U2' })

  expect((await chat.press(card.tokenOf('Remove'))).answer.act).toBe('removed')
})

test('an action that is brought back gets a new number if its own is taken', async () => {
  const chat = openChat()
  const undone = await chat.say(`${TOLD} || action: add an alert || undo`)
  await chat.say('action: buy a disk')

  expect((await chat.press(undone.tokenOf('Bring it back'))).answer.lines).toMatchObject([{ number: 2 }])
})

/** Each "%" becomes a word that no other line has. */
const MESSAGES = [
  'cause: the % failed',
  'lesson: watch the %',
  'action: replace the %',
  'timeline: 14:20 restarted the %',
  '14:02 api is down, % alert\n14:10 paged for the %\n14:49 api is back, % fine',
  '/slo tell when=11:00-11:20',
  'it ended at 16:30',
  '/slo line cause drop',
  'drop action 1',
  '/slo line cause kind=lesson',
  'remove the outage',
  'forget api',
  'log it',
  'start over',
  'start a review',
  '/slo postmortem',
  '/slo review 1',
  '2026-11-10 UTC\n09:00 api is down, % alert\n09:30 api is back, % fine',
]

describe.each(ENGINES)('on $name', ({ fresh }) => {
  test('no press of any button loses a line, unless its reply says so and brings it back', async () => {
    const parts = remembering({ store: await fresh() })
    onTestFinished(parts.close)
    await parts.store()
    const seen = new Set<string>()
    const unpressed: string[] = []
    let [losses, cardButtons] = [0, 0]
    function keepButtons(reply: Reply): number {
      const all = reply.blocks.flatMap(buttonsIn)
      const tokens = all.flatMap(({ token }) => (seen.has(token) ? [] : token))
      for (const token of tokens) seen.add(token)
      unpressed.push(...tokens)
      return tokens.length
    }
    async function showCard(_workspace: string, _where: string, card: Reply) {
      cardButtons += keepButtons(card)
      return { outcome: 'posted', reference: 'C1/1' } as const
    }
    const poster: Poster = { post: showCard, edit: showCard }
    const bot = await openBot({ ...parts, cards: { poster, settleMs: 0 } })
    const withoutCards = await openBot(parts)
    async function answer(input: Input, asker: Asker): Promise<Outcome> {
      const outcome = await bot.answer(input, asker)
      keepButtons(outcome.reply)
      await outcome.updateCards?.()
      return outcome
    }
    let plays = 0

    async function play(isLogged: boolean, messages: string[], picks: Iterable<number>): Promise<void> {
      const workspace = `W${plays++}`
      const chat = openChat({ workspace, thread: 'T0' }, { ...bot, answer })
      const onlooker = openChat({ workspace }, withoutCards)
      seen.clear()
      unpressed.length = 0
      const history: string[] = []
      let [minutes, words, lastIncident] = [0, 0, 0]
      const who = () => ({ person: `U${minutes % 3}`, now: FRIDAY.now.add({ minutes: minutes++ }) })
      async function send(input: Input) {
        const reply = await chat.send(input, who())
        history.push(`> ${Object.values(input)[0]}\n${reply.text.split('\n', 2).join(' ')}`)
        for (const [, number] of reply.text.matchAll(/#(\d+)/g)) lastIncident = Math.max(lastIncident, Number(number))
        return reply
      }
      /** The lines that somebody can still find, in the thread or under a logged incident. */
      async function findable(): Promise<Set<string>> {
        // As a branch of the thread, so that looking changes nothing in it.
        const all = await linesOf(onlooker, '/slo review', {
          ...who(),
          conversation: { id: `look${minutes}`, before: 'T0' },
        })
        for (let number = 1; number <= lastIncident; number++)
          all.push(
            ...(await linesOf(onlooker, `/slo review incident=${number}`, { ...who(), conversation: undefined })),
          )
        return new Set(all)
      }

      const start = ['/slo set api 99.9', isLogged ? '/slo log api 14:02-14:49' : '/slo tell when=14:02-14:49']
      for (const message of [...start, 'cause: the % broke', ...messages])
        await send({ say: message.replaceAll('%', () => `node-${(words++ + 370).toString(36)}`) })
      let before = await findable()
      // Each of the review's buttons is pressed, in between those that the presses bring up.
      const ofReview = new Set(unpressed)
      for (const pick of picks) {
        minutes += pick % 300
        if (ofReview.size === 0) break
        const choices = pick % 3 === 0 ? unpressed : [...ofReview]
        const press = choices[Math.floor(pick / 6) % choices.length] ?? ''
        ofReview.delete(press)
        unpressed.splice(unpressed.indexOf(press), 1)
        let reply = await send({ press, on: 'public' })
        if (reply.labels.includes('Yes') && pick % 2 === 0)
          reply = await send({ press: reply.tokenOf('Yes'), on: 'public' })
        let after = await findable()
        if (!before.isSubsetOf(after)) {
          losses++
          expect(reply.text, history.join('\n')).toMatch(
            /I removed|Dropped|lines? will be erased|reviews went with it|earlier review isn't logged|earlier outage is still unconfirmed/,
          )
          const wayBack = ['Go back to it', 'Undo'].find((label) => reply.labels.includes(label)) ?? 'Bring it back'
          await send({ press: reply.tokenOf(wayBack), on: 'public' })
          after = await findable()
          expect([...before.difference(after)], history.join('\n')).toEqual([])
        }
        before = after
      }
    }

    const messages = fc.array(fc.constantFrom(...MESSAGES), { minLength: 5, maxLength: 10 })
    const picks = fc.infiniteStream(fc.noBias(fc.nat(9999)))
    await fc.assert(fc.asyncProperty(fc.boolean(), messages, picks, play), {
      numRuns: Number(process.env.FUZZ_RUNS ?? 8),
      endOnFailure: true,
    })
    expect(losses).toBeGreaterThan(5)
    expect(cardButtons).toBeGreaterThan(plays)
  })
})
