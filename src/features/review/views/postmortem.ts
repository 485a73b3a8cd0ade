// /slo postmortem: everything that a review has kept, in the team's own words. It invents nothing, and names what's still missing.

import { z } from 'zod'
import { type Call, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { loadMentionReplacer } from '../../../declarations/people.ts'
import { type Block, bold, buttons, heading, type Reply, type Span, spans, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { plural } from '../../../format/numbers.ts'
import { capitalized, listText, withStop } from '../../../format/text.ts'
import { toNumber } from '../../../math/rational.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { detailsOf } from '../../../store/schema.ts'
import { CAUSES, KINDS, LESSONS, type LineKind } from '../../../values/review/kinds.ts'
import { isShareOpen } from '../../slo/assumptions.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { conditionText } from '../../slo/condition.ts'
import { WHICH } from '../../slo/edit.ts'
import { incidentFields, incidentToJson, tookText } from '../../slo/incident.ts'
import { costAnswers, costFields, costsOfReview, knownCosts } from '../cost/cost.ts'
import { costItems, objectiveText, sharesText } from '../cost/cost-text.ts'
import { asMeasured, firstPage } from '../cost/impact.ts'
import { doubtsOf } from '../facts/doubts.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { findReview, noOutage, optionsToFindReview, pointerTo } from '../record/find.ts'
import { findGaps } from '../record/gaps.ts'
import { timeBeside } from '../record/instants.ts'
import { incidentAnswers, reviewedFields } from '../record/json.ts'
import {
  affectedService,
  byService,
  hasSeveralServices,
  incidentNotes,
  joinedCauses,
  linesOfKind,
  openActions,
  openGuesses,
  type Review,
} from '../record/review.ts'
import { threadOfFacts } from '../record/thread.ts'
import { longDate, zoneLabel } from '../record/time-text.ts'
import { searchHistory, similarText } from '../search/similar.ts'
import { roleMark, timelineEvents, timelineItems } from '../timeline/events.ts'
import { assumedText, hiddenText, waitingText } from '../wording/caveats.ts'
import { withExpiryNote } from '../wording/expiry-note.ts'
import { customerText, numbersText, storyText } from '../wording/what-happened.ts'
import { draftButton, draftCall, POSTMORTEM } from './draft-calls.ts'
import {
  actionTable,
  bullets,
  detectionItems,
  documentText,
  earlierSection,
  factsLine,
  fileName,
  headline,
  impactBlocks,
  type Postmortem,
  section,
  sourceLink,
  toFormattedSpans,
  WORDED_MARK,
} from './postmortem-parts.ts'
import { causeText, detectionText, fillButton } from './summary.ts'

export const postmortemAnswer = z.strictObject({
  type: z.literal('postmortem'),
  name: z.string(),
  /** The review's first incident. Its `budget` is the balance before and after all incidents, in the last window that they touch. */
  incident: incidentFields.extend({
    budget: z.strictObject({ before: z.number(), after: z.number() }).optional(),
    pages: z.boolean().optional(),
  }),
  incidents: z.array(reviewedFields),
  costs: z.array(costFields),
  missing: z.array(z.string()),
  markdown: z.string(),
  /** What a language model drafted, if that was asked for. It's Markdown too. */
  draft: z.string().optional(),
})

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
function timedText(line: ReviewLine, { incidents: [first], clock }: Review): Span[] {
  const { happenedAt: at } = line
  const time = at === null ? [] : spans(` (${timeBeside(at, first?.startsAt ?? at, clock.zone)})`)
  return [...toFormattedSpans(line.text), ...time, ...sourceLink(line)]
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
    if (!cost || !first || 'problem' in cost) return []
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
        line?.author ? `${line.author}: ` : '',
        ...lineText(line ?? event),
        ...(mark ? [' ', bold(`(${mark})`)] : []),
      )
    }),
  )

function causeBlocks(review: Review): Block[] {
  const paragraphs = linesOfKind(review, ...CAUSES).map((line) =>
    text(bold(`${line.kind === 'cause' ? 'Root cause' : KINDS[line.kind].title}:`), ' ', ...timedText(line, review)),
  )
  const isNoteNew = !review.lines.some((line) => normalizeWords(line.text) === normalizeWords(incidentNotes(review)))
  return [
    ...paragraphs,
    ...(incidentNotes(review) && isNoteNew
      ? [text(bold('Noted at the time:'), ' ', ...toFormattedSpans(incidentNotes(review)))]
      : []),
  ]
}

function summaryBlock({ review, costs }: Postmortem): Block {
  const [cost] = knownCosts(costs)
  const [actions, open] = [linesOfKind(review, 'action').length, openActions(review).length]
  const firstOf = (kind: 'impact' | 'fix'): Span[] =>
    linesOfKind(review, kind)
      .slice(0, 1)
      .flatMap((line) => toFormattedSpans(` ${KINDS[kind].title}: ${withStop(line.text)}`))
  return text(
    `${storyText(review)}${detectionText(review)}`,
    cost &&
      ` ${review.slo || hasSeveralServices(review) ? 'It' : `Measured against a target of ${objectiveText(cost)}, it`} took ${sharesText(costs)}.`,
    ...firstOf('impact'),
    ...toFormattedSpans(` ${causeText(review, 600)}`),
    ...firstOf('fix'),
    actions > 0
      ? ` ${open === 0 ? 'All actions are done' : `${plural(open, 'action is', 'actions are')} open${open < actions ? ` and ${plural(actions - open, 'is', 'are')} done` : ''}`}.`
      : '',
  )
}

const missingParts = (review: Review): string[] => (hiddenText(review) ? [] : findGaps(review)).map(({ what }) => what)

/** Says what the postmortem still lacks or leaves out. Returns '' if it's complete. */
function gapsText(review: Review): string {
  const missing = missingParts(review)
  const gaps = missing.length > 0 ? `Still missing: ${listText(missing)}.` : hiddenText(review)
  return [gaps, waitingText(review)].filter(Boolean).join(' ')
}

const WORDED_NOTE = `Lines with a ${WORDED_MARK} were worded by a language model, from the team's messages.`

/** The file travels without the reply that it came with, so it says itself what it assumes. */
function conditionBlocks({ incidents, clock }: Review): Block[] {
  const proposed = incidents.filter((each) => each.proposed)
  return proposed[0] ? [text(`This only holds if ${conditionText(proposed, clock)}, which nobody has confirmed.`)] : []
}

export function buildDocument(postmortem: Postmortem): string {
  const review = withoutRepeats(postmortem.review)
  return documentText([
    heading(`Postmortem: ${headline(review)}`),
    factsLine(review),
    ...(review.lines.some(({ isWorded }) => isWorded) ? [text(WORDED_NOTE)] : []),
    ...conditionBlocks(review),
    ...doubtsOf(toldOutageOf(review)).map((doubt) => text(doubt.text)),
    ...section('Summary', [summaryBlock(postmortem)]),
    ...section('Impact', impactBlocks(review, [...listItems(review, 'impact'), ...budgetItems(postmortem)])),
    ...section('Detection', bullets([...detectionItems(postmortem.review), ...pagingItems(postmortem)])),
    ...section('Causes', causeBlocks(review)),
    ...section('Ruled out', bullets(listItems(review, 'ruled-out'))),
    ...section(
      'Guesses that nobody has confirmed',
      bullets(openGuesses(review).map((line) => timedText(line, review))),
    ),
    ...section('Fix', linesBlock(listItems(review, 'fix'))),
    ...section(`Timeline (${zoneLabel(review.clock.zone)})`, timelineBlocks(review)),
    ...[...LESSONS, 'note' as const].flatMap((kind) =>
      section(KINDS[kind].title, bullets(linesOfKind(review, kind).map(lineText))),
    ),
    ...section('Actions', actionTable(review, lineText)),
    ...earlierSection(postmortem),
    ...section('Not recorded yet', bullets([...missingParts(review).map(capitalized), waitingText(review)])),
    ...section('For customers', [text(customerText(review))]),
  ])
}

/** Replaces mentions by people's names. That has to happen before the text is escaped. */
async function withNames(review: Review, { asker }: Context): Promise<Review> {
  const named = await loadMentionReplacer(asker, [JSON.stringify([review.lines, review.title, review.incidents])])
  const shown = (line: ReviewLine): ReviewLine => ({
    ...line,
    text: named(line.text),
    owner: line.owner && named(line.owner),
    author: line.author && named(line.author),
  })
  const incidents = review.incidents.map((incident) => ({
    ...incident,
    ...Object.fromEntries(Object.entries(detailsOf(incident)).map(([name, value]) => [name, named(value)])),
  }))
  return { ...review, lines: review.lines.map(shown), title: review.title && named(review.title), incidents }
}

/**
 * Builds a review's postmortem and the JSON answer that holds its Markdown. Throws a Refusal if the review has no
 * incident.
 */
export async function loadPostmortem(
  stored: Review,
  context: Context,
): Promise<Postmortem & { readonly answer: z.infer<typeof postmortemAnswer> }> {
  const named = await withNames(stored, context)
  const {
    incidents: [first],
    slo,
    clock,
  } = named
  if (!first) throw noOutage()
  const [costs, similar] = await Promise.all([
    costsOfReview(named, context),
    searchHistory(
      joinedCauses(named),
      { slos: await loadSlos(context), except: named, corpus: { indexes: [] } },
      context,
    ),
  ])
  const earlier = similar.incidents
    .filter((each) => (each.isClose || each.shared > 2) && each.incident.startsAt < first.startsAt)
    .map((each) => spans(similarText(each, clock, longDate(each.incident.startsAt, clock.zone))))
  const review = asMeasured(named, costs)
  const name = hasSeveralServices(named) ? affectedService(named, first).name : (slo?.name ?? '')
  const cost = costs.findLast((each) => each.slo.name === name)
  const answer: z.infer<typeof postmortemAnswer> = {
    type: 'postmortem',
    name,
    incident: {
      ...incidentToJson(first, name, clock.now.epochMilliseconds),
      ...(cost && 'spent' in cost && { budget: { before: toNumber(cost.start.left), after: toNumber(cost.end.left) } }),
      ...(cost && { pages: firstPage(review.incidents[0] ?? first, cost) !== undefined }),
    },
    incidents: incidentAnswers(named),
    costs: costAnswers(costs),
    missing: missingParts(named),
    markdown: buildDocument({ review, costs, earlier }),
  }
  return { review, costs, earlier, answer }
}

export const postmortem = subcommand({
  about: 'The postmortem: impact, cause, timeline, lessons, actions and a text for customers',
  options: WHICH,
  example: '/slo postmortem checkout',
  inWords: (raw, context): Call | undefined => draftCall(POSTMORTEM, raw, context),
  async run({ name, incident }, context, raw): Promise<Reply> {
    const which = {
      name,
      incident: incident ?? (context.asker.conversation || context.thread.subject ? undefined : 'last'),
    }
    const review = await findReview(which, context, sloCall('postmortem', raw))
    const { answer } = await loadPostmortem(review, context)
    const [numbers, gaps] = [numbersText(review), gapsText(review)]
    const reply: Reply = {
      blocks: [
        ...assumedText(review, { incident }, context),
        text(bold(numbers ? `Postmortem for ${numbers}.` : "Here's the postmortem."), gaps && ` ${gaps}`),
        { kind: 'file', name: fileName(review, 'postmortem'), text: answer.markdown },
        ...buttons([
          draftButton(POSTMORTEM, optionsToFindReview(review), context),
          answer.missing.length > 0 && fillButton(review, context),
          review.waiting.length > 0 && context.answerButton('Leave that out', sloCall('dismiss')),
          !context.asker.isAlone && context.button('Publish', sloCall('publish', pointerTo(review))),
        ]),
      ],
      answer,
      thread: threadOfFacts(review, context),
    }
    return withExpiryNote(reply, review, context)
  },
})
