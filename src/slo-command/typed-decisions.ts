// Reads the unnamed values of the commands that decide something, such as "3 our contract leaves out the CDN".

import { SHOW } from '../core/alias.ts'
import { type Call, sloCall } from '../core/call.ts'
import { firstWord } from '../core/typed/aliases.ts'
import { noPlaceFor } from '../core/typed/named-options.ts'
import { scan } from '../values/scan/scan.ts'
import { valuesIn } from '../values/values.ts'
import { leadingName, type Readers, takeWord, type Words, whichIncident } from './typed-values.ts'

/** A saved SLO's name, if the text begins with one. Any other first word belongs to the reason. */
function splitName({ text, slos, given }: Words): readonly [name: string | undefined, rest: string] {
  const name = given.name ? undefined : leadingName(text, slos)?.text
  return [name, text.slice(name?.length ?? 0).trim()]
}

// "3", "#1, #2 and #4", "last". 1.14's "U3" is taken too, so that it's refused and doesn't pass for the reason.
const NUMBERS = /^(?:last|[#u]?\d{1,9}(?:(?:,? and |, ?| (?=[#u]))[#u]?\d{1,9})*)(?![^\s:,])/i

const asReason = (text: string): string => text.replace(/^[\s:,-]*(?:because )?/, '').replace(/^"(.*)"$/, '$1')

function readOutages(words: Words): {
  readonly name: string | undefined
  readonly incident: string
  readonly rest: string
} {
  const [name, text] = splitName(words)
  const day = valuesIn(text).find(({ from, kind }) => from === 0 && kind === 'day')?.text
  // "1 hour of maintenance" doesn't begin with #1.
  const isLength = scan(text).some(({ from, kind }) => from === 0 && kind === 'length')
  const numbers = day ?? ((!isLength && NUMBERS.exec(text)?.[0]) || '')
  const incident = day ?? numbers.replace(' and ', ' ').split(/[ ,]+/).join(',')
  return { name, incident, rest: text.slice(numbers.length).trim() }
}

function readOverride(words: Words): Call {
  const [off, others] = takeWord(words, ['off', 'end', 'stop', 'cancel', 'remove'])
  if (off && splitName(others)[1] === '') return sloCall('override', { name: others.text, length: 'off' })
  const [name, text] = splitName(words)
  if (firstWord(text)[0].toLowerCase() === 'off') return sloCall('override', { name, length: 'off' })
  // "/slo override checkout status" guesses at a verb, which mustn't pass for a reason and open the gate.
  if (SHOW.includes(text.toLowerCase()) || text.endsWith('?')) return sloCall('deploy', { name })
  const isOneWord = text !== '' && !text.includes(' ') && !scan(text)[0]
  if (isOneWord && !words.given.reason && !words.given.length) return sloCall('override', { name, draft: text })
  const rest = text.replace(/^for /, '')
  const [value] = scan(rest)
  // "Until 18:00" stands where the length would, and the subcommand asks for that.
  if (value && ['', 'until '].includes(rest.slice(0, value.from)))
    return sloCall('override', { name, length: rest.slice(0, value.to), reason: asReason(rest.slice(value.to)) })
  // In "shop 2h the fix", the first word is a name that isn't saved. In "the fix for 2h", the length mustn't pass for a part of the reason.
  const lead = rest.slice(0, value?.from).trim()
  if (value?.kind === 'length' && !name && !lead.includes(' '))
    return sloCall('override', { name: lead, length: value.text, reason: asReason(rest.slice(value.to)) })
  const isLast = value?.kind === 'length' && value.to === rest.length
  if (isLast) return sloCall('override', { name, length: value.text, reason: asReason(lead.replace(/ for$/, '')) })
  if (lead === 'until') return sloCall('override', { name, draft: asReason(text) })
  return sloCall('override', { name, reason: asReason(text) })
}

export const DECISION_READERS: Readers = {
  exclude(words) {
    const { rest, ...which } = readOutages(words)
    return sloCall('exclude', { ...which, reason: asReason(rest) })
  },
  include(words) {
    const { rest, ...which } = readOutages(words)
    if (rest !== '' && rest !== 'again') throw noPlaceFor(rest, '/slo include 3')
    return sloCall('include', which)
  },
  override: readOverride,
  rename(words) {
    const [saved, rest] = splitName(words)
    const [name, to] = saved || words.given.name ? [saved, rest] : firstWord(rest)
    return sloCall('rename', { name, to: to.replace(/^to /, '').replace(/^"(.*)"$/, '$1') })
  },
  audit: (words) => sloCall('audit', whichIncident(takeWord(words, ['log'])[1])),
}
