// Answers a Hold: **It was nothing** lifts it, and **It's failing now** puts an unconfirmed outage in its place.

import { needed, optional } from '../core/option.ts'
import { Refusal } from '../core/refusal.ts'
import { type Reply, text } from '../core/reply.ts'
import { subcommand } from '../core/subcommand.ts'
import { type Change, saveChange } from '../record/change.ts'
import { failingPhase } from '../record/phases.ts'
import { openReader, sloOf } from '../record/reader.ts'
import { editsOf, receipt, type Turn } from '../record/receipt.ts'
import { added, deleted, newIncident, newReview, originOf } from '../record/rows.ts'
import { sloMeant } from '../slos/meant.ts'
import { sloName, words } from '../slos/options.ts'
import type { Edit, Hold } from '../store/record.ts'
import type { SloRow } from '../store/schema.ts'
import { yesOrNo } from '../values/choice.ts'
import { shortTimeText } from '../values/time-text.ts'
import { passUnread } from './pass-unread.ts'
import { incidentReceipt } from './receipt.ts'

export function holdReceipt(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('hold', change) as [Edit<'hold'>]
  const hold = (after ?? before) as Hold
  const what = sloOf(hold, turn)?.name ?? 'this channel'
  const words = after
    ? `Deploys for ${what} wait for an answer on that, until ${shortTimeText(after.until, turn.clock)}.`
    : `OK, that no longer holds up deploys for ${what}.`
  return receipt(change, [text(words)], { type: 'review-lines', change: 'none', lines: [] }, turn)
}

/** The Hold, and the other signs of the same trouble that haven't lapsed. */
function withSameTrouble(hold: Hold, all: readonly Hold[], { now }: Turn): Hold[] {
  const isSame = ({ reason, slo, onlyIn, until }: Hold): boolean =>
    hold.reason === 'trouble' && reason === 'trouble' && slo === hold.slo && onlyIn === hold.onlyIn && until > now
  return [hold, ...all.filter((each) => each !== hold && isSame(each))]
}

async function failingEdits(hold: Hold, signs: readonly Hold[], slo: SloRow, turn: Turn): Promise<Edit[]> {
  const phase = failingPhase(Math.min(...signs.map(({ since }) => since), turn.now), turn.clock)
  const review = newReview(turn, hold.link)
  const values = { phases: [phase], failed: null, counts: 'yes', review: review.id, slo: slo.id } as const
  const incident = newIncident({ ...values, ...(await originOf(slo, turn)) }, turn)
  // An outage that only counts in one thread can't stand in for a whole channel's Hold.
  const isCovered = incident.audience !== 'thread' || hold.onlyIn !== null
  const lifted = isCovered ? signs.map((each) => deleted('hold', each)) : []
  return [added('incident', incident), added('review', review), ...lifted]
}

export const answerHold = subcommand({
  about: 'Say whether a sign of trouble is an outage, or let deploys pass over unread talk',
  hidden: 'plumbing',
  changes: true,
  isForMembers: ({ until }) => until !== undefined,
  options: {
    failing: needed(yesOrNo, "Whether it's failing now"),
    hold: optional(words('hold', 'the id of a hold'), 'Which sign of trouble'),
    until: optional(words('time', 'a time'), 'Or the talk that was unread at this time'),
    name: optional(sloName, 'Which SLO'),
  },
  async run({ hold: id = '', until, failing, name }, context): Promise<Reply> {
    const turn = await openReader(context)
    if (until !== undefined) return passUnread(Number(until), turn)
    const { workspace, viewer } = turn
    const all = await turn.queries.find('hold', { workspace, place: viewer.place })
    const hold = all.find((each) => each.id === id)
    if (!hold) {
      const message = "That has been answered, or it has lapsed. If something's failing, log it."
      throw new Refusal('not-running', message, '/slo log checkout since 14:02')
    }
    const signs = withSameTrouble(hold, all, turn)
    if (failing === 'no') {
      // Whoever answers may not have seen the later ones.
      const edits = signs.filter(({ since }) => since <= hold.since).map((each) => deleted('hold', each))
      return holdReceipt(await saveChange({ edits, summary: 'dismiss a sign of trouble' }, turn), turn)
    }
    const slo = sloOf(hold, turn) ?? sloMeant(name, turn)
    const draft = { edits: await failingEdits(hold, signs, slo, turn), summary: `say that ${slo.name} is failing now` }
    return incidentReceipt(await saveChange(draft, turn), turn)
  },
})
