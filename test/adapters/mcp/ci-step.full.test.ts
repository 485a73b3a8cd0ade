// The manual's step for CI, run as GitHub runs it, only passes on Nines' own yes.

import { execFile, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { openApi } from './run-api.ts'

const manual = readFileSync(new URL('../../../docs/integrations.md', import.meta.url), 'utf8')
const [, step = ''] = /run: \|\n([^`]+)/.exec(manual) ?? []
const hasTools = ['bash', 'curl', 'jq'].every((tool) => spawnSync(tool, ['--version']).status === 0)

function runStep(url: string, token = ''): Promise<{ passes: boolean; log: string }> {
  const script = step.replace(/https:\/\/[^/]+/, url)
  const env = { PATH: process.env.PATH, TOKEN: token }
  return new Promise((resolve) => {
    execFile('bash', ['-e', '-c', script], { env }, (error, log) => resolve({ passes: !error, log }))
  })
}

describe.skipIf(!hasTools)('the step', () => {
  test('passes while enough is left, and shows why once it fails', async () => {
    const { chat, token, url } = await openApi()
    await chat.say('/slo set checkout 99 7d')
    const secret = await token()

    expect(await runStep(url, secret)).toMatchObject({ passes: true })
    expect(await runStep(url, 'wrong')).toEqual({
      passes: false,
      log: expect.stringContaining('That token is wrong'),
    })
    await chat.say('/slo log checkout yesterday 90m')
    expect(await runStep(url, secret)).toEqual({ passes: false, log: expect.stringContaining('"reason":"budget"') })
  })

  test.each([
    [302, ''],
    [200, ''],
    [200, '<html>Sign in <script>user = {"allowed":true}</script></html>'],
    [200, '{"status":"ok"}'],
    [200, '{"allowed":"false"}'],
  ])('fails if a proxy answers %i with "%s"', async (status, body) => {
    const proxy = createServer((_, response) => response.writeHead(status, { location: '/login' }).end(body))
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void proxy.close())

    expect((await runStep(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)).passes).toBe(false)
  })
})
