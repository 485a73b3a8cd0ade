// Finds the SLOs that a list or a report covers, and says whose reviews it can't read.

import { mayRead } from '../../core/access/rules.ts'
import { listText } from '../../lib/format/text.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Reader } from '../record/reader.ts'
import { slosMeant } from '../slos/choose.ts'

export interface Scope {
  readonly name?: string | undefined
  readonly teams?: string | undefined
}

/** Throws a Refusal if there's none. */
export function slosIn({ name, teams }: Scope, reader: Reader): readonly SloRow[] {
  const isEveryTeam = teams === 'all' && name === undefined && reader.slos.length > 0
  return isEveryTeam ? reader.slos : slosMeant(name, reader)
}

const MOST_NAMED = 5

export function namesText(names: readonly string[]): string {
  const more = names.length - MOST_NAMED
  return listText(more > 1 ? [...names.slice(0, MOST_NAMED), `${more} more`] : names)
}

/** Empty if the reviews of all these SLOs can be read here. */
export function unseenText(slos: readonly SloRow[], { viewer }: Reader): string {
  const unseen = slos.filter(({ place }) => !mayRead(viewer, { place }))
  if (unseen.length === 0) return ''
  return `I can't see the reviews of ${namesText(unseen.map(({ name }) => name))} from here.`
}
