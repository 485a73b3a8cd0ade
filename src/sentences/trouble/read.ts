// Reads the trouble that a message tells of, for the question whether it's an outage.

import type { Context } from '../../core/context.ts'
import { unlessBug } from '../../core/refusals.ts'
import { entriesToKeep } from '../../features/incidents/entries/parse/labels.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { hasTime, targetsIn, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning } from '../meanings/review.ts'
import { saysNotOver } from './not-over.ts'
import { findRecovery, lengthBeforeRecovery } from './recovery.ts'
import { respelled } from './respell.ts'
import { openScene, type Scene } from './scene.ts'
import { splitMessage } from './split.ts'
import { findTrouble, isPresent, tellsOfTrouble } from './trouble.ts'

/** The sentence of a message that tells of an outage by nothing but its day. */
export function sentenceWithOnlyDay(stated: string): string | undefined {
  const isOfOutage = (sentence: string): boolean =>
    valuesIn(sentence)
      .map(({ kind }) => kind)
      .join() === 'day' && chanceOfMeaning(sentence, ['outage', 'start']) >= 0.9
  return sentencesOf(stated).find(isOfOutage)
}

/** Undefined if the message can't be about an outage. */
export async function sceneOf(text: string, context: Context): Promise<Scene | undefined> {
  const split = splitMessage(respelled(withoutMentions(text), context))
  const { readOnly, conversation } = context.asker
  if (readOnly) return undefined
  // A question about a term doesn't wait for the store.
  if (split.stated === '' && !context.thread.review && context.library.asksMeaning(text)) return undefined
  const isTrouble = split.asksToLog || tellsOfTrouble(split.stated) || lengthBeforeRecovery(split.stated) !== undefined
  if (isTrouble && targetsIn(text).length === 0) return openScene(text, split, context)
  // Terms and sums have to work while the store is down.
  const mayBeginOne = targetsIn(text).length > 0 && sentenceWithOnlyDay(split.stated) !== undefined
  const mayHaveReview = conversation && (isTrouble || mayBeginOne || !context.store.isEmpty?.())
  return mayHaveReview ? openScene(text, split, context).catch(unlessBug) : undefined
}

/** For words that are kept as they are: trouble, if they say that the thread's outage isn't over. */
export async function readRelapse(text: string, context: Context): Promise<Finding[]> {
  const scene = isPresent(text) && !hasTime(text) ? await sceneOf(text, context) : undefined
  const found = scene && scene.incidents.length > 0 ? await findTrouble(scene) : []
  return found.filter(({ kind }) => kind === 'trouble')
}

/** Only the trouble that a message tells of, for one that is answered as something else, such as a pasted alert. */
export async function readTrouble(text: string, context: Context): Promise<Finding[]> {
  const scene = await sceneOf(text, context)
  if (!scene || targetsIn(text).length > 0) return []
  const recovery = await findRecovery(scene)
  return recovery.length === 0 && tellsOfTrouble(scene.stated) ? findTrouble(scene) : recovery
}

/** For a labelled line or a pasted timeline, which is kept as it is. */
export async function readTroubleInLine(text: string, context: Context): Promise<Finding[]> {
  const entries = entriesToKeep(text)
  // A pasted timeline has no labels.
  const entry = entries.at(-1) ?? { kind: 'timeline', text: text.trim().split('\n').at(-1) ?? '' }
  if (['cause', 'fix', 'tried'].includes(entry.kind) && saysNotOver(entry.text)) return readRelapse(entry.text, context)
  if (!isPresent(entry.text) || !['impact', 'note', 'timeline'].includes(entry.kind)) return []
  // Events are told in the present tense too, so one with a time only counts if it's a relapse.
  const isAlone = entries.length === 1 && !hasTime(entry.text)
  return isAlone || cuesOf(entry.text).comesBack ? readTrouble(entry.text, context) : []
}
