// A review's timeline: its events in order, with the starts, ends and detection that no entry tells of.

import { compact } from '../../../core/reply.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { clockText } from '../../../values/time-text.ts'
import { atImpactText } from '../../record/describe.ts'
import { EVERYTHING, lacksEnd } from '../../record/size.ts'
import { nameOf } from './story.ts'
import { entriesOf, type View } from './view.ts'

interface Moment {
  readonly at: Ms
  readonly text: string
  readonly line?: Entry
}

export interface Event extends Pick<Moment, 'text' | 'line'> {
  /** With its day, if the timeline has several. Empty for an entry without a time. */
  readonly time: string
}

function edgesOf(incident: Incident, view: View): Moment[] {
  const name = nameOf(incident, view)
  const phases = incident.phases.filter((phase) => phase.kind === 'timed')
  return phases.flatMap((phase, nth) => {
    const { start, end, ending, share } = phase
    const state = share?.value === EVERYTHING ? 'down' : `failing, ${atImpactText(share)}`
    const isFollowed = phases[nth + 1]?.start === end
    return compact<Moment>([
      !phase.lacksStart && { at: start, text: `${name} was ${state}` },
      phase.lacksStart && (end > start || ending !== 'known') && { at: start, text: 'It was first reported' },
      ending === 'known' && !isFollowed && { at: end, text: `${name} was back` },
      lacksEnd({ ...incident, phases: [phase] }, view.reader.now) &&
        end > start && { at: end, text: 'It was last seen failing' },
    ])
  })
}

export function timelineOf(view: View): Event[] {
  const { incidents, detectedAt, reader } = view
  const { zone } = reader.clock
  const entries = entriesOf(view, 'timeline')
  const told = entries.flatMap((line) => (line.happenedAt === null ? [] : { ...line, at: line.happenedAt, line }))
  const isTold = told.some(({ at, role }) => at === detectedAt && role === 'detected')
  const detection = detectedAt === undefined || isTold ? [] : [{ at: detectedAt, text: 'It was detected' }]
  const edges = incidents.flatMap((each) => edgesOf(each, view))
  const moments: Moment[] = [...told, ...edges, ...detection].sort((a, b) => a.at - b.at)
  const hasOneDay = new Set(moments.map(({ at }) => dateText(at, zone))).size === 1
  const timeOf = (at: Ms): string => `${hasOneDay ? '' : `${dateText(at, zone)} `}${clockText(at, zone)}`
  return [
    ...moments.map((moment) => ({ ...moment, time: timeOf(moment.at) })),
    ...entries.flatMap((line) => (line.happenedAt === null ? { time: '', text: line.text, line } : [])),
  ]
}
