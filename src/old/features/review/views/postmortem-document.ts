import { breakdownSpans } from '../../../../burns/breakdown-text.ts'
import { type Block, bold, heading, type Span, spans, text } from '../../../../core/reply.ts'
import { plural } from '../../../../format/numbers.ts'
import { listText, oneLine, withStop } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { timeBeside } from '../../../../incidents/instants.ts'
import type { ReviewLine } from '../../../../store/schema.ts'
import {
  CAUSES,
  KINDS,
  LESSONS,
  type LineKind,
  lineTitle,
  NOTES,
  REMEDIES,
  SUSPECTS,
} from '../../../../values/review/kinds.ts'
import { clockText } from '../../../../values/time-text.ts'
import { conditionText } from '../../slo/condition.ts'
import { tookText } from '../../slo/incident.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { hasStatedShare } from '../../slo/seen.ts'
import { knownCosts } from '../cost/cost.ts'
import { costItems, objectiveText, sharesText } from '../cost/cost-text.ts'
import { firstPage } from '../cost/impact.ts'
import { doubtsOf } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { isGuessed, likeliestLine, namedLines, titleOfLine } from '../record/cause-and-fix.ts'
import { findGaps } from '../record/gaps.ts'
import { byService, hasSeveralServices, incidentNotes, linesOfKind, type Review } from '../record/review.ts'
import { longDate } from '../record/time-text.ts'
import type { Similar } from '../search/similar.ts'
import { roleMark, timelineEvents, timelineItems } from '../timeline/events.ts'
import { hiddenText, waitingText } from '../wording/caveats.ts'
import { customerText, storyText } from '../wording/what-happened.ts'
import { withLogsApart, withoutEmojiCodes } from './document-words.ts'
import { findMeasuredOutage } from './measured-outage.ts'
import {
  actionTable,
  bullets,
  detectionItems,
  documentText,
  earlierSection,
  factsLine,
  headline,
  impactBlocks,
  type Postmortem,
  section,
  sourceLink,
  toFormattedSpans,
  WORDED_MARK,
} from './postmortem-parts.ts'
import { causeText, detectionText, lineWords } from './summary-text.ts'

const byAuthor = ({ author }: Pick<ReviewLine, 'author'>): Span[] => [...spans(author && `${author}: `)]

const lineText = (line: Pick<ReviewLine, 'text' | 'link' | 'isWorded'>): Span[] => [
  ...toFormattedSpans(line.text),
  ...sourceLink(line),
]

const normalizeWords = (phrase: string): string =>
  phrase
    .toLowerCase()
    .replace(/[^\p{L}\d]+/gu, ' ')
    .trim()

/**
 * Removes repeated lines, so that the postmortem mentions each event once. A note with a time moves to the timeline.
 */
function withoutRepeats(review: Review): Review {
  // Drop a guess if a ruled-out line has the same words.
  const ruledOut = new Set(linesOfKind(review, 'ruled-out').map((line) => normalizeWords(line.text)))
  const all = review.lines
    .filter((line) => line.kind !== 'guess' || !ruledOut.has(normalizeWords(line.text)))
    .map(
      (line): ReviewLine => (line.kind === 'note' && line.happenedAt !== null ? { ...line, kind: 'timeline' } : line),
    )
  const { timeline = [], others = [] } = Object.groupBy(all, ({ kind }) =>
    kind === 'timeline' ? 'timeline' : 'others',
  )
  // These timeline lines carry a mark such as "start", "detected" or "end", so they never move to another section.
  const marked = new Set(timelineEvents(review, timeline).flatMap((event) => (roleMark(event) ? event.line?.id : [])))
  // If exactly one timeline line has the same words as another line, such as the fix, the other line takes over its
  // time and the timeline line is dropped. Actions are exempt.
  const twins = Map.groupBy(timeline, (line) => normalizeWords(line.text))
  const moved = new Set<ReviewLine>()
  const timed = others.map((line) => {
    const [twin, second] = line.kind === 'action' ? [] : (twins.get(normalizeWords(line.text)) ?? [])
    if (!twin || second || marked.has(twin.id)) return line
    moved.add(twin)
    return { ...line, happenedAt: twin.happenedAt }
  })
  // Of timeline lines with the same words in the same minute, keep one, and prefer a marked one.
  const events = Map.groupBy(
    timeline,
    (line) => `${Math.floor((line.happenedAt ?? 0) / 60_000)} ${normalizeWords(line.text)}`,
  )
  const once = [...events.values()].map((same) => same.find(({ id }) => marked.has(id)) ?? (same[0] as ReviewLine))
  return { ...review, lines: [...once.filter((line) => !moved.has(line)), ...timed] }
}

/** Renders a line for a section other than the timeline, followed by its time if it has one. */
function timedText(line: ReviewLine, review: Review): Span[] {
  const [{ happenedAt: at }, [first], { clock }] = [line, review.incidents, review]
  const time =
    at === null || line.text.includes(clockText(at, clock.zone))
      ? []
      : spans(` (${timeBeside(at, first?.startsAt ?? at, clock.zone)})`)
  const doubt = spans(isGuessed(line, review) && `${titleOfLine(line, review)}. `)
  return [...doubt, ...byAuthor(line), ...toFormattedSpans(line.text), ...time, ...sourceLink(line)]
}

const listItems = (review: Review, kind: LineKind): Span[][] =>
  linesOfKind(review, kind).map((line) => timedText(line, review))

/** Renders a single line as a paragraph, and several lines as a list. */
const linesBlock = (items: readonly Span[][]): Block[] =>
  items.length > 1 ? bullets(items) : items.map((item) => text(...item))

const budgetItems = ({ review, costs }: Postmortem): readonly string[] =>
  costItems(costs, review.slo || hasSeveralServices(review) ? 'SLO' : 'Target that this review was measured against')

function pagingItems({ review, costs }: Postmortem): string[] {
  const isSeveral = hasSeveralServices(review)
  return byService(review).flatMap(({ name, incidents: [first] }) => {
    const cost = costs.find(({ slo }) => !isSeveral || slo.name === name)
    if (!cost || !first || 'problem' in cost || !hasStatedShare(first)) return []
    const after = firstPage(first, cost)
    const verdict = after === undefined ? "wouldn't have paged" : `would have paged after ${tookText(after)}`
    return `The SRE Workbook's burn rate alerts${isSeveral ? ` for ${name}` : ''} ${verdict}${isShareOpen(first) ? ' if all requests failed' : ''}.`
  })
}

const timelineBlocks = (review: Review): Block[] =>
  bullets(
    timelineItems(review).map(({ time, event }) => {
      const { line } = event
      const mark = roleMark(event)
      return spans(
        `${time}: `,
        ...byAuthor(line ?? {}),
        ...lineText(line ?? event),
        ...(mark ? [' ', bold(`(${mark})`)] : []),
      )
    }),
  )

function causeBlocks(review: Review): Block[] {
  const paragraphs = linesOfKind(review, ...CAUSES).map((line) =>
    line.kind === 'cause' && line.author
      ? text(...timedText(line, review))
      : text(
          bold(`${line.kind === 'cause' ? 'Root cause' : KINDS[line.kind].title}:`),
          ' ',
          ...timedText(line, review),
        ),
  )
  const isNoteNew = !review.lines.some((line) => normalizeWords(line.text) === normalizeWords(incidentNotes(review)))
  return [
    ...paragraphs,
    ...(incidentNotes(review) && isNoteNew
      ? [text(bold('Noted at the time:'), ' ', ...toFormattedSpans(incidentNotes(review)))]
      : []),
  ]
}

/** The search goes by words, so the sentence doesn't claim that the cause was the same. */
function repeatText({ record, open }: Similar, { clock }: Review): string {
  const left =
    open.length > 0 ? `, and ${plural(open.length, 'action from then is', 'actions from then are')} still open` : ''
  return ` This may be a repeat of ${record.ref || 'an outage'}${record.name && ` on ${record.name}`} (${longDate(record.startsAt, clock.zone)})${left}.`
}

/** Quotes the likeliest cause or fix, unless people have named one. */
function quotedFinding(review: Review, kind: 'cause' | 'fix'): string | undefined {
  const line = namedLines(review, kind)[0] ? undefined : likeliestLine(review, kind)
  if (line && isGuessed(line, review)) return `${titleOfLine(line, review)}: ${lineWords(line)}.`
  return line && `On the ${kind}, ${line.author} wrote: “${oneLine(line.text)}”.`
}

function fixText(review: Review): string {
  const fixes = namedLines(review, 'fix').map(({ text }) => text.replace(/\.$/, ''))
  return fixes[0] ? `Fix: ${withStop(fixes.slice(0, 3).join('; '))}` : (quotedFinding(review, 'fix') ?? '')
}

/** Suspicions and their verdicts, in the order in which they were said. */
const suspicionItems = (review: Review): Span[][] =>
  linesOfKind(review, ...SUSPECTS)
    .toSorted((a, b) => Math.abs(a.id) - Math.abs(b.id))
    .map((line) => [...spans(!line.author && `${lineTitle(line.kind)}: `), ...timedText(line, review)])

function summaryBlock({ review, costs, repeats }: Postmortem): Block {
  const [cost] = knownCosts(costs)
  const agreed = linesOfKind(review, 'action').filter((line) => !isGuessed(line, review))
  const [actions, open] = [agreed.length, agreed.filter(({ done }) => !done).length]
  const [impact] = linesOfKind(review, 'impact')
  const sentence = (words: string | undefined): Span[] => (words ? toFormattedSpans(` ${words}`) : [])
  return text(
    storyText(review),
    ...sentence(impact && `Impact: ${withStop(impact.author ? lineWords(impact) : impact.text)}`),
    detectionText(review),
    cost &&
      ` ${review.slo || hasSeveralServices(review) ? 'It' : `Measured against a target of ${objectiveText(cost)}, it`} took ${sharesText(costs)}.`,
    ...sentence(quotedFinding(review, 'cause') ?? causeText(review, 600)),
    ...sentence(fixText(review)),
    actions > 0
      ? ` ${open === 0 ? 'All actions are done' : `${plural(open, 'action is', 'actions are')} open${open < actions ? ` and ${plural(actions - open, 'is', 'are')} done` : ''}`}.`
      : '',
    repeats && repeatText(repeats, review),
  )
}

export const missingParts = (review: Review): string[] =>
  hiddenText(review) ? [] : findGaps(review).map(({ what }) => what)

/** Names the open actions that lack a field, by their numbers in the table. */
function actionsWithout(field: 'owner' | 'due', noun: string, review: Review): string | false {
  const numbers = linesOfKind(review, 'action').flatMap((line, at) => (line.done || line[field] ? [] : `${at + 1}`))
  return (
    numbers.length > 0 && `${numbers[1] ? `Actions ${listText(numbers)} have` : `Action ${numbers[0]} has`} no ${noun}.`
  )
}

/** What's still unexplained, or nobody's job. */
function looseEnds(review: Review): (string | false)[] {
  const missing = missingParts(review)
  return [
    missing.length > 0 && `Not recorded yet: ${listText(missing)}.`,
    actionsWithout('owner', 'owner', review),
    actionsWithout('due', 'due day', review),
    waitingText(review),
  ]
}

const WORDED_NOTE = `Lines with a ${WORDED_MARK} were worded by a language model, from the team's messages.`

/** The doubts are questions, so they stand beside the document, with their buttons. */
const UNSETTLED_NOTE = "Some of these figures aren't confirmed yet."

/** The file travels without the reply that it came with, so it says itself what it assumes. */
function conditionBlocks({ incidents, clock, subject, hasGuessedTimes }: Review): Block[] {
  const guess = hasGuessedTimes && ' Its times are a guess, and so is every figure that follows from them.'
  if (subject.isHeard) return [text("This was sorted from the team's chat, and nobody has checked it yet.", guess)]
  const proposed = incidents.filter((each) => each.proposed)
  return proposed[0] ? [text(`This only holds if ${conditionText(proposed, clock)}, which nobody has confirmed.`)] : []
}

function breakdownSection({ breakdown, review }: Postmortem): Block[] {
  const outage = breakdown && findMeasuredOutage(review)
  if (!breakdown || typeof outage !== 'object') return []
  return section(`Where ${hasSeveralServices(review) ? outage.slo.name : 'it'} failed`, [
    text(...breakdownSpans(breakdown)),
  ])
}

export function buildDocument(postmortem: Postmortem): string {
  const worded = withoutRepeats(withoutEmojiCodes(postmortem.review))
  const { review, logs } = withLogsApart(worded)
  return documentText([
    heading(`Postmortem: ${headline(worded)}`),
    factsLine(review),
    ...(review.lines.some(({ isWorded }) => isWorded) ? [text(WORDED_NOTE)] : []),
    ...conditionBlocks(review),
    ...(doubtsOf(toldOutageOf(review))[0] ? [text(UNSETTLED_NOTE)] : []),
    ...section('Summary', [summaryBlock({ ...postmortem, review })]),
    ...section('Impact', impactBlocks(review, [...listItems(review, 'impact'), ...budgetItems(postmortem)])),
    ...breakdownSection(postmortem),
    ...section('Detection', bullets([...detectionItems(postmortem.review), ...pagingItems(postmortem)])),
    ...section('Causes', causeBlocks(review)),
    ...section('What was suspected', bullets(suspicionItems(review))),
    ...REMEDIES.flatMap((kind) =>
      section(KINDS[kind].title, (kind === 'fix' ? linesBlock : bullets)(listItems(review, kind))),
    ),
    ...section(`Timeline (${zoneLabel(review.clock.zone)})`, timelineBlocks(review)),
    ...[...LESSONS, ...NOTES].flatMap((kind) =>
      section(
        KINDS[kind].title,
        bullets(linesOfKind(review, kind).map((line) => [...byAuthor(line), ...lineText(line)])),
      ),
    ),
    ...section('Actions', actionTable(review, lineText)),
    ...section('Logs and code', logs),
    ...earlierSection(postmortem),
    // A text for customers gets copied out alone, without the note above.
    ...section('For customers', review.hasGuessedTimes ? [] : [text(customerText(review))]),
    ...section('Loose ends', bullets(looseEnds(review))),
  ])
}
