// The plain forms for the entries of a review.

import { type Call, sloCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Message } from '../../core/message.ts'
import { ownedBy } from '../../features/incidents/actions/load.ts'
import { entryRef } from '../../features/incidents/entries/describe.ts'
import { readEntryName } from '../../features/incidents/entries/parse/names.ts'
import { openReader } from '../../features/record/reader.ts'
import { mention } from '../../lib/format/mentions.ts'
import { words } from '../../lib/search/words.ts'
import { dueDayIn } from '../../values/due-day.ts'
import { clausesIn } from '../../values/outage/clauses.ts'
import { foreignWords } from '../../values/outage/vocabulary.ts'
import { zoneNamed } from '../../values/time-zones.ts'
import { isReview } from '../thread.ts'
import { formsAfter, LOGGED } from './form.ts'
import type { SlotValues } from './templates/template.ts'

const WITH_ACTION = `${LOGGED} || cause: someone merged a regex || action: add fencing`

/** The action that a form's words name, as the option `line` takes it. */
const actionOption = ({ number }: SlotValues, { text }: Message): string =>
  number ? `action ${number}` : (/\w+ action/i.exec(text)?.[0] ?? '')

/** The call that gives an entry new words. "Change the impact to 30%" and "change the timeline to UTC" aren't about its words. */
function rewordCall(slots: SlotValues, message: Message, { thread, clock }: ReaderContext): Call | undefined {
  if (!isReview(thread)) return undefined
  const { label, text = '' } = slots
  const line = label ? `the ${label}` : actionOption(slots, message)
  if (!label && dueDayIn(text, clock)) return sloCall('line', { line, due: text })
  const isValue = foreignWords(text).length === 0 || zoneNamed(text) !== undefined
  return isValue ? undefined : sloCall('line', { line, to: text.replace(/^"(.*)"\.?$/, '$1') })
}

export const REVIEW_FORMS = formsAfter(WITH_ACTION, [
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
    does: "Keeps an incident's cause, from any thread",
    templates: [
      '[incident] # {number} was (caused by|due to) {text}',
      'the [root] cause of [incident] # {number} was {text}',
    ],
    examples: ['#1 was caused by DNS'],
    after: LOGGED,
    read: ({ number: incident, text }, { asks }) =>
      asks ? undefined : sloCall('note', { kind: 'cause', text, incident }),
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
    read(slots, message, { review }) {
      // A bare number is only an action if the review has that one.
      const isKnown = review?.entries.some(({ kind, number }) => kind === 'action' && `${number}` === slots.number)
      return isKnown || words(message.text).includes('action')
        ? sloCall('line', { line: actionOption(slots, message), to: 'done' })
        : undefined
    },
  },
  {
    does: 'Reopens it',
    templates: ['reopen <action>'],
    examples: ['reopen action 1'],
    after: `${WITH_ACTION} || 1 is done`,
    read: (slots, message) => sloCall('line', { line: actionOption(slots, message), to: 'open' }),
  },
  {
    does: "Hands all of somebody's open actions in the review to another owner",
    templates: [
      '(reassign|assign|give|move|hand [over]) [all [of]] {term} (actions|action items) [over] to {person}',
    ],
    examples: ["reassign all of Mia's actions to Ana"],
    after: `${WITH_ACTION} || assign action 1 to Mia`,
    async read({ term = '', person: owner }, _, { review, context }) {
      const open = review?.entries.filter(({ kind, isDone }) => kind === 'action' && !isDone) ?? []
      const from = term.toLowerCase() === 'my' ? mention(context.asker.person) : term.replace(/['’]s$/, '')
      const owned = open.length > 0 ? await ownedBy(from, open, await openReader(context)) : []
      const line = `action ${owned.map(({ number }) => number).join(', ')}`
      return owned.length > 0 ? sloCall('line', { line, owner, from }) : undefined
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
    read: (slots, message) =>
      sloCall('line', { line: actionOption(slots, message), owner: slots.person, due: slots.due }),
  },
  {
    does: 'Drops it',
    templates: ['(drop|delete|remove|get rid of) <action>'],
    examples: ['drop the last action'],
    read: (slots, message) => sloCall('line', { line: actionOption(slots, message), to: 'drop' }),
  },
  {
    does: 'Drops any entries of the review',
    templates: ['(drop|delete|remove|get rid of) [the] {label} [{term}]'],
    examples: ['remove cause 1'],
    read({ label = '', term = '' }, _, { review }) {
      const { kind, words: others } = readEntryName(`${label} ${term}`)
      const isThere = review?.entries.some((entry) => entry.kind === kind)
      const isByNumber = term === '' || (others === '' && /^\d/.test(term))
      return isThere && isByNumber ? sloCall('line', { line: `${label} ${term}`.trim(), to: 'drop' }) : undefined
    },
  },
  {
    does: 'Rewords an entry',
    templates: [
      '[<sorry>] (change|reword) (<action>|(the|that) {label}) to [say] [:] {text}',
      '[<sorry>] <reword> : {text}',
      'make <action> say [:] {text}',
      '(<action>|[the] {label}) should (say|read) : {text}',
    ],
    examples: ['change the cause to a bad regex'],
    read: rewordCall,
  },
  {
    does: 'Replaces words in an entry',
    templates: ['change {quote} to {quote}'],
    examples: ["change 'someone' to 'a PR'"],
    read({ quote = '' }, { text }, { review }) {
      const old = text
        .slice(text.indexOf('change ') + 'change '.length, text.lastIndexOf(` to ${quote}`))
        .slice(1, -1)
      const [entry, other] = review?.entries.filter(({ text }) => text.split(old).length === 2) ?? []
      if (!entry || other) return undefined
      return sloCall('line', { line: entryRef(entry), text: entry.text.split(old).join(quote.slice(1, -1)) })
    },
  },
  {
    does: 'Adds the page to the timeline, or sets the detection',
    templates: ['we ((got|were) paged|[only] noticed [it]) at {time}', 'it was detected at {time}'],
    examples: ['we got paged at 14:10', 'we noticed at 14:08'],
    after: LOGGED,
    read({ time }, { text }, { review }) {
      if (!review) return undefined
      const wasPaged = words(text).includes('paged')
      if (!wasPaged && review.incidents.length > 0) return sloCall('edit', { detected: time })
      return sloCall('note', { text: wasPaged ? 'paged' : 'detected', kind: 'timeline', time })
    },
  },
  {
    does: "Forgets the thread's numbers",
    templates: ["[let's] (start (over|again|fresh)|forget (everything|all [of] that))"],
    examples: ['start over'],
    after: '/budget 99.9 47m',
    read: (_, __, { thread }) => (thread.question ?? thread.subject) && sloCall('start-over'),
  },
])
