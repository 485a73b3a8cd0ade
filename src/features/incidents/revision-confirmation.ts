// Picks the confirmation for a revision, and words those that change no incident: a review's fields, and bad news.

import { isWorkspaces } from '../../core/access/rules.ts'
import { compact, type Maybe, type Reply, text } from '../../core/reply.ts'
import { zoneLabel } from '../../lib/format/time-names.ts'
import { quoted } from '../../lib/refusal.ts'
import type { Change, Edit, Entry } from '../../store/record.ts'
import { timeText } from '../../values/time-text.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { figuresText, incidentName } from '../record/describe.ts'
import { findIncidents } from '../record/reader.ts'
import { incidentConfirmation } from './confirmation.ts'
import { saveRevision } from './figure-edits.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { repeatText } from './repeats.ts'

/** A confirmation that only has these sentences and its Undo. */
export const plainConfirmation = (change: Change, sentences: readonly Maybe<string>[], turn: Turn): Reply =>
  confirmation(change, [text(compact(sentences).join(' '))], NOTHING_SAVED, turn)

function fieldSentence({ before, after }: Edit<'line'>, { clock }: Turn): string {
  const { kind } = after ?? (before as Entry)
  const entry = after?.isRemoved ? null : after
  if (kind === 'repeats') return entry ? repeatText(entry) : "I no longer know whether it's a repeat."
  if (kind === 'title') return entry ? `Title: ${quoted(entry.text, 200)}.` : 'It has no title now.'
  return entry ? `Detected ${timeText(entry.happenedAt ?? 0, clock)}.` : 'It has no time of detection now.'
}

/** Words a change of a review's title, detection or zone, or of what it repeats. */
export function fieldsConfirmation(change: Change, turn: Turn): Reply {
  const zones = editsOf('review', change).flatMap(({ after }) =>
    after ? `I show its times in ${zoneLabel(after.zone)}.` : [],
  )
  const edits = editsOf('line', change)
  const fields = edits.map((edit) => fieldSentence(edit, turn))
  const staysHere = edits.some(({ before, after }) => !before && after && !isWorkspaces(turn.viewer, after))
  const seesOthers = turn.slos.some(({ place }) => place !== turn.viewer.place)
  const words = compact([...fields, staysHere && seesOthers && "Other channels don't see that.", ...zones]).join(' ')
  return confirmation(change, [text(words)], { type: 'review-lines', change: 'changed', lines: [] }, turn)
}

/** Words bad news that was kept or dropped, without a change to its incident. */
export async function newsConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const edits = editsOf('news', change)
  const incidents = await findIncidents(turn, {
    id: edits.flatMap(({ before, after }) => (after ?? before)?.incident ?? []),
  })
  const sentences = edits.flatMap(({ before, after }) => {
    const news = after ?? before
    const incident = incidents.find(({ id }) => id === news?.incident)
    if (!news || !incident) return []
    const name = incidentName(incident, turn)
    const figures = figuresText(news, turn.clock)
    return after
      ? `I've kept that as an unconfirmed report on ${name}: ${figures}. A member can update it.`
      : `${name} stays as it is, without the reported ${figures}.`
  })
  return plainConfirmation(change, sentences, turn)
}

/** The confirmation for whatever a revision has come to. */
export function revisionConfirmation(change: Change, turn: Turn): Reply | Promise<Reply> {
  const kinds = new Set(change.edits.map(({ kind }) => kind))
  if (kinds.has('incident')) return incidentConfirmation(change, turn)
  return kinds.has('news') ? newsConfirmation(change, turn) : fieldsConfirmation(change, turn)
}

export const saveAndConfirm = async (edits: readonly Edit[], turn: Turn): Promise<Reply> =>
  revisionConfirmation(await saveRevision(edits, turn), turn)
