// Asks for what's missing if somebody only says that there was an outage: "we were down for a while".

import { budgetCall, sloCall } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { LENGTHS } from '../../../sentences/readers/ask-back.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import { words } from '../../../values/scan/words.ts'
import type { Intent } from '../intent.ts'

const WAS_DOWN =
  '(we|[the|our] (site|website|service|system|app|{name})) (was|were) (down|offline|unavailable) [for ([quite] a (while|bit)|some time)] [earlier]'

export const OUTAGE_WITHOUT_LENGTH: Intent = {
  name: 'an outage without a length',
  stage: 'ledger',
  catches: 'we were down for a while',
  leaves: 'the site was down for an hour',
  propose(message, readerContext) {
    const { question, subject } = readerContext.thread
    // In a review or a sum, it only retells what the thread knows.
    if (subject || (question && !question.isSaved)) return undefined
    const filled = matchWhole(WAS_DOWN, message, readerContext)
    if (!filled) return undefined
    const [name] = message.names
    // People are offline and unavailable too.
    if (filled.name && !name && !words(message.text).includes('down')) return undefined
    if (readerContext.slos.length === 0)
      return { call: budgetCall('left', {}), next: { question: { wanted: 'budget', facts: {}, awaits: 'outages' } } }
    // Another service's outage spends none of the saved budgets.
    if (filled.name && !name) return undefined
    const refusal = new Refusal('missing', 'How long was it down?', '/budget 47m', LENGTHS, 'outages')
    throw refusal.offering([], { call: sloCall('would', { name }) })
  },
}
