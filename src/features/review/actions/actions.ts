// /slo actions: who owns what, a person's own actions, and their export.

import { z } from 'zod'
import { type Raw, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { type Args, optional } from '../../../declarations/option.ts'
import { caveat } from '../../../declarations/parts.ts'
import { loadMentionReplacer } from '../../../declarations/people.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import {
  type Block,
  bold,
  buttons,
  code,
  compact,
  list,
  type Reply,
  spans,
  type Text,
  text,
} from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Thread } from '../../../declarations/thread.ts'
import type { Clock } from '../../../declarations/values.ts'
import { mention } from '../../../format/mentions.ts'
import { plural } from '../../../format/numbers.ts'
import { listText } from '../../../format/text.ts'
import { actionText, isOverdue } from '../../../replies/action-text.ts'
import { literal } from '../../../replies/markdown.ts'
import { ifAnswered } from '../../../runtime/timeout.ts'
import { audienceOf } from '../../../store/audience.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { isSamePerson, owner as ownerKind } from '../../../values/actions.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { slosMeant, withStore } from '../../slo/command-context.ts'
import { rowsToCsv } from '../../slo/csv.ts'
import { WHICH } from '../../slo/edit.ts'
import { yesOrNo } from '../../slo/options.ts'
import { askForTracker, loadTracker } from '../../slo/tracker.ts'
import { loadUnloggedHistory, referenceTo } from '../record/channel.ts'
import { findReview, optionsToFindReview } from '../record/find.ts'
import { fieldsOfLine, lineFields } from '../record/json.ts'
import { oneOf } from '../record/options.ts'
import { hasOutage, linesOfKind } from '../record/review.ts'
import { unconfirmedLinesText } from '../record/waiting.ts'
import { loadTicketLinks } from './tickets.ts'

export const actionsAnswer = z.strictObject({ type: z.literal('actions'), actions: z.array(lineFields) })

const MOST_LISTED = 30

type Format = 'csv' | 'checklist' | 'tickets'

export const byDueDay = (a: ReviewLine, b: ReviewLine): number => String(a.due).localeCompare(String(b.due))

const actionTitle = ({ incident, number }: ReviewLine, isInReview: boolean): string =>
  isInReview || !incident ? `Action ${number}` : `#${incident}, action ${number}`

/** Keeps a list's order for "the second one". */
export const threadAfterActions = (actions: readonly ReviewLine[], isInReview: boolean): Thread => ({
  listed: actions.slice(0, MOST_LISTED).map(({ incident, number, review }) => ({
    line: `action ${number}`,
    ...((incident || !isInReview) && { incident: `${incident ?? referenceTo({ review })}` }),
  })),
})

const cappedListBlocks = (items: readonly Text[]): Block[] => [
  list(items.slice(0, MOST_LISTED)),
  ...(items.length > MOST_LISTED ? [text(`And ${items.length - MOST_LISTED} more.`)] : []),
]

/** Each action that lacks a ticket has a link to create it, if the channel has a tracker. */
async function listBlocks(
  actions: readonly ReviewLine[],
  isInReview: boolean,
  context: Context,
  clock: Clock,
): Promise<Block[]> {
  const links = await loadTicketLinks(actions.slice(0, MOST_LISTED), context)
  return cappedListBlocks(
    actions.map((action) => {
      const link = links?.get(action)
      return spans(`${actionTitle(action, isInReview)}: ${actionText(action, clock)}`, link && ' ', link)
    }),
  )
}

/** Answers "create tickets for the actions". */
async function ticketsReply(
  open: readonly ReviewLine[],
  isInReview: boolean,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const lacking = open.filter(({ ticket }) => !ticket)
  const answer = { type: 'actions' as const, actions: lacking.map(fieldsOfLine) }
  if (lacking.length === 0) return { blocks: [text('Every open action has a ticket already.')], answer }
  if (!(await loadTracker(context))) {
    const csv = context.button('CSV', sloCall('actions', { ...raw, as: 'csv' }))
    return { blocks: [askForTracker(context), text('Or import the actions there as CSV.'), ...buttons([csv])], answer }
  }
  const lead = text(
    "Each link opens your tracker's form, filled in, and you submit it. Then tell me its key, as in ",
    code(`link action ${lacking[0]?.number} to OPS-412`),
    !isInReview && " in the review's thread.",
  )
  const blocks = [lead, ...(await listBlocks(lacking, isInReview, context, await clockOf(context)))]
  return { blocks, answer, thread: threadAfterActions(lacking, isInReview) }
}

async function exportActions(actions: readonly ReviewLine[], as: Format, { asker }: Context): Promise<Block> {
  const named = await loadMentionReplacer(
    asker,
    actions.flatMap(({ text, owner }) => [text, owner ?? '']),
  )
  const rows = actions.map(({ incident, number, text, owner, due, done, link, ticket }) => ({
    incident: String(incident ?? ''),
    number: String(number),
    action: named(text),
    owner: named(owner ?? '').replace(/^@/, ''),
    due: due ?? '',
    status: done ? 'done' : 'open',
    link: link ?? '',
    ticket: ticket ?? '',
  }))
  if (as === 'csv')
    return {
      kind: 'file',
      name: 'actions.csv',
      text: rowsToCsv([Object.keys(rows[0] ?? {}), ...rows.map(Object.values)]),
    }
  const items = rows.map(({ incident, action, owner, due, ticket, status }) => {
    const details = [owner, due && `due ${due}`, ticket, incident && `incident ${incident}`].filter(Boolean).join(', ')
    return `- [${status === 'done' ? 'x' : ' '}] ${literal(details ? `${action} (${details})` : action)}`
  })
  return { kind: 'file', name: 'actions.md', text: items.join('\n') }
}

function ownersText(open: readonly ReviewLine[]): Block {
  const ownerless = open.filter(({ owner }) => !owner).length
  return text(
    bold(`${plural(open.length, 'action is', 'actions are')} open`),
    ownerless > 0 ? `, ${ownerless} without an owner.` : '.',
  )
}

/** The channel's open actions, or those of one SLO. */
export async function openHere(name: string | undefined, context: Context): Promise<readonly ReviewLine[]> {
  const audience = audienceOf(context.asker)
  if (name === undefined) return withStore(context, ({ actions }) => actions.open(audience))
  const slos = await slosMeant(name, context)
  const unlogged = (await loadUnloggedHistory(context, name, true)).flatMap(({ slo, lines }) => (slo ? lines : []))
  const logged = await withStore(context, ({ reviews }) => reviews.openActions({ ...audience, slos }))
  return [...logged, ...new Set(unlogged.filter(({ kind, done }) => kind === 'action' && !done))]
}

/** A typed name also finds an owner who was mentioned. */
export async function ownedBy(
  wanted: string,
  actions: readonly ReviewLine[],
  { asker }: Context,
): Promise<ReviewLine[]> {
  const named = await loadMentionReplacer(
    asker,
    actions.map(({ owner }) => owner ?? ''),
  )
  return actions.filter(({ owner }) => owner === wanted || isSamePerson(named(owner ?? ''), wanted))
}

const OPTIONS = {
  as: optional(
    oneOf<Format>('format', ['csv', 'checklist', 'tickets']),
    'To export them, or for links that create their tickets',
  ),
  ...WHICH,
  overdue: optional(yesOrNo, "Only those past their due day, from all the channel's reviews"),
  owner: optional(ownerKind, "Only this person's"),
}

/** Lists overdue actions, or one person's. Unless an incident is named, they're those of the whole channel, even in a review's thread. */
async function filteredReply(
  { as, overdue, owner, ...which }: Args<typeof OPTIONS>,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const isAll = which.incident === undefined || which.incident === 'all'
  const review = isAll ? undefined : await findReview(which, context, sloCall('actions', raw))
  const open = review ? linesOfKind(review, 'action').filter(({ done }) => !done) : await openHere(which.name, context)
  const clock = await clockOf(context)
  const owned = owner === undefined ? open : await ownedBy(owner, open, context)
  const state = overdue === 'yes' ? 'overdue' : 'open'
  const picked = owned.filter((action) => state === 'open' || isOverdue(action, clock)).sort(byDueDay)
  const undated = owned.filter(({ due }) => !due).length
  const owners = [...new Set(open.flatMap((action) => action.owner ?? []))].slice(0, MOST_LISTED)
  const scope = compact([
    state,
    owner && `for ${owner}`,
    owner === '' && 'without an owner',
    review ? 'in this review' : which.name && `on ${which.name}`,
  ])
  const summary = text(
    bold(
      `${picked.length > 0 ? plural(picked.length, 'action is', 'actions are') : 'No actions are'} ${scope.join(' ')}`,
    ),
    owned.length > picked.length ? `, of ${plural(owned.length, 'open one')}.` : '.',
    state === 'overdue' && undated > 0 && ` ${plural(undated, 'has', 'have')} no due day.`,
    owned.length === 0 && owners.length > 0 && ` I have some for ${listText(owners)}.`,
  )
  const answer = { type: 'actions' as const, actions: picked.map(fieldsOfLine) }
  if (as === 'tickets' && picked.length > 0) return ticketsReply(picked, review !== undefined, context, raw)
  if (as && picked.length > 0) return { blocks: [summary, await exportActions(picked, as, context)], answer }
  return {
    blocks: [
      summary,
      ...(picked.length > 0 ? await listBlocks(picked, review !== undefined, context, clock) : []),
      ...buttons([
        open.length > picked.length &&
          context.button('All open actions', sloCall('actions', { ...which, incident: which.incident ?? 'all' })),
        picked.length > 0 && context.button('CSV', sloCall('actions', { ...raw, as: 'csv' })),
      ]),
    ],
    answer,
    thread: threadAfterActions(picked, review !== undefined),
  }
}

export const actionsSubcommand = subcommand({
  about: 'Who owns which action, and when it is due',
  forModel: 'lookup',
  options: OPTIONS,
  example: '/slo actions csv',
  async run(args, context, raw): Promise<Reply> {
    const { as, overdue, owner, ...which } = args
    const { thread } = context
    // On a typed line, the service of an unlogged review looks like a person.
    const isOfPerson = owner !== undefined && owner !== thread.subject?.service
    if (overdue === 'yes' || isOfPerson) return filteredReply(args, context, raw)
    const isAll = which.incident === 'all' || !(which.incident ?? (hasOutage(thread.subject) || thread.subject?.review))
    const review = isAll ? undefined : await findReview(which, context, sloCall('actions', raw))
    const all = review ? linesOfKind(review, 'action') : await openHere(which.name, context)
    const open = all.filter(({ done }) => !done)
    const answer = { type: 'actions' as const, actions: (as ? all : open).map(fieldsOfLine) }
    const parts = compact([caveat(review && unconfirmedLinesText(review, ['action'], thread))])
    if (as === 'tickets' && open.length > 0)
      return { ...(await ticketsReply(open, review !== undefined, context, raw)), parts }
    if (as && as !== 'tickets' && all.length > 0)
      return {
        blocks: [
          text(`Here ${all.length > 1 ? 'are' : 'is'} ${plural(all.length, 'action')}.`),
          await exportActions(all, as, context),
        ],
        parts,
        answer,
      }
    if (open.length === 0)
      return {
        blocks: [
          text(
            all.length > 0 ? 'All actions are done.' : review ? 'There are no actions yet.' : 'No actions are open.',
          ),
        ],
        parts,
        answer,
      }
    const clock = review?.clock ?? (await clockOf(context))
    const scope = review ? optionsToFindReview(review) : { incident: 'all', name: which.name }
    return {
      blocks: [
        ownersText(open),
        ...(await listBlocks(open, review !== undefined, context, clock)),
        ...buttons([
          context.button('My actions', sloCall('my-actions')),
          context.button('CSV', sloCall('actions', { ...scope, as: 'csv' })),
          context.button('Checklist', sloCall('actions', { ...scope, as: 'checklist' })),
        ]),
      ],
      parts,
      answer,
      thread: threadAfterActions(open, review !== undefined),
    }
  },
})

/** Keeps the actions whose channel or private thread the asker can read. If the platform can't tell, only an action's author sees it. */
async function readable(actions: readonly ReviewLine[], { asker }: Context): Promise<readonly ReviewLine[]> {
  const here = [asker.place, asker.channel]
  const homeOf = ({ place, privateTo }: ReviewLine): string => privateTo ?? place
  const others = asker.isOutsider ? [] : [...new Set(actions.map(homeOf))].filter((place) => !here.includes(place))
  const isIn = new Map(await Promise.all(others.map(async (place) => [place, await asker.isIn?.(place)] as const)))
  return actions.filter((action) => {
    const home = homeOf(action)
    return here.includes(home) || (isIn.has(home) && (isIn.get(home) ?? action.setBy === asker.person))
  })
}

/** This subcommand has no options. On a platform without private replies, a private reply to a call with options would be posted for all to see. */
export const myActionsSubcommand = subcommand({
  about: "The asker's own open actions, from all channels that they are in",
  forModel: 'never',
  hidden: 'askable',
  options: {},
  async run(_, context) {
    const { workspace, person } = context.asker
    const owned = await withStore(context, ({ actions }) => actions.open({ workspace, owner: mention(person) }))
    const visible = await ifAnswered(readable(owned, context))
    if (!visible)
      throw new Refusal(
        'not-now',
        "I can't check which channels you're in right now. Ask again in a minute.",
        '/slo actions',
      )
    const clock = await clockOf(context)
    const items = visible.map((action) => spans(actionText({ ...action, owner: null }, clock)))
    return {
      private: true,
      // Others in the thread don't see this list, and its asker no longer means the one before.
      thread: { listed: undefined },
      blocks:
        visible.length > 0
          ? [text(bold(`You have ${plural(visible.length, 'open action')}.`)), ...cappedListBlocks(items)]
          : [text('You have no open actions.')],
      answer: {
        type: 'actions',
        actions: visible.map(({ kind, number, text, due, ticket }) => ({
          kind,
          number,
          text,
          ...(due && { due }),
          ...(ticket && { ticket }),
        })),
      },
    }
  },
})
