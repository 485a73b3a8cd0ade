// Finds the SLO that a name means, by its own name or else by its service's. Case and accents don't matter, and nor does one slip in a
// longer name if only one name is that near.

import { distance } from '../lib/format/distance.ts'
import { cachePerObject, cacheRecent } from '../lib/runtime/recent.ts'
import type { SloRow } from '../store/schema.ts'
import { rangeOfMatch } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'
import type { TextRange } from './types.ts'

/** Names of five letters and more may have a letter wrong, missing, added or swapped. */
const FORGIVEN_FROM = 5
export const LONGEST_NAME = 60

export interface SloName {
  readonly key: string
  readonly name: string
  readonly formerKeys?: string | null | undefined
  readonly service?: string | null | undefined
  readonly plainKey?: string
  readonly isOthers?: true
}

export const formerKeysOf = ({ formerKeys }: SloName): string[] => (formerKeys ? formerKeys.split('\n') : [])

/** Whether it has this very name, or had it before it was renamed. */
export const isCalled = (slo: SloName, name: string): boolean =>
  [slo.key, ...formerKeysOf(slo)].includes(nameKey(name))

/** The names of these SLOs and of their services. */
export const namesOfSlos = (slos: readonly SloName[]): string[] => [
  ...new Set(slos.flatMap(({ name, service }) => (service ? [name, service] : name))),
]

const keyOfService = cachePerObject(({ service }: SloName) => nameKey(service ?? ''))
const serviceKey = (slo: SloName): string => (slo.service ? keyOfService(slo) : '')

export const isOfService = (slo: SloName, name: string): boolean => !!slo.service && serviceKey(slo) === nameKey(name)

/** Whether two similar names differ in a number or a short tag, as "api-v2" and "api-v3" or "shop-us" and "shop-uk" do. */
function areSiblings(key: string, other: string): boolean {
  if (key.replace(/\D/g, '') !== other.replace(/\D/g, '')) return true
  const parts = key.split(/[-_. ]/)
  const otherParts = other.split(/[-_. ]/)
  return parts.length === otherParts.length && otherParts.some((part, at) => part.length <= 2 && part !== parts[at])
}

const lettersOf = (key: string): string => [...key].sort().join('')

/** A wrong letter or another first one mostly makes a word of its own, as with "cards" and "carts", or "borders" and "orders". */
const mayBeOtherWord = (key: string, other: string): boolean =>
  key[0] !== other[0] || (key.length === other.length && lettersOf(key) !== lettersOf(other))

/** One slip can't change both ends of a name, which is quick to see. */
const isSlipFor = (key: string, other: string): boolean =>
  other.length >= FORGIVEN_FROM &&
  (key[0] === other[0] || key.at(-1) === other.at(-1)) &&
  distance(key, other, 1) <= 1 &&
  !areSiblings(key, other)

/** Each word of a message is looked up in the same list. */
const byService = cachePerObject((slos: readonly SloName[]) => Map.groupBy(slos.filter(serviceKey), serviceKey))
const allKeysOf = cachePerObject((slos: readonly SloName[]) => [
  ...slos.map(({ key }) => key),
  ...byService(slos).keys(),
])

function ownFirst<T extends SloName>(slos: readonly T[]): readonly T[] {
  const own = slos.filter(({ isOthers }) => !isOthers)
  return own.length > 0 ? own : slos
}

/** The SLO with this very name, or else those of that service. A name that several teams use wins over another team's service. */
function withKey<T extends SloName>(key: string, slos: readonly T[]): readonly T[] {
  const named = slos.find((slo) => slo.key === key) ?? slos.find((slo) => formerKeysOf(slo).includes(key))
  if (named) return [named]
  const served = ownFirst((byService(slos).get(key) ?? []) as T[])
  return served[0]?.isOthers && slos.some(({ plainKey }) => plainKey === key) ? [] : served
}

/** The SLOs whose name or service is one typo away. The channel's own come first, and another team's has to be a surer match. */
function withSlip<T extends SloName>(key: string, slos: readonly T[]): readonly T[] {
  const nearKeys = allKeysOf(slos).filter((each) => isSlipFor(key, each))
  if (nearKeys.length === 0) return []
  const nearKeyOf = (slo: T): string | undefined => [slo.key, serviceKey(slo)].find((each) => nearKeys.includes(each))
  const near = ownFirst(slos.filter(nearKeyOf))
  const [only, other] = new Set(near.map(nearKeyOf))
  if (!only || other || (near[0]?.isOthers && mayBeOtherWord(key, only))) return []
  return withKey(only, slos)
}

/** Undefined if the name fits no SLO, or several. */
export function findName<T extends SloName>(name: string, slos: readonly T[]): T | undefined {
  const key = nameKey(name)
  const exact = withKey(key, slos)
  const [only, other] = exact.length > 0 ? exact : withSlip(key, slos)
  return other ? undefined : only
}

const WORD = /[\p{L}\p{N}]+(?:[-_./&][\p{L}\p{N}]+)*/gu

/** Where a text names SLOs, in order. Of names that start at the same word, the longest counts. */
export function mentionsIn(text: string, slos: readonly SloName[]): readonly TextRange[] {
  const words = matchesOf(text, WORD).map(rangeOfMatch)
  const longest = Math.max(0, ...slos.map(({ key }) => key.split(' ').length + 1))
  const found: TextRange[] = []
  for (const [at, { from }] of words.entries()) {
    if (from < (found.at(-1)?.to ?? 0)) continue
    // The bracket of "api (#billing)" is a part of that name.
    const ends = words
      .slice(at, at + longest)
      .map(({ to }) => (text[to] === ')' && text.slice(from, to).includes('(#') ? to + 1 : to))
    const to = ends.findLast((end) => findName(text.slice(from, end), slos))
    if (to !== undefined) found.push({ from, to })
  }
  return found
}

/** The SLOs that an ambiguous name may mean: several teams' of that name, or several of that service. Empty if it means just one. */
export function rivalsFor(name: string | null | undefined, slos: readonly SloRow[]): readonly SloRow[] {
  const key = name && !findName(name, slos) && findName(name, withSharedNames(slos))?.key
  if (!key) return []
  const served = withKey(key, slos)
  return served.length > 0 ? served : slos.filter(({ plainKey }) => plainKey === key)
}

export const areOfOneTeam = (slos: readonly SloRow[]): boolean => slos.every(({ place }) => place === slos[0]?.place)

/** The name that these rivals have in common. */
export function sharedNameOf([first, ...others]: readonly SloRow[]): string | undefined {
  const areNamesakes = others.every(({ plainKey }) => plainKey === first?.plainKey)
  return (areNamesakes && first?.plainKey) || (first?.service ?? undefined)
}

/** The SLO that a name means, or else all that it may mean. */
export function slosCalled(name: string, slos: readonly SloRow[]): readonly SloRow[] {
  const found = findName(name, slos)
  return found ? [found] : rivalsFor(name, slos)
}

/** The SLOs that a name may mean, such as all of a service, if they belong to one team. Empty otherwise. */
export function oneTeamsSlos(name: string, slos: readonly SloRow[]): readonly SloRow[] {
  const all = slosCalled(name, slos)
  return areOfOneTeam(all) ? all : []
}

/** Adds to these SLOs the names that stand for several of them: one that several teams use, such as "api", or their service. */
export function withSharedNames(slos: readonly SloRow[]): SloName[] {
  const plainKeys = [...new Set(slos.flatMap(({ plainKey }) => plainKey ?? []))].filter(
    (key) => withKey(key, slos).length === 0,
  )
  const services = [...byService(slos).keys()].flatMap((key) => {
    const [first, other] = withKey(key, slos)
    return other ? { key, name: key, ...(first?.isOthers && { isOthers: first.isOthers }) } : []
  })
  return [...slos, ...plainKeys.map((key) => ({ key, name: key, isOthers: true as const })), ...services]
}

export const nameKey = cacheRecent((name) =>
  name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replace(/\s+/g, ' ').trim(),
)

/** Such as "api/2" for "api (#billing)". Any other SLO's is its name. */
export function numberedName(slo: SloRow): string {
  const number = slo.plainKey && formerKeysOf(slo).at(-1)?.split('/').at(-1)
  return number ? `${slo.name.slice(0, slo.name.lastIndexOf(' (#'))}/${number}` : slo.name
}

/** Stands for the name of an SLO, so that what holds for one holds for all. */
export const NAME = 'theservice'

/** A comma before a digit is a decimal point. */
const SEPARATOR = /[\n;]|,(?!\d)/
const AND = 'and '
const NAME_AND_TARGET = /^\p{L}[^=]*\s\d\d(?:[.,]\d+)?%?(?:\s|$)/u

/** Splits "api 99.9 and web 99.5", but not "search and browse 99.9". */
function splitAtAnd(part: string): string[] {
  const pieces = part.split(` ${AND}`)
  return pieces.every((each) => NAME_AND_TARGET.test(each)) ? pieces : [part]
}

export const splitSlos = (text: string): string[] =>
  text
    .split(SEPARATOR)
    .map((part) => part.trim())
    .map((part) => (part.startsWith(AND) ? part.slice(AND.length) : part))
    .flatMap(splitAtAnd)
    .filter(Boolean)

/** Whether it has two parts or more, each with a name and a target. */
export function hasSeveralSlos(text: string): boolean {
  const parts = splitSlos(text)
  return parts.length > 1 && parts.every((part) => NAME_AND_TARGET.test(part))
}
