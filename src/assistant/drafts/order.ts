// Works out what an order for a draft means: its reader, whether they may be outside the company, and the review that it's about.

import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { findReview } from '../../features/incidents/find.ts'
import { type View, viewOf } from '../../features/incidents/views/view.ts'
import { namesPostmortem } from '../../features/incidents/views/write.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { openReader, threadReview } from '../../features/record/reader.ts'
import { Refusal } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { periodIn } from '../../values/periods/period.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { isCopied } from '../commands/at-once.ts'
import type { Subject } from '../material/relevant.ts'
import type { DraftKind } from '../prompt.ts'

export const POSTMORTEM = 'postmortem'
export const MANAGERS = 'managers'
export const CUSTOMERS = 'customers'

/** The words for people inside the company, without a plural's "s", and those that only join them. */
const INSIDERS = new Set(
  `postmortem manager management leadership leader exec executive boss director head vp ceo cto cio coo cfo ciso board
  engineer engineering developer dev devop sre op operation on-call oncall on call responder shift handover team teammate colleague
  staff employee internal stakeholder support success helpdesk sale marketing finance legal security product qa standup all-hand
  me tech pm em coworker stand-up retro department dept hr accounting billing compliance design platform infra backend frontend
  ticket recap`.split(/\s+/),
)
const LEADING = ['team', 'tech', 'engineering']
const JOINING = new Set(
  `the a an our my and of at in daily weekly meeting other another project next new day night senior upper whole non-technical technical
  not very who is isn't he's she's`.split(/\s+/),
)
/** "Customer support" and "our payments team" are inside, though "customer" and "payments" may not be. */
const DEPARTMENT = /\b[Cc]ustomer[ -](?:[Ss]upport|[Ss]uccess|[Ss]ervice|[Cc]are)\b|^(?:our|my) [a-z-]+ team$/g
const OTHER_COMPANY = ['customer', 'client', 'vendor', 'supplier', 'partner', 'their']

/** Shortens "the managing director" to "the director", who is inside. A word that may name another company stays, as "Acme's" does. */
function withPlainDirector(reader: string): string {
  const pieces = reader.split(' ')
  const isDirector = (word = ''): boolean => /^[a-z]+/.exec(word)?.[0] === 'director'
  const isInternal = (word: string): boolean =>
    /^[a-z-]+$/.test(word) && !OTHER_COMPANY.some((company) => word.startsWith(company))
  return pieces.filter((word, at) => !(isInternal(word) && isDirector(pieces[at + 1]))).join(' ')
}

const isForSupport = (reader: string): boolean =>
  ['support', 'service', 'helpdesk'].some((desk) => reader.toLowerCase().includes(`${desk} ticket`))

/** Whether the reader may be outside the company. Anybody who isn't known to be inside is, such as "Acme Corp". */
function mayBeOutsider(reader: string): boolean {
  // A name with a capital, as in "our Acme team", may be a customer's.
  const pieces = withPlainDirector(reader.replace(DEPARTMENT, 'team'))
    .toLowerCase()
    .split(/[\s,&/()]+/)
  const named = pieces.filter((word) => word !== '' && !JOINING.has(word))
  const isInside = (word: string, at: number): boolean => {
    const singular = word.replace(/s$/, '')
    // A sales lead is a customer, and "the US" a market.
    if (singular === 'lead') return LEADING.includes(named[at - 1] ?? '')
    // A support ticket goes to a vendor, or answers a customer.
    if (singular === 'ticket' && isForSupport(reader) && !named.includes('internal')) return false
    return INSIDERS.has(word) || INSIDERS.has(singular) || reader === 'us'
  }
  return named.length === 0 || !named.every(isInside)
}

/** Whether a request names people outside the company, and nobody inside. */
function namesOnlyOutsiders(request: string): boolean {
  const named = words(request).filter((word) => word !== 'me' && word !== 'on' && word !== 'their')
  const singulars = named.map((word) => word.replace(/s$/, ''))
  const hasOutsider = singulars.some((word) => OTHER_COMPANY.includes(word)) || named.join('').includes('statuspage')
  return hasOutsider && ![...named, ...singulars].some((word) => INSIDERS.has(word))
}

const BLOG = 'blog'

/** Whether a reader is outside the company and expects the whole story, as "our blog" does, and no status notice. */
const wantsStory = (name: string): boolean =>
  mayBeOutsider(name) && [BLOG, POSTMORTEM].some((word) => name.toLowerCase().includes(word))

/** Whether an order for "the postmortem" may mean one for people outside the company. */
export const mayMeanOutsiders = (request: string): boolean =>
  words(request).some((word) => [...OTHER_COMPANY, BLOG, 'public', 'user'].includes(word.replace(/s$/, '')))

export function kindFor(readers: string): DraftKind {
  if (namesPostmortem(readers)) return 'postmortem'
  if (wantsStory(readers)) return 'blog'
  return mayBeOutsider(readers) ? 'outsiders' : 'insiders'
}

export const PURPOSES: Readonly<Record<DraftKind, Subject['purpose']>> = {
  postmortem: 'postmortem',
  insiders: 'insiders',
  blog: 'outsiders',
  outsiders: 'outsiders',
}
export const isLong = (kind: DraftKind): boolean => kind === 'postmortem' || kind === 'blog'

/** The review that a draft is about. In a conversation, a short text may be about something else than the latest incident. */
export async function findReviewFor(raw: Raw, kind: DraftKind, reader: Turn): Promise<View<Turn> | undefined> {
  const { incident, name, period, wish } = raw
  if (period) return undefined
  const mayBeAboutMessages = !incident && !name && !isLong(kind) && wish && reader.context.isInWords
  const seen = mayBeAboutMessages
    ? await threadReview(reader)
    : await findReview({ incident, name }, sloCall('write', raw), reader).catch((error: unknown) => {
        // If the asker named no incident but said what to write, the draft can do without a review.
        if (error instanceof Refusal && error.code === 'no-incident' && !incident && wish) return undefined
        throw error
      })
  return seen && viewOf(seen, reader)
}

/** The values of /slo write for the model's order. It has seen internals, so no word of its own goes into a draft for outsiders. */
export function orderOf({ raw: { for: picked = 'team', incident, name, period, act } }: Call, message: string): Raw {
  // Planted text could make the model pick a reader inside, to get internals into a text that goes out.
  const readers = kindFor(picked) === 'insiders' && namesOnlyOutsiders(message) ? CUSTOMERS : picked
  const kind = kindFor(readers)
  const isInside = PURPOSES[kind] !== 'outsiders'
  // A period's report has its budgets, so only the asker can order that for outsiders.
  const allowedPeriod = isInside ? period : period && periodIn(message)?.period
  const isSafeName = isInside || readers === 'vendor' || isCopied(readers, message)
  const standardName = kind === 'blog' ? BLOG : CUSTOMERS
  const readerName = isSafeName ? readers : standardName
  const isAfresh = act === 'afresh' && kind === 'postmortem' && !period
  const subject = { incident, name, period: allowedPeriod, act: isAfresh ? act : undefined }
  return sloCall('write', { for: kind === 'postmortem' ? POSTMORTEM : readerName, ...subject, wish: message }).raw
}

/** Why the assistant's order would fail. Undefined if it wouldn't, or if people would get a question with buttons. */
export async function refusalOfOrder(call: Call, message: string, context: Context): Promise<Refusal | undefined> {
  const raw = orderOf(call, message)
  const reader = await openReader({ ...context, isInWords: true })
  try {
    if (raw.period) await readPeriod(raw.period, context, reader.clock.zone)
    if (raw.incident || raw.name) await findReviewFor(raw, kindFor(raw.for ?? ''), reader)
    return undefined
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.choices.length > 0 ? undefined : error
  }
}
