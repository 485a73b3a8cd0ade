// The settings in nines.env, as a process of its own reads them.

import { spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { folderWith } from '../features/documents/archive.ts'

function runWith(file: string | Buffer, args: readonly string[], env: Record<string, string> = {}) {
  const cwd = folderWith({})
  writeFileSync(join(cwd, 'nines.env'), file)
  const main = join(import.meta.dirname, '../../src/main.ts')
  return { cwd, ...spawnSync(process.execPath, [main, ...args], { cwd, env, input: '', encoding: 'utf8' }) }
}

test('the file sets what the environment does not', () => {
  const file = 'COMMAND_PREFIX=file-\nNINES_READ_THREADS=questions'
  const { stdout } = runWith(file, ['manifest'], { COMMAND_PREFIX: 'shell-' })

  expect(stdout).toContain('/shell-concept')
  expect(stdout).toContain('channels:history')
})

test("a value runs to the end of its line, and a line that can't be read is named but not quoted", () => {
  const file =
    '\ufeff# Ours\r\n\r\nDATA_DIR=first\r\nexport DATA_DIR=a#b=c\r\nCOMMAND_PREFIX="ops-"\r\nxoxb-secret\r\n'
  const { cwd, status, stderr } = runWith(file, ['ask', '/slo set checkout 99.9'])

  expect([status, stderr]).toEqual([0, "I skipped line 6 of nines.env, because it isn't NAME=value.\n"])
  expect(existsSync(join(cwd, 'a#b=c/nines.db'))).toBe(true)
})

test('a misspelt name in it gets a warning, and the demo ignores it all', () => {
  const file = 'NINES_MODELL=x\nSLACK_BOT_TOKEN=wrong\nno setting'

  expect(runWith(file, ['manifest']).stderr).toContain('Did you mean NINES_MODEL?')
  expect(runWith(file, ['demo'])).toMatchObject({ status: 0, stderr: '' })
})

test.each([
  ['UTF-16', Buffer.from('\ufeff# Ours\r\nCOMMAND_PREFIX=ops-\r\n', 'utf16le')],
  ['lines that end in CR', '# Ours\rCOMMAND_PREFIX=ops-\r'],
])('it may have %s', (_, file) => {
  expect(runWith(file, ['manifest'])).toMatchObject({ stdout: expect.stringContaining('/ops-concept'), stderr: '' })
})

test('what only a shell would understand gets a warning with its line, and stays as it is', () => {
  const lines = [
    'DATA_DIR=~/nines',
    'DATA_DIR="$HOME/nines"',
    'A=pa$sW#rd',
    'B="one # two"',
    'DATA_DIR=store # big disk',
  ]
  const named = (output: string) => [...output.matchAll(/line (\d) of nines.env/g)].map(([, line]) => line)
  const { cwd, stderr } = runWith(lines.join('\n'), ['ask', '/slo set checkout 99.9'])
  const { stdout, status } = runWith(lines.join('\n'), ['doctor'], { PORT: '0' })

  expect([named(stderr), named(stdout), status]).toEqual([['1', '2', '5'], ['1', '2', '5'], 0])
  expect(stdout).not.toContain('Everything looks good')
  expect(stderr).not.toContain('big disk')
  expect(existsSync(join(cwd, 'store # big disk/nines.db'))).toBe(true)
})
