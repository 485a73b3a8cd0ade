// Adds a sentence's topics and dates to the call that the router found for the quiz.

import { asCall, type Call, homeCall, type Raw } from '../../../core/call.ts'
import type { Services } from '../../../core/context.ts'
import { takeSpots } from '../../../core/grammar/spotted-values.ts'
import { optional } from '../../../core/option.ts'
import { pause } from '../../../features/quiz/daily/pause.ts'
import { topicNamed } from '../../../features/quiz/focus.ts'
import { words } from '../../../lib/search/words.ts'
import { limitIn } from '../../../values/dates.ts'
import { DAY } from '../../../values/scan/times.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { days } from '../../../values/schedule.ts'
import { RECURRING } from './schedule.ts'

const AFTER_CUE =
  /(?:\b(?:about|on|covering|topics? to)|(?<=\bpracti[cs]e)(?!.*\b(?:about|on)\b)) (?!(?:my|our|your|an?|this|it|me|us|anything|something|for|in|at|here|again|please|now|some|more|one|alone|privately|by|with|without|mode|session|round|quiz|questions?)\b)(?:the )?(\p{L}[\p{L}\d,& -]*?)(?= (?:at|for|on|in|from|every|each|now|right|please|only|instead|questions?)\b| {2}|\s*(?:[.?!]|$))/iu
const BEFORE_QUESTION = /[\p{L}-]+(?: [\p{L}-]+)?(?= (?:quiz|questions?)\b)/giu

/** The topics of a sentence, and the sentence without them. After "about", "on" or "practise" an unknown name counts too, so that it's refused. */
export function topicsIn(text: string, library: Services['library']): { names: string; left: string } {
  const isTopic = (name: string): boolean => topicNamed(name, library) !== undefined
  const [cued = '', after = ''] = AFTER_CUE.exec(text) ?? []
  if (after) return { names: after, left: text.replace(cued, ' ') }
  // Of "the caching quiz", both "the caching" and "caching" are tried.
  const phrases = text.match(BEFORE_QUESTION) ?? []
  const names = phrases.flatMap((phrase) => [phrase, phrase.replace(/^\S+ /, '')]).find(isTopic) ?? ''
  return { names, left: text.replace(names, '') }
}

const TOPIC_OPTIONS: Readonly<Record<string, string>> = { now: 'topic', practice: 'topics' }
const NAMED_DAY = new RegExp(String.raw`\b(?:next |day after )?${DAY}`, 'i')

export interface RefinedCall {
  readonly call: Call
  readonly left: string
  /** Words about dates or times that the call has no place for. */
  readonly limit?: string | undefined
}

/**
 * Tells skipping, pausing and stopping apart by their dates, which the router hardly can. A period pauses the quiz, "on Fridays"
 * changes its schedule, and one day omits that day. Undefined if the text has no such date.
 */
export function refineByDates(call: Call, text: string): RefinedCall | undefined {
  const withForm = (form: string, raw: Raw, rest: string): RefinedCall => ({
    call: asCall({ ...call, form, raw }),
    left: text,
    limit: limitIn(rest),
  })
  const [day = ''] = NAMED_DAY.exec(text) ?? []
  if (call.form === 'resume') return day ? withForm('pause', { until: day }, text.replace(day, '')) : undefined
  if (!['skip', 'pause', 'off'].includes(call.form) || Object.keys(call.raw).length > 0) return undefined
  const period = takeSpots(pause.options, text, 'sentence')
  if (Object.keys(period.raw).length > 0) return withForm('pause', period.raw, period.left)
  const { raw, left } = takeSpots({ days: optional(days, '') }, text, 'sentence')
  if (raw.days && RECURRING.test(text)) return withForm('change', {}, left)
  return day ? withForm('omit', { day }, text.replace(day, '')) : undefined
}

const SCORES = wordSet('leaderboard scoreboard scores ranking rankings standings results stats winner winners won')
const STOPS = wordSet('pause skip stop hold suspend off no')

/**
 * Whether a call that stops the quiz really asks for scores, as "quiz results last week" does. The router takes almost any date for a
 * pause.
 */
function isAboutScores({ form }: Call, text: string): boolean {
  const wordList = words(text)
  return STOPS.has(form) && wordList.some((word) => SCORES.has(word)) && !wordList.some((word) => STOPS.has(word))
}

/** Adds the topics and dates of a sentence to the quiz call that the router found for it. `text` is the sentence without its values. */
export function refineQuiz(call: Call, text: string, library: Services['library']): RefinedCall {
  if (isAboutScores(call, text)) return { call: homeCall('help-entry', { ids: 'board' }), left: text }
  // A typed line sets the whole schedule, but a sentence changes only what it names. A rule reads that.
  if (call.form === 'daily') {
    const form = Object.keys(call.raw).length > 0 ? 'change' : 'move'
    return { call: { ...call, form }, left: text }
  }
  const option = TOPIC_OPTIONS[call.form]
  if (!option) return refineByDates(call, text) ?? { call, left: text, limit: limitIn(text) }
  const { names, left } = topicsIn(text, library)
  return { call: names ? { ...call, raw: { ...call.raw, [option]: names } } : call, left }
}
