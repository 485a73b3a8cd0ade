// The plain forms for freezes, a policy's minimum and approvers. They close gates or bind other teams, so each change waits for a Yes.

import { type Call, sloCall, withArguments } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import { toSavedNames } from '../../core/grammar/saved-names.ts'
import { openReader } from '../../features/record/reader.ts'
import { slosMeant } from '../../features/slos/choose.ts'
import { loadFreezes } from '../../features/slos/freeze/freezes.ts'
import { OFF, readFreeze } from '../../features/slos/freeze/typed.ts'
import { isInForce } from '../../features/slos/verdict.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import { UNSAID } from '../../values/kind.ts'
import { valuesIn } from '../../values/values.ts'
import type { Scene } from '../message.ts'
import { isPresent, tellsOfTrouble } from '../trouble/trouble.ts'
import { afterYes, formsAfter, SAVED } from './form.ts'

const DEPLOYS = '[all|the|our] [{service}|{whose}] (deploys|deployments|releases)'
const STOP = "[let's] (freeze|block|hold|lock|pause|suspend|stop|halt)"
const FREEZE = '[code|deploy|deployment|release|change] freeze'
const LOW = '(below|under|(when|if|once) (less than|under)) {share} [[of] [the|our] [error] budget] [[is] left]'

/** Whether the words of a freeze also report an outage, with a time or as going on. "Because of the outage" is only a reason. */
function reportsOutage(text: string): boolean {
  const beforeTime = text.slice(0, valuesIn(text)[0]?.from ?? 0)
  return tellsOfTrouble(beforeTime) || (tellsOfTrouble(text) && isPresent(text))
}

/** The call that offers a freeze "until Monday". Undefined without a time, since "no deploys went out" orders nothing. */
function freezeCall(name: string | undefined, text: string, { slos, clock }: ReaderContext): Call | undefined {
  if (reportsOutage(text)) return undefined
  const saved = toSavedNames(slos.map((slo) => slo.name))
  const call = unlessRefused(() => readFreeze({ text, given: name ? { name } : {}, isTail: false, saved, clock }))
  const time = call?.raw.from ?? call?.raw.until
  if (!call || !time || time === OFF) return undefined
  return withArguments(call, { name: name ?? call.raw.name, unsure: 'yes' })
}

/** The call that lists the freezes. Undefined unless one of them `fits`, since the question is then about the budget or the term. */
async function listFreezesCall(
  name: string | undefined,
  fits: typeof isInForce,
  scene: Scene,
): Promise<Call | undefined> {
  if (scene.lacksStore) return undefined
  const reader = await openReader(scene.context)
  const freezes = await loadFreezes(unlessRefused(() => slosMeant(name, reader)) ?? [], reader)
  return freezes.some((freeze) => fits(freeze, reader.now)) ? sloCall('freeze', { name }) : undefined
}

export const DECISION_FORMS = formsAfter(SAVED, [
  {
    does: "Offers a policy's minimum",
    templates: [
      `(${STOP}|no) ${DEPLOYS} ${LOW}`,
      "(change|set|lower|raise|move) [the|our] (freeze|deploy|policy|policy's) (threshold|minimum) to {share} [left] [?]",
    ],
    examples: ['block deploys below 25%', 'set the freeze threshold to 10%'],
    read({ share }) {
      const question = `Should I say no to a deploy if less than ${share} of a budget is left? That's for all of this channel's SLOs.`
      return afterYes(question, sloCall('policy', { min: share }))
    },
  },
  {
    does: 'Says until when deploys are frozen',
    templates: [
      `when (does|will) [the|our] ${FREEZE} end [?]`,
      `(is|when is) [the|our] ${FREEZE} (over|still on) [?]`,
      'when can we (deploy|release|ship) [{service}] again [?]',
      `why are ${DEPLOYS} (frozen|blocked) [?]`,
    ],
    examples: ['when does the freeze end?'],
    after: `${SAVED} || /slo freeze checkout for 2h`,
    read: ({ service, whose }, _, scene) => listFreezesCall(service ?? whose, isInForce, scene),
  },
  {
    does: 'Says when a freeze begins',
    templates: [`when (does|will) [the|our] ${FREEZE} (start|begin) [?]`],
    examples: ['when does the freeze start?'],
    after: `${SAVED} || /slo freeze checkout from tomorrow for 2h`,
    read: (_, __, scene) => listFreezesCall(undefined, () => true, scene),
  },
  {
    does: 'Offers a freeze',
    // Without "can we", since "can we pause deploys for an hour?" asks whether the budget allows that.
    templates: [
      `(${STOP}|no) ${DEPLOYS} {text}`,
      "[let's] freeze {service} {text}",
      `([we have|there's|there is|we're in|we are in|start] a|[we have]) ${FREEZE} {text}`,
    ],
    examples: ['freeze deploys until Monday', 'we have a code freeze on checkout until 15 Jan'],
    read: ({ service, whose, text = '' }, _, scene) => freezeCall(service ?? whose, text, scene),
  },
  {
    does: 'Offers a freeze without an end',
    templates: [`${STOP} ${DEPLOYS} [now|until further notice]`],
    examples: ['freeze deploys'],
    read: ({ service, whose }) => sloCall('freeze', { name: service ?? whose, from: 'now', unsure: 'yes' }),
  },
  {
    does: 'Offers to end it',
    templates: [
      `[let's] (lift|end|cancel|stop) [the|our] ${FREEZE} [(on|for) {service}] [now]`,
      `unfreeze [${DEPLOYS}|{service}] [now]`,
      `the ${FREEZE} is over`,
    ],
    examples: ['lift the freeze'],
    after: `${SAVED} || /slo freeze checkout for 2h`,
    read: ({ service, whose }) => sloCall('freeze', { name: service ?? whose, until: OFF, unsure: 'yes' }),
  },
  {
    does: 'Offers approvers',
    templates: [
      'only {term} (can|may|should) (exclude|remove|approve) (outages|incidents|exclusions)',
      '(exclusions|excluding (outages|incidents)) (need|needs|require|requires) [an|{term}] approval',
      '(set|set up|add|name|require) [the|an] (approver|approvers|approvals)',
    ],
    examples: ['only leads can exclude outages'],
    read: () => sloCall('policy', { approvers: UNSAID, teams: 'all' }),
  },
])
