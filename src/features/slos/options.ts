// The kinds of values that /slo takes, and how each finds itself among a typed line's unnamed words.
//
// Times and names stay text here, because reading them needs the channel's SLOs and the asker's zone.

import { FOLLOWS_CHANNEL, OPEN, PRIVATE, SHARED } from '../../core/access/rules.ts'
import type { Raw } from '../../core/call.ts'
import { leadingName, quotedName, savedName, takeWord } from '../../core/grammar/saved-names.ts'
import { noPlaceFor, valuesInOrder } from '../../core/grammar/subcommand-values.ts'
import { firstWord } from '../../core/grammar/tokenize.ts'
import { optional } from '../../core/option.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { todayOf } from '../../values/day.ts'
import type { LeadingValue, Taken, UnnamedWords, ValueKind } from '../../values/kind.ts'
import { leadingShare, leadingWords } from '../../values/leading.ts'
import { printPhases, readOutages, readPhases } from '../../values/outage/options.ts'
import { printOutages } from '../../values/outage/print.ts'
import { qualifiedPeriodIn } from '../../values/periods/part.ts'
import { isPeriod, PERIOD_WORD, startsWithValue } from '../../values/periods/period.ts'
import { scan } from '../../values/scan/scan.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { findName } from '../../values/slo-names.ts'
import { strayWord } from '../../values/unused.ts'
import { hasTime, namesDay, valuesIn } from '../../values/values.ts'
import { SET_EXAMPLE } from './choose.ts'

/** A kind of value that stays the text that was typed. */
export const words = (name: string, expects: string, likely?: readonly string[]): ValueKind<string> => ({
  name,
  expects,
  example: SET_EXAMPLE,
  ...(likely && { likely }),
  read: (text) => text,
})

export const window = words('window', 'a window such as 30d or "calendar month"', ['30d', '28d', 'calendar month'])
export const period: ValueKind<string> = {
  ...words('period', 'a period such as "this month", October or 30d', ['this month', '30d', 'this year']),
  takeUnnamed: takePeriod,
}

export const when: ValueKind<string> = {
  ...words('when', 'when it was, such as 14:02-14:49, or how long, such as 47m'),
  question: 'When was it? For example 14:02-14:49, since 14:02, or a length such as 47m.',
  takesWords: true,
}

/** One or more whole outages. */
export const wholeWhen: ValueKind<string> = {
  ...when,
  async pin(text, context) {
    const clock = await clockOf(context)
    return printOutages(readOutages(text, clock).map((each) => ({ day: todayOf(clock).toString(), ...each })))
  },
}

/** The phases of one incident. */
export const phaseList: ValueKind<string> = {
  ...when,
  async pin(text, context) {
    const clock = await clockOf(context)
    // Without the asker's zone the times can't be fixed yet. Leave them as they are, and the subcommand asks for the zone.
    return clock.isAssumed ? text : printPhases(readPhases(text, clock))
  },
}

export const impact: ValueKind<string> = {
  ...words('share', 'the part of users or requests that it hit, such as 30%'),
  question: 'What share of users or requests did it hit? For example 30%.',
  takesWords: true,
  leading: leadingShare,
}
export const incidentNumber: ValueKind<string> = {
  ...words('incident', '"last", or its number in the list'),
  takesWords: true,
  leading: leadingIncident,
  takeUnnamed: takeIncident,
  ofStored: true,
}
export const note: ValueKind<string> = { ...words('note', 'a few words on it'), prose: true, mentions: true }
export const query = words('query', 'a PromQL query with a range such as [5m]')

const FORMATS = [
  ['openslo', 'openslo yaml yml slo slos'],
  ['csv', 'csv incidents'],
  ['prometheus', 'prometheus prom promql alert alerts alerting recording rule rules yaml'],
] as const

const findFormat = (text: string) =>
  FORMATS.find(([, names]) => strayWord(text, [], `as in to file format ${names}`) === undefined)?.[0]

export const fileFormat: ValueKind<'openslo' | 'csv' | 'prometheus'> = {
  name: 'format',
  expects: 'openslo, csv or prometheus',
  example: SET_EXAMPLE,
  choices: [
    { label: 'OpenSLO', value: 'openslo' },
    { label: 'CSV', value: 'csv' },
    { label: 'Prometheus rules', value: 'prometheus' },
  ],
  leading: (text) => leadingWords(text, findFormat),
  read(text) {
    const format = findFormat(text)
    if (format) return format
    throw new Refusal('bad-format', `I can't export as ${quoted(text)}.`, SET_EXAMPLE, [
      'openslo',
      'csv',
      'prometheus',
    ])
  },
}

export const sharing: ValueKind<SloRow['shared']> = {
  ...yesOrNo,
  expects: 'yes, no, open or default',
  choices: [
    ...(yesOrNo.choices ?? []),
    { label: 'Open for logging', value: 'open' },
    { label: 'Like its channel', value: 'default' },
  ],
  read(text, context) {
    if (text.toLowerCase() === 'open') return OPEN
    if (text.toLowerCase() === 'default') return FOLLOWS_CHANNEL
    return yesOrNo.read(text, context) === 'yes' ? SHARED : PRIVATE
  },
}

export const sloName: ValueKind<string> = {
  ...words('name', 'the name of an SLO'),
  stored: true,
  anyWords: true,
  takeUnnamed: takeName,
}

const NAME_AND_PERIOD = { name: optional(sloName, 'Which SLO'), period: optional(period, 'Which period') }

/** For the readers that take other values too. */
export const nameAndPeriod = (typed: UnnamedWords): Raw => valuesInOrder(['name', 'period'], NAME_AND_PERIOD, typed)

/** A kind of value that is one of a few words, or a synonym of one. */
export const oneOf = <T extends string>(
  name: string,
  values: readonly T[],
  synonym: (given: string) => T | undefined = () => undefined,
): ValueKind<T> => ({
  name,
  expects: listText(values, 'or'),
  example: SET_EXAMPLE,
  choices: values.map((value) => ({ label: value, value })),
  leading: (text) => leadingWords(text, (words) => values.includes(words.toLowerCase() as T) || synonym(words)),
  read(given) {
    const found = values.find((value) => value === given.toLowerCase()) ?? synonym(given)
    if (found) return found
    throw new Refusal(
      'bad-choice',
      `I don't know ${quoted(given)}. Use ${listText(values, 'or')}.`,
      '/slo note cause: the disk filled up',
      values,
    )
  },
})

export const TEAMS = { teams: optional(oneOf('scope', ['all']), "All teams', and not just this channel's") }

const LONGEST_REASON = 200

export const reasonKind: ValueKind<string> = {
  ...note,
  name: 'reason',
  read(given) {
    const reason = maskSecrets(given).replace(/\s+/g, ' ').trim()
    if (reason.length > LONGEST_REASON)
      throw new Refusal('too-long', `A reason can have ${LONGEST_REASON} characters, so I've changed nothing.`)
    return reason
  },
}

export const unquote = (text: string): string => text.trim().replace(/^"(.*)"$/, '$1')

/** Finds the incident that a text begins with: a number, "last" or a day. It's unsure if a list goes on, as in "1, 2". */
function leadingIncident(text: string): LeadingValue | undefined {
  const [day] = valuesIn(text).filter(({ from, kind }) => from === 0 && (kind === 'day' || kind === 'period'))
  const found = day ? text.slice(0, day.to) : /^(?:last|none|#?\d+)(?![^\s,])/i.exec(text)?.[0]
  return found === undefined ? undefined : { text: found, isSure: !/^(?:,| and | &)/.test(text.slice(found.length)) }
}

/** Takes an SLO's name off the unnamed words of a typed line. `later` has the options that may follow it. */
function takeName(typed: UnnamedWords, later: readonly string[]): Taken {
  if (later.length > 0) return (later.includes('incident') && nameLast(typed)) || nameFirst(typed)
  if (typed.isTail && !findName(typed.text, typed.saved)) throw noPlaceFor(typed.text)
  return [unquote(typed.text), '']
}

/** Takes an incident off a line's unnamed words: the first word if other options may follow, or else all. */
function takeIncident({ text, isTail }: UnnamedWords, later: readonly string[]): Taken {
  if (later.length > 0) return firstWord(text)
  const isIncident = (): boolean => /^(?:last$|#?\d)/i.test(text) || valuesIn(text).some(namesDay)
  if (isTail && text !== '' && !isIncident()) throw noPlaceFor(text)
  return [text, '']
}

/** Takes all of a line's unnamed words for a period, without a lead such as "in" or "over the". */
function takePeriod({ text, isTail }: UnnamedWords): Taken {
  const period = text.replace(/^(?:(?:in|over|for|during|the)\s+)+/i, '')
  if (isTail && period !== '' && !isPeriod(period)) throw noPlaceFor(text)
  return [period, '']
}

/** Reads "3 checkout" and "#2 on search", which is how lists name another team's incidents. */
function nameLast(typed: UnnamedWords): Taken | undefined {
  const [first = '', ...others] = typed.text.split(/\s+/)
  const name = takeWord({ ...typed, text: others.join(' ') }, ['on', 'of'])[1].text
  const isIncident = leadingIncident(first)?.text === first && !findName(first, typed.saved)
  const isWholeName = findName(typed.text, typed.saved) !== undefined
  return isIncident && !isWholeName && !typed.given.name && findName(name, typed.saved) ? [name, first] : undefined
}

/** Splits "checkout 20m" into an SLO's name and the rest. Without a saved name the first word is taken for one, unless it's a value. */
export function nameFirst({ text, given, isTail, saved }: UnnamedWords): Taken {
  const named = (given.name ? undefined : quotedName(text)) ?? savedName(text, saved)
  // "Last month" is a period, even if an SLO is called "last".
  const isOnePeriod = scan(text).some((value) => value.kind === 'period' && value.text === text)
  // A name with nothing after it is the exception: an SLO that is really called "last month" wins over the period.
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

/** Tidies the words that give a reason: ": because of the launch" becomes "the launch". */
export const asReason = (text: string): string =>
  text.replace(/^[\s:,-]*(?:because (?:of )?)?/, '').replace(/^"(.*)"$/, '$1')
