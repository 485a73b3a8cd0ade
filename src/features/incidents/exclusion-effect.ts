// Asks first if excluding some outages, or marking them as planned, turns a missed target into a met one.

import { Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import { askFirst, type Draft } from '../record/change.ts'
import type { Reader } from '../record/reader.ts'
import { NO } from '../record/refs.ts'
import { changed } from '../record/rows.ts'
import { findGains, turnsText } from '../slos/gains.ts'

/** Such as "turns “missed” into “met” for checkout in May 2027". Empty if no missed target turns on these outages. */
export async function exclusionEffect(incidents: readonly Incident[], reader: Reader): Promise<string> {
  const edits = incidents.map((each) => changed('incident', each, { counts: 'excluded' }))
  return turnsText(await findGains(edits, reader))
}

/** Throws a Refusal that asks, with a No, unless the results stay. A guest's question goes to a member, who gets the No too. */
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
