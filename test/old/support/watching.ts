// Stands in for `/slo watch`, and records what the adapters tell it.

import { createPoster } from '../../../src/core/platform/adapter.ts'
import type { FoundChannel, TalkEvent } from '../../../src/core/platform/watching.ts'
import type { Context } from '../../../src/core/context.ts'
import type { Watcher } from '../../../src/old/declarations/watcher.ts'

export interface RecordingWatching extends Watcher<Context> {
  readonly talk: TalkEvent[]
  readonly channels: (FoundChannel & { readonly workspace: string })[]
}

export function recordingWatching(...watched: readonly string[]): RecordingWatching {
  const [talk, channels]: [RecordingWatching['talk'], RecordingWatching['channels']] = [[], []]
  return {
    poster: createPoster({}),
    isOn: true,
    pastDays: 0,
    teamsOf: () => [],
    isTeam: () => false,
    refresh: async () => {},
    afterLog: async () => {},
    readBefore: async () => {},
    talk,
    channels,
    isWatched: (_, place) => watched.includes(place),
    wasWatched: (_, place) => watched.includes(place),
    noteTalk: async (event) => void talk.push(event),
    noteChannel: async (workspace, channel) => void channels.push({ workspace, ...channel }),
  }
}
