// Sorts the words of an answer into the cause, the fix and actions. They answer the open question, unless they're plainly something else.

import { compact } from '../../../core/reply.ts'
import { actionsIn, knownWords } from '../../../features/incidents/actions/parse/action.ts'
import { beginsWithVerb, subjectOf } from '../../../features/incidents/actions/parse/owner.ts'
import { entriesToKeep } from '../../../features/incidents/entries/parse/labels.ts'
import { isRunning } from '../../../features/record/size.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { keywords } from '../../../lib/search/terms.ts'
import { words } from '../../../lib/search/words.ts'
import { withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { cuesOf, END } from '../../../values/timeline/cues.ts'
import { hasTime, valuesIn } from '../../../values/values.ts'
import { isHedged, wasInVain } from '../../interview/hedges.ts'
import type { Setting } from '../../interview/lead.ts'
import { chanceOfMeaning, type Meaning, surelyMeans } from '../../meanings/review.ts'
import { CORRECTS, FUTURE, OURS, PAST, PROMISES } from '../../trouble/cues.ts'
import { isPresent, tellsOfTrouble } from '../../trouble/trouble.ts'
import { isWordedAsTask, ledInEntry, PLAIN_CAUSE, PLAIN_FIX } from '../reader/words.ts'
import { type Clause, hasTimeOrImpact, isChat, saysUnknown, textOf } from './clauses.ts'
import { assignmentIn } from './owner.ts'

export type Kind = 'cause' | 'fix' | 'tried' | 'action' | 'talk' | 'other'

/** Neighbouring clauses that make one entry. */
export interface Piece {
  readonly kind: Kind
  readonly text: string
  readonly clauses: readonly Clause[]
  /** Only the open question says what it is. */
  readonly isByQuestion?: boolean
}

const LIKELY = 0.6

const isRemedy = (text: string): boolean => cuesOf(text).end >= END.fix
const isFalseLead = hasAnyOf(
  'at first, initially, thought, suspected, red herring, ruled out, was fine, it wasn t, it wasnt, not the',
)
const namesCause = hasAnyOf('cause, caused, culprit, turned out, turns out, due to')
const takesOn = hasAnyOf(
  'todo, to do, action, actions, follow up, follow ups, put me down, should, need to, needs to, gonna',
)

/** Whether somebody says that something will or should be done, as in "Tom will add an alert". */
export function isPromise(text: string): boolean {
  if (keywords(text).length <= 1) return false
  const chance = chanceOfMeaning(text, ['action'])
  if (PROMISES.test(text) && !isHedged(text)) return chance >= 0.1
  if (FUTURE.test(text) || takesOn(text)) return chance >= 0.25
  return chance >= LIKELY && isWordedAsTask(text) && !PAST.test(text)
}

/** Whether the text reads as a cause. With a word such as "due to", a slight chance is enough. */
function soundsLikeCause(text: string): boolean {
  const chance = chanceOfMeaning(text, ['cause'])
  return namesCause(text) ? chance >= 0.1 : chance >= PLAIN_CAUSE && !isHedged(text) && !hasTime(text)
}

/** The kind of entry that a text is by its own words, whatever was asked: "we rolled back" is a fix. Undefined if they don't say. */
function kindByWords(text: string): Kind | undefined {
  if (isPromise(text)) return 'action'
  if (keywords(text).length <= 3 && surelyMeans(text, 'talk')) return 'talk'
  const announcedKind = ledInEntry(text)?.kind
  if (announcedKind === 'cause' || announcedKind === 'fix') return announcedKind
  // With a word for a fix in the text, the learned weights needn't be as sure.
  const leastChanceOfFix = cuesOf(text).end === END.fix ? 0.5 : PLAIN_FIX
  const isFix = chanceOfMeaning(text, ['fix']) >= leastChanceOfFix
  if (wasInVain(text) && (isFix || surelyMeans(text, 'event', 'fix'))) return 'tried'
  if (isFix && !namesCause(text)) return 'fix'
  return soundsLikeCause(text) ? 'cause' : undefined
}

const isOfOutage = (text: string): boolean => surelyMeans(text, 'outage', 'start', 'end', 'share', 'detected')
const isRemark = (text: string): boolean => chanceOfMeaning(text, ['note']) >= 0.9 && !isHedged(text)

/** Whether the text may have one of these meanings. A few words always may, but a whole sentence needs at least a slight chance. */
const mayMean = (text: string, ...meanings: Meaning[]): boolean =>
  keywords(text).length <= 3 || chanceOfMeaning(text, meanings) >= 0.05

/** Whether the text answers the question for follow-up actions: it begins with a verb, or isn't plainly about the past or the outage. */
function answersActions(text: string, wordedKind: Kind | undefined): boolean {
  const isOfPast = PAST.test(text) || (wordedKind !== undefined && words(text).some((word) => word.endsWith('ed')))
  const isOther = isOfPast || isRemark(text) || isOfOutage(text) || CORRECTS.test(text) || namesCause(text)
  return beginsWithVerb(text) || (!isOther && mayMean(text, 'action'))
}

/** Whether the text answers "what was the cause?". `wordedKind` is what its own words make it. */
function answersCause(text: string, wordedKind: Kind | undefined, { turn }: Setting): boolean {
  // The learned weights often take a cause for its fix, so only a very sure fix goes against the question.
  if (wordedKind === 'fix') return chanceOfMeaning(text, ['fix']) < (isRemedy(text) ? 0.8 : 0.95)
  if (wordedKind) return wordedKind === 'cause'
  // Most sentences with a time tell of some step on the way.
  const isStep = hasTime(text) && (isRemedy(text) || chanceOfMeaning(text, ['cause', 'event']) < 0.5)
  if (isStep || isFalseLead(text)) return false
  // Trouble of something else, such as "card provider timing out", is what caused ours.
  const isOurs = OURS.test(text) || sloNamesIn(text, turn.slos).length > 0
  if (tellsOfTrouble(text) && !isOurs && !isPresent(text) && !hasTimeOrImpact(text)) return true
  const isDirect = ['it was', 'because'].some((opening) => text.toLowerCase().startsWith(opening))
  if (isOfOutage(text) || (isRemark(text) && !isDirect)) return false
  return mayMean(text, 'cause', 'fix', 'event', 'note')
}

/** Whether the text answers "what fixed it?". `wordedKind` is what its own words make it, and an unsure cause may still be the fix. */
function answersFix(text: string, wordedKind: Kind | undefined): boolean {
  if (wordedKind === 'action') return false
  if (wordedKind === 'fix' || (isRemedy(text) && mayMean(text, 'fix', 'event', 'end'))) return true
  if (wordedKind === 'cause') return !namesCause(text) && !surelyMeans(text, 'cause')
  const isOther = isRemark(text) || isHedged(text) || surelyMeans(text, 'outage', 'start', 'share', 'detected')
  return !isOther && mayMean(text, 'fix', 'cause', 'event', 'end')
}

/** The kind of entry that the text is as an answer to the open question. Undefined if it's plainly something else. */
function kindAsked(text: string, wordedKind: Kind | undefined, setting: Setting): Kind | undefined {
  const { asked } = setting
  if (wordedKind === 'talk' || keywords(withoutValues(text)).length === 0 || surelyMeans(text, 'talk', 'change'))
    return undefined
  if (!wordedKind && isChat(text)) return undefined
  if (asked === 'actions' && answersActions(text, wordedKind)) return 'action'
  if (asked === 'cause' && answersCause(text, wordedKind, setting)) return 'cause'
  if (asked !== 'fix') return undefined
  // The cause may turn up after its question was skipped.
  const mayBeLateCause = setting.lacks('cause') && ` ${text}`.includes(' it was ') && cuesOf(text).end !== END.fix
  if (mayBeLateCause && answersCause(text, undefined, setting)) return 'cause'
  if (wasInVain(text)) return 'tried'
  return answersFix(text, wordedKind) ? 'fix' : undefined
}

/** Whether a clause begins another action than the clauses before it, as the second does in "add an alert, and Tom will write a runbook". */
function beginsAction({ text, typed }: Clause, before: readonly Clause[], { turn }: Setting): boolean {
  // "Tom, by Friday" belongs to the action before it, but "both by Friday" stands apart.
  const assignment = assignmentIn(text, turn)
  if (assignment) return assignment.isForAll
  const lead = textOf(before)
  const previous = before.at(-1)?.typed ?? ''
  const fewestKeywords = previous.endsWith(';') ? 1 : 2
  if (keywords(text).length < fewestKeywords || keywords(lead).length <= 1) return false
  const hasSubject = subjectOf(text, knownWords(turn)) !== undefined
  const isListed = previous.endsWith(typed.startsWith('and ') ? ',' : ';')
  const isFurtherOrder = beginsWithVerb(text) && (beginsWithVerb(lead) || lead.endsWith(')'))
  return hasSubject || isListed || isFurtherOrder
}

const givesFigure = (text: string): boolean => hasTimeOrImpact(text) && isOfOutage(text)

/** Whether the text says that a running outage is over. That's left to the small reader, since ending one has to ask. */
export const isAllClear = (text: string, { outage, turn }: Setting): boolean =>
  outage !== undefined &&
  isRunning(outage, turn.now) &&
  (cuesOf(text).end >= END.works || chanceOfMeaning(text, ['end']) > 0.5)

/** Whether a fix begins here, after words on the cause or the outage. */
function beginsFix({ text }: Clause, lead: string, { asked }: Setting): boolean {
  const before = kindByWords(lead)
  const isOther = before === undefined ? asked === 'cause' || isOfOutage(lead) : before !== 'fix'
  return isOther && isRemedy(text) && surelyMeans(text, 'fix') && keywords(lead).length > 0
}

/** Whether a clause is another kind of entry than the words before it (`lead`), as the fix is in "a bad deploy, we rolled it back". */
function changesKind(clause: Clause, lead: string, setting: Setting): boolean {
  const before = kindByWords(lead)
  const wordedKind = kindByWords(clause.text)
  // In "checkout was down because the disk filled up", the cause begins at "because".
  if (clause.typed.startsWith('because') && !before) return tellsOfTrouble(lead) && isOfOutage(lead)
  if (wordedKind === 'action') return !beginsWithVerb(lead) && !assignmentIn(lead, setting.turn)
  // After an attempt that didn't help, the real fix or a "then …" is an entry of its own.
  if (before === 'tried' || wasInVain(lead)) return wordedKind === 'fix' || clause.typed.startsWith('then')
  if (wordedKind === 'fix') return beginsFix(clause, lead, setting)
  return wordedKind === 'cause' && (isFalseLead(lead) || before === 'talk' || isOfOutage(lead))
}

/**
 * Whether a clause begins a new entry after the clauses `last`. A task, a figure and another kind each do. `used` are the clauses with
 * figures.
 */
function beginsPiece(clause: Clause, last: readonly Clause[], used: readonly Clause[], setting: Setting): boolean {
  const lead = textOf(last)
  const before = kindByWords(lead)
  const followsAction =
    before === 'action' || (setting.asked === 'actions' && answersActions(lead, before) && !saysUnknown(lead))
  if (followsAction) return beginsAction(clause, last, setting)
  const isApart = (each: Clause): boolean =>
    used.includes(each) || saysUnknown(each.text) || givesFigure(each.text) || isAllClear(each.text, setting)
  return isApart(clause) || last.some(isApart) || changesKind(clause, lead, setting)
}

/** "A canary, better tests, and a runbook" lists three actions. */
function isListOfTasks(sentence: readonly Clause[], { asked, turn }: Setting): boolean {
  const isItem = ({ text }: Clause): boolean =>
    keywords(text).length > 0 && !assignmentIn(text, turn) && !subjectOf(text, knownWords(turn))
  const endsWithAnd = sentence.at(-1)?.typed.startsWith('and ') === true
  return asked === 'actions' && sentence.length > 2 && endsWithAnd && sentence.every(isItem)
}

/** Each clause is compared with those before it, so reading them all would take quadratic time in a sentence of hundreds. */
const MOST_IN_LEAD = 8

/** Cuts a long group of clauses down to its first few and its last one. */
const shortenGroup = (group: readonly Clause[]): readonly Clause[] =>
  group.length > MOST_IN_LEAD ? [...group.slice(0, MOST_IN_LEAD - 1), ...group.slice(-1)] : group

/** Groups the neighbouring clauses of a sentence that make one entry each. */
function groupsOf(sentence: readonly Clause[], used: readonly Clause[], setting: Setting): Clause[][] {
  if (isListOfTasks(sentence, setting)) return sentence.map((clause) => [clause])
  const groups: Clause[][] = []
  for (const clause of sentence) {
    const last = groups.at(-1)
    if (last && !beginsPiece(clause, shortenGroup(last), used, setting)) last.push(clause)
    else groups.push([clause])
  }
  return groups
}

/** The action's text with the owner or the day that the next words give. Undefined if they give none, or one that it has. */
function withAssignment(action: string, next: string, { turn }: Setting): string | undefined {
  const { owner, due } = assignmentIn(next, turn) ?? {}
  const known = actionsIn(action, turn.context.asker.person, turn.clock).at(-1)
  if (!(owner ?? due) || (owner && known?.owner) || (due && known?.due)) return undefined
  if (known?.due && owner) return `${known.text}, owner: ${owner}, due ${known.due}`
  return compact([action, owner && `owner: ${owner}`, due && `due ${due}`]).join(', ')
}

/** "Sadly that made it worse" takes back the fix before it, and "Tom, by Friday" belongs to the action before it. */
function mergePieces(last: Piece | undefined, next: Piece, setting: Setting): Piece | undefined {
  const clauses = [...(last?.clauses ?? []), ...next.clauses]
  if (last?.kind === 'fix' && wasInVain(next.text) && !isRemedy(next.text))
    return { kind: 'tried', text: `${last.text}. ${next.text}`, clauses }
  if (last?.kind !== 'action' || beginsWithVerb(next.text)) return undefined
  const text = withAssignment(last.text, next.text, setting)
  return text ? { ...last, clauses, text } : undefined
}

const OWN_TASK = ['i need to ', 'i have to ', 'i should ', 'put me down for ', 'remind me to ']
const ADDS = wordSet(
  'also oh and plus so ok okay yeah yes well then in addition additionally finally lastly first second',
)

/** An action's words without their lead-in: "in addition, Sarah should update it" gives "Sarah should update it", so the owner comes first. */
function withoutLeadIn(clauses: readonly Clause[]): string {
  const tokens = textOf(clauses).split(' ')
  const first = tokens.findIndex((word) => !words(word).every((each) => ADDS.has(each)))
  const task = tokens.slice(Math.max(first, 0)).join(' ')
  // Whoever says what they have to do has taken it on.
  const opening = OWN_TASK.find((each) => task.toLowerCase().startsWith(each))
  return opening ? `I'll ${task.slice(opening.length)}` : task
}

/**
 * Whether the clauses only explain the detection before them, as in "we heard late, because the page got lost" and "first alarm at
 * 07:44, the pods were being killed". That's not the outage's cause.
 */
function belongsToDetection(clauses: readonly Clause[], last: Piece, { asked }: Setting): boolean {
  const [first] = clauses
  const text = textOf(clauses)
  const isSameSentence = first?.sentence === last.clauses[0]?.sentence
  const isSymptom = isSameSentence && asked !== 'cause' && kindByWords(text) === 'cause' && !namesCause(text)
  return (isSymptom || first?.typed.startsWith('because') === true) && surelyMeans(last.text, 'detected')
}

/** An entry's words without their lead-in: "the cause was a bad deploy" and "because of a bad deploy" give "a bad deploy". */
function entryText(kind: Kind, clauses: readonly Clause[], isBecause: boolean): string {
  if (kind === 'action') return withoutLeadIn(clauses)
  const text = textOf(clauses)
  const labelled = ledInEntry(text) ?? entriesToKeep(text)[0]
  if (labelled?.kind === kind) return labelled.text
  return isBecause ? text.replace(/^of /, '') : text
}

/** Decides which kind of entry a group of clauses is. */
function pieceOf(clauses: Clause[], last: Piece | undefined, used: readonly Clause[], setting: Setting): Piece {
  const text = textOf(clauses)
  const followsTrouble = last !== undefined && tellsOfTrouble(last.text)
  const isBecause = clauses[0]?.typed.startsWith('because') === true && followsTrouble && !isHedged(text)
  if (last && belongsToDetection(clauses, last, setting)) return { kind: 'other', text, clauses }
  const wordedKind = isBecause ? 'cause' : kindByWords(text)
  const hasFigure = clauses.some((clause) => used.includes(clause))
  if (isAllClear(text, setting)) return { kind: 'other', text, clauses }
  // Words that have given a figure aren't kept again as an entry, unless they also tell the cause or the fix.
  if (hasFigure && wordedKind !== 'cause' && wordedKind !== 'fix') return { kind: 'talk', text, clauses }
  if (saysUnknown(text) && clauses.length === 1 && !wordedKind && valuesIn(text).length === 0)
    return { kind: 'talk', text, clauses }
  // Beside a figure, a word or two only lead up to that.
  const isFiller = used.length > 0 && keywords(text).length < 2
  const asked = hasFigure || isFiller ? undefined : kindAsked(text, wordedKind, setting)
  const kind = asked ?? wordedKind ?? 'other'
  return { kind, text: entryText(kind, clauses, isBecause), clauses, isByQuestion: kind !== wordedKind }
}

/** "Both by Friday" goes for each action before it. */
function assignToAll(pieces: readonly Piece[], next: Piece, setting: Setting): Piece[] | undefined {
  const { owner, due, isForAll } = assignmentIn(next.text, setting.turn) ?? {}
  if (!isForAll) return undefined
  const assignment = { ...next, text: compact([owner, due]).join(', ') }
  return pieces.map((piece) => (piece.kind === 'action' && mergePieces(piece, assignment, setting)) || piece)
}

/** Adds the next piece, or merges it into those that it belongs to. */
function withPiece(pieces: readonly Piece[], next: Piece, setting: Setting): Piece[] {
  const last = pieces.at(-1)
  const assigned = last?.kind === 'action' && assignToAll(pieces, next, setting)
  if (assigned) return assigned
  const both = mergePieces(last, next, setting)
  return both ? pieces.with(-1, both) : [...pieces, next]
}

/** "A bad deploy, we rolled it back" gives a cause and a fix. `used` are the clauses that have given a figure. */
export function piecesIn(clauses: readonly Clause[], used: readonly Clause[], setting: Setting): Piece[] {
  const sentences = Map.groupBy(clauses, ({ sentence }) => sentence).values()
  let pieces: Piece[] = []
  for (const group of sentences.flatMap((sentence) => groupsOf(sentence, used, setting))) {
    // Once one sentence has answered the question, a fix in the next one is no part of that.
    const isAnswered = pieces.some(({ kind }) => kind === setting.asked) && kindByWords(textOf(group)) === 'fix'
    const piece = pieceOf(group, pieces.at(-1), used, isAnswered ? { ...setting, asked: undefined } : setting)
    pieces = withPiece(pieces, piece, setting)
  }
  return pieces
}
