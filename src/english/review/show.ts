// Plain words that ask for a review or a part of it: the summary, the postmortem, open actions, or earlier incidents like it.

import { sloCall } from '../../declarations/call.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { isReview } from '../../declarations/thread.ts'
import { searchWords } from '../../features/review/search/incident-index.ts'
import { isPart } from '../../features/review/views/summary.ts'
import { pointerIn } from '../../values/pointer.ts'
import { keywords } from '../../values/review/keywords.ts'
import { isShare, isTimed } from '../../values/values.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import type { Intent } from '../intent.ts'
import { knowsOutage, whichIn } from './asked.ts'
import { hasCue } from './cues.ts'
import { wantOf } from './wants.ts'

export const SHOW: Intent = {
  name: 'a part of the review',
  stage: 'label',
  catches: 'down 47m, slo 99.9 || summarize this for leadership',
  leaves: "down 47m, slo 99.9 || I'll write the postmortem",
  propose(message, readerContext) {
    const { unquotedText } = message
    const { thread } = readerContext
    const part = message.targets.length === 0 && wantOf(message)
    if (!part || !(part === 'postmortem' || isPart(part)) || onlyMentions(part, message)) return undefined
    const which = whichIn(message, readerContext)
    if (part === 'summary' && summarizesSomethingElse(message, readerContext)) return undefined
    const namesReview = which.incident !== undefined || NAMES_REVIEW.test(unquotedText)
    const isAsked = knowsOutage(thread)
      ? isReview(thread) || PARTS_OF_ANY_OUTAGE.includes(part) || (namesReview && part === 'actions')
      : (namesReview || ordersDocument(part, message, readerContext)) && !hasOutageValue(message)
    if (!isAsked) return undefined
    // Whoever says this much about the cause is stating it, and not asking for it.
    if (/^(?:cause|lessons|notes)$/.test(part) && !unquotedText.includes('?') && keywords(unquotedText).length > 4)
      return { call: sloCall('remark', { text: unquotedText }) }
    if (part === 'postmortem') return { call: sloCall('postmortem', { ...which }) }
    const isAll =
      part === 'actions' && /\b(?:all|other|earlier|previous|past|old) (?:incidents|reviews)\b/i.test(unquotedText)
    return { call: sloCall('review', { part, ...which, ...(isAll && { incident: 'all' }) }) }
  },
}

const NAMES_REVIEW =
  /\b(?:th(?:is|e) (?:thread|incident|outage|review)|catch me up|open action|actions?(?: items)? (?:are |is )?(?:still )?open)/i
/** These can be shown in a thread that has only calculated with an outage, and isn't a review yet. */
const PARTS_OF_ANY_OUTAGE = ['summary', 'postmortem', 'customers', 'missing']

/** Whether the message changes, supposes or states something about that part, instead of asking for it. */
function onlyMentions(part: string, message: Message): boolean {
  const { unquotedText, mood, asks } = message
  if (/\b(?:log|down(?: for)?) (?:\S+ )?\d|\b(?:add|put|remove|drop)\b.*\b(?:timeline|action)/i.test(unquotedText))
    return true
  if (mood === 'hypothetical' && /\bif\b(?! you)/i.test(unquotedText) && part !== 'summary') return true
  if (asks) return false
  // "Forgot one, 15 minutes" says what was missing.
  if (part === 'missing' && message.report.outages.length > 0) return true
  // "Nobody owns action 2" doesn't ask for the list.
  return /\b(?:action|todo|item) #?\d|\b(?:change|don't|do not)\b/i.test(unquotedText)
}

/** It asks for a summary of the ledger or of a term. */
function summarizesSomethingElse({ unquotedText, masked }: Message, { context: { library } }: ReaderContext): boolean {
  if (/\b(?:slos|budgets?|incidents|outages|month|quarter)\b/i.test(unquotedText) && !/\bboth\b/i.test(unquotedText))
    return true
  const topic = /\b(?:summar\w+|tl;? ?dr|recap|overview|rundown)(?: of| on)? (.+)/i.exec(masked)?.[1]
  return topic !== undefined && library.isName(topic) && !/incident|outage/i.test(topic)
}

/** It plainly asks for a postmortem or a note to customers, so the thread needn't have an outage. */
function ordersDocument(part: string, { unquotedText, names }: Message, { slos }: ReaderContext): boolean {
  if (part === 'customers') return /\b(?:tell|draft|write)\b/i.test(unquotedText) && slos.length > 0
  return (
    part === 'postmortem' &&
    /post[ -]?mort|report|rca|write[ -]?up|\bpir\b/i.test(unquotedText) &&
    (names.length > 0 || hasCue(unquotedText, 'write') || /\b(?:give|please)\b/i.test(unquotedText))
  )
}

/** A day, a period or a number may point at a logged incident. Any other value describes a new one. */
const hasOutageValue = ({ values }: Message): boolean =>
  values.some(({ kind }) => !/^(?:day|period|number)$/.test(kind))

const STARTS =
  /\b(?:review(?:ing)?|revis\w+|analy[sz]\w+|examin\w+|retro\w*|wash-?up|debrief|(?:go|going|walk) (?:over|through)|look(?:ing)? at|talk about|discuss\w*|(?:bring|pull) (?:it |that )?up|(?:thread|this|post-?mortem) is (?:about|for)|switch to|open|load)\b/i

export const START_REVIEW: Intent = {
  name: 'the incident to review',
  stage: 'label',
  catches: "/slo set api 99.9 || /slo log 20m yesterday || ^let's review yesterday's outage",
  leaves: "/slo set api 99.9 || /slo log 20m yesterday || ^I'll review your PR today",
  propose(message, { slos, thread }) {
    const { unquotedText, masked, values, names } = message
    const isBare = /^(?:incident )?#\d+\??$/i.test(unquotedText)
    if (unquotedText.length > LONGEST_SENTENCE || !(isBare || STARTS.test(unquotedText))) return undefined
    if (
      values.some((each) => isTimed(each) || isShare(each)) ||
      /\b(?:log|prs?|pull request|tomorrow|next|later|will(?!.*\bnow\b)|remove|delete|open an?|who|when|why|how)\b|'ll\b/i.test(
        unquotedText,
      )
    )
      return undefined
    const numbers = unquotedText.match(/(?<=#|\bincident )\d{1,6}\b/gi)
    if (!numbers && !/\b(?:incident|outage|blip|downtime|theservice|one from)s?\b/i.test(masked)) return undefined
    // Nothing is logged without an SLO, so the reply says how to begin.
    if (slos.length === 0)
      return /\b(?:let'?s|we|i'd)\b.*\bre(?:view|tro)/i.test(unquotedText) && !knowsOutage(thread)
        ? { call: sloCall('review') }
        : undefined
    // In "today's review is about 29 July", the incident's day is the other one.
    const days = values
      .filter(({ kind }) => kind === 'day' || kind === 'period')
      .map(({ text }) => text.replace(/'s$/, ''))
    const incident = numbers?.join() ?? days.find((day) => !/^today/i.test(day)) ?? pointerIn(masked).incident
    if (
      incident === undefined &&
      (knowsOutage(thread) || !/\b(?:let'?s|we're|^review\w*)\b.*\b(?:incident|outage)\b/i.test(unquotedText))
    )
      return undefined
    return { call: sloCall('review', { name: names[0], incident }) }
  },
}

const POINTS_BACK = /\b(?:this|that|it|similar|same|repeat|familiar|recurring|such)\b/i

export const HISTORY: Intent = {
  name: 'earlier incidents like it',
  stage: 'label',
  catches: '/slo set api 99.9 || has this happened before?',
  leaves: '/slo set api 99.9 || when was the last time we were down?',
  propose(message, { slos, thread }) {
    const { unquotedText, values } = message
    if (values.some((each) => isTimed(each) || isShare(each)) || wantOf(message) !== 'history') return undefined
    const isOurs = /\b(?:we|us|our|this|incidents?|outages?|when)\b/i.test(unquotedText)
    if (
      !knowsOutage(thread) &&
      !(
        isOurs &&
        /\b(?:before|previous\w*|past|similar|ever|last)\b/i.test(unquotedText) &&
        (slos.length > 0 || /\bhappened before\b/i.test(unquotedText))
      )
    )
      return undefined
    // Without a word to look for, "when were we last down?" is the ledger's.
    if (
      searchWords(unquotedText, slos).length === 0 &&
      !/\b(?:this|that|it|similar|repeat|familiar|vu|bells?|recurring)\b(?! (?:month|year|week|quarter))/i.test(
        unquotedText,
      )
    )
      return undefined
    return {
      call: sloCall('similar', { text: unquotedText, cause: POINTS_BACK.test(unquotedText) ? 'yes' : undefined }),
    }
  },
}
