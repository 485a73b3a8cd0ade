// Takes a report off the other SLOs of its name, once somebody has said which one it was about.

import { needed } from '../core/option.ts'
import { Refusal } from '../core/refusal.ts'
import type { Reply } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import { saveChange } from '../record/change.ts'
import { serviceOf } from '../record/describe.ts'
import { findIncidents, openReader } from '../record/reader.ts'
import { changed } from '../record/rows.ts'
import { incidentNumber } from '../slos/options.ts'
import type { Incident } from '../store/record.ts'
import { incidentsNamed } from './find.ts'
import { incidentReceipt } from './receipt.ts'
import { rivalsOf } from './rivals.ts'

export const pickRival = subcommand({
  about: 'Say which of several SLOs with one name a report was about',
  hidden: 'plumbing',
  changes: true,
  options: { incident: needed(incidentNumber, 'The incident that stays') },
  async run({ incident }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [meant] = (await incidentsNamed(incident, undefined, turn)) as [Incident]
    const others = rivalsOf(meant, await findIncidents(turn, { review: meant.review }), turn)
    if (meant.isRemoved || others.length === 0)
      throw new Refusal('changed-since', "That has been settled since, so I've changed nothing.", '/slo incidents')
    const edits = others.map((each) => changed('incident', each, { isRemoved: true }))
    const summary = `count that outage only on ${serviceOf(meant, turn)}`
    return incidentReceipt(await saveChange({ edits, summary }, turn), turn)
  },
})
