// Parses actions with their owners, due days and tickets. "add fencing, Mia, Friday" is the task "add fencing", for Mia, due on Friday.

import { MENTION, mention, SOMEBODY } from '../../../../lib/format/mentions.ts'
import { MOST_OWNERS, ownerField } from '../../../../lib/format/owners.ts'
import { capitalized, listText } from '../../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../../lib/refusal.ts'
import { keywords } from '../../../../lib/search/terms.ts'
import { NONE } from '../../../../values/due-day.ts'
import type { ValueKind } from '../../../../values/kind.ts'
import { leadingPerson, leadingWords } from '../../../../values/leading.ts'
import { isCommonWord } from '../../../../values/outage/vocabulary.ts'
import { wordsOf } from '../../../../values/scan/words-beside.ts'
import { findName, nameKey } from '../../../../values/slo-names.ts'
import type { Clock } from '../../../../values/types.ts'
import type { Turn } from '../../../record/confirmation.ts'
import { BULLET, isHeading, saysNothing } from '../../entries/parse/labels.ts'
import { deadlineWithin, withoutDue } from './day.ts'
import {
  beginsWithVerb,
  type IsWord,
  isName,
  LONGEST_ITEM,
  type Owned,
  ownerApart,
  ownersLast,
  peopleIn,
  subjectsOf,
} from './owner.ts'

export interface Action {
  readonly text: string
  /** Mentions, or names as they were typed, joined by "and". */
  readonly owner: string | null
  /** 'YYYY-MM-DD' */
  readonly due: string | null
}

const LONGEST_OWNER = 80
const EXAMPLE = '/slo actions'

const SPEAKER = /^(?:i|me|myself|mine)$/i

/** "me" becomes a mention of the speaker, and "nobody" becomes null. */
function ownerOf(name: string, speaker: string): string | null {
  if (NONE.test(name)) return null
  return SPEAKER.test(name) ? mention(speaker) : name
}

/** The empty text stands for nobody. */
export const owner: ValueKind<string> = {
  name: 'person',
  expects: 'a person, a team or "me"',
  example: EXAMPLE,
  mentions: true,
  anyWords: true,
  leading: leadingPerson,
  pin: (text, { asker }) => ownerOf(text, asker.person) ?? text,
  read(text, { asker }) {
    const [person = '', other] = text.match(MENTION) ?? []
    // In "Mia instead of @Raj", the mention is whom it doesn't go to.
    const hasSecond = other !== undefined || (person !== '' && peopleIn(text).length > 1)
    if (text.length > LONGEST_OWNER || hasSecond || !text.startsWith(person))
      throw new Refusal('bad-choice', 'I can only name one person or team for that. Which one should it be?', EXAMPLE)
    // The rest of "@Raj instead, Lin is away" is no part of the name.
    if (person === SOMEBODY) return ''
    return person || (ownerOf(text, asker.person) ?? '')
  },
}

export const TOO_MANY_OWNERS = 'An action can have two owners at most'

/** One or two, as an entry stores them. The empty text stands for nobody. */
export const owners: ValueKind<string> = {
  ...owner,
  expects: 'one or two people, a team or "me"',
  leading: (text) => leadingWords(text, (words) => peopleIn(words).length > 1) ?? leadingPerson(text),
  pin: (text, { asker }) => ownerField(peopleIn(text).map((each) => ownerOf(each, asker.person) ?? each)) ?? text,
  read(text, context) {
    const people = [...new Set(peopleIn(text).flatMap((each) => owner.read(each, context) || []))]
    if (people.length > MOST_OWNERS)
      throw new Refusal('bad-choice', `${TOO_MANY_OWNERS}, so I've changed nothing. Which two should it be?`, EXAMPLE)
    return ownerField(people) ?? ''
  },
}

/** An action with more than two owners gets none, and keeps their names in its text. */
export function withinMostOwners<A extends Pick<Action, 'text'> & { readonly owner?: string | null | undefined }>(
  action: A,
): A {
  const people = [...new Set(peopleIn(action.owner ?? ''))]
  if (people.length <= MOST_OWNERS) return action
  const isInText = people.every((person) => action.text.toLowerCase().includes(person.toLowerCase()))
  return { ...action, owner: null, text: isInText ? action.text : `${action.text} (${listText(people)})` }
}

export function namesTooManyOwners(text: string, isWord: IsWord): boolean {
  const { who = '' } = ownersLast(text, isWord, true) ?? subjectsOf(text, isWord) ?? {}
  return peopleIn(who).length > MOST_OWNERS
}

/** Whether the wanted name is this person's. "Tom" also matches "Tom Baker", and an empty name matches nobody but itself. */
export function isSamePerson(person: string, wanted: string): boolean {
  const fullName = nameKey(person).replace(/^@/, '')
  const name = nameKey(wanted).replace(/^@/, '')
  return fullName === name || (name !== '' && fullName.startsWith(`${name} `))
}

interface ParseContext {
  readonly speaker: string
  readonly clock: Clock
  readonly isWord: IsWord
}

/** The owner in "add tracing, Mia, by the next release". The text stays whole, because it has no day. */
function beforeVagueDue(text: string, isWord: IsWord): string | undefined {
  const at = Math.max(...['by', 'due', 'before'].map((word) => text.lastIndexOf(`, ${word} `)))
  return at > 0 ? ownersLast(text.slice(0, at), isWord, true)?.who : undefined
}

/** Finds an owner whom the text doesn't end with: its subject, or that of a later sentence, as in "We need fencing. I'll add it." */
function ownerWithin(text: string, isWord: IsWord, isDated: boolean): Owned | undefined {
  const subject = subjectsOf(text, isWord)
  if (subject) return subject
  const [first = '', ...later] = text.split(/[.!] /)
  // With its day, "ines, config check" and "ines by Friday: config check" are an action's fields.
  const [, name = ''] = /^(\p{L}+)(?:,| by | due )/u.exec(first) ?? []
  const who =
    (isDated && isName(name, isWord) ? name : undefined) ??
    later.map((each) => subjectsOf(each, isWord)?.who).find(Boolean) ??
    beforeVagueDue(text, isWord)
  return who === undefined ? undefined : { who, task: text }
}

/** Taking the day out of "(urgent, Friday)" leaves its bracket open. */
const withBracketClosed = (text: string, whole: string): string =>
  text.lastIndexOf('(') > text.lastIndexOf(')') && whole.includes(')', text.length) ? `${text})` : text

/** Parses one action. "add fencing, Mia, Friday" ends with its owner and day, in either order, or else they may be among its words. */
function actionOf(whole: string, { speaker, clock, isWord }: ParseContext): Action {
  const dated = withoutDue(whole, clock, isWord)
  const ownerAtEnd = ownersLast(dated.text, isWord, dated.due !== null)
  // The day stands after the owner, or else before them.
  const dayAtEnd = dated.due
    ? { ...dated, text: ownerAtEnd?.task ?? dated.text }
    : ownerAtEnd && withoutDue(ownerAtEnd.task, clock, isWord)
  const { text, due } = dayAtEnd?.due ? dayAtEnd : deadlineWithin(ownerAtEnd?.task ?? whole, clock, isWord)
  const owned = ownerAtEnd ? { who: ownerAtEnd.who, task: text } : ownerWithin(text, isWord, due !== null)
  const names = peopleIn(owned?.who ?? '').map((who) => (isName(who, isWord) ? capitalized(who) : who))
  const people = names.flatMap((name) => (name && ownerOf(name, speaker)) || [])
  return withinMostOwners({ text: withBracketClosed(owned?.task ?? text, whole), owner: ownerField(people), due })
}

const NUMBERED = /(?:^|[,;]? )\(?\d\d?[.)] /
/** Nothing in brackets parts two items. */
const BETWEEN = /([,;.] (?:(?:[Aa]nd|[Aa]lso|[Pp]lus),? )*| and )(?![^()]{0,60}\))/

/** Whether an item ends with its due day, as "add fencing by Friday" does. */
function endsWithDue(item: string, { clock, isWord }: ParseContext): boolean {
  const end = item.slice(-LONGEST_ITEM)
  return withoutDue(end, clock, isWord).due !== null
}

/** The next words of a list on one line. */
interface NextPart {
  readonly gap: string
  readonly part: string
  /** The part with the rest of its sentence. */
  readonly sentence: string
}

/** In a list that names owners, a sentence that opens with "Sam:" or "Sam," isn't the last one's task. */
function isAddressed({ gap, part, sentence }: NextPart): boolean {
  const [name = '', next] = part.split(' ', 2)
  const isMarked = next ? name.endsWith(':') : sentence.startsWith(`${part}, `)
  return gap === '. ' && isMarked && !isCommonWord(wordsOf(name).join())
}

/** Whether a new item begins: with its owner in a list that names owners, or after the due day of the one before. */
function beginsItem(next: NextPart, previousItem: string, namesOwners: boolean, context: ParseContext): boolean {
  const { gap, part, sentence } = next
  const { isWord } = context
  // "I'll do it by Friday" belongs to the task before it.
  if (ownerApart(withoutDue(part, context.clock, isWord).text, isWord, false) && part.includes(' ')) return false
  const hasOwner = subjectsOf(part, isWord) !== undefined
  if ((gap === '; ' && beginsWithVerb(part)) || (namesOwners && (hasOwner || isAddressed(next)))) return true
  const isLong = /;|and/i.test(gap) && part.split(' ', 4).length > 3
  const isDated = endsWithDue(gap.startsWith(',') ? part : sentence, context)
  // After a due day, the next words only begin an item if they look like one: long, with an owner, or with a day of their own.
  return part.includes(' ') && (isLong || hasOwner || isDated) && endsWithDue(previousItem, context)
}

/** In pieces, of which every other is a gap. */
const LONGEST_SENTENCE = 7

/** Splits a text at its gaps, which it keeps. The "and" of "Ben and Kai will …" is none. */
function piecesOf(text: string, isWord: IsWord): string[] {
  const pieces: string[] = []
  for (const piece of text.split(BETWEEN)) {
    const [name = '', gap] = pieces.slice(-2)
    const whole = `${name}${gap}${piece}`
    const hasTwoSubjects = gap === ' and ' && subjectsOf(whole, isWord)?.who.startsWith(`${name} and `)
    if (hasTwoSubjects) pieces.splice(-2, 2, whole)
    else pieces.push(piece)
  }
  return pieces
}

/** Splits a line that lists several actions, such as "Mia adds fencing, Ben writes the runbook". One with code stays whole. */
function itemsOf(text: string, context: ParseContext): readonly string[] {
  if (text.includes('`')) return [text]
  if (/^\(?1[.)] .* \(?2[.)] /.test(text)) return text.split(NUMBERED).filter(Boolean)
  const [first = '', ...pieces] = piecesOf(text, context.isWord)
  const items = [first]
  const namesOwners = first === 'me' || subjectsOf(first, context.isWord) !== undefined
  for (let at = 0; at < pieces.length; at += 2) {
    const [gap = '', part = ''] = pieces.slice(at, at + 2)
    const following = pieces.slice(at + 1, at + 1 + LONGEST_SENTENCE).join('')
    const [sentence = ''] = following.split(/[.;] /, 1)
    const isNew = beginsItem({ gap, part, sentence }, items.at(-1) ?? '', namesOwners, context)
    items.push(isNew ? part : `${items.pop()}${gap}${part}`)
  }
  return items
}

/** Takes an empty opening such as "Two things." or "ok," off an action that begins with its owner. */
function withoutLeadIn(text: string, isWord: IsWord): string {
  const [whole = '', lead = ''] = /^([\p{L} ]{1,30})[.!:,] /u.exec(text) ?? []
  const rest = text.slice(whole.length)
  const isEmpty = keywords(lead).every((word) => ['two', 'three', 'few', 'coupl', 'sure'].includes(word))
  return whole && isEmpty && !subjectsOf(text, isWord) && subjectsOf(rest, isWord) ? rest : text
}

/**
 * The actions on one line. What can't be placed stays in the text, and leaves its field empty.
 *
 * @param speaker the id of whoever "I" and "me" are
 */
export function actionsIn(
  text: string,
  speaker: string,
  clock: Clock,
  isWord: IsWord = () => true,
): readonly Action[] {
  const context = { speaker, clock, isWord }
  return itemsOf(withoutLeadIn(text, isWord), context).map((item) => actionOf(item, context))
}

const LABELS = /^(?:actions?|todo|to do|follow-?up): /i

/** The library's words, its systems and the channel's SLOs are nobody's name. */
export const knownWords =
  ({ context: { library }, slos }: Pick<Turn, 'context' | 'slos'>): IsWord =>
  (word) =>
    library.search.isOrdinary(word) || library.systemsIn(word).length > 0 || findName(word, slos) !== undefined

/** Whoever forwards "I'll do it" hasn't taken it on. */
const speakerOf = ({ context: { asker } }: Turn): string => (asker.forwarded === undefined ? asker.person : '')

/**
 * A heading such as "Action items" is no action. What can't be placed stays in the text, and leaves its field empty.
 *
 * @param zone the review's, in which a day is counted
 */
export function readActions(text: string, turn: Turn, zone = turn.clock.zone, speaker = speakerOf(turn)): Action[] {
  const { context, clock } = turn
  // A block of code stays with its action.
  const lines = text.includes('```') ? [text] : text.split('\n')
  return lines
    .map((line) => line.replace(BULLET, '').trim().replace(LABELS, ''))
    .filter((line) => !saysNothing(line) && !(lines.length > 1 && isHeading(line)))
    .flatMap((line) => actionsIn(line, speaker, { ...clock, zone }, knownWords(turn)))
    .map((action) => ({ ...action, owner: action.owner && (owners.read(action.owner, context) || null) }))
}

const LONGEST_TICKET = 300
const KEY_OR_LINK = /^(?:[A-Z][A-Z\d]{1,9}-\d{1,7}|(?:[\w.-]+\/[\w.-]+)?#\d{1,7}|https?:\/\/\S+)$/

/** Whether a text can only be a ticket: OPS-412, acme/infra#88, or a link. */
export const isTicket = (text: string): boolean => text.length <= LONGEST_TICKET && KEY_OR_LINK.test(text)

/** Trackers differ, so any one word with a digit will do. Throws a Refusal for anything else. */
export function readTicket(text: string): string {
  if (isTicket(text) || /^(?=.*\d)[\w#/.-]{1,60}$/.test(text)) return text
  const message = `I can't read ${quoted(text)} as a ticket. Give me its key, such as OPS-412, or its link.`
  throw new Refusal('bad-choice', message, '/slo line action 1 ticket=OPS-412')
}
