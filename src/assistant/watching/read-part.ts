// Has the model read one request's worth of a watched channel, saves the findings, and asks for their cards.

import { isFromHere, mayRead } from '../../core/access/rules.ts'
import { strangersIn } from '../../core/access/viewer.ts'
import { compact } from '../../core/reply.ts'
import type { Model } from '../../core/services/model.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { recordQueries } from '../../features/record/queries.ts'
import { loadFollowed, openReader } from '../../features/record/reader.ts'
import { isExact, isOpen } from '../../features/record/size.ts'
import type { Entry } from '../../store/record.ts'
import { isOfService } from '../../values/slo-names.ts'
import { shownRecord } from '../messages/load-record.ts'
import type { Findings, MessageItem, Messages } from '../messages/reading/items.ts'
import { askModel } from '../messages/reading/read.ts'
import { joinLinked, saveReading, toFindings } from '../messages/save.ts'
import { startCheck } from './end-watch.ts'
import { Overtaken } from './failures.ts'
import { answerReplies, askAboutActions, askToJoin, type CardReply, offerGoodNews, wantCards } from './posts.ts'
import { openPosting, type Watched } from './scope.ts'
import { conversationOf, loadWatchSetting, needsYes } from './watch-setting.ts'

const REMARK =
  "Nobody has asked: you read all that is written in this channel. Other teams may write there too, so leave out the outages of services that have no SLO above. A message that reports trouble for a service's users is enough for an outage, even without an end or a share. Trouble with one machine or job is none, unless something shows that users felt it."

/** Finds the reviews that some messages are about, and the replies to cards among them. */
async function loadAbout({ fresh }: Messages, scope: Watched): Promise<Required<Omit<About, 'until'>>> {
  const { workspace, place, store, watches } = scope
  const here = { workspace, place }
  const thread = [...new Set(fresh.flatMap((message) => conversationOf(message, scope) ?? []))]
  const [begun, cards] = await Promise.all([
    store.use(recordQueries).find('review', { ...here, thread }),
    watches.cardsAtTopLevel(here),
  ])
  const below = fresh.flatMap((message) => {
    const card = cards.find(({ ref }) => ref && message.in?.thread === scope.channels.threadBelow?.(ref))
    return card ? { message, review: card.id } : []
  })
  const ids = [...new Set([...begun.map(({ id }) => id), ...below.map(({ review }) => review)])]
  const reader = await openReader(scope.context)
  // A thread whose review was joined with another goes on with that one.
  const followed = new Map(await Promise.all(ids.map(async (id) => [id, await loadFollowed(reader, id)] as const)))
  const current = (id: string): string => followed.get(id)?.review.id ?? id
  const replies = below.filter(({ message }) => message.ownWords?.trim())
  return {
    reviews: [...new Set(ids.map(current))],
    replies: replies.map(({ message, review }) => ({ message, review: current(review) })),
  }
}

/** Marks figures as settled if a member has given all of them in a reply below the card, so that no later reading replaces them. */
function withSettling(finding: Finding, replies: readonly CardReply[]): Finding {
  if (finding.kind !== 'figures' || !finding.isBacked) return finding
  const { incident, figures } = finding
  const isAnswered = replies.some(({ review }) => review === incident.review)
  return { ...finding, settles: isAnswered && figures.phases.every(isExact) && !figures.phases.some(isOpen) }
}

/** Throws an Overtaken if the watch has been stopped or may not go on, which can happen at any time while the model reads. */
export async function checkStillWatched(scope: Watched): Promise<void> {
  const watch = await scope.watches.find(scope)
  if (watch?.state !== 'on' || !(await startCheck(scope).goesOn(watch))) throw new Overtaken()
}

interface About {
  /** Those that began in the messages' threads, or whose cards the messages stand below. */
  readonly reviews: readonly string[]
  readonly replies?: readonly CardReply[]
  /** The model isn't shown outages that began later. */
  readonly until?: number
}

/** The entries that the model may see. Its wording becomes this channel's, so if guests read along it gets no other channel's words. */
export async function entriesForModel(entries: readonly Entry[], scope: Watched): Promise<readonly Entry[]> {
  if (entries.every((entry) => isFromHere(scope, entry))) return entries
  const { viewer } = await openPosting(scope.context)
  return entries.filter((entry) => mayRead(viewer, entry))
}

/** What the model has found, without the outages of services that have no SLO. Undefined if it fails. */
export async function findInChannel(
  messages: Messages,
  { reviews, replies = [], until = Infinity }: About,
  model: Model,
  scope: Watched,
) {
  const { record, reader } = await loadWatchSetting(scope, messages, reviews)
  const isOneThread = new Set(messages.fresh.map((message) => message.in?.thread)).size === 1
  const incidents = record.incidents.filter(({ startsAt }) => startsAt <= until)
  const entries = await entriesForModel(record.entries, scope)
  const shown = shownRecord({ ...record, incidents, entries }, reader.clock, isOneThread ? reviews.at(-1) : undefined)
  /** Notes on a reply which outage's card it stands below. */
  function withCard(message: MessageItem): MessageItem {
    const review = replies.find((reply) => reply.message === message)?.review
    const answers = incidents.findLast((incident) => incident.review === review && !incident.isRemoved)?.id
    return answers ? { ...message, answers } : message
  }
  // In its own words, the model could tell those readers of another team's SLO.
  const hasOthers = record.slos.some(({ place }) => place !== scope.place)
  const mustQuote = hasOthers && (await strangersIn(scope.context)) !== undefined
  const toRead = { ...messages, fresh: messages.fresh.map(withCard) }
  const read = await askModel({ ...shown, remark: REMARK }, toRead, { model, wantsEntries: true, mustQuote }, reader)
  const hasSlos = (service: string): boolean => record.slos.some((slo) => isOfService(slo, service))
  return read && { ...read, outages: read.outages.filter(({ slo, service }) => slo || !service || hasSlos(service)) }
}

/** Saves the findings, joins linked outages, asks for their cards, and posts the questions about what needs a Yes. */
async function saveAndAsk(read: Findings, messages: Messages, { reviews, replies = [] }: About, scope: Watched) {
  const { change, findings, setting, unsaved, links } = await saveReading(
    await openReader(scope.context),
    async () => {
      const setting = await loadWatchSetting(scope, messages, reviews)
      const { reader } = setting
      const own = reviews.length === 1 ? { review: reviews[0] } : undefined
      const found = toFindings(read, setting, own)
      const all = found.findings.map((finding) => withSettling(finding, replies))
      const { findings = [], unsaved = [] } = Object.groupBy(all, (each) =>
        needsYes(each, reader) ? 'unsaved' : 'findings',
      )
      return { findings, unsaved, links: found.links, setting, reader }
    },
  )
  const { joins, waiting } = await joinLinked(links, setting.reader)
  for (const each of compact([change, ...joins])) await wantCards(each, read, setting, scope)
  await askToJoin(waiting, messages, scope)
  await askAboutActions(read, unsaved, setting, scope)
  return { read, change, findings }
}

/** Has the model read these messages, saves what it finds, and answers the replies to cards among them. */
export async function readPart(messages: Messages, model: Model, scope: Watched): Promise<'read' | 'failed'> {
  const about = await loadAbout(messages, scope)
  const read = await findInChannel(messages, about, model, scope)
  if (!read) return 'failed'
  await checkStillWatched(scope)
  const hasFindings = read.outages.length + read.entries.length + (read.repeats?.length ?? 0) > 0
  const outcome = hasFindings
    ? await saveAndAsk(read, messages, about, scope)
    : { read, change: undefined, findings: [] }
  await answerReplies(about.replies, outcome, scope)
  await offerGoodNews(outcome, about.replies, scope)
  return 'read'
}
