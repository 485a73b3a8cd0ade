// The plain forms for an incident while it runs, its phases, its severity and lead, and an action's ticket.

import { budgetCall, type Call, defined, sloCall, withArguments } from '../../core/call.ts'
import { isTicket } from '../../features/incidents/actions/parse/action.ts'
import { hasNoEnd } from '../../features/incidents/end.ts'
import { leadsReviews } from '../../features/incidents/interview/ask.ts'
import { utcText } from '../../features/incidents/options.ts'
import { shownRefOf } from '../../features/record/refs.ts'
import { isOpen } from '../../features/record/size.ts'
import { words } from '../../lib/search/words.ts'
import { outagesText } from '../../values/outage/print.ts'
import { pointerIn } from '../../values/pointer.ts'
import type { Scene } from '../message.ts'
import { hasOutage } from '../thread.ts'
import { afterYes, formsAfter, LOGGED, leftToGuessing, SAVED } from './form.ts'
import { isOnService, justEndedIncident, runningOn, yesToTrouble } from './running.ts'

const ENDED = `${SAVED} || checkout went down at 16:02 || checkout is back`

/** For "it's back" in a thread that only calculates: the same sum, with its running outage ended now. Undefined if none runs. */
function endedSum({ thread: { subject }, clock }: Scene): Call | undefined {
  const { told: outages = [], target, window } = subject ?? {}
  if (!outages.some(({ running }) => running)) return undefined
  const now = clock.now.epochMilliseconds
  const ended = outages.map(({ running, ...outage }) =>
    running && outage.from ? { ...outage, seconds: (now - outage.from) / 1000 } : outage,
  )
  return budgetCall('left', { target: target?.toString(), window, outages: outagesText(ended) })
}

export const RECORD_FORMS = formsAfter(LOGGED, [
  {
    does: 'Starts a review where no SLO is saved',
    templates: [
      '{name} [is|has been] down since {time} [, still ongoing] [(,|.) [our] SLO [is] {target} [over {window}]]',
      '{name} is down',
    ],
    examples: ['api is down', 'api is down since 16:02, SLO 99.9 over 30 days'],
    after: undefined,
    read: ({ name, time = 'now', target, window }, _, { slos, thread, context }) =>
      slos.length === 0 && context.asker.conversation && !hasOutage(thread.subject)
        ? sloCall('tell', { service: name, when: `since ${time}`, target, window })
        : undefined,
  },
  {
    does: "Answers the question whether it's failing",
    templates: ['(it (started|began) at|since) {time} [[,] [for] [about] <users>]', '[for] [about] <users>'],
    examples: ['since 14:20, 30% of users'],
    after: `${SAVED} || checkout is throwing errors`,
    async read({ time: start, share: impact }, { text }, scene) {
      const trouble = await yesToTrouble(undefined, scene)
      const share = impact && text.slice(text.lastIndexOf(impact)).replace(/[.!]+$/, '')
      return trouble && withArguments(trouble, defined({ start, share }))
    },
  },
  {
    does: 'Says that it was nothing',
    templates: ['[<sorry>] [(it|that) was [only|just] a] false alarm'],
    examples: ['false alarm'],
    after: `${SAVED} || checkout is throwing errors`,
    async read(_, __, scene) {
      const trouble = await yesToTrouble(undefined, scene)
      return trouble && sloCall('answer-trouble', { failing: 'no' })
    },
  },
  {
    does: 'Starts a review with its cause',
    templates: ['{service} was down [from|between] {range} [,] because [of] {text}'],
    examples: ['checkout was down from 14:02 to 14:49 because a bad config push broke the pool'],
    after: SAVED,
    read: leftToGuessing,
  },
  {
    does: "Ends an outage that isn't logged",
    templates: ["({name}|it|we) ((is|are|'s|'re|came) back [up]|recovered) [now|again|[at|since] {time}]"],
    examples: ["it's back"],
    after: 'api is down since 16:02, SLO 99.9 over 30 days',
    async read({ name, time }, _, scene) {
      const open = scene.review?.incidents.filter((each) => hasNoEnd(each) && isOnService(each, name, scene)) ?? []
      if (open.length > 0) return sloCall('end', { name, when: time })
      // Without a time, it only ends trouble that was still going on.
      const mayEnd = time !== undefined || scene.thread.askedTrouble?.figures.phases.some(isOpen)
      const trouble = mayEnd && (await runningOn(name, scene)).length === 0 && (await yesToTrouble(name, scene))
      if (trouble) return withArguments(trouble, { end: time ?? utcText(scene.clock.now.epochMilliseconds) })
      return name || time ? undefined : endedSum(scene)
    },
  },
  {
    does: 'Reopens it, or adds a relapse',
    templates: [
      "[<sorry>] [({name}|it|we) [is|are|'s|'re|went]] (still down|down again [(since|at) {time}])",
      "[<sorry>] ({name}|it|we) (isn't|aren't|(is|are|'s|'re) not) [actually] (fixed|back [up]|over|resolved) [yet|after all]",
    ],
    examples: ['checkout is still down', "it's down again", "nope, it isn't fixed after all"],
    after: ENDED,
    async read({ name, time }, { text }, scene) {
      const now = utcText(scene.clock.now.epochMilliseconds)
      const ended = await justEndedIncident(name, scene)
      if (!ended) return undefined
      const isRelapse = words(text).includes('again') && !hasNoEnd(ended)
      const values = isRelapse ? { phase: `since ${time ?? now}` } : { end: 'running' }
      return sloCall('edit', { incident: shownRefOf(ended), ...values })
    },
  },
  {
    does: 'Gives a part of it its own impact',
    templates: ['[from] {range} [it] (was|hit) [only] <users>', 'since {time} [,] [it (is|has been)] [only] <users>'],
    examples: ['14:20-14:49 was only 30% of requests'],
    read({ range, time }, { text, values }, { review }) {
      const share = text.slice(values.at(-1)?.from).replace(/[.!]$/, '')
      const fits =
        review?.incidents.length === 1 &&
        (range !== undefined || review.incidents.some(({ phases }) => phases.some(isOpen)))
      return fits ? sloCall('edit', { phase: range ?? `since ${time}`, share }) : undefined
    },
  },
  {
    does: 'Tries a step at another time',
    templates: ['what if {term} [{term}] at {moment} instead of [at] {time} [?]'],
    examples: ['what if we had rolled back at 14:20 instead of 14:30?'],
    after: `${LOGGED} || timeline: 14:30 rollback started`,
    read: ({ moment: at, time: step }, _, { review }) =>
      review?.incidents.length === 1 ? sloCall('what-if', { step, at }) : undefined,
  },
  {
    does: "Makes a review's incidents one",
    templates: [
      '(join|merge) (them|the (outages|incidents))',
      '(join|merge) [incidents] [#] {number} (and|,|with|into) [#] {number}',
      '# {number} and # {number} (are|were) [really|actually] (the same|one) [incident|outage|thing]',
      '# {number} (is|was) [really|actually] (the same [incident|outage] as|a duplicate of) # {number}',
    ],
    examples: ['join the outages', 'join 1 and 2'],
    after: `${LOGGED} || /slo log checkout 15:00-15:10`,
    read(_, { text }, { thread: { subject }, slos }) {
      const numbers = text.match(/\d+/g) ?? []
      const inThread = subject?.incidents ?? []
      const isInThread = (number: string): boolean => inThread.includes(Number(number))
      const call = sloCall('join', { incident: numbers.join(', ') })
      // Actions and pull requests have such numbers too.
      if (!text.startsWith('#') && inThread.length > 0 && numbers.every(isInThread)) return call
      const isOfIncidents =
        slos.length > 0 && (numbers.some(isInThread) || text.includes('#') || words(text).includes('incidents'))
      return isOfIncidents && numbers.length > 0
        ? afterYes(`Should I join #${numbers.join(' and #')} into one incident?`, call)
        : undefined
    },
  },
  {
    does: 'Begins a review, or shows the postmortem of the one that is here',
    templates: [
      'help [me|us] (with|do|write|run|start) [a|an|the|our] (postmortem|post mortem|retro|incident review) [?]',
    ],
    examples: ['could you help me with a postmortem?'],
    after: SAVED,
    read(_, __, { review, context }) {
      if (review?.incidents.length) return sloCall('postmortem')
      return leadsReviews(context) ? sloCall('interview') : undefined
    },
  },
  {
    does: 'Reopens an incident',
    templates: ['reopen ((the|this) (incident|outage)|(incident [#]|#) {number})'],
    examples: ['reopen the incident'],
    read({ number }, _, { slos, review }) {
      const call = sloCall('edit', { incident: number, end: 'running' })
      if (!number && review?.incidents.length) return call
      const which = number ? `incident #${number}` : 'the last incident'
      return slos.length > 0 ? afterYes(`Should I reopen ${which}?`, call) : undefined
    },
  },
  {
    does: 'Reopens it from any thread',
    templates: [
      "[<sorry>] {incident} (is still (down|failing|ongoing|happening|going [on])|(isn't|is not) over [yet])",
    ],
    examples: ['#1 is still going'],
    after: `${SAVED} || checkout was down from 16:02 to 16:49`,
    read(_, { text }, { review, thread }) {
      const { incident } = pointerIn(text)
      const known = review?.incidents.find(({ number }) => number === Number(incident))
      // It can't run without a start, and a question for that would leave the gate open. So what goes on counts from now.
      if (known?.phases.some(({ kind }) => kind === 'untimed') && thread.subject?.slo)
        return sloCall('tell', { name: thread.subject.slo, when: 'since now' })
      return Number(incident) > 0 ? sloCall('edit', { incident, end: 'running' }) : undefined
    },
  },
  {
    does: 'Sets its severity or its lead',
    templates: [
      '[(it|this) (is|was) [a]] {severity} [[,] [and] <led>]',
      '<led>',
      '(set|change|raise|lower) (the severity|it) to {severity}|make it [a] {severity}',
    ],
    examples: ['sev 1, I was IC', 'set the severity to SEV1', 'Mia is incident commander'],
    read({ severity, person }, { text }, { thread }) {
      const lead = person ?? (/\bI\b/i.test(text) ? 'me' : undefined)
      return hasOutage(thread.subject) ? sloCall('edit', { severity, lead }) : undefined
    },
  },
  {
    does: 'Records that it repeats an earlier incident',
    templates: ["[it|this] (repeats [:]|[is|was|'s] a repeat of) (#|[incident] [#]) {number}"],
    examples: ['this is a repeat of #1'],
    after: `/slo set checkout 99.9 || /slo log checkout yesterday 09:00-09:05 || ${LOGGED}`,
    read: ({ number }, _, { thread }) =>
      hasOutage(thread.subject) ? sloCall('edit', { repeats: number }) : undefined,
  },
  {
    does: "Sets an action's ticket",
    templates: ['link action {number} to {text}'],
    examples: ['link action 1 to OPS-412'],
    after: `${LOGGED} || action: add fencing`,
    read: ({ number, text: ticket = '' }) =>
      isTicket(ticket) ? sloCall('line', { line: `action ${number}`, ticket }) : undefined,
  },
  {
    does: "Gives links that create the actions' tickets",
    templates: [
      '[can you|could you] (create|open|file|make) [jira|linear|github|gitlab] (tickets|issues) (for|from) [all|each of] [the|these|those|our] [open] (actions|action items|follow-ups)',
      '(create|open|file|make) (a ticket|tickets) for (action {number}|these|them)',
    ],
    examples: ['create tickets for the actions', 'create Jira tickets for the action items'],
    after: `${LOGGED} || action: add fencing`,
    read: () => sloCall('actions', { as: 'tickets' }),
  },
])
