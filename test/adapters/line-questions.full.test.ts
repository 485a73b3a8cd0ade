// The questions about a review's lines and the form that sorts its notes, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { openWorkspace } from './channels.ts'
import type { Seen } from './contract.ts'
import { PLATFORMS } from './places.ts'
import { withButton } from './sharing-team.ts'
import { textOf } from './watched-team.ts'

describe.each(PLATFORMS)('on %s', (platform) => {
  async function withCause() {
    const team = await openWorkspace(platform, { env: { NINES_READ_THREADS: '0' } })
    await team.command('/nines zone UTC')
    await team.command('/slo set name:checkout target:99.9 window:30d')
    const thread = await team.write('team', Date.now(), 'hello')
    const tell = (text: string) => team.ask('team', text, thread)
    await tell('/slo log checkout yesterday 10:00-10:20')
    await tell('cause: the morning deploy')
    const pressOn = async (seen: readonly Seen[], label: string) =>
      team.press(withButton(seen.toReversed(), label), label)
    const formOf = async (seen: readonly Seen[], label: string) =>
      (await pressOn(seen, label)).find(({ how }) => how === 'form')
    return { ...team, tell, pressOn, formOf }
  }

  test('Both keeps a second cause, and Replace drops the earlier ones', { tags: 'guessing' }, async () => {
    await using team = await withCause()
    expect(textOf(await team.pressOn(await team.tell('cause: a full disk'), 'Both'))).toMatch(/deploy.*full disk/)

    const asked = await team.tell("scratch that, it wasn't the deploy. the cert had expired")
    expect(textOf(await team.pressOn(asked, 'Replace'))).toMatch(/Dropped.*morning deploy.*Added.*cert had expired/s)
  })

  test("a message about a line that Nines can't follow offers a form with that line", {
    tags: 'guessing',
  }, async () => {
    await using team = await withCause()
    await team.tell('action: rotate the logs, Ben, by Friday')
    const words = await team.formOf(await team.tell('the cause is wrong'), 'Edit the review')
    expect(textOf(await team.fill(words, { cause: 'a full disk' }))).toMatch(/Changed.*cause 1.*a full disk/)

    const unclear = await team.formOf(await team.tell('action 1 is half done'), 'Owner or day')
    expect(unclear?.fields).toContain('due')
    const earlier = await team.formOf(await team.tell('move the logs action up by two days'), 'Pick a day')
    expect(earlier?.fields).toContain('due')
    const handover = await team.tell('Priya is taking the logs instead')
    expect(textOf(await team.pressOn(handover, 'Yes'))).toMatch(/rotate the logs \(Priya/)
  })

  test('one form sorts the notes before a postmortem, and another button adds the rest', {
    tags: 'guessing',
  }, async () => {
    await using team = await withCause()
    await team.tell('the status page was never updated')
    await team.tell('about 300 customers wrote in to support')
    await team.tell('we had no runbook for this')
    const form = await team.formOf(await team.tell('/slo postmortem'), 'Sort the notes')
    const sorted = await team.fill(form, { a: 'badly', b: 'drop' })
    expect(textOf(sorted)).toMatch(/sorted 2 notes.*leaves out 1 unsorted note/s)
    expect(textOf(await team.pressOn(sorted, 'Add them as they are'))).toContain('sorted 1 note')
    const lessons = textOf(await team.tell('/slo review lessons'))
    expect(lessons).toMatch(/badly.*status page/)
    expect(textOf(await team.tell('/slo review notes'))).toMatch(/^(?!.*300).*no runbook/s)
  })
})
