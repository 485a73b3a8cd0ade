// Makes the calls of /slo that only its own buttons and forms know. A name that isn't listed here doesn't compile.

import { asCall, type Call, defined } from '../core/call.ts'

/** The options of each. A subcommand that passes on another's options takes any. */
interface Plumbing {
  undo: 'change'
  approve: 'change'
  'answer-hold': 'hold' | 'failing' | 'name'
  'answer-suggestion': 'suggestion' | 'update'
  'read-on': 'after' | 'upload' | 'pasted'
  'is-back': 'incident' | 'shown'
  'go-ahead': 'incident' | 'shown'
  'pass-unread': 'until'
  'log-form': string
  'send-form': string
  'lines-form': 'incident' | 'page'
  'send-lines': 'incident' | 'shown'
  timeline: 'text' | 'later' | 'hold'
  pick: string
  'pick-rival': 'incident'
  'log-and-share': 'incident'
  same: 'incident' | 'as'
  'end-form': 'incident'
  'import-preview': 'text'
}

export const plumbingCall = <F extends keyof Plumbing>(
  form: F,
  raw: { readonly [Option in Plumbing[F]]?: string | undefined },
): Call => asCall({ command: 'slo', form, raw: defined(raw) })
