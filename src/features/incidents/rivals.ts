// Asks which SLO a report was about if its name fits several, and says if it holds teams until somebody answers.

import { sloCall } from '../../core/call.ts'
import { caveat, compact, type Part, question, ranked } from '../../core/reply.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { UNNAMED } from '../../store/settle-reports.ts'
import { areOfOneTeam, rivalsFor } from '../../values/slo-names.ts'
import type { Turn } from '../record/confirmation.ts'
import { rivalsText } from '../slos/choose.ts'
import { refOf } from './find.ts'

export const MOST_RIVALS = 2

export const whichRivalText = (name: string | null, slos: readonly SloRow[]): string =>
  `${rivalsText(name ?? '', rivalsFor(name, slos))} Which one was it?`

export const anotherRivalLabel = (rivals: readonly SloRow[]): string =>
  areOfOneTeam(rivals) ? 'Another SLO…' : 'Another team…'

/** Empty unless one of these incidents is in that doubt. Until somebody answers, it's on no SLO. */
export function rivalQuestion(reported: readonly Incident[], { slos, context }: Turn): Part[] {
  const doubted = reported.find(
    ({ slo, service, isRemoved }) => !slo && !isRemoved && rivalsFor(service, slos).length > 0,
  )
  if (!doubted) return []
  const rivals = rivalsFor(doubted.service, slos)
  const row = rivals
    .slice(0, MOST_RIVALS)
    .map(({ name }) => context.button(name, sloCall('edit', { incident: refOf(doubted), move: name })))
  const another =
    rivals.length > MOST_RIVALS && sloCall('edit', { incident: refOf(doubted), move: doubted.service ?? '' })
  return compact([
    question(whichRivalText(doubted.service, slos)),
    ranked('answer', ...row, another && context.button(anotherRivalLabel(rivals), another)),
  ])
}

/** A guest mustn't learn from it whether other teams have SLOs. */
export function heldTeamsCaveat(reported: readonly Incident[], { viewer }: Turn): Part | undefined {
  const holdsTeams = reported.some(({ mayBeOn, audience }) => mayBeOn?.startsWith(UNNAMED) && audience === 'public')
  const words = "Until somebody says which SLO it hit, it may hold other teams' deploys for a day."
  return caveat(holdsTeams && viewer.readsWorkspace && words)
}
