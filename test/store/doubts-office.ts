// A process for upgrade-doubts.long.test.ts. It fills random workspaces through the code of 3.0, and prints what has to become of them.

import * as fc from 'fast-check'
import { buttonsIn } from '../../src/core/reply.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import type * as Old from '../../src/store/migrations/ranges.ts'
import type { Phase, TimedPhase } from '../../src/store/record.ts'
import { ASKED_AT, marked, openOffice, type Survey, surveyOf, THREADS } from './doubts-survey.ts'
import { askerAt, PLACES, type Seat, SLOS, type SloName, TEAMS } from './office.ts'

export interface Order {
  readonly root: string
  readonly store: StoreConfig
  readonly seeds: readonly number[]
}

/** What one step has saved, and what the upgrade has to make of that. */
export interface Deed {
  readonly act: string
  readonly seat: Seat
  readonly change: string
  /** The incident that it added or was about, and the phases that it added. */
  readonly incident?: string
  readonly phases?: readonly Phase[]
  /** The suggestion that becomes bad news, and some values of one of its phases. */
  readonly news?: { readonly id: string; readonly phase: Partial<TimedPhase> }
  /** That bad news is about an outage without an SLO, and from the channel that reported it. */
  readonly goesAlong?: boolean
  /** Words of the note that it becomes. */
  readonly note?: string
}

export interface Filled extends Survey {
  readonly workspace: string
  readonly deeds: readonly Deed[]
  /** The incidents whose postmortems were written last of all. */
  readonly written: readonly Pick<Deed, 'seat' | 'incident'>[]
  /** The SLOs whose gates were overridden after that. */
  readonly overridden: readonly SloName[]
}

const { root, store, seeds }: Order = JSON.parse(process.argv[2] ?? '')
const office = await openOffice(root, store)
const { saveChange, keepForYes } = await import(`${root}/src/features/record/change.ts`)
const { added, changed, newIncident, newReview, originOf, suggesting } = await import(
  `${root}/src/features/record/rows.ts`
)
const { widened } = await import(`${root}/src/features/record/doubts.ts`)
const { holdEdits } = await import(`${root}/src/features/incidents/hold-question.ts`)
const { Refusal } = await import(`${root}/src/lib/refusal.ts`)

const MINUTE = 60_000
const HALF = { value: '1/2' }
const exactly = <T>(value: T): Old.Range<T> => ({ low: value, high: value, isStated: true })
const guessed = <Low, High>(low: Low, high: High): Old.Range<Low, High> => ({ low, high, isStated: false })

const exact = (start: number): Old.TimedPhase => ({
  kind: 'timed',
  start: exactly(start),
  end: exactly(start + 20 * MINUTE),
  isRunning: false,
  share: exactly(HALF.value),
})

interface Shape {
  readonly old: readonly Old.Phase[]
  readonly seen: readonly Phase[]
  readonly note?: string
}

/** The ways in which 3.0 stored an outage, each beside what people saw of it. */
function shapesAt(start: number, mark: number) {
  const end = start + 20 * MINUTE
  const seen: TimedPhase = { kind: 'timed', start, end, ending: 'known', share: HALF }
  const timed = (old: Partial<Old.TimedPhase>, values: Partial<TimedPhase>, note?: string): Shape => ({
    old: [{ ...exact(start), ...old }],
    seen: [{ ...seen, ...values }],
    ...(note && { note }),
  })
  const untimed = (old: Old.UntimedPhase['length'], length: number | null, note?: string): Shape => ({
    old: [{ kind: 'untimed', day: start, length: old, share: exactly(marked(mark)) }],
    seen: [{ kind: 'untimed', day: start, length, share: { value: marked(mark) } }],
    ...(note && { note }),
  })
  const overAfter = (minutes: number) => ({ end: { low: end, high: end + minutes * MINUTE, isStated: true } })
  const relapse = start + 50 * MINUTE
  return {
    exact: timed({}, {}),
    running: timed({ end: guessed(end, null), isRunning: true }, { ending: 'none' }),
    noImpact: timed({ share: guessed('0/1', '1/1') }, { share: null }),
    guessedImpact: timed({ share: guessed('1/20', '1/5') }, { share: null }),
    impactRange: timed({ share: { ...exactly(HALF.value), low: marked(mark) } }, {}, `${mark}.37% to 50%`),
    noEnd: timed({ end: guessed(end, null) }, { ending: 'none' }),
    guessedEnd: timed({ end: guessed(end, end + 30 * MINUTE) }, { ending: 'none' }),
    allClear: timed(overAfter(40), { end: end + 40 * MINUTE }),
    lateAllClear: timed(overAfter(61), { ending: 'unknown' }, 'all-clear'),
    guessedStart: timed({ start: guessed(start - 90 * MINUTE, start) }, { lacksStart: true }),
    length: untimed(exactly(12 * MINUTE), 12 * MINUTE),
    lengthRange: untimed({ ...exactly(15 * MINUTE), low: 5 * MINUTE }, 15 * MINUTE, '5 to 15 minutes'),
    guessedLength: untimed(guessed(5 * MINUTE, 15 * MINUTE), null),
    relapse: {
      old: [{ ...exact(start), end: guessed(end, relapse) }, exact(relapse)],
      seen: [
        { ...seen, ending: 'unknown' },
        { ...seen, start: relapse, end: relapse + 20 * MINUTE },
      ],
    } as Shape,
  }
}

const SHAPES = Object.keys(shapesAt(0, 0)) as (keyof ReturnType<typeof shapesAt>)[]
const STEPS = 45
const ADDING = ['log', 'report', 'report', 'exact'] as const
const AMENDING = ['longer', 'wider', 'again', 'shorter', 'narrower', 'doubt', 'earlier', 'waiting'] as const

const step = fc.record({
  act: fc.constantFrom(...ADDING, ...ADDING, ...AMENDING, ...(['go-ahead', 'trouble'] as const)),
  place: fc.constantFrom(...PLACES, ...Object.values(TEAMS)),
  thread: fc.constantFrom(...THREADS),
  isGuest: fc.constantFrom(false, false, false, false, true),
  slo: fc.nat(11),
  shape: fc.constantFrom(...SHAPES),
  pick: fc.nat(99),
})
const plan = fc.record({
  sharing: fc.array(fc.constantFrom('', '', 'private', 'shared', 'open'), { minLength: 4, maxLength: 4 }),
  closed: fc.subarray(['pay', 'find', 'incidents']),
  overridden: fc.subarray(SLOS, { maxLength: 2 }),
  steps: fc.array(step, { minLength: STEPS, maxLength: STEPS }),
})

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never
type Plan = typeof plan extends fc.Arbitrary<infer T> ? T : never
type Reader = Awaited<ReturnType<typeof office.readerFor>>
type Planned = Omit<Deed, 'act' | 'seat' | 'change'> & { readonly edits: readonly unknown[] }

function planOutage({ act, slo: which, shape }: Step, at: number, reader: Reader): Planned {
  const slo = reader.slos[which % (reader.slos.length + 1)]
  // The last few are recent enough to be running.
  const start = ASKED_AT - 150 * MINUTE - (at > STEPS - 6 ? 0 : (STEPS - at) * 300 * MINUTE) + at * MINUTE
  const isPlain = act === 'exact' || (act === 'log' && shape !== 'running')
  const { old, seen, note } = shapesAt(start, at + 1)[isPlain ? 'exact' : shape]
  const review = newReview(reader)
  const values = { phases: old, failed: null, counts: 'yes', review: review.id, slo: slo?.id ?? null }
  const incident = newIncident({ ...values, ...originOf(slo, reader), isLogged: act === 'log' && !!slo }, reader)
  const edits = [added('incident', incident), added('review', review)]
  return { edits, incident: incident.id, phases: seen, ...(note && { note }) }
}

function planAmendment(act: Step['act'], incident: Old.Incident, at: number, reader: Reader): Planned {
  const phase = incident.phases[0] as Old.TimedPhase
  const origin = originOf(office.readers.sloOf(incident, reader), reader)
  function suggest(phases: readonly Old.Phase[], becomes: string | Partial<TimedPhase>): Planned {
    const edit = suggesting(incident, { ...incident, phases }, origin)
    const fate = typeof becomes === 'string' ? { note: becomes } : { news: { id: edit.after.id, phase: becomes } }
    const goesAlong = incident.slo === null && origin.toldIn === incident.toldIn && origin.audience !== 'thread'
    return { edits: [edit], incident: incident.id, goesAlong, ...fate }
  }
  const end = phase.end.low
  const later = end + (5 + at) * MINUTE
  const sooner = end - 5 * MINUTE
  const start = phase.start.high - MINUTE
  switch (act) {
    case 'longer':
      return suggest([{ ...phase, end: exactly(later) }], { end: later })
    case 'wider':
      return suggest([{ ...phase, share: exactly(marked(51 + at)) }], { share: { value: marked(51 + at) } })
    case 'again':
      return suggest([phase, exact(end + 70 * MINUTE)], { start: end + 70 * MINUTE })
    case 'shorter':
      return suggest([{ ...phase, end: exactly(sooner) }], `${new Date(sooner).toISOString().slice(11, 16)} UTC`)
    case 'narrower':
      return suggest([{ ...phase, share: exactly(marked(at + 1)) }], `${at + 1}.37%`)
    case 'doubt':
      return suggest(widened(incident, { values: [`${at + 1}.37%`], hasShare: true }), `${at + 1}.37%`)
    case 'waiting':
      return { edits: [changed('incident', incident, { severity: 'SEV2' })], incident: incident.id }
    default: {
      const edits = [changed('incident', incident, { phases: [{ ...phase, start: exactly(start) }] })]
      return { edits, incident: incident.id, phases: [{ kind: 'timed', start, end, ending: 'known', share: HALF }] }
    }
  }
}

/** @param plain the ids of the incidents with exact figures */
async function planStep(
  step: Step,
  at: number,
  plain: readonly string[],
  reader: Reader,
): Promise<Planned | undefined> {
  const { act, pick } = step
  if (ADDING.some((each) => each === act)) return planOutage(step, at, reader)
  if (act === 'trouble') return { edits: holdEdits({ slo: reader.slos[step.slo % 4]?.id ?? null }, reader) }
  const seen = (await office.readers.findIncidents(reader, {})) as unknown as Old.Incident[]
  const fitting = seen.filter(({ id, isLogged }) => (act === 'go-ahead' ? !isLogged : plain.includes(id)))
  const incident = fitting[pick % fitting.length]
  if (!incident) return undefined
  if (act !== 'go-ahead') return planAmendment(act, incident, at, reader)
  return { edits: [changed('incident', incident, { isWaived: true })], incident: incident.id }
}

/** Resolves to the change's id, or to undefined if 3.0 doesn't let it be made there. */
async function save(act: Step['act'], edits: readonly unknown[], reader: Reader): Promise<string | undefined> {
  const draft = { edits, summary: 'do that' }
  try {
    return act === 'waiting' ? (await keepForYes(draft, reader)).raw.change : (await saveChange(draft, reader)).id
  } catch (error) {
    if (error instanceof Refusal) return undefined
    throw error
  }
}

async function fill(workspace: string, { sharing, closed, overridden, steps }: Plan): Promise<Filled> {
  let now = ASKED_AT - 30 * MINUTE
  /** Resolves to the answer's type, after a Yes if it takes one. */
  async function say(command: string, seat: Seat): Promise<string> {
    now += 1000
    const { reply } = await office.bot.answer({ command }, askerAt(seat, now))
    const yes = reply.blocks.flatMap(buttonsIn).find(({ label }) => label.startsWith('Yes'))
    const last = yes ? await office.bot.answer({ press: yes.token, on: 'public' }, askerAt(seat, now)) : { reply }
    return last.reply.answer.type
  }
  const inChannel = (place: string): Seat => ({ workspace, place, thread: 'new' })
  for (const place of PLACES) await say('/slo', inChannel(place))
  for (const [at, slo] of SLOS.entries()) await say(`/slo set ${slo} 99.8 30d ${sharing[at]}`, inChannel(TEAMS[slo]))
  for (const place of closed) await say('/slo share off', inChannel(place))

  const deeds: Deed[] = []
  const plain: string[] = []
  for (const [at, step] of steps.entries()) {
    const { act, place, thread, isGuest, shape } = step
    const seat = { workspace, place, thread, isGuest }
    now += 1000
    const reader = await office.readerFor(askerAt(seat, now))
    const { edits = [], ...planned } = (await planStep(step, at, plain, reader)) ?? {}
    const change = edits.length > 0 && (await save(act, edits, reader))
    if (!change) continue
    const deed: Deed = { ...planned, act, seat, change }
    deeds.push(deed)
    if (act === 'exact' || (act === 'log' && shape !== 'running')) plain.push(`${deed.incident}`)
  }

  const written: Deed[] = []
  for (const deed of deeds.filter(({ note, act, seat }) => (note || act === 'log') && !seat.isGuest).slice(0, 8))
    if (
      (await say(`/slo write for=postmortem incident=id:${deed.incident} text="It broke."`, deed.seat)) !== 'refusal'
    )
      written.push(deed)
  for (const slo of overridden) await say(`/slo override ${slo} 2h the fix`, inChannel(TEAMS[slo]))
  return { workspace, deeds, written, overridden, ...(await surveyOf(workspace, office)) }
}

const filled: Filled[] = []
for (const seed of seeds)
  for (const each of await fc.sample(plan, { seed, numRuns: 1 })) filled.push(await fill(`W${seed}`, each))
await office.parts.close()
console.log(JSON.stringify(filled))
