// Splits an SLO's name, a period or an incident off the words of a typed line that have no name.

import { leadingName, quotedName, savedName, takeWord } from '../../core/grammar/saved-names.ts'
import { firstWord } from '../../core/grammar/tokenize.ts'
import { noPlaceFor } from '../../core/grammar/unnamed-values.ts'
import { isPeriod, PERIOD_WORD, startsWithValue } from '../../values/first-value.ts'
import type { LeadingValue, Taken, UnnamedWords } from '../../values/kind.ts'
import { qualifiedPeriodIn } from '../../values/period-part.ts'
import { scan } from '../../values/scan/scan.ts'
import { findName } from '../../values/slo-names.ts'
import { hasTime, namesDay, valuesIn } from '../../values/values.ts'

export const unquote = (text: string): string => text.trim().replace(/^"(.*)"$/, '$1')

/** A number, "last" or a day. */
export function leadingIncident(text: string): LeadingValue | undefined {
  const [day] = valuesIn(text).filter(({ from, kind }) => from === 0 && (kind === 'day' || kind === 'period'))
  const [found] = day ? [text.slice(0, day.to)] : (/^(?:last|none|#?\d+)(?![^\s,])/i.exec(text) ?? [])
  return found === undefined ? undefined : { text: found, isSure: !/^(?:,| and | &)/.test(text.slice(found.length)) }
}

export function takeName(words: UnnamedWords, later: readonly string[]): Taken {
  if (later.length > 0) return (later.includes('incident') && nameLast(words)) || nameFirst(words)
  if (words.isTail && !findName(words.text, words.saved)) throw noPlaceFor(words.text)
  return [unquote(words.text), '']
}

export function takeIncident({ text, isTail }: UnnamedWords, later: readonly string[]): Taken {
  if (later.length > 0) return firstWord(text)
  const isIncident = (): boolean => /^(?:last$|#?\d)/i.test(text) || valuesIn(text).some(namesDay)
  if (isTail && text !== '' && !isIncident()) throw noPlaceFor(text)
  return [text, '']
}

export function takePeriod({ text, isTail }: UnnamedWords): Taken {
  const period = text.replace(/^(?:(?:in|over|for|during|the)\s+)+/i, '')
  if (isTail && period !== '' && !isPeriod(period)) throw noPlaceFor(text)
  return [period, '']
}

/** Reads "3 checkout" and "#2 on search", which is how lists name another team's incidents. */
function nameLast(words: UnnamedWords): Taken | undefined {
  const [first = '', ...others] = words.text.split(/\s+/)
  const name = takeWord({ ...words, text: others.join(' ') }, ['on', 'of'])[1].text
  const isIncident = leadingIncident(first)?.text === first && !findName(first, words.saved)
  const isWholeName = findName(words.text, words.saved) !== undefined
  return isIncident && !isWholeName && !words.given.name && findName(name, words.saved) ? [name, first] : undefined
}

/**
 * Splits the text into an SLO's name and the rest. If the text begins with no saved name, its first word is taken as
 * the name, unless that word is a value.
 */
export function nameFirst({ text, given, isTail, saved }: UnnamedWords): Taken {
  const named = (given.name ? undefined : quotedName(text)) ?? savedName(text, saved)
  // "Last month" is a period, even if an SLO is called "last".
  const isOnePeriod = scan(text).some((value) => value.kind === 'period' && value.text === text)
  if (named && (named[1] === '' || !isOnePeriod)) return named
  const [first = ''] = text.split(/\s/, 1)
  const isValue =
    first === '' ||
    /^[\d~@#(-]|\(/.test(first) ||
    startsWithValue(text) ||
    PERIOD_WORD.test(text) ||
    qualifiedPeriodIn(text)?.from === 0 ||
    scan(text)[0]?.from === 0
  // After a named option, words without a time are a note.
  const mayBeName = !given.name && (!isTail || hasTime(text))
  return isValue || !mayBeName ? [undefined, text] : [first, text.slice(first.length).trim()]
}

/** Splits off a saved name before a reason. Any other first word is a part of that. */
export function splitName({ text, saved, given }: UnnamedWords): Taken {
  const name = given.name ? undefined : leadingName(text, saved)?.text
  return [name, text.slice(name?.length ?? 0).trim()]
}

export const asReason = (text: string): string =>
  text.replace(/^[\s:,-]*(?:because (?:of )?)?/, '').replace(/^"(.*)"$/, '$1')
