// Splits a statement into clauses, and tells which of them have only the words of an outage's report.

import { entriesToKeep } from '../../features/incidents/entries/parse/labels.ts'
import { checkFailed } from '../../features/incidents/figure-edits.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { sloOf } from '../../features/record/reader.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { replaceRange } from '../../values/kind.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { SERVES } from '../../values/outage/name-place.ts'
import { SYMPTOM } from '../../values/outage/timeline-words.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { NAME, slosCalled, withSharedNames } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { cuesOf, END } from '../../values/timeline/cues.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { blankOut, hasValueOfKind, valuesIn, withoutDenied } from '../../values/values.ts'
import { BROKE, CORRECTS, DEPLOYS, DOWN, NOT_UNTIL, OUTAGE } from './cues.ts'
import type { Scene } from './scene.ts'
import { OF_HOLIDAYS } from './stated-day.ts'
import { chanceOfOutage, tellsOfTrouble } from './trouble.ts'

export interface Clause {
  /** The name of the outage's SLO or service has become NAME. */
  readonly text: string
  /** Whether it names that one, or only another SLO. */
  readonly subject: 'named' | 'other' | 'none'
  readonly isPlain: boolean
  /** What leads up to it is plain too: its sentence so far, or without a name the whole message, since that says what "it" is. */
  readonly hasPlainLead: boolean
}

const OTHER_NAME = 'otherservice'
const LIST_OF_NAMES = new RegExp(
  `(?:${NAME}|${OTHER_NAME})(?:(?:, | and |, and | ?[&/+] ?)(?:${NAME}|${OTHER_NAME}))+`,
  'g',
)

/** A cause or a consequence begins with one of these. */
const NEXT_CLAUSE = / (?=(?:and|but|so|which|when|while|after|during|with|until (?:we|the|it)) )/gi

/** What can be down. In "checkout traffic was down", something has only become less. */
const SUBJECTS = wordSet(
  `${NAME} ${OTHER_NAME} it we that this both all everything site website prod production service system api app page pages endpoint flow payments logins database db`,
)
const SAID_TO_BE_DOWN = /(\p{L}+)(?:'s|'re| (?:is|are|was|were|went|ha[sd] been|have been))(?: \w+)? down\b/u
const DOWN_BY_AMOUNT = /\bdown (?:to |by |[\d.]+%)/

/** These are no sign of another topic either. */
const ALSO_PLAIN = wordSet(
  'orders timing timed nobody every some lots least issues trouble happening real part single payment stop kept',
)

/** The word that says what didn't work may be any, as in "couldn't pay" and "stopped taking". */
const INABILITY = /(?:\w+n't|not|cannot|unable to|stopped|no(?:body| one) c(?:an|ould)) (\w+)/gi
/** A success rate that falls is trouble, unlike traffic that does. */
const LESS_SUCCESS = /success rate \w+/i
/** A cause may stand first, as in "a bad deploy took checkout down". */
const TOOK_DOWN = new RegExp(`^.* took (?:${NAME} down|down ${NAME})`)
/** Whoever was hit, as in "for EU users" and "in eu-west-1". */
const HIT = /\bfor (?:\S+ ){1,3}(?=users|customers|people)|\bin (?:(?:the )?\S+ region|\S+-\d)/i
/** In a review, people pass on what others have seen: "support says it began at 8:20". */
const SOURCE = new RegExp(
  `^(?!no)(?:\\w+ ){1,2}(?:says?|shows?|thinks) (?:that )?(?=it |we |${NAME})|\\bI meant?\\b`,
  'i',
)

const isReportWord = (word: string): boolean =>
  [SUBJECTS, ALSO_PLAIN, SERVES, OF_HOLIDAYS].some((set) => set.has(word.toLowerCase())) ||
  SYMPTOM.test(word) ||
  BROKE.test(word)

/** Whether a phrase such as "couldn't pay" or "not fixed" says that something didn't work. */
const isInability = (phrase: string, verb: string): boolean =>
  (SYMPTOM.test(phrase) && !SYMPTOM.test(verb) && !DEPLOYS.test(verb)) || ['fixed', 'back'].includes(verb)

/** Each phrase for trouble becomes one word. */
const simplified = (clause: string): string =>
  clause
    .replace(TOOK_DOWN, `${NAME} down`)
    .replace(OUTAGE, 'outage')
    .replace(LESS_SUCCESS, (phrase) => (SYMPTOM.test(phrase) ? 'errors' : phrase))
    .replace(HIT, 'for ')
    .replace(INABILITY, (phrase, verb) => (isInability(phrase, verb) ? 'down' : phrase))

/** Whether a clause has only the words of a report. "Checkout was down for an hour" has, but "checkout traffic was down 20%" hasn't. */
function isPlain(clause: string): boolean {
  const text = simplified(clause)
  // "Didn't end until 16:00" denies no trouble.
  const foreign = foreignWords(NOT_UNTIL.test(text) ? text.replace(/n't| not\b/, '') : text)
  const subject = SAID_TO_BE_DOWN.exec(clause)?.[1]?.toLowerCase()
  const isOfOtherThing = subject !== undefined && !SUBJECTS.has(subject) && !isStop(subject)
  const isImagined = words(text).includes('could')
  return foreign.every(isReportWord) && !isOfOtherThing && !isImagined && !DOWN_BY_AMOUNT.test(clause)
}

const MOST_NAMES = 2

/** The unknown word or two in the first clause, which may be a service's name. A guest or a new workspace has no SLO to compare with. */
function possibleNames(text: string): readonly string[] {
  const opening = text.slice(0, clausesIn(text)[0]?.to)
  const unknown = foreignWords(simplified(opening)).filter(
    (word) => !isReportWord(word) && !isStop(word.toLowerCase()),
  )
  return unknown.length <= MOST_NAMES ? unknown : []
}

/** The statement with NAME for the affected SLO or service, and OTHER_NAME for other SLOs. A list of names becomes one. */
function withNamesMasked({ slo, service }: Affected, { stated, review, turn: { slos } }: Scene): string {
  const [labelled, other] = entriesToKeep(stated)
  const text = withoutDenied(labelled && !other ? stated.slice(stated.indexOf(':') + 1).trim() : stated)
  const isAffected = (name: string): boolean =>
    slo === null ? name.toLowerCase() === service?.toLowerCase() : slosCalled(name, slos).some(({ id }) => id === slo)
  const masked = sloNamesIn(text, withSharedNames(slos)).reduceRight(
    (line, name) => replaceRange(line, name, isAffected(text.slice(name.from, name.to)) ? NAME : OTHER_NAME),
    text,
  )
  const unseen = review || slos.length > 0 ? [] : possibleNames(masked)
  const withService = (service ? [service] : unseen).reduce(
    (line, name) => line.replace(new RegExp(`\\b${RegExp.escape(name)}\\b`, 'gi'), NAME),
    masked,
  )
  return withService.replace(LIST_OF_NAMES, (list) => (list.includes(NAME) ? NAME : OTHER_NAME))
}

/** Splits a sentence into its clauses, but never inside a value such as "between 13:00 and 15:00". */
function splitClauses(sentence: string): string[] {
  const masked = blankOut(sentence, valuesIn(sentence), '_')
  const starts = [
    ...clausesIn(sentence).map(({ from }) => from),
    ...masked.matchAll(NEXT_CLAUSE).map(({ index }) => index),
  ]
  const cuts = [...new Set(starts)].sort((a, b) => a - b)
  return cuts.map((from, at) => sentence.slice(from, cuts[at + 1]).trim())
}

function subjectOf(text: string): Clause['subject'] {
  if (text.includes(NAME)) return 'named'
  return text.includes(OTHER_NAME) ? 'other' : 'none'
}

/** Whether a clause may stand before a report: a plain one, a correction, or the team's story, as in "we deployed at 9, and…". */
function leadsUpToReport({ text, isPlain }: Clause, next: Clause['subject']): boolean {
  if (!text.endsWith(',')) return isPlain
  const isStory = next === 'named' && (words(text)[0] === 'we' || hasValueOfKind(text, 'time'))
  return isPlain || isStory || CORRECTS.test(text)
}

/** The statement's clauses, each with whether it names this SLO or service, and whether it has only a report's words. */
export function reportClauses(on: Affected, scene: Scene): Clause[] {
  const clauses: Clause[] = []
  for (const sentence of sentencesOf(withNamesMasked(on, scene))) {
    const sentenceStart = clauses.length
    for (const text of splitClauses(sentence)) {
      const subject = subjectOf(text)
      const earlier = clauses.slice(subject === 'named' ? sentenceStart : 0)
      const hasPlainLead = earlier.every((clause) => leadsUpToReport(clause, subject))
      clauses.push({ text, subject, isPlain: isPlain(scene.review ? text.replace(SOURCE, '') : text), hasPlainLead })
    }
  }
  return clauses
}

const LIKELY = 0.5

/**
 * Whether a clause says that something failed. "Errors on checkout" does, but "the checkout timeout is 5 minutes" and
 * "the errors are gone" don't.
 */
export function saysItFailed(clause: string): boolean {
  if (DOWN.test(clause) || OUTAGE.test(clause)) return true
  const isNone = valuesIn(clause).some(({ value, kind }) => value === 0 && kind !== 'time')
  if (!tellsOfTrouble(clause) || isNone || cuesOf(clause).end >= END.better) return false
  const hasVerb =
    BROKE.test(clause) ||
    clause.includes("n't") ||
    words(clause).some((word) => word === 'had' || word.endsWith('ing'))
  return hasVerb || chanceOfOutage(clause.replace(NAME, 'it')) >= LIKELY
}

const DENIALS = wordSet('not no never none nobody wasn weren didn isn aren unaffected')
const DENIED = wordSet(
  `${NAME} but and it we that is are was were really actually users customers down affected impacted impact hit`,
)
const retracts = hasAnyOf('false alarm, kidding, ignore, never mind')

/** Whether a clause takes a report back, as "it wasn't", "we were not affected" and "false alarm" do. */
export function takesBack({ text }: Clause): boolean {
  const tokens = words(text)
  const rest = tokens.filter((word) => !DENIALS.has(word))
  const onlyDenies = rest.length > 0 && rest.length < tokens.length && rest.every((word) => DENIED.has(word))
  return onlyDenies || retracts(text)
}

/** A count replaces the estimate, so it has to be of all requests: neither "3 payments failed" nor "200 requests failed a minute". */
const FAILED_REQUESTS = /^ (?:requests (?:\w+ )?failed|failed requests)\b(?! ?(?:\/|(?:per|an?|each|every|more)\b))/i

/** The count of failed requests. Null unless there's just one, in plain words, and the SLO has the traffic to measure it against. */
export function statedCount(on: Affected, scene: Scene): number | null {
  const slo = sloOf(on, scene.turn)
  if (!slo?.traffic) return null
  const [count, other] = reportClauses(on, scene)
    .filter(({ isPlain, subject }) => isPlain && subject !== 'other')
    .flatMap(({ text }) =>
      valuesIn(text).filter(({ kind, to }) => kind === 'number' && FAILED_REQUESTS.test(text.slice(to))),
    )
  if (!count || other || !Number.isInteger(count.value)) return null
  return unlessRefused(() => checkFailed(count.value, slo) ?? count.value) ?? null
}
