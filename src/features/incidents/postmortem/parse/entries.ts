// Turns the sections of a postmortem into a review's entries. A template's prompts are left out, and a doubted cause is a guess.

import { matchesInAnyScript } from '../../../../lib/format/text.ts'
import type { EntryKind } from '../../../../store/record.ts'
import { dayIn, zoneIn } from '../../../../values/stamps.ts'
import { readLayout } from '../../../../values/timeline/layout.ts'
import { CAUSES, ENTRY_KINDS, kindOfLabel, LESSONS, SUGGESTS } from '../../../record/entry-kinds.ts'
import type { EntryToKeep } from '../../entries/parse/labels.ts'
import { type Found, isActionField, listedActions, saysDone, tabledActions } from './actions.ts'
import { type Item, itemsOf, type SectionPart, splitLabel, splitParts, unescapeMarkdown } from './sections.ts'
import type { KnownSection } from './summary.ts'

const RULED_OUT = /\b(?:ruled? out|red herrings?|dead ends?|not the cause)\b/i

/** What stands below this isn't known to be the cause. */
const UNSURE =
  /\b(?:guess\w*|hypothes[ie]s|theor(?:y|ies)|suspect\w*|possib\w+|potential|candidates?|might|may|could|perhaps|maybe|speculat\w+|unknown|unclear|unconfirmed|not (?:sure|known|certain|the cause)|(?:never|not|\w+n't) (?:\w+ )?(?:f[io]u?nd|know|identif|determin|confirm)\w*|ruled? out|considered|red herrings?|dead ends?)\b/i

/** A sentence that doubts itself. "At first we suspected DNS" tells of the past, and a later sentence may settle it. */
const HEDGED =
  /\b(?:(?:we|i) (?:currently |now )?(?:think|believe|suspect|guess|assume)|probably|presumably|maybe|perhaps|possibly|likely|(?:may|might|could) (?:have been|have caused|be)|best guess|working (?:theory|hypothesis)|(?:is|remains|'s) (?:still )?(?:unknown|unclear|not (?:yet )?(?:clear|known))|(?:do not|don't) (?:yet )?know)\b/i

const SETTLES =
  /\b(?:turned out|actual(?:ly)?|real cause|in fact|(?<!not |n't |not yet |not been |n't been )confirmed)\b/i

/**
 * Whether a cause doubts itself, as in "probably DNS". Only its main clause counts: "the disk filled up, probably overnight"
 * knows its cause.
 */
const isGuess = (text: string): boolean =>
  HEDGED.test(text.split(/[.!?;] |, (?=which|so|and|but|probably|likely|possibly)| because | \(/i)[0] ?? '') &&
  !SETTLES.test(text)

const INSTRUCTS =
  /^(?:please |briefly )?(?:describe|explain|summari[sz]e|outline|fill in|replace this|use this section|(?:list|provide|give|include|write|add|enter|insert|detail|state|identify|document)\b.*\b(?:here|this section|(?:the|this) (?:incident|outage)|what|how|why|any))\b/i

const ADVISES =
  /^(?:list of|things that|these are (?:only|good things)|this section|in this section|e\.g\.|for example)\b|\bfor example\W*$/i

const HINTS = /^(?:please )?(?:use|be|think|try|consider|include|keep|focus|avoid|link|don't|do not)\b/i

const PLACEHOLDER = /^(?:\[[^\]]*\]|<[^>]*>|\{+[^}]*\}+|(?:todo|tbd|tbc)\b.*|x{3,}|lorem ipsum.*)\W*$/i

const TELLS = /\b(?:was|were|had|did|\w{3,}ed|ran|went|broke|took|held|lost|fell|got)\b/i

/** Whether a paragraph only asks, as in "What was the cause? Use the five whys." */
function onlyAsks(text: string): boolean {
  const [first = '', ...others] = text.split(/(?<=[.!?]) /)
  return first.endsWith('?') && others.every((each) => each.endsWith('?') || INSTRUCTS.test(each) || HINTS.test(each))
}

/** Whether a text is what a template asks of its writer, and not their answer. `isItem` if it stands in a list or a table. */
function isPrompt(written: string, kind: EntryKind, isItem: boolean): boolean {
  const text = written.replace(/^(?:> ?|[*_]+|\((?=.*\)$))+|[*_]+$/g, '')
  // "TODO" marks a placeholder elsewhere, but among actions it begins a real one.
  const isTask = kind === 'action' && /^todo/i.test(text)
  if (!isTask && matchesInAnyScript(PLACEHOLDER, text.replace(/^\[[ x]?\] /i, ''))) return true
  // An action or a lesson is an instruction too.
  const isAdvice = kind === 'action' || LESSONS.includes(kind)
  if (isItem) return !isAdvice && INSTRUCTS.test(text)
  if (ADVISES.test(text) || (kind !== 'note' && onlyAsks(text))) return true
  // It's a quote, in brackets or in italics.
  const isSetApart = /^(?:> |\(.*\)$|([*_])(?!\1).*\1$)/s.test(written)
  if (INSTRUCTS.test(text) && (isSetApart || !isAdvice || /\b(?:here|this section)\b/i.test(text))) return true
  const isAboutTemplate = /\b(?:incident|section|brief|should|summary|description)\b/i.test(text) && !TELLS.test(text)
  return isSetApart && !written.startsWith('>') && isAboutTemplate
}

const itemText = ({ text, children }: Item): string =>
  children.length === 0 ? text : `${text.replace(/[.:]$/, '')}: ${children.map(itemText).join('; ')}`

/** A text without its Markdown: the italics around it, a quote's mark, a ticked box and escapes. */
export const plainText = (text: string): string =>
  unescapeMarkdown(text.replace(/^([*_])(?!\1)(.*)\1$/s, '$2').replace(/^> ?|^\[[ xX]\] /, ''))

/** The entry that a label such as "**Impact:**" makes of a text. */
export function labelledEntry(text: string): EntryToKeep | undefined {
  const [label = '', rest = ''] = splitLabel(text) ?? []
  const kind = ENTRY_KINDS.find((each) => each === kindOfLabel(label) && each !== 'timeline')
  return kind && rest ? { kind, text: unescapeMarkdown(rest) } : undefined
}

function textsOf(part: SectionPart): readonly string[] {
  if (part.kind === 'paragraph') return [part.text]
  if (part.kind === 'list') return part.items.map(itemText)
  return part.kind === 'table' ? part.rows.slice(1).map((cells) => cells.filter(Boolean).join(' – ')) : []
}

/** Each paragraph is an action, apart from fields such as "Owner: Ana", which belong to the one above. */
function readActionParagraphs(paragraphs: readonly Item[], isDone: boolean): Found[] {
  const actions: Item[] = []
  for (const paragraph of paragraphs) {
    const above = actions.at(-1)
    if (above && isActionField(paragraph.text)) above.children.push(paragraph)
    else actions.push(paragraph)
  }
  return actions.flatMap((each) => (isPrompt(each.text, 'action', false) ? each.text : listedActions([each], isDone)))
}

/** Reads a section of actions: its lists and tables, or else its paragraphs. Its heading may be an action itself. */
function readActions(parts: readonly SectionPart[], section: KnownSection): Found[] {
  const { heading, headings, isAction } = section
  if (isAction) return listedActions([{ text: heading, children: itemsOf(parts) }], saysDone(headings[1] ?? ''))
  const hasList = parts.some(({ kind }) => kind === 'list' || kind === 'table')
  const isSectionDone = saysDone(headings[0] ?? '')
  let isDone = isSectionDone
  if (!hasList) return readActionParagraphs(itemsOf(parts), isSectionDone)
  return parts.flatMap((part): Found[] => {
    if (part.kind === 'table') return tabledActions(part.rows, isDone)
    if (part.kind === 'list') {
      const prompts = part.items.filter(({ text }) => isPrompt(text, 'action', true))
      const actions = part.items.filter((item) => !prompts.includes(item))
      // A plain string in the result is text that is left out, such as a template's prompt.
      return [...listedActions(actions, isDone), ...prompts.map(({ text }) => text)]
    }
    if (part.kind !== 'paragraph') return []
    if (isPrompt(part.text, 'action', false)) return [part.text]
    // What introduces a list of actions isn't one, but it may say that they're done.
    isDone = saysDone(part.text) || (isSectionDone && !part.text.endsWith(':'))
    return matchesInAnyScript(/^[^.]{1,80}:\W*$/, part.text) ? [] : [part.text]
  })
}

/** The words of a paragraph that introduces the list after it, such as "We considered:". Undefined if it doesn't. */
function leadInOf(part: SectionPart | undefined, next: SectionPart | undefined, kind: EntryKind): string | undefined {
  if (part?.kind !== 'paragraph' || next?.kind !== 'list') return undefined
  if (LESSONS.includes(kind) || isPrompt(part.text, kind, false)) return undefined
  const doubtsCauses = CAUSES.includes(kind) && UNSURE.test(part.text)
  return doubtsCauses || matchesInAnyScript(/:\W*$/, part.text) ? part.text : undefined
}

/** The entry for one statement. A cause is only a guess, or ruled out, if it or its `introduction` says so, as "Theories" does. */
function entryOf(text: string, kind: EntryKind, introduction: string): EntryToKeep {
  if (CAUSES.includes(kind) && UNSURE.test(introduction))
    return { kind: RULED_OUT.test(introduction) ? 'ruled-out' : 'guess', text: plainText(text) }
  if (CAUSES.includes(kind) && isGuess(text)) return { kind: 'guess', text: plainText(text) }
  const labelled = text.startsWith('**') ? labelledEntry(text) : undefined
  return labelled ?? { kind, text: plainText(text) }
}

/** Makes an entry of each paragraph, item and table row. A list with a lead-in becomes one entry with it, since that may take the list back. */
function readStatements(parts: readonly SectionPart[], kind: EntryKind, { headings }: KnownSection): Found[] {
  const doubtingHeading = headings.find((heading) => UNSURE.test(heading))
  return parts.flatMap((part, at): Found[] => {
    if (leadInOf(part, parts[at + 1], kind)) return []
    const { prompts = [], texts = [] } = Object.groupBy(textsOf(part), (text) =>
      isPrompt(text, kind, part.kind !== 'paragraph') ? 'prompts' : 'texts',
    )
    const leadIn = leadInOf(parts[at - 1], part, kind)
    const statements = leadIn ? [`${leadIn} ${texts.map((text) => text.replace(/\.$/, '')).join('; ')}.`] : texts
    const entries = statements.map((text) =>
      entryOf(text, kind, doubtingHeading ?? leadIn ?? splitLabel(text)?.[0] ?? ''),
    )
    return [...prompts, ...entries]
  })
}

/** The fields whose values are read from the whole top of the document, and those that only tell a site how to show the page. */
export const READ_ELSEWHERE =
  /^(?:title|(?:incident )?date|day|time ?zone|layout|slug|permalink|draft|weight|sidebar\w*|toc|comments)$/i

/** A part's texts. A table of two columns gives fields such as "Impact: 30%", and its head only counts if it is one. */
function fieldTextsOf(part: SectionPart): readonly string[] {
  if (part.kind !== 'table' || part.rows.some((cells) => cells.length !== 2)) return textsOf(part)
  const fields = part.rows.map(([label = '', value]) => `${label.replace(/[*:]/g, '')}: ${value}`)
  return fields.filter((text, at) => at > 0 || labelledEntry(text))
}

/** Of a section that a review has no place for, only fields such as "Impact: …" are kept. */
function readFields(parts: readonly SectionPart[], { heading }: KnownSection): Found[] {
  const texts = parts.flatMap(fieldTextsOf)
  const entries = texts
    .flatMap((text) => labelledEntry(text) ?? [])
    .filter(({ kind, text }) => !isPrompt(text, kind, true))
  if (heading && entries.length === 0) return parts.length > 0 ? [heading] : []
  const unlabelled = texts.filter((text) => !labelledEntry(text)).map((text) => splitLabel(text)?.[0] ?? text)
  const isDateOrZone = (text: string): boolean =>
    text.split(' ').length < 9 && (dayIn(text) ?? zoneIn(text)) !== undefined
  return [...entries, ...unlabelled.filter((text) => !READ_ELSEWHERE.test(text) && !isDateOrZone(text))]
}

/** The entries of one section, and what it has that a review has no place for. */
export function readSection(section: KnownSection): Found[] {
  const { kind, heading, rows } = section
  if (kind === 'timeline') return []
  const parts = splitParts(rows)
  if (kind === undefined) return readFields(parts, section)
  const unread = parts
    .filter((part) => part.kind === 'code' || part.kind === 'picture')
    .map((part) => `${heading}: a ${part.kind === 'code' ? 'code block' : 'picture'}`)
  const found = kind === 'action' ? readActions(parts, section) : readStatements(parts, kind, section)
  const withoutSuggestion = (each: Found): Found =>
    typeof each !== 'string' && each.kind === 'action' && SUGGESTS.test(each.text) ? each.text : each
  return [...found.map(withoutSuggestion), ...unread]
}

/** The texts of a timeline's sections that belong to none of its times. */
export function untimedTexts(sections: readonly KnownSection[], timeline: string): readonly string[] {
  const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}{4,}/gu) ?? []
  const kept = new Set(readLayout(timeline).entries.flatMap(({ text }) => wordsIn(text)))
  return sections
    .flatMap(({ rows }) => splitParts(rows).flatMap(textsOf))
    .filter((text) => wordsIn(text).filter((word) => !kept.has(word)).length > 2)
    .filter((text) => !(zoneIn(text) && /\btimes?\b/i.test(text)))
}
