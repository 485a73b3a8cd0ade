// Builds the edits that change an incident's figures, and checks the rules for them.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../core/access/viewer.ts'
import { sloCall } from '../../core/call.ts'
import { countText } from '../../lib/format/numbers.ts'
import { possessive } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { BadNews, Change, Edit, Incident, Named } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS, HOUR_MS } from '../../values/time.ts'
import { correctedNews, inStepWith, isNoCheaper, isWorse } from '../record/bad-news.ts'
import { askFirst, askToSettle, type Draft, saveAsBadNews, saveChange } from '../record/change.ts'
import { editsOf } from '../record/confirmation.ts'
import { countsAfter } from '../record/coverage.ts'
import { figuresText, lengthText, revisionText } from '../record/describe.ts'
import { mayDropNews } from '../record/permissions.ts'
import { checkTimes, figuresOnly } from '../record/phases.ts'
import { badNewsFor, type Reader, sloOf } from '../record/reader.ts'
import { NO } from '../record/refs.ts'
import { changed, deleted, naming, originOf } from '../record/rows.ts'
import { findUnnamed } from '../record/saving/guard.ts'
import { hasKnownLength, isComplete, isExact, isRunning, lengthOf, sizeOf } from '../record/size.ts'
import { findGains, turnsText } from '../slos/gains.ts'
import { isReplanning } from '../slos/standing.ts'
import { TRAFFIC_EXAMPLE, tooManyText } from '../slos/traffic.ts'
import { isLoggable } from '../slos/unconfirmed.ts'
import { exactPhases } from './corrected-phases.ts'

/** Throws a Refusal if a count of failed events has no traffic to be measured against, or is more than all of it. */
export function checkFailed(failed: number | null | undefined, slo: SloRow | undefined): void {
  if (typeof failed !== 'number' || !slo || slo.indicator) return
  const example = TRAFFIC_EXAMPLE.replace(/name=\S+ target=\S+/, `name="${slo.name}"`)
  if (!slo.traffic) {
    const question = `To count ${countText(failed)} failed events against ${possessive(slo.name)} budget, I need its usual traffic. Tell me that first, and then send this again.`
    const call = sloCall('set', { name: slo.name })
    throw new Refusal('missing', question, example, [], 'traffic').offering([], { call })
  }
  const problem = tooManyText(String(failed), slo)
  if (problem) throw new Refusal('missing', problem, example)
}

/** Makes a report a member's, since one has stated its figures. A guest's report then counts beyond its thread. */
async function vouchedFor(incident: Incident, reader: Reader): Promise<Partial<Incident>> {
  if (incident.toldBy !== 'guest') return { toldBy: 'member' }
  if (incident.isLogged) return {}
  if (incident.toldIn !== reader.viewer.place) return { toldBy: 'member', expiresAt: null }
  const { audience } = originOf(sloOf(incident, reader), reader)
  return { toldBy: 'member', audience, expiresAt: null }
}

/** Drops the bad news that an incident has caught up with, and gives the rest its corrections. */
function newsEdits(badNews: readonly BadNews[], before: Incident, after: Incident, now: Ms): Edit[] {
  return badNews.flatMap((news) => {
    const updated = inStepWith(after, { ...news, phases: correctedNews(news, before, after, now) }, now)
    if (!isWorse(updated, after, now)) return deleted('news', news)
    return isDeepStrictEqual(updated.phases, news.phases) ? [] : changed('news', news, { phases: updated.phases })
  })
}

/**
 * The edits that give an incident new values, and keep the bad news about it in step. Whoever states figures has taken the incident
 * over, so no model changes it any more.
 * @param named the fields that they've asked to change. Saving asks first if the incident gets cheaper by anything else.
 */
export async function revise(
  before: Incident,
  values: Partial<Incident>,
  reader: Reader,
  named: readonly Named[] = [],
): Promise<Edit[]> {
  const { phases = before.phases, failed = before.failed } = values
  const after: Incident = {
    ...before,
    counts: countsAfter(before, { phases, failed }),
    ...values,
  }
  if (values.phases || values.counts === 'yes') checkTimes(after, reader.now)
  if (values.failed !== undefined || values.slo !== undefined) checkFailed(after.failed, sloOf(after, reader))
  const isByMember = values.phases !== undefined && !(await isGuest(reader.context.asker))
  const takenFromModel = before.toldBy === 'model' && { toldBy: 'member' as const }
  const origin = isByMember ? await vouchedFor(after, reader) : takenFromModel
  const edit = naming(named, changed('incident', before, { ...after, ...origin }))
  if (values.phases === undefined && values.failed === undefined) return [edit]
  const { now } = reader
  const droppableNews = (await badNewsFor(reader, [before])).filter((each) => mayDropNews(each, before, reader))
  const endsNews = droppableNews.some((each) => isRunning(each, now) && !isRunning(inStepWith(after, each, now), now))
  // A guest's lower figures wait for a member, whose Yes then answers for them. So do those that would end bad news.
  const hasMembersSay = reader.viewer.role === 'member' || endsNews || !isNoCheaper(before, after, now)
  return hasMembersSay ? [edit, ...newsEdits(droppableNews, before, after, now)] : [edit]
}

/** A typo in a day or an hour makes an outage this many times as long. */
const DRASTIC = 10

/** Whether an edit makes an ended outage at least ten times as long. */
function isDrastic({ kind, before, after }: Edit, now: number): boolean {
  if (kind !== 'incident' || !before || !after || isRunning(after, now) || after.counts === 'planned') return false
  if (isRunning(before, now) || !hasKnownLength(before, now)) return false
  return lengthOf(sizeOf(after, now)) >= DRASTIC * lengthOf(sizeOf(before, now))
}

/** For a vague outage that a model has found, how long people saw trouble. Undefined unless this edit makes it shorter than that. */
function undercutLength({ kind, before, after }: Edit, now: number): number | undefined {
  if (kind !== 'incident' || before?.toldBy !== 'model' || !after) return undefined
  if (before.phases.every(isExact) && hasKnownLength(before, now)) return undefined
  const seenLength = lengthOf(sizeOf(before, now))
  return lengthOf(sizeOf(after, now)) < seenLength ? seenLength : undefined
}

/** Says what a revision would do, for the question before it. */
export function revisionSummary(edits: readonly Edit[], reader: Reader): string {
  const parts = editsOf('incident', { edits }).flatMap(({ before, after }) => {
    if (!after) return []
    if (!before) return `add ${figuresText(after, reader.clock)} by itself`
    return `${revisionText(before, after, reader)}${after.isLogged && !before.isLogged ? ', and log it' : ''}`
  })
  return parts.join(', and ') || 'change that review'
}

/** Whether the edits call an outage planned over an hour after its report. Any sooner that's a correction, which needs no question. */
const plansLate = (edits: readonly Edit[], now: number): boolean =>
  editsOf('incident', { edits: edits.filter(isReplanning) }).some(
    ({ after }) => now - (after?.toldAt ?? now) > HOUR_MS,
  )

/** Whether a Yes to these figures also logs the outage. A member's Yes to all of an unconfirmed one's is as good as **Log it**. */
export const yesLogs = (outage: Incident, reader: Reader): boolean =>
  outage.slo !== null &&
  reader.viewer.role === 'member' &&
  isLoggable(outage, reader) &&
  isComplete(outage, reader.now)

/** Makes an edit of the phases log its outage too, if a Yes to it is as good as **Log it**. */
export function loggedByYes(edit: Edit, reader: Reader): Edit {
  if (edit.kind !== 'incident' || !edit.before || !edit.after) return edit
  if (edit.after.phases === edit.before.phases || !yesLogs(edit.after, reader)) return edit
  return { ...edit, after: { ...edit.after, phases: exactPhases(edit.after, reader.now), isLogged: true } }
}

export const UNSURE = "I'm not sure that's about the outage."

const changesLoggedFigures = ({ before, after }: Edit<'incident'>): boolean =>
  before?.isLogged === true && after !== null && !isDeepStrictEqual(figuresOnly(before), figuresOnly(after))

/** For words such as "it's back", where "it" may be something else. Throws a Refusal that asks before logged figures change. */
export async function askIfLogged(edits: readonly Edit[], reader: Reader): Promise<void> {
  if (editsOf('incident', { edits }).some(changesLoggedFigures)) {
    const dispute = await saveAsBadNews({ edits, summary: revisionSummary(edits, reader) }, reader)
    throw await askToSettle(dispute, reader, UNSURE)
  }
}

/** Saves a revision. Throws a Refusal that asks first if it makes an incident ten times as long, or if planning one turns a result. */
export async function saveRevision(proposed: readonly Edit[], reader: Reader): Promise<Change> {
  const drasticEdits = proposed.filter((edit) => isDrastic(edit, reader.now))
  const seenLength = proposed.map((edit) => undercutLength(edit, reader.now)).find(Boolean)
  const willAsk = seenLength || drasticEdits.length > 0 || findUnnamed(proposed, reader.now).length > 0
  const edits = willAsk ? proposed.map((edit) => loggedByYes(edit, reader)) : proposed
  const plansPart = editsOf('incident', { edits }).some(({ before, after }) => !before && after?.counts === 'planned')
  const draft: Draft = {
    edits,
    summary: revisionSummary(edits, reader),
    purpose: plansPart ? 'planned-part' : null,
  }
  const question = `Should I ${draft.summary}?`
  if (plansLate(edits, reader.now)) await askIfResultTurns(draft, reader)
  if (seenLength) {
    throw await askFirst(draft, reader, `People's messages show trouble for ${lengthText(seenLength)}. ${question}`)
  }
  if (drasticEdits.length === 0) return saveChange(draft, reader)
  const lead = "That's over ten times as long."
  // A longer outage may be no typo, but one that gains a whole day nearly always has a wrong date.
  const mayBeTrue = drasticEdits.every(({ after }) => lengthOf(sizeOf(after as Incident, reader.now)) < DAY_MS)
  if (!mayBeTrue) throw await askFirst(draft, reader, `${lead} ${question}`)
  const dispute = await saveAsBadNews(draft, reader)
  throw await askToSettle(dispute, reader, lead)
}

/** Such as "turns “missed” into “met” for checkout in May 2027". Empty if no missed target turns on these outages. */
export async function exclusionEffect(incidents: readonly Incident[], reader: Reader): Promise<string> {
  const edits = incidents.map((each) => changed('incident', each, { counts: 'excluded' }))
  return turnsText(await findGains(edits, reader))
}

/** Throws a Refusal that asks first, with a No, if a change turns a missed target into a met one. A guest's question goes to a member. */
export async function askIfResultTurns(draft: Draft, reader: Reader): Promise<void> {
  const effect = turnsText(await findGains(draft.edits, reader))
  if (!effect) return
  const summary = `${draft.summary}, which ${effect}`
  const asking = await askFirst({ ...draft, summary }, reader).catch((error: unknown) => {
    if (error instanceof Refusal && error.code === 'confirm') return error
    throw error
  })
  const withNo = asking.offering([...asking.choices, NO], asking.understood)
  throw asking.isForEverybody ? withNo.forEverybody() : withNo
}
