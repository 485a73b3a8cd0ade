// Holds deploys for a report that wasn't saved, because the platform didn't say who its author is.

import { asFullMember, isRoleUnknown } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import type { Affected } from '../../features/incidents/log/affected.ts'
import { saveChange } from '../../features/record/change.ts'
import { othersHeld, placedHold } from '../../features/record/other-teams.ts'
import { openReader, type Reader, sloOf } from '../../features/record/reader.ts'
import { added, newId } from '../../features/record/rows.ts'
import { lacksImpact } from '../../features/record/size.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { privateTo } from '../../store/audience.ts'
import type { SloRow } from '../../store/schema.ts'
import { oneTeamsSlos } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'

/** Trouble is only asked about, but a plain "checkout is down" would have been logged. */
function affectedIn(finding: Finding): Affected[] {
  if (finding.kind === 'figures') return [finding.incident]
  if (finding.kind === 'line') return []
  return finding.kind === 'outage' || !lacksImpact(finding.figures) ? [finding.on] : []
}

function slosOf(on: Affected, reader: Reader): readonly SloRow[] {
  const slo = sloOf(on, reader)
  if (slo) return [slo]
  return on.service ? oneTeamsSlos(on.service, reader.slos) : [...ownSlos(reader), ...othersHeld(reader)]
}

type ReadFindings = (text: string, context: Context) => Promise<readonly Finding[]>

/** Reads the message as a member's, once it's answered. */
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
