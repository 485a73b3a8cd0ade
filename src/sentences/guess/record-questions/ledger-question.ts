// Answers a question about the saved SLOs as a whole: what's left, whether to deploy, which incidents there were.

import { type Call, homeCall, sloCall } from '../../../core/call.ts'
import { hasAnyOf } from '../../../lib/format/phrases.ts'
import { words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { valuesIn } from '../../../values/values.ts'
import type { Scene } from '../../message.ts'
import { otherServiceAsked } from '../../yes-or-no/question.ts'
import { type Intent, proposerOf } from '../intent.ts'
import { exportCall, listCall } from './list-call.ts'
import type { Query } from './query.ts'
import { type Asked, askedOfLedger } from './topic.ts'

const asksUptime = hasAnyOf('availability, uptime')
const asksInGeneral = hasAnyOf('how are we, how re we, where do we')

function leftCall({ text, named, name, period: asked, followed }: Query): Call {
  const said = asked ?? followed?.raw.period
  // "What's left today?" isn't about a window of one day.
  const period = valuesIn(said ?? '').some(({ kind }) => kind === 'day') ? undefined : said
  if (followed?.form === 'what-if') return sloCall('what-if', { ...followed.raw, name, period })
  return sloCall('show', {
    name: named === undefined && asksInGeneral(text) ? undefined : name,
    period,
    figure: asksUptime(text) ? 'uptime' : followed?.raw.figure,
    versus: asked ? undefined : followed?.raw.versus,
  })
}

/** With one of these, the SLO that is named may be the very one that isn't meant. */
const OF_OTHERS = wordSet('except besides apart other others everything')

/** A verdict covers all SLOs unless just one is named, so that a yes for one service can't pass for a yes for all. */
export function deployCall({ message, named, followed }: Query): Call {
  if (message.names.length > 1 || words(message.masked).some((word) => OF_OTHERS.has(word))) return sloCall('deploy')
  return sloCall('deploy', { name: (followed ? named : message.names[0]) ?? otherServiceAsked(message) })
}

const CALLS: Readonly<Record<Asked['topic'], (query: Query) => Call | Promise<Call>>> = {
  left: leftCall,
  deploy: deployCall,
  list: listCall,
  export: exportCall,
  policy: () => sloCall('policy'),
  recovery: ({ name }) => sloCall('measure', { what: 'recovery', name }),
  saved: () => sloCall('show'),
  return: () => homeCall('no-forecast'),
}

export const LEDGER_QUESTION: Intent<Scene> = {
  name: 'a question to the ledger',
  stage: 'ledger',
  catches: '/slo set api 99.9 || can we deploy?',
  leaves: '/slo set api 99.9 || should we roll back?',
  propose: proposerOf((message, scene) => {
    const asked = askedOfLedger(message, scene)
    return asked && CALLS[asked.topic](asked.query)
  }),
}
