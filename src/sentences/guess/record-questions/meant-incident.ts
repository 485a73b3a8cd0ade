// Finds the incident that a question is about: by its number, its day, its place in the last list, its words, or else the thread's.

import type { Arguments } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import { hasWords } from '../../../features/incidents/entries/find.ts'
import { incidentsNamed, latestToHappen, refOf } from '../../../features/incidents/find.ts'
import { findSimilar } from '../../../features/incidents/views/search.ts'
import { incidentName, serviceOf } from '../../../features/record/describe.ts'
import { openReader } from '../../../features/record/reader.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { findName } from '../../../values/slo-names.ts'
import { listPointerIn } from '../../forms/find-action.ts'
import type { Scene } from '../../message.ts'

interface MeantIncident {
  readonly which: Pick<Arguments<'slo', 'measure'>, 'incident' | 'name'>
  /** The question with "it" in place of the words that name the incident. */
  readonly rest: string
  /** Says which one that is, if only its words suggest it. */
  readonly reading?: string
}

const HEADS = ['incident', 'outage']
const MOST_NAMING = 3

/**
 * The words that describe an incident: "the expired certificate outage" gives "expired" and "certificate". Empty if there are none, or
 * too many.
 */
function namingWords(masked: string): string[] {
  const wordList = words(masked)
  const head = wordList.findIndex((word) => HEADS.includes(word))
  const article = wordList.slice(0, Math.max(0, head)).findLastIndex((word) => word === 'the' || word === 'that')
  const between = article < 0 ? [] : wordList.slice(article + 1, head)
  // In "the budget that this incident took", the article is another noun's.
  if (between.includes('this')) return []
  return between.length > MOST_NAMING ? [] : between.filter((word) => !['theservice', 'whole', 'full'].includes(word))
}

/**
 * Finds the incident that words such as "expired certificate" describe: the thread's own, or else that of the only review that matches
 * closely.
 */
async function incidentDescribedBy(naming: string, rest: string, scene: Scene): Promise<MeantIncident | undefined> {
  const { context, review } = scene
  const { entries = [], incidents = [] } = review ?? {}
  const texts = [...entries.map(({ text }) => text), ...incidents.map(({ note }) => note)]
  if (review && hasWords(texts.join('. '), keywords(naming))) return { which: {}, rest }
  const reader = await openReader(context)
  const found = await findSimilar({ words: naming, library: context.library, keeps: () => true }, reader)
  const close = found.filter(({ isClose }) => isClose).map(({ incident }) => incident)
  const [first] = close
  if (!first || close.some((each) => each.review !== first.review)) return undefined
  return { which: { incident: refOf(first) }, rest, reading: `That's about ${incidentName(first, reader)}.` }
}

/**
 * Whether the message names a service that the incident `ref` didn't hit. After a list with checkout's one incident, "how is api
 * doing?" does.
 */
async function namesOtherService({ name, names }: Message, ref: string, { context }: Scene): Promise<boolean> {
  if (name === undefined) return false
  const reader = await openReader(context)
  const services = (await incidentsNamed(ref, undefined, reader)).map((incident) => serviceOf(incident, reader))
  return [name, ...names].some((each) => !services.includes(findName(each, reader.slos)?.name ?? each))
}

/** The answers besides a list that may show incidents. */
const SEARCHES = ['similar-incidents', 'documents']

/** For a message that points at none: the only incident that was just listed, or else the review's. */
async function threadsIncident(
  message: Message,
  rest: string,
  shown: readonly string[],
  scene: Scene,
): Promise<MeantIncident | undefined> {
  const { review, thread } = scene
  const { masked, names } = message
  const wasListed = thread.answered === 'incident-list' || (!review && SEARCHES.includes(thread.answered ?? ''))
  const [only, other] = wasListed ? shown : []
  const name = names.length === 1 ? names[0] : undefined
  if (!only || other) return review && { which: { name }, rest: masked }
  return (await namesOtherService(message, only, scene)) ? undefined : { which: { incident: only }, rest }
}

/**
 * Finds the incident that a message points at: "#12", "the last one", "the second", or by its words. Otherwise it's the thread's, if
 * there is one.
 */
export async function incidentMeant(message: Message, scene: Scene): Promise<MeantIncident | undefined> {
  const { masked, names } = message
  const { review, thread } = scene
  const { incident, ordinal, rest } = listPointerIn(masked)
  const name = names.length === 1 ? names[0] : undefined
  const latest = incident === 'last' && (await latestToHappen(name, await openReader(scene.context)))
  if (incident) return { which: latest ? { incident: refOf(latest) } : { incident, name }, rest }
  // In a review, "the second" counts its own incidents, unless the last answer was a list of incidents.
  const listed = thread.answered === 'incident-list' || !review ? (thread.listed ?? []) : []
  const shown = listed.flatMap((item) => item.incident ?? [])
  if (ordinal !== undefined) {
    const picked = (shown.length > 0 ? shown : review?.incidents.map(refOf))?.[ordinal]
    if (picked) return { which: { incident: picked }, rest }
  }
  const naming = namingWords(masked)
  if (naming.length > 0 && ordinal === undefined) return incidentDescribedBy(naming.join(' '), masked, scene)
  return threadsIncident(message, rest, shown, scene)
}

/**
 * The period that a question names. In a review, "this month" is left out: it loosely means the SLO's window, which may count more
 * than that.
 */
export function windowAsked({ period, targets, text }: Message, { review, slos }: Scene): string | undefined {
  const isLoose = text.toLowerCase().includes('this month') && targets.length === 0
  return review && slos.length > 0 && isLoose ? undefined : period
}
