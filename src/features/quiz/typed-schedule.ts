// Tells when the words of a typed /quiz daily or /quiz pause say more than their values.

import type { Raw } from '../../core/call.ts'
import { GuessedName } from '../../core/grammar/subcommand-names.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { namesDay, valuesIn } from '../../values/values.ts'

const EXAMPLE = '/quiz daily 21:00 weekdays'

const CHANGING_WORDS =
  'skip exclude excluding except without no not never out off morning mornings afternoon afternoons evening evenings night nights'.split(
    ' ',
  )

const noSchedule = (text: string): Refusal =>
  new GuessedName('left-over', `I can't fit ${quoted(text)} into a schedule.`, EXAMPLE)

/** A date alone makes no pause of "quiz scores for December". */
export function checkPause(_: Raw, line: string, hasSlash: boolean): void {
  if (!hasSlash && !words(line).includes('pause')) throw noSchedule(line)
}

/** In "quiz us on Mondays at 4pm", the words between the values aren't topics. As a topic, the "skip" of "skip weekends" would leave weekends only. */
export function checkTopics({ topics = '' }: Raw, line: string, hasSlash: boolean): void {
  const isTalk =
    !line.startsWith('daily') || words(topics).some((word) => isStop(word) && !['and', 'all', 'about'].includes(word))
  if (!hasSlash && topics !== '' && isTalk) throw noSchedule(topics)
  if (line.includes('topics=')) return
  const values = valuesIn(topics)
  if (values.some(({ kind }) => kind === 'time'))
    throw new Refusal('too-many', 'I can only post once a day, so give me one time.', EXAMPLE)
  const said = topics.toLowerCase().split(/[\s,]+/)
  if (values.some(namesDay) || said.some((word) => CHANGING_WORDS.includes(word))) throw noSchedule(topics)
}
