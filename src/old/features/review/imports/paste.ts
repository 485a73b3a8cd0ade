// Keeps a pasted timeline with the review that it belongs to. If that review has no outage yet, the timeline gives it one.

import { sloCall } from '../../../../core/call.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { withStore } from '../../../../core/with-store.ts'
import { storedHere } from '../../../../documents/stored.ts'
import type { Ms } from '../../../../store/schema.ts'
import type { Postmortem } from '../../../../values/postmortem/postmortem.ts'
import { linesToKeep } from '../../../../values/review/labels.ts'
import { repeatsLine } from '../../../../values/review/quoting.ts'
import { severityIn } from '../../../../values/severity.ts'
import type { TimedLine } from '../../../../values/timeline/instants.ts'
import { type Layout, readLayout } from '../../../../values/timeline/layout.ts'
import { roleOf } from '../../../../values/timeline/roles.ts'
import { stampsIn } from '../../../../values/timeline/stamps.ts'
import type { Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { addedReply } from '../editing/save-and-reply.ts'
import { lineToDrafts, timelineDraft } from '../editing/timed-line.ts'
import { saveEdits } from '../outages/save-edits.ts'
import { addLine, applyEdits, type Edit, type LineDraft, LONGEST_LINE } from '../record/edits.ts'
import { findReview, NEW, type Which } from '../record/find.ts'
import { overwrittenValues } from '../record/overwritten.ts'
import { documentLink, type Review, unloggedIncidents } from '../record/review.ts'
import type { SavedReview } from '../record/save.ts'
import { isSameMinute } from '../timeline/events.ts'
import { findingDrafts } from './paste-findings.ts'
import { askAboutPaste, type Kept, pastedLinesReply, pasteReply, skippedText } from './paste-reply.ts'
import { type Extras, type Paste, type Plan, planPaste } from './paste-times.ts'
import { stretchEdits } from './stretches.ts'

/** Splits a text that is too long for one line into several, so that nothing of a paste is lost. */
const inParts = (draft: LineDraft): LineDraft[] =>
  draft.text.length <= LONGEST_LINE
    ? [draft]
    : (draft.text.match(PART) ?? []).map((text, at) => ({ ...draft, text: text.trim(), ...(at > 0 && { role: null }) }))
const PART = new RegExp(`.{1,${LONGEST_LINE - 1}}(?:[.!?] |$)|.{1,${LONGEST_LINE - 1}} |.{1,${LONGEST_LINE}}`, 'gs')

/** Ties a postmortem's stored document to its review, so that a search finds the two as one. */
async function linkDocument({ kept }: Postmortem, review: Review, context: Context): Promise<void> {
  if (kept === undefined) return
  const [id = ''] = kept.split('.')
  const link = documentLink(review)
  await withStore(context, ({ documents }) => documents.link(storedHere(context.asker), id, link))
}

/** Saves all of a postmortem's lines but its timeline. */
export async function savePostmortemLines(
  postmortem: Postmortem,
  review: Review,
  context: Context,
): Promise<SavedReview> {
  const endedAt = postmortem.kept && review.incidents.at(-1)?.endsAt
  const then = endedAt ? asOf(review, endedAt, review.clock.zone) : review
  const drafts = postmortem.lines.flatMap((line) => lineToDrafts(line, then, context)).flatMap(inParts)
  const saved = await saveEdits(review, drafts.map(addLine), context)
  await linkDocument(postmortem, saved.review, context)
  return saved
}

/** "By Friday" in an old postmortem is the Friday after its incident. */
const asOf = (review: Review, at: Ms, zone: string): Review => ({
  ...review,
  clock: { zone, now: Temporal.Instant.fromEpochMilliseconds(at) },
})

/**
 * Saves a whole postmortem with its review, and answers `request` in the same reply. If the postmortem has no readable
 * timeline, only its other lines are saved.
 */
export async function keepPostmortem(
  postmortem: Postmortem,
  request: string,
  which: Which,
  context: Context,
  secondPassFrom?: Ms,
): Promise<Reply> {
  const layout = readLayout(postmortem.timeline)
  const names = postmortem.lines.find(({ kind }) => kind === 'title')?.text ?? ''
  if (layout.entries.length > 1 || layout.entries[0]?.stamp.until)
    return keepPaste({ ...layout, request }, `${names}\n${postmortem.timeline}`, which, context, {
      postmortem,
      secondPassFrom,
    })
  const review = await findReview({ incident: NEW, ...omitUndefined(which) }, context, sloCall('note'))
  const saved = await savePostmortemLines(postmortem, review, context)
  const next = review.incidents.length > 0 ? '' : ' It has no timeline that I can read, so tell me when it was down.'
  return addedReply(saved, context, { remark: `${skippedText(postmortem.skipped)}${next}`.trim() })
}

/** Builds the lines to save from a paste: its timeline, and its labelled lines or the postmortem's other lines. */
function draftsFromPaste(
  { pasted, postmortem, stated }: Paste,
  { before, timeline, fixed, edges }: Plan,
  context: Context,
): LineDraft[] {
  // An earlier call of the message may have kept a line as its fix, say. And its outage already says when T0 was.
  const isKnown = ({ at, text }: TimedLine): boolean =>
    before.lines.some((line) => line.happenedAt && isSameMinute(line.happenedAt, at) && repeatsLine(line.text, text)) ||
    (/\bT0\b/.test(text) && timeline.lines.filter((line) => line.at === at).length > 1)
  const drafts = timeline.lines
    .filter((line) => !(stated && isKnown(line)))
    .map((line) => {
      const isOtherEdge = fixed.length > 0 && (line.role === 'start' || line.role === 'end') && !edges.includes(line.at)
      return timelineDraft(line, timeline.zone, isOtherEdge ? roleOf(line.text) : (line.role ?? null))
    })
  const labelled = pasted
    .split('\n')
    .filter((line) => stampsIn(line).length === 0)
    .flatMap(linesToKeep)
    .filter(({ kind }) => kind !== 'timeline')
  const then = postmortem ? asOf(before, timeline.lines.at(-1)?.at ?? 0, timeline.zone) : before
  const others = (postmortem?.lines ?? labelled).flatMap((line) => lineToDrafts(line, then, context))
  return [...drafts, ...others].flatMap(inParts)
}

/** Adds a paste's lines. If a model has just kept one of them without its time, as the fix for example, that one gets the time. */
function lineEdits(drafts: readonly LineDraft[], { stated }: Paste, { lines, clock }: Review): Edit[] {
  // While an outage runs, a line without a time gets that of its message.
  const untimed = lines.filter(
    ({ kind, happenedAt }) => stated && kind !== 'action' && [null, clock.now.epochMilliseconds].includes(happenedAt),
  )
  return drafts.map((draft) => {
    const { text, happenedAt } = draft
    const kept = untimed.find((line) => repeatsLine(line.text, text))
    if (!kept || !happenedAt) return addLine(draft)
    const hasOneTime = drafts.filter((other) => repeatsLine(kept.text, other.text)).length === 1
    return hasOneTime ? { op: 'change-line', id: kept.id, set: { happenedAt } } : addLine(draft)
  })
}

/** The review's fields that a paste fills. It only sets the severity and the lead if it also gives the review an outage. */
function filledFields(
  { layout, postmortem, ...names }: Paste,
  { before, apart, doubt, story }: Plan,
): Omit<Kept, 'saved' | 'found'> {
  const { severity, lead: led } = ((apart.length > 0 || doubt) && postmortem) || {}
  const named = apart.length > 0 && !postmortem && !layout.isProse ? severityIn(story) : undefined
  const service = before.slo || before.service ? undefined : names.service
  const lead = apart.length > 0 || doubt ? (names.lead ?? led?.text) : undefined
  const skipped = postmortem?.skipped.filter((each) => each !== severity?.label && each !== led?.label) ?? []
  return { severity: severity?.text ?? named, named, lead, service, skipped: postmortem?.kept ? [] : skipped }
}

/** What a paste would take the place of: the thread's unlogged review, or an outage that has no times of day. */
export async function overwriteByPaste(paste: Paste, context: Context): Promise<Overwrite | undefined> {
  const { current, before, further, timeline } = await planPaste(paste, context)
  if (before.key.review === current.key.review) {
    const after = applyEdits(before, stretchEdits(before, further, timeline.zone))
    return { values: overwrittenValues(before, after), question: "Should I replace the outage with that timeline's?" }
  }
  if (unloggedIncidents(current).length === 0) return undefined
  const question = 'That timeline is of another incident. Should this thread go on with that one?'
  return { values: overwrittenValues(current, undefined), question }
}

/** Saves a pasted timeline with its review, and replies with the outage's times or with a question about them. */
export async function keepPaste(
  layout: Layout,
  pasted: string,
  which: Which,
  context: Context,
  extras: Extras = {},
): Promise<Reply> {
  const paste = { ...extras, layout, pasted, which }
  const plan = await planPaste(paste, context)
  const { before, timeline, further, checked, isOnItsClock } = plan
  const link = await context.asker.link?.()
  const written = draftsFromPaste(paste, plan, context)
  const found = findingDrafts(paste, plan, written, context).flatMap(inParts)
  const drafts = [...written, ...found].map((draft) => ({ ...draft, link }))
  const fields = filledFields(paste, plan)
  const { severity, lead, service } = fields
  const saved = await saveEdits(
    isOnItsClock ? { ...before, subject: { ...before.subject, zone: timeline.zone } } : before,
    [
      ...lineEdits(drafts, paste, before),
      ...stretchEdits(before, further, timeline.zone, omitUndefined({ severity, lead }), checked?.share),
      ...(service ? [{ op: 'set', set: { service } } as const] : []),
    ],
    context,
  )
  if (paste.postmortem) await linkDocument(paste.postmortem, saved.review, context)
  const kept = { ...fields, saved, found }
  if (plan.isAsked) return askAboutPaste(paste, plan, kept, context)
  const addsOnlyLines = paste.stated && further.length === 0
  return addsOnlyLines ? pastedLinesReply(plan, kept, context) : pasteReply(paste, plan, kept, context)
}
