// Downloads the files that people send, from the platform's own hosts only, decodes them as text, and adds them to a watched message.

import { decodeText, isWebPage } from '../../lib/format/decode.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { cut } from '../../lib/format/text.ts'
import type { TextFile } from '../context.ts'
import type { ThreadMessage } from './history.ts'

/** `problem` completes "I didn't read notes.pdf, because ...". */
interface UnreadFile {
  readonly name: string
  readonly problem: string
}
export type SentFile = TextFile | UnreadFile

const MOST_BYTES = 5 * 1024 * 1024
const TOO_LARGE = "it's over 5 MB"
const NOT_TEXT = 'I can only read text files. If it is one, save it as UTF-8'
const ELSEWHERE = "it's stored somewhere else. Upload the file itself"
const WEB_PAGE = "it's a web page or a canvas. Paste its text"
const FAILED = "I couldn't download it. Send it again, or paste its text"
const TIMEOUT_MS = 20_000
const MOST_REDIRECTS = 3

/** Why a file can't be read, if its name or size already shows that. */
export function whyUnreadable(name: string, size: number): string | undefined {
  if (/\.(?:xlsx?|ods|numbers)$/i.test(name)) return "I can't open workbooks. Save it as CSV, or paste its cells"
  if (/\.(?:png|jpe?g|gif|webp|heic|svg|mp4|mov|pdf|docx?|zip)$/i.test(name)) return NOT_TEXT
  return size > MOST_BYTES ? TOO_LARGE : undefined
}

/** Decodes a file's bytes as text, or says why that's no use: it's too large, not text, or empty. */
export function decodeFile(name: string, bytes: Uint8Array): SentFile {
  if (bytes.length > MOST_BYTES) return { name, problem: TOO_LARGE }
  const text = decodeText(bytes)
  if (text === undefined) return { name, problem: NOT_TEXT }
  return text.trim() === '' ? { name, problem: "it's empty" } : { name, text }
}

/**
 * Reads and decodes a file. It stops just past the size limit, whatever size was announced.
 * @param pageSize the size of an HTML file. Nothing else tells it from a sign-in page.
 */
export async function readStream(
  name: string,
  stream: AsyncIterable<Uint8Array>,
  pageSize?: number,
): Promise<SentFile> {
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of stream) {
    size += chunk.length
    if (size > MOST_BYTES) return { name, problem: TOO_LARGE }
    chunks.push(chunk)
  }
  if (pageSize !== undefined && size !== pageSize) return { name, problem: WEB_PAGE }
  return decodeFile(name, Buffer.concat(chunks))
}

interface Source {
  /** The origins that files may come from. */
  readonly origins: readonly string[]
  readonly headers?: Readonly<Record<string, string>>
  /** The problem to report if the platform doesn't let us in. */
  readonly denied?: string
}

interface Linked {
  readonly name: string
  readonly size: number
  readonly url: string
  /** The platform says that the file is one of the platform's own documents, or HTML. */
  readonly isPage?: boolean
}

/**
 * Downloads a file, and never rejects. It follows redirects only among the allowed origins, so that neither the request
 * nor its token goes anywhere else.
 */
export async function download(
  { name, size, url, isPage = isWebPage(name) }: Linked,
  { origins, headers = {}, denied = FAILED }: Source,
): Promise<SentFile> {
  const isAllowed = (address: URL | null): address is URL => origins.includes(address?.origin ?? '')
  let address = URL.parse(url)
  const problem = whyUnreadable(name, size) ?? (isAllowed(address) ? undefined : ELSEWHERE)
  if (problem !== undefined) return { name, problem }
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  try {
    for (let redirects = 0; isAllowed(address); redirects++) {
      const {
        ok,
        status,
        body,
        headers: responseHeaders,
      } = await fetch(address, { headers, redirect: 'manual', signal })
      if (ok && body && !responseHeaders.get('content-type')?.startsWith('text/html'))
        return await readStream(name, body)
      // HTML is only taken for the file if the file's name says that it's a web page.
      if (ok && body && isWebPage(name)) return await readStream(name, body, size)
      await body?.cancel()
      const location = responseHeaders.get('location')
      // A token without access may get the sign-in page, with status 200.
      if (!location && ok && isPage) return { name, problem: WEB_PAGE }
      if (!location) return { name, problem: status < 404 ? denied : FAILED }
      if (redirects === MOST_REDIRECTS) return { name, problem: FAILED }
      address = URL.parse(location, address.href)
    }
    // A redirect to another origin leads to the sign-in page too.
    return { name, problem: denied }
  } catch {
    return { name, problem: FAILED }
  }
}

/** For all files of one message. A message's own text can be as long. */
const MOST_CHARACTERS = 40_000
/** A download is tried again for this long. After that, one file mustn't keep its channel from being read. */
const RETRY_MS = 60 * 60_000

/** A file that isn't a picture. */
export interface Attached {
  readonly kind: 'Snippet' | 'Email' | 'canvas' | 'file'
  readonly title: string
  /** As much of its text as came with the message. */
  readonly text: string
  /** Its size in bytes and a way to get it, unless `text` is all of it. */
  readonly whole?: { readonly size: number; download(): Promise<SentFile | undefined> }
}

/** Whether a file's name suggests prose: .txt, .md, .log or no ending. Code, keys and exports are text too, but aren't messages. */
export const isProseFile = (name: string): boolean => /\.(?:txt|md|log)$/i.test(name) || !/\.[a-z]\w*$/i.test(name)

/**
 * Gives all of a file's text, or undefined if it's over `room` or can't be opened. Throws if a recent message's download is worth a retry.
 */
async function wholeText({ text, whole }: Attached, room: number, ageMs: number): Promise<string | undefined> {
  if (!whole) return text.length <= room ? text : undefined
  const file = whole.size <= room ? await whole.download() : undefined
  if (file && 'text' in file) return file.text
  if (file?.problem === FAILED && ageMs < RETRY_MS) throw new Error("a snippet couldn't be downloaded")
  return undefined
}

/**
 * Adds the text of a message's snippets and emails to it, and notes the files that stay unread. The text stands in a code block, so it
 * doesn't count as its sender's own words. Rejects if a download is worth another try.
 */
export async function withAttached(
  message: ThreadMessage,
  files: readonly Attached[],
  now: Temporal.Instant,
): Promise<ThreadMessage> {
  const texts = [message.text]
  let unseen: ThreadMessage['unseen']
  let room = MOST_CHARACTERS
  for (const file of files) {
    if (file.kind === 'canvas' || file.kind === 'file') {
      unseen = file.kind
      continue
    }
    const whole = await wholeText(file, room, now.epochMilliseconds - message.at)
    if (!whole) unseen = 'file'
    const text = cut(whole ?? file.text, room)
    room -= text.length
    const block = `${file.kind}: ${file.title}\n${text}`.replaceAll('```', '').trim()
    texts.push(`\`\`\`\n${withoutMentions(block)}\n\`\`\``)
  }
  return { ...message, text: texts.filter(Boolean).join('\n'), ...(unseen && { unseen }) }
}
