// Reads the plain forms that correct or remove an incident. These are the only sentences that change its figures at once.

import { type Call, sloCall } from '../../core/call.ts'
import type { Message } from '../../core/message.ts'
import { shownRefOf } from '../../features/record/refs.ts'
import { EVERYTHING, lengthOf, sizeOf } from '../../features/record/size.ts'
import { words } from '../../lib/search/words.ts'
import { pointerIn } from '../../values/pointer.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { Scene } from '../message.ts'
import type { PlainForm } from './form.ts'
import type { SlotValues } from './templates/template.ts'

/** Up to this length, people give an outage in minutes. */
const IN_MINUTES_MS = 3 * HOUR_MS

/** Undefined if the sentence names no incident, and may as well be about a sum or a what-if. */
function whichIn({ text }: Message, { review, thread, slos }: Scene): { incident?: string } | undefined {
  const { incident, ordinal } = pointerIn(text)
  if (incident) return slos.length > 0 || review ? { incident } : undefined
  const isAfterSum = thread.about?.form === 'what-if' || thread.question !== undefined || thread.calculation
  if (!review?.incidents.length || isAfterSum) return undefined
  const picked = ordinal === undefined ? undefined : review.incidents[ordinal]
  if (picked) return { incident: shownRefOf(picked) }
  return ordinal === undefined ? {} : undefined
}

/** "No, it was 57" has the unit that the length had. If only some requests failed, it may as well be their share. */
function bareLength({ text }: Message, { review, clock }: Scene): string | undefined {
  const number = words(pointerIn(text).rest).findLast((word) => Number(word) > 0)
  const [incident] = review?.incidents ?? []
  const before = incident && lengthOf(sizeOf(incident, clock.now.epochMilliseconds))
  const mayBeImpact = Number(number) < 100 && incident?.phases.some(({ share }) => share && share.value !== EVERYTHING)
  return number && !mayBeImpact && before && before < IN_MINUTES_MS && review?.incidents.length === 1
    ? `${number}m`
    : undefined
}

function timesIn({ moment, range, length }: SlotValues, message: Message, scene: Scene): Call['raw'] | undefined {
  const said = words(message.text)
  if (moment) return said.includes('end') || said.includes('ended') ? { end: moment } : { start: moment }
  if (range) return { when: range }
  const by = said.find((word) => word === 'longer' || word === 'shorter')
  if (length) return { length: by ? `${length} ${by}` : length }
  const bare = bareLength(message, scene)
  return bare ? { length: bare } : undefined
}

const NAMES_OUTAGE = ['it', 'that', 'the', 'incident']

export const correctTimes: PlainForm['read'] = (filled, message, scene) => {
  // A bare "no, 20 minutes" may answer anybody, unless it follows the change that it corrects.
  const isBare = !words(message.text).some((word) => NAMES_OUTAGE.includes(word)) && !message.text.includes('#')
  const which = isBare && !scene.thread.undo ? undefined : whichIn(message, scene)
  const times = which && timesIn(filled, message, scene)
  return times && sloCall('edit', { ...which, ...times })
}

export const correctImpact: PlainForm['read'] = ({ share }, message, scene) => {
  const which = whichIn(message, scene)
  const values = share
    ? { share: message.text.slice(message.text.lastIndexOf(share)).replace(/[.!]+$/, '') }
    : { planned: 'yes' }
  return which && sloCall('edit', { ...which, ...values })
}

export const countAgain: PlainForm['read'] = (_, message, scene) => {
  const which = whichIn(message, scene)
  const isExcluded = scene.review?.incidents.some(({ counts }) => counts === 'excluded')
  return which && (isExcluded ? sloCall('include', which) : sloCall('edit', { ...which, planned: 'no' }))
}

export const removeIncident: PlainForm['read'] = ({ number, length }, { values }, { review, slos, thread, clock }) => {
  if (number) return slos.length > 0 || review ? sloCall('remove', { incident: number }) : undefined
  // After a list of actions or a new entry, "the last one" is one of those.
  if (!length && ['actions', 'review-lines'].includes(thread.answered ?? '')) return undefined
  const now = clock.now.epochMilliseconds
  const own = review?.incidents ?? []
  const fitting = length
    ? own.filter((each) => lengthOf(sizeOf(each, now)) === 1000 * (values[0]?.value ?? 0))
    : own.toSorted((a, b) => b.toldAt - a.toldAt).slice(0, 1)
  if (fitting.length === 1) return sloCall('remove', { incident: fitting.map(shownRefOf).join() })
  return !length && slos.length > 0 && !thread.question ? sloCall('remove', { incident: 'last' }) : undefined
}
