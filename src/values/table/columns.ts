// The names that incident tools and spreadsheets give their columns. To read another tool's export, add its names here.

import { mapFields } from '../../store/incident-fields.ts'

/** The best name comes first. Names are compared without case, punctuation, units and time zones. */
const NAMES = {
  slo: 'slo, slo name, service, service name, services, affected service, affected services, impacted service, impacted services, component, components, affected components, monitor, monitor name, check, check name, system, application, app, product, affected products, products, business service, dienst, servicio',
  start:
    'impact started, impact start, impact began, start of impact, time of impact, disruption start, customer impact start, scheduled for, from, timefrom, start, started, starts, begin, began, down, down since, went down, occurred, beginn, von, debut, inicio, detected, triggered, opened, reported, declared, created, timestamp, date time, datetime, time, when, uhrzeit, date, date of outage, date of incident, day, datum, fecha',
  end: 'impact ended, impact end, end of impact, disruption end, service restored, customer impact end, scheduled until, to, timeto, end, ended, ends, until, stop, finish, finished, up, back up, mitigated, mitigation time, mitigation date, recovered, recovery, restored, restoration time, stable, stabilized, stabilised, remediated, back online, back to normal, fixed, resolved, resolution date, ende, bis, fin, closed',
  /** It's only the incident's end if nobody edited the record afterwards, so the import asks first. */
  updated: 'updated, last updated, modified',
  length:
    'downtime, down time, down for, time down, customer impact duration, impact duration, duration, length, total downtime, dauer, duree, duracion, time to resolve, time to resolution, time to restore, to resolve, resolve time, ttr',
  share:
    'share, share of users, share of requests, users affected, affected users, users impacted, customers affected, affected customers, requests affected, failed requests, traffic affected, error rate, user impact, customer impact, affected, users, requests, anteil, betroffene nutzer, impact',
  shareOf: 'share of',
  planned:
    'planned, is planned, planned maintenance, scheduled maintenance, maintenance, scheduled, geplant, wartung',
  unplanned: 'unplanned, unscheduled',
  /** A "no" in this column leaves the row out. */
  counts:
    'counts, counted, counts toward sla, counts towards sla, counts against sla, counts toward slo, counts towards slo, counts against slo, customer impacted, customer facing, customer impacting',
  /** A "yes" in this column leaves the row out. */
  excluded:
    'excluded, exclude, exclude from sla, excluded from sla, ignored, ignore, false positive, false alarm, is false positive, test, is test, drill, is drill, fire drill, exercise, is exercise, game day, gameday, simulated, simulation, duplicate, is duplicate',
  /** Whether the service was up at the row's time. Columns called "Up" and "Down" get these roles if their cells aren't times. */
  up: 'is up, healthy, is healthy, ok, is ok, available, is available, online, is online, operational, success, successful, probe success, passed, alive, reachable',
  down: 'is down, outage, is outage, failed, failure, unhealthy, offline, unavailable',
  /** A column with this role is named after an SLO, and says yes if the incident hit that SLO. */
  hit: '',
  id: 'incident id, incident number, incident key, id, number, key, ticket, ticket id, reference, ref',
  /** Says what a row is: an outage, maintenance, a time of being up, or a false alarm. */
  kind: 'event, event type, status, state, health, result, status code, http status, type, kind, category, mode, environment, env',
  ...mapFields((name, { otherColumns = [] }) => [name, ...otherColumns].join(', ')),
  /** Only Nines' own CSV has these columns. */
  phases: 'phases',
  failed: '',
  ownExcluded: '',
  /** A column like this shows that the table lists SLOs and not incidents. */
  target: 'target, target threshold, slo target, objective, goal, thresholds',
  year: 'year, jahr',
  zone: 'time zone, timezone, zone, tz',
  note: 'note, notes, title, name, summary, short description, description, message, cause, root cause, reason, what happened, comment, comments, details, problem, ursache, beschreibung, bemerkung, commentaire, incident',
} as const

export type ColumnRole = keyof typeof NAMES

const KNOWN: ReadonlyMap<string, { readonly role: ColumnRole; readonly rank: number }> = new Map(
  Object.entries(NAMES).flatMap(([role, names]) =>
    (names.match(/[^, ][^,]*/g) ?? []).map((name, rank) => [name, { role: role as ColumnRole, rank }] as const),
  ),
)

export interface Column {
  /** The name as the file writes it. */
  readonly name: string
  /** The name in lower case, without punctuation and units. */
  readonly words?: string
  readonly index: number
  readonly role: ColumnRole | undefined
  /** Of two columns with the same role, the lower rank wins. */
  readonly rank: number
  /** The unit of time that its name gives: the "mins" of "Duration (in mins.)". */
  readonly unit: string | undefined
}

const UNIT =
  /\b(?:in )?(ms|milliseconds|s|secs?|seconds|sekunden|m|mm|mins?|minutes|minuten|h|hh|hrs?|hours|stunden|days)\b/
/** The filler in a column's name: "Incident start time (UTC)" and "When did it start?" both become "start". */
const FILLER =
  /^(?:(?:incident|outage|downtime|event|alert|actual|date|time|of|the|percent|pct|which|when did(?: it)?|heure de|hora de) )+|(?: (?:of(?: the)? (?:incident|outage)|at|on|date|and|time|datetime|timestamp|ts|epoch|unix|local|utc|gmt|[cemp][esd]s?t|percent|percentage|pct))+$/g

const normalizedName = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{M}|(?<=service|component)(?:\(s\)|\/s\b)/giu, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, ' ')
    .trim()

/** No column has a longer name, and a cell of data may be very long. */
const LONGEST_NAME = 80
const LAST_RANK = 999

/** "Service recovered" and "Impact mitigated" are ends, as their verbs are. */
function endOfSubject(words: string) {
  const [subject = '', ...rest] = words.split(' ')
  const known = ['service', 'impact', 'system', 'fully'].includes(subject) ? KNOWN.get(rest.join(' ')) : undefined
  return known?.role === 'end' && words.endsWith('ed') ? known : undefined
}

/** Finds a column's role and unit by its name. "Duration (mins)" is a length in minutes. */
export function recogniseColumn(name: string, index: number): Column {
  if (name.length > LONGEST_NAME) return { name, index, role: undefined, rank: 0, unit: undefined }
  const unit = UNIT.exec(normalizedName(name))?.[1]
  // Jira exports a team's own fields as "Custom field (Incident start)".
  const fieldName = /^custom ?field ?\((.+)\)$/i.exec(name.normalize('NFKC').trim())?.[1] ?? name
  const words = normalizedName(fieldName.replace(/\(.*\)|\[.*\]/, ''))
    .replace(UNIT, '')
    .trim()
  // "Minutes" and "Minutes down" are lengths, although "Time" and "Down" are starts.
  const isLength =
    unit !== undefined && !name.includes(':') && /^(?:|down|outage|of downtime|total|lost)$/.test(words)
  const known =
    KNOWN.get(isLength ? 'downtime' : words) ??
    KNOWN.get(words.replace(FILLER, '')) ??
    endOfSubject(words.replace(FILLER, ''))
  // A survey's export begins with "Timestamp", which is when the answer was sent, so any other start column wins.
  const rank = index === 0 && name === 'Timestamp' ? LAST_RANK : (known?.rank ?? 0)
  return { name, words, index, role: known?.role, rank, unit }
}

export const hasRole = (columns: readonly Column[], ...roles: readonly ColumnRole[]): boolean =>
  columns.some(({ role }) => role !== undefined && roles.includes(role))

/** The columns with this role, the best first. */
export const withRole = (columns: readonly Column[], role: ColumnRole): readonly Column[] =>
  columns.filter((column) => column.role === role).sort((a, b) => a.rank - b.rank)

/** Whether the table is a monitor's log, in which "duration" is how long a check took and not an outage's length. */
const isOfChecks = (columns: readonly Column[]): boolean =>
  hasRole(columns, 'up') &&
  columns.every(({ role, name }) => role !== 'end' && (role !== 'start' || /time|date/i.test(name))) &&
  withRole(columns, 'length').every(({ name }) => !/down/i.test(name))

/** Whether the columns say when each incident started and when it was over. */
export const hasTimes = (columns: readonly Column[]): boolean =>
  hasRole(columns, 'start') && !isOfChecks(columns) && hasRole(columns, 'end', 'length', 'updated')
