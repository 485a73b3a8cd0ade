// Works out which incidents a table would add or update, and shows that.

import { type Block, bold, compact, list, spans, text } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { createPause, mapInSlices } from '../../lib/runtime/time-slices.ts'
import { fieldsOf } from '../../store/incident-fields.ts'
import type { Edit, Incident, Origin } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Answers } from '../../values/table/problems.ts'
import { revise } from '../incidents/figure-edits.ts'
import { editsOf } from '../record/confirmation.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import { added, newEntry, newIncident, newReview, originOf } from '../record/rows.ts'
import { ALL_FIGURES } from '../record/saving/guard.ts'
import { mayLog, SET_EXAMPLE, slosMeant, writableSlo } from '../slos/choose.ts'
import { type Compared, compareRows, rowText } from './compare.ts'
import { figuresOfRow } from './convert.ts'
import type { Batch, Plan } from './plan.ts'
import { SHOWN } from './read/first-few.ts'
import { type ParsedIncidentTable, readIncidents } from './read/incidents.ts'
import type { NewIncident } from './read/join.ts'
import { readingNotes, totalText } from './read/notes.ts'
import { parseTable } from './read/recognise.ts'
import { pickedTexts, withPickedColumns } from './read/unknown-layout.ts'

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

async function updatesOf({ updates, logged }: Compared, table: ParsedIncidentTable, given: Reader): Promise<Batch> {
  // Each revision looks at the bad news, so that's loaded once for all.
  const badNews = updates.length > 0 ? await given.queries.badNews(given.workspace) : []
  const reader = { ...given, queries: { ...given.queries, badNews: async () => badNews } }
  const plannedStarts = new Set(
    table.incidents.flatMap(({ planned, slo, startsAt }) => (planned ? `${slo} ${startsAt}` : [])),
  )
  const edits: Edit[] = []
  const pause = createPause()
  for (const { updated } of updates) {
    await pause()
    const before = logged.get(updated.number) as Incident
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

const someOf = ({ lines }: Batch, rest: string): string[] =>
  lines.length > SHOWN ? [...lines.slice(0, SHOWN), plural(lines.length - SHOWN, rest)] : [...lines]

function preview(table: ParsedIncidentTable, compared: Compared, additions: Batch, updates: Batch): Block[] {
  const known = table.incidents.length - additions.count - updates.count
  const items = [...someOf(additions, 'earlier one'), ...someOf(updates, 'more update')]
  const found = text(
    'I found ',
    bold(plural(additions.count, 'new incident')),
    additions.count > 0 && ` (${totalText(compared.added)})`,
    updates.count > 0 && (known > 0 ? ', ' : ' and '),
    updates.count > 0 && bold(`${updates.count} to update`),
    known > 0 ? `, and ${known} known already.` : '.',
  )
  return compact([
    found,
    items.length > 0 && list(items.map((item) => spans(item))),
    text(readingNotes(table, compared.outdated)),
  ])
}

/** Throws an ImportQuestion if something is unclear, and a Refusal for a faulty table. */
export async function planIncidents(file: string, answers: Answers, reader: Reader): Promise<Plan> {
  const { columns } = answers
  const cells = withPickedColumns(parseTable(file, columns !== undefined), columns)
  if (reader.slos.length === 0)
    throw new Refusal('no-slo', 'Save the SLOs of these incidents first, and then send me the file again.', SET_EXAMPLE)
  const { asker } = reader.context
  const usual = slosMeant(undefined, reader)
  const open = usual.filter((slo) => mayLog(slo, asker))
  // A table without a column for the service would otherwise land on the only open one.
  const slos = open.length > 1 ? open : usual.map((slo) => writableSlo(slo, asker))
  const table = await readIncidents(cells, slos, reader.clock, answers)
  const compared = await compareRows(table, slos, answers, reader)
  const additions = await additionsOf(compared.added, slos[0], reader)
  const updates = await updatesOf(compared, table, reader)
  const remarks = compact([columns && `I read ${listText(pickedTexts(cells, columns))}.`, ...table.remarks])
  return {
    noun: 'incident',
    read: table.incidents.length,
    additions,
    updates,
    isCertain: table.isNinesCsv && !columns && updates.count + compared.outdated.length === 0,
    preview: preview({ ...table, remarks }, compared, additions, updates),
  }
}
