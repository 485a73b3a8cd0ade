// Says a reading back as a person would: "47 minutes down, 99.9% over 30 days". For buttons that ask which reading was meant.

import { isDeepStrictEqual } from 'node:util'
import { type Facts, factsIn, type Group, type Question, type QuestionType, without } from '../../../core/question.ts'
import { spanText } from '../../../lib/format/numbers.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { periodName } from '../../../lib/format/time-names.ts'
import { fromNumber } from '../../../lib/math/rational.ts'
import type { Outage } from '../../../values/outage/types.ts'
import { scan } from '../../../values/scan/scan.ts'
import { weightedSeconds } from '../../sum-facts/option-texts.ts'
import { knownIn } from '../../sum-facts/thread.ts'

const lengthText = (seconds: number): string => spanText(fromNumber(seconds))
const percentText = (value: number): string => `${Number(value.toPrecision(12))}%`
const formatCount = (value: number): string => value.toLocaleString('en')

/** A window in words: "over 30 days" for "30d", "in November" for a month, and "this month" as it is. */
function windowText(text: string): string {
  const [, count, unit] = /^(\d+)([dh])$/.exec(text) ?? []
  if (count !== undefined) return `over ${lengthText(Number(count) * (unit === 'd' ? 86_400 : 3600))}`
  return /^(?:this|last) /.test(text) ? text : `in ${periodName(text) ?? text.replace(/@.*/, '')}`
}

/** An outage in words: "47 minutes down", or "47 minutes at 30% impact". */
function outageText({ seconds, percent = 100 }: Outage): string {
  const impact = percent === 100 ? 'down' : `at ${Number(percent.toPrecision(4))}% impact`
  return `${lengthText(seconds)} ${impact}`
}

/** A part of a system in words, with its spares and its copies: "db 99.9% or 99.5% ×2". */
function partText({ name, percent, spares = [], copies }: Group): string {
  const figures = [percent, ...spares].map(percentText).join(' or ')
  return `${name ? `${name} ` : ''}${figures}${copies ? ` ×${copies}` : ''}`
}

/** What is asked, where the facts alone don't say it. */
const ASKS: Readonly<Partial<Record<QuestionType, string>>> = {
  allowed: 'allowed downtime',
  had: 'availability',
  burn: 'burn rate',
  runout: 'when the budget runs out',
  page: 'would it page',
  alerts: 'which alerts to set',
  depend: 'what dependencies need',
  together: 'combined',
  copies: 'how many copies',
  mend: 'repair time',
  credit: 'SLA credit',
  afford: 'how many fit',
  recover: 'when the budget comes back',
}

/** Each fact in words, in the order in which they are said. */
function factsInWords(facts: Facts): string[] {
  const { outages = [], failed, total, parts = [] } = facts
  const ifKnown = (value: number | undefined, say: (value: number) => string): string =>
    value === undefined ? '' : say(value)
  const system = parts.map(partText).join(', ')
  const joined = facts.joined === 'all' ? 'series' : 'parallel'
  // Beside a burn rate, a length is how long that lasted.
  const eachOutage = (each: Outage): string =>
    facts.burn && !each.percent ? lengthText(each.seconds) : outageText(each)
  return [
    outages.length > 3
      ? `${outages.length} outages (${lengthText(Math.round(weightedSeconds(outages)))})`
      : outages.map(eachOutage).join(', '),
    ifKnown(facts.unitless, (unitless) => `down for ${unitless}`),
    ifKnown(facts.excluded, (excluded) => `${lengthText(excluded)} planned`),
    ifKnown(failed, (bad) => `${formatCount(bad)}${ifKnown(total, (all) => ` of ${formatCount(all)}`)} failed`),
    failed === undefined && total !== undefined ? `${formatCount(total)} requests` : '',
    ifKnown(facts.rate, (rate) => `${formatCount(rate * 86_400)} requests a day`),
    ifKnown(facts.attained, (attained) => `${percentText(attained)} reached`),
    ifKnown(facts.errors, (errors) => `${percentText(Number(errors.toPrecision(4)))} errors`),
    ifKnown(facts.unspent, (unspent) => `${percentText(unspent)} of the budget left`),
    ifKnown(facts.used, (used) => `${percentText(used)} of the budget used`),
    ifKnown(facts.left, (left) => `${lengthText(left)} left`),
    ifKnown(facts.burn, (burn) => `burn rate ${burn}`),
    system && facts.joined ? `${system} in ${joined}` : system,
    ifKnown(facts.mtbf, (mtbf) => `MTBF ${lengthText(mtbf)}`),
    ifKnown(facts.mttr, (mttr) => `${lengthText(mttr)} per outage`),
    ifKnown(facts.gone, (gone) => `${lengthText(gone)} in`),
    ifKnown(facts.copies, (copies) => `${copies} copies`),
    ifKnown(facts.need, (need) => `${need} needed`),
    ifKnown(facts.bill, (bill) => `a bill of ${formatCount(bill)}`),
    facts.tiers?.map(([below, credit]) => `${percentText(credit)} below ${percentText(below)}`).join(', ') ?? '',
    ifKnown(facts.target, (target) => `SLO ${percentText(target)}`),
  ].filter((each) => each !== '')
}

/**
 * The phrases for what a question takes unchanged from its thread, and the message doesn't repeat. After "down 47m, slo 99.9", "and
 * for 99.95?" gives "47 minutes down".
 */
export function carriedOver(before: Question | undefined, question: Question | undefined, message: string): string[] {
  // What a saved SLO brings along doesn't come from the thread.
  if (!before || !question || question.unsure || question.isSaved || before.isSaved) return []
  const known = knownIn(before)
  const { facts } = question
  const changed = factsIn(facts).filter((name) => !isDeepStrictEqual(facts[name], known[name]))
  const same = without(facts, changed)
  const numbers = (text: string): string[] =>
    scan(text).map(({ kind, value }) => (kind === 'percent' ? 100 * value : value).toPrecision(9))
  const repeated = numbers(message)
  const lists = (['outages', 'parts', 'tiers'] as const).flatMap((name) => {
    const all: readonly unknown[] = facts[name] ?? []
    const kept = all.filter((each) => known[name]?.some((old) => isDeepStrictEqual(old, each)))
    if (kept.length > 1) return `${kept.length} ${name}`
    return factsInWords({ [name]: kept }).map((each) => (/^[\d.]+%$/.test(each) ? `a part at ${each}` : each))
  })
  return [
    ...lists,
    ...factsInWords(without(same, ['outages', 'parts', 'tiers'])),
    ...(same.window === undefined ? [] : [windowText(same.window).replace(/^(?:over|in) /, '')]),
  ].filter((phrase) => !numbers(phrase).every((each) => repeated.includes(each)))
}

/** Characters, as a button holds them. */
const LONGEST_LABEL = 75

/**
 * A reading as a button's label, such as "47 minutes down, SLO 99.9% over 30 days".
 * @param offered all readings to choose from. What they share is left out if the label would be too long.
 */
export function inWords({ wanted, facts }: Question, offered: readonly Question[] = []): string {
  const all = factsInWords(facts)
  const distinctive = all.filter((phrase) => offered.some((other) => !factsInWords(other.facts).includes(phrase)))
  const isTooLong = offered.length > 1 && all.join(', ').length > LONGEST_LABEL - 25
  const fewest = distinctive.length > 0 ? distinctive : all.slice(0, 1)
  const phrases = isTooLong ? fewest : all
  const lead = ASKS[wanted] ? `${ASKS[wanted]}: ` : ''
  const period = facts.window === undefined ? '' : ` ${windowText(facts.window)}`
  const whole = capitalized(`${lead}${phrases.join(', ')}${period}`) || 'The budget'
  return whole.length > LONGEST_LABEL ? `${whole.slice(0, LONGEST_LABEL - 1)}…` : whole
}
