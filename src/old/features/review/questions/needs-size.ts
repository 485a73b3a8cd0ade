// Refuses a calculation that would have to use a model's guess of an outage's length or share.

import { type SeenPhase, seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { listText } from '../../../../format/text.ts'
import { chatSizeOf } from '../../slo/seen.ts'
import type { Review } from '../record/review.ts'

type Figure = 'length' | 'share'

const isOneValue = (range: readonly [number, number] | undefined): boolean =>
  range !== undefined && range[0] === range[1]

const HAS: Record<Figure, (phase: SeenPhase) => boolean> = {
  length: ({ length, isPartial }) => isOneValue(length) && !isPartial,
  share: ({ share }) => isOneValue(share),
}

const WORDS: Record<Figure, string> = { length: 'how long it lasted', share: 'what share of requests failed' }

/** Throws a Refusal unless people have seen or stated one value for each of these figures. */
export function checkSizeKnown(
  { incidents, clock }: Pick<Review, 'incidents' | 'clock'>,
  needed: readonly Figure[],
): void {
  const sizes = compact(
    incidents.map((each) => (each.failed ? undefined : chatSizeOf(each, clock.now.epochMilliseconds))),
  )
  const phases = sizes.flatMap((size) => size.phases.map(seenPhase))
  const missing = needed.filter((figure) => !phases.every(HAS[figure]))
  if (missing.length === 0) return
  const words = listText(missing.map((figure) => WORDS[figure]))
  throw new Refusal('missing', `I can't tell without knowing ${words}.`, '/slo edit U1 14:00-14:30 20%')
}
