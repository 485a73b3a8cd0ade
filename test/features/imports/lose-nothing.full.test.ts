// An import never loses or shortens downtime, however a table is cut up and whatever its states are called.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { newId } from '../../../src/features/record/rows.ts'
import { openTeam, type Team } from '../../support/team.ts'

/** A channel with the SLO api. */
async function channel(given?: Team) {
  const team = given ?? (await openTeam())
  const who = { workspace: newId(), thread: 'import' }
  let last = await team.say('/slo set api 99.9 30d', who)
  async function keep(answered: ReturnType<Team['send']>) {
    last = await answered
    return { ...last, labels: last.buttons.map(({ label }) => label) }
  }
  /** Presses each button under the reply before, and gives the last reply. */
  async function press(...labels: string[]) {
    for (const label of labels) await keep(team.press(last, label))
    return keep(Promise.resolve(last))
  }
  const upload = (...lines: string[]) =>
    keep(team.send({ say: '/slo import', files: [{ name: 'a.csv', text: lines.join('\n') }] }, who))
  return {
    upload,
    press,
    say: (say: string) => keep(team.send({ say }, who)),
    /** In minutes. */
    spent: async () => (await team.say('/slo api', { workspace: who.workspace })).answer.spentSeconds / 60,
    async store(...lines: string[]) {
      await upload(...lines)
      return press('Import')
    },
  }
}

describe('a table in pieces', () => {
  interface Entry {
    readonly day: number
    /** Minutes after 10:00. Undefined if the row only has a day. */
    readonly start: number | undefined
    readonly minutes: number
    readonly share: string
    readonly planned: string
    readonly cause: string
    readonly id: string
  }
  // Few values, so that rows often share a day, a start, a length, a cause or an id.
  const entries = fc.record<Entry>({
    day: fc.constantFrom(17, 17, 17, 18),
    start: fc.constantFrom(undefined, undefined, 0, 0, 10, 20),
    minutes: fc.constantFrom(10, 10, 20, 50),
    share: fc.constantFrom('100%', '100%', '50%'),
    planned: fc.constantFrom('no', 'no', 'no', 'yes'),
    cause: fc.constantFrom('', 'dns', 'disk full'),
    id: fc.constantFrom('', '', 'A1', 'A2'),
  })
  const lineOf = ({ day, start, minutes, share, planned, cause, id }: Entry): string => {
    const time = start === undefined ? '' : ` 10:${String(start).padStart(2, '0')}`
    return `${id},api,2027-04-${day}${time},${minutes},${share},${planned},${cause}`
  }
  // Equal rows stay in one piece, since nothing could tell the second from the same piece sent again.
  const tables = fc.uniqueArray(
    fc.record({ line: entries.map(lineOf), copies: fc.constantFrom(1, 1, 2), piece: fc.nat(2) }),
    { minLength: 2, maxLength: 7, selector: ({ line }) => line },
  )
  /** Each of the three pieces comes twice, and the whole table may come in between. */
  const orders = fc.boolean().chain((hasWhole) => {
    const steps = [0, 0, 1, 1, 2, 2, ...(hasWhole ? ['whole'] : [])]
    return fc.shuffledSubarray(steps, { minLength: steps.length })
  })

  async function spentAfter(pieces: readonly string[][], team: Team): Promise<number> {
    const { upload, press, spent } = await channel(team)
    for (const lines of pieces.filter((each) => each.length > 0)) {
      let reply = await upload('id,service,start,minutes,share,planned,cause', ...lines)
      while (reply.labels.includes('No, count both')) reply = await press('No, count both')
      if (reply.labels.includes('Import')) await press('Import')
      else expect(reply.text).toContain('known already')
    }
    return spent()
  }

  test('costs what one import costs, in any order and twice', async () => {
    const team = await openTeam()
    const property = fc.property(tables, orders, async (rows, order) => {
      const linesOf = (step: number | string): string[] =>
        rows.flatMap(({ line, copies, piece }) =>
          step === 'whole' || step === piece ? Array(copies).fill(line) : [],
        )

      expect(await spentAfter(order.map(linesOf), team)).toBeCloseTo(await spentAfter([linesOf('whole')], team), 6)
    })
    await fc.assert(property, { numRuns: process.env.THOROUGH ? 600 : 25 })
  }, 120_000)
})

describe('rows with only a day', () => {
  const HEADER = 'service,date,minutes,cause'

  test('a second row on a known day is the new one', async () => {
    const { store, spent } = await channel()
    await store(HEADER, 'api,2027-04-17,10,bad deploy')
    await store(HEADER, 'api,2027-04-17,10,bad deploy', 'api,2027-04-17,50,disk full')

    expect(await spent()).toBe(60)
  })

  test('equal rows are two outages, unless they have one id', async () => {
    const { store, spent } = await channel()
    await store('id,date,minutes', 'A1,2027-04-17,10', 'A1,2027-04-17,10')
    await store('id,date,minutes', 'A2,2027-04-17,10')
    await store('date,minutes', '2027-04-18,5', '2027-04-18,5')

    expect(await spent()).toBe(30)
  })

  test.each([
    [['Yes, the same', 'No, count both'], 50],
    [['All are new'], 60],
  ])('each row that resembles a logged one gets its own answer: %j', async (answers, minutes) => {
    const { store, upload, press, spent } = await channel()
    await store(HEADER, 'api,2027-04-17,10,dns', 'api,2027-04-18,20,dns')
    await upload(HEADER, 'api,2027-04-17,10,resolver', 'api,2027-04-18,20,disk full')
    await press(...answers, 'Import')

    expect(await spent()).toBe(minutes)
  })

  test.each([
    ['10,Deploy of v2', 'Yes, the same', 10],
    ['10,Deploy of v2', 'No, count both', 20],
    ['25,bad deploy', 'Yes, the same', 25],
    ['25,bad deploy', 'No, count both', 35],
    ['5,bad deploy', 'Yes, the same', 10],
  ])('%s may be the logged outage, so it asks: %s', async (cells, answer, minutes) => {
    const { say, upload, press, spent } = await channel()
    await say('/slo log api 10m on 17 Apr: bad deploy')

    expect((await upload(HEADER, `api,2027-04-17,${cells}`)).text).toContain('#1')
    if ((await press(answer)).labels.includes('Import')) await press('Import')
    expect(await spent()).toBe(minutes)
  })
})

describe('a newer export', () => {
  const until = (end: string) => ['id,service,start,end', `A1,api,2027-05-06 10:00,${end}`]

  test.each([
    ['ends', '', 420],
    ['lengthens', '10:05', 5],
  ])('%s a known incident, and Undo takes that back', async (_, end, before) => {
    const { store, upload, press, spent } = await channel()
    await store(...until(end))

    expect((await upload(...until('10:20'))).text).toMatch(/#1.*20 minutes/)
    expect(await spent()).toBeCloseTo(before, 0)
    expect((await press('Import')).answer).toMatchObject({ added: 0, updated: 1 })
    expect(await spent()).toBe(20)
    await press('Undo')
    expect(await spent()).toBeCloseTo(before, 0)
  })

  test.each(['', '10:05'])('is not undone by an older one that ends at %j', async (end) => {
    const { store, upload } = await channel()
    await store(...until('10:20'))
    const reply = await upload(...until(end))

    expect(reply.labels).toEqual([])
    expect(reply.text).toContain('#1')
  })

  test('can add its new rows alone', async () => {
    const { store, upload, press, spent } = await channel()
    await store(...until('10:05'))
    await upload(...until('10:20'), 'A2,api,2027-05-05 10:00,10:01')
    await press('Only add the new ones')

    expect(await spent()).toBe(6)
  })

  test('leaves alone what somebody has corrected since', async () => {
    const { store, say, upload, spent } = await channel()
    await store(...until('10:20'))
    await say('/slo edit 1 10:00-10:10')

    expect(await spent()).toBe(10)
    expect((await upload(...until('10:20'))).labels).toEqual([])
  })

  test('without shares keeps the logged share', async () => {
    const { store, say, spent } = await channel()
    await say('/slo log api 10:00-10:10 50%')
    await store(...until('10:20'))

    expect(await spent()).toBe(10)
  })

  test("in Nines' own format gets a preview before it changes anything", async () => {
    const { upload, spent } = await channel()
    await upload('slo,from,to', 'api,2027-05-05T10:00:00Z,2027-05-05T10:05:00Z')

    expect((await upload('slo,from,to', 'api,2027-05-05T10:00:00Z,2027-05-05T10:20:00Z')).labels).toContain('Import')
    expect(await spent()).toBe(5)
  })
})

describe('a state whose meaning is not certain', () => {
  /** A row every ten minutes. */
  const log = (column: string, ...states: string[]) => [
    `time,${column}`,
    ...states.map((state, nth) => `2027-04-17 10:${nth}0,${state}`),
  ]
  /** Spans of ten minutes, one after the other. */
  const spans = (column: string, ...states: string[]) => [
    `start,minutes,${column}`,
    ...states.map((state, nth) => `2027-04-17 10:${nth}0,10,${state}`),
  ]

  const CASES: [file: string[], buttons: string[], minutes: number][] = [
    [log('status_code', '503', '200', '000', '200'), ['It was down'], 20],
    [log('status_code', '503', '200', '301', '200'), ["It wasn't down"], 10],
    [log('state', 'DOWN', 'UP', 'CRITICAL', 'OK'), ['It was down'], 20],
    [log('state', 'CRITICAL', 'WARNING', 'OK'), ['Both'], 20],
    [log('status', '0', '1', '2', '0'), ['“2”', 'Neither'], 10],
    [log('health', 'red', 'amber', 'green'), ['“red”', 'Only “amber”'], 20],
    [log('up', '1', '0', '1', '2', '1'), ['It was down'], 20],
    [spans('State', 'OK (HARD)', 'CRITICAL (HARD)', 'OK (HARD)'), ['Only “CRITICAL (HARD)”'], 10],
    [spans('Event/State Type', 'HOST UP', 'HOST DOWN'), ['Only “HOST DOWN”'], 10],
    [spans('type', '2', '1', '2'), ['Only “1”'], 10],
    [spans('State', 'CRIT', 'OK', 'WARN'), ['Only “CRIT”'], 10],
    [spans('Status', 'WARN', 'CRIT'), ['Both'], 20],
    [spans('Event', 'Down', 'Up', 'Started'), ["It wasn't down"], 10],
  ]

  test.each(CASES)('%j is answered with %j', async (file, buttons, minutes) => {
    const { upload, press, spent } = await channel()
    await upload(...file)
    await press(...buttons, 'Import')

    expect(await spent()).toBe(minutes)
  })

  test.each(['yes', 'not CRIT', 'CRIT is fine', 'CRIT?'])('%j picks no state', async (typed) => {
    const { upload, say } = await channel()

    expect((await upload(...spans('State', 'CRIT', 'OK', 'WARN'))).text).toMatch(/“CRIT”, “OK” and “WARN”/)
    expect((await say(typed)).labels).not.toContain('Import')
  })

  test.each([
    [spans('Status', 'Resolved', 'Monitoring')],
    [spans('Status', 'Fixed', 'Fixed')],
    [spans('Category', 'network', 'database')],
    [spans('Type', 'outage', 'security')],
    [spans('State', 'down', 'up', 'down')],
  ])('%j needs no question', async (file) => {
    const { store, spent } = await channel()
    await store(...file)

    expect(await spent()).toBe(20)
  })

  test.each([
    ['status,duration_ms', 'down,5000', 'up,120'],
    ['status,duration', 'down,5000', 'up,120'],
    ['status,duration_ms', 'down,130000', 'up,120'],
    ['status,duration', 'down,180s', 'up,0.1s'],
    ['failed,duration', 'true,30s', 'false,0.1s'],
  ])("a check's own duration isn't the outage's: %s", async (columns, down, up) => {
    const { upload, press, spent } = await channel()
    await upload(...log(columns, up, down, down, up))
    await press('How long the check took', 'Import')

    expect(await spent()).toBe(20)
  })

  test('an outage that outlasts its maintenance window is pointed out', async () => {
    const { upload, press } = await channel()
    await upload(...log('status,in_downtime', 'DOWN,1', 'UP,0'))

    expect((await press("It's planned work")).text).toContain('Line 3 is up again after the planned work')
  })

  test('short outages keep their lengths', async () => {
    const { upload, press, spent } = await channel()
    await upload(...log('status,seconds', 'down,30', 'down,30'))
    await press('How long the state lasted', 'Import')

    expect(await spent()).toBe(1)
  })

  test.each([
    ["It's planned work", 10],
    ['Ignore that column', 30],
  ])('a flag for downtime is asked about, and only covers its own rows: %s', async (answer, minutes) => {
    const { upload, press, spent } = await channel()
    await upload(...log('status,in_downtime', 'DOWN,1', 'DOWN,1', 'DOWN,0', 'UP,0'))
    await press(answer, 'Import')

    expect(await spent()).toBe(minutes)
  })
})
