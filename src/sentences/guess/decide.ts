// Guesses the call for free words: the intents are heard in order, and the rules check the one that won.

import { type Candidate, orQuestionBack } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import type { Scene } from '../message.ts'
import { type Intent, type Rule, STAGES } from './intent.ts'
import { OVERLAP } from './intents/ask-back.ts'
import { ACTIONS, GUESSES } from './intents/guesses.ts'
import { RECALCULATE } from './intents/recalculate.ts'
import { QUIZ_RULES, QUIZ_SCHEDULE } from './quiz/requests.ts'
import { DOWNTIME_AHEAD } from './record-questions/ahead.ts'
import { BURNS } from './record-questions/burns.ts'
import { ACROSS, WHILE_AWAY } from './record-questions/history.ts'
import { INCIDENT_QUESTION } from './record-questions/incident-question.ts'
import { FIGURE, LEDGER_QUESTION } from './record-questions/ledger-question.ts'
import { LATENCY_SLO, SAVE, WEEKLY } from './record-questions/save.ts'
import { SAVED_SLO_RULES } from './record-questions/saved-slo.ts'
import { FREEZE } from './record-questions/topic.ts'
import { WHAT_IF } from './record-questions/what-if.ts'
import { CLUSTER } from './results/cluster.ts'
import { CONVERT_RESULT } from './results/convert.ts'
import { EDIT_SYSTEM } from './results/edit-system.ts'
import { NAMED_PARTS } from './results/part-names.ts'
import { DECIDING_WORD_RULES, OTHER_LENGTH_RULES, OTHER_OBJECTIVE } from './rules/deciding-words.ts'
import { DURING_MAINTENANCE, STATED_PERIOD } from './rules/periods.ts'
import { NO_ASSUMED_COPIES } from './rules/redundancy.ts'
import { ADDRESSED, REPLY_RULES, SILENCE_RULES } from './rules/silence.ts'
import { KEPT_ROLES, LOST_SUM, MISSED_CHANGE, THING_AS_PERIOD, THREAD_RULES } from './rules/thread.ts'
import { BEST_GUESS, FOLLOW_UP, IN_THREAD, TEAM_TERMS, QUESTION as TERM_QUESTION } from './terms/concepts.ts'
import { SYSTEM_FOLLOW_UP, SYSTEM_QUESTION } from './terms/systems.ts'

/** By stage, and then in this order. The last one takes any message. */
const INTENTS: readonly Intent<Scene>[] = [
  ACTIONS,
  FIGURE,
  LATENCY_SLO,
  DOWNTIME_AHEAD,
  EDIT_SYSTEM,
  CONVERT_RESULT,
  CLUSTER,
  WHILE_AWAY,
  ACROSS,
  QUIZ_SCHEDULE,
  RECALCULATE,
  SYSTEM_FOLLOW_UP,
  FOLLOW_UP,
  BURNS,
  WHAT_IF,
  INCIDENT_QUESTION,
  TEAM_TERMS,
  WEEKLY,
  SAVE,
  SYSTEM_QUESTION,
  TERM_QUESTION,
  LEDGER_QUESTION,
  ...GUESSES,
].sort((a, b) => STAGES.indexOf(a.stage) - STAGES.indexOf(b.stage))

const RULES: readonly Rule<Scene>[] = [
  ...THREAD_RULES,
  ...DECIDING_WORD_RULES,
  NO_ASSUMED_COPIES,
  NAMED_PARTS,
  STATED_PERIOD,
  ...SILENCE_RULES,
  ...OTHER_LENGTH_RULES,
  ...KEPT_ROLES,
  MISSED_CHANGE,
  LOST_SUM,
  IN_THREAD,
  DURING_MAINTENANCE,
  ...SAVED_SLO_RULES,
  OVERLAP,
  FREEZE,
  OTHER_OBJECTIVE,
  ...QUIZ_RULES,
  ...REPLY_RULES,
  BEST_GUESS,
  ADDRESSED,
  THING_AS_PERIOD,
]

/** Runs a proposal through the rules for its stage, in order. Each rule may replace it with another call or a question back. */
async function applyRules(proposal: Candidate, stage: Intent['stage'], message: Message, scene: Scene) {
  let candidate = proposal
  for (const { apply } of RULES.filter(({ after }) => after.includes(stage)))
    candidate = (await orQuestionBack(() => apply(candidate, message, scene))) ?? candidate
  return candidate
}

/** Takes the first intent's proposal, checked by the rules. The models' scores aren't comparable, so the order decides. */
export async function guessCall(message: Message, scene: Scene) {
  for (const { stage, propose } of INTENTS) {
    const proposal = await orQuestionBack(() => propose(message, scene))
    if (proposal) return { candidate: await applyRules(proposal, stage, message, scene), stage }
  }
  throw new Error('The last intent has to take any message.')
}
