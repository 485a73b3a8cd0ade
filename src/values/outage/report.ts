// Reads what a text says of outages: "yesterday 14:02-14:49, 30% of users: database failover". Sentences, typed lines, forms and buttons
// all come through here.

import { listText } from '../../lib/format/text.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { exact } from '../scan/numbers.ts'
import { SHORTER } from '../scan/patterns.ts'
import { wordsOf } from '../scan/words-beside.ts'
import { DAY_MS } from '../time.ts'
import type { Clock, ScannedValue, TextRange } from '../types.ts'
import { blankOut, hasTime, isTimed, valuesIn, withoutDenied } from '../values.ts'
import { isEnd, readTimes } from './build.ts'
import { changeTo } from './change.ts'
import { indexOfNoteColon, phrasesIn } from './clauses.ts'
import { findDoubts } from './doubts.ts'
import { badImpact, EVERYBODY, saysFullyDown } from './impact.ts'
import { noteOf, valuesInNote } from './note.ts'
import { divide, findDivision, vaguelyPlanned, withDivision } from './partly-planned.ts'
import { type Placement, placeValues } from './place.ts'
import { PLANNED, plannedIn, withAnsweredPlanned, withPlannedHour } from './planned.ts'
import { printWhen } from './print.ts'
import type { OutageRole } from './roles.ts'
import {
  badWhen,
  type Impact,
  type Outage,
  type OutageChange,
  type OutageReport,
  type PlacedOutage,
} from './types.ts'
import { isPlainReport } from './vocabulary.ts'

export const MOST_OUTAGES = 50
export const tooMany = (count: number): Refusal =>
  new Refusal(
    'too-many',
    `That's ${count} outages, and I can only count ${MOST_OUTAGES} at once.`,
    '/budget 99.9 30d 47m',
  )
const NOTHING: OutageReport = { outages: [], change: {}, note: '', aside: [], doubts: [], roles: [], when: '' }

const RECURS = /\b(?:(?:every|each|per) (?:single )?(?:day|night|morning|hour|week\w*|\w+day)|daily|nightly)\b/i
export const BEGAN =
  /\b(?:start(?:ed|s)?|beg[aiu]n)\b(?! (?:the |to )?(?:work|roll|fail.?over|fix|restor|recover))|\b(?:went down|broke|crashed|died|fell over|onset|first (?:error|fail|5))/i

function audienceIn(words: string): Impact['of'] {
  if (/\b(?:users|customers|people|visitors)\b/i.test(words)) return 'users'
  return /request|reqs|traffic|calls|errors?\b|success|5xx/i.test(words) ? 'requests' : undefined
}

function impactOf({ value, role, before, after }: Placement): Impact {
  const percent = exact(role === 'hit' ? 100 * value.value : 100 - 100 * value.value)
  return { from: value.from, to: value.to, of: audienceIn(`${value.text} ${after} ${before}`), percent }
}

/** "It began 5 minutes earlier" moves the start, and any other difference the end. */
function changeByDifference({ value, before, after }: Placement): OutageChange {
  const seconds = new RegExp(`^ (?:${SHORTER}|earlier)`, 'i').test(after) ? -value.value : value.value
  const movesStart = BEGAN.test(before) && /^ (?:earlier|sooner|later)/i.test(after)
  return movesStart ? { startBy: seconds } : { endBy: seconds }
}

function changeByTime({ value, before }: Placement, text: string, hasStart: boolean): OutageChange {
  if (value.kind === 'length') return { seconds: value.value }
  if (value.kind !== 'time') return { start: value.text }
  if (hasStart || isEnd(text, value)) return { end: value.text }
  // "It was at 14:00" moves the whole outage.
  const movesAll = /(?:^|\b(?:was|happened) (?:\w+ )?)at $/i.test(before) && !BEGAN.test(before)
  return movesAll ? { at: value.text } : { start: value.text }
}

/** The part of a change that one value gives, after what the earlier values gave. */
function changeBy(placement: Placement, text: string, soFar: OutageChange): OutageChange {
  switch (placement.role) {
    case 'day':
      return { day: placement.value.text }
    case 'hit':
    case 'spared': {
      const { percent, of } = impactOf(placement)
      return omitUndefined({ percent, of })
    }
    case 'difference':
      return changeByDifference(placement)
    case 'time':
      return changeByTime(placement, text, soFar.start !== undefined)
    default:
      return {}
  }
}

function factorIn(text: string): number | undefined {
  if (/\b(?:half|twice|double) (?:as long|the (?:time|length|duration))\b/i.test(text))
    return /half/i.test(text) ? 0.5 : 2
  const neverHappened = /(?:never|not|n't) (?:have )?happen(?:ed|s)?\b(?! again)|\b(?:prevented|avoided) it\b/i.test(
    text,
  )
  return neverHappened ? 0 : undefined
}

/** "Is that 20 minutes?" for a number without a unit. */
function unitQuestion(number: ScannedValue, when: string): Refusal {
  const units = number.value === 1 ? ['minute', 'second'] : ['minutes', 'seconds']
  const readings = units.map((unit) => `${when} ${unit}`)
  return badWhen(`Is that ${number.text} ${units[0]}?`, readings)
}

const isOverAYear = ({ value }: Pick<Placement, 'value'>): boolean =>
  value.kind === 'length' && value.value * 1000 > 366 * DAY_MS

/** @param mayStartRange a bare number. If it stands right before the length, as in "50-70 min", the hyphen isn't a minus. */
function lengthProblem({ value, before }: Placement, mayStartRange: ScannedValue | undefined): Refusal | undefined {
  if (isOverAYear({ value })) return badWhen("An incident can't last longer than a year.")
  const isNegative = /(?:^|\s)[-−]$/.test(before) && mayStartRange?.to !== value.from - 1
  return value.value > 0 && !isNegative ? undefined : badWhen('How long was it down, exactly?')
}

/** The first reason to refuse a report: a time that can't be placed, a number without a unit, or a bad impact or length. */
function problemOf(
  placed: readonly PlacedOutage[],
  all: readonly Placement[],
  when: string,
  isTyped: boolean,
): Refusal | undefined {
  const unplaced = placed.find(({ problem }) => problem)?.problem
  // A reading stands for the whole option, so it mustn't push out another value.
  const isAlone = placed.length === 1 && all.every(({ role }) => isTyped || role === 'time' || role === 'day')
  if (unplaced) return badWhen(unplaced.message, isAlone ? unplaced.likely : [])
  const number = all.find(({ role, value }) => role === 'doubt' && value.kind === 'number' && value.value > 0)?.value
  if (number && placed.length === 0) return unitQuestion(number, when)
  const impacts = all.filter(({ role }) => role === 'hit' || role === 'spared').map(impactOf)
  if (!impacts.every(({ percent }) => percent > 0 && percent <= 100)) return badImpact()
  return all
    .filter(({ role, value }) => value.kind === 'length' && role !== 'aside')
    .map((length) => lengthProblem(length, isTyped ? undefined : number))
    .find(Boolean)
}

/** Whether a "?" stands in place of a value, as in "at ?". Skipping it would mean a full outage. */
export const hasUnknown = (text: string): boolean => /(?<![\p{L}\d%?)])\?/u.test(text)

/** In a command, "at ?" or "share unknown" would become the note, or its start. */
function askingForImpact(report: OutageReport): OutageReport {
  const [words = '', ...note] = report.note.split(': ')
  const lacksImpact = report.outages.some(({ percent }) => percent === undefined)
  const isSaidUnknown = ['share', 'unknown'].every((word) => wordsOf(words).includes(word))
  const isUnknown = isSaidUnknown || (hasUnknown(words) && isPlainReport(words))
  if (report.problem || !lacksImpact || !isUnknown) return report
  return {
    ...report,
    note: isPlainReport(words.replace('unknown', '')) ? note.join(': ') : report.note,
    problem: badImpact("I can't log it without its impact. What share of users did it hit?"),
  }
}

/** A reading without one of its times would count planned work, or excuse an outage. So none is offered. */
function askingForUnplanned(report: OutageReport, dropped: readonly string[]): OutageReport {
  if (!dropped[0] || !report.outages[0] || report.problem || report.plannedSeconds) return report
  // The answer takes the place of the times, and mustn't be marked as planned.
  const { planned, ...change } = report.change
  return {
    ...report,
    change,
    outages: report.outages.map(({ planned, ...outage }) => outage),
    problem: badWhen(`${doubtText(dropped)} How long was it down outside the planned work?`),
  }
}

/** The times as they were written would include the planned part. */
const ofUnplannedPart = (outages: readonly Outage[], plannedSeconds: number) => ({
  plannedSeconds,
  change: changeTo(outages[0] as Outage),
  when: outages.map(printWhen).join(';'),
})

/** Beside a time, "fully down" may only be about one phase. */
const hitsAll = (text: string): boolean => EVERYBODY.test(text) || (saysFullyDown(text) && !hasTime(text))

const withRoles = (values: readonly Placement[], ...roles: readonly OutageRole[]): Placement[] =>
  values.filter(({ role }) => roles.includes(role))
const valuesWith = (values: readonly Placement[], role: OutageRole): ScannedValue[] =>
  withRoles(values, role).map(({ value }) => value)

/** The words that say when it was. Without any time, a bare number stands in for one. */
function whenText(values: readonly Placement[], hasTimes: boolean): string {
  const mayBeLength = ({ role, value }: Placement): boolean =>
    !hasTimes && role === 'doubt' && value.kind === 'number'
  return values
    .filter((each) => each.role === 'time' || each.role === 'day' || mayBeLength(each))
    .map(({ value }) => value.text)
    .join(' ')
}

/** The report as a correction of an earlier outage. */
function changeIn(text: string, values: readonly Placement[], planned: boolean | undefined, isTyped: boolean) {
  const percent = !isTyped && hitsAll(text) ? 100 : undefined
  const change: OutageChange = omitUndefined({ planned, factor: factorIn(text), percent })
  for (const value of values) Object.assign(change, changeBy(value, text, change))
  return change
}

/** What the part before the colon says beside its values, and all that follows the colon. */
function joinNotes(beforeColon: string, afterColon: string, isTyped: boolean): string {
  // A question at the end, such as "would you?", says nothing of the outage.
  const told = isTyped ? beforeColon : beforeColon.replace(/(?:^|[,.] )[^,.]*\?$/, '')
  return [told, afterColon.trim()].filter(Boolean).join(': ')
}

/**
 * Never throws: what can't be read is the report's `problem`, or among its `doubts`.
 * @param taken places that are known to be something else, such as names and targets
 * @param isTyped the values of a command, where everything after them is the note
 */
export function readReport(
  written: string,
  clock: Clock,
  taken: readonly TextRange[] = [],
  isTyped = false,
): OutageReport {
  if (valuesIn(written).length > 2 * MOST_OUTAGES)
    return { ...NOTHING, problem: badWhen(`I can only read ${MOST_OUTAGES} outages at once.`) }
  const spelled = withAnsweredPlanned(withPlannedHour(written), taken)
  const colon = indexOfNoteColon(spelled)
  const head = blankOut(spelled, taken).slice(0, colon)
  const text = isTyped ? head : withoutDenied(head)
  const afterColon = written.slice(colon + 1)
  const textOf = ({ from, to }: TextRange): string => written.slice(from, to).trim()

  // Each value gets its role, and the times become outages.
  const found = placeValues(text, isTyped)
  const division = findDivision(found, text)
  const values = withDivision(found, division)
  const shares = withRoles(values, 'hit', 'spared').map(impactOf)
  const roles = values.filter((each) => !isOverAYear(each))
  const line = { text, roles, shares, use: 'report' } as const
  const { placed, loose, times, isRunning } = readTimes(line, clock, written.slice(0, colon))

  // Planned parts are taken off, and repeats are added. In "3 outages of 10 minutes, 2 of them planned", the 2 aren't minutes.
  const count = Math.max(placed.length, ...valuesWith(values, 'repeats').map(({ value }) => value))
  const divided = division && placed[0] && count === 1 ? divide(placed[0].outage, division, clock) : undefined
  const phrases = readPhrases(text, placed, divided !== undefined, isTyped)
  const { outages, unused } = applyRepeats(divided?.outages ?? phrases.outages, withRoles(values, 'repeats'), text)

  // Whatever found no place is asked about.
  const unplaced = [...valuesWith(values, 'doubt'), ...(divided ? [] : valuesWith(values, 'deducted'))]
  const unended = isRunning || placed.length < 2 ? [] : placed.filter(({ outage }) => outage.running)
  const doubts: TextRange[] = [
    ...unplaced,
    // Without an outage, the first impact is a change to an earlier one.
    ...(placed.length > 0 ? loose : loose.slice(1)),
    ...findDoubts({ text, isTyped, values, times, placed, marked: phrases.outages }, clock),
    ...phrases.doubts,
    ...unused,
    ...unended,
  ]
  const when = whenText(values, times.length > 0)
  const problem = problemOf(placed, values, when, isTyped)
  const used = values.filter(({ role }) => role !== 'aside' && role !== 'doubt')
  const report: OutageReport = {
    outages: outages.filter(({ running }) => isRunning || !running),
    change: changeIn(text, values, phrases.planned, isTyped),
    note: joinNotes(noteOf(written, text, used, isTyped), afterColon, isTyped),
    roles: values,
    aside: valuesWith(values, 'aside').map(textOf),
    doubts: [...new Set([...doubts.map(textOf), ...valuesInNote(afterColon)])],
    when,
    ...(divided && !problem && ofUnplannedPart(outages, divided.plannedSeconds)),
    ...(problem && { problem }),
  }
  const hasUnclearPlan = !divided && (division !== undefined || phrases.planned === true)
  const dropped = hasUnclearPlan ? [...unplaced.filter(isTimed), ...unended].map(textOf) : []
  return askingForUnplanned(isTyped ? askingForImpact(report) : report, [...dropped, ...vaguelyPlanned(text)])
}

/**
 * Marks the outages that a phrase calls planned. It's a doubt if an outage recurs ("every night"), or if it's unclear which was planned.
 * @param isDivided "planned" is about a part that has been taken off
 */
function readPhrases(text: string, placed: readonly PlacedOutage[], isDivided: boolean, isTyped: boolean) {
  const doubts: TextRange[] = []
  let planned: boolean | undefined
  let outages = placed.map(({ outage }) => outage)
  for (const phrase of phrasesIn(text)) {
    const isInPhrase = ({ from }: TextRange): boolean => phrase.from <= from && from < phrase.to
    const words = text.slice(phrase.from, phrase.to)
    const hasOutage = placed.some(isInPhrase)
    if (!isTyped && hasOutage && RECURS.test(words)) doubts.push(phrase)
    // A typed line's note may stand before its times, as in "db upgrade 14:00-15:00 planned".
    const fromOutage = isTyped ? text.slice(placed.find(isInPhrase)?.from ?? phrase.to, phrase.to) : ''
    const saysPlanned = isDivided ? undefined : (plannedIn(words) ?? plannedIn(fromOutage))
    if (saysPlanned === undefined) continue
    // With several outages, a "planned" in a phrase that has none of them could mean any.
    if (saysPlanned === 'doubt' || (saysPlanned && placed.length > 1 && !hasOutage))
      doubts.push({ ...phrase, from: phrase.from + Math.max(0, words.search(PLANNED)) })
    else planned = saysPlanned
    const isMeant = (at: number): boolean => placed.length === 1 || isInPhrase(placed[at] as TextRange)
    if (saysPlanned === true) outages = outages.map((each, at) => (isMeant(at) ? { ...each, planned: true } : each))
  }
  return { outages, planned, doubts }
}

/** Repeats an outage that happened several times. `unused` are the values that don't fit. */
function applyRepeats(given: readonly Outage[], counts: readonly Placement[], text: string) {
  let outages = given
  const unused: TextRange[] = []
  for (const each of counts) {
    const adjusted = repeat(outages, each, text)
    if (adjusted) outages = adjusted
    else unused.push(each.value)
  }
  return { outages, unused }
}

/** Undefined unless the count agrees with the outages, or clearly multiplies a single length. */
function repeat(
  outages: readonly Outage[],
  { value, before, after }: Placement,
  text: string,
): readonly Outage[] | undefined {
  const count = value.value
  // Nothing is multiplied if each outage is already listed, or if the length is the total ("twice, 20 minutes in all").
  if (count === outages.length || /\b(?:total\w*|altogether|in all|combined)\b/i.test(text)) return outages
  const [only, other] = outages
  if (!only || other || only.from !== undefined || count > MOST_OUTAGES) return undefined
  // "Down twice, 20 minutes" may be each or both.
  const isEach =
    /\beach\b/i.test(text) ||
    /^ ?(?:[x×*]|\w+ of) ?$/i.test(after) ||
    (before.trim() === '' && after.trim() !== 'for' && value.kind === 'times')
  return isEach ? Array(count).fill(only) : undefined
}

export const doubtText = (doubts: readonly string[]): string =>
  `I can't tell how ${listText(doubts.slice(0, 3).map((each) => quoted(each)))} ${doubts.length > 1 ? 'fit' : 'fits'} in.`
