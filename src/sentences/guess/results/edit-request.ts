// Splits a message into the changes that it asks of a system, and takes each apart: its parts, its figure, its count and its kind.

import type { Raw } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import type { Leaf, SystemPart } from '../../../features/budgets/math/system.ts'
import { leavesOf } from '../../../features/budgets/math/system-edits.ts'
import { hasAnyOf, words } from '../../../lib/search/words.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { joinsIn } from '../../sum-facts/joins.ts'
import { OPTIONAL } from '../../sum-facts/system.ts'
import { verdictCall } from '../sums/question.ts'
import { conversionAsked, REACHES, TARGET_NAMES } from './convert.ts'
import { numbersIn, ordinalOf, percentIn } from './last.ts'
import { namesAmong, type Pointed, partsNamed, partsPlaced, percentOfPart } from './part-names.ts'

/** The words for each kind of change. */
const CUES = {
  add: words('add adding added plus also forgot include put introduce depend depends another extra additional'),
  drop: words(
    'drop dropped dropping remove removed removing delete ditch skip ignore exclude forget without rid scrap kill',
  ),
  standby: words(
    `standby standbys fallback failover backup spare replica replicas secondary redundant redundancy mirror mirrored duplicate duplicated
    replicate replicated double doubled copy copies ha parallel`,
  ),
  region: words(
    'region regions dc dcs datacenter datacenters datacentre datacentres site sites az azs zone zones center centre centers centres',
  ),
  whole: words('whole entire everything stack system setup'),
  every: words('all each every everything both'),
  /** These only say that something is supposed or changes. */
  change: words(
    `if suppose say assume imagine make made give gave get gets got had with run ran running use set change changed bump raise improve
    improved upgrade upgraded lower move moved switch swap replace go goes went instead actually really about now scale reduce`,
  ),
  not: words('not no don dont never doesn isn'),
}
type Cue = keyof typeof CUES

/** They say nothing of which part is meant. */
const NEUTRAL = words(
  `sla slo uptime availability available nines percent part parts link component service instance instances node nodes server servers hot
  warm cold read multi active passive front behind top chain series path identical independent fewer less take takes took leave cut rip data
  ok okay thats theres whats sorry oh oops wait hmm lets happens happen total overall promises offers claims rather drops falls gives critical needed`,
)

export interface EditRequest {
  readonly text: string
  readonly wordList: readonly string[]
  /** For each mention of a part, all that it fits. */
  readonly parts: readonly (readonly Leaf[])[]
  /** New availabilities, in percent. */
  readonly figures: readonly number[]
  /** A figure that the whole should reach. */
  readonly goal: number | undefined
  readonly counts: readonly number[]
  /** The 3 of "a third replica", and 0 without one. */
  readonly nth: number
  /** It has a value that no system has, such as a length. */
  readonly hasOtherValue: boolean
  /** The words that are no cue and name no part, in stretches. One of them may be a new part's name. */
  readonly others: readonly string[]
  /** Whether it has a word for any of these. */
  has(...cues: Cue[]): boolean
}

const MOST_COPIES = 50
/** So many words before a figure may say what it is. */
const NEAR = 3

interface Figure {
  readonly percent: number
  /** The words just before it. */
  readonly before: readonly string[]
}

/** Whether a figure is what the whole system should reach, as in "to hit 99.9". "The vendor promises 99.5" is a part's figure. */
function isGoal({ before }: Figure, wordList: readonly string[], isOfPart: boolean): boolean {
  if (before.includes('us')) return true
  const followsReach = hasAnyOf(before, REACHES)
  if (!isOfPart) return followsReach || hasAnyOf(wordList, TARGET_NAMES) || before.includes('we')
  return followsReach && hasAnyOf(wordList, ['we', 'to', 'that', 'it', 'enough']) && !before.includes('rather')
}

/** Whether a figure is a part's old one, which only says which part is meant: the 99.5 of "the 99.5 one" or "99.9 instead of 99.5". */
const isOldFigure = ({ before }: Figure, hasOther: boolean): boolean =>
  before.at(-1) === 'the' || (hasOther && hasAnyOf(before.slice(-2), ['from', 'instead', 'not', 'than']))

/** Whether a "one" is a pronoun and no count, as in "the last one", "another one" and "the 99.5 one". */
function isPronoun({ text: count, from }: ScannedValue, text: string): boolean {
  const before = words(text.slice(0, from)).slice(-NEAR)
  const last = before.at(-1)
  return count === 'one' && (hasAnyOf(before, ['the', 'another']) || ordinalOf(last) > 0 || last === 'that')
}

/** The parts of the system that the words mean, by name ("the db") or else by place ("the last one"). */
function partsPointedAt(whole: SystemPart, wordList: readonly string[]): Pointed {
  // "A replica" is a new one, also in a system that has a part of that name.
  const isNew = (word: string, at: number): boolean =>
    CUES.standby.includes(word) && hasAnyOf(wordList.slice(0, at).slice(-2), ['a', 'an', 'another', 'second', 'no'])
  const named = partsNamed(
    whole,
    wordList.map((word, at) => (isNew(word, at) ? '' : word)),
  )
  return named.parts[0] ? named : partsPlaced(whole, wordList)
}

/** Takes one clause apart. "Give the db a standby at 99.5" has the part db, the figure 99.5 and the cue `standby`. */
export function parseEditRequest(text: string, whole: SystemPart): EditRequest {
  const values = numbersIn(text)
  const wordList = words(text)
  const pointed = partsPointedAt(whole, wordList)
  const rest = wordList.filter((_, at) => !pointed.at.includes(at))
  const isLeftOut =
    OPTIONAL.test(text) || (rest.includes('out') && hasAnyOf(rest, ['take', 'took', 'leave', 'cut', 'rip']))
  const has = (...cues: Cue[]): boolean =>
    cues.some((cue) => hasAnyOf(rest, CUES[cue]) || (cue === 'drop' && isLeftOut))

  const figures = values.flatMap((value): Figure[] => {
    const percent = percentIn(value)
    return percent ? [{ percent, before: words(text.slice(0, value.from)).slice(-NEAR) }] : []
  })
  const isOfPart = pointed.parts.length > 0 || has('standby', 'add', 'region', 'every')
  const goal = figures.find((each) => isGoal(each, wordList, isOfPart))
  const stated = figures.filter((each) => each !== goal)
  const partsAt = ({ percent }: Figure): Leaf[] => leavesOf(whole).filter((leaf) => percentOfPart(leaf) === percent)
  // A figure that a part has already, such as the first in "from 99.5 to 99.9", points at that part and is no new value.
  const old = stated.find((each) => partsAt(each)[0] && isOldFigure(each, stated.length > 1))
  const counts = values.filter(
    ({ kind, value }) => ['number', 'times'].includes(kind) && Number.isInteger(value) && value <= MOST_COPIES,
  )
  const known = [
    ...Object.values(CUES).flat(),
    ...NEUTRAL,
    ...REACHES,
    ...values.flatMap((value) => words(value.text)),
  ]
  return {
    text,
    wordList,
    parts: old && !pointed.parts[0] ? [partsAt(old)] : pointed.parts,
    figures: stated.flatMap((each) => (each === old ? [] : each.percent)),
    goal: goal?.percent,
    counts: counts.flatMap((each) => (isPronoun(each, text) ? [] : each.value)),
    nth: Math.max(0, ...rest.map(ordinalOf)),
    hasOtherValue: values.length > figures.length + counts.length,
    others: namesAmong(
      wordList,
      (word, at) => pointed.at.includes(at) || known.includes(word) || ordinalOf(word) > 0,
    ),
    has,
  }
}

/** So many words of a clause may be neither a cue nor a part. A figure says more than any word, so beside one there may be more. */
const MOST_OTHER_WORDS = { withFigure: 4, without: 2 }
/** A lower percentage beside an unknown word is one of something else, as in "the db is at 80% CPU". */
const LEAST_USUAL = 95

const QUESTION_WORDS = words('what whats which who is are does do did has have')

/** Whether a request changes which parts the system has, and not only a figure. */
const changesShape = ({ has, nth }: EditRequest): boolean => has('add', 'drop', 'standby', 'region') || nth > 1

/** Whether a request changes anything: the system's parts, a figure, or the count of a part. */
export const isChange = (request: EditRequest): boolean =>
  changesShape(request) || request.figures.length > 0 || (request.counts.length > 0 && request.parts.length > 0)

/** Whether a request is one figure without a word on what it's of, such as "and 99.95?". */
export const isBareFigure = (request: EditRequest): boolean =>
  request.figures.length === 1 && !hasSubject(request) && !changesShape(request) && !request.has('every')

/** Whether a request only doubts a figure and doesn't set it, as "the db isn't 99.99" and "is the db 99.99?" do. */
export function onlyDoubtsFigure({ text, wordList, figures, goal, has }: EditRequest): boolean {
  if (!figures[0] || goal || numbersIn(text).length > 1 || has('add', 'standby')) return false
  const isAsked =
    ['is', 'are'].includes(wordList[0] ?? '') && !wordList.includes('if') && !hasAnyOf(wordList, REACHES)
  return isAsked || /(?:\bnot|n['’]?t) (?:\w+ )?\d/i.test(text)
}

/** Whether a request says what it's about: a part, a possible new name, or a region. */
const hasSubject = ({ parts, others, has }: EditRequest): boolean =>
  parts.length > 0 || others.length > 0 || has('region')

/** Whether a piece begins a change of its own. "Drop redis and make the db 99.99" is two changes, but "add a cache, 99.9" is one. */
function isNextChange(piece: EditRequest, before: EditRequest): boolean {
  if (!isChange(before) || !hasSubject(before) || !isChange(piece)) return false
  const bothHaveFigures = before.figures.length > 0 && piece.figures.length > 0
  return piece.parts.length > 0 || piece.has('region') || (bothHaveFigures && hasSubject(piece))
}

/** Whether a piece only gives a reason, such as "it's only a cache". Its words would pass for a part's name. */
const isReason = (piece: EditRequest): boolean =>
  !isChange(piece) &&
  !piece.parts[0] &&
  !piece.counts[0] &&
  !piece.hasOtherValue &&
  !Object.values(joinsIn(piece.text)).includes(true)

/**
 * Splits a message into one clause for each change. "Drop redis and add a region, how much downtime is that?" gives two clauses, and
 * its question as the options of `/availability convert` (`asked`).
 */
export function clausesOf(text: string, whole: SystemPart): { clauses: readonly string[]; asked: Raw } {
  const clauses: string[] = []
  let asked: Raw = {}
  for (const pieceText of text.split(/[,;.?!] (?:and )?| - | (?:and|but) /)) {
    const last = clauses.at(-1)
    if (last === undefined) {
      clauses.push(pieceText)
      continue
    }
    const piece = parseEditRequest(pieceText, whole)
    const conversion = !piece.parts[0] && !isChange(piece) && conversionAsked(pieceText, { of: 'estimate' })
    if (conversion) asked = { ...asked, ...conversion }
    else clauses.splice(-1, 1, ...joinOrSeparate(parseEditRequest(last, whole), piece))
  }
  return { clauses, asked }
}

/** The clauses that the last one and the next piece of a message make: two changes, or one. */
function joinOrSeparate(before: EditRequest, piece: EditRequest): string[] {
  // "Add a cache at 99.9 and kafka at 99.95" adds both.
  const sharesVerb = before.has('add') && !piece.parts[0]
  if (isNextChange(piece, before)) return [before.text, sharesVerb ? `add ${piece.text}` : piece.text]
  // "MySQL is killing us. Give it a standby": only the part is needed.
  if (!isChange(before) && !before.has('not')) return [`${withoutOtherWords(before)}, ${piece.text}`]
  return [isReason(piece) ? before.text : `${before.text}, ${piece.text}`]
}

/** A clause that names a part, without its unknown words. "MySQL is killing us" loses "killing". */
const withoutOtherWords = ({ text, parts, others }: EditRequest): string =>
  parts[0] ? others.flatMap(words).reduce((rest, word) => rest.replace(word, ''), text.toLowerCase()) : text

/** Whether a request is no edit, since it asks how many copies it takes or speaks of "our SLO". Other intents read those. */
function isForOtherReader({ wordList, parts }: EditRequest): boolean {
  const namesOwnSlo = wordList.some((word, at) => word === 'our' && TARGET_NAMES.includes(wordList[at + 1] ?? ''))
  return wordList.includes('many') || (namesOwnSlo && parts.length > 0)
}

/** Whether a clause has the makings of a change, and not too many words beside them. */
function mayBeEdit(request: EditRequest): boolean {
  const { has, figures, wordList, counts } = request
  const [figure] = figures
  // "Don't drop the cache" asks for no change, but "we don't need the extra cache" does.
  const forbidsChange = has('not') && has('drop', 'add') && !wordList.includes('need')
  if (request.hasOtherValue || forbidsChange || isForOtherReader(request)) return false
  if (!isChange(request) && !has('not') && !counts[0]) return false
  const otherWords = countOtherWords(request)
  if (otherWords > MOST_OTHER_WORDS[figure ? 'withFigure' : 'without']) return false
  const isLowFigureInTalk = figure && figure < LEAST_USUAL && otherWords > 0 && !has('add', 'standby')
  return !isLowFigureInTalk
}

const countOtherWords = ({ others }: EditRequest): number => others.flatMap(words).length

/** Whether a clause is meant for the system, and isn't a remark on one of its parts. */
export function isMeant(request: EditRequest, { mood, asks }: Message, whole: SystemPart): boolean {
  if (!mayBeEdit(request)) return false
  const { has, parts, figures, wordList, counts } = request
  const [figure] = figures
  const otherWords = countOtherWords(request)
  if (figure && (parts[0] || has('standby', 'every'))) return true
  // The reader of sums changes the figure or the number of a system's only part.
  const isOnlyPart = whole.kind === 'repeat' && leavesOf(whole).length === 1
  const isOneOfThem = counts[0] === 1 && wordList.includes('of')
  if (isOnlyPart && !changesShape(request) && !isOneOfThem) return false
  if (has('add', 'drop', 'change') || mood === 'hypothetical' || wordList[0] === 'and') return true
  if (figure) return otherWords <= 1
  // "Does the db have a backup?" supposes nothing.
  if (QUESTION_WORDS.includes(wordList[0] ?? '')) return false
  // Without a figure or a verb of change, only a terse clause counts, such as "a standby for the db".
  return otherWords === 0 && (asks || parts.length > 0 || hasAnyOf(wordList, ['a', 'no', 'back']))
}

/** Whether a message describes a new system and doesn't edit the last: "web 99.9 and queue 99.5 in series", "two replicas of 99.5". */
export function tellsOwnSystem({ text, has, figures, parts, counts }: EditRequest, clock: Clock): boolean {
  const hasCopies = counts.some((count) => count > 1)
  if (has('add') || figures.length < (hasCopies ? 1 : 2)) return false
  const { any, all } = joinsIn(text)
  const isRestated = (any || all) && !has('change')
  return (parts.length < figures.length || isRestated) && verdictCall(text, clock) !== undefined
}
