// Makes the change that a clause asks of a system, and says it in words. If the clause fits several changes, it returns each.

import type { Leaf, SystemPart } from '../../../features/budgets/math/system.ts'
import {
  copiesOf,
  hasSpare,
  leavesOf,
  nodesOf,
  parentOf,
  withCopies,
  withNeededPart,
  withOneCopyAs,
  withoutPart,
  withReplaced,
  withStandby,
} from '../../../features/budgets/math/system-edits.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { decimal } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { hasAnyOf, words } from '../../../lib/search/words.ts'
import { joinsIn } from '../../sum-facts/joins.ts'
import type { EditRequest } from './edit-request.ts'
import { percentOfPart } from './part-names.ts'

export interface Edit {
  readonly system: SystemPart
  /** What was done, to follow "I": "dropped redis". */
  readonly did: string
  /** For a button: "Drop redis". */
  readonly label: string
}

export const newPart = (percent: number, name?: string): Leaf => ({
  kind: 'part',
  availability: decimal(`${percent}e-2`),
  ...(name && { name }),
})

/** What a reply calls a part: its name if no other part shares it, or else "part 2", "each part" or "the part". */
function nameOf(whole: SystemPart, leaf: Leaf): string {
  const leaves = leavesOf(whole)
  if (leaf.name && leaves.filter(({ name }) => name === leaf.name).length === 1) return leaf.name
  if (leaves[1]) return `part ${leaves.indexOf(leaf) + 1}`
  return copiesOf(whole, leaf) ? 'each part' : 'the part'
}

const standbyFor = ({ name }: Leaf, percent: number): Leaf => newPart(percent, `${name ?? ''} standby`.trim())

/** A change to one part. Undefined if that part has no room for it. */
type PartEdit = (whole: SystemPart, leaf: Leaf) => Edit | undefined

const SWAPS = ['swap', 'replace', 'switch']

/** The edit that gives a part another availability. With `name`, a part of that name takes its place. */
const setFigure =
  (percent: number, name?: string): PartEdit =>
  (whole, leaf) => ({
    system: withReplaced(whole, leaf, newPart(percent, name ?? leaf.name)),
    did: name
      ? `replaced ${nameOf(whole, leaf)} with ${name} at ${percent}%`
      : `changed ${nameOf(whole, leaf)} from ${percentOfPart(leaf)}% to ${percent}%`,
    label: `${nameOf(whole, leaf)} at ${percent}%`,
  })

/** The edit that gives only one copy of a part another availability: "the standby is only 99.5", "one of them is 99". */
const setFigureOfCopy =
  (percent: number): PartEdit =>
  (whole, leaf) => {
    const copies = copiesOf(whole, leaf)
    if (!copies) return isLastAlternative(whole, leaf) ? setFigure(percent)(whole, leaf) : undefined
    const which = leaf.name ? `one ${leaf.name}` : 'one of them'
    return {
      system: withOneCopyAs(
        whole,
        copies,
        copies.need === 1 ? standbyFor(leaf, percent) : newPart(percent, leaf.name),
      ),
      did: `changed ${which} from ${percentOfPart(leaf)}% to ${percent}%`,
      label: `${which} at ${percent}%`,
    }
  }

/** Whether a part is the last of several that stand in for each other, which makes it the standby. */
function isLastAlternative(whole: SystemPart, leaf: Leaf): boolean {
  const parent = parentOf(whole, leaf)
  return parent?.kind === 'choose' && parent.of.at(-1) === leaf
}

/** The edit that gives a part a standby, or one more. Without `percent`, the standby is as available as the part. */
const addStandby =
  (percent: number | undefined): PartEdit =>
  (whole, leaf) => {
    const name = nameOf(whole, leaf)
    const oldPercent = percentOfPart(leaf)
    const isInList = parentOf(whole, leaf)?.kind === 'choose'
    const standbyAt = (figure: number): Leaf => (isInList ? newPart(figure) : standbyFor(leaf, figure))
    const standby = percent === undefined || percent === oldPercent ? undefined : standbyAt(percent)
    const beside = leavesOf(whole)[1] ? ` beside ${name}` : ''
    const what = hasSpare(parentOf(whole, leaf)) ? `added one more${beside}` : `gave ${name} a standby`
    return {
      system: withStandby(whole, leaf, standby),
      did: percent === undefined ? `${what}, and assumed that it's ${oldPercent}% too` : `${what} at ${percent}%`,
      label: `A standby for ${name}`,
    }
  }

/** The edit that changes how many copies a part has. `count` gives the new number from the old one, and `need` is how many must be up. */
const setCopies =
  (count: (old: number) => number, need?: number): PartEdit =>
  (whole, leaf) => {
    const old = copiesOf(whole, leaf)
    const times = count(old?.times ?? 1)
    if (times < 1 || (need ?? 1) > times || need === 0) return undefined
    const system = withCopies(whole, leaf, times, need)
    const what = `${plural(times, 'copy', 'copies')}${leavesOf(whole)[1] ? ` of ${nameOf(whole, leaf)}` : ''}`
    if (need) return { system, did: `made it ${what}, ${need} needed`, label: what }
    const assumption =
      old || times === 1 ? '' : `, and assumed that each is ${percentOfPart(leaf)}% and one is enough`
    return { system, did: `made it ${what}${assumption}`, label: what }
  }

/** Whether a request says that all copies are needed, as "a second db in series" does. Such a copy is no standby. */
function saysAllAreNeeded({ text, wordList }: EditRequest): boolean {
  const { all, any, isStated } = joinsIn(text)
  return all && !any && (isStated || wordList.includes('series'))
}

/** The edit that puts `count` copies of a part in series, or one more by default. With `percent`, it adds one part at that figure. */
const setChain =
  (count: number | undefined, percent: number | undefined): PartEdit =>
  (whole, leaf) => {
    const isOneMore = !count || count === 1
    if (percent !== undefined) return isOneMore ? addPart(whole, newPart(percent))[0] : undefined
    const times = isOneMore ? (copiesOf(whole, leaf)?.times ?? 1) + 1 : count
    return setCopies(() => times, times)(whole, leaf)
  }

const dropPart: PartEdit = (whole, leaf) => {
  const system = withoutPart(whole, leaf)
  if (!system)
    throw new Refusal(
      'not-understood',
      "That's the only part, so nothing would be left.",
      '/availability 99.9 > 99.5',
    )
  return { system, did: `dropped ${nameOf(whole, leaf)}`, label: `Drop ${nameOf(whole, leaf)}` }
}

/** The edit that takes one spare copy away from a part. Undefined if it has none. */
const dropStandby: PartEdit = (whole, leaf) => {
  const parent = parentOf(whole, leaf)
  if (parent?.kind === 'repeat') return hasSpare(parent) ? setCopies((old) => old - 1)(whole, leaf) : undefined
  const last = parent?.kind === 'choose' ? parent.of.at(-1) : undefined
  return last?.kind === 'part' ? dropPart(whole, last) : undefined
}

/** The node that repeats a whole group of parts with a spare, which is what regions are. Undefined if the system has none. */
const regionsOf = (whole: SystemPart) =>
  nodesOf(whole)
    .filter((each) => each.kind === 'repeat')
    .find((each) => hasSpare(each) && each.part.kind !== 'part')

/** How many regions there are after "drop a region", "two more regions", "three regions" or "a second region". */
function regionCount(old: number, { counts: [count], nth, has, wordList }: EditRequest): number {
  if (has('drop')) return old - (count ?? 1)
  if (count === undefined) return nth || old + 1
  return hasAnyOf(wordList, ['more', 'add']) ? old + count : count
}

/** Adds, drops or changes a copy of the whole system. */
function editRegions(whole: SystemPart, request: EditRequest): Edit[] {
  const { figures, counts, nth, has } = request
  const [percent] = figures
  // "Two replicas of 99.5" may have been regions already, unless this is only the second.
  const isCopied = whole.kind === 'repeat' && hasSpare(whole) && nth !== 2 && counts[0] !== 2
  const regions = regionsOf(whole) ?? (isCopied ? whole : undefined)
  const stack = regions?.part ?? whole
  const old = regions?.times ?? 1
  const label = 'Regions'
  if (percent !== undefined) {
    const region = newPart(percent, 'other region')
    // With two regions, "the second region is 99.5" changes one of them, while "a third region at 99.5" adds one.
    if (regions && !has('add') && nth <= old)
      return [{ system: withOneCopyAs(whole, regions, region), did: `changed one region to ${percent}%`, label }]
    return [{ system: withStandby(whole, stack, region), did: `added a region at ${percent}%`, label }]
  }
  const times = regionCount(old, request)
  if (times < 1 || times === old) return []
  const did = `made it ${plural(times, 'region')}${old === 1 ? ", and assumed that they're alike and one is enough" : ''}`
  return [{ system: withCopies(whole, stack, times), did, label }]
}

/** How many of so many new copies are needed: one, all, or either if the words leave it open. */
function possibleNeeds(count: number, text: string, wordList: readonly string[]): number[] {
  const { any, all } = joinsIn(text)
  if (count === 1 || (any && !all)) return [1]
  return all && !any && !wordList.includes('front') ? [count] : [1, count]
}

/** Where a new part may go: into each region, in front of all of them, or either if the words leave it open. */
function placesForPart(whole: SystemPart, wordList: readonly string[]): { group: SystemPart; where: string }[] {
  const regions = regionsOf(whole)
  if (!regions) return [{ group: whole, where: '' }]
  const inEach = { group: regions.part, where: ' in each region' }
  const forAll = { group: whole, where: ' for all regions' }
  if (hasAnyOf(wordList, ['front', 'global', 'shared', 'top'])) return [forAll]
  return hasAnyOf(wordList, ['each', 'both', 'per', 'every']) ? [inEach] : [inEach, forAll]
}

/** The ways to add a needed part, as for "add a cache at 99.9": several if it's open where it goes, or how many copies are needed. */
export function addPart(whole: SystemPart, added: Leaf, request?: EditRequest): Edit[] {
  const { text = '', wordList = [], counts: [count = 1] = [] } = request ?? {}
  const what = `${added.name ?? 'a part'} at ${percentOfPart(added)}%`
  const needs = possibleNeeds(count, text, wordList)
  const places = placesForPart(whole, wordList)
  return places.flatMap(({ group, where }) =>
    needs.map((need) => {
      const needed = need === 1 ? 'one is enough' : 'all needed'
      const addition = count === 1 ? `${what}${where}` : `${count} × ${what}${where}, ${needed}`
      const system = withNeededPart(whole, group, withCopies(added, added, count, need))
      return { system, did: `added ${addition}`, label: `Add ${addition}` }
    }),
  )
}

const FURTHER = ['another', 'more', 'extra', 'additional']

/** The edit for a request that takes something away: some copies ("drop two"), the standby, or the part itself. */
function dropEdit({ has, wordList, counts: [count], nth }: EditRequest): PartEdit {
  if (count !== undefined) return setCopies((old) => (wordList.includes('to') ? count : old - count))
  return has('standby') || nth > 1 ? dropStandby : dropPart
}

/** The edit for a request with a count: "three app servers", "two more" or "we need 2 of 3". */
function countEdit(count: number, { wordList, counts: [, other] }: EditRequest): PartEdit | undefined {
  if (other !== undefined)
    return wordList.includes('of') && count <= other ? setCopies(() => other, count) : undefined
  if (hasAnyOf(wordList, ['need', 'needs', 'needed', 'must'])) return setCopies((old) => old, count)
  return setCopies((old) => (hasAnyOf(wordList, [...FURTHER, 'add', 'standbys']) ? old + count : count))
}

/** The edit for "add another one". It makes a chain of copies longer, and gives any other part a standby. */
const addAnother =
  (percent: number | undefined): PartEdit =>
  (whole, leaf) => {
    const copies = copiesOf(whole, leaf)
    if (!copies || hasSpare(copies)) return addStandby(percent)(whole, leaf)
    return percent === undefined ? setCopies((old) => old + 1)(whole, leaf) : addPart(whole, newPart(percent))[0]
  }

/** Whether a request means a copy that's there already: "the standby is 99.5", but not "a standby at 99.5". */
const isOfOldCopy = ({ has, nth, wordList }: EditRequest): boolean =>
  (has('standby') || nth > 1) && !has('add') && !hasAnyOf(wordList, ['a', 'an', 'give'])

/** What a clause does to each part that it points at. Undefined if it asks for no such change. */
function partEditOf(request: EditRequest): PartEdit | undefined {
  const { has, wordList, figures, counts, nth, others } = request
  const [percent] = figures
  const [count] = counts
  // "No standby" and "we don't need the cache" drop something without a word such as "drop".
  const isDenied = has('not') && (has('standby') || wordList.includes('need'))
  if (percent === undefined && (has('drop') || isDenied || hasAnyOf(wordList, ['fewer', 'less'])))
    return dropEdit(request)
  const isFurther = nth > 1 || hasAnyOf(wordList, FURTHER)
  if ((isFurther || count) && saysAllAreNeeded(request)) return setChain(count, percent)
  // The "one" of "one of them" or "one more" isn't the new number of copies.
  const isOneOf = count === 1 && wordList.includes('of')
  const isOneMore = count === 1 && isFurther
  if (count !== undefined && !isOneOf && !isOneMore)
    return percent === undefined ? countEdit(count, request) : undefined
  if (percent !== undefined && (isOneOf || isOfOldCopy(request))) return setFigureOfCopy(percent)
  // In "multi-AZ, 99.95", the figure is that of the whole part.
  if (has('standby') || (has('region') && percent === undefined)) return addStandby(percent)
  if (isFurther) return addAnother(percent)
  if (percent === undefined) return undefined
  const replacement = hasAnyOf(wordList, SWAPS) ? others.at(-1) : undefined
  return setFigure(percent, replacement)
}

/**
 * Applies one edit to these parts in turn, and joins what was done. Undefined if it fails for any of them. Each step leaves the other
 * parts as they are, so they can still be found.
 */
function editEach(whole: SystemPart, leaves: readonly Leaf[], edit: PartEdit): Edit | undefined {
  const applied: Edit[] = []
  for (const leaf of leaves) {
    const next = edit(applied.at(-1)?.system ?? whole, leaf)
    if (!next) return undefined
    applied.push(next)
  }
  const last = applied.at(-1)
  return last && { ...last, did: applied.map(({ did }) => did).join(', and ') }
}

/** The name of the new part that a clause brings in, such as "cache" in "put a cache in front of the db". Undefined if there's none. */
export function addedName(request: EditRequest): string | undefined {
  const { others, wordList, has, parts, nth } = request
  const wordBefore = (phrase: string): string => wordList[wordList.indexOf(words(phrase)[0] ?? '') - 1] ?? ''
  const name = others.find((phrase) => ['a', 'an'].includes(wordBefore(phrase)))
  const isSwap = hasAnyOf(wordList, [...SWAPS, 'move', 'instead', 'upgrade']) && parts[0]
  // "A cache in front of the db" names a part only to say where.
  const isPlace =
    !parts[0] || hasAnyOf(wordList, ['front', 'behind', 'before', 'after', 'between', 'depends', 'calls'])
  if (has('standby') || has('drop') || nth > 1 || isSwap || (!isPlace && !has('add'))) return undefined
  return name ?? (has('add') && isPlace ? others.at(-1) : undefined)
}

/** Applies one edit to every part, as for "give everything a standby", and says so in one phrase. */
function editAllParts(whole: SystemPart, edit: PartEdit, { has, figures: [percent] }: EditRequest): Edit[] {
  const all = editEach(whole, leavesOf(whole), edit)
  if (!all) return []
  const standby = percent ? ` at ${percent}%` : ", and assumed that it's as good"
  const did = has('standby') ? `gave each part a standby${standby}` : percent && `changed each part to ${percent}%`
  return [did ? { ...all, did } : all]
}

/** The edits that a clause may mean if it names no part, such as "add a standby": one for each part that it could apply to. */
function unpointedEdits(whole: SystemPart, edit: PartEdit, request: EditRequest): Edit[] {
  const { figures, has, others, wordList, nth, counts } = request
  const [percent] = figures
  if (has('every')) return editAllParts(whole, edit, request)
  // "Add a third" and "make it four" mean the group that has several already, which its last part stands for.
  const isCounted = nth > 2 || counts.length > 0 || wordList.includes('another')
  const inGroups = leavesOf(whole).filter((leaf) => copiesOf(whole, leaf) ?? isLastAlternative(whole, leaf))
  const meant = isCounted && inGroups[0] ? inGroups : leavesOf(whole)
  const edits = meant.flatMap((leaf) => edit(whole, leaf) ?? [])
  const changesGroup = meant === inGroups && edits.length > 0
  if (percent === undefined || has('standby') || changesGroup) return edits
  if (has('add')) return addPart(whole, newPart(percent), request)
  // An unknown name may be a new part, or another word for one that is there.
  return others[0] && nth === 0 ? [...addPart(whole, newPart(percent, others.at(-1)), request), ...edits] : edits
}

/** Each change that a clause may mean. None if it asks for no change, or for one that the system has no room for. */
export function editsFor(whole: SystemPart, request: EditRequest): Edit[] {
  const { parts, figures, has } = request
  const [percent, otherFigure] = figures
  if (otherFigure !== undefined) return []
  const name = addedName(request)
  if (name !== undefined) return percent === undefined ? [] : addPart(whole, newPart(percent, name), request)
  if (!parts[0] && (has('region') || (has('whole') && has('standby')))) return editRegions(whole, request)
  const edit = partEditOf(request)
  if (!edit) return []
  // If a name fits several parts, each of them gives an edit of its own to choose from.
  const isClear = parts.every((each) => each.length === 1) || has('every')
  const groups = isClear ? [parts.flat()] : parts.flat().map((leaf) => [leaf])
  const edits = parts[0]
    ? groups.flatMap((leaves) => editEach(whole, leaves, edit) ?? [])
    : unpointedEdits(whole, edit, request)
  // "Drop the standby" fits both parts of a pair.
  return [...new Map(edits.map((each) => [each.label, each])).values()]
}
