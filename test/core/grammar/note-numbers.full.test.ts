// A number on a typed line that may be a value or a part of the note is asked about, and a bare severity is the severity.

import { expect, test } from 'vitest'
import { played } from '../../support/channel.ts'

const LOG = '/slo set api 99.9 30d || /slo log api'

test.each([
  ['20m 95% disk full', '95% were hit', 19, 20],
  ['20m 30pc errors', '30% were hit', 6, 20],
  ['25m 12pc errors', '12% were hit', 3, 25],
  ['20m 30pc packet loss', '30% were hit', 6, 20],
  ['10m each x3', '3 × 10m', 30, 10],
  ['10m flapped 3 times', '3 × 10m', 30, 10],
  ['1h minus 10m', '50m in all', 50, 60],
  ['20m db failover 14:00-14:30', 'It was 14:00-14:30', 30, 20],
  ['14:00-14:30 db down until 15:00', 'It ended at 15:00', 60, 30],
  ['20m at 1430', 'From 14:30', 20, 20],
])('%s logs nothing until somebody picks a reading', async (values, label, asValue, asNote) => {
  const spentAfter = async (button?: string) => (await played(`${LOG} ${values}`, button)).chat.spent('api')
  expect([await spentAfter(), await spentAfter(label), await spentAfter('Part of the note')]).toEqual([
    0,
    asValue,
    asNote,
  ])
})

test.each([
  '20m: 95% disk full',
  '20m: retried x3',
  '20m on the 3rd db failover',
  '20m 10-12 pods died',
  '20m 2PC stalled',
  '20m disk at 95%',
  '20m db saw 3x traffic',
  '20m job ran for 3 hours',
])('%s is logged at once', async (values) => {
  expect(await (await played(`${LOG} ${values}`)).chat.spent('api')).toBe(20)
})

test.each([
  ['/budget 99.9 30d 20m 95% disk full', '20m', { spentSeconds: 1200 }],
  ['/availability 20m cpu 95% in 30d', '20m', { downSeconds: 1200 }],
  ['/calc rto detect 5m dcide 10m rto 30m', 'Ignore “dcide”', { totalSeconds: 900 }],
])('%s asks too', async (line, label, answer) => {
  expect((await played(line, label)).reply.answer).toMatchObject(answer)
})

test("a time of day doesn't turn a question about paging into a budget", async () => {
  expect((await played('/budget 99.9 would 5% errors at 14:00 for 10m page')).reply.answer.type).toBe('refusal')
})

test.each([
  ['20m sev2 INC-4312', true],
  ['SEV-2 20m: db', true],
  ['20m db failover, sev 2', true],
  ['20m || /slo edit last sev2', true],
  ['20m sev2 95% disk full || Part of the note', true],
  ['20m not a sev2', false],
  ['20m: sev2 alerts were muted', false],
])('%s has a severity: %s', async (values, isRated) => {
  const { reply } = await played(`${LOG} ${values} || /slo incidents sev2`)
  expect(reply.text).toContain(isRated ? '1 incident logged with severity SEV2' : '1 has no severity')
})

test.each([
  ['20m 3rd party dns', 'Tue 3 Nov', '3rd party dns'],
  ['20m 2nd replica died', 'Mon 2 Nov', '2nd replica died'],
  ['20m 16-11 db', 'Mon 16 Nov', '16-11 db'],
])('%s may name a day, or start its note', async (values, day, note) => {
  expect((await played(`${LOG} ${values}`, day)).reply.text).toContain(day.slice(4))
  expect((await played(`${LOG} ${values}`, 'Part of the note')).reply.answer).toMatchObject({ note })
})

test.each(['10m 20m in 30d', '10m, 20m over the last 2 weeks'])(
  "the period of %s isn't an incident",
  async (list) => {
    const { reply } = await played(`/calc incidents ${list}`, 'Leave it out')
    expect(reply.text).toContain('15 minutes over 2 incidents')
  },
)
