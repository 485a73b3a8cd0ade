// The summary that the message of a reading of the past becomes.

import { sloCall } from '../../../core/call.ts'
import {
  type Block,
  bold,
  buttons,
  compact,
  link,
  list,
  type Reply,
  rows,
  spans,
  type Text,
  text,
} from '../../../core/reply.ts'
import { plural } from '../../../format/numbers.ts'
import { cut } from '../../../format/text.ts'
import { changeCall } from '../../../incidents/buttons.ts'
import { figuresText, incidentName } from '../../../record/describe.ts'
import { findLines, openReader, type Reader } from '../../../record/reader.ts'
import { isExact } from '../../../record/size.ts'
import { balanceSpans } from '../../../slos/budget-text.ts'
import { decide, loadStandings, type Verdict } from '../../../slos/verdict.ts'
import { channelsOf } from '../../../store/past-readings.ts'
import type { Incident } from '../../../store/record.ts'
import type { PastReadingRow } from '../../../store/schema.ts'
import { dateOf } from '../../../values/time.ts'
import type { RecordTeam } from '../open-team.ts'
import { ownSlos } from '../team.ts'
import { asMessage, gapsText, headline, OLD_DAYS } from './progress.ts'
import { obstaclesText } from './sources.ts'
import { isOld, loadFoundActions, loadFoundIncidents } from './tidy.ts'

/** It all has to fit into one message. */
const MOST = { outages: 5, budgets: 5, actions: 3, questions: 3, characters: 100 }

function section(title: string, items: readonly Text[], most: number): Block[] {
  if (items.length === 0) return []
  return [text(bold(title), items.length > most && ` (${most} of ${items.length})`), list(items.slice(0, most))]
}

async function outageLines(found: readonly Incident[], reader: Reader): Promise<Text[]> {
  const id = found.map(({ review }) => review)
  const [reviews, titles] = await Promise.all([
    reader.queries.find('review', { workspace: reader.workspace, id }),
    findLines(reader, { review: id, kind: 'title' }),
  ])
  return found.toReversed().map((incident) => {
    const name = incidentName(incident, reader)
    const url = reviews.find((each) => each.id === incident.review)?.link
    const title = titles.find(({ review }) => review === incident.review)?.text
    return spans(
      url ? link(name, url) : name,
      title && ` · ${cut(title, MOST.characters)}`,
      ` (${figuresText(incident, reader.clock)})`,
    )
  })
}

/** The outages whose size decides whether a budget holds today. */
function questionBlocks(verdicts: readonly Verdict[], reader: Reader, { context }: RecordTeam): Block[] {
  const vague = verdicts
    .filter(({ ground }) => ground.kind === 'unsure')
    .flatMap(({ budget }) => budget.unconfirmed.filter(({ phases }) => !phases.every(isExact)))
    .slice(0, MOST.questions)
  if (vague.length === 0) return []
  const asked = vague.map((each) => ({
    text: spans(`${incidentName(each, reader)}: ${figuresText(each, reader.clock)}`),
    buttons: compact([context.button(`Log #${each.number}…`, changeCall(each))]),
  }))
  return [
    text(bold("Today's budget depends on what follows."), ' From when to when was it, and what share failed?'),
    rows(asked),
  ]
}

async function findingsReply(reading: PastReadingRow, team: RecordTeam): Promise<Reply> {
  const { context } = team
  const reader = await openReader(context)
  const [found, open] = await Promise.all([loadFoundIncidents(reading, reader), loadFoundActions(reader)])
  const verdicts = (await loadStandings(reader, await ownSlos(team), false)).map(decide)
  const budgets = verdicts.map(({ budget }) => spans(`${budget.slo.name}: `, ...balanceSpans(budget)))
  const old = open.filter((action) => isOld(action, reading.orderedAt)).length
  const hasFindings = found.length + open.length > 0
  const outages = new Set(found.map(({ review }) => review)).size
  const period = `since ${dateOf(reading.startsAt, reading.zone)}`
  return asMessage([
    text(
      bold(headline(reading, outages)),
      hasFindings && ' A language model read them, and nobody has confirmed this yet.',
    ),
    ...section('Latest outages', await outageLines(found, reader), MOST.outages),
    ...section('Budgets today', budgets, MOST.budgets),
    ...section(
      'Actions that nobody has called done',
      open.map((action) => spans(cut(action.text, MOST.characters))),
      MOST.actions,
    ),
    ...questionBlocks(verdicts, reader, team),
    text(gapsText(reading, team)),
    ...buttons([
      hasFindings && context.button('All outages', sloCall('incidents', { period })),
      old > 0 &&
        context.button(`Close ${plural(old, 'action')} older than ${OLD_DAYS} days`, sloCall('tidy', { act: 'close' })),
      hasFindings && context.button('Remove what nobody has touched', sloCall('tidy', { act: 'delete' })),
    ]),
  ])
}

export async function pastSummary(reading: PastReadingRow, team: RecordTeam): Promise<Reply> {
  if (reading.state === 'removed')
    return asMessage([text("I've removed what I found in past talk, unless somebody had touched it.")])
  // The channel may have got another company since the order.
  if ((await team.channels.describe(team.workspace, team.place))?.isShared)
    return asMessage([text("I've stopped reading past talk.")])
  if (reading.state === 'done' || reading.messages > 0) return findingsReply(reading, team)
  const words = ["I've stopped reading past talk, and have saved nothing.", obstaclesText(channelsOf(reading), team)]
  return asMessage([text(compact(words).join(' '))])
}
