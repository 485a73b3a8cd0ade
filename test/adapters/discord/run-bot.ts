// Runs the bot on the local Discord: a real bot, the real adapter and a real discord.js client.

import { createDiscordAdapter, type DiscordAdapter } from '../../../adapters/discord/app.ts'
import type { Bot } from '../../../src/core/bot.ts'
import { type Claims, createClaims } from '../../../src/core/platform/deduplicate.ts'
import type { Store } from '../../../src/store/store.ts'
import { openBot } from '../../support/world.ts'
import type { Json } from './check.ts'
import type { Held } from './messages.ts'
import { type Discord, startDiscord } from './server.ts'
import { APPLICATION, TOKEN } from './world.ts'

interface Problem {
  readonly level: 'warn' | 'error'
  readonly message: string
  readonly error: unknown
}

export interface Program {
  readonly bot: Bot
  readonly adapter: DiscordAdapter
  /** What was logged. */
  readonly problems: readonly Problem[]
}

export interface With {
  readonly bot?: Bot
  readonly claims?: Claims
  readonly store?: () => Promise<Store>
  readonly onLimited?: () => void
  readonly readyMs?: number
  readonly token?: string
  readonly prefix?: string
}

export const configFor = ({ url }: Pick<Discord, 'url'>, token = TOKEN) => ({
  token,
  applicationId: APPLICATION,
  apiUrl: url,
})

/** Not started yet. */
export async function makeProgram(discord: Pick<Discord, 'url'>, given: With = {}): Promise<Program> {
  const { token = TOKEN, prefix = '', claims = createClaims() } = given
  const bot = given.bot ?? (await openBot({ prefix }))
  const problems: Problem[] = []
  const adapter = createDiscordAdapter({
    bot,
    config: configFor(discord, token),
    prefix,
    claims,
    ...(given.store && { store: given.store }),
    ...(given.onLimited && { onLimited: given.onLimited }),
    ...(given.readyMs !== undefined && { readyMs: given.readyMs }),
    log: (level, message, error) => problems.push({ level, message, error }),
  })
  return { bot, adapter, problems }
}

/** Throws the first failure that was logged: the answer to it never came. */
export function unfailing({ problems }: Program): void {
  const failure = problems.find(({ level }) => level === 'error')
  if (failure) throw new Error(failure.message, { cause: failure.error })
}

export interface Running extends Program, AsyncDisposable {
  readonly discord: Discord
}

/** A server and a program that is connected to it; both end with the block, which fails on what the server complains of or the program logs. */
export async function running(given: With = {}): Promise<Running> {
  const discord = await startDiscord()
  const program = await makeProgram(discord, given)
  await program.adapter.start()
  return {
    ...program,
    discord,
    async [Symbol.asyncDispose]() {
      await program.adapter.stop()
      await discord.stop()
      unfailing(program)
    },
  }
}

/** Delivers a gateway event, waits until the bot is done with it, and gives the messages that it posted, changed or removed. */
export async function after(
  { discord, adapter }: Pick<Running, 'discord' | 'adapter'>,
  event: string,
  data: Json,
): Promise<readonly Held[]> {
  const before = discord.effects.length
  discord.deliver(event, data)
  await discord.probe()
  await adapter.idle()
  return discord.effects.slice(before).flatMap((effect) => ('message' in effect ? effect.message : []))
}
