// The plain forms for what Nines can't do with an SLO. Without them, their numbers and their "down" would be read as an outage.

import { type Call, homeCall } from '../../core/call.ts'
import { words } from '../../lib/search/words.ts'
import { ASKS_WHEN, RECOVERS } from '../analyse.ts'
import { formsAfter, SAVED } from './form.ts'

const helpOn = (ids: string): Call => homeCall('help-entry', { ids })

const WE = "[can we|could we|let's]"
const BUDGET = '[the|our] [{service}|{whose}] [error|downtime] (budget|allowance) [(of|for|on) {service}]'
const AMOUNT = '[another|an extra] ({length}|{share}|{number} (more|extra) (minutes|hours))'
const NOTIFY = '((alert|notify|warn|ping|page) (me|us|(the|this) (channel|team))|let (me|us) know)'
const DEPLOYS =
  '[all|the|our] ([{service}|{whose}] (deploys|deployments|releases) [(on|of|for|to) {service}]|{service})'
const FOR_A_WHILE = '(for [the next|another] {length}|[from|between] {range}|until {time}) [[on] {day}]'
const WATCHED = ['budget', 'slo', 'sla', 'uptime', 'availability']

export const UNSUPPORTED_FORMS = formsAfter(SAVED, [
  {
    does: "Says that a budget can't be set or paused",
    templates: [
      `${WE} (increase|raise|extend|bump|top up|reduce|lower|decrease|cut|double|reset|refill) ${BUDGET} [(by|to) ${AMOUNT}] [[for] {period}] [?]`,
      `${WE} add ${AMOUNT} to ${BUDGET} [?]`,
      `${WE} (give|grant) ({service}|us) [${AMOUNT}] [more|extra] (of|more|extra) [error] budget [?]`,
      `${WE} (give|grant) {service} (another|an extra) (hour|{length}) [?]`,
      `${WE} (let ${DEPLOYS} through|unfreeze ${DEPLOYS}) ${FOR_A_WHILE} [?]`,
      `${WE} (reserve|set aside) ${AMOUNT} (of|from) ${BUDGET} [?]`,
      `${WE} (pause|suspend|snooze) (${BUDGET}|[the|our] [{service}] (SLO|SLOs)) [{term}] [?]`,
    ],
    examples: ['increase the budget by 30 minutes'],
    // In a sum, another budget is a what-if.
    read: (_, __, { slos, thread }) =>
      slos[0] && (!thread.question || thread.question.isSaved) ? helpOn('no-grant') : undefined,
  },
  {
    does: "Says that it can't mute or pause an SLO",
    // Without "can we", since "can we pause checkout for an hour?" asks whether the budget allows that.
    templates: [
      `(mute|silence|snooze|ignore|watch|monitor|block|hold|lock|pause|suspend|stop) ${DEPLOYS} ${FOR_A_WHILE} [?]`,
    ],
    examples: ['mute checkout for 2 hours'],
    read: (_, __, { slos }) => slos[0] && homeCall('unable'),
  },
  {
    does: 'Says that it sends no warnings',
    templates: [
      `${NOTIFY} (when|whenever|once|before|as soon as) {task} [?]`,
      '(alert|notify|warn|ping|page) (me|us|(the|this) (channel|team)) (if|at) {task} [?]',
      // "Tell me when checkout went down" asks about the past.
      `tell (me|us) (when|whenever|once|as soon as) (<we>|${BUDGET}) (has|have|hit|hits|reach|reaches|drops|falls|goes|is (down|below|under|at)) [{task}] [?]`,
    ],
    examples: ['warn us when the budget runs low'],
    read(_, { text, names }) {
      const isOfSlo = names.length > 0 || words(text).some((word) => WATCHED.includes(word))
      const asksRecovery = ASKS_WHEN.test(text) && RECOVERS.test(text) && words(text).includes('tell')
      return isOfSlo && !asksRecovery ? helpOn('warnings') : undefined
    },
  },
])
