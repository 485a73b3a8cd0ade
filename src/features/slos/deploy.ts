// /slo deploy: the verdict for people, with the buttons that can settle it.

import { isFromHere, takesIncidents } from '../../core/access/rules.ts'
import { sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import {
  type Block,
  type Button,
  buttons,
  caveat,
  compact,
  list,
  type Maybe,
  type Reply,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStoreDown } from '../../store/errors.ts'
import type { Hold, Incident } from '../../store/record.ts'
import { DAY_MS } from '../../values/time.ts'
import type { Turn } from '../record/confirmation.ts'
import { countsOn } from '../record/counts-on.ts'
import { isOfWatch } from '../record/holds.ts'
import { mayAnswerHold } from '../record/permissions.ts'
import { incidentsOn, openReader } from '../record/reader.ts'
import { troubleAgainst, troubleQuestion } from './asked-trouble.ts'
import { budgetJson, budgetRowJson } from './budget-json.ts'
import { correctedNameText, slosToJudge } from './choose.ts'
import { exclusionsJson } from './exclusions.ts'
import { withData } from './load-budget.ts'
import { sloName } from './options.ts'
import { loadStandings, onlyHereText } from './standing.ts'
import { settleButtons } from './unconfirmed.ts'
import { decide, type Verdict } from './verdict.ts'
import {
  type DeployQuestion,
  leadSpans,
  otherFreezesText,
  overall,
  policyText,
  verdictSpans,
} from './verdict-text.ts'

export const DEPLOY_EXAMPLE = '/slo deploy'
const MOST_BUTTONS = 3

/** The buttons that settle a Hold, which is a doubt that blocks deploys. Only its own channel gets them, or the one where it was reported. */
function holdButtons(hold: Hold, { context, viewer }: Turn): Button[] {
  if (hold.reason === 'unsettled' || !mayAnswerHold(hold, viewer.place)) return []
  if (isOfWatch(hold))
    return compact([
      context.button("Don't count it", sloCall('answer-hold', { failing: 'no', until: `${hold.since}` })),
    ])
  return compact([
    context.button("It's failing now", sloCall('answer-hold', { hold: hold.id, failing: 'yes' })),
    context.button('It was nothing', sloCall('answer-hold', { hold: hold.id, failing: 'no' })),
  ])
}

/** The buttons that can settle a "that depends". */
function groundButtons({ ground, budget }: Verdict, turn: Turn): Maybe<Button>[] {
  if (ground.kind === 'held') return holdButtons(ground.hold, turn)
  if (ground.kind === 'unended') {
    const end = sloCall('log-form', { incident: `id:${ground.incident.id}`, ends: 'yes' })
    return takesIncidents(turn.viewer, budget.slo) ? [turn.context.button("It's over", end)] : []
  }
  return ground.kind === 'unsure' ? settleButtons(ground.outage, budget, turn) : []
}

/** Whether to offer an override. Besides a no, work that really is going on can't be ended, and settling an outage may take longer than a fix can wait. */
const mayNeedOverride = ({ answer, ground }: Verdict): boolean =>
  answer === 'no' || ground.kind === 'unended' || ground.kind === 'unsure'

/** Throws a Refusal while the database can't save, since an outage that somebody has just reported may be missing. */
async function refuseUnlessSaving({ store }: Turn): Promise<void> {
  await store.checkWrites({ isOnlyAfterFailure: true }).catch((error: unknown) => {
    if (!isStoreDown(error)) throw error
    throw new Refusal(
      'not-now',
      "I can't say, because my database can't save right now. I may have missed an outage.",
    )
  })
}

/** Names an outage that was just reported here without an SLO. A yes for another team's SLO mustn't look as if it had taken that in. */
async function unplacedText(verdicts: readonly Verdict[], turn: Turn): Promise<string> {
  const others = verdicts.filter(({ answer, budget }) => answer === 'yes' && budget.slo.place !== turn.viewer.place)
  if (others.length === 0) return ''
  const slos = others.map(({ budget }) => budget.slo)
  const recent = await incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)
  const isLeftOut = (each: Incident): boolean =>
    each.slo === null && each.counts === 'yes' && !slos.some((slo) => countsOn(each, slo, turn))
  const unplaced = recent.findLast(isLeftOut)
  return unplaced ? `I haven't counted #${unplaced.number}, because nobody has said which SLO it hit.` : ''
}

/** The buttons under a verdict, three at most: those that settle the first doubt, "Override…" and "Show the working". */
function verdictButtons(verdicts: readonly Verdict[], turn: Turn): Block[] {
  const { context, viewer } = turn
  const settling = verdicts.map((verdict) => groundButtons(verdict, turn)).find(({ length }) => length > 0) ?? []
  const closed = verdicts.find((verdict) => mayNeedOverride(verdict) && isFromHere(viewer, verdict.budget.slo))
  const override =
    closed &&
    context.allowsOverrides &&
    context.button('Override…', sloCall('override', { name: closed.budget.slo.name }))
  const name = verdicts.length > 1 ? undefined : verdicts[0]?.budget.slo.name
  const working = context.button('Show the working', sloCall('show', { name }))
  return buttons(compact([...settling, override, working]).slice(0, MOST_BUTTONS))
}

const verdictRowJson = (verdict: Verdict) => ({
  ...budgetRowJson(verdict.budget),
  verdict: verdict.answer,
  ...exclusionsJson(verdict),
})

/**
 * Answers "can we deploy?" or "do we need a freeze?", for the SLO that is named or for the channel's.
 * @param aheadMs how far ahead it looks for freezes to come. A question in words may be about any day.
 */
export async function verdictReply(
  question: DeployQuestion,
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
  const lead = leadSpans(question, verdicts, turn)
  const rows = verdicts.map((each) => spans(`${each.budget.slo.name}: `, ...verdictSpans(each, turn)))
  const body: Block[] =
    verdicts.length > 1
      ? [text(...lead), list(rows)]
      : [text(...lead, ' ', ...verdictSpans(first, turn), correctedNameText(name, first.budget.slo))]
  const json = isList
    ? { type: 'slos' as const, slos: verdicts.map(verdictRowJson) }
    : { ...budgetJson(first.budget), ...exclusionsJson(first) }
  const policy = policyText(verdicts, turn)
  // A conversation only shows the first block and the parts, so a policy that the answer turns on is a part.
  const turnsOnPolicy = verdicts.some(({ ground }) => ground.kind === 'words')
  const blocks = [...body, ...(policy && !turnsOnPolicy ? [text(policy)] : []), ...verdictButtons(verdicts, turn)]
  const uncleared = verdicts.filter(({ answer }) => answer !== 'yes').map(({ budget }) => budget)
  return withParts<Reply>(
    { blocks, answer: Object.assign(json, { verdict: overall(verdicts) }) },
    ...(trouble ? troubleQuestion(trouble, turn) : []),
    caveat(turnsOnPolicy && policy),
    caveat(otherFreezesText(verdicts, turn.now + aheadMs, turn)),
    caveat(await unplacedText(verdicts, turn)),
    caveat(onlyHereText(uncleared, turn)),
  )
}

const OPTIONS = { name: optional(sloName, 'Which SLO') }

export const deploy = subcommand({
  about: 'Whether the budgets allow a deploy, by your policy',
  assistant: { kind: 'read' },
  options: OPTIONS,
  example: DEPLOY_EXAMPLE,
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
