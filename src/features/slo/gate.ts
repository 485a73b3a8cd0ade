// The gate for deploys: whether a pipeline may go on. Nobody reads its small print, so any doubt closes it.

import { z } from 'zod'
import type { Context } from '../../declarations/context.ts'
import { optional } from '../../declarations/option.ts'
import { Refusal } from '../../declarations/refusal.ts'
import { compact, type Reply, text } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { compare, div, mul, ratio, sign, toNumber } from '../../math/rational.ts'
import { plainBlock } from '../../replies/plain-text.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { count } from '../../values/literals.ts'
import { dependsText } from './assumptions.ts'
import { loadStatus } from './budget-status.ts'
import { correctedNameText, placeKey, sloMeant, withStore } from './command-context.ts'
import type { SloStatus } from './ledger.ts'
import { isMeasured, withIncidents } from './measured.ts'
import { gapsText, measuredTrouble, unloggedGaps } from './measured-text.ts'
import { findDecisivePart } from './open-parts.ts'
import { sloName } from './options.ts'
import { balanceInSeconds, secondsAnswer, statusLine } from './status.ts'
import { type UnloggedEffect, unloggedEffect, unloggedText } from './unlogged-budget.ts'
import { loadUnloggedOutages } from './unlogged-reviews.ts'

export const gateAnswer = z.strictObject({
  type: z.literal('gate'),
  allowed: z.boolean(),
  reason: z.enum(['enough', 'budget', 'running', 'unconfirmed']),
  message: z.string(),
  name: z.string(),
  ...secondsAnswer.shape,
  remainingRatio: z.number().nullable(),
  minRatio: z.number().nullable(),
})
type GateAnswer = z.infer<typeof gateAnswer>

const EXAMPLE = '/slo deploy'

/** @param min in percent of the budget. Without it, anything above 0 is enough. */
const hasEnough = ({ left, budget }: SloStatus, min: number | undefined): boolean =>
  min === undefined ? sign(left) > 0 : compare(left, mul(budget, ratio(min, 100))) >= 0

/** Whether the gate would close if every report that nobody has logged were a further outage of this SLO. */
function mayClose(status: SloStatus, effect: UnloggedEffect, min: number | undefined): boolean {
  const { counted, named, assumed, without } = effect
  if (dependsText(without as SloStatus)) return true
  const reported = [...counted, ...named, ...(assumed?.outages ?? [])].map(({ incident }) => incident)
  // One without a length or an end may have cost anything.
  if (reported.some((incident) => !incident?.endsAt)) return true
  const all = [...status.incidents, ...compact(reported)].sort((a, b) => a.startsAt - b.startsAt)
  return reported.length > 0 && !hasEnough(withIncidents(status, all), min)
}

const UNCONFIRMED =
  'Not until somebody confirms or dismisses a reported outage or a correction, in its thread or with `/slo deploy`.'
const UNSETTLED = `Not until you log or confirm what you've told me in the terminal. To drop it, say "start over" there.`

function decide(status: SloStatus, doubt: string | false, min: number | undefined): [GateAnswer['reason'], string] {
  const { name } = status.slo
  const running = status.incidents.find(({ endsAt, planned }) => endsAt === null && !planned)
  if (running) return ['running', `No, #${running.number} on ${name} is still running.`]
  const trouble = isMeasured(status) && measuredTrouble(status)
  if (trouble) return ['running', `No, ${name} ${trouble.verb} ${trouble.what}.`]
  if (!status.met || !hasEnough(status, min))
    return ['budget', min ? `No, less than ${min}% of the budget is left.` : 'No, the budget is spent.']
  if (doubt) return ['unconfirmed', doubt]
  return ['enough', min ? `Yes, at least ${min}% of the budget is left.` : "Yes, there's budget to deploy."]
}

/** A policy is free text, so only the team can say what share it means. */
async function checkNoPolicy(context: Context): Promise<void> {
  const { workspace, place } = placeKey(context.asker)
  const policy = await withStore(context, ({ slos }) => slos.policy(workspace, place))
  if (policy === undefined) return
  const message = `Add min, the percentage of the budget that has to be left, because you have your own policy: ${policy}`
  throw new Refusal('missing', message, EXAMPLE)
}

export const gate = subcommand({
  about: 'Whether a pipeline may deploy',
  hidden: 'plumbing',
  options: {
    slo: optional(sloName, 'Which SLO'),
    // Only whole numbers, since 0.25 may well be meant as 25%.
    min: optional(count('percentage', 0, 100, EXAMPLE), 'How much of the budget has to be left'),
  },
  async run({ slo: name, min }, context): Promise<Reply<GateAnswer>> {
    const slo = await sloMeant(name, context)
    if (correctedNameText(name, slo))
      throw new Refusal('which-slo', `There's no SLO of that name here. Do you mean ${slo.name}?`, EXAMPLE)
    if (slo.place !== placeKey(context.asker).place)
      throw new Refusal(
        'not-here',
        `${slo.name} belongs to another channel, whose policy and unconfirmed outages I can't see from here. Use a token of that channel.`,
        EXAMPLE,
      )
    if (min === undefined) await checkNoPolicy(context)
    const status = await loadStatus(slo, context, await clockOf(context))
    const holds = (each: SloStatus): boolean => each.met && hasEnough(each, min)
    const effect = unloggedEffect(status, await loadUnloggedOutages(context, true), [], false, holds)
    // Only the terminal's gate has a conversation of its own.
    const open = findDecisivePart(status, context, holds)
    const doubt = mayClose(status, effect, min) ? UNCONFIRMED : open !== undefined && UNSETTLED
    const [reason, verdict] = decide(status, doubt, min)
    const gaps = isMeasured(status) && gapsText(unloggedGaps(status), status)
    const message = compact([verdict, plainBlock(text(...statusLine(status))), gaps, unloggedText([effect])]).join(' ')
    return {
      blocks: [text(message)],
      answer: {
        type: 'gate',
        allowed: reason === 'enough',
        reason,
        message,
        name: slo.name,
        ...balanceInSeconds(status),
        remainingRatio: sign(status.budget) === 0 ? null : toNumber(div(status.left, status.budget)),
        minRatio: min === undefined ? null : min / 100,
      },
    }
  },
})
