// Which of the thread's sums a message goes on with: the last one, the one before a what-if, or none.

import type { ReaderContext } from '../../core/context.ts'
import type { Message } from '../../core/message.ts'
import type { Question } from '../../core/question.ts'
import { ASKS_DEPLOY } from '../../features/incidents/phrases.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { hasAnyOf, words } from '../../lib/search/words.ts'
import { FELL_BY } from '../../values/outage/impact.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'

/** The question as it was before a reading that nobody confirmed. Undefined if the guess was all that the thread knew. */
function withoutGuess(question: Question): Question | undefined {
  const { open, unsure, previous, isSaved } = question
  if (open !== 'which' || !unsure) return question
  const wanted = previous?.outages && previous.target ? 'budget' : question.wanted
  return previous && omitUndefined({ wanted, facts: previous, isSaved })
}

const CONVERTS = ['work out to', 'works out to', 'amount to', 'translate to']

/** Whether a message is a whole sum that needs nothing from the record, as "down 3 hours in August, what's the uptime?" is. */
export function standsAlone({ text, period, report, mood, asks, targets, names }: Message): boolean {
  const hasOnlyTarget = targets[0] && !names[0] && !report.outages[0]
  if (hasOnlyTarget && CONVERTS.some((phrase) => text.includes(phrase))) return true
  const supposesFuture = mood === 'hypothetical' && /^next\b/i.test(period ?? '')
  if (report.outages.length === 0 || supposesFuture) return false
  // "This month" or "last week" may well ask about the record, so only another period makes it a sum by itself.
  const hasOwnPeriod = period !== undefined && !/^(?:this|current|calendar|week|month|last week|\d+h$)/i.test(period)
  if (hasOwnPeriod) return true
  if (/\b(?:left|budget|afford|deploy|bad|ok|breach\w*)\b/i.test(text)) return false
  // "Uptime fell by 15%" tells a share, and doesn't ask for one.
  if (!asks && report.roles.some(({ value }) => FELL_BY.test(text.slice(0, value.from)))) return false
  return /\b(?:uptime|avail\w*|per ?cent(?:age)?\b(?! of)|nines|success|reach(?:ed)?)\b|what %/i.test(text)
}

/** Asks how things really stand, which ends a what-if. */
const REAL_STATE = /\b(?:really|actually|actuals?|real|true|irl)\b|^\W*(?:(?:so|ok|and),? )?what(?:'?s| is) left\W*$/i
/** Opens a what-if of its own, rather than going on with the last one. */
const SUPPOSES_ANEW =
  /(?:^\W*|[.:] )(?:what if|if|suppose|imagine|assume|say|had)\b(?!.*\b(?:also|too|as well|on top|then(?!\W*$|,? (?:what|how|where)))\b)|\b(?:hypothetically|counterfactual|thought experiment|(?:different|other|new|separate) (?:question|scenario|assumption|what.if)|the (?:real|actual) (?:outage|incident))\b/i

/** With one of these, a question stays with what was last supposed. */
const GOES_ON = ['then', 'case', 'that']

/** Without a "would", a question with one of these is about what really happened. */
const OF_FACTS = ['left', 'remaining', 'did', 'used', 'cost', 'are']

/** Whether a message ends the thread's what-if, by supposing something new or by asking how things really stand. */
function leavesScenario({ text, values, mood, targets, asks }: Message): boolean {
  if (mood === 'hypothetical') return SUPPOSES_ANEW.test(text) && targets.length === 0
  if (values.length > 0) return false
  const asksForFacts = ASKS_DEPLOY.test(text) || (asks && saysAny(text, OF_FACTS))
  return REAL_STATE.test(text) || (asksForFacts && !saysAny(text, GOES_ON))
}

/** Whether the text has one of these words. */
export const saysAny = (text: string, list: readonly string[]): boolean => hasAnyOf(words(text), list)

/** Whether a message returns to the team's own budget: "how much do we have left?" after "what does 99.99 allow?". */
const endsDetour = ({ text, values, period }: Message, { wanted, aside }: Question): boolean =>
  wanted === 'allowed' &&
  aside?.outages !== undefined &&
  values.length === 0 &&
  period === undefined &&
  saysAny(text, ['we', 'our', 'us', 'left']) &&
  !saysAny(text, GOES_ON)

/**
 * The thread's sum that a message may go on with, as "and for 99.95?" does. If the message leaves a what-if or a side question, it's
 * the sum with the team's real figures. Undefined if the message starts afresh.
 */
export function questionBefore(message: Message, { thread, slos }: ReaderContext): Question | undefined {
  const { question, subject } = thread
  if (!question) return undefined
  // What the thread remembers of a saved SLO is only a part of what was spent.
  const isStory = message.text.length > LONGEST_SENTENCE
  if (question.isSaved && (slos.length === 0 || isStory || standsAlone(message))) return undefined
  if (subject?.target && endsDetour(message, question)) {
    const facts = omitUndefined({ ...question.aside, target: subject.target, window: subject.window })
    return { wanted: 'budget', facts }
  }
  const hasOwnOutages = !question.isSaved && question.facts.outages
  if (subject?.whatIf && subject.told[0] && hasOwnOutages && leavesScenario(message)) {
    const realFacts = omitUndefined({ outages: subject.told, target: subject.target, window: subject.window })
    return { ...question, facts: { ...question.facts, ...realFacts } }
  }
  const onlyAsks = message.asks && message.values.length === 0
  return onlyAsks ? (withoutGuess(question) ?? question) : question
}
