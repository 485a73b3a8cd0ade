// Logs the outage of a stored postmortem, with its title and entries, after a Yes or from a form.

import { isGuest } from '../../../core/access/viewer.ts'
import { defined, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { compact, type Field, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import type { Edit, Incident } from '../../../store/record.ts'
import { badImpact } from '../../../values/outage/impact.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { VERSIONS } from '../../documents/stored.ts'
import { draftsOf, type EntryDraft } from '../../incidents/entries/drafts.ts'
import { addedEntry, MOST_ENTRIES } from '../../incidents/entries/save.ts'
import { incidentsNamed } from '../../incidents/find.ts'
import { fieldsFor } from '../../incidents/forms/open.ts'
import { besideField } from '../../incidents/forms/send.ts'
import { LOG_OPTIONS } from '../../incidents/log/given.ts'
import { alreadyKnown } from '../../incidents/log/known.ts'
import { logOutages } from '../../incidents/log/log.ts'
import { freeText } from '../../incidents/options.ts'
import { cutToEntry, eventsOf } from '../../incidents/paste/entries.ts'
import { openTexts, sourceTexts } from '../../incidents/postmortem/difference.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { findIncidents, type SeenReview } from '../../record/reader.ts'
import { newReview } from '../../record/rows.ts'
import { sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'
import { incidentNumber } from '../../slos/options.ts'
import { attachDocument, type Found, mayAttach, openTurn, readStored } from './found.ts'

function entriesFor(id: string, { document, postmortem }: Found, events: readonly EntryDraft[], turn: Turn): Edit[] {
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

async function attachToKnown({ version, document }: Found, which: string, turn: Turn): Promise<Reply> {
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

/** Its timeline only comes along if the logged times are the ones that were read from it. */
async function logFound(found: Found, values: Values, turn: Turn): Promise<Reply> {
  const { times } = found.stated
  const raw = defined({ ...values, ...found.postmortem.incidentFields })
  const events = times?.isStated && times.when === values.when ? eventsOf(times.timeline) : []
  // A guest's words wait for a Yes anywhere else, so they stay in the document.
  const keepsEntries = !(await isGuest(turn.context.asker))
  const along = (review: string): Edit[] => (keepsEntries ? entriesFor(review, found, events, turn) : [])
  const reply = await logOutages(raw, raw, turn, { isOnce: true, along })
  // The incident is logged, so its confirmation has to go out even if this fails.
  if (reply.thread?.review) await attachToLogged(found.version, reply.thread.review, turn).catch(unlessBug)
  return { ...reply, thread: { undo: reply.thread?.undo } }
}

const WHEN_EXAMPLE = '2025-03-12 14:02-14:49 UTC'

function formReply({ version, document, stated }: Found, turn: Turn): Reply {
  const named = stated.name.value
  const isOpen =
    named === undefined && (stated.name.quotes.length > 0 || usualSlos(turn.slos, turn.viewer.place).length > 1)
  const name = isOpen ? undefined : writableSlo(sloMeant(named, turn), turn.context.asker).name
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
    incident: optional(incidentNumber, 'The known incident that it describes'),
  },
  async run({ version, incident, ...values }, context): Promise<Reply> {
    const turn = await openTurn(context)
    const found = await readStored(version, turn)
    const [logged] = found.incidents
    if (logged) throw alreadyKnown(`That's logged already, as ${incidentName(logged, turn)}.`)
    if (incident) return attachToKnown(found, incident, turn)
    if (values.when === undefined) return formReply(found, turn)
    if (!values.when.split(';').every(hasFullDate)) {
      const message = `Give its date with the year, such as ${WHEN_EXAMPLE}.`
      throw new Refusal('bad-when', message, '/nines documents', [], 'when')
    }
    if (values.share === undefined)
      throw badImpact('What share of users did it hit? If it was everybody, put 100%.', ['100%'])
    return logFound(found, values, turn).catch((error: unknown) => Promise.reject(besideField(error)))
  },
})
