// Reads, words and revises an SLO's definition.

import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { type Asker, placeOf } from '../../core/asker.ts'
import { defined, type Raw, sloCall } from '../../core/call.ts'
import type { Reply } from '../../core/reply.ts'
import { withoutMentions } from '../../lib/format/mentions.ts'
import { mul, ratio, toNumber, toPrecision } from '../../lib/math/rational.ts'
import { quoted, Refusal, unlessRefused } from '../../lib/refusal.ts'
import { words } from '../../lib/search/words.ts'
import { FIRST_REVISION, nextRevisionColumns } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { daysInMonths } from '../../values/periods/period.ts'
import { scan } from '../../values/scan/scan.ts'
import { LONGEST_NAME, nameKey } from '../../values/slo-names.ts'
import type { Target } from '../../values/target.ts'
import { SET_EXAMPLE } from './choose.ts'
import { keepsZone } from './hours/change.ts'
import { parseSchedule, weekAt } from './hours/schedule.ts'
import { eventsPerSecond, isCalendar, periodAt, targetAsRatio, windowDays } from './objective.ts'

export const sloAnswer = z.strictObject({
  type: z.literal('slo'),
  name: z.string(),
  service: z.string().optional(),
  target: z.number(),
  targetText: z.string(),
  windowSeconds: z.number(),
  windowKind: z.enum(['rolling', 'calendar']),
  shared: z.boolean().optional(),
  connected: z.literal(true).optional(),
  eventsPerDay: z.number().optional(),
  /** As they are today, if it has a schedule. */
  hours: z.string().optional(),
  maintenance: z.string().optional(),
  holidays: z.array(z.string()).optional(),
  zone: z.string().optional(),
  saved: z.enum(['new', 'changed', 'asked', 'removed']),
})

/** A window as it's worded after the target, such as "30 days" or "a calendar month". */
const windowText = (window: string): string =>
  isCalendar(window) ? `a calendar ${window}` : `${window.slice(0, -1)} ${window === '1d' ? 'day' : 'days'}`
export const promiseText = ({ target: percent, window }: Pick<SloRow, 'target' | 'window'>): string =>
  `${percent}% over ${windowText(window)}`

/** Converts a period, which is stored in hours, to the days that an SLO's window uses. */
export const inDays = (period: string): string => period.replace(/^(\d+)h$/, (_, hours) => `${hours / 24}d`)

const DAYS_BY_INITIAL: Readonly<Record<string, number>> = { d: 1, w: 7, y: 365 }

/** Reads a window as it's stored: "30d" for a rolling one, or a unit such as "month" for a calendar one. Throws a Refusal for any other. */
export function readWindow(typed: string): string {
  const lower = typed
    .toLowerCase()
    .replace(/\brolling\b/, '')
    .trim()
  const calendar = /^(?:a |per |each |every |the )?(?:calendar[ -]|this )?(week|month|quarter|year)(?:ly)?$/.exec(
    lower,
  )
  if (calendar?.[1] && /calendar|this/.test(lower)) return calendar[1]
  if (calendar?.[1]) return `${windowDays(calendar[1])}d`
  const [, count = '', unit = ''] = /^(\d+)\s?(d|days?|w|weeks?|months?|y|years?)$/.exec(lower) ?? []
  const days = unit.startsWith('m')
    ? daysInMonths(Number(count))
    : Number(count) * (DAYS_BY_INITIAL[unit.charAt(0)] ?? 1)
  if (days >= 1 && days <= 400) return `${days}d`
  throw new Refusal(
    'bad-window',
    `I can't measure an SLO over ${quoted(typed)}. Say 30d, 28d, or "calendar month".`,
    SET_EXAMPLE,
    ['30d', '28d', 'calendar month'],
    'window',
  )
}

/** The window that a text begins with, such as "28d", "28 days" or "calendar month". */
export function leadingWindow(text: string): string | undefined {
  const [first = '', second = ''] = text.split(' ', 2)
  if (!/^\d/.test(first) && first.toLowerCase() !== 'calendar') return undefined
  return [first, `${first} ${second}`].find((each) => unlessRefused(() => readWindow(each)))
}

/** Finds a window anywhere in a text, such as the "28 days" of "errors over 28 days". */
export function windowIn(text: string): string | undefined {
  const all = words(text)
  return all.flatMap((_, at) => leadingWindow(all.slice(at, at + 2).join(' ')) ?? [])[0]
}

/** A threshold such as "under 300ms", which makes an SLO one of latency. */
export function latencyIn(text: string): string | undefined {
  const limit = scan(text).find(({ kind, value }) => kind === 'length' && value < 60)
  if (!limit) return undefined
  const before = text.slice(0, limit.from).trimEnd()
  const word = ['under', 'below', 'within', 'faster than', '<', '<='].find((each) =>
    before.toLowerCase().endsWith(each),
  )
  return word && text.slice(before.length - word.length, limit.to)
}

/** Says what can be done for a latency SLO, and offers to save its target. */
export function latencyRefusal(name: string, raw: Raw, latency: string): Refusal {
  const rest = (raw.window ?? '').replace(latency, '')
  const window = scan(rest).find(({ kind }) => kind === 'length' || kind === 'period')?.text ?? '30d'
  return new Refusal(
    'bad-window',
    `I can track that as a share of requests, but I don't keep the threshold ${quoted(latency)}, so I haven't saved ${name} yet. Connect it to a Prometheus histogram and I count the slow requests, or log slow spells as incidents, with the percentage that was slow.`,
    SET_EXAMPLE,
  ).offering([{ label: `Save ${name} without it`, call: sloCall('set', { ...raw, name, window }) }])
}

function checkedName(given: string, owner: string): string {
  const name = withoutMentions(given).trim().replace(/\s+/g, ' ')
  if (nameKey(name) === '' || name.length > LONGEST_NAME || !/[\p{L}\p{N}]/u.test(name))
    throw new Refusal('bad-name', `${owner} needs a name of at most ${LONGEST_NAME} characters.`, SET_EXAMPLE)
  return name
}

export const readName = (given: string): string => checkedName(given, 'An SLO')
export const readService = (given: string): string => checkedName(given, 'A service')

/** Such as "orders-latency (service orders)". */
export const nameWithService = ({ name, service }: SloRow): string =>
  service ? `${name} (service ${service})` : name

/** Writes a target in percent without trailing zeros, such as '99.9'. */
export const targetToPercent = ({ ratio: share }: Target): string => toPrecision(ratio(share.n * 100n, share.d), 15)

/** The row to store after a change. `zone` is for a calendar window that is new. Throws a Refusal if its parts don't go together. */
export function nextRevision(
  stored: SloRow | undefined,
  name: string,
  change: SloChange,
  asker: Asker,
  zone: string,
): SloRow {
  const { workspace, person, now } = asker
  const before = stored?.removed === 0 ? stored : undefined
  const percent = change.target ?? before?.target
  if (percent === undefined) throw new Refusal('changed-since', `${name} has just been forgotten.`, '/slo')
  // A forgotten SLO keeps its traffic, without which its incidents' counts of failed events would turn into minutes.
  const { traffic = null, schedule } = { traffic: stored?.traffic, ...before, ...change }
  if (traffic && schedule) {
    const message = `An SLO can't have both a traffic and hours, maintenance or holidays, because I don't know how many events fall into which hours. I've left ${name} as it was.`
    const drop = before?.traffic ? 'traffic=none' : 'hours=none maintenance=none holidays=none'
    throw new Refusal('bad-hours', message, `/slo set ${name} ${drop}`)
  }
  return {
    ...(before ?? {
      workspace,
      place: placeOf(asker),
      id: stored?.id ?? randomBytes(5).toString('hex'),
      key: nameKey(name),
      name,
      window: '30d',
      service: null,
      shared: 0,
      indicator: null,
      traffic,
      scheduled: null,
      schedule: null,
      ...FIRST_REVISION,
    }),
    ...change,
    target: percent,
    zone: change.zone ?? (before && keepsZone(before) ? before.zone : zone),
    setBy: person,
    since: now.epochMilliseconds,
    ...(stored && nextRevisionColumns(stored)),
  }
}

export function buildSloAnswer(
  row: Pick<
    SloRow,
    'name' | 'service' | 'target' | 'window' | 'zone' | 'shared' | 'indicator' | 'traffic' | 'schedule'
  >,
  saved: z.infer<typeof sloAnswer>['saved'],
  now: Temporal.Instant,
): Reply['answer'] {
  const { from, to, kind } = periodAt(row, now)
  const schedule = parseSchedule(row.schedule)
  const { hours, maintenance } = schedule ? weekAt(schedule, now.epochMilliseconds) : {}
  return {
    type: 'slo',
    name: row.name,
    ...(row.service && { service: row.service }),
    target: toNumber(targetAsRatio(row.target)),
    targetText: row.target,
    windowSeconds: (to - from) / 1000,
    windowKind: kind,
    ...(row.shared > 0 && { shared: true }),
    ...(row.indicator && { connected: true }),
    ...(row.traffic && { eventsPerDay: toNumber(mul(eventsPerSecond(row.traffic), ratio(86_400))) }),
    ...(schedule && { ...defined({ hours, maintenance }), holidays: schedule.holidays, zone: schedule.zone }),
    saved,
  } as Reply['answer']
}

export type SloChange = Partial<
  Pick<
    SloRow,
    | 'service'
    | 'target'
    | 'window'
    | 'shared'
    | 'indicator'
    | 'traffic'
    | 'removed'
    | 'scheduled'
    | 'schedule'
    | 'zone'
  >
>
