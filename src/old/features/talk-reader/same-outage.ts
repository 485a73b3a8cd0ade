// **Same outage** and **Two outages**, for a finding whose times don't touch the outage whose id the model gave it. Until then, the worst case has both.

import { isDeepStrictEqual } from 'node:util'
import { hasTimes, pointTo } from '../../../assistant/talk/reading/same-item.ts'
import { sloCall } from '../../../core/call.ts'
import { needed } from '../../../core/option.ts'
import { Refusal } from '../../../core/refusal.ts'
import { buttons, text } from '../../../core/reply.ts'
import { mention } from '../../../format/mentions.ts'
import { freeText } from '../../../incidents/options.ts'
import { checkMember } from '../../../slos/choose.ts'
import { yesOrNo } from '../../../values/choice.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import type { ReadMark } from '../../store/slos.ts'
import type { ToldOutage } from '../review/facts/told-outage.ts'
import type { Review } from '../review/record/review.ts'
import { draftOf, edit, emptyPlan, figureEdits, type Plan } from './plan.ts'
import { changeOwn } from './plan-own-outage.ts'
import { offerUpdate } from './plan-update.ts'
import type { RecordOutage, TalkRecord } from './record.ts'
import { saveFindings } from './save-findings.ts'

type Doubted = RecordOutage & { readonly told: ToldOutage; readonly mark: ReadMark }

/** Throws a Refusal if the question is no longer open. */
function findDoubted(review: string, { outages }: TalkRecord): Doubted {
  const outage = outages.find(({ told, mark }) => told?.review.key.review === review && mark?.mayRepeat)
  if (outage?.holder === 'reading' && !outage.isWithdrawn && outage.told && outage.mark)
    return { ...outage, told: outage.told, mark: outage.mark }
  throw new Refusal('changed-since', "That's been settled or changed since.", '/slo incidents')
}

/** Throws a Refusal if it's gone, or has another start by now. */
function findOther(doubted: Doubted, { outages }: TalkRecord): RecordOutage {
  const other = outages
    .filter(({ id, holder, isWithdrawn }) => id !== doubted.id && holder !== 'gone' && !isWithdrawn)
    .find((each) => isDeepStrictEqual(pointTo(each), doubted.mark.mayRepeat))
  if (other) return other
  throw new Refusal(
    'changed-since',
    "The other outage has changed since. Press “Don't count it” on the one that's wrong.",
    '/slo incidents',
  )
}

interface Settled {
  readonly sentence: string
  /** The review that has the outage from now on, if that's another. */
  readonly home?: Review | undefined
}

function planApart(doubted: Doubted, plan: Plan): Settled {
  const { told, mark } = doubted
  edit(draftOf(plan, told.review), figureEdits(told, doubted, { ...mark, mayRepeat: undefined, match: undefined }))
  return { sentence: 'these are two outages, so I count both.' }
}

/** The later figures are a correction then, unless they have no times. */
function planSame(doubted: Doubted, plan: Plan, { asker }: Context): Settled {
  const other = findOther(doubted, plan.record)
  const links = [undefined, ...doubted.mark.links]
  const sources = links.map((link) => ({ author: '', text: '', at: asker.now.epochMilliseconds, link }))
  const finding = { ...doubted, sources }
  const home = other.told?.review
  changeOwn({ ...finding, isWithdrawn: true }, doubted, plan)
  if (!hasTimes(doubted))
    return { home, sentence: "it's the same outage, so I count it once, with its earlier figures." }
  if (other.holder === 'reading' && other.told) {
    changeOwn(finding, { ...other, told: other.told }, plan)
    return { home, sentence: "it's the same outage, so I count it once, with the later figures." }
  }
  offerUpdate(finding, other, plan)
  return {
    home,
    sentence:
      "it's the same outage, so I count it once. The figures that people have set stay until somebody updates them.",
  }
}

export const sameOutage = subcommand({
  about: 'Say whether two outages from chat are the same',
  hidden: 'plumbing',
  changes: true,
  options: { review: needed(freeText, "The later one's review"), same: needed(yesOrNo, "Whether they're the same") },
  async run({ review, same }, asked): Promise<Reply> {
    await checkMember(asked)
    const context = { ...asked, thread: {} }
    const { result } = await saveFindings({ outages: [], lines: [] }, context, (record) => {
      const plan = emptyPlan(record, { thread: '', isConfirmed: true })
      const doubted = findDoubted(review, record)
      return { plan, result: same === 'yes' ? planSame(doubted, plan, context) : planApart(doubted, plan) }
    })
    const subject = asked.thread.subject?.review === review && result.home?.subject
    return {
      public: true,
      blocks: [
        text(`${mention(context.asker.person)} says that ${result.sentence}`),
        ...buttons([context.answerButton('Can we deploy?', sloCall('deploy'))]),
      ],
      answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'],
      ...(subject && { thread: { subject } }),
      hasOtherReviews: true,
    }
  },
})
