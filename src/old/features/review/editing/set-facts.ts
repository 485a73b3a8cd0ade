// slo facts: sets any of a review's slots, in any order, and asks for the next one that a figure needs.

import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Call, Raw } from '../../../../core/call.ts'
import { allOf, parseJsonAs, sloCall, withArguments } from '../../../../core/call.ts'
import type { Args } from '../../../../core/option.ts'
import { optional } from '../../../../core/option.ts'
import { omitUndefined } from '../../../../core/read/question.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { delegateTo } from '../../../../core/replies/delegate.ts'
import { compact } from '../../../../core/reply.ts'
import { capitalized } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { haveSamePhases } from '../../../../imports/flat-incident.ts'
import { fieldOptions, INCIDENT_FIELDS } from '../../../../incidents/fields.ts'
import { freeText } from '../../../../incidents/options.ts'
import { clockForTimes } from '../../../../slos/ask-zone.ts'
import { targetToPercent } from '../../../../slos/definition.ts'
import { window as windowKind } from '../../../../slos/options.ts'
import type { SloRow } from '../../../../store/schema.ts'
import { yesOrNo } from '../../../../values/choice.ts'
import { badWhen } from '../../../../values/outage/report.ts'
import { chatValuesIn } from '../../../../values/scan/chat.ts'
import { findName, nameKey } from '../../../../values/slo-names.ts'
import { targetKind } from '../../../../values/target.ts'
import { dateOf } from '../../../../values/time.ts'
import { usualTraffic } from '../../../../values/traffic.ts'
import type { Effect } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Receipt, Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import type { Thread } from '../../../declarations/thread.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { sloName } from '../../slo/options.ts'
import { isShareOpen } from '../../slo/phases.ts'
import { hasVagueStart } from '../../slo/size.ts'
import { isSizeMeasured } from '../cost/burn-cost.ts'
import { costsOfReview, knownCosts, sloOfIncident } from '../cost/cost.ts'
import { sharesText, uncountedText, windowText } from '../cost/cost-text.ts'
import { checkCount, eventsOfSum, saveTrafficChoice, untimedCostText } from '../cost/event-budget.ts'
import { doubtButtons, doubtOfValue } from '../facts/doubts.ts'
import { changeTexts, failedBeforeText, slotQuestion } from '../facts/facts-text.ts'
import { RUNNING, SLOT_OPTIONS, UNKNOWN_TIME, withSlots } from '../facts/slots.ts'
import type { ToldOutage } from '../facts/told-outage.ts'
import { editsForFacts, otherService, pendingFacts, toldOutageOf, toldOutagesOf } from '../facts/told-outage.ts'
import { changedSince, type Edit, withTimesTold } from '../record/edits.ts'
import type { Facts } from '../record/facts.ts'
import { missingSlots, placeFacts, placeMoment, placeSpells, SLOTS } from '../record/facts.ts'
import { NTH, whichOutage } from '../record/find.ts'
import { loadReview, threadReview } from '../record/load.ts'
import type { Review, ReviewedIncident } from '../record/review.ts'
import { affectedService, loggedIncidents } from '../record/review.ts'
import { outageAt, serviceNamed } from '../record/services.ts'
import { rangesIn } from '../record/told-times.ts'
import { askIfLogged } from './logged-facts.ts'
import { checkWindow } from './own-window.ts'
import { editReply } from './save-and-reply.ts'
import { type ChosenZone, clockForOptions } from './zones.ts'

const OPTIONS = {
  ...SLOT_OPTIONS,
  name: optional(sloName, 'The saved SLO, or else the service. Another name adds one'),
  service: optional(sloName, "Another name for the review's first service"),
  nth: NTH,
  target: optional(targetKind('target'), 'The target, if no SLO is saved'),
  window: optional(windowKind, "That target's window"),
  traffic: optional(usualTraffic, 'If its SLO counts events: 2M a day'),
  failed: fieldOptions(INCIDENT_FIELDS).failed,
  severity: fieldOptions(INCIDENT_FIELDS).severity,
  phases: optional(freeText, 'Further relapses and changes of the share, as a JSON list of these options'),
  doubts: optional(freeText, 'Values that may belong in a slot, as a JSON list of these options'),
  settled: optional(yesOrNo, "Whether it's right as it is, so that no doubt is left"),
  ask: optional(yesOrNo, 'Whether to ask for the next missing slot'),
  review: optional(freeText, 'The review that a button belongs to'),
}
type Values = Args<typeof OPTIONS>

const MOST_DOUBTS = 4
const listSchema = z.array(z.record(z.string(), z.string().max(100))).max(20)
const listIn = (json: string | undefined): readonly Raw[] => parseJsonAs(listSchema, json ?? '') ?? []

function whichOf(candidates: readonly ReviewedIncident[], review: Review, call: Call): Refusal {
  const { code, message, example, choices } = whichOutage(review, call)
  const offered = candidates.slice(-choices.length)
  const each = choices.map(({ label }, at) => ({
    label,
    call: withArguments(call, { nth: `${review.incidents.indexOf(offered[at] as ReviewedIncident) + 1}` }),
  }))
  const mayBeBoth = candidates.length === 2 && Object.keys(call.raw).join() === 'share' && !loggedIncidents(review)[0]
  const both = mayBeBoth && { label: 'Both', call: allOf(each.map((choice) => choice.call)) }
  return new Refusal(code, message, example).offering(compact([...each, both]))
}

/** The thread's review, with the name and the target that the call gives its first service. */
async function findToldOutage(values: Values, call: Call, context: Context): Promise<ToldOutage> {
  const { service: renamed, name = renamed, nth, target, window } = values
  const [current, slos] = await Promise.all([threadReview(context), loadSlos(context)])
  if (values.review !== undefined && values.review !== current.key.review) throw changedSince()
  if (renamed && loggedIncidents(current)[0]) throw changedSince()
  const meant = outageAt(nth, values.name, current)
  const service = meant ? meant.service : otherService(values.name, current, slos)
  const slo = service ? current.slo : name === undefined ? current.slo : findName(name, slos)
  const percent = target && targetToPercent(target)
  const unsaved = service ? {} : { service: name, target: percent ? Number(percent) : undefined, window }
  const further = service && !service.slo && percent ? { ...service, target: percent } : service
  if (further) checkWindow(further, current, call)
  // A new review takes the zone in which its start was written.
  const setsZone = !current.incidents[0] && !context.asker.direct && !values.start?.endsWith('Z')
  const zone = setsZone ? chatValuesIn(values.start ?? '').find((each) => each.kind === 'time')?.zone : undefined
  const subject = { ...current.subject, ...(zone && { zone }), slo: slo?.name, ...(!slo && omitUndefined(unsaved)) }
  const review = await loadReview(subject, context)
  const isOfOne = SLOTS.some((slot) => slot in call.raw && slot !== 'name' && slot !== 'detected')
  const candidates = name === undefined ? review.incidents : (serviceNamed(name, review)?.incidents ?? [])
  if (isOfOne && !meant && candidates.length > 1) throw whichOf(candidates, review, call)
  return toldOutageOf(review, further, outageAt(nth, values.name, review))
}

/** Drops the doubts, and the phases that never got their times. */
function withoutDoubts(facts: Facts): Facts {
  const spells = placeSpells(facts)
  return {
    ...facts,
    doubts: [],
    origins: {},
    shifts: facts.shifts?.filter(
      ({ since }) => since && (placeMoment(since, facts) ?? 0) <= (spells.at(-1)?.to ?? Infinity),
    ),
    relapses: facts.relapses?.filter((_, at) => spells[at + 1]?.from && (spells[at + 1]?.to ?? facts.isRunning)),
  }
}

/** "It's right as it is" goes for the review's other services too. One that never got its times wasn't hit. */
const settleOthers = ({ review }: ToldOutage, { settled }: Values, slos: readonly SloRow[]): Edit[] =>
  (settled === 'yes' ? toldOutagesOf(review, slos) : []).flatMap((each): Edit[] => {
    if (!each.service) return []
    return each.incident
      ? editsForFacts(each, withoutDoubts(each.facts))
      : [{ op: 'drop-facts', service: nameKey(each.service.name) }]
  })

function factsAfter(outage: ToldOutage, values: Values, clock = outage.review.clock): Facts {
  const { facts: before, review, service } = outage
  // Another service's outage is on the review's day, unless somebody says otherwise.
  const first = service && !before.day && toldOutageOf(review).facts
  const from = first && placeSpells(first)[0].from
  const start = first
    ? { ...before, day: first.day ?? (from ? `${dateOf(from, first.zone)}` : undefined), part: first.part }
    : before
  const details = omitUndefined({ traffic: values.traffic, failed: values.failed, severity: values.severity })
  const facts = [values, ...listIn(values.phases)].reduce<Facts>((all, each) => withSlots(all, each, clock), {
    ...start,
    ...details,
  })
  if (values.settled === 'yes') return withoutDoubts(facts)
  const added = listIn(values.doubts).filter((raw) => doubtOfValue(raw, { ...outage, facts }))
  const kept = (facts.doubts ?? []).filter((old) => !added.some((each) => isDeepStrictEqual(each, old)))
  return { ...facts, doubts: [...kept, ...added].slice(-MOST_DOUBTS) }
}

async function costClause(outage: ToldOutage, after: Review, values: Values, context: Context): Promise<string> {
  const { incident } = toldOutageOf(after, outage.service)
  const hasTarget = (values.target ?? values.window ?? values.traffic ?? values.failed) !== undefined
  if (!incident) return hasTarget ? untimedCostText(after, context) : ''
  const uncounted = uncountedText(sloOfIncident(after, incident), [incident])
  const isSame =
    outage.incident && incident && haveSamePhases(outage.incident, incident) && !isShareOpen(outage.incident)
  const hadTarget =
    context.thread.subject?.target === after.subject.target && context.thread.subject?.slo === after.subject.slo
  if (!incident.endsAt || (isSame && hadTarget && !hasTarget)) return ''
  const costs = await costsOfReview(after, context)
  const isCounted = knownCosts(costs).some(isSizeMeasured)
  if (!isCounted && (isShareOpen(incident) || (uncounted && incident.openShare))) return ''
  const [cost, other] = knownCosts(costs)
  const isOld = cost && !other && after.clock.now.epochMilliseconds - cost.period.to > cost.period.to - cost.period.from
  const shares = `${sharesText(costs)}${isOld ? ` ${windowText(cost)}` : ''}`
  const isWhole =
    toldOutageOf(after, outage.service).facts.origins?.share === 'derived' && !incident.phases && !incident.failed
  return shares && `${isWhole && !isCounted ? "As a full outage, that's" : "That's"} ${shares}.${uncounted}`
}

function receiptText(
  outage: ToldOutage,
  facts: Facts,
  { target, window, ask, doubts }: Values,
  { thread: { subject } }: Context,
): string {
  const { review, service } = outage
  const { name: assumed, slo } = affectedService(review, { service })
  const name = listIn(doubts).find((doubt) => doubt.service)?.service ?? assumed
  const isNamed = service !== undefined || (name !== '' && name !== (subject?.slo ?? subject?.service))
  const objective =
    target &&
    (slo
      ? `I count against the saved SLO of ${slo.target}%`
      : `SLO ${targetToPercent(target)}%${window ? ` over ${window}` : ''}`)
  const zone = review.subject.zone !== subject?.zone && `times in ${zoneLabel(review.clock.zone)}`
  const changes = compact([...changeTexts(outage.facts, facts, review.clock), zone, objective]).join(', ')
  if (isNamed && !changes && !service && (outage.incident || ask === 'no')) return `This review is about ${name}.`
  return isNamed ? `${compact([name, changes]).join(', ')}.` : changes && `${capitalized(changes)}.`
}

const LENGTH_OPTIONS = ['length', 'share', 'name', 'nth', 'rough', 'review', 'ask']
const TIME_OPTIONS = ['start', 'end', 'detected', 'relapse', 'since']

/** The writer's clock or the review's. Times that may be logged are never read in a zone that's only assumed. */
async function clockForSlots(review: Review, hasSlos: boolean, call: Call, context: Context): Promise<ChosenZone> {
  const options = TIME_OPTIONS.filter((name) => call.raw[name]?.includes(':') && !call.raw[name].endsWith('Z'))
  if (!options[0]) return { clock: review.clock, remark: '' }
  if (review.clock.isAssumed && hasSlos)
    await clockForTimes(options.map((name) => call.raw[name]).join(' '), call, context)
  return clockForOptions(options, call, review, context)
}

/** People answer a colleague without a mention, and such a message never reaches Nines. So a thread's first question says so. */
function withHowToAnswer(question: string, { asker, thread }: Context): { question: string; thread?: Thread } {
  if (!question || asker.direct || thread.knowsToMention) return { question }
  return { question: `${question} Mention me in your answer.`, thread: { knowsToMention: true } }
}

/** Marks the times that somebody has stated, which settle a vague outage even if they're the ones that stood in for it. */
function withToldSlots(edits: readonly Edit[], { review, incident }: ToldOutage, values: Values): Edit[] {
  const isStated = (slot: 'start' | 'end' | 'length' | 'share'): boolean =>
    ![undefined, RUNNING, UNKNOWN_TIME].includes(values[slot]) && !values.assumed?.includes(slot)
  const told = {
    start: isStated('start'),
    end: isStated('end'),
    length: isStated('length'),
    share: isStated('share') && !values.since,
  }
  if (values.relapse || !Object.values(told).some(Boolean)) return [...edits]
  const marker: Edit[] =
    incident && rangesIn(review, incident) ? [{ op: 'change-incident', id: incident.id, set: {} }] : []
  return withTimesTold([...edits, ...marker], told, incident?.id)
}

/** A length alone says neither when a vague outage began nor when it ended, but facts would count it from the start. */
function isLengthOfVague({ incident }: ToldOutage, raw: Raw): boolean {
  const isOnlyLength = 'length' in raw && Object.keys(raw).every((name) => LENGTH_OPTIONS.includes(name))
  return isOnlyLength && incident !== undefined && !incident.phases && hasVagueStart(incident)
}

type AskedSlot = Parameters<typeof slotQuestion>[0]

/** The first slot that is missing, unless it has been asked for before or a doubt comes first. */
function slotToAsk(outage: ToldOutage, told: Facts, values: Values, hasSeveralSlos: boolean): AskedSlot | undefined {
  const { review, incident } = outage
  const lacksName = hasSeveralSlos && affectedService(review, outage).name === '' && !review.target
  const isCounted = Boolean(affectedService(review, outage).slo?.indicator)
  const slots = missingSlots(told).filter((slot) => slot !== 'share' || !isCounted)
  const [missing] = [...slots, ...(lacksName ? (['name'] as const) : [])]
  if (!missing || values.ask === 'no' || incident?.number || told.asked?.includes(missing)) return undefined
  const hasDoubt = listIn(values.doubts).some((each) => !each.service)
  return hasDoubt || (told.failed && missing === 'start') ? undefined : missing
}

interface Saved {
  readonly outage: ToldOutage
  readonly facts: Facts
  readonly values: Values
  readonly edits: readonly Edit[]
  readonly asked: AskedSlot | undefined
}

function nextQuestion({ outage, facts, values, asked }: Saved): string {
  if (asked) return slotQuestion(asked, facts)
  const { traffic, indicator } = affectedService(outage.review, outage).slo ?? {}
  return values.failed && !traffic && !facts.traffic && !indicator ? "What's its usual traffic?" : ''
}

function noNewsText({ facts, incidents }: Review, { settled }: Values): string {
  if (settled) return 'OK, it stays as it is.'
  return facts || incidents[0] ? '' : "I've started a review."
}

/** Words the receipt of saved facts: what's new, what it costs, and the next question. */
async function withReceipt(reply: Reply, saved: Saved, context: Context): Promise<Reply> {
  const { outage, facts, values, edits } = saved
  const { review } = outage
  const [receipt] = reply.receipts as [Receipt]
  const after = { ...receipt.after, waiting: [] }
  const doubts = listIn(values.doubts).flatMap((raw) => doubtOfValue(raw, toldOutageOf(after, outage.service)) ?? [])
  const dropped = edits.flatMap((edit) => (edit.op === 'drop-facts' ? `I won't count ${edit.service}.` : []))
  const news = compact([
    receiptText(outage, facts, values, context),
    ...dropped,
    ...new Set(doubts.map((each) => each.text)),
  ]).join(' ')
  const cost = doubts[0] ? '' : await costClause(outage, after, values, context)
  const { question, thread } = withHowToAnswer(nextQuestion(saved), context)
  const slots = {
    news: news || noNewsText(review, values),
    cost: cost && compact([cost, failedBeforeText(facts)]).join(' '),
    question,
    buttons: doubts[0] && doubtButtons(doubts, review, context),
  }
  const answer = { ...reply.answer, ...pendingFacts(after) }
  return { ...reply, answer, thread: { ...reply.thread, ...thread }, receipts: [{ ...receipt, slots }] }
}

async function saveFacts(outage: ToldOutage, values: Values, call: Call, context: Context): Promise<Reply> {
  const { review } = outage
  const slos = await loadSlos(context)
  const { clock, remark } = await clockForSlots(review, slos.length > 0, call, context)
  const told = factsAfter({ ...outage, facts: { ...outage.facts, ...eventsOfSum(outage, context) } }, values, clock)
  checkCount(outage, told)
  const asked = slotToAsk(outage, told, values, slos.length > 1)
  const facts = { ...told, asked: compact([...(told.asked ?? []), asked]) }
  const edits = [...withToldSlots(editsForFacts(outage, facts), outage, values), ...settleOthers(outage, values, slos)]
  // A further service's target is stored with its incident.
  if (values.target && outage.service?.target && !placeFacts(facts))
    throw badWhen(`When was ${outage.service.name} down?`)
  askIfLogged(outage, edits, listIn(values.doubts))
  const check = (stored: Review): void => {
    if (!isDeepStrictEqual(stored.facts, review.facts)) throw new Overtaken()
  }
  const { service, slo, target } = context.thread.subject ?? {}
  const oldObjective = { service: service ?? slo, target: target?.toString() }
  const instead = saveTrafficChoice(outage, values.traffic)
  const reply = await editReply(review, edits, context, {
    check,
    call,
    instead,
    remark: compact([remark, instead && "The saved SLO doesn't count by that traffic yet."]).join(' '),
    ...(placeFacts(facts) && !outage.incident?.number && { oldObjective }),
  })
  return withReceipt(reply, { outage, facts, values, edits, asked }, context)
}

/** Somebody else's facts were saved first, so ours have to be laid over theirs. */
class Overtaken extends Error {}

export const setFacts = subcommand({
  about: "Set what's known so far of this thread's outage",
  traits: { identifiesOutage: true, setsTimes: true, setsFacts: true },
  hidden: 'plumbing',
  changes: true,
  stakes: 'adds',
  options: OPTIONS,
  async effect(values, context, raw): Promise<Effect> {
    const outage = await findToldOutage(values, sloCall('facts', raw), context)
    const news = receiptText(outage, factsAfter(outage, values), values, context).slice(0, -1)
    return { question: news ? `Should I put this into the review: ${news}?` : 'Should I start a review?' }
  },
  async run(values, context, raw): Promise<Reply> {
    const call = sloCall('facts', raw)
    const { length, share, name, nth } = raw
    for (;;) {
      const outage = await findToldOutage(values, call, context)
      if (isLengthOfVague(outage, raw)) return delegateTo(sloCall('edit', { length, share, name, nth }), context)
      try {
        return await saveFacts(outage, values, call, context)
      } catch (error) {
        if (!(error instanceof Overtaken)) throw error
      }
    }
  },
})
