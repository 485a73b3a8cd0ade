// Finds the entries that a command means: by a button's id, or by a name such as "action 2", "14:22", "the canary action" or "Mia's".

import { type Call, withArguments } from '../../../core/call.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { shortened } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import type { Entry } from '../../../store/record.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Turn } from '../../record/confirmation.ts'
import { FIELDS } from '../../record/entry-kinds.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import { findEntries, hasOnlyActions, type SeenReview, threadReview } from '../../record/reader.ts'
import {
  type Actions,
  loadActions,
  loadActionsApart,
  loadChannelActions,
  loadOwnActions,
  ownedBy,
} from '../actions/load.ts'
import { findReview, type Which } from '../find.ts'
import {
  BY_ID,
  entryName,
  entryRef,
  hasContent,
  type IncidentsByReview,
  namesNoIncident,
  seenIncidentsOf,
} from './describe.ts'
import { clockIn } from './drafts.ts'
import { type ActionName, limitsNumbers, readActionName, readEntryName } from './parse/names.ts'

const MOST_OFFERED = 5

export const hasWords = (text: string, wanted: readonly string[]): boolean =>
  new Set(keywords(text)).isSupersetOf(new Set(wanted))

/** Asks which of these entries is meant, and offers `call` for the first few. */
function whichEntry(entries: readonly Entry[], incidents: IncidentsByReview, call: Call, turn: Turn): Refusal {
  // One without an incident comes first, since it has no longer name that could be typed instead.
  const offered = entries.toSorted((a, b) => Number(incidents.has(a.review)) - Number(incidents.has(b.review)))
  const choices = offered.slice(0, MOST_OFFERED).map((entry) => ({
    label: shortened(`${entryName(entry, incidents, turn)}: ${entry.text}`, 75),
    call: withArguments(call, { line: entryRef(entry) }),
  }))
  const refusal = entries.every(({ kind }) => kind === 'action')
    ? new Refusal('which', 'Which action do you mean?', '/slo actions')
    : new Refusal('which', 'Which entry do you mean?', '/slo review')
  return refusal.offering(choices)
}

/** Keeps the actions that have the name's number, or else its owner and words. A single word, such as "mia", may be an owner. */
async function actionsFitting(
  name: ActionName,
  { actions, incidents }: Actions,
  turn: Turn,
): Promise<readonly Entry[]> {
  if (name.numbers.length > 0) {
    const isOfIncident = (action: Entry): boolean =>
      name.mayBeIncident === true &&
      seenIncidentsOf(action, incidents, turn).some(({ number }) => name.numbers.includes(number))
    return actions.filter((action) => name.numbers.includes(action.number) || isOfIncident(action))
  }
  const [person] = name.isMine ? [turn.context.asker.person] : name.people
  const owned = person === undefined ? actions : await ownedBy(mention(person), actions, turn)
  const withWords = owned.filter(({ text, owner, ticket }) =>
    hasWords(`${text} ${owner ?? ''} ${ticket ?? ''}`, name.keywords),
  )
  return withWords.length > 0 || name.keywords.length > 1 ? withWords : ownedBy(name.keywords[0] ?? '-', owned, turn)
}

/** Sorts actions with the latest first, and leaves out those of earlier reviews that are in the wanted state already, such as done. */
function likeliest(actions: readonly Entry[], call: Call): readonly Entry[] {
  const latestFirst = actions.toSorted((a, b) => b.addedAt - a.addedAt)
  const isReopening = call.raw.to === 'open'
  const canChange = ({ isDone }: Entry): boolean => isDone === isReopening
  if (!latestFirst.some(canChange)) return latestFirst
  // The latest review always stays, or else a second "done 1" would close another incident's action.
  return latestFirst.filter((action) => canChange(action) || action.review === latestFirst[0]?.review)
}

/**
 * Looks in the named review, or else in the thread's, then among the channel's actions, and only then in all teams'.
 * It's a guess if only a bare number or a mention has led to another team's action.
 */
async function searchActions(
  name: ActionName,
  which: Which,
  call: Call,
  turn: Turn,
): Promise<Actions & { isGuess?: boolean }> {
  async function fitsAmong(loading: Promise<Actions>): Promise<Actions> {
    const loaded = await loading
    return { ...loaded, actions: await actionsFitting(name, loaded, turn) }
  }
  if (namesNoIncident(which)) return fitsAmong(loadActionsApart(turn))
  const incident = name.incident === undefined ? which.incident : String(name.incident)
  if (incident !== undefined || which.name !== undefined) {
    const { review } = await findReview({ incident, name: which.name }, call, turn, { isChange: true })
    return fitsAmong(loadActions(turn, { review: review.id }))
  }
  const seen = name.mayBeIncident ? undefined : await threadReview(turn)
  if (seen && hasContent(seen)) {
    const ofThread = await fitsAmong(loadActions(turn, { review: seen.review.id }))
    // In an outage's thread, "action 2" means that review's, even if it has none with that number.
    const ownsNumbers = name.numbers.length > 0 && !hasOnlyActions(seen)
    if (ofThread.actions.length > 0 || ownsNumbers) return ofThread
  }
  const ofChannel = await fitsAmong(loadChannelActions(turn))
  if (ofChannel.actions.length > 0) return ofChannel
  // Only a done action can be reopened, and every other change looks among the open ones.
  const ofAll = await fitsAmong(loadActions(turn, { isDone: call.raw.to === 'open' }))
  return { ...ofAll, isGuess: name.numbers.length > 0 || (name.keywords.length === 0 && !name.isMine) }
}

/** Finds the action that a name means, or each action of "1, 2". Empty if none fits. Throws a question if it's unclear which. */
async function findActions(name: ActionName, which: Which, call: Call, turn: Turn): Promise<readonly Entry[]> {
  const { actions: all, incidents, isGuess } = await searchActions(name, which, call, turn)
  const candidates = likeliest(all, call)
  if (isGuess) {
    const offered = candidates.filter((action) => mayWriteEntry(action, turn, incidents.get(action.review)))
    if (offered.length === 0) return []
    throw whichEntry(offered, incidents, call, turn)
  }
  if (name.numbers.length < 2) {
    if (candidates.length > 1) throw whichEntry(candidates, incidents, call, turn)
    return candidates
  }
  const reviews = new Set(candidates.map(({ review }) => review))
  if (reviews.size > 1)
    throw new Refusal(
      'which',
      "Several incidents have those actions. Add the incident's number.",
      '/slo action #3 done 1, 2',
    )
  const ofReview = all.filter(({ review }) => reviews.has(review))
  return ofReview.length === new Set(name.numbers).size ? ofReview : []
}

export const NO_ENTRY = 'no-line'

/** The time of day that a text ends with, if it has no words besides a label. */
export const timeOfDayIn = (text: string): string | undefined =>
  /^(?:timeline )?(\d\d?:\d\d)$/i.exec(text)?.[1]?.padStart(5, '0')

/** Finds a button's entries by their ids, which have blanks between them. An owner also finds their action from another channel. */
async function findById(id: string, turn: Turn): Promise<readonly Entry[]> {
  const ids = id.split(' ')
  const readable = await findEntries(turn, { id: ids })
  const askersActions = readable.length > 0 ? undefined : await loadOwnActions(turn, { id })
  if (askersActions?.isUnchecked)
    throw new Refusal('unchecked', "I can't check which channels you're in right now. Ask again in a minute.")
  const entries = askersActions?.actions ?? readable
  if (entries.length < ids.length || new Set(entries.map(({ review }) => review)).size > 1)
    throw new Refusal('changed-since', "I can't find that entry here any more.")
  return entries
}

/** The review's entries that fit "14:22", "cause 2" or "the one about DNS". With `isEach` all of them are meant, and not just one. */
function entriesFitting(
  seen: SeenReview,
  phrase: string,
  turn: Turn,
): { entries: readonly Entry[]; isEach?: boolean } {
  const listed = seen.entries.filter(({ kind }) => !FIELDS.includes(kind))
  const time = timeOfDayIn(phrase)
  if (time) {
    const { zone } = clockIn(seen, turn)
    const isThen = ({ kind, happenedAt }: Entry): boolean =>
      kind === 'timeline' && happenedAt !== null && clockText(happenedAt, zone) === time
    return { entries: listed.filter(isThen) }
  }
  const { kind, numbers, words, which } = readEntryName(phrase)
  const ofKind = kind ? seen.entries.filter((entry) => entry.kind === kind) : listed
  // "All but 2" fits nothing, so that it isn't taken for entry 2.
  if (limitsNumbers(words) && keywords(words).every(Number)) return { entries: [] }
  if (words) {
    // In "fix the probe", the label may be one of the entry's own words.
    const withAllWords = listed.filter(({ text }) => hasWords(text, keywords(phrase)))
    return {
      entries: withAllWords.length > 0 ? withAllWords : ofKind.filter(({ text }) => hasWords(text, keywords(words))),
    }
  }
  if (which === 'last') return { entries: ofKind.toSorted((a, b) => a.addedAt - b.addedAt).slice(-1) }
  if (numbers.length === 0) return { entries: kind ? ofKind : [], isEach: which === 'all' }
  const numbered = ofKind.filter(({ number }) => numbers.includes(number))
  // If one of the numbers doesn't exist, nothing fits, so that a request is never carried out in part.
  const hasAll = numbers.every((wanted) => numbered.some(({ number }) => number === wanted))
  return { entries: hasAll ? numbered : [], isEach: kind !== undefined }
}

async function findInReview(phrase: string, which: Which, call: Call, turn: Turn): Promise<readonly Entry[]> {
  const seen = await findReview(which, call, turn, { isChange: true })
  const { entries, isEach } = entriesFitting(seen, phrase, turn)
  if (entries.length > 1 && !isEach)
    throw whichEntry(entries, new Map([[seen.review.id, seen.incidents]]), call, turn)
  return entries
}

/** Searches one review's entries or the actions of many reviews, whichever the phrase suggests first. */
async function findByName(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  isAction: boolean,
): Promise<readonly Entry[]> {
  const name = readActionName(phrase)
  // "The last action" and "14:22" only make sense within one review.
  if (name.isByPlace || timeOfDayIn(phrase))
    return findInReview(phrase, name.incident ? { ...which, incident: `${name.incident}` } : which, call, turn)
  if (isAction || name.numbers.length > 0 || namesNoIncident(which)) return findActions(name, which, call, turn)
  const actions = name.isLabelled ? await findActions(name, which, call, turn) : []
  if (actions.length > 0) return actions
  if (name.keywords.length === 0 || readEntryName(phrase).kind) return findInReview(phrase, which, call, turn)
  const entries = await findInReview(phrase, which, call, turn).catch(async (error: unknown) => {
    // Its words may tell an action even if it's unclear which review is meant.
    const isUnclear = error instanceof Refusal && error.code === 'which-outage'
    const byWords = isUnclear ? await findActions(name, which, call, turn) : []
    return byWords.length > 0 ? byWords : Promise.reject(error)
  })
  return entries.length > 0 ? entries : findActions(name, which, call, turn)
}

/** At least one entry, and all of one review. Throws a Refusal if none fits, or if it's unclear which. */
export async function findEntriesNamed(
  phrase: string,
  which: Which,
  call: Call,
  turn: Turn,
  { isAction = false } = {},
): Promise<readonly [Entry, ...Entry[]]> {
  const [first, ...others] = phrase.startsWith(BY_ID)
    ? await findById(phrase.slice(BY_ID.length), turn)
    : await findByName(phrase, which, call, turn, isAction)
  if (first) return [first, ...others]
  const example = isAction || readActionName(phrase).isLabelled ? '/slo actions' : '/slo review'
  throw new Refusal(NO_ENTRY, `I can't find ${quoted(phrase)}, so I've changed nothing.`, example)
}
