// Parses a state machine from its transitions: "pending > paid > shipped; paid > refunded".
//
// Semicolons or new lines separate chains, and commas separate states. A transition may name its event ("pending -pay-> paid",
// "a --> b : event"). Diagram syntax ("stateDiagram-v2", "[*]", "digraph {") is understood or skipped.

import { oneLine } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Spot, ValueKind } from '../../values/kind.ts'
import { matchesOf } from '../../values/scan/patterns.ts'

export interface Transition {
  readonly from: string
  readonly to: string
  readonly event?: string
  /** True where time alone makes this move. */
  readonly timeout?: boolean
}

export interface Declared {
  /** Where it starts. By default that's the first state named. */
  readonly initial?: string | undefined
  /** Where it may end. By default that's every state without a way out. */
  readonly finals?: readonly string[] | undefined
}

interface Machine extends Declared {
  readonly moves: readonly Transition[]
}

export const EXAMPLE = '/calc states pending > paid > shipped; paid > refunded'
const EXPECTS = 'transitions such as pending > paid > shipped; paid > refunded'
const MOST_MOVES = 40
const LONGEST_NAME = 40

/** An arrow, with the event that is written inside of it where there is one. */
const ARROW = /\s*(?:(?<=\s)-{1,2}\s?(?<event>[^\s<>;-][^<>;\n]{0,38}?)\s?-{1,2}>|-{1,3}>|={1,2}>|→|⟶|>{1,2})\s*/gu
const NAME = /^[\p{L}\p{N}_][\p{L}\p{N}_ .'’/&+-]*$/u
const TIMEOUT =
  /time[ds]?[- ]?out|expir|elapsed|too (?:late|long)|\bttl\b|\bafter \d|^\d+\s?(?:ms|s|secs?|m|mins?|minutes?|h|hours?|d|days?)$/iu
const DECORATION =
  /^(?:statediagram(?:-v2)?|@(?:start|end)uml|(?:strict )?digraph\b.*|graph\b.*|[{}]|direction \w+|note .*|%%.*|\/\/.*|#.*|hide .*)$/iu
const DECLARED =
  /^(?:(?<start>start|starts in|initial|initial state|begins? (?:in|at))|(?<end>finals?|final states?|ends?(?: in)?|terminals?))\s*[:=]?\s+(?<names>.+)$/iu
/** Where a diagram begins and where it ends. */
const EDGE = '[*]'

/** A chain of plain words in a sentence: an arrow between two of them is certainly no comparison of numbers. */
const WORD = String.raw`[\p{L}_][\p{L}\p{N}_-]*`
const LINK = String.raw`\s*(?:-{1,3}>|={1,2}>|→|>)\s*`
const CHAIN = `${WORD}(?:${LINK}${WORD})+`
const CHAINS = new RegExp(`(?<![\\p{L}\\p{N}_])${CHAIN}(?:\\s*[;,\\n]\\s*(?:and )?${CHAIN})*`, 'gu')

const unreadable = (pasted: string, why: string): Refusal =>
  new Refusal('bad-machine', `I can't read ${quoted(pasted)}, because ${why}`, EXAMPLE)

export const machine: ValueKind<Machine> = {
  name: 'state machine',
  expects: EXPECTS,
  example: EXAMPLE,
  rest: true,
  spot({ text }): Spot[] {
    const chains = matchesOf(text, CHAINS)
    const [first] = chains
    const last = chains.at(-1)
    if (!first || !last) return []
    const to = last.index + last[0].length
    return [{ from: first.index, to, text: chains.map(([chain]) => chain.replace(/\n/g, '; ')).join('; ') }]
  },
  read: readMachine,
}

/** The lines of a pasted machine, without a diagram's markup. */
const linesOf = (pasted: string): string[] =>
  pasted
    .replaceAll('&gt;', '>')
    .replace(/`+(?:mermaid|plantuml|dot)?/g, '\n')
    .replace(/"/g, '')
    .replace(/\\/g, '/')
    .replace(/\t/g, ' ')
    .split(/[;\n]|(?<=digraph[^{]{0,40})\{|\}/u)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !DECORATION.test(line))

/** Parses chains of moves ("pending > paid") and declarations ("final: paid"). Refuses any other line, and more than 40 moves. */
function readMachine(pasted: string): Machine {
  const moves: Transition[] = []
  let initial: string | undefined
  let finals: string[] | undefined
  for (const line of linesOf(pasted)) {
    const declared = DECLARED.exec(line)?.groups
    // A line with an arrow is a move, even if its first state is called "start" or "end".
    if (declared && line.search(ARROW) < 0) {
      const names = namesIn(declared.names ?? '', line)
      if (declared.start === undefined) finals = [...(finals ?? []), ...names]
      else initial = names[0]
      continue
    }
    for (const move of readChain(line)) {
      // In a diagram, "[*] --> pending" marks the first state and "paid --> [*]" a final one.
      if (move.from === EDGE) initial ??= move.to
      else if (move.to === EDGE) finals = [...(finals ?? []), move.from]
      else moves.push(move)
    }
  }
  if (moves.length === 0) throw unreadable(pasted, 'it has no transitions.')
  if (moves.length > MOST_MOVES)
    throw unreadable(pasted, `it has ${moves.length} transitions and my limit is ${MOST_MOVES}.`)
  return { moves, initial, finals: finals && [...new Set(finals)] }
}

/**
 * Parses a chain into its moves: "a > b, c" is a > b and a > c. A list in the middle starts a new chain: "a > b, c > d" is a > b and c >
 * d.
 */
function readChain(line: string): Transition[] {
  const arrows = matchesOf(line, ARROW)
  if (arrows.length === 0) throw unreadable(line, 'it has no arrow.')
  const starts = [0, ...arrows.map((arrow) => arrow.index + arrow[0].length)]
  const groups = starts.map((from, at) => {
    const text = line.slice(from, arrows[at]?.index)
    // "order: pending > paid" names the machine; after an arrow a colon brings the event.
    return at === 0 ? { names: namesIn(text.slice(text.lastIndexOf(':') + 1), line) } : readStatesAndEvent(text, line)
  })
  return arrows.flatMap((arrow, at) => {
    const [before, after] = groups.slice(at) as [StateGroup, StateGroup]
    const sources = at > 0 ? before.names.slice(-1) : before.names
    const targets = at + 1 < arrows.length && after.names.length > 1 ? after.names.slice(0, -1) : after.names
    const event = (arrow.groups?.event ?? after.event)?.trim()
    const trigger = event ? { event, timeout: TIMEOUT.test(event) } : {}
    return sources.flatMap((from) => targets.map((to) => ({ from, to, ...trigger })))
  })
}

interface StateGroup {
  readonly names: readonly string[]
  readonly event?: string | undefined
}

/** Reads what follows an arrow: "paid (pay)", "paid : pay", "paid [label=pay]", "expired after 30m", "expired on timeout". */
function readStatesAndEvent(text: string, line: string): StateGroup {
  const match =
    /^(?<names>.+?)\s*(?:\(\s*(?<a>[^()]{1,60})\)|:\s*(?<b>.{1,60})|\[\s*label\s*=\s*(?<c>[^\]]{1,60})\]|\s(?:on |by )?(?<d>after \d.{0,30}|time[ds]?[- ]?out.{0,20}))\s*$/u.exec(
      text.trim(),
    )?.groups
  const event = match?.a ?? match?.b ?? match?.c ?? match?.d
  return { names: namesIn(match?.names ?? text, line), event }
}

/** Splits "paid, refunded or lost" into its states. `line` is quoted if one of them is refused. */
function namesIn(text: string, line: string): string[] {
  return text
    .replace(/\s*\[(?!\*)[^\]]{0,60}\]\s*$/, '')
    .split(/,|\||\s(?:and|or)\s/u)
    .map(oneLine)
    .filter((name, _, all) => name !== '' || all.length === 1)
    .map((name) => {
      if (name === EDGE) return name
      if (name === '') throw unreadable(line, 'a state is missing beside an arrow.')
      if (!NAME.test(name)) throw unreadable(line, `${quoted(name)} isn't a valid state name.`)
      if (name.length > LONGEST_NAME) throw unreadable(line, `a state name can only have ${LONGEST_NAME} characters.`)
      return name
    })
}
