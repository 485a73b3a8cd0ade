// A team whose language model is a server on loopback, which says what a test tells it to.

import { onTestFinished } from 'vitest'
import { type Script, serveModel } from './model-server.ts'
import { openTeam, type Who } from './team.ts'

export type { Script }

/** Like `openTeam`, and the channel has the SLO checkout, with 43.2 minutes. */
export async function openTeamWithModel(env: NodeJS.ProcessEnv = {}, options?: Parameters<typeof openTeam>[1]) {
  const model = await serveModel()
  onTestFinished(model.close)
  model.says({})
  const team = await openTeam({ ...model.env, NINES_MODEL_WORKSPACES: 'acme', ...env }, options)
  await team.say('/slo set checkout 99.9 30d')
  let messages = 0
  return {
    ...team,
    model,
    /** Sends a message, to which the model gives these replies. `sent` is all that it got. */
    async ask(say: string, replies: readonly Script[], who: Who = { thread: 'T' }) {
      model.says(...replies)
      const got = await team.send({ say }, { messageId: `m${++messages}`, ...who })
      return { ...got, sent: model.requests.flat().join('\n'), labels: got.buttons.map(({ label }) => label) }
    },
  }
}

export type TeamWithModel = Awaited<ReturnType<typeof openTeamWithModel>>

/** The replies of a model that runs these commands, and then has nothing to add. */
export const running = (...commands: string[]): Script[] => [{ commands }, {}]
