// /slo write: the language model drafts the postmortem, or a text for some reader. A postmortem is kept, or has a button that keeps it.
//
// "/slo write for=customers" gives the asker alone a few sentences, written without any internals, with **Share** and **Shorter**.

import { z } from 'zod'
import { type Call, type Raw, sloCall } from '../../core/call.ts'
import { optionsFor, type Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { namesOf } from '../../core/people.ts'
import { delegateTo } from '../../core/replies/delegate.ts'
import { markdownReply } from '../../core/replies/markdown.ts'
import { plainBlock } from '../../core/replies/plain-text.ts'
import { type Block, buttons, caveat, compact, note, type Reply, ranked, text, withParts } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import { readArgs } from '../../core/subcommand.ts'
import { modelWordsAnswer } from '../../features/concepts/answer-types.ts'
import { refOf } from '../../features/incidents/find.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { reviewAnswer, reviewJson } from '../../features/incidents/views/json.ts'
import { currentReply, postmortemReply } from '../../features/incidents/views/postmortem.ts'
import { mayChangeReview, pointerTo, postmortemCall, type View } from '../../features/incidents/views/view.ts'
import { write as withoutModel, withTypedAct } from '../../features/incidents/views/write.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { incidentName } from '../../features/record/describe.ts'
import { incidentsOn, loadReview, openReader } from '../../features/record/reader.ts'
import { usualSlos } from '../../features/slos/choose.ts'
import { MENTION, mention, mentionsIn, replaceMentions, withoutMentions } from '../../lib/format/mentions.ts'
import { shortened } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { DAY_MS } from '../../values/time.ts'
import { wholeText } from '../commands/lookups.ts'
import { forAllReaders, memberBehind, startWork } from '../commands/work.ts'
import type { Dialogue, Written } from '../dialogue.ts'
import { citationButtons, sourcesText } from '../documents/citations.ts'
import { converse } from '../loop.ts'
import { loadMaterial } from '../material/material.ts'
import { type ModelWords, marked, repeatCall } from '../model-words.ts'
import { type DraftKind, draftPrompt, type Round } from '../prompt.ts'
import { FOR_OUTSIDERS } from '../thread/ties.ts'
import { CUSTOMERS, findReviewFor, isLong, kindFor, MANAGERS, POSTMORTEM, PURPOSES } from './order.ts'
import {
  type Drafted,
  fileText,
  keepDraft,
  offerToJoin,
  offerToKeep,
  revisionText,
  tooLongToRevise,
} from './postmortem.ts'

const NO_DRAFT = "I couldn't get a draft from the language model."
const NOT_FOR_MODEL =
  "These are my own words, because here the language model doesn't get other channels' part of that review."
const FILE_NOT_READ = 'I didn\'t read your file. To keep it, send it with the words "use this as the postmortem".'
const LONGEST_WISH = 300

const draftAnswer = reviewAnswer.extend({ draft: z.string() })

const isPrivate = (kind: DraftKind, { asker }: Context): boolean => PURPOSES[kind] === 'outsiders' && !asker.direct

/** The report that a draft about a period rests on. A period without one, such as "since 1 May", gets the list of its incidents. */
async function reportText({ period, name }: Raw, { context }: Turn): Promise<string | undefined> {
  if (!period) return undefined
  const report = await delegateTo(sloCall('report', { period, name }), context).catch((error: unknown) => {
    if (!(error instanceof Refusal && error.code === 'bad-window')) throw error
    return delegateTo(sloCall('incidents', { period, name }), context)
  })
  return `\nTHE PERIOD'S REPORT\n${wholeText({ form: 'report' }, report)}`
}

/** Replaces a draft's mentions with bare names, which no platform treats as a mention. It has to happen before any escaping. */
async function withBareNames(blocks: readonly Block[], { asker }: Context): Promise<Block[]> {
  const whole = JSON.stringify(blocks)
  const names = await namesOf(asker, mentionsIn(whole))
  const named = (words: string): string =>
    replaceMentions(words, (id) => names.get(id)?.replace(/^@+/, '') ?? 'somebody')
  return JSON.parse(whole, (_, value: unknown) => (typeof value === 'string' ? named(value) : value))
}

/** The words to show, and the draft as the JSON has it. A long one becomes a file. */
async function wordsFor(
  written: Written,
  kind: DraftKind,
  context: Context,
): Promise<ModelWords & { draft: string }> {
  const blocks = await withBareNames(written.blocks, context)
  const { remarks, versions, hasSeries } = written
  const common = { kind: 'draft' as const, remarks, cites: [...versions], hasSeries }
  if (!isLong(kind))
    return { ...common, title: '', text: markdownReply({ blocks }), draft: blocks.map(plainBlock).join('\n\n') }
  const draft = fileText(blocks, written)
  const title = kind === 'blog' ? 'Draft of a postmortem for outsiders.' : 'Draft of the postmortem.'
  const file = kind === 'blog' ? 'public-postmortem-draft.md' : 'postmortem-draft.md'
  return { ...common, title, text: draft, draft, file }
}

/** The JSON answer that Nines would give for this draft without a model, and any graph that goes with it. */
async function builtInParts(
  kind: DraftKind,
  view: View<Turn> | undefined,
): Promise<Pick<Reply, 'answer' | 'blocks'> | undefined> {
  if (!view?.incidents[0]) return undefined
  if (kind !== 'postmortem')
    return { answer: await reviewJson(kind === 'insiders' ? 'summary' : 'customers', view), blocks: [] }
  const { answer, blocks } = await postmortemReply(view)
  return { answer, blocks: blocks.filter((block) => block.kind === 'picture') }
}

/** The /slo write call for a button. Its wish ends in its authors' mentions, so that the button is deleted with their data. */
export function forButton(raw: Raw, { asker }: Context, changed: Raw = {}): Call {
  const { wish = '', ...values } = { ...raw, ...changed }
  const words = shortened(withoutMentions(wish).trim(), LONGEST_WISH)
  const authors = new Set([...mentionsIn(wish), asker.person])
  const signed = raw.wish ? `${words}${[...authors].map(mention).join('')}` : words
  return { ...sloCall('write'), raw: { ...values, ...(wish && { wish: signed }) } }
}

const SIGNATURE = new RegExp(`(?<=[^ ])(?:${MENTION.source})+$`)

function nextButtons(raw: Raw, words: string, kind: DraftKind, view: View | undefined, context: Context) {
  const { button } = context
  const pointer = view ? pointerTo(view) : {}
  if (kind !== 'postmortem') {
    const mostWords = Math.ceil(words.split(/\s+/).length * 0.6)
    const wish = `In at most ${mostWords} words. ${raw.wish?.replace(/^In at most \d+ words\. /, '') ?? ''}`
    return [button('Shorter', forButton(raw, context, { ...pointer, wish }))]
  }
  if (!view?.incidents[0]) return []
  const others = [MANAGERS, CUSTOMERS].map((each) =>
    button(`For ${each}`, sloCall('write', { ...pointer, for: each })),
  )
  return [button('In our own words', postmortemCall(view, 'own-words')), ...others]
}

const MOST_OFFERED = 3
const RECENT_MS = 14 * DAY_MS

/** Buttons for the latest incidents, since a draft about no incident may have been meant for one of those. */
async function subjectButtons(raw: Raw, reader: Turn) {
  const { slos, viewer, now, context } = reader
  const recent = await incidentsOn(reader, usualSlos(slos, viewer.place), now - RECENT_MS, now)
  return recent
    .slice(-MOST_OFFERED)
    .map((each) =>
      context.button(`About ${incidentName(each, reader)}`, forButton(raw, context, { incident: refOf(each) })),
    )
}

export interface Order {
  readonly mustBePublic: boolean
  /** Nobody but members can have had a say in ordering it. */
  readonly isTrusted: boolean
  /** The assistant's reply, if it has written the text along with its order. */
  readonly early?: { readonly round: Round; readonly dialogue: Dialogue }
  /** Only Nines takes the message for this order, so the model may turn it down. */
  readonly isGuess?: boolean
}

interface Task {
  readonly kind: DraftKind
  readonly view: View<Turn> | undefined
  /** The postmortem to revise, as the model gets it. */
  readonly revises?: string | undefined
}

/** Whether the assistant's own text can be the draft: it had the same material, and no unsorted notes, which mustn't leave the thread. */
function canReuseAnswer({ material }: Dialogue, raw: Raw, { kind, view }: Task): boolean {
  const isOfThread = !raw.period && view?.review.id === material.view?.review.id
  return kind === 'insiders' && isOfThread && !view?.unsorted[0]
}

/** Has the model write a draft, and checks it. Undefined if it fails, or says that Nines has guessed the order wrong. */
async function composeDraft(raw: Raw, task: Task, { early, isGuess = false }: Order, reader: Turn) {
  const { kind, view, revises } = task
  const model = reader.context.model as Model
  // The model may have written the text in its answer already, which saves another request.
  if (early && canReuseAnswer(early.dialogue, raw, task)) {
    const written = await early.dialogue.finish(early.round, 'text')
    if (written.blocks[0]) return { written, dialogue: early.dialogue }
  }
  const readers = raw.for ?? MANAGERS
  const message = compact([
    kind === 'postmortem' ? 'The postmortem.' : `A text for ${readers}.`,
    raw.wish?.replace(SIGNATURE, ''),
  ]).join(' ')
  const given = revises ?? (await reportText(raw, reader))
  const material = await loadMaterial(
    { message, view, purpose: revises ? 'revision' : PURPOSES[kind], given },
    reader,
  )
  const system = draftPrompt(revises ? 'revision' : kind, { mayQuery: material.metrics !== undefined, isGuess })
  const { openDialogue } = await import('../dialogue.ts')
  const dialogue = openDialogue(isLong(kind) ? 'document' : 'text', system, material, model)
  if (view && revises && !dialogue.canRewrite(revises)) throw tooLongToRevise(view)
  const round = await converse(startWork({ message, model, dialogue, mode: 'draft', context: reader.context }))
  const written = round && (await dialogue.finish(round))
  return written?.blocks[0] ? { written, dialogue } : undefined
}

/** Gives the kept postmortem, or has it written or revised. Undefined if the model fails. */
async function draftPostmortem(raw: Raw, view: View<Turn>, order: Order): Promise<Reply | undefined> {
  const kept = await loadKept(view)
  if (kept.current && !raw.wish && !raw.act) return currentReply(view)
  const old = raw.act === 'afresh' ? undefined : kept.current
  const task = { kind: 'postmortem', view, revises: old && revisionText(old, kept, view) } as const
  const composed = await composeDraft(raw, task, order, view.reader)
  if (!composed) return undefined
  if (!mayChangeReview(kept.seen, view.reader)) return draftReply(raw, task, composed)
  const reply = await keepDraft({ ...composed, old }, order.isTrusted, kept, view)
  return withParts(reply, note(...sourcesText(composed.written)), ...(await offerToJoin(view)))
}

/** Nines' own text for the member alone, if the model would only get a part of the review. */
async function ownWordsIfPartial(
  raw: Raw,
  kind: DraftKind,
  reader: Turn,
  asked: Context,
): Promise<Reply | undefined> {
  const member = await memberBehind(reader.context, asked)
  const whole = member && (await findReviewFor(raw, kind, await openReader(member.context)))
  if (!member || !whole) return undefined
  const seen = await loadReview(reader, whole.review.id)
  if (seen?.incidents.length === whole.incidents.length && seen.entries.length >= whole.entries.length)
    return undefined
  const again = sloCall('write', { ...onlyShowing(raw), ...pointerTo(whole) })
  const own = await withoutModel.call({ for: POSTMORTEM, ...again.raw }, member.context)
  return withParts<Reply>({ ...own, again, keptFrom: member.strangers }, note(NOT_FOR_MODEL))
}

/** Writes one draft and its reply. Undefined if the model fails, or says that Nines has guessed the order wrong. */
export async function draft(raw: Raw, asked: Context, order: Order): Promise<Reply | undefined> {
  const kind = kindFor(raw.for ?? (raw.period ? MANAGERS : POSTMORTEM))
  const reader = await openReader(await forAllReaders(asked))
  const forMember = await ownWordsIfPartial(raw, kind, reader, asked)
  if (forMember) return forMember
  const view = await findReviewFor(raw, kind, reader)
  if (kind === 'postmortem' && view?.incidents[0]) return draftPostmortem(raw, view, order)
  const composed = await composeDraft(raw, { kind, view }, order, view?.reader ?? reader)
  return composed && draftReply(raw, { kind, view }, composed)
}

/** Shows a draft that isn't kept yet. */
async function draftReply(raw: Raw, { kind, view }: Task, { written, dialogue }: Drafted): Promise<Reply> {
  const { reader } = dialogue.material
  const { context } = reader
  const { draft: whole, ...words } = await wordsFor(written, kind, context)
  const again = repeatCall(words)
  const [shown, own] = await Promise.all([marked(words), builtInParts(kind, view)])
  const kept = await dialogue.toKeep(written.blocks.map(plainBlock).join('\n'), written)
  const reply: Reply = {
    ...shown,
    blocks: [...shown.blocks, ...(own?.blocks ?? [])],
    ...(isPrivate(kind, context) && { private: true }),
    answer: own
      ? Object.assign(own.answer, { draft: whole })
      : Object.assign({ type: 'model-words' } as const, { text: whole }),
    // Sharing its words would leave its button behind.
    ...(kind === 'postmortem' && { public: true }),
    again,
    remembered: PURPOSES[kind] === 'outsiders' ? `${FOR_OUTSIDERS}${kept}` : kept,
    thread: view ? { review: view.review.id } : {},
  }
  return withParts(
    reply,
    note(...sourcesText(written)),
    ...(kind === 'postmortem' ? await offerToKeep({ written, dialogue }, view, reader) : []),
    ranked('first', ...(view || raw.period ? [] : await subjectButtons(raw, reader))),
    ranked('first', isPrivate(kind, context) && context.shareButton(again)),
    ranked('usual', ...nextButtons(raw, whole, kind, view, context), ...citationButtons(written.citations, context)),
  )
}

/** Offers a draft for outsiders behind a button. Where a reply can't be for the asker alone, that of a button still is. */
function offerPrivately(raw: Raw, context: Context): Reply {
  const offer = `Only you should see a draft for ${raw.for} until you share it.`
  const answer = Object.assign({ type: 'model-words' } as const, { text: '' })
  return { blocks: [text(offer), ...buttons([context.button('Show me the draft', forButton(raw, context))])], answer }
}

/** A member's own text and the buttons that only show or mark the postmortem need no model. */
function needsModel({ for: readers = POSTMORTEM, act, text: own, filled, period }: Raw): boolean {
  if (own || filled) return false
  return !act || (['afresh', 'update'].includes(act) && kindFor(readers) === 'postmortem' && !period)
}

export async function draftOrOwnWords(raw: Raw, context: Context, order: Order): Promise<Reply> {
  if (!context.model?.mayWrite || !needsModel(raw)) return withoutModel.call(raw, context)
  if (raw.for && isPrivate(kindFor(raw.for), context) && order.mustBePublic) return offerPrivately(raw, context)
  return (await draft(raw, context, order)) ?? ownWords(raw, context)
}

/** Nines' own text in place of a draft that the model has failed on. */
export async function ownWords(raw: Raw, context: Context): Promise<Reply> {
  context.model?.overrule('silent')
  const reply = await withoutModel.call({ for: POSTMORTEM, ...onlyShowing(raw) }, context)
  const isForAsker = raw.for !== undefined && isPrivate(kindFor(raw.for), context)
  if (!isForAsker) return withParts(reply, note(NO_DRAFT))
  const notice = sloCall('review', { part: 'customers', incident: raw.incident, name: raw.name })
  const again = raw.period ? sloCall('report', { period: raw.period, name: raw.name }) : notice
  return withParts<Reply>({ ...reply, private: true }, note(NO_DRAFT), ranked('first', context.shareButton(again)))
}

/** Drops an order's wish and act, since without a model writing afresh would drop the kept text. */
export const onlyShowing = ({ wish: _, act: __, ...raw }: Raw): Raw => raw

export const write: Subcommand = {
  ...withoutModel,
  assistant: {
    kind: 'show',
    usage: 'for=postmortem/blog/team/managers/customers/vendor [incident=] [period=] [act=afresh]',
  },
  asksModel: true,
  answers: [draftAnswer, modelWordsAnswer],
  async call(raw, context) {
    readArgs(optionsFor(withoutModel, raw), raw, context, withoutModel.example)
    const order = { mustBePublic: false, isTrusted: context.asker.forwarded === undefined }
    const reply = await draftOrOwnWords(withTypedAct(raw), context, order)
    return withParts(reply, caveat(context.files.length > 0 && raw.act !== 'replace' && FILE_NOT_READ))
  },
}
