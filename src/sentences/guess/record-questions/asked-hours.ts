// Tells the hours that a message asks about from those of an outage, which would be stored and hold deploys.

import type { Message } from '../../../core/message.ts'
import { words } from '../../../lib/search/words.ts'
import { askedFigure } from '../../../values/asked-figure.ts'
import { clockTimesOf, valuesInMessage } from '../../../values/messages.ts'
import { TROUBLE } from '../../../values/outage/roles.ts'
import { hasOtherTopic } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { NAME } from '../../../values/slo-names.ts'
import { splitPeriods } from '../../../values/split-periods.ts'
import { cuesOf, START } from '../../../values/timeline/cues.ts'

const BEFORE_HOURS = wordSet('between from since until')
const ASKS_WHETHER = wordSet('was were any')
const ASKS_OTHER = wordSet('how what can')
/** With these, a question takes something for granted, as in "can we deploy after the trouble from 9 to 11?" */
const PRESUPPOSES = wordSet('the a an that this it after with because since as when and but though being cost')

const tellsOfTrouble = (text: string): boolean => TROUBLE.test(text) || cuesOf(text).start >= START.fault
const isOneClause = (text: string): boolean => ![...'?,:;.'].some((mark) => text.includes(mark))

/** Whether the words before the hours ask one plain question, and nowhere say that something failed. */
function onlyAsks(lead: string, { mood, clauses }: Message): boolean {
  const said = words(lead)
  const [first = ''] = said
  if (askedFigure(said.filter((word) => word !== NAME)) === 'uptime') return true
  if (mood !== 'question' || clauses.length > 0 || hasOtherTopic(lead)) return false
  if (said.some((word) => PRESUPPOSES.has(word))) return false
  return ASKS_WHETHER.has(first) || (ASKS_OTHER.has(first) && !tellsOfTrouble(lead.replace('much downtime', '')))
}

/** The "between 9 and 5" that ends "what was the uptime between 9 and 5?" Undefined if the hours may be an outage's. */
export function askedHours(message: Message): string | undefined {
  const { masked } = message
  const [start, end = start] = valuesInMessage(masked).filter((value) => clockTimesOf(value).length > 0)
  if (!start || !end || words(splitPeriods(masked.slice(end.to)).rest).length > 0) return undefined
  const before = masked.slice(0, start.from).trimEnd()
  const from = before.lastIndexOf(' ') + 1
  const lead = splitPeriods(before.slice(0, from)).rest
  const isAsked = BEFORE_HOURS.has(before.slice(from)) && isOneClause(lead) && onlyAsks(lead, message)
  return isAsked ? masked.slice(from, end.to) : undefined
}
