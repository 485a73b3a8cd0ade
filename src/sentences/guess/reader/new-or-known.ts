// Weighs a report against the record. It may be a new outage, or more about a known one.

import { compact } from '../../../core/reply.ts'
import type { Finding, NewOutage } from '../../../features/incidents/findings/finding.ts'
import { findMeant, findRepeated, nearby } from '../../../features/incidents/log/known.ts'
import { afterAllClear, timedPhase } from '../../../features/record/phases.ts'
import { sloOf } from '../../../features/record/reader.ts'
import { isOpen, lengthOf, mayOverlap, sizeOf } from '../../../features/record/size.ts'
import { troubleCall } from '../../../features/slos/asked-trouble.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import { blankOut, hasTime, isShare, valuesIn } from '../../../values/values.ts'
import { CORRECTS, OURS, PAST } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import { failingOn, goesOn, withRunning } from '../../trouble/running.ts'
import type { Scene } from '../../trouble/scene.ts'
import { saysDown } from '../../trouble/stated-impact.ts'
import { statedTimes } from '../../trouble/unplaced.ts'
import { mayBeGap } from './gap.ts'

/** A report without times of day is most likely about an outage that its day already has. */
async function isReportedAgain({ on, figures }: NewOutage, { turn, mayStandFor }: Scene): Promise<boolean> {
  const slo = sloOf(on, turn)
  if (!slo || figures.phases.some(({ kind }) => kind === 'timed')) return false
  const lengthIn = (each: Figures): number => lengthOf(sizeOf(each, turn.now))
  const others = (await nearby(slo, [figures], turn)).filter(
    (each) => each.counts === 'yes' && mayOverlap(each, figures) && mayStandFor(each),
  )
  return others.some((each) => lengthIn(figures) === 0 || lengthIn(figures) === lengthIn(each))
}

/** "It went down at 14:50, but it's fine now" ended at some time in between. */
function withAllClear(outage: NewOutage, { stated, turn }: Scene): NewOutage {
  const { phases } = outage.figures
  const last = phases.at(-1)
  if (last?.kind !== 'timed' || last.lacksStart || !isOpen(last)) return outage
  const news = clausesOf(stated).at(-1) ?? ''
  // In "but search is fine", the good news is of something else.
  const isOfIt = OURS.test(news) || words(news).every((word) => isStop(word) || cuesOf(word).end > END.none)
  if (!isOfIt || cuesOf(news).end < END.works) return outage
  const ended = afterAllClear({ ...last, end: last.start }, turn.now)
  return { ...outage, figures: { ...outage.figures, phases: phases.with(-1, ended) } }
}

/** "Errors since 14:00, everybody since 14:30" has two times and no end. */
function stillRunning(outage: NewOutage, { stated, turn }: Scene): NewOutage {
  const [first] = outage.figures.phases
  const lastTimed = clausesOf(stated).findLast(hasTime) ?? ''
  const endsWithSince = words(lastTimed).includes('since') && valuesIn(lastTimed).every(({ kind }) => kind !== 'range')
  const isOver = PAST.test(stated) || cuesOf(stated).end >= END.works
  if (first?.kind !== 'timed' || !endsWithSince || isOver || outage.figures.phases.some(isOpen)) return outage
  const phases = [timedPhase(first.start, null, null, turn.now)]
  return { ...outage, figures: { ...outage.figures, phases } }
}

/** "Add an outage for search" isn't about the channel's only SLO just because search has none. */
function onNamedService(outage: NewOutage, { stated, named, asksToLog }: Scene): NewOutage {
  const said = words(blankOut(stated, valuesIn(stated)).split(/[,:]/)[0] ?? '')
  const service = said.find(
    (word, at) => ['for', 'on'].includes(said[at - 1] ?? '') && !isCommonWord(word) && !isStop(word),
  )
  return asksToLog && named.length === 0 && service
    ? { ...outage, on: { slo: null, service, objective: null } }
    : outage
}

async function weighRunning(outage: NewOutage, scene: Scene): Promise<Finding[]> {
  const { on, figures } = outage
  const slo = sloOf(on, scene.turn)
  const known = slo && (await failingOn([slo], scene)).findLast((each) => each.slo === slo.id)
  const [phase, other] = figures.phases
  if (!known || phase?.kind !== 'timed' || other) return [outage]
  return phase.lacksStart && !phase.share ? goesOn(known, scene) : [await withRunning(known, phase, scene)]
}

/** Empty if it only mentions an outage that the record has. */
export async function weighReport(reported: NewOutage, scene: Scene): Promise<Finding[]> {
  const outage = withAllClear(stillRunning(onNamedService(reported, scene), scene), scene)
  if (outage.figures.phases.some(isOpen)) return weighRunning(outage, scene)
  if (await isReportedAgain(outage, scene)) return []
  const incident = await findMeant(outage.figures, outage.on, scene.turn)
  const isOfFailure = saysDown(scene.stated) || valuesIn(scene.stated).some(isShare)
  if (!incident || (!isOfFailure && mayBeGap(incident, outage.figures, scene.stated))) return [outage]
  return [findRepeated(incident, outage.figures, scene.turn) ?? outage]
}

const goesOnListing = hasAnyOf('and, again, then, plus')

/** Times that lie wholly apart from an incident's are a second outage if they go on a list. Otherwise they may be one, or correct it. */
export function eitherOutage(incident: Incident, figures: Figures, { stated }: Scene): Finding | undefined {
  const isOneSpan = (each: Figures): boolean => each.phases.length === 1 && statedTimes(each).length === 2
  const hasRange = valuesIn(stated).some(({ kind }) => kind === 'range')
  if (!hasRange || !isOneSpan(incident) || !isOneSpan(figures) || mayOverlap(incident, figures)) return undefined
  const on = { slo: incident.slo, service: incident.service, objective: incident.objective }
  const second: Figures = { phases: figures.phases, failed: null, counts: 'yes' }
  if (!CORRECTS.test(stated) && goesOnListing(blankOut(stated, valuesIn(stated))))
    return { kind: 'outage', on, figures: second }
  const call = troubleCall({ slos: compact([on.slo]), service: on.service, figures: second })
  return { kind: 'figures', incident, figures, isBacked: true, readings: [{ label: "No, it's another outage", call }] }
}
