// Decides what a sentence may put on the record: only a plain report of trouble that has happened. Anything else gets a question.
//
// A question costs one press, and a remark that's stored holds deploys. So any word that reports don't need leads to the question.

import type { Finding, NewOutage, OtherFigures } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { isLowerBound } from '../../features/incidents/phrases.ts'
import { isWorse } from '../../features/record/bad-news.ts'
import { mayBeForIncidents } from '../../features/record/other-teams.ts'
import { lacksImpact } from '../../features/record/size.ts'
import { failingNow } from '../../features/slos/asked-trouble.ts'
import type { Phase } from '../../store/record.ts'
import { NAME, slosCalled } from '../../values/slo-names.ts'
import { hasTime, isShare, namesDay, valuesIn } from '../../values/values.ts'
import { GOES_ON, STARTED } from './cues.ts'
import { type Clause, reportClauses, saysItFailed, takesBack } from './plain-clauses.ts'
import type { Scene } from './scene.ts'
import { isUpToNow } from './trouble.ts'
import { unplacedValues } from './unplaced.ts'

/** Whether a clause may be a rule or a plan, as "checkout is down for 10 minutes" may unless it says since when. */
function isOnlyGeneral({ text }: Clause, stated: string): boolean {
  const verb = text.split(`${NAME} `)[1]?.split(' ')[0] ?? ''
  if (!['is', 'are', 'goes'].includes(verb)) return false
  return !isUpToNow(stated) && !GOES_ON.test(stated) && !STARTED.test(stated) && !stated.includes('started')
}

/** "Last year" and "in 2019" give no day, so the outage would count for today. */
function isUndated(stated: string): boolean {
  const values = valuesIn(stated)
  return values.some(({ kind, text }) => (kind === 'period' && !values.some(namesDay)) || /^20\d\d$/.test(text))
}

const isInIncidentChannel = ({ turn }: Scene): boolean =>
  mayBeForIncidents(turn) && turn.viewer.here?.visibility !== 'unknown'

/** A review, an incident channel and a workspace without SLOs leave no doubt about what "we" and "it" are. */
const needsNoName = (scene: Scene): boolean =>
  scene.review !== undefined || scene.turn.slos.length === 0 || isInIncidentChannel(scene)

/**
 * Whether the service may be another company's. In an incident channel, GitHub's outage would hold every team.
 * A guest can't see which names are the company's, so their report is never doubted for that.
 */
function mayBeOutsiders({ slo, service }: Affected, scene: Scene): boolean {
  const { slos, viewer } = scene.turn
  if (slo !== null || service === null || slos.length === 0 || !viewer.readsWorkspace) return false
  return isInIncidentChannel(scene) && slosCalled(service, slos).length === 0
}

/** The clauses that plainly tell of its trouble. In a review, "it was 14:00-15:00" needs no word for that. */
function plainReports(clauses: readonly Clause[], scene: Scene): Clause[] {
  if (isUndated(scene.stated) || clauses.some(takesBack)) return []
  const isNamed = clauses.some(({ subject }) => subject === 'named')
  const plain = clauses.filter(({ isPlain, hasPlainLead, subject }) => isPlain && hasPlainLead && subject !== 'other')
  if (scene.review) return plain
  const about = plain.filter(({ subject }) => subject === 'named' || (!isNamed && needsNoName(scene)))
  return about.filter(({ text }) => saysItFailed(text))
}

const hasStatedTime = (phase: Phase): boolean =>
  phase.kind === 'timed' ? !phase.lacksStart || phase.ending === 'known' : phase.length !== null

/** Whether a new outage is reported plainly enough to store, as "checkout was down 14:02-14:49" is. */
function isReport({ on, figures }: NewOutage, scene: Scene): boolean {
  const { stated, asksToLog, turn } = scene
  // One with a target of its own counts on no SLO.
  if (asksToLog || on.objective !== null) return true
  const clauses = reportClauses(on, scene)
  const reports = plainReports(clauses, scene)
  if (reports.length === 0 || mayBeOutsiders(on, scene)) return false
  const hasLeastLength = valuesIn(stated).some((value) => value.kind === 'length' && isLowerBound(value, stated))
  // Without a time or a length, it only counts where no name is needed, such as in a review or an incident channel.
  if (!figures.phases.some(hasStatedTime) && !hasLeastLength)
    return needsNoName(scene) && !lacksImpact(figures) && turn.slos.length > 0
  const hasOwnTime = clauses.some(({ text, isPlain }) => isPlain && hasTime(text))
  // A plain clause has to carry the time. Where a name is needed, "checkout is down for 10 minutes" isn't enough: it may be a plan.
  return hasOwnTime && (needsNoName(scene) || reports.some((clause) => !isOnlyGeneral(clause, stated)))
}

/** Whether new figures for an incident stand in a plain report. In "it broke at 14:00, and Ada was debugging until 16:30", they don't. */
function isPlainNews({ incident }: OtherFigures, scene: Scene): boolean {
  const clauses = reportClauses(incident, scene)
  const reports = plainReports(clauses, scene)
  const isSign = !scene.review && clauses.every(({ isPlain, subject }) => isPlain && subject !== 'other')
  if (reports.length === 0) return isSign && !hasTime(scene.stated) && !valuesIn(scene.stated).some(isShare)
  const withNews = clauses.filter(({ text }) => unplacedValues(text, [incident], scene.turn.clock).length > 0)
  return withNews.length === 0 || withNews.some(({ isPlain }) => isPlain)
}

/** Other figures that would change the record become a question, unless they are plainly reported. */
function checkedFigures(finding: OtherFigures, scene: Scene): Finding {
  const { incident, figures } = finding
  // A report that adds nothing is still a sign that an unconfirmed outage goes on.
  const isSign = figures === incident
  const changesRecord = isSign ? !incident.isLogged : isWorse(figures, incident, scene.turn.now)
  if (!changesRecord || scene.asksToLog || isPlainNews(finding, scene)) return finding
  if (isSign) return { kind: 'trouble', on: incident, figures: failingNow(scene.turn.now) }
  return { kind: 'trouble', on: incident, figures, incident, readings: finding.readings ?? [] }
}

/** Keeps a finding that is plainly reported, and turns any other into trouble to ask about. */
function checkedFinding(finding: Finding, scene: Scene): Finding[] {
  if (finding.kind === 'figures') return [checkedFigures(finding, scene)]
  if (finding.kind !== 'outage' || isReport(finding, scene)) return [finding]
  // "Search is down, not checkout" leaves nothing to ask about checkout.
  const naming = reportClauses(finding.on, scene).filter(({ subject }) => subject === 'named')
  const isSpared = scene.affected.length > 1 && naming.length > 0 && naming.every(takesBack)
  return isSpared ? [] : [{ ...finding, kind: 'trouble' }]
}

/** Turns whatever isn't plainly reported into a question. The entries that came with an outage then have no review to go to. */
export function onlyReported(findings: readonly Finding[], scene: Scene): Finding[] {
  const all = findings.flatMap((finding) => checkedFinding(finding, scene))
  const keepsEntries = scene.review !== undefined || all.some(({ kind }) => kind === 'outage' || kind === 'figures')
  return keepsEntries ? all : all.filter(({ kind }) => kind !== 'line')
}
