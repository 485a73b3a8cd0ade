// Writes SLOs as OpenSLO v1, and an SLO's burn rate alerts as rules for Prometheus.

import { sloCall } from '../../../core/call.ts'
import { numberText } from '../../../lib/format/numbers.ts'
import { complement, most, mul, ONE, type Ratio, ratio, toNumber, toPrecision } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import { alertPolicy } from '../../budgets/math/alerts.ts'
import { readAlertQuery } from '../../prometheus/alert-query.ts'
import { errorRatioQuery, type Indicator, inEverySpelling, parseIndicator } from '../../prometheus/indicator.ts'
import { allHoursText } from '../../slos/hours/text.ts'
import { isCalendar, targetAsRatio, windowDays } from '../../slos/objective.ts'
import { TRAFFIC_ANNOTATION } from '../../slos/traffic.ts'
import { SERVICE_ANNOTATION, slug } from '../slos/yaml.ts'

const UNITS: Readonly<Record<string, string>> = { week: '1w', month: '1M', quarter: '1Q', year: '1Y' }

function openSloMetric({ kind, selector, total }: Indicator): object {
  const source = (promql: string) => ({ metricSource: { type: 'Prometheus', spec: { query: promql } } })
  if (total === undefined)
    return { counter: false, rawType: kind === 'up' ? 'success' : 'failure', raw: source(`avg(${selector})`) }
  // A sum of counters drops whenever a pod goes away, so the export uses rates and doesn't declare a counter.
  const rate = (counter: string): string => `sum(rate(${inEverySpelling(counter)}[5m]))`
  return {
    counter: false,
    [kind === 'good' ? 'good' : 'bad']: source(`${rate(selector)} or vector(0)`),
    total: source(rate(total)),
  }
}

function openSloWindow({ window, zone }: SloRow): object {
  if (!isCalendar(window)) return { duration: `${windowDays(window)}d`, isRolling: true }
  // 1 January 2024 was a Monday, so it starts a week as well as a year. The schema wants a zone with a slash.
  const calendar = { startTime: '2024-01-01 00:00:00', timeZone: zone === 'UTC' ? 'Etc/UTC' : zone }
  return { duration: UNITS[window], isRolling: false, calendar }
}

/** An SLO that isn't connected to Prometheus gets only a placeholder name for its indicator. */
function openSloDocument(slo: SloRow, id: string): object {
  const { name, service, target, traffic } = slo
  const indicator = parseIndicator(slo)
  const weighsTime = indicator ? indicator.total === undefined : !traffic
  const serviceId = service ? slug(service) : id
  const annotations = {
    ...(traffic && { [TRAFFIC_ANNOTATION]: traffic }),
    ...(service && service !== serviceId && { [SERVICE_ANNOTATION]: service }),
  }
  const objective = { displayName: `${target}%`, target: toNumber(targetAsRatio(target)) }
  return {
    apiVersion: 'openslo/v1',
    kind: 'SLO',
    metadata: { name: id, displayName: name, ...(Object.keys(annotations).length > 0 && { annotations }) },
    spec: {
      service: serviceId,
      ...(indicator
        ? { indicator: { metadata: { name: `${id}-sli` }, spec: { ratioMetric: openSloMetric(indicator) } } }
        : { indicatorRef: `${id}-sli` }),
      timeWindow: [openSloWindow(slo)],
      budgetingMethod: weighsTime ? 'RatioTimeslices' : 'Occurrences',
      objectives: [weighsTime ? { ...objective, timeSliceWindow: '1m' } : objective],
    },
  }
}

/** Writes the SLOs as OpenSLO v1, one document for each. */
export async function openSlo(slos: readonly SloRow[]): Promise<string> {
  const { stringify } = await import('yaml')
  const slugs = slos.map(({ name }) => slug(name))
  const documents = slos.map((slo, at) => {
    // Different names can have the same slug, such as "web shop" and "web-shop" or two without Latin letters, so repeats get a number.
    const id = slug(slo.name)
    return stringify(openSloDocument(slo, slugs.indexOf(id) === at ? id : `${id}-${at + 1}`), { lineWidth: 0 })
  })
  const note = slos.every(parseIndicator) ? '' : '# indicatorRef is a placeholder: define an SLI of that name.\n'
  const allHours = allHoursText('This file counts', slos)
  return `${note}${allHours && `#${allHours}\n`}${documents.join('---\n')}`
}

/** Makes the query for the error ratio over any range. Throws a Refusal if the given query is wrong, or looks wrong and isn't confirmed. */
export async function makeErrorRatioQuery(
  slo: SloRow,
  typedQuery: string | undefined,
  isMeant: boolean,
): Promise<(range: string) => string> {
  const indicator = parseIndicator(slo)
  if (indicator && typedQuery === undefined) return (range) => errorRatioQuery(indicator, range)
  const example = `/slo export prometheus ${slo.name} sum(rate(http_requests_total{code=~"5.."}[5m])) / sum(rate(http_requests_total[5m]))`
  const { over, doubt } = await readAlertQuery(typedQuery ?? '', example)
  if (!doubt || isMeant) return over
  const raw = { as: 'prometheus', name: slo.name }
  throw new Refusal('doubtful-query', doubt.question, example, [], 'query').offering([
    ...(doubt.fix ? [{ label: doubt.fix.label, call: sloCall('export', { ...raw, query: doubt.fix.query }) }] : []),
    { label: 'Use it as it is', call: sloCall('export', { ...raw, query: typedQuery, anyway: 'yes' }) },
  ])
}

/** Burn rate alerts with a long and a short window each, as in the SRE Workbook. `note` says where the rules differ from the Workbook's. */
export async function prometheusRules(
  slo: SloRow,
  errors: (range: string) => string,
): Promise<{ rules: string; note: string }> {
  const { stringify } = await import('yaml')
  const target = targetAsRatio(slo.target)
  const window = ratio(windowDays(slo.window) * 86_400)
  const span = (seconds: Ratio): string => lengthAsTyped(Math.round(toNumber(seconds)))
  const policy = alertPolicy({ target, window })
  const rules = policy
    .filter(({ feasible }) => feasible)
    .map(({ severity, long, short, burn: scaled }) => {
      const burn = most(scaled, ONE)
      const limit = toPrecision(mul(burn, complement(target)), 12)
      const over = (seconds: Ratio): string => `(${errors(span(seconds))}) >= ${limit}`
      return {
        alert: 'ErrorBudgetBurn',
        expr: `${over(long)}\nand\n${over(short)}`,
        labels: { severity, slo: slug(slo.name), long_window: span(long) },
        annotations: {
          summary: `${slo.name.replace(/[{}]/g, '')} has had a burn rate of ${numberText(burn)} or more over the last ${span(long)}`,
        },
      }
    })
  const raisedNote = policy.some(({ belowOne }) => belowOne)
    ? " I raised burn rates below 1 to 1, so they don't fire while you're within the SLO."
    : ''
  const dropped = policy.length - rules.length
  const droppedNote = dropped > 0 ? ` I left out ${dropped} that even a full outage wouldn't set off.` : ''
  return {
    rules: stringify({ groups: [{ name: `slo-${slug(slo.name)}`, rules }] }, { lineWidth: 0 }),
    note: raisedNote + droppedNote,
  }
}
