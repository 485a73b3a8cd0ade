// Asks on a card which burn its outage was, if Prometheus has several that fit.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { asChoices, type Block, buttons, text } from '../../../core/reply.ts'
import { timeText } from '../../../values/time-text.ts'
import type { ReadContext, Reader } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { burnOptions } from '../../slos/measured/match.ts'
import type { Cost } from '../cost.ts'

const MOST_OFFERED = 4

export function burnChoice(
  costs: readonly Cost[],
  { context, clock }: Reader<ReadContext & Pick<Context, 'button'>>,
): Block[] {
  const { incidents: [incident] = [], fitting = [] } = costs.find((each) => each.fitting?.[1]) ?? {}
  if (!incident) return []
  const choices = fitting
    .slice(-MOST_OFFERED)
    .map((burn) =>
      context.button(
        timeText(burn.from, clock),
        sloCall('edit', { incident: shownRefOf(incident), ...burnOptions(burn) }),
      ),
    )
  return [
    text(`Prometheus has ${fitting.length} burns that fit. When did this one begin?`),
    ...buttons(asChoices(choices)),
  ]
}
