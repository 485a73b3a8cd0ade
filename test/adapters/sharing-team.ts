// A team whose reviews are made of markers, and a channel without SLOs that reads them, through Bolt or discord.js.
//
// The team has an open SLO and one that it keeps to itself, and watches the incident's channel. The leads' channel is 'new'.

import { StreamableHTTPClientTransport } from '@modelcontextprotocol/client'
import { onTestFinished } from 'vitest'
import { finds } from '../support/readings.ts'
import type { Channel, PLATFORMS } from './channels.ts'
import type { Seen } from './contract.ts'
import { callTool, clientOf, REVISIONS } from './mcp/run-api.ts'
import { mentioned } from './slack/run-bot.ts'
import { BOT_TOKEN } from './slack/web-api.ts'
import { openWatchedTeam } from './watched-team.ts'

/** A logged review's cause, action and timeline. */
export const LOGGED = ['plover', 'quokka', 'tapir']
/** The title and the action that the watch has found in the incident's channel. */
export const WATCHED = ['gannet', 'wombat']
/** The cause on the SLO that isn't shared, that SLO's name, and the reason of an override. */
export const AT_HOME = ['puffin', 'payroll', 'okapi']
const MARKERS = [...LOGGED, ...WATCHED, ...AT_HOME]

export const markersIn = (value: unknown): string[] => {
  const text = JSON.stringify(value).toLowerCase()
  return MARKERS.filter((word) => text.includes(word))
}

export const withButton = (seen: readonly Seen[], label: string): Seen | undefined =>
  seen.find(({ buttons }) => buttons.some((each) => each.label === label))

export const GUEST = 'UGUEST'
const STRANGERS = { guest: { user: GUEST }, outsider: { user: 'UOTHER', user_team: 'T0OTHER', team: 'T0OTHER' } }

const TOOLS = [
  ['list_actions', {}],
  ['list_incidents', {}],
  ['get_review', { incident: '2', slo: 'search' }],
  ['get_audit_log', {}],
  ['search_documents', { query: 'certificate expired' }],
  ['slo_status', {}],
] as const

/** It repeats every marker that it's shown, as a real one might. */
const echo = (messages: readonly string[]) => ({ text: `I know of ${markersIn(messages).join(', ') || 'none'}.` })

export async function openSharingTeam(platform: (typeof PLATFORMS)[number]) {
  const team = await openWatchedTeam(platform)
  const { standIn, model } = team
  const later = (): void => team.setClock(new Date(Date.now() + 10_000).toISOString().slice(5, 19))
  function ask(channel: Channel, text: string, thread?: string): Promise<Seen[]> {
    later()
    return team.ask(channel, text, thread)
  }
  function newThread(channel: Channel): Promise<string> {
    later()
    return team.write(channel, Date.now() - 1000, 'hello')
  }

  async function uploads(): Promise<string[]> {
    if ('discord' in standIn)
      return standIn.discord.effects.flatMap((each) =>
        'message' in each ? each.message.uploads.map(({ data }) => Buffer.from(data).toString()) : [],
      )
    const shared = standIn.slack.calls('files.completeUploadExternal')
    const files = shared.flatMap(({ answer }) => (answer.files ?? []) as { url_private: string }[])
    const headers = { authorization: `Bearer ${BOT_TOKEN}` }
    return Promise.all(files.map(async (each) => (await fetch(each.url_private, { headers })).text()))
  }

  /** All that the platform and the model are sent meanwhile. A picture's words are read from what it's drawn from. */
  async function sentBy(act: () => Promise<unknown>) {
    const [sent, files, answered] = [team.payloads().length, (await uploads()).length, team.outcomes.length]
    model.says(echo)
    await act()
    const blocks = team.outcomes.slice(answered).flatMap(({ reply }) => reply.blocks)
    return {
      chat: [team.payloads().slice(sent), (await uploads()).slice(files).filter((each) => !each.includes('PNG'))],
      pictures: blocks.filter(({ kind }) => kind === 'picture'),
      model: [...model.requests],
    }
  }

  async function writeReviews(): Promise<void> {
    await ask('team', '/slo set search 99.9 30d open')
    await ask('team', '/slo watch #outages')
    later()
    await team.say('incident', 'gannet broke, search was down 11:00-11:10. Mia will grow the wombat pool by 2 May')
    const lines = [{ kind: 'action', text: 'Grow the wombat pool', owner: 'Mia', due: '2027-05-02' }]
    model.reads(finds({ outages: [{ phases: '11:00-11:10 100%', title: 'Gannet broke' }], lines }))
    await team.tickAt('05-01 12:20')
    await team.tickAt('05-01 13:00')
    model.reads()
    await ask('team', '/slo set payroll 99.9 30d shared=no')
    const [logged, kept] = [await newThread('team'), await newThread('team')]
    await ask('team', '/slo log search 08:00-08:50', logged)
    await ask('team', '/slo note cause: the plover certificate expired', logged)
    await ask('team', '/slo note action: replace the quokka proxy, Mia, by 2 May', logged)
    await ask('team', '/slo note 08:20 we rolled back the tapir release', logged)
    await ask('team', '/slo log payroll 06:00-06:10', kept)
    await ask('team', '/slo note cause: the puffin certificate expired', kept)
    await ask('team', '/slo override search 1h shipping the okapi')
  }

  /** Connects an assistant with a token of the leads' channel. Call the result for what its tools give. */
  async function openAssistant(): Promise<() => Promise<unknown[]>> {
    await ask('new', '/nines zone UTC')
    const { url, headers } = await team.openPort()
    const client = clientOf(REVISIONS[1])
    await client.connect(
      new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { requestInit: { headers } }) as never,
    )
    onTestFinished(() => client.close())
    return () => {
      // discord.js sends 50 requests a second. In the second of the last question, some would wait until their answer gives up.
      later()
      return Promise.all(TOOLS.map(([name, args]) => callTool(client, name, args)))
    }
  }

  /** Somebody else asks in the leads' channel. Only Slack has guests and other companies. */
  function askAs(
    who: keyof typeof STRANGERS,
    text: string,
    thread_ts?: string,
    channel = team.ids.new,
  ): Promise<Seen[]> {
    if (!('slack' in standIn)) throw new Error(`Discord has no ${who}`)
    later()
    const ts = (Date.now() / 1000).toFixed(6)
    const event = { text: mentioned(text), channel, ts, thread_ts, ...STRANGERS[who] }
    return standIn.event('app-mention', event, { is_ext_shared_channel: who === 'outsider' })
  }

  /** Change it to make the guest somebody else. */
  const user = { name: 'gus', tz: 'UTC', team_id: 'T0001', is_restricted: true, is_admin: false, deleted: false }
  if ('slack' in standIn) {
    const { api } = standIn.slack
    const { answer } = api
    // The emulator only knows Ada and Bob.
    api.answer = async (method, token, form) =>
      method === 'users.info' && form.includes(GUEST)
        ? { body: { ok: true, user } }
        : answer(
            method,
            token,
            form
              .replace(/\b(channel(?:_id)?)=U(GUEST|OTHER)/, `$1=${api.direct}`)
              .replace(/U(GUEST|OTHER)/, api.people.bob),
          )
  }
  team.setClock('05-01 12:00')
  await team.create('leads')
  await team.source.join?.(team.id, team.ids.new)
  await ask('team', '/nines zone UTC')
  await writeReviews()
  return {
    ...team,
    ...{ ask, askAs, newThread, sentBy, openAssistant, guestsProfile: user },
  }
}

export type SharingTeam = Awaited<ReturnType<typeof openSharingTeam>>
