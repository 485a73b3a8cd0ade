// Asks whether to log an uploaded postmortem's outage, and shows the sentences that its values came from.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { bold, caveat, type Maybe, note, type Part, question, ranked } from '../../../core/reply.ts'
import { listText } from '../../../lib/format/text.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { isDetectionField } from '../../../values/timeline/cues.ts'
import { refOf } from '../../incidents/find.ts'
import { nearby } from '../../incidents/log/known.ts'
import { differenceParts, findDifference, openTexts, sourceTexts } from '../../incidents/postmortem/difference.ts'
import type { StatedOutage } from '../../incidents/postmortem/stated.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { impactOf } from '../../record/phases.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { mayOverlap } from '../../record/size.ts'
import { mayLog } from '../../slos/choose.ts'
import { attachDocument, type Found, mayAttach, openTurn, readStored } from './found.ts'

const NOT_LOGGED = "I haven't logged an incident."

/** The logged incidents of its SLO at its times, which somebody may have logged by hand. */
async function loggedAtItsTimes({ name, when, times }: StatedOutage, turn: Turn): Promise<Incident[]> {
  const slo = findName(name.value ?? '', turn.slos)
  if (!slo || !times || when.value === undefined) return []
  const figures: Figures = { phases: times.phases, failed: null, counts: 'yes' }
  const known = await nearby(slo, [figures], turn)
  return known.filter((each) => each.isLogged && mayOverlap(each, figures))
}

function outagesText({ times, share }: StatedOutage, { clock }: Turn): string {
  const stated = impactOf(share.value ? readImpact(share.value, clock) : {})
  const texts = (times?.phases ?? []).map((phase) =>
    figuresText({ phases: [{ ...phase, share: stated }], failed: null, counts: 'yes' }, clock),
  )
  return texts.join('; ')
}

function detectionCaveat({ times }: StatedOutage): Maybe<Part> {
  const atStart = times?.timeline.lines.filter(({ at }) => at === times.phases[0]?.start) ?? []
  const isDetection = atStart.length > 0 && atStart.every(({ text }) => isDetectionField(text))
  return isDetection && caveat('That counts from when it was detected, so it may have begun earlier.')
}

function askToLog({ version, stated }: Found, turn: Turn): Maybe<Part>[] {
  const { name, when, share } = stated
  const { button } = turn.context
  const form = sloCall('log-document', { version })
  const logWith = (label: string, value: string) =>
    button(label, sloCall('log-document', { version, name: name.value, when: when.value, share: value }))
  const sources = note(sourceTexts(stated).join(' '))
  const isPlaced = name.value !== undefined && when.value !== undefined
  if (isPlaced && share.value !== undefined) {
    const everybody = share.value === '100%' && ', all users'
    const words = bold(`Should I log this on ${name.value}: ${outagesText(stated, turn)}${everybody || ''}?`)
    return [
      question(words),
      detectionCaveat(stated),
      sources,
      ranked('answer', logWith('Yes', share.value), button('Other values…', form)),
    ]
  }
  const found = isPlaced ? ` It describes ${outagesText(stated, turn)}, on ${name.value}.` : ''
  const hasNoImpact = isPlaced && share.quotes.length === 0
  return [
    question(`${NOT_LOGGED}${found} ${openTexts(stated).join(' ')}`),
    isPlaced && detectionCaveat(stated),
    isPlaced && sources,
    ranked('answer', hasNoImpact && logWith('All users', '100%'), button('Log as incident', form)),
  ]
}

function attachOffer({ version }: Found, incident: Incident, turn: Turn): Maybe<Part> {
  const call = sloCall('log-document', { version, incident: refOf(incident) })
  return (
    mayAttach(incident, turn) && ranked('first', turn.context.button(`It's #${incident.number}'s postmortem`, call))
  )
}

/** A postmortem that is sent in a review's thread is probably that review's. */
async function threadOffer(found: Found, context: Context): Promise<Maybe<Part>> {
  const turn = await openReader(context)
  const first = (await threadReview(turn))?.incidents[0]
  return first && attachOffer(found, first, turn)
}

/** Undefined if nobody can log an incident here. */
export async function offerOutage(version: string, context: Context): Promise<Maybe<Part>[] | undefined> {
  const turn = await openTurn(context)
  if (!turn.slos.some((slo) => mayLog(slo, context.asker))) return undefined
  const found = await readStored(version, turn)
  const isLinked = found.incidents.length > 0
  const known = isLinked ? found.incidents : await loggedAtItsTimes(found.stated, turn)
  if (known.length === 0) return [...askToLog(found, turn), await threadOffer(found, context)]
  // It may be about another outage at the same time.
  const apart = ranked('first', !isLinked && context.button('Log as incident', sloCall('log-document', { version })))
  const difference = findDifference(found.stated, known, turn)
  const [first] = isLinked ? [] : known
  if (difference) return [...differenceParts(difference), first && attachOffer(found, first, turn), apart]
  const logged = `Its outage is logged already, as ${listText(known.map((each) => incidentName(each, turn)))}.`
  const isClear = first !== undefined && known.every(({ review }) => review === first.review) && mayAttach(first, turn)
  if (!isClear) return [caveat(logged), apart]
  await attachDocument(version, first, turn)
  return [caveat(`${logged} This counts as its postmortem.`)]
}
