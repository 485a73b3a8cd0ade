// A company whose every text is a marker. Each marker has the readers that docs/privacy.md gives it.

import { expect, vi } from 'vitest'
import { type Office, type Place, pressLabel, type Spot } from '../adapters/office.ts'
import { type Audience, createMarks, type Marks, type Reader } from './marks.ts'

/**
 * - `own`: nobody shares reviews
 * - `sharing`: the team does
 * - `paused`: it did, but its channel has turned private since
 * - `joined`: it did, but another company has joined its channel since
 */
export type Setting = 'own' | 'sharing' | 'paused' | 'joined'

const LINE_KINDS = ['cause', 'fix', 'lesson', 'note']

const OF_EVERYBODY: readonly Place[] = ['team', 'other', 'connect']
const OF_ADA: readonly Place[] = [...OF_EVERYBODY, 'private', 'direct']

/** A person's own page shows what the channels that they're in may see. */
const isIn = (place: Place, reader: Reader): boolean =>
  reader.place === place || (reader.place === 'home' && (reader.who === 'ada' ? OF_ADA : OF_EVERYBODY).includes(place))

function audiencesIn(office: Office, setting: () => Setting) {
  const hasOutsiders = ({ place }: Reader): boolean =>
    place === 'connect' || (setting() === 'joined' && place === 'team')
  // On Discord, direct messages belong to no server.
  const apart = office.platform === 'discord' ? ['foreign', 'direct', 'bobs'] : ['foreign']
  const workspace: Audience = (reader) =>
    !apart.includes(reader.place) && reader.who !== 'outsider' && !(hasOutsiders(reader) && reader.to === 'place')
  const only =
    (place: Place): Audience =>
    (reader) =>
      isIn(place, reader)
  const team: Audience = (reader) => isIn('team', reader) || reader.place === 'hidden'
  return {
    only,
    team,
    /** What a channel has on its shared SLO. */
    sharedBy:
      (place: Place): Audience =>
      (reader) =>
        isIn(place, reader) || workspace(reader),
    workspace,
    teamReviews: (reader: Reader): boolean =>
      isIn('team', reader) ||
      (setting() === 'sharing' && workspace(reader) && reader.who !== 'guest' && !hasOutsiders(reader)),
  }
}

export async function markOffice(office: Office, setting: Setting): Promise<Marks> {
  const { only, team, sharedBy, workspace, teamReviews } = audiencesIn(office, () => current)
  const marks = createMarks()
  const { mark } = marks
  const answers = vi.spyOn(office.bot, 'answer')
  let current: Setting = 'own'

  async function say(spot: Spot, line: string): Promise<void> {
    const shown = await office.say(spot, line)
    const isQuestion = shown.some(({ buttons }) => buttons.some(({ label }) => label === 'Yes'))
    marks.checkShown([...shown, ...(isQuestion ? await pressLabel(office, shown, 'Yes') : [])], line)
    expect(answers.mock.settledResults.at(-1)?.value.reply.answer, line).not.toMatchObject({ type: 'refusal' })
  }

  /** Gives the thread's review a line of each kind, and a card. Bob owns an action wherever it's written. */
  async function writeLines(spot: Spot, name: string, audience: Audience): Promise<void> {
    const word = (kind: string): string => mark(`${name}${kind}`, audience)
    const asOwner: Audience = (reader) =>
      audience(reader) ||
      (reader.who === 'bob' && reader.to === 'asker' && workspace(reader) && audience({ ...reader, place: 'home' }))
    for (const kind of LINE_KINDS) await say(spot, `/slo note kind=${kind} text="the ${word(kind)} pool ran dry"`)
    await say(spot, `/slo note kind=timeline time=03:05 text="the ${word('event')} pool was restarted"`)
    const values = `due=2027-05-07 ticket=https://tracker.invalid/${word('ticket')}`
    await say(spot, `/slo note kind=action text="grow the ${word('action')} pool" owner=${word('owner')} ${values}`)
    await say(
      spot,
      `/slo note kind=action text="watch the ${mark(`${name}task`, asOwner)} pool" owner=${office.mention('bob')} due=2027-05-07`,
    )
    await say(spot, `/slo edit title="The ${word('title')} pool"`)
    await say(spot, '/slo review card')
  }

  const ada = (place: Place, thread: string): Spot => ({ place, thread, who: 'ada' })
  let days = 0
  const when = (): string => `when="2027-04-${10 + ++days} 03:00-03:20"`

  async function log(place: Place, slo: string, figures: Audience, lines: Audience): Promise<void> {
    const name = `${place}${days}`
    const words = `note="the ${mark(`${name}remark`, figures)} pool" lead=${mark(`${name}lead`, figures)}`
    await say(ada(place, name), `/slo log name=${slo} ${when()} ${words}`)
    await writeLines(ada(place, name), name, lines)
  }

  async function tell(spot: Spot, what: string, share: string, figures: Audience, lines: Audience): Promise<void> {
    // The crawl may log it where it was told, and the SLO's readers then see its figures.
    const isLogged: Audience = (reader) =>
      what === 'name=checkout' && sharedBy('team')(reader) && marks.hasLogged(spot.place, share)
    await say(spot, `/slo tell ${what} ${when()} share=${mark(share, (reader) => figures(reader) || isLogged(reader))}`)
    await writeLines(spot, `${spot.place}told${days}`, lines)
  }

  async function setUpTeam(): Promise<void> {
    const spot = ada('team', 'settings')
    await say(spot, '/slo set checkout 99.9 30d shared=open')
    await say(spot, `/slo set ${mark('ledger', team)} ${mark('99.731', team)} 30d`)
    await say(spot, `/slo tracker https://github.com/acme/${mark('tracker', team)}`)
    await say(spot, `/slo policy Only ${mark('policy', sharedBy('team'))} fixes ship.`)
    await log('team', 'checkout', sharedBy('team'), teamReviews)
    await log('team', 'zqledger', team, only('team'))
    await tell(ada('team', 'told'), 'name=checkout', '11.3%', sharedBy('team'), teamReviews)
    await say(spot, `/slo log checkout ${when()}`)
    await say(spot, `/slo exclude reason="the ${mark('excluded', only('team'))} pool isn't ours"`)
    await say(spot, `/slo set checkout 99.8 reason="the ${mark('lowered', only('team'))} pool is old"`)
  }

  async function setUpOthers(): Promise<void> {
    await log('other', 'checkout', sharedBy('team'), only('other'))
    await tell(ada('other', 'told'), 'name=checkout', '13.7%', sharedBy('team'), only('other'))
    await tell(ada('other', 'own'), `service=${mark('service', only('other'))}`, '17.9%', only('other'), only('other'))
    await say(ada('private', 'settings'), `/slo set payroll ${mark('99.613', workspace)} 30d shared=open`)
    await log('private', 'payroll', workspace, only('private'))
    await log('private', 'checkout', sharedBy('team'), only('private'))
    await tell(ada('private', 'told'), 'name=checkout', '37.3%', only('private'), only('private'))
    await tell(ada('private', 'own'), 'name=payroll', '41.9%', only('private'), only('private'))
    await say(ada('direct', 'own'), `/slo set ${mark('diary', only('direct'))} 99 30d`)
    await log('direct', 'zqdiary', only('direct'), only('direct'))
    await say(ada('foreign', 'own'), '/slo set checkout 99 30d shared=open')
    await log('foreign', 'checkout', only('foreign'), only('foreign'))
    await say(ada('other', 'own'), `/concept add blorp: the ${mark('term', workspace)} pool`)
  }

  async function setUpSlack(): Promise<void> {
    await log('direct', 'checkout', sharedBy('team'), only('direct'))
    await tell(ada('direct', 'told'), 'name=checkout', '43.1%', only('direct'), only('direct'))
    await say(ada('connect', 'own'), '/slo set portal 99.5 30d')
    await log('connect', 'portal', only('connect'), only('connect'))
    const inThread: Audience = (reader) => reader.place === 'team' && reader.thread === 'guest'
    await say(
      { place: 'team', thread: 'guest', who: 'guest' },
      `/slo tell name=checkout ${when()} share=${mark('23.9%', inThread)}`,
    )
  }

  async function setUpDiscord(): Promise<void> {
    await log('hidden', 'checkout', sharedBy('team'), only('hidden'))
    await tell(ada('hidden', 'told'), 'name=checkout', '47.3%', only('hidden'), only('hidden'))
  }

  for (const place of ['team', 'direct', 'foreign'] as const) await say(ada(place, 'zone'), '/nines zone UTC')
  for (const place of ['team', 'bobs', 'foreign'] as const) await say({ place, who: 'bob' }, '/nines zone UTC')
  await setUpTeam()
  await setUpOthers()
  await (office.platform === 'slack' ? setUpSlack() : setUpDiscord())
  await say(ada('team', 'settings'), `/slo override checkout 24h shipping the ${mark('override', only('team'))} pool`)
  if (setting !== 'own') {
    await say(ada('team', 'settings'), '/slo share reviews')
    current = 'sharing'
  }
  marks.checkShown(await office.tick('05-06T17:30'), 'the first cards')
  current = setting
  if (setting === 'paused') await office.makePrivate('team')
  if (setting === 'joined') office.inviteCompany?.('team')

  return marks
}
