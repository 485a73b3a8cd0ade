// Puts the times and lengths that only the scanner of chat knows into figures, so that "half ten" is 10:30 by every route.
//
// Each of the two scanners has weights that were trained on it, so they can't be one. The plain one reads what this spells instead.

import { timeOfDayText } from '../clock-time.ts'
import { ZONE_NAME } from '../time-zones.ts'
import { type ChatValue, chatValuesIn } from './chat.ts'
import { withoutHedges, wordSet, wordsBefore, wordsOf } from './chat-words.ts'
import { compile } from './patterns.ts'
import type { Respelling } from './respell.ts'
import { scan } from './scan.ts'

/** A text without one of these has nothing to spell, which spares most texts the second scanner. */
const SPOKEN = wordSet(
  'half quarter quarters past clock oclock ish hrs hs morning afternoon evening night hour hours five ten twenty',
)
const ONLY_IN_TIMES = wordSet('half past clock oclock :')
/** Without such a word, "ten to five" is only a time after one of these. */
const BEFORE_TIME = wordSet('at since from until till til between')
/** "10 to 15 minutes" has no single figure, so whoever reads it has to ask. */
const SPANS = wordSet('to or')

function spellTime(value: Extract<ChatValue, { kind: 'time' }>, text: string): string | undefined {
  const { minutes, mayBePm, zone, edge, from, text: written } = value
  const isCued = edge !== undefined || BEFORE_TIME.has(withoutHedges(wordsBefore(text, from))[0] ?? '')
  const isPlainTime = wordsOf(written).some((word) => ONLY_IN_TIMES.has(word))
  // "Since 1600 hrs" may be a length, and is asked about.
  const mayBeLength = !isPlainTime && scan(written)[0]?.text === written
  if (!(isCued || isPlainTime) || mayBeLength || scan(written)[0]?.kind === 'time') return undefined
  // An abbreviation stays, because it may stand for several zones.
  const zoneText = compile(`(?<= )${ZONE_NAME}$`, 'i').exec(written)?.[0] ?? zone
  const clock = timeOfDayText(minutes)
  return [mayBePm ? clock.replace(/^0/, '') : clock, zoneText].filter(Boolean).join(' ')
}

function spellLength({ seconds, relation, text: written }: Extract<ChatValue, { kind: 'length' }>): string | undefined {
  const said = wordsOf(written)
  const isSpan = said.some((word) => SPANS.has(word)) || /\d ?[-–] ?\d/.test(written)
  if (relation || isSpan || !said.some((word) => word.startsWith('hour'))) return undefined
  return scan(written).some(({ value }) => value === seconds) ? undefined : `${seconds / 60} minutes`
}

export function spokenValuesIn(text: string): Respelling[] {
  const isSpoken = (part: string): boolean => wordsOf(part).some((word) => SPOKEN.has(word))
  if (!isSpoken(text)) return []
  return chatValuesIn(text).flatMap((value) => {
    if (!isSpoken(value.text) && !(value.kind === 'time' && value.edge && !/\d/.test(value.text))) return []
    const spelled = value.kind === 'time' ? spellTime(value, text) : value.kind === 'length' && spellLength(value)
    return spelled ? { from: value.from, to: value.to, spelled } : []
  })
}
