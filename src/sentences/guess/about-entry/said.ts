// Takes a clause apart into what it may say of an action: people, a due day, words for a change, and whatever is left.

import { type IsWord, isName } from '../../../features/incidents/actions/parse/owner.ts'
import { MENTION, mention, personOf } from '../../../lib/format/mentions.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { words } from '../../../lib/search/words.ts'
import { todayOf } from '../../../values/day.ts'
import { ALSO_NAMES, dueDayIn } from '../../../values/due-day.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { Clock } from '../../../values/types.ts'

export interface Said {
  /** Without whoever follows "not", "from" or "instead of". */
  readonly people: readonly string[]
  /** As 'YYYY-MM-DD'. */
  readonly days: readonly string[]
  /** It has a word for handing something over or for a deadline. */
  readonly hasCue: boolean
  readonly state: 'done' | 'drop' | undefined
  readonly isDenied: boolean
  /** The keywords that are none of these. */
  readonly rest: readonly string[]
}

export interface Listener {
  readonly speaker: string
  readonly clock: Clock
  readonly isWord: IsWord
}

const CUES = wordSet(
  'own owns owner owned take takes taking took assign assigned reassign give hand handing handle handles pick picks belongs instead mine',
  'due deadline postpone postponed push pushed move moved slips',
)
/** These say nothing beside a cue. */
const FILLERS = wordSet(
  'action actions item task add set change date day sorry btw just rather ll actually nope oh wait one wrong oops',
)
const DONE = wordSet('done finished complete completed closed close')
const DROPPED = wordSet('drop remove delete cancel scrap skip')
const DENIALS = wordSet('not no never isnt wasnt dont doesnt wont cant isn wasn don doesn won')
const BEFORE_OLD_OWNER = wordSet('not from of')
const SPEAKER = wordSet('me mine myself')
const UNITS = wordSet('day days week weeks month months')
const BEFORE_UNIT = wordSet('in next this end')
/** In words: "the end of next week". */
const LONGEST_DAY = 5

const bare = (token: string): string => token.replace(/^[("“]+|(?:['’]s)?[)"”,.;:!?]*$/g, '')
const isDenial = (token: string): boolean => DENIALS.has(token.toLowerCase().replace(/['’]/, ''))

/** "Two days" is a length, which may be earlier or later. */
function dayOf(tokens: readonly string[], clock: Clock): string | undefined {
  const said = words(tokens.join(' '))
  const isLength = said.some((word) => UNITS.has(word)) && !said.some((word) => BEFORE_UNIT.has(word))
  const day = isLength || ALSO_NAMES.has(said.join(' ')) ? undefined : dueDayIn(tokens.join(' '), clock)
  return day !== undefined && day >= todayOf(clock).toString() ? day : undefined
}

function withoutDays(tokens: readonly string[], clock: Clock): { days: string[]; others: string[] } {
  const days: string[] = []
  const others: string[] = []
  for (let at = 0; at < tokens.length; at++) {
    const lengths = Array.from({ length: Math.min(LONGEST_DAY, tokens.length - at) }, (_, less) => less + 1)
    const length = lengths.findLast((each) => dayOf(tokens.slice(at, at + each), clock))
    if (length === undefined) {
      others.push(tokens[at] ?? '')
      continue
    }
    if (!BEFORE_OLD_OWNER.has(others.at(-1) ?? '')) days.push(dayOf(tokens.slice(at, at + length), clock) ?? '')
    at += length - 1
  }
  return { days, others }
}

/** Keeps "Ben and Kai" in one clause and one token. */
const TOGETHER = '+'

export const withPeopleJoined = (text: string, listener: Listener): string =>
  text.replace(
    /(?<=(?:^| )(\S{1,80}))(?: and | & |, (?=\S{1,80}(?:,| by |$)))(?=(\S{1,80}))/g,
    (joint, first: string, second: string) =>
      personIn(first, '', listener) && personIn(bare(second), 'will', listener) ? TOGETHER : joint,
  )

function personIn(token: string, next: string, listener: Listener): string | undefined {
  const people = token
    .split(TOGETHER)
    .map((each, _, all) => onePersonIn(each, all.length > 1 ? 'will' : next, listener))
  return people.every(Boolean) ? people.join(' and ') : undefined
}

function onePersonIn(token: string, next: string, { speaker, isWord }: Listener): string | undefined {
  const word = token.toLowerCase().replace('’', "'")
  const promises = word === "i'll" || (word === 'i' && (next === 'will' || next === 'can' || CUES.has(next)))
  if (promises || SPEAKER.has(word)) return mention(speaker)
  if (personOf(token) || (token.startsWith('@') && token.length > 1)) return token
  const isOwnWord = [CUES, FILLERS, DONE, DROPPED].some((set) => set.has(word)) || word.includes("'")
  return !isOwnWord && isName(token, isWord) ? capitalized(token) : undefined
}

function stateIn(said: readonly string[], isDenied: boolean): Said['state'] {
  if (isDenied) return said.includes('needed') || said.includes('need') ? 'drop' : undefined
  if (said.some((word) => DROPPED.has(word))) return 'drop'
  return said.some((word) => DONE.has(word)) ? 'done' : undefined
}

export function saidIn(clause: string, listener: Listener): Said {
  const tokens = clause.split(/\s+/).map(bare).filter(Boolean)
  const { days, others } = withoutDays(tokens, listener.clock)
  const persons = others.map((token, at) => personIn(token, others[at + 1] ?? '', listener))
  const isOld = (at: number): boolean => BEFORE_OLD_OWNER.has(others[at - 1] ?? '')
  const isDenied = others.some((token, at) => isDenial(token) && !(token === 'not' && persons[at + 1]))
  const left = others.filter((token, at) => !persons[at] && !isDenial(token))
  const said = words(left.join(' ').replace(MENTION, ' '))
  const isOwnWord = (word: string): boolean =>
    [CUES, FILLERS, DONE, DROPPED].some((set) => set.has(word)) || word === 'needed'
  return {
    people: persons.flatMap((person, at) => (person && !isOld(at) ? person : [])),
    days,
    hasCue: words(clause).some((word) => CUES.has(word)),
    state: stateIn(said, isDenied),
    isDenied,
    rest: keywords(said.filter((word) => !isOwnWord(word)).join(' ')),
  }
}
