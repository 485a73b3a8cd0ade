// Reads the unnamed values of /slo edit, such as "last 57m" or "3 reopen".

import { type Call, type Choice, sloCall } from '../../core/call.ts'
import { quotedName, savedName } from '../../core/grammar/saved-names.ts'
import { amendingRefusal, quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { isStop } from '../../lib/search/words.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { refuseBareTime, withDifference } from '../../values/outage/options.ts'
import { doubtText } from '../../values/outage/report.ts'
import { badWhen, type OutageReport } from '../../values/outage/types.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { startsWithValue } from '../../values/periods/period.ts'
import { bareSeverity } from '../../values/severity.ts'
import { findName } from '../../values/slo-names.ts'
import { namesDay, valuesIn, withoutDenied } from '../../values/values.ts'
import { editValues } from './log/typed.ts'
import { meansRunning } from './phrases.ts'
import { ENDED_WORDS, RUNNING_WORDS, readValuesAndNote, withSeverity } from './typed.ts'

type Target = { readonly name: string | undefined; readonly incident: string }

/** Matches the incident at the start of a line. A number with a unit, such as "57 minutes", isn't an incident's number. */
const INCIDENT = /^(?:last|#?\d+)(?=\s|$)(?! (?:%|(?:m|mins?|minutes?|h|hours?|s|seconds?)\b))/i

const LIST_JOINTS = ['', 'and', 'or']

/** Whether a line begins like "#1 #2" or "1 and 2". In "#1, 20 minutes" and "1 20 of 50", the second number is a value. */
function listsIncidents(text: string): boolean {
  const [first = '', ...others] = text.split(/[\s,&]/).filter((word) => !LIST_JOINTS.includes(word))
  const [second] = INCIDENT.exec(others.join(' ')) ?? []
  if (!INCIDENT.test(first) || !second || second.toLowerCase() === 'last') return false
  return Number.isNaN(Number(second)) || !text.startsWith(`${first} ${second}`)
}

function refuseSeveralIncidents(text: string): void {
  if (!listsIncidents(text)) return
  const message =
    "I can only edit one incident at a time, so I've changed nothing. If that's a note, put note= before it."
  throw new Refusal('several', message, '/slo incidents')
}

/** Parses "checkout 3 57m" into the SLO, the incident and a change. Words that are no value become the incident's note. */
function readCorrection({ text, given, isTail, saved, clock }: UnnamedWords): Call {
  const [name, afterName = text] = quotedName(text) ?? savedName(text, saved) ?? []
  const isSlo = name !== undefined && findName(name, saved) !== undefined
  const sloName = isSlo ? name : undefined
  const rest = isSlo ? afterName : text
  refuseSeveralIncidents(rest)
  // A number that begins a day, as in "3 March", is no incident's number.
  const beginsWithDay = isTail && valuesIn(rest).some((value) => value.from === 0 && namesDay(value))
  const incident = beginsWithDay ? '' : (INCIDENT.exec(rest)?.[0] ?? '')
  const words = rest.slice(incident.length).trim()
  const which = { name: sloName, incident }
  const byKeyword = knownChange(words, which)
  if (byKeyword) return byKeyword
  const change = withCallInRefusals(sloCall('edit', which), () => withDifference(words))
  // The values come first, and any number after a word is a part of the note.
  const readChange = (values: string): Call | undefined =>
    startsWithValue(values)
      ? readValuesAndNote(values, clock, (report) => editCall(which, report, values))
      : undefined
  const correction = readChange(change)
  if (correction) return correction
  // The words are only a new note if the incident is known. Otherwise they may be a mistyped "last", so they name the incident.
  const isNote = incident !== '' || isTail || given.incident !== undefined
  if (!isNote) return sloCall('edit', { name: sloName, incident: rest })
  return noteUnlessCorrection(sloCall('edit', { ...which, note: words }), readChange)
}

export const readEdit = withSeverity(readCorrection)

const ENDING_VERBS = [...ENDED_WORDS, 'done', 'fixed', 'over', 'back', 'mitigated', 'recovered', 'restored']

const choiceOrNote = (question: string, choice: Choice, noteCall: Call): Refusal =>
  new Refusal('which', question, '/slo edit last end=14:49').offering([
    choice,
    { label: "It's the note", call: noteCall },
  ])

/** The call for words that are only a severity or a verb. Throws a Refusal that asks before it ends or removes the incident. */
function knownChange(words: string, which: Target): Call | undefined {
  const bare = words.replace(/[.!]$/, '')
  const verb = bare.toLowerCase().replace(/ it$|-/g, '')
  const severity = bareSeverity(bare)
  if (severity) return sloCall('edit', { ...which, severity })
  if (['reopen', 'reopened', ...RUNNING_WORDS].includes(verb) || meansRunning(verb)) {
    return sloCall('edit', { ...which, end: 'running' })
  }
  const askIfNote = (choice: Choice): Refusal => {
    const question = `Should I ${choice.label.toLowerCase()}, or is ${quoted(words)} its new note?`
    return choiceOrNote(question, choice, sloCall('edit', { ...which, note: words }))
  }
  if (ENDING_VERBS.includes(verb)) {
    throw askIfNote({ label: 'End it now', call: sloCall('edit', { ...which, end: 'now' }) })
  }
  if (['remove', 'delete'].includes(verb)) throw askIfNote({ label: 'Remove it', call: sloCall('remove', which) })
  return undefined
}

/** Runs `read`. If that asks a question back, the question keeps `call`, so that its answer completes the call. */
const withCallInRefusals = <T>(call: Call, read: () => T): T =>
  amendingRefusal(read, (refusal) => refusal.offering([], { call }))

/** Turns parsed values into the call of /slo edit. Throws a Refusal if they're unclear, or hold more than one change. */
function editCall(which: Target, report: OutageReport, words: string): Call {
  if (!report.problem && (report.doubts[0] ?? report.outages[1])) {
    throw badWhen(`${doubtText(report.doubts[0] ? report.doubts : [words])} Tell me one change at a time.`)
  }
  const call = sloCall('edit', { ...which, ...editValues(report.change), note: report.note })
  return withCallInRefusals(call, () => {
    if (report.problem) throw report.problem
    refuseBareTime(words)
    return call
  })
}

/** People put a few of these before a correction. */
const MOST_LEAD_INS = 6

/** The ends of a note that may be a correction: "it ended at 11:00" also gives "ended at 11:00". A word with a meaning of its own stops that. */
function tailsOf(note: string): string[] {
  const stated = withoutDenied(note)
  const firstValueAt = valuesIn(stated)[0]?.from ?? stated.length
  const starts = [...stated.matchAll(/\S+/g).take(MOST_LEAD_INS + 1)].map(({ index }) => index)
  const isLeadIn = (lead: string): boolean => foreignWords(lead.toLowerCase()).every(isStop)
  return starts
    .filter((at) => at <= firstValueAt && isLeadIn(stated.slice(0, at)))
    .map((at) => stated.slice(at).trim())
}

/**
 * The call that sets the note. Throws a Refusal that offers both readings if the words may be a correction.
 * @param readChange undefined for a text that doesn't begin with a value
 */
function noteUnlessCorrection(noteCall: Call, readChange: (text: string) => Call | undefined): Call {
  const { note = '' } = noteCall.raw
  const [call] = tailsOf(note).flatMap((tail) => unlessRefused(() => readChange(tail)) ?? [])
  if (!call) return noteCall
  throw choiceOrNote(`Is ${quoted(note)} a correction, or its new note?`, { label: 'A correction', call }, noteCall)
}
