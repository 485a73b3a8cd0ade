// Says what a saved SLO's figure doesn't cover of its question, since the plain figure would pass for the answer.

import { sloCall } from '../../../core/call.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { qualifiedPeriodIn } from '../../../values/period-part.ts'
import { findName } from '../../../values/slo-names.ts'
import { spanIn } from '../../../values/span-in-sentence.ts'
import { splitPeriods } from '../../../values/split-periods.ts'
import type { Scene } from '../../message.ts'
import { askedHours } from './asked-hours.ts'
import { changesCount, conditionIn, WHAT_COUNTS } from './conditions.ts'
import { otherSubjectIn } from './other-subject.ts'
import { withoutTriedSum } from './tried-sum.ts'

const withReading = (read: Candidate, reading: string): Candidate => ({
  ...read,
  readings: [...(read.readings ?? []), reading],
})

function withOthersNamed(read: Candidate, { names }: Message, { slos }: Scene): Candidate {
  const covered = findName(read.call.raw.name ?? '', slos)?.name
  const others = [...new Set(names.flatMap((name) => findName(name, slos)?.name ?? []))].filter((it) => it !== covered)
  if (!covered || others.length === 0 || read.call.raw.about) return read
  return withReading(read, `That's only for ${covered}, and not for ${listText(others)}.`)
}

/** Only the whole of "before April" or "the first week of March" is the period, and beside another period it's a question. */
function withWholePeriod(read: Candidate, { masked }: Message): Candidate {
  const { call } = read
  const whole = qualifiedPeriodIn(masked) && spanIn(masked)
  if (!whole || call.raw.period === undefined || call.raw.versus || call.raw.compare) return read
  const periods = splitPeriods(masked).periods.map(({ period }) => period)
  if (periods.length === 1) return { ...read, call: { ...call, raw: { ...call.raw, period: whole.period } } }
  const question = 'Which days do you mean? Give me the first and the last, such as 1 Nov to 10 Nov.'
  return questionCandidate(new Refusal('bad-window', question, '/slo', periods, 'period').offering([], { call }))
}

function withOwnSubject(read: Candidate, message: Message, scene: Scene): Candidate {
  const { call } = read
  const other = ['show', 'measure'].includes(call.form) && otherSubjectIn(message, scene)
  if (!other || call.raw.name?.toLowerCase() === other.toLowerCase()) return read
  const question = `I have no figures for ${quoted(other)}, only for the SLOs and incidents on my record.`
  return questionCandidate(new Refusal('which', question, '/slo').offering([{ label: 'Show those', call }], { call }))
}

export function withChecks(read: Candidate, message: Message, scene: Scene): Candidate {
  return [withWholePeriod, withOwnSubject, withConditions, withoutTriedSum].reduce(
    (last, check) => (last.ask || last.call.command !== 'slo' ? last : check(last, message, scene)),
    read,
  )
}

function withConditions(read: Candidate, message: Message, scene: Scene): Candidate {
  const hours = askedHours(message)
  // The hours that a question is about would otherwise be tried as an outage.
  const call = hours && read.call.form === 'what-if' ? sloCall('show', { name: read.call.raw.name }) : read.call
  const condition = conditionIn(message) ?? hours
  // A verdict is what the gate goes by whatever the condition, so it's given at once.
  if (condition && ['deploy', 'needs-freeze'].includes(call.form) && changesCount(condition))
    return withReading(read, `I haven't applied ${quoted(condition)}. The budget ${WHAT_COUNTS}`)
  if (!condition || call.form !== 'show' || call.raw.without) return withOthersNamed(read, message, scene)
  const question = `I can't apply ${quoted(condition)} to that figure. It ${WHAT_COUNTS}`
  const choices = [{ label: 'Show it anyway', call }]
  return questionCandidate(new Refusal('which', question, '/slo').offering(choices, { call }))
}
