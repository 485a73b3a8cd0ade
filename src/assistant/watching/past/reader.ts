// Reads a part of the past into the record. That may add to it, but only changes what this same reading has found.

import type { Model } from '../../../core/services/model.ts'
import { allReminded } from '../../../incidents/actions/reminder-days.ts'
import type { Finding } from '../../../incidents/findings/finding.ts'
import { openReader } from '../../../record/reader.ts'
import { readingOf } from '../../../store/line-sources.ts'
import { channelsOf } from '../../../store/past-readings.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import type { PastReadingRow, WatchRow } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { saveReading, toFindings } from '../../talk/keep-reading.ts'
import type { TalkRecord } from '../../talk/load-record.ts'
import { Overtaken, withCheck } from '../checked-model.ts'
import type { Watchers } from '../fetch.ts'
import type { RecordTeam } from '../open-team.ts'
import { askAbout } from '../read-part.ts'
import { bareWatch } from '../team.ts'
import { loadWatchSetting, withTeams } from '../watch-setting.ts'
import type { PastReader, ReadPart } from './read-part.ts'

/** Whether an incident was told before a reading of the past was ordered, and only saved after that. */
export function isFromPast(
  { id, toldAt }: Incident,
  entries: readonly Entry[],
  { orderedAt }: PastReadingRow,
): boolean {
  return toldAt < orderedAt && entries.every(({ incident, at }) => incident !== id || at >= orderedAt)
}

/** Nobody is reminded of an action from past talk, whose day has mostly passed. */
function asPast(finding: Finding, record: TalkRecord, reading: PastReadingRow): Finding[] {
  if (finding.kind === 'figures') return isFromPast(finding.incident, record.entries, reading) ? [finding] : []
  if (finding.kind !== 'line') return [finding]
  const { known, values, review } = finding
  // Whoever closed an action knew more than the talk from before that.
  const reopens = known?.isDone && values.isDone === false
  if (known) return readingOf(known).past && !reopens ? [finding] : []
  const isAdded = record.incidents.some((each) => each.review === review && !isFromPast(each, record.entries, reading))
  const marked = { ...readingOf({ reading: values.reading ?? null }), past: isAdded ? 'added' : 'found' }
  return [
    {
      ...finding,
      values: { ...values, reading: JSON.stringify(marked), remindedOf: values.due ? allReminded(values.due) : null },
    },
  ]
}

function watchersOf(reading: PastReadingRow, team: RecordTeam): Watchers {
  const [first, ...others] = channelsOf(reading).map(({ source, name }) => ({ ...bareWatch(source, 'on', team), name }))
  return [{ team, watch: first as WatchRow }, ...others.map((watch) => ({ team, watch }))]
}

async function save({ findings: read, said, step, check }: ReadPart, team: RecordTeam): Promise<void> {
  const { seen: reading } = step
  const watchers = watchersOf(reading, team)
  const { earlier = [], fresh = [] } = Object.groupBy(said, ({ at }) => (at > reading.readUntil ? 'fresh' : 'earlier'))
  if (read.outages.length + read.lines.length > 0)
    await saveReading(await openReader(team.context), async () => {
      await check()
      const setting = await loadWatchSetting(watchers, { earlier, fresh }, [])
      const { findings } = withTeams(toFindings(read, setting), setting, watchers)
      return { findings: findings.flatMap((each) => asPast(each, setting.record, reading)), reader: setting.reader }
    })
  if (!(await team.store.pastReadings.advance(step))) throw new Overtaken()
}

export function pastReader(team: RecordTeam): PastReader {
  const model = team.context.model as Model
  return {
    model,
    prepare: async (part, reading, check) => async (fresh, earlier) => {
      if (fresh.length === 0) return { outages: [], lines: [] }
      // Later outages would crowd those out of the request that this talk is about.
      const about = { reviews: [], until: part.until + DAY_MS }
      return askAbout({ earlier, fresh }, about, withCheck(model, check), watchersOf(reading, team))
    },
    save: (part) => save(part, team),
  }
}
