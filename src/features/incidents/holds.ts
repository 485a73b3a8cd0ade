// Answers the Hold for a message that wasn't read or saved: **It was nothing** lifts it, and **It's failing now** puts an outage in its place.

import { needed, optional } from '../../core/option.ts'
import { type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit, Hold } from '../../store/record.ts'
import { yesOrNo } from '../../values/choice.ts'
import { shortTimeText } from '../../values/time-text.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { mayAnswerHold } from '../record/permissions.ts'
import { openReader, sloOf } from '../record/reader.ts'
import { deleted } from '../record/rows.ts'
import { sloName, words } from '../slos/options.ts'
import { saveTrouble } from './answer-trouble.ts'
import { passUnread } from './pass-unread.ts'

export function holdConfirmation(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('hold', change) as [Edit<'hold'>]
  const what = sloOf((after ?? before) as Hold, turn)?.name ?? 'this channel'
  const words = after
    ? `Deploys for ${what} wait for an answer on that, until ${shortTimeText(after.until, turn.clock)}.`
    : `OK, that no longer blocks deploys for ${what}.`
  return confirmation(change, [text(words)], { type: 'review-lines', change: 'none', lines: [] }, turn)
}

/** The Hold, and those that the same messages have put on other teams. */
async function liftingEdits(hold: Hold, { queries, workspace, viewer, now }: Turn): Promise<Edit[]> {
  const isForChannel = hold.slo === null && hold.place === viewer.place
  const others = isForChannel ? await queries.holds(workspace, now) : []
  const along = others.filter(({ toldIn, slo, since }) => toldIn === viewer.place && slo && since === hold.since)
  return [hold, ...along].map((each) => deleted('hold', each))
}

export const answerHold = subcommand({
  about: "Say whether messages that weren't read or saved told of an outage",
  hidden: 'plumbing',
  changes: true,
  isForMembers: ({ until }) => until !== undefined,
  options: {
    failing: needed(yesOrNo, "Whether it's an outage"),
    hold: optional(words('hold', 'the id of a hold'), 'Which messages'),
    until: optional(words('time', 'a time'), 'Or the watched messages that were unread at this time'),
    name: optional(sloName, 'Which SLO'),
  },
  async run({ failing, hold: id = '', until, name }, context): Promise<Reply> {
    const turn = await openReader(context)
    if (until !== undefined) return passUnread(Number(until), turn)
    const [hold] = await turn.queries.find('hold', { workspace: turn.workspace, id })
    if (!hold || !mayAnswerHold(hold, turn.viewer.place)) {
      const message = "That has been answered, or it has lapsed. If something's failing, log it."
      throw new Refusal('not-running', message, '/slo log checkout since 14:02')
    }
    if (failing === 'no') {
      const edits = await liftingEdits(hold, turn)
      return holdConfirmation(await saveChange({ edits, summary: 'dismiss a possible outage' }, turn), turn)
    }
    // A guest lifts none, and neither does an outage that may only count in a private thread.
    const isLifted = turn.viewer.role === 'member' && (hold.onlyIn !== null || !turn.viewer.isPrivate)
    const answer = { slos: hold.slo ?? undefined, name }
    return saveTrouble(answer, turn, isLifted ? [deleted('hold', hold)] : [])
  },
})
