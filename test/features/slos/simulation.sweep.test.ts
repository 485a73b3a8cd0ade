// Plays seeded random histories of typed commands, and compares every view of a budget or a cost with a plain reference.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'
import { THOROUGH } from '../../support/sweeps.ts'
import {
  allowed,
  costs,
  DAY,
  endOf,
  instant,
  monthAround,
  type Outage,
  type Service,
  type Stretch,
  spent,
  startOf,
  type Window,
  windowAt,
} from './reference.ts'

/** Soon after the end of a month in which the clocks changed somewhere. */
const START = Date.parse('2026-11-03T12:00:00Z') / 60_000
const ZONES = ['Europe/Berlin', 'America/New_York', 'Asia/Kolkata', 'UTC']
const SHARES = [1, 1, 0.5, 0.3, 0.125]
const TARGETS = [99, 99.5, 99.9, 99.95]

type Fields = Record<string, unknown>

/** A step draws its details from these numbers when it's played, so any part of a history is a history too, and it shrinks well. */
function diceOf(numbers: readonly number[]) {
  let at = 0
  const between = (least: number, most: number): number =>
    least + ((numbers[at++ % numbers.length] ?? 0) % (most - least + 1))
  return { between, pick: <T>(all: readonly T[]): T => all[between(0, all.length - 1)] as T }
}
type Dice = ReturnType<typeof diceOf>

const utc = (minute: number): string => `${instant(minute).toString().slice(0, 16).replace('T', ' ')} UTC`
const typed = (phases: readonly Stretch[]): string =>
  `${phases.length > 1 ? 'phases' : 'when'}="${phases.map(({ from, to, share }) => `${utc(from)} - ${utc(to)} ${share * 100}%`).join('; ')}"`

class World {
  readonly chat = openChat()
  readonly services: Service[] = []
  outages: Outage[] = []
  now = START
  #asked = 0

  /** Everybody is another person, so nobody meets the rate limit. Without `thread`, it's said in a new one. */
  who(thread = `aside-${this.#asked}`, zone = 'America/Los_Angeles') {
    return {
      now: instant(this.now),
      person: `P${this.#asked++}`,
      zone: async () => zone,
      conversation: { id: thread },
    }
  }

  async say(command: string, thread?: string, zone?: string) {
    const who = this.who(thread, zone)
    const first = await this.chat.send({ command: `/slo ${command}` }, who)
    // The reference keeps an outage that is logged during an unconfirmed one apart from it.
    const isAsked = first.text.startsWith('Is that the unconfirmed')
    const answer = isAsked ? 'No' : /ten times as long|into “met”/.test(first.text) && 'Yes'
    const reply = answer ? await this.chat.press(first.tokenOf(answer), who) : first
    // The dice may pick the value that an outage has already.
    if (reply.text.startsWith("That's how it is already")) return reply
    expect(reply.answer.type, `${command}: ${reply.text}`).not.toBe('refusal')
    return reply
  }

  serviceOf(outage: Outage): Service {
    return this.services.find(({ name }) => name === outage.service) as Service
  }

  /** Mostly near an edge: another outage, the start of a month, or that of a rolling window. */
  someOutage(dice: Dice, service: Service): Omit<Outage, 'id'> {
    const edges = [monthAround(this.now, service.zone)[0], windowAt(service, this.now)[0], this.now - 900]
    const near = dice.pick([...edges, this.now - dice.between(1, 40) * DAY, ...this.outages.slice(-3).map(startOf)])
    return this.outageFrom(Math.min(this.now - 900, near + dice.between(-90, 40)), dice, service)
  }

  outageFrom(start: number, dice: Dice, service: Service): Omit<Outage, 'id'> {
    const phases: Stretch[] = []
    for (let [count, from] = [dice.pick([1, 1, 2, 3]), start]; count > 0; count--) {
      const to = from + dice.between(2, 150)
      phases.push({ from, to, share: dice.pick(SHARES.filter((share) => share !== phases.at(-1)?.share)) })
      from = to + dice.pick([0, 25])
    }
    const failed = service.eventsPerDay && dice.between(0, 2) > 0 ? dice.between(0, 40_000) : undefined
    return { service: service.name, phases, failed, planned: false }
  }
}

const valuesOf = ({ service, phases, failed }: Omit<Outage, 'id'>): string =>
  `name=${service} ${typed(phases)}${failed === undefined ? '' : ` failed=${failed}`}`

/** Each sends a command, and does to the reference what the manual says it does. */
const STEPS: Record<string, (world: World, dice: Dice, outage: Outage) => Promise<unknown>> = {
  async log(world, dice) {
    const outage = world.someOutage(dice, dice.pick(world.services))
    const { answer } = await world.say(`log ${valuesOf(outage)}`)
    world.outages.push({ ...outage, id: Number(answer.id) })
  },
  async 'tell without logging'(world, dice) {
    const service = dice.pick(world.services)
    const outage = { ...world.someOutage(dice, service), id: Number.POSITIVE_INFINITY }
    if (world.outages.some((each) => Math.abs(startOf(each) - startOf(outage)) < DAY)) return
    const thread = `told-${world.now}`
    await world.say(`tell ${valuesOf(outage)}`, thread)
    expectCosts((await world.say('review card', thread)).answer, world, [outage], [...world.outages, outage])
    // The reference only has logged outages, and a later one's balance would count this one.
    await world.say('remove', thread)
  },
  async 'review several services, and log them'(world, dice) {
    const thread = `several-${world.now}`
    const start = startOf({ ...world.someOutage(dice, dice.pick(world.services)), id: 0 })
    // An outage at the time of a logged one would be taken for that one.
    if (world.outages.some((each) => Math.abs(startOf(each) - start) < DAY)) return
    const told = world.services
      .toSpliced(dice.between(0, 3), 1)
      .map((service) => ({ ...world.outageFrom(start + dice.between(0, 20), dice, service), id: Infinity }))
    for (const outage of told) await world.say(`tell ${valuesOf(outage)}`, thread)
    expectCosts((await world.say('review card', thread)).answer, world, told, [...world.outages, ...told])
    const asked = await world.chat.send({ command: '/slo log' }, world.who(thread))
    await world.chat.press(asked.tokenOf('Yes'), world.who(thread))
    const { answer } = await world.say('postmortem', thread)
    const numberOf = (service: string) => (answer.incidents as Fields[]).find(({ name }) => name === service)?.id
    const logged = told.map((outage) => ({ ...outage, id: Number(numberOf(outage.service)), review: thread }))
    world.outages.push(...logged)
    expectCosts(answer, world, logged)
  },
  async 'correct its end'(world, dice, outage) {
    const last = outage.phases.at(-1) as Stretch
    // The reference doesn't know that planned work counts again if it grows, or that a count only covers twice its length.
    const length = last.to - last.from
    const longest = outage.planned ? length : Math.min(200, outage.failed === undefined ? Infinity : 2 * length)
    outage.phases = outage.phases.with(-1, { ...last, to: last.from + dice.between(1, longest) })
    await world.say(`edit ${outage.id} end="${utc(endOf(outage))}"`)
  },
  async 'correct its count'(world, dice, outage) {
    if (!world.serviceOf(outage).eventsPerDay) return
    outage.failed = dice.pick([undefined, dice.between(0, 40_000)])
    await world.say(`edit ${outage.id} failed=${outage.failed ?? 'none'}`)
  },
  async 'correct and undo'(world, dice, outage) {
    const counts = world.serviceOf(outage).eventsPerDay ? ` failed=${dice.between(50_000, 60_000)}` : ''
    const reply = await world.say(`edit ${outage.id} start="${utc(startOf(outage) - 7)}"${counts}`, 'undone')
    await world.chat.press(reply.tokenOf('Undo'), world.who('undone'))
  },
  async plan(world, _, outage) {
    outage.planned = !outage.planned
    await world.say(`edit ${outage.id} planned=${outage.planned ? 'yes' : 'no'}`)
  },
  async remove(world, _, outage) {
    world.outages = world.outages.filter((each) => each !== outage)
    await world.say(`remove ${outage.id}`)
  },
  async 'new target'(world, dice) {
    const { name, targets } = dice.pick(world.services)
    targets.push({ since: world.now, percent: dice.pick(TARGETS) })
    await world.say(`set name=${name} target=${targets.at(-1)?.percent}`)
  },
  async wait(world, dice) {
    world.now += dice.pick([200, 3 * DAY, 20 * DAY])
  },
}

const near = (value: number) => expect.closeTo(value, 2)

function expectBudget(
  answer: unknown,
  world: World,
  service: Service,
  window: Window,
  outages = world.outages,
): void {
  const [budget, bad] = [near(allowed(service, window, world.now)), near(spent(service, outages, window))]
  expect(answer).toMatchObject(
    service.eventsPerDay ? { budgetEvents: budget, badEvents: bad } : { budgetSeconds: budget, spentSeconds: bad },
  )
}

/** @param own the outages of one review, each on another service */
function expectCosts(answer: Fields, world: World, own: readonly Outage[], all = world.outages): void {
  const byService = Map.groupBy(answer.costs as Fields[], ({ name }) => name)
  expect(byService.size).toBe(own.length)
  for (const outage of own) {
    const service = world.serviceOf(outage)
    const [unit, bad] = service.eventsPerDay ? ['Events', 'badEvents'] : ['Seconds', 'spentSeconds']
    expect(byService.get(service.name)).toMatchObject(
      costs(service, outage, all, world.now).map((cost) => ({
        to: instant(cost.window[1]).toString(),
        [`budget${unit}`]: near(cost.budget),
        [bad]: near(cost.spent),
        [`remainingAtStart${unit}`]: near(cost.atStart),
        [`remainingAtEnd${unit}`]: near(cost.atEnd),
        met: cost.isMet,
      })),
    )
  }
}

const VIEWS: Record<string, (world: World, outage: Outage) => Promise<void>> = {
  async 'card and postmortem'(world, outage) {
    const reviewed = world.outages.filter((each) => each === outage || (each.review && each.review === outage.review))
    for (const view of ['review card', 'postmortem'])
      expectCosts((await world.say(`${view} ${outage.id}`)).answer, world, reviewed)
  },
  async breach(world, outage) {
    const service = world.serviceOf(outage)
    const isMet = costs(service, outage, world.outages, world.now).every((cost) => cost.isMet)
    const { text } = await world.say(`measure what=breach incident=${outage.id} name=${outage.service}`)
    // Later outages can make it a yes too, so only a breach is certain.
    if (!isMet) expect(text).toMatch(/^(?:\w+: )?Yes/)
  },
  async 'what if it had never happened'(world, outage) {
    const service = world.serviceOf(outage)
    const { answer } = await world.say(`what-if times=0 incident=${outage.id}`)
    const [from, to] = [answer.from, answer.to].map((at) => Date.parse(String(at)) / 60_000) as [number, number]
    const window = answer.from ? ([from, to] as const) : windowAt(service, world.now)
    const others = world.outages.filter((each) => each !== outage)
    expect(endOf(outage) > window[0] && startOf(outage) < window[1]).toBe(true)
    expectBudget(answer, world, service, window, others)
  },
  async report(world) {
    const { answer } = await world.say('report 2026-10', undefined, 'UTC')
    const inOctober = Date.parse('2026-10-15') / 60_000
    for (const service of world.services) {
      const row = (answer.slos as Fields[]).find(({ name }) => name === service.name)
      expectBudget(row, world, service, monthAround(inOctober, service.window === 'month' ? service.zone : 'UTC'))
    }
  },
}

async function play(setup: readonly number[], steps: readonly (readonly [string, readonly number[]])[]) {
  const [world, first] = [new World(), diceOf(setup)]
  for (const [name, window, eventsPerDay] of [
    ['api', first.pick([7, 30]), undefined],
    ['web', 'month', undefined],
    ['hooks', first.pick([30, 'month'] as const), first.pick([2_000_000, 86_400])],
  ] as const) {
    const [zone, percent] = [first.pick(ZONES), first.pick(TARGETS)]
    world.services.push({ name, window, zone, eventsPerDay, targets: [{ since: world.now, percent }] })
    const terms = `window="${window === 'month' ? 'calendar month' : `${window}d`}"`
    const traffic = eventsPerDay ? ` traffic="${eventsPerDay} a day"` : ''
    await world.say(`set name=${name} target=${percent} ${terms}${traffic}`, undefined, zone)
  }
  for (const [kind, numbers] of steps) {
    const dice = diceOf(numbers)
    world.now += dice.between(1, 5)
    await STEPS[world.outages.length === 0 ? 'log' : kind]?.(world, dice, dice.pick(world.outages))
    const { slos } = (await world.say('')).answer
    for (const service of world.services) {
      const row = (slos as Fields[]).find(({ name }) => name === service.name)
      expectBudget(row, world, service, windowAt(service, world.now))
    }
    const outage = dice.pick(world.outages)
    if (outage)
      for (const view of new Set([dice.pick(Object.values(VIEWS)), dice.pick(Object.values(VIEWS))]))
        await view(world, outage)
  }
}

const numbers = fc.noBias(fc.array(fc.nat(999_999), { minLength: 24, maxLength: 24 }))
const step = fc.tuple(fc.constantFrom('log', 'log', 'log', ...Object.keys(STEPS)), fc.noShrink(numbers))

test('every view agrees with the reference, whatever happened before', {
  timeout: THOROUGH ? 1_800_000 : 120_000,
}, async () => {
  await fc.assert(fc.property(fc.noShrink(numbers), fc.array(step, { maxLength: 25, size: 'max' }), play), {
    numRuns: THOROUGH ? 300 : 10,
  })
})
