// Tells whether a statement says that the team's own service is failing or has failed, and leaves a Hold if nothing else records that.

import { hasAnyOf } from '../../documents/terms.ts'
import type { Trouble } from '../../incidents/findings/finding.ts'
import { incidentsOn } from '../../record/reader.ts'
import { isFailing } from '../../record/size.ts'
import { dayOf, todayOf } from '../../values/day.ts'
import { keywords } from '../../values/keywords.ts'
import { words } from '../../values/scan/words.ts'
import { sloNamesIn } from '../../values/slo-names-in.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import { blankOut, isShare, isTimed, valuesIn } from '../../values/values.ts'
import { DEPLOYS, DOWN, OURS, OUTAGE, PAST, PRESENT } from './cues.ts'
import type { Scene } from './scene.ts'

const isUpToNow = hasAnyOf('since, ago, for the last, for the past')

/** "Checkout timing out since 9:10" has no verb that gives its tense. */
const goesOn = (stated: string): boolean =>
  isUpToNow(stated) &&
  words(stated).some((word) => word.endsWith('ing')) &&
  cuesOf(stated).end < END.works &&
  tellsOfTrouble(stated)

export const isPresent = (stated: string): boolean => (PRESENT.test(stated) || goesOn(stated)) && !PAST.test(stated)

/** It may also say that the trouble is over. */
export const tellsOfTrouble = (stated: string): boolean =>
  DOWN.test(stated) ||
  OUTAGE.test(stated) ||
  stated.split(/[,.;] | and | but /).some((clause) => cuesOf(clause).start >= START.fault)

/** Beside a question about deploying, any trouble may be the team's own. */
export const isAboutUs = ({ stated, asked, named }: Scene): boolean =>
  named.length > 0 || OURS.test(stated) || DEPLOYS.test(asked)

function isOfAnotherDay({ stated, turn: { clock } }: Scene): boolean {
  const days = valuesIn(stated).filter(({ kind }) => kind === 'day' || kind === 'period')
  return days.length > 0 && !isPresent(stated) && days.every(({ text }) => !dayOf(text, clock)?.equals(todayOf(clock)))
}

/** In a review, the past tense is about its outage. The present is too while that goes on. */
async function isKnown({ stated, named, incidents, turn, mayStandFor }: Scene): Promise<boolean> {
  if (incidents.some(mayStandFor) && !(isPresent(stated) && cuesOf(stated).start >= START.symptom)) return true
  const current = await incidentsOn(turn, named.length > 0 ? named : turn.slos, turn.now, turn.now)
  const failing = current.filter((each) => each.counts === 'yes' && isFailing(each, turn.now) && mayStandFor(each))
  return failing.length > 0 && named.every(({ id }) => failing.some(({ slo }) => slo === id))
}

/** "Checkout is borked" says something of an SLO in words that no list has, so Nines asks. */
function isUnknownState({ stated, asked, review, turn }: Scene): boolean {
  if (asked !== '' || review || valuesIn(stated).length > 0 || !cuesOf(stated).isUnknown) return false
  return sloNamesIn(stated, turn.slos).some(({ to }) => /^(?:'s| is) /i.test(stated.slice(to)))
}

/** A share at a time of day, with no word for what it's of, is most likely an outage's. */
export function isBareReport({ stated, asked, review, turn }: Scene): boolean {
  const values = valuesIn(stated)
  const hasTimeOfDay = values.some((value) => isTimed(value) && value.kind !== 'length')
  if (asked !== '' || review || turn.context.thread.calculation || !hasTimeOfDay || !values.some(isShare)) return false
  return keywords(blankOut(stated, [...values, ...sloNamesIn(stated, turn.slos)])).length === 0
}

export async function findTrouble(scene: Scene): Promise<Trouble[]> {
  const { stated, named, turn } = scene
  const isTold = (tellsOfTrouble(stated) || isUnknownState(scene)) && isAboutUs(scene)
  if (turn.slos.length === 0 || !(isTold || isBareReport(scene)) || isOfAnotherDay(scene)) return []
  const isGoodNews = isPresent(stated) && cuesOf(stated).end >= END.works
  if (isGoodNews || (await isKnown(scene))) return []
  if (named.length > 0) return named.map(({ id }) => ({ kind: 'trouble', slo: id }))
  const own = turn.slos.filter(({ place }) => place === turn.viewer.place)
  const meant = own.length > 0 ? own : turn.slos
  return [{ kind: 'trouble', slo: meant.length === 1 ? (meant[0]?.id ?? null) : null }]
}
