// Decides what a sentence may put on the record: trouble that has happened, with a name and a time. Anything else only gets a question.

import type { Finding, NewOutage } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { isLowerBound } from '../../features/incidents/lower-bound.ts'
import { isWorse } from '../../features/record/bad-news.ts'
import { mayBeForIncidents } from '../../features/record/other-teams.ts'
import { lacksShare } from '../../features/record/size.ts'
import type { Phase } from '../../store/record.ts'
import { isSaidToFail, neighboursOf } from '../../values/outage/name-place.ts'
import { ELSEWHERE, FAULT, SYMPTOM } from '../../values/outage/timeline-words.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { words } from '../../values/scan/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { slosCalled, withSharedNames } from '../../values/slo-names.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import type { TextRange } from '../../values/types.ts'
import { blankOut, valuesIn } from '../../values/values.ts'
import { DEPLOYS, GOES_ON, OUTAGE, STARTED } from './cues.ts'
import type { Scene } from './scene.ts'
import { chanceOfOutage, isUpToNow, tellsOfTrouble } from './trouble.ts'

/** The clause around a name, without any name. */
interface Around {
  readonly before: string
  readonly after: string
}

const CLAUSE_END = /[,;.!?] | (?:because|but|so|which) /
const TROUBLE = [OUTAGE, SYMPTOM, FAULT]

/** "The checkout API" is checkout, but "the checkout build" is something else. */
const PARTS = wordSet('api app page pages endpoint flow payments orders logins')
/** After one of these, a name belongs to something else or to a condition: "the PR for checkout", "we page when checkout is down". */
const NO_SUBJECT_AFTER = wordSet('of for in to with my his her their when whenever once unless until means mean')
const VERBS = wordSet('is are was were has have had been went got started began broke fell')
/** "Down to two tickets" and "broken up into modules" tell of no trouble. */
const TURNS_MEANING = wordSet('to by up into')

const LIKELY = 0.5
const SURE = 0.9

/** Whether its only words are those of any outage's report. */
function isPlain(text: string): boolean {
  const rest = TROUBLE.reduce((left, cue) => left.replace(new RegExp(cue, `g${cue.flags}`), ' '), text)
  return foreignWords(rest).every((word) => PARTS.has(word.toLowerCase()))
}

const firstTroubleIn = (text: string): RegExpExecArray | undefined =>
  TROUBLE.flatMap((cue) => [cue.exec(text)].filter((match) => match !== null)).toSorted((a, b) => a.index - b.index)[0]

/** "Checkout was throwing errors" and "checkout outage", but not "checkout tests were failing" or "I raised the checkout timeout". */
function failsAsSubject({ before, after }: Around): boolean {
  const trouble = firstTroubleIn(after)
  if (!trouble || NO_SUBJECT_AFTER.has(words(before).at(-1) ?? '') || before.endsWith("'s ")) return false
  const lead = after.slice(0, trouble.index)
  const [next = ''] = words(after.slice(trouble.index + trouble[0].length))
  if (TURNS_MEANING.has(next) && !trouble[0].startsWith('fail')) return false
  if (!isPlain(lead) || !tellsOfTrouble(`it${lead}${trouble[0]}`)) return false
  const hasVerb = words(lead + trouble[0]).some((word) => VERBS.has(word) || word.endsWith('ed'))
  return (hasVerb && trouble[0].match(/incident|outage/i) === null) || (isPlain(before) && isPlain(after))
}

/** "Errors on checkout" and "nobody could use checkout", but not "Ada looked at errors on checkout" or "we couldn't deploy checkout". */
function failsAsObject({ before, after }: Around): boolean {
  const trouble = firstTroubleIn(before)
  if (!trouble || !tellsOfTrouble(before) || !isPlain(words(after)[0] ?? '')) return false
  const between = before.slice(trouble.index + trouble[0].length)
  if (words(between).length > 2 || DEPLOYS.test(between)) return false
  return isPlain(before) || chanceOfOutage(`${before}it${after}`) >= SURE
}

/** "Checkout is down for 10 minutes" may be a rule or a plan, unless it says since when. */
const isOnlyGeneral = ({ after }: Around, stated: string): boolean =>
  /^(?:'s| +(?:is|are|goes))(?! been)\b/i.test(after) &&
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
      after: unnamed.slice(name.to).split(CLAUSE_END)[0] ?? '',
    }
    const servesErrors = isSaidToFail(neighboursOf(stated, name)) && isPlain(around.before)
    const fails = servesErrors || failsAsSubject(around) || failsAsObject(around)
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
  return hasTime && failuresOf(on, scene).some((around) => !isOnlyGeneral(around, stated))
}

function checked(finding: Finding, scene: Scene): Finding[] {
  if (finding.kind === 'outage') return [isReport(finding, scene) ? finding : { ...finding, kind: 'trouble' }]
  if (finding.kind !== 'figures' || !isWorse(finding.figures, finding.incident, scene.turn.now)) return [finding]
  return needsNoName(scene) || failuresOf(finding.incident, scene).length > 0 ? [finding] : []
}

/** Turns each outage that isn't surely reported into a question. The lines that came with it then have no review to go to. */
export function onlyReported(findings: readonly Finding[], scene: Scene): Finding[] {
  const all = findings.flatMap((finding) => checked(finding, scene))
  const keepsLines = scene.review !== undefined || all.some(({ kind }) => kind === 'outage' || kind === 'figures')
  return keepsLines ? all : all.filter(({ kind }) => kind !== 'line')
}
