// Picks the form for an outage: a new one's, a known one's, the one that ends it, or the one for what a message reports.

import { defined, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { cut } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms, SloRow } from '../../../store/schema.ts'
import {
  endOfAlert,
  impactOfAlert,
  localText,
  NAMES_A_SERVICE,
  stateOfAlert,
  timeOfAlert,
  titleOfAlert,
} from '../../../values/alert.ts'
import { readAlert } from '../../../values/alert-names.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { DAY_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { incidentsOn, openReader } from '../../record/reader.ts'
import { shownRefOf } from '../../record/refs.ts'
import { isOpen, isRunning } from '../../record/size.ts'
import { sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'
import { incidentsNamed, refOf, WHICH } from '../find.ts'
import { log } from '../log/log.ts'
import { instant, prose } from '../options.ts'
import { fieldsFor, formCall, newOutageForm, prefilled, sendCall, zoneText } from './open.ts'
import { reviewForm } from './review.ts'

/** **It's back**: the form that ends a running incident. It shows the time `end` at first. */
function endFormReply(incident: Incident, turn: Turn, end?: string): Reply {
  const field = prefilled({ name: 'end', label: 'When it was back', placeholder: '14:49, or now' }, end)
  const about = `Sending this ends ${incidentName(incident, turn)} (${figuresText(incident, turn.clock)}). ${zoneText(turn.clock)}`
  const send = sloCall('edit', { incident: shownRefOf(incident), phase: 'last' })
  const reopen = formCall({ incident: refOf(incident), ends: 'yes' })
  return formReply(turn.context.form('End the incident', about, [field], send, reopen))
}

async function openEndForm(which: string, turn: Turn): Promise<Reply> {
  const [incident] = (await incidentsNamed(which, undefined, turn)) as [Incident]
  if (incident.phases.some(isOpen)) return endFormReply(incident, turn)
  const message = `${incidentName(incident, turn)} has ended already: ${figuresText(incident, turn.clock)}.`
  throw new Refusal('changed-since', message)
}

const LONGEST_NOTE = 100

/** An incident's note for an alert: its title, or its name if the title lacks that. The next firing finds the incident by that name. */
function noteFor(text: string): string {
  const title = titleOfAlert(text)
  const [name = ''] = readAlert(text)?.names ?? []
  return cut(maskSecrets(title.includes(name) ? title : name), LONGEST_NOTE)
}

const firstSloNamedIn = (text: string, { slos }: Turn): SloRow | undefined =>
  compact(sloNamesIn(text, slos).map(({ from, to }) => findName(text.slice(from, to), slos)))[0]

/** For a resolved alert: the form that ends the running incident on these SLOs. Undefined unless there's just one. */
async function resolvedAlertForm(end: number, slos: readonly SloRow[], turn: Turn): Promise<Reply | undefined> {
  const running = (await incidentsOn(turn, slos, end - DAY_MS, end)).filter((each) => isRunning(each, end))
  const [down] = running
  return down && running.length === 1 ? endFormReply(down, turn, localText(end, turn.clock.zone)) : undefined
}

/** The form for a new outage, filled in from a message. `sent` is the clock at the time of that message. */
function prefilledLogForm(text: string, slo: SloRow | undefined, sent: Clock, turn: Turn): Reply {
  const values = defined({ name: slo?.name, when: timeOfAlert(text, sent), share: impactOfAlert(text) })
  const lead =
    stateOfAlert(text) === 'resolved' && !values.when
      ? `It was over at ${clockText(endOfAlert(text, sent), sent.zone)}, but I don't know when it began.`
      : 'Check what I found in the message.'
  const guess = slo && !firstSloNamedIn(text, turn) && `It names no SLO, so check that it's about ${slo.name}.`
  const about = compact([lead, guess, zoneText(turn.clock)]).join(' ')
  const fields = fieldsFor({ ...values, note: noteFor(text) }, turn)
  // The call that reopens it leaves out the message, because a long call is stored even if the form is cancelled.
  return formReply(turn.context.form('Log as incident', about, fields, sendCall({}), formCall(values)))
}

/** **Log as incident** in a message's menu: the outage's form, with the SLO, times and impact that the message gives. */
async function formForMessage(text: string, sent: Ms, turn: Turn): Promise<Reply> {
  const named = firstSloNamedIn(text, turn)
  const usual = usualSlos(turn.slos, turn.viewer.place)
  // Whoever can't log here should hear that before they fill anything in.
  writableSlo(named ?? usual[0] ?? sloMeant(undefined, turn), turn.context.asker)
  // The channel's only SLO isn't filled in for an alert about another service.
  const likely = NAMES_A_SERVICE.test(text) ? [] : usual
  const meant = named ? [named] : likely
  // "Yesterday" is the day before the message.
  const clock = { ...turn.clock, now: Temporal.Instant.fromEpochMilliseconds(sent) }
  const isResolved = stateOfAlert(text) === 'resolved'
  const endForm = isResolved ? await resolvedAlertForm(endOfAlert(text, clock), meant, turn) : undefined
  return endForm ?? prefilledLogForm(text, meant.length === 1 ? meant[0] : undefined, clock, turn)
}

export const logForm = subcommand({
  about: 'The form that logs, changes or ends an incident',
  hidden: 'plumbing',
  options: {
    ...log.options,
    incident: WHICH.incident,
    ends: optional(yesOrNo, "Whether it only asks for that incident's end"),
    stays: optional(
      yesOrNo,
      "Whether an unconfirmed outage stays so. Without an incident, it's for the thread's review",
    ),
    text: optional(prose, 'A message that reports the outage'),
    sent: optional(instant, 'When that was sent'),
  },
  async run({ incident, name, ends, stays, text, sent }, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    if ((text ?? sent) !== undefined) return formForMessage(text ?? '', sent ?? turn.now, turn)
    if (incident !== undefined && ends) return openEndForm(incident, turn)
    if ((incident ?? stays) === undefined) return formReply(await newOutageForm(defined(raw), turn))
    return formReply(await reviewForm({ incident, name }, formCall(raw), turn, { logs: !stays }))
  },
})
