// What holds after every step of a random history, with members and guests in two teams. SEED=7 tries other histories.

import * as fc from 'fast-check'
import { expect, inject, test } from 'vitest'
import { saveChange } from '../../../src/features/record/change.ts'
import { findIncidents, openReader, type Reader } from '../../../src/features/record/reader.ts'
import {
  added,
  addedNews,
  deleted,
  newId,
  newIncident,
  newReview,
  originOf,
} from '../../../src/features/record/rows.ts'
import { undoChange } from '../../../src/features/record/undo.ts'
import { Refusal } from '../../../src/lib/refusal.ts'
import type { Edit, Figures, Incident, Phase } from '../../../src/store/record.ts'
import type { SloRow } from '../../../src/store/schema.ts'
import { hasPostgres } from '../../support/postgres.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const MINUTE = 60_000
const HOMES = { checkout: 'team', search: 'other' } as const
type Name = keyof typeof HOMES
const NAMES = Object.keys(HOMES) as Name[]

const KINDS = [
  ...['log', 'log', 'running', 'tell', 'vague', 'vague', 'vague', 'news', 'news', 'news'],
  ...['hold', 'lift', 'count'],
  ...['edit', 'share', 'planned', 'end', 'exclude', 'include', 'remove', 'confirm'],
  ...['override', 'override', 'target', 'policy', 'wait', 'press', 'press'],
] as const

const anyStep = fc.record({
  kind: fc.constantFrom(...KINDS),
  name: fc.constantFrom<Name>('checkout', 'checkout', 'checkout', 'search'),
  isAway: fc.constantFrom(false, false, false, true),
  isGuest: fc.constantFrom(false, false, true),
  isUndone: fc.constantFrom(false, false, false, true),
  pick: fc.nat(59),
  ago: fc.constantFrom(100, 110, 130, 200, 220, 1500),
  length: fc.constantFrom(5, 15, 30, 60),
  percent: fc.constantFrom(10, 50, 100),
})
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never

/** How both SLOs count. With hours, all but 14:00 to 15:00 does. */
const SHAPES = { time: '', hours: 'hours="daily 15:00-14:00"', events: 'traffic="864000 a day"' }
type Shape = keyof typeof SHAPES
const EVENTS_A_SECOND = 10
const HOUR = 60 * MINUTE

interface History {
  readonly team: Team
  readonly shape: Shape
  readonly workspace: string
  /** The changes and the Yes buttons so far, each as a way to press it. */
  readonly presses: ((who: Who) => Promise<unknown>)[]
}

function readerFor({ team }: History, who: Who): Promise<Reader> {
  const zones = { get: async () => 'UTC' }
  return openReader({ asker: team.askerOf(who), store: team.parts.store, thread: {}, zones } as never)
}

/** Figures as a reading gives them. */
function vagueFigures({ pick, ago, length, percent }: Step, now: number): Figures {
  const share = pick % 2 === 0 ? { value: `${percent / 10}/10` } : null
  const start = now - ago * MINUTE
  const ending = pick % 11 === 0 ? 'none' : pick % 7 === 0 ? 'unknown' : 'known'
  const timed: Phase = { kind: 'timed', start, end: start + length * MINUTE, ending, share }
  const untimed: Phase = { kind: 'untimed', day: start, length: length * MINUTE, share }
  return { phases: [pick % 3 === 1 ? untimed : timed], failed: null, counts: 'yes' }
}

/** The edits for the steps that no command makes. */
async function editsFor(step: Step, slo: SloRow, incident: Incident | undefined, reader: Reader): Promise<Edit[]> {
  const told = { ...vagueFigures(step, reader.now), ...(await originOf(slo, reader)) }
  if (step.kind === 'vague') {
    const review = newReview(reader)
    return [
      added('incident', newIncident({ ...told, review: review.id, slo: slo.id }, reader)),
      added('review', review),
    ]
  }
  const { workspace, now } = reader
  if (step.kind === 'hold') {
    const hold = { workspace, place: slo.place, id: newId(), reason: 'unread', onlyIn: null, link: null } as const
    return [
      added('hold', {
        ...hold,
        toldIn: reader.viewer.place,
        slo: step.pick % 2 ? slo.id : null,
        since: now,
        until: now + HOUR,
      }),
    ]
  }
  if (step.kind === 'lift')
    return (await reader.queries.holds(workspace, now)).slice(0, 1).map((each) => deleted('hold', each))
  return incident ? [addedNews(incident, told, told)] : []
}

function commandFor({ kind, name, ago, length, percent, pick }: Step, incident: string, now: number): string {
  const at = (minutes: number): string =>
    new Date(now - minutes * MINUTE).toISOString().slice(0, 16).replace('T', ' ')
  const when = `when="${at(ago)} ${length}m" share=${percent}%`
  const commands: Readonly<Record<string, string>> = {
    log: `log name=${name} ${when}${pick % 5 === 0 ? ' planned=yes' : ''}`,
    running: `log name=${name} when="since ${at(pick % 2 ? length : 0)}" share=${percent}%`,
    tell: `tell name=${name} ${when}`,
    edit: `edit ${incident} length=${length}m`,
    share: `edit ${incident} share=${percent}%`,
    planned: `edit ${incident} planned=${pick % 2 ? 'yes' : 'no'}`,
    count: `edit ${incident} failed=${length * percent * 6}`,
    end: `end ${name}`,
    override: `override ${name} ${pick % 4 ? '2h the fix' : 'off'}`,
    target: `set ${name} ${['99.8', '99.9', '99.95'][pick % 3]}`,
    policy: `policy min=${[0, 25, 50][pick % 3]}`,
  }
  return `/slo ${commands[kind] ?? `${kind} ${incident}`}`
}

/** Resolves to the way to undo the step, if it has changed something. */
async function take(step: Step, who: Who, history: History): Promise<History['presses'][number] | undefined> {
  const { team, presses } = history
  if (step.kind === 'wait') return void (await team.wait(step.ago))
  if (step.kind === 'press') return void (await presses.at(-1 - (step.pick % 4))?.(who))
  const reader = await readerFor(history, who)
  const slo = reader.slos.find(({ name }) => name === step.name)
  // A guest sees no other channel's SLO.
  if (!slo) return undefined
  const incidents = await findIncidents(reader, { slo: slo.id })
  const incident = incidents[step.pick % incidents.length]
  if (['vague', 'news', 'hold', 'lift'].includes(step.kind)) {
    const edits = await editsFor(step, slo, incident, reader)
    const change = await saveChange({ edits, summary: 'do that' }, reader).catch(ifRefused)
    if (!change) return undefined
    return async (by) => undoChange(change.id, await readerFor(history, { ...by, ...where(who) })).catch(ifRefused)
  }
  const got = await team.say(commandFor(step, `incident=id:${incident?.id}`, reader.now), who)
  const has = (label: string): boolean => got.buttons.some((each) => each.label === label)
  if (has('Yes')) presses.push((by) => team.press(got, 'Yes', { ...by, ...where(who) }))
  return has('Undo') ? (by) => team.press(got, 'Undo', { ...by, ...where(who) }) : undefined
}

function ifRefused(error: unknown): undefined {
  if (!(error instanceof Refusal)) throw error
}

const where = ({ workspace = '', place = '', thread = '' }: Who): Who => ({ workspace, place, thread })

/** The stored rows that are in force. */
async function storedRows(history: History) {
  const { workspace } = history
  const { queries, now } = await readerFor(history, { workspace })
  const sorted = <T>(rows: T[]): T[] => rows.sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
  const rows = {
    slos: sorted(await queries.find('slo', { workspace })),
    policies: sorted(await queries.find('policy', { workspace })),
    overrides: sorted(await queries.find('override', { workspace })),
    holds: sorted(await queries.find('hold', { workspace })),
    news: sorted(await queries.find('news', { workspace })),
    incidents: sorted(await queries.find('incident', { workspace, isRemoved: false })),
  }
  return { rows, now }
}

type Outage = Figures & { readonly isLogged?: boolean }

const fractionOf = (share = '1/1'): number =>
  share
    .split('/')
    .map(Number)
    .reduce((part, whole) => part / whole)

function hoursBetween(from: number, to: number): number[] {
  const first = Math.ceil(from / HOUR)
  return Array.from({ length: Math.ceil(to / HOUR) - first }, (_, nth) => (first + nth) * HOUR)
}

/** The seconds that these outages may have cost, counted without the code under test. */
function mostSpent(outages: readonly Outage[], now: number, shape: Shape): number {
  const counted = outages.filter(({ counts }) => counts === 'yes')
  const failed = counted.reduce((total, each) => total + (each.failed ?? 0), 0)
  const phases = counted.flatMap(({ failed, phases, isLogged }) =>
    failed === null ? phases.map((phase) => ({ ...phase, isLogged })) : [],
  )
  const timed = phases
    .filter((phase) => phase.kind === 'timed')
    .map(({ start, end, ending, share, isLogged }) => ({
      from: start,
      to: isLogged && ending === 'none' ? now : Math.min(now, end),
      share: fractionOf(share?.value),
    }))
  const edges = timed.flatMap(({ from, to }) => [from, to, ...hoursBetween(from, to)]).sort((a, b) => a - b)
  const counts = (at: number): boolean => shape !== 'hours' || new Date(at).getUTCHours() !== 14
  const shareAt = (at: number): number =>
    Math.max(0, ...timed.map(({ from, to, share }) => (from <= at && at < to ? share : 0)))
  const costs = [
    ...edges.map((at, nth) => Number(counts(at)) * shareAt(at) * ((edges[nth + 1] ?? at) - at)),
    ...phases.map((phase) => (phase.kind === 'untimed' ? fractionOf(phase.share?.value) * (phase.length ?? 0) : 0)),
  ]
  return costs.reduce((total, cost) => total + cost, 0) / 1000 + failed / EVENTS_A_SECOND
}

const isDownSince = ({ counts, phases, isLogged }: Outage, since: number, now: number): boolean =>
  counts === 'yes' &&
  phases.some(
    (phase) =>
      phase.kind === 'timed' &&
      phase.ending === 'none' &&
      phase.start > since &&
      (isLogged || now - phase.end < 2 * HOUR),
  )

/** Checks an SLO's gate against the stored rows, and resolves to whether it's open. */
async function checkGate(name: Name, history: History): Promise<boolean> {
  const gate = await history.team.gate(name, { workspace: history.workspace, place: HOMES[name] })
  const { rows, now } = await storedRows(history)
  const id = rows.slos.find((each) => each.name === name)?.id
  const incidents = rows.incidents.filter((each) => each.slo === id)
  const { remainingSeconds, unconfirmed = {}, budgetSeconds, minRatio } = gate
  const { remainingSeconds: seen = remainingSeconds, worstRemainingSeconds = remainingSeconds } = unconfirmed
  const worst = worstRemainingSeconds ?? -Infinity
  expect(worst).toBeLessThanOrEqual(seen)
  expect(seen).toBeLessThanOrEqual(remainingSeconds)
  if (gate.verdict === 'no' && !incidents.some((each) => each.isLogged && isDownSince(each, 0, now)))
    expect(remainingSeconds).toBeLessThanOrEqual((minRatio ?? 0) * budgetSeconds)

  const override = rows.overrides.find((each) => each.id === id && each.until > now)
  const holds = rows.holds.filter(({ place, until }) => place === HOMES[name] && until > now)
  if (gate.allowed) expect(holds.filter(({ since }) => since > (override?.since ?? 0))).toEqual([])
  // News that has no count of its own goes by its incident's, and an incident that went on gives news its end.
  const isAsStored = (news: Figures, incident: Incident): boolean =>
    incident.counts === 'yes' &&
    incident.failed === null &&
    news.phases.every((it) => it.kind !== 'timed' || it.ending !== 'none')
  const versions = rows.news.map((news) =>
    incidents.map((each) => (each.id === news.incident && isAsStored(news, each) ? news : each)),
  )
  for (const outages of [incidents, ...versions]) {
    const left = budgetSeconds - mostSpent(outages, now, history.shape)
    expect(worst).toBeLessThan(left + 0.001)
    if (!gate.allowed) continue
    expect(outages.filter((each) => isDownSince(each, override?.since ?? 0, now))).toEqual([])
    if (!override) expect(left).toBeGreaterThan((minRatio ?? 0) * budgetSeconds - 0.001)
  }
  return gate.allowed
}

async function play(steps: readonly Step[], shape: Shape, team: Team): Promise<void> {
  const workspace = newId()
  const history: History = { team, shape, workspace, presses: [] }
  for (const name of NAMES)
    await team.say(`/slo set ${name} 99.9 30d shared=open ${SHAPES[shape]}`, { workspace, place: HOMES[name] })
  let wereOpen = NAMES.map(() => true)
  for (const step of steps) {
    // An SLO that is set in another channel would be a second one.
    const isAway = step.isAway && step.kind !== 'target'
    const place = HOMES[isAway === (step.name === 'search') ? 'checkout' : 'search']
    const who: Who = { workspace, place, thread: `thread ${step.pick % 2}`, ...(step.isGuest && GUEST) }
    const before = await storedRows(history)
    const undo = await take(step, who, history)
    const areOpen = await Promise.all(NAMES.map((name) => checkGate(name, history)))
    if (step.isGuest && step.kind !== 'wait') expect(areOpen.filter((is, at) => is && !wereOpen[at])).toEqual([])
    if (undo) history.presses.push(undo)
    if (undo && step.isUndone) {
      await undo({})
      expect((await storedRows(history)).rows).toEqual(before.rows)
    } else wereOpen = areOpen
  }
}

const histories = fc.array(anyStep, { minLength: 4, maxLength: 24, size: 'max' })
const shapes = fc.constantFrom<Shape>('time', 'hours', 'events')

test('no outage is left out, Undo restores, and only a member or the budget opens the gate', async () => {
  const team = await openTeam()

  await fc.assert(
    fc.property(histories, shapes, (steps, shape) => play(steps, shape, team)),
    { numRuns: 90 },
  )
})

test('the same holds in PostgreSQL', { skip: !hasPostgres }, async () => {
  const team = await openTeam({ DATABASE_URL: await (await fetch(inject('postgres'))).text() })

  await fc.assert(
    fc.property(histories, shapes, (steps, shape) => play(steps, shape, team)),
    { numRuns: 5 },
  )
})
