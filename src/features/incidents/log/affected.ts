// Works out where a new outage goes: on which saved SLO or service, and into the thread's review or a new one.

import { Refusal } from '../../../lib/refusal.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import type { Edit, Figures, Incident, Objective, Review } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findName, nameKey, rivalsFor } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import { type Reader, type SeenReview, sloOf } from '../../record/reader.ts'
import { added, newReview } from '../../record/rows.ts'
import { mayOverlap, startOf } from '../../record/size.ts'
import { ownSlos, sloMeant } from '../../slos/choose.ts'
import { readWindow } from '../../slos/definition.ts'

export type Affected = Pick<Incident, 'slo' | 'service' | 'objective'>

/** The values that name an SLO, a service or a target. */
export type Naming = Partial<Record<'name' | 'service' | 'target' | 'window', string | undefined>>

const onSlo = ({ id }: SloRow): Affected => ({ slo: id, service: null, objective: null })

/** The saved SLO that `name=` or `service=` means, or without either the one that the outage is on already. */
function savedSlo({ name, service }: Naming, known: Affected | undefined, reader: Reader): SloRow | undefined {
  if (name !== undefined) return sloMeant(name, reader)
  if (service === undefined) return known && sloOf(known, reader)
  return service === '' ? undefined : findName(service, reader.slos)
}

/** The target and window of an outage that has no saved SLO. Options win over what's known, and without a target it's null. */
function objectiveOf(naming: Naming, known: Objective | null | undefined): Objective | null {
  const target = naming.target ?? known?.target
  const window = naming.window === undefined ? (known?.window ?? '30d') : readWindow(naming.window)
  return target ? { ...known, target, window } : null
}

/** What an outage is on after `name=`, `service=` or `target=`. Whatever those leave out stays as it is in `known`. */
export function affectedBy(naming: Naming, known: Affected | undefined, reader: Reader): Affected {
  const slo = savedSlo(naming, known, reader)
  if (slo && naming.target) {
    throw new Refusal('has-slo', `${slo.name} counts against its saved SLO.`, `/slo set ${slo.name} ${naming.target}`)
  }
  if (slo) return onSlo(slo)
  const service = (naming.service ?? known?.service) || null
  return { slo: null, service, objective: objectiveOf(naming, known?.objective) }
}

/** A name that fits several teams' SLOs, or none that a guest can see, stands for a service until somebody says which it was. */
export function asReported<N extends Naming>(naming: N, { slos, viewer }: Reader): N {
  const { name } = naming
  if (name === undefined || findName(name, slos)) return naming
  const mayBeUnseen = !viewer.readsWorkspace && viewer.here !== undefined
  return mayBeUnseen || rivalsFor(name, slos).length > 0 ? { ...naming, name: undefined, service: name } : naming
}

/** What a report is on if it names nothing: the thread's only service, or else the channel's only SLO. */
export function usualAffected(naming: Naming, thread: SeenReview | undefined, reader: Reader): Affected | undefined {
  const byService = new Map(thread?.incidents.map((each) => [each.slo ?? nameKey(each.service ?? ''), each]))
  if (naming.service) return byService.get(nameKey(naming.service))
  if (byService.size === 1) return [...byService.values()][0]
  const needsSlo = naming.name === undefined && naming.target === undefined && ownSlos(reader).length > 0
  return needsSlo ? onSlo(sloMeant(undefined, reader)) : undefined
}

export interface Destination {
  readonly id: string
  /** They begin the review, if it's new. */
  readonly edits: readonly Edit[]
}

/** The review for a new outage: the existing one, or else a new one with the initial values and a link to the asker's message. */
export async function reviewFor(
  existing: SeenReview | undefined,
  turn: Reader,
  initial?: Partial<Review>,
): Promise<Destination> {
  if (existing) return { id: existing.review.id, edits: [] }
  const { asker } = turn.context
  const isSeenByOthers = !asker.direct && !turn.viewer.isPrivate
  const link = isSeenByOthers ? await ifAnswered(asker.link?.()) : undefined
  const review = { ...newReview(turn, link || null), ...initial }
  return { id: review.id, edits: [added('review', review)] }
}

/** A logged outage belongs to the thread's review if that has no outage yet, or has the same one on another SLO. */
export const takesLogged = ({ incidents }: SeenReview, figures: Figures, slo: SloRow): boolean =>
  incidents.length === 0 || incidents.some((each) => each.slo !== slo.id && mayOverlap(each, figures))

/** Whether a report joins the thread's review: that has no outage yet, or one within a day of it. A direct chat goes on for years. */
export const takesReport = ({ incidents }: SeenReview, figures: Figures): boolean =>
  incidents.length === 0 || incidents.some((each) => Math.abs(startOf(each) - startOf(figures)) < DAY_MS)
