// Reads a message about one of a review's actions, such as "Priya is taking the runbook instead", and asks before changing it.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Choice, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { isSamePerson } from '../../../features/incidents/actions/parse/action.ts'
import { type IsWord, isName, peopleIn } from '../../../features/incidents/actions/parse/owner.ts'
import { reviewFormCall } from '../../../features/incidents/buttons.ts'
import { actionCall, entriesRef } from '../../../features/incidents/entries/describe.ts'
import { hasWords } from '../../../features/incidents/entries/find.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { withRangesListed } from '../../../features/incidents/entries/parse/names.ts'
import { MENTION, mention, personOf } from '../../../lib/format/mentions.ts'
import { ownersOf } from '../../../lib/format/owners.ts'
import { capitalized, listText, shortened } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { todayOf } from '../../../values/day.ts'
import { ALSO_NAMES, dueDayIn, dueText } from '../../../values/due-day.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { Clock } from '../../../values/types.ts'
import { surelyMeans } from '../../meanings/review.ts'
import { PAST } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { tellsOfTrouble } from '../../trouble/trouble.ts'

/** A message in a review, with what it takes to read it. */
export interface ReviewMessage {
  readonly text: string
  readonly speaker: string
  readonly clock: Clock
  readonly isWord: IsWord
  readonly actions: readonly Entry[]
  /** The actions that the thread has just added. */
  readonly justAdded: readonly Entry[]
}

/** What a clause may say about an action. */
interface ParsedClause {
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

const withoutPunctuation = (token: string): string => token.replace(/^[("“]+|(?:['’]s)?[)"”,.;:!?]*$/g, '')
const isOfChange = (word: string): boolean => [CUES, FILLERS, DONE, DROPPED].some((set) => set.has(word))
const isDenial = (token: string): boolean => DENIALS.has(token.toLowerCase().replace(/['’]/, ''))

/** The day that the tokens name, as 'YYYY-MM-DD', if it's today or later. A length such as "two days" is none, since it may go either way. */
function dueDayOf(tokens: readonly string[], clock: Clock): string | undefined {
  const wordList = words(tokens.join(' '))
  const isLength = wordList.some((word) => UNITS.has(word)) && !wordList.some((word) => BEFORE_UNIT.has(word))
  const day = isLength || ALSO_NAMES.has(wordList.join(' ')) ? undefined : dueDayIn(tokens.join(' '), clock)
  return day !== undefined && day >= todayOf(clock).toString() ? day : undefined
}

/** Takes the days out of the tokens, longest phrase first. One after "not" or "from" is the old day, and is dropped. */
function withoutDays(tokens: readonly string[], clock: Clock): { days: string[]; others: string[] } {
  const days: string[] = []
  const others: string[] = []
  for (let at = 0; at < tokens.length; at++) {
    const lengths = Array.from({ length: Math.min(LONGEST_DAY, tokens.length - at) }, (_, less) => less + 1)
    const length = lengths.findLast((each) => dueDayOf(tokens.slice(at, at + each), clock))
    if (length === undefined) {
      others.push(tokens[at] ?? '')
      continue
    }
    if (!BEFORE_OLD_OWNER.has(others.at(-1) ?? '')) days.push(dueDayOf(tokens.slice(at, at + length), clock) ?? '')
    at += length - 1
  }
  return { days, others }
}

/** Keeps "Ben and Kai" in one clause and one token. */
const TOGETHER = '+'

/** Turns "Ben and Kai take it" into "Ben+Kai take it", so that splitting it into clauses keeps the two together. */
const withPeopleJoined = (text: string, input: ReviewMessage): string =>
  text.replace(
    /(?<=(?:^| )(\S{1,80}))(?: and | & |, (?=\S{1,80}(?:,| by |$)))(?=(\S{1,80}))/g,
    (joint, first: string, second: string) =>
      personIn(first, '', input) && personIn(withoutPunctuation(second), 'will', input) ? TOGETHER : joint,
  )

/** The person or people that a token names: "ines" gives "Ines", and "Ben+Kai" gives "Ben and Kai". */
function personIn(token: string, next: string, input: ReviewMessage): string | undefined {
  const people = token.split(TOGETHER).map((each, _, all) => onePersonIn(each, all.length > 1 ? 'will' : next, input))
  return people.every(Boolean) ? people.join(' and ') : undefined
}

/** The person that one token names: a mention, a name, or the speaker for "me", "I'll" and "I will". `next` is the word after it. */
function onePersonIn(token: string, next: string, { speaker, isWord }: ReviewMessage): string | undefined {
  const word = token.toLowerCase().replace('’', "'")
  const promises = word === "i'll" || (word === 'i' && (next === 'will' || next === 'can' || CUES.has(next)))
  if (promises || SPEAKER.has(word)) return mention(speaker)
  if (personOf(token) || (token.startsWith('@') && token.length > 1)) return token
  return !isOfChange(word) && !word.includes("'") && isName(token, isWord) ? capitalized(token) : undefined
}

/** Whether the words close an action ("done"), drop it ("scrap", "not needed"), or do neither. */
function stateIn(wordList: readonly string[], isDenied: boolean): ParsedClause['state'] {
  if (isDenied) return wordList.includes('needed') || wordList.includes('need') ? 'drop' : undefined
  if (wordList.some((word) => DROPPED.has(word))) return 'drop'
  return wordList.some((word) => DONE.has(word)) ? 'done' : undefined
}

/** "Ines takes the runbook by Friday" gives the person Ines, Friday's date, a cue, and the rest "runbook". */
function parseClause(clause: string, input: ReviewMessage): ParsedClause {
  const tokens = clause.split(/\s+/).map(withoutPunctuation).filter(Boolean)
  const { days, others } = withoutDays(tokens, input.clock)
  const persons = others.map((token, at) => personIn(token, others[at + 1] ?? '', input))
  const isOld = (at: number): boolean => BEFORE_OLD_OWNER.has(others[at - 1] ?? '')
  const isDenied = others.some((token, at) => isDenial(token) && !(token === 'not' && persons[at + 1]))
  const otherTokens = others.filter((token, at) => !persons[at] && !isDenial(token))
  const wordList = words(otherTokens.join(' ').replace(MENTION, ' '))
  return {
    people: persons.flatMap((person, at) => (person && !isOld(at) ? person : [])),
    days,
    hasCue: words(clause).some((word) => CUES.has(word)),
    state: stateIn(wordList, isDenied),
    isDenied,
    rest: keywords(wordList.filter((word) => !isOfChange(word) && word !== 'needed').join(' ')),
  }
}

interface Change {
  readonly owner?: string | undefined
  readonly due?: string | undefined
  readonly from?: string | undefined
  readonly to?: string | undefined
}

const MOST_OFFERED = 3

const owns = (person: string, action: Entry): boolean => ownersOf(action).some((owner) => isSamePerson(owner, person))

/**
 * The one change that the clauses ask for: a new owner, a due day or both, or else closing or dropping. Undefined for none, or if they
 * conflict.
 */
function changeIn(clauses: readonly ParsedClause[], actions: readonly Entry[]): Change | undefined {
  const isOwner = (person: string): boolean =>
    actions.length > 0 && actions.every((action) => peopleIn(person).every((each) => owns(each, action)))
  const affirmed = clauses.filter(({ isDenied }) => !isDenied)
  const [owner, second] = new Set(affirmed.flatMap(({ people }) => people).filter((person) => !isOwner(person)))
  const [due, otherDay] = new Set(affirmed.flatMap(({ days }) => days))
  const state = clauses.find((clause) => clause.state)?.state
  const assigns = owner ?? due
  if (second || otherDay || (state && assigns)) return undefined
  return state || assigns ? { owner, due, to: state } : undefined
}

/** Names actions inside a sentence: `action 2, “rotate the keys”,` or `actions 2 and 3`. */
function actionsText(actions: readonly Entry[]): string {
  const [only, other] = actions
  if (only && !other) return `action ${only.number}, ${quoted(only.text)},`
  return `actions ${listText(actions.map(({ number }) => `${number}`))}`
}

/** Words a change for the question "Should I …?", such as "give action 2 to Ines, due Friday". `named` names the actions. */
function changeText({ owner, due, to }: Change, named: string, clock: Clock): string {
  if (to) {
    const verb = to === 'done' ? 'close' : 'drop'
    return `${verb} ${named.replace(/,$/, '')}`
  }
  const day = due && dueText(due, clock)
  if (!owner) return `make ${named} due ${day}`
  return day ? `give ${named} to ${owner}, due ${day}` : `give ${named} to ${owner}`
}

const changeCall = (actions: readonly Entry[], change: Change) =>
  sloCall('line', { line: entriesRef(actions), ...change })

export const FORM: Choice = { label: 'Edit the review', call: reviewFormCall() }

export const asNote = (text: string): Choice => ({
  label: 'Keep it as a note',
  call: sloCall('note', { kind: 'note', text }),
})

/** Replies that it isn't clear what should change about these actions, with buttons to edit them or to keep the message. */
function offerForm(actions: readonly Entry[], { text }: ReviewMessage): Refusal {
  const [only, other] = actions
  const forms =
    only && !other
      ? [{ label: 'Owner or day', call: actionCall(only) }, FORM]
      : actions.slice(0, 2).map((each) => ({ label: `Change action ${each.number}`, call: actionCall(each) }))
  // "Action 2: rotate the keys" may only number a new one.
  const isLabel = words(text)[0] === 'action' && entriesToKeep(text).length > 0
  const asNew = { label: "It's a new action", call: sloCall('note', { text }) }
  const message = `I can't tell what should change about ${actionsText(actions).replace(/,$/, '')}, so I've changed nothing. What do you want to do?`
  return new Refusal('guess', message).offering([...forms, isLabel ? asNew : asNote(text)])
}

/** Asks "Should I give action 2 to Ines?". Beside Yes it offers the form of a single action, and the `other` choice. */
function askToChange(actions: readonly Entry[], change: Change, { clock }: ReviewMessage, other: Choice): Refusal {
  const [only, second] = actions
  const form = only && !second && { label: 'Owner or day', call: actionCall(only) }
  const question = `Should I ${changeText(change, actionsText(actions), clock)}?`
  return askToConfirm(question, changeCall(actions, change), compact([form, other]))
}

/** Asks which action a change is for, with a button for each of the latest few. */
function askWhichAction(actions: readonly Entry[], change: Change): Refusal {
  const choices = actions.slice(-MOST_OFFERED).map((action) => ({
    label: shortened(`Action ${action.number}: ${action.text}`, 75),
    call: changeCall([action], change),
  }))
  return new Refusal('which', 'Which action do you mean?', '/slo actions').offering(choices)
}

export const NUMBERED = /\b(?:action|item)s? #?(\d{1,3}(?:(?:, ?| and )\d{1,3})*)(?![\d%]|[:.]\d)/i

/** The review's actions that a text calls by their numbers, and the text without that name. */
export function namedByNumber({ text, actions }: ReviewMessage): { named: Entry[]; rest: string } | undefined {
  const listed = withRangesListed(text)
  const [name = '', list = ''] = NUMBERED.exec(listed) ?? []
  const numbers = list.match(/\d+/g)?.map(Number) ?? []
  const named = actions.filter(({ number }) => numbers.includes(number))
  // A number that's no action's stays among the other words.
  const others = numbers.filter((wanted) => !named.some(({ number }) => number === wanted))
  return named.length > 0 ? { named, rest: listed.replace(name, others.join(' ')) } : undefined
}

const parseClauses = (text: string, input: ReviewMessage): ParsedClause[] =>
  clausesOf(withPeopleJoined(text, input)).map((clause) => parseClause(clause, input))

/** Asks to confirm a change such as "action 2 belongs to ines". If words are left that aren't the action's own, it offers the form. */
export function askAboutNumbered(named: readonly Entry[], rest: string, input: ReviewMessage): Refusal {
  const clauses = parseClauses(rest, input)
  const actionWords = named.map(({ text }) => text).join(' ')
  const change = clauses.every((clause) => hasWords(actionWords, clause.rest)) && changeIn(clauses, named)
  return change ? askToChange(named, change, input, asNote(input.text)) : offerForm(named, input)
}

/** Asks to hand all of somebody's open actions to another person, for "Ana left, reassign her actions to Di". */
function askByOwner(clauses: readonly ParsedClause[], input: ReviewMessage): Refusal | undefined {
  if (!words(input.text).includes('actions') || !clauses.some(({ hasCue }) => hasCue)) return undefined
  const [first, second, third] = new Set(clauses.flatMap(({ people }) => people))
  if (!first || !second || third) return undefined
  const openActionsOf = (person: string): Entry[] =>
    input.actions.filter((action) => !action.isDone && owns(person, action))
  // In "Di takes Ana's actions", the new owner comes first.
  const change = openActionsOf(first).length > 0 ? { owner: second, from: first } : { owner: first, from: second }
  const actions = openActionsOf(change.from)
  return actions.length > 0 ? askToChange(actions, change, input, asNote(input.text)) : undefined
}

/** Finds an open action by its words and asks to change it, for "Priya is taking the runbook instead". Another clause may give a reason. */
function askByWords(clauses: readonly ParsedClause[], input: ReviewMessage): Refusal | undefined {
  const isAbout = (action: Entry, { rest }: ParsedClause): boolean => rest.length > 0 && hasWords(action.text, rest)
  const matching = input.actions.filter(
    (action) => !action.isDone && clauses.some((clause) => isAbout(action, clause)),
  )
  const isAboutAction = (clause: ParsedClause): boolean => matching.some((action) => isAbout(action, clause))
  const aboutAction = clauses.filter(isAboutAction)
  const isBesideOtherTask = clauses.some((clause) => !isAboutAction(clause) && clause.rest[1] && clause.people[0])
  // In "I'm out next week, Priya takes the runbook", the day is a reason.
  const following = clauses.slice(clauses.findIndex(isAboutAction)).filter(({ rest }) => rest.length === 0)
  const change =
    matching.length > 0 && !isBesideOtherTask ? changeIn([...aboutAction, ...following], matching) : undefined
  // In a review, "the rollback is done" is more likely an event.
  if (!change || change.to === 'done') return undefined
  const asNew = { label: "It's a new action", call: sloCall('note', { kind: 'action', text: input.text }) }
  return matching.length > 1 ? askWhichAction(matching, change) : askToChange(matching, change, input, asNew)
}

/** "Owner is ines" and "due 19 March" have no words of their own, so they're about the latest action. */
function askAboutLatest(clauses: readonly ParsedClause[], input: ReviewMessage): Refusal | undefined {
  const { actions, justAdded, text } = input
  const change = clauses.every(({ rest }) => rest.length === 0) ? changeIn(clauses, []) : undefined
  if (!change || change.to) return undefined
  const lacksIt = ({ owner, due }: Entry): boolean => (change.owner ? owner : due) === null
  const fillsGap = justAdded.some(lacksIt) && !surelyMeans(text, 'talk')
  // Without a cue such as "owner", a name or a day only counts if an action that was just added lacks one.
  if (!fillsGap && !clauses.some(({ hasCue }) => hasCue)) return undefined
  const open = justAdded.length > 0 ? justAdded : actions.filter(({ isDone }) => !isDone)
  const meant = open.some(lacksIt) ? open.filter(lacksIt) : open
  if (meant.length === 0) return undefined
  return meant.length > 1 ? askWhichAction(meant, change) : askToChange(meant, change, input, asNote(text))
}

/** Finds the action by its owner, by its words, or as the latest one. Undefined if the message is about something else, or also tells what happened. */
export function askAboutUnnumbered(input: ReviewMessage): Refusal | undefined {
  const { text } = input
  if (tellsOfTrouble(text) || PAST.test(text)) return undefined
  const clauses = parseClauses(text, input)
  const mayOnlyMention = text.includes('?') || words(text).includes('thanks')
  if (mayOnlyMention && !clauses.some(({ hasCue }) => hasCue)) return undefined
  return askByOwner(clauses, input) ?? askByWords(clauses, input) ?? askAboutLatest(clauses, input)
}

/** Asks whether to make somebody the incident's lead, for "Priya is taking over from me". Another button hands over the speaker's actions. */
export function askAboutLead(input: ReviewMessage): Refusal | undefined {
  const { text, speaker, actions } = input
  if (!words(text).includes('over') || text.includes('?')) return undefined
  const clause = parseClauses(text, input).find(
    ({ hasCue, isDenied, rest }) => hasCue && !isDenied && rest.length === 0,
  )
  const [person, other] = clause?.people ?? []
  if (!person || other) return undefined
  const from = mention(speaker)
  const owned = actions.filter((action) => !action.isDone && owns(from, action) && from !== person)
  const handOver = owned.length > 0 && {
    label: 'Hand over my actions',
    call: changeCall(owned, { owner: person, from }),
  }
  return askToConfirm(
    `Should I make ${person} the lead?`,
    sloCall('edit', { lead: person }),
    compact([handOver, asNote(text)]),
  )
}
