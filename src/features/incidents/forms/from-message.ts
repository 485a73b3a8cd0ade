// **Log as incident** in a message's menu: the outage's form, with the SLO, times and impact that the message gives.

import { defined, sloCall } from '../../../core/call.ts'
import { compact, type Reply } from '../../../core/reply.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { cut } from '../../../lib/format/text.ts'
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
import { findName } from '../../../values/slo-names.ts'
import { sloNamesIn } from '../../../values/slo-names-in.ts'
import { DAY_MS } from '../../../values/time.ts'
import { clockText } from '../../../values/time-text.ts'
import type { Clock } from '../../../values/types.ts'
import type { Turn } from '../../record/confirmation.ts'
import { incidentsOn } from '../../record/reader.ts'
import { isRunning } from '../../record/size.ts'
import { sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'
import { endFormReply } from './end.ts'
import { fieldsFor, sendCall, zoneText } from './open.ts'

const LONGEST_NOTE = 100

/** The next firing finds this incident by the alert's name, and some titles lack it. */
function noteFor(text: string): string {
  const title = titleOfAlert(text)
  const [name = ''] = readAlert(text)?.names ?? []
  return cut(maskSecrets(title.includes(name) ? title : name), LONGEST_NOTE)
}

const namedIn = (text: string, { slos }: Turn): SloRow | undefined =>
  compact(sloNamesIn(text, slos).map(({ from, to }) => findName(text.slice(from, to), slos)))[0]

/** A resolved alert is about the incident that's still running, if there's just one. */
async function endForm(end: number, slos: readonly SloRow[], turn: Turn): Promise<Reply | undefined> {
  const running = (await incidentsOn(turn, slos, end - DAY_MS, end)).filter((each) => isRunning(each, end))
  const [down] = running
  return down && running.length === 1 ? endFormReply(down, turn, localText(end, turn.clock.zone)) : undefined
}

function logForm(text: string, slo: SloRow | undefined, sent: Clock, turn: Turn): Reply {
  const found = defined({ name: slo?.name, when: timeOfAlert(text, sent), share: impactOfAlert(text) })
  const lead =
    stateOfAlert(text) === 'resolved' && !found.when
      ? `It was over at ${clockText(endOfAlert(text, sent), sent.zone)}, but I don't know when it began.`
      : 'Check what I found in the message.'
  const guess = slo && !namedIn(text, turn) && `It names no SLO, so check that it's about ${slo.name}.`
  const about = compact([lead, guess, zoneText(turn.clock)]).join(' ')
  const fields = fieldsFor({ ...found, note: noteFor(text) }, turn)
  // The call that reopens it leaves out the message, because a long call is stored even if the form is cancelled.
  const form = turn.context.form('Log as incident', about, fields, sendCall({}), sloCall('log-form', found))
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

export async function formForMessage(text: string, sent: Ms, turn: Turn): Promise<Reply> {
  const named = namedIn(text, turn)
  const usual = usualSlos(turn.slos, turn.viewer.place)
  // Whoever can't log here should hear that before they fill anything in.
  writableSlo(named ?? usual[0] ?? sloMeant(undefined, turn), turn.context.asker)
  // The channel's only SLO isn't filled in for an alert about another service.
  const unnamed = NAMES_A_SERVICE.test(text) ? [] : usual
  const meant = named ? [named] : unnamed
  // "Yesterday" is the day before the message.
  const clock = { ...turn.clock, now: Temporal.Instant.fromEpochMilliseconds(sent) }
  const ending = stateOfAlert(text) === 'resolved' ? await endForm(endOfAlert(text, clock), meant, turn) : undefined
  return ending ?? logForm(text, meant.length === 1 ? meant[0] : undefined, clock, turn)
}
