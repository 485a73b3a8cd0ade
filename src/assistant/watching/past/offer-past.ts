// /slo watch since=: says what reading the past means, and begins it once a member has pressed the button.

import { hash } from 'node:crypto'
import { seesWatches } from '../../../core/access/checks.ts'
import { sloCall } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { plainReply } from '../../../core/replies/plain-text.ts'
import { type Block, buttons, compact, type Reply, text } from '../../../core/reply.ts'
import { plural } from '../../../format/numbers.ts'
import { savedAt } from '../../../slos/objective.ts'
import { channelsOf } from '../../../store/past-readings.ts'
import type { Ms, PastChannel, PastReadingRow } from '../../../store/schema.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { dateText } from '../../../values/day.ts'
import { DAY_MS } from '../../../values/time.ts'
import { type OrderingTeam, ownSlos } from '../team.ts'
import { loadWatchAnswer } from '../watch-answer.ts'
import { listChannels, namesText, obstaclesText } from './sources.ts'

const USUAL_DAYS = 90
const RUNNING = "I'm reading the past already. My message in this channel shows how far I've got."

const usualSince = ({ watcher }: OrderingTeam): string => `${Math.min(USUAL_DAYS, watcher.pastDays)}d`
const daysSince = (from: Ms, { now }: OrderingTeam): number => Math.max(1, Math.floor((now - from) / DAY_MS))
const readable = (channels: readonly PastChannel[]): PastChannel[] => channels.filter(({ obstacle }) => !obstacle)

/** A press only agrees to the channels and the model that its offer has named. */
function termsOf(channels: readonly PastChannel[], { context }: OrderingTeam): string {
  const sources = readable(channels).map(({ source }) => source)
  return hash('sha256', JSON.stringify([sources.sort(), context.model?.name])).slice(0, 8)
}

/** When the reading would begin. Throws a Refusal if the operator doesn't allow that. */
export async function readSince(since: string, team: OrderingTeam): Promise<Ms> {
  const { context, watcher, now } = team
  if (watcher.pastDays === 0)
    throw new Refusal('not-here', 'Reading the past is off. Whoever runs me can allow it with NINES_READ_PAST_DAYS=90.')
  if (!context.model?.mayWrite)
    throw new Refusal('not-here', 'Reading the past needs a language model with NINES_MODEL_WRITING on.')
  const refusal = (why: string): Refusal => new Refusal('bad-window', why, `/slo watch since=${usualSince(team)}`)
  const period = await readPeriod(since, context, (await clockOf(context)).zone).catch((error: unknown) => {
    if (!(error instanceof Refusal)) throw error
  })
  if (!period || period.from >= now) throw refusal('Since when? Give me a number of days, or a day in the past.')
  if (daysSince(period.from, team) > watcher.pastDays)
    throw refusal(`I may only read the last ${plural(watcher.pastDays, 'day')}.`)
  return period.from
}

/** It's one paragraph with the lead, or a short layout would show the button and fold away what it agrees to. */
async function offerBlocks(
  since: string,
  channels: readonly PastChannel[],
  team: OrderingTeam,
  lead = '',
): Promise<Block[]> {
  const { context } = team
  const from = await readSince(since, team)
  const { zone } = await clockOf(context)
  const sentences = compact([
    `I can read what people wrote since ${dateText(from, zone)} in ${namesText(readable(channels))}, with public threads.`,
    `I tell each channel first, and then send its messages to a language model (${context.model?.name}).`,
    'The outages that it finds count against your budgets, and can hold deploys.',
    obstaclesText(channels, team),
  ])
  const call = sloCall('watch', { since, terms: termsOf(channels, team) })
  const label = `Read the last ${plural(daysSince(from, team), 'day')}`
  return [text(lead, sentences.join(' ')), ...buttons([context.button(label, call)])]
}

/** Adds the offer to the reply to a new watch. The watch stands by now, so a failure mustn't hide that reply. */
export async function withPastOffer<R extends Reply>(
  reply: R,
  since: string | undefined,
  team: OrderingTeam,
): Promise<R> {
  if (team.watcher.pastDays === 0) return reply
  const channels = await listChannels(team).catch(() => [])
  if (readable(channels).length === 0) return reply
  return { ...reply, blocks: await offerBlocks(since ?? usualSince(team), channels, team, `${plainReply(reply)} `) }
}

async function hasNewSlo(last: PastReadingRow, team: OrderingTeam): Promise<boolean> {
  return (await ownSlos(team)).some((slo) => savedAt(slo) > last.orderedAt)
}

async function hasRead(
  last: PastReadingRow,
  from: Ms,
  channels: readonly PastChannel[],
  team: OrderingTeam,
): Promise<boolean> {
  const read = new Set(readable(channelsOf(last)).map(({ source }) => source))
  const hasNewChannel = readable(channels).some(({ source }) => !read.has(source))
  return last.state === 'done' && last.askedFrom <= from && !hasNewChannel && !(await hasNewSlo(last, team))
}

/** @param terms those of the offer whose button was pressed. Without them, or if they've changed, it only makes the offer. */
export async function orderPast(since: string, terms: string | undefined, team: OrderingTeam): Promise<Reply> {
  const { workspace, place, store, context, now } = team
  const from = await readSince(since, team)
  if (!(await seesWatches(context.asker)))
    throw new Refusal('not-here', "I can't do that here, because another company can read along.")
  const channels = await listChannels(team)
  if (readable(channels).length === 0) {
    const why =
      obstaclesText(channels, team) ?? "I only read the past of watched channels, and you don't watch any yet."
    throw new Refusal('not-here', why, '/slo watch #incidents')
  }
  const answer = await loadWatchAnswer(team)
  const say = (words: string): Reply => ({ blocks: [text(words)], answer })
  const last = await store.pastReadings.find(team)
  if (last?.state === 'running') return say(RUNNING)
  if (last && (await hasRead(last, from, channels, team)))
    return say(`I've read these channels back to ${dateText(last.startsAt, last.zone)} already.`)
  if (terms !== termsOf(channels, team)) return { blocks: await offerBlocks(since, channels, team), answer }

  const isFirst = await store.pastReadings.begin({
    workspace,
    place,
    state: 'running',
    setBy: context.asker.person,
    zone: (await clockOf(context)).zone,
    channels: JSON.stringify(channels),
    orderedAt: now,
    askedFrom: from,
    startsAt: from,
    readUntil: from - 1,
    // The last reading didn't look for a newer SLO's outages.
    recordFrom: last && !(await hasNewSlo(last, team)) ? last.recordFrom : null,
    messages: 0,
    skipped: 0,
    hasStops: 0,
    ref: null,
    isDue: 1,
  })
  return say(isFirst ? "OK. I'll show my progress in this channel, and then what I've found." : RUNNING)
}
