// Shows what was read from a table of incidents, and stores those that aren't logged yet.

import { viewerOf } from '../../../access/viewer.ts'
import type { Asker, Context } from '../../../declarations/context.ts'
import { quoted, Refusal } from '../../../declarations/refusal.ts'
import { type Block, bold, compact, list, spans, text } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { plural } from '../../../format/numbers.ts'
import { cut, listText } from '../../../format/text.ts'
import { privateTo } from '../../../store/audience.ts'
import { IMPORTED } from '../../../store/imports.ts'
import type { NewLine } from '../../../store/reviews.ts'
import type { SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { otherReaders } from '../../../values/slo-names.ts'
import type { Column } from '../../../values/table/columns.ts'
import type { Answers } from '../../../values/table/problems.ts'
import { localOf } from '../../../values/time.ts'
import { loadSlos, placeKey, requireChannelSlo, SET_EXAMPLE, slosMeant } from '../command-context.ts'
import { auditColumns, FIRST_REVISION, untilWritten } from '../history.ts'
import { incidentText, tookText } from '../incident.ts'
import { incidentLength } from '../ledger.ts'
import { type ParsedIncidentTable, readIncidents } from './incidents.ts'
import type { NewIncident } from './join.ts'
import { firstFew, type Plan, SHOWN } from './plan.ts'
import { parseTable } from './recognise.ts'
import { pickedTexts, withPickedColumns } from './unknown-layout.ts'

/**
 * Returns the key that recognises an incident as already logged. The key uses the start, so that an incident which was
 * ended or corrected after the export isn't added again. An incident without a time of day uses its day, because its
 * stored time depends on when it was logged, and by which release.
 */
const duplicateKey = ({ slo, startsAt, clocked }: NewIncident, zone: string): string =>
  `${slo} ${clocked ? startsAt : localOf(startsAt, zone).toPlainDate()}`

/** Reads a file of incidents into a plan with a preview, without storing anything yet. Throws a Doubt or a Refusal. */
export async function planIncidents(file: string, answers: Answers, context: Context): Promise<Plan> {
  const table = withPickedColumns(parseTable(file, answers.columns !== undefined), answers.columns)
  const { asker } = context
  if ((await loadSlos(context)).length === 0)
    throw new Refusal('no-slo', 'Save the SLOs of these incidents first, and then send me the file again.', SET_EXAMPLE)
  const slos = (await slosMeant(undefined, context)).map((slo) => requireChannelSlo(slo, asker))
  const clock = await clockOf({ ...context, thread: {} })
  const read = await readIncidents(table, slos, clock, answers)
  const picked = answers.columns ? [`I read ${listText(pickedTexts(table, answers.columns))}.`] : []
  const withNotes = slos.filter(({ id }) => read.incidents.some(({ slo, note }) => slo === id && note))
  const readers = withNotes[0] && otherReaders(withNotes, asker)
  const warning = readers ? [`${readers} will be able to read their notes.`] : []
  const reading = { ...read, remarks: [...picked, ...read.remarks, ...warning] }
  const store = await context.store()
  const where = placeKey(asker)
  // An export lists the latest first. Reversing it before the sort keeps the order of incidents that start together.
  const incidents = reading.incidents.toReversed().sort((a, b) => a.startsAt - b.startsAt)

  async function unknown(): Promise<readonly NewIncident[]> {
    // Two outages on one day look alike if they have no times, so each logged incident cancels only one row.
    const known = Map.groupBy(
      await store.slos.incidents(where.workspace, where.place, undefined, 0, Number.MAX_SAFE_INTEGER),
      (each) => duplicateKey(each, clock.zone),
    )
    return incidents.filter((each) => !known.get(duplicateKey(each, clock.zone))?.pop())
  }

  const fresh = await unknown()
  return {
    noun: 'incident',
    read: incidents.length,
    fresh: fresh.length,
    isCertain: reading.isNinesCsv && !answers.columns,
    preview: previewBlocks(reading, fresh, slos, clock),
    store: () =>
      untilWritten(async () => {
        // Read the last number first. If somebody adds an incident after this, our numbers clash, the write fails, and
        // we try again.
        const first = (await store.slos.lastNumber(where)) + 1
        const logged = { ...where, ...auditColumns(asker), ...FIRST_REVISION }
        const numbered = (await unknown()).map((each, at) => ({ ...each, number: first + at }))
        const rows = numbered.map(({ cause: _, detectedAt: __, outage, ...incident }) => ({
          ...incident,
          ...logged,
          // A copy in another channel isn't a part of the same outage.
          outage: outage && `${where.place}/${outage}`,
        }))
        const lines = numbered.flatMap((each) => reviewLines(each, asker))
        if (!(await store.imports.addIncidents(rows, lines))) return undefined
        return {
          added: rows.length,
          summary: totalText(rows),
          undo: { incidents: `${first}-${first + rows.length - 1}` },
        }
      }),
  }
}

/** The lines that begin an imported incident's review. */
function reviewLines(
  { number, cause, detectedAt }: NewIncident & { readonly number: number },
  asker: Asker,
): NewLine[] {
  const where = placeKey(asker)
  const line = {
    ...where,
    ...FIRST_REVISION,
    review: `${IMPORTED}${number}`,
    incidentPlace: where.place,
    incident: number,
    privateTo: privateTo(viewerOf(asker)),
    number: 1,
    zone: null,
    role: null,
    done: 0,
    setBy: asker.person,
    at: null,
  } as const
  return compact([
    cause && { ...line, kind: 'cause', text: cause, happenedAt: null },
    detectedAt !== undefined && { ...line, kind: 'detected', text: '', happenedAt: detectedAt },
  ])
}

/** Sums up the incidents, as in "1 hour 17 minutes in all, 1 planned, 1 still running". */
function totalText(incidents: readonly NewIncident[]): string {
  const length = incidents.reduce(
    (sum, each) => sum + (each.endsAt === null ? 0 : incidentLength({ ...each, number: 0 }, 0)),
    0,
  )
  const planned = incidents.filter((each) => each.planned).length
  const running = incidents.filter(({ endsAt }) => endsAt === null).length
  return [
    length && `${tookText(length)} in all`,
    planned && `${planned} planned`,
    running && `${running} still running`,
  ]
    .filter(Boolean)
    .join(', ')
}

const columnLabel = ({ name, index }: Column): string => (name ? quoted(name, 40) : `column ${index + 1}`)
const columnLabels = (columns: readonly Column[]): string =>
  listText(firstFew([...new Set(columns.map(columnLabel))], 25))

function previewBlocks(
  reading: ParsedIncidentTable,
  fresh: readonly NewIncident[],
  slos: readonly SloRow[],
  clock: Clock,
): Block[] {
  const { used, unused, assumptions, remarks, leftOut, incidents } = reading
  const known = incidents.length - fresh.length
  const line = (each: NewIncident): string =>
    `${slos.find(({ id }) => id === each.slo)?.name}: ${incidentText({ ...each, number: 0 }, clock)}${each.note && ` – ${cut(each.note, 80)}`}`
  const items = [
    ...fresh.slice(-SHOWN).reverse().map(line),
    ...(fresh.length > SHOWN ? [plural(fresh.length - SHOWN, 'earlier one')] : []),
  ]
  const left = [...leftOut].map(
    ([why, rows]) => `${rows.length === 1 ? rows[0]?.where.toLowerCase() : plural(rows.length, 'row')} (${why})`,
  )
  const notes = [
    left.length > 0 && `I left out ${listText(firstFew(left))}.`,
    remarks.join(' '),
    assumptions.slice(0, SHOWN).join(' '),
    assumptions.length > SHOWN && `I matched ${plural(assumptions.length - SHOWN, 'more name')} in the same way.`,
    used.length > 0 &&
      `I used ${columnLabels(used)}.${unused.length > 0 ? ` I didn't use ${columnLabels(unused)}.` : ''}`,
  ]
  return [
    text(
      'I found ',
      bold(plural(fresh.length, 'new incident')),
      fresh.length > 0 ? ` (${totalText(fresh)})` : '',
      known > 0 ? `, and ${known} known already.` : '.',
    ),
    ...(items.length > 0 ? [list(items.map((each) => spans(each)))] : []),
    text(notes.filter(Boolean).join('\n')),
  ]
}
