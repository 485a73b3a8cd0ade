// Removes chat formatting from a message, so that the bot reads what people see.

const CODE = /(```[\s\S]*?```|`[^`\n]+`)/

/**
 * Matches bold and italics. Marks count only around whole words, so "*down*" is bold, but "2*3*4",
 * "http_requests_total" and "__name__" are not.
 */
const EMPHASIS = /(?<=^|[\s(])(?!__name__)(\*{1,3}|_{1,2})(?=[^\s)])([^\n]{0,400}?[^\s(])\1(?=$|[\s.,;:!?)])/g

/** An emoji whose name is a number, such as ":100:". The "02" of 14:02:11 isn't one. */
const NUMBER_EMOJI = /(?<![\w:]):(\d+):(?!\d)/g

/**
 * Drops struck-out text and the marks of bold and italics. Code stays as it is.
 * @param struck matches struck-out text with its marks
 */
export function stripFormatting(text: string, struck: RegExp): string {
  const strip = (prose: string): string =>
    prose
      .replace(struck, '')
      .replace(EMPHASIS, '$2')
      // The second pass removes italics inside bold.
      .replace(EMPHASIS, '$2')
      .replace(NUMBER_EMOJI, (_, name) => (name === '100' ? '💯' : '🔢'))
  // Prose and code take turns.
  const pieces = text.split(CODE)
  return pieces.map((piece, at) => (at % 2 === 0 ? strip(piece) : piece)).join('')
}

/** Returns a message to the bot without the colon or comma after its name, and without backticks around all of it. */
export const stripAddressing = (text: string): string =>
  text
    .replace(/^(?:,|:(?![\w+-]+:|[()]))\s*/, '')
    .replace(/^(```|`)(?:[a-z]*\n)?([^`]+)\1$/, '$2')
    .trim()
