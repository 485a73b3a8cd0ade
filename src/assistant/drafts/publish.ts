// **Publish** under a language model's postmortem. A model may use whatever it has seen, so the workspace must be allowed to read all of that.

import { printJson, sloCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { Refusal } from '../../core/refusal.ts'
import type { Button, Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { versionOf } from '../../documents/citations.ts'
import type { Document } from '../../documents/document.ts'
import { refuseGuest } from '../../documents/publish.ts'
import { documentIn, loadCorpus, readableFolder, readableRows } from '../../documents/readable.ts'
import { findReview } from '../../incidents/find.ts'
import { freeText } from '../../incidents/options.ts'
import { publish as inOwnWords, publishView } from '../../incidents/views/publish.ts'
import { pointerTo, publishButton, viewOf } from '../../incidents/views/view.ts'
import { openReader } from '../../record/reader.ts'
import type { Dialogue, Written } from '../dialogue.ts'
import { type ModelWords, wordsKind } from '../model-words.ts'

/** The keys are stored in buttons. */
const RESTRICTED: Readonly<Record<string, string>> = {
  document: 'a document',
  review: 'another review',
  series: 'label values from Prometheus',
}

/** Those that every member may read from any channel. */
async function openDocuments(context: Context): Promise<Document[]> {
  const [folder, { rows }, corpus] = await Promise.all([
    readableFolder(context),
    readableRows(context),
    loadCorpus(context),
  ])
  const published = rows.flatMap((row) => (row.isPublished && documentIn(corpus, row.id)) || [])
  return [...published, ...(folder?.config.channels.length === 0 ? folder.index.items.values() : [])]
}

const lettersOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Another review only counts as open if published postmortems have all of its words. */
async function sawOtherReview({ material: { otherWords, reader, thread } }: Dialogue): Promise<boolean> {
  const { viewer, context } = reader
  const readsOtherTeams = [...(viewer.sharing?.keys() ?? [])].some((place) => place !== viewer.place)
  // An earlier answer may have looked up another team's.
  if (readsOtherTeams && thread.messages.some(({ reply }) => reply)) return true
  if (otherWords.every((words) => words === '')) return false
  const published = (await openDocuments(context)).flatMap(({ review, text }) => (review ? lettersOf(text) : []))
  return !otherWords.every((words) => words === '' || published.some((text) => text.includes(lettersOf(words))))
}

/** @param text the file, with its mentions, so that deleting a person's data reaches the document too */
export async function publishDraftButton(
  text: string,
  written: Written,
  dialogue: Dialogue,
): Promise<Button | undefined> {
  const { view, reader, thread, documents } = dialogue.material
  if (!view || !publishButton(view, reader)) return undefined
  const button = (raw: Record<string, string>): Button | undefined =>
    reader.context.button('Publish', sloCall('publish', { ...pointerTo(view), ...raw }))
  if (written.hasSeries) return button({ restricted: 'series' })
  if (await sawOtherReview(dialogue)) return button({ restricted: 'review' })
  const [first] = written.blocks
  const cites = [...thread.versions, ...(documents?.shown(dialogue.facts()) ?? []).map(versionOf)]
  const words: ModelWords = { kind: 'draft', title: first?.kind === 'heading' ? first.text : '', text, cites }
  return button({ draft: printJson(words) })
}

/** It's checked at the press, since a document may have been taken back by then. */
async function restsOnOpenDocuments({ cites = [] }: ModelWords, context: Context): Promise<boolean> {
  if (cites.length === 0) return true
  const open = new Set((await openDocuments(context)).map(versionOf))
  return cites.every((version) => open.has(version))
}

function refusalFor(restricted: string, incident: string | undefined): Refusal {
  const why = `the model saw ${RESTRICTED[restricted] ?? RESTRICTED.document} that not everybody in this workspace may read`
  return new Refusal(
    'not-yours',
    `I can't publish this draft, because ${why}. The postmortem in your own words has nothing from there.`,
  ).offering([
    { label: 'In our own words', call: sloCall('postmortem', { incident }) },
    { label: 'Publish that', call: sloCall('publish', { incident }) },
  ])
}

export const publish: Subcommand = subcommand({
  about: inOwnWords.about,
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: {
    ...inOwnWords.options,
    draft: optional({ ...wordsKind, mentions: true }, "A language model's draft"),
    restricted: optional(freeText, 'What the model saw for its draft that not everybody may read'),
  },
  async run({ draft, restricted, incident, name }, context, raw): Promise<Reply> {
    if (restricted) throw refusalFor(restricted, incident)
    if (!draft) return inOwnWords.call(raw, context)
    await refuseGuest(context)
    if (!(await restsOnOpenDocuments(draft, context))) throw refusalFor('document', incident)
    const turn = await openReader(context)
    const call = sloCall('publish', raw)
    const view = await viewOf(await findReview({ incident, name }, call, turn), turn)
    const remark = draft.cites?.[0] && 'The copy stays if a document behind it is removed.'
    return publishView(view, call, { ...draft, remark })
  },
})
