// Reads two targets that are to be compared: "99.9 vs 99.95".

import { availabilityCall, type Call } from '../../../core/call.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { blankOut, targetsIn, typedTarget } from '../../../values/values.ts'

const COMPARING_WORDS = ['compare', 'vs', 'versus']
const DAY_SECONDS = 86_400

/** The call that shows two targets side by side, if a text has no other value but a window. */
function comparisonIn(text: string): Call | undefined {
  const targets = targetsIn(`SLO ${text}`)
  const others = scan(text).filter((value) => !targets.some((each) => each.text === value.text))
  if (targets.length !== 2 || others.length > 1) return undefined
  const [target, versus] = targets.map(typedTarget)
  const [window] = others
  const isWindow = !window || window.kind === 'period' || (window.kind === 'length' && window.value >= DAY_SECONDS)
  return isWindow ? availabilityCall('compare', { target, versus, window: window?.text }) : undefined
}

/** The same if the line says nothing else. "99.85 vs an SLO of 99.9" says what was reached. */
export function bareComparisonIn(values: string): Call | undefined {
  if (!words(values).some((word) => COMPARING_WORDS.includes(word))) return undefined
  const said = words(blankOut(values, scan(values)))
  return said.every((word) => COMPARING_WORDS.includes(word) || isStop(word)) ? comparisonIn(values) : undefined
}
