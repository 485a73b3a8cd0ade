// Splits Markdown into headings, prose and code.
//
// It goes by lines. A full parser is too slow for a whole folder, and would read the * and _ of a command in a plain text file as markup.

export interface Paragraph {
  readonly kind: 'heading' | 'prose' | 'code'
  /** A heading keeps its # signs. Code has no fences, and no indentation that all its lines share. */
  readonly text: string
}

const FENCE = /^([ \t>]{0,24}(?:(?:[-*+]|\d{1,3}\.) {1,4})?)(`{3,}(?=[^`]*$)|~{3,})/
const HEADING = /^ {0,3}#{1,6}[ \t]/
/** The line under a heading in Markdown and reStructuredText, or a rule between paragraphs. */
const UNDERLINE = /^([-=~^*#])\1{2,200}\s*$/
const INDENTED = /^(?: {4}|\t)/
const LIST_ITEM = /^\s*(?:[-*+]|\d{1,3}[.)])\s/

function dedent(lines: readonly string[]): string {
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0)
  const shared = indents.reduce((least, indent) => Math.min(least, indent), Infinity)
  return lines
    .map((line) => line.slice(shared))
    .join('\n')
    .trimEnd()
}

/** The index of the first line after `from` that passes the test, or the number of lines. */
function nextLine(lines: readonly string[], from: number, test: (line: string) => boolean): number {
  let at = from + 1
  while (at < lines.length && !test(lines[at] as string)) at++
  return at
}

/** A paragraph, and the index of the line after it. */
type Parsed = Paragraph & { readonly next: number }

function fencedCode(lines: readonly string[], at: number, [, prefix = '', fence = '']: RegExpExecArray): Parsed {
  const unquoted = (line: string): string => (prefix.includes('>') ? line.replace(/^\s*> ?/, '') : line)
  const end = nextLine(lines, at, (line) => line.includes(fence) && /^[`~]+$/.test(unquoted(line).trim()))
  return { kind: 'code', text: dedent(lines.slice(at + 1, end).map(unquoted)), next: end + 1 }
}

function paragraphAt(lines: readonly string[], at: number, previous: string): Parsed {
  const [line = '', below = ''] = lines.slice(at, at + 2)
  const fence = FENCE.exec(line)
  if (fence) return fencedCode(lines, at, fence)
  if (line.trim() === '' || UNDERLINE.test(line)) return { kind: 'prose', text: '', next: at + 1 }
  if (HEADING.test(line)) return { kind: 'heading', text: line.trim(), next: at + 1 }
  const isUnderlined = UNDERLINE.test(below) && (below[0] !== '~' || below.length >= line.length)
  if (isUnderlined) return { kind: 'heading', text: `${below[0] === '=' ? '#' : '##'} ${line.trim()}`, next: at + 2 }
  // reStructuredText announces its code, and indents it by any amount.
  const indent = previous.endsWith('::') || previous.startsWith('.. code') ? /^\s/ : INDENTED
  if (indent.test(line) && !LIST_ITEM.test(line)) {
    const next = nextLine(lines, at, (each) => FENCE.test(each) || (each.trim() !== '' && !indent.test(each)))
    return { kind: 'code', text: dedent(lines.slice(at, next)), next }
  }
  const next = nextLine(lines, at, (each) => each.trim() === '' || FENCE.test(each) || HEADING.test(each))
  return { kind: 'prose', text: lines.slice(at, next).join('\n').trimEnd(), next }
}

export function parseParagraphs(markdown: string): Paragraph[] {
  const lines = markdown.split('\n')
  const paragraphs: Paragraph[] = []
  for (let at = 0; at < lines.length; ) {
    const { kind, text, next } = paragraphAt(lines, at, paragraphs.at(-1)?.text ?? '')
    if (text !== '') paragraphs.push({ kind, text })
    at = next
  }
  return paragraphs
}

function printParagraph({ kind, text }: Paragraph): string {
  if (kind !== 'code') return text
  const longestRun = (text.match(/`{3,}/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2)
  const fence = '`'.repeat(longestRun + 1)
  return `${fence}\n${text}\n${fence}`
}

export const printParagraphs = (paragraphs: readonly Paragraph[]): string => paragraphs.map(printParagraph).join('\n\n')

export const headingText = ({ text }: Paragraph): string => text.replace(/^#+\s+|\s#+$|\*\*|`/g, '')

/** Splits prose so that the parts at odd positions are inline code, with their backticks. */
export const splitAtCode = (prose: string): string[] => prose.split(/(`{2,3}[^\n]{1,1000}?`{2,3}|`[^`]{1,1000}`)/)
