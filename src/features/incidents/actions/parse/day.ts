// Finds an action's due day, and tells it from a day that the task is about: "move the backup to Friday" has none.

import { capitalized } from '../../../../lib/format/text.ts'
import { monthOf, todayOf } from '../../../../values/day.ts'
import { ALSO_NAMES, dueDayIn, isWorkingWord, lastDayIn } from '../../../../values/due-day.ts'
import { wordSet, wordsOf } from '../../../../values/scan/words-beside.ts'
import type { Clock } from '../../../../values/types.ts'
import { type IsWord, LONGEST_ITEM, ownersLast, peopleIn, subjectOf, subjectsOf } from './owner.ts'

interface Dated {
  readonly text: string
  /** 'YYYY-MM-DD' */
  readonly due: string | null
}

/** After these a day says what the action is about: "move the backup to Friday", "find out why it failed Saturday". */
const TOPIC = /\b(?:to|from|of|for|since|after|at|between|and|or|through|except|every|each|last|seen|\w{2,}ed) $/i
const GAP = /[,;.]?(?: [-–—|])? \(?$/
/** A date without a year that's further ahead has more likely just passed: "restore the data until 19 Nov". */
const FURTHEST = { hours: 24 * 270 }

/** A clause on the past, which a month at its end belongs to: "review the spike we saw in March". */
const LOOKS_BACK =
  /\b(?:was|were|had|did|saw|went|broke|(?:we|they|it|that|which) (?:got|found|hit|lost|made|\w{2,}ed))\b/i

/**
 * Whether a month's name at an action's end is no deadline. "Get it approved by Jan" says by whom, and in December "look at the spike
 * in December" says when that was.
 */
function isOtherMonth(before: string, label: string | undefined, day: string, clock: Clock): boolean {
  if (label === 'by') return TOPIC.test(before) && ALSO_NAMES.has(wordsOf(day).join(''))
  return label === 'in' && !/\d/.test(day) && (monthOf(day) === todayOf(clock).month || LOOKS_BACK.test(before))
}

/** "Cut the TTL by 2 days", "answer within 2 business days" and "keep the logs (30 days)" have no due day. */
function isLengthInTask(day: string, label = '', isApart = false): boolean {
  if (/^d/i.test(label) || (isApart && label)) return false
  const isWorkingDays = isWorkingWord(wordsOf(day).at(-2) ?? '') && label !== 'in'
  return isWorkingDays || /^(?!next|this)\S+ (?:day|week|month)s?\W*$/i.test(day)
}

/** An action's last words, which can be read as a day. */
interface Ending {
  readonly before: string
  readonly words: string
  /** Such as "by". */
  readonly label: string | undefined
  readonly day: string
  /** A mark or the owner stands between it and the task. */
  readonly isApart: boolean
}

/** Splits an action where its last day begins: "add fencing, by Friday" has the label "by" and the day "Friday", set apart by a comma. */
function endingAt(from: number, text: string, isWord: IsWord): Ending {
  const before = text.slice(0, from)
  const words = text.slice(from)
  const followsOwner =
    peopleIn(ownersLast(before.trim(), isWord, false)?.who ?? '-').at(-1) === before.trim().split(' ').at(-1)
  const [, label, day = words] = /^(by|due|deadline|within|before|until|in)\b:? ?(.*)$/is.exec(words) ?? []
  return { before, words, label, day, isApart: followsOwner || /(?:[,;)]| [-–—|]) $|\($/.test(before) }
}

/** Whether an ending only looks like a day, and is a version, a length that belongs to the task, or a month that it's about. */
function isNoDay({ before, label, day, isApart }: Ending, clock: Clock): boolean {
  // "Ubuntu 22.04", "24/7" and "raise it by 13.5" have no due day.
  const isNumber = /^\d+[./ ]\d+\W*$/.test(day) && (!label || /^\d+\.\d\W*$/.test(day))
  return isNumber || isLengthInTask(day, label, isApart) || (!isApart && isOtherMonth(before, label, day, clock))
}

/** Whether the day is what the task is about, as in "move the backup to Friday". In "for the end of May" it's still a deadline. */
const isTopic = ({ before, words }: Ending): boolean =>
  (TOPIC.test(before) && !/^for (?:the )?end /i.test(before.slice(-4) + words)) || /^(?:on|the)\b/i.test(words)

const SAME_AS_BY = ['by no later than ', 'no later than ', 'not later than ', 'on or before ']

/** Says a deadline with "by", however it was worded. */
export const withBy = (text: string): string =>
  SAME_AS_BY.reduce((plain, words) => plain.replace(words, 'by ').replace(capitalized(words), 'By '), text).replace(
    ' at the latest',
    '',
  )

/** Takes the due day off an action's end: "add fencing by Friday" gives "add fencing" and that Friday. */
export function withoutDue(typed: string, clock: Clock, isWord: IsWord): Dated {
  const undated = { text: typed, due: null }
  const text = withBy(typed)
  const { due, from = 0 } = lastDayIn(text, clock) ?? {}
  if (!due) return undated
  const ending = endingAt(from, text, isWord)
  const { before, words, label, day } = ending
  const dated = { text: before.replace(GAP, ''), due }
  if (isNoDay(ending, clock)) return undated
  if (/^(?:by|due|deadline|within)$/i.test(label ?? '')) return dated
  const isUnlikely = due < todayOf(clock).toString() || due > clock.now.add(FURTHEST).toString()
  // Without a word such as "by" or a year, a day in the past or far ahead is no deadline.
  if (!/\d{4}/.test(day) && isUnlikely) return undated
  // "Mon - Fri" and "on Mon, Wed, Fri" are several days.
  if (ending.isApart) return lastDayIn(dated.text, clock) ? undated : dated
  // The text stays whole, because "freeze deploys until Friday" also says for how long. A day alone, as in "fix the ceph mon", needs an owner.
  const isDeadline = label || /^(?:tomorrow|next|this|eo)/i.test(words) || subjectsOf(text, isWord)
  return isDeadline && !isTopic(ending) ? { text: typed, due } : undated
}

const DEADLINES = wordSet('by due')
/** In words: "by the end of next week". */
const LONGEST_DEADLINE = 6
/** What follows a deadline may give a reason or a task, but "by Friday or Monday" has two days. */
const AFTER_DEADLINE = wordSet('so because since to and i we')

/** Parses the deadline that begins with the word at `start`, and gives the index of the word after it. */
function deadlineAt(
  start: number,
  words: readonly string[],
  clock: Clock,
  isWord: IsWord,
): { end: number; due: string } | undefined {
  for (let end = Math.min(start + LONGEST_DEADLINE, words.length - 1); end >= start + 2; end--) {
    const endsPhrase =
      /[,;:.)]$/.test(words[end - 1] ?? '') ||
      AFTER_DEADLINE.has(words[end]?.toLowerCase() ?? '') ||
      subjectOf(words.slice(end).join(' '), isWord) !== undefined
    if (!endsPhrase) continue
    const head = words
      .slice(0, end)
      .join(' ')
      .replace(/[,;:.]$/, '')
    const isDay = dueDayIn(head.split(' ').slice(start).join(' '), clock) !== undefined
    const due = isDay && withoutDue(`do ${head}`, clock, isWord).due
    if (due) return { end, due }
  }
  return undefined
}

/** The one deadline that more words follow: "by Friday, Ines adds a check". The text stays whole, unless the deadline opens it. */
export function deadlineWithin(text: string, clock: Clock, isWord: IsWord): Dated {
  const words = text.slice(0, LONGEST_ITEM).split(' ')
  const [only, other] = words.flatMap((word, start) => {
    const deadline = DEADLINES.has(word.toLowerCase()) && deadlineAt(start, words, clock, isWord)
    if (!deadline) return []
    return { text: start === 0 ? text.split(' ').slice(deadline.end).join(' ') : text, due: deadline.due }
  })
  return only && !other ? only : { text, due: null }
}
