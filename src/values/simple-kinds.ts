// The simple kinds of value: a text as it stands, a whole number within bounds, and one of a fixed set of choices.

import { withArticle } from '../lib/format/text.ts'
import { quoted, Refusal } from '../lib/refusal.ts'
import { type Spot, spotOfMatch, type ValueKind } from './kind.ts'
import { leadingWords } from './leading.ts'

/** Texts over `most` characters are refused. */
export const plainText = (name: string, most: number, example: string): ValueKind<string> => ({
  name,
  expects: withArticle(name),
  example,
  read(text) {
    if (text.length <= most) return text
    throw new Refusal('too-long', `${quoted(text)} is too long. Keep it to ${most} characters.`, example)
  },
})

export const passage: ValueKind<string> = {
  name: 'text',
  expects: 'a piece of text, such as a message from an incident channel',
  example: '/nines explain after the failover we had a split brain and lost quorum',
  rest: true,
  read: (text) => text,
}

export function count(name: string, least: number, most: number, example: string): ValueKind<number> {
  const expects = `a whole number from ${least} to ${most}`
  return {
    name,
    expects,
    example,
    read(text) {
      const value = /^\d{1,9}$/.test(text.trim()) ? Number(text) : Number.NaN
      if (!(value >= least && value <= most))
        throw new Refusal('not-a-count', `${quoted(text)} isn't a ${name}. I need ${expects}.`, example)
      return value
    },
  }
}

function refuse(name: string, text: string, expects: string, example: string): never {
  throw new Refusal('not-a-choice', `I don't know the ${name} ${quoted(text)}. I need ${expects}.`, example)
}

/** Declares a kind for one of a few words. It's only spotted as the last of several words on a typed line, as it may be an everyday word. */
export function choice<const W extends string>(
  name: string,
  words: Readonly<Record<W, string>>,
  example: string,
): ValueKind<W> {
  const list = Object.keys(words) as W[]
  const expects = `one of ${list.join(', ')}`
  const choices = list.map((value) => ({ label: words[value], value }))
  return {
    name,
    expects,
    example,
    choices,
    read(text) {
      const found = list.find((word) => word === text.trim().toLowerCase())
      return found ?? refuse(name, text, expects, example)
    },
    spot({ text, origin }): Spot[] {
      const last = origin === 'line' ? /(?<=\S\s+)\S+(?=\s*$)/.exec(text) : null
      const word = last?.[0].toLowerCase()
      return list.includes(word as W) ? spotOfMatch(last, word) : []
    },
    suggest: (typed) => choices.filter(({ value }) => value.startsWith(typed.trim().toLowerCase())),
  }
}

interface SpelledChoice {
  readonly name: string
  /** How it may be written, as a pattern without anchors. */
  readonly written: string
}

/** A kind for one of a list, known by how it is written anywhere in a text; the earlier ones go first. */
export function namedChoice<T extends SpelledChoice>(
  what: string,
  list: readonly T[],
  example: string,
): ValueKind<T> {
  const expects = `one of ${list.map(({ name }) => name).join(', ')}`
  const patterns = list.map((each) => ({
    each,
    inside: new RegExp(`(?<![\\p{L}\\p{N}])(?:${each.written})(?![\\p{L}\\p{N}])`, 'iu'),
    alone: new RegExp(`^\\s*(?:${each.written})\\s*$`, 'iu'),
  }))
  return {
    name: what,
    expects,
    example,
    read(text) {
      const found = patterns.find(({ each, alone }) => alone.test(text) || each.name === text.trim())
      return found?.each ?? refuse(what, text, expects, example)
    },
    spot: ({ text }): Spot[] => spotOfMatch(patterns.find(({ inside }) => inside.test(text))?.inside.exec(text)),
    suggest: (typed) =>
      list
        .filter(({ name }) => name.toLowerCase().includes(typed.trim().toLowerCase()))
        .map(({ name }) => ({ label: name, value: name })),
  }
}

const EXAMPLE = '/slo set checkout 99.9 30d'

export const yesOrNo: ValueKind<'yes' | 'no'> = {
  name: 'choice',
  expects: 'yes or no',
  example: EXAMPLE,
  choices: [
    { label: 'Yes', value: 'yes' },
    { label: 'No', value: 'no' },
  ],
  leading: (text) => leadingWords(text, (words) => !/\s/.test(words)),
  read(text) {
    if (/^(?:y|yes|true|1|on|shared|planned)$/i.test(text)) return 'yes'
    if (/^(?:n|no|false|0|off)$/i.test(text)) return 'no'
    throw new Refusal('bad-choice', `Is ${quoted(text)} a yes or a no?`, EXAMPLE, ['yes', 'no'])
  },
}
