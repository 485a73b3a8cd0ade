// What Nines posts by the clock shows no more than whoever ordered it may see by then, through Bolt. Each check that a marker is missing
// has a twin in which it shows.

import { describe, expect, test } from 'vitest'
import { storedReports } from '../../src/features/help/report.ts'
import { GUEST, markersIn, openSharingTeam, type SharingTeam } from './sharing-team.ts'
import { textOf } from './watched-team.ts'

const SCHEDULES = ['/nines zone UTC', '/slo weekly mon 09:00 UTC', '/slo monthly on']
const NO_MEMBER = "whoever set it up isn't a full member"

async function openSlackWithGuest() {
  const team = await openSharingTeam('Slack')
  const { standIn } = team
  if (!('slack' in standIn)) throw new Error('only Slack has guests')
  const places = { channel: team.ids.new, direct: standIn.slack.api.direct }
  async function order(place: keyof typeof places, ...texts: string[]): Promise<void> {
    for (const text of texts) await team.askAs('guest', text, undefined, places[place])
  }
  /** All that Slack is sent for a place when the clock gets there. */
  async function postedAt(time: string, place: keyof typeof places = 'channel') {
    const { chat } = await team.sentBy(() => team.tickAt(time))
    const [payloads = [], files] = chat as [{ channel?: string }[], string[]]
    const here = payloads.filter(({ channel }) => channel === places[place])
    return { text: JSON.stringify(here), markers: markersIn([here, files]) }
  }
  /** Lets the next weekly post and the next monthly report go out. */
  async function postsIn(month: number, monday: string, place?: keyof typeof places) {
    const weekly = await weeklyAt(`${monday} 09:01`, place)
    const { markers } = await postedAt(`0${month + 1}-01 09:01`, place)
    return [weekly, markers]
  }
  /** The weekly post, and what its status says afterwards. */
  async function weeklyAt(time: string, place: keyof typeof places = 'channel') {
    const { markers } = await postedAt(time, place)
    return { markers, text: textOf(await team.askAs('guest', '/slo weekly', undefined, places[place])) }
  }
  /** From now on Slack lists a guest among the members of the leads' channel. */
  async function guestJoins(): Promise<void> {
    if (!('slack' in standIn)) return
    const { api } = standIn.slack
    const { answer } = api
    api.answer = async (method, token, form) =>
      method === 'conversations.members' && form.includes(places.channel)
        ? { body: { ok: true, members: [GUEST, api.people.ada] } }
        : answer(method, token, form)
    await standIn.event('member-joined-channel', { user: GUEST, channel: places.channel })
  }
  return { ...team, standIn, guestJoins, order, postedAt, weeklyAt, postsIn }
}

const restricted = (why: string) => ({ text: expect.stringContaining(why), markers: [] })
const WHOLE = { text: expect.not.stringContaining('set it up'), markers: expect.arrayContaining(['quokka']) }

const becomes = (team: Pick<SharingTeam, 'guestsProfile'>, role: 'member' | 'guest'): void => {
  team.guestsProfile.is_restricted = role === 'guest'
}

describe('on Slack', { timeout: 120_000 }, () => {
  test.each(['channel', 'direct'] as const)("the schedules in a %s follow their author's role", async (place) => {
    await using team = await openSlackWithGuest()
    await team.order(place, ...SCHEDULES)
    expect(await team.postsIn(5, '05-31', place)).toEqual([restricted(NO_MEMBER), []])

    becomes(team, 'member')
    await team.order(place, ...SCHEDULES)
    expect(await team.postsIn(6, '06-28', place)).toEqual([WHOLE, WHOLE.markers])

    becomes(team, 'guest')
    expect(await team.postsIn(7, '07-26', place)).toEqual([restricted(NO_MEMBER), []])
  })

  test('a schedule without a member behind it says so, until a member sets it again', async () => {
    await using team = await openSlackWithGuest()
    becomes(team, 'member')
    await team.order('channel', ...SCHEDULES)
    expect((await team.weeklyAt('05-03 09:01')).text).toEqual(WHOLE.text)
    for (const [monday, change] of [
      ['05-10', { deleted: true }],
      ['05-17', { deleted: false, team_id: 'T0OTHER' }],
    ] as const) {
      Object.assign(team.guestsProfile, change)
      expect(await team.weeklyAt(`${monday} 09:01`)).toEqual(restricted(NO_MEMBER))
    }
    team.guestsProfile.team_id = 'T0001'
    const { api } = team.standIn.slack
    const { answer } = api
    api.answer = async (method, token, form) =>
      method === 'users.info' && form.includes(GUEST)
        ? { body: { ok: false, error: 'internal_error' } }
        : answer(method, token, form)
    expect(await team.weeklyAt('05-24 09:01')).toEqual(restricted("I couldn't check"))
    api.answer = answer

    await team.order('channel', '/nines privacy delete')
    const unknown = restricted("I don't know who set it up")
    expect(await team.postsIn(5, '05-31')).toEqual([unknown, []])
    for (const text of ['/slo weekly resume', '/slo monthly on']) await team.ask('new', text)
    expect(await team.postsIn(6, '06-28')).toEqual([WHOLE, WHOLE.markers])

    await team.ask('new', '/slo weekly pause')
    becomes(team, 'guest')
    await team.order('channel', '/slo weekly resume')
    expect(await team.weeklyAt('07-05 09:01')).toEqual(restricted(NO_MEMBER))
  })

  test("people's reports stop when the admin who ordered them becomes a guest", async () => {
    await using team = await openSlackWithGuest()
    const report = { workspace: team.id, place: team.ids.team, person: 'U7', about: 'cap', suggestion: '' }
    const addReport = async () =>
      (await team.store()).use(storedReports).add({ ...report, text: 'puffin', at: Date.now() })
    await addReport()
    await team.order('channel', '/nines reports mon 09:00 UTC')
    expect((await team.postedAt('05-03 09:01')).markers).toEqual([])

    Object.assign(team.guestsProfile, { is_restricted: false, is_admin: true })
    await team.order('channel', '/nines reports mon 09:00 UTC')
    await addReport()
    expect((await team.postedAt('05-10 09:01')).markers).toEqual(['puffin'])

    Object.assign(team.guestsProfile, { is_restricted: true, is_admin: false })
    await addReport()
    expect((await team.postedAt('05-17 09:01')).markers).toEqual([])
    expect(textOf(await team.ask('new', '/nines reports'))).toContain('still an admin')
  })

  test.each(['guest', 'member'] as const)(
    "a %s's cards, reminders, questions and quiz have nothing of others",
    async (role) => {
      await using team = await openSlackWithGuest()
      becomes(team, role)
      const [review, shared] = [await team.newThread('new'), await team.newThread('new')]
      const unlogged = await team.newThread('new')
      await team.ask('new', '/slo set leads 99.9 30d')
      await team.order('channel', '/nines zone UTC', '/quiz daily 09:00 UTC')
      await team.order('channel', '/slo log leads since 12:00')
      await team.askAs('guest', '/slo review incident=2 name=search', shared)
      for (const text of [
        '/slo tell when=06:30-06:40 name=search',
        '/slo note action: renew the certificate, Mia, by 4 May',
      ])
        await team.askAs('guest', text, review)
      for (const text of ['/slo tell when=05:00-05:05 name=leads', '/slo note cause: the disk was full'])
        await team.askAs('guest', text, unlogged)
      becomes(team, 'guest')
      await team.guestJoins()

      const changed = await team.sentBy(async () => {
        await team.ask('team', '/slo edit 2 name=search end=08:55')
        await team.tickAt('05-01 14:00')
      })
      const edits = (changed.chat[0] as { channel?: string; ts?: string }[]).filter(
        ({ channel, ts }) => channel === team.ids.new && ts,
      )
      expect(JSON.stringify(edits)).not.toContain('08:55')
      expect(edits.length > 0).toBe(role === 'member')
      expect(markersIn(edits)).toEqual([])
      expect(markersIn(changed.chat)).toContain('plover')

      const posts = []
      for (const time of ['05-01 18:00', '05-02 09:01', '05-04 09:01', '05-29 09:01'])
        posts.push(await team.postedAt(time))
      expect(posts.flatMap(({ markers }) => markers)).toEqual([])
      const ofMember = role === 'member' ? ['Should I log this outage?'] : []
      for (const kind of ['Quiz:', 'Is leads still down?', ...ofMember])
        expect(posts.map(({ text }) => text).join()).toContain(kind)
    },
  )
})
