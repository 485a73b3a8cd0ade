// How the half that keeps the record reads the plain forms for the questions about a review that the manual shows. Other wordings are left to the tagger.

import { type Call, parseJsonAs, sloCall } from '../../../core/call.ts'
import { QUESTIONS, WITHOUT_MODEL } from '../../../sentences/plain-forms/questions.ts'
import { words } from '../../../values/scan/words.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { isReview, type Subject } from '../../declarations/thread.ts'
import { scopeSchema } from '../../features/review/reading.ts'
import { knowsOutage } from '../review/asked.ts'
import { isComparing } from '../topic/subject.ts'
import type { PlainForm, Reads } from './form.ts'

/** These three have a subcommand of their own here. */
const RECALLED: Readonly<Record<string, Call>> = {
  'who fixed it?': sloCall('recall', { what: 'fix', question: 'fix' }),
  'who was involved?': sloCall('recall', { what: 'involved', question: 'who' }),
  'what severity was it?': sloCall('recall', { question: 'severity' }),
}

const inReview =
  (call: Call): PlainForm['read'] =>
  (_, __, { thread }) => {
    const isOfOutage = ['card', 'summary'].includes(call.raw.part ?? '') || call.raw.what === 'metrics'
    // After a list or a search, "it" may be one of its items.
    return (isOfOutage ? knowsOutage(thread) : isReview(thread)) && (!thread.shown || isComparing(thread))
      ? call
      : undefined
  }

const withoutModel =
  (call: Call): PlainForm['read'] =>
  (_, __, { thread, context, slos }) => {
    // What happened to a measured SLO is a question for Prometheus.
    const isMeasured = findName(thread.subject?.slo ?? '', slos)?.indicator
    return isReview(thread) && !(thread.shown || thread.document || context.model || isMeasured) ? call : undefined
  }

export const QUESTION_READS: Reads = {
  'did we breach 99.95 this calendar month?': ({ target }, _, { thread }) =>
    isReview(thread) ? sloCall('measure', { what: 'breach', target, period: 'month' }) : undefined,
  ...Object.fromEntries(QUESTIONS.map(([, , example, call]) => [example, inReview(call)])),
  ...Object.fromEntries(WITHOUT_MODEL.map(([, , example, call]) => [example, withoutModel(RECALLED[example] ?? call)])),
  'summarize the incident': (_, __, { thread }) =>
    isReview(thread) || thread.shown ? undefined : sloCall('review', { part: 'summary' }),
  'what now?': (_, __, { thread }) =>
    isReview(thread) && !thread.alert && !thread.document ? sloCall('review', { part: 'missing' }) : undefined,
  "what's our SLO?"(_, __, { thread }) {
    const { slo, isHeard, incidents = [] } = thread.subject ?? {}
    // An answer from people's talk says that it isn't in the record yet, which the SLO is.
    const isOnlyHeard = isHeard && incidents.length === 0
    return isReview(thread) && slo && !isOnlyHeard ? sloCall('recall', { what: 'target', question: 'SLO' }) : undefined
  },
  'where did you get 14:02 from?'({ time }, _, { thread, context }) {
    if (!(isReview(thread) || thread.wasHeard) || context.model || thread.document || thread.answered === 'concept')
      return undefined
    return thread.verdict && !time
      ? { call: thread.verdict, wantsWorking: true }
      : sloCall('review', { part: 'timeline' })
  },
  'when was that?'(_, { text }, { thread }) {
    const isOfIncident = thread.shown ?? (isReview(thread) && !thread.document)
    return isOfIncident
      ? sloCall('recall', { what: 'day', question: text, name: thread.shown?.name, incident: thread.shown?.incident })
      : undefined
  },
  'why not?': (_, __, { thread }) => thread.verdict && sloCall('why'),
  "that was a drill, don't count it": (_, __, { thread: { subject, waiting }, context }) => {
    const isMeant =
      subject?.review && !subject.incidents[0] && !context.asker.direct && !waiting?.some(({ proposal }) => proposal)
    return isMeant ? sloCall('count-listed', { review: subject.review, counts: 'no' }) : undefined
  },
  'go back to the checkout review'({ service, name = service }, { text }, { thread, slos }) {
    const isMeant = (scope: Pick<Subject, 'slo' | 'service'> | undefined): boolean =>
      !name || nameKey(scope?.slo ?? scope?.service ?? '') === nameKey(name)
    const left = thread.earlier?.findLast(
      ({ call: { raw } }) =>
        raw.review !== thread.subject?.review && isMeant(parseJsonAs(scopeSchema, raw.subject ?? '')),
    )
    // After a detour, "back to the review" means the one that is going on.
    const meansOther = words(text).some((word) => word === 'earlier' || word === 'previous')
    if (isReview(thread) && isMeant(thread.subject) && !meansOther) return sloCall('review', { part: 'summary' })
    // An unlogged review may be about that service without having its name yet.
    const mayLeave = !isReview(thread) || (thread.subject?.slo && !thread.subject.hasOthers)
    return (
      left?.call ??
      (mayLeave && name && findName(name, slos) ? sloCall('review', { name, incident: 'last' }) : undefined)
    )
  },
  'new conversation': (_, __, { context }) => context.asker.conversation && sloCall('move-on'),
}
