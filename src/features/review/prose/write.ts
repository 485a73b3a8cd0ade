// /slo write: the language model drafts the postmortem, or a short text for some reader. A draft never changes the record.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Task } from '../../../declarations/model.ts'
import { optional, type ValueKind } from '../../../declarations/option.ts'
import { buttons, compact, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { isTeamThread } from '../../../declarations/team-thread.ts'
import { mentionsIn } from '../../../format/mentions.ts'
import { delegateTo } from '../../../replies/delegate.ts'
import { writerOf } from '../../../replies/model-words.ts'
import { plainText } from '../../../values/literals.ts'
import { SET_EXAMPLE } from '../../slo/command-context.ts'
import { WHICH } from '../../slo/edit.ts'
import { answerInWords } from '../questions/model-answer.ts'
import { findReview, NEW, noOutage, optionsToFindReview, POINTER, pointedReview, type Which } from '../record/find.ts'
import type { Review } from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { CUSTOMERS, callWithoutModel, isForCustomers, MANAGERS, POSTMORTEM } from '../views/draft-calls.ts'
import { loadPostmortem } from '../views/postmortem.ts'
import { costSection } from '../views/postmortem-parts.ts'
import { buildReviewAnswer } from '../views/summary.ts'
import { assumedText } from '../wording/caveats.ts'
import { answerFor, asDraft, draftReply, isPrivateFor, type LastDraft, wantsStory } from './draft-reply.ts'
import { printWishes, wishKind, withWish, wordsOf } from './wishes.ts'

declare module '../../../declarations/context.ts' {
  interface Context {
    /** The thread's review as the built-in reader takes it. A model doesn't see that, and it only gives a draft its JSON fields. */
    readonly guessedReview?: Review | undefined
  }
}

const readerName = plainText('reader', 80, SET_EXAMPLE)
const reader: ValueKind<string> = {
  ...readerName,
  read(given, context) {
    const name = readerName.read(given, context).replace(/^for /i, '')
    if (/^(?:the |a )?post[ -]?mortem$/i.test(name)) return POSTMORTEM
    return [MANAGERS, CUSTOMERS].find((each) => each === name.toLowerCase()) ?? name
  },
}

const WISHES = `Meet the asker's wishes, of which a later one overrules an earlier one. If you can't meet one, say so in the note.`

const TASKS = {
  postmortem: `Write the team's blameless postmortem, ready to publish, as "we", in about 500 words, under a "# " title. Open with a summary of the impact, its length, the cause, the fix, the cost, and any earlier incident of this kind. Give the cost once, exactly, as in "That used 35 minutes of our 21.6-minute error budget", with a sum only for a partial outage, and what is really left. Round other lengths as people say them. Capitalise names, and title any link you have. Give one timeline. Explain why it broke, why it lasted and what we learned. List every agreed action with its owner and day, and what became of that earlier incident's. End with what is still unexplained or has no owner, if anything. The reader knows nothing of the chat or you. Name people only as owners. Your own ideas, and what differs from the record, go only into the note, in 60 words. ${WISHES}`,
  inside: `Write a text of 3 to 5 sentences on this incident for the reader that is named, in words that they know. Managers want the impact, the cause, what it cost of the error budget, and who does what by when. If it's still running, say so. ${WISHES}`,
  outside: `Write only the text that was asked for, ready to paste, for people outside the company, as "we". It has 3 to 5 sentences unless they ask for another length: what those people saw, when and in which zone, whether it's fixed, and what they should do if anything. Only apologise to customers. Leave out internals, people, and systems or vendors that they don't know. ${WISHES} Otherwise leave the note empty.`,
  blog: `Write a public postmortem for people outside the company, as "we", in about 400 words, under a "# " title: what they saw and for how long, a short timeline with its zone, the cause in plain words, the fix, what will change as the team agreed, and a short apology. Leave out people, tickets, internal links and names, vendors and the error budget. ${WISHES}`,
}

const WHY_NOT = {
  off: 'I have no language model that may write here, so this is in your own words.',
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

function taskFor(name: string, wishes: readonly string[], last: LastDraft | undefined, which: Which): Task {
  const request = [
    `Draft: ${name === POSTMORTEM ? 'the postmortem' : `a text for ${name}`}`,
    ...wishes.map((each) => `Wish: ${wordsOf(each)}`),
    ...(last ? [`Your last draft had ${last.words} words.`] : []),
  ].join('\n')
  if (name === POSTMORTEM)
    return { kind: 'document', instructions: TASKS.postmortem, request, which, followsLayout: true }
  const isPublic = isForCustomers(name)
  if (wantsStory(name)) return { kind: 'document', instructions: TASKS.blog, request, which, isPublic }
  return { kind: 'text', instructions: isPublic ? TASKS.outside : TASKS.inside, request, which, isPublic }
}

/** The message, if it asks in a team's thread for a text that stays inside the company. That's answered like any question. */
async function questionForColleague(name: string, context: Context): Promise<string | undefined> {
  const message = context.isInWords && name !== POSTMORTEM && !isForCustomers(name) && context.exchange?.message
  return message && (await isTeamThread(context)) ? message : undefined
}

export const writeSubcommand = subcommand({
  about: 'Draft the postmortem, or a short update or status text for some reader',
  forModel: 'proposal',
  inThread: 'assumes-outage',
  hidden: 'askable',
  waits: true,
  options: {
    for: optional(
      reader,
      '"postmortem", "managers", "customers", "blog" or the reader as named. By default the last one',
    ),
    wish: optional(wishKind, 'How to write it or redo it, such as "shorter"'),
    ...WHICH,
  },
  example: '/slo write managers',
  async run({ for: given, wish, ...asked }, context, raw): Promise<Reply> {
    const { asker, thread } = context
    // When the model is shown the thread's last call, a reader that somebody typed appears as "…", and the model may
    // copy that.
    const name = (given === '…' ? undefined : given) ?? thread.drafted?.reader ?? POSTMORTEM
    const meant = {
      ...asked,
      incident: asked.incident ?? (asker.conversation || context.thread.subject ? undefined : 'last'),
    }
    const writer = writerOf(context)
    if (!writer) return inOwnWords('off', name, meant, context)
    const record = await findReview(meant, context, sloCall('write', raw))
    const { guessedReview } = context
    if (record.incidents.length === 0 && !guessedReview) throw noOutage()
    const which = guessedReview && meant.incident === NEW ? { incident: NEW } : optionsToFindReview(record)
    if (isPrivateFor(name, context) && asker.canWhisper === false) {
      const show = context.button(
        'Show me the draft',
        sloCall('write', { ...which, for: name, wish: printWishes(withWish(wish, asker.person)) }),
      )
      const lead = `Only you should see a draft for ${name} until you share it.`
      return {
        blocks: [text(lead), ...buttons([show])],
        answer: await answerFor(name, guessedReview ?? record, context),
        thread: threadAfter(record, context),
      }
    }

    const last = wish !== undefined && thread.drafted?.reader === name ? thread.drafted : undefined
    const wishes = withWish(wish, asker.person, last?.wishes)
    const task = taskFor(name, wishes, last, which)
    const { request } = task
    const order = { name, wishes, record, which }
    // Without any reader, it's a summary for whoever asks.
    const inside = given === undefined && !thread.drafted ? MANAGERS : name
    const question = await questionForColleague(inside, context)
    if (question) {
      const reply = await answerInWords({ question: last ? request : question, ...which }, writer, context)
      if (typeof reply === 'string') return inOwnWords('model', inside, meant, context)
      return asDraft(reply, { ...order, name: inside }, context)
    }

    const authors = mentionsIn(printWishes(wishes))
    const written = await writer.write({ ...task, authors }, context)
    if (!written?.blocks[0]) return inOwnWords('model', name, meant, context)
    const reply = await draftReply(written, order, context)
    return { ...reply, blocks: [...assumedText(record, asked, context), ...reply.blocks] }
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
