// Greets newcomers, and publishes the home tab: one's open actions, the budgets and reviews of one's channels, and what the bot does.

import type { App } from '@slack/bolt'
import { z } from 'zod'
import type { Bot, RecentReview, TeamBudgets } from '../../src/core/bot.ts'
import { conceptCall, sloCall } from '../../src/core/call.ts'
import { findSubcommand } from '../../src/core/command.ts'
import type { Input } from '../../src/core/input.ts'
import { GREET } from '../../src/core/platform/respond.ts'
import {
  type Block,
  bold,
  buttonsIn,
  code,
  divider,
  heading,
  link,
  list,
  menu,
  plain,
  smallText,
  text,
} from '../../src/core/reply.ts'
import type { AnswerInput, Services } from './answer.ts'
import { openedIn } from './interactions.ts'
import { type LookUp, linkTo } from './lookups/profiles.ts'
import { DIRECT, eventTeam, type Sender, senderOf } from './receive.ts'
import { renderHome } from './render/render.ts'
import { type Client, postReply, retried } from './send.ts'

const MY_ACTIONS = sloCall('my-actions')
const TURNED_AWAY = ['too-many', 'busy']
const NOT_NOW = "I can't look them up right now."

function channelName({ place, name }: TeamBudgets['channels'][number]): string {
  if (place.startsWith('D')) return 'Our direct messages'
  return name ? `#${name}` : 'One of your channels'
}

/** Keeps the first block, and turns all buttons into one menu, since the list of topics would be longer than the rest of the tab. */
const topicsMenu = (blocks: readonly Block[]): Block[] => [
  ...blocks.slice(0, 1),
  ...menu('Open a topic', blocks.flatMap(buttonsIn)),
]

/** The home tab's section on budgets: each channel's name with its budgets, or why there are none. */
function budgetBlocks(budgets: TeamBudgets | undefined): Block[] {
  if (!budgets) return [text(NOT_NOW)]
  const { channels, isPartial } = budgets
  if (!channels[0] && !isPartial)
    return [text('Your channels have no SLO yet. Save one there with ', code('/slo set checkout 99.9 30d'), '.')]
  return [
    ...channels.flatMap((each) => [text(bold(channelName(each))), ...each.reply.blocks]),
    ...smallText(isPartial && 'Some channels may be missing here. Type /slo in one to see its budgets.'),
  ]
}

/** The home tab's list of recent reviews, each with a link to its card. */
async function reviewsBlock(client: Client, reviews: readonly RecentReview[] | undefined): Promise<Block> {
  if (!reviews) return text(NOT_NOW)
  if (reviews.length === 0) return text('There are none in your channels yet.')
  const items = reviews.map(async ({ title, card }) => {
    const [channel = '', ts = ''] = (card.ref ?? '').split('/')
    const url = await linkTo(client, channel, ts)
    // The title is somebody's text, so it's never the label of a link.
    return [plain(title), ...(url ? [plain(' · '), link('Open', url)] : [])]
  })
  return list(await Promise.all(items))
}

const homeSection = (title: string, blocks: readonly Block[]): Block[] => [heading(title), ...blocks, divider]

/** Builds and publishes somebody's home tab. Resolves to false, and leaves the tab as it is, if a rate limit turns the person away. */
export async function buildAndPublishHome(
  bot: Bot,
  answer: AnswerInput,
  lookUp: LookUp,
  client: Client,
  sender: Sender,
): Promise<boolean> {
  let isTurnedAway = false
  async function blocksOf(input: Input) {
    const { reply } = await answer(client, input, sender)
    isTurnedAway ||= 'code' in reply.answer && TURNED_AWAY.includes(String(reply.answer.code))
    return reply.blocks
  }
  async function recordBlocks(): Promise<Block[]> {
    const asker = { ...sender, ...lookUp(client, sender) }
    const [actions, budgets, reviews] = await Promise.all([
      blocksOf({ call: MY_ACTIONS }),
      bot.teamBudgets?.(asker).catch(() => undefined),
      bot.recentReviews?.(asker).catch(() => undefined),
    ])
    return [
      ...homeSection('Your open actions', actions),
      ...homeSection("Your teams' budgets", budgetBlocks(budgets)),
      ...homeSection('Recent reviews', [await reviewsBlock(client, reviews)]),
    ]
  }
  const blocks = [
    ...(findSubcommand(bot.commands, MY_ACTIONS) ? await recordBlocks() : []),
    heading('What I do'),
    ...(await blocksOf(GREET)),
    ...topicsMenu(await blocksOf({ call: conceptCall('show') })),
  ]
  if (isTurnedAway) return false
  const view = openedIn({ ...sender, conversation: { id: DIRECT } }, renderHome({ blocks }))
  await retried(() => client.views.publish({ user_id: sender.person, view }))
  return true
}

/** Shows the home tab, and greets once: a person who opens the app for the first time, a channel when the bot joins it. */
export function addGreetings(app: App, { answer, claims, publishHome }: Services): void {
  /** Posts the greeting, unless any replica has already done so for this key. */
  async function greetOnce(client: Client, asker: Sender, key: string): Promise<void> {
    if (!(await claims.claim(`slack/${key}`, Temporal.Now.instant()))) return
    const { reply } = await answer(client, GREET, asker)
    await postReply(client, asker.place, reply)
  }

  app.event('app_home_opened', async ({ event, body, client }) => {
    const { tab, isFirst, asker } = readOpened(event, body, Temporal.Now.instant())
    const isShown = tab === 'home' && (await publishHome(client, asker))
    if (isShown && isFirst) await greetOnce(client, asker, `greeting/${asker.workspace}/${asker.person}`)
  })

  app.event('member_joined_channel', async ({ event, body, context, client }) => {
    const joined = readJoined(event, body, context.botUserId, Temporal.Now.instant())
    if (joined) await greetOnce(client, joined.asker, joined.key)
  })
}

const opened = z.object({ user: z.string(), channel: z.string(), tab: z.string(), view: z.unknown().optional() })

/**
 * Somebody has opened the app: its home tab, or the direct messages with it. Slack opens the home tab first, and sends along the view that
 * it shows; there is none before the first time.
 */
export function readOpened(event: unknown, body: unknown, now: Temporal.Instant) {
  const { user, channel, tab, view } = opened.parse(event)
  return { tab, isFirst: !view, asker: senderOf(eventTeam.parse(body), user, channel, now, { direct: true }) }
}

const joined = z.object({ user: z.string(), channel: z.string() })

/** The bot itself has joined a channel; undefined if it was somebody else. */
export function readJoined(event: unknown, body: unknown, botUser: string | undefined, now: Temporal.Instant) {
  const { user, channel } = joined.parse(event)
  if (user !== botUser) return undefined
  const { event_id } = z.object({ event_id: z.string() }).parse(body)
  return { key: event_id, asker: senderOf(eventTeam.parse(body), user, channel, now, { direct: true }) }
}
