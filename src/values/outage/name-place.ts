// Tells from the words around an everyday word whether it's a service's name: "status was down", but not "what's the status?".

import { words } from '../../lib/search/words.ts'
import { wordSet } from '../scan/words-beside.ts'
import type { TextRange } from '../types.ts'
import { FAULT, SYMPTOM } from './timeline-words.ts'

/** In characters, on either side. */
const REACH = 40

const ARTICLES = wordSet('the our')
const LINKS = wordSet(
  'is was are were has have been went came got keeps just also still not fully completely will be',
)
const OUTAGES = wordSet('down offline unavailable unreachable')
const STATES = wordSet('back up broken degraded slow failing erroring returning throwing timing hit affected')
const EVENTS = wordSet('had returned threw crashed died recovered')
const BELONGINGS = wordSet('downtime error budget outage outages incident incidents')
const LEADS = wordSet('for on of against about vs versus forget uptime availability mttr')
const SHIPS = wordSet('deploy ship release push freeze deploying shipping releasing')
const OPENS_QUESTION = wordSet('is was has did does can could will hows')
const BEFORE_QUESTION = wordSet('how often long times when why and so but budget downtime incidents outages much')
const ENDS_PHRASE = wordSet('doing have had afford today tonight yesterday now this last since')

/** The words beside a word within its clause, the nearest first. */
export interface Neighbours {
  readonly before: readonly string[]
  readonly after: readonly string[]
}

export function neighboursOf(text: string, { from, to }: TextRange): Neighbours {
  const clauseEnd = /[,;:.?!](?: |$)|\n/
  const before = text.slice(Math.max(0, from - REACH), from).split(clauseEnd)
  const after = text.slice(to, to + REACH).split(clauseEnd)
  return { before: words(before.at(-1) ?? '').toReversed(), after: words(after[0] ?? '') }
}

/** The words after any "was" or "has been". */
function predicateOf({ after }: Neighbours): readonly string[] {
  const at = after.findIndex((word) => !LINKS.has(word))
  return at < 0 ? [] : after.slice(at)
}

/** "Status was down", but not "budget is down to 5 minutes". */
export function isSaidToBeDown(around: Neighbours): boolean {
  const [state = '', next] = predicateOf(around)
  return OUTAGES.has(state) && next !== 'to' && next !== 'by'
}

const FAILS = wordSet('degraded erroring errored failing broken crashed')
export const SERVES = wordSet('returned returning returns threw throwing throws served serving gave giving')

/** "Status timed out" and "status returned 500s", but not "Ada returned at 10". */
export function isSaidToFail(around: Neighbours): boolean {
  const [verb = '', ...rest] = predicateOf(around)
  if (verb === 'timed' || verb === 'timing') return rest[0] === 'out'
  const isError = (word: string): boolean => word === 'errors' || word === 'timeouts' || /^5(?:0\d|xx)s?$/.test(word)
  return FAILS.has(verb) || (SERVES.has(verb) && rest.slice(0, 2).some(isError))
}

/** "Status is slow", "status had an outage" and "status is 99.9". */
function isSubject(around: Neighbours): boolean {
  const [state = ''] = predicateOf(around)
  const isLinked = LINKS.has(around.after[0] ?? '')
  return isSaidToBeDown(around) || EVENTS.has(state) || (isLinked && (STATES.has(state) || /^9\d$/.test(state)))
}

/** "How is status doing?" and "can status afford it?", but not "we can deploy". */
function isAskedAbout({ before: [verb = '', opener] }: Neighbours): boolean {
  return OPENS_QUESTION.has(verb) && (opener === undefined || BEFORE_QUESTION.has(opener))
}

const isShipped = ({ before: [first = '', second = ''] }: Neighbours): boolean =>
  SHIPS.has(first === 'to' ? second : first)

/** "Status's budget", "the status outage" and "status uptime", but not "list incidents". */
function isOwner({ before: [article = ''], after: [next = ''] }: Neighbours): boolean {
  if (['s', 'slo', 'uptime', 'availability', 'service', 'api', 'page'].includes(next)) return true
  return BELONGINGS.has(next) && (ARTICLES.has(article) || article === 'much' || article === 'many')
}

/** "Status?" and "and status?" */
const isAlone = ({ before, after }: Neighbours): boolean =>
  after.length === 0 && before.every((word) => word === 'and' || word === 'not')

/** "Left for status", but not "out of budget". */
const isObject = ({ before: [lead = '', earlier] }: Neighbours): boolean => LEADS.has(lead) && earlier !== 'out'

/** Whether a saved name is used as one. */
export const standsAsName = (around: Neighbours): boolean =>
  [isSubject, isAskedAbout, isShipped, isOwner, isAlone, isObject].some((test) => test(around))

const INDEFINITES = wordSet('a an my your his her')
const REPORT_LEADS = wordSet('in with log')

/** "My app is slow" and "a bad build" mean any such thing, but "a checkout outage" doesn't. */
export const standsAsNoun = ({ before, after: [next = ''] }: Neighbours): boolean =>
  before.slice(0, 2).some((word) => INDEFINITES.has(word)) &&
  !BELONGINGS.has(next) &&
  !isObject({ before, after: [] })

/** "Nobody could use checkout" and "we broke checkout", but not "we were down because checkout was slow". */
function isObjectOfFailure({ before, after: [next = ''] }: Neighbours): boolean {
  const lead = before.slice(0, 3).toReversed().join(' ')
  // Its words have lost the end of "couldn't".
  const tellsOfFailure = before[1] === 'couldn' || SYMPTOM.test(lead) || FAULT.test(lead)
  return tellsOfFailure && !ARTICLES.has(before[0] ?? '') && !LINKS.has(next)
}

/** Whether a report is of that name, and doesn't just mention it: "checkout 500s since 9", but not "the queue was full". */
export function standsAsReported(around: Neighbours): boolean {
  const [lead] = around.before.filter((word) => /^\p{L}/u.test(word))
  const ownsOutage = BELONGINGS.has(around.after[0] ?? '')
  return (
    lead === undefined ||
    ownsOutage ||
    REPORT_LEADS.has(lead) ||
    [isSaidToFail, standsAsName, isObjectOfFailure].some((test) => test(around))
  )
}

/** The same for a word that no SLO has as its name. That takes more, since "on status pages" names no service. */
export function standsAsUnknownName(around: Neighbours): boolean {
  const { before, after } = around
  if (before.length === 0) return after[0] === 'had'
  const endsPhrase = after[0] === undefined || ENDS_PHRASE.has(after[0])
  return endsPhrase && (isAskedAbout(around) || before[0] === 'for' || before[0] === 'on')
}

export const looksLikeAdjective = (word: string): boolean =>
  ['ly', 'al', 'all', 'ed', 'ive', 'um', 'td'].some((ending) => word.toLowerCase().endsWith(ending))

/** "Billing uptime?" and "can billing afford it?", but not "yearly uptime?". */
export function hasFigureAsked(word: string, around: Neighbours): boolean {
  const { before, after } = around
  if (after[0] === 'afford') return isAskedAbout(around)
  return after[0] === 'uptime' && before.length === 0 && !looksLikeAdjective(word)
}
