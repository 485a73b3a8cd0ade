// Other threads and channels can work on an unconfirmed outage, and nothing private gets out that way.

import { describe, expect, test } from 'vitest'
import type { Asker } from '../../../../src/core/asker.ts'
import { calls, wrote } from '../../../support/model-server.ts'
import { finds } from '../../support/readings.ts'
import { HOUR, ITS_PHASES, model, openTeam, type Team, TO_MONDAY_AT_NINE } from './team.ts'

const TOLD = 'checkout was down from 14:00 to 15:00 for everybody'
const PRIVATE: [string, string, Partial<Asker>][] = [
  ['a private channel', 'inc-checkout-private', {}],
  ['a private thread', 'P1', { channel: 'shop', isPrivateThread: true }],
  ['a direct chat', 'D1', { direct: true }],
  ['another workspace', 'inc-checkout', { workspace: 'W2' }],
]

async function seenIn(team: Team, place?: string, more?: Partial<Asker>): Promise<string> {
  const commands = ['deploy', 'incidents', 'actions', 'review last', 'report period=2026-11']
  const replies = await Promise.all(commands.map((each) => team.aside(`/slo ${each}`, place, more)))
  return replies.map(({ text, labels }) => `${text} ${labels}`).join('\n')
}

async function report(team: Team, how: string, place?: string, more?: Partial<Asker>) {
  const thread = team.thread(how === 'told' ? '' : HOUR, place, more)
  if (how === 'told') await thread.plain.say(place === 'ops' || !place ? '/slo tell when="14:00-15:00 100%"' : TOLD)
  const voice = how === 'counted' ? thread : thread.plain
  return { ...voice, answer: await voice.count({ phases: ITS_PHASES, slo: 'checkout' }) }
}

describe.each(['counted', 'told'])('an outage that was %s', (how) => {
  test('is corrected from another thread, with an Undo', async () => {
    const team = await openTeam()
    await report(team, how)
    const other = team.thread()
    const receipt = await other.say('/slo edit end=14:10')
    expect([await team.gate(), await team.logged()]).toEqual(['enough', 0])
    await other.press(receipt, 'Undo')
    expect(await team.gate()).toBe('unconfirmed')
  })

  test('is corrected from another thread through a model', async () => {
    const team = await openTeam()
    await report(team, how)
    const other = team.thread()
    const reply = await other.say('the last outage ended at 14:10', calls('slo edit incident=last end=14:10<14:10>'))
    if (reply.row.includes('Yes')) await other.press(reply, 'Yes')
    expect(await team.gate()).toBe('enough')
  })

  test.each(['/slo line action 1 done', 'the llama probe is done'])(
    'has its action closed by “%s” if a logged one has',
    async (words) => {
      const areOpen: boolean[] = []
      for (const isLogged of [true, false]) {
        const team = await openTeam()
        const thread = await report(team, how)
        if (isLogged) await thread.press(thread.answer, 'Log ')
        await thread.say('/slo note action: add a llama probe')
        const other = team.thread().plain
        await other.say('/slo actions')
        const reply = await other.say(words)
        if (reply.text.startsWith('Do you mean')) await other.press(reply, '')
        areOpen.push((await team.aside('/slo actions')).text.includes('llama'))
      }
      expect(areOpen).toEqual([false, false])
    },
  )

  test("doesn't lose that correction to its old Log button", async () => {
    const team = await openTeam()
    const thread = await report(team, how)
    await team.aside('/slo edit end=15:30')
    await thread.log(thread.answer)
    expect((await team.aside('/slo deploy')).text).toContain('47 minutes over')
  })

  test.each([true, false])(
    'gets an action from one thread, which another closes, with a model: %s',
    async (hasModel) => {
      const team = await openTeam()
      await report(team, how)
      async function order(words: string, call: string) {
        const thread = team.thread()
        const reply = await thread.say(hasModel ? words : `/${call}`, calls(call))
        if (reply.row.includes('Yes')) await thread.press(reply, 'Yes')
      }
      await order(
        'add an action to the last outage: add a llama probe',
        'slo note incident=last kind=action text="add a llama probe"',
      )
      expect((await team.aside('/slo actions')).text).toContain('llama')
      await order('action 1 of the last outage is done', 'slo line incident=last line="action 1" to=done')
      expect((await team.aside('/slo actions')).text).not.toContain('llama')
    },
  )

  test.each(['Log', "Don't count"])(
    "in #inc-checkout is settled by %s in the SLO's channel, and nothing flows back",
    async (label) => {
      const team = await openTeam()
      await report(team, how, 'inc-checkout')
      const before = await seenIn(team, 'inc-checkout')
      const owner = team.thread()
      await owner.press(await owner.say('/slo deploy'), label)
      expect(await team.gate()).toBe(label === 'Log' ? 'budget' : 'enough')
      expect(await seenIn(team, 'inc-checkout')).toBe(before)
    },
  )

  test("isn't shown to a private thread, a direct chat, or another channel or workspace", async () => {
    const team = await openTeam()
    await (await report(team, how)).say('/slo note action: add a llama probe')
    for (const [, place, more] of PRIVATE) expect(await seenIn(team, place, more)).not.toMatch(/llama|14:00|by 17/)
  })

  test("in a private SLO's channel isn't shown to others, though the SLO is open", async () => {
    const team = await openTeam({ home: 'shop-private', isOpen: true })
    await report(team, how)
    expect(await seenIn(team, 'ops')).not.toMatch(/14:00|by 17/)
  })
})

describe.each(['counted', 'told', 'guessed'])('an outage that was %s', (how) => {
  test.each([
    ['random', true, 'unconfirmed'],
    ['inc-checkout', false, 'unconfirmed'],
    ['inc-42-checkout', false, 'unconfirmed'],
    ['checkout-help', false, 'enough'],
  ])('in #%s, with an open SLO: %s', async (place, isOpen, reason) => {
    const team = await openTeam({ isOpen })
    await report(team, how, place)
    expect(await team.gate()).toBe(reason)
    await team.wait(TO_MONDAY_AT_NINE)
    expect(await team.dump()).not.toMatch(/okapi|zebra/)
  })

  test("in #inc-checkout counts on checkout, though another team's SLO is open", async () => {
    const team = await openTeam()
    await team.aside('/slo set search 99.9 30d shared=open', 'finders')
    const { answer } = await report(team, how, 'inc-checkout')
    expect.soft(answer.row.join()).not.toContain('share with #finders')
    expect.soft((await team.aside('/slo deploy', 'finders')).text).toMatch(/^Yes/)
    expect(await team.gate()).toBe('unconfirmed')
  })

  test("counts once Use my team's SLO has opened it, and takes one more press", async () => {
    const team = await openTeam()
    for (const place of ['private', 'locked']) await team.aside(`/slo set ${place} 99.9 30d`, place)
    await team.aside('/slo set foreign 99.9 30d', 'shop', { workspace: 'W2' })
    const thread = await report(team, how, 'war-room')
    const list = await thread.press(thread.answer, "Use my team's SLO")
    expect(list.labels).toEqual(['checkout (#shop)'])
    const opened = await thread.press(list, 'checkout')
    expect.soft(await team.gate()).toBe('unconfirmed')
    await thread.log(opened)
    expect(await team.logged()).toBe(60)
  })

  test('shares its lines by a button that says so, later ones too, until Undo', async () => {
    const team = await openTeam({ isOpen: true })
    const thread = await report(team, how, 'ops')
    const receipt = await thread.log(thread.answer)
    expect.soft(thread.answer.row[0]).toMatch(/and share with #shop|…/)
    await thread.say('/slo note action: add a llama probe')
    expect((await team.aside('/slo actions')).text).toContain('llama')
    expect(await seenIn(team, 'random')).not.toMatch(/llama|zebra|okapi/)
    await thread.press(receipt, 'Undo')
    expect(await seenIn(team)).not.toMatch(/llama|zebra|okapi/)
  })

  test.each(PRIVATE)('in %s stays there', async (_, place, more) => {
    const team = await openTeam({ isOpen: true })
    const before = await seenIn(team)
    const thread = await report(team, how, place, more)
    expect(await seenIn(team)).toBe(before)
    await team.wait(TO_MONDAY_AT_NINE)
    expect(team.posts.filter((post) => post.place !== place)).toEqual([])
    if (thread.answer.labels.some((label) => label.startsWith('Log'))) await thread.log(thread.answer)
    await thread.say('/slo note action: add a llama probe')
    expect(await seenIn(team)).not.toMatch(/llama|zebra|okapi|chat\.example/)
  })
})

test('Log shares nothing with a channel that another company reads', async () => {
  const team = await openTeam({ home: 'partners', isOpen: true })
  const thread = await report(team, 'counted', 'ops')
  await thread.log(thread.answer)
  expect(await team.logged()).toBe(60)
  expect(await seenIn(team)).not.toMatch(/zebra|okapi/)
})

test("a private thread's line on a shared review stays private", async () => {
  const team = await openTeam({ isOpen: true })
  const thread = await report(team, 'counted', 'ops')
  await thread.log(thread.answer)
  await team.aside('/slo note name=checkout incident=1 kind=action text=llama', 'P1', {
    channel: 'ops',
    isPrivateThread: true,
  })
  expect(await team.dump()).toContain('llama')
  expect(await seenIn(team)).toMatch(/^(?!.*llama).*zebra/s)
})

test('#inc-checkout counts if the model names the service', async () => {
  const team = await openTeam()
  await team.thread(HOUR, 'inc-checkout').count({ phases: ITS_PHASES, slo: 'checkout' })
  expect((await team.aside('/slo deploy')).text).toContain('17 minutes over')
})

test("Monday's retro reads the thread of an unconfirmed outage", async () => {
  const team = await openTeam()
  await report(team, 'counted')
  await team.wait(TO_MONDAY_AT_NINE)
  const retro = team.thread('16:00 Ana retro for the checkout outage, add your thoughts')
  model.reads(finds({ about: 'o1' }))
  await retro.say('what happened?', calls('slo ask'), wrote('A timeout.'))
  expect(model.requests.at(-1)?.join().includes('okapi')).toBe(true)
  expect(await team.dump()).not.toMatch(/okapi|zebra/)
})

test.each([...PRIVATE, ['another channel', 'ops', {}] as const])(
  "a retro in %s doesn't read that thread",
  async (_, place, more) => {
    const team = await openTeam({ isOpen: true })
    await report(team, 'counted')
    model.reads(finds({ about: 'o1' }))
    await team
      .thread('16:00 Ana retro for the checkout outage', place, more)
      .say('what happened?', calls('slo ask'), wrote('No idea.'))
    expect([...model.readings, ...model.requests].join().includes('okapi')).toBe(false)
  },
)

test('/slo log shares no lines', async () => {
  const team = await openTeam({ isOpen: true })
  const thread = await report(team, 'counted', 'ops')
  await thread.say('/slo note action: add a llama probe')
  await thread.say('/slo log checkout 14:00-15:00')
  expect([await team.logged(), await seenIn(team)]).toEqual([60, expect.not.stringContaining('llama')])
})

test('an outage from before its SLO was opened counts from then on', async () => {
  const team = await openTeam()
  await team.aside('/slo set checkout 99.9 30d shared=yes')
  await report(team, 'counted', 'ops')
  await team.aside('/slo set checkout 99.9 30d shared=open')
  expect(await team.gate()).toBe('unconfirmed')
})
