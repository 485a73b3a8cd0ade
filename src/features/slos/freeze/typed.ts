// Reads the unnamed values of /slo freeze, such as "checkout from Friday until Monday 09:00 the launch".

import { SHOW } from '../../../core/alias.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { savedName } from '../../../core/grammar/saved-names.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { wordSet, wordsOf } from '../../../values/scan/words-beside.ts'
import type { Clock } from '../../../values/types.ts'
import { isTimed, namesDay, valuesIn } from '../../../values/values.ts'
import { asReason } from '../unnamed.ts'
import { EXAMPLE, isLength, isMoment } from './times.ts'

export const OFF = 'off'

const OFF_WORDS = wordSet('off end stop lift cancel remove clear')
const BEFORE_NAME = wordSet('all the our deploys deployments releases on for of to')
const AFTER_NAME = wordSet('deploys deployments releases')
const FROM = wordSet('from starting')
const UNTIL = wordSet('until till til to through for')
const LONGEST_MOMENT = 7

/** The times that some words give, and the words before and after those. */
interface Timed {
  readonly from?: string
  readonly until?: string
  readonly lead: readonly string[]
  readonly tail: readonly string[]
}

const bare = (word = ''): string => word.toLowerCase().replace(/[,:;.]$/, '')
const phrase = (words: readonly string[]): string => words.join(' ').replace(/[,:;.]$/, '')

function without(known: ReadonlySet<string>, words: readonly string[]): readonly string[] {
  const first = words.findIndex((word) => !known.has(bare(word)))
  return first < 0 ? [] : words.slice(first)
}

/** How many of the first words are one time. */
function momentLength(words: readonly string[], clock: Clock): number {
  const counts = words.slice(0, LONGEST_MOMENT).map((_, at) => at + 1)
  return counts.findLast((count) => isMoment(phrase(words.slice(0, count)), clock)) ?? 0
}

/** "For" only leads to a length, since "for Monday" is a reason. */
function takeEnd([cue = '', ...words]: readonly string[], clock: Clock): Omit<Timed, 'lead'> | undefined {
  const count = UNTIL.has(bare(cue)) ? momentLength(words, clock) : 0
  const moment = phrase(words.slice(0, count))
  if (count === 0 || (bare(cue) === 'for' && !isLength(moment))) return undefined
  const isWholeDay = bare(cue) === 'through' && !valuesIn(moment).some(isTimed)
  return { until: isWholeDay ? `through ${moment}` : moment, tail: words.slice(count) }
}

/** The times that these words begin with. Without "from", a start needs an end after it. */
function takeTimes(words: readonly string[], clock: Clock): Omit<Timed, 'lead'> | undefined {
  if (UNTIL.has(bare(words[0]))) return takeEnd(words, clock)
  const hasCue = FROM.has(bare(words[0]))
  const rest = hasCue ? words.slice(1) : words
  const endAt = rest.findIndex((word, at) => at > 0 && UNTIL.has(bare(word)))
  const count = momentLength(endAt < 0 ? rest : rest.slice(0, endAt), clock)
  if (count === 0) return undefined
  const first = phrase(rest.slice(0, count))
  const end = takeEnd(rest.slice(count), clock)
  if (hasCue || end || phrase(rest).toLowerCase() === 'now') return { from: first, tail: rest.slice(count), ...end }
  return isLength(first) ? { until: first, tail: rest.slice(count) } : undefined
}

/** Further on, only a word such as "until" begins the times. */
function findTimes(words: readonly string[], clock: Clock): Timed {
  for (const [at, word] of words.entries()) {
    const mayBegin = at === 0 || FROM.has(bare(word)) || UNTIL.has(bare(word))
    const times = mayBegin ? takeTimes(words.slice(at), clock) : undefined
    if (times) return { ...times, lead: words.slice(0, at) }
  }
  return { lead: [], tail: words }
}

const ALL_TEAMS = ['for all teams', 'all teams', 'for everybody', 'for everyone']

function takeAllTeams(text: string): readonly [teams: 'all' | undefined, rest: string] {
  const found = ALL_TEAMS.find((each) => ` ${text.toLowerCase()} `.includes(` ${each} `))
  const at = found ? text.toLowerCase().indexOf(found) : 0
  return found ? ['all', `${text.slice(0, at)}${text.slice(at + found.length)}`.trim()] : [undefined, text]
}

function takeName(text: string, { saved, given }: UnnamedWords): readonly [string | undefined, readonly string[]] {
  const words = text.split(/\s+/).filter(Boolean)
  const shortened = without(BEFORE_NAME, words)
  const [name, rest = ''] = (!given.name && (savedName(text, saved) ?? savedName(shortened.join(' '), saved))) || []
  if (name === undefined) {
    const hasNoun = words.slice(0, words.length - shortened.length).some((word) => AFTER_NAME.has(bare(word)))
    const lastSkipped = words.length - shortened.length - 1
    // The "for" of "deploys for 2h" belongs to the time.
    const from = bare(words[lastSkipped]) === 'for' ? lastSkipped : lastSkipped + 1
    return [undefined, hasNoun || bare(words[0]) === 'all' ? words.slice(from) : words]
  }
  const others = without(AFTER_NAME, rest.split(/\s+/).filter(Boolean))
  const second = savedName(others.slice(['and', '&'].includes(bare(others[0])) ? 1 : 0).join(' '), saved)
  if (second && (text.includes(`${name},`) || ['and', '&'].includes(bare(others[0]))))
    throw new Refusal('which', "Name one SLO, or none for all of this channel's. I've changed nothing.", EXAMPLE)
  return [name, others]
}

/** A time or a figure that has slipped into the reason may have been meant for the freeze. */
function mayHideTime(reason: string, { until }: Timed): boolean {
  const hasCue = wordsOf(reason).some((word) => ['until', 'till', 'starting', 'through'].includes(word))
  const values = valuesIn(reason).filter(({ from }) => from === 0 || until === undefined)
  return (
    hasCue || values.some((value) => value.from === 0 || isTimed(value) || namesDay(value) || value.kind === 'period')
  )
}

/** Parts the words after its name into times and a reason. */
function readOrder(
  { name, teams }: Record<'name' | 'teams', string | undefined>,
  words: readonly string[],
  typed: UnnamedWords,
): Call {
  const times = findTimes(words, typed.clock)
  const { from, until, lead, tail } = times
  const isUnnamed = name === undefined && teams === undefined && !typed.given.name && !typed.given.teams
  const hasTimes = Boolean(from ?? until ?? typed.given.from ?? typed.given.until)
  const [first = '', second] = from || until ? lead : tail
  const mayBeName = isUnnamed && !typed.isTail && first !== '' && second === undefined && valuesIn(first).length === 0
  if (mayBeName)
    return sloCall('freeze', { name: first, from, until, reason: from || until ? asReason(tail.join(' ')) : undefined })
  const reason = asReason([...lead, ...tail].join(' '))
  // A single word, such as "of", may be a slip for another command.
  const mayBeSlip = !hasTimes && words.length === 1
  const isUnsure = (isUnnamed && (lead.length > 0 || !hasTimes)) || mayBeSlip || mayHideTime(reason, times)
  return sloCall('freeze', { name, teams, from, until, reason, unsure: isUnsure ? 'yes' : undefined })
}

/** Its call has `unsure` if it should be shown before it's saved. */
export function readFreeze(typed: UnnamedWords): Call {
  const [teams, text] = takeAllTeams(typed.text)
  const all = text.split(/\s+/)
  const isOffFirst = OFF_WORDS.has(bare(all[0])) && !savedName(text, typed.saved)
  const [name, words] = takeName(isOffFirst ? all.slice(1).join(' ') : text, typed)
  const rest = words.join(' ')
  if (isOffFirst ? words.length === 0 : OFF_WORDS.has(bare(rest))) return sloCall('freeze', { name, teams, until: OFF })
  if (isOffFirst || OFF_WORDS.has(bare(words[0])))
    throw new Refusal('which', "Should I end a freeze, or set one? I've changed nothing.", '/slo freeze off').offering([
      { label: 'End it', call: sloCall('freeze', { name, teams, until: OFF }) },
    ])
  if (rest === '' || SHOW.includes(bare(rest)) || rest.endsWith('?')) return sloCall('freeze', { name, teams })
  return readOrder({ name, teams }, words, typed)
}
