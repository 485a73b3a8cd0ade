// What the one message of an order to read the past says of its progress, and of what it has covered.

import { sloCall } from '../../../core/call.ts'
import { type Block, bold, buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { pastRecordText } from '../../../features/record/gaps.ts'
import { countText, plural } from '../../../lib/format/numbers.ts'
import { isRunning, totalOf, wholeFrom } from '../../../store/past-readings.ts'
import type { PastReadingRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { BECAUSE } from '../reasons.ts'
import type { Scope } from '../scope.ts'
import type { Wait } from './step.ts'
import { MOST_PAST_MESSAGES } from './survey.ts'

/** Those of one order. */
export type Readings = readonly [PastReadingRow, ...PastReadingRow[]]

export const asMessage = (blocks: readonly Block[]): Reply => ({ blocks, answer: { type: 'watch-notice' } })

function waitText(wait: Wait): string {
  if (wait === 'limit') return " I've used today's quota of requests to the language model, and go on tomorrow."
  return ` I'm waiting, because ${wait === 'new-talk' ? 'new messages come first' : BECAUSE[wait]}.`
}

export function progressReply(readings: Readings, wait: Wait | undefined, { context }: Scope): Reply {
  const [{ askedFrom, zone }] = readings
  const messages = totalOf(readings, 'messages')
  const left = plural(readings.filter(isRunning).length, 'channel')
  const progress =
    messages > 0
      ? ` I've read ${plural(messages, 'message')}, with ${left} to go.`
      : " I'm looking through the channels first."
  return asMessage([
    text(bold(`I'm reading what people wrote since ${dateText(askedFrom, zone)}.`), progress, wait && waitText(wait)),
    ...buttons([context.button('Stop', sloCall('watch', { turn: 'off', past: 'yes' }))]),
  ])
}

/** Whether it has read some channel, and all that it could. */
export const isFinished = (readings: Readings): boolean =>
  readings.some(({ state }) => state === 'done') &&
  readings.every(({ state, obstacle }) => state === 'done' || obstacle)

export function headline(readings: Readings, outages: number): string {
  const since = dateText(Math.max(...readings.map(wholeFrom)), readings[0].zone)
  const found = `${outages > 0 ? plural(outages, 'outage') : 'no new outage'} in ${plural(totalOf(readings, 'messages'), 'message')} since ${since}`
  return isFinished(readings) ? `I found ${found}.` : `I stopped early, with ${found}.`
}

export function gapsText(readings: Readings): string {
  const isCut = readings.some(({ startsAt, askedFrom }) => startsAt > askedFrom)
  return compact([
    isCut && `A channel had over ${countText(MOST_PAST_MESSAGES)} messages, so I only read its newest.`,
    pastRecordText(readings, readings[0].zone),
  ]).join(' ')
}

export const OLD_DAYS = 30
