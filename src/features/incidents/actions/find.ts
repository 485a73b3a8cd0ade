// Finds the actions that a name means in any review: "action 2", "#3, action 1", "the canary action" or "Mia's".

import { type Call, withArguments } from '../../../core/call.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { shortened } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { mayWriteEntry } from '../../record/permissions.ts'
import { hasOnlyActions, threadReview } from '../../record/reader.ts'
import { entryName, entryRef, type IncidentsByReview, namesNoIncident, seenIncidentsOf } from '../entries/names.ts'
import { findReview, type Which } from '../find.ts'
import { type Actions, loadActions, loadActionsApart, loadChannelActions, ownedBy } from './load.ts'
import type { ActionName } from './parse/name.ts'

const MOST_OFFERED = 5

export const hasWords = (text: string, wanted: readonly string[]): boolean =>
  new Set(keywords(text)).isSupersetOf(new Set(wanted))

/** Asks which of these entries is meant, and offers `call` for the first few. */
export function whichEntry(entries: readonly Entry[], incidents: IncidentsByReview, call: Call, turn: Turn): Refusal {
  const isOfActions = entries.every(({ kind }) => kind === 'action')
  // One without an incident has no longer name that could be typed instead.
  const offered = entries.toSorted((a, b) => Number(incidents.has(a.review)) - Number(incidents.has(b.review)))
  const choices = offered.slice(0, MOST_OFFERED).map((entry) => ({
    label: shortened(`${entryName(entry, incidents, turn)}: ${entry.text}`, 75),
    call: withArguments(call, { line: entryRef(entry) }),
  }))
  return new Refusal(
    'which',
    `Which ${isOfActions ? 'action' : 'entry'} do you mean?`,
    isOfActions ? '/slo actions' : '/slo review',
  ).offering(choices)
}

async function fitting(name: ActionName, { actions, incidents }: Actions, turn: Turn): Promise<readonly Entry[]> {
  if (name.numbers.length > 0) {
    const isOfIncident = (action: Entry): boolean =>
      name.mayBeIncident === true &&
      seenIncidentsOf(action, incidents, turn).some(({ number }) => name.numbers.includes(number))
    return actions.filter((each) => name.numbers.includes(each.number) || isOfIncident(each))
  }
  const [person] = name.isMine ? [turn.context.asker.person] : name.people
  const owned = person === undefined ? actions : await ownedBy(mention(person), actions, turn)
  const byWords = owned.filter(({ text, owner, ticket }) =>
    hasWords(`${text} ${owner ?? ''} ${ticket ?? ''}`, name.keywords),
  )
  return byWords.length > 0 || name.keywords.length > 1 ? byWords : ownedBy(name.keywords[0] ?? '-', owned, turn)
}

/** Leaves out what the asker hardly means: earlier ones that are done. The latest come first. */
function likeliest(fits: readonly Entry[], call: Call): readonly Entry[] {
  const all = fits.toSorted((a, b) => b.addedAt - a.addedAt)
  const wantsDone = call.raw.to === 'open'
  const inState = all.filter(({ isDone }) => isDone === wantsDone)
  // The latest review always stays, or else a second "done 1" would close another incident's action.
  return inState.length > 0 ? all.filter((each) => inState.includes(each) || each.review === all[0]?.review) : all
}

interface Fits extends Actions {
  /** They're other teams', and only a bare number has led to them. */
  readonly isGuess?: boolean
}

/** Looks in the one review that is meant, or else in the thread's, then among the channel's actions, and only then in all teams'. */
async function loadFits(name: ActionName, which: Which, call: Call, turn: Turn): Promise<Fits> {
  async function fitsAmong(loading: Promise<Actions>): Promise<Actions> {
    const loaded = await loading
    return { ...loaded, actions: await fitting(name, loaded, turn) }
  }
  if (namesNoIncident(which)) return fitsAmong(loadActionsApart(turn))
  const incident = name.incident === undefined ? which.incident : String(name.incident)
  if (incident !== undefined || which.name !== undefined) {
    const { review } = await findReview({ incident, name: which.name }, call, turn, { isChange: true })
    return fitsAmong(loadActions(turn, { review: review.id }))
  }
  const seen = name.mayBeIncident ? undefined : await threadReview(turn)
  if (seen && seen.incidents.length + seen.entries.length > 0) {
    const ofThread = await fitsAmong(loadActions(turn, { review: seen.review.id }))
    const ownsNumbers = name.numbers.length > 0 && !hasOnlyActions(seen)
    if (ofThread.actions.length > 0 || ownsNumbers) return ofThread
  }
  const ofChannel = await fitsAmong(loadChannelActions(turn))
  if (ofChannel.actions.length > 0) return ofChannel
  const ofAll = await fitsAmong(loadActions(turn, { isDone: call.raw.to === 'open' }))
  return { ...ofAll, isGuess: name.numbers.length > 0 || (name.keywords.length === 0 && !name.isMine) }
}

/** Empty if none fits. Throws a Refusal that offers `call` for each if several do. */
export async function findActions(name: ActionName, which: Which, call: Call, turn: Turn): Promise<readonly Entry[]> {
  const { actions: all, incidents, isGuess } = await loadFits(name, which, call, turn)
  const fits = likeliest(all, call)
  if (isGuess) {
    const offered = fits.filter((each) => mayWriteEntry(each, turn, incidents.get(each.review)))
    if (offered.length === 0) return []
    throw whichEntry(offered, incidents, call, turn)
  }
  if (name.numbers.length < 2) {
    if (fits.length > 1) throw whichEntry(fits, incidents, call, turn)
    return fits
  }
  const reviews = new Set(fits.map(({ review }) => review))
  if (reviews.size > 1)
    throw new Refusal(
      'which',
      "Several incidents have those actions. Add the incident's number.",
      '/slo action #3 done 1, 2',
    )
  const ofReview = all.filter(({ review }) => reviews.has(review))
  return ofReview.length === new Set(name.numbers).size ? ofReview : []
}
