// Freezes close the gate for a time, for a team or for all: "/slo freeze checkout until Monday 09:00 the launch" makes each verdict on
// checkout a No until then. This file is the subcommand. Without a time or a reason it gives the verdict, and lists the freezes.

import { z } from 'zod'
import { type Raw, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { type Args, optional } from '../../../core/option.ts'
import { type Button, compact, type Maybe, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Change, Edit, Freeze } from '../../../store/record.ts'
import { todayOf, weekdayText } from '../../../values/day.ts'
import { dateOf } from '../../../values/time.ts'
import { isoText } from '../../../values/time-text.ts'
import { checkApprover, FOR_ALL_TEAMS, mayApprove } from '../../record/approvers.ts'
import { askFirst, type Draft, saveChange } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type Reader, sloOf } from '../../record/reader.ts'
import { added, deleted, newId } from '../../record/rows.ts'
import { clockForTimes } from '../ask-zone.ts'
import { checkDecider, FEW_SLOS, ownSloMeant, ownSlos, SET_EXAMPLE } from '../choose.ts'
import { verdictReply } from '../deploy.ts'
import { oneOf, reasonKind, sloName, words } from '../options.ts'
import { endOfFreeze, isInForce } from '../verdict.ts'
import {
  type FreezeRows,
  freezesText,
  groupFreezeRows,
  loadFreezes,
  momentText,
  readableReason,
  reasonText,
  spanText,
  whomText,
} from './freezes.ts'
import { EXAMPLE, endsBeforeItsDay, OFF, readFreeze, readSpan } from './typed.ts'

const freezesAnswer = z.strictObject({
  type: z.literal('freezes'),
  /** Those in force and to come. One for all teams has no name. */
  freezes: z.array(
    z.strictObject({
      name: z.string().nullable(),
      from: z.string(),
      until: z.string().nullable(),
      reason: z.string(),
    }),
  ),
})

const freezesJson = (freezes: readonly Freeze[], reader: Reader): z.infer<typeof freezesAnswer> => ({
  type: 'freezes',
  freezes: freezes.map((each) => ({
    name: sloOf(each, reader)?.name ?? null,
    from: isoText(each.since),
    until: each.until === null ? null : isoText(each.until),
    reason: readableReason(each, reader),
  })),
})

/** A channel can plan this many, so that a verdict never has to load more. */
const MOST_PLANNED = 20

/** Says who has set, ended or cancelled which freezes, such as "@Mia has frozen deploys for checkout until Mon 10 May 09:00." */
function doneText(edits: readonly Edit<'freeze'>[], turn: Turn): string {
  const who = mention(turn.context.asker.person)
  const set = groupFreezeRows(edits.flatMap(({ after }) => after ?? [])).map((order) => {
    const [first] = order
    const when = `${spanText(first, turn.now, turn.clock)}${reasonText(first, turn)}`
    const leeway = first.slo === null ? " Any member can override that for an hour, and I'll say so here." : ''
    return `${who} has frozen deploys for ${whomText(order, turn)} ${when}.${leeway}`
  })
  const ended = groupFreezeRows(edits.flatMap(({ before, after }) => (after ? [] : (before ?? [])))).map((order) => {
    const verb = order[0].since > turn.now ? 'cancelled' : 'ended'
    return `${who} has ${verb} the freeze for ${whomText(order, turn)}${reasonText(order[0], turn)}.`
  })
  // A freeze that another replaces goes on.
  return [...new Set(set.length > 0 ? set : ended)].join(' ')
}

/** Confirms a change to a freeze. It names the other freezes on those SLOs too, since the gate goes by all. */
export async function freezeConfirmation(
  change: Change,
  turn: Turn,
  ...more: readonly Maybe<Button>[]
): Promise<Reply> {
  const edits = editsOf('freeze', change)
  const rows = edits.map(({ before, after }) => (after ?? before) as Freeze)
  const all = await loadFreezes(compact(rows.map((each) => sloOf(each, turn))), turn)
  const others = all.filter(({ id }) => !rows.some((row) => row.id === id))
  const besides = others.length > 0 && `\nThere's more: ${freezesText(others, turn)}`
  return confirmation(change, [text(doneText(edits, turn), besides)], freezesJson(all, turn), turn, ...more)
}

const OPTIONS = {
  name: optional(sloName, "Which SLO; all of this channel's by default"),
  from: optional(
    { ...words('time', 'a time such as Friday 17:00'), takesWords: true },
    'When it begins; now by default',
  ),
  until: optional(
    { ...words('time', 'a time such as Monday 09:00'), takesWords: true },
    'When it ends, a length, or off',
  ),
  reason: optional(reasonKind, 'Why'),
  teams: optional(oneOf('scope', ['all']), 'For all teams, which takes an admin or an approver'),
}
const PLUMBING = {
  unsure: optional(words('flag', 'yes'), 'It may have been misread, so it asks first'),
  replaces: optional(words('freeze', 'the id of a freeze'), 'The freeze that it ends or replaces'),
}
type FreezeArgs = Args<typeof OPTIONS> & Args<typeof PLUMBING>

async function refuseWithoutSlos(raw: Raw, turn: Turn): Promise<never> {
  const message = "There's no SLO here to freeze. A team freezes its own, and an admin or an approver can freeze all."
  const forAll = { label: 'Freeze all teams', call: sloCall('freeze', { ...raw, teams: 'all' }) }
  throw new Refusal('no-slo', message, SET_EXAMPLE).offering((await mayApprove(turn)) ? [forAll] : [])
}

/** The ids of the SLOs to freeze: the one that is named, or the channel's. A single null stands for all teams, which takes an approver. */
async function idsToFreeze({ name, teams }: FreezeArgs, raw: Raw, turn: Turn): Promise<(string | null)[]> {
  if (teams && name)
    throw new Refusal('which', `Should I freeze ${name}, or all teams? Give one of the two.`, EXAMPLE)
  if (teams) return checkApprover(FOR_ALL_TEAMS, turn).then(() => [null])
  const slos = name === undefined ? ownSlos(turn) : [ownSloMeant(name, turn)]
  return slos.length > 0 ? slos.map(({ id }) => id) : refuseWithoutSlos(raw, turn)
}

/** All rows of the freeze that has a row with this id. */
const freezeWithRow = (id: string | undefined, freezes: readonly Freeze[]): FreezeRows | undefined =>
  groupFreezeRows(freezes).find((order) => order.some((each) => each.id === id))

const changedSince = (): Refusal => new Refusal('changed-since', 'That freeze has been changed or ended since.')

/** Offers "Include Monday", since people may mean "until Monday" to take in that day. */
function longerButton(freeze: Freeze, { name, teams, reason }: FreezeArgs, { context, clock }: Turn): Maybe<Button> {
  const day = dateOf(endOfFreeze(freeze), clock.zone)
  const until = isoText(day.add({ days: 1 }).toZonedDateTime(clock.zone).epochMilliseconds)
  const call = sloCall('freeze', { name, teams, reason, until, replaces: freeze.id })
  return context.button(`Include ${weekdayText(day, todayOf(clock))}`, call)
}

const isSame = (a: Freeze, b: Freeze): boolean =>
  a.slo === b.slo && a.since === b.since && a.until === b.until && a.reason === b.reason

/** Saves a freeze, with one row for each SLO, in place of the one that `replaces` names. It asks first if its line may have been misread. */
async function setFreeze(args: FreezeArgs, raw: Raw, turn: Turn): Promise<Reply> {
  const { workspace, viewer, context, now } = turn
  const { from, until, reason = '', replaces } = args
  const ids = await idsToFreeze(args, raw, turn)
  const clock = await clockForTimes(compact([from, until]).join(', '), sloCall('freeze', raw), context)
  const known = await loadFreezes(ownSlos(turn), turn)
  const replaced = freezeWithRow(replaces, known)
  if (replaces && !replaced) throw changedSince()
  if (groupFreezeRows(known.filter(({ place }) => place === viewer.place)).length >= MOST_PLANNED && !replaced)
    throw new Refusal('over-limit', `A channel can have ${MOST_PLANNED} freezes at most, so end one first.`)
  const span = { ...readSpan(from, until, clock), ...(replaced && { since: replaced[0].since }) }
  const terms = { workspace, place: viewer.place, ...span, person: context.asker.person, reason }
  const order = ids.map((slo): Freeze => ({ ...terms, id: newId(), slo, isAnnounced: span.since <= now })) as [Freeze]
  const [first] = order
  if (order.every((each) => known.some((other) => isSame(each, other))))
    throw new Refusal('changed-since', "That freeze is planned already, so I've changed nothing.")
  const draft: Draft = {
    edits: [
      ...order.map((each) => added('freeze', each)),
      ...(replaced ?? []).map((each) => deleted('freeze', each)),
    ],
    summary: `freeze deploys for ${whomText(order, turn)} ${spanText(first, now, turn.clock)}${reason && ` (${reason})`}`,
    reason,
  }
  // Without an end, the words that were taken for the reason may have been meant as one.
  const hint = until === undefined && reason ? 'I found no end in that, such as “until Monday 09:00”. ' : ''
  if (args.unsure) throw await askFirst(draft, turn, `${hint}Should I ${draft.summary}?`)
  const longer = until !== undefined && endsBeforeItsDay(until) && longerButton(first, args, turn)
  return freezeConfirmation(await saveChange(draft, turn), turn, longer)
}

function whichToEnd(freezes: readonly Freeze[], { name }: FreezeArgs, turn: Turn): Refusal {
  const { now, clock } = turn
  const choices = groupFreezeRows(freezes).map(([first]) => ({
    label: first.since > now ? `From ${momentText(first.since, clock)}` : capitalized(spanText(first, now, clock)),
    call: sloCall('freeze', { name, until: OFF, replaces: first.id }),
  }))
  const question = `${freezesText(freezes, turn)} Which freeze should I end?`
  return new Refusal('which', question, '/slo freeze').offering(choices)
}

/** Picks what "off" ends: the team's freezes, or else those for all teams. With several it asks which, unless all are the team's and in force. */
async function freezesToEnd(args: FreezeArgs, turn: Turn): Promise<readonly Freeze[]> {
  const { name, teams, replaces } = args
  const all = await loadFreezes(name === undefined ? ownSlos(turn) : [ownSloMeant(name, turn)], turn)
  if (replaces) return freezeWithRow(replaces, all) ?? []
  const ofTeam = teams ? [] : all.filter(({ slo }) => slo !== null)
  if (ofTeam.length > 0 && ofTeam.every((each) => isInForce(each, turn.now))) return ofTeam
  const meant = ofTeam.length > 0 ? ofTeam : all.filter(({ slo }) => slo === null)
  if (groupFreezeRows(meant).length <= 1) return meant
  if (ofTeam.length === 0) await checkApprover(FOR_ALL_TEAMS, turn)
  throw whichToEnd(meant, args, turn)
}

async function endFreeze(args: FreezeArgs, turn: Turn): Promise<Reply> {
  const freezes = await freezesToEnd(args, turn)
  const [first] = freezes
  if (!first) throw args.replaces ? changedSince() : new Refusal('changed-since', "There's no freeze to end here.")
  const isToCome = first.since > turn.now
  const which = `the freeze for ${whomText(freezes as FreezeRows, turn)}${reasonText(first, turn)}`
  const summary = isToCome ? `cancel ${which} ${spanText(first, turn.now, turn.clock)}` : `end ${which}`
  const draft = { edits: freezes.map((each) => deleted('freeze', each)), summary, reason: args.reason }
  const isAnothers =
    first.slo === null && !args.teams && (args.name !== undefined || first.place !== turn.viewer.place)
  // A second "off" would otherwise cancel the next freeze.
  const mayBeOther = (isAnothers || isToCome) && !args.replaces
  if (args.unsure || mayBeOther) throw await askFirst(draft, turn)
  return freezeConfirmation(await saveChange(draft, turn), turn)
}

/** Gives the verdict with its freezes. A channel without SLOs may see too many for a verdict, and only gets the freezes. */
async function statusReply({ name, teams }: FreezeArgs, context: Context): Promise<Reply> {
  const turn = await openReader(context)
  const hasVerdict = ownSlos(turn).length > 0 || (turn.slos.length > 0 && turn.slos.length <= FEW_SLOS)
  if (name !== undefined || (hasVerdict && !teams)) return verdictReply('freeze', name, context, Infinity)
  const freezes = await loadFreezes(turn.slos, turn)
  const words = freezesText(freezes, turn) || 'I know of no freeze that is in force or to come.'
  return { blocks: [text(words)], answer: freezesJson(freezes, turn) }
}

export const freeze = subcommand({
  about: 'Close the deploy gate for a time',
  assistant: { kind: 'edit', usage: '[NAME] [from=] until=|off reason= [teams=all] (any member can override it)' },
  hidden: 'askable',
  changes: true,
  isSetting: true,
  isForMembers: ({ from, until, reason }) => Boolean(from ?? until ?? reason),
  options: OPTIONS,
  plumbing: PLUMBING,
  wording: { order: 'Freeze deploys' },
  example: EXAMPLE,
  job: 'Decide',
  unnamed: readFreeze,
  answers: [freezesAnswer],
  async run(args, context, raw): Promise<Reply> {
    if ((args.from ?? args.until ?? args.reason) === undefined) return statusReply(args, context)
    const turn = await openReader(context)
    await checkDecider(turn)
    return args.until?.toLowerCase() === OFF ? endFreeze(args, turn) : setFreeze(args, raw, turn)
  },
})
