// Reads a typed /budget line whose outages are written in words, by the rules for outages.

import { budgetCall, type Call, defined } from '../../../core/call.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { findMistypedValue } from '../../../core/grammar/typos.ts'
import { cut, hasQuestionMark } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { CAUSE, phrasesIn } from '../../../values/outage/clauses.ts'
import { outagesText } from '../../../values/outage/print.ts'
import { doubtText, readReport } from '../../../values/outage/report.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import type { Outage, OutageReport } from '../../../values/outage/types.ts'
import { unclearNumberIn } from '../../../values/outage/unclear-number.ts'
import { unclearTimeIn } from '../../../values/outage/unclear-word.ts'
import { foreignWords, isCommonWord } from '../../../values/outage/vocabulary.ts'
import { periodIn } from '../../../values/periods/period.ts'
import { lengthAsTyped } from '../../../values/time.ts'
import type { Clock, ScannedValue } from '../../../values/types.ts'
import { blankOut, isShare, isTimed, valuesIn } from '../../../values/values.ts'

/** With these, a message with an outage asks for more than what it leaves of the budget. */
const OTHER_QUESTION =
  /\b(?:(?<!status |login |home |web )page[ds]?|paging|alert\w*|burn(?:ing)? rate|what burn|will it last|(?:\d ?%|half|third|quarter|fifth) (?:used|spent|gone|left|of (?:\w+ ){0,2}budget)|(?:of|min|minutes) budget left|how (?:fast|quickly)|run out|how often|how many (?:\S+ ){0,3}(?:incidents|outages|times)|(?:longer|shorter) than|credits?|refund|mt(?:tr|bf|td|ta))\b/i

/** Whether a text asks for more than the budget left, such as a burn rate or paging. An aside such as "paged after 4 minutes" doesn't. */
export function asksForMore(text: string, { roles }: Pick<OutageReport, 'roles'>): boolean {
  const asides = roles.flatMap(({ role, value }) => (role === 'aside' ? value.from : []))
  const asidePhrases = phrasesIn(text).filter(
    ({ from, to }) => asides.some((at) => from <= at && at < to) && !hasQuestionMark(text.slice(from, to)),
  )
  return OTHER_QUESTION.test(blankOut(text, asidePhrases))
}

const LONGEST_LABEL = 75

/** Asks what to count, and offers the outages that were read. */
export const unplacedIn = (doubts: readonly string[], outages: readonly Outage[], call: Call): Refusal =>
  new Refusal('which', `${doubtText(doubts)} What should I count?`, '/budget 99.9 30d 47m').offering(
    outages[0] ? [{ label: cut(`Count ${outagesText(outages)}`, LONGEST_LABEL), call }] : [],
    { call },
  )

/** So long a length is rather a window than an outage. */
export const isSloWindow = ({ kind, value }: ScannedValue): boolean => kind === 'length' && value >= 7 * 86_400

/** The values of a text that its report has found no place for, and that may change the downtime. */
function unplacedValues(text: string, { outages, doubts, roles }: OutageReport): string[] {
  // The options would add up every length of a story, and even take the window for an outage.
  const isStory = TROUBLE.test(text) && foreignWords(text).some((word) => !isCommonWord(word))
  const isUnplaced = (value: ScannedValue): boolean => {
    if (value.kind === 'period' || (value.kind === 'length' && Number.isNaN(value.value))) return true
    const isDoubtful = outages.length > 0 && (isTimed(value) || isShare(value)) && doubts.includes(value.text)
    return isDoubtful && (isStory || (isSloWindow(value) && /\d/.test(value.text)))
  }
  return roles.flatMap(({ value }) => (isUnplaced(value) ? value.text : []))
}

/**
 * Reads a target, a window and an outage in words: "99.9 30d down for an hour and a quarter". Returns its call or a question back, or
 * undefined to leave the line to the options.
 */
export function budgetOfLine(values: string, clock: Clock): Candidate | undefined {
  const [, target, window, rest = ''] = /^(?:left )?(9\d(?:\.\d+)?%?) (\d+[dw]),? (.+)$/.exec(values) ?? []
  const hasWords = /\p{L}{3}|,|\d\.\d\d to/u.test(rest)
  const hasOptions = /[=;]|[a-z]:\S|\b(?:burn\w*|left|used|spent|window|exclud\w+|without)\b/i.test(rest)
  if (target === undefined || !hasWords || hasOptions || unclearTimeIn(rest)) return undefined
  const report = readReport(rest, clock)
  if (asksForMore(rest, report)) return undefined
  const unplaced = unplacedValues(rest, report)
  const raw = defined({ target, window, outages: outagesText(report.outages) })
  if (unplaced[0]) return questionCandidate(unplacedIn(unplaced, report.outages, budgetCall('left', raw)))
  if (periodIn(rest)) return undefined
  // A slip in a number, or a word that is only left over, is for the options to point out.
  if (findMistypedValue(rest, blankOut(rest, valuesIn(rest)), false)) return undefined
  // The report's note holds the words that are left over. They're fine if they tell of trouble or its cause.
  const explainsWords = report.note === '' || report.aside.length > 0 || TROUBLE.test(rest) || CAUSE.test(report.note)
  return explainsWords && !unclearNumberIn(rest) ? budgetOf(report, target, window) : undefined
}

/** The call of /budget for a report's outages. Undefined if it has none, or leaves any doubt about them. */
export function budgetOf(
  { outages, doubts, problem, aside, plannedSeconds }: OutageReport,
  target: string,
  window?: string,
): Candidate | undefined {
  if (!outages[0] || doubts[0] || problem) return undefined
  if (outages.some(({ running, written }) => running && written)) return undefined
  const planned = outages.filter((outage) => outage.planned)
  const counted = outages.filter((outage) => !outage.planned)
  const raw = defined({
    target,
    window,
    outages: outagesText(counted),
    excluded: plannedSeconds ? lengthAsTyped(plannedSeconds) : outagesText(planned),
  })
  return { call: budgetCall('left', raw), unread: aside }
}
