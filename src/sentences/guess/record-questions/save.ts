// Reads free words that set something up: an SLO ("raise checkout to 99.95") or the weekly post ("post a summary every monday at 9").

import { type Arguments, availabilityCall, type Call, sloCall } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { SET_EXAMPLE } from '../../../features/slos/choose.ts'
import { latencyIn, latencyRefusal } from '../../../features/slos/definition.ts'
import { businessHoursIn } from '../../../features/slos/hours/stated.ts'
import { firstDayIn } from '../../../features/slos/typed-set.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { scan } from '../../../values/scan/scan.ts'
import { findName } from '../../../values/slo-names.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { hasDigits, unusedValues } from '../../../values/unused.ts'
import { targetsIn, typedTarget, withoutDenied } from '../../../values/values.ts'
import { CORRECTS } from '../../analyse.ts'
import { isMonthly, weeklyCall } from '../../forms/channel.ts'
import { windowText } from '../../forms/ledger.ts'
import { matchWhole } from '../../forms/templates/template.ts'
import { isReview } from '../../thread.ts'
import { type Intent, proposerOf } from '../intent.ts'
import { chanceOf } from '../models/ledger.ts'

const SAVES =
  /\b(?:rem[ea]m?ber|save|share|store|note|track|set|make|change|update|lower|raise|bump|tighten|relax|define|create|add)\b/i
/** Words around a promise that aren't part of a name. */
const FRAME =
  /(?<![\p{L}\d_./-])(?:rem[ea]m?ber|memori[sz]e|keep|mind|lower|raise|bump|tighten|loosen|relax|define|create|tracking|runs?|slas|objectives|goals?|per|hold|held|promised?|guarantee[ds]?|aim(?:s|ing)?|agreed|decided|commit(?:ted)?|call|called|named|shared|workspace|channels|contract|says|supposed|measured|percent|available|level|needs|targeting|basis|period|gets|forward|future|reference|i'd|thank)(?![\p{L}\d_/-])|^store\b(?! is)|'s\b|\.(?!\S)|(?<!\S)-+|[^\p{L}\p{N}\s_./&'-]/giu
/** Common words that are part of a name in "order service" or "status page". */
const IN_NAMES =
  /^(?:service|site|system|prod|production|user|status|file|ledger|push|report|review|feature|history|calendar|online)$/i

const PLACED =
  /(?:\bremember[:,]? (?:that )?|\b(?:slo|sla|target|objective) (?:for|of) )(?:the |our )?((?:(?!(?:it|that|this|the|our|us|for|of|now|slo|sla|target|objective|goal|availability|uptime|please)\b)[\p{L}\d_./&-]+ ){1,3}?)(?:is|to) \|/iu

/** The words that may name the SLO, in a text whose values have been replaced by "|". */
function namesIn(text: string): readonly string[] {
  // What stands in "remember: X is 99.9" or "the SLO for X is 99.9" is the name, whatever words it has.
  const plain = /"([^"]+)"/.exec(text)?.[1] ?? PLACED.exec(text)?.[1]
  if (plain !== undefined) return [plain.trim()]
  return text
    .replace(FRAME, '|')
    .replace(/[^\s|]+/g, (word) => (isCommonWord(word) && !IN_NAMES.test(word) ? '|' : word))
    .split('|')
    .map((part) => part.trim())
    .filter((part) => part !== '' && !/^(?:service|calendar|review)$/i.test(part))
}

/** Saves or changes an SLO, for "our SLO for api is 99.9 over 30 days", but not for "should we set api to 99.95?". */
export const SAVE: Intent = {
  stage: 'write',
  propose: readSlo,
}

/** What the words of a message ask for. */
interface Request {
  /** Without what is denied, questions, business hours and the first day. */
  readonly text: string
  readonly hours: string | undefined
  readonly firstDay: string | undefined
  /** It has a verb such as "set" or "raise". */
  readonly saves: boolean
  /** It says "remember" or "save", which leaves no doubt. */
  readonly remembers: boolean
  /** It corrects the SLO that was just set or offered. */
  readonly corrects: boolean
  readonly shares: boolean
}

interface MentionedObjective {
  readonly target: ScannedValue | undefined
  readonly window: ScannedValue | undefined
  /** The words that may be its name, and the first of them that is a saved SLO's. */
  readonly names: readonly string[]
  readonly savedName: string | undefined
  /** It gives nothing but a name, as in "save that as api", so the values are those of the last calculation. */
  readonly isOnlyName: boolean
}

/** Whether a message that neither says "remember" nor corrects an SLO is likely to state one. */
function statesSlo(message: Message, { text, saves }: Request, readerContext: ReaderContext): boolean {
  const namesSavedSlo = message.names.length > 0 && (targetsIn(text).length > 0 || saves)
  if (namesSavedSlo || matchWhole('<has-slo>', message, readerContext)) return true
  return chanceOf(message, 'save', 'told') >= (saves ? 0.15 : 0.5)
}

/** Reads a message that states or changes an SLO. Without "remember" or a correction it's only a guess, and has to pass more checks. */
function readSlo(message: Message, readerContext: ReaderContext): Candidate | undefined {
  const request = parseRequest(message, readerContext)
  const { text, remembers, corrects } = request
  if ((message.asks && !remembers) || message.mood === 'hypothetical') return undefined
  const [target, secondTarget] = targetsIn(text)
  const isGuess = !remembers && !corrects
  if (isGuess && !statesSlo(message, request, readerContext)) return undefined
  if (secondTarget && remembers) throw new Refusal('several', 'Tell me one SLO at a time, please.', SET_EXAMPLE)
  const objective = parseObjective(request, target, readerContext)
  if (!objective || !(target || takesEarlierTarget(request, objective))) return undefined
  if (isGuess && meansSomethingElse(request, objective, readerContext)) return undefined
  return proposeSaving(request, objective, readerContext)
}

/** Splits the first day and the business hours off a message, and notes which of its words ask to save, correct or share an SLO. */
function parseRequest(message: Message, { thread: { about } }: ReaderContext): Request {
  const statements = message.asks ? message.clauses.map(({ text }) => text).join(' ') : message.text
  const whole = withoutDenied(statements).replace(/ +/g, ' ')
  const { rest: undated = whole, day: firstDay } = firstDayIn(whole) ?? {}
  const { rest: text = undated, words: hours } = businessHoursIn(undated) ?? {}
  const saves = SAVES.test(text) && !/\b(?:don'?t|do not|never|i remember|should)\b/i.test(text)
  const remembers = saves && /\b(?:rem[ea]m?ber|save)\b/i.test(text)
  const corrects = about?.form === 'set' && CORRECTS.test(text)
  return { text, hours, firstDay, saves, remembers, corrects, shares: /\bshared?\b/i.test(text) }
}

/** Finds the window and the possible names of an SLO beside its target. Undefined if the text has any other number. */
function parseObjective(
  { text, shares, corrects }: Request,
  target: ScannedValue | undefined,
  { slos }: ReaderContext,
): MentionedObjective | undefined {
  // A number that touches a letter or a dash is part of a name.
  const values = scan(text).filter(
    ({ kind, from, to }) => kind !== 'day' && !/[\p{L}_-]/u.test(`${text[from - 1] ?? ''}${text[to] ?? ''}`),
  )
  const window =
    values.find(({ kind, value }) => kind === 'length' && value >= 86_400) ??
    values.find(({ kind }) => kind === 'period')
  if (unusedValues(values, { taken: [target, window] }).some(hasDigits)) return undefined
  const withoutValues = values.reduceRight((left, { from, to }) => `${left.slice(0, from)}|${left.slice(to)}`, text)
  // "Typo, it's 99.95" names no service.
  const excuses = corrects ? text.match(new RegExp(CORRECTS, 'gi'))?.flatMap((each) => each.split(' ')) : []
  const names = namesIn(withoutValues).filter((name) => !excuses?.includes(name) || findName(name, slos))
  const savedName = names.find((each) => findName(each, slos))
  return { target, window, names, savedName, isOnlyName: !target && !window && !shares }
}

/** Whether a message without a target says where to take it from: the last calculation, the last answer or a saved SLO. */
function takesEarlierTarget(
  { text, remembers, corrects }: Request,
  { isOnlyName, savedName }: MentionedObjective,
): boolean {
  if (isOnlyName) return remembers && /\b(?:that|this|it)(?: slo)? (?:as|for)\b/i.test(text)
  return corrects || savedName !== undefined
}

/** Whether a message only seems to state an SLO, since it changes a calculation, names no SLO, or speaks of an alert or a measurement. */
function meansSomethingElse(
  { text, saves }: Request,
  { names, savedName }: MentionedObjective,
  { thread, slos }: ReaderContext,
): boolean {
  const { about, question } = thread
  // In a calculation, "the contract says 99.5" and "make it 99.95" change its target.
  const isCalculating = question !== undefined && !about && !savedName
  const saysForWhom = / (?:for|of) \p{L}/iu.test(text)
  if (isCalculating && (question.open !== undefined || !saysForWhom)) return true
  const changesSavedSlo = saves && slos.length > 0 && /\b(?:slo|target)\b/i.test(text)
  if (!names[0] && !changesSavedSlo) return true
  return /\b(?:alerts?|alerting|table|rate|was|were|had|achieved|reached)\b/i.test(text)
}

/** Builds the call of `/slo set`. What the message leaves out comes from the last calculation, the saved SLO or the last answer. */
function proposeSaving(
  { text, hours, firstDay, saves, corrects, shares }: Request,
  objective: MentionedObjective,
  { thread, slos }: ReaderContext,
): Candidate | undefined {
  const { about, question } = thread
  const onlySlo = slos.length === 1 ? slos[0] : undefined
  const name = objective.savedName ?? objective.names[0] ?? about?.raw.name ?? onlySlo?.name
  const saved = name === undefined ? undefined : findName(name, slos)
  // A message with only a name saves the SLO that the thread has just calculated with.
  const earlier = objective.isOnlyName
    ? { target: question?.facts.target?.toString(), window: question?.facts.window }
    : { target: saved?.target ?? about?.raw.target, window: corrects && about?.raw.window }
  const window = objective.window ? windowText(objective.window, text) : earlier.window
  const raw = {
    name: saved?.name ?? name,
    target: objective.target ? typedTarget(objective.target) : earlier.target,
    // The subcommand asks about business hours.
    window: [window, hours].filter(Boolean).join(' '),
  }
  // If nothing is saved yet and nobody asks for it, the thread only calculates with this SLO.
  if (!slos[0] && !saves) return offerToSave(raw)
  const shared = /\bnot shared/i.test(text) ? 'no' : 'yes'
  return { call: sloCall('set', { ...raw, from: firstDay, shared: shares ? shared : undefined }) }
}

/** An SLO that is only stated gets its budget, with the offer to save it. */
function offerToSave({ name, target, window }: Arguments<'slo', 'set'>): Candidate | undefined {
  if (!name || !target) return undefined
  const save = sloCall('set', { name, target, window })
  const also = { question: `Should I save that as the SLO of ${name}?`, label: 'Yes', call: save }
  return { call: availabilityCall('table', { target, window }), also, isCertain: true }
}

/** Recognises "our api latency SLO is 99% under 300ms", and replies with how to set up such an SLO. */
export const LATENCY_SLO: Intent = {
  stage: 'plain',
  propose({ text, asks, names, values }, { thread }) {
    const [share, threshold, window, other] = values
    const latency = !asks && !isReview(thread) && words(text).includes('slo') && latencyIn(text)
    if (!latency || !share?.text.endsWith('%') || !threshold || !latency.includes(threshold.text) || other)
      return undefined
    // The SLO of that name is about availability, and stays as it is.
    const name = names[0] ? `${names[0]} latency` : 'latency'
    return questionCandidate(latencyRefusal(name, { target: share.text, window: window?.text ?? '' }, latency))
  },
}

/** Schedules or stops the weekly post, for "post a summary every monday at 9". A question or a denial only shows it. */
function readWeekly(message: Message, { slos }: ReaderContext): Call | undefined {
  const { text, asks } = message
  if (slos.length === 0 || /\b(?:quiz|question|meeting)/i.test(text)) return undefined
  if (chanceOf(message, 'weekly') < 0.5 || !/weekly|every|each|days\b|a week|monthly|fortnight/i.test(text))
    return undefined
  const onlyLooks = asks || /\b(?:not|never|no reason)\b|n't\b/i.test(text)
  return onlyLooks ? sloCall(isMonthly(text) ? 'monthly' : 'weekly') : weeklyCall(message)
}

export const WEEKLY: Intent = {
  stage: 'write',
  propose: proposerOf(readWeekly),
}
