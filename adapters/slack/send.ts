// Sends replies to Slack: to a channel, to one person, or to the response URL of a command or button.

import type { types, webApi } from '@slack/bolt'
import { notAllowedToPost, type Outcome } from '../../src/core/bot.ts'
import type { PostOutcome } from '../../src/core/platform/adapter.ts'
import { createSender } from '../../src/core/platform/resend.ts'
import { type IsSpent, notice, share } from '../../src/core/platform/respond.ts'
import type { Reply } from '../../src/core/reply.ts'
import { cut } from '../../src/lib/format/text.ts'
import type { LogProblem } from '../../src/lib/log.ts'
import { failureOf, isRefused, ResponseError, reasonOf, retryAfterIn } from './errors.ts'
import { type Sender, threadOf } from './receive.ts'
import { LIMITS } from './render/limits.ts'
import { render, type SlackMessage, withFallbacks, withoutSpentButtons } from './render/render.ts'

/** Slack's Web API, with a workspace's token. */
export type Client = webApi.WebClient

/** A message as every method of the SDK takes it. */
interface MessageArguments {
  readonly text: string
  readonly blocks: types.KnownBlock[]
}

/** @slack/types doesn't have the native chart yet. */
export const toArguments = ({ text, blocks }: SlackMessage): MessageArguments => ({
  text,
  blocks: blocks as types.KnownBlock[],
})
/** Without `parse`, Slack links the addresses in a message that has no blocks, also those that stood as code. */
const NO_UNFURL = { unfurl_links: false, unfurl_media: false, parse: 'none' } as const
const inThread = (thread: string | undefined): { thread_ts?: string } =>
  thread === undefined ? {} : { thread_ts: thread }

export const { send, retried } = createSender({ withFallbacks, toPayload: toArguments, failureOf })

/**
 * Renders a reply that only the asker sees. Slack doesn't promise to name the thread when a button of an ephemeral message is pressed, so
 * the button's id does.
 */
const renderEphemeral = (reply: Reply, asker: Sender) => render(reply, { thread: threadOf(asker) })

/** Makes a handler for `catch` that runs the fallback if Slack has refused the request, and rethrows any other error. */
const ifRefused =
  <T>(fallback: () => T) =>
  (error: unknown): T => {
    if (!isRefused(error)) throw error
    return fallback()
  }

/** Sends an ephemeral message. If Slack refuses that, it does `otherwise`, which by default sends a direct message. */
export async function sendPrivately(
  client: Client,
  asker: Sender,
  thread: string | undefined,
  reply: Reply,
  otherwise: () => Promise<unknown> = () => postReply(client, asker.person, reply),
): Promise<void> {
  const address = { channel: asker.place, user: asker.person, ...inThread(thread) }
  const postOne = (message: MessageArguments) => client.chat.postEphemeral({ ...address, ...message })
  await send(renderEphemeral(reply, asker), postOne).catch(ifRefused(otherwise))
}

/** Posts one message. A person's id as the channel makes it a direct message. */
export const postTo = (client: Client, channel: string, thread?: string) => (message: MessageArguments) =>
  client.chat.postMessage({ channel, ...inThread(thread), ...message, ...NO_UNFURL })

export const updateIn = (client: Client, channel: string, ts: string) => (message: MessageArguments) =>
  client.chat.update({ channel, ts, ...message, text: cut(message.text, LIMITS.updatedText), parse: NO_UNFURL.parse })

export const postReply = (client: Client, channel: string, reply: Reply, thread?: string) =>
  send(render(reply), postTo(client, channel, thread))

/** Posts in the asker's thread or channel. Resolves to the message's id, or undefined if the bot may not post there. */
export async function postToPlace(client: Client, asker: Sender, reply: Reply): Promise<string | undefined> {
  const posted = await postReply(client, asker.place, reply, threadOf(asker)).catch(ifRefused(() => []))
  return posted[0]?.ts
}

const RESPONSE_TIMEOUT_MS = 10_000

export type Respond = (url: string, message: Readonly<Record<string, unknown>>) => Promise<void>

/** Posts to a response URL, which works five times. Throws a ResponseError if Slack refuses the message. */
export const createRespond =
  (request: webApi.FetchFunction): Respond =>
  async (url, message) => {
    const response = await request(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(message),
      redirect: 'manual',
      signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS),
    })
    const body = await response.text()
    const [, code] = /^\s*\{[\s\S]*?"error"\s*:\s*"([\w-]+)"/.exec(body) ?? []
    if (response.ok && code === undefined) return
    const reason = code ?? (/^[\w\s-]{1,80}$/.test(body) ? body : 'no reason given')
    throw new ResponseError(response.status, reason, retryAfterIn(response))
  }

/**
 * Whether a response URL may have refused a table or a chart. How it does that isn't documented, so any error counts except a rate limit or
 * a used URL.
 */
const mayBlameBlocks = (error: unknown): boolean =>
  error instanceof ResponseError && error.retryAfter === undefined && !error.code.endsWith('_url')

/** Sends messages to a response URL. `options` say who sees them, and what the first one replaces. */
export function respondWith(
  respond: Respond,
  url: string,
  messages: readonly SlackMessage[],
  options: { readonly response_type?: 'ephemeral' | 'in_channel'; readonly replace_original?: boolean },
): Promise<unknown> {
  return send(messages, async (message, index) => {
    try {
      await respond(url, { ...message, ...NO_UNFURL, ...options, ...(index > 0 && { replace_original: false }) })
    } catch (error) {
      const hasTableOrChart = messages[index]?.undrawn !== undefined && message.blocks === messages[index].blocks
      throw hasTableOrChart && mayBlameBlocks(error) ? new ResponseError(400, 'invalid_blocks') : error
    }
  })
}

/** Where a button or a shortcut was used. */
export interface Origin {
  readonly client: Client
  readonly respond: Respond
  readonly asker: Sender
  readonly url: string
  /** The thread that its message is in, if any. */
  readonly thread: string | undefined
  /** Called with the id of an answer that is shared outside of a thread. */
  readonly onShared?: ((message: string) => Promise<void>) | undefined
}

/** Sends messages by the response URL, for everybody in the asker's thread or channel. */
function respondPublicly({ respond, url, asker }: Origin, messages: readonly SlackMessage[]): Promise<unknown> {
  const options = {
    response_type: 'in_channel',
    replace_original: false,
    ...inThread(threadOf(asker)),
  } as const
  return respondWith(respond, url, messages, options)
}

/**
 * Sends a reply that only the asker sees. A response URL reaches a thread only in public (slackapi/bolt-js#963), but it works in channels
 * that the bot isn't in.
 */
function respondPrivately({ client, respond, url, asker, thread }: Origin, reply: Reply): Promise<unknown> {
  const byUrl = () =>
    respondWith(respond, url, renderEphemeral(reply, asker), { response_type: 'ephemeral', replace_original: false })
  return thread === undefined ? byUrl() : sendPrivately(client, asker, thread, reply, byUrl)
}

/** Puts a reply in place of the message whose button was pressed. A long public one goes on in new messages. */
function replaceOriginal(origin: Origin, { to, reply }: Outcome): Promise<unknown> {
  const { client, respond, url, asker } = origin
  const replace = (messages: readonly SlackMessage[]) =>
    respondWith(respond, url, messages, { replace_original: true })
  if (to === 'asker') return replace(renderEphemeral(reply, asker))
  const messages = render(reply)
  return replace(messages.slice(0, 1)).then(
    () => respondPublicly(origin, messages.slice(1)),
    // The change is made by now, so its reply is posted if Slack won't replace the question.
    ifRefused(() => postToPlace(client, asker, reply)),
  )
}

/** Posts an answer for everybody. A response URL doesn't tell the id of what it posts, so it's second choice if that's needed. */
async function postShared(origin: Origin, reply: Reply): Promise<true> {
  const { client, asker, onShared } = origin
  const message = onShared && (await postToPlace(client, asker, reply))
  await (message === undefined ? respondPublicly(origin, render(reply)) : onShared?.(message))
  return true
}

/**
 * Sends an outcome to where a button, shortcut or command was used. `act` says whether it posts a new message, or
 * replaces, removes or shares the one with the button.
 */
export async function respondAs(origin: Origin, outcome: Outcome): Promise<unknown> {
  const { act, to, reply } = outcome
  const removeOriginal = () => retried(() => origin.respond(origin.url, { delete_original: true }))
  const toAsker = (privateReply: Reply) => respondPrivately(origin, privateReply)
  switch (act) {
    case 'retract':
      return removeOriginal()
    case 'replace':
      return replaceOriginal(origin, outcome)
    case 'post':
      if (to === 'asker') return toAsker(reply)
      return respondPublicly(origin, render(reply)).catch(ifRefused(() => toAsker(notAllowedToPost(reply))))
    case 'share':
      return share({
        post: () => postShared(origin, reply),
        removePrivateCopy: removeOriginal,
        toAsker,
        failureOf,
      })
  }
}

/** Takes the spent buttons off the pressed message. If Slack refuses that, they stay. */
export async function removeButtons(
  { respond, url }: Origin,
  message: SlackMessage,
  isSpent: IsSpent,
): Promise<void> {
  const changed = { ...toArguments(withoutSpentButtons(message, isSpent)), ...NO_UNFURL, replace_original: true }
  await retried(() => respond(url, changed)).catch(() => {})
}

/** Posts or edits the first message of a reply, and says whether it may be tried again. */
export async function post(
  reply: Reply,
  call: (message: MessageArguments) => Promise<{ channel?: string; ts?: string }>,
): Promise<PostOutcome> {
  const [message = { text: '', blocks: [] }] = render(reply)
  try {
    const [sent] = await send([message], call, 0)
    return { outcome: 'posted', reference: `${sent?.channel}/${sent?.ts}` }
  } catch (error) {
    return failureOf(error)
  }
}

/** Slack takes a status down after two minutes. */
const STATUS_EVERY_MS = 90_000
const NOTICE_AFTER_MS = 2000

type OnError = (error: unknown) => void

/** Makes a function that logs once that Slack has refused the status line. Slack is replacing its method, and answers work without it. */
export function createStatusWarning(log: LogProblem): OnError {
  let isLogged = false
  return (error) => {
    if (isLogged || !isRefused(error)) return
    isLogged = true
    log('warn', `Slack refused the "is thinking..." line (${reasonOf(error)}), so people get a private note instead`)
  }
}

/**
 * Shows that an answer is on its way, until the result is called. A thread gets "Nines is thinking...". Elsewhere, or if Slack doesn't
 * show that, the sender gets a line of their own once the answer takes a while. The method's successor needs the scope of an agent.
 */
export function showWaiting(
  client: Client,
  sender: Sender,
  messageTs: string | undefined,
  onError: OnError,
): () => void {
  const thread = threadOf(sender)
  // Slack only shows an ephemeral message in a thread that has replies, and a mention in the channel has none yet.
  const noticeThread = thread === messageTs ? undefined : thread
  const sendNotice = () =>
    sendPrivately(client, sender, noticeThread, notice('Working on it…'), async () => {}).catch(() => {})
  const noticeTimer = setTimeout(sendNotice, NOTICE_AFTER_MS)
  if (thread === undefined) return () => clearTimeout(noticeTimer)
  const setStatus = (status: string): Promise<unknown> =>
    client.assistant.threads
      .setStatus({ channel_id: sender.place, thread_ts: thread, status })
      .then(() => clearTimeout(noticeTimer), onError)
  let shown = setStatus('is thinking...')
  const statusTimer = setInterval(() => {
    shown = setStatus('is thinking...')
  }, STATUS_EVERY_MS)
  // A reply clears it too, but small talk gets none.
  return () => {
    clearTimeout(noticeTimer)
    clearInterval(statusTimer)
    void shown.then(() => setStatus(''))
  }
}
