// Reads the layout of a pasted timeline: which text belongs to which time, and what is said around it.
//
// Lists, tables, chat logs and status pages differ only in where the time stands: beside its text, above it or below it.

import { matchesInAnyScript } from '../../lib/format/text.ts'
import { DAY_AFTER } from '../scan/patterns.ts'
import { dayIn, daysLaterIn, isAboutZone, type Stamp, stampsIn, yearOfTitle, zoneNamesIn } from '../stamps.ts'
import { cuesOf, END, START } from './cues.ts'
import {
  AUTHOR,
  headingOf,
  isBare,
  type Line,
  PHASE,
  POSTED,
  readLines,
  STATUS,
  sentencesOf,
  startsWithTime,
  tidy,
  withoutStamp,
} from './lines.ts'

export interface TimelineEntry {
  readonly stamp: Stamp
  text: string
  /** The day of the heading that it stands under. */
  readonly heading: string | undefined
  /** The year that the timeline's title ends with. */
  readonly titleYear?: number | undefined
  /** It's a message of a chat. */
  readonly isReport?: boolean
  readonly isNextDay?: boolean
  /** Its time stands inside another line's text, or in a sentence beside the list. */
  readonly isRecalled?: boolean
}

export interface Layout {
  /** In the order in which they were pasted. */
  readonly entries: readonly TimelineEntry[]
  /** Its times stand in sentences, and not one on each line. */
  readonly isProse: boolean
  /** What stands above the first time. */
  readonly title: string
  readonly zoneName: string | undefined
  /** The questions and instructions before and after it. */
  readonly request: string
  /** The entries that a language model picked, by their indexes. A relapse has a second start and end. */
  readonly picks?: Readonly<Record<'start' | 'detected' | 'end', readonly number[]>>
}

/** Splits a paste into entries, each with its timestamp and text, and finds the title, the zone and the request. */
export function readLayout(pasted: string): Layout {
  const { lines, request } = readLines(pasted)
  const shape = findShape(lines)
  const { isList, isStacked, header } = shape
  const { entries, beside } = collectEntries(lines, shape, dayIn([...header.toReversed(), request].join('\n')))
  const timed = lines.filter(({ stamps }) => stamps.length > 0)
  const isStatusPage = timed.every(({ text }) => STATUS.test(text))
  const isChat = hasAuthors(entries)
  const inside = isList || isStacked || isStatusPage ? entries.flatMap(timesInside) : []
  const recalled = [...beside, ...inside].filter(tellsOfStartOrEnd)
  const hasTimesInSentences = timed.length < 2 || (!isStatusPage && timed.some(({ stamps }) => stamps.length > 1))
  const titleYear = header.map(yearOfTitle).find(Boolean)
  return {
    entries: [
      ...entries.map((entry) => ({ ...entry, titleYear, isReport: isChat })),
      ...recalled.map((entry) => ({ ...entry, isRecalled: true })),
    ],
    isProse: !isStacked && !isList && hasTimesInSentences,
    title: header.join('\n'),
    zoneName: findZoneName(lines, shape, request),
    request,
  }
}

/** Where the times stand in a paste as a whole. Numbers are indexes of lines, or -1. */
interface Shape {
  /** The lines that are just a time, perhaps with a status or an author. */
  readonly bare: ReadonlySet<Line>
  /** The times have lines of their own, as in a copied chat or on a status page. */
  readonly isStacked: boolean
  /** Several lines start with their time. */
  readonly isList: boolean
  /** It's stacked, and each text stands above its time. */
  readonly hasTextAbove: boolean
  /** It's stacked, with the author on a line above the time and the text below. */
  readonly hasNamesAbove: boolean
  /** The line of the first time, and the texts above it. */
  readonly top: number
  readonly header: readonly string[]
  readonly firstListed: number
  readonly lastListed: number
}

function findShape(lines: readonly Line[]): Shape {
  const surelyBare = lines.filter((line, at) => isBare(line, lines[at + 1]?.stamps.length === 0))
  // Once it's a chat, a message may have a time in it too.
  const isMessage = (line?: Line): boolean => line !== undefined && !isBare(line, true)
  const bare = new Set(
    surelyBare.length < 2 ? surelyBare : lines.filter((line, at) => isBare(line, isMessage(lines[at + 1]))),
  )
  const isStacked = bare.size >= 2
  const top = lines.findIndex((line) => (isStacked ? bare.has(line) : line.stamps.length > 0))
  const header = lines.slice(0, Math.max(0, top)).map(({ text }) => text)
  const isStackedBelowText = isStacked && header.length > 0
  const opensWithStatus = header.some(
    (text, at) => STATUS.test(text) && (at < header.length - 1 || text.includes(' ')),
  )
  // Texts stand above their times if the paste ends on a bare time, or opens with a status such as "Resolved".
  const hasTextAbove = isStackedBelowText && (bare.has(lines.at(-1) as Line) || opensWithStatus)
  const aboveTop = header.at(-1) ?? ''
  const isListed = (line: Line): boolean => startsWithTime(line) || (isStacked && bare.has(line))
  return {
    bare,
    isStacked,
    isList: lines.filter(startsWithTime).length >= 2,
    hasTextAbove,
    hasNamesAbove: isStackedBelowText && !hasTextAbove && AUTHOR.test(aboveTop) && !/timeline|utc/i.test(aboveTop),
    top,
    header,
    firstListed: lines.findIndex(isListed),
    lastListed: lines.findLastIndex(isListed),
  }
}

/** Whether a line is a heading between the entries, such as "Mitigation". */
const isSubheading = (line: Line, at: number, { top, isList }: Shape): boolean =>
  line.stamps.length === 0 &&
  ((line.isHeading && at > top) || (isList && !line.isIndented && matchesInAnyScript(PHASE, line.text)))

/** Whether a line is the status or the author that opens the next entry of a stacked paste. */
function opensNextEntry(lines: readonly Line[], at: number, shape: Shape): boolean {
  const { text } = lines[at] as Line
  const isAboveTime = shape.bare.has(lines[at + 1] as Line)
  const isBelowTime = shape.bare.has(lines[at - 1] as Line)
  const isStatus =
    shape.isStacked && STATUS.test(text) && (shape.hasTextAbove || (isAboveTime && !text.includes(' ')))
  return isStatus || (shape.hasNamesAbove && isAboveTime && !isBelowTime && AUTHOR.test(text))
}

function continuesEntry({ stamps, isIndented }: Line, at: number, { isStacked, isList, lastListed }: Shape): boolean {
  if (isStacked) return true
  if (stamps.length > 0) return isList && isIndented
  return isIndented || (isList && at < lastListed)
}

/** What a line that isn't a date does in the paste. */
function findLineRole(lines: readonly Line[], at: number, shape: Shape, isAfterEntry: boolean) {
  const line = lines[at] as Line
  const { bare, isStacked, isList } = shape
  if (isSubheading(line, at, shape)) return 'subheading'
  if ((isStacked && bare.has(line)) || (isList && startsWithTime(line))) return 'time'
  if (opensNextEntry(lines, at, shape)) return 'opens next'
  // If each text stands above its time, a line without a time belongs to the next entry.
  if (shape.hasTextAbove) return 'continues next'
  if (isAfterEntry && continuesEntry(line, at, shape)) return 'continues last'
  if (bare.has(line) && matchesInAnyScript(POSTED, withoutStamp(line.text, line.stamps[0] as Stamp)))
    return 'time of posting'
  const isOutsideList = (isList || isStacked) && (at < shape.firstListed || at > shape.lastListed)
  return isOutsideList ? 'prose beside' : 'prose'
}

const NEXT_DAY = new RegExp(String.raw`^\W*(?:(?:the )?${DAY_AFTER}|day [2-9]|\+1 ?d?\b)`, 'i')

/** Gives each time its text and its day. `beside` has the times from sentences before and after a list. */
function collectEntries(lines: readonly Line[], shape: Shape, firstDay: string | undefined) {
  const entries: TimelineEntry[] = []
  const beside: TimelineEntry[] = []
  let heading = firstDay
  /** The texts that wait for the next time. */
  let above: string[] = []
  let isNextDay = false
  for (const [at, line] of lines.entries()) {
    const day = line.stamps.length > 0 ? undefined : headingOf(line)
    const role = day ? 'date' : findLineRole(lines, at, shape, entries.length > 0)
    switch (role) {
      case 'date':
        heading = day
        break
      case 'subheading':
        isNextDay ||= NEXT_DAY.test(line.text)
        break
      case 'time': {
        const stamp = line.stamps[0] as Stamp
        const rest = withoutStamp(line.text, stamp)
        const text = joinEntryParts([...above, matchesInAnyScript(POSTED, rest) ? '' : rest])
        entries.push({ stamp, heading, text, isNextDay: isNextDay || NEXT_DAY.test(text) })
        above = []
        isNextDay = false
        break
      }
      case 'opens next':
        above = [line.text]
        break
      case 'continues next':
        above.push(line.text)
        break
      case 'continues last': {
        const last = entries.at(-1) as TimelineEntry
        last.text =
          !shape.isStacked && line.goesOn ? `${last.text} ${line.text}` : joinEntryParts([last.text, line.text])
        break
      }
      case 'prose':
      case 'prose beside': {
        heading ??= dayIn(line.text)
        const into = role === 'prose' ? entries : beside
        into.push(...entriesInSentences(line).map((entry) => ({ ...entry, heading })))
        break
      }
      case 'time of posting':
        // When a page was published isn't an event of the incident.
        break
    }
  }
  return { entries, beside }
}

/** The zone for all times: from the nearest line above them, or else from a remark such as "all times UTC", or else from the request. */
function findZoneName(lines: readonly Line[], { top, firstListed }: Shape, request: string): string | undefined {
  const above = lines.slice(0, Math.max(top, firstListed, 0)).filter(({ stamps }) => stamps.length === 0)
  const remarks = lines.filter(({ text }) => isAboutZone(text))
  const texts = [...above.toReversed(), ...remarks].map(({ text }) => text)
  return [...texts, request].map((text) => zoneNamesIn(text)[0]).find(Boolean)
}

/** In a chat most lines start with a name, and people speak more than once. */
function hasAuthors(entries: readonly TimelineEntry[]): boolean {
  const names = entries.flatMap(({ text }) => /^(?:<[^>]+>|@?\p{L}[\p{L}\d. _-]{0,24}:)/u.exec(text)?.[0] ?? [])
  const people = names.filter((name) => cuesOf(name).isUnknown && !STATUS.test(name))
  return people.length > entries.length / 2 && (new Set(names).size < names.length || entries.length < 4)
}

/** "Payments have been failing since 13:50" tells of 13:50 too. */
const timesInside = ({ text, heading, stamp }: TimelineEntry): TimelineEntry[] =>
  entriesInSentences({ text, stamps: [], isIndented: false })
    .filter((inner) => inner.stamp.time !== stamp.time || inner.stamp.until)
    .map((inner) => ({
      ...inner,
      heading,
      stamp: { ...inner.stamp, zoneName: inner.stamp.zoneName ?? stamp.zoneName },
    }))

/** Only when the impact started or ended is worth a line of its own. "Next update at 15:00" isn't. */
function tellsOfStartOrEnd({ text }: TimelineEntry): boolean {
  const { start, end, noticed } = cuesOf(text)
  const isStart = start >= START.symptom && !/\b(?:will|expect\w*|eta|next)\b/i.test(text)
  const isOneOrTwoWords = /^\w+(?: \w+)?$/.test(text)
  return isStart || end >= END.closed || (noticed && isOneOrTwoWords)
}

/** Joins the texts of one entry. "Resolved", "All is well" and "Sorry" give "Resolved: All is well. Sorry". */
const joinEntryParts = (parts: readonly string[]): string =>
  parts
    .filter(Boolean)
    .map((part, at, all) => (at < all.length - 1 ? part.replace(/:$| [–—-]$/, '') : part))
    .reduce((text, part) => {
      if (text === '') return part
      if (/[.!?]$/.test(text)) return `${text} ${part}`
      return `${text}${text.includes(': ') ? '.' : ':'} ${part}`
    }, '')

const CLAUSE_JOINT = /[,;] (?:and |but )?| (?:and|but|then|→|->|\|) /g

const AWAITS_TIME = /\b(?:till?|until|after|before|from|to|was|than|only) $/i

/** Gives each time of a sentence its clause. */
function entriesInSentences(line: Line): Omit<TimelineEntry, 'heading'>[] {
  const [only, second] = line.stamps
  const posted = line.stamps.at(-1)
  // A status page's update is one event, at the time when it was posted.
  if (only && posted && !posted.until && STATUS.test(line.text) && (!second || posted.to === line.text.length))
    return [{ stamp: posted, text: withoutStamp(line.text, posted) }]
  return sentencesOf(line.text).flatMap((sentence) => {
    const stamps = stampsIn(sentence)
    const cuts = stamps.map(({ from }, at) => {
      const before = stamps[at - 1]
      if (!before) return 0
      // The cut is at the last joint between two times. Without one, text follows its time only if a time opens the sentence.
      const joint = [...sentence.slice(before.to, from).matchAll(CLAUSE_JOINT)].at(-1)
      if (joint) return before.to + joint.index
      return stamps[0]?.from === 0 ? from : before.to
    })
    return stamps.map((stamp, at) => {
      const cut = cuts[at] ?? 0
      const before = sentence.slice(cut, stamp.from)
      const after = sentence.slice(stamp.to, cuts[at + 1])
      // A time in the middle of a sentence stays, because the sentence would break without it.
      const isInside =
        /\p{L},? $/u.test(before) && tidy(before) !== '' && (tidy(after) !== '' || AWAITS_TIME.test(before))
      const clause = sentence.slice(cut, cuts[at + 1])
      return {
        stamp,
        isNextDay: daysLaterIn(clause) > 0,
        text: tidy(isInside ? clause : withoutStamp(clause, { from: stamp.from - cut, to: stamp.to - cut })),
      }
    })
  })
}
