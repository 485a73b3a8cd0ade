// /slo end, which ends the running incidents of a service.

import { type Call, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import { optional } from '../../core/option.ts'
import type { Reply } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { distinctRows } from '../../lib/lists.ts'
import { Refusal } from '../../lib/refusal.ts'
import type { Incident, TimedPhase } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import { readChange } from '../../values/outage/options.ts'
import { badWhen } from '../../values/outage/types.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { nameKey, oneTeamsSlos } from '../../values/slo-names.ts'
import { DAY_MS, readRange, readTimeOption } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import type { Clock } from '../../values/types.ts'
import { valuesIn } from '../../values/values.ts'
import type { Turn } from '../record/confirmation.ts'
import { serviceOf } from '../record/describe.ts'
import { incidentsOn, openReader, sloOf, threadReview } from '../record/reader.ts'
import { isRunning, LATE_MS, startOf } from '../record/size.ts'
import { clockForTimes } from '../slos/ask-zone.ts'
import { slosMeant } from '../slos/choose.ts'
import { nameFirst, sloName, when } from '../slos/options.ts'
import { overwriteOf } from './buttons.ts'
import { correctedPhases } from './corrected-phases.ts'
import { askIfLogged, revise } from './figure-edits.ts'
import { isChannels, whichIncident } from './find.ts'
import { utcText } from './options.ts'
import { saveAndConfirm } from './revision-confirmation.ts'

/** Reads when a service was back, from a time or from the outage's length. */
function readEnd(words: string, incident: Incident, clock: Clock): Ms {
  const { seconds, day, planned, percent = 100, ...times } = readChange(words, clock)
  if (planned || percent < 100) {
    throw badWhen("That only takes the time when it was back, so I've changed nothing. /slo edit changes the rest.")
  }
  const [time] = valuesIn(times.end ?? times.at ?? times.start ?? '')
  const start = startOf(incident)
  const now = clock.now.epochMilliseconds
  // With several phases, a length may be that of the last one or of all.
  if (!time && seconds !== undefined && incident.phases.length === 1) return start + Math.round(seconds * 1000)
  if (!time) throw badWhen('At what time was it back?', ['now'])
  // If it began within the last 12 hours, "2:40" can only mean one time.
  const recent = now - start < DAY_MS / 2 ? now : undefined
  const last = incident.phases.at(-1) as TimedPhase
  // One that has gone quiet was most likely back soon after its last sign.
  const near = recent ?? (isRunning(incident, now) ? undefined : last.end)
  const end =
    time.kind === 'range'
      ? readRange(time.parts ?? {}, clock, { day }).to
      : readTimeOption(time, 'when', clock, { day, near })
  if (end <= last.start) {
    throw badWhen(`It was still down ${timeText(last.start, clock)}. At what time was it back after that?`, ['now'])
  }
  // A bare "14:49" that would make the outage longer than a day may be meant for its first day, so it asks.
  const lacksDay = /^(?:until |since )?[\d:]+ ?(?:[ap]m)?$/i.test(words)
  if (end - start <= DAY_MS || !lacksDay) return end
  const sameDay = end - Math.floor((end - start) / DAY_MS) * DAY_MS
  throw badWhen('On which day was it back?', [timeText(sameDay, clock), timeText(end, clock)])
}

/** Nobody has said when it was over. */
export function hasNoEnd({ phases }: Incident): boolean {
  const last = phases.at(-1)
  return last?.kind === 'timed' && last.ending !== 'known'
}

/**
 * The end for /slo end without a time, which is now. Throws a Refusal that asks if the outage has gone quiet, or may have been over for
 * long.
 */
function usualEnd(incident: Incident, { clock, context, now }: Turn): Ms {
  const lastSign = (incident.phases.at(-1) as TimedPhase).end
  const isLate = context.isInWords && !incident.isLogged && now - lastSign > LATE_MS
  if (isRunning(incident, now) && !isLate) return now
  throw badWhen(`When was it back? #${incident.number} was last seen failing ${timeText(lastSign, clock)}.`, ['now'])
}

/** The incidents that are running, or else each service's latest that has gone quiet. */
function likeliestOf(unended: readonly Incident[], ofThread: readonly Incident[], turn: Turn): Incident[] {
  const running = unended.filter((incident) => isRunning(incident, turn.now))
  if (running.length > 0) return running
  const quiet = ofThread.length > 0 ? ofThread : unended
  return [...new Map(quiet.map((incident) => [serviceOf(incident, turn), incident])).values()]
}

/** The incidents of one service that nobody has ended: the thread's, or else the channel's. */
async function findRunning(name: string | undefined, call: Call, turn: Turn): Promise<Incident[]> {
  const namedSlos = name === undefined ? [] : oneTeamsSlos(name, turn.slos)
  const isNamed = (incident: Incident): boolean =>
    [name ?? '', ...namedSlos.map((slo) => slo.name)].map(nameKey).includes(nameKey(serviceOf(incident, turn)))
  const isMeant = (incident: Incident): boolean => hasNoEnd(incident) && (name === undefined || isNamed(incident))
  const ofThread = (await threadReview(turn))?.incidents.filter(isMeant) ?? []
  const meantSlos = (): readonly SloRow[] => (namedSlos.length > 0 ? namedSlos : slosMeant(name, turn))
  const slos =
    ofThread.length > 0 ? [...new Set(ofThread.flatMap((incident) => sloOf(incident, turn) ?? []))] : meantSlos()
  const onSlos = (await incidentsOn(turn, slos, turn.now - DAY_MS, turn.now)).filter(isMeant)
  const unended = distinctRows([...ofThread, ...onSlos])
  const likeliest = likeliestOf(unended, ofThread, turn)
  if (likeliest.length === 0) {
    const message = `I have no running incident ${name === undefined ? 'here' : `on ${name}`}. To log one that's over, tell me its times.`
    throw new Refusal('not-running', message, '/slo log checkout 14:02-14:49')
  }
  const services = [...new Set(likeliest.map((incident) => serviceOf(incident, turn)))]
  // If neither a name nor the thread points to it, an outage that isn't this channel's is only ended after a question.
  const isGuess =
    name === undefined && ofThread.length === 0 && !likeliest.every((incident) => isChannels(incident, turn))
  if (services.length === 1 && !isGuess) return likeliest
  // An incident without a service has no name to offer, so the question lists the incidents instead.
  if (services.includes('')) throw whichIncident(likeliest, sloCall('edit', { end: call.raw.when ?? 'now' }), turn)
  throw new Refusal('which-slo', 'Which service is back?', '/slo end checkout', services, 'name')
}

export const end = subcommand({
  about: 'End an incident that is running',
  assistant: { kind: 'edit', usage: 'NAME [when=]' },
  changes: true,
  options: {
    name: optional(sloName, 'Which SLO'),
    when: optional(when, 'When it was back, such as 14:49; now by default'),
  },
  plumbing: { unsure: optional(yesOrNo, 'Whether its words may be about something else') },
  wording: { order: 'End the incident' },
  example: '/slo end checkout 14:49',
  job: 'Record outages',
  verbs: ['end', 'back'],
  unnamed(words): Call {
    const [name, when] = nameFirst(words)
    return sloCall('end', { name, when })
  },
  async overwrites({ name }, context, raw): Promise<Overwrite> {
    const turn = await openReader(context)
    return overwriteOf('end', await findRunning(name, sloCall('end', raw), turn), turn)
  },
  async run({ name, when: words }, context, { unsure, ...raw }): Promise<Reply> {
    const call = sloCall('end', raw)
    const turn = { ...(await openReader(context)), clock: await clockForTimes(words, call, context) }
    // An outage that got worse may be two running incidents, and "back" ends both.
    const revised = (await findRunning(name, call, turn)).map((incident) => {
      const at = words === undefined ? usualEnd(incident, turn) : readEnd(words, incident, turn.clock)
      const phases = correctedPhases(incident.phases, { end: utcText(at), phase: 'last' }, call, turn.clock)
      return revise(incident, { phases }, turn, ['end'])
    })
    const edits = (await Promise.all(revised)).flat()
    if (unsure) await askIfLogged(edits, turn)
    return saveAndConfirm(edits, turn)
  },
})
