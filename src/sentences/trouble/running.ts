// Compares trouble that is going on with the incidents that are failing already, so that a smaller one never swallows it.

import type { Finding } from '../../features/incidents/findings/finding.ts'
import { isWorse } from '../../features/record/bad-news.ts'
import { allTimed, failingPhase, impactOf, merged, startingAt } from '../../features/record/phases.ts'
import { badNewsFor, incidentsOn } from '../../features/record/reader.ts'
import { EVERYTHING, isOpen, isRunning, spellOf } from '../../features/record/size.ts'
import { failingNow } from '../../features/slos/asked-trouble.ts'
import type { Figures, Incident, TimedPhase } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { hasOtherTopic } from '../../values/outage/vocabulary.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { cuesOf } from '../../values/timeline/cues.ts'
import { blankOut } from '../../values/values.ts'
import type { Scene } from './scene.ts'
import { saysDown } from './stated-impact.ts'

/** The incidents that are running on these SLOs and count against them. */
export async function failingOn(slos: readonly SloRow[], { turn, mayStandFor }: Scene): Promise<Incident[]> {
  const current = await incidentsOn(turn, slos, turn.now, turn.now)
  return current.filter(
    (incident) => incident.counts === 'yes' && isRunning(incident, turn.now) && mayStandFor(incident),
  )
}

/** The figures that a new statement builds on: the incident's latest bad news, or else its own, with a running phase extended to now. */
export async function latestFigures(incident: Incident, { turn }: Scene): Promise<Figures> {
  const news = (await badNewsFor(turn, [incident])).at(-1)
  if (news) return news
  const last = incident.phases.at(-1)
  if (!incident.isLogged || last?.kind !== 'timed' || !isOpen(last)) return incident
  return { ...incident, phases: incident.phases.with(-1, { ...last, end: Math.max(last.end, turn.now) }) }
}

/** The finding that an incident has these figures. With its own, that's only a sign that it goes on. */
export const otherFigures = (incident: Incident, figures: Figures): Finding => ({
  kind: 'figures',
  incident,
  figures,
  isBacked: true,
})

/** What a running report adds to a failing incident: an earlier start, or a larger impact. Without a start it counts from now. */
export async function withRunningReport(incident: Incident, report: TimedPhase, scene: Scene): Promise<Finding> {
  const latest = await latestFigures(incident, scene)
  const known = allTimed(latest.phases)
  const last = known.at(-1) as TimedPhase
  const reported = { ...startingAt(report, report.start), share: report.share ?? last.share }
  const untilNow = isOpen(last) ? known.with(-1, { ...last, end: report.end }) : known
  const figures = { ...latest, phases: merged([...untilNow, reported]) }
  if (isWorse(figures, { ...incident, phases: untilNow }, scene.turn.now)) return otherFigures(incident, figures)
  const isBadNews = 'incident' in latest
  return otherFigures(incident, isBadNews ? latest : incident)
}

/** The findings for trouble without a time on a failing incident. "It's down" says that all fails by now, and other words that it goes on. */
export async function ongoingFindings(incident: Incident, scene: Scene): Promise<Finding[]> {
  const { stated, asked, named, review, turn } = scene
  const { still } = cuesOf(stated)
  const report = { ...failingPhase(turn.now, turn.now), share: saysDown(stated) && !still ? impactOf({}) : null }
  const finding = await withRunningReport(incident, report, scene)
  const isNews = report.share !== null && finding.kind === 'figures' && finding.figures !== incident
  // A review keeps any other words as a note, and a question has its own answer.
  const onlySaysStill = still && !hasOtherTopic(blankOut(stated, sloNamesIn(stated, named)))
  if (isNews) return [finding]
  // An override only covers the part that was known to fail.
  const isPartial = incident.phases.every((phase) => spellOf(phase).share !== EVERYTHING)
  const overrides = isPartial && !still ? await turn.queries.overrides(turn.workspace, turn.now) : []
  if (overrides.some(({ id }) => id === incident.slo))
    return [{ kind: 'trouble', on: incident, figures: failingNow(turn.now) }]
  return asked === '' && (!review || onlySaysStill) ? [otherFigures(incident, incident)] : []
}
