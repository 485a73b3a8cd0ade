// Finds when and where people wrote, so that the past can be read in order across a channel's threads.
//
// It keeps no words. Each part is fetched again when its turn comes, which may be days later, so edits and deletions until then count.

import type { ChannelHistory } from '../../../core/platform/watching.ts'
import type { Ms, PastReadingRow } from '../../../store/schema.ts'
import { sizeForModel } from '../../messages/reading/request.ts'
import { roomName } from '../readable.ts'
import type { Scope } from '../scope.ts'

/** Of more messages than this, only the newest are read. */
export const MOST_PAST_MESSAGES = 100_000

/** A message without its words. */
export interface Stub {
  /** Empty for the top level. */
  readonly thread: string
  readonly at: Ms
  /** About how many characters of a request it takes. */
  readonly size: number
}

/** What is still to be fetched of a thread. Both times are included. */
export interface Stretch {
  /** Empty for the top level. */
  readonly thread: string
  from: Ms
  readonly to: Ms
}

export interface Survey {
  todo: Stretch[]
  stubs: Stub[]
  startsAt: Ms
}

export function startSurvey({ askedFrom, startsAt, until }: PastReadingRow): Survey {
  return { todo: [{ thread: '', from: askedFrom, to: until - 1 }], stubs: [], startsAt }
}

/** As much of a stretch as the platform gives at once, and where the rest begins. */
export type PastPage = ChannelHistory & { readonly next: Ms }

export async function fetchPage({ thread, from, to }: Stretch, scope: Scope): Promise<PastPage> {
  const page = await scope.channels.read(scope.workspace, scope.place, thread, from, true)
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
  scope: Scope,
): Promise<void> {
  const { from, to } = stretch
  const isChannelStart = stretch.thread === '' && from === reading.askedFrom
  const threads =
    page.threads ?? (isChannelStart ? await scope.channels.activity(scope.workspace, scope.place, from) : [])
  const known = new Set(survey.todo.map(({ thread }) => thread))
  for (const { thread, lastAt } of threads)
    if (!known.has(thread) && lastAt > reading.readUntil) survey.todo.push({ thread, from: survey.startsAt, to })

  for (const { at, author, text } of page.messages.filter((each) => each.at >= survey.startsAt)) {
    const size =
      text.length + sizeForModel([{ at, author, text: '', room: roomName(reading.name, stretch.thread, 10) }])
    survey.stubs.push({ thread: stretch.thread, at, size })
  }
  if (survey.stubs.length > 1.1 * MOST_PAST_MESSAGES) keepNewest(survey)
}
