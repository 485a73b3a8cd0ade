// What people do in Discord, as the gateway events that it causes.

import { commandList } from '../../../../adapters/discord/manifest.ts'
import { commands } from '../../../../src/features.ts'
import type { Commands } from '../../../../src/core/command.ts'
import type { Json } from '../../../adapters/discord/check.ts'
import type { Held } from '../../../adapters/discord/messages.ts'
import {
  ADA,
  BOT,
  CHANNEL,
  directId,
  GUILD,
  interaction,
  MENTION,
  member,
  type Person,
  snowflake,
  user,
  written,
} from '../../../adapters/discord/world.ts'

export { fill, press } from '../../../adapters/discord/people.ts'

const listOf = (known: Commands): Json[] => commandList(known, '') as unknown as Json[]

/**
 * A typed command as Discord's own input field makes it: subcommands by name, then named options, or all that is left as the first one.
 */
export function typed(line: string, list: readonly Json[] = listOf(commands)): Json {
  const [, name = '', rest = ''] = /^\/(\S+)\s*([\s\S]*)$/.exec(line) ?? []
  const found = list.find((each) => each.name === name && each.type === 1)
  if (!found) throw new Error(`nobody can type ${line}: there is no such command`)
  return { id: snowflake(), type: 1, name, options: typedOptions(found, rest, line) }
}

function typedOptions({ options }: Json, text: string, line: string): Json[] {
  const known = (options ?? []) as Json[]
  const [, word = '', after = ''] = /^(\S*)\s*([\s\S]*)$/.exec(text) ?? []
  if (known.some(({ type }) => type === 1 || type === 2)) {
    const sub = known.find((each) => each.name === word)
    if (!sub) throw new Error(`nobody can type ${line}: there is no subcommand ${word}`)
    return [{ type: sub.type, name: word, options: typedOptions(sub, after, line) }]
  }
  if (text === '' && known[0]?.required) throw new Error(`nobody can send ${line}: ${known[0].name} is missing`)
  if (text === '') return []
  if (!known[0]) throw new Error(`nobody can type ${line}: nothing is taken there`)
  const names = known.map(({ name }) => name).join('|')
  const named = [...text.matchAll(new RegExp(`(?<!\\S)(${names}):(.*?)(?= (?:${names}):|$)`, 'g'))]
  if (named.length > 0) return named.map(([, name, value]) => ({ type: 3, name, value }))
  return [{ type: 3, name: known[0].name, value: text }]
}

export const command = (line: string, by: Person = ADA, place = CHANNEL, known: Commands = commands): Json =>
  interaction(2, typed(line, listOf(known)), by, {}, place)

/** Somebody types the first option of a command, and has not sent it. */
export function complete(line: string, text: string, known: Commands = commands): Json {
  const whole = typed(`${line} ${text || '-'}`, listOf(known))
  const focus = (options: readonly Json[]): Json[] =>
    options.map((each) =>
      each.options ? { ...each, options: focus(each.options as Json[]) } : { ...each, value: text, focused: true },
    )
  return interaction(4, { ...whole, options: focus(whole.options as Json[]) }, ADA)
}

export function explain(text: string, by: Person = ADA): Json {
  const target = written(ADA, text, CHANNEL)
  const { guild_id, member, channel_type, ...message } = target
  const data = {
    id: snowflake(),
    type: 3,
    name: 'Explain terms',
    target_id: target.id,
    resolved: { messages: { [String(target.id)]: message } },
  }
  return interaction(2, data, by)
}

export const mention = (text: string, by: Person = ADA, place = CHANNEL, more: Json = {}): Json =>
  written(by, `${MENTION} ${text}`, place, more)

export const direct = (text: string, by: Person = ADA): Json => written(by, text, directId(by))

/** A reply to an answer of the bot, with the ping left on. */
export const reply = (text: string, to: Held): Json =>
  written(ADA, text, to.channelId, {
    type: 19,
    mentions: [{ ...user(BOT), member: member() }],
    message_reference: { type: 0, channel_id: to.channelId, message_id: to.id, guild_id: GUILD },
    referenced_message: to.data,
  })
