// What a question says in words that no number stands for, though the answer depends on it: how long, how many users, how often.

import type { Facts, Question } from '../../../core/question.ts'
import { windowSeconds } from '../../../values/calendar.ts'
import { INSIDE } from '../../../values/outage/roles.ts'
import { scan } from '../../../values/scan/scan.ts'
import { saysNothingSpent } from '../../sum-facts/parts.ts'
import { hitEverybody } from '../sums/left-out.ts'

interface Unstated {
  readonly pattern: RegExp
  /** Whether the facts leave it open. */
  readonly open: (facts: Facts, text: string) => boolean
  /** The question back. */
  readonly ask: string
  /** The option that the answer goes to, if there's one. */
  readonly option?: 'outages' | 'errors'
}

const isDown = ({ outages }: Facts): boolean => outages !== undefined

/** Whether "only" stands before a length for each period, as in "only 4 hours a month". */
const hasCap = (text: string): boolean =>
  scan(text).some(
    ({ kind, from, to }, at, all) =>
      kind === 'length' && all[at + 1]?.from === to + 1 && text.slice(0, from).endsWith('only '),
  )

const UNSTATED: readonly Unstated[] = [
  {
    // "From 9h10 to 9h45" and "10m to 20m" aren't two outages.
    pattern: /\d ?(?:h|m|min)\d* ?(?:to|until|till|[-–]) ?\d+ ?(?:h|m|min)|\b(?:start\w*|began|from|at) \d\d?h\d\d/i,
    open: ({ outages = [] }) => outages.length > 1,
    ask: 'How long was it down? Write clock times with a colon, like 9:10-9:45.',
    option: 'outages',
  },
  {
    pattern:
      /\b(?:(?:elevated|intermittent|sporadic|partial|some|increased) (?:errors?|5xx|failures|timeouts)|only some (?:\w+ ){1,3}fail\w*|brownout|not sure how many)\b/i,
    open: hitEverybody,
    ask: 'What share of requests failed? Say “5%”, or “all of them”.',
    option: 'errors',
  },
  {
    pattern:
      /\b(?:nobody|no one|no idea|not sure|unknown|don['’]?t know|didn['’]?t (?:note|write))\b.{0,40}\b(?:end(?:ed)?|long|over|stopp?ed|back)\b|\bdown since the last\b|\bas long as the (?:first|last|other|previous)\b/i,
    open: () => true,
    ask: 'How long was each outage, from start to end?',
    option: 'outages',
  },
  {
    pattern:
      /\b(?:some|a few|several|many|most|\d[\d.,]*k?) (?:of (?:our|the) )?(?:users|customers|people|clients) (?:\w+ )?(?:couldn['’]?t|could not|can['’]?t|were|had|got|saw|lost|hit|affected|unable)\b/i,
    open: hitEverybody,
    ask: 'Which share of all users did it hit? Say “30% of users”, or “everybody”.',
  },
  {
    pattern:
      /\b(?:every|each) (?:single )?(?:day|night|morning|evening|hour|week|\w+day)\b|\b(?:nightly|hourly)\b|\b(?:daily|weekly) (?:restart|reboot|deploy|release|patch|maint|backup|job)/i,
    open: (facts) => isDown(facts) && facts.repeats === undefined && !facts.outages?.[0]?.times,
    ask: 'How long was it down in the whole window, all times together?',
    option: 'outages',
  },
  {
    pattern: /\b(?:daily|(?:a|per|each|every) day)\b/i,
    open: ({ total, failed, rate, window = '1d' }) =>
      total !== undefined && rate === undefined && (failed !== undefined || window !== '1d'),
    ask: 'How many requests were there in the whole window?',
  },
  {
    pattern: /\b(?:excluded|ignor(?:e|ed|ing)|(?:does|do|did)(?:n['’]?t| not) count|not counted)\b/i,
    open: (facts, text) => isDown(facts) && facts.excluded === undefined && !INSIDE.test(text),
    ask: 'How long was it down without what doesn’t count?',
    option: 'outages',
  },
  {
    // "Only the overrun counts", "a minor one counts half"
    pattern:
      /\bonly (?:the |what |\w+ing )?(?:\w+ ){1,3}counts?\b|\bcounts? (?:as |for |only )?(?:half|double|twice)\b|\bgrace\b/i,
    open: (facts) => isDown(facts) || facts.excluded !== undefined,
    ask: 'How much downtime counts, in all?',
    option: 'outages',
  },
  {
    // "Only 4 hours a month are excluded" caps the planned work, and isn't an outage.
    pattern: /\bexclude/i,
    open: (facts, text) => facts.excluded !== undefined && hasCap(text),
    ask: 'How much downtime counts, in all?',
    option: 'outages',
  },
  {
    pattern: /\b(?:overlap\w*|at the same time|simultaneous\w*|concurrent\w*)\b/i,
    open: ({ outages = [] }, text) =>
      outages.some(({ from, times }) => from === undefined && (times !== undefined || outages.length > 1)) &&
      !/\b(?:no|not|never|without|non)\W(?:\w+ )?overlap|n['’]t overlap/i.test(text),
    ask: 'How long was it down, with the overlap counted once?',
    option: 'outages',
  },
  {
    pattern: /\b(?:\d+|an?|two|three) (?:days|weeks?|months?) ago\b/i,
    open: ({ outages, window = '30d' }, text) =>
      outages !== undefined &&
      scan(text).some(
        ({ kind, value, to }) => kind === 'length' && value > windowSeconds(window) && text.startsWith(' ago', to),
      ),
    ask: 'How long was it down inside the window?',
    option: 'outages',
  },
  {
    // "99.9 per sprint" isn't the usual 30 days.
    pattern: /\b9\d[\d.]*%? per \p{L}/iu,
    open: (facts) => isDown(facts) && facts.window === undefined,
    ask: 'Over how many days is your SLO?',
  },
  {
    // "25 minutes last month and 10 this month"
    pattern:
      /\b(?:last|previous) (month|quarter|year)\b.*\bthis \1\b|\bthis (month|quarter|year)\b.*\b(?:last|previous) \2\b/i,
    open: ({ outages = [] }) => outages.length > 1,
    ask: 'How long was it down inside the window?',
    option: 'outages',
  },
]

/** The question to ask if the words leave a number open. "Elevated errors for an hour" gets "What share of requests failed?". */
export const unstatedIn = (text: string, facts: Facts): Pick<Unstated, 'ask' | 'option'> | undefined =>
  UNSTATED.find(({ pattern, open }) => pattern.test(text) && open(facts, text))

/** Something was down, or the question only makes sense if it was. */
const HAPPENED =
  /\b(?:(?:\d+|one|two|three|four|five|several|some|few|couple|multiple|an?|the|that|this|\w+['’]s) (?:\w+ )?(?:outages?|incidents?|interruptions?|disruptions?|disturbances?|blips?)|^down|fell over|crashed|flapped|(?:a few|several|couple of) times|we(?:['’]ve| have)? (?:had (?:two|three|four|some|several)|spent|used|burn(?:ed|t)|lost)|outage (?:duration|lasted)|did (?:\S+ ){1,4}(?:use|take|cost|burn|eat|breach|blow)|sev ?\d|budget (?:is |was )?(?:used|spent|hit|impact|gone|consumed|lost)|how bad|the damage|had a (?:couple|few)|did to|(?:outage|incident) cost|(?:was|were|went|been) (?:down|offline|out|broken|unavailable)|(?:did|have) we (?:\w+ )?(?:break|broken|breach|miss|blow|meet|keep|make|burn|use|spend|violate)\w*|are we (?:still )?(?:over|within|inside)|after (?:that|this|yesterday|today))\b/i
/** Asks how the team is doing, and not how large its budget is. */
const HOW_ARE_WE =
  /\b(?:left|remain\w*|over budget|(?:out of|within|in|inside) (?:the |our )?(?:budget|slo)|breach\w*|bl[oe]wn?|miss\w*|meet|met|ok|okay|good|fine|on track|status|doing|used|spent|trouble|stand)\b/i
const WHAT_IF = /\b(?:how long|afford|can|could|may|allow\w*|no (?:outages?|incidents?|downtime))\b/i

/** Makes a question such as "we had two outages, slo 99.9" wait for their length, since a full budget would be the wrong answer. */
export function markMissingLength(question: Question, text: string, before?: Question): Question {
  const { wanted, facts } = question
  const speaksOfOutage =
    before?.awaits === 'outages' ||
    (HAPPENED.test(text) && !WHAT_IF.test(text)) ||
    (!before && !facts.target && HOW_ARE_WE.test(text))
  if (wanted !== 'budget' || !speaksOfOutage || !saysNothingSpent(facts)) return question
  // The "two" of "two outages" is kept aside for the length that is still to come.
  const count = scan(text).find(
    ({ kind, to }) =>
      kind === 'times' ||
      (kind === 'number' && /^ (?:\w+ )?(?:outage|incident|blip|restart|crashe)s\b/i.test(text.slice(to))),
  )
  const repeats = count && count.value > 1 && Number.isInteger(count.value) ? count.value : undefined
  return { ...question, awaits: 'outages', ...(repeats && { aside: { ...question.aside, repeats } }) }
}
