// Rewrites the text export of DiscordChatExporter as a transcript.
//
// A message is "[time] name", its text, and sections such as "{Embed}" and "{Reactions}". Nothing marks a bot, so an app is told by
// its embeds.

import type { TranscriptMessage } from '../../src/core/platform/history.ts'
import { clean } from '../../src/lib/format/text.ts'
import { stateOfAlert } from '../../src/values/alert.ts'
import { isOnlyTime } from '../../src/values/copied-chat.ts'
import { dayIn, zoneNamesIn } from '../../src/values/stamps.ts'
import { decode } from './markup.ts'

const HEAD = /^\[(?<time>[^\]]{8,40})\] (?<name>[^\s<:][^:]{0,79})$/
const SECTIONS = ['Attachments', 'Embed', 'Components', 'Stickers', 'Reactions', 'Forwarded Message']
/** The exporter's own lines about the channel. A zone in its topic isn't that of the times. */
const ABOUT_CHANNEL = ['Guild: ', 'Channel: ', 'Topic: ', 'After: ', 'Before: ']

const isRule = (line: string): boolean => line.startsWith('='.repeat(20))
const isAddress = (line = ''): boolean => /^https?:\S+$/.test(line)

/** Parses the first line of a message, such as "[21/12/2026 14:02] mia (pinned)". Undefined for any other line. */
function headOf(line: string): { time: string; author: string } | undefined {
  const { time = '', name } = HEAD.exec(line)?.groups ?? {}
  if (!name || !dayIn(time) || !isOnlyTime(time)) return undefined
  return { time, author: name.replace(' (pinned)', '').replace(/#\d{4}$/, '') }
}

/** Moves an embed's author and address, if it begins with them, to its end, because an alert is known by its title. */
function titleFirst(lines: readonly string[]): readonly string[] {
  const title = lines.slice(0, 2).findIndex(isAddress) + 1
  return [...lines.slice(title), ...lines.slice(0, title)]
}

/** Splits a message's lines at marks such as "{Embed}". What stands before the first is its "Content". */
function splitSections(lines: readonly string[]): { kind: string; lines: string[] }[] {
  const sections = [{ kind: 'Content', lines: [] as string[] }]
  for (const line of lines) {
    const kind = SECTIONS.find((each) => line === `{${each}}`)
    if (kind) sections.push({ kind, lines: [] })
    else if (line !== '' && !line.startsWith('Originally sent: ')) sections.at(-1)?.lines.push(line)
  }
  return sections
}

/** Whether an embed is only the preview of a link in the message's text, and so doesn't mark its author as an app. */
function isLinkPreview(embedded: string, content: string): boolean {
  if (!content.split(/\s/).some(isAddress)) return false
  const repeatsLink = embedded.split('\n').some((line) => isAddress(line) && content.includes(line))
  return repeatsLink || !stateOfAlert(content.split('\n', 1)[0] ?? '')
}

/** Reads the lines below a message's first: its text, what it forwards, and whether an app wrote it. */
function bodyOf(lines: readonly string[]): Pick<TranscriptMessage, 'text' | 'forwarded' | 'bot'> {
  const sections = splitSections(lines)
  function textOf(...kinds: string[]): string {
    const wanted = sections.filter(({ kind }) => kinds.includes(kind))
    return decode(wanted.flatMap(({ kind, lines }) => (kind === 'Embed' ? titleFirst(lines) : lines)).join('\n'))
  }
  const content = textOf('Content')
  if (sections.some(({ kind }) => kind === 'Forwarded Message'))
    return { text: content, forwarded: textOf('Forwarded Message', 'Embed') }
  const embedded = textOf('Embed', 'Components')
  const bot = embedded !== '' && !isLinkPreview(embedded, content)
  return { text: bot ? textOf('Content', 'Embed', 'Components') : content, bot }
}

/** Parses a text export of DiscordChatExporter into messages. Undefined for any other text. */
export function readDiscordExport(text: string): TranscriptMessage[] | undefined {
  if (!/^\s*\[/m.test(text.slice(0, 3000))) return undefined
  const lines = clean(text)
    .split('\n')
    .map((line) => line.trim())
  const heads = lines.flatMap((line, at) => {
    const head = headOf(line)
    const previous = lines[at - 1] ?? ''
    // Elsewhere it's a line of a log that somebody pasted.
    const beginsParagraph = at < 2 || previous === '' || isRule(previous)
    return head && beginsParagraph ? { ...head, at } : []
  })
  const above = lines.slice(0, heads[0]?.at).filter((line) => !ABOUT_CHANNEL.some((label) => line.startsWith(label)))
  // Another kind of transcript may quote such a line.
  if (heads.length === 0 || above.some((line) => /\d:\d\d/.test(line) && !zoneNamesIn(line)[0])) return undefined
  const [zone = ''] = above.flatMap(zoneNamesIn)
  const end = lines.findLastIndex((line, at) => isRule(line) && lines[at + 1]?.startsWith('Exported '))
  const messages = heads.map(({ time, author, at }, nth) => {
    const footerAt = end > at ? end : undefined
    const body = lines.slice(at + 1, heads[nth + 1]?.at ?? footerAt)
    return { author, time: `${time} ${zone}`.trim(), ...bodyOf(body) }
  })
  if (!messages.some(({ text }) => text)) return undefined
  // An author who is marked as an app in one message is an app in all of them.
  const apps = new Set(messages.filter(({ bot }) => bot).map(({ author }) => author))
  return messages.map((message) => ({ ...message, bot: apps.has(message.author) }))
}
