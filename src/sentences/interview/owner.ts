// Reads the answer to "Who takes it, and by when?", such as "Tom, by Friday", "me" or "end of the month".

import { hasAnyOf } from '../../documents/terms.ts'
import { MENTION } from '../../format/mentions.ts'
import { capitalized } from '../../format/text.ts'
import { knownWords } from '../../incidents/actions/read.ts'
import type { Turn } from '../../record/receipt.ts'
import { isName } from '../../values/action-owner.ts'
import { dueDayIn } from '../../values/due-day.ts'
import { isStop, words } from '../../values/scan/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { valuesIn } from '../../values/values.ts'
import { chanceOfMeaning } from '../models/review.ts'
import { PAST } from '../reader/cues.ts'

export interface Assignment {
  readonly owner?: string | undefined
  /** 'YYYY-MM-DD' */
  readonly due?: string | undefined
  /** It's for each action that lacks it. */
  readonly isForAll: boolean
}

const SPEAKER = wordSet('i me my mine myself')
const onlyOpines = hasAnyOf('i think, i guess, i d say, i reckon, i hope')
const greets = hasAnyOf('hi, hello, hey, bye, out')
const FOR_ALL = wordSet('both all each everything')
/** What people say around a name and a day. */
const AROUND = wordSet(
  `take takes taking own owns owner owned handle handles do does doing done give assign assigned put goes go pick picks has have got get gets
  said say says let lets ll s d m due deadline date latest hopefully probably maybe ideally guess think actually sorry wait make one too
  yeah yes yep ok okay sure no oh um hmm please thanks should will can could he she they same again instead rather aim aiming target`,
)
const LONGEST_DAY = 6

/** The longest run of words that is a day, and the text without it. */
function withoutDue(text: string, { clock }: Turn): { readonly due?: string; readonly rest: string } {
  const all = text
    .replace(/[,;!?()]|\.(?= |$)/g, ' ')
    .trim()
    .split(/\s+/)
  for (let count = Math.min(LONGEST_DAY, all.length); count > 0; count--)
    for (let from = all.length - count; from >= 0; from--) {
      const due = dueDayIn(all.slice(from, from + count).join(' '), clock)
      if (due) return { due, rest: all.toSpliced(from, count).join(' ') }
    }
  return { rest: all.join(' ') }
}

/** In "Lee, not Kim" and "not Friday, Monday", one of the two no longer holds. */
const withoutOld = (text: string): string =>
  text
    .split(', ')
    .flatMap((clause) =>
      clause.toLowerCase().startsWith('not ')
        ? []
        : [' not ', ' instead of '].reduce((kept, mark) => kept.split(mark)[0] ?? '', clause),
    )
    .join(', ')

const MOST_WORDS = 16

/** Undefined if it says anything else. A word counts as a name if it's no word that Nines knows, or if it has a capital. */
export function assignmentIn(typed: string, turn: Turn): Assignment | undefined {
  const text = withoutOld(typed)
  if (words(text).length > MOST_WORDS || PAST.test(text) || greets(text)) return undefined
  const { due, rest } = withoutDue(text, turn)
  const [mention, second] = rest.match(MENTION) ?? []
  const unnamed = rest.replace(mention ?? '', ' ')
  const isFiller = (word: string): boolean => [AROUND, SPEAKER, FOR_ALL].some((set) => set.has(word)) || isStop(word)
  const named = unnamed.split(/[ :]/).filter((word) => !words(word).every(isFiller))
  const isTeam = ['team', 'squad'].includes(named.at(-1)?.toLowerCase() ?? '')
  const mayBeName = (word: string): boolean =>
    /^(?:@|\p{Lu})/u.test(word) || isName(word.replace(/'s$/, ''), knownWords(turn))
  const isClear = mention ? named.length === 0 : named.length <= (isTeam ? 3 : 2) && (isTeam || named.every(mayBeName))
  if (second || !isClear || valuesIn(unnamed).length > 0) return undefined
  const said = words(unnamed)
  const isSpeaker = said.some((word) => SPEAKER.has(word)) && !onlyOpines(unnamed)
  const owner =
    mention ??
    ((isTeam ? named : named.map(capitalized)).join(' ').replace(/'s$/, '') || (isSpeaker ? 'me' : undefined))
  const isChat =
    !due && named.length > 0 && !isTeam && chanceOfMeaning(text, ['talk']) > 0.85 && text === text.toLowerCase()
  return (owner ?? due) && !isChat ? { owner, due, isForAll: said.some((word) => FOR_ALL.has(word)) } : undefined
}
