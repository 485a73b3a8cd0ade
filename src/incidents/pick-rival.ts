// Takes a report off the other SLOs of its name, once somebody has said which one it was about.

import { Refusal } from '../core/refusal.ts'
import type { Reply } from '../core/reply.ts'
import { saveChange } from '../record/change.ts'
import { serviceOf } from '../record/describe.ts'
import { findIncidents } from '../record/reader.ts'
import type { Turn } from '../record/receipt.ts'
import { changed, naming } from '../record/rows.ts'
import type { Incident } from '../store/record.ts'
import { incidentReceipt } from './receipt.ts'
import { rivalsOf } from './rivals.ts'

export async function pickRival(meant: Incident, turn: Turn): Promise<Reply> {
  const others = rivalsOf(meant, await findIncidents(turn, { review: meant.review }), turn)
  if (meant.isRemoved || others.length === 0)
    throw new Refusal('changed-since', "That has been settled since, so I've changed nothing.", '/slo incidents')
  const edits = others.map((each) => naming(['removal'], changed('incident', each, { isRemoved: true })))
  const summary = `count that outage only on ${serviceOf(meant, turn)}`
  return incidentReceipt(await saveChange({ edits, summary }, turn), turn)
}
