// Skip and the form of a review that Nines leads, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { openWorkspace } from './channels.ts'
import type { Seen } from './contract.ts'
import { PLATFORMS } from './places.ts'
import { withButton } from './sharing-team.ts'
import { textOf } from './watched-team.ts'

describe.each(PLATFORMS)('on %s', (platform) => {
  async function openInterview() {
    const team = await openWorkspace(platform, { env: { NINES_READ_THREADS: '0' } })
    await team.command('/nines zone UTC')
    await team.command('/slo set name:checkout target:99.9 window:30d')
    const thread = await team.write('team', Date.now(), 'hello')
    const tell = (text: string) => team.ask('team', text, thread)
    const pressOn = (seen: readonly Seen[], label: string) => team.press(withButton(seen.toReversed(), label), label)
    return { ...team, tell, pressOn }
  }

  test('Skip goes on to the next question, which a message then answers', { tags: 'guessing' }, async () => {
    await using team = await openInterview()
    const asked = await team.tell('checkout had errors yesterday 10:00-10:20')
    const next = await team.pressOn(asked, 'Skip')

    expect(next.filter(({ to }) => to === 'place').map(({ text }) => text)).toContainEqual(
      expect.stringContaining('What caused it?'),
    )
    expect(textOf(await team.tell('dns'))).toMatch(/cause 1.*dns.*What fixed it\?/s)
  })

  test('one form takes all the rest, and its reply shows the record', { tags: 'guessing' }, async () => {
    await using team = await openInterview()
    const asked = await team.tell('checkout had errors yesterday 10:00-10:20')
    const form = (await team.pressOn(asked, 'Fill in the rest')).find(({ how }) => how === 'form')

    const sent = await team.fill(form, {
      share: '30%',
      detected: '10:05',
      cause: 'a full disk',
      fix: 'deleted old logs',
      actions: 'Rotate the logs (Ben) by Friday',
    })

    expect(textOf(sent)).toMatch(
      /20 minutes.*30%.*Noticed: .*10:05.*Cause: a full disk.*Fix: deleted old logs.*\(Ben, due/s,
    )
  })
})
