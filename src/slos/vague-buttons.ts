// The buttons that settle a verdict which waits on an outage from chat: **It's back** and **Go ahead**.

import type { Context } from '../core/context.ts'
import type { Button } from '../core/reply.ts'
import { plumbingCall } from '../record/calls.ts'
import type { ReadContext, Reader } from '../record/reader.ts'
import { isExact, isFailing, isRunning } from '../record/size.ts'
import type { Figures, Incident } from '../store/record.ts'
import type { Ms } from '../store/schema.ts'

type Maker = Reader<ReadContext & Pick<Context, 'button'>>

/** A button carries it, so that it settles no trouble which came later. */
export function lastSignOf({ phases }: Pick<Figures, 'phases'>): Ms {
  const last = phases.at(-1)
  return last?.kind === 'timed' ? last.end.low : (last?.day ?? 0)
}

const callFor = (form: 'is-back' | 'go-ahead', incident: Incident) =>
  plumbingCall(form, { incident: incident.id, until: `${lastSignOf(incident)}` })

/** For an outage that nobody has given an all-clear for. */
export function backButton(incident: Incident, { context, now }: Maker): Button | undefined {
  const lacksAllClear = incident.counts === 'yes' && !isRunning(incident) && isFailing(incident, now)
  return lacksAllClear ? context.button("It's back", callFor('is-back', incident)) : undefined
}

/** Only an SLO's own channel may decide to go by what's certain. */
export function goAheadButton(incident: Incident, { context, viewer, now }: Maker): Button | undefined {
  const { phases, place, isWaived, isLogged } = incident
  const isOpen = !isWaived && !isLogged && !phases.every(isExact) && !isFailing(incident, now)
  return isOpen && place === viewer.place ? context.button('Go ahead', callFor('go-ahead', incident)) : undefined
}
