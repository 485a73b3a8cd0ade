// Reads a request about "#1 and #2" once for each incident, because the other readers only see the first number.

import { type Call, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { Refusal } from '../../../core/refusal.ts'
import { questionCandidate } from '../../../core/typed/candidate.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { askBeforeAll } from '../offer.ts'

const SEPARATORS = [',', 'and', ', and', '&', '+']
const MOST_INCIDENTS = 5

/** Each "#1, #2 and #5" or "incidents 1 & 2". The 20 of "#1, 20 minutes" isn't in a list. */
function listsIn({ text, values }: Message): string[] {
  const lists: { from: number; to: number }[] = []
  for (const { 0: found, 1: mark, index: from } of text.matchAll(/(incidents #?|#)?\d+/gi)) {
    const to = from + found.length
    const last = lists.at(-1)
    if (!mark && values.some((value) => value.from < to && value.to > to)) continue
    if (last && SEPARATORS.includes(text.slice(last.to, from).trim().toLowerCase())) last.to = to
    else if (mark) lists.push({ from, to })
  }
  return lists.map(({ from, to }) => text.slice(from, to))
}

const numbersIn = (text = ''): string[] => [...new Set(text.match(/\d+/g))]

function askWhich(calls: readonly Call[]): Candidate {
  const choices = calls.map((call) => ({ label: `#${numbersIn(call.raw.incident)}`, call }))
  const question = 'I can only do that for one incident at a time. Which one first?'
  return questionCandidate(new Refusal('which', question, '/slo incidents').offering(choices))
}

/** Undefined unless the same words with one number are about that incident. Can throw a Refusal. */
export async function readForEachIncident(
  message: Message,
  { context }: ReaderContext,
  read: (text: string) => Promise<Candidate>,
): Promise<Candidate | undefined> {
  const [list = '', other] = listsIn(message)
  const numbers = numbersIn(list)
  // A number elsewhere may be the incident that's meant.
  if (!numbers[1] || other) return undefined
  const readFor = (number = ''): Promise<Candidate> => read(message.text.replace(list, `#${number}`))
  const { call, ask } = await readFor(numbers[0])
  if (call.raw.without && !ask) return { call: withArguments(call, { without: numbers.join(', ') }) }
  if (numbersIn(call.raw.incident).join() !== numbers[0]) return undefined
  if (numbers.length > MOST_INCIDENTS)
    throw new Refusal('too-many', `I can take up to ${MOST_INCIDENTS} incidents in one message.`, '/slo incidents')
  const calls: Call[] = []
  for (const number of numbers) {
    const each = await readFor(number)
    if (each.ask && each.ask.code !== 'confirm')
      throw new Refusal('which', `I stopped at #${number}, so ask me about them one at a time. ${each.ask.message}`)
    calls.push(each.call)
  }
  return isWrite(call, context) ? askBeforeAll(calls, context) : askWhich(calls)
}
