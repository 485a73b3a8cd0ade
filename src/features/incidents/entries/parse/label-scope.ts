// Reads what stands between an action's label and its text: "for Mia", "for Friday" or "for the DNS incident".

import { hasMention } from '../../../../lib/format/mentions.ts'
import { words } from '../../../../lib/search/words.ts'
import { isDayAndNoName } from '../../../../values/due-day.ts'
import { pointerIn } from '../../../../values/pointer.ts'
import { wordSet } from '../../../../values/scan/words-beside.ts'
import type { EntryToKeep } from './entry-to-keep.ts'

const INCIDENTS = wordSet('incident outage postmortem')
const JOINTS = wordSet('for on from of in by due')
/** Nobody's name begins with one of these: "next sprint", "both engines", "my notes". */
const NO_NAMES = wordSet('next last this that my both all each every now later p0 p1 p2 p3 p4')

/** The word has to end its phrase, because "the incident commander" is a person. */
export function namesIncident(phrase: string): boolean {
  const all = words(phrase)
  const isHead = (word: string, at: number): boolean => INCIDENTS.has(word) && JOINTS.has(all[at + 1] ?? 'for')
  return pointerIn(phrase).incident !== undefined || all.some(isHead)
}

interface Part {
  readonly joint: string
  readonly text: string
}

/** "Mia on the DNS incident" has two parts. */
function splitAtJoints(scope: string): Part[] {
  const all = ['for', ...scope.replaceAll(',', ' ').split(' ').filter(Boolean)]
  const starts = [...all.keys()].filter((at) => JOINTS.has(all[at] ?? ''))
  return starts
    .map((at, nth) => ({ joint: all[at] ?? '', text: all.slice(at + 1, starts[nth + 1]).join(' ') }))
    .filter(({ text }) => text !== '')
}

const joinParts = (parts: readonly Part[]): string =>
  parts.map(({ joint, text }, at) => (at === 0 ? text : `${joint} ${text}`)).join(' ')

/** Beside an incident, "for checkout" may still describe it. */
function isClearlyOwner({ joint, text }: Part): boolean {
  if (joint !== 'for' || namesIncident(text) || isDayAndNoName(text)) return false
  const isMention = hasMention(text) || text.startsWith('@')
  const hasCapital = text.charAt(0) !== text.charAt(0).toLowerCase()
  return isMention || hasCapital || text === 'me' || text.endsWith(' team')
}

/** Words that are no owner, day or incident stay in the action's text. */
export function withLabelScope(text: string, scope: string): Pick<EntryToKeep, 'text' | 'owner' | 'due' | 'incident'> {
  const parts = splitAtJoints(scope)
  const isOfIncident = namesIncident(scope)
  // In "the outage on Monday", the day is the incident's.
  const day = parts.find((part) => isDayAndNoName(part.text) && (!isOfIncident || ['by', 'due'].includes(part.joint)))
  const rest = parts.filter((part) => part !== day)
  const action = { text, ...(day && { due: day.text }) }
  if (isOfIncident) {
    const owner = rest.find(isClearlyOwner)
    return { ...action, ...(owner && { owner: owner.text }), incident: joinParts(rest.filter((it) => it !== owner)) }
  }
  const owner = day ? joinParts(rest) : scope
  if (owner === '') return action
  const isOwner = hasMention(owner) || owner.endsWith(' team') || !NO_NAMES.has(words(owner)[0] ?? '')
  return isOwner ? { ...action, owner } : { ...action, text: `${text} (${owner})` }
}
