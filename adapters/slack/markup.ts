// Decodes what people write in Slack: the markup of a text, the blocks and attachments of a message, and a day of Slack's JSON export.

import { stripFormatting } from '../../src/core/platform/formatting.ts'
import type { TranscriptMessage } from '../../src/core/platform/history.ts'
import { mention, replaceMentions } from '../../src/lib/format/mentions.ts'

/** "~47 minutes~" is struck out, but "~47 minutes or ~50" has two estimates. */
const STRUCK = /(?<=^|[\s(*_])~(?=\S)[^~\n]*(?<=\S)~(?=$|[\s.,;:!?)*_]) ?/g

const isoTime = (seconds: unknown): string => new Date(Number(seconds) * 1000).toJSON()?.replace('.000', '') ?? ''

/** The text of a message as people see it. */
export const decodeFormatted = (text: string, isWhole = false): string =>
  stripFormatting(decode(text, isWhole), STRUCK).trim()

const LABELLED_LINK = /<(https?:[^|<>]*)\|([^<>]*)>/g

/** Rewrites a link as "label (address)". It stays as it is if the label is the address, as when Slack links "example.com" by itself. */
const withAddress = (link: string, url: string, label: string): string =>
  url === label || url.endsWith(`//${label}`) ? link : `${label} (${url})`

/** Rewrites links and mentions so that decoding keeps them: "<https://a.io/x|runbook>" becomes "runbook (https://a.io/x)". */
const keepAddressesAndMentions = (text: string): string =>
  text
    .replace(LABELLED_LINK, withAddress)
    .replace(/<@(\w+)(?:\|[^<>]*)?>|<(#\w+)\|?>/g, (_, person, channel) => mention(person ?? channel))
    .replace(/<!subteam\^(\w+)\|?>/g, (_, group) => mention(`&${group}`))

/** The text as people wrote it: links as their words, then the three entities. If it `isWhole`, it keeps mentions and the addresses of links. */
export function decode(text: string, isWhole = false): string {
  if (!/[<&]/.test(text)) return text.trim()
  const kept = isWhole ? keepAddressesAndMentions(text) : text
  return (
    kept
      // The words of a time are only a fallback, in the sender's zone.
      .replace(/<!date\^(\d{1,11})\^[^<>|]*\{(?:time|ago)[^<>]*>/g, (_, seconds) => isoTime(seconds))
      .replace(/<[a-z][a-z0-9+.-]*:[^|<>]*\|([^<>]*)>/gi, '$1')
      .replace(/<([a-z][a-z0-9+.-]*:[^<>]*)>/gi, '$1')
      .replace(/<#[A-Z0-9]+\|([^<>]*)>/g, '#$1')
      .replace(/<!(here|channel|everyone)(?:\|[^<>]*)?>/g, '@$1')
      .replace(/<![^|<>]*\|([^<>]*)>/g, '$1')
      .replace(/<[@#!][^<>]*>/g, ' ')
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll('&amp;', '&')
      .trim()
  )
}

/** The address of a message. Without the workspace's domain, Slack finds that by itself. */
export function messageUrl(domain: string | undefined, channel: string, ts: string, thread?: string): string {
  const host = domain ? `${domain}.slack.com` : 'slack.com'
  const query = thread && thread !== ts ? `?thread_ts=${thread}&cid=${channel}` : ''
  return `https://${host}/archives/${channel}/p${ts.replace('.', '')}${query}`
}

type Fields = Readonly<Record<string, unknown>>
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const typeOf = (part: unknown): unknown => (part as Fields | null)?.type
const joinNonBlank = (texts: readonly string[]): string => texts.filter((text) => text.trim() !== '').join('\n')

/** What people can read in a block or an attachment, from top to bottom. Its other texts are ids and colours. */
const READABLE_FIELDS = [
  'pretext',
  'title',
  'subtitle',
  'text',
  'body',
  'details',
  'output',
  'value',
  'fields',
  'elements',
  'blocks',
  'child_blocks',
  'tasks',
]

/** Where an alert has the address of its runbook, besides its text. */
const LINKING_FIELDS = ['title_link', 'accessory', 'actions', 'footer']

/** What Slack fills in if an attachment has no fallback. */
const NO_FALLBACK = '[no preview available]'

/** An attachment's text for notifications, if it has no other words, as with some alerts. */
function onlyFallback(part: Fields): unknown {
  if (!part.fallback || part.fallback === NO_FALLBACK || isForward(part)) return undefined
  return READABLE_FIELDS.some((field) => shownText(part[field])) ? undefined : part.fallback
}

/** The blocks of a forwarded message, which Slack keeps apart. Its rich text is left out if it only repeats its `text`. */
const forwardedBlocks = ({ message_blocks, text }: Fields): readonly unknown[] =>
  listOf(message_blocks)
    .flatMap((each) => listOf(((each as Fields | null)?.message as Fields | undefined)?.blocks))
    .filter((block) => !text || typeOf(block) !== 'rich_text')

/** What a text keeps besides its words. With its mentions it keeps its addresses too. */
type Keeps = 'words' | 'addresses' | 'mentions'

/** The text of blocks or attachments, or of any part of them. What's struck out is left out. */
function shownText(value: unknown, keeps: Keeps = 'words'): string {
  if (typeof value === 'string') {
    const text = keeps === 'addresses' ? value.replace(LABELLED_LINK, withAddress) : value
    return decodeFormatted(text, keeps === 'mentions')
  }
  if (Array.isArray(value)) return joinNonBlank(value.map((part) => shownText(part, keeps)))
  if (typeof value !== 'object' || value === null) return ''
  const part = value as Fields
  if ((part.style as Fields | undefined)?.strike) return ''
  return inlineText(part, keeps) ?? blockText(part, keeps)
}

/** The text of something that stands within a line, such as a link or a mention. Undefined for any other part. */
function inlineText(part: Fields, keeps: Keeps): string | undefined {
  const mentioned = (id: string): string => (keeps === 'mentions' ? mention(id) : '')
  const address = keeps !== 'words' && typeof part.url === 'string' ? part.url : undefined
  switch (part.type) {
    // A button only counts as text if it's a link whose address is kept.
    case 'button':
      return address ? `${shownText(part.text, keeps)} (${address})` : ''
    case 'date':
      return isoTime(part.timestamp)
    case 'user':
      return mentioned(`${part.user_id}`)
    case 'usergroup':
      return mentioned(`&${part.usergroup_id}`)
    case 'channel':
      return mentioned(`#${part.channel_id}`)
    case 'broadcast':
      return `@${part.range}`
    case 'emoji':
      return decodeFormatted(`:${part.name}:`)
    case 'text':
    case 'link':
    case 'raw_text':
    case 'raw_number': {
      const words = String(part.text ?? part.url ?? part.value ?? '')
      return address ? withAddress(words, address, words) : words
    }
    default:
      return undefined
  }
}

const cellText = (cell: unknown): string => shownText(cell).replace(/\s+/g, ' ')

/** The text of a block or an attachment. A table has a line for each row, with tabs between its cells. */
function blockText(part: Fields, keeps: Keeps): string {
  const keepsAddresses = keeps !== 'words'
  const elements = listOf(part.elements)
  switch (part.type) {
    case 'actions': {
      const buttons = elements.filter((element) => typeOf(element) === 'button')
      return keepsAddresses ? shownText(buttons, keeps) : ''
    }
    case 'rich_text_section':
    case 'rich_text_preformatted':
    case 'rich_text_quote':
      return elements.map((element) => shownText(element, keeps)).join('')
    case 'table':
    case 'data_table':
      return joinNonBlank(listOf(part.rows).map((row) => listOf(row).map(cellText).join('\t')))
    default: {
      // The footer of a forward only says where it's from.
      const fields = [...READABLE_FIELDS, ...(keepsAddresses && !isForward(part) ? LINKING_FIELDS : [])]
      const shown: Fields = { ...part, title: part.rich_text_title ?? part.title }
      const contents = [
        onlyFallback(part),
        ...fields.map((field) => shown[field]),
        forwardedBlocks(part),
        part.attachments,
      ]
      // Whom a forward mentions isn't addressed by it.
      return shownText(contents, keepsAddresses && isForward(part) ? 'addresses' : keeps)
    }
  }
}

interface MessageFields {
  readonly text: string
  readonly blocks?: unknown
  readonly attachments?: unknown
  readonly files?: unknown
  readonly bot_id?: unknown
}

/** Other subtypes are joins, pins and what is left of a deleted message. */
export const WRITTEN = [undefined, 'bot_message', 'file_share', 'thread_broadcast', 'me_message']

const lettersOf = (text: string): string => text.replace(/[^\p{L}]/gu, '')

const attachmentsIn = (attachments: unknown): readonly Fields[] =>
  listOf(attachments).filter((each): each is Fields => typeof each === 'object' && each !== null)
const isForward = ({ is_share, is_msg_unfurl }: Fields): boolean => Boolean(is_share || is_msg_unfurl)
/** What Slack or an app has added below a link. */
const isPreview = (attachment: Fields): boolean =>
  !isForward(attachment) && ['from_url', 'original_url', 'app_unfurl_url'].some((field) => field in attachment)
const tablesIn = (blocks: unknown): readonly unknown[] => listOf(blocks).filter((block) => typeOf(block) === 'table')

/**
 * All text of a message, without link previews. Beside blocks, `text` is only for notifications, but an alert may say there alone that
 * it's resolved.
 */
export function decodeMessage({ text, blocks, attachments, bot_id }: MessageFields, isWhole = false): string {
  const decodedText = decodeFormatted(text)
  // What a person types comes twice: as text, and as rich text. An app's text may be only a summary of it.
  const isRepeated = (block: unknown): boolean =>
    typeOf(block) === 'rich_text' &&
    decodedText !== '' &&
    (!bot_id || lettersOf(decodedText).includes(lettersOf(shownText(block))))
  const own = listOf(blocks).filter((block) => !isRepeated(block))
  const attached = attachmentsIn(attachments).filter((each) => !isPreview(each))
  return joinNonBlank([
    shownText(own).includes(decodedText) ? '' : decodeFormatted(text, isWhole),
    shownText([own, attached], isWhole ? 'mentions' : 'words'),
  ])
}

/** A message's own words, and those that it forwards. What a person attaches is a table or somebody else's, but an app writes there. */
export function decodeByAuthor(message: MessageFields, isApp: boolean): { text: string; forwarded: string } {
  const all = attachmentsIn(message.attachments)
  const authorsAttachments = all.filter((each) => !isForward(each) && (isApp || tablesIn(each.blocks).length > 0))
  return {
    text: decodeMessage({ ...message, attachments: authorsAttachments }, true),
    forwarded: shownText(all.filter(isForward), 'addresses'),
  }
}

/** The tables that somebody pasted into a message and the messages that they forwarded with it, but no link previews. */
export function decodeEnclosed({ blocks, attachments }: Omit<MessageFields, 'text'>): string {
  const enclosed = attachmentsIn(attachments).flatMap((each) => (isForward(each) ? [each] : tablesIn(each.blocks)))
  return shownText([tablesIn(blocks), enclosed], 'addresses')
}

/** Whether a message has a picture, of its own or in what it forwards. */
export function hasPicture({ files, blocks, attachments }: Omit<MessageFields, 'text'>): boolean {
  const isPicture = (part: unknown): boolean => {
    const { type, mimetype, image_url } = (part ?? {}) as Fields
    return type === 'image' || image_url !== undefined || String(mimetype).startsWith('image/')
  }
  const attached = attachmentsIn(attachments).filter((each) => !isPreview(each))
  return [files, blocks, attached, ...attached.flatMap((each) => [each.files, each.blocks])]
    .flatMap(listOf)
    .some(isPicture)
}

interface Exported {
  readonly ts: string | number
  readonly subtype?: string
  readonly text?: unknown
  readonly user?: string
  readonly user_profile?: { readonly real_name?: string; readonly display_name?: string }
  readonly bot_id?: string | null
  readonly bot?: boolean
  readonly outsider?: boolean
  readonly username?: string
  readonly bot_profile?: { readonly name?: string }
  readonly edited?: { readonly ts?: string }
}

/** Nines' own format names an author. */
const isExported = (each: unknown): each is Exported =>
  typeof each === 'object' && each !== null && 'ts' in each && !('author' in each)

/** Rewrites a day of Slack's JSON export as a transcript. Undefined for anything else. */
export function readSlackExport(objects: readonly unknown[]): TranscriptMessage[] | undefined {
  if (objects.length === 0 || !objects.every(isExported)) return undefined
  // Older exports have a name in each mention, also of people who wrote nothing.
  const labels = objects.flatMap(({ text }) => [...String(text).matchAll(/<@(\w+)\|([^<>]+)>/g)])
  const names = new Map([
    ...labels.map(([, id = '', name = '']) => [id, name] as const),
    ...objects.flatMap(({ user, user_profile: profile }) => {
      const name = profile?.real_name || profile?.display_name
      return user && name ? [[user, name] as const] : []
    }),
  ])
  // The export may be from another workspace than the one that it's read in.
  const named = (text: string): string =>
    replaceMentions(text, (id) => (names.has(id) ? `@${names.get(id)}` : mention(id)))
  return objects
    .filter(({ subtype }) => WRITTEN.includes(subtype))
    .map((message) => {
      const { ts, user, user_profile, username, bot_profile, edited } = message
      const bot = Boolean(message.bot ?? message.bot_id ?? message.subtype === 'bot_message')
      const { text, forwarded } = decodeByAuthor({ ...message, text: String(message.text ?? '') }, bot)
      return {
        author: user_profile?.real_name || names.get(user ?? '') || (username ?? bot_profile?.name ?? user),
        time: ts,
        edited: edited?.ts,
        text: named(text),
        forwarded,
        bot,
        outsider: message.outsider,
      }
    })
}
