// /slo what-if: a budget with one more outage, with an incident that went differently, or with another target. It stores nothing.

import { type Call, sloCall } from '../../../core/call.ts'
import { plainBlock } from '../../../core/replies/plain-text.ts'
import { compact, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { listText } from '../../../lib/format/text.ts'
import { equal, sign, sub } from '../../../lib/math/rational.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { NO_FIELDS } from '../../../store/incident-fields.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { dateText } from '../../../values/day.ts'
import { isOnDayOff } from '../../../values/hours/counted.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName, lengthText, phaseImpactText } from '../../record/describe.ts'
import { inOrder, openReader } from '../../record/reader.ts'
import { EVERYTHING, isRunning, lacksImpact, lengthOf, sizeOf, startOf } from '../../record/size.ts'
import { type Budget, isUntracked } from '../../slos/budget.ts'
import { balanceJson } from '../../slos/budget-json.ts'
import { amountText, balanceSpans, isSettled } from '../../slos/budget-text.ts'
import { sloMeant } from '../../slos/choose.ts'
import { targetToPercent } from '../../slos/definition.ts'
import { untrackedText, youngRecordText } from '../../slos/figures.ts'
import { freezeText } from '../../slos/freeze/freezes.ts'
import { loadBudget } from '../../slos/load-budget.ts'
import { computeWhatIf } from '../../slos/measured/what-if.ts'
import { periodAt } from '../../slos/objective.ts'
import { minimumRule, NO_POLICY, quotedPolicy } from '../../slos/policies.ts'
import { loadStandings } from '../../slos/standing.ts'
import { decide, onlyInWords, stricter } from '../../slos/verdict.ts'
import { checkFailed } from '../figure-edits.ts'
import { candidatesFor, findIncident, whichIncident } from '../find.ts'
import { extraOutages, imaginedIncident, isOfIncident, OPTIONS, type WhatIf } from './imagine.ts'
import { loadStory } from './moments.ts'
import { loadSpending, pastWindowText, windowOf } from './spending.ts'
import {
  byService,
  isSaved,
  measured,
  noTarget,
  type Subject,
  subjectJson,
  subjectOf,
  threadHasIncident,
  withTerms,
} from './subject.ts'

const EXAMPLE = '/slo what-if another=20m'

/** What differs from the record. */
interface Scenario {
  /** The incident that is changed or repeated, and what it becomes. Without `next` it never happens. */
  readonly real: Incident | undefined
  readonly next: Incident | undefined
  readonly extra: readonly Figures[]
  /** Nobody has stated its impact, so `next` has 100%. */
  readonly ifAllFailed: boolean
}

/** The incidents that a what-if is about: the one that it changes or names, or else the thread's. Empty if it's only about a saved SLO. */
async function incidentsMeant(asked: WhatIf, call: Call, turn: Turn): Promise<readonly Incident[]> {
  if (isOfIncident(asked) || asked.incident !== undefined) return [await findIncident(asked, call, turn)]
  if (asked.name !== undefined || !(await threadHasIncident(turn))) return []
  const candidates = await candidatesFor(asked, turn)
  if (byService(candidates).length > 1) throw whichIncident(candidates, call, turn)
  return candidates
}

async function findSubject(asked: WhatIf, call: Call, turn: Turn): Promise<Subject> {
  const target = asked.target && targetToPercent(asked.target)
  const incidents = await incidentsMeant(asked, call, turn)
  if (incidents.length === 0)
    return withTerms({ slo: sloMeant(asked.name, turn), incidents, turn }, target ? { target } : {})
  const subject = subjectOf(incidents, target, turn)
  if (!subject) throw noTarget()
  return subject
}

/** The period's latest day that counts, so that an outage without a day isn't free on a Sunday. */
function usualDayIn({ period, now }: Budget): Ms {
  const latest = Math.max(period.from, Math.min(now, period.to - 1))
  const days = [0, 1, 2, 3, 4, 5, 6].map((back) => latest - back * DAY_MS)
  return days.find((day) => day >= period.from && !isOnDayOff(day, 1, period.schedule)) ?? latest
}

/** Works out what a what-if imagines: the incident as it would have been, and any further outages. An unknown impact is taken as 100%. */
async function scenarioOf(asked: WhatIf, { incidents, turn }: Subject, today: Budget, call: Call): Promise<Scenario> {
  const { clock } = turn
  const real = isOfIncident(asked) ? incidents[0] : undefined
  const imagined = real && imaginedIncident(asked, real, await loadStory([real], turn), call, clock)
  const extra = extraOutages(asked, imagined, usualDayIn(today), call, clock)
  if (!imagined || !lacksImpact(imagined)) return { real, next: imagined, extra, ifAllFailed: false }
  const phases = imagined.phases.map((phase) => ({ ...phase, share: phase.share ?? { value: EVERYTHING } }))
  return { real, next: { ...imagined, phases }, extra, ifAllFailed: true }
}

/** An imagined outage has no number. It counts like a logged one, since there's no doubt about its figures. */
function asIncident(figures: Figures, nth: number, { slo, turn }: Subject): Incident {
  const { workspace, place } = slo
  return {
    ...figures,
    workspace,
    place,
    id: `what-if ${nth}`,
    review: '',
    number: 0,
    slo: slo.id,
    service: null,
    objective: null,
    ...NO_FIELDS,
    note: '',
    isLogged: true,
    isRemoved: false,
    toldIn: place,
    thread: null,
    audience: 'place',
    toldBy: 'member',
    author: '',
    toldAt: turn.now,
    startsAt: startOf(figures),
    endsAt: null,
    expiresAt: null,
    remindAt: null,
  }
}

/** Now, or else when the last imagined outage is over. By then older ones may have left the window. */
function endOfScenario({ next, extra }: Scenario, now: Ms): Ms {
  const spells = compact([next, ...extra]).flatMap((each) => sizeOf(each, now))
  return Math.max(now, ...spells.map(({ from, to, isTimed }) => (isTimed ? to : from)))
}

/** The budget with the scenario's outages in place of the real ones, at the time when the last of them is over. */
function imaginedBudget(base: Budget, scenario: Scenario, subject: Subject, hasPeriod: boolean): Budget {
  const { real, next, extra } = scenario
  const now = endOfScenario(scenario, base.now)
  const movesOn = now > base.now && !hasPeriod
  const incidents = [
    ...base.incidents.filter(({ id }) => id !== real?.id),
    ...compact([next]),
    ...extra.map((each, nth) => asIncident(each, nth, subject)),
  ]
  return computeWhatIf(base, {
    slo: base.slo,
    period: movesOn ? periodAt(base.slo, Temporal.Instant.fromEpochMilliseconds(now)) : base.period,
    incidents: inOrder(incidents),
    badNews: base.badNews.filter(({ incident }) => next || incident !== real?.id),
    now,
  })
}

/** An imagined outage's figures, such as "20 minutes at 50% on 4 May". */
function extraText(figures: Figures, hasDay: boolean, { clock, now }: Turn): string {
  const length = lengthText(lengthOf(sizeOf({ ...figures, isLogged: true }, now)))
  const partial = figures.phases.find(({ share }) => share?.value !== EVERYTHING)
  const impact = partial && (figures.phases.length > 1 ? 'varying percentages' : phaseImpactText(partial.share))
  const day = hasDay && `on ${dateText(startOf(figures), clock.zone)}`
  return compact([length, partial && `at ${impact}`, day]).join(' ')
}

/** Says what was imagined, so that a misread option shows: "As a what-if for checkout, with another 20 minutes." */
function premiseText(asked: WhatIf, { real, next, extra, ifAllFailed }: Scenario, { slo, turn }: Subject): string {
  const isChanged = next?.phases !== real?.phases || next?.failed !== real?.failed
  const name = real ? incidentName(real, turn) : ''
  const change = next ? `other figures for ${name} (${figuresText(next, turn.clock)})` : `${name} left out`
  const parts = compact([
    isChanged && `${change}${ifAllFailed ? ' if everything failed' : ''}`,
    extra.length > 0 && `another ${listText(extra.map((each) => extraText(each, Boolean(asked.on), turn)))}`,
    asked.target && `a target of ${slo.target}%`,
  ])
  const opening = slo.name && !isChanged ? `As a what-if for ${slo.name}` : 'As a what-if'
  return parts.length > 0 ? `${opening}, with ${parts.join(', and ')}.` : `${opening}.`
}

/** Compares the imagined budget with the real one, as in "That would have saved 12 minutes." */
function differenceText(base: Budget, budget: Budget, { real, extra }: Scenario): string {
  const isInFuture = budget.now > base.now
  const isSpending = (each: Incident): boolean => each.counts === 'yes' && each.isLogged && isRunning(each, base.now)
  if (isInFuture && budget.incidents.some(isSpending)) return "That's if the running outage lasts until then."
  if (isInFuture) return "That's if nothing else happens until then."
  const changesOutages = real !== undefined || extra.length > 0
  if (!changesOutages || !isSettled(base) || !isSettled(budget)) return ''
  if (equal(budget.spent.seen, base.spent.seen)) return "That makes no difference to this window's budget."
  if (extra.length > 0) return ''
  const extraCost = sub(budget.spent.seen, base.spent.seen)
  const amount = amountText(budget, extraCost)
  // Only one window is shown, and an incident may lie in two.
  const where = real && startOf(real) < budget.period.from ? ' in this window' : ''
  return sign(extraCost) > 0
    ? `That would have cost ${amount} more${where}.`
    : `That would have saved ${amount}${where}.`
}

/** What it would mean for the month before, if it began then. Empty otherwise. */
async function periodBeforeText({ period }: Budget, scenario: Scenario, subject: Subject): Promise<string> {
  const { slo, turn } = subject
  const start = Math.min(...compact([scenario.real, scenario.next, ...scenario.extra]).map(startOf))
  const beginsEarlier = period.kind === 'calendar' && start < period.from
  if (!beginsEarlier || !isSaved(slo) || slo.indicator) return ''
  const base = await loadBudget(turn, slo, periodAt(slo, Temporal.Instant.fromEpochMilliseconds(start)))
  const before = imaginedBudget(base, scenario, subject, true)
  return `Before that: ${plainBlock(text(...balanceSpans(before)))}`
}

const DEPLOY_TEXTS = {
  yes: 'In that case you could deploy.',
  no: "In that case you'd have to hold releases.",
  depends: "In that case I couldn't tell whether you can deploy.",
} as const

/**
 * Says what the deploy gate would answer with this imagined budget. An override doesn't count, since it only covers what was
 * known when it was made.
 */
async function deployText(budget: Budget, { slo, turn }: Subject): Promise<string> {
  const [standing] = isSaved(slo) ? await loadStandings(turn, [slo], false) : []
  const supposed = { holds: [], policy: NO_POLICY, ...standing, budget, override: undefined }
  const { answer, ground } = decide(supposed)
  if (ground.kind === 'frozen') return `You couldn't deploy either way. ${freezeText([ground.freeze], turn)}`
  const [policy = stricter(supposed)] = onlyInWords(supposed)
  const rule = quotedPolicy(policy, turn.viewer) ?? minimumRule(policy)
  return compact([DEPLOY_TEXTS[answer], rule]).join(' ')
}

export const whatIf = subcommand({
  about: 'The budget with one more outage, if an incident had gone differently, or the SLO were another',
  assistant: { kind: 'read' },
  hidden: 'askable',
  options: OPTIONS,
  async run(asked, context, raw): Promise<Reply> {
    const { another, target, period, deploy, failed } = asked
    if (!isOfIncident(asked) && ![another, target, period, deploy].some(Boolean))
      throw new Refusal('missing', 'What should I try? For example another outage, or another target.', EXAMPLE)
    const call = sloCall('what-if', raw)
    const subject = await findSubject(asked, call, await openReader(context))
    checkFailed(failed ? Number(failed) : undefined, subject.slo)
    const spending = await loadSpending(subject, period)
    const scenario = await scenarioOf(asked, subject, spending.budget, call)
    const isOfToday = scenario.extra.length > 0 || deploy === 'yes'
    const base = isOfToday ? spending.budget : windowOf(spending)
    const budget = imaginedBudget(base, scenario, subject, spending.hasPeriod)
    const { clock } = subject.turn
    const notes = compact([
      differenceText(base, budget, scenario),
      !spending.hasPeriod && (await periodBeforeText(budget, scenario, subject)),
      deploy === 'yes' && (await deployText(budget, subject)),
      youngRecordText({ ...base, period: budget.period }, clock),
    ])
    const result = isUntracked(budget)
      ? [untrackedText(budget, clock)]
      : [...balanceSpans(budget), pastWindowText(budget, subject), notes.length > 0 && `\n${notes.join(' ')}`]
    const sentence = [premiseText(asked, scenario, subject), '\n', ...result]
    if (asked.on && budget.now > base.now)
      return measured({ what: 'left', ...balanceJson(budget, budget.spent.seen), hypothetical: true }, ...sentence)
    const json = subjectJson(budget, subject)
    const incidents = json.incidents.filter(({ id }) => id > 0)
    return { blocks: [text(...sentence)], answer: Object.assign(json, { incidents, hypothetical: true }) }
  },
})
