// /slo: what's left of one budget, or of all.

import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import {
  type Block,
  bold,
  buttons,
  caveat,
  compact,
  list,
  note,
  type Reply,
  smallText,
  spans,
  type Text,
  text,
  withParts,
} from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import { sign } from '../../lib/math/rational.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import type { Period } from '../../values/periods/period.ts'
import { readPeriod } from '../../values/periods/read.ts'
import { bareSeverity, severityIn } from '../../values/severity.ts'
import { namesDay, valuesIn } from '../../values/values.ts'
import type { Turn } from '../record/confirmation.ts'
import { incidentLine } from '../record/describe.ts'
import { openReader } from '../record/reader.ts'
import { isRunning, startOf } from '../record/size.ts'
import { type Budget, countedIn, isUntracked, leftAfter } from './budget.ts'
import { budgetAnswer, budgetJson, budgetRowJson, budgetsAnswer, shareOfBudget } from './budget-json.ts'
import { incidentsChart } from './budget-line.ts'
import { balanceSpans, isSettled, lacksFigure, numberOf } from './budget-text.ts'
import { correctedNameText, FEW_SLOS, ownSlos, sloMeant, slosMeant } from './choose.ts'
import { nameWithService } from './definition.ts'
import { loadDecided } from './exclusions.ts'
import {
  comparedText,
  FIGURES,
  type Figure,
  figureText,
  hasBegun,
  outlookUnder,
  untrackedText,
  uptimeSentence,
  uptimeText,
  youngRecordText,
} from './figures.ts'
import { loadFreezesText } from './freeze/freezes.ts'
import { asMeasured } from './ledger.ts'
import { comparedPeriods, loadBudget, periodFor, tryBudgets, withData } from './load-budget.ts'
import { measuredChart, measuredDetails } from './measured/details.ts'
import { rightNowText } from './measured/outlook.ts'
import { caveatsText } from './measured/text.ts'
import { computeWhatIf } from './measured/what-if.ts'
import { period as periodKind, sloName, TEAMS, words } from './options.ts'
import { loadPolicies } from './policies.ts'
import { loadStandings, withUnreadNote } from './standing.ts'
import { decide, leavesEnough, stricter, type Verdict } from './verdict.ts'

const MOST_SHOWN = 5
const MOST_BUTTONS = 3

const figureKind: ValueKind<Figure> = {
  name: 'figure',
  expects: listText(FIGURES, 'or'),
  example: '/slo figure=uptime',
  choices: FIGURES.map((value) => ({ label: value, value })),
  read(given) {
    const figure = FIGURES.find((each) => each === given.toLowerCase())
    if (figure) return figure
    throw new Refusal('bad-choice', `I have no figure called ${quoted(given)}.`, figureKind.example, FIGURES)
  },
}

/** A budget with all else that its reply says. */
interface Shown {
  readonly budget: Budget
  /** That of the period to compare with. */
  readonly other: Budget | undefined
  readonly decided: string
}

type Asked = Readonly<Record<'period' | 'versus' | 'teams', string | undefined>> & {
  readonly figure: Figure | undefined
}

/** Loads each SLO's budget for the period that was asked for, the one to compare it with, and the text on its exclusions and override. */
async function loadShown(slos: readonly SloRow[], { period, versus }: Asked, turn: Turn): Promise<Shown[]> {
  const periods = await Promise.all(
    slos.map(async (slo) =>
      versus ? comparedPeriods(slo, period, versus, turn) : [await periodFor(slo, period, turn)],
    ),
  )
  const load = (nth: number) =>
    tryBudgets(turn, slos, { periodOf: (slo) => periods[slos.indexOf(slo)]?.[nth] as Period })
  const [budgets, others] = await Promise.all([load(0), versus ? load(1) : []])
  const decidedOn = await loadDecided(budgets, turn)
  return budgets.map((budget, at) => ({ budget, other: others[at], decided: decidedOn(budget) }))
}

const sentences = (...all: readonly (string | false | undefined)[]): string => compact(all).join(' ')

/** The figure that was asked for, the balance and the uptime. */
function standingSpans({ budget, other }: Shown, figure: Figure | undefined, { clock }: Turn): Text {
  if (isUntracked(budget)) return spans(untrackedText(budget, clock))
  if (budget.problem) return balanceSpans(budget)
  const running = countedIn(budget).find((each) => isRunning(asMeasured(each, budget), budget.now))
  const details = sentences(
    figure !== 'uptime' && hasBegun(budget) && !lacksFigure(budget) && `${uptimeSentence(budget)}.`,
    running && `#${running.number} ${running.isLogged ? 'is still' : 'may still be'} going on.`,
  )
  const compared = other && comparedText(budget, other, clock)
  return spans(
    figure && bold(figureText(budget, figure)),
    figure && '. ',
    // The comparison follows the uptime, which comes first if it was asked for, and otherwise in the details.
    figure === 'uptime' && compared && `${compared} `,
    ...balanceSpans(budget),
    details && ` ${details}`,
    figure !== 'uptime' && compared && ` ${compared}`,
  )
}

/** The chart of a budget. There's none if nothing was spent, or if the figure leaves out an outage, since one line would show it as known. */
function budgetChart(budget: Budget, zone: string): Block[] {
  const { period, allowed, spent, measured, now } = budget
  if (sign(allowed) <= 0 || sign(spent.seen) === 0 || !isSettled(budget)) return []
  const span = Math.max(1, Math.min(period.to - 1, now) - period.from)
  return [measured ? measuredChart(budget, measured, span, zone) : incidentsChart(budget, span, zone)]
}

async function oneReply(shown: Shown, name: string, { figure }: Asked, turn: Turn): Promise<Reply> {
  const { budget, decided } = shown
  const { incidents, slo } = withData(budget)
  const { minimum } = stricter((await loadPolicies([slo], turn))(slo))
  const next = sentences(outlookUnder(minimum, budget, turn.clock), caveatsText(budget, turn.clock), decided)
  const rows = incidents.slice(-MOST_SHOWN).map((each) => spans(incidentLine(each, turn, { withService: false })))
  const notes = sentences(
    !!slo.service && `Its service is ${slo.service}.`,
    incidents.length > MOST_SHOWN && `Those are the latest ${MOST_SHOWN} of ${incidents.length} incidents.`,
    incidents.length > 0 && youngRecordText(budget, turn.clock),
  )
  return {
    blocks: [
      text(...standingSpans(shown, figure, turn), correctedNameText(name, slo), next && `\n${next}`),
      ...(rows.length > 0 ? [list(rows)] : []),
      ...budgetChart(budget, turn.clock.zone),
      ...smallText(notes),
      ...measuredDetails(budget, turn),
    ],
    answer: budgetJson(budget),
  }
}

const MOST_LISTED = 10

interface Digest {
  /** Says how many there are. */
  readonly lead: string
  /** Those to list, each with what its balance may not show. */
  readonly remarks: ReadonlyMap<Budget, string>
}

const REMARKS: Readonly<Record<Verdict['answer'], string>> = {
  no: 'Its gate is closed.',
  depends: "I can't say whether it may deploy.",
  yes: '',
}

/** The budgets in trouble, each with a remark. Today that's any whose gate isn't open by its budget, and in another period any that may have been spent. */
async function findTroubles(budgets: readonly Budget[], isToday: boolean, turn: Turn): Promise<Digest['remarks']> {
  if (!isToday) {
    const spent = budgets.filter(
      (each) => !isUntracked(each) && !leavesEnough(each, each.spent.withUnconfirmed, null),
    )
    return new Map(spent.map((each) => [each, '']))
  }
  const slos = budgets.map(({ slo }) => slo)
  const standings = await loadStandings(turn, slos, turn.context.allowsOverrides, budgets)
  const verdicts = standings.map((standing) => decide({ ...standing, freezes: [] }))
  const troubled = verdicts.filter(({ ground }) => ground.kind !== 'enough' && ground.kind !== 'words')
  return new Map(troubled.map(({ budget, answer }) => [budget, REMARKS[answer]]))
}

function troubleCountText(troubled: number, all: number): string {
  if (troubled === 0) return `I have no trouble on record for any of the ${all} SLOs that I can show here.`
  const worst = troubled > MOST_LISTED ? ` These are the ${MOST_LISTED} with the least budget left.` : ''
  return `${troubled} of ${all} SLOs ${troubled === 1 ? 'is' : 'are'} in trouble.${worst}`
}

const shareLeft = ({ budget }: Shown): number => shareOfBudget(budget, leftAfter(budget, budget.spent.seen)) ?? 0

/** Picks the SLOs to list in a channel that has none of its own, and may see a whole company's. Undefined if all are listed. */
async function buildDigest(worstFirst: readonly Shown[], asked: Asked, turn: Turn): Promise<Digest | undefined> {
  if (asked.teams || worstFirst.length <= FEW_SLOS || ownSlos(turn).length > 0) return undefined
  const budgets = worstFirst.map(({ budget }) => budget)
  if (!asked.figure) {
    const troubles = await findTroubles(budgets, asked.period === undefined, turn)
    return {
      lead: troubleCountText(troubles.size, budgets.length),
      remarks: new Map([...troubles].slice(0, MOST_LISTED)),
    }
  }
  // Every SLO has the figure that was asked for, so the worst are listed, in trouble or not.
  if (budgets.length <= MOST_LISTED) return undefined
  const lead = `These ${MOST_LISTED} of ${budgets.length} SLOs have the least budget left.`
  return { lead, remarks: new Map(budgets.slice(0, MOST_LISTED).map((budget) => [budget, ''])) }
}

async function overviewReply(all: readonly Shown[], asked: Asked, turn: Turn): Promise<Reply> {
  const worstFirst = all.toSorted((a, b) => shareLeft(a) - shareLeft(b))
  const digest = await buildDigest(worstFirst, asked, turn)
  const listed = worstFirst.filter(({ budget }) => digest?.remarks.has(budget) ?? true)
  const rows = listed.map((each) => {
    const remarks = sentences(rightNowText(each.budget, turn.clock), each.decided, digest?.remarks.get(each.budget))
    return spans(
      `${nameWithService(each.budget.slo)}: `,
      ...standingSpans(each, asked.figure, turn),
      remarks && ` ${remarks}`,
    )
  })
  const { button } = turn.context
  const showAll = digest && button('Show all', sloCall('show', { ...asked, teams: 'all' }))
  const details = listed
    .slice(0, showAll ? MOST_BUTTONS - 1 : MOST_BUTTONS)
    .map(({ budget: { slo } }) =>
      button(`Show ${slo.name}`, sloCall('show', { ...asked, teams: undefined, name: slo.name })),
    )
  const reply: Reply = {
    blocks: [
      ...compact([digest && text(digest.lead), rows.length > 0 && list(rows)]),
      ...buttons([...details, showAll]),
    ],
    answer: Object.assign({ type: 'slos' as const }, { slos: worstFirst.map(({ budget }) => budgetRowJson(budget)) }),
  }
  return withParts(reply, note(shortRecordText(listed, turn)))
}

/** Warns if an SLO without incidents has only been on record for a part of the period, since its uptime of 100% may mislead. */
function shortRecordText(all: readonly Shown[], { clock }: Turn): string {
  const young = all
    .map(({ budget }) => budget)
    .filter((each) => each.incidents.length === 0 && !isUntracked(each) && youngRecordText(each, clock))
  const [first] = young
  if (!first) return ''
  if (all.length === 1) return youngRecordText(first, clock)
  return `My record of ${listText(young.map(({ slo }) => slo.name))} is shorter than that, so earlier outages may be missing.`
}

const MOST_NAMED = 5

/** The incidents that "#3", "last", "sev2" or "yesterday" stands for. */
async function incidentsNamed(
  typed: string,
  incidents: readonly Incident[],
  turn: Turn,
): Promise<readonly Incident[]> {
  if (/^#?\d+$/.test(typed)) return incidents.filter(({ number }) => number === Number(typed.replace('#', '')))
  if (typed.toLowerCase() === 'last') return incidents.slice(-1)
  const severity = severityIn(typed) ?? bareSeverity(typed)
  if (severity) return incidents.filter((each) => each.severity === severity)
  if (!valuesIn(typed).some((value) => namesDay(value) || value.kind === 'period')) {
    const message = `I can't tell which incident ${quoted(typed)} is. Give its number, its day or its severity.`
    throw new Refusal('no-incident', message, '/slo checkout without=1')
  }
  const { from, to } = await readPeriod(typed, turn.context, turn.clock.zone)
  return incidents.filter((each) => startOf(each) >= from && startOf(each) < to)
}

/** The incidents that a list such as "#1, #3 and yesterday" names. Throws a Refusal if a part of it fits none in the period. */
async function incidentsInList(typed: string, { incidents, slo, period }: Budget, turn: Turn): Promise<Incident[]> {
  const parts = typed.split(/,|&|\band\b/i).flatMap((part) => part.trim() || [])
  const found = new Set<Incident>()
  for (const part of parts.length > 0 ? parts : [typed]) {
    const named = await incidentsNamed(part, incidents, turn)
    if (named.length === 0)
      throw new Refusal(
        'no-incident',
        `${slo.name} has no incident for ${quoted(part)} ${period.text}.`,
        '/slo incidents',
      )
    for (const each of named) found.add(each)
  }
  return incidents.filter((each) => found.has(each))
}

/** A budget as it would be without some of its incidents. */
async function withoutReply(real: Budget, typed: string, figure: Figure | undefined, turn: Turn): Promise<Reply> {
  const gone = await incidentsInList(typed, real, turn)
  const incidents = real.incidents.filter((each) => !gone.includes(each))
  const badNews = real.badNews.filter(({ incident }) => incidents.some(({ id }) => id === incident))
  const budget = computeWhatIf(real, { ...real, incidents, badNews })
  const names = gone.length > MOST_NAMED ? plural(gone.length, 'incident') : listText(gone.map(numberOf))
  const young = youngRecordText(real, turn.clock)
  return {
    blocks: [
      text(
        `As a what-if for ${real.slo.name}, without ${names}.\n`,
        figure && figure !== 'uptime' && bold(`${figureText(budget, figure)}. `),
        ...balanceSpans(budget),
        `\nUptime would be ${uptimeText(budget)}, and it's really ${uptimeText(real)}.`,
        young && ` ${young}`,
      ),
    ],
    answer: Object.assign(budgetJson(budget), { hypothetical: true }),
  }
}

export const show = subcommand({
  about: "What's left of a budget, or of all, and the uptime",
  assistant: { kind: 'read', usage: '[name=] [period=]' },
  options: {
    name: optional(sloName, 'Which SLO'),
    period: optional(periodKind, 'Another window, such as October or "1 Nov to 10 Dec"'),
    without: optional(
      words('incidents', 'numbers, days or severities'),
      'Incidents to leave out, by number, day or severity',
    ),
    figure: optional(figureKind, 'What leads'),
    versus: optional(periodKind, 'A period to compare with, or "before"'),
    ...TEAMS,
  },
  example: '/slo',
  verbs: ['show', 'status', 'left'],
  unnamed: ['name', 'period'],
  answers: [budgetsAnswer, budgetAnswer],
  async run({ name, period, without, figure, versus, teams }, context): Promise<Reply> {
    const turn = await openReader(context)
    if (without && versus)
      throw new Refusal(
        'which',
        'I can leave incidents out or compare periods, but not both at once.',
        '/slo without=1',
      )
    if (without) {
      const slo = sloMeant(name, turn)
      return withoutReply(await loadBudget(turn, slo, await periodFor(slo, period, turn)), without, figure, turn)
    }
    const asked: Asked = { period, versus, teams, figure: figure ?? (versus ? 'uptime' : undefined) }
    const slos = teams && name === undefined && turn.slos.length > 0 ? turn.slos : slosMeant(name, turn)
    const all = await loadShown(slos, asked, turn)
    const reply =
      name === undefined
        ? await overviewReply(all, asked, turn)
        : withParts(await oneReply(all[0] as Shown, name, asked, turn), note(shortRecordText(all, turn)))
    const freezes = period === undefined && (await loadFreezesText(slos, turn))
    return withUnreadNote(withParts(reply, caveat(freezes)), slos, turn)
  },
})
