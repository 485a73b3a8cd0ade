// /slo override: a member opens the gate for a while, with a reason. It changes no figure.

import { z } from 'zod'
import { SHOW } from '../../core/alias.ts'
import { askToConfirm } from '../../core/ask-first.ts'
import { type Call, sloCall } from '../../core/call.ts'
import { takeWord } from '../../core/grammar/saved-names.ts'
import { firstWord } from '../../core/grammar/tokenize.ts'
import { optional } from '../../core/option.ts'
import { formReply } from '../../core/replies/blocks.ts'
import { type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { Refusal } from '../../lib/refusal.ts'
import { stem, words as wordsIn } from '../../lib/search/words.ts'
import type { Change, Edit } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { UnnamedWords } from '../../values/kind.ts'
import { withoutValues } from '../../values/outage/vocabulary.ts'
import { scan } from '../../values/scan/scan.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { DAY_MS } from '../../values/time.ts'
import { shortTimeText } from '../../values/time-text.ts'
import { isApprover, loadOversight } from '../record/approvers.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { openReader, sloOf } from '../record/reader.ts'
import { deleted } from '../record/rows.ts'
import { checkDecider, chooseSlo, slosMeant, sloToDecideOn } from './choose.ts'
import { loadFreezes, passesOf } from './freeze/freezes.ts'
import { tryBudget } from './load-budget.ts'
import { asReason, reasonKind, sloName, splitName, words } from './options.ts'
import { knownTrouble } from './override-cover.ts'
import { loadHolds } from './standing.ts'

const decisionAnswer = z.strictObject({
  type: z.literal('decision'),
  act: z.enum([
    'exclude',
    'include',
    'override',
    'end-override',
    'rename',
    'made',
    'waiting',
    'approved',
    'declined',
    'undone',
  ]),
  name: z.string(),
  /** When an override runs out. */
  until: z.string().optional(),
})

const EXAMPLE = '/slo override checkout 2h shipping the fix'
export const LONGEST_OVERRIDE_MS = 7 * DAY_MS

function readLength(given: string): Ms {
  const [value] = scan(given)
  const ms = value?.kind === 'length' && value.text.length === given.length ? 1000 * value.value : 0
  if (ms >= 60_000 && ms <= LONGEST_OVERRIDE_MS) return Math.round(ms)
  const message = 'An override can last from a minute to a week. How long do you need?'
  throw new Refusal('bad-when', message, EXAMPLE, [], 'length')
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
  const answer = { type: 'decision', act: 'override', name, until: new Date(after.until).toISOString() } as const
  return confirmation(change, [opened], answer, turn)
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
  const change = await saveChange({ edits: [edit], summary: `open the gate for ${slo.name}`, reason }, turn)
  return overrideConfirmation(change, turn)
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

function overrideFormReply({ name }: SloRow, length: string, reason: string, { context, now }: Turn): Reply {
  const fields = [
    { name: 'reason', label: 'Why does it have to ship?', value: reason, placeholder: 'Shipping the fix' },
    { name: 'length', label: 'For how long?', value: length },
  ]
  const about = `An override lets ${name} deploy whatever its budget says. It needs a reason, which this channel and its reports will show with your name.`
  const reopen = sloCall('override', { name, length, draft: reason })
  return formReply(
    context.form('Override the gate', about, fields, sloCall('override', { name, opened: `${now}` }), reopen),
  )
}

const stemsOf = (list: string): ReadonlySet<string> => new Set(list.split(' ').map(stem))
const CLOSING = stemsOf('close shut block freeze frozen hold halt pause lock deny forbid forbidden disallow prohibit')
/** These only turn a line round at its start, or before a word of shipping: "no deploys", but not "the fix has no risk". */
const NEGATING = wordSet(
  'no not don dont never nobody nothing false off end stop stopped cancel revoke undo remove disable disabled prevent suspend',
)
const SHIPPING = stemsOf('deploy deployment release ship open gate override')

/**
 * Whether words may ask to close the gate, as in "closed" or "no deploys". It errs towards yes: a needless question costs a press,
 * and a needless override may cost an outage.
 */
function mayAskToClose(text: string): boolean {
  const all = wordsIn(withoutValues(text))
  const isNearShipping = (at: number): boolean =>
    all.slice(Math.max(0, at - 2), at + 4).some((word) => SHIPPING.has(stem(word)))
  return all.some((word, at) => CLOSING.has(stem(word)) || (NEGATING.has(word) && (at === 0 || isNearShipping(at))))
}

/**
 * Reads "checkout 2h shipping the fix". Throws a Refusal that asks first if the words may mean the opposite, as in "checkout
 * closed 2h migration".
 */
function readOverride(typed: UnnamedWords): Call {
  const call = overrideCall(typed)
  const opens = call.form === 'override' && call.raw.length !== 'off'
  if (!opens || !mayAskToClose(splitName(typed)[1])) return call
  const message =
    "An override can only open the gate, and you may want it closed, so I've changed nothing. To close it, set a freeze."
  throw new Refusal('which', message, '/slo freeze for 2h the migration').offering([
    { label: 'Open the gate anyway', call },
  ])
}

/** Reads the words after /slo override as its end ("off"), a question, or an override with a length and a reason. */
function overrideCall(typed: UnnamedWords): Call {
  const [off, others] = takeWord(typed, ['off', 'end', 'stop', 'cancel', 'remove'])
  if (off && splitName(others)[1] === '') return sloCall('override', { name: others.text, length: 'off' })
  const [name, text] = splitName(typed)
  if (firstWord(text)[0].toLowerCase() === 'off') return sloCall('override', { name, length: 'off' })
  // "/slo override checkout status" guesses at a verb, which mustn't pass for a reason and open the gate.
  if (SHOW.includes(text.toLowerCase()) || text.endsWith('?')) return sloCall('deploy', { name })
  const isOneWord = text !== '' && !text.includes(' ') && !scan(text)[0]
  if (isOneWord && !typed.given.reason && !typed.given.length) return sloCall('override', { name, draft: text })
  return sloCall('override', lengthAndReason(name, text))
}

/** Splits words such as "2h shipping the fix" into a length and a reason. A `draft` only fills in the form. */
function lengthAndReason(name: string | undefined, typed: string): Record<string, string | undefined> {
  const line = typed.replace(/^for /, '')
  const [value] = scan(line)
  const before = line.slice(0, value?.from)
  const after = line.slice(value?.to)
  // "Until 18:00" stands where the length would, and the subcommand asks for that.
  if (value && ['', 'until '].includes(before))
    return { name, length: line.slice(0, value.to), reason: asReason(after) }
  const lead = before.trim()
  if (value?.kind === 'length') {
    const length = value.text
    const isOneWord = !lead.includes(' ')
    // In "shop 2h the fix", the first word is a name that isn't saved.
    if (isOneWord && !name) return { name: lead, length, reason: asReason(after) }
    // In "the fix for 2h", the length mustn't pass for a part of the reason.
    if (after === '') return { name, length, reason: asReason(lead.replace(/ for$/, '')) }
    // In "checkout red 2h migration", an unknown word stands before the length, so the form shows what would happen.
    if (isOneWord) return { name, length, draft: `${lead}${after}` }
  }
  return lead === 'until' ? { name, draft: asReason(typed) } : { name, reason: asReason(typed) }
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
    if (!context.allowsOverrides) throw new Refusal('not-here', 'Whoever runs me has turned overrides off.')
    const slo = await sloToDecideOn(name, turn)
    const lengthMs = readLength(length)
    if (reason && opened) await checkNoNews(slo, Number(opened), sloCall('override', { name, length, reason }), turn)
    return reason ? beginOverride(slo, lengthMs, reason, turn) : overrideFormReply(slo, length, draft, turn)
  },
})
