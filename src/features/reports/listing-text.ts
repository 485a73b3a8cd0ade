// Words a list of incidents: what was asked comes first, then the figures, then what they leave out.

import { type Block, bold, compact, text } from '../../core/reply.ts'
import { countText, plural } from '../../lib/format/numbers.ts'
import { listText, withStop } from '../../lib/format/text.ts'
import type { Ms } from '../../store/schema.ts'
import { soFarText } from '../../values/period-before.ts'
import { incidentLine, lengthText } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import { correctedNameText } from '../slos/choose.ts'
import { isStandout } from './asked-figure.ts'
import { countedDowntime, figuresIn } from './figures.ts'
import { comparedText, countAndDowntimeText, downText, downtimeText, outagesText, spreadText } from './figures-text.ts'
import { filterText, unjudgedTexts } from './filter.ts'
import { hasRank, type ListArgs, type Listing, standoutOf } from './listing.ts'
import { isCounted, isLogged, type Listed } from './rows.ts'
import { namesText, unseenText } from './scope.ts'
import { type ResponseMetric, TIMES } from './spread.ts'

export const unconfirmedIn = (rows: readonly Listed[]): Listed[] =>
  rows.filter((row) => !isLogged(row) && isCounted(row))

/** Such as "3 incidents logged for api in November 2026". An unconfirmed outage is in it, so that it never reads as an all-clear. */
function headline({ figures, before, filter, only }: Listing, now: Ms): string {
  return compact([
    outagesText(figures),
    filterText(filter),
    only && `for ${only.name}`,
    before ? soFarText(figures.period, now) : figures.period.text,
  ]).join(' ')
}

/** Such as "60 minutes of it in the hours that count". Empty unless an SLO's hours leave some of the total out. */
function countedText({ rows, figures }: Listing, now: Ms): string {
  const counted = countedDowntime(rows, figures.period, now)
  if (counted === undefined || counted >= figures.downtime) return ''
  return `${counted === 0 ? 'none' : lengthText(counted)} of it in the hours that count`
}

/** The rest of the headline's sentence, such as ", 47 minutes down in total." */
function totalsText(listing: Listing, now: Ms): string {
  const { figures, before, filter, rows, all } = listing
  const leftOut = Map.groupBy(
    rows.filter((row) => !isCounted(row)),
    ({ incident }) => incident.counts,
  )
  const kinds = [...leftOut].map(([counts, own]) => `${countText(own.length)} ${counts}`)
  const down = downtimeText(figures)
  const clauses = compact([
    filterText(filter) && `of ${countText(figuresIn(all, figures.period, now).outages.length)}`,
    down && `${down} down in total`,
    down && countedText(listing, now),
    kinds.length > 0 && `not counting ${listText(kinds)}`,
    before && `against ${countAndDowntimeText(before)}`,
  ])
  return `${clauses.map((clause) => `, ${clause}`).join('')}.`
}

/** Such as "checkout had 3 (66 minutes down) and search had 2 (40 minutes down)." */
function servicesText({ rows, figures: { period } }: Listing, now: Ms): string {
  const counts = [...Map.groupBy(rows.filter(isCounted), ({ name }) => name || 'an unnamed service')]
    .map(([name, own]) => ({ name, ...figuresIn(own, period, now) }))
    .sort((a, b) => b.outages.length - a.outages.length)
    .map((each) => `${each.name} had ${countText(each.outages.length)}${downText(each)}`)
  return counts.length > 0 ? `${namesText(counts)}.` : ''
}

const timeLine = (time: ResponseMetric, { figures, before }: Listing): string =>
  before ? comparedText(time, figures, before) : spreadText(time, figures)

/** The first line, if the call asks for one figure and there's an incident to give it. */
function askedLine(asked: ListArgs['figure'], listing: Listing, reader: Reader): string {
  if (asked === undefined) return ''
  if (asked === 'by-service') return servicesText(listing, reader.now)
  if (!isStandout(asked)) return listing.rows.length > 0 || listing.before ? timeLine(asked, listing) : ''
  const row = standoutOf(asked, listing, reader.now)
  return row ? withStop(`The ${asked} was ${incidentLine(row.incident, reader)}`) : ''
}

export function summaryBlock({ figure: asked, name }: ListArgs, listing: Listing, reader: Reader): Block {
  const { figures, before, only } = listing
  const lead = askedLine(asked, listing, reader)
  const isWorthSaying = (time: ResponseMetric): boolean =>
    before ? Boolean(figures[time] ?? before[time]) : Boolean(figures[time]) && figures.outages.length > 1
  const times = lead ? [] : TIMES.filter(isWorthSaying).map((time) => timeLine(time, listing))
  const worst = !asked && !before && figures.outages.length > 1 && askedLine('worst', listing, reader)
  const head = headline(listing, reader.now)
  return text(
    bold(lead || head),
    lead && `\n${head}`,
    totalsText(listing, reader.now),
    only && correctedNameText(name, only),
    ...compact([times.join(' '), worst]).map((line) => `\n${line}`),
  )
}

/** What the figures leave out, for the small print. */
export function limitsText({ slos, filter, all, rows, figures, measurements }: Listing, reader: Reader): string {
  const vague = unconfirmedIn(rows).filter((row) => !hasRank(row, reader.now))
  const hidden = [...new Set(all.flatMap(({ isHidden, name }) => (isHidden && name ? name : [])))]
  const needsReviews = Boolean(filter.about ?? filter.missing) && hidden.length > 0
  return compact([
    slos.some(({ indicator }) => indicator) &&
      'These totals are of the outages on record. The budget counts all that Prometheus measured.',
    measurements.limits,
    figures.outages.some((outage) => outage.length > 1) && 'An incident that hit several services counts once.',
    vague.length > 0 &&
      rows.length > 1 &&
      `I can't rank ${plural(vague.length, 'unconfirmed outage')} without exact figures.`,
    ...unjudgedTexts(all.filter(isCounted), filter, reader.now),
    needsReviews
      ? `I can't read all reviews of ${namesText(hidden)} from here, so ask where they were written.`
      : unseenText(slos, reader),
  ]).join(' ')
}
