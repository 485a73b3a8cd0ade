// Checks a model's call against the message and the state. The guards hold for any reply, also one that pasted text has steered.

import type { Call, Raw } from '../declarations/call.ts'
import type { Form } from '../declarations/command.ts'
import { UNSAID } from '../declarations/form.ts'
import type { Option } from '../declarations/option.ts'
import { quoted } from '../declarations/refusal.ts'
import type { Clock, Scanned } from '../declarations/values.ts'
import { distance } from '../format/distance.ts'
import { withoutMentions } from '../format/mentions.ts'
import { dueDayIn } from '../values/due-day.ts'
import { placeValues } from '../values/outage/place.ts'
import type { Purpose } from '../values/review/excerpt.ts'
import { scanFully } from '../values/scan/respell.ts'
import { stampsIn } from '../values/timeline/stamps.ts'
import { blanked, isShare, isTimed, valuesIn, withoutDenied } from '../values/values.ts'
import { type Figure, figuresIn, figuresSaid, isImplied, isKnownAs, isSaidAs, zoneNamesIn } from './numbers.ts'
import { resolveOffsets, resolveRests, withOffsetsApart } from './offsets.ts'
import { isFarDay, mayMean, quoteIn, readingText } from './quotes.ts'
import { copyFrom, findExactly, stemsIn } from './words.ts'

/** A call as the model wrote it. */
export interface Proposal extends Call {
  /** For each option, the words of the message that it says the value comes from. */
  readonly said: Raw
}

/** What the model was told besides the message. */
export interface State {
  /** What's stored: SLOs, incidents and the review. */
  readonly record: readonly string[]
  /** The open question and the last calls, whose values nobody may have confirmed. */
  readonly exchange: readonly string[]
  /** The thread's earlier messages. Whatever a change takes from them waits for a yes. */
  readonly messages: readonly string[]
  /** The texts of the review's lines by their names, such as "action 2", or "#3 action 1" for another incident's. */
  readonly lines: ReadonlyMap<string, string>
  /** The texts that the open question would keep. */
  readonly offered: readonly string[]
  /** The calls for which Nines is waiting for this writer's yes. */
  readonly awaited: readonly Call[]
  /** The review's clock, and the writer's. */
  readonly clocks: readonly [Clock, Clock]
}

/** What a call's values may come from. */
export interface Sources extends State {
  readonly message: string
  readonly clock: Clock
  readonly said: readonly Figure[]
  readonly known: readonly Figure[]
  readonly earlier: readonly Figure[]
  readonly words: ReadonlySet<string>
  readonly inMessages: { readonly figures: readonly Figure[]; readonly words: ReadonlySet<string> }
}

/** @param words others that a call may use, such as a mention of the asker for "I" */
export function sourcesOf(message: string, state: State, words: string): Sources {
  const [clock] = state.clocks
  return {
    ...state,
    message,
    clock,
    said: figuresSaid(message, clock),
    known: state.record.flatMap((line) => figuresIn(line, clock)),
    earlier: state.exchange.flatMap((line) => figuresIn(line, clock)),
    words: new Set(stemsIn([message, words, ...state.record, ...state.exchange].join(' '))),
    inMessages: {
      figures: state.messages.flatMap((text) => figuresIn(text, clock)),
      words: new Set(state.messages.flatMap(stemsIn)),
    },
  }
}

/** The words that join values in the options' own syntax. */
const SYNTAX = new Set(
  stemsIn(`yes no to until since from for at on in of per and a an the each all last this next calendar now ago never
  happened longer shorter earlier later more less as long used left users requests errors planned start end none
  sec second min minute hour day rps qps sev running me`),
)

/** A form that stores a value only lends it the keywords that it quotes. An example such as "checkout" mustn't be stored. */
function vocabularyOf({ about, kind }: Option<unknown>, { changes, stakes }: Form): string {
  const choices = (kind.choices ?? []).map(({ value }) => value)
  const keywords = about.match(/"[a-z]+(?: \d)?"/g) ?? []
  return [...choices, ...(changes || stakes || kind.stored ? keywords : [about, kind.expects])].join(' ')
}

/** The words of a value that are neither numbers nor its option's syntax. */
export function foreignWordsIn(value: string, option: Option<unknown>, form: Form): string[] {
  const own = new Set(stemsIn(vocabularyOf(option, form)))
  // A rate may have any noun in it.
  const rest = blanked(value, [
    ...scanFully(value).filter(({ kind }) => kind !== 'rate'),
    ...zoneNamesIn(value),
  ]).replace(/\b\d[\d.,]*[kM]?/g, ' ')
  const symbols = rest.match(/[^\p{L}\p{N}\p{Co}\s!-~–…]/gu) ?? []
  return [...stemsIn(rest).filter((word) => !own.has(word) && !SYNTAX.has(word) && !/^[a-z]$/.test(word)), ...symbols]
}

const isSaid = (figure: Figure, { said }: Sources): boolean => said.some((each) => isSaidAs(figure, each))
const isKnown = (figure: Figure, { known }: Sources): boolean => known.some((each) => isKnownAs(figure, each))

const isEarlier = (figure: Figure, { earlier }: Sources): boolean => earlier.some((each) => isKnownAs(figure, each))

const isInMessages = (figure: Figure, { inMessages }: Sources): boolean =>
  inMessages.figures.some((each) => isKnownAs(figure, each))

/** Whether our own parsers find it in the message or the record, or it goes without saying. */
const isOurs = (figure: Figure, option: string, sources: Sources): boolean =>
  isSaid(figure, sources) || isKnown(figure, sources) || isImplied(figure, option, sources.clocks)

/** A time in front makes a line one of the timeline. It may stand anywhere in the message. */
function textFromMessage(value: string, purpose: Purpose, sources: Sources): string | undefined {
  const { message } = sources
  const [stamp] = stampsIn(value)
  if (stamp?.from !== 0 || message.includes(value)) return copyFrom(message, value, purpose)
  const time = value.slice(0, stamp.to).trim()
  const text = copyFrom(message, value.slice(stamp.to).replace(/^[\s:–-]+/, ''), purpose)
  if (!text || !figuresIn(time, sources.clock).every((each) => isOurs(each, '', sources))) return undefined
  return text.includes(time) ? text : `${time} ${text}`
}

/** A search term may be the singular of a word that was said, or have its typo corrected. */
function isKnownWord(word: string, { message, words }: Sources): boolean {
  if (words.has(word) || words.has(`${word}s`) || words.has(`${word}li`)) return true
  if (!/^\p{L}+$/u.test(word)) return message.includes(word)
  return word.length >= 5 && words.values().some((each) => distance(word, each, 1) <= 1)
}

/** What becomes of one value. Without a `reading` or a `doubt`, there's nothing to say about it. */
type Checked =
  | { readonly value: string; readonly reading?: string; readonly doubt?: string }
  | { readonly fault: string }

const NUMBER = /\d+(?:[.,:]\d+)*/g

/** Whether a text is a stored line in which only numbers differ, and the message has the new ones. */
function hasOtherNumber(text: string, line: string, message: string): boolean {
  const [old, said] = [line, message].map((each): string[] => each.match(NUMBER) ?? [])
  const isTheirs = (number: string, at: number): boolean => number === old?.[at] || said?.includes(number) === true
  return text.replace(NUMBER, '0') === line.replace(NUMBER, '0') && (text.match(NUMBER) ?? []).every(isTheirs)
}

/** Pieces that didn't stand together keep a sign between them, so that they don't read as one clause. */
const joinedClauses = (pieces: readonly string[]): string =>
  [...new Set(pieces)]
    .filter((piece) => !pieces.some((other) => other !== piece && findExactly(piece, other)))
    .reduce((all, piece) => `${all}${/[.!?]$/.test(all) ? '' : ';'} ${piece}`)

/** A text in the words of the latest earlier message that has it, letter for letter if any does. */
function textFromEarlier(part: string, purpose: Purpose, { messages }: Sources): string | undefined {
  const exact = messages.findLast((message) => findExactly(part, message))
  for (const message of exact ? [exact] : messages.toReversed()) {
    const text = copyFrom(message, part, purpose)
    if (text) return text
  }
  return undefined
}

/** Kept text is cut out of the message, the line that is changed or the open offer. "|" stands between pieces of one line. */
function checkText(name: string, { raw, said }: Proposal, sources: Sources): Checked {
  const value = raw[name] ?? ''
  // Alternatives for a text mustn't all be kept, so the question is an open one.
  if (value.startsWith(`${UNSAID} `) && !sources.message.includes(value)) return { value: UNSAID }
  const line = raw.line?.toLowerCase() ?? ''
  const changed = sources.lines.get(`#${raw.incident?.replace('#', '')} ${line}`) ?? sources.lines.get(line)
  if (changed && hasOtherNumber(value, changed, sources.message)) return { value }
  const others = Object.keys(raw).flatMap((other) => (other === name ? [] : [raw[other], said[other]]))
  const purpose = { kind: raw.kind ?? line.split(' ')[0], otherValues: others.join(' ') }
  const kept = [changed ?? [], sources.offered].flat()
  const parts = value.split('\n').flatMap((part) => part.trim() || [])
  const isStored = (part: string): boolean => !sources.message.includes(part) && changed?.includes(part) === true
  const cut = (part: string): string | undefined =>
    // A stored line's own words come first, or a message that repeats some of them would replace them.
    (isStored(part) ? undefined : textFromMessage(part, purpose, sources)) ??
    kept.map((text) => copyFrom(text, part, purpose)).find(Boolean)
  const cutAll = (part: string): string | undefined => {
    const isWhole = [sources.message, ...kept].some((text) => text.includes(part))
    const clauses = (isWhole ? [part] : part.split(' | ')).map(cut)
    return clauses.every(Boolean) ? joinedClauses(clauses as string[]) : undefined
  }
  const pieces = sources.message.includes(value) ? [cut(value)] : parts.map(cutAll)
  if (pieces.every(Boolean)) return { value: pieces.join('\n') }
  const recalled = parts.map((part) =>
    part.split(' | ').map((piece) => cut(piece) ?? textFromEarlier(piece, purpose, sources)),
  )
  if (recalled.flat().every(Boolean)) {
    const text = recalled.map((clauses) => joinedClauses(clauses as string[])).join('\n')
    return { value: text, doubt: `I took ${quoted(text, text.length)} from an earlier message.` }
  }
  // "Say Redis, not Memcached" gives a text that nobody wrote, although all its words are theirs.
  const theirs = new Set(stemsIn([sources.message, ...kept].join(' ')))
  const isReworded = kept.length > 0 && stemsIn(value).every((word) => theirs.has(word))
  const hasOwnSigns = [...value].some(
    (sign) => !/[\w\s,.]/.test(sign) && ![sources.message, ...kept].join().includes(sign),
  )
  return isReworded && !hasOwnSigns
    ? { value, doubt: `That would make it ${quoted(value, value.length)}.` }
    : { fault: `${name} must be copied word for word from the message, or from the line that it changes` }
}

/** The three outcomes: a value is ours, or it's the model's reading of a quote, which is shown, or it's doubted. */
function checkFigures(name: string, { raw, said }: Proposal, form: Form, sources: Sources): Checked {
  const { clock, clocks, message } = sources
  const { value, times, sums } = resolveOffsets(raw[name] ?? '', clocks[1])
  const quote = quoteIn(said[name] ?? '', message)
  const isDue = name === 'due'
  if (isDue && quote && dueDayIn(quote, clock) === value) return { value }
  const all = figuresIn(withOffsetsApart(raw[name] ?? ''), clock)
  const { carried = [], unknown = [] } = Object.groupBy(
    all.filter((each) => !isOurs(each, name, sources)),
    (each) => (isEarlier(each, sources) || (!form.changes && isInMessages(each, sources)) ? 'carried' : 'unknown'),
  )
  // A quote may hold more than what our parsers missed, and the reading has to be of all of it.
  const isQuoted = (figure: Figure): boolean => {
    const places = sources.said.filter((each) => isSaidAs(figure, each))
    if (places.length > 0) return times.length === 0 && places.some(({ of }) => of.text && quote?.includes(of.text))
    return figure.kind === 'time' && times.length === 0 && !isKnown(figure, sources)
  }
  const read = unknown.length > 0 ? all.filter((each) => unknown.includes(each) || isQuoted(each)) : []
  const meant = readingText(read, times, clock)
  const isTrusted = (figure: Figure): boolean =>
    quote !== undefined && mayMean(quote, figure, all, clock) && !(form.changes && !isDue && isFarDay(figure, clock))
  // A quote such as "like I said earlier" would let any value of an earlier message pass.
  const mayBeRecalled = (figure: Figure): boolean => sources.inMessages.figures.some((each) => isSaidAs(figure, each))
  if (!unknown.every(isTrusted) || unknown.some(mayBeRecalled))
    return {
      value,
      doubt: quote ? `I'm not sure that ${quoted(quote)} means ${meant}.` : `I'm not sure about ${meant}.`,
    }
  // "Ten min ago" means the time that it comes to. A quote with a time of its own or without a length doesn't, so the sum is shown.
  const kinds = figuresIn(quote ?? '', clock).map(({ kind }) => kind)
  const isOfQuote = quote && (read.length > 0 || (kinds.includes('length') && !kinds.includes('time')))
  const reading = [
    isOfQuote ? meant && `I took ${quoted(quote)} as ${meant}.` : sums.join(' '),
    // A calculation names all that it carries over.
    form.changes && carried.length > 0 && `From earlier: ${readingText(carried, [], clock)}.`,
  ]
  return { value, reading: reading.filter(Boolean).join(' ') }
}

/** The options whose percentages are the share that failed. */
const SHARE_OPTIONS = ['share', 'phase', 'phases', 'when', 'another']

/** A percentage that the value counts as failed, although the message only gives it as the share that worked. */
function successRateIn(value: string, message: string): string | undefined {
  const failing = placeValues(resolveRests(value).value, true).filter(({ role }) => role === 'hit')
  const inMessage = failing.length > 0 ? placeValues(message, false).filter((each) => isShare(each.value)) : []
  const isMistaken = (share: Scanned): boolean => {
    const mentions = inMessage.filter((each) => each.value.value === share.value)
    const isRest = inMessage.some((each) => Math.abs(each.value.value + share.value - 1) < 1e-9)
    return share.value < 1 && !isRest && mentions.length > 0 && mentions.every(({ role }) => role === 'spared')
  }
  return failing.find((each) => isMistaken(each.value))?.value.text
}

function checkValue(name: string, proposal: Proposal, form: Form, sources: Sources): Checked {
  const value = proposal.raw[name] ?? ''
  const option = Object.hasOwn(form.options, name) ? form.options[name] : undefined
  if (!option) return { fault: `there's no option "${name}"` }
  if (option.kind.prose && value !== UNSAID && !option.kind.likely?.includes(value))
    return checkText(name, proposal, sources)
  if (option.kind.choices?.some((each) => each.value === value)) return { value }
  const words = foreignWordsIn(withOffsetsApart(value), option, form).filter((each) => !isKnownWord(each, sources))
  const word = words.find((each) => !sources.inMessages.words.has(each))
  if (word) return { fault: `${name} has "${word}", which isn't in the message or the state` }
  const success = successRateIn(value, sources.message)
  if (success && SHARE_OPTIONS.includes(name))
    return { fault: `${name} has ${success}, which is the share that worked. Write 100%-${success}` }
  const checked = checkFigures(name, proposal, form, sources)
  if ('fault' in checked) return checked
  const rests = resolveRests(checked.value)
  const recalled = words.length > 0 && form.changes && { doubt: `I took ${quoted(value)} from an earlier message.` }
  return {
    ...recalled,
    ...checked,
    value: rests.value,
    reading: [checked.reading, ...rests.sums].filter(Boolean).join(' '),
  }
}

export interface Verdict {
  /** Kept text is in people's own words, and offsets are worked out. A value at fault is left out. */
  readonly call: Call
  /** What's wrong with each option, for the model. Never shown, since it quotes the model. */
  readonly faults: Readonly<Record<string, string>>
  /** Sentences for the reply: how the model read what our parsers can't. */
  readonly readings: readonly string[]
  /** Sentences for a question: what somebody has to say yes to first. */
  readonly doubts: readonly string[]
}

export function check(proposal: Proposal, form: Form, sources: Sources): Verdict {
  const all = Object.keys(proposal.raw).map((name) => ({ name, ...checkValue(name, proposal, form, sources) }))
  const passed = all.filter((each) => 'value' in each)
  const raw = passed.map(({ name, value }) => [
    name,
    form.options[name]?.kind.mentions ? value : withoutMentions(value),
  ])
  return {
    call: { command: proposal.command, form: proposal.form, raw: Object.fromEntries(raw) },
    faults: Object.fromEntries(all.flatMap((each) => ('fault' in each ? [[each.name, each.fault]] : []))),
    readings: passed.flatMap(({ reading }) => reading || []),
    doubts: passed.flatMap(({ doubt }) => doubt ?? []),
  }
}

/** "Yep, and make Mo the lead". The model alone can't say yes, since a weak one copies the open question whatever the answer is. */
export const opensWithYes = (message: string): boolean =>
  /^\W*(?:yes|yep|yeah|yup|sure|do it|go ahead)\b(?!\W*(?:but|no|nah)\b)/i.test(message)

/** A write needs the asker's press unless its form says that less is at stake. */
export function needsPress({ raw }: Call, { changes, stakes, options }: Form, isPasted: boolean): boolean {
  if (Object.keys(raw).some((name) => options[name]?.needsPress)) return true
  return stakes === 'corrects' ? isPasted : changes === true && stakes === undefined
}

const figuresOfCalls = (calls: readonly Call[], clock: Clock): Figure[] =>
  calls.flatMap(({ raw }) => Object.values(raw).flatMap((value) => figuresIn(withOffsetsApart(value), clock)))

/** The values that a call takes from the state and not from the message. */
export function carriedBy(call: Call, sources: Sources): string[] {
  const earlier = figuresOfCalls([call], sources.clock).filter(
    (each) => !isSaid(each, sources) && [isKnown, isEarlier, isInMessages].some((has) => has(each, sources)),
  )
  return [...new Set(earlier.map(({ of }) => of.text))]
}

/** The new lengths, times and shares of a message that no call uses. They only matter to a calculation, or to calls that have such values. */
export function unusedBy(calls: readonly Call[], shown: string, sources: Sources, calculates: boolean): string[] {
  const { message, said, clock } = sources
  const used = figuresOfCalls(calls, clock)
  const matters = (value: Scanned): boolean => (isTimed(value) || isShare(value)) && /\d/.test(value.text)
  if (!calculates && !used.some(({ of }) => matters(of))) return []
  const isAccountedFor = (figure: Figure): boolean =>
    used.some((each) => isSaidAs(each, figure)) || (!calculates && figure.kind !== 'day' && isKnown(figure, sources))
  // The reply shows how such a quote was read.
  const isRead = ({ text }: Scanned): boolean => shown.includes(text)
  const isUsed = (value: Scanned): boolean =>
    isRead(value) ||
    said.some((figure) => figure.of.from < value.to && value.from < figure.of.to && isAccountedFor(figure))
  return valuesIn(withoutDenied(message)).flatMap((value) => (matters(value) && !isUsed(value) ? value.text : []))
}
