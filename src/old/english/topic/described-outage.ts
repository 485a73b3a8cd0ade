// Finds the outages of other threads that a statement describes, logged or not: "the search outage", "Tuesday's incident".

import { threadSlo } from '../../../sentences/thread.ts'
import type { Ms } from '../../../store/schema.ts'
import { keywords } from '../../../values/keywords.ts'
import { foreignWords, withoutValues } from '../../../values/outage/vocabulary.ts'
import { CAUSES } from '../../../values/review/kinds.ts'
import { findName, mentionsIn } from '../../../values/slo-names.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { dateOf, type Which } from '../../features/review/reading.ts'
import { choiceLabel } from '../../features/slo/incidents/describe.ts'
import { listIncidents } from '../../features/slo/incidents/list.ts'
import {
  isOutage,
  lineTexts,
  optionsToFind,
  REPORTED,
  type ReportedRecord,
} from '../../features/slo/incidents/record.ts'
import { mayBeChanged } from '../../features/slo/pending/impact.ts'
import { RECENT_DAYS, searchWords } from '../../features/slo-command/lookup.ts'
import { threadIncident } from './subject.ts'

const MOST_CHOICES = 4

export interface Description {
  /** The name of a saved SLO. */
  readonly name: string | undefined
  /** Words of its note, its title or its cause. */
  readonly words: readonly string[]
  /** An ISO date. */
  readonly day?: string | undefined
  readonly length?: Ms | undefined
}

export interface KnownOutage {
  readonly which: Which
  readonly label: string
  readonly name: string
  readonly startsAt: Ms
  readonly endsAt: Ms | null | undefined
  readonly words: readonly string[]
  readonly isOwn: boolean
}

/** The SLO and the telling words of a phrase. */
export function descriptionIn(phrase: string, { slos }: ReaderContext): Description {
  const [named] = mentionsIn(phrase, slos)
  return {
    name: named && findName(phrase.slice(named.from, named.to), slos)?.name,
    words: searchWords(foreignWords(withoutValues(phrase)).join(' '), slos),
  }
}

function wordsOf(record: ReportedRecord): readonly string[] {
  // An unconfirmed outage's service may have no SLO, so its name counts as a word.
  const name = record.status === 'logged' ? '' : record.name
  return keywords([name, record.incident?.note ?? '', ...lineTexts(record, ['title', ...CAUSES])].join('. '))
}

async function loadKnownOutages({ slos, clock, context, thread: { subject } }: ReaderContext): Promise<KnownOutage[]> {
  const all = (await listIncidents({ statuses: REPORTED, slos, withReviews: true }, context)).filter((each) =>
    each.status === 'logged' ? isOutage(each) : mayBeChanged(each.origin) && !each.origin.isDismissed,
  )
  const logged = all.filter((each) => each.status === 'logged' && subject?.incidents.includes(each.incident.number))
  function isOwn(record: ReportedRecord): boolean {
    if (record.status === 'logged')
      return logged.some((each) => each === record || (each.outage && each.outage === record.outage))
    const { review, thread } = record.origin
    return subject?.review ? review === subject.review : thread === context.asker.conversation?.id
  }
  return all.map((record) => ({
    which: record.status === 'unconfirmed' && record.ref ? { incident: record.ref } : optionsToFind(record),
    label: choiceLabel(record, clock),
    name: record.name,
    startsAt: record.startsAt,
    endsAt: record.incident?.endsAt,
    words: wordsOf(record),
    isOwn: isOwn(record),
  }))
}

/** "#4512" may as well be a ticket or a pull request. */
export async function isLoggedNumber(incident: string | undefined, { slos, context }: ReaderContext): Promise<boolean> {
  const all = await listIncidents({ statuses: ['logged'], slos }, context)
  return all.some((each) => isOutage(each) && each.ref === `#${incident}`)
}

/** What a thread has told or worked out itself is more likely meant, unless the words have another service or a day. */
function mayBeOwn({ name, day }: Description, { thread }: ReaderContext): boolean {
  const { subject, scenario, question, wasHeard } = thread
  const hasOwn = isReview(thread) || threadIncident(thread) || wasHeard || scenario?.outages || question?.facts.outages
  if (!hasOwn) return false
  if (name && (threadSlo(thread) ?? name) !== name) return false
  return !day || !subject?.incidents[0]
}

/** The few latest that fit all of a description, the latest first. There are none if it may mean the thread's own. */
export async function loadDescribed(description: Description, readerContext: ReaderContext): Promise<KnownOutage[]> {
  const { name, words, day, length } = description
  const { now, zone } = readerContext.clock
  const isSpecific = Boolean(day || length || words[0])
  if ((!name && !isSpecific) || mayBeOwn(description, readerContext)) return []
  // Weeks later, "the search outage" is rather one that nobody has told me of.
  const since = isSpecific ? 0 : now.epochMilliseconds - RECENT_DAYS * DAY_MS
  const fitting = (await loadKnownOutages(readerContext))
    .filter((each) => each.startsAt >= since && (!name || each.name === name))
    .filter((each) => !day || `${dateOf(each.startsAt, zone)}` === day)
    .filter((each) => !length || each.endsAt === each.startsAt + length)
    .filter((each) => words.every((word) => each.words.includes(word)))
  if (fitting.some(({ isOwn }) => isOwn)) return []
  return fitting.sort((a, b) => b.startsAt - a.startsAt).slice(0, MOST_CHOICES)
}
