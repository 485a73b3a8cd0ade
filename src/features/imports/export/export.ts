// /slo export: gives SLOs as OpenSLO, incidents as CSV, or alert rules for Prometheus.
//
// "/slo export csv checkout last month" answers with the file incidents.csv, which /slo import reads back unchanged.

import { z } from 'zod'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { savedName } from '../../../core/grammar/saved-names.ts'
import { type Args, optional } from '../../../core/option.ts'
import { loadMentionReplacer } from '../../../core/people.ts'
import { type Block, compact, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { PERSON_FIELDS } from '../../../store/incident-fields.ts'
import type { Incident } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { isAllTime, isPeriod } from '../../../values/periods/period.ts'
import { readPeriod } from '../../../values/periods/read.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import { parseIndicator } from '../../prometheus/indicator.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentsOn, openReader } from '../../record/reader.ts'
import { sloMeant, slosMeant } from '../../slos/choose.ts'
import { keepsZone } from '../../slos/hours/change.ts'
import { allHoursText } from '../../slos/hours/text.ts'
import { fileFormat, incidentNumber, nameAndPeriod, nameFirst, period, query, sloName } from '../../slos/options.ts'
import { flatten } from '../flat-incident.ts'
import { slug } from '../slos/yaml.ts'
import { type Cells, csvCells, csvPage, writeCsv } from './csv.ts'
import { makeErrorRatioQuery, openSlo, prometheusRules } from './yaml.ts'

const exportAnswer = z.strictObject({
  type: z.literal('slo-export'),
  format: z.enum(['openslo', 'csv', 'prometheus']),
  text: z.string(),
  csv: z.string().optional(),
})

const OPTIONS = {
  as: optional(fileFormat, 'Which format'),
  name: optional(sloName, 'Which SLO'),
  query: optional(query, 'PromQL for the error ratio, with [5m]'),
  skip: optional(incidentNumber, 'How many incidents to skip'),
  anyway: optional(yesOrNo, 'Use a query that looks wrong'),
  period: optional(period, 'Only its incidents'),
}
type ExportArgs = Args<typeof OPTIONS>
type ExportReply = Reply<z.infer<typeof exportAnswer>>

/** The incidents of all SLOs that touch the period, the latest first. */
async function incidentsIn(asked: string, [first]: readonly SloRow[], turn: Turn): Promise<Incident[]> {
  const zone = first && keepsZone(first) ? first.zone : turn.clock.zone
  const { from, to } = isAllTime(asked)
    ? { from: 0, to: Number.MAX_SAFE_INTEGER }
    : await readPeriod(asked, turn.context, zone)
  const all = await incidentsOn(turn, turn.slos, from, to)
  return all
    .filter(({ startsAt, endsAt }) => startsAt < to && (endsAt === null || endsAt > from))
    .sort((a, b) => b.startsAt - a.startsAt || b.number - a.number)
}

/** The reviews of outages that hit more than one SLO. */
function sharedReviews(incidents: readonly Incident[]): ReadonlySet<string> {
  const hitSeveral = (ofReview: readonly Incident[]): boolean => new Set(ofReview.map(({ slo }) => slo)).size > 1
  const reviews = [...Map.groupBy(incidents, ({ review }) => review)]
  return new Set(reviews.filter(([, ofReview]) => hitSeveral(ofReview)).map(([review]) => review))
}

async function csvRows(all: readonly Incident[], slos: readonly SloRow[], turn: Turn): Promise<Cells[]> {
  const logged = all.filter(({ isLogged }) => isLogged)
  const shared = sharedReviews(logged)
  const names = new Map(slos.map(({ id, name }) => [id, name]))
  const wanted = logged.filter(({ slo }) => names.has(slo ?? ''))
  const people = wanted.flatMap((incident) => PERSON_FIELDS.map((name) => incident[name]))
  const named = await loadMentionReplacer(turn.context.asker, compact(people))
  const clock = { ...turn.clock, zone: 'UTC' }
  return wanted.map((incident) => {
    const row = { ...flatten(incident), outage: shared.has(incident.review) ? incident.review : null }
    return csvCells(row, names.get(row.slo) ?? '', clock, named)
  })
}

/** Says how many unconfirmed outages the CSV lacks, since a file without them would look better than the budget does. */
function unconfirmedBlocks(all: readonly Incident[], slos: readonly SloRow[]): Block[] {
  const { length } = all.filter(
    ({ isLogged, slo }) => !isLogged && (slo === null || slos.some(({ id }) => id === slo)),
  )
  return length > 0
    ? [text(`I left out ${plural(length, 'unconfirmed outage')}, because the CSV only has logged ones.`)]
    : []
}

/** The CSV as a file, or one page of it if the asker is paging. */
function csvBlocks(rows: readonly Cells[], skip: number | undefined, raw: Raw, { context }: Turn): Block[] {
  if (skip === undefined)
    return [{ kind: 'file', name: 'incidents.csv', text: writeCsv(rows), instead: csvPage(rows, 0, raw, context) }]
  if (skip > 0 && skip >= rows.length)
    return [text(`I have ${plural(rows.length, 'incident')} to export, so there's none left after skipping ${skip}.`)]
  return csvPage(rows, skip, raw, context)
}

async function incidentsCsv(args: ExportArgs, slos: readonly SloRow[], raw: Raw, turn: Turn) {
  const all = await incidentsIn(args.period ?? 'all', slos, turn)
  const rows = await csvRows(all, slos, turn)
  const skip = args.skip === undefined ? undefined : Math.max(0, Number(args.skip) | 0)
  const showsCsv = rows.length > 0 || args.as === 'csv'
  return {
    text: writeCsv(rows.slice(skip)),
    blocks: [...(showsCsv ? csvBlocks(rows, skip, raw, turn) : []), ...unconfirmedBlocks(all, slos)],
  }
}

async function alertRulesReply(args: ExportArgs, slo: SloRow): Promise<ExportReply> {
  const errors = await makeErrorRatioQuery(slo, args.query, args.anyway === 'yes')
  const { rules, note } = await prometheusRules(slo, errors)
  const about = text(`Alert rules for ${slo.name}.`, note, allHoursText('They go by', [slo]))
  return {
    blocks: [about, { kind: 'file', name: `${slug(slo.name)}.rules.yaml`, text: rules }],
    answer: { type: 'slo-export', format: 'prometheus', text: rules },
  }
}

async function openSloReply(
  slos: readonly SloRow[],
  csv?: { text: string; blocks: readonly Block[] },
): Promise<ExportReply> {
  const yaml = await openSlo(slos)
  const placeholder =
    !slos.every(parseIndicator) && " The indicator is a placeholder for any that isn't connected to Prometheus."
  const about = text('Your SLOs as OpenSLO v1.', placeholder, allHoursText('The file counts', slos))
  return {
    blocks: [about, { kind: 'file', name: 'slos.yaml', text: yaml }, ...(csv?.blocks ?? [])],
    answer: { type: 'slo-export', format: 'openslo', text: yaml, ...(csv && { csv: csv.text }) },
  }
}

export const exportFiles = subcommand({
  about: 'SLOs as OpenSLO, incidents as CSV, or alert rules for Prometheus',
  assistant: { kind: 'show' },
  takesLong: true,
  options: OPTIONS,
  example: '/slo export csv',
  job: 'Look back',
  verbs: ['export'],
  unnamed: readExport,
  // Its values are never sentences, so "name: value" is an option too.
  isOption: () => true,
  answers: [exportAnswer],
  async run(args, context, raw): Promise<ExportReply> {
    const turn = await openReader(context)
    if (args.as === 'prometheus') return alertRulesReply(args, sloMeant(args.name, turn))
    const slos = slosMeant(args.name, turn)
    if (args.as === 'openslo') return openSloReply(slos)
    const csv = await incidentsCsv(args, slos, raw, turn)
    if (args.as === undefined) return openSloReply(slos, csv)
    return { blocks: csv.blocks, answer: { type: 'slo-export', format: 'csv', text: csv.text } }
  },
})

const FORMATS = ['csv', 'openslo', 'prometheus']

/** Reads the unnamed values of /slo export, such as "csv checkout last month". */
function readExport(words: UnnamedWords): Call {
  if (findName(words.text, words.saved)) return sloCall('export', { name: words.text })
  const [firstWord = ''] = words.text.split(/\s/, 1)
  const startsWithName = !FORMATS.includes(firstWord.toLowerCase()) && savedName(words.text, words.saved)
  const startsWithFormat = !words.given.as && !startsWithName && !isPeriod(words.text)
  const as = startsWithFormat ? firstWord : ''
  const afterFormat = { ...words, text: words.text.slice(as.length).trim() }
  const takesPeriod = ['', 'csv'].includes((words.given.as ?? as).toLowerCase())
  if (takesPeriod) return sloCall('export', { as, ...nameAndPeriod(afterFormat) })
  const [name, query] = nameFirst(afterFormat)
  return sloCall('export', { as, name, query })
}
