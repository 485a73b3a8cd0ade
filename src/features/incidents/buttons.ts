// The buttons that log, change, move or dismiss an incident, and the check that an old one still means the same incident.

import { type Call, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { type Button, caveat, compact, type Part, question, ranked } from '../../core/reply.ts'
import { UNNAMED } from '../../store/queries/counting.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { areOfOneTeam, rivalsFor } from '../../values/slo-names.ts'
import type { Turn } from '../record/confirmation.ts'
import { mayWriteIncident } from '../record/permissions.ts'
import { openReader, type ReadContext, type Reader } from '../record/reader.ts'
import { BY_ID, shownRefOf } from '../record/refs.ts'
import { hasTimes, isComplete, mayOverlap } from '../record/size.ts'
import { rivalsText } from '../slos/choose.ts'
import { awaitsLogging, isLoggable, logButton } from '../slos/unconfirmed.ts'
import { findIncident, listedWithFigures, refOf, type Which } from './find.ts'

type Maker = Pick<Context, 'button'>

/** Opens the review's form, which logs the incident if it's unconfirmed. */
export const changeCall = (incident: Incident): Call => sloCall('log-form', { incident: refOf(incident) })

/** The same form, but an unconfirmed outage stays so. Without an incident, it's for the thread's review. */
export const reviewFormCall = (incident?: Incident): Call =>
  sloCall('log-form', { incident: incident && refOf(incident), stays: 'yes' })

/**
 * The buttons **Log it** and **Change**, as far as the reader may use them. If a time is missing, both would open the same form, so
 * only one is shown.
 * @param whole **Log it** also logs the outage on the other SLOs that it hit
 */
export function settlingButtons(
  incident: Incident,
  reader: Reader<ReadContext & Maker>,
  whole?: 'yes',
): (Button | undefined)[] {
  // The form of an unconfirmed outage logs it too.
  if (awaitsLogging(incident) ? !isLoggable(incident, reader) : !mayWriteIncident(incident, reader)) return []
  const mayLog = incident.isLogged || isComplete(incident, reader.now)
  const change = reader.context.button('Change', mayLog ? changeCall(incident) : reviewFormCall(incident))
  if (!awaitsLogging(incident)) return [change]
  return [logButton(incident, reader, whole), hasTimes(incident, reader.now) ? change : undefined]
}

/** **Log it** and **Change** for a reply, where logging covers all the SLOs that the outage hit. */
export const replyButtons = (incident: Incident, turn: Turn): (Button | undefined)[] =>
  settlingButtons(incident, turn, 'yes')

/** Whether a known incident counts wherever a report does, so that nothing is lost if the report is taken for it. */
export function mayStandFor(known: Incident, report: Incident): boolean {
  if (known.review === report.review || known.slo !== report.slo || known.counts !== 'yes') return false
  if (known.isLogged || known.audience === 'public') return true
  return known.audience === 'place' && report.audience !== 'public' && known.toldIn === report.toldIn
}

/** Offers to take a report for an incident that it overlaps. */
export function sameButton(report: Incident, others: readonly Incident[], { button }: Maker): Button | undefined {
  const known =
    awaitsLogging(report) && others.findLast((each) => mayStandFor(each, report) && mayOverlap(each, report))
  if (!known) return undefined
  return button(`Same as #${known.number}`, sloCall('same', { incident: refOf(report), as: refOf(known) }))
}

const MOST_RIVALS = 2

export const whichRivalText = (name: string | null, slos: readonly SloRow[]): string =>
  `${rivalsText(name ?? '', rivalsFor(name, slos))} Which one was it?`

/** Asks which SLO a report was about if its name fits several. Until somebody answers, it's on none. */
export function rivalQuestion(reported: readonly Incident[], { slos, context }: Turn): Part[] {
  const unplaced = reported.find((each) => !each.slo && !each.isRemoved && rivalsFor(each.service, slos).length > 0)
  if (!unplaced) return []
  const rivals = rivalsFor(unplaced.service, slos)
  const moveButton = (label: string, move: string): Button | undefined =>
    context.button(label, sloCall('edit', { incident: refOf(unplaced), move }))
  const row = rivals.slice(0, MOST_RIVALS).map(({ name }) => moveButton(name, name))
  const otherLabel = areOfOneTeam(rivals) ? 'Another SLO…' : 'Another team…'
  const other = rivals.length > MOST_RIVALS && moveButton(otherLabel, unplaced.service ?? '')
  return compact([question(whichRivalText(unplaced.service, slos)), ranked('answer', ...row, other)])
}

/** Warns that a report without an SLO may hold other teams. A guest mustn't learn from it whether those have SLOs. */
export function heldTeamsCaveat(reported: readonly Incident[], { viewer }: Turn): Part | undefined {
  const holdsTeams = reported.some(({ mayBeOn, audience }) => mayBeOn?.startsWith(UNNAMED) && audience === 'public')
  const words = "Until somebody says which SLO it hit, it may hold other teams' deploys for a day."
  return caveat(holdsTeams && viewer.readsWorkspace && words)
}

/** The question that an old button asks before it acts, such as "Should I remove #3 (14:02-14:49)?" for the verb "remove". */
export function overwriteOf(verb: string, incidents: readonly Incident[], reader: Reader): Overwrite {
  const words = `Should I ${verb} ${listedWithFigures(incidents, reader)}?`
  return { values: incidents.map(shownRefOf), question: words }
}

/**
 * The question that an old button asks if it names its incident by a number, an SLO or "last". One with an id carries its figures, and
 * needs none.
 */
export async function overwriteFor(verb: string, which: Which, context: Context): Promise<Overwrite | undefined> {
  if (which.incident?.startsWith(BY_ID)) return undefined
  const turn = await openReader(context)
  return overwriteOf(verb, [await findIncident(which, sloCall('edit'), turn)], turn)
}
