// Goes on with a sum that was tried on a saved SLO. The reader of follow-ups changes its numbers, and the record still counts.

import { isDeepStrictEqual } from 'node:util'
import { budgetCall, type Call, sloCall } from '../../../core/call.ts'
import { type Candidate, orQuestionBack, questionCandidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Question } from '../../../core/question.ts'
import { offersOf } from '../../../core/refusals.ts'
import { offer } from '../../../features/budgets/typed/offers.ts'
import { windowAsTyped } from '../../../features/slos/objective.ts'
import type { SloRow } from '../../../store/schema.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Scene } from '../../message.ts'
import { questionOf } from '../../sum-facts/recall.ts'
import { readFollowUp } from '../intents/in-thread.ts'

interface TriedSum {
  readonly slo: SloRow
  readonly question: Question
}

/** The thread's last answer, if it only tried further outages. */
function triedSum({ thread: { about, answered }, review, slos, clock }: Scene): TriedSum | undefined {
  if (review || answered !== 'error-budget' || about?.form !== 'what-if') return undefined
  const { name, another: outages, target, period, deploy: _, ...others } = about.raw
  const slo = name === undefined && slos.length === 1 ? slos[0] : findName(name ?? '', slos)
  if (!slo || !outages || Object.keys(others).length > 0) return undefined
  const sum = budgetCall('left', { target: target ?? slo.target, window: period ?? windowAsTyped(slo), outages })
  const question = questionOf(sum, clock)
  return question && { slo, question }
}

/** Undefined for a sum that a what-if has no options for. */
function asWhatIf({ form, raw }: Call, slo: SloRow): Call | undefined {
  const { outages: another, target = slo.target, window = windowAsTyped(slo), ...others } = raw
  if (!['left', 'observed'].includes(form) || !another || Object.keys(others).length > 0) return undefined
  return sloCall('what-if', {
    name: slo.name,
    another,
    target: Number.parseFloat(target) === Number(slo.target) ? undefined : target,
    period: window === windowAsTyped(slo) ? undefined : window,
  })
}

/** Undefined unless the message changes one of the sum's numbers. */
export async function followUpOnTriedSum(message: Message, scene: Scene): Promise<Candidate | undefined> {
  const { values, names, unquotedText } = message
  const tried = values.length > 0 ? triedSum(scene) : undefined
  if (!tried || names.some((name) => findName(name, [tried.slo]) === undefined)) return undefined
  const { slo, question: before } = tried
  const read = await orQuestionBack(() => readFollowUp(unquotedText, scene.clock, before))
  if (read?.ask) {
    const choices = offersOf(read.ask).choices.flatMap(({ label, call }) => {
      const whatIf = call.form === 'left' && asWhatIf(call, slo)
      return whatIf ? { label, call: whatIf } : []
    })
    return choices.length > 0 ? { ...questionCandidate(offer(choices)), isCertain: true } : undefined
  }
  const after = read?.next?.question
  const call = after && !isDeepStrictEqual(after.facts, before.facts) && asWhatIf(read.call, slo)
  if (!call) return undefined
  const isMore = (after.facts.outages?.length ?? 0) > (before.facts.outages?.length ?? 0)
  const told = isMore && message.mood !== 'hypothetical' && call.raw.another?.split(';').at(-1)?.trim()
  return {
    call,
    isCertain: true,
    ...(told && { also: offerToCount(slo.name, told) }),
  }
}

/** A verdict only goes by the record, and mustn't pass for one on the sum before it. */
export function withoutTriedSum(read: Candidate, _: Message, scene: Scene): Candidate {
  if (!['deploy', 'needs-freeze'].includes(read.call.form) || !triedSum(scene)) return read
  const tried = sloCall('what-if', { ...scene.thread.about?.raw, deploy: 'yes' })
  return {
    ...read,
    also: { question: "That's without the downtime in your last calculation.", label: 'With it', call: tried },
  }
}

/** For an outage that has happened, but is only tried. */
export const offerToCount = (name: string | undefined, when: string): NonNullable<Candidate['also']> => ({
  question: "I haven't counted that outage.",
  label: 'Count it',
  call: sloCall('tell', { name, when }),
})
