// Turns what the picker has found in a thread into an offer: the outage for the review's gaps, its lines, and the SLO that it's on.

import { itemToProposal, type SuggestedLine } from '../../../../assistant/talk/reading/message-items.ts'
import { placeOf } from '../../../../core/asker.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { mapInSlices } from '../../../../runtime/time-slices.ts'
import { mayLog, usualSlos } from '../../../../slos/choose.ts'
import type { Ms, SloRow } from '../../../../store/schema.ts'
import { words } from '../../../../values/scan/words.ts'
import { findName } from '../../../../values/slo-names.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Heard, HeardLine } from '../../../declarations/domain/heard.ts'
import type { Subject } from '../../../declarations/thread.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { placeSpells } from '../record/facts.ts'
import { loadUnplannedIncidents } from '../record/load.ts'
import type { Review } from '../record/review.ts'
import { exactProposal, type Item } from './message-quotes.ts'
import type { IncidentFact } from './stated-facts.ts'

/** What an offer adds to the thread's subject. */
export type Scope = Partial<Pick<Subject, 'slo' | 'incidents' | 'target' | 'window'>>

/** Whoever asks about an outage has said that there was one, so little is needed to believe them. */
export const mayBeOutage = ({ chance, report }: Heard): boolean => chance >= 0.1 || report !== undefined

/** Another company's words are never picked from, though a member may keep a line that they've labelled. */
export const pickFor = (items: readonly Item[], review: Review, { pick }: Context): Promise<Heard> =>
  pick(
    items.filter(({ isOutsider, text }) => !isOutsider && text !== ''),
    review.clock,
    placeSpells(toldOutageOf(review).facts)[0].from,
  )

/** A clock that is a little fast mustn't put a value in the future. */
export const instantText = (at: Ms, { clock }: Review): string =>
  new Date(Math.min(at, clock.now.epochMilliseconds)).toISOString()

/** The outage by its likeliest values. With signs of phases that no alert has timed, only the start and the detection hold. */
export function likeliestOutage(heard: Heard, review: Review): IncidentFact {
  const { starts, ends, hasEnd, relapses, shares, detected, phases } = heard
  const [[start], [end], [share]] = [starts, ends, shares]
  const slots = omitUndefined({
    start: start && instantText(start.at, review),
    end: hasEnd && end && !phases ? instantText(end.at, review) : undefined,
    share: share?.source && !phases ? `${share.percent}%` : undefined,
    detected: detected === undefined ? undefined : instantText(detected, review),
  })
  const recoveries = phases ? [] : relapses.map(({ resolvedAt, at }) => ({ from: resolvedAt, to: at }))
  return { what: 'heard', slots, recoveries }
}

function lineToProposals({ source, kind, happenedAt, actions }: HeardLine, zone: string): SuggestedLine[] {
  const isGuess = kind === 'cause' || kind === 'fix' || kind === 'action'
  const proposal = { ...itemToProposal(source, kind, zone), happenedAt, ...(isGuess && { isGuess }) }
  if (!actions) return [proposal]
  return actions.map(({ text, owner = null, due = null }) => ({
    ...proposal,
    ...(actions[1] && { text }),
    action: { owner, due, ticket: null, done: 0 },
  }))
}

/** The lines for a review, in the thread's order. Labelled lines and alerts are taken as they are, and the picker sorts the rest. */
export async function pickedProposals(
  items: readonly Item[],
  heard: Heard,
  { clock }: Review,
): Promise<SuggestedLine[]> {
  const picked = new Map(mayBeOutage(heard) ? heard.lines.map((line) => [line.source, line]) : [])
  const proposals = await mapInSlices(items, (item, at) => {
    const own = exactProposal(item, at, items, clock.zone)
    const line = item.isApp || item.label ? undefined : picked.get(item)
    const all = own ? [own] : line ? lineToProposals(line, clock.zone) : []
    const lacksPin = item.isPinned && item.text !== '' && !all.some(({ kind }) => kind === 'timeline')
    return lacksPin ? [...all, itemToProposal(item, 'timeline', clock.zone)] : all
  })
  return proposals.flat()
}

/** The one SLO that the thread names far more often than any other. */
function sloNamedIn(texts: readonly string[], slos: readonly SloRow[]): SloRow | undefined {
  const said = ` ${texts.map((text) => words(text).join(' ')).join(' | ')} `
  const [first, second] = slos
    .map((slo) => ({ slo, count: said.split(` ${words(slo.name).join(' ')} `).length - 1 }))
    .sort((a, b) => b.count - a.count)
  return first && first.count > 2 * (second?.count ?? 0) ? first.slo : undefined
}

/** A logged incident this close to what was heard is the same one. */
const NEAR_MS = 10 * 60_000

/** Finds the SLO or the target of a thread that has none yet, and the logged incident that it tells of. */
export async function scopeOf(
  items: readonly Item[],
  heard: Heard,
  review: Review,
  context: Context,
  named = '',
): Promise<Scope> {
  const { subject, clock } = review
  const usual = usualSlos(await loadSlos(context), placeOf(context.asker))
  const { incidentChannel } = context.asker
  const mayName = incidentChannel ? usual.filter((each) => mayLog(each, context.asker)) : usual
  const texts = [incidentChannel?.name ?? '', ...items.map(({ text }) => text)]
  const isOpen = (subject.slo ?? subject.service ?? subject.target) === undefined
  const slo = review.slo ?? (isOpen ? (sloNamedIn(texts, mayName) ?? findName(named, usual)) : undefined)
  if (!slo) return usual[0] || subject.target ? {} : omitUndefined({ ...heard.objective })
  const [start] = heard.starts
  if (review.incidents[0] || !start) return { slo: slo.name }
  const end = (heard.hasEnd && heard.ends[0]?.at) || Math.min(clock.now.epochMilliseconds, items.at(-1)?.at ?? 0)
  const near = await loadUnplannedIncidents([slo], start.at - NEAR_MS, Math.max(start.at, end) + NEAR_MS, context)
  const incidents = near.map(({ incident }) => incident.number)
  return { slo: slo.name, ...(incidents[0] && { incidents }) }
}
