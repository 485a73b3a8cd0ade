// **It's back** on cards and verdicts.

import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { type Call, sloCall } from '../../../../core/call.ts'
import { cut } from '../../../../format/text.ts'
import { affectedService, byService, hasSeveralServices, type Review } from '../record/review.ts'
import { type CardChoice, sizesOf } from './card-reading.ts'

/** It carries the last sign of trouble, so that a late press doesn't end a relapse that began after that. */
export function backCall(review: string, name: string, phases: readonly ToldPhase[] = []): Call {
  const { earliest, from = earliest, lastSign = from } = phases.at(-1) ?? {}
  return sloCall('is-back', { review, name, until: lastSign?.toString() })
}

/** One for each service that a reading has as still failing. */
export function backChoices(review: Review): CardChoice[] {
  const isSeveral = hasSeveralServices(review)
  const services = isSeveral ? byService(review) : [{ ...affectedService(review), incidents: review.incidents }]
  return services.flatMap(({ name, incidents }): CardChoice[] => {
    const running = sizesOf({ ...review, incidents }).find(({ ending }) => ending === 'running')
    const label = isSeveral ? `${cut(name, 40)} is back` : "It's back"
    return running ? [{ label, call: backCall(review.key.review, name, running.phases), isPublic: true }] : []
  })
}
