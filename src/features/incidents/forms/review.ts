// The one form for a known review. It shows all that the record has: the outage, its entries and its actions.

import { type Call, defined, sloCall } from '../../../core/call.ts'
import { type Block, compact, type Field } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { capitalized, listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { filledFields, mapFields } from '../../../store/incident-fields.ts'
import type { Incident } from '../../../store/record.ts'
import { dateTimeText } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { loadReview, type SeenReview } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { changeCall, reviewFormCall } from '../buttons.ts'
import { detectionOf, latestOf, titleEntryOf } from '../detection.ts'
import { findIncident, findReview, type Which } from '../find.ts'
import { BOXES, entryBoxes, openPage } from './entry-boxes.ts'
import { checksum, figureFields, hasUnknownImpact, valuesOf, zoneText } from './open.ts'

/** The form's fields of one line each, with their labels in a box that holds them all. */
const SHORT = {
  name: 'SLO',
  when: 'When',
  share: 'Impact',
  detected: 'Noticed',
  title: 'Title',
  ...mapFields(capitalized),
  repeats: 'Repeats',
  note: 'Note',
} as const

export type Short = keyof typeof SHORT
export type ShortValues = { readonly [Name in Short]?: string | undefined }
export const SHORT_NAMES = Object.keys(SHORT) as Short[]

/** Whether all short fields have to share one box, because the platform allows five fields and the entries take four. */
export const hasOneBox = ({ context }: Turn): boolean =>
  (context.asker.mostFields ?? Infinity) < SHORT_NAMES.length + Object.keys(BOXES).length

/** What the form's one-line fields show at first, such as the SLO, the times and the title. */
function shortValues(incident: Incident, { incidents, entries }: SeenReview, turn: Turn): ShortValues {
  const { zone, isAssumed } = turn.clock
  const detected = detectionOf({ incidents, all: incidents, entries })?.happenedAt
  const repeated = latestOf(entries.filter(({ kind }) => kind === 'repeats'))
  return {
    ...valuesOf(incident, turn),
    detected: detected === undefined ? '' : `${dateTimeText(detected, zone)}${isAssumed ? ' UTC' : ''}`,
    title: titleEntryOf(entries)?.text,
    ...filledFields(incident),
    repeats: repeated?.repeats ? repeated.text : '',
    note: incident.note,
  }
}

const PLACEHOLDERS: ShortValues = { detected: '14:10', repeats: 'The number of an earlier outage with this cause' }

/** The fields above the boxes of entries. With `needsFigures`, the SLO, the times and an unknown impact must be filled in. */
function shortFields(values: ShortValues, needsFigures: boolean, incident: Incident, turn: Turn): Field[] {
  // Only `/slo log` and alerts write a note, and a new one belongs among the entries.
  const names = SHORT_NAMES.filter((name) => name !== 'note' || values.note)
  if (hasOneBox(turn)) {
    const value = names.map((name) => `${SHORT[name]}: ${values[name] ?? ''}`).join('\n')
    return [{ name: 'outage', label: 'The outage', long: true, value }]
  }
  const [slo, when, impact] = figureFields(values, turn)
  const { optional: _, ...unknownImpact } = { ...impact, label: 'Share of users or requests' }
  const mayStayEmpty = (field: Field): Field => (needsFigures ? field : { ...field, optional: true })
  const plainField = (name: Short): Field => ({
    name,
    label: SHORT[name],
    optional: true,
    ...defined({ value: values[name] || undefined, placeholder: PLACEHOLDERS[name] }),
  })
  return [
    values.name ? slo : mayStayEmpty(slo),
    values.when ? when : mayStayEmpty(when),
    hasUnknownImpact(incident) ? mayStayEmpty(unknownImpact) : impact,
    ...names.filter((name) => !['name', 'when', 'share'].includes(name)).map(plainField),
  ]
}

/** Parses the one box that holds all short fields, such as "SLO: checkout" and "Impact: 30%". A deleted row changes nothing. */
export function readOneBox(box = ''): ShortValues {
  const rows = compact(box.split('\n').map((row) => row.trim())).map((row) => {
    const [label = ''] = row.split(':', 1)
    const name = SHORT_NAMES.find((each) => SHORT[each].toLowerCase() === label.trim().toLowerCase())
    if (name) return [name, row.slice(label.length + 1).trim()]
    const message = `I can't place ${quoted(row)}. The labels there are ${listText(Object.values(SHORT))}.`
    throw new Refusal('bad-choice', message).at('outage')
  })
  return Object.fromEntries(rows)
}

/** The form for a whole review: the named incident's, or else the thread's. With `logs`, sending it logs an unconfirmed outage. */
export async function reviewForm(which: Which, call: Call, turn: Turn, { logs }: { logs: boolean }): Promise<Block> {
  const named = which.incident === undefined ? undefined : await findIncident(which, call, turn, { isChange: true })
  const seen = named ? ((await loadReview(turn, named.review)) as SeenReview) : await findReview(which, call, turn)
  const incident = named ?? seen.incidents.findLast((each) => mayWriteIncident(each, turn))
  const page = await openPage(seen, turn)
  const boxes = entryBoxes(page)
  const isLogging = logs && incident?.isLogged === false
  const showsOutage = incident && (logs || mayWriteIncident(incident, turn))
  const values = showsOutage ? shortValues(incident, seen, turn) : undefined
  const figuresWithoutField = incident && !values?.when ? ` (${figuresText(incident, turn.clock)})` : ''
  const about = compact([
    incident &&
      `Sending this ${isLogging ? 'logs' : 'changes'} ${incidentName(incident, turn)}${figuresWithoutField}.`,
    'Each line of a box is one entry.',
    zoneText(turn.clock),
    boxes.leftOut > 0 &&
      `There's no room for ${plural(boxes.leftOut, 'more entry', 'more entries')}, so use /slo line for those.`,
  ]).join(' ')
  const send = sloCall('save-review', {
    incident: incident && shownRefOf(incident),
    review: incident ? undefined : seen.review.id,
    // These checksums let saving tell which fields somebody has edited.
    values: values && SHORT_NAMES.map((name) => checksum(page.named(values[name] ?? ''))).join('.'),
    rows: boxes.shown,
    logs: isLogging ? 'yes' : undefined,
  })
  const outageFields = incident && values ? shortFields(values, isLogging, incident, turn) : []
  const fields = [...outageFields, ...boxes.fields]
  const reopen = logs && incident ? changeCall(incident) : reviewFormCall(incident)
  return turn.context.form(isLogging ? 'Log the incident' : 'Change the review', about, fields, send, reopen)
}
