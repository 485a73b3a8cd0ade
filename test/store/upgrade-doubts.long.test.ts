// Random workspaces that 3.0 has filled with ranges, suggestions, doubts, Go aheads and signs of trouble keep the promises of the upgrade to 4.0.
//
// It checks 3.0 out of the repository's history, unless CHECKOUT names a folder that has it.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { checkOut } from '../../bench/beside.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'
import { approveChange, undoChange } from '../../src/features/record/undo.ts'
import { Refusal } from '../../src/lib/refusal.ts'
import { ROOT } from '../../src/lib/runtime/paths.ts'
import { ENGINES } from '../support/stores.ts'
import type { Deed, Filled, Order } from './doubts-office.ts'
import {
  ASKED_AT,
  type Gate,
  marksIn,
  type Office,
  openOffice,
  type Survey,
  surveyOf,
  type View,
} from './doubts-survey.ts'
import { askerAt, PUBLIC, type Seat, SLOS } from './office.ts'

const RELEASE = '9e739fc53'
const FIRST_SEED = Number(process.env.SEED ?? 1)
const WORKSPACES = 8

async function fillWith(order: Order): Promise<Filled[]> {
  const args = [join(import.meta.dirname, 'doubts-office.ts'), JSON.stringify(order)]
  return JSON.parse((await promisify(execFile)(process.execPath, args, { maxBuffer: 2 ** 26 })).stdout)
}

/** Only logged incidents give a No. An unconfirmed outage may be running, so a budget with enough left needn't give a yes. */
function verdictsFor({ incidents, remainingSeconds, unconfirmed }: Gate): string[] {
  if (remainingSeconds <= 0 || incidents.some(({ running }) => running)) return ['no']
  if (!unconfirmed) return ['yes']
  return (unconfirmed.worstRemainingSeconds ?? 0) > 0 ? ['yes', 'depends'] : ['depends']
}

const lacking = <T>(some: readonly T[], all: readonly T[]): T[] => some.filter((each) => !all.includes(each))

/** A guest doesn't see other teams' outages, but reads what's said of them in the guest's own channel, and so the notes with that. */
function saidBeside({ place, isGuest }: Seat, { deeds }: Filled): number[] {
  const isAloud = ({ seat }: Deed): boolean => seat.place === place && (!seat.isGuest || PUBLIC.includes(place))
  return isGuest ? marksIn(deeds.filter(isAloud).map(({ note }) => note)) : []
}

/** Since 4.0, whoever counts an outage without an SLO also counts the bad news from its channel. */
const goingAlong = ({ incidents }: View, { deeds }: Filled): number[] =>
  marksIn(
    deeds.filter(({ goesAlong, incident = '' }) => goesAlong && incidents.includes(incident)).map(({ news }) => news),
  )

describe.each(ENGINES)('in $name', ({ fresh }) => {
  let office: Office
  let filled: Filled[]
  const surveys = new Map<string, Survey>()
  const readerAt = (seat: Seat) => office.readerFor(askerAt(seat, ASKED_AT))
  const surveyAfter = ({ workspace }: Filled) => surveys.get(workspace) as Survey

  /** Fails if there's none, since a test of those would prove nothing. */
  function deedsThat(fits: (deed: Deed) => unknown): Deed[] {
    const deeds = filled.flatMap((each) => each.deeds).filter(fits)
    expect(deeds).not.toEqual([])
    return deeds
  }

  async function incidentOf({ seat, incident: id = '' }: Deed) {
    const { queries, workspace } = await readerAt(seat)
    return (await queries.find('incident', { workspace, id }))[0]
  }

  beforeAll(async () => {
    const store = await fresh()
    const seeds = Array.from({ length: WORKSPACES }, (_, at) => FIRST_SEED * 100 + at)
    filled = await fillWith({ root: process.env.CHECKOUT ?? checkOut(RELEASE), store, seeds })
    office = await openOffice(ROOT, store)
    for (const { workspace } of filled) surveys.set(workspace, await surveyOf(workspace, office))
  })
  afterAll(() => office?.parts.close())

  test('every outage has what people saw', async () => {
    const latest = new Map(deedsThat(({ phases }) => phases).map((deed) => [deed.incident, deed]))

    for (const deed of latest.values()) expect((await incidentOf(deed))?.phases).toEqual(deed.phases)
  })

  test('logged incidents and their costs are the same', () => {
    const logged = ({ gates }: Survey) =>
      gates.map(({ incidents, remainingSeconds }) => ({ incidents, remainingSeconds }))

    for (const then of filled) expect(logged(surveyAfter(then))).toEqual(logged(then))
  })

  test('a suggestion that costs more is bad news, with the start that its incident has got since', async () => {
    for (const deed of deedsThat(({ news }) => news)) {
      const reader = await readerAt(deed.seat)
      const incident = await incidentOf(deed)
      const all = await office.readers.badNewsFor(reader, incident ? [incident] : [])
      const phases = all.find(({ id }) => id === deed.news?.id)?.phases ?? []
      const [own] = incident?.phases ?? []

      expect.soft(phases, deed.act).toContainEqual(expect.objectContaining(deed.news?.phase))
      expect.soft(phases[0], deed.act).toMatchObject({ start: own?.kind === 'timed' && own.start })
    }
  })

  test("a cheaper suggestion, a doubt's value and a stated range are notes, for whoever gave them or for the team", async () => {
    for (const deed of deedsThat(({ note }) => note)) {
      const { review = '', place = '' } = (await incidentOf(deed)) ?? {}
      const seats = [deed.seat, { ...deed.seat, place, isGuest: false }]
      const lines = []
      for (const seat of seats) lines.push(...(await office.readers.findEntries(await readerAt(seat), { review })))

      expect.soft(lines.map(({ text }) => text).join(), JSON.stringify(deed)).toContain(deed.note)
    }
  })

  test('nobody sees more than before, and everybody the same outages and changes', () => {
    for (const then of filled)
      for (const [at, old] of then.views.entries()) {
        const { incidents, marks = [], changes } = surveyAfter(then).views[at] ?? {}
        const who = JSON.stringify(old.seat)

        expect.soft(changes, who).toEqual(old.changes)
        expect.soft(incidents?.toSorted(), who).toEqual(old.incidents.toSorted())
        expect
          .soft(lacking(marks, [...old.marks, ...saidBeside(old.seat, then), ...goingAlong(old, then)]), who)
          .toEqual([])
      }
    expect(filled.flatMap((then) => surveyAfter(then).views.flatMap(({ marks }) => marks))).not.toEqual([])
  })

  test('only facts give a No, signs of trouble and Go aheads have ended, and overrides have not', async () => {
    for (const then of filled)
      for (const [at, gate] of surveyAfter(then).gates.entries()) {
        const name = SLOS[at] as (typeof SLOS)[number]
        const isOverridden = then.overridden.includes(name) && then.gates[at]?.verdict === 'yes'

        expect.soft(isOverridden ? ['yes'] : verdictsFor(gate), `${then.workspace} ${name}`).toContain(gate.verdict)
      }
    for (const { seat } of deedsThat(({ act }) => act === 'trouble'))
      expect(await (await readerAt(seat)).queries.holds(seat.workspace, 0)).toEqual([])
  })

  test('a kept postmortem is still up to date', async () => {
    const written = filled.flatMap((each) => each.written)
    expect(written).not.toEqual([])

    for (const { seat, incident } of written) {
      const command = `/slo postmortem incident=id:${incident}`
      const text = plainReply((await office.bot.answer({ command }, askerAt(seat, ASKED_AT))).reply)

      expect(text).toContain('It broke.')
      expect(text).not.toMatch(/ is (now|new): |has been removed/)
    }
  })

  /** Resolves to the words of its refusal, if any. */
  async function press(deed: Deed): Promise<string> {
    try {
      await (deed.act === 'waiting' ? approveChange : undoChange)(deed.change, await readerAt(deed.seat))
      return ''
    } catch (error) {
      if (error instanceof Refusal) return error.message
      throw error
    }
  }

  // These two change the record, so they come last.
  test('Undo brings back no Go ahead, sign of trouble or doubt', async () => {
    for (const act of ['go-ahead', 'trouble', 'doubt'])
      for (const deed of deedsThat((each) => each.act === act)) expect(await press(deed)).toContain('expired')
  })

  test("Undo and a waiting Yes work if they're the last word on their incident", async () => {
    const about = Map.groupBy(
      deedsThat(({ incident }) => incident),
      ({ incident }) => incident,
    )
    const isLast = (deed: Deed) => about.get(deed.incident)?.at(-1) === deed && !deed.seat.isGuest
    const isOnly = (deed: Deed) => about.get(deed.incident)?.length === 2

    for (const deed of deedsThat((each) => isLast(each) && (each.phases || (each.news && isOnly(each)))))
      expect.soft(await press(deed), deed.act).not.toMatch(/expired|changed since/)
    for (const deed of deedsThat((each) => isLast(each) && each.act === 'waiting'))
      expect.soft(await press(deed)).not.toMatch(/expired|changed since/)
  })
})
