// /slo deploy, and the gate that pipelines ask. Both word the same verdict.

import { z } from 'zod'
import { isFromHere, mayRead, takesIncidents } from '../../core/access/rules.ts'
import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { plainBlock } from '../../core/replies/plain-text.ts'
import {
  type Block,
  type Button,
  bold,
  buttons,
  caveat,
  compact,
  list,
  type Maybe,
  type Reply,
  type Span,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { shareBeside } from '../../lib/format/numbers.ts'
import { div, ratio, sign } from '../../lib/math/rational.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStoreDown } from '../../store/errors.ts'
import type { Freeze, Hold, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import { count } from '../../values/literals.ts'
import { DAY_MS } from '../../values/time.ts'
import { isoText, shortTimeText } from '../../values/time-text.ts'
import type { Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { incidentsOn, openReader, type Reader } from '../record/reader.ts'
import { troubleAgainst, troubleQuestion } from './asked-trouble.ts'
import { type Budget, leftAfter, withData } from './budget.ts'
import { balanceFields, balanceJson, budgetJson, budgetRowJson, shareOfBudget } from './budget-json.ts'
import { balanceSpans, goesByShare, isSettled } from './budget-text.ts'
import { correctedNameText } from './choose.ts'
import { exclusionCaveat, exclusionsJson } from './exclusions.ts'
import { freezesText, isInForce } from './freeze/freezes.ts'
import { gateSlo } from './gate-slo.ts'
import { holdButtons } from './hold-buttons.ts'
import { slosToJudge } from './meant.ts'
import { gapsText, stillBurningText, troubleText } from './measured/text.ts'
import { troubleOf } from './measured/trouble.ts'
import { sloName } from './options.ts'
import { hasNewTrouble } from './override-cover.ts'
import { onlyInWords, type Policy, policyName, policyWords, quotedPolicy, stricter } from './policies.ts'
import { EXAMPLE_POLICY } from './policy-words.ts'
import { dependsText, settleButtons } from './unconfirmed.ts'
import { decide, leavesEnough, loadStandings, onlyHereText, type Standing, type Verdict } from './verdict.ts'

const EXAMPLE = '/slo deploy'
const MOST_BUTTONS = 3

const HOLD_TEXTS: Readonly<Record<Exclude<Hold['reason'], 'unsettled'>, string>> = {
  unread: "there are messages that I couldn't read",
  unsaved: "I couldn't save a message, which may have reported an outage",
}

/** A measured balance is a rounded share, which may look as if it reached the minimum. */
function minimumText(budget: Budget, policy: Policy, { viewer }: Reader): string {
  const { minimum } = policy
  if (minimum === null) return ''
  const needs = `${policyName(policy, viewer)} needs ${minimum}% of the budget left`
  const left = leftAfter(budget, budget.spent.logged)
  if (!goesByShare(budget) || !isSettled(budget) || sign(left) <= 0) return `${needs}.`
  return `${needs}, and you have ${shareBeside(div(left, budget.allowed), ratio(minimum, 100))}.`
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
      if (ground.hold.reason === 'unsettled') return `I can't be sure about ${name} yet, so ask again in a few minutes.`
      return `${name} may have an outage that I don't know of, because ${HOLD_TEXTS[ground.hold.reason]}.`
    case 'unended': {
      const { counts, number } = ground.incident
      const what = counts === 'planned' ? 'planned work' : 'excluded outage'
      return `Nobody has ended the ${what} on ${name} (#${number}) for over a day, so it may still be down.`
    }
    case 'unsure':
      return dependsText(ground.outage, budget, policy.minimum, reader)
    case 'override': {
      const { person, reason, until, passes } = ground.override
      const isNamed = mayRead(reader.viewer, budget.slo) && person !== ''
      const who = isNamed ? `${mention(person)} has` : 'A member has'
      const passed = (verdict.freezes ?? []).flatMap(({ id }) => passes?.[id] ?? [])
      const end = `${shortTimeText(Math.min(until, ...passed), reader.clock)}${passed.length > 0 ? ', despite a freeze' : ''}`
      return `${who} opened the gate until ${end}${isNamed && reason ? ` (${reason})` : ''}.`
    }
    case 'frozen':
    case 'unmeasured':
    case 'words':
    case 'enough':
      return ''
  }
}

/** The budget leaves out one outage, and has no other that is unconfirmed. */
const isOnlyDoubt = ({ unconfirmed, sized, badNews, unseen, lapsed }: Budget): boolean =>
  sized.length + lapsed.length === 0 && unconfirmed.length + badNews.length + unseen.length === 1

function verdictSpans(verdict: Verdict, reader: Reader): readonly Span[] {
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

const LEADS = {
  deploy: { yes: 'Yes, you can deploy.', no: 'No, hold releases.', depends: 'That depends.' },
  freeze: { yes: "You don't need a freeze.", no: 'Freeze releases.', depends: 'That depends.' },
} as const

/** A verdict that depends on one outage names it. */
function leadText(question: keyof typeof LEADS, answer: Verdict['answer'], verdicts: readonly Verdict[]): string {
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
const overall = (verdicts: readonly Verdict[]): Verdict['answer'] =>
  (['no', 'depends'] as const).find((answer) => verdicts.some((each) => each.answer === answer)) ?? 'yes'

/** The channel's own policy always shows, and any other if it has decided. */
function policyText(verdicts: readonly Verdict[], { viewer }: Reader): string {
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

const mayEnd = ({ slo }: Budget, { viewer }: Reader): boolean => takesIncidents(viewer, slo)

/** Lead to where a "that depends" can be settled. */
function groundButtons({ ground, budget }: Verdict, turn: Turn): Maybe<Button>[] {
  if (ground.kind === 'held') return holdButtons(ground.hold, turn)
  if (ground.kind === 'unended') {
    const end = sloCall('log-form', { incident: `id:${ground.incident.id}`, ends: 'yes' })
    return mayEnd(budget, turn) ? [turn.context.button("It's over", end)] : []
  }
  return ground.kind === 'unsure' ? settleButtons(ground.outage, budget, turn) : []
}

/** Work that really is still going on can't be ended, and an outage may take longer to settle than a fix can wait. */
const mayNeedOverride = ({ answer, ground }: Verdict): boolean =>
  answer === 'no' || ground.kind === 'unended' || ground.kind === 'unsure'

/** An outage that somebody has just reported may be missing. */
async function refuseUnlessSaving({ store }: Turn): Promise<void> {
  await store.checkWrites({ isOnlyAfterFailure: true }).catch((error: unknown) => {
    if (!isStoreDown(error)) throw error
    throw new Refusal('not-now', "I can't say, because my database can't save right now. I may have missed an outage.")
  })
}

/** A yes mustn't look as if it had taken in an outage that was just reported here. */
async function uncountedText(verdicts: readonly Verdict[], turn: Turn): Promise<string> {
  const others = verdicts.filter(({ answer, budget }) => answer === 'yes' && budget.slo.place !== turn.viewer.place)
  if (others.length === 0) return ''
  const slos = others.map(({ budget }) => budget.slo)
  const recent = await incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)
  const isLeftOut = (each: Incident): boolean =>
    each.slo === null && each.counts === 'yes' && !slos.some((slo) => countsOn(each, slo, turn))
  const left = recent.findLast(isLeftOut)
  return left ? `I haven't counted #${left.number}, because nobody has said which SLO it hit.` : ''
}

const holdingFreezes = (verdicts: readonly Verdict[]): Freeze[] => [
  ...new Set(verdicts.flatMap(({ ground }) => (ground.kind === 'frozen' ? ground.freeze : []))),
]

/** The freezes that begin by then. Only a list of all has those that an override passes, or that a longer one hides. */
function otherFreezesText(verdicts: readonly Verdict[], by: Ms, reader: Reader): string {
  const all = new Set(verdicts.flatMap(({ freezes = [] }) => freezes)).difference(new Set(holdingFreezes(verdicts)))
  return freezesText(
    [...all].filter(({ since }) => since <= by && (since > reader.now || by === Infinity)),
    reader,
  )
}

/** One freeze may hold several SLOs, so it stands beside the answer. */
function leadSpans(question: keyof typeof LEADS, verdicts: readonly Verdict[], reader: Reader): readonly Span[] {
  const frozen = freezesText(holdingFreezes(verdicts), reader)
  return spans(bold(leadText(question, overall(verdicts), verdicts)), frozen && ` ${frozen}`)
}

/** @param aheadMs how far ahead it looks for freezes to come. A question in words may be about any day. */
export async function verdictReply(
  question: keyof typeof LEADS,
  name: string | undefined,
  context: Context,
  aheadMs = context.isInWords ? Infinity : DAY_MS,
): Promise<Reply> {
  const turn: Turn = await openReader(context)
  await refuseUnlessSaving(turn)
  const slos = slosToJudge(name, turn)
  const decided = (await loadStandings(turn, slos, context.allowsOverrides)).map(decide)
  const asked = decided.map((each) => troubleAgainst(each, turn))
  const verdicts = decided.map((each, at): Verdict => (asked[at] ? { ...each, answer: 'depends' } : each))
  const trouble = asked.find(Boolean)
  const [first] = verdicts as [Verdict]
  // A freeze is a no even without figures, and only a list's JSON can lack those.
  const isList = verdicts.length > 1 || (first.ground.kind === 'frozen' && first.budget.problem !== undefined)
  if (!isList) withData(first.budget)
  const answer = overall(verdicts)
  const lead = leadSpans(question, verdicts, turn)
  const rows = verdicts.map((each) => spans(`${each.budget.slo.name}: `, ...verdictSpans(each, turn)))
  const body: Block[] =
    verdicts.length > 1
      ? [text(...lead), list(rows)]
      : [text(...lead, ' ', ...verdictSpans(first, turn), correctedNameText(name, first.budget.slo))]
  const closed = verdicts.find((each) => mayNeedOverride(each) && isFromHere(turn.viewer, each.budget.slo))
  const policy = policyText(verdicts, turn)
  const row = [
    ...(verdicts.map((each) => groundButtons(each, turn)).find(({ length }) => length > 0) ?? []),
    closed &&
      context.allowsOverrides &&
      context.button('Override…', sloCall('override', { name: closed.budget.slo.name })),
    context.button(
      'Show the working',
      sloCall('show', { name: verdicts.length > 1 ? undefined : first.budget.slo.name }),
    ),
  ]
  const json = isList
    ? {
        type: 'slos' as const,
        slos: verdicts.map((each) => ({
          ...budgetRowJson(each.budget),
          verdict: each.answer,
          ...exclusionsJson(each),
        })),
      }
    : { ...budgetJson(first.budget), ...exclusionsJson(first) }
  // A conversation only shows the first block and the parts, and an answer may turn on these two.
  const turnsOnPolicy = verdicts.some(({ ground }) => ground.kind === 'words')
  const reply = {
    blocks: [
      ...body,
      ...(policy && !turnsOnPolicy ? [text(policy)] : []),
      ...buttons(compact(row).slice(0, MOST_BUTTONS)),
    ],
    answer: Object.assign(json, { verdict: answer }),
  }
  return withParts<Reply>(
    reply,
    ...(trouble ? troubleQuestion(trouble, turn) : []),
    caveat(turnsOnPolicy && policy),
    caveat(otherFreezesText(verdicts, turn.now + aheadMs, turn)),
    caveat(await uncountedText(verdicts, turn)),
    caveat(
      onlyHereText(
        verdicts.flatMap(({ answer, budget }) => (answer === 'yes' ? [] : budget)),
        turn,
      ),
    ),
  )
}

const OPTIONS = { name: optional(sloName, 'Which SLO') }

export const deploy = subcommand({
  about: 'Whether the budgets allow a deploy, by your policy',
  assistant: { kind: 'read' },
  options: OPTIONS,
  example: EXAMPLE,
  job: 'Decide',
  verbs: ['deploy'],
  unnamed: ['name'],
  run: ({ name }, context) => verdictReply('deploy', name, context),
})

export const needsFreeze = subcommand({
  about: 'Whether the budgets call for a freeze, by your policy',
  hidden: 'askable',
  options: OPTIONS,
  run: ({ name }, context) => verdictReply('freeze', name, context),
})

export const gateAnswer = z.strictObject({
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

const IGNORE: ValueKind<'ignore'> = {
  name: 'choice',
  expects: 'ignore',
  example: EXAMPLE,
  read(given) {
    if (given === 'ignore') return given
    throw new Refusal('bad-choice', 'The only value for override is ignore.', EXAMPLE)
  },
}

/** A pipeline can't follow a policy's words, and mustn't learn who has overridden the gate. Its `min` never undercuts the workspace's. */
function forPipeline(standing: Standing, min: number | undefined, { viewer }: Reader): Standing {
  const { policy, workspacePolicy, override } = standing
  const [inWords] = min === undefined ? onlyInWords(standing) : []
  if (inWords) {
    const setting = `/slo policy min=25${inWords === policy ? '' : ' teams=all'}`
    const words = quotedPolicy(inWords, viewer) ? `: ${inWords.text}` : '.'
    const message = `Add min, the percentage of the budget that has to be left, or set it once with ${setting}. ${policyName(inWords, viewer)} only has words${words}`
    throw new Refusal('missing', message, EXAMPLE)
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
    min: optional(count('percentage', 0, 100, EXAMPLE), 'How much of the budget has to be left'),
    wait: optional(count('wait in seconds', 1, 120, EXAMPLE), 'How long to wait for watched messages to be read'),
    override: optional(IGNORE, "Whether to ignore a member's override"),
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
