// Gives the words beside a value, which tell what it is: "at 9 we knew" has a time, and "at 9 stores" doesn't.

/** Stands for each character of a day or a link while times are looked for. */
export const MASK = '¦'

export const wordSet = (...lines: string[]): ReadonlySet<string> => new Set(lines.flatMap((line) => line.split(' ')))

const HEDGES = wordSet('about abt around approx approximately roughly like maybe just exactly nearly almost ish ~')
/** In characters. */
const REACH = 48
const WORD = /[a-zà-ž]+|\d+|¦+|->|[^ ]/g

/** Lower-case words, numbers and marks. What's masked is one word. */
export const wordsOf = (text: string): string[] =>
  (text.toLowerCase().match(WORD) ?? []).map((word) => (word.startsWith(MASK) ? MASK : word))
export const withoutHedges = (words: readonly string[]): string[] => words.filter((word) => !HEDGES.has(word))
/** The nearest comes first. */
export const wordsBefore = (text: string, at: number): string[] =>
  wordsOf(text.slice(Math.max(0, at - REACH), at)).reverse()
export const wordsAfter = (text: string, at: number): string[] => wordsOf(text.slice(at, at + REACH))

export const isLetter = (character = ''): boolean => character.toLowerCase() !== character.toUpperCase()

const NOT_COUNTED = wordSet(
  'i we it he she they you the a an that thats this there its our my all everything nothing nobody everyone someone',
  'and but or so then when while because if as not no is was were has had at on in by for from to till til until with after before via',
  'sharp ish exactly actually already only again onwards onward latest maybe probably apparently roughly give sorry btw tho though',
  'iirc lol rather instead itself local going according please too ok now',
)

/** Whether a number before this word counts nothing: "at 9 we knew", but not "at 9 stores". */
export const endsNumber = (word = ''): boolean =>
  isLetter(word[0]) ? NOT_COUNTED.has(word) : word !== '%' && Number.isNaN(Number.parseInt(word, 10))

export const isPlural = (word = ''): boolean => word.length > 3 && word.endsWith('s') && !NOT_COUNTED.has(word)
