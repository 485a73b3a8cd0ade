// The buttons under a language model's answer: **Keep 14:05–14:41, 58%** with **Change**, and the offer of the thread's lines that follows.
//
// A button carries the values that it shows, and nobody's words. So nothing is held for it, and it doesn't expire.

import { allOf, type Call, sloCall } from '../../../declarations/call.ts'
import type { Overwrite } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { optional } from '../../../declarations/option.ts'
import { note, ranked, withParts } from '../../../declarations/parts.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { type Button, compact, type Field, type Reply, text } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { lastChange, loadTalk } from '../../../declarations/team-thread.ts'
import { plural } from '../../../format/numbers.ts'
import { shortened } from '../../../format/text.ts'
import { partsOfReply } from '../../../replies/layout.ts'
import type { SloRow } from '../../../store/schema.ts'
import type { Incident } from '../../../store/slos.ts'
import { printPhase } from '../../../values/outage/phases.ts'
import { printImpact, printOutages } from '../../../values/outage/print.ts'
import { placeOf } from '../../../values/slo-names.ts'
import { dateTimeText, HOUR_MS, lengthText } from '../../../values/time.ts'
import { isShareOpen, percentText } from '../../slo/assumptions.ts'
import { loadSlos, usualSlos } from '../../slo/command-context.ts'
import { incidentToOutages } from '../../slo/incident-time.ts'
import { yesOrNo } from '../../slo/options.ts'
import { haveSamePhases } from '../../slo/phases.ts'
import { describeOverwrite, editReply } from '../editing/save-and-reply.ts'
import { toldOutageOf } from '../facts/plan.ts'
import { buildOfferAnswer, inScope, MOST_TICKS, newProposals, previewBlocks, reviewHere } from '../imports/preview.ts'
import type { Counted } from '../questions/model-answer.ts'
import { placeSpells } from '../record/facts.ts'
import { timeBeside } from '../record/instants.ts'
import { threadReview } from '../record/load.ts'
import { freeText } from '../record/options.ts'
import { affectedService, hasSeveralServices, type Review, type ReviewedIncident } from '../record/review.ts'
import { objectiveField } from './keep.ts'
import { listen, withModelReading } from './listen.ts'
import { type Given, OUTAGE_OPTIONS, parseGiven, planOutage, UNKNOWN_END } from './outage-edits.ts'
import { timeText } from './quotes.ts'

/** The smallest platform's limit for a button. */
const LONGEST_LABEL = 75

/** One outage that the record lacks or has otherwise: as the button shows it, phase by phase, and as its call has it. */
interface News {
  readonly shown: readonly string[]
  readonly phases: string
  readonly name: string | undefined
  readonly another?: string | undefined
}

function incidentNews(incident: Incident, review: Review): Pick<News, 'shown' | 'phases'> {
  const { clock } = review
  const isOpen = isShareOpen(incident)
  const phases = incidentToOutages(incident, clock).map(({ percent = 100, ...each }) =>
    isOpen && percent === 100 ? { ...each, percent: undefined } : { ...each, percent },
  )
  const shown = phases.map(({ from, seconds, running, percent }, at) => {
    const start = from && (at > 0 ? timeBeside(from, incident.startsAt, clock.zone) : timeText(from, review))
    const end = from && timeBeside(from + 1000 * seconds, from, clock.zone)
    const time = start ? (running ? `since ${start}` : `${start}–${end}`) : lengthText(seconds)
    return compact([time, percent !== undefined && percentText(percent), incident.planned && 'planned']).join(', ')
  })
  const outages = phases.map(({ percent, ...each }) => ({ ...each, ...(percent !== undefined && { percent }) }))
  const printed =
    incident.clocked && !incident.planned
      ? outages.map((each) => printPhase(each, clock.zone))
      : [printOutages(outages)]
  return { shown, phases: printed.join('; ') }
}

function findNews({ record, review, isMoved }: Counted): News[] {
  const { facts } = toldOutageOf(review)
  const [[{ from }], { zone }] = [placeSpells(facts), review.clock]
  if (!review.incidents[0] && from !== undefined && from !== placeSpells(toldOutageOf(record).facts)[0].from) {
    const share = facts.share && printImpact(facts.share)
    const phases = compact([`${dateTimeText(from, zone)} ${zone}${UNKNOWN_END}`, share]).join(' ')
    return [{ shown: [compact([`from ${timeText(from, review)}`, share]).join(', ')], phases, name: review.slo?.name }]
  }
  return review.incidents.flatMap((incident) => {
    const old = record.incidents.find(({ id }) => id === incident.id)
    const isSame =
      old?.planned === incident.planned && haveSamePhases(old, incident) && isShareOpen(old) === isShareOpen(incident)
    if (isSame && !isMoved) return []
    const another = old ? 'no' : review.incidents[1] && 'yes'
    return { ...incidentNews(incident, review), name: affectedService(review, incident).slo?.name, another }
  })
}

/** What the outage counts against, unless that goes without saying. */
function objectiveText({ name }: News, { record, review, isMoved }: Counted, usual: readonly SloRow[]): string {
  if (record.incidents[0] && !isMoved && !hasSeveralServices(review)) return ''
  if (name) return usual.length === 1 && usual[0]?.name === name ? '' : ` on ${name}`
  const { target, window } = review.subject
  return target ? ` (${target}%${window ? ` over ${window}` : ''})` : ''
}

function labelFor(news: readonly News[], counted: Counted, usual: readonly SloRow[]): string {
  const verb = news.some(({ another }) => another === 'no') ? 'Update to' : 'Keep'
  const phases = news.flatMap(({ shown }) => shown)
  const whole = `${verb} ${news.map((each) => each.shown.join('; ') + objectiveText(each, counted, usual)).join('; ')}`
  if (whole.length <= LONGEST_LABEL || !phases[1]) return shortened(whole, LONGEST_LABEL)
  return `${verb} ${phases[0]} and ${plural(phases.length - 1, 'more phase')}`
}

/** No buttons if the record has all that was counted. */
export async function keepButtons(counted: Counted, context: Context): Promise<(Button | undefined)[]> {
  const news = findNews(counted)
  const talk = await loadTalk(context)
  const { target, window } = counted.review.slo ? {} : counted.review.subject
  const objective = { target: target?.toString(), window, until: talk[0] && `${lastChange(talk)}` }
  const [first, other] = news.map(({ phases, name, another }) => ({ phases, name, another, ...objective }))
  if (!first) return []
  const usual = usualSlos(await loadSlos(context), placeOf(context.asker))
  const calls = news.map(({ phases, name, another }) => sloCall('keep-outage', { phases, name, another, ...objective }))
  return [
    context.answerButton(
      labelFor(news, counted, usual),
      allOf([...calls, ...(talk[0] ? [sloCall('offer-lines')] : [])]),
    ),
    other ? undefined : context.button('Change', sloCall('change-outage', first)),
  ]
}

/** Opens the form with a stored outage's phases. Sending it settles the talk until then. */
export function changeCall(record: Review, incident: ReviewedIncident, until: string): Call {
  const name = affectedService(record, incident).slo?.name
  const target = name ? undefined : (record.target ?? undefined)
  return sloCall('change-outage', { phases: incidentNews(incident, record).phases, name, target, another: 'no', until })
}

const OPTIONS = { ...OUTAGE_OPTIONS, until: optional(freeText, 'The last message that it rests on') }

/** Throws a Refusal if an old button says "still down" although people have written since. It would count all the time in between. */
async function checkStillRunning({ incidents, isEndUnknown }: Given, until: number, context: Context): Promise<void> {
  const isOld = context.asker.now.epochMilliseconds - until > HOUR_MS
  if (isEndUnknown || incidents.at(-1)?.endsAt !== null || !isOld) return
  if (lastChange(await loadTalk(context)) > until)
    throw new Refusal('changed-since', "That button says it's still down, but people have written since. Ask me again.")
}

export const keepOutage = subcommand({
  about: 'Keep the outage that an answer has counted',
  hidden: 'plumbing',
  changes: true,
  options: { ...OPTIONS, lines: optional(yesOrNo, "Whether to add a button for the thread's lines") },
  async overwrites(args, context, raw): Promise<Overwrite | undefined> {
    const { record, edits } = await planOutage(parseGiven(args.phases, await threadReview(context)), args, context)
    return describeOverwrite(record, edits, sloCall('keep-outage', raw))
  },
  async run(args, context): Promise<Reply> {
    const given = parseGiven(args.phases, await reviewHere(context))
    // Only the form sets `lines`, and whoever sends it has just seen its values.
    if (!args.lines) await checkStillRunning(given, Number(args.until), context)
    const { record, edits, oldObjective } = await planOutage(given, args, context)
    const remark = `It now counts against ${record.slo?.name ?? `${record.target}%`}.`
    const reply = await editReply(record, edits, context, oldObjective && { oldObjective, remark })
    const settledAt = Math.max(Number(args.until) || 0, context.thread.settledAt ?? 0) || undefined
    const next = args.lines === 'yes' && context.answerButton("Add the thread's lines", sloCall('offer-lines'))
    return withParts({ ...reply, thread: { ...reply.thread, settledAt } }, ranked('first', next))
  },
})

export const changeOutage = subcommand({
  about: 'A form to correct the outage that an answer has counted, and keep it',
  hidden: 'plumbing',
  options: OPTIONS,
  async run({ phases, name, target, until }, context, raw): Promise<Reply> {
    const review = await reviewHere(context)
    const times: Field = { name: 'phases', label: 'When was it down, and for how many?', value: phases }
    const fields = compact([times, !name && !target && (await objectiveField(review, context))])
    const about = 'Put a “;” between phases, as in “14:02-14:20 100%; since 14:20 30%”.'
    // If Keep was pressed first, other times correct that outage.
    const isKept =
      review.incidents.length === 1 && incidentNews(review.incidents[0] as Incident, review).phases === phases
    const keep = sloCall('keep-outage', { ...raw, ...(isKept && { another: 'no' }), phases: '', lines: until && 'yes' })
    const form = context.form('Change and keep', about, fields, keep, sloCall('change-outage', raw))
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})

export const offerLines = subcommand({
  about: "Read the thread, and offer its lines for the review, with its outage if that isn't kept yet",
  hidden: 'plumbing',
  waits: true,
  options: {},
  async run(_, context): Promise<Reply> {
    const here = await reviewHere(context)
    const recent = (context.overhears && (await context.asker.recent?.())) || { messages: [] }
    const picked = await listen(recent, here, context)
    const found = await withModelReading(picked, here, context)
    const review = await inScope(here, found.offer, context)
    const { caughtUp = 0 } = context.thread
    const fresh = found.offer.proposals.filter(({ at, editedAt = at }) => editedAt > caughtUp)
    const told = (found.offer.facts ?? []).filter(({ what }) => what !== 'heard' || !here.incidents[0])
    const { facts, proposals } = newProposals(review, { facts: told, proposals: fresh })
    const offer = { ...found.offer, facts, proposals: proposals.slice(0, MOST_TICKS - facts.length) }
    const answer = buildOfferAnswer(offer, review, recent.messages.length, found === picked ? 'rules' : 'model')
    const read = `I read ${plural(recent.messages.length, 'message')}${recent.missing ? ", which isn't all of them" : ''}`
    const blocks =
      facts.length + proposals.length > 0
        ? await previewBlocks(offer, review, `${read}.`, '', context)
        : [text(`${read}, and found no new lines for the review.`)]
    const mark = proposals.some(({ isWorded }) => isWorded) && note('A language model worded these lines.')
    // As a question, it stands below the receipt of the outage that was just kept.
    const parts = compact([...partsOfReply({ blocks }, 'question', 'answer'), mark])
    return { public: true, blocks: [], parts, answer, thread: { subject: here.subject } }
  },
})
