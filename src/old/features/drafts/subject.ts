// Tells the words that say what a draft is about from those that only order it.

import { isForCustomers } from '../../../assistant/drafts/readers.ts'
import type { Call } from '../../../core/call.ts'
import { compact } from '../../../core/reply.ts'
import { isSubject } from '../../../documents/query.ts'
import { hasAnyOf, termsOf } from '../../../documents/terms.ts'
import { words } from '../../../values/scan/words.ts'
import type { Context } from '../../declarations/context.ts'

export const namesIncident = hasAnyOf('incident, outage, downtime, down, failure, happened, apology')

const namesTheOutage = hasAnyOf('the outage, the incident, the downtime')
const namesTheText = hasAnyOf('outage report, incident report, downtime report')

/** "The outage" fits whichever one there was, but "the incident report" only names the text. */
export const pointsAtOutage = (message: string): boolean => namesTheOutage(message) && !namesTheText(message)

/** "Tell customers that we move" has its facts, and "explain split brain" has the library's, so neither needs an outage. */
export function bringsItsFacts(message: string, { library }: Context): boolean {
  const said = words(message)
  if (said.includes('tell') && said.includes('that', said.indexOf('tell'))) return true
  return said.includes('explain') && library.namesIn(message).length > 0
}

const ORDERING = `write draft give make need send tell explain summary summarize summarise update status page note notice text message
  email short brief two three line sentence paragraph report postmortem writing something want client incident outage downtime apology`

/** The words of a request without those for the text itself and for its reader. */
export function subjectWords(message: string, { raw }: Call): string {
  const ordering = termsOf(compact([ORDERING, raw.for, raw.name]).join(' '))
  const isOwn = (word: string): boolean =>
    isForCustomers(word) && termsOf(word).some((term) => isSubject(term) && !ordering.includes(term))
  return message
    .split(/[\s\p{P}]+/u)
    .filter(isOwn)
    .join(' ')
}

/** "An update for customers" can only be on an incident, but "tell customers that we rotate keys" has a subject of its own. */
export const hasOwnSubject = (message: string, call: Call): boolean =>
  !namesIncident(message) && subjectWords(message, call) !== ''
