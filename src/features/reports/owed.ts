// Lists the postmortems that are owed, for /slo incidents, the weekly post and the report.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { type Block, bold, compact, type Row, rows, spans, text } from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import { addUp } from '../../lib/lists.ts'
import { ratio } from '../../lib/math/rational.ts'
import type { Entry, Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { pastDayText } from '../../values/day.ts'
import { DAY_MS } from '../../values/time.ts'
import { titleEntryOf } from '../incidents/detection.ts'
import { onePerService } from '../incidents/entries/describe.ts'
import { refOf } from '../incidents/find.ts'
import type { Ground, Measure } from '../incidents/postmortem/owed.ts'
import {
  draftText,
  groundText,
  isOwed,
  loadPostmortemStates,
  mayBeOwed,
  type PostmortemState,
  type PostmortemStates,
} from '../incidents/postmortem/state.ts'
import { waiveCall } from '../incidents/postmortem/waive.ts'
import { isOutage } from '../record/counts-on.ts'
import { incidentName } from '../record/describe.ts'
import { incidentsOn, type Reader } from '../record/reader.ts'
import { startOf } from '../record/size.ts'
import { loadMeasurements, type Measurements } from './measured-rows.ts'
import { namesText } from './scope.ts'

export const OWED_RULE = "One is owed for 20% of a budget, SEV0 to SEV2 or P0 to P2, until it's published or waived."

const PRECISION = 1e9

/** The state of each incident's postmortem. On a connected SLO, its cost is what Prometheus measured. */
export function loadStatesOf(
  incidents: readonly Incident[],
  { costOf }: Measurements,
  reader: Reader,
): Promise<PostmortemStates> {
  const measure: Measure = (ofSlo) => {
    const shares = ofSlo.map((incident) => costOf(incident)?.share)
    if (!shares.every((share) => share !== undefined)) return undefined
    const seen = ratio(Math.round(addUp(shares) * PRECISION), PRECISION)
    return { seen, withUnconfirmed: seen }
  }
  const reviews = incidents.map(({ review }) => review)
  return loadPostmortemStates(reviews, reader, measure)
}

/** The postmortems that are owed, and then those that may be, each with the latest first. */
export function owedAmong(states: Iterable<PostmortemState | undefined>): PostmortemState[] {
  const rank = (state: PostmortemState): number => (isOwed(state) ? 0 : 1)
  const began = ({ incidents: [first] }: PostmortemState): number => startOf(first as Incident)
  return [...new Set(states)].filter(mayBeOwed).sort((a, b) => rank(a) - rank(b) || began(b) - began(a))
}

/** An imported history would otherwise fill every post. */
export const OWED_DAYS = 90

/** Those that are still owed, or may be, for the outages of the 90 days before a time. */
export async function loadOwedBefore(to: Ms, slos: readonly SloRow[], reader: Reader): Promise<PostmortemState[]> {
  const span = { from: to - OWED_DAYS * DAY_MS, to }
  const incidents = await incidentsOn(reader, slos, span.from, span.to)
  const hit = slos.filter(({ id }) => incidents.some(({ slo }) => slo === id))
  const states = await loadStatesOf(incidents, await loadMeasurements(hit, span, reader), reader)
  return owedAmong(states.values())
}

/** Such as "2 postmortems are owed, and 1 more may be". */
export function owedCountText(owed: readonly PostmortemState[]): string {
  const certain = owed.filter(isOwed).length
  const possible = owed.length - certain
  if (certain === 0) return possible > 0 ? `${plural(possible, 'postmortem')} may be owed` : 'No postmortem is owed'
  const more = possible > 0 ? `, and ${countText(possible)} more may be` : ''
  return `${plural(certain, 'postmortem is', 'postmortems are')} owed${more}`
}

/** Such as "#3 on checkout, 5 May: 69% of the budget. There's a draft." */
export function owedText(state: PostmortemState, reader: Reader): string {
  const { grounds, incidents } = state
  const reasons = grounds.filter(({ isCertain }) => isCertain === grounds[0]?.isCertain)
  const deciding = reasons.flatMap((ground) => ground.incidents)
  // All teams that the outage hit owe its one postmortem, whichever incident is the reason.
  const named = [...new Set([...onePerService([...deciding, ...incidents.filter(isOutage)], reader), ...deciding])]
  const names = listText(named.map((each) => incidentName(each, reader)))
  const day = pastDayText(startOf(incidents[0] as Incident), reader.clock)
  const reasonText = (ground: Ground): string =>
    `${groundText(ground)}${ground.incidents.length < named.length ? ` for #${ground.incidents[0]?.number}` : ''}`
  const why = listText([...new Set(reasons.map(reasonText))])
  return `${capitalized(names)}, ${day}: ${why}${isOwed(state) ? '' : ', so it may be owed'}. ${capitalized(draftText(state))}.`
}

/** Those that are owed, and then a line for the published and one for the waived ones. */
export function postmortemLines(states: readonly PostmortemState[], reader: Reader): string[] {
  const settled = {
    Published: states.filter(({ published }) => published),
    Waived: states.filter(({ published, need }) => !published && need === 'waived'),
  }
  const nameOf = ({ incidents }: PostmortemState): string =>
    incidents.map((each) => incidentName(each, reader)).join(' with ')
  return [
    ...owedAmong(states).map((each) => `${isOwed(each) ? 'Owed: ' : ''}${owedText(each, reader)}`),
    ...Object.entries(settled).flatMap(([label, all]) => (all[0] ? `${label}: ${namesText(all.map(nameOf))}.` : [])),
  ]
}

export const MOST_OWED = 20

function rowOf(state: PostmortemState, headings: readonly Entry[], reader: Reader<Context>): Row {
  const { button } = reader.context
  const first = state.incidents[0] as Incident
  const title = titleEntryOf(headings.filter(({ review }) => review === first.review))?.text ?? first.note
  const lead = state.incidents.find((each) => each.lead)?.lead
  const waive = waiveCall(state, reader)
  return {
    text: spans(owedText(state, reader)),
    note: spans(compact([title, lead && `led by ${lead}`]).join(' · ')),
    buttons: [
      button('Postmortem', sloCall('postmortem', { incident: refOf(first) })),
      waive && button('Waive…', waive),
    ],
  }
}

/** @param scope what the list covers, such as "for checkout in May 2027". Empty if that's all there is. */
export function owedBlocks(
  owed: readonly PostmortemState[],
  scope: string,
  headings: readonly Entry[],
  reader: Reader<Context>,
): Block[] {
  const headline = text(bold(`${compact([owedCountText(owed), scope]).join(owed.every(isOwed) ? ' ' : ', ')}.`))
  const shown = owed.slice(0, MOST_OWED).map((each) => rowOf(each, headings, reader))
  const more =
    owed.length > MOST_OWED && `And ${countText(owed.length - MOST_OWED)} more. Name an SLO or a period to see those.`
  return compact([headline, shown.length > 0 && rows(shown), more && text(more)])
}
