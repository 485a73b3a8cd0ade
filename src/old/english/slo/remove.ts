// Free words that remove: "get rid of yesterday's outage", "we don't need the checkout SLO any more".

import { type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { incidentLength } from '../../../imports/flat-incident.ts'
import { chanceOf } from '../../../sentences/models/ledger.ts'
import { threadSlo } from '../../../sentences/thread.ts'
import { foreignWords, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { words } from '../../../values/scan/words.ts'
import { valuesIn } from '../../../values/values.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { optionsToFindOutage } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { pointedAt, reviewFor } from '../topic/incident.ts'
import { isSameSlo, threadIncident } from '../topic/subject.ts'
import { mayAskToWrite } from './log.ts'

const REMOVES =
  /\b(?:delete|remove|drop|scratch|scrap|discard|erase|cancel|forget|unlog|retire|stop tracking|get rid of|take .{2,20} (?:out|off)|false alarm|duplicate)\b/i

/** Undefined unless it points at an incident. The subcommand asks which one if several may be meant. */
export async function removalCall(message: Message, readerContext: ReaderContext): Promise<Call | undefined> {
  const { thread, slos } = readerContext
  const { masked, values, names } = message
  if (slos.length === 0 && !isReview(thread)) return undefined
  const { incident, ordinal, rest } = pointerIn(masked)
  const review = await reviewFor(message, readerContext)
  const length = values.find(({ kind }) => kind === 'length')
  if (length && incident === undefined) {
    // "Scratch that, 57 minutes" corrects.
    const [only, other] = review?.incidents.filter((each) => incidentLength(each, 0) === 1000 * length.value) ?? []
    return review && only && !other && /\bone\b/i.test(rest)
      ? sloCall('remove', optionsToFindOutage(only, review))
      : undefined
  }
  if (review?.incidents.some(({ number }) => number === 0) && !/^\d/.test(incident ?? '')) {
    const meant = pointedAt(masked, review)
    return sloCall('remove', meant ? optionsToFindOutage(meant, review) : {})
  }
  const isVague = ordinal !== undefined || /\b(?:all|both|incidents|outages)\b/i.test(rest) || valuesIn(rest)[0]
  const threadNumber = isSameSlo(names[0], threadSlo(thread), readerContext)
    ? threadIncident(thread)?.toString()
    : undefined
  if (!isVague && (incident ?? threadNumber))
    return sloCall('remove', { incident: incident ?? threadNumber, name: names[0] })
  if (!/incident|outage|\bone\b/i.test(masked)) return undefined
  throw new Refusal('which', 'Which incident should I remove? Tell me its number.', '/slo remove 2')
}

/** "Drop that from the review" is about a line. */
function namesReview(clause: string): boolean {
  const said = words(clause)
  return said.includes('review') && !said.some((word) => ['from', 'in', 'out'].includes(word))
}

export const REMOVE: Intent = {
  name: 'remove an incident or an SLO',
  stage: 'write',
  catches: '/slo set api 99.9 || log 20 minutes || delete that incident',
  leaves: '/slo set api 99.9 || log 20 minutes || delete the pod',
  async propose(message, readerContext) {
    const { thread, slos } = readerContext
    const { masked, names } = message
    // Words in quotes name a line, whatever they say.
    if ((!slos[0] && !isReview(thread)) || !mayAskToWrite(message) || masked.includes('"')) return undefined
    const main = message.clauses.find((clause) => REMOVES.test(clause.masked))
    if (!main || /\b(?:forget|drop) (?:about )?(?:it|that)\W*$|n't\b/i.test(main.text)) return undefined
    if (['no false alarm', 'not a false alarm'].some((denied) => main.text.toLowerCase().includes(denied)))
      return undefined
    const isPlain = foreignWords(pointerIn(main.masked).rest.replace(REMOVES, '')).every(isCommonWord)
    if (!isPlain && chanceOf(message, 'remove', 'forget') < 0.8) return undefined
    if (isReview(thread) && namesReview(main.masked)) return { call: sloCall('delete-review') }
    const isOfSlo = /\bslo\b|(?:forget|tracking) theservice\W*$/i.test(masked) && !/incident|outage/i.test(masked)
    if (isOfSlo)
      return message.values[0] ? undefined : { call: sloCall('forget', { name: names[0] ?? thread.about?.raw.name }) }
    const points = /\b(?:it|that|this|incidents?|outages?|entry|one|alarm)\b/i.test(pointerIn(main.masked).rest)
    const call = points && (await removalCall(message, readerContext))
    return call ? { call } : undefined
  },
}
