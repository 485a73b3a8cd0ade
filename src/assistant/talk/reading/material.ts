// Looks for a model's names, times and wordings in the messages that it was shown.

import type { Clock } from '../../../core/read/values.ts'
import { compact } from '../../../core/reply.ts'
import { hasMention } from '../../../format/mentions.ts'
import { listText } from '../../../format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { isStop } from '../../../values/scan/words.ts'
import type { Said, ValueQuote } from './items.ts'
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
  /** Collects what the model is asked for once more. */
  readonly problems: Problem[]
  /** Collects the quotes that back a value. */
  readonly quotes: ValueQuote[]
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
  return author ?? (name.length <= 80 && hasWhole(material, name) ? name : undefined)
}

/** Says why a text in the model's words can't stand. It has to be related to `said`, with no figure, address or mention that this lacks. */
function objectionTo(text: string, said: string): string | undefined {
  if (text.length > FOR_MODEL.item) return "it's too long"
  if (hasMention(text)) return 'it names a person'
  // A number is judged apart from the letters behind it, so "500s" is as fair as "500 errors".
  const all = text.toLowerCase().split(/ |(?<=\d)-(?=[a-z]+\b(?![./]))|(?<=(?:^|[ (])\d+)(?=[a-z]+\b(?![./@-]))/)
  const isKnown = (word: string): boolean => said.includes(word.replace(/^\W+|(?:['’]s)?\W*$/g, ''))
  const unknown = all.filter((word) => /[\d/@]|\w\.\w/.test(word) && !isKnown(word))
  if (unknown.length > 0)
    return `no message has ${listText(
      unknown.map((word) => JSON.stringify(word)),
      'or',
    )}`
  const isRelated =
    all.some((word) => word.length > 2 && !isStop(word) && said.includes(word.slice(0, 4).replace(/,$/, ''))) ||
    all.every(isKnown)
  return isRelated ? undefined : "it has none of the messages' words"
}

/**
 * Whether the model's wording of an item may stand. If not, it notes why.
 * @param before the item's text in the record
 */
export function acceptWording(
  item: Omit<Problem, 'sentence'>,
  text: string,
  before: string | undefined,
  material: Material,
): boolean {
  if (!material.mayWord || text === '') return false
  const objection = objectionTo(text, `${material.words}\n${material.slos.join(' ')}\n${before ?? ''}`.toLowerCase())
  if (objection)
    material.problems.push({
      ...item,
      sentence: `Word its ${item.part} again with the messages' own terms, because ${objection}.`,
    })
  return objection === undefined
}

/** Whether the messages name that time of day, or one was written then. */
export function isTimeTold(at: Ms, written: string, { items, words }: Material): boolean {
  const [hour, minute] = written.slice(11, 16).split(':')
  const hours = `(?:0?${Number(hour)}|0?${Number(hour) % 12 || 12})`
  const isNamed = new RegExp(`(?<!\\d)${hours}(?:[:.h]${minute}${minute === '00' ? '| ?[ap]m' : ''})`).test(words)
  return isNamed || items.some((it) => it.author && [it.at, saidAt(it)].some((ms) => ms >= at && ms < at + 60_000))
}
