// The plain forms for everyday sums, such as counting nines or comparing two targets, and for going on from a what-if.

import { availabilityCall, budgetCall, type Call, defined, sloCall, withArguments } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import { windowAsTyped } from '../../features/slos/objective.ts'
import { words } from '../../lib/search/words.ts'
import { scan } from '../../values/scan/scan.ts'
import { findName } from '../../values/slo-names.ts'
import { targetsIn, valuesIn } from '../../values/values.ts'
import type { Scene } from '../message.ts'
import { percentOf } from '../sum-facts/parts.ts'
import { inSeries } from '../sum-facts/system.ts'
import { knownIn, tellsCase } from '../sum-facts/thread.ts'
import { hasOutage, threadSlo } from '../thread.ts'
import { afterYes, type PlainForm, SAVED } from './form.ts'

const BUDGET = '[of] [the|our] [{window}] [error] budget'
const USED = '(used [up]|spent|burned|burnt|consumed|gone)'
const SPENT = `[we|we've|we have] [already] (${USED} {share} ${BUDGET}|{share} ${BUDGET} [is] [already] (${USED}|left))`
const SO_FAR =
  '((after|in) [the first] ({number} [out] of {window}|{length})|(on|by) day {number} of {window}|{length} (in|into (the|a|our) {window} [window]))'
const PACE = '[,] at (this|that|the current) (pace|rate) [,]'
const IT = '(it|the budget|the rest|we)'
const RUNS_OUT = `(when (is|does|do|will) ${IT} ([be] gone|run out)|how long (does|will) ${IT} last|how long until (it's gone|${IT} (is gone|runs out|run out))|will ${IT} last)`

const WHICH =
  "(should (we|I) (go (for|with)|aim (for|at)|pick|choose|promise|target|use)|compare|[what's|what is] [the] difference [in downtime] between|[how much] downtime [for|at|with])"

const NINES = "(nines|9s|9's)"
const TARGET = '{target} [uptime|availability]'

/** The window of the SLO that a thread is about, or of the channel's only one. */
function knownWindow({ thread, slos }: ReaderContext): string | undefined {
  const ofThread = thread.question && knownIn(thread.question).window
  const slo = slos.length === 1 ? slos[0] : slos.find(({ name }) => name === threadSlo(thread))
  return ofThread ?? (slo && windowAsTyped(slo))
}

export const SUM_FORMS: readonly PlainForm[] = [
  {
    does: "Says what a saved SLO's target allows",
    templates: [`what does ${TARGET} mean [?]`],
    examples: ['what does 99.9 mean?'],
    after: `${SAVED} || /slo`,
    read: ({ target }, _, { thread }) => thread.about && availabilityCall('table', { target }),
  },
  {
    does: 'Says when the budget runs out at the pace so far',
    templates: [`(${SPENT} [,] ${SO_FAR}|${SO_FAR} [,] ${SPENT}) [,|.] [${PACE}] ${RUNS_OUT} [${PACE}] [?]`],
    examples: [
      '40% of the budget used after 10 of 30 days, when does it run out?',
      "we've spent 25% of our budget in 6 days. how long will it last at this pace?",
    ],
    read({ share, number, length, window }, { text }, scene) {
      const tokens = words(text)
      // The 10 of "10 of 30 days" has the window's unit.
      const unit = tokens.includes('day') ? 'days' : /^\d+ ?(\D+)$/.exec(window ?? '')?.[1]
      const lasts = length ?? (unit && `${number} ${unit}`)
      // A template keeps only the last of two windows.
      const windows = new Set(
        scan(text).flatMap((each) => (each.kind === 'length' && each.text !== length ? each.value : [])),
      )
      if (!lasts || windows.size > 1) return undefined
      const left = `${share} ${tokens.includes('left') ? 'left' : 'used'}`
      return budgetCall('rate', { left, lasts, window: window ?? knownWindow(scene) })
    },
  },
  {
    does: 'Shows the downtime that each of two targets allows',
    templates: [
      `(${WHICH} {target} (or|and|to|with|vs [.]|versus)|{target} (or|vs [.]|versus)|how much (more|less) downtime does {target} allow than) {versus} [in (minutes|hours|downtime)] [[,] [per|in|over|for] ({window}|{period})] [?]`,
    ],
    examples: ['should we go for 99.9 or 99.95?', 'three nines vs four nines over 90 days'],
    read({ target, versus, window, period }, _, scene) {
      const { question, subject } = scene.thread
      // After an outage, it rather asks what that outage costs at each target.
      if (hasOutage(subject) || (question && !question.isSaved && tellsCase(knownIn(question)))) return undefined
      return availabilityCall('compare', { target, versus, window: window ?? period ?? knownWindow(scene) })
    },
  },
  {
    does: 'Counts the nines of a percentage, or the other way round',
    templates: [
      `(how many ${NINES} (is [that] [,|:]|are [in]|in|does|for) ${TARGET} [have|make]|${TARGET} [,] [is|that's|=|counts as|makes] (how many|in) ${NINES} [is that]) [?]`,
      `(what (percent|percentage) is {target}|(what's|what is) ${TARGET} (in ${NINES}|(in|as a) (percent|percentage))) [?]`,
    ],
    examples: ['how many nines is 99.95?', 'what percentage is four nines?'],
    read: ({ target }) => availabilityCall('table', { target, show: 'nines' }),
  },
  {
    does: 'Says whether a target allows some downtime',
    templates: ['(does|would) {target} allow [for|us] {length} [of downtime|down] [per|in|over] {window} [?]'],
    examples: ['does 99.9 allow 50 minutes a month?'],
    read: ({ target, length, window }) => budgetCall('left', { target, outages: length, window }),
  },
  {
    does: 'Says whether a dependency allows a target',
    templates: [
      `(can|could) (we|I) (promise|offer|reach|hit|meet) ${TARGET} (if|when) (our|the|my) {name} (is|has|offers) [only] [at] {versus} [?]`,
    ],
    examples: ['can we promise 99.99 if our database is only 99.95?'],
    read({ target, versus, name = '' }, _, { slos }) {
      const goal = targetsIn(`SLO ${target}`).map(percentOf)[0]
      const percent = targetsIn(`SLO ${versus}`).map(percentOf)[0]
      // A saved SLO is the service itself.
      return goal && percent && !findName(name, slos) ? inSeries({ parts: [{ percent }], target: goal }) : undefined
    },
  },
  {
    does: 'Checks the downtime that somebody gives for a target',
    templates: [
      'is {target} [about|really] {length} [of downtime] [per|in|over] {window} [?]',
      'is {length} (right|correct) for {target} [per|in|over] {window} [?]',
    ],
    examples: ['is 99.9 about 43 minutes a month?', 'is 10 minutes right for 99.9 a week?'],
    read: ({ target, length, window }) => availabilityCall('table', defined({ target, window, check: length })),
  },
]

const TRIED = `${SAVED} || /slo what-if another=47m`

/** The what-if that was just answered, if it tried another outage. Undefined in a review, and for downtime that is still ahead. */
function lastWhatIf({ review, thread: { about, answered } }: Scene): Call | undefined {
  const isFresh = !review && answered === 'error-budget' && about?.form === 'what-if'
  return isFresh && about.raw.another && !about.raw.on && !about.raw.period ? about : undefined
}

export const AFTER_WHAT_IF_FORMS: readonly PlainForm[] = [
  {
    does: 'Corrects the length in a what-if',
    templates: ['<sorry> [it was|that was|make (it|that)] ({length}|{number})'],
    examples: ['no, it was 57'],
    after: TRIED,
    read({ length, number }, _, scene) {
      const tried = lastWhatIf(scene)
      const [before, other] = valuesIn(tried?.raw.another ?? '')
      if (!tried || before?.kind !== 'length' || other) return undefined
      // A bare number only has a clear unit after a length in minutes.
      if (!length && (before.value < 60 || before.value >= 3600)) return undefined
      return withArguments(tried, { another: length ?? `${number}m` })
    },
  },
  {
    does: "Logs a what-if's outage, after a Yes",
    templates: ['(log|record|count) (it|that)'],
    examples: ['record that'],
    after: TRIED,
    read(_, __, scene) {
      const { name, another: when } = lastWhatIf(scene)?.raw ?? {}
      const question = `Should I log an outage of ${when}${name ? ` on ${name}` : ''}?`
      return when === undefined ? undefined : afterYes(question, sloCall('log', { name, when }))
    },
  },
]
