// Answers a question about one incident. The learned weights say which figure or which part of the review it wants.

import { type Call, isDeclined, sloCall, withArguments } from '../../../core/call.ts'
import { isCalculation } from '../../../core/command.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { compact, ranked, withParts } from '../../../core/reply.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { neighboursOf, standsAsUnknownName } from '../../../values/outage/name-place.ts'
import { splitPeriods } from '../../../values/periods/in-sentence.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { ScannedValue } from '../../../values/types.ts'
import { hasDigits, unusedValues } from '../../../values/unused.ts'
import { typedTarget } from '../../../values/values.ts'
import { ASKS_WHEN, LONGEST_SENTENCE } from '../../analyse.ts'
import {
  type Ask,
  asksOfReview,
  chanceOfMeaning,
  isAsk,
  type Meaning,
  meaningsOf,
  surelyMeans,
} from '../../meanings/review.ts'
import type { Scene } from '../../message.ts'
import { verdictMeasure } from '../../yes-or-no/answer.ts'
import { claimAsked, releaseAsked } from '../../yes-or-no/question.ts'
import type { Intent } from '../intent.ts'
import { isFragment, isRequest } from '../statement.ts'
import { asksToSave } from '../unanswered.ts'
import { deployCall, subjectIn } from './ledger-question.ts'
import { incidentMeant, windowAsked } from './meant-incident.ts'
import { ASKS_ADVICE, ONLY_GOES_ON, parseQuery, SERVICE_RETURNS, turnedForFreeze } from './topic.ts'

const reviewPart = (name: string): Call => sloCall('review', { part: name })
const measure = (what: string, to?: string): Call => sloCall('measure', { what, to })

/** The call that answers each kind of question in a review, and what a button calls it. */
const REVIEW_CALLS: Readonly<Record<Ask, readonly [call: Call, label: string]>> = {
  postmortem: [sloCall('postmortem'), 'Postmortem'],
  summary: [reviewPart('summary'), 'Summary'],
  customers: [reviewPart('customers'), 'Text for customers'],
  timeline: [reviewPart('timeline'), 'Timeline'],
  missing: [reviewPart('missing'), "What's missing?"],
  actions: [reviewPart('actions'), 'Actions'],
  owner: [reviewPart('actions'), 'Actions'],
  lessons: [reviewPart('lessons'), 'Lessons'],
  people: [reviewPart('card'), 'Show the card'],
  why: [reviewPart('cause'), 'The cause'],
  'what-fixed': [sloCall('ask', { question: 'fix' }), 'The fix'],
  prevent: [sloCall('prevent'), 'How to prevent it'],
  similar: [sloCall('similar'), 'Similar incidents'],
  recall: [reviewPart('card'), 'Show the card'],
  extent: [measure('extent'), 'Who was hit?'],
  length: [measure('length'), 'How long was it?'],
  between: [reviewPart('timeline'), 'Timeline'],
  'when-start': [measure('when', 'start'), 'When did it start?'],
  'when-end': [measure('when', 'end'), 'When was it over?'],
  'when-detected': [measure('when', 'detected'), 'When was it detected?'],
  'time-to-detect': [measure('between', 'detected'), 'Time to detect'],
  'time-to-recover': [measure('metrics'), 'Time to recover'],
  'time-from-detection': [sloCall('measure', { what: 'between', from: 'detected' }), 'From detection to the end'],
  cost: [measure('cost'), 'What did it cost?'],
  left: [measure('left'), "What's left?"],
  met: [measure('verdict'), 'Did the SLO hold?'],
  burn: [measure('burn'), 'Burn rate'],
  recovery: [measure('recovery'), 'When is the budget back?'],
  paged: [measure('paged'), 'Would it have paged?'],
  again: [measure('again'), 'How many more fit?'],
  compare: [measure('compare'), 'Which cost more?'],
  before: [measure('before'), 'The budget before it'],
  availability: [measure('availability'), 'Uptime'],
  credit: [measure('credit'), 'SLA credit'],
  deploy: [measure('deploy'), 'Can we deploy?'],
}

const isOfMany = hasAnyOf('incidents, outages, our slos, services')
/** In the present tense, that's the mean of all incidents. */
const asksForMean = hasAnyOf('s our mttr, is our mttr, s our mttd, is our mttd')
const isOfLikeness = hasAnyOf(
  'similar, like, same, such, related, comparable, before, kind, sort, type, because, cause, caused',
)
const isAgainstLimit = hasAnyOf('meet, met, within, inside, make, made')
const isOfTeam = hasAnyOf('the, our, we, was, it, this, that, here')
/** These take a period or a target, and the others would ignore one. */
const BY_OBJECTIVE = ['left', 'cost', 'availability', 'breach', 'met', 'verdict', 'before', 'paged', 'burn', 'credit']

/** Below this, the other readers have their turn, and then the review's lines are quoted. */
const LIKELY = 0.6
/** The answer for any of these has the others' figures too, so it doesn't matter which of them is meant. */
const ALIKE: readonly (readonly Meaning[])[] = [
  ['cost', 'left', 'met'],
  ['actions', 'owner'],
  ['length', 'time-to-recover'],
  ['burn', 'cost'],
  ['between', 'time-from-detection'],
]

/** What the question asks of a review, if the learned weights are sure enough. */
function likeliestAsk(question: string): Ask | undefined {
  const [{ meaning }] = meaningsOf(question)
  const alike = ALIKE.find((group) => group.includes(meaning)) ?? [meaning]
  return isAsk(meaning) && chanceOfMeaning(question, alike) >= LIKELY ? meaning : undefined
}

/**
 * Splits "how long was it and what did it cost?" into the question to answer (`rest`) and a button for the other. A verdict on
 * deploying comes first.
 */
function firstOfTwo(question: string, { review }: Scene): { readonly rest: string } & Pick<Candidate, 'also'> {
  const clauses = question.split(/(?<=\?) /).flatMap((sentence) => sentence.split(' and '))
  const parts = clauses.filter((part) => asksOfReview(part) && likeliestAsk(part))
  const [first, second] = parts.toSorted(
    (a, b) => Number(likeliestAsk(b) === 'deploy') - Number(likeliestAsk(a) === 'deploy'),
  )
  const other = second && likeliestAsk(second)
  const asksTwoThings = review && first && other && other !== likeliestAsk(first)
  if (!asksTwoThings || likeliestAsk(question) === 'time-to-recover') return { rest: question }
  const [call, label] = REVIEW_CALLS[other]
  return { rest: first, also: { question: 'Do you want the other answer too?', label, call } }
}

const OPENS_SPAN = wordSet('from between')
const JOINS_SPAN = wordSet('to and until till')

/** The call that measures the time between two moments that a question names, as in "from the page to the rollback". */
function betweenCall(question: string): Call | undefined {
  const tokens = question.replace('?', '').toLowerCase().split(' ')
  const opens = tokens.findIndex((word) => OPENS_SPAN.has(word))
  const joins = tokens.findIndex((word, at) => at > opens + 1 && JOINS_SPAN.has(word))
  const from = opens >= 0 && joins >= 0 && tokens.slice(opens + 1, joins).join(' ')
  const to = tokens.slice(joins + 1).join(' ')
  return from && to ? sloCall('measure', { what: 'between', from, to }) : undefined
}

/** "Did this meet our RTO?" measures the incident against a limit, which is asked for if it isn't given. */
function recoveryTimeCall({ values, text }: Message): Call | undefined {
  const [limit, other] = values
  const isCheck = words(text).includes('rto') && isAgainstLimit(text) && !other && (!limit || limit.kind === 'length')
  return isCheck ? sloCall('measure', { what: 'within', length: limit?.text }) : undefined
}

/** The call that answers a question about one incident, going by its likeliest meaning. Undefined if it has none that a review answers. */
function callFor(question: string, message: Message, { slos }: Scene): Call | undefined {
  // "And October?" moves the budget of a review that has no saved SLO to ask.
  if (slos.length === 0 && message.period && ONLY_GOES_ON.test(splitPeriods(question).rest)) return measure('left')
  const ask = likeliestAsk(question)
  const claim = claimAsked(message)
  const isVerdict = (claim === 'met' || claim === 'missed') && (!ask || ask === 'left')
  if (isVerdict || ask === 'met' || (!ask && message.targets.length > 0)) return measure(verdictMeasure(message))
  if (!ask) return undefined
  const [call] = REVIEW_CALLS[ask]
  if (ask === 'between' || ask === 'time-from-detection') return betweenCall(question) ?? call
  if (ask === 'recall' || (ask === 'recovery' && SERVICE_RETURNS.test(question))) return undefined
  return ask === 'credit' && message.targets.length > 0 ? withArguments(call, { tiers: question }) : call
}

/** Answers "can we deploy?" in a review. The saved SLOs have their own verdict, and only a review without one needs its incident for that. */
function releaseCall(message: Message, scene: Scene): Call | undefined {
  const release = releaseAsked(message)
  if (scene.slos.length === 0) return measure(release ?? 'deploy')
  if (!scene.review || message.targets.length > 0 || ASKS_ADVICE.test(message.text)) return undefined
  const query = parseQuery(message, scene)
  if (ASKS_WHEN.test(message.text)) return sloCall('measure', { what: 'recovery', name: query.name })
  const call = deployCall(query)
  return (release === 'deploy' ? undefined : turnedForFreeze(call, message.unquotedText)) ?? call
}

const lastsDays = ({ kind, value }: ScannedValue): boolean => kind === 'length' && value >= 86_400

/** Adds the message's period and target to the call. Undefined if it has a number or a period that the call has no place for. */
function withPeriodAndTarget(call: Call, question: string, message: Message, scene: Scene): Call | undefined {
  const { targets, values } = message
  const period = call.raw.what === 'availability' ? message.period : windowAsked(message, scene)
  // These calls have already taken the message's numbers as their own values.
  if (call.raw.tiers || call.raw.length || (call.raw.from && call.raw.to)) return call
  if (call.form !== 'measure') return targets.length > 0 ? undefined : call
  const periods = values.filter((value) => value.kind === 'period' || (message.period && lastsDays(value)))
  // The others name the incident.
  const asked = values.filter(({ text }) => question.includes(text))
  if (unusedValues(asked, { taken: [...targets, ...periods] }).some(hasDigits) || targets.length > 1) return undefined
  if (!BY_OBJECTIVE.includes(call.raw.what ?? '')) return period || targets.length > 0 ? undefined : call
  return withArguments(call, { period, target: targets.map(typedTarget)[0] })
}

/** "Have we had other incidents this month?" names no likeness, so it isn't a search for similar ones. */
function asksForAll({ masked, period }: Message): boolean {
  const isCount = period !== undefined || masked.toLowerCase().includes('how many')
  return isCount && !isOfLikeness(masked) && subjectIn(splitPeriods(masked).rest) === ''
}

/** Whether a message is about many incidents or their mean. In a review, "any similar incidents?" is still about its own. */
function isAboutManyIncidents(message: Message, { slos, review }: Scene): boolean {
  const { text, masked } = message
  if (slos.length > 0 && asksForMean(text)) return true
  if (!isOfMany(text)) return false
  const asksForSimilar = review && !asksForAll(message) && surelyMeans(masked, 'similar')
  return !asksForSimilar
}

/** "What is MTTR?" asks for the term, and "what was the MTTR?" for the figure. */
function asksForDefinition(message: Message, { context }: Scene): boolean {
  const { text } = message
  const question = text.slice(0, text.lastIndexOf('?') + 1) || text
  if (question !== text && surelyMeans(question, 'term')) return true
  return context.library.asksMeaning(text) && !isOfTeam(text) && !isFragment(message)
}

/** Whether a message may be a question about one incident, and not one about many, a what-if or a term. */
function mayAsk(message: Message, scene: Scene): boolean {
  const { text, masked, mood } = message
  const hasRecord = scene.slos.length > 0 || scene.review
  if (text.length > LONGEST_SENTENCE || !hasRecord || isAboutManyIncidents(message, scene)) return false
  if (asksToSave(message) && !asksOfReview(masked)) return false
  const supposes = mood === 'hypothetical' && words(text).includes('if')
  if (supposes && !surelyMeans(masked, 'deploy', 'paged')) return false
  if (asksForDefinition(message, scene)) return false
  return isRequest(message) || isFragment(message) || asksOfReview(masked)
}

/** "Show it" and "tell me more about it" ask for nothing but the incident. */
function onlyPoints(question: string): boolean {
  const wordList = words(question)
  const mostWords = wordList.at(-2) === 'about' ? 5 : 4
  return wordList.at(-1) === 'it' && wordList.length <= mostWords
}

/** Whether a question in a review names another service that has no SLO: "how is billing doing?" doesn't ask for checkout's budget. */
function asksAboutUnknownService({ name, names, text }: Message, { review }: Scene): boolean {
  if (name === undefined || names.length > 0 || !review?.incidents.every(({ slo }) => slo !== null)) return false
  const from = text.indexOf(name)
  return standsAsUnknownName(neighboursOf(text, { from, to: from + name.length }))
}

const pointsBack = hasAnyOf('did that, did this, did it')

/** "What did that cost?" in a thread of which Nines knows nothing is about an outage that it hasn't been told of. */
function askWhichOutage({ masked, values }: Message, { thread }: Scene): Candidate | undefined {
  if (thread.answered || values.length > 0 || !pointsBack(masked) || likeliestAsk(masked) !== 'cost') return undefined
  const refusal = new Refusal('no-outage', 'Which outage do you mean? Tell me when it was.', '/slo log 14:02-14:49')
  const latest = { label: 'The latest incident', call: sloCall('measure', { what: 'cost', incident: 'last' }) }
  return { ...questionCandidate(refusal.offering([latest])), isCertain: true }
}

/** Answers a question about one incident, such as "how long did it last?" after it was logged. */
export const INCIDENT_QUESTION: Intent<Scene> = {
  stage: 'follow-up',
  async propose(message, scene) {
    if (!mayAsk(message, scene)) return undefined
    const meant = await incidentMeant(message, scene)
    if (!meant) return askWhichOutage(message, scene)
    const { which, reading } = meant
    const { rest, also } = firstOfTwo(meant.rest, scene)
    if ((!also && releaseAsked(message)) || likeliestAsk(rest) === 'deploy') {
      const call = releaseCall(message, scene)
      return call && { call, ...(also && { also }), isCertain: true }
    }
    const summary = which.incident !== undefined && onlyPoints(rest) ? REVIEW_CALLS.summary[0] : undefined
    const bareCall = recoveryTimeCall(message) ?? callFor(rest, message, scene) ?? summary
    const call = bareCall && withPeriodAndTarget(bareCall, rest, message, scene)
    // Words in quotes are searched for as they are.
    if (!call || (call.form === 'similar' && (which.incident || message.text.includes('"')))) return undefined
    if (call.raw.what === 'left' && asksAboutUnknownService(message, scene)) return undefined
    // A search of the past and general advice still compete with the team's documents.
    if (call.form === 'similar') return { call: withArguments(call, { text: subjectIn(rest), cause: 'yes' }) }
    return { call: withArguments(call, which), isCertain: true, readings: compact([reading]), ...(also && { also }) }
  },
}

const WORTH_A_BUTTON = 0.03
const MOST_BUTTONS = 3

/** Whether the candidate fails to answer a question about the review: it's a term, the help, an empty calculation, or "I can't". */
function missesQuestion({ call, ask }: Candidate, { masked, values }: Message, { context, review }: Scene): boolean {
  const [{ meaning }] = meaningsOf(masked)
  // The library has something to say about any words.
  if (call.command === 'concept' && isAsk(meaning) && meaning !== 'prevent') return true
  // Help and the list of all incidents don't answer what is asked of this one.
  const isGeneral =
    call.form.startsWith('help') || (call.form === 'incidents' && !call.raw.severity && meaning === 'recall')
  if (isGeneral && !ask && isAsk(meaning)) return true
  // A calculation that has no number to begin with is only a guess.
  const isEmptySum = isCalculation(context.commands, call) && values.length === 0 && !surelyMeans(masked, 'sum')
  if (ask) return ask.code === 'not-understood' || isEmptySum
  if (isDeclined(call) || call.form === 'no-cause') return true
  const reviewWords = keywords((review?.entries ?? []).map(({ text }) => text).join('. '))
  // Any other "I can't" is a miss if the question shares at least two keywords with the review's entries.
  return call.form.startsWith('no-') && keywords(masked).filter((word) => reviewWords.includes(word)).length > 1
}

/** Answers a question in a review that nothing else has understood: with the entries that share its words, and its likeliest meanings as buttons. */
export function orFromReview(candidate: Candidate, message: Message, scene: Scene): Candidate {
  const { asks, text, masked } = message
  const isAsked = asksOfReview(masked) || (asks && (candidate.call.form !== 'quiet' || text.endsWith('?')))
  if (!scene.review || !isAsked || !missesQuestion(candidate, message, scene)) return candidate
  const likely = meaningsOf(masked).flatMap(({ meaning, chance }) =>
    isAsk(meaning) && chance >= WORTH_A_BUTTON ? [REVIEW_CALLS[meaning]] : [],
  )
  const choices = new Map(
    [...likely.slice(0, MOST_BUTTONS - 1), REVIEW_CALLS.summary, ...likely].map(([call, label]) => [label, call]),
  )
  const row = () => [...choices].slice(0, MOST_BUTTONS).map(([label, call]) => scene.context.button(label, call))
  return { call: sloCall('ask', { question: text }), finish: (reply) => withParts(reply, ranked('first', ...row())) }
}
