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

/** The clauses without each task and what follows it, since an action's days aren't the outage's: "Add an alert. Tom. Friday." */
function withoutTasks(clauses: readonly Clause[], { asked, turn }: Setting): Clause[] {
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

/** Whether a piece keeps its kind, given what else the message does: asking, correcting, retracting or saying "no idea". */
function isAnswer({ kind, text, isByQuestion }: Piece, { asks, isUnknown, corrects, retracts }: Beside): boolean {
  if (kind === 'talk' || kind === 'other' || kind === 'tried') return true
  if (retracts && kind !== 'action') return false
  // Most statements before a question only lead up to that.
  const leastChance = kind === 'action' ? 0.6 : 0.2
  if (asks && chanceOfMeaning(text, [kind]) < leastChance) return false
  if (!isByQuestion) return true
  // After "no idea", only a guess is still an answer.
  return !corrects && (!isUnknown || isHedged(text))
}

/** Whether a piece is left to the small reader, which asks first: a second cause may replace the first, and a value may correct a figure. */
function isForSmallReader({ kind, text }: Piece, setting: Setting): boolean {
  if (kind === 'cause' || kind === 'fix') return !setting.lacks(kind)
  return kind === 'other' && (hasValue(text) || CORRECTS.test(text) || takesBack(text) || isAllClear(text, setting))
}

/**
 * Whether the pieces only repeat the time of detection, as in "the page came at 11:43, so we detected it at 11:43". No other reader
 * may then take that time for the outage's start or end.
 */
function onlyLeadUpToDetection(pieces: readonly Piece[], figures: AnsweredFigures, setting: Setting): boolean {
  const { outage, turn } = setting
  if (!outage || figures.detected === undefined || setting.lacks('detected')) return false
  const taken = figures.used.flatMap(({ text }) => valuesIn(text)).map(({ text }) => text)
  const addsNothing = ({ kind, text }: Piece): boolean =>
    kind === 'other' &&
    unplacedValues(withoutDenied(text), [outage], turn.clock).every((each) => taken.includes(each.text))
  return pieces.every(addsNothing)
}

/** Whether unsorted words are worth keeping in the review. Small talk isn't, and nor are the words that only report the outage. */
function isWorthKeeping(text: string): boolean {
  const isShort = keywords(text).length < FEWEST_KEYWORDS
  return chanceOfMeaning(text, isShort ? ['cause', 'fix'] : ['cause', 'fix', 'event', 'note', 'action']) >= 0.5
}

/** Whether a message opens by taking back a value, or has a clause on the outage that may change one of its figures. */
function correctsFigures(
  text: string,
  first: Clause | undefined,
  unusedClauses: readonly Clause[],
  setting: Setting,
): boolean {
  if (takesBack(first?.text ?? '') && (hasValue(text) || isHedged(text))) return true
  return unusedClauses.some((clause) => !namesCulprit(clause.text) && mayCorrect(clause.text, setting))
}

/** Joins the pieces of each kind into the options that save them as entries. */
function entryOptions(pieces: readonly Piece[]): Sorted['lines'] {
  const textsOf = (kind: Kind): string[] => pieces.filter((piece) => piece.kind === kind).map((piece) => piece.text)
  return {
    cause: textsOf('cause').join('. '),
    fix: textsOf('fix').join('. '),
    tried: textsOf('tried').join('. '),
    actions: textsOf('action').join('\n'),
    unsorted: textsOf('other').filter(isWorthKeeping).join('\n'),
  }
}

/** "30% failed, it was DNS. What did that cost?" gives an impact, a cause, and the question as the rest for other readers. */
export function sortMessage(text: string, setting: Setting): Sorted {
  const { clauses, questions } = splitAnswer(text)
  const ofOutage = withoutTasks(clauses, setting)
  const figures = figuresIn(ofOutage, text, setting)
  const hasFigure = (clause: Clause): boolean => figures.used.includes(clause)

  const opening = clauses.slice(0, 2)
  const withoutFigures = ofOutage.filter((clause) => !hasFigure(clause))
  const beside = {
    asks: questions.length > 0,
    isUnknown: opening.some((clause) => clause.sentence === 0 && saysUnknown(clause.text)),
    corrects: correctsFigures(text, clauses[0], withoutFigures, setting),
    retracts: !setting.lacks('cause') && opening.some((clause) => takesBack(clause.text)) && isDenial(text),
  }
  const pieces = piecesIn(clauses, figures.used, setting)
    .filter((piece) => !piece.text.endsWith(':'))
    .map((piece): Piece => (isAnswer(piece, beside) ? piece : { ...piece, kind: 'other' }))
  const lines = entryOptions(pieces.filter((piece) => !isForSmallReader(piece, setting)))

  const leftOver = pieces.filter((piece) => isForSmallReader(piece, setting) && !piece.clauses.some(hasFigure))
  const passedOn = onlyLeadUpToDetection(leftOver, figures, setting) ? [] : leftOver
  const rest = [...passedOn.map((piece) => `${textOf(piece.clauses)}.`), ...questions].join(' ')
  return { figures, lines, rest, isUnknown: beside.isUnknown }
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
