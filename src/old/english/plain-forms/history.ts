// How the half that keeps the record reads the plain forms for questions across incidents.

import { homeCall, sloCall } from '../../../core/call.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { topic } from '../../../values/review/filters.ts'
import { listIncidents } from '../../features/slo/incidents/list.ts'
import { REPORTED } from '../../features/slo/incidents/record.ts'
import { loadPostmortems, mentions } from '../../features/slo-command/lookup.ts'
import type { Reads } from './form.ts'
import { PERIOD_READS } from './periods.ts'

export const HISTORY_READS: Reads = {
  'how much downtime this month?': ({ period }, _, { thread: { subject } }) =>
    subject?.incidents[0] && !subject.told[0] ? sloCall('incidents', { name: subject.slo, period }) : undefined,
  'find the incident called Kestrel rollout': ({ term = '' }) =>
    term.split(' ').every(isCommonWord) ? undefined : homeCall('search', { words: term }),
  async 'did we have any certificate incidents?'({ name = '' }, { names }, { slos, context }) {
    const about = slos[0] && !names[0] ? unlessRefused(() => topic.read(name, context)) : undefined
    if (!about) return undefined
    const all = await listIncidents({ statuses: REPORTED, slos, withReviews: true }, context)
    return all.some((each) => mentions(each, about)) ? sloCall('incidents', { about: name, period: 'all' }) : undefined
  },
  async 'what was our last outage?'(_, __, { context, slos }) {
    if ((await loadPostmortems(context)).dated.length > 0) return sloCall('since-last')
    // The list of logged incidents says more.
    return slos.length > 0 ? sloCall('incidents', { period: 'all', figure: 'latest' }) : undefined
  },
  ...PERIOD_READS,
}
