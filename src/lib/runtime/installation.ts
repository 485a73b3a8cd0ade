// Describes this installation: its version, and how its subcommands are typed in a shell.

import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { INSTALLED, ROOT } from './paths.ts'

/** scripts/package.ts puts it in here. It's empty if the package wasn't made from a commit. */
declare const PACKAGE_COMMIT: string

/** Such as "94c8840", with "-dirty" after it if files have changed. Empty outside a checkout, and without git. */
export function checkedOutCommit(): string {
  // Git would otherwise answer for a repository further up, such as the project that has installed us.
  if (!existsSync(join(ROOT, '.git'))) return ''
  const options = ['describe', '--always', '--dirty', '--exclude', '*', '--abbrev=7']
  const { status, stdout } = spawnSync('git', options, { cwd: ROOT, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : ''
}

/** "1.2.0 (94c8840)" */
export function versionText(): string {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { version: string }
  const commit = typeof PACKAGE_COMMIT === 'undefined' ? checkedOutCommit() : PACKAGE_COMMIT
  return commit === '' ? version : `${version} (${commit})`
}

/** How a subcommand is typed: `nines doctor` if the package is installed, and `npm start -- doctor` in a checkout. Without one, what starts the bot. */
export function shellLine(subcommand = ''): string {
  if (INSTALLED) return `nines ${subcommand}`.trim()
  return subcommand === '' ? 'npm start' : `npm start -- ${subcommand}`
}

/** The head of the help. */
export const USAGE = INSTALLED ? 'Usage: nines [subcommand]' : 'Usage: npm start [-- <subcommand>]'
