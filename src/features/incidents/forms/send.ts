// Saves the form for a new outage when it's sent. Each error names its field, so that nothing that was typed is lost.

import type { Raw } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { caveat, compact, type Reply, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { amendingRefusal, quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit } from '../../../store/record.ts'
import { dueText } from '../../../values/due-day.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/types.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { isAbsolute } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Turn } from '../../record/confirmation.ts'
import { findEntries, openReader } from '../../record/reader.ts'
import { added, newEntry } from '../../record/rows.ts'
import { when } from '../../slos/options.ts'
import { type Action, readActions } from '../actions/parse/action.ts'
import { saysNothing } from '../entries/parse/labels.ts'
import { LONGEST_ENTRY } from '../entries/save.ts'
import { log, logOutages } from '../log/log.ts'
import { NOTE_EXAMPLE, prose } from '../options.ts'
import { sendCall } from './open.ts'

/** Empty if the box names no cause. */
function readCauseBox(box: string): string {
  const cause = oneLine(box).trim()
  if (cause.length > LONGEST_ENTRY)
    throw new Refusal('too-long', 'A cause can have 1,000 characters. Shorten it.', NOTE_EXAMPLE).at('cause')
  return saysNothing(cause) ? '' : cause
}

/** Adds nothing if the review has that cause already. */
async function causeEdits(cause: string, review: string, turn: Turn): Promise<Edit[]> {
  if (cause === '') return []
  const known = await findEntries(turn, { review, kind: 'cause' })
  if (known.some(({ text }) => text.toLowerCase() === cause.toLowerCase())) return []
  return [added('line', newEntry({ review, kind: 'cause', text: cause }, turn))]
}

const MOST_NAMED = 5

/** Such as "Actions: “add a probe” (Tom, due Fri 8 Jan); “fix the alert” (no owner)." */
export function actionsText(actions: readonly Action[], { clock }: Turn): string {
  const named = actions.slice(0, MOST_NAMED).map(({ text, owner, due }) => {
    const details = compact([owner ?? 'no owner', due && `due ${dueText(due, clock)}`])
    return `${quoted(text)} (${details.join(', ')})`
  })
  const unnamed = actions.slice(MOST_NAMED)
  const unowned = unnamed.filter(({ owner }) => owner === null).length
  const ownerless = unowned > 0 ? `, ${unowned} with no owner` : ''
  const more = unnamed.length > 0 && `and ${plural(unnamed.length, 'more action')}${ownerless}`
  return `${actions.length > 1 ? 'Actions' : 'Action'}: ${compact([...named, more]).join('; ')}.`
}

const OPTIONS = {
  ...log.options,
  // It isn't pinned, because it may be a list of phases.
  when: optional(when, 'When it was down'),
  cause: optional(prose, 'Its cause'),
  actions: optional(prose, 'Its actions, one on each line'),
  joins: optional(yesOrNo, 'Whether it may be an unconfirmed outage'),
}

/** Refuses times without a zone if the asker's is unknown, since the usual question for it would close the form. */
export function checkZone(times: string, clock: Clock): void {
  const clockTimes = valuesIn(times).filter(({ kind }) => kind === 'time' || kind === 'range')
  if (clock.isAssumed && !clockTimes.every(isAbsolute))
    throw badWhen("I don't know your time zone. Add it to the times, as in 14:02-14:49 Europe/Berlin.")
}

export function checkImpact(impact: string | undefined, clock: Clock): void {
  if (impact !== undefined) inField('share', () => readImpact(impact, clock))
}

/** Runs `read`, and puts its refusal beside this field. */
export const inField = <T>(field: string, read: () => T): T =>
  amendingRefusal(read, ({ code, message, example }) => new Refusal(code, message, example, [], field))

/** Rethrows a refusal at the field that can mend it. One that has whole calls to choose from is a question, and stays one. */
export function throwBesideField(error: unknown): never {
  if (!(error instanceof Refusal) || error.choices.length > 0) throw error
  const { code, message, example, likely, option = '' } = error
  const hasField = ['name', 'when', 'share', 'note', 'cause', 'detected'].includes(option)
  const noFieldCanMend = ['not-yours', 'not-now', 'unchecked'].includes(code)
  if (hasField || noFieldCanMend) throw error
  const isAboutSlo = ['not-here', 'no-slo', 'has-slo', 'bad-name'].includes(code)
  if (isAboutSlo) throw new Refusal(code, message, example, [], 'name')
  throw new Refusal(code, message, example, likely, code === 'bad-share' ? 'share' : 'when')
}

/** Logs the form's outage, and adds its cause and actions to the review in the same change. */
async function logNew(
  sent: Args<typeof OPTIONS>,
  raw: Raw,
  cause: string,
  actions: readonly Action[],
  turn: Turn,
): Promise<Reply> {
  const { when: times = '', joins } = sent
  if (times === '') throw badWhen(when.question ?? '')
  checkZone(times, turn.clock)
  const args = times.includes(';') ? { ...sent, when: undefined, phases: times } : sent
  const along = async (review: string): Promise<Edit[]> => [
    ...(await causeEdits(cause, review, turn)),
    ...actions.map((action) => added('line', newEntry({ review, kind: 'action', ...action }, turn))),
  ]
  try {
    return await logOutages(args, raw, turn, { isOnce: true, isApart: joins === 'no', along })
  } catch (error) {
    if (!(error instanceof Refusal) || error.choices.length === 0) throw error
    // "No, log a second one" has to bring the entries along too.
    const apart = sendCall({ ...raw, joins: 'no' })
    const choices = error.choices.map((each) => (each.call.raw.joins ? { ...each, call: apart } : each))
    throw error.isForEverybody ? error : error.offering(choices, error.understood)
  }
}

export const sendForm = subcommand({
  about: 'Log the outage of a form',
  hidden: 'plumbing',
  changes: true,
  options: OPTIONS,
  async run(sent, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    checkImpact(sent.share, turn.clock)
    const actions = readActions(sent.actions ?? '', turn)
    const cause = readCauseBox(sent.cause ?? '')
    const reply = await logNew(sent, raw, cause, actions, turn).catch(throwBesideField)
    const kept = compact([cause && `Cause: ${quoted(cause)}.`, actions.length > 0 && actionsText(actions, turn)])
    return kept.length > 0 ? withParts(reply, caveat(kept.join(' '))) : reply
  },
})
