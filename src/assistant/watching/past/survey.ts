// Finds when and where people wrote, so that the past can be read in order across channels.
//
// It keeps no words. Each part is fetched again when its turn comes, which may be days later, so edits and deletions until then count.

import type { ChannelHistory } from '../../../core/platform/watching.ts'
import type { Ms, PastChannel, PastReadingRow } from '../../../store/schema.ts'
import { sizeForModel } from '../../talk/reading/request.ts'
import type { Team } from '../team.ts'

/** Of more messages than this, only the newest are read. */
export const MOST_PAST_MESSAGES = 100_000

/** A thread, or a channel's top level. */
export interface Room {
  readonly channel: PastChannel
  readonly thread: string
}

/** A message without its words. */
export interface Stub {
  readonly room: Room
  readonly at: Ms
  /** About how many characters of a request it takes. */
  readonly size: number
}

/** What is still to be fetched of a room. Both times are included. */
export interface Stretch {
  readonly room: Room
  from: Ms
  readonly to: Ms
}

export interface Survey {
  todo: Stretch[]
  stubs: Stub[]
  startsAt: Ms
}

export const roomName = ({ channel, thread }: Room, number: number): string =>
  thread ? `#${channel.name} thread ${number}` : `#${channel.name}`

export function startSurvey(channels: readonly PastChannel[], { askedFrom, startsAt }: PastReadingRow): Survey {
  const todo = channels.map((channel) => ({ room: { channel, thread: '' }, from: askedFrom, to: channel.until - 1 }))
  return { todo, stubs: [], startsAt }
}

/** As much of a stretch as the platform gives at once, and where the rest begins. */
export type PastPage = ChannelHistory & { readonly next: Ms }

export async function fetchPage({ room, from, to }: Stretch, team: Team): Promise<PastPage> {
  const page = await team.channels.read(team.workspace, room.channel.source, room.thread, from, true)
  // A page may end between two messages of the same instant, so the next one has both.
  const next = Math.min(to + 1, Math.max(from + 1, page.cutAt ?? Infinity))
  return { ...page, messages: page.messages.filter(({ at }) => at < next), next }
}

/** Sorts the stubs, and drops the oldest beyond the limit. */
export function keepNewest(survey: Survey): void {
  survey.stubs.sort((a, b) => a.at - b.at)
  const lastDropped = survey.stubs.at(-MOST_PAST_MESSAGES - 1)
  if (!lastDropped) return
  survey.startsAt = lastDropped.at + 1
  survey.stubs = survey.stubs.filter(({ at }) => at >= survey.startsAt)
}

/** Adds a stretch's next page to the survey. If the platform fails, nothing changes. */
export async function surveyPage(
  stretch: Stretch,
  page: PastPage,
  survey: Survey,
  reading: PastReadingRow,
  team: Team,
): Promise<void> {
  const { room, from, to } = stretch
  const { channel } = room
  const isChannelStart = room.thread === '' && from === reading.askedFrom
  const threads =
    page.threads ?? (isChannelStart ? await team.channels.activity(team.workspace, channel.source, from) : [])
  const known = new Set(survey.todo.flatMap((each) => (each.room.channel === channel ? each.room.thread : [])))
  for (const { thread, lastAt } of threads)
    if (!known.has(thread) && lastAt > reading.readUntil)
      survey.todo.push({ room: { channel, thread }, from: survey.startsAt, to })

  for (const { at, author, text } of page.messages.filter((each) => each.at >= survey.startsAt)) {
    const size = text.length + sizeForModel([{ at, author, text: '', room: roomName(room, 10) }])
    survey.stubs.push({ room, at, size })
  }
  if (survey.stubs.length > 1.1 * MOST_PAST_MESSAGES) keepNewest(survey)
}
