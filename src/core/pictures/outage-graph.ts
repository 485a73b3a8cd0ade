// Draws the graph of an outage or a period as SVG: the share that failed over time. Nothing in it is told by colour alone.
//
// Times run from 0 at its left edge to 1 at its right.

import { fittedText, label, niceTicks, textWidth } from './svg.ts'

export interface GraphStretch {
  readonly from: number
  readonly to: number
}

export interface GraphMark {
  readonly at: number
  readonly text: string
}

export type GraphLine = readonly (GraphStretch & { readonly share: number })[]

export interface OutageGraph {
  readonly title: string
  /** What the shares are of, such as "Share of requests that failed". */
  readonly unit: string
  /** In order. A time that none of them covers has no share, which isn't the same as 0. */
  readonly steps: GraphLine
  /** With this, `steps` are only those of the slice with that name. */
  readonly slice?: { readonly name: string; readonly rest: GraphLine } | undefined
  readonly gaps: readonly GraphStretch[]
  /** When the outage ran, or may have. */
  readonly spells: readonly GraphStretch[]
  /** The labels of the outage's start and end, if it's of one, and of other times along the axis. */
  readonly edges: readonly [start: GraphMark, end: GraphMark] | readonly []
  readonly limits: readonly GraphMark[]
  readonly peak: (GraphMark & { readonly share: number }) | undefined
  /** Lines of the review, or a period's burns. Each is numbered in the plot, and written out below. */
  readonly marks: readonly GraphMark[]
}

const WIDTH = 720
const PLOT = { left: 84, right: 696, top: 140, bottom: 372 }
const FONT = 22
const ROW = 34
const RADIUS = 14
/** The baseline of the time axis' labels. */
const AXIS = PLOT.bottom + 32
const COLOURS = {
  back: '#111827',
  grid: '#374151',
  muted: '#9ca3af',
  text: '#e5e7eb',
  bad: '#f87171',
  mark: '#60a5fa',
  rest: '#5eead4',
}
/** A flat line would otherwise fill the plot with its noise. */
const LOWEST_TOP_PERCENT = 1

const x = (at: number): number => Math.round(10 * (PLOT.left + at * (PLOT.right - PLOT.left))) / 10
const clamp = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value))

/** The baseline of a row of text below the axis. */
const rowBase = (nth: number): number => AXIS + 10 + ROW * (nth + 1)

type Scale = (share: number) => number

const verticalLine = (left: number, style: string): string =>
  `<line x1="${left}" x2="${left}" y1="${PLOT.top}" y2="${PLOT.bottom}" stroke-width="2" ${style}/>`

/** Shades a stretch of time over the plot's whole height. */
const band = ({ from, to }: GraphStretch, style: string): string =>
  `<rect x="${x(from)}" y="${PLOT.top}" width="${Math.max(2, x(to) - x(from))}" height="${PLOT.bottom - PLOT.top}" ${style}/>`

/** Shades a stretch without data, and labels it "no data": level if there's room, turned if it's narrow, or not at all. */
function gapSvg(gap: GraphStretch): string {
  const left = x(gap.from)
  const right = x(gap.to)
  const middle = (left + right) / 2
  const centre = (PLOT.top + PLOT.bottom) / 2
  const turn = right - left < textWidth('no data', FONT) + 8 ? ` transform="rotate(-90 ${middle} ${centre})"` : ''
  const words = right - left < FONT ? '' : label(middle, centre + 7, 'no data', `text-anchor="middle"${turn}`)
  return band(gap, `fill="${COLOURS.muted}" opacity="0.35"`) + words
}

/** Turns steps into SVG paths, with one for each unbroken run, so that no line crosses a gap. */
function runsOf(steps: GraphLine, y: Scale): string[] {
  const runs: string[] = []
  for (const [nth, { from, to, share }] of steps.entries()) {
    const move = steps[nth - 1]?.to === from ? `${runs.pop()}V${y(share)}` : `M${x(from)} ${y(share)}`
    runs.push(`${move}H${x(to)}`)
  }
  return runs
}

const FAILING = `fill="none" stroke="${COLOURS.bad}" stroke-width="4" stroke-linejoin="round"`
const REST = `fill="none" stroke="${COLOURS.rest}" stroke-width="4" stroke-dasharray="9 6"`

/** Draws the impact over time as a line, with the area below it shaded. */
function impactSvg(steps: GraphLine, y: Scale): string {
  const runs = runsOf(steps, y)
  const areas = runs.map((run) => `${run}V${PLOT.bottom}H${Number.parseFloat(run.slice(1))}Z`)
  return `<path d="${areas.join('')}" fill="${COLOURS.bad}" opacity="0.3"/><path d="${runs.join('')}" ${FAILING}/>`
}

/** The line of the rest, and a key to both lines in the first row below the axis. */
function sliceSvg({ name, rest }: NonNullable<OutageGraph['slice']>, y: Scale): string {
  const key = (left: number, style: string, text: string): string =>
    `<path d="M${left} ${rowBase(0) - 7}h39" ${style}/>${label(left + 49, rowBase(0), text)}`
  const fitted = fittedText(name, FONT, WIDTH - 260)
  const keys = key(20, FAILING, fitted) + key(90 + textWidth(fitted, FONT), REST, 'the rest')
  return `<path d="${runsOf(rest, y).join('')}" ${REST}/>${keys}`
}

const halfWidthOf = ({ text }: GraphMark): number => textWidth(text, FONT) / 2 + 6
/** Moves the middle of a label just so far that all of it is inside the picture. */
const keepInside = (mark: GraphMark, middle: number): number =>
  clamp(middle, halfWidthOf(mark), WIDTH - halfWidthOf(mark))
const timeSvg = ({ text }: GraphMark, middle: number, style: string): string =>
  label(middle, AXIS, text, `text-anchor="middle" class="${style}"`)

const tickSvg = (tick: GraphMark): string =>
  verticalLine(x(tick.at), `stroke="${COLOURS.grid}"`) + timeSvg(tick, keepInside(tick, x(tick.at)), 'muted')

/**
 * Draws the time axis, with a line and a label at the outage's start and end. The start and the end of a short outage move apart. The
 * picture's own first and last time only show if there's room.
 */
function axisSvg({ edges: [start, end], limits }: OutageGraph): string {
  if (!start || !end) return limits.map(tickSvg).join('')
  const apart = halfWidthOf(start) + halfWidthOf(end)
  const lastX = keepInside(end, Math.max(x(end.at), (x(start.at) + x(end.at) + apart) / 2))
  const firstX = keepInside(start, Math.min(x(start.at), lastX - apart))
  const others = limits.map((limit) => {
    const middle = keepInside(limit, x(limit.at))
    const hasRoom =
      middle + halfWidthOf(limit) < firstX - halfWidthOf(start) ||
      middle - halfWidthOf(limit) > lastX + halfWidthOf(end)
    return hasRoom ? timeSvg(limit, middle, 'muted') : ''
  })
  const lines = [start, end].map(({ at }) => verticalLine(x(at), `stroke="${COLOURS.text}"`))
  return [...lines, timeSvg(start, firstX, 'strong'), timeSvg(end, lastX, 'strong'), ...others].join('')
}

/** Draws a dot at the highest impact, with its label above it, or below if there's no room. */
function peakSvg({ at, share, text }: NonNullable<OutageGraph['peak']>, y: Scale): string {
  const half = textWidth(text, FONT) / 2
  const middle = clamp(x(at), PLOT.left + half, PLOT.right - half)
  // The scale leaves no room above a peak of 100%.
  const base = y(share) - PLOT.top < FONT + 12 ? y(share) + FONT + 12 : y(share) - 14
  const halo = `stroke="${COLOURS.back}" stroke-width="6" paint-order="stroke"`
  return `<circle cx="${x(at)}" cy="${y(share)}" r="6" fill="${COLOURS.text}"/>${label(middle, base, text, `text-anchor="middle" class="strong" ${halo}`)}`
}

/** Draws a circle with a mark's number in it, counting from 1. */
const badge = (left: number, centre: number, nth: number): string =>
  `<circle cx="${left}" cy="${centre}" r="${RADIUS}" fill="${COLOURS.mark}"/>${label(left, centre + 7, `${nth + 1}`, 'text-anchor="middle" class="badge"')}`

/** Shortens a text to a width in pixels. It cuts at the end, since a sentence begins with what matters. */
function cutToWidth(text: string, width: number): string {
  if (textWidth(text, FONT) <= width) return text
  const characters = [...text].slice(0, 200)
  while (textWidth(`${characters.join('')}…`, FONT) > width) characters.pop()
  return `${characters.join('').trimEnd()}…`
}

/**
 * Draws a numbered badge above the plot for each mark, and its text in a row below. Badges that would overlap move apart, and each one's
 * line bends to its true time.
 */
function marksSvg(marks: readonly GraphMark[], firstRow: number): string {
  const pitch = 2 * RADIUS + 4
  const centre = PLOT.top - 2 * RADIUS
  let lastX = 0
  const drawn = marks.map(({ at, text }, nth) => {
    lastX = Math.min(Math.max(x(at), lastX + pitch), PLOT.right - (marks.length - 1 - nth) * pitch)
    const line = `<path d="M${lastX} ${centre + RADIUS}L${x(at)} ${PLOT.top}V${PLOT.bottom}" fill="none" stroke="${COLOURS.mark}" stroke-width="2" stroke-dasharray="4 5"/>`
    const row = rowBase(firstRow + nth)
    return line + badge(lastX, centre, nth) + badge(34, row - 7, nth) + label(58, row, cutToWidth(text, WIDTH - 58))
  })
  return drawn.join('')
}

/** Draws the horizontal line for one percentage, with its number. */
function gridLine(percent: number, y: number): string {
  const line = `<line x1="${PLOT.left}" x2="${PLOT.right}" y1="${y}" y2="${y}" stroke-width="2" stroke="${COLOURS.grid}"/>`
  return line + label(PLOT.left - 10, y + 7, `${percent}%`, 'text-anchor="end" class="muted"')
}

/** Draws the whole graph: its title, grid and axis, the impact over time, its peak, and the numbered marks. */
export function graphSvg(graph: OutageGraph): string {
  const { title, unit, steps, gaps, spells, peak, marks, slice } = graph
  const highest = Math.max(LOWEST_TOP_PERCENT, ...[...steps, ...(slice?.rest ?? [])].map(({ share }) => 100 * share))
  const ticks = niceTicks(0, Math.min(100, 1.15 * highest), false)
  const top = (ticks.at(-1) ?? 100) / 100
  const y: Scale = (share) => Math.round(10 * (PLOT.bottom - ((PLOT.bottom - PLOT.top) * share) / top)) / 10
  const keyRows = slice ? 1 : 0
  const rows = keyRows + marks.length
  const height = 20 + (rows > 0 ? rowBase(rows - 1) : AXIS)
  const parts = [
    `<rect width="${WIDTH}" height="${height}" fill="${COLOURS.back}"/>`,
    label(20, 40, fittedText(title, 28, WIDTH - 40), 'class="title"'),
    label(20, 74, unit, 'class="muted"'),
    ...spells.map((spell) => band(spell, `fill="${COLOURS.bad}" opacity="0.1"`)),
    ...ticks.map((tick) => gridLine(tick, y(tick / 100))),
    ...gaps.map(gapSvg),
    axisSvg(graph),
    marksSvg(marks, keyRows),
    impactSvg(steps, y),
    slice ? sliceSvg(slice, y) : '',
    peak ? peakSvg(peak, y) : '',
  ]
  const style = `text{font-family:Inter;font-size:${FONT}px;fill:${COLOURS.text}}.title{font-size:28px;font-weight:600}.strong{font-weight:600}.muted{fill:${COLOURS.muted}}.badge{font-size:19px;font-weight:600;fill:${COLOURS.back}}`
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}"><style>${style}</style>${parts.join('')}</svg>`
}
