// Works out which incidents a table would add or update, and words the preview of that.

import { type Block, bold, compact, list, spans, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { createPause, mapInSlices } from '../../lib/runtime/jobs.ts'
import { fieldsOf } from '../../store/incident-fields.ts'
import type { Edit, Incident, Origin } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Column } from '../../values/table/columns.ts'
import type { Answers } from '../../values/table/problems.ts'
import type { Row } from '../../values/table/table.ts'
import { revise } from '../incidents/figure-edits.ts'
import { editsOf } from '../record/confirmation.ts'
import { figuresText, incidentName, lengthText } from '../record/describe.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import { added, newEntry, newIncident, newReview, originOf } from '../record/rows.ts'
import { ALL_FIGURES } from '../record/saving/guard.ts'
import { mayLog, SET_EXAMPLE, slosMeant, writableSlo } from '../slos/choose.ts'
import { type Comparison, compareRows, rowText } from './compare.ts'
import { figuresOfRow, incidentLength, type NewIncident, ROW_KIND } from './flat-incident.ts'
import { type Batch, firstFew, type Plan, SHOWN } from './plan.ts'
import { pickedTexts, withPickedColumns } from './read/columns.ts'
import { type ParsedIncidentTable, readIncidents } from './read/incidents.ts'
import { parseTable } from './recognise.ts'

/** The edits for one outage, whose rows are on different SLOs if there are several. */
function outageEdits(rows: readonly NewIncident[], origin: Origin, reader: Reader): Edit[] {
  // The thread that took the file isn't the story of any of its outages.
  const review = { ...newReview(reader), thread: reader.viewer.isPrivate ? origin.thread : null }
  const incidents = rows.map((row) => {
    const details = { slo: row.slo, note: row.note, ...fieldsOf(row) }
    return newIncident(
      { ...figuresOfRow(row, reader.now), ...origin, ...details, review: review.id, isLogged: true },
      reader,
    )
  })
  const causes = [...new Set(compact(rows.map(({ cause }) => cause)))]
  const happenedAt = rows.find(({ detectedAt }) => detectedAt !== undefined)?.detectedAt
  const entries = compact([
    ...causes.map((cause) => newEntry({ review: review.id, kind: 'cause', text: cause }, reader)),
    happenedAt !== undefined && newEntry({ review: review.id, kind: 'detected', text: '', happenedAt }, reader),
  ])
  return [
    added('review', review),
    ...incidents.map((each) => added('incident', each)),
    ...entries.map((each) => added('line', each)),
  ]
}

async function additionsOf(rows: readonly NewIncident[], slo: SloRow | undefined, reader: Reader): Promise<Batch> {
  const origin = originOf(slo, reader)
  const outages = Map.groupBy(rows, (row) => row.outage || row)
  return {
    count: rows.length,
    edits: (await mapInSlices([...outages.values()], (outage) => outageEdits(outage, origin, reader))).flat(),
    lines: await mapInSlices(rows.toReversed(), (row) => `${sloOf(row, reader)?.name}: ${rowText(row, reader)}`),
  }
}

/** Such as "#3 on checkout becomes 50 minutes, today 14:02 (was 47 minutes, today 14:02)". */
export function updateLine({ before, after }: Edit<'incident'>, reader: Reader, verb: 'becomes' | 'is now'): string {
  const was = figuresText(before as Incident, reader.clock)
  const is = figuresText(after as Incident, reader.clock)
  return `${incidentName(after as Incident, reader)} ${verb} ${is} (was ${was})`
}

/** The edits that give logged incidents the figures of their rows. */
async function updatesOf({ updates }: Comparison, table: ParsedIncidentTable, uncached: Reader): Promise<Batch> {
  // Each revision looks at the bad news, so that's loaded once for all.
  const badNews = updates.length > 0 ? await uncached.queries.badNews(uncached.workspace) : []
  const reader = { ...uncached, queries: { ...uncached.queries, badNews: async () => badNews } }
  const plannedStarts = new Set(
    table.incidents.flatMap(({ planned, slo, startsAt }) => (planned ? `${slo} ${startsAt}` : [])),
  )
  const edits: Edit[] = []
  const pause = createPause()
  for (const updated of updates) {
    await pause()
    const before = updated.incident
    const { phases, failed, counts } = figuresOfRow(updated, reader.now)
    const staysPlanned = before.counts === 'planned' && plannedStarts.has(`${updated.slo} ${updated.startsAt}`)
    const values = {
      phases,
      ...(failed !== before.failed && { failed }),
      ...((staysPlanned || table.isNinesCsv) && { counts }),
    }
    edits.push(...(await revise(before, values, reader, ALL_FIGURES)))
  }
  const lines = await mapInSlices(editsOf('incident', { edits }), (edit) => updateLine(edit, reader, 'becomes'))
  return { count: updates.length, edits, lines }
}

/** The first few lines of a batch, and a count of the rest, such as "3 earlier ones". */
const firstLines = ({ lines }: Batch, rest: string): readonly string[] =>
  lines.length > SHOWN ? [...lines.slice(0, SHOWN), plural(lines.length - SHOWN, rest)] : lines

function previewBlocks(table: ParsedIncidentTable, compared: Comparison, additions: Batch, updates: Batch): Block[] {
  const known = table.incidents.length - additions.count - updates.count
  const items = [...firstLines(additions, 'earlier one'), ...firstLines(updates, 'more update')]
  const summary = text(
    'I found ',
    bold(plural(additions.count, 'new incident')),
    additions.count > 0 && ` (${totalText(compared.added)})`,
    updates.count > 0 && (known > 0 ? ', ' : ' and '),
    updates.count > 0 && bold(`${updates.count} to update`),
    known > 0 ? `, and ${known} known already.` : '.',
  )
  return compact([
    summary,
    items.length > 0 && list(items.map((item) => spans(item))),
    text(readingNotes(table, compared.outdated)),
  ])
}

/** Plans the import of a table. Throws an ImportQuestion if something is unclear, and a Refusal for a faulty table. */
export async function planIncidents(file: string, answers: Answers, reader: Reader): Promise<Plan> {
  const { columns } = answers
  const cells = withPickedColumns(parseTable(file, columns !== undefined), columns)
  if (reader.slos.length === 0)
    throw new Refusal(
      'no-slo',
      'Save the SLOs of these incidents first, and then send me the file again.',
      SET_EXAMPLE,
    )
  const { asker } = reader.context
  const usual = slosMeant(undefined, reader)
  const writable = usual.filter((slo) => mayLog(slo, asker))
  // A table without a column for the service would otherwise land on the only one that the asker may log on.
  const slos = writable.length > 1 ? writable : usual.map((slo) => writableSlo(slo, asker))
  const table = await readIncidents(cells, slos, reader.clock, answers)
  const compared = await compareRows(table, slos, answers, reader)
  const additions = await additionsOf(compared.added, slos[0], reader)
  const updates = await updatesOf(compared, table, reader)
  const remarks = compact([columns && `I read ${listText(pickedTexts(cells, columns))}.`, ...table.remarks])
  return {
    noun: 'incident',
    total: table.incidents.length,
    additions,
    updates,
    isCertain: table.isNinesCsv && !columns && updates.count + compared.outdated.length === 0,
    preview: previewBlocks({ ...table, remarks }, compared, additions, updates),
  }
}

/** Sums up the incidents, as in "1 hour 17 minutes in all, 1 planned, 1 still running". */
export function totalText(incidents: readonly NewIncident[]): string {
  const ended = incidents.filter(({ endsAt }) => endsAt !== null)
  const length = ended.reduce((sum, incident) => sum + incidentLength(incident, 0), 0)
  const planned = incidents.filter((each) => each.planned === ROW_KIND.planned).length
  const excluded = incidents.filter((each) => each.planned === ROW_KIND.excluded).length
  const running = incidents.length - ended.length
  return compact([
    length > 0 && `${lengthText(length)} in all`,
    planned > 0 && `${planned} planned`,
    excluded > 0 && `${excluded} excluded`,
    running > 0 && `${running} still running`,
  ]).join(', ')
}

const columnLabel = ({ name, index }: Column): string => (name ? quoted(name, 40) : `column ${index + 1}`)
const columnLabels = (columns: readonly Column[]): string =>
  listText(firstFew([...new Set(columns.map(columnLabel))], 25))

const rowsText = (rows: readonly Row[]) =>
  rows.length === 1 ? rows[0]?.where.toLowerCase() : plural(rows.length, 'row')

/** Says what was left out, assumed and used. */
function readingNotes(
  { used, unused, assumptions, remarks, leftOut }: ParsedIncidentTable,
  outdated: Comparison['outdated'],
): string {
  const kept = listText(firstFew(outdated.map(({ number }) => `#${number}`)))
  const omissions = [...leftOut].map(([why, rows]) => `${rowsText(rows)} (${why})`)
  const unusedText = unused.length > 0 ? ` I didn't use ${columnLabels(unused)}.` : ''
  const notes = [
    omissions.length > 0 && `I left out ${listText(firstFew(omissions))}.`,
    outdated.length > 0 &&
      `The file has other times for ${kept}. I kept what's logged, which you can change with /slo edit.`,
    remarks.join(' '),
    assumptions.slice(0, SHOWN).join(' '),
    assumptions.length > SHOWN && `I matched ${plural(assumptions.length - SHOWN, 'more name')} in the same way.`,
    used.length > 0 && `I used ${columnLabels(used)}.${unusedText}`,
  ]
  return notes.filter(Boolean).join('\n')
}
