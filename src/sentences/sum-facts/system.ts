// Puts the parts of a system together: which of them are copies, and which stand in for another. The numbers say how available each
// part is; that it is a standby is said in words.

import { availabilityCall } from '../../core/call.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Facts, Group, Question } from '../../core/question.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { words as wordsIn } from '../../lib/search/words.ts'
import { exact } from '../../values/scan/numbers.ts'
import type { ScannedValue } from '../../values/types.ts'
import { CHECKS } from './claims.ts'
import { joinsIn, usualJoin } from './joins.ts'
import { countOf, impossible, type LabelledMessage, percentOf } from './parts.ts'

type System = Pick<Facts, 'parts' | 'copies' | 'need' | 'joined'>

/** One is enough of all that are listed, and not only of some of them. */
const ANY_OF_ALL =
  /\b(?:either|any (?:one |of them |single one )?(?:can|is|will|may|does)|any (?:one|single)|one (?:is )?(?:enough|suffices)|at least one|parallel|whichever)\b|\|\|/i
/** Before a number, these make it what the whole should reach, or what somebody got for it. */
const OF_THE_WHOLE =
  /\b(?:requirement|goal|objective|(?:our|the) target|quote|(?:can|could) we (?:\w+ )?(?:offer|promise|reach|hit)|(?:customers?|sales|boss|client) wants?|(?:total|overall|composite|result) (?:is )?really|I (?:get|got))(?: is| of)?[ :=]*$|^ is (?:an? )?$/i
const COMES_TO = /\b(?:that['’]?s|makes|gives|comes to|still|so|equals|together)(?: about| only)? $/i
/** The system works without it. */
export const OPTIONAL =
  /\b(?:optional\w*|non-?critical|not (?:critical|needed|required|essential|on the)|best.effort|async\w*|nice.to.have|soft dep\w*|(?:works?|fine|live|cope|survive|do|run)s? without|degrades? gracefully|fails? open)\b/i
/** Between two parts, the second stands in for the first. */
const STANDS_IN =
  /^\)?(?: \w+)? or [^,;.]*$|^ with an? (?:\w+ )?(?:stand-?by|fail-?over|fall-?back|spare)(?: \w+){0,2} $/i
const MAY_LOSE =
  /\b(?:(?:can|may|could|to) lose|survives?(?: losing| the loss of)?|tolerat\w+(?: losing)?)(?: any| up to)? $/i
/** With these, a plain list of parts may be no chain. */
const CONDITION =
  /\b(?:or(?! (?:worse|less|lower|more|better|so|not|is|do)\b)|neither|other|second|primary|main|falls? back|only (?:if|when)|(?:if|when)\b[^.?]*\b(?:down|out|fails?|dies))\b/i

/** "Down 0.05% of the time" is 99.95% available. */
function availabilityOf(message: LabelledMessage, part: ScannedValue): number {
  const percent = percentOf(part)
  const words = `${message.before(part)} ${message.after(part)}`
  return percent < 50 && /\b(?:down|unavail|fail|out\b|error)/i.test(words) ? exact(100 - percent) : percent
}

const copiesOf = (count: ScannedValue): number => countOf(count) || impossible('no copies')

/** Rules the reading out if one of several parts is really the whole system, or is optional. */
function checkIsPart(message: LabelledMessage, part: ScannedValue, isLast: boolean): void {
  const before = message.before(part)
  const isResult = isLast && CHECKS.test(message.text) && COMES_TO.test(before)
  if (isResult || OF_THE_WHOLE.test(before)) impossible('the whole as its own part')
  const next = message.parts.find(({ quantity }) => quantity.from > part.from && quantity.value > 0.5)?.quantity
  // The words after the last comma belong to the next part.
  const after = message.text.slice(part.to, next?.from).replace(next ? /[.;?].*|,[^,)]*$/s : /[.;?].*/s, '')
  if (OPTIONAL.test(`${before} ${after}`)) impossible('a part that is not needed')
}

/** The parts of a system, and how they're joined. */
export function systemOf(message: LabelledMessage): System {
  const named = message.of('part')
  if (named.length > 1) for (const part of named) checkIsPart(message, part, part === named.at(-1))
  const isCounted = message.of('copies').length + message.of('need').length > 0
  if (!isCounted && /\bpair of\b/i.test(message.text)) impossible('a pair without its count')
  return named[1] ? severalParts(message, named) : onePart(message, named[0])
}

/** How many of the copies must be up, also where it's said as a majority or as how many may be lost. */
function neededOf(
  message: LabelledMessage,
  copies: number | undefined,
  need: number | undefined,
): number | undefined {
  const spare = message.parts.find(
    ({ role, quantity }) =>
      (role === 'need' || role === 'none') && quantity.kind === 'number' && MAY_LOSE.test(message.before(quantity)),
  )?.quantity.value
  if (copies === undefined) return spare === undefined ? need : impossible('spares of how many')
  if (spare !== undefined) return spare < copies ? copies - spare : impossible('more spares than copies')
  const needsMajority = /\b(?:majority|quorum)\b(?! (?:is )?not)/i.test(message.text)
  return need ?? (needsMajority ? Math.floor(copies / 2) + 1 : undefined)
}

/** Whether one copy is enough or all are needed. Undefined if the words leave it open. */
function joinOfCopies(text: string): System['joined'] {
  const { any, all, isStated } = joinsIn(text)
  // "3 replicas, all required" has words for both, and what's stated decides.
  if (any && all) return isStated ? 'all' : undefined
  if (any) return 'any'
  return all ? 'all' : usualJoin(text)
}

/** Copies of one part, such as "three replicas at 99.5". Without a part, only their counts change. */
function onePart(message: LabelledMessage, part: ScannedValue | undefined): System {
  const { text } = message
  const { any, isStated } = joinsIn(text)
  // "App and db are both 99.95"
  const isBoth = part && !message.known.parts && /\w and \w.*\bboth(?: \w+)? $/i.test(message.before(part))
  const copies = message.one('copies', copiesOf) ?? (isBoth ? 2 : undefined)
  if (copies === 1 && message.wanted === 'together' && !message.known.parts) impossible('a system of one part')
  const need = neededOf(message, copies ?? message.known.copies, message.one('need', copiesOf))
  // In "if one fails, we're down", the "one" isn't the number of copies that are needed.
  if (need === 1 && !any && (isStated || /one after|every one/i.test(text)))
    impossible('one that fails, as one that is enough')
  const joined = joinOfCopies(text)
  return omitUndefined({ parts: part && [{ percent: availabilityOf(message, part) }], copies, need, joined })
}

/** Whether a count only says how many parts are listed after it: "two services in a row, 99.9 and 99.5, then a database". */
function announcesList({ text }: LabelledMessage, count: ScannedValue, named: readonly ScannedValue[]): boolean {
  const listed = named.filter(({ from }) => from > count.from).slice(0, count.value)
  const [first, second] = listed
  if (count.kind !== 'number' || !first || !second || listed.length < count.value) return false
  const heading = text.slice(count.to, first.from)
  const gaps = listed.slice(1).map(({ from }, at) => wordsIn(text.slice(listed[at]?.to, from)))
  if ([...wordsIn(heading), ...gaps.flat()].some((word) => word === 'each' || word === 'both')) return false
  const isAll = listed.length === named.length
  const isBareList = gaps.every((gap) => gap.every((word) => word === 'and'))
  if (!isBareList && !(isAll && heading.includes(':'))) return false
  // The other parts stand in a row with these, so it has to be clear that these do too.
  const { any, all } = joinsIn(heading)
  if (!isAll && (any || !(all || usualJoin(heading) === 'all'))) impossible('a list that may stand side by side')
  return true
}

/** Whether a count goes with the part before it, as in "app 99.9 in two regions" and "99.9 x3". */
function followsPart({ text }: LabelledMessage, count: ScannedValue, named: readonly ScannedValue[]): boolean {
  const before = named.findLast(({ from }) => from < count.from)
  if (count.kind === 'times' || named.every(({ from }) => from <= count.from)) return true
  return before !== undefined && /^ (?:in|across|on) $/.test(text.slice(before.to, count.from))
}

/** Whether a count only says how many parts there are, as in "two links, 99% and 98%", and makes no copies. */
function countsAllParts({ text }: LabelledMessage, count: ScannedValue, named: readonly ScannedValue[]): boolean {
  const [first, second] = named as [ScannedValue, ScannedValue]
  const opensList = count.from < first.from && second.from - first.to <= 24
  const saysCopies = /each|apiece|pair of|x\s?\d/i.test(text.slice(0, second.to + 10))
  return copiesOf(count) === named.length && opensList && !saysCopies
}

/** Gives each count to its part. "3 web servers at 99.5, and a database at 99.9" has three copies of the first. */
function groupsOf(message: LabelledMessage, named: readonly ScannedValue[]): Group[] {
  const groups: { percent: number; copies?: number; need?: number }[] = named.map((part) => ({
    percent: availabilityOf(message, part),
  }))
  const counts = message.parts.filter(({ role }) => role === 'copies' || role === 'need')
  let lastCounted: (typeof groups)[number] | undefined
  for (const [at, { role, quantity }] of counts.entries()) {
    const field = role as 'copies' | 'need'
    const next = groups[named.findIndex(({ from }) => from > quantity.from)]
    const before = groups[named.findLastIndex(({ from }) => from < quantity.from)]
    // The two counts of "2 of 3" are of one part.
    const isPaired = counts
      .slice(0, at)
      .some((other) => other.role !== role && quantity.from - other.quantity.from < 24)
    const paired = isPaired && lastCounted?.[field] === undefined ? lastCounted : undefined
    // "99.5, where one is enough, then the database"
    const isBehind =
      followsPart(message, quantity, named) || (field === 'need' && lastCounted && lastCounted === before)
    const nearest = isBehind && !/^ (?:out )?of $/.test(message.after(quantity)) ? before : next
    const group = paired ?? nearest ?? impossible('a count of no part')
    if (field === 'copies' && (countsAllParts(message, quantity, named) || announcesList(message, quantity, named)))
      continue
    if (group[field] !== undefined) impossible('two counts of one part')
    group[field] = copiesOf(quantity)
    lastCounted = group
  }
  return groups
}

/** "Two sites, each is app 99.8 plus db 99.9": one copy is two parts in a row. Undefined if nothing says so. */
function withInnerChain(
  { text }: LabelledMessage,
  named: readonly ScannedValue[],
  groups: readonly Group[],
): System | undefined {
  const at = named.findIndex(({ from }) => /\beach\b(?! (?:at|of|is|has)? ?$)[^,.\d]+$/i.test(text.slice(0, from)))
  const [first, second] = at < 0 ? [] : groups.slice(at)
  if (!first || !second || !/^\s*(?:and|plus|\+|>)/.test(text.slice(named[at]?.to))) return undefined
  // The number of copies may follow the pair instead of leading it. `groupsOf` has then given it to the second part.
  const isCountAfter = /[.,;]/.test(text.slice(named[at + 1]?.to, named[at + 2]?.from)) && first.copies === undefined
  const { copies, need = 1 } = isCountAfter ? second : first
  if (copies === undefined || (!isCountAfter && second.copies !== undefined)) return undefined
  if (groups.length > at + 2) impossible('more parts inside or outside the copies')
  const percent = exact((first.percent * second.percent) / 100)
  return at > 0
    ? { parts: [...groups.slice(0, at), { percent, copies, need }], joined: 'all' }
    : { parts: [{ percent }], copies, need, joined: 'all' }
}

/** A system of different parts, such as "app 99.9 x2, then a database at 99.95". */
function severalParts(message: LabelledMessage, named: readonly ScannedValue[]): System {
  const { text } = message
  const groups = groupsOf(message, named)
  const inner = withInnerChain(message, named, groups)
  if (inner) return inner
  const joins = joinsIn(text)
  const { any, all, isStated } = joins
  // "If any of A, B or C fails" lists parts that are all needed.
  const listsNeeded = all && isStated && /\bany of\b/i.test(text)
  const standsIn = named.map(
    ({ from }, at) => at > 0 && !listsNeeded && STANDS_IN.test(text.slice(named[at - 1]?.to, from)),
  )
  if (groups.some(({ copies }) => copies !== undefined)) {
    if (standsIn.includes(true) || !(any || all || usualJoin(text))) impossible('copies that may all be needed')
    // Groups of copies stand in a row, whatever is said of the copies.
    return { parts: withNeededCopies(message, named, groups, any), joined: 'all' }
  }
  const parts = groups.map(({ percent }) => ({ percent }))
  const [need, other] = message.of('need').map(copiesOf)
  if (need !== undefined) {
    if (other !== undefined || (need !== 1 && need !== named.length)) impossible('some of parts that differ')
    return { parts, joined: need === 1 ? 'any' : 'all' }
  }
  // "A or B or C" needs any one of them. If the text also says that all are needed, the join is left open.
  if (standsIn.slice(1).every(Boolean)) return omitUndefined({ parts, joined: all && isStated ? undefined : 'any' })
  if (standsIn.includes(true)) return { parts: chainWithSpares(parts, standsIn), joined: 'all' }
  return omitUndefined({ parts, joined: joinOfList(message, named, joins) })
}

/**
 * Says of each group whether all its copies are needed. "We depend on six services" needs all six, and "three replicas" any one.
 * @param isAnyEnough the message says somewhere that one is enough
 */
function withNeededCopies(
  message: LabelledMessage,
  named: readonly ScannedValue[],
  groups: readonly Group[],
  isAnyEnough: boolean,
): Group[] {
  const { text } = message
  if (message.parts.some(({ quantity }) => MAY_LOSE.test(message.before(quantity))))
    impossible('spares of which part')
  const usuallyNeedsAll = !isAnyEnough && usualJoin(text) === 'all'
  return groups.map((group, at): Group => {
    const words = `${message.before(named[at] as ScannedValue)} ${text.slice(named[at]?.to, named[at + 1]?.from)}`
    const { isStated, any } = joinsIn(words)
    const needsAll = (isStated && !any) || usuallyNeedsAll
    if (group.copies && /\b(?:majority|quorum)\b/i.test(words)) impossible('a majority of one part')
    return group.copies !== undefined && needsAll ? { need: group.copies, ...group } : group
  })
}

/** Makes each part that stands in for the one before it a spare of that one. */
function chainWithSpares(parts: readonly Group[], standsIn: readonly boolean[]): Group[] {
  const chain: Group[] = []
  for (const [at, { percent }] of parts.entries()) {
    const main = standsIn[at] ? chain.pop() : undefined
    chain.push(main ? { ...main, spares: [...(main.spares ?? []), percent] } : { percent })
  }
  return chain
}

/** How a list of parts without copies or spares is joined. Undefined if that has to be asked. */
function joinOfList(
  message: LabelledMessage,
  named: readonly ScannedValue[],
  { any, all, isStated }: ReturnType<typeof joinsIn>,
): System['joined'] {
  const { text } = message
  if (any) {
    if (named.length > 2 && (all || !ANY_OF_ALL.test(text))) impossible('some parts side by side')
    // "If the cache dies we go to the db, so it doesn't count" speaks of a part that isn't among them.
    return all || /(?:n['’]t|not) count/i.test(text) ? undefined : 'any'
  }
  if (isStated) return 'all'
  // A plain list is a chain, but "two ISPs, 99.5 and 99" probably isn't.
  const areAlike =
    message.of('copies').length > 0 || /\b(?:two|2|three|3|both) (?:\w+ )?\w+s\b/i.test(text.slice(0, named[0]?.from))
  const hasCondition = CONDITION.test(text) && !/series|serial|chain|product|all of them/i.test(text)
  return hasCondition || (!all && areAlike && usualJoin(text) !== 'all') ? undefined : 'all'
}

/** One part with its copies or spares, such as "98% x3 need 2" or "(99.9 || 99.5)". */
function groupText(group: Group, isAnyEnough: boolean): string {
  const { name = '', percent, spares, copies, need = isAnyEnough ? 1 : copies } = group
  const part = `${name} ${percent}`.trim()
  if (spares) return `(${[part, ...spares].join(' || ')})`
  if (copies === undefined) return part
  return need === 1 ? `${part} x${copies}` : `${part} x${copies} need ${need}`
}

/** A system as /availability reads it, such as "99.99 > 98 x3 need 2". Undefined if its counts don't fit its parts. */
export function systemText({ parts = [], copies, need, joined }: System): string | undefined {
  const [first, second] = parts
  if (!first) return undefined
  if (!second) {
    if (copies === undefined) return undefined
    return groupText({ ...first, copies, ...(need !== undefined && { need }) }, joined !== 'all')
  }
  if (copies !== undefined || need !== undefined) return undefined
  return parts.map((part) => groupText(part, true)).join(joined === 'any' ? ' || ' : ' > ')
}

const GROUP = /^\(?(?:([\p{L}][\p{L}\d_ -]{0,23}) )?([1-9]\d(?:\.\d+)?|100)%?(?: x(\d+)(?: need (\d+))?)?\)?$/u

/** Reads back what `systemText` writes. Undefined for a system with more levels. */
export function systemIn(text: string): System | undefined {
  // A ">" or "|" inside parentheses means a nested system.
  if (/\([^)]*[>|]/.test(text)) return undefined
  const joined = text.includes('||') ? 'any' : 'all'
  const parts: Group[] = []
  for (const part of text.split(joined === 'any' ? '||' : '>')) {
    const [, name, percent, copies, need] = GROUP.exec(part.trim()) ?? []
    if (percent === undefined || /\b(?:of|or|and|at)\b/i.test(name ?? '')) return undefined
    const counts = omitUndefined({ copies: Number(copies) || undefined, need: Number(need) || undefined })
    parts.push({ percent: Number(percent), ...(name && { name }), ...counts })
  }
  const { copies, need, ...only } = parts[0] as Group
  if (parts.length > 1 || copies === undefined) return { parts, joined }
  if (need && need < copies) return { parts: [only], copies, need }
  return { parts: [only], copies, joined: need ? 'all' : 'any' }
}

/** The call for these parts in a row, with all their copies needed. A target is checked against the result. */
export function inSeries(facts: Facts): Candidate {
  const parts = (facts.parts ?? []).map((part) => (part.copies ? { need: part.copies, ...part } : part))
  const question: Question = { wanted: 'together', facts: { ...facts, parts, joined: 'all' } }
  const { target } = facts
  return {
    call: availabilityCall('compose', { system: systemText(question.facts) ?? `${parts[0]?.percent}` }),
    claims: target
      ? [{ text: `${target}%`, field: 'availability', value: target / 100, rounding: 0, asks: 'goal' }]
      : [],
    next: { question },
  }
}
