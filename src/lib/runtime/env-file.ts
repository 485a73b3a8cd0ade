// Reads the settings in nines.env, in the working folder.
//
// Docker reads the same file, and takes a value to the end of its line. Node's own parser would cut a password at a "#".

import { readFileSync } from 'node:fs'
import { decodeText } from '../format/decode.ts'

const FILE = 'nines.env'

/** Names the shell syntax in a value ("~/data", "x # note"), for a warning. We never expand it: a folder of that name may have data by now. */
function shellHabit(name: string, written: string, value: string): string | undefined {
  if (written === value && /(?:^|\s)#/.test(value)) return 'a comment. Put that on a line of its own'
  const isPath = name.endsWith('_DIR') || name.endsWith('_DIRS')
  // A password may well have a "$" in it.
  const expands = isPath ? /(?:^|[,:;] ?)~|\$[{(A-Za-z_]|%\w+%/ : /^~\/|^\$[A-Z_]+(?:\/|$)|\$\{\w+\}|^\$\(/
  return expands.test(value) ? 'a ~ or a variable. Write it out in full' : undefined
}

/** The file's settings, and a warning for each line that can't be read or may not mean what it says. A warning never quotes a value. */
export function readEnvFile(): {
  readonly settings: ReadonlyMap<string, string>
  readonly warnings: readonly string[]
} {
  const settings = new Map<string, string>()
  const unreadable = (why = 'unknown') => ({
    settings,
    warnings: [`I can't read ${FILE} (${why}), so I'm going on without it.`],
  })
  let text: string | undefined
  try {
    text = decodeText(readFileSync(FILE))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return code === 'ENOENT' ? { settings, warnings: [] } : unreadable(code)
  }
  if (text === undefined) return unreadable("it isn't text")
  const warnings: string[] = []
  const lines = text.split('\n').map((line) => line.trim())
  for (const [at, line] of lines.entries()) {
    if (line === '' || line.startsWith('#')) continue
    // People paste lines from their shell, with "export" and quotes.
    const assignment = line.startsWith('export ') ? line.slice('export '.length) : line
    const [, name, written = ''] = /^(\w+)\s*=\s*(.*)$/.exec(assignment) ?? []
    if (!name) {
      warnings.push(`I skipped line ${at + 1} of ${FILE}, because it isn't NAME=value.`)
      continue
    }
    const value = written.replace(/^(["'])(.*)\1$/, '$2')
    settings.set(name, value)
    const habit = shellHabit(name, written, value)
    const move = name === 'DATA_DIR' ? ', and move any data from the folder of that name' : ''
    if (habit)
      warnings.push(
        `I take ${name} in line ${at + 1} of ${FILE} letter for letter, though it seems to have ${habit}${move}.`,
      )
  }
  return { settings, warnings }
}

/** Sets the variables that the environment doesn't have, and returns the file's warnings. */
export function loadEnvFile(env: NodeJS.ProcessEnv): readonly string[] {
  const { settings, warnings } = readEnvFile()
  // Node has read its own by now, so they would only reach child processes.
  for (const [name, value] of settings) if (!name.startsWith('NODE_')) env[name] ??= value
  return warnings
}
