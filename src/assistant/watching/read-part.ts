// Has the model read one request's worth of a watched channel, saves the findings, and asks for their cards.

import type { Model } from '../../core/services/model.ts'
import type { Finding } from '../../incidents/findings/finding.ts'
import { recordQueries } from '../../record/queries.ts'
import { openReader } from '../../record/reader.ts'
import { isExact, isRunning } from '../../record/size.ts'
import { askModel, type Messages, saveReading, toFindings } from '../talk/keep-reading.ts'
import { shownRecord } from '../talk/load-record.ts'
import type { Findings, Said } from '../talk/reading/items.ts'
import { answerReplies, type CardReply } from './answer-replies.ts'
import { wantCards } from './cards.ts'
import { startCheck } from './check-watch.ts'
import { Overtaken } from './checked-model.ts'
import type { Watchers } from './fetch.ts'
import { askAboutPostponed } from './postponed.ts'
import { isReading } from './team.ts'
import { conversationOf, loadWatchSetting, teamsIn, withTeams } from './watch-setting.ts'
import { watchWrites } from './watch-store.ts'

const REMARK =
  "Nobody has asked: you read all that is written in the team's channels. Other teams may write there too, so leave out the outages of services that have no SLO above. A message that reports trouble for a service's users is enough for an outage, even without an end or a share. Trouble with one machine or job is none, unless something shows that users felt it."

async function loadAbout({ fresh }: Messages, watchers: Watchers): Promise<Required<Omit<About, 'until'>>> {
  const [{ team, watch }] = watchers
  const here = { workspace: team.workspace, place: watch.source }
  const thread = [...new Set(fresh.flatMap((each) => conversationOf(each, watchers) ?? []))]
  const store = await team.context.store()
  const [begun, cards] = await Promise.all([
    store.use(recordQueries).find('review', { ...here, thread }),
    store.use(watchWrites).cardsAtTopLevel(here),
  ])
  const below = fresh.flatMap((message) => {
    const card = cards.find(({ ref }) => ref && message.in?.thread === team.channels.threadBelow?.(ref))
    return card ? { message, review: card.id } : []
  })
  const reviews = [...new Set([...begun.map(({ id }) => id), ...below.map(({ review }) => review)])]
  return { reviews, replies: below.filter(({ message }) => message.ownWords?.trim()) }
}

/** A member who gives all figures below a card has set them, so other talk can only suggest different ones. */
function withSettling(finding: Finding, replies: readonly CardReply[]): Finding {
  if (finding.kind !== 'figures' || !finding.isBacked) return finding
  const { incident, figures } = finding
  const isAnswered = replies.some(({ review }) => review === incident.review)
  return { ...finding, settles: isAnswered && figures.phases.every(isExact) && !isRunning(figures) }
}

/** Throws an Overtaken if a watch has been stopped or may not go on, which can happen at any time while the model reads. */
export async function checkAllOn(watchers: Watchers): Promise<void> {
  const [{ team: first, watch: own }] = watchers
  const rows = (await first.store.watches.ofSource(first.workspace, own.source)).filter(isReading)
  for (const { team, watch } of watchers) {
    const isOn = rows.some(({ place }) => place === watch.place)
    if (!isOn || !(await startCheck(team).goesOn(watch))) throw new Overtaken()
  }
}

interface About {
  /** Those that began in the messages' threads, or whose cards the messages stand below. */
  readonly reviews: readonly string[]
  readonly replies?: readonly CardReply[]
  /** The model isn't shown outages that began later. */
  readonly until?: number
}

/** What the model has found, without the outages of services that no team has an SLO for. Undefined if it fails. */
export async function askAbout(
  messages: Messages,
  { reviews, replies = [], until = Infinity }: About,
  model: Model,
  watchers: Watchers,
) {
  const { record, reader } = await loadWatchSetting(watchers, messages, reviews)
  const isOneThread = new Set(messages.fresh.map((each) => each.in?.thread)).size === 1
  const incidents = record.incidents.filter(({ startsAt }) => startsAt <= until)
  const shown = shownRecord({ ...record, incidents }, reader.clock, isOneThread ? reviews.at(-1) : undefined)
  const outages =
    teamsIn(watchers).length > 1 ? shown.outages.map(({ severity, lead, ...figures }) => figures) : shown.outages
  function marked(message: Said): Said {
    const review = replies.find((each) => each.message === message)?.review
    const answers = incidents.findLast((each) => each.review === review && !each.isRemoved)?.id
    return answers ? { ...message, question: 'card on', answers } : message
  }
  const talk = { ...messages, fresh: messages.fresh.map(marked) }
  const read = await askModel({ ...shown, outages, remark: REMARK }, talk, { model, wantsLines: true }, reader)
  return read && { ...read, outages: read.outages.filter(({ slo, service }) => slo || !service) }
}

async function save(read: Findings, messages: Messages, { reviews, replies = [] }: About, watchers: Watchers) {
  const { change, setting } = await saveReading(await openReader(watchers[0].team.context), async () => {
    const setting = await loadWatchSetting(watchers, messages, reviews)
    const own = reviews.length === 1 ? { review: reviews[0] } : undefined
    const { findings } = withTeams(toFindings(read, setting, own), setting, watchers)
    return { findings: findings.map((each) => withSettling(each, replies)), setting, reader: setting.reader }
  })
  if (change) await wantCards(change, read, setting, watchers)
  await askAboutPostponed(read, setting, watchers)
  return change
}

export async function readPart(messages: Messages, model: Model, watchers: Watchers): Promise<'read' | 'failed'> {
  const about = await loadAbout(messages, watchers)
  const read = await askAbout(messages, about, model, watchers)
  if (!read) return 'failed'
  await checkAllOn(watchers)
  const hasFindings = read.outages.length + read.lines.length > 0
  const change = hasFindings ? await save(read, messages, about, watchers) : undefined
  await answerReplies(about.replies, read, change, watchers)
  return 'read'
}
