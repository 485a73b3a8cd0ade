// Reads a message that takes back or corrects an entry, such as "scratch that" or "no wait, the cause was DNS", and asks first.

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Raw, sloCall } from '../../../core/call.ts'
import { entriesRef } from '../../../features/incidents/entries/describe.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { causesText, replaceOrBoth } from '../../../features/incidents/entries/second-cause.ts'
import { KINDS } from '../../../features/record/entry-kinds.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { namesDay, valuesIn } from '../../../values/values.ts'
import { hasTimeOrImpact } from '../interview/clauses.ts'
import { asNote, FORM } from './action.ts'

const RETRACTS = [
  'scratch that',
  'ignore what',
  'ignore that',
  'ignore my',
  'disregard',
  'forget what',
  'take that back',
]
const retracts = (text: string): boolean =>
  RETRACTS.some((phrase) => ` ${words(text).join(' ')} `.includes(` ${phrase} `))
const clears = hasAnyOf('herring, unrelated, innocent, ruled')
const DENIALS = wordSet('not wasn isn wasnt isnt')
const OF_CAUSE = wordSet('cause culprit')
const CHANGES = wordSet('wrong incorrect correct change update edit fix reword replace')
/** These belong to the retraction, and not to what was the cause instead. */
const OF_RETRACTION = new Set(
  keywords(
    'scratch ignore disregard forget wrong sorry correction correct update change fix root cause culprit turns turned red herring unrelated ruled nope earlier hmm oh oops wait meant',
  ),
)

/** Each part keeps the mark or the word before it. */
const partsOf = (text: string): string[] =>
  text.split(/(?<=[,;.!?:]) |(?= [-–—] | (?:and|but) | not the )/).map((part) => part.trim())

const saysSomething = (part: string): boolean => keywords(part).some((word) => !OF_RETRACTION.has(word))

const sharesKeyword = (text: string, entry: Entry): boolean =>
  keywords(text).some((word) => keywords(entry.text).includes(word))

/** "It wasn't the deploy" and "the deploy wasn't the cause" deny it, but "the deploy wasn't reviewed" doesn't. */
function denies(part: string, cause: Entry): boolean {
  const wordList = words(part.replace(/n['’]t\b/g, 'n'))
  const at = wordList.findIndex((word) => DENIALS.has(word))
  if (at < 0) return clears(part) && sharesKeyword(part, cause)
  const before = wordList.slice(0, at).join(' ')
  const denied = wordList.slice(at + 1).find((word) => !isStop(word) && word !== 'root' && word !== 'caused')
  const isOfCause = denied === undefined || OF_CAUSE.has(denied)
  const hasNoSubject = !saysSomething(before) && !words(before).includes('we')
  return isOfCause ? sharesKeyword(before, cause) : hasNoSubject && sharesKeyword(denied, cause)
}

const BEFORE_OTHER_CAUSE = ['- ', 'but ', 'it was ']

/** What's left without the retraction and any request, such as "the cert had expired". */
function otherCause(parts: readonly string[], causes: readonly Entry[]): string {
  const statements = parts.filter(
    (part) => saysSomething(part) && !part.endsWith('?') && !causes.some((cause) => denies(part, cause)),
  )
  const [whole = ''] = statements.join(' ').split(' cause to ').slice(-1)
  const text = BEFORE_OTHER_CAUSE.reduce(
    (rest, opening) => (rest.startsWith(opening) ? rest.slice(opening.length) : rest),
    whole,
  ).replace(/[,;.:]$/, '')
  return entriesToKeep(text).find(({ kind }) => kind === 'cause')?.text ?? text
}

/** Asks before it changes the entries. The form and keeping the message as a note are the other choices. */
const askToEdit = (question: string, entries: readonly Entry[], change: Raw, text: string): Refusal =>
  askToConfirm(question, sloCall('line', { line: entriesRef(entries), ...change }), [FORM, asNote(text)])

/** For "it wasn't the deploy, the cert had expired". `causes` are those that this channel may change. */
export function askAboutCause(text: string, causes: readonly Entry[]): Refusal | undefined {
  const parts = partsOf(text)
  const statements = parts.filter((part) => !part.endsWith('?'))
  const denied = causes.filter((cause) => statements.some((part) => denies(part, cause)))
  const wordList = words(text)
  const isNamed = wordList.some((word, at) => OF_CAUSE.has(word) && ['the', 'root'].includes(wordList[at - 1] ?? ''))
  const old = denied.length > 0 ? denied : causes
  const other = otherCause(parts, causes)
  // In "the cause was a config change", that word asks for none.
  const asksForChange =
    isNamed && (retracts(text) || wordList.some((word) => CHANGES.has(word) && !words(other).includes(word)))
  // A figure is the small reader's, and the cause that comes with it gets its own question.
  if (old.length === 0 || (denied.length === 0 && !asksForChange) || hasTimeOrImpact(other)) return undefined
  if (other) {
    const question = `Does ${quoted(other, 200)} replace ${causesText(old)} as the cause, or was it both?`
    return new Refusal('which', question, '/slo review cause').offering([...replaceOrBoth(other, old), FORM])
  }
  const ruleOut = `Should I keep ${causesText(old)} as ruled out, and no longer as the cause?`
  if (denied.length > 0) return askToEdit(ruleOut, old, { kind: 'ruled-out' }, text)
  const unclear = `I can't tell what the cause should say, so it's still ${causesText(old)}. Do you want to edit it?`
  return new Refusal('guess', unclear).offering([FORM])
}

/** "Ignore what I said about the pool" means the latest entry with such a word, and a bare "ignore that" the latest of all. */
export function askAboutRetraction(text: string, latestFirst: readonly Entry[]): Refusal | undefined {
  if (!retracts(text) || hasTimeOrImpact(text) || latestFirst.length === 0) return undefined
  const meant = saysSomething(text) ? latestFirst.find((entry) => sharesKeyword(text, entry)) : latestFirst[0]
  const unclear = "I can't tell which entry that takes back, so I've changed nothing. Do you want to edit them?"
  if (!meant) return new Refusal('guess', unclear).offering([FORM, asNote(text)])
  const question = `Should I drop ${quoted(meant.text)}, which I have as ${KINDS[meant.kind].phrase}?`
  return askToEdit(question, [meant], { to: 'drop' }, text)
}

/** "That change was Thursday not Friday" corrects one word of an entry that it shares another with, and not the outage's day. */
export function askAboutWord(text: string, latestFirst: readonly Entry[]): Refusal | undefined {
  const tokens = text.split(' ').map((token) => token.replace(/[,.!]$/, ''))
  const at = tokens.indexOf('not')
  const right = tokens[at - 1] ?? ''
  const wrong = (tokens[at + 1] ?? '').toLowerCase()
  if (at < 1 || isStop(right.toLowerCase()) || isStop(wrong) || hasTimeOrImpact(text)) return undefined
  const isWrong = (token: string): boolean => words(token).join() === wrong
  const subject = tokens.slice(0, at - 1).join(' ')
  const entry = latestFirst.find(
    (each) =>
      each.text.split(' ').filter(isWrong).length === 1 &&
      (sharesKeyword(subject, each) || (each === latestFirst[0] && !saysSomething(subject))),
  )
  if (!entry) return undefined
  const corrected = entry.text
    .split(' ')
    .map((token) => (isWrong(token) ? token.toLowerCase().replace(wrong, () => right) : token))
    .join(' ')
  const question = `Should I change ${KINDS[entry.kind].phrase} to ${quoted(corrected, 200)}?`
  return askToEdit(question, [entry], { text: corrected }, text)
}

/** One of these corrects something wherever it stands. */
const CORRECTING = wordSet('wait wrong correction oops meant bad mistake incorrect typo')
/** These may also answer a question, or only be polite. */
const BESIDE = wordSet('no nope sorry actually oh ah hmm my i that s thats is was the cause fix')

/** Such as "no wait," or "that's wrong.": a clause with nothing but those words. */
const isMark = (part: string): boolean =>
  words(part).length > 0 && words(part).every((word) => CORRECTING.has(word) || BESIDE.has(word))

export const hasOnlyMarks = (text: string): boolean => partsOf(text).every(isMark)

const KIND_NAMES = ['cause', 'fix'] as const
const OPENINGS = wordSet('the root real actual it was is cause fix i meant')

/** "The fix was reverting it" without the words that only lead up to "reverting it". */
function newWords(text: string): string {
  const tokens = text.split(' ')
  const lead = tokens.findIndex((token) => !OPENINGS.has(words(token).join()))
  const verb = tokens.slice(0, lead).findLastIndex((token) => ['was', 'is', 'meant'].includes(token))
  return tokens
    .slice(verb + 1)
    .join(' ')
    .replace(/[.!]$/, '')
}

export const offerReviewForm = (text: string): Refusal =>
  new Refusal(
    'guess',
    "I can't tell what that corrects, so I've changed nothing. The form has all of the review.",
  ).offering([FORM, asNote(text)])

/** "No wait, the cause was DNS" surely corrects something, opens with marks, names the kind "cause", and restates it in the rest. */
function parseCorrection(text: string) {
  const parts = partsOf(text)
  const marks = parts.filter(isMark).flatMap((part) => words(part))
  const rest = parts.slice(parts.findLastIndex(isMark) + 1).join(' ')
  const isSure =
    text.toLowerCase().includes('i meant') ||
    marks.some((word) => CORRECTING.has(word) && (word !== 'wait' || marks.length > 1))
  const kind = KIND_NAMES.find((name) => [...marks, ...words(rest).slice(0, 3)].includes(name))
  const restates = rest !== '' && (marks.includes(kind ?? '') || newWords(rest) !== rest.replace(/[.!]$/, ''))
  return { isSure, opens: isMark(parts[0] ?? ''), kind, rest, restates }
}

/**
 * Undefined unless it's a correction. One with a figure or a day is left to the readers of those.
 * @param justAdded the entry that the last reply has confirmed, which a plain "no" corrects too
 */
export function askAboutCorrection(
  text: string,
  latestFirst: readonly Entry[],
  justAdded: Entry | undefined,
): Refusal | undefined {
  const { isSure, opens, kind, rest, restates } = parseCorrection(text)
  if (text.includes('?') || hasTimeOrImpact(text) || (opens && valuesIn(rest).some(namesDay))) return undefined
  // "No, that was the fix" is about the entry before it.
  if (kind && rest === '' && justAdded && justAdded.kind !== kind)
    return askToEdit(
      `Should I keep ${quoted(justAdded.text, 200)} as ${KINDS[kind].phrase}?`,
      [justAdded],
      { kind },
      text,
    )
  const rewords = opens && restates
  const meant = kind ? latestFirst.find((entry) => entry.kind === kind) : justAdded
  // "Sorry, the cause was DNS" may be the first that anybody says of it.
  if (!(isSure || (rewords && justAdded)) || (kind && !meant)) return undefined
  if (!rewords || (meant?.kind !== 'cause' && meant?.kind !== 'fix')) return isSure ? offerReviewForm(text) : undefined
  const corrected = maskSecrets(newWords(rest))
  const question = `Should I change ${KINDS[meant.kind].phrase} from ${quoted(meant.text)} to ${quoted(corrected, 200)}?`
  return askToEdit(question, [meant], { text: corrected }, text)
}
