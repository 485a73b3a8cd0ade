// Writes a review as a postmortem in Markdown. It's made of blocks, so people's words can't turn into markup.

import { table } from '../../../core/replies/blocks.ts'
import { withLinks } from '../../../core/replies/links.ts'
import { markdownReply } from '../../../core/replies/markdown.ts'
import {
  type Block,
  bold,
  compact,
  heading,
  link,
  list,
  type Maybe,
  spans,
  type Text,
  text,
} from '../../../core/reply.ts'
import type { SloBreakdown } from '../../../core/services/prometheus.ts'
import { countText } from '../../../lib/format/numbers.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { zoneLabel } from '../../../lib/format/time-names.ts'
import { type Ratio, toNumber } from '../../../lib/math/rational.ts'
import { fieldFacts } from '../../../store/incident-fields.ts'
import type { Entry, EntryKind, Incident } from '../../../store/record.ts'
import { breakdownSpans } from '../../burns/breakdown-reply.ts'
import { incidentName, serviceOf } from '../../record/describe.ts'
import { CAUSES, entryTitle, KINDS, LESSONS, NOTES, REMEDIES, SUSPECTS } from '../../record/entry-kinds.ts'
import { startOf } from '../../record/size.ts'
import { goesByShare, objectiveText } from '../../slos/budget-text.ts'
import { slipText } from '../actions/history.ts'
import { type Cost, knownCost } from '../cost.ts'
import { decidedText } from '../entries/describe.ts'
import { type Similar, similarText } from './search.ts'
import {
  costSentences,
  customerText,
  detectionText,
  durationText,
  fullDateText,
  impactsText,
  notesOf,
  summaryParagraphs,
  timelineOf,
  titleOf,
  whenText,
} from './story.ts'
import { entriesOf, gapsText, incidentsText, type View } from './view.ts'

const WORDED_MARK = '†'

/** An address stays a link, which shows where it leads. */
const words = (sentence: string): Text => withLinks(spans(oneLine(sentence)))

/** An entry's words, after its author and before a link to its message. */
const quote = ({ author, text: sentence, isWorded, link: address }: Entry): Text =>
  spans(
    author && `${author}: `,
    ...words(sentence),
    isWorded && ` ${WORDED_MARK}`,
    ...(address ? [' (', link('source', address), ')'] : []),
  )

const labelled = (entry: Entry): Text => spans(bold(`${entryTitle(entry.kind)}:`), ' ', ...quote(entry))

/** A heading with a list. No blocks if there are no items. */
function section(title: string, items: readonly Maybe<string | Text>[]): Block[] {
  const rows = compact(items).map((item) => (typeof item === 'string' ? words(item) : item))
  return rows.length > 0 ? [heading(title), list(rows)] : []
}

/** The line below the title, such as "9 February 2027 · #3 on checkout · SEV2". */
function factsText({ incidents, reader }: View): string {
  const [first] = incidents
  const facts = [
    first && fullDateText(startOf(first), reader.clock.zone),
    incidentsText({ incidents, reader }),
    ...incidents.flatMap(fieldFacts),
  ]
  return [...new Set(compact(facts))].join(' · ')
}

/** The file travels without its reply, so it says itself what isn't settled. */
function caveatsOf({ incidents, entries }: View): string[] {
  return compact([
    incidents.some(({ isLogged }) => !isLogged) && "Some of these figures aren't confirmed yet.",
    entries.some(({ isWorded }) => isWorded) &&
      `Entries with a ${WORDED_MARK} were worded by a language model, from the team's messages.`,
  ])
}

/** Such as ". That allows 43.2 minutes, and this outage spent 14.1." Empty unless the budget is in minutes and all is logged. */
function exactMinutesText(cost: Cost): string {
  const { budget, incidents } = cost
  const spent = knownCost(cost)
  const isInMinutes = !budget.traffic && !goesByShare(budget)
  if (!isInMinutes || !spent || incidents.some(({ isLogged }) => !isLogged)) return ''
  const minutes = (seconds: Ratio): string => countText(Math.round(toNumber(seconds) / 6) / 10)
  return `. That allows ${minutes(budget.allowed)} minutes, and this outage spent ${minutes(spent)}.`
}

/** Such as "SLO of checkout: 99.9% over 30 days". One that isn't saved has no id, and is called a target. */
function objectiveRow(cost: Cost): string {
  const { id, name } = cost.budget.slo
  return `${id ? 'SLO' : 'Target'}${name && ` of ${name}`}: ${objectiveText(cost.budget)}${exactMinutesText(cost)}`
}

function impactItems(view: View): (string | Text)[] {
  const { incidents, costs, reader } = view
  const about = (incident: Incident): string => (incidents.length > 1 ? ` of ${incidentName(incident, reader)}` : '')
  return [
    ...entriesOf(view, 'impact').map(quote),
    ...incidents.flatMap((each) => [
      `Duration${about(each)}: ${durationText(each, reader.now)}, ${whenText(each, reader.clock)}`,
      `Share of ${serviceOf(each, reader) || 'the service'} that failed: ${impactsText(each)}`,
    ]),
    ...costs.map(objectiveRow),
    ...costSentences(view),
  ]
}

function causeItems(view: View): (string | Text)[] {
  const causes = entriesOf(view, ...CAUSES)
  const notes = notesOf(view).filter((note) => !causes.some((entry) => entry.text === note))
  return [...causes.map(labelled), ...notes.map((note) => `Noted at the time: ${note}`)]
}

function actionBlocks(view: View): Block[] {
  const rows = entriesOf(view, 'action').map((entry) => [
    String(entry.number),
    quote(entry),
    entry.owner ?? 'nobody yet',
    compact([entry.due, slipText(entry, view.history)]).join(', '),
    words(entry.ticket ?? ''),
    entry.isDone ? 'done' : 'open',
  ])
  const head = ['No.', 'Action', 'Owner', 'Due', 'Ticket', 'State']
  return rows.length > 0 ? [heading('Actions'), table({ caption: 'Actions', head, rows })] : []
}

export interface EarlierOutage extends Similar {
  /** Who has excluded it and why, as a sentence. Empty if nobody has. */
  readonly exclusion: string
}

interface Findings {
  /** Whether the usual burn rate alerts would have paged, as a sentence. */
  readonly paging: string
  readonly earlier: readonly EarlierOutage[]
  /** It has label values, so only for readers who may see those. */
  readonly breakdown?: SloBreakdown | undefined
}

/** Renders the whole postmortem as Markdown. */
export function postmortemText(view: View, { paging, earlier, breakdown }: Findings): string {
  const { reader } = view
  const signed = (entry: Entry): Text =>
    quote(entry.kind === 'decision' ? { ...entry, author: decidedText(entry, reader) } : entry)
  const ofKind = (kind: EntryKind): Block[] => section(KINDS[kind].title, entriesOf(view, kind).map(signed))
  const events = timelineOf(view).map((event) =>
    spans(event.time && `${event.time}: `, ...(event.entry ? quote(event.entry) : words(event.text))),
  )
  const forCustomers = customerText(view)
  const blocks = [
    heading(`Postmortem: ${titleOf(view)}`),
    ...[factsText(view), ...caveatsOf(view)].map((paragraph) => text(paragraph)),
    heading('Summary'),
    ...summaryParagraphs(view).map((paragraph) => text(...words(paragraph))),
    ...section('Impact', impactItems(view)),
    ...(breakdown ? [heading('Where it failed'), text(...breakdownSpans(breakdown))] : []),
    ...section('Detection', [detectionText(view), paging]),
    ...section('Causes', causeItems(view)),
    ...section('What was suspected', entriesOf(view, ...SUSPECTS).map(labelled)),
    ...REMEDIES.flatMap(ofKind),
    ...section(`Timeline (${zoneLabel(reader.clock.zone)})`, events),
    ...[...LESSONS, ...NOTES].flatMap(ofKind),
    ...actionBlocks(view),
    ...section(
      earlier[0]?.isRecorded ? 'Earlier outages that it repeats' : 'Earlier outages with a similar cause',
      earlier.map((each) => compact([similarText(each, reader), each.exclusion]).join(' ')),
    ),
    ...(forCustomers ? [heading('For customers'), text(forCustomers)] : []),
    ...section('Loose ends', [gapsText(view)]),
  ]
  // Without its first "#", the title stands one level above the other headings.
  return `${markdownReply({ blocks }).slice(1)}\n`
}

/** For a copy that is stored. It has no links to messages, which lead to their authors, and quotes no other review. */
export function standaloneText(view: View): string {
  const entries = view.entries.map((entry) => ({ ...entry, link: null }))
  return postmortemText({ ...view, review: { ...view.review, link: null }, entries }, { paging: '', earlier: [] })
}
