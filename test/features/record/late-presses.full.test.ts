// Random histories in which any earlier button may be pressed at any later time. SEED=7 tries others.
//
// The test only talks to the bot and reads its JSON. What each step may do, and when the gate may open, is in reference.ts.

import * as fc from 'fast-check'
import { expect, inject, test } from 'vitest'
import { hasPostgres } from '../../support/postgres.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'
import { checkChange, type Intent, MINUTE, type Outage, outageOf, Reference, type State } from './reference.ts'

const KINDS = [
  ...['log', 'log', 'tell', 'running', 'say-end', 'say-end', 'say-share', 'say-share', 'say-start', 'say-back'],
  ...[
    'end',
    'share',
    'relapse',
    'count',
    'planned-part',
    'stop',
    'exclude',
    'include',
    'remove',
    'join',
    'start-over',
  ],
  ...['override', 'action', 'cause', 'postmortem', 'wait', 'deploy', 'card'],
  ...['press', 'press', 'press', 'press', 'press', 'press', 'press', 'press', 'press', 'press'],
] as const

/** Among all the other steps, an entry would rarely come between a join's question and its Yes. A guest's changes wait for one. */
const KINDS_ON_ENTRIES = [
  ...['log', 'log', 'log', 'join', 'guest-join', 'guest-join', 'remove', 'drop'],
  ...['cause', 'cause', 'lesson', 'action', 'postmortem', 'guest-cause', 'yes', 'yes', 'yes', 'undo', 'undo', 'undo'],
] as const

/** The labels that each kind of press looks for. */
const PRESSES: Readonly<Record<string, RegExp>> = { press: /./, yes: /^Yes$/, undo: /^(?:Undo|Redo)$/ }

const stepOf = (kinds: readonly string[]) =>
  fc.record({
    kind: fc.constantFrom(...kinds),
    pick: fc.noBias(fc.nat(999)),
    start: fc.constantFrom(600, 610, 720, 840),
    length: fc.constantFrom(5, 20, 30, 120),
    percent: fc.constantFrom(10, 10, 30, 100),
  })
type Step = ReturnType<typeof stepOf> extends fc.Arbitrary<infer T> ? T : never
type Got = Awaited<ReturnType<Team['say']>>

const MIDNIGHT = Date.parse('2027-05-06T00:00Z')
const clock = (minutes: number): string => new Date(MIDNIGHT + minutes * MINUTE).toISOString().slice(11, 16)
const minutesOf = (at: number): number => Math.round((at - MIDNIGHT) / MINUTE)

/** A button, with the step that it came from and the record around that step. */
interface Shown {
  readonly got: Got
  readonly label: string
  readonly intent: Intent
  readonly before: State
  readonly after: State
}

interface History {
  readonly team: Team
  readonly who: Who
  readonly reference: Reference
  readonly shown: Shown[]
  /** The thread in which each incident began. */
  readonly threads: Map<number, string>
  /** The words that have been saved and that nobody has dropped. */
  readonly markers: Set<string>
  readonly transcript: string[]
}

async function readState({ team, who, threads }: History): Promise<State> {
  const { incidents = [], unconfirmed = [] } = (await team.say('/slo incidents', who)).answer
  const all = [...incidents, ...unconfirmed]
  // The list leaves out a report that doesn't count.
  for (const id of threads.keys())
    if (!all.some((each) => each.id === id))
      all.push(...((await team.say(`/slo review ${id}`, who)).answer.incidents ?? []))
  return new Map(all.sort((a, b) => a.id - b.id).map((each) => [each.id, outageOf(each)]))
}

/** What somebody types, and what they ask for by that. Undefined if the step doesn't fit the record. */
function plan(step: Step, state: State, marker: string): [line: string, intent: Intent] | undefined {
  const { kind, pick, start, length, percent } = step
  const times = `when=${clock(start)}-${clock(start + length)} share=${percent}%`
  if (kind === 'log' || kind === 'tell') return [`/slo ${kind} name=checkout ${times}`, { adds: true }]
  if (kind === 'running') return [`/slo log name=checkout when="since 16:50" share=${percent}%`, { adds: true }]
  if (kind === 'override') return ['/slo override checkout 4h shipping the fix', {}]
  if (kind === 'deploy') return ['/slo deploy checkout', {}]
  if (kind === 'stop') return ['/slo end checkout', { names: ['end'] }]
  const ids = [...state.keys()]
  const id = ids[pick % ids.length]
  if (id === undefined) return undefined
  const { phases } = state.get(id) as Outage
  const from = minutesOf(phases[0]?.from ?? 0)
  const said = (line: string, values: Intent['said']): [string, Intent] | undefined =>
    phases.length === 1 ? [line, { id, said: values }] : undefined
  const end = Math.min(from + length, 1015)
  switch (kind) {
    case 'say-end':
      return said(`actually it lasted until ${clock(end)}`, { end: MIDNIGHT + end * MINUTE })
    case 'say-start':
      return said(`actually it started at ${clock(from - length)}`, { start: MIDNIGHT + (from - length) * MINUTE })
    case 'say-share':
      return said(`actually ${percent}% of users were affected`, { share: percent / 100 })
    case 'say-back':
      return phases[0]?.to === Infinity ? said('it was back at 16:58', { end: MIDNIGHT + 1018 * MINUTE }) : undefined
    case 'end':
      return [`/slo edit ${id} end=${clock(end)}`, { id, names: ['end'] }]
    case 'share':
      return [`/slo edit ${id} share=${percent}% phase=all`, { id, names: ['share'] }]
    case 'relapse':
      return [`/slo edit ${id} phase="${pick % 3 ? '15:30-16:30' : 'since 16:55'}"`, { id, adds: true }]
    case 'count':
      return [`/slo edit ${id} failed=${length * percent}`, { id, names: ['failed'] }]
    case 'planned-part':
      return [`/slo edit ${id} phase=${clock(from)}-${clock(from + 2)} planned=yes`, { id, adds: true }]
    case 'exclude':
      return [`/slo exclude ${id} a drill`, { id, names: ['counts'] }]
    case 'include':
      return [`/slo include ${id}`, { id, names: ['counts'] }]
    case 'remove':
      return [`/slo remove ${id}`, { id, names: ['removal'] }]
    case 'drop':
      return [`/slo line line="cause 1" to=drop incident=${id}`, { id }]
    case 'guest-cause':
      return [`/slo note #${id} cause: ${marker}`, { id }]
    case 'join':
    case 'guest-join':
      return [`/slo join ${id}, ${ids[(pick + 1) % ids.length]}`, { id, joins: true }]
    case 'start-over':
      // It only asks first if that gives budget back.
      return ['start over', { id, ...(!state.get(id)?.counts && { names: ['removal'] }) }]
    case 'card':
      return [`/slo review ${id} card`, { id }]
    case 'postmortem':
      return [`use this as the postmortem\n# ${marker}\nThe disk filled up.`, { id }]
    default:
      return [`${kind}: ${marker}`, { id }]
  }
}

/** What a press asks for. An Undo names the whole step, and a question that gave an incident's figures names all of those. */
function intentOf({ got, label, intent, before, after }: Shown): Intent {
  if (label === 'Undo' || label === 'Redo') return { restores: before, ifStill: after }
  if (/^Don't count/.test(label)) return { ...intent, said: undefined, names: ['counts'], ifStill: after }
  if (label.startsWith('Update #')) return { names: 'all', asked: label, ifStill: after }
  if (label === 'Yes') return { names: 'all', asked: got.text, ifStill: after, adds: true }
  if (label === 'The whole outage') return { ...intent, ifStill: after }
  if (label.startsWith('Same as')) return { names: ['removal'] }
  return { id: intent.id, adds: true }
}

/** Whoever drops words is told so. A newer postmortem replaces the one of its review. */
function forgetDropped({ markers }: History, got: Got, label: string, lost: readonly string[]): void {
  const saysSo = /went too|removed with it|started over|Dropped|took back|taken back|Removed|I've kept|replaced/i
  if (saysSo.test(got.text) || label === 'Undo' || label === 'Redo') for (const marker of lost) markers.delete(marker)
}

/** The saved words that no incident and no list leads to. A thread doesn't count, since nobody may find that again. */
async function findLost({ team, who, markers }: History, state: State, lists: readonly string[]): Promise<string[]> {
  const lines = [...lists, ...[...state.keys()].flatMap((id) => [`/slo review ${id}`, `/slo postmortem ${id}`])]
  let lost = [...markers]
  for (const line of lines) {
    if (lost.length === 0) break
    const got = await team.say(line, who)
    const more = got.buttons.some(({ label }) => label === APART) ? await team.press(got, APART) : got
    const shown = got.answer.type === 'refusal' ? '' : got.text + JSON.stringify(got.answer) + more.text
    lost = lost.filter((marker) => !shown.includes(marker))
  }
  return lost
}

const APART = 'Entries without an incident'
const LISTS = ['/slo actions', '/slo postmortems']

async function take(step: Step, nth: number, before: State, history: History) {
  const { team, who, shown, threads, transcript } = history
  const labels = PRESSES[step.kind]
  if (labels) {
    const fitting = shown.filter(({ label }) => labels.test(label))
    // Half of the presses are of a recent button.
    const button = fitting.at(-1 - (step.pick % Math.min(fitting.length, step.pick % 2 ? 3 : Infinity)))
    if (!button) return undefined
    transcript.push(`[${button.label}] under: ${button.got.text.split('\n')[0]}`)
    const got = await team.press(button.got, button.label, who)
    for (const [marker] of got.text.matchAll(/(?<=^Added .*)marker\d+x/gm)) history.markers.add(marker)
    return { got, intent: intentOf(button), pressed: button }
  }
  const marker = `marker${nth}x`
  const [line, intent] = plan(step, before, marker) ?? []
  if (!line || !intent) return undefined
  const thread = threads.get(intent.id ?? 0) ?? `t${nth}`
  const asker = { ...who, thread, person: step.pick % 2 ? 'mia' : 'bob', ...(step.kind.startsWith('guest') && GUEST) }
  transcript.push(`${thread}: ${line}`)
  const got = await team.send(line.startsWith('/') ? { command: line } : { say: line }, asker)
  if (line.includes(marker) && got.answer.type !== 'refusal') history.markers.add(marker)
  // A sentence names no incident, so its reply has to.
  const named = intent.said && /#(\d+)/.exec(got.text)?.[1]
  return { got, intent: named ? { ...intent, id: Number(named) } : intent, pressed: undefined }
}

async function play(steps: readonly Step[], history: History, counts: Record<string, number>): Promise<void> {
  const { team, who, reference, shown, threads, transcript } = history
  let before: State = new Map()
  let attached: string[] = []
  for (const [nth, step] of steps.entries()) {
    if (step.kind === 'wait') await team.wait(1)
    const taken = step.kind === 'wait' ? undefined : await take(step, nth, before, history)
    if (!taken) continue
    const { got, intent, pressed } = taken
    transcript.push(`    ${got.text.split('\n')[0]}`)
    const after = await readState(history)
    for (const id of after.keys()) if (!threads.has(id)) threads.set(id, got.who.thread ?? '')

    expect(checkChange(before, after, intent), transcript.join('\n')).toEqual([])
    reference.follow(before, after, intent, { text: got.text, label: pressed?.label, under: pressed?.intent })
    const { verdict } = (await team.say('/slo deploy checkout', who)).answer
    // What a report had beyond the incident that it's taken for becomes bad news, which the list doesn't show.
    const counted = pressed?.label.startsWith('Same as') ? before : after
    if (verdict === 'yes') expect(reference.objections(counted), transcript.join('\n')).toEqual([])
    // A join takes every entry along, and so does whatever is added to a joined review.
    const isJoin = /^(?:Joined|Added) |is part of/.test(got.text)
    const wasAttached = attached
    const apart = await findLost(history, after, [])
    attached = [...history.markers].filter((marker) => !apart.includes(marker))
    if (isJoin) expect(attached, transcript.join('\n')).toEqual(expect.arrayContaining(wasAttached))
    const lost = apart.length > 0 ? await findLost(history, after, LISTS) : []
    forgetDropped(history, got, pressed?.label ?? '', lost)
    expect(
      lost.filter((marker) => history.markers.has(marker)),
      transcript.join('\n'),
    ).toEqual([])

    for (const { label } of got.buttons) shown.push({ got, label, intent: pressed?.intent ?? intent, before, after })
    const isLate = pressed !== undefined && JSON.stringify([...pressed.after]) !== JSON.stringify([...before])
    for (const name of [verdict, isLate && 'late', pressed?.label, /^Joined/.exec(got.text)?.[0]])
      if (name) counts[name] = (counts[name] ?? 0) + 1
    before = after
  }
}

const ENGINES = [
  { name: 'SQLite', runs: 90, env: async () => ({}) },
  ...(hasPostgres
    ? [{ name: 'PostgreSQL', runs: 18, env: async () => ({ DATABASE_URL: await postgresUrl() }) }]
    : []),
]
const postgresUrl = async (): Promise<string> => (await fetch(inject('postgres'))).text()

test.for(ENGINES)(
  'a press only does what it said, and nothing is lost, on $name',
  { tags: 'guessing' },
  async ({ runs, env }) => {
    const settings = await env()
    const counts: Record<string, number> = {}
    let workspaces = 0
    const historyOf = (kinds: readonly string[]) =>
      fc.array(fc.noBias(stepOf(kinds)), { minLength: 25, maxLength: 35 })
    const histories = fc.noBias(fc.oneof({ arbitrary: historyOf(KINDS), weight: 2 }, historyOf(KINDS_ON_ENTRIES)))

    await fc.assert(
      fc.asyncProperty(histories, fc.boolean(), async (steps, countsEvents) => {
        const team = await openTeam(settings)
        const who = { workspace: `w${workspaces++}` }
        await team.say(
          `/slo set name=checkout target=99.9 window=30d${countsEvents ? ' traffic="86400 a day"' : ''}`,
          who,
        )
        const reference = new Reference()
        const history = {
          team,
          who,
          reference,
          shown: [],
          threads: new Map(),
          markers: new Set<string>(),
          transcript: [],
        }
        await play(steps, history, counts)
      }),
      { numRuns: process.env.THOROUGH ? 4 * runs : runs, endOnFailure: true },
    )

    for (const name of ['yes', 'no', 'late']) expect(counts[name], name).toBeGreaterThan(runs)
    for (const name of ['Joined', 'Undo', 'Redo']) expect(counts[name], name).toBeGreaterThan(0)
  },
)
