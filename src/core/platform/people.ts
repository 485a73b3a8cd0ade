// What adapters have in common when they look people up by a typed name.

export interface Person {
  readonly id: string
  /** Their full name, their display name and their handle, as far as they have those, and in that order. */
  readonly names: readonly string[]
}

/** A channel, a private thread or a direct chat, whose readers are wanted. */
export interface Readers {
  readonly place: string
  /** Every full member counts as a reader, in addition to those who are there. */
  readonly isOpen: boolean
}

/** It ignores case and accents, and takes "ø" for "o". */
const collator = new Intl.Collator('en', { sensitivity: 'base' })

export const isSameName = (one: string, other: string): boolean => collator.compare(one, other) === 0

/** Builds a person from their names, with tidy spaces, and without empty or repeated ones. */
export function personWith(id: string, names: readonly (string | null | undefined)[]): Person {
  return { id, names: [...new Set(names.flatMap((name) => name?.trim().replace(/\s+/g, ' ') || []))] }
}

/** Whether one of their names is the typed one, or begins with its words. "Ben" fits "Ben Okafor", but not "Benita". */
export function goesBy({ names }: Person, typed: string): boolean {
  const words = typed.split(' ').length
  return names.some((name) => isSameName(name.split(' ', words).join(' '), typed))
}
