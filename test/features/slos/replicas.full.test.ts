// Two replicas on one store, in both engines: changes at the same time lose nothing, and nothing crosses a workspace.

import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { Bot } from '../../../src/core/bot.ts'
import type { Input } from '../../../src/core/input.ts'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import { formOf, type Reply } from '../../../src/core/reply.ts'
import { ENGINES } from '../../support/stores.ts'
import { asker, openBot, remembering } from '../../support/world.ts'

const pressesOf = ({ blocks }: Reply, label?: string): Input[] =>
  blocks
    .flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    .filter((button) => label === undefined || button.label === label)
    .map(({ token }) => ({ press: token, on: 'public' }))

// These tests are about races. On a busy machine the bot would refuse some writes because the store is slow, which is right too.
beforeAll(() => {
  const real = globalThis.setTimeout
  const patient = vi
    .spyOn(globalThis, 'setTimeout')
    .mockImplementation((run, ms = 0, ...given) => real(run, ms < 1000 ? ms : ms * 50, ...given))
  return () => patient.mockRestore()
})

describe.each(ENGINES)('on $name', ({ fresh }) => {
  let replicas: ReturnType<typeof remembering>[]
  let bots: Bot[]
  let turn = 0
  beforeAll(async () => {
    const store = await fresh()
    replicas = [remembering({ store }), remembering({ store })]
    for (const each of replicas) await each.store()
    bots = await Promise.all(replicas.map((each) => openBot(each)))
  })
  afterAll(async () => {
    for (const each of replicas) await each.close()
  })
  /** The replicas take turns. */
  const inWorkspace = (workspace: string) => async (input: string | Input) =>
    (
      await (bots[turn++ % 2] as Bot).answer(
        typeof input === 'string' ? { say: input } : input,
        asker({ zone: async () => 'UTC', workspace }),
      )
    ).reply

  test('people who log and correct at the same time lose nothing', async () => {
    const say = inWorkspace('busy')
    await say('/slo set api 99.9 30d')
    await Promise.all([1, 2, 3, 4, 5, 6].map((minutes) => say(`/slo log api ${minutes}m`)))
    expect((await say('/slo incidents')).answer).toMatchObject({ count: 6, totalSeconds: 21 * 60 })

    await Promise.all(['50%', 'severity=SEV2', '9m', 'bad deploy'].map((value) => say(`/slo edit 1 ${value}`)))
    expect((await say('/slo postmortem 1')).answer).toMatchObject({
      incident: { share: 0.5, severity: 'SEV2', seconds: 540, note: 'bad deploy' },
    })
  })

  test('people who add lines to one review at the same time lose none', async () => {
    const say = (line: string, at = 0) =>
      (bots[at % 2] as Bot).answer(
        { say: line },
        asker({ zone: async () => 'UTC', workspace: 'review', person: `U${at % 2}`, conversation: { id: 'T' } }),
      )
    await say('/slo set api 99.9 30d')
    await say('/slo log api 08:00-08:40')
    const kinds = ['action item:', 'action item:', 'lesson:', 'root cause:', 'timeline: 08:10']
    const lines = Array.from(
      { length: 20 },
      (_, at) => `${kinds[at % 5]} check part ${String.fromCharCode(97 + at)}z`,
    )
    const replies = await Promise.all(lines.map(say))

    expect(replies.map(({ reply }) => reply.answer.type)).toEqual(lines.map(() => 'review-lines'))
    const postmortem = JSON.stringify((await say('write the postmortem')).reply)
    for (const line of lines) expect(postmortem).toContain(line.slice(-7))
    const numbers = replies.flatMap(({ reply }) => /action (\d+)/.exec(plainReply(reply))?.[1] ?? [])
    expect(numbers.toSorted()).toEqual([...'12345678'])
  })

  test.each(['log', 'tell'])('people who edit different phases at once lose nothing, after /slo %s', async (form) => {
    const send = async (name: string, raw: Record<string, string>, at = 0) =>
      (
        await (bots[at % 2] as Bot).answer(
          { call: { command: 'slo', form: name, raw } },
          asker({ zone: async () => 'UTC', workspace: form, person: `U${at}`, conversation: { id: 'T' } }),
        )
      ).reply
    await send('set', { name: 'api', target: '99.9' })
    await send(form, { phases: '2026-11-01 08:00-08:20; 08:20-09:00 50%' })
    const changes = [
      { start: '07:50' },
      { phase: '1', share: '90%' },
      { phase: '2', share: '10%' },
      { end: '09:10' },
      { severity: '1' },
    ]
    await Promise.all(changes.map((change, at) => send('edit', change, at)))

    expect((await send('review', { part: 'card' })).answer).toMatchObject({
      incidents: [{ seconds: 80 * 60, severity: 'SEV1', phases: [{ share: 0.9 }, { share: 0.1 }] }],
    })
  })

  test('what two people send or report at once is saved once', async () => {
    const say = inWorkspace('twice')
    await say('/slo set api 99.9 30d')
    const form = formOf(await say('/slo log'))
    const inputs: (Input | string)[] = [
      { fill: form?.submit ?? '', values: { name: 'api', when: '06:00-06:07' } },
      '/slo tell when=07:00-07:10',
      'api was down from 08:00 to 08:04',
      '/slo log since 08:50',
    ]
    for (const input of inputs) await Promise.all([say(input), say(input)])

    const numbers = new Set(plainReply(await say('/slo incidents all')).match(/#\d+/g))
    expect([...numbers].sort()).toEqual(['#1', '#2', '#3', '#4'])
  })

  test('another workspace gets nothing by name, number, button, completion or a cached answer', async () => {
    const [ours, theirs] = [inWorkspace('ours'), inWorkspace('theirs')]
    const replies: Reply[] = []
    const asked = [
      '/slo vault',
      '/slo postmortem 1',
      '/slo export',
      '/slo policy',
      '/slo incidents',
      'which alerts should we have?',
      'which alerts should we have?',
    ]
    for (const line of ['/slo set vault 99.87 30d shared', '/slo log 7m hush', '/slo policy text=hush', ...asked])
      replies.push(await ours(line))
    const before = await ours('/slo export')
    await theirs('/slo set other 99')

    for (const input of [
      ...asked,
      '/slo edit 1 5m',
      '/slo remove 1',
      '/slo forget vault',
      ...replies.flatMap((each) => pressesOf(each, 'Undo')),
    ])
      expect(JSON.stringify(await theirs(input))).not.toMatch(/hush|99\.87/)
    for (const input of replies.slice(0, 4).flatMap((each) => pressesOf(each)))
      expect((await theirs(input)).answer.type).toBe('refusal')
    expect(
      await bots[0]?.suggestStored(
        { command: 'slo', form: 'show' },
        'name',
        '',
        asker({ zone: async () => 'UTC', workspace: 'theirs' }),
      ),
    ).toEqual([{ label: 'other', value: 'other' }])
    expect(await ours('/slo export')).toEqual(before)
  })
})
