// The marks on a kept reply. They tie it to the messages, channels and documents that it rests on, so that the language model doesn't
// get it again once one of those has changed, and they keep its unchecked figures from backing a later answer.

import { hash } from 'node:crypto'
import type { ThreadMessage } from '../../core/platform/history.ts'
import { compact } from '../../core/reply.ts'
import { NOT_REMEMBERED, versionOf } from '../../features/documents/document.ts'
import { type Corpus, documentIn } from '../../features/documents/readable.ts'
import { markedAsSeries } from '../../features/prometheus/series.ts'
import type { Reader } from '../../features/record/reader.ts'
import { maskSecrets } from '../../lib/format/secrets.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { RESTS_ON } from '../../store/deletion/copies.ts'
import type { CheckedText } from '../check/check.ts'

/** Marks words that a model wrote after it had seen text that anybody may have planted, which they may repeat. */
export const AFTER_OUTSIDE_TEXT = '(After outside text:) '
/** Marks a draft that rests on no internals. It's kept although only its asker has seen it, and only their requests get it. */
export const FOR_OUTSIDERS = '(A draft for outsiders:) '
const RESTS_ON_MESSAGES = 'Rests on the thread: '
const RESTS_ON_SHARED = 'Rests on shared reviews: '
const KEY_LENGTH = 4

function digestUntil(until: number, messages: readonly ThreadMessage[]): string {
  const words = messages.flatMap(({ at, text, forwarded }) => (at <= until ? [at, text, forwarded] : []))
  return hash('sha256', JSON.stringify(words), 'base64url').slice(0, 12)
}

/** A short key for each of the other channels and SLOs that a reader gets, and one for what has been shared. */
function keysBeyond({ viewer, slos }: Reader, here: string | undefined): string[] {
  if (!viewer.readsWorkspace) return []
  const places = [WORKSPACE, ...viewer.open].filter((place) => place !== here)
  const all = [...places, ...slos.flatMap(({ id, place }) => (place === here ? [] : id))]
  return all.map((id) => hash('sha256', id, 'base64url').slice(0, KEY_LENGTH))
}

/**
 * Puts a line above a model's words for each kind of thing that they may repeat: the messages that it had read, all that it could read
 * beyond its channel, and documents. Those lines come first, since a long reply loses its end.
 */
export function withTies(
  words: string,
  messages: readonly ThreadMessage[],
  versions: readonly string[],
  reader: Reader,
): string {
  const until = Math.max(0, ...messages.map(({ at }) => at))
  const keys = keysBeyond(reader, reader.viewer.place).join('')
  const ties = compact([
    until > 0 && `${RESTS_ON_MESSAGES}${until} ${digestUntil(until, messages)}`,
    keys && `${RESTS_ON_SHARED}${keys}`,
    versions.length > 0 && `${RESTS_ON}${versions.join(' ')}`,
  ])
  return [...ties, words].join('\n')
}

/** Takes a tie off the top of a reply. If it no longer holds, the whole reply gives way to the substitute. */
function untie(reply: string, prefix: string, holds: (tie: string) => boolean, substitute: string): string {
  if (!reply.startsWith(prefix)) return reply
  const [tie = '', ...lines] = reply.slice(prefix.length).split('\n')
  return holds(tie) ? lines.join('\n') : substitute
}

/** Returns what gives a kept reply's words, unless a message behind them has changed or a channel has closed. A new channel is fine. */
export function ifUnchangedFor(reader: Reader): (reply: string, messages: readonly ThreadMessage[]) => string {
  // The reply may be from another channel, and rest on this one.
  const readable = new Set(keysBeyond(reader, undefined))
  const isStillShared = (keys: string): boolean =>
    (keys.match(new RegExp(`.{1,${KEY_LENGTH}}`, 'g')) ?? []).every((key) => readable.has(key))
  return (reply, messages) => {
    function hasSameMessages(tie: string): boolean {
      const [until, digest] = tie.split(' ')
      return digest === digestUntil(Number(until), messages)
    }
    const words = untie(reply, RESTS_ON_MESSAGES, hasSameMessages, '(An answer from messages that have changed.)')
    return untie(words, RESTS_ON_SHARED, isStillShared, "(An answer from reviews that can't be read now.)")
  }
}

/** A kept reply as the model may see it now, and the versions that those words rest on. */
export function ifStillReadable(reply: string, corpus: Corpus): { words: string; versions: string[] } {
  const { markers = [], words = [] } = Object.groupBy(reply.split('\n'), (line) =>
    line.startsWith(RESTS_ON) ? 'markers' : 'words',
  )
  const versions = markers.flatMap((line) => line.slice(RESTS_ON.length).split(' '))
  const isReadable = (version: string): boolean => {
    const document = documentIn(corpus, version.split(':')[0])
    return document !== undefined && versionOf(document) === version
  }
  if (!versions.every(isReadable)) return { words: NOT_REMEMBERED, versions: [] }
  return { words: versions.length > 0 ? maskSecrets(words.join('\n')) : reply, versions }
}

/** Matches a figure, except as a part of a longer number or of a time. */
function wholeFigure(figure: string): RegExp {
  const before = /^\d/.test(figure) ? '(?<!\\d[.,:]?)' : ''
  const after = /\d$/.test(figure) ? '(?!\\d)' : ''
  return new RegExp(`${before}${RegExp.escape(figure)}${after}`, 'g')
}

/** The words as their thread keeps them. An unchecked figure goes, so that it isn't backed next time by having been said before. */
export function wordsToKeep(
  words: string,
  { unbacked, hasSeries }: Pick<CheckedText, 'unbacked'> & { readonly hasSeries?: boolean | undefined },
): string {
  const kept = unbacked
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, figure) => text.replace(wholeFigure(figure), '(unchecked)'), words)
  return hasSeries ? markedAsSeries(kept) : kept
}

/** Marks the figures that a model knew by itself, such as a product's limit, as in "⟦10 GB⟧". It reads them again, but they back nothing. */
export function markUnbacked(words: string, figures: readonly string[]): string {
  if (figures.length === 0) return words
  const longestFirst = figures.toSorted((a, b) => b.length - a.length)
  return words.replace(new RegExp(longestFirst.map((each) => wholeFigure(each).source).join('|'), 'g'), '⟦$&⟧')
}

export const withoutMarks = (text: string): string => text.replace(/[⟦⟧]/g, '')

/** Puts "…" in place of each figure that is marked as in "⟦10 GB⟧", even if the reply was cut inside it. */
export const withoutUnbacked = (text: string): string => text.replace(/⟦[^⟦⟧]*⟧|⟦\S*|\S*⟧/g, '…')
