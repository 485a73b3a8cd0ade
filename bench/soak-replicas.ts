// The bots of the soak as one: a single bot on SQLite, or several replicas on one PostgreSQL.

import { startPostgres } from '../test/support/postgres.ts'
import { type BotSetup, type Sizes, startBot } from './soak-bot.ts'

export interface Replicas {
  /** Of their HTTP. */
  readonly ports: readonly number[]
  /** False once any process is gone. */
  alive(): boolean
  /** The sum over all replicas. */
  measure(): Promise<Sizes>
  stop(): Promise<void>
}

export async function startReplicas(count: number, setup: Omit<BotSetup, 'databaseUrl'>): Promise<Replicas> {
  const postgres = count > 1 ? await startPostgres() : undefined
  const databaseUrl = await postgres?.fresh()
  const bots = await Promise.all(Array.from({ length: count }, () => startBot({ ...setup, databaseUrl })))
  return {
    ports: bots.map(({ port }) => port),
    alive: () => bots.every((bot) => bot.alive()),
    async measure() {
      const sizes = await Promise.all(bots.map((bot) => bot.measure()))
      const sum = (key: keyof Sizes): number => sizes.reduce((total, each) => total + each[key], 0)
      return { rss: sum('rss'), heap: sum('heap'), cpu: sum('cpu') }
    },
    async stop() {
      await Promise.all(bots.map((bot) => bot.stop())).finally(() => postgres?.stop())
    },
  }
}
