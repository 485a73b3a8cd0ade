// Parses a team's own definition, such as "FOO means our order service".

import { type Call, conceptCall } from '../../core/call.ts'
import { oneLine } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'
import { isStop, words } from '../../lib/search/words.ts'
import type { Library } from './library.ts'
import { isTermName } from './team-entries.ts'

interface Definition {
  readonly name: string
  readonly meaning: string
  readonly isSure: boolean
  /** It begins with an order, such as "remember that". */
  readonly isRequested?: true
}

const REQUEST = /^(?:please )?(?:remember(?: that)?|define|the (?:term|word))[:,]? /i
const ASIDE = /^(?:(?:btw|fyi|nines|no|actually|for us|in our team)[:,]? )(?!means )/i
const SENTENCE = /^(.{1,60}?) ((?:now |also )?means|stands for|is short for|is our (?:name|word|term) for):? (.+)$/i
const QUOTED = /^["'`*_]{1,3}(.+?)["'`*_]{1,3}$/
/** A number or a length of time, which P1 and 2FA are not. */
const FIGURE = /(?:^| )[-+~]?[\d.,:]+(?:%|[smhdwx]|xx|ms|mins?)?(?= |$)/i
/** A statement or a question follows, where a definition has a noun. */
const CLAUSE =
  /^(?:that|we|i|you|they|it|he|she|there|no|not|nothing|nobody|what|how|which|trouble|a lot|more|less|fewer)\b|^(?:(?!that |which |who |when |where )\S+ ){1,4}(?:is|are|was|were|has|have|will|won't|can|must|isn't|aren't)\b/i
/** FOO, OrderHub, k8s, P&L */
const WRITTEN_AS_NAME = /\p{L}&?[\p{Lu}\d]/u

/** "Means" far more often states a consequence ("that means we're over budget"), so only what clearly names something is sure. */
export function parseDefinition(said: string, library: Library): Definition | undefined {
  const line = oneLine(said).replace(ASIDE, '')
  const [, subject, typedVerb = '', given] = SENTENCE.exec(line.replace(REQUEST, '')) ?? []
  const verb = typedVerb.toLowerCase()
  if (subject === undefined || given === undefined || /\?(?!\w)/.test(given)) return undefined
  const inQuotes = QUOTED.exec(subject)?.[1]
  const name = inQuotes ?? subject.replace(/^the /i, '')
  // "R&D" is one word.
  const list = words(name.replaceAll('&', ''))
  if (!isTermName(name)) return undefined
  const isRequested = REQUEST.test(line)
  if (inQuotes === undefined && [list[0], list.at(-1)].some((word) => isStop(word ?? ''))) return undefined
  // "Tier 1" is a name, "47 minutes" isn't.
  if (FIGURE.test(name.replace(/ \d$/, ''))) return undefined
  const known = library.teamTerm(name)
  const meaning = known && verb.startsWith('also') ? `${known.text}, or ${given}` : given
  const isOurs = library.isName(name) && !known
  if (isRequested) return { name, meaning, isSure: !isOurs, isRequested }
  const isMarked = inQuotes !== undefined || WRITTEN_AS_NAME.test(name) || !verb.endsWith('means')
  if (CLAUSE.test(meaning) || FIGURE.test(meaning))
    return isMarked && !isOurs && !/^(?:what|how|which)\b/i.test(meaning) ? { name, meaning, isSure: false } : undefined
  // "CLBO means the pod crashed" explains an event.
  const names =
    /^our /i.test(meaning) ||
    (list.length === 1 && !/(?:ed|broke|down|out)\W*$|\b(?:every|some)(?:one|body|thing)\b/i.test(meaning))
  if (isMarked) return { name, meaning, isSure: !isOurs && name.length > 1 && names }
  if (isOurs || !/^(?:our|the|an?) /i.test(meaning)) return undefined
  return { name, meaning, isSure: /^our /i.test(meaning) && list.some((word) => !library.search.knows(word)) }
}

/** Throws a Refusal that offers each if a text only has definitions, as in "FOO means our shop, and BAR means our till". */
export function refuseSeveralDefinitions(said: string, library: Library): void {
  // A clause that is no definition by itself belongs to the meaning before it.
  const sentences: string[] = []
  for (const part of said.split(/(?<=[,;.] |\n)/))
    for (const [nth, clause] of ` ${part}`.split(' and ').entries()) {
      const isNew = sentences.length === 0 || parseDefinition(clause, library)
      sentences.push(isNew ? clause : `${sentences.pop()}${nth > 0 ? ' and ' : ''}${clause}`)
    }
  const all = sentences.map((sentence) => parseDefinition(sentence.trim().replace(/[,;.]$/, ''), library))
  if (all.length < 2 || !all.every((each) => each !== undefined)) return
  const { question, choices } = oneAtATime(all)
  throw new Refusal('guess', question).offering(Object.entries(choices).map(([label, call]) => ({ label, call })))
}

const MOST_OFFERED = 4

/** The question for several definitions in one message, with a button's call for each by its label. */
export function oneAtATime(all: readonly Pick<Definition, 'name' | 'meaning'>[]) {
  const offers = all
    .slice(0, MOST_OFFERED)
    .map(({ name, meaning }) => [name, conceptCall('term-offer', { name, meaning })])
  return {
    question: "I save terms one at a time, so I haven't saved these. Which one should I start with?",
    choices: Object.fromEntries(offers) as Record<string, Call>,
  }
}

export const OUR_TERMS =
  /^(?:(?:what are|list|show|show me) )?(?:our|our own|our team's|team) (?:terms|words|glossary)\W*$/i

/** `/concept our terms` and `/concept FOO means our order service` look nothing up. */
export function withTeamTerms(call: Call, library: Library): Call {
  const typed = call.command === 'concept' && call.form === 'show' ? (call.raw.term ?? '') : ''
  refuseSeveralDefinitions(typed, library)
  const { name, meaning = '' } = parseDefinition(typed, library) ?? {}
  return name
    ? conceptCall('term-offer', { name, meaning })
    : OUR_TERMS.test(typed)
      ? conceptCall('term-list', {})
      : call
}
