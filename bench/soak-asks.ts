// What people do in the soak: a mix of all that they do with the bot, drawn at random by a seed, so that every run asks the same.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { QUERIES } from '../scripts/queries.ts'
import { anew, asker, openBot, openLibrary } from './bot.ts'
import { seeded } from './grown.ts'

/** A command with its options by name, as a menu sends it, or words said to the bot. */
export type Ask = (Command | { readonly say: string }) & {
  /** What the answer has to show. */
  readonly shows?: string
  /** Direct messages on Discord may not read the folder of documents. */
  readonly needsServer?: boolean
}

interface Command {
  readonly name: string
  readonly form?: string
  readonly options: Readonly<Record<string, string>>
}

/** How often each comes, relative to the others. A chart on Discord takes as much CPU time as ten other commands. */
const MIX = {
  concept: 30,
  typo: 14,
  sentence: 12,
  arithmetic: 16,
  words: 5,
  chart: 2,
  press: 10,
  quiz: 4,
  choice: 4,
  bad: 3,
  search: 5,
  review: 6,
} as const
/** `press` is a button of an answer, `choice` one of a question's. `chart` asks, then presses "Show the working". `review` is a review's next message. */
export type Kind = keyof typeof MIX

export interface Asks {
  /** 0 to 1. */
  random(): number
  readonly kinds: readonly Kind[]
  /** One of them, as often as its share. */
  kind(): Kind
  make(kind: Exclude<Kind, 'press' | 'choice' | 'review'>): Ask
}

/** The line that somebody types for it. */
export const lineOf = ({ name, form, options }: Command): string =>
  [`/${name}`, form, ...Object.values(options)].filter((part) => part !== undefined).join(' ')

const NONSENSE: readonly Ask[] = [
  { name: 'availability', form: 'table', options: { target: 'banana' } },
  { name: 'budget', form: 'left', options: { target: 'lots', outages: '4 potatoes' } },
  { name: 'calc', options: { what: 'usl' } },
  { name: 'calc', options: { what: 'littles-law', values: '-1 rps NaN ∞' } },
  { name: 'concept', options: { term: '\u202e ‮💥 '.repeat(40) } },
  { name: 'concept', options: { term: 'qqzzx vwxyz jjkkq' } },
]

/** Looks for a host that only this document of archive.ts has. */
function searchFor(document: string, isTyped: boolean): Ask {
  const [, host = ''] = /^ssh (\w+)/m.exec(document) ?? []
  const question = isTyped
    ? { name: 'nines', form: 'search', options: { words: host } }
    : { say: `what do our runbooks say about ${host}?` }
  // A reply that finds nothing may repeat the host, but not its command.
  return { ...question, shows: `ssh ${host}`, needsServer: true }
}

/** @param documents the texts in the bot's folder. Without any, the mix has no searches. */
export async function openAsks(documents: readonly string[], seed = 1): Promise<Asks> {
  const bot = await openBot()
  const { concepts } = await openLibrary()
  const random = seeded(seed)
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)] as T
  const upTo = (most: number): number => 1 + Math.floor(random() * most)
  const kinds = (Object.keys(MIX) as Kind[]).filter((kind) => kind !== 'search' || documents.length > 0)
  const drawn = kinds.flatMap((kind) => Array<Kind>(MIX[kind]).fill(kind))
  const queries = (...styles: readonly string[]): string[] =>
    QUERIES.filter(({ style, topic }) => topic !== null && styles.includes(style)).map(({ q }) => q)
  /** What is said in a channel and refused goes to the person, where this side does not look. */
  const answered = async (said: readonly string[]): Promise<string[]> => {
    const kept: string[] = []
    for (const say of said) {
      // Each in a thread of its own, as it is sent.
      const { to } = await bot.answer({ say }, { ...asker, conversation: { id: say } })
      if (to === 'place') kept.push(say)
    }
    return kept
  }
  const typos = queries('typo', 'acronym')
  const stories = await answered(queries('symptom', 'postmortem', 'question'))
  const words = await answered(
    readFileSync(join(import.meta.dirname, '../test/sentences/sentences.jsonl'), 'utf8')
      .split('\n')
      .filter(Boolean)
      .map((line) => (JSON.parse(line) as { say: string }).say),
  )
  const target = (): string => pick(['99', '99.5', '99.9', '99.95', '99.99'])
  const window = (): string => pick(['7d', '28d', '30d', '90d'])

  const make: Readonly<Record<Exclude<Kind, 'press' | 'choice' | 'review'>, () => Ask>> = {
    concept() {
      const { title } = pick(concepts)
      return { name: 'concept', options: { term: title }, shows: title }
    },
    typo: () => ({ name: 'concept', options: { term: anew(pick(typos)) } }),
    sentence: () =>
      random() < 0.5 ? { say: pick(stories) } : { name: 'concept', options: { term: anew(pick(stories)) } },
    arithmetic: () =>
      pick<() => Ask>([
        () => ({
          name: 'availability',
          form: 'table',
          options: { target: target(), window: window() },
          shows: 'downtime',
        }),
        () => ({ name: 'budget', form: 'alerts', options: { target: target(), window: window() }, shows: 'burn' }),
        () => ({
          name: 'calc',
          options: { what: 'littles-law', values: `${upTo(5000)} rps ${upTo(900)}ms` },
          shows: 'in flight',
        }),
        () => ({ name: 'calc', options: { what: 'quorum', values: `${upTo(9)}` } }),
      ])(),
    words: () => ({ say: pick(words) }),
    chart: () => ({
      name: 'budget',
      form: 'left',
      options: { target: target(), window: window(), outages: `${upTo(90)}m;${upTo(20)}m` },
      shows: 'budget',
    }),
    quiz: () => ({ name: 'quiz', form: 'practice', options: {}, shows: 'Quiz' }),
    bad: () => pick(NONSENSE),
    search: () => searchFor(pick(documents), random() < 0.5),
  }
  return { random, kinds, kind: () => pick(drawn), make: (kind) => make[kind]() }
}
