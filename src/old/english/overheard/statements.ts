// Finds what a message says outright: that something is down or back, when it began, or how many it hit.
//
// The rankers weigh a whole thread, and have learned little from short ones. These rules only go by a message's own words.

import { hasAnyOf } from '../../../documents/terms.ts'
import type { Ms } from '../../../store/schema.ts'
import { phrasesIn } from '../../../values/outage/clauses.ts'
import { saysAllFailed } from '../../../values/outage/extent.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { EVERYBODY } from '../../../values/outage/share.ts'
import { words } from '../../../values/scan/words.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import type { StatedValue } from '../../declarations/domain/heard.ts'
import type { HeardTime, Item } from '../../features/review/transcripts.ts'
import { isLookAlike } from '../review/begin.ts'
import { meansEverybody } from '../review/claims.ts'
import { deniesOutage } from '../tagger/denials.ts'
import { isLiveReport, type JudgedItem, reportsRecovery, reportsRelapse, reportsTrouble } from './signs.ts'
import { toMinute } from './times.ts'

/** In a longer thread, the picker has enough to go by. */
const MOST_MESSAGES = 8

/** What people report in a short thread, unless it's a drill or somebody has taken it back. */
export function plainReports(people: readonly JudgedItem[]): Item[] {
  if (people.length > MOST_MESSAGES) return []
  const stands = (message: JudgedItem, nth: number): boolean =>
    reportsTrouble(message) &&
    !people.slice(0, nth + 1).some(({ text }) => isLookAlike(text)) &&
    !people.slice(nth).some(({ text }) => deniesOutage(text))
  return people.filter(stands).map(({ item }) => item)
}

export const saysDownNow = (message: JudgedItem): boolean =>
  isLiveReport(message) && TROUBLE.test(message.text) && !reportsRecovery(message) && !message.text.includes('?')

/**
 * The message that says that it hit everybody. Undefined if somebody denies that, or makes an exception.
 * @param guessed the one that the model takes for it
 */
export function findEverybody(all: readonly JudgedItem[], guessed: JudgedItem | undefined): Item | undefined {
  const claims = all.filter(({ item, text }) => !item.isApp && EVERYBODY.test(text) && !text.includes('?'))
  const last = claims.findLast((each) => each === guessed || TROUBLE.test(each.text))
  if (last && !meansEverybody(last.text)) return undefined
  const isPlain = ({ text }: JudgedItem): boolean =>
    phrasesIn(text).some(
      ({ from, to }) => EVERYBODY.test(text.slice(from, to)) && saysAllFailed([text.slice(from, to)]),
    )
  const isOfAll = last && reportsTrouble(last) && isPlain(last) && saysAllFailed(all.map(({ text }) => text))
  return (guessed ?? (isOfAll ? last : undefined))?.item
}

/** The last message that says of the same thing as a report that it works again: "api is down", and then "api is back". */
export function findAllClear(all: readonly JudgedItem[]): Item | undefined {
  const reports = all.filter(reportsTrouble)
  for (const message of all.slice(-MOST_MESSAGES).reverse()) {
    const { item, text } = message
    const said = item.isApp ? [] : words(text)
    const subject = said.slice(0, said.findIndex((word) => word === 'is' || word === 'are') + 1)
    const isOfReport = (report: JudgedItem): boolean =>
      report.item.at < item.at && ` ${words(report.text).join(' ')} `.includes(` ${subject.join(' ')} `)
    if (subject[1] && !message.values[0] && cuesOf(text).end >= END.service && reports.some(isOfReport)) return item
    if (!item.isApp && (isLiveReport(message) || reportsRelapse(message))) return undefined
  }
  return undefined
}

const SURE = 0.9
const ROLES = ['start', 'end', 'relapse', 'length', 'share'] as const

/** The values whose role in the outage is clear from their own message, in the thread's order. */
export const statedValues = (people: readonly JudgedItem[]): StatedValue[] =>
  people.flatMap(({ item, text, values }) =>
    values.flatMap(({ value, role: tagged, chance, sense }): StatedValue | [] => {
      const role = ROLES.find((each) => each === tagged)
      if (!role || chance < SURE || sense !== 'plain' || text.includes('?')) return []
      if (value.kind !== 'time' && value.kind !== 'length' && value.kind !== 'share') return []
      // "The deploy was 10 minutes before the errors" has the same roles as "it began 10 minutes before the alert".
      const isRelative = value.kind === 'length' && value.relation !== undefined
      const isEarlier = isRelative && value.relation === 'earlier' && begins(text.slice(0, value.from))
      return isRelative && !isEarlier ? [] : { role, value, source: item }
    }),
  )

const begins = hasAnyOf('started, began, begun')

/** The start by "it began 45 minutes before we noticed", if that's earlier than the likeliest one. */
export function earlierStart(
  stated: readonly StatedValue[],
  likeliest: HeardTime | undefined,
  noticedAt: Ms | undefined,
): HeardTime | undefined {
  const { value, source } = stated.findLast(({ role }) => role === 'start') ?? {}
  if (value?.kind !== 'length' || !source || !likeliest || noticedAt === undefined) return undefined
  const from = likeliest.isTyped && words(source.text).includes('than') ? likeliest.at : noticedAt
  const at = toMinute(from - 1000 * value.seconds)
  return at < likeliest.at ? { at, isTyped: false, source, chance: 1 } : undefined
}
