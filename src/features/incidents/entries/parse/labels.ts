// Finds the entries that a message asks to keep: "root cause: …", "add an action to …", "note that …". Their text stays word for word.

import { distance } from '../../../../lib/format/distance.ts'
import { hasMention } from '../../../../lib/format/mentions.ts'
import { matchesInAnyScript, oneLine } from '../../../../lib/format/text.ts'
import { keywords } from '../../../../lib/search/terms.ts'
import { words } from '../../../../lib/search/words.ts'
import type { EntryKind } from '../../../../store/record.ts'
import { isDayAndNoName } from '../../../../values/due-day.ts'
import { pointerIn } from '../../../../values/pointer.ts'
import { wordSet } from '../../../../values/scan/words-beside.ts'
import { BARE_LABELS, KINDS, kindOfLabel, LABEL } from '../../../record/entry-kinds.ts'

export interface EntryToKeep {
  readonly kind: EntryKind
  readonly text: string
  readonly done?: 0 | 1
  /** Whom an action is for, and its due day as it was written. */
  readonly owner?: string | undefined
  readonly due?: string | undefined
  /** The words by which an action's label names its incident. */
  readonly incident?: string
  /** It's said as a correction, so it takes the place of the last entry of its kind. */
  readonly replaces?: boolean
  /** Its label is an everyday word or stands among others, so it only counts in a review. */
  readonly isLoose?: true
}

const LABEL_WORDS =
  'actually action cause trigger timeline lesson postmortem summary summarize paged alert noticed detect happened before missing write customers availability breach duration item note todo long done'.split(
    ' ',
  )
const SHORT_FORMS: Readonly<Record<string, string>> = {
  wat: 'what',
  wht: 'what',
  whats: "what's",
  b4: 'before',
  didnt: "didn't",
  havent: "haven't",
}

const sortLetters = (word: string): string => [...word].sort().join('')

/** Fixes two swapped letters, or any one slip in a long word. A short word is one slip from too many others. */
function correctTypo(word: string): string {
  const lower = word.toLowerCase()
  if (Object.hasOwn(SHORT_FORMS, lower)) return SHORT_FORMS[lower] ?? word
  const isRealWord =
    lower === 'alter' || LABEL_WORDS.some((known) => lower.startsWith(known) || known.startsWith(lower))
  if (isRealWord) return word
  const isTypoOf = (known: string): boolean =>
    distance(lower, known, 1) === 1 && (known.length > 7 || sortLetters(lower) === sortLetters(known))
  return LABEL_WORDS.find(isTypoOf) ?? word
}

/** Corrects typos in the few words that labels depend on: "aciton item", "root casue". */
const withoutTypos = (text: string): string => text.replace(/\b[a-z][a-z4]{1,13}\b/gi, correctTypo)

const INCIDENTS = wordSet('incident outage postmortem')
const JOINTS = wordSet('for on from of in by due')
/** Nobody's name begins with one of these: "next sprint", "both engines", "my notes". */
const NO_NAMES = wordSet('next last this that my both all each every now later p0 p1 p2 p3 p4')

/**
 * Whether a phrase names an incident, as "the DNS outage" and "#3" do. The word has to end its phrase, because "the incident commander"
 * is a person.
 */
export function namesIncident(phrase: string): boolean {
  const all = words(phrase)
  const isHead = (word: string, at: number): boolean => INCIDENTS.has(word) && JOINTS.has(all[at + 1] ?? 'for')
  return pointerIn(phrase).incident !== undefined || all.some(isHead)
}

interface ScopePart {
  readonly joint: string
  readonly text: string
}

/** Splits a label's scope at words such as "for" and "on": "Mia on the DNS incident" gives "Mia" and "the DNS incident". */
function splitAtJoints(scope: string): ScopePart[] {
  const all = ['for', ...scope.replaceAll(',', ' ').split(' ').filter(Boolean)]
  const starts = [...all.keys()].filter((at) => JOINTS.has(all[at] ?? ''))
  return starts
    .map((at, nth) => ({ joint: all[at] ?? '', text: all.slice(at + 1, starts[nth + 1]).join(' ') }))
    .filter(({ text }) => text !== '')
}

const joinParts = (parts: readonly ScopePart[]): string =>
  parts.map(({ joint, text }, at) => (at === 0 ? text : `${joint} ${text}`)).join(' ')

/** Whether a part such as "for Mia" or "for the db team" can only be an owner. Beside an incident, "for checkout" may still describe it. */
function isClearlyOwner({ joint, text }: ScopePart): boolean {
  if (joint !== 'for' || namesIncident(text) || isDayAndNoName(text)) return false
  const isMention = hasMention(text) || text.startsWith('@')
  const hasCapital = text.charAt(0) !== text.charAt(0).toLowerCase()
  return isMention || hasCapital || text === 'me' || text.endsWith(' team')
}

/**
 * Parses the scope between an action's label and its text: "for Mia", "for Friday" or "for the DNS incident".
 * Words that are no owner, day or incident stay in the action's text.
 */
function withLabelScope(text: string, scope: string): Pick<EntryToKeep, 'text' | 'owner' | 'due' | 'incident'> {
  const parts = splitAtJoints(scope)
  const isOfIncident = namesIncident(scope)
  // In "the outage on Monday", the day is the incident's.
  const day = parts.find((part) => isDayAndNoName(part.text) && (!isOfIncident || ['by', 'due'].includes(part.joint)))
  const otherParts = parts.filter((part) => part !== day)
  const action = { text, ...(day && { due: day.text }) }
  if (isOfIncident) {
    const owner = otherParts.find(isClearlyOwner)
    return {
      ...action,
      ...(owner && { owner: owner.text }),
      incident: joinParts(otherParts.filter((part) => part !== owner)),
    }
  }
  const owner = day ? joinParts(otherParts) : scope
  if (owner === '') return action
  const isOwner = hasMention(owner) || owner.endsWith(' team') || !NO_NAMES.has(words(owner)[0] ?? '')
  return isOwner ? { ...action, owner } : { ...action, text: `${text} (${owner})` }
}

const KEEP =
  'add(?:ing)?|put|capture|record|log|note|keep|save|write|jot|stick|create|make|take|track|include|mark|file|pop|set|raise'
const CORRECTS = 'correction|corrected|actually|real|actual|revised|updated'
/** Words that may stand before a label without saying anything else. */
const LEAD = `(?:(?:${KEEP}|${CORRECTS}|ok|okay|oh|so|and|also|right|well|btw|fyi|please|pls|plz|kindly|can|could|would|you|we|let'?s|just|down|an?|the|our|my|one|more|another|new|last|final|first|second|third|other|extra|quick|small|big|biggest|key|likely|probable|suspected|confirmed|this|that|these|it|as|to|for|in|on|under|thing|something|here'?s|is|i|have|got|need)[,.:!]? ){0,9}?`
/** A remark may come first: "Good point. Action: …" */
const START = String.raw`^(?<remark>[^:\n]{0,80}?[.!,] )??(?<lead>${LEAD})`
const OWNER = String.raw`(?: #?\d\d?)?(?: (?:for|on|from) (?<owner>[^:\n]{1,40}?)| \((?<owner>[^)\n]{1,40})\))?(?:,? (?:please|pls|too|here|is|was|found|identified|confirmed))?`
const PLEASE = '(?:,? (?:please|pls|too|as well|thanks))?[.?!]?$'

const WAYS = [
  String.raw`(?<label>${LABEL})${OWNER}(?: ?:(?!\d)| [-–—=]>? |—)\s*(?<text>.*)`,
  `(?:${KEEP}) (?:this |that )?(?:to|on|in|into) (?:the |our )?(?<label>${LABEL}),? (?:that )?(?<text>.+)`,
  `(?:${KEEP}|(?:have|need|want)(?! an? (?:note|lesson)))(?: down)? (?:an? |another |one more )?(?:new )?(?<label>${KINDS.action.labels}|lesson|note)(?: for (?<owner>.{1,40}?)(?= to ))?(?: to| that| saying| of the fact that|,)? (?!\\d|#|on |of |as )(?<text>.+ .+?)${PLEASE}`,
  `(?:${KEEP})(?: down)? (?:that )?(?!(?:it|this|that|these|them) (?:to|on|in|as|down) |all )(?<text>.+? .+?)(?: down)? (?:to|on|in|into|as|under) (?:the |our |an? |another )?(?:list of )?(?<label>${LABEL}|review|record|post-?mortem)(?: list)?${PLEASE}`,
  '(?:note(?: down)?|(?:write|jot|put) (?:this )?down|(?:worth |for )noting|capture|add|record(?! that (?:\\S+ (?:was|went|is)|against|on|for|under|to|as) ))(?: somewhere| for the \\w+)?(?: that|(?<!add|record):) (?<text>.+ .+)',
  '(?<label>for the record),? (?<text>.+ .+)',
  `(?<label>(?:root )?cause|trigger|contributing factor|lesson(?: learned)?|takeaway|what went (?:well|wrong|badly))(?: here)? (?:was|is|turned out to be)(?: that)? (?!(?:not|still|un\\w+|found|identified|known|what|wrong|always|being|in|fine|a bit|more|any\\w+)\\b)(?<text>[^?]+)$`,
  String.raw`(?<label>todo|action item|timeline(?= \d))[, ] ?(?!#?\d\d?\b(?!:)|list|one|two|three)(?<text>[^?]+ [^?]+)$`,
].map((way) => new RegExp(START + way, 'i'))
const IS_CORRECTION = new RegExp(String.raw`\b(?:${CORRECTS}|wrong|^no)\b`, 'i')
export const saysNothing = (text: string): boolean => matchesInAnyScript(/^(?:|none|n\/a|tbd)\W*$/i, text)
export const BULLET = /^\s*(?:[-*•◦]|\d{1,2}[.)])\s+(?:\[ ?\] )?/

/** The label on a line of its own above a list: "Action items", "## Lessons". */
const headingKind = (line: string): EntryKind | undefined => kindOfLabel(line.replace(/^[#*_\s]+|[*_:\s]+$/g, ''))
export const isHeading = (line: string): boolean => line.length < 50 && headingKind(line) !== undefined

const HEAD = /^(?:(?<head>[^:?\d]{2,70})(?<mark>:)|(?<head>[^:,?\d]{2,70}?)(?: [-–—]|,)) (?<text>.+ .+)$/
const LABEL_IN = new RegExp(String.raw`\b(?:${LABEL})\b`, 'gi')

const LABEL_IN_REMARK = new RegExp(`^(?:the )?(?:${LABEL}),`, 'i')

/** With these, the words around a label are a sentence or an order about that entry. */
const ABOUT_AN_ENTRY = /\b(?:was|were|is|are|no|not|wrong|drop|remove|delete|change|show|list|what|which|thanks)\b/i

/** "Shoutout for the went-well section: …", "new action, …": a label with a few other words that say nothing of the incident. */
function looselyLabelled(line: string): EntryToKeep | undefined {
  const { head = '', mark, text = '' } = HEAD.exec(line)?.groups ?? {}
  const hasColon = mark === ':'
  const bare = hasColon && BARE_LABELS.get(head.toLowerCase())
  if (bare) return { kind: bare, text, isLoose: true }
  // In "the cause, for the notes" it's the cause.
  const labels = head.match(LABEL_IN) ?? []
  const label = labels.findLast((each) => kindOfLabel(each) !== 'note') ?? labels[0] ?? ''
  const kind = kindOfLabel(label)
  const besideLabel = head.replace(LABEL_IN, ' ')
  if (!kind || ABOUT_AN_ENTRY.test(besideLabel) || keywords(besideLabel).length > (hasColon ? 2 : 1)) return undefined
  if (hasColon) return { kind, text, isLoose: true }
  const goesOnOrAsks = /^(?:and|but|which|as|if) |\?$/i.test(text)
  if (goesOnOrAsks || !head.endsWith(label)) return undefined
  // In "the handover went badly, because …" the label is part of the sentence.
  return { kind, text: /^(?:because|since) /i.test(text) ? line : text, isLoose: true }
}

const ORDER = new RegExp(
  String.raw`(?:\b(?:please|pls|plz|kindly|can you|could you|we should|let'?s|also|and|just) )*\b(?:${KEEP})\b(?: (?:this|that|it)(?= (?:to|on|in|into|as|under|down) ))?(?: down)?`,
  'i',
)
const DESTINATION = new RegExp(
  String.raw`\b(?:(?:to|on|in|into|as|under) (?:the |our |an? )?|(?<=^\W*)an? )(?<label>${LABEL})(?: list| section)?\b(?: as when| that| to(?= \w))?(?: too| as well| please| pls)*`,
  'i',
)

/** "The bridge opened at 20:11, pls add in timeline": what's left without the order is the entry. */
function entryFromInstruction(line: string): EntryToKeep | undefined {
  const order = ORDER.exec(line)
  if (!order) return undefined
  const beforeOrder = line.slice(0, order.index)
  const afterOrder = line.slice(order.index + order[0].length)
  const beginsClause = /(?:^|[,.;:-])\s*$/.test(beforeOrder)
  const destination = beginsClause ? DESTINATION.exec(afterOrder) : null
  const kind = kindOfLabel(destination?.groups?.label ?? '')
  if (!destination || !kind) return undefined
  // "Add Di to action 2" changes that entry.
  if (/^ #?\d+(?![\d:]\d)/.test(afterOrder.slice(destination.index + destination[0].length))) return undefined
  const text = `${beforeOrder} ${afterOrder.replace(destination[0], '')}`
    .replace(/\s+/g, ' ')
    .replace(/^[^\p{L}\p{N}_]+/u, '')
    .replace(/^(?:also |and |oh )*|[\s,.;:?!-]+$/gi, '')
  return keywords(text).length > 1 ? { kind, text, isLoose: true } : undefined
}

/** Takes off a bullet, emoji and emphasis, turns "[cause]" into "cause:", and fixes a typo in the label. */
const withoutDecoration = (line: string): string =>
  line
    .replace(BULLET, '')
    .replace(/^(?:\s*(?::[\w+-]+:|\p{Extended_Pictographic}\uFE0F?))+/u, '')
    .trim()
    .replace(/^([*_]{1,2})([^*_]+)\1/, '$2')
    .replace(/^[[【(#]([a-z][a-z -]{1,24})[\]】)]:? ?/i, '$1: ')
    .replace(/^[^:\d]{1,24}(?=: )/, withoutTypos)

/** The named groups of one of the `WAYS`. */
type Labelled = Partial<Record<'remark' | 'lead' | 'label' | 'owner' | 'text', string>>

/** In "the cause, for the notes: …" the real label is in the remark. */
const hasLabelInRemark = ({ remark = '', label = '' }: Labelled): boolean =>
  kindOfLabel(label) === 'note' && LABEL_IN_REMARK.test(remark)

/** In "Finding (root cause): …" the brackets hold no owner, but the better label. */
function kindOf({ label = 'note', owner = '' }: Labelled): EntryKind {
  const inBrackets = kindOfLabel(owner)
  return inBrackets && inBrackets !== 'note' ? inBrackets : (kindOfLabel(label) ?? 'note')
}

const NO_OWNER = /^(?:th(?:is|at)|it|you|the (?:record|list|review|post-?mortem|write-?up|doc))$/i

/** Only an action has an owner. Any other entry keeps the name in brackets. */
function textAndOwner(kind: EntryKind, { owner, text: given = '' }: Labelled): ReturnType<typeof withLabelScope> {
  const text = given.replace(/^"([^"]*)"$/, '$1')
  if (!owner || text === '' || kindOfLabel(owner) || NO_OWNER.test(owner)) return { text }
  if (kind === 'action') return withLabelScope(text, owner)
  return { text: /^(?:me|us)$/i.test(owner) ? text : `${text} (${owner})` }
}

/** "Actually the cause: …" takes the place of the earlier one, but "actually another cause: …" doesn't. */
function isCorrection(kind: EntryKind, { remark = '', lead = '', text = '' }: Labelled): boolean {
  if (!['cause', 'trigger', 'fix'].includes(kind) || /\b(?:another|more|also|second)\b/i.test(lead)) return false
  const [firstWord] = text.split(' ')
  return IS_CORRECTION.test(`${remark}${lead}${firstWord}`)
}

/** Parses one line with a label, such as "root cause: DNS" or "add an action to test it". Undefined if it has none. */
function labelledIn(line: string): EntryToKeep | undefined {
  const plain = withoutDecoration(line)
  const labelled: Labelled | undefined = WAYS.values()
    .map((way) => way.exec(plain)?.groups)
    .find(Boolean)
  if (!labelled || hasLabelInRemark(labelled)) return looselyLabelled(plain) ?? entryFromInstruction(plain)
  // In "down 20 minutes, cause: dns" the outage comes first.
  if (/\d/.test(labelled.remark ?? '')) return undefined
  const kind = kindOf(labelled)
  return { kind, ...textAndOwner(kind, labelled), replaces: isCorrection(kind, labelled) }
}

const FENCED = /```(?:\w*\n)?([\s\S]*?)```/g

/** Holds a block of code in its line while the message is split. */
const BREAK_IN_CODE = '\u{e000}'

/** One line of code becomes a quote, and a block stays whole. Under a bare label it's a list, and only loses its fence. */
const withoutFences = (message: string): string =>
  message.replace(FENCED, (block, code: string, at: number) => {
    if (at === 0) return block
    if (!code.trim().includes('\n')) return `"${oneLine(code)}"`
    const above = message.slice(0, at).trim()
    const isUnderBareLabel = above.endsWith(':') && !above.includes(': ')
    return isUnderBareLabel ? `\n${code}\n` : block.replaceAll('\n', BREAK_IN_CODE)
  })

/**
 * Parses labelled lines: "cause: DNS\nlesson: test it" gives a cause and a lesson. Empty unless the first line has a label.
 * Under a label, each item of a list is an entry of its own. Any other line continues the entry above it.
 */
export function entriesToKeep(message: string): readonly EntryToKeep[] {
  const lines = withoutFences(message)
    .split('\n')
    .filter((line) => line.trim() !== '')
  const mayHaveHeadings = message.trim().includes('\n')
  const entries: EntryToKeep[] = []
  let isList = false
  for (const line of lines) {
    const heading = mayHaveHeadings && isHeading(line) && !BULLET.test(line) ? headingKind(line) : undefined
    const labelled = heading ? { kind: heading, text: '' } : labelledIn(line)
    if (labelled) {
      entries.push(labelled)
      // Below a bare "Actions:" or a timeline, each line is an entry even without a bullet.
      isList = labelled.text === '' || labelled.kind === 'timeline'
      continue
    }
    const last = entries.at(-1)
    if (!last) return []
    if (isList || BULLET.test(line)) entries.push({ kind: last.kind, text: line.replace(BULLET, '').trim() })
    else entries[entries.length - 1] = { ...last, text: `${last.text} ${line.trim()}` }
  }
  const repeatsLabel = ({ kind, text }: EntryToKeep): boolean =>
    entries.length > 1 && isHeading(text) && headingKind(text) === kind
  return entries
    .filter((entry) => !saysNothing(entry.text) && !repeatsLabel(entry))
    .map((entry) => ({ ...entry, text: entry.text.replaceAll(BREAK_IN_CODE, '\n') }))
}
