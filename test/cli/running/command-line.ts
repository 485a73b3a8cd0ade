// The program as somebody types it: its arguments, environment and input, and what it writes. In this process, where a start costs
// nothing; or as a process of its own, for what only that can show.

import { spawn } from 'node:child_process'
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { vi } from 'vitest'
import { main } from '../../../src/cli/subcommands.ts'
import { tied } from '../../support/children.ts'

const MAIN = join(import.meta.dirname, '../../../src/main.ts')

export interface Written {
  readonly status: number | null
  readonly stdout: string
  readonly stderr: string
}

const environment = (env: Readonly<Record<string, string>>): Record<string, string> => {
  const { PATH = '', HOME = '' } = process.env
  return { PATH, HOME, ...env }
}

/** Calls what src/main.ts calls. */
export async function run(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  input = '',
): Promise<Written> {
  const written = { stdout: '', stderr: '' }
  const before = process.env
  const streams = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((chunk, ...rest) => {
      written[name] += String(chunk)
      const done = rest.find((each) => typeof each === 'function')
      done?.()
      return true
    }),
  )
  const stdin = vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from(input) as typeof process.stdin)
  process.env = environment(env)
  try {
    return { status: await main(args), ...written }
  } finally {
    process.env = before
    for (const each of [...streams, stdin]) each.mockRestore()
  }
}

export async function runProcess(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  input = '',
): Promise<Written> {
  const written = { stdout: '', stderr: '' }
  // Away from the checkout's nines.env and data.
  const child = tied(
    spawn(process.execPath, [MAIN, ...args], {
      cwd: mkdtempSync(join(tmpdir(), 'nines-cwd-')),
      env: environment(env),
    }),
  )
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (chunk: string) => {
      written[name] += chunk
    })
  // Who refuses its arguments may end before it has read anything.
  child.stdin.on('error', () => {}).end(input)
  const status = await new Promise<number | null>((resolve) => child.once('close', resolve))
  return { status, ...written }
}
