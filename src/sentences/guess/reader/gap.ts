// Reads "it was working from 11:00 to 11:20" as a time that an outage didn't have, and never as the outage's own.

import type { Finding } from '../../../features/incidents/findings/finding.ts'
import { phasesBetween } from '../../../features/record/phases.ts'
import { incidentsOn } from '../../../features/record/reader.ts'
import { extentOf, isExact, isOpen, startOf } from '../../../features/record/size.ts'
import { usualSlos } from '../../../features/slos/choose.ts'
import { quoted } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { DENIED, NONE_WELL } from '../../../values/outage/timeline-words.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { DAY_MS } from '../../../values/time.ts'
import { cuesOf, END, START } from '../../../values/timeline/cues.ts'
import { isShare, isTimed, valuesIn, withoutDenied } from '../../../values/values.ts'
import { CORRECTS } from '../../trouble/cues.ts'
import { clausesOf } from '../../trouble/edges.ts'
import type { Scene } from '../../trouble/scene.ts'
import { deniesTrouble } from '../../trouble/trouble.ts'
import { instantsOf } from '../../trouble/unplaced.ts'

/** "No impact" and "nobody was affected" do, but "no orders" and "nothing worked" tell of one. */
function deniesFailure(denial: string): boolean {
  const [first, ...rest] = words(denial)
  if (NONE_WELL.test(denial)) return false
  return (first === 'no' && rest[0] !== 'one') || cuesOf(rest.join(' ')).start >= START.symptom
}

/** Whether its only time is a range, and the clause of that says that things worked, or denies trouble. */
export function tellsOfGap(stated: string): boolean {
  const values = valuesIn(withoutDenied(stated))
  const [range, other] = values.filter(isTimed)
  if (range?.kind !== 'range' || other || values.some(isShare)) return false
  const marked = `${stated.slice(0, range.from)}\0${stated.slice(range.to)}`
  const own = clausesOf(marked).find((each) => each.includes('\0')) ?? ''
  // These are good news in a timeline. With a range, they tell of another outage or of this one's times.
  const clause = own.replace('\0', '').replace('again', '').replace('correct', '').trim()
  const { start, end } = cuesOf(clause)
  const isDenied = start < START.fault && clause.match(DENIED)?.some(deniesFailure)
  return end >= END.works || isDenied || deniesTrouble(clause)
}

/** A range in the middle of an outage may be all of it, or a break in it. Beside words of unknown meaning, Nines offers both. */
export function mayBeGap(known: Figures, next: Figures, stated: string): boolean {
  const old = extentOf(known)
  const { startsAt, endsAt } = extentOf(next)
  const isInside =
    startsAt > old.startsAt &&
    endsAt !== null &&
    endsAt < (known.phases.some(isOpen) ? Infinity : (old.endsAt ?? Infinity))
  const hasRange = valuesIn(stated).some(({ kind }) => kind === 'range')
  return isInside && hasRange && known.phases.every(isExact) && hasOtherTopic(stated) && !CORRECTS.test(stated)
}

/** Undefined unless that time is a part of the outage, and leaves some of it. */
function withoutTime(known: Figures, from: Ms, to: Ms): Figures | undefined {
  const timed = known.phases.filter((phase) => phase.kind === 'timed')
  const phases = [...phasesBetween(timed, -Infinity, from), ...phasesBetween(timed, to, Infinity)]
  const isPart = phases.length > 0 && phasesBetween(timed, from, to).length > 0
  return isPart ? { phases, failed: known.failed, counts: known.counts } : undefined
}

async function candidatesOf({ incidents, named, turn }: Scene): Promise<readonly Incident[]> {
  if (incidents.length > 0) return incidents
  const slos = named.length > 0 ? named : usualSlos(turn.slos, turn.viewer.place)
  return incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)
}

/** Offers to leave that time out of the one incident that has it. */
export async function findGap(scene: Scene): Promise<Finding[]> {
  const range = valuesIn(withoutDenied(scene.stated)).find(isTimed)
  const found = (await candidatesOf(scene)).flatMap((incident): Finding[] => {
    const [from, to] = range ? instantsOf(range, startOf(incident), scene.turn.clock) : []
    const figures = from !== undefined && to !== undefined && withoutTime(incident, from, to)
    const why = `I'd leave out ${quoted(range?.text ?? '')}, since it worked then.`
    return figures ? [{ kind: 'figures', incident, figures, isBacked: true, why }] : []
  })
  return found.length === 1 ? found : []
}
