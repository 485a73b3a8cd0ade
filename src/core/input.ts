// What reaches the bot: a message, a command, a press or a form.

import { countText } from '../lib/format/numbers.ts'
import { LONGEST_PASTE, LONGEST_TEXT } from '../lib/format/text.ts'
import { Refusal } from '../lib/refusal.ts'
import { badButton, decodePress, type Press, type StoredPress } from './buttons.ts'
import { asCall, type ForeignCall, homeCall, type Raw } from './call.ts'
import type { TextFile } from './context.ts'
import type { SentFile } from './platform/download.ts'

/** What reached the bot. `command` is a typed command, `say` a message addressed to it, `call` named options. */
export type Input = (
  | { readonly say: string; readonly edited?: true }
  | { readonly command: string }
  | {
      readonly call: ForeignCall
      /** Everybody in the conversation sees the reply. */
      readonly isPublic?: true
    }
  | { readonly explain: string }
  | { readonly press: string; readonly on: 'private' | 'public' }
  | { readonly fill: string; readonly values: Raw }
) & { readonly files?: readonly SentFile[] }

export const readableFiles = ({ files = [] }: Input): readonly TextFile[] => files.filter((file) => 'text' in file)

const PASTE_LINES = 10

/** Throws a Refusal for input past the limit. An answer to only its first part could be wrong. */
export function checkLength(input: Input): void {
  if (!valuesOf(input).some((value) => typeof value === 'string' && isTooLong(value))) return
  throw new Refusal(
    'over-limit',
    `That's too long, so I haven't read it. I can take ${countText(LONGEST_TEXT)} characters, or ${countText(LONGEST_PASTE)} in a paste of ${PASTE_LINES} lines or more.`,
  )
}

function valuesOf(input: Input): unknown[] {
  if ('call' in input) return Object.values(input.call.raw)
  return Object.values('fill' in input ? { ...input.values, token: input.fill } : input)
}

function isTooLong(text: string): boolean {
  if (text.length <= LONGEST_TEXT) return false
  return text.length > LONGEST_PASTE || text.split('\n').length < PASTE_LINES
}

export type Pressed = Exclude<Input, { say: string } | { command: string }>

/**
 * Decodes any input that isn't text (a button, a form, named options or a menu item) into its call and what to do with
 * that. A call that was too long for its button comes back as a reference (`kept`). Throws a Refusal for a bad token.
 */
export function parsePress(input: Pressed): Press | StoredPress {
  if ('call' in input) return { act: 'call', call: asCall(input.call) }
  if ('explain' in input) return { act: 'call', call: homeCall('explain', { text: input.explain }) }
  if ('press' in input) return decodePress(input.press)
  const press = decodePress(input.fill)
  const act = press.act === 'kept' ? press.as : press.act
  if (act === 'call' || act === 'answer') return press
  throw badButton('form')
}

export const EDIT_NOT_USED =
  "I haven't used your edit, so my answer is still for the old text. Send me the correction as a new message."

/** Undefined for a button, a form or a menu. */
export function messageOf(input: Input): string | undefined {
  if ('say' in input) return input.say
  return 'command' in input ? input.command : undefined
}

/** Whether the input is a message that begins with no slash. */
export const isSentence = (input: Input): boolean => messageOf(input)?.trimStart().startsWith('/') === false
