// Finds the timed lines that don't fit the outages that were read: trouble outside them, and a recovery or a day's silence inside one.

import { firstThat } from '../../lib/math/search.ts'
import { words } from '../../lib/search/words.ts'
import { phrasesIn } from '../outage/clauses.ts'
import { PLANNED } from '../outage/planned.ts'
import { AFTERMATH, AGAIN, CONFIRMS, FINDING, HINDSIGHT } from '../outage/timeline-words.ts'
import { cuesOf, END, START } from './cues.ts'
import { type CuedLine, isAware, LONG_MS } from './edges.ts'
import type { TimedLine } from './instants.ts'
import type { Stretch } from './roles.ts'

/** A line that tells of trouble this long after good news may open a second outage. */
const PAUSE_MS = 30 * 60_000
/** One button offers them all. */
const MOST_RELAPSES = 10
const SILENCE_MS = 8 * LONG_MS

/** How many of the stretches, which are in order, have ended by then. */
const stretchesEndedBy = (stretches: readonly Stretch[], at: number): number =>
  firstThat(0, stretches.length - 1, (nth) => (stretches[nth] as Stretch).to > at) ?? stretches.length

export function stretchAt(stretches: readonly Stretch[], at: number): Stretch | undefined {
  const next = stretches[stretchesEndedBy(stretches, at)]
  return next && next.from <= at ? next : undefined
}

/** A change can bring the trouble back, as in "redeployed, same errors", so a word for a fix doesn't rule that out. */
function isTrouble(line: CuedLine): boolean {
  const { start, relapse, end, causeFound, text } = line
  if (causeFound || AFTERMATH.test(text) || HINDSIGHT.test(text)) return false
  if (end === END.none) return start >= START.fault || relapse || (line.isUnknown && saysAgain(line))
  return end === END.fix && endsInSymptom(text)
}

const saysAgain = ({ text }: CuedLine): boolean =>
  AGAIN.test(text) || ['second time', 'third time'].some((words) => text.includes(words))

function endsInSymptom(text: string): boolean {
  const { start, end } = cuesOf(text.slice(phrasesIn(text).at(-1)?.from))
  return start >= START.symptom && end === END.none
}

/** Unknown words may tell of trouble too. */
const mayBeTrouble = (line: CuedLine): boolean => isTrouble(line) || line.isUnknown

/** "OOM killed" is trouble, and "killed the bad query" a fix. */
const isFaultOrFix = ({ start, end, text }: CuedLine): boolean =>
  start >= START.fault && end === END.fix && !AFTERMATH.test(text)

/** It's news that users are fine, and doesn't only confirm that or close the incident. */
const isRecovery = ({ end, closes, text }: CuedLine): boolean => end >= END.works && !closes && !CONFIRMS.test(text)

interface Finding {
  readonly line: CuedLine
  readonly instead?: readonly Stretch[]
}

/** Finds a further outage among the lines after one: trouble before another recovery, or trouble that has no recovery. */
function relapseIn(after: readonly CuedLine[], depth = 1): Finding | undefined {
  const lastRecovery = after.findLast(isRecovery)
  const earlier = after.filter(({ at }) => lastRecovery && at < lastRecovery.at)
  // Clear trouble comes first. With a recovery after it, a line in unknown words, a fault or a fix is enough too.
  const line = earlier.find(isTrouble) ?? earlier.find((each) => mayBeTrouble(each) || isFaultOrFix(each))
  const end = line && after.find((each) => each.at > line.at && isRecovery(each))
  if (line && end) {
    const rest = after.slice(after.indexOf(end) + 1)
    const further = depth < MOST_RELAPSES ? relapseIn(rest, depth + 1)?.instead : undefined
    return { line, instead: [{ from: line.at, to: end.at }, ...(further ?? [])] }
  }
  // Without a recovery after it, the line itself has to be clearer: a relapse, "again" or a symptom.
  const open = after.find(
    (each) => isTrouble(each) && (each.relapse || saysAgain(each) || each.start >= START.symptom),
  )
  if (!open) return undefined
  const to = open.until ?? after.find((each) => each.at > open.at && each.end >= END.closed)?.at
  return { line: open, ...(to && { instead: [{ from: open.at, to }] }) }
}

/** A later outage that is counted from its alert may have begun with the line before that. */
function earlierStart(
  before: CuedLine | undefined,
  first: CuedLine | undefined,
  { to }: Stretch,
): Finding | undefined {
  if (!before || !first || !isAware(first) || first.at - before.at > LONG_MS || !mayBeTrouble(before))
    return undefined
  return { line: before, instead: [{ from: before.at, to }] }
}

/** Whether one outage may end at `line` and another begin at `next`: after good news and a pause, or a day's silence. */
function mayPartOutages(line: CuedLine, next: CuedLine | undefined): boolean {
  if (!next) return false
  const isWell = line.end >= END.closed && !line.still && !FINDING.test(line.text)
  // Good news in unknown words only shows in the hours of quiet after it.
  const mayBeWell = line.start < START.fault && !line.still && !line.responded && !line.causeFound
  const pause = next.at - line.at
  const isPause = (isWell && pause >= PAUSE_MS) || (mayBeWell && pause > LONG_MS && !next.still)
  const breaksAgain = isWell && line.end >= END.service && isTrouble(next) && !next.still
  return pause > SILENCE_MS || breaksAgain || (isPause && mayBeTrouble(next))
}
/** Suggests two outages in place of one, if its lines show a break between them. */
function splitAtPause(during: readonly CuedLine[], { from, to }: Stretch): Finding | undefined {
  const at = during.findIndex((line, nth) => nth > 0 && mayPartOutages(line, during[nth + 1]))
  const line = during[at]
  const next = during[at + 1]
  if (!line || !next) return undefined
  const firstOutage = { from, to: line.at }
  return { line, instead: [firstOutage, { from: next.at, to }] }
}

/** An outage that begins as planned work may only count from the line at which that should have ended. */
function overrunIn([first, ...later]: readonly CuedLine[], { to }: Stretch): Finding | undefined {
  if (!first || !PLANNED.test(first.text)) return undefined
  const line = later.find(({ text }) => {
    const lineWords = words(text)
    return (PLANNED.test(text) || lineWords.includes('window')) && lineWords.some((word) => RUNS_OUT.includes(word))
  })
  return line && { line, instead: [{ from: line.at, to }] }
}

const RUNS_OUT = ['end', 'ends', 'ended', 'over', 'closes', 'closed', 'overruns', 'overran']

/** The lines that don't fit these stretches of impact, each with the stretches that it suggests instead. */
export function uncountedLines(lines: readonly TimedLine[], stretches: readonly Stretch[]): Finding[] {
  const cued = lines.map((line): CuedLine => ({ ...line, ...cuesOf(line.text) }))
  const inside = Map.groupBy(cued, ({ at }) => stretchAt(stretches, at))
  // The line at which an outage ends isn't after it.
  const outside = (inside.get(undefined) ?? []).filter(({ at }) => !stretchAt(stretches, at - 1))
  const gaps = Map.groupBy(outside, ({ at }) => stretchesEndedBy(stretches, at))
  return stretches
    .flatMap((stretch, nth) => {
      const during = inside.get(stretch) ?? []
      return [
        nth > 0 ? earlierStart(gaps.get(nth)?.at(-1), during[0], stretch) : undefined,
        splitAtPause(during, stretch),
        overrunIn(during, stretch),
        relapseIn(gaps.get(nth + 1) ?? []),
      ]
    })
    .flatMap((found) => found ?? [])
}
