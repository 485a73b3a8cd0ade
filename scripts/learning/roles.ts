// Training data for the role of each value in a review's messages, from the marks in `training/reviews/said`.

import { tokensOf } from '../../src/english/tagger/features.ts'
import type { Told, ValueRole } from '../../src/english/tagger/roles.ts'
import {
  isWithin,
  roleInPart,
  roleValuesIn,
  SENSES,
  VALUE_ROLES,
  valueFeatures,
} from '../../src/english/tagger/roles.ts'
import type { ChatValue } from '../../src/values/scan/chat-words.ts'
import type { Marked } from './parts.ts'
import type { Dataset, Example } from './train.ts'

/** What a thread has been told after a value with this role. */
function toldAfter(told: Told, role: ValueRole, value: ChatValue): Told {
  if (role === 'none' || role === 'step') return told
  const time = (role === 'start' || role === 'end') && value.kind === 'time' && { [role]: value.minutes }
  const isRelapse = role === 'relapse'
  const filled = [...told.filled.filter((slot) => !(isRelapse && slot === 'end')), role]
  return { ...told, filled, last: role, ...time, ...(isRelapse && { end: undefined }) }
}

/** @param threads a file without threads has each of its lines by itself */
export function roleDatasets(threads: readonly (readonly Marked[])[]): [Dataset, Dataset] {
  const [roles, senses]: [Example[], Example[]] = [[], []]
  for (const thread of threads) {
    let told: Told = { filled: [] }
    for (const { text, marks, exceptions } of thread) {
      const [tokens, values, before] = [tokensOf(text), roleValuesIn(text), thread[1] && told]
      const senseOf = (value: ChatValue): string => exceptions.find((each) => isWithin(value, each))?.sense ?? 'plain'
      for (const [nth, value] of values.entries()) {
        const mark = marks.find((each) => isWithin(value, each))
        const sense = senseOf(value)
        const others = values.filter((each) => mark && isWithin(each, mark) && senseOf(each) === sense)
        const role = mark ? roleInPart(mark.kind, value, others) : 'none'
        const features = valueFeatures(tokens, values, nth, before)
        roles.push({ features, label: sense === 'none' ? 0 : VALUE_ROLES.indexOf(role) })
        if (role !== 'none') senses.push({ features, label: SENSES.indexOf(sense as (typeof SENSES)[number]) })
        if (sense === 'plain' || sense === 'fine') told = toldAfter(told, role, value)
      }
      for (const { kind, detail } of marks) {
        if (kind === 'end' || detail === 'now') told = { ...told, isRunning: kind !== 'end' }
        if (kind === 'share') told = { ...told, filled: [...told.filled, kind] }
      }
    }
  }
  const training = { least: 2, rounds: 14, rate: 0.12, decay: 1e-3, dropout: 0.3 }
  return [
    { examples: roles, training: { ...training, classes: VALUE_ROLES.length, most: 30_000 } },
    { examples: senses, training: { ...training, classes: SENSES.length, most: 8000 } },
  ]
}
