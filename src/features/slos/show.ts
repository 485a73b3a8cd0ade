// /slo: what's left of one budget, or of all.

import { sloCall } from '../../core/call.ts'
import { optional } from '../../core/option.ts'
import {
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
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'
import type { Period } from '../../values/budget-period.ts'
import type { ValueKind } from '../../values/kind.ts'
import type { Turn } from '../record/confirmation.ts'
import { incidentLine } from '../record/describe.ts'
import { openReader } from '../record/reader.ts'
import { isRunning } from '../record/size.ts'
import { type Budget, isUntracked, leftAfter, loadBudget, tryBudgets, withData } from './budget.ts'
import { budgetAnswer, budgetJson, budgetRowJson, budgetsAnswer, shareOfBudget } from './budget-json.ts'
import { balanceSpans, lacksFigure } from './budget-text.ts'
import { budgetChart } from './chart.ts'
import { correctedNameText, ownSlos } from './choose.ts'
import { loadDecided } from './decided.ts'
import { nameWithService } from './definition.ts'
import {
  comparedText,
  FIGURES,
  type Figure,
  figureText,
  hasBegun,
  untrackedText,
  uptimeSentence,
  youngRecordText,
} from './figures.ts'
import { loadFreezesText } from './freeze/freezes.ts'
import { type Digest, troubleDigest, worstDigest } from './in-trouble.ts'
import { asMeasured } from './ledger.ts'
import { FEW_SLOS, sloMeant, slosMeant } from './meant.ts'
import { rightNowText } from './measured/outlook.ts'
import { caveatsText } from './measured/text.ts'
import { measuredDetails } from './measured/working.ts'
import { period as periodKind, sloName, TEAMS, words } from './options.ts'
import { outlookUnder } from './outlook.ts'
import { comparedPeriods, periodFor } from './periods.ts'
import { loadPolicies, stricter } from './policies.ts'
import { withUnreadNote } from './unread-note.ts'
import { withoutReply } from './without.ts'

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
  const running = budget.incidents.find(
    (each) => each.counts === 'yes' && isRunning(asMeasured(each, budget), budget.now),
  )
  const rest = sentences(
    figure !== 'uptime' && hasBegun(budget) && !lacksFigure(budget) && `${uptimeSentence(budget)}.`,
    running && `#${running.number} ${running.isLogged ? 'is still' : 'may still be'} going on.`,
  )
  const compared = other && comparedText(budget, other, clock)
  return spans(
    figure && bold(figureText(budget, figure)),
    figure && '. ',
    figure === 'uptime' && compared && `${compared} `,
    ...balanceSpans(budget),
    rest && ` ${rest}`,
    figure !== 'uptime' && compared && ` ${compared}`,
  )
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

const shareLeft = ({ budget }: Shown): number => shareOfBudget(budget, leftAfter(budget, budget.spent.seen)) ?? 0

/** A channel without SLOs of its own may see a whole company's. */
async function digestOf(worstFirst: readonly Shown[], asked: Asked, turn: Turn): Promise<Digest | undefined> {
  if (asked.teams || worstFirst.length <= FEW_SLOS || ownSlos(turn).length > 0) return undefined
  const budgets = worstFirst.map(({ budget }) => budget)
  return asked.figure ? worstDigest(budgets) : troubleDigest(budgets, asked.period === undefined, turn)
}

async function overviewReply(all: readonly Shown[], asked: Asked, turn: Turn): Promise<Reply> {
  const worstFirst = all.toSorted((a, b) => shareLeft(a) - shareLeft(b))
  const digest = await digestOf(worstFirst, asked, turn)
  const listed = worstFirst.filter(({ budget }) => digest?.remarks.has(budget) ?? true)
  const rows = listed.map((each) => {
    const rest = sentences(rightNowText(each.budget, turn.clock), each.decided, digest?.remarks.get(each.budget))
    return spans(
      `${nameWithService(each.budget.slo)}: `,
      ...standingSpans(each, asked.figure, turn),
      rest && ` ${rest}`,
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
  return withParts(reply, note(spotlessText(listed, turn)))
}

/** An uptime of 100% may only mean that its record is young. */
function spotlessText(all: readonly Shown[], { clock }: Turn): string {
  const young = all
    .map(({ budget }) => budget)
    .filter((each) => each.incidents.length === 0 && !isUntracked(each) && youngRecordText(each, clock))
  const [first] = young
  if (!first) return ''
  if (all.length === 1) return youngRecordText(first, clock)
  return `My record of ${listText(young.map(({ slo }) => slo.name))} is shorter than that, so earlier outages may be missing.`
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
        : withParts(await oneReply(all[0] as Shown, name, asked, turn), note(spotlessText(all, turn)))
    const freezes = period === undefined && (await loadFreezesText(slos, turn))
    return withUnreadNote(withParts(reply, caveat(freezes)), slos, turn)
  },
})
