// Looks for a model's names, times and wordings in the messages that it was shown.

import { compact } from '../../../core/reply.ts'
import { mention, mentionsIn } from '../../../lib/format/mentions.ts'
import { withoutArticle } from '../../../lib/format/owners.ts'
import { listText } from '../../../lib/format/text.ts'
import type { Entry } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { Clock } from '../../../values/types.ts'
import { impliedLengths } from '../../check/common-figures.ts'
import { type SaidTest, saidIn } from '../../check/said.ts'
import type { Said } from './items.ts'
import { saidAt } from './message-items.ts'
import { parseTime } from './phases.ts'
import { FOR_MODEL, pseudonym, type Shown } from './request.ts'

/** Something in a reply that can't be used, with a sentence for the model. */
export interface Problem {
  /** The item's id as the model wrote it. */
  readonly id: string
  readonly part: 'figures' | 'title' | 'text'
  readonly sentence: string
}

/** What the model's values are checked against. */
export interface Material extends Shown {
  readonly clock: Clock
  readonly mayWord: boolean
  /** The text of all messages and who their names may mean, in lower case. */
  readonly words: string
  readonly isSaid: SaidTest
  /** Collects what the model is asked for once more. */
  readonly problems: Problem[]
  /** The id of an item that the model has named, which may be a new one. */
  idOf(name: string): string
}

export const pastTime = (written: string | undefined, clock: Clock): Ms | undefined =>
  compact([parseTime(written ?? '', clock)]).find((at) => at <= clock.now.epochMilliseconds)

/** The messages that an item names. It has none if they were all said to Nines. */
export function sourcesOf(numbers: readonly number[], { items }: Material): Said[] {
  const named = compact([...new Set(numbers)].map((number) => items[number - 1]))
  return named.some(({ isToNines }) => !isToNines) ? named : []
}

/** Whether the messages contain `part` as a whole word. "Ed" isn't in "failed", nor OPS-1 in OPS-12. */
export const hasWhole = ({ words }: Pick<Material, 'words'>, part: string): boolean =>
  part !== '' && new RegExp(`(?<![\\p{L}\\d])${RegExp.escape(part.toLowerCase())}(?![\\p{L}\\d])`, 'u').test(words)

/** Resolves a name that the model wrote. Undefined unless it's a message's author or appears in the messages. */
export function readPerson(written = '', material: Material): string | undefined {
  const name = written.trim()
  const author = material.items.find((item) => item.author !== '' && pseudonym(item.author) === name)?.author
  // A model gives a team its article, as in "the desks".
  const isNamed = hasWhole(material, withoutArticle(name))
  return author ?? (name.length <= 80 && isNamed ? name : undefined)
}

/** A name may be put together of what people wrote, as "IPv6" is of "v6", and "users.email" of a table and its column. */
function isKnownName(word: string, said: string): boolean {
  const [, version] = /^\p{L}+(\d+)$/u.exec(word) ?? []
  if (version) return new RegExp(`\\p{L}${version}(?!\\d)`, 'u').test(said)
  // A short ending may be a domain's.
  return /^[a-z_]+\.[a-z_]{5,}$/.test(word) && word.split('.').every((part) => hasWhole({ words: said }, part))
}

/** The figures, names and addresses of a text that `said` lacks. */
function unknownIn(text: string, said: string): string[] {
  // A number is judged apart from the letters behind it, so "500s" is as fair as "500 errors".
  const all = text.toLowerCase().split(/ |(?<=\d)-(?=[a-z]+\b(?![./]))|(?<=(?:^|[ (])\d+)(?=[a-z]+\b(?![./@-]))/)
  const unknown = all
    .filter((word) => /[\d/@]|\w\.\w/.test(word))
    .map((word) => word.replace(/^\W+|(?:['’]s)?\W*$/g, ''))
    .filter((word) => !said.includes(word) && !isKnownName(word, said))
  if (unknown.length === 0) return []
  // People write "two weeks" for 14 days.
  const theirs = [...said.split('\n'), ...impliedLengths(said)].flatMap((line) => scan(line))
  const respelled = scan(text).filter(({ kind, value }) => theirs.some((it) => it.kind === kind && it.value === value))
  return unknown.filter((word) => !respelled.some(({ text: figure }) => hasWhole({ words: figure }, word)))
}

const NOT_THEIRS = 'too few of its words are theirs'

type Wording = Pick<Entry, 'kind' | 'text'>

const isInMessages = (who: string, { items }: Material): boolean =>
  items.some(({ author, text }) => author === who || text.includes(who))

/** Says why a text in the model's words can't stand. People have to have said it, with each figure and address. */
function objectionTo(wording: Wording, before: string, material: Material): string | undefined {
  const { text } = wording
  if (text.length > FOR_MODEL.item) return "it's too long"
  const mayName = (person: string): boolean => wording.kind === 'decision' && isInMessages(mention(person), material)
  if (!mentionsIn(text).every(mayName)) return 'it names a person'
  const unknown = unknownIn(text, `${material.words}\n${material.slos.join(' ')}\n${before}`.toLowerCase())
  const quotes = unknown.map((word) => JSON.stringify(word))
  if (quotes.length > 0) return `no message has ${listText(quotes, 'or')}`
  const isSaid = before ? saidIn(`${material.words}\n${before}`, material.slos) : material.isSaid
  return isSaid(wording) ? undefined : NOT_THEIRS
}

/**
 * Whether the model's wording of an item may stand. If not, it notes why.
 * @param before the item's text in the record
 */
export function acceptWording(id: string, wording: Wording, before: string | undefined, material: Material): boolean {
  if (!material.mayWord || wording.text === '') return false
  const objection = objectionTo(wording, before ?? '', material)
  if (!objection) return true
  // Its message can stand in for a new event, which saves a request.
  if (objection === NOT_THEIRS && wording.kind === 'timeline' && before === undefined) return false
  const part = wording.kind === 'title' ? 'title' : 'text'
  const sentence = `Word its ${part} again with the messages' own terms, because ${objection}.`
  material.problems.push({ id, part, sentence })
  return false
}

/** Whether the messages name that time of day, or one was written then. */
export function isTimeStated(at: Ms, written: string, { items, words }: Material): boolean {
  const [hour, minute] = written.slice(11, 16).split(':')
  const hours = `(?:0?${Number(hour)}|0?${Number(hour) % 12 || 12})`
  const isNamed = new RegExp(`(?<!\\d)${hours}(?:[:.h]${minute}${minute === '00' ? '| ?[ap]m' : ''})`).test(words)
  return isNamed || items.some((it) => it.author && [it.at, saidAt(it)].some((ms) => ms >= at && ms < at + 60_000))
}
