// Downloads the files that people send on Slack, and uploads those of a reply.

import type { Outcome } from '../../src/core/bot.ts'
import { chartPng } from '../../src/core/pictures/chart-png.ts'
import type { PostOutcome } from '../../src/core/platform/adapter.ts'
import { download, type SentFile } from '../../src/core/platform/download.ts'
import { type Block, type BlockOf, code, compact, hasFile, type Reply, text } from '../../src/core/reply.ts'
import { cut } from '../../src/lib/format/text.ts'
import { ResponseError, retryAfterIn } from './errors.ts'
import { type Sender, type SlackFile, threadOf } from './receive.ts'
import { LIMITS } from './render/limits.ts'
import { type Client, post, postTo, retried } from './send.ts'

/** On Enterprise Grid, the first is reported to redirect to files-origin, which needs the token too. */
const ORIGINS = ['slack.com', 'slack-gov.com'].flatMap((host) => [
  `https://files.${host}`,
  `https://files-origin.${host}`,
])
const NO_SCOPE =
  "I'm not allowed to open files here. Paste its text, or ask an admin to reinstall me with the files:read scope"
/** How long each request about a file may be retried, since the answer waits for it. */
const PATIENCE_SECONDS = 30

/** In Slack Connect an event has only a file's id, so Slack is asked for the rest. Undefined if it doesn't say. */
async function withAddress(client: Client, file: SlackFile) {
  if (file.url_private_download ?? file.url_private) return file
  const info = await retried(() => client.files.info({ file: file.id }), PATIENCE_SECONDS).catch(() => undefined)
  return info?.file
}

/** Downloads a shared file with the bot's token, as text. Never rejects: a file that can't be read comes with the reason. */
export async function downloadFile(client: Client, shared: SlackFile): Promise<SentFile> {
  const file = await withAddress(client, shared)
  const name = file?.name ?? shared.name ?? 'your file'
  if (!file) return { name, problem: NO_SCOPE }
  const url = file.url_private_download ?? file.url_private ?? ''
  const isPage = /html|slack-docs/.test(`${file.mimetype} ${name.split('.').at(-1)}`)
  const origins = [...ORIGINS, new URL(client.slackApiUrl).origin]
  const headers = { authorization: `Bearer ${client.token}` }
  return download({ name, size: file.size ?? 0, isPage, url }, { origins, headers, denied: NO_SCOPE })
}

const UPLOAD_TIMEOUT_MS = 30_000

async function sendBytes(url: string, body: Buffer<ArrayBuffer>): Promise<void> {
  const response = await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(UPLOAD_TIMEOUT_MS) })
  await response.body?.cancel()
  if (!response.ok) throw new ResponseError(response.status, 'upload_failed', retryAfterIn(response))
}

interface Upload {
  readonly id: string
  readonly title: string
}

/** Uploads a file or a picture. Nobody sees it until `completeUploads` is called with the id that this returns. */
async function upload(
  client: Client,
  block: BlockOf<'file' | 'picture'>,
  patience = PATIENCE_SECONDS,
): Promise<Upload> {
  const body = block.kind === 'file' ? Buffer.from(block.text) : Buffer.from(await chartPng(block.overview))
  // Slack's reference calls it `alt_txt`, and its SDK `alt_text`.
  const alt = block.kind === 'picture' && cut(block.alt, LIMITS.fileAlt)
  const described = { filename: block.name, length: body.length, ...(alt && { alt_txt: alt, alt_text: alt }) }
  const { upload_url = '', file_id = '' } = await retried(
    () => client.files.getUploadURLExternal(described),
    patience,
  )
  await retried(() => sendBytes(upload_url, body), patience)
  return { id: file_id, title: block.name }
}

type Destination = { readonly channels: string } | { readonly channel_id: string; readonly thread_ts?: string }

const sharedIn = (channel: string, thread: string | undefined): Destination =>
  thread === undefined ? { channel_id: channel } : { channel_id: channel, thread_ts: thread }

/** Shows uploaded files in a channel, a thread or a direct message. */
async function completeUploads(client: Client, uploads: Upload[], where: Destination, patience: number) {
  const [first, ...others] = uploads
  if (first)
    await retried(() => client.files.completeUploadExternal({ files: [first, ...others], ...where }), patience)
}

/** Uploads a reply's pictures and shows them. Never rejects, since a picture only repeats the figures beside it. */
async function sharePictures(client: Client, { blocks }: Reply, where: Destination, patience: number) {
  const pictures = blocks.filter((block) => block.kind === 'picture')
  const uploads = await Promise.all(
    pictures.map((picture) => upload(client, picture, patience).catch(() => undefined)),
  )
  await completeUploads(client, compact(uploads), where, patience).catch(() => {})
}

const isUpload = ({ kind }: Block): boolean => kind === 'file' || kind === 'picture'

/**
 * Posts a scheduled reply, and then its pictures and files. The text alone decides the outcome, so a retry uploads nothing twice. Files
 * that Slack doesn't take are shown as code in the post's thread.
 */
export async function postWithPictures(
  client: Client,
  reply: Reply,
  place: string,
  thread?: string,
): Promise<PostOutcome> {
  const words = reply.blocks.filter((block) => !isUpload(block))
  const posted = await post({ ...reply, blocks: words }, postTo(client, place, thread))
  if (posted.outcome !== 'posted') return posted
  const [channel = place, ts] = posted.reference.split('/')
  const where = sharedIn(channel, thread)
  // Other posts are waiting, so no picture is tried twice.
  await sharePictures(client, reply, where, 0)
  if (await shareFiles(client, reply, where)) return posted
  const files = reply.blocks.filter(({ kind }) => kind === 'file')
  await post({ ...reply, blocks: files }, postTo(client, channel, thread ?? ts))
  return posted
}

/** Uploads a reply's files and shows them. Resolves to whether Slack took all of them. */
async function shareFiles(client: Client, { blocks }: Reply, where: Destination): Promise<boolean> {
  try {
    const uploads = blocks.filter((block) => block.kind === 'file').map((file) => upload(client, file))
    await completeUploads(client, await Promise.all(uploads), where, PATIENCE_SECONDS)
    return true
  } catch {
    return false
  }
}

export const hasUploads = ({ blocks }: Reply): boolean => blocks.some(isUpload)

type Addressed = Pick<Outcome, 'to' | 'reply'>

/** Uploads a reply's files, has `sendText` send what's left of it, and then uploads its pictures. */
export async function withUploads(
  client: Client,
  asker: Sender,
  outcome: Addressed,
  sendText: (reply: Reply) => Promise<unknown>,
): Promise<void> {
  const { reply, sendPictures } = await uploadFiles(client, asker, outcome)
  await sendText(reply)
  await sendPictures()
}

/**
 * Uploads a reply's files. Its text never travels with an upload, because some are confirmed and then never show
 * (slackapi/python-slack-sdk#1818). Files that Slack doesn't take stay in the reply and are shown as code: the app may lack the scope,
 * an admin may forbid uploads, or the bot may not be in the channel.
 * @returns what's left to say, and `sendPictures`, which is called after that and never rejects
 */
export async function uploadFiles(client: Client, asker: Sender, { to, reply }: Addressed) {
  // A file can't be ephemeral. Only `channels` takes a user id, which is why this doesn't use the SDK's filesUploadV2.
  const where = to === 'asker' ? { channels: asker.person } : sharedIn(asker.place, threadOf(asker))
  const isUploaded = hasUploads(reply) && (await shareFiles(client, reply, where))
  if (!isUploaded) return { reply, sendPictures: async () => {} }
  const isOnlyPictures = reply.blocks.every(({ kind }) => kind === 'picture')
  /** What stands in the reply's text for a block, once files and pictures are sent apart from it. */
  function inPlaceOf(block: Block): Block[] {
    if (block.kind !== 'file' && block.kind !== 'picture') return [block]
    // In a channel or a thread, the file stands right above the reply, and the picture below it. A picture by itself keeps its words.
    if (to === 'place') return isOnlyPictures ? [block] : []
    if (block.kind === 'file') return [text("I've sent you ", code(block.name), ' in a direct message.')]
    // The asker's picture is in their direct messages, so its words stay here.
    return compact([
      block,
      !hasFile(reply) && !asker.direct && text("I'm sending you the picture in a direct message."),
    ])
  }
  return {
    reply: { ...reply, blocks: reply.blocks.flatMap(inPlaceOf) },
    sendPictures: () => sharePictures(client, reply, where, PATIENCE_SECONDS),
  }
}
