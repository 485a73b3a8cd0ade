// What the one message of a reading of the past says of its progress, and of what it has covered.

import { sloCall } from '../../../core/call.ts'
import { type Block, bold, buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { countText, plural } from '../../../format/numbers.ts'
import { pastRecordText } from '../../../record/past-text.ts'
import { channelsOf, wholeFrom } from '../../../store/past-readings.ts'
import type { PastReadingRow } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { BECAUSE } from '../reasons.ts'
import type { Team } from '../team.ts'
import { obstaclesText } from './sources.ts'
import type { Wait } from './step.ts'
import { MOST_PAST_MESSAGES } from './survey.ts'

export const asMessage = (blocks: readonly Block[]): Reply => ({ blocks, answer: { type: 'watch-notice' } })

function waitText(wait: Wait): string {
  if (wait === 'limit') return " I've used today's share of requests to the language model, and go on tomorrow."
  return ` I'm waiting, because ${wait === 'new-talk' ? 'new talk comes first' : BECAUSE[wait]}.`
}

export function progressReply(reading: PastReadingRow, wait: Wait | undefined, { context }: Team): Reply {
  const { startsAt, readUntil, messages, zone } = reading
  const progress =
    messages > 0
      ? ` I've got to ${dateText(readUntil, zone)}, after ${plural(messages, 'message')}.`
      : " I'm looking through the channels first."
  return asMessage([
    text(bold(`I'm reading what people wrote since ${dateText(startsAt, zone)}.`), progress, wait && waitText(wait)),
    ...buttons([context.button('Stop', sloCall('watch', { turn: 'off', past: 'yes' }))]),
  ])
}

export function headline(reading: PastReadingRow, outages: number): string {
  const { state, messages, readUntil, zone } = reading
  const found = `${outages > 0 ? plural(outages, 'outage') : 'no new outage'} in ${plural(messages, 'message')} since ${dateText(wholeFrom(reading), zone)}`
  return state === 'done' ? `I found ${found}.` : `I stopped at ${dateText(readUntil, zone)}, with ${found}.`
}

export function gapsText(reading: PastReadingRow, team: Team): string {
  const isCut = reading.startsAt > reading.askedFrom
  return compact([
    isCut && `There were over ${countText(MOST_PAST_MESSAGES)} messages, so I only read the newest.`,
    pastRecordText(reading, reading.zone),
    obstaclesText(channelsOf(reading), team),
  ]).join(' ')
}

export const OLD_DAYS = 30
