// The gate, which tells a pipeline whether it may deploy.

import { z } from 'zod'
import { seesSlo } from '../../core/access/rules.ts'
import { optional } from '../../core/option.ts'
import { plainBlock } from '../../core/replies/plain-text.ts'
import { type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import { count } from '../../values/simple-kinds.ts'
import { isCalled, nameKey, slosCalled } from '../../values/slo-names.ts'
import { isoText } from '../../values/time-text.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { leftAfter } from './budget.ts'
import { balanceFields, balanceJson, shareOfBudget } from './budget-json.ts'
import { ownSlos, SET_EXAMPLE, usualSlos } from './choose.ts'
import { DEPLOY_EXAMPLE } from './deploy.ts'
import { exclusionsJson } from './exclusions.ts'
import { withData } from './load-budget.ts'
import { troubleOf } from './measured/trouble.ts'
import { sloName } from './options.ts'
import { policyName, quotedPolicy } from './policies.ts'
import { loadStandings } from './standing.ts'
import { decide, leavesEnough, onlyInWords, type Standing, stricter, type Verdict } from './verdict.ts'
import { leadSpans, verdictSpans } from './verdict-text.ts'

const unclearSloRefusal = (message: string): Refusal => new Refusal('which-slo', message, '/slo')

function onlySloOfChannel(reader: Reader): SloRow {
  const [only, other] = ownSlos(reader)
  if (only && !other) return only
  const why = only ? 'has several SLOs' : 'has no SLO of its own'
  throw unclearSloRefusal(`This token's channel ${why}. Add the name of one, as in ?slo=checkout.`)
}

/** The SLOs that have or had this name, the channel's own if there are any. Without renamed and forgotten ones, a pipeline would slip over to another team's. */
function everCalled(name: string, { storedSlos, viewer }: Reader): readonly SloRow[] {
  const called = storedSlos.filter((slo) => isCalled(slo, name) && seesSlo(viewer, slo))
  return usualSlos(called, viewer.place)
}

/** Whether an SLO is named with its channel, as in "api (#billing)". That stays the same, while the number in "api/2" changes as teams come and go. */
const isWithChannel = ({ key, plainKey }: SloRow): boolean =>
  plainKey !== undefined && !key.startsWith(`${plainKey}/`)

/**
 * Finds the SLO that a pipeline means, and throws a Refusal unless that's clear. Nobody reads the answer, so it takes no slip or service,
 * and never a namesake of the one that was meant.
 */
export function gateSlo(name: string | undefined, reader: Reader): SloRow {
  const { slos } = reader
  if (slos.length === 0) throw new Refusal('no-slo', 'This token sees no SLO. Save an SLO first.', SET_EXAMPLE)
  if (name === undefined) return onlySloOfChannel(reader)
  const called = everCalled(name, reader)
  if (new Set(called.map(({ place }) => place)).size > 1)
    throw unclearSloRefusal(
      `Several teams have had an SLO called ${quoted(name)}. Use a token of your team's channel.`,
    )
  const current = slos.filter((slo) => called.some(({ id }) => id === slo.id))
  const byKey = slos.find(({ key }) => key === nameKey(name))
  const found = byKey && (current.includes(byKey) || isWithChannel(byKey)) ? byKey : current[0]
  if (found) return found
  if (byKey)
    throw unclearSloRefusal(
      `${byKey.name} is another team's SLO, and may not be the one you mean. Use a token of its channel.`,
    )
  const near = slosCalled(name, slos).map((slo) => slo.name)
  throw unclearSloRefusal(
    `There's no SLO of that name here.${near[0] ? ` Do you mean ${listText(near, 'or')}?` : ''}`,
  )
}

const gateAnswer = z.strictObject({
  type: z.literal('gate'),
  allowed: z.boolean(),
  verdict: z.enum(['yes', 'no', 'depends']),
  reason: z.enum(['enough', 'budget', 'running', 'unconfirmed', 'override', 'freeze']),
  /** Only with the reason `freeze`. Null if that has no end. */
  frozenUntil: z.string().nullable().optional(),
  message: z.string(),
  name: z.string(),
  ...balanceFields.shape,
  remainingRatio: z.number().nullable(),
  minRatio: z.number().nullable(),
  /** The numbers of the incidents that were excluded or marked as planned afterwards, if the verdict would be worse with them. */
  excluded: z.array(z.number()).optional(),
})

type GateJson = z.infer<typeof gateAnswer>

function gateReason(verdict: Verdict): GateJson['reason'] {
  const { ground, budget } = verdict
  if (ground.kind === 'enough' || ground.kind === 'override') return ground.kind
  if (ground.kind === 'frozen') return 'freeze'
  if (troubleOf(budget) || ground.kind === 'failing') return 'running'
  return leavesEnough(budget, budget.spent.logged, stricter(verdict).minimum) ? 'unconfirmed' : 'budget'
}

const ignoreKind: ValueKind<'ignore'> = {
  name: 'choice',
  expects: 'ignore',
  example: DEPLOY_EXAMPLE,
  read(given) {
    if (given === 'ignore') return given
    throw new Refusal('bad-choice', 'The only value for override is ignore.', DEPLOY_EXAMPLE)
  },
}

/**
 * Adapts a verdict's inputs to a pipeline, which can't follow a policy's words and mustn't learn who has overridden the gate. `min`
 * replaces the team's minimum, but never the workspace's.
 */
function forPipeline(standing: Standing, min: number | undefined, { viewer }: Reader): Standing {
  const { policy, workspacePolicy, override } = standing
  const [inWords] = min === undefined ? onlyInWords(standing) : []
  if (inWords) {
    const setting = `/slo policy min=25${inWords === policy ? '' : ' teams=all'}`
    const words = quotedPolicy(inWords, viewer) ? `: ${inWords.text}` : '.'
    const message = `Add min, the percentage of the budget that has to be left, or set it once with ${setting}. ${policyName(inWords, viewer)} only has words${words}`
    throw new Refusal('missing', message, DEPLOY_EXAMPLE)
  }
  return {
    ...standing,
    override: override && { ...override, person: '' },
    policy: { ...policy, text: null, minimum: min ?? policy.minimum },
    workspacePolicy: workspacePolicy && { ...workspacePolicy, text: null },
  }
}

export const gate = subcommand({
  about: 'Whether a pipeline may deploy',
  hidden: 'plumbing',
  options: {
    slo: optional(sloName, 'Which SLO'),
    // Only whole numbers, since 0.25 may well be meant as 25%.
    min: optional(count('percentage', 0, 100, DEPLOY_EXAMPLE), 'How much of the budget has to be left'),
    wait: optional(
      count('wait in seconds', 1, 120, DEPLOY_EXAMPLE),
      'How long to wait for watched messages to be read',
    ),
    override: optional(ignoreKind, "Whether to ignore a member's override"),
  },
  answers: [gateAnswer],
  async run({ slo: name, min, override }, context): Promise<Reply<GateJson>> {
    const reader = await openReader(context)
    const slo = gateSlo(name, reader)
    const [standing] = await loadStandings(reader, [slo], context.allowsOverrides && !override)
    const verdict = decide(forPipeline(standing as Standing, min, reader))
    const { answer, ground } = verdict
    const policy = stricter(verdict)
    const budget = withData(verdict.budget)
    const message = plainBlock(text(...leadSpans('deploy', [verdict], reader), ' ', ...verdictSpans(verdict, reader)))
    return {
      blocks: [text(message)],
      answer: {
        type: 'gate',
        allowed: answer === 'yes',
        verdict: answer,
        reason: gateReason(verdict),
        ...(ground.kind === 'frozen' && {
          frozenUntil: ground.freeze.until === null ? null : isoText(ground.freeze.until),
        }),
        message,
        name: slo.name,
        ...balanceJson(budget),
        remainingRatio: shareOfBudget(budget, leftAfter(budget, budget.spent.logged)),
        minRatio: policy.minimum === null ? null : policy.minimum / 100,
        ...exclusionsJson(verdict),
      },
    }
  },
})
