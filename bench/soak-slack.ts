// Slack's side of the soak: people of many workspaces who type, mention and press over signed HTTP, and the Web API and response URLs
// that the answers go to.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text as textOf } from 'node:stream/consumers'
import { isShare } from '../src/core/buttons.ts'
import { payload, stamp } from '../test/adapters/slack/payloads.ts'
import { createSender, FORM } from './signed.ts'
import { type Ask, lineOf } from './soak-asks.ts'
import type { Button, Shown, Surface, Written } from './soak-shown.ts'

type Fields = Readonly<Record<string, unknown>>

export interface SlackSide extends Surface<Ask> {
  /** For SLACK_API_URL. */
  readonly apiUrl: string
  /** Where the replicas listen. Requests go to them in turn. */
  use(ports: readonly number[]): void
  close(): void
}

const WORKSPACES = 30
const PEOPLE = 40
const CHANNELS = 10
const BOT = 'U0NINES'

/** Who asks, and where. */
interface Who {
  readonly team: string
  readonly user: string
  readonly channel: string
}

/** What Slack answers to a message that it doesn't take at first: it wants to wait, it fails, or it can't read the blocks. */
const REFUSALS = [
  { status: 429, headers: { 'retry-after': '1' }, body: { ok: false, error: 'ratelimited' } },
  { status: 500, headers: {}, body: {} },
  { status: 200, headers: {}, body: { ok: false, error: 'invalid_blocks' } },
] as const

/** One message in `oneIn` is turned away; none if it is 0. `failed` hears of each method that this side doesn't know. */
export async function openSlack(random: () => number, failed: (what: string) => void, oneIn = 0): Promise<SlackSide> {
  const waiting = new Map<string, (card: Fields) => void>()
  /** The channel of each pressed Share, by its key. A shared answer is posted there, not to its response URL. */
  const sharing = new Map<string, string>()
  const sender = createSender()
  let onWritten = (_: Written): void => {}
  let ports: readonly number[] = []
  let requests = 0
  let count = 0
  let messages = 0
  let refused = 0
  const some = (most: number): number => Math.floor(random() * most)
  const someone = (): Who => {
    const team = `T${some(WORKSPACES)}`
    return { team, user: `U${team}${some(PEOPLE)}`, channel: `C${team}${some(CHANNELS)}` }
  }

  const came = (key: unknown, card: Fields): void => {
    waiting.get(String(key))?.(card)
    waiting.delete(String(key))
    sharing.delete(String(key))
  }
  async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await textOf(request)
    const [, door, name = ''] = (request.url ?? '').split('/')
    const isMessage = door === 'response' || name.startsWith('chat.')
    if (isMessage && oneIn > 0 && ++messages % oneIn === 0) {
      // A message without blocks can't be refused for them.
      const kinds = body.includes('rich_text') ? REFUSALS.length : REFUSALS.length - 1
      const { status, headers, body: answer } = REFUSALS[++refused % kinds] ?? REFUSALS[0]
      response.writeHead(status, { 'content-type': 'application/json', ...headers }).end(JSON.stringify(answer))
      return
    }
    if (door === 'upload') {
      response.end('ok')
      return
    }
    if (door === 'response') {
      const card = JSON.parse(body) as Fields
      if (card.blocks !== undefined) came(name, card)
      response.end('ok')
      return
    }
    const fields = Object.fromEntries(new URLSearchParams(body))
    const sharer = () => sharing.entries().find(([, channel]) => channel === fields.channel)?.[0]
    // An uploaded file may have the rest of the answer as its comment.
    if (name.startsWith('chat.') || (name === 'files.completeUploadExternal' && fields.blocks))
      came(fields.thread_ts ?? sharer(), { text: fields.text, blocks: JSON.parse(fields.blocks ?? '[]') as unknown })
    if (name === 'views.open') came(fields.trigger_id, JSON.parse(fields.view ?? '{}') as Fields)
    const answer = answerOf(name, fields, base)
    if (!answer.ok) failed(`the bot called ${name}, which the soak's Slack doesn't have`)
    if (name.startsWith('chat.'))
      onWritten({ id: String(answer.ts), thread: fields.thread_ts, text: fields.blocks ?? '' })
    response.setHeader('content-type', 'application/json').end(JSON.stringify(answer))
  }
  const server = createServer((request, response) => {
    serve(request, response).catch((error) => response.destroy(error))
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`

  /** What comes under a key, or in the acknowledgement itself. */
  async function exchange(key: string, who: Who, body: string, type: string): Promise<Shown> {
    const later = new Promise<Fields>((resolve) => waiting.set(key, resolve))
    const acknowledged = await sender.send(ports[requests++ % ports.length] ?? 0, body, type)
    const card = acknowledged.startsWith('{') ? (JSON.parse(acknowledged) as Fields) : await later
    waiting.delete(key)
    return shown(card, who)
  }
  const form = (fields: Readonly<Record<string, string>>): string => new URLSearchParams(fields).toString()

  function shown(card: Fields, who: Who): Shown {
    const blocks = (card.blocks ?? []) as readonly Fields[]
    const actions = blocks.flatMap(({ type, elements }) => (type === 'actions' ? (elements as Fields[]) : []))
    const buttons: Button[] = actions
      .filter(({ type }) => type === 'button')
      .map((action) => ({
        label: (action.text as { text: string }).text,
        press: () => press(action, who),
      }))
    // Slack shows the text if there are no blocks.
    return { parts: blocks.length || (card.text ? 1 : 0), card: JSON.stringify(card), buttons }
  }

  const actionBase = payload('block-actions-ephemeral')
  const mentionBase = payload('app-mention')
  const commandBase = payload('slash-command') as Readonly<Record<string, string>>

  function press(action: Fields, who: Who): Promise<Shown> {
    const { team, user, channel } = who
    const key = `${++count}`
    if (isShare(String(action.value))) sharing.set(key, channel)
    const body = {
      ...actionBase,
      user: { id: user, username: user, name: user, team_id: team },
      team: { id: team, domain: 'example' },
      channel: { id: channel, name: 'incidents' },
      container: { type: 'message', message_ts: stamp(), channel_id: channel, is_ephemeral: true },
      actions: [{ ...action, block_id: 'a', action_ts: stamp() }],
      trigger_id: key,
      response_url: `${base}/response/${key}`,
    }
    return exchange(key, who, form({ payload: JSON.stringify(body) }), FORM)
  }

  function mention(say: string, who: Who, thread?: string): Promise<Shown> {
    const { team, user, channel } = who
    const ts = stamp()
    const event = {
      ...(mentionBase.event as Fields),
      user,
      text: `<@${BOT}> ${say.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')}`,
      channel,
      ts,
      event_ts: ts,
      thread_ts: thread ?? ts,
    }
    const body = { ...mentionBase, team_id: team, context_team_id: team, event_id: `Ev${ts}`, event }
    return exchange(thread ?? ts, who, JSON.stringify(body), 'application/json')
  }

  return {
    name: 'Slack',
    workspaces: Array.from({ length: WORKSPACES }, (_, at) => `T${at}`),
    apiUrl: `${base}/api/`,
    refused: () => refused,
    reviewChannels: {
      count: WORKSPACES,
      openThread(at) {
        const [id, who] = [stamp(), { team: `T${at}`, user: `UT${at}${some(PEOPLE)}`, channel: `CREVIEWS${at}` }]
        return { id, say: (text) => mention(text, who, id) }
      },
      watch(listener) {
        onWritten = listener
      },
    },
    use(theirs) {
      ports = theirs
    },
    ask(what) {
      const who = someone()
      const { team, user, channel } = who
      // In a thread of its own, by which the answer is known.
      if ('say' in what) return mention(what.say, who)
      const key = `${++count}`
      const [command = '', ...rest] = lineOf(what).split(' ')
      const body = {
        ...commandBase,
        command,
        text: rest.join(' '),
        team_id: team,
        user_id: user,
        user_name: user,
        channel_id: channel,
        trigger_id: key,
        response_url: `${base}/response/${key}`,
      }
      return exchange(key, who, form(body), FORM)
    },
    close() {
      sender.close()
      server.closeAllConnections()
      server.close()
    },
  }
}

/** As much of the Web API's answers as the bot reads. One that lacks a field would make the bot retry, and its answer seem slow. */
function answerOf(
  method: string,
  { channel = '', user = '', ts = stamp() }: Readonly<Record<string, string>>,
  base: string,
): Fields {
  if (method === 'users.info')
    return { ok: true, user: { id: user, name: user, tz: 'Europe/Berlin', profile: { display_name: user } } }
  if (method === 'conversations.info') return { ok: true, channel: { id: channel, is_member: true } }
  if (method === 'conversations.members' || method === 'users.list') return { ok: true, members: [] }
  if (method === 'conversations.list' || method === 'users.conversations') return { ok: true, channels: [] }
  if (method.startsWith('chat.')) return { ok: true, channel, ts, message_ts: stamp() }
  if (method === 'auth.test') return { ok: true, user_id: BOT, bot_id: 'B0NINES', team_id: 'T0' }
  if (method === 'files.getUploadURLExternal') return { ok: true, upload_url: `${base}/upload`, file_id: `F${ts}` }
  return ['files.completeUploadExternal', 'views.open'].includes(method)
    ? { ok: true }
    : { ok: false, error: 'unknown_method' }
}
