// Words a verdict, for chat and for the gate alike.

import { mayRead } from '../../core/access/rules.ts'
import { bold, compact, type Span, spans } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { shareBeside } from '../../lib/format/numbers.ts'
import { div, ratio, sign } from '../../lib/math/rational.ts'
import type { Freeze, Hold, Override } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { shortTimeText } from '../../values/time-text.ts'
import type { Reader } from '../record/reader.ts'
import { type Budget, leftAfter } from './budget.ts'
import { balanceSpans, goesByShare, isSettled } from './budget-text.ts'
import { exclusionCaveat } from './exclusions.ts'
import { freezesText } from './freeze/freezes.ts'
import { gapsText, stillBurningText, troubleText } from './measured/text.ts'
import { hasNewTrouble } from './override-cover.ts'
import { EXAMPLE_POLICY, type Policy, policyName, policyWords, quotedPolicy } from './policies.ts'
import { dependsText } from './unconfirmed.ts'
import { isInForce, onlyInWords, stricter, type Verdict } from './verdict.ts'

const HOLD_TEXTS: Readonly<Record<Exclude<Hold['reason'], 'unsettled'>, string>> = {
  unread: "there are messages that I couldn't read",
  unsaved: "I couldn't save a message, which may have reported an outage",
}

/** Says which minimum a policy needs. For a measured budget it adds what's left, since the rounded balance may look as if it reached that. */
function minimumText(budget: Budget, policy: Policy, { viewer }: Reader): string {
  const { minimum } = policy
  if (minimum === null) return ''
  const needs = `${policyName(policy, viewer)} needs ${minimum}% of the budget left`
  const left = leftAfter(budget, budget.spent.logged)
  if (!goesByShare(budget) || !isSettled(budget) || sign(left) <= 0) return `${needs}.`
  return `${needs}, and you have ${shareBeside(div(left, budget.allowed), ratio(minimum, 100))}.`
}

/** Says until when an override opens the gate. Only those who may read the SLO's channel learn who has opened it, and why. */
function overrideText(
  { person, reason, until, passes }: Override,
  { budget, freezes = [] }: Verdict,
  reader: Reader,
): string {
  const isNamed = mayRead(reader.viewer, budget.slo) && person !== ''
  const passedUntil = freezes.flatMap(({ id }) => passes?.[id] ?? [])
  const end = shortTimeText(Math.min(until, ...passedUntil), reader.clock)
  const opened = `opened the gate until ${end}${passedUntil.length > 0 ? ', despite a freeze' : ''}`
  return isNamed ? `${mention(person)} has ${opened}${reason ? ` (${reason})` : ''}.` : `A member has ${opened}.`
}

/** Why the verdict is what it is, as a sentence. Empty if the balance says it all. */
function groundText(verdict: Verdict, reader: Reader): string {
  const { ground, budget } = verdict
  const policy = stricter(verdict)
  const { name } = budget.slo
  switch (ground.kind) {
    case 'failing':
      return `${name} is still down (#${ground.incident.number}), so only deploy the fix.`
    case 'burning':
      return `${name} ${troubleText(ground, reader.clock)}, so only deploy the fix.`
    case 'silent':
      return `${name} ${troubleText(ground, reader.clock)}, so it may be down.`
    case 'spent':
      return minimumText(budget, policy, reader)
    case 'held':
      if (ground.hold.reason === 'unsettled')
        return `I can't be sure about ${name} yet, so ask again in a few minutes.`
      return `${name} may have an outage that I don't know of, because ${HOLD_TEXTS[ground.hold.reason]}.`
    case 'unended': {
      const { counts, number } = ground.incident
      const what = counts === 'planned' ? 'planned work' : 'excluded outage'
      return `Nobody has ended the ${what} on ${name} (#${number}) for over a day, so it may still be down.`
    }
    case 'unsure':
      return dependsText(ground.outage, budget, policy.minimum, reader)
    case 'override':
      return overrideText(ground.override, verdict, reader)
    case 'frozen':
    case 'unmeasured':
    case 'words':
    case 'enough':
      return ''
  }
}

/** Whether a budget leaves out exactly one outage, and has no other that is unconfirmed. */
const isOnlyDoubt = ({ unconfirmed, sized, badNews, unseen, lapsed }: Budget): boolean =>
  sized.length + lapsed.length === 0 && unconfirmed.length + badNews.length + unseen.length === 1

/** What follows the lead for one SLO: the reason, the balance, and what that leaves out. */
export function verdictSpans(verdict: Verdict, reader: Reader): readonly Span[] {
  const { budget, override, ground } = verdict
  const hasEnded = override && ground.kind !== 'enough' && hasNewTrouble(budget, override)
  const why = compact([
    groundText(verdict, reader),
    ground.kind !== 'burning' && stillBurningText(budget),
    hasEnded && !budget.problem && "The override doesn't cover what has come up since.",
  ])
  const gaps = gapsText(budget, reader.clock)
  const after = compact([gaps, exclusionCaveat(verdict)]).map((sentence) => ` ${sentence}`)
  const hasNamedAll = ground.kind === 'unsure' && !budget.measured && isOnlyDoubt(budget)
  return spans(
    why.length > 0 && `${why.join(' ')} `,
    ...balanceSpans(budget, { namesUnconfirmed: !hasNamedAll }),
    ...after,
  )
}

export type DeployQuestion = keyof typeof LEADS

const LEADS = {
  deploy: { yes: 'Yes, you can deploy.', no: 'No, hold releases.', depends: 'That depends.' },
  freeze: { yes: "You don't need a freeze.", no: 'Freeze releases.', depends: 'That depends.' },
} as const

/** The answer's first sentence, such as "No, hold releases." or "That depends on #3." */
function leadText(question: DeployQuestion, answer: Verdict['answer'], verdicts: readonly Verdict[]): string {
  const isFrozen = verdicts.some(({ freezes = [], budget }) => freezes.some((each) => isInForce(each, budget.now)))
  if (question === 'freeze' && isFrozen) return "There's a freeze."
  // The question may be about a day that is frozen.
  const isPlanned = verdicts.some(({ freezes = [], budget }) => freezes.some(({ since }) => since > budget.now))
  if (answer === 'yes' && isPlanned)
    return question === 'deploy' ? 'Yes, you can deploy for now.' : "There's no freeze yet."
  const open = verdicts.filter((each) => each.answer === 'depends')
  const numbers = new Set(open.map(({ ground }) => (ground.kind === 'unsure' ? ground.outage.number : undefined)))
  const [only] = numbers
  return answer === 'depends' && only && numbers.size === 1 ? `That depends on #${only}.` : LEADS[question][answer]
}

/** Several SLOs get the worst of their answers. */
export const overall = (verdicts: readonly Verdict[]): Verdict['answer'] =>
  (['no', 'depends'] as const).find((answer) => verdicts.some((each) => each.answer === answer)) ?? 'yes'

/** Quotes the policies behind some verdicts: always the channel's own, and any other if it has decided one. */
export function policyText(verdicts: readonly Verdict[], { viewer }: Reader): string {
  const own = verdicts.find(({ budget }) => budget.slo.place === viewer.place)
  const spent = verdicts.filter(({ ground }) => ground.kind === 'spent')
  const needsExample = own && spent.length > 0 && stricter(own).minimum === null
  const inWords = verdicts.filter(({ ground }) => ground.kind === 'words').flatMap(onlyInWords)
  const all = compact([
    own && (quotedPolicy(own.policy, viewer) ?? (needsExample && EXAMPLE_POLICY)),
    ...spent.map((each) => quotedPolicy(stricter(each), viewer)),
    ...inWords.map((each) => policyWords(each, viewer)),
  ])
  return [...new Set(all)].join(' ')
}

const holdingFreezes = (verdicts: readonly Verdict[]): Freeze[] => [
  ...new Set(verdicts.flatMap(({ ground }) => (ground.kind === 'frozen' ? ground.freeze : []))),
]

/**
 * Words the freezes that begin by a time, apart from those that decide a verdict. With Infinity it also has those that an override
 * passes, or that a longer one hides.
 */
export function otherFreezesText(verdicts: readonly Verdict[], by: Ms, reader: Reader): string {
  const all = new Set(verdicts.flatMap(({ freezes = [] }) => freezes))
  const others = [...all.difference(new Set(holdingFreezes(verdicts)))]
  const shown = others.filter(({ since }) => by === Infinity || (reader.now < since && since <= by))
  return freezesText(shown, reader)
}

/** The answer in bold, followed by the freezes that hold it. They stand there once, since one may hold several SLOs. */
export function leadSpans(question: DeployQuestion, verdicts: readonly Verdict[], reader: Reader): readonly Span[] {
  const frozen = freezesText(holdingFreezes(verdicts), reader)
  return spans(bold(leadText(question, overall(verdicts), verdicts)), frozen && ` ${frozen}`)
}
