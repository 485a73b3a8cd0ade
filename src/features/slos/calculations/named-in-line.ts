// Reads a typed calculation that names saved SLOs in place of its numbers: "/budget burn checkout 2%".

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { CommandLine } from '../../../core/grammar/aliases.ts'
import { type Candidate, orQuestionBack, questionCandidate } from '../../../core/grammar/candidate.ts'
import { offersOf } from '../../../core/refusals.ts'
import { parseLine } from '../../../core/run/request.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { SloRow } from '../../../store/schema.ts'
import { periodIn } from '../../../values/period.ts'
import { findName, mentionsIn, NAME } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { replaceRange } from '../../../values/spots.ts'
import { answerFigure, figureIn } from './figure.ts'
import { onSavedSlo, type Saved } from './on-saved-slo.ts'

/** Undefined if the line needs no saved SLO, or the channel has none. */
export async function readWithSavedSlo(line: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  if (saved.slos.length === 0) return undefined
  const system = line.command.name === 'availability' ? await asSystem(line, saved) : undefined
  return system ?? (await asFigure(line, saved)) ?? orQuestionBack(() => withOneName(line, saved))
}

/** "/availability checkout > db 99.9" has an SLO's target for each name that has no figure after it. */
async function asSystem({ command, rest }: CommandLine, { slos, context }: Saved): Promise<Candidate | undefined> {
  const bare = mentionsIn(rest, slos).filter(({ to }) => Number.isNaN(Number.parseFloat(rest.slice(to))))
  if (bare.length === 0) return undefined
  const values = bare.reduceRight(
    (text, { from, to }) => replaceRange(text, { from: to, to }, ` ${findName(rest.slice(from, to), slos)?.target}`),
    rest,
  )
  const typed = await parseLine(`/${command.name} ${values}`, context)
  if (!typed || typed.ask || typed.call.form !== 'compose') return undefined
  return { ...typed, readings: ["That's from your SLOs' targets."] }
}

/** The subcommands whose names ask for nothing that their command doesn't. */
const USUAL_NAMES = ['table', 'observed', 'left', 'incidents']

/** A line without numbers, such as "/availability last month" or "/calc mttr checkout", asks for a figure of the record. */
async function asFigure({ command, rest }: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  const { slos } = saved
  const asked = rest.split(' ').filter((word) => !USUAL_NAMES.includes(word.toLowerCase()))
  const text = (command.name === 'availability' ? [command.name, ...asked] : asked).join(' ')
  const mentions = sloNamesIn(text, slos)
  const masked = mentions.reduceRight((left, mention) => replaceRange(left, mention, NAME), text)
  const names = mentions.map(({ from, to }) => text.slice(from, to))
  const question = figureIn(masked, names, slos)
  if (!question) return undefined
  const candidates = question.named.length > 0 ? question.named : slos
  const name = candidates.length === 1 ? candidates[0]?.name : undefined
  const figure = await orQuestionBack(() => answerFigure(question, name, saved))
  // Without a name, an empty record mustn't keep anybody from the calculator.
  return figure?.ask?.code === 'no-data' && names.length === 0 ? undefined : figure
}

function onlyPeriodIn(text: string): string | undefined {
  const found = periodIn(text)
  return found?.to === text.length && words(text.slice(0, found.from)).every(isStop) ? found.period : undefined
}

async function withOneName({ command, rest }: CommandLine, saved: Saved): Promise<Candidate | undefined> {
  const mentions = mentionsIn(rest, saved.slos)
  const [mention] = mentions
  const slo = mention && mentions.length === 1 && findName(rest.slice(mention.from, mention.to), saved.slos)
  if (!slo) return undefined
  const others = replaceRange(rest, mention, '').trim()
  const period = command.name === 'budget' && onlyPeriodIn(others)
  if (period) return { call: sloCall('show', { name: slo.name, period }) }

  const parse = (values: string) => parseLine(`/${command.name} ${values}`, saved.context)
  const target = `${slo.target}%`
  // With a share of errors, "rate" means the burn rate.
  const isBurn = others.startsWith('rate ') && others.endsWith('%')
  const line = replaceRange(rest, mention, `target=${target}`)
  const typed = command.name === 'calc' ? undefined : await parse(isBurn ? line.replace('rate', 'burn') : line)
  if (typed?.call.raw.target === target) return forSlo(typed, slo, saved)
  const bare = await parse(others)
  const takesNoTarget = bare && !bare.ask && ['rate', 'sla-credit'].includes(bare.call.form)
  return takesNoTarget ? onSavedSlo(bare.call, slo, saved) : undefined
}

/** A line that was read with an SLO's target in place of its name. If it asks back, each button is for that SLO too. */
async function forSlo(typed: Candidate, slo: SloRow, saved: Saved): Promise<Candidate> {
  const onSlo = (call: Call) => onSavedSlo(withArguments(call, { target: '' }), slo, saved)
  const { ask } = typed
  if (!ask) return (await onSlo(typed.call)) ?? { ...typed, usedSlo: slo.name }
  const choices = await Promise.all(
    offersOf(ask).choices.map(async ({ label, call }) => {
      const meant = await onSlo(call)
      return { label: label.replace(`${slo.target}%`, slo.name), call: meant && !meant.ask ? meant.call : call }
    }),
  )
  return { ...questionCandidate(ask.offering(choices)), usedSlo: slo.name }
}
