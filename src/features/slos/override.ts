// /slo override: a member opens the gate for a while, with a reason. It changes no figure.

import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import { type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Change, Edit } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { scan } from '../../values/scan/scan.ts'
import { DAY_MS } from '../../values/time.ts'
import { shortTimeText } from '../../values/time-text.ts'
import { isApprover, loadOversight } from '../record/approvers.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { openReader, sloOf } from '../record/reader.ts'
import { deleted } from '../record/rows.ts'
import { tryBudget } from './budget.ts'
import { chooseSlo } from './choose.ts'
import { decisionAnswer, reasonKind } from './decision.ts'
import { loadFreezes, passesOf } from './freeze/freezes.ts'
import { checkDecider, slosMeant, sloToDecideOn } from './meant.ts'
import { sloName, words } from './options.ts'
import { knownTrouble } from './override-cover.ts'
import { readOverride } from './typed-override.ts'
import { loadHolds } from './unread-note.ts'

const EXAMPLE = '/slo override checkout 2h shipping the fix'
export const LONGEST_OVERRIDE_MS = 7 * DAY_MS

function readLength(given: string): Ms {
  const [value] = scan(given)
  const ms = value?.kind === 'length' && value.text.length === given.length ? 1000 * value.value : 0
  if (ms >= 60_000 && ms <= LONGEST_OVERRIDE_MS) return Math.round(ms)
  throw new Refusal(
    'bad-when',
    'An override can last from a minute to a week. How long do you need?',
    EXAMPLE,
    [],
    'length',
  )
}

export function overrideConfirmation(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('override', change) as [Edit<'override'>]
  const name = sloOf({ slo: (after ?? before)?.id ?? null }, turn)?.name ?? ''
  const who = mention(turn.context.asker.person)
  if (!after || after.until <= turn.now) {
    const ended = text(`${who} ended the override, so the gate's usual rules apply to ${name} again.`)
    return confirmation(change, [ended], { type: 'decision', act: 'end-override', name }, turn)
  }
  const until = shortTimeText(after.until, turn.clock)
  const passedUntil = Math.min(after.until, ...Object.values(after.passes ?? {}))
  const opened = text(
    `${who} opened the gate for ${name} until ${until} (${after.reason}). No figure changes, and any new outage closes it again.`,
    passedUntil < after.until &&
      ` The freeze for all teams is back at ${shortTimeText(passedUntil, turn.clock)}, since only an approver can override that for longer.`,
  )
  return confirmation(
    change,
    [opened],
    { type: 'decision', act: 'override', name, until: new Date(after.until).toISOString() },
    turn,
  )
}

async function endOverride(name: string | undefined, turn: Turn): Promise<Reply> {
  await checkDecider(turn)
  const inForce = await turn.queries.overrides(turn.workspace, turn.now)
  const overridden = slosMeant(name, turn).filter((slo) => inForce.some(({ id }) => id === slo.id))
  if (overridden.length === 0) throw new Refusal('changed-since', "There's no override in force here.", '/slo deploy')
  const slo = chooseSlo(undefined, overridden)
  const edits = inForce.filter(({ id }) => id === slo.id).map((each) => deleted('override', each))
  return overrideConfirmation(await saveChange({ edits, summary: `end the override of ${slo.name}` }, turn), turn)
}

async function beginOverride(slo: SloRow, lengthMs: Ms, reason: string, turn: Turn): Promise<Reply> {
  const { workspace, now, viewer, context, queries } = turn
  // It covers what the gate sees, and not what only this thread has.
  const budget = await tryBudget({ ...turn, viewer: { ...viewer, thread: undefined } }, slo)
  const [before = null] = await queries.find('override', { workspace, id: slo.id })
  const { person } = context.asker
  const until = now + lengthMs
  const freezes = await loadFreezes([slo], turn)
  const passes = passesOf(freezes, now, until, isApprover(person, await loadOversight(turn)))
  const terms = { since: now, until, known: knownTrouble(budget), passes, person, reason }
  const edit: Edit = { kind: 'override', before, after: { workspace, place: slo.place, id: slo.id, ...terms } }
  return overrideConfirmation(
    await saveChange({ edits: [edit], summary: `open the gate for ${slo.name}`, reason }, turn),
    turn,
  )
}

/** A form may be sent long after it was opened. Throws a Refusal that asks first if an outage has been reported since, or a message is unread. */
async function checkNoNews(slo: SloRow, opened: Ms, call: Call, turn: Turn): Promise<void> {
  const [{ incidents, badNews }, holds] = await Promise.all([tryBudget(turn, slo), loadHolds(turn)])
  const isReportedSince = [...incidents, ...badNews].some(({ counts, toldAt }) => counts === 'yes' && toldAt > opened)
  const isHeldSince = holds.some((hold) => hold.since > opened && countsOn(hold, slo, turn))
  if (isReportedSince || isHeldSince)
    throw askToConfirm(
      `People have reported more trouble on ${slo.name} since you opened that form. Should I open the gate anyway?`,
      call,
    )
}

function formReply({ name }: SloRow, length: string, reason: string, { context, now }: Turn): Reply {
  const fields = [
    { name: 'reason', label: 'Why does it have to ship?', value: reason, placeholder: 'Shipping the fix' },
    { name: 'length', label: 'For how long?', value: length },
  ]
  const about = `An override lets ${name} deploy whatever its budget says. It needs a reason, which this channel and its reports will show with your name.`
  const reopen = sloCall('override', { name, length, draft: reason })
  const form = context.form('Override the gate', about, fields, sloCall('override', { name, opened: `${now}` }), reopen)
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

function sloToOverride(name: string | undefined, turn: Turn): Promise<SloRow> {
  if (!turn.context.allowsOverrides) throw new Refusal('not-here', 'Whoever runs me has turned overrides off.')
  return sloToDecideOn(name, turn)
}

export const override = subcommand({
  about: 'Open the deploy gate for a while',
  assistant: { kind: 'edit', usage: 'NAME length= reason=' },
  hidden: 'askable',
  changes: true,
  isForMembers: () => true,
  options: {
    name: optional(sloName, 'Which SLO'),
    length: optional(words('length', 'a length such as 2h, or off'), '1h by default, or off'),
    reason: optional(reasonKind, 'Why'),
  },
  plumbing: {
    draft: optional(reasonKind, 'Words that may be the reason, which the form shows'),
    opened: optional(words('time', 'a time'), 'When its form was opened'),
  },
  example: EXAMPLE,
  job: 'Decide',
  unnamed: readOverride,
  answers: [decisionAnswer],
  async run({ name, length = '1h', reason, draft = '', opened }, context): Promise<Reply> {
    const turn = await openReader(context)
    if (length.toLowerCase() === 'off') return endOverride(name, turn)
    const slo = await sloToOverride(name, turn)
    const lengthMs = readLength(length)
    if (reason && opened) await checkNoNews(slo, Number(opened), sloCall('override', { name, length, reason }), turn)
    return reason ? beginOverride(slo, lengthMs, reason, turn) : formReply(slo, length, draft, turn)
  },
})
