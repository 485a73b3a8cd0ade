// Says how a message was read, for `ask --explain`: its values, the candidates, the rule that decided, and what each source offered.

import type { Call } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { orQuestionBack } from '../../core/typed/candidate.ts'
import { likeliestOf } from '../../sentences/rules/weak-guess.ts'
import type { SourceChoice } from '../../sentences/sources/offer.ts'
import { printOutages } from '../../values/outage/print.ts'
import type { Candidate } from '../declarations/command.ts'
import type { ReaderContext } from '../declarations/context.ts'
import { INTENTS } from './intents.ts'
import { partsOf } from './tagger/parts.ts'
import type { Decision } from './understand.ts'

const callText = ({ command, form, raw }: Call): string =>
  [`/${command} ${form}`, ...Object.entries(raw).map(([name, text]) => `${name}=${JSON.stringify(text)}`)].join(' ')

const candidateText = ({ call, ask }: Candidate): string => (ask ? `asks "${ask.message}"` : callText(call))

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : []

const percentText = (probability: number): string => `${Math.round(100 * probability)}%`

function valueLines({ values, targets, report }: Message): string[] {
  return values.map(({ text, kind, from }) => {
    const { role, rule } = report.roles.find(({ value }) => value.from === from) ?? {}
    const part = targets.some((each) => each.from === from)
      ? 'target'
      : role
        ? `${role}, by "${rule}"`
        : 'no part in an outage'
    return `"${text}" (${kind}): ${part}`
  })
}

const offerLines = ({ about, offers, lead }: SourceChoice): string[] => [
  `about: ${about}`,
  ...offers.map((offer) => `${offer.source}, ${offer.fit}${offer === lead ? ', leads' : ''}: ${callText(offer.call)}`),
]

/** A typed line has no message. */
export async function explanation(
  read: Candidate &
    Partial<Decision> & {
      readonly message?: Message
      readonly readerContext?: ReaderContext
      readonly choice?: SourceChoice
    },
): Promise<string> {
  const { message, readerContext, steps = [] } = read
  const decided = steps.map(({ name, candidate }) => `"${name}": ${candidateText(candidate)}`)
  if (!message || !readerContext)
    return section(
      'Decided as a typed line (src/sentences/typed-line.ts)',
      decided[0] ? decided : [candidateText(read)],
    ).join('\n')
  const candidates: string[] = []
  for (const { name, stage, propose } of INTENTS) {
    const candidate = await orQuestionBack(() => propose(message, readerContext))
    if (candidate) candidates.push(`${stage}, "${name}": ${candidateText(candidate)}`)
  }
  const kind = likeliestOf(message.speech)
  return [
    ...section('Message (src/old/english/analyse.ts)', [
      [
        message.mood,
        `${percentText(message.speech[kind])} ${kind}`,
        ...message.names.map((name) => `names ${name}`),
      ].join(', '),
    ]),
    ...section('Values (src/values/outage/roles.ts)', valueLines(message)),
    ...section(
      'Outages (src/values/outage/build.ts)',
      message.report.outages.map((each) => printOutages([each])),
    ),
    ...section(
      'Parts (src/old/english/tagger)',
      partsOf(message.text).map(
        ({ kind, detail, chance, text }) => `${kind}${detail && `.${detail}`} ${chance.toFixed(2)}: ${text}`,
      ),
    ),
    ...section('Candidates, in the order they are heard (src/old/english/understand.ts)', candidates),
    ...section('Decided by (search src/ for the name)', decided),
    ...section('Offers (src/old/bot/choose/choose.ts)', read.choice ? offerLines(read.choice) : []),
    ...section('Answered by', [candidateText(read)]),
  ].join('\n')
}
