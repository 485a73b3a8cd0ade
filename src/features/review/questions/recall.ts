// slo recall: answers a question from what the review was told, by one of its facts or by quoting its lines.

import MiniSearch from 'minisearch'
import type { z } from 'zod'
import { sloCall } from '../../../declarations/call.ts'
import { needed, optional } from '../../../declarations/option.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { keywords } from '../../../values/review/keywords.ts'
import { WHICH } from '../../slo/edit.ts'
import { basisText, describeSlots, isDayAssumed } from '../facts/facts-text.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { detectedAt } from '../record/detection.ts'
import { findReview } from '../record/find.ts'
import { fieldsOfLine } from '../record/json.ts'
import { oneOf, prose } from '../record/options.ts'
import type { Review } from '../record/review.ts'
import { linesOfKind } from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { bestMatches } from '../timeline/events.ts'
import { hiddenText } from '../wording/caveats.ts'
import { quoteLine, type quotesAnswer } from './quote.ts'

const OF_FACTS = {
  start: 'when it started',
  end: 'when it ended',
  detected: 'when it was detected',
  day: 'which day it was',
  share: 'how many requests failed',
}
const OF_LINES = {
  fix: ['fix', 'what fixed it'],
  ruledout: ['ruled-out', 'of anything that was ruled out'],
  owner: ['action', 'of any action'],
} as const

const MOST_QUOTES = 3

/** The lines that have at least half of a question's words, the best first. */
export function matchingLines(question: string, { lines }: Pick<Review, 'lines'>): readonly ReviewLine[] {
  const index = new MiniSearch<ReviewLine>({ fields: ['text', 'owner'], tokenize: (words) => [...keywords(words)] })
  index.addAll(lines)
  const hits = index.search(question)
  const least = Math.max(keywords(question).length / 2, hits[0]?.queryTerms.length ?? 0)
  return hits.flatMap(
    ({ id, queryTerms }) => (queryTerms.length >= least && lines.find((line) => line.id === id)) || [],
  )
}

function factText(what: keyof typeof OF_FACTS, review: Review): string | undefined {
  const { facts, incident } = toldOutageOf(review)
  const known = describeSlots(facts, review.clock)
  if (what === 'end' && facts.isRunning) return "It isn't over yet, as far as I know."
  if (what !== 'detected' && (review.incidents[1] || incident?.phases))
    return `${review.incidents.map((each) => basisText(each, review.clock)).join('; ')}.`
  const sentences = {
    start: `It started at ${known.start}`,
    end: `It ended at ${known.end}`,
    detected: `It was detected at ${known.detected}`,
    day: `It was on ${known.day}`,
    share: `It hit ${known.share} of ${facts.share?.of ?? 'requests'}`,
  }
  const isGuess = facts.origins?.[what] === 'assumed' || (what === 'day' && isDayAssumed(facts))
  return known[what] && `${sentences[what]}${isGuess ? ', I assume' : ''}.`
}

export const recall = subcommand({
  about: 'Answer a question from what the review was told',
  hidden: 'plumbing',
  options: {
    question: needed(prose, 'The question'),
    what: optional(oneOf('fact', [...Object.keys(OF_FACTS), ...Object.keys(OF_LINES)]), 'What it asks for'),
    ...WHICH,
  },
  async run({ question, what = '', ...which }, context, raw): Promise<Reply> {
    const review = await findReview(which, context, sloCall('recall', raw))
    const slot = what in OF_FACTS ? (what as keyof typeof OF_FACTS) : undefined
    const [kind, lacked = slot ? OF_FACTS[slot] : 'that'] = OF_LINES[what as keyof typeof OF_LINES] ?? []
    const ofKind = kind ? linesOfKind(review, kind) : []
    const best = bestMatches(
      ofKind.map((line) => ({ line, text: `${line.text} ${line.owner ?? ''}` })),
      question,
    ).map(({ line }) => line)
    const fact = slot && factText(slot, review)
    const matching = matchingLines(question, review)
    const ofDetection = linesOfKind(review, 'timeline').filter(({ happenedAt }) =>
      review.incidents.some((each) => detectedAt(review, each) === happenedAt),
    )
    const found = what === 'detected' && ofDetection[0] ? ofDetection : best[0] ? best : ofKind[0] ? ofKind : matching
    const lines = found.slice(0, kind === 'action' ? undefined : MOST_QUOTES)
    const answer: z.infer<typeof quotesAnswer> = { type: 'quotes', lines: lines.map(fieldsOfLine) }
    const quotes = lines.flatMap((line, at) => [(at > 0 || !!fact) && '\n', ...quoteLine(line, review)])
    const lack =
      !fact &&
      !lines[0] &&
      (hiddenText(review) ||
        `${what ? `Nobody has told me ${lacked}` : "I can't find that in the review"}. If you know, tell me and I'll keep it.`)
    return { blocks: [text(fact, lack, ...quotes)], answer, thread: threadAfter(review, context) }
  },
})
