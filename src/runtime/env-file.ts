// Reads the settings in nines.env, in the working folder.
//
// Docker reads the same file, and takes a value to the end of its line. Node's own parser would cut a password at a "#".

import { readFileSync } from 'node:fs'

const FILE = 'nines.env'

/** Sets the variables that the environment doesn't have. Returns a warning for what it can't read, which never quotes the file. */
export function loadEnvFile(env: NodeJS.ProcessEnv): string[] {
  let lines: string[]
  try {
    lines = readFileSync(FILE, 'utf8').split('\n')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    return code === 'ENOENT' ? [] : [`I can't read ${FILE} (${code}), so I'm going on without it.`]
  }
  const settings = new Map<string, string>()
  const warnings: string[] = []
  for (const [at, line] of lines.map((each) => each.trim()).entries()) {
    // People paste lines from their shell, with "export" and quotes.
    const assignment = line.startsWith('export ') ? line.slice('export '.length) : line
    const [, name, value = ''] = /^(\w+)\s*=\s*(.*)$/.exec(assignment) ?? []
    if (name) settings.set(name, value.replace(/^(["'])(.*)\1$/, '$2'))
    else if (line !== '' && !line.startsWith('#'))
      warnings.push(`I skipped line ${at + 1} of ${FILE}, because it isn't NAME=value.`)
  }
  // Node has read its own by now, so they would only reach child processes.
  for (const [name, value] of settings) if (!name.startsWith('NODE_')) env[name] ??= value
  return warnings
}
