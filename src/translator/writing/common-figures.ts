// The figures that a language model may use without a source: the calendar's, small counts, and a usual target that it recommends.

import { wordSet } from '../../values/scan/chat-words.ts'
import { scan } from '../../values/scan/scan.ts'

/**
 * Numbers up to this one appear in any material, as the numbers of lines and phases. Written as words, they usually
 * count things that the material lists.
 */
export const SMALL = 12

const WINDOW_DAYS = [7, 28, 30, 31, 90, 365, 365.25]
/** A day and each window in days, hours, minutes and seconds, then the weeks of a year, an average month, and the steps of bytes. */
const CONVERSIONS = new Set([
  ...[1, ...WINDOW_DAYS].flatMap((days) => [1, 24, 1440, 86_400].map((each) => days * each)),
  ...[52, 30.4, 30.44, 730, 43_800, 1024, 1e6, 1e9],
])

/** Whether a sum may multiply or divide by this without a source. */
export function isCommonFactor(operand: string): boolean {
  const value = Number(operand.replaceAll(',', ''))
  return (
    CONVERSIONS.has(value) || (Number.isInteger(value) && value <= SMALL) || ['1s', '1h', '24h', '1d'].includes(operand)
  )
}

/** Nobody takes one of these for the length of an outage. */
export const isWindowLength = (seconds: number): boolean => WINDOW_DAYS.includes(seconds / 86_400)

const USUAL_TARGETS = ['99', '99.5', '99.9', '99.95', '99.99', '99.995', '99.999', '99.9999']

export const isUsualTarget = (percent: string): boolean => USUAL_TARGETS.includes(String(Number(percent)))

const ADVISING =
  wordSet(`would d should could recommend suggest propose promise offer commit aim try pick choose consider start go
  instead safer better realistic sensible allows`)
const OWNING = wordSet('your our their its s current today')
const STATING = wordSet('is are re was were has have had ve been')
/** "Your SLO of 99.5%" has its owner this many words before the figure. */
const LEAD_WORDS = 3

const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+/gu) ?? []

/** Whether the words before a target say that somebody has it. "Lower your SLO to" and "a better one is" don't. */
function isStated(before: string): boolean {
  const all = wordsIn(before.split('%').at(-1) ?? '')
  const lead = all.slice(-LEAD_WORDS)
  if (OWNING.has(lead.at(-1) ?? '')) return true
  if (['to', 'be'].includes(lead.at(-1) ?? '') || lead.some((word) => ADVISING.has(word))) return false
  return lead.some((word) => OWNING.has(word) || STATING.has(word))
}

/** The usual targets that a text recommends, and nowhere states as a fact. It only knows English, so any other stays unchecked. */
export function recommendedTargets(text: string): string[] {
  const mentions = text.split(/[.,:!?;](?:\s|$)|\n/).flatMap((clause) =>
    scan(clause)
      .filter(({ kind }) => ['percent', 'nines', 'number'].includes(kind))
      .map(({ kind, value, from }) => ({
        target: (kind === 'number' ? value : value * 100).toFixed(6),
        isFact: isStated(clause.slice(0, from)),
        // "99.9%, because…" answers "which one would you pick?".
        isAdvice:
          (text.startsWith(`${clause}, because`) && !clause.includes(' ')) ||
          wordsIn(clause).some((word) => ADVISING.has(word)),
      })),
  )
  return [...Map.groupBy(mentions, ({ target }) => target)].flatMap(([target, all]) =>
    isUsualTarget(target) && all.some(({ isAdvice }) => isAdvice) && !all.some(({ isFact }) => isFact)
      ? `${target}%`
      : [],
  )
}
