// A team on Slack that may watch and read the past, and a way to change what Slack answers it.

import { finds } from '../../support/readings.ts'
import { openWatchedTeam } from '../watched-team.ts'
import type { Running } from './run-bot.ts'
import type { Answer } from './web-api.ts'

export const RATE_LIMITED: Answer = {
  status: 429,
  headers: { 'retry-after': '60' },
  body: { ok: false, error: 'ratelimited' },
}

export async function openSlackTeam() {
  const team = await openWatchedTeam('Slack', 180)
  const program = team.standIn as Running
  const { api, calls } = program.slack
  for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d open']) await team.ask('team', line)
  team.model.reads(finds({}))
  return {
    ...team,
    api,
    calls,
    event: program.event,
    alter(
      method: string,
      change: (usual: Answer, request: Record<string, string>) => Answer | Promise<Answer>,
    ): void {
      const { answer } = api
      api.answer = async (called, token, form) => {
        const usual = await answer(called, token, form)
        return called === method ? change(usual, Object.fromEntries(new URLSearchParams(form))) : usual
      }
    },
    async orderPast(days: number): Promise<void> {
      const offer = await team.ask('team', `/slo watch since=${days}d`)
      await team.press(offer.at(-1), `Read the last ${days} days`)
    },
  }
}

export type SlackTeam = Awaited<ReturnType<typeof openSlackTeam>>
