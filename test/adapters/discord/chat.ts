// A chat on the local Discord, through discord.js and its gateway.

import { onTestFinished } from 'vitest'
import { createDiscordAdapter } from '../../../adapters/discord/app.ts'
import { uploadCommands } from '../../../adapters/discord/manifest.ts'
import { type Chat, startBot, tokenOf } from '../../support/chat.ts'
import type { Seen } from '../contract.ts'
import type { Json } from './check.ts'
import type { Effect, Held } from './messages.ts'
import { buttonsOf, fieldsOf, formText, textOf } from './seen.ts'
import { startDiscord } from './server.ts'
import { ADA, APPLICATION, CHANNEL, EVE, GUILD, interaction, MENTION, THREAD, TOKEN, written } from './world.ts'

export interface DiscordChat extends Chat {
  /** What Discord offers while somebody types a command's first value. */
  complete(path: string, typed: string): Promise<string[]>
}

const INTERACTION = { command: 2, button: 3, completion: 4, form: 5 }

export function toSeen(effect: Effect): Seen {
  const { how } = effect
  if (how === 'form')
    return {
      how,
      to: 'asker',
      text: formText(effect.form),
      fields: fieldsOf(effect.form),
      buttons: [],
      handle: effect,
    }
  const { data, ephemeral } = effect.message
  return {
    how,
    to: ephemeral ? 'asker' : 'place',
    text: textOf(data),
    buttons: buttonsOf(data),
    handle: effect.message,
  }
}

/** Walks down the uploaded commands, so it throws for one that Discord's menu doesn't have. */
function optionsFor(listed: readonly Json[], [name, ...path]: readonly string[], values: readonly Json[]): Json[] {
  if (name === undefined) return values.map((value, at) => ({ type: 3, name: listed[at]?.name, ...value }))
  const found = listed.find((each) => each.name === name)
  if (!found) throw new Error(`The menu has no "${name}"`)
  return [{ type: found.type, name, options: optionsFor((found.options ?? []) as Json[], path, values) }]
}

export async function chatOnDiscord(env: NodeJS.ProcessEnv = {}): Promise<DiscordChat> {
  const discord = await startDiscord()
  onTestFinished(discord.stop)
  const config = { apiUrl: discord.url, applicationId: APPLICATION, token: TOKEN }
  const { adapter, bot, parts } = await startBot('discord', { NINES_DOCS_WORKSPACES: GUILD, ...env }, (options) =>
    createDiscordAdapter({ ...options, config, prefix: '' }),
  )
  await uploadCommands(config, bot.commands, '')

  let shown = 0
  async function news(): Promise<Seen[]> {
    await discord.probe()
    await adapter.idle()
    const effects = discord.effects.slice(shown)
    shown += effects.length
    return effects.map(toSeen)
  }

  function interact(kind: keyof typeof INTERACTION, data: Json, on?: Held, by = ADA): Promise<Seen[]> {
    const message = on && { message: on.data }
    discord.deliver('INTERACTION_CREATE', interaction(INTERACTION[kind], data, by, message, on?.channelId))
    return news()
  }

  const commandData = (path: string, values: readonly Json[]): Json => ({
    id: '1',
    ...optionsFor(discord.commands(), path.slice(1).split(' '), values)[0],
  })

  return {
    command(path, ...typed) {
      const values = typed.map((value) => ({ value }))
      return interact('command', commandData(path, values))
    },
    async complete(path, value) {
      const from = discord.requests.length
      await interact('completion', commandData(path, [{ value, focused: true }]))
      const { body } = await discord.request((request) => request.path.endsWith('/callback'), from)
      return (body as { data: { choices: { name: string }[] } }).data.choices.map(({ name }) => name)
    },
    mention(text) {
      discord.deliver('MESSAGE_CREATE', written(ADA, `${MENTION} ${text}`, THREAD))
      return news()
    },
    press(on, label, who) {
      const data = { id: 1, component_type: 2, custom_id: tokenOf(on, label) }
      return interact('button', data, on.handle as Held, who === 'bob' ? EVE : ADA)
    },
    fill({ handle }, values) {
      const { form, on } = handle as Extract<Effect, { how: 'form' }>
      const fields = Object.entries(values).map(([custom_id, value]) => ({ type: 4, id: 2, custom_id, value }))
      const components = fields.map((component) => ({ type: 18, id: 1, component }))
      return interact('form', { custom_id: form.custom_id, components }, on)
    },
    menu(name, text) {
      const message = written(EVE, text, CHANNEL)
      const resolved = { messages: { [String(message.id)]: message } }
      return interact('command', { id: '1', type: 3, name, target_id: message.id, resolved })
    },
    tick: (now) => parts.tick(now).then(news),
  }
}
