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
import type { Document } from '../../core/services/documents.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { clockOf } from '../../values/asker-zone.ts'
import type { Period } from '../../values/periods/period.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { isoDayOf } from '../../values/time.ts'
import { documentToJson, isPostmortem, NOT_REMEMBERED, sourceText } from '../documents/document.ts'
import { documentsIn, loadCorpus, notSearchedText } from '../documents/readable.ts'
import { answerButton } from '../documents/show.ts'
import { exclusiveEnd } from '../slos/objective.ts'

export type Postmortem = Document & { readonly date: string }

const MOST = { listed: 12, beside: 3, inMenu: 25, years: 3 }

/** The dated postmortems, the latest first, and what a count of them lacks. A text that's in the folder and uploaded counts once. */
export async function loadPostmortems(context: Context): Promise<{ dated: Postmortem[]; doubt: string }> {
  const corpus = await loadCorpus(context)
  const postmortems = documentsIn(corpus).filter(isPostmortem)
  const all = [...new Map(postmortems.map((each) => [each.text, each])).values()]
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

export function postmortemsIn(dated: readonly Postmortem[], period: Period, zone: string): Postmortem[] {
  const first = isoDayOf(period.from, zone)
  const last = isoDayOf(exclusiveEnd(period) - 1, zone)
  return dated.filter(({ date }) => date >= first && date <= last)
}

function listBlock(postmortems: readonly Postmortem[], most: number): Block {
  const earlier = postmortems.length > most ? [spans(`${countText(postmortems.length - most)} earlier`)] : []
  return list([...postmortems.slice(0, most).map((each) => sourceText(each)), ...earlier])
}

const openMenu = (postmortems: readonly Postmortem[], context: Context): Block[] =>
  menu(
    'Open a postmortem',
    postmortems.slice(0, MOST.inMenu).map((item) => answerButton({ item, at: 0 }, context)),
  )

/** The answer about a period's incidents if no SLO is saved. Undefined if there's no dated postmortem either. */
export async function postmortemsReply(periodName: string, context: Context): Promise<Reply | undefined> {
  const { dated, doubt } = await loadPostmortems(context)
  if (dated.length === 0) return undefined
  const { zone } = await clockOf(context)
  const period = await readPeriod(periodName, context, zone)
  const postmortems = postmortemsIn(dated, period, zone)
  const years = [...new Set(dated.map(({ date }) => date.slice(0, 4)))].filter((year) => year !== periodName)
  const count = postmortems.length > 0 ? plural(postmortems.length, 'postmortem') : 'no postmortem'
  const blocks = compact([
    text(
      bold(`Your documents have ${count} ${period.text}`),
      postmortems.length > 1 && ', the latest first',
      postmortems.length > 0 ? ':' : '.',
    ),
    postmortems.length > 0
      ? listBlock(postmortems, MOST.listed)
      : text('The latest of all is ', ...sourceText(dated[0] as Postmortem), '.'),
    ...buttons(
      years.slice(0, MOST.years).map((year) => context.button(year, sloCall('incidents', { period: year }))),
    ),
    ...openMenu(postmortems, context),
  ])
  const documents = postmortems.slice(0, MOST.inMenu).map((each) => documentToJson(each, ''))
  const answer = { type: 'document-list' as const, count: postmortems.length, documents }
  const onlyDates = note('I only go by their dates. For downtime and the time to repair, save an SLO and log them.')
  return withParts<Reply>({ blocks, answer, remembered: NOT_REMEMBERED }, caveat(doubt), onlyDates)
}

/** Names the period's postmortems under a list of incidents. They aren't added up, because one may tell of a logged incident. */
export function withPostmortems(
  reply: Reply,
  postmortems: readonly Postmortem[],
  period: Period,
  hasLogged: boolean,
  context: Context,
): Reply {
  if (postmortems.length === 0) return reply
  const count = `${plural(postmortems.length, 'postmortem')} ${period.text}`
  const lead = hasLogged
    ? `Your documents also have ${count}, which I haven't counted:`
    : `Your documents have ${count}:`
  const blocks = [text(lead), listBlock(postmortems, hasLogged ? MOST.beside : MOST.listed)]
  const withMenu = {
    ...reply,
    blocks: [...reply.blocks, ...openMenu(postmortems, context)],
    remembered: NOT_REMEMBERED,
  }
  return withParts<Reply>(withMenu, { role: 'caveat', blocks })
}
