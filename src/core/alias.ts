// An alias: another way to type a line of one command, such as "action done 1" for "line action 1 done".

import type { Call } from './call.ts'
import type { Library } from './services/library.ts'

/** What a line is matched against. Our own examples are read without a library. */
export interface Known {
  /** The `names` of the command. */
  readonly names: readonly string[]
  readonly library?: Library
}

/** How a line begins. A stored name may be spelled like any word of its command, so only its place tells them apart. */
export interface Opening {
  /** Its first word is the command's own. */
  readonly hasVerb: boolean
  /** The line from a stored name on, if one stands where a name belongs. */
  readonly fromName?: string
}

/** A place for a value. It takes as many words as fit. */
export interface Slot {
  fits(text: string, known: Known): boolean
  readonly isOptional?: true
}

/** One word out of a list, in any case, or a value. An empty word in the list makes it optional. */
export type Step = string | readonly string[] | Slot

/** A call, or a whole line that is then read without aliases. */
export type Meaning = Call | string

/** What a line only may mean. It waits for a press. */
export interface Guess {
  /** The write that Yes makes. */
  readonly confirm?: Meaning
  /** By default it says what that write would do. */
  readonly question?: string
  /** Other readings, by the labels of their buttons. */
  readonly choices?: Readonly<Record<string, Meaning>>
}

export interface Alias {
  /** They have to match all that follows the command's name. */
  readonly steps: readonly Step[]
  /** Gets the text of each slot, which is empty if that was left out. */
  means(...values: string[]): Meaning | Guess
}

export const alias = (steps: Alias['steps'], means: string | Alias['means']): Alias => ({
  steps,
  means: typeof means === 'string' ? () => means : means,
})

export const slot = (fits: Slot['fits']): Slot => ({ fits })
export const maybe = (each: Slot): Slot => ({ ...each, isOptional: true })
/** A slot for one of these words. Unlike a plain list of words, it passes the typed one on to `means`. */
export const wordOf = (words: readonly string[]): Slot => slot((text) => words.includes(text.toLowerCase()))

export const TEXT = slot(() => true)
export const REST = maybe(TEXT)
export const WORD = slot((text) => /^[\p{L}-]+$/u.test(text))

// Synonyms. What one does is up to the alias that has it.
export const HELP = ['help', '--help', '-h', '?']
export const SHOW = ['show', 'list', 'ls', 'view', 'get', 'status', 'info']
export const ADD = ['add', 'new', 'create', 'save']
export const EDIT = ['edit', 'update', 'change', 'modify']
export const REMOVE = ['remove', 'delete', 'del', 'rm', 'drop', 'cancel']
export const TURN_ON = ['on', 'enable', 'unpause', 'subscribe']
export const TURN_OFF = ['off', 'stop', 'disable', 'unsubscribe']
