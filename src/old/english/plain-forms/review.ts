// How the half that keeps the record reads the plain forms for the lines of a review.

import { allOf, sloCall } from '../../../core/call.ts'
import { mention } from '../../../format/mentions.ts'
import { actionNamed, rewordCall } from '../../../sentences/plain-forms/review.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { findLines, offerSwaps, ownedBy, timedLine } from '../../features/review/calls.ts'
import { distanceTo, linesOfKind, threadReview, utcText } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { knowsOutage } from '../review/asked.ts'
import type { Reads } from './form.ts'

/** A bare number is only an action if the review has that one. */
const hasAction = async (line: string, { context }: ReaderContext): Promise<boolean> =>
  findLines(line, await threadReview(context)).lines.length > 0

export const REVIEW_READS: Reads = {
  async '1 is done'(filled, message, readerContext) {
    const line = actionNamed(filled, message)
    return /action/i.test(message.text) || (await hasAction(line, readerContext))
      ? sloCall('line', { line, to: 'done' })
      : undefined
  },
  async "reassign all of Mia's actions to Ana"({ term = '', person: owner }, _, { context }) {
    const open = linesOfKind(await threadReview(context), 'action').filter(({ done }) => !done)
    const from = term.toLowerCase() === 'my' ? mention(context.asker.person) : term.replace(/['’]s$/, '')
    const calls = (await ownedBy(from, open, context)).map(({ id }) => sloCall('line', { line: `id${id}`, owner }))
    return calls[0] && allOf(calls)
  },
  'drop the last action'(filled, message) {
    const line = actionNamed(filled, message)
    return { call: sloCall('line', { line, to: 'drop' }), ...(line === 'last action' && { isCommand: true }) }
  },
  async "change 'someone' to 'a PR'"(_, { text }, { context }) {
    const [only, other] = offerSwaps(text, await threadReview(context))
    return other ? undefined : only?.call
  },
  async 'we got paged at 14:10'({ time = '' }, { text }, { thread, context, clock }) {
    if (!knowsOutage(thread)) return undefined
    const review = await threadReview(context)
    const { at } = timedLine(time, review, clock.zone)
    const clocked = review.incidents.filter((incident) => incident.clocked)
    if (clocked[0] && clocked.every((incident) => distanceTo(incident, at) > NEAR_MS)) return undefined
    const isPage = /paged/i.test(text)
    if (!isPage && clocked[0] && review.incidents.length === 1) return sloCall('edit', { detected: time })
    const event = isPage ? 'paged' : 'detected'
    const known = linesOfKind(review, 'timeline').find((line) => line.text.includes(event))
    // Another time for a page that the review has may be a correction, or a second page.
    if (known && known.happenedAt !== at) return undefined
    return sloCall('note', { text: known?.text ?? event, kind: 'timeline', time: utcText(at) })
  },
}

/** An event that is further from the incident may be of another one. */
const NEAR_MS = 30 * 60_000

/** It's no plain form, because the words before the instruction may take it back or make it a condition. */
export const LATE_REWORDING: Intent = {
  name: 'a rewording after other words',
  stage: 'label',
  catches: 'cause: dns || ah wait, change that cause to: a full disk',
  leaves: 'cause: dns || ah wait, another cause: a full disk',
  propose(message, readerContext) {
    const filled =
      message.text.includes(':') && matchWhole('{term} [{term}] [,|.|!] <reword> : {text}', message, readerContext)
    const call = filled && rewordCall(filled, message, readerContext)
    return call ? { call } : undefined
  },
}
