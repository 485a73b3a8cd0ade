// Stands in for `/slo watch`, and records what the adapters tell it.

import type { FoundChannel, TalkEvent, Watching } from '../../src/declarations/watching.ts'

export interface RecordingWatching extends Watching {
  readonly talk: TalkEvent[]
  readonly channels: (FoundChannel & { readonly workspace: string })[]
}

export function recordingWatching(...watched: readonly string[]): RecordingWatching {
  const [talk, channels]: [RecordingWatching['talk'], RecordingWatching['channels']] = [[], []]
  return {
    talk,
    channels,
    isWatched: (_, place) => watched.includes(place),
    noteTalk: async (event) => void talk.push(event),
    noteChannel: async (workspace, channel) => void channels.push({ workspace, ...channel }),
  }
}
