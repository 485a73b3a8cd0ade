// Writes random quarters for two teams, and compares each reply's figures with a reference that counts each minute.

import { expect, test } from 'vitest'
import { postmortemAnswer } from '../../../src/features/incidents/views/postmortem.ts'
import { reportAnswer } from '../../../src/features/reports/report.ts'
import type { BalanceJson } from '../../../src/features/slos/budget-json.ts'
import { createRandom, type Random } from '../../../src/lib/math/random.ts'
import { runsOf } from '../../support/sweeps.ts'
import { type Company, openThreadedCompany } from '../record/teams/company.ts'

const SEED = process.env.SEED ?? '1'
const MINUTE = 60_000
const MONTHS = ['April', 'May', 'June']
const KINDS = ['logged', 'unconfirmed', 'planned', 'excluded', 'excluded unconfirmed', 'no size'] as const

interface Slo {
  readonly name: string
  readonly place: string
  readonly options: string
  /** What a minute of a full outage costs at that time, in the SLO's unit. */
  costAt(time: Date): number
}

type Team = Pick<Slo, 'name' | 'place'>

const isAtWork = (time: Date): boolean =>
  time.getUTCDay() % 6 > 0 && time.getUTCHours() >= 8 && time.getUTCHours() < 18

const SLOS: readonly Slo[] = [
  { name: 'checkout', place: 'red', options: '', costAt: () => 1 },
  { name: 'portal', place: 'red', options: 'hours="Mon-Fri 08:00-18:00"', costAt: (time) => Number(isAtWork(time)) },
  { name: 'search', place: 'green', options: 'traffic="14400 a day"', costAt: () => 10 },
]

interface Outage {
  readonly kind: (typeof KINDS)[number]
  readonly from: number
  readonly length: number
  readonly share: number
  /** The one that it overlaps, which is charged for that time first. */
  readonly behind?: Outage | undefined
}

/** Two outages with any shares, whose last and first ten minutes are the same. They're written in any order. */
function drawOverlap(first: Outage, kind: Outage['kind'], random: Random): Outage[] {
  const from = first.from + (first.length - 10) * MINUTE
  const later = { kind, from, length: 40, share: 10 * (1 + random.below(10)) }
  const isLaterFirst = kind === 'logged' && first.kind !== 'logged'
  const pair = isLaterFirst ? [later, { ...first, behind: later }] : [first, { ...later, behind: first }]
  // Logging asks about an unconfirmed outage that it overlaps.
  return first.kind === kind ? random.order(pair) : pair
}

const COUNTED = ['logged', 'unconfirmed'] as const

/** One of each kind on a day of its own, and an overlap of each pair of kinds that count. */
function drawOutages(random: Random): Outage[] {
  const days = random.order(Array.from({ length: 45 }, (_, at) => 1 + 2 * at))
  const draw = (kind: Outage['kind']): Outage => ({
    kind,
    from: Date.UTC(2027, 3, days.pop(), random.pick([7, 12, 17]), 10 * random.below(6)),
    length: 10 * (2 + random.below(4)),
    share: 10 * (1 + random.below(10)),
  })
  const overlaps = COUNTED.flatMap((first) => COUNTED.flatMap((later) => drawOverlap(draw(first), later, random)))
  return [...KINDS.map(draw), ...overlaps]
}

const isCounted = ({ kind }: Outage): boolean => COUNTED.some((each) => each === kind)
const monthOf = ({ from }: Outage): string => MONTHS[new Date(from).getUTCMonth() - 3] ?? ''
const sum = (all: readonly number[]): number => all.reduce((total, each) => total + each, 0)

const shareAt = (at: number, outage: Outage | undefined): number =>
  outage && outage.from <= at && at < outage.from + outage.length * MINUTE ? outage.share : 0

function costOf(outage: Outage, slo: Slo): number {
  const minutes = Array.from({ length: outage.length }, (_, nth) => outage.from + nth * MINUTE)
  const added = (at: number): number => Math.max(0, outage.share - shareAt(at, outage.behind))
  return sum(minutes.map((at) => slo.costAt(new Date(at)) * added(at))) / 100
}

/** Resolves to its number, such as "#3". */
async function write(outage: Outage, { name, place }: Team, { ask }: Company): Promise<string> {
  const { kind, from, length, share } = outage
  const [start = '', end = ''] = [from, from + length * MINUTE].map((at) => new Date(at).toISOString())
  const when = `${start.slice(0, 10)} ${start.slice(11, 16)}-${end.slice(11, 16)}`
  const thread = `${place}/${name}${from}`
  if (kind === 'no size') {
    await ask(thread, `/slo tell name=${name} when=${start.slice(0, 10)}`)
    return ''
  }
  const isTold = kind.endsWith('unconfirmed')
  const planned = kind === 'planned' ? ' planned' : ''
  const said = await ask(
    thread,
    isTold ? `/slo tell name=${name} when="${when}" share=${share}%` : `/slo log ${name} ${when} ${share}%${planned}`,
  )
  const [ref = ''] = said.match(/#\d+/) ?? []
  expect(ref, said).not.toBe('')
  if (kind.startsWith('excluded')) await ask(thread, `/slo exclude ${ref} our contract leaves that out`)
  return ref
}

const amountIn = (text = ''): number => Number(/\d[\d,.]*/.exec(text)?.[0].replaceAll(',', '') ?? 0)

/** What logged and unconfirmed outages have spent, in the SLO's unit. */
function totalIn(balance: BalanceJson | undefined): number {
  const allowed = balance?.budgetSeconds ?? Number.NaN
  const left = balance?.unconfirmed?.remainingSeconds ?? balance?.remainingSeconds ?? Number.NaN
  const total = (1 - left / allowed) * (balance?.budgetEvents ?? allowed / 60)
  return Number(total.toFixed(6))
}

/** What the SLO has used, in JSON and in its cell, and the row of each outage that has a cost. */
async function readReport(period: string, { name }: Slo, place: string, { say }: Company) {
  const { answer } = await say(place, `/slo report name=${name} period=${period}`)
  const { slos, markdown } = reportAnswer.parse(answer)
  const rows = markdown.split('\n').map((line) => line.split('|').map((cell) => cell.trim().replaceAll('\\', '')))
  const costColumn = rows.find(([, first]) => first === 'Incident')?.indexOf('Cost') ?? -1
  const outages = rows.flatMap((row) => {
    const [, incident = '', what = ''] = row
    const [ref] = /^#\d+(?= on )/.exec(incident) ?? []
    if (!ref || /planned|excluded|unknown length/.test(what)) return []
    return [[ref, { length: amountIn(what), cost: amountIn(row[costColumn]) }] as const]
  })
  return {
    total: totalIn(slos[0]),
    used: rows.find(([, first]) => first === name)?.[5] ?? '',
    rows: new Map(outages),
  }
}

/** A total with an unconfirmed cost has two digits, unless those would overstate an "at least". */
function checkUsed(used: string, total: number, isRough: boolean): void {
  const rounded = Number(total.toPrecision(2))
  const isOverstated = used.startsWith('at least') && rounded > total
  expect(amountIn(used), used).toBe(isRough && !isOverstated ? rounded : total)
  if (isRough) expect(used).toMatch(/^(?:about|at least) /)
  else expect(used).not.toContain('about')
}

async function checkTotals(outages: readonly Outage[], slo: Slo, company: Company): Promise<void> {
  const totals: number[] = []
  for (const period of [...MONTHS, 'Q2']) {
    const { total, used, rows } = await readReport(period, slo, slo.place, company)
    const counted = outages.filter((each) => isCounted(each) && [monthOf(each), 'Q2'].includes(period))
    expect(total, `${slo.name} in ${period}`).toBeCloseTo(sum(counted.map((each) => costOf(each, slo))))
    const isRough = counted.some((each) => each.kind === 'unconfirmed' && costOf(each, slo) > 0)
    checkUsed(used, total, isRough)
    expect(rows.size).toBe(counted.length)
    expect(sum([...rows.values()].map(({ cost }) => cost))).toBeCloseTo(total)
    totals.push(total)
  }
  expect(sum(totals.slice(0, 3))).toBeCloseTo(totals[3] ?? 0)
}

async function checkRows(
  outages: ReadonlyMap<string, Outage>,
  slo: Slo,
  place: string,
  company: Company,
): Promise<void> {
  const report = await readReport('Q2', slo, place, company)
  const list = (await company.ask(place, `/slo incidents name=${slo.name} period=Q2`)).split('\n')
  for (const [ref, outage] of outages) {
    const row = list.find((line) => new RegExp(`^- ${ref}\\b`).test(line)) ?? ''
    expect(row, `${ref} among ${list}`).toContain(`: ${outage.length} minutes`)
    if (!isCounted(outage)) {
      expect(row).toMatch(/planned|excluded|not counted/)
      continue
    }
    const cost = costOf(outage, slo)
    expect(report.rows.get(ref), `${ref} on ${slo.name} in ${place}`).toEqual({ length: outage.length, cost })
    const { answer } = await company.say(place, `/slo postmortem name=${slo.name} incident=${ref}`)
    const { costs, markdown } = postmortemAnswer.parse(answer)
    const [spent] = costs
    expect(spent?.badEvents ?? (spent?.spentSeconds ?? Number.NaN) / 60, row).toBeCloseTo(cost)
    if (outage.behind && cost > 0) expect(amountIn(/of the budget \((.*)/.exec(markdown)?.[1]), markdown).toBe(cost)
  }
}

const RUNS = Array.from({ length: runsOf(5) }, (_, run) => run)

test.each(RUNS)(
  'rows add up to totals and months to their quarter, an incident has one cost, and logging changes no total (history %i)',
  async (run) => {
    const random = createRandom(`${SEED} ${run}`)
    const company = await openThreadedCompany({ slos: [] })
    for (const { name, place, options } of SLOS)
      await company.say(place, `/slo set name=${name} target=99 window=month shared=open ${options}`)
    await company.team.wait(56 * 24 * 60)
    const histories = []
    for (const slo of SLOS) {
      const outages = new Map<string, Outage>()
      for (const outage of drawOutages(random)) outages.set(await write(outage, slo, company), outage)
      outages.delete('')
      histories.push({ slo, outages })
    }

    for (const { slo, outages } of histories) {
      await checkTotals([...outages.values()], slo, company)
      for (const place of [slo.place, 'leads']) await checkRows(outages, slo, place, company)
      const before = await readReport('Q2', slo, slo.place, company)
      for (const [ref, { kind }] of outages)
        if (kind === 'unconfirmed') expect(await company.ask(slo.place, `/slo confirm ${ref}`)).toMatch(/^Logged/)
      const after = await readReport('Q2', slo, slo.place, company)
      expect(after.total).toBe(before.total)
      checkUsed(after.used, after.total, false)
    }
  },
)
