// The buttons that settle a verdict which waits on an outage from chat: **It's back**, **Go ahead**, and the **Yes** for other figures.

import { sloCall } from '../core/call.ts'
import type { Context } from '../core/context.ts'
import { digestOf } from '../core/overwrite.ts'
import { type Button, compact } from '../core/reply.ts'
import { figuresText } from '../record/describe.ts'
import type { ReadContext, Reader } from '../record/reader.ts'
import { isExact, isFailing, isRunning } from '../record/size.ts'
import type { Figures, Incident } from '../store/record.ts'
import type { Budget } from './budget.ts'

type Maker = Reader<ReadContext & Pick<Context, 'button'>>

/** A button carries it, so that it settles no trouble which came later, and no outage that has grown. */
export const figuresDigest = ({ phases }: Pick<Figures, 'phases'>): string => digestOf([phases])

const callFor = (as: 'back' | 'waived', incident: Incident) =>
  sloCall('settle', { incident: incident.id, shown: figuresDigest(incident), as })

/** For an outage that nobody has given an all-clear for. */
export function backButton(incident: Incident, { context, now }: Maker): Button | undefined {
  const lacksAllClear = incident.counts === 'yes' && !isRunning(incident) && isFailing(incident, now)
  return lacksAllClear ? context.button("It's back", callFor('back', incident)) : undefined
}

/** Only an SLO's own channel may decide to go by what's certain. */
export function goAheadButton(incident: Incident, { context, viewer, now }: Maker): Button | undefined {
  const { phases, place, isWaived, isLogged } = incident
  const isOpen = !isWaived && !isLogged && !phases.every(isExact) && !isFailing(incident, now)
  return isOpen && place === viewer.place ? context.button('Go ahead', callFor('waived', incident)) : undefined
}

/** Says what somebody has last suggested, with a space before it. Empty if nobody has. */
export function suggestedText({ suggestions, incidents }: Budget, { clock }: Reader): string {
  const latest = suggestions.at(-1)
  const incident = incidents.find(({ id }) => id === latest?.incident)
  if (!latest || !incident) return ''
  if (latest.counts !== 'yes')
    return ` Somebody has said that #${incident.number} was ${latest.counts === 'planned' ? 'planned' : 'no outage'}.`
  return ` I have #${incident.number} as ${figuresText(incident, clock)}, and somebody says ${figuresText(latest, clock)}.`
}

/** If somebody has said that an outage shouldn't count, its own channel can agree right there. */
export function agreeButtons({ suggestions, incidents }: Budget, { context, viewer }: Maker): Button[] {
  const latest = suggestions.at(-1)
  const incident = incidents.find(({ id }) => id === latest?.incident)
  if (!latest || latest.counts === 'yes' || incident?.place !== viewer.place) return []
  const answer = (update: 'yes' | 'no') => sloCall('answer-suggestion', { suggestion: latest.id, update })
  return compact([
    context.button(`Yes, don't count #${incident.number}`, answer('yes')),
    context.button('Keep it', answer('no')),
  ])
}
