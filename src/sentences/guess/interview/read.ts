// Reads a message as the answer to a review's open question. It becomes the call that a button would make.
// For example, after "Who takes it, and by when?", the words "Tom, by Friday" give that action its owner and its day.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, defined, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { isNo, isYes } from '../../../core/run/short-answer.ts'
import type { Interview } from '../../../core/thread.ts'
import { detectionOf } from '../../../features/incidents/detection.ts'
import { leadsReviews } from '../../../features/incidents/interview/ask.ts'
import { assumable, hasStart } from '../../../features/incidents/interview/phases.ts'
import { countedIncidents, missingOf, type Topic } from '../../../features/incidents/interview/questions.ts'
import { utcText } from '../../../features/incidents/options.ts'
import { REHEARSAL } from '../../../features/incidents/phrases.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { incidentName } from '../../../features/record/describe.ts'
import { isGuests, openReader, threadReview } from '../../../features/record/reader.ts'
import { shownRefOf } from '../../../features/record/refs.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { todayOf } from '../../../values/day.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { leadingZone } from '../../../values/scan/full-scan.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { slosCalled, withSharedNames } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { dateOf, readTime } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import { withIanaName, zoneFor } from '../../../values/time-zones.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import { sentencesOf } from '../../../values/timeline/lines.ts'
import { blankOut, hasTime, namesDay, valuesIn } from '../../../values/values.ts'
import { isJustNow } from '../../interview/assumed.ts'
import { deniesAll, mayBeLessThanAll } from '../../interview/hedges.ts'
import { type Answer, type Open, ongoingInterview } from '../../interview/lead.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { isRelapse } from '../../trouble/correction.ts'
import { CORRECTS, DOWN, OURS, OUTAGE, WHAT_IF } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { splitMessage } from '../../trouble/split.ts'
import { firstDayOf, statedDay } from '../../trouble/stated-day.ts'
import { isPresent, tellsOfTrouble } from '../../trouble/trouble.ts'
import { statedTimes } from '../../trouble/unplaced.ts'
import { namesAnother } from '../reader/ask-back.ts'
import { tellsOfGap } from '../reader/readings.ts'
import { readAssignment, readPartialDue } from './assign.ts'
import {
  isDenial,
  isOnlyValue,
  isSigned,
  isSureAnswer,
  mayBePause,
  saysUnknown,
  splitAnswer,
  textOf,
} from './clauses.ts'
import { isPromise } from './entries.ts'
import type { AnsweredFigures } from './figures.ts'
import { figureOptions, sortMessage } from './sort.ts'
import { isIdiom } from './times.ts'

/** Loads the thread's review, and what it still lacks. */
export async function openSetting(interview: Interview, context: Context): Promise<Open> {
  const turn = await openReader(context)
  const seen = await threadReview(turn)
  const missing = missingOf(seen, interview, turn)
  const question = missing.find(({ key }) => key === interview.asked)
  const incident = question?.incident ?? missing[0]?.incident ?? countedIncidents(seen).at(-1)
  const hasEntry = (topic: Topic): boolean => seen?.entries.some(({ kind }) => kind === topic) === true
  const lacks = (...topics: Topic[]): boolean =>
    incident ? missing.some(({ topic }) => topics.includes(topic)) : !topics.every(hasEntry)
  const { answered } = interview
  const { day, part: named } = context.thread.namedDay ?? {}
  // A night's small hours are on the next day, so they mustn't move again once the outage has.
  const hasMoved = incident && day !== undefined && day !== assumable(incident, turn.clock).day
  const part = named === 'night' && hasMoved ? undefined : named
  return { turn, seen, missing, question, incident, outage: incident, asked: question?.topic, answered, part, lacks }
}

/** An answer that leaves nothing of its message for other readers. */
export const wholeAnswer = (call: Call, hasValue: boolean): Answer => ({ call, rest: '', hasValue })

/** The saved SLOs that a text names. */
export const slosIn = (text: string, { slos }: Turn): SloRow[] =>
  sloNamesIn(text, withSharedNames(slos)).flatMap(({ from, to }) => slosCalled(text.slice(from, to), slos))

/** Once the outage's day is settled, a whole report with another day is of another outage. */
function reportsOtherDay(sentence: string, { turn, incident, missing }: Open): boolean {
  const day = statedDay(sentence, turn.clock)
  if (!day || !incident || missing.some(({ topic }) => topic === 'day') || CORRECTS.test(sentence)) return false
  return DOWN.test(sentence) && hasTime(sentence) && !day.equals(firstDayOf(incident, turn.clock))
}

/** "Checkout is down again" tells of trouble that is going on now. */
function reportsNewTrouble(sentence: string, turn: Turn): boolean {
  const { stated } = splitMessage(sentence)
  const isFelt = DOWN.test(stated) || OUTAGE.test(stated) || cuesOf(stated).start >= START.symptom
  const isOurs = isFelt && (OURS.test(stated) || slosIn(stated, turn).length > 0)
  const isPastTense = words(stated).some((word) => word.endsWith('ed') || word === 'couldn')
  return (isOurs || (tellsOfTrouble(stated) && namesAnother(stated))) && isPresent(stated) && !isPastTense
}

/** Whether a sentence tells of a second outage or a relapse, such as "it went down again at 15:00". */
function reportsFurtherOutage(sentence: string): boolean {
  const isAnother = (clause: string): boolean => namesAnother(clause) && surelyMeans(clause, 'outage', 'start')
  return (
    isRelapse(sentence) || clausesOf(sentence).some(isAnother) || (cuesOf(sentence).comesBack && hasTime(sentence))
  )
}

/**
 * Whether a message can't be an answer, since it tells of another SLO, new trouble, another outage or a time when it worked, or asks
 * to log one.
 */
function isOtherMatter(text: string, open: Open): boolean {
  const { turn, incident } = open
  const named = slosIn(text, turn)
  const namesOtherSlo = incident?.slo && named.length > 0 && named.every(({ id }) => id !== incident.slo)
  if (namesOtherSlo && (hasTime(text) || DOWN.test(text))) return true
  if (splitMessage(text).asksToLog || tellsOfGap(text)) return true
  return sentencesOf(text)
    .filter((sentence) => !isPromise(sentence) && !WHAT_IF.test(sentence))
    .some(
      (sentence) =>
        reportsNewTrouble(sentence, turn) || reportsFurtherOutage(sentence) || reportsOtherDay(sentence, open),
    )
}

/** Reads "actually it wasn't the deploy, it was a config change" as a note of a second cause. That call asks whether it replaces the first. */
function readOtherCause(text: string, { seen }: Open): Answer | undefined {
  const { clauses, questions } = splitAnswer(text)
  const known = new Set(seen?.entries.flatMap((entry) => (entry.kind === 'cause' ? keywords(entry.text) : [])))
  const denied = clauses.findIndex(
    (each) => isDenial(each.text) && keywords(each.text).some((word) => known.has(word)),
  )
  const cause = textOf(clauses.slice(denied + 1))
  const isCause = cause.toLowerCase().startsWith('it was ') && valuesIn(cause).length === 0
  if (denied < 0 || !isCause || questions.length > 0) return undefined
  return wholeAnswer(sloCall('note', { kind: 'cause', text: cause }), false)
}

const NOTHING = wordSet('no none nothing nope nobody never')
const isEnough = hasAnyOf('that s all, thats all, that s it, thats it')

/** Whether the answer is that there's nothing to give, as with "none", "no date yet" and "that's all". */
function declines(text: string, { asked }: Open): boolean {
  const [first = ''] = words(text)
  const takesNothing = asked === 'actions' || asked === 'owner' || asked === 'due' || asked === 'detected'
  const isBrief = keywords(text).length <= 3 && valuesIn(text).length === 0
  return isBrief && (isEnough(text) || (takesNothing && NOTHING.has(first)))
}

const asksForTime = hasAnyOf(
  'hang on, hold on, good question, one sec, a sec, one moment, let me, lemme, checking, brb',
)

/** Whether the message asks for time to find the answer, as "hang on" and "just a minute" do. "A minute later" is an answer. */
function isLookingItUp(text: string, { asked }: Open): boolean {
  const [value, other] = valuesIn(text)
  if (words(text).length > 7 || other) return false
  if (!value) return asksForTime(text)
  const endsInIdiom = isIdiom(value, text) && words(text.slice(value.to)).length === 0
  return endsInIdiom && asked !== 'detected' && mayBePause(text, 1000 * value.value) && !hasOtherTopic(text)
}

const OF_FINDING = new Set(
  keywords('never mind nvm found find figured worked got know remember ah oh aha wait sorry finally'),
)

/** "Never mind, I found it" promises the answer, and isn't one. */
const onlyAnnounces = (text: string, { asked }: Open): boolean =>
  (asked === 'cause' || asked === 'fix') &&
  words(text).includes('it') &&
  !saysUnknown(text) &&
  keywords(text).length > 0 &&
  keywords(text).every((word) => OF_FINDING.has(word))

const OF_STOPPING = wordSet('please stop asking questions me now the these just enough ok')

const asksToStop = (text: string): boolean =>
  words(text).includes('stop') && words(text).every((word) => OF_STOPPING.has(word))

/** Reads a "yes" as the confirmation of what Nines has assumed: the outage's day, or that it hit everybody. */
function readYes(text: string, { question, incident, turn }: Open): Call | undefined {
  const [first = ''] = words(text)
  if (!incident || !isYes(first) || valuesIn(text).length > 0 || text.includes('?')) return undefined
  const isEverybody = question?.topic === 'share' && incident.phases.every(({ share }) => share !== null)
  const values = { incident: shownRefOf(incident), share: isEverybody ? '100%' : undefined }
  if (question?.topic === 'day')
    return sloCall('answer-review', { ...values, day: assumable(incident, turn.clock).day })
  const isPlainYes = keywords(text).length <= 2 && !mayBeLessThanAll(text)
  return isEverybody && isPlainYes ? sloCall('answer-review', values) : undefined
}

const isShort = (text: string): boolean =>
  keywords(text).length <= 3 && !surelyMeans(text, 'talk', 'cause', 'fix', 'action', 'term')

/** Whether the text names an SLO, or has a value that can't be an impact, such as a time or a day. */
const hasOtherValue = (text: string, { turn }: Open): boolean =>
  valuesIn(text).some(({ kind }) => kind !== 'number' && kind !== 'percent') || slosIn(text, turn).length > 0

/** Whether an answer is about the impact but gives no percentage, such as "most of them" or "not all". */
function isVagueImpact(text: string, open: Open): boolean {
  if (hasOtherValue(text, open)) return false
  const isOfImpact =
    chanceOfMeaning(text, ['share']) >= 0.4 ||
    deniesAll(text) ||
    (isYes(words(text)[0] ?? '') && mayBeLessThanAll(text))
  return isNo(text) || (valuesIn(text).length > 0 && isShort(text)) || isOfImpact
}

/** Whether an answer is about a time but settles none, such as "after lunch" or "14:00 or 14:10". */
function isVagueTime(text: string, open: Open): boolean {
  const values = valuesIn(text)
  if (words(text).includes('or') && values.length > 1) return !hasOtherTopic(text.replace(' or ', ' '))
  if (values.length > 0 || hasOtherValue(text, open)) return false
  return open.asked === 'detected' ? surelyMeans(text, 'detected') : isShort(text) && !hasOtherTopic(text)
}

/** An answer such as "most of them" or "after lunch", which is on the subject but has no value. */
function isVague(text: string, open: Open): boolean {
  const { asked = '' } = open
  if (text.includes('?') || CORRECTS.test(text.replace(/^no\b/, '')) || splitMessage(text).asked !== '') return false
  if (asked === 'day') return valuesIn(text).some(({ kind }) => kind === 'period') || isNo(text)
  if (asked === 'share') return isVagueImpact(text, open)
  return ['times', 'start', 'end', 'detected'].includes(asked) && isVagueTime(text, open)
}

/** For "actually 14:10", replaces the time that was just answered, or else the nearest one. Moving the start or the end asks first. */
function correctTimeTo(at: Ms, incident: Incident, { seen, answered, turn }: Open): Candidate {
  const times = statedTimes(incident)
  const last = incident.phases.at(-1)
  const entries = seen?.entries ?? []
  const detected = detectionOf({ incidents: [incident], all: [incident], entries })?.happenedAt
  const start = hasStart(incident) ? times[0] : undefined
  const end = last?.kind === 'timed' && last.ending === 'known' ? times.at(-1) : undefined
  const known = Object.entries({ start, end, detected }).flatMap(([name, was]) =>
    was === undefined ? [] : { name, was },
  )
  const [nearest] = known.toSorted((a, b) => Math.abs(a.was - at) - Math.abs(b.was - at))
  const replaced = known.find((moment) => moment.name === answered) ?? nearest
  const { name, was } = replaced ?? { name: 'start', was: at }
  const call = sloCall('answer-review', { incident: shownRefOf(incident), [name]: utcText(at) })
  if (name === 'detected') return { call }
  const change = `${name} ${clockText(was, turn.clock.zone)} → ${clockText(at, turn.clock.zone)}`
  return questionCandidate(askToConfirm(`Should I change ${incidentName(incident, turn)}: ${change}?`, call))
}

/** "It was checkout" and "checkout broke" say what was hit, but "not search" and "ask the search team" don't. */
function saysWhatWasHit(clause: string, { slos }: Turn): boolean {
  const rest = blankOut(clause, sloNamesIn(clause, withSharedNames(slos)))
  return isOnlyValue(rest) || tellsOfTrouble(clause) || surelyMeans(clause, 'outage', 'start', 'share')
}

/** The one SLO that a message names, unless the outage has its own. */
function namedSlo(text: string, { incident, turn }: Open): string | undefined {
  if (incident?.slo) return undefined
  const parts = incident ? clausesOf(text).filter((clause) => saysWhatWasHit(clause, turn)) : [text]
  const [slo, other] = new Set(parts.flatMap((each) => slosIn(each, turn)))
  return other ? undefined : slo?.name
}

/** Whether the message may be about something else, although it has a figure that the outage lacks. */
function mayBeRemark(text: string, { day, half, start, end, length, share, used }: AnsweredFigures): boolean {
  if ((day ?? half ?? start ?? end ?? length ?? share) === undefined) return false
  if (length !== undefined && used.length === 1 && (asksForTime(text) || mayBePause(text, length))) return true
  return !used.some((clause) => isSureAnswer(clause.text))
}

/** The call that saves all the figures and entries of a message, as in "30% failed, and the cause was DNS". */
export function readSorted(text: string, open: Open): Answer | undefined {
  const { question, incident } = open
  const { figures, lines, rest, isUnknown } = sortMessage(text, open)
  if (incident && figures.corrected)
    return { ...correctTimeTo(figures.corrected, incident, open), rest: '', hasValue: true }
  const name = namedSlo(text, open)
  const values = defined({ ...figureOptions(figures), name: incident && name })
  // Without an incident, figures can only be saved together with their day.
  const hasValue = Object.keys(values).length > 0 && (incident !== undefined || figures.day !== undefined)
  const hasEntry = [lines.cause, lines.fix, lines.tried, lines.actions].some(Boolean)
  // "No idea" skips the open question, unless the message's opening is part of the rest that is still to be answered.
  const skip = isUnknown && !rest.startsWith(text.slice(0, 8)) ? question?.key : undefined
  if (!hasValue && !hasEntry) return skip ? { call: sloCall('interview', { skip }), rest, hasValue } : undefined
  const onlyDetects =
    !hasEntry && Object.keys(values).every((option) => option === 'detected' || option === 'noticed')
  const subject = { incident: incident && shownRefOf(incident), name, skip }
  const unsure = incident && mayBeRemark(text, figures) ? 'yes' : undefined
  const figureValues = hasValue ? { ...values, assumed: figures.assumed.join(' '), unsure } : {}
  const call = sloCall('answer-review', { ...subject, ...figureValues, ...lines })
  return { call, rest, hasValue: hasValue && !onlyDetects }
}

/** Whether a report such as "it went down at 13:02" may not be about today, since the thread has named another day or it isn't 13:02 yet. */
async function mayBeOfOtherDay(text: string, context: Context): Promise<boolean> {
  const { review, namedDay } = context.thread
  const [time, other] = valuesIn(text)
  if (review || time?.kind !== 'time' || other || namesDay(time) || isPresent(text)) return false
  if (words(text).includes('goes') || !tellsOfTrouble(splitMessage(text).stated)) return false
  const clock = await clockOf(context)
  const today = todayOf(clock).toString()
  const at = clock.isAssumed ? undefined : unlessRefused(() => readTime(time.parts ?? {}, clock))
  const isOfYesterday = at !== undefined && dateOf(at, clock.zone).toString() !== today && !isJustNow(at, clock)
  return isOfYesterday || (namedDay?.day ?? today) !== today
}

/** Switches the clock to a time zone that the text names apart from its times, as in "the graphs are in UTC: from 15:02 to 15:47". */
function inNamedZone(text: string, open: Open): Open {
  const named = text
    .split(' in ')
    .slice(1)
    .map((rest) => leadingZone(` ${rest}`)?.name)
    .find(Boolean)
  const { turn } = open
  const zone = named && hasTime(text) && unlessRefused(() => withIanaName(zoneFor(named, turn.clock.zone)))
  return zone ? { ...open, turn: { ...turn, clock: { ...turn.clock, zone } } } : open
}

/** Reads a message that says what should become of the open question: "stop asking", "none", "found it" or "hang on". */
function readAboutQuestion(text: string, open: Open): Answer | undefined {
  if (!open.question) return undefined
  if (asksToStop(text)) return wholeAnswer(sloCall('interview', { stop: 'yes' }), true)
  if (declines(text, open)) return wholeAnswer(sloCall('interview', { skip: open.question.key }), true)
  if (onlyAnnounces(text, open)) return wholeAnswer(sloCall('interview', { unclear: 'words' }), true)
  return isLookingItUp(text, open) ? wholeAnswer(sloCall('interview', { unclear: 'later' }), false) : undefined
}

/** Tries each kind of answer in turn: an owner or a day, another cause, figures and entries, and a yes. A vague one is asked about again. */
function readReply(text: string, open: Open): Answer | undefined {
  if (isSigned(text) && words(text).length === 1) return undefined
  const answer =
    readAssignment(text, open) ?? readPartialDue(text, open) ?? readOtherCause(text, open) ?? readSorted(text, open)
  const confirmed = answer?.hasValue ? undefined : readYes(text, open)
  if (confirmed) return wholeAnswer(confirmed, true)
  if (answer || !isVague(text, open)) return answer
  return wholeAnswer(sloCall('interview', { unclear: open.asked }), false)
}

/**
 * Reads a message as the answer to a review's open question. Undefined if it's none. A forward never is, since somebody else may have
 * written it.
 */
export async function readAnswer(text: string, context: Context): Promise<Answer | undefined> {
  const interview = ongoingInterview(context)
  const isOfOthers = context.asker.forwarded !== undefined || (REHEARSAL.test(text) && !interview?.asked)
  if (!leadsReviews(context) || isOfOthers) return undefined
  if (!interview && !(await mayBeOfOtherDay(text, context))) return undefined
  const open = await openSetting(interview ?? {}, context).catch(unlessBug)
  // What a member repeats after a guest has to count beyond the thread.
  const mayRepeat = open?.incident && isGuests(open.incident) && tellsOfTrouble(text)
  if (!open || mayRepeat || isOtherMatter(text, open)) return undefined
  // Without a review, only a plain report may put an outage on the record.
  if (!interview && hasOtherTopic(blankOut(text, sloNamesIn(text, open.turn.slos)))) return undefined
  return readAboutQuestion(text, open) ?? readReply(text, inNamedZone(text, open))
}
