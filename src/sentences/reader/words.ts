// Keeps a statement in a review as it was typed. A lead-in gives its kind, a time of day makes it an event, and any other is unsorted.

import { type Call, sloCall } from '../../core/call.ts'
import { confirmation, type Refusal } from '../../core/refusal.ts'
import { hasAnyOf } from '../../documents/terms.ts'
import type { LineKind } from '../../store/line-groups.ts'
import { keywords } from '../../values/keywords.ts'
import { severityIn } from '../../values/severity.ts'
import { withoutRecordingOffsets } from '../../values/timeline/recording.ts'
import { valuesIn } from '../../values/values.ts'
import { surelyMeans, tellsOfStory } from '../models/review.ts'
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

/** "Thanks all" and "makes sense" say nothing of the outage. */
const FEWEST_KEYWORDS = 3

/** Undefined for small talk. */
export function keepCall(stated: string): Call | undefined {
  const severity = severityIn(stated)
  const count = keywords(stated).length
  if (severity && count <= FEWEST_KEYWORDS) return sloCall('edit', { severity })
  const line = ledInLine(stated)
  if (line) return sloCall('note', line)
  if (PROMISES.test(stated) && count >= FEWEST_KEYWORDS) return sloCall('note', { text: `action: ${stated}` })
  const times = valuesIn(withoutRecordingOffsets(stated)).filter(({ kind }) => kind === 'time')
  if (times.length === 1 && !FUTURE.test(stated) && !surelyMeans(stated, 'note', 'action'))
    return sloCall('note', { kind: 'timeline', text: stated, time: times[0]?.text })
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
