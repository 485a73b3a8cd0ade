// Keeps a statement in a review as it was typed, unless it's small talk. A lead-in gives its kind, a time of day makes it an event,
// and any other is unsorted. What's unclear isn't kept, and Nines asks about it later.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { beginsWithVerb } from '../../../features/incidents/actions/parse/owner.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import type { Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import type { EntryKind } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { severityIn } from '../../../values/severity.ts'
import { stampsIn } from '../../../values/stamps.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import { sentencesOf, withoutRecordingOffsets } from '../../../values/timeline/lines.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { hasTime, hasValueOfKind, isShare, namesDay, valuesIn } from '../../../values/values.ts'
import { isHedged, wasInVain } from '../../interview/hedges.ts'
import { chanceOfMeaning, surelyMeans, TELLS, tellsOfStory } from '../../meanings/review.ts'
import { FUTURE, LEAD_INS, PAST, PROMISES } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { isPresent, tellsOfTrouble } from '../../trouble/trouble.ts'

/** The entry after a lead-in, such as the cause in "it was down because the pool ran dry". A denied or doubted one gives none. */
export function ledInEntry(stated: string): { readonly kind: EntryKind; readonly text: string } | undefined {
  for (const [kind, leadIn] of LEAD_INS) {
    const match = leadIn.exec(stated)
    if (!match) continue
    const before = stated.slice(0, match.index)
    if (/(?:not|n't|never|maybe|probably|think|thought) (?:\w+ ){0,3}$/i.test(before)) continue
    const text = stated.slice(match.index + match[0].length).trim()
    if (text) return { kind, text }
  }
  return undefined
}

/** Words that nobody has asked for or labelled are only a cause or a fix from these chances on. Others become a note, which is offered later. */
export const PLAIN_CAUSE = 0.6
export const PLAIN_FIX = 0.8

const namesCause = hasAnyOf('cause, because, culprit')

/** Whether a sentence firmly states a cause, without a time. A cause's words are much like its fix's, so a fix counts towards it. */
const isCause = (sentence: string): boolean =>
  chanceOfMeaning(sentence, ['cause']) >= (namesCause(sentence) ? 0.1 : PLAIN_CAUSE) &&
  chanceOfMeaning(sentence, ['cause', 'fix', 'change']) >= 0.75 &&
  !isHedged(sentence) &&
  !hasTime(sentence)

/** The cause that a report gives in a sentence of its own, as in "Checkout was down for 20m. The cert had expired." */
export function causeBeside(stated: string): { readonly kind: EntryKind; readonly text: string } | undefined {
  const text = sentencesOf(stated).find(isCause)
  return text === undefined ? undefined : { kind: 'cause', text: entriesToKeep(text)[0]?.text ?? text }
}

/** The call that keeps a statement as a cause. A false lead before the cause, such as "we first thought it was DNS", becomes a note. */
function causeCall(stated: string): Call | undefined {
  const cause = sentencesOf(stated).find(isCause)
  if (cause === undefined) return undefined
  const at = Math.max(0, stated.indexOf(cause))
  const before = stated.slice(0, at).trim()
  if (!isHedged(before)) return sloCall('note', { kind: 'cause', text: stated })
  return sloCall('note', { text: `note: ${before}\ncause: ${stated.slice(at)}` })
}

/** Whether the text names a day and isn't in the past tense, as in "add an alert by Friday". */
const hasDayAhead = (text: string): boolean => hasValueOfKind(text, 'day') && !PAST.test(text)

const pointsAhead = hasAnyOf(
  'to, by, until, due, owner, let s, lets, should, need, needs, must, will, ll, can, could, todo, action, owns, takes',
)
const decides = hasAnyOf(
  'we decided, we ve decided, we have decided, we agreed, decided to, decided that, decided not',
)

/**
 * Whether a text has the grammar of a task, as "add an alert" has, or the weights are very sure of one. Otherwise they'd take any
 * technical phrase for a task, even a pasted error.
 */
export const isWordedAsTask = (text: string): boolean =>
  (beginsWithVerb(text) || hasDayAhead(text) || pointsAhead(text) || chanceOfMeaning(text, ['action']) >= 0.9) &&
  !decides(text)

/** Whether a text promises or hands out a task, such as "Mia will add an alert". A day ahead makes that likelier. */
function isAction(text: string): boolean {
  if (PROMISES.test(text)) return !surelyMeans(text, 'talk')
  const leastChance = hasDayAhead(text) ? 0.25 : 0.6
  return isWordedAsTask(text) && chanceOfMeaning(text, ['action']) >= leastChance
}

/** Whether a text tells what ended the outage, such as "we rolled back". With a time of day, it goes into the timeline instead. */
function isFix(text: string): boolean {
  const cues = cuesOf(text)
  const leastChance = cues.end === END.fix ? 0.7 : PLAIN_FIX
  if (chanceOfMeaning(text, ['fix']) < leastChance) return false
  const wordList = words(text)
  const isPast = wordList.some((word) => word.endsWith('ed') || word.endsWith('back') || word === 'was')
  const isDenied = wordList.some((word) => word === 'no' || word === 'nothing' || /n'?t$/.test(word))
  const mayNotHaveHelped = isHedged(text) || wasInVain(text) || cues.still
  const isAhead = hasDayAhead(text) || FUTURE.test(text)
  return isPast && !isDenied && !mayNotHaveHelped && !isAhead && !hasValueOfKind(text, 'time', 'range')
}

/** Whether a clause gives a time or the impact of the outage itself, as "it began at 14:05" does. */
const givesFigure = (clause: string): boolean =>
  (hasTime(clause) || valuesIn(clause).some(isShare)) && surelyMeans(clause, 'outage', 'start', 'end', 'share')

/** Whether all its values belong to something that's still to do, as the day does in "Raj will add a test, due May 14". */
export function onlyPromises(text: string): boolean {
  const sentences = sentencesOf(text).filter((sentence) => hasTime(sentence) || PAST.test(sentence))
  return isAction(text) && sentences.every(isAction) && !clausesOf(text).some(givesFigure)
}

const saysDone = hasAnyOf('already')

/** Whether a sentence tells of finished work, such as "I already added the alert", which is no open action. */
const isDone = (sentence: string): boolean =>
  (PAST.test(sentence) || saysDone(sentence)) && !FUTURE.test(sentence) && !isAction(sentence)

/** The call that keeps a statement as an action, or as one for each sentence. It skips "Great.", and makes finished work a note. */
function actionsCall(stated: string): Call {
  const sentences = sentencesOf(stated).filter((sentence) => keywords(sentence).length > 1)
  const areSeveral = sentences.length > 0 && sentences.every((sentence) => surelyMeans(sentence, 'action', 'change'))
  const labelled = (each: string): string => `${isDone(each) ? 'note' : 'action'}: ${each}`
  return sloCall('note', { text: (areSeveral ? sentences : [stated]).map(labelled).join('\n') })
}

/** "Thanks all" and "makes sense" say nothing of the outage. */
const FEWEST_KEYWORDS = 3

/** The note takes such a time out of its words by itself. */
const startsWithTime = (stated: string): boolean => stampsIn(stated)[0]?.from === 0

/** The call that keeps "paged 09:15, acked 09:17" as two timeline events. Undefined unless several clauses have one time each. */
function eventsCall(stated: string): Call | undefined {
  const clauses = clausesOf(stated)
  const lines = clauses.flatMap((clause) => {
    const [time, other] = valuesIn(clause)
    if (time?.kind !== 'time' || other) return []
    return startsWithTime(clause) ? `timeline: ${clause}` : `timeline: ${time.text} ${clause}`
  })
  const areEvents = lines.length > 1 && lines.length === clauses.length && !FUTURE.test(stated)
  return areEvents && surelyMeans(stated, 'detected', 'event')
    ? sloCall('note', { text: lines.join('\n') })
    : undefined
}

/** The time to store for an event. "It's down again since 18:30" gives "today 18:30", whichever day the review's outage was on. */
const eventTime = (time: ScannedValue, stated: string): string =>
  isPresent(stated) && words(stated).includes('since') && !namesDay(time) ? `today ${time.text}` : time.text

/** The call that keeps a statement as an entry of the right kind: "Mia will add an alert" is an action. Undefined for small talk. */
export function keepCall(stated: string): Call | undefined {
  const severity = severityIn(stated)
  const keywordCount = keywords(stated).length
  // Only a short message sets the severity. A longer one may just mention it.
  if (severity && keywordCount <= FEWEST_KEYWORDS) return sloCall('edit', { severity })
  const entry = ledInEntry(stated)
  if (entry) return sloCall('note', entry)
  if (decides(stated) && !isAction(stated) && !hasTime(stated) && !PAST.test(stated))
    return sloCall('note', { kind: 'decision', text: stated })
  if (isAction(stated) && keywordCount >= FEWEST_KEYWORDS) return actionsCall(stated)
  if (keywordCount > 1 && isFix(stated) && !sentencesOf(stated).some(namesCause))
    return sloCall('note', { kind: 'fix', text: stated })
  const cause = keywordCount >= FEWEST_KEYWORDS && causeCall(stated)
  if (cause) return cause
  return eventsCall(stated) ?? eventOrNoteCall(stated, keywordCount)
}

/** Keeps a statement with one time of day as a timeline event, and any other as an unsorted note if it says enough. */
function eventOrNoteCall(stated: string, keywordCount: number): Call | undefined {
  const [time, otherTime] = valuesIn(withoutRecordingOffsets(stated)).filter(({ kind }) => kind === 'time')
  // A time alone tells of no event.
  if (time?.text === stated.replace(/[.!]$/, '')) return undefined
  if (time && !otherTime && !FUTURE.test(stated) && !surelyMeans(stated, 'note', 'action')) {
    const when = startsWithTime(stated) ? undefined : eventTime(time, stated)
    return sloCall('note', { kind: 'timeline', text: stated, time: when })
  }
  const saysEnough = keywordCount >= FEWEST_KEYWORDS || (keywordCount > 0 && tellsOfStory(stated))
  return saysEnough ? sloCall('note', { kind: 'unsorted', text: stated }) : undefined
}

const countsFromStart = hasAnyOf('later, after, before, in, into, took')

/** Asks "Was it detected 3 minutes after the start?" for "the page came 3 minutes later", which doesn't say after what. */
export function detectionQuestion(stated: string): Refusal | undefined {
  const [value, other] = valuesIn(stated)
  if (value?.kind !== 'length' || other || !countsFromStart(stated) || !surelyMeans(stated, 'detected'))
    return undefined
  const detected = `${value.text} after the start`
  return askToConfirm(`Was it detected ${detected}?`, sloCall('edit', { detected }))
}

const OF_OUTAGE = TELLS.filter((meaning) => meaning !== 'talk')
const LIKELY = 0.5
/** With so many keywords, or in the past tense, a message says something, unless it's likely talk. */
const MANY_KEYWORDS = 8

/** Whether the text is only small talk, although this call would keep it as an event or an unsorted note. */
export function tellsNothing({ raw }: Call, text: string): boolean {
  if (raw.kind === 'timeline') return surelyMeans(text, 'talk')
  const hasSubstance = keywords(text).length >= MANY_KEYWORDS || PAST.test(text)
  const isStatement = hasSubstance && chanceOfMeaning(text, ['talk']) < LIKELY
  return raw.kind === 'unsorted' && !isStatement && chanceOfMeaning(text, OF_OUTAGE) < LIKELY
}

/** Whether a text is small talk that only names a day, such as "see you Friday". That day isn't the outage's. */
export function isTalkOfDay(text: string): boolean {
  const values = valuesIn(text)
  const hasOnlyDays = values.length > 0 && values.every(({ kind }) => kind === 'day')
  const looksBack = PAST.test(text) || words(text).some((word) => word.endsWith('ed'))
  return hasOnlyDays && !looksBack && surelyMeans(text, 'talk') && !tellsOfTrouble(text)
}

const FAREWELLS = wordSet('bye goodbye goodnight cya ttyl gtg afk')

/** Whether a text only says goodbye. "Bye all" mustn't pass for the answer that an outage hit everybody. */
export const takesLeave = (text: string): boolean =>
  words(text).some((word) => FAREWELLS.has(word)) &&
  valuesIn(text).length === 0 &&
  chanceOfMeaning(text, OF_OUTAGE) < LIKELY
