// Ties a kept reply to what it rests on, so that the language model doesn't get it again once that has changed.

import { hash } from 'node:crypto'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { Reader } from '../../features/record/reader.ts'
import { WORKSPACE } from '../../store/audience.ts'

const RESTS_ON_MESSAGES = 'Rests on the thread: '

function digestUntil(until: number, messages: readonly ThreadMessage[]): string {
  const words = messages.flatMap(({ at, text, forwarded }) => (at <= until ? [at, text, forwarded] : []))
  return hash('sha256', JSON.stringify(words), 'base64url').slice(0, 12)
}

/** Ties a model's words to the messages that it had read, since it may have repeated any of them. */
export function tiedToMessages(words: string, messages: readonly ThreadMessage[]): string {
  const until = Math.max(0, ...messages.map(({ at }) => at))
  return until > 0 ? `${RESTS_ON_MESSAGES}${until} ${digestUntil(until, messages)}\n${words}` : words
}

/** The words of a kept reply, unless a message behind them has been edited or deleted, or can't be read now. */
export function ifMessagesUnchanged(reply: string, messages: readonly ThreadMessage[]): string {
  if (!reply.startsWith(RESTS_ON_MESSAGES)) return reply
  const [marker = '', ...words] = reply.slice(RESTS_ON_MESSAGES.length).split('\n')
  const [until, digest] = marker.split(' ')
  return digest === digestUntil(Number(until), messages)
    ? words.join('\n')
    : '(An answer from messages that have changed.)'
}

const RESTS_ON_SHARED = 'Rests on shared reviews: '

const KEY_LENGTH = 4

/** A short key for each of the other channels and SLOs that a reader gets, and one for what has been shared. */
function keysBeyond({ viewer, slos }: Reader, here: string | undefined): string[] {
  if (!viewer.readsWorkspace) return []
  const places = [WORKSPACE, ...viewer.open].filter((place) => place !== here)
  const all = [...places, ...slos.flatMap(({ id, place }) => (place === here ? [] : id))]
  return all.map((id) => hash('sha256', id, 'base64url').slice(0, KEY_LENGTH))
}

/** Ties a model's words to all that it could read beyond its channel, since they may repeat any of that. */
export function tiedToSharing(words: string, reader: Reader): string {
  const keys = keysBeyond(reader, reader.viewer.place).join('')
  return keys ? `${RESTS_ON_SHARED}${keys}\n${words}` : words
}

/** Returns what gives a kept reply's words, unless one of those has closed since. A new channel changes nothing. */
export function stillSharedWith(reader: Reader): (reply: string) => string {
  // The reply may be from another channel, and rest on this one.
  const readable = new Set(keysBeyond(reader, undefined))
  return (reply) => {
    if (!reply.startsWith(RESTS_ON_SHARED)) return reply
    const [marker = '', ...words] = reply.slice(RESTS_ON_SHARED.length).split('\n')
    const keys = marker.match(new RegExp(`.{1,${KEY_LENGTH}}`, 'g')) ?? []
    return keys.every((key) => readable.has(key))
      ? words.join('\n')
      : "(An answer from reviews that can't be read now.)"
  }
}

/** Marks words that a model wrote after it had seen text that anybody may have planted, which they may repeat. */
export const AFTER_OUTSIDE_TEXT = '(After outside text:) '

/** Marks a draft that rests on no internals. It's kept although only its asker has seen it, and only their requests get it. */
export const FOR_OUTSIDERS = '(A draft for outsiders:) '
