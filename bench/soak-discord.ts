// Discord's side of the soak: people in many servers and in direct messages who pick commands, write and press, through the gateway.

import { setTimeout as pause } from 'node:timers/promises'
import type { Json } from '../test/adapters/discord/check.ts'
import {
  directId,
  guild,
  interaction,
  MENTION,
  type Person,
  snowflake,
  THREAD,
  THREADS,
  written,
} from '../test/adapters/discord/world.ts'
import { type Answered, type Loopback, openLoopback } from './discord-loopback.ts'
import type { Ask } from './soak-asks.ts'
import type { Button, Shown, Surface } from './soak-shown.ts'

export interface DiscordSide extends Surface<Ask> {
  /** For DISCORD_API_URL. */
  readonly url: string
  /** Adds the bot to all servers. */
  join(): Promise<void>
  close(): void
}

const SERVERS = 30
const PEOPLE = 40
const FIRST = 1_181_000_000_000_000_000n
/** Each greeting is claimed in the store. Sixty at once would wait longer for a new connection than a claim may. */
const JOINING_MS = 100
const SHARE_DIRECT = 0.2
const [COMMAND, PRESS] = [2, 3]

interface Who {
  readonly person: Person
  /** Undefined in direct messages. */
  readonly server: string | undefined
  readonly channel: string
}

const serverAt = (at: number): { readonly server: string; readonly channel: string } => ({
  server: String(FIRST + BigInt(at)),
  channel: String(FIRST + 1000n + BigInt(at)),
})

const LIMITED = {
  status: 429,
  headers: { 'retry-after': '1' },
  body: { message: 'limited', retry_after: 1, global: false },
}
const FAILED = { status: 500 }
const BAD_PICTURE = { status: 400, body: { code: 50046, message: 'Invalid Asset' } }

/** One message in `oneIn` is turned away; none if it is 0. */
export async function openDiscord(random: () => number, oneIn = 0): Promise<DiscordSide> {
  let messages = 0
  let refused = 0
  const loopback: Loopback = await openLoopback(({ uploads }) => {
    if (oneIn === 0 || ++messages % oneIn !== 0) return undefined
    const refusals = uploads.length > 0 ? [LIMITED, FAILED, BAD_PICTURE] : [LIMITED, FAILED]
    return refusals[++refused % refusals.length]
  })
  const some = (most: number): number => Math.floor(random() * most)
  function someone({ needsServer }: Ask): Who {
    const at = some(SERVERS)
    const number = at * PEOPLE + some(PEOPLE)
    const person = {
      id: String(FIRST + 1_000_000n + BigInt(number) * 1000n),
      username: `u${number}`,
      global_name: null,
    }
    return random() < SHARE_DIRECT && !needsServer
      ? { person, server: undefined, channel: directId(person) }
      : { person, ...serverAt(at) }
  }
  /** An interaction there, in whichever server it is. */
  function happens(type: number, data: Json, { person, server, channel }: Who, more: Json = {}): Json {
    const made = interaction(type, data, person, more, channel)
    if (server === undefined) return made
    return {
      ...made,
      guild_id: server,
      guild: { id: server, locale: 'en-US', features: [] },
      channel: { ...(made.channel as Json), guild_id: server },
      authorizing_integration_owners: { '0': server },
    }
  }

  function shown({ card, pictures }: Answered, who: Who): Shown {
    const components = (card.components ?? []) as readonly Json[]
    const inner = components.flatMap((each) => (each.components ?? []) as readonly Json[])
    const buttons: Button[] = inner
      .filter(({ type }) => type === 2)
      .map(({ label, custom_id }) => ({ label: String(label), press: () => press(card, String(custom_id), who) }))
    const text = JSON.stringify(card)
    // A picture that is named and not there is an answer with a hole in it.
    return { parts: text.includes('attachment://') && pictures === 0 ? 0 : components.length, card: text, buttons }
  }

  async function press(card: Json, token: string, who: Who): Promise<Shown> {
    const { server: _, channel } = who
    const message = {
      ...written(who.person, '', channel),
      author: { id: FIRST.toString(), username: 'Nines', discriminator: '0', avatar: null, bot: true },
      components: card.components,
      flags: Number(card.flags ?? 0),
    }
    const data = { custom_id: token, component_type: 2, id: 1 }
    return shown(await loopback.interact(happens(PRESS, data, who, { message })), who)
  }

  return {
    name: 'Discord',
    workspaces: Array.from({ length: SERVERS }, (_, at) => serverAt(at).server),
    refused: () => refused,
    url: loopback.url,
    reviewChannels: {
      count: SERVERS,
      openThread(at) {
        const [id, { server, channel }, { person }] = [snowflake(), serverAt(SERVERS + at), someone({ say: '' })]
        loopback.openThread({ ...THREADS[THREAD], id, guild_id: server, parent_id: channel })
        const message = (text: string) =>
          written(person, `${MENTION} ${text}`, id, { guild_id: server, channel_type: 11 })
        return { id, say: async (text) => shown(await loopback.say(message(text)), { person, server, channel: id }) }
      },
      watch(listener) {
        loopback.onMessage = ({ id, channel_id, components = [] }) =>
          listener({ id: String(id), thread: String(channel_id), text: JSON.stringify(components) })
      },
    },
    async join() {
      // The second half is for reviews.
      for (let at = 0; at < 2 * SERVERS; at++) {
        const { server, channel } = serverAt(at)
        loopback.join(guild(server, channel))
        await pause(JOINING_MS)
      }
    },
    async ask(what) {
      const who = someone(what)
      if ('say' in what) {
        const { person, server, channel } = who
        const message =
          server === undefined
            ? written(person, what.say, channel)
            : { ...written(person, `${MENTION} ${what.say}`, channel), guild_id: server }
        return shown(await loopback.say(message), who)
      }
      const options = Object.entries(what.options).map(([name, value]) => ({ type: 3, name, value }))
      const data = {
        id: snowflake(),
        type: 1,
        name: what.name,
        options: what.form === undefined ? options : [{ type: 1, name: what.form, options }],
      }
      return shown(await loopback.interact(happens(COMMAND, data, who)), who)
    },
    close: () => loopback.close(),
  }
}
