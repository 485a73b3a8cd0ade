// Answers words that ask for one figure of the saved SLOs, such as an uptime, a pace or a comparison, which needs no numbers of its own.

import { availabilityCall, budgetCall, type Call, calcCall, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { listText } from '../../../lib/format/text.ts'
import { words } from '../../../lib/search/words.ts'
import type { SloRow } from '../../../store/schema.ts'
import { type AskedFigure, askedFigure } from '../../../values/asked-figure.ts'
import { type NamedPeriod, splitPeriods } from '../../../values/periods/in-sentence.ts'
import { findName, NAME } from '../../../values/slo-names.ts'
import { availabilityOfPart, calculationOn, type SavedSlos } from './from-record.ts'

export interface FigureQuestion {
  readonly figure: AskedFigure
  /** Its words without names and periods. */
  readonly said: readonly string[]
  readonly periods: readonly NamedPeriod[]
  /** The SLOs that it names. */
  readonly named: readonly SloRow[]
}

const LONGEST = 160
const TO_DATE: Readonly<Record<string, string>> = { ytd: 'this year', qtd: 'this quarter', mtd: 'this month' }
const spellOut = (text: string, [short, period]: [string, string]): string =>
  text.replace(short, period).replace(short.toUpperCase(), period)

/**
 * Finds the figure that a text such as "uptime of checkout last month" asks for.
 * @param masked the text with `NAME` in place of each of its `names`
 */
export function figureIn(
  masked: string,
  names: readonly string[],
  slos: readonly SloRow[],
): FigureQuestion | undefined {
  if (masked.length > LONGEST) return undefined
  const { periods, rest } = splitPeriods(Object.entries(TO_DATE).reduce(spellOut, masked))
  const all = words(rest).filter((word) => word !== NAME)
  const said = names.length > 0 ? withoutPurpose(all) : all
  const figure = askedFigure(said)
  const named = [...new Set(names.flatMap((name) => findName(name, slos) ?? []))]
  return figure && { figure, said, periods, named }
}

/** Drops an ending such as "for the QBR", which only says why somebody asks. "For our users" narrows the question, and stays. */
function withoutPurpose(said: readonly string[]): readonly string[] {
  const at = said.lastIndexOf('for')
  const isPurpose = at > 0 && ['the', 'my', 'our'].includes(said[at + 1] ?? '') && said.length - at <= 5
  const narrows = said.some((word) => ['users', 'customers', 'region'].includes(word))
  return isPurpose && !narrows && !askedFigure(said) ? said.slice(0, at) : said
}

/** Picks the call that answers a question for a figure, on the SLO with that name or else on all. Undefined if none fits. */
export async function answerFigure(
  question: FigureQuestion,
  name: string | undefined,
  saved: SavedSlos,
): Promise<Candidate | undefined> {
  const { figure, said, periods, named } = question
  const period = periods[0]?.period
  if (periods.length > (figure === 'compare' ? 2 : 1)) return undefined
  switch (figure) {
    case 'compare': {
      const call = comparison(question, name)
      return call && { call }
    }
    case 'system':
      return named.length > 1 ? inSeries(named, period, saved.context) : undefined
    case 'credit':
      return calculationOn(name, calcCall('sla-credit', {}), saved, period)
    case 'mtbf':
      return calculationOn(name, availabilityCall('repair', {}), saved, period)
    case 'alerts':
      return calculationOn(name, budgetCall('alerts', {}), saved)
    case 'mttr':
      return { call: sloCall('incidents', { name, period, figure: said.includes('mttr') ? 'repair' : 'detect' }) }
    case 'status':
      return { call: sloCall('show', { name, period }) }
    case 'met':
      return period === undefined ? undefined : { call: sloCall('show', { name, period, figure: 'uptime' }) }
    default:
      return { call: sloCall('show', { name, period, figure }) }
  }
}

/** The call that compares two periods, a period with the one before it, or several SLOs. */
function comparison({ periods: [first, second], named }: FigureQuestion, name: string | undefined): Call | undefined {
  // Two SLOs side by side are the overview.
  if (named.length > 1) return second ? undefined : sloCall('show', { period: first?.period, figure: 'uptime' })
  if (!second && first?.isOther) return sloCall('show', { name, versus: first.period })
  return sloCall('show', { name, period: first?.period, versus: second?.period ?? 'before' })
}

/** The call that works out the availability of a system that needs all of these SLOs to be up. */
async function inSeries(slos: readonly SloRow[], period: string | undefined, context: Context): Promise<Candidate> {
  const parts = await Promise.all(slos.map((slo) => availabilityOfPart(slo, period, context)))
  const source = `the ${period ? 'uptimes' : 'targets'} of ${listText(slos.map(({ name }) => name))}`
  return { call: availabilityCall('compose', { system: parts.join(' > ') }), readings: [`That's from ${source}.`] }
}
