// Reads an answer that gives several of a review's actions their owners or days: "Tom takes the canary, Ana the tests, both by Friday".

import { compact } from '../../../core/reply.ts'
import type { Assigned } from '../../../features/incidents/interview/answer.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import type { Clause } from './clauses.ts'
import { assignmentIn, withoutDue } from './owner.ts'

const ORDINALS = ['first', 'second', 'third']

/** The actions that a word points at: by their place, or because they alone have it. */
function pointedAt(word: string, next: string, actions: readonly Entry[]): Entry | undefined {
  const place = ORDINALS.indexOf(words(word)[0] ?? '')
  if (place >= 0 && words(next)[0] !== 'of') return actions[place]
  const [key] = keywords(word)
  const [only, other] = actions.filter(({ text }) => key !== undefined && keywords(text).includes(key))
  return other || /^\p{Lu}/u.test(word) ? undefined : only
}

/** What a clause says besides the words that name its action. */
function splitClause(text: string, actions: readonly Entry[]): { readonly named: Entry[]; readonly rest: string } {
  const said = text.split(' ')
  const pointed = said.map((word, at) => pointedAt(word, said[at + 1] ?? '', actions))
  const named = [...new Set(pointed.filter((action) => action !== undefined))]
  const isShared = (word: string): boolean =>
    keywords(word).some((key) => named.some((each) => keywords(each.text).includes(key)))
  return { named, rest: said.filter((word, at) => !pointed[at] && !isShared(word)).join(' ') }
}

/**
 * Empty unless some clause names an action, and each has an owner or a day and nothing else.
 * @param asked the action that a clause is about, as long as none has been named
 */
export function assignmentsIn(
  clauses: readonly Clause[],
  actions: readonly Entry[],
  asked: Entry,
  turn: Turn,
): Assigned[] {
  const all: Assigned[] = []
  let meant: readonly Entry[] = [asked]
  let namesAny = false
  for (const { text } of clauses) {
    // The words of a day name no action, even if one has them too.
    const dated = withoutDue(text, turn)
    if (dated.isPartial) return []
    const { named, rest } = splitClause(dated.due ? dated.rest : text, actions)
    const { owner, due, isForAll = false } = assignmentIn(compact([rest, dated.due]).join(' '), turn) ?? {}
    if (named.length > 1 || (owner ?? due) === undefined) return []
    namesAny ||= named.length > 0
    if (named.length > 0) meant = named
    const lacking = actions.filter((action) => (owner ? action.owner : action.due) === null)
    all.push(...(isForAll ? lacking : meant).map(({ id }) => ({ id, owner, due })))
  }
  return namesAny ? all : []
}
