// Reads what people call an action: "action 2", "#3, action 1", "the one about fencing" or "Mia's".

import { mentionsIn, withoutMentions } from '../../../../lib/format/mentions.ts'
import { keywords } from '../../../../lib/search/keywords.ts'
import { words } from '../../../../lib/search/words.ts'
import { wordSet } from '../../../../values/scan/words-beside.ts'
import { limitsNumbers, ORDINALS, withRangesListed } from '../../entries/parse/entry-name.ts'

export interface ActionName {
  readonly incident?: number
  /** A number counts within one review. There are none if the name has words. */
  readonly numbers: readonly number[]
  /** A bare "#3" may be an action's number or an incident's. */
  readonly mayBeIncident?: true
  readonly keywords: readonly string[]
  /** The ids of the people that it mentions. */
  readonly people: readonly string[]
  readonly isMine: boolean
  /** It says "action", or a word like it. */
  readonly isLabelled: boolean
  /** It goes by a place in its review, as "the last action" and "all actions" do. */
  readonly isByPlace: boolean
}

const LABELS = wordSet('action actions task tasks todo item items followup')
const FILLERS = wordSet('number line incident regarding open')
const PLACES = new Set([...ORDINALS, 'last', 'all', 'both'])
const isNumber = (word: string): boolean => /^\d{1,9}$/.test(word)

/** Takes the incident out of "#3 action 1", "action 1 of incident 3" and "3.1". */
function splitIncident(said: string): readonly [incident: string | undefined, rest: string] {
  const dotted = /(?<!\S)#?(\d{1,9})[./](\d{1,3})$/.exec(said)
  if (dotted && words(said.slice(0, dotted.index)).every((word) => LABELS.has(word))) return [dotted[1], `${dotted[2]}`]
  const all = said.replaceAll(',', ' ').replaceAll('incident #', '#').replaceAll('incident ', '#').split(' ')
  // In "action #2", the mark belongs to the action's own number.
  const at = all.findIndex((word, nth) => /^#\d{1,9}\W?$/.test(word) && !LABELS.has(all[nth - 1] ?? ''))
  return at < 0 ? [undefined, said] : [words(all[at] ?? '')[0], all.toSpliced(at, 1).join(' ')]
}

export function readActionName(phrase: string): ActionName {
  const said = withoutMentions(phrase)
    .toLowerCase()
    .replace(/['’]s\b/g, '')
    .replaceAll('follow-up', 'followup')
    .trim()
  const [incident, rest] = splitIncident(said)
  const all = words(withRangesListed(rest))
  const own = all.filter((word) => ![LABELS, FILLERS, PLACES].some((set) => set.has(word)) && word !== 'mine')
  const terms = keywords(own.join(' '))
  const name = {
    numbers: [],
    keywords: [],
    people: mentionsIn(phrase),
    isMine: all.includes('my') || all.includes('mine'),
    isLabelled: all.some((word) => LABELS.has(word)),
    isByPlace: all.some((word) => PLACES.has(word)) && terms.length === 0,
  }
  if (/^#\d+$/.test(said)) return { ...name, numbers: [Number(incident)], mayBeIncident: true }
  // As keywords, the words of "all but 2" fit no action.
  const ofNumbers = limitsNumbers(rest) ? { keywords: all, isByPlace: false } : { numbers: terms.map(Number) }
  const which = terms.every(isNumber) ? ofNumbers : { keywords: terms }
  return { ...name, ...(incident && { incident: Number(incident) }), ...which }
}
