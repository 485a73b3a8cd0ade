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
import type { Finding, OtherFigures } from './finding.ts'

const LONGEST_LABEL = 75

/** The buttons that log, change or dismiss a found outage. A brief confirmation only names this one's figures, so it logs no other. */
const outageButtons = (incident: Incident, turn: Turn, isBrief: boolean): Maybe<Button>[] => [
  ...(isBrief ? settlingButtons : replyButtons)(incident, turn),
  incident.counts === 'yes' && dismissButton(incident, turn.context),
]

const entriesOf = (change: Change): Edit<'line'>[] =>
  editsOf('line', change).filter(({ after }) => !after || !FIELDS.includes(after.kind))

/** The label of Undo, such as "Undo the 2 notes I took". Beside an answer, nothing else tells of those entries. */
function undoLabel(change: Change): string {
  const entries = entriesOf(change)
  if (entries.length === 0 || entries.some(({ before }) => before)) return 'Undo the changes to the review'
  return entries.length === 1 ? 'Undo the note I took' : `Undo the ${entries.length} notes I took`
}

/** Confirms the outages that a change has saved, and gives a single one the buttons that settle it. Undefined if there are none. */
async function outageReply(change: Change, turn: Turn, isBrief: boolean): Promise<Reply | undefined> {
  const outages = editsOf('incident', change).flatMap(({ after }) => after ?? [])
  if (outages.length === 0) return undefined
  const reply = await incidentConfirmation(change, turn)
  const [outage] = outages
  if (!outage || outages.length > 1 || outage.isRemoved) return reply
  // That confirmation asks which team's SLO it was.
  if (rivalsFor(outage.service, turn.slos).length > 0) return reply
  const row = ranked('first', ...outageButtons(outage, turn, isBrief))
  const stripped = withoutButtons(reply, ({ label }) => !label.startsWith('Same as'))
  if (!isBrief || outage.isLogged) return withOpenFigure(withParts(stripped, row), turn)
  return briefOutageReply(outage, stripped, row.buttons, change, turn)
}

/** Shrinks a confirmation to one sentence beside an answer, with buttons whose labels say the rest. */
function briefOutageReply(
  outage: Incident,
  stripped: Reply,
  row: readonly Button[],
  change: Change,
  turn: Turn,
): Reply {
  const isNew = editsOf('incident', change).some(({ before }) => !before)
  const entries = entriesOf(change)
  const name = incidentName(outage, turn)
  const noted = isNew ? `I've noted this outage as ${name}, unconfirmed.` : `I've updated ${name}.`
  const saved = entries.length > 0 && ` I've added ${plural(entries.length, 'entry', 'entries')} to its review.`
  // Nothing else in the reply says what Log would log.
  const figures = cut(`Log ${figuresText(outage, turn.clock)}`, LONGEST_LABEL)
  const labelled = row.map((button) => (button.label === 'Log it' ? { ...button, label: figures } : button))
  const label = isNew ? `Undo the new outage #${outage.number}` : undoLabel(change)
  const undo = (isNew || entries.length > 0) && turn.context.button(label, undoCall(change))
  const offered = ranked('first', ...buttonsOf(stripped), ...labelled, undo)
  return withParts({ ...stripped, blocks: [] }, bookkeeping(noted, saved), offered)
}

/**
 * Whether all the entries come from the message that is being answered, and that's no question. Whoever has just told Nines an entry
 * wants to see how it was taken. Whoever has asked something doesn't, nor do others' entries concern them.
 */
function isReportedNow(change: Change, { context, now }: Turn): boolean {
  const sources = editsOf('line', change).flatMap(({ after }) => (after ? sourcesOf(after) : []))
  return !context.said?.includes('?') && sources.length > 0 && sources.every(({ at }) => at === now)
}

/** Confirms the saved entries. Beside an answer, those from earlier messages only get a footnote and an Undo. */
async function entriesReply(change: Change, turn: Turn, isBrief: boolean): Promise<Reply> {
  const reply = await entriesConfirmation(change, turn)
  if (!isBrief || isReportedNow(change, turn)) return reply
  const stripped = withoutButtons(reply)
  const undo = turn.context.button(undoLabel(change), undoCall(change))
  return withParts(
    { ...stripped, blocks: [] },
    { role: 'bookkeeping', blocks: stripped.blocks },
    ranked('first', undo),
  )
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
    editsOf('incident', { edits }).some(({ after }) => after?.id === id) ||
    editsOf('news', { edits }).some(({ after }) => after?.incident === id)
  function isUnsavedGoodNews({ incident, figures }: OtherFigures): boolean {
    const differences = changedFields(figuresOnly(incident), figuresOnly({ ...figures, counted: incident.counted }))
    return differences.length > 0 && !isSaved(incident) && !isWorse(figures, incident, turn.now)
  }
  const latest = findings.filter((finding) => finding.kind === 'figures').findLast(isUnsavedGoodNews)
  return latest && askToUpdate(latest.incident, latest.figures, turn)
}

/**
 * Confirms the outages, entries and bad news that were saved from people's messages. With `isBrief`, the first two only add buttons to
 * an answer.
 */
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
