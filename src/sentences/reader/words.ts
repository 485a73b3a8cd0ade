// Keeps a statement in a review as it was typed. A lead-in gives its kind, a time of day makes it an event, and any other is unsorted.

import { type Call, sloCall } from '../../core/call.ts'
import { confirmation, type Refusal } from '../../core/refusal.ts'
import { hasAnyOf } from '../../documents/terms.ts'
import type { LineKind } from '../../store/line-groups.ts'
import { keywords } from '../../values/keywords.ts'
import { linesToKeep } from '../../values/review/labels.ts'
import { wordSet } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import { severityIn } from '../../values/severity.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { withoutRecordingOffsets } from '../../values/timeline/recording.ts'
import { stampsIn } from '../../values/timeline/stamps.ts'
import { hasTime, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning, surelyMeans, tellsOfStory } from '../models/review.ts'
import { FUTURE, LEAD_INS, PROMISES } from './cues.ts'

/** Such as the cause in "it was down because the pool ran dry". */
export function ledInLine(stated: string): { readonly kind: LineKind; readonly text: string } | undefined {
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

/** With one of these, a cause is only suspected, or has been ruled out. The learned weights don't tell those from real ones. */
const HEDGES = wordSet(
  "thought think thinks suspect suspected suspicion assumed blamed doubt guess theory probably maybe might perhaps possibly initially first ruled not wasn't wasnt herring unrelated unknown unclear",
)

const isHedged = (text: string): boolean => words(text).some((word) => HEDGES.has(word))

const namesCause = hasAnyOf('cause, because, culprit')

/** Words for a cause are much like those for its fix, so a fix counts towards it. */
const isCause = (sentence: string): boolean =>
  chanceOfMeaning(sentence, ['cause']) >= (namesCause(sentence) ? 0.1 : 0.35) &&
  chanceOfMeaning(sentence, ['cause', 'fix', 'change']) >= 0.75 &&
  !isHedged(sentence) &&
  !hasTime(sentence)

/** A report's sentence that only gives its cause. */
export function causeBeside(stated: string): { readonly kind: LineKind; readonly text: string } | undefined {
  const text = sentencesOf(stated).find(isCause)
  return text === undefined ? undefined : { kind: 'cause', text: linesToKeep(text)[0]?.text ?? text }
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

/** Each sentence that promises something is an action of its own, and "Great." before one is none. */
function actionsCall(stated: string): Call {
  const told = sentencesOf(stated).filter((sentence) => keywords(sentence).length > 1)
  const areSeveral = told.length > 0 && told.every((sentence) => surelyMeans(sentence, 'action', 'change'))
  return sloCall('note', { text: (areSeveral ? told : [stated]).map((each) => `action: ${each}`).join('\n') })
}

/** "Thanks all" and "makes sense" say nothing of the outage. */
const FEWEST_KEYWORDS = 3

/** The note takes such a time out of its words by itself. */
const startsWithTime = (stated: string): boolean => stampsIn(stated)[0]?.from === 0

/** Undefined for small talk. */
export function keepCall(stated: string): Call | undefined {
  const severity = severityIn(stated)
  const count = keywords(stated).length
  if (severity && count <= FEWEST_KEYWORDS) return sloCall('edit', { severity })
  const line = ledInLine(stated)
  if (line) return sloCall('note', line)
  const isAction = PROMISES.test(stated) ? !surelyMeans(stated, 'talk') : chanceOfMeaning(stated, ['action']) >= 0.6
  if (isAction && count >= FEWEST_KEYWORDS) return actionsCall(stated)
  const cause = count >= FEWEST_KEYWORDS && causeCall(stated)
  if (cause) return cause
  const times = valuesIn(withoutRecordingOffsets(stated)).filter(({ kind }) => kind === 'time')
  if (times.length === 1 && !FUTURE.test(stated) && !surelyMeans(stated, 'note', 'action'))
    return sloCall('note', {
      kind: 'timeline',
      text: stated,
      time: startsWithTime(stated) ? undefined : times[0]?.text,
    })
  const saysEnough = count >= FEWEST_KEYWORDS || (count > 0 && tellsOfStory(stated))
  return saysEnough ? sloCall('note', { kind: 'unsorted', text: stated }) : undefined
}

const countsFromStart = hasAnyOf('later, after, in, into, took')

/** "The page came 3 minutes later" has no time for the timeline, so Nines asks what it's counted from. */
export function detectionQuestion(stated: string): Refusal | undefined {
  const [value, other] = valuesIn(stated)
  if (value?.kind !== 'length' || other || !countsFromStart(stated) || !surelyMeans(stated, 'detected'))
    return undefined
  const detected = `${value.text} after the start`
  return confirmation(`Was it detected ${detected}?`, sloCall('edit', { detected }))
}
