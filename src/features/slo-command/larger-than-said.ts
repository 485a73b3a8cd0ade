// Makes a typed change ask first if it would be larger than its words say, because a limit or a repetition fits no option.

import { confirmingWrite } from '../../core/ask-first.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { doubtText } from '../../values/outage/report.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import { ratesIn, repetitionsIn } from '../budgets/typed/qualifiers.ts'

const LIMITS = wordSet('from until till starting after before')

/** In "exclude 1 from 14:10 the CDN", the time has slipped into the reason, and all of the incident would be excluded. */
function limitIn(reason: string): string | undefined {
  const [first] = valuesIn(reason)
  if (!first || !(['time', 'range', 'period'].includes(first.kind) || namesDay(first))) return undefined
  const [cue = ''] = words(reason)
  return LIMITS.has(cue) && words(reason.slice(0, first.from)).length <= 1 ? first.text : undefined
}

/** An incident happens once. An SLO's name may say anything, though, and so may a note, unless it only goes on from the figures. */
function repetitionIn(line: string, { raw: { note = '', name = '' } }: Call): string | undefined {
  const [rate] = ratesIn(note)
  if (rate?.from === 0) return rate.text
  const kept = ` ${words(`${name} ${note}`).join(' ')} `
  const isKept = (said: string): boolean =>
    kept.includes(` ${said.toLowerCase()} `) || words(said)[0] === words(name).at(-1)
  return repetitionsIn(line).find(({ text }) => !isKept(text))?.text
}

function limitOrRepetitionIn(line: string, call: Call): string | undefined {
  if (call.command !== 'slo') return undefined
  if (call.raw.reason !== undefined) return limitIn(call.raw.reason)
  return ['log', 'tell'].includes(call.form) && call.raw.window === undefined ? repetitionIn(line, call) : undefined
}

export async function askIfLargerThanSaid<C extends Candidate>(read: C, line: string, context: Context): Promise<C> {
  const said = read.ask ? undefined : limitOrRepetitionIn(line, read.call)
  if (said === undefined) return read
  const asking = await confirmingWrite(read, context)
  const { ask } = asking
  if (!ask) return asking
  const amended = new Refusal(ask.code, `${doubtText([said])} ${ask.message}`, ask.example, ask.likely, ask.option)
  return { ...asking, ask: amended.offering(ask.choices, ask.understood) }
}
