// Gives the lines of a timeline their roles, and the incident its stretches of impact. If the lines leave a doubt, it says about what.

import { words } from '../../lib/search/words.ts'
import { ALERT, CHANGE, NAME, PEOPLE } from '../outage/timeline-words.ts'
import { cuesOf, END, START } from './cues.ts'
import { type CuedLine, doubtAboutEnd, findEnd, findStart, LONG_MS, splitAtRelapses } from './edges.ts'
import type { TimedLine } from './instants.ts'
import type { Layout } from './layout.ts'

export type LineRole = 'start' | 'detected' | 'responded' | 'cause' | 'end'

interface TimelineLine extends TimedLine {
  readonly role?: LineRole | undefined
}

/** A stretch of impact, in epoch milliseconds. A relapse is another. */
export interface Stretch {
  readonly from: number
  readonly to: number
}

/** What the lines don't settle, with the lines that it may be, the likeliest first. */
interface UnclearEdge {
  readonly about: 'start' | 'end'
  readonly choices: readonly TimelineLine[]
  /** If the timeline has several outages: the start of the one whose end is open. */
  readonly from?: number | undefined
}

/** An outage as far as it's known. */
interface Unsettled {
  readonly from: number
  readonly to: number | undefined
  /** The lines that may be its end, the likeliest first. */
  readonly choices: readonly TimelineLine[]
}

export interface Roles {
  readonly lines: readonly TimelineLine[]
  /** Empty if there's a doubt. */
  readonly stretches: readonly Stretch[]
  readonly doubt?: UnclearEdge
  /** With a doubt, each outage as far as it's known. */
  readonly unsettled?: readonly Unsettled[]
  /** Lines that were taken as the start or the end although they don't say so. */
  readonly guessed: readonly TimelineLine[]
}

/** An alert that fires this shortly before the impact is its detection. An earlier one was probably overlooked. */
const JUST_BEFORE_MS = 900_000

/** The line at which somebody learnt of the trouble, among those from the start on. */
function findDetection(during: readonly CuedLine[], wasNoticedEarlier: boolean): CuedLine | undefined {
  const [start] = during
  // In "the outage begins, and the database reports errors", nobody has noticed yet.
  const isNoticedLater = start?.start === START.stated && during.slice(1).some(({ noticed }) => noticed)
  const lines = isNoticedLater ? during.slice(1) : during
  const at = lines.findIndex(({ noticed, responded }) => noticed || (responded && !wasNoticedEarlier))
  const aware = lines[at]
  if (aware?.noticed && (aware === start || ALERT.test(aware.text) || /\bpage/i.test(aware.text))) return aware
  // People come into a timeline when they learn of the trouble, in whatever words.
  const working = lines.findIndex((line) => line !== start && (line.end > END.none || line.causeFound))
  const beforeWork = working < 0 ? lines : lines.slice(0, working)
  const before = aware ? lines.slice(0, at) : beforeWork
  const unknown = before.filter((line) => line.isUnknown && line !== start)
  const human = wasNoticedEarlier ? undefined : unknown.find(({ text }) => PEOPLE.test(text) || NAME.test(text))
  // A response is only the detection if no line in unknown words comes before it, since that one may be the real one.
  return human ?? (unknown.length === 0 || aware?.noticed ? aware : undefined)
}

function withCues(line: TimedLine, nth: number): CuedLine {
  const cues = cuesOf(line.text)
  if (line.isRecalled) return { ...line, ...cues, noticed: false, responded: false, causeFound: false }
  // Whoever writes in a chat that something is wrong has noticed it.
  const reports = line.isReport === true && (cues.start >= START.fault || (cues.isUnknown && nth === 0))
  return { ...line, ...cues, noticed: cues.noticed || reports }
}

/** Finds the end of the outage that starts at `first`. `to` is undefined unless `ends` has exactly one line that's clear enough. */
function readOutage(first: CuedLine, rest: readonly CuedLine[], mayGuess: boolean) {
  const after = rest.filter(({ at }) => at > first.at)
  const ends = findEnd(first, after)
  // "Requests failed from 14:02 to 14:49" has its own end, unless another line tells of the recovery.
  const until = first.until ?? Number.POSITIVE_INFINITY
  const endsLater = ends.some(({ at, end }) => (end > END.closed && at > until) || first.start < START.symptom)
  const hasOwnEnd = first.until !== undefined && (first.start === START.stated || first.isRecalled || !endsLater)
  if (hasOwnEnd) return { first, after, ends: [], to: first.until }
  const [end, other] = ends
  if (!end || other) return { first, after, ends, to: undefined }
  // A doubt leaves `to` undefined, and its lines become the choices that Nines asks about.
  const doubted = mayGuess ? [] : doubtAboutEnd(first, end, after)
  if (doubted.length > 0) return { first, after, ends: doubted, to: undefined }
  return { first, after, ends, to: end.until ?? end.at }
}

/**
 * Gives each line its role, and finds the stretches of impact.
 * @param timed at least one line, in the order in which they happened
 * @param mayGuess an unclear end is taken and listed in `guessed`, for a caller that offers the whole reading anyway
 */
export function findRoles(timed: readonly TimedLine[], mayGuess = false): Roles {
  const cued = timed.map(withCues)
  const starts = findStart(cued)
  const start = starts[0] as CuedLine
  const since = cued.filter((line) => line !== start && line.at >= start.at)
  const outages = splitAtRelapses([start, ...since]).map(([first = start, ...rest]) =>
    readOutage(first, rest, mayGuess),
  )
  const during = [start, ...since].filter(({ at }) => at < (outages[0]?.to ?? Number.POSITIVE_INFINITY))
  // An alert before the start is a warning. It's the detection only if it came just before, and no later line is.
  const warnings = cued.filter((line) => line.at < start.at && start.at - line.at < LONG_MS && line.noticed)
  const early = warnings.find(({ at, text }) => start.at - at <= JUST_BEFORE_MS && ALERT.test(text))
  const detected = findDetection(during, warnings.length > 0) ?? early

  const roles = new Map<CuedLine | undefined, LineRole>([
    [since.find(({ causeFound }) => causeFound), 'cause'],
    [during.find((line) => line.responded && line !== detected), 'responded'],
  ])
  for (const { first, ends, to } of outages) {
    // While the start is in doubt, no line is marked as the first outage's start.
    if (first !== start || starts.length === 1) roles.set(first, 'start')
    if (to !== undefined) roles.set(ends[0], 'end')
    const noticing = since.find(({ at, noticed }) => noticed && at > first.at && at < (to ?? at))
    if (first !== start) roles.set(noticing, 'detected')
  }
  roles.set(detected, 'detected')
  const lineOf = (line: CuedLine): TimelineLine => ({
    ...(timed[cued.indexOf(line)] as TimedLine),
    role: roles.get(line),
  })
  const lines = cued.map(lineOf)

  const unsettled = outages.map(({ first, after, ends, to }) => ({
    from: first.at,
    to,
    choices: (ends.length > 0 ? ends : after.toReversed()).map(lineOf),
  }))
  const unended = unsettled.find(({ to }) => to === undefined)
  const withDoubt = (doubt: UnclearEdge): Roles => ({ lines, stretches: [], guessed: [], unsettled, doubt })
  if (starts.length > 1) return withDoubt({ about: 'start', choices: starts.map(lineOf) })
  if (unended)
    return withDoubt({ about: 'end', choices: unended.choices, from: outages.length > 1 ? unended.from : undefined })
  const isStartGuessed = start !== detected && start.start < START.symptom && start.until === undefined
  const guessedEnds = outages.flatMap(({ ends }) => ends.filter(({ end }) => end <= END.better))
  const guessed = isStartGuessed ? [start, ...guessedEnds] : guessedEnds
  return {
    lines,
    stretches: outages.map(({ first, to }) => ({ from: first.at, to: to as number })),
    guessed: guessed.map(lineOf),
  }
}

/** The role of a line that stands by itself. Whoever declares an incident has noticed it. */
export function roleOf(line: string): LineRole | null {
  const { noticed, responded, causeFound } = cuesOf(line)
  if (causeFound) return 'cause'
  if (/\back/i.test(line)) return 'responded'
  // In "deployed the new alert rules", nobody was alerted.
  const [verb = '', ...rest] = words(line)
  const isOnlyChange = verb.endsWith('ed') && CHANGE.test(verb) && !line.includes(',') && !rest.includes('and')
  if (noticed && isOnlyChange) return null
  if (noticed || /\bdeclar/i.test(line)) return 'detected'
  return responded ? 'responded' : null
}

type Picks = NonNullable<Layout['picks']>

/** Gives the lines the roles that a language model picked. The rules' roles stand for the response, the cause, or if it picked no start. */
export function pickedRoles(picks: Picks, byRules: Roles): Roles {
  const picked = (role: keyof Picks): TimelineLine[] =>
    byRules.lines.filter(({ entry = -1 }) => picks[role].includes(entry))
  const starts = picks.start.length > 0 ? picked('start') : picked('detected').slice(0, 1)
  const [first] = starts
  if (!first) return byRules
  const roles = new Map<TimedLine | undefined, LineRole>()
  const stretches: Stretch[] = []
  let unended: TimedLine | undefined
  for (const start of starts) {
    // A start within an earlier outage, or after one that has no end, begins no new one.
    if (unended || start.at < (stretches.at(-1)?.to ?? start.at)) continue
    const end = picked('end').find(({ at, until = at }) => until > start.at)
    const to = end?.until ?? end?.at ?? start.until
    roles.set(end, 'end').set(start, 'start')
    if (to === undefined) unended = start
    else stretches.push({ from: start.at, to })
  }
  const detected = picked('detected').find(({ at }) => at >= first.at)
  // One line can have only one role, and the end matters more than the detection.
  if (roles.get(detected) !== 'end') roles.set(detected, 'detected')
  const lines = byRules.lines.map((line) => ({
    ...line,
    role: roles.get(line) ?? (line.role === 'responded' || line.role === 'cause' ? line.role : undefined),
  }))
  if (!unended) return { lines, stretches, guessed: [] }
  const choices = lines.filter(({ at }) => at > unended.at).toReversed()
  return { lines, stretches: [], guessed: [], doubt: { about: 'end', choices } }
}
