// Tells whether a question about releases asks nothing else. Any further word may tell of trouble that no reader has understood.

import type { Message } from '../../../core/read/message.ts'
import { matchWhole } from '../../../sentences/templates/template.ts'
import type { ReaderContext } from '../../declarations/context.ts'

const HELLO = '[(hi|hello|morning|quick question) [nines] [,|!|:]] [so|and|then|but]'
const WE = '(we|I|the team|{service})'
const SERVICES = '{service} [[,] [and|or] {service}] [[,] (and|or) {service}]'
const CHANGE = '(deploy|deploys|deployment|deployments|release|releases|change|changes|feature|features|version|build)'
const WHAT = `(${SERVICES}|it|this|that|anything|[a|the|this|our] [new|next] [{service}] ${CHANGE})`
const WHERE = `(to|on|for|of) (prod|production|staging|${SERVICES})`
const NOW = '(now|safely|anyway|right now|yet|again|still|then|today|tonight|tomorrow|this (morning|afternoon|evening))'
const WHEN = `[${NOW}|[on] {day}|[at] {moment}|{period}] [${NOW}]`
const REST = `[${WHAT}] [${WHERE}] ${WHEN}`

const SHIP = '(deploy|ship|release|push|launch|roll out|go ahead [with]|do|keep (deploying|shipping|releasing))'
const FREEZE = '(freeze|hold|pause|stop [deploying|shipping|releasing])'
const FINE = '[still] (ok|okay|safe|good|fine|clear|allowed|free|able)'
const BUDGET = '[still] [enough|any|the] [error] budget [left]'
const FOR_SHIPPING = `(to ${SHIP}|for)`

const QUESTIONS = [
  `[when] (can|could|may|should|shall) ${WE} [still|safely] ${SHIP}`,
  `[(is|are|am) (it|${WE})|{service}] ${FINE} ${FOR_SHIPPING}`,
  `(is it ${FINE}|${FINE}) if (we|I) ${SHIP}`,
  `(do (we|I) [still] have|does {service} [still] have|is there) ${BUDGET} ${FOR_SHIPPING}`,
  `does (the|our) [error] (budget|policy) allow [us to ${SHIP}]`,
  `[is there] any reason not to ${SHIP}`,
  `((do|does) ${WE} [still] (have|need) to|(should|must) ${WE}) ${FREEZE}`,
  `(do we need|is there|are we in) a [release|deploy|code] freeze`,
  `(are|is) (we|deploys|releases|{service}) [still] (frozen|blocked|allowed)`,
  // These follow an earlier verdict, or stand for the command.
  '[what about|how about|deploy|ship|release|freeze]',
]

const TEMPLATE = `${HELLO} (${QUESTIONS.join('|')}) ${REST} [,] [please] [?] [?|!]`

export const onlyAsksAboutReleases = (message: Message, readerContext: ReaderContext): boolean =>
  matchWhole(TEMPLATE, message, readerContext) !== undefined
