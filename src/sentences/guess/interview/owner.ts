// Reads the answer to "Who takes it, and by when?", such as "Tom, by Friday", "me" or "end of the month".

import { compact } from '../../../core/reply.ts'
import { knownWords } from '../../../features/incidents/actions/parse/action.ts'
import { withBy } from '../../../features/incidents/actions/parse/day.ts'
import { isName, subjectsOf } from '../../../features/incidents/actions/parse/owner.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { MENTION, withoutMentions } from '../../../lib/format/mentions.ts'
import { ownerField, splitOwners } from '../../../lib/format/owners.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { valuesIn } from '../../../values/values.ts'
import { chanceOfMeaning } from '../../meanings/review.ts'
import { PAST } from '../../trouble/cues.ts'

export interface Assignment {
  readonly owner?: string | undefined
  /** 'YYYY-MM-DD' */
  readonly due?: string | undefined
  /** It's for each action that lacks it. */
  readonly isForAll: boolean
}

const SPEAKER = wordSet('i me my mine myself')
const onlyOpines = hasAnyOf('i think, i guess, i d say, i reckon, i hope')
const greets = hasAnyOf('hi, hello, hey, bye, out')
const refuses = hasAnyOf('can t, cannot, won t, shouldn t')
const FOR_ALL = wordSet('both all each everything')
/** What people say around a name and a day. */
const AROUND = wordSet(
  `take takes taking own owns owner owned handle handles do does doing done give assign assigned put goes go pick picks has have got get gets
  said say says let lets ll s d m due deadline date latest hopefully probably maybe ideally guess think actually sorry wait make one too
  yeah yes yep ok okay sure no oh um hmm please thanks should will can could he she they same again instead rather aim aiming target`,
)
const LONGEST_DAY = 6

/** Beside a day, these make it another one: "the Friday after next", "a week on Monday", "Monday or so". */
const SHIFTS = wordSet('after before from next following last past or early late mid week weeks fortnight')

interface Dated {
  readonly due?: string
  readonly rest: string
  /** Its words are only a part of a longer phrase. */
  readonly isPartial?: boolean
}

/** Takes the longest run of words that is a due day out of a text: "Tom by next Friday" gives that date, and the rest "Tom". */
export function withoutDue(text: string, { clock }: Turn): Dated {
  const tokens = withBy(text)
    .replace(/[,;!?()]|\.(?= |$)/g, ' ')
    .trim()
    .split(/\s+/)
  for (let count = Math.min(LONGEST_DAY, tokens.length); count > 0; count--)
    for (let from = tokens.length - count; from >= 0; from--) {
      const due = dueDayIn(tokens.slice(from, from + count).join(' '), clock)
      if (!due) continue
      const isPartial = [tokens[from - 1], tokens[from + count]].some((word = '') => SHIFTS.has(word.toLowerCase()))
      return { due, rest: tokens.toSpliced(from, count).join(' '), isPartial }
    }
  return { rest: tokens.join(' ') }
}

/** Drops what a correction replaces: "Lee, not Kim" gives "Lee", and "Monday instead of Friday" gives "Monday". */
function withoutOld(text: string): string {
  const cutAt = (clause: string, mark: string): string => clause.split(mark)[0] ?? ''
  return text
    .split(', ')
    .filter((clause) => !clause.toLowerCase().startsWith('not '))
    .map((clause) => cutAt(cutAt(clause, ' not '), ' instead of '))
    .join(', ')
}

const MOST_WORDS = 16

const isFiller = (word: string): boolean => [AROUND, SPEAKER, FOR_ALL].some((set) => set.has(word)) || isStop(word)

const isTeam = (named: readonly string[]): boolean => ['team', 'squad'].includes(named.at(-1)?.toLowerCase() ?? '')

/** Whether the words name one owner: a team in up to three words, or a person in up to two that are capitalised or unknown to Nines. */
function isOneName(named: readonly string[], turn: Turn): boolean {
  const mayBeName = (word: string): boolean =>
    /^(?:@|\p{Lu})/u.test(word) || isName(word.replace(/'s$/, ''), knownWords(turn))
  return isTeam(named) ? named.length <= 3 : named.length <= 2 && named.every(mayBeName)
}

/** The name, or else the speaker if they speak of themselves. */
function ownerNamed(named: readonly string[], text: string): string | undefined {
  const name = (isTeam(named) ? named : named.map(capitalized)).join(' ').replace(/'s$/, '')
  const isSpeaker = words(text).some((word) => SPEAKER.has(word)) && !onlyOpines(text)
  return name || (isSpeaker ? 'me' : undefined)
}

/** Whether what was taken for a person's name is more likely small talk in lower case, such as "lol". */
const soundsLikeChat = (text: string, named: readonly string[]): boolean =>
  named.length > 0 && !isTeam(named) && chanceOfMeaning(text, ['talk']) > 0.85 && text === text.toLowerCase()

/**
 * The owners in one part of an answer, which are its mentions or its one name, and the words of that name. Undefined if it says
 * anything else.
 */
function peopleNamed(part: string, turn: Turn): { people: readonly string[]; named: readonly string[] } | undefined {
  const mentions = part.match(MENTION) ?? []
  const unnamed = withoutMentions(part)
  const named = unnamed.split(/[ :]/).filter((word) => !words(word).every(isFiller))
  if (mentions.length > 0) return named.length === 0 ? { people: mentions, named } : undefined
  return isOneName(named, turn) ? { people: compact([ownerNamed(named, unnamed)]), named } : undefined
}

/** Without its comma, "Ben, Kai" would be one name. */
const BETWEEN_NAMES = /(?<=\p{Lu}\p{Ll}{1,30}), (?=\p{Lu})/gu

/** Parses "Tom, by Friday" into an owner and a due day. Undefined if the text says anything else, or only a part of its day can be read. */
export function assignmentIn(typed: string, turn: Turn): Assignment | undefined {
  const text = withoutOld(withBy(typed)).replace(BETWEEN_NAMES, ' and ')
  if (words(text).length > MOST_WORDS || PAST.test(text) || greets(text) || refuses(text)) return undefined
  const { due, rest, isPartial } = withoutDue(text, turn)
  const parts = splitOwners(rest.replaceAll(' & ', ' and ')).map((part) => peopleNamed(part, turn))
  if (isPartial || parts.includes(undefined) || valuesIn(withoutMentions(rest)).length > 0) return undefined
  const people = parts.flatMap((part) => part?.people ?? [])
  const named = parts.flatMap((part) => part?.named ?? [])
  const owner = ownerField(people) ?? undefined
  if (!due && (!owner || soundsLikeChat(text, named))) return undefined
  // "Both Ben and Kai" says nothing of other actions.
  return { owner, due, isForAll: people.length < 2 && words(rest).some((word) => FOR_ALL.has(word)) }
}

const refersBack = hasAnyOf('it, that, this')
const backsOut = hasAnyOf('not, t, never, away, off, out, leave, holiday, vacation, busy, ask, know, who')
/** Beyond these it has a task of its own. */
const MOST_OWN_WORDS = 2

/**
 * For a sentence in which somebody takes on the action that was asked about, in whatever words: "Ines will see to it".
 * It points back at that action or repeats its words, and names no other task.
 */
export function undertakingIn(text: string, action: Entry, turn: Turn): Assignment | undefined {
  const { due, rest, isPartial } = withoutDue(text, turn)
  const { who } = subjectsOf(rest, knownWords(turn)) ?? {}
  if (!who || isPartial || backsOut(text) || PAST.test(text) || valuesIn(rest).length > 0) return undefined
  const wordList = words(rest.replace(who, ' '))
  const known = keywords(action.text)
  const newWords = keywords(wordList.filter((word) => !isFiller(word)).join(' ')).filter(
    (word) => !known.includes(word),
  )
  const isAboutAction =
    newWords.length === 0 || (newWords.length <= MOST_OWN_WORDS && refersBack(wordList.slice(-2).join(' ')))
  // In "I'll write a runbook for it", the article begins another task.
  const hasOwnObject = newWords.length > 0 && wordList.some((word) => word === 'a' || word === 'an')
  if (!isAboutAction || hasOwnObject) return undefined
  return { owner: SPEAKER.has(who.toLowerCase()) ? 'me' : capitalized(who), due, isForAll: false }
}
