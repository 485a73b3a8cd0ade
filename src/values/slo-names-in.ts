// Finds the names of SLOs in a text.

import { isStop } from '../lib/search/words.ts'
import { neighboursOf, standsAsName, standsAsNoun, standsAsReported } from './outage/name-place.ts'
import { isCommonWord } from './outage/vocabulary.ts'
import { wordSet } from './scan/words-beside.ts'
import { findName, isOfService, mentionsIn, nameKey, type SloName } from './slo-names.ts'
import type { TextRange } from './types.ts'

/** People ask Nines for things in these words. Any other name means its SLO wherever it stands. */
const REQUEST_WORDS = wordSet(
  'show status left set add save log end back edit remove delete forget list deploy release ship policy weekly postmortem report export import all last slo budget outage outages incident incidents undo help',
)

function isJoinedToName(mentions: readonly TextRange[], at: number, text: string): boolean {
  const areJoined = (first?: TextRange, second?: TextRange): boolean =>
    !!first && !!second && ['and', 'or', 'vs'].includes(text.slice(first.to, second.from).trim())
  return areJoined(mentions[at - 1], mentions[at]) || areJoined(mentions[at], mentions[at + 1])
}

/** Where a sentence names SLOs. A word of a request has to stand where a name would, and "count" is never a slip for "mount". */
export function sloNamesIn(text: string, slos: readonly SloName[]): readonly TextRange[] {
  const mentions = mentionsIn(text, slos)
  return mentions.filter((range, at) => {
    const word = nameKey(text.slice(range.from, range.to))
    const slo = findName(word, slos)
    if (!slo || (slo.key !== word && !isOfService(slo, word))) return !isCommonWord(word)
    if (!REQUEST_WORDS.has(word) && !isStop(word)) return true
    if (isJoinedToName(mentions, at, text)) return true
    return standsAsName(neighboursOf(text, range))
  })
}

/**
 * The same for a report of trouble. Among all teams' names many are everyday words, and one that's only mentioned mustn't hold its team,
 * or take the report from the channel's own SLO.
 */
export function reportedNamesIn(text: string, slos: readonly SloName[]): readonly TextRange[] {
  const mentions = sloNamesIn(text, slos)
  const hasOwn = slos.some(({ isOthers }) => !isOthers)
  return mentions.filter((range, at) => {
    if (!findName(text.slice(range.from, range.to), slos)?.isOthers || isJoinedToName(mentions, at, text)) return true
    const around = neighboursOf(text, range)
    return !standsAsNoun(around) && (!hasOwn || standsAsReported(around))
  })
}
