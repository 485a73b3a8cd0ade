// /slo incidents: how many incidents a period had, how long they took to detect and repair, and which was the worst.

import { z } from 'zod'
import { sloCall } from '../../../core/call.ts'
import type { Args } from '../../../core/option.ts'
import { caveat, note, withParts } from '../../../core/parts.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  divider,
  type Maybe,
  type Row,
  rows,
  spans,
  text,
} from '../../../core/reply.ts'
import { countText } from '../../../format/numbers.ts'
import { isStandout } from '../../../reports/asked-figure.ts'
import { loadPostmortems, postmortemsReply, within, withPostmortems } from '../../../reports/postmortems.ts'
import { compareSpreads, figuresAnswer, trendAnswer } from '../../../reports/spread.ts'
import { periodAt } from '../../../slos/objective.ts'
import { readPeriod } from '../../../values/asked-period.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { findName } from '../../../values/slo-names.ts'
import { timeText } from '../../../values/time-text.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import type { Thread } from '../../declarations/thread.ts'
import { burnLogButton } from '../slo/burns.ts'
import { loadSlos } from '../slo/command-context.ts'
import { budgetShare, incidentWithCostToJson, listedAnswer, MOST_LISTED, threadAboutSlo } from '../slo/incident.ts'
import { rowParts } from '../slo/incidents/describe.ts'
import { listIncidents } from '../slo/incidents/list.ts'
import { type IncidentRecord, optionsToFind, type ReportedRecord } from '../slo/incidents/record.ts'
import { isInPeriod } from '../slo/pending/impact.ts'
import { unseenText } from '../slo/sharing.ts'
import { burnCountText, loadBurnBudgets, shownBurns } from './burn-rows.ts'
import { figureFields, periodFigures } from './figures.ts'
import { passes } from './filter.ts'
import { type Listing, loadListings, OPTIONS, standoutIncident } from './listing.ts'
import { areAllNamed, limitsText, listedLine, listedRow, namedLines, summaryBlock } from './listing-text.ts'
import { unconfirmedRowButtons, withUnconfirmedButtons } from './unconfirmed-buttons.ts'

export const incidentsAnswer = figuresAnswer.extend({
  type: z.literal('incident-list'),
  name: z.string().optional(),
  /**
   * With a filter, all figures are for the incidents that pass the filter. `among` counts the period's incidents before
   * filtering.
   */
  filter: z
    .strictObject({
      severity: z.array(z.string()).optional(),
      about: z.string().optional(),
      missing: z.string().optional(),
      lead: z.string().optional(),
      running: z.boolean().optional(),
      length: z.string().optional(),
      among: z.number(),
    })
    .optional(),
  before: figuresAnswer.optional(),
  trend: z.strictObject({ repair: trendAnswer, detect: trendAnswer }).optional(),
  incidents: z.array(listedAnswer.extend({ spentRatio: z.number().optional() })),
})

const MOST_SHOWN = 20
const PERIODS = { 'This month': 'this month', 'Last 30 days': '30d', 'This year': 'this year' }

function rowButtons(record: IncidentRecord, { entries, slos, clock }: Listing, context: Context): Maybe<Button>[] {
  if (record.status === 'unconfirmed') return unconfirmedRowButtons(record, entries, context)
  if (record.status === 'logged')
    return [context.button('Open', sloCall('review', { part: 'summary', ...optionsToFind(record) }))]
  const label = `Log ${timeText(record.startsAt, clock)}${slos[1] ? ` on ${record.name}` : ''}`
  return [burnLogButton(label, record.burn, record.budget, context)]
}

function rowOf(record: IncidentRecord, listing: Listing, context: Context): Row {
  const [label, facts, reasons] = rowParts(listedRow(record, listing), { isOfOneSlo: listing.only !== undefined })
  return { text: spans(bold(label), `: ${facts}`), note: spans(reasons), buttons: rowButtons(record, listing, context) }
}

/**
 * Lists the latest incidents. The list is left out if the summary has already named the only incident, or every
 * incident that a filter picked.
 */
function listBlocks(listing: Listing, named: readonly string[], context: Context): Block[] {
  const alreadyShown = named.length > 0 || listing.standout ? Math.min(listing.figures.began.length, 1) : 0
  if (areAllNamed(listing) || listing.entries.length <= alreadyShown) return []
  const { entries } = listing
  const shown = entries.slice(-MOST_SHOWN).map((each) => rowOf(each, listing, context))
  return [divider, rows(compact([earlierText(entries) && { text: spans(earlierText(entries)) }, ...shown]))]
}

const earlierText = ({ length }: readonly ReportedRecord[]): string =>
  length > MOST_SHOWN ? `${countText(length - MOST_SHOWN)} earlier` : ''

const latestLines = (listing: Pick<Listing, 'entries' | 'all' | 'clock' | 'only'>): string[] =>
  compact([
    earlierText(listing.entries),
    ...listing.entries.slice(-MOST_SHOWN).map((each) => listedLine(each, listing)),
  ])

/** The list for a service or a channel that has reviews but no SLO. For any other, it's just `ofDocuments`. */
async function listWithoutSlo(
  { name, period: asked = 'all', ...filter }: Args<typeof OPTIONS>,
  ofDocuments: Reply | undefined,
  context: Context,
): Promise<Reply | undefined> {
  const slos = await loadSlos(context)
  if (slos[0] && (name === undefined || findName(name, slos))) return ofDocuments
  const all = await listIncidents({ statuses: ['unconfirmed'], name, elsewhere: 'on-own-slos' }, context)
  if (!all.some((each) => slos.length === 0 || each.name !== '')) return ofDocuments
  const clock = await clockOf(context)
  const period = await readPeriod(asked, context, clock.zone)
  const entries = all.filter((each) => isInPeriod(each.origin, period) && passes(each, filter))
  const lines = latestLines({ entries, all, clock, only: undefined }).join('\n')
  if (ofDocuments) return withUnconfirmedButtons(withParts(ofDocuments, caveat(lines)), entries, clock, context)
  const figures = figureFields(periodFigures([], period, clock.now.epochMilliseconds))
  const answer = { type: 'incident-list' as const, ...figures, incidents: [] }
  const blocks = [text(lines || `I know of no such incident ${period.text}.`)]
  return withUnconfirmedButtons({ blocks, answer, thread: threadAfterList(entries) }, entries, clock, context)
}

/** "It" is the one that was asked for, or else an unconfirmed outage that stands alone. */
function threadAfterList(entries: readonly ReportedRecord[], standout?: ReportedRecord): Thread {
  const [first, second] = entries
  const shown =
    standout ?? (!second && first?.status === 'unconfirmed' && !first.origin.isElsewhere ? first : undefined)
  return { listed: entries.slice(-MOST_SHOWN).map(optionsToFind), shown: shown && optionsToFind(shown) }
}

function listingAnswer(listing: Listing): z.infer<typeof incidentsAnswer> {
  const { slos, only, clock, filter, filtered, among, rows, figures, before } = listing
  const { period } = figures
  const now = clock.now.epochMilliseconds
  const windows = new Map(slos.map((slo) => [slo, periodAt(slo, clock.now)]))
  return {
    type: 'incident-list',
    ...(only && { name: only.name }),
    ...figureFields(figures),
    ...(filtered && {
      filter: {
        ...(filter.severity && { severity: [...filter.severity] }),
        ...(filter.about && { about: filter.about.text }),
        ...(filter.missing && { missing: filter.missing }),
        ...(filter.lead && { lead: filter.lead }),
        ...(filter.running && { running: filter.running === 'yes' }),
        ...(filter.length && { length: filter.length.text }),
        among: among.length,
      },
    }),
    ...(before && {
      before: figureFields(before),
      trend: {
        repair: compareSpreads(figures.repair, before.repair),
        detect: compareSpreads(figures.detect, before.detect),
      },
    }),
    incidents: rows.slice(-MOST_LISTED).map(({ incident, slo }) => {
      const spentRatio = budgetShare(incident, slo, now)
      return {
        ...incidentWithCostToJson(incident, slo, period, windows.get(slo) ?? period, now),
        ...(spentRatio !== undefined && { spentRatio }),
      }
    }),
  }
}

export const incidents = subcommand({
  about: 'How many incidents, the times to detect and repair, and the worst',
  traits: { ignoresReview: true, readsShared: true },
  forModel: 'lookup',
  options: OPTIONS,
  example: '/slo incidents this month',
  async run(args, context, raw): Promise<Reply> {
    // A postmortem only has a date, so it's no part of an answer that goes by anything else.
    const { period: asked, teams: _, ...narrowing } = isStandout(args.figure) ? { ...args, figure: undefined } : args
    const isByPeriod = Object.values(narrowing).every((value) => value === undefined)
    const lacksSlo = isByPeriod && (await loadSlos(context)).length === 0
    const ofDocuments = lacksSlo && (await postmortemsReply(asked ?? 'all', context))
    const thread = { about: sloCall('incidents', { period: asked ?? 'all' }), question: undefined }
    const withoutSlo = await listWithoutSlo(args, ofDocuments ? { ...ofDocuments, thread } : undefined, context)
    if (withoutSlo) return withoutSlo
    const [listing, logged] = await loadListings(args, context)
    const { slos, only, periodName, figures, entries, clock } = listing
    const named = namedLines(listing)
    const connected = slos.find(({ indicator }) => indicator)
    const isWhole = !listing.filtered && !args.figure && !listing.before
    const unseen = await unseenText('reviews', slos, context)
    const { budgets, limits } = await loadBurnBudgets(isWhole ? slos : [], figures.period, clock, context)
    const burns = await listIncidents({ statuses: ['measured'], budgets, elsewhere: 'on-own-slos' }, context)
    const same = { ...raw, name: only?.name }
    const listed: Reply = {
      blocks: [
        summaryBlock(listing, compact([...named, burnCountText(burns)]), args.name),
        ...listBlocks(listing, named, context),
        ...(burns[0] ? [divider, rows(shownBurns(burns).map((each) => rowOf(each, listing, context)))] : []),
        ...buttons([
          connected &&
            context.button('What Prometheus saw', sloCall('burns', { name: connected.name, period: periodName })),
          ...Object.entries(PERIODS)
            .filter(([, each]) => each !== periodName)
            .map(([label, each]) => context.button(label, sloCall('incidents', { ...same, period: each }))),
        ]),
      ],
      parts: compact([note(compact([limitsText(listing, unseen), limits]).join(' '))]),
      answer: listingAnswer(logged),
      thread: {
        // A follow-up such as "only the SEV1s" stays in the period that was shown.
        ...threadAboutSlo(only, sloCall('incidents', { ...same, period: periodName })),
        ...threadAfterList(entries, standoutIncident(listing)),
      },
    }
    const reply = withUnconfirmedButtons(listed, entries, clock, context)
    if (!isByPeriod) return reply
    const unlogged = (await loadPostmortems(context)).dated.filter(({ incident }) => incident === undefined)
    return withPostmortems(
      reply,
      { found: within(unlogged, figures.period, clock.zone), when: figures.period.text, hasLogged: entries.length > 0 },
      context,
    )
  },
})
