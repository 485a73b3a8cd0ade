// Confirms a change to an SLO, with a sentence for each setting that it touches.

import { FOLLOWS_CHANNEL, OPEN, PRIVATE, reachBeyond, sharingOf } from '../../core/access/rules.ts'
import { sloCall } from '../../core/call.ts'
import { bold, type Reply, text } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { aboutText } from '../../lib/format/numbers.ts'
import type { Change, Edit } from '../../store/record.ts'
import { withDueTarget } from '../../store/revisions.ts'
import type { SloRow } from '../../store/schema.ts'
import { dateText } from '../../values/day.ts'
import { isCalled } from '../../values/slo-names.ts'
import { localOf } from '../../values/time.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import type { Reader } from '../record/reader.ts'
import { computeBudget } from './budget.ts'
import { buildSloAnswer, promiseText } from './definition.ts'
import { parseSchedule } from './hours/schedule.ts'
import { holidaysText, scheduleText } from './hours/text.ts'
import { periodAt } from './objective.ts'
import { trafficText } from './traffic.ts'

/** Says whether the budget is counted in events or in time. Empty if the budget was and still is counted in time. */
function unitText({ traffic, indicator }: SloRow, before: SloRow | undefined): string {
  if (!traffic) return before?.traffic ? ' I count its budget in time again.' : ''
  const unit = indicator ? 'but it goes by Prometheus while it is connected' : 'so I count its budget in events'
  return ` It has ${trafficText(traffic)}, ${unit}.`
}

function changeText(scheduled: string, zone: string): string {
  const { target, since } = JSON.parse(scheduled)
  return `to ${target}% on ${dateText(since, zone)} ${localOf(since, zone).year}`
}

/** Such as " Its target changes to 99% on 1 Jun 2027." Empty if none is scheduled, or was `before`. */
function scheduledText({ scheduled, zone }: SloRow, before: SloRow | undefined): string {
  // An SLO only has one later target.
  const replaced = before?.scheduled && before.scheduled !== scheduled && changeText(before.scheduled, zone)
  if (!scheduled) return replaced ? ` Its target no longer changes ${replaced}.` : ''
  return ` Its target changes ${changeText(scheduled, zone)}${replaced ? `, instead of ${replaced}` : ''}.`
}

const OPEN_TEXT = "Other channels can see its figures and log outages on it, and I'll post each change here."

const WORDS_STAY_OPEN =
  '\nThis channel is still open, so every member can read its actions, other review entries, postmortems, uploads and decisions.'

/** Whether an SLO has just turned private in an open channel. People may expect that to hide their words too, but those go by the channel. */
const keepsWordsOpen = (slo: SloRow, before: SloRow | undefined, { open }: Reader['viewer']): boolean =>
  slo.shared === PRIVATE && before?.shared !== PRIVATE && open.has(slo.place)

/** Says who can see an SLO, if it or that setting is new. A direct chat has no channel to follow. */
function sharingText(slo: SloRow, before: SloRow | undefined, { viewer }: Reader): string {
  const sharing = sharingOf(slo, viewer.open)
  const isNewInDirectChat = !before && !viewer.here && sharing === 0
  if (before?.shared === slo.shared || isNewInDirectChat) return ''
  if (slo.shared === FOLLOWS_CHANNEL && sharing === OPEN) return ` It's open, like this channel. ${OPEN_TEXT}`
  // Sharing has three levels: private (0), only the figures, and open.
  if (sharing > 0) return sharing === OPEN ? ` ${OPEN_TEXT}` : ' Other channels can see its figures.'
  const state = slo.shared === FOLLOWS_CHANNEL ? " It's private, because this channel isn't open." : " It's private."
  const hasClosed = before && sharingOf(before, viewer.open) > 0
  const closed = hasClosed ? " Other channels don't see its figures any more, and their new reports don't count." : ''
  return `${state}${closed}${keepsWordsOpen(slo, before, viewer) ? WORDS_STAY_OPEN : ''}`
}

function hoursText(slo: SloRow, before: SloRow | undefined, { now, clock }: Reader): string {
  const schedule = parseSchedule(slo.schedule)
  if (!schedule) return before?.schedule ? ' All of its time counts again.' : ''
  const counts = ` It counts ${scheduleText(schedule, now, Infinity)}`
  if (slo.indicator || slo.traffic) return `${counts}.`
  const unspent = { slo, period: periodAt(slo, clock.now), incidents: [], badNews: [], now }
  const { allowed, period, problem } = computeBudget(unspent)
  return `${counts}, so it has ${problem ? 'no budget' : `a budget of ${aboutText(allowed)}`} ${period.text}.`
}

/** Names the holidays that a new list has dropped, since people may expect it to add to the old one. */
function droppedHolidaysText(slo: SloRow, before: SloRow | undefined): string {
  const kept = parseSchedule(slo.schedule)?.holidays ?? []
  const dropped = parseSchedule(before?.schedule)?.holidays.filter((day) => !kept.includes(day)) ?? []
  return dropped.length > 0 ? ` That drops ${holidaysText(dropped)}.` : ''
}

function sourceText({ indicator }: SloRow, before: SloRow | undefined): string {
  if ((before?.indicator ?? null) === (indicator ?? null)) return ''
  return indicator
    ? ' It goes by Prometheus.'
    : " It's disconnected from Prometheus, and goes by logged incidents again."
}

function serviceText({ id, service, place }: SloRow, before: SloRow | undefined, { slos }: Reader): string {
  if ((service ?? null) === (before?.service ?? null)) return ''
  if (!service) return ' It has no service any more.'
  const isTaken = slos.some((other) => other.id !== id && other.place === place && isCalled(other, service))
  return ` Its service is ${service}${isTaken ? ', but another SLO here has that name, and comes first' : ''}.`
}

/** Whether another team has an SLO of this name. The reader's SLOs are those from before the change. */
export const hasNamesake = ({ key }: SloRow, { slos, viewer }: Reader): boolean =>
  Boolean(reachBeyond(viewer)) &&
  slos.some((other) => other.place !== viewer.place && (other.plainKey ?? other.key) === key)

function namesakeText(slo: SloRow, reader: Reader): string {
  const { viewer } = reader
  if (!hasNamesake(slo, reader)) return ''
  const isNamed = viewer.here?.visibility === 'public' && viewer.here.name !== '' && sharingOf(slo, viewer.open) > 0
  const elsewhere = isNamed ? `, and elsewhere it's ${slo.name} (#${viewer.here.name})` : ''
  return ` Another team has an SLO called ${slo.name} too, and that hasn't changed. This is a new one. Here that name means yours${elsewhere}.`
}

export function sloConfirmation(change: Change, turn: Turn): Reply {
  const [{ before: stored, after }] = editsOf('slo', change) as [Edit<'slo'>]
  const slo = withDueTarget(after as SloRow, turn.now)
  // Saving a forgotten SLO again is confirmed like a new one.
  const before = stored?.removed === 0 ? stored : undefined
  const { now } = turn.clock
  const effective = { ...slo, shared: sharingOf(slo, turn.viewer.open) }
  if (slo.removed) {
    const forgotten = text(
      'Forgotten: ',
      bold(slo.name),
      ` (${promiseText(slo)}). Its actions and postmortems stay, and its incidents come back if you save it again.`,
    )
    return confirmation(change, [forgotten], buildSloAnswer(effective, 'removed', now), turn)
  }
  if (before && before.name !== slo.name) {
    const renamed = `${mention(turn.context.asker.person)} has renamed ${before.name} to ${slo.name}. It keeps its record`
    const words = `${renamed}${change.isUndo ? '' : ', and the old name still works here and in the gate'}.`
    return confirmation(change, [text(words)], { type: 'decision', act: 'rename', name: slo.name }, turn)
  }
  const details = [
    serviceText(slo, before, turn),
    sourceText(slo, stored ?? undefined),
    sharingText(slo, before, turn),
    unitText(slo, before),
    scheduledText(slo, before),
    hoursText(slo, stored ?? undefined, turn),
    droppedHolidaysText(slo, before),
  ]
  const saved = text(
    before ? 'Changed: ' : 'Saved: ',
    bold(slo.name),
    ` is ${promiseText(slo)}.`,
    ...details,
    !before && namesakeText(slo, turn),
  )
  const close =
    keepsWordsOpen(slo, before, turn.viewer) &&
    turn.context.button('Close this channel', sloCall('share', { what: 'off' }))
  return confirmation(change, [saved], buildSloAnswer(effective, before ? 'changed' : 'new', now), turn, close)
}
