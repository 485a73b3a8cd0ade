// Finds the words that point at an incident: "#12", "the last one", "Friday's outage", "the second dip".

import { MONTH } from './scan/times.ts'
import { NAME } from './slo-names.ts'

const NUMBERED = /(?:\b(?:incident|outage|entry|number) #?|#)(\d{1,6})\b(?![:.]\d| ?(?:%|min|hours?|sec|[mhs]\b))/i
const LAST = /\b(?:last|latest|previous|most recent) (?:theservice |logged )?(?:one|entry|incident|outage)\b/i
const DAY = String.raw`(?:last )?\w+day|last night|this morning`
const DATED = new RegExp(
  String.raw`\b(${DAY})'s(?: ${NAME})?(?: (?:one|entry|incident|outage))?\b|(?<!\ban? (?:\S+ ){0,2})\b(?:one|entry|incident|outage) (?:(?:from|of|on) )?(${DAY})\b|\bthe (${MONTH}|\w+day) (?:one|incident|outage)\b`,
  'i',
)
const PART = 'one|incident|outage|drop|dip|blip|wave|hit|episode|stretch|window|spike|round'
const ORDINAL = new RegExp(
  String.raw`\b(?:(?:the (?=\w+(?:\W*$| was| had| only| (?:\w+ly )?(?:ended|started|lasted|finished|ran|hit)\b))|(?:the )?(?=\w+ (?:${PART})\b)|(?=\d\w\w (?:was|only|\w+ed)))(first|1st|second|2nd|third|3rd)(?: (?:${PART}))?|the (earlier|later) (?:${PART})|round (one|two|three|[123])|the (?:\w+ )?(recurrence|relapse))\b(?<!\ba \w+ \w+)`,
  'i',
)

/** How the words for the first ("earlier", "one"), the second ("two", "relapse", "later") and the third begin. */
const ORDINAL_STARTS = [/^[efo1]/i, /^(?:s|tw|2|r|l)/i, /./]

export interface Pointer {
  /** A number, a day or "last", as the option `incident` reads it. */
  readonly incident?: string | undefined
  /** 0 for "the first one". */
  readonly ordinal?: number
  /** The text with "it" in its place. */
  readonly rest: string
}

export function pointerIn(text: string): Pointer {
  const match = NUMBERED.exec(text) ?? LAST.exec(text) ?? DATED.exec(text)
  if (match) return { incident: match.slice(1).find(Boolean) ?? 'last', rest: text.replace(match[0], 'it') }
  const [words, ...named] = ORDINAL.exec(text) ?? []
  if (words === undefined) return { rest: text }
  const word = named.find(Boolean) ?? ''
  return { ordinal: ORDINAL_STARTS.findIndex((start) => start.test(word)), rest: text.replace(words, 'it') }
}
