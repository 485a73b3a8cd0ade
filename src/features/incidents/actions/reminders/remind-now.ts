// /slo remind sends the reminders of a list's overdue actions now, and says which didn't go out and why.

import { z } from 'zod'
import { isMember } from '../../../../core/access/viewer.ts'
import { type Call, type Raw, sloCall } from '../../../../core/call.ts'
import type { Args } from '../../../../core/option.ts'
import { bold, buttons, list, type Reply, spans, type Text, text } from '../../../../core/reply.ts'
import { subcommand } from '../../../../core/subcommand.ts'
import { personOf } from '../../../../lib/format/mentions.ts'
import { plural } from '../../../../lib/format/numbers.ts'
import { ownersOf } from '../../../../lib/format/owners.ts'
import { listText } from '../../../../lib/format/text.ts'
import { Refusal } from '../../../../lib/refusal.ts'
import type { Entry } from '../../../../store/record.ts'
import type { UnnamedWords } from '../../../../values/kind.ts'
import type { Turn } from '../../../record/confirmation.ts'
import { openReader } from '../../../record/reader.ts'
import { entryName, isOverdue, seenIncidentsOf } from '../../entries/describe.ts'
import { loadHistory } from '../history.ts'
import { findListed, OPTIONS, readActionList } from '../list.ts'
import { type Actions, byDueDay } from '../load.ts'
import type { Reminder } from './post.ts'
import { homeOf } from './schedule.ts'
import { type Delivery, loadReminderClaims, MOST_ASKED_FOR, sendReminder, withKnownOwners } from './send.ts'

/** Why an owner didn't get a reminder, in the order in which the answer has them. */
const REASONS = {
  'no-owner': 'No owner',
  'only-name': "Only a name, which I can't ping",
  off: 'Reminders are off where it was written',
  'passed-on': "I couldn't reach the owner, so I've asked somebody to pass it on",
  refused: "I can't post there or reach the owner",
  reminded: 'Already reminded in the last day',
  'too-many': `The owner has had ${MOST_ASKED_FOR} such reminders in the last day`,
  later: 'Not sent yet',
} as const
type Reason = keyof typeof REASONS

const remindedAnswer = z.strictObject({
  type: z.literal('reminded'),
  /** For how many actions an owner has got one. */
  sent: z.number(),
  unsent: z.array(
    z.strictObject({
      incident: z.number().optional(),
      action: z.number(),
      owner: z.string().optional(),
      why: z.enum(Object.keys(REASONS) as [Reason, ...Reason[]]),
    }),
  ),
})
type RemindedAnswer = z.infer<typeof remindedAnswer>

/** Each takes a few requests, and platforms limit how fast a bot may post. */
const AT_ONCE = { reminders: 20, ms: 15_000 }
const MOST_NAMED = 5

const { as: _format, page: _page, ...FILTER } = OPTIONS

interface Result {
  readonly action: Entry
  readonly owner?: string
  readonly fate: Reason | 'sent'
}

async function findOverdue(asked: Args<typeof FILTER>, raw: Raw, turn: Turn): Promise<Actions> {
  if (!(await isMember(turn.context.asker)))
    throw new Refusal(
      'not-yours',
      turn.context.asker.readOnly ?? 'Only a member of this workspace can send reminders.',
    )
  const filter = { ...asked, as: undefined, page: undefined }
  const { actions, incidents } = await findListed(filter, sloCall('remind', raw), turn)
  return { actions: actions.filter((action) => isOverdue(action, turn)).toSorted(byDueDay), incidents }
}

/** Sends one action's reminder, and says for each owner what became of it. */
async function remindOf(reminder: Reminder, delivery: Delivery): Promise<Result[]> {
  const action = await withKnownOwners(reminder.action, delivery.reader)
  const people = ownersOf(action).filter((owner) => personOf(owner) !== undefined)
  // The others have to go out, and the answer has to say what did.
  const fates = await sendReminder({ ...reminder, action }, people, delivery).catch(() => [])
  return ownersOf(action).map((owner) => {
    const fate = people.includes(owner) ? (fates[people.indexOf(owner)] ?? 'later') : 'only-name'
    return { action, owner, fate }
  })
}

/** Reminds the owners of these actions in order, until the limit on posts or on time is reached. */
async function remindOfAll(actions: readonly Entry[], turn: Turn): Promise<Result[]> {
  const { queries, workspace, context } = turn
  const { poster, asker } = context
  if (!poster) throw new Refusal('not-here', "I can't post anything from here.")
  const endsAt = performance.now() + AT_ONCE.ms
  const [reviews, muted, history, claims] = await Promise.all([
    queries.find('review', { workspace, id: [...new Set(actions.map(({ review }) => review))] }),
    queries.find('muted', { workspace }),
    loadHistory(actions, turn),
    loadReminderClaims(turn, true),
  ])
  const byId = new Map(reviews.map((review) => [review.id, review]))
  const results: Result[] = []
  let posted = 0
  for (const action of actions) {
    const review = byId.get(action.review)
    const hasRoom = posted < AT_ONCE.reminders && performance.now() < endsAt
    if (action.owner === null) results.push({ action, fate: 'no-owner' })
    else if (muted.some(({ place }) => place === homeOf(action))) results.push({ action, fate: 'off' })
    else if (!review || !hasRoom) results.push({ action, fate: 'later' })
    else {
      const reminder = { action, review, history, occasion: { askedBy: asker.person } }
      const ownerResults = await remindOf(reminder, { poster, reader: turn, claims })
      if (ownerResults.some(({ fate }) => fate === 'sent' || fate === 'passed-on')) posted += 1
      results.push(...ownerResults)
    }
  }
  return results
}

/** Such as "Already reminded in the last day: #3, action 1 (Mia); #3, action 2 (Ben)". */
function reasonText(why: Reason, results: readonly Result[], { incidents }: Actions, turn: Turn): Text {
  const byAction = [...Map.groupBy(results, ({ action }) => action)]
  const names = byAction.slice(0, MOST_NAMED).map(([action, ownerResults]) => {
    const owners = listText(ownerResults.flatMap(({ owner }) => owner ?? []))
    return `${entryName(action, incidents, turn)}${owners && ` (${owners})`}`
  })
  const more = byAction.length > MOST_NAMED && `; and ${byAction.length - MOST_NAMED} more`
  return spans(`${REASONS[why]}: ${names.join('; ')}`, more)
}

/** Says how many reminders went out and lists the others by reason, with **Send the rest** if some had to wait. */
function replyFor(results: readonly Result[], overdue: Actions, raw: Raw, turn: Turn): Reply<RemindedAnswer> {
  const byFate = Map.groupBy(results, ({ fate }) => fate)
  const sent = new Set(byFate.get('sent')?.map(({ action }) => action.id)).size
  const reasons = (Object.keys(REASONS) as Reason[]).filter((why) => byFate.has(why))
  const unsent = reasons.flatMap((why) =>
    (byFate.get(why) ?? []).map(({ action, owner }) => {
      const [incident] = seenIncidentsOf(action, overdue.incidents, turn)
      return { ...(incident && { incident: incident.number }), action: action.number, ...(owner && { owner }), why }
    }),
  )
  const headline = sent > 0 ? `Sent ${plural(sent, 'reminder')}` : 'Sent no reminders'
  const items = reasons.map((why) => reasonText(why, byFate.get(why) ?? [], overdue, turn))
  return {
    blocks: [
      text(bold(headline), ` for ${plural(overdue.actions.length, 'overdue action')}.`),
      ...(items.length > 0 ? [list(items)] : []),
      ...buttons([byFate.has('later') && turn.context.button('Send the rest', sloCall('remind', raw))]),
    ],
    answer: { type: 'reminded', sent, unsent },
  }
}

const noneText = ({ owner }: Args<typeof FILTER>): string =>
  `I can see no overdue actions${owner ? ` for ${owner}` : ''}, so I have no reminder to send.`

/** Parses the list's filter. The words of "the owners now" are no part of that. */
function readRemind(typed: UnnamedWords): Call {
  const words = typed.text
    .split(' ')
    .filter((word) => !['the', 'owners', 'everyone', 'everybody', 'now'].includes(word))
  const { form, raw } = readActionList({ ...typed, text: words.join(' ') })
  return sloCall('remind', form === 'actions' ? raw : { owner: 'me' })
}

export const remind = subcommand({
  about: 'Remind the owners of overdue actions now',
  assistant: { kind: 'ask', usage: '[owner=] [teams=all] (overdue, now)' },
  hidden: 'askable',
  changes: true,
  isForMembers: () => true,
  options: FILTER,
  example: '/slo remind',
  job: 'Follow up',
  unnamed: readRemind,
  answers: [remindedAnswer],
  async effect(asked, context, raw): Promise<{ question: string }> {
    const { actions } = await findOverdue(asked, raw, await openReader(context))
    if (actions.length === 0) throw new Refusal('no-data', noneText(asked))
    return { question: `Should I remind the owners of ${plural(actions.length, 'overdue action')} now?` }
  },
  async run(asked, context, raw): Promise<Reply<RemindedAnswer>> {
    const turn = await openReader(context)
    const overdue = await findOverdue(asked, raw, turn)
    // A private reply would get Share, which runs its call again.
    if (overdue.actions.length === 0)
      return { public: true, blocks: [text(noneText(asked))], answer: { type: 'reminded', sent: 0, unsent: [] } }
    return { ...replyFor(await remindOfAll(overdue.actions, turn), overdue, raw, turn), public: true }
  },
})
