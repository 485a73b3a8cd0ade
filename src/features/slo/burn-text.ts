// Says what Prometheus showed of an outage from chat, and offers the buttons that correct its match.

import type { Clock } from '../../declarations/values.ts'
import { listText } from '../../format/text.ts'
import type { BurnMatch } from '../../store/slos.ts'
import { timeText } from './incident-time.ts'

/** Such as "the burn of yesterday 13:04". */
export const burnsText = (burns: BurnMatch['burns'], clock: Clock): string =>
  `the burn${burns[1] ? 's' : ''} of ${listText(burns.map(({ from }) => timeText(from, clock)))}`

/** Says in a list's row whose figures an outage on a measured SLO has. */
export function burnMatchMark(match: BurnMatch | undefined): string {
  if (match?.found === 'nothing') return 'going by chat, and Prometheus shows nothing then'
  return `going by ${match?.found === 'burn' ? 'Prometheus' : 'chat'}`
}
