// Finds the words of a typed line that change a figure though they aren't numbers ("5m per day", "after the first day", "718h up"),
// and asks back if its call has dropped them.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../../core/call.ts'
import { type Commands, findSubcommand } from '../../../core/command.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { isLabel } from '../../../core/grammar/typos.ts'
import { Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { secondsOf } from '../../../values/scan/lengths.ts'
import { scan } from '../../../values/scan/scan.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { TextRange } from '../../../values/types.ts'
import { blankOut } from '../../../values/values.ts'
import { askToIgnore } from './offers.ts'

interface Qualifier extends TextRange {
  readonly text: string
}

const REPEATS = wordSet('per every each')
const LIMITS = wordSet('after before beyond until till up first')
const EXCEPTS = wordSet('not except excluding without minus')
const RHYTHMS = wordSet('hourly daily nightly weekly monthly')
const UP = wordSet('up uptime online available')
/** These may stand between a cue and its unit: "after the first day". */
const BETWEEN = wordSet('the to on at other single full first second third last')
const UNITS = wordSet(
  'hour day night morning evening week weekend weekday month quarter year',
  'monday tuesday wednesday thursday friday saturday sunday mon tue wed thu fri sat sun',
)

/** Splits a text into lower-case words, numbers and punctuation marks, each with its position. */
const tokensIn = (text: string): Qualifier[] =>
  [...text.matchAll(/[\p{L}\p{N}.%]*[\p{L}\p{N}%]|[^\s=:]/gu)].map(({ 0: token, index }) => ({
    text: token.toLowerCase(),
    from: index,
    to: index + token.length,
  }))

const isUnit = (word: string): boolean => UNITS.has(word) || (word.endsWith('s') && UNITS.has(word.slice(0, -1)))

/** Finds each of the words in `cues` that a unit of time follows: with "after" among them, "after the first day". */
function cuedUnitsIn(text: string, cues: ReadonlySet<string>): Qualifier[] {
  const tokens = tokensIn(text)
  return tokens.flatMap(({ text: word, from }, at) => {
    const unit = cues.has(word) && tokens.slice(at + 1).find((token) => !BETWEEN.has(token.text))
    return unit && isUnit(unit.text) ? { from, to: unit.to, text: text.slice(from, unit.to) } : []
  })
}

/** Finds phrases such as "per day" and "every Monday". */
export const ratesIn = (text: string): Qualifier[] => cuedUnitsIn(text, REPEATS)

/** Finds phrases that say that something repeats: "per day", "every Monday", "daily". */
export const repetitionsIn = (text: string): Qualifier[] => [
  ...ratesIn(text),
  ...tokensIn(text).filter((token) => RHYTHMS.has(token.text)),
]

/** Finds phrases that limit when something counts: "after the first day", "except weekends". */
const limitsIn = (text: string): Qualifier[] => cuedUnitsIn(text, LIMITS.union(EXCEPTS))

interface NotDown {
  readonly length: string
  /** With its word, as in "718h up" or "not 47m". */
  readonly text: string
}

export const saysTimeUp = ({ text }: NotDown): boolean => tokensIn(text).some((token) => UP.has(token.text))

/** Finds the lengths that are said not to be downtime, as in "718h up" or "not 47m". */
export function notDownIn(text: string): NotDown[] {
  const tokens = tokensIn(text)
  const quantities = quantitiesIn(text)
  const others = quantities.filter(({ kind }) => kind !== 'duration')
  // In "99.9% uptime 47m" and "47m uptime 99.9", the word belongs to the target.
  const isBesideOther = (word: TextRange): boolean =>
    others.some(({ from, to }) => to + 1 === word.from || word.to + 1 === from)
  const isDenied = (word: Qualifier): boolean => tokens[tokens.indexOf(word) - 1]?.text === 'not'
  const saysUp = (word: Qualifier): boolean =>
    UP.has(word.text) && !isDenied(word) && !(['uptime', 'available'].includes(word.text) && isBesideOther(word))
  return quantities.flatMap(({ kind, from, to, text: length }) => {
    if (kind !== 'duration') return []
    const before = tokens.findLast((token) => token.to <= from && token.text !== 'for')
    if (before && (EXCEPTS.has(before.text) || saysUp(before))) return { length, text: text.slice(before.from, to) }
    const after = tokens.find((token) => token.from >= to)
    return after && saysUp(after) ? { length, text: text.slice(from, after.to) } : []
  })
}

interface Reader {
  readonly commands: Commands
  /** Reads the same command with other values. */
  readonly read: (values: string) => Candidate | undefined
}

const makesSameCall = (values: string, call: Call, read: Reader['read']): boolean =>
  isDeepStrictEqual(unlessRefused(() => read(values))?.call, call)

/** Whether a phrase such as "per month" only repeats the call's window, here 30 days. */
function isWindow({ text }: Qualifier, { raw: { window } }: Call): boolean {
  const unit = words(text).at(-1) ?? ''
  return window !== undefined && scan(window)[0]?.value === secondsOf(unit)
}

/** The first qualifier that the call has dropped, which shows in the line making the same call without it. */
function droppedIn(values: string, call: Call, { read, commands }: Reader): Qualifier | undefined {
  const subcommand = findSubcommand(commands, call)
  const repetitions = repetitionsIn(values).filter(
    (each) => !isWindow(each, call) && !(subcommand && isLabel(each.text, subcommand)),
  )
  const without = (qualifier: Qualifier): string => blankOut(values, [qualifier]).replaceAll(/ +/g, ' ').trim()
  return [...limitsIn(values), ...repetitions].find((each) => makesSameCall(without(each), call, read))
}

/** Asks back if the call took "718h up" for downtime, or ignored words that change the figure, such as "except weekends". */
export function askAboutQualifiers(values: string, call: Call, reader: Reader): Refusal | undefined {
  const downtime = (call.raw.outages ?? call.raw.downtime)?.split(';') ?? []
  const notDown = notDownIn(values).find(({ length }) => downtime.includes(length))
  if (notDown) {
    const question = `${doubtText([notDown.text])} How long was it down, and in what period?`
    const example = findSubcommand(reader.commands, call)?.example
    return new Refusal('mixed', question, example)
  }
  const dropped = droppedIn(values, call, reader)
  return dropped && askToIgnore(dropped.text, call)
}
