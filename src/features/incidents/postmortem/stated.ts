// Reads the SLO, the times and the impact of a postmortem's outage, each with the sentences that it came from. It's all pure.
//
// A value that the document doesn't state, or that another of its values disputes, stays empty.

import { compact } from '../../../core/reply.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { TimedPhase } from '../../../store/record.ts'
import { EVERYBODY, GOOD } from '../../../values/outage/impact.ts'
import { printImpact } from '../../../values/outage/print.ts'
import { AUDIENCE, TROUBLE } from '../../../values/outage/roles.ts'
import { PARTIAL } from '../../../values/outage/timeline-words.ts'
import { findName, type SloName } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { daysIn, zoneIn } from '../../../values/stamps.ts'
import { isOfBudget, isOfTrouble, type Mention, percentHit, sentencesIn } from '../../../values/stated-values.ts'
import { DAY_MS, dateOf, dateTimeText } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import { cuesOf, END, isDetectionField, START } from '../../../values/timeline/cues.ts'
import type { TimedLine } from '../../../values/timeline/instants.ts'
import { type Layout, readLayout } from '../../../values/timeline/layout.ts'
import { openQuestions } from '../../../values/timeline/questions.ts'
import { readTimeline, type Timeline, zoneNameOf } from '../../../values/timeline/timeline.ts'
import type { Clock } from '../../../values/types.ts'
import { isShare, valuesIn } from '../../../values/values.ts'
import { checkTimes, endOf } from '../../record/phases.ts'
import type { Reader } from '../../record/reader.ts'
import { extentsIn, saysPartFailed } from '../log/extent.ts'
import { type Misfit, phasesOf } from '../paste/phases.ts'
import { IMPACT_COLUMNS, NO_IMPACT, NOT_PRODUCTION } from '../phrases.ts'
import {
  isDuring,
  isEdge,
  isOutageDay,
  isWholeLength,
  type Outage,
  otherTimes,
  type Sentence,
  sentencesOf,
} from './other-times.ts'
import { type Postmortem, readPostmortem } from './parse/postmortem.ts'
import { splitLabel } from './parse/sections.ts'
import { impactIn, isOutageImpact, type Passage, summariesOf } from './parse/summary.ts'

interface FoundTimes {
  readonly when: string
  readonly phases: readonly TimedPhase[]
  readonly timeline: Timeline
  /** Its lines say in so many words when it began and ended. */
  readonly isStated: boolean
}

/** A document with more outages than this is a list of incidents. */
const MOST_OUTAGES = 4
/** A timeline this far from its document's date has a mistyped year. */
const FURTHEST_MS = 60 * DAY_MS

/** Whether a line tells of looking into the outage, and not of a relapse. After a recovery, such lines name its symptoms again. */
function looksBack(text: string): boolean {
  const { responded, causeFound, comesBack } = cuesOf(text)
  return (responded || causeFound) && !comesBack
}

/** Whether the timeline says in so many words when a phase began and ended. An alert or a deploy only suggests a start, and a fix an end. */
function isStatedBy({ lines }: Timeline, { start, lacksStart, end, ending }: TimedPhase): boolean {
  const saysStart = lines.some(
    ({ at, text }) => at === start && (cuesOf(text).start >= START.symptom || isDetectionField(text)),
  )
  const saysEnd = lines.some(({ at, until, text }) => until === end || (at === end && cuesOf(text).end >= END.closed))
  const followsRecovery = lines.some(({ at, role }) => role === 'end' && at < start)
  if (followsRecovery && lines.some(({ at, text }) => at === start && looksBack(text))) return false
  return !lacksStart && ending === 'known' && saysStart && saysEnd
}

/** Whether a timeline's times can only be read in one way: their zone is known, and they raise no question. */
function hasOneReading(layout: Layout, clock: Clock): boolean {
  const isZoneKnown = !clock.isAssumed || zoneNameOf(layout) !== undefined
  return isZoneKnown && openQuestions(layout, clock).length === 0
}

/** Finds when a postmortem's outage was. Undefined if it has no times, or neither they nor its `date` give their year. */
function findTimes(postmortem: Postmortem, date: string | undefined, clock: Clock): FoundTimes | undefined {
  const noon = date ? Temporal.PlainDateTime.from(`${date}T12:00`).toZonedDateTime(clock.zone) : undefined
  const near = noon?.epochMilliseconds
  // Times are read as if it were a month after the page's date, so that a day without a year falls near that date.
  const setting = { ...clock, now: noon?.add({ months: 1 }).toInstant() ?? clock.now, near }
  const layout = readLayout(postmortem.timeline)
  const timeline = readTimeline(layout, setting)
  const phases = timeline ? phasesOf(timeline, null) : []
  if (!timeline || phases.length === 0 || phases.length > MOST_OUTAGES) return undefined
  const isUsable = ({ start, ending }: TimedPhase): boolean =>
    ending !== 'none' && Math.abs(start - (near ?? start)) < FURTHEST_MS
  if (!phases.every(isUsable)) return undefined

  const { zone } = timeline
  const when = phases
    .map(({ start, end }) => `${dateTimeText(start, zone)} to ${dateTimeText(end, zone)} ${zone}`)
    .join('; ')
  const year = when.slice(0, 4)
  if (!date && !postmortem.timeline.includes(year)) return undefined
  // A page's own date may be when it was written, so the outage's day has to stand in its text.
  const hasDay = layout.entries.some(({ stamp, heading }) => (stamp.day ?? heading) !== undefined)
  const isStated = hasDay && hasOneReading(layout, setting) && phases.every((phase) => isStatedBy(timeline, phase))
  return { when, phases, timeline, isStated }
}

export interface StatedValue {
  /** As people would type it. */
  readonly value?: string | undefined
  /** The sentences that it came from. Without a value, those that leave it open. */
  readonly quotes: readonly string[]
}

export interface StatedOutage {
  readonly name: StatedValue
  readonly when: StatedValue
  readonly share: StatedValue
  /** It names an impact, or says that everybody was hit. */
  readonly hasImpacts: boolean
  /** The zone of its times. */
  readonly zone: string
  /** What the timeline seems to say, even if that's disputed. */
  readonly times: FoundTimes | undefined
  /** Sentences with other dates or times, which could change those. */
  readonly disputing: readonly string[]
  /** Sentences with other dates or times, which tell of no trouble. */
  readonly aside: readonly string[]
  /** All of them, apart from the actions. */
  readonly sentences: readonly Sentence[]
}

const textsOf = (sentences: readonly { text: string }[]): string[] => [...new Set(sentences.map(({ text }) => text))]
const summariesIn = (sentences: readonly Sentence[]): Sentence[] => sentences.filter(({ isSummary }) => isSummary)

/** Such as "Environment: staging" and "Customer impact: none". */
function saysNobodyWasHit({ text }: Sentence): boolean {
  const [label = '', value = ''] = splitLabel(text.toLowerCase()) ?? []
  const bare = words(value).join(' ')
  return NOT_PRODUCTION.test(bare) || (IMPACT_COLUMNS.includes(label) && NO_IMPACT.includes(bare))
}

/** The one SLO that the summary names as hit. It stays open if there are several, or a field says that nobody was hit. */
function statedName(sentences: readonly Sentence[], slos: readonly SloName[]): StatedValue {
  const unhit = sentences.filter(saysNobodyWasHit)
  if (unhit.length > 0) return { quotes: textsOf(unhit) }
  const named = summariesIn(sentences).flatMap(({ text }) =>
    sloNamesIn(text, slos).map(({ from, to }) => {
      const [clause = ''] = text.slice(to).split(',')
      const isSpared = GOOD.test(clause) && !TROUBLE.test(clause)
      return { text, name: findName(text.slice(from, to), slos)?.name, isSpared }
    }),
  )
  const [first] = named
  const isOnly = first && !first.isSpared && named.every(({ name }) => name === first.name)
  return isOnly ? { value: first.name, quotes: [first.text] } : { quotes: textsOf(named) }
}

const isAtEdge = ({ at, until }: TimedLine, { phases }: FoundTimes): boolean =>
  phases.some((phase) => at === phase.start || (until ?? at) === endOf(phase))

/** Puts a line's time in front of it again, as in "14:02 alerts fired". */
const withTime = ({ at, text }: TimedLine, { timeline }: FoundTimes): string =>
  `${clockText(at, timeline.zone)} ${text}`

/**
 * The lines of the postmortem's timeline. One without that section has none: its times are in its sentences, which are checked
 * as they stand.
 */
const timelineLines = ({ hasTimeline }: Postmortem, times: FoundTimes | undefined): readonly TimedLine[] =>
  (hasTimeline && times?.timeline.lines) || []

/** The timeline's lines as passages to check. Those at the outage's start and end count as a summary of it. */
function timelinePassages(postmortem: Postmortem, times: FoundTimes | undefined): Passage[] {
  if (!postmortem.hasTimeline) return []
  if (!times) return readLayout(postmortem.timeline).entries.map(({ text }) => ({ text, isSummary: false }))
  const { lines, zone } = times.timeline
  // A time from inside a row has lost the words before it, such as "Day 3".
  const recalled = lines
    .filter((line) => line.isRecalled && isAtEdge(line, times))
    .map(({ at }) => clockText(at, zone))
  const rows = postmortem.timeline.split('\n').filter((row) => recalled.some((time) => row.includes(time)))
  return [
    ...lines.map((line) => ({ text: line.text, isSummary: isAtEdge(line, times) })),
    ...rows.map((text) => ({ text, isSummary: true })),
  ]
}

const namesEdge = ({ mentions }: Sentence, outage: Outage): boolean =>
  mentions.some((each) => each.kind === 'time' && isEdge(each, outage))

/** The sentences that give the outage's day, and those that give its start and end. */
function timeSources(sentences: readonly Sentence[], lines: readonly TimedLine[], times: FoundTimes, outage: Outage) {
  const summaries = summariesIn(sentences)
  const ofLines = lines
    .filter((line) => isAtEdge(line, times) && !line.isRecalled)
    .map((line) => withTime(line, times))
  const timed = sentences.filter((each) => namesEdge(each, outage))
  const dated = [...summaries, ...timed].find(({ text }) =>
    daysIn(text).some((day) => /\d/.test(day) && isOutageDay(day, outage)),
  )
  const edges = ofLines.length >= 2 * times.phases.length ? ofLines : [...ofLines, ...textsOf(timed)]
  return { day: dated?.text, edges }
}

/** The outage's times, if the postmortem states them with their day and none of its sentences disputes them. */
function statedTimes(
  postmortem: Postmortem,
  sentences: readonly Sentence[],
  times: FoundTimes,
  outage: Outage,
): Pick<StatedOutage, 'when' | 'disputing' | 'aside'> {
  const lines = timelineLines(postmortem, times)
  // The timeline's reader has looked at these for trouble.
  const outside = lines.filter((line) => !isDuring(line, outage)).map((line) => withTime(line, times))
  const { disputing, aside } = otherTimes(sentences, outage)
  const { day, edges } = timeSources(sentences, lines, times, outage)
  // "Last reviewed: 24 May" may be the only date, and isn't the outage's.
  const hasOwnDay = day !== undefined || (postmortem.hasTimeline && postmortem.borrowedDay === undefined)
  const figures = { phases: times.phases, counts: 'yes' } as const
  const mayBeLogged = unlessRefused(() => checkTimes(figures, outage.clock.now.epochMilliseconds) ?? true)
  if (!times.isStated || !hasOwnDay || !mayBeLogged || disputing.length > 0)
    return { when: { quotes: [...new Set([...disputing, ...edges])] }, disputing, aside: [] }
  return {
    when: { value: times.when, quotes: [...new Set(compact([day, ...edges]))] },
    disputing,
    aside: [...outside, ...aside],
  }
}

/** A time or a length inside the outage, beside an impact, says that the impact only held for a while. */
function splitsOutage(mention: Mention, outage: Outage | undefined): boolean {
  if (!outage) return false
  if (mention.kind === 'time') return !isEdge(mention, outage)
  return mention.kind === 'length' && !isOfBudget(mention.sentence) && !isWholeLength(mention, outage)
}

/** The summary's other sentences that may tell of another impact: "From 09:10 nobody could log in". */
function otherExtents(
  stated: Sentence,
  sentences: readonly Sentence[],
  { passages }: Postmortem,
  outage: Outage | undefined,
): string[] {
  const paragraph = sentencesIn(passages.find(({ text }) => text.includes(stated.text))?.text ?? '')
  const later = paragraph.slice(paragraph.indexOf(stated.text) + 1).filter((text) => TROUBLE.test(text))
  const tellsOfPhase = ({ text, mentions }: Sentence): boolean =>
    mentions.some((each) => splitsOutage(each, outage) && (paragraph.includes(text) || isOfTrouble(each)))
  const others = summariesIn(sentences).filter((each) => EVERYBODY.test(each.text) || tellsOfPhase(each))
  return [...later, ...textsOf(others)]
}

/** Whether a sentence says that only some were hit, as in "200 customers were affected" or "only Android users". */
const limitsAudience = ({ text, mentions }: Sentence): boolean =>
  AUDIENCE.test(text) &&
  !EVERYBODY.test(text) &&
  (words(text).includes('only') || mentions.some(({ kind, phrase }) => kind === 'count' && AUDIENCE.test(phrase)))

/** Whether a percentage is only a minimum, as in "at least 5%", which may be far more. A range such as "10-40%" counts at its high end. */
const isLowerBound = ({ from }: Mention, { text }: Sentence): boolean =>
  ['least', 'than', 'over'].includes(words(text.slice(0, from)).at(-1) ?? '')

/** Without any impact, it hit everybody if it says that the service was down, and nowhere that only a part was. */
function statedWithoutImpact(sentences: readonly Sentence[]): StatedValue {
  const partial = sentences.filter(
    (each) => PARTIAL.test(each.text) || saysPartFailed(each.text) || (each.isSummary && limitsAudience(each)),
  )
  if (partial.length > 0) return { quotes: textsOf(partial) }
  const summaries = textsOf(summariesIn(sentences))
  const whole = summaries.filter((text) => extentsIn(text).includes('whole'))
  // Any incident may be called an outage, so that word gives way to "elevated errors".
  const surely =
    summaries.find((text) => EVERYBODY.test(text) && TROUBLE.test(text)) ??
    whole.find((text) => !words(text).includes('outage'))
  const hasSymptoms = summaries.some((text) => extentsIn(text).includes('symptom'))
  const source = surely ?? (hasSymptoms ? undefined : whole[0])
  return source === undefined ? { quotes: [] } : { value: '100%', quotes: [source] }
}

/** The impact, if the summary states one percentage and nothing in the postmortem gives another. */
function statedImpact(
  postmortem: Postmortem,
  sentences: readonly Sentence[],
  outage: Outage | undefined,
  clock: Clock,
): StatedValue {
  const impacts = sentences.flatMap((sentence) =>
    sentence.mentions
      .filter((mention) => percentHit(mention) !== undefined)
      .map((mention) => ({ mention, sentence })),
  )
  if (impacts.length === 0) return statedWithoutImpact(sentences)
  const quotes = textsOf(impacts.map(({ sentence }) => sentence))
  // A timed line's impact may only hold for that moment.
  const summary = summariesOf(postmortem.passages).join('\n')
  const stated = impacts.find(({ mention, sentence }) => summary.includes(sentence.text) && isOutageImpact(mention))
  const percentages = new Set(impacts.map(({ mention }) => percentHit(mention)))
  if (!stated || percentages.size > 1 || isLowerBound(stated.mention, stated.sentence)) return { quotes }
  const conflicting =
    percentHit(stated.mention) === 100 ? [] : otherExtents(stated.sentence, sentences, postmortem, outage)
  if (conflicting.length > 0) return { quotes: [...new Set([...quotes, ...conflicting])] }
  return { value: printImpact(impactIn(stated.mention, clock)), quotes: [stated.sentence.text] }
}

/** Reads a postmortem's SLO, times and impact. `date` is the document's own, as 'YYYY-MM-DD'. */
export function readStatedOutage(
  postmortem: Postmortem,
  date: string | undefined,
  { clock, slos }: { readonly clock: Clock; readonly slos: readonly SloName[] },
): StatedOutage {
  const times = unlessRefused(() => findTimes(postmortem, date, clock))
  const outage = times && { phases: times.phases, clock: { ...clock, zone: times.timeline.zone } }
  const sentences = sentencesOf([...postmortem.passages, ...timelinePassages(postmortem, times)])
  const share = statedImpact(postmortem, sentences, outage, clock)
  return {
    name: statedName(sentences, slos),
    share,
    hasImpacts: share.quotes.some((text) => EVERYBODY.test(text) || valuesIn(text).some(isShare)),
    zone: times?.timeline.zone ?? zoneIn(postmortem.timeline) ?? clock.zone,
    ...(times && outage
      ? statedTimes(postmortem, sentences, times, outage)
      : { when: { quotes: [] }, disputing: [], aside: [] }),
    times,
    sentences,
  }
}

interface Timing {
  readonly phases: readonly TimedPhase[]
  readonly misfits: readonly Misfit[]
}

/** Checks a pasted timeline's phases against the rest of its postmortem. What that disputes stays open. The reader's clock has the timeline's zone. */
export function checkPasted(
  text: string,
  { phases: timed, misfits }: Timing,
  reader: Pick<Reader, 'clock' | 'slos'>,
): Timing {
  const postmortem = readPostmortem(text)
  const last = timed.at(-1)
  if (!postmortem || !last) return { phases: timed, misfits }
  const day = dateOf(last.start, reader.clock.zone).toString()
  const { share, disputing } = readStatedOutage(postmortem, day, reader)
  // A misfit says how long the outage may have been, which becomes bad news. Without one, its length is unknown.
  const unexplained = misfits.length === 0 ? disputing.slice(0, 1) : []
  const checked = unexplained.length > 0 ? timed.with(-1, { ...last, end: last.start, ending: 'unknown' }) : timed
  const isImpactOpen = share.value === undefined && share.quotes.length > 0
  return {
    phases: isImpactOpen ? checked.map((phase) => ({ ...phase, share: null })) : checked,
    misfits: [...misfits, ...unexplained.map((words) => ({ text: words }))],
  }
}
