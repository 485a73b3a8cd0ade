// Asks before the values of a correction become a mere note, as they would in "/slo edit 1 it ended at 11:00".

import type { Call } from '../../core/call.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { isStop } from '../../lib/search/words.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { valuesIn, withoutDenied } from '../../values/values.ts'

/** People put a few of these before a correction. */
const MOST_LEAD_INS = 6

/** What's left of it after each word before its first value, until one of those has a meaning of its own and so begins a note. */
function tailsOf(note: string): string[] {
  const stated = withoutDenied(note)
  const last = valuesIn(stated)[0]?.from ?? stated.length
  const starts = [...stated.matchAll(/\S+/g).take(MOST_LEAD_INS + 1)].map(({ index }) => index)
  const isLeadIn = (lead: string): boolean => foreignWords(lead.toLowerCase()).every(isStop)
  return starts.filter((at) => at <= last && isLeadIn(stated.slice(0, at))).map((at) => stated.slice(at).trim())
}

/**
 * The call that sets the note. Throws a Refusal that offers both readings if the words may be a correction.
 * @param readChange undefined for a text that doesn't begin with a value
 */
export function noteUnlessCorrection(noteCall: Call, readChange: (text: string) => Call | undefined): Call {
  const { note = '' } = noteCall.raw
  const [call] = tailsOf(note).flatMap((tail) => unlessRefused(() => readChange(tail)) ?? [])
  if (!call) return noteCall
  throw new Refusal('which', `Is ${quoted(note)} a correction, or its new note?`, '/slo edit last end=14:49').offering([
    { label: 'A correction', call },
    { label: "It's the note", call: noteCall },
  ])
}
