// `slo outage`: the lookup with which a language model has Nines work out what other figures for the thread's outage would cost. It stores nothing.

import { findUnbacked, findUnbackedObjective } from '../../../assistant/talk/reading/backing.ts'
import { placeOf } from '../../../core/asker.ts'
import { sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import { Refusal } from '../../../core/refusal.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { compact } from '../../../core/reply.ts'
import { listText } from '../../../format/text.ts'
import { usualSlos } from '../../../slos/choose.ts'
import { targetToPercent } from '../../../slos/definition.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { findName } from '../../../values/slo-names.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { budgetToday, costsForAsker, knownCosts } from '../review/cost/cost.ts'
import { withLedgerFigures } from '../review/cost/ledger-figures.ts'
import { budgetRows } from '../review/cost/model-budget.ts'
import { costRow, lengthLines } from '../review/cost/model-lines.ts'
import { basisText } from '../review/facts/facts-text.ts'
import { pendingFacts, toldOutageOf } from '../review/facts/told-outage.ts'
import { threadReview } from '../review/record/load.ts'
import { byService, hasSeveralServices, isRunning, type Review } from '../review/record/review.ts'
import { onlyService, serviceNamed } from '../review/record/services.ts'
import { loadSlos } from '../slo/command-context.ts'
import { withFigures } from '../slo/pending/text.ts'
import { isShareOpen } from '../slo/phases.ts'
import { figuresOfFacts, figuresOfIncident } from '../talk-reader/findings.ts'
import { daysInThread } from '../talk-reader/thread-backing.ts'
import { contextOf } from './copy.ts'
import {
  type Given,
  OUTAGE_OPTIONS,
  type OutageArguments,
  parseGiven,
  planOutage,
  withFailed,
} from './decode-outage.ts'

const AS_IF_RUNNING = "Its end isn't known, so that's the most that it can be, as if it were still down."

/** A thread may be days old, so a time without a day is on the day on which the thread has it. Throws a Refusal if that's unclear. */
function parseInThread(text: string, record: Review, talk: readonly ThreadMessage[], isImagined: boolean): Given {
  const given = parseGiven(text, record)
  const [first] = given.incidents
  const time = chatValuesIn(text).find((value) => value.kind === 'time')
  if (!first?.clocked || !time || valuesIn(text).some(namesDay)) return given
  const { zone } = record.clock
  const named = chatValuesIn(text).flatMap((value) => (value.kind === 'time' && value.zone) || [])
  const days = daysInThread(first.startsAt, talk, [named[0] ?? zone, zone])
  if (!isImagined && (days.length > 1 || days.includes(undefined)))
    throw new Refusal('bad-when', `Nothing was counted, because ${time.text} fits several days. Give its date.`)
  return days[0] ? parseGiven(`${text.slice(0, time.from)}${days[0]} ${text.slice(time.from)}`, record) : given
}

/** Throws a Refusal that names the values which come from nowhere. */
async function checkBacked({ incidents }: Given, args: OutageArguments, record: Review, context: Context) {
  const { talk = [] } = context
  const objective = { target: args.target && targetToPercent(args.target), window: args.window }
  const known = compact([record.subject, findName(args.name ?? '', await loadSlos(context)) ?? record.slo])
  const { clock } = record
  const lines = record.lines.map(({ text, happenedAt }) => ({ author: '', text, at: happenedAt ?? 0 }))
  const told = [
    ...record.incidents.map((each) => figuresOfIncident(each, clock)),
    figuresOfFacts(toldOutageOf(record).facts, clock),
  ]
  const unbacked = [
    ...incidents.flatMap((each) =>
      findUnbacked(figuresOfIncident(each, clock), args.phases, [...talk, ...lines], told, clock),
    ),
    ...findUnbackedObjective(objective, known, talk),
  ]
  if (unbacked.length === 0) return
  const hint = 'Use what people wrote, with a quotient as "120 of 400", or add what-if=yes and say what you assume.'
  throw new Refusal('not-known', `Nothing was counted, because nobody has given ${listText(unbacked)}. ${hint}`)
}

/** The cost and the balance of a review, as an answer and as lines for the model. */
async function measure(review: Review, { target, window }: OutageArguments, inCopy: Context) {
  const period = review.slo || window === review.subject.window ? undefined : window
  const other = { target: target && targetToPercent(target), period }
  if (!review.slo && !review.target) {
    const names = usualSlos(await loadSlos(inCopy), placeOf(inCopy.asker)).map((slo) => slo.name)
    const { answer } = await delegateTo(sloCall('measure', { what: 'length' }), inCopy)
    const lack = names[0] ? `the name of its SLO: ${listText(names, 'or')}` : 'a target, which nobody has given'
    return { answer, lines: [`For a budget I need ${lack}.`] }
  }
  const cost = await delegateTo(sloCall('measure', { what: 'cost', ...other }), inCopy)
  const status = await budgetToday(review, inCopy, other)
  const costs = knownCosts(await costsForAsker(review, inCopy, other))
  const today = compact([status])
  const lines = [...costs.map((each) => costRow(each, withFigures(today))), ...today.flatMap(budgetRows)]
  return { answer: (review.slo ? withLedgerFigures(cost) : cost).answer, lines }
}

export const outageLookup = subcommand({
  about: "What the thread's outage would cost with other values",
  hidden: 'plumbing',
  forModel: 'lookup',
  options: {
    ...OUTAGE_OPTIONS,
    'what-if': optional(yesOrNo, "yes: it's imagined, your own estimate, or only a vendor's outage"),
  },
  async run({ 'what-if': whatIf, ...args }, context): Promise<Reply> {
    const isImagined = whatIf === 'yes'
    const stored = await threadReview(context)
    const given = withFailed(parseInThread(args.phases, stored, context.talk ?? [], isImagined), args.failed)
    if (!isImagined) await checkBacked(given, args, stored, context)
    const { record, review } = await planOutage(given, args, context)
    const service = hasSeveralServices(review) && (serviceNamed(args.name, review) ?? byService(review)[0])
    const own = service ? onlyService(review, service) : review
    const inCopy = { ...contextOf(own, record, context), isInWords: true }
    const { answer, lines } = review.incidents[0]
      ? await measure(own, args, inCopy)
      : { answer: { type: 'review-measure', what: 'cost', ...pendingFacts(review) } as const, lines: [] }
    const verb = isImagined ? 'Supposed' : 'Counted'
    const text = compact([
      ...own.incidents.map((each) => `${verb}: ${basisText(each, review.clock)}${each.planned ? ', planned' : ''}.`),
      ...lengthLines(own),
      given.isEndUnknown && (isRunning(own) ? AS_IF_RUNNING : 'The time without a known end has no cost yet.'),
      own.incidents.some(isShareOpen) && "Nobody has given a share, so that's the most that it can be.",
      ...lines,
      own.incidents.some(({ share, failed }) => share !== '1/1' && !failed) &&
        !own.slo?.indicator &&
        'That assumes even traffic.',
    ])
    return {
      blocks: [],
      forModel: text.join('\n'),
      answer: { ...answer, ...(isImagined && { hypothetical: true }) },
    }
  },
})
