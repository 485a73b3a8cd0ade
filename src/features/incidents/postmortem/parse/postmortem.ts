// Reads a postmortem in Markdown: its title, its timeline, the lines under the headings that a review knows, and what that leaves out.

import type { TextFile } from '../../../../core/context.ts'
import { clean, LONGEST_TEXT, matchesInAnyScript } from '../../../../lib/format/text.ts'
import { unlessRefused } from '../../../../lib/refusal.ts'
import type { EntryKind } from '../../../../store/entry-groups.ts'
import { type FieldName, filledFields, mapFields } from '../../../../store/incident-fields.ts'
import { readSeverity } from '../../../../values/severity.ts'
import { dayIn, stampsIn, zoneIn, zoneNamesIn } from '../../../../values/stamps.ts'
import { readLayout } from '../../../../values/timeline/layout.ts'
import { CAUSES, ENTRY_KINDS, kindOfLabel, LABEL, LESSONS, SUGGESTS } from '../../../record/entry-kinds.ts'
import { type EntryToKeep, saysNothing } from '../../entries/parse/labels.ts'
import { isActionField, listedActions, saysDone, tabledActions } from './actions.ts'
import {
  BOLD,
  type Item,
  itemsOf,
  type Section,
  type SectionPart,
  splitFrontMatter,
  splitLabel,
  splitParts,
  splitSections,
  unescapeMarkdown,
} from './sections.ts'
import { type Passage, summariesOf } from './stated-impact.ts'
import {
  hasTimedFields,
  type KnownSection,
  labelledValue,
  latestDay,
  passagesOf,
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

/** A line, or the name of something that was left out. */
type Found = EntryToKeep | string

const LABEL_IN = new RegExp(String.raw`\b(?:${LABEL})\b`, 'i')
/** Headings that nobody would type as a label in chat. */
const ACTION_HEADING =
  /\b(?:improvements?|recommendations?|prevention|prevent\w* (?:measures|steps|recurrence)|(?:corrective|preventa?t?ive)(?: \w+){0,2} (?:measures|steps|work)|(?:future|remaining|further|planned) (?:work|steps|changes)|(?:going|moving) forward|remediations|what(?:'s| is) next|what we(?:'ve| have) (?:done|changed)|what (?:we(?:'re| are|'ll| will)|are we|will we) (?:doing|do|chang\w+))\b/i
const CAUSE_HEADING = /\bwhat caused\b|\bwhy did (?:it|this) happen\b|\b(?:5|five) whys\b/i
const HORIZON = /^\W*(?:(?:short|medium|mid|long(?:er)?|near)[ -]term|immediate(?:ly)?)(?: \(.*\))?\W*$/i
const RULED_OUT = /\b(?:ruled? out|red herrings?|dead ends?|not the cause)\b/i
/** What stands below this isn't known to be the cause. */
const UNSURE =
  /\b(?:guess\w*|hypothes[ie]s|theor(?:y|ies)|suspect\w*|possib\w+|potential|candidates?|might|may|could|perhaps|maybe|speculat\w+|unknown|unclear|unconfirmed|not (?:sure|known|certain|the cause)|(?:never|not|\w+n't) (?:\w+ )?(?:f[io]u?nd|know|identif|determin|confirm)\w*|ruled? out|considered|red herrings?|dead ends?)\b/i

/** A sentence that doubts itself. "At first we suspected DNS" tells of the past, and a later sentence may settle it. */
const HEDGED =
  /\b(?:(?:we|i) (?:currently |now )?(?:think|believe|suspect|guess|assume)|probably|presumably|maybe|perhaps|possibly|likely|(?:may|might|could) (?:have been|have caused|be)|best guess|working (?:theory|hypothesis)|(?:is|remains|'s) (?:still )?(?:unknown|unclear|not (?:yet )?(?:clear|known))|(?:do not|don't) (?:yet )?know)\b/i
const SETTLES =
  /\b(?:turned out|actual(?:ly)?|real cause|in fact|(?<!not |n't |not yet |not been |n't been )confirmed)\b/i

/** Only the main clause counts: "the disk filled up, probably overnight" knows its cause. */
const isGuess = (text: string): boolean =>
  HEDGED.test(text.split(/[.!?;] |, (?=which|so|and|but|probably|likely|possibly)| because | \(/i)[0] ?? '') &&
  !SETTLES.test(text)

function kindOfHeading(heading: string, parent: KnownSection | undefined, level: number): EntryKind | undefined {
  if (SUGGESTS.test(heading)) return undefined
  const isShort = heading.split(' ').length <= 7
  const label = isShort ? LABEL_IN.exec(heading.replace(/\b(?:is|ai)\b/gi, ''))?.[0] : undefined
  const headingKind = kindOfLabel(label ?? '') ?? (isShort && CAUSE_HEADING.test(heading) ? 'cause' : undefined)
  const above = parent?.kind
  // "Mitigation" is a phase under "Timeline", and a group of actions under "Action items".
  if (above === 'timeline' && (level < BOLD || !headingKind)) return above
  if (above === 'action' && (!headingKind || ['fix', 'note', 'impact'].includes(headingKind))) return above
  const isOfActions =
    (isShort && ACTION_HEADING.test(heading) && !/^what went|areas? (?:for|of)/i.test(heading)) ||
    (matchesInAnyScript(HORIZON, heading) && (above === undefined || LESSONS.includes(above)))
  if (isOfActions && (!headingKind || headingKind === 'fix' || headingKind === 'note')) return 'action'
  return headingKind === 'title' ? undefined : (headingKind ?? above)
}

/** A section whose heading says nothing is of the kind of the one that it's part of. */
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

const INSTRUCTS =
  /^(?:please |briefly )?(?:describe|explain|summari[sz]e|outline|fill in|replace this|use this section|(?:list|provide|give|include|write|add|enter|insert|detail|state|identify|document)\b.*\b(?:here|this section|(?:the|this) (?:incident|outage)|what|how|why|any))\b/i
const ADVISES =
  /^(?:list of|things that|these are (?:only|good things)|this section|in this section|e\.g\.|for example)\b|\bfor example\W*$/i
const HINTS = /^(?:please )?(?:use|be|think|try|consider|include|keep|focus|avoid|link|don't|do not)\b/i
const PLACEHOLDER = /^(?:\[[^\]]*\]|<[^>]*>|\{+[^}]*\}+|(?:todo|tbd|tbc)\b.*|x{3,}|lorem ipsum.*)\W*$/i
const TELLS = /\b(?:was|were|had|did|\w{3,}ed|ran|went|broke|took|held|lost|fell|got)\b/i

/** Whether a text is what a template asks of its writer, and not their answer. */
function isPrompt(written: string, kind: EntryKind, isItem: boolean): boolean {
  const text = written.replace(/^(?:> ?|[*_]+|\((?=.*\)$))+|[*_]+$/g, '')
  if (matchesInAnyScript(PLACEHOLDER, text.replace(/^\[[ x]?\] /i, '')) && !(kind === 'action' && /^todo/i.test(text)))
    return true
  // An action or a lesson is an instruction too.
  const isAdvice = kind === 'action' || LESSONS.includes(kind)
  if (isItem) return !isAdvice && INSTRUCTS.test(text)
  const isSetApart = /^(?:> |\(.*\)$|([*_])(?!\1).*\1$)/s.test(written)
  // "What was the cause? Use the five whys."
  const [first = '', ...others] = text.split(/(?<=[.!?]) /)
  const goesOnAsking = (each: string): boolean => each.endsWith('?') || INSTRUCTS.test(each) || HINTS.test(each)
  const onlyAsks = first.endsWith('?') && others.every(goesOnAsking) && kind !== 'note'
  const instructs = INSTRUCTS.test(text) && (isSetApart || !isAdvice || /\b(?:here|this section)\b/i.test(text))
  return (
    onlyAsks ||
    instructs ||
    ADVISES.test(text) ||
    (isSetApart &&
      !written.startsWith('>') &&
      !TELLS.test(text) &&
      /\b(?:incident|section|brief|should|summary|description)\b/i.test(text))
  )
}

const itemText = ({ text, children }: Item): string =>
  children.length === 0 ? text : `${text.replace(/[.:]$/, '')}: ${children.map(itemText).join('; ')}`

const plainText = (text: string): string =>
  unescapeMarkdown(text.replace(/^([*_])(?!\1)(.*)\1$/s, '$2').replace(/^> ?|^\[[ xX]\] /, ''))

/** The entry that a label such as "**Impact:**" makes of a text. */
function labelledEntry(text: string): EntryToKeep | undefined {
  const [label = '', rest = ''] = splitLabel(text) ?? []
  const kind = ENTRY_KINDS.find((each) => each === kindOfLabel(label) && each !== 'timeline')
  return kind && rest ? { kind, text: unescapeMarkdown(rest) } : undefined
}

function textsOf(part: SectionPart): readonly string[] {
  if (part.kind === 'paragraph') return [part.text]
  if (part.kind === 'list') return part.items.map(itemText)
  return part.kind === 'table' ? part.rows.slice(1).map((cells) => cells.filter(Boolean).join(' – ')) : []
}

/** Each paragraph is an action, apart from fields such as "Owner: Ana" below one. */
function readActionParagraphs(paragraphs: readonly Item[], isDone: boolean): Found[] {
  const actions: Item[] = []
  for (const paragraph of paragraphs)
    (isActionField(paragraph.text) ? (actions.at(-1)?.children ?? actions) : actions).push(paragraph)
  return actions.flatMap((each) => (isPrompt(each.text, 'action', false) ? each.text : listedActions([each], isDone)))
}

function readActions(parts: readonly SectionPart[], section: KnownSection): Found[] {
  const { heading, headings, isAction } = section
  if (isAction) return listedActions([{ text: heading, children: itemsOf(parts) }], saysDone(headings[1] ?? ''))
  const hasList = parts.some(({ kind }) => kind === 'list' || kind === 'table')
  const isSectionDone = saysDone(headings[0] ?? '')
  let isDone = isSectionDone
  if (!hasList) return readActionParagraphs(itemsOf(parts), isSectionDone)
  return parts.flatMap((part): Found[] => {
    if (part.kind === 'table') return tabledActions(part.rows, isDone)
    if (part.kind === 'list')
      return [
        ...listedActions(
          part.items.filter(({ text }) => !isPrompt(text, 'action', true)),
          isDone,
        ),
        ...part.items.map(({ text }) => text).filter((text) => isPrompt(text, 'action', true)),
      ]
    if (part.kind !== 'paragraph') return []
    if (isPrompt(part.text, 'action', false)) return [part.text]
    // What introduces a list of actions isn't one, but it may say that they're done.
    isDone = saysDone(part.text) || (isSectionDone && !part.text.endsWith(':'))
    return matchesInAnyScript(/^[^.]{1,80}:\W*$/, part.text) ? [] : [part.text]
  })
}

/** Each paragraph, item of a list and row of a table is a line. A list keeps the words that introduce it, since they may take it back. */
function readStatements(parts: readonly SectionPart[], kind: EntryKind, { headings }: KnownSection): Found[] {
  const doubt = CAUSES.includes(kind) ? headings.find((heading) => UNSURE.test(heading)) : undefined
  const isLeadIn = (part: SectionPart | undefined, next: SectionPart | undefined): boolean =>
    part?.kind === 'paragraph' &&
    next?.kind === 'list' &&
    !isPrompt(part.text, kind, false) &&
    !LESSONS.includes(kind) &&
    (matchesInAnyScript(/:\W*$/, part.text) || (CAUSES.includes(kind) && UNSURE.test(part.text)))
  return parts.flatMap((part, at): Found[] => {
    if (isLeadIn(part, parts[at + 1])) return []
    const { prompts = [], texts = [] } = Object.groupBy(textsOf(part), (text) =>
      isPrompt(text, kind, part.kind !== 'paragraph') ? 'prompts' : 'texts',
    )
    const before = parts[at - 1]
    const leadIn = before?.kind === 'paragraph' && isLeadIn(before, part) ? before.text : undefined
    const whole = leadIn ? [`${leadIn} ${texts.map((text) => text.replace(/\.$/, '')).join('; ')}.`] : texts
    const entries = whole.map((text): EntryToKeep => {
      const hedge = doubt ?? leadIn ?? splitLabel(text)?.[0] ?? ''
      if (CAUSES.includes(kind) && UNSURE.test(hedge))
        return { kind: RULED_OUT.test(hedge) ? 'ruled-out' : 'guess', text: plainText(text) }
      if (CAUSES.includes(kind) && isGuess(text)) return { kind: 'guess', text: plainText(text) }
      return (text.startsWith('**') && labelledEntry(text)) || { kind, text: plainText(text) }
    })
    return [...prompts, ...entries]
  })
}

/** The fields whose values are read from the whole top of the document, and those that only tell a site how to show the page. */
const READ_ELSEWHERE =
  /^(?:title|(?:incident )?date|day|time ?zone|layout|slug|permalink|draft|weight|sidebar\w*|toc|comments)$/i

/** Of a section that a review has no place for, only fields such as "Impact: …" are kept. */
function readFields(parts: readonly SectionPart[], { heading }: KnownSection): Found[] {
  const texts = parts.flatMap((part) =>
    part.kind === 'table' && part.rows.every((cells) => cells.length === 2)
      ? part.rows
          .map(([label = '', value]) => `${label.replace(/[*:]/g, '')}: ${value}`)
          .filter((text, at) => at > 0 || labelledEntry(text))
      : textsOf(part),
  )
  const entries = texts
    .flatMap((text) => labelledEntry(text) ?? [])
    .filter(({ kind, text }) => !isPrompt(text, kind, true))
  if (heading && entries.length === 0) return parts.length > 0 ? [heading] : []
  const rest = texts.filter((text) => !labelledEntry(text)).map((text) => splitLabel(text)?.[0] ?? text)
  const isDateOrZone = (text: string): boolean =>
    text.split(' ').length < 9 && (dayIn(text) ?? zoneIn(text)) !== undefined
  return [...entries, ...rest.filter((text) => !READ_ELSEWHERE.test(text) && !isDateOrZone(text))]
}

function readSection(section: KnownSection): Found[] {
  const { kind, rows } = section
  if (kind === 'timeline') return []
  const parts = splitParts(rows)
  if (kind === undefined) return readFields(parts, section)
  const unread = parts.flatMap((part) =>
    part.kind === 'code' || part.kind === 'picture'
      ? `${section.heading}: a ${part.kind === 'code' ? 'code block' : 'picture'}`
      : [],
  )
  const found = kind === 'action' ? readActions(parts, section) : readStatements(parts, kind, section)
  return [
    ...found.map((each) =>
      typeof each !== 'string' && SUGGESTS.test(each.text) && each.kind === 'action' ? each.text : each,
    ),
    ...unread,
  ]
}

/** The texts of a timeline's sections that belong to none of its times. */
function untimedTexts(sections: readonly KnownSection[], timeline: string): readonly string[] {
  const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}{4,}/gu) ?? []
  const kept = new Set(readLayout(timeline).entries.flatMap(({ text }) => wordsIn(text)))
  return sections
    .flatMap(({ rows }) => splitParts(rows).flatMap(textsOf))
    .filter((text) => wordsIn(text).filter((word) => !kept.has(word)).length > 2)
    .filter((text) => !(zoneIn(text) && /\btimes?\b/i.test(text)))
}

/** One level, and not a template's list of them. */
const SEVERITY = /^[-*_| ]*severity[*_ ]*[:|][*_ ]*(sev[ -]?\d|\w+)[*_ ]*(?:\(.*\)|\|)? *$/im

/** @param level the severity, which may be a bare digit and so has its own pattern */
function incidentFieldsIn(texts: readonly string[], level: string | undefined): Postmortem['incidentFields'] {
  const found = {
    ...mapFields((name, { otherLabels = [] }) => labelledValue(texts, [name, ...otherLabels])),
    severity: level && unlessRefused(() => readSeverity(level)),
  }
  return filledFields(mapFields((name) => (saysNothing(found[name] ?? '') ? null : found[name])))
}

const NO_TITLE = new RegExp(String.raw`^\W*(?:${LABEL}|summary|overview|background|what happened)\W*$`, 'i')

/** Undefined unless it has sections of two kinds, or a title above a timeline, a cause or a text with times. */
function outline(text: string, isKnown = false) {
  if (!isKnown && !/^ {0,3}#{1,6}[ \t]|^\*\*|^={3}|^-{3}/m.test(text)) return undefined
  const { fields, body } = splitFrontMatter(clean(text))
  const all = splitSections(body)
  const top = all[1]?.level === 1 && !matchesInAnyScript(NO_TITLE, all[1].heading) ? all[1] : undefined
  const named = fields.get('title') || top?.heading || ''
  const sections = withKinds(all, top)
  const kinds = new Set(sections.flatMap(({ kind }) => kind ?? []))
  const tellsStory = (): boolean =>
    kinds.has('cause') || (all.length > 2 && timedSections(sections).length > 0) || hasTimedFields(all.slice(0, 2))
  return isKnown || kinds.size > 1 || (named && (kinds.has('timeline') || tellsStory()))
    ? { fields, named, sections }
    : undefined
}

/**
 * @param isKnown it was sent as a postmortem, so it needs none of the usual headings
 * @param name its file's name
 */
export function readPostmortem(text: string, isKnown = false, name = ''): Postmortem | undefined {
  const { fields, named, sections } = outline(text, isKnown) ?? {}
  if (!sections || !fields) return undefined
  const title = unescapeMarkdown(named?.replace(/^(?:incident )?(?:post-?mortem|report|review)\s*[:–—-]\s*/i, '') ?? '')
  const textOf = (someSections: readonly Section[]): string =>
    someSections.flatMap(({ heading, rows }) => [heading, ...rows]).join('\n')
  const timed = timedSections(sections)
  const isTimed = new Set(timed)
  const events = timelineText(timed, sections, named ?? '')
  const opening = `${named}\n${textOf(sections.slice(0, 4).filter(({ kind }) => kind !== 'timeline'))}`.slice(
    0,
    LONGEST_TEXT,
  )
  const passages = passagesOf(title, sections)
  // "Last reviewed" and a page's own date tell when it was written, so the summary's comes first.
  const dated = [...summariesOf(passages), opening, fields.get('date') ?? ''].join('\n')
  const day = /\d/.test(dayIn(events) ?? '') ? undefined : dayIn(dated)
  const zone = zoneIn(events) === undefined ? zoneNamesIn(opening)[0] : undefined
  const timeline =
    events && [/\d/.test(day ?? '') && day, zone && `All times are in ${zone}`, events].filter(Boolean).join('\n')
  const timelines = timed.filter(({ kind }) => kind === 'timeline')
  const untimed = untimedTexts(timelines, timeline)
  const found: Found[] = [
    ...(title ? [{ kind: 'title' as const, text: title }] : []),
    ...[...fields].flatMap(([key, value]): Found[] =>
      READ_ELSEWHERE.test(key) || !value ? [] : [labelledEntry(`${key.replaceAll('_', ' ')}: ${value}`) ?? key],
    ),
    // A section that stands in for the timeline isn't left out.
    ...sections.flatMap((each) => readSection(each).filter((found) => typeof found !== 'string' || !isTimed.has(each))),
    ...untimed,
  ]
  const ofPage = [...fields].map(([key, value]) => `${key.replaceAll('_', ' ')}: ${value}`)
  const labelled = [...ofPage, ...passages.map((each) => each.text)]
  return {
    source: text,
    timeline,
    hasTimeline: timelines.length > 0,
    latest: latestDay([title, name, fields.get('date') ?? ''], passages),
    passages: [
      ...passages,
      ...untimed.map((each) => ({ text: each, isSummary: false })),
      ...ofPage
        .filter((each) => labelledEntry(each)?.kind === 'impact')
        .map((each) => ({ text: each, isSummary: true })),
    ],
    ...(events && day && /\d/.test(day) && { borrowedDay: day }),
    incidentFields: incidentFieldsIn(labelled, SEVERITY.exec(opening)?.[1] ?? fields.get('severity')),
    entries: found.filter((each) => typeof each !== 'string').filter((entry) => !saysNothing(entry.text)),
    skipped: [...new Set(found.filter((each) => typeof each === 'string').map(plainText))].filter(
      (each) => !saysNothing(each),
    ),
  }
}

export const DATA_FILE = /\.(?:csv|tsv|json|ya?ml)$/i

/** Most of its rows are headings or end like a sentence, which those of a table don't. */
export function isProse({ name, text }: TextFile): boolean {
  const rows = text
    .slice(0, 200_000)
    .split('\n')
    .filter((row) => row.trim() !== '')
  const written = rows.filter((row) => /^#+ |[\p{L})][.!?]$/u.test(row.trim()))
  return !DATA_FILE.test(name) && written.length > rows.length / 3
}

/** A document may have some lines with times too, but it has more to say than a timeline. */
export function isMostlyTimed(text: string): boolean {
  const rows = text
    .slice(0, LONGEST_TEXT)
    .split('\n')
    .filter((row) => row.trim() !== '')
  return rows.filter((row) => stampsIn(row).length > 0).length >= rows.length / 2
}

/** A table of incidents or a file of SLOs may have lines that start with "#" too, but no such sections. */
export const isPostmortem = ({ name, text }: TextFile): boolean =>
  !DATA_FILE.test(name) && outline(text.slice(0, LONGEST_POSTMORTEM)) !== undefined
