// Finds the name in a query that only asks what it means: "wait, what's a burn rate again? I always forget".
//
// "Our" and "the" usually ask for a value, so they're on neither list, and "what's the burn rate again" isn't such a query.

import { words } from '../../lib/search/words.ts'
import type { Names } from './names.ts'

const setOf = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/))

/** One of these has to be there. */
const ASKING = setOf('what whats wtf wth define definition explain eli5 meaning heard')
/** These may stand anywhere around the name. */
const FILLER = setOf(
  `a about actually again against also always am an and anybody anyone anyway are ask basically briefly btw but by can concept could do does don
  dont dumb earth english even everybody everyone exactly for forget forgot give hang hearing help here hey hi hm hmm hold honestly i idea
  im in is it just keep keeps know me mean means meant mentioned mentioning need never new newbie no noob not of oh ok okay on once one
  people plain please pls question quick quickly really refer refers remind said saying says seeing sentence short signifies silly simple
  simply so somebody someone sorry stand stands stupid sure talking tell term terms thanks that then they thing this those thx to uh um us
  wait we well with word words would you`,
)
/** With one of these, "the" can't be asking for a value. */
const OF_MEANING = setOf('mean means meant meaning definition stand stands')
/** "What's availability then?" and "and burn rate?" go on with a calculation. */
const CALCULATED = setOf('budget burn availability uptime downtime nines credit mttr mtbf')
const GOING_ON = setOf('and here then')

/** Whether a word only frames a question, as "remind" and "again" do. */
export const isFraming = (word: string): boolean => FILLER.has(word) || ASKING.has(word)

const LONGEST = 160
const MOST_IN_NAME = 5

const hasAny = (said: readonly string[], set: ReadonlySet<string>): boolean => said.some((word) => set.has(word))

/** A remark before the question, such as "I work in billing", doesn't count. */
function wordsOfQuestion(text: string, names: Names): string[] {
  const clauses = text
    .replaceAll('’', "'")
    .split(/(?<=[,.;:!?]) /)
    .map(words)
  const first = clauses.findIndex((clause) => hasAny(clause, ASKING) || names.mentions(clause).length > 0)
  return clauses.slice(Math.max(first, 0)).flat()
}

function asksForMeaning(said: readonly string[], text: string): boolean {
  if (said[0] === 'i' && said[1] === 'know') return false
  const goesOnCalculating = hasAny(said, CALCULATED) && hasAny(said, GOING_ON) && !hasAny(said, OF_MEANING)
  const asksForNext = said[0] === 'and' && text.endsWith('?')
  return !goesOnCalculating && (asksForNext || hasAny(said, ASKING))
}

/** "What's that in nines?" and "what burn rate is that?" ask about something that was said before. "What's this quorum?" doesn't. */
function pointsBack(beforeName: readonly string[], afterName: readonly string[]): boolean {
  if (!beforeName.some((word) => word.startsWith('what'))) return false
  return [...beforeName, ...afterName].includes('that') || [...beforeName.slice(0, -1), ...afterName].includes('this')
}

/** The name of an entry or a neighbouring term, if the text only asks what it means. The longest name wins. */
export function askedName(text: string, names: Names): string | undefined {
  if (text.length > LONGEST || /\b\d+\b/.test(text)) return undefined
  const said = wordsOfQuestion(text, names)
  if (!asksForMeaning(said, text)) return undefined
  const isFiller = (word: string): boolean => isFraming(word) || (word === 'the' && hasAny(said, OF_MEANING))

  function nameAt(from: number, to: number): string | undefined {
    const before = said.slice(0, from)
    const after = said.slice(to)
    const inName = said.slice(from, to)
    const isAllThatIsAsked = before.every(isFiller) && after.every(isFiller) && !inName.every(isFiller)
    if (!isAllThatIsAsked || pointsBack(before, after)) return undefined
    const name = inName.join(' ')
    return (names.exact(name) ?? names.neighbour(name)) ? name : undefined
  }

  for (let length = MOST_IN_NAME; length > 0; length--)
    for (let from = 0; from + length <= said.length; from++) {
      const name = nameAt(from, from + length)
      if (name) return name
    }
  return undefined
}
