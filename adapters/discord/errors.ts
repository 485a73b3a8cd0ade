// What Discord's errors mean: whether anything was done, why not, and whether it may be tried again.

import { DiscordAPIError, RateLimitError, RESTJSONErrorCodes } from 'discord.js'
import { DrawingError } from '../../src/core/pictures/chart-png.ts'
import type { Failure } from '../../src/core/platform/adapter.ts'
import { isConnectionError, TRY_LATER } from '../../src/core/platform/resend.ts'

/** Errors that any message to this channel would get: unknown, no access, no permission, of the wrong kind, archived, locked. */
const CHANNEL_ERRORS = new Set<number | string>([10003, 10004, 50001, 50008, 50013, 50083, 160005])
/** Errors that a message without pictures may not get: too large, not a picture, or no permission to attach files. */
const FORM_ERRORS = new Set<number | string>([40005, 50013, 50035, 50045, 50046])

export const reasonOf = (error: unknown): string =>
  error instanceof DiscordAPIError ? `${error.code} ${error.message}` : (error as Error).message || String(error)

/** Whether a message that Discord didn't take may be sent again, and how. */
export function failureOf(error: unknown): Failure {
  if (error instanceof RateLimitError) return { outcome: 'later', seconds: Math.ceil(error.retryAfter / 1000) }
  // Only an error from Discord itself proves that nothing was posted; no answer proves nothing.
  if (error instanceof DiscordAPIError)
    return {
      outcome: 'refused',
      reason: reasonOf(error),
      ...(CHANNEL_ERRORS.has(error.code) && { place: true }),
      ...(error.code === RESTJSONErrorCodes.UnknownMessage && { gone: true }),
      ...(FORM_ERRORS.has(error.code) && { form: true }),
    }
  if (error instanceof DrawingError) return { outcome: 'refused', reason: reasonOf(error), form: true }
  if (isConnectionError(error)) return TRY_LATER
  return { outcome: 'unknown', reason: reasonOf(error) }
}

/** Whether Discord has said no for one of these reasons. */
export const isRefused = (error: unknown, ...codes: RESTJSONErrorCodes[]): boolean =>
  error instanceof DiscordAPIError && codes.some((code) => code === error.code)

/** For `.catch`: turns these refusals into undefined, and throws any other error again. */
export const ignoring =
  (...codes: RESTJSONErrorCodes[]) =>
  (error: unknown): undefined => {
    if (!isRefused(error, ...codes)) throw error
  }

/** Whether Discord has said no, for whatever reason. */
export const isRefusal = (error: unknown): boolean => failureOf(error).outcome === 'refused'
