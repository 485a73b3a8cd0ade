// /slo write: the language model drafts the postmortem, or a text for some reader. A draft has its own request, and changes nothing.

import { z } from 'zod'
import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { note, ranked, withParts } from '../../core/parts.ts'
import { Refusal } from '../../core/refusal.ts'
import { delegateTo } from '../../core/replies/delegate.ts'
import { markdownReply } from '../../core/replies/markdown.ts'
import { plainBlock, unnamedReply } from '../../core/replies/plain-text.ts'
import { type Block, buttons, compact, heading, type Reply, text } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import { readArgs } from '../../core/subcommand.ts'
import { MENTION, mention, mentionsIn, withoutMentions } from '../../format/mentions.ts'
import { shortened } from '../../format/text.ts'
import { findReview, refOf } from '../../incidents/find.ts'
import { reviewAnswer, reviewJson } from '../../incidents/views/json.ts'
import { postmortemAnswer, postmortemReply } from '../../incidents/views/postmortem.ts'
import { pointerTo, type View, viewOf } from '../../incidents/views/view.ts'
import { write as withoutModel } from '../../incidents/views/write.ts'
import { incidentName } from '../../record/describe.ts'
import { incidentsOn, threadReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { usualSlos } from '../../slos/choose.ts'
import { periodIn } from '../../values/period.ts'
import { DAY_MS } from '../../values/time.ts'
import { isCopied } from '../commands/at-once.ts'
import { startWork } from '../commands/run.ts'
import type { Written } from '../dialogue.ts'
import { citationButtons, sourcesText } from '../documents/citations.ts'
import { converse } from '../loop.ts'
import { forAllReaders, loadMaterial, openModelReader, type Subject } from '../material/material.ts'
import { type ModelWords, marked, repeatCall, uncheckedText } from '../model-words.ts'
import { withBareNames } from './bare-names.ts'
import { publishDraftButton } from './publish.ts'
import { CUSTOMERS, isForCustomers, MANAGERS, namesOnlyOutsiders, POSTMORTEM, wantsStory } from './readers.ts'
import { type DraftKind, draftPrompt } from './tasks.ts'

/** The file says so too, because people pass it on without the chat message. */
const FILE_MARK = "Drafted by a language model from the team's review."
const NO_DRAFT = "I couldn't get a draft from the language model."
/** Of a wish that a button carries. */
const LONGEST_WISH = 300

export const draftAnswers = [reviewAnswer, postmortemAnswer].map((each) => each.extend({ draft: z.string() }))

function kindFor(readers: string): DraftKind {
  if (readers.replace(/[ -]/g, '').toLowerCase() === POSTMORTEM) return 'postmortem'
  if (wantsStory(readers)) return 'blog'
  return isForCustomers(readers) ? 'outsiders' : 'insiders'
}

const PURPOSES: Readonly<Record<DraftKind, Subject['purpose']>> = {
  postmortem: 'postmortem',
  insiders: 'insiders',
  blog: 'outsiders',
  outsiders: 'outsiders',
}
const isLong = (kind: DraftKind): boolean => kind === 'postmortem' || kind === 'blog'
const isPrivate = (kind: DraftKind, { asker }: Context): boolean => PURPOSES[kind] === 'outsiders' && !asker.direct

/** The review that a draft is about. In a conversation, a short text may be about something else than the latest incident. */
async function findSubject(raw: Raw, kind: DraftKind, reader: Turn): Promise<View<Turn> | undefined> {
  const { incident, name, period, wish } = raw
  if (period) return undefined
  const mayBeAboutTalk = !incident && !name && !isLong(kind) && wish && reader.context.isInWords
  const seen = mayBeAboutTalk
    ? await threadReview(reader)
    : await findReview({ incident, name }, sloCall('write', raw), reader).catch((error: unknown) => {
        if (error instanceof Refusal && error.code === 'no-incident' && !incident && wish) return undefined
        throw error
      })
  return seen && viewOf(seen, reader)
}

async function reportText({ period, name }: Raw, { context }: Turn): Promise<string | undefined> {
  if (!period) return undefined
  const report = await delegateTo(sloCall('report', { period, name }), context)
  const file = report.blocks.find((block) => block.kind === 'file')
  return `\nTHE PERIOD'S REPORT\n${file?.text ?? unnamedReply(report)}`
}

function fileText(blocks: readonly Block[], written: Written): string {
  const [title, ...rest] = blocks[0]?.kind === 'heading' ? blocks : [heading('Postmortem'), ...blocks]
  const mark = text(compact([FILE_MARK, uncheckedText(written)]).join(' '))
  return `${markdownReply({ blocks: [title as Block, mark, ...rest] }).replace(/^#+ /, '# ')}\n`
}

async function wordsOf(written: Written, kind: DraftKind, context: Context): Promise<ModelWords & { draft: string }> {
  const blocks = await withBareNames(written.blocks, context)
  const { remarks, versions, hasSeries } = written
  const words = { kind: 'draft', remarks, cites: [...versions], hasSeries } as const
  if (!isLong(kind))
    return {
      ...words,
      cites: [...versions],
      title: '',
      text: markdownReply({ blocks }),
      draft: blocks.map(plainBlock).join('\n\n'),
    }
  const draft = fileText(blocks, written)
  const title = kind === 'blog' ? 'Draft of a postmortem for outsiders.' : 'Draft of the postmortem.'
  return {
    ...words,
    cites: [...versions],
    title,
    text: draft,
    draft,
    file: `${kind === 'blog' ? 'public-' : ''}postmortem-draft.md`,
  }
}

/** The fields of the text that Nines writes without a model, and any graph that goes with it. */
async function ownParts(
  kind: DraftKind,
  view: View<Turn> | undefined,
): Promise<Pick<Reply, 'answer' | 'blocks'> | undefined> {
  if (!view?.incidents[0]) return undefined
  if (kind !== 'postmortem')
    return { answer: await reviewJson(kind === 'insiders' ? 'summary' : 'customers', view), blocks: [] }
  const { answer, blocks } = await postmortemReply(view)
  return { answer, blocks: blocks.filter((block) => block.kind === 'picture') }
}

/** A wish is followed by its authors' mentions, so that its button goes with their data. */
function forButton(raw: Raw, { asker }: Context, changed: Raw = {}): Call {
  const { wish = '', ...rest } = { ...raw, ...changed }
  const words = shortened(withoutMentions(wish).trim(), LONGEST_WISH)
  const authors = new Set([...mentionsIn(wish), asker.person])
  const signed = raw.wish ? `${words}${[...authors].map(mention).join('')}` : words
  return { ...sloCall('write'), raw: { ...rest, ...(wish && { wish: signed }) } }
}

const SIGNATURE = new RegExp(`(?<=[^ ])(?:${MENTION.source})+$`)

function nextButtons(raw: Raw, words: string, kind: DraftKind, view: View | undefined, context: Context) {
  const { button } = context
  const which = view ? pointerTo(view) : {}
  if (kind !== 'postmortem') {
    const wish = `In at most ${Math.ceil(words.split(/\s+/).length * 0.6)} words. ${raw.wish?.replace(/^In at most \d+ words\. /, '') ?? ''}`
    return [button('Shorter', forButton(raw, context, { ...which, wish }))]
  }
  if (!view?.incidents[0]) return []
  const others = [MANAGERS, CUSTOMERS].map((each) => button(`For ${each}`, sloCall('write', { ...which, for: each })))
  return [button('In our own words', sloCall('postmortem', which)), ...others]
}

const MOST_OFFERED = 3
const RECENT_MS = 14 * DAY_MS

/** A draft about no incident may have been meant for a recent one. */
async function subjectButtons(raw: Raw, reader: Turn) {
  const { slos, viewer, now, context } = reader
  const recent = await incidentsOn(reader, usualSlos(slos, viewer.place), now - RECENT_MS, now)
  return recent
    .slice(-MOST_OFFERED)
    .map((each) =>
      context.button(`About ${incidentName(each, reader)}`, forButton(raw, context, { incident: refOf(each) })),
    )
}

/** Undefined if the model fails. */
async function draft(raw: Raw, asked: Context, model: Model): Promise<Reply | undefined> {
  const readers = raw.for ?? (raw.period ? MANAGERS : POSTMORTEM)
  const kind = kindFor(readers)
  const context = await forAllReaders(asked)
  const first = await openModelReader(context)
  const view = await findSubject(raw, kind, first)
  const reader = view?.reader ?? first
  const message = compact([
    kind === 'postmortem' ? 'The postmortem.' : `A text for ${readers}.`,
    raw.wish?.replace(SIGNATURE, ''),
  ]).join(' ')
  const material = await loadMaterial(
    { message, view, purpose: PURPOSES[kind], given: await reportText(raw, reader) },
    reader,
  )
  const system = draftPrompt(kind, { mayQuery: material.metrics !== undefined })
  const { openDialogue } = await import('../dialogue.ts')
  const dialogue = openDialogue(isLong(kind) ? 'document' : 'text', system, material, model)
  const round = await converse({ work: startWork(context), dialogue, message, mode: 'draft' }, model)
  const written = round && (await dialogue.finish(round))
  if (!written?.blocks[0]) return undefined

  const { draft: whole, ...words } = await wordsOf(written, kind, context)
  const again = repeatCall(words)
  const [shown, own, publish] = await Promise.all([
    marked(words),
    ownParts(kind, view),
    kind === 'postmortem' && publishDraftButton(fileText(written.blocks, written), written, dialogue),
  ])
  const reply: Reply = {
    ...shown,
    blocks: [...shown.blocks, ...(own?.blocks ?? [])],
    ...(isPrivate(kind, context) && { private: true }),
    answer: own
      ? Object.assign(own.answer, { draft: whole })
      : Object.assign({ type: 'model-words' } as const, { text: whole }),
    again,
    remembered: await dialogue.toKeep(written.blocks.map(plainBlock).join('\n'), written),
    thread: view ? { review: view.review.id } : {},
  }
  return withParts(
    reply,
    note(...sourcesText(written)),
    ranked('first', ...(view || raw.period ? [] : await subjectButtons(raw, reader))),
    ranked('first', isPrivate(kind, context) && context.shareButton(again)),
    ranked(
      'usual',
      publish,
      ...nextButtons(raw, whole, kind, view, context),
      ...citationButtons(written.citations, context),
    ),
  )
}

/** Where a reply can't be for the asker alone, that of a button still is. */
function offerPrivately(raw: Raw, context: Context): Reply {
  const offer = `Only you should see a draft for ${raw.for} until you share it.`
  const answer = Object.assign({ type: 'model-words' } as const, { text: '' })
  return { blocks: [text(offer), ...buttons([context.button('Show me the draft', forButton(raw, context))])], answer }
}

async function draftOrOwnWords(raw: Raw, context: Context, mustBePublic: boolean): Promise<Reply> {
  const { model } = context
  if (!model?.mayWrite) return withoutModel.call(withoutWish(raw), context)
  if (raw.for && isPrivate(kindFor(raw.for), context) && mustBePublic) return offerPrivately(raw, context)
  const reply = await draft(raw, context, model)
  if (reply) return reply
  model.overrule('silent')
  const own = await withoutModel.call({ for: POSTMORTEM, ...withoutWish(raw) }, context)
  const isForAsker = raw.for !== undefined && isPrivate(kindFor(raw.for), context)
  if (!isForAsker) return withParts(own, note(NO_DRAFT))
  const standard = sloCall('review', { part: 'customers', incident: raw.incident, name: raw.name })
  const again = raw.period ? sloCall('report', { period: raw.period, name: raw.name }) : standard
  return withParts<Reply>({ ...own, private: true }, note(NO_DRAFT), ranked('first', context.shareButton(again)))
}

const withoutWish = ({ wish: _, ...raw }: Raw): Raw => raw

export const write: Subcommand = {
  ...withoutModel,
  assistant: { kind: 'show', usage: 'for=postmortem/blog/team/managers/customers/vendor [incident=] [period=]' },
  asksModel: true,
  async call(raw, context) {
    readArgs(withoutModel.options, raw, context, withoutModel.example)
    return draftOrOwnWords(raw, context, false)
  },
}

/** The assistant has seen internals, so no word of its own goes into a draft for outsiders. The asker's message is the wish. */
function orderOf({ raw: { for: picked = 'team', incident, name, period } }: Call, message: string): Raw {
  // Planted text could make the model pick a reader inside, to get internals into a text that goes out.
  const readers = kindFor(picked) === 'insiders' && namesOnlyOutsiders(message) ? CUSTOMERS : picked
  const kind = kindFor(readers)
  const usual = kind === 'blog' ? 'blog' : CUSTOMERS
  const isInside = PURPOSES[kind] !== 'outsiders'
  // A period's report has its budgets, so only the asker can order that for outsiders.
  const wanted = isInside ? period : period && periodIn(message)?.period
  const isKept = isInside || readers === 'vendor' || isCopied(readers, message)
  return sloCall('write', { for: isKept ? readers : usual, incident, name, period: wanted, wish: message }).raw
}

/** The first draft that the assistant has ordered, with a button for each other one. */
export async function draftsFor(
  calls: readonly Call[],
  message: string,
  context: Context,
  { mustBePublic }: { readonly mustBePublic: boolean },
): Promise<Reply> {
  const [first, ...others] = calls.map((call) => orderOf(call, message))
  const isAloud = mustBePublic || context.asker.canWhisper === false
  const reply = await draftOrOwnWords(first as Raw, { ...context, isInWords: true }, isAloud)
  const labelOf = (raw: Raw): string => (raw.for === POSTMORTEM ? 'The postmortem' : `For ${raw.for}`)
  return withParts(
    reply,
    ranked('first', ...others.map((raw) => context.button(labelOf(raw), forButton(raw, context)))),
  )
}
