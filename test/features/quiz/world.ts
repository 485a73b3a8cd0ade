// A bot with its quiz as it runs, and the people of a channel: what they say and press, and what is posted and edited as time goes on.

import { createBot } from '../../../src/cli/bot.ts'
import { openParts, type Parts } from '../../../src/cli/parts.ts'
import type { Asker } from '../../../src/core/asker.ts'
import type { Bot, Outcome } from '../../../src/core/bot.ts'
import type { PostOutcome } from '../../../src/core/platform/adapter.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { type Button, buttonsIn, type Reply } from '../../../src/core/reply.ts'
import type { Event } from '../../../src/lib/log.ts'
import type { StoreConfig } from '../../../src/store/config.ts'
import { emptyStore } from '../../support/empty-store.ts'
import { watchFaults } from '../../support/faults.ts'
import { CONTENT, library } from '../../support/library.ts'
import { asker } from '../../support/world.ts'

interface Post {
  readonly place: string
  readonly key: string
  readonly ref: string
  /** As it stands now. */
  reply: Reply
}

export interface QuizWorld {
  readonly bot: Bot
  readonly parts: Parts
  readonly posts: Post[]
  readonly events: Event[]
  /** What the platform says to the next posts; posted where nothing is said. */
  readonly answers: PostOutcome[]
  say(line: string, who?: Partial<Asker>): Promise<Outcome & { readonly text: string }>
  press(on: Pick<Reply, 'blocks'>, label: string, who?: Partial<Asker>): Promise<Outcome & { readonly text: string }>
  tick(at: string): Promise<void>
}

/** Later in the week of the tests: 2026-11-23 is a Monday. */
export const at = (text: string): Temporal.Instant => Temporal.Instant.from(text)

export async function openQuizWorld(store: StoreConfig = emptyStore()): Promise<QuizWorld> {
  const posts: Post[] = []
  const answers: PostOutcome[] = []
  const events: Event[] = []
  const { onEvent, log } = watchFaults({ onEvent: (event) => events.push(event) })
  const parts = openParts(store, {
    log,
    library: () => library,
    content: [CONTENT],
    poster: {
      async post(_, place, reply, key) {
        const said = answers.shift()
        if (said && said.outcome !== 'posted') return said
        const ref = `${place}/${key}`
        posts.push({ place, key, ref, reply })
        return { outcome: 'posted', reference: ref }
      },
      async edit(_, reference, reply) {
        const post = posts.find(({ ref }) => ref === reference)
        if (post) post.reply = reply
        return { outcome: 'posted', reference }
      },
    },
  })
  // What is asked of a store that is slow is answered without it, and opening one may take longer.
  await parts.store()
  const bot = createBot({ prefix: '', allowsOverrides: true, library: () => library, ...parts, onEvent })
  const told = (outcome: Outcome) => ({ ...outcome, text: plainReply(outcome.reply) })
  return {
    bot,
    parts,
    posts,
    events,
    answers,
    say: async (line, who) =>
      told(await bot.answer(line.startsWith('/') ? { command: line } : { say: line }, asker(who))),
    press: async (on, label, who) => told(await bot.answer({ press: tokenOf(on, label), on: 'public' }, asker(who))),
    async tick(time) {
      await (await parts.quiz()).scheduler.tick(at(time))
    },
  }
}

export const buttonsOf = ({ blocks }: Pick<Reply, 'blocks'>): readonly Button[] => blocks.flatMap(buttonsIn)
export const labelsOf = (reply: Pick<Reply, 'blocks'>): readonly string[] =>
  buttonsOf(reply).map(({ label }) => label)

export function tokenOf(reply: Pick<Reply, 'blocks'>, label: string): string {
  const found = buttonsOf(reply).find((button) => button.label.startsWith(label))
  if (!found) throw new Error(`there is no button ${label} among ${labelsOf(reply).join(', ')}`)
  return found.token
}
