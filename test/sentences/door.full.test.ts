// Guessing lies behind one door: a typed command doesn't open it, and Nines works with nothing behind it.

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CACHE, ROOT } from '../../src/lib/runtime/paths.ts'

const LIST_MODULES = `data:text/javascript,import { registerHooks } from 'node:module';
  registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) })`

/** In a process of its own, and past src/main.ts, which may find a bundle. */
function talk(lines: readonly string[], ...imports: string[]) {
  const script = `(await import('./src/cli/subcommands.ts')).main(['console', '--store', ':memory:'])`
  const args = [...[LIST_MODULES, ...imports].flatMap((each) => ['--import', each]), '-e', script]
  const env = { NODE_COMPILE_CACHE: join(CACHE, 'compiled') }
  const { stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: ROOT,
    env,
    input: lines.join('\n'),
    encoding: 'utf8',
  })
  return { said: stdout, guessing: stderr.split('\n').filter((url) => url.includes('/sentences/guess/')) }
}

const SUM = 'our target is 99.9 and we lost 47 minutes, how bad is that?'

test('typed commands load no file behind the door', () => {
  const { said, guessing } = talk([
    '/concept cap',
    '/budget 99.9 30d 47m',
    '/calc quorum 5',
    '/quiz practice',
    '/slo set checkout 99.9',
    '/slo log checkout 20m',
    '/slo note the pool was full',
    '/slo deploy',
  ])

  expect(said).toContain('Over budget')
  expect(said).toContain('the pool was full')
  expect(guessing).toEqual([])
})

test('free words open it', () => {
  const { said, guessing } = talk([SUM])

  expect(said).toContain('Over budget')
  expect(guessing).not.toEqual([])
})

test('with nothing behind it, a plain form is answered, and can close the gate', () => {
  const lines = [SUM, '/slo set checkout 99.9', 'what services are there?', 'checkout is down', '/slo deploy']
  const { said, guessing } = talk(lines, './test/support/empty-door.ts')

  expect(guessing).toEqual([])
  expect(said.match(/I don't know that one/g)).toHaveLength(1)
  expect(said).toContain('No, hold releases')
})
