// What a question in a review may have meant, if the tagger isn't sure of its kind.

import { type Call, type Choice, printJson, sloCall } from '../../../core/call.ts'
import { capitalized } from '../../../format/text.ts'
import { OF_BUDGET } from '../../../sentences/cues.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Suggestion } from '../../features/review/calls.ts'
import { isOf } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { quoteCall, requestCall } from './requests.ts'
import type { Tagged } from './tagged.ts'

/** What a request asks for, by its kind or by its kind and detail. */
const ASKS_FOR: Readonly<Record<string, string>> = {
  cost: 'the error budget',
  availability: 'the uptime',
  deploy: 'a verdict on releases',
  credit: 'the SLA credit',
  between: 'the time between two steps',
  'between.start-detected': 'the time to detect',
  'between.start-end': "the outage's length",
  prevent: 'ways to prevent it',
  history: 'similar incidents',
  postmortem: 'the postmortem',
  summary: 'a summary',
  customers: 'a text for customers',
  actions: 'the open actions',
  timeline: 'the timeline',
  missing: 'the gaps in the review',
  'recall.cause': 'the cause',
  'recall.fix': 'the fix',
  'recall.impact': 'the impact',
  'recall.start': 'the start time',
  'recall.end': 'the end time',
  'recall.detected': 'the time of detection',
  'recall.day': "the outage's day",
  'recall.length': "the outage's length",
}

/** Below this share of the chances of all requests, the likeliest one was wrong about half of the time. */
const CLEAR = 0.75
const WORTH_OFFERING = 0.1

const requestsOf = ({ ranked }: MessagePart) => ranked.filter((each) => isOf('request', each))

export const isUnsure = (part: MessagePart): boolean =>
  part.chance < CLEAR * requestsOf(part).reduce((sum, { chance }) => sum + chance, 0)

const askedFor = ({ kind, detail }: MessagePart): string | undefined => ASKS_FOR[`${kind}.${detail}`] ?? ASKS_FOR[kind]

/** The requests that a part may be and that the review can answer, the likeliest first. */
export function readingsOf(part: MessagePart, tagged: Tagged, least = WORTH_OFFERING): Choice[] {
  return requestsOf(part).flatMap(({ kind, chance }) => {
    // Whoever presses a reading's button leaves no doubt about it.
    const read = kind === part.kind ? part : { ...part, kind, detail: '', chance: 1 }
    const label = chance >= least && askedFor(read)
    const call = label && requestCall(read, tagged)
    return call ? { label, call } : []
  })
}

/** Asks which of the first two readings is meant. */
export function offerReadings(readings: readonly Choice[]): Call {
  const offered = readings.slice(0, 2)
  const offer: Suggestion = {
    question: `I'm not sure what you're asking. Do you want ${offered.map(({ label }) => label).join(', or ')}?`,
    steps: [],
    likely: offered.map(({ label, call }) => ({ label: capitalized(label), call })),
    others: [],
  }
  return sloCall('suggestion', { offer: printJson(offer) })
}

/** The measure that another's answer makes needless. A verdict on releases states the budget, for example. */
const COVERS: Readonly<Record<string, string>> = {
  deploy: 'cost',
  freeze: 'cost',
  cost: 'availability',
  left: 'availability',
  between: 'metrics',
}

/** An unsure question gets a choice if it has two readings. Otherwise its answer says what it was taken for. */
export function answerOrOfferReadings(call: Call, part: MessagePart, tagged: Tagged): Candidate {
  const taken = isUnsure(part) && askedFor(part)
  // These two follow from the question's own words, whatever its kind is.
  if (!taken || call.form === 'no-forecast' || call.raw.what === 'recovery') return { call }
  // A line that has the question's rare words says more than a guess at its kind.
  const quote = !OF_BUDGET.test(part.text) && quoteCall(part.text, tagged.review)
  if (quote) return { call: quote }
  const readings = readingsOf(part, tagged)
  const rival = readings[1]?.call
  const { what = '' } = call.raw
  if (!rival || tagged.parts[1] || (what in COVERS && COVERS[what] === rival.raw.what))
    return { call, readings: [`I took that as asking for ${taken}.`] }
  // Two short figures are quicker to read than a question back.
  if (what === 'length' && rival.raw.what === 'cost') return { call, following: [{ call: rival }] }
  return { call: offerReadings(readings) }
}
