// The plain forms for SLOs and incidents.

import { homeCall, sloCall } from '../../../core/call.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { weeklyCall } from '../../../sentences/record/weekly.ts'
import { hasOwnTarget, threadSlo } from '../../../sentences/thread.ts'
import { logCall } from '../../../slo-command/log-call.ts'
import { chooseSlo, requireChannelSlo } from '../../../slos/choose.ts'
import { businessHoursIn } from '../../../values/business-hours.ts'
import { readReport } from '../../../values/outage/report.ts'
import { scan } from '../../../values/scan/scan.ts'
import { hasTime, targetsIn, typedTarget } from '../../../values/values.ts'
import { isReview } from '../../declarations/thread.ts'
import { outagesInWords } from '../../features/slo/calls.ts'
import { correction } from '../review/revise.ts'
import { pickTimes } from '../review/times.ts'
import { hasRunningIncident, isCertainOutage, isDuringReviewed, logTold } from '../slo/log.ts'
import { removalCall } from '../slo/remove.ts'
import { windowText } from '../slo/save.ts'
import { withOwnSlo } from '../slo/saved-target.ts'
import { TELL_OUTAGE, toldOutage } from '../slo/what-if.ts'
import { inZoneOf, onlyThreadSlo } from '../topic/subject.ts'
import { LOGGED, type PlainForm, SAVED } from './form.ts'

export const LEDGER_FORMS: readonly PlainForm[] = [
  {
    does: 'Saves an SLO',
    templates: [
      '(remember|save) [:|,|that] {name} is {target} [(over|per) [a rolling] {window}|{window}]',
      'set the SLO (for|of) {name} to {target} [(over|per) {window}]',
    ],
    examples: ['remember: checkout is 99.9 over 30 days'],
    read({ name, target = '', window }, { text }) {
      if (businessHoursIn(name ?? '')?.rest) return undefined
      const over = scan(text).findLast((each) => each.text === window)
      const goal = targetsIn(`SLO ${target}`).map(typedTarget)[0]
      return sloCall('set', { name, target: goal, window: over && windowText(over, text) })
    },
  },
  {
    does: 'Forgets an SLO',
    templates: ['forget the (SLO (of|for) {service}|{service} SLO)'],
    examples: ['forget the SLO of checkout'],
    after: SAVED,
    read: ({ service }) => ({ call: sloCall('forget', { name: service }), isCommand: true }),
  },
  {
    does: 'Stops sharing an SLO, or lets other channels log on it',
    templates: ['stop sharing {service}', 'make {service} private', 'let other channels log [incidents] [<on>]'],
    examples: ['stop sharing checkout', 'let other channels log on checkout'],
    after: `${SAVED} shared`,
    read({ service }, { masked }, { slos, context }) {
      const { name, target } = requireChannelSlo(chooseSlo(service, slos), context.asker)
      return sloCall('set', { name, target, shared: masked.includes('channels') ? 'open' : 'no' })
    },
  },
  {
    does: 'Logs an incident',
    templates: [
      '(log|record) [{service} [,]] [{day}] <long> [of downtime] [<when>] [<on>] <details> [: {text}|<left>]',
    ],
    examples: ['log 47 minutes on checkout, yesterday 14:02, 30% of users: database failover'],
    after: SAVED,
    read: ({ service }, { report }, { thread, clock }) => ({
      call: logCall(service ?? threadSlo(thread), report, clock, outagesInWords),
      next: inZoneOf(report.outages, thread),
    }),
  },
  {
    does: "Logs the thread's outage",
    templates: ['log (it|that|this|them) [<on>|(as|under) {name}] [: {text}]'],
    examples: ['log it'],
    after: `${SAVED} || down 12 minutes`,
    read: ({ service, name = service, text = '' }, message, readerContext) =>
      isCertainOutage(readerContext) && !hasTime(text)
        ? logTold(name, { ...message.report, note: text }, readerContext)
        : undefined,
  },
  {
    does: 'Starts an incident',
    templates: [
      '<we> went down [at] {time} [: {text}]',
      "{service} (is|has been|'s) down [since {time}] [: {text}]",
      '{service} down (since|at) {time} [: {text}]',
    ],
    examples: ['checkout went down at 14:02', 'checkout is down'],
    after: SAVED,
    async read({ service, time = 'now', text }, message, readerContext) {
      if (readerContext.slos.length === 0 || (await isDuringReviewed(message, readerContext))) return undefined
      const call = sloCall('log', {
        name: service ?? threadSlo(readerContext.thread),
        when: `since ${time}`,
        note: text,
      })
      return { call, next: inZoneOf(readReport(`since ${time}`, readerContext.clock).outages, readerContext.thread) }
    },
  },
  {
    does: 'Ends it',
    templates: ["({service}|it|we) ((is|are|'s|'re|came) back [up]|recovered) [now|again|[at|since] {time}]"],
    examples: ['checkout is back', 'checkout recovered at 14:49'],
    after: `${SAVED} || checkout went down at 14:02`,
    async read({ service, time }, message, readerContext) {
      if (!(await hasRunningIncident(service, readerContext)))
        return time && service ? correction(message, readerContext) : undefined
      return sloCall('end', { name: service ?? onlyThreadSlo(readerContext.thread), when: time })
    },
  },
  {
    does: "Counts an outage in this thread, and doesn't log it",
    templates: [
      '[<we> (was|were)] down [{day}] [for] [another] <long> <details> [<left>]',
      '(another|plus) {length} <details> [<left>]',
    ],
    examples: ["down 12 minutes, what's left?", 'another 10 minutes yesterday'],
    after: `${SAVED} || log 5 minutes`,
    read: (_, message, readerContext) => toldOutage(message, readerContext),
  },
  {
    does: 'Calculates with an SLO of its own',
    templates: ['[we were] down [for] <long> , [our] SLO [is] {target} over {window} [<left>]'],
    examples: ['we were down 47 minutes, SLO 99.9 over 30 days'],
    after: SAVED,
    read: (_, message, readerContext) => withOwnSlo(message, readerContext),
  },
  {
    does: 'Tries an outage',
    templates: ["what if (we|{service}) ('re|are|were|is|was) down [for] [another] {length} [?]"],
    examples: ["what if we're down another 20 minutes?"],
    after: SAVED,
    read: (_, message, readerContext) =>
      isReview(readerContext.thread) && !ANOTHER.test(message.masked)
        ? undefined
        : TELL_OUTAGE.propose(message, readerContext),
  },
  {
    does: 'Corrects its times',
    templates: [
      '[<sorry>] <it> [actually] (was|lasted) [actually|only] (<long>|{number})',
      '[<sorry>] <it> [actually] (started|began|ended) at {moment}',
      '[<sorry>] <it> (ran|was) {length} (longer|shorter)',
      '<sorry> ({length}|{number})',
      '((move|change|set) the (start|end) [time] to|[<sorry>] the (start|end) was [at]) {moment}',
    ],
    examples: ['no, it was 57', 'it ended at 14:55', 'it ran 5 minutes longer', 'move the start to 13:50'],
    after: LOGGED,
    read: async (_, message, readerContext) =>
      (await pickTimes(message, readerContext, true)) ?? correction(message, readerContext),
  },
  {
    does: "Answers the question for a timeline's start or end",
    templates: ['[at] ({moment}|{range}|[the] last (line|one))'],
    examples: ['the last line'],
    after: '14:02 errors start\n14:10 paged\n14:22 traffic juggled\n14:40 Bo has a go',
    read: (_, message, readerContext) => pickTimes(message, readerContext, true),
  },
  {
    does: 'Corrects its share, or marks it as planned',
    templates: ['[<sorry>] (<it> (was|hit) [only]|only) <users>', '[<sorry>] <it> was planned'],
    examples: ['it was 30% of requests', 'only half the users', 'that one was planned'],
    after: LOGGED,
    // After a what-if, "only 25%" tries another share.
    read: (_, message, readerContext) =>
      readerContext.thread.scenario && !/\bwas\b/i.test(message.text) ? undefined : correction(message, readerContext),
  },
  {
    does: 'Removes an incident',
    templates: ['(delete|remove) (the last (one|incident)|(#|incident) {number})', 'forget the {length} one'],
    examples: ['delete the last one'],
    after: LOGGED,
    async read({ number }, message, readerContext) {
      const call = await removalCall(message, readerContext)
      return call && (number ? call : { call, isCommand: true })
    },
  },
  {
    does: 'Takes back the last change',
    templates: ['[<sorry>] (undo [that|it|the last change]|(scratch|scrap) that|take that back)'],
    examples: ['undo that', 'scratch that'],
    after: LOGGED,
    read: (_, message, { thread, slos }) =>
      thread.undo ?? (isReview(thread) || (slos[0] && !hasOwnTarget(message, thread)) ? homeCall('undo') : undefined),
  },
  {
    does: 'Saves the policy',
    templates: ['[remember] our [error budget] policy [is] : {text}', 'set (our|the) policy to {text}'],
    examples: ['our policy is: only fixes'],
    after: SAVED,
    read: ({ text }, _, { slos }) => slos[0] && sloCall('policy', { text }),
  },
  {
    does: 'Schedules the weekly post',
    templates: ['post our SLOs (every|on) {days} at {hour}', '(pause|resume|stop) the weekly post'],
    examples: ['post our SLOs every Monday at 9'],
    after: SAVED,
    read: (_, message) => weeklyCall(message),
  },
  {
    does: 'Connects an SLO to Prometheus, or disconnects it',
    templates: [
      '[how (do|can) (I|we)] connect [{service}|an SLO|you] to Prometheus [?]',
      'disconnect [{service}] from Prometheus',
    ],
    examples: ['disconnect checkout from Prometheus'],
    after: SAVED,
    read: ({ service: name }, { masked }) =>
      /disconnect/i.test(masked) ? sloCall('disconnect', { name }) : sloCall('connect', { name }),
  },
]
