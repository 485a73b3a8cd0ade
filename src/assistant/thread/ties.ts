// Ties a kept reply to what it rests on, so that the language model doesn't get it again once that has changed.

import { hash } from 'node:crypto'
import type { ThreadMessage } from '../../core/platform/history.ts'
import type { Reader } from '../../record/reader.ts'

const RESTS_ON_TALK = 'Rests on the thread: '

function digestUntil(until: number, talk: readonly ThreadMessage[]): string {
  const words = talk.flatMap(({ at, text, forwarded }) => (at <= until ? [at, text, forwarded] : []))
  return hash('sha256', JSON.stringify(words), 'base64url').slice(0, 12)
}

/** Ties a model's words to the messages that it had read, since it may have repeated any of them. */
export function tiedToTalk(words: string, talk: readonly ThreadMessage[]): string {
  const until = Math.max(0, ...talk.map(({ at }) => at))
  return until > 0 ? `${RESTS_ON_TALK}${until} ${digestUntil(until, talk)}\n${words}` : words
}

/** The words of a kept reply, unless a message behind them has been edited or deleted, or can't be read now. */
export function ifTalkUnchanged(reply: string, talk: readonly ThreadMessage[]): string {
  if (!reply.startsWith(RESTS_ON_TALK)) return reply
  const [marker = '', ...words] = reply.slice(RESTS_ON_TALK.length).split('\n')
  const [until, digest] = marker.split(' ')
  return digest === digestUntil(Number(until), talk) ? words.join('\n') : '(An answer from messages that have changed.)'
}

const RESTS_ON_SHARED = 'Rests on shared reviews: '

/** Stands for the other channels and SLOs that a reader gets. Empty if there are none. */
function sharingDigest({ viewer, slos }: Reader): string {
  const places = viewer.readsWorkspace ? [...viewer.open].filter((place) => place !== viewer.place) : []
  const all = [...places, ...slos.flatMap(({ id, place }) => (place === viewer.place ? [] : id))]
  return all.length > 0 ? hash('sha256', all.toSorted().join(' '), 'base64url').slice(0, 12) : ''
}

/** Ties a model's words to what other teams have shared, since they may repeat any of that. */
export function tiedToSharing(words: string, reader: Reader): string {
  const digest = sharingDigest(reader)
  return digest ? `${RESTS_ON_SHARED}${digest}\n${words}` : words
}

export function ifStillShared(reply: string, reader: Reader): string {
  if (!reply.startsWith(RESTS_ON_SHARED)) return reply
  const [digest, ...words] = reply.slice(RESTS_ON_SHARED.length).split('\n')
  return digest === sharingDigest(reader) ? words.join('\n') : "(An answer from reviews that can't be read now.)"
}

/** Marks words that a model wrote after it had seen text that anybody may have planted, which they may repeat. */
export const AFTER_OUTSIDE_TEXT = '(After outside text:) '
