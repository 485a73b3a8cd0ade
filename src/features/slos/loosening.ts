// Tells the edits that count as giving budget back whatever today's figures are: an exclusion, and a looser SLO or policy. It's all pure.

import { FOLLOWS_CHANNEL, sharingOf } from '../../core/access/rules.ts'
import { compare } from '../../lib/math/rational.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { countedBetween, countedSpans } from '../../values/hours/counted.ts'
import { formerKeysOf } from '../../values/slo-names.ts'
import { DAY_MS } from '../../values/time.ts'
import { type Reader, sloOf } from '../record/reader.ts'
import { actOf } from '../record/saving/writes.ts'
import { parseSchedule } from './hours/schedule.ts'
import { eventsPerSecond } from './traffic.ts'

const YEAR_MS = 366 * DAY_MS

/** Marking a logged outage as planned is an exclusion by another name. Dismissing a report is none, though that logs it on a measured SLO. */
function excludes({ before, after }: Edit<'incident'>, reader: Reader): boolean {
  const slo = after && sloOf(after, reader)
  if (!slo || !after.isLogged || after.isRemoved || after.counts === 'yes') return false
  if (before?.isLogged) return before.counts === 'yes'
  return after.counts === 'excluded' && !(before && slo.indicator)
}

/** Putting off a higher target counts too. */
function lowersTarget(before: SloRow, after: SloRow): boolean {
  const changes = [before, after].flatMap(({ scheduled }): Ms[] => (scheduled ? [JSON.parse(scheduled).since] : []))
  return [0, ...changes].some(
    (at) => Number(withDueTarget(after, at).target) < Number(withDueTarget(before, at).target),
  )
}

/** Whether some time within a year of now stops counting. */
function dropsHours(before: SloRow, after: SloRow, now: Ms): boolean {
  const schedule = parseSchedule(after.schedule)
  if (!schedule || before.schedule === after.schedule) return false
  const counted = countedSpans({ from: now - YEAR_MS, to: now + YEAR_MS, schedule: parseSchedule(before.schedule) })
  return counted.some(({ from, to }) => countedBetween(from, to, schedule) < to - from)
}

/** More traffic makes each failed event cheaper, and another unit may do anything. */
function loosensTraffic({ traffic: before }: SloRow, { traffic: after }: SloRow): boolean {
  return before && after ? compare(eventsPerSecond(after), eventsPerSecond(before)) > 0 : Boolean(before || after)
}

/** Any other window or source may come out cheaper on some day. */
function isLooser(before: SloRow, after: SloRow, { now, viewer }: Reader): boolean {
  const turnsPrivate = sharingOf(before, viewer.open) > 0 && sharingOf(after, viewer.open) === 0
  if (after.removed || turnsPrivate) return true
  if (before.window !== after.window || (before.indicator ?? null) !== (after.indicator ?? null)) return true
  const was = withDueTarget(before, now)
  const is = withDueTarget(after, now)
  return lowersTarget(was, is) || dropsHours(was, is, now) || loosensTraffic(was, is)
}

function loosensSlo({ before, after }: Edit<'slo'>, reader: Reader): boolean {
  if (!after) return false
  if (before?.removed === 0) return reader.slos.some(({ id }) => id === before.id) && isLooser(before, after, reader)
  // A new SLO by a renamed one's old name would give that one's pipelines a fresh budget.
  return !after.removed && reader.slos.some((slo) => slo.place === after.place && formerKeysOf(slo).includes(after.key))
}

function loosensPolicy({ before, after }: Edit<'policy'>, { slos }: Reader): boolean {
  if (!before || !(before.place === WORKSPACE || slos.some(({ place }) => place === before.place))) return false
  const hasOtherApprovers = Boolean(before.approvers) && before.approvers !== after?.approvers
  return hasOtherApprovers || (after?.minimum ?? 0) < (before.minimum ?? 0)
}

/** Closing a channel makes the SLOs private that follow it. */
function hidesSlos(edit: Edit<'sharing'>, { slos, storedSlos }: Reader): boolean {
  const place = (edit.before ?? edit.after)?.place
  const following = storedSlos.filter((slo) => slo.place === place && slo.shared === FOLLOWS_CHANNEL)
  return actOf(edit) === 'unshare' && following.some(({ id }) => slos.some((slo) => slo.id === id && slo.shared > 0))
}

/** For one of the reader's SLOs, or for the whole workspace. */
export function loosens(edit: Edit, reader: Reader): boolean {
  switch (edit.kind) {
    case 'incident':
      return excludes(edit, reader)
    case 'slo':
      return loosensSlo(edit, reader)
    case 'policy':
      return loosensPolicy(edit, reader)
    case 'sharing':
      return hidesSlos(edit, reader)
    default:
      return false
  }
}
