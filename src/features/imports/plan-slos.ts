// Works out which SLOs a file would add or change.

import type { Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { nameKey } from '../../values/slo-names.ts'
import type { Turn } from '../record/confirmation.ts'
import { readWindow } from '../slos/definition.ts'
import { sloEdit } from '../slos/set.ts'
import { usualTraffic } from '../slos/traffic.ts'
import type { Batch, Plan } from './plan.ts'
import type { WrittenSlo } from './read/slo-files.ts'
import { isRenamed, objectiveText, readFileSlos, sloPreview } from './read/slo-preview.ts'

/** Such as "checkout is 99.9% over 30 days (was 99.5% over 30 days)". */
export function sloLine({ before, after }: Edit<'slo'>, now: number): string {
  if (!after || after.removed) return `${before?.name} is forgotten`
  const was = before?.removed === 0 ? ` (was ${objectiveText(withDueTarget(before, now))})` : ''
  return `${after.name} is ${objectiveText(withDueTarget(after, now))}${was}`
}

/** The channel's SLO that an entry of the file is about, even a forgotten one. */
function storedAs({ name, title, service }: WrittenSlo, { storedSlos, viewer }: Turn): SloRow | undefined {
  const own = storedSlos.filter(({ place }) => place === viewer.place)
  const hasTitle = (slo: SloRow): boolean => !!title && isRenamed(slo, title) && (slo.service ?? service) === service
  return own.find(({ key }) => key === nameKey(name)) ?? own.find((slo) => isRenamed(slo, name)) ?? own.find(hasTitle)
}

/** Empty if the SLO is like that already. */
function editsFor(written: WrittenSlo, turn: Turn): Edit<'slo'>[] {
  const { name, service, percent, window, traffic, zone } = written
  const stored = storedAs(written, turn)
  const change = {
    target: String(percent),
    ...(service && nameKey(service) !== nameKey(name) && { service }),
    ...(window && { window }),
    ...(traffic && { traffic: usualTraffic.read(traffic, turn.context) || null }),
  }
  const inZone = { ...turn, clock: { ...turn.clock, zone: zone ?? turn.clock.zone } }
  const edit = sloEdit(stored?.name ?? name, change, inZone)
  const isKnown = stored?.removed === 0 && objectiveText(withDueTarget(stored, turn.now)) === objectiveText(edit.after)
  return isKnown ? [] : [edit]
}

/** Throws a Refusal for a faulty file. */
export async function planSlos(file: string, window: string | undefined, turn: Turn): Promise<Plan> {
  const { slos: defined, remarks } = await readFileSlos(file, window && readWindow(window))
  const all = defined.flatMap((slo) => editsFor(slo, turn))
  const batchOf = (edits: readonly Edit<'slo'>[]): Batch => ({
    count: edits.length,
    edits,
    lines: edits.map((edit) => sloLine(edit, turn.now)),
  })
  return {
    noun: 'SLO',
    read: defined.length,
    additions: batchOf(all.filter(({ before }) => before?.removed !== 0)),
    updates: batchOf(all.filter(({ before }) => before?.removed === 0)),
    isCertain: all.length + remarks.length === 0,
    preview: sloPreview(defined, batchOf(all).lines, remarks),
  }
}
