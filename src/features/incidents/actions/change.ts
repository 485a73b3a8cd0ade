// Changes any of a channel's actions for a button, a form or a verb such as "/slo action postpone dns a week".

import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { isAsShown } from '../../../core/shown.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { ownerField } from '../../../lib/format/owners.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import type { Entry } from '../../../store/record.ts'
import { dueDay } from '../../../values/due-day.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader } from '../../record/reader.ts'
import { oneOf } from '../../slos/options.ts'
import { actionCall, entriesRef, namesNoIncident } from '../entries/describe.ts'
import { newDestination } from '../entries/destination.ts'
import type { EntryValues } from '../entries/drafts.ts'
import { findEntriesNamed, NO_ENTRY } from '../entries/find.ts'
import { actionForm, actionFormValues, changeEntries } from '../entries/line.ts'
import { replaced, STATES } from '../entries/revise.ts'
import { checkRoom, saveEntries } from '../entries/save.ts'
import { ACTION_OPTIONS } from '../fields.ts'
import { findReview, WHICH, type Which } from '../find.ts'
import { freeText, prose } from '../options.ts'
import { owners } from './parse/action.ts'

/** The due day after a delay such as "a week". It counts from the current due day, or from today if that day is over. */
function postponed({ due }: Entry, later: string, { clock }: Turn): string {
  const dueAt = due === null ? clock.now : Temporal.PlainDate.from(due).toZonedDateTime(clock.zone).toInstant()
  const now = Temporal.Instant.compare(dueAt, clock.now) > 0 ? dueAt : clock.now
  return dueDay(`in ${later}`, { ...clock, now }) ?? 'none'
}

/** People mean either direction by "move it up a week", so they pick the day. */
const EARLIER = wordSet('up forward earlier')

function askForDay(action: Entry): Refusal {
  const message = `That could be earlier or later, so I've changed nothing. When is ${quoted(action.text)} due?`
  return new Refusal('guess', message).offering([{ label: 'Pick a day', call: actionCall(action) }])
}

async function moveActions(actions: readonly Entry[], to: Which, call: Call, turn: Turn): Promise<Reply> {
  const apart = namesNoIncident(to) ? await newDestination(turn) : undefined
  const seen = apart?.seen ?? (await findReview(to, call, turn))
  const others = actions.filter(({ review }) => review !== seen.review.id)
  // What was passed on with one review isn't meant for the readers of another.
  const edits = others.flatMap((action) => replaced(action, { review: seen.review.id, sharedWith: null }, turn))
  const additions = edits.filter(({ before }) => !before)
  checkRoom(additions, seen)
  return saveEntries([...edits, ...(apart?.edits ?? [])], turn)
}

/** The words between "Should I" and the action, such as "close" or "change the owner of". */
function changeVerb({ to, owner, ticket, incident }: Record<string, string | undefined>): string {
  if (to) return { done: 'close', open: 'reopen' }[to] ?? to
  if (incident) return 'move'
  if (ticket) return 'change the ticket of'
  return owner === undefined ? 'change the due day of' : 'change the owner of'
}

/** Joins the two fields for owners that an action's form has. */
function bothOwners({ owner, second }: Record<string, string | undefined>, context: Context): string | undefined {
  return second ? owners.read(ownerField(compact([owner, second])) ?? '', context) : owner
}

/** Saves an action's form, unless the action has changed since it was opened. An empty field clears its value. */
function saveForm(actions: readonly [Entry, ...Entry[]], values: EntryValues, turn: Turn): Promise<Reply> {
  const message = "Somebody has changed that action since you opened it, so I haven't. Open it again."
  if (!isAsShown(actionFormValues(actions[0]), turn.context)) throw new Refusal('changed-since', message)
  const { owner = '', due = 'none', ticket = '' } = values
  return changeEntries(actions, { owner, due, ticket }, turn)
}

const newActionCall = (task: string): Call => sloCall('note', { text: `action: ${task}` })

export const changeAction = subcommand({
  about: "Finish, assign, postpone or move any of the channel's actions",
  hidden: 'plumbing',
  changes: true,
  checksShown: true,
  options: {
    line: needed(freeText, 'Its words, its owner or its name', 'Which action do you mean?'),
    to: optional(oneOf('state', STATES), 'Its new state'),
    ...ACTION_OPTIONS,
    second: optional(owners, 'Its second owner, from its form'),
    later: optional(freeText, 'How much later it is due, such as "a week"'),
    incident: optional(freeText, 'The incident that it moves to, or "none"'),
    name: WHICH.name,
    unsure: optional(freeText, 'The words may be about something else, so it asks first'),
    or: optional(prose, 'The new action that the same words may be'),
    filled: optional(freeText, 'The values come from its form'),
  },
  async run(args, context, raw): Promise<Reply> {
    const { line, to, due, ticket, later, incident, name, unsure, or, filled } = args
    const owner = bothOwners(args, context)
    const turn = await openReader(context)
    const call = withArguments(sloCall('change-action', raw), { or: undefined, unsure: undefined })
    const newTask = or && maskSecrets(or)
    const actions = await findEntriesNamed(line, {}, call, turn, { isAction: true }).catch((error: unknown) => {
      if (!(newTask && error instanceof Refusal && error.code === NO_ENTRY)) throw error
      const question = `I can't find that action. Should I add ${quoted(newTask, 200)} as a new one?`
      throw askToConfirm(question, newActionCall(newTask))
    })
    const [action] = actions
    if (unsure) {
      const tasks = listText(actions.map(({ text }) => quoted(text, 200)))
      const question = `Should I ${changeVerb({ to, owner, ticket, incident })} ${tasks}?`
      const others = newTask ? [{ label: 'Add it as an action', call: newActionCall(newTask) }] : []
      throw askToConfirm(question, withArguments(call, { line: entriesRef(actions) }), others)
    }
    if (incident) return moveActions(actions, { incident, name }, call, turn)
    if (filled) return saveForm(actions, { owner, due, ticket }, turn)
    if (later && EARLIER.has(words(line).at(-1) ?? '')) throw askForDay(action)
    if (later && actions.length > 1)
      throw new Refusal('which', 'I can only postpone one action at a time.', '/slo actions')
    const change = { state: to, owner, due: later ? postponed(action, later, turn) : due, ticket }
    return Object.values(change).some((value) => value !== undefined)
      ? changeEntries(actions, change, turn)
      : actionForm(action, turn)
  },
})
