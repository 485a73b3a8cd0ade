// Finds the SLO that a pipeline means. Nobody reads the answer, so it takes no slip or service, and never a namesake of the one that was meant.

import { seesSlo } from '../../core/access/rules.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import { isCalled, nameKey, slosCalled } from '../../values/slo-names.ts'
import type { Reader } from '../record/reader.ts'
import { SET_EXAMPLE } from './choose.ts'

const unclear = (message: string): Refusal => new Refusal('which-slo', message, '/slo')

function onlyOwn({ slos, viewer }: Reader): SloRow {
  const [only, other] = slos.filter(({ place }) => place === viewer.place)
  if (only && !other) return only
  const why = only ? 'has several SLOs' : 'has no SLO of its own'
  throw unclear(`This token's channel ${why}. Add the name of one, as in ?slo=checkout.`)
}

/** Renamed and forgotten SLOs count, or a pipeline would slip over to another team's when its own goes. */
function everCalled(name: string, { storedSlos, viewer }: Reader): readonly SloRow[] {
  const all = storedSlos.filter((slo) => isCalled(slo, name) && seesSlo(viewer, slo))
  const own = all.filter(({ place }) => place === viewer.place)
  return own.length > 0 ? own : all
}

/** The number in "api/2" changes as teams come and go, but the channel in "api (#billing)" doesn't. */
const isWithChannel = ({ key, plainKey }: SloRow): boolean => plainKey !== undefined && !key.startsWith(`${plainKey}/`)

/** Throws a Refusal unless it's clear. */
export function gateSlo(name: string | undefined, reader: Reader): SloRow {
  const { slos } = reader
  if (slos.length === 0) throw new Refusal('no-slo', 'This token sees no SLO. Save an SLO first.', SET_EXAMPLE)
  if (name === undefined) return onlyOwn(reader)
  const called = everCalled(name, reader)
  if (new Set(called.map(({ place }) => place)).size > 1)
    throw unclear(`Several teams have had an SLO called ${quoted(name)}. Use a token of your team's channel.`)
  const current = slos.filter((slo) => called.some(({ id }) => id === slo.id))
  const byKey = slos.find(({ key }) => key === nameKey(name))
  const found = byKey && (current.includes(byKey) || isWithChannel(byKey)) ? byKey : current[0]
  if (found) return found
  if (byKey)
    throw unclear(`${byKey.name} is another team's SLO, and may not be the one you mean. Use a token of its channel.`)
  const near = slosCalled(name, slos).map((slo) => slo.name)
  throw unclear(`There's no SLO of that name here.${near[0] ? ` Do you mean ${listText(near, 'or')}?` : ''}`)
}
