// How the half that keeps the record reads the plain forms for the quiz, a team's terms and a person's time zone.

import { withoutTopic } from '../../../sentences/plain-forms/channel.ts'
import { offeredSchedule } from '../quiz.ts'
import type { Reads } from './form.ts'

export const CHANNEL_READS: Reads = {
  'no more CAP questions in the quiz': ({ topic = '' }, _, readerContext) =>
    offeredSchedule(readerContext.context) ? undefined : withoutTopic(topic, readerContext),
}
