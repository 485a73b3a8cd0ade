// Reads a call back into the question that it answers, so that a conversation can go on from a typed command or a button as well.

import type { Call, Raw } from '../../core/call.ts'
import type { Question, QuestionType } from '../../core/question.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { overlapInTime } from '../../values/outage/doubts.ts'
import { outagesText } from '../../values/outage/print.ts'
import type { Outage } from '../../values/outage/types.ts'
import { inPlainSpelling, parseListedOutages } from '../../values/outages.ts'
import { scan } from '../../values/scan/scan.ts'
import type { Clock, ScannedValue } from '../../values/types.ts'
import { isCount, isPercent, type LabelledQuantity, type QuantityRole } from './parts.ts'
import { readFacts } from './read.ts'
import { systemIn } from './system.ts'

const WANTED: Readonly<Record<string, QuestionType>> = {
  'budget.left': 'budget',
  'budget.burn': 'burn',
  'budget.rate': 'runout',
  'budget.paged': 'page',
  'budget.alerts': 'alerts',
  'calc.sla-credit': 'credit',
  'availability.table': 'allowed',
  'availability.observed': 'had',
}

/** A calendar window as buttons hold it: "2026-11@Europe/Berlin". Other texts are read, since only numbers and names are remembered. */
const CALENDAR = /^\d{4}(?:-(?:\d\d(?:-\d\d)?|[QH]\d|W\d\d))?(?:@[A-Za-z_]+(?:[/+-]\w+)*)?$/

/** What the numbers of an option are. */
const ROLES: Readonly<Record<string, QuantityRole>> = {
  target: 'target',
  window: 'window',
  attained: 'attained',
  errors: 'bad',
  lasts: 'outage',
  rate: 'burn',
  traffic: 'rate',
  excluded: 'excluded',
  used: 'used',
  left: 'left',
  month: 'window',
  bill: 'bill',
  downtime: 'outage',
  availability: 'attained',
  spends: 'used',
  each: 'mttr',
}

const MOST_VALUES = 100

/**
 * The question that a call answers: `/budget 99.9 47m` asks for the budget, with a target and an outage as its facts.
 * Undefined for a call that no message can go on with.
 */
export function questionOf(call: Call, clock: Clock): Question | undefined {
  const raw = unlessRefused(() => outsidePlannedWork(call.raw, clock)) ?? call.raw
  const system = call.form === 'compose' && !raw.shared ? systemIn(raw.system ?? '') : undefined
  if (system) return { wanted: 'together', facts: system }
  const wanted = wantedBy({ ...call, raw })
  if (wanted === undefined) return undefined

  const { outages, ...otherOptions } = raw
  const plainOutages = outages && unlessRefused(() => inPlainSpelling(outages, clock))
  const options = labelledOptions(plainOutages ? { ...raw, outages: plainOutages } : raw)
  if (!options) return undefined
  const facts = readFacts(options.text, wanted, options.parts, clock)
  const hasUnclearOutage = outages && !plainOutages && facts?.outages?.every(({ written }) => !written)
  if (facts && !hasUnclearOutage) return { wanted, facts: { ...facts, ...calendarWindowIn(raw) } }
  if (outages === undefined) return undefined

  // An outage such as "1:30" is asked about, and the answer goes on from the other options.
  const withoutOutages = questionOf({ ...call, raw: otherOptions }, clock)
  return withoutOutages && { ...withoutOutages, awaits: 'outages' }
}

/** The kind of question that a call answers. Its options can make it another one than its subcommand's. */
function wantedBy({ command, form, raw }: Call): QuestionType | undefined {
  const usual = WANTED[`${command}.${form}`]
  if (usual === undefined) return undefined
  if (raw.each) return 'afford'
  return raw.show && form === 'left' ? 'recover' : usual
}

function calendarWindowIn(raw: Raw): { window?: string } {
  const window = raw.window ?? raw.month
  return window !== undefined && CALENDAR.test(window) ? { window } : {}
}

/** The options with the times of planned work cut out of the outages, since a thread only keeps its length. Undefined if none overlap. */
function outsidePlannedWork({ outages, ...others }: Raw, clock: Clock): Raw | undefined {
  if (!outages || !others.excluded) return undefined
  const outagesIn = (text: string): Outage[] => parseListedOutages(text, clock)?.map(({ outage }) => outage) ?? []
  const all = outagesIn(outages)
  const windows = outagesIn(others.excluded)
  if (!all.some((outage) => windows.some((window) => overlapInTime(outage, window)))) return undefined
  const unplanned = all.flatMap((outage) => outsideWindows(outage, windows))
  return unplanned.length > 0 ? { ...others, outages: outagesText(unplanned) } : others
}

/** What's left of an outage outside the planned windows. If it's cut in two, it stays one without times, so a later impact holds for all. */
function outsideWindows(outage: Outage, windows: readonly Outage[]): Outage[] {
  const parts = windows.reduce((rest, window) => rest.flatMap((part) => partsOutside(part, window)), [outage])
  if (parts.length < 2) return parts
  const { from, written, ...untimed } = outage
  return [{ ...untimed, seconds: parts.reduce((sum, { seconds }) => sum + seconds, 0) }]
}

/** The parts of an outage before and after a window of planned work. */
function partsOutside(outage: Outage, window: Outage): Outage[] {
  if (outage.from === undefined || window.from === undefined || !overlapInTime(outage, window)) return [outage]
  const before = (window.from - outage.from) / 1000
  return [
    { ...outage, seconds: before },
    { ...outage, from: window.from + 1000 * window.seconds, seconds: outage.seconds - before - window.seconds },
  ].filter(({ seconds }) => seconds > 0)
}

/** The options' values as one text, with a role for each number. Undefined if an option has no role. */
function labelledOptions(raw: Raw): { text: string; parts: LabelledQuantity[] } | undefined {
  let text = ''
  const parts: LabelledQuantity[] = []
  for (const [name, value] of Object.entries(raw)) {
    if (name === 'show' || (ROLES[name] === 'window' && CALENDAR.test(value))) continue
    // Going on without one of the values would be another question.
    if (!(name in ROLES) && name !== 'outages' && name !== 'tiers') return undefined
    const quantities = scan(name === 'tiers' ? value.replaceAll(':', ';') : value)
    // The command refuses so many, and pairing them with their impacts is slow.
    if (quantities.length > MOST_VALUES) return undefined
    for (const quantity of quantities) {
      const shifted = { ...quantity, from: quantity.from + text.length, to: quantity.to + text.length }
      parts.push({ role: roleOf(quantity, name, value, quantities), quantity: shifted })
    }
    text += `${value}; `
  }
  return { text, parts }
}

/** The role of one of the numbers in an option's value. */
function roleOf(quantity: ScannedValue, option: string, value: string, all: readonly ScannedValue[]): QuantityRole {
  if (option === 'outages') return roleInOutages(quantity, all.indexOf(quantity), all)
  const isCredit = (isPercent(quantity) && quantity.value < 0.9) || value[quantity.from - 1] === ':'
  if (option === 'tiers') return isCredit ? 'credit' : 'tier'
  // The option for what was used before also takes "40% left", and the other way round.
  if (option === 'used' || option === 'left')
    return (['used', 'left'] as const).find((side) => value.includes(side)) ?? option
  return ROLES[option] as QuantityRole
}

/** "30% 47m; 12m" are outages with their impacts, and "8300 of 12M" are counts of requests. */
function roleInOutages(quantity: ScannedValue, at: number, all: readonly ScannedValue[]): QuantityRole {
  if (quantity.kind === 'day') return 'when'
  if (all[1] && all.every(isCount)) return at === 0 ? 'failed' : 'total'
  if (all.length === 2 && at === 0 && isCount(quantity)) return 'repeats'
  return isPercent(quantity) || (all[1] && isCount(quantity)) ? 'bad' : 'outage'
}
