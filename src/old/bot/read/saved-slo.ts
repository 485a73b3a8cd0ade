// Reads a typed calculation that names a saved SLO in place of its numbers, or has no numbers at all.

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { parseLine } from '../../../core/run/typed-command.ts'
import type { CommandLine } from '../../../core/typed/aliases.ts'
import { orQuestionBack } from '../../../core/typed/candidate.ts'
import { IMAGINED } from '../../../sentences/analyse.ts'
import { USUAL_NAMES } from '../../../sentences/typed/incomplete.ts'
import { asSystem } from '../../../sentences/typed/system.ts'
import type { SloRow } from '../../../store/schema.ts'
import { canUseRecord } from '../../../values/asked-figure.ts'
import { periodIn } from '../../../values/period.ts'
import { isStop, words } from '../../../values/scan/words.ts'
import { findName, mentionsIn } from '../../../values/slo-names.ts'
import { replaceRange } from '../../../values/spots.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import { analyse } from '../../english/analyse.ts'
import { calculationOn, FIGURE } from '../../english/slo/figure.ts'
import { check } from '../../english/understand.ts'
import type { Lookups } from '../turn/lookups.ts'
import { loadReaderContext } from './reader-context.ts'

/** Completes a calculation that has no target with one SLO. */
async function onSlo(typed: Candidate, slo: SloRow, all: ReaderContext, isImagined = false): Promise<Candidate> {
  const { call } = typed
  // "/availability checkout this month" asks how it went, and not what its target allows.
  if (call.form === 'table')
    return { ...typed, call: sloCall('show', { name: slo.name, period: call.raw.window, figure: 'uptime' }) }
  // The rules add the SLO's window, and what's left of its budget.
  const only = { ...all, slos: [slo] }
  const filled = await check({ ...typed, steps: [] }, 'typed', analyse('', only), only)
  if (filled.call.command === 'slo')
    return { ...filled, call: withArguments(filled.call, { name: slo.name, imagined: isImagined ? 'yes' : '' }) }
  if (filled.steps[0]) return filled
  const readings = [`That leaves out the incidents that are logged on ${slo.name}.`]
  return { ...typed, ...(await calculationOn(slo.name, call, all)), readings }
}

/** The same for a call from a menu, whose target is the SLO's name. Undefined if there's no such SLO. */
export async function withNamedTarget(call: Call, context: Context, lookups: Lookups): Promise<Candidate | undefined> {
  const all = await loadReaderContext('', context, lookups)
  const slo = findName(call.raw.target ?? '', all.slos)
  if (!slo) return undefined
  if (!canUseRecord(call)) return { call: withArguments(call, { target: slo.target }) }
  return orQuestionBack(() => onSlo({ call: withArguments(call, { target: '' }) }, slo, all))
}

/** A line without numbers, such as "/availability last month" or "/calc mttr checkout", asks for a figure of the record. */
async function asFigure({ command, rest }: CommandLine, all: ReaderContext): Promise<Candidate | undefined> {
  const said = rest.split(' ').filter((word) => !USUAL_NAMES.includes(word.toLowerCase()))
  if (command.name === 'budget' && rest === '' && all.slos[1]) return { call: sloCall('show') }
  // A command isn't a follow-up, so the thread's last sum has no say.
  const fresh = { ...all, thread: {} }
  const text = [command.name === 'availability' ? command.name : '', ...said].join(' ').trim()
  const message = analyse(text, fresh, { isCommand: true })
  const figure = await orQuestionBack(() => FIGURE.propose(message, fresh))
  // Without a name, an empty record mustn't keep anybody from the calculator.
  return figure?.ask?.code === 'no-data' && !message.names[0] ? undefined : figure
}

async function withOneName(line: CommandLine, all: ReaderContext): Promise<Candidate | undefined> {
  const { command, rest } = line
  const [mention, other] = mentionsIn(rest, all.slos)
  const slo = mention && !other ? findName(rest.slice(mention.from, mention.to), all.slos) : undefined
  const parse = (values: string) => parseLine(`/${command.name} ${values}`, all.context)
  if (command.name === 'calc') {
    const typed = slo && mention && (await parse(replaceRange(rest, mention, '')))
    if (!typed || typed.ask || typed.call.form !== 'sla-credit' || !canUseRecord(typed.call)) return undefined
    return { ...typed, ...(await calculationOn(slo.name, typed.call, all)) }
  }
  if (!slo || !mention) return undefined
  const others = replaceRange(rest, mention, '').trim()
  const period = periodIn(others)
  const isOnlyPeriod =
    period?.period && period.to === others.length && words(others.slice(0, period.from)).every(isStop)
  if (isOnlyPeriod && command.name === 'budget')
    return { call: sloCall('show', { name: slo.name, period: period.period }) }
  const target = `${slo.target}%`
  const values = replaceRange(rest, mention, `target=${target}`)
  // "Rate" takes no target. With a share of errors it means the burn rate, and otherwise it only needs the SLO's window.
  const typed = await parse(
    values.startsWith('rate ') && values.endsWith('%') ? values.replace('rate', 'burn') : values,
  )
  if (typed && !typed.ask && typed.call.raw.target === target)
    return canUseRecord(typed.call)
      ? onSlo({ ...typed, call: withArguments(typed.call, { target: '' }) }, slo, all, IMAGINED.test(rest))
      : typed
  const bare = await parse(replaceRange(rest, mention, ''))
  return bare?.call.form === 'rate' && !bare.ask
    ? { ...bare, ...(await calculationOn(slo.name, bare.call, all)) }
    : undefined
}

/** Undefined if the line needs no saved SLO, or the channel has none. */
export async function readWithSavedSlo(
  line: CommandLine,
  context: Context,
  lookups: Lookups,
): Promise<Candidate | undefined> {
  const all = await loadReaderContext('', context, lookups)
  if (all.slos.length === 0) return undefined
  return orQuestionBack(
    async () =>
      (line.command.name === 'availability' ? await asSystem(line, all) : undefined) ??
      (await asFigure(line, all)) ??
      withOneName(line, all),
  )
}
