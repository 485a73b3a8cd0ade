// Where a team's reviews get to with sharing on, off and paused, through Bolt and discord.js. Each check that a marker is missing has
// a twin in which it shows.

import { describe, expect, test } from 'vitest'
import { recordQueries } from '../../src/record/queries.ts'
import { table } from '../../src/store/table.ts'
import { changesOf } from './channel-changes.ts'
import { PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { AT_HOME, LOGGED, markersIn, openSharingTeam, type SharingTeam } from './sharing-team.ts'
import { textOf } from './watched-team.ts'

/** The watched channel has had no notice of the sharing, so what was found there stays with the team. */
const SHARED = LOGGED
const READS = [
  '/slo actions',
  '/slo incidents',
  '/slo similar certificate expired',
  '/slo report this month',
  '/slo postmortem search 1',
  '/slo postmortem search 2',
  '/slo audit search',
]
const QUESTION = 'so what do you make of all that?'

/** The markers that the leads' channel, its pictures and the model get from every way to read. */
async function readAll(team: SharingTeam, ask = (text: string) => team.ask('new', text)) {
  const { chat, pictures, model } = await team.sentBy(async () => {
    for (const text of [...READS, QUESTION]) await ask(text)
  })
  expect(markersIn(pictures)).toEqual([])
  return { chat: markersIn(chat), model: markersIn(model), pictures: JSON.stringify(pictures) }
}

const NOTHING = { chat: [], model: [] }
const ALL = { chat: SHARED, model: expect.arrayContaining(['plover', 'quokka']) }

describe.each(PLATFORMS)('on %s', { timeout: 120_000 }, (platform) => {
  test('reviews reach another channel, its assistant and the model only while they are shared', async () => {
    await using team = await openSharingTeam(platform)
    const useTools = await team.openAssistant()
    const read = async () => ({ ...(await readAll(team)), tools: markersIn(await useTools()) })
    const atHome = await team.sentBy(async () => {
      for (const text of ['/slo audit', '/slo report this month']) await team.ask('team', text)
    })
    expect(markersIn(atHome.chat)).toEqual(expect.arrayContaining(AT_HOME))
    expect(markersIn(atHome.pictures)).toContain('payroll')
    expect(await read()).toMatchObject({ ...NOTHING, tools: [] })

    await team.share()
    expect(await read()).toMatchObject({ ...ALL, tools: SHARED, pictures: expect.stringContaining('search') })

    await team.turn('team', 'private')
    expect(await read()).toMatchObject({ ...NOTHING, tools: [] })
  })

  test('after /slo share off, no old button or kept answer has them', async () => {
    await using team = await openSharingTeam(platform)
    const useTools = await team.openAssistant()
    await team.share()
    const talk = await team.newThread('new')
    const lists = [...(await team.ask('new', '/slo actions')), ...(await team.ask('new', '/slo incidents'))]
    const buttons = lists.flatMap((on) =>
      on.buttons.flatMap(({ label }) => (!/^(Done|Stop|Share|Undo)/.test(label) ? { on, label } : [])),
    )
    const pressAll = () =>
      team.sentBy(async () => {
        for (const { on, label } of buttons) await team.press(on, label)
      })
    const askModel = () => team.sentBy(() => team.ask('new', QUESTION, talk))
    expect(markersIn((await pressAll()).chat)).toContain('plover')
    expect(markersIn((await askModel()).chat)).toContain('plover')
    expect(JSON.stringify((await askModel()).model)).toContain('I know of plover')

    await team.ask('team', '/slo share off')
    expect(markersIn(await pressAll())).toEqual([])
    const later = await askModel()
    expect(JSON.stringify(later.chat)).toContain('I know of none')
    expect(markersIn(later)).toEqual([])
    expect(markersIn(await useTools())).toEqual([])
  })

  test('the weekly post and the monthly report of a channel without SLOs follow the sharing', async () => {
    await using team = await openSharingTeam(platform)
    for (const text of ['/nines zone UTC', '/slo weekly mon 09:00 UTC', '/slo monthly on']) await team.ask('new', text)
    // The team's own reminders go first.
    await team.tickAt('05-02 09:30')
    async function postedAt(time: string) {
      let seen: Seen[] = []
      const { chat } = await team.sentBy(async () => {
        seen = (await team.tickAt(time)).filter((each) => team.whereIs(each) === 'new')
      })
      return { text: textOf(seen), markers: markersIn([seen.map(({ text }) => text), chat[1]]) }
    }
    const blind = { text: expect.stringContaining("I can't see the reviews of search"), markers: [] }
    expect(await postedAt('05-03 09:01')).toEqual(blind)
    await team.share()
    expect((await postedAt('05-10 09:01')).markers).toEqual(['quokka'])
    await team.turn('team', 'private')
    expect(await postedAt('05-17 09:01')).toEqual(blind)

    await team.ask('new', '/slo weekly off')
    await team.turn('team', 'public')
    const { markers } = await postedAt('06-01 09:01')
    expect(markers).toEqual(expect.arrayContaining(['plover', 'quokka']))
    expect(markers.filter((word) => AT_HOME.includes(word))).toEqual([])
    await team.ask('team', '/slo share off')
    expect(await postedAt('07-01 09:01')).toEqual({ text: expect.stringContaining("I can't see"), markers: [] })
  })

  test('a list across twelve teams takes as many requests as one across four', async () => {
    await using team = await openSharingTeam(platform)
    await team.share()
    const [store, changes] = [await team.store(), changesOf(team)]
    const [search] = (await store.use(recordQueries).slos(team.id, team.ids.team)).filter(
      ({ name }) => name === 'search',
    )
    const tables = store.use((db) => ({ addSlo: table(db, 'slos').add, addSharing: table(db, 'sharing').add }))
    async function addTeams(from: number, to: number): Promise<void> {
      for (let nth = from; search && nth <= to; nth++) {
        const [place, name] = [await changes.add(`team-${nth}`), `svc${nth}`]
        await tables.addSlo({ ...search, place, id: name, key: name, name })
        await tables.addSharing({ workspace: team.id, place, source: '', isTold: 1 })
      }
    }
    async function list() {
      const before = team.requests()
      const text = textOf(await team.ask('new', '/slo actions'))
      return {
        requests: team.requests() - before,
        markers: markersIn(text),
        unseen: /can't see the actions of (.*) from/.exec(text)?.[1],
      }
    }
    await addTeams(2, 4)
    await list()
    const few = await list()
    await addTeams(5, 12)
    expect(few).toMatchObject({ markers: ['quokka'], unseen: undefined })
    expect(await list()).toEqual(few)
    expect(few.requests).toBeLessThan(6)

    await team.turn('team', platform === 'Slack' ? 'invited' : 'private')
    expect(await list()).toMatchObject({ markers: [] })
  })
})

test('on Slack, guests and other companies get nothing', { timeout: 120_000 }, async () => {
  await using team = await openSharingTeam('Slack')
  await team.share()
  const thread = await team.newThread('new')
  const [list] = (await team.ask('new', '/slo actions')) as [Seen]
  expect(markersIn(list.text)).toContain('quokka')
  expect(markersIn(await team.sentBy(() => team.ask('new', QUESTION, thread)))).toContain('plover')

  expect(textOf(await team.askAs('guest', '/slo incidents'))).toContain('50 minutes')
  expect(await readAll(team, (text) => team.askAs('guest', text))).toMatchObject(NOTHING)
  const asGuest = await team.sentBy(async () => {
    await team.askAs('guest', '/slo actions csv')
    await team.askAs('guest', QUESTION, thread)
  })
  expect(markersIn(asGuest)).toEqual([])

  await team.turn('new', 'shared')
  expect(await readAll(team)).toMatchObject(NOTHING)
  expect(textOf(await team.askAs('outsider', '/slo search'))).toContain('Nothing is logged in this channel')
  expect(await readAll(team, (text) => team.askAs('outsider', text))).toMatchObject({ ...NOTHING, pictures: '[]' })
  expect(markersIn(await team.sentBy(() => team.ask('new', QUESTION, thread)))).toEqual([])
  const useTools = await team.openAssistant()
  expect(markersIn(await useTools())).toEqual([])
})
