// Gives each value in the report of an outage its role, by the words beside it. Nothing here is learned, so a write is never a model's
// guess, and a typed line keeps its meaning from one release to the next. A value that no rule places is a doubt, and is asked about.

import type { ScannedKind } from '../types.ts'
import {
  isAbsence,
  isAmountLost,
  isArithmetic,
  isBeforeMoment,
  isDifference,
  isFall,
  isGap,
  isHitImpact,
  isInNote,
  isItsDay,
  isItsTime,
  isMetric,
  isOfOtherService,
  isOtherCount,
  isPart,
  isRepeatCount,
  isResponseStep,
  isSetting,
  isSparedShare,
  isUnknownDifference,
  mayChangeNeighbour,
} from './role-checks.ts'
import { ABSENCE, AMOUNT_LOST, type Beside, type OutageRole, UNKNOWN_DIFFERENCE } from './roles.ts'

interface RoleRule {
  readonly name: string
  readonly kinds: readonly ScannedKind[]
  readonly role: OutageRole
  /** A report with a value that this rule places, and a similar one without. Both are tested. */
  readonly catches: string
  readonly leaves: string
  holds(beside: Beside): boolean
}

const TIMES = ['length', 'range', 'time'] as const
const SHARES = ['percent', 'part'] as const

/** The first rule that holds gives the role. */
export const ROLE_RULES: readonly RoleRule[] = [
  {
    name: 'a metric',
    kinds: SHARES,
    role: 'aside',
    catches: '20 minutes, cpu at 95%',
    leaves: '20 minutes, errors at 95%',
    holds: isMetric,
  },
  {
    name: ABSENCE,
    kinds: ['length'],
    role: 'aside',
    catches: 'I was away for 2 days',
    leaves: 'it was out for 2 days',
    holds: isAbsence,
  },
  {
    name: 'arithmetic on its length',
    kinds: ['length', 'times'],
    role: 'doubt',
    catches: '1 hour minus 10 minutes',
    leaves: '1 hour plus 10 minutes',
    holds: isArithmetic,
  },
  {
    name: 'a time in the note',
    kinds: [...TIMES, 'number', 'times', 'period'],
    role: 'aside',
    catches: 'down 20 minutes because a job ran for 3 hours',
    leaves: 'down because of dns for 20 minutes',
    holds: isInNote,
  },
  {
    name: 'a setting',
    kinds: ['length'],
    role: 'aside',
    catches: 'a 30s timeout took us down for 44 minutes',
    leaves: 'a 30s outage',
    holds: isSetting,
  },
  {
    name: 'a fall in what worked',
    kinds: SHARES,
    role: 'hit',
    catches: '40 minutes, success rate dropped by 15%',
    leaves: '40 minutes, success rate dropped to 85%',
    holds: isFall,
  },
  {
    name: AMOUNT_LOST,
    kinds: ['length'],
    role: 'doubt',
    catches: 'we lost about 40 seconds of writes',
    leaves: 'we lost about 40 seconds of uptime',
    holds: isAmountLost,
  },
  {
    name: UNKNOWN_DIFFERENCE,
    kinds: ['length', ...SHARES],
    role: 'doubt',
    catches: 'sorry, off by 5 minutes',
    leaves: '10 minutes, followed by 5 minutes',
    holds: isUnknownDifference,
  },
  {
    name: 'a difference',
    kinds: ['length'],
    role: 'difference',
    catches: 'it was 5 minutes longer',
    leaves: 'down 10 minutes, and 5 minutes later for 7 minutes',
    holds: isDifference,
  },
  {
    name: 'a gap between outages',
    kinds: ['length', 'number'],
    role: 'aside',
    catches: 'down 10 minutes, up for 5, then down 7 minutes',
    leaves: 'down 10 minutes, then down for 5 minutes',
    holds: isGap,
  },
  {
    name: 'a step of the response',
    kinds: [...TIMES, 'number'],
    role: 'aside',
    catches: 'down 34 minutes, the rollback alone took 9 minutes',
    leaves: 'the rollback took us down for 9 minutes',
    holds: isResponseStep,
  },
  {
    name: 'a part of it',
    kinds: TIMES,
    role: 'doubt',
    catches: '60 minutes, and 20 minutes of that at 50%',
    leaves: '60 minutes, and 20 minutes at 50%',
    holds: isPart,
  },
  {
    name: 'a length before another moment',
    kinds: ['length'],
    role: 'doubt',
    catches: 'paged at 10:15, it had already been down for 10 minutes',
    leaves: 'it has been down for 10 minutes',
    holds: isBeforeMoment,
  },
  {
    name: "another service's time",
    kinds: ['range'],
    role: 'doubt',
    catches: 'down 10:00-10:30, and billing was down 10:00-11:00',
    leaves: 'down 10:00-10:30, and the site was down 10:40-11:00',
    holds: isOfOtherService,
  },
  {
    name: 'its time',
    kinds: TIMES,
    role: 'time',
    catches: 'down 20 minutes',
    leaves: 'paged after 20 minutes',
    holds: isItsTime,
  },
  {
    name: 'its day',
    kinds: ['day'],
    role: 'day',
    catches: '20 minutes yesterday',
    leaves: '20 minutes, the cert expired on Monday',
    holds: isItsDay,
  },
  {
    name: 'the share that was fine',
    kinds: SHARES,
    role: 'spared',
    catches: '40 minutes, 75% of users were fine',
    leaves: "40 minutes, 75% of users weren't fine",
    holds: isSparedShare,
  },
  {
    name: 'the share that was hit',
    kinds: SHARES,
    role: 'hit',
    catches: '40 minutes, 30% of logins failed',
    leaves: '40 minutes, 30% of users are on mobile',
    holds: isHitImpact,
  },
  {
    name: 'how often',
    kinds: ['times', 'number'],
    role: 'repeats',
    catches: '3 x 10 minutes',
    leaves: '10 minutes, we restarted it twice',
    holds: isRepeatCount,
  },
  {
    name: 'a number that may change the value beside it',
    kinds: ['number', 'times'],
    role: 'doubt',
    catches: '20 minutes, 10-20% of users',
    leaves: '20 minutes, 3-4 pods died',
    holds: mayChangeNeighbour,
  },
  {
    name: 'a count of something else',
    kinds: ['number', 'times', 'money', 'bytes', 'bandwidth', 'distance'],
    role: 'aside',
    catches: '16 minutes, 240 support tickets',
    leaves: '16 minutes, 240 users affected',
    holds: isOtherCount,
  },
]
