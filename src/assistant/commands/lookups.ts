// Runs the assistant's commands that only read. A long reply is a page: people get it if they asked for it, and otherwise a button.

import { type Call, sloCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { unnamedReply } from '../../core/replies/plain-text.ts'
import { caveat, compact, type Part, type Reply, ranked, withParts } from '../../core/reply.ts'
import { dispatch } from '../../core/run/dispatch.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { pointerTo, unreadText, viewOf } from '../../features/incidents/views/view.ts'
import { hasSeries } from '../../features/prometheus/series.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { loadReview } from '../../features/record/reader.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import type { DocumentLookup } from '../documents/archive.ts'
import { recall, reviewsResult } from '../material/earlier.ts'
import { linkRow, loadSetting, reviewRows } from '../material/rows.ts'
import { uncheckedText } from '../model-words.ts'
import { peopleLines } from '../names.ts'
import type { Result, Round } from '../prompt.ts'
import { estimateLinesTokens } from '../size.ts'
import { indentLaterLines } from '../thread/text.ts'
import { hasKnownLinks, unknownFigures } from './at-once.ts'
import type { Write } from './waiting.ts'
import type { Work } from './work.ts'

/** No platform is waiting for these, since a model's answer comes later anyway. */
const PATIENCE_MS = 20_000
export const SHOWN = "Nines shows people this reply below your text. You don't get it."
const NO_DOCUMENTS = "That didn't search the documents. /nines search does."

const NOUNS: Readonly<Partial<Record<Call['form'], string>>> = {
  report: 'the report',
  incidents: 'the incidents',
  actions: 'the actions',
  audit: 'the log',
  review: 'the review',
  postmortem: 'the postmortem',
  burns: 'the burns',
  setup: 'the checklist',
}
const MOST_PAGES = 2
/** An answer can say all of a shorter reply. */
const LEAST_LINES = 4

/** The text of a reply for the model. For a report that's its file, since the message only has the gist. */
export function wholeText({ form }: Pick<Call, 'form'>, reply: Reply): string {
  const file = form === 'report' ? reply.blocks.find((block) => block.kind === 'file') : undefined
  return file?.text ?? unnamedReply(reply)
}

export async function show(call: Call, work: Work): Promise<Result> {
  work.shown.push(await dispatch(call, work.context, undefined, PATIENCE_MS))
  return { text: SHOWN }
}

export function dispatchReadOnly(call: Call, context: Context): Promise<Reply> {
  const asker = { ...context.asker, readOnly: 'This only looks something up.' }
  return dispatch(call, { ...context, asker }, undefined, PATIENCE_MS)
}

function joinResults(first: Result, second: Result | undefined): Result {
  if (!second) return first
  return {
    ...first,
    ...second,
    text: `${first.text}\n${second.text}`,
    facts: compact([first.facts, second.facts]).join('\n'),
  }
}

/**
 * For a call that shows a review's card, loads all of its entries, since the card leaves most of them out. Undefined for any other call.
 * The kept postmortem comes last, since a long result loses its end.
 */
async function loadWholeReview(call: Call, { thread }: Reply, reader: Turn) {
  const seen = call.form === 'review' && !call.raw.part && thread?.review && (await loadReview(reader, thread.review))
  if (!seen) return undefined
  const view = await viewOf(seen, reader)
  const { review, entries } = view
  const [setting, { current, isWithheld }] = await Promise.all([
    loadSetting(view, reader, false),
    loadKept({ review, reader }),
  ])
  const rows = compact([
    ...reviewRows({ ...view, elsewhere: [] }, setting),
    unreadText(view),
    linkRow(review.link ? [] : entries, review, reader),
    isWithheld && "Its postmortem has a version that can't be read here.",
    current && `Its kept postmortem:\n  ${indentLaterLines(current.text)}`,
  ])
  const page = current ? sloCall('postmortem', pointerTo(view)) : call
  return { result: reviewsResult(rows, current?.sources.hasSeries === true), page }
}

const isPage = ({ form }: Call, text: string): boolean =>
  form in NOUNS && (form === 'report' || text.split('\n').length >= LEAST_LINES)

/** Adds what a model that writes the answer needs of a lookup: more from the reviews, a page's key, and who the people are. */
async function enrichLookup(plain: Result, call: Call, reply: Reply, work: Work): Promise<Result> {
  const { reader } = work.dialogue.material
  const review = await loadWholeReview(call, reply, reader)
  const recalled = call.form === 'similar' ? await recall(call.raw.text ?? '', reader) : undefined
  const result = review?.result ?? joinResults(plain, recalled)
  const pageNumber = isPage(call, result.text) && work.pages.push(review?.page ?? call)
  // The hint is in the result, so that the prompt needs no word on it.
  const hint =
    pageNumber &&
    `(If people asked for this itself, put "P${pageNumber}" into "sources". Nines then shows it below your text, which needs one sentence.)`
  const people = hasMention(result.text) ? await peopleLines(`${work.message}\n${result.text}`, work.context) : []
  return { ...result, text: compact([hint || '', ...people, result.text]).join('\n') }
}

/** Runs a command that only reads, for the model's eyes. Its reply only backs figures if the command had none that were made up. */
export async function lookUp({ line, call }: Write, { timeless }: Subcommand, work: Work): Promise<Result> {
  const { material, facts } = work.dialogue
  // A document only reaches the model through the archive, which knows what an answer rests on.
  const reply = await dispatchReadOnly(call, { ...work.context, documents: undefined })
  if (reply.private) return { text: 'Only the asker may see that, so tell them to type it.' }
  const skipsDocuments = call.form === 'similar' && material.documents !== undefined
  const text = compact([wholeText(call, reply), skipsDocuments && NO_DOCUMENTS]).join('\n')
  const hasLabels = hasSeries(text)
  if (hasLabels && !material.metrics) return show(call, work)
  work.lookups.push(call)
  const isBacked = hasKnownLinks(line, facts()) && unknownFigures(line, facts()).length === 0
  const result: Result = hasLabels
    ? { text, measured: { values: [], texts: [text] }, isFromOutside: true }
    : { text, facts: isBacked ? text : '', isFromOutside: !timeless }
  return work.model.mayWrite ? enrichLookup(result, call, reply, work) : result
}

/** Runs a lookup in the documents. A search also covers the reviews, since the model can't know that a postmortem is unpublished. */
export async function lookUpDocuments(lookup: DocumentLookup, room: number, { dialogue }: Work): Promise<Result> {
  const { documents, reader } = dialogue.material
  const recalled = await recall(['search', 'grep'].includes(lookup.form) ? lookup.words : '', reader)
  if (!documents) return joinResults({ text: 'There are no documents.' }, recalled)
  const spare = Math.max(room / 2, room - estimateLinesTokens(compact([recalled?.text])))
  return joinResults({ ...(await documents.lookUp(lookup, spare)), isFromOutside: true }, recalled)
}

/** Shows the pages that the model has named in its sources, which then need no button. */
export async function showPages({ sources }: Round, work: Work): Promise<void> {
  const named = work.pages.filter((_, at) => sources.includes(`P${at + 1}`)).slice(0, MOST_PAGES)
  for (const call of named) await show(call, work)
  work.pages = work.pages.filter((call) => !named.includes(call))
}

export const withoutRepeats = <T>(values: readonly T[]): T[] => [
  ...new Map(values.map((value) => [JSON.stringify(value), value])).values(),
]

/** Buttons for the last pages. Two of a kind are told apart by their values. */
export function pageButtons(pages: readonly Call[], context: Context): Part {
  const lastPages = withoutRepeats(pages).slice(-MOST_PAGES)
  function labelOf({ form, raw }: Call): string {
    const hasTwin = lastPages.every((each) => each.form === form) && lastPages.length > 1
    const detail = hasTwin && (raw.period ?? raw.name ?? raw.incident)
    return `Show ${NOUNS[form]}${detail ? ` (${detail.slice(0, 30)})` : ''}`
  }
  return ranked('usual', ...lastPages.map((call) => context.button(labelOf(call), call)))
}

/** Without an answer, people get the replies of the model's last lookups. */
export async function showLookups(work: Work): Promise<void> {
  for (const call of withoutRepeats(work.lookups).slice(-MOST_PAGES)) {
    const unchecked = unknownFigures(Object.values(call.raw).join('\n'), work.dialogue.facts())
    work.shown.push(withParts(await dispatch(call, work.context), caveat(uncheckedText({ unchecked }))))
  }
}
