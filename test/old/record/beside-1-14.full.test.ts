// Plays random typed commands to 1.14 and to the next version, and compares their budgets and gates. SEED=7 tries other histories.

import { isDeepStrictEqual } from 'node:util'
import fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { readEnvironment } from '../../../src/cli/config.ts'
import type { Bot } from '../../../src/core/bot.ts'
import type { Input } from '../../../src/core/input.ts'
import { plainBlock } from '../../../src/core/replies/plain-text.ts'
import { buttonsIn, type Reply } from '../../../src/core/reply.ts'
import { old } from '../../../src/old/cli/edition.ts'
import { recordQueries } from '../../../src/record/queries.ts'
import { mayOverlap } from '../../../src/record/size.ts'
import { IN_MEMORY } from '../../../src/store/lazy-store.ts'
import { watchFaults } from '../../support/faults.ts'
import { GUEST, openTeam, type Team, type Who } from '../../support/team.ts'

const HOMES = { checkout: 'team', search: 'other' } as const
type Name = keyof typeof HOMES
const NAMES = Object.keys(HOMES) as Name[]

const KINDS = [
  ...['log', 'log', 'log', 'log', 'untimed', 'running', 'tell', 'tell', 'end'],
  ...['length', 'length', 'share', 'planned', 'remove', 'exclude', 'include', 'confirm'],
  ...['override', 'override', 'target', 'policy', 'wait'],
] as const

const ON_INCIDENT = ['length', 'share', 'planned', 'remove', 'exclude', 'include', 'confirm']

const anyStep = fc.record({
  kind: fc.constantFrom(...KINDS),
  name: fc.constantFrom<Name>('checkout', 'checkout', 'checkout', 'search'),
  isAway: fc.constantFrom(false, false, false, true),
  isGuest: fc.constantFrom(false, false, false, true),
  isUndone: fc.constantFrom(false, false, false, false, true),
  pick: fc.nat(59),
  ago: fc.constantFrom(100, 130, 200, 1500),
  length: fc.constantFrom(5, 15, 30, 60),
  percent: fc.constantFrom(10, 50, 100),
})
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never

interface Listed {
  readonly id?: number
  readonly from: string
  readonly planned?: boolean
}

/** One version of the bot in one workspace. Both versions go by the team's clock. */
function sideOf(bot: Bot, team: Team, workspace: string) {
  const asker = (who: Who) => team.askerOf({ workspace, ...who })
  const send = async (input: Input, who: Who): Promise<Reply> => (await bot.answer(input, asker(who))).reply
  const read = async (form: string, raw: Record<string, string>, name: Name) =>
    // biome-ignore lint/suspicious/noExplicitAny: the test reads whichever fields the answer has.
    (await bot.read({ command: 'slo', form, raw }, asker({ place: HOMES[name] }))).answer as any

  async function press(reply: Reply, label: RegExp, who: Who): Promise<Reply | undefined> {
    const button = reply.blocks.flatMap(buttonsIn).find((each) => label.test(each.label))
    return button && send({ press: button.token, on: 'public' }, who)
  }

  async function gate(name: Name) {
    const { verdict, reason, budgetSeconds, spentSeconds, unconfirmed, minRatio } = await read(
      'gate',
      { slo: name },
      name,
    )
    const worst = unconfirmed ? unconfirmed.worstRemainingSeconds : budgetSeconds - spentSeconds
    return { verdict, reason, budgetSeconds, spentSeconds, minRatio, worst: worst && Math.round(worst) }
  }

  const incidents = async (name: Name): Promise<Listed[]> => (await read('show', { name }, name)).incidents
  const numberOf = async (name: Name, start = ''): Promise<number | undefined> =>
    (await incidents(name)).find(({ from }) => Date.parse(from) === Date.parse(start))?.id
  return { workspace, send, press, gate, incidents, numberOf }
}
type Side = ReturnType<typeof sideOf>

/** @param at gives the time some minutes ago */
function commandFor({ kind, name, ago, length, percent, pick }: Step, incident: string, at: (ago: number) => string) {
  const when = `when="${at(ago)} ${length}m" share=${percent}%`
  const commands: Readonly<Record<string, string>> = {
    log: `log name=${name} ${when}${pick % 5 === 0 ? ' planned=yes' : ''}`,
    untimed: `log name=${name} when="yesterday ${length}m" share=${percent}%`,
    running: `log name=${name} when="since ${at(length)}" share=${percent}%`,
    tell: `tell name=${name} ${when}`,
    length: `edit ${incident} length=${length}m`,
    share: `edit ${incident} share=${percent}%`,
    planned: `edit ${incident} planned=${pick % 2 ? 'yes' : 'no'}`,
    exclude: `exclude ${incident} reason=CDN`,
    confirm: `log name=${name}`,
    end: `end ${name}`,
    override: `override ${name} ${pick % 4 ? '2h the fix' : 'off'}`,
    target: `set ${name} ${['99.8', '99.9', '99.95'][pick % 3]}`,
    policy: `policy min=${[10, 25, 50][pick % 3]}`,
  }
  return `/slo ${commands[kind] ?? `${kind} ${incident}`}`
}

const textOf = (reply: Reply | undefined): string => reply?.blocks.map(plainBlock).join(' ') ?? ''

/** Types a step's command, and has a member press its Yes and its Undo. Resolves to the conversation. */
async function take(step: Step, command: string, member: Who, side: Side): Promise<string> {
  const first = await side.send({ command }, { ...member, ...(step.isGuest && GUEST) })
  const agreed = await side.press(first, /^Yes/, member)
  const undone = step.isUndone ? await side.press(agreed ?? first, /^Undo$/, member) : undefined
  return [
    `${step.isGuest ? 'Gus' : 'Mia'} in ${member.place}, ${member.thread}: ${command}`,
    ...[first, agreed, undone].map(textOf),
  ].join('\n  ')
}

/** Where the next version counts differently on purpose, or doesn't ask what 1.14 asks, the two records part and the history ends. */
const PARTINGS = [
  // All of a planned or excluded incident counts again once it grows, and 1.14 only counted the new time.
  /All of it counts again/,
  // Outside its thread, an unconfirmed outage stays beside a logged one that covers a part of it.
  /Is that the same outage as U\d/,
  // A guest's exclusion waits for a member, and 1.14 refused it.
  /Gus wants to (exclude|count)/,
]

/** Whether an unconfirmed outage shares some time with another. 1.14 may have taken the two for one. */
async function hasSecondAccount(team: Team, workspace: string): Promise<boolean> {
  const all = await (await team.parts.store()).use(recordQueries).find('incident', { workspace, isRemoved: false })
  return all.some((one) => !one.isLogged && all.some((it) => it !== one && it.slo === one.slo && mayOverlap(it, one)))
}

type Gate = Awaited<ReturnType<Side['gate']>>

/** Two accounts of an outage count at the larger share now, so the worst case may only be worse. */
function expectNoBetter(after: readonly Gate[], before: readonly Gate[], said: string): void {
  for (const [which, { worst, verdict }] of after.entries()) {
    expect(worst ?? -Infinity, said).toBeLessThanOrEqual(before[which]?.worst ?? -Infinity)
    if (verdict === 'yes') expect(before[which]?.verdict, said).toBe('yes')
  }
}

async function play(steps: readonly Step[], team: Team, sides: readonly [Side, Side]): Promise<void> {
  for (const side of sides)
    for (const name of NAMES)
      await side.send({ command: `/slo set ${name} 99.9 30d shared=open` }, { place: HOMES[name] })
  const said: string[] = []
  const withinKnown = new Set<Who>()
  const withGuest = new Set<Who>()
  const threads: Partial<Record<Name, Who>> = {}
  for (const [nth, step] of steps.entries()) {
    await team.wait(step.kind === 'wait' ? step.ago : 1)
    if (step.kind === 'wait') continue
    const { now } = team.askerOf({})
    const at = (minutes: number): string => now.subtract({ minutes }).toString().slice(0, 16).replace('T', ' ')
    const all = (await sides[1].incidents(step.name)).filter(({ id }) => id !== undefined)
    const known = all.filter(({ from }) => all.filter((each) => each.from === from).length === 1)
    const meant = known[step.pick % known.length]
    const numbers = await Promise.all(sides.map((side) => side.numberOf(step.name, meant?.from)))
    // An unconfirmed outage has no number in common, so it's changed in the thread that told it.
    const ofReport = numbers.includes(undefined) && ON_INCIDENT.includes(step.kind) && threads[step.name]
    const place = HOMES[step.isAway === (step.name === 'search') ? 'checkout' : 'search']
    const where = ofReport || { place, thread: `thread ${nth}` }
    if (step.isGuest) withGuest.add(where)
    if (step.kind === 'tell' && !step.isUndone) threads[step.name] = where
    if (ofReport && step.kind === 'remove') delete threads[step.name]
    const earlier = await Promise.all(NAMES.map(sides[1].gate))
    for (const [which, side] of sides.entries()) {
      const number = numbers.includes(undefined) ? 999 : numbers[which]
      const incident = ofReport ? '' : `incident=${number} name=${step.name}`
      said.push(await take(step, commandFor(step, incident, at), where, side))
    }
    if (said.at(-1)?.includes('That lies within #')) withinKnown.add(where)
    if (PARTINGS.some((parting) => parting.test(said.slice(-2).join()))) return
    const [before = [], after = []] = await Promise.all(sides.map((side) => Promise.all(NAMES.map(side.gate))))
    if (isDeepStrictEqual(after, before)) continue
    // 1.14 kept a report inside a known incident as an outage of its own. A change to that mustn't reach the known one.
    if (ofReport && withinKnown.has(ofReport)) return expectNoBetter(after, earlier, said.join('\n'))
    // That second account would also outlast a change to the known incident.
    if (withinKnown.size > 0 && ON_INCIDENT.includes(step.kind)) return
    // One rule for guests replaces the doubts that 1.14 kept if a guest had a hand in an unconfirmed outage.
    if (ofReport && withGuest.has(ofReport)) return
    if (await hasSecondAccount(team, sides[1].workspace)) return expectNoBetter(after, before, said.join('\n'))
    expect(after, said.join('\n')).toEqual(before)
  }
}

test('typed commands give the same budgets and the same gate as in 1.14', async () => {
  const team = await openTeam()
  const { bot, parts } = await old.open({ ...readEnvironment({}), store: IN_MEMORY }, watchFaults())
  onTestFinished(() => parts.close())
  let runs = 0

  await fc.assert(
    fc.asyncProperty(fc.array(anyStep, { minLength: 3, maxLength: 12, size: 'max' }), (steps) => {
      const workspace = `workspace ${runs++}`
      return play(steps, team, [sideOf(bot, team, workspace), sideOf(team.bot, team, workspace)])
    }),
    { numRuns: 50 },
  )
})
