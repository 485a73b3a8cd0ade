// A company whose every text is a marker. Each marker has the readers that docs/privacy.md gives it.

import { expect, vi } from 'vitest'
import { type Office, type Person, type Place, pressLabel, type Spot } from '../adapters/office.ts'
import { type Audience, createMarks, type Marks, type Reader } from './marks.ts'

/**
 * - `open`: nobody has chosen anything, so the public channels are open
 * - `closed`: the team has closed its channel
 * - `opened`: Ada has opened her private channel
 * - `converted`: the team's channel has turned private since
 * - `joined`: another company has joined it since
 * - `guests`: a guest has joined it since, and the other public channel too
 */
export type Setting = 'open' | 'closed' | 'opened' | 'converted' | 'joined' | 'guests'

const LINE_KINDS = ['cause', 'fix', 'lesson', 'note']
const PUBLIC: readonly Place[] = ['team', 'other', 'connect']

/** What has been chosen, and who has come, by now. */
interface State {
  readonly open: Set<Place>
  readonly withGuest: Set<Place>
  readonly withOutsider: Set<Place>
}

function audiencesIn({ platform }: Office, { open, withGuest, withOutsider }: State) {
  function isMemberOf(place: Place, who: Person): boolean {
    if (who === 'guest') return withGuest.has(place)
    return PUBLIC.includes(place) || (who === 'ada' && (place === 'private' || place === 'direct'))
  }
  /** A person's own page shows what the channels that they're in may see. */
  const isIn = (place: Place, reader: Reader): boolean =>
    reader.place === place || (reader.place === 'home' && isMemberOf(place, reader.who))
  // On Discord, direct messages belong to no server, but a server's reminders go to its members there.
  const isApart = ({ place, isScheduled }: Reader): boolean =>
    place === 'foreign' || (platform === 'discord' && ['direct', 'bobs'].includes(place) && !isScheduled)
  const isPosted = ({ to, place }: Reader): boolean => to === 'place' && place !== 'home'
  const company: Audience = (reader) =>
    !isApart(reader) && (isPosted(reader) ? !withOutsider.has(reader.place) : reader.who !== 'outsider')
  const members: Audience = (reader) =>
    company(reader) && (isPosted(reader) ? !withGuest.has(reader.place) : reader.who !== 'guest')
  return {
    company,
    members,
    writtenIn:
      (place: Place): Audience =>
      (reader) =>
        isIn(place, reader) || (open.has(place) && members(reader)),
    /** The figures of a channel's open SLO. */
    openSloOf:
      (place: Place): Audience =>
      (reader) =>
        isIn(place, reader) || members(reader),
    /** The figures of the team's private SLO, which its private thread uses too. */
    team: (reader: Reader): boolean => isIn('team', reader) || reader.place === 'hidden',
  }
}

/** @param visitor is in their place from the end of the set-up on */
export async function markOffice(
  office: Office,
  setting: Setting,
  visitor?: Spot,
): Promise<Marks & { openPlaces: Place[] }> {
  const state: State = { open: new Set(PUBLIC), withGuest: new Set(), withOutsider: new Set(['connect']) }
  const { company, members, writtenIn, openSloOf, team } = audiencesIn(office, state)
  const checkout = openSloOf('team')
  const marks = createMarks()
  const { mark } = marks
  const answers = vi.spyOn(office.bot, 'answer')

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
      (reader.who === 'bob' && reader.to === 'asker' && members(reader) && audience({ ...reader, place: 'home' }))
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

  async function log(place: Place, slo: string, ofSlo: Audience): Promise<void> {
    const name = `${place}${days}`
    const lines = writtenIn(place)
    const figures: Audience = (reader) => ofSlo(reader) || reader.place === place
    const words = `note="the ${mark(`${name}remark`, lines)} pool" lead=${mark(`${name}lead`, figures)}`
    await say(ada(place, name), `/slo log name=${slo} ${when()} ${words}`)
    await writeLines(ada(place, name), name, lines)
  }

  async function tell(spot: Spot, what: string, share: string, ofSlo?: Audience): Promise<void> {
    const lines = writtenIn(spot.place)
    const figures: Audience = (reader) => lines(reader) || ofSlo?.(reader) === true
    // The crawl may log it where it was told, and the SLO's readers then see its figures.
    const isLogged: Audience = (reader) =>
      what === 'name=checkout' && checkout(reader) && marks.hasLogged(spot.place, share)
    await say(
      spot,
      `/slo tell ${what} ${when()} share=${mark(share, (reader) => figures(reader) || isLogged(reader))}`,
    )
    await writeLines(spot, `${spot.place}told${days}`, lines)
  }

  async function setUpTeam(): Promise<void> {
    const spot = ada('team', 'settings')
    const here = writtenIn('team')
    await say(spot, '/slo set checkout 99.9 30d shared=open')
    await say(spot, `/slo set ${mark('ledger', team)} ${mark('99.731', team)} 30d shared=no`)
    await say(
      spot,
      `/slo tracker https://github.com/acme/${mark('tracker', (reader) => team(reader) || here(reader))}`,
    )
    await say(spot, `/slo policy Only ${mark('policy', checkout)} fixes ship.`)
    await log('team', 'checkout', checkout)
    await log('team', 'zqledger', team)
    await tell(ada('team', 'told'), 'name=checkout', '11.3%', checkout)
    await say(spot, `/slo log checkout ${when()}`)
    await say(spot, `/slo exclude reason="the ${mark('excluded', here)} pool isn't ours"`)
    await say(spot, `/slo set checkout 99.8 reason="the ${mark('lowered', here)} pool is old"`)
  }

  async function setUpOthers(): Promise<void> {
    const payroll = openSloOf('private')
    await log('other', 'checkout', checkout)
    await tell(ada('other', 'told'), 'name=checkout', '13.7%', checkout)
    await tell(ada('other', 'own'), `service=${mark('service', writtenIn('other'))}`, '17.9%')
    await say(ada('private', 'settings'), `/slo set payroll ${mark('99.613', payroll)} 30d shared=open`)
    await log('private', 'payroll', payroll)
    await log('private', 'checkout', checkout)
    await tell(ada('private', 'told'), 'name=checkout', '37.3%')
    await tell(ada('private', 'own'), 'name=payroll', '41.9%', payroll)
    await say(ada('private', 'settings'), `/slo set ${mark('bonus', writtenIn('private'))} 99 30d`)
    await say(ada('direct', 'own'), `/slo set ${mark('diary', writtenIn('direct'))} 99 30d`)
    await log('direct', 'zqdiary', writtenIn('direct'))
    await say(ada('foreign', 'own'), '/slo set checkout 99 30d shared=open')
    await log('foreign', 'checkout', writtenIn('foreign'))
    await say(ada('other', 'own'), `/concept add blorp: the ${mark('term', company)} pool`)
  }

  async function setUpSlack(): Promise<void> {
    await log('direct', 'checkout', checkout)
    await tell(ada('direct', 'told'), 'name=checkout', '43.1%')
    await say(ada('connect', 'own'), '/slo set portal 99.5 30d')
    await log('connect', 'portal', writtenIn('connect'))
    const guest = { place: 'team', thread: 'guest', who: 'guest' } as const
    state.withGuest.add('team')
    await say(guest, `/slo tell name=checkout ${when()} share=${mark('23.9%', checkout)}`)
    await office.leave?.('team', 'guest')
    state.withGuest.delete('team')
  }

  async function setUpDiscord(): Promise<void> {
    await log('hidden', 'checkout', checkout)
    await tell(ada('hidden', 'told'), 'name=checkout', '47.3%')
  }

  async function admitGuest(place: Place): Promise<void> {
    await office.join?.(place, 'guest')
    state.withGuest.add(place)
  }

  const changes: Record<Setting, () => Promise<unknown>> = {
    open: async () => {},
    async closed() {
      await say(ada('team', 'settings'), '/slo share off')
      state.open.delete('team')
    },
    async opened() {
      state.open.add('private')
      await say(ada('private', 'settings'), '/slo share reviews')
    },
    async converted() {
      await office.makePrivate('team')
      state.open.delete('team')
    },
    async joined() {
      office.inviteCompany?.('team')
      state.withOutsider.add('team')
    },
    guests: () => Promise.all([admitGuest('team'), admitGuest('other')]),
  }

  for (const place of ['team', 'direct', 'foreign'] as const) await say(ada(place, 'zone'), '/nines zone UTC')
  for (const place of ['team', 'bobs', 'foreign'] as const) await say({ place, who: 'bob' }, '/nines zone UTC')
  await setUpTeam()
  await setUpOthers()
  await (office.platform === 'slack' ? setUpSlack() : setUpDiscord())
  await say(
    ada('team', 'settings'),
    `/slo override checkout 24h shipping the ${mark('override', writtenIn('team'))} pool`,
  )
  marks.checkShown(await office.tick('05-06T17:30'), 'the first cards')
  await changes[setting]()
  if (visitor?.who === 'guest') await admitGuest(visitor.place)
  marks.checkShown(await office.tick('05-06T17:35'), 'five minutes later')

  return { ...marks, openPlaces: [...state.open] }
}
