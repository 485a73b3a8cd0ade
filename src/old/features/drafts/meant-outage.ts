// Finds the outage that a draft is about, if it's asked for in a thread that tells of none. Only the request's own words decide.
//
// The translator never sees the channel's outages, so it can't name one.

import { isForCustomers, MANAGERS, POSTMORTEM } from '../../../assistant/drafts/readers.ts'
import { placeOf } from '../../../core/asker.ts'
import { type Call, type Choice, withArguments } from '../../../core/call.ts'
import { isAtTopLevel } from '../../../core/platform/history.ts'
import { Refusal } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { cut, shortened } from '../../../format/text.ts'
import { searchWords } from '../../../incidents/views/line-match.ts'
import { usualSlos } from '../../../slos/choose.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { findName } from '../../../values/slo-names.ts'
import { DAY_MS, dayText } from '../../../values/time.ts'
import type { Context } from '../../declarations/context.ts'
import { loadTalk, opensConversation } from '../../declarations/team-thread.ts'
import { referredKey } from '../review/record/channel.ts'
import { hasOwnReview, NO_OUTAGE, RECENT_DAYS } from '../review/record/find.ts'
import { incidentMatcher } from '../review/search/incident-index.ts'
import { loadSlos } from '../slo/command-context.ts'
import { listIncidents } from '../slo/incidents/list.ts'
import { isReviewable, latestFirst, onePerReview, optionsToFind, REPORTED, titleOf } from '../slo/incidents/record.ts'
import { bringsItsFacts, namesIncident, pointsAtOutage, subjectWords } from './subject.ts'
import { LONGEST_WISH, printWishes, withWish } from './wishes.ts'

const MOST_CHOICES = 4

interface Candidate extends Choice {
  readonly startsAt: Ms
  readonly isRunning: boolean
  /** It's `named` by a word of its title or by most of the words, and `touched` if only a line has one. */
  readonly fit: 'named' | 'touched' | undefined
}

function fitOf(match: { readonly isClose: boolean } | undefined, isInTitle: boolean): Candidate['fit'] {
  if (isInTitle || match?.isClose) return 'named'
  return match && 'touched'
}

/** The channel's logged and unconfirmed outages, each as the call that names it. The latest comes first. */
async function loadCandidates(call: Call, words: string, all: readonly SloRow[], context: Context) {
  const { name } = call.raw
  const clock = await clockOf(context)
  const slos = name === undefined ? usualSlos(all, placeOf(context.asker)) : compact([findName(name, all)])
  const match = await incidentMatcher(words, slos, context)
  const records = await listIncidents({ statuses: REPORTED, name, slos }, context)
  const wanted = searchWords(words, all)
  const isInTitle = (title = ''): boolean => searchWords(title, all).some((word) => wanted.includes(word))
  return onePerReview(latestFirst(records.filter(isReviewable))).map((record): Candidate => {
    const { status, ref, startsAt, incident } = record
    const title = titleOf(record) ?? incident?.note
    const [number, what] = status === 'logged' ? [`${ref} ${record.name}`, title] : [ref, title || record.name]
    return {
      label: cut(compact([number, dayText(startsAt, clock), what]).join(', '), 70),
      call: withArguments(call, optionsToFind(record)),
      startsAt,
      isRunning: incident?.endsAt === null,
      fit: fitOf(match(record), isInTitle(title)),
    }
  })
}

/** A press has no message, so each button carries the request as a wish. */
function whichIsMeant(call: Call, candidates: readonly Candidate[], message: string, { asker }: Context): Refusal {
  const wish = printWishes(withWish(shortened(message, LONGEST_WISH / 2), asker.person))
  const none = { label: 'None of these', call: withArguments(call, { incident: NO_OUTAGE }) }
  return new Refusal('which', 'Which outage is this text about?', '/slo incidents', [], 'incident').offering(
    [...candidates.slice(0, MOST_CHOICES), none].map((each) => ({
      label: each.label,
      call: withArguments(each.call, { wish }),
    })),
  )
}

/** What the talk that the draft would be written from tells of. The channel's last day is `unread` until the model has read it. */
type Talk = 'none' | 'unread' | 'no outage'

/** Whether a request may be about an outage although its words fit none. A text for colleagues gets the other incidents anyway. */
async function mayMeanOutage({ raw }: Call, message: string, talk: Talk, context: Context): Promise<boolean> {
  if (namesIncident(message) || raw.for === POSTMORTEM) return true
  if (bringsItsFacts(message, context)) return false
  return isForCustomers(raw.for ?? MANAGERS) && (talk !== 'none' || (await opensConversation(context)))
}

/** The call for a request that goes on from the thread's last draft, as "shorter" does. */
function followUp(call: Call, hasSubject: boolean, { thread }: Context): Call | undefined {
  const incident = thread.singledOut?.incident
  const goesOn = thread.drafted && (call.raw.wish ?? (incident && !hasSubject))
  return goesOn ? withArguments(call, { incident: incident ?? NO_OUTAGE }) : undefined
}

/** What is left to offer if no outage is named. None if the talk may tell of a running one, or of the only one. */
function recentOf(candidates: readonly Candidate[], talk: Talk, { asker }: Context): readonly Candidate[] {
  const recent = candidates.filter(({ startsAt }) => startsAt >= asker.now.epochMilliseconds - RECENT_DAYS * DAY_MS)
  return talk === 'unread' && (recent.length < 2 || recent.some(({ isRunning }) => isRunning)) ? [] : recent
}

/** The request's words, if they have to say which outage it's about. The message's other calls may have found that already. */
function openRequest({ form, raw }: Call, context: Context): string | undefined {
  const { asker, exchange } = context
  const isOpen = form === 'write' && !raw.period && (raw.incident ?? 'last') === 'last' && !hasOwnReview(context)
  return isOpen && !asker.direct && !exchange?.results[0] ? exchange?.message : undefined
}

/** The call with the outage that its request means, or the question which one that is. Undefined if there's nothing to choose. */
export async function findMeantOutage(call: Call, talk: Talk, context: Context): Promise<Call | Refusal | undefined> {
  const message = openRequest(call, context)
  if (!message) return undefined
  const words = subjectWords(message, call)
  const slos = await loadSlos(context)
  const candidates = await loadCandidates(call, words, slos, context)
  if (!candidates[0]) return undefined
  const ask = (offered: readonly Candidate[]): Refusal => whichIsMeant(call, [...new Set(offered)], message, context)
  const hasSubject = searchWords(words, slos).length > 0
  const named = candidates.filter(({ fit }) => fit === 'named')

  const next = followUp(call, hasSubject, context)
  const last = candidates.filter((each) => each.call.raw.incident === next?.raw.incident)
  // "Leave out the queue" may also name another outage.
  if (next) return named.every((each) => last.includes(each)) ? next : ask([...last, ...named])
  if (named[0]) return named[1] ? ask(named) : named[0].call

  const recent = recentOf(candidates, talk, context)
  // Without any words to go by, the usual rules find the outage: the reading, or else the channel's latest.
  const isUsual = call.raw.incident !== undefined || (!hasSubject && talk !== 'no outage')
  if (isUsual || !recent[0] || !(await mayMeanOutage(call, message, talk, context))) return undefined
  const isOnlyOne = !recent[1] && (hasSubject ? pointsAtOutage : namesIncident)(message)
  return isOnlyOne ? recent[0].call : ask([...candidates.filter(({ fit }) => fit), ...recent])
}

/** Whether people have talked in the thread itself. One that begins with a question also reads the channel's last day. */
async function hasTalkOfItsOwn(context: Context): Promise<boolean> {
  const talk = isAtTopLevel(context.asker) ? [] : await loadTalk(context)
  const { askedAt = 0 } = (talk[0] && (await context.asker.recent?.())) ?? {}
  return talk.some(({ at }) => at > askedAt)
}

/**
 * The same before any talk is read, where that talk isn't the thread's own. A call that has its outage's number stays as it is.
 * @param hasTalk there's talk from the channel to read
 */
export async function findOutageBeforeReading(
  call: Call,
  hasTalk: boolean,
  context: Context,
): Promise<Call | Refusal | undefined> {
  if (call.form !== 'write' || hasOwnReview(context) || (await hasTalkOfItsOwn(context))) return undefined
  const { incident = '' } = call.raw
  const isChosen = incident === NO_OUTAGE || referredKey(incident) || /^[U#]?\d+$/i.test(incident)
  return isChosen ? call : findMeantOutage(call, hasTalk ? 'unread' : 'none', context)
}
