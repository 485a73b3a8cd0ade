// /slo breakdown: where an outage failed, by the labels of its SLO's series.

import { seesSeries } from '../../../core/access/checks.ts'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { type Reply, smallText, text } from '../../../core/reply.ts'
import type { SloBreakdown } from '../../../core/services/prometheus.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Clock } from '../../../values/types.ts'
import {
  BREAKDOWN_EXAMPLE,
  breakdownAnswer,
  breakdownJson,
  findLabel,
  labelButtons,
  labelName,
} from '../../burns/breakdown-answer.ts'
import { breakdownSpans, labelTable } from '../../burns/breakdown-text.ts'
import { checkMaySee, seriesSource } from '../../burns/claims.ts'
import { findLatestBurn } from '../../burns/latest-burn.ts'
import { type AskedSpan, loadBreakdown } from '../../burns/load-breakdown.ts'
import { connectedSlos, onlyMeasuredSlo } from '../../burns/outage.ts'
import { checkNotBoth, NOT_CONNECTED, PERIOD, spanText } from '../../burns/spans.ts'
import { readTimes } from '../../burns/times.ts'
import { CONNECT_EXAMPLE } from '../../prometheus/promql.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { findReview, refOf, WHICH, type Which } from '../find.ts'
import { incidentOrPeriod } from '../typed.ts'
import { outageMeant } from './measured.ts'
import { viewOf } from './view.ts'

interface Meant {
  readonly slo: SloRow
  readonly span: AskedSpan
  /** The options that mean the same again. */
  readonly raw: Raw
  readonly clock: Clock
  readonly incident?: Incident
}

async function periodMeant(period: string, name: string | undefined, call: Call, turn: Turn): Promise<Meant> {
  const slo = onlyMeasuredSlo(name, call, turn)
  const { from, to } = await readTimes(period, turn.context, turn.clock)
  return { slo, span: { from, to, isOutage: false }, raw: { name: slo.name, period }, clock: turn.clock }
}

/** The named incident, or else the thread's outage, a burn of the last hours, or the latest incident. */
async function findMeant(which: Which, call: Call, turn: Turn): Promise<Meant> {
  const isOpen = which.incident === undefined && !(await threadReview(turn))?.incidents.length
  const burn = isOpen && (await findLatestBurn(connectedSlos(which.name, turn), turn.context))
  if (burn) return { ...burn, raw: { name: burn.slo.name }, clock: turn.clock }
  const view = await viewOf(await findReview(which, call, turn), turn)
  const found = await outageMeant(which, view)
  if (found === NOT_CONNECTED) throw new Refusal('not-connected', found, CONNECT_EXAMPLE)
  if (typeof found === 'string') throw new Refusal('no-incident', found, '/slo breakdown period=yesterday')
  const { slo, outage, incident } = found
  return {
    slo,
    span: { ...outage, isOutage: true },
    raw: { incident: refOf(incident) },
    clock: view.reader.clock,
    incident,
  }
}

/** A burn's edges are only known to a scrape or two. */
const SAME_WITHIN_MS = 2 * 60_000

/** Says which time it is, and if that's not the incident's own, since their counts then differ. */
function scopeText({ slo, span, clock, incident }: Meant, found: SloBreakdown): string {
  const scope = `That's ${slo.name}, ${spanText(found, clock)}`
  if (!incident) return `${scope}.`
  const isOwn = Math.max(Math.abs(found.from - span.from), Math.abs(found.to - span.to)) <= SAME_WITHIN_MS
  return isOwn
    ? `${scope} (#${incident.number}).`
    : `${scope}. I went by the burn, and #${incident.number} has other times.`
}

export const breakdown = subcommand({
  about: 'Where an outage failed: which pods, routes or regions',
  assistant: { kind: 'read', usage: '[incident=] [by=]' },
  hidden: 'askable',
  options: { ...WHICH, by: optional(labelName, 'A label to list the values of, such as route'), period: PERIOD },
  example: BREAKDOWN_EXAMPLE,
  job: 'Measure with Prometheus',
  unnamed(words): Call {
    const [rest = '', by] = ` ${words.text}`.split(/ by (?=\S+$)/i)
    return sloCall('breakdown', { ...incidentOrPeriod({ ...words, text: rest.trim() }), by })
  },
  answers: [breakdownAnswer],
  async run({ by: label, period, ...which }, context, raw): Promise<Reply> {
    checkNotBoth(which.incident, period)
    const turn = await openReader(context)
    const call = sloCall('breakdown', raw)
    const meant = await (period === undefined
      ? findMeant(which, call, turn)
      : periodMeant(period, which.name, call, turn))
    const { slo, span, incident } = meant
    const source = seriesSource(turn)
    await checkMaySee(slo, source)
    const found = await loadBreakdown(slo, span, source)
    const by = label === undefined ? undefined : findLabel(label, found)
    const isForAll = await seesSeries(source.asker, source.viewer, slo)
    return {
      blocks: [
        text(...breakdownSpans(found)),
        ...(by ? labelTable(by, found) : []),
        ...smallText(scopeText(meant, found)),
        ...smallText(!isForAll && 'Only you see this, because another company may be reading along.'),
        ...labelButtons(meant.raw, found, by, context),
      ],
      answer: breakdownJson(slo.name, { ...found, ...found.counted }, by),
      ...(!isForAll && { private: true }),
      ...(incident && { thread: { review: incident.review } }),
    }
  },
})
