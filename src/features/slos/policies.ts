// A policy: loads those that bind an SLO, which are its team's and the workspace's, words them, and reads their values.

import { mayRead } from '../../core/access/rules.ts'
import { isSurelyGuest, type Viewer } from '../../core/access/viewer.ts'
import { isAdmin } from '../../core/people.ts'
import { MENTION, mention, personOf } from '../../lib/format/mentions.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { PolicyRow, SloRow } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { findPeople } from '../record/named-owners.ts'
import type { Reader } from '../record/reader.ts'

export type Policy = Pick<PolicyRow, 'text' | 'minimum'> & Partial<Pick<PolicyRow, 'place' | 'setIn' | 'approvers'>>

export const NO_POLICY: Policy = { text: null, minimum: null }

export interface Policies {
  /** The team's. */
  readonly policy: Policy
  readonly workspacePolicy?: Policy | undefined
}

/** Loads the policies of these SLOs' teams and the workspace's in one query, and returns what picks the two for an SLO. */
export async function loadPolicies(slos: readonly SloRow[], reader: Reader): Promise<(slo: SloRow) => Policies> {
  const places = new Set([WORKSPACE, ...slos.map(({ place }) => place)])
  const all = await reader.queries.policies(reader.workspace, [...places])
  const policyOf = (place: string): Policy | undefined => all.find((each) => each.place === place)
  return ({ place }) => ({ policy: policyOf(place) ?? { ...NO_POLICY, place }, workspacePolicy: policyOf(WORKSPACE) })
}

/** Such as "Your policy", to begin a sentence. */
export function policyName({ place }: Policy, viewer: Viewer): string {
  if (place === WORKSPACE) return "The workspace's policy"
  return place === undefined || place === viewer.place ? 'Your policy' : "Its team's policy"
}

/** Quotes its words. Undefined if it has none, or they were written where the viewer can't read. */
export function quotedPolicy(policy: Policy, viewer: Viewer): string | undefined {
  const place = policy.setIn ?? policy.place ?? viewer.place
  const isReadable = policy.text !== null && (place === viewer.place || mayRead(viewer, { place }))
  return isReadable ? `${policyName(policy, viewer)}: ${policy.text}` : undefined
}

/** Quotes a policy that has words, or says that they can't be shown here, so that they're never taken for absent. */
export const policyWords = (policy: Policy, viewer: Viewer): string =>
  quotedPolicy(policy, viewer) ?? `${policyName(policy, viewer)} has words that I can't show here.`

export const EXAMPLE_POLICY =
  "Google's example policy says to freeze releases, except urgent and security fixes, until you're back within the SLO."

export const minimumRule = ({ minimum }: Policy): string =>
  minimum === null ? '' : `I say no to a deploy if less than ${minimum}% of a budget is left.`

export const DEFAULT = 'default'
export const NONE = 'none'
const MIN_EXAMPLE = '/slo policy min=25'

const OF_SPENDING = wordSet(
  'spent spend spends spending used use uses usage utilization utilisation consumed consumption burned burnt burn burns gone exhausted',
)
const OF_SERVICE = wordSet('uptime availability available errors success successful requests traffic users')

/** The percentages in a text, such as 25 for "25%". */
const percentagesIn = (policy: string): number[] =>
  scan(policy)
    .filter((value) => value.text.endsWith('%') || value.text.endsWith('percent'))
    .map((value) => Number.parseFloat(value.text.replace(',', '.')))

/** "Below 99%" is more likely about the target. */
const LEAST_TARGET = 90

const isMinimum = (percent: number): boolean => Number.isInteger(percent) && percent >= 1 && percent <= 100

/** The minimum of a policy that can mean nothing else: one sentence that begins "Below 25%", about what is left. */
function plainMinimum(policy: string): number | null {
  const allWords = words(policy)
  const [percent = 0, other] = percentagesIn(policy)
  const opensWithIt = ['below', 'under'].includes(allWords[0] ?? '') && allWords[1] === `${percent}`
  const isOneSentence = !['. ', '! ', '; ', '\n'].some((mark) => policy.includes(mark))
  const isOfBalance = !allWords.some((word) => OF_SPENDING.has(word) || OF_SERVICE.has(word))
  const isPlain = opensWithIt && other === undefined && isOneSentence && isOfBalance
  return isPlain && isMinimum(percent) && percent < LEAST_TARGET ? percent : null
}

/** Up to two minimums that a policy's words may mean: 25 for "below 25%", and also for "once 75% is spent". */
export function likelyMinimums(policy: string): number[] {
  const isOfSpending = words(policy).some((word) => OF_SPENDING.has(word))
  const meant = percentagesIn(policy).map((percent) => (isOfSpending ? 100 - percent : percent))
  return [...new Set(meant)].filter((percent) => isMinimum(percent) && percent < LEAST_TARGET).slice(0, 2)
}

export const minimumKind: ValueKind<number | null> = {
  name: 'minimum',
  expects: 'a whole percentage from 1 to 100, or none',
  example: MIN_EXAMPLE,
  question: 'What percentage of a budget has to be left for a deploy?',
  likely: ['25', '10', '50'],
  read(given) {
    const value = given.toLowerCase().replace('%', '').trim()
    if ([NONE, 'off', '0'].includes(value)) return null
    if (isMinimum(Number(value)) && `${Number(value)}` === value) return Number(value)
    const message = `${quoted(given)} isn't a minimum. I need a whole percentage from 1 to 100, or none.`
    throw new Refusal('not-a-count', message, MIN_EXAMPLE)
  },
}

/** The policy after a change. New words keep the minimum unless they plainly have another, since without one the gate may open. */
export function changedPolicy(before: Policy, text: string | undefined, minimum: number | null | undefined): Policy {
  if (text === undefined) return minimum === undefined ? before : { ...before, minimum }
  if (text.toLowerCase() === DEFAULT) return { text: null, minimum: minimum ?? null }
  if (minimum !== undefined) return { text, minimum }
  const kept = text === before.text ? before.minimum : null
  return { text, minimum: kept ?? plainMinimum(text) ?? before.minimum }
}

export const APPROVERS_EXAMPLE = '/slo policy approvers=me teams=all'

const MOST_APPROVERS = 10
const NOBODY = ['none', 'nobody', 'off']

export const approversKind: ValueKind<string> = {
  name: 'people',
  expects: 'people such as @Helen, me, or none',
  example: APPROVERS_EXAMPLE,
  question: 'Who should approve a change that gives budget back? Only an admin can name them.',
  likely: ['me'],
  mentions: true,
  takesWords: true,
  read: (given) => given,
}

const refusal = (message: string): Refusal => new Refusal('bad-name', message, APPROVERS_EXAMPLE, [], 'approvers')

async function readPerson(name: string, reader: Reader): Promise<string> {
  const { asker } = reader.context
  if (['me', 'myself'].includes(name.toLowerCase())) return asker.person
  const [only, other] = await findPeople(name, { place: reader.viewer.place }, reader)
  const person = personOf(name) ?? (other ? undefined : only?.id)
  if (person === undefined)
    throw refusal(
      `I can't tell which person ${quoted(name)} is, so I've changed nothing. Mention each approver with @.`,
    )
  if (await isSurelyGuest(asker, person))
    throw refusal(`${mention(person)} isn't a full member, and so can't approve.`)
  return person
}

/** Reads "@Helen and me" as the mentions that a policy stores, and "none" as null. Throws a Refusal unless an admin asks, and each is one full member. */
export async function readApprovers(given: string, reader: Reader): Promise<string | null> {
  if (!(await isAdmin(reader.context.asker))) throw new Refusal('not-yours', 'Only an admin can name the approvers.')
  if (NOBODY.includes(given.toLowerCase())) return null
  const names = given
    .replace(MENTION, ',$&,')
    .split(/[,;&]|\band\b|\bor\b|(?=@)/)
    .map((name) => name.trim())
    .filter(Boolean)
  if (names.length === 0 || names.length > MOST_APPROVERS)
    throw refusal(`Name from 1 to ${MOST_APPROVERS} approvers.`)
  const people = await Promise.all(names.map((name) => readPerson(name, reader)))
  return [...new Set(people)].map(mention).join(' ')
}
