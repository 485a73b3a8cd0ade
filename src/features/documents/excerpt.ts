// Chooses what a reply shows of a runbook: whole sections with their warnings, and pages that end after a whole step.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { hasCommand, isStep, type Outline, type Piece, type Section, TIE, totalSize, trailOf } from './outline.ts'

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

const textOf = (outline: Outline, { start, textEnd }: Section): Piece[] => outline.slice(start, textEnd)
const acts = (piece: Piece): boolean => hasCommand(piece) || isStep(piece)

function onlyDescribes(outline: Outline, section: Section): boolean {
  const isNamed = trailOf(section).some(
    ({ heading }) => isAboutActing(heading) || isPrecondition(heading) || isNumbered(heading),
  )
  return !isNamed && !textOf(outline, section).some((piece) => acts(piece) || piece.isWarning)
}

const isNumbered = (heading: string): boolean =>
  /^(?:\p{L}{4,5} )?\d{1,2}(?:[.):]\D|[.):]?$| [-–—\p{Lu}])/u.test(heading)

/** How many of these pieces make a page. It ends with a section if it has something to do by then, or else with a step. */
function pageLength(pieces: readonly Piece[]): number {
  const breaks: { readonly at: number; readonly tie: number; readonly size: number; readonly hasActed: boolean }[] = []
  let [size, hasActed] = [0, false]
  for (const [at, piece] of pieces.entries()) {
    size += piece.size
    hasActed ||= acts(piece)
    if (size > ROOM.longest && breaks.some(({ tie }) => tie < TIE.introduction)) break
    breaks.push({ at: at + 1, tie: pieces[at + 1]?.tie ?? TIE.section, size, hasActed })
    if (size > 2 * ROOM.longest) break
  }
  const fitting = breaks.filter((each) => each.size <= ROOM.page)
  const loosest = Math.min(...breaks.map(({ tie }) => tie))
  const end =
    fitting.findLast((each) => each.at === pieces.length || (each.tie === TIE.section && each.hasActed)) ??
    fitting.findLast(({ tie, size }) => tie <= TIE.paragraph && size > ROOM.page / 3) ??
    breaks.find(({ tie, size }) => tie <= TIE.paragraph && size > ROOM.page) ??
    fitting.findLast(({ tie }) => tie <= Math.max(loosest, TIE.step)) ??
    breaks.find(({ tie }) => tie === loosest)
  return end?.at ?? 0
}

/** No page has more pieces, so nothing has to look further. */
const MOST_PIECES = 1000

function page(outline: Outline, candidates: readonly Piece[]): Excerpt {
  const pieces = candidates.slice(0, pageLength(candidates))
  const next = (pieces.at(-1)?.index ?? outline.length) + 1
  return { pieces, next: next < outline.length ? next : undefined }
}

/** Read on. */
export const pageFrom = (outline: Outline, start: number): Excerpt =>
  page(outline, outline.slice(start, start + MOST_PIECES))

/** The warnings among some pieces, each with all that is tied to it. */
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
    const introduces = section.level > 0 ? isShort || pieces.some(acts) : isShort && hasCommands
    if (trail.includes(section)) return isWhole && introduces ? pieces : warningsIn(pieces)
    const branch = trailOf(section).find((each) => !trail.includes(each))
    if (branch && isPrecondition(branch.heading)) return pieces
    // The top of a page may have a heading, such as "Overview".
    return at <= 1 && section.start <= (trail[0]?.textEnd ?? 0) && !pieces.some(acts) ? warningsIn(pieces) : []
  })
}

function withPreamble(outline: Outline, excerpt: Excerpt): Excerpt {
  const preamble = preambleOf(outline, excerpt.pieces[0]?.index ?? 0, excerpt.pieces.some(hasCommand))
  // If all that has to be read first is too long, the reply is its first page.
  if (totalSize(preamble) > ROOM.warnings && excerpt.pieces.some(hasCommand))
    return pageFrom(outline, preamble[0]?.index ?? 0)
  return totalSize(preamble) > ROOM.warnings ? excerpt : { ...excerpt, pieces: [...preamble, ...excerpt.pieces] }
}

/** Opens a document at a piece, which somebody has asked for although it may be inside a section. */
export function excerptAt(outline: Outline, index: number): Excerpt {
  let start = index
  while (
    start > 0 &&
    (outline[start] as Piece).tie >= TIE.step &&
    totalSize(outline.slice(start - 1, index + 1)) <= ROOM.page
  )
    start--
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

/** The section that has a piece, from its start, and what follows. */
export function sectionExcerpt(outline: Outline, index: number): Excerpt {
  const matching = outline[index]?.section
  if (!matching || totalSize(outline) <= ROOM.page) return { pieces: outline }
  const start = startOf(outline, matching)
  const rest = outline.slice(start, start + MOST_PIECES)
  const plain = page(outline, rest)
  const isSkippable = (section: Section): boolean =>
    section !== matching && section.start > start && section.end === section.textEnd && onlyDescribes(outline, section)
  const sections = [...new Set(rest.map(({ section }) => section))]
  const isDone = plain.pieces.some(acts) && outline[plain.next ?? 0]?.tie === TIE.section
  const skippable = new Set(plain.next === undefined || isDone ? [] : sections.filter(isSkippable))
  const shorter = page(
    outline,
    rest.filter(({ section }) => !skippable.has(section)),
  )
  const last = shorter.pieces.at(-1)?.index ?? 0
  const gains = shorter.pieces.some(
    (piece) => !plain.pieces.includes(piece) && (acts(piece) || isAboutActing(piece.section.heading)),
  )
  const leftOut = [...skippable].filter((section) => section.start < last).map(({ heading }) => heading)
  return withPreamble(outline, gains ? { ...shorter, leftOut } : plain)
}

/** How many steps of its last section an excerpt lacks. Undefined if it ends with a section. */
export function stepsAfter(outline: Outline, { next }: Excerpt): number | undefined {
  const piece = outline[next ?? outline.length]
  if (!piece) return undefined
  const { section } = piece
  if (piece.kind === 'heading' && isNumbered(section.heading)) {
    const later = outline.slice(piece.index, section.parent?.end)
    return later.filter(
      (each) => each.kind === 'heading' && each.section.parent === section.parent && isNumbered(each.section.heading),
    ).length
  }
  if (piece.kind === 'heading') return undefined
  const rest = outline.slice(piece.index, section.textEnd)
  return rest.filter(isStep).length || rest.filter(({ kind }) => kind === 'code').length
}
