// Keeps a new version of a review's postmortem: at once, after a member's Yes, or by **Keep it**.

import { isFromHere, isWorkspaces } from '../../../core/access/rules.ts'
import { strangersIn } from '../../../core/access/viewer.ts'
import { askToConfirm, buttonsToAnswer, guestRequest } from '../../../core/ask-first.ts'
import { plainText } from '../../../core/replies/plain-text.ts'
import {
  bold,
  buttons,
  caveat,
  compact,
  type Maybe,
  note,
  type Part,
  type Reply,
  ranked,
  text,
  withParts,
} from '../../../core/reply.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { privateTo } from '../../../store/audience.ts'
import { sentenceKey, sentencesOf } from '../../../store/deletion/copies.ts'
import { wordsIn } from '../../../store/entries.ts'
import type { Change, Edit, Entry, Postmortem, Review, Sources } from '../../../store/record.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { versionOf } from '../../documents/document.ts'
import { findDocument } from '../../documents/readable.ts'
import { keepForYes, saveChange } from '../../record/change.ts'
import { type Confirmation, confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { hereOf, loadReview, type SeenReview } from '../../record/reader.ts'
import { added, changed, deleted, newId, newReview } from '../../record/rows.ts'
import { NOTHING_SAVED } from '../interview/ask.ts'
import { currentReply, textReply } from '../views/postmortem.ts'
import { incidentsText, mayChangeReview, type View, viewOf } from '../views/view.ts'
import {
  basisOf,
  documentId,
  isOfStore,
  type Kept,
  loadKept,
  NO_SOURCES,
  restrictedSourcesText,
  storedEntries,
} from './kept.ts'
import { measureByCosts } from './owed.ts'
import { loadPostmortemStates } from './state.ts'

export interface Version extends Pick<Postmortem, 'text' | 'isWorded' | 'sources'> {
  /** The version that it was made from. It rests on all that this one did. */
  readonly from?: Postmortem | undefined
  /** Other reviews' entries whose words it may have. */
  readonly borrowed?: readonly Entry[]
  /** Set if it doesn't describe the review as that is now. */
  readonly basis?: Postmortem['basis'] | undefined
}

const KEEPING = 'keep a new version of the postmortem'

const union = (a: readonly string[], b: readonly string[]): string[] => [...new Set([...a, ...b])]

const joined = (a: Sources, b: Sources): Sources => ({
  lines: union(a.lines, b.lines),
  slos: union(a.slos, b.slos),
  documents: union(a.documents, b.documents),
  hasSeries: a.hasSeries || b.hasSeries,
})

/** Loads the uploaded documents that a text was made from. Returns the text of each by its version. */
async function loadDocuments(versions: readonly string[], { context }: Turn): Promise<Map<string, string>> {
  const ids = new Set(versions.filter(isOfStore).map(documentId))
  const documents = await Promise.all([...ids].map((id) => findDocument(id, context)))
  return new Map(documents.flatMap((document) => (document ? [[versionOf(document), document.text]] : [])))
}

/** The row that stores a version, with what it rests on and which of its sentences quote that. */
async function rowOf(version: Version, { seen, own }: Pick<Kept, 'seen' | 'own'>, reader: Turn): Promise<Postmortem> {
  const { workspace, viewer, now, context } = reader
  const { from } = version
  const words = maskSecrets(version.text)
  const sources = joined(version.sources, from?.sources ?? NO_SOURCES)
  // The earlier version may have the words of an entry that has been dropped since.
  const [earlier, documents] = await Promise.all([
    storedEntries(Object.keys(from?.quotes ?? {}), reader),
    loadDocuments(sources.documents, reader),
  ])
  const entries = [...earlier, ...(version.borrowed ?? []), ...seen.entries.filter(({ kind }) => kind !== 'unsorted')]
  return {
    workspace,
    place: viewer.place,
    id: own?.id ?? newId(),
    review: seen.review.id,
    privateTo: privateTo(viewer),
    text: words,
    isWorded: version.isWorded || from?.isWorded === true,
    sources,
    basis: version.basis ?? basisOf(seen, reader),
    quotes: quotesIn(words, entries, documents),
    setBy: context.asker.person,
    writtenAt: now,
  }
}

/** Says what a change did to the kept postmortem. It names the incident, since a message outside its thread may have meant another. */
async function outcomeText(change: Change, view: View<Turn>): Promise<string> {
  const { before, after } = editOf(change)
  const name = `the postmortem for ${incidentsText(view)}`
  if (change.isUndo) return `I've taken that back, so this is ${name} again.`
  if (!after && (await loadKept(view)).current) return `I've dropped that text, so this is ${name} now.`
  if (!after) return `I've dropped the kept text, so ${name} comes from the review's entries again.`
  if (before?.text === after.text) return `I've noted that ${name} is up to date.`
  const { viewer, context } = view.reader
  const outcome = before ? `I've kept this as the new version of ${name}.` : `I've kept this as ${name}.`
  return isWorkspaces(viewer, after) || context.asker.isAlone ? outcome : `${outcome} It stays here.`
}

const editOf = (change: Change): Edit<'postmortem'> => editsOf('postmortem', change)[0] as Edit<'postmortem'>

async function withStateNow(view: View<Turn>): Promise<View<Turn>> {
  const { review, reader, costs } = view
  const states = await loadPostmortemStates([review.id], reader, measureByCosts(costs))
  return { ...view, postmortem: states.get(review.id) }
}

/** Shows the postmortem as it is after a change, with its Undo. */
async function confirmationFor(change: Change, view: View<Turn>): Promise<Reply> {
  const undo = confirmation(change, [], { type: 'quiet' }, view.reader)
  const reply = await currentReply(await withStateNow(view), {
    opening: await outcomeText(change, view),
    first: undo.blocks,
  })
  return { ...withParts(reply, ...(undo.parts ?? [])), public: true, thread: { ...reply.thread, ...undo.thread } }
}

export const postmortemConfirmation: Confirmation = async (change, turn) => {
  const edit = editOf(change)
  const seen = await loadReview(turn, (edit.after ?? edit.before)?.review ?? '')
  if (seen?.incidents[0]) return confirmationFor(change, await viewOf(seen, turn))
  const words = text(
    edit.after
      ? "I've kept that postmortem. It has no incident, but /slo postmortems lists it."
      : "I've dropped that postmortem.",
  )
  const reply = confirmation(change, [words], NOTHING_SAVED, turn)
  // An outage that is logged in this thread later gets it.
  const review = turn.context.thread.review || edit.after?.review
  return { ...reply, thread: { ...reply.thread, ...(review && { review }) } }
}

const save = async (edit: Edit, summary: string, view: View<Turn>): Promise<Reply> =>
  confirmationFor(await saveChange({ edits: [edit], summary }, view.reader), view)

/** Whether it was made from entries or an earlier text that were written somewhere else. */
function restsOnOthers({ sources, from, borrowed = [] }: Version, seen: SeenReview, { viewer }: Turn): boolean {
  const entries = seen.entries.filter(({ id }) => sources.lines.includes(id))
  const hasOthersSlo = seen.incidents.some(
    ({ slo, place }) => sources.slos.includes(slo ?? '') && place !== viewer.place,
  )
  return hasOthersSlo || compact([from, ...entries, ...borrowed]).some((row) => !isFromHere(viewer, row))
}

/** Who would learn more from it than they can read so far, as a sentence. Empty if nobody would. */
async function exposureText(version: Version, seen: SeenReview, reader: Turn): Promise<string> {
  const { context, viewer } = reader
  if (restsOnOthers(version, seen, reader) && (await strangersIn(context)))
    return 'It has words from other channels, and the guests or other companies in this one could then read them.'
  const isOpenChannel = viewer.open.has(hereOf(viewer))
  if (!isOpenChannel || version.sources.documents.length === 0) return ''
  const restricted = await restrictedSourcesText(version.sources, reader)
  return restricted ? `Any full member could then read it. ${restricted}` : ''
}

interface Terms {
  /** Nobody but members can have had a say in it. */
  readonly isTrusted: boolean
  /** It doesn't know of the current version. */
  readonly isOvertaken?: boolean
  readonly remark?: string | undefined
}

/** Why a new version has to wait for a Yes. Undefined if it needn't. */
async function reasonToAsk(version: Version, kept: Kept, terms: Terms, reader: Turn): Promise<string | undefined> {
  const { own, current } = kept
  const { isTrusted, isOvertaken } = terms
  const request = await guestRequest(reader.context.asker, 'draft')
  if (request) return plainText(request)
  const exposure = await exposureText(version, kept.seen, reader)
  if (exposure) return exposure
  if (reader.context.asker.readOnly) return "I can't keep it without a Yes."
  if (isOvertaken) return 'Somebody has kept another version while this one was being written.'
  if (own && !current) return "It would replace one that I can't show here."
  return current && !isTrusted ? "I'm asking because it may rest on more than what members have typed." : undefined
}

/** Keeps a new version at once, or else shows it and asks for a Yes. */
export async function keepVersion(version: Version, kept: Kept, view: View<Turn>, terms: Terms): Promise<Reply> {
  const { remark } = terms
  const { reader } = view
  const after = await rowOf(version, kept, reader)
  const edit: Edit = { kind: 'postmortem', before: kept.own ?? null, after }
  const doubt = await reasonToAsk(version, kept, terms, reader)
  if (!doubt) return withParts(await save(edit, KEEPING, view), caveat(remark))
  const waitsFor = await keepForYes({ edits: [edit], summary: KEEPING }, reader)
  const shown = await textReply(after, view)
  const replaces = kept.current ? ', in place of the current one' : ''
  const asking = askToConfirm(`Should I keep this as the postmortem for ${incidentsText(view)}${replaces}?`, waitsFor)
  const question = text(bold(asking.message), ` ${doubt}`)
  const yes = buttons(buttonsToAnswer(asking, reader.context.answerButton))
  const reply: Reply = { ...shown, blocks: [question, ...shown.blocks, ...yes], public: true, waitsFor }
  return withParts(reply, caveat(remark))
}

/** What **Keep it** does. A review that can't be changed from here gets no new version, so the text then stands by itself. */
function keepingText(kept: Kept | undefined, isOtherTeams: boolean): string {
  if (isOtherTeams)
    return 'Only its team can change this review, so I can only keep this draft in /slo postmortems here.'
  return kept?.current ? 'Keeping this draft replaces the current postmortem.' : "I haven't kept this draft yet."
}

/**
 * The button **Keep it** and a note on what it does, for a draft that nobody has asked to keep or that has no incident.
 * The draft gets a new review if there's none, or if the asker may not change it.
 */
export async function keepingParts(
  version: Version,
  review: Review | undefined,
  reader: Turn,
): Promise<Maybe<Part>[]> {
  const kept = review && (await loadKept({ review, reader }))
  const isOtherTeams = kept !== undefined && !mayChangeReview(kept.seen, reader)
  const ownReview = kept && !isOtherTeams ? undefined : newReview(reader)
  const replaced = ownReview ? undefined : kept?.own
  const seen = { incidents: [], entries: [], ...kept?.seen, review: (ownReview ?? review) as Review }
  const row = await rowOf(version, { seen, own: replaced }, reader)
  const hasNoIncident = ownReview !== undefined || seen.incidents.length === 0
  const after = hasNoIncident ? { ...row, sources: { ...row.sources, hasNoIncident } } : row
  const edit: Edit = { kind: 'postmortem', before: replaced ?? null, after }
  const edits = ownReview ? [edit, added('review', ownReview)] : [edit]
  const call = await keepForYes({ edits, summary: KEEPING }, reader)
  return [
    note(compact([keepingText(kept, isOtherTeams), await exposureText(version, seen, reader)]).join(' ')),
    ranked('first', reader.context.answerButton('Keep it', call)),
  ]
}

/** The text stays as it is, and no longer counts as outdated. */
export const markUpToDate = (row: Postmortem, { seen }: Kept, view: View<Turn>): Promise<Reply> =>
  save(changed('postmortem', row, { basis: basisOf(seen, view.reader) }), 'mark the postmortem as up to date', view)

export const dropKept = (row: Postmortem, view: View<Turn>): Promise<Reply> =>
  save(deleted('postmortem', row), "drop the postmortem's kept text", view)

/** A draft rewords its entries, so this many of an entry's own words count as a quote, in any order. */
const ENOUGH_WORDS = 3
/** A document has so many words that only this many in a row do. */
const WORDS_IN_RUN = 6
/** A single word is only telling if it's this long. */
const LONG_WORD = 6
/** Such as a password or a host's name. */
const CODE = /(?=\S*\d)(?=\S*\p{L})[\p{L}\d_-]{6,}/gu

/** The words of a text that could show where it was copied from: uncommon ones, and codes such as a host's name. */
const termsIn = (text: string): Set<string> =>
  new Set([...wordsIn(text).filter((word) => word.length > 3 && !isCommonWord(word)), ...codesIn(text)])

/** The words with both letters and digits, such as "db_host42". Markdown has escaped any underscore, so backslashes go first. */
const codesIn = (text: string): string[] => text.toLowerCase().replaceAll('\\', '').match(CODE) ?? []

/** Each run of consecutive words in a text that is long enough to count as a quote. */
function runsIn(text: string): string[] {
  const words = wordsIn(text)
  return words.slice(WORDS_IN_RUN - 1).map((_, at) => words.slice(at, at + WORDS_IN_RUN).join(' '))
}

/** Whether a sentence quotes an entry, by the distinctive words of each: it has one of the entry's codes, or enough of its words. */
function quotesEntry(sentence: ReadonlySet<string>, entry: ReadonlySet<string>, codes: readonly string[]): boolean {
  if (codes.some((code) => sentence.has(code))) return true
  const shared = [...entry.intersection(sentence)]
  if (entry.size === 1) return shared.some((word) => word.length >= LONG_WORD)
  return shared.length >= Math.min(ENOUGH_WORDS, Math.max(2, entry.size / 2))
}

/** Finds the sentences that have an entry's or a document's words, so that they can go once that is deleted. `documents` has texts by their versions. */
function quotesIn(
  text: string,
  entries: readonly Entry[],
  documents: ReadonlyMap<string, string>,
): Postmortem['quotes'] {
  const sentences = sentencesOf(text).map((each) => ({
    key: sentenceKey(each),
    terms: termsIn(each),
    runs: runsIn(each),
  }))
  const keysOf = (quotes: (sentence: (typeof sentences)[number]) => boolean): string[] =>
    sentences.filter(quotes).map(({ key }) => key)
  const ofEntries = entries.map(({ id, text: words }) => {
    const terms = termsIn(words)
    const codes = codesIn(words)
    return [id, keysOf((sentence) => quotesEntry(sentence.terms, terms, codes))] as const
  })
  const ofDocuments = [...documents].map(([version, words]) => {
    const runs = new Set(runsIn(words))
    return [version, keysOf((sentence) => sentence.runs.some((run) => runs.has(run)))] as const
  })
  return Object.fromEntries([...ofEntries, ...ofDocuments].filter(([, keys]) => keys.length > 0))
}
