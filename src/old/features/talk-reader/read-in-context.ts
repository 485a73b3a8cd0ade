// Reads talk for the old record, with the times of Prometheus' burns.

import { burnTimesText } from '../../../assistant/talk/reading/burn-times.ts'
import type { Said } from '../../../assistant/talk/reading/items.ts'
import * as reading from '../../../assistant/talk/reading/read.ts'
import type { Context } from '../../declarations/context.ts'

export interface Reader extends Pick<reading.Reader, 'model' | 'wanted' | 'clock'> {
  readonly context: Context
}

export function readTalk(
  record: Parameters<typeof reading.readTalk>[0],
  earlier: readonly Said[],
  fresh: readonly Said[],
  { context, ...reader }: Reader,
): ReturnType<typeof reading.readTalk> {
  return reading.readTalk(record, earlier, fresh, {
    ...reader,
    asker: context.asker,
    burnTimes: (slos, messages) => burnTimesText(slos, messages, reader.clock.zone, context),
  })
}
