// Lists and counts the dated postmortems among the team's documents. They're history too, and need no SLO.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import {
  type Block,
  bold,
  buttons,
  caveat,
  compact,
  list,
  menu,
  note,
  type Reply,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { readPeriod } from '../../values/asked-period.ts'
import { clockOf } from '../../values/asker-zone.ts'
import type { Period } from '../../values/budget-period.ts'
import { type Document, documentToJson, NOT_REMEMBERED, sourceText } from '../documents/document.ts'
import { isPostmortem } from '../documents/genre.ts'
import { documentsIn, loadCorpus, notSearchedText } from '../documents/readable.ts'
import { answerButton } from '../documents/show.ts'
import { exclusiveEnd } from '../slos/objective.ts'

export type Postmortem = Document & { readonly date: string }

export interface Postmortems {
  /** The latest first. */
  readonly dated: readonly Postmortem[]
  /** What a count of them lacks, as sentences. */
  readonly doubt: string
}

const MOST = { listed: 12, beside: 3, inMenu: 25, years: 3 }

/** A text that is both in the folder and uploaded counts once. */
export async function loadPostmortems(context: Context): Promise<Postmortems> {
  const corpus = await loadCorpus(context)
  const all = [
    ...new Map(
      documentsIn(corpus)
        .filter(isPostmortem)
        .map((each) => [each.text, each]),
    ).values(),
  ]
  const dated = all.filter((each): each is Postmortem => each.date !== undefined)
  const undated = all.length - dated.length
  const doubt = compact([
    undated > 0 && `I can't place ${plural(undated, 'postmortem')} without a date.`,
    notSearchedText(corpus),
  ])
  return {
    dated: dated.sort((a, b) => b.date.localeCompare(a.date) || a.path.localeCompare(b.path)),
    doubt: doubt.join(' '),
  }
}

export const dayOf = (at: number, zone: string): string =>
  Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(zone).toPlainDate().toString()

export function within(dated: readonly Postmortem[], period: Period, zone: string): Postmortem[] {
  const first = dayOf(period.from, zone)
  const last = dayOf(exclusiveEnd(period) - 1, zone)
  return dated.filter(({ date }) => date >= first && date <= last)
}

function listBlock(found: readonly Postmortem[], most: number): Block {
  const earlier = found.length > most ? [spans(`${countText(found.length - most)} earlier`)] : []
  return list([...found.slice(0, most).map((each) => sourceText(each)), ...earlier])
}

const openMenu = (found: readonly Postmortem[], context: Context): Block[] =>
  menu(
    'Open a postmortem',
    found.slice(0, MOST.inMenu).map((item) => answerButton({ item, at: 0 }, context)),
  )

/** The answer about a period's incidents if no SLO is saved. Undefined if there's no dated postmortem either. */
export async function postmortemsReply(periodName: string, context: Context): Promise<Reply | undefined> {
  const { dated, doubt } = await loadPostmortems(context)
  if (dated.length === 0) return undefined
  const { zone } = await clockOf(context)
  const period = await readPeriod(periodName, context, zone)
  const found = within(dated, period, zone)
  const years = [...new Set(dated.map(({ date }) => date.slice(0, 4)))].filter((year) => year !== periodName)
  const count = found.length > 0 ? plural(found.length, 'postmortem') : 'no postmortem'
  const blocks = compact([
    text(
      bold(`Your documents have ${count} ${period.text}`),
      found.length > 1 && ', the latest first',
      found.length > 0 ? ':' : '.',
    ),
    found.length > 0
      ? listBlock(found, MOST.listed)
      : text('The latest of all is ', ...sourceText(dated[0] as Postmortem), '.'),
    ...buttons(years.slice(0, MOST.years).map((year) => context.button(year, sloCall('incidents', { period: year })))),
    ...openMenu(found, context),
  ])
  const documents = found.slice(0, MOST.inMenu).map((each) => documentToJson(each, ''))
  const answer = { type: 'document-list' as const, count: found.length, documents }
  const onlyDates = note('I only go by their dates. For downtime and the time to repair, save an SLO and log them.')
  return withParts<Reply>({ blocks, answer, remembered: NOT_REMEMBERED }, caveat(doubt), onlyDates)
}

interface Beside {
  readonly found: readonly Postmortem[]
  /** Such as "in 2023". */
  readonly when: string
  /** Whether the reply lists any incident. */
  readonly hasLogged: boolean
}

/** Names postmortems under a reply about logged incidents. They aren't added up, because one may tell of a logged incident. */
export function withPostmortems<R extends Pick<Reply, 'blocks' | 'parts' | 'remembered'>>(
  reply: R,
  { found, when, hasLogged }: Beside,
  context: Context,
): R {
  if (found.length === 0) return reply
  const lead = `Your documents ${hasLogged ? 'also ' : ''}have ${plural(found.length, 'postmortem')} ${when}${hasLogged ? ", which I haven't counted" : ''}:`
  const blocks = [text(lead), listBlock(found, hasLogged ? MOST.beside : MOST.listed)]
  return withParts<R>(
    { ...reply, blocks: [...reply.blocks, ...openMenu(found, context)], remembered: NOT_REMEMBERED },
    { role: 'caveat', blocks },
  )
}
