// /slo postmortem: a review's kept postmortem, or else one in the team's own words, as a Markdown file.

import { z } from 'zod'
import { mayRead } from '../../../core/access/rules.ts'
import { homeCall, sloCall } from '../../../core/call.ts'
import { loadMentionReplacer, namesOf } from '../../../core/people.ts'
import { literal } from '../../../core/replies/markdown.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  buttonsIn,
  caveat,
  compact,
  list,
  type Maybe,
  note,
  type Reply,
  spans,
  text,
  withParts,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { mention, mentionsIn, replaceMentions } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { mapFields } from '../../../store/incident-fields.ts'
import type { Entry, Incident, Postmortem } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentFields, incidentJson, serviceOf } from '../../record/describe.ts'
import { elsewhereText } from '../../record/gaps.ts'
import { failingSpells, firstPage } from '../budget.ts'
import { costFields, costJson } from '../cost-text.ts'
import { exclusionText, findRepeated, loadExclusions } from '../earlier.ts'
import { entriesRef } from '../entries/describe.ts'
import { WHICH } from '../find.ts'
import { changesSince, isPublished, type Kept, loadKept } from '../postmortem/kept.ts'
import { stateFields, stateJson, stateText } from '../postmortem/state.ts'
import { waiveCall } from '../postmortem/waive.ts'
import { haveExactSizes } from '../questions/spending.ts'
import { shareChoice } from '../sharing/review.ts'
import { type EarlierOutage, postmortemText, standaloneText } from './document.ts'
import { incidentsJson, reviewedFields } from './json.ts'
import { breakdownOf, graphOf, outageOf, WAIT_MS } from './measured.ts'
import { fullDateText, minutesText } from './story.ts'
import {
  findView,
  gapsOf,
  gapsText,
  incidentsText,
  type PostmortemAct,
  pointerTo,
  postmortemCall,
  publishButton,
  startDayOf,
  type View,
} from './view.ts'

export const postmortemAnswer = z.strictObject({
  type: z.literal('postmortem'),
  name: z.string(),
  /** The review's first incident. Its `budget` is the balance before and after it, in the last window that it touches. */
  incident: incidentFields.extend({
    budget: z.strictObject({ before: z.number(), after: z.number() }).optional(),
    pages: z.boolean().optional(),
  }),
  incidents: z.array(reviewedFields),
  costs: z.array(costFields),
  missing: z.array(z.string()),
  postmortem: stateFields.optional(),
  markdown: z.string(),
  /** The same text, if a language model has written some of it. */
  draft: z.string().optional(),
})

const MOST_EARLIER = 3

/** A postmortem needs an outage. */
export function firstIncidentOf({ incidents: [first] }: View): Incident {
  if (first) return first
  throw new Refusal('no-incident', 'When was the outage? I need that for a postmortem.', '/slo log 14:02-14:49')
}

/** Says whether the usual alerts would have paged. `after` is null if they wouldn't, and undefined if the figures aren't exact. */
function pagingText(after: Ms | null | undefined, name: string): string {
  if (after === undefined) return ''
  const verdict = after === null ? "wouldn't have paged" : `would have paged after ${minutesText(after)}`
  return `The SRE Workbook's burn rate alerts${name && ` for ${name}`} ${verdict}.`
}

/** Puts names in place of mentions. That has to happen before they're escaped for the file. */
async function withNames(view: View, earlier: readonly EarlierOutage[]): Promise<[View, EarlierOutage[]]> {
  const { entries, title, incidents, reader } = view
  const named = await loadMentionReplacer(reader.context.asker, [
    JSON.stringify([entries, title, incidents, earlier]),
  ])
  const namedEntry = (entry: Entry): Entry => ({
    ...entry,
    text: named(entry.text),
    owner: entry.owner && named(entry.owner),
    author: entry.author && named(entry.author),
  })
  const namedIncident = (each: Incident): Incident => ({
    ...each,
    note: named(each.note),
    ...mapFields((name) => each[name] && named(each[name])),
  })
  return [
    {
      ...view,
      title: title && named(title),
      entries: entries.map(namedEntry),
      incidents: incidents.map(namedIncident),
    },
    earlier.map((each) => ({
      ...each,
      text: named(each.text),
      exclusion: named(each.exclusion),
      openActions: each.openActions.map(namedEntry),
    })),
  ]
}

/** The earlier outages that this one repeats or resembles, each with who has excluded it. */
async function loadEarlier(view: View): Promise<EarlierOutage[]> {
  const repeated = (await findRepeated(view)).slice(0, MOST_EARLIER)
  const incidents = repeated.map(({ incident }) => incident)
  const exclusions = await loadExclusions(incidents, view.reader)
  return repeated.map((each) => ({ ...each, exclusion: exclusionText(exclusions.get(each.incident.id)) }))
}

type PostmortemReply = Reply<z.infer<typeof postmortemAnswer>>

/** The postmortem in the team's own words, without buttons. */
export async function postmortemReply(view: View<Turn>): Promise<PostmortemReply> {
  const { costs, reader } = view
  const first = firstIncidentOf(view)
  const name = serviceOf(first, reader)
  const cost = costs.findLast((each) => each.incidents.includes(first))
  const balance = cost && costJson(cost)
  const isExact = cost && haveExactSizes([first], reader.now)
  const pagedAfter = isExact ? firstPage(failingSpells(first, cost.budget), cost.budget) : undefined
  const [named, earlier] = await withNames(view, await loadEarlier(view))
  const outage = outageOf(view)
  const breakdown = await breakdownOf(outage, reader)
  const graph = await graphOf(outage, breakdown, view, WAIT_MS)
  const markdown = postmortemText(named, { paging: pagingText(pagedAfter, name), earlier, breakdown })
  const gaps = gapsText(view)
  return {
    blocks: [
      text(bold(`Postmortem for ${incidentsText(view)}.`), gaps && ` ${gaps}`),
      ...(typeof graph === 'string' ? [] : [graph.picture]),
      { kind: 'file', name: `postmortem-${startDayOf(first, reader)}.md`, text: markdown },
    ],
    answer: {
      type: 'postmortem',
      name,
      incident: {
        ...incidentJson(first, name, reader.now),
        ...(balance && { budget: { before: balance.remainingAtStartSeconds, after: balance.remainingAtEndSeconds } }),
        ...(pagedAfter !== undefined && { pages: pagedAfter !== null }),
      },
      incidents: incidentsJson(view),
      costs: costs.map(costJson),
      missing: gapsOf(view).map(({ what }) => what),
      ...(view.postmortem && { postmortem: stateJson(view.postmortem) }),
      markdown,
    },
    thread: { review: view.review.id },
  }
}

export const MODEL_WROTE_IT = 'A language model wrote this, so somebody has to read it before it goes out.'

/** A kept text with names in place of its mentions. */
export async function markdownOf({ text: whole }: Postmortem, { context }: Turn): Promise<string> {
  const names = await namesOf(context.asker, mentionsIn(whole))
  return replaceMentions(whole, (id) => literal(names.get(id)?.replace(/^@+/, '') ?? 'somebody'))
}

/** Replies with a kept postmortem as a file, and any graph. Its thread remembers no copy, since no deletion would reach that. */
export async function textReply(row: Postmortem, view: View<Turn>): Promise<PostmortemReply> {
  const fromEntries = await postmortemReply(view)
  const { isWorded } = row
  const markdown = await markdownOf(row, view.reader)
  const [_heading, ...graphAndFile] = fromEntries.blocks
  const blocks = graphAndFile.map((block) => (block.kind === 'file' ? { ...block, text: markdown } : block))
  const reply: PostmortemReply = {
    ...fromEntries,
    blocks,
    answer: { ...fromEntries.answer, markdown, ...(isWorded && { draft: markdown }) },
    again: sloCall('postmortem', pointerTo(view)),
    remembered: '(The postmortem, which is kept with its review.)',
  }
  return withParts(reply, note(isWorded && MODEL_WROTE_IT))
}

const MOST_CHANGES = 5

function changeBlocks(changes: readonly string[]): Block[] {
  if (changes.length === 0) return []
  const more = changes.length > MOST_CHANGES && `And ${plural(changes.length - MOST_CHANGES, 'more change')}`
  const rows = compact([...changes.slice(0, MOST_CHANGES), more]).map((change) => spans(change))
  return [text('The review has changed since it was written:'), list(rows)]
}

const actButton = (label: string, act: PostmortemAct, view: View<Turn>): Button | undefined =>
  view.reader.context.button(label, postmortemCall(view, act))

function waiveButton({ postmortem, reader }: View<Turn>): Button | undefined {
  const call = waiveCall(postmortem, reader)
  return call && reader.context.button('Waive…', call)
}

/** For a reply that shows another text than the published one. */
function publishedButton({ postmortem, reader }: View<Turn>): Button | undefined {
  const id = postmortem?.published?.id
  return id ? reader.context.button('The published one', homeCall('read', { id })) : undefined
}

/** Says whether the postmortem is owed, a draft or published. With `isPublic`, the very text that's shown is the published one. */
function publicationText({ postmortem }: View, isPublic: boolean): string {
  if (!postmortem?.published) return stateText(postmortem)
  return isPublic ? "It's published." : 'A postmortem is published for it, which may differ from this text.'
}

/** The buttons below a kept postmortem, the most useful first. With `isPublic`, this very text is published. */
function keptButtons(
  { seen, current, mayKeep }: Kept,
  isOutdated: boolean,
  isPublic: boolean,
  view: View<Turn>,
): Button[] {
  const { context } = view.reader
  // One that has only been published from a closed place stays as it is.
  const mayChange = mayKeep && current !== undefined && mayRead(view.reader.viewer, current)
  const mayDraft = context.model?.mayWrite === true
  const share = shareChoice(seen, view.reader, current)
  const forOtherReaders = ['managers', 'customers'].map((readers) =>
    context.button(`For ${readers}`, sloCall('write', { ...pointerTo(view), for: readers })),
  )
  return compact([
    mayKeep && isOutdated && actButton('Update it', 'update', view),
    mayChange && isOutdated && actButton("It's up to date", 'up-to-date', view),
    mayChange && !isPublic && publishButton(seen, view.reader),
    mayKeep && actButton('Edit', 'edit', view),
    !isPublic && publishedButton(view),
    share && context.button(share.label, share.call),
    (mayChange || (mayKeep && mayDraft)) && actButton('Write afresh', 'afresh', view),
    actButton('In our own words', 'own-words', view),
    ...(mayDraft ? forOtherReaders : []),
    waiveButton(view),
  ])
}

const withButtons = (reply: Reply, row: readonly Maybe<Button>[]): Reply => ({
  ...reply,
  blocks: [...reply.blocks, ...buttons(row)],
})

/** Whether publishing the postmortem in the team's own words would change what the workspace has. */
async function areOwnWordsUnpublished(view: View<Turn>): Promise<boolean> {
  const { published, hasLaterDraft } = view.postmortem ?? {}
  if (!published || hasLaterDraft) return true
  const ownWords = { review: view.review.id, text: maskSecrets(standaloneText(view)) }
  return !(await isPublished(ownWords, view.reader, published.id))
}

/** Replies with the postmortem that's written from the review's entries, even if another text is kept. */
export async function ownWordsReply(view: View<Turn>): Promise<Reply> {
  const { context } = view.reader
  const publish = sloCall('publish', { ...pointerTo(view), own: 'yes' })
  const reply = await postmortemReply(view)
  const mayPublish = (await areOwnWordsUnpublished(view)) && publishButton(view, view.reader)
  return withButtons(reply, [mayPublish && context.button('Publish', publish)])
}

/** A button holds the ids of so many. Any others are offered again afterwards. */
const MOST_SORTED = 50

const WITHHELD = "There's a later version that I can't show here."

/** The buttons that bring the thread's unsorted notes into the review. */
function sortButtons(view: View<Turn>): Maybe<Button>[] {
  const { button } = view.reader.context
  const asNotes = sloCall('sort-notes', { notes: entriesRef(view.unsorted.slice(0, MOST_SORTED)), plain: 'yes' })
  return [button('Sort the notes', sloCall('sort-notes', pointerTo(view))), button('Add them as they are', asNotes)]
}

/**
 * Shows the review's kept postmortem, or else the one in the team's own words. After a change, `opening` takes the place
 * of its heading, and the buttons in `first` come before its own.
 */
export async function currentReply(
  view: View<Turn>,
  { opening, first = [] }: { opening?: string; first?: readonly Block[] } = {},
): Promise<Reply> {
  const { reader, unsorted } = view
  const kept = await loadKept(view)
  const { current } = kept
  const maySort = unsorted.length > 0 && !reader.context.asker.readOnly
  const leading = [...first.flatMap(buttonsIn), ...(maySort ? sortButtons(view) : [])]
  const caveats = [
    caveat(kept.isWithheld && WITHHELD),
    caveat(maySort && `It leaves out ${plural(unsorted.length, 'unsorted note')} from this thread.`),
  ]
  if (!current) {
    const reply = await postmortemReply(view)
    const blocks = opening ? [text(opening), ...reply.blocks.slice(1)] : reply.blocks
    const draft = reader.context.model?.mayWrite && reader.context.button('Draft it', postmortemCall(view))
    const edit = kept.mayKeep && actButton('Edit', 'edit', view)
    const publish = (await areOwnWordsUnpublished(view)) && publishButton(kept.seen, reader)
    const row = [...leading, publishedButton(view), publish, draft, edit, waiveButton(view)]
    return withParts(withButtons({ ...reply, blocks }, row), ...caveats, note(publicationText(view, false)))
  }
  const changes = changesSince(current, kept, reader)
  const title = bold(`Postmortem for ${incidentsText(view)}.`)
  const saved = ` Last saved by ${mention(current.setBy)} on ${fullDateText(current.writtenAt, reader.clock.zone)}.`
  const reply = await textReply(current, view)
  const blocks = [opening ? text(opening) : text(title, saved), ...changeBlocks(changes), ...reply.blocks]
  const published = view.postmortem?.published
  const isPublic = published !== undefined && (await isPublished(current, reader, published.id))
  const row = [...leading, ...keptButtons(kept, changes.length > 0, isPublic, view)]
  const elsewhere = caveat(elsewhereText(view.elsewhere))
  return withParts(
    withButtons({ ...reply, blocks }, row),
    ...caveats,
    elsewhere,
    note(publicationText(view, isPublic)),
  )
}

export const postmortem = subcommand({
  about: 'The postmortem: impact, cause, timeline, lessons, actions and a text for customers',
  assistant: { kind: 'show', usage: '[incident=] (sends the kept one)' },
  options: WHICH,
  example: '/slo postmortem checkout',
  job: 'Review',
  verbs: ['postmortem'],
  unnamed: ['name', 'incident'],
  answers: [postmortemAnswer],
  async run(which, context, raw): Promise<Reply> {
    return currentReply(await findView(which, sloCall('postmortem', raw), context))
  },
})
