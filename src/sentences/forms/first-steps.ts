// The plain forms for what a newcomer says first: a greeting, asking for help, and starting a review.

import { homeCall, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { answerCall, passagesCall } from '../../features/concepts/calls.ts'
import { findHelp, MATCH } from '../../features/help/answers.ts'
import { leadsReviews } from '../../features/incidents/interview/ask.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { openMessage } from '../message.ts'
import { isReview } from '../thread.ts'
import type { PlainForm } from './form.ts'
import { matchWhole } from './templates/template.ts'

/** A template for somebody who checks that the bot is there. "Hi all" is for the others. */
export const OPENING =
  '(hi|hello|hey|yo|good (morning|afternoon|evening)|ping|test|testing) [there|nines|bot] [!|?] [👋|:wave:]'

const LONGEST_OPENING = 32

/** Whether a thread's first message is only a greeting that would go to a language model, which has no buttons for a newcomer. */
async function opensConversation(text: string, context: Context): Promise<boolean> {
  if (!context.model || context.thread.answered || text.length > LONGEST_OPENING) return false
  const { message, scene } = await openMessage(text, context)
  return matchWhole(OPENING, message, scene) !== undefined
}

export async function readGreeting(text: string, context: Context): Promise<Candidate | undefined> {
  return text === '' || (await opensConversation(text, context)) ? { call: homeCall('greeting') } : undefined
}

export const FIRST_STEP_FORMS: readonly PlainForm[] = [
  {
    does: 'Shows help',
    templates: [
      'what [else] (can|do) you do [for (me|us)] [?]',
      'what [else] can (I|we) ask you [?]',
      'how do (I|we) use (you|nines|this bot) [?]',
    ],
    examples: ['what can you do?'],
    read: () => homeCall('help'),
  },
  {
    does: 'The same, unless the thread is about an outage. After a topic, it says where to start with that',
    templates: [
      '(where|how) (should|do|can) (I|we) (start|begin|get started) [?]',
      '(get|getting) started',
      "(I'm|I am) new [here]",
    ],
    examples: ['where should I start?'],
    read(_, __, { thread }) {
      if (thread.answered === 'topic') return thread.term && passagesCall([`${thread.term.ids[0]}/start/0`])
      return isReview(thread) || thread.question ? undefined : homeCall('help')
    },
  },
  {
    does: 'Starts a review, with its first question or a form',
    templates: [
      "[(I|we) (want|need|would like) to|(I'd|we'd) like to|let's|help (me|us)|how (do|can) (I|we)] " +
        '((start|begin|open|do|run) [a|an] [new] [incident] (review|postmortem)|review (an|a new) (incident|outage)) [?]',
      'new (incident|review|incident review|postmortem)',
    ],
    examples: ['I want to review an incident', 'new incident'],
    // In a review, "do a postmortem" asks for the document.
    read(_, { text }, { thread, review, context }) {
      if (thread.subject && text.toLowerCase().includes('postmortem')) return undefined
      const isWish = ['i', 'we', 'let', 'help'].includes(words(text)[0] ?? '')
      return sloCall(isWish && leadsReviews(context) && !review ? 'interview' : 'start-review')
    },
  },
  {
    does: 'Shows help on one thing',
    templates: ['help [on|with|for] {term} [?]'],
    examples: ['help with reminders'],
    async read({ term = '' }) {
      const [best] = words(term).every(isStop) ? [] : await findHelp(term)
      return best && best.score >= MATCH.sure ? homeCall('help-entry', { ids: best.entry.id }) : undefined
    },
  },
  {
    does: 'Says how to choose an SLO',
    templates: [
      'what should (our|my|the) (SLO|SLO target) be [?]',
      '(what|which) (SLO|SLO target) should (we|I) (have|pick|choose|set|use|aim for) [?]',
    ],
    examples: ['what should our SLO be?'],
    read: () => answerCall({ query: 'How do we pick our first SLO target?' }),
  },
  {
    does: 'Says how to save several SLOs',
    templates: ['(set up|set|add|create|save) [our|these|the] SLOs [:|for] {text}'],
    examples: ['set up SLOs: api 99.9, web 99.5'],
    read: () => homeCall('help-entry', { ids: 'save-slo' }),
  },
]
