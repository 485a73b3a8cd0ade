// What each source of answers offers for a message, and the choice among those offers. It's made once, before anything runs.

import type { Call } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Button, Text } from '../../../core/reply.ts'

type Source = 'command' | 'library' | 'documents' | 'help'

/** What a message is about. `talk` asks Nines nothing. */
export type About = 'nines' | 'team' | 'general' | 'unclear' | 'talk'

export interface SourceOffer {
  readonly source: Source
  /**
   * - `exact`: it has this very question, or the message's own words.
   * - `good`: it covers what was asked.
   * - `fair`: it's better than no answer.
   * - `weak`: it's only worth a button.
   */
  readonly fit: 'exact' | 'good' | 'fair' | 'weak'
  /** Its call lists its guesses with a line on each, which is better than "I don't know". */
  readonly lists?: boolean
  /** Gives its answer. */
  readonly call: Call
  /** For when it doesn't lead, the best first. */
  buttons(context: Context): readonly (Button | undefined)[]
  /** Says what those are for, under a reply that asks something else. */
  readonly hint?: Text | undefined
  /** The documents that they open, for the JSON answer. */
  readonly documents?: readonly object[]
}

/** What a reply says of the sources that didn't answer. */
export interface Alternatives {
  readonly offers: readonly SourceOffer[]
  /** A sentence on what couldn't be searched. */
  readonly gap?: string | undefined
}

/** The sources that such a message is meant for, in the order that breaks a tie. The architecture page has the same table. */
const MEANT_FOR: Readonly<Record<About, readonly Source[]>> = {
  nines: ['command', 'help'],
  team: ['command', 'documents', 'library'],
  general: ['library', 'command'],
  unclear: ['command', 'library', 'documents', 'help'],
  talk: [],
}

const FITS: readonly SourceOffer['fit'][] = ['exact', 'good', 'fair', 'weak']
const WEAK = FITS.indexOf('weak')

/**
 * The best fit is the `lead`, if it's good enough, and the `others` are worth a button, the best first.
 * If the message isn't meant for a source, its offer counts one step less, unless it's exact.
 */
export function choose<T extends Pick<SourceOffer, 'source' | 'fit' | 'lists'>>(
  about: About,
  offers: readonly T[],
): { lead: T | undefined; others: readonly T[] } {
  const order = [...new Set([...MEANT_FOR[about], ...MEANT_FOR.unclear])]
  // 0 is the best.
  function rankOf({ source, fit }: T): number {
    if (fit === 'exact' || MEANT_FOR[about].includes(source)) return FITS.indexOf(fit)
    return about === 'talk' ? WEAK + 1 : FITS.indexOf(fit) + 1
  }
  const sorted = offers.toSorted((a, b) => rankOf(a) - rankOf(b) || order.indexOf(a.source) - order.indexOf(b.source))
  // If no fit is good enough, a source that the message is meant for may still lead with a list of its nearest matches.
  const lead =
    sorted.find((offer) => rankOf(offer) < WEAK) ??
    sorted.find(({ lists, source }) => lists && MEANT_FOR[about].includes(source))
  // Nearly any question shares a few words with some help entry.
  const isStray = ({ source, fit }: T): boolean => source === 'help' && fit === 'weak' && about !== 'nines'
  const isWorthButton = (offer: T): boolean =>
    (rankOf(offer) <= WEAK && !isStray(offer)) || (!lead && about !== 'talk')
  return { lead, others: sorted.filter((offer) => offer !== lead && isWorthButton(offer)) }
}
