// Reads the names, services, targets and windows of SLOs from OpenSLO, Sloth and Pyrra files.

import { z } from 'zod'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { at, badFile } from '../../../values/table/problems.ts'
import { zoneNamed } from '../../../values/time-zones.ts'
import { readName, readService, readWindow } from '../../slos/definition.ts'
import { TRAFFIC_ANNOTATION } from '../../slos/traffic.ts'

/** An SLO as its file has it, before its name and its target are checked. */
export interface WrittenSlo {
  readonly name: string
  /** Its name if another SLO of the file has the same `name`. */
  readonly id?: string
  /** The file's name for it, if that says too little to be its `name`. An earlier import may have saved it by that. */
  readonly title?: string | undefined
  readonly service?: string | undefined
  readonly percent: number
  /** The window. Undefined for Sloth, whose files have none. */
  readonly window?: string | undefined
  /** The time zone of a calendar window. */
  readonly zone?: string | undefined
  /** The usual traffic, as it's written in a file that Nines exported. */
  readonly traffic?: string | undefined
  /** What the file says that Nines can't follow. */
  readonly remarks?: readonly string[]
}

export const isSloFile = (text: string): boolean =>
  /\b(?:apiVersion|version)"?: *["']?(?:openslo|pyrra\.dev|sloth\.slok\.dev|prometheus\/v1)/.test(text)

/** The most characters in an SLO file. That's less than for other files, because parsing YAML blocks the bot. */
const LONGEST = 300_000
/** The most keys, items and brackets in a file. The parser's time and memory grow faster than their number. */
const MOST_VALUES = 15_000
const BETWEEN_VALUES = /[[\]{},]|[-:?]\s/

/** Has the service as the team writes it, if OpenSLO doesn't allow that spelling. */
export const SERVICE_ANNOTATION = 'nines/service'

const number = z.union([z.number(), z.string()]).transform((value) => Number(String(value).replace(/%$/, '')))
const metadata = z.object({
  name: z.string(),
  displayName: z.string().optional(),
  annotations: z
    .object({ [TRAFFIC_ANNOTATION]: z.string().optional(), [SERVICE_ANNOTATION]: z.string().optional() })
    .optional()
    .catch(undefined),
  labels: z
    .object({ 'pyrra.dev/service': z.string().optional(), service: z.string().optional() })
    .optional()
    .catch(undefined),
})
const timeWindows = z
  .array(
    z.object({
      duration: z.string().optional(),
      // OpenSLO v1alpha gives a count and a unit in place of a duration.
      count: number.optional(),
      unit: z.string().optional(),
      isRolling: z.boolean().optional(),
      calendar: z.object({ timeZone: z.string().optional(), startTime: z.string().optional() }).optional(),
    }),
  )
  .optional()

const openSlo = z.object({
  metadata,
  spec: z.object({
    service: z.string().optional().catch(undefined),
    timeWindow: timeWindows,
    timeWindows,
    objectives: z
      .array(
        z.object({ displayName: z.string().optional(), target: number.optional(), targetPercent: number.optional() }),
      )
      .min(1),
  }),
})
const sloth = z.object({ service: z.string(), slos: z.array(z.object({ name: z.string(), objective: number })) })
const pyrra = z.object({
  metadata,
  spec: z.object({ target: number, window: z.string(), indicator: z.unknown().optional() }),
})

const UNITS: Readonly<Record<string, string>> = {
  h: 'hour',
  d: 'day',
  w: 'week',
  M: 'month',
  Q: 'quarter',
  Y: 'year',
  y: 'year',
}

/** Converts a file's duration, such as "720h" or "1M", to a window. */
function readFileWindow(duration: string, isCalendar = false): string {
  const [, count, letters = ''] = /^(\d+) ?([a-z]+)$/i.exec(duration) ?? []
  if (letters === 'm') throw badFile(`${quoted(duration)} is in minutes. For months, write ${count}M.`)
  const unit = UNITS[letters] ?? letters.toLowerCase()
  if (isCalendar) return readWindow(count === '1' ? `calendar ${unit}` : `calendar ${duration}`)
  if (unit === 'hour' && Number(count) % 24 === 0) return readWindow(`${Number(count) / 24}d`)
  if (unit === 'quarter') return readWindow(`${Number(count) * 90}d`)
  return readWindow(count === undefined ? duration : `${count} ${unit}`)
}

/** The day on which each calendar window starts in Nines, at midnight. */
const STARTS: Readonly<Record<string, readonly [when: string, fits: (day: Temporal.PlainDateTime) => boolean]>> = {
  week: ['on Monday', ({ dayOfWeek }) => dayOfWeek === 1],
  month: ['on the 1st', ({ day }) => day === 1],
  quarter: ['on the 1st of January, April, July and October', ({ day, month }) => day === 1 && month % 3 === 1],
  year: ['on the 1st of January', ({ dayOfYear }) => dayOfYear === 1],
}

/** A warning if the file's calendar window starts at another time than Nines' does. */
function startRemark(name: string, window = '', startTime?: string): string | undefined {
  const [when, fits] = STARTS[window] ?? []
  if (!fits || startTime === undefined) return undefined
  try {
    const start = Temporal.PlainDateTime.from(startTime.replace(/Z$/, ''))
    if (fits(start) && start.toPlainTime().equals('00:00')) return undefined
  } catch {
    // A start that can't be read isn't followed either.
  }
  return `The start time of ${name} is ${quoted(startTime)} in the file, but my ${window}s start ${when} at 00:00, so your figures will differ.`
}

/** Matches a template's placeholder, but not Sloth's {{.window}} or an alert's {{ $labels }}, which a rendered file still has. */
const PLACEHOLDER = /\{\{(?!\s*(?:\.window|\$))|\$\{\w/

/** Both 0.999 and 99.9 give 99.9. OpenSLO's target is a fraction, but people write a percentage there too. */
export const asPercent = (target: number): number => (target > 1 ? target : target * 100)

/** Puts the service before a name that lacks it, so that "latency" becomes "orders-latency". */
export const inService = (name: string, service: string): string =>
  name.includes(service) ? name : `${service}-${name}`

function validate<T>(schema: z.ZodType<T>, document: unknown): T {
  const { data, error } = schema.safeParse(document)
  if (error) throw badFile(`${quoted(error.issues[0]?.path.join('.') ?? '')} is missing or can't be read.`)
  return data
}

/** Pyrra has no field for a service, so it's in a label of the SLO, or else of its metrics. */
function readPyrra(document: unknown): WrittenSlo {
  const { metadata, spec } = validate(pyrra, document)
  const matchers = JSON.stringify(spec.indicator ?? '').matchAll(/(\w+)=\\"([^\\]+)\\"/g)
  const inMetrics = new Set([...matchers].filter(([, label]) => label === 'service').map(([, , value]) => value))
  const [onlyInMetrics] = inMetrics.size === 1 ? inMetrics : []
  const service = metadata.labels?.['pyrra.dev/service'] ?? metadata.labels?.service ?? onlyInMetrics
  return { name: metadata.name, service, percent: spec.target, window: readFileWindow(spec.window) }
}

/** Picks an SLO's name and service from its id, its display name and its annotations. */
function openSloNames({ metadata, spec }: z.infer<typeof openSlo>): Pick<WrittenSlo, 'name' | 'title' | 'service'> {
  const { name: id, displayName = id, annotations } = metadata
  const service = annotations?.[SERVICE_ANNOTATION] ?? spec.service
  // Nines exports the name as the team writes it in displayName, and the id in place of a service that it doesn't know.
  const spellsId = [id, id.replace(/-\d+$/, '')].includes(slug(displayName))
  const isPlaceholder = spellsId && service === id && spec.objectives.length === 1
  if (isPlaceholder) return { name: displayName }
  // Other files have a sentence there, or only "Availability" for "orders-availability".
  if (displayName.split(' ').length > id.split('-').length) return { name: id, service }
  const lacksService = service && id.includes(slug(service)) && !slug(displayName).includes(slug(service))
  return lacksService && !spellsId ? { name: id, title: displayName, service } : { name: displayName, service }
}

/** The SLOs that a YAML document defines. It's empty for another kind, such as a Service or an SLI. */
function readSlos(document: unknown): readonly WrittenSlo[] {
  if (Array.isArray(document)) return document.flatMap(readSlos)
  const { kind, version, items, spec: inner } = (document ?? {}) as Record<string, unknown>
  if (Array.isArray(items)) return readSlos(items)
  if (kind === 'ServiceLevelObjective') return [readPyrra(document)]
  if (kind === 'PrometheusServiceLevel' || version === 'prometheus/v1') {
    const { service, slos } = validate(sloth, inner ?? document)
    return slos.map(({ name, objective }) => ({ name: inService(name, service), service, percent: objective }))
  }
  return kind === 'SLO' ? readOpenSlo(document) : []
}

function readOpenSlo(document: unknown): WrittenSlo[] {
  const { metadata, spec } = validate(openSlo, document)
  const [firstWindow, secondWindow] = spec.timeWindow ?? spec.timeWindows ?? []
  // A window's length is written as a duration, such as "30d", or as a count and a unit.
  const { duration, count, unit, calendar, isRolling = !calendar } = firstWindow ?? {}
  const window = firstWindow && readFileWindow(duration ?? [count, unit].join(' ').trim(), !isRolling)
  const { timeZone, startTime } = calendar ?? {}
  const zone = zoneNamed(timeZone?.replace('Etc/UTC', 'UTC') ?? '')
  const { name, title, service } = openSloNames({ metadata, spec })
  const remarks = compact([
    startRemark(name, window, startTime),
    timeZone && !zone && `I don't know the time zone ${quoted(timeZone)}, so ${name} gets yours.`,
    secondWindow && `I only took the first window of ${name}.`,
  ])
  return spec.objectives.map((objective, index, { length }) => {
    // Each objective becomes an SLO, so several need names that tell them apart.
    const suffix = length > 1 ? ` ${objective.displayName ?? index + 1}` : ''
    return {
      name: name + suffix,
      id: metadata.name + suffix,
      title: title && title + suffix,
      service,
      percent: objective.targetPercent ?? asPercent(objective.target ?? 0),
      window,
      zone,
      traffic: metadata.annotations?.[TRAFFIC_ANNOTATION],
      remarks,
    }
  })
}

/** Throws a Refusal for a name or a target that can't be meant. */
export function checkedSlo(slo: WrittenSlo): WrittenSlo {
  const { name, service, percent } = slo
  const placeholder = [name, service].find((each) => PLACEHOLDER.test(each ?? ''))
  if (placeholder) throw badFile(`${quoted(placeholder)} isn't a name.`)
  // A percentage of 0.999 is a mistake for 99.9, not an SLO of under 1%.
  if (!(percent > 1 && percent <= 100)) throw badFile(`The target of ${quoted(name)} has to be between 1% and 100%.`)
  return {
    ...slo,
    name: readName(name),
    // A metric's label or a table's dash may be no name, and the SLO does without.
    service: service && unlessRefused(() => readService(service)),
    percent: Number(percent.toPrecision(12)),
  }
}

const SLO_KINDS = ['SLO', 'PrometheusServiceLevel', 'ServiceLevelObjective']
/** Kinds that usually come with SLOs. They're skipped without a remark. */
const OTHER_KINDS = /^(?:SLI|Service|DataSource|Alert\w+|\w*List)$/

/** A sentence for each document whose kind isn't known. */
export const unknownKinds = (text: string): readonly string[] =>
  text.split('\n').flatMap((line, index) => {
    const kind = /^(?:- )?kind: *["']?(\w+)/.exec(line)?.[1]
    if (!kind || SLO_KINDS.includes(kind) || OTHER_KINDS.test(kind)) return []
    return `Line ${index + 1} has the kind ${quoted(kind)}, which I don't read.`
  })

/** Reads the SLOs of a YAML file. Throws a Refusal if it's too large, invalid or an unrendered template. */
export async function readSloFile(text: string): Promise<readonly WrittenSlo[]> {
  if (text.length > LONGEST || text.split(BETWEEN_VALUES, MOST_VALUES + 1).length > MOST_VALUES)
    throw badFile('I can read at most 300 kB of YAML at once, with 15,000 keys, items and brackets. Split the file.')
  return readDocuments(text).catch((error: unknown) => {
    const line = text.split('\n').findIndex((each) => PLACEHOLDER.test(each)) + 1
    const isTemplate = line > 0
    if (!isTemplate || !(error instanceof Refusal)) throw error
    throw badFile(
      `That's a template, with a placeholder in line ${line}. Render it first, for example with helm template, and send me the result.`,
    )
  })
}

async function readDocuments(text: string): Promise<readonly WrittenSlo[]> {
  const { parseAllDocuments } = await import('yaml')
  // The parser's warnings would put text of the file into the log, so they're turned off.
  const options = { merge: true, logLevel: 'error', prettyErrors: false } as const
  const lines = text.replace(/\r\n?/g, '\n')
  const slos = parseAllDocuments(lines, options).flatMap((document, index) => {
    const [error] = document.errors
    if (error)
      throw badFile(
        `Line ${lines.slice(0, error.pos[0]).split('\n').length} isn't valid YAML. Check its indentation.`,
      )
    let data: unknown
    try {
      // Templates leave keys without a value behind, and those count as left out.
      data = JSON.parse(
        JSON.stringify(document.toJS(), (key, value) => (key && (value ?? '') === '' ? undefined : value)),
      )
    } catch {
      throw badFile("I can't resolve the aliases in that YAML.")
    }
    return at(`Document ${index + 1}`, () => readSlos(data).map(checkedSlo))
  })
  if (slos.length > 0) return slos
  const hints = [...unknownKinds(text).slice(0, 1), `The kind has to be ${listText(SLO_KINDS, 'or')}.`]
  throw badFile(`I found no SLO in that file. ${hints.join(' ')}`)
}

/** A name as OpenSLO allows it, in small letters, digits and "-": "Web shop" becomes "web-shop". */
export const slug = (name: string): string =>
  nameKey(name)
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 54)
    .replace(/^-+|-+$/g, '') || 'slo'
