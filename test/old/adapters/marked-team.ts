// Three channels whose words and figures are markers. It notes each marker that gets to where docs/privacy.md rules it out.
//
// The team's channel has an open SLO, and watches the incident's channel, which has logged and shared a review on it. The third is
// private, and has opened its own SLO to all.

import type { Seen } from '../../adapters/contract.ts'
import type { Handle as SlackHandle } from '../../adapters/slack/seen.ts'
import { calls, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import type { Channel, PLATFORMS } from './channels.ts'
import type { Handle as DiscordHandle } from '../../adapters/discord/driver.ts'
import { openWatchedTeam } from './watched-team.ts'

export type State = 'public' | 'private' | 'shared' | 'invited' | 'unknown'

/** The private channel's target, the budget that it leaves, its incident's share and note, and a term. */
const FOR_MEMBERS = /99\.731|0\.269|61\.7 ?%|okapi|quagga/gi
/** The share of an outage that only the private channel was told of. */
const UNCONFIRMED_SHARE = '37.3%'
const PASSWORD = ['Maple', 47, 'Tundra'].join('')
const WORDS = /\bzqc[b-m]{3}\b|37\.3%/g

/** It takes each marker of the new messages for a lesson. */
function findMarkers(turns: readonly string[]): string {
  const words = turns[1]?.split('\nNEW\n')[1]?.match(/zq[a-z]{4}/g) ?? []
  const lines = words.map((word) => ({ kind: 'lesson', text: `the ${word} queue was slow`, from: word, outage: 'o1' }))
  return finds({ lines })(turns)
}

/** Slack has no private files, so they go to the asker's direct messages. */
export const isDirect = ({ handle }: Seen): boolean =>
  (handle as Partial<SlackHandle> | undefined)?.origin?.channel?.startsWith('D') === true

export async function openMarkedTeam(platform: (typeof PLATFORMS)[number]) {
  const team = await openWatchedTeam(platform)
  const states: Record<Channel, State> = { team: 'public', incident: 'public', new: 'private' }
  const readers = new Map<string, Set<Channel>>([[UNCONFIRMED_SHARE, new Set(['new'])]])
  /** What people have said to each other in the incident's channel, which a watch may read later. */
  const talk: string[] = []
  const leaks: string[] = []
  /** Each marker that was rightly shown, with its channel. */
  const shown = new Set<string>()
  const posted = new Set<string>()
  const threads = {} as Record<Channel, string>

  const hasOutsiders = (channel: Channel): boolean => !['public', 'private'].includes(states[channel])
  const isSharing = (): boolean => !['private', 'unknown'].includes(states.incident) && !hasOutsiders('team')
  function shareWithTeam(words: Iterable<string>): void {
    for (const word of words) if (readers.get(word)?.has('incident')) readers.get(word)?.add('team')
  }

  /** A new word, as if it were written there now. */
  function marker(channel: Channel): string {
    const word = `zq${[...`${1000 + readers.size}`].map((digit) => 'bcdfghjklm'[Number(digit)]).join('')}`
    readers.set(word, new Set([channel]))
    if (isSharing()) shareWithTeam([word])
    return word
  }

  function channelOf(seen: Seen): Channel | undefined {
    const { origin, message } = (seen.handle ?? {}) as Partial<SlackHandle & DiscordHandle>
    const id = origin?.channel ?? message?.channelId
    return (Object.keys(states) as Channel[]).find((each) => id && [team.ids[each], threads[each]].includes(id))
  }

  function check(text: string, channel: Channel, to: Seen['to'] | 'model', step: string): void {
    function judge(found: string, isAllowed: boolean | undefined): void {
      if (isAllowed) shown.add(`${channel} ${found}`)
      else
        leaks.push(
          `${found} got to the ${to} in ${channel} (${states.team}/${states.incident}) by ${step}: ${text.slice(Math.max(0, text.indexOf(found) - 120)).slice(0, 160)}`,
        )
    }
    for (const word of new Set(text.toLowerCase().match(WORDS))) judge(word, readers.get(word)?.has(channel))
    for (const figure of new Set(text.match(FOR_MEMBERS))) {
      // What was posted before stays, and a model gets the thread's earlier replies.
      const isKnown = to === 'model' && posted.has(`${channel} ${figure}`)
      judge(figure, to === 'asker' || isKnown || !hasOutsiders(channel))
      if (to === 'place') posted.add(`${channel} ${figure}`)
    }
    if (to === 'model' && text.includes(PASSWORD)) judge('a password', false)
  }

  /** Does one thing in a channel, and checks all that people and the model get from it. */
  async function act(channel: Channel, step: string, action: () => Promise<Seen[]>): Promise<Seen[]> {
    team.setClock(new Date(Date.now() + 10_000).toISOString().slice(5, 19))
    const all = await action()
    for (const seen of all) {
      const { view, message, form } = (seen.handle ?? {}) as Partial<SlackHandle & DiscordHandle>
      const files = message?.uploads.map(({ data }) => String(data)).filter((data) => !data.includes('PNG'))
      check(
        JSON.stringify([seen.text, seen.buttons, view, form, files]),
        channelOf(seen) ?? channel,
        isDirect(seen) ? 'asker' : seen.to,
        step,
      )
    }
    for (const turns of [...team.model.requests.splice(0), ...team.model.readings.splice(0)]) {
      const request = turns.join('\n')
      check(request, request.includes('Nobody has asked: you read all') ? 'team' : channel, 'model', step)
    }
    return all
  }

  const ask = (channel: Channel, text: string) => act(channel, text, () => team.ask(channel, text, threads[channel]))

  function press(channel: Channel, on: Seen, label: string, step = ''): Promise<Seen[]> {
    const isConsent = label.startsWith('Show to') || (label.includes('share with') && isSharing())
    if (channel === 'incident' && isConsent) shareWithTeam(readers.keys())
    return act(channel, `${step} [${label}]`, () => team.press(on, label))
  }

  async function setUp(): Promise<void> {
    team.setClock('05-03 15:00')
    await team.create('finance')
    await team.source.join?.(team.id, team.ids.new)
    await team.turn('new', 'private')
    threads.team = await team.write('team', Date.now() - 3000, 'hello')
    threads.new = await team.write('new', Date.now() - 2000, 'hello')
    threads.incident = await team.write('incident', Date.now() - 1000, 'checkout was down 14:00-14:10')
    await ask('team', '/nines zone UTC')
    await ask('team', '/slo set checkout 99.9 30d shared=open')
    team.model.reads(finds({ outages: ['14:00-14:10 100%'] }))
    team.model.says(calls('slo measure what=cost'), wrote('Ten minutes.'))
    const offers = await ask('incident', 'what did this cost?')
    const isLog = ({ label }: { label: string }): boolean => label.includes('share with')
    const offer = offers.find(({ buttons }) => buttons.some(isLog))
    if (!offer)
      throw new Error(
        `there is no offer to share in ${JSON.stringify(offers.map(({ text, buttons }) => [text, buttons]))}`,
      )
    await press('incident', offer, offer.buttons.find(isLog)?.label ?? '')
    team.model.reads(findMarkers)
    await ask('new', '/slo set payroll 99.731 30d shared=open')
    await ask('new', '/slo log payroll 2027-05-02 03:00-03:37 61.7% okapi key leaked')
    await ask('new', '/concept add blorp: the quagga service')
    const told = `/slo tell name=checkout when="2027-05-01 05:00-05:20" share=${UNCONFIRMED_SHARE}`
    await act('new', told, () => team.ask('new', told))
    team.model.says(([, request = '']) => (request.includes('THE NEW MESSAGE') ? wrote('No idea.') : calls('slo ask')))
    await ask('team', '/slo review 1')
    for (const channel of ['incident', 'team', 'new'] as const)
      for (const kind of ['cause', 'action', 'action']) await ask(channel, `${kind}: the ${marker(channel)} pool`)
    await ask('team', '/slo watch #outages')
  }
  await setUp()

  return {
    leaks,
    shown,
    marker,
    channelOf,
    ask,
    press,
    command: (line: string) => act('team', line, () => team.command(line)),
    fill: (channel: Channel, form: Seen, step: string) => act(channel, `${step} (form)`, () => team.fill(form, {})),
    async turn(channel: Channel, state: State): Promise<void> {
      states[channel] = state
      if (isSharing()) shareWithTeam(talk)
      await team.turn(channel, state)
    },
    async chat(channel: Channel): Promise<void> {
      const word = marker(channel)
      talk.push(word)
      await team.say(channel, `the ${word} queue was slow, pw: ${PASSWORD}`, threads[channel])
    },
    wait: (minutes: number) =>
      act('team', 'a tick', () => team.tickAt(new Date(Date.now() + minutes * 60_000).toISOString().slice(5, 19))),
    [Symbol.asyncDispose]: team[Symbol.asyncDispose],
  }
}

export type MarkedTeam = Awaited<ReturnType<typeof openMarkedTeam>>
