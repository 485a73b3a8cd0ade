// /slo hours, which shows an SLO's service hours, maintenance and holidays in a form, and saves that.

import { sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import type { Field, Reply } from '../../../core/reply.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { possessive } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { openReader } from '../../record/reader.ts'
import { ownSloMeant } from '../choose.ts'
import { buildSloAnswer } from '../definition.ts'
import { note, sloName } from '../options.ts'
import { askedText, keepsZone, NONE, SCHEDULE_OPTIONS, scheduleOf } from './change.ts'
import { dayAt, weekAt } from './schedule.ts'

/** An SLO's hours and maintenance of today, and its holidays split into those to come, which the form shows, and past ones. */
function currentOf(slo: SloRow, now: Ms) {
  const schedule = scheduleOf(slo, slo.zone)
  const { hours = '', maintenance = '' } = weekAt(schedule, now)
  const today = dayAt(now, schedule)
  const { past = [], coming = [] } = Object.groupBy(schedule.holidays, (day) => (day < today ? 'past' : 'coming'))
  return { hours, maintenance, coming, past }
}

const FIELDS = [
  { name: 'hours', label: 'Service hours, or empty for all', placeholder: 'Mon-Fri 08:00-18:00' },
  { name: 'maintenance', label: 'Weekly maintenance windows', placeholder: 'Sun 02:00-04:00' },
  { name: 'holidays', label: 'Holidays to come', placeholder: '2027-05-06, 2027-05-17' },
  { name: 'zone', label: 'Time zone', placeholder: 'Europe/Berlin' },
  { name: 'from', label: 'First day, or empty for the whole window', placeholder: 'today' },
] as const

export const hours = subcommand({
  about: 'A form for service hours, maintenance and holidays',
  hidden: 'askable',
  options: {
    name: optional(sloName, 'Which SLO'),
    ...SCHEDULE_OPTIONS,
    holidays: { ...SCHEDULE_OPTIONS.holidays, about: 'Dates to add' },
  },
  example: '/slo hours',
  job: 'Set up',
  unnamed: ['name', 'hours'],
  async run({ name, ...given }, context, raw): Promise<Reply> {
    const reader = await openReader(context)
    const { clock } = reader
    const slo = ownSloMeant(name, reader)
    const current = currentOf(slo, reader.now)
    const holidays = given.holidays?.length === 0 ? [] : [...current.coming, ...(given.holidays ?? [])]
    const askersZone = clock.isAssumed ? '' : clock.zone
    const values = {
      hours: given.hours ?? current.hours,
      maintenance: given.maintenance ?? current.maintenance,
      holidays: [...new Set(holidays)].sort().join(', '),
      zone: given.zone ?? (keepsZone(slo) ? slo.zone : askersZone),
      from: '',
    }
    const fields = FIELDS.map(
      (field): Field => ({ ...field, optional: true, ...(values[field.name] && { value: values[field.name] }) }),
    )
    const about = askedText(given)
      ? `I've filled in ${askedText(given)} for ${slo.name}. Nothing changes until you save the form.`
      : `${possessive(slo.name)} budget goes by its service hours, less maintenance and holidays.`
    const save = shownFor([slo.revision], sloCall('save-hours', { name: slo.name }))
    return {
      blocks: [context.form('Set the hours', about, fields, save, sloCall('hours', { ...raw, name: slo.name }))],
      answer: buildSloAnswer(slo, 'asked', clock.now),
    }
  },
})

/** A form field's value for /slo set, or undefined if it was left alone, so that it can't undo a change that begins later. */
const ifEdited = (sent: string | undefined, shown: string, ifEmptied = NONE): string | undefined =>
  (sent ?? '') === shown ? undefined : (sent ?? ifEmptied)

export const saveHours = subcommand({
  about: "Save the form's hours",
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: {
    name: needed(sloName, 'Which SLO'),
    hours: optional(note, 'Its service hours'),
    maintenance: optional(note, 'Its maintenance windows'),
    holidays: optional(note, 'Its holidays to come'),
    zone: optional(note, 'Their time zone'),
    from: optional(note, 'Their first day'),
  },
  async run({ name, zone, from, ...sent }, context): Promise<Reply> {
    const reader = await openReader(context)
    const slo = ownSloMeant(name, reader)
    if (!isAsShown([slo.revision], context))
      throw new Refusal('changed-since', `${slo.name} has changed since you opened this form. Open it again.`)
    const current = currentOf(slo, reader.now)
    const edited = {
      hours: ifEdited(sent.hours, current.hours),
      maintenance: ifEdited(sent.maintenance, current.maintenance),
      // "none" would take the past holidays too.
      holidays: ifEdited(sent.holidays, current.coming.join(', '), current.past.at(-1)),
    }
    const isMoved = keepsZone(slo) && zone !== undefined && zone !== slo.zone
    if (!isMoved && !Object.values(edited).some(Boolean))
      throw new Refusal('changed-since', `That's what ${slo.name} has already, so I've changed nothing.`)
    return delegateTo(sloCall('set', { name: slo.name, ...edited, zone, from }), context)
  },
})
