// Offers the sources that didn't answer under a turn's reply.

import { withAlternatives } from '../../../sentences/sources/alternatives.ts'
import type { Context } from '../../declarations/context.ts'
import type { TurnResult } from '../turn/turn.ts'

export function withOtherSources(answered: TurnResult, context: Context): TurnResult {
  const { request, outcome } = answered
  if (!request?.alternatives || outcome.reply.answer.type === 'bug') return answered
  return { ...answered, outcome: { ...outcome, reply: withAlternatives(outcome.reply, request.alternatives, context) } }
}
