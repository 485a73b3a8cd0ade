// Finds the owners of an action that has several: "Ben and Kai will add it", "add it, @Ben, @Kai" or just "me & Ben".

import { hasMention, MENTION } from '../../../../lib/format/mentions.ts'
import { splitOwners } from '../../../../lib/format/owners.ts'
import { isStop } from '../../../../lib/search/words.ts'
import { isDayAndNoName, NONE } from '../../../../values/due-day.ts'
import { isCommonWord } from '../../../../values/outage/vocabulary.ts'
import {
  type IsWord,
  isCapitalName,
  isName,
  isSure,
  LONGEST_ITEM,
  type Owned,
  ownerApart,
  ownerLast,
  subjectOf,
} from './owner.ts'

/** What stands between two people's names. */
export const BETWEEN_PEOPLE = /,? (?:and|[&+]) |, ?| ?\/ ?/
/** Mentions only need a blank. */
const BETWEEN_MENTIONS = String.raw`(?<=${MENTION.source}|@[\p{L}\d._-]{1,40}) (?=@|${MENTION.source})`
const JOINT = new RegExp([BETWEEN_PEOPLE.source, BETWEEN_MENTIONS].join('|'), 'gu')

function mayBePerson(part: string): boolean {
  if (hasMention(part) || isSure(part)) return isSure(part)
  const said = part.split(' ')
  const isOrdinary = said.some((word) => isStop(word) || isCommonWord(word))
  const isTeam = said[0] === 'the' || part.endsWith(' team')
  return part !== '' && !isDayAndNoName(part) && (isTeam || (said.length <= 3 && !isOrdinary))
}

/** The people of a text that names nothing else. Any other text comes back whole. */
export function peopleIn(text: string): readonly string[] {
  // Such as "CI/CD team".
  const isOneTeam = text.endsWith(' team') && text.split(' ').length === 2
  if (text.length > LONGEST_ITEM || NONE.test(text) || isOneTeam) return [text]
  const parts = splitOwners(text.replace(JOINT, ' and '))
  return parts.length > 1 && parts.every(mayBePerson) ? parts : [text]
}

const isProven = (who: string, isWord: IsWord): boolean => isSure(who) || isName(who, isWord)

/** Beside a proven name, "and Mark" is a person too. A comma says less. */
function belongsWith(who: string, joint: string, { who: others }: Owned, isWord: IsWord): boolean {
  if (isProven(who, isWord)) return true
  const isVouchedFor = joint.trim() !== ',' && peopleIn(others).some((other) => isProven(other, isWord))
  return isVouchedFor && isCapitalName(who) && !isDayAndNoName(who)
}

/** A longer list is no action's, and would take long to read. */
const LONGEST_LIST = 8

/** The owners that a sentence begins with, joined by "and". */
export function subjectsOf(text: string, isWord: IsWord, room = LONGEST_LIST): Owned | undefined {
  const [joint] = room > 1 ? text.slice(0, LONGEST_ITEM).matchAll(JOINT) : []
  if (!joint) return subjectOf(text, isWord)
  const first = text.slice(0, joint.index)
  const rest = text.slice(joint.index + joint[0].length)
  const others = mayBePerson(first) ? subjectsOf(rest, isWord, room - 1) : undefined
  if (!others || !belongsWith(first, joint[0], others, isWord)) return subjectOf(text, isWord)
  // "Sam, Ana will add it" only speaks to Sam.
  const isAddress = joint[0].trim() === ',' && peopleIn(others.who).length === 1 && !/^\S+(?::| to) /.test(rest)
  if (isAddress) return subjectOf(text, isWord)
  return { who: `${first} and ${others.who}`, task: others.task === rest ? text : others.task }
}

/** The owners that a text ends with, joined by "and". */
export function ownersLast(text: string, isWord: IsWord, isDated: boolean, room = LONGEST_LIST): Owned | undefined {
  const from = Math.max(0, text.length - LONGEST_ITEM)
  const joint = room > 1 ? [...text.slice(from).matchAll(JOINT)].at(-1) : undefined
  if (!joint) return ownerLast(text, isWord, isDated)
  const ending = text.slice(from + joint.index + joint[0].length).replace(/\)?\.?$/, '')
  const last = ownerApart(ending, isWord, true)
  const before = text.slice(0, from + joint.index)
  const others = last && ownersLast(before, isWord, isDated || isProven(last, isWord), room - 1)
  return others && belongsWith(last, joint[0], others, isWord)
    ? { who: `${others.who} and ${last}`, task: others.task }
    : ownerLast(text, isWord, isDated)
}
