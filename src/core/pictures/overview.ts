// Draws the picture of a period as SVG: a bar for each SLO, and a strip of days. Words, signs and stripes repeat all that its colours say.
//
// A phone shows it at half its width, so its text is large.

import { fittedText, literal, textWidth } from './svg.ts'

export interface OverviewRow {
  readonly name: string
  readonly result: string
  readonly tone: 'good' | 'unsure' | 'bad' | 'none'
  /** The bar in words. */
  readonly figures: string
  /** What was spent, where 1 is the whole budget. A row without it has no bar. */
  readonly used?: number
}

export interface OverviewDay {
  /** Such as "3 May". */
  readonly label: string
  readonly dayOfMonth: number
  /** It's `unknown` before the record begins, and after today. */
  readonly state: 'outage' | 'quiet' | 'unknown'
}

export interface Overview {
  readonly title: string
  readonly rows: readonly OverviewRow[]
  /** Empty unless rows are left out. */
  readonly rowsNote: string
  readonly daysTitle: string
  readonly days: readonly OverviewDay[]
}

const WIDTH = 720
const LEFT = 24
const RIGHT = WIDTH - LEFT
const BAR_WIDTH = 430
const BAR_HEIGHT = 22
const RESULT_LEFT = 486
const ROWS_TOP = 104
const ROW_HEIGHT = 76
const STRIP_HEIGHT = 140
const NAME_SIZE = 23
const TEXT_SIZE = 20

const BACKGROUND = '#111827'
const TRACK = '#374151'
const MUTED = '#b6bdc9'
const BRIGHT = '#f9fafb'
const QUIET = '#566173'
const OUTAGE = '#fdba74'

/** Each sign is a path in a box of 16 by 16. */
const TONES: Record<OverviewRow['tone'], { readonly bar: string; readonly text: string; readonly sign: string }> = {
  good: { bar: '#3b82f6', text: '#93c5fd', sign: 'M1 9l5 5 9-12' },
  unsure: { bar: '#b8860b', text: '#fcd34d', sign: 'M4 4c0-5 9-5 9 0 0 3-5 3-5 6m0 5v.5' },
  bad: { bar: '#ef4444', text: '#fca5a5', sign: 'M2 2l12 12m0-12l-12 12' },
  none: { bar: TRACK, text: MUTED, sign: 'M2 8h12' },
}

/** The scale ends between these multiples of the budget, so that one bad SLO doesn't squash the others. */
const SHORTEST_SCALE = 1.1
const LONGEST_SCALE = 3
/** With more days than this, a day is too narrow for its number. */
const MOST_NUMBERED_DAYS = 31

/** Turns a share of the budget into x. */
type Scale = (share: number) => number

const label = (x: number, y: number, text: string, style = ''): string =>
  `<text x="${x}" y="${y}" style="${style}">${literal(text)}</text>`

const box = (x: number, y: number, width: number, height: number, fill: string): string =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" fill="${fill}"/>`

const stroke = (path: string, colour = BRIGHT, width = 3): string =>
  `<path d="${path}" fill="none" stroke="${colour}" stroke-width="${width}" stroke-linecap="round" stroke-linejoin="round"/>`

const groupAt = (x: number, y: number, parts: readonly string[]): string =>
  `<g transform="translate(${x} ${y})">${parts.join('')}</g>`

const strong = (size: number, colour = BRIGHT): string => `font-size:${size}px;font-weight:600;fill:${colour}`

/** Makes the scale that turns a part of the budget into pixels, so that the longest bar fits, up to three budgets. */
function scaleFor(bars: readonly number[]): Scale {
  const end = Math.min(LONGEST_SCALE, Math.max(SHORTEST_SCALE, ...bars))
  return (share) => BAR_WIDTH * Math.min(1, share / end)
}

const MIDDLE = BAR_HEIGHT / 2
const budgetMark = (x: number): string => box(x - 1.5, -6, 3, BAR_HEIGHT + 12, BRIGHT)
const stripes = (x: number, width: number): string => box(x, 0, width, BAR_HEIGHT, 'url(#stripes)')

/** Draws one SLO's bar: its budget, what's used of it, stripes beyond the budget, and an arrow if it runs off the scale. */
function barParts(used: number, colour: string, x: Scale): string[] {
  const parts = [box(0, 0, x(1), BAR_HEIGHT, TRACK)]
  if (used > 0) parts.push(box(0, 0, Math.max(3, x(used)), BAR_HEIGHT, colour))
  if (used > 1) parts.push(stripes(x(1), x(used) - x(1)))
  if (used > LONGEST_SCALE) parts.push(stroke(`M${BAR_WIDTH + 4} ${MIDDLE - 8}l8 8-8 8`))
  return [...parts, budgetMark(x(1))]
}

/** Draws one SLO's row: its name and figures, its bar, and its result with a sign. */
function rowParts({ name, result, tone, figures, used }: OverviewRow, x: Scale): string[] {
  const look = TONES[tone]
  const shownName = fittedText(name, NAME_SIZE, RIGHT - LEFT - textWidth(figures, TEXT_SIZE) - 14)
  return [
    `<text x="${LEFT}" y="22"><tspan style="${strong(NAME_SIZE)}">${literal(shownName)}</tspan><tspan dx="14">${literal(figures)}</tspan></text>`,
    groupAt(LEFT, 36, used === undefined ? [stroke(`M0 ${MIDDLE}H${x(1)}`, TRACK, 2)] : barParts(used, look.bar, x)),
    groupAt(RESULT_LEFT, 39, [stroke(look.sign, look.text), label(26, 16, result, strong(22, look.text))]),
  ]
}

/** Draws the legend, with only those marks that the bars have. */
function legendParts(bars: readonly number[]): string[] {
  const swatch = box(0, 0, 28, BAR_HEIGHT, '#9ca3af')
  const entries = [
    { text: 'used', mark: swatch, isShown: bars.some((used) => used > 0) },
    { text: 'budget', mark: box(0, 0, 26, BAR_HEIGHT, TRACK) + budgetMark(26), isShown: true },
    { text: 'over budget', mark: swatch + stripes(0, 28), isShown: bars.some((used) => used > 1) },
  ]
  const parts: string[] = []
  let left = 0
  for (const { text, mark } of entries.filter(({ isShown }) => isShown)) {
    parts.push(groupAt(left, 0, [mark, label(38, 18, text)]))
    left += 60 + textWidth(text, TEXT_SIZE)
  }
  return parts
}

/** Draws one day of the strip. A day with an outage is tall, a quiet one low, and one without a record only a line. */
function dayParts({ state, dayOfMonth }: OverviewDay, slot: number, isNumbered: boolean): string[] {
  // Narrow days overlap, or the seams between them would show.
  const width = isNumbered ? slot - 2 : slot + 0.5
  if (state === 'unknown') return [box(0, 42, width, 2, QUIET)]
  if (state === 'quiet') return [box(0, 32, width, 12, QUIET)]
  if (!isNumbered) return [box(-2, 0, width + 2, 44, OUTAGE)]
  const style = `${strong(Math.min(22, slot * 0.66), BACKGROUND)};text-anchor:middle`
  return [box(0, 0, width, 44, OUTAGE), label(width / 2, 28, String(dayOfMonth), style)]
}

/** Names each day of a week, each seventh of a month, and the months of anything longer. */
function axisText({ label: date, dayOfMonth }: OverviewDay, at: number, count: number): string {
  if (count > MOST_NUMBERED_DAYS) return dayOfMonth === 1 ? date.replace('1 ', '') : ''
  const beginsWeekWithRoom = at % 7 === 0 && count - at > 2
  return count < 10 || beginsWeekWithRoom ? date : ''
}

/** Draws the strip of days, with its title, dates and legend. */
function stripParts({ days, daysTitle }: Overview): string[] {
  const slot = (RIGHT - LEFT) / days.length
  const cells = days.map((day, at) => {
    const text = axisText(day, at, days.length)
    const axis = text ? [box(0, 44, 1.5, 8, MUTED), label(0, 72, text)] : []
    return groupAt(at * slot, 50, [...dayParts(day, slot, days.length <= MOST_NUMBERED_DAYS), ...axis])
  })
  const hasUnknown = days.some(({ state }) => state === 'unknown')
  const legend = hasUnknown ? [box(544, 29, 28, 2, QUIET), label(582, 36, 'no record')] : []
  return [box(0, 0, RIGHT - LEFT, 1, TRACK), label(0, 36, daysTitle, strong(NAME_SIZE)), ...legend, ...cells]
}

/** Draws the whole overview: its title and legend, a row for each SLO, and the strip of days. */
export function overviewSvg(overview: Overview): string {
  const { title, rows, rowsNote } = overview
  const bars = rows.flatMap(({ used }) => used ?? [])
  const x = scaleFor(bars)
  const rowsBottom = ROWS_TOP + rows.length * ROW_HEIGHT
  const stripTop = rowsBottom + (rowsNote ? 40 : 8)
  const height = stripTop + STRIP_HEIGHT
  const parts = [
    `<pattern id="stripes" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">${box(0, 0, 3, 9, BACKGROUND)}</pattern>`,
    box(0, 0, WIDTH, height, BACKGROUND),
    label(LEFT, 44, fittedText(title, 26, RIGHT - LEFT), strong(26)),
    groupAt(LEFT, 64, legendParts(bars)),
    ...rows.map((row, at) => groupAt(0, ROWS_TOP + at * ROW_HEIGHT, rowParts(row, x))),
    label(LEFT, rowsBottom + 20, rowsNote),
    groupAt(LEFT, stripTop, stripParts(overview)),
  ]
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" font-family="Inter" font-size="${TEXT_SIZE}" fill="${MUTED}">${parts.join('')}</svg>`
}
