// Checks the phases of a pasted timeline against the rest of its postmortem. What that disputes stays open. It's all pure.

import type { TimedPhase } from '../../../store/record.ts'
import { localOf } from '../../../values/time.ts'
import type { Reader } from '../../record/reader.ts'
import type { Misfit } from '../paste/phases.ts'
import { readPostmortem } from './parse/postmortem.ts'
import { readStatedOutage } from './stated.ts'

interface Read {
  readonly phases: readonly TimedPhase[]
  readonly misfits: readonly Misfit[]
}

/** @param reader with a clock in the timeline's zone */
export function checkPasted(
  text: string,
  { phases: read, misfits }: Read,
  reader: Pick<Reader, 'clock' | 'slos'>,
): Read {
  const postmortem = readPostmortem(text)
  const last = read.at(-1)
  if (!postmortem || !last) return { phases: read, misfits }
  const day = localOf(last.start, reader.clock.zone).toPlainDate().toString()
  const { share, disputing } = readStatedOutage(postmortem, day, reader)
  // A misfit says how long the outage may have been, which becomes bad news. Without one, its length is unknown.
  const unexplained = misfits.length === 0 ? disputing.slice(0, 1) : []
  const timed = unexplained.length > 0 ? read.with(-1, { ...last, end: last.start, ending: 'unknown' }) : read
  const isImpactOpen = share.value === undefined && share.quotes.length > 0
  return {
    phases: isImpactOpen ? timed.map((phase) => ({ ...phase, share: null })) : timed,
    misfits: [...misfits, ...unexplained.map((words) => ({ text: words }))],
  }
}
