// A zone is printed as people write it, and that reads back as the same time.

import { expect, test } from 'vitest'
import { zoneLabel } from '../../../../src/lib/format/time-names.ts'
import { readOffset, zoneNamed } from '../../../../src/values/time-zones.ts'
import { FRIDAY } from '../../../support/channel.ts'

const offsetOf = (zone = '') => FRIDAY.now.toZonedDateTimeISO(zone).offset

test.each([
  ['Europe/Berlin', 'Berlin time'],
  ['America/Los_Angeles', 'Pacific time'],
  ['America/Chicago', 'Central time'],
  ['Asia/Calcutta', 'India time'],
  ['Etc/UTC', 'UTC'],
  ['Etc/GMT+7', 'UTC-7'],
  ['+02:00', 'UTC+2'],
  ['+05:30', 'UTC+5:30'],
])('%s is %s', (zone, label) => {
  expect(zoneLabel(zone)).toBe(label)
  expect(offsetOf(readOffset(label) ?? zoneNamed(label))).toBe(offsetOf(zone))
})
