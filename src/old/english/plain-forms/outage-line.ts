// Reads a cause, a fix or another line for an outage that the sentence names, so that it gets there from any thread.

import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { confirmation, quoted, Refusal } from '../../../core/refusal.ts'
import { LOGGED } from '../../../sentences/plain-forms/form.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { keywords } from '../../../values/keywords.ts'
import { foreignWords } from '../../../values/outage/vocabulary.ts'
import { isOutageNumber, pointerIn } from '../../../values/pointer.ts'
import { KINDS, kindOfLabel, type LineKind } from '../../../values/review/kinds.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Intent } from '../intent.ts'
import { dayNamed } from '../review/begin.ts'
import { LINES } from '../review/lines.ts'
import { isPlain } from '../review/naming.ts'
import { mayAskToWrite } from '../slo/log.ts'
import { LIKELY, partsOf } from '../tagger/parts.ts'
import { descriptionIn, isLoggedNumber, loadDescribed } from '../topic/described-outage.ts'

const LEAD = '[<sorry>|btw [,]|[it] turns out [that]]'
const ABOUT = '(for|on|in|re [:]|about|regarding)'
const IS = '((was|is|were) [that|:]|:|-)'
const LONGEST_QUOTE = 300

/** A template without a kind takes it from its label, or else from the tagger. */
const SENTENCES: readonly (readonly [template: string, kind?: LineKind])[] = [
  [`[add] [the|a|one|another] {label} (of|from|to|${ABOUT}) {incident} ${IS} {text}`],
  ['(set|record) [the] {label} (of|for|on) {incident} (to|as) {text}'],
  [`[${ABOUT}] {incident} [,|:|-] [the] {label} ${IS} {text}`],
  ['{incident} (was|happened) [actually] (caused by|due to|because [of]) {text}', 'cause'],
  ['{task} caused {incident}', 'cause'],
  ['([we|I] (fixed|resolved) {incident}|{incident} was (fixed|resolved)) (by|with) {text}', 'fix'],
  [`${ABOUT} {incident} (,|:|-) {text}`],
]

interface OutageLine {
  /** The words that name the outage. */
  readonly phrase: string
  readonly kind: LineKind
  readonly text: string
  /** Whether a label says what it is, and no word doubts that. */
  readonly isExact: boolean
}

function taggedKind(text: string): LineKind | undefined {
  const [part, other] = partsOf(text).filter(({ kind }) => kind !== 'who' && kind !== 'due')
  return part && !other && part.chance >= LIKELY ? LINES[part.kind] : undefined
}

function outageLineIn(message: Message, readerContext: ReaderContext): OutageLine | undefined {
  for (const [template, given] of SENTENCES) {
    const { incident, label, task, text = task } = matchWhole(`${LEAD} ${template}`, message, readerContext) ?? {}
    if (!incident || !text || !keywords(text)[0]) continue
    const named = label ? kindOfLabel(label) : given
    const kind = named ?? taggedKind(text)
    // "#1 lesson: …" may be the top lesson of this thread's review.
    const isAmbiguous = task !== undefined || message.text.includes(`${incident} ${label}`)
    return kind && { phrase: incident, kind, text, isExact: named !== undefined && !isAmbiguous && isPlain(text) }
  }
  return undefined
}

/** Whether it's rather a time or a figure, as in "the impact of #1 was 30%". */
const isValue = ({ kind, text }: OutageLine): boolean =>
  kind === 'timeline' || (valuesIn(text).length > 0 && foreignWords(text).length === 0)

const lineText = ({ text, kind }: OutageLine): string => `${quoted(text, LONGEST_QUOTE)} as ${KINDS[kind].phrase}`

const askToKeep = (line: OutageLine, outage: string, call: Call): Candidate => ({
  call,
  ask: confirmation(`Should I keep ${lineText(line)} for ${outage}?`, call),
})

/** Words only suggest an outage, so this asks first. Throws a Refusal that offers the outages if several fit. */
async function offerForDescribed(line: OutageLine, call: Call, given: ReaderContext): Promise<Candidate | undefined> {
  const readerContext = { ...given, clock: await clockOf(given.context) }
  const description = { ...descriptionIn(line.phrase, readerContext), day: dayNamed(line.phrase, readerContext.clock) }
  const fitting = await loadDescribed(description, readerContext)
  const choices = fitting.map(({ label, which }) => ({ label, call: withArguments(call, { ...which }) }))
  const [only, other] = choices
  if (other) throw new Refusal('which', `For which outage should I keep ${lineText(line)}?`).offering(choices)
  return only && askToKeep(line, only.label, only.call)
}

export const OUTAGE_LINE: Intent = {
  name: 'a line for an outage that it names',
  stage: 'plain',
  catches: `${LOGGED} || ^the cause of the checkout outage was a DNS change`,
  leaves: `${LOGGED} || ^the cause of the billing outage was a DNS change`,
  async propose(message, readerContext) {
    const line = !message.asks && mayAskToWrite(message) && outageLineIn(message, readerContext)
    // An action's label finds its incident by itself, along with its owner and its due day.
    if (!line || isValue(line) || linesToKeep(message.text)[0]?.kind === 'action') return undefined
    const call = sloCall('note', { text: `${line.kind}: ${line.text}` })
    const { incident } = pointerIn(line.phrase)
    // Downtime mustn't get lost in a line.
    const mayReport = message.report.outages.length > 0
    if (!isOutageNumber(incident)) return mayReport ? undefined : offerForDescribed(line, call, readerContext)
    if (Number(incident) && !(await isLoggedNumber(incident, readerContext))) return undefined
    const numbered = withArguments(call, { incident })
    return line.isExact && !mayReport ? { call: numbered } : askToKeep(line, line.phrase, numbered)
  },
}
