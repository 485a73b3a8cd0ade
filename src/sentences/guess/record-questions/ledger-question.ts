// Answers a question about the saved SLOs as a whole: what's left, whether to deploy, which incidents there were.
//
// This folder turns questions about the record into calls of /slo. For example, "can we deploy?" becomes `/slo deploy`.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import { answerFigure, type FigureQuestion, figureIn } from '../../../features/slos/calculations/figure.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { hasAnyOf as hasAnyWord, isStop, words } from '../../../lib/search/words.ts'
import type { AskedFigure } from '../../../values/asked-figure.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { NAME } from '../../../values/slo-names.ts'
import { valuesIn } from '../../../values/values.ts'
import { incidentsCall } from '../../forms/incident-filters.ts'
import { surelyMeans } from '../../meanings/review.ts'
import type { Scene } from '../../message.ts'
import { isReview, sloAskedAbout } from '../../thread.ts'
import { otherServiceAsked } from '../../yes-or-no/question.ts'
import { type Intent, proposerOf } from '../intent.ts'
import { saysAny } from '../last-sum.ts'
import { type Asked, askedOfLedger, type Query } from './topic.ts'

const OF_SEARCH = wordSet(
  'happened similar recurring repeat past record ever like time last keep happening seen anything already theservice problem issue other year',
)

/** The "vault" of "have we had vault incidents before?". Empty if it names nothing, and a review then searches by its cause. */
export const subjectIn = (question: string): string =>
  words(question.split(/[.!] /).findLast((sentence) => sentence.includes('?')) ?? question)
    .filter((word) => !isStop(word) && !OF_SEARCH.has(word) && !isCommonWord(word))
    .join(' ')

/** Lists incidents, with the SLO and period of the last list unless the question has its own. "Have we had DNS trouble before?" is a search. */
function listCall({ message, readerContext, text, named, name, period, followed }: Query): Call | Promise<Call> {
  const { about } = readerContext.thread
  const lastList = about?.form === 'incidents' ? about : undefined
  const ever = /\b(?:ever|all time|on record)\b|\bwhen\b.*\blast\b/i.test(text) ? 'all' : undefined
  const isSearch = period === undefined && words(text).at(-1) === 'before' && message.names.length === 0
  const searched = isSearch && readerContext.slos.length > 0 && subjectIn(text)
  if (searched) return sloCall('similar', { text: searched })
  // A question that has its own subject doesn't go on from the last list.
  const isWhole = saysAny(text, ['our', 'we', NAME])
  const lastPeriod = isWhole ? undefined : lastList?.raw.period
  const keepsSlo = lastList || /\b(?:it|its|(?:is|was) (?:this|that))\b/i.test(text)
  return incidentsCall(message, readerContext, {
    ...followed?.raw,
    name: keepsSlo ? name : named,
    period: period ?? followed?.raw.period ?? ever ?? lastPeriod,
  })
}

/** The call that exports the record in the format that the question names, such as CSV or alert rules. */
function exportCall({ message, text }: Query): Call {
  // The audit log has no file, and the incidents' mustn't pass for it.
  if (words(text).includes('audit')) return sloCall('audit', { name: message.names[0] })
  return sloCall('export', {
    name: message.names[0],
    as: /csv|spreadsheet|excel/i.test(text) ? 'csv' : /alert|rule|prometheus|openslo|yaml/i.exec(text)?.[0],
  })
}

const asksUptime = hasAnyOf('availability, uptime')
const asksInGeneral = hasAnyOf('how are we, how re we, where do we')

/** The call for "what's left?" or "what's our uptime?". A follow-up such as "and last month?" keeps the options of the call before it. */
function leftCall({ text, named, name, period: asked, followed }: Query): Call {
  const stated = asked ?? followed?.raw.period
  // "What's left today?" isn't about a window of one day.
  const period = valuesIn(stated ?? '').some(({ kind }) => kind === 'day') ? undefined : stated
  if (followed?.form === 'what-if') return sloCall('what-if', { ...followed.raw, name, period })
  return sloCall('show', {
    name: named === undefined && asksInGeneral(text) ? undefined : name,
    period,
    figure: asksUptime(text) ? 'uptime' : followed?.raw.figure,
    versus: asked ? undefined : followed?.raw.versus,
  })
}

/** With one of these, the SLO that is named may be the very one that isn't meant. */
const OF_OTHERS = wordSet('except besides apart other others everything')

/** The call for "can we deploy?". It covers all SLOs unless just one is named, so that a yes for one service can't pass for a yes for all. */
export function deployCall({ message, named, followed }: Query): Call {
  if (message.names.length > 1 || words(message.masked).some((word) => OF_OTHERS.has(word))) return sloCall('deploy')
  return sloCall('deploy', { name: (followed ? named : message.names[0]) ?? otherServiceAsked(message) })
}

const CALLS: Readonly<Record<Asked['topic'], (query: Query) => Call | Promise<Call>>> = {
  left: leftCall,
  deploy: deployCall,
  list: listCall,
  export: exportCall,
  policy: () => sloCall('policy'),
  recovery: ({ name }) => sloCall('measure', { what: 'recovery', name }),
  saved: () => sloCall('show'),
  return: () => homeCall('no-forecast'),
}

/** Answers a question about the saved SLOs, such as "can we deploy?". */
export const LEDGER_QUESTION: Intent<Scene> = {
  stage: 'ledger',
  propose: proposerOf((message, scene) => {
    const asked = askedOfLedger(message, scene)
    return asked && CALLS[asked.topic](asked.query)
  }),
}

const OURS = ['we', 'our', 'us', 'both']
const ALL = ['all', 'both', 'slos', 'services']
/** A review has its own answers to these, with its outage. */
const OF_REVIEW: readonly AskedFigure[] = ['status', 'uptime', 'used', 'left', 'met', 'credit', 'alerts']

/** Whether a plain message asks for this figure of the saved SLOs. It has to name an SLO or a period, or say "we" or "our". */
function wantsSavedFigure(question: FigureQuestion, { names }: Message, { thread }: Scene): boolean {
  const { figure, periods } = question
  if (figure === 'mttr' || (isReview(thread) && OF_REVIEW.includes(figure))) return false
  // "Alerts for checkout" may as well be those that have fired.
  if (figure === 'alerts' && !hasAnyWord(question.said, ['should', 'burn', 'recommend'])) return false
  return names.length > 0 || periods.length > 0 || hasAnyWord(question.said, OURS)
}

/** Reads a question about one figure of the saved SLOs, such as an uptime, a pace or a comparison: "is api on track this month?" */
export const FIGURE: Intent<Scene> = {
  stage: 'plain',
  async propose(message, scene) {
    const { masked, names, isCommand } = message
    // In a review, what was spent is asked of its incident.
    if (scene.review && !message.period && surelyMeans(masked, 'cost')) return undefined
    const meant = sloAskedAbout(names[0], scene)
    const question = meant && figureIn(masked, names, scene.slos)
    if (!question || question.said[0] === 'and' || !(isCommand || wantsSavedFigure(question, message, scene)))
      return undefined
    const { named } = question
    const isOfAll = named.length === 0 ? isCommand || hasAnyWord(question.said, ALL) : named.length > 1
    return answerFigure(
      question,
      isOfAll && scene.slos.length > 1 ? undefined : (named[0]?.name ?? meant.name),
      scene,
    )
  },
}
