// Words a change that gives budget back, for whoever may read it: its notice, its request for approval, and the answers to those.

import { reachBeyond, seesSlo } from '../../../core/access/rules.ts'
import { isConfined, viewerOf } from '../../../core/access/viewer.ts'
import { type Choice, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import type { Poster } from '../../../core/platform/adapter.ts'
import { buttons, compact, type Notice, type Reply, text } from '../../../core/reply.ts'
import { anyReaderIn, whoReadsAlong } from '../../../core/schedule/any-reader.ts'
import { postButton } from '../../../core/schedule/jobs.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { listText } from '../../../lib/format/text.ts'
import type { AuditEntry, Decision, Edit } from '../../../store/record.ts'
import { approversText, loadOversight } from '../../record/approvers.ts'
import type { Turn } from '../../record/confirmation.ts'
import { hereOf, openReader, type Reader, sloOf } from '../../record/reader.ts'
import { approvalChoices, undoCall } from '../../record/refs.ts'
import { seenChanges } from '../../reports/audit.ts'
import { AUDITED } from '../../reports/audit-log.ts'
import { changeSentence } from '../../reports/audit-text.ts'
import { findGains, turnsText } from '../../slos/gains.ts'

/** Adds the SLOs as they were before a change to the reader's, so that whoever saw one until now learns that it's forgotten or private. */
function withFormerSlos(entries: readonly AuditEntry[], reader: Reader): Reader {
  const former = (entries as readonly Edit[]).flatMap(({ kind, before, after }) =>
    kind === 'slo' ? (before ?? after ?? []) : [],
  )
  return { ...reader, slos: [...reader.slos, ...former.filter((slo) => seesSlo(reader.viewer, slo))] }
}

/** Whether a reader may learn of an entry of the audit log: it's of an SLO that they see, and from their channel unless they read the workspace. */
function isInSight({ kind, slo, place }: AuditEntry, reader: Reader): boolean {
  const { viewer } = reader
  if (!AUDITED.includes(kind) || (slo !== null && !sloOf({ slo }, reader))) return false
  return place === viewer.place || (viewer.readsWorkspace && reachBeyond(viewer))
}

/** Says what a change gains, such as " With that, there's enough budget to deploy checkout." Empty if it speaks for itself, as a looser target does. */
async function effectText(entries: readonly AuditEntry[], reader: Reader): Promise<string> {
  const gains = await findGains(entries as readonly Edit[], reader)
  const enough = gains.flatMap(({ slo, enoughBy }) => (enoughBy ? slo.name : []))
  const turns = turnsText(gains.filter(({ enoughBy }) => !enoughBy))
  return compact([
    enough.length > 0 && ` With that, there's enough budget to deploy ${listText(enough)}.`,
    turns && ` That ${turns}.`,
    entries.some(({ act }) => act === 'unshare') && ' That makes its SLOs private.',
  ]).join('')
}

/** Such as "@Ben excluded #3 on checkout (2 hours, today 09:00). Reason: the CDN." Empty if the reader may see none of it. */
async function changeText(entries: readonly AuditEntry[], reader: Reader, hasEffect = true): Promise<string> {
  const widened = withFormerSlos(entries, reader)
  const [seen] = await seenChanges([entries.filter((entry) => isInSight(entry, widened))], widened)
  if (!seen) return ''
  return changeSentence(seen, widened) + (hasEffect ? await effectText(seen, reader) : '')
}

/** Says that a change needs approval, what it is, and whose approval. Empty if the reader may see none of it. */
export async function requestText(entries: readonly AuditEntry[], reader: Reader): Promise<string> {
  const [what, { approvers, place }] = await Promise.all([changeText(entries, reader), loadOversight(reader)])
  const isElsewhere = place !== undefined && place !== hereOf(reader.viewer)
  const asked = isElsewhere ? " I've asked in the channel of the workspace's policy." : ''
  const until = `It doesn't count until ${approversText(approvers)} approves it.`
  return what && `This change needs approval: ${what} ${until}${asked}`
}

/** Words a change that waits, was made, or was declined or withdrawn by the person `by`. It doesn't name a withdrawing author, whom not every channel may know. */
async function decisionText({ state, entries }: Decision, by: string, reader: Reader): Promise<string> {
  if (state === 'waiting') return requestText(entries, reader)
  const what = await changeText(entries, reader, state !== 'declined')
  if (state !== 'declined' || !what) return what
  const act = by === entries[0]?.person ? 'Its author has withdrawn' : `${mention(by)} has declined`
  return `${act} this change, so it doesn't count: ${what}`
}

function choicesFor({ state, entries }: Decision): Choice[] {
  const id = entries[0]?.change ?? ''
  if (state === 'waiting') return approvalChoices(id)
  return state === 'made' || state === 'approved' ? [{ label: 'Undo', call: undoCall({ id }) }] : []
}

const HIDDEN = "That's about an SLO that I can't show here."

export async function decisionReply(decision: Decision, turn: Turn): Promise<Reply> {
  const { asker, button } = turn.context
  const words = await decisionText(decision, asker.person, turn)
  const row = words ? choicesFor(decision).map(({ label, call }) => button(label, call)) : []
  const name = sloOf({ slo: decision.entries[0]?.slo ?? null }, turn)?.name ?? ''
  const answer = { type: 'decision', act: decision.state, name } as const
  return { blocks: [text(words || HIDDEN), ...buttons(row)], answer }
}

/** A notice without details for a channel where guests read along. Only a member who presses its button learns what the change is. */
function hiddenBlocks({ state, entries }: Decision, { context: { asker } }: Reader): Notice['blocks'] {
  if (!isConfined(asker) || (state !== 'made' && state !== 'waiting')) return []
  const what = state === 'waiting' ? 'A change needs approval' : 'A team has given itself budget or opened its gate'
  const show = postButton('Show it to me', sloCall('decision', { change: entries[0]?.change }))
  return [text(`${what}. I can't show it here, because ${whoReadsAlong(asker)}.`), ...buttons([show])]
}

/** The notice of a decision for one channel, worded for anybody who reads there. Empty if they may learn nothing of it. */
async function noticeIn(place: string, decision: Decision, context: Context, poster: Poster): Promise<Notice[]> {
  const { workspace, now, person } = context.asker
  const asker = await anyReaderIn({ workspace, place }, { store: await context.store(), poster }, now)
  const there = await openReader({ ...context, asker, thread: {}, channels: undefined })
  const words = await decisionText(decision, person, there)
  const row = choicesFor(decision).map(({ label, call }) => postButton(label, call))
  const blocks = words ? [text(words), ...buttons(row)] : hiddenBlocks(decision, there)
  return blocks.length > 0 ? [{ place, blocks, answer: { type: 'decision' } }] : []
}

/** A notice for each channel that hears of a decision, apart from the one that gets the reply. */
export async function decisionNotices(decision: Decision, context: Context, poster: Poster): Promise<Notice[]> {
  const places = new Set(decision.places)
  places.delete(hereOf(viewerOf(context.asker)))
  return (await Promise.all([...places].map((place) => noticeIn(place, decision, context, poster)))).flat()
}
