// Checks a text that a model's call would keep. It may word the lines of a review, and has to copy any other text.
//
// A partly invented line passes these checks. So a line that the model has worded is marked as its own.

import { knownFigures } from '../../../assistant/check/figures.ts'
import { overlap } from '../../../assistant/check/overlap.ts'
import { quoted } from '../../../core/refusal.ts'
import { LINKABLE } from '../../../core/replies/links.ts'
import { UNSAID } from '../../../core/subcommand.ts'
import { MENTION } from '../../../format/mentions.ts'
import { listText } from '../../../format/text.ts'
import { actionsIn } from '../../../values/actions.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { clausesAt, findExactly, isCause, mayMislead, statesDenied, stemsIn } from '../../../values/review/quoting.ts'
import { findFigures } from './numbers.ts'
import { isAboutLine } from './proposals.ts'
import { findQuote, mayMean } from './quotes.ts'
import { type CheckedValue, isInMessage, type ModelCall, type Sources } from './sources.ts'

/** Finds a text in the first source that has it. Gives its spelling there, and the clauses that it's a part of. */
function findCopied(text: string, sources: readonly string[]): { exact: string; clauses: string } | undefined {
  for (const source of sources) {
    const range = findExactly(text, source) ?? findExactly(text.replace(/[.!]$/, ''), source)
    if (range) return { exact: source.slice(range.from, range.to), clauses: clausesAt(source, range) }
  }
  return undefined
}

/** The line with a label, such as "cause: …", that a text puts in other words. */
function labelledOriginal(text: string, kind: string, { message, clock }: Sources): string | undefined {
  const labelled = message.split('\n').flatMap(linesToKeep)
  const typed = labelled
    .filter((line) => line.kind === kind && !line.isLoose && message.includes(`: ${line.text}`))
    .flatMap((line) => (kind === 'action' ? actionsIn(line.text, '', clock).map((action) => action.text) : line.text))
  // If the text has little of the line, the model has split the line or told its sentences apart.
  return typed.filter((each) => overlap(each, text) >= 0.5).sort((a, b) => overlap(b, text) - overlap(a, text))[0]
}

/** Whether the model has made several lines of one labelled line. Restoring that line would merge them, and lose an owner. */
function isSplit(typed: string, kind: string, sources: Sources): boolean {
  const texts = (sources.proposals ?? []).flatMap(({ raw }) => (raw.kind === kind && raw.text) || [])
  return texts.filter((text) => labelledOriginal(text, kind, sources) === typed).length > 1
}

/** A line may spell a time of the message as its calls do, such as 07:00 for "7ish". */
function isTimeOfMessage(text: string, sources: Sources): boolean {
  const { clock, message, proposals = [] } = sources
  const [figure, other] = findFigures(text, clock)
  if (figure?.kind !== 'time' || other) return false
  const quotes = proposals.flatMap(({ raw, quotedWords }) =>
    Object.keys(raw).flatMap(
      (name) => (name !== 'text' && raw[name]?.includes(text) && findQuote(quotedWords[name] ?? '', message)) || [],
    ),
  )
  return isInMessage(figure, sources) || quotes.some((quote) => mayMean(quote, figure, [figure], clock))
}

/** Checks a line in the model's words against all that people have written. */
function checkWording(value: string, sources: Sources): CheckedValue {
  const written = [sources.message, ...sources.messages, ...sources.offered, ...sources.lines.values()].join('\n')
  const facts = [written, sources.writer, ...sources.record].join('\n')
  const pointers = (text: string): string[] => [LINKABLE, MENTION, /@\w+/g].flatMap((each) => text.match(each) ?? [])
  const known = new Set(pointers(facts))
  if (!pointers(value).every((each) => known.has(each)))
    return { fault: 'text has a link or a person that nobody gave' }
  const worded = { value, wording: 'model' } as const
  const figures = knownFigures(facts)
    .missingFrom(value)
    .filter((text) => !isTimeOfMessage(text, sources))
    .map((figure) => quoted(figure))
  if (figures.length > 0) return { ...worded, doubt: `I can't find ${listText(figures)} in this thread.` }
  return overlap(value, written) > 0 ? worded : { ...worded, doubt: "I can't find these words in this thread." }
}

function checkLine(value: string, kind: string, originals: readonly string[], sources: Sources): CheckedValue {
  const copied = findCopied(value, [...originals, ...sources.messages])
  const typed = copied ? undefined : labelledOriginal(value, kind, sources)
  if (typed && !isSplit(typed, kind, sources)) return { value: typed, wording: 'quote' }
  const isQuote = copied && !mayMislead(copied.exact, copied.clauses, kind)
  const checked: CheckedValue = isQuote
    ? { value: copied.exact, wording: 'quote' }
    : checkWording(copied?.exact ?? value, sources)
  const isDenied = isCause(kind) && statesDenied(value, sources.message)
  return isDenied ? { ...checked, doubt: 'Your message seems to rule that out.' } : checked
}

/** Checks a text that has to be in people's own words. */
function checkCopy(
  value: string,
  extent: 'exact' | 'clauses',
  originals: readonly string[],
  sources: Sources,
): CheckedValue {
  function copyFrom(texts: readonly string[]): string | undefined {
    const copy = (piece: string): string | undefined => findCopied(piece, texts)?.[extent]
    const lines = value.split('\n').map((line) => line.split('; ').map(copy))
    return copy(value) ?? (lines.flat().every(Boolean) ? lines.map((line) => line.join('; ')).join('\n') : undefined)
  }
  const copied = copyFrom([...originals, ...sources.offered])
  if (copied) return { value: copied }
  const recalled = copyFrom([...originals, ...sources.messages.toReversed()])
  if (recalled)
    return { value: recalled, doubt: `I took ${quoted(recalled, recalled.length)} from an earlier message.` }
  // "Say Redis, not Memcached" gives a text that nobody wrote, although people wrote each of its words.
  const written = new Set(originals.flatMap(stemsIn))
  const isRearranged = /^[\p{L}\d ,.'%-]+$/u.test(value) && stemsIn(value).every((word) => written.has(word))
  if (isRearranged) return { value, doubt: 'I had to reword that.' }
  return { fault: 'a text must be copied word for word from the message, or from the line that it changes' }
}

export function checkText(name: string, proposal: ModelCall, sources: Sources): CheckedValue {
  const { raw } = proposal
  const given = raw[name] ?? ''
  const isVerbatim = sources.message.includes(given)
  // "? the disk | the pool" lists alternatives. They mustn't all be kept as one text, so Nines asks for the text.
  if (given.startsWith(`${UNSAID} `) && !isVerbatim) return { value: UNSAID }
  // A model may join the pieces of a text as it does those of a quote.
  const value = isVerbatim ? given : given.replaceAll(' | ', '; ')
  const line = raw.line?.toLowerCase() ?? ''
  const changed = sources.lines.get(`#${raw.incident?.replace('#', '')} ${line}`) ?? sources.lines.get(line)
  const originals = [changed ?? [], sources.message].flat()
  // A wish is only passed on to the model, so the whole message can stand in for one that it has reworded.
  if (name === 'wish') return { value: findCopied(value, originals)?.exact ?? sources.message }
  if (!isAboutLine(proposal)) return checkCopy(value, name === 'note' ? 'clauses' : 'exact', originals, sources)
  if (!sources.mayWrite) return { ...checkCopy(value, 'clauses', originals, sources), wording: 'quote' }
  return checkLine(value, raw.kind ?? linesToKeep(value)[0]?.kind ?? line.replace(/ \d+$/, ''), originals, sources)
}
