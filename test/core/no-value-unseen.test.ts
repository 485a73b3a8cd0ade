// No value of a typed command is dropped or added unseen. If no word gives it its role, Nines asks or refuses.

import { describe, expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

/** Types lines that stand apart by " || ", and gives the last reply. */
async function say(lines: string) {
  const team = await openTeam()
  const all = lines.split(' || ')
  for (const line of all.slice(0, -1)) await team.say(line)
  return team.say(all.at(-1) ?? '')
}

describe('an SLA credit', () => {
  test.each([
    ['/calc sla-credit 5% per hour after the first 3 hours, down 5h', '“3 hours”'],
    ['/calc sla-credit 5% per hour after the first 3 hours down 5h', '“3 hours”'],
    ['/calc sla-credit 5% per hour after 3h', '“3h”'],
    ['/calc sla-credit 5% per 30m max 10h', '“10h”'],
    ['/calc sla-credit 99.9:10 99:25 grace 30m', '“30m”'],
    ['/calc sla-credit 5% per 30m, max 10h, down 2h', '“10h”'],
    ['/calc sla-credit 5% per 30m, up to 10 hours, down 20h', '“10 hours”'],
    ['/calc sla-credit 99.9:10 99:25 down 5h, first 3h free', '“3h”'],
    ['/calc sla-credit 99.9:10 99:25 down 5h, 30m grace', '“30m”'],
    ['/calc sla-credit 99.9:10 down 90-95 minutes', '“90'],
    ['/calc sla-credit 99.9:3 99:7 95:15 days down 8h', 'not in days'],
    ['/calc sla-credit 99.9:3 99:7 down 8h credit in days', 'not in days'],
  ])('“%s” gets no figure', async (said, reason) => {
    const { answer, text } = await say(said)
    expect(answer.type).toBe('refusal')
    expect(text).toContain(reason)
  })

  test.each([
    ['99.9:10 99:25 down 5h and 2h', { downSeconds: 7 * 3600 }],
    ['99.9:10 99:25 down 5h, down for 2h', { downSeconds: 7 * 3600 }],
    ['99.9:10 99:25 a 5h outage plus 2h of downtime', { downSeconds: 7 * 3600 }],
    ['99.9:10 99:25 down 5h and 2h bill €2.400', { downSeconds: 7 * 3600, credit: 240 }],
    ['99.9:10 99:25 down 5h and 2h over 31 days', { downSeconds: 7 * 3600 }],
    ['99.9:10 99:25 down 5h, another 2h', { downSeconds: 7 * 3600 }],
    ['99.9:10 99:25 down 2 days', { creditRatio: 0.25 }],
    ['99.9:10 99:25 31 days, down 8h', { creditRatio: 0.25, windowSeconds: 31 * 86_400 }],
    ['99.9:10 99:25 down 2h bill €2.400', { credit: 240 }],
    ['99.9:10 99:25 down 2h bill=2.400', { credit: 240 }],
    ['99.9:10 99:25 down 2h bill €2.40', { credit: 0.24 }],
    ['99.0% - 99.9%: 10%, 98.0% - 99.0%: 25%, below 98.0%: 50%, down 8h', { creditRatio: 0.25 }],
  ])('“%s” is read whole', async (values, figures) =>
    expect((await say(`/calc sla-credit ${values}`)).answer).toMatchObject(figures),
  )
})

describe("the quiz's schedule", () => {
  test('takes days with slashes', async () =>
    expect((await say('/quiz daily 09:00 mon/wed/fri')).text).toContain('Mon, Wed, Fri'))

  test.each([
    ['/quiz daily 09:00 and 15:00', 'once a day'],
    ['/quiz daily 09:00 weekdays until 31 March', '“until 31 March” into a schedule'],
  ])('“%s” names no topic', async (said, reason) => expect((await say(said)).text).toContain(reason))

  test("a last day isn't dropped", async () =>
    expect((await say('/quiz daily 09:00 mon/wed/fri until friday')).answer.type).toBe('refusal'))
})

describe("a team's term", () => {
  test.each([
    ['/concept add name=FOO meaning="our thing"', 'FOO: our thing'],
    ['/concept add meaning="our thing" name=FOO', 'FOO: our thing'],
    ['/concept add name: FOO meaning: our thing', 'FOO: our thing'],
    ['/concept add FOO=our thing', 'FOO: our thing'],
  ])('“%s” is saved', async (said, term) => expect((await say(said)).text).toContain(`Saved. ${term}`))

  test.each(['/concept add name=FOO', '/concept add term=FOO definition="our thing"'])(
    '“%s” saves nothing',
    async (said) => expect((await say(`${said} || /concept our terms`)).answer).toMatchObject({ names: [] }),
  )
})

test("a week's first day isn't the day on which a target begins", async () => {
  const said = '/slo set portal 99 calendar week || /slo set portal 99.9 calendar week starting Sunday'
  expect((await say(said)).text).toContain('from Monday to Sunday')
})
