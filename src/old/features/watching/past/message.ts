// The one message of a reading of the past: its progress, and then its summary.

import { asMessage, gapsText, headline, OLD_DAYS } from '../../../../assistant/watching/past/progress.ts'
import { obstaclesText } from '../../../../assistant/watching/past/sources.ts'
import { ownSlos } from '../../../../assistant/watching/team.ts'
import { type Call, sloCall } from '../../../../core/call.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  compact,
  link,
  list,
  type Row,
  rows,
  spans,
  type Text,
  text,
} from '../../../../core/reply.ts'
import { plural } from '../../../../format/numbers.ts'
import { cut, listText } from '../../../../format/text.ts'
import { channelsOf } from '../../../../store/past-readings.ts'
import type { PastReadingRow } from '../../../../store/schema.ts'
import { dateText } from '../../../../values/day.ts'
import { dateOf } from '../../../../values/time.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { namingOutage } from '../../../replies/outage-labels.ts'
import { OF_PERIOD } from '../../reports/listing.ts'
import { recurringCauses } from '../../reports/recurring.ts'
import { KEPT_MS, tokenFor } from '../../review/actions/post.ts'
import { logFormCall, mayLogByForm } from '../../review/channel/log-form.ts'
import { listIncidents, since } from '../../slo/incidents/list.ts'
import { isInTotals, unconfirmedRecord } from '../../slo/incidents/record.ts'
import { rowCostText, UNKNOWN_COST } from '../../slo/incidents/row-cost.ts'
import type { BudgetStatus } from '../../slo/ledger.ts'
import type { UnloggedOutage } from '../../slo/pending/impact.ts'
import { type Assessed, decideVerdict, vagueOutages } from '../../slo/pending/verdict.ts'
import { loadAssessedStatus, overviewRow, worstFirst } from '../../slo/remaining.ts'
import { outageName } from '../../slo/verdict-text.ts'
import type { Team } from '../channels.ts'
import { isOld, loadFoundActions } from './tidy.ts'

/** It all has to fit into one message. */
const MOST = { outages: 5, budgets: 5, causes: 3, actions: 3, questions: 3, characters: 100 }

function section(title: string, items: readonly Text[], most: number): Block[] {
  if (items.length === 0) return []
  return [text(bold(title), items.length > most && ` (${most} of ${items.length})`), list(items.slice(0, most))]
}

/** Nobody's turn saves a long call for a post. */
async function lastingButton(label: string, call: Call, { workspace, store, now }: Team): Promise<Button> {
  return { label, token: await tokenFor({ act: 'call', call }, workspace, store, now + KEPT_MS) }
}

/** The outages whose size decides whether a budget holds today. Each SLO's widest comes before any second one. */
async function questionBlocks(statuses: readonly BudgetStatus[], team: Team): Promise<Block[]> {
  const open = statuses.flatMap((status) => {
    const { assessment } = status as Assessed
    if (!assessment || !['size', 'no-end'].includes(decideVerdict(assessment).state)) return []
    const vague = vagueOutages(assessment).filter(({ isWaived }) => !isWaived)
    return vague.map((outage, rank) => ({ outage, rank, status: assessment.likely }))
  })
  const asked: Row[] = []
  for (const { outage, status } of open.sort((a, b) => a.rank - b.rank).slice(0, MOST.questions)) {
    const cost = rowCostText(unconfirmedRecord(outage), { clock: status.clock })
    const name = outageName(outage, status.clock)
    const log =
      mayLogByForm(outage, team.context) &&
      (await lastingButton(namingOutage('Log…', outage.label), logFormCall(outage), team))
    asked.push({
      text: spans(
        cost && cost !== UNKNOWN_COST
          ? `${status.slo.name} lost ${cost} to ${name}.`
          : `I don't know what ${name} cost ${status.slo.name}.`,
      ),
      buttons: [log],
    })
  }
  if (asked.length === 0) return []
  const which = asked.length > 1 ? 'the outages below' : 'the outage below'
  const subject = asked.length > 1 ? 'each' : 'it'
  return [
    text(bold(`Today's budget depends on ${which}.`), ` From when to when was ${subject}, and what share failed?`),
    rows(asked),
  ]
}

function outageLine(services: readonly UnloggedOutage[], zone: string): Text {
  const [{ startsAt, title, link: url }] = services as [UnloggedOutage]
  const day = dateText(startsAt, zone)
  const names = listText([...new Set(services.map(({ slo }) => slo?.name ?? 'no SLO yet'))])
  const numbers = compact(services.map(({ label }) => label)).join(', ')
  return spans(
    numbers && `${numbers} · `,
    url ? link(day, url) : day,
    `, ${names}`,
    title && `: ${cut(title, MOST.characters)}`,
  )
}

async function findingsReply(reading: PastReadingRow, team: Team): Promise<Reply> {
  const { context } = team
  const slos = await ownSlos(team)
  const unconfirmed = await listIncidents({ statuses: ['unconfirmed'] }, context)
  const found = unconfirmed.map(({ origin }) => origin).filter(({ isPast, isDismissed }) => isPast && !isDismissed)
  const byReview = Map.groupBy(
    found.toSorted((a, b) => b.startsAt - a.startsAt),
    ({ review }) => review,
  )
  const outages = [...byReview.values()].map((services) => outageLine(services, reading.zone))
  const statuses = worstFirst(await Promise.all(slos.map((slo) => loadAssessedStatus(slo, undefined, context))))
  const budgets = statuses.map((status) => overviewRow(status).text)
  const history = await listIncidents({ ...OF_PERIOD, slos, period: since(reading.startsAt, context) }, context)
  const causes = (await recurringCauses(history.filter(isInTotals), [], context))
    .filter(({ isOfNotes }) => !isOfNotes)
    .map(({ name, incidents }) => spans(`${cut(name, MOST.characters)} (${incidents.length} times)`))
  const open = await loadFoundActions(context)
  const actions = open.map((action) => spans(cut(action.text, MOST.characters)))
  const old = open.filter((action) => isOld(action, reading.orderedAt)).length
  const hasFindings = outages.length > 0 || open.length > 0
  return asMessage([
    text(
      bold(headline(reading, outages.length)),
      hasFindings && ' A language model read them, and nobody has confirmed this yet.',
    ),
    ...section('Latest outages', outages, MOST.outages),
    ...section('Budgets today', budgets, MOST.budgets),
    ...section('Causes that came back', causes, MOST.causes),
    ...section('Actions that nobody has called done', actions, MOST.actions),
    ...(await questionBlocks(statuses, team)),
    text(gapsText(reading, team)),
    ...buttons([
      hasFindings &&
        (await lastingButton(
          'All outages',
          sloCall('incidents', { period: `since ${dateOf(reading.startsAt, reading.zone)}` }),
          team,
        )),
      old > 0 && context.button(`Close ${plural(old, 'action')} older than ${OLD_DAYS} days`, sloCall('past-close')),
      hasFindings && context.button('Remove what nobody has touched', sloCall('past-remove')),
    ]),
  ])
}

export async function summaryReply(reading: PastReadingRow, team: Team): Promise<Reply> {
  if (reading.state === 'removed')
    return asMessage([text("I've removed what I found in past talk, unless somebody had touched it.")])
  // The channel may have got another company since the order.
  if ((await team.channels.describe(team.workspace, team.place))?.isShared)
    return asMessage([text("I've stopped reading past talk.")])
  if (reading.state === 'done' || reading.messages > 0) return findingsReply(reading, team)
  const words = ["I've stopped reading past talk, and have saved nothing.", obstaclesText(channelsOf(reading), team)]
  return asMessage([text(compact(words).join(' '))])
}
