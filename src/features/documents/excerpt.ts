// Chooses what a reply shows: a runbook's whole sections with their warnings, or a postmortem's summary, cause and fix.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { hasCommand, isStep, type Outline, type Piece, type Section, TIE, totalSize, trailOf } from './outline.ts'
import { indentOf } from './paragraphs.ts'
import { headingsIn, splitProse } from './passages.ts'

export interface Excerpt {
  /** In the order of the page. */
  readonly pieces: readonly Piece[]
  /** The index of the piece that Read on starts with. */
  readonly next?: number | undefined
  /** The headings of the sections that it skips. */
  readonly leftOut?: readonly string[]
  /** It starts inside a section, after text that hasn't been shown. */
  readonly isMidway?: boolean
}

/** In characters. A page is only longer than `page` to keep a step whole, or by the warnings that go before it. */
export const ROOM = { page: 1800, longest: 3600, warnings: 2400, introduction: 500 }

const isPrecondition =
  hasAnyOf(`prerequisite, prerequisites, pre requisites, pre requisite, prereqs, precondition, preconditions, requirements,
  before, preparation, prepare, warning, warnings, caution, danger, important, safety, read first, read this`)
const isAboutActing =
  hasAnyOf(`mitigation, mitigate, fix, fixing, resolution, resolve, remediation, solution, workaround, action, actions,
  steps, step, procedure, diagnosis, troubleshooting, recovery, rollback, verify, verification, escalation, what to do, how to`)

const ownPieces = (outline: Outline, { start, textEnd }: Section): Piece[] => outline.slice(start, textEnd)
const isInstruction = (piece: Piece): boolean => hasCommand(piece) || isStep(piece)

function onlyDescribes(outline: Outline, section: Section): boolean {
  const isNamed = trailOf(section).some(
    ({ heading }) => isAboutActing(heading) || isPrecondition(heading) || isNumbered(heading),
  )
  return !isNamed && !ownPieces(outline, section).some((piece) => isInstruction(piece) || piece.isWarning)
}

/** Such as "2. Restart" or "Step 3". */
const isNumbered = (heading: string): boolean =>
  /^(?:\p{L}{4,5} )?\d{1,2}(?:[.):]\D|[.):]?$| [-–—\p{Lu}])/u.test(heading)

/** How many of these pieces make a page. It ends with a section if it has something to do by then, or else with a step. */
function pageLength(pieces: readonly Piece[]): number {
  const breaks: {
    readonly at: number
    readonly tie: number
    readonly size: number
    readonly hasInstruction: boolean
  }[] = []
  let size = 0
  let hasInstruction = false
  for (const [at, piece] of pieces.entries()) {
    size += piece.size
    hasInstruction ||= isInstruction(piece)
    // A page only grows beyond the longest size while every break so far would part a piece from its introduction.
    if (size > ROOM.longest && breaks.some(({ tie }) => tie < TIE.introduction)) break
    breaks.push({ at: at + 1, tie: pieces[at + 1]?.tie ?? TIE.section, size, hasInstruction })
    if (size > 2 * ROOM.longest) break
  }
  const fitting = breaks.filter((each) => each.size <= ROOM.page)
  const loosest = Math.min(...breaks.map(({ tie }) => tie))
  // The best end comes first: a section's, a paragraph's that fills a third of the page, the first paragraph's beyond the page,
  // a step's that fits, and at last the loosest tie anywhere.
  const end =
    fitting.findLast((each) => each.at === pieces.length || (each.tie === TIE.section && each.hasInstruction)) ??
    fitting.findLast(({ tie, size }) => tie <= TIE.paragraph && size > ROOM.page / 3) ??
    breaks.find(({ tie, size }) => tie <= TIE.paragraph && size > ROOM.page) ??
    fitting.findLast(({ tie }) => tie <= Math.max(loosest, TIE.step)) ??
    breaks.find(({ tie }) => tie === loosest)
  return end?.at ?? 0
}

/** No page has more pieces, so nothing has to look further. */
const MOST_PIECES = 1000

function firstPage(outline: Outline, candidates: readonly Piece[]): Excerpt {
  const pieces = candidates.slice(0, pageLength(candidates))
  const next = (pieces.at(-1)?.index ?? outline.length) + 1
  return { pieces, next: next < outline.length ? next : undefined }
}

/** The page that Read on shows. */
export const pageFrom = (outline: Outline, start: number): Excerpt =>
  firstPage(outline, outline.slice(start, start + MOST_PIECES))

/** The warnings among some pieces, each with the whole step that it's tied to. */
function warningsIn(pieces: readonly Piece[]): Piece[] {
  let step = 0
  const steps = Map.groupBy(pieces, ({ tie }) => (tie < TIE.step ? ++step : step))
  return [...steps.values()].filter((each) => each.some(({ isWarning }) => isWarning)).flat()
}

/** What somebody has to have read before `start`: the page's warnings and preconditions, and what introduces the section. */
function preambleOf(outline: Outline, start: number, hasCommands: boolean): Piece[] {
  const trail = trailOf(outline[start]?.section)
  const earlier = Map.groupBy(outline.slice(0, start), ({ section }) => section)
  return [...earlier].flatMap(([section, pieces], at) => {
    const isWhole = pieces.length === section.textEnd - section.start && totalSize(pieces) <= ROOM.page
    const isShort = totalSize(pieces) <= ROOM.introduction
    // A page's first lines may say what its commands are for, or warn in words that no list has.
    const introduces = section.level > 0 ? isShort || pieces.some(isInstruction) : isShort && hasCommands
    if (trail.includes(section)) return isWhole && introduces ? pieces : warningsIn(pieces)
    const branch = trailOf(section).find((each) => !trail.includes(each))
    if (branch && isPrecondition(branch.heading)) return pieces
    // The top of a page may have a heading, such as "Overview".
    const isTopOfPage = at <= 1 && section.start <= (trail[0]?.textEnd ?? 0)
    return isTopOfPage && !pieces.some(isInstruction) ? warningsIn(pieces) : []
  })
}

function withPreamble(outline: Outline, excerpt: Excerpt): Excerpt {
  const hasCommands = excerpt.pieces.some(hasCommand)
  const preamble = preambleOf(outline, excerpt.pieces[0]?.index ?? 0, hasCommands)
  if (totalSize(preamble) <= ROOM.warnings) return { ...excerpt, pieces: [...preamble, ...excerpt.pieces] }
  // If all that has to be read before a command is too long, the reply is its first page.
  return hasCommands ? pageFrom(outline, preamble[0]?.index ?? 0) : excerpt
}

/** Opens a document at a piece, which somebody has asked for although it may be inside a section. */
export function excerptAt(outline: Outline, index: number): Excerpt {
  const isTiedBack = (at: number): boolean => at > 0 && (outline[at] as Piece).tie >= TIE.step
  let start = index
  while (isTiedBack(start) && totalSize(outline.slice(start - 1, index + 1)) <= ROOM.page) start--
  return { ...withPreamble(outline, pageFrom(outline, start)), isMidway: start !== outline[start]?.section.start }
}

/** Where to start for a section. A numbered one needs those before it, and a short section is shown with all of its parts. */
function startOf(outline: Outline, section: Section): number {
  const { parent } = section
  if (!parent) return 0
  if (parent.level > 0 && totalSize(outline.slice(parent.start, parent.end)) <= ROOM.page)
    return startOf(outline, parent)
  const step = trailOf(section).find(({ heading }) => isNumbered(heading))
  const first =
    step && outline.find((piece) => piece.section.parent === step.parent && isNumbered(piece.section.heading))
  return first?.index ?? section.start
}

/** The section that has a piece, and what follows. It skips sections that only describe, if that brings instructions onto the page. */
export function sectionExcerpt(outline: Outline, index: number): Excerpt {
  const matching = outline[index]?.section
  if (!matching || totalSize(outline) <= ROOM.page) return { pieces: outline }
  const start = startOf(outline, matching)
  const following = outline.slice(start, start + MOST_PIECES)
  const unskipped = firstPage(outline, following)
  const isSkippable = (section: Section): boolean =>
    section !== matching &&
    section.start > start &&
    section.end === section.textEnd &&
    onlyDescribes(outline, section)
  const sections = [...new Set(following.map(({ section }) => section))]
  // Nothing is skipped if the page already has instructions and ends with a section.
  const isDone = unskipped.pieces.some(isInstruction) && outline[unskipped.next ?? 0]?.tie === TIE.section
  const skippable = new Set(unskipped.next === undefined || isDone ? [] : sections.filter(isSkippable))
  const kept = following.filter(({ section }) => !skippable.has(section))
  const shorter = firstPage(outline, kept)
  const last = shorter.pieces.at(-1)?.index ?? 0
  const bringsInstructions = shorter.pieces.some(
    (piece) => !unskipped.pieces.includes(piece) && (isInstruction(piece) || isAboutActing(piece.section.heading)),
  )
  const leftOut = [...skippable].filter((section) => section.start < last).map(({ heading }) => heading)
  return withPreamble(outline, bringsInstructions ? { ...shorter, leftOut } : unskipped)
}

/** How many steps of its last section an excerpt lacks. Undefined if it ends with a section. */
export function stepsAfter(outline: Outline, { next }: Excerpt): number | undefined {
  const piece = outline[next ?? outline.length]
  if (!piece) return undefined
  const { section } = piece
  if (piece.kind === 'heading' && isNumbered(section.heading)) {
    const headings = outline.slice(piece.index, section.parent?.end).filter(({ kind }) => kind === 'heading')
    return headings.filter((later) => later.section.parent === section.parent && isNumbered(later.section.heading))
      .length
  }
  if (piece.kind === 'heading') return undefined
  const rest = outline.slice(piece.index, section.textEnd)
  return rest.filter(isStep).length || rest.filter(({ kind }) => kind === 'code').length
}

export type Role = 'summary' | 'cause' | 'fix'

/** What each part may be called, the usual names first. */
const NAMES: Readonly<Record<Role, readonly ((name: string) => boolean)[]>> = {
  fix: [
    'resolution, fix, fixed, solution, resolved it',
    'mitigation, remediation, recovery, workaround',
    'conclusion',
  ].map(hasAnyOf),
  cause: ['cause, causes, why it happened', 'went wrong, contributing factors, trigger, analysis, diagnosis'].map(
    hasAnyOf,
  ),
  summary: ['summary, tl dr, tldr, what happened', 'overview, description, impact', 'background'].map(hasAnyOf),
}
/** In characters. */
const LONGEST = { name: 40, matchedCode: 400 }

/** A heading, or the label that a paragraph starts with. */
function labelOf({ kind, text }: Piece): string {
  if (kind === 'table' || kind === 'code' || indentOf(text) > 0) return ''
  const name = headingsIn([{ kind, text }])[0] ?? /^[-* ]{0,2}\*\*([^*]+)\*\*:?$/.exec(text)?.[1] ?? ''
  return name.length <= LONGEST.name ? name : ''
}

/** The pieces under a heading, or from a label up to the next one. */
function partFrom(outline: Outline, first: Piece): Piece[] {
  if (first.kind === 'heading') return outline.slice(first.index, first.section.end)
  const rest = outline.slice(first.index, first.section.textEnd)
  const end = rest.findIndex(
    (piece) => piece !== first && (labelOf(piece) !== '' || /^[-* ]{0,2}\*\*/.test(piece.text)),
  )
  return end < 0 ? rest : rest.slice(0, end)
}

/** A file may tell of several incidents, so the part that shares most headings with the match is taken. */
function findPart(outline: Outline, role: Role, matched: Piece): Piece[] {
  const trail = trailOf(matched.section)
  const nearness = ({ section }: Piece): number => trailOf(section).filter((each) => trail.includes(each)).length
  const named = outline.map((piece) => ({ piece, name: labelOf(piece) })).filter(({ name }) => name !== '')
  for (const isNamed of NAMES[role]) {
    const starts = named.filter(({ name }) => isNamed(name)).map(({ piece }) => piece)
    for (const start of starts.sort((a, b) => nearness(b) - nearness(a)).slice(0, 5)) {
      const part = partFrom(outline, start)
      if (part.some(({ kind }) => kind !== 'heading')) return part
    }
  }
  return []
}

/** The first pieces that mustn't be parted. */
function firstTiedPieces(pieces: readonly Piece[]): Piece[] {
  const end = pieces.findIndex((piece, at) => at > 0 && piece.tie < TIE.warning)
  return pieces.slice(0, end < 0 ? undefined : end)
}

/** A part's heading and the first sentences of its prose. */
function openingOf(part: readonly Piece[], room: number): Piece[] {
  const unit = firstTiedPieces(part)
  if (totalSize(unit) <= room) return unit
  const taken: Piece[] = []
  for (const piece of unit) {
    if (piece.kind === 'code' || piece.kind === 'table') break
    const roomLeft = room - totalSize(taken)
    if (piece.size > roomLeft) {
      const [first] = splitProse({ kind: 'prose', text: piece.text }, Math.max(roomLeft, 200))
      return [...taken, { ...piece, text: first?.text ?? '', size: roomLeft }]
    }
    taken.push(piece)
  }
  return taken
}

/** Fits several parts into one page: each gets its opening, the smallest first, and then they grow in turn. */
function shareRoom(parts: readonly (readonly Piece[])[], room: number): Piece[] {
  const shown = parts.map((): Piece[] => [])
  const openingSize = (at: number): number => totalSize(firstTiedPieces(parts[at] ?? []))
  const bySize = [...parts.keys()].sort((a, b) => openingSize(a) - openingSize(b))
  for (const [place, at] of bySize.entries())
    shown[at] = openingOf(parts[at] ?? [], (room - totalSize(shown.flat())) / (parts.length - place))
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false
    for (const [at, pieces] of shown.entries()) {
      const part = parts[at] ?? []
      const unit = firstTiedPieces(part.slice(pieces.length))
      const isWhole = pieces.at(-1) === part[pieces.length - 1]
      if (unit.length === 0 || !isWhole || totalSize([...shown.flat(), ...unit]) > room) continue
      pieces.push(...unit)
      hasGrown = true
    }
  }
  return shown.flatMap((pieces, at) => withEllipsisIfCut(pieces, parts[at] ?? []))
}

function withEllipsisIfCut(shown: Piece[], whole: readonly Piece[]): Piece[] {
  const last = shown.at(-1)
  if (!last || last === whole.at(-1)) return shown
  if (last.kind === 'prose') return shown.with(-1, { ...last, text: `${last.text} …` })
  return [...shown, { ...last, kind: 'prose', text: '…' }]
}

/** The line that matched, with the sentence that introduces it. Of a long log, the reply's first line quotes enough. */
function matchedPart(outline: Outline, matched: Piece): Piece[] {
  if (matched.kind === 'heading') return []
  if (matched.kind === 'code' && matched.size > LONGEST.matchedCode) return []
  let start = matched.index
  while (matched.kind === 'code' && start > 0 && (outline[start] as Piece).tie >= TIE.warning) start--
  const pieces = [...outline.slice(start, matched.index), ...firstTiedPieces(outline.slice(matched.index))]
  return pieces.filter((piece) => piece.kind !== 'code' || piece.size <= LONGEST.matchedCode)
}

/** A postmortem's summary, cause and fix (or only the `asked` one), and the line that matched. Undefined if it has none. */
export function postmortemExcerpt(outline: Outline, index: number, asked?: Role): Excerpt | undefined {
  const matched = outline[index]
  if (!matched) return undefined
  const only = asked ? findPart(outline, asked, matched) : []
  if (only.length > 0) return { pieces: shareRoom([only], ROOM.page) }
  if (totalSize(outline) <= ROOM.page) return { pieces: outline }
  const fix = findPart(outline, 'fix', matched)
  const cause = findPart(outline, 'cause', matched)
  const summary = findPart(outline, 'summary', matched)
  if (fix.length + cause.length + summary.length === 0) return undefined
  const introduction = outline.slice(0, outline[0]?.section.level === 0 ? outline[0].section.textEnd : 0)
  // One part may be inside another, as a cause under the summary's heading.
  const taken = new Set<Piece>()
  const parts = [fix, cause, summary.length > 0 ? summary : introduction].map((part) =>
    part.filter((piece) => !taken.has(piece) && taken.add(piece)),
  )
  const foundParts = parts.filter((part) => part.length > 0)
  const withoutMatch = shareRoom(foundParts, ROOM.page)
  if (withoutMatch.some((piece) => piece.index === index)) return { pieces: withoutMatch.sort(byIndex) }
  // Without a section for the fix, the timeline tells it after the line that matched.
  const sequel = fix.length === 0 && !taken.has(matched) ? outline.slice(index + 1, index + 20) : []
  const untaken = sequel.filter((piece) => piece.kind !== 'code' && !taken.has(piece))
  const match = [...new Set([...matchedPart(outline, matched), ...untaken])]
  const pieces = shareRoom(match.length > 0 ? [...foundParts, match] : foundParts, ROOM.page)
  return {
    pieces: pieces.filter((piece, at) => pieces.findIndex((each) => isSame(each, piece)) === at).sort(byIndex),
  }
}

const isSame = (a: Piece, b: Piece): boolean => a.index === b.index && a.kind === b.kind
const byIndex = (a: Piece, b: Piece): number => a.index - b.index
