// Saves, changes and forgets the SLOs of a channel.

import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { type Raw, sloCall } from '../../declarations/call.ts'
import type { Effect, Overwrite } from '../../declarations/command.ts'
import type { Asker, Context } from '../../declarations/context.ts'
import { needed, optional } from '../../declarations/option.ts'
import { quoted, Refusal } from '../../declarations/refusal.ts'
import { type Block, type Button, bold, buttons, type Reply, text } from '../../declarations/reply.ts'
import { readArgs, subcommand } from '../../declarations/subcommand.ts'
import { withoutMentions } from '../../format/mentions.ts'
import { mul, ratio, toNumber, toPrecision } from '../../math/rational.ts'
import { asUpkeep } from '../../store/attempt.ts'
import { SLO_COLUMNS } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { businessHoursIn } from '../../values/business-hours.ts'
import { todayOf } from '../../values/day.ts'
import { daysInMonths } from '../../values/period.ts'
import { scan } from '../../values/scan/scan.ts'
import { targetAnswer } from '../../values/slo-answers.ts'
import { findName, formerKeysOf, LONGEST_NAME, nameKey, placeOf } from '../../values/slo-names.ts'
import { type Target, target } from '../../values/target.ts'
import { eventsPerSecond, trafficText, usualTraffic } from '../../values/traffic.ts'
import {
  correctedNameText,
  loadChannelSlos,
  loadSlos,
  OPEN,
  requireChannelSlo,
  SET_EXAMPLE,
  sloMeant,
  withStore,
} from './command-context.ts'
import { FIRST_REVISION, nextRevisionColumns, untilWritten } from './history.ts'
import { threadAboutSlo } from './incident.ts'
import { firstDay, firstDayText, readFirstDay, scheduledText } from './later-target.ts'
import { isCalendar, periodAt, targetAsRatio, windowDays } from './ledger.ts'
import { window as overKind, sharing, sloName, yesOrNo } from './options.ts'

export const sloAnswer = z.strictObject({
  type: z.literal('slo'),
  name: z.string(),
  target: z.number(),
  targetText: z.string(),
  windowSeconds: z.number(),
  windowKind: z.enum(['rolling', 'calendar']),
  shared: z.boolean().optional(),
  connected: z.literal(true).optional(),
  eventsPerDay: z.number().optional(),
  saved: z.enum(['new', 'changed', 'asked', 'removed']),
})

/** A window as it's worded after the target, such as "30 days" or "a calendar month". */
const windowText = (window: string): string =>
  isCalendar(window) ? `a calendar ${window}` : `${window.slice(0, -1)} ${window === '1d' ? 'day' : 'days'}`
export const promiseText = ({ target: percent, window }: Pick<SloRow, 'target' | 'window'>): string =>
  `${percent}% over ${windowText(window)}`

/** Converts a period, which is stored in hours, to the days that an SLO's window uses. */
export const inDays = (period: string): string => period.replace(/^(\d+)h$/, (_, hours) => `${hours / 24}d`)

/** Reads a window as it's stored: "30d" for a rolling one, or a unit such as "month" for a calendar one. Throws a Refusal for any other. */
export function readWindow(given: string): string {
  const low = given
    .toLowerCase()
    .replace(/\brolling\b/, '')
    .trim()
  const calendar = /^(?:a |per |each |every |the )?(?:calendar[ -]|this )?(week|month|quarter|year)(?:ly)?$/.exec(low)
  if (calendar?.[1] && /calendar|this/.test(low)) return calendar[1]
  if (calendar?.[1]) return `${windowDays(calendar[1])}d`
  const [, count = '', unit = ''] = /^(\d+)\s?(d|days?|w|weeks?|months?|y|years?)$/.exec(low) ?? []
  const each = unit.startsWith('w') ? 7 : unit.startsWith('y') ? 365 : 1
  const days = unit.startsWith('m') ? daysInMonths(Number(count)) : Number(count) * each
  if (days >= 1 && days <= 400) return `${days}d`
  throw new Refusal(
    'bad-window',
    `I can't hold an SLO over ${quoted(given)}. Say 30d, 28d, or "calendar month".`,
    SET_EXAMPLE,
    ['30d', '28d', 'calendar month'],
    'window',
  )
}

/** A threshold such as "under 300ms", which makes an SLO one of latency. */
export function latencyIn(text: string): string | undefined {
  const limit = scan(text).find(({ kind, value }) => kind === 'length' && value < 60)
  const before = text.slice(0, limit?.from ?? 0).trimEnd()
  const word = ['under', 'below', 'within', 'faster than', '<', '<='].find((each) =>
    before.toLowerCase().endsWith(each),
  )
  return limit && word && text.slice(before.length - word.length, limit.to)
}

/** Says what can be done for a latency SLO, and offers to save its target. */
export function latencyRefusal(name: string, raw: Raw, latency: string): Refusal {
  const rest = (raw.window ?? '').replace(latency, '')
  const window = scan(rest).find(({ kind }) => kind === 'length' || kind === 'period')?.text ?? '30d'
  return new Refusal(
    'bad-window',
    `I can track that as a share of requests, but I don't keep the threshold ${quoted(latency)}, so I haven't saved ${name} yet. Connect it to a Prometheus histogram and I count the slow requests, or log slow spells as incidents with their share.`,
    SET_EXAMPLE,
  ).offering([{ label: `Save ${name} without it`, call: sloCall('set', { ...raw, name, window }) }])
}

/** Throws a Refusal if the window is a latency, or limits the SLO to a part of the week. It offers to save the SLO without that limit. */
function refuseLimits(name: string, raw: Raw): void {
  const latency = latencyIn(raw.window ?? '')
  if (latency) throw latencyRefusal(name, raw, latency)
  const hours = businessHoursIn(raw.window ?? '')
  if (!hours) return
  const window = hours.rest.replace(/^(?:over|per|in) /i, '')
  throw new Refusal(
    'bad-window',
    `I don't support business hours, so I haven't saved ${name} with ${quoted(hours.words)}. I can only count every hour of the week.`,
    SET_EXAMPLE,
  ).offering([{ label: 'Save it for all hours', call: sloCall('set', { ...raw, window }) }])
}

export const readName = (given: string): string => {
  const name = withoutMentions(given).trim().replace(/\s+/g, ' ')
  if (nameKey(name) === '' || name.length > LONGEST_NAME || !/[\p{L}\p{N}]/u.test(name))
    throw new Refusal('bad-name', `An SLO needs a name of at most ${LONGEST_NAME} characters.`, SET_EXAMPLE)
  return name
}

/** Writes a target in percent without trailing zeros, such as '99.9'. */
export const targetToPercent = ({ ratio: share }: Target): string => toPrecision(ratio(share.n * 100n, share.d), 15)

type SloChange = Partial<
  Pick<SloRow, 'target' | 'window' | 'shared' | 'indicator' | 'traffic' | 'removed' | 'scheduled'>
>

/** The row to store after a change. `zone` is for a calendar window that is new. */
export function nextRevision(
  stored: SloRow | undefined,
  name: string,
  change: SloChange,
  asker: Asker,
  zone: string,
): SloRow {
  const { workspace, person, now } = asker
  const [place, key] = [placeOf(asker), nameKey(name)]
  const before = stored?.removed === 0 ? stored : undefined
  const percent = change.target ?? before?.target
  if (percent === undefined) throw new Refusal('changed-since', `${name} has just been forgotten.`, '/slo')
  return {
    ...(before ?? {
      workspace,
      place,
      id: stored?.id ?? randomBytes(5).toString('hex'),
      key,
      name,
      window: '30d',
      shared: 0,
      indicator: null,
      traffic: null,
      scheduled: null,
      ...FIRST_REVISION,
    }),
    ...change,
    target: percent,
    // A calendar window keeps its zone, so a colleague in another zone who changes the target doesn't move the start of the month.
    zone: before && isCalendar(before.window) ? before.zone : zone,
    setBy: person,
    since: now.epochMilliseconds,
    ...(stored && nextRevisionColumns(stored, SLO_COLUMNS)),
  }
}

/** An SLO after and before it was saved. `before` is undefined for a new SLO. */
interface Saved {
  readonly row: SloRow
  readonly before: SloRow | undefined
}

/** Changes an SLO of the asker's channel, or saves a new one if the change has a target. */
export async function saveSlo(name: string, change: SloChange, context: Context): Promise<Saved> {
  const { zone } = await clockOf({ ...context, thread: {} })
  return withStore(context, (store) =>
    untilWritten(async () => {
      const stored = (await loadChannelSlos(store, context.asker)).find(({ key }) => key === nameKey(name))
      const row = nextRevision(stored, name, change, context.asker, zone)
      return (await store.slos.put(row)) ? { row, before: stored?.removed === 0 ? stored : undefined } : undefined
    }),
  )
}

/** Says that another channel shares an SLO of the same name. Empty if none does. */
export async function hiddenSloText({ key, name, place }: SloRow, context: Context): Promise<string> {
  const { asker } = context
  if (place !== placeOf(asker)) return ''
  const all = await loadSlos(context)
  const other = all.find(({ plainKey }) => plainKey === key)
  if (!other) return ''
  return ` Another channel shares an SLO called ${name} too, but here I use this channel's own, and call theirs ${other.name}.`
}

/** Tells the channel of a change, with an Undo and maybe one more button. */
export function savedReply({ row, before }: Saved, headline: Block, context: Context, more?: Button): Reply {
  const { name, removed, revision } = row
  const undo = sloCall('undo', { name, revision: String(revision) })
  return {
    public: true,
    thread: {
      ...threadAboutSlo(removed ? undefined : row, sloCall(removed ? 'forget' : 'set', { name })),
      undo,
      // A review that isn't logged is only found through its thread.
      ...(removed === 1 && !context.thread.subject?.review && { subject: undefined }),
    },
    blocks: [headline, ...buttons([context.button('Undo', undo), more])],
    answer: buildSloAnswer(row, removed ? 'removed' : before ? 'changed' : 'new', context.asker.now),
  }
}

/** Says whether the budget is counted in events or in time. Empty if the budget was and still is counted in time. */
export function unitText({ traffic, indicator }: SloRow, before: SloRow | undefined): string {
  if (!traffic) return before?.traffic ? ' I count its budget in time again.' : ''
  const unit = indicator ? 'but it goes by Prometheus while it is connected' : 'so I count its budget in events'
  return ` It has ${trafficText(traffic)}, ${unit}.`
}

const savedHere = async (name: string, context: Context): Promise<SloRow | undefined> =>
  (await loadSlos(context)).find(({ key, place }) => key === nameKey(name) && place === placeOf(context.asker))

/** The objective that a call would save, and the question whether to save it. */
async function proposedObjective(given: string, goal: Target, over: string | undefined, context: Context, raw: Raw) {
  const name = readName(given)
  refuseLimits(name, raw)
  const saved = await savedHere(name, context)
  const window = over === undefined ? (saved?.window ?? '30d') : readWindow(over)
  const objective = { name, target: targetToPercent(goal), window }
  const replaced = saved ? ` That replaces ${promiseText(saved)}.` : ''
  const since = await firstDayText(raw.from, context)
  return { objective, question: `Should I remember that ${name} is ${promiseText(objective)}${since}?${replaced}` }
}

const changesMoreThanTarget = ({ window, shared, traffic }: Raw): boolean => Boolean(window || shared || traffic)

const TARGET = needed(target, 'Its target, such as 99.9', "What's your SLO?")

/** The target of the saved SLO, for a call that only changes something else. Throws a Refusal that asks for one otherwise. */
async function savedTarget(name: string, context: Context, raw: Raw): Promise<Target> {
  const saved = changesMoreThanTarget(raw) ? await savedHere(name, context) : undefined
  return readArgs({ target: TARGET }, saved ? { target: `${saved.target}%` } : {}, context, SET_EXAMPLE).target
}

/** Throws a Refusal that asks which is meant if the name is one that an SLO had before. */
async function askIfRenamed(name: string, raw: Raw, context: Context): Promise<void> {
  const slo = findName(name, await loadSlos(context))
  if (slo?.place !== placeOf(context.asker) || !formerKeysOf(slo).includes(nameKey(name))) return
  const question = `${name} is now called ${slo.name}. Do you mean that, or a new SLO? Pipelines that still ask for ${name} would get the new one.`
  throw new Refusal('which', question, SET_EXAMPLE).offering([
    { label: `Change ${slo.name}`, call: sloCall('set', { ...raw, name: slo.name }) },
    { label: 'Save a new SLO', call: sloCall('set', { ...raw, new: 'yes' }) },
  ])
}

/** Saves a target for a later day. Undefined if that day is today, which makes it a change like any other. */
async function scheduleTarget(name: string, target: string, raw: Raw, context: Context): Promise<Reply | undefined> {
  const slo = await savedHere(name, context)
  const clock = await clockOf(context)
  const day = readFirstDay(raw.from ?? '', clock)
  if (day.equals(todayOf(clock))) return undefined
  if (
    !slo ||
    changesMoreThanTarget({ ...raw, window: raw.window && readWindow(raw.window) !== slo.window ? raw.window : '' })
  )
    throw new Refusal(
      'bad-when',
      "Only a saved SLO's target can begin on a later day, so I've changed nothing.",
      `/slo set ${name} ${target}`,
    )
  const since = day.toZonedDateTime(isCalendar(slo.window) ? slo.zone : clock.zone).epochMilliseconds
  const saved = await saveSlo(
    name,
    { scheduled: target === slo.target ? null : JSON.stringify({ target, since }) },
    context,
  )
  return savedReply(
    saved,
    text(bold(slo.name), ` stays at ${promiseText(slo)} for now.`, scheduledText(saved.row, saved.before)),
    context,
  )
}

async function savedHeadline({ row, before }: Saved, context: Context): Promise<Block> {
  return text(
    before ? 'Changed: ' : 'Saved: ',
    bold(row.name),
    ` is ${promiseText(row)}${row.shared > 0 ? ', and other channels can read it, with the notes of its incidents' : ''}.`,
    row.shared === OPEN ? " They can log and correct incidents too, and I'll post each change here." : '',
    unitText(row, before),
    scheduledText(row),
    before ? '' : await hiddenSloText(row, context),
  )
}

export const set = subcommand({
  about: 'Save an SLO for this channel',
  traits: { savesSlo: true },
  forModel: 'proposal',
  changes: true,
  stakes: 'corrects',
  options: {
    name: needed(sloName, 'What the SLO is for, such as checkout', "What's the SLO for?"),
    target: optional(
      { ...target, answer: targetAnswer },
      'Its target, such as 99.9. A saved SLO keeps its own by default',
    ),
    window: optional(overKind, 'Such as 30d, or "calendar month"; 30 days by default'),
    shared: { ...optional(sharing, 'Let other channels read it, or log on it too'), needsPress: true },
    traffic: optional(usualTraffic, 'To count events: 2M a day'),
    from: optional(firstDay, 'The day on which a new target begins'),
    new: { ...optional(yesOrNo, "Whether a renamed SLO's old name is for a new one"), needsPress: true },
  },
  example: SET_EXAMPLE,
  lacks: (raw) => (raw.target || changesMoreThanTarget(raw) ? [] : ['target']),
  async effect({ name, target: goal, window, shared, traffic }, context, raw): Promise<Effect> {
    const { question } = await proposedObjective(
      name,
      goal ?? (await savedTarget(name, context, raw)),
      window,
      context,
      raw,
    )
    const sharing = shared === undefined ? '' : ` Other channels ${shared ? 'will' : "won't"} see it.`
    return {
      question: question + sharing,
      ...((raw.from !== undefined || traffic !== undefined || shared === OPEN) && { isSummary: true }),
    }
  },
  async overwrites({ name }, context): Promise<Overwrite | undefined> {
    const saved = await savedHere(readName(name), context)
    return saved && { values: [saved.key, saved.revision] }
  },
  async run(
    { name: given, target: newTarget, window: over, shared, traffic, from, new: isNew },
    context,
    raw,
  ): Promise<Reply> {
    if (isNew !== 'yes') await askIfRenamed(given, raw, context)
    const goal = newTarget ?? (await savedTarget(given, context, raw))
    const name = readName(given)
    refuseLimits(name, raw)
    if (targetToPercent(goal) === '100')
      throw new Refusal(
        'bad-target',
        '100% leaves no error budget to keep track of. Which target do you mean?',
        SET_EXAMPLE,
        ['99.9', '99.99'],
        'target',
      )
    const later = from && (await scheduleTarget(name, targetToPercent(goal), raw, context))
    if (later) return later
    const window = over === undefined ? undefined : readWindow(over)
    const saved = await saveSlo(
      name,
      {
        target: targetToPercent(goal),
        ...(window && { window }),
        ...(shared !== undefined && { shared }),
        ...(traffic !== undefined && { traffic: traffic || null }),
      },
      context,
    )
    const { row } = saved
    const calendar =
      window === '30d' && /month/i.test(over ?? '')
        ? context.button('Calendar month', sloCall('set', { name, target: row.target, window: 'calendar month' }))
        : undefined

    return savedReply(saved, await savedHeadline(saved, context), context, calendar)
  },
})

export function buildSloAnswer(
  row: Pick<SloRow, 'name' | 'target' | 'window' | 'zone' | 'shared' | 'indicator' | 'traffic'>,
  saved: z.infer<typeof sloAnswer>['saved'],
  now: Temporal.Instant,
): Reply['answer'] {
  const { from, to, kind } = periodAt(row, now)
  return {
    type: 'slo',
    name: row.name,
    target: toNumber(targetAsRatio(row.target)),
    targetText: row.target,
    windowSeconds: (to - from) / 1000,
    windowKind: kind,
    ...(row.shared > 0 && { shared: true }),
    ...(row.indicator && { connected: true }),
    ...(row.traffic && { eventsPerDay: toNumber(mul(eventsPerSecond(row.traffic), ratio(86_400))) }),
    saved,
  } as Reply['answer']
}

/** Offers to save an SLO that somebody mentioned without asking to save it. */
export const offer = subcommand({
  about: 'Ask whether an SLO that was told should be remembered',
  hidden: 'plumbing',
  options: {
    name: needed(sloName, 'What the SLO is for'),
    target: needed(target, 'Its target'),
    window: optional(overKind, 'Its window'),
  },
  async run({ name: given, target: goal, window: over }, context, raw): Promise<Reply> {
    const { objective, question } = await proposedObjective(given, goal, over, context, raw)
    const { now, zone } = await clockOf(context)
    const label = `Save ${objective.name}: ${over === 'month' ? `${objective.target}% a month` : promiseText(objective)}`
    return {
      blocks: [text(question), ...buttons([context.button(label, sloCall('set', raw))])],
      answer: buildSloAnswer({ ...objective, zone, shared: 0 }, 'asked', now),
      awaits: { kind: 'confirm', call: sloCall('set', raw) },
      // Until the SLO is saved, the thread's calculations use the proposed target and window.
      thread: {
        about: sloCall('offer', raw),
        question: {
          wanted: 'budget',
          facts: {
            ...threadAboutSlo(objective, sloCall('offer')).question?.facts,
            ...(context.thread.subject?.told[0] && { outages: context.thread.subject.told }),
          },
        },
      },
    }
  },
})

/** Stands for an SLO's incidents and their lines as they are now. Empty if it has none. */
export const loggedWork = (slo: SloRow, context: Context): Promise<number[]> =>
  withStore(context, ({ reviews }) => reviews.checksums(slo, { slo: slo.id }))

export const WITH_INCIDENTS = ' Its incidents and their reviews went with it.'

export const forget = subcommand({
  about: 'Forget an SLO',
  changes: true,
  options: { name: optional(sloName, 'Which SLO') },
  example: '/slo forget checkout',
  async effect({ name }, context): Promise<Effect | undefined> {
    const slo = await sloMeant(name, context)
    return {
      question: `Should I forget the SLO of ${slo.name}?`,
      call: sloCall('forget', { name: slo.name }),
      removes: true,
    }
  },
  async overwrites({ name }, context): Promise<Overwrite> {
    const slo = await sloMeant(name, context)
    return { values: [slo.key, slo.revision, ...(await loggedWork(slo, context))] }
  },
  async run({ name }, context) {
    const slo = requireChannelSlo(await sloMeant(name, context), context.asker)
    const { workspace, place, id } = slo
    await withStore(context, ({ reviews }) => asUpkeep(() => reviews.handOver({ workspace, place, slo: id })))
    const along = (await loggedWork(slo, context)).length > 0 ? WITH_INCIDENTS : ''
    const headline = text(
      'Forgotten: ',
      bold(slo.name),
      ` (${promiseText(slo)}).${along}${correctedNameText(name, slo)}`,
    )
    return savedReply(await saveSlo(slo.name, { removed: 1 }, context), headline, context)
  },
})
