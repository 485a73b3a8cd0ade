// /slo confirm, which logs unconfirmed incidents as they stand.

import { type Call, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { listText } from '../../../lib/format/text.ts'
import { amendingRefusal, Refusal } from '../../../lib/refusal.ts'
import type { Edit, Figures, Incident, Named } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName, nameKey, rivalsFor } from '../../../values/slo-names.ts'
import { type Draft, saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { impactOf, inSequence } from '../../record/phases.ts'
import { findIncidents, openReader, sloOf } from '../../record/reader.ts'
import { isOutdated, shownRefOf } from '../../record/refs.ts'
import { changed, naming } from '../../record/rows.ts'
import { isComplete, lacksImpact, mayOverlap } from '../../record/size.ts'
import { isOnAnySlo } from '../../slos/budget.ts'
import { sloMeant, writableSlo } from '../../slos/choose.ts'
import { phasesAsMeasured } from '../../slos/measured/size.ts'
import { sloEdit } from '../../slos/set.ts'
import { isLoggable } from '../../slos/unconfirmed.ts'
import { changeCall } from '../buttons.ts'
import { incidentConfirmation } from '../confirmation.ts'
import { exactPhases } from '../corrected-phases.ts'
import { candidatesToChange, listedIncidents, WHICH, type Which, whichIncident } from '../find.ts'
import { detailsOf, LOG_OPTIONS, type LogArgs } from './given.ts'
import { alreadyKnown } from './known.ts'

/** The SLOs that logging saves, by their services' keys. */
type NewSlos = Map<string, Edit<'slo'> & { readonly after: SloRow }>

/** The SLO on which an unconfirmed incident is logged. A service that only has a target gets one, which is added to `newSlos`. */
function sloToLogOn(incident: Incident, name: string | undefined, newSlos: NewSlos, turn: Turn): SloRow {
  const { service, objective } = incident
  const known = sloOf(incident, turn) ?? (service ? findName(service, turn.slos) : undefined)
  if (known) return writableSlo(known, turn.context.asker)
  // If the name may mean a saved SLO, that is settled first, so that the service doesn't get a second one.
  if (service && rivalsFor(service, turn.slos).length > 0) {
    return writableSlo(sloMeant(name ?? service, turn), turn.context.asker)
  }
  // Without a service, it goes on the SLO that is meant here, unless it has its own target and nobody names an SLO.
  if (!service && (name !== undefined || !objective)) return writableSlo(sloMeant(name, turn), turn.context.asker)
  if (!service) {
    throw new Refusal('missing', 'What was down? I need its name to save its SLO.', '/slo edit service=checkout')
  }
  if (!objective) {
    throw new Refusal('missing', `What's the SLO of ${service}? I need one to log on it.`, '/slo edit target=99.9')
  }
  const edit = newSlos.get(nameKey(service)) ?? sloEdit(service, objective, turn)
  newSlos.set(nameKey(service), edit)
  return edit.after
}

/** The exact figures to log. With `onlyFillsGaps`, `share=` answers the question for a missing impact, so stated ones stay. */
async function loggedFigures(
  incident: Incident,
  args: LogArgs,
  onlyFillsGaps: boolean,
  turn: Turn,
): Promise<Figures> {
  const impact = args.share === undefined ? null : impactOf(readImpact(args.share, turn.clock))
  const phases = (await phasesAsMeasured(incident, turn)).map((phase) => ({
    ...phase,
    share: onlyFillsGaps ? (phase.share ?? impact) : (impact ?? phase.share),
  }))
  const failed = args.failed ? Number(args.failed) : incident.failed
  const form = { label: 'Log it…', call: changeCall(incident) }
  const exact = amendingRefusal(
    () => exactPhases({ phases, failed }, turn.now, incident.number),
    (refusal) => (refusal.option ? refusal : refusal.offering([form])),
  )
  const isPlanned = args.planned === undefined ? incident.counts === 'planned' : args.planned === 'yes'
  return {
    phases: inSequence(exact),
    counts: isPlanned ? 'planned' : 'yes',
    failed,
  }
}

/**
 * The fields that logging may change without a Yes. Logging fills in what nobody had stated. That takes no question if its button
 * showed those figures, or Prometheus gives them.
 */
function fieldsAskedFor(args: LogArgs & Which, incident: Incident, turn: Turn): Named[] {
  if (isOutdated(args.incident, incident)) return []
  const isShown = args.incident === shownRefOf(incident)
  const measured = sloOf(incident, turn)?.indicator ? (['start', 'end', 'share'] as const) : []
  return compact([
    args.share && 'share',
    args.failed && 'failed',
    args.planned && 'counts',
    isShown && 'unknown',
    ...measured,
  ])
}

/** The draft that logs unconfirmed incidents, and saves an SLO for each service that only has a target. */
export async function loggingDraft(incidents: readonly Incident[], args: LogArgs, turn: Turn): Promise<Draft> {
  const newSlos: NewSlos = new Map()
  const edits: Edit[] = []
  const descriptions: string[] = []
  const onlyFillsGaps = incidents.some((each) => lacksImpact(each) && !sloOf(each, turn)?.indicator)
  for (const incident of incidents) {
    const figures = await loggedFigures(incident, args, onlyFillsGaps, turn)
    const { id } = sloToLogOn(incident, args.name, newSlos, turn)
    const values = {
      ...figures,
      ...detailsOf(args),
      slo: id,
      service: null,
      objective: null,
      isLogged: true,
    }
    edits.push(naming(fieldsAskedFor(args, incident, turn), changed('incident', incident, values)))
    descriptions.push(`${incidentName(incident, turn)} (${figuresText(figures, turn.clock)})`)
  }
  return { edits: [...edits, ...newSlos.values()], summary: `log ${listText(descriptions)}` }
}

/** The incidents to confirm. For an outage without an SLO, a name says where to log it, so the search is repeated without that. */
async function findMeant(which: Which, call: Call, turn: Turn): Promise<readonly Incident[]> {
  const mayLog = (incident: Incident): boolean => !incident.isLogged && mayWriteIncident(incident, turn)
  const lacksSlo = (incident: Incident): boolean =>
    isOnAnySlo(incident) || rivalsFor(incident.service, turn.slos).length > 0
  try {
    return await candidatesToChange(which, call, turn, mayLog)
  } catch (error) {
    if (!(error instanceof Refusal && which.name)) throw error
    const withoutName = await candidatesToChange({ ...which, name: undefined }, call, turn)
    if (withoutName.length > 0 && withoutName.every(lacksSlo)) return withoutName
    throw error
  }
}

/** What the same outage did to other SLOs, as far as that can be logged as it stands. */
async function onOtherSlos(incident: Incident, turn: Turn): Promise<Incident[]> {
  const ofReview = await findIncidents(turn, { review: incident.review })
  const isSameOutage = (each: Incident): boolean =>
    each.slo !== null && each.slo !== incident.slo && mayOverlap(each, incident)
  return ofReview.filter((each) => isSameOutage(each) && isLoggable(each, turn) && isComplete(each, turn.now))
}

export const confirm = subcommand({
  about: 'Log or confirm an outage',
  assistant: { kind: 'edit', usage: 'N (logs it, if the asker declares an incident or wants it logged)' },
  hidden: 'askable',
  changes: true,
  options: { incident: WHICH.incident, share: LOG_OPTIONS.share, name: LOG_OPTIONS.name },
  plumbing: { whole: optional(yesOrNo, 'Whether the same outage is logged on its other SLOs too') },
  wording: { plan: ({ incident, share }) => incident && `log ${incident}${share ? ` at ${share}` : ''}` },
  example: '/slo confirm 3',
  job: 'Record outages',
  unnamed: ['incident', 'share'],
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const call = sloCall('confirm', raw)
    const found = await findMeant(args, call, turn)
    const unconfirmed = found.filter(({ isLogged }) => !isLogged)
    if (unconfirmed.length === 0) throw alreadyKnown(`${listedIncidents(found, turn)} is logged already.`)
    if (new Set(unconfirmed.map(({ review }) => review)).size > 1) throw whichIncident(unconfirmed, call, turn)
    const others = args.whole ? await onOtherSlos(unconfirmed[0] as Incident, turn) : []
    const draft = await loggingDraft([...others, ...unconfirmed], args, turn)
    return incidentConfirmation(await saveChange(draft, turn), turn)
  },
})
