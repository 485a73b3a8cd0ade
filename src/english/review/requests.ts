// The table from the kind of a request in a review to its call.

import type { Call, Raw } from '../../declarations/call.ts'
import { defined, sloCall, withArguments } from '../../declarations/call.ts'
import { findSubcommand } from '../../declarations/command.ts'
import { unlessRefused } from '../../declarations/refusal.ts'
import { compact } from '../../declarations/reply.ts'
import { totalDowntime } from '../../features/review/cost/impact.ts'
import { eventsFor } from '../../features/review/questions/named-events.ts'
import { optionsToFindOutage } from '../../features/review/record/find.ts'
import { utcText } from '../../features/review/record/instants.ts'
import { joinedCauses, linesOfKind } from '../../features/review/record/review.ts'
import { searchWords } from '../../features/review/search/incident-index.ts'
import { bestMatches } from '../../features/review/timeline/events.ts'
import { answerCall } from '../../replies/calls.ts'
import { periodIn } from '../../values/period.ts'
import { chatValuesIn } from '../../values/scan/chat.ts'
import type { ChatValue } from '../../values/scan/chat-words.ts'
import { words } from '../../values/scan/words.ts'
import { inMinutes } from '../../values/slo-answers.ts'
import { blankOut, targetsIn, typedTarget, withoutDenied } from '../../values/values.ts'
import { analyse } from '../analyse.ts'
import { turnedForFreeze } from '../slo/ask.ts'
import { deployOf } from '../slo/what-if.ts'
import type { PartKind } from '../tagger/kinds.ts'
import type { MessagePart } from '../tagger/parts.ts'
import { SUPPOSES_ANEW } from '../thread/question.ts'
import { pointedAt, whichIn } from './asked.ts'
import { meansEverybody } from './claims.ts'
import { changeOptions, isAfterWhatIf } from './revise.ts'
import { clockOption, lengthOption, shareOption } from './slot-options.ts'
import type { Tagged } from './tagged.ts'

type ToCall = (part: MessagePart, tagged: Tagged) => Call | undefined

/** The target and the period that a question names. */
function objectiveAsked({ text }: MessagePart, tagged: Tagged): Raw {
  const { targets, period, values } = analyse(text, tagged)
  const said = words(text)
  const calendar = said.includes('calendar') && !said.includes('last') ? said[said.indexOf('calendar') + 1] : undefined
  const named = values.find(({ kind }) => kind === 'period')?.text
  return defined({ target: targets[0] && typedTarget(targets[0]), period: calendar ?? period ?? named })
}

function measureCall(what: string, { review, message }: Tagged, raw: Raw = {}): Call {
  const pointed = review.incidents[1] && pointedAt(message.masked, review)
  return sloCall('measure', { what, nth: pointed ? `${review.incidents.indexOf(pointed) + 1}` : undefined, ...raw })
}

/** Whether a question has a length, a time or a share, which a plain figure would ignore. */
function hasOwnValue({ text }: MessagePart, { review }: Tagged): boolean {
  const rest = blankOut(text, compact([...targetsIn(text), periodIn(text)]))
  const isKnown = (value: ChatValue): boolean =>
    value.kind === 'length' && 1000 * value.seconds === totalDowntime(review)
  return chatValuesIn(rest).some((value) => ['time', 'length', 'share'].includes(value.kind) && !isKnown(value))
}

const figure = (what: string, part: MessagePart, tagged: Tagged): Call | undefined =>
  hasOwnValue(part, tagged) ? undefined : measureCall(what, tagged, objectiveAsked(part, tagged))

function costCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const what = { '': 'cost', met: 'verdict', back: 'recovery' }[part.detail] ?? part.detail
  return figure(what, part, tagged)
}

/** The words on each side of a question such as "how long from the page to the rollback?". */
function sidesOf(text: string): [from: string, to: string] {
  const said = text.replace('?', '').split(' ')
  const lead = said.findIndex((word) => ['from', 'between', 'after'].includes(word))
  const joint = said.findIndex(
    (word, at) => at > lead && ['to', 'and', 'until', 'till', 'before', 'did'].includes(word),
  )
  const to = joint < 0 && lead > 0 ? said.slice(0, lead) : said.slice(joint + 1)
  return [said.slice(lead + 1, joint < 0 ? undefined : joint).join(' '), to.join(' ')]
}

function betweenCall({ text, detail }: MessagePart, tagged: Tagged): Call {
  const [first, second] = chatValuesIn(text).filter((value) => value.kind === 'time')
  if (first && second) return measureCall('between', tagged, { from: first.text, to: second.text })
  if (detail === '') return measureCall('metrics', tagged)
  if (detail === 'start-end') return measureCall('length', tagged)
  const fixedAt = linesOfKind(tagged.review, 'fix').findLast(({ happenedAt }) => happenedAt)?.happenedAt
  const [from = '', to = ''] = detail.split('-').map((end, side) => {
    const said = sidesOf(text)[side] ?? ''
    const [event] = unlessRefused(() => eventsFor(said, tagged.review)) ?? []
    if (end === 'fix' && fixedAt && !event?.line) return utcText(fixedAt)
    return end === 'fix' || end === 'step' ? said : end
  })
  return measureCall('between', tagged, { from, to })
}

/** The options of a what-if that use all of its values. Undefined if they don't. */
function whatIfOptions({ text, detail }: MessagePart, { review }: Tagged): Raw | undefined {
  const rest = blankOut(withoutDenied(text), compact([...targetsIn(text), periodIn(text)]))
  const values = chatValuesIn(rest).filter(({ kind }) => kind !== 'part')
  const [share, length, time, day] = [
    values.find((each) => each.kind === 'share'),
    values.find((each) => each.kind === 'length'),
    values.find((each) => each.kind === 'time'),
    values.find((each) => each.kind === 'day'),
  ]
  if (values.length > compact([share, length ?? time, day]).length) return undefined
  const [long, at] = [length && lengthOption(length.seconds), time && clockOption(time)]
  const hit = defined({ share: share && shareOption(share.share, text) })
  const isDifference = length?.relation === 'earlier' || length?.relation === 'shorter'
  const stepOf = (): string | undefined => bestMatches(linesOfKind(review, 'timeline'), blankOut(text, values))[0]?.text
  if (isDifference && detail !== 'extra') return { ...hit, length: `${long} shorter` }
  switch (detail) {
    case 'sooner':
    case 'longer':
      return long ? { ...hit, length: `${long} ${detail === 'sooner' ? 'shorter' : 'longer'}` } : undefined
    case 'length':
      return long ? { ...hit, length: long } : undefined
    case 'end':
      return at ? { ...hit, ...(stepOf() ? defined({ step: stepOf(), at }) : { end: at }) } : undefined
    case 'detected':
      return { ...hit, detected: at ?? (long ? `${long} after the start` : 'start') }
    case 'share':
      return long || at || !(share ?? meansEverybody(text)) ? undefined : { share: '100%', ...hit }
    case 'repeat':
    case 'extra':
      if (long) return defined({ another: compact([long, hit.share]).join(' at '), on: day?.day })
      return detail === 'repeat' && !at && !share ? defined({ times: '2', on: day?.day }) : undefined
    default:
      return values.length === 0 && (targetsIn(text)[0] ?? periodIn(text)) ? {} : undefined
  }
}

function whatIfCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const { message, review, thread, parts } = tagged
  const options = whatIfOptions(part, tagged)
  // The reader of sums has the thread's last what-if, which another target goes on from.
  if (options && Object.keys(options).length === 0) return undefined
  if (!options) return sloCall('remark', { text: inMinutes(message.unquotedText, thread), kind: 'what-if' })
  const pointed = pointedAt(message.masked, review)
  const {
    change = {},
    target,
    period,
  } = (isAfterWhatIf(thread) && !SUPPOSES_ANEW.test(message.masked) && thread.scenario) || {}
  // A new time keeps the share that was imagined before, and a new share keeps the time.
  const { share, ...time } = changeOptions(change, 'length')
  const kept = defined({ target, period, ...(Object.keys(options).join() === 'share' ? time : { share }) })
  const asked = objectiveAsked(part, tagged)
  const objective = options.another || options.times ? defined({ target: asked.target }) : asked
  const deploy = parts.some(({ kind }) => kind === 'deploy') ? { deploy: 'yes' } : deployOf(message)
  return sloCall('what-if', {
    ...kept,
    ...(pointed && optionsToFindOutage(pointed, review)),
    ...objective,
    ...options,
    ...deploy,
  })
}

function recallCall({ text, detail }: MessagePart, tagged: Tagged): Call {
  if (detail === 'length' || detail === 'impact') return measureCall(detail === 'length' ? detail : 'extent', tagged)
  const part = { cause: 'cause', lessons: 'lessons', state: 'summary' }[detail]
  return part ? sloCall('review', { part }) : sloCall('recall', { what: detail, question: text })
}

/** "How do we prevent that?" right after a failure's card is about that failure. */
function preventCall(
  { text }: MessagePart,
  { thread: { term, answered }, context: { library } }: Tagged,
): Call | undefined {
  const isFailure = (id = ''): boolean => library.concept(id)?.kind === 'failure'
  const isOfTerm =
    library.namesIn(text).some(({ entry }) => isFailure(entry.id)) ||
    (answered === 'concept' && !term?.isGuess && isFailure(term?.ids[0]))
  return isOfTerm ? undefined : sloCall('prevent', { text })
}

function termCall({ text, detail }: MessagePart, { review, message, context: { library } }: Tagged): Call | undefined {
  const named = library.namesIn(text).flatMap(({ entry }) => library.concept(entry.id) ?? [])
  const [failure, other] = named.filter(({ kind }) => kind === 'failure')
  if (detail === 'case' && failure && !other) return answerCall({ term: failure.id, aspect: 'is-this' })
  const isDescribed = searchWords(message.unquotedText, []).length > 4
  return detail === 'name' && !failure && !words(text).some((word) => word.startsWith('mean'))
    ? sloCall('name-it', { text: (!isDescribed && joinedCauses(review)) || message.unquotedText })
    : undefined
}

const POINTS_BACK = ['this', 'that', 'it', 'similar', 'same', 'repeat', 'familiar', 'recurring', 'such']
const view: ToCall = ({ kind }) => sloCall('review', { part: kind })

/** A request that isn't here, or gets no call, is left to the other intents: terms, runbooks, sums, the ledger and help. */
const REQUESTS: Partial<Record<PartKind, ToCall>> = {
  cost: costCall,
  availability: (part, tagged) => figure('availability', part, tagged),
  deploy: ({ text }, tagged) => turnedForFreeze(measureCall('deploy', tagged), text) ?? measureCall('deploy', tagged),
  credit: (_, tagged) => (tagged.message.values[0] ? undefined : measureCall('credit', tagged)),
  between: betweenCall,
  whatif: whatIfCall,
  recall: recallCall,
  prevent: preventCall,
  term: termCall,
  history: ({ text }) =>
    sloCall('similar', { text, cause: words(text).some((word) => POINTS_BACK.includes(word)) ? 'yes' : undefined }),
  postmortem: () => sloCall('postmortem'),
  summary: view,
  customers: view,
  actions: view,
  timeline: view,
  missing: view,
}

/** Undefined if the table has no call for it. */
export function requestCall(part: MessagePart, tagged: Tagged): Call | undefined {
  const call = REQUESTS[part.kind]?.(part, tagged)
  const takesIncident =
    call && findSubcommand(tagged.context.commands, call)?.options.incident && call.form !== 'similar'
  return takesIncident ? withArguments(call, defined({ ...whichIn(tagged.message, tagged) })) : call
}
