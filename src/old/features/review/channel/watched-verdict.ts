// What watching adds to a verdict: since when the team's talk is unread, and an early card for a finding that holds up a deploy.

import type { z } from 'zod'
import { seesChannel } from '../../../../core/access/checks.ts'
import { placeOf } from '../../../../core/asker.ts'
import { caveat, withParts } from '../../../../core/parts.ts'
import { compact } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { listText } from '../../../../format/text.ts'
import { placeKey, slosForReading } from '../../../../slos/choose.ts'
import type { InPlace, Ms } from '../../../../store/schema.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { readable } from '../../../../values/slo-names.ts'
import { DAY_MS } from '../../../../values/time.ts'
import { timeText } from '../../../../values/time-text.ts'
import type { Context } from '../../../declarations/context.ts'
import type { SloStatus } from '../../../declarations/domain/budget.ts'
import type { Reply } from '../../../declarations/reply.ts'
import type { Store } from '../../../store/store.ts'
import { holdKey } from '../../../store/watches.ts'
import type { gateAnswer } from '../../slo/gate.ts'
import { readChannelList } from '../../slo/pending/channel-list.ts'
import { listingColumns, parseListing, parseReviewListing } from '../../slo/pending/listing.ts'
import { withFigures } from '../../slo/pending/text.ts'
import { assessmentOf, decideDeploy, type Verdict } from '../../slo/pending/verdict.ts'
import { loadPolicy } from '../../slo/policy.ts'
import { leadingVerdict } from '../../slo/verdict-text.ts'
import { originOf } from '../outages/rows.ts'

/** In place of a time, it makes a finding's card due at once. */
export const HAS_HELD_UP = 1

/** A search for lost events that fails marks no thread, so only its hold tells of it. */
export async function unreadSince(team: InPlace, store: Store): Promise<Ms | undefined> {
  const [oldest] = await store.watches.unread(team)
  const hold = await store.outages.find(holdKey(team))
  const times = compact([oldest?.unreadSince, hold && parseListing(hold).about])
  return times.length > 0 ? Math.min(...times) : undefined
}

export const lateText = async (since: Ms, context: Context): Promise<string> =>
  `I haven't been able to read what this team has written since ${timeText(since, await clockOf(context))}, so I may have missed an outage.`

async function hurryCards(team: InPlace, slos: readonly string[], store: Store, now: Ms): Promise<void> {
  for (const { key, slo, watched, isElsewhere } of await readChannelList(store, team, now)) {
    const isOfThese = watched && !isElsewhere && (!slo || slos.includes(slo.name))
    const row = isOfThese ? await store.outages.find({ ...team, review: key }) : undefined
    const hasCard =
      row?.kind === 'review' &&
      (await store.reviewCards.named(team.workspace, [key])).some(({ place }) => place === team.place)
    if (row?.remindAt && !hasCard) await store.outages.moveReminder(row, row.remindAt, HAS_HELD_UP)
  }
}

const MOST_ASKED_IN = 10
const MOST_NAMED = 3

/** Remembers the thread in which a verdict has asked about an outage, and has its card ask too if it hasn't yet. */
export async function noteAsked({ state, impact }: Verdict, context: Context): Promise<void> {
  if (!impact?.watched || !impact.slo || (state !== 'size' && state !== 'no-end')) return
  const { asker } = context
  const key = { workspace: asker.workspace, place: impact.slo.place, review: impact.review }
  await withStore(context, async ({ outages }) => {
    const row = await outages.find(key)
    const listing = parseReviewListing(row)
    if (!row || !listing) return
    if (!listing.isAsked) await outages.moveReminder(row, row.remindAt ?? 0, HAS_HELD_UP)
    const { room } = originOf(asker)
    const askedIn = [...new Set([...(listing.askedIn ?? []), `${placeOf(asker)}/${room}`])].slice(-MOST_ASKED_IN)
    if (room && !asker.direct && seesChannel(asker))
      await outages.amend(row, listingColumns({ ...listing, askedIn }).subject)
  })
}

/** A watch can't find an outage of an SLO whose name the model didn't get. */
async function unwatchedText(
  teams: readonly InPlace[],
  statuses: readonly SloStatus[],
  context: Context,
): Promise<string | undefined> {
  const watched = await withStore(context, ({ slos }) =>
    Promise.all(
      teams.map(async ({ workspace, place }) =>
        slosForReading(readable(await slos.list(workspace, place), place), place).filter((slo) => slo.place === place),
      ),
    ),
  )
  const ids = new Set(watched.flat().map(({ id }) => id))
  const names = statuses
    .filter(({ slo }) => teams.some(({ place }) => place === slo.place) && !ids.has(slo.id))
    .map(({ slo }) => slo.name)
  const which = names.length > MOST_NAMED ? `${names.length} of these SLOs` : listText(names)
  return (
    names[0] && `I don't watch for outages of ${which}, because the team has more SLOs than I can name to the model.`
  )
}

export async function withWatchedTalk(reply: Reply, context: Context): Promise<Reply> {
  const { asker, watcher } = context
  const { answer } = reply
  const here = placeKey(asker)
  const now = asker.now.epochMilliseconds
  const statuses = withFigures(compact([reply.restsOn?.status, ...(reply.budgets ?? [])]))
  const places = new Set([here.place, ...statuses.map(({ slo }) => slo.place)])
  const teams = [...places].flatMap((place) => (watcher?.isTeam(here.workspace, place) ? { ...here, place } : []))
  if (teams.length === 0) return reply
  const gate = answer.type === 'gate' ? (answer as z.infer<typeof gateAnswer>) : undefined
  const held = statuses.filter((each) => decideDeploy(assessmentOf(each)) === 'unconfirmed').map(({ slo }) => slo.name)
  const verdict = leadingVerdict(statuses, gate ? { minimum: null } : await loadPolicy(context))
  if (verdict) await noteAsked(verdict, context)
  const times = await withStore(context, async (store) => {
    if (held.length > 0) for (const team of teams) await hurryCards(team, held, store, now)
    return Promise.all(teams.map((team) => unreadSince(team, store)))
  })
  // Until then, the verdict itself says so.
  const since = Math.min(...compact(times))
  const late = now - since > DAY_MS && (await lateText(since, context))
  const sentence = compact([late, await unwatchedText(teams, statuses, context)]).join(' ')
  if (!sentence) return reply
  return withParts(
    { ...reply, answer: { ...answer, ...(gate && { message: `${gate.message} ${sentence}` }) } },
    caveat(sentence),
  )
}
