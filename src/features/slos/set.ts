// /slo set, /slo rename and /slo forget, which save and change a channel's SLOs.

import { FOLLOWS_CHANNEL, OPEN, PRIVATE, reachBeyond, sharingOf } from '../../core/access/rules.ts'
import { type Raw, sloCall } from '../../core/call.ts'
import { type Args, needed, optional } from '../../core/option.ts'
import { bold, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { aboutText } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Change, Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { yesOrNo } from '../../values/choice.ts'
import { todayOf } from '../../values/day.ts'
import type { ValueKind } from '../../values/kind.ts'
import { formerKeysOf, isCalled, isOfService, nameKey, slosCalled } from '../../values/slo-names.ts'
import { target } from '../../values/target.ts'
import type { Clock } from '../../values/types.ts'
import { askFirst, saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { changed } from '../record/rows.ts'
import { computeBudget } from './budget.ts'
import { changesAtOnce, changesMoreThanTarget, checkLeavesBudget, refuseLimits } from './checks.ts'
import { SET_EXAMPLE } from './choose.ts'
import { reasonKind } from './decision.ts'
import {
  buildSloAnswer,
  nextRevision,
  promiseText,
  readName,
  readService,
  readWindow,
  type SloChange,
  sloAnswer,
  targetToPercent,
  unitText,
} from './definition.ts'
import { keepsZone, scheduleColumns } from './hours/change.ts'
import { NONE, SCHEDULE_OPTIONS } from './hours/options.ts'
import { parseSchedule } from './hours/schedule.ts'
import { holidaysText, scheduleText } from './hours/text.ts'
import { firstDay, readFirstDay, scheduledText } from './later-target.ts'
import { ownSloMeant, sloToDecideOn, storedSlo } from './meant.ts'
import { periodAt } from './objective.ts'
import { sharing, sloName, window } from './options.ts'
import { usualTraffic } from './traffic.ts'
import { readRename, readSet } from './typed-set.ts'

/** The channel's own SLO of this name, even a forgotten one. */
const storedHere = (name: string, { storedSlos, viewer }: Reader): SloRow | undefined =>
  storedSlos.find(({ key, place }) => key === nameKey(name) && place === viewer.place)

/** The edit that changes an SLO of the asker's channel, or saves a new one if the change has a target. */
export function sloEdit(name: string, change: SloChange, reader: Reader): Edit<'slo'> & { readonly after: SloRow } {
  const before = storedHere(name, reader)
  const due = before && withDueTarget(before, reader.now)
  return {
    kind: 'slo',
    before: before ?? null,
    after: nextRevision(due, name, change, reader.context.asker, reader.clock.zone),
  }
}

const OPEN_TEXT = "Other channels can see its figures and log outages on it, and I'll post each change here."

const WORDS_STAY_OPEN =
  '\nThis channel is still open, so every member can read its actions, other review entries, postmortems, uploads and decisions.'

/** Whoever makes an SLO private may expect that to cover people's words, which go by the channel. */
const keepsWordsOpen = (slo: SloRow, before: SloRow | undefined, { open }: Reader['viewer']): boolean =>
  slo.shared === PRIVATE && before?.shared !== PRIVATE && open.has(slo.place)

/** Only for a new SLO or a new setting. A direct chat has no channel to follow. */
function sharingText(slo: SloRow, before: SloRow | undefined, { viewer }: Reader): string {
  const sharing = sharingOf(slo, viewer.open)
  if (before?.shared === slo.shared || (!before && !viewer.here && sharing === 0)) return ''
  if (slo.shared === FOLLOWS_CHANNEL && sharing === OPEN) return ` It's open, like this channel. ${OPEN_TEXT}`
  if (sharing > 0) return sharing === OPEN ? ` ${OPEN_TEXT}` : ' Other channels can see its figures.'
  const state = slo.shared === FOLLOWS_CHANNEL ? " It's private, because this channel isn't open." : " It's private."
  const hasClosed = before && sharingOf(before, viewer.open) > 0
  const closed = hasClosed ? " Other channels don't see its figures any more, and their new reports don't count." : ''
  return `${state}${closed}${keepsWordsOpen(slo, before, viewer) ? WORDS_STAY_OPEN : ''}`
}

function hoursText(slo: SloRow, before: SloRow | undefined, { now, clock }: Reader): string {
  const schedule = parseSchedule(slo.schedule)
  if (!schedule) return before?.schedule ? ' All of its time counts again.' : ''
  const counts = ` It counts ${scheduleText(schedule, now, Infinity)}`
  if (slo.indicator || slo.traffic) return `${counts}.`
  const { allowed, period, problem } = computeBudget({
    slo,
    period: periodAt(slo, clock.now),
    incidents: [],
    badNews: [],
    now,
  })
  return `${counts}, so it has ${problem ? 'no budget' : `a budget of ${aboutText(allowed)}`} ${period.text}.`
}

/** A new list of holidays replaces the old one, which people may not expect. */
function droppedHolidaysText(slo: SloRow, before: SloRow | undefined): string {
  const kept = parseSchedule(slo.schedule)?.holidays ?? []
  const dropped = parseSchedule(before?.schedule)?.holidays.filter((day) => !kept.includes(day)) ?? []
  return dropped.length > 0 ? ` That drops ${holidaysText(dropped)}.` : ''
}

function sourceText({ indicator }: SloRow, before: SloRow | undefined): string {
  if ((before?.indicator ?? null) === (indicator ?? null)) return ''
  return indicator
    ? ' It goes by Prometheus.'
    : " It's disconnected from Prometheus, and goes by logged incidents again."
}

function serviceText({ id, service, place }: SloRow, before: SloRow | undefined, { slos }: Reader): string {
  if ((service ?? null) === (before?.service ?? null)) return ''
  if (!service) return ' It has no service any more.'
  const isTaken = slos.some((other) => other.id !== id && other.place === place && isCalled(other, service))
  return ` Its service is ${service}${isTaken ? ', but another SLO here has that name, and comes first' : ''}.`
}

/** The reader's SLOs are those from before the change. */
const hasNamesake = ({ key }: SloRow, { slos, viewer }: Reader): boolean =>
  Boolean(reachBeyond(viewer)) &&
  slos.some((other) => other.place !== viewer.place && (other.plainKey ?? other.key) === key)

function namesakeText(slo: SloRow, reader: Reader): string {
  const { viewer } = reader
  if (!hasNamesake(slo, reader)) return ''
  const isNamed = viewer.here?.visibility === 'public' && viewer.here.name !== '' && sharingOf(slo, viewer.open) > 0
  const elsewhere = isNamed ? `, and elsewhere it's ${slo.name} (#${viewer.here.name})` : ''
  return ` Another team has an SLO called ${slo.name} too, and that hasn't changed. This is a new one. Here that name means yours${elsewhere}.`
}

export function sloConfirmation(change: Change, turn: Turn): Reply {
  const [{ before: stored, after }] = editsOf('slo', change) as [Edit<'slo'>]
  const slo = withDueTarget(after as SloRow, turn.now)
  const before = stored?.removed === 0 ? stored : undefined
  const { now } = turn.clock
  const effective = { ...slo, shared: sharingOf(slo, turn.viewer.open) }
  if (slo.removed) {
    const forgotten = text(
      'Forgotten: ',
      bold(slo.name),
      ` (${promiseText(slo)}). Its actions and postmortems stay, and its incidents come back if you save it again.`,
    )
    return confirmation(change, [forgotten], buildSloAnswer(effective, 'removed', now), turn)
  }
  if (before && before.name !== slo.name) {
    const renamed = `${mention(turn.context.asker.person)} has renamed ${before.name} to ${slo.name}. It keeps its record`
    const words = `${renamed}${change.isUndo ? '' : ', and the old name still works here and in the gate'}.`
    return confirmation(change, [text(words)], { type: 'decision', act: 'rename', name: slo.name }, turn)
  }
  const details = [
    serviceText(slo, before, turn),
    sourceText(slo, stored ?? undefined),
    sharingText(slo, before, turn),
    unitText(slo, before),
    scheduledText(slo, before),
    hoursText(slo, stored ?? undefined, turn),
    droppedHolidaysText(slo, before),
  ]
  const saved = text(
    before ? 'Changed: ' : 'Saved: ',
    bold(slo.name),
    ` is ${promiseText(slo)}.`,
    ...details,
    !before && namesakeText(slo, turn),
  )
  const close =
    keepsWordsOpen(slo, before, turn.viewer) &&
    turn.context.button('Close this channel', sloCall('share', { what: 'off' }))
  return confirmation(change, [saved], buildSloAnswer(effective, before ? 'changed' : 'new', now), turn, close)
}

const serviceName: ValueKind<string | null> = {
  name: 'service',
  expects: 'the name of a service, or none',
  example: '/slo set orders-latency 99.5 service=orders',
  anyWords: true,
  read: (given) => (given.toLowerCase() === NONE ? null : readService(given)),
}

const OPTIONS = {
  name: needed(sloName, 'What the SLO is for, such as checkout', "What's the SLO for?"),
  target: optional(target, 'Such as 99.9. A saved SLO keeps its own'),
  window: optional(window, 'Such as 30d, or "calendar month"; 30 days by default'),
  shared: optional(sharing, "Let other channels read it, or log on it too. By default it's open if its channel is"),
  traffic: optional(usualTraffic, 'To count events: 2M a day'),
  service: optional(serviceName, 'Its service, whose name then finds it too, or none'),
  from: optional(firstDay, 'The day on which a change begins'),
  ...SCHEDULE_OPTIONS,
  reason: optional(reasonKind, 'Why'),
  new: optional(yesOrNo, "Whether a former name or a service's is for a new SLO"),
}
type SetArgs = Args<typeof OPTIONS>

/** Throws a Refusal that asks which is meant if the name is a former one or a service's here, since a new SLO would take it over. */
function askIfTaken(name: string, raw: Raw, { slos, viewer }: Reader): void {
  // "routing (#routing)" is only how another team's SLO is shown beside its namesake.
  if (slos.some(({ key, place, plainKey }) => plainKey && place !== viewer.place && key === nameKey(name)))
    throw new Refusal('not-yours', `${name} belongs to another channel. Change it there.`)
  const meant = slosCalled(name, slos).filter(({ key, place }) => place === viewer.place && key !== nameKey(name))
  const [slo] = meant
  const isRenamed = slo && isCalled(slo, name)
  if (!slo || !(isRenamed || isOfService(slo, name))) return
  const question = isRenamed
    ? `${name} is now called ${slo.name}. Do you mean that, or a new SLO? Pipelines that still ask for ${name} would get the new one.`
    : `${name} is the service of ${listText(meant.map((each) => each.name))}. Do you mean that, or a new SLO? Outages of ${name} would count on the new one.`
  throw new Refusal('which', question, SET_EXAMPLE).offering([
    ...meant.map((each) => ({ label: `Change ${each.name}`, call: sloCall('set', { ...raw, name: each.name }) })),
    { label: 'Save a new SLO', call: sloCall('set', { ...raw, new: 'yes' }) },
  ])
}

/** A target or hours that begin on a later day. */
function laterChange(
  args: SetArgs,
  raw: Raw,
  slo: SloRow | undefined,
  day: Temporal.PlainDate,
  clock: Clock,
): SloChange {
  const hasNewWindow = args.window !== undefined && readWindow(args.window) !== slo?.window
  if (!slo || hasNewWindow || changesAtOnce({ ...raw, window: '' })) {
    const message = "Only a saved SLO's target or hours can begin on a later day, so I've changed nothing."
    throw new Refusal('bad-when', message, SET_EXAMPLE)
  }
  const since = day.toZonedDateTime(keepsZone(slo) ? slo.zone : clock.zone).epochMilliseconds
  const percent = args.target && targetToPercent(args.target)
  const scheduled = percent === slo.target ? null : JSON.stringify({ target: percent, since })
  return { ...(percent && { scheduled }), ...scheduleColumns(args, slo, clock, day) }
}

function changeFor(args: SetArgs, raw: Raw, slo: SloRow | undefined, clock: Clock): SloChange {
  const day = args.from ? readFirstDay(args.from, clock) : undefined
  if (day && !day.equals(todayOf(clock))) return laterChange(args, raw, slo, day, clock)
  const over = args.window === undefined ? undefined : readWindow(args.window)
  return {
    ...(args.target && { target: targetToPercent(args.target) }),
    ...(over && { window: over }),
    ...(args.shared !== undefined && { shared: args.shared }),
    ...(args.service !== undefined && { service: args.service }),
    ...(args.traffic !== undefined && { traffic: args.traffic || null }),
    ...scheduleColumns(args, slo, clock, day, over),
  }
}

const AS_SECOND = ", as a new SLO of this channel that leaves another team's of that name as it is"

/** Says all that would change, since a member may have to agree to it. */
function setSummary({ name, ...slo }: SloRow, raw: Raw): string {
  const others = ['service', 'shared', 'traffic', 'from', 'hours', 'maintenance', 'holidays', 'zone'].flatMap(
    (option) => (raw[option] ? `${option} ${quoted(raw[option], 100)}` : []),
  )
  const promise = promiseText({
    ...slo,
    target: raw.from && slo.scheduled ? JSON.parse(slo.scheduled).target : slo.target,
  })
  return `set ${name} to ${promise}${others.length > 0 ? `, with ${listText(others)}` : ''}`
}

export const set = subcommand({
  about: 'Save an SLO for this channel',
  assistant: { kind: 'edit', usage: "NAME [target=] [window=] [hours=] [shared=] [service=] (only this channel's)" },
  changes: true,
  options: OPTIONS,
  wording: { order: 'Save the SLO' },
  example: SET_EXAMPLE,
  lacks: (raw) => (raw.target || changesMoreThanTarget(raw) ? [] : ['target']),
  job: 'Set up',
  verbs: ['set', 'add', 'save'],
  unnamed: readSet,
  answers: [sloAnswer],
  async run(args, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const name = readName(args.name)
    if (args.new !== 'yes') askIfTaken(name, raw, turn)
    const saved = turn.slos.find(({ key, place }) => key === nameKey(name) && place === turn.viewer.place)
    if (args.target) checkLeavesBudget(args.target)
    else if (!saved || !changesMoreThanTarget(raw))
      throw new Refusal('missing', "What's your SLO?", SET_EXAMPLE, target.likely, 'target')
    refuseLimits(name, raw)
    const edit = sloEdit(name, changeFor(args, raw, saved, turn.clock), turn)
    const isSecond = !saved && hasNamesake(edit.after, turn)
    const summary = `${setSummary(edit.after, raw)}${isSecond ? AS_SECOND : ''}`
    return sloConfirmation(await saveChange({ edits: [edit], summary, reason: args.reason }, turn), turn)
  },
})

export const rename = subcommand({
  about: 'Rename an SLO',
  assistant: { kind: 'edit', usage: 'NAME TO' },
  hidden: 'askable',
  changes: true,
  options: {
    name: needed(sloName, 'Which SLO', 'Which SLO should I rename?'),
    to: needed(sloName, 'Its new name', 'What should it be called?'),
  },
  wording: { nouns: { to: 'new name' } },
  example: '/slo rename search discovery',
  job: 'Set up',
  unnamed: readRename,
  async run(args, context): Promise<Reply> {
    const turn = await openReader(context)
    const slo = storedSlo(await sloToDecideOn(args.name, turn), turn)
    const name = readName(args.to)
    const other = turn.storedSlos.find((each) => each.place === slo.place && each.id !== slo.id && isCalled(each, name))
    if (other) {
      const owner = other.removed ? 'a forgotten SLO, whose incidents I still have' : 'another SLO here'
      throw new Refusal('bad-name', `${quoted(name)} already stands for ${owner}. Pick another name.`, '/slo')
    }
    const key = nameKey(name)
    const formerKeys = [...formerKeysOf(slo), slo.key].filter((each) => each !== key).join('\n') || null
    const edits = [changed('slo', slo, { name, key, formerKeys })]
    return sloConfirmation(await saveChange({ edits, summary: `rename ${slo.name} to ${name}` }, turn), turn)
  },
})

export const forget = subcommand({
  about: 'Forget an SLO',
  assistant: { kind: 'edit' },
  changes: true,
  options: { name: optional(sloName, 'Which SLO') },
  example: '/slo forget checkout',
  job: 'Set up',
  verbs: ['forget'],
  unnamed: ['name'],
  async run({ name }, context): Promise<Reply> {
    const turn = await openReader(context)
    const slo = ownSloMeant(name, turn)
    const draft = { edits: [sloEdit(slo.name, { removed: 1 }, turn)], summary: `forget the SLO of ${slo.name}` }
    if (name !== undefined && !isCalled(slo, name)) throw await askFirst(draft, turn)
    return sloConfirmation(await saveChange(draft, turn), turn)
  },
})
