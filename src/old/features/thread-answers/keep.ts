// **Log** and **Change** without a language model: the offer that an answer from the thread holds for a day, and the one form that corrects it.

import { percentText } from '../../../assistant/talk/reading/phases.ts'
import { type Call, type Choice, sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import type { Clock } from '../../../core/read/values.ts'
import { hasExample, quoted, Refusal, unlessRefused } from '../../../core/refusal.ts'
import { compact, type Field } from '../../../core/reply.ts'
import { MILESTONES } from '../../../incidents/instants.ts'
import { freeText } from '../../../incidents/options.ts'
import { toNumber } from '../../../math/rational.ts'
import { checkMember } from '../../../slos/choose.ts'
import { targetToPercent } from '../../../slos/definition.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { namedEventIn } from '../../../values/review/named-event.ts'
import { chatValuesIn } from '../../../values/scan/chat.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { findName } from '../../../values/slo-names.ts'
import { targetKind } from '../../../values/target.ts'
import type { Context } from '../../declarations/context.ts'
import type { HeardTime } from '../../declarations/domain/heard.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { tagText } from '../review/editing/figure-lines.ts'
import { recordFormSubcommand } from '../review/editing/record-form.ts'
import { RUNNING, type SlotTexts, UNKNOWN_TIME } from '../review/facts/slots.ts'
import type { Item } from '../review/imports/message-quotes.ts'
import { instantText } from '../review/imports/picked.ts'
import {
  findOffer,
  holdOffer,
  type ImportPreview,
  keepOffer,
  keepUnseen,
  linesCall,
  offerGone,
  reviewHere,
} from '../review/imports/preview.ts'
import type { IncidentFact } from '../review/imports/stated-facts.ts'
import { withMovedIncidents } from '../review/record/move.ts'
import { type Review, unloggedIncidents } from '../review/record/review.ts'
import { SHARING_TEXT } from '../review/record/sharing.ts'
import { loadSlos } from '../slo/command-context.ts'
import { isShareOpen } from '../slo/phases.ts'
import type { Copy } from './copy.ts'
import { destinationOf, findLoggable, logLabel } from './log-buttons.ts'
import { isOutdated, LOGS, logSaved, objectiveField, SHARING, writtenSinceText } from './log-outage.ts'
import { quotedWords, timeText } from './quotes.ts'

/** A menu's label and its description each have this many characters. */
const LONGEST_OPTION = 75

const heardSlots = ({ facts = [] }: ImportPreview): SlotTexts =>
  facts.find((fact) => fact.what === 'heard')?.slots ?? {}

function option(value: string, title: string, source?: Item): NonNullable<Field['options']>[number] {
  if (!source) return { value, label: title }
  const label = `${title}: “${quotedWords(source, LONGEST_OPTION - title.length - 5)}”`
  return { value, label, ...(source.author && { about: source.author }) }
}

/** The menus with the likeliest values. A value that somebody has told has none. */
function menusFor({ heard, review, record, offer, filled }: Copy): Field[] {
  const slots = heardSlots(offer)
  const times = (all: readonly HeardTime[]) =>
    all.map(({ at, source }) => option(instantText(at, review), timeText(at, review), source))
  const shares = heard.shares.map(({ percent, source }) =>
    option(`${percent}%`, percent === 100 ? 'Everybody' : percentText(percent), source),
  )
  const ends = [...times(heard.ends), option(RUNNING, "It's still down"), option(UNKNOWN_TIME, "I don't know")]
  const menus = [
    { name: 'start', label: 'When did it start?', options: times(heard.starts) },
    { name: 'end', label: 'When was it back?', options: ends },
    { name: 'share', label: 'How many did it hit?', options: [...shares, option(UNKNOWN_TIME, "I don't know")] },
  ] as const
  return menus.flatMap(({ name, label, options }): Field | Field[] => {
    if (record.incidents[0] && !filled.includes(name) && !(name === 'end' && record.incidents[0].endsAt === null))
      return []
    const value = slots[name] ?? { start: options[0]?.value, end: UNKNOWN_TIME, share: '100%' }[name]
    if (value === undefined) return []
    // A language model may have read a value that the picker hasn't.
    const own = option(value, name === 'share' ? value : timeText(Date.parse(value) || 0, review))
    return {
      name,
      label,
      picks: 'choice',
      value,
      options: options.some((each) => each.value === value) ? options : [own, ...options],
    }
  })
}

const OTHER: Field = {
  name: 'other',
  label: 'Other times, another share, or its phases',
  placeholder: 'started 14:03, 20%. Or: 14:02-14:20 100%, 14:20-14:50 30%',
  optional: true,
}

/** Holds what was heard for a day, and returns the calls that save it, log it and open its form. */
export async function keepingCalls(copy: Copy, context: Context): Promise<{ keep: Call; log: Choice; change: Call }> {
  const fields = compact([...menusFor(copy), OTHER, await objectiveField(copy.review, context)])
  const offer = await holdOffer(
    { ...copy.offer, fields, isFirstOutage: !copy.record.incidents[0] },
    copy.record,
    context,
  )
  const { suffix, sharing } = await destinationOf(copy.review, context)
  const logging = { offer, logs: 'yes', sharing }
  const label = logLabel(findLoggable(copy.review, copy.record), suffix)
  return {
    keep: sloCall('keep-heard', { offer }),
    log: { label, call: sloCall('keep-heard', logging) },
    change: sloCall('change-heard', logging),
  }
}

/** A form's refusal has no example, because no typed command would do the same. */
const unsettled = (message: string): Refusal => new Refusal('unsettled', message, '/slo review')

/**
 * Reads the form's free field. Each of its clauses is a named time, a range, a length, a share or a day, and a further range is a
 * further phase. Throws a Refusal for a clause that it can't use.
 */
export function parseCorrections(text: string, clock: Clock): SlotTexts[] {
  let lastEnd: number | undefined
  const clauses = text.split('\n').flatMap((line) => line.split(';').flatMap((part) => part.split(/(?<!\d),|,(?!\d%)/)))
  return compact(clauses.map((clause) => clause.trim())).map((clause) => {
    const values = chatValuesIn(clause)
    const [from, to, extra] = values.filter((value) => value.kind === 'time')
    const { day = [], length = [], share = [], time = [] } = Object.groupBy(values, ({ kind }) => kind)
    const [part] = share.filter((value) => value.kind === 'share')
    const rest = { day: day[0]?.text, length: length[0]?.text, share: part && `${exact(100 * toNumber(part.share))}%` }
    const isUsed = time.length + [day, length, share].filter((each) => each[0]).length === values.length
    const { role } = namedEventIn(clause)
    const slot = to ? 'start' : MILESTONES.find((each) => each === role)
    const impact = values[0] ? undefined : unlessRefused(() => readImpact(clause, clock))
    if (impact) return { share: clause }
    if (!values[0] || !isUsed || extra)
      throw unsettled(`I can't read ${quoted(clause)}. Write it like “${OTHER.placeholder}”.`)
    if (!from) return rest
    if (!slot)
      throw unsettled(`Is ${from.text} the start or the end? Write “started ${from.text}” or “ended ${from.text}”.`)
    if (!to) return { ...rest, [slot]: from.text }
    const opens = lastEnd === undefined ? 'start' : lastEnd === from.minutes ? 'since' : 'relapse'
    lastEnd = to.minutes
    return { ...rest, [opens]: compact([from.text, !from.text.includes(' ') && to.zone]).join(' '), end: to.text }
  })
}

const OFFER = { offer: needed(freeText, 'The offer'), ...LOGS, ...SHARING }

export const changeHeard = subcommand({
  about: 'A form to correct what I read in the thread, and keep it',
  hidden: 'plumbing',
  options: OFFER,
  async run({ offer: id, logs, sharing }, context, raw): Promise<Reply> {
    const review = await reviewHere(context)
    const offer = await findOffer(id, review, context)
    if (!offer && !review.incidents[0]) throw offerGone()
    // The button stays under the answer after the review is kept.
    if (!offer) return recordFormSubcommand.call({}, context)
    const { fields = [] } = offer
    const about = `Pick what's right. I'll then ${logs ? 'log' : 'save'} it, with the lines that I've sorted from this thread.${sharing ? SHARING_TEXT : ''}`
    const form = context.form(
      logs ? 'Log the outage' : 'Change the outage',
      about,
      fields,
      sloCall('keep-heard', raw),
      sloCall('change-heard', raw),
    )
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})

/** The outage and the lines are saved apart, since Undo removes the lines and leaves the outage. One without a share stays unconfirmed. */
async function logOffer(
  id: string,
  offer: ImportPreview,
  review: Review,
  sharing: string | undefined,
  asked: Context,
): Promise<Reply> {
  const context = { ...asked, mayReport: false }
  // The offer is held until its lines are saved, so that a second press can finish what a failure has left.
  const saved = await keepOffer(undefined, { ...offer, proposals: [] }, review, context)
  const lines = offer.proposals[0] && linesCall(id)
  return logSaved(saved, { isMeant: (incident) => !isShareOpen(incident), sharing, lines }, context)
}

/** An offer is only released once all of it is stored, so a later press has nothing to finish. */
async function usedOffer(here: Review, context: Context): Promise<Refusal> {
  const review = await withMovedIncidents(here, context)
  if (!review.incidents[0] || unloggedIncidents(review)[0]) return offerGone()
  const message = `This thread's outage is already logged as${tagText(review.incidents, review)}, so I've changed nothing. Ask me again to see where things stand.`
  return new Refusal('changed-since', message)
}

export const keepHeard = subcommand({
  about: 'Keep what I read in the thread as its review',
  hidden: 'plumbing',
  changes: true,
  options: {
    ...OFFER,
    start: optional(freeText, 'When it started'),
    end: optional(freeText, 'When it was back'),
    share: optional(freeText, 'How many it hit'),
    other: optional(freeText, 'Any other values'),
    name: optional(freeText, 'Its SLO'),
    target: optional(targetKind('target'), 'Its target, if no SLO is saved'),
  },
  async run({ offer: id, other = '', name, target, logs, sharing, ...picked }, context): Promise<Reply> {
    if (logs) await checkMember(context)
    const review = await reviewHere(context)
    const offer = await findOffer(id, review, context)
    if (!offer) throw logs ? await usedOffer(review, context) : offerGone()
    const skipsMenus = offer.fields?.some((field) => field.name in picked) && !Object.values(picked).some(Boolean)
    if (logs && skipsMenus && offer.until && (await isOutdated(offer.until, context)))
      throw new Refusal('changed-since', `${writtenSinceText('it')} Check them first.`).offering([
        { label: 'Log…', call: sloCall('change-heard', { offer: id, logs, sharing }) },
      ])
    const { heard: [read] = [], others = [] } = Object.groupBy(offer.facts ?? [], ({ what }) =>
      what === 'heard' ? what : 'others',
    )
    const known = heardSlots(offer)
    const changed = Object.entries(picked).filter(([slot, value]) => value && value !== known[slot as keyof SlotTexts])
    // What somebody picks is told, so it replaces what the record has.
    const chosen = Object.fromEntries(changed.filter(([, value]) => value !== UNKNOWN_TIME))
    const slots: SlotTexts = { ...known, ...Object.fromEntries(changed.map(([slot]) => [slot, chosen[slot]])) }
    const told = [...(review.incidents[0] && changed[0] ? [chosen] : []), ...parseCorrections(other, review.clock)]
    const hasRanges = told.some(({ start, end }) => start && end)
    const outage: IncidentFact = { ...(read?.what === 'heard' && !hasRanges && read), what: 'heard', slots, told }
    const slo = findName(name ?? '', await loadSlos(context))?.name
    const scope = { ...offer.scope, ...(slo && { slo }), ...(target && { target: Number(targetToPercent(target)) }) }
    const whole = { ...offer, scope, facts: [outage, ...others] }
    return (logs ? logOffer(id, whole, review, sharing, context) : keepUnseen(id, whole, review, context)).catch(
      (error: unknown) => {
        throw error instanceof Refusal && hasExample(error) ? unsettled(error.message).offering(error.choices) : error
      },
    )
  },
})
