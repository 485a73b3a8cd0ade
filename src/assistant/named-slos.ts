// Finds the SLOs that people's words are about, so that the language model gets those first.

import type { SloRow } from '../store/schema.ts'
import { mentionsIn, slosCalled, withSharedNames } from '../values/slo-names.ts'

/** Each word is compared with each name, so only the end of a long conversation is searched. */
const MOST_CHARACTERS = 20_000

/** The one that was named last comes first. A name that several teams use means all of them. */
export function slosNamedIn(whole: string, slos: readonly SloRow[]): SloRow[] {
  const text = whole.slice(-MOST_CHARACTERS)
  const names = mentionsIn(text, withSharedNames(slos)).map(({ from, to }) => text.slice(from, to))
  return [...new Set(names.toReversed().flatMap((name) => slosCalled(name, slos)))]
}
