// Weighs the length that a member gives a vague outage against its messages, and against what other members have said.

import { hash } from 'node:crypto'
import { seenPhase } from '../../../../assistant/talk/reading/seen.ts'
import type { ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import { type Call, withArguments } from '../../../../core/call.ts'
import { confirmation, type Refusal } from '../../../../core/refusal.ts'
import type { Ms } from '../../../../store/schema.ts'
import { clockText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import { findRow } from '../../slo/pending/channel-list.ts'
import { referenceTo } from '../../slo/pending/impact.ts'
import { parseReviewListing } from '../../slo/pending/listing.ts'
import { timeSpread, toldPhasesOf } from '../../slo/size.ts'
import { lengthRangeText } from '../../slo/size-text.ts'
import { rememberInListing } from '../outages/rows.ts'
import { applyEdits, type Edit } from '../record/edits.ts'
import type { Review, ReviewedIncident } from '../record/review.ts'
import { rangesIn } from '../record/told-times.ts'

type Lengths = Readonly<Record<string, Ms>>

/** An unlogged outage that somebody gives times or a length. It has no `old` incident if it lacked a start or an end. */
interface Telling {
  readonly old: ReviewedIncident | undefined
  /** Its times came from a reading that left them open, or had to guess them. */
  readonly isVague: boolean
  readonly before: readonly ToldPhase[]
  readonly after: readonly ToldPhase[]
}

/** People round, and a message comes a moment after what it tells of. */
const LEEWAY_MS = 60_000

function totalMs(phases: readonly ToldPhase[], bound: 'least' | 'most'): Ms {
  const lengths = phases.map(({ from, to, lastSign, seconds, shortest }) => {
    if (seconds !== undefined) return 1000 * ((bound === 'least' && shortest) || seconds)
    const end = bound === 'least' ? (lastSign ?? to) : (to ?? lastSign)
    return from && end ? end - from : 0
  })
  return lengths.reduce((sum, each) => sum + each, 0)
}

const hasOpenTimes = (phase: ToldPhase): boolean =>
  timeSpread(phase) > 0 || phase.guessed?.some((value) => value !== 'percent') === true

function findTelling(review: Review, edits: readonly Edit[]): Telling | undefined {
  const edit = edits.find((each) => 'told' in each && (each.told?.start || each.told?.end || each.told?.length))
  if (!edit) return undefined
  const now = review.clock.now.epochMilliseconds
  const old = review.incidents.find(({ id }) => 'id' in edit && id === edit.id)
  const after = applyEdits(review, edits)
  const next = after.incidents.find(({ id }) => id === (old?.id ?? id))
  if (!next?.endsAt || next.number > 0) return undefined
  const ranges = rangesIn(review, old)
  return {
    old,
    isVague: ranges?.some(hasOpenTimes) === true,
    before: ranges ?? (old ? toldPhasesOf(old, now) : []),
    after: rangesIn(after, next) ?? toldPhasesOf(next, now),
  }
}

/** The phases whose least length doesn't rest on the model's guess. */
const shownPhases = ({ before }: Telling): ToldPhase[] =>
  before.filter(
    (phase) => seenPhase(phase).length && !phase.guessed?.some((it) => it === 'lastSign' || it === 'shortest'),
  )

const isBelowMessages = (telling: Telling): boolean =>
  telling.isVague && totalMs(telling.after, 'most') < totalMs(shownPhases(telling), 'least') - LEEWAY_MS

/** Whether `weighToldLength` may ask about these edits, so that nothing else has to. */
export function isLessThanShown(review: Review, edits: readonly Edit[]): boolean {
  const telling = findTelling(review, edits)
  return telling !== undefined && isBelowMessages(telling)
}

function lessThanShown(telling: Telling, review: Review, call: Call): Refusal {
  const { old, after } = telling
  const before = shownPhases(telling)
  const { zone } = review.clock
  const exactly = (ms: Ms): string => lengthRangeText(ms, ms)
  const shown = exactly(totalMs(before, 'least'))
  const told = exactly(totalMs(after, 'most'))
  const from = before[0]?.from
  const until = before.at(-1)?.lastSign ?? before.at(-1)?.to
  const times = from && until && !before[0]?.began ? `, from ${clockText(from, zone)} to ${clockText(until, zone)}` : ''
  // The yes may be pressed outside the review's thread. A form's call names its review already.
  const again = call.raw.review ? call : withArguments(call, { incident: referenceTo(review.key) })
  const { links = [] } = old?.read ?? review.facts?.[0]?.read ?? {}
  return confirmation(`The messages show at least ${shown} of trouble${times}. Was it only ${told}?`, again).citing(
    links.at(-1),
  )
}

/** What members have said before, unless an Undo or anything else has changed the outage since. */
function stillStanding(lengths: Lengths, { before }: Telling): Lengths {
  const all = Object.values(lengths)
  return Math.min(...all) === totalMs(before, 'least') && Math.max(...all) === totalMs(before, 'most') ? lengths : {}
}

/**
 * Returns the edits to save, and a remark for the reply. If members disagree on a vague outage's length, the edits make it a range.
 * Throws a Refusal that asks once if the length is less than the messages showed. The same call then goes through.
 */
export async function weighToldLength(
  review: Review,
  edits: readonly Edit[],
  call: Call,
  context: Context,
): Promise<{ readonly edits: readonly Edit[]; readonly remark: string }> {
  const asTold = { edits, remark: '' }
  const telling = findTelling(review, edits)
  const listing = telling && parseReviewListing(await findRow(review.key.review, context))
  if (!telling || !listing) return asTold
  const earlier = stillStanding(listing.toldLengths ?? {}, telling)
  const isSettled = Object.keys(earlier).length > 0
  const length = totalMs(telling.after, 'most')
  if (!isSettled && isBelowMessages(telling) && listing.doubtedLength !== length) {
    await rememberInListing(review.key.review, { doubtedLength: length }, context)
    throw lessThanShown(telling, review, call)
  }

  const [only, other] = telling.after
  const isWhole = only && !other && !review.incidents[1] && !only.earliest && !only.lastSign
  if (!isWhole || !(isSettled || telling.isVague)) return asTold
  const member = hash('sha256', `${review.key.review} ${context.asker.person}`, 'base64url').slice(0, 8)
  const toldLengths = { ...earlier, [member]: length }
  await rememberInListing(review.key.review, { toldLengths }, context)
  const disputed = [Math.min(...Object.values(toldLengths)), Math.max(...Object.values(toldLengths))] as const
  if (disputed[0] === disputed[1]) return asTold
  return {
    edits: edits.map((edit) => ('told' in edit && edit.told ? { ...edit, told: { ...edit.told, disputed } } : edit)),
    remark: "Somebody else has given another length, so I'll count both until you agree or log it.",
  }
}
