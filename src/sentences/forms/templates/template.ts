// Matches a whole message against a template, such as "{service} went down [at {time}]".
//
// `(a|b)` is one of several, `[a]` may be left out, `<name>` is one of the `PHRASES`, and `{name}` is a slot from `slots.ts`.

import type { ReaderContext } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { SLOTS, type SlotName } from './slots.ts'

/** The phrases that templates share. Every plain form may start with <opening> and end with <closing>. */
const PHRASES: Readonly<Record<string, string>> = {
  opening: '[(ok|okay|so|yes|and|hey|fyi) [,]] [(can|could) you] [please|pls]',
  closing: '[,] (please|pls|thanks)',
  sorry: '(no|nope|sorry|oops|actually|correction) [,|:]',
  we: '({service}|we)',
  on: '(on|for|against) {service}',
  it: '(it|that [one]|the (outage|incident)|the (first|second|third|last|earlier|later) (one|outage|incident)|(#|incident) {number})',
  long: '([about] {length}|[from|between] {range})',
  when: '[,] ([on] {day}|[at|on|from] {moment})',
  users: '{share} [of [the|our] (users|customers|requests|traffic)]',
  details: '[<when>] [(,|at) <users>] [, planned]',

  'has-slo': '{name} has (a|an) ({target} (SLO|target)|(SLO|target) of {target}) [(over|per) {window}]',
  left: "(,|.) (what's|what is|how much [budget] is) left [?]",
  action: '(action [item] [#] {number}|the (first|second|third|last) action [item])',
  reword: '((change|reword|update|correct|edit) <line> to [say]|replace <line> with)',
  line: '(<action>|[the|that|this] {label})',
  late: '(overdue|late|past [their] due [date|day])',
  led: "({person} (is|was)|I (am|was|'m)) [the] (IC|lead|incident (commander|lead))",
  show: '(list|show [me]) [all] [our|the|your]',
  produce: '[write|make|show [me]|give (me|us)]',
  exist: '(do (we|you) have|are there)',
  return: "[let's] (([go|switch] back|go|switch|return) to|continue [with]|resume)",
  read: '(open|read|show [me]|tell me about)',
  whole: 'the (whole|full) (postmortem|runbook|document|thing)',
  section: '(what (was|were) the {label}|what did (we|they) learn [from (it|that)]) [?]',
  'undo-edit': '(undo|revert|take back|scratch) [that|it|this|the last change]|(go|change it|put it) back',
  part: '[part|one|link|component]',
  'weakest-part':
    "((which <part> is|what's|whats|what is|where is|where's) [the|our] (weakest|bottleneck|worst) <part> [now]|(what|which <part>) should (we|I) (improve|fix) [first]) [?]",
  quiz: 'the [daily] quiz',
  board: '[the|our] ([quiz] (leaderboard|scoreboard)|quiz (board|scores|ranking|rankings|standings|results|stats))',
  wish: "(I (want|need|would like) to|I wanna|I'd like to|let me|let's|can I|could I|help me)",
  give: "((give|ask|send|throw) me|gimme|hit me with|(can|could) I (have|get)|I (want|need|would like)|I'd like)",
  questions:
    '[{count}|a|an|some|a few|a couple of|another] [more] [quick] [{level}] [{subjects}] [quiz|practice|interview] (question|questions|quiz) [in a row]',
  about: '(on|about|of|regarding) ({that}|[the] {subjects})',
  'how-hard': '[,] [and|but] [make (it|them)|with|only|at] {level} [one|ones|questions|level|mode] [only]',
}

type Part = { readonly word: string } | { readonly slot: SlotName } | { readonly anyOf: readonly (readonly Part[])[] }

/** What stood in each slot, as it was typed. */
export type SlotValues = Readonly<Partial<Record<SlotName, string>>>

const TOKEN = /<[\w-]+>|\{\w+\}|[\w']+|\S/gu

/** Reads alternatives up to their closing bracket, and takes them off `tokens`. */
function parseChoices(tokens: string[]): Part[][] {
  const choices: Part[][] = [[]]
  for (let token = tokens.shift(); token && !')]'.includes(token); token = tokens.shift()) {
    if (token === '|') choices.push([])
    else choices.at(-1)?.push(parsePart(token, tokens))
  }
  return choices
}

/** Parses the part that begins with this token: "(a|b)", "[a]", a word, a "<phrase>" or a "{slot}". */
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

const parse = (template: string): Part => ({ anyOf: parseChoices([...(template.match(TOKEN) ?? [])]) })

/** A part, and the steps that follow it. Alternatives share what comes after them, so matching copies nothing. */
type Step = (
  | { readonly word: string; readonly next: Step | undefined }
  | { readonly slot: SlotName; readonly next: Step | undefined }
  | Choices
) & {
  /** The `letterBit` of each character that it can start with. Most steps are ruled out by that alone. */
  readonly starts: number
}

interface Choices {
  readonly anyOf: readonly (Step | undefined)[]
  /** For each `letterBit` that has been met here, the choices that can start with it. */
  byLetter?: Map<number, readonly (Step | undefined)[]>
}

/** One of 32 bits for the first character of a text. Characters share bits, so a bit can only rule a word out. */
const letterBit = (char = ''): number => 1 << (char.toLowerCase().charCodeAt(0) % 32)
const ANY_LETTER = -1

/** Turns a part of a template into a step that leads on to `next`. Templates are linked from their end backwards. */
function linkPart(next: Step | undefined, part: Part): Step {
  if ('word' in part) return { ...part, next, starts: letterBit(part.word) }
  if ('slot' in part) return { ...part, next, starts: ANY_LETTER }
  const anyOf = part.anyOf.map((choice) => choice.reduceRight(linkPart, next))
  return { anyOf, starts: anyOf.reduce((bits, choice) => bits | (choice?.starts ?? ANY_LETTER), 0) }
}

/** The alternatives of a step that can start with this character. They're cached on the step. */
function choicesAt(step: Choices, char: string | undefined): readonly (Step | undefined)[] {
  const letter = letterBit(char)
  step.byLetter ??= new Map()
  const known = step.byLetter.get(letter)
  if (known) return known
  const choices = step.anyOf.filter((choice) => (choice?.starts ?? ANY_LETTER) & letter)
  step.byLetter.set(letter, choices)
  return choices
}

const firstSteps = new Map<string, Step | undefined>()

/** The first step of a template, which is compiled once. Any template may end with a closing such as "please". */
const firstStep = (template: string): Step | undefined =>
  firstSteps.getOrInsertComputed(template, () =>
    [template, '[<closing>]'].map(parse).reduceRight(linkPart, undefined),
  )

const isLetter = (char = ''): boolean => /[\p{L}\d]/u.test(char)

/** Whether the text has this word at `at`, and not just the start of a longer one. */
function hasWordAt(text: string, at: number, word: string): boolean {
  const to = at + word.length
  return text.slice(at, to).toLowerCase() === word && !(isLetter(text[to - 1]) && isLetter(text[to]))
}

const knownEnds = cachePerObject((_: Message) =>
  cachePerObject((_: ReaderContext) => new Map<string, readonly number[]>()),
)

/** Where a slot's value that begins at `at` can end. It's cached, since dozens of templates try the same slot at the same place. */
function slotEnds(slot: SlotName, at: number, message: Message, scene: ReaderContext): readonly number[] {
  const known = knownEnds(message)(scene)
  return known.getOrInsertComputed(`${slot} ${at}`, () => SLOTS[slot](at, message, scene))
}

const EMOJI = /:([\w+'-]+):|(\p{Extended_Pictographic})|\p{Emoji_Modifier}|\ufe0f|\u200d|:-?[)D]/gu
/** These deny, doubt or mock what stands before them. */
const TAKES_BACK = wordSet(
  'x ❌ ✖ heavy_multiplication_x no_entry ⛔ no_entry_sign 🚫 -1 thumbsdown 👎 question ❓ grey_question ❔',
  'thinking thinking_face 🤔 shrug 🤷 joy 😂 rofl 🤣 wink 😉 upside_down upside_down_face 🙃 clown clown_face 🤡',
)

/** Removes emoji, except those that take the sentence back, such as ❌. */
const withoutEmoji = (text: string): string =>
  text.replace(EMOJI, (emoji, name, picture) => (TAKES_BACK.has(name ?? picture) ? emoji : ''))

function afterSpaces(text: string, from: number): number {
  let at = from
  while (text[at] === ' ') at++
  return at
}

/** Everywhere that steps without slots can end, in the order of their alternatives. */
function endsOf(step: Step | undefined, text: string, from: number): number[] {
  if (!step) return [from]
  const at = afterSpaces(text, from)
  if ('anyOf' in step) return step.anyOf.flatMap((choice) => endsOf(choice, text, at))
  return 'word' in step && hasWordAt(text, at, step.word) ? endsOf(step.next, text, at + step.word.length) : []
}

const OPENING = linkPart(undefined, parse('<opening>'))

/** What's the same for all templates: where one may start, after an emoji and an opening, and what may follow its last word. */
const edgesOf = cachePerObject(({ text }: Message) => {
  const [first = ''] = text.split(' ', 1)
  const starts = endsOf(OPENING, text, withoutEmoji(first) === '' ? first.length : 0)
  return { starts, end: /^(?:can|could) you /i.test(text) ? /^[\s.!?]*$/ : /^[\s.!]*$/ }
})

/**
 * Matches a whole message against a template, and gives its slots: "close {task}" finds the task in "close the canary action".
 * Undefined unless the template accounts for every word. "Checkout is back?" only matches one that has the question mark.
 */
export function matchWhole(template: string, message: Message, scene: ReaderContext): SlotValues | undefined {
  const { text } = message
  const { starts, end } = edgesOf(message)

  function match(step: Step | undefined, from: number, slots: SlotValues): SlotValues | undefined {
    if (!step) return end.test(withoutEmoji(text.slice(from))) ? slots : undefined
    const at = afterSpaces(text, from)
    if ('word' in step)
      return hasWordAt(text, at, step.word) ? match(step.next, at + step.word.length, slots) : undefined
    if ('anyOf' in step) return firstResult(choicesAt(step, text[at]), (choice) => match(choice, at, slots))
    return firstResult(slotEnds(step.slot, at, message, scene), (to) =>
      match(step.next, to, { ...slots, [step.slot]: text.slice(at, to) }),
    )
  }
  return firstResult(starts, (from) => match(firstStep(template), from, {}))
}

function firstResult<T>(
  options: readonly T[],
  attempt: (option: T) => SlotValues | undefined,
): SlotValues | undefined {
  for (const option of options) {
    const slots = attempt(option)
    if (slots) return slots
  }
  return undefined
}
