// The plain forms for SLOs and incidents. Their corrections are the only sentences that change an incident's figures at once.

import { type Call, homeCall, sloCall } from '../../core/call.ts'
import type { Message } from '../../core/message.ts'
import { logCall } from '../../features/incidents/log/typed.ts'
import { utcText } from '../../features/incidents/options.ts'
import { shownRefOf } from '../../features/record/refs.ts'
import { EVERYTHING, lengthOf, sizeOf, spellOf, startOf } from '../../features/record/size.ts'
import { chooseSlo, requireChannelSlo } from '../../features/slos/choose.ts'
import { businessHoursIn } from '../../features/slos/hours/stated.ts'
import { words } from '../../lib/search/words.ts'
import type { Incident } from '../../store/record.ts'
import { printOutages } from '../../values/outage/print.ts'
import { pointerIn } from '../../values/pointer.ts'
import { scan } from '../../values/scan/scan.ts'
import { rivalsFor } from '../../values/slo-names.ts'
import { HOUR_MS } from '../../values/time.ts'
import type { ScannedValue } from '../../values/types.ts'
import { targetsIn, typedTarget } from '../../values/values.ts'
import { ANOTHER } from '../analyse.ts'
import type { Scene } from '../message.ts'
import { hasOwnTarget, threadSlo } from '../thread.ts'
import { weeklyCall } from './channel.ts'
import { formsAfter, LOGGED, leftToGuessing, type PlainForm, SAVED } from './form.ts'
import { isOnService, runningOn } from './running.ts'
import type { SlotValues } from './templates/template.ts'

/** Up to this length, people give an outage in minutes. */
const IN_MINUTES_MS = 3 * HOUR_MS

/**
 * The option that names the incident to correct: `{ incident: '3' }`, or `{}` for the review's own.
 * Undefined if the sentence names none, and may as well be about a sum or a what-if.
 */
function incidentOption({ text }: Message, { review, thread, slos }: Scene): { incident?: string } | undefined {
  const { incident, ordinal } = pointerIn(text)
  if (incident) return slos.length > 0 || review ? { incident } : undefined
  const isAfterSum = thread.about?.form === 'what-if' || thread.question !== undefined || thread.calculation
  if (!review?.incidents.length || isAfterSum) return undefined
  const picked = ordinal === undefined ? undefined : review.incidents[ordinal]
  if (picked) return { incident: shownRefOf(picked) }
  return ordinal === undefined ? {} : undefined
}

/** Reads "no, it was 57" as "57m" if the length was in minutes. Undefined if the number may as well be an impact. */
function bareLength({ text }: Message, { review, clock }: Scene): string | undefined {
  const number = words(pointerIn(text).rest).findLast((word) => Number(word) > 0)
  const [incident] = review?.incidents ?? []
  const oldLength = incident && lengthOf(sizeOf(incident, clock.now.epochMilliseconds))
  const mayBeImpact =
    Number(number) < 100 && incident?.phases.some(({ share }) => share && share.value !== EVERYTHING)
  const wasInMinutes = oldLength && oldLength < IN_MINUTES_MS && review?.incidents.length === 1
  return number && !mayBeImpact && wasInMinutes ? `${number}m` : undefined
}

/** The options of `/slo edit` for a corrected time: "it ended at 14:55" gives `{ end: '14:55' }`. */
function correctedTimes(
  { moment, range, length }: SlotValues,
  message: Message,
  scene: Scene,
): Call['raw'] | undefined {
  const tokens = words(message.text)
  if (moment) return tokens.includes('end') || tokens.includes('ended') ? { end: moment } : { start: moment }
  if (range) return { when: range }
  const direction = tokens.find((word) => word === 'longer' || word === 'shorter')
  if (length) return { length: direction ? `${length} ${direction}` : length }
  const bare = bareLength(message, scene)
  return bare ? { length: bare } : undefined
}

const NAMES_OUTAGE = ['it', 'that', 'the', 'incident']

const correctTimes: PlainForm['read'] = (slots, message, scene) => {
  // A bare "no, 20 minutes" may answer anybody, unless it follows the change that it corrects.
  const isBare = !words(message.text).some((word) => NAMES_OUTAGE.includes(word)) && !message.text.includes('#')
  const which = isBare && !scene.thread.undo ? undefined : incidentOption(message, scene)
  const times = which && correctedTimes(slots, message, scene)
  return times && sloCall('edit', { ...which, ...times })
}

const correctImpact: PlainForm['read'] = ({ share }, message, scene) => {
  const which = incidentOption(message, scene)
  const values = share
    ? { share: message.text.slice(message.text.lastIndexOf(share)).replace(/[.!]+$/, '') }
    : { planned: 'yes' }
  return which && sloCall('edit', { ...which, ...values })
}

/** Reads "that one counts": it includes an excluded incident, or else marks it as unplanned. */
const countAgain: PlainForm['read'] = (_, message, scene) => {
  const which = incidentOption(message, scene)
  const isExcluded = scene.review?.incidents.some(({ counts }) => counts === 'excluded')
  return which && (isExcluded ? sloCall('include', which) : sloCall('edit', { ...which, planned: 'no' }))
}

/** Reads which incident to remove: by its number, by its length ("the 12 minute one"), or else the last one. */
const removeIncident: PlainForm['read'] = ({ number, length }, { values }, { review, slos, thread, clock }) => {
  if (number) return slos.length > 0 || review ? sloCall('remove', { incident: number }) : undefined
  // After a list of actions or a new entry, "the last one" is one of those.
  if (!length && ['actions', 'review-lines'].includes(thread.answered ?? '')) return undefined
  const now = clock.now.epochMilliseconds
  const incidents = review?.incidents ?? []
  const fitting = length
    ? incidents.filter((incident) => lengthOf(sizeOf(incident, now)) === 1000 * (values[0]?.value ?? 0))
    : incidents.toSorted((a, b) => b.toldAt - a.toldAt).slice(0, 1)
  if (fitting.length === 1) return sloCall('remove', { incident: fitting.map(shownRefOf).join() })
  // Outside a review it's the record's last incident, unless the thread has a sum whose last outage may be meant.
  return !length && slos.length > 0 && !thread.question ? sloCall('remove', { incident: 'last' }) : undefined
}

/** Whether it's an unconfirmed outage that hit everybody, so that "checkout is down" logs it as it stands. */
const mayBeFull = ({ isLogged, slo, phases }: Incident): boolean =>
  !isLogged && slo !== null && phases.length === 1 && phases.every((phase) => spellOf(phase).share === EVERYTHING)

/** Whether it's planned work on a part of the requests, which doesn't explain that all of them fail. */
const isPartialPlan = ({ counts, phases }: Incident): boolean =>
  counts === 'planned' && phases.slice(-1).some((phase) => spellOf(phase).share !== EVERYTHING)

export const LEDGER_FORMS = formsAfter(SAVED, [
  {
    does: 'Saves an SLO',
    templates: [
      '(remember|save) [:|,|that] {name} is {target} [(over|per) [a rolling] {window}|{window}]',
      'set the SLO (for|of) {name} to {target} [(over|per) {window}]',
    ],
    examples: ['remember: checkout is 99.9 over 30 days'],
    after: undefined,
    read({ name, target = '', window }, { text }) {
      if (businessHoursIn(name ?? '')?.rest) return undefined
      const over = scan(text).findLast((each) => each.text === window)
      const goal = targetsIn(`SLO ${target}`).map(typedTarget)[0]
      return sloCall('set', { name, target: goal, window: over && windowText(over, text) })
    },
  },
  {
    does: 'Fills in the form for a maintenance window',
    templates: ['<we> (has|have) a [weekly] maintenance window (every|each) {text}'],
    examples: ['checkout has a maintenance window every Sunday 02:00-04:00'],
    read: ({ service: name, text = '' }, { values }, { slos }) =>
      slos[0] && values.some(({ kind }) => kind === 'range')
        ? sloCall('hours', { name, maintenance: text })
        : undefined,
  },
  {
    does: 'Forgets an SLO',
    templates: ['forget the (SLO (of|for) {service}|{service} SLO) [, {text}]'],
    examples: ['forget the SLO of checkout'],
    read: ({ service }) => sloCall('forget', { name: service }),
  },
  {
    does: 'Stops sharing an SLO, or lets other channels log on it',
    templates: ['stop sharing {service}', 'make {service} private', 'let other channels log [incidents] [<on>]'],
    examples: ['stop sharing checkout', 'let other channels log on checkout'],
    after: `${SAVED} shared`,
    read({ service }, { masked }, { slos, context }) {
      const { name, target } = requireChannelSlo(chooseSlo(service, slos), context.asker)
      return sloCall('set', { name, target, shared: masked.includes('channels') ? 'open' : 'no' })
    },
  },
  {
    does: 'Logs an incident',
    templates: [
      '(log|record) [{service} [,]] [{day}] <long> [of downtime] [<when>] [<on>] <details> [: {text}|<left>]',
    ],
    examples: ['log 47 minutes on checkout, yesterday 14:02, 30% of users: database failover'],
    read: ({ service }, { report }, { thread, clock }) =>
      logCall(service ?? threadSlo(thread), report, clock, printOutages),
  },
  {
    does: 'Opens the form for an incident',
    templates: ['(log|record) an (outage|incident) [<on>]'],
    examples: ['log an outage on checkout'],
    read: ({ service: name }, _, { slos, review }) =>
      slos[0] && !review ? sloCall('log-form', { name }) : undefined,
  },
  {
    does: "Logs the thread's outage",
    templates: ['log (it|that|this|them) [<on>|(as|under) {name}] [: {text}]'],
    examples: ['log it'],
    after: `${SAVED} || down 12 minutes`,
    read({ service, name = service, text }, _, { review, thread }) {
      if (review?.incidents.length)
        return name === undefined && text === undefined ? sloCall('confirm') : sloCall('log', { name })
      const reported = thread.subject?.told ?? []
      // The form shows what a sum's outage would be logged as.
      return reported.length > 0 ? sloCall('log-form', { name, when: printOutages(reported), note: text }) : undefined
    },
  },
  {
    does: 'Starts an incident',
    templates: [
      '<we> [just] went down [at|,] {time} [: {text}]',
      "{service} (is|has been|'s) down [since {time}] [: {text}]",
      '{service} down (since|at) {time} [: {text}]',
    ],
    examples: ['checkout went down at 14:02', 'checkout is down', 'checkout has been down since 14:02'],
    async read({ service, time = 'now', text }, _, scene) {
      const name = service ?? threadSlo(scene.thread)
      // It has to count while Nines asks which SLO, and a command that asks stores nothing.
      if (rivalsFor(service, scene.slos).length > 0) return sloCall('tell', { name, when: `since ${time}` })
      // In a review it's most likely about the outage that is there already.
      const isKnown = scene.review?.incidents.some(
        (each) => isOnService(each, service, scene) && !isPartialPlan(each),
      )
      // Another team's outage takes its name.
      const hasSlo = scene.slos.some(({ isOthers }) => !isOthers || name !== undefined)
      // An excluded incident that nobody has ended hides no new one.
      const [running, other] = (hasSlo ? await runningOn(name, scene) : []).filter(
        (incident) => incident.counts !== 'excluded' && !isPartialPlan(incident),
      )
      if (running && !other && time === 'now' && mayBeFull(running))
        return sloCall('log', { name, when: `since ${utcText(startOf(running))}`, note: text })
      if (!hasSlo || isKnown || running) return undefined
      return sloCall('log', { name, when: `since ${time}`, note: text })
    },
  },
  {
    does: 'Ends it',
    templates: ["({service}|it|we) ((is|are|'s|'re|came) back [up]|recovered) [now|again|[at|since] {moment}]"],
    examples: ['checkout is back', 'checkout recovered at 14:49'],
    after: `${SAVED} || checkout went down at 14:02`,
    async read({ service, moment: time }, _, scene) {
      const isRunning = (await runningOn(service, scene)).length > 0
      if (isRunning && (service || !scene.review)) return sloCall('end', { name: service, when: time })
      const isOwn = scene.review?.incidents.some((each) => isOnService(each, service, scene))
      return time && service && isOwn ? sloCall('edit', { name: service, end: time }) : undefined
    },
  },
  {
    does: "Counts an outage in this thread, and doesn't log it",
    templates: [
      '[<we> (was|were)] down [{day}] [for] [another] <long> <details> [<left>]',
      '(another|plus) {length} <details> [<left>]',
    ],
    examples: ["down 12 minutes, what's left?", 'another 10 minutes yesterday'],
    read({ service }, message, { slos, review, thread }) {
      const { report, masked } = message
      const isReportedAgain = review?.incidents.length && !ANOTHER.test(masked)
      const isWhole = report.outages.length === 1 && report.doubts.length === 0 && !report.outages[0]?.planned
      if (slos.length === 0 || hasOwnTarget(message, thread) || isReportedAgain || !isWhole) return undefined
      // After a what-if, "another 10 minutes" is imagined too.
      if (thread.about?.form === 'what-if' && !words(masked).includes('down')) return undefined
      return sloCall('tell', { name: service ?? threadSlo(thread), when: printOutages(report.outages) })
    },
  },
  {
    does: 'Calculates with an SLO of its own',
    templates: ['[we were] down [for] <long> , [our] SLO [is] {target} over {window} [<left>]'],
    examples: ['we were down 47 minutes, SLO 99.9 over 30 days'],
    // The reader of sums knows whether that SLO is a saved one.
    read: leftToGuessing,
  },
  {
    does: 'Tries an outage',
    templates: ["what if (we|{service}) ('re|are|were|is|was) down [for] [another] {length} [?]"],
    examples: ["what if we're down another 20 minutes?"],
    read({ service, length: another }, message, { slos, review, thread }) {
      const isOnRecord = review?.incidents.length
        ? ANOTHER.test(message.masked)
        : slos.length > 0 && !hasOwnTarget(message, thread)
      return isOnRecord ? sloCall('what-if', { name: service ?? threadSlo(thread), another }) : undefined
    },
  },
  {
    does: 'Corrects its times',
    templates: [
      '[<sorry>] <it> [actually] (was|lasted) [actually|only] (<long>|{number})',
      '[<sorry>] <it> [actually] (started|began|ended) at {moment}',
      '[<sorry>] <it> (ran|was) {length} (longer|shorter)',
      '<sorry> ({length}|{number})',
      '((move|change|set) the (start|end) [time] to|[<sorry>] the (start|end) was [at]) {moment}',
    ],
    examples: ['no, it was 57', 'it ended at 14:55', 'it ran 5 minutes longer', 'move the start to 13:50'],
    after: LOGGED,
    read: correctTimes,
  },
  {
    does: "Answers the question for a timeline's start or end",
    templates: ['[at] ({moment}|{range}|[the] last (line|one))'],
    examples: ['the last line'],
    after: '14:02 errors start\n14:10 paged\n14:22 traffic juggled\n14:40 Bo has a go',
    // It's the label of one of that question's buttons.
    read: () => undefined,
  },
  {
    does: 'Corrects its impact, or marks it as planned',
    templates: ['[<sorry>] (<it> (was|hit) [only]|only) <users>', '[<sorry>] <it> was planned'],
    examples: ['it was 30% of requests', 'only half the users', 'that one was planned'],
    after: LOGGED,
    read: correctImpact,
  },
  {
    does: 'Counts a planned or excluded one',
    templates: [
      "[<sorry>] <it> ((wasn't|was not|isn't|is not) [actually] planned|was [actually] unplanned) [maintenance|after all]",
      '[<sorry>] <it> (counts|(does|should) count) [after all|too]',
    ],
    examples: ["that wasn't planned", 'that one counts'],
    after: `${LOGGED} || that one was planned`,
    read: countAgain,
  },
  {
    does: 'Removes an incident',
    templates: [
      '(delete|remove) ((the|that) last (one|incident)|(#|incident) {number}) [, [it was a] (false alarm|mistake|duplicate)]',
      'forget the {length} one',
    ],
    examples: ['delete the last one'],
    after: LOGGED,
    read: removeIncident,
  },
  {
    does: 'Takes back the last change',
    templates: ['[<sorry>] (undo [that|it|the last change]|(scratch|scrap) that|take that back)'],
    examples: ['undo that', 'scratch that'],
    after: LOGGED,
    read(_, message, { thread, slos, review }) {
      // In a sum, it takes back the last change to the numbers.
      const isOfRecord = thread.undo || review || (slos.length > 0 && !hasOwnTarget(message, thread))
      return isOfRecord ? homeCall('undo') : undefined
    },
  },
  {
    does: 'Saves the policy',
    templates: ['[remember] our [error budget] policy [is] : {text}', 'set (our|the) policy to {text}'],
    examples: ['our policy is: only fixes'],
    read: ({ text }, _, { slos }) => slos[0] && sloCall('policy', { text }),
  },
  {
    does: 'Schedules the weekly post',
    templates: ['post our SLOs (every|on) {days} at {hour}', '(pause|resume|stop) the weekly post'],
    examples: ['post our SLOs every Monday at 9'],
    read: (_, message) => weeklyCall(message),
  },
  {
    does: 'Connects an SLO to Prometheus, or disconnects it',
    templates: [
      '[how (do|can) (I|we)] connect [{service}|an SLO|you] to Prometheus [?]',
      'disconnect [{service}] from Prometheus',
    ],
    examples: ['disconnect checkout from Prometheus'],
    read: ({ service: name }, { masked }) =>
      /disconnect/i.test(masked) ? sloCall('disconnect', { name }) : sloCall('connect', { name }),
  },
])

/** A window as the option takes it: "30 days" is "30d", and "this quarter" is "calendar quarter". */
export function windowText({ kind, text, value }: ScannedValue, sentence: string): string {
  const unit = /week|month|quarter|year/i.exec(text)?.[0].toLowerCase()
  if (unit !== undefined && (kind === 'period' || /calendar/i.test(sentence))) return `calendar ${unit}`
  if (unit === 'month' && value === 30 * 86_400) return 'month'
  return kind === 'period' ? text : `${value / 86_400}d`
}
