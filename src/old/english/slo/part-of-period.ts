// Asks which days are meant if a question to the ledger names only a part of a period, since the whole period would give another figure.

import { withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { quoted, Refusal } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { LONGEST_SENTENCE } from '../../../sentences/analyse.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { todayOf, weekdayText } from '../../../values/day.ts'
import { words } from '../../../values/scan/words.ts'
import { localOf } from '../../../values/time.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { loadUnplannedIncidents } from '../../features/review/reading.ts'
import { likelyDays, type PeriodPart, periodPartIn } from '../../values/period-part.ts'

type Day = Temporal.PlainDate

const OF_LEDGER = ['show', 'would', 'incidents', 'report']
/** "What's left until the end of June?" is about all of June. */
const OF_BALANCE = ['left', 'will', 'by', 'afford']

async function daysMeant(
  { words, whole }: PeriodPart,
  { context, clock, slos }: ReaderContext,
): Promise<readonly [Day, Day] | undefined> {
  const dayAt = (at: number): Day => localOf(at, clock.zone).toPlainDate()
  const { from, to } = await readPeriod(whole, context, clock.zone)
  const [cue = ''] = words
  if (cue === 'after') return [dayAt(to), todayOf(clock)]
  if (!['before', 'until', 'till'].includes(cue)) return likelyDays(words, dayAt(from), dayAt(to - 1))
  const end = cue === 'before' ? from : to
  const [earliest] = await loadUnplannedIncidents(slos, 0, end, context)
  return earliest && [dayAt(earliest.incident.startsAt), dayAt(end - 1)]
}

/** @param read reads the same question about the whole period */
export async function askAboutPartOfPeriod(
  { text, values }: Message,
  readerContext: ReaderContext,
  read: (text: string) => Promise<Candidate>,
): Promise<Candidate | undefined> {
  const isReport = values.some(({ kind }) => kind === 'time' || kind === 'range')
  if (readerContext.slos.length === 0 || text.length > LONGEST_SENTENCE || isReport) return undefined
  const part = periodPartIn(text)
  if (!part || part.whole.endsWith("'s")) return undefined
  const isUpToEnd = ['end', 'until', 'till', 'after'].includes(part.words.join())
  if (isUpToEnd && words(text).some((word) => OF_BALANCE.includes(word))) return undefined
  const { call, ask } = await read(`${text.slice(0, part.from)}for ${part.whole}${text.slice(part.to)}`)
  if (ask || call.command !== 'slo' || !OF_LEDGER.includes(call.form) || !call.raw.period) return undefined
  const days = await daysMeant(part, readerContext)
  const likely = days &&
    days[0].until(days[1]).days >= 0 && {
      label: days.map((day) => weekdayText(day, todayOf(readerContext.clock))).join(' to '),
      call: withArguments(call, { period: days.join(' to ') }),
    }
  const question = `Which days do you mean by ${quoted(text.slice(part.from, part.to))}?`
  const choices = compact([likely, { label: `All of ${part.whole}`, call }])
  return questionCandidate(
    new Refusal('which', question, '/slo incidents 1 Nov to 10 Nov', [], 'period').offering(choices, { call }),
  )
}
