// Picks the SLOs and the incidents that the language model gets unasked. It can look up the rest.

import type { Context } from '../../core/context.ts'
import { compact } from '../../core/reply.ts'
import type { View } from '../../features/incidents/views/view.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { findIncidents, incidentsOn, inOrder, type Reader, sloOf } from '../../features/record/reader.ts'
import { ownSlos } from '../../features/slos/choose.ts'
import { loadStandings } from '../../features/slos/standing.ts'
import { decide, type Verdict } from '../../features/slos/verdict.ts'
import { distinctRows } from '../../lib/lists.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { slosNamedIn } from '../names.ts'

const MOST = { slos: 12, troubledBesideOwn: 3, incidents: 60, ofEachTroubled: 2, ofAny: 20 }
const LOOKS_BACK_MS = { atFocus: 400 * DAY_MS, atOthers: 45 * DAY_MS }
/** Planned work may lie ahead. */
const LOOKS_AHEAD_MS = 90 * DAY_MS
const WORST_FIRST: readonly Verdict['answer'][] = ['no', 'depends', 'yes']

export interface Subject {
  /** The new message, or the wish for a draft. */
  readonly message: string
  /** The thread's review, or the one that a draft is about. */
  readonly view: View<Turn> | undefined
  readonly purpose: 'answer' | 'postmortem' | 'revision' | 'insiders' | 'outsiders'
  /** What Nines adds to it, such as a period's report. */
  readonly given?: string | undefined
  /** The message only asks what a term means, or how something works. */
  readonly isGeneral?: boolean | undefined
  /** The message speaks of a release, which may be days away. */
  readonly isOnDeploy?: boolean
}

export interface Topic extends Subject {
  /** What people have said in the thread. */
  readonly threadText: string
  /** A draft gets nothing on Nines' own state, such as its gate or its schedules, since it would repeat that. */
  readonly isDraft: boolean
  /** The text is a postmortem, which is kept and may be published. */
  readonly isKept: boolean
}

export interface RelevantSlos {
  /** Those that the message may be about. */
  readonly focus: readonly Verdict[]
  /** Others that are failing, over budget or in doubt. */
  readonly troubled: readonly Verdict[]
  /** How many more of those there are, at least. */
  readonly moreTroubled: number
}

const worstFirst = (verdicts: readonly Verdict[]): Verdict[] =>
  verdicts.toSorted((a, b) => WORST_FIRST.indexOf(a.answer) - WORST_FIRST.indexOf(b.answer))

/** Whether an SLO is failing, over budget or in doubt. An override only hides that, and a policy's text is no trouble. */
const isInTrouble = ({ ground }: Verdict): boolean => ground.kind !== 'enough' && ground.kind !== 'words'

/** A general question outside a review needs none of the record, unless an SLO has come up. */
export const needsNoRecord = ({ isGeneral, view, message, threadText }: Topic, { slos }: Reader): boolean =>
  isGeneral === true && !view && slosNamedIn(`${threadText}\n${message}`, slos).length === 0

export const slosOf = (verdicts: readonly Verdict[]): SloRow[] => verdicts.map(({ budget }) => budget.slo)

/** The review's SLOs, those that are named and the channel's own, and then those in trouble. */
export async function loadRelevantSlos(
  { view, message, threadText, isDraft }: Topic,
  reader: Reader<Context>,
): Promise<RelevantSlos> {
  const { slos, context } = reader
  const own = ownSlos(reader)
  const ofReview = compact(view?.incidents.map((each) => sloOf(each, reader)) ?? [])
  const tiers = [
    [...ofReview, ...slosNamedIn(message, slos)],
    own.length === 0 && slos.length <= MOST.slos ? slos : own,
    slosNamedIn(threadText, slos),
  ]
  const meant = new Set(tiers.flat())
  // A team's question mustn't wait for Prometheus to measure every other team.
  const mayBeTroubled = (slo: SloRow): boolean => own.length === 0 || !(isDraft || slo.indicator)
  const checked = slos.filter((slo) => meant.has(slo) || mayBeTroubled(slo))
  const standings = checked.length > 0 ? await loadStandings(reader, checked, context.allowsOverrides) : []
  const verdicts = worstFirst(standings.map(decide))
  const ranked = tiers.flatMap((tier) => verdicts.filter(({ budget }) => tier.some(({ id }) => id === budget.slo.id)))
  const focus = [...new Set(ranked)].slice(0, MOST.slos)
  const others = verdicts.filter((each) => isInTrouble(each) && !focus.includes(each))
  const troubled = others.slice(0, own.length > 0 ? MOST.troubledBesideOwn : MOST.slos)
  return { focus, troubled, moreTroubled: others.length - troubled.length }
}

/**
 * The incidents that the review repeats, those of the focus, the latest of each SLO in trouble, and in a channel without SLOs the latest of
 * any. None is the review's own. `count` includes those that didn't fit.
 */
export async function loadRelevantIncidents(
  { focus, troubled }: RelevantSlos,
  { view }: Topic,
  repeated: readonly Incident[],
  reader: Reader,
): Promise<{ incidents: Incident[]; count: number }> {
  const { now, viewer, slos } = reader
  const until = now + LOOKS_AHEAD_MS
  const otherSlos = ownSlos(reader).length > 0 ? slosOf(troubled) : slos
  const [ofFocus, withoutSlo, recent] = await Promise.all([
    incidentsOn(reader, slosOf(focus), now - LOOKS_BACK_MS.atFocus, until),
    findIncidents(reader, { toldIn: viewer.place, slo: null }),
    incidentsOn(reader, otherSlos, now - LOOKS_BACK_MS.atOthers, until),
  ])
  const latest = recent.toReversed()
  const ofTroubled = slosOf(troubled).flatMap(({ id }) =>
    latest.filter(({ slo }) => slo === id).slice(0, MOST.ofEachTroubled),
  )
  const distinct = (incidents: readonly Incident[]): Incident[] =>
    distinctRows(incidents.filter(({ review }) => review !== view?.review.id))
  const foremost = [...repeated, ...inOrder([...ofFocus, ...withoutSlo]).toReversed(), ...ofTroubled]
  const ofAny = otherSlos === slos ? latest : []
  const incidents = distinct([...foremost, ...ofAny.slice(0, MOST.ofAny)]).slice(0, MOST.incidents)
  return { incidents, count: distinct([...foremost, ...latest]).length }
}
