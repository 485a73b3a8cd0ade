// "Import this" with documents: keeps them whole, and asks whether to log a single postmortem's outage.
//
// An uploaded postmortem is saved, and the reply asks "Should I log this on checkout: …?" with the sentences that the values came from.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { unlessBug } from '../../../core/refusals.ts'
import {
  type Button,
  bold,
  caveat,
  type Maybe,
  menu,
  note,
  type Part,
  question,
  type Reply,
  ranked,
  withParts,
} from '../../../core/reply.ts'
import { cut, listText } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { ListedDocument } from '../../../store/queries/documents.ts'
import type { Figures, Incident } from '../../../store/record.ts'
import type { DocumentRow } from '../../../store/schema.ts'
import { readImpact } from '../../../values/outage/options.ts'
import { findName } from '../../../values/slo-names.ts'
import { isDetectionField } from '../../../values/timeline/cues.ts'
import { changeReply, type DocumentChange, mayBeLogged, publishButton, versionsOf } from '../../documents/stored.ts'
import { keepUploads } from '../../documents/upload.ts'
import { refOf } from '../../incidents/find.ts'
import { nearby } from '../../incidents/log/known.ts'
import { differenceParts, findDifference, openTexts, sourceTexts } from '../../incidents/postmortem/difference.ts'
import { isPostmortem } from '../../incidents/postmortem/parse/postmortem.ts'
import type { StatedOutage } from '../../incidents/postmortem/stated.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { impactOf } from '../../record/phases.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { mayOverlap } from '../../record/size.ts'
import { mayLog } from '../../slos/choose.ts'
import { isDocumentFile } from '../recognise.ts'
import { attachDocument, loadPostmortem, mayAttach, openTurn, type StoredPostmortem } from './log.ts'

const LONGEST_LABEL = 75

function keptReply(kept: DocumentChange, context: Context): Reply {
  const logButton = (label: string, row: ListedDocument): Button | undefined =>
    context.button(label, sloCall('log-document', { version: versionsOf([row]) }))
  const unlogged = kept.rows.filter(mayBeLogged)
  const publish = publishButton(kept.rows, context)
  if (kept.rows.length === 1)
    return changeReply(kept, context, [...unlogged.map((row) => logButton('Log as incident', row)), publish])
  const reply = changeReply(kept, context, [publish])
  const choices = unlogged.map((row) => logButton(cut(row.title, LONGEST_LABEL), row))
  return { ...reply, blocks: [...reply.blocks, ...menu('Log as incident', choices)] }
}

export async function importDocuments(context: Context): Promise<Reply> {
  const { files } = context
  if (files.length === 0 || !files.every(isDocumentFile))
    throw new Refusal(
      'unread-file',
      "I haven't kept anything. Send me documents by themselves, and each table in a message of its own.",
    )
  const kept = await keepUploads(context)
  const isOutage = ({ path, text }: DocumentRow): boolean => isPostmortem({ name: path, text })
  const [only] = files.length === 1 ? [...kept.added, ...kept.replaced, ...kept.known].filter(isOutage) : []
  // The document is kept, so its confirmation goes out whatever becomes of its outage.
  const offerParts = only && (await offerOutage(versionsOf([only]), context).catch(unlessBug))
  if (offerParts) return withParts(changeReply(kept, context, [publishButton(kept.rows, context)]), ...offerParts)
  const message = kept.added.some(isOutage) ? `${kept.message} I haven't logged an incident.` : kept.message
  return keptReply({ ...kept, message }, context)
}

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

/** Asks for a Yes if the postmortem states all values, and otherwise for those that it leaves open. */
function askToLog({ version, stated }: StoredPostmortem, turn: Turn): Maybe<Part>[] {
  const { name, when, share } = stated
  const { button } = turn.context
  const form = sloCall('log-document', { version })
  const logWith = (label: string, value: string) =>
    button(label, sloCall('log-document', { version, name: name.value, when: when.value, share: value }))
  const sources = note(sourceTexts(stated).join(' '))
  const hasSloAndTime = name.value !== undefined && when.value !== undefined
  if (hasSloAndTime && share.value !== undefined) {
    const everybody = share.value === '100%' ? ', all users' : ''
    const words = bold(`Should I log this on ${name.value}: ${outagesText(stated, turn)}${everybody}?`)
    return [
      question(words),
      detectionCaveat(stated),
      sources,
      ranked('answer', logWith('Yes', share.value), button('Other values…', form)),
    ]
  }
  const described = hasSloAndTime ? ` It describes ${outagesText(stated, turn)}, on ${name.value}.` : ''
  const hasNoImpact = hasSloAndTime && share.quotes.length === 0
  return [
    question(`I haven't logged an incident.${described} ${openTexts(stated).join(' ')}`),
    hasSloAndTime && detectionCaveat(stated),
    hasSloAndTime && sources,
    ranked('answer', hasNoImpact && logWith('All users', '100%'), button('Log as incident', form)),
  ]
}

function attachOffer({ version }: StoredPostmortem, incident: Incident, turn: Turn): Maybe<Part> {
  const call = sloCall('log-document', { version, incident: refOf(incident) })
  return (
    mayAttach(incident, turn) && ranked('first', turn.context.button(`It's #${incident.number}'s postmortem`, call))
  )
}

/** A postmortem that is sent in a review's thread is probably that review's. */
async function threadOffer(stored: StoredPostmortem, context: Context): Promise<Maybe<Part>> {
  const turn = await openReader(context)
  const first = (await threadReview(turn))?.incidents[0]
  return first && attachOffer(stored, first, turn)
}

/** Asks whether to log the postmortem's outage, or says that it's logged already. Undefined if nobody can log an incident here. */
async function offerOutage(version: string, context: Context): Promise<Maybe<Part>[] | undefined> {
  const turn = await openTurn(context)
  if (!turn.slos.some((slo) => mayLog(slo, context.asker))) return undefined
  const stored = await loadPostmortem(version, turn)
  const isLinked = stored.incidents.length > 0
  const known = isLinked ? stored.incidents : await loggedAtItsTimes(stored.stated, turn)
  if (known.length === 0) return [...askToLog(stored, turn), await threadOffer(stored, context)]
  // It may be about another outage at the same time.
  const logSeparately = ranked(
    'first',
    !isLinked && context.button('Log as incident', sloCall('log-document', { version })),
  )
  const difference = findDifference(stored.stated, known, turn)
  const [first] = isLinked ? [] : known
  if (difference) return [...differenceParts(difference), first && attachOffer(stored, first, turn), logSeparately]
  const logged = `Its outage is logged already, as ${listText(known.map((each) => incidentName(each, turn)))}.`
  const isOneReview =
    first !== undefined && known.every(({ review }) => review === first.review) && mayAttach(first, turn)
  if (!isOneReview) return [caveat(logged), logSeparately]
  await attachDocument(version, first, turn)
  return [caveat(`${logged} This counts as its postmortem.`)]
}
