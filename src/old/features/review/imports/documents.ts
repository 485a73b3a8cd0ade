// "Import this" with documents: keeps them whole, and only counts a single postmortem that states its day, start and end.

import { isDeepStrictEqual } from 'node:util'
import { sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { menu, text } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { formatOf } from '../../../../documents/formats.ts'
import { publishButton } from '../../../../documents/publish.ts'
import { changeReply, mayBeLogged, storedHere, versionsOf } from '../../../../documents/stored.ts'
import { keepUploads } from '../../../../documents/upload.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { clean, cut } from '../../../../format/text.ts'
import { isDocumentFile } from '../../../../imports/documents/document-file.ts'
import { freeText } from '../../../../incidents/options.ts'
import type { ListedDocument } from '../../../../store/document-rows.ts'
import type { DocumentRow } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import {
  isPostmortem,
  LONGEST_POSTMORTEM,
  type Postmortem,
  readPostmortem,
} from '../../../../values/postmortem/postmortem.ts'
import { cuesOf, END, START } from '../../../../values/timeline/cues.ts'
import { type Layout, readLayout } from '../../../../values/timeline/layout.ts'
import { readTimeline } from '../../../../values/timeline/timeline.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { isLoggableTime } from '../../slo/incident-time.ts'
import { unloggedIncidents } from '../record/review.ts'
import { withSecondOpinion } from '../timeline/edge-lines.ts'
import { keepPostmortem } from './paste.ts'
import { overlaps, type Plan, planPaste } from './paste-times.ts'
import { hasOtherTitle } from './postmortem-checks.ts'

/** Whether it would neither join the review of another incident, nor push an unlogged one out of its thread. */
function standsAlone({ current, before, timeline }: Plan, postmortem: Postmortem): boolean {
  if (before !== current && unloggedIncidents(current).length > 0) return false
  if (hasOtherTitle(before, postmortem)) return false
  if (before.incidents.length === 0) return before.lines.length === 0
  return before.incidents.some((incident) => timeline.stretches.some((stretch) => overlaps(incident, stretch)))
}

/** Makes a review of a postmortem. Undefined if its times would be a guess. Throws a Refusal if they can't be used as they are. */
async function reviewOf(row: DocumentRow, request: string, context: Context): Promise<Reply | undefined> {
  // The file itself has the fields of its front matter too.
  const source = formatOf(row.path) === 'html' ? row.text : (context.files[0]?.text ?? '')
  if (source.length > LONGEST_POSTMORTEM || (await loadSlos(context)).length === 0) return undefined
  const read = readPostmortem(maskSecrets(clean(source)), true, row.path)
  if (!read?.timeline) return undefined
  const isAsKept = isDeepStrictEqual({ ...readPostmortem(clean(row.text), true, row.path), source: read.source }, read)
  const postmortem = { ...read, kept: versionsOf([row]), isAsKept }
  const layout = { ...readLayout(postmortem.timeline), request }
  if (!statesOutage(layout, await clockOf(context))) return undefined
  const plan = await planPaste(
    { layout, pasted: `${row.title}\n${postmortem.timeline}`, which: {}, postmortem },
    context,
  )
  if (!plan.timeline.stretches.every(({ from }) => isLoggableTime(from, context.asker.now.epochMilliseconds)))
    return undefined
  return standsAlone(plan, postmortem) ? keepPostmortem(postmortem, request, {}, context) : undefined
}

/** Whether lines say in so many words when each outage began and ended. An alert or a deploy only suggests a start, and a fix an end. */
function statesOutage(layout: Layout, clock: Clock): boolean {
  const read = readTimeline(layout, clock)
  if (!read) return false
  const { lines, stretches, guessed } = layout.isProse ? read : withSecondOpinion(read)
  // After a recovery, people who look into the outage name its symptoms again.
  const looksBack = (text: string): boolean => {
    const { responded, causeFound, comesBack } = cuesOf(text)
    return (responded || causeFound) && !comesBack
  }
  if (
    lines
      .filter(({ role }) => role === 'start')
      .slice(1)
      .some(({ text }) => looksBack(text))
  )
    return false
  const saysStart = (from: number): boolean =>
    lines.some(({ at, role, text }) => at === from && role === 'start' && cuesOf(text).start >= START.symptom)
  const saysEnd = (to: number): boolean =>
    lines.some(({ at, until, text }) => until === to || (at === to && cuesOf(text).end >= END.closed))
  return (
    stretches.length > 0 && guessed.length === 0 && stretches.every(({ from, to }) => saysStart(from) && saysEnd(to))
  )
}

export const importDocuments = subcommand({
  about: 'Keep uploaded documents',
  traits: { imports: true },
  hidden: 'plumbing',
  changes: true,
  readsFiles: true,
  options: { request: optional(freeText, 'What to do with a postmortem that states its times') },
  async run({ request = '' }, context): Promise<Reply> {
    const { files } = context
    if (files.length === 0 || !files.every(isDocumentFile))
      throw new Refusal(
        'unread-file',
        "I haven't kept anything. Send me documents by themselves, and each table in a message of its own.",
      )
    const kept = await keepUploads(context)
    const [only] = files.length === 1 ? kept.added : []
    let { message } = kept
    try {
      const reply = only && (await reviewOf(only, request, context))
      const [first, ...rest] = reply?.blocks ?? []
      if (reply && first?.kind === 'text') return { ...reply, blocks: [text(...first.text, ` ${message}`), ...rest] }
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      if (error.choices.length > 0)
        throw new Refusal(error.code, `${message} ${error.message}`, error.example).offering(error.choices)
      // The form asks for times that can't be used as they are.
      if (error.code !== 'bad-when') message += ` ${error.message}`
    }
    // Only a listed row knows of an incident that its review was logged as later.
    const listed = await withStore(context, ({ documents }) => documents.list(storedHere(context.asker)))
    const incidents = kept.rows.filter(({ id }) => listed.some((row) => row.id === id && mayBeLogged(row)))
    const logButton = (label: string, row: ListedDocument) =>
      context.button(label, sloCall('log-document', { version: versionsOf([row]) }))
    const publish = publishButton(kept.rows, context)
    if (kept.added.some(({ path, text }) => isPostmortem({ name: path, text })))
      message += " I haven't logged an incident."
    if (kept.rows.length === 1)
      return changeReply({ ...kept, message }, context, [
        incidents[0] && logButton('Log as incident', incidents[0]),
        publish,
      ])
    const reply = changeReply({ ...kept, message }, context, [publish])
    const choices = incidents.map((row) => logButton(cut(row.title, 75), row))
    return { ...reply, blocks: [...reply.blocks, ...menu('Log as incident', choices)] }
  },
})
