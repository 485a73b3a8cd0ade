// A message that takes back the cause or another entry of a review. It gets a question, and writes nothing.

import { askToConfirm } from '../../../core/ask-first.ts'
import { sloCall } from '../../../core/call.ts'
import { entriesRef } from '../../../features/incidents/entries/describe.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { causesText, replaceOrBoth } from '../../../features/incidents/entries/second-cause.ts'
import { KINDS } from '../../../features/record/entry-kinds.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { hasTime, isShare, valuesIn } from '../../../values/values.ts'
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
export const partsOf = (text: string): string[] =>
  text.split(/(?<=[,;.!?:]) |(?= [-–—] | (?:and|but) | not the )/).map((part) => part.trim())

const saysSomething = (part: string): boolean => keywords(part).some((word) => !OF_RETRACTION.has(word))

const shares = (text: string, entry: Entry): boolean =>
  keywords(text).some((word) => keywords(entry.text).includes(word))

/** "It wasn't the deploy" and "the deploy wasn't the cause" deny it, but "the deploy wasn't reviewed" doesn't. */
function denies(part: string, cause: Entry): boolean {
  const said = words(part.replace(/n['’]t\b/g, 'n'))
  const at = said.findIndex((word) => DENIALS.has(word))
  if (at < 0) return clears(part) && shares(part, cause)
  const before = said.slice(0, at).join(' ')
  const denied = said.slice(at + 1).find((word) => !isStop(word) && word !== 'root' && word !== 'caused')
  const isOfCause = denied === undefined || OF_CAUSE.has(denied)
  const hasNoSubject = !saysSomething(before) && !words(before).includes('we')
  return isOfCause ? shares(before, cause) : hasNoSubject && shares(denied, cause)
}

const OPENINGS = ['- ', 'but ', 'it was ']

/** What's left without the retraction and any request, such as "the cert had expired". */
function otherCause(parts: readonly string[], causes: readonly Entry[]): string {
  const told = parts.filter(
    (part) => saysSomething(part) && !part.endsWith('?') && !causes.some((cause) => denies(part, cause)),
  )
  const [whole = ''] = told.join(' ').split(' cause to ').slice(-1)
  const text = OPENINGS.reduce(
    (rest, opening) => (rest.startsWith(opening) ? rest.slice(opening.length) : rest),
    whole,
  ).replace(/[,;.:]$/, '')
  return entriesToKeep(text).find(({ kind }) => kind === 'cause')?.text ?? text
}

export const hasFigures = (text: string): boolean => hasTime(text) || valuesIn(text).some(isShare)

/** @param causes those that this channel may change */
export function askAboutCause(text: string, causes: readonly Entry[]): Refusal | undefined {
  const parts = partsOf(text)
  const told = parts.filter((part) => !part.endsWith('?'))
  const denied = causes.filter((cause) => told.some((part) => denies(part, cause)))
  const said = words(text)
  const isNamed = said.some((word, at) => OF_CAUSE.has(word) && ['the', 'root'].includes(said[at - 1] ?? ''))
  const old = denied.length > 0 ? denied : causes
  const other = otherCause(parts, causes)
  // In "the cause was a config change", that word asks for none.
  const asksForChange =
    isNamed && (retracts(text) || said.some((word) => CHANGES.has(word) && !words(other).includes(word)))
  // A figure is the small reader's, and the cause that comes with it gets its own question.
  if (old.length === 0 || (denied.length === 0 && !asksForChange) || hasFigures(other)) return undefined
  if (other)
    return new Refusal(
      'which',
      `Does ${quoted(other, 200)} replace ${causesText(old)} as the cause, or was it both?`,
      '/slo review cause',
    ).offering([...replaceOrBoth(other, old), FORM])
  const ruleOut = sloCall('line', { line: entriesRef(old), kind: 'ruled-out' })
  return denied.length > 0
    ? askToConfirm(`Should I keep ${causesText(old)} as ruled out, and no longer as the cause?`, ruleOut, [
        FORM,
        asNote(text),
      ])
    : new Refusal(
        'guess',
        `I can't tell what the cause should say, so it's still ${causesText(old)}. Do you want to edit it?`,
      ).offering([FORM])
}

/** "Ignore what I said about the pool" means the latest entry with such a word, and a bare "ignore that" the latest of all. */
export function askAboutRetraction(text: string, latestFirst: readonly Entry[]): Refusal | undefined {
  if (!retracts(text) || hasFigures(text)) return undefined
  const isBare = keywords(text).every((word) => OF_RETRACTION.has(word))
  const meant = isBare ? latestFirst[0] : latestFirst.find((entry) => shares(text, entry))
  if (latestFirst.length === 0) return undefined
  if (!meant)
    return new Refusal(
      'guess',
      "I can't tell which entry that takes back, so I've changed nothing. Do you want to edit them?",
    ).offering([FORM, asNote(text)])
  const question = `Should I drop ${quoted(meant.text)}, which I have as ${KINDS[meant.kind].phrase}?`
  return askToConfirm(question, sloCall('line', { line: entriesRef([meant]), to: 'drop' }), [FORM, asNote(text)])
}

/** "That change was Thursday not Friday" corrects one word of an entry that it shares another with, and not the outage's day. */
export function askAboutWord(text: string, latestFirst: readonly Entry[]): Refusal | undefined {
  const tokens = text.split(' ').map((token) => token.replace(/[,.!]$/, ''))
  const at = tokens.indexOf('not')
  const right = tokens[at - 1] ?? ''
  const wrong = (tokens[at + 1] ?? '').toLowerCase()
  if (at < 1 || isStop(right.toLowerCase()) || isStop(wrong) || hasFigures(text)) return undefined
  const isWrong = (token: string): boolean => words(token).join() === wrong
  const subject = tokens.slice(0, at - 1).join(' ')
  const entry = latestFirst.find(
    (each) =>
      each.text.split(' ').filter(isWrong).length === 1 &&
      (shares(subject, each) || (each === latestFirst[0] && !saysSomething(subject))),
  )
  if (!entry) return undefined
  const corrected = entry.text
    .split(' ')
    .map((token) => (isWrong(token) ? token.toLowerCase().replace(wrong, () => right) : token))
    .join(' ')
  const call = sloCall('line', { line: entriesRef([entry]), text: corrected })
  return askToConfirm(`Should I change ${KINDS[entry.kind].phrase} to ${quoted(corrected, 200)}?`, call, [
    FORM,
    asNote(text),
  ])
}
