// Matches a whole message against a template, such as "{service} went down [at {time}]".
//
// `(a|b)` is one of several, `[a]` may be left out, `<name>` is a phrase from `phrases.ts`, and `{name}` is a slot from `slots.ts`.

import type { Scene } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { PHRASES } from './phrases.ts'
import { SLOTS, type SlotName } from './slots.ts'

type Part = { readonly word: string } | { readonly slot: SlotName } | { readonly anyOf: readonly (readonly Part[])[] }

/** What stood in each slot, as it was typed. */
export type Filled = Readonly<Partial<Record<SlotName, string>>>

const TOKEN = /<[\w-]+>|\{\w+\}|[\w']+|\S/g

/** Reads alternatives up to their closing bracket, and takes them off `tokens`. */
function parseChoices(tokens: string[]): Part[][] {
  const choices: Part[][] = [[]]
  for (let token = tokens.shift(); token && !')]'.includes(token); token = tokens.shift()) {
    if (token === '|') choices.push([])
    else choices.at(-1)?.push(parsePart(token, tokens))
  }
  return choices
}

function parsePart(token: string, tokens: string[]): Part {
  if (token === '(') return { anyOf: parseChoices(tokens) }
  if (token === '[') return { anyOf: [...parseChoices(tokens), []] }
  if (!/^[<{]/.test(token)) return { word: token.toLowerCase() }
  const name = token.slice(1, -1)
  const phrase = token.startsWith('<') && PHRASES[name]
  if (phrase) return parse(phrase)
  if (name in SLOTS) return { slot: name as SlotName }
  throw new Error(`A template names ${token}, which doesn't exist.`)
}

const parsed = new Map<string, Part>()

function parse(template: string): Part {
  const part = parsed.get(template) ?? { anyOf: parseChoices([...(template.match(TOKEN) ?? [])]) }
  parsed.set(template, part)
  return part
}

const isLetter = (char = ''): boolean => /[\p{L}\d]/u.test(char)

/** Undefined unless the template accounts for every word. "Checkout is back?" only matches one that has the question mark. */
export function matchWhole(template: string, message: Message, scene: Scene): Filled | undefined {
  const { text } = message
  const end = /^(?:can|could) you /i.test(text) ? /^[\s.!?]*$/ : /^[\s.!]*$/

  function match([part, ...rest]: readonly Part[], from: number, filled: Filled): Filled | undefined {
    if (!part) return end.test(text.slice(from)) ? filled : undefined
    let at = from
    while (text[at] === ' ') at++
    if ('word' in part) {
      const to = at + part.word.length
      const isWord = text.slice(at, to).toLowerCase() === part.word && !(isLetter(text[to - 1]) && isLetter(text[to]))
      return isWord ? match(rest, to, filled) : undefined
    }
    const tries =
      'anyOf' in part
        ? part.anyOf.values().map((choice) => match([...choice, ...rest], at, filled))
        : SLOTS[part.slot]
            .ends(at, message, scene)
            .values()
            .map((to) => match(rest, to, { ...filled, [part.slot]: text.slice(at, to) }))
    return tries.find(Boolean)
  }
  return match([parse('<opening>'), parse(template), parse('[<closing>]')], 0, {})
}
