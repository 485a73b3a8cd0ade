// A Discord on loopback for measuring: the gateway and the REST transport of the tests, without their checks of every message, which
// would cost more than what is measured. It takes whatever is sent and tells who waits for it.

import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import type { Json } from '../test/adapters/discord/check.ts'
import { createGateway } from '../test/adapters/discord/gateway.ts'
import { type Answer, createHttp, type Request } from '../test/adapters/discord/http.ts'
import { BOT, CHANNEL, guild, member, snowflake, user } from '../test/adapters/discord/world.ts'

/** What the bot answered: the body of a message or of a form, and the bytes of its pictures. */
export interface Answered {
  readonly card: Json
  readonly pictures: number
}

export interface Loopback {
  /** For DISCORD_API_URL. */
  readonly url: string
  /** Tells of an interaction; resolves with its first message or form. */
  interact(data: Json): Promise<Answered>
  /** Tells of a message; resolves with the first one that refers to it. */
  say(message: Json): Promise<Answered>
  /** Tells that the bot was added to a server. */
  join(guild: Json): void
  openThread(thread: Json): void
  /** Gets every message that the bot posts or edits in a channel. */
  onMessage?: (message: Json) => void
  close(): void
}

/** The responses that only say that an answer will follow, to a command and to a press. */
const DEFERRED: readonly unknown[] = [5, 6]
const LIMIT = { total: 1000, remaining: 999, reset_after: 14_400_000, max_concurrency: 1 }
const done: Answer = { status: 204 }
const ok = (body: unknown): Answer => ({ status: 200, body })

/** `refuse` may answer a message in Discord's place; that message hasn't arrived then. */
export async function openLoopback(refuse?: (request: Request) => Answer | undefined): Promise<Loopback> {
  const waiting = new Map<string, (answered: Answered) => void>()
  const complaints: string[] = []

  function came(key: string | undefined, card: Json, { uploads }: Request): void {
    if (key === undefined) return
    waiting.get(key)?.({ card, pictures: uploads.reduce((sum, { data }) => sum + data.length, 0) })
    waiting.delete(key)
  }
  /** A message as Discord gives it back. */
  const held = (channel: string, body: Json): Json => ({
    id: snowflake(),
    channel_id: channel,
    type: 0,
    author: user(BOT),
    content: '',
    components: body.components,
    attachments: [],
    embeds: [],
    mentions: [],
    mention_roles: [],
    mention_everyone: false,
    pinned: false,
    tts: false,
    timestamp: new Date().toISOString(),
    edited_timestamp: null,
    flags: body.flags,
  })

  function route(request: Request): Answer {
    const { method, path } = request
    const body = (request.body ?? {}) as Json
    const [, door = '', id = '', token = '', edited] = path.split('/')
    if (path === '/gateway/bot') return ok({ url: `ws://127.0.0.1:${port}`, shards: 1, session_start_limit: LIMIT })
    if (path.startsWith('/users/')) return ok(user(BOT))
    // A card names who changed it. Without a gateway, as during a stop, the bot has to ask for the server too.
    if (door === 'guilds') return ok(token === 'members' ? { ...member(), user: user(BOT) } : guild(id, CHANNEL))
    const refusal = refuse?.(request)
    if (refusal) return refusal
    if (method === 'DELETE') return done
    if (door === 'interactions') {
      if (!DEFERRED.includes(body.type)) came(token, body.data as Json, request)
      return done
    }
    if (door === 'webhooks') {
      came(token, body, request)
      return ok(held(id, body))
    }
    if (door === 'channels') {
      came((body.message_reference as Json | undefined)?.message_id as string | undefined, body, request)
      const message = { ...held(id, body), ...(edited && { id: edited }) }
      loopback.onMessage?.(message)
      return ok(message)
    }
    complaints.push(`${method} ${path}`)
    return { status: 404, body: { code: 0, message: 'there is no such route' } }
  }

  const http = createHttp(route, () => true)
  http.server.listen(0, '127.0.0.1')
  await once(http.server, 'listening')
  const { port } = http.server.address() as AddressInfo
  const gateway = createGateway(
    http.server,
    () => `ws://127.0.0.1:${port}`,
    (problem) => complaints.push(problem),
  )
  const tell = (t: string, d: Json, key: string): Promise<Answered> =>
    new Promise((resolve) => {
      waiting.set(key, resolve)
      gateway.dispatch(t, d)
    })

  const loopback: Loopback = {
    url: `http://127.0.0.1:${port}/api`,
    interact: (data) => tell('INTERACTION_CREATE', data, String(data.token)),
    say: (message) => tell('MESSAGE_CREATE', message, String(message.id)),
    join: (server) => gateway.dispatch('GUILD_CREATE', server),
    openThread: (thread) => gateway.dispatch('THREAD_CREATE', thread),
    close() {
      gateway.close()
      http.server.closeAllConnections()
      http.server.close()
      if (complaints.length > 0) throw new Error(`asked of Discord: ${complaints.slice(0, 5).join('; ')}`)
    },
  }
  return loopback
}
