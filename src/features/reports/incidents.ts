// /slo incidents and /slo list: how many incidents a period had, how long they took to detect and repair, and which was the worst.

import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { withoutButtons } from '../../core/replies/layout.ts'
import {
  type Block,
  buttons,
  compact,
  divider,
  note,
  type Reply,
  type Row,
  rows,
  spans,
  text,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { countText } from '../../lib/format/numbers.ts'
import { toNumber } from '../../lib/math/rational.ts'
import { omitUndefined } from '../../lib/omit-undefined.ts'
import { FIELDS_USAGE, mapFields } from '../../store/incident-fields.ts'
import { isoText } from '../../values/time-text.ts'
import { titleEntryOf } from '../incidents/detection.ts'
import { refOf } from '../incidents/find.ts'
import { type PostmortemState, stateFields, stateJson } from '../incidents/postmortem/state.ts'
import { readIncidentList } from '../incidents/typed.ts'
import { incidentFields, incidentJson, incidentLine } from '../record/describe.ts'
import { findIncidents, openReader, type Reader } from '../record/reader.ts'
import { leavesAt, listedFields, MOST_LISTED } from '../slos/budget-json.ts'
import { usualSlos } from '../slos/choose.ts'
import { periodAt } from '../slos/objective.ts'
import { show } from '../slos/show.ts'
import { withUnreadNote } from '../slos/standing.ts'
import { isLoggable, logButton } from '../slos/unconfirmed.ts'
import { figuresAnswer, figuresIn, figuresJson, trendFields, trendJson } from './figures.ts'
import { filterText, unjudgedTexts } from './filter.ts'
import { isStandout } from './filter-options.ts'
import {
  LIST_OPTIONS,
  type ListArgs,
  type Listing,
  limitsText,
  loadListing,
  MOST_SHOWN,
  standoutOf,
  summaryBlock,
  unconfirmedIn,
} from './listing.ts'
import { burnCountText, burnLines } from './measured-rows.ts'
import { MOST_OWED, OWED_RULE, owedBlocks } from './owed.ts'
import { loadPostmortems, postmortemsIn, postmortemsReply, withPostmortems } from './postmortems.ts'
import { budgetShares, costsIn, isLogged, type Listed, textsOf } from './rows.ts'
import { bullets, namesText } from './scope.ts'

const listAnswer = figuresAnswer.extend({
  type: z.literal('incident-list'),
  name: z.string().optional(),
  /** All figures are of the incidents that pass it. `among` counts the period's incidents without it. */
  filter: z
    .strictObject({
      ...mapFields((_, { kind }) => (kind === 'person' ? z.string() : z.array(z.string())).optional()),
      about: z.string().optional(),
      missing: z.string().optional(),
      running: z.boolean().optional(),
      length: z.string().optional(),
      among: z.number(),
    })
    .optional(),
  before: figuresAnswer.optional(),
  trend: trendFields.optional(),
  incidents: z.array(listedFields.extend({ spentRatio: z.number().optional(), postmortem: stateFields.optional() })),
  /** Those that nobody has logged, if there are any. The figures leave them out. */
  unconfirmed: z.array(incidentFields.extend({ postmortem: stateFields.optional() })).optional(),
})
type ListJson = z.infer<typeof listAnswer>

function filterJson({ filter, all, figures }: Listing, { now }: Reader): NonNullable<ListJson['filter']> {
  const { about, missing, running, length } = filter
  return {
    ...omitUndefined(mapFields((name) => filter[name]?.wanted)),
    ...(about && { about: about.text }),
    ...(missing && { missing }),
    ...(running && { running: running === 'yes' }),
    ...(length && { length: length.text }),
    among: figuresIn(all, figures.period, now).logged.outages.length,
  }
}

function postmortemJson({ incident }: Listed, { postmortems }: Listing) {
  const state = postmortems.get(incident.review)
  return state && { postmortem: stateJson(state) }
}

function loggedJson(listing: Listing, { now, clock }: Reader): ListJson['incidents'] {
  const costOf = costsIn(listing.all, listing.figures.period, now)
  const shareOf = budgetShares(listing.all, listing.measurements, now)
  const windows = new Map(listing.slos.map((slo) => [slo.id, periodAt(slo, clock.now)]))
  const latest = listing.rows.filter(isLogged).slice(-MOST_LISTED)
  return latest.map((row) => {
    const window = windows.get(row.incident.slo ?? '')
    const leaves = window && leavesAt(row.incident, window, now)
    const spentRatio = shareOf(row)
    return {
      ...incidentJson(row.incident, row.name, now),
      spentSeconds: listing.measurements.costOf(row.incident)?.seconds ?? toNumber(costOf(row)),
      ...(leaves !== undefined && { leaves: isoText(leaves) }),
      ...(spentRatio !== undefined && { spentRatio }),
      ...postmortemJson(row, listing),
    }
  })
}

function listJson(listing: Listing, reader: Reader): ListJson {
  const { only, filter, figures, before } = listing
  const unconfirmed = unconfirmedIn(listing.rows)
    .slice(-MOST_LISTED)
    .map((row) => ({ ...incidentJson(row.incident, row.name, reader.now), ...postmortemJson(row, listing) }))
  return {
    type: 'incident-list',
    ...(only && { name: only.name }),
    ...figuresJson(figures),
    ...(filterText(filter) && { filter: filterJson(listing, reader) }),
    ...(before && { before: figuresJson(before), trend: trendJson(figures, before) }),
    incidents: loggedJson(listing, reader),
    ...(unconfirmed.length > 0 && { unconfirmed }),
  }
}

function rowOf(row: Listed, { only, headings }: Listing, reader: Reader<Context>): Row {
  const { incident } = row
  const which = { incident: refOf(incident) }
  const entries = headings.filter(({ review }) => review === incident.review)
  const title = titleEntryOf(entries)?.text
  const [cause] = textsOf({ ...row, entries }, ['cause'])
  const words = new Set(compact([title, cause]).filter((each) => each !== incident.note))
  return {
    text: spans(incidentLine(incident, reader, { withService: only === undefined || row.slo !== only })),
    note: spans([...words].join(' · ')),
    buttons: [
      reader.context.button('Open', sloCall('review', { part: 'summary', ...which })),
      isLoggable(incident, reader) ? logButton(incident, reader) : undefined,
    ],
  }
}

function rowBlocks(listing: Listing, reader: Reader<Context>): Block[] {
  if (listing.rows.length === 0) return []
  const earlier = listing.rows.length - MOST_SHOWN
  const shown = listing.rows.slice(-MOST_SHOWN).map((row) => rowOf(row, listing, reader))
  return [divider, rows(compact([earlier > 0 && { text: spans(`${countText(earlier)} earlier`) }, ...shown]))]
}

/** The burns that no outage accounts for. A filtered list has none, since a burn has nothing to filter by. */
function burnBlocks({ measurements, filter }: Listing, { clock }: Reader): Block[] {
  const lines = filterText(filter) ? [] : burnLines(measurements, clock)
  return lines.length > 0 ? [text(burnCountText(measurements)), ...bullets(lines)] : []
}

const PERIODS = { 'This month': 'this month', 'Last 30 days': '30d', 'This year': 'this year' }

const PRIVATE_ONES = "This list leaves out other channels' private SLOs."

function owedReply(owed: readonly PostmortemState[], listing: Listing, reader: Reader<Context>): Reply {
  const { filter, only, slos, periodName, figures, headings } = listing
  const isOfSomeSlos = only !== undefined || (slos.length > 0 && slos.length < reader.slos.length)
  const mayLackOthers = owed.length === 0 && !isOfSomeSlos && !reader.context.asker.isAlone
  const scope = compact([
    isOfSomeSlos && `for ${namesText(slos.map(({ name }) => name))}`,
    periodName !== 'all' && figures.period.text,
    filterText({ ...filter, missing: undefined }),
  ])
  return {
    blocks: owedBlocks(owed, scope.join(' '), headings, reader),
    parts: compact([
      note(mayLackOthers ? `${OWED_RULE} ${PRIVATE_ONES}` : OWED_RULE),
      note(unjudgedTexts(listing.all, filter, reader.now).join(' ')),
    ]),
    answer: listJson(listing, reader),
    thread: {
      listed: owed.slice(0, MOST_OWED).flatMap(({ incidents: [first] }) => (first ? { incident: refOf(first) } : [])),
    },
  }
}

function listReply(listing: Listing, args: ListArgs, raw: Raw, reader: Reader<Context>): Reply {
  if (listing.owed) return owedReply(listing.owed, listing, reader)
  const { context } = reader
  // After "what was our longest incident?", "it" is that one.
  const standout = isStandout(args.figure) && standoutOf(args.figure, listing, reader.now)
  const listed = standout ? [standout] : listing.rows.slice(-MOST_SHOWN)
  const otherPeriods = Object.entries(PERIODS)
    .filter(([, period]) => period !== listing.periodName)
    .map(([label, period]) => context.button(label, sloCall('incidents', { ...raw, period })))
  return {
    blocks: [
      summaryBlock(args, listing, reader),
      ...rowBlocks(listing, reader),
      ...burnBlocks(listing, reader),
      ...buttons(otherPeriods),
    ],
    parts: compact([note(limitsText(listing, reader))]),
    answer: listJson(listing, reader),
    thread: { listed: listed.map(({ incident }) => ({ incident: refOf(incident) })) },
  }
}

/** Whether a list has no filter but its period. Only then can documents join it, since they only have a day. */
function isOnlyByPeriod({ period: _, teams: __, figure, ...filters }: ListArgs): boolean {
  return (figure === undefined || isStandout(figure)) && Object.values(filters).every((value) => value === undefined)
}

export const incidents = subcommand({
  about: 'How many incidents, the times to detect and repair, and the worst',
  assistant: {
    kind: 'read',
    usage: `[name=] [period=] [about=] ${FIELDS_USAGE} [running=] [length=] [missing=postmortem/cause] [teams=all]`,
  },
  takesLong: true,
  options: LIST_OPTIONS,
  wording: { flags: { running: 'for running incidents' } },
  example: '/slo incidents this month',
  job: 'Look back',
  verbs: ['incidents', 'list'],
  unnamed: readIncidentList,
  answers: [listAnswer],
  async run(args, context, raw): Promise<Reply> {
    const reader = await openReader(context)
    const withUnreadWarning = (reply: Reply): Promise<Reply> =>
      withUnreadNote(reply, usualSlos(reader.slos, reader.viewer.place), reader)
    if (!isOnlyByPeriod(args)) return withUnreadWarning(listReply(await loadListing(args, reader), args, raw, reader))
    const hasRecord = reader.slos.length > 0 || (await findIncidents(reader, { slo: null })).length > 0
    const ofDocuments = hasRecord ? undefined : await postmortemsReply(args.period ?? 'all', context)
    if (ofDocuments) return ofDocuments
    const listing = await loadListing(args, reader)
    const { period } = listing.figures
    const unlogged = (await loadPostmortems(context)).dated.filter(({ incident }) => incident === undefined)
    const postmortems = postmortemsIn(unlogged, period, reader.clock.zone)
    const reply = await withUnreadWarning(listReply(listing, args, raw, reader))
    return withPostmortems(reply, postmortems, period, listing.rows.length > 0, context)
  },
})

export const listAll = subcommand({
  about: 'The SLOs and their incidents',
  hidden: 'plumbing',
  options: {},
  async run(_, context): Promise<Reply> {
    const [budgets, listed] = await Promise.all([show.call({}, context), incidents.call({}, context)])
    const parts = (listed.parts ?? []).filter((part) => !budgets.parts?.some((each) => isDeepStrictEqual(each, part)))
    return { ...listed, parts, blocks: [...withoutButtons(budgets).blocks, ...listed.blocks] }
  },
})
