// Plain words that ask for a number of the incident under review: how long, how soon, what availability, and whether it would have paged.

import { type Raw, sloCall } from '../../declarations/call.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import type { Message } from '../../declarations/message.ts'
import { isOnLedger, isReview } from '../../declarations/thread.ts'
import { BUDGET_MEASURES } from '../../features/review/questions/measure-budget.ts'
import { worstMonthOptions } from '../../features/review/questions/measure-calls.ts'
import { loadReview, threadReview } from '../../features/review/record/load.ts'
import { hasOutage } from '../../features/review/record/review.ts'
import { pointerIn } from '../../values/pointer.ts'
import { keywords } from '../../values/review/keywords.ts'
import { words } from '../../values/scan/words.ts'
import { zoneNamed } from '../../values/time-zones.ts'
import { zoneIn } from '../../values/timeline/stamps.ts'
import { isShare, isTimed, typedTarget } from '../../values/values.ts'
import type { Intent, Rule } from '../intent.ts'
import { isOtherService, isSameSlo } from '../slo/subject.ts'
import { wouldCall } from '../slo/what-if.ts'
import { isAboutOther, pointedAt, strangeIn, whichIn } from './asked.ts'
import { hasCue } from './cues.ts'
import { wantOf } from './wants.ts'

const WHOLE =
  /^(?:\W*\b(?:it|that|this|the|whole|thing|all|total|in|we|us|outage|incident|impact|downtime|theservice|first|second|third|one|actually|really)\b)*\W*$/i

const MOMENT_WORDS: readonly (readonly [RegExp, Raw])[] = [
  [/\b(?:tta|ack\w*|respon\w+|react\w*)\b/i, { from: 'detected', to: 'acknowledged' }],
  [/\b(?:cause|diagnos\w+|identif\w+)\b/i, { to: 'cause' }],
  [
    /\b(?:ttd|detect\w*|(?:un)?notic\w+|undetected|blind|f[io]u?nd out|spot\w*|reali[sz]\w+|kn[eo]w(?:ing)?|in the dark|oblivious|unaware|catch|paged?|alert\w*)\b/i,
    { to: 'detected' },
  ],
]

const OF_A_LENGTH = new Set(
  keywords(
    'wall clock mins elapsed together combined unweighted altogether sum summing gives revised remind feel drag run finish total reviewing cool visitors',
  ),
)

/** The options of `measure` for a question about a length of time. */
export function lengthAsked(question: string): Raw | undefined {
  const said = question.replace(/[?.!]+$/, '')
  const both =
    /\b(?:between (?<from>.+?) and|from (?<from>.+?) (?:to|until|till?)|(?<from>page|alert|detection|^(?!.*\b(?:how|what|why|time|is \d+)\b.* to )[\w ]{3,30}?) to(?! fire| go| come)) (?<to>.+)|\bafter (?<from>.+?) (?:did|was|were|until|before) (?<to>.+)|\b(?:to|did|was|were|until) (?<to>.+?) (?:after|once) (?<from>.+)|\bbefore (?<to>.+?) (?:did|was) (?<from>.+)/i.exec(
      said,
    )?.groups
  if (both?.from && both.to)
    return {
      what: 'between',
      from: both.from,
      to: both.to.replace(/^(?:(?:still |we |it )*down|it go on|it last|finish)$/, 'end'),
    }
  const moment = MOMENT_WORDS.find(([words]) => words.test(said.replace(/status page/i, '')))?.[1]
  if (moment) return { what: 'between', ...moment }
  const to = /\b(?:until|till|before|take(?: \w+)? (?:to|for)|(?:long|time) to|(?:quickly|fast|soon) did) (.+)/i.exec(
    said,
  )?.[1]
  if (to) return { what: 'between', to }
  const step =
    /\b(?:did (?<step>.+?) (?:take|run)|(?:spen[dt]|burn|lose|lost|waste)\w* (?:on |to )?(?<step>.+)|long was (?<step>the \w+)$)/i.exec(
      said,
    )?.groups?.step
  if (step && !WHOLE.test(step)) return { what: 'step', to: step }
  if (/\b(?:gap|between)\b/i.test(said))
    return { what: 'between', from: 'the end of the first', to: 'the start of the second' }
  // "How long was the replica lag?" isn't about the outage.
  const isOutage =
    strangeIn(said.split(/[,:] /).find((part) => hasCue(part, 'long')) ?? said, OF_A_LENGTH).length === 0 ||
    /\b(?:affected|impacted|unable|locked out|without|suffer\w*|couldn't)\b/i.test(said)
  return isOutage && !/\b(?:will|previous)\b/i.test(said) ? { what: 'length' } : undefined
}

/** Undefined if it points at an incident that isn't under review. */
async function measureCall(
  message: Message,
  readerContext: ReaderContext,
  raw: Readonly<Record<string, string | undefined>>,
): Promise<Candidate | undefined> {
  const which = whichIn(message, readerContext)
  const review = await threadReview(readerContext.context)
  const pointed =
    which.incident === undefined && review.incidents.length > 1 ? pointedAt(message.masked, review) : undefined
  if (pointed === null && pointerIn(message.masked).ordinal !== undefined) return undefined
  const nth = pointed ? String(review.incidents.indexOf(pointed) + 1) : undefined
  return { call: sloCall('measure', { ...which, nth, ...raw }) }
}

const isOfSubject = (message: Message, readerContext: ReaderContext): boolean =>
  !isAboutOther(message) &&
  (isSameSlo(message.names[0], readerContext.thread.subject?.slo, readerContext) ||
    isOtherService(message.names[0], readerContext)) &&
  !message.values.some(
    ({ kind, text, to }) =>
      ['range', 'rate', 'bytes', 'bandwidth'].includes(kind) ||
      // "Why did it take 8 minutes to page?" only repeats what the timeline says.
      (kind === 'length' &&
        !hasCue(message.masked, 'compares') &&
        /\d ?(?:m|h|s)/i.test(text) &&
        !/^ to (?:detect|notice|page)/i.test(message.text.slice(to))),
  )

export const TIMES: Intent = {
  name: 'a time of the incident',
  stage: 'label',
  catches: '/slo set api 99.9 || log yesterday 14:02-14:49 UTC || how long was it?',
  leaves: '/slo set api 99.9 || log yesterday 14:02-14:49 UTC || how long can we still be down?',
  async propose(message, readerContext) {
    const { thread } = readerContext
    const isTimedOutage = thread.subject?.told.some(({ from }) => from !== undefined)
    if (!(isReview(thread) || isTimedOutage) || message.mood === 'hypothetical' || !isOfSubject(message, readerContext))
      return undefined
    const want = wantOf(message)
    const hasClock =
      message.values.some(({ kind }) => kind === 'time') &&
      !/\b(?:from|between|until|after)\b.*\?|^how/i.test(message.unquotedText)
    if (
      message.period ||
      message.targets.length > 0 ||
      hasClock ||
      /\b(?:change|correct|update|set|move)\b/i.test(message.unquotedText)
    )
      return undefined
    const { masked } = message
    const question = masked.split(/(?<=[.?!]) /).find((each) => hasCue(each, 'long') || hasCue(each, 'when')) ?? masked
    const asked = (want === 'length' || want === 'metrics') && lengthAsked(question)
    if (want === 'metrics' && !(asked && asked.from === 'detection')) {
      const isOurMean =
        /\bour mttr\b/i.test(masked) &&
        !/\b(?:this|here|that|mttd)\b/i.test(masked) &&
        thread.subject?.told.length === 0
      return isOurMean ? undefined : measureCall(message, readerContext, { what: 'metrics' })
    }
    const isCounted = readerContext.slos.some(({ name, indicator }) => name === thread.subject?.slo && indicator)
    if (want === 'extent' || (want === 'count' && isCounted))
      return measureCall(message, readerContext, { what: 'extent' })
    if (asked && !readerContext.context.library.asksMeaning(message.unquotedText))
      return measureCall(message, readerContext, asked)
    const moment = want === 'when' && (/\b(?:did|was|were) ([^?]+)/i.exec(question)?.[1] ?? question)
    if (!moment) return undefined
    // "When was that?" names no event, so it asks about the incident itself.
    if (words(moment).every((word) => ['it', 'that', 'this', 'happen'].includes(word)))
      return measureCall(message, readerContext, { what: 'when', to: 'start' })
    const zone = zoneNamed(zoneIn(moment) ?? '')
    return measureCall(message, readerContext, { what: 'when', to: moment.replace(/ in \S+(?: time)?$/, ''), zone })
  },
}

export const OF_THE_BUDGET: Intent = {
  name: "the incident's cost, availability, breach or page",
  stage: 'label',
  catches: '/slo set api 99.9 || log 20 minutes || did we breach 99.95 this calendar month?',
  leaves: "/slo set api 99.9 || log 20 minutes || what's left?",
  propose(message, readerContext) {
    const { unquotedText, targets, values } = message
    const { thread } = readerContext
    if (!isReview(thread) || !hasOutage(thread.subject) || !isOfSubject(message, readerContext) || targets.length > 1)
      return undefined
    const target = targets[0] && typedTarget(targets[0])
    const want = wantOf(message)
    const hasShare = values.some((each) => isShare(each) && each.from !== targets[0]?.from)
    if (want === 'paged' && !hasShare && !/\bif\b|\b(?:alert|alarm) on\b/i.test(unquotedText))
      return measureCall(message, readerContext, { what: 'paged', target })
    const measure = BUDGET_MEASURES.find((each) => each === want)
    if (!measure || asksMoreThanMeasure(message, measure, readerContext)) return undefined
    // Without a saved SLO, the budget that is left already says what share was used.
    if (!isOnLedger(thread.subject) && (measure === 'cost' || measure === 'used'))
      return thread.scenario || message.period ? undefined : measureCall(message, readerContext, { what: 'left' })
    if (refersToWhatIf(message, readerContext)) return whatIfAsAvailability(message, readerContext)
    const what = isNegated(measure, unquotedText) ? 'verdict' : measure
    return measureCall(message, readerContext, { what, target, period: periodAsked(message, measure) })
  },
}

type BudgetMeasure = (typeof BUDGET_MEASURES)[number]

/** Whether the message has a condition, a value or a word that the measure would ignore. */
function asksMoreThanMeasure(
  message: Message,
  measure: BudgetMeasure,
  { thread: { subject } }: ReaderContext,
): boolean {
  const { unquotedText, mood, targets, values } = message
  const isWhatIf = mood === 'hypothetical' && !/\b(?:if|assuming) (?:nothing|no more|there)\b/i.test(unquotedText)
  if (isWhatIf && measure !== 'again') return true
  const hasOtherValue = values.some(
    (each) =>
      ((isShare(each) && !/weighted/i.test(unquotedText)) || each.kind === 'time') && each.from !== targets[0]?.from,
  )
  if (hasOtherValue || /\b(?:(?<!I )need|zones?|high availability|cap|save|remember)\b/i.test(unquotedText)) return true
  // A thread without a saved SLO keeps a new target, which a measure wouldn't do.
  if (!isOnLedger(subject) && targets[0] && !hasCue(unquotedText, 'breach') && measure !== 'availability') return true
  if (measure === 'compare') return (subject?.incidents.length ?? 0) + (subject?.told.length ?? 0) < 2
  return measure === 'availability' && /\bduring\b/i.test(unquotedText)
}

/** Right after a what-if, "what's that as availability?" is about the what-if. */
const refersToWhatIf = ({ unquotedText }: Message, { thread: { scenario, answered } }: ReaderContext): boolean =>
  scenario !== undefined &&
  answered === 'error-budget' &&
  /\b(?:that|then)\b(?! (?:month|quarter))/i.test(unquotedText.replace(/^\W*then\b/i, ''))

function whatIfAsAvailability({ targets }: Message, readerContext: ReaderContext): Candidate | undefined {
  const { subject, scenario = {} } = readerContext.thread
  if (!isOnLedger(subject) || targets[0]) return undefined
  return { call: wouldCall(subject?.slo, scenario, readerContext, { uptime: 'yes' }) }
}

/** A yes or no to "didn't we breach it?" could be taken either way. */
const isNegated = (measure: BudgetMeasure, text: string): boolean =>
  (measure === 'breach' && /\b(?:avoid|escape|not|non|out of)\b|n't\b/i.test(text)) ||
  (measure === 'met' && /\b(?:not|non|out of)\b|n't\b/i.test(text))

/** A month by its name, a calendar window, any other period, or the day of an availability, in that order. */
function periodAsked(message: Message, measure: BudgetMeasure): string | undefined {
  const { unquotedText, values } = message
  const named = values
    .find(({ kind, text }) => kind === 'period' && !/month|quarter|year|week/i.test(text.replace(/^month of/i, '')))
    ?.text.replace(/^month of /i, '')
  const calendar = /(?<!last )\bcalendar (month|quarter|year)\b/i.exec(unquotedText)?.[1]?.toLowerCase()
  // In "Monday's outage", the day only says which incident is meant.
  const day = values.find(
    ({ kind, text, to }) =>
      kind === 'day' && !/'s$/.test(text) && !/^'s|^ (?:outage|incident)/.test(message.text.slice(to)),
  )
  return named ?? calendar ?? message.period ?? (measure === 'availability' ? day?.text : undefined)
}

export const STANDING: Intent = {
  name: 'where the budget under review stands',
  stage: 'ledger',
  catches: '/slo set api 99.9 || log 20 minutes || is the friday launch still on or not',
  leaves: '/slo set api 99.9 || log 20 minutes || the friday launch is still on',
  propose(message, readerContext) {
    const { subject } = readerContext.thread
    const want = subject && wantOf(message)
    const hasNumbers =
      message.targets[0] || message.values.some((each) => isShare(each) || /\d ?(?:m|h)/i.test(each.text))
    if (!subject || hasNumbers || message.mood === 'hypothetical' || isAboutOther(message)) return undefined
    const isAsked = want === 'left' ? !message.period : want === 'deploy' && isOnLedger(subject)
    // Right after a what-if, "how much of the budget is that?" goes on with it.
    if (
      !isAsked ||
      !isReview(readerContext.thread) ||
      !hasOutage(subject) ||
      (readerContext.thread.scenario && /\bthat\b/i.test(message.unquotedText))
    )
      return undefined
    return isOfSubject(message, readerContext) ? { call: sloCall('measure', { what: want }) } : undefined
  },
}

export const CREDIT: Rule = {
  name: "an SLA's credit is for the month of the incident",
  after: ['guess'],
  catches: '/slo set api 99.9 || log 50 minutes || we owe 10% credit below 99.9 and 25% below 99, which is it?',
  leaves: '/slo set api 99.9 || log 50 minutes || what sla credit for 3 hours of downtime?',
  async apply({ call, ask }, { values, period }, { thread: { subject, question }, context }) {
    if (
      ask ||
      call.form !== 'sla-credit' ||
      call.raw.availability ||
      !subject ||
      !isReview({ subject }) ||
      !hasOutage(subject)
    )
      return undefined
    if (values.some((each) => isTimed(each) && /\d/.test(each.text)) || /quarter|year|last/.test(period ?? ''))
      return undefined
    return {
      call: {
        ...call,
        raw: { ...call.raw, ...(await worstMonthOptions(await loadReview(subject, context), context)) },
      },
      carried: ["all downtime in the incident's month, weighted by its share"],
      next: { subject, ...(question && { question }) },
    }
  },
}
