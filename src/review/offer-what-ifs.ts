// The what-ifs to offer for one that has no value of its own.

import type { Choice } from '../declarations/call.ts'
import type { Context } from '../declarations/context.ts'
import { sloCall } from '../slo/command-context.ts'
import { incidentText } from '../slo/incident.ts'
import { DAY_MS } from '../values/time.ts'
import { lineLabel } from '../values/timeline/timeline.ts'
import { eventsOf } from './events.ts'
import { utcText } from './new-values.ts'
import { incidentsOf, namingOf, type Review } from './review.ts'

const whatIf = (label: string, raw: Parameters<typeof sloCall>[1]): Choice => ({ label, call: sloCall('what-if', raw) })

/** What people imagine most, for the review's incidents and the others of that day, or else for the latest ones. */
export async function usualWhatIfs(review: Review, context: Context): Promise<Choice[]> {
  const {
    slo,
    clock,
    incidents: [first],
  } = review
  const [from, to] = first
    ? [first.startsAt - DAY_MS / 2, first.startsAt + DAY_MS / 2]
    : [0, clock.now.epochMilliseconds]
  const near = await incidentsOf(slo ? [slo] : [], from, to, context)
  const all = [
    ...review.incidents,
    ...near.flatMap(({ incident }) =>
      review.incidents.some(({ number }) => number === incident.number) ? [] : incident,
    ),
  ]
  return [
    ...(first && first.share !== '1/1' ? [whatIf('Everybody affected', { share: '100%' })] : []),
    whatIf('The same once more', { times: '2' }),
    ...all.slice(-2).map((each) =>
      whatIf(all[1] ? `Without ${incidentText(each, review.clock)}` : 'Without it', {
        ...namingOf(each, review),
        times: '0',
      }),
    ),
    whatIf('Half as long', { length: 'half as long' }),
  ]
}

/** "What if the first restore had worked?" ends it at that line. */
export const earlierEnds = (review: Review): Choice[] =>
  eventsOf(review).flatMap((event) => {
    const incident = review.incidents.find(({ startsAt, endsAt }) => startsAt < event.at && event.at < (endsAt ?? 0))
    const label = `Over at ${lineLabel(event, review.clock.zone)}`
    return incident ? whatIf(label, { ...namingOf(incident, review), end: utcText(event.at) }) : []
  })
