// Finds the figures that a language model's text only assumes or recommends, as in "if it lasts 20 minutes" and "aim for 99.9%".
// Nobody takes those for facts, so they need no source.

import { words } from '../../lib/search/words.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import type { ScannedValue } from '../../values/types.ts'
import { isUsualTarget, letterWords, speaksOfBudget } from './common-figures.ts'

const ASSUMING = ['if', 'assuming', 'assume', 'suppose', 'supposing', 'say']
/** As in "with a quarter affected, say, …". */
const SAID_AFTER = /([^.,;:!?\n]{1,80}), say,/g
const SUM = '\u{FFFC}'

/** Whether a sum is worked out for any such outage, as in "every 10 minutes cost …" and "another 20 minutes would take …". */
function isExample(beforeSum: string): boolean {
  const opening = words(beforeSum.slice(0, scan(beforeSum)[0]?.from)).at(-1) ?? ''
  if (['each', 'every'].includes(opening)) return true
  return ['a', 'an', 'another'].includes(opening) && words(beforeSum).includes('would')
}

/** Whether the figure at `at` follows an "if" or begins an example. What's left of a budget is never an assumption. */
function isAssumed(clause: string, at: number): boolean {
  const sumAt = clause.indexOf(SUM, at)
  const lead = sumAt < 0 ? clause : clause.slice(0, sumAt)
  if (speaksOfBudget(lead)) return false
  if (words(clause.slice(0, at)).some((word) => ASSUMING.includes(word))) return true
  return sumAt >= 0 && isExample(lead.slice(lead.lastIndexOf(SUM) + 1))
}

/** Adds "25%" for "a quarter", which the scanner takes for three months. */
const readingsOf = (figure: string): string[] => (figure.endsWith('quarter') ? [figure, '25%'] : [figure])

/** The figures that only stand in assumptions. "If it lasts 20 minutes, call us" gives "20 minutes". */
export function assumedFigures(text: string): string[] {
  const clauses = text
    .replace(/\{=[^{}]*\}/g, SUM)
    .replace(SAID_AFTER, 'say $1,')
    .split(/[.,;:!?](?:\s|$)|\n/)
  const mentions = clauses.flatMap((clause) =>
    scan(clause).map(({ text: figure, from }) => ({ figure, isAssumed: isAssumed(clause, from) })),
  )
  return [...Map.groupBy(mentions, ({ figure }) => figure)].flatMap(([figure, all]) =>
    all.every((each) => each.isAssumed) ? readingsOf(figure) : [],
  )
}

const ADVISING =
  wordSet(`would d should could recommend suggest propose promise offer commit aim try pick choose consider start go
  instead safer better realistic sensible allows`)
/** Right before a target, these compare something with it. */
const COMPARING = wordSet('meet meets miss misses clears below above under than not for')
/** Right after a target, these make it the subject. */
const JUDGING = wordSet('is isn needs means takes gives leaves requires')
const OWNING = wordSet('your our their its s current today')
const STATING = wordSet('is are re was were has have had ve been')
/** "Your SLO of 99.5%" has its owner this many words before the figure. */
const LEAD_WORDS = 3
/** In "99% of users", it's no target at all. */
const IS_SHARE = /^of (?:the )?(?:users|customers|budget)/

/** Whether the words around a target give it to somebody, as in "you promise 99.5%", "your SLO of 99.5%" and "99.5% is your SLO". */
function hasOwner(before: readonly string[], after: readonly string[]): boolean {
  const [subject, verb] = before.slice(-2)
  const isPromised = (subject === 'you' || subject === 'we') && (verb === 'promise' || verb === 'offer')
  // The promise has to open the clause, and "if you promise 99.5%" only supposes it.
  if (isPromised) return before.length <= LEAD_WORDS && before[0] !== 'if'
  if (verb === 'of' && before.some((word) => OWNING.has(word) || word === 'the')) return true
  // The owner may also follow, as in "99.5% is what you promise" or "99.5% is the SLO".
  if (after[0] === 'is')
    return after[1] === 'what' || after.slice(1, LEAD_WORDS).some((word) => OWNING.has(word) || word === 'slo')
  return after.slice(2, LEAD_WORDS + 1).includes('have')
}

/** Whether the words around a target say that somebody has it. "Lower your SLO to" and "a better one is" don't. */
function isStatedTarget(before: readonly string[], after: readonly string[]): boolean {
  const nearWords = before.slice(-LEAD_WORDS)
  const previous = nearWords.at(-1) ?? ''
  if (OWNING.has(previous) || hasOwner(before, after) || IS_SHARE.test(after.join(' '))) return true
  if (['to', 'be'].includes(previous) || COMPARING.has(previous) || before.includes('set')) return false
  if (nearWords.some((word) => ADVISING.has(word))) return false
  return nearWords.some((word) => OWNING.has(word) || STATING.has(word))
}

/** Whether a target is compared or judged, as in "below 99.9%" and "99.9% leaves 43 minutes". */
const isWeighed = (before: readonly string[], [next = '']: readonly string[]): boolean =>
  COMPARING.has(before.at(-1) ?? '') || JUDGING.has(next) || before.join(' ') === 'at'

/** All that stands before a textbook's target in its clause, as in "with an SLO of 99.9%". None of these names a service. */
const GENERIC = wordSet(
  'a an with for on at under take example slo sla target objective availability uptime of typical',
)
/** Right before a target, these make it an example. The last is from "e.g.". */
const LIKENING = wordSet('like such say example g')

function isTextbookTarget(before: readonly string[]): boolean {
  const isGeneric = before.some((word) => word === 'a' || word === 'an') && before.every((word) => GENERIC.has(word))
  return isGeneric || LIKENING.has(before.findLast((word) => word !== 'as') ?? '')
}

/**
 * The usual targets that a text recommends, compares with or gives as an example, and nowhere states as a fact.
 * @param marked those that the model wrote "as target", which is the only way to tell outside English
 */
export function weighedTargets(text: string, marked: readonly string[]): string[] {
  const mentions = text.split(/[.,:!?;](?:\s|$)|\n/).flatMap((clause) => {
    // "99.9%, because…" answers "which one would you pick?".
    const isPick = text.startsWith(`${clause}, because`) && !clause.includes(' ')
    const advises = isPick || letterWords(clause).some((word) => ADVISING.has(word))
    return scan(clause).flatMap(({ kind, value, from, to }) => {
      // A bare number such as "99.9" may be a target without its percent sign.
      const mayBeTarget = ['percent', 'nines'].includes(kind) || (kind === 'number' && value > 99)
      if (!mayBeTarget) return []
      const before = letterWords(clause.slice(0, from).split('%').at(-1) ?? '')
      const after = letterWords(clause.slice(to))
      const target = Number((kind === 'number' ? value : value * 100).toFixed(6))
      const isAdvice = advises || isWeighed(before, after) || isTextbookTarget(before)
      return { target, isAdvice, isFact: isStatedTarget(before, after) }
    })
  })
  return [...Map.groupBy(mentions, ({ target }) => target)].flatMap(([target, uses]) => {
    const isAdvised = marked.includes(`${target}%`) || uses.some(({ isAdvice }) => isAdvice)
    return isUsualTarget(String(target)) && isAdvised && !uses.some(({ isFact }) => isFact) ? `${target}%` : []
  })
}

const SUPPOSING = wordSet('if assuming suppose supposing')
/** As in "each 10% that failed". */
const EACH = wordSet('each every')
/** What may stand between such a word and its share, as in "if it was only 10%". */
const FILLING = wordSet('it that was were is had been hit only just about around roughly even')

/** The shares that a text only supposes, as in "if 10% failed". Nobody takes those for facts, and a sum may use them. */
export function supposedShares(text: string): string[] {
  const isSupposed = ({ from, to }: ScannedValue): boolean => {
    const lead = letterWords(text.slice(Math.max(0, from - 60), from)).findLast((word) => !FILLING.has(word))
    return (SUPPOSING.has(lead ?? '') || EACH.has(lead ?? '')) && !speaksOfBudget(text.slice(to, to + 22))
  }
  const shares = scan(text).filter(({ kind, value }) => kind === 'percent' && value < 0.99)
  return [...Map.groupBy(shares, (share) => share.text)].flatMap(([share, all]) =>
    all.every(isSupposed) ? share : [],
  )
}

const isCondition = (word: string): boolean => SUPPOSING.has(word) || word === 'unless'

/** "100%" if a text only has it in conditions, as in "if everything failed, it counts at 100%". That's no claim, even in a draft. */
export function supposedFullShare(text: string): string[] {
  const mentions = text.split(/[.!?](?:\s|$)|\n/).flatMap((sentence) =>
    [...sentence.matchAll(/(?<![\d.,])100 ?%/g)].map(({ index }) => {
      const before = sentence.slice(0, index)
      const after = sentence.slice(index)
      const clause = letterWords(`${before.split(/[,;:]/).at(-1)} ${after.split(/[,;:]/)[0]}`)
      const isSupposed =
        letterWords(before).some(isCondition) ||
        clause.some((word) => isCondition(word) || ['would', 'even'].includes(word))
      return isSupposed && !/^100 ?% of (?:\S+ ){0,3}budget/.test(after)
    }),
  )
  return mentions.length > 0 && mentions.every(Boolean) ? ['100%'] : []
}
