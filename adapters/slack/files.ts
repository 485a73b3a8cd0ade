// Downloads the files that people send on Slack, and uploads those of a reply.

import type { webApi } from '@slack/bolt'
import { download, type SentFile } from '../../src/bot/turn/download.ts'
import type { PostOutcome } from '../../src/declarations/adapter.ts'
import { type Block, type BlockOf, code, compact, hasFile, type Reply, text } from '../../src/declarations/reply.ts'
import { cut } from '../../src/format/text.ts'
import { chartPng } from '../../src/replies/chart-png.ts'
import { ResponseError, retryAfterIn } from './errors.ts'
import { LIMITS } from './limits.ts'
import { type Sender, type SlackFile, threadOf } from './receive.ts'
import { render } from './render.ts'
import { post, postTo, retried, toArguments } from './send.ts'

/** On Enterprise Grid, the first is reported to redirect to files-origin, which needs the token too. */
const ORIGINS = ['slack.com', 'slack-gov.com'].flatMap((host) => [
  `https://files.${host}`,
  `https://files-origin.${host}`,
])
const NO_SCOPE =
  "I'm not allowed to open files here. Paste its text, or ask an admin to reinstall me with the files:read scope"
/** How long each request about a file may be retried, since the answer waits for it. */
const PATIENCE_SECONDS = 30

export const downloadFiles = (client: webApi.WebClient, files: readonly SlackFile[]): Promise<readonly SentFile[]> =>
  Promise.all(
    files.map(async (given) => {
      // In Slack Connect an event has only the file's id.
      const file =
        (given.url_private_download ?? given.url_private)
          ? given
          : (await retried(() => client.files.info({ file: given.id }), PATIENCE_SECONDS).catch(() => undefined))?.file
      const name = file?.name ?? given.name ?? 'your file'
      if (!file) return { name, problem: NO_SCOPE }
      return download(
        {
          name,
          size: file.size ?? 0,
          isPage: /html|slack-docs/.test(`${file.mimetype} ${name.split('.').at(-1)}`),
          url: file.url_private_download ?? file.url_private ?? '',
        },
        {
          origins: [...ORIGINS, new URL(client.slackApiUrl).origin],
          headers: { authorization: `Bearer ${client.token}` },
          denied: NO_SCOPE,
        },
      )
    }),
  )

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

async function upload(
  client: webApi.WebClient,
  block: BlockOf<'file' | 'picture'>,
  patience = PATIENCE_SECONDS,
): Promise<Upload> {
  const body = block.kind === 'file' ? Buffer.from(block.text) : Buffer.from(await chartPng(block.overview))
  // Slack's reference calls it `alt_txt`, and its SDK `alt_text`.
  const alt = block.kind === 'picture' && cut(block.alt, LIMITS.fileAlt)
  const described = { filename: block.name, length: body.length, ...(alt && { alt_txt: alt, alt_text: alt }) }
  const { upload_url = '', file_id = '' } = await retried(() => client.files.getUploadURLExternal(described), patience)
  await retried(() => sendBytes(upload_url, body), patience)
  return { id: file_id, title: block.name }
}

/** Leaves out those that fail, since a picture only repeats the figures beside it. */
async function uploadPictures(client: webApi.WebClient, { blocks }: Reply, patience?: number): Promise<Upload[]> {
  const pictures = blocks.filter((block) => block.kind === 'picture')
  return compact(await Promise.all(pictures.map((each) => upload(client, each, patience).catch(() => undefined))))
}

const withoutPictures = (reply: Reply): Reply => ({
  ...reply,
  blocks: reply.blocks.filter(({ kind }) => kind !== 'picture'),
})

/**
 * Posts a scheduled reply, and then its pictures. An upload doesn't tell its message's id, so the text goes by itself and alone
 * decides the outcome.
 */
export async function postWithPictures(
  client: webApi.WebClient,
  reply: Reply,
  place: string,
  thread?: string,
): Promise<PostOutcome> {
  const posted = await post(withoutPictures(reply), postTo(client, place, thread))
  if (posted.outcome !== 'posted') return posted
  // Other posts are waiting, so nothing is tried twice.
  const [first, ...more] = await uploadPictures(client, reply, 0)
  if (!first) return posted
  const [channel = place] = posted.reference.split('/')
  await client.files.completeUploadExternal({ files: [first, ...more], ...sharedIn(channel, thread) }).catch(() => {})
  return posted
}

const sharedIn = (channel: string, thread: string | undefined) =>
  thread === undefined ? { channel_id: channel } : { channel_id: channel, thread_ts: thread }

export interface UploadResult {
  /** What is left to say. */
  readonly reply: Reply
  /** The files' own message has said it. */
  readonly isPosted: boolean
}

/**
 * Uploads a reply's files as one message, with the rest of the reply if both are for the same place. Files that Slack doesn't take stay
 * in the reply and are shown as code: the app may lack the scope, an admin may forbid uploads, or the bot may not be in the channel.
 */
export async function uploadFiles(
  client: webApi.WebClient,
  asker: Sender,
  to: 'asker' | 'place',
  reply: Reply,
): Promise<UploadResult> {
  if (!hasFile(reply)) return { reply, isPosted: false }
  // A file can't be ephemeral. Only `channels` takes a user id, which is why this doesn't use the SDK's filesUploadV2.
  const where = to === 'asker' ? { channels: asker.person } : sharedIn(asker.place, threadOf(asker))
  const [first, ...more] = render({ blocks: reply.blocks.filter(({ kind }) => kind !== 'file' && kind !== 'picture') })
  const isPosted = to === 'place' && more.length === 0 && !first?.undrawn

  try {
    const uploads = await Promise.all(
      reply.blocks.filter((block) => block.kind === 'file').map((file) => upload(client, file)),
    )
    const files = [...uploads, ...(await uploadPictures(client, reply))] as [Upload]
    const comment = isPosted && first && { blocks: toArguments(first).blocks }
    await retried(() => client.files.completeUploadExternal({ files, ...where, ...comment }), PATIENCE_SECONDS)
  } catch {
    return { reply, isPosted: false }
  }
  // In a channel or a thread, the file stands right above the reply.
  const whereabouts = ({ name }: BlockOf<'file'>): Block[] =>
    to === 'asker' ? [text("I've sent you ", code(name), ' in a direct message.')] : []
  // The asker's picture is in their direct messages, so its words stay here.
  const rest = to === 'asker' ? reply : withoutPictures(reply)
  const blocks = rest.blocks.flatMap((block) => (block.kind === 'file' ? whereabouts(block) : block))
  return { reply: { ...reply, blocks }, isPosted }
}
