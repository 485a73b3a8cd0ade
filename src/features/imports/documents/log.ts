// Loads a stored postmortem, and logs its outage with its title and entries, after a Yes or from a form.

import { isGuest } from '../../../core/access/viewer.ts'
import { defined, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { compact, type Field, type Reply, text } from '../../../core/reply.ts'
import type { Document } from '../../../core/services/documents.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { clean } from '../../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import type { Edit, Incident } from '../../../store/record.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import { badImpact } from '../../../values/outage/impact.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { withFrontMatter } from '../../documents/front-matter.ts'
import { storedDocument } from '../../documents/search-index.ts'
import { loadVersions, saveDocuments, VERSIONS } from '../../documents/stored.ts'
import { draftsOf, type EntryDraft } from '../../incidents/entries/drafts.ts'
import { addedEntry, MOST_ENTRIES } from '../../incidents/entries/save.ts'
import { incidentsNamed } from '../../incidents/find.ts'
import { fieldsFor } from '../../incidents/forms/open.ts'
import { throwBesideField } from '../../incidents/forms/send.ts'
import { LOG_OPTIONS } from '../../incidents/log/given.ts'
import { alreadyKnown } from '../../incidents/log/known.ts'
import { logOutages } from '../../incidents/log/log.ts'
import { freeText } from '../../incidents/options.ts'
import { cutToEntry, eventsOf } from '../../incidents/paste/entries.ts'
import { openTexts, sourceTexts } from '../../incidents/postmortem/difference.ts'
import { LONGEST_POSTMORTEM, type Postmortem, readPostmortem } from '../../incidents/postmortem/parse/postmortem.ts'
import { readStatedOutage, type StatedOutage } from '../../incidents/postmortem/stated.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { mayWriteIncident } from '../../record/permissions.ts'
import { findIncidents, openReader, type SeenReview } from '../../record/reader.ts'
import { newReview } from '../../record/rows.ts'
import { sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'
import { incidentNumber } from '../../slos/options.ts'

export interface StoredPostmortem {
  readonly version: string
  readonly document: Document
  readonly postmortem: Postmortem
  readonly stated: StatedOutage
  /** Those of the review that it was logged as, unless they've been removed. */
  readonly incidents: readonly Incident[]
}

/** Opens the record without the thread's review, which may be about another incident. */
export const openTurn = (context: Context): Promise<Turn> => openReader({ ...context, thread: { review: '' } })

/** Loads a stored postmortem, with what it says of its outage. Throws a Refusal if that version is gone. */
export async function loadPostmortem(version: string, turn: Turn): Promise<StoredPostmortem> {
  const [row] = (await loadVersions(version, turn.context)) as [DocumentRow]
  const document = storedDocument(row, row.text)
  const { text, frontMatter, path, date } = document
  const source = text.length > LONGEST_POSTMORTEM ? '' : clean(withFrontMatter(frontMatter, text))
  const read = readPostmortem(source, true, path) as Postmortem
  // A stored text has lost the title of its front matter.
  const postmortem = { ...read, passages: [{ text: document.title, isSummary: true }, ...read.passages] }
  const incidents = row.review === null ? [] : await findIncidents(turn, { review: row.review })
  return { version, document, postmortem, stated: readStatedOutage(postmortem, date ?? undefined, turn), incidents }
}

/** Makes the document that outage's postmortem, so that a search shows the two as one. */
export async function attachDocument(
  version: string,
  { review, place, number }: Incident,
  turn: Turn,
): Promise<void> {
  const rows = await loadVersions(version, turn.context)
  await saveDocuments(
    rows.map((row) => ({ ...row, review, incidentPlace: place, incident: number, revision: row.revision + 1 })),
    turn.context,
  )
}

/** Whether the asker may attach a postmortem to the incident. That may settle what's owed, which a guest can't. */
export const mayAttach = (incident: Incident, turn: Turn): boolean =>
  turn.viewer.role === 'member' && mayWriteIncident(incident, turn)

/** The entries of the new review: the document's title, its labelled lines, and these events. */
function entriesFor(
  id: string,
  { document, postmortem }: StoredPostmortem,
  events: readonly EntryDraft[],
  turn: Turn,
): Edit[] {
  const seen: SeenReview = { review: { ...newReview(turn), id }, incidents: [], entries: [] }
  const labelled = postmortem.entries
    .filter(({ kind }) => kind !== 'title' && kind !== 'timeline')
    .flatMap((entry) => unlessRefused(() => draftsOf(entry, {}, seen, turn)) ?? [])
  const drafts: EntryDraft[] = [{ kind: 'title', text: document.title }, ...labelled, ...events]
  return drafts.slice(0, MOST_ENTRIES).map((draft) => addedEntry(cutToEntry(draft), seen, turn))
}

async function attachToLogged(version: string, review: string, turn: Turn): Promise<void> {
  const [incident] = await findIncidents(turn, { review })
  if (incident) await attachDocument(version, incident, turn)
}

async function attachToKnown({ version, document }: StoredPostmortem, which: string, turn: Turn): Promise<Reply> {
  const [incident] = (await incidentsNamed(which, undefined, turn)) as [Incident]
  if (!mayAttach(incident, turn)) throw new Refusal('not-yours', 'That takes a member who can change that incident.')
  await attachDocument(version, incident, turn)
  const words = `${quoted(document.title)} counts as the postmortem of ${incidentName(incident, turn)} now.`
  return {
    public: true,
    blocks: [text(words)],
    answer: { type: 'review-lines', change: 'none', lines: [] } as Reply['answer'],
  }
}

type Values = Partial<Record<'name' | 'when' | 'share', string | undefined>>

/** Logs the outage. Its timeline only comes along if the logged times are the ones that were read from it. */
async function logPostmortem(stored: StoredPostmortem, values: Values, turn: Turn): Promise<Reply> {
  const { times } = stored.stated
  const raw = defined({ ...values, ...stored.postmortem.incidentFields })
  const events = times?.isStated && times.when === values.when ? eventsOf(times.timeline) : []
  // A guest's words wait for a Yes anywhere else, so they stay in the document.
  const keepsEntries = !(await isGuest(turn.context.asker))
  const along = (review: string): Edit[] => (keepsEntries ? entriesFor(review, stored, events, turn) : [])
  const reply = await logOutages(raw, raw, turn, { isOnce: true, along })
  // The incident is logged, so its confirmation has to go out even if this fails.
  if (reply.thread?.review) await attachToLogged(stored.version, reply.thread.review, turn).catch(unlessBug)
  return { ...reply, thread: { undo: reply.thread?.undo } }
}

const WHEN_EXAMPLE = '2025-03-12 14:02-14:49 UTC'

function documentFormReply({ version, document, stated }: StoredPostmortem, turn: Turn): Reply {
  const named = stated.name.value
  const mustChooseSlo =
    named === undefined && (stated.name.quotes.length > 0 || usualSlos(turn.slos, turn.viewer.place).length > 1)
  const name = mustChooseSlo ? undefined : writableSlo(sloMeant(named, turn), turn.context.asker).name
  const [slo, when, impact] = fieldsFor({ name, when: stated.when.value, share: stated.share.value }, turn)
  const fields = compact<Field>([
    slo,
    when && { ...when, placeholder: WHEN_EXAMPLE },
    impact && {
      name: impact.name,
      label: 'Share of users or requests',
      placeholder: '100%',
      ...(impact.value && { value: impact.value }),
    },
  ])
  const about = [`${quoted(document.title)}.`, ...openTexts(stated), ...sourceTexts(stated)].join(' ')
  return formReply(turn.context.form('Log as incident', about, fields, sloCall('log-document', { version })))
}

/** Whether the text has a day and a year. Without them, it would be read as today or as the last such date. */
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
    incident: optional(incidentNumber, 'The known incident that it describes'),
  },
  async run({ version, incident, ...values }, context): Promise<Reply> {
    const turn = await openTurn(context)
    const stored = await loadPostmortem(version, turn)
    const [logged] = stored.incidents
    if (logged) throw alreadyKnown(`That's logged already, as ${incidentName(logged, turn)}.`)
    if (incident) return attachToKnown(stored, incident, turn)
    if (values.when === undefined) return documentFormReply(stored, turn)
    if (!values.when.split(';').every(hasFullDate)) {
      const message = `Give its date with the year, such as ${WHEN_EXAMPLE}.`
      throw new Refusal('bad-when', message, '/nines documents', [], 'when')
    }
    if (values.share === undefined)
      throw badImpact('What share of users did it hit? If it was everybody, put 100%.', ['100%'])
    return logPostmortem(stored, values, turn).catch(throwBesideField)
  },
})
