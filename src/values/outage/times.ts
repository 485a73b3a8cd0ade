// The one reader of an outage's times on a line. A report and a calculation only differ in what they do with the words that are left:
// `report.ts` makes a note of them, and `list.ts` asks.

import type { Clock, ScannedValue } from '../types.ts'
import { buildOutages } from './build.ts'
import type { Placement } from './place.ts'
import type { Impact } from './placed.ts'

interface Line<S extends Impact> {
  readonly text: string
  readonly roles: readonly Pick<Placement, 'role' | 'value'>[]
  readonly shares: readonly S[]
  readonly use: 'report' | 'list'
}

/** @param written the text before any of it was blanked */
export function readTimes<S extends Impact>({ text, roles, shares, use }: Line<S>, clock: Clock, written = text) {
  const valuesOf = (wanted: string): ScannedValue[] =>
    roles.flatMap(({ role, value }) => (role === wanted ? value : []))
  const isLastWeek = /(?<!\b(?:like|as|than|since|from|unlike) )\blast week\b(?!['’]s)/i.test(written)
  // A start alone is only a running outage after "since".
  const isRunning = /\b(?:since|ongoing|still (?:down|going))\b/i.test(text)
  const values = { text, times: valuesOf('time'), days: valuesOf('day'), shares, isLastWeek, isRunning }
  const built = buildOutages(use === 'list' ? { ...values, isList: true } : { ...values, isReport: true }, clock)
  return { ...built, times: values.times, days: values.days, isRunning }
}
