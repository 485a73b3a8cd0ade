// The plain forms for the questions about a review that the manual shows. Other wordings are left to the tagger.

import type { Call } from '../../declarations/call.ts'
import { sloCall } from '../../declarations/call.ts'
import { isReview } from '../../declarations/thread.ts'
import { knowsOutage } from '../review/asked.ts'
import type { PlainForm } from './form.ts'
import { LOGGED } from './form.ts'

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
    "who owns what|what ('s|is) still open",
    'who owns what?',
    sloCall('review', { part: 'actions' }),
  ],
  [
    'Gives its cost',
    'what did (that|it|this) cost [us]',
    'what did that cost us?',
    sloCall('measure', { what: 'cost' }),
  ],
  [
    'Gives the time to detect it',
    'how long to detect',
    'how long to detect?',
    sloCall('measure', { what: 'between', to: 'detected' }),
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
]

export const QUESTION_FORMS: readonly PlainForm[] = [
  ...QUESTIONS.map(
    ([does, template, example, call]): PlainForm => ({
      does,
      templates: [`(${template}) [?]`],
      examples: [example],
      after: AFTER,
      // After a list or a search, "it" may be one of its items.
      read: (_, __, { thread }) =>
        (call.raw.part === 'card' ? knowsOutage(thread) : isReview(thread)) && !thread.shown ? call : undefined,
    }),
  ),
  {
    does: 'Opens the review of a logged incident',
    templates: ['[incident] # {number} [?]'],
    examples: ['#1'],
    after: LOGGED,
    read: ({ number }, _, { slos }) => slos[0] && sloCall('review', { incident: number }),
  },
  {
    does: 'Moves on to another matter, and keeps the review',
    templates: ['[start a] new conversation'],
    examples: ['new conversation'],
    after: LOGGED,
    read: (_, __, { context }) => context.asker.conversation && sloCall('move-on'),
  },
]
