// Collects what is posted in the console: the prompt shows it at once, a script reads it with its next line.

import { withNames } from '../../src/core/people.ts'
import type { Poster } from '../../src/core/platform/adapter.ts'
import { unnamedReply } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'
import { createOverheard, type Overheard } from './history.ts'

interface Edit {
  readonly workspace: string
  readonly ref: string
  readonly reply: Reply
}
interface Post extends Edit {
  readonly place: string
  readonly thread?: string
  readonly key: string
}

export interface Outbox {
  readonly poster: Required<Pick<Poster, 'names'>> & Poster
  /** The messages that the poster's `channels` read. */
  readonly overheard: Overheard
  /** Remembers what somebody has called themselves. */
  met(person: string, name: string): void
  /** Sets the time of the posts that follow, since a script has its own clock. */
  setTime(now: Temporal.Instant): void
  /** What was posted and edited since the last call. */
  take(): { readonly posts: readonly Post[]; readonly edits: readonly Edit[] }
  /** Calls the listener after each post. There is one listener. */
  onPost(listener: () => void): void
}

/** Creates the console's poster, which collects posts and edits in memory until `take` fetches them. */
export function createOutbox(): Outbox {
  const posts: Post[] = []
  const edits: Edit[] = []
  let onPost = (): void => {}
  let nowMs = 0
  const namesById = new Map<string, string>()
  const names = async (people: readonly string[]) =>
    new Map(namesById.entries().filter(([person]) => people.includes(person)))
  const overheard = createOverheard()
  return {
    overheard,
    met: (person, name) => namesById.set(person, name),
    setTime(now) {
      nowMs = now.epochMilliseconds
    },
    poster: {
      names: (_, people) => names(people),
      isIn: async () => true,
      hasGuests: async (workspace, place) => overheard.places.hasGuests({ workspace, place }),
      roleOf: async (workspace, person) =>
        (await overheard.channels.isGuest(workspace, person)) ? 'other' : 'manager',
      channels: () => overheard.channels,
      async post(workspace, place, reply, key, within) {
        const ref = `${place}/${key}`
        const threadId = within?.thread
        const thread = threadId && { thread: threadId }
        posts.push({ workspace, place, ...thread, key, ref, reply: await withNames(reply, names) })
        // A post at the top level begins a thread, whose id is its reference.
        const own = { text: unnamedReply(reply), at: nowMs, isAbove: !thread }
        overheard.addOwn({ workspace, place }, threadId || ref, ref, own)
        onPost()
        return { outcome: 'posted', reference: ref }
      },
      async edit(workspace, ref, reply) {
        overheard.editOwn(workspace, ref, unnamedReply(reply))
        edits.push({ workspace, ref, reply: await withNames(reply, names) })
        return { outcome: 'posted', reference: ref }
      },
    },
    take: () => ({ posts: posts.splice(0), edits: edits.splice(0) }),
    onPost(listener) {
      onPost = listener
    },
  }
}
