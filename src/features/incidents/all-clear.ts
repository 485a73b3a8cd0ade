// **It's back**: a member says that an unconfirmed outage is over.

import { needed } from '../../core/option.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { saveChange } from '../record/change.ts'
import { incidentName } from '../record/describe.ts'
import { afterAllClear } from '../record/phases.ts'
import { findIncidents, openReader } from '../record/reader.ts'
import { idIn, isOutdated } from '../record/refs.ts'
import { changed, naming } from '../record/rows.ts'
import { isOpen } from '../record/size.ts'
import { incidentNumber } from '../slos/options.ts'
import { incidentConfirmation } from './confirmation.ts'

export const settle = subcommand({
  about: 'Say that an unconfirmed outage is over',
  hidden: 'plumbing',
  changes: true,
  options: { incident: needed(incidentNumber, 'Which outage, with the figures that the button knew of') },
  async run({ incident: shown }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [incident] = await findIncidents(turn, { id: idIn(shown), isLogged: false })
    const last = incident?.phases.at(-1)
    if (!incident || isOutdated(shown, incident) || last?.kind !== 'timed' || !isOpen(last))
      throw new Refusal('changed-since', 'That outage has changed since. Ask again.', '/slo deploy')
    // It stays a reading's, since the press says nothing of its other figures.
    const edit = changed('incident', incident, { phases: incident.phases.with(-1, afterAllClear(last, turn.now)) })
    const summary = `say that ${incidentName(incident, turn)} is over`
    return incidentConfirmation(await saveChange({ edits: [naming(['end'], edit)], summary }, turn), turn)
  },
})
