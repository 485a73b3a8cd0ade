// "My actions": a person's own open actions, from all over the workspace.

import { seesWorkspace } from '../../../access/checks.ts'
import { mayRead } from '../../../access/rules.ts'
import { viewerOf } from '../../../access/viewer.ts'
import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { optional } from '../../../declarations/option.ts'
import { withParts } from '../../../declarations/parts.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { bold, buttons, compact, type Reply, type Row, rows, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { hasMention, mention } from '../../../format/mentions.ts'
import { plural } from '../../../format/numbers.ts'
import { ifAnswered } from '../../../runtime/timeout.ts'
import { withoutCopies } from '../../../store/action-copies.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { withStore } from '../../slo/command-context.ts'
import { withSharedReviews } from '../../slo/sharing.ts'
import { freeText } from '../record/options.ts'
import { actionRow, byDueDay, changeMenu, pageOf } from './actions.ts'
import { ownNames } from './find-action.ts'
import { loadOrigins } from './origin.ts'

/** Keeps the actions whose channel or private thread the asker can read. If the platform can't tell, only an action's author sees it. */
async function readable(actions: readonly ReviewLine[], { asker }: Context): Promise<readonly ReviewLine[]> {
  const here = [asker.place, asker.channel]
  const homeOf = ({ place, privateTo }: ReviewLine): string => privateTo ?? place
  const others = !seesWorkspace(asker) ? [] : [...new Set(actions.map(homeOf))].filter((place) => !here.includes(place))
  const isIn = new Map(await Promise.all(others.map(async (place) => [place, await asker.isIn?.(place)] as const)))
  return actions.filter((action) => {
    const home = homeOf(action)
    return here.includes(home) || (isIn.has(home) && (isIn.get(home) ?? action.setBy === asker.person))
  })
}

/**
 * The asker's open actions, with those that somebody has typed their name for: in the channels that they're in, and in all others.
 * @param id only this action, even if it's done
 */
async function loadOwned(context: Context, id?: number) {
  const { workspace, person } = context.asker
  const owners = [mention(person), ...(await ownNames(context)).flatMap((name) => [name, `@${name}`])]
  const owned = await withStore(context, ({ actions }) => actions.ownedBy(workspace, owners, id))
  const visible = await ifAnswered(readable(owned, context))
  if (!visible) throw new Refusal('not-now', "I can't check which channels you're in right now. Ask again in a minute.")
  return {
    inChannels: withoutCopies(visible, placeOf(context.asker)),
    elsewhere: owned.filter((action) => !visible.includes(action)),
  }
}

/** Those of the asker's actions that they may change. */
export const loadOwnActions = async (context: Context, id?: number): Promise<readonly ReviewLine[]> =>
  (await loadOwned(context, id)).inChannels

async function myActionsReply(page: string | undefined, context: Context): Promise<Reply> {
  const { inChannels, elsewhere } = await loadOwned(context)
  // People take on actions in a common incident channel, without being in the team's own.
  const reader = elsewhere[0] ? await withSharedReviews(context) : context
  const shared = elsewhere.filter((action) => mayRead(viewerOf(reader.asker), action))
  const mine = shared[0] ? withoutCopies([...inChannels, ...shared]).sort(byDueDay) : inChannels
  const clock = await clockOf(context)
  const { shown, where, next } = pageOf(mine, page, sloCall('my-actions-page'), context)
  const origins = await loadOrigins(shown, clock, reader)
  const row = (action: ReviewLine, at: number): Row => ({
    ...actionRow(action, clock, context, {
      hidesOwner: true,
      note: compact([
        origins[at],
        !hasMention(action.owner ?? '') && `It's under the name ${action.owner}, which may be somebody else.`,
        shared.includes(action) && "You can close it in that team's channel.",
      ]).join('. '),
    }),
    ...(shared.includes(action) && { buttons: [] }),
  })
  const lead = text(bold(`You have ${plural(mine.length, 'open action')}.`))
  const actions = mine.map(({ kind, number, text, owner, due, ticket }) => ({
    kind,
    number,
    text,
    ...(owner && !hasMention(owner) && { owner }),
    ...(due && { due }),
    ...(ticket && { ticket }),
  }))
  const answer = { type: 'actions' as const, actions }
  const changeable = shown.filter((action) => !shared.includes(action))
  const blocks = mine[0]
    ? [lead, rows(shown.map(row)), ...changeMenu(changeable, context), ...buttons([next])]
    : [text("You have no open actions in the channels that you're in.")]
  // Others in the thread don't see this list, and its asker no longer means the one before.
  const reply: Reply = { private: true, thread: { listed: undefined }, blocks, answer }
  return withParts<Reply>({ ...reply, ...(shared[0] && { hasOtherReviews: true }) }, where)
}

/** This subcommand has no options. On a platform without private replies, a private reply to a call with options would be posted for all to see. */
export const myActionsSubcommand = subcommand({
  about: "The asker's own open actions, from all channels that they are in",
  forModel: 'never',
  hidden: 'askable',
  options: {},
  run: (_, context): Promise<Reply> => myActionsReply(undefined, context),
})

export const myActionsPage = subcommand({
  about: "A further page of the asker's own actions",
  hidden: 'plumbing',
  options: { page: optional(freeText, 'Which page of a long list') },
  run: ({ page }, context): Promise<Reply> => myActionsReply(page, context),
})
