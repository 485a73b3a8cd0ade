// Publishes the home tab: one's own open actions, the budgets and recent reviews of one's channels, and what the bot does.

import type { webApi } from '@slack/bolt'
import type { Asker } from '../../src/core/asker.ts'
import type { Bot, RecentReview, TeamBudgets } from '../../src/core/bot.ts'
import { conceptCall, sloCall } from '../../src/core/call.ts'
import { findSubcommand } from '../../src/core/command.ts'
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
import type { AnswerInput, PublishHome } from './answer.ts'
import { openedIn } from './interactions.ts'
import { linkTo } from './profiles.ts'
import { DIRECT, type Sender } from './receive.ts'
import { renderHome } from './render.ts'
import { retried } from './send.ts'

const MY_ACTIONS = sloCall('my-actions')
const TURNED_AWAY = ['too-many', 'busy']
const NOT_NOW = "I can't look them up right now."

function channelName({ place, name }: TeamBudgets['channels'][number]): string {
  if (place.startsWith('D')) return 'Our direct messages'
  return name ? `#${name}` : 'One of your channels'
}

/** The list of topics would be longer than the rest of the tab. */
const topicsMenu = (blocks: readonly Block[]): Block[] => [
  ...blocks.slice(0, 1),
  ...menu('Open a topic', blocks.flatMap(buttonsIn)),
]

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

async function reviewsBlock(client: webApi.WebClient, reviews: readonly RecentReview[] | undefined): Promise<Block> {
  if (!reviews?.[0]) return text(reviews ? 'There are none in your channels yet.' : NOT_NOW)
  const items = reviews.map(async ({ title, card }) => {
    const [channel = '', ts = ''] = (card.ref ?? '').split('/')
    const url = await linkTo(client, channel, ts)
    // The title is somebody's text, so it's never the label of a link.
    return [plain(title), ...(url ? [plain(' · '), link('Open', url)] : [])]
  })
  return list(await Promise.all(items))
}

/** @param askerOf adds what has to be looked up about a sender */
export const createHomePublisher =
  (bot: Bot, answer: AnswerInput, askerOf: (client: webApi.WebClient, sender: Sender) => Asker): PublishHome =>
  async (client, sender) => {
    let isTurnedAway = false
    async function blocksOf(input: typeof GREET) {
      const { reply } = await answer(client, input, sender)
      isTurnedAway ||= 'code' in reply.answer && TURNED_AWAY.includes(String(reply.answer.code))
      return reply.blocks
    }
    async function recordBlocks(): Promise<Block[]> {
      const asker = askerOf(client, sender)
      const [actions, budgets, reviews] = await Promise.all([
        blocksOf({ call: MY_ACTIONS }),
        bot.teamBudgets?.(asker).catch(() => undefined),
        bot.recentReviews?.(asker).catch(() => undefined),
      ])
      return [
        ...[heading('Your open actions'), ...actions, divider],
        ...[heading("Your teams' budgets"), ...budgetBlocks(budgets), divider],
        ...[heading('Recent reviews'), await reviewsBlock(client, reviews), divider],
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
