// How the findings of a thread that somebody has asked in are saved: where they count, and which words are kept.

import { asWriter, isGuest, strangersIn, viewerOf } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import { isAtTopLevel, type ThreadMessage } from '../../core/platform/history.ts'
import type { Model } from '../../core/services/model.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { takesReport } from '../../features/incidents/log/affected.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { reachesOthers } from '../../features/record/permissions.ts'
import { openReader, type Reader, type SeenReview, seesIncident, threadReview } from '../../features/record/reader.ts'
import { audienceFor, changed } from '../../features/record/rows.ts'
import { startOf } from '../../features/record/size.ts'
import { personOf } from '../../lib/format/mentions.ts'
import { isStop } from '../../lib/search/words.ts'
import type { Change, Edit, Figures, Origin } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { loadDeleted } from './erase.ts'
import { loadRelevantRecord, shownRecord, withEntriesFromHere } from './load-record.ts'
import { type Findings, type MessageItem, type Messages, wordsOf } from './reading/items.ts'
import { toMessageItems } from './reading/message-items.ts'
import { askModel } from './reading/read.ts'
import { saveReading, toFindings } from './save.ts'
import { reachOn, type Setting } from './setting.ts'

/**
 * Opens the record with a member's rights, so that a reading counts on the same SLOs whoever asks or reads along. Never word a reply with it.
 * What it reads doesn't make a reply private.
 */
export async function openThreadReader(context: Context): Promise<Turn> {
  const asker = asWriter({ ...context.asker, reach: undefined })
  const reader = await openReader({
    ...context,
    asker: { ...asker, isOutsider: false, isRestricted: async () => false },
  })
  return { ...reader, context: { ...context, asker } }
}

export type Rules = Pick<Setting, 'isFresh' | 'isDirect' | 'keepsWords'>

/** The messages of one reading, and how its findings are saved. */
export interface MessagesToRead extends Messages {
  readonly rules: Rules
}

/** Who reported an outage in this thread, when, and who may see it. Undefined if it would only count in a thread, and there's none. */
function originFor(slo: SloRow | undefined, sources: readonly MessageItem[], turn: Turn): Origin | undefined {
  const { viewer, now } = turn
  const isGuests = sources.length > 0 && sources.every(({ isForeign }) => isForeign)
  const toldBy = isGuests ? 'guest' : 'member'
  // Another company changes nothing outside its thread.
  const isOutsiders = isGuests && sources.every(({ isOutsider }) => isOutsider)
  const audience = isOutsiders ? 'thread' : audienceFor(slo, toldBy, turn)
  if (audience === 'thread' && viewer.thread === undefined) return undefined
  const toldAt = sources.length > 0 ? Math.min(now, Math.max(0, ...sources.map(({ at }) => at))) : now
  return {
    toldIn: viewer.place,
    thread: viewer.thread ?? null,
    audience,
    toldBy,
    author: isGuests ? (personOf(sources[0]?.author ?? '') ?? '') : '',
    toldAt,
  }
}

type ThreadSetting = Setting & { readonly own: SeenReview | undefined }

/** Loads the record and the review of the asker's thread, with the rules for where its findings go. */
export async function loadThreadSetting(turn: Turn, messages: MessagesToRead): Promise<ThreadSetting> {
  const { asker } = turn.context
  const own = await threadReview(turn)
  const since = Math.min(turn.now, ...[...messages.earlier, ...messages.fresh].map(({ at }) => at))
  const record = await loadRelevantRecord(turn, {
    since,
    reviews: own ? [own.review.id] : [],
    text: wordsOf(messages),
  })
  let firstStart: Ms | undefined
  /** Whether a new outage joins the thread's review. A thread keeps one for a day's outages, but a top level and a direct chat tell of many. */
  function belongsToThread(figures: Figures): boolean {
    if (own && !takesReport(own, figures)) return false
    firstStart ??= startOf(figures)
    const apart = Math.abs(startOf(figures) - firstStart)
    return isAtTopLevel(asker) ? apart === 0 : apart < DAY_MS
  }
  return {
    ...messages.rules,
    own,
    record,
    clock: turn.clock,
    reach: (entry) => reachOn(entry, record, turn),
    originOf: (slo, sources) => originFor(slo, sources, turn),
    reviewOf: ({ id }, figures) => ({ review: belongsToThread(figures) ? own?.review.id : id }),
  }
}

const hasForeignWords = ({ earlier, fresh }: Messages): boolean =>
  [...earlier, ...fresh].some(({ isForeign }) => isForeign)

/** Splits the messages of the asker's thread into items that note where they stand, so that their entries can go with them. */
export async function toOverheard(messages: readonly ThreadMessage[], context: Context): Promise<MessageItem[]> {
  const { place: source, thread = '' } = viewerOf(context.asker)
  return (await toMessageItems(messages, context)).map((each) => ({ ...each, in: { source, thread } }))
}

/** Returns a test of whether words may be stored. Guests', other companies' and forwarded ones may not, even under a member's message. */
export function keepsMembersWords(messages: Messages): Rules['keepsWords'] {
  const ofMembers = [...messages.earlier, ...messages.fresh].filter(({ isForeign }) => !isForeign)
  return (words, sources) =>
    sources.some(({ isForeign }) => !isForeign) && (!hasForeignWords(messages) || isWordedFrom(words, ofMembers))
}

/** What the model finds in the messages. Undefined if it fails. */
export async function findInMessages(
  messages: MessagesToRead,
  model: Model,
  turn: Turn,
): Promise<Findings | undefined> {
  const { viewer, clock, context } = turn
  const { record, own } = await loadThreadSetting(turn, messages)
  const hasStrangers = (await isGuest(context.asker)) || (await strangersIn(context)) !== undefined
  const shown = shownRecord(hasStrangers ? withEntriesFromHere(record, viewer) : record, clock, own?.review.id)
  const wantsEntries = messages.fresh.some(
    (message) => !message.isToNines && messages.rules.keepsWords('', [message]),
  )
  const mustQuote = hasStrangers || hasForeignWords(messages)
  return askModel(shown, messages, { model, wantsEntries, mustQuote, isAwaited: true }, turn)
}

/** Whether a finding would change, from a closed channel, an entry that others read. The assistant asks for a Yes first. */
const needsYes = (finding: Finding, reader: Reader): boolean =>
  finding.kind === 'line' && !!finding.known && reachesOthers(changed('line', finding.known, finding.values), reader)

/**
 * Saves what was found, apart from the words of messages that have been deleted meanwhile.
 * @param beginsReview entries begin one if the thread has none
 */
export function saveThreadFindings(
  read: Findings,
  messages: MessagesToRead,
  turn: Turn,
  { beginsReview = false } = {},
) {
  return saveReading(turn, async () => {
    const [setting, deleted] = await Promise.all([loadThreadSetting(turn, messages), loadDeleted(turn)])
    const { own, record } = setting
    const keepsWords: Rules['keepsWords'] = (words, sources) =>
      !sources.some(({ at }) => deleted.has(at)) && setting.keepsWords(words, sources)
    const target = own || beginsReview ? { review: own?.review.id } : undefined
    const { findings, links } = toFindings(read, { ...setting, keepsWords }, target)
    const about = own ? undefined : record.incidents.find(({ id }) => id === read.about)
    return { findings: findings.filter((finding) => !needsYes(finding, turn)), links, about, reader: turn }
  })
}

/** What the asker may be told of a reading's change. A guest doesn't learn of an SLO that they can't see, although its outage counts. */
export function visiblePartOf(change: Change | undefined, turn: Turn): Change | undefined {
  const isSeen = ({ kind, after }: Edit): boolean => kind !== 'incident' || !after || seesIncident(after, turn)
  const edits = change?.edits.filter(isSeen) ?? []
  return change && edits.some(({ kind }) => kind !== 'review') ? { ...change, edits } : undefined
}

/** Splits a text into words and numbers, without what follows an apostrophe: "Mia's db3" gives "Mia", "db" and "3". */
const tokensIn = (text: string): string[] => text.replace(/(?<=\p{L})['’]\p{L}+/gu, '').match(/\p{L}+|\d+/gu) ?? []

/** Whether a text that a model has worded has nothing from outside these messages. */
function isWordedFrom(wording: string, messages: readonly MessageItem[]): boolean {
  const allText = messages.map(({ author, text, body = text }) => `${author} ${body}`).join(' ')
  const tokens = tokensIn(allText.toLowerCase())
  return tokensIn(wording).every((word) => {
    const lower = word.toLowerCase()
    if (/^\p{L}{4}/u.test(word)) return tokens.some((token) => token.startsWith(lower))
    // In capitals, "us" and "it" are names.
    return tokens.includes(lower) || (isStop(lower) && word.slice(1) === lower.slice(1))
  })
}
