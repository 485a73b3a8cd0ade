// A bad configuration is one readable list of everything that is wrong with it.

import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { CLOSED } from '../support/closed-port.ts'
import { run, runProcess } from './running/command-line.ts'

describe('a bad configuration', () => {
  test('is told in one list, without a trace, with exit code 1', async () => {
    const { status, stdout, stderr } = await runProcess([], {
      SLACK_BOT_TOKEN: 'nonsense',
      DISCORD_TOKEN: 'x'.repeat(30),
      PORT: 'many',
      LOG_LEVEL: 'loud',
      COMMAND_PREFIX: 'Ops!',
    })

    expect(status).toBe(1)
    expect(stdout).toBe('')
    for (const name of ['SLACK_BOT_TOKEN', 'DISCORD_APPLICATION_ID', 'PORT', 'LOG_LEVEL', 'COMMAND_PREFIX'])
      expect(stderr).toContain(`- ${name}`)
    expect(stderr).not.toMatch(/\n\s+at |Error:/)
  })

  test.each([
    [{ SLACK_BOT_TOKEN: 'xoxb-1' }, 'SLACK_APP_TOKEN or SLACK_SIGNING_SECRET'],
    [{ SLACK_APP_TOKEN: 'xapp-1' }, 'SLACK_BOT_TOKEN: missing'],
    [{ DISCORD_APPLICATION_ID: '123456789012345678' }, 'DISCORD_TOKEN: missing'],
    [{ SLACK_API_URL: 'not a url' }, 'SLACK_API_URL: must be a URL'],
    [{ SLACK_CLIENT_ID: '1.2' }, 'SLACK_CLIENT_SECRET: missing'],
    [{ SLACK_CLIENT_ID: '1.2' }, 'SLACK_STATE_SECRET: missing'],
    [{ SLACK_CLIENT_ID: '1.2' }, 'SLACK_SIGNING_SECRET: missing'],
    [{ SLACK_CLIENT_ID: '1.2' }, 'NINES_SECRET_KEY: missing'],
    [{ SLACK_CLIENT_ID: '1.2', SLACK_BOT_TOKEN: 'xoxb-1' }, 'SLACK_CLIENT_ID and SLACK_BOT_TOKEN: only one'],
    [{ SLACK_CLIENT_ID: '1.2', SLACK_APP_TOKEN: 'xapp-1' }, 'SLACK_APP_TOKEN: not used'],
    [{ SLACK_STATE_SECRET: 's'.repeat(16) }, 'SLACK_CLIENT_ID: missing, and SLACK_STATE_SECRET'],
    [{ NINES_SECRET_KEY: 'short' }, 'NINES_SECRET_KEY: must be 32 bytes in base64 or hex'],
  ])('of %o names what is missing', async (env, problem) => {
    const { status, stderr } = await run([], env)

    expect([status, stderr]).toEqual([1, expect.stringContaining(problem)])
  })

  test('is told at once, also what lies between variables of which one can not be read', async () => {
    const { stderr } = await run([], {
      SLACK_BOT_TOKEN: 'nonsense',
      SLACK_CLIENT_SECRET: 'short',
      DISCORD_APPLICATION_ID: 'nobody',
      DATABASE_URL: 'postgres://',
      PORT: 'many',
    })

    const named = stderr.split('\n').flatMap((line) => /^ {2}- (.*?):/.exec(line)?.[1] ?? [])
    expect(named.sort()).toEqual([
      'DATABASE_URL',
      'DISCORD_APPLICATION_ID',
      'DISCORD_TOKEN',
      'PORT',
      'SLACK_APP_TOKEN or SLACK_SIGNING_SECRET',
      'SLACK_BOT_TOKEN',
      'SLACK_CLIENT_ID',
      'SLACK_CLIENT_SECRET',
    ])
    expect(stderr).not.toMatch(/\bundefined\b|nonsense|nobody/)
  })

  test('of a wrong subcommand shows the right ones', async () => {
    expect(await run(['dance'])).toMatchObject({ status: 1, stderr: expect.stringContaining('manifest') })
    expect((await run(['dance'])).stderr).not.toContain('Did you mean')
    expect(await run(['bakcup'])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('Did you mean backup?'),
    })
    expect(await run(['toString'])).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('no subcommand "toString"'),
    })
    expect(await run(['ask'])).toMatchObject({ status: 1, stderr: expect.stringContaining('/concept cap') })
    expect(await run(['register'])).toMatchObject({ status: 1, stderr: expect.stringContaining('DISCORD_TOKEN') })
  })

  test.each([
    ['backup', ['backup']],
    ['manifest', ['manifest', '--http']],
    ['reports', ['reports', 'all']],
    ['console', ['console', '--loud']],
  ])('of what is typed after %s shows how it is used, and no other', async (name, args) => {
    const { status, stderr } = await run(args)

    expect([status, stderr]).toEqual([1, expect.stringContaining(`Usage: npm start [-- <subcommand>]\n\n  ${name}`)])
    expect(stderr.match(/^ {2}\w.*/gm)).toHaveLength(1)
  })

  test.each([
    ['backup', ['backup', join(tmpdir(), 'nines-nowhere', 'copy.db')], "The backup failed:\n  - There's nothing"],
    ['reports', ['reports'], "I can't read the reports:\n  - /dev/null/nines.db can't be used"],
    ['register', ['register'], "I couldn't upload the commands:\n  - DISCORD_TOKEN and DISCORD_APPLICATION_ID"],
    ['manifest', ['manifest'], "I couldn't write the manifest:\n  - COMMAND_PREFIX"],
    ['the program', [], "Nines can't start:\n  - COMMAND_PREFIX"],
  ])('or of what %s needs is told as what did not come about', async (name, args, told) => {
    const wrong = ['manifest', 'the program'].includes(name) ? { COMMAND_PREFIX: 'Ops!' } : {}
    const { status, stderr } = await run(args, { DATA_DIR: '/dev/null', ...wrong })

    expect([status, stderr]).toEqual([1, expect.stringContaining(told)])
    expect(stderr).not.toMatch(/\n\s+at /)
  })

  test.each([
    'https://nines.example/?x=1',
    'https://nines.example?',
    'https://nines.example/#top',
    'http://nines.example',
  ])('of a public address that nothing can be put behind is refused: %s', async (url) => {
    const { status, stdout, stderr } = await run(['manifest', '--http', url])

    expect([status, stdout, stderr]).toEqual([1, '', expect.stringContaining('https://nines.example.org')])
  })

  test('whose variables are misspelt says so, and with which name it is right', { tags: 'guessing' }, async () => {
    const { status, stderr } = await run(['ask', 'cap'], {
      SLACK_BOT_TOKN: 'xoxb-1',
      NINES_KEY: '1',
      LOG_FORMAT: 'json',
    })

    expect(status).toBe(0)
    expect(stderr.trimEnd().split('\n')).toEqual([
      "I don't know the variable SLACK_BOT_TOKN. Did you mean SLACK_BOT_TOKEN?",
      "I don't know the variable NINES_KEY. Did you mean NINES_MODEL_KEY?",
    ])
  })

  test('is told by the doctor: names with a slip, and a port that can not be had', async () => {
    await using taken = createServer((_, response) => response.setHeader('connection', 'close').end('{}'))
    await once(taken.listen(0, '127.0.0.1'), 'listening')
    const { status, stdout, stderr } = await run(['doctor'], {
      SLACK_BOT_TOKN: 'xoxb-1',
      DISCORD_TOKEN: 'x'.repeat(30),
      DISCORD_APPLICATION_ID: '123456789012345678',
      DISCORD_API_URL: `http://${CLOSED}`,
      HOST: '127.0.0.1',
      PORT: String((taken.address() as AddressInfo).port),
    })

    expect([status, stderr]).toEqual([1, ''])
    expect(stdout).toMatch(/^WRONG {2}Configuration: .*SLACK_BOT_TOKN.* SLACK_BOT_TOKEN\?\n {7}-> Rename it/m)
    expect(stdout).toMatch(/^WRONG {2}Port: can't listen on 127\.0\.0\.1:\d+ \(EADDRINUSE\)\n {7}-> .*PORT/m)
  })

  test('without credentials and without anybody at the input is no start', async () => {
    const { status, stdout, stderr } = await run([])

    expect([status, stdout]).toEqual([1, ''])
    expect(stderr).toMatch(/^Nines can't start:\n {2}- There are no Slack or Discord credentials/)
    expect(await run(['console'])).toMatchObject({ status: 0, stderr: '' })
  })
})

describe('the program', () => {
  test('answers a line and exits 0, or 2 for a refusal', async () => {
    expect(await run(['ask', '/concept cap'])).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringContaining('CAP theorem'),
    })
    expect(await runProcess(['ask', '/nines zone Mars'])).toMatchObject({ status: 2 })
  })

  test('asks the store that --store names', async () => {
    const store = ['--store', join(mkdtempSync(join(tmpdir(), 'nines-ask-')), 'own.db')]
    await run(['ask', '/slo set zebra 99.9', ...store])

    expect((await run(['ask', ...store, '/slo'])).stdout).toContain('zebra')
    expect(await run(['ask', '--explain', '/slo', ...store])).toMatchObject({
      stderr: expect.stringContaining('--store'),
    })
  })

  test('opens the console without credentials, and ends with its input', async () => {
    expect(await runProcess([], {}, '/concept quorum\n2\n')).toMatchObject({
      status: 0,
      stderr: '',
      stdout: expect.stringContaining('Gifford'),
    })
  })

  test.each([
    ['', '/budget 99.9\n/concept cap\n'],
    [' and no end of the last', '/budget 99.9\n/concept cap'],
    [' and a form in between', '/nines zone\n1\nUTC\n/budget 99.9\n/concept cap\n'],
    [' and an end in the middle of a form', '/budget 99.9\n/concept cap\n/nines zone\n1\n'],
  ])('answers all lines that are piped into the console, in order%s', async (_, input) => {
    const { status, stdout, stderr } = await run(
      ['console'],
      { DATA_DIR: mkdtempSync(join(tmpdir(), 'nines-data-')) },
      input,
    )

    expect([status, stderr]).toEqual([0, ''])
    const [budget, cap] = [stdout.indexOf('budget is 43 minutes 12 seconds'), stdout.indexOf('CAP theorem')]
    expect(budget).toBeGreaterThan(-1)
    expect(cap).toBeGreaterThan(budget)
    expect(stdout.includes('is now UTC')).toBe(input.includes('UTC'))
  })

  test('logs a fault of what it keeps on stderr where it is asked by hand, without what was said', async () => {
    const { stdout, stderr } = await runProcess(['ask', '/nines zone Asia/Tokyo'], { DATA_DIR: '/dev/null' })

    expect(stdout).toContain("can't reach my database")
    const logged = stderr
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    expect(logged).toEqual([expect.objectContaining({ msg: 'the store failed', error: 'StoreError' })])
    expect(stderr).not.toContain('Tokyo')
  })

  test.each([[[]], [['--http', 'https://nines.example', '--many']]])(
    'links to the same manifest: %j',
    async (flags) => {
      const { stdout } = await run(['manifest', '--link', ...flags])

      expect(stdout).toMatch(/^https:\/\/api\.slack\.com\/apps\?new_app=1&manifest_json=[\w%.*-]+\n$/)
      // Many servers refuse a longer address.
      expect(stdout.length).toBeLessThan(8000)
      expect(JSON.parse(new URL(stdout).searchParams.get('manifest_json') ?? '')).toEqual(
        JSON.parse((await run(['manifest', ...flags])).stdout),
      )
    },
  )

  test('writes the manifest for both modes', async () => {
    expect(JSON.parse((await run(['manifest'])).stdout).settings).toMatchObject({ socket_mode_enabled: true })
    expect(JSON.parse((await run(['manifest', '--http', 'https://nines.example'])).stdout).settings).toMatchObject({
      socket_mode_enabled: false,
      interactivity: { request_url: 'https://nines.example/slack/events' },
    })
  })

  test('reads and writes JSON lines in order, and goes on after a bad one', { tags: 'guessing' }, async () => {
    const { stdout } = await run(
      ['console', '--jsonl'],
      {},
      [
        'cap',
        '{"oops":1}',
        '{"say":"/concept quorum","person":"U9"}',
        '{"press":"1:concept.show?term=rto"}',
        '{"explain":"a split brain"}',
      ].join('\n'),
    )
    const out = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))

    expect(out.map(({ answer, error }) => answer?.id ?? answer?.ids ?? error.code)).toEqual([
      'cap',
      'bad-line',
      'quorum',
      'rto',
      ['split-brain'],
    ])
    expect(Object.keys(out[0]).sort()).toEqual(['answer', 'ms', 'reply', 'say', 'text', 'to'])
    expect(out[0].reply.blocks.find(({ kind }: { kind: string }) => kind === 'buttons').buttons[0]).toEqual({
      label: 'More',
      token: '1:concept.show?term=cap&part=more',
    })
  })

  test('keeps buttons working over a kill and a new start', { tags: 'guessing' }, async () => {
    const [line = ''] = (await run(['console', '--jsonl'], {}, 'quorum')).stdout.split('\n')
    const { token } = JSON.parse(line).reply.blocks.find(({ kind }: { kind: string }) => kind === 'buttons')
      .buttons[0]

    const [pressed = ''] = (await run(['console', '--jsonl'], {}, JSON.stringify({ press: token }))).stdout.split(
      '\n',
    )

    expect(JSON.parse(pressed).text).toContain('Trade-offs')
  })
})
