// Saves the form for a new outage when it's sent. Each error names its field, so that nothing that was typed is lost.

import type { Raw } from '../../../core/call.ts'
import { type Args, optional } from '../../../core/option.ts'
import { caveat, compact, type Reply, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { amendingRefusal, quoted, Refusal } from '../../../lib/refusal.ts'
import type { Edit } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/choice.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { badWhen } from '../../../values/outage/report.ts'
import { isAbsolute } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Turn } from '../../record/confirmation.ts'
import { openReader } from '../../record/reader.ts'
import { when } from '../../slos/options.ts'
import { type Action, readActions } from '../actions/parse/action.ts'
import { log, logOutages } from '../log/log.ts'
import { prose } from '../options.ts'
import { actionEdits, actionsText } from './actions-box.ts'
import { causeEdits, readCauseBox } from './cause-box.ts'
import { sendCall } from './open.ts'

const OPTIONS = {
  ...log.options,
  // It isn't pinned, because it may be a list of phases.
  when: optional(when, 'When it was down'),
  cause: optional(prose, 'Its cause'),
  actions: optional(prose, 'Its actions, one on each line'),
  joins: optional(yesOrNo, 'Whether it may be an unconfirmed outage'),
}
type Sent = Args<typeof OPTIONS>

/** What the form adds to the review. */
interface Boxes {
  readonly cause: string
  readonly actions: readonly Action[]
}

const editsOfBoxes = async ({ cause, actions }: Boxes, review: string, turn: Turn): Promise<Edit[]> => [
  ...(await causeEdits(cause, review, turn)),
  ...actionEdits(actions, review, turn),
]

/** The usual question for the zone would close the form. */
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

/** Moves a refusal to the field that can mend it. One that has whole calls to choose from is a question, and stays one. */
export function besideField(error: unknown): unknown {
  if (!(error instanceof Refusal) || error.choices.length > 0) return error
  const { code, message, example, likely, option = '' } = error
  if (['name', 'when', 'share', 'note', 'cause', 'detected'].includes(option)) return error
  if (['not-here', 'no-slo', 'has-slo', 'bad-name'].includes(code))
    return new Refusal(code, message, example, [], 'name')
  if (code === 'bad-share') return new Refusal(code, message, example, likely, 'share')
  return ['not-yours', 'not-now', 'unchecked'].includes(code)
    ? error
    : new Refusal(code, message, example, likely, 'when')
}

async function logNew(sent: Sent, raw: Raw, boxes: Boxes, turn: Turn): Promise<Reply> {
  const { when: times = '', joins } = sent
  if (times === '') throw badWhen(when.question ?? '')
  checkZone(times, turn.clock)
  const args = times.includes(';') ? { ...sent, when: undefined, phases: times } : sent
  const along = (review: string): Promise<Edit[]> => editsOfBoxes(boxes, review, turn)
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
    const reply = await logNew(sent, raw, { cause, actions }, turn).catch((error: unknown) => {
      throw besideField(error)
    })
    const kept = compact([cause && `Cause: ${quoted(cause)}.`, actions.length > 0 && actionsText(actions, turn)])
    return kept.length > 0 ? withParts(reply, caveat(kept.join(' '))) : reply
  },
})
