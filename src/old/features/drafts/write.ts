// /slo write: the language model drafts the postmortem, or a short text for some reader. A draft never changes the record.

import { CUSTOMERS, isForCustomers, MANAGERS, POSTMORTEM, wantsStory } from '../../../assistant/drafts/readers.ts'
import { seesChannel } from '../../../core/access/checks.ts'
import { type Call, defined, type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { Refusal } from '../../../core/refusal.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { buttons, compact, text } from '../../../core/reply.ts'
import { mentionsIn } from '../../../format/mentions.ts'
import { shortened } from '../../../format/text.ts'
import { SET_EXAMPLE } from '../../../slos/choose.ts'
import { period as periodKind } from '../../../slos/options.ts'
import { plainText } from '../../../values/literals.ts'
import { periodIn } from '../../../values/period.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model, Task } from '../../declarations/model.ts'
import type { ValueKind } from '../../declarations/option.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { asNotKept, loadTalk, opensConversation } from '../../declarations/team-thread.ts'
import type { LastDraft } from '../../declarations/thread.ts'
import { writerOf } from '../../replies/writer.ts'
import { answerInWords } from '../review/questions/model-answer.ts'
import {
  findReview,
  hasOwnReview,
  NEW,
  NO_OUTAGE,
  noOutage,
  optionsToFindReview,
  POINTER,
  pointedReview,
  type Which,
} from '../review/record/find.ts'
import { threadReview } from '../review/record/load.ts'
import type { Review } from '../review/record/review.ts'
import { findRoom } from '../review/record/room.ts'
import { threadAfter } from '../review/record/thread.ts'
import { callWithoutModel } from '../review/views/draft-calls.ts'
import { loadPostmortem } from '../review/views/postmortem.ts'
import { costSection } from '../review/views/postmortem-parts.ts'
import { buildReviewAnswer } from '../review/views/summary.ts'
import { assumedText } from '../review/wording/caveats.ts'
import { WHICH } from '../slo/edit.ts'
import { withOutageTalk } from '../watching/outage-talk.ts'
import { answerFor, asDraft, draftReply, isPrivateFor, type Order, privateOffer } from './draft-reply.ts'
import { extentText } from './extent.ts'
import { hasOwnSubject, namesIncident } from './subject.ts'
import { LONGEST_WISH, printWishes, requestText, WISHES, wishKind, withWish } from './wishes.ts'

const readerName = plainText('reader', 80, SET_EXAMPLE)
const reader: ValueKind<string> = {
  ...readerName,
  read(given, context) {
    const name = readerName.read(given, context).replace(/^for /i, '')
    if (/^(?:the |a )?post[ -]?mortem$/i.test(name)) return POSTMORTEM
    return [MANAGERS, CUSTOMERS].find((each) => each === name.toLowerCase()) ?? name
  },
}

/** A model that is only allowed a note puts a needless one under most texts. */
const NOTE_FOR_ASKER = "Otherwise leave the note empty, unless sending the text would do harm that the asker can't see."

const TASKS = {
  postmortem: `Write the team's blameless postmortem as a senior engineer would publish it, as "we", in about 400 words. Its readers weren't in the chat and will skim it, so use short bullets without sub-bullets, and say each thing once. If the asker names a reader, that reader's concerns and words come before this outline.
Under a "# " title that names what failed, give the date and two or three sentences: what users saw and for how long, why, whether it's over, any decision that is pending, and anything urgent that has no owner. Then these "## " sections, unless the team has its own layout:
- Impact: who and what was hit and what wasn't, and in one bullet the SLO's target, what this cost of its budget in percent and in the record's unit (minutes or requests), and what is left. If the cost is unknown, say so and what would settle it. A reader who is no engineer gets at most one plain sentence on that.
- Timeline: its zone, then one line for each turning point, with wrong leads and failed fixes.
- Causes: the trigger, why that could do harm, what ended it, and any lesson that people drew. Explain the mechanism in plain words. Name an earlier incident of this kind if you're shown one, and what became of its actions.
- Where the time went: two or three bullets on how long it took to notice, to find the cause and to recover, as far as that's known, and what held each up. Write each length as {= end - start as minutes}.
- Open decision: only if one is pending, with who decides, by when, and the options that people named. The team publishes this as its own, so give it no view that nobody voiced.
- Actions: a table of all that the team agreed, each as a clear task with its owner and date. One that nobody took is "Unassigned".
Below the actions, in any layout, you may add up to three bullets that start with "Suggestion:", for gaps that no action closes. They have no owner and no figure.
Name people only as owners, with a capital. Keep a guess a guess, and don't remark on what nobody said. Leave the note empty unless your text differs from the record. ${WISHES}`,
  inside: `Write only the text that was asked for, ready to paste, in the form and the words that its reader needs. It has 3 to 5 sentences unless that form needs more, as a ticket does. Managers want the impact, the cause, what it cost of the error budget, and who does what by when. If it's still running, say so. ${WISHES}`,
  outside: `Write only the text that was asked for, ready to paste, for people outside the company, as "we", in 3 to 5 sentences unless they ask for another length. Write for that reader. Customers want what they saw, when and in which zone, whether it's fixed, what to do if anything, and an apology. A vendor wants the evidence on its own service, with times and errors, and what we ask of it. Leave out people, and internals or other companies that this reader doesn't need. ${WISHES} ${NOTE_FOR_ASKER}`,
  general: `Write only the text that was asked for, ready to paste, as "we", in the asker's language and in 3 to 5 sentences unless they ask for another length. Claim nothing that people haven't told you. For people outside the company, leave out internals, people, and systems or vendors that they don't know. ${WISHES} ${NOTE_FOR_ASKER}`,
  blog: `Write a public postmortem for people outside the company, as "we", in about 400 words, under a "# " title: what they saw and for how long, a short timeline with its zone, the cause in plain words, the fix, what will change as the team agreed, and a short apology. Leave out people, tickets, internal links and names, vendors and the error budget. ${WISHES}`,
}

const WHY_NOT = {
  off: 'I have no language model for drafts here, so this is in your own words.',
  model: "I couldn't get a draft from the language model, so this is in your own words.",
}

async function inOwnWords(why: keyof typeof WHY_NOT, name: string, which: Which, context: Context): Promise<Reply> {
  // An empty draft is a failure too, after which a team's thread is read without the model.
  if (why === 'model') context.model?.overrule('silent')
  const call = callWithoutModel(name, which)
  const reply = await delegateTo(call, context)
  const [first, ...rest] = reply.blocks
  const lead =
    first?.kind === 'text' ? [text(`${WHY_NOT[why]}\n`, ...first.text)] : [text(WHY_NOT[why]), ...compact([first])]
  const isPrivate = why === 'model' && isPrivateFor(name, context)
  const share = isPrivate ? buttons([context.shareButton(call)]) : []
  return { ...reply, ...(isPrivate && { private: true }), blocks: [...lead, ...rest, ...share], again: call }
}

function taskFor(
  name: string,
  wishes: readonly string[],
  last: LastDraft | undefined,
  which: Which,
  hasOutage: boolean,
): Task {
  const request = requestText(name === POSTMORTEM ? 'the postmortem' : `a text for ${name}`, wishes, last)
  if (name === POSTMORTEM)
    return { kind: 'document', instructions: TASKS.postmortem, request, which, followsLayout: true }
  const isPublic = isForCustomers(name)
  if (!hasOutage) return { kind: 'text', instructions: TASKS.general, request, which, isPublic }
  if (wantsStory(name)) return { kind: 'document', instructions: TASKS.blog, request, which, isPublic }
  return { kind: 'text', instructions: isPublic ? TASKS.outside : TASKS.inside, request, which, isPublic }
}

/**
 * The review that a text is about. Asked for in words, a text needs none: in a conversation on something else it's about that, and
 * not about the channel's last incident.
 */
async function reviewFor(which: Which, message: string | undefined, context: Context, call: Call): Promise<Review> {
  if (!message || call.raw.incident || hasOwnReview(context)) return findReview(which, context, call)
  if (hasOwnSubject(message, call)) return threadReview(context)
  if (which.name ?? context.thread.subject?.slo) return findReview(which, context, call)
  // What the message's other calls have found, such as a month's report, never reaches a text for outsiders.
  const isOfResults = context.exchange?.results[0] && !isForCustomers(call.raw.for ?? MANAGERS)
  if (isOfResults || !(await opensConversation(context))) return threadReview(context)
  return findReview(which, context, call).catch((error: unknown) => {
    if (!(error instanceof Refusal) || error.code.startsWith('which')) throw error
    return threadReview(context)
  })
}

/** The context that also reads the thread in which the outage was handled, if it may. */
async function withOwnThread(record: Review, context: Context): Promise<Context> {
  const { asker } = context
  if (!asker.lookingBackOn || !seesChannel(asker)) return context
  const room = await findRoom(record, context)
  if (!room || room === (asker.thread ?? asker.place)) return context
  const { review } = record.key
  const { recent } = asker.lookingBackOn({ looksBackOn: { review, room }, subject: { ...record.subject, review } })
  return { ...context, asker: { ...asker, ...(recent && { recent }) } }
}

/** Undefined unless people have said more about the outage elsewhere in this channel. */
async function withMoreTalk(record: Review, context: Context): Promise<Context | undefined> {
  if (record.incidents.length === 0) return undefined
  const wider = await withOutageTalk(record, await withOwnThread(record, context))
  return (await loadTalk(wider)).length > (await loadTalk(context)).length ? wider : undefined
}

/** Undefined if the model fails. */
async function writeDraft(task: Task, order: Order, writer: Model, context: Context): Promise<Reply | undefined> {
  const wider = await withMoreTalk(order.record, context)
  const request = compact([task.request, task.isPublic && (await extentText(order.record, context))]).join('\n')
  const written = await writer.write(
    { ...task, request, authors: mentionsIn(printWishes(order.wishes)) },
    wider ?? context,
  )
  if (!written?.blocks[0]) return undefined
  const reply = await draftReply(written, order, context)
  return wider ? asNotKept(reply) : reply
}

/** A text that stays inside the company is answered like any question. Undefined if the model fails. */
async function answerAsDraft(
  question: string,
  order: Order,
  writer: Model,
  context: Context,
): Promise<Reply | undefined> {
  const reply = await answerInWords({ question, ...order.which }, writer, context)
  return typeof reply === 'string' ? undefined : asDraft(reply, order, context)
}

/** What a draft is about: a review, the thread's talk, or else only what the message says. */
async function findMatter(meant: Which, message: string | undefined, raw: Raw, context: Context) {
  const record = await reviewFor(meant, message, context, sloCall('write', raw))
  const isOfNone = meant.incident === NO_OUTAGE
  const hasTalk = !isOfNone && (await loadTalk(context)).length > 0
  const hasOutage = record.incidents.length > 0 || hasTalk
  const isOfThread = hasTalk && meant.incident === NEW
  const which = isOfThread || !hasOutage ? { incident: isOfNone ? NO_OUTAGE : NEW } : optionsToFindReview(record)
  // Only the message says what such a text is about, so its buttons carry that as a wish.
  const topic = hasOutage || !message ? undefined : shortened(message, LONGEST_WISH / 2)
  return { record, hasOutage, which, topic }
}

/** A wish is for the thread's last draft, if that had the same reader. */
const draftToRedo = (name: string, wish: string | undefined, { thread }: Context): LastDraft | undefined =>
  wish !== undefined && thread.drafted?.reader === name ? thread.drafted : undefined

const orLastIncident = (asked: Which, { asker, thread }: Context): Which => ({
  ...asked,
  incident: asked.incident ?? (asker.conversation || thread.subject ? undefined : 'last'),
})

const isPostmortem = (name: string): boolean => name === POSTMORTEM || wantsStory(name)

/** Without an outage, Nines has no text of its own to fall back on. */
function noText({ model }: Context): never {
  model?.overrule('silent')
  throw new Refusal('not-known', "I couldn't get a draft from the language model. Try again in a minute.")
}

/** Without any reader, a command means the postmortem, and a sentence a summary for whoever asks, which is `inside`. */
function readersMeant(given: string | undefined, last: LastDraft | undefined): { name: string; inside: string } {
  // When the model is shown the thread's last call, a reader that somebody typed appears as "…", and the model may copy that.
  const name = (given === '…' ? undefined : given) ?? last?.reader ?? POSTMORTEM
  return { name, inside: given === undefined && !last ? MANAGERS : name }
}

/** Where a reply can't be for the asker alone, that of a button still is. */
async function offerPrivately({ name, wishes, record, which }: Order, context: Context): Promise<Reply> {
  const show = context.button('Show me the draft', sloCall('write', { ...which, for: name, wish: printWishes(wishes) }))
  return {
    blocks: privateOffer(name, show),
    answer: await answerFor(name, record, context),
    thread: threadAfter(record, context),
  }
}

/** The period of "write up April for our investor". "The April outage" and "we move in April" are about something else. */
function periodOrdered(message: string, raw: Raw): string | undefined {
  const found = periodIn(message)
  if (!found || namesIncident(message)) return undefined
  const rest = message.slice(0, found.from) + message.slice(found.to)
  return hasOwnSubject(rest, sloCall('write', raw)) ? undefined : found.period
}

function periodCall({ for: given, wish, name, period }: Raw, { thread }: Context): Call {
  const { inside } = readersMeant(given, thread.drafted)
  return sloCall('write-period', { for: inside === POSTMORTEM ? MANAGERS : inside, wish, name, period })
}

/** The call for words that order a draft on a whole period, or redo one. Undefined if the draft is about anything else. */
function periodDraftCall(raw: Raw, context: Context, message = ''): Call | undefined {
  if (raw.period) return periodCall(raw, context)
  const { drafted } = context.thread
  const { inside } = readersMeant(raw.for, drafted)
  if (inside === POSTMORTEM || (raw.incident ?? 'last') !== 'last') return undefined
  // A text for colleagues already gets a report that the same message has made, and takes its place.
  const hasReport = context.exchange?.results.some(({ reply }) => reply.answer.type === 'slo-report')
  if (hasReport && !isForCustomers(inside)) return undefined
  const period = periodOrdered(message, raw)
  const isRedo = raw.wish && !raw.incident && inside === drafted?.reader
  if (isRedo) return drafted.scope && periodCall({ ...defined(drafted.scope), ...raw, ...defined({ period }) }, context)
  return period ? periodCall({ ...raw, period }, context) : undefined
}

export const writeSubcommand = subcommand({
  about: 'Draft the postmortem, or a short update or status text for some reader',
  noun: 'the draft',
  traits: { drafts: true, readsShared: true },
  forModel: 'proposal',
  inThread: 'assumes-outage',
  hidden: 'askable',
  waits: true,
  options: {
    for: optional(
      reader,
      '"postmortem", "blog" (for outsiders), "team", "managers", "customers" or a reader. Else the last one',
    ),
    wish: optional(wishKind, 'How to write it or redo it, such as "shorter"'),
    ...WHICH,
    period: optional(periodKind, 'For a text on a whole month, quarter or year'),
  },
  example: '/slo write managers',
  inWords: periodDraftCall,
  async run({ for: given, wish: typedWish, period, ...asked }, context, raw): Promise<Reply> {
    if (period) return delegateTo(periodCall(raw, context), context)
    const { asker, thread } = context
    const { name, inside } = readersMeant(given, thread.drafted)
    const meant = orLastIncident(asked, context)
    const writer = writerOf(context)
    if (!writer) return inOwnWords('off', name, meant, context)
    const message = context.isInWords && !isPostmortem(inside) ? context.exchange?.message : undefined
    const { record, hasOutage, which, topic: wish = typedWish } = await findMatter(meant, message, raw, context)
    if (!hasOutage && (!wish || isPostmortem(inside))) throw noOutage()
    if (isPrivateFor(name, context) && asker.canWhisper === false)
      return offerPrivately({ name, wishes: withWish(wish, asker.person), record, which }, context)

    const last = draftToRedo(name, typedWish, context)
    const wishes = withWish(wish, asker.person, last?.wishes)
    const task = taskFor(name, wishes, last, which, hasOutage)
    const question = message && !isForCustomers(inside) && (last ? task.request : message)
    const order = { name: question ? inside : name, wishes, record, which }

    const reply = await (question
      ? answerAsDraft(question, order, writer, context)
      : writeDraft(task, order, writer, context))
    if (reply) return { ...reply, blocks: [...assumedText(record, asked, context), ...reply.blocks] }
    return hasOutage ? inOwnWords('model', order.name, meant, context) : noText(context)
  },
})

export const workingSubcommand = subcommand({
  about: "The working behind the cost in a postmortem's draft",
  inThread: 'assumes-outage',
  hidden: 'plumbing',
  options: POINTER,
  async run(pointer, context): Promise<Reply> {
    const review = await pointedReview(pointer, context)
    if (review.incidents.length === 0) throw noOutage()
    const postmortem = await loadPostmortem(review, context)
    const blocks = costSection(postmortem)
    return {
      blocks: blocks.length > 0 ? blocks : [text("I can't work out its cost right now.")],
      answer: buildReviewAnswer('summary', review, postmortem.costs),
    }
  },
})
