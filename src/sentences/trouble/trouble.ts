// Tells whether a statement says that the team's own service is failing or has failed, so that Nines asks if nothing else records that.

import { parseDefinition } from '../../features/concepts/team/definitions.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { phaseOnDay } from '../../features/incidents/interview/phases.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { incidentsOn } from '../../features/record/reader.ts'
import { isRunning } from '../../features/record/size.ts'
import { failingNow } from '../../features/slos/asked-trouble.ts'
import { hasSloAtHand, ownSlos, usualSlos } from '../../features/slos/choose.ts'
import { hasAnyOf } from '../../lib/format/phrases.ts'
import { keywords } from '../../lib/search/terms.ts'
import { words } from '../../lib/search/words.ts'
import type { Figures, Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { dayOf, todayOf } from '../../values/day.ts'
import { hasOtherTopic } from '../../values/outage/vocabulary.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { severitiesIn, severityIn } from '../../values/severity.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { DAY_MS } from '../../values/time.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import type { Clock } from '../../values/types.ts'
import { blankOut, hasTime, hasValueOfKind, isShare, isTimed, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning } from '../meanings/review.ts'
import { DEPLOYS, DOWN, FUTURE, OURS, OUTAGE, PAST, PRESENT, WHAT_IF } from './cues.ts'
import { clausesOf, valuesOfKind } from './edges.ts'
import { failingOn, ongoingFindings } from './running.ts'
import { onOnlySlo, onSlo, type Scene } from './scene.ts'

const NEGATIONS = wordSet('not never isn aren hasn haven')
const OVER = wordSet('fixed recovered resolved back')
/** They say nothing of what a clause is about. */
const ASIDE = wordSet('yet happening')

/** Whether a clause says that the outage goes on now, as "it isn't fixed" and "it's still failing" do. */
function clauseSaysNotOver(clause: string): boolean {
  const tokens = words(clause)
  const subject = tokens.filter((word) => !NEGATIONS.has(word) && !ASIDE.has(word)).join(' ')
  const isOfOtherTime = PAST.test(clause) || FUTURE.test(clause) || valuesIn(clause).length > 0
  if (isOfOtherTime || clause.includes('?') || hasOtherTopic(subject)) return false
  // With a negation, only a denied end counts, as in "it isn't fixed".
  if (tokens.some((word) => NEGATIONS.has(word))) return tokens.some((word) => OVER.has(word))
  const { start, end, still } = cuesOf(clause)
  const isBack = tokens.includes('again') && end < END.better
  const isOfNow = tokens.includes('is') || tokens.includes('are') || clause.includes("'s ")
  return isOfNow && (DOWN.test(clause) || isBack || (still && start >= START.fault))
}

/** Whether it says that an outage isn't over. Only its last clause counts, since "it's down, we roll back, it recovers" tells a story. */
export const saysNotOver = (stated: string): boolean =>
  !WHAT_IF.test(stated) && clauseSaysNotOver(clausesOf(stated).at(-1) ?? '')

export const isUpToNow = hasAnyOf('since, ago, for the last, for the past')

/** "Checkout timing out since 9:10" has no verb that gives its tense. */
const lastsUntilNow = (stated: string): boolean =>
  isUpToNow(stated) &&
  words(stated).some((word) => word.endsWith('ing')) &&
  cuesOf(stated).end < END.works &&
  tellsOfTrouble(stated)

/** Whether a statement is in the present tense, with no word for the past. */
export const isPresent = (stated: string): boolean =>
  (PRESENT.test(stated) || lastsUntilNow(stated)) && !PAST.test(stated)

/** Whether a statement has words for an outage or a fault. It may also say that the trouble is over. */
export const tellsOfTrouble = (stated: string): boolean =>
  DOWN.test(stated) ||
  OUTAGE.test(stated) ||
  stated.split(/[,.;] | and | but /).some((clause) => cuesOf(clause).start >= START.fault)

const DENIED_TROUBLE = /(?:\bnot|n't|\bnever)(?: been)? (?:down|out|offline|broken|failing)\b/gi

/** Whether all the trouble that it names is denied, as in "it wasn't down from 14:00 to 15:00". */
export function deniesTrouble(stated: string): boolean {
  const rest = stated.replace(DENIED_TROUBLE, ' ')
  return rest !== stated && !valuesIn(rest).some(isShare) && cuesOf(rest).start < START.symptom && !DOWN.test(rest)
}

/** "Not down for long" and "not down all day, only 14:00-15:00" limit an outage, and so tell of one. */
function limitsDenial(clause: string): boolean {
  const [, after] = clause.split(DENIED_TROUBLE)
  if (after === undefined) return hasTime(clause) && !hasOtherTopic(clause)
  const [next] = words(after)
  if (next === 'for') return !hasValueOfKind(after, 'length')
  return next === 'until' || next === 'till'
}

export const onlyDenies = (stated: string): boolean => deniesTrouble(stated) && !clausesOf(stated).some(limitsDenial)

/** Whether a statement is about the team's own service. Beside a question about deploying, any trouble may be. */
export const isAboutUs = ({ stated, asked, named }: Scene): boolean =>
  named.length > 0 || OURS.test(stated) || DEPLOYS.test(asked)

function isOfAnotherDay(stated: string, clock: Clock): boolean {
  const days = valuesOfKind(stated, 'day', 'period')
  return (
    days.length > 0 && !isPresent(stated) && days.every(({ text }) => !dayOf(text, clock)?.equals(todayOf(clock)))
  )
}

export const chanceOfOutage = (stated: string): number => chanceOfMeaning(stated, ['outage', 'start', 'share'])

/** Whether a statement is about now, also without a present tense, as in "seeing timeouts" and "the db just crashed". */
function isOfNow(stated: string): boolean {
  const tokens = words(stated)
  const isUnderWay = tokens.some((word) => word.endsWith('ing')) && !tokens.some((word) => word.endsWith('ed'))
  return isPresent(stated) || (!PAST.test(stated) && !hasTime(stated) && (isUnderWay || tokens.includes('just')))
}

/** Whether a statement in a review tells of new trouble. The past tense is about its outage, and "we can't reproduce it" about the work. */
function isFailingAgain(scene: Scene): boolean {
  const { stated, named } = scene
  const { start, comesBack } = cuesOf(stated)
  if (!isOfNow(stated) || onlyDenies(stated)) return false
  const hasSymptom = start >= START.symptom && (named.length > 0 || DOWN.test(stated))
  if (comesBack || isUnknownState(scene) || hasSymptom) return true
  return (tellsOfTrouble(stated) || words(stated).includes('again')) && chanceOfOutage(stated) >= 0.5
}

/** Whether the thread's review has an incident for every SLO that the statement names. */
function isOfReview({ named, incidents, mayStandFor }: Scene): boolean {
  const hasAll = named.every(({ id }) => incidents.some(({ slo }) => slo === id || slo === null))
  return hasAll && incidents.some(mayStandFor)
}

/** Whether words without an SLO, such as "payments are failing", may be about the channel's. A language model has judged that already. */
function soundsLikeOutage({ stated, turn }: Scene): boolean {
  const { context } = turn
  const mayBeOurs = !context.model && !context.thread.question && hasSloAtHand(turn)
  // In a timeline, "start" marks an outage's. By itself it asks for help.
  const saysMore = words(stated).length > 1 || DOWN.test(stated) || OUTAGE.test(stated)
  return mayBeOurs && saysMore && !PAST.test(stated) && !hasTime(stated) && chanceOfOutage(stated) >= 0.7
}

/** The incidents that are failing on the SLOs that are meant. Empty if one that it names has none. */
async function failingMeant(scene: Scene): Promise<Incident[]> {
  const { named, turn } = scene
  // Another service's outage says nothing of the one that is meant.
  const ids = affectedMeant(scene).map(({ slo }) => slo)
  const meant = ids.includes(null) ? ownSlos(turn) : turn.slos.filter(({ id }) => ids.includes(id))
  const failing = await failingOn(meant, scene)
  return named.every(({ id }) => failing.some(({ slo }) => slo === id)) ? failing : []
}

const LINKING_VERBS = ["'s ", ' is ', ' seems ', ' looks ', ' feels ']

/** "Checkout is borked" says something of an SLO in words that no list has, so Nines asks. */
function isUnknownState({ stated, asked, review, turn }: Scene): boolean {
  if (asked !== '' || valuesIn(stated).length > 0 || !cuesOf(stated).isUnknown) return false
  const states = sloNamesIn(stated, turn.slos).flatMap(({ to }) =>
    LINKING_VERBS.flatMap((verb) =>
      stated.slice(to).toLowerCase().startsWith(verb) ? stated.slice(to + verb.length) : [],
    ),
  )
  // A state takes a word or two. A longer remark, and any in a review, has to sound like trouble.
  const isBrief = !review && states.some((state) => words(state).length <= 2)
  return states.length > 0 && (isBrief || chanceOfOutage(stated) >= 0.2)
}

/** A share at a time of day, with no word for what it's of, is most likely an outage's. */
export function isBareReport({ stated, asked, review, turn }: Scene): boolean {
  const values = valuesIn(stated)
  const hasTimeOfDay = values.some((value) => isTimed(value) && value.kind !== 'length')
  if (asked !== '' || review || turn.context.thread.calculation || !hasTimeOfDay || !values.some(isShare))
    return false
  return keywords(blankOut(stated, [...values, ...sloNamesIn(stated, turn.slos)])).length === 0
}

const ALSO = wordSet('too also both well hit affected impacted')
const DENIALS = wordSet('not never wasn weren isn didn wasnt no only fine unaffected')
const OTHERS = wordSet('another other')

/** The SLOs that a review has no incident on, if a statement says that its outage has reached them. */
function alsoHit({ stated, named, review, turn }: Scene): readonly SloRow[] {
  const tokens = words(stated)
  const incidents = review?.incidents ?? []
  const hasSpread = tokens.some((word) => ALSO.has(word)) && !tokens.some((word) => DENIALS.has(word))
  if (incidents.length === 0 || !hasSpread || cuesOf(stated).end >= END.part) return []
  const isOfAny = tokens.some((word, at) => OTHERS.has(word) && tokens[at + 1]?.startsWith('service'))
  const meant = isOfAny ? ownSlos(turn) : named
  return meant.filter(({ id }) => !incidents.some(({ slo }) => slo === id))
}

/** Whether a question takes an outage for granted, as "our uptime after it crashed at 9?" does, and the record has none of the last day. */
async function isTakenForGranted({ asked, named, turn }: Scene): Promise<boolean> {
  const tokens = asked.split(' ')
  const conjunctionAt = tokens.findLastIndex((word) => word === 'after' || word === 'since')
  const clause = conjunctionAt < 0 || WHAT_IF.test(asked) ? '' : tokens.slice(conjunctionAt + 1).join(' ')
  const isOfUs = OURS.exec(clause)?.index === 0 || sloNamesIn(clause, turn.slos)[0]?.from === 0
  if (!isOfUs || !tellsOfTrouble(clause) || isOfAnotherDay(clause, turn.clock)) return false
  const slos = named.length > 0 ? named : usualSlos(turn.slos, turn.viewer.place)
  const recent = await incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)
  return recent.length === 0
}

/** Trouble that users feel at a time of day is most likely the team's, whatever it names. */
const isFeltAtTime = (stated: string): boolean =>
  cuesOf(stated).start >= START.symptom && hasValueOfKind(stated, 'time', 'range')

/** Whether it declares an incident without naming a symptom, as "sev1 on checkout" does. */
function declaresIncident({ stated, asked, named, review }: Scene): boolean {
  const isDeclared = severitiesIn(stated).length > 0 || words(stated).some((word) => word.startsWith('declar'))
  return isDeclared && !review && asked === '' && named.length > 0 && !PAST.test(stated)
}

/** In "is checkout down? customers are complaining", only the question has a word for trouble. */
function hasReasonToAsk({ stated, asked, named, review }: Scene): boolean {
  const asksIfDown = named.length > 0 && words(asked)[0] === 'is' && DOWN.test(asked)
  return asksIfDown && !review && OURS.test(stated) && cuesOf(stated).end < END.works && !PAST.test(stated)
}

/** Whether the message tells of trouble today that the thread's review doesn't cover. */
async function isNews(scene: Scene, isReport: boolean): Promise<boolean> {
  const { stated, review, turn } = scene
  const isGoodNews = isPresent(stated) && cuesOf(stated).end >= END.works
  // The review already has this outage, so it's only news that it isn't over or has come back.
  if (isOfReview(scene)) return saysNotOver(stated) || (isFailingAgain(scene) && !isGoodNews)
  if (declaresIncident(scene) || hasReasonToAsk(scene)) return true
  const isTrouble = (tellsOfTrouble(stated) && !onlyDenies(stated)) || isUnknownState(scene)
  const isOurTrouble = isTrouble && (isAboutUs(scene) || soundsLikeOutage(scene) || (!review && isFeltAtTime(stated)))
  if (!(isOurTrouble || isReport || isBareReport(scene))) return !review && (await isTakenForGranted(scene))
  return !isOfAnotherDay(stated, turn.clock) && !isGoodNews
}

/** What the trouble is on: what the statement names, with "again" the review's services, or else the channel's only SLO or any of them. */
export function affectedMeant({ stated, affected, incidents, turn }: Scene): readonly Affected[] {
  if (affected.length > 0) return affected
  if (incidents.length > 0 && words(stated).includes('again')) return incidents
  const own = ownSlos(turn)
  const meant = own.length > 0 ? own : turn.slos.filter(({ id }) => incidents.some(({ slo }) => slo === id))
  return [onOnlySlo(meant)]
}

function troubleOn(affected: readonly Affected[], figures: Figures, { stated }: Scene): Finding[] {
  const severity = severityIn(stated)
  return affected.map((on) => ({ kind: 'trouble', on, figures, details: severity ? { severity } : {} }))
}

/** The trouble to ask about beside outages that are over, as in "it was down 16:00-16:10 and is down again". */
export function troubleBeside(findings: readonly Finding[], scene: Scene): Finding[] {
  const { now } = scene.turn
  const areOver = findings.every((finding) => finding.kind === 'line' || !isRunning(finding.figures, now))
  const goesOnNow = areOver && scene.hasSlo && saysNotOver(scene.stated)
  return goesOnNow ? troubleOn(affectedMeant(scene), failingNow(now), scene) : []
}

/**
 * The trouble to ask about, or a sign that a failing outage goes on. With `isReport`, the statement would have been a new outage
 * if its day had none yet, so it may be another one whatever its words are.
 */
export async function findTrouble(scene: Scene, isReport = false): Promise<Finding[]> {
  const { stated, review, turn } = scene
  if (!scene.hasSlo || parseDefinition(scene.typed, turn.context.library)) return []
  if (!(await isNews(scene, isReport))) {
    const others = alsoHit(scene).map(({ id }) => onSlo(id))
    const known = review?.incidents.at(-1)
    // A count of failed events is of its own SLO.
    return known ? troubleOn(others, { ...known, failed: null, counted: null }, scene) : []
  }
  const failing = (await failingMeant(scene)).at(-1)
  if (failing) return isOfNow(stated) && tellsOfTrouble(stated) ? ongoingFindings(failing, scene) : []
  const today: Figures = { phases: [phaseOnDay(todayOf(turn.clock), turn.clock)], failed: null, counts: 'yes' }
  const isOver = (PAST.test(stated) || stateOfAlert(scene.typed) === 'resolved') && !saysNotOver(stated)
  return troubleOn(affectedMeant(scene), isOver ? today : failingNow(turn.now), scene)
}
