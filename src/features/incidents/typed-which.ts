// Reads which incident a typed line means.

import { defined, type Raw } from '../../core/call.ts'
import { noPlaceFor, valuesInOrder } from '../../core/grammar/unnamed-values.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { scan } from '../../values/scan/scan.ts'
import { valuesIn } from '../../values/values.ts'
import { nameFirst, splitName } from '../slos/unnamed.ts'
import { withRangesListed } from './entries/parse/entry-name.ts'
import { WHICH } from './find.ts'
import { isOfNumberList, listedNumbers } from './number-list.ts'

export const nameAndIncident = (words: UnnamedWords): Raw => valuesInOrder(['name', 'incident'], WHICH, words)

/** A day or a month stands for its incident, as it does elsewhere. A length such as 14d is a period. */
export function incidentOrPeriod(words: UnnamedWords): Raw {
  const [name, rest] = nameFirst(words)
  const isLength = valuesIn(rest).some(({ kind }) => kind === 'length')
  return isLength ? defined({ name, period: rest }) : nameAndIncident(words)
}

const WHICH_FIRST = /^(?:#?(?<incident>(?<=#)\d{1,9}|U\d{1,9})(?:\s+|$))?(?<rest>[\s\S]*)$/

/** Before a text, an incident's number needs its sign. */
export function incidentFirst(text: string): { readonly incident: string | undefined; readonly rest: string } {
  const { incident, rest = '' } = WHICH_FIRST.exec(text)?.groups ?? {}
  return { incident, rest }
}

// "3", "#1, #2 and #4", "last". An old number such as "U3" is refused later. As a reason, it would exclude the latest incident.
const NUMBERS = /^(?:last|[#u]?\d{1,9}(?:(?:,? and |, ?| (?=[#u]))[#u]?\d{1,9})*)(?![^\s:,])/i

const beginsWithLength = (text: string): boolean => scan(text).some(({ from, kind }) => from === 0 && kind === 'length')

/** Writes "1-3 the CDN" as "1, 2, 3 the CDN", and "1 2" as "1, 2". A range in the reason stays as it is. */
function withLeadingNumbersListed(text: string): string {
  const all = text.split(' ')
  const end = all.findIndex((word) => !isOfNumberList(word))
  if (end < 0) return listedNumbers(text)?.join(', ') ?? text
  const leading = all.slice(0, end).join(' ').replaceAll('#', '')
  const listed = withRangesListed(leading)
  const rest = all.slice(end).join(' ')
  // "1-2 hours" is a length.
  return listed === leading || beginsWithLength(`2 ${rest}`) ? text : `${listed} ${rest}`
}

/** Reads "checkout 1-3 our contract leaves out the CDN". */
export function incidentsAndReason(words: UnnamedWords): {
  readonly name: string | undefined
  readonly incident: string
  readonly rest: string
} {
  const [name, typed] = splitName(words)
  const day = valuesIn(typed).find(({ from, kind }) => from === 0 && kind === 'day')?.text
  // "1 hour of maintenance" doesn't begin with #1.
  const isLength = beginsWithLength(typed)
  const text = day || isLength ? typed : withLeadingNumbersListed(typed)
  const numbers = day ?? ((!isLength && NUMBERS.exec(text)?.[0]) || '')
  // Times that stand in place of a number would pass for one, or for the reason, and some incident would be taken whole.
  const times = valuesIn(text).find(({ from, kind }) => from === 0 && (kind === 'time' || kind === 'range'))
  if (times && times.to > numbers.length) throw noPlaceFor(times.text, '/slo exclude 3 our contract leaves out the CDN')
  const incident = day ?? numbers.replace(' and ', ' ').split(/[ ,]+/).join(',')
  return { name, incident, rest: text.slice(numbers.length).trim() }
}
