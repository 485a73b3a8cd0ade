// Tells the language model of earlier outages: those with the same cause for a postmortem, and the nearest ones for a new cause.

import { isWorkspaces } from '../../core/access/rules.ts'
import { compact, type Part } from '../../core/reply.ts'
import {
  type Earlier,
  earlierParts,
  exclusionText,
  findNearest,
  findRepeated,
  loadExclusions,
} from '../../features/incidents/earlier.ts'
import { entriesOf, type View } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { isOutage } from '../../features/record/counts-on.ts'
import { incidentName } from '../../features/record/describe.ts'
import type { Reader } from '../../features/record/reader.ts'
import { oneLine, shortened } from '../../lib/format/text.ts'
import type { Entry, Incident } from '../../store/record.ts'
import { withTitle } from '../size.ts'

const MOST = { repeated: 3, candidates: 5, length: 200 }

export interface EarlierRows {
  readonly rows: readonly string[]
  /** Those whose words the rows have. */
  readonly entries: readonly Entry[]
  /** The outages that it repeats, or seems to. A kept text may have their entries. */
  readonly repeated: readonly Incident[]
  /** The model may say that one of these had the same cause. */
  readonly candidates: readonly Earlier[]
}

export const NO_EARLIER: EarlierRows = { rows: [], entries: [], repeated: [], candidates: [] }

const causeEntryOf = ({ entries, text }: Earlier): Entry | undefined => entries.find((entry) => entry.text === text)

/** A postmortem gets published, so it only goes by causes and decisions that the whole workspace may read. */
export async function earlierForPostmortem(view: View, reader: Reader): Promise<EarlierRows> {
  const { viewer } = reader
  const hasOpenCause = (each: Earlier): boolean => compact([causeEntryOf(each)]).some((it) => isWorkspaces(viewer, it))
  const earlier = (await findRepeated(view)).filter((each) => each.isRecorded || hasOpenCause(each))
  const repeated = earlier.slice(0, MOST.repeated).map(({ incident }) => incident)
  const incidents = [...view.incidents, ...repeated]
  const exclusions = await loadExclusions(incidents, reader)
  const decisions = incidents.flatMap((each) => {
    const entry = exclusions.get(each.id)
    const words = entry && isWorkspaces(viewer, { place: entry.madeIn }) && exclusionText(entry)
    return words ? `${incidentName(each, reader)}: ${oneLine(words)}` : []
  })
  const guesses = view.repeated ? [] : repeated
  const rows = guesses.map((each) => `${incidentName(each, reader)} seems to have had the same cause.`)
  return { ...NO_EARLIER, rows: [...rows, ...decisions], repeated }
}

const pickOf = ({ incident }: Earlier): string => `same as #${incident.number}`

const ASKS_TO_PICK =
  'Earlier causes. Only if one clearly failed in the same way as the new cause, in whatever system, so that one safeguard would have prevented both, add "same as #N" to "sources". Nines then tells people, so mention none of these:'

/** Nothing unless this very message has given the first cause, and its words alone find no outage like it. */
export async function earlierForAnswer(view: View, reader: Reader): Promise<EarlierRows> {
  const causes = entriesOf(view, 'cause')
  const isNew = causes.length > 0 && causes.every(({ addedAt, setBy }) => addedAt === reader.now && setBy !== '')
  const nearest = isNew && !view.repeated ? await findNearest(view, reader) : []
  const known = { ...NO_EARLIER, repeated: view.repeated ?? [] }
  if (nearest.some(({ isClose }) => isClose)) return known
  const candidates = nearest.filter(causeEntryOf).slice(0, MOST.candidates)
  const rows = candidates.map(({ incident, text }) => `#${incident.number}: ${shortened(oneLine(text), MOST.length)}`)
  return { ...known, rows: withTitle(ASKS_TO_PICK, rows), entries: compact(candidates.map(causeEntryOf)), candidates }
}

/** What Nines says of the candidate that the model has picked, if it has. Only a press records that as a repeat. */
export function pickedParts(
  sources: readonly string[],
  { view, candidates, reader }: { view: View | undefined; candidates: readonly Earlier[]; reader: Turn },
): Part[] {
  const own = view?.incidents.find(isOutage)
  const picked = candidates.find((each) => sources.some((source) => source.trim().toLowerCase() === pickOf(each)))
  return own && picked ? earlierParts(own, picked, reader) : []
}
