// Reads the wish to review an outage, and the mention of one that the small reader has found no figures for.

import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { unlessBug } from '../../core/refusal.ts'
import { hasAnyOf } from '../../documents/terms.ts'
import { leadsReviews } from '../../incidents/interview/ask.ts'
import type { Turn } from '../../record/receipt.ts'
import { todayOf } from '../../values/day.ts'
import { REHEARSAL } from '../../values/outage/no-outage.ts'
import { words } from '../../values/scan/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { sentencesOf } from '../../values/timeline/lines.ts'
import { hasTime, targetsIn, valuesIn } from '../../values/values.ts'
import { chanceOfMeaning } from '../models/review.ts'
import { FUTURE, OURS, PAST, WHAT_IF } from '../reader/cues.ts'
import { toldDay } from '../reader/told-day.ts'
import { isPresent, onlyDenies, tellsOfTrouble } from '../reader/trouble.ts'
import { type Answer, openSetting, readSorted, slosIn } from './read.ts'

const namesReview = hasAnyOf(
  'retro, retrospective, postmortem, post mortem, debrief, rca, after action, incident review, incident report',
)
/** These only mean a review beside an outage or an SLO. */
const mayNameReview = hasAnyOf(
  'review, reviewing, write up, writeup, go through, go over, look at, talk about, document',
)
const namesOutage = hasAnyOf('incident, outage, trouble, downtime, what happened')
const intends = hasAnyOf(
  `let s, lets, time to, time for, need to, need a, want to, wanna, have to, like to, supposed to, asked to, gotta, can we, could we, shall we,
  help me, help us, help with, doing, starting, reviewing, here to, here for, ready to`,
)
/** Whoever says one of these means a document, or the term. */
const onlyReads = hasAnyOf(
  'find, read, see, show, search, import, upload, publish, learn, know, understand, explain, template',
)
const ASKING = wordSet('what when how why who which where did was were is has have do does any show list')

const mayBeOwn = (sentence: string): boolean =>
  !ASKING.has(words(sentence)[0] ?? '') && !WHAT_IF.test(sentence.replace('would like', '')) && !onlyDenies(sentence)

const chanceOfReport = (sentence: string): number => chanceOfMeaning(sentence, ['outage', 'start', 'end'])

/** "Time to do the retro" and "let's look at the incident from Monday". */
function wishesReview(sentence: string, turn: Turn): boolean {
  const isOfOutage = namesOutage(sentence) || (slosIn(sentence, turn).length > 0 && toldDay(sentence, turn.clock))
  const isNamed = namesReview(sentence) || (mayNameReview(sentence) && isOfOutage)
  return Boolean(isNamed) && !onlyReads(sentence) && (intends(sentence) || chanceOfReport(sentence) >= 0.8)
}

/** An outage of the team's that's over, as in "we had an outage". */
function mentionsOutage(sentence: string, turn: Turn): boolean {
  const isNamed = slosIn(sentence, turn).length > 0
  const hasDay = toldDay(sentence, turn.clock) !== undefined
  const isPast = (PAST.test(sentence) || hasDay) && !isPresent(sentence) && !FUTURE.test(sentence)
  const isOfOurs = (isNamed || OURS.test(sentence)) && tellsOfTrouble(sentence)
  return isPast && (namesOutage(sentence) || isOfOurs) && chanceOfReport(sentence) >= (isNamed && hasDay ? 0.3 : 0.8)
}

function mayBegin(text: string, context: Context): boolean {
  const isOwn = context.asker.forwarded === undefined && targetsIn(text).length === 0 && !REHEARSAL.test(text)
  // After a sum, an outage is mostly one more of its numbers.
  const mayMention = !context.thread.question && (namesOutage(text) || tellsOfTrouble(text))
  return leadsReviews(context) && isOwn && (namesReview(text) || mayMention)
}

/**
 * For a message that has reported no outage. In a thread that has one, it takes up the questions again.
 * @param isTrouble it would hold deploys, so its outage has to be on the record at once
 */
export async function readBeginning(text: string, isTrouble: boolean, context: Context): Promise<Answer | undefined> {
  const open = mayBegin(text, context) ? await openSetting({}, context).catch(unlessBug) : undefined
  if (!open) return undefined
  const { turn, incident } = open
  const sentences = sentencesOf(text).filter(mayBeOwn)
  const isWish = sentences.some((sentence) => wishesReview(sentence, turn))
  const isMention = turn.slos.length > 0 && sentences.some((sentence) => mentionsOutage(sentence, turn))
  const name = slosIn(text, turn)[0]?.name
  const asking: Answer = { call: sloCall('interview', { name }), rest: '', hasValue: false }
  if (incident) return isWish && !isTrouble && valuesIn(text).length === 0 ? asking : undefined
  if (!(isWish || isMention) || (isTrouble && sentences.some((each) => isPresent(each) && tellsOfTrouble(each))))
    return undefined
  const told = readSorted(text, open)
  if (told?.hasValue) return { ...told, rest: '' }
  if (hasTime(text) && !isWish) return undefined
  const day = toldDay(text, turn.clock)
  if (!day && !isTrouble) return asking
  const values = day ? { day: day.toString() } : { day: todayOf(turn.clock).toString(), assumed: 'day' }
  return { ...asking, call: sloCall('answer-review', { name, ...values }) }
}
