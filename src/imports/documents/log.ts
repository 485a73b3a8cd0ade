// Logs the outage of a stored postmortem, with its title and lines. **Log as incident** opens a form with the times that it seems to give.

import { isGuest } from '../../core/access/viewer.ts'
import { defined, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { quoted, Refusal, unlessBug, unlessRefused } from '../../core/refusal.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import type { Document } from '../../documents/document.ts'
import { withFrontMatter } from '../../documents/front-matter.ts'
import { loadDocument, loadVersions, saveDocuments, VERSIONS } from '../../documents/stored.ts'
import { clean } from '../../format/text.ts'
import { fieldsFor } from '../../incidents/forms/open.ts'
import { besideField } from '../../incidents/forms/send.ts'
import { draftsOf, type LineDraft } from '../../incidents/lines/drafts.ts'
import { MOST_LINES } from '../../incidents/lines/save.ts'
import { LOG_OPTIONS } from '../../incidents/log/given.ts'
import { logOutages } from '../../incidents/log/log.ts'
import { freeText } from '../../incidents/options.ts'
import { eventsOf, newLines } from '../../incidents/paste/lines.ts'
import { findIncidents, openReader, type SeenReview } from '../../record/reader.ts'
import type { Turn } from '../../record/receipt.ts'
import { newReview } from '../../record/rows.ts'
import { usualSlos, writableSlo } from '../../slos/choose.ts'
import { sloMeant } from '../../slos/meant.ts'
import type { Edit } from '../../store/record.ts'
import { printImpact } from '../../values/outage/print.ts'
import { LONGEST_POSTMORTEM, type Postmortem, readPostmortem } from '../../values/postmortem/postmortem.ts'
import { statedShare } from '../../values/postmortem/stated-share.ts'
import { findName } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import { type FoundTimes, findTimes } from './times.ts'

/** A stored document, and what it says of its outage. */
export interface Found {
  readonly version: string
  readonly document: Document
  readonly postmortem: Postmortem
  readonly times: FoundTimes | undefined
  readonly share: string | undefined
  /** The one SLO that its title or summary names. */
  readonly named: string | undefined
}

/** The thread may be about another incident. */
export const openTurn = (context: Context): Promise<Turn> => openReader({ ...context, thread: { review: '' } })

export async function readStored(version: string, { context, clock, slos }: Turn): Promise<Found> {
  const document = await loadDocument(version, context)
  const { text, frontMatter, path, date } = document
  const source = text.length > LONGEST_POSTMORTEM ? '' : clean(withFrontMatter(frontMatter, text))
  const postmortem = readPostmortem(source, true, path) as Postmortem
  const summary = [document.title, ...postmortem.passages.flatMap((each) => (each.isSummary ? each.text : []))].join(
    '\n',
  )
  const names = new Set(sloNamesIn(summary, slos).map(({ from, to }) => findName(summary.slice(from, to), slos)?.name))
  return {
    version,
    document,
    postmortem,
    times: unlessRefused(() => findTimes(postmortem, date ?? undefined, clock)),
    share: printImpact(statedShare(postmortem.passages, clock) ?? {}),
    named: names.size === 1 ? [...names][0] : undefined,
  }
}

function linesFor(id: string, { document, postmortem }: Found, events: readonly LineDraft[], turn: Turn): Edit[] {
  const seen: SeenReview = { review: { ...newReview(turn), id }, incidents: [], lines: [] }
  const labelled = postmortem.lines
    .filter(({ kind }) => kind !== 'title' && kind !== 'timeline')
    .flatMap((line) => unlessRefused(() => draftsOf(line, {}, seen, turn)) ?? [])
  const drafts: LineDraft[] = [{ kind: 'title', text: document.title }, ...labelled, ...events]
  return newLines(drafts.slice(0, MOST_LINES), seen, turn)
}

/** A search then shows the document and its incident as one. */
async function linkDocument(version: string, review: string, turn: Turn): Promise<void> {
  const [incident] = await findIncidents(turn, { review })
  const link = { review, incidentPlace: incident?.place ?? null, incident: incident?.number ?? null }
  const rows = await loadVersions(version, turn.context)
  await saveDocuments(
    rows.map((row) => ({ ...row, ...link, revision: row.revision + 1 })),
    turn.context,
  )
}

type Values = Partial<Record<'name' | 'when' | 'share', string | undefined>>

/** Its timeline only comes along if the logged times are the ones that were read from it. */
export async function logFound(found: Found, values: Values, turn: Turn): Promise<Reply> {
  const { severity, lead } = found.postmortem
  const raw = defined({ ...values, severity: severity?.text, lead: lead?.text })
  const events = found.times?.isStated && found.times.when === values.when ? eventsOf(found.times.timeline) : []
  // A guest's words wait for a Yes anywhere else, so they stay in the document.
  const keepsLines = !(await isGuest(turn.context.asker))
  const along = (review: string): Edit[] => (keepsLines ? linesFor(review, found, events, turn) : [])
  const reply = await logOutages(raw, raw, turn, { isOnce: true, along })
  // The incident is logged, so its receipt has to go out even if this fails.
  if (reply.thread?.review) await linkDocument(found.version, reply.thread.review, turn).catch(unlessBug)
  return { ...reply, thread: { undo: reply.thread?.undo } }
}

function formReply({ version, document, times, share, named }: Found, turn: Turn): Reply {
  const isOpen = named === undefined && usualSlos(turn.slos, turn.viewer.place).length > 1
  const name = isOpen ? undefined : writableSlo(sloMeant(named, turn), turn.context.asker).name
  const fields = fieldsFor({ name, when: times?.when ?? document.date ?? '', share }, undefined, turn).slice(0, 3)
  const hint = times
    ? 'These times are my guess, so check them and their zone.'
    : "I can't tell when it was down, so add its day and its times."
  const about = `${quoted(document.title)}. ${hint}`
  const form = turn.context.form('Log as incident', about, fields, sloCall('log-document', { version }))
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

/** Anywhere else, times without a day are today's, and a date without a year is the last one. */
const hasFullDate = (when: string): boolean =>
  valuesIn(when).some((value) => namesDay(value) && /\d{4}/.test(value.text))

export const logDocument = subcommand({
  about: 'Log the incident that a stored document is about',
  hidden: 'plumbing',
  changes: true,
  options: {
    version: VERSIONS,
    name: LOG_OPTIONS.name,
    when: optional(freeText, 'When it was down'),
    share: LOG_OPTIONS.share,
  },
  async run({ version, ...values }, context): Promise<Reply> {
    const turn = await openTurn(context)
    const found = await readStored(version, turn)
    if (values.when === undefined) return formReply(found, turn)
    if (!values.when.split(';').every(hasFullDate)) {
      const message = 'Give its date with the year, such as 2025-03-12 14:02-14:49 UTC.'
      throw new Refusal('bad-when', message, '/nines documents', [], 'when')
    }
    return logFound(found, values, turn).catch((error: unknown) => Promise.reject(besideField(error)))
  },
})
