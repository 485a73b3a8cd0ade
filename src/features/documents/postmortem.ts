// Chooses what a reply shows of a postmortem: its summary, cause and fix in its own words, and the line that matched.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { type Excerpt, ROOM } from './excerpt.ts'
import { type Outline, type Piece, TIE, totalSize, trailOf } from './outline.ts'
import { indentOf } from './paragraphs.ts'
import { headingsIn, splitProse } from './passages.ts'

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
function nameOf({ kind, text }: Piece): string {
  if (kind === 'table' || kind === 'code' || indentOf(text) > 0) return ''
  const name = headingsIn([{ kind, text }])[0] ?? /^[-* ]{0,2}\*\*([^*]+)\*\*:?$/.exec(text)?.[1] ?? ''
  return name.length <= LONGEST.name ? name : ''
}

function partFrom(outline: Outline, first: Piece): Piece[] {
  if (first.kind === 'heading') return outline.slice(first.index, first.section.end)
  const rest = outline.slice(first.index, first.section.textEnd)
  const end = rest.findIndex((piece) => piece !== first && (nameOf(piece) !== '' || /^[-* ]{0,2}\*\*/.test(piece.text)))
  return end < 0 ? rest : rest.slice(0, end)
}

/** A file may tell of several incidents, so the part that shares most headings with the match is taken. */
function findPart(outline: Outline, role: Role, matched: Piece): Piece[] {
  const trail = trailOf(matched.section)
  const nearness = ({ section }: Piece): number => trailOf(section).filter((each) => trail.includes(each)).length
  const named = outline.map((piece) => ({ piece, name: nameOf(piece) })).filter(({ name }) => name !== '')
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
const firstUnit = (pieces: readonly Piece[]): Piece[] =>
  pieces.slice(0, pieces.findIndex((piece, at) => at > 0 && piece.tie < TIE.warning) >>> 0)

/** A part's heading and the first sentences of its prose. */
function opening(part: readonly Piece[], room: number): Piece[] {
  const unit = firstUnit(part)
  if (totalSize(unit) <= room) return unit
  const taken: Piece[] = []
  for (const piece of unit) {
    if (piece.kind === 'code' || piece.kind === 'table') break
    const left = room - totalSize(taken)
    if (piece.size > left) {
      const [first] = splitProse({ kind: 'prose', text: piece.text }, Math.max(left, 200))
      return [...taken, { ...piece, text: first?.text ?? '', size: left }]
    }
    taken.push(piece)
  }
  return taken
}

/** Gives each part its opening, and then lets them grow in turn. A part that is cut short ends with "…". */
function shareRoom(parts: readonly (readonly Piece[])[], room: number): Piece[] {
  const shown = parts.map((): Piece[] => [])
  const bySize = [...parts.keys()].sort(
    (a, b) => totalSize(firstUnit(parts[a] ?? [])) - totalSize(firstUnit(parts[b] ?? [])),
  )
  for (const [place, at] of bySize.entries())
    shown[at] = opening(parts[at] ?? [], (room - totalSize(shown.flat())) / (parts.length - place))
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false
    for (const [at, pieces] of shown.entries()) {
      const part = parts[at] ?? []
      const unit = firstUnit(part.slice(pieces.length))
      const isWhole = pieces.at(-1) === part[pieces.length - 1]
      if (unit.length === 0 || !isWhole || totalSize([...shown.flat(), ...unit]) > room) continue
      pieces.push(...unit)
      hasGrown = true
    }
  }
  return shown.flatMap((pieces, at) => {
    const last = pieces.at(-1)
    if (!last || last === parts[at]?.at(-1)) return pieces
    if (last.kind === 'prose') return pieces.with(-1, { ...last, text: `${last.text} …` })
    return [...pieces, { ...last, kind: 'prose' as const, text: '…' }]
  })
}

/** The line that matched, with the sentence that introduces it. Of a long log, the reply's first line quotes enough. */
function matchedPart(outline: Outline, matched: Piece): Piece[] {
  if (matched.kind === 'heading') return []
  if (matched.kind === 'code' && matched.size > LONGEST.matchedCode) return []
  let start = matched.index
  while (matched.kind === 'code' && start > 0 && (outline[start] as Piece).tie >= TIE.warning) start--
  return [...outline.slice(start, matched.index), ...firstUnit(outline.slice(matched.index))].filter(
    (piece) => piece.kind !== 'code' || piece.size <= LONGEST.matchedCode,
  )
}

/**
 * Undefined if it has none of those parts.
 * @param asked a follow-up only asks for this one
 */
export function postmortemExcerpt(outline: Outline, index: number, asked?: Role): Excerpt | undefined {
  const matched = outline[index]
  if (!matched) return undefined
  const only = asked ? findPart(outline, asked, matched) : []
  if (only.length > 0) return { pieces: shareRoom([only], ROOM.page) }
  if (totalSize(outline) <= ROOM.page) return { pieces: outline }
  const [fix = [], cause = [], summary = []] = (['fix', 'cause', 'summary'] as const).map((role) =>
    findPart(outline, role, matched),
  )
  if (fix.length + cause.length + summary.length === 0) return undefined
  const introduction = outline.slice(0, outline[0]?.section.level === 0 ? outline[0].section.textEnd : 0)
  // One part may be inside another, as a cause under the summary's heading.
  const taken = new Set<Piece>()
  const parts = [fix, cause, summary.length > 0 ? summary : introduction].map((part) =>
    part.filter((piece) => !taken.has(piece) && taken.add(piece)),
  )
  const withMatch = (line: readonly Piece[]): Piece[] =>
    shareRoom(
      [...parts, line].filter((part) => part.length > 0),
      ROOM.page,
    )
  const withoutMatch = withMatch([])
  if (withoutMatch.some((piece) => piece.index === index)) return { pieces: withoutMatch.sort(byIndex) }
  // Without a section for the fix, the timeline tells it after the line that matched.
  const sequel = fix.length === 0 && !taken.has(matched) ? outline.slice(index + 1, index + 20) : []
  const line = matchedPart(outline, matched)
  const pieces = withMatch([
    ...new Set([...line, ...sequel.filter((piece) => piece.kind !== 'code' && !taken.has(piece))]),
  ])
  return { pieces: pieces.filter((piece, at) => pieces.findIndex((each) => isSame(each, piece)) === at).sort(byIndex) }
}

const isSame = (a: Piece, b: Piece): boolean => a.index === b.index && a.kind === b.kind
const byIndex = (a: Piece, b: Piece): number => a.index - b.index
