// Says beside a postmortem that the team's own channel has lines on its outage which may not be shown here.

import { mayRead } from '../../../access/rules.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Ms, ReviewLine, SloRow } from '../../../store/schema.ts'
import type { Store } from '../../../store/store.ts'
import { FIELDS } from '../../../values/review/kinds.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { withStore } from '../../slo/command-context.ts'
import { isLogged } from '../../slo/ledger.ts'
import { readChannelList } from '../../slo/pending/channel-list.ts'
import { isOnSlo, sizedIncident, type UnloggedOutage } from '../../slo/pending/impact.ts'
import { sharesTimeWith } from '../../slo/same-outage.ts'
import { isShown } from '../record/load.ts'
import type { Review } from '../record/review.ts'

/** Another channel doesn't know the key of the team's review, so an unconfirmed outage is found by its time. */
async function readTeamLines({ incidents }: Review, slo: SloRow, store: Store, now: Ms): Promise<ReviewLine[]> {
  const team = { workspace: slo.workspace, place: slo.place }
  function isSameOutage(outage: UnloggedOutage): boolean {
    const theirs = isOnSlo(outage, slo) && sizedIncident(outage, now)
    return theirs ? incidents.some((each) => sharesTimeWith(each, theirs)) : false
  }
  const unconfirmed = (await readChannelList(store, team, now)).find(isSameOutage)
  const logged = incidents
    .filter((each) => isLogged(each) && !each.service)
    .map(({ number }) => ({ place: slo.place, number }))
  const lines = await store.reviews.lines({ ...team, review: unconfirmed?.review ?? '' }, logged)
  return lines.filter((line) => !line.removed && !FIELDS.includes(line.kind) && mayRead(team, line))
}

/** Empty if nothing is withheld. It names neither the lines nor the channel, which may be private. */
export async function withheldText(review: Review, context: Context): Promise<string> {
  const { slo } = review
  const { asker } = context
  if (!slo || slo.place === placeOf(asker)) return ''
  const lines = await withStore(context, (store) => readTeamLines(review, slo, store, asker.now.epochMilliseconds))
  if (lines.every((line) => isShown(line, asker))) return ''
  return `This leaves out lines that stay with the channel of ${slo.name}. Ask there for the whole postmortem.`
}
