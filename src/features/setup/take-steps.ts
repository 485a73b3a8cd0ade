// The buttons of the setup's checklist. A press takes one step or several, and its reply says what was done and what's left.

import pLimit from 'p-limit'
import { watchMany } from '../../assistant/watching/watch-many.ts'
import { asAskerIn } from '../../core/access/viewer.ts'
import { type Call, homeCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { mayHaveOutsiders, type Poster } from '../../core/platform/adapter.ts'
import { formReply } from '../../core/replies/blocks.ts'
import { type Block, buttons, code, compact, type Reply, text } from '../../core/reply.ts'
import { offerAlwaysAnswer } from '../../core/run/outsiders.ts'
import { postButton } from '../../core/schedule/jobs.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { zone as zoneKind } from '../../values/asker-zone.ts'
import type { ValueKind } from '../../values/kind.ts'
import { plainText } from '../../values/simple-kinds.ts'
import { daily } from '../quiz/daily/settings.ts'
import type { Turn } from '../record/confirmation.ts'
import { monthlyPost } from '../reports/monthly.ts'
import { weeklyPost } from '../reports/weekly.ts'
import { checkDecider } from '../slos/choose.ts'
import { policy } from '../slos/policy.ts'
import { checklist } from './checklist.ts'
import { type Channel, isAmong, loadSetup, setupQueries } from './facts.ts'
import {
  channelsText,
  DOES,
  isAsNamed,
  openSteps,
  type Plan,
  planSteps,
  STEPS,
  type Step,
  termsOf,
  USUAL_MINIMUM,
  USUAL_TIME,
  usualTimeText,
} from './plan.ts'

const POSTS = [
  { step: 'weekly', post: weeklyPost, day: 'mon', what: 'the error budgets on Mondays', off: '/slo weekly off' },
  { step: 'monthly', post: monthlyPost, day: '1', what: "last month's report on the 1st", off: '/slo monthly off' },
] as const
type Kind = (typeof POSTS)[number]

/** With a platform's limit of about 50 lookups a minute, more at once would only wait. */
const AT_ONCE = 5

/** How a step went in one channel. */
interface Outcome {
  readonly channel: Channel
  /** A sentence on why it failed, if it did. */
  readonly why?: string | undefined
}

const posterOf = ({ context }: Turn): Poster | undefined => context.messageReader?.watcher.poster

/** Posts a notice of a step in a channel, and resolves to whether it may have arrived. */
async function announce(place: string, what: string, blocks: readonly Block[], turn: Turn): Promise<boolean> {
  const reply = { blocks, answer: { type: 'setup-notice' } } as const
  const sent = await posterOf(turn)?.post(turn.workspace, place, reply, `setup-${what}-${turn.now}`)
  return sent?.outcome === 'posted' || sent?.outcome === 'unknown'
}

function noticeOf(kinds: readonly Kind[], zone: string, { context }: Turn): Block {
  const what = kinds.map((kind) => kind.what).join(', and ')
  const ways = kinds.flatMap(({ off }, index) => [index > 0 && ' and ', code(context.typed(off))])
  const lead = `${mention(context.asker.person)} has asked me to post here at ${usualTimeText(zone)}: ${what}.`
  return text(lead, ' You can stop that with ', ...ways)
}

/** Schedules a weekly or monthly post in a channel. False if somebody else has just done that. */
function schedule(place: string, { post, day }: Kind, zone: string, turn: Turn): Promise<boolean> {
  const { workspace, now, store, context } = turn
  const time = { day, time: USUAL_TIME, zone }
  const unsent = { nextAt: post.rhythm.next(time, now).at, sentAt: 0, coveredUntil: 0, reason: null, failures: 0 }
  return store
    .use(setupQueries)
    .addPost({ workspace, place, kind: post.kind, setBy: context.asker.person, ...time, ...unsent })
}

/** Schedules posts in a channel, and tells it who has set them and how to stop them. If that fails, they're removed. It never replaces a schedule. */
async function startPostsIn(channel: Channel, wanted: readonly Kind[], zone: string, turn: Turn): Promise<Outcome> {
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

const EXAMPLE = '/nines setup'
const TIMED: readonly Step[] = ['weekly', 'monthly', 'quiz']
/** What these post may have what's from other channels. */
const POSTING: readonly Step[] = ['watch', 'weekly', 'monthly']
const LABELS: Readonly<Record<Step, string>> = {
  watch: 'Watch the channels',
  policy: `Require ${USUAL_MINIMUM}% of a budget for a deploy`,
  weekly: 'Post the budgets on Mondays',
  monthly: 'Post the report on the 1st',
  quiz: 'Ask a quiz question here on weekdays',
}

const stepList: ValueKind<readonly Step[]> = {
  name: 'steps',
  expects: 'steps of the setup',
  example: EXAMPLE,
  likely: STEPS,
  read(given) {
    const names = given.split(';')
    const unknown = names.find((name) => !STEPS.some((step) => step === name))
    if (unknown !== undefined) throw new Refusal('bad-choice', `I don't know the step ${quoted(unknown)}.`, EXAMPLE)
    return STEPS.filter((step) => names.includes(step))
  },
}

/** The form that asks for the time zone. It offers the other steps that need a time too, so that the zone costs no further press. */
function zoneForm(steps: readonly Step[], plan: Plan, context: Context): Reply {
  const offered = openSteps(plan).filter((step) => steps.includes(step) || TIMED.includes(step))
  const options = offered.map((step) => ({ label: LABELS[step], value: step }))
  const fields = [
    { name: 'zone', label: 'Your time zone', placeholder: 'Europe/Berlin' },
    { name: 'steps', label: 'What should I do?', picks: 'ticks', options, value: steps.join(';') },
  ] as const
  const about = `I post at ${USUAL_TIME} in your time zone, which I'll also use for the times that you give me.`
  return formReply(
    context.form('Set up the posts', about, fields, homeCall('take-steps', { terms: termsOf(offered, plan) })),
  )
}

/** One line for each reason of failure, such as "I don't watch #pay and #search." followed by that reason. */
const failureLines = (what: string, failures: readonly Outcome[]): string[] =>
  [...Map.groupBy(failures, ({ why }) => why)].map(([why, some]) => {
    const channels = some.map(({ channel }) => channel)
    return `${what} ${channelsText(channels, channels.length)}. ${why}`
  })

async function takeWatch(channels: readonly Channel[], { context }: Turn): Promise<string[]> {
  const outcomes = (await watchMany(channels, context)).map((each) => ({ ...each, channel: each.source as Channel }))
  const { on = [], queued = [], failed = [] } = Object.groupBy(outcomes, ({ state }) => state)
  const named = (some: readonly Outcome[]): string => channelsText(some.map(({ channel }) => channel))
  return compact([
    on.length > 0 && `I now watch ${named(on)}.`,
    queued.length > 0 &&
      `I'll begin in ${named(queued)} within minutes, and the setup will offer any again that fails.`,
    ...failureLines("I don't watch", failed),
  ])
}

/** Saves the usual policy. Only the asker sees the checklist, so the channel gets the change and its Undo by a post. */
async function takePolicy(scope: readonly Channel[], turn: Turn): Promise<string[]> {
  const { context } = turn
  const teams = isAmong(scope, { place: WORKSPACE }) && { teams: 'all' }
  const saved = await policy.call({ min: `${USUAL_MINIMUM}`, ...teams }, context)
  const words = text(`${mention(context.asker.person)} has asked me to ${DOES.policy(scope)}.`)
  const undo = postButton('Undo', saved.thread?.undo as Call)
  await announce(context.asker.place, 'policy', [words, ...buttons([undo])], turn)
  return [`I'll ${DOES.policy(scope)}.`]
}

async function takePosts(plan: Plan, zone: string, turn: Turn): Promise<string[]> {
  const planned = [...plan.weekly, ...plan.monthly.filter((channel) => !isAmong(plan.weekly, channel))]
  const wantedIn = (channel: Channel): Kind[] => POSTS.filter(({ step }) => isAmong(plan[step], channel))
  const outcomes = await pLimit(AT_ONCE).map(planned, (channel) =>
    startPostsIn(channel, wantedIn(channel), zone, turn),
  )
  const failures = outcomes.filter(({ why }) => why !== undefined)
  const failed = failures.map(({ channel }) => channel)
  const started = (['weekly', 'monthly'] as const).flatMap((step) => {
    const channels = plan[step].filter((each) => !isAmong(failed, each))
    return channels.length > 0 ? DOES[step](channels) : []
  })
  return compact([
    started.length > 0 && `At ${usualTimeText(zone)}, I'll ${started.join(', and ')}.`,
    ...failureLines("I've scheduled nothing in", failures),
  ])
}

async function takeQuiz(here: readonly Channel[], zone: string, turn: Turn): Promise<string[]> {
  const { context, viewer } = turn
  const asker = asAskerIn(context.asker, { place: viewer.place })
  await daily.call({ time: USUAL_TIME, zone, days: 'weekdays' }, { ...context, asker })
  const lead = `${mention(context.asker.person)} has asked me to ${DOES.quiz(here)}, at ${usualTimeText(zone)}. `
  const notice = text(lead, 'They or an admin can stop that with ', code(context.typed('/quiz off')))
  await announce(viewer.place, 'quiz', [notice], turn)
  return [`At ${usualTimeText(zone)}, I'll ${DOES.quiz(here)}.`]
}

/** Turns a Refusal into a line of the reply, so that a refused step doesn't hide those that were taken before it. */
function refusalLines(error: unknown): string[] {
  if (error instanceof Refusal) return [error.message]
  throw error
}

/** Resolves to a line for each thing that was done, or couldn't be. */
async function takeAll(plan: Plan, zone: string, turn: Turn): Promise<string[]> {
  return [
    ...(plan.watch.length > 0 ? await takeWatch(plan.watch, turn).catch(refusalLines) : []),
    ...(plan.policy.length > 0 ? await takePolicy(plan.policy, turn).catch(refusalLines) : []),
    ...(await takePosts(plan, zone, turn).catch(refusalLines)),
    ...(plan.quiz.length > 0 ? await takeQuiz(plan.quiz, zone, turn).catch(refusalLines) : []),
  ]
}

const onlySteps = (steps: readonly Step[], plan: Plan): Plan =>
  Object.fromEntries(STEPS.map((step) => [step, steps.includes(step) ? plan[step] : []])) as Record<Step, Channel[]>

const withLead = (lines: readonly string[], reply: Reply): Reply => ({
  ...reply,
  private: true,
  blocks: [text(lines.join('\n')), ...reply.blocks],
})

export const takeSteps = subcommand({
  about: 'Take steps of the setup',
  hidden: 'plumbing',
  changes: true,
  isForMembers: () => true,
  options: {
    steps: optional(stepList, 'Which steps'),
    terms: optional(plainText('digest', 100, EXAMPLE), 'A digest of what the checklist named'),
    zone: optional(zoneKind, "The asker's time zone"),
  },
  async run({ steps = [], terms = '', zone: given }, context): Promise<Reply> {
    const before = await loadSetup(context)
    await checkDecider(before.turn)
    if (steps.length === 0) throw new Refusal('missing', 'Tick at least one step.', EXAMPLE, [], 'steps')
    const plan = await planSteps(before)
    if (!isAsNamed(steps, terms, plan))
      return withLead(
        ["I've changed nothing, because that list was out of date or for somebody else."],
        checklist(before, plan),
      )
    const zone = given ?? before.zone
    if (zone === undefined && steps.some((step) => TIMED.includes(step))) return zoneForm(steps, plan, context)
    if (given !== undefined) await context.zones.set(given)
    const lines = await takeAll(onlySteps(steps, plan), zone ?? 'UTC', before.turn)
    const after = { ...(await loadSetup(context)), zone }
    const reply = withLead(lines, checklist(after, await planSteps(after), { isAfterStep: true }))
    const postsHere = steps.some((step) => POSTING.includes(step) && isAmong(plan[step], before.turn.viewer))
    return postsHere ? offerAlwaysAnswer(reply, context) : reply
  },
})
