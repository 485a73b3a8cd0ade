// Writes an incident's SLO, times and impact as a form shows them, so that they can be read back.

import { crc32 } from 'node:zlib'
import { clean } from '../../../lib/format/text.ts'
import { mul, ratio, toNumber } from '../../../lib/math/rational.ts'
import { omitUndefined } from '../../../lib/omit-undefined.ts'
import type { Incident, Phase, Share } from '../../../store/record.ts'
import { printPhase } from '../../../values/outage/phases.ts'
import { printChange, printImpact } from '../../../values/outage/print.ts'
import { localOf } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { serviceOf } from '../../record/describe.ts'
import type { Reader } from '../../record/reader.ts'
import { hasTimes, isOpen, shareRatio } from '../../record/size.ts'

export interface Values {
  readonly name?: string | undefined
  readonly when?: string | undefined
  readonly share?: string | undefined
}

function shareValue(share: Share | null): string {
  if (!share) return ''
  return printImpact(omitUndefined({ percent: toNumber(mul(shareRatio(share.value), ratio(100))), of: share.of })) ?? ''
}

function timeValue(phase: Phase, { zone, isAssumed }: Clock): string {
  if (phase.kind === 'untimed')
    return printChange({ day: localOf(phase.day, zone).toPlainDate().toString(), seconds: (phase.length ?? 0) / 1000 })
  const length = isOpen(phase) ? { seconds: 0, running: true as const } : { seconds: (phase.end - phase.start) / 1000 }
  return printPhase({ from: phase.start, ...length }, zone, isAssumed ? ' UTC' : '')
}

export function valuesOf(incident: Incident, reader: Reader): Values {
  const times = incident.phases.map((phase) => timeValue(phase, reader.clock))
  const shares = incident.phases.map(({ share }) => shareValue(share))
  const hasOneShare = new Set(shares).size === 1
  const phases = hasOneShare ? times : times.map((time, at) => `${time} ${shares[at]}`.trim())
  return {
    name: serviceOf(incident, reader),
    // Sending the form would turn a last sign of trouble into an end.
    when: hasTimes(incident, reader.now) ? phases.join('; ') : '',
    share: hasOneShare ? shares[0] : '',
  }
}

export const hasUnknownShare = ({ phases }: Incident): boolean => phases.some(({ share }) => share === null)

/** Stands for a text that a form has shown. What was left alone mustn't undo what somebody else has changed meanwhile. */
export const checksum = (value = ''): string => crc32(clean(value).trim()).toString(36)
