// Decides which plain words ask how a real system behaves, such as Kafka, as opposed to how the team's own cluster is doing.

import type { ReaderContext } from '../../../core/context.ts'
import type { Message } from '../../../core/message.ts'
import type { Library } from '../../../core/services/library.ts'
import { shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { findSystemAnswer } from '../../../features/concepts/systems/answer.ts'
import { asksInPassing, readSystemQuestion, systemsCompared } from '../../../features/concepts/systems/question.ts'
import { cachePerObject } from '../../../lib/runtime/recent.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { ScannedKind } from '../../../values/types.ts'
import { isReview } from '../../thread.ts'
import type { Intent } from '../intent.ts'
import { speechIn } from '../models/speech.ts'
import { isOwnState, isWithTime } from '../rules/weak-guess.ts'
import { askLibrary, followsTerm, LONGEST, MOST } from './concepts.ts'

/** A message with one of these is there to be calculated with or recorded. */
const OF_OUTAGES: readonly ScannedKind[] = ['length', 'percent', 'nines', 'time', 'range']

const COMPARISONS = ['pair', 'several', 'half']

/**
 * Whether a message may be about a system at all. A saved SLO may be called "postgres", and an outage's values or two figures are for
 * a calculator.
 */
const mayAskAboutSystem = ({ unquotedText, names, values }: Message): boolean =>
  names.length === 0 &&
  unquotedText.length <= LONGEST &&
  !values.some(({ kind }) => OF_OUTAGES.includes(kind)) &&
  values.filter(({ kind, value }) => kind !== 'number' || value > 1).length < 2 &&
  parseQuestion(unquotedText).aspect !== 'how-many'

/** Whether the thread's last answer was about a term or a system, even if the library didn't know it. */
const isOnSystem = (readerContext: ReaderContext): boolean =>
  followsTerm(readerContext) ||
  (readerContext.thread.answered === 'unknown' && readerContext.thread.term?.asked !== undefined)

/** After "is postgres CP or AP?", reads the same question about another system ("what about mongo?"), or another about the same. */
export const SYSTEM_FOLLOW_UP: Intent = {
  stage: 'follow-up',
  propose(message, readerContext) {
    const { unquotedText } = message
    const { context } = readerContext
    if (!isOnSystem(readerContext) || !mayAskAboutSystem(message)) return undefined
    const inquiry = { question: parseQuestion(unquotedText), lastShown: shownIn(context) }
    const isForLibrary = context.library.systemsIn(unquotedText)[0]
      ? readSystemQuestion(inquiry, context.library)?.isRepeat
      : inquiry.question.asks && !isOwnState(unquotedText) && findSystemAnswer(inquiry, context.library)[0]
    return isForLibrary ? askLibrary(unquotedText) : undefined
  },
}

/**
 * Takes a question on how a system behaves, such as "can redis lose a write that it has confirmed?", but not "did redis lose any
 * yesterday?".
 */
export const SYSTEM_QUESTION: Intent = {
  stage: 'question',
  propose(message, readerContext) {
    const { unquotedText: text } = message
    const speech = speechIn(message)
    const { library, thread } = readerContext.context
    if (!mayAskAboutSystem(message)) return undefined
    if (asksForReport(text, readerContext)) return askLibrary(text)
    if (library.systemsIn(text).length === 0) return undefined
    // An alternative doesn't change what is asked about: "is S3 still like that, or did they fix it?"
    const [asked = text] = text.split(' or ')
    if (isOwnState(isWithTime(text) ? text : asked) || speech.live > MOST.live) return undefined
    // In a review, "redis can lose writes" is a finding.
    const asks = parseQuestion(text).asks || (!thread.question && !isReview(thread) && asksInPassing(text))
    const isAnswered = asks && (hasAnswer(text, library) || hasAnswer(asked, library))
    const isForLibrary = asksForPage(text, readerContext) || isAnswered
    return isForLibrary ? askLibrary(text) : undefined
  },
}

const OF_TEAM = wordSet('we our my us')

/** The names of the series of reports that the systems' entries cite: the title "Jepsen: etcd 3.4.3" gives "jepsen". */
const reportSeriesOf = cachePerObject((library: Library): string[] => {
  const titles = library.systems.flatMap(({ sources }) => sources.map(({ title }) => title))
  const heads = titles.flatMap((title) => title.split(': ').slice(0, -1))
  return [...new Set(heads.map((head) => head.toLowerCase()))].filter((head) => library.isName(head))
})

/** "Did Jepsen test Mongo?" sounds like the team's own history, but it names a series of reports that the systems' entries cite. */
function asksForReport(text: string, { context: { library, thread } }: ReaderContext): boolean {
  const wordList = words(text)
  const namesSeries = reportSeriesOf(library).some((name) => wordList.includes(name))
  if (!namesSeries || isWithTime(text) || wordList.some((word) => OF_TEAM.has(word))) return false
  const namesProduct = library.systemsIn(text).length + library.answers().unknownNamesIn(text).length > 0
  return namesProduct && (parseQuestion(text).asks || (!thread.question && !isReview(thread)))
}

/**
 * Whether the text asks for a system's page or a comparison: "what's etcd?", "kafka vs rabbitmq". After a calculation or in a review,
 * "what about postgres?" and a bare name go on with that instead.
 */
function asksForPage(text: string, readerContext: ReaderContext): boolean {
  const { library, thread } = readerContext.context
  const question = parseQuestion(text)
  const asked = readSystemQuestion({ question }, library)
  const isThreadFree = !thread.question && !isReview(thread) && (!thread.answered || followsTerm(readerContext))
  if (asked && !asked.terms) return isThreadFree || question.aspect === 'definition'
  if ((isThreadFree || question.asks) && systemsCompared({ question }, library).length > 0) return true
  const isCompared = question.aspect === 'difference' || (isThreadFree && !asked)
  return isCompared && COMPARISONS.includes(library.look(text).type)
}

/** Whether the systems' entries have a passage for the text that is more than a definition. */
function hasAnswer(text: string, library: Library): boolean {
  const [passage] = findSystemAnswer({ question: parseQuestion(text) }, library)
  return passage !== undefined && passage.section !== 'definition'
}
