// Words what findings have become, with the buttons that settle each: a new outage, bad news and entries.

import { buttonsOf, partsOfReply, withoutButtons } from '../../../core/replies/layout.ts'
import { type Button, bookkeeping, compact, type Maybe, type Reply, ranked, withParts } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { cut } from '../../../lib/format/text.ts'
import { sourcesOf } from '../../../store/entries.ts'
import type { Change, Edit, Incident } from '../../../store/record.ts'
import { rivalsFor } from '../../../values/slo-names.ts'
import { isWorse } from '../../record/bad-news.ts'
import { editsOf, type Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { FIELDS } from '../../record/entry-kinds.ts'
import { figuresOnly } from '../../record/phases.ts'
import { findIncidents } from '../../record/reader.ts'
import { undoCall } from '../../record/refs.ts'
import { changedFields } from '../../record/rows.ts'
import { dismissButton } from '../../slos/unconfirmed.ts'
import { replyButtons, settlingButtons } from '../buttons.ts'
import { incidentConfirmation } from '../confirmation.ts'
import { entriesConfirmation } from '../entries/confirmation.ts'
import { NOTHING_SAVED, withOpenFigure } from '../interview/ask.ts'
import { askToUpdate } from '../other-figures.ts'
import type { Finding } from './finding.ts'

const LONGEST_LABEL = 75

/** A brief confirmation names one outage's figures, so it logs no other. */
const outageButtons = (incident: Incident, turn: Turn, isBrief: boolean): Maybe<Button>[] => [
  ...(isBrief ? settlingButtons : replyButtons)(incident, turn),
  incident.counts === 'yes' && dismissButton(incident, turn.context),
]

const entriesOf = (change: Change): Edit<'line'>[] =>
  editsOf('line', change).filter(({ after }) => !after || !FIELDS.includes(after.kind))

/** Beside an answer, only this label tells of the entries. */
function undoLabel(change: Change): string {
  const entries = entriesOf(change)
  if (entries.length === 0 || entries.some(({ before }) => before)) return 'Undo the changes to the review'
  return entries.length === 1 ? 'Undo the note I took' : `Undo the ${entries.length} notes I took`
}

async function outageReply(change: Change, turn: Turn, isBrief: boolean): Promise<Reply | undefined> {
  const kept = editsOf('incident', change).flatMap(({ after }) => after ?? [])
  if (kept.length === 0) return undefined
  const reply = await incidentConfirmation(change, turn)
  const [only] = kept
  if (!only || kept.length > 1 || only.isRemoved) return reply
  // That confirmation asks which team's SLO it was.
  if (rivalsFor(only.service, turn.slos).length > 0) return reply
  const row = ranked('first', ...outageButtons(only, turn, isBrief))
  const bare = withoutButtons(reply, ({ label }) => !label.startsWith('Same as'))
  if (!isBrief || only.isLogged) return withOpenFigure(withParts(bare, row), turn)
  return briefOutageReply(only, bare, row.buttons, change, turn)
}

/** Shrinks a confirmation to one sentence beside an answer, with buttons whose labels say the rest. */
function briefOutageReply(only: Incident, bare: Reply, row: readonly Button[], change: Change, turn: Turn): Reply {
  const isNew = editsOf('incident', change).some(({ before }) => !before)
  const entries = entriesOf(change)
  const name = incidentName(only, turn)
  const noted = isNew ? `I've noted this outage as ${name}, unconfirmed.` : `I've updated ${name}.`
  const saved = entries.length > 0 && ` I've added ${plural(entries.length, 'entry', 'entries')} to its review.`
  // Nothing else in the reply says what Log would log.
  const figures = cut(`Log ${figuresText(only, turn.clock)}`, LONGEST_LABEL)
  const labelled = row.map((button) => (button.label === 'Log it' ? { ...button, label: figures } : button))
  const label = isNew ? `Undo the new outage #${only.number}` : undoLabel(change)
  const undo = (isNew || entries.length > 0) && turn.context.button(label, undoCall(change))
  const offered = ranked('first', ...buttonsOf(bare), ...labelled, undo)
  return withParts({ ...bare, blocks: [] }, bookkeeping(noted, saved), offered)
}

/** Whoever has just told Nines an entry wants to see how it was taken. Whoever has asked something doesn't, nor do others' entries concern them. */
function isReportedNow(change: Change, { context, now }: Turn): boolean {
  const sources = editsOf('line', change).flatMap(({ after }) => (after ? sourcesOf(after) : []))
  return !context.said?.includes('?') && sources.length > 0 && sources.every(({ at }) => at === now)
}

async function entriesReply(change: Change, turn: Turn, isBrief: boolean): Promise<Reply> {
  const reply = await entriesConfirmation(change, turn)
  if (!isBrief || isReportedNow(change, turn)) return reply
  const bare = withoutButtons(reply)
  const undo = turn.context.button(undoLabel(change), undoCall(change))
  return withParts({ ...bare, blocks: [] }, { role: 'bookkeeping', blocks: bare.blocks }, ranked('first', undo))
}

async function badNewsReply(change: Change, turn: Turn): Promise<Reply | undefined> {
  const latest = editsOf('news', change).at(-1)?.after
  const [incident] = latest ? await findIncidents(turn, { id: latest.incident }) : []
  return latest && incident ? askToUpdate(incident, latest, turn) : undefined
}

/** Asks about the latest figures that were found and not saved, since they'd make an incident cheaper. Undefined if there are none. */
export function goodNewsReply(
  findings: readonly Finding[],
  change: Change | undefined,
  turn: Parameters<typeof askToUpdate>[2],
): Reply | undefined {
  const edits = change?.edits ?? []
  const isSaved = ({ id }: Incident): boolean =>
    edits.some(({ kind, after }) =>
      kind === 'incident' ? after?.id === id : kind === 'news' && after?.incident === id,
    )
  const latest = findings
    .filter((each) => each.kind === 'figures')
    .findLast(({ incident, figures }) => {
      const isNew =
        changedFields(figuresOnly(incident), figuresOnly({ ...figures, counted: incident.counted })).length > 0
      return isNew && !isSaved(incident) && !isWorse(figures, incident, turn.now)
    })
  return latest && askToUpdate(latest.incident, latest.figures, turn)
}

/** With `isBrief`, an outage and the entries from people's messages only add buttons to an answer. */
export async function findingsConfirmation(change: Change, turn: Turn, { isBrief = false } = {}): Promise<Reply> {
  const hasOutage = editsOf('incident', change).length > 0
  const hasEntries = editsOf('line', change).length > 0
  // An outage's confirmation counts the entries that came with it.
  const [first = { blocks: [], answer: NOTHING_SAVED }, ...others] = compact<Reply>([
    await outageReply(change, turn, isBrief),
    !hasOutage && hasEntries && (await entriesReply(change, turn, isBrief)),
    await badNewsReply(change, turn),
  ])
  const reply = withParts<Reply>(first, ...others.flatMap((other) => partsOfReply(other, 'change', 'usual')))
  return {
    ...reply,
    public: true,
    thread: { ...others.at(-1)?.thread, ...reply.thread, undo: undoCall(change) },
  }
}
