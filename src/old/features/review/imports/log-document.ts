// Log as incident: a form with the times that a stored document seems to give. Nothing is counted until somebody submits it.

import { defined, sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { compact, type Field } from '../../../../core/reply.ts'
import type { Document } from '../../../../documents/document.ts'
import { withFrontMatter } from '../../../../documents/front-matter.ts'
import { loadDocument, VERSIONS } from '../../../../documents/stored.ts'
import { clean } from '../../../../format/text.ts'
import { freeText } from '../../../../incidents/options.ts'
import { WHOLE_LEDGER } from '../../../../slos/options.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { printImpact } from '../../../../values/outage/print.ts'
import { LONGEST_POSTMORTEM, type Postmortem, readPostmortem } from '../../../../values/postmortem/postmortem.ts'
import { statedShare } from '../../../../values/postmortem/stated-share.ts'
import { DAY_MS, dateTimeText } from '../../../../values/time.ts'
import { readLayout } from '../../../../values/timeline/layout.ts'
import { readTimeline } from '../../../../values/timeline/timeline.ts'
import { namesDay, valuesIn } from '../../../../values/values.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { isLoggableTime } from '../../slo/incident-time.ts'
import { logFirst, logOnce } from '../editing/log-review.ts'
import { hasOwnReview } from '../record/find.ts'
import { loadReview } from '../record/load.ts'
import { NO_SUBJECT } from '../record/review.ts'
import { minutesText } from '../record/time-text.ts'
import { savePostmortemLines } from './paste.ts'
import { hasOtherTitle } from './postmortem-checks.ts'

const EXAMPLE = '2025-03-12 14:02-14:49 UTC'
/** A document with more outages than this is a list of incidents, and not the postmortem of one. */
const MOST_OUTAGES = 4

/** The likeliest times, as people would type them. Without a year they aren't worth offering, since it's easy to overlook. */
function foundTimes(row: Document, postmortem: Postmortem, clock: Clock): { when: string; about: string } {
  const unknown = { when: row.date ?? '', about: "I can't tell when it was down, so add its day and its times." }
  const noon = row.date ? Temporal.PlainDateTime.from(`${row.date}T12:00`).toZonedDateTime(clock.zone) : undefined
  const setting = { ...clock, now: noon?.add({ months: 1 }).toInstant() ?? clock.now, near: noon?.epochMilliseconds }
  const timeline = readTimeline(readLayout(postmortem.timeline), setting)
  if (!timeline) return unknown
  const { zone, unsettled } = timeline
  const stretches =
    unsettled?.map(({ from, to, choices }) => ({ from, to: to ?? choices?.[0]?.at ?? from })) ?? timeline.stretches
  // A mistyped year in the timeline is as easy to overlook.
  const isFarOff = (at: number): boolean => Math.abs(at - (noon?.epochMilliseconds ?? at)) > 60 * DAY_MS
  if (stretches.some(({ from, to }) => to <= from || isFarOff(from))) return unknown
  if (stretches.length === 0 || stretches.length > MOST_OUTAGES) return unknown
  const when = stretches
    .map(({ from, to }) => `${dateTimeText(from, zone)} to ${dateTimeText(to, zone)} ${zone}`)
    .join('; ')
  if (!noon && !postmortem.timeline.includes(when.slice(0, 4))) return unknown
  const length = stretches.reduce((sum, { from, to }) => sum + to - from, 0)
  return { when, about: `It looks like ${minutesText(length)}. That's my guess, so check the times and their zone.` }
}

async function formReply(row: Document, postmortem: Postmortem, version: string, context: Context): Promise<Reply> {
  const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
  if (row.date && !isLoggableTime(Date.parse(row.date), clock.now.epochMilliseconds))
    throw new Refusal('over-limit', 'I only log incidents of the last five years, but a search finds this one anyway.')
  const { when, about } = foundTimes(row, postmortem, clock)
  const share = printImpact(statedShare(postmortem.passages, clock) ?? {})
  const name = slos.length === 1 ? slos[0]?.name : undefined
  const fields = compact<Field>([
    { name: 'name', label: 'Service', placeholder: slos[0]?.name ?? 'checkout', ...defined({ value: name }) },
    slos.length === 0 && { name: 'target', label: 'Its SLO', placeholder: '99.9' },
    { name: 'when', label: 'When it was down', placeholder: EXAMPLE, ...defined({ value: when }) },
    {
      name: 'share',
      label: 'Share, if not everybody was hit',
      placeholder: '30% of requests',
      optional: true,
      ...defined({ value: share }),
    },
  ])
  const block = context.form(
    'Log as incident',
    `${quoted(row.title)}. ${about}`,
    fields,
    sloCall('log-document', { version }),
  )
  return { private: true, blocks: [block], answer: { type: 'review-form' } }
}

/** Anywhere else, times without a day are today's, and a date without a year is the last one. */
const hasFullDate = (when: string): boolean =>
  valuesIn(when).some((value) => namesDay(value) && /\d{4}/.test(value.text))

export const logDocument = subcommand({
  about: 'Log the incident that a stored document is about',
  hidden: 'plumbing',
  changes: true,
  options: {
    version: VERSIONS,
    name: optional(freeText, 'Which SLO'),
    target: optional(freeText, 'Its target, if no SLO is saved'),
    when: optional(freeText, 'When it was down'),
    share: optional(freeText, 'The share that it hit'),
  },
  async run({ version, ...given }, context): Promise<Reply> {
    const row = await loadDocument(version, context)
    const read = readPostmortem(
      row.text.length > LONGEST_POSTMORTEM ? '' : clean(withFrontMatter(row.frontMatter, row.text)),
      true,
    ) as Postmortem
    if (given.when === undefined) return formReply(row, read, version, context)
    if (!given.when.split(';').every(hasFullDate))
      throw new Refusal('bad-when', `Give its date with the year, such as ${EXAMPLE}.`, '/nines documents', [], 'when')

    // The thread may be about another incident.
    const apart = { ...context, thread: {}, subjectWrite: () => undefined }
    const values = defined({ ...given, severity: read.severity?.text, lead: read.lead?.text })
    const reply = await (given.target
      ? logFirst.call(values, apart)
      : logOnce.call({ ...values, after: WHOLE_LEDGER }, apart))
    const review = await loadReview(reply.thread?.subject ?? NO_SUBJECT, apart)
    const lines = read.lines.filter(({ kind }) => kind !== 'title')
    const postmortem = { ...read, kept: version, lines: [{ kind: 'title' as const, text: row.title }, ...lines] }
    if (!hasOtherTitle(review, postmortem)) await savePostmortemLines(postmortem, review, apart)
    return hasOwnReview(context) ? { ...reply, thread: { undo: reply.thread?.undo } } : reply
  },
})
