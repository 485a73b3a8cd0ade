// Tells what a yes would mean to a question. "Did we meet it?" and "did we breach it?" get the same figures and opposite answers, so
// wording that leaves any doubt gets the figures alone.

import type { Message } from '../../core/message.ts'
import { isStop, words } from '../../lib/search/words.ts'
import { mayNameService, withoutValues } from '../../values/outage/vocabulary.ts'
import { scan } from '../../values/scan/scan.ts'
import { NAME } from '../../values/slo-names.ts'

/** The SLO is met or missed, a credit is due, or the budget lasts at its pace or runs out. */
export type Claim = 'met' | 'missed' | 'credit' | 'lasts' | 'runs out'

const CLAUSE_END = /[,.;:?!–—]| - |\bif\b/i
const AUXILIARIES = words('is are am was were do does did have has can could will would')
const FILLERS = words(
  'the our my its their a an still any some error already then so and but just monthly whole entire us be been of',
)
const NAMES_OF_SLO = words('slo sla target objective goal')
/** With one of these, the question is turned around, or is about something else than the balance that the answer has. */
const SPOILERS =
  words(`not no never or without avoid avoided prevent prevented stop stopped save saved from close near nearly almost
  risk danger track likely by than twice before alone ever again always every need tell know show check you how what whether`)

/** Beside its phrase, a question may only have these. Any other word may turn it around, as in "did we fail to meet it?". */
const NEUTRAL = [
  ...AUXILIARIES,
  ...words(`we i they it its their that this there slo budget value uptime availability downtime down outage outages incident
  incidents service customer customers stay stayed remain able going now right currently far yet really actually overall
  each at in on for to per over against as all period more another maintenance rate pace`),
]
/** What follows one of these gives the facts. */
const FACTS_FOLLOW = words('with after given despite using when')

/** Every word of the first list before every word of the second: ('meet hit', 'slo') gives "meet slo" and "hit slo". */
const pairs = (firsts: string, seconds: string): string[] =>
  words(firsts).flatMap((first) => words(seconds).map((second) => `${first} ${second}`))

/** `slo` stands for a target too, `period` for a day or a period, `value` for any other number, and `end` for the end of the question. */
const PHRASES: readonly (readonly [Claim, readonly string[]])[] = [
  [
    'met',
    [
      ...pairs(
        'meet met meeting make made hit keep kept hold reach achieve promise offer guarantee above give',
        'slo',
      ),
      ...pairs('within inside in fit', 'slo budget'),
      ...pairs('meet met make made within', 'it'),
      ...pairs('we that it this value period downtime outage', 'ok okay fine good safe acceptable enough'),
      ...pairs('slo', 'met allow achievable realistic possible feasible doable'),
      ...['under budget', 'budget left', 'have budget', 'enough for', 'afford', 'survive', 'we do slo', 'fit end'],
    ],
  ],
  [
    'missed',
    [
      ...pairs(
        'breach breached breaching violate violated miss missed break broke broken blow blown bust',
        'slo budget it period end',
      ),
      ...pairs('over out outside exceed exceeded exhaust exhausted', 'budget'),
      ...pairs('slo budget', 'breach breached blown missed gone'),
      ...['out slo', 'outside slo', 'below slo', 'we over end'],
    ],
  ],
  ['credit', pairs('owe owed get due', 'credit credits refund')],
  ['lasts', ['last end', 'budget last']],
  ['runs out', ['run out']],
]

/** The words of each clause that opens like a yes-or-no question, with values masked: "did we meet 99.9?" gives did, we, meet, slo. */
function questionsIn({ unquotedText: text, targets }: Message): string[][] {
  const masked = scan(text).reduceRight((line, { kind, from, to, text: valueText }) => {
    // "Another one" gives no length.
    if (words(valueText).at(-1) === 'one' || valueText === 'another') return line
    const isTarget = kind === 'nines' || targets.some((target) => target.text === valueText)
    const mask = kind === 'period' || kind === 'day' ? 'period' : 'value'
    return `${line.slice(0, from)} ${isTarget ? 'slo' : mask} ${line.slice(to)}`
  }, text)
  return masked
    .split(CLAUSE_END)
    .map((clause) => (words(clause)[0] === 'still' && masked.includes(`${clause}?`) ? `are we ${clause}` : clause))
    .map((clause) => words(clause).filter((word) => !FILLERS.includes(word)))
    .filter(([first = '']) => AUXILIARIES.includes(first))
    .map((clause) => clause.map((word) => (NAMES_OF_SLO.includes(word) ? 'slo' : word)))
}

/** Whether the question asks nothing but what its phrases say. */
function isPlain(question: readonly string[], phrases: readonly string[], { name = '', mood }: Message): boolean {
  const factsAt = question.findIndex((word) => FACTS_FOLLOW.includes(word))
  const asked = factsAt < 0 ? question : question.slice(0, factsAt)
  const has = (list: string): boolean => words(list).some((word) => asked.includes(word))
  // Being above a target is good for uptime, and bad for downtime.
  if (has('above below hit reach') && has('budget downtime down outage value')) return false
  // The balance says nothing of a further outage of unknown length, or of the rest of the window.
  const looksAhead = has('another more afford survive will going') && !has('last run that it')
  if ((looksAhead || has('another')) && !question.includes('value') && mood !== 'hypothetical') return false
  const known = [...NEUTRAL, ...words(`${name} ${phrases.join(' ')}`)]
  // A word after a number says what was counted, as in "3 nodes".
  return asked.every((word, at) => known.includes(word) || (asked[at - 1] === 'value' && word.endsWith('s')))
}

/** What a yes would mean: 'met' for "did we meet it?". Undefined unless the message has exactly one such question, with one meaning. */
export function claimAsked(message: Message): Claim | undefined {
  const [question, other] = questionsIn(message)
  if (!question || other || question.some((word) => SPOILERS.includes(word))) return undefined
  // "Is half the budget left?" asks about an amount.
  const padded = ` ${question.join(' ')} end `
  if (padded.includes(' value budget ')) return undefined
  const isSaid = (phrase: string): boolean => padded.includes(` ${phrase} `)
  const [match, rival] = PHRASES.filter(([, phrases]) => phrases.some(isSaid))
  if (!match || rival) return undefined
  const [claim, phrases] = match
  return isPlain(question, phrases.filter(isSaid), message) ? claim : undefined
}

const SHIPS = words('deploy ship release push launch go deploying shipping releasing')
const HOLDS = words('freeze frozen hold stop pause block blocked halt delay postpone')
const OPENERS = [...AUXILIARIES, ...words('should shall may must ok okay safe good clear')]
const BEFORE_VERB = [...OPENERS, ...NEUTRAL, ...words('need allowed keep enough deploys releases')]

/** In "a release freeze", it's the freeze that is asked about. */
const describesFreeze = (word: string, next: string | undefined): boolean =>
  ['release', 'deploy', 'code'].includes(word) && next === 'freeze'

/** What a yes would mean to a question about releases. Undefined if a word beside its verb may turn it around. */
export function releaseAsked({ unquotedText, names }: Message): 'deploy' | 'freeze' | undefined {
  const known = [...BEFORE_VERB, ...words(names.join(' '))]
  for (const clause of unquotedText.split(CLAUSE_END)) {
    const tokens = words(clause).filter(
      (word, at, all) => !FILLERS.includes(word) && !describesFreeze(word, all[at + 1]),
    )
    const verb = tokens.find((word) => !known.includes(word)) ?? ''
    if (!OPENERS.includes(tokens[0] ?? '')) continue
    // As in "stop the freeze" and "push it back".
    if (tokens.slice(tokens.indexOf(verb) + 1).some((word) => HOLDS.includes(word) || word === 'back'))
      return undefined
    if (HOLDS.includes(verb) && tokens.some((word) => ['we', 'i', 'are'].includes(word))) return 'freeze'
    // In "is the deploy risky?", it's a noun.
    if (SHIPS.includes(verb) && ['we', 'i', 'to', 'keep'].includes(tokens[tokens.indexOf(verb) - 1] ?? ''))
      return 'deploy'
  }
  return undefined
}

const mayBeName = (word = ''): boolean => word !== '' && mayNameService(word) && !isStop(word) && !/\d/.test(word)
const isReleaseVerb = (word: string): boolean => word === 'freeze' || (word !== 'go' && SHIPS.includes(word))

/** The rare words that stand as a release verb's subject, or as its object without an article. */
function possibleServices({ masked }: Message): string[] {
  return masked.split(CLAUSE_END).flatMap((clause) => {
    if (!words(clause).some(isReleaseVerb)) return []
    const tokens = words(withoutValues(clause))
    const at = tokens.findIndex(isReleaseVerb)
    const subject = OPENERS.includes(tokens[at - 2] ?? '') ? tokens[at - 1] : undefined
    const object = tokens.slice(at + 1).find((word) => !['to', NAME, 'and'].includes(word))
    return [subject ?? '', object ?? '', tokens[tokens.indexOf('service') - 1] ?? ''].filter(mayBeName)
  })
}

const HOW_OR_WHEN = words(
  'anyway anyways regardless tmrw asap soon early late ahead forward live afterwards everywhere',
)
const SHIPPED = words(
  'code changes fixes hotfixes updates patches migrations deployments stuff something main master',
)
const AFTER_SERVICE = words('deploy ship release service now today tonight tomorrow yet again to on at this before')

/** The service without an SLO that a question about releases plainly names, as it was typed. */
export function otherServiceAsked(message: Message): string | undefined {
  const [word] = possibleServices(message)
  if (!word || word.endsWith('ly') || HOW_OR_WHEN.includes(word) || SHIPPED.includes(word)) return undefined
  const typed = message.masked.match(/[\p{L}\d_-]+/gu) ?? []
  const at = typed.findLastIndex((each) => words(each)[0] === word)
  const next = typed[at + 1]?.toLowerCase()
  // "To staging" is a place, and "risky changes" a kind.
  const standsAlone = typed[at - 1] !== 'to' && (next === undefined || AFTER_SERVICE.includes(next))
  return standsAlone ? typed[at] : undefined
}
