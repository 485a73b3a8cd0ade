// Keeps the time of a report that a running outage goes on. An older Undo or Yes then can't end or remove it unasked.

import { unlessBug } from '../../../core/refusals.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import { saveChange } from '../../record/change.ts'
import { reachIfTakenUp } from '../../record/other-teams.ts'
import type { Reader } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { isOpen, isRunning } from '../../record/size.ts'

/** Nobody has asked for this change, so it's left out wherever it would need a Yes or be refused. */
export async function keepLastSign(known: Incident, report: Figures, reader: Reader): Promise<void> {
  const last = known.phases.at(-1)
  const goesOn = known.counts === 'yes' && isRunning(report, reader.now) && last?.kind === 'timed' && isOpen(last)
  const reach = reachIfTakenUp(known, reader)
  if (!(goesOn || reach) || reader.context.screen) return
  const phases = goesOn ? known.phases.with(-1, { ...last, end: Math.max(last.end, reader.now) }) : known.phases
  const edits = [changed('incident', known, { phases, ...reach })]
  await saveChange({ edits, summary: 'keep that it goes on', purpose: 'last-sign' }, reader).catch(unlessBug)
}
