// /slo exclude and /slo include: a decision takes an outage out of the budget, or counts it again.

import { type Call, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import { noPlaceFor } from '../../core/grammar/subcommand-values.ts'
import { optional } from '../../core/option.ts'
import { formReply } from '../../core/replies/blocks.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Edit, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { saveChange } from '../record/change.ts'
import type { Turn } from '../record/confirmation.ts'
import { checkTimes } from '../record/phases.ts'
import { openReader, sloOf } from '../record/reader.ts'
import { idIn, isOutdated } from '../record/refs.ts'
import { changed } from '../record/rows.ts'
import { findGains } from '../slos/gains.ts'
import { phasesAsMeasured } from '../slos/measured/size.ts'
import { asReason, reasonKind, sloName } from '../slos/options.ts'
import { overwriteFor } from './buttons.ts'
import { exactPhases } from './corrected-phases.ts'
import { askIfResultTurns, revise } from './figure-edits.ts'
import { type Fits, findIncident, listedWithFigures, WHICH, type Which } from './find.ts'
import { freeText } from './options.ts'
import { revisionConfirmation } from './revision-confirmation.ts'
import { incidentsAndReason } from './typed.ts'

const INCIDENT = { ...WHICH.incident, about: 'Such as 3, or "3, 4"' }
const NAME = optional(sloName, 'Which SLO')

/** Finds each incident of a list such as "3, 4", or else the one that any other value means. */
function findEach({ incident, name }: Which, call: Call, turn: Turn, fits: Fits): Promise<Incident[]> {
  const isList = incident !== undefined && /^[#\d, ]+$/.test(incident)
  const refs = new Set(isList ? incident.split(/[, ]+/).filter(Boolean) : [incident])
  return Promise.all(
    [...refs].map((ref) => findIncident({ incident: ref, name }, call, turn, { isChange: true, fits })),
  )
}

/** Whether the call names its incidents by their id, as only a button does. */
const comesFromButton = ({ incident }: Which, incidents: readonly Incident[]): boolean =>
  incidents.every(({ id }) => incident !== undefined && idIn(incident) === id)

/** The form that asks for a reason, since excluding these outages would open the gate for the SLOs in `gaining`. */
function reasonForm({ incident }: Which, outages: string, gaining: readonly SloRow[], { context }: Turn): Reply {
  const names = listText(gaining.map(({ name }) => name))
  const about = `Not counting ${outages} leaves ${names} enough budget for a deploy. That needs a reason, which reports will show with your name.`
  const fields = [{ name: 'reason', label: "Why shouldn't it count?", placeholder: 'It was a false alarm' }]
  return formReply(context.form("Don't count it", about, fields, sloCall('exclude', { incident, explained: 'yes' })))
}

/** Excludes an incident. An unconfirmed one on a measured SLO is logged too, with the times that Prometheus has. */
async function excludingEdits(incident: Incident, which: Which, turn: Turn): Promise<Edit[]> {
  const askedFor = isOutdated(which.incident, incident) ? [] : (['counts'] as const)
  if (incident.isLogged || !sloOf(incident, turn)?.indicator) {
    return revise(incident, { counts: 'excluded' }, turn, askedFor)
  }
  // Leaving errors out of a measured budget takes exact times.
  const phases = exactPhases({ ...incident, phases: await phasesAsMeasured(incident, turn) }, turn.now)
  return revise(incident, { counts: 'excluded', phases, isLogged: true }, turn, askedFor)
}

export const exclude = subcommand({
  about: 'Stop counting an outage',
  assistant: { kind: 'edit', usage: "N reason= (it happened, but shouldn't count)" },
  hidden: 'askable',
  changes: true,
  options: { incident: INCIDENT, reason: optional(reasonKind, 'Why'), name: NAME },
  plumbing: { explained: optional(freeText, 'Its form or its question has said what it does') },
  example: '/slo exclude 3 our contract leaves out the CDN',
  job: 'Decide',
  unnamed(words): Call {
    const { rest, ...which } = incidentsAndReason(words)
    return sloCall('exclude', { ...which, reason: asReason(rest) })
  },
  overwrites: (args, context): Promise<Overwrite | undefined> => overwriteFor('exclude', args, context),
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    // Excluding a logged incident is its own team's decision.
    const mayExclude: Fits = ({ isLogged, place }) => !isLogged || place === turn.viewer.place
    const named = await findEach(args, sloCall('exclude', raw), turn, mayExclude)
    const incidents = named.filter(({ counts }) => counts !== 'excluded')
    if (incidents.length === 0) throw new Refusal('changed-since', "That's excluded already.")
    const edits = await Promise.all(incidents.map((incident) => excludingEdits(incident, args, turn)))
    const draft = {
      edits: edits.flat(),
      summary: `exclude ${listedWithFigures(incidents, turn)}`,
      reason: args.reason,
    }
    const isBarePress = !args.reason && comesFromButton(args, incidents)
    // An outage that lacks a figure has spent nothing yet, so one press settles it.
    const gains = isBarePress ? await findGains(draft.edits, turn) : []
    const gaining = gains.flatMap(({ slo, enoughBy }) => (enoughBy && enoughBy !== 'withUnconfirmed' ? slo : []))
    if (gaining.length > 0) return reasonForm(args, listedWithFigures(incidents, turn), gaining, turn)
    // "Don't count it" answers whether a report was an outage at all, so it isn't asked about again.
    const isDismissal = isBarePress && incidents.every(({ isLogged }) => !isLogged)
    if (!isDismissal && !args.explained) await askIfResultTurns(draft, turn)
    return revisionConfirmation(await saveChange(draft, turn), turn)
  },
})

export const include = subcommand({
  about: 'Count it again',
  assistant: { kind: 'edit' },
  hidden: 'askable',
  changes: true,
  options: { incident: INCIDENT, name: NAME },
  example: '/slo include 3',
  job: 'Decide',
  unnamed(words): Call {
    const { rest, ...which } = incidentsAndReason(words)
    if (rest !== '' && rest !== 'again') throw noPlaceFor(rest, '/slo include 3')
    return sloCall('include', which)
  },
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const isUncounted: Fits = ({ counts }) => counts !== 'yes'
    const incidents = (await findEach(args, sloCall('include', raw), turn, isUncounted)).filter(isUncounted)
    if (incidents.length === 0) throw new Refusal('changed-since', 'That counts already.')
    for (const each of incidents) checkTimes({ ...each, counts: 'yes' }, turn.now)
    const edits = incidents.map((each) => changed('incident', each, { counts: 'yes' }))
    const summary = `count ${listedWithFigures(incidents, turn)} again`
    return revisionConfirmation(await saveChange({ edits, summary }, turn), turn)
  },
})
