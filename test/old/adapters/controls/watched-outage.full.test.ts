// What the controls of a watch's findings do, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { formOf } from '../../../../src/core/reply.ts'
import type { Seen } from '../../../adapters/contract.ts'
import { finds } from '../../support/readings.ts'
import { PLATFORMS } from '../../../adapters/channels.ts'
import { textOf } from '../../../adapters/watched-team.ts'
import { type Door, openPlatform } from './doors.ts'
import { menuItem, RUNNING, setUp, summaryOfPast, TWO_PHASES, VAGUE, watchFinds } from './scenes.ts'

const verdict = async (door: Door): Promise<string> => textOf(await door.command('/slo deploy'))

async function addCause(door: Door, message: string): Promise<Seen[]> {
  const [form] = await door.pick(menuItem('Add to review'), message)
  return door.fill(form, { kind: 'cause', text: 'the pool ran dry' })
}

/** Discord first asks which part to change. */
async function openChange(door: Door, phases: string, talk?: string) {
  const [opened] = await door.press((await watchFinds(door, phases, talk ? { talk } : {})).card[0], 'Change')
  const [form] = opened?.how === 'form' ? [opened] : await door.press(opened, 'Title, times and share')
  const fields = formOf(door.lastReply())?.fields ?? []
  return { form, values: Object.fromEntries(fields.map(({ name, value = '' }) => [name, value])) }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  async function open(): Promise<Door> {
    const door = await openPlatform(platform)
    await setUp(door)
    return door
  }

  test("Add to review reaches the outage of its thread, and not yesterday's incident", async () => {
    await using door = await open()
    await door.command('/slo log name:checkout when:yesterday 09:00-09:01')
    const seen = await addCause(door, (await watchFinds(door, VAGUE)).message)

    expect(textOf(seen.filter(({ how }) => how === 'replaced'))).toMatch(/Checkout failed.*the pool ran dry/s)
    expect(textOf(await door.command('/slo review part:summary incident:1'))).not.toContain('pool')
  })

  test('Add to review at the top level reaches the only outage', async () => {
    await using door = await open()
    await watchFinds(door, VAGUE)
    await addCause(door, await door.say('team', 'it was the pool'))

    expect(textOf(await door.command('/slo review'))).toContain('the pool ran dry')
  })

  test('Add to review keeps its line in a channel that another team watches', async () => {
    await using door = await open()
    const seen = await addCause(door, (await watchFinds(door, VAGUE, { channel: 'incident' })).message)

    expect(textOf(seen)).toContain('the pool ran dry')
  })

  test("a review's key isn't read as a quarter", async () => {
    await using door = await open()
    await door.ask('team', '/slo edit incident=review:abcdefg-Q3 share=5%')

    expect(door.lastReply().answer).toMatchObject({ code: 'changed-since' })
  })

  test("an old It's back asks before it ends a relapse", async () => {
    await using door = await open()
    const { thread } = await watchFinds(door, RUNNING)
    const [old] = await door.ask('team', '/slo deploy')
    await door.say('team', 'it was fine from 14:00, but is down again since 14:58', thread)
    door.model.reads(finds({ outages: ['13:30..13:50-14:00 100%; 14:58-15:00..running 100%'] }))
    await door.tickAt('05-01 15:20')
    const [asked] = await door.press(old, 'U1 is over')

    expect(asked?.text).toMatch(/14:58.*Is that over too\?/)
    expect(await verdict(door)).toContain('failing since 14:58')
    expect(textOf(await door.press(asked, 'Yes'))).toMatch(/is back.* 15:20/)
  })

  test('Remove what nobody has touched says how many it would take, and waits for a yes', async () => {
    await using door = await open()
    const [asked] = await door.press((await summaryOfPast(door))[0], 'Remove what nobody has touched')

    expect(asked?.text).toContain('Should I delete 1 unconfirmed outage')
    expect(await verdict(door)).not.toMatch(/^Yes/)
    await door.press(asked, 'Yes')
    expect(await verdict(door)).toMatch(/^Yes/)
  })

  test('Change fills in nothing that is only a range, and takes 100% as a share', async () => {
    await using door = await open()
    const { form, values } = await openChange(door, VAGUE)

    expect(values).toMatchObject({ start: '', end: '', share: '' })
    await door.fill(form, { share: '100%' })
    expect(await verdict(door)).toMatch(/^No/)
  })

  test('Change makes up no share for a phase that is left open', async () => {
    await using door = await open()
    const { form, values } = await openChange(door, TWO_PHASES)
    const before = await verdict(door)

    expect(values.phases).toContain('at ?')
    await door.fill(form, { phases: '10:15 to 11:00 at ?;\n12:00 to 12:45 at 20%' })
    expect(await verdict(door)).toBe(before)
  })

  test('Change keeps the stated start and share of an outage that gets its end', async () => {
    await using door = await open()
    const { form } = await openChange(door, '11:00-11:30..? 30%', 'checkout failed 30% of requests from 11:00')
    await door.fill(form, { end: '12:00' })

    expect(await verdict(door)).toContain('25 of 43 minutes left')
  })
})
