// Takes a thread's last availability on: "how much downtime is that a month?", "in nines?", "does that meet 99.9?".

import { availabilityCall, type Call, type Raw } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { LastResult } from '../../../core/thread.ts'
import { readExpression } from '../../../features/budgets/availability/system.ts'
import { leavesOf } from '../../../features/budgets/math/system-edits.ts'
import { windowAsTyped } from '../../../features/slos/objective.ts'
import { ITS_LINE, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { hasAnyOf, stem, terms, words } from '../../../lib/search/words.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { blankOut } from '../../../values/values.ts'
import type { Intent } from '../intent.ts'
import { speechIn } from '../models/speech.ts'
import { asksToExplain, LONGEST_FOLLOW_UP, lastResult, numbersIn, percentIn } from './last.ts'
import { partsNamed } from './part-names.ts'

const POINTERS = words('that thats it this those')
/** The words for what is wanted of an availability. */
const WANTS = {
  nines: words('nines 9s'),
  budget: words('budget'),
  downtime: words('downtime down outage offline unavailable unavailability seconds minutes mins hours days'),
}
/** A figure after one of these is what the whole should reach. */
export const REACHES = words(
  `meet meets hit hits reach reaches achieve promise offer guarantee commit sell support satisfy clear clears beat beats miss misses
  enough within above below under against compare compared vs versus than short`,
)
export const TARGET_NAMES = words('slo sla target goal objective')
const FRAMING = terms(
  `time long error allow allowed availability uptime translate convert equal amount come expect roughly total overall system setup look leave
  left spend eat burn fit ok okay fine safe customers period put whats thats real actual worth`,
)
const KNOWN = new Set([...Object.values(WANTS).flat(), ...REACHES, ...TARGET_NAMES].map(stem).concat(FRAMING))
/** With these it's a question for another calculator: what each part needs, or how many copies. */
const OF_PARTS = words('each every copies replicas nodes dependencies mttr mtbf credit page alert rate')
/** Unless they point at the result, these ask what really happened. */
const OF_THE_PAST = words('did had was were been left remaining far')
const MOST_UNKNOWN = 2
/** "How much does that leave?" asks for a budget without naming it. */
const LEAVES = words('leave leaves left remaining allow allows allowed spend eat burn')

const DAY = 86_400

/** Whether a value is a period to convert to, such as "a month" or "per hour". "20 minutes" is an outage instead. */
const isWindow = ({ kind, value, text }: ScannedValue): boolean =>
  kind === 'period' || (kind === 'length' && (value >= 7 * DAY || (value >= 3600 && !/\d/.test(text))))

/** A period as the option `window` takes it, such as "30d" or "1h". */
function windowOption({ kind, value, text }: ScannedValue): string {
  if (kind === 'period') return text
  return value % DAY === 0 ? `${value / DAY}d` : `${value / 3600}h`
}

/** A text's values and words, if it has nothing but what a question on an availability has. */
interface ConversionQuestion {
  readonly wordList: readonly string[]
  /** It has a word such as "that". */
  readonly points: boolean
  readonly show: string | undefined
  readonly period: Raw
  readonly target: number | undefined
  readonly hasUnknownWords: boolean
}

/** Takes apart a question such as "how much downtime is that a month?". Undefined if it has other values or words. */
function parseConversion(text: string): ConversionQuestion | undefined {
  const values = numbersIn(text)
  const [window, otherWindow] = values.filter(isWindow)
  const [figure, otherFigure] = values.filter((each) => !isWindow(each))
  const target = figure && percentIn(figure)
  if (otherWindow || otherFigure || (figure && !target)) return undefined
  const wordList = words(blankOut(text, values))
  const points = hasAnyOf(wordList, POINTERS)
  const unknown = terms(wordList.join(' ')).filter((each) => !KNOWN.has(each))
  const isOfOther = hasAnyOf(wordList, OF_PARTS) || (!points && hasAnyOf(wordList, OF_THE_PAST))
  // Unknown words are only tolerated if a word such as "that", or a target, ties the question to the last result.
  const mostUnknown = points || target ? MOST_UNKNOWN : 0
  if (isOfOther || unknown.length > mostUnknown) return undefined
  const show = Object.entries(WANTS).find(([, list]) => hasAnyOf(wordList, list))?.[0]
  // "Per working day" is a period that wasn't read.
  if (!window && wordList.includes('per')) return undefined
  const period = window ? { window: windowOption(window) } : {}
  return { wordList, points, show, period, target, hasUnknownWords: unknown.length > 0 }
}

/** Whether a question compares the last availability with a figure. "Does that meet 99.9?" does, and "what does 99.9 allow?" doesn't. */
function isComparison(
  { wordList, points, show, hasUnknownWords }: ConversionQuestion,
  wasCompared: boolean,
): boolean {
  if (show) return points && (show === 'budget' || hasAnyOf(wordList, [...REACHES, ...TARGET_NAMES]))
  const asksWhether = wordList[0] === 'is' ? points : wordList.includes('we')
  return asksWhether || hasAnyOf(wordList, [...REACHES, ...TARGET_NAMES]) || (wasCompared && !hasUnknownWords)
}

/** What a text wants of an availability, as the options of `/availability convert`. Undefined if it's about something else. */
export function conversionAsked(text: string, { of, target: lastTarget }: Partial<LastResult>): Raw | undefined {
  const asked = parseConversion(text)
  if (!asked) return undefined
  const { wordList, points, show, period, target } = asked
  // What was measured has its own budget, and after a target, another simply replaces it.
  const isNewTarget = target && of === 'estimate' && isComparison(asked, lastTarget !== undefined)
  if (target) return isNewTarget ? { target: `${target}`, ...period } : undefined
  // "How many nines do we need?" asks for advice, not for a conversion.
  if (show === 'nines') return points || !hasAnyOf(wordList, ['need', 'should']) ? { show, ...period } : undefined
  // After an outage, "over the quarter?" spreads the same minutes over another window.
  const asksLength = show ? show === 'downtime' : hasAnyOf(wordList, ['much', 'long']) && !hasAnyOf(wordList, LEAVES)
  if (of === 'measurement') return asksLength && points && period.window ? period : undefined
  if (of === 'target' || !(show ?? period.window)) return undefined
  // The target that the result was compared with still holds, unless only the downtime is asked for.
  if (lastTarget && show !== 'downtime') return { ...period, target: lastTarget }
  return show === 'budget' ? { ...period, show } : period
}

/** Whether a text compares the last result with a target that it doesn't give, as "does that meet our SLO?" does. */
function asksOfOwnTarget(text: string): boolean {
  const wordList = words(text)
  return numbersIn(text).length === 0 && [POINTERS, REACHES, TARGET_NAMES].every((list) => hasAnyOf(wordList, list))
}

/** Compares the result with the thread's target or the only saved SLO, and asks for a target if there's neither. */
function againstOwnTarget(result: LastResult, { thread, slos }: ReaderContext): Candidate {
  const { availability } = result
  const [only, other] = slos
  const stated = result.target || thread.subject?.target?.toString()
  const saved = only && !other && { target: only.target, window: windowAsTyped(only) }
  const call = availabilityCall('convert', { availability, ...(stated ? { target: stated } : saved) })
  if (call.raw.target) return { call }
  return {
    call,
    ask: new Refusal('missing', "What's your SLO?", ITS_LINE, ['99.9', '99.95', '99.99'], 'target'),
    next: { result: { ...result, target: '' } },
  }
}

/** Whether a text names one of the system's parts, as "how much is that for the db?" does. It may then not mean the whole's figure. */
function namesPart(text: string, { system }: LastResult): boolean {
  const whole = system && unlessRefused(() => readExpression(system))
  return !!whole && leavesOf(whole).length > 1 && partsNamed(whole, words(text)).parts.length > 0
}

function askIfWhole(call: Call): Candidate {
  const question =
    'Do you mean the whole system? For one part, give me its figure. To leave a part out, drop it first.'
  const refusal = new Refusal('which', question, '/availability 99.9')
  return { call, ask: refusal.offering([{ label: 'The whole system', call }], { call }) }
}

/** After "api 99.95 and db 99.9 in series", answers "how much downtime is that per month?", but not "what does 99.5 allow per month?". */
export const CONVERT_RESULT: Intent = {
  stage: 'result',
  propose(message, readerContext) {
    const { library } = readerContext.context
    const { unquotedText: text, names, asks } = message
    const speech = speechIn(message)
    const result = lastResult(readerContext.context)
    if (!result || text.length > LONGEST_FOLLOW_UP || names[0] || asksToExplain(message)) return undefined
    // "What is an error budget?" asks for the term, and "what's the error budget?" for the figure.
    const isTerm = library.asksMeaning(text) && !hasAnyOf(words(text), [...POINTERS, 'in', 'then'])
    const isRemark = !asks && words(text).length > 4 && speech.talk > 0.5
    if (isTerm || isRemark) return undefined
    if (result.of === 'estimate' && asksOfOwnTarget(text)) return againstOwnTarget(result, readerContext)
    const raw = conversionAsked(text, result)
    if (!raw) return undefined
    const { availability, of } = result
    if (of === 'target') return { call: availabilityCall('table', { target: availability, ...raw }) }
    const call = availabilityCall('convert', { availability, ...raw })
    return namesPart(text, result) ? askIfWhole(call) : { call }
  },
}
