// Runs /slo would in a review of several services, starting from the outages of the service that the call names.

import { sloCall } from '../../../declarations/call.ts'
import { withFirstButton } from '../../../declarations/reply.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { slo } from '../../slo/command.ts'
import { threadReview } from '../record/load.ts'
import { onlyService, serviceNamed } from '../record/services.ts'

const { would } = slo.forms

export const wouldInReview: typeof would = {
  ...would,
  async call(raw, context) {
    const review = context.thread.subject?.hasOthers && (await threadReview(context))
    const service = review && serviceNamed(raw.name, review)
    if (!review || !service?.incidents[0]?.service) return would.call(raw, context)
    const { subject } = onlyService(review, service)
    const reply = await would.call(raw, { ...context, thread: { ...context.thread, subject } })
    const inWholeReview = { ...reply, thread: { ...reply.thread, subject: review.subject } }
    // A calculation only changes the outages of a review's first service, so a new outage of any other service is added
    // with a button.
    const when = printOutages(reply.thread?.subject?.told.slice(subject.told.length) ?? [])
    const add = sloCall('tell', { name: service.name, when })
    return when ? withFirstButton(inWholeReview, context.answerButton('Add to the review', add)) : inWholeReview
  },
}
