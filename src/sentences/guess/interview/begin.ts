// Reads the wish to review an outage, and the mention of one that the small reader has found no figures for.

import { askToConfirm } from '../../../core/ask-first.ts'
import { sloCall, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { questionCandidate } from '../../../core/grammar/candidate.ts'
import { unlessBug } from '../../../core/refusals.ts'
import { leadsReviews } from '../../../features/incidents/interview/ask.ts'
import { REHEARSAL } from '../../../features/incidents/phrases.ts'
import type { Turn } from '../../../features/record/confirmation.ts'
import { incidentsOn } from '../../../features/record/reader.ts'
import { isOpen } from '../../../features/record/size.ts'
import { hasSloAtHand, usualSlos } from '../../../features/slos/choose.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { words } from '../../../lib/search/words.ts'
import { todayOf } from '../../../values/day.ts'
import { PLANNED } from '../../../values/outage/planned.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { DAY_MS } from '../../../values/time.ts'
import { sentencesOf } from '../../../values/timeline/lines.ts'
import { hasTime, namesDay, targetsIn, valuesIn } from '../../../values/values.ts'
import type { Answer, Open } from '../../interview/lead.ts'
import { chanceOfMeaning, surelyMeans } from '../../meanings/review.ts'
import { plansPart } from '../../trouble/correction.ts'
import { FUTURE, OURS, PAST, WHAT_IF } from '../../trouble/cues.ts'
import { splitMessage } from '../../trouble/split.ts'
import { statedDay } from '../../trouble/stated-day.ts'
import { saysDown } from '../../trouble/stated-impact.ts'
import { isPresent, onlyDenies, tellsOfTrouble } from '../../trouble/trouble.ts'
import { asksAboutPlan, type Statements } from '../reader/read.ts'
import { openSetting, readSorted, slosIn, wholeAnswer } from './read.ts'

const namesReview = hasAnyOf(
  'retro, retrospective, postmortem, post mortem, debrief, rca, after action, incident review, incident report',
)
/** These only mean a review beside an outage. */
const mayNameReview = hasAnyOf(
  `review, reviewing, write up, writeup, writing up, go through, go over, walk through, look at, talk about, talk through, document, record, log what,
  make report, a report, report an`,
)
const namesOutage = hasAnyOf('incident, outage, trouble, downtime, what happened, what went wrong')
const intends = hasAnyOf(
  `let s, lets, time to, time for, need, want to, wanna, have to, must, should, like to, supposed to, asked to, gotta, can we, could we,
  shall we, can you, help, doing, starting, reviewing, writing, here to, here for, ready, got a, time, kick off`,
)
/** Whoever says one of these means a document, or the term. */
const onlyReads = hasAnyOf(
  'find, read, see, show, search, import, upload, publish, learn, know, understand, explain, template, send, link',
)
const ASKING = wordSet('what when how why who which where did was were is has have do does any show list')

/** Whether a sentence states something, and is no question, what-if or mere denial. */
const isPlainStatement = (sentence: string): boolean =>
  !ASKING.has(words(sentence)[0] ?? '') && !WHAT_IF.test(sentence.replace('would like', '')) && !onlyDenies(sentence)

const chanceOfReport = (sentence: string): number => chanceOfMeaning(sentence, ['outage', 'start', 'end'])

/** Whether a sentence asks to begin a review, as "time to do the retro" and "let's look at the incident from Monday" do. */
function wishesReview(sentence: string, turn: Turn): boolean {
  const isOfOutage = namesOutage(sentence) || (slosIn(sentence, turn).length > 0 && statedDay(sentence, turn.clock))
  const isNamed = namesReview(sentence) || (mayNameReview(sentence) && isOfOutage)
  const isOfTerm = surelyMeans(sentence, 'term') || onlyReads(sentence)
  return Boolean(isNamed) && !isOfTerm && (intends(sentence) || chanceOfReport(sentence) >= 0.8)
}

/** Whether a statement is surely about an outage. If it names both an SLO (`isNamed`) and a day, it needn't sound as much like a report. */
function isSureMention(stated: string, isNamed: boolean, hasDay: boolean): boolean {
  const isTrouble = namesOutage(stated) || ((isNamed || OURS.test(stated)) && tellsOfTrouble(stated))
  const chance = chanceOfReport(stated)
  const isPlaced = isNamed && hasDay
  if (isTrouble) return chance >= (isPlaced ? 0.3 : 0.8)
  return isPlaced && hasTime(stated) && chance >= 0.8
}

/** Whether a sentence seems to tell of an outage of the team's that's over. */
function mentionsOutage(sentence: string, turn: Turn): boolean {
  const { stated, asked } = splitMessage(sentence)
  const isNamed = slosIn(stated, turn).length > 0
  const hasDay = statedDay(stated, turn.clock) !== undefined
  const isPast = (PAST.test(stated) || hasDay) && !isPresent(stated) && !FUTURE.test(sentence)
  if (!isPast || stated === '') return false
  if (isSureMention(stated, isNamed, hasDay)) return true
  const tellsStory = chanceOfMeaning(stated, ['outage', 'start', 'end', 'share', 'cause']) >= 0.6
  return isNamed && tellsStory && asked === ''
}

/** Whether the message reports past trouble with only a week, as in "checkout had problems last week". That lies in nearly every window. */
function tellsOfTroubleInWeek({ text, open: { turn }, name }: Opening): boolean {
  const [when, other] = valuesIn(text)
  const { stated, asked } = splitMessage(text)
  if (!when?.text.includes('week') || when.kind === 'length' || other || asked !== '') return false
  const isOurs = name !== undefined || (OURS.test(stated) && saysDown(stated))
  const isPast = PAST.test(stated) && !isPresent(stated) && !onlyDenies(stated) && !PLANNED.test(stated)
  const hasSlo = hasSloAtHand(turn) || slosIn(stated, turn).length > 0
  return hasSlo && isOurs && isPast && tellsOfTrouble(stated) && chanceOfReport(stated) >= 0.3
}

/** Whether a message may name a review or a past outage at all. It's a cheap first check, before the record is read. */
function mayBegin(text: string, context: Context): boolean {
  const isOwn = context.asker.forwarded === undefined && targetsIn(text).length === 0 && !REHEARSAL.test(text)
  const mayTell = namesOutage(text) || PAST.test(text) || valuesIn(text).some(namesDay)
  // After a calculation, an outage is mostly one more of its numbers.
  const mayMention = mayTell && !context.thread.question && !context.store.isEmpty?.()
  return leadsReviews(context) && isOwn && (namesReview(text) || mayMention)
}

const LATELY_MS = 14 * DAY_MS

const hasRecentOutage = async (turn: Turn): Promise<boolean> =>
  (await incidentsOn(turn, usualSlos(turn.slos, turn.viewer.place), turn.now - LATELY_MS, turn.now)).length > 0

/**
 * The call that records the message's outage, with all else that it answers. Without a day, the outage counts for today until somebody
 * says.
 */
function reportIn(text: string, name: string | undefined, open: Open): Answer {
  const { clock } = open.turn
  const stated = readSorted(text, open)
  if (stated?.hasValue) return stated
  const day = statedDay(text, clock)
  const lines = stated?.call.form === 'answer-review' ? stated.call.raw : {}
  const values = { ...lines, name, day: (day ?? todayOf(clock)).toString(), assumed: day ? undefined : 'day' }
  return { call: sloCall('answer-review', values), rest: stated?.rest ?? '', hasValue: false }
}

/** Whether the small reader has found an outage, or needs a date or a time zone for one. */
function isSettled({ findings, write }: Statements): boolean {
  const isUnsure = ['confirm', 'guess', 'not-saved'].includes(write?.ask?.code ?? '')
  return findings.some(({ kind }) => kind !== 'trouble') || (write !== undefined && !isUnsure)
}

/** Whether the message tells of trouble that may still be going on. That keeps its question, whatever else people want. */
const mayBeFailing = ({ findings }: Statements): boolean =>
  findings.some((each) => each.kind === 'trouble' && each.figures.phases.some(isOpen))

/** Removes the wish for a review from the report's actions, since "we need to do the retro" only sounds like one. */
function withoutWishes(report: Answer, wishes: readonly string[]): Answer {
  const { actions = '' } = report.call.raw
  const others = actions.split('\n').filter((action) => !wishes.some((wish) => wish.includes(action.slice(0, 20))))
  return { ...report, call: withArguments(report.call, { actions: others.join('\n') }), rest: '' }
}

/** A message that may begin the questions. */
interface Opening {
  readonly text: string
  readonly name: string | undefined
  /** The small reader would ask whether it was an outage. */
  readonly isTrouble: boolean
  readonly open: Open
}

const firstQuestion = ({ name }: Opening): Answer => wholeAnswer(sloCall('interview', { name }), false)

/** A day alone puts nothing on the record, so the report waits for a Yes. */
const askBeforeSaving = (question: string, { call }: Answer): Answer => ({
  ...questionCandidate(askToConfirm(`I haven't saved anything. ${question}`, call)),
  rest: '',
  hasValue: false,
})

const NUMBERED = /#(\d{1,9})\b/

/** Answers the wish for a review. It shows incident "#12", offers to record a new outage, or asks the first question about a known one. */
async function answerWish(opening: Opening, wishes: readonly string[]): Promise<Answer> {
  const { text, name, isTrouble, open } = opening
  const incident = NUMBERED.exec(wishes.join(' '))?.[1]
  if (incident && !isTrouble) return wholeAnswer(sloCall('review', { incident }), false)
  const report = reportIn(text, name, open)
  const hasOwnDay = report.hasValue || !report.call.raw.assumed
  const isNew = hasOwnDay || (isTrouble && !(await hasRecentOutage(open.turn)))
  return isNew
    ? askBeforeSaving('Should I begin a review of that outage?', withoutWishes(report, wishes))
    : firstQuestion(opening)
}

/** Asks "Was that an outage?" for a message that mentions one without figures, such as "checkout had problems on Monday". */
function answerMention(opening: Opening, sentences: readonly string[]): Answer | undefined {
  const { text, name, isTrouble, open } = opening
  const isMention = open.turn.slos.length > 0 && sentences.some((each) => mentionsOutage(each, open.turn))
  if (isTrouble || !(isMention || tellsOfTroubleInWeek(opening))) return undefined
  const report = reportIn(text, name, open)
  if (hasTime(text) && !report.hasValue) return undefined
  return askBeforeSaving(name ? `Was that an outage of ${name}?` : 'Was that an outage?', report)
}

/** Reads the wish for a review, or the mention of a past outage. In a thread that has an outage, the wish takes up the questions again. */
export async function readBeginning(text: string, stated: Statements, context: Context): Promise<Answer | undefined> {
  if (isSettled(stated) || !mayBegin(text, context) || plansPart(text)) return undefined
  const open = await openSetting({}, context).catch(unlessBug)
  if (!open || (await asksAboutPlan(text, context))) return undefined
  const opening = { text, name: slosIn(text, open.turn)[0]?.name, isTrouble: stated.findings.length > 0, open }
  const sentences = sentencesOf(text).filter(isPlainStatement)
  const wishes = sentences.filter((sentence) => wishesReview(sentence, open.turn))
  const goesOn = wishes.length > 0 && !opening.isTrouble && valuesIn(text).length === 0
  if (open.incident) return goesOn ? firstQuestion(opening) : undefined
  const isOfPast = wishes.some((wish) => statedDay(wish, open.turn.clock)) && sentences.length === 1
  // A service that may be failing right now comes before a review, unless the message is only a wish with a day in it.
  if (mayBeFailing(stated) && !isOfPast) return undefined
  return wishes.length > 0 ? answerWish(opening, wishes) : answerMention(opening, sentences)
}
