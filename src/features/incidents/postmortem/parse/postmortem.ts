// This folder parses a postmortem in Markdown into its title, its timeline, a review's entries, and what those leave out:
//
//   readPostmortem('# Outage\n## Root cause\nThe disk filled up.')?.entries
//   // [{ kind: 'title', text: 'Outage' }, { kind: 'cause', text: 'The disk filled up.' }]

import type { TextFile } from '../../../../core/context.ts'
import { compact } from '../../../../core/reply.ts'
import { clean, LONGEST_TEXT, matchesInAnyScript } from '../../../../lib/format/text.ts'
import { unlessRefused } from '../../../../lib/refusal.ts'
import { type FieldName, filledFields, mapFields } from '../../../../store/incident-fields.ts'
import type { EntryKind } from '../../../../store/record.ts'
import { readSeverity } from '../../../../values/severity.ts'
import { stampsIn, zoneIn, zoneNamesIn } from '../../../../values/stamps.ts'
import { kindOfLabel, LABEL, LESSONS, SUGGESTS } from '../../../record/entry-kinds.ts'
import { type EntryToKeep, saysNothing } from '../../entries/parse/labels.ts'
import { type Found, isActionField } from './actions.ts'
import { labelledEntry, plainText, READ_ELSEWHERE, readSection, untimedTexts } from './entries.ts'
import {
  BOLD,
  itemsOf,
  type Section,
  splitFrontMatter,
  splitParts,
  splitSections,
  unescapeMarkdown,
} from './sections.ts'
import {
  datedIn,
  hasTimedFields,
  type KnownSection,
  labelledValue,
  latestDay,
  type Passage,
  passagesOf,
  summariesOf,
  timedSections,
  timelineText,
} from './summary.ts'

export interface Postmortem {
  /** The whole document. */
  readonly source: string
  /** Its section as it stands, below the day and the zone if only the rest of the document has them. */
  readonly timeline: string
  /** Without a section for it, `timeline` has the sections whose sentences hold times. */
  readonly hasTimeline: boolean
  readonly entries: readonly EntryToKeep[]
  /** From lines such as "Severity: SEV2". Their labels are among the skipped, because only a caller that has an incident can keep them. */
  readonly incidentFields: Partial<Record<FieldName, string>>
  /** Its other texts, which the outage is checked against. */
  readonly passages: readonly Passage[]
  /** The first line of `timeline`, if that's a day which only the rest of the document names. */
  readonly borrowedDay?: string
  /** An ISO day soon after the incident, from which a date without a year is read. Undefined if nothing gives its year. */
  readonly latest?: string | undefined
  /** What a review has no place for: a whole section by its heading, a field by its label, and any other text by itself. */
  readonly skipped: readonly string[]
}

/** In characters. A longer one isn't taken apart into a review's entries. */
export const LONGEST_POSTMORTEM = 100_000

const LABEL_IN = new RegExp(String.raw`\b(?:${LABEL})\b`, 'i')
/** Headings that nobody would type as a label in chat. */
const ACTION_HEADING =
  /\b(?:improvements?|recommendations?|prevention|prevent\w* (?:measures|steps|recurrence)|(?:corrective|preventa?t?ive)(?: \w+){0,2} (?:measures|steps|work)|(?:future|remaining|further|planned) (?:work|steps|changes)|(?:going|moving) forward|remediations|what(?:'s| is) next|what we(?:'ve| have) (?:done|changed)|what (?:we(?:'re| are|'ll| will)|are we|will we) (?:doing|do|chang\w+))\b/i
const CAUSE_HEADING = /\bwhat caused\b|\bwhy did (?:it|this) happen\b|\b(?:5|five) whys\b/i
const HORIZON = /^\W*(?:(?:short|medium|mid|long(?:er)?|near)[ -]term|immediate(?:ly)?)(?: \(.*\))?\W*$/i

/** The kind of the entries below a heading, such as `cause` for "Five whys". It may depend on the section that it's part of. */
function kindOfHeading(heading: string, parent: KnownSection | undefined, level: number): EntryKind | undefined {
  if (SUGGESTS.test(heading)) return undefined
  const isShort = heading.split(' ').length <= 7
  const label = isShort ? LABEL_IN.exec(heading.replace(/\b(?:is|ai)\b/gi, ''))?.[0] : undefined
  const headingKind = kindOfLabel(label ?? '') ?? (isShort && CAUSE_HEADING.test(heading) ? 'cause' : undefined)
  const above = parent?.kind
  // "Mitigation" is a phase under "Timeline", and a group of actions under "Action items".
  if (above === 'timeline' && (level < BOLD || !headingKind)) return above
  if (above === 'action' && (!headingKind || ['fix', 'note', 'impact'].includes(headingKind))) return above
  const namesActions = isShort && ACTION_HEADING.test(heading) && !/^what went|areas? (?:for|of)/i.test(heading)
  // A heading such as "Short term" groups actions, unless it stands under a section such as the causes.
  const groupsByDeadline = matchesInAnyScript(HORIZON, heading) && (above === undefined || LESSONS.includes(above))
  const mayBeActions = !headingKind || headingKind === 'fix' || headingKind === 'note'
  if (mayBeActions && (namesActions || groupsByDeadline)) return 'action'
  return headingKind === 'title' ? undefined : (headingKind ?? above)
}

/** Gives each section the kind of its entries, by its heading or else by the section that it's part of. The title's has none. */
function withKinds(sections: readonly Section[], title: Section | undefined): readonly KnownSection[] {
  const known: KnownSection[] = []
  let enclosing: KnownSection[] = []
  for (const section of sections) {
    const { heading, level } = section
    enclosing = [...enclosing, ...known.slice(-1)].filter((each) => each.level < level)
    const parent = enclosing.at(-1)
    const isTop = section === title || level === 0
    const isAction =
      parent?.kind === 'action' && itemsOf(splitParts(section.rows)).some(({ text }) => isActionField(text))
    const ownKind = isAction ? 'action' : kindOfHeading(heading, parent, level)
    known.push({
      ...section,
      heading: isTop ? '' : heading,
      kind: isTop ? undefined : ownKind,
      isAction,
      headings: isTop ? [] : [heading, ...(parent?.headings ?? [])],
    })
  }
  return known
}

/** One level, and not a template's list of them. */
const SEVERITY = /^[-*_| ]*severity[*_ ]*[:|][*_ ]*(sev[ -]?\d|\w+)[*_ ]*(?:\(.*\)|\|)? *$/im

/** An incident's fields from texts such as "Incident lead: Noor". The severity comes as `level`, since it may be a bare digit. */
function incidentFieldsIn(texts: readonly string[], level: string | undefined): Postmortem['incidentFields'] {
  const found = {
    ...mapFields((name, { otherLabels = [] }) => labelledValue(texts, [name, ...otherLabels])),
    severity: level && unlessRefused(() => readSeverity(level)),
  }
  return filledFields(mapFields((name) => (saysNothing(found[name] ?? '') ? null : found[name])))
}

const NO_TITLE = new RegExp(String.raw`^\W*(?:${LABEL}|summary|overview|background|what happened)\W*$`, 'i')

/**
 * Splits a postmortem into its front matter, its title and its sections. Unless `isKnown`, it has to look like one: with
 * sections of two kinds, or a title above a timeline, a cause or a text with times.
 */
function outline(text: string, isKnown = false) {
  const hasHeading = /^ {0,3}#{1,6}[ \t]|^\*\*|^={3}|^-{3}/m
  if (!isKnown && !hasHeading.test(text)) return undefined
  const { fields, body } = splitFrontMatter(clean(text))
  const all = splitSections(body)
  const [, firstHeaded] = all
  const isTitle = firstHeaded?.level === 1 && !matchesInAnyScript(NO_TITLE, firstHeaded.heading)
  const titleSection = isTitle ? firstHeaded : undefined
  const named = fields.get('title') || titleSection?.heading || ''
  const sections = withKinds(all, titleSection)
  const kinds = new Set(sections.flatMap(({ kind }) => kind ?? []))
  const page = { fields, named, sections }
  if (isKnown || kinds.size > 1) return page
  if (!named) return undefined
  if (kinds.has('timeline') || kinds.has('cause')) return page
  const hasTimes = (all.length > 2 && timedSections(sections).length > 0) || hasTimedFields(all.slice(0, 2))
  return hasTimes ? page : undefined
}

/** The text of the timeline, below the day and the zone if only the rest of the document names them. */
function datedTimeline(events: string, opening: string, dated: string): { timeline: string; borrowedDay?: string } {
  if (!events) return { timeline: '' }
  const borrowedDay = datedIn(events) ? undefined : datedIn(dated)
  const zone = zoneIn(events) === undefined ? zoneNamesIn(opening)[0] : undefined
  const timeline = compact([borrowedDay, zone && `All times are in ${zone}`, events]).join('\n')
  return { timeline, ...(borrowedDay && { borrowedDay }) }
}

/** The title and the first few sections, which have fields such as the date and the severity. */
function openingOf(heading: string, sections: readonly KnownSection[]): string {
  const first = sections.slice(0, 4).filter(({ kind }) => kind !== 'timeline')
  return `${heading}\n${first.flatMap((each) => [each.heading, ...each.rows]).join('\n')}`.slice(0, LONGEST_TEXT)
}

/**
 * Parses a postmortem. Undefined if the text doesn't look like one.
 * @param isKnown it was sent as a postmortem, so it needs none of the usual headings
 * @param name its file's name
 */
export function readPostmortem(text: string, isKnown = false, name = ''): Postmortem | undefined {
  const page = outline(text, isKnown)
  if (!page) return undefined
  const { fields, named, sections } = page
  const title = unescapeMarkdown(named.replace(/^(?:incident )?(?:post-?mortem|report|review)\s*[:–—-]\s*/i, ''))
  const timed = timedSections(sections)
  const isTimed = new Set(timed)
  const opening = openingOf(named, sections)
  const passages = passagesOf(title, sections)
  // "Last reviewed" and a page's own date tell when it was written, so the summary's comes first.
  const dated = [...summariesOf(passages), opening, fields.get('date') ?? ''].join('\n')
  const events = datedTimeline(timelineText(timed, sections, named), opening, dated)
  const timelines = timed.filter(({ kind }) => kind === 'timeline')
  const untimed = untimedTexts(timelines, events.timeline)
  const fieldText = (key: string, value: string): string => `${key.replaceAll('_', ' ')}: ${value}`
  const found: Found[] = [
    ...(title ? [{ kind: 'title' as const, text: title }] : []),
    ...[...fields]
      .filter(([key, value]) => value && !READ_ELSEWHERE.test(key))
      .map(([key, value]) => labelledEntry(fieldText(key, value)) ?? key),
    // A section that stands in for the timeline isn't left out.
    ...sections.flatMap((section) =>
      readSection(section).filter((each) => typeof each !== 'string' || !isTimed.has(section)),
    ),
    ...untimed,
  ]
  const skipped = new Set(found.filter((each) => typeof each === 'string').map(plainText))
  const fieldTexts = [...fields].map(([key, value]) => fieldText(key, value))
  const impacts = fieldTexts.filter((each) => labelledEntry(each)?.kind === 'impact')
  const labelled = [...fieldTexts, ...passages.map((each) => each.text)]
  return {
    source: text,
    ...events,
    hasTimeline: timelines.length > 0,
    latest: latestDay([title, name, fields.get('date') ?? ''], passages),
    passages: [
      ...passages,
      ...untimed.map((each) => ({ text: each, isSummary: false })),
      ...impacts.map((each) => ({ text: each, isSummary: true })),
    ],
    incidentFields: incidentFieldsIn(labelled, SEVERITY.exec(opening)?.[1] ?? fields.get('severity')),
    entries: found.filter((each) => typeof each !== 'string').filter((entry) => !saysNothing(entry.text)),
    skipped: [...skipped].filter((each) => !saysNothing(each)),
  }
}

export const DATA_FILE = /\.(?:csv|tsv|json|ya?ml)$/i

const filledRows = (text: string): string[] => text.split('\n').filter((row) => row.trim() !== '')

/** Whether a file is prose: many of its rows are headings or end like a sentence, which those of a table don't. */
export function isProse({ name, text }: TextFile): boolean {
  const rows = filledRows(text.slice(0, 200_000))
  const written = rows.filter((row) => /^#+ |[\p{L})][.!?]$/u.test(row.trim()))
  return !DATA_FILE.test(name) && written.length > rows.length / 3
}

/** Whether half of the rows have a time. A document may have some too, but it has more to say than a timeline. */
export function isMostlyTimed(text: string): boolean {
  const rows = filledRows(text.slice(0, LONGEST_TEXT))
  return rows.filter((row) => stampsIn(row).length > 0).length >= rows.length / 2
}

/** A table of incidents or a file of SLOs may have lines that start with "#" too, but no such sections. */
export const isPostmortem = ({ name, text }: TextFile): boolean =>
  !DATA_FILE.test(name) && outline(text.slice(0, LONGEST_POSTMORTEM)) !== undefined
