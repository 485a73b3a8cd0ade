// Finds the excluded outages that a reading shows to be still failing, and tells the channel that they count again.

import type { Context } from '../../../declarations/context.ts'
import { type Reply, text } from '../../../declarations/reply.ts'
import type { Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import { placeKey } from '../../slo/command-context.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { postInThread } from '../actions/post.ts'
import { revivedText, reviveUnconfirmed } from '../outages/revive.ts'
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
  const { zone, origin = { room: '', thread: '' } } = outage

  const reply: Reply = { blocks: [text(revivedText(outage))], answer: { type: 'reminder' } }
  if (watcher)
    await postInThread(placeKey(asker), { ...origin, zone, at: 0 }, reply, `revived-${outage.key}`, watcher.poster)
}

export async function reviveExcluded({ outages: findings }: Findings, context: Context): Promise<void> {
  if (findings.length === 0 || context.asker.readOnly) return
  const revived = await reviveUnconfirmed(
    (outage, since) => findings.some((each) => goesOn(outage, since, each)),
    context,
  )
  for (const outage of revived) await tellChannel(outage, context)
}
