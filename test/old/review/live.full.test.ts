// A review while its incident runs, and what a team says around it: updates, relapses, zones, tickets and offers that wait.

import { describe, expect, test } from 'vitest'
import { mention } from '../../../src/format/mentions.ts'
import { openChat, played } from '../../support/channel.ts'

const SET = '/slo set api 99.9 30d'
const PASTE = '14:02 errors start\n14:10 paged\n14:49 recovered'

const at = (time: string) => ({ now: Temporal.Instant.from(`2026-11-20T${time}:00+01:00`) })
const slo = (form: string, raw: Record<string, string>) => ({ call: { command: 'slo', form, raw } })

describe.each([
  ['logged', `${SET} || api went down at 12:00`],
  ['only told', 'down since 12:00, still ongoing. slo is 99.9 over 30d'],
])('a running outage that is %s', (_, opening) => {
  async function running() {
    const chat = openChat()
    await chat.say(opening, at('12:06'))
    return chat
  }

  test('counts up to now', async () => {
    const chat = await running()

    expect((await chat.say('what did it cost so far?', at('12:55'))).text).toContain('Over budget by 12 minutes')
  })

  test.each(['cost', 'left', 'used', 'met'])('says when the budget runs out, if asked for %s', async (what) => {
    const chat = await running()

    expect((await chat.send(slo('measure', { what }), at('12:18'))).text).toContain('runs out at about 12:43')
    await chat.send(slo('edit', { phase: 'since 12:20', share: '50%' }), at('12:21'))
    expect((await chat.send(slo('measure', { what }), at('12:30'))).text).toContain('runs out at about 13:06')
    expect((await chat.send(slo('measure', { what }), at('13:30'))).text).not.toContain('runs out')
  })

  test("gives its updates their message's time, also if their button is pressed later", async () => {
    const chat = await running()
    const offer = await chat.send(slo('remark', { text: 'found it, cert expired. reissuing now' }), at('12:12'))
    await chat.press(offer.tokenOf('Timeline only'), at('12:15'))
    await chat.say('guess: dns || ruled out: dns || lesson: watch the certs', at('12:20'))
    const { answer } = await chat.say('/slo review summary', at('12:21'))

    expect((answer.lines as { kind: string; at?: string }[]).map(({ kind, at }) => [kind, at?.slice(11, 16)])).toEqual([
      ['timeline', '11:12'],
      ['guess', '11:20'],
      ['ruled-out', '11:20'],
      ['lesson', undefined],
    ])
    expect(answer.missing).toContain('the root cause')
  })

  test('ends, is reopened, and relapses as one incident', async () => {
    const chat = await running()

    expect((await chat.say("it's back", at('12:20'))).text).toMatch(/Back at 1[02]:20, after 20 minutes/)
    expect((await chat.say("it's still down", at('12:25'))).text).toMatch(/^Reopened/)
    await chat.say("it's back", at('12:30'))
    expect((await chat.say('down again', at('12:40'))).text).toMatch(/^Reopened/)
    expect((await chat.say('/slo review summary', at('12:45'))).answer.incidents).toMatchObject([
      { seconds: 35 * 60, running: true, phases: [{}, {}] },
    ])
  })

  test("isn't ended by somebody who is back", async () => {
    const chat = await running()
    await chat.say('Mia is back', at('12:20'))

    expect((await chat.say('/slo review summary', at('12:21'))).answer.incidents).toMatchObject([{ running: true }])
  })
})

test('a line without a time asks for one, and takes "just now"', async () => {
  const { chat, lines } = await played(`${SET} || ${PASTE}`)
  await chat.send(slo('note', { kind: 'timeline', text: 'flushed the cache' }))
  await chat.say('just now || timeline: told support just now')

  expect((await lines('timeline')).slice(-2)).toMatchObject([
    { at: '2026-11-20T16:00:00Z' },
    { at: '2026-11-20T16:00:00Z' },
  ])
})

describe("a bare time from somebody whose zone isn't the review's", () => {
  const london = { person: 'U2', zone: async () => 'Europe/London' }

  test.each([
    [
      'it ended at 13:55',
      'End 14:49 → 14:55, so 47 → 53 minutes. Over budget by 10 minutes (99.9% over 30 days).\nI took 13:55 as London time, which is 14:55 Berlin time.',
    ],
    [
      'it ended at 14:55',
      'End 14:49 → 14:55, so 47 → 53 minutes. Over budget by 10 minutes (99.9% over 30 days).\nI took 14:55 as Berlin time.',
    ],
    ['timeline: 13:20 rolled back', 'I took 13:20 as London time, which is 14:20 Berlin time.'],
  ])('in %j takes the reading that fits, and says so', async (said, expected) => {
    const { chat, record } = await played(`${SET} || /slo log api 14:02-14:49`)

    expect((await chat.say(said, london)).text).toContain(expected)
    expect(await record()).toMatchObject({ zone: 'Europe/Berlin' })
  })

  test.each([
    ['14:00-16:00 50%', 'Berlin time', 300],
    ['13:00-15:00 50%', 'London time, which is 14:00 Berlin time', 300],
  ])('in %j is the one that the record has to the minute', async (phase, zone, minutes) => {
    const { chat } = await played(`${SET} || /slo log api 10:00-14:00`)
    const { text, answer } = await chat.send(slo('what-if', { phase }), london)

    expect(text).toContain(`as ${zone}.`)
    expect(answer.spentSeconds).toBe(minutes * 60)
  })

  test.each(['14:05-16:00 50%', 'since 15:50'])('is asked about in %j, where nearer says nothing', async (phase) => {
    const { chat } = await played(`${SET} || /slo log api 10:00-${phase.includes('-') ? '14:00' : '15:40'}`)

    expect((await chat.send(slo('edit', { phase }), london)).labels).toEqual(['Berlin time', 'London time'])
  })

  test.each([
    ['London time', '11:30'],
    ['Berlin time', '10:30'],
  ])('is asked about if both fit, and then taken as %s', async (zone, utc) => {
    const { chat, record } = await played(`${SET} || /slo log api 10:00-14:00`)
    for (const said of ['timeline: 11:30 rolled back', '/slo edit detected=11:35'])
      await chat.press((await chat.say(said, london)).tokenOf(zone), london)

    expect(await record()).toMatchObject({
      zone: 'Europe/Berlin',
      incidents: [{ detected: `2026-11-20T${utc.replace(':30', ':35')}:00Z` }],
      lines: [{ text: 'rolled back', at: `2026-11-20T${utc}:00Z` }],
    })
  })
})

test('the card and the postmortem say what waits for a press, until it is pressed or left out', async () => {
  const { chat, reply } = await played(`${SET} || ${PASTE} || customers started seeing errors around 14:05`)
  await chat.send(slo('remark', { text: 'the cert had expired', kind: 'cause' }))
  await chat.say('fix: a new cert')

  expect((await chat.say('/slo review card')).text).toMatch(/Did it start at 14:05\?.*Not counted: the cause\./s)
  await chat.press(reply.tokenOf('Started at 14:05'))
  const postmortem = await chat.say('/slo postmortem')
  expect(postmortem.answer.markdown).toContain('nobody has confirmed it yet: the cause.')
  await chat.press(postmortem.tokenOf('Leave that out'))
  expect((await chat.say('/slo postmortem')).text).not.toMatch(/\bconfirmed/)
})

test('the summary of an old incident has the budget of its own time', async () => {
  const { chat } = await played(`${SET} || /slo log api 2026-08-20 10:00-10:18 || /slo log api 2026-11-10 10:00-11:00`)

  expect((await chat.say('^/slo review 1 summary')).text).toContain('25 minutes of error budget left when it was over')
  expect((await chat.say('^/slo review 2 summary')).text).toContain('Over budget by 17 minutes as of today')
})

test.each(['link action 1 to OPS-412', '/slo line action 1 to OPS-412', '/slo line action 1 owner=OPS-412'])(
  '%j sets the ticket and keeps the owner',
  async (said) => {
    const { chat, lines } = await played(`${SET} || ${PASTE} || action: add fencing, Mia, by Friday || ${said}`)

    expect(await lines('action')).toMatchObject([{ text: 'add fencing', owner: 'Mia', ticket: 'OPS-412' }])
    expect((await chat.say('/slo actions csv')).text).toMatch(/,link,ticket\n.*,OPS-412/)
  },
)

test('a second owner is kept or asked about, and never dropped', async () => {
  const { chat, lines } = await played(`${SET} || ${PASTE} || action: add fencing || assign action 1 to Mia and Raj`)

  expect((await chat.say(`assign action 1 to ${mention('U7')} and Raj`)).text).toContain('one person or team')
  expect(await lines('action')).toMatchObject([{ owner: 'Mia and Raj' }])
})

test('a target that was pressed is not asked for again', async () => {
  const { chat } = await played(`${PASTE} || what did that cost?`, '99.9')

  expect((await chat.say('log it || 100% || checkout')).text).toContain('Logged #1 on checkout')
})

test.each([`${SET} || ${PASTE} || log it || 100%`, `${PASTE} || SLO 99.9 over 30 days || log it || 100% || api`])(
  'Undo after %j leaves the outage in the review',
  async (messages) => {
    const { record } = await played(messages, 'Undo')

    expect((await record()).incidents).toMatchObject([{ id: 0, seconds: 2820 }])
  },
)

test('a new length can move the start instead, and does if the outage has only just ended', async () => {
  const { record } = await played(`${SET} || ${PASTE} || no, it was 57`, 'Move the start instead')
  const fresh = await played(`${SET} || /slo log api 16:45-17:00 || /slo edit 20m`)

  expect((await record()).incidents).toMatchObject([{ from: '2026-11-20T12:52:00Z', to: '2026-11-20T13:49:00Z' }])
  expect(fresh.reply.text).toContain('Start 16:45 → 16:40')
})

test('what went well is no lesson', async () => {
  const { record } = await played(`${PASTE} || went well: the page came fast`)

  expect((await record()).missing).toContain('lessons')
})

test('a review names its service and target before any SLO is saved, also beside another SLO', async () => {
  const { chat } = await played('/slo set web 99.5')
  await chat.send(slo('tell', { when: '14:02-14:49', service: 'billing', target: '99.9' }))

  expect((await chat.say('/slo review card')).text).toMatch(/^billing was down[\s\S]*Took 109%/)
  expect((await chat.say('/slo log')).text).toContain('Logged #1 on billing')
  expect(await chat.spent('web')).toBe(0)
})

test('a guess and its verdict share a heading in the postmortem', async () => {
  const { reply } = await played(
    `${PASTE} || guess: ddos || guess: a bad deploy || ruled out: ddos, traffic was flat || /slo postmortem`,
  )

  expect(reply.answer.markdown).toContain(
    '## What was suspected\n\n- Guess: ddos\n- Guess: a bad deploy\n- Ruled out: ddos, traffic was flat\n',
  )
})

test('without a saved SLO, a review knows its service from the first message', async () => {
  const chat = openChat()
  await chat.say('api down since 12:00, still ongoing. slo is 99.9 over 30d', at('12:06'))

  expect((await chat.say('api is back', at('12:20'))).text).toMatch(/Back at 1[02]:20, after 20 minutes/)
  expect((await chat.say('api is still down', at('12:55'))).text).toContain('Over budget by 12 minutes')
  expect((await chat.say('sev 1', at('12:56'))).text).toBe('Severity: SEV1.')
})

test('a what-if in words moves the step that it names', async () => {
  const { reply } = await played(
    `${SET} || 10:00 errors start\n11:00 decided to restore\n12:00 recovered || what if we had gone for the restore at 10:15 instead of 11:00`,
  )

  expect(reply.text).toContain('saved 45 minutes')
})

test("a what-if that names its end isn't lengthened by a later detection as well", async () => {
  const { chat } = await played(`${SET} || ${PASTE}`)
  const { answer } = await chat.send(slo('what-if', { detected: '14:40', end: '15:02' }))

  expect(answer.spentSeconds).toBe(3600)
})

test.each(['tell', 'log'])('the phases of one incident are compared with each other, after %s', async (form) => {
  const { chat } = await played(SET)
  await chat.send(slo(form, { name: 'api', phases: '09:00-09:14; 09:30-09:46 50%' }))
  const { text } = await chat.send(slo('measure', { what: 'compare' }))

  expect(text).toMatch(/first phase \(from 09:00\) took .*\(14 of 43.*second phase \(from 09:30\) took .*\(8 of 43/)
})

test("a timeline says that it doesn't count a share that one of its lines has", async () => {
  const { reply } = await played('02:14 all searches start failing\n02:44 30% still failing\n03:24 back to normal')

  expect(reply.text).toContain('its cost is an upper bound until you give me the share')
})

test('a guess that is ruled out with a reason is one change, and removes nothing', async () => {
  const { chat } = await played(`${PASTE} || guess: the CDN`)
  const { text } = await chat.send(
    slo('line', { line: 'guess 1', kind: 'ruled-out', text: 'the CDN; origin fails too' }),
  )

  expect(text).toBe('Ruled out: the CDN; origin fails too.')
})

test('released buttons still take a change back', async () => {
  const { chat, record } = await played(`${PASTE.replace('errors start', 'site down')} || /slo tell target=99.9`)
  const key = /review=([\w-]+)/.exec((await chat.say('/slo review card')).tokenOf('Add'))?.[1] ?? ''
  const told = (length: string): string => `2026-11-20 13:02 UTC for ${length}`
  await chat.say('it ended at 14:55')
  await chat.send(slo('undo-lines', { review: key, before: told('47m'), after: told('53m') }))
  expect((await record()).incidents).toMatchObject([{ seconds: 2820 }])

  await chat.send(
    slo('undo-lines', { review: key, lines: '1.1 2.1 3.1', told: String(Date.parse('2026-11-20T13:02Z')) }),
  )
  expect((await chat.say('/slo review card')).answer).toMatchObject({ code: 'no-incident' })
})

describe.each([
  ['logged', `${SET} || /slo log api 14:02-14:49`],
  ['only told', 'down 14:02-14:49, slo is 99.9 over 30d'],
])('a reply about an incident that is %s', (kind, opening) => {
  test.each([
    [
      'edit',
      { severity: 'sev 1', detected: '14:10' },
      'Detected at 14:10, 8 minutes after the start.\nSeverity: SEV1.',
    ],
    ['tell', { lead: 'Mia' }, 'Lead: Mia.'],
    ['edit', { share: '100%' }, 'The review already has that, so nothing changed.'],
    ['line', { line: 'guess', kind: 'ruled-out' }, 'Ruled out: dns.'],
    ['line', { line: 'guess', kind: 'cause' }, 'Kept as the cause instead of a guess: dns.'],
    [
      'line',
      { line: 'action 1', owner: 'Bo', due: '27 Nov' },
      "Action 1: add an alert (Bo, due Fri 27 Nov). It was Mia's.",
    ],
  ])('says only what %s %j changed', async (form, raw, expected) => {
    const { chat } = await played(`${opening} || guess: dns || action: add an alert || assign action 1 to Mia`)
    const { text } = await chat.send(slo(form, raw))

    expect(
      text
        .replace(" That's for #1 on api.", '')
        .replace(/\s*\[.*/s, '')
        .trim(),
    ).toBe(expected)
  })

  test.runIf(kind === 'only told')('keeps a severity that comes with a service or a target', async () => {
    const { chat, record } = await played(opening)

    expect((await chat.send(slo('tell', { service: 'pay', severity: 'P1' }))).text).toMatch(/P1.*Service: pay/s)
    expect((await chat.send(slo('tell', { target: '99.5', lead: 'Mia' }))).text).toMatch(/99\.5%.*Lead: Mia/s)
    expect(await record()).toMatchObject({ incidents: [{ severity: 'P1', lead: 'Mia' }] })
  })
})

test.each([
  // The hour's window needs 51.84 seconds of errors: 30 in the first phase, and the rest at 10%.
  ['14:00-14:10 5%; 14:10-14:30 10%', 600 + 218.4],
  // The worst phase is too short, and has left the short window when the second one starts.
  ['12:00-12:02 30%; 14:00-15:00 2%', 7200 + 2592],
  // Each is too short, and they're too far apart to add up.
  ['09:00-09:02 30%; 16:00-16:02 30%', undefined],
])('an alert sees the phases %j together', async (phases, seconds) => {
  const { chat } = await played(`${SET} || /slo log api phases: ${phases}`)

  expect((await chat.send(slo('measure', { what: 'paged' }))).answer.seconds).toBe(seconds)
})

test.each([
  [{ phase: '15:00-15:10' }, { phase: '16:00-16:20 50%' }, 40 + 10 + 10],
  [{ phase: '14:10-14:20 50%' }, { start: '13:50' }, 35 + 10],
])('two people who change the phases of a told outage at once lose nothing: %j and %j', async (one, other, minutes) => {
  const { chat } = await played('down 14:00-14:40, slo is 99.9 over 30d')
  await Promise.all([chat.send(slo('edit', one)), chat.send(slo('edit', other), { person: 'other' })])

  expect((await chat.send(slo('measure', { what: 'cost' }))).answer.spentSeconds).toBe(minutes * 60)
})

test.each([
  'down 14:02-14:49, slo is 99.9 over 30d || /slo edit detected=14:10',
  `${SET} || /slo log api 14:02-14:49 || timeline: 14:10 paged`,
])('the detection moves to another day with its incident: %j', async (opening) => {
  const { record } = await played(`${opening} || /slo edit when=2026-11-17`)

  expect(await record()).toMatchObject({ incidents: [{ detected: '2026-11-17T13:10:00Z' }] })
})

test('a pasted relapse keeps its severity, and is one press from being one incident', async () => {
  const paste = '09:10 errors start\n09:22 Jonas declares a sev2\n09:35 recovered\n10:05 down again\n10:25 recovered'
  const { record } = await played(paste, "It's one incident")

  expect(await record()).toMatchObject({ incidents: [{ severity: 'SEV2', seconds: 45 * 60 }] })
})

test('a figure says that it lacks a time that waits for a press', async () => {
  const { chat } = await played(`${SET} || ${PASTE} || customers started seeing errors around 14:05`)

  expect((await chat.send(slo('measure', { what: 'cost' }))).text).toContain(
    'Did it start at 14:05? That would count 44 minutes instead of 47',
  )
})

describe('an incident with a relapse', () => {
  const RELAPSE = `${SET} || /slo log api phases: 10:00-10:20; 11:00-11:10`

  test.each([
    ['2', 20],
    ['10:05-11:05', 10],
    ['all', 0],
  ])('is imagined without its phase %s', async (phase, minutes) => {
    const { chat } = await played(RELAPSE)

    expect((await chat.send(slo('what-if', { phase, times: '0' }))).answer.spentSeconds).toBe(minutes * 60)
  })

  test.each([
    [{ when: '10:00-10:20' }, 30],
    [{ when: '11:00-11:10', share: '50%' }, 25],
    [{ when: '10:00-11:20' }, 40],
  ])('stays one if it is told again as %j', async (again, minutes) => {
    const { chat } = await played(RELAPSE)
    await chat.send(slo('tell', again))

    expect(await chat.spent('api')).toBe(minutes)
    expect((await chat.say('/slo review')).answer.incidents).toHaveLength(1)
  })

  test('is held against a limit from its first start to its last end', async () => {
    const { chat } = await played(RELAPSE)

    expect((await chat.send(slo('measure', { what: 'within', length: '1h' }))).answer).toMatchObject({ met: false })
  })

  test('asks before a new end cuts the relapse off', async () => {
    const { chat, reply } = await played(`${RELAPSE} || it ended at 10:25`)

    expect(reply.labels).toContain('The whole outage')
    expect(await chat.spent('api')).toBe(30)
  })

  test.each(['10:50', '15m'])("that is running isn't cut short by /slo end %s", async (words) => {
    const { chat } = await played(`${SET} || /slo log api phases: 10:00-10:20; since 11:00`)

    expect((await chat.say(`/slo end ${words}`)).text).toContain('At what time was it back')
    expect(await chat.spent('api')).toBe(20 + 360)
  })
})

test.each([
  ['17:40', 70],
  ['5:40', 70],
  ['00:30', 480],
  ['16:50', 20],
])('a running outage is imagined to end at %s', async (end, minutes) => {
  const { chat } = await played(`${SET} || api went down at 16:30`)

  expect((await chat.send(slo('what-if', { end }))).answer.spentSeconds).toBe(minutes * 60)
})

test('a running outage is ended without a question, however long it has counted', async () => {
  const { reply } = await played(`${SET} || /slo log api since 10:00 || it ended at 10:20`)

  expect(reply.text).toMatch(/Back at 1[02]:20, after 20 minutes/)
})

test.each([
  ['14:02-14:49 30%', { when: '14:02-14:49' }, 47 * 0.3],
  ['14:02-14:49', { when: '14:02-14:49', share: '50%' }, 23.5],
  ['14:02-14:49', { phases: '14:02-14:30; 14:30-14:49 50%' }, 37.5],
  ['14:02-14:49', { when: '14:02-14:55' }, 53],
  ['since 14:02', { when: '14:02-14:22' }, 20],
  ['since 16:00', { when: 'since 16:30' }, 30],
])('an outage %j that is told again as %j is still one', async (when, again, minutes) => {
  const chat = openChat()
  await chat.send(slo('tell', { when, target: '99.9' }))

  expect((await chat.send(slo('tell', again))).answer.spentSeconds).toBeCloseTo(minutes * 60)
  expect((await chat.say('/slo review')).answer.incidents).toHaveLength(1)
})

test('the cost of an incident names each month that it touches', async () => {
  const { chat } = await played('/slo set api 99.9 calendar month || /slo log api 2026-10-31 23:45-00:10')

  expect((await chat.send(slo('measure', { what: 'cost' }))).text).toContain(
    '34% of the budget in October 2026 (15 of 44.7 minutes) and 23% of the budget in November 2026',
  )
})

test.each([
  ['api went down at 16:30', { phase: '17:00-18:00 50%' }, 60],
  ['/slo log api 16:20-16:55', { end: '17:30' }, 70],
  ['/slo log api 16:20-16:55', { length: '30m longer' }, 65],
])('after %j the what-if %j counts the time to come', async (opening, raw, minutes) => {
  const { chat } = await played(`${SET} || ${opening}`)

  expect((await chat.send(slo('what-if', raw))).answer.spentSeconds).toBe(minutes * 60)
})
