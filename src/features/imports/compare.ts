// Compares a table's rows with the logged incidents, and asks if a row only resembles one.

import { compact } from '../../core/reply.ts'
import { plural } from '../../lib/format/numbers.ts'
import { cut } from '../../lib/format/text.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { type Answers, ImportQuestion } from '../../values/table/problems.ts'
import { figuresText, incidentLine } from '../record/describe.ts'
import { findIncidents, type Reader } from '../record/reader.ts'
import { figuresOfRow, flatten } from './convert.ts'
import type { FlatIncident } from './flat-incident.ts'
import type { ParsedIncidentTable } from './read/incidents.ts'
import type { NewIncident } from './read/join.ts'
import { type Comparison, compareWithLog } from './read/known.ts'
import { MAY_SAY_PLANNED } from './read/notes.ts'

export interface Compared extends Comparison {
  /** The logged incidents, by the numbers that the comparison has for them. */
  readonly logged: ReadonlyMap<number, Incident>
}

export const rowText = (row: NewIncident, { clock, now }: Reader): string =>
  `${figuresText(figuresOfRow(row, now), clock)}${row.note && ` – ${cut(row.note, 80)}`}`

/** What each incident was before somebody corrected it, by its id. What an Undo took back doesn't count, so it can be imported again. */
async function earlierVersions(
  slos: readonly SloRow[],
  { queries, workspace }: Reader,
): Promise<ReadonlyMap<string, FlatIncident[]>> {
  const act = ['edit', 'exclude', 'include']
  const place = [...new Set(slos.map((slo) => slo.place))]
  const filter = { workspace, place, kind: 'incident', act, isWaiting: false, undoes: null } as const
  const versions = (await queries.find('entry', filter)).map(({ before }) => before as Incident | null)
  const byId = Map.groupBy(
    compact(versions).filter(({ isLogged }) => isLogged),
    ({ id }) => id,
  )
  return new Map([...byId].map(([id, earlier]) => [id, earlier.map((each) => ({ phases: null, ...flatten(each) }))]))
}

/** Two incidents from before 3.0 may have the same number. The later one then goes by one that no incident has. */
function byDistinctNumber(incidents: readonly Incident[]): ReadonlyMap<number, Incident> {
  const all = new Map<number, Incident>()
  for (const [at, each] of incidents.entries()) all.set(all.has(each.number) ? -at : each.number, each)
  return all
}

/** @param more how many further rows resemble a logged incident */
function askIfSame(
  row: NewIncident,
  [number, incident]: readonly [number, Incident],
  more: number,
  { same }: Answers,
  reader: Reader,
): ImportQuestion {
  const answer = (value: string): string => compact([same, value]).join('&')
  const question = [
    `Are these the same outage?${more > 0 ? ` I have the same question about ${plural(more, 'more row')}.` : ''}`,
    `In the file: ${rowText(row, reader)}`,
    `Logged as ${incidentLine(incident, reader)}`,
  ]
  return new ImportQuestion('same', question.join('\n'), {
    [answer(`${number}=yes`)]: 'Yes, the same',
    [answer(`${number}=no`)]: 'No, count both',
    ...(more > 0 && { [answer('rest=yes')]: 'All are logged already', [answer('rest=no')]: 'All are new' }),
  })
}

/** Throws an ImportQuestion if the asker has to say whether a row is a logged incident. */
export async function compareRows(
  { incidents, used, unused, isNinesCsv }: ParsedIncidentTable,
  slos: readonly SloRow[],
  answers: Answers,
  reader: Reader,
): Promise<Compared> {
  const [all, earlier] = await Promise.all([
    findIncidents(reader, { slo: slos.map(({ id }) => id), isLogged: true }),
    earlierVersions(slos, reader),
  ])
  const logged = byDistinctNumber(all)
  // An export lists the latest first. Reversing it before the sort keeps the order of incidents that start together.
  const rows = incidents.toReversed().sort((a, b) => a.startsAt - b.startsAt)
  // It has a yes or a no for each incident's number, or for the rest.
  const same = new URLSearchParams(answers.same)
  const comparison = compareWithLog(
    rows,
    [...logged].map(([number, each]) => ({ ...flatten(each), number, earlier: earlier.get(each.id) ?? [] })),
    {
      zone: reader.clock.zone,
      hasImpacts: answers.noted === 'yes' || used.some(({ role }) => role === 'share'),
      hasPlanned: [...used, ...unused].some(({ role }) => MAY_SAY_PLANNED.includes(role)),
      isNinesCsv,
      isSame(match) {
        const given = same.get(String(match.logged.number)) ?? same.get('rest')
        return given === null ? undefined : given === 'yes'
      },
    },
  )
  const [first, ...others] = comparison.lookalikes
  if (!first) return { ...comparison, logged }
  const { number } = first.logged
  throw askIfSame(first.row, [number, logged.get(number) as Incident], others.length, answers, reader)
}
