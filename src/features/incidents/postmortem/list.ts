// /slo postmortems: every text that a channel keeps, also the second one of a joined review and those whose incident is gone.

import { z } from 'zod'
import { type Call, sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { bold, buttons, note, type Reply, type Row, rows, spans, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText, oneLine, shortened } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident, Postmortem } from '../../../store/record.ts'
import { count } from '../../../values/simple-kinds.ts'
import { isoText } from '../../../values/time-text.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentName } from '../../record/describe.ts'
import { findIncidents, openReader } from '../../record/reader.ts'
import { deleted } from '../../record/rows.ts'
import { words } from '../../slos/options.ts'
import { loadWithoutIncident } from '../entries/without-incident.ts'
import { readIncidentList } from '../typed.ts'
import { MODEL_WROTE_IT, markdownOf } from '../views/postmortem.ts'
import { fullDateText } from '../views/story.ts'
import { postmortemConfirmation } from './keep.ts'
import { loadOwnPostmortems } from './kept.ts'

const keptAnswer = z.strictObject({
  type: z.literal('kept-postmortems'),
  postmortems: z.array(z.strictObject({ title: z.string(), saved: z.string() })),
  /** Of the one that was opened. */
  markdown: z.string().optional(),
})
type KeptReply = Reply<z.infer<typeof keptAnswer>>

const PAGE_SIZE = 10
const LONGEST_TITLE = 80
const VERSION = words('postmortem', 'the id of a postmortem')

/** A new text keeps its row's id, so a button also says which text it was for. */
const versionOf = ({ id, writtenAt }: Postmortem): string => `${id}.${writtenAt}`

function titleOf(row: Postmortem): string {
  const [first = ''] = row.text.trim().split('\n', 1)
  return shortened(oneLine(first.replace(/^#+ /, '')), LONGEST_TITLE)
}

const jsonOf = (row: Postmortem) => ({ title: titleOf(row), saved: isoText(row.writtenAt) })

async function findVersion(version: string, turn: Turn): Promise<Postmortem> {
  const kept = (await loadOwnPostmortems(turn)).find((row) => versionOf(row) === version)
  if (kept) return kept
  throw new Refusal('changed-since', 'That text has been replaced or dropped since.', '/slo postmortems')
}

async function textReply(row: Postmortem, turn: Turn): Promise<KeptReply> {
  const { context, clock } = turn
  const markdown = await markdownOf(row, turn)
  const drop =
    !context.asker.readOnly && context.button('Drop it', sloCall('drop-postmortem', { version: versionOf(row) }))
  const reply: KeptReply = {
    blocks: [
      text(bold(titleOf(row)), `, saved on ${fullDateText(row.writtenAt, clock.zone)}.`),
      { kind: 'file', name: 'postmortem.md', text: markdown },
      ...buttons([drop]),
    ],
    answer: { type: 'kept-postmortems', postmortems: [jsonOf(row)], markdown },
    remembered: '(A postmortem that this channel keeps.)',
  }
  return withParts(reply, note(row.isWorded && MODEL_WROTE_IT))
}

function rowOf(row: Postmortem, incidents: readonly Incident[], turn: Turn): Row {
  const names = incidents.filter(({ review }) => review === row.review).map((each) => incidentName(each, turn))
  const day = fullDateText(row.writtenAt, turn.clock.zone)
  return {
    text: spans(titleOf(row)),
    note: spans(`${listText(names) || 'Without an incident'}, saved on ${day}`),
    buttons: [turn.context.button('Open', sloCall('postmortems', { version: versionOf(row) }))],
  }
}

async function listReply(page: number, turn: Turn): Promise<KeptReply> {
  const all = await loadOwnPostmortems(turn)
  const shown = all.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE)
  const hasStrayEntries = (await loadWithoutIncident(turn)).length > 0
  const strayEntries =
    hasStrayEntries && turn.context.button('Entries without an incident', sloCall('lines-without-incident'))
  const answer = { type: 'kept-postmortems' as const, postmortems: shown.map(jsonOf) }
  if (shown.length === 0) {
    const words = "I have no kept postmortem to show here. /slo postmortem makes one from a review's entries."
    return { blocks: [text(words), ...buttons([strayEntries])], answer }
  }
  const incidents = await findIncidents(turn, { review: shown.map(({ review }) => review) })
  const hasMore = all.length > page * PAGE_SIZE
  const older = hasMore && turn.context.button('Older ones', sloCall('postmortems', { page: `${page + 1}` }))
  return {
    blocks: [
      text(bold(`This channel keeps ${plural(all.length, 'postmortem')}.`)),
      rows(shown.map((row) => rowOf(row, incidents, turn))),
      ...buttons([older, strayEntries]),
    ],
    answer,
  }
}

export const postmortems = subcommand({
  about: 'The postmortems that this channel keeps',
  hidden: 'askable',
  options: {},
  plumbing: {
    page: optional(count('page', 1, 10_000, '/slo postmortems'), 'Which page of a long list'),
    version: optional(VERSION, 'The text to open'),
  },
  // Only the list of incidents takes a name or a period, and it has the dated documents too.
  unnamed: (words): Call => (words.text ? readIncidentList(words) : sloCall('postmortems')),
  answers: [keptAnswer],
  async run({ page = 1, version }, context): Promise<Reply> {
    const turn = await openReader(context)
    return version ? textReply(await findVersion(version, turn), turn) : listReply(page, turn)
  },
})

export const dropPostmortem = subcommand({
  about: 'Drop a kept postmortem',
  hidden: 'plumbing',
  changes: true,
  options: { version: needed(VERSION, 'Which text') },
  async run({ version }, context): Promise<Reply> {
    const turn = await openReader(context)
    const edits = [deleted('postmortem', await findVersion(version, turn))]
    return postmortemConfirmation(await saveChange({ edits, summary: "drop the postmortem's kept text" }, turn), turn)
  },
})
