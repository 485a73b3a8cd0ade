// Turns the answer to a question on an action's owner or day into the call that saves it.

import { printJson, sloCall } from '../../../core/call.ts'
import { beginsWithVerb } from '../../../features/incidents/actions/parse/owner.ts'
import { entryRef } from '../../../features/incidents/entries/describe.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Answer, Open } from '../../interview/setting.ts'
import { CORRECTS, PAST } from '../../trouble/cues.ts'
import { assignmentsIn } from './assignments.ts'
import { type Clause, saysUnknown, splitAnswer, takesBack, textOf } from './clauses.ts'
import { type Assignment, assignmentIn, undertakingIn, withoutDue } from './owner.ts'

const actionsOf = ({ seen }: Open): Entry[] => seen?.entries.filter(({ kind }) => kind === 'action') ?? []

/** Right after an action or its day, "actually Tuesday" is about that. */
function actionMeant(text: string, open: Open): Entry | undefined {
  const { question, answered = '' } = open
  const actions = actionsOf(open)
  const last = actions.find(({ id }) => answered.endsWith(id)) ?? (answered === 'actions' ? actions.at(-1) : undefined)
  return CORRECTS.test(text) && last && words(text).length > 2 ? last : question?.action
}

const OPENS_REMARK = wordSet('as since because if like')
const castsDoubt = hasAnyOf('or, not, t, no')

/** Such as "as I said" or "if all goes well", which change nothing of the answer before them. */
function isRemark(clauses: readonly Clause[]): boolean {
  const text = clauses.map(({ typed }) => typed).join(' ')
  if (valuesIn(text).length > 0 || takesBack(text) || castsDoubt(text) || beginsWithVerb(text)) return false
  return OPENS_REMARK.has(words(text)[0] ?? '')
}

interface Found extends Assignment {
  /** The clauses that other readers have to deal with. */
  readonly others: readonly Clause[]
}

/** The owner and the day that a message opens with. */
function openingOf(clauses: readonly Clause[], action: Entry, { turn }: Open): Found | undefined {
  const ofFirst = clauses.filter(({ sentence }) => sentence === 0)
  const read = (own: readonly Clause[]): Assignment | undefined =>
    assignmentIn(textOf(own), turn) ?? (own === ofFirst ? undertakingIn(textOf(own), action, turn) : undefined)
  const own = [clauses, ofFirst, ofFirst.slice(0, 2), ofFirst.slice(0, 1)].find(read)
  const found = own && read(own)
  if (!own || !found) return undefined
  const others = clauses.slice(own.length)
  const [next] = others
  if (next?.sentence !== 0 || (found.due && next.typed.startsWith('and '))) return { ...found, others }
  // "Tom, add an alert" is another action, and "sorry, it was Tuesday" a correction.
  return isRemark(ofFirst.slice(own.length)) ? { ...found, others: clauses.slice(ofFirst.length) } : undefined
}

/** "All by Friday" goes for each action that lacks it. */
function entriesMeant({ owner, isForAll }: Assignment, action: Entry, { missing }: Open): string {
  const lacking = missing.flatMap((each) => (each.action && (!owner || !each.action.owner) ? each.action.number : []))
  return isForAll && lacking.length > 1 ? `action ${lacking.join(', ')}` : entryRef(action)
}

export function readAssignment(text: string, open: Open): Answer | undefined {
  const { question, turn } = open
  const { clauses, questions } = splitAnswer(text)
  const known = clauses.filter((clause) => !saysUnknown(clause.text))
  const several = question?.action ? assignmentsIn(known, actionsOf(open), question.action, turn) : []
  if (several.length > 0) {
    const call = sloCall('answer-review', { assigned: printJson(several) })
    return { call, rest: questions.join(' '), hasValue: true }
  }
  const action = actionMeant(text, open)
  const found = action && openingOf(known, action, open)
  if (!action || !found) return undefined
  // In "Amazing. Let's write it up", the first word only looks like a name.
  const mayBeRemark = found.due === undefined && found.others.length + questions.length > 0 && !CORRECTS.test(text)
  if (action.owner !== null && mayBeRemark) return undefined
  const call = sloCall('line', { line: entriesMeant(found, action, open), owner: found.owner, due: found.due })
  return { call, rest: [textOf(found.others), ...questions].join(' ').trim(), hasValue: true }
}

const MOST_OTHER_WORDS = 3

/** A day of which only a part can be read is asked for again. */
export function readPartialDue(text: string, { question, turn }: Open): Answer | undefined {
  if (!question?.action || PAST.test(text) || beginsWithVerb(text)) return undefined
  const { rest, isPartial } = withoutDue(text, turn)
  const isBare = isPartial && keywords(rest).length <= MOST_OTHER_WORDS && splitAnswer(text).questions.length === 0
  return isBare ? { call: sloCall('interview', { unclear: 'due' }), rest: '', hasValue: true } : undefined
}
