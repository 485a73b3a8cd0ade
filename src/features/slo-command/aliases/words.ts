// The verbs and the slots that the aliases of /slo share.

import { ADD, EDIT, HELP, REMOVE, SHOW, type Slot, slot, TURN_OFF, TURN_ON, wordOf } from '../../../core/alias.ts'
import { findName, nameKey } from '../../../values/slo-names.ts'
import { ENDED_WORDS } from '../../incidents/typed.ts'

export const DONE = [...ENDED_WORDS, 'done', 'complete', 'completed', 'finish', 'finished']
export const START = ['start', 'declare', 'begin']
export const SET = ['set', ...ADD]
export const CLEAR = [...REMOVE, ...TURN_OFF, 'clear', 'reset', 'unset', 'none']
const VERBS = [
  ...[HELP, SHOW, SET, EDIT, CLEAR, TURN_ON, DONE, START].flat(),
  ...'reopen assign due link note history undo search random schedule time answer next stats score'.split(' '),
]

export const SLO = slot(
  (text, { names }) =>
    findName(
      text,
      names.map((name) => ({ name, key: nameKey(name) })),
    ) !== undefined,
)
export const unlessSlo = ({ fits }: Slot): Slot => slot((text, known) => fits(text, known) && !SLO.fits(text, known))
export const NUMBER = slot((text) => /^#?\d{1,9}$/.test(text))
/** Before a text, it may be an incident's number or the first word. */
export const SMALL_NUMBER = slot((text) => /^\d{1,2}$/.test(text))
/** Text that is stored needn't begin with a capital, but a verb before it never does. "Add retries" is all text. */
export const SETS = slot((text) => SET.includes(text))
/** In "add a canary", the verb belongs to the sentence. */
export const OWN_TEXT = slot(
  (text) => !['a', 'an', 'the', 'up', 'more', 'some'].includes(text.split(/\s/, 1)[0] ?? ''),
)
export const QUOTED = slot((text) => /^"[^"]+"$/.test(text))
export const VERB = unlessSlo(wordOf(VERBS))
