// A stand-in for Slack's Web API with 25,000 people and 30,000 channels. It keeps to the documented rate limits and page sizes.

import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'

const PEOPLE = 25_000
const CHANNELS = 30_000
export const BOT = 'U0BOT'
/** Everybody but the guests is in it. */
export const GENERAL = 'C0'

/** Calls a minute: the least that each method's tier promises. */
const LIMITS: Readonly<Record<string, number>> = {
  'users.list': 20,
  'conversations.list': 20,
  'conversations.info': 50,
  'users.conversations': 50,
  'chat.update': 50,
  'conversations.members': 100,
  'users.info': 100,
  'chat.postEphemeral': 100,
}
const PAGE = { usual: 100, most: 1000 }
const MINUTE_MS = 60_000
const BOTS_CHANNELS = 200
const MEMBERS = [8, 25, 60, 25, 150, 12, 400, 40, 900, 3000]
/** The last people are guests. */
const GUESTS = 500

type Fields = Readonly<Record<string, string | undefined>>

const numberOf = (id = ''): number => Number(id.slice(1))

const person = (nth: number) => ({
  id: `U${nth}`,
  team_id: 'T1',
  name: `person${nth}`,
  real_name: `Person ${nth}`,
  tz: 'UTC',
  is_restricted: nth >= PEOPLE - GUESTS,
  profile: { display_name: `person${nth}`, image_original: 'x'.repeat(1000) },
})

const channel = (nth: number) => ({
  id: `C${nth}`,
  name: nth % 20 === 19 ? `inc-${nth}` : `team-${nth}`,
  is_channel: true,
  is_private: false,
  is_ext_shared: false,
  is_pending_ext_shared: false,
  is_member: nth < BOTS_CHANNELS,
  purpose: { value: 'x'.repeat(500) },
})

function page<T>(field: string, total: number, item: (nth: number) => T, { cursor, limit }: Fields) {
  const from = Number(cursor ?? 0)
  const to = Math.min(total, from + Math.min(Number(limit ?? PAGE.usual), PAGE.most))
  const items = Array.from({ length: to - from }, (_, at) => item(from + at))
  return { [field]: items, response_metadata: { next_cursor: to < total ? `${to}` : '' } }
}

/** A channel's members lie on all pages of the list of people. */
export const memberOf = (place: string, nth: number): string =>
  `U${(numberOf(place) + nth * 7919) % (PEOPLE - GUESTS)}`

function membersPage(fields: Fields) {
  const { channel: place = '' } = fields
  const total = place === GENERAL ? PEOPLE - GUESTS : (MEMBERS[numberOf(place) % MEMBERS.length] ?? 0)
  return page('members', total, (nth) => memberOf(place, nth), fields)
}

const ANSWERS: Readonly<Record<string, (fields: Fields) => object>> = {
  'auth.test': () => ({ user_id: BOT, bot_id: 'B0BOT', team_id: 'T1', url: 'https://example.slack.com/' }),
  'users.info': ({ user }) => ({ user: person(numberOf(user)) }),
  'users.list': (fields) => page('members', PEOPLE, person, fields),
  'users.conversations': (fields) => page('channels', BOTS_CHANNELS, channel, fields),
  'conversations.info': (fields) => ({ channel: channel(numberOf(fields.channel)) }),
  'conversations.list': (fields) => page('channels', CHANNELS, channel, fields),
  'conversations.members': membersPage,
  'chat.postMessage': (fields) => ({ channel: fields.channel, ts: (Date.now() / 1000).toFixed(6) }),
  'chat.getPermalink': () => ({ permalink: 'https://example.slack.com/archives/C1/p1' }),
}

export interface SlackCall {
  /** A message to a response URL has "respond". */
  readonly method: string
  readonly fields: Fields
  readonly isLimited: boolean
  /** When it was answered, by `performance.now`. */
  readonly at: number
}

/**
 * @param delayOf how many milliseconds a method takes
 * @param longestWait the most seconds that it asks for when a limit is reached
 */
export async function startLargeSlack(delayOf: (method: string) => number, longestWait = 60) {
  const calls: SlackCall[] = []
  const allowed = new Map<string, number[]>()

  /** The seconds until the method may be called again, or 0 if it may now. */
  function take(method: string): number {
    const now = performance.now()
    const recent = (allowed.get(method) ?? []).filter((at) => now - at < MINUTE_MS)
    if (recent.length >= (LIMITS[method] ?? Infinity)) return Math.ceil(((recent[0] ?? 0) + MINUTE_MS - now) / 1000)
    allowed.set(method, [...recent, now])
    return 0
  }

  const server = createServer(async (request, response) => {
    const method = request.url?.split('/').at(-1) ?? ''
    const body = await text(request)
    const fields = method === 'respond' ? { body } : Object.fromEntries(new URLSearchParams(body))
    const seconds = take(method)
    await pause(delayOf(method))
    calls.push({ method, fields, isLimited: seconds > 0, at: performance.now() })
    if (seconds > 0) return response.writeHead(429, { 'retry-after': `${Math.min(seconds, longestWait)}` }).end()
    const answer = JSON.stringify({ ok: true, ...ANSWERS[method]?.(fields) })
    return response.writeHead(200, { 'content-type': 'application/json' }).end(answer)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')

  return {
    apiUrl: `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/`,
    calls,
    hasListed: (method: 'users.list' | 'conversations.list'): boolean => {
      const total = method === 'users.list' ? PEOPLE : CHANNELS
      return calls.some(
        (each) => each.method === method && !each.isLimited && total - Number(each.fields.cursor) <= PAGE.most,
      )
    },
    /** As if a minute had passed. */
    resetLimits: () => allowed.clear(),
    close: () => void server.close().closeAllConnections(),
  }
}

/** The event of a mention by one of the channel's members. Its answer goes to the thread `ts`. */
export function mentionIn(place: string, ts: string, words: string): string {
  const event = { type: 'app_mention', channel: place, user: memberOf(place, 1), ts, text: `<@${BOT}> ${words}` }
  return JSON.stringify({
    type: 'event_callback',
    team_id: 'T1',
    event_id: `Ev${ts}`,
    is_ext_shared_channel: false,
    event,
  })
}

/** A slash command's payload, with a response URL on the stand-in. */
export function commandIn(place: string, line: string, apiUrl: string): string {
  const [command = '', ...words] = line.split(' ')
  const sender = { team_id: 'T1', channel_id: place, user_id: memberOf(place, 0) }
  const means = { trigger_id: `${performance.now()}`, response_url: `${apiUrl}respond` }
  return `${new URLSearchParams({ command, text: words.join(' '), ...sender, ...means })}`
}
