// Reads a policy's words and its minimum, and words them for replies.

import { z } from 'zod'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import type { ValueKind } from '../../values/kind.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import type { Policy } from './policies.ts'

export const policyAnswer = z.strictObject({
  type: z.literal('slo-policy'),
  text: z.string(),
  minRatio: z.number().optional(),
  /** Their ids. */
  approvers: z.array(z.string()).optional(),
})

export const DEFAULT = 'default'
export const NONE = 'none'
export const LONGEST_POLICY = 500
const MIN_EXAMPLE = '/slo policy min=25'
export const EXAMPLE_POLICY =
  "Google's example policy says to freeze releases, except urgent and security fixes, until you're back within the SLO."

export const minimumRule = ({ minimum }: Policy): string =>
  minimum === null ? '' : `I say no to a deploy if less than ${minimum}% of a budget is left.`

const OF_SPENDING = wordSet(
  'spent spend spends spending used use uses usage utilization utilisation consumed consumption burned burnt burn burns gone exhausted',
)
const OF_SERVICE = wordSet('uptime availability available errors success successful requests traffic users')

/** The percentages in a text, such as 25 for "25%". */
const percentagesIn = (policy: string): number[] =>
  scan(policy)
    .filter((value) => value.text.endsWith('%') || value.text.endsWith('percent'))
    .map((value) => Number.parseFloat(value.text.replace(',', '.')))

const isMinimum = (percent: number): boolean => Number.isInteger(percent) && percent >= 1 && percent <= 100

/** The minimum of a policy that can mean nothing else: one sentence that begins "Below 25%", about what is left. */
function plainMinimum(policy: string): number | null {
  const said = words(policy)
  const [percent = 0, other] = percentagesIn(policy)
  const opensWithIt = ['below', 'under'].includes(said[0] ?? '') && said[1] === `${percent}`
  const isOneSentence = !['. ', '! ', '; ', '\n'].some((mark) => policy.includes(mark))
  const isOfBalance = !said.some((word) => OF_SPENDING.has(word) || OF_SERVICE.has(word))
  const isPlain = opensWithIt && other === undefined && isOneSentence && isOfBalance
  // "Below 99%" is more likely about the target.
  return isPlain && isMinimum(percent) && percent < 90 ? percent : null
}

/** The minimums that a policy's words may mean. */
export function likelyMinimums(policy: string): number[] {
  const isOfSpending = words(policy).some((word) => OF_SPENDING.has(word))
  const meant = percentagesIn(policy).map((percent) => (isOfSpending ? 100 - percent : percent))
  return [...new Set(meant)].filter((percent) => isMinimum(percent) && percent < 90).slice(0, 2)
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
export function changedPolicy(before: Policy, given: string | undefined, minimum: number | null | undefined): Policy {
  if (given === undefined) return { ...before, minimum: minimum === undefined ? before.minimum : minimum }
  const words = given.toLowerCase() === DEFAULT ? null : given
  if (minimum !== undefined) return { text: words, minimum }
  if (words === null) return { text: null, minimum: null }
  const kept = words === before.text ? before.minimum : null
  return { text: words, minimum: kept ?? plainMinimum(words) ?? before.minimum }
}
