// Sorts a whole message into the answers that it gives, and the rest that other readers have to deal with.

import type { Arguments } from '../../../core/call.ts'
import { beginsWithVerb } from '../../../features/incidents/actions/parse/owner.ts'
import { utcText } from '../../../features/incidents/options.ts'
import { keywords } from '../../../lib/search/terms.ts'
import type { Ms } from '../../../store/schema.ts'
import { isShare, isTimed, namesDay, targetsIn, valuesIn, withoutDenied } from '../../../values/values.ts'
import { isHedged } from '../../interview/hedges.ts'
import type { Setting } from '../../interview/lead.ts'
import { chanceOfMeaning } from '../../meanings/review.ts'
import { CORRECTS } from '../../trouble/cues.ts'
import { unplacedValues } from '../../trouble/unplaced.ts'
import { doubtedValues, mayChangeInWords } from '../reader/ask-back.ts'
import { type Clause, isDenial, saysUnknown, splitAnswer, takesBack, textOf } from './clauses.ts'
import { isAllClear, isPromise, type Kind, type Piece, piecesIn } from './entries.ts'
import { type AnsweredFigures, figuresIn } from './figures.ts'
import { assignmentIn } from './owner.ts'

export interface Sorted {
  readonly figures: AnsweredFigures
  readonly lines: Pick<Arguments<'slo', 'answer-review'>, 'cause' | 'fix' | 'tried' | 'actions' | 'unsorted'>
  /** Its questions, and its statements with values that nothing has used. */
  readonly rest: string
  /** It says that the answer isn't known. */
  readonly isUnknown: boolean
}

const FEWEST_KEYWORDS = 3

const hasValue = (text: string): boolean =>
  valuesIn(text).some((value) => isTimed(value) || isShare(value) || namesDay(value)) || targetsIn(text).length > 0

/** The days and numbers of an action aren't the outage's, even in sentences of their own: "Add an alert. Tom. Friday." */
function beforePromises(clauses: readonly Clause[], { asked, turn }: Setting): Clause[] {
  const isTask = (text: string): boolean => isPromise(text) || (asked === 'actions' && beginsWithVerb(text))
  const kept: Clause[] = []
  let followsTask = false
  for (const sentence of Map.groupBy(clauses, (clause) => clause.sentence).values()) {
    if (followsTask && assignmentIn(textOf(sentence), turn)) continue
    const first = sentence.findIndex(({ text }) => isTask(text))
    followsTask = first >= 0
    kept.push(...(followsTask ? sentence.slice(0, first) : sentence))
  }
  return kept
}

/** "The disk hit 100%" has a share, but none of the outage's. */
const namesCulprit = (text: string): boolean => chanceOfMeaning(text, ['cause', 'fix']) >= 0.5

/** Whether the small reader would ask about it, because it may change the outage's figures. */
const mayCorrect = (text: string, { outage, turn }: Setting): boolean =>
  outage !== undefined && (doubtedValues(text, [outage], { turn }).length > 0 || mayChangeInWords(text))

/** What else a message does, which makes its statements less likely to be answers. */
interface Beside {
  readonly asks: boolean
  readonly isUnknown: boolean
  readonly corrects: boolean
  /** It takes back the cause, as in "it wasn't the deploy, it was a config change". */
  readonly retracts: boolean
}

function isAnswer({ kind, text, isByQuestion }: Piece, { asks, isUnknown, corrects, retracts }: Beside): boolean {
  if (kind === 'talk' || kind === 'other' || kind === 'tried') return true
  if (retracts && kind !== 'action') return false
  // Most statements before a question only lead up to that.
  if (asks && chanceOfMeaning(text, [kind]) < (kind === 'action' ? 0.6 : 0.2)) return false
  // After "no idea", only a guess is still an answer.
  return !isByQuestion || !(corrects || (isUnknown && !isHedged(text)))
}

/** A second cause may replace the first, and a value may correct a figure. The small reader asks about those. */
function isForOthers({ kind, text }: Piece, setting: Setting): boolean {
  if (kind === 'cause' || kind === 'fix') return !setting.lacks(kind)
  return kind === 'other' && (hasValue(text) || CORRECTS.test(text) || takesBack(text) || isAllClear(text, setting))
}

/** In "I found the page, it came at 11:43, so we detected it at 11:43", no other reader may take that time for the outage's start or end. */
function onlyLeadUpToDetection(pieces: readonly Piece[], figures: AnsweredFigures, setting: Setting): boolean {
  const { outage, turn } = setting
  if (!outage || figures.detected === undefined || setting.lacks('detected')) return false
  const taken = figures.used.flatMap(({ text }) => valuesIn(text)).map(({ text }) => text)
  const addsNothing = ({ kind, text }: Piece): boolean =>
    kind === 'other' &&
    unplacedValues(withoutDenied(text), [outage], turn.clock).every((each) => taken.includes(each.text))
  return pieces.every(addsNothing)
}

/** Small talk isn't kept, and nor are the words that only report the outage. */
function isWorthKeeping(text: string): boolean {
  const isShort = keywords(text).length < FEWEST_KEYWORDS
  return chanceOfMeaning(text, isShort ? ['cause', 'fix'] : ['cause', 'fix', 'event', 'note', 'action']) >= 0.5
}

export function sortMessage(text: string, setting: Setting): Sorted {
  const { clauses, questions } = splitAnswer(text)
  const ofOutage = beforePromises(clauses, setting)
  const figures = figuresIn(ofOutage, text, setting)
  const isUnknown = clauses.slice(0, 2).some((clause) => clause.sentence === 0 && saysUnknown(clause.text))
  const isDoubted = (clause: Clause): boolean =>
    !figures.used.includes(clause) && !namesCulprit(clause.text) && mayCorrect(clause.text, setting)
  const corrects = (takesBack(clauses[0]?.text ?? '') && (hasValue(text) || isHedged(text))) || ofOutage.some(isDoubted)
  const retracts =
    !setting.lacks('cause') && clauses.slice(0, 2).some((clause) => takesBack(clause.text)) && isDenial(text)
  const beside = { asks: questions.length > 0, isUnknown, corrects, retracts }
  const all = piecesIn(clauses, figures.used, setting)
    .filter((piece) => !piece.text.endsWith(':'))
    .map((piece): Piece => (isAnswer(piece, beside) ? piece : { ...piece, kind: 'other' }))
  const hasFigure = (piece: Piece): boolean => piece.clauses.some((clause) => figures.used.includes(clause))
  const others = all.filter((piece) => isForOthers(piece, setting) && !hasFigure(piece))
  const unused = onlyLeadUpToDetection(others, figures, setting) ? [] : others
  const pieces = all.filter((piece) => !isForOthers(piece, setting))
  const textsOf = (kind: Kind): string[] => pieces.filter((piece) => piece.kind === kind).map((piece) => piece.text)
  const lines = {
    cause: textsOf('cause').join('. '),
    fix: textsOf('fix').join('. '),
    tried: textsOf('tried').join('. '),
    actions: textsOf('action').join('\n'),
    unsorted: textsOf('other').filter(isWorthKeeping).join('\n'),
  }
  const rest = [...unused.map((piece) => `${textOf(piece.clauses)}.`), ...questions].join(' ')
  return { figures, lines, rest, isUnknown }
}

const instantText = (at: Ms | undefined): string | undefined => (at === undefined ? undefined : utcText(at))

/** The figures as the options of the call that saves them. */
export const figureOptions = (figures: AnsweredFigures): Arguments<'slo', 'answer-review'> => ({
  day: figures.day?.toString(),
  half: figures.half,
  start: instantText(figures.start),
  end: instantText(figures.end),
  detected: instantText(figures.detected),
  noticed: figures.detected === undefined ? undefined : figures.noticed,
  length: figures.length === undefined ? undefined : `${figures.length / 1000}s`,
  share: figures.share,
})
