// Reads the text of an action: its owner, its due day, and whether it's a list of several.

import { MENTION, mention, SOMEBODY } from '../../../../lib/format/mentions.ts'
import { MOST_OWNERS, ownerField } from '../../../../lib/format/owners.ts'
import { capitalized, listText } from '../../../../lib/format/text.ts'
import { Refusal } from '../../../../lib/refusal.ts'
import { keywords } from '../../../../lib/search/keywords.ts'
import { NONE } from '../../../../values/due-day.ts'
import type { ValueKind } from '../../../../values/kind.ts'
import { leadingPerson, leadingWords } from '../../../../values/leading.ts'
import { isCommonWord } from '../../../../values/outage/vocabulary.ts'
import { wordsOf } from '../../../../values/scan/words-beside.ts'
import { nameKey } from '../../../../values/slo-names.ts'
import type { Clock } from '../../../../values/types.ts'
import { deadlineWithin, withoutDue } from './day.ts'
import { beginsWithVerb, type IsWord, isName, LONGEST_ITEM, type Owned, ownerApart } from './owner.ts'
import { ownersLast, peopleIn, subjectsOf } from './owner-list.ts'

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

const ownerOf = (name: string, speaker: string): string | null =>
  NONE.test(name) ? null : SPEAKER.test(name) ? mention(speaker) : name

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
  const [own = '', name = ''] = [person, wanted].map((each) => nameKey(each).replace(/^@/, ''))
  return own === name || (name !== '' && own.startsWith(`${name} `))
}

interface Reading {
  readonly speaker: string
  readonly clock: Clock
  readonly isWord: IsWord
}

/** The owner in "add tracing, Mia, by the next release". The text stays whole, because it has no day. */
function beforeVagueDue(text: string, isWord: IsWord): string | undefined {
  const at = Math.max(...['by', 'due', 'before'].map((word) => text.lastIndexOf(`, ${word} `)))
  return at > 0 ? ownersLast(text.slice(0, at), isWord, true)?.who : undefined
}

/** An owner whom the text doesn't end with. A later sentence may name one: "We need fencing. I'll add it." */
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
const closed = (text: string, whole: string): string =>
  text.lastIndexOf('(') > text.lastIndexOf(')') && whole.includes(')', text.length) ? `${text})` : text

function actionOf(whole: string, { speaker, clock, isWord }: Reading): Action {
  const dated = withoutDue(whole, clock, isWord)
  const last = ownersLast(dated.text, isWord, dated.due !== null)
  const atEnd = dated.due ? { ...dated, text: last?.task ?? dated.text } : last && withoutDue(last.task, clock, isWord)
  const { text, due } = atEnd?.due ? atEnd : deadlineWithin(last?.task ?? whole, clock, isWord)
  const owned = last ? { who: last.who, task: text } : ownerWithin(text, isWord, due !== null)
  const names = peopleIn(owned?.who ?? '').map((who) => (isName(who, isWord) ? capitalized(who) : who))
  const people = names.flatMap((name) => (name && ownerOf(name, speaker)) || [])
  return withinMostOwners({ text: closed(owned?.task ?? text, whole), owner: ownerField(people), due })
}

const NUMBERED = /(?:^|[,;]? )\(?\d\d?[.)] /
/** Nothing in brackets parts two items. */
const BETWEEN = /([,;.] (?:(?:[Aa]nd|[Aa]lso|[Pp]lus),? )*| and )(?![^()]{0,60}\))/

function endsWithDue(item: string, { clock, isWord }: Reading): boolean {
  const end = item.slice(-LONGEST_ITEM)
  return withoutDue(end, clock, isWord).due !== null
}

/** The next words of a list on one line. */
interface Next {
  readonly gap: string
  readonly part: string
  /** The part with the rest of its sentence. */
  readonly sentence: string
}

/** In a list that names owners, a sentence that opens with "Sam:" or "Sam," isn't the last one's task. */
function isAddressed({ gap, part, sentence }: Next): boolean {
  const [name = '', next] = part.split(' ', 2)
  const isMarked = next ? name.endsWith(':') : sentence.startsWith(`${part}, `)
  return gap === '. ' && isMarked && !isCommonWord(wordsOf(name).join())
}

/** Whether a new item begins: with its owner in a list that names owners, or after the due day of the one before. */
function beginsItem(next: Next, last: string, isHandedOut: boolean, reading: Reading): boolean {
  const { gap, part, sentence } = next
  const { isWord } = reading
  // "I'll do it by Friday" belongs to the task before it.
  if (ownerApart(withoutDue(part, reading.clock, isWord).text, isWord, false) && part.includes(' ')) return false
  const hasOwner = subjectsOf(part, isWord) !== undefined
  if ((gap === '; ' && beginsWithVerb(part)) || (isHandedOut && (hasOwner || isAddressed(next)))) return true
  const isLong = /;|and/i.test(gap) && part.split(' ', 4).length > 3
  const isDated = endsWithDue(gap.startsWith(',') ? part : sentence, reading)
  return part.includes(' ') && (isLong || hasOwner || isDated) && endsWithDue(last, reading)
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

function itemsOf(text: string, reading: Reading): readonly string[] {
  if (text.includes('`')) return [text]
  if (/^\(?1[.)] .* \(?2[.)] /.test(text)) return text.split(NUMBERED).filter(Boolean)
  const [first = '', ...rest] = piecesOf(text, reading.isWord)
  const items = [first]
  const isHandedOut = first === 'me' || subjectsOf(first, reading.isWord) !== undefined
  for (let at = 0; at < rest.length; at += 2) {
    const [gap = '', part = ''] = rest.slice(at, at + 2)
    const [sentence = ''] = rest
      .slice(at + 1, at + 1 + LONGEST_SENTENCE)
      .join('')
      .split(/[.;] /, 1)
    const isNew = beginsItem({ gap, part, sentence }, items.at(-1) ?? '', isHandedOut, reading)
    items.push(isNew ? part : `${items.pop()}${gap}${part}`)
  }
  return items
}

/** "Two things." and "ok," say nothing before an action that has its owner. */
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
export function actionsIn(text: string, speaker: string, clock: Clock, isWord: IsWord = () => true): readonly Action[] {
  const reading = { speaker, clock, isWord }
  return itemsOf(withoutLeadIn(text, isWord), reading).map((item) => actionOf(item, reading))
}
