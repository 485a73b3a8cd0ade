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
import { hasTime, isShare, namesDay, valuesIn } from '../../../values/values.ts'
import { isHedged, wasInVain } from '../../interview/hedges.ts'
import { chanceOfMeaning, surelyMeans, TELLS, tellsOfStory } from '../../meanings/review.ts'
import { FUTURE, LEAD_INS, PAST, PROMISES } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { isPresent, tellsOfTrouble } from '../../trouble/trouble.ts'
import { hasValueOfKind } from '../statement.ts'

/** Such as the cause in "it was down because the pool ran dry". */
export function ledInEntry(stated: string): { readonly kind: EntryKind; readonly text: string } | undefined {
  for (const [kind, leadIn] of LEAD_INS) {
    const match = leadIn.exec(stated)
    const isDenied = /(?:not|n't|never|maybe|probably|think|thought) (?:\w+ ){0,3}$/i.test(
      stated.slice(0, match?.index),
    )
    const text = match && !isDenied && stated.slice(match.index + match[0].length).trim()
    if (text) return { kind, text }
  }
  return undefined
}

/** Words that nobody has asked for or labelled are only a cause or a fix from these chances on. Others become a note, which is offered later. */
export const PLAIN_CAUSE = 0.6
export const PLAIN_FIX = 0.8

const namesCause = hasAnyOf('cause, because, culprit')

/** Words for a cause are much like those for its fix, so a fix counts towards it. */
const isCause = (sentence: string): boolean =>
  chanceOfMeaning(sentence, ['cause']) >= (namesCause(sentence) ? 0.1 : PLAIN_CAUSE) &&
  chanceOfMeaning(sentence, ['cause', 'fix', 'change']) >= 0.75 &&
  !isHedged(sentence) &&
  !hasTime(sentence)

/** A report's sentence that only gives its cause. */
export function causeBeside(stated: string): { readonly kind: EntryKind; readonly text: string } | undefined {
  const text = sentencesOf(stated).find(isCause)
  return text === undefined ? undefined : { kind: 'cause', text: entriesToKeep(text)[0]?.text ?? text }
}

/** A false lead before the cause stays a note. */
function causeCall(stated: string): Call | undefined {
  const cause = sentencesOf(stated).find(isCause)
  if (cause === undefined) return undefined
  const at = Math.max(0, stated.indexOf(cause))
  const before = stated.slice(0, at).trim()
  if (!isHedged(before)) return sloCall('note', { kind: 'cause', text: stated })
  return sloCall('note', { text: `note: ${before}\ncause: ${stated.slice(at)}` })
}

const hasDayAhead = (text: string): boolean => hasValueOfKind(text, 'day') && !PAST.test(text)

const pointsAhead = hasAnyOf(
  'to, by, until, due, owner, let s, lets, should, need, needs, must, will, ll, can, could, todo, action, owns, takes',
)
const decides = hasAnyOf('we decided, we ve decided, we have decided, we agreed, decided to, decided that, decided not')

/** The learned weights take any technical phrase for a task, even a pasted error, so its grammar has to say so too, unless they're sure. */
export const isWordedAsTask = (text: string): boolean =>
  (beginsWithVerb(text) || hasDayAhead(text) || pointsAhead(text) || chanceOfMeaning(text, ['action']) >= 0.9) &&
  !decides(text)

const isAction = (text: string): boolean =>
  PROMISES.test(text)
    ? !surelyMeans(text, 'talk')
    : isWordedAsTask(text) && chanceOfMeaning(text, ['action']) >= (hasDayAhead(text) ? 0.25 : 0.6)

/** What was tried in vain has the words of a fix too. One with a time of day goes into the timeline. */
const isFix = (text: string): boolean =>
  chanceOfMeaning(text, ['fix']) >= (cuesOf(text).end === END.fix ? 0.7 : PLAIN_FIX) &&
  words(text).some((word) => word.endsWith('ed') || word.endsWith('back') || word === 'was') &&
  !(isHedged(text) || wasInVain(text) || cuesOf(text).still || hasDayAhead(text) || FUTURE.test(text)) &&
  !hasValueOfKind(text, 'time', 'range') &&
  !words(text).some((word) => word === 'no' || word === 'nothing' || /n'?t$/.test(word))

const givesFigure = (clause: string): boolean =>
  (hasTime(clause) || valuesIn(clause).some(isShare)) && surelyMeans(clause, 'outage', 'start', 'end', 'share')

/** Whether all its values belong to something that's still to do, as the day does in "Raj will add a test, due May 14". */
export function onlyPromises(text: string): boolean {
  const sentences = sentencesOf(text).filter((sentence) => hasTime(sentence) || PAST.test(sentence))
  return isAction(text) && sentences.every(isAction) && !clausesOf(text).some(givesFigure)
}

const saysDone = hasAnyOf('already')

/** What has been done is no open action. */
const isDone = (sentence: string): boolean =>
  (PAST.test(sentence) || saysDone(sentence)) && !FUTURE.test(sentence) && !isAction(sentence)

/** Each sentence that promises something is an action of its own, and "Great." before one is none. */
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

/** "Paged 09:15, acked 09:17" is two events, since an entry has one time and one role. */
function eventsCall(stated: string): Call | undefined {
  const clauses = clausesOf(stated)
  const lines = clauses.flatMap((clause) => {
    const [time, other] = valuesIn(clause)
    if (time?.kind !== 'time' || other) return []
    return startsWithTime(clause) ? `timeline: ${clause}` : `timeline: ${time.text} ${clause}`
  })
  const areEvents = lines.length > 1 && lines.length === clauses.length && !FUTURE.test(stated)
  return areEvents && surelyMeans(stated, 'detected', 'event') ? sloCall('note', { text: lines.join('\n') }) : undefined
}

/** "It's down again since 18:30" is of today, whenever the review's outage was. */
const eventTime = (time: ScannedValue, stated: string): string =>
  isPresent(stated) && words(stated).includes('since') && !namesDay(time) ? `today ${time.text}` : time.text

/** The call that keeps a statement as an entry of the right kind: "Mia will add an alert" is an action. Undefined for small talk. */
export function keepCall(stated: string): Call | undefined {
  const severity = severityIn(stated)
  const count = keywords(stated).length
  if (severity && count <= FEWEST_KEYWORDS) return sloCall('edit', { severity })
  const line = ledInEntry(stated)
  if (line) return sloCall('note', line)
  if (decides(stated) && !isAction(stated) && !hasTime(stated) && !PAST.test(stated))
    return sloCall('note', { kind: 'decision', text: stated })
  if (isAction(stated) && count >= FEWEST_KEYWORDS) return actionsCall(stated)
  if (count > 1 && isFix(stated) && !sentencesOf(stated).some(namesCause))
    return sloCall('note', { kind: 'fix', text: stated })
  const cause = count >= FEWEST_KEYWORDS && causeCall(stated)
  if (cause) return cause
  const events = eventsCall(stated)
  if (events) return events
  const [time, otherTime] = valuesIn(withoutRecordingOffsets(stated)).filter(({ kind }) => kind === 'time')
  // A time alone tells of no event.
  if (time?.text === stated.replace(/[.!]$/, '')) return undefined
  if (time && !otherTime && !FUTURE.test(stated) && !surelyMeans(stated, 'note', 'action')) {
    const when = startsWithTime(stated) ? undefined : eventTime(time, stated)
    return sloCall('note', { kind: 'timeline', text: stated, time: when })
  }
  const saysEnough = count >= FEWEST_KEYWORDS || (count > 0 && tellsOfStory(stated))
  return saysEnough ? sloCall('note', { kind: 'unsorted', text: stated }) : undefined
}

const countsFromStart = hasAnyOf('later, after, before, in, into, took')

/** "The page came 3 minutes later" has no time for the timeline, so Nines asks what it's counted from. */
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
  const isTold = (keywords(text).length >= MANY_KEYWORDS || PAST.test(text)) && chanceOfMeaning(text, ['talk']) < LIKELY
  return raw.kind === 'unsorted' && !isTold && chanceOfMeaning(text, OF_OUTAGE) < LIKELY
}

/** In "see you Friday", the day isn't the outage's. */
export function isTalkOfDay(text: string): boolean {
  const values = valuesIn(text)
  const hasOnlyDays = values.length > 0 && values.every(({ kind }) => kind === 'day')
  const looksBack = PAST.test(text) || words(text).some((word) => word.endsWith('ed'))
  return hasOnlyDays && !looksBack && surelyMeans(text, 'talk') && !tellsOfTrouble(text)
}

const FAREWELLS = wordSet('bye goodbye goodnight cya ttyl gtg afk')

/** Somebody who leaves has answered no question, although "bye all" has a word for everybody. */
export const takesLeave = (text: string): boolean =>
  words(text).some((word) => FAREWELLS.has(word)) &&
  valuesIn(text).length === 0 &&
  chanceOfMeaning(text, OF_OUTAGE) < LIKELY
