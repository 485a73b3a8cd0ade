// Adds lines to a review: /slo note, labelled lines in a thread, and Add to review on a message.

import { type Call, FORWARDED, sloCall, withArguments } from '../../../../core/call.ts'
import { needed, optional } from '../../../../core/option.ts'
import { ranked, withParts } from '../../../../core/parts.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { quoted, Refusal } from '../../../../core/refusal.ts'
import { compact } from '../../../../core/reply.ts'
import { personOf } from '../../../../format/mentions.ts'
import { ACTION_FIELDS, fieldOptions } from '../../../../incidents/fields.ts'
import { freeText, lineKind, NOTE_EXAMPLE, prose } from '../../../../incidents/options.ts'
import { entryFor } from '../../../../incidents/views/failures.ts'
import { beginsWithVerb } from '../../../../values/actions.ts'
import { clockOf } from '../../../../values/asker-zone.ts'
import { dueDay } from '../../../../values/due-day.ts'
import { leadingWords } from '../../../../values/leading.ts'
import { foreignWords } from '../../../../values/outage/vocabulary.ts'
import { readPostmortem } from '../../../../values/postmortem/postmortem.ts'
import { CAUSES, KINDS, kindOfLabel, LINE_KINDS, type LineKind } from '../../../../values/review/kinds.ts'
import { BULLET, type LineToKeep, linesToKeep } from '../../../../values/review/labels.ts'
import { JUST_NOW, meansNow } from '../../../../values/review/words.ts'
import { zoneNamed } from '../../../../values/time-zones.ts'
import { lacksZero } from '../../../../values/timeline/relative.ts'
import { stampsIn } from '../../../../values/timeline/stamps.ts'
import { findTimeline } from '../../../../values/timeline/timeline.ts'
import type { Effect, Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { ValueKind } from '../../../declarations/option.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { actionDetails } from '../../../replies/action-text.ts'
import { WHICH } from '../../slo/edit.ts'
import { distanceTo } from '../../slo/incidents/detection.ts'
import { addedReply, describeOverwrite } from '../editing/save-and-reply.ts'
import {
  asGivenByModel,
  checkTimesAreClear,
  impliedTime,
  isTomorrow,
  lineToDrafts,
  refuseFutureLines,
  timedLine,
  timeOfLine,
} from '../editing/timed-line.ts'
import { type ChosenZone, clockForOptions } from '../editing/zones.ts'
import { keepPaste, keepPostmortem } from '../imports/paste.ts'
import { saveEdits } from '../outages/save-edits.ts'
import { addLine, type Edit, type LineDraft } from '../record/edits.ts'
import { findReview, pointerTo, type Which } from '../record/find.ts'
import { threadReview } from '../record/load.ts'
import { checkNotReadOnly } from '../record/read-only.ts'
import { linesOfKind, type Review } from '../record/review.ts'
import type { SavedReview } from '../record/save.ts'

/** Checks whether a note has exactly one time of day and it falls within an incident. Such a note belongs in the timeline. */
function isDuringIncident(note: string, review: Review, zone: string): boolean {
  const [stamp, other] = stampsIn(note)
  const at = stamp && !other && !stamp.until && !isTomorrow(note) ? timedLine(note, review, zone).at : undefined
  return at !== undefined && review.incidents.some((incident) => incident.clocked && distanceTo(incident, at) === 0)
}

/** Reads the `time` option, which says when one line happened, or when a timeline that counts from "T+0" began. */
const time: ValueKind<string> = {
  ...freeText,
  expects: 'a time such as 14:22',
  question: 'When was that?',
  leading: (text) =>
    leadingWords(
      text,
      (words) => meansNow(words) || stampsIn(words).some(({ from, to }) => to - from === words.length),
    ),
  answer: ({ text, asks }) => {
    const [stamp, other] = stampsIn(text)
    if (!stamp && meansNow(text)) return 'now'
    if (!stamp || other || asks) return undefined
    const isOnlyTime = foreignWords(text.replace(/\bT\d?\b/i, '').replace(JUST_NOW, '')).length === 0
    return isOnlyTime ? text.slice(stamp.from, stamp.to) : undefined
  },
}

/** A question quotes this many characters of a text. */
const LONGEST_QUOTE = 600

export const noteSubcommand = subcommand({
  about: "Add a cause, an action, a lesson or a timeline to an incident's review",
  traits: { correctsReview: true, changesOnlyLines: true, addsLine: true },
  forModel: 'proposal',
  changes: true,
  stakes: 'adds',
  options: {
    text: needed(prose, 'Such as "cause: the disk filled up" or "14:22 rollback started"', 'What should I keep?'),
    kind: optional(lineKind, 'What it is. Its text is then kept as it stands'),
    time: optional(time, 'When it happened, such as 14:22 or "now"'),
    ...fieldOptions(ACTION_FIELDS),
    ...WHICH,
  },
  example: NOTE_EXAMPLE,
  async effect({ text, kind, time, owner, due: day, ticket }, context, { incident, name }): Promise<Effect> {
    const clock = await clockOf(context)
    const due = day ? dueDay(day, clock) : null
    const details = compact([
      time && `time: ${time}`,
      actionDetails({ text, owner: owner ?? null, due, ticket: ticket ?? null, done: 0 }, clock, 'due'),
      incident && `incident: ${incident}`,
      name && `on ${name}`,
    ]).join(', ')
    const line = quoted(text, LONGEST_QUOTE)
    const phrase = kind === 'timeline' && text.includes('\n') ? 'a timeline' : kind && KINDS[kind].phrase
    const what = phrase ? `keep ${line} as ${phrase}` : `add this to the review: ${line}`
    const question = `Should I ${what}${details && ` (${details})`}?`
    return { question, ...(text.length > LONGEST_QUOTE && { isSummary: true }) }
  },
  async overwrites({ text, kind, time, ...which }, context, raw): Promise<Overwrite | undefined> {
    const replacing = splitIntoLines({ text, kind, time }).filter((line) => line.replaces || line.kind === 'title')
    if (replacing.length === 0) return undefined
    const call = sloCall('note', raw)
    const review = await findReview(which, context, call)
    return describeOverwrite(
      review,
      replacing.map((line) => replacement(line, review) ?? addLine(line)),
      call,
    )
  },
  async run({ text, kind, time, owner: who, due: day, ticket, ...which }, context, raw): Promise<Reply> {
    const action = omitUndefined({
      owner: who || undefined,
      ticket: ticket || undefined,
      due: day && dueDay(day, await clockOf(context)),
    })
    if (kind && kind !== 'action' && Object.values(action).some(Boolean))
      throw new Refusal('no-line', 'Only an action has an owner, a due day and a ticket.', NOTE_EXAMPLE)
    const isLabelled = linesToKeep(text).some((line) => line.kind === 'action' && !line.isLoose)
    const given = {
      text,
      kind: kind ?? ((who ?? day ?? ticket) && !isLabelled ? 'action' : undefined),
      time,
      ...action,
    }
    const asker = raw.wording === FORWARDED ? { ...context.asker, forwarded: text } : context.asker
    return keepText(given, which, { ...context, asker }, sloCall('note', raw))
  },
})

interface TextToKeep extends Pick<LineDraft, 'author' | 'link' | 'owner' | 'due' | 'ticket'> {
  readonly text: string
  readonly kind: LineKind | undefined
  readonly time: string | undefined
}

/**
 * Finds the actions after a label that lacks its colon, such as "Okay, todos! …" or "one task for me, …". In "Create a
 * task, …" the first words aren't a label but part of the action.
 */
const actionsAfterLeadIn = (text: string): readonly LineToKeep[] =>
  [...text.matchAll(/[,!] /g)]
    .slice(0, 2)
    .map(({ index }) => linesToKeep(`${text.slice(0, index)}:${text.slice(index + 1)}`))
    .find((lines) => lines[0] && lines.every(({ kind, isLoose }) => kind === 'action' && !isLoose)) ?? []

/** Splits the text into lines to keep. If no kind is given, the labels in the text decide each line's kind. */
function splitIntoLines({ text, kind, time }: TextToKeep): readonly LineToKeep[] {
  const labelled = kind === 'action' && !beginsWithVerb(text) ? actionsAfterLeadIn(text) : kind ? [] : linesToKeep(text)
  if (labelled.length > 0) return labelled
  const defaultKind = kind ?? (time !== undefined || stampsIn(text)[0]?.from === 0 ? 'timeline' : 'note')
  const lines = text.split('\n').filter((each) => each.trim() !== '')
  // A list's heading isn't one of its items. But "Affected regions:" says something, so it stays.
  const [first = '', second = ''] = lines
  const isHeading =
    first.endsWith(':') && BULLET.test(second) && (defaultKind === 'action' || first.split(/\W+/).some(kindOfLabel))
  const parts = isHeading ? lines.slice(1) : lines
  const isList = defaultKind === 'action' || parts.every((each) => BULLET.test(each) || stampsIn(each)[0]?.from === 0)
  return isList && lines[1]
    ? parts.map((each) => ({ kind: defaultKind, text: each.replace(BULLET, '') }))
    : [{ kind: defaultKind, text: parts.join(text.includes('```') ? '\n' : ' ') }]
}

/** Picks the clock for reading a single line's time. If the bot has to ask for the zone, the answer comes back in `time`. */
async function clockForLines(
  lines: readonly LineToKeep[],
  time: string | undefined,
  call: Call,
  review: Review,
  context: Context,
): Promise<ChosenZone> {
  const [only, ...others] = lines
  const [stamp] = only?.kind === 'timeline' && others.length === 0 ? stampsIn(only.text) : []
  const timeInText = stamp && only?.text.slice(stamp.from, stamp.to)
  const answeredZone = timeInText && time?.startsWith(`${timeInText} `) && zoneNamed(time.slice(timeInText.length + 1))
  if (answeredZone) return { clock: { now: review.clock.now, zone: answeredZone }, remark: '' }
  // A line spends no budget, so it's kept even if nobody has set a zone.
  if (review.clock.isAssumed) return { clock: review.clock, remark: '' }
  return clockForOptions(['time'], withArguments(call, { time: time ?? timeInText }), review, context)
}

/** The edit for a line that says that it replaces the last one of its kind. */
function replacement({ replaces, kind, text }: LineToKeep, review: Review, isWorded = false): Edit | undefined {
  const old = replaces ? linesOfKind(review, kind).at(-1) : undefined
  return old && { op: 'change-line', id: old.id, set: { text, isWorded: isWorded ? 1 : null } }
}

/** Adds a text to the review. If it isn't clear which incident is meant, it offers `call` for each one. */
export async function keepText(given: TextToKeep, which: Which, context: Context, call: Call): Promise<Reply> {
  const { text: typed, kind, time, ...more } = given
  const wording = call.raw.wording === FORWARDED ? undefined : call.raw.wording
  const author = more.author ?? (wording && personOf(wording) ? wording : undefined)
  const mayBePasted = wording !== 'model' && author === more.author && (!kind || kind === 'timeline')
  const postmortem = mayBePasted ? readPostmortem(typed) : undefined
  if (postmortem?.timeline) return keepPostmortem(postmortem, findTimeline(typed)?.request ?? '', which, context)
  const lines = splitIntoLines(given)
  const isTimeline = kind
    ? kind === 'timeline'
    : linesToKeep(typed).every((line) => line.kind === 'timeline') && !typed.includes('\ntimeline: ')
  if (isTimeline && lacksZero(typed) && time === undefined)
    throw new Refusal(
      'bad-when',
      'When was T? Tell me its time, such as 14:02.',
      '/slo note timeline: 14:22 rollback started',
      [],
      'time',
    )
  const pasted = lacksZero(typed) ? `T0 = ${time}\n${typed}` : typed
  const layout = mayBePasted && isTimeline ? findTimeline(pasted) : undefined
  if (layout) return keepPaste(layout, pasted, which, context)
  const review = await findReview(which, context, call)
  if (call.form === 'added') await checkNotReadOnly(review, context)
  const { zone } = await clockOf(context)
  const { clock, remark } = await clockForLines(lines, time, call, review, context)
  const timed = lines.filter((line) => line.kind === 'timeline').map((line) => line.text)
  checkTimesAreClear([time, ...timed], call, { ...review, clock })
  const at = time === undefined ? undefined : timeOfLine(time, { ...review, clock }, zone)
  const source = { link: more.link ?? (await context.asker.link?.()), author }
  // A review takes its zone from the first line that has one, so store the review's zone and not the writer's.
  const reviewZone = clock !== review.clock && { zone: review.clock.zone }
  // A model's line may come with others under one Yes, where a question for its time would go unanswered and lose it.
  const isTimeless = (line: LineToKeep): boolean =>
    wording !== undefined && line.kind === 'timeline' && !(at ?? impliedTime(line, review) ?? stampsIn(line.text)[0])
  const editsForLine = (given: LineToKeep): Edit[] => {
    const reworded = replacement(given, review, wording === 'model')
    if (reworded) return [reworded]
    const isEvent = given.kind === 'note' && !kind && isDuringIncident(given.text, review, zone)
    const line: LineToKeep = { ...given, kind: isEvent ? 'timeline' : isTimeless(given) ? 'note' : given.kind }
    const actionFields =
      line.kind === 'action' && omitUndefined({ owner: more.owner, due: more.due, ticket: more.ticket })
    const drafts = lineToDrafts(line, { ...review, clock }, context, at ?? impliedTime(line, review), zone)
    return asGivenByModel(drafts, line.text, wording).map((draft) =>
      addLine({ ...draft, ...source, ...actionFields, ...reviewZone }),
    )
  }
  const edits = lines.flatMap(editsForLine)
  refuseFutureLines(edits, review)
  const saved = await saveEdits(review, edits, context)
  const timeless = lines.some(isTimeless) && 'A line without a time is a note, and not in the timeline.'
  return receiptForLines(saved, compact([remark, timeless]).join(' '), context)
}

/** The receipt for new lines, with a button that completes an action or confirms a quote. A new cause sets the thread's term. */
function receiptForLines(saved: SavedReview, remark: string, context: Context): Reply {
  const { review, lines } = saved
  const cause = lines.findLast((line) => CAUSES.includes(line.kind))
  const entry = cause && entryFor(cause.text, context)
  const term = cause && { term: { ids: entry ? [entry.id] : [], shown: [], isGuess: true as const } }
  const assign = lines.some((line) => line.kind === 'action' && !(line.owner && line.due))
    ? context.button('Set owner and due day', sloCall('record', { ...pointerTo(review), part: 'owners' }))
    : undefined
  const quote = lines.findLast(({ kind, author }) => author && (kind === 'cause' || kind === 'fix'))
  const confirm =
    quote &&
    context.answerButton(
      `It's ${KINDS[quote.kind].phrase}`,
      sloCall('line', { line: `id${quote.id}`, kind: quote.kind }),
    )
  return addedReply(saved, context, { remark, thread: term, next: assign ?? confirm })
}

export const keepUnsorted = subcommand({
  about: "Keep a statement whose kind isn't clear, for this thread only",
  traits: { changesOnlyLines: true, addsUnsortedLine: true },
  hidden: 'plumbing',
  changes: true,
  stakes: 'adds',
  options: { text: needed(prose, 'The statement'), kinds: needed(freeText, 'The kinds that it most likely is') },
  effect: ({ text }): Effect => ({ question: `Should I keep ${quoted(text, LONGEST_QUOTE)} as an unsorted note?` }),
  async run({ text, kinds }, context): Promise<Reply> {
    const saved = await saveEdits(await threadReview(context), [addLine({ kind: 'unsorted', text })], context)
    const likely = kinds.split(' ').flatMap((name) => LINE_KINDS.find((kind) => kind === name) ?? [])
    // The buttons point at the note, so that its words are gone once it's deleted.
    const note = saved.lines.find(({ kind }) => kind === 'unsorted')
    const row = likely.map(
      (kind) =>
        note && context.answerButton(`It's ${KINDS[kind].phrase}`, sloCall('line', { line: `id${note.id}`, kind })),
    )
    return withParts(addedReply(saved, context), ranked('first', ...row))
  },
})
