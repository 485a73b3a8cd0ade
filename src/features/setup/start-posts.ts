// Schedules the weekly and monthly posts of several channels, and tells each one who has done that and how to stop it.

import pLimit from 'p-limit'
import { mayHaveOutsiders, type Poster } from '../../core/platform/adapter.ts'
import { type Block, code, text } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import type { Turn } from '../record/confirmation.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import { type Channel, isAmong } from './facts.ts'
import { type Plan, USUAL_TIME } from './plan.ts'
import { setupQueries } from './queries.ts'
import { timeText } from './words.ts'

const POSTS = [
  { step: 'weekly', post: weeklyPost, day: 'mon', what: 'the error budgets on Mondays', off: '/slo weekly off' },
  { step: 'monthly', post: monthlyPost, day: '1', what: "last month's report on the 1st", off: '/slo monthly off' },
] as const
type Kind = (typeof POSTS)[number]

/** With a platform's limit of about 50 lookups a minute, more at once would only wait. */
const AT_ONCE = 5

export interface PostsOutcome {
  readonly channel: Channel
  /** A sentence on why nothing is scheduled there. */
  readonly why?: string
}

const posterOf = ({ context }: Turn): Poster | undefined => context.messageReader?.watcher.poster

/** Resolves to whether the post may have arrived. */
export async function announce(place: string, what: string, blocks: readonly Block[], turn: Turn): Promise<boolean> {
  const reply = { blocks, answer: { type: 'setup-notice' } } as const
  const sent = await posterOf(turn)?.post(turn.workspace, place, reply, `setup-${what}-${turn.now}`)
  return sent?.outcome === 'posted' || sent?.outcome === 'unknown'
}

function noticeOf(kinds: readonly Kind[], zone: string, { context }: Turn): Block {
  const what = kinds.map((kind) => kind.what).join(', and ')
  const ways = kinds.flatMap(({ off }, index) => [index > 0 && ' and ', code(context.typed(off))])
  const lead = `${mention(context.asker.person)} has asked me to post here at ${timeText(zone)}: ${what}.`
  return text(lead, ' You can stop that with ', ...ways)
}

/** False if somebody was faster. */
function schedule(place: string, { post, day }: Kind, zone: string, turn: Turn): Promise<boolean> {
  const { workspace, now, store, context } = turn
  const time = { day, time: USUAL_TIME, zone }
  const unsent = { nextAt: post.rhythm.next(time, now).at, sentAt: 0, coveredUntil: 0, reason: null, failures: 0 }
  return store
    .use(setupQueries)
    .addPost({ workspace, place, kind: post.kind, setBy: context.asker.person, ...time, ...unsent })
}

async function startIn(channel: Channel, wanted: readonly Kind[], zone: string, turn: Turn): Promise<PostsOutcome> {
  const { workspace, store, viewer } = turn
  const { place } = channel
  const poster = posterOf(turn)
  if (place !== viewer.place && poster && (await mayHaveOutsiders(poster, { workspace, place })))
    return { channel, why: 'Another company may be reading along, so that has to be set up there.' }
  const added: Kind[] = []
  for (const kind of wanted) if (await schedule(place, kind, zone, turn)) added.push(kind)
  if (added.length === 0 || (await announce(place, 'posts', [noticeOf(added, zone, turn)], turn))) return { channel }
  for (const { post } of added) await store.weeklyPosts.remove({ workspace, place, kind: post.kind })
  return { channel, why: "I couldn't post there just now. Check that I'm in it, and try again." }
}

/** It never replaces a schedule, and keeps none in a channel that couldn't be told. */
export async function startPosts(plan: Plan, zone: string, turn: Turn): Promise<PostsOutcome[]> {
  const channels = [...plan.weekly, ...plan.monthly.filter((each) => !isAmong(plan.weekly, each))]
  const wantedIn = (channel: Channel): Kind[] => POSTS.filter(({ step }) => isAmong(plan[step], channel))
  return pLimit(AT_ONCE).map(channels, (channel) => startIn(channel, wantedIn(channel), zone, turn))
}
