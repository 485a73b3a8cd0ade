// A review keeps people's whole sentences, whichever words of them the tagger marks.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Piece, wholeLines } from '../../../../src/old/english/review/whole-lines.ts'
import { words } from '../../../../src/values/scan/words.ts'
import { openChat } from '../../../support/channel.ts'

const TOLD = '/slo set checkout 99.9 30d || checkout was down today from 10:00 to 10:40'
const SEED = { seed: Number(process.env.SEED ?? 1) }

async function linesAfter(messages: string): Promise<string[]> {
  const { answer } = await openChat().say(`${TOLD} || ${messages} || /slo review summary`)
  return (answer.lines as { kind: string; text: string }[]).map(({ kind, text }) => `${kind}: ${text}`)
}

const documentAfter = async (messages: string): Promise<string> =>
  `${(await openChat().say(`${TOLD} || ${messages} || /slo postmortem`)).answer.markdown}`

test('a correction that names both times moves the step', async () => {
  const document = await documentAfter(
    'at 10:15 we drained the node || correction, the node was drained 10:22. 10:15 is when we agreed on it',
  )

  expect(document).toMatch(/10:22.*we drained the node/)
})

test.each([
  ['actions: me: pin the image. Priya: add a restore drill', [/^action: pin the image$/, /add a restore drill$/]],
  [
    'actions: me, pin the image. Priya, a restore drill each month',
    [/^action: pin the image$/, /a restore drill each month$/],
  ],
  ['action: test the pager weekly, no owner for that yet', [/^action: test the pager weekly, no owner for that yet$/]],
])("nobody gets another's action from %j", async (said, expected) => {
  expect(await linesAfter(said)).toEqual(expected.map((each) => expect.stringMatching(each)))
})

describe('a line is whole', () => {
  test('wherever its parts begin and end, each word is in a line, and a line ends with its clause', () => {
    const clause = fc.record({
      length: fc.integer({ min: 1, max: 6 }),
      from: fc.nat(5),
      count: fc.integer({ min: 1, max: 6 }),
      kind: fc.constantFrom(undefined, 'cause', 'fix', 'timeline', 'guess', 'unsorted', 'lesson' as const),
      joint: fc.constantFrom(', ', ' and ', ', but ', '; ', ' - '),
    })
    const property = fc.property(fc.array(clause, { minLength: 1, maxLength: 5 }), (clauses) => {
      let text = ''
      const pieces: Piece[] = []
      const said = clauses.map(({ length, from, count, kind, joint }, nth) => {
        const own = Array.from({ length }, (_, at) => `w${nth}x${at}`).join(' ')
        text += nth > 0 ? joint : ''
        const [first, last] = [from % length, Math.min(length, (from % length) + count)]
        if (kind) pieces.push({ kind, from: text.length + 5 * first, to: text.length + 5 * last - 1 })
        text += own
        return own
      })
      fc.pre(pieces.length > 0)
      const lines = wholeLines(text, pieces)

      for (const each of said) expect(lines.filter((line) => line.text.includes(each))).toHaveLength(1)
    })
    fc.assert(property, { ...SEED, numRuns: 500 })
  })

  test('a sentence that is kept loses only its lead-in, its joints, its owner and its day', async () => {
    const sentence = fc.tuple(
      fc.constantFrom(
        ['root cause was ', 'a stale lock on the invoices table'],
        ['the fix was ', 'rolling back the schema change'],
        ['', 'Noor cordoned the node at 10:12 by hand'],
        ['', 'we suspected the payment provider'],
        ['', 'the canary only gets internal traffic'],
        ['the lesson is that ', 'staging needs realistic data'],
        ['Mia will ', 'add an alert on lock waits', ' by Friday'],
      ),
      fc.constantFrom(
        '',
        ', which surprised the storage team',
        ' (see https://wiki.example.com/a?b=1, second graph)',
        ', although the dashboards looked healthy',
        ' and the vendor agrees',
        ', mostly in the Frankfurt cluster',
      ),
    )
    const property = fc.asyncProperty(sentence, async ([[lead, own, day = ''], rest]) => {
      const kept = words((await linesAfter(`${lead}${own}${day}${rest}`)).join(' '))

      expect(words(`${own}${rest}`).filter((word) => word !== 'and' && !kept.includes(word))).toEqual([])
    })
    await fc.assert(property, { ...SEED, numRuns: 30 })
  })

  test.each([
    ['root cause was a full disk on the primary', ['cause: a full disk on the primary']],
    [
      'Oskar could you move the seat map to its own cluster in the next three weeks?',
      ['action: move the seat map to its own cluster'],
    ],
    [
      'we suspected the bank gateway. we crossed that off, their sandbox answered normally',
      ['guess: we suspected the bank gateway. we crossed that off, their sandbox answered normally'],
    ],
    [
      'the cert on the proxy had expired. nobody owned the renewal',
      ['cause: the cert on the proxy had expired', 'factor: nobody owned the renewal'],
    ],
  ])('%s', async (said, lines) => {
    expect(await linesAfter(said)).toEqual(lines)
  })

  test('it has its author, also after somebody else has reworded it', async () => {
    const chat = openChat()
    await chat.say(`${TOLD} || I paused the importer at 10:12`, { person: 'UANA' })
    await chat.say('/slo line 10:12 text="I paused both importers"', { person: 'UBEN' })

    const { answer } = await chat.say('/slo postmortem', {
      names: async (people) => new Map(people.map((id) => [id, id])),
    })

    expect(answer.markdown).toMatch(/10:12: @?UANA: I paused both importers/)
  })
})

describe('an attempt that failed', () => {
  test.each([
    "i thought it was the deploy so i rolled that back at 10:05, didn't help",
    'we doubled the workers first. no luck, they all hung too',
    'restarting the auth pods did nothing',
    'flushed the cache at 10:15 and it fell over again right away',
  ])('is never the fix, the end or a relapse: %s', async (said) => {
    expect(await linesAfter(said)).toEqual([`tried: ${said}`])
    expect((await openChat().say(`${TOLD} || ${said} || what did it cost?`)).answer).not.toHaveProperty('doubts')
  })

  test('leaves a relapse after the end a relapse', async () => {
    const { text } = await openChat().say(`${TOLD} || we redeployed at 11:15 and it went down again`)

    expect(text).toMatch(/Down again/)
  })

  test('differs from one that worked', async () => {
    expect(await linesAfter('we fixed it by restarting the auth pods, no errors since')).toEqual([
      'fix: restarting the auth pods, no errors since',
    ])
  })
})

describe('a statement about the incident is never met with silence', () => {
  test.each([
    ['customers were getting empty results, no errors, which is why the alerts stayed quiet', 'impact'],
    ['Tom pushed it without review again, which is how it got to prod', 'unsorted'],
    ['the log said ```ERROR swap: 0 docs. continuing? yes\n  at swap.py:41```', 'note'],
  ])('%s', async (said, kind) => {
    expect(await linesAfter(said)).toEqual([`${kind}: ${said}`])
  })

  test.each(['lol what a morning', 'thanks all, great work', 'anyway, see you all tomorrow'])(
    'but talk is: %s',
    async (said) => {
      expect((await openChat().say(`${TOLD} || ${said}`)).text).toBe('')
    },
  )

  test.each(['what did we try?', 'what has been tried?'])('%s', async (asked) => {
    const { text } = await openChat().say(`${TOLD} || restarting the auth pods did nothing || ${asked}`)

    expect(text).toMatch(/^Tried: “restarting the auth pods did nothing”/)
  })
})

describe("a postmortem's summary", () => {
  const SYMPTOM = 'first alarm at 10:04, the resize pods were getting oom killed'
  const UNNAMED = 'a decoder upgrade loaded whole files into memory'

  test('states the cause that people named, and no other', async () => {
    const document = await documentAfter(`${SYMPTOM} || root cause is a decoder upgrade`)

    expect(document).toMatch(/^# Postmortem: .*\(a decoder upgrade\)/)
    expect(document).toContain('Cause: a decoder upgrade.')
    expect(document).not.toMatch(/cause:\W*the resize pods/i)
  })

  test.each([`${SYMPTOM} || ${UNNAMED}`, `${UNNAMED} || ${SYMPTOM}`])(
    'otherwise quotes the one that the rest bears out: %s',
    async (said) => {
      const document = await documentAfter(`${said} || action: pin the decoder`)

      expect(document).toContain(`wrote: “${UNNAMED}”`)
      expect(document).not.toMatch(/cause:/i)
    },
  )

  test('states a cause once it is confirmed, and Undo takes that back', async () => {
    const chat = openChat()
    const kept = await chat.say(`${TOLD} || ${UNNAMED}`)
    const confirmed = await chat.send({ press: kept.tokenOf("It's the cause"), on: 'public' })

    expect((await chat.say('/slo postmortem')).answer.markdown).toContain(`Cause: ${UNNAMED}.`)
    await chat.send({ press: confirmed.tokenOf('Undo'), on: 'public' })
    expect((await chat.say('/slo postmortem')).answer.markdown).toContain(`wrote: “${UNNAMED}”`)
  })

  test('keeps suspicions in their order under one heading, and calls none open', async () => {
    const document = await documentAfter('guess: the bank gateway || ruled out: DNS || maybe it was the cache')

    expect(document).toMatch(
      /## What was suspected\s+- Guess: the bank gateway\n- Ruled out: DNS\n- .*maybe it was the cache/,
    )
    expect(document).not.toMatch(/confirmed/)
  })
})

describe('a correction arrives', () => {
  const outageAfter = async (messages: string) => {
    const { answer } = await openChat().say(`/slo set wiki 99 30d || ${messages} || /slo review summary`)
    return (answer.incidents as object[])[0]
  }

  test.each([
    ['from 09:15 to around ten || got the precise finish from the logs, 09:51', { seconds: 36 * 60 }],
    ['from about 9 to 09:45 || the first error is at 09:07', { seconds: 38 * 60 }],
    ['from 09:15 to 10:00 || it was over at 09:51 for the EU', { seconds: 45 * 60 }],
    ['from 09:00 to 11:00 || it was twenty minutes before anybody spotted it', { detected: '2026-11-20T08:20:00Z' }],
    ['from 09:00 to 10:00 || the cron ran again at 10:20 and made more locks', { seconds: 3600, share: 1 }],
    ['from 09:00 to 10:00 || a half-finished script broke it', { share: 1 }],
  ])('down %s', async (said, outage) => {
    expect(await outageAfter(`wiki was down today ${said}`)).toMatchObject(outage)
  })

  test.each([
    [
      'the schema change we made on monday',
      'that change was tuesday not monday btw',
      'the schema change we made on tuesday',
    ],
    [
      'the schema change we made on monday',
      'sorry, the schema change was on tuesday',
      'the schema change we made on tuesday',
    ],
    [
      'the nightly reindex swapped the alias',
      "correction, it's the weekly reindex, not the nightly one",
      'the weekly reindex swapped the alias',
    ],
    [
      'nobody renewed it since Pat left',
      "oh and it wasn't Pat who left, it was Sam",
      'nobody renewed it since Sam left',
    ],
    [
      'a lock on orders',
      'sorry it was the payments table not orders',
      'a lock on orders (corrected later: "sorry it was the payments table not orders")',
    ],
  ])('%s: %s', async (cause, said, corrected) => {
    const told = `wiki was down yesterday from 09:00 to 10:00 || cause: ${cause}`

    expect(await linesAfter(`cause: ${cause} || ${said}`)).toEqual([`cause: ${corrected}`])
    expect(await outageAfter(`${told} || ${said}`)).toEqual(await outageAfter(told))
  })

  test("the outage's own day still moves, although a line names it", async () => {
    const told = 'wiki was down on monday from 09:00 to 10:00 || cause: the deploy on monday'

    expect(await outageAfter(`${told} || sorry, it was tuesday not monday`)).toMatchObject({
      from: '2026-11-17T08:00:00Z',
    })
  })
})

test.each([
  ['did this meet the RTO?', /^It lasted 40 minutes, but I can't find your RTO/],
  ['our RTO is 30 minutes || did the outage stay within our RTO', /^It lasted 40 minutes, which is over an RTO of 30/],
  ['was it within the RTO of 1 hour?', /^It lasted 40 minutes, which is within an RTO of/],
  ['were we within our RPO?', /^I can't tell/],
  ['did this breach the latency SLO?', /^I can't tell/],
  ['did this meet the SLO?', /within 99\.9%/],
  ["cause: a full disk || what's MTTR? || what was ours?", /40 minutes to recover/],
  ['cause: a full disk || what is RPO || what was ours?', /^I can't tell/],
  ['we ruled out the geocoder || so did the geocoder play a part or not?', /^Ruled out: .*geocoder/],
  ['irl how many more 1 min outages can checkout take', /3 more outages/],
])('a question gets no other one’s answer: %s', async (asked, expected) => {
  expect((await openChat().say(`${TOLD} || ${asked}`)).text).toMatch(expected)
})

test('another value for a what-if that got a question back changes nothing', async () => {
  const chat = openChat()
  await chat.say(`${TOLD} || what if it had hit evryone || or just half`)

  expect((await chat.say('what did it cost?')).text).toMatch(/40 of 43 minutes/)
})

describe('a postmortem reads like a document', () => {
  test('its doubts stand beside it', async () => {
    const { text, answer, labels } = await openChat().say(
      `${TOLD} || it was over at 10:35 for the EU || /slo postmortem`,
    )

    expect(answer.markdown).not.toContain('?')
    expect(answer.markdown).toContain("aren't confirmed")
    expect(text).toContain('Was it over at 10:35?')
    expect(labels).toContain('Over at 10:35')
  })

  test('it has no emoji codes, but keeps what only looks like one', async () => {
    const document = await documentAfter('lesson: :fire: test `a :b: c` on host:db:5432 at 10:20:30 :sweat_smile::+1:')

    expect(document).toContain('- test `a :b: c` on host:db:5432 at 10:20:30\n')
  })

  test.each([
    ['https://git.example.com/pull/412?x=1', '<https://git.example.com/pull/412?x=1>'],
    ['```DROP INDEX a;\n  VACUUM;```', '```\nDROP INDEX a;\n  VACUUM;\n```'],
  ])('%s stays whole, and out of the title', async (pasted, shown) => {
    const documents = [
      await documentAfter(`root cause was a bad merge ${pasted}`),
      await documentAfter(`cause: this ${pasted}`),
    ]

    for (const document of documents) {
      expect(document).toContain(shown)
      expect(document).toMatch(/^# Postmortem: checkout was down for 40 minutes\n/)
    }
  })

  test('it says what happened', async () => {
    const { answer } = await openChat().say(
      '/slo set shop 99 30d || shop had errors today 10:00 to 10:40 || impact: carts came up empty || /slo postmortem',
    )

    expect(answer.markdown).toMatch(/shop had an incident from 10:00 .*\(40 minutes\)\. Impact: carts came up empty\./)
    expect(await documentAfter('impact: carts came up empty')).toContain('checkout was down from 10:00')
  })
})

test("a sum on a saved SLO's balance names the outage that waits for a yes", async () => {
  const { text } = await openChat().say(
    '/slo set api 99.9 30d || /slo set web 99.5 30d || /slo log api today 09:00-09:05 || ^log web down yesterday 15:25-15:42, evrything 500ing || it came back later, part of the same mess. log api yesterday 17:10-18:01 20% of requests || cause: cold caches || irl how many more 5 min outages can api take',
  )

  expect(text).toMatch(/^If you (?:count|leave out an outage that nobody has confirmed)/)
})
