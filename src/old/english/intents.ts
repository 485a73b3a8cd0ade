// Every intent and rule of the reader, in the order in which they're heard.

import { STAGES } from '../../sentences/intent.ts'
import { ACTIONS } from '../../sentences/plain-forms/fixed-phrases.ts'
import { quizRequests } from '../../sentences/quiz/requests.ts'
import { OVERLAP } from '../../sentences/readers/ask-back.ts'
import { GUESSES } from '../../sentences/readers/guesses.ts'
import { RECALCULATE, recalculate } from '../../sentences/readers/recalculate.ts'
import { DOWNTIME_AHEAD } from '../../sentences/record/ahead.ts'
import { BURNS } from '../../sentences/record/burns.ts'
import { ACROSS, WHILE_AWAY } from '../../sentences/record/history.ts'
import { CHANGE_MINIMUM, LATENCY_SLO, SAVE } from '../../sentences/record/save.ts'
import { FREEZE } from '../../sentences/record/topic.ts'
import { WEEKLY } from '../../sentences/record/weekly.ts'
import { CLUSTER } from '../../sentences/results/cluster.ts'
import { CONVERT_RESULT } from '../../sentences/results/convert.ts'
import { EDIT_SYSTEM } from '../../sentences/results/edit-system.ts'
import { NAMED_PARTS } from '../../sentences/results/part-names.ts'
import { DECIDING_WORD_RULES } from '../../sentences/rules/deciding-words.ts'
import { KEPT_ROLES, THING_AS_PERIOD } from '../../sentences/rules/kept-roles.ts'
import { DURING_MAINTENANCE } from '../../sentences/rules/maintenance.ts'
import { OTHER_OBJECTIVE } from '../../sentences/rules/objectives.ts'
import { OTHER_LENGTH_RULES } from '../../sentences/rules/other-lengths.ts'
import { STATED_PERIOD } from '../../sentences/rules/periods.ts'
import { NO_ASSUMED_COPIES } from '../../sentences/rules/redundancy.ts'
import { ADDRESSED, REPLY_RULES, SILENCE_RULES } from '../../sentences/rules/silence.ts'
import { MISSED_CHANGE, THREAD_RULES } from '../../sentences/rules/thread.ts'
import { BEST_GUESS, FOLLOW_UP, IN_THREAD, QUESTION as TERM_QUESTION } from '../../sentences/terms/concepts.ts'
import { SYSTEM_FOLLOW_UP, SYSTEM_QUESTION } from '../../sentences/terms/systems.ts'
import { TEAM_TERMS } from '../../sentences/terms/team-terms.ts'
import { answersTo, openQuestions } from '../declarations/question-back.ts'
import { isReview } from '../declarations/thread.ts'
import type { Intent, Rule } from './intent.ts'
import { TERM_SUMMARY } from './named-term.ts'
import { DROP_ACTION } from './plain-forms/action-list.ts'
import { COMPARED_INCIDENTS, NAMED_INCIDENT } from './plain-forms/named-incident.ts'
import { OUTAGE_LINE } from './plain-forms/outage-line.ts'
import { LATE_REWORDING } from './plain-forms/review.ts'
import { PLAIN_FORM } from './plain-forms/table.ts'
import { offeredSchedule } from './quiz.ts'
import { OUTAGE_WITHOUT_LENGTH } from './readers/without-length.ts'
import { CREDIT } from './review/credit.ts'
import { DONE_ELSEWHERE, PASTED_ERROR } from './review/elsewhere.ts'
import { LABELLED, PASTE } from './review/keep.ts'
import { CORRECT_LOGGED } from './review/logged-correction.ts'
import { AMEND, CORRECT } from './review/revise.ts'
import { PICK_TIMES, RELATIVE } from './review/times.ts'
import { QUERY } from './slo/ask.ts'
import { DECISION } from './slo/decisions.ts'
import { FIGURE } from './slo/figure.ts'
import { IMPORT } from './slo/import.ts'
import { LOG } from './slo/log.ts'
import { REMOVE } from './slo/remove.ts'
import { SAVED_SLO_RULES } from './slo/saved-target.ts'
import { SET_HOURS } from './slo/set-hours.ts'
import { OTHER_TARGET, TELL_OUTAGE } from './slo/what-if.ts'
import { partsOf } from './tagger/parts.ts'
import { LISTED, LISTED_ACTION } from './thread/listed.ts'
import { ANSWER } from './thread/pending.ts'
import { NUMBERED_OUTAGE, UNLOGGED_PAST, UNLOGGED_SHOWN } from './thread/unlogged.ts'

/** In a review, "could you check the backups?" hands out a task, and doesn't ask how it's done. */
const TERM_QUESTION_UNLESS_TASK: Intent = {
  ...TERM_QUESTION,
  propose(message, readerContext) {
    const { thread, context } = readerContext
    const isTask =
      isReview(thread) && !context.library.isName(message.unquotedText) && partsOf(message.text)[0]?.kind === 'other'
    return isTask ? undefined : TERM_QUESTION.propose(message, readerContext)
  },
}

/** A reply such as "the load" says which option the value that was asked about is for. */
const RECALCULATE_OR_ANSWER: Intent = {
  ...RECALCULATE,
  propose(message, readerContext) {
    const { form } = readerContext.thread.calculation?.call ?? {}
    const asked = openQuestions(readerContext.context).find((each) =>
      answersTo(each).every((call) => call.form === form),
    )
    return recalculate(message, readerContext, asked?.value)
  },
}

const QUIZ = quizRequests(offeredSchedule)

/** By stage, and then in this order. The last one takes any message. */
export const INTENTS: readonly Intent[] = [
  ANSWER,
  ACTIONS,
  // A table of incidents would pass for a timeline.
  IMPORT,
  RELATIVE,
  PASTE,
  SET_HOURS,
  OUTAGE_LINE,
  LABELLED,
  PLAIN_FORM,
  FIGURE,
  DOWNTIME_AHEAD,
  LATENCY_SLO,
  NUMBERED_OUTAGE,
  DECISION,
  EDIT_SYSTEM,
  CONVERT_RESULT,
  CLUSTER,
  LISTED_ACTION,
  COMPARED_INCIDENTS,
  NAMED_INCIDENT,
  WHILE_AWAY,
  ACROSS,
  TERM_SUMMARY,
  RECALCULATE_OR_ANSWER,
  TEAM_TERMS,
  SYSTEM_FOLLOW_UP,
  FOLLOW_UP,
  SYSTEM_QUESTION,
  TERM_QUESTION_UNLESS_TASK,
  LATE_REWORDING,
  PICK_TIMES,
  AMEND,
  CORRECT_LOGGED,
  QUIZ.schedule,
  LISTED,
  UNLOGGED_SHOWN,
  UNLOGGED_PAST,
  DROP_ACTION,
  CHANGE_MINIMUM,
  DONE_ELSEWHERE,
  PASTED_ERROR,
  BURNS,
  WEEKLY,
  SAVE,
  REMOVE,
  LOG,
  CORRECT,
  TELL_OUTAGE,
  OTHER_TARGET,
  OUTAGE_WITHOUT_LENGTH,
  QUERY,
  ...GUESSES,
].sort((a, b) => STAGES.indexOf(a.stage) - STAGES.indexOf(b.stage))

export const RULES: readonly Rule[] = [
  ...THREAD_RULES,
  ...DECIDING_WORD_RULES,
  NO_ASSUMED_COPIES,
  NAMED_PARTS,
  STATED_PERIOD,
  ...SILENCE_RULES,
  ...OTHER_LENGTH_RULES,
  ...KEPT_ROLES,
  MISSED_CHANGE,
  IN_THREAD,
  DURING_MAINTENANCE,
  ...SAVED_SLO_RULES,
  OVERLAP,
  FREEZE,
  CREDIT,
  OTHER_OBJECTIVE,
  ...QUIZ.rules,
  ...REPLY_RULES,
  BEST_GUESS,
  ADDRESSED,
  THING_AS_PERIOD,
]
