// /slo write: the language model drafts the postmortem, or a short text for some reader. A draft never changes the record.

import type { Answer } from '../../../declarations/answer.ts'
import { printJson, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Task, Written } from '../../../declarations/model.ts'
import { optional, type ValueKind } from '../../../declarations/option.ts'
import { note } from '../../../declarations/parts.ts'
import { namesOf } from '../../../declarations/people.ts'
import { type Block, type Button, buttons, compact, heading, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { mentionsIn, replaceMentions } from '../../../format/mentions.ts'
import { listText } from '../../../format/text.ts'
import { delegateTo } from '../../../replies/delegate.ts'
import { markdownReply } from '../../../replies/markdown.ts'
import {
  type ModelWords,
  marked,
  repeatCall,
  uncheckedText,
  withoutUnchecked,
  writerOf,
} from '../../../replies/model-words.ts'
import { plainBlock } from '../../../replies/plain-text.ts'
import { plainText } from '../../../values/literals.ts'
import { citationButtons, citationsToJson, sourcesText, withVersions } from '../../documents/citations.ts'
import { SET_EXAMPLE } from '../../slo/command-context.ts'
import { WHICH } from '../../slo/edit.ts'
import { costsOfReview, knownCosts } from '../cost/cost.ts'
import {
  findReview,
  noOutage,
  optionsToFindReview,
  POINTER,
  pointedReview,
  pointerTo,
  type Which,
} from '../record/find.ts'
import type { Review } from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { CUSTOMERS, callWithoutModel, draftButton, isForCustomers, MANAGERS, POSTMORTEM } from '../views/draft-calls.ts'
import { loadPostmortem } from '../views/postmortem.ts'
import { costSection, documentText, fileName } from '../views/postmortem-parts.ts'
import { findRestricted } from '../views/restricted.ts'
import { buildReviewAnswer } from '../views/summary.ts'
import { assumedText } from '../wording/caveats.ts'
import { withExpiryNote } from '../wording/expiry-note.ts'
import { numbersText } from '../wording/what-happened.ts'
import { printWishes, shorterWish, wishKind, withWish, wordsOf } from './wishes.ts'

/** What the thread remembers of the last draft, for a follow-up such as "shorter". */
interface LastDraft {
  readonly reader: string
  readonly wishes: readonly string[]
  readonly words: number
}

declare module '../../../declarations/thread.ts' {
  interface Thread {
    readonly drafted?: LastDraft | undefined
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
  outside: `Write a text of 3 to 5 sentences on this incident for people outside the company, as "we": what they saw, when and in which zone, whether it's fixed, what they should do if anything, and a short apology. Leave out internals, people, and systems or vendors that they don't know. ${WISHES}`,
  blog: `Write a public postmortem for people outside the company, as "we", in about 400 words, under a "# " title: what they saw and for how long, a short timeline with its zone, the cause in plain words, the fix, what will change as the team agreed, and a short apology. Leave out people, tickets, internal links and names, vendors and the error budget. ${WISHES}`,
}

const BLOG = 'blog'

/** A reader outside the company who expects the whole story, and no status notice. */
const wantsStory = (name: string): boolean =>
  isForCustomers(name) && [BLOG, POSTMORTEM].some((word) => name.toLowerCase().includes(word))

/** The file also says that a model drafted it, because people pass the file on without the chat message. */
const FILE_MARK = "Drafted by a language model from the team's review."

const WHY_NOT = {
  off: 'I have no language model that may write here, so this is in your own words.',
  model: "I couldn't get a draft from the language model, so this is in your own words.",
}

/** Names the values that still wait for a yes. The draft may have taken them from the thread, but Nines' figures don't count them. */
const unconfirmedText = ({ waiting }: Review): string =>
  waiting.length > 0 ? `Not in the record, because nobody has confirmed it yet: ${listText(waiting)}.` : ''

/** Whether only the asker should see the draft. A text for customers stays private until the asker shares it. */
const isPrivateFor = (name: string, { asker }: Context): boolean => isForCustomers(name) && !asker.direct

async function inOwnWords(why: keyof typeof WHY_NOT, name: string, which: Which, context: Context): Promise<Reply> {
  const call = callWithoutModel(name, which)
  const reply = await delegateTo(call, context)
  const [first, ...rest] = reply.blocks
  const lead =
    first?.kind === 'text' ? [text(`${WHY_NOT[why]}\n`, ...first.text)] : [text(WHY_NOT[why]), ...compact([first])]
  const isPrivate = why === 'model' && isPrivateFor(name, context)
  const share = isPrivate ? buttons([context.shareButton(call)]) : []
  return { ...reply, ...(isPrivate && { private: true }), blocks: [...lead, ...rest, ...share], again: call }
}

/**
 * Replaces the mentions in a draft with bare names, which no platform treats as a mention. This has to happen before
 * the text is escaped.
 */
async function withBareNames(blocks: readonly Block[], { asker }: Context): Promise<Block[]> {
  const whole = JSON.stringify(blocks)
  const names = await namesOf(asker, mentionsIn(whole))
  const named = (words: string): string =>
    replaceMentions(words, (id) => names.get(id)?.replace(/^@+/, '') ?? 'somebody')
  return JSON.parse(whole, (_, value: unknown) => (typeof value === 'string' ? named(value) : value))
}

/** A draft as it's shown. Its JSON answer is that of the text without a model, plus the draft. */
interface Shown extends Pick<ModelWords, 'title' | 'text' | 'file'> {
  readonly answer: Answer & { readonly draft: string }
}

function postmortemText(blocks: readonly Block[], written: Written): string {
  const [title, ...rest] = blocks[0]?.kind === 'heading' ? blocks : [heading('Postmortem'), ...blocks]
  return documentText([title as Block, text(compact([FILE_MARK, uncheckedText(written)]).join(' ')), ...rest])
}

/** The published text keeps its mentions, so that deleting a person's data reaches it. */
async function publishButton(written: Written, review: Review, context: Context): Promise<Button | undefined> {
  if (context.asker.isAlone) return undefined
  const restricted = await findRestricted(written.seen, context)
  const [first] = written.blocks
  const title = first?.kind === 'heading' ? first.text : ''
  const words: ModelWords = {
    kind: 'draft',
    title,
    text: postmortemText(written.blocks, written),
    cites: written.versions,
  }
  const what = restricted ? { restricted } : { draft: printJson(words) }
  return context.button('Publish', sloCall('publish', { ...pointerTo(review), ...what }))
}

async function asPostmortem(written: Written, review: Review, context: Context): Promise<Shown> {
  const [postmortem, blocks] = await Promise.all([
    loadPostmortem(review, context),
    withBareNames(written.blocks, context),
  ])
  const draft = postmortemText(blocks, written)
  const numbers = numbersText(review)
  return {
    title: `Draft of the postmortem${numbers && ` for ${numbers}`}.`,
    text: draft,
    file: fileName(review, 'postmortem-draft'),
    answer: { ...postmortem.answer, draft, ...citationsToJson(written.citations) },
  }
}

async function asText(written: Written, name: string, answer: Answer, context: Context): Promise<Shown> {
  const blocks = await withBareNames(written.blocks, context)
  if (wantsStory(name)) {
    const draft = postmortemText(blocks, written)
    return { title: `Draft for ${name}.`, text: draft, file: 'public-postmortem.md', answer: { ...answer, draft } }
  }
  const draft = blocks.map(plainBlock).join('\n\n')
  return { title: `Draft for ${name}.`, text: markdownReply({ blocks }), answer: { ...answer, draft } }
}

function taskFor(name: string, wishes: readonly string[], last: LastDraft | undefined, which: Which): Task {
  const request = [
    `Draft: ${name === POSTMORTEM ? 'the postmortem' : `a text for ${name}`}`,
    ...wishes.map((each) => `Wish: ${wordsOf(each)}`),
    ...(last ? [`Your last draft had ${last.words} words.`] : []),
  ].join('\n')
  if (name === POSTMORTEM) return { kind: 'document', instructions: TASKS.postmortem, request, which }
  const isPublic = isForCustomers(name)
  if (wantsStory(name)) return { kind: 'document', instructions: TASKS.blog, request, which, isPublic }
  return { kind: 'text', instructions: isPublic ? TASKS.outside : TASKS.inside, request, which, isPublic }
}

export const writeSubcommand = subcommand({
  about: 'Draft the postmortem, or a short update, summary or status text for some reader',
  hidden: 'askable',
  waits: true,
  options: {
    for: optional(
      reader,
      '"postmortem", "managers", "customers", "blog" or the asker\'s words. By default the last one',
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
    const review = await findReview(meant, context, sloCall('write', raw))
    if (review.incidents.length === 0) throw noOutage()
    const which = optionsToFindReview(review)
    const costs = await costsOfReview(review, context)
    const answer = buildReviewAnswer(isForCustomers(name) ? 'customers' : 'summary', review, costs)
    const isPrivate = isPrivateFor(name, context)
    if (isPrivate && asker.canWhisper === false) {
      const show = context.button(
        'Show me the draft',
        sloCall('write', { ...which, for: name, wish: printWishes(withWish(wish, asker.person)) }),
      )
      const lead = `Only you should see a draft for ${name} until you share it.`
      return { blocks: [text(lead), ...buttons([show])], answer, thread: threadAfter(review, context) }
    }

    const last = wish !== undefined && thread.drafted?.reader === name ? thread.drafted : undefined
    const wishes = withWish(wish, asker.person, last?.wishes)
    const authors = mentionsIn(printWishes(wishes))
    const written = await writer.write({ ...taskFor(name, wishes, last, which), authors }, context)
    if (!written?.blocks[0]) return inOwnWords('model', name, meant, context)

    const isPostmortem = name === POSTMORTEM
    const { answer: whole, ...shown } = await (isPostmortem
      ? asPostmortem(written, review, context)
      : asText(written, name, answer, context))
    const remarks = compact([uncheckedText(written), ...written.gaps, unconfirmedText(review), written.note]).join(' ')
    const words: ModelWords = { kind: 'draft', ...shown, remarks, cites: written.versions }
    const ownWords = context.button('In our own words', callWithoutModel(name, which))
    const next: readonly (Button | undefined)[] = isPostmortem
      ? [
          await publishButton(written, review, context),
          knownCosts(costs)[0] && context.button('Show the working', sloCall('working', pointerTo(review))),
          ownWords,
          draftButton(MANAGERS, which, context, 'For managers'),
          draftButton(CUSTOMERS, which, context, 'For customers'),
        ]
      : [ownWords, context.button('Shorter', sloCall('write', { ...which, for: name, wish: shorterWish(wishes) }))]
    const { blocks, parts = [] } = await marked(words)
    const prose = written.blocks.map(plainBlock).join('\n')
    const drafted = { reader: name, wishes, words: prose.split(/\s+/).length }
    const reply: Reply = {
      ...(isPrivate && { private: true }),
      blocks: [
        ...assumedText(review, asked, context),
        ...blocks,
        ...buttons([
          isPrivate && context.shareButton(repeatCall(words)),
          ...next,
          ...citationButtons(written.citations, context),
        ]),
      ],
      parts: compact([...parts, note(...sourcesText(written))]),
      answer: whole,
      again: repeatCall(words),
      remembered: withVersions(withoutUnchecked(prose, written), written.versions),
      thread: { ...threadAfter(review, context), drafted },
    }
    return isPostmortem ? withExpiryNote(reply, review, context) : reply
  },
})

export const workingSubcommand = subcommand({
  about: "The working behind the cost in a postmortem's draft",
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
