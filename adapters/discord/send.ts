// Posts and edits messages by Discord's REST API, with their charts as pictures, and says whether a failed post may be tried again.

import { createHash } from 'node:crypto'
import {
  type APIChannel,
  type APIGuildForumTag,
  type BaseMessageOptions,
  ChannelFlags,
  ChannelType,
  DefaultRestOptions,
  HTTPError,
  MessageFlags,
  REST,
  RESTJSONErrorCodes,
  type RESTOptions,
  Routes,
} from 'discord.js'
import { chartPng } from '../../src/core/pictures/chart-png.ts'
import type { Adapter, PostOutcome } from '../../src/core/platform/adapter.ts'
import { createSender, TRY_LATER } from '../../src/core/platform/resend.ts'
import { hasFile, insteadOf, type Reply } from '../../src/core/reply.ts'
import type { DiscordConfig } from './config.ts'
import { failureOf, isRefusal, isRefused, reasonOf } from './errors.ts'
import { LIMITS } from './limits.ts'
import { isPersonal } from './receive.ts'
import { type DiscordMessage, render, withFallbacks } from './render.ts'

/**
 * Sends a request as the SDK does, but a form as a whole, not as a stream. While the HTTP client (undici 8.10 in Node 26.10) reads a form
 * piece by piece, a timeout makes it throw outside of every promise, which ends the process.
 */
export const bufferedRequest: RESTOptions['makeRequest'] = (url, init) => {
  if (!(init.body instanceof FormData)) return DefaultRestOptions.makeRequest(url, init)
  const form = new Response(init.body)
  const headers = {
    ...(init.headers as Record<string, string>),
    'content-type': form.headers.get('content-type') ?? '',
  }
  return form.bytes().then((body) => DefaultRestOptions.makeRequest(url, { ...init, headers, body }))
}

interface Upload {
  readonly name: string
  readonly data: Buffer
}

/** Draws a message's charts, and returns them with its files as bytes to upload. */
const uploadsOf = ({ charts, files = [] }: DiscordMessage): Promise<Upload[]> =>
  Promise.all([
    ...charts.map(async ({ name, chart }) => ({ name, data: await chartPng(chart) })),
    ...files.map(({ name, text }) => ({ name, data: Buffer.from(text) })),
  ])

/** A message as the methods of discord.js take it. */
function toMessageOptions(message: DiscordMessage): BaseMessageOptions | Promise<BaseMessageOptions> {
  const { components } = message
  if (message.charts.length === 0 && !message.files) return { components, files: [] }
  return uploadsOf(message).then((uploads) => ({
    components,
    files: uploads.map(({ name, data }) => ({ name, attachment: data })),
  }))
}

export const { send, retried } = createSender({ withFallbacks, toPayload: toMessageOptions, failureOf })

/** Sends the messages of a reply. If Discord refuses a file, it sends them again with code in its place. */
export async function sendReply<Sent>(
  reply: Reply,
  sendAll: (messages: readonly DiscordMessage[]) => Promise<Sent>,
): Promise<Sent> {
  try {
    return await sendAll(render(reply))
  } catch (error) {
    if (!hasFile(reply) || !isRefusal(error)) throw error
    const blocks = reply.blocks.flatMap((block) => (block.kind === 'file' ? insteadOf(block) : block))
    return sendAll(render({ blocks }))
  }
}

/**
 * Makes the nonce for one part of a post. For a few minutes Discord answers a second message with the same nonce by giving back the first
 * one. It's a hash because keys are longer than a nonce may be, and differ at their ends.
 */
export const nonceOf = (key: string, part: number): string =>
  createHash('sha256').update(`${key}\n${part}`).digest('base64url').slice(0, LIMITS.nonce)

/** Discord remembers nonces for "the past few minutes". This leaves time for requests that are still on their way. */
const REPEATABLE_MS = 120_000

/** Uses the REST API alone, so it works without the gateway. A rate limit is reported, not waited for: the caller knows what is too late. */
export function createPosts(
  { token, apiUrl }: DiscordConfig,
  makeRequest: RESTOptions['makeRequest'] = bufferedRequest,
): Required<Pick<Adapter, 'post' | 'edit' | 'repeatableMs'>> {
  const rest = new REST({
    version: '10',
    api: apiUrl,
    // With retries the SDK would report only the last try, and an earlier one may have posted.
    retries: 0,
    timeout: 15_000,
    rejectOnRateLimit: () => true,
    makeRequest,
  })

  /**
   * Whether somebody set this schedule for a server's channel before the bot joined that server. It then belongs to that person alone, and
   * nobody in the server could see or stop it.
   */
  const predatesBot = async (place: string, workspace = ''): Promise<boolean> =>
    isPersonal(workspace) &&
    !place.startsWith('@') &&
    'guild_id' in ((await rest.get(Routes.channel(place))) as { readonly guild_id?: string })

  /** The id of the channel to post in. For a place such as "@123", it opens the direct chat with that person. */
  async function channelOf(place: string): Promise<string> {
    if (!place.startsWith('@')) return place
    const opened = await rest.post(Routes.userChannels(), { body: { recipient_id: place.slice(1) } })
    return (opened as { id: string }).id
  }

  const sender = createSender({ withFallbacks, toPayload: toRequest, failureOf })

  /** Posts a message, or a plainer form of it. It doesn't wait to retry, since the caller knows what is too late. */
  const postWithFallbacks = (target: Target, message: DiscordMessage, nonce: string): Promise<readonly string[]> =>
    sender.send([message], (request) => postOrBeginThread(target, request, nonce), 0)

  /** Posts a message, and resolves to its id. Discord refuses a plain message in a forum, so there it begins a post. */
  async function postOrBeginThread(target: Target, request: MessageRequest, nonce: string): Promise<string> {
    try {
      return await postOnce(target, request, nonce)
    } catch (error) {
      if (!isRefused(error, RESTJSONErrorCodes.CannotSendMessagesInNonTextChannel)) throw error
      const post = await beginPost(rest, target.channel, target.title, request)
      if (!post) throw error
      target.channel = post
      return post
    }
  }

  /** Posts a message with a nonce, so that a second request can't double it. Resolves to the message's id. */
  async function postOnce({ channel }: Target, { body, files }: MessageRequest, nonce: string): Promise<string> {
    const options = { body: { ...body, nonce, enforce_nonce: true }, files }
    const request = async () => ((await rest.post(Routes.channelMessages(channel), options)) as { id: string }).id
    try {
      return await request()
    } catch (error) {
      if (!(error instanceof HTTPError)) throw error
      // Discord has failed, or a proxy before it. A second request with the same nonce mostly tells whether the first one posted.
      return request().catch((second: unknown) => {
        // A plain error, because the message may have been posted whatever the last answer says.
        throw new Error(reasonOf(second))
      })
    }
  }

  return {
    repeatableMs: REPEATABLE_MS,

    async post(place, reply, key, workspace) {
      // The SDK forgets a token that was refused once.
      rest.setToken(token)
      let channel: string
      try {
        if (await predatesBot(place, workspace))
          return { outcome: 'refused', reason: 'it was set before the bot joined this server', place: true }
        channel = await channelOf(place)
      } catch (error) {
        const failure = failureOf(error)
        return failure.outcome === 'unknown' ? TRY_LATER : failure
      }
      const target = { channel, title: postTitle(reply) }
      return tryPost(target, async (ids) => {
        for (const [part, message] of render(reply).entries())
          ids.push(...(await postWithFallbacks(target, message, nonceOf(`${place}/${key}`, part))))
      })
    },

    async edit(reference, reply) {
      rest.setToken(token)
      const [channel = '', ...oldIds] = reference.split('/')
      const target = { channel, title: postTitle(reply) }
      return tryPost(target, async (ids) => {
        const messages = render(reply)
        for (const [part, message] of messages.entries()) {
          const id = oldIds[part]
          if (id) {
            await sender.send([message], (request) => rest.patch(Routes.channelMessage(channel, id), request), 0)
            ids.push(id)
          } else ids.push(...(await postWithFallbacks(target, message, nonceOf(reference, part))))
        }
        for (const id of oldIds.slice(messages.length)) await rest.delete(Routes.channelMessage(channel, id))
      })
    },
  }
}

/** Where a reply's messages go. In a forum the first one begins a post with this title, which then becomes the channel. */
interface Target {
  channel: string
  readonly title: string
}

type MessageRequest = { readonly body: object; readonly files: Upload[] }

/**
 * Builds the body and the uploads of a request that posts or edits a message. An edit removes any picture that `attachments` doesn't list.
 */
async function toRequest(message: DiscordMessage): Promise<MessageRequest> {
  const { components, pings } = message
  const files = await uploadsOf(message)
  const attachments = files.map(({ name }, at) => ({ id: String(at), filename: name }))
  const allowed_mentions = { parse: [], ...(pings && { users: pings }) }
  return { body: { components, flags: MessageFlags.IsComponentsV2, allowed_mentions, attachments }, files }
}

/**
 * Runs the sending of a reply, and says how it went. `run` adds the id of each message that is posted. If a later one fails, the outcome is
 * unknown.
 */
async function tryPost(target: Target, run: (ids: string[]) => Promise<void>): Promise<PostOutcome> {
  const ids: string[] = []
  try {
    await run(ids)
    return { outcome: 'posted', reference: [target.channel, ...ids].join('/') }
  } catch (error) {
    const failure = failureOf(error)
    return ids.length === 0 || failure.outcome === 'unknown'
      ? failure
      : { outcome: 'unknown', reason: reasonOf(error) }
  }
}

/** The title for a post in a forum, whose list may show nothing but titles. */
const postTitle = ({ answer }: Reply): string =>
  answer.type === 'watch-notice' ? 'Notice: what Nines reads here' : 'A message from Nines'

const NEUTRAL = /\b(?:notices?|info|fyi|meta|other|misc|general|announcements?)\b/i
const OVER = /^\W*(?:resolved|solved|closed|done)\b/i
/** Such as "SEV1", "P0" or "Ongoing". */
const ALARMING =
  /\b(?:(?:sev(?:erity)?|[ps])\W?\d|critical|major|high|urgent|outage|incident|open|active|ongoing|investigating)/i

/**
 * Picks a forum's least alarming tag, such as "Info" or "Resolved". People and tools act on a tag, so a notice mustn't look like an
 * incident. If there are only severities, it takes the lowest.
 */
function calmestTag(all: readonly APIGuildForumTag[]): APIGuildForumTag | undefined {
  const tags = all.filter(({ moderated }) => !moderated)
  const levelOf = ({ name }: APIGuildForumTag): number => Number(/\d/.exec(name)?.[0] ?? 0)
  return (
    tags.find(({ name }) => NEUTRAL.test(name)) ??
    tags.find(({ name }) => OVER.test(name)) ??
    tags.findLast(({ name }) => !ALARMING.test(name)) ??
    tags.toSorted((a, b) => levelOf(a) - levelOf(b)).at(-1)
  )
}

/**
 * A forum has no top level, so a message there has to begin a post. Resolves to the post's id, which is also that of its first message.
 * Undefined if the channel isn't a forum.
 */
async function beginPost(rest: REST, id: string, name: string, request: MessageRequest): Promise<string | undefined> {
  const { body: message, files } = request
  const channel = (await rest.get(Routes.channel(id))) as APIChannel
  if (channel.type !== ChannelType.GuildForum) return undefined
  const needsTag = ((channel.flags ?? 0) & ChannelFlags.RequireTag) !== 0
  const tag = needsTag ? calmestTag(channel.available_tags) : undefined
  const body = { name, message, ...(tag && { applied_tags: [tag.id] }) }
  return ((await rest.post(Routes.threads(id), { body, files })) as APIChannel).id
}
