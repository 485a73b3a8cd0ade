// The call for a what-if in a review.

import type { Call, Raw } from '../../../core/call.ts'
import { defined, sloCall } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { splitIntoPhases } from '../../../imports/flat-incident.ts'
import { ANOTHER } from '../../../sentences/cues.ts'
import { SUPPOSES_ANEW } from '../../../sentences/last-sum.ts'
import { LEAVES_OUT } from '../../../sentences/rules/deciding-words.ts'
import { periodIn } from '../../../values/period.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { namedEventIn } from '../../../values/review/named-event.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import type { ChatValue } from '../../../values/scan/chat-words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { words } from '../../../values/scan/words.ts'
import { clockText } from '../../../values/time-text.ts'
import { blankOut, targetsIn, withoutDenied } from '../../../values/values.ts'
import {
  bestMatches,
  hasSeveralServices,
  isRunning,
  linesOfKind,
  optionsToFindOutage,
  type Review,
} from '../../features/review/reading.ts'
import { inMinutes } from '../../values/slo-answers.ts'
import { deployOf } from '../slo/what-if.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { LIKELY, SURE } from '../tagger/parts.ts'
import { pointedAt } from '../topic/incident.ts'
import { meansEverybody } from './claims.ts'
import { objectiveAsked } from './figures.ts'
import { changeOptions, isAfterWhatIf } from './revise.ts'
import { clockOption, lengthOption, shareOption } from './slot-options.ts'
import type { Tagged } from './tagged.ts'
import { servicesIn } from './tagged.ts'

const COUNTS = ['once', 'twice']

/** How often a repeat has the incident happen in all: "again" is 2, and "twice more" 3. Undefined if the words leave that open. */
function timesOf(text: string): string | undefined {
  const said = words(text)
  if (said.includes('every')) return undefined
  const number = scan(text).find(({ kind, text: word }) => kind === 'number' && word !== 'one')?.value
  const count = number ?? COUNTS.findIndex((word) => said.includes(word)) + 1
  if (count === 0) return said.includes('times') ? undefined : '2'
  return `${count + Number(ANOTHER.test(text))}`
}

function repeatOptions(text: string, on: string | undefined): Raw | undefined {
  const times = timesOf(text)
  // Only one repeat can be placed on a day.
  return times && (!on || times === '2') ? defined({ times, on }) : undefined
}

/** As in "and over 7 days?". */
const MOST_WORDS_BESIDE_OBJECTIVE = 3

function onlyTriesObjective(text: string): boolean {
  const objective = compact([...targetsIn(text), periodIn(text)])
  const rest = blankOut(text, objective)
  const isBare = words(rest).length <= MOST_WORDS_BESIDE_OBJECTIVE && !chatValuesIn(rest)[0] && !ANOTHER.test(rest)
  return objective.length > 0 && isBare
}

/** A what-if's values, as options take them. */
interface Supposed {
  readonly length: string | undefined
  readonly at: string | undefined
  readonly share: string | undefined
  readonly on: string | undefined
  /** Its other words. */
  readonly rest: string
}

type Options = Parameters<typeof defined>[0] | '' | undefined

const furtherOutage = ({ length, share, on }: Supposed): Options =>
  length && { another: compact([length, share]).join(' at '), on }

/** By the tagger's detail. Each gives nothing if it lacks the value that it needs. */
const OPTIONS: Readonly<Record<string, (supposed: Supposed, review: Review) => Options>> = {
  sooner: ({ length, share }) => length && { share, length: `${length} shorter` },
  longer: ({ length, share }) => length && { share, length: `${length} longer` },
  length: ({ length, share }) => length && { share, length },
  end({ at, share, rest }, review) {
    const steps = bestMatches(linesOfKind(review, 'timeline'), rest)
    // In "if the rollback at 17:40 had worked", the step stays where it was.
    const stays = steps.some(({ happenedAt }) => clockText(happenedAt ?? 0, review.clock.zone) === at?.padStart(5, '0'))
    // "If it takes until 1:00" is about the end, whatever words a step shares with it.
    const mayBeRunning = isRunning(review) || !review.incidents[0]
    const step = stays || (mayBeRunning && words(rest).includes('until')) ? undefined : steps[0]?.text
    return at && (step ? { share, step, at } : { share, end: at })
  },
  detected({ at, length, share, rest }) {
    // A length only counts from the start if the words are about noticing.
    if (length && namedEventIn(rest).role === undefined) return undefined
    return { share, detected: at ?? (length ? `${length} after the start` : 'start') }
  },
  share: ({ length, at, share, rest }) =>
    length || at || !(share ?? meansEverybody(rest)) ? undefined : { share: share ?? '100%' },
  extra: furtherOutage,
  repeat: (supposed) =>
    furtherOutage(supposed) || (supposed.at || supposed.share ? undefined : repeatOptions(supposed.rest, supposed.on)),
}

/** The real value that a what-if sets aside. A bare number has the unit of the imagined length. */
function replacedValue(text: string, length: ChatValue | undefined): ChatValue | undefined {
  const [, after = ''] = text.split(' instead of ')
  const [first] = scan(after)
  const withUnit = first?.kind === 'number' && length?.text.replace(/[\d.]+/, first.text)
  return first && chatValuesIn(withUnit || first.text)[0]
}

/** "2 minutes instead of 10" and "at 14:20 instead of 14:30" change the outage by their difference, whichever step they're about. */
function movedBy(imagined: ChatValue | undefined, real: ChatValue | undefined): Raw | undefined {
  if (imagined?.kind === 'time' && real?.kind === 'time')
    return defined({ step: clockOption(real), at: clockOption(imagined) })
  if (imagined?.kind !== 'length' || real?.kind !== 'length' || imagined.relation) return undefined
  const saved = real.seconds - imagined.seconds
  return { length: `${lengthOption(Math.abs(saved))} ${saved > 0 ? 'shorter' : 'longer'}` }
}

/** Whether a question leaves an outage out: "without the relapse", "if the first one hadn't happened". */
export function dropsOutage(text: string, { message }: Tagged): boolean {
  const { rest, ordinal } = pointerIn(text)
  const [, leftOut = ''] = rest.split(LEAVES_OUT)
  const isUndone =
    message.report.change.factor === 0 && ['had', 'did', 'never'].some((verb) => rest.includes(` it ${verb}`))
  return ordinal !== undefined && (isUndone || words(leftOut)[0] === 'it')
}

/** The options for the outage that a message points at, which may be a relapse. Undefined if the review has no such outage. */
function outageMeant({ message: { masked }, review }: Tagged): Raw | undefined {
  const { ordinal } = pointerIn(masked)
  const phases = review.incidents.flatMap(splitIntoPhases)
  if (ordinal !== undefined && phases[1] && !review.incidents[1]) {
    const areApart = phases.every(({ startsAt }, at) => startsAt !== phases[at - 1]?.endsAt)
    return areApart && phases[ordinal] ? { phase: `${ordinal + 1}` } : undefined
  }
  const pointed = pointedAt(masked, review)
  if (pointed) return optionsToFindOutage(pointed, review)
  return ordinal === undefined ? {} : undefined
}

/** The words around a length are surer than the tagger's detail: "10 minutes earlier", "had been 10 minutes". */
function detailOf(detail: string, length: ChatValue | undefined, text: string): string {
  if (length?.kind !== 'length' || detail === 'extra') return detail
  if (length.relation === 'earlier' || length.relation === 'shorter') return 'sooner'
  const isBare = !length.relation && !words(text.slice(length.to).split(',', 1).join())[0]
  const isWhole = isBare && ['been', 'was', 'lasted'].includes(words(text.slice(0, length.from)).at(-1) ?? '')
  return isWhole && (detail === 'sooner' || detail === 'longer') ? 'length' : detail
}

/** The options of a what-if that use all of its values. Undefined if they don't. */
function whatIfOptions({ text, detail }: MessagePart, tagged: Tagged): Raw | undefined {
  const { review, message } = tagged
  const objective = compact([...targetsIn(text), periodIn(text)])
  const standing = blankOut(withoutDenied(text), objective)
  // A bare number after "by" may be any amount, but for an end it's the hour.
  const hour = detail === 'end' && chatValuesIn(standing).find(({ kind }) => kind === 'number')?.text
  const said = hour
    ? standing.replace(` by ${hour}`, '$&:00').replace(` until ${hour} `, ` until ${hour}:00 `)
    : standing
  const values = chatValuesIn(said).filter(({ kind }) => kind !== 'part')
  if (dropsOutage(text, tagged)) return values.every(({ kind }) => kind === 'number') ? { times: '0' } : undefined
  if (detail === 'repeat' && message.report.change.factor === 0) return undefined
  const share = values.find((each) => each.kind === 'share')
  const length = values.find((each) => each.kind === 'length')
  const time = values.find((each) => each.kind === 'time')
  const day = values.find((each) => each.kind === 'day')
  if (values.length > compact([share, length ?? time, day]).length) return undefined
  // "25% longer" scales the length, and isn't the share that was hit.
  if (share && ['longer', 'shorter', 'faster', 'sooner'].includes(words(said.slice(share.to))[0] ?? ''))
    return undefined
  const toOptions = OPTIONS[detailOf(detail, length, said)]
  if (!toOptions) return objective[0] && !values[0] ? {} : undefined
  const supposed = {
    length: length && lengthOption(length.seconds),
    at: time && clockOption(time),
    share: share && shareOption(share.share, text),
    on: day?.day,
    rest: blankOut(said, values),
  }
  const moved = !['extra', 'repeat'].includes(detail) && movedBy(length ?? time, replacedValue(text, length))
  const options = moved ? { ...moved, share: supposed.share } : toOptions(supposed, review)
  return options ? defined(options) : undefined
}

export function whatIfCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const { message, review, thread, parts } = tagged
  // "How many more 5 minute outages fit?" imagines nothing.
  const isPlain = words(part.text).includes('many')
    ? part.chance < SURE
    : part.chance < LIKELY && !isAfterWhatIf(thread)
  if (isPlain && message.mood !== 'hypothetical') return undefined
  // Several targets are those of a system's parts.
  if (scan(withoutDenied(message.text)).filter(({ text }) => targetsIn(text)[0]).length > 1) return undefined
  const options = onlyTriesObjective(part.text) ? {} : whatIfOptions(part, tagged)
  // The reader of sums has the thread's last what-if, which another target goes on from.
  if (options && Object.keys(options).length === 0) return undefined
  // An unsure one may try another value in the calculator that has just answered.
  if (!options && thread.calculation && part.chance < SURE) return undefined
  const meant = options?.another ? {} : outageMeant(tagged)
  if (!options || !meant) return sloCall('remark', { text: inMinutes(message.unquotedText, thread), kind: 'what-if' })
  const {
    change = {},
    target,
    period,
  } = (isAfterWhatIf(thread) && !SUPPOSES_ANEW.test(message.masked) && thread.scenario) || {}
  // A new time keeps the share that was imagined before, and a new share keeps the time.
  const { share, ...time } = changeOptions(change, 'length')
  // "Can we afford another?" is about the real budget, whatever was imagined before.
  const isAnew = (options.another ?? options.times) && words(message.text)[0] !== 'and'
  const kept = defined({ target, period, ...(!isAnew && (Object.keys(options).join() === 'share' ? time : { share })) })
  const asked = objectiveAsked(part, tagged)
  const objective = options.another || Number(options.times) > 0 ? defined({ target: asked.target }) : asked
  const deploy = parts.some(({ kind }) => kind === 'deploy') ? { deploy: 'yes' } : deployOf(message)
  return sloCall('what-if', {
    ...kept,
    name: hasSeveralServices(review) ? servicesIn(part.text, tagged)[0] : undefined,
    ...meant,
    ...objective,
    ...options,
    ...deploy,
  })
}
