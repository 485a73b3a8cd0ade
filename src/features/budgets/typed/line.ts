// Takes a typed calculation apart, and tells it from a sentence that starts with a command's name.
// "/calc error budget --slo 99.9 10m*3" is spelled out as "/budget slo 99.9 3 x 10m".

import type { Call } from '../../../core/call.ts'
import type { Command, Commands, Grammar } from '../../../core/command.ts'
import { headOf } from '../../../core/grammar/command-line.ts'
import { subcommandNamed } from '../../../core/grammar/subcommand-names.ts'
import type { Thread } from '../../../core/thread.ts'
import { spanIn } from '../../../values/periods/in-sentence.ts'
import { findMentions } from '../../../values/stated-values.ts'
import { OUTAGE_RULES, RATE_RULES, spellOut } from './shorthand.ts'

export interface CalculationLine {
  readonly command: Command
  /** All that stands after the command. */
  readonly values: string
  readonly hasSlash: boolean
}

export interface SpelledLine extends CalculationLine {
  /** The subcommand that its first word names. */
  readonly named: string | undefined
  /** It's a line of /calc. */
  readonly isCalculator: boolean
}

/** Anything longer is a pasted list. */
const LONGEST = 600

/** Splits a typed line such as "/budget 99.9 47m" into its command and its values. Undefined for other commands and for a menu's line. */
export function calculationIn(text: string, grammar: Grammar): CalculationLine | undefined {
  const { start, slash, first: command } = headOf(text, grammar)
  if (!command?.calculates || text.length > LONGEST) return undefined
  const isFromMenu = text.startsWith(`${command.picks}:`, start.length)
  if (isFromMenu) return undefined
  // The m of "99.9 m-f" would pass for minutes.
  const values = text.slice(start.length).replace(/ m-f\b/i, ' mon-fri')
  return { command, values: spellOut(values.trim(), RATE_RULES), hasSlash: slash !== '' }
}

/** Spells out a line's shorthand, and finds the subcommand that it names. The command may change: "/calc uptime 99.9" is /availability. */
export function spelledOut(line: CalculationLine, commands: Commands): SpelledLine {
  const { command, rest } = rewriteOpening(line.command, spellOut(line.values), commands)
  const isCalculator = command.picks !== undefined
  const values = isCalculator ? rest : spellOut(rest, OUTAGE_RULES)
  const named = subcommandNamed(command, values.split(/\s/, 1)[0] ?? '')
  return { command, values, hasSlash: line.hasSlash, named, isCalculator }
}

/** What people type first instead of our names, and the start of the line they mean. `$&` keeps their word, as the label of a value. */
const OPENINGS: Readonly<Record<string, readonly (readonly [RegExp, string])[]>> = {
  calc: [
    [/^(?:availability|uptime|downtime)\b(?=.*\bbill\b)/i, 'calc sla-credit $&'],
    [/^(?:did|do|have|are|we|how|what)\b(?=.*\b(?:the|our|error|much) budget)/i, 'budget $&'],
    [/^(?:error[ _-]?)?budget\b/i, 'budget'],
    [/^(?:slo|burn(?:rate)?|alert(?:s|ing)?)\b/i, 'budget $&'],
    [/^(?:availability|uptime|downtime|nines|composite|mtbf)\b/i, 'availability $&'],
    [/^(?:parallel|serial|series)(?=(?:[ ,]+9\d[\d.]*%?){2,}$)|^sla(?= [\d.]+%?$)/i, 'availability $&'],
    [/^rpo\b(?!.*\b(?:rto|p99|km|availability)\b)/i, 'calc data-loss $&'],
    [
      /^(?:majority|raft|paxos|etcd|consensus)(?: of)?(?= (?:n=)?[1-9]\d*(?: nodes| members| servers| replicas)?$)/i,
      'calc quorum',
    ],
    [/^(?:hash |id )?collisions?(?=.*(?:bits?|ids?)\b)/i, 'calc ids'],
    [/^9\d[\d.]*%? ?(?:[*x×>]|\|\|) ?9\d/, 'availability $&'],
    [/^(r[tp]o) \S+ (?!\1)r[tp]o \S+$/i, 'calc nfrs $&'],
    [/^drain(?=.*\bgrace\b)/i, 'calc connection-drain'],
    [/^majority (?:split[=:])?(\d\S*) (?:n|nodes|total)[=:](\d+)$/i, 'calc majority $2 into $1'],
    [/^majority (?:n|nodes|total)[=:](\d+) split[=:]/i, 'calc majority $1 into '],
    [/^in-?flight\b/i, 'calc littles-law'],
  ],
  availability: [
    [/^(?:any of|either|redundant)(?= [\d.]+%?,? \d)/i, 'availability compose $&'],
    [/^dep(?:s|endencies) (9\d[\d.]*%?) (\d\d?)$/i, 'availability dependencies $1 count=$2'],
    [
      /^ha ([\d.]+%?),? ([\d.]+%?)$|^([\d.]+%?) with (?:an? )?(?:fallback|failover|standby|backup) ([\d.]+%?)$/i,
      'availability compose $1$3 || $2$4',
    ],
  ],
  budget: [
    [
      /^(?:burn[ _-]?)?rate ([1-8]?\d(?:\.\d+)?)(?: for| over)? (?=\d+ ?(?:h|hours?|m|min\w*)$)/i,
      'budget rate $1x for ',
    ],
    [/^([\d.]+x) (\d+[hm])$|^(\d+[hm]) (?:at |@ ?)([\d.]+x)$/i, 'budget rate $1$4 for $2$3'],
    [/^burn (?=rate=)|^burn (?:rate )?(?=[\d.]+x \d+d$)/i, 'budget rate '],
    [/^(?:burn(?:[ _-]?rate)? alert(?:s|ing)?|multi-?window)\b/i, 'budget alerts'],
    [/^burn[_-]?rate(?= 9\d)/i, 'budget burn'],
  ],
}

/** Credits, latencies and requirements start with "availability" or "SLO" too. */
const CALCULATORS_OWN = /\b(?:r[tp]o|p99|credits?|bill|tiers|under|below)\b|\d ?(?:ms|km)\b|[$€£]|9\d(?:\.\d+)?:\d/i

/** The command that a line is meant for, and the rest of the line in its words: "/calc error budget 99.9" is "/budget 99.9". */
function rewriteOpening(command: Command, rest: string, commands: Commands): { command: Command; rest: string } {
  const opening = OPENINGS[command.name]?.find(([pattern]) => pattern.test(rest))
  if (!opening) return { command, rest }
  const [pattern, replacement] = opening
  const meant = commands.find(({ name }) => replacement.startsWith(name)) ?? command
  if (meant !== command && CALCULATORS_OWN.test(rest)) return { command, rest }
  const respelled = rest.replace(pattern, replacement).slice(meant.name.length).trim()
  return meant === command ? { command, rest: respelled } : rewriteOpening(meant, respelled, commands)
}

export const LEAVES_OUT =
  /\b(?:exclud\w+|except|ignor\w+|leav\w+ out|without|apart from|(?:\w+n['’]t|not) count\w*)\b/i

const EVERYDAY_NAME = /^(?:budget|availability)\b/i

/**
 * Whether a line only starts like a command, and is about days that no option takes: "budget for Q3 and Q4", "availability without 14
 * Oct".
 */
function isAboutDays(line: string): boolean {
  if (!EVERYDAY_NAME.test(line) || line.length > LONGEST) return false
  const kinds = findMentions(line).map(({ kind }) => kind)
  const hasOutage = kinds.includes('time') || kinds.includes('length') || line.includes('=')
  return !hasOutage && (kinds.includes('date') || spanIn(line) !== undefined || LEAVES_OUT.test(line))
}

/** Whether a line asks about the record ("availability of checkout?"), or follows up on the thread's numbers ("budget left"). */
function isSentence(line: string, { form, raw }: Call, { question }: Thread): boolean {
  if (!EVERYDAY_NAME.test(line)) return false
  const namesSubject = /^\w+ (?:left )?(?:of|for|on) \D+$/i.test(line)
  const followsUp = question !== undefined && Object.keys(raw).length < 2 && form !== 'compose'
  return namesSubject || followsUp
}

/** Whether a line that starts with "budget" or "availability" is a sentence, and not that command. */
export const isPlainWords = (line: string, call: Call | undefined, thread: Thread): boolean =>
  isAboutDays(line) || (call !== undefined && isSentence(line, call, thread))

/** "Availability was 99.95% last month": the name does something, or is asked about. */
export const IS_SENTENCE =
  /^\s*(?:budget|availability)\s(?=.*\b(?:was|is|were|are|did|do|does|has|have|had|how|what|would|will|can|could|should|if|we|our|my|it)\b)/iu
