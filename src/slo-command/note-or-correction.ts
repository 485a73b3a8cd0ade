// Asks before the values of a correction become a mere note, as they would in "/slo edit 1 it ended at 11:00".

import type { Call } from '../core/call.ts'
import { quoted, Refusal, unlessRefused } from '../core/refusal.ts'
import { wordSet } from '../values/scan/words-beside.ts'

/** People put these before a correction. Any other word begins a note. */
const LEAD_INS = wordSet('it was actually only really sorry')

/**
 * The call that sets the note. Throws a Refusal that offers both readings if the words may be a correction.
 * @param readChange undefined for a text that doesn't begin with a value
 */
export function noteUnlessCorrection(noteCall: Call, readChange: (text: string) => Call | undefined): Call {
  const { note = '' } = noteCall.raw
  const words = note.split(' ')
  const start = words.findIndex((word) => !LEAD_INS.has(word.toLowerCase().replace(',', '')))
  const call = start > 0 && unlessRefused(() => readChange(words.slice(start).join(' ')))
  if (!call) return noteCall
  throw new Refusal('which', `Is ${quoted(note)} a correction, or its new note?`, '/slo edit last end=14:49').offering([
    { label: 'A correction', call },
    { label: "It's the note", call: noteCall },
  ])
}
