// Recognises a request to log or add an outage, however politely it's put.

import { isStop, words } from '../../lib/search/words.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import { blankOut, hasTime, namesDay, valuesIn } from '../../values/values.ts'

const POLITE = wordSet(
  "and but so ok okay oh hey hi also now then please pls kindly right anyway btw just can could would will you u i i'd id we we'd let let's lets s d need want like have forgot to",
)
/** These need no word for an outage, as in "log 20 minutes". */
const LOGS = wordSet('log record')
const ADDS = wordSet('add enter file register create')
const OUTAGES = wordSet('outage outages incident incidents')
/** After one of these, the outage is only where something else goes, as in "add an action to the incident". */
const OF_OTHER_THINGS = wordSet('to into about on for from in under as')

/** The clause from its verb on, or undefined if it asks for something else. */
export function requestToLog(clause: string): string | undefined {
  const values = valuesIn(clause)
  const said = words(blankOut(clause, values))
  const at = said.findIndex((word) => !POLITE.has(word))
  const verb = said[at] ?? ''
  if (!LOGS.has(verb) && !ADDS.has(verb)) return undefined
  const rest = said.slice(at + 1)
  const noun = rest.findIndex((word) => OUTAGES.has(word) || (word === 'downtime' && values.some(namesDay)))
  const isOfOutage = noun >= 0 && rest.slice(0, noun).every((word) => !OF_OTHER_THINGS.has(word))
  // An incident report is no incident.
  const endsThere = hasTime(clause) || isStop(rest[noun + 1] ?? 'on')
  const isOfTimes =
    LOGS.has(verb) && hasTime(clause) && !['it', 'this', 'that'].includes(rest[0] ?? '') && rest[1] !== 'same'
  const from = clause.toLowerCase().indexOf(verb) + verb.length
  return (isOfOutage && endsThere) || isOfTimes ? `log${clause.slice(from).replaceAll('?', '')}` : undefined
}
