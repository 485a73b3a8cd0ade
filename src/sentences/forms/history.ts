// The plain forms for questions across incidents, and for a budget or an uptime over other periods.

import { sloCall, withArguments } from '../../core/call.ts'
import { quoted } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { todayOf } from '../../values/day.ts'
import { isCommonWord } from '../../values/outage/vocabulary.ts'
import { spanIn } from '../../values/periods/in-sentence.ts'
import { type Period, periodIn } from '../../values/periods/period.ts'
import { periodBefore, readPeriod } from '../../values/periods/read.ts'
import { severityIn } from '../../values/severity.ts'
import { sloAskedAbout } from '../thread.ts'
import { formsAfter, LOGGED, type PlainForm } from './form.ts'
import { figureAsked, incidentsCall } from './incident-filters.ts'

const ASKS = "[(what|how) (is|was|'s|would be|would|are)] [the|our] [{service}]"
const UPTIME = '(uptime|availability) [be] [(of|for) {service}]'
const BUDGET = `(${ASKS} [error] budget [be] [left]|(what's|what (is|was|would be)|how much [error] [budget] [is|was|would be]) left) [<on>]`
const INCIDENT =
  '(the (outage|incident|downtime|one) [on|of|from] {day}|the {day} (outage|incident)|(#|incident [#]) {number})'

const SCOPE = '[<on>] [[in|for|over] [the] {period}]'

const listIfAnySlo: PlainForm['read'] = (_, message, scene) =>
  scene.slos.length > 0 ? incidentsCall(message, scene) : undefined

export const HISTORY_FORMS = formsAfter(LOGGED, [
  {
    does: 'Counts some of the incidents, or compares their times',
    templates: [
      `(how many|which) incidents ${SCOPE} (were caused by {term}|have no (cause|actions|lessons|review) [yet]) [?]`,
      `how many (SEV0s|SEV1s|SEV2s|SEV3s) [did we have] ${SCOPE} [?]`,
      `(what's|what is) our (MTTD|mean time to detect) ${SCOPE} [?]`,
      `(how many|which) (incidents|outages|{severity} [incidents]) (did ({person}|I) lead|were led by {person}) ${SCOPE} [?]`,
      `[(what's|what is|what was) (our|the)] (MTTR|MTTD) (for|of) {severity} [incidents] ${SCOPE} [?]`,
      'is our (MTTR|MTTD) better than {period} [?]',
    ],
    examples: [
      'how many incidents this month were caused by deploys?',
      'which incidents have no cause yet?',
      'how many SEV2s this quarter?',
      "what's our mean time to detect this month?",
      'how many SEV1s did Tom lead?',
      'MTTR for SEV1 this year',
      'is our MTTR better than last month?',
    ],
    read: listIfAnySlo,
  },
  {
    does: 'Counts all incidents on record',
    templates: [
      'how many (incidents|outages) (have we had|has {service} had|have there been) [so far|in total|altogether|ever] [?]',
      '[have we had|were there] any (incidents|outages) (lately|recently) [?]',
    ],
    examples: ['how many incidents has checkout had?'],
    read: listIfAnySlo,
  },
  {
    does: 'Picks one from the last list',
    templates: [
      '(which [one|of (them|those|these)]|what) was [the] (worst|biggest|longest|shortest|latest|earliest) [one] [?]',
    ],
    examples: ['which was the worst?'],
    after: `${LOGGED} || /slo incidents`,
    read(_, { text }, { thread: { about, answered } }) {
      const isListed = answered === 'incident-list' && about?.form === 'incidents'
      return isListed ? withArguments(about, { figure: figureAsked(text) }) : undefined
    },
  },
  {
    does: "Lists a period's incidents",
    templates: ['is (this|that) the (first|second|third|fourth) (time|outage|incident) {period} [?]'],
    examples: ['is this the second time this month?'],
    read: ({ period }, _, { thread }) => sloCall('incidents', { name: thread.subject?.slo, period }),
  },
  {
    does: 'Lists the incidents',
    templates: ['(list incidents|<show> reviews|(which|what) reviews <exist>) [?]'],
    examples: ['what reviews do we have?'],
    read: () => sloCall('incidents', { period: 'all' }),
  },
  {
    does: "Adds up a period's downtime, in the review of a logged incident too",
    templates: ['how much downtime [did we have|have we had] [in] {period} [?]'],
    examples: ['how much downtime this month?'],
    read: ({ period }, _, { thread: { subject } }) =>
      subject?.slo ? sloCall('incidents', { name: subject.slo, period }) : undefined,
  },
  {
    does: "Lists the channel's overdue actions",
    templates: [
      "(which|what|how many) (actions|action items) are [still] <late> [<on>] [?]|(what's|what is|[is] anything) overdue [?]",
      '[show [me]|list|(are there|do we have) [any]|any] [the|our|all] <late> (actions|action items) [<on>] [?]',
    ],
    examples: ['which actions are overdue?'],
    read: ({ service }) => sloCall('actions', { name: service, overdue: 'yes' }),
  },
  {
    does: 'Lists the open actions',
    templates: [
      '(which|what) [open] (actions|action items) do we [still] have [open] [?]',
      "(what's|what is) [still] (open|outstanding|left to do) from (our|the) (postmortems|reviews|incidents) [?]",
    ],
    examples: ['what action items do we have?'],
    read: () => sloCall('actions'),
  },
  {
    does: 'Writes the report',
    templates: [
      `<produce> [the|a|our] (reliability|SLO|monthly|quarterly) [reliability|SLO] report ${SCOPE} [<on>] [?]`,
      '<produce> [the|a] report (for|on) ({period}|{span}) [?]',
      `(which|what) causes (came|keep coming) back ${SCOPE} [?]`,
    ],
    examples: ['write the reliability report for last month'],
    read({ service, period }, { text }) {
      const implied = text.toLowerCase().includes('quarterly') ? 'quarter' : undefined
      return sloCall('report', { name: service, period: period ?? spanIn(text)?.period ?? implied })
    },
  },
  {
    does: 'The same, as a file',
    templates: [
      '(export|download) [the|a|our] [{period}] [reliability|SLO] report [(for|of) {period}] [(as|to) [a|an] {name} [file]] [?]',
    ],
    examples: ['export the October report'],
    read: ({ period, name: format = 'markdown' }) => ({
      call: sloCall('report', { period }),
      readings:
        format.toLowerCase() === 'markdown' ? [] : [`I can only write it as Markdown, not ${quoted(format)}.`],
    }),
  },
  {
    does: 'Sums up a period',
    templates: [
      '(<produce> [a|an|the] (summary|overview|recap) (of|for)|summarize|summarise|sum up|write up) {period} [<on>|for [the|our] {term}] [?]',
    ],
    examples: ['give me a summary of October for the board'],
    read: ({ period }, { names }, { slos }) =>
      slos.length > 0 ? sloCall('report', { name: names[0], period }) : undefined,
  },
  {
    does: 'Writes the report of a year',
    templates: [
      `<produce> [the|a|our] (year in review|[reliability|SLO] (annual|yearly|year-end|end of year) [reliability|SLO] (report|review)) [(for|of) {period}] [<on>] [?]`,
      '<produce> [the|our] {period} (in review|year in review|[reliability|SLO] report) [<on>] [?]',
    ],
    examples: ['give me our year in review', '2026 in review'],
    read({ service, period }, _, { clock }) {
      // In January, people look back on the year that has just ended.
      const year = todayOf(clock).month === 1 ? 'last year' : 'this year'
      return sloCall('report', { name: service, period: period ?? year })
    },
  },
  {
    does: 'Shows an incident by its number',
    templates: [
      '(show [me]|open|<return>|what was|what happened in|tell me about) (incident|outage) [number|#] {number} [<on>] [?]',
    ],
    examples: ['show incident 1'],
    read: ({ number, service }) => sloCall('review', { incident: number, name: service }),
  },
  {
    does: 'Finds an earlier incident, with its open actions',
    templates: [
      '(find|show [me]|look up|open) (the|an|our) (incident|outage|postmortem) (called|named|titled|about) {term} [?]',
      'what did we (promise|agree|decide|commit) [to [do]|on] after the {term} (incident|outage) [?]',
    ],
    examples: ['find the incident called Kestrel rollout', 'what did we promise after the DNS outage?'],
    read: ({ term = '' }) => (term.split(' ').every(isCommonWord) ? undefined : sloCall('similar', { text: term })),
  },
  {
    does: 'Lists the incidents of all time that mention something',
    templates: ['(which|what) (incidents|outages) (involved|involve|mentioned|mention) {term} [?]'],
    examples: ['which incidents involved the mailer?'],
    read: listIfAnySlo,
  },
  {
    does: 'The same, for a word that is in a cause or a note',
    templates: [
      '(did we [ever] have|have we [ever] had|were there|have there been) any {name} (incidents|outages) [?]',
    ],
    examples: ['did we have any certificate incidents?'],
    after: `${LOGGED} expired certificate`,
    read({ name = '' }, { names }, { slos }) {
      const isTopic = slos.length > 0 && names.length === 0 && !severityIn(name)
      return isTopic ? sloCall('incidents', { about: name, period: 'all' }) : undefined
    },
  },
  {
    does: 'Compares a period with the one before it',
    templates: ['(was|is) {period} (worse|better) than {term} [?]'],
    examples: ['is this month worse than last month?'],
    async read({ period = '', term = '' }, _, { slos, context, clock: { zone } }) {
      const other = periodIn(term)
      if (!slos[0] || other?.from !== 0 || other.to !== term.length) return undefined
      const [first, second] = await Promise.all([readPeriod(period, context, zone), readPeriod(term, context, zone)])
      const follows = (later: Period, earlier: Period): boolean =>
        later.from === earlier.to && periodBefore(later, zone).from === earlier.from
      if (follows(first, second)) return sloCall('incidents', { period, compare: 'yes' })
      return follows(second, first) ? sloCall('incidents', { period: term, compare: 'yes' }) : undefined
    },
  },
  {
    does: 'Lists all logged incidents with their severities',
    templates: ['<show> (incidents|outages|postmortems) (by|with [their]) (severity|severities) [?]'],
    examples: ['list all incidents with their severities'],
    read: () => sloCall('incidents', { period: 'all' }),
  },
  {
    does: 'Counts the days since the last incident',
    templates: [
      '(how long|[how many] days|time) [has it been|is it] since [the|our] last [{service}] (incident|outage) [<on>] [?]',
      'how long ago was (the|our) last (incident|outage) [<on>] [?]',
    ],
    examples: ['how long since the last incident?'],
    read: ({ service }) => sloCall('since-last', { name: service }),
  },
  {
    does: 'Names the last incident, also if it only has a postmortem',
    templates: ['(what|when|which) was (the|our) (last|latest|most recent) (incident|outage|postmortem) [?]'],
    examples: ['what was our last outage?'],
    read: (_, __, { slos }) =>
      slos.length > 0 ? sloCall('incidents', { period: 'all', figure: 'latest' }) : sloCall('since-last'),
  },
  {
    does: "Lists a period's incidents and postmortems",
    templates: [
      '<show> postmortems (in|of|from|for) [the] {period} [?]',
      '(which|what|how many) postmortems [(do|did) we (have|write)] [in|of|from|for] [the] {period} [?]',
    ],
    examples: ['list the postmortems from last year'],
    read: ({ period }) => sloCall('incidents', { period }),
  },
  {
    does: 'Leaves incidents out of the uptime or the budget',
    templates: [
      `(${ASKS} ${UPTIME}|${BUDGET}) [[in|for|over] {period}] [,] (without|excluding|ignoring|not counting|except [for]|if we (ignore|exclude|leave out)) (${INCIDENT}|{day}|[the] {severity} [incidents]) [?]`,
    ],
    examples: ['what is our uptime without #1?', "what's left, not counting the outage today?"],
    read({ service, period, day, number, severity }, _, scene) {
      const slo = sloAskedAbout(service, scene)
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
    read({ service, day }, { text }, scene) {
      const tokens = words(text)
      const since = tokens.includes('since') ? 'since ' : ''
      const period = day ? `${since}${day}` : spanIn(text)?.period
      const figure = tokens.includes('uptime') || tokens.includes('availability') ? 'uptime' : undefined
      const slo = sloAskedAbout(service, scene)
      return slo && sloCall('show', { ...slo, period, figure })
    },
  },
  {
    does: 'Says how a period went',
    templates: ['how did <we> do [in|over] [the] {period} [?]'],
    examples: ['how did we do last month?'],
    read: ({ service: name, period }, _, { slos }) => slos[0] && sloCall('show', { name, period }),
  },
  {
    does: 'Says how much of the budget is there to spend today',
    templates: [
      '(how much downtime can we (have|afford|take)|how long can (we|{service}) be down) (today|tonight) [?]',
    ],
    examples: ['how much downtime can we have today?'],
    read({ service }, _, scene) {
      const slo = sloAskedAbout(service, scene)
      return slo && !scene.thread.subject?.told[0] ? sloCall('show', slo) : undefined
    },
  },
  {
    does: 'Lists the budgets, the tightest first',
    templates: [
      '(which|what) (service|SLO|budget) (is (closest to (breaching|a breach|running out)|[the] most at risk)|has the least [error] [budget] left) [?]',
    ],
    examples: ['which service is closest to breaching?'],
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
    read: ({ day, number }, _, { slos, review }) =>
      slos.length > 0 || review ? sloCall('edit', { incident: number ?? day, planned: 'yes' }) : undefined,
  },
])
