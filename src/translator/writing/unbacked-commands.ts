// Finds the commands in a model's text that its material doesn't have. Beside a runbook's name, people would take them for the runbook's.

import { quoted } from '../../declarations/refusal.ts'
import { parseParagraphs, splitAtCode } from '../../features/documents/paragraphs.ts'
import { clean, listText, oneLine } from '../../format/text.ts'

const MOST_NAMED = 3

/** A command is the same if it's broken into lines differently. */
const joinContinuedLines = (code: string): string => clean(code).replace(/\\\n/g, ' ')

/** Each line of a code block, and inline code of several words. */
function commandsIn(markdown: string): string[] {
  const commands = parseParagraphs(markdown).flatMap(({ kind, text }) => {
    if (kind === 'code') return joinContinuedLines(text).split('\n')
    const inline = splitAtCode(text).filter((part, at) => at % 2 === 1 && part.includes(' '))
    return inline.map((part) => joinContinuedLines(part).replace(/^`+|`+$/g, ''))
  })
  return commands.map(oneLine).filter((command) => command !== '' && !command.startsWith('# '))
}

/** Returns a warning, or an empty text if the material has all commands. */
export function unbackedCommandsText(markdown: string, material: string): string {
  const known = oneLine(joinContinuedLines(material))
  // "rm -r /var" isn't backed by "rm -r /var/cache".
  const isBacked = (command: string): boolean =>
    known
      .split(command)
      .slice(1)
      .some((after) => !/^[\w/-]/.test(after))
  const unbacked = [...new Set(commandsIn(markdown))].filter((command) => !isBacked(command))
  if (unbacked.length === 0) return ''
  const named = unbacked.slice(0, MOST_NAMED).map((command) => quoted(command, 120))
  const all = unbacked.length > MOST_NAMED ? [...named, `${unbacked.length - MOST_NAMED} more`] : named
  return `I didn't find ${listText(all)} in what it read, so check before you run anything.`
}
