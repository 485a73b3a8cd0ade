// The buttons of one reply. A call that is too long for a token is kept in the store before the reply goes out; where that can't be
// done, its button is left out, and the rest is said all the same.

import { type CallPress, decodePress, encodePress, encodeStored, type Press } from '../../../declarations/buttons.ts'
import type { Call } from '../../../declarations/call.ts'
import type { Asker } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import type { Block, Button, Reply } from '../../../declarations/reply.ts'
import { hasMention } from '../../../format/mentions.ts'
import type { StoreBreaker } from '../../../store/lazy-store.ts'
import type { Lookups } from '../read/lookups.ts'

/** Whose call it is, and when it is made. */
type Where = Pick<Asker, 'workspace' | 'now'>

/** Nobody waits longer than this for a button, in milliseconds. */
const PATIENCE_MS = 500

export interface ButtonMaker {
  button(label: string, press: Press): Button | undefined
  token(press: CallPress): string
  /** Whether a call was too long for its token. */
  hasLong(): boolean
  /** Keeps what the buttons of a reply stand for. The same reply, or one without the buttons that could not be kept. */
  keep(reply: Reply): Promise<Reply>
}

export function createButtonMaker(storeBreaker: StoreBreaker, asker: Where): ButtonMaker {
  const long = new Map<string, { readonly hash: string; readonly text: string }>()
  const token = (press: CallPress): string => {
    const short = encodePress(press)
    // A stored call can be deleted with the data of somebody whom it mentions. A token in a posted message can't.
    if (short !== undefined && !hasMention(short)) return short
    const { token: made, hash, text } = encodeStored(press)
    long.set(made, { hash, text })
    return made
  }
  return {
    token,
    button(label, press) {
      if (press.act !== 'take-back') return { label, token: token(press) }
      const made = encodePress(press)
      return made === undefined ? undefined : { label, token: made }
    },
    hasLong: () => long.size > 0,
    async keep(reply) {
      const shown = new Set(long.size === 0 ? [] : reply.blocks.flatMap(tokensOf))
      const needed = new Map([...long].filter(([each]) => shown.has(each)))
      if (needed.size === 0) return reply
      try {
        const { workspace, now } = asker
        await storeBreaker(PATIENCE_MS, async ({ calls }) => {
          for (const { hash, text } of needed.values()) await calls.keep(workspace, hash, text, now.epochMilliseconds)
        })
        return reply
      } catch {
        return { ...reply, blocks: reply.blocks.flatMap((block) => withoutTokens(block, needed)) }
      }
    },
  }
}

const tokensOf = (block: Block): string[] =>
  block.kind === 'buttons'
    ? block.buttons.map(({ token }) => token)
    : block.kind === 'form'
      ? [block.submit, block.open]
      : block.kind === 'file'
        ? (block.instead ?? []).flatMap(tokensOf)
        : []

function withoutTokens(block: Block, lost: ReadonlyMap<string, unknown>): Block[] {
  if (block.kind === 'form') return lost.has(block.submit) ? [] : [block]
  if (block.kind !== 'buttons') return [block]
  const buttons = block.buttons.filter(({ token }) => !lost.has(token))
  return buttons.length > 0 ? [{ ...block, buttons }] : []
}

/** The call that is kept under a hash. Throws a Refusal where there is none any more, or where it can't be looked up in time. */
export async function findStoredCall(lookups: Lookups, { workspace, now }: Where, hash: string): Promise<Call> {
  const text = await lookups.read(({ calls }) => calls.find(workspace, hash, now.epochMilliseconds))
  if (text === undefined && lookups.failure)
    throw new Refusal('not-now', "I can't look up this button right now. Press it again in a minute, or ask again.")
  const press = text === undefined ? undefined : decodePress(text)
  if (press?.act === 'call') return press.call
  throw new Refusal('unknown-button', 'This button has expired. Ask again to get a new one.')
}
