// Refuses a typed calculation whose words may give its values other parts than their order does. Nothing here reads those words.

import type { Call } from '../../../core/call.ts'
import { type Commands, findSubcommand } from '../../../core/command.ts'
import { type Line, writeLine } from '../../../core/grammar/command-line.ts'
import { withoutQuantities } from '../../../core/grammar/spotted-values.ts'
import { saysWhatValueIs } from '../../../core/grammar/typos.ts'
import { ITS_LINE, Refusal } from '../../../lib/refusal.ts'
import { isStop, terms, words } from '../../../lib/search/words.ts'
import { hasOwnSpelling } from '../../../values/outage/quantities.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { scan } from '../../../values/scan/scan.ts'
import { DAY_SECONDS } from '../replies/window.ts'
import type { SpelledLine } from './line.ts'
import { askToIgnore, offerLine, UNSURE } from './offers.ts'
import { asksForMore } from './outage-words.ts'

/** Asks back if a line's words may give its values another meaning than the call does. Undefined if the call can be trusted. */
export function askAboutWords(parsed: Line, line: SpelledLine, commands: Commands): Refusal | undefined {
  const { call } = parsed
  const isUnsure = fitsByChance(parsed, line) || asksSomethingElse(parsed) || hasUnlikelyValue(call, line)
  if (isUnsure) return offerLine(call, commands)
  const between = line.isCalculator ? askAboutWordBetween(parsed, line.values) : undefined
  return between ?? askAboutLooseWords(parsed, line, commands)
}

const PLAIN_WORD = /(?<![\w'’-])\p{L}[\p{L}'’]+(?![\w-])/gu

/** Asks about a line that is more of a sentence than a list of values. */
function askAboutLooseWords({ call, unread }: Line, line: SpelledLine, commands: Commands): Refusal | undefined {
  const subcommand = findSubcommand(commands, call)
  const values = quantitiesIn(line.values).length
  // A calculator's labels are a language of their own, and one value can't change places.
  if (!subcommand || (line.isCalculator && line.named !== undefined) || values < 2) return undefined
  const loose = wordsBeside(call, line).filter((word) => !saysWhatValueIs(word, subcommand))
  const unknown = [...new Set(loose.filter((word) => !isStop(word))), ...unread.filter(isBareNumber)]
  const isSystem = call.form === 'compose'
  const isList = isSystem ? isListOfParts(loose, values) : isListOfValues(loose, unknown, values)
  if (isList) return undefined
  const question = unknown.length > 0 ? `${doubtText(unknown)} Which numbers should I use?` : UNSURE
  // A system's own line would have the same words again.
  const example = isSystem ? subcommand.example : ITS_LINE
  return new Refusal('which', question, example).offering([{ label: writeLine(call, commands), call }], { call })
}

/** Whether the extra words are few enough to be the names of a system's parts, one each: "api 99 and db 99.9". */
const isListOfParts = (loose: readonly string[], parts: number): boolean =>
  loose.filter((word) => word !== 'and').length <= parts

/** Whether a line has so few extra words (`loose`) that it's still a list of values. One of them may be `unknown`: a name or a typo. */
function isListOfValues(loose: readonly string[], unknown: readonly string[], values: number): boolean {
  if (unknown.length > 1 || unknown.some(isBareNumber)) return false
  // Small words can't say much about two values: "how much is left of 99.9 after 47m".
  const isShortQuestion = unknown.length === 0 && values === 2
  return isShortQuestion || loose.length <= values + 1
}

const isBareNumber = (text: string): boolean => /^\d+$/.test(text)

/** The line's plain words that the call hasn't used. "eu-west" and "p99" aren't plain, and in a system's formula every word is a name. */
function wordsBeside({ form, raw }: Call, { values, named }: SpelledLine): string[] {
  const plain = (text: string): string[] => text.toLowerCase().match(PLAIN_WORD) ?? []
  const { system, ...others } = raw
  if (system && (named || /[|>(]/.test(system))) return []
  const lineWords = plain(system ? withoutQuantities(values) : values)
  for (const word of plain([form, ...Object.values(others)].join(' '))) {
    const at = lineWords.indexOf(word)
    if (at >= 0) lineWords.splice(at, 1)
  }
  return lineWords
}

/** "5 services at 99.9" says how good they are, and "99.9 with 5 services" asks for it. */
const EACH_AT = /\d \p{L}+,? (?:at |of |each )*9\d|9\d[\d.]*%? each\b|\beach[ =]9\d/iu

const BEFORE_WINDOW = ['in', 'over', 'per', 'for', 'window']

const secondsIn = (text = ''): number => scan(text).find(({ kind }) => kind === 'length')?.value ?? Infinity

/** Whether a value hardly fits its option, and the line has a word that may say what else it is. */
function hasUnlikelyValue({ form, raw }: Call, { values, named }: SpelledLine): boolean {
  const lineWords = words(withoutQuantities(values)).filter((word) => word !== named && word !== 'target')
  if (form === 'dependencies') return named === undefined && EACH_AT.test(values)
  // The length of "burn 99.9 22m down" is hardly a window.
  if (['burn', 'alerts', 'table'].includes(form)) {
    const isShort = !raw.errors && /^\d/.test(raw.window ?? '') && secondsIn(raw.window) < DAY_SECONDS
    return isShort && lineWords.some((word) => !BEFORE_WINDOW.includes(word))
  }
  // "current=99.94" and "under 250 ms" are hardly outages.
  const isOddOutage = /^9\d\.\d+$/.test(raw.outages ?? '') || secondsIn(raw.outages) < 1
  return isOddOutage && !lineWords.every(isStop)
}

/**
 * Whether a line that names no calculator only fits one by its numbers, as "/calc gossip 7" does. With one value, a single unread word
 * shows that. With several, over half of the words have to be unread.
 */
function fitsByChance({ call, unread }: Line, { values, named, isCalculator }: SpelledLine): boolean {
  if (!isCalculator || named !== undefined) return false
  const hasSeveral = Math.max(quantitiesIn(values).length, Object.keys(call.raw).length) > 1
  return unread.length > (hasSeveral ? terms(withoutQuantities(values)).length / 2 : 0)
}

/** Whether a line only went to a budget because of its times of day, while its unread words ask something else, such as "would it page". */
const asksSomethingElse = ({ call, unread }: Line): boolean =>
  hasOwnSpelling(call.raw.outages ?? '') && asksForMore(unread.join(' '), { roles: [] })

/** Asks about an unread word that stands alone between two lengths, since it may be arithmetic: "1h minus 10m". */
function askAboutWordBetween({ call, unread }: Line, values: string): Refusal | undefined {
  const lengths = quantitiesIn(values).filter(({ kind }) => kind === 'duration')
  const gaps = lengths.slice(1).map(({ from }, at) => values.slice(lengths[at]?.to, from).trim())
  const word = gaps.find((gap) => unread.includes(gap))
  return word === undefined ? undefined : askToIgnore(word, call, ITS_LINE)
}
