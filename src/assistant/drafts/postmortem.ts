// Has the language model revise the kept postmortem, and keeps what it writes.

import { sloCall } from '../../core/call.ts'
import { markdownReply } from '../../core/replies/markdown.ts'
import {
  type Block,
  compact,
  heading,
  type Maybe,
  note,
  type Part,
  type Reply,
  ranked,
  text,
} from '../../core/reply.ts'
import { keepingParts, keepVersion, type Version } from '../../features/incidents/postmortem/keep.ts'
import { changesSince, type Kept, loadKept } from '../../features/incidents/postmortem/kept.ts'
import { postmortemCall, type View } from '../../features/incidents/views/view.ts'
import { mentionsPostmortem } from '../../features/incidents/views/write.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { incidentName } from '../../features/record/describe.ts'
import { incidentsOn, threadReview } from '../../features/record/reader.ts'
import { mayOverlap } from '../../features/record/size.ts'
import { listText } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Entry, Incident, Postmortem } from '../../store/record.ts'
import type { Dialogue, Written } from '../dialogue.ts'
import { uncheckedText } from '../model-words.ts'

/** The file says so too, because people pass it on without the chat message. */
const FILE_MARK = "Drafted by a language model from the team's review."
const MARK_LINE = new RegExp(`^${RegExp.escape(FILE_MARK)}.*\\n*`, 'm')

export function fileText(blocks: readonly Block[], written: Pick<Written, 'unchecked'>): string {
  const [title, ...body] = blocks[0]?.kind === 'heading' ? blocks : [heading('Postmortem'), ...blocks]
  const mark = text(compact([FILE_MARK, uncheckedText(written)]).join(' '))
  return `${markdownReply({ blocks: [title as Block, mark, ...body] }).replace(/^#+ /, '# ')}\n`
}

/** The postmortem to revise, and what has changed in the record since, as the model gets them. */
export function revisionText(old: Postmortem, kept: Kept, { reader }: View): string {
  const changes = changesSince(old, kept, reader)
  const since = changes.length > 0 ? ['\nWHAT HAS CHANGED IN THE RECORD SINCE', ...changes] : []
  return ['\nTHE CURRENT POSTMORTEM', old.text.replace(MARK_LINE, '').trim(), ...since].join('\n')
}

export const tooLongToRevise = (view: View): Refusal =>
  new Refusal(
    'too-long',
    "The postmortem is too long for the language model to revise, so I've left it as it is.",
  ).offering([{ label: 'Edit', call: postmortemCall(view, 'edit') }])

/** A revision's unchecked figures, with those that the old version listed as such. Having stood there doesn't back a figure. */
function stillUnchecked(old: Postmortem | undefined, written: Written): string[] {
  const mark = MARK_LINE.exec(old?.text ?? '')?.[0] ?? ''
  const words = markdownReply({ blocks: written.blocks })
  const oldUnchecked = [...mark.matchAll(/[“"](.+?)[”"]/g)].map(([, figure = '']) => figure)
  return [...new Set([...written.unchecked, ...oldUnchecked.filter((figure) => words.includes(figure))])]
}

export interface Drafted {
  readonly written: Written
  readonly dialogue: Dialogue
  /** The version that it revises. */
  readonly old?: Postmortem | undefined
}

function versionOf({ written, dialogue, old }: Drafted, entries: readonly Entry[]): Version {
  const { otherEntries, slos } = dialogue.material.record
  const sources = {
    lines: [...entries, ...otherEntries].flatMap(({ id, kind }) => (kind === 'unsorted' ? [] : id)),
    slos: slos.map(({ id }) => id),
    documents: [...new Set([...dialogue.shownVersions(), ...written.versions])],
    hasSeries: written.hasSeries,
  }
  const words = fileText(written.blocks, { unchecked: stillUnchecked(old, written) })
  return { text: words, isWorded: true, sources, from: old, borrowed: otherEntries }
}

/**
 * Keeps a drafted postmortem as the next version, or asks first.
 * @param isOrderTrusted nobody but members can have had a say in ordering it
 * @param before as it was when the model began. Somebody may have kept another version since.
 */
export async function keepDraft(
  drafted: Drafted,
  isOrderTrusted: boolean,
  before: Kept,
  view: View<Turn>,
): Promise<Reply> {
  const version = versionOf(drafted, before.seen.entries)
  const isTrusted = isOrderTrusted && version.sources.documents.length === 0 && (await drafted.dialogue.isTrusted())
  const kept = { ...(await loadKept(view)), seen: before.seen }
  const isOvertaken = kept.current !== undefined && kept.current.text !== before.current?.text
  return keepVersion(version, kept, view, { isTrusted, isOvertaken, remark: drafted.written.remarks })
}

/** A note and **Join them**, if other reviews have outages of the same time. People may expect the postmortem to cover those too. */
export async function offerToJoin({ review, incidents, reader }: View<Turn>): Promise<Maybe<Part>[]> {
  const [first] = incidents
  if (!first) return []
  const until = Math.max(...incidents.map(({ endsAt }) => endsAt ?? reader.now))
  const near = await incidentsOn(reader, reader.slos, first.startsAt, until)
  const hasTimes = ({ phases }: Incident): boolean => phases.every(({ kind }) => kind === 'timed')
  const overlapsReview = (other: Incident): boolean =>
    incidents.some((own) => hasTimes(own) && mayOverlap(own, other))
  const others = near.filter(
    (each) => each.review !== review.id && each.counts === 'yes' && hasTimes(each) && overlapsReview(each),
  )
  if (others.length === 0) return []
  const names = listText(others.map((each) => incidentName(each, reader)))
  const join = sloCall('join', { incident: [first, ...others].map(({ number }) => number).join(', ') })
  return [
    note(`It isn't the postmortem for ${names}, from the same time but another review.`),
    ranked('extra', reader.context.button('Join them', join)),
  ]
}

/** **Keep it**, for a postmortem that was shown without being kept. */
export function offerToKeep(
  drafted: Drafted,
  view: Pick<View, 'review' | 'entries'> | undefined,
  reader: Turn,
): Promise<Maybe<Part>[]> {
  return keepingParts(versionOf(drafted, view?.entries ?? []), view?.review, reader)
}

const LEAST_HEADINGS = 3

/** **Keep it**, if an answer looks like the postmortem that was asked for. The model is told to order one, but may just write it. */
export async function offerForAnswer(message: string, drafted: Drafted): Promise<Maybe<Part>[]> {
  const headings = drafted.written.blocks.filter(({ kind }) => kind === 'heading')
  if (headings.length < LEAST_HEADINGS || !mentionsPostmortem(message)) return []
  const { reader } = drafted.dialogue.material
  return offerToKeep(drafted, await threadReview(reader), reader)
}
