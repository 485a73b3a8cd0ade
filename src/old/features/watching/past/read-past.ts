// Reads a part of the past into the old record.

import { withCheck } from '../../../../assistant/watching/checked-model.ts'
import type { PastReader } from '../../../../assistant/watching/past/read-part.ts'
import { LOOK_BACK_MS } from '../../../../assistant/watching/past/run.ts'
import type { Ms } from '../../../../store/schema.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Model } from '../../../declarations/model.ts'
import { loadRecord } from '../../talk-reader/load-record.ts'
import { startsOf } from '../../talk-reader/save-findings.ts'
import type { Team } from '../channels.ts'
import { readForTeam } from '../read-part.ts'
import { savePast } from './save-past.ts'

export const daysBetween = (from: Ms, to: Ms): Ms[] =>
  Array.from({ length: Math.ceil((to - from) / DAY_MS) + 1 }, (_, nth) => from + nth * DAY_MS)

export function pastReader(team: Team): PastReader {
  const model = team.context.model as Model
  let near: Ms[] = []
  return {
    model,
    async prepare(part, reading, check) {
      near = daysBetween(reading.readUntil - LOOK_BACK_MS, part.until)
      const record = await loadRecord(team.context, near)
      // Later outages would crowd those out of the request that this talk is about.
      const outages = record.outages.filter((each) =>
        startsOf({ outages: [each], lines: [] }).every((at) => at <= part.until + DAY_MS),
      )
      return (fresh, earlier) => readForTeam({ ...record, outages }, earlier, fresh, withCheck(model, check), team)
    },
    save: (part) => savePast({ ...part, near }, team),
  }
}
