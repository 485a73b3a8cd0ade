// What a message wants of the team's SLOs and incidents, learned from the lines in `weights/training/messages/slos`.

import { crc32 } from 'node:zlib'
import type { Message } from '../../../core/message.ts'
import { addScores, type LinearModel, toLogs } from '../../../lib/math/regression.ts'
import { weightsPath } from '../../../lib/runtime/paths.ts'
import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { openModels } from '../../../lib/runtime/weights.ts'
import { indexOfNoteColon } from '../../../values/outage/clauses.ts'
import { scan } from '../../../values/scan/scan.ts'
import type { ScannedValue } from '../../../values/types.ts'

export const SLO_WEIGHTS = weightsPath('slos')

export const LEDGER_WANTS = [
  'none',
  'save',
  'told',
  'log',
  'started',
  'ended',
  'left',
  'deploy',
  'list',
  'edit',
  'remove',
  'undo',
  'forget',
  'postmortem',
  'export',
  'weekly',
  'policy',
] as const
export type LedgerWant = (typeof LEDGER_WANTS)[number]

/** Words that stand in for each other, so that what was learned of one holds for the others. */
const ALIKE = [
  /^(?:left|remain|headroom|room|runway|spare|leeway|margin|budget|allowance)/,
  /^(?:incident|outage|failure|disruption|interruption|blip|downtime)/,
  /^(?:deploy|releas|ship|rollout|push|launch|freez|frozen)/,
  /^(?:slos?$|slas?$|target|objective|goal|promis|commitment)/,
  /^(?:breach|miss|violat|blow|blew|exceed|meet$|met$|within|inside)/,
  /^(?:mttr|average|avg|mean$|median|typical|usual)/,
  /^(?:worst|longest|biggest|largest|shortest|costliest)/,
  /^(?:often|frequen|times$|many$|count$)/,
  /^(?:status|stand|doing|looking|overview|health|situation|state$)/,
  /^(?:we|our|us|theservices?)$/,
]

/** The word that the model sees in place of a quantity: "target" for 99.9, "days" for 30d, and mostly its kind. */
function placeholderFor({ kind, value }: ScannedValue): string {
  const isTarget =
    kind === 'nines' || (kind === 'percent' && value >= 0.98) || (kind === 'number' && value >= 98 && value < 100)
  if (isTarget) return 'target'
  if (kind === 'length' && value >= 86_400) return 'days'
  return kind === 'part' ? 'percent' : kind
}

/** The model's hashed features for a text: its words, their beginnings and their pairs. After a change, run `npm run learn -- slos`. */
export function ledgerFeatures(text: string): readonly number[] {
  const bare = scan(text).reduceRight(
    (rest, quantity) => `${rest.slice(0, quantity.from)} _${placeholderFor(quantity)} ${rest.slice(quantity.to)}`,
    text,
  )
  const words =
    bare
      .toLowerCase()
      .replaceAll("'", '')
      .match(/[\p{L}_]+|[?:]/gu) ?? []
  const stems = words.map((word) => word.slice(0, 5))
  const pairs = [...stems, '$'].map((stem, at) => `${stems[at - 1] ?? '^'} ${stem}`)
  const classes = ALIKE.flatMap((pattern, at) => (words.some((word) => pattern.test(word)) ? at : []))
  const together = classes.flatMap((one) => classes.map((other) => `${one}+${other}`))
  return [...new Set(['', ...together, ...words, ...stems.map((stem) => `${stem}~`), ...pairs])].map((each) =>
    crc32(each),
  )
}

/** The logarithm of the probability of each of LEDGER_WANTS for a text. */
const logsOf = cacheRecent((text) => {
  const [model] = openModels(SLO_WEIGHTS).models as [LinearModel]
  const scores = new Float64Array(LEDGER_WANTS.length)
  addScores(model, ledgerFeatures(text.endsWith('?') ? text : text.slice(0, indexOfNoteColon(text))), scores)
  return toLogs(scores)
})

/** The probability that a message wants one of these. */
export const chanceOf = ({ masked }: Pick<Message, 'masked'>, ...wants: readonly LedgerWant[]): number =>
  wants.reduce((sum, each) => sum + Math.exp(logsOf(masked)[LEDGER_WANTS.indexOf(each)] as number), 0)
