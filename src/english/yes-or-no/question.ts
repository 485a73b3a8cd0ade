// Tells what a yes would mean to a question. "Did we meet it?" and "did we breach it?" get the same figures and opposite answers, so
// wording that leaves any doubt gets the figures alone.

import type { Message } from '../../declarations/message.ts'
import { scan } from '../../values/scan/scan.ts'
import { words } from '../../values/scan/words.ts'

/** The SLO is met or missed, a credit is due, or the budget lasts at its pace or runs out. */
export type Claim = 'met' | 'missed' | 'credit' | 'lasts' | 'runs out'

const AUXILIARIES = words('is are am was were do does did have has can could will would')
const FILLERS = words(
  'the our my a an still any some error already then so and but just monthly whole entire us be been of',
)
const NAMES_OF_SLO = words('slo sla target objective goal')
/** With one of these, the question is turned around, or is about something else than the balance that the answer has. */
const SPOILERS =
  words(`not no never or without avoid avoided prevent prevented stop stopped save saved from close near nearly almost
  risk danger track likely by than twice before alone ever again always every need tell know show check you how what whether`)

const pairs = (firsts: string, seconds: string): string[] =>
  words(firsts).flatMap((first) => words(seconds).map((second) => `${first} ${second}`))

/** `slo` stands for a target too, `value` for any other number, and `end` for the end of the question. */
const PHRASES: readonly (readonly [Claim, readonly string[]])[] = [
  [
    'met',
    [
      ...pairs('meet met meeting make made hit keep kept hold reach achieve promise offer guarantee above give', 'slo'),
      ...pairs('within inside in fit', 'slo budget'),
      ...pairs('meet met make made within', 'it'),
      ...pairs('we that it this value downtime outage', 'ok okay fine good safe acceptable enough'),
      ...pairs('slo', 'met allow achievable realistic possible feasible doable'),
      ...['under budget', 'budget left', 'have budget', 'enough for', 'afford', 'survive', 'we do slo', 'fit end'],
    ],
  ],
  [
    'missed',
    [
      ...pairs(
        'breach breached breaching violate violated miss missed break broke broken blow blown bust',
        'slo budget it end',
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

/** The words of each clause that opens like a yes-or-no question, up to its condition. */
function questionsIn({ unquotedText: text, targets }: Message): string[][] {
  const masked = scan(text).reduceRight((rest, { kind, from, to, text: said }) => {
    const isTarget = kind === 'nines' || targets.some((target) => target.text === said)
    return `${rest.slice(0, from)} ${isTarget ? 'slo' : 'value'} ${rest.slice(to)}`
  }, text)
  return masked
    .split(/[,.;:?!–—]| - |\bif\b/i)
    .map((clause) => (words(clause)[0] === 'still' && masked.includes(`${clause}?`) ? `are we ${clause}` : clause))
    .map((clause) => words(clause).filter((word) => !FILLERS.includes(word)))
    .filter(([first = '']) => AUXILIARIES.includes(first))
    .map((clause) => clause.map((word) => (NAMES_OF_SLO.includes(word) ? 'slo' : word)))
}

/** Undefined unless the message has exactly one yes-or-no question, with one meaning. */
export function claimAsked(message: Message): Claim | undefined {
  const [question, other] = questionsIn(message)
  if (!question || other || question.some((word) => SPOILERS.includes(word))) return undefined
  // "Is half the budget left?" asks about an amount.
  const said = ` ${question.join(' ')} end `
  if (said.includes(' value budget ')) return undefined
  const claims = PHRASES.filter(([, phrases]) => phrases.some((phrase) => said.includes(` ${phrase} `)))
  return claims.length === 1 ? claims[0]?.[0] : undefined
}
