// The small reader finds what a message states about an outage, without a language model. Words are kept at once, and figures ask.
// In a review, "it began at 14:05" proposes another start for the incident, and "the pool ran dry" is kept as an entry.

import { askToConfirm } from '../../../core/ask-first.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Candidate, orQuestionBack, questionCandidate } from '../../../core/grammar/candidate.ts'
import { compact, type Part } from '../../../core/reply.ts'
import { parseDefinition } from '../../../features/concepts/team/definitions.ts'
import { changeCall } from '../../../features/incidents/buttons.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import type { Finding } from '../../../features/incidents/findings/finding.ts'
import { affectedBy, type Naming } from '../../../features/incidents/log/affected.ts'
import { withoutEntries } from '../../../features/incidents/paste/read.ts'
import { incidentName } from '../../../features/record/describe.ts'
import { isRunning } from '../../../features/record/size.ts'
import { mayBeWorse } from '../../../features/slos/asked-trouble.ts'
import { awaitsLogging } from '../../../features/slos/unconfirmed.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures } from '../../../store/record.ts'
import { todayOf } from '../../../values/day.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { DAY_MS, isAbsolute } from '../../../values/time.ts'
import { sentencesOf } from '../../../values/timeline/lines.ts'
import {
  blankOut,
  hasTime,
  isShare,
  isTimed,
  namesDay,
  targetsIn,
  typedTarget,
  valuesIn,
} from '../../../values/values.ts'
import { asksAboutPaste } from '../../alerts/pasted.ts'
import { asksOfReview, surelyMeans } from '../../meanings/review.ts'
import { openMessage } from '../../message.ts'
import { findCorrection, isRelapse, plansPart } from '../../trouble/correction.ts'
import { CORRECTS, OTHER_SIZE, PAST, WHAT_IF } from '../../trouble/cues.ts'
import { findOutages } from '../../trouble/first-report.ts'
import { onlyReported } from '../../trouble/is-report.ts'
import { hasSeveralImpacts } from '../../trouble/parts.ts'
import { findRecovery, readTrouble, sceneOf, sentenceWithOnlyDay } from '../../trouble/read.ts'
import { incidentMeant, objectiveIn, type Scene } from '../../trouble/scene.ts'
import { respelled } from '../../trouble/split.ts'
import { namesOnlyHoliday, statedDay } from '../../trouble/stated-day.ts'
import {
  findTrouble,
  isBareReport,
  isPresent,
  isUpToNow,
  tellsOfTrouble,
  troubleBeside,
} from '../../trouble/trouble.ts'
import { DOWNTIME_AHEAD } from '../record-questions/ahead.ts'
import { askWhatIsLeftOut, askWhetherItChanges, readingChoices } from './ask-back.ts'
import { entriesBeside, figuresIn, figuresInLine } from './figures.ts'
import { denialReply, possibleTrouble, troubleWithMore } from './possible-report.ts'
import { detectionQuestion, isTalkOfDay, keepCall, onlyPromises, tellsNothing } from './words.ts'

export interface Statements {
  readonly findings: readonly Finding[]
  /** The call that keeps its words, or a question back. */
  readonly write?: Candidate | undefined
  /** What is left to answer. It's the whole message if the reader has taken no value from it. */
  readonly rest: string
  /** What becomes of it if it turns out to ask nothing that Nines knows. */
  readonly otherwise?: Candidate | undefined
  /** The question about the values that nothing has used. */
  readonly askBack?: readonly Part[] | undefined
  /** What it was read against, if it has figures that may go on the record. */
  readonly scene?: Scene
}

/** Whether a statement has an impact, a time, a length or a corrected number. A length of days is mostly a setting's, so it's none. */
const hasFigure = (stated: string): boolean =>
  valuesIn(stated).some((value) => {
    if (isShare(value)) return true
    if (value.kind === 'number') return CORRECTS.test(stated) && (tellsOfTrouble(stated) || !hasOtherTopic(stated))
    const isDaysLong = value.kind === 'length' && value.value >= DAY_MS / 1000
    return isTimed(value) && !isDaysLong
  })

/** Asks what an unclear correction means, with buttons for its likeliest readings and for the form. */
function askWhichValue(scene: Scene): Candidate {
  const { incidents, stated, turn } = scene
  const meant = incidentMeant(scene)
  const readings = meant ? readingChoices(stated, meant, scene, meant) : []
  const changeable = readings.length > 0 && meant ? [meant] : incidents.slice(-3)
  const forms = changeable.map((each) => ({
    label: `Change ${incidentName(each, turn)}`,
    call: changeCall(each),
  }))
  const ask = readings.length > 0 ? 'What should it be?' : 'Do you want to put it into the form?'
  const message = `I can't tell what that corrects, so I've changed nothing. ${ask}`
  return questionCandidate(new Refusal('guess', message).offering([...readings, ...forms]))
}

/** Asks what an unclear correction means. The outage may have been worse, so the thread gets no yes to deploying meanwhile. */
function askWhetherWorse(scene: Scene): Candidate {
  const asked = askWhichValue(scene)
  const incident = incidentMeant(scene) ?? scene.incidents.at(-1)
  if (!incident || plansPart(scene.stated)) return asked
  return { ...asked, next: { ...asked.next, askedTrouble: mayBeWorse(incident, scene.turn.now) } }
}

/** Whether a statement only gives the time zone of earlier times, as "those times are CET" does. */
function namesZoneOfTimes(stated: string): boolean {
  const isZone = (word: string): boolean => valuesIn(`10:00 ${word}`)[0]?.parts?.zone !== undefined
  return !hasTime(stated) && words(stated).includes('times') && stated.split(/[ ,.]+/).some(isZone)
}

/** Whether a statement corrects something, tells of more downtime, or gives figures for one of several incidents. */
function mayChangeIncident(scene: Scene): boolean {
  const { stated, incidents } = scene
  if (plansPart(stated) || isRelapse(stated) || hasSeveralImpacts(stated) || surelyMeans(stated, 'share')) return true
  const sentences = sentencesOf(stated).filter(hasFigure)
  if (sentences.some((sentence) => CORRECTS.test(sentence))) return true
  if (incidents.some((each) => findCorrection(scene, each))) return incidents.length > 1
  // A value of the outage itself mustn't end as a note beside another figure.
  return sentences.some((sentence) => {
    // Trouble at a time in the middle of the outage is an event.
    const hasOnlyTimes = valuesIn(sentence).every(({ kind }) => kind === 'time')
    return hasOnlyTimes ? surelyMeans(sentence, 'end') : surelyMeans(sentence, 'outage', 'start', 'end', 'share')
  })
}

/** Whether a text is surely an entry for the review, such as a cause or an action. */
const isSurelyEntry = (text: string): boolean =>
  surelyMeans(text, 'action', 'cause', 'fix', 'note', 'detected', 'event')

/** Keeps a request that isn't for Nines: "let's add an alert" at once, and "could somebody add one?" after a Yes. */
function keepRequestedAction(text: string): Pick<Statements, 'write'> {
  const call = keepCall(text)
  if (!call) return {}
  if (!text.includes('?')) return { write: { call } }
  if (!surelyMeans(text, 'action')) return {}
  const asAction = sloCall('note', { text: `action: ${text}` })
  return { write: questionCandidate(askToConfirm('Should I add that as an action?', asAction)) }
}

/**
 * Decides what becomes of a statement that gave no figures: an entry, a question back, or nothing. `write` applies at once, and
 * `otherwise` only if the message turns out to ask nothing.
 */
function keepWords(scene: Scene, text: string): Pick<Statements, 'write' | 'otherwise'> {
  const { review, asked, stated, incidents } = scene
  const mayCorrect = incidents.length > 0 && hasFigure(stated) && !onlyPromises(text)
  const keepNothing = () => (mayCorrect ? { otherwise: askWhichValue(scene) } : {})
  if (asked !== '') return review && isSurelyEntry(text) ? keepRequestedAction(text) : keepNothing()
  const question = incidents.length > 0 && questionOnIncident(scene, mayCorrect)
  if (question) return { write: question }
  const call = review && !asksOfReview(text) && keepCall(text)
  if (!call || tellsNothing(call, text)) return keepNothing()
  const isStatement = !text.includes('?') && surelyMeans(text, 'event', 'cause', 'fix', 'note')
  // Words of no clear kind may be a question, so they're only kept if nothing answers them.
  return call.raw.kind === 'unsorted' && !isStatement ? { otherwise: { call } } : { write: { call } }
}

/** The question back for words that may change an incident's size, its zone or its detection. */
function questionOnIncident(scene: Scene, mayCorrect: boolean): Candidate | undefined {
  const { stated } = scene
  const hasOtherSize = OTHER_SIZE.test(stated) && !hasOtherTopic(stated.split(OTHER_SIZE)[0] ?? '')
  if (hasOtherSize || (mayCorrect && mayChangeIncident(scene))) return askWhetherWorse(scene)
  if (namesZoneOfTimes(stated)) return askWhichValue(scene)
  const detection = detectionQuestion(stated)
  return detection && questionCandidate(detection)
}

/** The call that asks for the asker's time zone, if a first report has times of day and the zone isn't known yet. */
function zoneQuestion({ stated, report, named, turn, review }: Scene): Candidate | undefined {
  const needsZone = turn.clock.isAssumed && !review && !valuesIn(stated).every(isAbsolute)
  if (!needsZone || !tellsOfTrouble(stated) || !report.when) return undefined
  const { percent } = report.change
  const share = percent === undefined ? undefined : `${percent}%`
  return { call: sloCall('tell', { name: named[0]?.name, when: report.when, share }) }
}

/** Offers to begin a review of an outage that only has a day: "SLO 99.9, we were down on Monday". A sum would drop that day. */
function askAboutDay({ stated, turn: { clock } }: Scene, naming: Naming): Statements | undefined {
  const sentence = sentenceWithOnlyDay(stated)
  const day = sentence === undefined ? undefined : statedDay(sentence, clock)
  if (!day || Temporal.PlainDate.compare(day, todayOf(clock)) > 0) return undefined
  const hasFigures = valuesIn(blankOut(stated, compact(objectiveIn(stated)))).some(isTimed)
  const call = sloCall('tell', { ...naming, when: day.toString() })
  const ask = askToConfirm("I haven't saved anything. Should I begin a review of that outage?", call)
  return hasFigures ? undefined : { findings: [], write: questionCandidate(ask), rest: '' }
}

/**
 * Reads a statement that names a target, such as "slo 99.9". Without a saved SLO, a review or a dated outage goes by that target. Any
 * other such message is left to be a sum.
 */
function readWithTarget(scene: Scene, text: string): Statements {
  const { stated, asked, incidents, turn } = scene
  const asSum = { findings: [], rest: text }
  const [target, other] = targetsIn(stated)
  if (!target || other) return asSum
  const values = valuesIn(stated)
  const [, window] = objectiveIn(stated)
  const naming = { target: typedTarget(target).replace('%', ''), window: window?.text }
  // An incident that has no SLO yet takes this target.
  if (incidents.some(({ slo }) => slo === null))
    return { findings: [], write: { call: sloCall('tell', naming) }, rest: '' }
  const isDated = values.some(namesDay) && values.some(({ kind }) => kind === 'range')
  if (asked !== '' || scene.hasSlo || !turn.context.asker.conversation) return asSum
  if (!isDated) return askAboutDay(scene, naming) ?? asSum
  const findings = findOutages(scene).flatMap((outage) => {
    const on = unlessRefused(() => affectedBy(naming, outage.on, turn))
    return on ? { ...outage, on } : []
  })
  return findings.length > 0 ? { findings, rest: '' } : asSum
}

const WHICH_DATE = "I don't know that day's date, so I've kept nothing. Tell me again with the date."
const DATED_EXAMPLE = '/slo log 26 March 14:00-14:30'

/** The distinct figures of these findings, with a correction's old and new ones. An outage that hit several SLOs gives them once. */
function figuresOfAll(findings: readonly Finding[]): Figures[] {
  const all = findings.flatMap((each) => {
    if (each.kind === 'figures') return [each.incident, each.figures]
    return each.kind === 'outage' ? [each.figures] : []
  })
  return [...new Set(all)]
}

/** Completes the findings of a statement with figures: buttons for a new outage's other readings, and a question about unused values. */
function completeFindings(reported: readonly Finding[], scene: Scene): Statements {
  const { stated, asked } = scene
  const all = figuresOfAll(reported)
  // Among several outages, nothing says whose a left-over value is.
  const findings = reported.map((each) =>
    each.kind === 'outage' && all.length === 1
      ? { ...each, readings: readingChoices(stated, each.figures, scene) }
      : each,
  )
  return { findings, rest: isSurelyEntry(asked) ? '' : asked, askBack: askWhatIsLeftOut(all, scene), scene }
}

/** Asks whether a message's values should change an incident. That includes an order such as "make it nine minutes", but no question. */
function askAboutValues(scene: Scene, text: string): Part[] {
  const { stated, asked, turn } = scene
  const isOrder = asked !== '' && !text.includes('?') && !asksOfReview(text) && !WHAT_IF.test(text)
  const statement = isOrder ? `${stated} ${asked}`.trim() : stated
  if (statement === '' || onlyPromises(text) || turn.context.asker.forwarded !== undefined) return []
  return askWhetherItChanges(statement, scene)
}

/** Reads a statement without figures: the call that keeps its words, the entries beside its question, and any question back. */
async function readWithoutFigures(
  scene: Scene,
  text: string,
  { findings, write }: Pick<Statements, 'findings' | 'write'>,
): Promise<Statements> {
  const rest = scene.review ? respelled(text, scene.turn.context) : text
  const proposed = write ? { write } : keepWords(scene, text)
  // A mere note gives way to the question about the trouble that was found.
  const isOnlyNote = !proposed.write || proposed.write.call.raw.kind === 'unsorted'
  const kept: typeof proposed = findings.length > 0 && isOnlyNote ? {} : proposed
  const [incident] = scene.incidents
  const entries = incident && scene.asked !== '' && !kept.write ? await entriesBeside(scene, incident.startsAt) : []
  const askBack = kept.write?.ask || findings.length > 0 ? [] : askAboutValues(scene, text)
  // With no other reply to stand under, the question back becomes the reply.
  if (askBack.length > 0 && scene.asked === '' && !kept.write && !kept.otherwise)
    return { findings, write: askWhichValue(scene), rest: '' }
  return { findings: [...findings, ...entries], rest: entries.length > 0 ? scene.asked : rest, ...kept, askBack }
}

/** Answers a request to log an outage that gives no times. It logs the thread's unconfirmed one, or else offers the form. */
function offerForm({ named, incidents }: Scene): Candidate {
  if (incidents.some(awaitsLogging)) return { call: sloCall('log', { name: named[0]?.name }) }
  const message = "I couldn't tell that outage's times, so I haven't logged it yet."
  const form = { label: 'Log…', call: sloCall('log-form', { name: named[0]?.name }) }
  return questionCandidate(new Refusal('not-saved', message).offering([form]))
}

/** Whether a message is about downtime that is still ahead, such as "can we take checkout down for 20 minutes on Sunday?". */
export async function asksAboutPlan(text: string, context: Context): Promise<boolean> {
  const { message, scene } = await openMessage(text, context)
  return (await orQuestionBack(() => DOWNTIME_AHEAD.propose(message, scene))) !== undefined
}

const isRegular = hasAnyOf(
  `every week, each week, every weekend, every night, each night, every day, every month, weekly, nightly, on weekends, every monday,
  every tuesday, every wednesday, every thursday, every friday, every saturday, every sunday`,
)

/** Whether a statement tells of regular downtime, and no single outage: "it's shut down every week from Friday 7pm to Sunday 5pm". */
const isSchedule = ({ stated }: Scene): boolean =>
  isRegular(stated) && hasTime(stated) && !PAST.test(stated) && !isUpToNow(stated) && sentencesOf(stated).length === 1

/** What a message states for the record, and what is left of it to answer. "Checkout was down 14:00-14:20" gives one finding. */
export async function readStatements(text: string, context: Context): Promise<Statements> {
  // Somebody else has written what's pasted above "what do I do?".
  if (asksAboutPaste(text)) return { findings: await readTrouble(text, context), rest: text }
  const scene = await sceneOf(text, context)
  const statesNothing = { findings: [], rest: text }
  if (!scene) return statesNothing
  if (scene.review) {
    const isLabelled = !text.includes('?') && entriesToKeep(text).length > 0
    if (isLabelled)
      return { findings: await figuresInLine(scene), write: { call: sloCall('note', { text }) }, rest: '', scene }
    const isOver = !scene.incidents.some((each) => isRunning(each, scene.turn.now))
    if (isOver && isTalkOfDay(text)) return statesNothing
  } else if (parseDefinition(text, context.library) || isSchedule(scene)) return statesNothing
  if (targetsIn(scene.review ? scene.stated : text).length > 0) return readWithTarget(scene, text)
  // Downtime that is still ahead is no report, but trouble may stand beside it.
  if (await asksAboutPlan(text, context))
    return { findings: isPresent(scene.stated) ? await findTrouble(scene) : [], rest: text }
  return readReport(scene, text)
}

/** Reads a statement as figures: more of the trouble that was asked about, a new outage, or a correction. */
async function readReport(scene: Scene, text: string): Promise<Statements> {
  const write = zoneQuestion(scene)
  const trouble = write ? [] : troubleWithMore(scene)
  if (trouble.length > 0) return { findings: trouble, rest: '' }
  if (namesOnlyHoliday(scene.stated) && findOutages(scene).length > 0)
    return { findings: [], rest: '', write: questionCandidate(new Refusal('bad-date', WHICH_DATE, DATED_EXAMPLE)) }
  const reported = write || scene.stated === '' ? [] : await figuresIn(scene)
  if (reported.length > 0) return completeFindings([...reported, ...troubleBeside(reported, scene)], scene)
  return readWithoutOutage(scene, text, write)
}

/** Tries what else a statement can be, in this order: a recovery, trouble, a denial, a possible report, or only words. */
async function readWithoutOutage(scene: Scene, text: string, write: Candidate | undefined): Promise<Statements> {
  if (scene.asksToLog && !write) return { findings: [], write: offerForm(scene), rest: '' }
  const recovery = await findRecovery(scene)
  if (recovery.length > 0) return { findings: recovery, rest: scene.asked }
  const mentionsOutage = !scene.review && scene.stated !== '' && findOutages(scene).length > 0
  const findings = await findTrouble(scene, mentionsOutage)
  if (findings.length > 0 && isBareReport(scene)) return { findings, rest: '' }
  if (findings.some(({ kind }) => kind === 'figures')) return { findings, rest: scene.asked, scene }
  if (write || findings.length > 0) return readWithoutFigures(scene, text, { findings, write })
  const denial = denialReply(scene)
  if (denial) return { findings, write: questionCandidate(denial), rest: '' }
  const possible = possibleTrouble(scene)
  if (possible.length > 0) return { findings: possible, rest: '' }
  return readWithoutFigures(scene, text, { findings })
}

/** The outage, or the other start or end, that a labelled line such as "impact: down until 14:50" tells of. The line is kept as it is. */
export async function readFiguresInLine(text: string, context: Context): Promise<Finding[]> {
  const scene = hasTime(text) ? await sceneOf(text, context) : undefined
  return scene ? onlyReported(await figuresInLine(scene), scene) : []
}

/**
 * After a labelled line or a paste was kept as it is, asks whether its values should change the incident. Of a paste, only a day
 * counts that stands apart from its times.
 */
export async function askAboutLine(text: string, context: Context): Promise<Part[]> {
  const [entry, other] = entriesToKeep(text)
  // In "small fix: it was 30%, not 20%", the label is no kind of entry.
  const mayBeOfOutage = entry && (['impact', 'note', 'timeline'].includes(entry.kind) || CORRECTS.test(entry.text))
  const isOfOutage = mayBeOfOutage && !other && !text.includes('\n')
  const beside = withoutEntries(text)
    .split('\n')
    .filter((row) => !hasTime(row) && entriesToKeep(row).length === 0)
  const statement = isOfOutage ? entry.text : beside.filter((row) => valuesIn(row).some(namesDay)).join('\n')
  const scene = valuesIn(statement).length > 0 ? await sceneOf(statement, context) : undefined
  return scene ? askWhetherItChanges(scene.stated, scene) : []
}
