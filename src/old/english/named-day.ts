// Asks for the date of a holiday such as "Good Friday", if a reading has taken it for the nearest Friday.

import { ITS_LINE, Refusal } from '../../core/refusal.ts'
import { questionCandidate } from '../../core/typed/candidate.ts'
import { LONGEST_SENTENCE } from '../../sentences/analyse.ts'
import { withDateForName } from '../../values/scan/chat-days.ts'
import { type NamedDay, namedDaysIn, whichDateText } from '../../values/scan/named-days.ts'
import { replaceRange } from '../../values/spots.ts'
import type { Candidate } from '../declarations/command.ts'
import type { Decision } from './understand.ts'

type Read = (text: string) => Promise<Decision>

/** These options hold a day, or an owner that may be half of a holiday's name. */
const DAY_OPTIONS = ['owner', 'due', 'day', 'period', 'outages', 'start', 'end', 'detected', 'incident', 'without']

const optionsOf = ({ call, following = [] }: Candidate): [string, string][] =>
  [call, ...following.map((each) => each.call)].flatMap(({ raw }) => Object.entries(raw))

const daysOf = (read: Candidate): string =>
  optionsOf(read)
    .filter(([option, value]) => DAY_OPTIONS.includes(option) || /^\d{4}-\d\d-\d\d/.test(value))
    .join()

/** A remark such as "traffic was like Black Friday" gives the same days with any other weekday. */
async function usesWeekday(
  read: Decision,
  text: string,
  { name, weekday }: NamedDay,
  readText: Read,
): Promise<boolean> {
  if (daysOf(read) === '') return false
  if (optionsOf(read).some(([option, value]) => option === 'owner' && name.split(' ').includes(value))) return true
  const other = text[weekday.from]?.toLowerCase() === 't' ? 'Friday' : 'Thursday'
  return daysOf(await readText(replaceRange(text, weekday, other))) !== daysOf(read)
}

/** The same reading, unless it rests on the weekday of a holiday. Then the date beside the name counts, or is asked for. */
export async function withNamedDaysChecked(read: Decision, text: string, readText: Read): Promise<Decision> {
  for (const day of text.length <= LONGEST_SENTENCE ? namedDaysIn(text) : []) {
    const dated = withDateForName(text, day)
    const byDate = dated && (await readText(dated))
    if (byDate && daysOf(byDate) !== daysOf(read)) return withNamedDaysChecked(byDate, dated, readText)
    if (dated || !(await usesWeekday(read, text, day, readText))) continue
    const candidate = questionCandidate(new Refusal('left-over', whichDateText(day), ITS_LINE))
    return { ...candidate, steps: [...read.steps, { name: 'a holiday needs its date', candidate }], isPlain: true }
  }
  return read
}
