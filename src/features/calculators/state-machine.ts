// Reviews a state machine, draws it, and writes SQL that enforces it.

import { z } from 'zod'
import { needed, otherwise } from '../../core/option.ts'
import { bold, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { spotOfMatch, type ValueKind } from '../../values/kind.ts'
import { calculator } from './calculator.ts'
import { type Declared, EXAMPLE, machine, type Transition } from './transitions.ts'

interface Review {
  /** Every state, in the order of its first mention. */
  readonly states: readonly string[]
  readonly initial: string | undefined
  /** States without a way out. */
  readonly terminals: readonly string[]
  /** Terminals that were not declared final. None if no finals were declared. */
  readonly deadEnds: readonly string[]
  /** Declared finals that have a way out anyway. */
  readonly leavable: readonly string[]
  /** States that no row of moves leads to from the initial one. */
  readonly unreachable: readonly string[]
  /** States from which neither a terminal nor a final can be reached: they go round forever. */
  readonly trapped: readonly string[]
  /** States that are neither terminal nor final and that no timeout leaves: they may wait forever. */
  readonly withoutTimeout: readonly string[]
  /** Moves written more than once, each once here. */
  readonly duplicates: readonly Transition[]
  /** A state and an event that lead to more than one state. */
  readonly ambiguous: readonly { readonly from: string; readonly event: string; readonly to: readonly string[] }[]
}

/** Checks a state machine's moves for unreachable states, dead ends, endless loops, missing timeouts and repeated or ambiguous moves. */
export function review(moves: readonly Transition[], { initial = moves[0]?.from, finals }: Declared = {}): Review {
  const starts = initial === undefined ? [] : [initial]
  const states = [...new Set([...starts, ...moves.flatMap(({ from, to }) => [from, to]), ...(finals ?? [])])]
  const withExit = new Set(moves.map(({ from }) => from))
  const withTimeout = new Set(moves.filter(({ timeout }) => timeout).map(({ from }) => from))
  const terminals = states.filter((state) => !withExit.has(state))
  const ends = new Set([...terminals, ...(finals ?? [])])
  const reachable = closure(starts, moves, 'from', 'to')
  const canEnd = closure(ends, moves, 'to', 'from')
  return {
    states,
    initial,
    terminals,
    deadEnds: finals ? terminals.filter((state) => !finals.includes(state)) : [],
    leavable: [...new Set(finals)].filter((state) => withExit.has(state)),
    unreachable: states.filter((state) => !reachable.has(state)),
    trapped: states.filter((state) => !canEnd.has(state)),
    withoutTimeout: states.filter((state) => !ends.has(state) && !withTimeout.has(state)),
    duplicates: groupMoves(moves, ['from', 'event', 'to']).flatMap(([first, repeat]) =>
      first && repeat ? first : [],
    ),
    ambiguous: groupMoves(moves, ['from', 'event']).flatMap((alike) => {
      const [first] = alike
      const to = [...new Set(alike.map((move) => move.to))]
      return first?.event !== undefined && to.length > 1 ? [{ from: first.from, event: first.event, to }] : []
    }),
  }
}

type End = 'from' | 'to'

/** All states that can be reached from the starts. It follows moves forwards ('from', 'to') or backwards ('to', 'from'). */
function closure(starts: Iterable<string>, moves: readonly Transition[], tail: End, head: End): ReadonlySet<string> {
  const reached = new Set(starts)
  for (const state of reached) for (const move of moves) if (move[tail] === state) reached.add(move[head])
  return reached
}

/** Groups the moves that are alike in these fields. */
const groupMoves = (moves: readonly Transition[], fields: readonly (keyof Transition)[]): Transition[][] => [
  ...Map.groupBy(moves, (move) => JSON.stringify(fields.map((field) => move[field]))).values(),
]

/** Up to here each move has its own statement; past it a table of moves is shorter. */
const MOST_STATEMENTS = 5

/** Quotes a state's name for SQL. Databases don't agree on backslashes and control characters, so the parser lets none into a name. */
const literal = (state: string): string => `'${state.replaceAll("'", "''")}'`

/**
 * Writes SQL that only allows these moves. Read, check, then write is a race, but one UPDATE that names the expected state isn't. If it
 * changes no row, somebody else was first or the move isn't allowed.
 *
 * There's one compare-and-set UPDATE for each pair of states, `$1` being the key. Many pairs get a table instead, and one UPDATE that asks it
 * about the expected state `$2` and the next one `$3`.
 * @param table a plain identifier, with its schema if it has one
 */
export function guardSql(table: string, moves: readonly Transition[]): string[] {
  const quoted = moves.map(({ from, to }) => [literal(from), literal(to)] as const)
  const rows = new Map(quoted.map((pair) => [`(${pair.join(', ')})`, pair]))
  if (rows.size <= MOST_STATEMENTS)
    return [...rows.values()].map(
      ([from, to]) => `UPDATE ${table} SET state = ${to} WHERE id = $1 AND state = ${from}`,
    )
  const allowed = `${table}_transitions`
  return [
    `CREATE TABLE ${allowed} (from_state text NOT NULL, to_state text NOT NULL, PRIMARY KEY (from_state, to_state))`,
    `INSERT INTO ${allowed} (from_state, to_state) VALUES ${[...rows.keys()].join(', ')}`,
    `UPDATE ${table} SET state = $3 WHERE id = $1 AND state = $2 AND EXISTS (SELECT 1 FROM ${allowed} WHERE from_state = $2 AND to_state = $3)`,
  ]
}

const MOST_LINES = 30
const MOST_NAMED = 8

const tableName: ValueKind<string> = {
  name: 'table',
  expects: 'the name of a table, such as orders or shop.orders',
  example: EXAMPLE,
  spot({ text, origin }) {
    if (origin !== 'sentence') return []
    const match = /\btable(?:=| (?:is )?(?!please)(?=[\w.]+\s*(?:[,:;?]|$)))(\w+(?:\.\w+)?)/i.exec(text)
    return spotOfMatch(match, match?.[1])
  },
  read(text) {
    const name = text.trim()
    if (/^[a-z_][a-z0-9_]{0,40}(?:\.[a-z_][a-z0-9_]{0,40})?$/i.test(name)) return name
    throw new Refusal(
      'bad-table',
      `${quoted(text)} isn't a plain table name, such as orders or shop.orders.`,
      EXAMPLE,
    )
  },
}

export const states = calculator({
  name: 'states',
  about: 'Checks a state machine for unreachable states, dead ends and missing timeouts, and writes SQL',
  explains: 'state-transitions',
  options: {
    moves: needed(
      machine,
      'The transitions: pending > paid > shipped; paid > refunded',
      'What are the states and transitions?',
    ),
    table: otherwise(tableName, 'orders', 'The table that the SQL is for: table=orders'),
  },
  asked: [
    'check this state machine',
    'review my state machine',
    'which states are unreachable',
    'find dead ends in a state machine',
    'is there a dead end in these states',
    'does this workflow have dead ends',
    'draw these states',
    'is anything wrong with these states',
    'sql to guard the transitions',
    'state machine without timeouts',
    'validate these transitions',
    'generate sql for allowed status changes',
  ],
  examples: [
    EXAMPLE,
    '/calc states table=payments new -authorize-> held -capture-> paid; held -timeout-> released',
    '/calc states draft > review > published; archived > draft; final: published',
  ],
  answer: {
    states: z.array(z.string()),
    moves: z.number(),
    initial: z.string(),
    terminals: z.array(z.string()),
    deadEnds: z.array(z.string()),
    unreachable: z.array(z.string()),
    trapped: z.array(z.string()),
    withoutTimeout: z.array(z.string()),
    ambiguous: z.array(z.strictObject({ from: z.string(), event: z.string(), to: z.array(z.string()) })),
    duplicates: z.number(),
  },
  run({ moves: { moves, ...declared }, table }) {
    const checked = review(moves, declared)
    const { leavable: _, ...lists } = checked
    const faults =
      checked.unreachable.length + checked.deadEnds.length + checked.trapped.length + checked.ambiguous.length
    return {
      blocks: [
        text(
          bold(`I found ${faults === 0 ? 'no problems' : plural(faults, 'problem')}`),
          ` in ${plural(checked.states.length, 'state')} and ${plural(moves.length, 'transition')}.`,
          ...findingSentences(checked),
        ),
        { kind: 'code', text: `${guardSql(table, moves).join(';\n')};` },
        { kind: 'formula', text: drawMachine(moves, checked) },
      ],
      formula: [],
      assumes: [
        `it starts in ${checked.initial}${declared.initial === undefined ? ', the first state you named' : ''}`,
        !declared.finals && 'a state without a way out is final (add “final: …” to have me find dead ends)',
        'if an UPDATE changes no row, you read the state again before you retry',
      ],
      sources: ['harel'],
      answer: {
        ...lists,
        initial: checked.initial ?? '',
        moves: moves.length,
        duplicates: checked.duplicates.length,
      },
    }
  },
})

const shortListText = (list: readonly string[]): string =>
  `${list.slice(0, MOST_NAMED).join(', ')}${list.length > MOST_NAMED ? ` and ${list.length - MOST_NAMED} more` : ''}`

function findingSentences(checked: Review): string[] {
  const all: [string, readonly string[]][] = [
    ["You can't reach", checked.unreachable],
    ["There's no way out of", checked.deadEnds],
    ["You can't get to a final state from", checked.trapped],
    ['One event leads two ways from', checked.ambiguous.map(({ from, event }) => `${from} on ${event}`)],
    ['You can leave the final state', checked.leavable],
    ['You repeated', checked.duplicates.map(({ from, to }) => `${from} > ${to}`)],
    ["There's no timeout on", checked.withoutTimeout],
  ]
  return all.flatMap(([says, list]) => (list.length > 0 ? ` ${says} ${shortListText(list)}.` : []))
}

/** Draws each state with the moves that leave it, one to a line: "● pending ───> paid ■". */
function drawMachine(moves: readonly Transition[], { states, initial, terminals }: Review): string {
  const lines = states.flatMap((state) => {
    const exits = moves.filter(({ from }) => from === state)
    const head = `${state === initial ? '● ' : '  '}${state} `
    return exits.map(({ to, event }, at) => {
      const indent = at === 0 ? head : ' '.repeat(head.length)
      const label = event === undefined ? '' : ` ${event} ─`
      return `${indent}${branchOf(at, exits.length)}─${label}> ${to}${terminals.includes(to) ? ' ■' : ''}`
    })
  })
  const hidden = lines.length - MOST_LINES
  return [...lines.slice(0, MOST_LINES), ...(hidden > 0 ? [`… ${hidden} more`] : [])].join('\n')
}

/** The lines that draw the move at index `at`, of the `count` moves that leave a state. */
function branchOf(at: number, count: number): string {
  if (count === 1) return '──'
  if (at === 0) return '─┬'
  return at === count - 1 ? ' └' : ' ├'
}
