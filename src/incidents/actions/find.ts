// Finds the actions that a name means anywhere in a channel: "action 2", "#3, action 1", "the canary action" or "Mia's".

import { isFromHere } from '../../core/access/rules.ts'
import { type Call, withArguments } from '../../core/call.ts'
import { Refusal } from '../../core/refusal.ts'
import { mention } from '../../format/mentions.ts'
import { shortened } from '../../format/text.ts'
import { threadReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import type { Line } from '../../store/record.ts'
import { keywords } from '../../values/keywords.ts'
import type { ActionName } from '../../values/review/action-name.ts'
import { findReview, type Which } from '../find.ts'
import { type IncidentsByReview, lineName, lineRef, seenIncidentsOf } from '../lines/names.ts'
import { type Actions, loadActions, ownedBy } from './load.ts'

const MOST_OFFERED = 5

export const hasWords = (text: string, wanted: readonly string[]): boolean =>
  new Set(keywords(text)).isSupersetOf(new Set(wanted))

/** Asks which of these lines is meant, and offers `call` for the first few. */
export function whichLine(lines: readonly Line[], incidents: IncidentsByReview, call: Call, turn: Turn): Refusal {
  const isOfActions = lines.every(({ kind }) => kind === 'action')
  const choices = lines.slice(0, MOST_OFFERED).map((line) => ({
    label: shortened(`${lineName(line, incidents, turn)}: ${line.text}`, 75),
    call: withArguments(call, { line: lineRef(line) }),
  }))
  return new Refusal(
    'which',
    `Which ${isOfActions ? 'action' : 'line'} do you mean?`,
    isOfActions ? '/slo actions' : '/slo review',
  ).offering(choices)
}

async function fitting(name: ActionName, { actions, incidents }: Actions, turn: Turn): Promise<readonly Line[]> {
  if (name.numbers.length > 0) {
    const isOfIncident = (action: Line): boolean =>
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

/** Leaves out what the asker hardly means: other teams' actions, and earlier ones that are done. The latest come first. */
function likeliest(fits: readonly Line[], call: Call, turn: Turn): readonly Line[] {
  const own = fits.filter((each) => isFromHere(turn.viewer, each))
  const all = (own.length > 0 ? own : fits).toSorted((a, b) => b.addedAt - a.addedAt)
  const wantsDone = call.raw.to === 'open'
  const inState = all.filter(({ isDone }) => isDone === wantsDone)
  // The latest review always stays, or else a second "done 1" would close another incident's action.
  return inState.length > 0 ? all.filter((each) => inState.includes(each) || each.review === all[0]?.review) : all
}

/** Empty if none fits. Throws a Refusal that offers `call` for each if several do. */
export async function findActions(name: ActionName, which: Which, call: Call, turn: Turn): Promise<readonly Line[]> {
  const incident = name.incident === undefined ? which.incident : String(name.incident)
  const isNamed = incident !== undefined || which.name !== undefined
  const seen = isNamed ? await findReview({ incident, name: which.name }, call, turn) : await threadReview(turn)
  const isThreadsOwn =
    name.numbers.length > 0 &&
    !name.mayBeIncident &&
    seen !== undefined &&
    seen.incidents.length + seen.lines.length > 0
  const loaded = await loadActions(turn, isNamed || isThreadsOwn ? seen?.review.id : undefined)
  const all = await fitting(name, loaded, turn)
  const ofThread = all.filter(({ review }) => review === seen?.review.id)
  const fits = likeliest(ofThread.length > 0 && !name.mayBeIncident ? ofThread : all, call, turn)
  if (name.numbers.length < 2) {
    if (fits.length > 1) throw whichLine(fits, loaded.incidents, call, turn)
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
