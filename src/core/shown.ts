// The one check of "is what I showed still so?". A button or a form may be used days after it was shown, so its call carries a digest
// of the values that it was shown for, like an ETag:
//
//   context.button('Undo', shownFor([settings], quizCall('undo')))        when it's shown
//   if (!isAsShown([settings], context)) throw new Refusal(…)             when it's run
//
// For a subcommand that declares `overwrites`, run/stale-buttons.ts takes both steps. One that takes them itself declares `checksShown`.
// It then compares just the values that it goes on to change, and is also checked in a form, in a typed "undo" and in a list of calls.

import { hash } from 'node:crypto'
import type { Call } from './call.ts'

export const DIGEST_LENGTH = 6

/** A short hash of stored values. */
export const digestOf = (values: readonly unknown[]): string =>
  hash('sha256', JSON.stringify(values), 'base64url').slice(0, DIGEST_LENGTH)

/** The same call, which remembers that it's shown for these values. */
export const shownFor = (values: readonly unknown[], call: Call): Call => ({ ...call, digest: digestOf(values) })

/** Whether a call, or the one that a context runs, was shown for just these values. One without a digest wasn't. */
export const isAsShown = (values: readonly unknown[], { digest }: Pick<Call, 'digest'>): boolean =>
  digest === digestOf(values)
