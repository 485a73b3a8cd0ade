// What a start loads. Most of its time goes into loading modules, and a list of them doesn't depend on the machine's speed.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'

const MAIN = join(import.meta.dirname, '../../src/main.ts')
const LIST_MODULES = `data:text/javascript,import { registerHooks } from 'node:module';
  registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) })`

test('a typed command without documents loads no intents, no parser of documents and no SDK', async () => {
  const args = ['--import', LIST_MODULES, MAIN, 'ask', '--store', ':memory:', '/budget 99.9 30d 47m']
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { env: {} })
  const unneeded = /english\/intents|documents\/folder|node_modules\/(?:mammoth|unpdf|hast-|ai\/|@slack|discord)/

  expect(stdout).toContain('Over budget')
  expect(stderr).toContain('features/budget/command.ts')
  expect(stderr.split('\n').filter((url) => unneeded.test(url))).toEqual([])
})
