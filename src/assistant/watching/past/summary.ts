// The one message of a backfill: its progress while it runs, and then the summary of what it has found.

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
import { changeCall } from '../../../features/incidents/buttons.ts'
import { figuresText, incidentName } from '../../../features/record/describe.ts'
import { pastRecordText } from '../../../features/record/gaps.ts'
import { findEntries, type Reader } from '../../../features/record/reader.ts'
import { isExact } from '../../../features/record/size.ts'
import { balanceSpans } from '../../../features/slos/budget-text.ts'
import { usualSlos } from '../../../features/slos/choose.ts'
import { loadStandings } from '../../../features/slos/standing.ts'
import { decide, type Verdict } from '../../../features/slos/verdict.ts'
import { countText, plural } from '../../../lib/format/numbers.ts'
import { cut } from '../../../lib/format/text.ts'
import { isRunning, totalOf, wholeFrom } from '../../../store/queries/past-readings.ts'
import type { Incident } from '../../../store/record.ts'
import { dateText } from '../../../values/day.ts'
import { dateOf } from '../../../values/time.ts'
import { asNotice, openPosting, type Scope } from '../scope.ts'
import { BECAUSE } from '../watch.ts'
import { obstaclesText } from './sources.ts'
import type { Wait } from './step.ts'
import { MOST_PAST_MESSAGES } from './survey.ts'
import { isOld, loadFoundActions, loadFoundIncidents, OLD_DAYS, type Readings } from './tidy.ts'

function waitText(wait: Wait): string {
  if (wait === 'limit') return " I've used today's quota of requests to the language model, and go on tomorrow."
  return ` I'm waiting, because ${wait === 'new-talk' ? 'new messages come first' : BECAUSE[wait]}.`
}

export function progressReply(readings: Readings, wait: Wait | undefined, { context }: Scope): Reply {
  const [{ askedFrom, zone }] = readings
  const messages = totalOf(readings, 'messages')
  const toGo = plural(readings.filter(isRunning).length, 'channel')
  const progress =
    messages > 0
      ? ` I've read ${plural(messages, 'message')}, with ${toGo} to go.`
      : " I'm looking through the channels first."
  return asNotice([
    text(bold(`I'm reading what people wrote since ${dateText(askedFrom, zone)}.`), progress, wait && waitText(wait)),
    ...buttons([context.button('Stop', sloCall('watch', { turn: 'off', past: 'yes' }))]),
  ])
}

/** Whether it has read some channel, and all that it could. */
const isFinished = (readings: Readings): boolean =>
  readings.some(({ state }) => state === 'done') &&
  readings.every(({ state, obstacle }) => state === 'done' || obstacle)

/** The summary's first sentence, as "I found 3 outages in 1,200 messages since" a day. */
function headline(readings: Readings, outages: number): string {
  const since = dateText(Math.max(...readings.map(wholeFrom)), readings[0].zone)
  const outagesText = outages > 0 ? plural(outages, 'outage') : 'no new outage'
  const found = `${outagesText} in ${plural(totalOf(readings, 'messages'), 'message')} since ${since}`
  return isFinished(readings) ? `I found ${found}.` : `I stopped early, with ${found}.`
}

function gapsText(readings: Readings): string {
  const isCut = readings.some(({ startsAt, askedFrom }) => startsAt > askedFrom)
  return compact([
    isCut && `A channel had over ${countText(MOST_PAST_MESSAGES)} messages, so I only read its newest.`,
    pastRecordText(readings, readings[0].zone),
  ]).join(' ')
}

/** It all has to fit into one message. */
const MOST = { outages: 5, budgets: 5, actions: 3, questions: 3, characters: 100 }

const ONLY_OWN = "Guests or another company read along, so this only has what concerns this channel's own SLOs."

function section(title: string, items: readonly Text[], most: number): Block[] {
  if (items.length === 0) return []
  return [text(bold(title), items.length > most && ` (${most} of ${items.length})`), list(items.slice(0, most))]
}

async function outageLines(incidents: readonly Incident[], reader: Reader): Promise<Text[]> {
  const id = incidents.map(({ review }) => review)
  const [reviews, titles] = await Promise.all([
    reader.queries.find('review', { workspace: reader.workspace, id }),
    findEntries(reader, { review: id, kind: 'title' }),
  ])
  return incidents.toReversed().map((incident) => {
    const name = incidentName(incident, reader)
    const url = reviews.find((review) => review.id === incident.review)?.link
    const title = titles.find(({ review }) => review === incident.review)?.text
    return spans(
      url ? link(name, url) : name,
      title && ` · ${cut(title, MOST.characters)}`,
      ` (${figuresText(incident, reader.clock)})`,
    )
  })
}

/** Asks for the figures of the vague outages whose size decides whether a budget holds today, each with a Log button. */
function questionBlocks(verdicts: readonly Verdict[], reader: Reader, { context }: Scope): Block[] {
  const vague = verdicts
    .filter(({ ground }) => ground.kind === 'unsure')
    .flatMap(({ budget }) => budget.unconfirmed.filter(({ phases }) => !phases.every(isExact)))
    .slice(0, MOST.questions)
  if (vague.length === 0) return []
  const asked = vague.map((incident) => ({
    text: spans(`${incidentName(incident, reader)}: ${figuresText(incident, reader.clock)}`),
    buttons: compact([context.button(`Log #${incident.number}…`, changeCall(incident))]),
  }))
  return [
    text(
      bold("Today's budget depends on what follows."),
      ' From when to when was it, and what percentage of requests failed?',
    ),
    rows(asked),
  ]
}

/** Names the channels that couldn't be read, unless guests or another company read along. */
function unreadText(readings: Readings, { viewer }: Reader, scope: Scope): string | undefined {
  return viewer.readsWorkspace ? obstaclesText(readings, scope) : undefined
}

/** The summary of a backfill: its outages, today's budgets, the open actions, any gaps, and the buttons to tidy up. */
async function findingsReply(readings: Readings, reader: Reader, scope: Scope): Promise<Reply> {
  const { context } = scope
  const [reading] = readings
  const [found, open] = await Promise.all([loadFoundIncidents(readings, reader), loadFoundActions(readings, reader)])
  const verdicts = (await loadStandings(reader, usualSlos(reader.slos, scope.place), false)).map(decide)
  const budgets = verdicts.map(({ budget }) => spans(`${budget.slo.name}: `, ...balanceSpans(budget)))
  const old = open.filter((action) => isOld(action, reading.orderedAt)).length
  const hasFindings = found.length + open.length > 0
  const outages = new Set(found.map(({ review }) => review)).size
  const isWhole = reader.viewer.readsWorkspace
  const period = `since ${dateOf(reading.askedFrom, reading.zone)}`
  return asNotice([
    text(
      bold(headline(readings, outages)),
      hasFindings && ' A language model read them, and nobody has confirmed this yet.',
    ),
    ...section('Latest outages', await outageLines(found, reader), MOST.outages),
    ...section('Budgets today', budgets, MOST.budgets),
    ...section(
      'Actions that nobody has called done',
      open.map((action) => spans(cut(action.text, MOST.characters))),
      MOST.actions,
    ),
    ...questionBlocks(verdicts, reader, scope),
    text(compact([gapsText(readings), unreadText(readings, reader, scope), !isWhole && ONLY_OWN]).join(' ')),
    ...buttons([
      hasFindings && context.button('All outages', sloCall('incidents', { period })),
      old > 0 &&
        context.button(
          `Close ${plural(old, 'action')} older than ${OLD_DAYS} days`,
          sloCall('tidy', { act: 'close' }),
        ),
      hasFindings && context.button('Remove what nobody has touched', sloCall('tidy', { act: 'delete' })),
    ]),
  ])
}

export async function pastSummary(readings: Readings, scope: Scope): Promise<Reply> {
  if (readings[0].state === 'removed')
    return asNotice([text("I've removed what the backfill found, unless somebody had touched it.")])
  const reader = await openPosting(scope.context)
  if (isFinished(readings) || totalOf(readings, 'messages') > 0) return findingsReply(readings, reader, scope)
  const words = ["I've stopped the backfill, and have saved nothing.", unreadText(readings, reader, scope)]
  return asNotice([text(compact(words).join(' '))])
}
