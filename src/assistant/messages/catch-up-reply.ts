// Shows what catching up has added to the record, or what it would add with the button that saves exactly that.

import { z } from 'zod'
import type { Call } from '../../core/call.ts'
import type { History } from '../../core/platform/history.ts'
import { offersOf } from '../../core/refusals.ts'
import { buttons, compact, link, list, type Reply, spans, type Text, text } from '../../core/reply.ts'
import { verbOf } from '../../features/incidents/entries/confirmation.ts'
import { actionState, ownersJson } from '../../features/incidents/entries/describe.ts'
import { askFirst } from '../../features/record/change.ts'
import { editsOf, type Turn } from '../../features/record/confirmation.ts'
import { figuresText, incidentName, serviceOf } from '../../features/record/describe.ts'
import { FIELDS } from '../../features/record/entry-kinds.ts'
import { undoCall } from '../../features/record/refs.ts'
import { plural } from '../../lib/format/numbers.ts'
import { capitalized, listText } from '../../lib/format/text.ts'
import { sourcesOf } from '../../store/entries.ts'
import { fieldFacts } from '../../store/incident-fields.ts'
import type { Change, Edit, Entry } from '../../store/record.ts'
import { clockText, isoText } from '../../values/time-text.ts'

export const catchUpAnswer = z.strictObject({
  type: z.literal('catch-up'),
  read: z.number(),
  by: z.enum(['model', 'rules']),
  proposals: z.array(
    z.strictObject({
      kind: z.string(),
      text: z.string(),
      author: z.string(),
      at: z.string(),
      link: z.string().optional(),
      ticked: z.boolean(),
      owner: z.string().optional(),
      owners: z.array(z.string()).optional(),
      due: z.string().optional(),
    }),
  ),
  /** Descriptions of what the offer would change apart from adding entries. */
  changes: z.array(z.string()),
  /** The likeliest values of the outage, the best first. */
  heard: z
    .strictObject({ starts: z.array(z.string()), ends: z.array(z.string()), shares: z.array(z.number()) })
    .optional(),
})

interface Progress {
  readonly history: History
  /** How many of its messages were read. */
  readonly count: number
  /** Reads the rest, if there's any. */
  readonly next: Call | undefined
}

const isNewEntry = ({ kind, before, after }: Edit): boolean =>
  kind === 'line' && !before && after !== null && !FIELDS.includes(after.kind)

/** Describes an edit of an entry, as "Title: Checkout timed out" or "Done: add an alert". Undefined for an ordinary new entry. */
function entryChangeText({ before, after }: Edit<'line'>, { clock }: Turn): string | undefined {
  if (after?.kind === 'title') return `Title: ${after.text}`
  if (after?.kind === 'repeats') return `It repeats ${after.text}`
  if (after?.kind === 'detected') return `Detected at ${clockText(after.happenedAt ?? 0, clock.zone)}`
  if (!before || !after) return undefined
  const verb = verbOf({ kind: 'line', before, after })
  return `${verb === 'Closed' ? 'Done' : verb}: ${after.text}`
}

/** Describes an edit of an incident, as "Outage on checkout:" with its figures, or as "no outage after all". */
function incidentChangeText({ before, after }: Edit<'incident'>, turn: Turn): string | undefined {
  if (!after) return undefined
  const figures = [figuresText(after, turn.clock), ...fieldFacts(after)].join(', ')
  if (!before) return `Outage${serviceOf(after, turn) && ` on ${serviceOf(after, turn)}`}: ${figures}`
  return `${incidentName(before, turn)}: ${after.isRemoved ? 'no outage after all' : figures}`
}

/** All but the new entries, in words. */
function changeTexts(edits: readonly Edit[], turn: Turn): string[] {
  return compact([
    ...editsOf('incident', { edits }).map((edit) => incidentChangeText(edit, turn)),
    ...editsOf('news', { edits }).map(
      ({ after }) => after && `Other figures, unconfirmed: ${figuresText(after, turn.clock)}`,
    ),
    ...editsOf('line', { edits }).map((edit) => entryChangeText(edit, turn)),
  ])
}

/** One entry in the reply's list, as "Timeline: 14:02 rolled back – Mia". */
function entryRow(entry: Entry, turn: Turn): Text {
  const { kind, author, happenedAt, link: url } = entry
  const time = kind === 'timeline' && happenedAt !== null && `${clockText(happenedAt, turn.clock.zone)} `
  const state = kind === 'action' && actionState(entry, turn)
  const label = capitalized(kind.replace('-', ' '))
  return spans(
    url ? link(label, url) : label,
    ': ',
    time,
    entry.text,
    state && ` (${state})`,
    author && ` – ${author}`,
  )
}

function proposalJson(entry: Entry): z.infer<typeof catchUpAnswer>['proposals'][number] {
  const { kind, text, author, happenedAt, link, owner, due, addedAt } = entry
  const at = isoText(happenedAt ?? sourcesOf(entry)[0]?.at ?? addedAt)
  return {
    kind,
    text,
    author: author ?? '',
    at,
    ticked: true,
    ...(link && { link }),
    ...ownersJson({ owner }),
    ...(due && { due }),
  }
}

/** The pieces that all replies to catching up share: the JSON answer, "I read 12 messages", the list of edits and the Read on button. */
function summaryOf(edits: readonly Edit[], { history, count, next }: Progress, turn: Turn) {
  const entries = edits.filter(isNewEntry).map(({ after }) => after as Entry)
  const changes = changeTexts(edits, turn)
  const answer: z.infer<typeof catchUpAnswer> = {
    type: 'catch-up',
    read: count,
    by: 'model',
    proposals: entries.map(proposalJson),
    changes,
  }
  return {
    answer,
    lead: `I read ${plural(count, 'message')}${next || history.isPart ? ", which isn't all of them" : ''}`,
    items: list([...changes.map((change) => spans(change)), ...entries.map((entry) => entryRow(entry, turn))]),
    readOn: next && turn.context.button('Read on', next),
  }
}

function nothingNewReply(progress: Progress, turn: Turn): Reply {
  const { lead, readOn, answer } = summaryOf([], progress, turn)
  return { blocks: [text(`${lead}, and found nothing new for the review.`), ...buttons([readOn])], answer }
}

/** Lists what catching up has saved, with an Undo button. */
export function keptReply(change: Change | undefined, progress: Progress, turn: Turn): Reply {
  if (!change) return nothingNewReply(progress, turn)
  const { lead, items, readOn, answer } = summaryOf(change.edits, progress, turn)
  const undo = undoCall(change)
  const review = [...editsOf('incident', change), ...editsOf('line', change)][0]?.after?.review
  const words = text(`${lead}, and kept this. It logs nothing.`)
  return {
    public: true,
    blocks: [words, items, ...buttons([turn.context.button('Undo', undo), readOn])],
    answer,
    thread: { undo, ...(review && { review }) },
  }
}

/** Lists what catching up would save, with a Keep all button. It also says how a transcript's unclear times were taken. */
export async function proposalReply(edits: readonly Edit[], progress: Progress, turn: Turn): Promise<Reply> {
  if (edits.length === 0) return nothingNewReply(progress, turn)
  const { lead, items, readOn, answer } = summaryOf(edits, progress, turn)
  const waiting = await askFirst({ edits, summary: 'keep what I found in that discussion', purpose: 'reading' }, turn)
  const { understood } = offersOf(waiting)
  const keep = understood && turn.context.answerButton('Keep all', understood.call)
  const { taken = [] } = progress.history
  const readings =
    taken.length > 0 &&
    ` I took ${listText(taken)}. If that's wrong, write it out in the transcript and send it again.`
  return {
    public: true,
    blocks: [text(`${lead}. Should I keep this? It logs nothing.`, readings), items, ...buttons([keep, readOn])],
    answer,
  }
}
