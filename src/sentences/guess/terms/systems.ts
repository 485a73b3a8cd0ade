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

/** A saved SLO may be called "postgres", and two figures, such as a cluster's nodes or a queue's rates, are for a calculator. */
const mayAsk = ({ unquotedText, names, values }: Message): boolean =>
  names.length === 0 &&
  unquotedText.length <= LONGEST &&
  !values.some(({ kind }) => OF_OUTAGES.includes(kind)) &&
  values.filter(({ kind, value }) => kind !== 'number' || value > 1).length < 2 &&
  parseQuestion(unquotedText).aspect !== 'how-many'

const isOnSystem = (readerContext: ReaderContext): boolean =>
  followsTerm(readerContext) ||
  (readerContext.thread.answered === 'unknown' && readerContext.thread.term?.asked !== undefined)

export const SYSTEM_FOLLOW_UP: Intent = {
  name: 'the same question about another system, or another about the same',
  stage: 'follow-up',
  catches: 'is postgres CP or AP? || what about mongo?',
  leaves: 'down 47m, slo 99.9 || what about mongo?',
  propose(message, readerContext) {
    const { unquotedText } = message
    const { context } = readerContext
    if (!isOnSystem(readerContext) || !mayAsk(message)) return undefined
    const inquiry = { question: parseQuestion(unquotedText), lastShown: shownIn(context) }
    const isForLibrary = context.library.systemsIn(unquotedText)[0]
      ? readSystemQuestion(inquiry, context.library)?.isRepeat
      : inquiry.question.asks && !isOwnState(unquotedText) && findSystemAnswer(inquiry, context.library)[0]
    return isForLibrary ? askLibrary(unquotedText) : undefined
  },
}

export const SYSTEM_QUESTION: Intent = {
  name: 'a question about a real system',
  stage: 'question',
  catches: 'can redis lose a write that it has confirmed?',
  leaves: 'did redis lose any writes yesterday?',
  propose(message, readerContext) {
    const { unquotedText: text } = message
    const speech = speechIn(message)
    const { library, thread } = readerContext.context
    if (!mayAsk(message)) return undefined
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

/** The terms that head the title of a system's source, as in "Jepsen: etcd 3.4.3". */
const seriesOf = cachePerObject((library: Library): string[] => {
  const titles = library.systems.flatMap(({ sources }) => sources.map(({ title }) => title))
  const heads = titles.flatMap((title) => title.split(': ').slice(0, -1))
  return [...new Set(heads.map((head) => head.toLowerCase()))].filter((head) => library.isName(head))
})

/** "Did Jepsen test Mongo?" sounds like the team's own history, but it names a series of reports that the systems' entries cite. */
function asksForReport(text: string, { context: { library, thread } }: ReaderContext): boolean {
  const said = words(text)
  const namesSeries = seriesOf(library).some((name) => said.includes(name))
  if (!namesSeries || isWithTime(text) || said.some((word) => OF_TEAM.has(word))) return false
  const namesProduct = library.systemsIn(text).length + library.answers().unknownNamesIn(text).length > 0
  return namesProduct && (parseQuestion(text).asks || (!thread.question && !isReview(thread)))
}

/** "What's etcd?" or "kafka vs rabbitmq". After a sum or in a review, "what about postgres?" and a bare name go on with that. */
function asksForPage(text: string, readerContext: ReaderContext): boolean {
  const { library, thread } = readerContext.context
  const question = parseQuestion(text)
  const asked = readSystemQuestion({ question }, library)
  const isFree = !thread.question && !isReview(thread) && (!thread.answered || followsTerm(readerContext))
  if (asked && !asked.terms) return isFree || question.aspect === 'definition'
  if ((isFree || question.asks) && systemsCompared({ question }, library).length > 0) return true
  const isCompared = question.aspect === 'difference' || (isFree && !asked)
  return isCompared && COMPARISONS.includes(library.look(text).type)
}

function hasAnswer(text: string, library: Library): boolean {
  const [passage] = findSystemAnswer({ question: parseQuestion(text) }, library)
  return passage !== undefined && passage.section !== 'definition'
}
