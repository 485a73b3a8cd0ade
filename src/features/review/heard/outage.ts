// `slo outage`: the lookup with which a language model has Nines count the outage that it has read in a thread. It works on a copy of the review.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { ThreadMessage } from '../../../declarations/history.ts'
import { optional } from '../../../declarations/option.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { compact, type Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { listText } from '../../../format/text.ts'
import { delegateTo } from '../../../replies/delegate.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { isShareOpen } from '../../slo/assumptions.ts'
import { loadSlos, usualSlos } from '../../slo/command-context.ts'
import { yesOrNo } from '../../slo/options.ts'
import { ownPolicyText } from '../../slo/policy.ts'
import { targetToPercent } from '../../slo/set.ts'
import { withLedgerFigures } from '../cost/ledger-figures.ts'
import { lengthLines, sentencesOf, standingLines } from '../cost/model-lines.ts'
import { basisText } from '../facts/facts-text.ts'
import { pendingFacts } from '../facts/plan.ts'
import { threadReview } from '../record/load.ts'
import { byService, hasSeveralServices, type Review } from '../record/review.ts'
import { onlyService, serviceNamed } from '../record/services.ts'
import { dayInThread, findUnbacked } from './backing.ts'
import { contextOf } from './copy.ts'
import { type Given, OUTAGE_OPTIONS, type OutageArguments, parseGiven, planOutage } from './outage-edits.ts'

/** A thread may be days old, so a time without a day is on the day on which the thread has it. */
function parseInThread(text: string, record: Review, talk: readonly ThreadMessage[]): Given {
  const given = parseGiven(text, record)
  const [first] = given.incidents
  const isDated = !first?.clocked || valuesIn(text).some(namesDay)
  const day = isDated ? undefined : dayInThread(first.startsAt, talk, record.clock.zone)
  return day ? parseGiven(text.replace(/\d/, `${day} $&`), record) : given
}

/** Throws a Refusal that names the values which come from nowhere. */
function checkBacked({ incidents }: Given, args: OutageArguments, record: Review, talk: readonly ThreadMessage[]) {
  const target = args.target && targetToPercent(args.target)
  const isTold = ({ text }: ThreadMessage): boolean =>
    text.replaceAll(',', '.').includes(target ?? '') || text.includes('nines')
  const isTargetKnown = !target || [record.target, record.slo?.target].includes(target) || talk.some(isTold)
  const phases = incidents.flatMap(({ reported }) => reported)
  const unbacked = compact([...findUnbacked(phases, args.phases, talk, record), !isTargetKnown && `${target}%`])
  if (unbacked.length === 0) return
  const hint = 'Use what people wrote, with a quotient as "120 of 400", or add what-if=yes and say what you assume.'
  throw new Refusal('not-known', `Nothing was counted, because nobody has given ${listText(unbacked)}. ${hint}`)
}

/** The cost and the balance of a review, as an answer and as lines for the model. */
async function measure(review: Review, { target }: OutageArguments, inCopy: Context) {
  const other = target && targetToPercent(target)
  if (!review.slo && !review.target) {
    const names = usualSlos(await loadSlos(inCopy), placeOf(inCopy.asker)).map((slo) => slo.name)
    const { answer } = await delegateTo(sloCall('measure', { what: 'length' }), inCopy)
    const lack = names[0] ? `the name of its SLO: ${listText(names, 'or')}` : 'a target, which nobody has given'
    return { answer, lines: [`For a budget I need ${lack}.`] }
  }
  const cost = await delegateTo(sloCall('measure', { what: 'cost', target: other }), inCopy)
  const status = cost.restsOn?.status
  const isOver = status && !status.met && review.slo && review.incidents.every(({ endsAt }) => endsAt !== null)
  const recovery = isOver && (await delegateTo(sloCall('measure', { what: 'recovery', target: other }), inCopy))
  const lines = [
    ...sentencesOf(cost),
    ...(status ? standingLines(status) : []),
    ...(recovery ? (sentencesOf(recovery)[0]?.split('\n').slice(0, 1) ?? []) : []),
    await ownPolicyText(inCopy),
  ]
  return { answer: (review.slo ? withLedgerFigures(cost) : cost).answer, lines }
}

export const outageLookup = subcommand({
  about: "What the thread's outage cost, the balance with the other incidents, and the policy",
  hidden: 'plumbing',
  options: { ...OUTAGE_OPTIONS, 'what-if': optional(yesOrNo, 'yes: the values are imagined, or your own estimate') },
  async run({ 'what-if': whatIf, ...args }, context): Promise<Reply> {
    const { talk = [], counted: earlier } = context
    const isImagined = whatIf === 'yes'
    // A further outage or service comes on top of the one that was just counted.
    const addsUp = earlier && (args.another === 'yes' || (args.name && args.name !== earlier.review.slo?.name))
    const base = addsUp ? contextOf(earlier.review, earlier.record, context) : context
    const before = await threadReview(base)
    const given = parseInThread(args.phases, before, talk)
    if (!isImagined) checkBacked(given, args, before, talk)
    const plan = await planOutage(given, args, base)
    const [{ review }, record] = [plan, addsUp ? earlier.record : plan.record]
    const hasNews = plan.edits.length > 0 || Boolean(addsUp && earlier.hasNews)
    const service = hasSeveralServices(review) && (serviceNamed(args.name, review) ?? byService(review)[0])
    const own = service ? onlyService(review, service) : review
    const inCopy = { ...contextOf(own, record, context), isInWords: true }
    const { answer, lines } = review.incidents[0]
      ? await measure(own, args, inCopy)
      : { answer: { type: 'review-measure', what: 'cost', ...pendingFacts(review) } as const, lines: [] }
    const text = compact([
      ...own.incidents.map((each) => `${isImagined ? 'Supposed' : 'Counted'}: ${basisText(each, review.clock)}.`),
      ...lengthLines(own),
      given.isEndUnknown && 'The time without a known end has no cost yet.',
      own.incidents.some(isShareOpen) && "Nobody has given a share, so that's the most that it can be.",
      ...lines,
      own.incidents.some(({ share }) => share !== '1/1') && !own.slo?.indicator && 'That assumes even traffic.',
    ])
    return {
      blocks: [],
      forModel: text.join('\n'),
      answer: { ...answer, ...(isImagined && { hypothetical: true }) },
      ...(!isImagined && { counted: { record, review, hasNews } }),
    }
  },
})
