// Finds the figure that somebody wants checked: "is 60.48s the right weekly downtime for 99.99%?". It has no part in the calculation,
// and is held against the answer.

import type { ClaimedFigure } from '../../core/grammar/candidate.ts'
import type { Question, QuestionType } from '../../core/question.ts'
import { roundingOf } from '../../features/budgets/replies/claims.ts'
import type { ScannedValue } from '../../values/types.ts'
import { isPercent, percentOf, saysNothingSpent, wordsAround } from './parts.ts'

/** Asks whether something is so. A number that is only left over beside "says" may be about anything. */
export const CHECKS =
  /\b(?:right|correct|true|accurate|yes|really|check)\W*\?|\b(?:is|are|was) (?:\S*[^\s.?!] ){0,6}(?:right|correct|true|accurate|really|wrong|off(?=\W*$))\b(?! now)|\bwho['’]?s right|\b(?:confirm|verify|(?:sanity|double)[- ]check|check my|I (?:get|got|make it|calculated|doubt))\b|\bam I right\b|\bisn['’]t it\b|^\W*(?:is|does) 9\d|^\W*9\d\S* (?:is|=) [^.,]*\?$|\breally\W*$|\bshould it (?:show|say|be)\b/i
/** To these, "yes" could mean either. */
const DOUBTS = /\b(?:wrong|off|doubt|mistake|who|which|what|how)\b|n['’]t\b(?! it\b)/i

type Figure = 'length' | 'availability' | 'share' | 'number' | 'money'

/** The field of the answer that a figure of each kind is held against. */
const FIELDS: Readonly<Partial<Record<QuestionType, Partial<Record<Figure, string>>>>> = {
  allowed: { length: 'budgetSeconds', number: 'budgetEvents' },
  had: { availability: 'availability' },
  together: { availability: 'availability' },
  mend: { availability: 'availability', length: 'mttrSeconds' },
  burn: { number: 'burnRate' },
  runout: { length: 'exhaustsInSeconds' },
  credit: { share: 'creditRatio', money: 'credit' },
}

/** The kind of figure that a number is. A high percentage is an availability, if the question's answer has one. */
function figureOf(quantity: ScannedValue, wanted: QuestionType): Figure | undefined {
  const { kind, value } = quantity
  if (kind === 'length' || kind === 'money') return kind
  const isHigh = isPercent(quantity) ? value >= 0.5 : kind === 'number' && value >= 90 && value <= 100
  if (isHigh && FIELDS[wanted]?.availability) return 'availability'
  if (isPercent(quantity)) return 'share'
  return kind === 'number' || kind === 'times' ? 'number' : undefined
}

/** The field of a budget's answer that a claimed figure is held against. It has several of one kind, so the words must say which. */
function budgetField(figure: Figure, words: string, isUntouched: boolean): string | undefined {
  if (isUntouched) return FIELDS.allowed?.[figure]
  const isOfRest = /\b(?:left|leaves|remain)/i.test(words)
  if (isOfRest && figure === 'share') return 'remainingRatio'
  if (isOfRest && figure === 'length') return 'remainingSeconds'
  const isOfSpent = /\b(?:used|spent|burn|consumed|gone|of (?:the|our) budget)/i.test(words)
  return isOfSpent && figure === 'share' ? 'spentRatio' : undefined
}

/** The figures to check, such as the 43 minutes of "is 43 minutes right for 99.9?". `leftOut` has the numbers that the sum doesn't use. */
export function claimsIn(
  text: string,
  { wanted, facts }: Question,
  leftOut: readonly ScannedValue[],
): ClaimedFigure[] {
  return leftOut.flatMap((number): ClaimedFigure | [] => {
    const figure = figureOf(number, wanted)
    // "Parts at 99.9 and 99.95, do we make 99.9?"
    const isGoal = figure === 'availability' && percentOf(number) === facts.target
    if (!figure || !(isGoal || CHECKS.test(text)) || !(number.value > 0)) return []
    const words = wordsAround(text, number, /[,;:]|\. /)
    const field = wanted === 'budget' ? budgetField(figure, words, saysNothingSpent(facts)) : FIELDS[wanted]?.[figure]
    if (field === undefined) return []
    const value = figure === 'availability' ? percentOf(number) / 100 : number.value
    const checking = DOUBTS.test(text) ? 'open' : 'yes or no'
    return {
      text: number.text,
      field,
      value,
      rounding: value * roundingOf(number.text),
      asks: isGoal ? 'goal' : checking,
    }
  })
}
