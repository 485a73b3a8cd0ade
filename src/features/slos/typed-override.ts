// Reads the unnamed values of /slo override, such as "checkout 2h shipping the fix".

import { SHOW } from '../../core/alias.ts'
import { type Call, sloCall } from '../../core/call.ts'
import { takeWord } from '../../core/grammar/saved-names.ts'
import { firstWord } from '../../core/grammar/tokenize.ts'
import { Refusal } from '../../lib/refusal.ts'
import { stem, words as wordsIn } from '../../lib/search/words.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { withoutValues } from '../../values/outage/vocabulary.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { asReason, splitName } from './unnamed.ts'

const stemsOf = (list: string): ReadonlySet<string> => new Set(list.split(' ').map(stem))
const CLOSING = stemsOf('close shut block freeze frozen hold halt pause lock deny forbid forbidden disallow prohibit')
/** These only turn a line round at its start, or before a word of shipping: "no deploys", but not "the fix has no risk". */
const NEGATING = wordSet(
  'no not don dont never nobody nothing false off end stop stopped cancel revoke undo remove disable disabled prevent suspend',
)
const SHIPPING = stemsOf('deploy deployment release ship open gate override')

/** A needless question costs a press, and a needless override may cost an outage. */
function mayAskToClose(text: string): boolean {
  const all = wordsIn(withoutValues(text))
  const isNearShipping = (at: number): boolean =>
    all.slice(Math.max(0, at - 2), at + 4).some((word) => SHIPPING.has(stem(word)))
  return all.some((word, at) => CLOSING.has(stem(word)) || (NEGATING.has(word) && (at === 0 || isNearShipping(at))))
}

/** Throws a Refusal that asks first if the words may mean the opposite, as in "checkout closed 2h migration". */
export function readOverride(words: UnnamedWords): Call {
  const call = overrideCall(words)
  const opens = call.form === 'override' && call.raw.length !== 'off'
  if (!opens || !mayAskToClose(splitName(words)[1])) return call
  const message =
    "An override can only open the gate, and you may want it closed, so I've changed nothing. To close it, set a freeze."
  throw new Refusal('which', message, '/slo freeze for 2h the migration').offering([
    { label: 'Open the gate anyway', call },
  ])
}

function overrideCall(words: UnnamedWords): Call {
  const [off, others] = takeWord(words, ['off', 'end', 'stop', 'cancel', 'remove'])
  if (off && splitName(others)[1] === '') return sloCall('override', { name: others.text, length: 'off' })
  const [name, text] = splitName(words)
  if (firstWord(text)[0].toLowerCase() === 'off') return sloCall('override', { name, length: 'off' })
  // "/slo override checkout status" guesses at a verb, which mustn't pass for a reason and open the gate.
  if (SHOW.includes(text.toLowerCase()) || text.endsWith('?')) return sloCall('deploy', { name })
  const isOneWord = text !== '' && !text.includes(' ') && !scan(text)[0]
  if (isOneWord && !words.given.reason && !words.given.length) return sloCall('override', { name, draft: text })
  return lengthAndReason(name, text)
}

function lengthAndReason(name: string | undefined, text: string): Call {
  const rest = text.replace(/^for /, '')
  const [value] = scan(rest)
  // "Until 18:00" stands where the length would, and the subcommand asks for that.
  if (value && ['', 'until '].includes(rest.slice(0, value.from)))
    return sloCall('override', { name, length: rest.slice(0, value.to), reason: asReason(rest.slice(value.to)) })
  // In "shop 2h the fix", the first word is a name that isn't saved. In "the fix for 2h", the length mustn't pass for a part of the reason.
  const lead = rest.slice(0, value?.from).trim()
  if (value?.kind === 'length' && !name && !lead.includes(' '))
    return sloCall('override', { name: lead, length: value.text, reason: asReason(rest.slice(value.to)) })
  // In "checkout red 2h migration", an unknown word stands before the length, so the form shows what would happen.
  if (value?.kind === 'length' && !lead.includes(' ') && value.to < rest.length)
    return sloCall('override', { name, length: value.text, draft: `${lead}${rest.slice(value.to)}` })
  const isLast = value?.kind === 'length' && value.to === rest.length
  if (isLast) return sloCall('override', { name, length: value.text, reason: asReason(lead.replace(/ for$/, '')) })
  if (lead === 'until') return sloCall('override', { name, draft: asReason(text) })
  return sloCall('override', { name, reason: asReason(text) })
}
