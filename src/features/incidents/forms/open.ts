// This folder has the forms for an outage: a new one's, and the one for a whole review. A form's call saves what comes back.
// This file has the fields that they share, and opens the forms for a new outage:
//
//   newOutageForm({ when: '14:02-14:49' }, turn) // "Log an incident", with those times and the channel's SLO filled in

import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { type Block, compact, type Field, type Reply, START_FORM } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { clean } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { mul, ratio, toNumber } from '../../../lib/math/rational.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Impact, Incident, Phase } from '../../../store/record.ts'
import { printPhase } from '../../../values/outage/options.ts'
import { printChange, printImpact } from '../../../values/outage/print.ts'
import { isoDayOf } from '../../../values/time.ts'
import { toLocalTimesText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { serviceOf } from '../../record/describe.ts'
import { openReader, type Reader, threadReview } from '../../record/reader.ts'
import { originOf } from '../../record/rows.ts'
import { hasTimes, impactRatio, isOpen } from '../../record/size.ts'
import { mayLog, sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'

export interface Values {
  readonly name?: string | undefined
  readonly when?: string | undefined
  readonly share?: string | undefined
}

function impactValue(impact: Impact | null): string {
  if (!impact) return ''
  const percent = toNumber(mul(impactRatio(impact.value), ratio(100)))
  return printImpact(omitUndefined({ percent, of: impact.of })) ?? ''
}

/** A phase's times as somebody would type them, so that the form can parse them again: a day and a length, or a range. */
function timeValue(phase: Phase, { zone, isAssumed }: Clock): string {
  if (phase.kind === 'untimed')
    return printChange({ day: isoDayOf(phase.day, zone), seconds: (phase.length ?? 0) / 1000 })
  const length = isOpen(phase)
    ? { seconds: 0, running: true as const }
    : { seconds: (phase.end - phase.start) / 1000 }
  return printPhase({ from: phase.start, ...length }, zone, isAssumed ? ' UTC' : '')
}

/** An incident's SLO, times and impact as a form shows them, so that they can be read back. */
export function valuesOf(incident: Incident, reader: Reader): Values {
  const times = incident.phases.map((phase) => timeValue(phase, reader.clock))
  const impacts = incident.phases.map(({ share }) => impactValue(share))
  const hasOneImpact = new Set(impacts).size === 1
  const phases = hasOneImpact ? times : times.map((time, at) => `${time} ${impacts[at]}`.trim())
  return {
    name: serviceOf(incident, reader),
    // Sending the form would turn a last sign of trouble into an end.
    when: hasTimes(incident, reader.now) ? phases.join('; ') : '',
    share: hasOneImpact ? impacts[0] : '',
  }
}

export const hasUnknownImpact = ({ phases }: Incident): boolean => phases.some(({ share }) => share === null)

/**
 * A short digest of a text that a form has shown. A field that comes back with the same one was left alone, and so mustn't undo
 * what somebody else has changed meanwhile.
 */
export const checksum = (value = ''): string => crc32(clean(value).trim()).toString(36)

export const formAnswer = z.strictObject({ type: z.literal('review-form') })

export const prefilled = (field: Field, value: string | undefined): Field => (value ? { ...field, value } : field)

export const formCall = (raw: Raw): Call => sloCall('log-form', raw)
export const sendCall = (raw: Raw): Call => sloCall('send-form', raw)

export const zoneText = ({ zone, isAssumed }: Clock): string =>
  isAssumed ? 'Give the times a zone, such as UTC.' : `Times are in ${zoneLabel(zone)}.`

const MOST_CHOICES = 25

/** A menu of the SLOs that the asker may log on, or a text field if there's only one or there are too many. */
function sloField(value: string | undefined, { slos, context }: Turn): Field {
  const names = slos.filter((slo) => mayLog(slo, context.asker)).map(({ name }) => name)
  const field = { name: 'name', label: 'SLO', ...(value && { value }) }
  const fitsMenu = names.length > 1 && names.length <= MOST_CHOICES
  if (!fitsMenu || (value && !names.includes(value))) return field
  return { ...field, picks: 'choice', options: names.map((name) => ({ label: name, value: name })) }
}

/** The five fields of a new outage, since some platforms allow no more. A `note` is an alert's name, and replaces the cause. */
export function fieldsFor(
  { cause, note, ...figures }: Values & { cause?: string | undefined; note?: string },
  turn: Turn,
): Field[] {
  const causeField: Field = { name: 'cause', label: 'Cause', placeholder: 'Database failover', optional: true }
  return [
    ...figureFields(figures, turn),
    note ? { name: 'note', label: 'Note', optional: true, value: note } : prefilled(causeField, cause),
    {
      name: 'actions',
      label: 'Actions, one on each line',
      placeholder: 'Add a failover test (Tom) by Friday',
      long: true,
      optional: true,
    },
  ]
}

/** The SLO, the times and the impact. */
export function figureFields({ name, when, share }: Values, turn: Turn): [Field, Field, Field] {
  const times = { name: 'when', label: 'When it was down', placeholder: 'yesterday 14:02-14:49, or since 14:02' }
  const impact = { name: 'share', label: 'Percentage, if not everybody was hit', placeholder: '30% of requests' }
  return [sloField(name, turn), prefilled(times, when), prefilled({ ...impact, optional: true }, share)]
}

/** The SLO of the thread's review, or else the channel's, if there's only one. */
async function likelySlo(turn: Turn): Promise<string | undefined> {
  const incidents = (await threadReview(turn))?.incidents.filter(({ slo }) => slo !== null) ?? []
  const ofThread = [...new Set(incidents.map((each) => serviceOf(each, turn)))]
  const names = ofThread.length > 0 ? ofThread : usualSlos(turn.slos, turn.viewer.place).map(({ name }) => name)
  return names.length === 1 ? names[0] : undefined
}

/** The form "Log an incident", filled in with the options that were typed. Those that it has no field for go along with its call. */
export async function newOutageForm(raw: Raw, turn: Turn): Promise<Block> {
  const { context, clock } = turn
  const { name: typedName, when, phases, share, note: cause, ...others } = raw
  const meant = typedName ?? (await likelySlo(turn))
  // Whoever can't log here should hear that before they fill anything in.
  const leavesChoice = meant === undefined && turn.slos.length > 0
  const name = leavesChoice ? undefined : writableSlo(sloMeant(meant, turn), context.asker).name
  const fields = fieldsFor({ name, when: toLocalTimesText(when ?? phases ?? '', clock), share, cause }, turn)
  const about = `I'll log it when you send this. ${zoneText(clock)}`
  return context.form('Log an incident', about, fields, sendCall(others), formCall(raw))
}

const TARGET_FIELD: Field = { name: 'target', label: 'Its SLO, if it has one', placeholder: '99.9', optional: true }

export const startReview = subcommand({
  about: 'A form to start an incident review',
  hidden: 'askable',
  options: {},
  answers: [formAnswer],
  async run(_, context): Promise<Reply> {
    const turn = await openReader(context)
    // A direct chat goes on for years, so it takes one review after another.
    if (!context.asker.direct && (await threadReview(turn))?.incidents.length) {
      const message = "There's a review here already. Begin the next one in a new thread, or start over."
      const startOver = { label: 'Start over', call: sloCall('start-over') }
      throw new Refusal('which', message, '/slo review').offering([startOver])
    }
    // A guest's unconfirmed outage would only count in its thread, so without one it has to be logged.
    const { audience, thread } = originOf(undefined, turn)
    if (audience === 'thread' && thread === null) return delegateTo(formCall({}), context)
    const service = await likelySlo(turn)
    const [, when, impact] = figureFields({}, turn)
    const fields = compact<Field>([
      prefilled({ name: 'service', label: 'Service', placeholder: 'checkout' }, service),
      when,
      impact,
      turn.slos.length === 0 && TARGET_FIELD,
    ])
    const about = `It stays unconfirmed until somebody logs it, and you can add the rest later. ${zoneText(turn.clock)}`
    return formReply(context.form(START_FORM, about, fields, sloCall('tell'), sloCall('start-review')))
  },
})
