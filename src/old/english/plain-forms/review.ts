// The plain forms for the lines of a review.

import { allOf, type Call, sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { mention } from '../../../format/mentions.ts'
import type { SlotValues } from '../../../sentences/templates/template.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { clausesIn } from '../../../values/outage/clauses.ts'
import { foreignWords } from '../../../values/outage/vocabulary.ts'
import { zoneNamed } from '../../../values/time-zones.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { findLines, offerSwaps, ownedBy, timedLine } from '../../features/review/calls.ts'
import { distanceTo, linesOfKind, threadReview, utcText } from '../../features/review/reading.ts'
import type { Intent } from '../intent.ts'
import { knowsOutage } from '../review/asked.ts'
import { LOGGED, type PlainForm } from './form.ts'

const WITH_ACTION = `${LOGGED} || cause: someone merged a regex || action: add fencing`

/** The action that a form's words name, as the option `line` takes it. */
const actionNamed = ({ number }: SlotValues, { text }: Message): string =>
  number ? `action ${number}` : (/\w+ action/i.exec(text)?.[0] ?? '')

/** A bare number is only an action if the review has that one. */
const hasAction = async (line: string, { context }: ReaderContext): Promise<boolean> =>
  findLines(line, await threadReview(context)).lines.length > 0

/** The call that gives a line new words. "Change the impact to 30%" and "change the timeline to UTC" aren't about its words. */
function rewordCall(filled: SlotValues, message: Message, { thread, clock }: ReaderContext): Call | undefined {
  const { label, text = '' } = filled
  const isValue = foreignWords(text).length === 0 || zoneNamed(text) !== undefined
  const line = label ? `the ${label}` : actionNamed(filled, message)
  if (isReview(thread) && !label && dueDayIn(text, clock)) return sloCall('line', { line, due: text })
  return isReview(thread) && !isValue ? sloCall('line', { line, to: text.replace(/^"(.*)"\.?$/, '$1') }) : undefined
}

export const REVIEW_FORMS: readonly PlainForm[] = [
  {
    does: 'Keeps the cause and the fix',
    templates: ['the [root] cause was {term} (.|,|;) [and] we fixed it (by|with) {text}'],
    examples: ['the root cause was a regex. we fixed it by rollback'],
    after: LOGGED,
    read: ({ term, text = '' }, _, { thread }) =>
      isReview(thread) && clausesIn(text).length === 1
        ? sloCall('note', { text: `cause: ${term}\nfix: ${text}` })
        : undefined,
  },
  {
    does: 'Closes an action',
    templates: [
      '(<action>|{number}) is (done|finished|complete|completed) [now]',
      'mark <action> [as] done',
      'close <action>',
      '[i|we] finished <action>',
    ],
    examples: ['1 is done'],
    after: WITH_ACTION,
    async read(filled, message, readerContext) {
      const line = actionNamed(filled, message)
      return /action/i.test(message.text) || (await hasAction(line, readerContext))
        ? sloCall('line', { line, to: 'done' })
        : undefined
    },
  },
  {
    does: 'Reopens it',
    templates: ['reopen <action>'],
    examples: ['reopen action 1'],
    after: `${WITH_ACTION} || 1 is done`,
    read: (filled, message) => sloCall('line', { line: actionNamed(filled, message), to: 'open' }),
  },
  {
    does: "Hands all of somebody's open actions in the review to another owner",
    templates: ['(reassign|assign|give|move|hand [over]) [all [of]] {term} (actions|action items) [over] to {person}'],
    examples: ["reassign all of Mia's actions to Ana"],
    after: `${WITH_ACTION} || assign action 1 to Mia`,
    async read({ term = '', person: owner }, _, { context }) {
      const open = linesOfKind(await threadReview(context), 'action').filter(({ done }) => !done)
      const from = term.toLowerCase() === 'my' ? mention(context.asker.person) : term.replace(/['’]s$/, '')
      const calls = (await ownedBy(from, open, context)).map(({ id }) => sloCall('line', { line: `id${id}`, owner }))
      return calls[0] && allOf(calls)
    },
  },
  {
    does: 'Gives an action an owner or a due day',
    templates: [
      '(assign|give) <action> to {person}',
      '<action> is due [on|by] {due} [actually]',
      '(push|postpone) <action> to {due}',
    ],
    examples: ['assign action 1 to Mia', 'action 1 is due 3 Dec'],
    after: WITH_ACTION,
    read: (filled, message) =>
      sloCall('line', {
        line: actionNamed(filled, message),
        owner: filled.person,
        due: filled.due,
      }),
  },
  {
    does: 'Drops it',
    templates: ['(drop|delete|remove|get rid of) <action>'],
    examples: ['drop the last action'],
    after: WITH_ACTION,
    read(filled, message) {
      const line = actionNamed(filled, message)
      return { call: sloCall('line', { line, to: 'drop' }), ...(line === 'last action' && { isCommand: true }) }
    },
  },
  {
    does: 'Rewords a line',
    templates: [
      '[<sorry>] (change|reword) (<action>|(the|that) {label}) to [say] [:] {text}',
      '[<sorry>] <reword> : {text}',
      'make <action> say [:] {text}',
      '(<action>|[the] {label}) should (say|read) : {text}',
    ],
    examples: ['change the cause to a bad regex'],
    after: WITH_ACTION,
    read: rewordCall,
  },
  {
    does: 'Replaces words in a line',
    templates: ['change {quote} to {quote}'],
    examples: ["change 'someone' to 'a PR'"],
    after: WITH_ACTION,
    async read(_, { text }, { context }) {
      const [only, other] = offerSwaps(text, await threadReview(context))
      return other ? undefined : only?.call
    },
  },
  {
    does: 'Adds the page to the timeline, or sets the detection',
    templates: ['we ((got|were) paged|[only] noticed [it]) at {time}', 'it was detected at {time}'],
    examples: ['we got paged at 14:10', 'we noticed at 14:08'],
    after: LOGGED,
    async read({ time = '' }, { text }, { thread, context, clock }) {
      if (!knowsOutage(thread)) return undefined
      const review = await threadReview(context)
      const { at } = timedLine(time, review, clock.zone)
      const clocked = review.incidents.filter((incident) => incident.clocked)
      if (clocked[0] && clocked.every((incident) => distanceTo(incident, at) > NEAR_MS)) return undefined
      const isPage = /paged/i.test(text)
      if (!isPage && clocked[0] && review.incidents.length === 1) return sloCall('edit', { detected: time })
      const event = isPage ? 'paged' : 'detected'
      const known = linesOfKind(review, 'timeline').find((line) => line.text.includes(event))
      // Another time for a page that the review has may be a correction, or a second page.
      if (known && known.happenedAt !== at) return undefined
      return sloCall('note', { text: known?.text ?? event, kind: 'timeline', time: utcText(at) })
    },
  },
  {
    does: "Forgets the thread's numbers",
    templates: ["[let's] (start (over|again|fresh)|forget (everything|all [of] that))"],
    examples: ['start over'],
    after: 'down 47m, slo 99.9',
    read: (_, __, { thread }) => (thread.question ?? thread.subject) && sloCall('start-over'),
  },
]

/** An event that is further from the incident may be of another one. */
const NEAR_MS = 30 * 60_000

/** It's no plain form, because the words before the instruction may take it back or make it a condition. */
export const LATE_REWORDING: Intent = {
  name: 'a rewording after other words',
  stage: 'label',
  catches: 'cause: dns || ah wait, change that cause to: a full disk',
  leaves: 'cause: dns || ah wait, another cause: a full disk',
  propose(message, readerContext) {
    const filled =
      message.text.includes(':') && matchWhole('{term} [{term}] [,|.|!] <reword> : {text}', message, readerContext)
    const call = filled && rewordCall(filled, message, readerContext)
    return call ? { call } : undefined
  },
}
