// Writes SLOs as OpenSLO v1.

import { toNumber } from '../../lib/math/rational.ts'
import type { SloRow } from '../../store/schema.ts'
import { type Indicator, inEverySpelling, parseIndicator } from '../prometheus/indicator.ts'
import { allHoursText } from '../slos/hours/text.ts'
import { isCalendar, targetAsRatio, windowDays } from '../slos/objective.ts'
import { TRAFFIC_ANNOTATION } from '../slos/traffic.ts'
import { SERVICE_ANNOTATION } from './read/slo-files.ts'
import { slug } from './slug.ts'

const UNITS: Readonly<Record<string, string>> = { week: '1w', month: '1M', quarter: '1Q', year: '1Y' }

function ratioMetric({ kind, selector, total }: Indicator): object {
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

/** Writes the SLOs as OpenSLO v1. An SLO that isn't connected gets only a placeholder name for its indicator. */
export async function openSlo(slos: readonly SloRow[]): Promise<string> {
  const { stringify } = await import('yaml')
  // Different names can have the same slug, such as "web shop" and "web-shop" or two without Latin letters, so repeats get a number.
  const ids = slos.map(({ name }) => slug(name)).map((id, at, all) => (all.indexOf(id) === at ? id : `${id}-${at + 1}`))
  const documents = slos.map((slo, at) => {
    const { name, service, target, window, zone, traffic } = slo
    const indicator = parseIndicator(slo)
    const weighsTime = indicator ? indicator.total === undefined : !traffic
    const serviceId = service ? slug(service) : ids[at]
    const annotations = {
      ...(traffic && { [TRAFFIC_ANNOTATION]: traffic }),
      ...(service && service !== serviceId && { [SERVICE_ANNOTATION]: service }),
    }
    const sli = `${ids[at]}-sli`
    return stringify(
      {
        apiVersion: 'openslo/v1',
        kind: 'SLO',
        metadata: {
          name: ids[at],
          displayName: name,
          ...(Object.keys(annotations).length > 0 && { annotations }),
        },
        spec: {
          service: serviceId,
          ...(indicator
            ? { indicator: { metadata: { name: sli }, spec: { ratioMetric: ratioMetric(indicator) } } }
            : { indicatorRef: sli }),
          timeWindow: [
            isCalendar(window)
              ? {
                  duration: UNITS[window],
                  isRolling: false,
                  // 1 January 2024 was a Monday, so it starts a week as well as a year. The schema wants a zone with a
                  // slash.
                  calendar: { startTime: '2024-01-01 00:00:00', timeZone: zone === 'UTC' ? 'Etc/UTC' : zone },
                }
              : { duration: `${windowDays(window)}d`, isRolling: true },
          ],
          budgetingMethod: weighsTime ? 'RatioTimeslices' : 'Occurrences',
          objectives: [
            {
              displayName: `${target}%`,
              target: toNumber(targetAsRatio(target)),
              ...(weighsTime && { timeSliceWindow: '1m' }),
            },
          ],
        },
      },
      { lineWidth: 0 },
    )
  })
  const note = slos.every(parseIndicator) ? '' : '# indicatorRef is a placeholder: define an SLI of that name.\n'
  const allHours = allHoursText('This file counts', slos)
  return `${note}${allHours && `#${allHours}\n`}${documents.join('---\n')}`
}
