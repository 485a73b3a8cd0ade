// `doctor` for the language model: sends it one message, checks the reply, notices a context that's too short, and asks it a question.

import type { z } from 'zod'
import type { ModelConfig } from '../../assistant/config.ts'
import type { Config } from '../../cli/config.ts'
import { askTestQuestion, contextAdvice, sendProbe } from '../../cli/model-checks.ts'
import type { Finding } from '../../ops/findings.ts'
import { commands } from '../commands.ts'
import { CALLS, cachedCatalogue } from '../llm/translate/prompt.ts'
import { sizesFor } from '../llm/write/loop.ts'
import { open } from './open.ts'

const MESSAGE = 'we were down for 12 minutes and our SLO is 99.5, how much of the budget is left?'

export function checkModel(config: ModelConfig, hasStrangers: boolean): Promise<Finding[]> {
  const { instructions, tokens } = cachedCatalogue(commands)
  const valuesOf = ({ calls }: z.infer<typeof CALLS>): string =>
    calls.flatMap(({ args }) => args.map(({ value }) => value)).join(' ')
  const isRight = (reply: z.infer<typeof CALLS>): boolean =>
    /\b99\.5\b/.test(valuesOf(reply)) && /\b12/.test(valuesOf(reply))
  const message = `Saved SLOs: none\nMessage from @1:\n${MESSAGE}`
  return sendProbe(
    { instructions, tokens, message, schema: CALLS, isRight, timeoutMs: config.timeoutMs },
    config,
    hasStrangers,
  )
}

export function adviseOnContext(config: ModelConfig, hasDocuments: boolean): Finding[] {
  return contextAdvice(
    config,
    sizesFor({ kind: 'answer', instructions: '' }, config.contextTokens, commands).room,
    hasDocuments,
  )
}

export const checkAnswers = (core: Config['core'], config: ModelConfig): Promise<Finding> =>
  askTestQuestion(open, core, config)
