// Plain words about the start and the end of a pasted timeline.

import { calcCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { readLayout } from '../../../values/timeline/layout.ts'
import { lacksZero } from '../../../values/timeline/relative.ts'
import { stampsIn } from '../../../values/timeline/stamps.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { openQuestion } from '../../declarations/question-back.ts'
import { linesOfKind, loadReview, timelineEvents, timesCall } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'

const WHICH_LINES =
  /^\W*(?:(?:please|can (?:i|we|you)) )?(?:change|pick|edit|adjust) (?:the )?times\W*$|\b(?:which|what) (?:lines?|times) did you (?:use|take|pick|count)\b/i
const NEEDS_TIMES =
  /\b(?:m?tt[adr]|budget|cost|spen[dt]|burn\w*|left|breach\w*|how long|downtime|availability|uptime|log (?:it|this|that))\b/i
const GOES_ON = /\b(?:still (?:down|going|broken|ongoing|happening)|ongoing|(?:not|n't) (?:over|ended|back))\b/i
/** The time of a plain form: the start or the end if it says which, and else the one that was asked for. */
function edgesIn({ unquotedText }: Message, asked: string | undefined): Record<string, string> {
  const [stamp] = stampsIn(unquotedText)
  const edge = /\bend/i.test(unquotedText) ? 'end' : /\b(?:start|began)/i.test(unquotedText) ? 'start' : asked
  if (!stamp || !edge) return {}
  const { from, to, until } = stamp
  return until
    ? { start: unquotedText.slice(from, to), end: unquotedText.slice(until.from, until.to) }
    : { [edge]: unquotedText.slice(from, to) }
}

export async function pickTimes(
  message: Message,
  { thread: { subject }, context }: ReaderContext,
  isPlain = false,
): Promise<Candidate | undefined> {
  const { unquotedText, asks, mood, values } = message
  if (subject?.review === undefined || mood === 'hypothetical' || unquotedText.length > LONGEST_SENTENCE)
    return undefined
  const isOpen = subject.incidents.length + subject.told.length === 0
  if (!WHICH_LINES.test(unquotedText) && !isOpen) return undefined
  const review = await loadReview(subject, context)
  if (linesOfKind(review, 'timeline').length < 2) return undefined
  const call = timesCall(review)
  if (WHICH_LINES.test(unquotedText)) return { call }

  // The choices of an open question carry what was picked so far.
  const question = openQuestion(context)
  const { raw = {} } =
    (question?.kind === 'choose' && question.choices[0]?.call.form === 'times' && question.choices[0].call) || {}
  const asked = raw.asked
  const { [asked ?? '']: _time, asked: _asked, request, ...picked } = raw
  // The request may be a write, so it's only made for the person who was asked.
  const carried = { ...picked, ...(request && question?.waitsFor === context.asker.person && { request }) }
  const picking = (more: Record<string, string>) => ({ call: { ...call, raw: { ...call.raw, ...carried, ...more } } })
  const last = /\blast (?:line|one)\W*$/i.test(unquotedText) && timelineEvents(review).at(-1)
  if (isPlain && asked && last) return picking({ [asked]: String(last.at) })
  const edges = isPlain ? edgesIn(message, asked) : {}
  if (Object.keys(edges).length > 0) return picking(edges)
  if (asked === 'end' && GOES_ON.test(unquotedText))
    return questionCandidate(
      new Refusal('no-incident', 'Then tell me when it ends, like “it ended at 14:49”.', '/slo review timeline'),
    )
  const hasOutage =
    values.some(({ kind }) => kind === 'time') ||
    /\b(?:down|outage)\b.*\d|\d ?(?:m|min\w*|h|hours?)\b/i.test(unquotedText)
  return NEEDS_TIMES.test(unquotedText) &&
    !hasOutage &&
    (asks || mood === 'order' || unquotedText.split(' ').length < 6)
    ? picking({ request: unquotedText })
    : undefined
}

export const PICK_TIMES: Intent = {
  name: "a pasted timeline's start or end",
  stage: 'label',
  catches: '14:02 errors start\n14:10 paged\n14:49 recovered || change the times',
  leaves: '14:02 errors start\n14:10 paged\n14:49 recovered || what if it had started at 14:05?',
  propose: pickTimes,
}

export const RELATIVE: Intent = {
  name: 'a timeline without a clock',
  stage: 'plain',
  catches: 'T+0 errors start\nT+5 paged\nT+47 recovered',
  leaves: 'T0 = 14:02\nT+0 errors start\nT+47 recovered',
  propose({ text }, { context }) {
    if (!lacksZero(text)) return undefined
    const { request } = readLayout(`T0 = 00:00\n${text}`)
    const wantsLengths = /\bm?tt[adr]\b|how long/i.test(request) || !context.asker.conversation
    return {
      call: wantsLengths ? calcCall('incidents', { list: text }) : sloCall('note', { text, kind: 'timeline' }),
    }
  },
}
