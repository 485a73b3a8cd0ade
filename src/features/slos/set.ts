// /slo set, /slo rename and /slo forget, which save and change a channel's SLOs.

import { defined, type Raw, sloCall } from '../../core/call.ts'
import { type Args, needed, optional } from '../../core/option.ts'
import { compact, type Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import type { Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { daysMeant, todayOf } from '../../values/day.ts'
import { dueDaysMeant } from '../../values/due-day.ts'
import { HOURS_EXAMPLE } from '../../values/hours/spans.ts'
import type { ValueKind } from '../../values/kind.ts'
import { scan } from '../../values/scan/scan.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { formerKeysOf, isCalled, isOfService, nameKey, slosCalled } from '../../values/slo-names.ts'
import { target } from '../../values/target.ts'
import type { Clock } from '../../values/types.ts'
import { askFirst, saveChange } from '../record/change.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { changed } from '../record/rows.ts'
import { ownSloMeant, SET_EXAMPLE, sloToDecideOn, storedSlo } from './choose.ts'
import {
  latencyIn,
  latencyRefusal,
  nextRevision,
  promiseText,
  readName,
  readService,
  readWindow,
  type SloChange,
  sloAnswer,
  targetToPercent,
} from './definition.ts'
import { keepsZone, NONE, SCHEDULE_OPTIONS, scheduleColumns, setsSchedule } from './hours/change.ts'
import { businessHoursIn, statedHours } from './hours/stated.ts'
import { weekText } from './hours/text.ts'
import { reasonKind, sharing, sloName, window } from './options.ts'
import { hasNamesake, sloConfirmation } from './set-confirmation.ts'
import { usualTraffic } from './traffic.ts'
import { readRename, readSet } from './typed-set.ts'

/** The edit that changes an SLO of the asker's channel, or saves a new one if the change has a target. */
export function sloEdit(name: string, change: SloChange, reader: Reader): Edit<'slo'> & { readonly after: SloRow } {
  // It may be a forgotten one.
  const before = reader.storedSlos.find(({ key, place }) => key === nameKey(name) && place === reader.viewer.place)
  const due = before && withDueTarget(before, reader.now)
  return {
    kind: 'slo',
    before: before ?? null,
    after: nextRevision(due, name, change, reader.context.asker, reader.clock.zone),
  }
}

/** Throws a Refusal if the window is a latency, or has words that limit the SLO to a part of the week. It asks which hours those mean. */
function refuseLimits(name: string, raw: Raw): void {
  const latency = latencyIn(raw.window ?? '')
  if (latency) throw latencyRefusal(name, raw, latency)
  const limit = businessHoursIn(raw.window ?? '')
  if (!limit) return
  const plain = { ...raw, window: limit.rest.replace(/^(?:over|per|in) /i, '') }
  const stated = statedHours(limit)
  const { hours, maintenance, zone } = stated ?? {}
  const question = stated
    ? `Should ${name} only count ${weekText(stated)}? For other times, give them as hours= or maintenance=.`
    : `I can't tell which times ${quoted(limit.words)} are, so I haven't saved ${name} yet. Give them as hours=, maintenance= or holidays=.`
  throw new Refusal('bad-window', question, HOURS_EXAMPLE).offering(
    compact([
      stated && {
        label: 'Save it with those hours',
        call: sloCall('set', { zone, ...plain, ...defined({ hours, maintenance }) }),
      },
      { label: 'Save it for all hours', call: sloCall('set', { ...plain, hours: NONE }) },
    ]),
  )
}

/** Whether a call has a setting that can't begin on a later day. */
const changesAtOnce = ({ window, shared, traffic, service }: Raw): boolean =>
  Boolean(window || shared || traffic || service)

const changesMoreThanTarget = (raw: Raw): boolean => changesAtOnce(raw) || setsSchedule(raw) || Boolean(raw.zone)

/** Reads the day on which a change begins. Throws a Refusal unless it's today or one later day, since a target can't be changed for the past. */
function readFirstDay(given: string, clock: Clock): Temporal.PlainDate {
  const [due, other] = unlessRefused(() => dueDaysMeant(given, clock)) ?? []
  // As a deadline, "March" would be its last day.
  const [day = due] = scan(given)[0]?.kind === 'period' ? daysMeant(given, todayOf(clock), 'future') : []
  if (day && !other && Temporal.PlainDate.compare(day, todayOf(clock)) >= 0) return day
  const nextMonth = `${todayOf(clock).add({ months: 1 }).with({ day: 1 })}`
  throw new Refusal(
    'bad-when',
    'A change can begin today or on a later day. Which date do you mean?',
    `/slo set checkout 99.9 from=${nextMonth}`,
    ['today', nextMonth],
    'from',
  )
}

const firstDay: ValueKind<string> = {
  name: 'day',
  expects: 'today or a later day',
  example: SET_EXAMPLE,
  read: (given) => given,
  pin: async (given, context) => `${readFirstDay(given, await clockOf(context))}`,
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

/** The columns of an SLO that the options of /slo set change, today or from a later day. */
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

/** Such as "set checkout to 99.9% over 30 days", with every other option that was given, since a member may have to agree to it. */
function setSummary({ name, ...slo }: SloRow, raw: Raw): string {
  const others = ['service', 'shared', 'traffic', 'from', 'hours', 'maintenance', 'holidays', 'zone'].flatMap(
    (option) => (raw[option] ? `${option} ${quoted(raw[option], 100)}` : []),
  )
  const percent = raw.from && slo.scheduled ? JSON.parse(slo.scheduled).target : slo.target
  const promise = promiseText({ target: percent, window: slo.window })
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
    if (args.target && targetToPercent(args.target) === '100') {
      const message = '100% leaves no error budget to keep track of. Which target do you mean?'
      throw new Refusal('bad-target', message, SET_EXAMPLE, ['99.9', '99.99'], 'target')
    }
    if (!args.target && !(saved && changesMoreThanTarget(raw)))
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
    const other = turn.storedSlos.find(
      (each) => each.place === slo.place && each.id !== slo.id && isCalled(each, name),
    )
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
