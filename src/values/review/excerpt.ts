// Decides how much of a message has to stay around the words that a language model picked from it.
//
// The model's cut stands, unless it could change the meaning. So "it wasn't DNS" can't become the cause "DNS", while a lead-in or a due
// day that it left out stays out.

import type { TextRange } from '../../declarations/values.ts'
import { clausesIn, phrasesIn } from '../outage/clauses.ts'
import { stem } from '../scan/words.ts'
import { blanked, isTimed, namesDay, valuesIn } from '../values.ts'
import { kindOfLabel } from './kinds.ts'

/** A mention is a word of private-use characters. */
export const wordsIn = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\p{N}+|\p{Co}+/gu) ?? []
export const stemsIn = (text: string): string[] => wordsIn(text).map(stem)
const stemSet = (words: string): ReadonlySet<string> => new Set(stemsIn(words))

/** Words that ask for a line to be kept, or join it to the sentence. Without them it still says the same. */
const FILLER = stemSet(`add put note record log keep save write jot capture stick file mark make create track include
  remember pop set change reword rename replace correct update say read mean stand define call title name
  action item point todo task follow up followup next step lesson learned learnt takeaway cause root rc trigger
  contributing factor impact fix went well badly wrong lucky timeline line entry list section review postmortem doc
  writeup policy incident outage owner own due deadline ticket
  someone somebody ill doing please pls can could would will ll you we i m me us let s lets need should want just also too oh ok okay so and but
  then now btw fyi actually turns thanks one more another new other first second last here there down somewhere yet though
  the a an this that it our my is was be to for on in into as at by of under with because until till before`)

/** The "t" is what's left of "wasn't". */
const NEGATIONS =
  stemSet(`no not t never neither nor none nothing nobody without cannot cant dont doesnt didnt isnt wasnt
  werent arent wont hardly barely almost nearly except wrongly falsely mistakenly unrelated`)
/** These only deny what follows them. "Add a probe to prevent that" still asks for a probe. */
const DENIALS =
  stemSet(`rule exclude exonerate deny dismiss disprove prevent avoid stop fail forgot refuse instead rather
  unlike against myth`)
const HEDGES =
  stemSet(`maybe perhaps probably possibly likely unlikely apparently presumably supposedly allegedly seem appear
  suspect assume doubt claim according might may could would unsure unclear unconfirmed theory hypothesis wonder whether
  partly partially mostly sometimes consider`)
/** These make a fact uncertain. A lesson or an action is somebody's opinion anyway. */
const OPINIONS = stemSet('think thought believe reckon feel guess look sound')
const CONDITIONS = stemSet('if unless provided assuming')
/** These limit their own clause. In the clause beside it, they usually just tell the story. */
const LIMITS = stemSet('when whenever once until till only depending')

/** These may stand between "until" and its day. */
const BEFORE_DATE = stemSet('the this next end of')

const KINDS_OF_OPINION = ['action', 'lesson', 'well', 'badly', 'lucky']
const KINDS_OF_SUSPICION = ['guess', 'ruled-out']
const AUXILIARIES = stemSet('is are was were has have had')
/** Fewer words than this name a thing, and don't make a statement. */
const SHORTEST_STATEMENT = 3

/** What the excerpt is kept as. */
export interface Purpose {
  /** The kind of line, which may already say what a dropped word said. */
  readonly kind?: string | undefined
  /** What's stored beside the text, such as its owner, and so needn't stay in it. */
  readonly otherValues?: string
}

/** The words of a dropped part, without its days and times. "Until Friday" is no condition, and "could you" is no hedge. */
function droppedWords(text: string): string[] {
  const dates = valuesIn(text).filter((value) => isTimed(value) || namesDay(value) || value.kind === 'period')
  const words = stemsIn(blanked(text, dates, '0'))
    .filter((word) => !BEFORE_DATE.has(word))
    .map((word) => (/^0+$/.test(word) ? '0' : word))
  return words.flatMap((word, at) => {
    const next = words[at + 1] ?? ''
    if (word === 'sure' && NEGATIONS.has(words[at - 1] ?? '')) return stem('unsure')
    const isDate = word === '0' || (LIMITS.has(word) && next === '0')
    const isRequest =
      ['could', 'would'].includes(word) && ['you', 'we', stem('someone'), stem('somebody')].includes(next)
    return isDate || isRequest ? [] : word
  })
}

function isHedge(word: string, { kind = '' }: Purpose): boolean {
  if (KINDS_OF_SUSPICION.includes(kind)) return false
  return HEDGES.has(word) || (OPINIONS.has(word) && !KINDS_OF_OPINION.includes(kind))
}

const isQualifier = (word: string, purpose: Purpose): boolean =>
  NEGATIONS.has(word) || CONDITIONS.has(word) || LIMITS.has(word) || isHedge(word, purpose)

const DOCUMENTS = stemSet('draft postmortem writeup summary you')
const TELLING = stemSet('say says mention include')

/** "The draft never says that" denies nothing about the incident. "The draft shouldn't say that" does. */
function isComplaintAboutOmission(words: readonly string[]): boolean {
  const verb = words.findLast((word) => word !== 'that') ?? ''
  const subject = words.findIndex((word) => DOCUMENTS.has(word))
  const isOmission = words.some((word) => ['never', 'doesn', 'doesnt', 'didn', 'forgot', 'fail'].includes(word))
  return TELLING.has(verb) && isOmission && subject >= 0 && words.slice(0, subject).every((word) => FILLER.has(word))
}

/** Whether the words before an excerpt in its clause deny it, doubt it or set a condition for it. */
function leadMatters(lead: string, purpose: Purpose): boolean {
  const label = /^\W*([^:]+):\s*$/.exec(lead)?.[1]
  if (label && purpose.kind && kindOfLabel(label) === purpose.kind) return false
  const words = droppedWords(lead)
  const isDenial = (word: string): boolean => DENIALS.has(word) && purpose.kind !== 'ruled-out'
  return !isComplaintAboutOmission(words) && words.some((word) => isQualifier(word, purpose) || isDenial(word))
}

/** Whether a clause beside the excerpt is about it: "if it happens again", "but I'm not sure". */
function isRemark(clause: string, purpose: Purpose): boolean {
  const words = droppedWords(clause).filter((word) => !FILLER.has(word) && !NEGATIONS.has(word) && !LIMITS.has(word))
  return CONDITIONS.has(words[0] ?? '') || (words.length > 0 && words.every((word) => isHedge(word, purpose)))
}

/** The pieces of a message that a place begins and ends in, and those on both sides of them. */
function piecesAround(place: TextRange, pieces: readonly TextRange[]) {
  const first = pieces.findLastIndex(({ from }) => from <= place.from)
  const last = pieces.findIndex(({ to }) => to >= place.to)
  return {
    from: pieces[first]?.from ?? 0,
    to: pieces[last]?.to ?? place.to,
    before: pieces[first - 1],
    after: pieces[last + 1],
  }
}

const endsSentence = (text: string): boolean => /[.!?;\n]\s*$/.test(text)

/** The text at a place in a message, with as much around it as its meaning needs. */
export function excerpt(message: string, place: TextRange, purpose: Purpose = {}): string {
  const textAt = ({ from, to }: TextRange): string => message.slice(from, to)
  const [clause, phrase] = [piecesAround(place, clausesIn(message)), piecesAround(place, phrasesIn(message))]
  const afterLabel = Math.max(phrase.from, message.lastIndexOf(': ', place.from - 1) + 1)
  const [lead, tail] = [message.slice(afterLabel, place.from), message.slice(place.to, phrase.to)]
  const otherValues = stemSet(purpose.otherValues ?? '')
  const saysMore = (dropped: string): boolean =>
    droppedWords(dropped).some((word) => !FILLER.has(word) && !otherValues.has(word) && !isQualifier(word, {}))
  // No list has every way to deny a thing, so "the cache" keeps all that its clause says about it.
  const isFragment = wordsIn(textAt(place)).length < SHORTEST_STATEMENT || AUXILIARIES.has(stemsIn(tail)[0] ?? '')
  const isRelated = (neighbour: TextRange, earlier: TextRange): boolean =>
    !endsSentence(textAt(earlier)) && isRemark(textAt(neighbour), purpose)

  function start(): number {
    if (clause.before && isRelated(clause.before, clause.before)) return clause.before.from
    if (leadMatters(message.slice(clause.from, place.from), purpose)) return clause.from
    return isFragment && saysMore(lead) && !isComplaintAboutOmission(droppedWords(lead)) ? afterLabel : place.from
  }
  function end(): number {
    if (phrase.after && isRelated(phrase.after, phrase)) return phrase.after.to
    const tailMatters = droppedWords(tail).some((word) => isQualifier(word, purpose))
    return tailMatters || (isFragment && saysMore(tail)) ? phrase.to : place.to
  }
  return message.slice(start(), end()).replace(/^[\s,;]*(?:(?:and|but|or|plus) )?|[\s,;:]+$/g, '')
}
