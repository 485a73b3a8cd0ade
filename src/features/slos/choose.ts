// Finds the SLOs that a command is about, and checks that the asker may change them.

import { takesIncidents } from '../../core/access/rules.ts'
import { isMember, isOfCompany, viewerOf } from '../../core/access/viewer.ts'
import { type Asker, placeOf } from '../../core/asker.ts'
import type { Context } from '../../core/context.ts'
import { type Block, type Button, buttons } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { InPlace, SloRow } from '../../store/schema.ts'
import { findName, isCalled, rivalsFor } from '../../values/slo-names.ts'
import { othersHeld } from '../record/other-teams.ts'
import type { Reader, SeenReview } from '../record/reader.ts'

export const SET_EXAMPLE = '/slo set checkout 99.9 30d'
const NOTHING_SAVED =
  'Nothing is logged in this channel yet. Save an SLO first, then log incidents like “log 20 minutes yesterday”.'

export const placeKey = (asker: Asker): InPlace => ({ workspace: asker.workspace, place: placeOf(asker) })

/** A row of buttons, or a menu with the label `menu` if there are more than `most`. */
export const buttonsOrMenu = (row: readonly (Button | undefined)[], menu: string, most = 3): Block[] =>
  buttons(row).map((block) => (row.filter(Boolean).length > most ? { ...block, menu } : block))

/** The channel's own SLOs. Seeing an SLO doesn't make it a channel's, so only these are ever taken for what nobody has named. */
export const ownSlos = ({ slos, viewer }: Pick<Reader, 'slos' | 'viewer'>): SloRow[] =>
  slos.filter(({ place }) => place === viewer.place)

/** The SLOs that a question without a name is about: the channel's own, or the shared ones if it has none. */
export function usualSlos(slos: readonly SloRow[], place: string): readonly SloRow[] {
  const ofChannel = slos.filter((slo) => slo.place === place)
  return ofChannel.length > 0 ? ofChannel : slos
}

/** Says which SLO a service or a mistyped name was taken for. */
export const correctedNameText = (name: string | undefined, slo: SloRow): string =>
  name === undefined || isCalled(slo, name) ? '' : ` I read ${quoted(name)} as ${slo.name}.`

/** Says why a name isn't enough, as a sentence. */
export function rivalsText(name: string, rivals: readonly SloRow[]): string {
  const areNamesakes = rivals.every(({ plainKey }) => plainKey !== undefined && plainKey === rivals[0]?.plainKey)
  return areNamesakes ? `Several teams have an SLO called ${name}.` : `The service ${name} has several SLOs.`
}

/**
 * The SLO that a name means; the only one if no name is given. Throws a Refusal that asks which one otherwise.
 * @param offered the answers to that question, if only some would work
 */
export function chooseSlo(name: string | undefined, slos: readonly SloRow[], offered = slos): SloRow {
  if (slos.length === 0) throw new Refusal('no-slo', NOTHING_SAVED, SET_EXAMPLE)
  if (name === undefined && slos.length === 1) return slos[0] as SloRow
  const found = name === undefined ? undefined : findName(name, slos)
  if (found) return found
  const rivals = rivalsFor(name, slos)
  if (rivals.length > 0) {
    const names = rivals.map((slo) => slo.name)
    const question = `${rivalsText(quoted(name ?? ''), rivals)} Do you mean ${listText(names, 'or')}?`
    throw new Refusal('which-slo', question, '/slo', names, 'name')
  }
  const near = namesNear(name, offered)
  if (name === undefined) throw new Refusal('which-slo', 'Which SLO do you mean?', '/slo', near, 'name')
  const question = `There's no SLO called ${quoted(name)} here. Which one do you mean?`
  throw new Refusal('which-slo', question, SET_EXAMPLE, near, 'name')
}

/** The SLO names to offer as buttons. Those that begin like the typed name come first. */
function namesNear(name: string | undefined, slos: readonly SloRow[]): readonly string[] {
  const start = name?.toLowerCase().slice(0, 4) ?? ''
  const near = slos.filter(({ key }) => start !== '' && key.startsWith(start))
  return [...near, ...slos.filter((slo) => !near.includes(slo))].map((slo) => slo.name)
}

/** Returns the SLO if it belongs to the asker's channel, and throws a Refusal otherwise. */
export function requireChannelSlo(slo: SloRow, asker: Asker): SloRow {
  if (slo.place === placeOf(asker)) return slo
  throw new Refusal(
    'not-here',
    `${slo.name} belongs to another channel, which shares it with this one. Change it there.`,
    '/slo',
  ).sendingTo(slo.place)
}

/** Whether the asker's channel may log incidents on this SLO. */
export const mayLog = (slo: SloRow, asker: Asker): boolean => takesIncidents(viewerOf(asker), slo)

/** Returns the SLO if the asker's channel may log and change its incidents, and throws a Refusal otherwise. */
export function writableSlo(slo: SloRow, asker: Asker): SloRow {
  if (mayLog(slo, asker)) return slo
  throw new Refusal(
    'not-here',
    `${slo.name} belongs to another channel, which only lets this one read it. Change it there, or say “let other channels log on ${slo.name}” there.`,
    '/slo',
  ).sendingTo(slo.place)
}

export async function checkMember({ asker }: Context): Promise<void> {
  if (!(await isMember(asker))) throw new Refusal('not-yours', 'Only a member of this workspace can do that.')
}

const ONLY_FOR_MEMBERS =
  "There's no SLO in this channel, and only members can use other channels'. You can still report an outage, such as “checkout was down 14:00-14:30”."

/** The SLO that is named, or else the channel's own, or all in sight if it has none. Throws a Refusal if there's none. */
export function slosMeant(name: string | undefined, { slos, viewer }: Reader): readonly SloRow[] {
  if (name === undefined && slos.length > 0) return usualSlos(slos, viewer.place)
  const mayBeHidden = viewer.role === 'guest' && slos.length === 0
  if (mayBeHidden) throw new Refusal('no-slo', ONLY_FOR_MEMBERS)
  return [chooseSlo(name, slos)]
}

/** So many of other teams' SLOs still fit into one answer. */
export const FEW_SLOS = 5

/** The SLOs that a verdict is about. A channel that has none and sees many is asked which, since any team's outage would otherwise be a no. */
export function slosToJudge(name: string | undefined, reader: Reader): readonly SloRow[] {
  const slos = slosMeant(name, reader)
  return slos.length > FEW_SLOS && ownSlos(reader).length === 0 ? [chooseSlo(undefined, slos)] : slos
}

/** The SLO that is named, or the only one. Throws a Refusal that asks which otherwise. */
export const sloMeant = (name: string | undefined, reader: Reader): SloRow =>
  chooseSlo(undefined, slosMeant(name, reader))

/** The SLO that is named or the only one, for a change that only its own channel may make. Throws a Refusal for another channel's, and never offers one. */
export function ownSloMeant(name: string | undefined, reader: Reader): SloRow {
  const { slos, viewer, context } = reader
  const own = ownSlos(reader)
  if (own.length === 0 && slos.length > 1 && (name === undefined || !findName(name, slos)))
    throw new Refusal('not-here', "There's no SLO that belongs here. Change a shared one in its own channel.", '/slo')
  const candidates = name === undefined ? usualSlos(slos, viewer.place) : slos
  return requireChannelSlo(chooseSlo(name, candidates, own), context.asker)
}

/** Whether words that name no SLO may be about one: the channel's own, the review's, or in an incident channel anybody's. */
export function hasSloAtHand(reader: Reader, review?: SeenReview): boolean {
  const isReviewed = review?.incidents.some(({ slo }) => slo !== null) === true
  return ownSlos(reader).length > 0 || isReviewed || othersHeld(reader).length > 0
}

/** The stored row of an SLO, which its edit has to begin from. */
export const storedSlo = ({ id }: SloRow, { storedSlos }: Reader): SloRow =>
  storedSlos.find((each) => each.id === id) as SloRow

/** Throws a Refusal unless a member has typed this where the whole channel sees it. */
export async function checkDecider({ context: { asker }, viewer }: Reader): Promise<void> {
  if (!(await isOfCompany(asker))) throw new Refusal('not-yours', 'Only a member of this workspace can do that.')
  if (viewer.isPrivate)
    throw new Refusal('not-here', 'The whole channel has to see that, so do it outside this private thread.')
  if (asker.forwarded !== undefined)
    throw new Refusal('not-yours', "I don't take that from a forwarded message. Type it yourself.")
}

/** The SLO that a name means, if the asker may decide for it. */
export async function sloToDecideOn(name: string | undefined, reader: Reader): Promise<SloRow> {
  await checkDecider(reader)
  return ownSloMeant(name, reader)
}
