// Writes an incident's SLO, times and impact as a form shows them, so that they can be read back.

import { crc32 } from 'node:zlib'
import { clean } from '../../../lib/format/text.ts'
import { mul, ratio, toNumber } from '../../../lib/math/rational.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import type { Impact, Incident, Phase } from '../../../store/record.ts'
import { printPhase } from '../../../values/outage/phases.ts'
import { printChange, printImpact } from '../../../values/outage/print.ts'
import { localOf } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { serviceOf } from '../../record/describe.ts'
import type { Reader } from '../../record/reader.ts'
import { hasTimes, impactRatio, isOpen } from '../../record/size.ts'

export interface Values {
  readonly name?: string | undefined
  readonly when?: string | undefined
  readonly share?: string | undefined
}

function impactValue(impact: Impact | null): string {
  if (!impact) return ''
  return (
    printImpact(omitUndefined({ percent: toNumber(mul(impactRatio(impact.value), ratio(100))), of: impact.of })) ?? ''
  )
}

function timeValue(phase: Phase, { zone, isAssumed }: Clock): string {
  if (phase.kind === 'untimed')
    return printChange({ day: localOf(phase.day, zone).toPlainDate().toString(), seconds: (phase.length ?? 0) / 1000 })
  const length = isOpen(phase) ? { seconds: 0, running: true as const } : { seconds: (phase.end - phase.start) / 1000 }
  return printPhase({ from: phase.start, ...length }, zone, isAssumed ? ' UTC' : '')
}

export function valuesOf(incident: Incident, reader: Reader): Values {
  const times = incident.phases.map((phase) => timeValue(phase, reader.clock))
  const impacts = incident.phases.map(({ share }) => impactValue(share))
  const hasOneImpact = new Set(impacts).size === 1
  const phases = hasOneImpact ? times : times.map((time, at) => `${time} ${impacts[at]}`.trim())
  return {
    name: serviceOf(incident, reader),
    // Sending the form would turn a last sign of trouble into an end.
    when: hasTimes(incident, reader.now) ? phases.join('; ') : '',
    share: hasOneImpact ? impacts[0] : '',
  }
}

export const hasUnknownImpact = ({ phases }: Incident): boolean => phases.some(({ share }) => share === null)

/** Stands for a text that a form has shown. What was left alone mustn't undo what somebody else has changed meanwhile. */
export const checksum = (value = ''): string => crc32(clean(value).trim()).toString(36)
