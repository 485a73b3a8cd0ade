// Decides what a sentence may put on the record: trouble that has happened, with a name and a time. Anything else only gets a question.

import type { Finding, NewOutage } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { isLowerBound } from '../../features/incidents/lower-bound.ts'
import { isWorse } from '../../features/record/bad-news.ts'
import { mayBeForIncidents } from '../../features/record/other-teams.ts'
import { lacksShare } from '../../features/record/size.ts'
import type { Phase } from '../../store/record.ts'
import { SERVES } from '../../values/outage/name-place.ts'
import { ELSEWHERE, SYMPTOM } from '../../values/outage/timeline-words.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { words } from '../../values/scan/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { slosCalled, withSharedNames } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import type { TextRange } from '../../values/types.ts'
import { blankOut, isShare, valuesIn } from '../../values/values.ts'
import { BROKE, DEPLOYS, GOES_ON, OUTAGE, STARTED } from './cues.ts'
import type { Scene } from './scene.ts'
import { chanceOfOutage, isUpToNow, tellsOfTrouble } from './trouble.ts'

/** The clause around a name, without any name. */
interface Around {
  readonly before: string
  readonly after: string
}

const CLAUSE_END = /[,;.!?] | (?:because|but|so|which) /
const TROUBLE = [OUTAGE, SYMPTOM, BROKE]

/** "The checkout API" is checkout, but "the checkout build" is something else. */
const PARTS = wordSet('api app page pages endpoint flow payments orders logins')
/** After one of these, a name belongs to something else or to a condition: "the PR for checkout", "we page when checkout is down". */
const NO_SUBJECT_AFTER = wordSet('of for in to with my his her their when whenever once unless until means mean')
const VERBS = wordSet('is are was were has have had been went got began broke fell threw took')
/** "Down to two tickets" and "broken up into modules" tell of no trouble. */
const TURNS_MEANING = wordSet('to by up into')

const LIKELY = 0.5
const SURE = 0.9

const isVerb = (word: string): boolean => VERBS.has(word) || word.endsWith('ed')

/** Whether its only words are those of any outage's report. */
function isPlain(text: string): boolean {
  const rest = TROUBLE.reduce((left, cue) => left.replace(new RegExp(cue, `g${cue.flags}`), ' '), text)
  return foreignWords(rest).every((word) => PARTS.has(word.toLowerCase()) || SERVES.has(word))
}

const firstTroubleIn = (text: string): RegExpExecArray | undefined =>
  TROUBLE.flatMap((cue) => [cue.exec(text)].filter((match) => match !== null)).toSorted((a, b) => a.index - b.index)[0]

/** Whether a name begins what is said, as it does after "30% of" too. */
function isSubjectAfter(before: string): boolean {
  const isOfAmount = valuesIn(before).length > 0 && isPlain(before)
  return isOfAmount || !(NO_SUBJECT_AFTER.has(words(before).at(-1) ?? '') || before.endsWith("'s "))
}

/** For a noun, as in "checkout outage 14:00-15:00". In "checkout errors have been zero" and "checkout outage review", it tells of none. */
function nounTellsOfTrouble({ before, after }: Around, rest: string): boolean {
  const saysHowBad = valuesIn(rest).some((value) => isShare(value) && value.value > 0)
  const isPlainEnough = saysHowBad ? chanceOfOutage(after) >= LIKELY : isPlain(after) && !words(rest).some(isVerb)
  return isPlain(before) && isPlainEnough
}

/** "Checkout was throwing errors", but not "checkout tests were failing" or "I raised the checkout timeout". */
function failsAsSubject(around: Around): boolean {
  const { before, after } = around
  const trouble = firstTroubleIn(after)
  if (!trouble || !isSubjectAfter(before)) return false
  const told = after.slice(0, trouble.index) + trouble[0]
  const rest = after.slice(told.length)
  const [first = ''] = words(told)
  // Some cues begin with their subject, as "builds fail" does.
  const isOfOtherNoun = !isVerb(first) && !told.includes("n't") && words(trouble[0]).length > 1 && !isPlain(first)
  if (isOfOtherNoun || !isPlain(after.slice(0, trouble.index)) || !tellsOfTrouble(`it${told}`)) return false
  const isAmount = TURNS_MEANING.has(words(rest)[0] ?? '') || (told.endsWith('down') && /^ [\d.]+%/.test(rest))
  if (isAmount && !trouble[0].startsWith('fail')) return false
  const hasVerb = words(told).some(isVerb) || told.includes("n't") || words(before).at(-1) === 'took'
  return (hasVerb && !/outage|incident/i.test(trouble[0])) || nounTellsOfTrouble(around, rest)
}

/** "Errors on checkout" and "nobody could use checkout", but not "Ada looked at errors on checkout" or "we couldn't deploy checkout". */
function failsAsObject({ before, after }: Around): boolean {
  const trouble = firstTroubleIn(before)
  if (!trouble || !tellsOfTrouble(before) || !isPlain(words(after)[0] ?? '')) return false
  const between = before.slice(trouble.index + trouble[0].length)
  if (words(between).length > 2 || DEPLOYS.test(between)) return false
  const isFelt = isPlain(before.slice(0, trouble.index)) && (isPlain(between) || !words(before).includes('we'))
  return isFelt || chanceOfOutage(`${before}it${after}`) >= SURE
}

/** "Checkout is down for 10 minutes" may be a rule or a plan, unless it says since when. */
const isOnlyGeneral = ({ after }: Around, stated: string): boolean =>
  /^ +(?:is|are|goes)\b/i.test(after) &&
  !(isUpToNow(stated) || GOES_ON.test(stated) || STARTED.test(stated) || words(stated).includes('started'))

/** Where the statement names what an outage is on. */
function namesOf(on: Affected, all: readonly TextRange[], { stated, turn }: Scene): readonly TextRange[] {
  if (on.slo !== null)
    return all.filter(({ from, to }) => slosCalled(stated.slice(from, to), turn.slos).some(({ id }) => id === on.slo))
  const from = on.service ? stated.toLowerCase().indexOf(on.service.toLowerCase()) : -1
  return on.service && from >= 0 ? [{ from, to: from + on.service.length }] : []
}

/** The clauses which say that the SLO or the service itself has failed. */
function failuresOf(on: Affected, scene: Scene): Around[] {
  const { stated, turn } = scene
  const all = sloNamesIn(stated, withSharedNames(turn.slos))
  const unnamed = blankOut(stated, all)
  return namesOf(on, all, scene).flatMap((name) => {
    const around = {
      before: unnamed.slice(0, name.from).split(CLAUSE_END).at(-1) ?? '',
      after:
        unnamed
          .slice(name.to)
          .replace(/^'s(?= been)/, ' has')
          .replace(/^'s/, ' is')
          .split(CLAUSE_END)[0] ?? '',
    }
    const fails = failsAsSubject(around) || failsAsObject(around)
    return fails && !ELSEWHERE.test(around.before + around.after) ? around : []
  })
}

/** A review, an incident channel and a workspace without SLOs leave no doubt about what trouble is on. */
function needsNoName({ stated, review, turn }: Scene): boolean {
  if (review) return true
  const isForOutages = turn.slos.length === 0 || (mayBeForIncidents(turn) && turn.viewer.here?.visibility !== 'unknown')
  return isForOutages && !ELSEWHERE.test(stated) && tellsOfTrouble(stated) && chanceOfOutage(stated) >= LIKELY
}

const hasStatedTime = (phase: Phase): boolean =>
  phase.kind === 'timed' ? !phase.lacksStart || phase.ending === 'known' : phase.length !== null

function isReport({ on, figures }: NewOutage, scene: Scene): boolean {
  const { stated, asksToLog, turn } = scene
  // One with a target of its own counts on no SLO.
  if (asksToLog || on.objective !== null) return true
  const hasLeastLength = valuesIn(stated).some((value) => value.kind === 'length' && isLowerBound(value, stated))
  const hasTime = figures.phases.some(hasStatedTime) || hasLeastLength
  if (needsNoName(scene)) return hasTime || (!lacksShare(figures) && turn.slos.length > 0)
  // "Last year" and "in 2019" give no day, so it would count for today.
  const isUndated = valuesIn(stated).some(({ kind, text }) => kind === 'period' || /^20\d\d$/.test(text))
  return hasTime && !isUndated && failuresOf(on, scene).some((around) => !isOnlyGeneral(around, stated))
}

function checked(finding: Finding, scene: Scene): Finding[] {
  if (finding.kind === 'outage') return [isReport(finding, scene) ? finding : { ...finding, kind: 'trouble' }]
  if (finding.kind !== 'figures') return [finding]
  // A report that adds nothing is still a sign that the outage goes on.
  const { incident, figures } = finding
  const isGoodNews = figures !== incident && !isWorse(figures, incident, scene.turn.now)
  const isOfIt =
    needsNoName(scene) || failuresOf(incident, scene).length > 0 || (figures === incident && isPlain(scene.stated))
  return isGoodNews || isOfIt ? [finding] : []
}

/** Turns each outage that isn't surely reported into a question. The lines that came with it then have no review to go to. */
export function onlyReported(findings: readonly Finding[], scene: Scene): Finding[] {
  const all = findings.flatMap((finding) => checked(finding, scene))
  const keepsLines = scene.review !== undefined || all.some(({ kind }) => kind === 'outage' || kind === 'figures')
  return keepsLines ? all : all.filter(({ kind }) => kind !== 'line')
}
