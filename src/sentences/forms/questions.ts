// The plain forms for the questions about a review that the manual shows. Other wordings are left to guessing.

import { type Call, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { refOf } from '../../features/incidents/find.ts'
import { incidentsOn, openReader } from '../../features/record/reader.ts'
import { shownRefOf } from '../../features/record/refs.ts'
import { slosMeant } from '../../features/slos/choose.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { dayOf } from '../../values/day.ts'
import { nameKey } from '../../values/slo-names.ts'
import { openMessage, type Scene } from '../message.ts'
import { isReview, threadSlo } from '../thread.ts'
import { afterYes, formsAfter, LOGGED, type PlainForm, SAVED } from './form.ts'
import { isOnService } from './running.ts'
import { matchWhole, type SlotValues } from './templates/template.ts'

const BEGINS = '(review|go (over|through)|(do|start|starting|begin) (a|the) (review|retro|postmortem) (of|for|on))'
const OUTAGE = '[{service}] (outage|incident)'
/** "Let's review yesterday's outage" opens that one's review. If the record has none, it's a first report. */
const ANNOUNCEMENT = `[let's|can we|we need to|time to] ${BEGINS} ({day} ['s] ${OUTAGE}|the ${OUTAGE} [from|of|on] {day}) [?]`

/** The call that opens the review of that day's outage. With several reviews it passes the day on, and with none it's undefined. */
async function reviewOfDay({ day = '', service }: SlotValues, scene: Scene): Promise<Call | undefined> {
  const date = scene.slos.length > 0 && unlessRefused(() => dayOf(day, scene.clock))
  if (!date) return undefined
  const reader = await openReader(scene.context)
  const start = date.toZonedDateTime(scene.clock.zone)
  const endOfDay = start.add({ days: 1 }).epochMilliseconds - 1
  const [first, ...others] = await incidentsOn(reader, slosMeant(service, reader), start.epochMilliseconds, endOfDay)
  if (!first) return undefined
  const isOneReview = others.every(({ review }) => review === first.review)
  return sloCall('review', isOneReview ? { incident: refOf(first) } : { name: service, incident: date.toString() })
}

/** Rewords "let's review yesterday's outage" as the report "we had an outage yesterday". Any other message stays as it is. */
export async function asReport(text: string, context: Context): Promise<string> {
  const { message, scene } = await openMessage(text, context)
  const { day, service = 'we' } = matchWhole(ANNOUNCEMENT, message, scene) ?? {}
  return day ? `${service} had an outage ${day.replace(/['’]s\b/, '')}` : text
}

const AFTER = `${LOGGED} || timeline: 14:10 paged || action: add fencing`

/** What each does, its template, an example and its call. */
const QUESTIONS: readonly (readonly [string, string, string, Call])[] = [
  [
    'Shows the card',
    '(show|see|edit|open) [me|us] the (review|card)',
    'show the review',
    sloCall('review', { part: 'card' }),
  ],
  ['Sums it up', 'catch me up|summary', 'catch me up', sloCall('review', { part: 'summary' })],
  ['Says what it lacks', "what ('s|is) [still] missing", "what's missing?", sloCall('review', { part: 'missing' })],
  [
    'Lists its actions',
    "[remind (me|us)] who (owns|is doing|'s doing) what|what ('s|is) still open|[are there] any actions from (it|this|that)",
    "what's still open?",
    sloCall('review', { part: 'actions' }),
  ],
  [
    'Gives its cost',
    'what did (that|it|this) cost [us]',
    'what did that cost us?',
    sloCall('measure', { what: 'cost' }),
  ],
  [
    'Gives its length',
    'how long (have we|has (it|this|{service})) been (down|failing|going on) [now|so far]',
    'how long have we been down?',
    sloCall('measure', { what: 'length' }),
  ],
  [
    'Gives the time to detect it',
    'how long to detect',
    'how long to detect?',
    sloCall('measure', { what: 'between', to: 'detected' }),
  ],
  [
    'Gives its times to detect and recover',
    "what ('s|is|was|are|were) the (MTTD|MTTR)|[what ('s|is|was|are|were) the] MTTD and MTTR",
    "what's the MTTD and MTTR?",
    sloCall('measure', { what: 'metrics' }),
  ],
  [
    'Checks the alerts',
    'would an alert have paged',
    'would an alert have paged?',
    sloCall('measure', { what: 'paged' }),
  ],
  [
    'Tries a full outage',
    'what if it had hit everybody',
    'what if it had hit everybody?',
    sloCall('what-if', { share: '100%' }),
  ],
  [
    'Words it for customers',
    'what do we tell customers',
    'what do we tell customers?',
    sloCall('review', { part: 'customers' }),
  ],
  ['Writes its postmortem', 'write the postmortem', 'write the postmortem', sloCall('postmortem')],
  [
    'Finds its repeats',
    'how often (does this happen|has this happened)',
    'how often does this happen?',
    sloCall('similar'),
  ],
  ['Sums it up too', 'what happened [here]', 'what happened?', sloCall('review', { part: 'summary' })],
  ['Quotes its fix', 'who (fixed|resolved) (it|this)', 'who fixed it?', sloCall('ask', { question: 'fix' })],
  [
    'Names its people',
    'who [else|all] ((was|were|is) involved [in]|worked on|took part [in]|helped [with]) [it|this|(the|this) (incident|outage)]',
    'who was involved?',
    sloCall('review', { part: 'card' }),
  ],
  [
    'Gives its severity',
    "what (severity (is|was) (this|it)|('s|is|was) (the|its) severity)",
    'what severity was it?',
    sloCall('review', { part: 'card' }),
  ],
]

/** Whether "it" is the thread's review. After a list or a quote, it may be one of their items. */
const meansReview = ({ review, thread }: Scene): boolean =>
  review !== undefined && !thread.document && thread.answered !== 'incident-list'

export const QUESTION_FORMS = formsAfter(LOGGED, [
  ...QUESTIONS.map(
    ([does, template, example, call]): PlainForm => ({
      does,
      templates: [`(${template}) [?]`],
      examples: [example],
      after: AFTER,
      read: (_, __, scene) => (meansReview(scene) ? call : undefined),
    }),
  ),
  {
    does: 'Sums up the last incident, in a thread without a review',
    templates: [
      '[can you|could you] (summarize|summarise|recap|sum up) (the|this|that) (incident|outage) [for me|for us] [?]',
    ],
    examples: ['summarize the incident'],
    after: `${LOGGED} || new conversation`,
    read: () => sloCall('review', { part: 'summary' }),
  },
  {
    does: 'Says what it lacks, unless an alert or a document is the topic',
    templates: ["(what now|now what|what ['s|is] next) [?]"],
    examples: ['what now?'],
    after: AFTER,
    read: (_, __, { review, thread }) =>
      review && !thread.document ? sloCall('review', { part: 'missing' }) : undefined,
  },
  {
    does: 'Gives its SLO',
    templates: ["what ('s|is) our (SLO [target]|target) [again|here] [?]"],
    examples: ["what's our SLO?"],
    read: (_, __, { thread, slos }) =>
      slos.length > 0 ? sloCall('show', { name: threadSlo(thread), figure: 'target' }) : undefined,
  },
  {
    does: 'Shows the working behind a figure, or else the timeline',
    templates: ['where (did you get|did|does|is) [the|that] ({share}|{time}|{length}) [[come] from] [?]'],
    examples: ['where did you get 14:02 from?'],
    after: AFTER,
    read({ time }, _, { review, thread }) {
      if (!review || thread.document || thread.answered === 'concept') return undefined
      return {
        call: time ? sloCall('review', { part: 'timeline' }) : sloCall('measure', { what: 'cost' }),
        wantsWorking: true,
      }
    },
  },
  {
    does: 'Finds an earlier incident with its cause',
    templates: ['what happened [the] last time [?]'],
    examples: ['what happened last time?'],
    after: `${LOGGED} || cause: the pool ran dry`,
    read: (_, __, { review }) =>
      review?.entries.some(({ kind }) => kind === 'cause') ? sloCall('similar') : undefined,
  },
  {
    does: 'Says when it was',
    templates: ['when was (that|it|this) [?]'],
    examples: ['when was that?'],
    read: (_, __, scene) => (meansReview(scene) ? sloCall('measure', { what: 'when', to: 'start' }) : undefined),
  },
  {
    does: 'Checks it against another target',
    templates: ['did we breach {target} this calendar month [?]'],
    examples: ['did we breach 99.95 this calendar month?'],
    read: ({ target }, _, { thread }) =>
      isReview(thread) ? sloCall('measure', { what: 'breach', target, period: 'this month' }) : undefined,
  },
  {
    does: 'Gives the reason for the last verdict',
    templates: ['(why [not|is that]|how come) [?]'],
    examples: ['why not?'],
    after: `${LOGGED} || /slo deploy`,
    read(_, __, { thread: { about, answered } }) {
      const isFresh = about && (answered === 'error-budget' || answered === 'slos')
      if (!isFresh) return undefined
      const isVerdict = about.form === 'deploy' || about.form === 'needs-freeze'
      return { call: isVerdict ? sloCall('show', { name: about.raw.name }) : about, wantsWorking: true }
    },
  },
  {
    does: "Keeps this thread's outage out of the channel's budgets",
    templates: [
      "[(it|this|that) was [only|just] a (drill|test) [,] [so]] (don't|do not) count (it|this|that) [one|review]",
    ],
    examples: ["that was a drill, don't count it"],
    after: '/slo tell when=14:02-14:49',
    read(_, { text }, { review }) {
      const [incident, other] = review?.incidents ?? []
      if (!incident || other) return undefined
      const which = { incident: shownRefOf(incident) }
      // What's logged has happened, so it stays on the record.
      return incident.isLogged ? sloCall('exclude', { ...which, reason: text }) : sloCall('remove', which)
    },
  },
  {
    does: 'Offers that for an outage that was none',
    templates: [
      '(it|this|that) was [only|just] a (drill|test|false alarm) [[,] not (a real|an) (outage|incident)]',
      "(it|this|that) (didn't|did not) (affect|hit) (us|{service})",
    ],
    examples: ["that didn't affect checkout"],
    after: `${SAVED} || /slo tell when=14:02-14:49`,
    read({ service }, { text }, scene) {
      const [incident, other] = scene.review?.incidents ?? []
      if (incident?.counts !== 'yes' || other) return undefined
      if (incident.slo !== null && !isOnService(incident, service, scene)) return undefined
      const call = sloCall('exclude', { incident: shownRefOf(incident), reason: text })
      return afterYes(`Should I stop counting #${incident.number}?`, call)
    },
  },
  {
    does: "Deletes this thread's review, after a Yes",
    templates: ['(delete|remove|discard) (this|the|that) [whole] review'],
    examples: ['delete this review'],
    read: () => sloCall('delete-review'),
  },
  {
    does: "Opens the review of a day's outage, or begins it",
    templates: [ANNOUNCEMENT],
    examples: ["let's review yesterday's outage"],
    after: `${SAVED} || /slo log checkout yesterday 14:02-14:49 || new conversation`,
    read: (slots, _, scene) => reviewOfDay(slots, scene),
  },
  {
    does: 'Opens the review of a logged incident',
    templates: ["[[let's] review] [incident] # {number} [?]"],
    examples: ['#1'],
    read: ({ number }, _, { slos }) => slos[0] && sloCall('review', { incident: number }),
  },
  {
    does: "Goes back to a review that the chat has left, or else to a service's last incident",
    templates: [
      '<return> (the|my|our) [earlier|previous|{name}] (review|incident|outage)',
      'open the {service} review',
    ],
    examples: ['go back to the checkout review'],
    after: `${LOGGED} || new conversation`,
    read({ service, name = service }, _, { thread, review }) {
      const isOwn = review && (name === undefined || nameKey(name) === nameKey(thread.subject?.slo ?? ''))
      return sloCall('review', isOwn ? { part: 'summary' } : { name, incident: 'last' })
    },
  },
  {
    does: 'Moves on to another matter, and keeps the review',
    templates: ["[let's] [start a] new (conversation|chat)"],
    examples: ['new conversation'],
    read: (_, __, { context }) => context.asker.conversation && sloCall('move-on'),
  },
])
