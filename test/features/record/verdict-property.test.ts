// The bot's verdict beside that of three-rules.ts, after each step of a random history. SEED=7 tries other histories.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Input } from '../../../src/core/input.ts'
import { formOf } from '../../../src/core/reply.ts'
import { saveChange } from '../../../src/features/record/change.ts'
import { findIncidents, openReader } from '../../../src/features/record/reader.ts'
import { added, addedNews, newIncident, newReview, originOf } from '../../../src/features/record/rows.ts'
import type { Incident, Phase } from '../../../src/store/record.ts'
import { openTeam, type Team } from '../../support/team.ts'
import { BUDGET, fearedCost, type Outage, type Stretch, verdictOn } from './three-rules.ts'

const MINUTE = 60_000

const anyStep = fc.noBias(
  fc.record({
    kind: fc.constantFrom(
      ...(['log', 'log', 'report', 'report', 'report', 'news', 'news', 'news', 'correct', 'strike'] as const),
      ...(['wait', 'wait', 'take', 'take', 'take', 'take', 'reject', 'reject'] as const),
    ),
    pick: fc.nat(839),
    ago: fc.constantFrom(100, 110, 130, 200, 300, 1500),
    length: fc.constantFrom(10, 20, 30, 60),
    percent: fc.constantFrom(10, 10, 50, 100),
    lacksLength: fc.constantFrom(false, false, false, true),
    lacksImpact: fc.constantFrom(false, false, true),
    ending: fc.constantFrom('known', 'known', 'none', 'none', 'unknown', 'untimed'),
    toldBy: fc.constantFrom('member', 'model', 'guest'),
    wait: fc.constantFrom(20, 58, 59, 60, 118, 119, 1440, 43_000),
  }),
)
type Step = typeof anyStep extends fc.Arbitrary<infer T> ? T : never

interface History {
  readonly team: Team
  readonly workspace: string
  /** In minutes. Each step takes one. */
  now: number
  /** By their numbers. */
  readonly outages: Map<number, Outage>
  /** The unconfirmed outages that are over, but nobody knows since when. */
  readonly withoutEnd: Set<Stretch>
  readonly transcript: string[]
}

const whoIn = ({ workspace, now }: History) => ({
  workspace,
  now: Temporal.Instant.fromEpochMilliseconds(now * MINUTE),
})
const timeText = (minute: number): string => new Date(minute * MINUTE).toISOString().slice(0, 16).replace('T', ' ')

async function send(input: Input, history: History) {
  const got = await history.team.send(input, whoIn(history))
  history.transcript.push(`${timeText(history.now)} ${'command' in input ? input.command : ''}\n    ${got.text}`)
  return got
}
type Got = Awaited<ReturnType<typeof send>>

/** Resolves to undefined if there's no such button. */
async function press({ buttons }: Got, label: RegExp, history: History): Promise<Got | undefined> {
  const button = buttons.find((each) => label.test(each.label))
  if (button) history.transcript.push(`[${button.label}]`)
  return button && send({ press: button.token, on: 'public' }, history)
}

/** Gives a reason or a Yes if the bot asks for one. */
async function insist(got: Got, history: History): Promise<void> {
  const form = formOf(got.reply)
  const asked = form ? await send({ fill: form.submit, values: { reason: 'a drill' } }, history) : got
  await press(asked, /^Yes$/, history)
}

function phaseOf(stretch: Stretch, { withoutEnd }: History): Phase {
  const { start, end, percent } = stretch
  const share = percent === null ? null : { value: { 10: '1/10', 50: '1/2' }[percent] ?? '1/1' }
  if (!stretch.isTimed) return { kind: 'untimed', day: start * MINUTE, length: (end - start) * MINUTE || null, share }
  const ending = stretch.isOpen ? 'none' : withoutEnd.has(stretch) ? 'unknown' : 'known'
  return { kind: 'timed', start: start * MINUTE, end: end * MINUTE, ending, share }
}

/** Saves what a sentence or a reading would: a new outage, or bad news about the one with this number. No command leaves figures out. */
async function keep(stretches: readonly Stretch[], { toldBy }: Step, history: History, number?: number) {
  const { team, transcript } = history
  const zones = { get: async () => 'UTC' }
  const reader = await openReader({ asker: team.askerOf(whoIn(history)), store: team.parts.store, thread: {}, zones })
  const figures = { phases: stretches.map((each) => phaseOf(each, history)), failed: null, counts: 'yes' } as const
  const origin = { ...originOf(reader.slos[0], reader), toldBy }
  const review = newReview(reader)
  const outage = newIncident({ ...figures, ...origin, review: review.id, slo: reader.slos[0]?.id ?? null }, reader)
  const [known] = number ? await findIncidents(reader, { number }) : []
  const edits = known ? [addedNews(known, figures, origin)] : [added('incident', outage), added('review', review)]
  transcript.push(
    `${timeText(history.now)} reported${known ? ` on #${number}` : ''}: ${JSON.stringify(figures.phases)}`,
  )
  const [saved] = (await saveChange({ edits, summary: 'keep that' }, reader)).edits
  return saved?.after as Incident
}

async function log({ pick, ago, length, percent }: Step, history: History): Promise<void> {
  const start = history.now - ago
  const isOpen = pick % 5 === 0
  const when = isOpen ? `since ${timeText(start)}` : `${timeText(start)} ${length}m`
  const got = await send({ command: `/slo log name=checkout when="${when}" share=${percent}%` }, history)
  const stretch = { start, end: start + length, isOpen, percent, isTimed: true }
  history.outages.set(got.answer.id, { isLogged: true, stretches: [stretch], news: {} })
}

async function report(step: Step, history: History): Promise<void> {
  const { ending, lacksLength, lacksImpact, pick } = step
  const length = lacksLength && ending !== 'known' ? 0 : step.length
  const start = history.now - (pick % 2 ? step.ago : length + (pick % 4))
  const percent = lacksImpact ? null : step.percent
  const stretch = { start, end: start + length, isOpen: ending === 'none', percent, isTimed: ending !== 'untimed' }
  if (ending === 'unknown') history.withoutEnd.add(stretch)
  const { number } = await keep([stretch], step, history)
  history.outages.set(number, { isLogged: false, stretches: [stretch], news: {} })
}

/** An incident has caught up with a report once it has that value or a worse one. */
function dropAnswered({ stretches: [first], news }: Outage): void {
  if (news.start !== undefined && news.start >= first.start) delete news.start
  if (news.end !== undefined && news.end <= first.end) delete news.end
  if (news.percent !== undefined && news.percent <= (first.percent ?? 100)) delete news.percent
}

async function tellBadNews(step: Step, number: number, outage: Outage, history: History): Promise<void> {
  const { now } = history
  const [first, second] = outage.stretches
  const length = step.lacksLength ? 0 : 5
  const relapse = { start: now - length, end: now, isOpen: true, percent: 100, isTimed: true }
  // Corrections end an incident within an hour of its start, so none reaches a relapse.
  const mayRelapse = !first.isOpen && Math.max(first.end, outage.news.end ?? 0, first.start + 60) < relapse.start
  const possible = [
    { start: first.start - step.length },
    !first.isOpen && !outage.news.relapse && first.end + step.length < now && { end: first.end + step.length },
    first.percent !== 100 && { percent: 100 },
    mayRelapse && { relapse },
  ].filter((each) => each && !Object.keys(each).some((name) => name in outage.news))
  const news = possible[step.pick % possible.length]
  if (!news || second || !first.isTimed) return
  Object.assign(outage.news, news)
  const own = first.isOpen ? { ...first, end: now } : first
  await keep('relapse' in news ? [own, relapse] : [{ ...own, ...news }], step, history, number)
}

/** Ends a running incident, and gives any other a new end or a new impact. */
async function correct({ pick, length, percent }: Step, number: number, outage: Outage, history: History) {
  const last = outage.stretches.at(-1) as Stretch
  const isSingle = outage.stretches.length === 1
  if (!last.isTimed || !(isSingle || last.isOpen)) return
  const end = Math.min(history.now, isSingle ? last.start + length : Infinity)
  const isOfEnd = last.isOpen || pick % 2 === 0
  const value = isOfEnd ? `end="${timeText(end)}"` : `share=${percent}%`
  await insist(await send({ command: `/slo edit ${number} ${value}` }, history), history)
  Object.assign(last, isOfEnd ? { end, isOpen: false } : { percent })
  dropAnswered(outage)
}

const NEWS_LABELS = { start: /: start/, end: /: end/, percent: /: impact/, relapse: /./ } as const

/** **Update** or **Keep it**. */
async function answerNews(step: Step, verdict: Got, outage: Outage, history: History): Promise<string | undefined> {
  const { label = '' } = verdict.buttons.find((each) => each.label.startsWith('Update')) ?? {}
  const name = Object.entries(NEWS_LABELS).find(([, pattern]) => pattern.test(label))?.[0] as keyof Outage['news']
  // A relapse that has gone quiet gets a form.
  if (step.kind === 'take' && /^Update #\d+…$/.test(label)) return undefined
  const { [name]: value } = outage.news
  expect(value, history.transcript.join('\n')).toBeDefined()
  await insist((await press(verdict, step.kind === 'take' ? /^Update/ : /^Keep it$/, history)) as Got, history)
  delete outage.news[name]
  if (step.kind === 'reject') return 'Keep it'
  if (typeof value === 'object') outage.stretches.push(value)
  else Object.assign(outage.stretches[0], { [name]: value })
  return 'Update'
}

/** **Log it**, with the impact if it asks for that. */
async function logReport(
  { percent }: Step,
  verdict: Got,
  outage: Outage,
  history: History,
): Promise<string | undefined> {
  const [stretch] = outage.stretches
  const got = (await press(verdict, /^Log it/, history)) as Got
  const hasTimes = stretch.isOpen
    ? history.now - stretch.end < 120
    : stretch.start < stretch.end && !history.withoutEnd.has(stretch)
  expect(formOf(got.reply) === undefined, history.transcript.join('\n')).toBe(hasTimes)
  if (!hasTimes) return undefined
  if (stretch.percent === null) await press(got, new RegExp(`^${percent}%`), history)
  stretch.percent ??= percent
  outage.isLogged = true
  return 'Log it'
}

/** Presses a button below a verdict that depends on an outage, and resolves to its name. */
async function settle(step: Step, verdict: Got, history: History): Promise<string | undefined> {
  const { outages, now, withoutEnd } = history
  const number = Number(/^That depends on #(\d+)/.exec(verdict.text)?.[1])
  const outage = outages.get(number) as Outage
  if (outage.isLogged) return answerNews(step, verdict, outage, history)
  if (step.kind === 'take') return logReport(step, verdict, outage, history)
  const [stretch] = outage.stretches
  if (await press(verdict, /^It's back$/, history)) {
    stretch.isOpen = false
    // An all-clear over an hour after the last sign doesn't tell when it ended.
    if (now - stretch.end > 60) withoutEnd.add(stretch)
    else stretch.end = now
    return "It's back"
  }
  await insist((await press(verdict, /^Don't count it$/, history)) as Got, history)
  outages.delete(number)
  return "Don't count it"
}

/** Resolves to the name of the button that it has pressed, if any. */
async function take(step: Step, history: History): Promise<string | undefined> {
  const { outages } = history
  const logged = [...outages].filter(([, { isLogged }]) => isLogged)
  const [number, outage] = logged[step.pick % logged.length] ?? []
  if (step.kind === 'take' || step.kind === 'reject') {
    const verdict = await send({ command: '/slo deploy' }, history)
    return verdict.answer.verdict === 'depends' ? settle(step, verdict, history) : undefined
  }
  if (step.kind === 'wait') history.now += step.wait
  else if (step.kind === 'report') await report(step, history)
  else if (step.kind === 'log' && !mayOverlapAny(step, history)) await log(step, history)
  else if (!number || !outage) return undefined
  else if (step.kind === 'news') await tellBadNews(step, number, outage, history)
  else if (step.kind === 'correct') await correct(step, number, outage, history)
  else if (step.kind === 'strike') {
    // An excluded outage that nobody ends has a rule of its own.
    const isRemoved = step.pick % 2 || outage.stretches.some(({ isOpen }) => isOpen)
    const command = isRemoved ? `/slo remove ${number}` : `/slo exclude ${number} a drill`
    await insist(await send({ command }, history), history)
    outages.delete(number)
  }
  return undefined
}

/** /slo log would take such an outage for the known one, or ask whether it is. */
function mayOverlapAny({ ago, length, pick }: Step, { outages, now }: History): boolean {
  const end = pick % 5 === 0 ? now : now - ago + length
  const stretches = [...outages.values()].flatMap((each) => each.stretches)
  return stretches.some(
    (each) => !each.isTimed || (each.start <= end && (each.isOpen || now - ago <= each.end + 120)),
  )
}

test('the verdict follows the three rules, and no unconfirmed outage gives a No', async () => {
  const team = await openTeam()
  const counts = new Map<string | undefined, number>()
  let workspaces = 0

  async function play(steps: readonly Step[], minimum: number | null): Promise<void> {
    const history: History = {
      team,
      workspace: `w${workspaces++}`,
      now: Date.parse('2027-05-06T17:00Z') / MINUTE,
      outages: new Map(),
      withoutEnd: new Set(),
      transcript: [],
    }
    await send({ command: '/slo set checkout 99.9 30d' }, history)
    if (minimum) await send({ command: `/slo policy min=${minimum}` }, history)
    for (const step of steps) {
      history.now++
      const pressed = await take(step, history)
      const outages = [...history.outages.values()]
      const { verdict, remainingSeconds, unconfirmed } = await team.gate('checkout', whoIn(history))
      const { worstRemainingSeconds: left } = unconfirmed ?? { worstRemainingSeconds: remainingSeconds }
      const story = history.transcript.join('\n')

      expect(verdict, story).toBe(verdictOn(outages, minimum, history.now))
      expect(left ?? -Infinity, story).toBeCloseTo((BUDGET - fearedCost(outages, history.now)) * 0.6)
      for (const name of [verdict, pressed]) counts.set(name, (counts.get(name) ?? 0) + 1)
    }
  }

  const histories = fc.array(anyStep, { minLength: 12, maxLength: 20 })
  await fc.assert(fc.asyncProperty(histories, fc.constantFrom(null, 25, 50), play), {
    numRuns: Number(process.env.RUNS ?? 80),
    endOnFailure: true,
  })

  for (const name of ['yes', 'no', 'depends', 'Log it', "Don't count it", "It's back", 'Update', 'Keep it'])
    expect(counts.get(name), name).toBeGreaterThan(1)
})
