// Stands in for the bot's watcher, and records what the adapters tell it.

import type { FoundChannel, MessageActivity, Watching } from '../../src/core/platform/watching.ts'

export interface RecordingWatching extends Watching {
  readonly talk: MessageActivity[]
  readonly channels: (FoundChannel & { readonly workspace: string })[]
}

export function recordingWatching(...watched: readonly string[]): RecordingWatching {
  const talk: RecordingWatching['talk'] = []
  const channels: RecordingWatching['channels'] = []
  return {
    talk,
    channels,
    isWatched: (_, place) => watched.includes(place),
    wasWatched: (_, place) => watched.includes(place),
    noteActivity: async (event) => void talk.push(event),
    noteChannel: async (workspace, channel) => void channels.push({ workspace, ...channel }),
  }
}
