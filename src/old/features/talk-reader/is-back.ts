// **It's back**: the press is the first sign that an outage is over. Its end lies between the last sign of trouble and then.

import type { TalkOutage } from '../../../assistant/talk/reading/items.ts'
import { withoutGuesses } from '../../../assistant/talk/reading/seen.ts'
import { lacksEnd, settledBy } from '../../../assistant/talk/reading/told-phase.ts'
import { sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import type { Clock } from '../../../core/read/values.ts'
import { confirmation, Refusal } from '../../../core/refusal.ts'
import { buttons, text } from '../../../core/reply.ts'
import { mention } from '../../../format/mentions.ts'
import { freeText } from '../../../incidents/options.ts'
import { checkMember } from '../../../slos/choose.ts'
import { forgetReads } from '../../../store/turn-reads.ts'
import { dateText } from '../../../values/day.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { backCall } from '../review/views/back-call.ts'
import { burnsText } from '../slo/burn-text.ts'
import { loadChannelList } from '../slo/pending/channel-list.ts'
import { burnMatchOf } from '../slo/pending/impact.ts'
import { seenText } from '../slo/seen-text.ts'
import { sizeOutage } from '../slo/size.ts'
import { planOutages } from './plan-outages.ts'
import type { RecordOutage, TalkRecord } from './record.ts'
import { saveFindings } from './save-findings.ts'

interface Press {
  readonly review: string
  readonly name: string
  readonly until: string | undefined
}

/** Throws a Refusal that asks first if the button is older than the last phase. One from 1.11 doesn't say how old it is. */
function askIfRelapsed({ phases }: Pick<TalkOutage, 'phases'>, { review, name, until }: Press, zone: string): void {
  const { earliest = 0, from = earliest, reportedAt = from } = phases.at(-1) ?? {}
  const isOlder = until === undefined ? phases.length > 1 : from > Number(until)
  if (!isOlder) return
  const question = `There's been more trouble since then (${dateText(reportedAt, zone)} ${clockText(reportedAt, zone)}). Is that over too?`
  throw confirmation(question, backCall(review, name, phases))
}

const STILL_BURNING = "Prometheus doesn't show a recovery yet, so the outage goes on until it does."

/** Whether its burn keeps an outage running, whatever end chat gives it. */
const isKeptRunning = (outage: RecordOutage | undefined): boolean =>
  outage?.mark?.match?.found === 'burn' && outage.incident?.endsAt === null

/** The outage as a reading would find it if the presser had written that it's back. Throws a Refusal if it has an end by now. */
function endedNow(record: TalkRecord, press: Press, { asker }: Context): TalkOutage {
  const { review, name } = press
  const outage = record.outages.find((each) => each.told?.review.key.review === review && each.slo === name)
  const at = asker.now.epochMilliseconds
  const last = outage?.phases.at(-1)
  if (outage?.holder !== 'reading' || !last || !lacksEnd(settledBy(last, at))) {
    const why = isKeptRunning(outage) ? STILL_BURNING : 'That outage has ended or changed since.'
    throw new Refusal('changed-since', why, '/slo deploy')
  }
  askIfRelapsed(outage, press, record.clock.zone)

  const ended = { ...last, lastSign: last.lastSign ?? last.from, to: at, settlesAt: undefined }
  return {
    ...outage,
    phases: outage.phases.with(-1, withoutGuesses(ended, ['to'])),
    sources: (outage.mark?.links[0] ? outage.mark.links : [undefined]).map((link) => ({
      author: '',
      text: '',
      at,
      link,
    })),
  }
}

/** Undefined unless the outage has a burn, whose times then count in place of chat's. */
async function matchedText(review: string, name: string, clock: Clock, context: Context): Promise<string | undefined> {
  forgetReads()
  const outage = (await loadChannelList(context)).find((each) => each.review === review && each.name === name)
  const match = outage && burnMatchOf(outage)
  if (match?.found !== 'burn') return undefined
  return outage?.incident?.endsAt === null
    ? STILL_BURNING
    : `I'm going by Prometheus for ${burnsText(match.burns, clock)}.`
}

export const isBack = subcommand({
  about: 'Note that an outage from chat is over',
  hidden: 'plumbing',
  changes: true,
  options: {
    review: needed(freeText, 'The review'),
    name: optional(freeText, 'Its service'),
    until: optional(freeText, 'The last sign of trouble that the button knew of'),
  },
  async run({ review, name = '', until }, asked): Promise<Reply> {
    await checkMember(asked)
    const context = { ...asked, thread: {} }
    const { plan, result: outage } = await saveFindings({ outages: [], lines: [] }, context, (record) => {
      const ended = endedNow(record, { review, name, until }, context)
      return { plan: planOutages(record, { outages: [ended], lines: [] }, { thread: '' }), result: ended }
    })
    const { zone, now } = plan.record.clock
    const seen =
      (await matchedText(review, name, { zone, now }, context)) ??
      seenText(sizeOutage(outage.phases, undefined, now.epochMilliseconds).size, zone)
    return {
      public: true,
      blocks: [
        text(`${mention(context.asker.person)} says that ${name || 'it'} is back. ${seen}`),
        ...buttons([
          context.answerButton('Can we deploy?', sloCall('deploy', { name })),
          context.button('Log…', sloCall('log-form', { review, name })),
        ]),
      ],
      answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'],
      hasOtherReviews: true,
    }
  },
})
