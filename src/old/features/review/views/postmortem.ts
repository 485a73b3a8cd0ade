// /slo postmortem: everything that a review has kept, in the team's own words. It invents nothing, and names what's still missing.

import { z } from 'zod'
import { POSTMORTEM } from '../../../../assistant/drafts/readers.ts'
import { type Call, sloCall } from '../../../../core/call.ts'
import { bold, buttons, spans, text } from '../../../../core/reply.ts'
import type { SloBreakdown } from '../../../../core/services/prometheus.ts'
import { listText } from '../../../../format/text.ts'
import { costFields } from '../../../../incidents/cost.ts'
import { toNumber } from '../../../../math/rational.ts'
import { readsAllOf } from '../../../../store/audience.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadSlos } from '../../slo/command-context.ts'
import type { Cost } from '../../slo/cost.ts'
import { WHICH } from '../../slo/edit.ts'
import { incidentFields, incidentToJson } from '../../slo/incident.ts'
import type { UnconfirmedRecord } from '../../slo/incidents/record.ts'
import { costAnswers, costsOfReview, knownCosts } from '../cost/cost.ts'
import { asMeasured, firstPage } from '../cost/impact.ts'
import { noTimesYet } from '../facts/doubts.ts'
import { withCopies } from '../record/copies.ts'
import { findReview, optionsToFindReview, pointerTo } from '../record/find.ts'
import { incidentAnswers, reviewedFields } from '../record/json.ts'
import { asSharedReview } from '../record/read-only.ts'
import { affectedService, hasSeveralServices, joinedCauses, type Review } from '../record/review.ts'
import { threadOfFacts } from '../record/thread.ts'
import { longDate } from '../record/time-text.ts'
import { hasUnconfirmed, searchHistory, similarText } from '../search/similar.ts'
import { assumedText, hiddenText, unseenInReview, waitingText } from '../wording/caveats.ts'
import { withExpiryNote } from '../wording/expiry-note.ts'
import { numbersText } from '../wording/what-happened.ts'
import { reviewBreakdown } from './breakdown.ts'
import { draftButton, draftCall } from './draft-calls.ts'
import { POSTMORTEM_WAIT_MS, postmortemGraph } from './graph.ts'
import { buildDocument, missingParts } from './postmortem-document.ts'
import { fileName, type Postmortem } from './postmortem-parts.ts'
import { fillButton } from './summary.ts'
import { withNames } from './with-names.ts'

export const postmortemAnswer = z.strictObject({
  type: z.literal('postmortem'),
  name: z.string(),
  /** The review's first incident. Its `budget` is the balance before and after all incidents, in the last window that they touch. */
  incident: incidentFields.extend({
    budget: z.strictObject({ before: z.number(), after: z.number() }).optional(),
    pages: z.boolean().optional(),
  }),
  incidents: z.array(reviewedFields),
  costs: z.array(costFields),
  missing: z.array(z.string()),
  markdown: z.string(),
  /** What a language model drafted, if that was asked for. It's Markdown too. */
  draft: z.string().optional(),
})

const balancesOf = ({ start, end }: Pick<Cost, 'start' | 'end'>) => ({
  before: toNumber(start.left),
  after: toNumber(end.left),
})

/** Says what the postmortem still lacks or leaves out. Returns '' if it's complete. */
function gapsText(review: Review, unseen: string): string {
  const missing = missingParts(review)
  const gaps = missing.length > 0 ? `Still missing: ${listText(missing)}.` : hiddenText(review)
  // What seems to be missing may be in the review that can't be seen.
  return [unseen || gaps, waitingText(review)].filter(Boolean).join(' ')
}

/**
 * Builds a review's postmortem and the JSON answer that holds its Markdown. Throws a Refusal if the review has no
 * incident.
 * @param breakdown has label values, so it's only for a reply that no language model gets
 */
export async function loadPostmortem(
  stored: Review,
  context: Context,
  breakdown?: SloBreakdown,
): Promise<Postmortem & { readonly answer: z.infer<typeof postmortemAnswer>; readonly hasOtherReviews: boolean }> {
  const named = await withNames(stored, context)
  const {
    incidents: [first],
    slo,
    clock,
  } = named
  if (!first) throw noTimesYet(stored)
  // A team's postmortem doesn't quote a third team's review, since its own channel wouldn't get that either.
  const slos = (await loadSlos(context)).filter(
    ({ place }) => place === slo?.place || !readsAllOf(place, context.asker.sharing),
  )
  const unconfirmed = ({ origin }: UnconfirmedRecord): boolean =>
    !origin.isDismissed && (!origin.isElsewhere || origin.slo?.place === slo?.place)
  const [costs, similar] = await Promise.all([
    costsOfReview(named, context),
    searchHistory(joinedCauses(named), { slos, except: named, corpus: { indexes: [] }, unconfirmed }, context),
  ])
  const related = similar.incidents.filter(
    (each) => (each.isClose || each.shared > 2) && each.record.startsAt < first.startsAt,
  )
  const earlier = related.map((each) => spans(similarText(each, clock, longDate(each.record.startsAt, clock.zone))))
  const review = asMeasured(named, costs)
  const name = hasSeveralServices(named) ? affectedService(named, first).name : (slo?.name ?? '')
  const cost = costs.findLast((each) => each.slo.name === name)
  const document = buildDocument({ review, costs, earlier, breakdown, repeats: related.find(({ isClose }) => isClose) })
  // The file gets passed on without the reply.
  const unseen = joinedCauses(named) === '' && (await unseenInReview(named, context))
  const answer: z.infer<typeof postmortemAnswer> = {
    type: 'postmortem',
    name,
    incident: {
      ...incidentToJson(first, name, clock.now.epochMilliseconds),
      ...(cost && 'spent' in cost && { budget: balancesOf(cost.asLogged ?? cost) }),
      ...(cost && { pages: firstPage(review.incidents[0] ?? first, cost) !== undefined }),
    },
    incidents: incidentAnswers(named),
    costs: costAnswers(costs),
    missing: missingParts(named),
    markdown: unseen ? `${document.trimEnd()}\n\n${unseen}\n` : document,
  }
  return { review, costs, earlier, answer, hasOtherReviews: hasUnconfirmed(related) }
}

export const postmortem = subcommand({
  about: 'The postmortem: impact, cause, timeline, lessons, actions and a text for customers',
  noun: 'the postmortem',
  traits: { readsShared: true },
  forModel: 'never',
  inThread: 'assumes-outage',
  options: WHICH,
  example: '/slo postmortem checkout',
  inWords: (raw, context): Call | undefined => draftCall(POSTMORTEM, raw, context),
  async run({ name, incident }, context, raw): Promise<Reply> {
    const which = {
      name,
      incident: incident ?? (context.asker.conversation || context.thread.subject ? undefined : 'last'),
    }
    const review = await findReview(which, context, sloCall('postmortem', raw))
    const whole = await withCopies(review, context)
    const breakdown = await reviewBreakdown(review, context, POSTMORTEM_WAIT_MS)
    const { answer, costs, hasOtherReviews } = await loadPostmortem(whole, context, breakdown)
    const numbers = numbersText(whole)
    const gaps = gapsText(whole, await unseenInReview(whole, context))
    const reply: Reply = {
      blocks: [
        ...assumedText(review, { incident }, context),
        text(bold(numbers ? `Postmortem for ${numbers}.` : "Here's the postmortem."), gaps && ` ${gaps}`),
        { kind: 'file', name: fileName(review, 'postmortem'), text: answer.markdown },
        ...(await postmortemGraph(review, context)),
        ...buttons([
          draftButton(POSTMORTEM, optionsToFindReview(review), context),
          answer.missing.length > 0 && fillButton(review, context),
          review.waiting.length > 0 && context.answerButton('Leave that out', sloCall('dismiss')),
          !context.asker.isAlone &&
            !asSharedReview(review, context) &&
            context.button('Publish', sloCall('publish', pointerTo(review))),
        ]),
      ],
      answer,
      ...(hasOtherReviews && { hasOtherReviews }),
      thread: threadOfFacts(review, context),
    }
    return withExpiryNote({ ...reply, budgets: knownCosts(costs).map(({ window }) => window) }, review, context)
  },
})
