// Draws a chart as SVG: bars or lines, with a legend if there are several series.
//
// It's light on dark, whatever is around it, and series differ by dash and label as well as by colour. A phone shows it at half its
// width, so the text is twice as large as it would have to be.

import type { ChartData } from '../reply.ts'
import { label, niceTicks } from './svg.ts'

const WIDTH = 720
const HEIGHT = 440
const MARGIN = { top: 92, right: 24, bottom: 56, left: 84 }
const PLOT_WIDTH = WIDTH - MARGIN.left - MARGIN.right
/** Below the labels of the x axis, if there are several series. */
const LEGEND = 36
const COLOURS = ['#60a5fa', '#fbbf24', '#34d399', '#f472b6', '#a78bfa', '#f87171']
const DASHES = ['', '8 4', '2 4', '12 4 2 4', '4 4', '1 3']
/** Width of a character of the labels, on average. */
const CHARACTER = 12.5
/** Characters of a label of the x axis. */
const LONGEST_LABEL = 12
/** Below zero: overspent. */
const BELOW = '#f87171'

const colourOf = (series: number) => COLOURS[series % COLOURS.length]
const dashesOf = (series: number) => DASHES[series % DASHES.length]
const shorten = (text: string, most: number): string =>
  [...text].length > most ? `${[...text].slice(0, most - 1).join('')}…` : text
const formatValue = (value: number): string =>
  Number.isInteger(value) ? String(value) : String(Number(value.toPrecision(3)))

type Scale = (value: number) => number

/** Where values are drawn: `x` takes a label's index, and `y` a value. Each label has a slot of that many pixels. */
interface Plot {
  readonly x: Scale
  readonly y: Scale
  readonly slot: number
}

/** Draws a chart with its title, grid, labels and legend, and its series as bars or lines. */
export function chartSvg(chart: ChartData): string {
  const { series, shape, stepped } = chart
  const labels = stepped ? [] : chart.labels
  const values = series.flatMap((each) => each.values)
  const ticks = niceTicks(Math.min(0, ...values), Math.max(0, ...values), values.every(Number.isInteger))
  const low = ticks[0] ?? 0
  const high = ticks.at(-1) ?? 1
  const bottom = MARGIN.bottom + (series.length > 1 ? LEGEND : 0)
  const plotHeight = HEIGHT - MARGIN.top - bottom
  const slot = PLOT_WIDTH / Math.max(1, labels.length)
  const plot: Plot = {
    slot,
    x: (at) => MARGIN.left + slot * (at + 0.5),
    y: (value) => MARGIN.top + plotHeight * (1 - (value - low) / (high - low || 1)),
  }
  const drawn = series.map(({ values }, index) => {
    if (stepped) return steppedLine(stepped, plot.y)
    return shape === 'bar' ? drawBars(values, index, series.length, plot) : drawLine(values, index, plot)
  })
  const parts = [
    `<rect width="${WIDTH}" height="${HEIGHT}" fill="#111827"/>`,
    label(20, 38, shorten(chart.title, 40), 'class="title"'),
    ...ticks.map((tick) => gridLine(tick, plot.y(tick))),
    label(20, MARGIN.top - 22, chart.unit, 'class="unit"'),
    ...axisLabels(labels, HEIGHT - bottom + 34, plot),
    ...drawn,
    ...(series.length > 1 ? legend(series.map(({ name }) => name)) : []),
  ]
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${HEIGHT}" viewBox="0 0 ${WIDTH} ${HEIGHT}"><style>text{font-family:Inter;font-size:23px;fill:#e5e7eb}.title{font-size:28px;font-weight:600}.unit{fill:#9ca3af}</style>${parts.join('')}</svg>`
}

/** Draws the horizontal line for one value of the y axis, with its number. */
function gridLine(tick: number, y: number): string {
  const colour = tick === 0 ? '#9ca3af' : '#374151'
  const rule = `<line x1="${MARGIN.left}" x2="${WIDTH - MARGIN.right}" y1="${y}" y2="${y}" stroke-width="2" stroke="${colour}"/>`
  return rule + label(MARGIN.left - 12, y + 8, formatValue(tick), 'text-anchor="end"')
}

/** Draws the labels of the x axis. Labels that would overlap are thinned out to every second, third and so on. */
function axisLabels(texts: readonly string[], base: number, { x, slot }: Plot): string[] {
  const longest = Math.min(LONGEST_LABEL, Math.max(...texts.map((text) => [...text].length)))
  const every = Math.ceil(((longest + 1.5) * CHARACTER) / slot)
  return texts.flatMap((text, at) =>
    at % every === 0 ? label(x(at), base, shorten(text, LONGEST_LABEL), 'text-anchor="middle"') : [],
  )
}

/** The bars of one series, which share each slot with those of the others. */
function drawBars(values: readonly number[], index: number, seriesCount: number, { x, y, slot }: Plot): string {
  const width = (slot * 0.7) / seriesCount
  const hasRoom = values.every((value) => formatValue(value).length * CHARACTER <= width)
  const drawn = values.map((value, at) => {
    const left = x(at) - slot * 0.35
    const top = Math.min(y(value), y(0))
    const height = Math.max(y(value), y(0)) - top
    const bar = `<rect x="${left + index * width}" y="${top}" width="${Math.max(1, width - 1)}" height="${height}" fill="${value < 0 ? BELOW : colourOf(index)}"/>`
    if (!hasRoom) return bar
    const middle = left + (index + 0.5) * width
    // The value stands inside a tall bar, and above a short one.
    if (height > 36)
      return bar + label(middle, top + 26, formatValue(value), 'style="fill:#111827" text-anchor="middle"')
    return bar + label(middle, top - 8, formatValue(value), 'text-anchor="middle"')
  })
  return drawn.join('')
}

function drawLine(values: readonly number[], index: number, { x, y }: Plot): string {
  const points = values.map((value, at) => `${x(at)},${y(value)}`).join(' ')
  return `<polyline points="${points}" fill="none" stroke="${colourOf(index)}" stroke-width="4" stroke-dasharray="${dashesOf(index)}"/>`
}

type Stepped = NonNullable<ChartData['stepped']>

/** The x of a time, which runs from 0 to 1. */
const xOfTime: Scale = (at) => MARGIN.left + at * PLOT_WIDTH

/** Draws a budget as a line that steps down with each outage, above its dates. It's red below zero. */
function steppedLine(stepped: Stepped, y: Scale): string {
  const { axis, start, steps } = stepped
  const falls = steps.map(({ at, value }) => `H${xOfTime(at)}V${y(value)}`).join('')
  const path = `M${xOfTime(0)} ${y(start)}${falls}H${xOfTime(1)}`
  const zero = y(0)
  const side = (id: string, colour: string | undefined, top: number, height: number): string =>
    `<clipPath id="${id}"><rect y="${top}" width="${WIDTH}" height="${height}"/></clipPath><g clip-path="url(#${id})"><path d="${path}V${zero}H${xOfTime(0)}" fill="${colour}" opacity="0.2"/><path d="${path}" fill="none" stroke="${colour}" stroke-width="5"/></g>`
  const dates = axis.map((date, index) => {
    const at = index / (axis.length - 1)
    return label(xOfTime(at), HEIGHT - 16, date, `class="unit" text-anchor="${anchorAt(at)}"`)
  })
  return [
    side('side0', COLOURS[0], 0, zero),
    side('side1', BELOW, zero, HEIGHT),
    ...stepMarks(stepped, y),
    ...dates,
  ].join('')
}

/** Aligns a date on the time axis, which runs from 0 to 1, so that the first and the last stay inside the picture. */
function anchorAt(time: number): string {
  if (time === 0) return 'start'
  return time === 1 ? 'end' : 'middle'
}

/** A dot for each step that has a label. The largest steps are labelled first, each wherever there's room beside it. */
function stepMarks({ start, steps }: Stepped, y: Scale): string[] {
  type Spot = { left: number; right: number; base: number }
  const taken: Spot[] = []
  const isFree = ({ left, right, base }: Spot): boolean =>
    left > MARGIN.left &&
    right < WIDTH &&
    !taken.some((other) => other.left < right && left < other.right && Math.abs(other.base - base) < 26)
  return steps
    .map((step, index) => ({ ...step, top: y(steps[index - 1]?.value ?? start), bottom: y(step.value) }))
    .filter(({ label }) => label !== '')
    .sort((a, b) => b.bottom - b.top - (a.bottom - a.top))
    .map(({ at, label: text, top, bottom }) => {
      const x = xOfTime(at)
      const width = text.length * CHARACTER
      // The line only falls, so there's nothing of it to the upper right and the lower left of a step.
      const upperRight = { left: x + 12, right: x + 12 + width, base: bottom - 12 }
      const lowerLeft = { left: x - 8 - width, right: x - 8, base: Math.max(bottom, top + 28) }
      const spot = [upperRight, lowerLeft].find(isFree)
      const dot = `<circle cx="${x}" cy="${bottom}" r="6" fill="#e5e7eb"/>`
      if (!spot) return dot
      taken.push(spot)
      return dot + label(spot.left, spot.base, text)
    })
}

/** Draws the series' names beside each other, each after a sample of its line. */
function legend(names: readonly string[]): string[] {
  const room = Math.floor(PLOT_WIDTH / names.length / CHARACTER) - 4
  let at = MARGIN.left
  return names.map((name, index) => {
    const shown = shorten(name, Math.max(6, room))
    const from = at
    at += 64 + [...shown].length * CHARACTER
    const sample = `<line x1="${from}" x2="${from + 32}" y1="${HEIGHT - 24}" y2="${HEIGHT - 24}" stroke="${colourOf(index)}" stroke-width="6" stroke-dasharray="${dashesOf(index)}"/>`
    return sample + label(from + 40, HEIGHT - 16, shown)
  })
}
