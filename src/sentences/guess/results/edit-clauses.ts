// Splits a message into the changes that it asks of a system, and tells those from remarks and from sums of their own.

import type { Raw } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import type { SystemPart } from '../../../features/budgets/math/system.ts'
import { leavesOf } from '../../../features/budgets/math/system-edits.ts'
import { hasAnyOf, words } from '../../../lib/search/words.ts'
import type { Clock } from '../../../values/types.ts'
import { joinsIn } from '../../sum-facts/joins.ts'
import { verdictCall } from '../sums/question.ts'
import { conversionAsked, REACHES, TARGET_NAMES } from './convert.ts'
import { type EditRequest, parseEditRequest } from './edit-request.ts'
import { numbersIn } from './last.ts'

/** So many words of a clause may be neither a cue nor a part. A figure says more than any word, so beside one there may be more. */
const MOST_OTHER_WORDS = { withFigure: 4, without: 2 }
/** A lower percentage beside an unknown word is one of something else, as in "the db is at 80% CPU". */
const LEAST_USUAL = 95

const QUESTION_WORDS = words('what whats which who is are does do did has have')

/** It changes which parts there are, and not only a figure. */
const changesShape = ({ has, nth }: EditRequest): boolean => has('add', 'drop', 'standby', 'region') || nth > 1

export const isChange = (request: EditRequest): boolean =>
  changesShape(request) || request.figures.length > 0 || (request.counts.length > 0 && request.parts.length > 0)

/** "And 99.95?" doesn't say what the figure is of. */
export const isBareFigure = (request: EditRequest): boolean =>
  request.figures.length === 1 && !hasSubject(request) && !changesShape(request) && !request.has('every')

/** "The db isn't 99.99" and "is the db 99.99?" have a figure, but don't say that it's the new one. */
export function onlyDoubtsFigure({ text, said, figures, goal, has }: EditRequest): boolean {
  if (!figures[0] || goal || numbersIn(text).length > 1 || has('add', 'standby')) return false
  const isAsked = ['is', 'are'].includes(said[0] ?? '') && !said.includes('if') && !hasAnyOf(said, REACHES)
  return isAsked || /(?:\bnot|n['’]?t) (?:\w+ )?\d/i.test(text)
}

const hasSubject = ({ parts, others, has }: EditRequest): boolean =>
  parts.length > 0 || others.length > 0 || has('region')

/** "Drop redis and make the db 99.99" is two changes, but "add a cache, 99.9" and "drop redis and the cdn" are one. */
function isNextChange(piece: EditRequest, before: EditRequest): boolean {
  if (!isChange(before) || !hasSubject(before) || !isChange(piece)) return false
  return (
    piece.parts.length > 0 ||
    piece.has('region') ||
    (before.figures.length > 0 && piece.figures.length > 0 && hasSubject(piece))
  )
}

/** "It's only a cache" gives a reason, whose words would pass for a part's name. */
const isReason = (piece: EditRequest): boolean =>
  !isChange(piece) &&
  !piece.parts[0] &&
  !piece.counts[0] &&
  !piece.hasOtherValue &&
  !Object.values(joinsIn(piece.text)).includes(true)

export interface Clauses {
  /** One for each change. */
  readonly clauses: readonly string[]
  /** What is asked of the new availability, as the options of `/availability convert`. */
  readonly asked: Raw
}

export function clausesOf(text: string, whole: SystemPart): Clauses {
  const clauses: string[] = []
  let asked: Raw = {}
  for (const words of text.split(/[,;.?!] (?:and )?| - | (?:and|but) /)) {
    const piece = parseEditRequest(words, whole)
    const last = clauses.at(-1)
    const before = last === undefined ? undefined : parseEditRequest(last, whole)
    const conversion = before && !piece.parts[0] && !isChange(piece) && conversionAsked(words, { of: 'estimate' })
    if (conversion) asked = { ...asked, ...conversion }
    else if (!before) clauses.push(words)
    // "Add a cache at 99.9 and kafka at 99.95" adds both.
    else if (isNextChange(piece, before)) clauses.push(before.has('add') && !piece.parts[0] ? `add ${words}` : words)
    // "MySQL is killing us. Give it a standby": only the part is needed.
    else if (!isChange(before) && !before.has('not')) clauses.splice(-1, 1, `${withoutOtherWords(before)}, ${words}`)
    else if (!isReason(piece)) clauses.splice(-1, 1, `${last}, ${words}`)
  }
  return { clauses, asked }
}

const withoutOtherWords = ({ text, parts, others }: EditRequest): string =>
  parts[0] ? others.flatMap(words).reduce((rest, word) => rest.replace(word, ''), text.toLowerCase()) : text

/** How many copies it takes, and the team's own SLO, are other readers' business. */
function isForOtherReader({ said, parts }: EditRequest): boolean {
  const namesOwnSlo = said.some((word, at) => word === 'our' && TARGET_NAMES.includes(said[at + 1] ?? ''))
  return said.includes('many') || (namesOwnSlo && parts.length > 0)
}

/** Whether a clause has the makings of a change, and not too many words beside them. */
function mayBeEdit(request: EditRequest): boolean {
  const { has, figures, said, counts } = request
  const [figure] = figures
  const forbidsChange = has('not') && has('drop', 'add') && !said.includes('need')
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
  const { has, parts, figures, said, counts } = request
  const [figure] = figures
  const otherWords = countOtherWords(request)
  if (figure && (parts[0] || has('standby', 'every'))) return true
  // The reader of sums changes the figure or the number of a system's only part.
  const isOnlyPart = whole.kind === 'repeat' && leavesOf(whole).length === 1
  if (isOnlyPart && !changesShape(request) && !(counts[0] === 1 && said.includes('of'))) return false
  if (has('add', 'drop', 'change') || mood === 'hypothetical' || said[0] === 'and') return true
  if (figure) return otherWords <= 1
  // "Does the db have a backup?" supposes nothing.
  if (QUESTION_WORDS.includes(said[0] ?? '')) return false
  return otherWords === 0 && (asks || parts.length > 0 || hasAnyOf(said, ['a', 'no', 'back']))
}

/** "Web 99.9 and queue 99.5 in series" and "two replicas of 99.5" tell a system of their own. */
export function tellsOwnSystem({ text, has, figures, parts, counts }: EditRequest, clock: Clock): boolean {
  const hasCopies = counts.some((count) => count > 1)
  if (has('add') || figures.length < (hasCopies ? 1 : 2)) return false
  const { any, all } = joinsIn(text)
  const isRestated = (any || all) && !has('change')
  return (parts.length < figures.length || isRestated) && verdictCall(text, clock) !== undefined
}
