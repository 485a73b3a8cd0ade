// /slo review: a review's card, or one part of it.

import { type Call, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import {
  type Block,
  bold,
  buttons,
  code,
  compact,
  list,
  premise,
  type Reply,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { CAUSES, entryTitle, LESSONS, NOTES, REMEDIES, SUSPECTS } from '../../record/entry-kinds.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { oneOf } from '../../slos/options.ts'
import { loadChannelActions } from '../actions/load.ts'
import { cardControls } from '../cards/controls.ts'
import { decidedText, entryText } from '../entries/describe.ts'
import { findReview, WHICH } from '../find.ts'
import { isPart, PARTS, type Part } from '../options.ts'
import { mayBeOwed, stateText } from '../postmortem/state.ts'
import { shareChoice } from '../sharing/review.ts'
import { nameAndIncident } from '../typed.ts'
import { cardOf } from './card.ts'
import { reviewAnswer, reviewJson } from './json.ts'
import { breakdownChoice } from './measured.ts'
import { causeText, customerText, summaryParagraphs, timelineOf } from './story.ts'
import { entriesOf, findView, gapsOf, gapsText, pointerTo, unreadText, type View } from './view.ts'

type TextPart = Exclude<Part, 'card' | 'times'>

/** An entry with its kind in front and its author behind, as in "Action 2: add a probe (Ana)". */
export function labelledEntry(entry: Entry, { reader, history }: View): Text {
  const { kind, number, author } = entry
  const label = kind === 'action' ? `${entryTitle(kind)} ${number}` : entryTitle(kind)
  const signature = kind === 'decision' ? ` (${decidedText(entry, reader)})` : author && ` (${author})`
  return spans(bold(`${label}:`), ` ${entryText(entry, reader, history)}`, signature)
}

/** Lists the entries. Without any, it says that they're hidden, or else `none`. */
function entryList(entries: readonly Entry[], none: string, view: View): Block[] {
  if (entries.length === 0) return [text(unreadText(view) || none)]
  return [list(entries.map((entry) => labelledEntry(entry, view)))]
}

function summaryBlocks(view: View): Block[] {
  const paragraphs = compact([...summaryParagraphs(view), unreadText(view)])
  return [text(paragraphs.join('\n') || gapsText(view)), ...smallText(stateText(view.postmortem))]
}

function timelineBlocks(view: View): Block[] {
  const rows = timelineOf(view).map((event) => spans(event.time && bold(event.time), event.time && ' ', event.text))
  if (rows.length === 0)
    return entryList([], "There's no timeline yet. Add to it with /slo note 14:22 rollback started", view)
  return compact([
    text(`The timeline, in ${zoneLabel(view.reader.clock.zone)}:`),
    list(rows),
    unreadText(view) && text(unreadText(view)),
  ])
}

/** The causes, then what was suspected and tried. Without a cause, it says so first. */
function causeBlocks(view: View): Block[] {
  const listOf = (entries: Entry[]): Block => list(entries.map((entry) => labelledEntry(entry, view)))
  const causes = entriesOf(view, ...CAUSES)
  const attempts = entriesOf(view, ...SUSPECTS, ...REMEDIES)
  if (causes.length > 0) return [listOf([...causes, ...attempts])]
  // A note that nobody has sorted may be the cause.
  const clues = [...attempts, ...view.unsorted]
  const lead = compact([unreadText(view) || "The cause isn't recorded yet.", causeText(view)]).join(' ')
  return clues.length > 0 ? [text(lead), listOf(clues)] : [text(lead)]
}

function missingBlocks(view: View): Block[] {
  const rows = gapsOf(view).map(({ what, example }) => spans(`${capitalized(what)}: `, code(example)))
  const owed = mayBeOwed(view.postmortem) ? stateText(view.postmortem) : ''
  if (rows.length > 0) return [text('Still missing:'), list(rows), ...smallText(owed)]
  return [text(compact([gapsText(view), owed]).join(' ') || 'Nothing is missing.')]
}

const NO_ACTIONS = 'This review has no actions yet.'
const NO_TIMES = "I need the outage's start and end before I write to customers. Set them with /slo edit."

const BLOCKS: Readonly<Record<TextPart, (view: View) => Block[]>> = {
  summary: summaryBlocks,
  timeline: timelineBlocks,
  cause: causeBlocks,
  actions: (view) => entryList(entriesOf(view, 'action'), NO_ACTIONS, view),
  lessons: (view) => entryList(entriesOf(view, ...LESSONS), 'There are no lessons yet.', view),
  notes: (view) => entryList([...entriesOf(view, ...NOTES), ...view.unsorted], 'There are no notes yet.', view),
  missing: missingBlocks,
  customers: (view) => [text(customerText(view) ?? NO_TIMES)],
}

function viewButtons(view: Pick<View, 'incidents' | 'entries'>, turn: Turn): Block[] {
  if (view.incidents.length === 0) return []
  const { context } = turn
  const where = breakdownChoice(view.incidents, turn)
  const share = shareChoice(view, turn)
  return buttons([
    context.button('Timeline', sloCall('review', { ...pointerTo(view), part: 'timeline' })),
    context.button('Postmortem', sloCall('postmortem', pointerTo(view))),
    share && context.button(share.label, share.call),
    where && context.button(where.label, where.call),
  ])
}

export async function partReply(part: TextPart, view: View<Turn>): Promise<Reply> {
  return {
    blocks: [...BLOCKS[part](view), ...(part === 'summary' ? viewButtons(view, view.reader) : [])],
    answer: await reviewJson(part, view),
    thread: { review: view.review.id },
  }
}

/**
 * Answers "what are the actions?" with the channel's, if the thread has no review, or its review has none while others are
 * open. Undefined if the thread's review should answer.
 */
async function channelActions(name: string | undefined, context: Context): Promise<Reply | undefined> {
  const turn = await openReader(context)
  const seen = await threadReview(turn)
  if (!seen) return delegateTo(sloCall('actions', { name }), context)
  if (!context.isInWords || seen.entries.some(({ kind }) => kind === 'action')) return undefined
  if ((await loadChannelActions(turn)).actions.every(({ isDone }) => isDone)) return undefined
  return withParts(await delegateTo(sloCall('actions', { incident: 'all' }), context), premise(NO_ACTIONS))
}

export const review = subcommand({
  about: "An incident's review: its card, summary, timeline, actions, what's missing, a text for customers",
  assistant: { kind: 'read', usage: 'incident=N (with its postmortem)' },
  options: { part: optional(oneOf('part', PARTS), 'What to show'), ...WHICH },
  example: '/slo review summary',
  job: 'Review',
  unnamed(words): Call {
    const typed = words.text.split(/\s+/)
    const others = typed.filter((word) => !isPart(word))
    return sloCall('review', { ...nameAndIncident({ ...words, text: others.join(' ') }), part: typed.find(isPart) })
  },
  answers: [reviewAnswer],
  async run({ part = 'card', ...which }, context, raw): Promise<Reply> {
    const call = sloCall('review', raw)
    if (part === 'times') return delegateTo(sloCall('measure', { ...which, what: 'metrics' }), context)
    if (part === 'card') {
      const turn = await openReader(context)
      const seen = await findReview(which, call, turn)
      const { reply: card, ...standing } = await cardOf(seen, turn)
      const controls = await cardControls(seen, standing, turn)
      return { ...card, blocks: [...card.blocks, ...controls], thread: { review: seen.review.id } }
    }
    const mayMeanChannel = part === 'actions' && which.incident === undefined
    const ofChannel = mayMeanChannel ? await channelActions(which.name, context) : undefined
    return ofChannel ?? partReply(part, await findView(which, call, context))
  },
})
