// Checks on a message that names a term: which name is meant, and whether the library answers it.

import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Concept } from '../../../core/services/entry.ts'
import type { Library, NameInText } from '../../../core/services/library.ts'
import { findAnswer, isForeignWord, isSpecific, shownIn } from '../../../features/concepts/answers/answer.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { chooseWording } from '../../../features/concepts/answers/wording.ts'
import { answerCall } from '../../../features/concepts/calls.ts'
import { isFraming } from '../../../features/concepts/lookup/mentions.ts'
import { findSystemAnswer } from '../../../features/concepts/systems/answer.ts'
import { isStop, words } from '../../../lib/search/words.ts'
import { asksWhatToDo } from '../intents/guesses.ts'
import { speechIn } from '../models/speech.ts'
import { CLEARLY_TERM, isOwnState, isWithTime, TALK } from '../rules/weak-guess.ts'
import { isLookUp } from '../sources/library.ts'

const LIKELY = 0.5
/** The score from which a passage goes before the definition. */
export const GOOD_PASSAGE = 1.5

const ARTICLES = ['a', 'an', 'the']
/** "The failover" and "our cache" are one particular thing. */
const PARTICULAR = ['the', 'this', 'that', 'our', 'my']

/** Whether the name is only the end of a longer one, as in "a Kinesis partition". */
export function endsLongerName({ from, isEveryday }: NameInText, text: string, library: Library): boolean {
  const article = words(text)[from - 2] ?? ''
  const before = words(text)[from - 1] ?? ''
  if (before === '' || isStop(before)) return false
  return (
    ARTICLES.includes(article) ||
    (isEveryday &&
      library
        .answers()
        .productsIn(text)
        .some((product) => product.toLowerCase() === before))
  )
}

/** Whether the name only begins the thing that is asked for, as in "what is a quorum queue?". */
export function beginsLongerName({ from, to }: NameInText, text: string, { search }: Library): boolean {
  const said = words(text)
  const [last = '', more] = said.slice(to)
  const isAskedFor = ARTICLES.includes(said[from - 1] ?? '') && parseQuestion(text).aspect === 'definition'
  return isAskedFor && !more && last !== '' && !isStop(last) && !isFraming(last) && search.knows(last)
}

export const isParticular = ({ from }: NameInText, text: string): boolean =>
  PARTICULAR.includes(words(text)[from - 1] ?? '')

/** Whoever doesn't know what "our RPO" means wants the term, and not the team's figure. */
const LACKS_MEANING =
  /(?:n['’]?t know|\bno (?:idea|clue)|\bnot sure) what (?:(?:that|those|they|these|either)(?: \w+){0,2} (?:is|are)|(?:\w+ ){1,3}means?)\b/i

/** "What are we giving up with sharding?" and "what was a saga again?" have the words of the team's own state, and ask in general. */
export function asksInGeneral(message: Message, name: NameInText): boolean {
  const { unquotedText: text } = message
  const speech = speechIn(message)
  const said = words(text)
  if (LACKS_MEANING.test(text)) return true
  if (isWithTime(text) || !said.some((word) => ['what', 'whats', 'how'].includes(word))) return false
  if (asksWhatToDo(message)) return true
  // "How is our async replication set up?", "what load balancer do we use?"
  const isTheirs =
    said
      .slice(0, name.from)
      .slice(-2)
      .some((word) => ['our', 'my'].includes(word)) || said.indexOf('we') > name.from
  const isOfTeam = said.some((word) => ['we', 'my', 'our'].includes(word))
  return !isTheirs && !isParticular(name, text) && speech.term > (isOfTeam ? CLEARLY_TERM : LIKELY)
}

export const isAnswered = (text: string, { context }: ReaderContext): boolean => {
  const inquiry = { question: parseQuestion(text), lastShown: shownIn(context) }
  if (findSystemAnswer(inquiry, context.library)[0]) return true
  const wording = chooseWording(inquiry, context.library.look(text), context.library)
  return !wording || wording.passages.length > 0 || wording.topic !== undefined
}

export const AUXILIARIES = words('is are does do should will would did')

export const OF_MEANING = ['definition', 'simpler', 'more']

/** The definition of split brain doesn't say whether a product that the library has never heard of can have one. */
export const isOnUnknownProduct = (text: string, library: Library): boolean =>
  library.answers().unknownNamesIn(text).length > 0 && !OF_MEANING.includes(parseQuestion(text).aspect ?? '')

/** "Give me an example for an API" names no term, and the thread's own has a passage for it. */
export function followUpOn(message: Message, { context }: ReaderContext): Candidate | undefined {
  const { unquotedText: text } = message
  const speech = speechIn(message)
  const question = parseQuestion(text)
  if (!context.thread.term || !question.asks || speech.talk > TALK.overNumbers || isOwnState(text)) return undefined
  const { best } = findAnswer({ question, lastShown: shownIn(context) }, context.library)
  const isAsked = best?.by === 'thread' && best.score >= 0 && best.evidence.section && isSpecific(best, question)
  return isAsked ? { call: answerCall({ query: text }) } : undefined
}

export function isRefused({ call, ask }: Candidate, { unquotedText }: Message, readerContext: ReaderContext): boolean {
  if (ask) return false
  return isLookUp(call)
    ? !isAnswered(call.raw.query ?? call.raw.term ?? unquotedText, readerContext)
    : call.form === 'unsure' || call.form.startsWith('no-')
}

/** Whether a text asks what something means, in whatever words. */
type AsksMeaning = (text: string) => boolean

/** "A bulkhead for my van" is another thing, but "explain a bulkhead for my grandma" only says who wants to know. */
function hasForeignSetting(
  { isEveryday, from, to }: NameInText,
  text: string,
  library: Library,
  asksMeaning: AsksMeaning,
): boolean {
  const [preposition = '', ...setting] = words(text).slice(to, to + 4)
  const isPlaced = isEveryday && ['in', 'on', 'of', 'at'].includes(preposition)
  const { aspect = '' } = parseQuestion(text)
  const isForMeaning = ['definition', 'simpler'].includes(aspect) || asksMeaning(text)
  if (isForMeaning && words(text)[from - 1] !== 'my')
    return isPlaced && setting.some((word) => isForeignWord(word, library))
  return words(text).some((word) => word === 'my' || isForeignWord(word, library))
}

/** The terms that a text names. An everyday word only counts if there's no other name. */
export function termsIn(text: string, library: Library, asksMeaning: AsksMeaning): NameInText[] {
  const all = library.namesIn(text)
  const names = all.some(({ isEveryday }) => !isEveryday) ? all.filter(({ isEveryday }) => !isEveryday) : all
  if (
    names.some(
      (name) =>
        endsLongerName(name, text, library) ||
        beginsLongerName(name, text, library) ||
        hasForeignSetting(name, text, library, asksMeaning),
    )
  )
    return []
  return [...new Map(names.map((name) => [name.entry, name])).values()]
}

/** Whether it's talk, or asks for something that no term's entry has. */
export function isNoQuestionOnTerm(message: Message, name: NameInText): boolean {
  const { unquotedText } = message
  const speech = speechIn(message)
  if (speech.talk > (isParticular(name, unquotedText) ? LIKELY : TALK.overNumbers)) return true
  // "Who broke the load balancer?" asks for a colleague.
  if (words(unquotedText)[0] === 'who' && isParticular(name, unquotedText)) return true
  // "How many retries does the worker have?" asks for a setting, and no definition has that.
  return unquotedText.toLowerCase().startsWith('how many') && speech.term < CLEARLY_TERM
}

export function answerOn(
  entry: Concept,
  { unquotedText: text, mood }: Message,
  readerContext: ReaderContext,
  asksMeaning: AsksMeaning,
): Candidate {
  const question = parseQuestion(text)
  const { best } = findAnswer({ question }, readerContext.context.library)
  const isGood = best?.passage.entries.includes(entry) && best.score >= GOOD_PASSAGE && isSpecific(best, question)
  if (isGood && isAnswered(text, readerContext)) return { call: answerCall({ query: text }) }
  const asksMore =
    ![undefined, ...OF_MEANING].includes(question.aspect) ||
    mood === 'hypothetical' ||
    readerContext.context.library.systemsIn(text).length > 0 ||
    AUXILIARIES.includes(words(text)[0] ?? '')
  const isToExplain = asksMeaning(text) && ['how', 'cause'].includes(question.aspect ?? '')
  return {
    call: answerCall({ term: entry.id }),
    ...(asksMore &&
      !isToExplain && { readings: ["That's the term in general. I have nothing on your exact question."] }),
  }
}
