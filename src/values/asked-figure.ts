// Tells which figure a question about an SLO asks for: "are we on track?" asks for `track`.

import { wordSet } from './scan/words-beside.ts'

export type AskedFigure = (typeof FIGURES)[number][0]

/** Each figure, the words that ask for it, and the words that may stand beside those. The first that fits wins. */
const FIGURES = [
  [
    'compare',
    'vs versus compare compares compared comparing comparison better worse improving improved trend trending',
    'than to with and or against getting doing did uptime availability reliability reliable available budget before previous period one',
  ],
  ['credit', 'credit credits refund', 'sla owe owed due any anything customers pay'],
  ['mtbf', 'mtbf', ''],
  ['mttr', 'mttr mttd', 'and'],
  ['alerts', 'alerts alerting thresholds', 'which should set up burn rate burnrate alert recommend use configure'],
  [
    'system',
    'combined composite together series depends',
    'and uptime availability both best offer overall total which',
  ],
  ['track', 'track course', 'budget make meet hit stay within end by to'],
  [
    'pace',
    'pace forecast projection projected risk will going',
    'rate this burn budget make meet hit miss missing breach breaching blow blowing stay within end by to run out through be',
  ],
  ['burn', 'burn burnrate burning', 'rate fast quickly budget through'],
  ['used', 'used spent burned burnt consumed gone', 'budget much percent percentage share up through already use'],
  ['left', 'percent percentage', 'budget much left remaining remains'],
  [
    'uptime',
    'uptime availability available reliability reliable sla nines',
    'many percent percentage number numbers figure figures actual achieved achieve and',
  ],
  [
    'met',
    'meet met hit miss missed breach breached make made achieve achieved violate violated',
    'budget target targets',
  ],
  ['status', 'stand stands overview', 'where both a quick summary budget budgets'],
  ['target', 'target targets objective', 'which set'],
] as const

const ANYWHERE = wordSet(
  'what whats how hows is was are were has have had do does did been s the our we us it its their i me you',
  'of for in on at over during so far now right currently current still overall all each every service services',
  'slo slos error give show tell get need want can could please about like look looks looking',
)

const KNOWN = FIGURES.map(([figure, cues, others]) => ({ figure, cues: wordSet(cues), others: wordSet(others) }))

/** Whether a word asks for a figure by itself, as in "/slo uptime". */
export const namesFigure = (word: string): boolean => KNOWN.some(({ cues }) => cues.has(word))

/** @param said the words in lower case, without the names of SLOs and without periods */
export const askedFigure = (said: readonly string[]): AskedFigure | undefined =>
  KNOWN.find(
    ({ cues, others }) =>
      said.some((word) => cues.has(word)) &&
      said.every((word) => cues.has(word) || others.has(word) || ANYWHERE.has(word)),
  )?.figure
