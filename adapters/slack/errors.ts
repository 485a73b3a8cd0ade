// What Slack's errors mean: whether anything was done, why not, and whether a token is to blame.

import { webApi } from '@slack/bolt'
import type { Failure } from '../../src/core/platform/adapter.ts'
import { isConnectionError, TRY_LATER } from '../../src/core/platform/resend.ts'
import { HOW_TO_FIX } from './config.ts'

/**
 * A response URL has refused a message. The SDK's own error has only the status, but Slack's error code decides what to do.
 * src/lib/log.ts knows it by its name, since the code may be text that was sent.
 */
export class ResponseError extends Error {
  override readonly name = 'ResponseError'
  readonly status: number
  readonly code: string
  /** Of a 429, "Too Many Requests": how many seconds to wait. */
  readonly retryAfter: number | undefined

  constructor(status: number, code: string, retryAfter?: number) {
    super(`a response URL answered ${status}: ${code}`)
    this.status = status
    this.code = code
    this.retryAfter = retryAfter
  }
}

/** The seconds that a 429 asks for. */
export const retryAfterIn = ({ status, headers }: Awaited<ReturnType<webApi.FetchFunction>>): number | undefined =>
  status === 429 ? Number(headers.get('retry-after')) || 1 : undefined

/** After these errors, which are Slack's own faults, it may have done some of what was asked. */
const POSSIBLY_DONE = new Set(['fatal_error', 'internal_error'])

/** After these it did nothing, but it may well take the same request soon. They can come with status 200. */
const TEMPORARY = new Set(['service_unavailable', 'ratelimited', 'rate_limited', 'team_added_to_org'])
const TEMPORARY_SECONDS = 2

/** Whether Slack has answered that it did not do what was asked. */
export function isRefused(error: unknown): boolean {
  if (TEMPORARY.has(reasonOf(error))) return false
  if (error instanceof webApi.WebAPIPlatformError) return !POSSIBLY_DONE.has(error.data.error)
  return error instanceof ResponseError && error.status < 500
}

/** Errors that any message to this channel would get. */
export const CHANNEL_ERRORS = new Set([
  'channel_not_found',
  'not_in_channel',
  'is_archived',
  'restricted_action',
  'restricted_action_read_only_channel',
  'restricted_action_thread_only_channel',
  'restricted_action_non_threadable_channel',
  'team_access_not_granted',
])
/** A group message gives `missing_scope`. */
const HIDDEN = new Set(['channel_not_found', 'not_in_channel', 'missing_scope', 'team_access_not_granted'])
/** Whether Slack has answered that the bot can't see a channel, which asking again wouldn't change. */
export const isHidden = (error: unknown): boolean => HIDDEN.has(reasonOf(error))

/** Errors of an edit that only a new message can get around. */
const GONE_ERRORS = new Set(['message_not_found', 'cant_update_message', 'edit_window_closed'])
/** Errors of the blocks of a message: other blocks, or none, may do. */
const BLOCK_ERRORS = new Set(['invalid_blocks', 'invalid_blocks_format', 'msg_blocks_too_long', 'invalid_arguments'])

/** The seconds that Slack wants us to wait after a 429, "Too Many Requests"; undefined after anything else. */
export const retryAfterOf = (error: unknown): number | undefined =>
  error instanceof webApi.WebAPIRateLimitedError || error instanceof ResponseError ? error.retryAfter : undefined

/** Whether a message that Slack didn't take may be sent again, and how. */
export function failureOf(error: unknown): Failure {
  const seconds = retryAfterOf(error)
  if (seconds !== undefined) return { outcome: 'later', seconds }
  if (isConnectionError(error instanceof webApi.WebAPIRequestError ? error.original : error)) return TRY_LATER
  const reason = reasonOf(error)
  if (TEMPORARY.has(reason)) return { outcome: 'later', seconds: TEMPORARY_SECONDS }
  // Only a refusal, a rate limit or a failed connection proves that nothing was posted.
  if (!isRefused(error)) return { outcome: 'unknown', reason }
  return {
    outcome: 'refused',
    reason,
    ...(CHANNEL_ERRORS.has(reason) && { place: true }),
    ...(GONE_ERRORS.has(reason) && { gone: true }),
    ...(BLOCK_ERRORS.has(reason) && { form: true }),
  }
}

const NOT_SLACK = "the answer doesn't look like Slack's"

/** Slack's error code. Never quotes the request, nor what a proxy or another server has answered in Slack's place. */
export function reasonOf(error: unknown): string {
  if (error instanceof webApi.WebAPIPlatformError) {
    // Typed as a string, but whatever answers in Slack's place keeps to no type.
    const code: unknown = error.data.error
    return typeof code === 'string' && /^[a-z]\w*$/.test(code) ? code : NOT_SLACK
  }
  if (error instanceof ResponseError) return error.code
  if (error instanceof TypeError || error instanceof SyntaxError) return NOT_SLACK
  return error instanceof Error ? error.message : 'unknown'
}

const TOKEN_ERRORS = new Set([
  'invalid_auth',
  'not_authed',
  'account_inactive',
  'token_revoked',
  'token_expired',
  'not_allowed_token_type',
  'no_permission',
  'missing_scope',
  'access_denied',
  'team_disabled',
  'user_removed_from_team',
])

/** Says that Slack refuses the token of this variable, and what to do; undefined if something else failed. */
export function tokenProblem(error: unknown, variable: keyof typeof HOW_TO_FIX): string | undefined {
  const code = error instanceof webApi.WebAPIPlatformError ? error.data.error : ''
  return TOKEN_ERRORS.has(code) ? `${variable}: Slack rejected it (${code}). ${HOW_TO_FIX[variable]}` : undefined
}

/** What the notice `app_rate_limited` means. */
export const EVENTS_DROPPED = 'Slack is dropping events, because a workspace has sent this app too many in an hour'
