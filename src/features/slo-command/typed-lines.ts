// The router's two checks on a typed line: whether one after /nines is meant for /slo, and whether a change is larger than its words say.

import { confirmingWrite } from '../../core/ask-first.ts'
import { type Call, HOME } from '../../core/call.ts'
import { isWrite } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { type CommandLine, lookUpLine, splitCommand } from '../../core/grammar/aliases.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { isWholeSentence } from '../../core/grammar/subcommand-names.ts'
import { parseLine, readAlias } from '../../core/run/request.ts'
import type { CallRequest } from '../../core/run/turn.ts'
import { Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { beginningsOf } from '../../values/leading.ts'
import { doubtText } from '../../values/outage/report.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { nameKey } from '../../values/slo-names.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import { ratesIn, repetitionsIn } from '../budgets/typed/qualifiers.ts'

const OF_ENTRIES: readonly Call['form'][] = ['note', 'line', 'change-action']

/** A term and a question are for /nines itself, and a bare "/nines review" starts one. */
function staysWithHome(rest: string, { library }: Context): boolean {
  const beginsWithTerm = beginningsOf(rest).some((words, at) => at > 0 && library.isName(words))
  return beginsWithTerm || rest.endsWith('?') || rest.toLowerCase() === 'review'
}

/**
 * Reads "/nines actions" and "/nines action done 1" as lines of /slo. Undefined if the words may be a sentence or a term, which
 * /nines takes too: "/nines write skew", "/nines incident started at 14:02".
 * @param homeRequest what /nines itself has made of the line
 */
export async function readAfterHome(
  line: CommandLine,
  homeRequest: CallRequest | undefined,
  context: Context,
): Promise<CallRequest | undefined> {
  const { command, rest, hasSlash } = line
  const { commands } = context
  // If /nines has read the line as one of its own subcommands, and not as its default one, that reading stands.
  const isOfHome = homeRequest && !homeRequest.ask && homeRequest.call.form !== command.usual
  if (command.name !== HOME || !hasSlash || isOfHome || staysWithHome(rest, context)) return undefined
  const lookUp = isWholeSentence(rest) ? undefined : lookUpLine(rest, line, commands)
  const group = splitCommand(`/${rest}`, commands, '')
  const otherLine = lookUp ?? (group?.rest === rest ? group : undefined)
  if (!otherLine) return undefined
  const parsed =
    (await readAlias(otherLine, context)) ??
    (lookUp && (await parseLine(`/${otherLine.command.name} ${rest}`, context)))
  if (!parsed || parsed.ask || parsed.call.command === HOME) return undefined
  // In "/nines deploy strategies", the second word only stands where an SLO's name would.
  const { name } = parsed.call.raw
  if (name && !(await otherLine.command.names?.(context))?.some((each) => nameKey(each) === nameKey(name)))
    return undefined
  // "/nines incident severity levels" mustn't change an incident.
  const isHarmless = lookUp || !isWrite(commands, parsed.call) || OF_ENTRIES.includes(parsed.call.form)
  return isHarmless ? { act: 'call', ...parsed } : undefined
}

const LIMITS = wordSet('from until till starting after before')

/** Finds a time at the start of a reason. In "exclude 1 from 14:10 the CDN" it has slipped in there, and all of the incident would be excluded. */
function limitIn(reason: string): string | undefined {
  const [first] = valuesIn(reason)
  if (!first || !(['time', 'range', 'period'].includes(first.kind) || namesDay(first))) return undefined
  const [cue = ''] = words(reason)
  return LIMITS.has(cue) && words(reason.slice(0, first.from)).length <= 1 ? first.text : undefined
}

/** Finds words such as "every night" in a line that logs one incident. They don't count inside the SLO's name or the note, unless the note begins with them. */
function repetitionIn(line: string, { raw: { note = '', name = '' } }: Call): string | undefined {
  const [rate] = ratesIn(note)
  if (rate?.from === 0) return rate.text
  const kept = ` ${words(`${name} ${note}`).join(' ')} `
  const isKept = (phrase: string): boolean =>
    kept.includes(` ${phrase.toLowerCase()} `) || words(phrase)[0] === words(name).at(-1)
  return repetitionsIn(line).find(({ text }) => !isKept(text))?.text
}

function limitOrRepetitionIn(line: string, call: Call): string | undefined {
  if (call.command !== 'slo') return undefined
  if (call.raw.reason !== undefined) return limitIn(call.raw.reason)
  return ['log', 'tell'].includes(call.form) && call.raw.window === undefined ? repetitionIn(line, call) : undefined
}

/** Makes a change ask first if its line has a limit or a repetition that fits no option, as in "/slo log 5m every night". */
export async function askIfLargerThanSaid<C extends Candidate>(
  parsed: C,
  line: string,
  context: Context,
): Promise<C> {
  const phrase = parsed.ask ? undefined : limitOrRepetitionIn(line, parsed.call)
  if (phrase === undefined) return parsed
  const asking = await confirmingWrite(parsed, context)
  const { ask } = asking
  if (!ask) return asking
  const amended = new Refusal(ask.code, `${doubtText([phrase])} ${ask.message}`, ask.example, ask.likely, ask.option)
  return { ...asking, ask: amended.offering(ask.choices, ask.understood) }
}
