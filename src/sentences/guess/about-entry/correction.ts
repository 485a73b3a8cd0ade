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

/** Splits a text at punctuation, "and" and "but": "no wait, it was DNS" gives "no wait," and "it was DNS". */
const partsOf = (text: string): string[] =>
  text.split(/(?<=[,;.!?:]) |(?= [-–—] | (?:and|but) | not the )/).map((part) => part.trim())

/** Whether a part has a keyword besides those that only retract, such as "sorry" and "wrong". */
const saysSomething = (part: string): boolean => keywords(part).some((word) => !OF_RETRACTION.has(word))

const sharesKeyword = (text: string, entry: Entry): boolean =>
  keywords(text).some((word) => keywords(entry.text).includes(word))

/** Whether a part denies the cause. "It wasn't the deploy" and "the deploy wasn't the cause" do, but "the deploy wasn't reviewed" doesn't. */
function deniesCause(part: string, cause: Entry): boolean {
  const wordList = words(part.replace(/n['’]t\b/g, 'n'))
  const at = wordList.findIndex((word) => DENIALS.has(word))
  if (at < 0) return clears(part) && sharesKeyword(part, cause)
  const before = wordList.slice(0, at).join(' ')
  const denied = wordList.slice(at + 1).find((word) => !isStop(word) && word !== 'root' && word !== 'caused')
  // "The deploy wasn't the cause"
  if (denied === undefined || OF_CAUSE.has(denied)) return sharesKeyword(before, cause)
  // "It wasn't the deploy"
  const hasSubject = saysSomething(before) || words(before).includes('we')
  return !hasSubject && sharesKeyword(denied, cause)
}

const BEFORE_OTHER_CAUSE = ['- ', 'but ', 'it was ']

/** The new cause in a retraction: "it wasn't the deploy, the cert had expired" gives "the cert had expired". Empty if there's none. */
function newCauseIn(parts: readonly string[], causes: readonly Entry[]): string {
  const statements = parts.filter(
    (part) => saysSomething(part) && !part.endsWith('?') && !causes.some((cause) => deniesCause(part, cause)),
  )
  const [whole = ''] = statements.join(' ').split(' cause to ').slice(-1)
  const text = BEFORE_OTHER_CAUSE.reduce(
    (rest, opening) => (rest.startsWith(opening) ? rest.slice(opening.length) : rest),
    whole,
  ).replace(/[,;.:]$/, '')
  return entriesToKeep(text).find(({ kind }) => kind === 'cause')?.text ?? text
}

/** Whether the text names "the cause" and asks for a change, as in "the root cause is wrong". */
function asksToChangeCause(text: string, newCause: string): boolean {
  const wordList = words(text)
  const namesCause = wordList.some(
    (word, at) => OF_CAUSE.has(word) && ['the', 'root'].includes(wordList[at - 1] ?? ''),
  )
  // In "the cause was a config change", that word asks for none.
  const asksForChange = (word: string): boolean => CHANGES.has(word) && !words(newCause).includes(word)
  return namesCause && (retracts(text) || wordList.some(asksForChange))
}

/** Asks before it changes the entries. The form and keeping the message as a note are the other choices. */
const askToEdit = (question: string, entries: readonly Entry[], change: Raw, text: string): Refusal =>
  askToConfirm(question, sloCall('line', { line: entriesRef(entries), ...change }), [FORM, asNote(text)])

/**
 * Asks whether to replace or rule out a cause, for "it wasn't the deploy, the cert had expired". `causes` are those that this channel
 * may change.
 */
export function askAboutCause(text: string, causes: readonly Entry[]): Refusal | undefined {
  const parts = partsOf(text)
  const statements = parts.filter((part) => !part.endsWith('?'))
  const denied = causes.filter((cause) => statements.some((part) => deniesCause(part, cause)))
  const oldCauses = denied.length > 0 ? denied : causes
  const newCause = newCauseIn(parts, causes)
  const questionsCause = denied.length > 0 || asksToChangeCause(text, newCause)
  // A figure is for the small reader, and the cause that comes with it gets its own question.
  if (oldCauses.length === 0 || !questionsCause || hasTimeOrImpact(newCause)) return undefined
  if (newCause) {
    const question = `Does ${quoted(newCause, 200)} replace ${causesText(oldCauses)} as the cause, or was it both?`
    return new Refusal('which', question, '/slo review cause').offering([...replaceOrBoth(newCause, oldCauses), FORM])
  }
  const ruleOut = `Should I keep ${causesText(oldCauses)} as ruled out, and no longer as the cause?`
  if (denied.length > 0) return askToEdit(ruleOut, oldCauses, { kind: 'ruled-out' }, text)
  const unclear = `I can't tell what the cause should say, so it's still ${causesText(oldCauses)}. Do you want to edit it?`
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

/**
 * Asks to swap one word of an entry, for "that change was Thursday not Friday". The entry has to share another word with it, or be the
 * latest.
 */
export function askAboutWord(text: string, latestFirst: readonly Entry[]): Refusal | undefined {
  const tokens = text.split(' ').map((token) => token.replace(/[,.!]$/, ''))
  const at = tokens.indexOf('not')
  const right = tokens[at - 1] ?? ''
  const wrong = (tokens[at + 1] ?? '').toLowerCase()
  if (at < 1 || isStop(right.toLowerCase()) || isStop(wrong) || hasTimeOrImpact(text)) return undefined
  const isWrong = (token: string): boolean => words(token).join() === wrong
  const subject = tokens.slice(0, at - 1).join(' ')
  const hasWrongWordOnce = (entry: Entry): boolean => entry.text.split(' ').filter(isWrong).length === 1
  const isMeant = (entry: Entry): boolean =>
    sharesKeyword(subject, entry) || (entry === latestFirst[0] && !saysSomething(subject))
  const entry = latestFirst.filter(hasWrongWordOnce).find(isMeant)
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

/** Whether a part only announces a correction, as "no wait," and "that's wrong." do. */
const isCorrectionCue = (part: string): boolean =>
  words(part).length > 0 && words(part).every((word) => CORRECTING.has(word) || BESIDE.has(word))

/** Whether a message only says that something is wrong, and not what: "no wait, that's wrong". */
export const hasOnlyMarks = (text: string): boolean => partsOf(text).every(isCorrectionCue)

const KIND_NAMES = ['cause', 'fix'] as const
const OPENINGS = wordSet('the root real actual it was is cause fix i meant')

/** "The fix was reverting it" without the words that only lead up to "reverting it". */
function withoutOpening(text: string): string {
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

/**
 * Takes a correction apart. "No wait, the cause was DNS" is surely one (`isSure`), begins with its cue (`opens`), names the `kind`
 * "cause", and gives new words for it (`restates`) in the `rest`, "the cause was DNS".
 */
function parseCorrection(text: string) {
  const parts = partsOf(text)
  const cueWords = parts.filter(isCorrectionCue).flatMap((part) => words(part))
  const rest = parts.slice(parts.findLastIndex(isCorrectionCue) + 1).join(' ')
  const isSure =
    text.toLowerCase().includes('i meant') ||
    cueWords.some((word) => CORRECTING.has(word) && (word !== 'wait' || cueWords.length > 1))
  const kind = KIND_NAMES.find((name) => [...cueWords, ...words(rest).slice(0, 3)].includes(name))
  const restates =
    rest !== '' && (cueWords.includes(kind ?? '') || withoutOpening(rest) !== rest.replace(/[.!]$/, ''))
  return { isSure, opens: isCorrectionCue(parts[0] ?? ''), kind, rest, restates }
}

/**
 * Asks to reword a cause or a fix, for "no wait, the cause was DNS". A correction with a figure or a day is left to the readers of those.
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
  if (kind && rest === '' && justAdded && justAdded.kind !== kind) {
    const question = `Should I keep ${quoted(justAdded.text, 200)} as ${KINDS[kind].phrase}?`
    return askToEdit(question, [justAdded], { kind }, text)
  }
  const rewords = opens && restates
  const isCorrection = isSure || (rewords && justAdded)
  const meant = kind ? latestFirst.find((entry) => entry.kind === kind) : justAdded
  // "Sorry, the cause was DNS" may be the first that anybody says of it.
  if (!isCorrection || (kind && !meant)) return undefined
  const isCauseOrFix = meant?.kind === 'cause' || meant?.kind === 'fix'
  // Only a cause or a fix with new words can be reworded here. For any other sure correction, the form is offered.
  if (!rewords || !isCauseOrFix) return isSure ? offerReviewForm(text) : undefined
  const corrected = maskSecrets(withoutOpening(rest))
  const question = `Should I change ${KINDS[meant.kind].phrase} from ${quoted(meant.text)} to ${quoted(corrected, 200)}?`
  return askToEdit(question, [meant], { text: corrected }, text)
}
