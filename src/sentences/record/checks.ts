// Says what a saved SLO's figure doesn't cover of its question, since the plain figure would pass for the answer.

import { sloCall } from '../../core/call.ts'
import type { Message } from '../../core/read/message.ts'
import { quoted, Refusal } from '../../core/refusal.ts'
import { type Candidate, questionCandidate } from '../../core/typed/candidate.ts'
import { listText } from '../../format/text.ts'
import { findName } from '../../values/slo-names.ts'
import type { Scene } from '../message.ts'
import { askedHours } from './asked-hours.ts'
import { changesCount, conditionIn, WHAT_COUNTS } from './conditions.ts'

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

export function withConditions(read: Candidate, message: Message, scene: Scene): Candidate {
  if (read.ask || read.call.command !== 'slo') return read
  const hours = askedHours(message)
  // The hours that a question is about would otherwise be tried as an outage.
  const call = hours && read.call.form === 'what-if' ? sloCall('show', { name: read.call.raw.name }) : read.call
  const condition = conditionIn(message) ?? hours
  // A verdict is what the gate goes by whatever the condition, so it's given at once.
  if (condition && ['deploy', 'freeze'].includes(call.form) && changesCount(condition))
    return withReading(read, `I haven't applied ${quoted(condition)}. The budget ${WHAT_COUNTS}`)
  if (!condition || call.form !== 'show' || call.raw.without) return withOthersNamed(read, message, scene)
  const question = `I can't apply ${quoted(condition)} to that figure. It ${WHAT_COUNTS}`
  const choices = [{ label: 'Show it anyway', call }]
  return questionCandidate(new Refusal('which', question, '/slo').offering(choices, { call }))
}
