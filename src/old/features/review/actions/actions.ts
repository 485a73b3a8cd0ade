// /slo actions: who owns what, and its export.

import { z } from 'zod'
import { mayRead } from '../../../../core/access/rules.ts'
import { viewerOf } from '../../../../core/access/viewer.ts'
import { placeOf } from '../../../../core/asker.ts'
import { type Call, defined, type Raw, sloCall, withArguments } from '../../../../core/call.ts'
import { type Args, optional } from '../../../../core/option.ts'
import { caveat, note, type Part, withParts } from '../../../../core/parts.ts'
import type { Clock } from '../../../../core/read/values.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  code,
  compact,
  type Maybe,
  menu,
  type Row,
  rows,
  type Span,
  spans,
  text,
} from '../../../../core/reply.ts'
import { hasMention, withoutMentions } from '../../../../format/mentions.ts'
import { plural } from '../../../../format/numbers.ts'
import { capitalized, listText, shortened } from '../../../../format/text.ts'
import { freeText, oneOf, TEAMS } from '../../../../incidents/options.ts'
import { hasOutage } from '../../../../sentences/thread.ts'
import type { ReviewLine, SloRow } from '../../../../store/schema.ts'
import { owner as ownerKind } from '../../../../values/actions.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { yesOrNo } from '../../../../values/choice.ts'
import { dueDay, due as dueKind, dueText } from '../../../../values/due-day.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { actionText, isOverdue } from '../../../replies/action-text.ts'
import { loadSlos, slosMeant } from '../../slo/command-context.ts'
import { WHICH } from '../../slo/edit.ts'
import { unseenAmong, unseenText, withoutSharedReviews } from '../../slo/sharing.ts'
import { askForTracker, loadTracker } from '../../slo/tracker.ts'
import { referenceTo } from '../record/channel.ts'
import { findReview, optionsToFindReview } from '../record/find.ts'
import { fieldsOfLine, lineFields } from '../record/json.ts'
import { threadReview } from '../record/load.ts'
import { byService, linesOfKind, type Review } from '../record/review.ts'
import { unconfirmedLinesText } from '../record/waiting.ts'
import { hiddenText } from '../wording/caveats.ts'
import { exportActions, type Format } from './export.ts'
import { actionReference, findActions, idOf, noAction, openHere, ownedBy } from './find-action.ts'
import { loadOrigins, loadOtherSlos } from './origin.ts'
import { loadTicketLinks } from './tickets.ts'

export const actionsAnswer = z.strictObject({
  type: z.literal('actions'),
  actions: z.array(lineFields),
  /** The SLOs of other channels whose actions can't be read here, so that the list may lack some. */
  unseen: z.array(z.string()).optional(),
})

/** The rows of one page. With their buttons and the reply's own, that many fit into one message on every platform. */
const PAGE = 8
const MOST_OWNERS = 30
const MOST_POINTED_AT = 30
/** A row shows this much of an action's words. */
const LONGEST_ROW = 300

export const byDueDay = (a: ReviewLine, b: ReviewLine): number => String(a.due).localeCompare(String(b.due))

/** Keeps a list's order for "the second one". */
export const threadAfterActions = (actions: readonly ReviewLine[], isInReview: boolean): Thread => ({
  listed: actions.slice(0, MOST_POINTED_AT).map(({ id, incident, number, review }) => ({
    line: incident || isInReview ? `action ${number}` : idOf({ id }),
    ...((incident || !isInReview) && { incident: `${incident ?? referenceTo({ review })}` }),
  })),
})

const changeCall = (action: ReviewLine, to?: 'done' | 'open'): Call =>
  sloCall('change-action', { line: idOf(action), review: action.review, to })

export const doneButton = (action: ReviewLine, context: Pick<Context, 'button'>): Button | undefined =>
  context.button('Done', changeCall(action, 'done'))

/** An action as a row of any list, with Done beside it. One that nobody owns gets Assign too. */
export function actionRow(
  action: ReviewLine,
  clock: Clock,
  context: Pick<Context, 'button'>,
  {
    title,
    link,
    note,
    hidesOwner,
  }: { title?: string; link?: Span | undefined; note?: Maybe<string>; hidesOwner?: true } = {},
): Row {
  const shown = { ...action, text: shortened(action.text, LONGEST_ROW), ...(hidesOwner && { owner: null }) }
  return {
    text: spans(title && `${capitalized(title)}: `, actionText(shown, clock), link && ' ', link),
    note: note && spans(note),
    buttons: action.done
      ? [context.button('Reopen', changeCall(action, 'open'))]
      : [doneButton(action, context), !action.owner && context.button('Assign', changeCall(action))],
  }
}

/** Each entry opens an action's form. */
export const changeMenu = (actions: readonly ReviewLine[], context: Context): Block[] =>
  menu(
    'Reassign or postpone',
    actions.map((action) =>
      context.button(shortened(withoutMentions(action.text), 70).trim() || idOf(action), changeCall(action)),
    ),
  )

interface Page {
  readonly shown: readonly ReviewLine[]
  /** Which of them these are, if there are more. */
  readonly where: Maybe<Part>
  readonly next: Button | undefined
}

/** A page past the end is the last one, because the list may have shrunk since its button was shown. */
export function pageOf(actions: readonly ReviewLine[], wanted: string | undefined, call: Call, context: Context): Page {
  const pages = Math.ceil(actions.length / PAGE)
  const page = Math.max(1, Math.min(Math.trunc(Number(wanted)) || 1, pages))
  const from = (page - 1) * PAGE
  const shown = actions.slice(from, from + PAGE)
  const turn = withArguments(call, { page: page < pages ? `${page + 1}` : '1' })
  return {
    shown,
    where: pages > 1 && note(`Showing ${from + 1} to ${from + shown.length} of ${actions.length}.`),
    next: pages > 1 ? context.button(page < pages ? 'Next page' : 'First page', turn) : undefined,
  }
}

/**
 * A page of a list under its first line. Each action that lacks a ticket has a link to create it, if the channel has a tracker.
 * @param raw the options that give this list again
 */
async function listReply(
  lead: Block,
  actions: readonly ReviewLine[],
  review: Pick<Review, 'clock'> | undefined,
  raw: Raw,
  context: Context,
  more: readonly Maybe<Button>[] = [],
): Promise<Reply> {
  const { shown, where, next } = pageOf(actions, raw.page, sloCall('actions', raw), context)
  const links = await loadTicketLinks(shown, context)
  const clock = review?.clock ?? (await clockOf(context))
  const isInReview = review !== undefined
  const origins = isInReview ? [] : await loadOrigins(shown, clock, context)
  const sloOf = await loadOtherSlos(isInReview ? [] : shown, context)
  // Another team's review is only for reading.
  const own = shown.filter((action) => mayRead(viewerOf(withoutSharedReviews(context).asker), action))
  function row(action: ReviewLine, at: number): Row {
    const slo = sloOf.get(action)
    const title = slo
      ? `#${action.incident} on ${slo}, action ${action.number}`
      : actionReference(action, actions, isInReview)
    const isOwn = own.includes(action)
    const link = isOwn ? links?.get(action) : undefined
    return { ...actionRow(action, clock, context, { title, link, note: origins[at] }), ...(!isOwn && { buttons: [] }) }
  }
  const answer = { type: 'actions' as const, actions: actions.map(fieldsOfLine) }
  const blocks = [
    lead,
    ...(shown[0] ? [rows(shown.map(row))] : []),
    ...changeMenu(own, context),
    ...buttons(compact([next, ...more]).slice(0, 3)),
  ]
  return withParts<Reply>({ blocks, answer, thread: threadAfterActions(shown, isInReview) }, where)
}

/** Answers "create tickets for the actions". */
async function ticketsReply(
  open: readonly ReviewLine[],
  review: Review | undefined,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const lacking = open.filter(({ ticket }) => !ticket)
  const answer = { type: 'actions' as const, actions: lacking.map(fieldsOfLine) }
  const [first] = lacking
  if (!first) return { blocks: [text('Every open action has a ticket already.')], answer }
  if (!(await loadTracker(context))) {
    const csv = context.button('CSV', sloCall('actions', { ...raw, as: 'csv' }))
    return { blocks: [askForTracker(context), text('Or import the actions there as CSV.'), ...buttons([csv])], answer }
  }
  const lead = text(
    "Each link opens your tracker's form, filled in, and you submit it. Then tell me its key, as in ",
    code(`link ${actionReference(first, lacking, review !== undefined)} to OPS-412`),
  )
  return listReply(lead, lacking, review, raw, context)
}

function ownersText(open: readonly ReviewLine[]): Block {
  const ownerless = open.filter(({ owner }) => !owner).length
  return text(
    bold(`${plural(open.length, 'action is', 'actions are')} open`),
    ownerless > 0 ? `, ${ownerless} without an owner.` : '.',
  )
}

const OPTIONS = {
  as: optional(
    oneOf<Format>('format', ['csv', 'checklist', 'tickets']),
    'To export them, or for links that create their tickets',
  ),
  ...WHICH,
  overdue: optional(yesOrNo, "Only those past their due day, from all the channel's reviews"),
  owner: optional(ownerKind, "Only this person's"),
  due: optional(dueKind, 'Only those that are due by this day'),
  page: optional(freeText, 'Which page of a long list'),
  about: optional(freeText, 'Only those with these words, from all reviews'),
  ...TEAMS,
}

/** The SLOs whose actions a list is about. */
async function slosOfList(
  review: Review | undefined,
  name: string | undefined,
  context: Context,
): Promise<readonly SloRow[]> {
  if (review?.isWrittenElsewhere) return compact(byService(review).map(({ slo }) => slo))
  // A review that was written here has its actions here.
  if (review) return review.lines.some(({ place }) => place === placeOf(context.asker)) ? [] : compact([review.slo])
  return (await loadSlos(context)).length > 0 ? slosMeant(name, context) : []
}

/** Adds whose actions the list can't have. */
async function withUnseen(reply: Reply, slos: readonly SloRow[], context: Context): Promise<Reply> {
  const unseen = unseenAmong(slos, context).map(({ name }) => name)
  const answer = { ...reply.answer, ...(unseen.length > 0 && { unseen }) }
  return withParts({ ...reply, answer }, caveat(await unseenText('actions', slos, context)))
}

const noneText = (slos: readonly SloRow[], context: Context): string =>
  unseenAmong(slos, context).length > 0 ? 'No actions that I can see are' : 'No actions are'

/** Answers a question about one action, which may be done already. Undefined if none has all of these words. */
async function aboutReply(words: string, raw: Raw, context: Context): Promise<Reply | undefined> {
  const { actions, isWhole, areOwn } = await findActions(words, context)
  const [first] = actions
  if (!first || !isWhole) return undefined
  const count = plural(actions.length, 'action that fits is', 'actions that fit are')
  const lead = text(bold(`${actions[1] ? count : 'That action is'} ${first.done ? 'done' : 'still open'}`), '.')
  return listReply(lead, actions, areOwn ? await threadReview(context) : undefined, raw, context)
}

/** Lists overdue actions, those due by a day, or one person's. Unless an incident is named, they're those of the whole channel, even in a review's thread. */
async function filteredReply(
  { as, overdue, owner, due, about, page, ...which }: Args<typeof OPTIONS>,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const isAll = which.incident === undefined || which.incident === 'all'
  const review = isAll ? undefined : await findReview(which, context, sloCall('actions', raw))
  const open = review ? linesOfKind(review, 'action').filter(({ done }) => !done) : await openHere(which.name, context)
  const slos = await slosOfList(review, which.name, context)
  const clock = await clockOf(context)
  const owned = owner === undefined ? open : await ownedBy(owner, open, context)
  // On a typed line, an action's word looks like a person.
  const byWords =
    owner && !owned[0] && isAll && !as && !overdue && !hasMention(owner) && (await aboutReply(owner, raw, context))
  if (byWords) return byWords
  const by = due && dueDay(due, clock)
  const state = overdue === 'yes' ? 'overdue' : by ? `due by ${dueText(by, clock)}` : 'open'
  const picked = owned
    .filter((action) => (overdue !== 'yes' || isOverdue(action, clock)) && (!by || (action.due && action.due <= by)))
    .sort(byDueDay)
  const undated = owned.filter((action) => !action.due).length
  const owners = [...new Set(open.flatMap((action) => action.owner ?? []))].slice(0, MOST_OWNERS)
  const scope = compact([
    state,
    owner && `for ${owner}`,
    owner === '' && 'without an owner',
    review ? 'in this review' : which.name && `on ${which.name}`,
  ])
  const summary = text(
    bold(
      `${picked.length > 0 ? plural(picked.length, 'action is', 'actions are') : noneText(slos, context)} ${scope.join(' ')}`,
    ),
    owned.length > picked.length ? `, of ${plural(owned.length, 'open one')}.` : '.',
    state !== 'open' && undated > 0 && ` ${plural(undated, 'has', 'have')} no due day.`,
    owned.length === 0 && owners.length > 0 && ` I have some for ${listText(owners)}.`,
  )
  const answer = { type: 'actions' as const, actions: picked.map(fieldsOfLine) }
  if (as === 'tickets' && picked.length > 0) return ticketsReply(picked, review, context, raw)
  if (as && picked.length > 0)
    return withUnseen({ blocks: [summary, await exportActions(picked, as, context)], answer }, slos, context)
  const listed = await listReply(summary, picked, review, raw, context, [
    open.length > picked.length &&
      context.button('All open actions', sloCall('actions', { ...which, incident: which.incident ?? 'all' })),
    picked.length > 0 && context.button('CSV', sloCall('actions', { ...raw, as: 'csv', page: '' })),
  ])
  return withUnseen(listed, slos, context)
}

/** The question may have been about the whole channel, so its open actions are counted too. */
async function noneInReview(hasDone: boolean, context: Context): Promise<Block[]> {
  const { length } = await openHere(undefined, context)
  if (length === 0) return [text(hasDone ? 'All actions are done.' : 'There are no actions yet.')]
  const own = hasDone ? "This review's actions are all done" : 'This review has no actions yet'
  return [
    text(`${own}, but ${plural(length, 'action is', 'actions are')} open in this channel.`),
    ...buttons([context.button('All open actions', sloCall('actions', { incident: 'all' }))]),
  ]
}

/** Lists or exports the actions of the review that is meant, or else the channel's open ones. */
async function wholeReply(
  { as, page, incident, name, teams }: Args<typeof OPTIONS>,
  context: Context,
  raw: Raw,
): Promise<Reply> {
  const { thread } = context
  const isAll =
    incident === 'all' || teams !== undefined || !(incident ?? (hasOutage(thread.subject) || thread.subject?.review))
  const review = isAll ? undefined : await findReview({ incident, name }, context, sloCall('actions', raw))
  const all = review ? linesOfKind(review, 'action') : await openHere(name, context)
  const open = all.filter(({ done }) => !done)
  const answer = { type: 'actions' as const, actions: (as ? all : open).map(fieldsOfLine) }
  const unconfirmed = caveat(review && unconfirmedLinesText(review, ['action'], thread))
  const slos = await slosOfList(review, name, context)
  const reply = (...blocks: Block[]): Promise<Reply> =>
    withUnseen(withParts<Reply>({ blocks, answer }, unconfirmed), slos, context)
  if (as === 'tickets' && open.length > 0) return withParts(await ticketsReply(open, review, context, raw), unconfirmed)
  if (as && as !== 'tickets' && all.length > 0)
    return reply(
      text(`Here ${all.length > 1 ? 'are' : 'is'} ${plural(all.length, 'action')}.`),
      await exportActions(all, as, context),
    )
  if (open.length === 0) {
    if (review?.isWrittenElsewhere && hiddenText(review)) return reply(text(hiddenText(review)))
    const isWhole = review && unseenAmong(slos, context).length === 0
    return reply(
      ...(isWhole ? await noneInReview(all.length > 0, context) : [text(`${noneText(slos, context)} open.`)]),
    )
  }
  const scope = review ? optionsToFindReview(review) : { incident: 'all', name, teams }
  const listed = await listReply(ownersText(open), open, review, defined({ ...scope, page }), context, [
    context.button('My actions', sloCall('my-actions')),
    context.button('CSV', sloCall('actions', { ...scope, as: 'csv' })),
    context.button('Checklist', sloCall('actions', { ...scope, as: 'checklist' })),
  ])
  return withUnseen(withParts(listed, unconfirmed), slos, context)
}

export const actionsSubcommand = subcommand({
  about: 'Who owns which action, and when it is due',
  traits: { readsShared: true },
  forModel: 'lookup',
  options: OPTIONS,
  example: '/slo actions csv',
  async run(args, context, raw): Promise<Reply> {
    const { overdue, owner, due, about } = args
    const found = about && (await aboutReply(about, raw, context))
    if (found) return found
    if (about)
      throw noAction(about, await unseenText('actions', await slosOfList(undefined, args.name, context), context))
    // On a typed line, the service of an unlogged review looks like a person.
    const isOfPerson = owner !== undefined && owner !== context.thread.subject?.service
    return (overdue === 'yes' || due || isOfPerson ? filteredReply : wholeReply)(args, context, raw)
  },
})
