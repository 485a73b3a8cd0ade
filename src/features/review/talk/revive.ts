// Counts an outage again if it was excluded while it ran, and people have told of more trouble since. That happens once.

import type { Context } from '../../../declarations/context.ts'
import { type Reply, text } from '../../../declarations/reply.ts'
import { actingAs } from '../../../store/decisions.ts'
import { keyOf } from '../../../store/outage-writes.ts'
import type { Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { placeKey, withStore } from '../../slo/command-context.ts'
import { STILL_FAILING } from '../../slo/decisions/entry-text.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { listingColumns, parseReviewListing } from '../../slo/pending/listing.ts'
import { postInThread } from '../actions/post.ts'
import { findRow } from '../outages/rows.ts'
import { type Findings, lastSourceAt, type TalkOutage } from './findings.ts'

/** When the finding last shows trouble that hasn't simply ended. */
function lastTroubleAt(finding: TalkOutage): Ms {
  const { to, lastSign } = finding.phases.at(-1) ?? {}
  return lastSign ?? (to === null ? lastSourceAt(finding) : 0)
}

function goesOn(outage: UnloggedOutage, since: Ms, finding: TalkOutage): boolean {
  if (finding.isPlanned || finding.isWithdrawn || finding.isForeign || (finding.slo || outage.name) !== outage.name)
    return false
  const beganBy = finding.phases[0]?.from ?? 0
  // An exclusion without an end also covers what begins later that day, so that is news too.
  return lastTroubleAt(finding) > since && lastSourceAt(finding) > since && beganBy < since + DAY_MS
}

async function tellChannel(outage: UnloggedOutage, { asker, watcher }: Context): Promise<void> {
  const { label = 'that outage', name, zone, origin = { room: '', thread: '' } } = outage
  const words = `I count ${label} again, because chat says that ${name || 'it'} is still failing. If you exclude it again, it stays out.`
  const reply: Reply = { blocks: [text(words)], answer: { type: 'reminder' } }
  if (watcher)
    await postInThread(placeKey(asker), { ...origin, zone, at: 0 }, reply, `revived-${outage.key}`, watcher.poster)
}

export async function reviveExcluded({ outages: findings }: Findings, context: Context): Promise<void> {
  if (findings.length === 0 || context.asker.readOnly) return
  const excluded = (await loadChannelList(context)).filter(
    ({ isDismissed, isElsewhere }) => isDismissed && !isElsewhere,
  )
  for (const outage of excluded) {
    const row = await findRow(outage.key, context)
    const listing = parseReviewListing(row)
    const since = listing?.revivesAfter
    if (!row || !since || !findings.some((each) => goesOn(outage, since, each))) continue
    const listed = [{ ...row, ...listingColumns({ ...listing, revivesAfter: 0 }) }]
    const exclusion = { ...keyOf(row), part: outage.part, to: { isCounted: 1 } } as const
    const nines = { person: '', place: row.place, at: context.asker.now.epochMilliseconds, reason: STILL_FAILING }
    if (await actingAs(nines, () => withStore(context, ({ reviews }) => reviews.commit({ listed, exclusion }))))
      await tellChannel(outage, context)
  }
}
