// Asks whether a statement is about an outage, if only the learned weights think so. It would otherwise become a sum, or get no reply.

import { sloCall } from '../../core/call.ts'
import { Refusal, unlessRefused } from '../../core/refusal.ts'
import { dayOf, todayOf } from '../../values/day.ts'
import { printImpact } from '../../values/outage/print.ts'
import { hasTime, isShare, valuesIn } from '../../values/values.ts'
import { surelyMeans } from '../models/review.ts'
import type { Scene } from './scene.ts'

const MOST_SLOS = 3

const mayBePartOfReport = (stated: string): boolean =>
  valuesIn(stated).some((value) => isShare(value) || ['day', 'time', 'range'].includes(value.kind)) &&
  surelyMeans(stated, 'outage', 'start', 'end', 'share')

export function reportQuestion({ stated, asked, review, named, report, turn }: Scene): Refusal | undefined {
  const { question, calculation, about } = turn.context.thread
  const slos = named.length > 0 ? named : turn.slos.filter(({ place }) => place === turn.viewer.place)
  // After a sum or a question about a budget, a bare value goes on from that.
  const mayGoOn = question || calculation || (about && !hasTime(stated))
  if (review || asked !== '' || mayGoOn || slos.length === 0) return undefined
  if (!mayBePartOfReport(stated)) return undefined
  const said = valuesIn(stated).find(({ kind }) => kind === 'day')
  const day = (said && unlessRefused(() => dayOf(said.text, turn.clock))) || todayOf(turn.clock)
  if (Temporal.PlainDate.compare(day, todayOf(turn.clock)) > 0) return undefined
  const { percent } = report.change
  const share = percent === undefined || report.when ? undefined : printImpact({ percent })
  const choices = slos.slice(0, MOST_SLOS).map(({ name }) => ({
    label: slos.length === 1 ? 'Yes' : name,
    call: sloCall('tell', { name, when: report.when || day.toString(), share }),
  }))
  const ask =
    slos.length === 1 ? `Was that an outage of ${slos[0]?.name}?` : 'If that was an outage, which SLO did it hit?'
  return new Refusal(slos.length === 1 ? 'confirm' : 'guess', `I haven't saved anything. ${ask}`).offering(choices)
}
