// What can happen to a watched channel or to whoever ordered its watch, as Slack and Discord tell it.

import type { Workspace } from './channels.ts'
import type { Json } from './discord/check.ts'
import { ADA, EVE, GUILD, guild, MENTION, snowflake, written } from './discord/world.ts'
import type { Fields } from './slack/web-api.ts'

export interface ChannelChanges {
  /** The bot loses the channel 'new'. */
  kick(hasEvent: boolean): Promise<unknown>
  delete(): Promise<unknown>
  /** Only Slack archives channels. Its messages are refused unless it's `readable`. */
  archive?(how: 'readable' | 'refusing' | 'without the bot'): void
  /** From now on, this is what the platform says of Ada in the team's channel. */
  setOrderer(state: 'member' | 'gone' | 'failing'): void
  /** Adds a public channel that the bot is in, and resolves to its id. */
  add(name: string): Promise<string>
  /** Somebody writes in such a channel. */
  sayIn(id: string, text: string): Promise<unknown>
}

type StandIn<Key extends string> = Extract<Workspace['standIn'], Record<Key, unknown>>

function onSlack(team: Workspace, program: StandIn<'slack'>): ChannelChanges {
  const { api } = program.slack
  const { answer } = api
  const refusal = (error: string) => ({ body: { ok: false, error } })
  let change: { readonly info?: Fields; readonly error?: string | undefined } = {}
  let orderer = 'member'
  api.answer = async (method, token, form) => {
    if (method === 'conversations.members' && orderer !== 'member')
      return orderer === 'gone' ? { body: { ok: true, members: [api.people.bob] } } : refusal('fetch_members_failed')
    if (new URLSearchParams(form).get('channel') !== team.ids.new) return answer(method, token, form)
    if (method !== 'conversations.info' || !change.info)
      return change.error ? refusal(change.error) : answer(method, token, form)
    const { channel } = (await answer(method, token, form)).body as { channel: Fields }
    return { body: { ok: true, channel: { ...channel, ...change.info } } }
  }
  const tell = (type: string) => program.event('app-mention', { type, channel: team.ids.new })
  return {
    async kick(hasEvent) {
      change = { info: { is_member: false }, error: 'not_in_channel' }
      if (hasEvent) await tell('channel_left')
    },
    delete() {
      change = { error: 'channel_not_found' }
      return tell('channel_deleted')
    },
    archive(how) {
      const info = { is_archived: true, is_member: how !== 'without the bot' }
      change = { info, error: how === 'readable' ? undefined : 'not_in_channel' }
    },
    setOrderer(state) {
      orderer = state
    },
    add: async (name) => (await api.act<{ channel: { id: string } }>('conversations.create', { name })).channel.id,
    sayIn: (channel, text) => team.say('team', text, undefined, { channel }),
  }
}

function onDiscord(team: Workspace, { discord }: StandIn<'discord'>): ChannelChanges {
  const send = (event: string, data: Json) => team.after(async () => discord.deliver(event, data))
  const channelOf = (id: string, name: string): Json => ({ ...(guild(GUILD, id).channels as Json[])[0], name })
  function refuse(path: string, status: number, code: number, times = Infinity): void {
    discord.fail({ method: 'GET', path: new RegExp(path), answer: { status, body: { message: 'No', code } }, times })
  }
  return {
    async kick(hasEvent) {
      refuse(`^/channels/${team.ids.new}`, 403, 50001)
      const permission_overwrites = [{ id: MENTION.slice(2, -1), type: 1, allow: '0', deny: String(1n << 10n) }]
      if (hasEvent) await send('CHANNEL_UPDATE', { ...channelOf(team.ids.new, 'inc-7'), permission_overwrites })
    },
    delete() {
      refuse(`^/channels/${team.ids.new}`, 404, 10003)
      return send('CHANNEL_DELETE', channelOf(team.ids.new, 'inc-7'))
    },
    setOrderer(state) {
      if (state === 'gone') refuse(`/members/${ADA.id}$`, 404, 10007)
      // The SDK tries a request four times.
      if (state === 'failing') refuse(`/members/${ADA.id}$`, 500, 0, 4)
    },
    async add(name) {
      const id = snowflake()
      discord.deliver('CHANNEL_CREATE', channelOf(id, name))
      return id
    },
    sayIn(id, text) {
      const message = written(EVE, text, id, { id: snowflake(Date.now()) })
      discord.history.push(message)
      return send('MESSAGE_CREATE', { ...message, channel_type: 0, content: '' })
    },
  }
}

export const changesOf = (team: Workspace): ChannelChanges =>
  'slack' in team.standIn ? onSlack(team, team.standIn) : onDiscord(team, team.standIn)
