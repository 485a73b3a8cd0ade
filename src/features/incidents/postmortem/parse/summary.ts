// Reads what a postmortem says of its outage besides its timeline: its summary and impact, its fields, and the day below each heading.

import type { EntryKind } from '../../../../store/record.ts'
import { daysMeant } from '../../../../values/day.ts'
import { readReport } from '../../../../values/outage/report.ts'
import type { OutageChange } from '../../../../values/outage/types.ts'
import { dayIn, stampsIn } from '../../../../values/stamps.ts'
import { isStatedImpact, type Mention, percentHit } from '../../../../values/stated-values.ts'
import { cuesOf, END, isDetectionField, START } from '../../../../values/timeline/cues.ts'
import type { Clock } from '../../../../values/types.ts'
import { kindOfLabel } from '../../../record/entry-kinds.ts'
import { type Section, type SectionPart, splitLabel, splitParts, unescapeMarkdown } from './sections.ts'

/** A text that came with the timeline. */
export interface Passage {
  readonly text: string
  /** It tells of the outage as a whole, as a title, a summary or an impact does. A cause or a lesson doesn't. */
  readonly isSummary: boolean
}

export const summariesOf = (passages: readonly Passage[]): string[] =>
  passages.flatMap(({ isSummary, text }) => (isSummary ? text : []))

/** "Math 100/140" is a name, and "4/26" may be a date. */
const isBareFraction = ({ text, phrase }: Mention): boolean => text.includes('/') && !phrase.includes(`${text} of `)

/** It says outright which part of users or requests the outage hit. */
export const isOutageImpact = (mention: Mention): boolean =>
  percentHit(mention) !== undefined && isStatedImpact(mention) && !isBareFraction(mention)

export const impactIn = (mention: Mention, clock: Clock): Pick<OutageChange, 'percent' | 'of'> => {
  const { of } = readReport(mention.phrase, clock).change
  return { percent: percentHit(mention) as number, ...(of && { of }) }
}

export interface KnownSection extends Section {
  readonly kind: EntryKind | undefined
  /** Its heading is an action, whose owner or due day stands below it. */
  readonly isAction: boolean
  /** Its heading and those of the sections that it's part of, innermost first. */
  readonly headings: readonly string[]
}

/** A heading or a label with one of these words is about the outage as a whole. "Background" and "Last updated" aren't. */
const SUMMING_UP =
  'summary overview happened description abstract tl impact impacted affected duration downtime outage outages date day start started end ended resolved'.split(
    ' ',
  )

/** Whether a heading or a label, such as "Summary" or "Duration", is about the outage as a whole. */
const sumsUp = (label: string): boolean => {
  const words = label.toLowerCase().split(/\P{L}+/u)
  // "Review date" is another day.
  const isOtherDate =
    words.includes('date') && words.some((word) => !['', 'date', 'incident', 'of', 'outage'].includes(word))
  return !isOtherDate && words.some((word) => SUMMING_UP.includes(word))
}

/** The day that a text names, if it's a date and not a word such as "Tuesday". */
export function datedIn(text: string): string | undefined {
  const day = dayIn(text)
  return day && /\d/.test(day) ? day : undefined
}

/** The paragraphs, items and fields of a part. A table of two columns holds fields. */
function textsOf(part: SectionPart): readonly string[] {
  if (part.kind === 'paragraph') return [part.text]
  if (part.kind === 'list')
    return part.items.flatMap(({ text, children }) => [text, ...children.map((each) => each.text)])
  if (part.kind !== 'table') return []
  return part.rows.map((cells) =>
    cells.length === 2 ? `${cells[0]?.replace(/[*:]/g, '')}: ${cells[1]}` : cells.join(', '),
  )
}

const textsIn = ({ rows }: Section): readonly string[] => splitParts(rows).flatMap(textsOf)

/** Whether a text is about the outage as a whole, by its own label or else by its section's heading. An impact always is. */
function isSummary(text: string, { kind, heading }: KnownSection): boolean {
  const [label] = splitLabel(text) ?? []
  if (kind === 'impact' || (label && kindOfLabel(label) === 'impact')) return true
  if (kind !== undefined) return false
  return label ? sumsUp(label) : heading === '' || sumsUp(heading)
}

/** All its texts but those of its timeline and its actions. */
export const passagesOf = (title: string, sections: readonly KnownSection[]): readonly Passage[] => [
  { text: title, isSummary: true },
  ...sections
    .filter(({ kind }) => kind !== 'timeline' && kind !== 'action')
    .flatMap((section) =>
      [...(sumsUp(section.heading) ? [section.heading] : []), ...textsIn(section)].map((text) => ({
        text: unescapeMarkdown(text).replaceAll('*', ''),
        isSummary: isSummary(text, section),
      })),
    ),
]

const YEAR = /(?<![\d#]|[A-Z]-)20\d\d(?!\d)/

/**
 * The ISO day by which a postmortem's incident had ended: a month after its own date, or else the end of the year that it names.
 * So "30 December" in one of January 2024 is in 2023.
 * @param labels its title, its file's name and the date of its page
 */
export function latestDay(labels: readonly string[], passages: readonly Passage[]): string | undefined {
  const summaries = summariesOf(passages)
  const spaced = labels.map((label) => label.replaceAll('_', ' '))
  const dates = [...spaced, ...summaries].map((text) => dayIn(text) ?? '')
  const dated = [...dates, ...spaced].find((text) => YEAR.test(text))
  if (dated === undefined) return undefined
  const yearsEnd = Temporal.PlainDate.from(`${YEAR.exec(dated)?.[0]}-12-31`)
  const [day, other] = daysMeant(dated, yearsEnd)
  return (day && !other ? day.add({ months: 1 }) : yearsEnd).toString()
}

/** The short value of a field such as "Incident lead: Noor". Undefined if the fields with these labels give several. */
export function labelledValue(fields: readonly string[], labels: readonly string[]): string | undefined {
  const values = fields.flatMap((field) => {
    const [label = '', text = ''] = splitLabel(field) ?? []
    const isName = /^[@<\p{L}][^[\]{}]{0,79}$/u.test(text) && text.split(' ').length <= 5
    return isName && labels.includes(label.toLowerCase()) ? text.trim() : []
  })
  return new Set(values).size === 1 ? values[0] : undefined
}

const LONGEST_LABEL = 25

/** Whether fields such as "First detected: 10:15" and "Repaired 10:41" give both ends of an outage. */
export function hasTimedFields(sections: readonly Section[]): boolean {
  const labels = sections.flatMap(textsIn).flatMap((text) => {
    const [stamp] = stampsIn(text.slice(0, 3 * LONGEST_LABEL))
    return stamp && stamp.from <= LONGEST_LABEL ? text.slice(0, stamp.from) : []
  })
  const isStart = (label: string): boolean => isDetectionField(label) || cuesOf(label).start === START.stated
  return labels.some(isStart) && labels.some((label) => cuesOf(label).end >= END.closed)
}

/** Without a section for its timeline, the times of a postmortem stand in its summary, or under a heading of another name. */
export function timedSections(sections: readonly KnownSection[]): readonly KnownSection[] {
  const timelines = sections.filter(({ kind }) => kind === 'timeline')
  if (timelines.length > 0) return timelines
  const hasTimes = ({ rows }: Section): boolean =>
    splitParts(rows).some((part) => part.kind !== 'table' && textsOf(part).some((text) => stampsIn(text)[0]))
  return sections.filter((each) => (each.kind === undefined || each.kind === 'impact') && hasTimes(each))
}

/**
 * The text of these sections, each below the date of the heading that it's part of. Of several timelines, each goes by the last heading
 * or date field before it, whatever its level.
 */
export function timelineText(
  timed: readonly KnownSection[],
  sections: readonly KnownSection[],
  title: string,
): string {
  const isTimed = new Set(timed)
  const isSeveral = timed.filter(({ heading }) => kindOfLabel(heading) === 'timeline').length > 1
  let lastDate = isSeveral ? datedIn(title) : undefined
  return sections
    .flatMap((section) => {
      const { heading, headings, rows } = section
      const isOwn = isTimed.has(section)
      if (isSeveral && !isOwn && section.kind !== 'action') {
        const summaries = textsIn(section).filter((text) => isSummary(text, section))
        lastDate = datedIn([heading, ...summaries].join('\n')) ?? lastDate
      }
      if (!isOwn) return []
      // A phase of a timeline goes on from the lines before it.
      const isPhase = headings.length > 1 && kindOfLabel(headings[1] ?? '') === 'timeline'
      const dateOfHeadings = isPhase ? undefined : headings.map(datedIn).find(Boolean)
      const day = datedIn(heading) ? undefined : (dateOfHeadings ?? lastDate)
      // A date only goes to the first timed section after it.
      lastDate = undefined
      // The marks keep a heading apart from the line above it.
      return [...(day ? [`# ${day}`] : []), `# ${heading}`, ...rows]
    })
    .join('\n')
    .replace(/\\(?=[*_[\]<>~])/g, '')
}
