// /slo tracker says where a channel's tickets go. Each action then gets a link that opens the tracker's form.

import { z } from 'zod'
import { mayRead } from '../../../core/access/rules.ts'
import { optional } from '../../../core/option.ts'
import { loadMentionReplacer } from '../../../core/people.ts'
import { type Block, code, compact, link, type Reply, type Span, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { ownerNames, ownersOf } from '../../../lib/format/owners.ts'
import type { Change, Entry } from '../../../store/record.ts'
import type { TrackerRow } from '../../../store/schema.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { saveChange } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { incidentLabel } from '../entries/names.ts'
import type { Actions } from './load.ts'
import { readTracker, TRACKER_EXAMPLE, ticketLink } from './tracker-form.ts'

export const trackerAnswer = z.strictObject({ type: z.literal('tracker'), address: z.string().nullable() })
type TrackerAnswer = z.infer<typeof trackerAnswer>

const OFF = 'off'

const address: ValueKind<string> = {
  name: 'address',
  expects: "the address of your tracker's form for a new ticket",
  example: TRACKER_EXAMPLE,
  rest: true,
  read: (given) => (given.toLowerCase() === OFF ? OFF : readTracker(given)),
}

export const loadTracker = async ({ queries, workspace, viewer }: Reader): Promise<TrackerRow | undefined> =>
  (await queries.find('tracker', { workspace, place: viewer.place }))[0]

export const askForTracker = ({ context }: Turn): Block =>
  text("I don't know where your tickets go. Tell me the address, as in ", code(context.typed(TRACKER_EXAMPLE)))

/** The link of each action that has no ticket yet, by the action's id. */
export async function loadTicketLinks(
  tracker: TrackerRow,
  { actions, incidents }: Actions,
  reader: Reader,
): Promise<ReadonlyMap<string, Span>> {
  const lacking = actions.filter((action) => action.ticket === null)
  const [named, reviews] = await Promise.all([
    loadMentionReplacer(
      reader.context.asker,
      lacking.flatMap(({ text, owner }) => [text, owner ?? '']),
    ),
    reader.queries.find('review', {
      workspace: reader.workspace,
      id: lacking.map(({ review }) => review),
      isPrivate: false,
    }),
  ])
  function linkOf(action: Entry): Span | undefined {
    const { owner, due } = action
    const incident = incidentLabel(action, incidents, reader)
    const details = compact([
      owner && `${ownersOf(action).length > 1 ? 'Owners' : 'Owner'}: ${ownerNames(action, named)}`,
      due && `Due: ${due}`,
      incident && `Incident: ${incident.slice(1)}`,
    ])
    const source =
      action.link ??
      reviews.find((each) => each.id === action.review && mayRead(reader.viewer, each))?.link ??
      undefined
    const url = ticketLink(tracker.address, { action: named(action.text), details, link: source })
    return url === undefined ? undefined : { ...link('Create ticket', url), hasNames: true }
  }
  return new Map(lacking.flatMap((action) => compact([linkOf(action)]).map((span) => [action.id, span] as const)))
}

const trackerText = ({ address }: TrackerRow, { context }: Turn): Block =>
  text(
    'Your tickets go to ',
    code(address),
    '. ',
    code(context.typed('/slo actions')),
    ' has a link for each action without one.',
  )

export function trackerConfirmation(change: Change, turn: Turn): Reply<TrackerAnswer> {
  const after = editsOf('tracker', change)[0]?.after
  const block = after ? trackerText(after, turn) : text("I've forgotten your tracker, so actions get no links.")
  return confirmation(change, [block], { type: 'tracker', address: after?.address ?? null }, turn)
}

export const tracker = subcommand({
  about: 'Where your tickets go, so that each action gets a link that opens one',
  assistant: { kind: 'edit' },
  hidden: 'askable',
  changes: true,
  options: {
    address: optional(address, 'On GitHub, GitLab, Gitea, Linear or Jira, or with {title} and {text}. Or off'),
  },
  wording: { order: 'Set the tracker' },
  example: TRACKER_EXAMPLE,
  job: 'Set up',
  verbs: ['tracker'],
  isSetting: true,
  unnamed: ['address'],
  answers: [trackerAnswer],
  async run({ address: given }, context): Promise<Reply<TrackerAnswer>> {
    const turn = await openReader(context)
    const before = (await loadTracker(turn)) ?? null
    if (given === undefined || given === (before?.address ?? OFF)) {
      const block = before ? trackerText(before, turn) : askForTracker(turn)
      return { blocks: [block], answer: { type: 'tracker', address: before?.address ?? null } }
    }
    const { workspace, viewer } = turn
    const after = given === OFF ? null : { workspace, place: viewer.place, address: given, setBy: context.asker.person }
    const summary = after ? `send this channel's tickets to ${given}` : "turn off this channel's links to its tracker"
    return trackerConfirmation(await saveChange({ edits: [{ kind: 'tracker', before, after }], summary }, turn), turn)
  },
})
