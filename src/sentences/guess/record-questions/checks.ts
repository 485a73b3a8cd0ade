// Says what a saved SLO's figure doesn't cover of its question, since the plain figure would pass for the answer.

import { sloCall } from '../../../core/call.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { LEAVES_OUT } from '../../../features/budgets/typed/line.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { askedFigure } from '../../../values/asked-figure.ts'
import { clockTimesOf, valuesInMessage } from '../../../values/messages.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { COMPONENT } from '../../../values/outage/timeline-words.ts'
import { hasOtherTopic, isCommonWord, withoutValues } from '../../../values/outage/vocabulary.ts'
import { spanIn, splitPeriods } from '../../../values/periods/in-sentence.ts'
import { qualifiedPeriodIn } from '../../../values/periods/part.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { findName, NAME, namesOfSlos } from '../../../values/slo-names.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'
import type { Scene } from '../../message.ts'
import { withoutTriedSum } from './what-if.ts'

const BEFORE_HOURS = wordSet('between from since until')
const ASKS_WHETHER = wordSet('was were any')
const ASKS_OTHER = wordSet('how what can')
/** With these, a question takes something for granted, as in "can we deploy after the trouble from 9 to 11?" */
const PRESUPPOSES = wordSet('the a an that this it after with because since as when and but though being cost')

const mentionsTrouble = (text: string): boolean => TROUBLE.test(text) || cuesOf(text).start >= START.fault
const isOneClause = (text: string): boolean => ![...'?,:;.'].some((mark) => text.includes(mark))

/** Whether the words before the hours ask one plain question, and nowhere say that something failed. */
function onlyAsks(lead: string, { mood, clauses }: Message): boolean {
  const wordList = words(lead)
  const [first = ''] = wordList
  if (askedFigure(wordList.filter((word) => word !== NAME)) === 'uptime') return true
  if (mood !== 'question' || clauses.length > 0 || hasOtherTopic(lead)) return false
  if (wordList.some((word) => PRESUPPOSES.has(word))) return false
  return ASKS_WHETHER.has(first) || (ASKS_OTHER.has(first) && !mentionsTrouble(lead.replace('much downtime', '')))
}

/** The "between 9 and 5" that ends "what was the uptime between 9 and 5?" Undefined if the hours may be an outage's. */
function askedHours(message: Message): string | undefined {
  const { masked } = message
  const [start, end = start] = valuesInMessage(masked).filter((value) => clockTimesOf(value).length > 0)
  if (!start || !end || words(splitPeriods(masked.slice(end.to)).rest).length > 0) return undefined
  const before = masked.slice(0, start.from).trimEnd()
  const from = before.lastIndexOf(' ') + 1
  const lead = splitPeriods(before.slice(0, from)).rest
  const isAsked = BEFORE_HOURS.has(before.slice(from)) && isOneClause(lead) && onlyAsks(lead, message)
  return isAsked ? masked.slice(from, end.to) : undefined
}

/** Whatever follows one of these is a condition. */
const CONDITION_CUES = wordSet(
  'during outside including include incl count counting excluding exclude except without ignoring according',
)
/** These only begin one before a part of the week, of the users or of the downtime, or before a name such as "Frankfurt". */
const PREPOSITIONS = wordSet('for in on at with from')
const PARTS = wordSet(
  'business office working peak weekday weekdays weekend weekends night nights daytime holidays customers users tenants region regions mobile planned scheduled maintenance',
)
/** "Including this one" is about what the figure already has. */
const OF_FIGURE = wordSet(
  `${NAME} this that it those them one logged unconfirmed everything all slo sla budget record ledger prometheus you`,
)

/** Whether a phrase limits a figure, as "during business hours" does. If the message names its SLO (`isNamed`), so does "in Frankfurt". */
function isCondition(phrase: readonly string[], isNamed: boolean): boolean {
  const [cue = '', ...rest] = words(phrase.join(' '))
  if (!rest[0] || rest.some((word) => OF_FIGURE.has(word))) return false
  // "Without breaching" and "for maintenance" say what the budget is wanted for.
  if ((cue === 'without' && rest[0].endsWith('ing')) || (cue === 'for' && PLANNED.test(rest.join(' ')))) return false
  if (CONDITION_CUES.has(cue)) return true
  const hasName = isNamed && phrase.some((word) => /^\p{Lu}/u.test(word) && !isCommonWord(word))
  const isPurpose = cue === 'for' && ['the', 'my', 'our'].includes(rest[0])
  return PREPOSITIONS.has(cue) && (rest.some((word) => PARTS.has(word)) || (hasName && !isPurpose))
}

/** Splits a clause before each word that may begin a condition. */
function phrasesOf(clause: string): string[][] {
  const phrases: string[][] = []
  for (const word of clause.match(/\S+/g) ?? []) {
    if (CONDITION_CUES.has(word.toLowerCase()) || PREPOSITIONS.has(word.toLowerCase())) phrases.push([])
    phrases.at(-1)?.push(word)
  }
  return phrases
}

/** A condition that a saved SLO's figure can't take, such as "during business hours". One with a number is left to the check for unused values. */
function conditionIn({ masked, names }: Message): string | undefined {
  return splitPeriods(masked)
    .rest.split(/[,;?!()]/)
    .flatMap((clause) =>
      phrasesOf(clause.replace(/\.$/, ''))
        .filter((phrase) => isCondition(phrase, names.length > 0))
        .map((phrase) => phrase.join(' '))
        // Planned work is left out anyway.
        .filter((phrase) => !/\d/.test(phrase) && !(PLANNED.test(phrase) && LEAVES_OUT.test(clause))),
    )[0]
}

const WHAT_COUNTS = 'covers the whole service at every hour that its SLO counts, and leaves out planned work.'

/** Whether a condition would change which downtime counts, as "including maintenance" does. "On weekends" is about the deploy itself. */
function changesCount(condition: string): boolean {
  const [cue = ''] = words(condition)
  const isOfDowntime = PLANNED.test(condition) || (LEAVES_OUT.test(cue) && TROUBLE.test(condition))
  return CONDITION_CUES.has(cue) && isOfDowntime
}

const WORD = String.raw`\p{L}[\p{L}\d-]*`
const FIGURE = '(?:uptime|availability|sl[oa]|(?:error )?budget)'
/** An SLO's figure belongs to the word that each of these captures. */
const OWNERS = [
  String.raw`(${WORD})['’]s ${FIGURE}\b`,
  String.raw`\b(?:the|our) (${WORD}) ${FIGURE}\b`,
  String.raw`\b${FIGURE} of (?:the |our )?(${WORD})`,
].map((source) => new RegExp(source, 'iu'))
const COSTS = new RegExp(String.raw`\b(?:did|does|will) (?:the|our) (?:${WORD} ){0,2}(${WORD}) cost\b`, 'iu')

/** Common words that name another objective than the time for which a service works. */
const OBJECTIVES = wordSet('latency freshness durability throughput')
/** Rare words that only say which of an SLO's figures is meant: "monthly", "rolling", "customer". */
const ADJECTIVE_ENDING = /(?:ly|ing|ed|al|er)$/

/** What a question is about if that isn't on the record or in the thread's review: the "AWS" of "what was AWS's uptime?". */
function otherSubjectIn({ masked }: Message, { review, slos }: Scene): string | undefined {
  if (masked.includes(NAME)) return undefined
  const text = withoutValues(masked)
  const entries = (review?.entries ?? []).map((entry) => entry.text)
  const ofIncidents = (review?.incidents ?? []).flatMap(({ note, service }) => [note, service])
  const names = namesOfSlos(slos)
  const isAmong = (word: string, texts: readonly unknown[]): boolean =>
    keywords(word).every((each) => keywords(texts.join('. ')).includes(each))
  const isName = (word: string): boolean =>
    OBJECTIVES.has(word.toLowerCase()) || !(isCommonWord(word) || ADJECTIVE_ENDING.test(word))
  // A review that mentions a provider still has no figures of the provider's.
  const owner = OWNERS.flatMap((pattern) => pattern.exec(text)?.[1] ?? []).find(isName)
  if (owner && !isAmong(owner, [...names, ...ofIncidents])) return owner
  const thing = COSTS.exec(text)?.[1]
  if (!thing || isAmong(thing, [...names, ...ofIncidents, ...entries])) return undefined
  return isName(thing) || COMPONENT.test(thing) ? thing : undefined
}

const withReading = (candidate: Candidate, reading: string): Candidate => ({
  ...candidate,
  readings: [...(candidate.readings ?? []), reading],
})

/** Says so if the message names several SLOs, and the answer covers only one. */
function withOthersNamed(candidate: Candidate, { names }: Message, { slos }: Scene): Candidate {
  const covered = findName(candidate.call.raw.name ?? '', slos)?.name
  const others = [...new Set(names.flatMap((name) => findName(name, slos)?.name ?? []))].filter(
    (name) => name !== covered,
  )
  if (!covered || others.length === 0 || candidate.call.raw.about) return candidate
  return withReading(candidate, `That's only for ${covered}, and not for ${listText(others)}.`)
}

/**
 * Widens the call's period from "March" to the whole phrase, such as "the first week of March". Beside another period, it asks for the
 * days.
 */
function withWholePeriod(candidate: Candidate, { masked }: Message): Candidate {
  const { call } = candidate
  const whole = qualifiedPeriodIn(masked) && spanIn(masked)
  if (!whole || call.raw.period === undefined || call.raw.versus || call.raw.compare) return candidate
  const periods = splitPeriods(masked).periods.map(({ period }) => period)
  if (periods.length === 1) return { ...candidate, call: { ...call, raw: { ...call.raw, period: whole.period } } }
  const question = 'Which days do you mean? Give me the first and the last, such as 1 Nov to 10 Nov.'
  return questionCandidate(new Refusal('bad-window', question, '/slo', periods, 'period').offering([], { call }))
}

/** Replies "I have no figures for AWS" if the question is about something that isn't on the record. */
function refuseOtherSubject(candidate: Candidate, message: Message, scene: Scene): Candidate {
  const { call } = candidate
  const other = ['show', 'measure'].includes(call.form) && otherSubjectIn(message, scene)
  if (!other || call.raw.name?.toLowerCase() === other.toLowerCase()) return candidate
  const question = `I have no figures for ${quoted(other)}, only for the SLOs and incidents on my record.`
  return questionCandidate(new Refusal('which', question, '/slo').offering([{ label: 'Show those', call }], { call }))
}

/**
 * Says so if the answer can't apply a condition such as "during business hours": in a note under a verdict, or in a question before a
 * figure.
 */
function withConditions(candidate: Candidate, message: Message, scene: Scene): Candidate {
  const hours = askedHours(message)
  // The hours that a question is about would otherwise be tried as an outage.
  const call =
    hours && candidate.call.form === 'what-if' ? sloCall('show', { name: candidate.call.raw.name }) : candidate.call
  const condition = conditionIn(message) ?? hours
  // A verdict is what the gate goes by whatever the condition, so it's given at once.
  if (condition && ['deploy', 'needs-freeze'].includes(call.form) && changesCount(condition))
    return withReading(candidate, `I haven't applied ${quoted(condition)}. The budget ${WHAT_COUNTS}`)
  if (!condition || call.form !== 'show' || call.raw.without) return withOthersNamed(candidate, message, scene)
  const question = `I can't apply ${quoted(condition)} to that figure. It ${WHAT_COUNTS}`
  const choices = [{ label: 'Show it anyway', call }]
  return questionCandidate(new Refusal('which', question, '/slo').offering(choices, { call }))
}

/** Runs each check on a call of /slo, until one of them asks back. */
export function withChecks(candidate: Candidate, message: Message, scene: Scene): Candidate {
  return [withWholePeriod, refuseOtherSubject, withConditions, withoutTriedSum].reduce(
    (last, check) => (last.ask || last.call.command !== 'slo' ? last : check(last, message, scene)),
    candidate,
  )
}
