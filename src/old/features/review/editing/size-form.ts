// The fields of **Log…** and **Change** for an outage that a reading only knows roughly. What was stated is filled in, and the rest has to be typed.

import { percentText } from '../../../../assistant/talk/reading/phases.ts'
import { CLOSE_ENOUGH_MS, type ToldPhase } from '../../../../assistant/talk/reading/told-phase.ts'
import type { Clock } from '../../../../core/read/values.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { compact, type Field } from '../../../../core/reply.ts'
import { capitalized } from '../../../../format/text.ts'
import { readInstant } from '../../../../incidents/instants.ts'
import type { Ms } from '../../../../store/schema.ts'
import { readImpact } from '../../../../values/outage/options.ts'
import { DAY_MS, dateTimeText } from '../../../../values/time.ts'
import { timeText } from '../../../../values/time-text.ts'
import type { Outage } from '../../../declarations/outage.ts'
import { checkTime } from '../../slo/incident-time.ts'
import type { SizedIncident } from '../../slo/size.ts'
import { shareRangeText } from '../../slo/size-text.ts'

type Values = Partial<Record<'start' | 'end' | 'share' | 'phases', string | undefined>>

/** Each value of a phase that is known well enough to be logged. */
function knownValues({ began, earliest, from, lastSign, to, percent, isEstimate }: ToldPhase, zone: string): Values {
  const startSpread = began ? began[1] - began[0] : 0
  const timeIfClose = (first: Ms | undefined, last: Ms | null | undefined): string | undefined =>
    last && last - (first ?? last) + startSpread <= CLOSE_ENOUGH_MS ? dateTimeText(last, zone) : undefined
  return {
    start: timeIfClose(earliest, from),
    end: timeIfClose(lastSign, to),
    share: percent === undefined || isEstimate ? undefined : percentText(percent),
  }
}

function hintsFor(phase: ToldPhase, clock: Clock): Values {
  const [earliest, from] = phase.began ?? [phase.earliest, phase.from]
  const { lastSign, to } = phase
  function timeHint(first: Ms | undefined, last: Ms | null | undefined): string {
    if (!first) return 'Such as 14:02'
    return last ? `Between ${timeText(first, clock)} and ${timeText(last, clock)}` : `After ${timeText(first, clock)}`
  }
  const share = phase.shares || phase.percent ? capitalized(shareRangeText([phase])) : 'Such as 30%'
  return { start: timeHint(earliest, from), end: timeHint(lastSign, phase.began ? undefined : to), share }
}

const LABELS = {
  start: 'When did it begin?',
  end: 'When did it end?',
  share: 'What share of requests failed?',
} as const

/** A form may only have five fields, so several phases share one. */
export function sizeFields(phases: readonly ToldPhase[], clock: Clock): Field[] {
  const [only, other] = phases
  if (only && !other) {
    const values = knownValues(only, clock.zone)
    const hints = hintsFor(only, clock)
    return (['start', 'end', 'share'] as const).map((name) => ({
      name,
      label: LABELS[name],
      value: values[name] ?? '',
      placeholder: hints[name] ?? '',
    }))
  }
  const lines = phases.map((phase) => {
    const { start = '?', end = '?', share = '?' } = knownValues(phase, clock.zone)
    return `${start} to ${end} at ${share}`
  })
  return [{ name: 'phases', label: 'Its phases. Replace each “?”', value: lines.join(';\n'), long: true }]
}

/** @param near a time without a day is put as near to this as it can be */
function readPhase({ start, end, share }: Values, near: Ms, clock: Clock, field?: string): Outage {
  function required(value: string | undefined, name: keyof typeof LABELS): string {
    if (value && !value.includes('?')) return value.trim()
    throw new Refusal('bad-when', `I can't log it yet. ${LABELS[name]}`, '/slo incidents', [], field ?? name)
  }
  const from = readInstant(required(start, 'start'), field ?? 'start', near, clock)
  // The nearest time to half a day later is the next one after the start.
  const to = readInstant(required(end, 'end'), field ?? 'end', from + DAY_MS / 2, clock)
  checkTime({ startsAt: from, endsAt: to, clocked: 1, planned: 0 }, clock.now.epochMilliseconds)
  const given = required(share, 'share')
  return { from, seconds: (to - from) / 1000, percent: 100, ...readImpact(Number(given) ? `${given}%` : given, clock) }
}

/** The phases that the form was sent with. Throws a Refusal if a value is missing or can't be read. */
export function readSizeFields(values: Values, outage: SizedIncident, clock: Clock): Outage[] {
  const near = (outage.size.most.startsAt + outage.startsAt) / 2
  if (values.phases === undefined) return [readPhase(values, near, clock)]
  return compact(values.phases.split(/[;\n]/).map((each) => each.trim())).map((line, at) => {
    // People also type a phase as in commands: 14:02-14:49 30%
    const [times = '', share] = line.split(line.includes(' at ') ? ' at ' : / (?=[\d.]+%$)/)
    const [start, end] = times.split(times.includes(' to ') ? ' to ' : /(?<=:\d\d) ?[-–]/)
    const phase = readPhase({ start, end, share }, outage.size.phases[at]?.from ?? near, clock, 'phases')
    return at === 0 ? phase : { ...phase, continues: true }
  })
}
