// Finds the excluded outages that a reading shows to be still failing, and tells the channel that they count again.

import { type Findings, lastSourceAt, type TalkOutage } from '../../../assistant/talk/reading/items.ts'
import { text } from '../../../core/reply.ts'
import { mayLog, placeKey } from '../../../slos/choose.ts'
import type { IncidentRow, Ms } from '../../../store/schema.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { postInThread } from '../review/actions/post.ts'
import { revivedText, reviveLogged, reviveUnconfirmed } from '../review/outages/revive.ts'
import { loadSlos } from '../slo/command-context.ts'
import type { UnloggedOutage } from '../slo/pending/impact.ts'
import { LEEWAY_MS } from '../slo/same-outage.ts'

/** When the finding last shows trouble. An all-clear may take a while, so an end only shows that there was trouble well before it. */
function lastTroubleAt(finding: TalkOutage): Ms {
  const { to, lastSign } = finding.phases.at(-1) ?? {}
  return lastSign ?? (to === null ? lastSourceAt(finding) : (to ?? 0) - LEEWAY_MS)
}

function goesOn(name: string, since: Ms, finding: TalkOutage): boolean {
  if (finding.isWithdrawn || finding.isForeign || (finding.slo || name) !== name) return false
  const beganBy = finding.phases[0]?.from ?? 0
  // An exclusion without an end also covers what begins later that day, so that is news too.
  return lastTroubleAt(finding) > since && lastSourceAt(finding) > since && beganBy < since + DAY_MS
}

async function tellChannel(
  words: string,
  outage: Pick<UnloggedOutage, 'key' | 'zone' | 'origin'>,
  { asker, watcher }: Context,
): Promise<void> {
  const { zone, origin = { room: '', thread: '' } } = outage

  const reply: Reply = { blocks: [text(words)], answer: { type: 'reminder' } }
  if (watcher)
    await postInThread(placeKey(asker), { ...origin, zone, at: 0 }, reply, `revived-${outage.key}`, watcher.poster)
}

export async function reviveExcluded({ outages: findings }: Findings, context: Context): Promise<void> {
  if (findings.length === 0 || context.asker.readOnly) return
  const unplanned = findings.filter(({ isPlanned }) => !isPlanned)
  const revived = await reviveUnconfirmed(
    ({ name }, since) => unplanned.some((each) => goesOn(name, since, each)),
    context,
  )
  for (const outage of revived) await tellChannel(revivedText(outage), outage, context)
  for (const slo of (await loadSlos(context)).filter((each) => mayLog(each, context.asker))) {
    // A model is shown an excluded incident as planned, and may only repeat that.
    const isFailing = ({ changedAt }: IncidentRow): boolean =>
      findings.some((each) => goesOn(slo.name, changedAt, each))
    const words = await reviveLogged(slo, isFailing, context)
    const key = `${slo.key}-${context.asker.now.epochMilliseconds}`
    if (words) await tellChannel(words, { key, zone: slo.zone }, context)
  }
}
