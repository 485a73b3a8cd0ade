// The plain forms for looking around the saved SLOs: which there are, what spent a budget, its chart, and the policy.

import { homeCall, sloCall } from '../../core/call.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { words } from '../../lib/search/words.ts'
import { findName } from '../../values/slo-names.ts'
import type { Scene } from '../message.ts'
import { isReview, sloAskedAbout } from '../thread.ts'
import { afterYes, formsAfter, LOGGED, SAVED } from './form.ts'

const BUDGET = '([the|our] [{service}] [error] budget [<on>]|{service}|it|that)'

/** The budget of the one SLO that can be meant, with its incidents and its chart. */
function budgetInFull(service: string | undefined, scene: Scene): Candidate | undefined {
  const name = sloAskedAbout(service, scene)?.name
  return name
    ? { call: sloCall('show', { name, period: scene.thread.about?.raw.period }), wantsWorking: true }
    : undefined
}

export const BUDGET_FORMS = formsAfter(SAVED, [
  {
    does: 'Renames an SLO, after a Yes',
    templates: ['rename [the] {service} [slo] (to|as) {name}'],
    examples: ['rename checkout to payments'],
    read: ({ service: name, name: to }) =>
      afterYes(`Should I rename ${name} to ${to}?`, sloCall('rename', { name, to })),
  },
  {
    does: 'Lists the budgets',
    templates: ['status [?]', '(which|what) (services|SLOs) <exist> [?]', '<show> (services|SLOs|budgets)'],
    examples: ['what services are there?'],
    read: (_, __, { slos, thread }) => (slos[0] && !isReview(thread) ? sloCall('show') : undefined),
  },
  {
    does: "Draws an outage's graph, or a budget's chart",
    templates: [`[<show>|<give>|draw|is there] [a|the] (chart|graph|plot) [[of|for] ${BUDGET}] [?]`],
    examples: ['show me a chart'],
    after: LOGGED,
    read({ service }, { text }, scene) {
      const name = sloAskedAbout(service, scene)?.name
      const isMeasured = scene.slos.some(
        (slo) => slo.indicator && (name === undefined || slo === findName(name, scene.slos)),
      )
      const isOfOutage = isReview(scene.thread) || !(scene.thread.about ?? service)
      if (isMeasured && isOfOutage && !words(text).includes('budget')) return sloCall('graph', { name: service })
      return budgetInFull(service, scene) ?? homeCall('help-entry', { ids: 'chart' })
    },
  },
  {
    does: 'Shows what spent the budget that was just shown',
    templates: [
      `(why [is ${BUDGET}] so (low|little)|why only {length} [left]) [?]`,
      `(what (ate|spent|used [up]) ${BUDGET}|where did ${BUDGET} go) [?]`,
    ],
    examples: ['why is it so low?'],
    after: `${LOGGED} || /slo checkout`,
    read({ service }, _, scene) {
      const { about } = scene.thread
      if (!about && !service) return undefined
      return budgetInFull(service, scene) ?? sloCall('incidents', { period: about?.raw.period })
    },
  },
  {
    does: 'Says whether the policy allows a deploy',
    templates: ['(are we|is {service}) [still] (within|inside) [the|our] [[error] budget] policy [?]'],
    examples: ['are we within policy?'],
    read: ({ service }, _, { slos }) => (slos[0] ? sloCall('deploy', { name: service }) : undefined),
  },
  {
    does: 'Shows the policy',
    templates: [
      '(what does (the|our)|do we have (a|an)|<show>) [[error] budget] policy [say] [?]',
      "what ('s|is) (the|our) policy [?]",
    ],
    examples: ['what does the policy say?'],
    read: (_, __, { slos, thread }) => (slos[0] && !thread.document ? sloCall('policy') : undefined),
  },
])
