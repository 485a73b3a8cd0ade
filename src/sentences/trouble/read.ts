// Reads the trouble that a message tells of. This folder finds reports of an outage, and decides which are sure enough to store.
//
// Of "checkout is throwing errors, can we ship?", split.ts keeps the statement and scene.ts loads what it names. That may be a first
// report (first-report.ts), other figures for a known outage (correction.ts), or as here only trouble to ask about (trouble.ts).

import { asFullMember, isRoleUnknown } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { unlessBug } from '../../core/refusals.ts'
import { entriesToKeep } from '../../features/incidents/entries/parse/labels.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { saveChange } from '../../features/record/change.ts'
import { othersHeld, placedHold } from '../../features/record/other-teams.ts'
import { endingAt, timedPhase } from '../../features/record/phases.ts'
import { incidentsOn, openReader, type Reader, sloOf } from '../../features/record/reader.ts'
import { added, newId } from '../../features/record/rows.ts'
import { lacksImpact, startOf } from '../../features/record/size.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { words } from '../../lib/search/words.ts'
import { privateTo } from '../../store/audience.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { stateOfAlert } from '../../values/alert.ts'
import { RECOVERED } from '../../values/outage/timeline-words.ts'
import { oneTeamsSlos } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { hasTime, isTimed, targetsIn, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning } from '../meanings/review.ts'
import { findCorrection } from './correction.ts'
import { edgesIn } from './edges.ts'
import { failingOn, otherFigures } from './running.ts'
import { onSlo, openScene, type Scene } from './scene.ts'
import { respelled, splitMessage } from './split.ts'
import { findTrouble, isPresent, saysNotOver, tellsOfTrouble } from './trouble.ts'

/** The sentence of a message that tells of an outage by nothing but its day. */
export function sentenceWithOnlyDay(stated: string): string | undefined {
  return sentencesOf(stated).find((sentence) => {
    const [value, other] = valuesIn(sentence)
    return value?.kind === 'day' && !other && chanceOfMeaning(sentence, ['outage', 'start']) >= 0.9
  })
}

/** Loads what a message about an outage is read against. Undefined if it can't be about one, which spares the store. */
export async function sceneOf(text: string, context: Context): Promise<Scene | undefined> {
  const split = splitMessage(respelled(withoutMentions(text), context))
  const { readOnly, conversation } = context.asker
  if (readOnly) return undefined
  // A question about a term doesn't wait for the store.
  if (split.stated === '' && !context.thread.review && context.library.asksMeaning(text)) return undefined
  const isTrouble =
    split.asksToLog || tellsOfTrouble(split.stated) || lengthBeforeRecovery(split.stated) !== undefined
  if (isTrouble && targetsIn(text).length === 0) return openScene(text, split, context)
  // Terms and sums have to work while the store is down.
  const mayBeginReview = targetsIn(text).length > 0 && sentenceWithOnlyDay(split.stated) !== undefined
  const mayHaveReview = conversation && (isTrouble || mayBeginReview || !context.store.isEmpty?.())
  return mayHaveReview ? openScene(text, split, context).catch(unlessBug) : undefined
}

/** The trouble to ask about if a text, such as a fix's, says that the thread's outage isn't over. */
export async function readRelapse(text: string, context: Context): Promise<Finding[]> {
  const scene = isPresent(text) && !hasTime(text) ? await sceneOf(text, context) : undefined
  const findings = scene && scene.incidents.length > 0 ? await findTrouble(scene) : []
  return findings.filter(({ kind }) => kind === 'trouble')
}

/** Only the trouble that a message tells of, for one that is answered as something else, such as a pasted alert. */
export async function readTrouble(text: string, context: Context): Promise<Finding[]> {
  const scene = await sceneOf(text, context)
  if (!scene || targetsIn(text).length > 0) return []
  const recovery = await findRecovery(scene)
  return recovery.length === 0 && tellsOfTrouble(scene.stated) ? findTrouble(scene) : recovery
}

/** The trouble that the last line of a labelled entry or a pasted timeline tells of, as in "note: it's down again". */
export async function readTroubleInLine(text: string, context: Context): Promise<Finding[]> {
  const entries = entriesToKeep(text)
  // A pasted timeline has no labels.
  const entry = entries.at(-1) ?? { kind: 'timeline', text: text.trim().split('\n').at(-1) ?? '' }
  if (['cause', 'fix', 'tried'].includes(entry.kind) && saysNotOver(entry.text))
    return readRelapse(entry.text, context)
  if (!isPresent(entry.text) || !['impact', 'note', 'timeline'].includes(entry.kind)) return []
  // Events are told in the present tense too, so one with a time only counts if it's a relapse.
  const isAlone = entries.length === 1 && !hasTime(entry.text)
  return isAlone || cuesOf(entry.text).comesBack ? readTrouble(entry.text, context) : []
}

/** An alert and a person's report of the same outage lie about this far apart. */
const PROMPT_MS = 10 * 60_000

/** The length in "recovered after 50 minutes", if that's the statement's only time. */
function lengthBeforeRecovery(stated: string): Ms | undefined {
  const [length, other] = valuesIn(stated).filter((value) => isTimed(value) || value.kind === 'day')
  if (length?.kind !== 'length' || other) return undefined
  const before = stated.slice(0, length.from)
  const isOver = RECOVERED.test(before) || stateOfAlert(before) === 'resolved'
  return isOver && words(before).slice(-2).includes('after') ? 1000 * length.value : undefined
}

function endingNow(incident: Incident, now: Ms): Finding[] {
  const last = incident.phases.at(-1)
  if (last?.kind !== 'timed') return []
  const phases = incident.phases.with(-1, endingAt(last, now))
  return [otherFigures(incident, { ...incident, phases })]
}

const lacksEnd = ({ phases, counts }: Incident): boolean => {
  const last = phases.at(-1)
  return counts === 'yes' && last?.kind === 'timed' && last.ending !== 'known'
}

/** Reads "checkout came back yesterday at 18:05" as the end of the SLO's last outage that has none. */
async function findEnd(scene: Scene, slo: SloRow): Promise<Finding[]> {
  const { stated, turn, mayStandFor } = scene
  const { start, end } = edgesIn(stated)
  if (start || !end?.isNamed || turn.context.asker.forwarded !== undefined) return []
  const recent = await incidentsOn(turn, [slo], turn.now - 2 * DAY_MS, turn.now)
  const incident = recent.findLast((known) => lacksEnd(known) && mayStandFor(known))
  const figures = incident && findCorrection(scene, incident)
  return incident && figures ? [otherFigures(incident, figures)] : []
}

/** Reads an all-clear outside a review, such as "[OK] wallet probe recovered after 50 minutes". It ends the failing outage, or asks whether there was one. */
export async function findRecovery(scene: Scene): Promise<Finding[]> {
  const { stated, named, review, turn } = scene
  const length = lengthBeforeRecovery(stated)
  const [slo, other] = named
  if (review || !slo || other) return []
  if (length === undefined) return findEnd(scene, slo)
  const from = turn.now - length
  const known = (await failingOn([slo], scene)).at(-1)
  if (known) return endingNow(known, turn.now)
  const recent = await incidentsOn(turn, [slo], turn.now - PROMPT_MS, turn.now)
  if (recent.some((incident) => incident.counts === 'yes' && startOf(incident) <= from + PROMPT_MS)) return []
  const phases = [timedPhase(from, turn.now, null, turn.now)]
  return [{ kind: 'trouble', on: onSlo(slo.id), figures: { phases, failed: null, counts: 'yes' } }]
}

/** What a finding would have put on the record. Trouble only counts with an impact, as in a plain "checkout is down". */
function affectedIn(finding: Finding): Affected[] {
  if (finding.kind === 'figures') return [finding.incident]
  if (finding.kind === 'line') return []
  return finding.kind === 'outage' || !lacksImpact(finding.figures) ? [finding.on] : []
}

/** The SLOs that an outage may be on: its own, those of its service, or else all that the channel can hold. */
function slosOf(on: Affected, reader: Reader): readonly SloRow[] {
  const slo = sloOf(on, reader)
  if (slo) return [slo]
  return on.service ? oneTeamsSlos(on.service, reader.slos) : [...ownSlos(reader), ...othersHeld(reader)]
}

type ReadFindings = (text: string, context: Context) => Promise<readonly Finding[]>

/** Holds deploys for a report that wasn't saved, because the platform didn't say who its author is. It's read as a member's, once it's answered. */
export async function holdUnchecked(text: string, context: Context, readFindings: ReadFindings): Promise<void> {
  const { asker, library } = context
  if (asker.readOnly || library.asksMeaning(text) || !(await isRoleUnknown(asker))) return
  const asMember = { ...context, asker: asFullMember(asker) }
  const affected = (await readFindings(text, asMember)).flatMap(affectedIn)
  const member = await openReader(asMember)
  const { workspace, viewer, now } = member
  const onlyIn = privateTo(viewer)
  const hold = { workspace, reason: 'unsaved', onlyIn, link: null, since: now, until: now + DAY_MS } as const
  const edits = [...new Set(affected.flatMap((on) => slosOf(on, member)))].map((slo) =>
    added('hold', { ...hold, ...placedHold(slo, member), id: newId() }),
  )
  if (edits.length > 0) await saveChange({ edits, summary: 'block deploys' }, member)
}
