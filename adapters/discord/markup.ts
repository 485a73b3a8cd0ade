// Discord's Markdown and mentions: undone in what people write, escaped in what they are sent.

import { stripFormatting } from '../../src/core/platform/formatting.ts'
import { mention } from '../../src/lib/format/mentions.ts'

const STRUCK = /~~[\s\S]+?~~ ?/g
const MENTIONS = /<(?:@[!&]?|#|id:)\w+>/g

/** A text with Discord's mentions of people, roles and channels as the bot's own. */
export const withMentions = (text: string): string =>
  text.replace(/<(?:@!?(&?\d+)|(#\d+))>/g, (_, someone, channel) => mention(someone ?? channel))

/** A text with Discord's timestamps as ISO times. */
export const withTimes = (text: string): string =>
  text.replace(/<t:(\d{1,11})(?::\w)?>/g, (_, seconds) => new Date(seconds * 1000).toISOString().replace(/\.000/, ''))

/** The text as people see it: emoji and command mentions as their names, other mentions removed. */
export function decode(text: string): string {
  const named = withTimes(text)
    .replace(/<a?:(\w+):\d+>/g, ':$1:')
    .replace(MENTIONS, ' ')
    .replace(/<\/([\w -]+):\d+>/g, '/$1')
  return stripFormatting(named, STRUCK).trim()
}

/** The sign that makes a line a heading or a list's item, and what comes before it: the "-" of "- a", or the "." of "1. a". */
const LINE_MARK = /^(\s*(?:\d+(?=\.)|(?=[#+-])))(.)/gm

/** Escapes everything that Discord could read as Markdown, a mention or a timestamp. It never shows a backslash before punctuation. */
export function escapeMarkdown(text: string): string {
  return text.replace(/[\\*_~|`[\]<>@]/g, '\\$&').replace(LINE_MARK, '$1\\$2')
}

const ZERO_WIDTH_SPACE = '\u200b'

/** Puts a zero-width space between neighbouring backticks. Nothing else keeps them from closing the code that they are in. */
const separateBackticks = (text: string): string => text.replace(/`(?=`)/g, `\`${ZERO_WIDTH_SPACE}`)

/** Marks a text as code within a line. One with a backtick in it gets two backticks on each side. */
export const inlineCode = (text: string): string => {
  const safe = separateBackticks(text).replace(/\n/g, ' ')
  return safe.includes('`') ? `\`\` ${safe} \`\`` : `\`${safe || ' '}\``
}
export const codeBlock = (text: string): string => `\`\`\`\n${separateBackticks(text)}\n\`\`\``

/** A link. What would end it is encoded in its URL. */
export const link = (text: string, url: string): string => {
  // Discord doesn't mask a link with an address, and a backslash would become a part of it. Between < and > there's no Markdown.
  if (text === url && !/[\s<>]/.test(url)) return `<${url}>`
  const safe = url.replace(/[()\s<>]/g, (one) => `%${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
  return `[${escapeMarkdown(text)}](${safe})`
}
