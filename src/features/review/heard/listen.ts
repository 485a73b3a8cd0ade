// Reads the thread that a question was asked in, and makes an offer of what its people said. Nothing is stored here.

import type { Context } from '../../../declarations/context.ts'
import type { Heard } from '../../../declarations/domain/heard.ts'
import type { Recent } from '../../../declarations/history.ts'
import { toNumber } from '../../../math/rational.ts'
import type { Phase } from '../../../store/schema.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { mentionsIn } from '../../../values/slo-names.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { shareAsRatio } from '../../slo/phases.ts'
import type { SlotTexts } from '../facts/slots.ts'
import { isUnderReview } from '../facts/told-outage.ts'
import { type Item, itemsOf } from '../imports/message-quotes.ts'
import { readWithModel, roomForItems, sizeForModel } from '../imports/model-reading.ts'
import { instantText, likeliestOutage, pickedProposals, pickFor, scopeOf } from '../imports/picked.ts'
import type { ImportPreview } from '../imports/preview.ts'
import type { IncidentFact } from '../imports/stated-facts.ts'
import type { Review } from '../record/review.ts'

export interface Findings {
  readonly items: readonly Item[]
  readonly heard: Heard
  readonly offer: ImportPreview
  /** The thread is about an outage, whether or not the question is. */
  readonly isOutage: boolean
  /** Some of its messages couldn't be read. */
  readonly isPart: boolean
}

/** From this chance on, a question about the budget at large counts the thread's outage. */
const IS_OUTAGE = 0.75

/** The slots of a language model's phases: those of the first, and then one set for each relapse or change of the share. */
function slotsOfPhases(phases: readonly Phase[], review: Review): SlotTexts[] {
  return phases.map((phase, nth) => {
    const { startsAt, endsAt, shareOf } = phase
    const slot = nth === 0 ? 'start' : phases[nth - 1]?.endsAt === startsAt ? 'since' : 'relapse'
    const goesOn = phases[nth + 1]?.startsAt === endsAt
    const share = `${exact(100 * toNumber(shareAsRatio(phase)))}%${shareOf ? ` of ${shareOf}` : ''}`
    return {
      [slot]: instantText(startsAt, review),
      share,
      end: endsAt && !goesOn ? instantText(endsAt, review) : undefined,
    }
  })
}

/** A model reads better than the picker, and can do phases. If it fails or has no room, the picker's findings stand. */
export async function withModelReading(found: Findings, review: Review, { model }: Context): Promise<Findings> {
  const { items, heard, offer } = found
  const reading =
    model &&
    sizeForModel(items) <= roomForItems(model) &&
    (await readWithModel(items, review, model, { isOptional: true, words: model.mayWrite }))
  if (!reading) return found
  const times = reading.facts.find((fact) => fact.what === 'times')
  const [first, ...later] = slotsOfPhases(times?.phases ?? [], review)
  const isUntold =
    times?.isShareUntold && !later[0] && !heard.shares.some(({ percent, source }) => percent === 100 && source)
  const slots = isUntold ? { ...first, share: undefined } : first
  const outage: readonly IncidentFact[] = slots ? [{ what: 'heard', slots, later }] : (offer.facts ?? [])
  const facts = [...outage, ...reading.facts.filter(({ what }) => what !== 'times')]
  return {
    ...found,
    isOutage: found.isOutage || slots !== undefined,
    heard: slots ? { ...heard, phases: undefined, mayBeReversed: false } : heard,
    offer: { ...offer, facts: found.isPart ? [] : facts, proposals: reading.proposals },
  }
}

/** @param named the service that the question names */
export async function listen(
  { messages, missing }: Recent,
  review: Review,
  context: Context,
  named?: string,
): Promise<Findings> {
  const items = await itemsOf(messages)
  const heard = await pickFor(items, review, context)
  const { thread } = context
  // Two messages are too few for the picker, but "checkout is down since 19:40" is clear enough. A whole story in one is left to a model.
  const [start] = heard.starts
  const isPlainReport =
    start?.isTyped && start.source === heard.report && mentionsIn(start.source.text, await loadSlos(context))[0]
  const isOutage =
    Boolean(isPlainReport && (heard.ends[0]?.source !== start.source || !context.model) && items.length <= 3) ||
    (heard.chance >= IS_OUTAGE && heard.report !== undefined) ||
    thread.wasHeard === true ||
    isUnderReview(review, thread)
  const isPart = missing !== undefined
  const offer: ImportPreview = {
    facts: isPart ? [] : [likeliestOutage(heard, review)],
    proposals: await pickedProposals(items, isOutage ? { ...heard, chance: 1 } : heard, review),
    scope: await scopeOf(items, heard, review, context, named),
    // Catching up still has to read what was left out.
    ...(!isPart && { until: Math.max(...messages.map(({ at, editedAt = at }) => editedAt)) }),
  }
  return { items, heard, offer, isOutage, isPart }
}
