// Checks before each request that its messages may still be read, and tells why a request has failed.

import type { Model, ModelRequest } from '../../core/services/model.ts'
import type { Said } from '../messages/reading/items.ts'
import type { Delay } from './reasons.ts'

/** The watch has ended, another replica has read these messages, or one has been deleted. */
export class Overtaken extends Error {}

/** A watch may end at any time, so each request and each retry looks first. */
export function withCheck<M extends Pick<Model, 'ask'>>(model: M, check: () => Promise<void>): M {
  return {
    ...model,
    async ask<T>(request: ModelRequest<T>) {
      await check()
      return model.ask({ ...request, beforeRetry: check })
    },
  }
}

/** A message is given up once it has failed this often, each time right after the model has taken the same request without it. */
export const MOST_STRIKES = 2
/** With these, no request was sent. */
export const NOT_ASKED = ['paused', 'busy', 'limit', 'store']

export function delayOf(model: Pick<Model, 'failure'>): Delay {
  const failure = model.failure()
  if (failure === 'limit') return 'limit'
  if (failure === 'store') return 'platform'
  return failure === 'unusable' || failure === 'guards' ? 'unusable' : 'model'
}

export const asGreeting = <S extends Said>(messages: readonly S[]): S[] =>
  messages.slice(0, 1).map(({ at, author, in: where }) => ({ at, author, in: where, text: 'Hello' }) as S)
