// The plain forms for a budget or an uptime without some incidents or over several periods, and for one incident by its day.

import { sloCall } from '../../core/call.ts'
import { words } from '../../lib/search/words.ts'
import { spanIn } from '../../values/span-in-sentence.ts'
import { sloOf } from '../thread.ts'
import { LOGGED, type PlainForm } from './form.ts'

const ASKS = "[(what|how) (is|was|'s|would be|would|are)] [the|our] [{service}]"
const UPTIME = '(uptime|availability) [be] [(of|for) {service}]'
const BUDGET = `(${ASKS} [error] budget [be] [left]|(what's|what (is|was|would be)|how much [error] [budget] [is|was|would be]) left) [<on>]`
const INCIDENT =
  '(the (outage|incident|downtime|one) [on|of|from] {day}|the {day} (outage|incident)|(#|incident [#]) {number})'

export const PERIOD_FORMS: readonly PlainForm[] = [
  {
    does: 'Leaves incidents out of the uptime or the budget',
    templates: [
      `(${ASKS} ${UPTIME}|${BUDGET}) [[in|for|over] {period}] [,] (without|excluding|ignoring|not counting|except [for]|if we (ignore|exclude|leave out)) (${INCIDENT}|{day}|[the] {severity} [incidents]) [?]`,
    ],
    examples: ['what is our uptime without #1?', "what's left, not counting the outage today?"],
    after: LOGGED,
    read({ service, period, day, number, severity }, _, readerContext) {
      const slo = sloOf(service, readerContext)
      return slo && sloCall('show', { ...slo, period, without: number ?? day ?? severity })
    },
  },
  {
    does: 'Gives them for a day, a range of days or several months',
    templates: [
      `(${ASKS} ${UPTIME}|${BUDGET}) [in|for|over|from|between] {span} [?]`,
      `${ASKS} ${UPTIME} [on|for|since] {day} [?]`,
    ],
    examples: ['uptime from 2026-11-01 to 2026-11-10', 'what was our uptime in September and October?'],
    after: LOGGED,
    read({ service, day }, { text }, scene) {
      const said = words(text)
      const period = day ? `${said.includes('since') ? 'since ' : ''}${day}` : spanIn(text)?.period
      const figure = said.includes('uptime') || said.includes('availability') ? 'uptime' : undefined
      const slo = sloOf(service, scene)
      return slo && sloCall('show', { ...slo, period, figure })
    },
  },
  {
    does: 'Says how a period went',
    templates: ['how did <we> do [in|over] [the] {period} [?]'],
    examples: ['how did we do last month?'],
    after: LOGGED,
    read: ({ service: name, period }, _, { slos }) => slos[0] && sloCall('show', { name, period }),
  },
  {
    does: 'Says how much of the budget is there to spend today',
    templates: [
      '(how much downtime can we (have|afford|take)|how long can (we|{service}) be down) (today|tonight) [?]',
    ],
    examples: ['how much downtime can we have today?'],
    after: LOGGED,
    read({ service }, _, readerContext) {
      const slo = sloOf(service, readerContext)
      return slo && !readerContext.thread.subject?.told[0] ? sloCall('show', slo) : undefined
    },
  },
  {
    does: 'Lists the budgets, the tightest first',
    templates: [
      '(which|what) (service|SLO|budget) (is (closest to (breaching|a breach|running out)|[the] most at risk)|has the least [error] [budget] left) [?]',
    ],
    examples: ['which service is closest to breaching?'],
    after: LOGGED,
    read: (_, __, { slos }) => slos[0] && sloCall('show'),
  },
  {
    does: 'Shows the budgets behind a verdict on a deploy',
    templates: ['(why [not|is that]|how come) [?]'],
    examples: ['why?'],
    after: `${LOGGED} || /slo deploy`,
    read: (_, __, { thread: { about, answered } }) =>
      about?.form === 'deploy' && (answered === 'slos' || answered === 'error-budget')
        ? sloCall('show', { name: about.raw.name })
        : undefined,
  },
  {
    does: 'Marks an incident as planned, by its day or its number',
    templates: [
      `mark ${INCIDENT} as (planned [maintenance|work]|maintenance)`,
      `${INCIDENT} was (planned [maintenance|work]|maintenance)`,
    ],
    examples: ['mark the downtime today as maintenance'],
    after: LOGGED,
    read: ({ day, number }, _, { slos, review }) =>
      slos.length > 0 || review ? sloCall('edit', { incident: number ?? day, planned: 'yes' }) : undefined,
  },
]
