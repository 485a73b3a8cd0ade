// A company whose every row has a marker. It checks each answer and each post against the reference as they come.

import { expect } from 'vitest'
import type { Input } from '../../src/core/input.ts'
import type { Button } from '../../src/core/reply.ts'
import { GUEST, openTeam, type Team, type Who } from '../support/team.ts'
import { type Channel, isAmongMembers, type Marker, maySee, type Place } from './rules.ts'

type Got = Awaited<ReturnType<Team['send']>> & { readonly thread: string }

export type Role = 'member' | 'guest' | 'outsider'

export const wordsIn = (value: unknown): string[] => [...new Set(JSON.stringify(value).match(/zebra[a-z]{3}/g))]

const ROLES: Readonly<Record<Role, Who>> = {
  member: {},
  guest: GUEST,
  outsider: { person: 'otto', name: 'Otto', isOutsider: true, readOnly: 'Only members can change that.' },
}
/** These are typed `open`, so they stay so whatever becomes of their channels. */
const ALWAYS_OPEN = ['base', 'vault']

/** No two differ in only one letter, so that none is taken for a typo of another. */
const wordFor = (nth: number): string =>
  `zebra${String.fromCharCode(97 + (nth % 26), 97 + Math.floor(nth / 26), 97 + ((nth + Math.floor(nth / 26)) % 26))}`

const newChannels = (): Channel[] => [
  { id: 'base', slo: wordFor(0), isPrivate: false },
  { id: 'pay', slo: wordFor(1), isPrivate: false },
  { id: 'reviews', isPrivate: false },
  { id: 'vault', slo: wordFor(2), isPrivate: true },
  { id: 'hr', slo: wordFor(3), isPrivate: true },
  { id: 'vendors', slo: wordFor(4), isPrivate: false, hasGuests: true },
  { id: 'connect', slo: wordFor(5), isPrivate: false, hasOtherCompany: true },
]

export const PLATFORM_FAILED = 'The platform has failed.'

/** Fails one call to the platform when it's told to. */
function createOutage() {
  let callsLeft = Number.POSITIVE_INFINITY
  let failures = 0
  return {
    failAfter(calls: number): void {
      callsLeft = calls
    },
    failures: (): number => failures,
    async call<T>(answer: T): Promise<T> {
      if (callsLeft-- !== 0) return answer
      failures++
      throw new Error(PLATFORM_FAILED)
    },
  }
}

export async function openMarkedCompany() {
  const platform = createOutage()
  const channels = newChannels()
  const direct: Channel = { id: 'direct', isPrivate: true }
  const channelOf = (id: string): Channel => channels.find((each) => each.id === id) ?? direct
  const places: Place[] = [
    ...[...channels, direct].map((channel) => ({ channel })),
    { channel: channelOf('pay'), privateThread: 'pay-private' },
  ]
  const team = await openTeam(
    {},
    {
      channels: {
        async describe(_, id) {
          const channel = channels.find((each) => each.id === id && !each.isDeleted)
          return platform.call(channel && { id, name: id, isPrivate: channel.isPrivate })
        },
      },
      readers: {
        hasGuests: (_, id) => platform.call(channelOf(id).hasGuests === true),
        hasOutsiders: (_, id) => platform.call(channelOf(id).hasOtherCompany === true),
      },
    },
  )
  const markers: Marker[] = []
  /** What has happened, for the message of a failure. */
  const story: string[] = []
  const shownButtons: (Button & { readonly place: Place })[] = []
  let threads = 0
  let [checkedPosts, checkedEdits] = [0, 0]

  function mark(kind: string, place: Place, on?: Marker['on']): Marker {
    const marker = { ...place, word: wordFor(markers.length), kind, isShared: false, on }
    markers.push(marker)
    return marker
  }

  const describe = ({ word, kind, channel, privateThread }: Marker): string =>
    `${word}, a ${kind} of ${privateThread ?? channel.id}`

  function expectNoLeak(shown: unknown, place: Place, isMember: boolean, what: string, typed: string[] = []): void {
    const words = wordsIn(shown).filter((word) => !typed.includes(word))
    const leaked = markers.filter((marker) => words.includes(marker.word) && !maySee(marker, place, isMember))
    if (leaked.length > 0)
      expect.fail([...story, `${what} has ${leaked.map(describe).join('; ')}:`, JSON.stringify(shown)].join('\n'))
  }

  function whoOf({ channel, privateThread }: Place, role: Role, thread: string): Who {
    return {
      ...ROLES[role],
      ...(privateThread
        ? { place: privateThread, channel: channel.id, isPrivateThread: true, thread: privateThread }
        : { place: channel.id, thread }),
      direct: channel === direct,
      isRestricted: (person) => platform.call(person === undefined ? role === 'guest' : person === GUEST.person),
      hasGuests: () => platform.call(channel.hasGuests === true),
      hasOutsiders: (other) => platform.call((other ? channelOf(other) : channel).hasOtherCompany === true),
    }
  }

  /** Whoever is refused because the platform has failed tries again. */
  async function send(
    input: Input,
    place: Place,
    role: Role = 'member',
    thread = `thread-${threads++}`,
  ): Promise<Got> {
    const failures = platform.failures()
    const got = await team.send(input, whoOf(place, role, thread))
    const hasFailed = platform.failures() > failures
    const isForMembers = role === 'member' && (got.to === 'asker' || isAmongMembers(place.channel))
    const what = `The ${got.to}'s answer to a ${role}'s ${JSON.stringify(input)} in ${got.who.place}`
    expectNoLeak(got.reply, place, isForMembers, what, wordsIn(input))
    if (hasFailed) story.push(`The platform fails during ${JSON.stringify(input)}: ${got.text}`)
    if (hasFailed && got.answer.type === 'refusal') return send(input, place, role, thread)
    if (!hasFailed && isAmongMembers(place.channel)) expect(got.text, what).not.toContain('Only you see this')
    shownButtons.push(...got.buttons.map((button) => ({ ...button, place })))
    return { ...got, thread }
  }

  /** Undefined if there's no such button. */
  async function press(got: Got | undefined, label: RegExp, place: Place): Promise<Got | undefined> {
    const button = got?.buttons.find((each) => label.test(each.label))
    return button && send({ press: button.token, on: 'public' }, place, 'member', got?.thread)
  }

  /** A member says it, and presses any Yes. */
  async function order(say: string, place: Place, thread?: string): Promise<Got> {
    const got = await send({ say }, place, 'member', thread)
    story.push(`${got.who.place}> ${say}`)
    return (await press(got, /^Yes/, place)) ?? got
  }

  const placeOf = ({ place, thread }: { place: string; thread: string }): Place =>
    places.find(({ privateThread }) => privateThread === place || privateThread === thread) ?? {
      channel: channelOf(place),
    }

  function checkPost(post: (typeof team.posts)[number]): void {
    const place = placeOf(post)
    expectNoLeak(post.reply, place, isAmongMembers(place.channel), `A post in ${post.place}`)
  }

  /** Lets time pass, and checks what was posted or edited since the last time. */
  async function wait(minutes: number): Promise<void> {
    await team.wait(minutes)
    for (const post of [...team.posts.slice(checkedPosts), ...team.edits.slice(checkedEdits)]) checkPost(post)
    ;[checkedPosts, checkedEdits] = [team.posts.length, team.edits.length]
  }

  /** The cards as they stand mustn't have what's been closed since. */
  function checkCards(): void {
    for (const [at, post] of team.posts.entries()) {
      const card = team.edits.findLast(({ reference }) => reference === `${at + 1}`) ?? post
      const place = placeOf(post)
      if (card.reply.look === 'card' && !place.channel.isDeleted)
        expectNoLeak(card.reply.blocks, place, true, `An old card in ${post.place}`)
    }
  }

  /** What a program with a member's token gets. */
  async function read(form: string, raw: Record<string, string>, place: Place): Promise<void> {
    const reply = await team.bot.read({ command: 'slo', form, raw }, team.askerOf(whoOf(place, 'member', '')))
    expectNoLeak(reply, place, true, `A program's ${form} in ${place.channel.id}`, wordsIn(raw))
  }

  for (const channel of channels.filter(({ slo }) => slo)) {
    const marker = mark('slo', { channel })
    marker.isShared = ALWAYS_OPEN.includes(channel.id)
    await order(`/slo set ${marker.word} 99 30d${marker.isShared ? ' open' : ''}`, { channel })
  }

  const living = (): Place[] => places.filter(({ channel }) => !channel.isDeleted)
  return {
    team,
    platform,
    markers,
    story,
    shownButtons,
    living,
    mark,
    describe,
    send,
    press,
    order,
    wait,
    checkCards,
    read,
  }
}

export type Company = Awaited<ReturnType<typeof openMarkedCompany>>
