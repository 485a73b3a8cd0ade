// /slo reminders turns the reminders of actions on or off, and a confirmation says if an action won't get one.

import { z } from 'zod'
import { isGuest } from '../../../../core/access/viewer.ts'
import type { Asker } from '../../../../core/asker.ts'
import { sloCall } from '../../../../core/call.ts'
import { optional } from '../../../../core/option.ts'
import { buttons, compact, type Reply, text } from '../../../../core/reply.ts'
import { subcommand } from '../../../../core/subcommand.ts'
import { personOf } from '../../../../lib/format/mentions.ts'
import { ownersOf } from '../../../../lib/format/owners.ts'
import { listText } from '../../../../lib/format/text.ts'
import { quoted } from '../../../../lib/refusal.ts'
import { ifAnswered } from '../../../../lib/runtime/timeout.ts'
import { WORKSPACE } from '../../../../store/audience.ts'
import type { Change, Entry } from '../../../../store/record.ts'
import { todayOf } from '../../../../values/day.ts'
import { partlyReadDeadline } from '../../../../values/due-day.ts'
import { saveChange } from '../../../record/change.ts'
import { confirmation, type Turn } from '../../../record/confirmation.ts'
import { hereOf, openReader, type Reader } from '../../../record/reader.ts'
import { added, deleted } from '../../../record/rows.ts'
import { oneOf } from '../../../slos/options.ts'
import { isOpenAction } from '../../entries/describe.ts'
import { homeOf, LAST_WEEK, LATEST_DAYS, MORNING } from './schedule.ts'

const remindersAnswer = z.strictObject({ type: z.literal('reminders'), on: z.boolean() })
type RemindersAnswer = z.infer<typeof remindersAnswer>

/** Whether the owner can't read the action. False for a mere name, and if the platform doesn't say. */
async function isShutOut(owner: string, action: Entry, asker: Asker): Promise<boolean> {
  const person = personOf(owner)
  if (person === undefined || person === asker.person) return false
  if (action.sharedWith === WORKSPACE && !(await isGuest(asker, person))) return false
  return (await ifAnswered((asker.canOpen ?? asker.isIn)?.(homeOf(action), person))) === false
}

/** Says why an open action's owner won't be reminded, such as "Reminders are off, …". Undefined if they will. */
async function whyNoReminder(
  action: Entry,
  muted: readonly string[],
  { clock, context: { asker } }: Reader,
): Promise<string | undefined> {
  const { owner, due, number } = action
  if (!due) {
    const deadline = partlyReadDeadline(action.text, clock)
    return deadline && `Which day is ${quoted(deadline, 80)}? Action ${number} has no due day until you set one.`
  }
  if (muted.includes(homeOf(action))) return "Reminders are off, so I won't send one."
  if (due <= todayOf(clock).subtract({ weeks: LAST_WEEK, days: LATEST_DAYS }).toString())
    return `Action ${number}'s day is weeks ago, so I won't send a reminder.`
  if (!owner) return `I can't remind anybody of action ${number} until it has an owner.`
  const owners = ownersOf(action)
  const areShutOut = await Promise.all(owners.map((name) => isShutOut(name, action, asker)))
  const shutOut = owners.filter((_, at) => areShutOut[at])
  return shutOut.length > 0 ? `${listText(shutOut)} can't read this, so my reminder won't reach them.` : undefined
}

/** Says which of these entries are open actions that won't get a reminder, and why. */
export async function reminderCaveats(entries: readonly Entry[], reader: Reader): Promise<string[]> {
  const open = entries.filter(isOpenAction)
  if (open.length === 0) return []
  const rows = await reader.queries.find('muted', { workspace: reader.workspace, place: open.map(homeOf) })
  const muted = rows.map(({ place }) => place)
  return [...new Set(compact(await Promise.all(open.map((action) => whyNoReminder(action, muted, reader)))))]
}

function stateText(isOn: boolean, { viewer }: Reader): string {
  const here = viewer.isPrivate ? 'thread' : 'channel'
  if (!isOn) return `Reminders are off in this ${here}, so I won't ping anybody.`
  return `Reminders are on in this ${here}. I remind an action's owner at ${MORNING} on its due day, and then weekly, three times at most.`
}

export function mutedConfirmation(change: Change, turn: Turn): Reply<RemindersAnswer> {
  const on = change.edits[0]?.after === null
  return confirmation(change, [text(stateText(on, turn))], { type: 'reminders', on }, turn)
}

export const reminders = subcommand({
  about: 'Turn the reminders of actions in this channel on or off',
  assistant: { kind: 'edit' },
  hidden: 'askable',
  changes: true,
  options: { turn: optional(oneOf('switch', ['on', 'off']), 'Leave it out to see how it is') },
  wording: { plan: ({ turn }) => `turn ${turn === 'off' ? 'off' : 'on'} the reminders of this channel's actions` },
  example: '/slo reminders off',
  job: 'Follow up',
  unnamed: ['turn'],
  isSetting: true,
  answers: [remindersAnswer],
  async run({ turn: wanted }, context): Promise<Reply<RemindersAnswer>> {
    const turn = await openReader(context)
    const here = { workspace: turn.workspace, place: hereOf(turn.viewer) }
    const [muted] = await turn.queries.find('muted', here)
    const other = muted ? 'on' : 'off'
    if (wanted === other) {
      const edits = [muted ? deleted('muted', muted) : added('muted', here)]
      return mutedConfirmation(await saveChange({ edits, summary: `turn reminders ${wanted}` }, turn), turn)
    }
    const button = context.button(`Turn them ${other}`, sloCall('reminders', { turn: other }))
    return {
      blocks: [text(stateText(!muted, turn)), ...buttons([button])],
      answer: { type: 'reminders', on: !muted },
    }
  },
})
