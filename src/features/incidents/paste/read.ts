// Recognises and parses a paste or a file: its timeline, its labelled lines, and what it says of the outage as a whole. It's all pure.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { compact } from '../../../core/reply.ts'
import { clean, LONGEST_PASTE } from '../../../lib/format/text.ts'
import { words } from '../../../lib/search/words.ts'
import type { Impact } from '../../../store/record.ts'
import { impactOfAlert, stateOfAlert } from '../../../values/alert.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { PARTIAL } from '../../../values/outage/timeline-words.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { type Layout, readLayout } from '../../../values/timeline/layout.ts'
import { withoutRecordingOffsets } from '../../../values/timeline/lines.ts'
import type { Roles } from '../../../values/timeline/roles.ts'
import { findTimeline } from '../../../values/timeline/timeline.ts'
import type { Clock } from '../../../values/types.ts'
import { isShare, valuesIn } from '../../../values/values.ts'
import { impactOf } from '../../record/phases.ts'
import { BULLET, type EntryToKeep, entriesToKeep, isHeading } from '../entries/parse/labels.ts'
import { saysPartFailed } from '../log/extent.ts'
import { readPostmortem } from '../postmortem/parse/postmortem.ts'

function isTimeline(text: string): boolean {
  const [first = '', second] = text.split('\n', 2)
  if (second === undefined || text.length > LONGEST_PASTE) return false
  // An alert's own times don't count as an outage, and catching up on a transcript is a request of its own.
  const isAlert = stateOfAlert(first) !== undefined && stampsIn(first).length === 0
  if (isAlert || first.toLowerCase().startsWith('catch up')) return false
  // Sentences with several times are a report, which isn't kept line by line.
  return findTimeline(readPostmortem(text)?.timeline || text)?.isProse === false
}

export function readPastedTimeline(text: string, { files }: Pick<Context, 'files'>): Candidate | undefined {
  if (files.length > 1) return undefined
  const whole = files[0] ? `${text}\n${clean(files[0].text)}`.trim() : text
  return isTimeline(withoutRecordingOffsets(whole)) ? { call: sloCall('timeline', { text: whole }) } : undefined
}

export interface Paste {
  readonly text: string
  readonly layout: Layout
  /** Such as "cause: the disk filled up". */
  readonly labelled: readonly EntryToKeep[]
  /** Its words about the whole outage: the title, the request and the impact. */
  readonly summary: string
}

function labelledIn(row: string): readonly EntryToKeep[] {
  if (!row.includes(': ') || stampsIn(row).length > 0) return []
  return entriesToKeep(row).filter(({ kind }) => kind !== 'timeline' && kind !== 'title')
}

/**
 * How many items the section has that a row is in. Undefined outside one. A section ends at the next heading, time or gap.
 * @param items the same for the row before
 */
function itemsAt(row: string, items: number | undefined): number | undefined {
  if (isHeading(row)) return entriesToKeep(`${row}\nan item`)[0]?.kind === 'timeline' ? undefined : 0
  if (row.trim() === '') return items === 0 ? 0 : undefined
  const isOver = stampsIn(row.replace(BULLET, ''))[0]?.from === 0 || labelledIn(row).length > 0
  return items === undefined || isOver ? undefined : items + 1
}

/** The blocks of rows under a heading such as "Actions:". */
function splitSections(rows: readonly string[]): { sections: string[]; others: string[] } {
  const sections: string[] = []
  const others: string[] = []
  let items: number | undefined
  for (const row of rows) {
    items = itemsAt(row, items)
    if (items === undefined) others.push(row)
    else sections.push(isHeading(row) ? row : `${sections.pop()}\n${row}`)
  }
  return { sections, others }
}

/** A postmortem's headings label its lines. */
export function readPaste(text: string): Paste {
  const postmortem = readPostmortem(text)
  if (postmortem?.timeline) {
    const summary = postmortem.passages.flatMap((passage) => (passage.isSummary ? passage.text : [])).join('\n')
    const labelled = postmortem.entries.filter(({ kind }) => kind !== 'timeline')
    return { text, layout: readLayout(postmortem.timeline), labelled, summary }
  }
  const { sections, others: rows } = splitSections(text.split('\n'))
  const labelled = [
    ...rows.flatMap(labelledIn),
    ...sections.flatMap(entriesToKeep).filter(({ kind }) => kind !== 'title'),
  ]
  const layout = readLayout(rows.filter((row) => labelledIn(row).length === 0).join('\n'))
  const impact = labelled.flatMap((entry) => (entry.kind === 'impact' ? entry.text : []))
  return { text, layout, labelled, summary: [layout.title, layout.request, ...impact].join('\n') }
}

/** Without the rows of its entries, whose days are their own. An action is due on its day, and no outage was. */
export function withoutEntries(text: string): string {
  if (!text.includes('\n')) return text
  const { sections, others } = splitSections(text.split('\n'))
  return sections.length > 0 ? others.join('\n') : text
}

/** The shares of users or requests that these texts name. */
export const impactsIn = (texts: readonly string[]): string[] => [...new Set(compact(texts.map(impactOfAlert)))]

/**
 * The impact of a pasted outage: the only one that its untimed rows state, or 100% if it was plainly down. Otherwise null. A timed
 * line's impact may only hold for that moment, so it's offered and never taken.
 */
export function impactIn({ text, summary }: Paste, { lines }: Roles, clock: Clock): Impact | null {
  const impacts = impactsIn(text.split('\n'))
  const untimed = text.split('\n').filter((row) => stampsIn(row).length === 0)
  const [stated] = impactsIn([...summary.split('\n'), ...untimed])
  if (stated && impacts.length === 1) return impactOf(readImpact(stated, clock))
  const mayBePartial = PARTIAL.test(text) || lines.some((line) => valuesIn(line.text).some(isShare))
  const start = lines.find(({ role }) => role === 'start') ?? lines.find(({ role }) => role === 'detected')
  const began = start?.text ?? ''
  const isDown = words(began).some((word) => word === 'down' || word === 'outage') && !saysPartFailed(began)
  return isDown && !mayBePartial && impacts.length === 0 ? impactOf({}) : null
}
