// Makes the buttons of one reply. A call that is too long for a token is stored before the reply goes out. If that fails, the reply goes
// out without that button.

import { hasMention } from '../../lib/format/mentions.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { StoreBreaker } from '../../store/lazy-store.ts'
import type { Asker } from '../asker.ts'
import {
  type CallPress,
  decodePress,
  encodePress,
  encodeStored,
  expiredButton,
  type Press,
  type StoredPress,
} from '../buttons.ts'
import type { Call } from '../call.ts'
import { type Block, type Button, buttonsIn, mapButtons, type Reply } from '../reply.ts'
import type { Lookups } from './lookups.ts'

/** The workspace that a stored call belongs to, and the time at which it's stored or read. */
type Where = Pick<Asker, 'workspace' | 'now'>

/** How long a reply waits for its buttons to be stored. */
const PATIENCE_MS = 500

export interface ButtonMaker {
  button(label: string, press: Press): Button | undefined
  token(press: CallPress): string
  /** From now on, its tokens say that their values may be another channel's figures. */
  markBorrowed(): void
  /** The press behind a token that was made here. */
  pressOf(token: string): CallPress | undefined
  /** Stores the long calls of a reply's buttons. Returns the reply, without those buttons if the store fails. */
  keep(reply: Reply): Promise<Reply>
}

/**
 * Makes the tokens for one reply's buttons, and collects the calls that are too long for a token until `keep` stores them.
 * @param pressed the token that the reply is to. Its call is stored already, and storing it again would always renew it.
 */
export function createButtonMaker(storeBreaker: StoreBreaker, asker: Where, pressed = ''): ButtonMaker {
  const longCalls = new Map<string, { readonly hash: string; readonly text: string }>()
  const presses = new Map<string, CallPress>()
  const storedHashes = new Set<string>()
  let isBorrowed = false

  function encode(press: CallPress): string {
    const short = encodePress(press)
    // A call with a mention is always stored, so that it can be deleted with that person's data. A token in a posted
    // message can't be deleted.
    if (short !== undefined && !hasMention(short)) return short
    const stored = encodeStored(press)
    longCalls.set(stored.token, stored)
    return stored.token
  }

  function tokenFor(press: CallPress): string {
    const token = encode({ ...press, isBorrowed })
    presses.set(token, press)
    return token
  }

  async function keep(reply: Reply): Promise<Reply> {
    if (longCalls.size === 0) return reply
    const shown = new Set(reply.blocks.flatMap(tokensIn))
    const isStored = (hash: string): boolean => storedHashes.has(hash) || pressed.includes(hash)
    const unstored = new Map([...longCalls].filter(([token, { hash }]) => shown.has(token) && !isStored(hash)))
    if (unstored.size === 0) return reply
    try {
      const { workspace, now } = asker
      await storeBreaker(PATIENCE_MS, async ({ calls }) => {
        for (const { hash, text } of unstored.values()) await calls.keep(workspace, hash, text, now.epochMilliseconds)
      })
      for (const { hash } of unstored.values()) storedHashes.add(hash)
      return reply
    } catch {
      return { ...reply, blocks: reply.blocks.flatMap((block) => withoutTokens(block, unstored)) }
    }
  }

  return {
    keep,
    token: tokenFor,
    pressOf: (token) => presses.get(token),
    markBorrowed() {
      isBorrowed = true
    },
    button(label, press) {
      const token = press.act === 'take-back' ? encodePress(press) : tokenFor(press)
      return token === undefined ? undefined : { label, token }
    },
  }
}

function tokensIn(block: Block): string[] {
  if (block.kind === 'form') return [block.submit, block.open]
  if (block.kind === 'file') return (block.instead ?? []).flatMap(tokensIn)
  return buttonsIn(block).map(({ token }) => token)
}

/** A block without the buttons, or the form, whose calls couldn't be stored. */
function withoutTokens(block: Block, lost: ReadonlyMap<string, unknown>): Block[] {
  if (block.kind === 'form') return lost.has(block.submit) ? [] : [block]
  return mapButtons(block, (button) => (lost.has(button.token) ? undefined : button))
}

/** The call that is stored under a hash. Throws a Refusal if it has expired, or if the store doesn't answer in time. */
export async function findStoredCall(
  lookups: Lookups,
  { workspace, now }: Where,
  { hash, digest }: StoredPress,
): Promise<Call> {
  const text = await lookups.read(({ calls }) => calls.find(workspace, hash, now.epochMilliseconds))
  if (text === undefined && lookups.failure)
    throw new Refusal('not-now', "I can't look up this button right now. Press it again in a minute, or ask again.")
  const press = text === undefined ? undefined : decodePress(text)
  if (press?.act === 'call') return { ...press.call, ...(digest && { digest }) }
  throw expiredButton()
}

/** Makes a button. Undefined if the press doesn't fit a token. */
export type MakeButton = (label: string, press: Press) => Button | undefined
