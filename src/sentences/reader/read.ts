// The small reader: what a message states about an outage, without a language model. Words are kept at once, and figures ask.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../core/access/viewer.ts'
import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { Refusal, unlessBug } from '../../core/refusal.ts'
import { type Candidate, questionCandidate } from '../../core/typed/candidate.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { changeCall } from '../../incidents/buttons.ts'
import type { Finding, NewOutage } from '../../incidents/findings/finding.ts'
import { nearby } from '../../incidents/log/known.ts'
import { incidentName } from '../../record/describe.ts'
import { sloOf, suggestionsFor } from '../../record/reader.ts'
import { isExact, isRunning, lengthOf, mayOverlap, sizeOf } from '../../record/size.ts'
import type { Figures, Incident } from '../../store/record.ts'
import { linesToKeep } from '../../values/review/labels.ts'
import { isAbsolute } from '../../values/time.ts'
import { hasTime, isShare, namesDay, targetsIn, typedTarget, valuesIn } from '../../values/values.ts'
import { findCorrection } from './correction.ts'
import { CORRECTS, NOT_REAL, WHAT_IF } from './cues.ts'
import { findOutages } from './first-report.ts'
import { openScene, type Scene } from './scene.ts'
import { splitMessage } from './split.ts'
import { findTrouble, tellsOfTrouble } from './trouble.ts'
import { keepCall, ledInLine } from './words.ts'

export interface Statements {
  readonly findings: readonly Finding[]
  /** The call that keeps its words, or a question back. */
  readonly write?: Candidate | undefined
  /** What is left to answer. It's the whole message if the reader has taken no value from it. */
  readonly rest: string
  /** Keeps it as an unsorted note, if it turns out to ask nothing. */
  readonly note?: Candidate | undefined
}

/** A report without times of day is most likely about an outage that its day already has. */
async function isRetold({ on, figures }: NewOutage, { turn }: Scene): Promise<boolean> {
  const slo = sloOf(on, turn)
  const lengthIn = (each: Figures): number => lengthOf(sizeOf(each, 'seen', turn.now))
  const isUntimed = figures.phases.every(({ kind }) => kind === 'untimed')
  if (!slo || !(isUntimed || isRunning(figures))) return false
  const others = (await nearby(slo, [figures], turn)).filter(
    (each) => each.counts === 'yes' && mayOverlap(each, figures),
  )
  if (!isUntimed) return others.some(isRunning) && !figures.phases.some(isExact)
  return others.some((each) => lengthIn(figures) === 0 || lengthIn(figures) === lengthIn(each))
}

async function newOutages(scene: Scene): Promise<Finding[]> {
  const outages: Finding[] = []
  for (const outage of findOutages(scene)) if (!(await isRetold(outage, scene))) outages.push(outage)
  const values = outages.length > 0 && !(await isGuest(scene.turn.context.asker)) && ledInLine(scene.stated)
  return values ? [...outages, { kind: 'line', values }] : outages
}

/** In a review, only times of its own that lie apart from the known ones make another outage. */
function isAnotherOutage(scene: Scene): boolean {
  const { incidents, stated } = scene
  if (incidents.length === 0) return true
  const told = CORRECTS.test(stated) ? [] : findOutages(scene).map(({ figures }) => figures)
  const isDated = ({ phases }: Figures): boolean =>
    phases.every((phase) => isExact({ ...phase, share: { ...phase.share, low: phase.share.high } })) &&
    valuesIn(stated).some((value) => value.kind === 'range' || namesDay(value))
  const isSameDay =
    !valuesIn(stated).some(namesDay) && incidents.every(({ startsAt }) => scene.turn.now - startsAt > 12 * 3_600_000)
  return !isSameDay && told.some((each) => isDated(each) && !incidents.some((known) => mayOverlap(known, each)))
}

/** While an incident has open values, each answer adds to the ones before it, so that one Yes takes them all. */
async function knownFigures(incident: Incident, { turn }: Scene): Promise<Figures> {
  if (incident.phases.every(isExact)) return incident
  return (await suggestionsFor(turn, [incident])).findLast(({ thread }) => thread === turn.viewer.thread) ?? incident
}

const hasFigure = (stated: string): boolean => hasTime(stated) || valuesIn(stated).some(isShare)

function askWhichValue(incidents: readonly Incident[], { turn }: Scene): Candidate {
  const choices = incidents
    .slice(-3)
    .map((each) => ({ label: `Change ${incidentName(each, turn)}`, call: changeCall(each) }))
  const message = "I can't tell what that corrects, so I've changed nothing. Do you want to put it into the form?"
  return questionCandidate(new Refusal('guess', message).offering(choices))
}

async function corrections(scene: Scene): Promise<Finding[]> {
  const { incidents } = scene
  // Of several, the latest is meant while it lacks a value.
  const incident =
    incidents.length === 1 ? incidents[0] : incidents.findLast((each) => isRunning(each) || !each.phases.every(isExact))
  const known = incident && (await knownFigures(incident, scene))
  const figures = known && findCorrection(scene, known)
  if (!incident || !figures || isDeepStrictEqual(figures.phases, known.phases)) return []
  return [{ kind: 'figures', incident, figures, isBacked: true }]
}

/** Times of day can't be read until the asker's zone is known, and a call asks for that. */
function zoneQuestion({ stated, report, named, turn }: Scene): Candidate | undefined {
  if (!turn.clock.isAssumed || valuesIn(stated).every(isAbsolute) || !tellsOfTrouble(stated) || !report.when)
    return undefined
  const { percent } = report.change
  const share = percent === undefined ? undefined : `${percent}%`
  return { call: sloCall('tell', { name: named[0]?.name, when: report.when, share }) }
}

async function figuresIn(scene: Scene): Promise<Finding[]> {
  if (scene.turn.context.asker.forwarded !== undefined) return []
  return isAnotherOutage(scene) ? newOutages(scene) : corrections(scene)
}

/** Whether it corrects something, or gives figures for one of several incidents. */
function isUnclear(scene: Scene): boolean {
  const { stated, incidents } = scene
  if (incidents.length === 0 || !hasFigure(stated)) return false
  return CORRECTS.test(stated) || (incidents.length > 1 && incidents.some((each) => findCorrection(scene, each)))
}

/** What becomes of a statement that gave no figures. Beside a question, its words aren't kept. */
function wordsOf(scene: Scene, text: string): Pick<Statements, 'write' | 'note'> {
  if (!scene.review || scene.asked !== '') return {}
  if (isUnclear(scene)) return { write: askWhichValue(scene.incidents, scene) }
  const call = keepCall(text)
  if (!call) return {}
  return call.raw.kind === 'unsorted' ? { note: { call } } : { write: { call } }
}

/** A review without a saved SLO takes its target from "our SLO is 99.9". Anywhere else, a target begins a sum. */
function withTarget(scene: Scene, text: string): Statements {
  const targets = targetsIn(scene.stated)
  const lacksTarget = scene.incidents.some(({ slo }) => slo === null) && targets.length === 1 && targets[0]
  if (!lacksTarget) return { findings: [], rest: text }
  const window = valuesIn(scene.stated).find(
    ({ kind, value }) => kind === 'period' || (kind === 'length' && value >= 86_400),
  )
  return {
    findings: [],
    write: { call: sloCall('tell', { target: typedTarget(lacksTarget), window: window?.text }) },
    rest: '',
  }
}

/** Undefined if the message states nothing that has happened. */
async function sceneOf(text: string, context: Context): Promise<Scene | undefined> {
  const split = splitMessage(withoutMentions(text))
  const isWhatIf = WHAT_IF.test(split.stated) && split.asked !== ''
  if (split.stated === '' || isWhatIf || context.asker.readOnly) return undefined
  const isTrouble = tellsOfTrouble(split.stated) && targetsIn(text).length === 0
  if (isTrouble) return openScene(split, context)
  // Terms and sums have to work while the store is down.
  return context.asker.conversation && !context.store.isEmpty?.()
    ? openScene(split, context).catch(unlessBug)
    : undefined
}

const isReal = ({ stated }: Scene): boolean => !WHAT_IF.test(stated) && !NOT_REAL.test(stated)

export async function readStatements(text: string, context: Context): Promise<Statements> {
  const scene = await sceneOf(text, context)
  if (!scene) return { findings: [], rest: text }
  if (scene.review && scene.asked === '' && linesToKeep(text).length > 0)
    return { findings: [], write: { call: sloCall('note', { text }) }, rest: '' }
  if (targetsIn(scene.stated).length > 0 || (!scene.review && targetsIn(text).length > 0))
    return withTarget(scene, text)

  const asksZone = isReal(scene) && !scene.review ? zoneQuestion(scene) : undefined
  const found = isReal(scene) && !asksZone ? await figuresIn(scene) : []
  if (found.length > 0) return { findings: found, rest: scene.asked }
  const trouble = isReal(scene) ? await findTrouble(scene) : []
  return { findings: trouble, rest: text, ...(asksZone ? { write: asksZone } : wordsOf(scene, text)) }
}

/** Only the trouble that a message tells of, for when the assistant answers it and no reading has found anything. */
export async function readTrouble(text: string, context: Context): Promise<Finding[]> {
  const scene = await sceneOf(text, context)
  return scene && isReal(scene) && targetsIn(text).length === 0 ? findTrouble(scene) : []
}
