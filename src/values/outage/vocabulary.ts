// The words that people use when they report, correct or ask about an incident.
//
// Any other word may be what a sentence is really about: "it took 30 minutes" corrects an incident, "the meeting took 30 minutes" doesn't.

import { scanFully } from '../scan/full-scan.ts'
import { matchesOf } from '../scan/patterns.ts'
import { CLOCK_SPELLINGS, withSpokenInFigures } from '../scan/spellings.ts'
import { severitiesIn } from '../severity.ts'
import { NAME } from '../slo-names.ts'
import { hasFigureAsked, isSaidToBeDown, neighboursOf, standsAsUnknownName } from './name-place.ts'

const wordsOf = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/))

const REPORTING = wordsOf(`${NAME}
  a an the this that these those it its it's that's thats there there's we we're we've us our them all one both
  is are was were be been being has have had got gone go goes went came come did does do took lasted lasting ran can could you
  at on in of to for from since until till by with as and plus but so then than after between against under around about out up off over into
  please pls plz kindly hey hi hello ok okay oh ah ugh hm hmm uh um soz hang fact truth reality finished begin oops whoops sorry wait well yes yeah yep no nope nah fyi btw thanks thx nines
  though tho however apparently actually really just only now right again still already also too finally fully completely totally entirely partially partly hard currently
  roughly approx approximately exactly more like closer nearer rather even instead total full complete partial whole another new same
  make made set change changed correct correction update edit fix amend adjust mark move meant mean turns turned looks seems let's lets
  incident incidents outage outages downtime entry number id last latest previous recent most first second duration length
  impact share service site system prod production everything thing things til failure request window work long longer shorter ago earlier later
  down offline unavailable unreachable dead died broke broken crashed failing failed fell degraded errors error erroring rate blip slow
  responding throwing returning start started starting began begun open ongoing having stopped
  dark reachable available happened occurred create scrap
  back online recovered recovery resolved restored fixed healthy stable normal green good fine clear working works running alive
  end ended ending ends close closed hit hits hitting affected affecting affects impacted impacting saw seeing lost
  users user customers traffic requests people clients everyone everybody half
  planned unplanned scheduled unscheduled maintenance count counts counted exclude towards toward
  log logged record add note track register book put write enter file save ledger list delete remove drop scratch discard erase strike cancel
  forget get rid take morning afternoon evening night overnight local`)

/** These are no sign of another topic either. */
const OTHER = wordsOf(`
  i i'm i'd me my your they their he she here what what's whats which who how how's when why where if not any anything each every some other
  should will would may might must need want like much many often far left remaining spare spend burn use used play afford lose breach meet miss
  slo slos sla budget budgets target targets objective uptime availability reliability services team channel rest next past current calendar rolling
  deploy deploys deploying release releases ship push roll rollout launch freeze hotfix feature features repair repairs recover resolve restore
  mttr average median worst longest biggest postmortem review report summary status overview history date moment sure real example safe
  time times day days week month quarter year minutes hours seconds downtimes problem problems issue issues trouble bad short brief small big major minor
  csv yaml openslo prometheus know see show tell give say look doing going ever course within inside management monthly weekly quick due because`)

/** Words that only belong in these phrases. */
const PHRASES =
  /\b(?:5(?:0\ds|xx)|(?:start|end|local) time|(?:against|towards?|to|on) (?:the |our )?(?:theservice(?:'s)? )?(?:error )?(?:budget|slo)|should(?= (?:not )?count| (?:be|have been|say) \d)|heads up|not (?:working|responding|reachable|available)(?= since)|(?<=users |customers )noticed|(?:inc-?|sev ?)\d+)\b/gi

const WORD = /\p{L}[\p{L}\p{N}']*(?:[-_.][\p{L}\p{N}]+)*/gu

export function withoutValues(written: string): string {
  // The scanner alone would leave the words of "quarter past 4pm".
  const text = CLOCK_SPELLINGS.reduce(
    (each, [pattern, spell]) => each.replace(pattern, spell),
    withSpokenInFigures(written),
  )
  return scanFully(text)
    .filter(({ kind, text: valueText }) => kind !== 'number' || /^\p{L}/u.test(valueText))
    .reduceRight((left, { from, to }) => `${left.slice(0, from)} · ${left.slice(to)}`, text)
}

/** The words of a text that don't belong in the report of an incident. Whoever a share is "of" does. */
export const foreignWords = (text: string): readonly string[] =>
  (
    withoutValues(
      text
        .replace(
          /(%|percent|half|thirds?|\d of \d+) (?:of (?!.*budget)(?:the |our |all )*\w+|regions|zones|nodes)/gi,
          '$1',
        )
        .replace(PHRASES, ''),
    ).match(WORD) ?? []
  ).filter((word) => !REPORTING.has(word.toLowerCase().replace(/'s$/, '')))

/** Whether a text has a word that it may really be about, such as "lunch" or "latency". */
export const hasOtherTopic = (text: string): boolean =>
  foreignWords(text).some((word) => !isCommonWord(word) && !word.endsWith("n't"))

export const isCommonWord = (word: string): boolean =>
  REPORTING.has(word.toLowerCase()) || OTHER.has(word.toLowerCase())

const BEFORE_NAME =
  /\b(?:for|on|of|against|log|record|about|(?:· |incident |outage )to|(?:^|how |often |long |times )(?:is|was|has|did)|how's|does|^and|forget) (?:the |our )?$/i
const AFTER_NAME =
  /^(?:'s)? (?:(?:just |has |is |was |went |been |came )*(?:down|back|offline|unavailable)\b|had\b|(?:error )?budget|slo\b|incidents\b)/i

/** Common words that services are named after. */
const SERVICE_NOUNS = wordsOf('status log list report history calendar register')
/** These are too, but "budget for release" and "on file" name none. */
const WORK_NOUNS = wordsOf('deploy release push review ledger edit update file book track incident budget')

/** Whether a word may be a service's name, if it stands where one would. */
export const mayNameService = (word: string): boolean =>
  !isCommonWord(word) || SERVICE_NOUNS.has(word) || WORK_NOUNS.has(word)

function isStranger(word: string, from: number, text: string): boolean {
  const lower = word.toLowerCase()
  if (!mayNameService(lower) || word.includes("'") || severitiesIn(word).length > 0) return false
  const to = from + word.length
  const around = neighboursOf(text, { from, to })
  if (hasFigureAsked(word, around)) return true
  // "Log down 10 minutes" is an order.
  const isSubject = around.before.length === 0 && around.after[0] !== 'down' && isSaidToBeDown(around)
  // An everyday word only names a service if it's said to be down, or if services are often called that, as with "status".
  if (isCommonWord(word)) return isSubject || (SERVICE_NOUNS.has(lower) && standsAsUnknownName(around))
  // In "rolling back" and "coming back", the word before "back" is a verb and not a service that has recovered.
  if (/ing back\b/i.test(text.slice(from, to + 5))) return false
  return BEFORE_NAME.test(text.slice(0, from)) || AFTER_NAME.test(text.slice(to))
}

/** A word that stands where the name of an SLO would: "on billing", "billing went down". */
export function strangerIn(text: string): string | undefined {
  const bare = withoutValues(
    text
      .replace(/(\bof (?:our |the )?(?:\d\S*|two|three|four|five|six)|\b(?:due to|because of)) \w+/gi, '$1')
      .replace(/(%|percent|half|thirds?) of /gi, '$1 '),
  )
  return matchesOf(bare, WORD)
    .map(({ index, 0: word }) => ({ index, word: word.replace(/'s$/, '') }))
    .find(({ index, word }) => isStranger(word, index, bare))?.word
}

export const isPlainReport = (text: string): boolean => foreignWords(text).length === 0
