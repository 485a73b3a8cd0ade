// Reads a watched channel or thread from a time on, with its text files and the thread's title.

import {
  type AnyThreadChannel,
  type Attachment,
  type Client,
  type GuildTextBasedChannel,
  type Message,
  MessageType,
  SnowflakeUtil,
} from 'discord.js'
import { type Attached, isProseFile, withAttached } from '../../src/core/platform/attached-text.ts'
import { withinLimit } from '../../src/core/platform/channel-source.ts'
import { type History, isBlank, nameParts, readPages, type ThreadMessage } from '../../src/core/platform/history.ts'
import { mention, withoutMentions } from '../../src/lib/format/mentions.ts'
import { downloadFile, isPicture } from './files.ts'
import {
  firstMessageIn,
  idBefore,
  isHidden,
  isWrittenMessage,
  NO_INTENT,
  oldestFirst,
  PAGE,
  readThreadMessage,
} from './history.ts'

/** Teams rename a thread when its incident is resolved. */
const isRenaming = ({ type }: Message): boolean => type === MessageType.ChannelNameChange

export const isWatchedMessage = (message: Message): boolean => isWrittenMessage(message) || isRenaming(message)

/** Discord turns a paste of over 2,000 characters into message.txt. */
function toAttached(file: Attachment, client: Client): Attached | [] {
  const { name: title, size, contentType } = file
  if (isPicture(file)) return []
  const mayBeText = contentType?.startsWith('text/') ?? true
  if (!mayBeText || !isProseFile(title)) return { kind: 'file', title, text: '' }
  return { kind: 'Snippet', title, text: '', whole: { size, download: () => downloadFile(file, client) } }
}

async function decode(message: Message): Promise<ThreadMessage> {
  const decoded = readThreadMessage(message)
  if (isRenaming(message)) return { ...decoded, text: `Renamed this thread to "${decoded.text}"` }
  const files = [...message.attachments.values()].flatMap((file) => toAttached(file, message.client))
  return withAttached(decoded, files, Temporal.Now.instant())
}

/** The title as a message of whoever began the thread. Discord suggests the first message's first words, and those add nothing. */
function titleOf({ id, name, ownerId, url }: AnyThreadChannel, first: Message | undefined): ThreadMessage[] {
  if (
    nameParts(first?.cleanContent ?? '')
      .join(' ')
      .startsWith(nameParts(name).join(' '))
  )
    return []
  const text = `This thread's current title: "${withoutMentions(name)}"`
  const owner = first?.author.id === ownerId ? readThreadMessage(first) : { author: mention(ownerId), isApp: false }
  return [{ author: owner.author, isApp: owner.isApp === true, text, at: SnowflakeUtil.timestampFrom(id), link: url }]
}

/** See `ChannelSource.read`. The caller has checked that the bot may read the history. */
export async function readSince(channel: GuildTextBasedChannel, from: number): Promise<History> {
  const start = from > SnowflakeUtil.epochNumber ? idBefore(from) : '0'
  const history = await readPages(async (cursor) => {
    const after = cursor ?? start
    const fetched = await channel.messages.fetch({ after, limit: PAGE, cache: false })
    const page = oldestFirst(fetched.values())
    const isStart = channel.isThread() && BigInt(channel.id) > BigInt(after)
    const starter = isStart && !fetched.has(channel.id) ? await firstMessageIn(channel) : null
    const all = starter ? [starter, ...page] : page
    if (isHidden(all, false)) throw new Error(NO_INTENT)
    const watched = all.filter(isWatchedMessage)
    const messages = isStart && watched.length > 0 ? titleOf(channel, starter ?? fetched.get(channel.id)) : []
    for (const message of watched) messages.push(await decode(message))
    const last = page.at(-1)
    return {
      messages: messages.filter((message) => !isBlank(message)),
      count: page.length,
      lastAt: last?.createdTimestamp ?? 0,
      next: page.length === PAGE ? last?.id : undefined,
    }
  })
  return withinLimit(history)
}
