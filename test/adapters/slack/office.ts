// A company on the local Slack, through Bolt over HTTP.

import { expect, onTestFinished } from 'vitest'
import { createSlackAdapter } from '../../../adapters/slack/app.ts'
import { MESSAGE_MENU } from '../../../src/core/platform/message-menu.ts'
import { startBot } from '../../support/chat.ts'
import type { SeenButton } from '../contract.ts'
import { keyWith, type Office, type Person, type Place, type Shown, type Spot, startClock } from '../office.ts'
import { overLimits } from './check.ts'
import { byHttp, SIGNING_SECRET } from './deliver.ts'
import { escaped, inputState, payload, stamp } from './payloads.ts'
import { type Handle, see } from './seen.ts'
import { type Origin, type Sent, type Slack, startSlack } from './server.ts'
import { BOT, BOT_TOKEN, type Fields, type WebApi } from './web-api.ts'

interface Directory {
  readonly people: Readonly<Record<Person, string>>
  readonly channels: Readonly<Partial<Record<Place, string>>>
}

const OTHER_COMPANY = 'T0009'
const teamOf = ({ place }: Spot): string => (place === 'foreign' ? 'T0002' : 'T0001')
const isDirect = ({ place }: Spot): boolean => place === 'direct' || place === 'bobs'

/** Stands for the actor of scheduled posts, so one that goes to an unknown place counts as a leak. */
const SCHEDULER: Spot = { place: 'foreign', who: 'bob' }

async function setUpDirectory(api: WebApi): Promise<Directory> {
  const { members } = await api.act<{ members: { id: string; name: string }[] }>('users.list', {})
  const idOf = (name: string): string => members.find((each) => each.name === name)?.id ?? ''
  const people = { ...api.people, guest: idOf('gus'), outsider: idOf('oz') }
  const open = async (method: string, fields: Record<string, string>): Promise<string> =>
    (await api.act<{ channel: { id: string } }>(method, fields)).channel.id
  const channels: Partial<Record<Place, string>> = {
    direct: api.direct,
    bobs: await open('conversations.open', { users: people.bob }),
  }
  for (const name of ['team', 'other', 'private', 'foreign', 'connect'] as const) {
    const channel = await open('conversations.create', { name, is_private: `${name === 'private'}` })
    const members = { private: [people.ada], connect: [people.ada, people.bob, people.outsider] }[name as string]
    await api.act('conversations.invite', { channel, users: (members ?? [people.ada, people.bob]).join() })
    channels[name] = channel
  }
  for (const [who, id] of Object.entries(people))
    api.setUser(id, {
      tz: 'UTC',
      is_restricted: who === 'guest',
      ...(who === 'outsider' && { team_id: OTHER_COMPANY }),
    })
  return { people, channels }
}

function initialOf(element: Fields): string {
  const chosen = (element.initial_options ?? [element.initial_option]) as (Fields | undefined)[]
  const text = element.initial_value ?? element.initial_user ?? element.initial_date
  return String(text ?? chosen.map((each) => each?.value).join(';'))
}

const inputsOf = (handle: unknown): [string, Fields][] =>
  ((handle as Handle | undefined)?.blocks ?? []).flatMap(({ block_id, element }) =>
    element ? [[String(block_id), element as Fields]] : [],
  )

async function filesOf(sent: Sent): Promise<string[]> {
  if (sent.via !== 'api' || sent.method !== 'files.completeUploadExternal') return []
  const headers = { authorization: `Bearer ${BOT_TOKEN}` }
  const files = (sent.answer.files ?? []) as { url_private: string }[]
  return Promise.all(files.map(async ({ url_private }) => (await fetch(url_private, { headers })).text()))
}

/** A press as Slack tells of it, for a button or for an option of a menu. */
function actionFor(blocks: readonly Fields[], { token }: SeenButton): Fields {
  const elements = blocks.flatMap(({ elements, accessory }) => elements ?? accessory ?? []) as Fields[]
  const optionIn = ({ options = [] }: Fields) => (options as Fields[]).find(({ value }) => value === token)
  const element = elements.find((each) => each.value === token || optionIn(each)) ?? {}
  return { ...element, selected_option: optionIn(element), block_id: 'row', action_ts: stamp() }
}

/** Returns what has been sent since its last call. Whatever names no channel has gone to the spot that it's given. */
function followSent(slack: Slack, { people, channels }: Directory, threads: Readonly<Record<string, string>>) {
  let taken = 0
  function spotOf(sent: Sent, actor: Spot): Spot {
    const { body } = sent
    const place = keyWith(channels, sent.via === 'api' ? (body.channel ?? body.channel_id) : sent.origin.channel)
    if (sent.via === 'api' && sent.method === 'views.publish') return { place: 'home', who: actor.who }
    // A reminder by direct message names its person in place of a channel.
    if (actor === SCHEDULER && body.channel === people.bob) return { place: 'bobs', who: 'bob' }
    if (!place) return actor
    // An edit doesn't name its thread.
    const posted = slack.calls('chat.postMessage').find(({ answer }) => answer.ts === body.ts)
    const ts = sent.via === 'api' ? (posted?.body ?? body).thread_ts : sent.origin.thread
    return { place, thread: keyWith(threads, ts) ?? (ts as string | undefined), who: actor.who }
  }
  async function shownFor(sent: Sent, actor: Spot): Promise<Shown[]> {
    const files = await filesOf(sent)
    const more = { spot: spotOf(sent, actor), payload: JSON.stringify([sent.body, files]) }
    const seen = see(sent, people[actor.who])
    // A private file goes to its asker's direct messages.
    const to = sent.body.channels === people[actor.who] ? 'asker' : 'place'
    if (seen.length === 0 && files.length > 0)
      seen.push({ to, how: 'posted', text: '', buttons: [], handle: undefined })
    return seen.map((each) => {
      const values = Object.fromEntries(inputsOf(each.handle).map(([name, element]) => [name, initialOf(element)]))
      return { ...each, ...more, values }
    })
  }
  return async (actor: Spot): Promise<Shown[]> => {
    const fresh = slack.sent.slice(taken)
    taken += fresh.length
    expect(fresh.flatMap(overLimits)).toEqual([])
    return (await Promise.all(fresh.map((each) => shownFor(each, actor)))).flat()
  }
}

interface SlackOffice extends Office {
  readonly slack: Slack
  deleteChannel(place: Place): Promise<unknown>
  /** From now on a view names the organisation in place of its workspace. */
  installForOrganisation(): void
}

export async function officeOnSlack(env: NodeJS.ProcessEnv = {}): Promise<SlackOffice> {
  const setClock = startClock()
  const slack = await startSlack()
  onTestFinished(slack.close)
  const directory = await setUpDirectory(slack.api)
  const { people, channels } = directory
  const shared = new Set<Place>()
  function inviteCompany(place: Place): void {
    shared.add(place)
    slack.api.setChannel(channels[place] ?? '', { is_ext_shared: true })
  }
  inviteCompany('connect')
  const mode = { kind: 'http', signingSecret: SIGNING_SECRET } as const
  const config = { apiUrl: slack.apiUrl, botToken: BOT_TOKEN, mode }
  const opened = await startBot('slack', env, (options) =>
    createSlackAdapter({ ...options, config, host: '127.0.0.1', port: 0 }),
  )
  const delivery = byHttp(opened.adapter.port)
  const threads: Record<string, string> = {}
  const take = followSent(slack, directory, threads)
  const news = (actor: Spot): Promise<Shown[]> => opened.adapter.idle().then(() => take(actor))
  const companyOf = (spot: Spot): string => (spot.who === 'outsider' ? OTHER_COMPANY : teamOf(spot))

  /** A thread that no test has named goes by its time stamp. */
  function threadOf({ thread }: Spot): string | undefined {
    if (thread === undefined || /^\d/.test(thread)) return thread
    threads[thread] ??= stamp()
    return threads[thread]
  }

  const joined = new Set<string>()
  /** A guest or an outsider is in a channel once they've done something there. */
  async function join(place: Place, who: Person): Promise<void> {
    const channel = channels[place]
    if (who === 'ada' || who === 'bob' || !channel || joined.has(`${place} ${who}`)) return
    joined.add(`${place} ${who}`)
    await slack.api.act('conversations.invite', { channel, users: people[who] }).catch(() => {})
    const event = { user: people[who], channel }
    await delivery.event(payload('member-joined-channel', { event_id: `Ev${stamp()}`, event }))
    await opened.adapter.idle()
  }

  async function request(kind: 'command' | 'interaction', spot: Spot, from: Partial<Origin>, body: Fields) {
    await join(spot.place, spot.who)
    const origin = { channel: channels[spot.place] ?? '', ...from, person: people[spot.who] }
    const means = {
      trigger_id: await slack.api.trigger(origin.person, origin.view),
      response_url: slack.responseUrl(origin),
    }
    slack.sent.push({ via: 'ack', origin, body: await delivery[kind]({ ...body, ...means }) })
    return news(spot)
  }

  function interact(spot: Spot, from: Partial<Origin>, name: string, fields: Fields): Promise<Shown[]> {
    const user = { id: people[spot.who], username: spot.who, name: spot.who, team_id: companyOf(spot) }
    return request('interaction', spot, from, payload(name, { user, team: { id: teamOf(spot) }, ...fields }))
  }

  let organisation: string | undefined
  /** The emulator only knows one workspace, and would put every view there. */
  const viewIn = (spot: Spot, { view, origin }: Handle): Fields => ({
    ...view,
    id: origin.view,
    app_installed_team_id: organisation ?? teamOf(spot),
  })

  async function notify(spot: Spot, name: string, fields: Fields): Promise<Shown[]> {
    await join(spot.place, spot.who)
    const channel = channels[spot.place]
    const event = { user: people[spot.who], team: companyOf(spot), channel, ...fields }
    const teams = { team_id: teamOf(spot), context_team_id: teamOf(spot) }
    const is_ext_shared_channel = shared.has(spot.place)
    await delivery.event(payload(name, { event_id: `Ev${stamp()}`, ...teams, is_ext_shared_channel, event }))
    return news(spot)
  }

  return {
    ...opened,
    platform: 'slack',
    slack,
    places: [...(Object.keys(channels) as Place[]), 'home'],
    mention: (who) => `<@${people[who]}>`,
    idsOf: (spot) => ({
      workspace: `slack:${teamOf(spot)}`,
      place: channels[spot.place] ?? '',
      person: people[spot.who],
    }),
    say(spot, words) {
      const text = escaped(words).replace(/&lt;(@\w+)&gt;/g, '<$1>')
      if (isDirect(spot)) return notify(spot, 'message-im', { text, ts: stamp() })
      return notify(spot, 'app-mention', { text: `<@${BOT}> ${text}`, ts: stamp(), thread_ts: threadOf(spot) })
    },
    command(spot, line) {
      const [command, ...words] = line.split(' ')
      const where = { team_id: teamOf(spot), channel_id: channels[spot.place], user_id: people[spot.who] }
      const named = isDirect(spot) && { channel_name: 'directmessage' }
      const body = payload('slash-command', { command, text: escaped(words.join(' ')), ...where, ...named })
      return request('command', spot, { ephemeral: true }, body)
    },
    press(on, button, who = on.spot.who) {
      const { origin, ts, blocks, view } = on.handle as Handle
      const spot = { ...on.spot, who }
      const actions = [actionFor(blocks, button)]
      if (view)
        return interact(spot, origin, `block-actions-${view.type}`, {
          actions,
          view: viewIn(spot, on.handle as Handle),
        })
      const thread_ts = threadOf(spot)
      const from = { ...origin, ts, ...(thread_ts && { thread: thread_ts }) }
      return interact(spot, from, origin.ephemeral ? 'block-actions-ephemeral' : 'block-actions-public', {
        channel: { id: origin.channel },
        container: { channel_id: origin.channel, message_ts: ts, thread_ts },
        message: origin.ephemeral ? undefined : { ts, thread_ts, blocks },
        actions,
      })
    },
    fill(form, typed) {
      const handle = form.handle as Handle
      const values: Record<string, unknown> = { zone: undefined }
      for (const [name, { type }] of inputsOf(form.handle))
        values[name] = { value: inputState(type, typed[name] ?? form.values?.[name] ?? '') }
      return interact(form.spot, handle.origin, 'view-submission', {
        view: { ...viewIn(form.spot, handle), state: { values } },
      })
    },
    menu: (spot, item, text) =>
      interact(spot, { ephemeral: true }, 'message-shortcut', {
        callback_id: MESSAGE_MENU.find(({ name }) => name === item)?.id,
        channel: { id: channels[spot.place] },
        message: { text: escaped(text), thread_ts: threadOf(spot) },
      }),
    openHome: (who = 'bob') =>
      notify({ place: 'home', who }, 'app-home-opened', { channel: channels[who === 'ada' ? 'direct' : 'bobs'] }),
    tick: (time) => opened.parts.tick(setClock(time)).then(() => news(SCHEDULER)),
    makePrivate: async (place) => slack.api.setChannel(channels[place] ?? '', { is_private: true }),
    renameBob(name, options) {
      for (const id of options?.hasNamesake ? [people.bob, people.guest] : [people.bob])
        slack.api.setUser(id, { tz: 'UTC', real_name: name, is_restricted: false })
    },
    makeAdmin: () => slack.api.setUser(people.ada, { tz: 'UTC', is_admin: true }),
    closeModal: () => slack.api.next('views.update', { body: { ok: false, error: 'not_found' } }),
    archive: (place) => slack.api.act('conversations.archive', { channel: channels[place] ?? '' }),
    leave(place, who) {
      joined.delete(`${place} ${who}`)
      return slack.api.act('conversations.kick', { channel: channels[place] ?? '', user: people[who] })
    },
    inviteCompany,
    installForOrganisation() {
      organisation = 'E0001'
    },
    deleteChannel(place) {
      // The emulator can't delete one, and a group message is no channel either.
      slack.api.setChannel(channels[place] ?? '', { is_mpim: true, is_private: true })
      return notify({ place, who: 'ada' }, 'app-mention', { type: 'channel_deleted' })
    },
    join,
  }
}
