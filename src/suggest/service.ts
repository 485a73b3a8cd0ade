// What a message calls the team's service. It's only proposed as the name of the SLO that logging needs.

import { isCommonWord } from '../values/outage/vocabulary.ts'
import type { Setting } from './setting.ts'

const BEFORE = new Set(['under', 'against', 'called', 'is', 'on', 'for'])
const SKIPPED = new Set(['the', 'our', 'a', 'service'])
const NO_NAME = new Set(
  'record books ledger log slo sla target budget calendar rolling supposed called three four five'.split(' '),
)
const LONGEST = 30

/** From a message that states the SLO, or asks to log the incident. */
export function serviceIn({ parts, message }: Setting): string | undefined {
  if (!parts.some(({ kind }) => kind === 'slo' || kind === 'log')) return undefined
  const words = (message.own.match(/[\p{L}\d][\p{L}\d_-]*/gu) ?? []).filter((word) => !SKIPPED.has(word.toLowerCase()))
  const low = words.map((word) => word.toLowerCase())
  const named = words.filter((word, at) => {
    const isPlaced = BEFORE.has(low[at - 1] ?? '') || ['slo', 'target'].includes(low[at + 1] ?? '')
    return (
      isPlaced && /^\p{L}/u.test(word) && word.length <= LONGEST && !NO_NAME.has(low[at] ?? '') && !isCommonWord(word)
    )
  })
  return named[1] ? undefined : named[0]
}
