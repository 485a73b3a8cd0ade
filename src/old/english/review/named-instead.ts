// Answers a question from what it names, if that isn't what its kind would answer: the RTO isn't the SLO, and a suspect isn't the cost.

import { type Call, sloCall } from '../../../core/call.ts'
import { OF_BUDGET } from '../../../sentences/cues.ts'
import { SUSPECTS } from '../../../values/review/kinds.ts'
import { words } from '../../../values/scan/words.ts'
import { matchingLines } from '../../features/review/calls.ts'
import { linesOfKind } from '../../features/review/reading.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { strangeIn } from './asked.ts'
import { measureCall } from './figures.ts'
import type { Tagged } from './tagged.ts'

/** The terms that a review's times measure. */
const OF_TIMES = ['mttr', 'mttd']

/** "What was ours?" asks for the figure that was just explained. */
function oursCall({ text }: MessagePart, tagged: Tagged): Call | undefined {
  const { thread, context } = tagged
  const isOurs = thread.answered === 'concept' && words(text).includes('ours') && strangeIn(text).length < 2
  const entry = isOurs ? context.library.concept(thread.term?.ids[0] ?? '') : undefined
  if (!entry || !['objective', 'metric'].includes(entry.kind)) return undefined
  if (entry.topic === 'service-levels') return measureCall(entry.id === 'burn-rate' ? 'burn' : 'left', tagged)
  return OF_TIMES.includes(entry.id)
    ? measureCall('metrics', tagged)
    : sloCall('recall', { what: 'objective', question: entry.title })
}

/** A verdict on any other objective than the SLO. */
function objectiveCall({ text, kind, detail, ranked }: MessagePart, { context }: Tagged): Call | undefined {
  const isVerdict = kind === 'cost' ? detail === 'met' : kind === 'other' || detail === 'length'
  const isOther = context.library.namesIn(text).some(({ entry: { id } }) => {
    const entry = context.library.concept(id)
    if (!entry || entry.topic === 'service-levels') return false
    // In "did the latency spike breach the SLO?", it's only what happened.
    const isGoal = !OF_BUDGET.test(text) || text.toLowerCase().includes(`${entry.title.toLowerCase()} slo`)
    return entry.kind === 'objective' || (kind === 'cost' && entry.kind === 'metric' && isGoal)
  })
  const isOfOutage = kind !== 'other' || ranked[1]?.kind === 'cost'
  return isVerdict && isOther && isOfOutage ? sloCall('recall', { what: 'objective', question: text }) : undefined
}

/** "Did the gateway play a part?" has the shape of a question about the cost. */
function suspectCall({ text, kind }: MessagePart, { review }: Tagged): Call | undefined {
  if (!['cost', 'availability', 'other'].includes(kind) || OF_BUDGET.test(text)) return undefined
  const question = strangeIn(text).join(' ')
  const isSuspect = question && matchingLines(question, { lines: linesOfKind(review, ...SUSPECTS) }, 0)[0]
  return isSuspect ? sloCall('recall', { what: 'ruledout', question }) : undefined
}

export const namedInsteadCall = (part: MessagePart, tagged: Tagged): Call | undefined =>
  oursCall(part, tagged) ?? objectiveCall(part, tagged) ?? suspectCall(part, tagged)
